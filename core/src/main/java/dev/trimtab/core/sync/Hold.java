package dev.trimtab.core.sync;

import dev.trimtab.core.records.TextsRead;

/**
 * What {@link HoldRecords} found at a provider that stops writes.
 *
 * @param record the name of the record; empty when it could not be read
 * @param sentence without full stop; the same for every name that it concerns
 */
public record Hold(Kind kind, String record, String sentence) {
    public enum Kind {
        /** A person has created a hold record: nothing is written. */
        RECORD,
        /** The provider does not say whether there is one: failovers are written, everything else waits. */
        UNREADABLE
    }

    static Hold unreadable(String reason) {
        return new Hold(
                Kind.UNREADABLE,
                "",
                "it is unknown whether a person holds the records, because " + TextsRead.HOLD_LABEL
                        + "… cannot be read: " + reason);
    }

    /** Whether it stops a write. */
    boolean stops(boolean urgent) {
        return kind == Kind.RECORD || !urgent;
    }
}

package dev.trimtab.core.records;

/** Result of reading a name at a provider. A failed read never means that the records are absent. */
public sealed interface ReadResult {
    /** Read completely. */
    record Read(Snapshot snapshot) implements ReadResult {}

    /**
     * Not read: unreachable, refused, or not understood. No decision may be based on it.
     *
     * @param deferred as in {@link WriteResult.Throttled}
     */
    record Unreadable(Trouble trouble, String reason, boolean deferred) implements ReadResult {
        public Unreadable(Trouble trouble, String reason) {
            this(trouble, reason, false);
        }
    }

    /** Category of the failure; determines the advice to the operator. */
    enum Trouble {
        UNREACHABLE,
        WRONG_KEY,
        WRONG_ZONE,
        NOT_UNDERSTOOD
    }
}

package dev.trimtab.controller.http;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import java.util.List;

/** Puts back the records that an adoption has replaced, for a name that is released. */
public interface RecordRestoration {
    /** Checks what {@link #restore} would do now, without changing anything. */
    Result check(SteeredName name);

    /** Puts the records back. Where an earlier attempt has done so already, nothing is changed. */
    Result restore(SteeredName name, String actor);

    /** The result of a restoration. */
    sealed interface Result {
        /**
         * The records that are back at each provider.
         *
         * @param answers what they answer, as far as their providers' adapters understand them
         */
        record Restored(List<ReplacedRecords> records, List<Snapshot> answers) implements Result {}

        record Refused(String why) implements Result {}
    }
}

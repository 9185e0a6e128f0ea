package dev.trimtab.operations.port;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.core.records.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Stores the foreign records that adoptions replace, so that they can be put back. Entries are never deleted. */
public interface ReplacedRecordStore {
    /**
     * Stores records that are about to be replaced. They are durable when this returns.
     *
     * @throws StoreException when they were not stored, or when the result is unknown
     */
    void put(List<ReplacedRecords> replaced);

    /**
     * The records of a name that were replaced last at each provider, without damaged ones; empty until the store has been
     * read.
     */
    Optional<SortedMap<ProviderId, ReplacedRecords>> of(SteeredName name);

    /** All records that were replaced after a time, the oldest first, without damaged ones; empty until the store has been read. */
    Optional<List<ReplacedRecords>> after(Instant time);

    /** Says what is damaged when the records that were replaced last at a provider cannot be used. */
    Optional<String> damage(SteeredName name);

    /**
     * Foreign records that an operator has replaced by an adoption.
     *
     * @param raw the records in the provider's own format, as {@link Snapshot#raw} has them: its adapter can write them back
     */
    record ReplacedRecords(
            @JsonIgnore SteeredName name,
            @JsonProperty("provider") ProviderId provider,
            @JsonProperty("at") Instant at,
            @JsonProperty("actor") String actor,
            @JsonProperty("records") String raw) {}
}

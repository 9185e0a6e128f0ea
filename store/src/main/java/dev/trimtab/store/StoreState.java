package dev.trimtab.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Optional;

/**
 * Whether the store is available.
 *
 * @param kind {@code file} or {@code postgresql}
 * @param since when this state began
 * @param sentence what is wrong and what to do; empty while the store is up
 */
public record StoreState(
        @JsonProperty("kind") String kind,
        @JsonProperty("reachable") boolean up,
        @JsonProperty("since") Instant since,
        @JsonProperty("sentence") String sentence) {
    /** The problem with its start time, for the controller's list of problems; empty while the store is up. */
    public Optional<String> trouble() {
        return up ? Optional.empty() : Optional.of(sentence + " (since " + since + ")");
    }
}

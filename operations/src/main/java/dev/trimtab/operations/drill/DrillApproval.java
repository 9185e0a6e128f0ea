package dev.trimtab.operations.drill;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * The approvals that a live drill needs before it starts. The requester's own does not count.
 *
 * @param until the drill does not start if approvals are missing then
 * @param given the oldest first
 */
public record DrillApproval(
        @JsonProperty("required") int required,
        @JsonProperty("until") Instant until,
        @JsonProperty("given") List<Given> given) {
    /** One person's approval. */
    public record Given(
            @JsonProperty("actor") String actor,
            @JsonProperty("at") Instant at) {}

    public DrillApproval {
        given = List.copyOf(given);
    }

    public int missing() {
        return required - given.size();
    }
}

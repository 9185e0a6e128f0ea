package dev.trimtab.core.observe;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * One run of a check.
 *
 * @param turn why the probe ran
 * @param detail for people: status, first line of an error, address; at most 200 characters, no secret
 */
public record ProbeResult(
        @JsonUnwrapped CheckId check,
        @JsonProperty("turn") Turn turn,
        @JsonUnwrapped Outcome outcome,
        @JsonProperty("phases") PhaseDurations phases,
        @JsonProperty("detail") String detail) {
    /** Why a probe ran. {@code rise} counts only intervals, {@code fall} counts every probe. */
    public enum Turn {
        INTERVAL,
        /** Ran on a new connection immediately after a failure. */
        CONFIRMATION,
        /** Ran because another agent reported a failure of the target. */
        SUSPICION
    }
}

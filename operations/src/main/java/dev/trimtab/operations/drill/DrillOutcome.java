package dev.trimtab.operations.drill;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Why a drill run ended.
 *
 * @param because one sentence, with numbers
 */
public record DrillOutcome(
        @JsonProperty("by") By by, @JsonProperty("because") String because) {
    /** What ended it. */
    public enum By {
        COMPLETED,
        /** An operator. */
        ABORTED,
        /** A safety limit: the drill caused harm, or could not be carried out. */
        STOPPED,
        /** A real failure, which has priority over drills. */
        SUPERSEDED,
        /** Its leader was lost, or could not renew it. */
        ABANDONED,
        /** It did not start. */
        REFUSED
    }
}

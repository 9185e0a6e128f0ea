package dev.trimtab.core.health;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/** Why an agent counts in no quorum at the moment. */
public record AgentMute(
        @JsonProperty("why") Why why,
        @JsonProperty("since") Instant since,
        @JsonProperty("reason") String reason) {
    /** The reason as a closed list. */
    public enum Why {
        /** It does not reach its control group. */
        CONTROL_GROUP("without control group"),
        /** All targets fail from it, while other agents get answers at the same time. */
        DISAGREES("contradicted by others"),
        /** It cannot start any probe, for example because it has no CA bundle or no address is allowed. */
        CANNOT_LOOK("unable to probe"),
        /** Controllers refuse its reports, for example because its clock is minutes off. */
        REPORTS_REFUSED("refused");

        private final String words;

        Why(String words) {
            this.words = words;
        }

        /** Text after a number, as in "2 without control group". */
        public String words() {
            return words;
        }
    }
}

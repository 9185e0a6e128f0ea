package dev.trimtab.operations.drill;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.spec.DrillTemplate.Objectives;
import java.time.Duration;
import java.util.Optional;

/**
 * Time limits of a drill, and what stops it.
 *
 * @param applied from the last step, or from the start of a simulated fault, until every provider has accepted the
 *     change
 * @param followed from the decision until the resolvers of 95 % of the agents answer it
 * @param restored from the end of the hold until the shares are back
 * @param detected from the start of a fault until the verdict; empty when that is only measured
 * @param decided from the verdict, or from the last step, until the plan; empty when that is only measured
 */
public record DrillLimits(
        @JsonProperty("applied") Duration applied,
        @JsonProperty("followed") Duration followed,
        @JsonProperty("restored") Duration restored,
        @JsonProperty("detected") Optional<Duration> detected,
        @JsonProperty("decided") Optional<Duration> decided,
        @JsonProperty("guardrails") Optional<Guardrails> guardrails) {

    public static final DrillLimits USUAL =
            new DrillLimits(Objectives.USUAL_APPLY, Objectives.USUAL_PROPAGATE, Objectives.USUAL_RESTORE);

    /**
     * Values above which a live drill stops.
     *
     * @param errorRatioBp of a target that has users; empty for the limit of its signal
     * @param latency of the probes of a target that takes the users; empty to stop only when it is DEGRADED
     * @param originRps requests a second at an origin; empty for its capacity less the headroom
     */
    public record Guardrails(
            @JsonProperty("errorRatioBp") Optional<Integer> errorRatioBp,
            @JsonProperty("latency") Optional<Duration> latency,
            @JsonProperty("originRps") Optional<Long> originRps) {
        public static final Guardrails USUAL = new Guardrails(Optional.empty(), Optional.empty(), Optional.empty());
    }

    public DrillLimits {
        if (applied.isNegative() || followed.isNegative() || restored.isNegative()) {
            throw new IllegalArgumentException("limits of a drill must not be negative");
        }
    }

    public DrillLimits(Duration applied, Duration followed, Duration restored) {
        this(applied, followed, restored, Optional.empty(), Optional.empty(), Optional.empty());
    }
}

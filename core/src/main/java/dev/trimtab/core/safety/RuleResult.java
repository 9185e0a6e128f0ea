package dev.trimtab.core.safety;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * The result of one safety rule for one plan.
 *
 * @param rule name of the rule, by which an operator may override it
 * @param reason what the rule compared, with numbers: why it allows or blocks the plan
 * @param lifts what must change so that the rule allows the plan; empty when it does
 */
public record RuleResult(
        @JsonProperty("rule") String rule,
        @JsonProperty("outcome") Outcome outcome,
        @JsonProperty("numbers") String reason,
        @JsonProperty("lifts") String lifts) {
    /** Whether a rule blocks a plan. */
    public enum Outcome {
        ALLOWS,
        HOLDS,
        /** The rule would block the plan, but an operator overrides it by name. */
        OVERRIDDEN
    }

    /** The plan is blocked, and DNS is not changed. */
    public static RuleResult hold(String rule, String reason, String lifts) {
        return new RuleResult(rule, Outcome.HOLDS, reason, lifts);
    }

    static Optional<RuleResult> firstHold(List<RuleResult> results) {
        return results.stream().filter(RuleResult::holds).findFirst();
    }

    /** For a drain or pin that an override would let pass. Automatic changes take no override. */
    RuleResult offeringOverride() {
        return new RuleResult(rule, outcome, reason, lifts + ", or the drain or pin with --override-rule " + rule);
    }

    public boolean holds() {
        return outcome == Outcome.HOLDS;
    }

    /** What all rules together say about a plan, as other programs read it. */
    @JsonInclude(NON_ABSENT)
    public record Ruling(
            @JsonProperty("result") String result,
            @JsonProperty("rule") Optional<String> rule,
            @JsonProperty("reason") Optional<String> reason,
            @JsonProperty("lifts") Optional<String> lifts) {
        public static Ruling of(Optional<RuleResult> heldBy) {
            return new Ruling(
                    heldBy.isPresent() ? "hold" : "allow",
                    heldBy.map(RuleResult::rule),
                    heldBy.map(RuleResult::reason),
                    heldBy.map(RuleResult::lifts));
        }
    }
}

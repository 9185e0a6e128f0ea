package dev.trimtab.core.safety;

import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A safety rule from the configuration. It blocks automation while the value of its fact is unknown. There are two exceptions
 * for an unknown load of an origin: a failover may still move users to other targets, and to the origin as well if a signal
 * has no value. The origin's capacity applies in any case.
 */
final class CustomRule {
    private final SafetyRuleSpec spec;
    private final SafetyRule rule;

    CustomRule(SafetyRuleSpec spec) {
        this.spec = spec;
        this.rule = new SafetyRule(spec.id(), "a plan unless " + spec, spec.toString(), this::evaluate);
    }

    SafetyRule rule() {
        return rule;
    }

    private RuleResult evaluate(SafetyReview.Input input) {
        if (spec.fact().ofOriginLoad()
                && input.targets(CdnKind.ORIGIN).findAny().isEmpty()) {
            return rule.allows("no target of the name is an origin");
        }
        return switch (new Facts(input).of(spec.fact(), spec.cdn())) {
            case Facts.Value.NotKnown(String why) -> unknown(input, spec.subject() + " is unknown: " + why);
            case Facts.Value.Range range -> known(input, range);
        };
    }

    private RuleResult unknown(SafetyReview.Input input, String why) {
        if (input.move() == Move.OPERATOR) {
            return rule.allows(why + "; an operator's own move is allowed");
        }
        if (spec.fact().ofOriginLoad() && leavesOriginsAlone(input)) {
            return rule.allows(why + "; this change sends no more users to an origin");
        }
        return failover(input) && lacksSignal(input)
                ? rule.allows(why + "; a signal without a value holds no failover")
                : rule.holds(why, "a known value of " + spec.subject());
    }

    private static boolean failover(SafetyReview.Input input) {
        return input.move() == Move.ESCAPE || input.move() == Move.FIRST;
    }

    /** Whether the fact is calculated from a signal that is configured, but has no value. */
    private boolean lacksSignal(SafetyReview.Input input) {
        boolean requests = input.targets(CdnKind.ORIGIN)
                .map(input.context().signals()::of)
                .anyMatch(read -> read.requests() instanceof Reading.Unknown);
        boolean others = input.name().targets().stream()
                .map(target -> input.context().signals().of(target.cdn()))
                .anyMatch(
                        read -> read.hitRatio() instanceof Reading.Unknown || read.demand() instanceof Reading.Unknown);
        boolean projected = spec.fact() == Fact.ORIGIN_PROJECTED_SHARE || spec.fact() == Fact.ORIGIN_PROJECTED_RPS;
        return (spec.fact().needsSignal() && requests) || (projected && others);
    }

    /** Whether users leave a failing target, and none of them goes to an origin. */
    private static boolean leavesOriginsAlone(SafetyReview.Input input) {
        return failover(input) && input.targets(CdnKind.ORIGIN).noneMatch(input::gains);
    }

    private RuleResult known(SafetyReview.Input input, Facts.Value.Range range) {
        String numbers = spec.subject() + " is " + spec.shown(shown(range)) + ", required "
                + spec.bound().word() + " " + spec.shown(spec.limit());
        if (!within(range)) {
            return rule.holds(numbers);
        }
        if (spec.lasting().isZero() || input.move() == Move.OPERATOR) {
            return rule.allows(numbers);
        }
        Instant since = Optional.ofNullable(input.context().satisfiedSince().get(spec.id()))
                .orElse(input.at());
        Duration trueFor = Duration.between(since, input.at());
        String lasting = numbers + ", true for " + trueFor.toSeconds() + " s of the required "
                + spec.lasting().toSeconds() + " s";
        return trueFor.compareTo(spec.lasting()) >= 0
                ? rule.allows(lasting)
                : rule.holds(
                        lasting,
                        "the condition staying true until "
                                + since.plus(spec.lasting()).truncatedTo(ChronoUnit.SECONDS));
    }

    /** Whether the condition is true now, no matter for how long. */
    boolean satisfied(SafetyReview.Input input) {
        return new Facts(input).of(spec.fact(), spec.cdn()) instanceof Facts.Value.Range range && within(range);
    }

    private boolean within(Facts.Value.Range range) {
        return spec.bound() == SafetyRuleSpec.Bound.AT_LEAST
                ? range.low() >= spec.limit()
                : range.high() <= spec.limit();
    }

    private long shown(Facts.Value.Range range) {
        return spec.bound() == SafetyRuleSpec.Bound.AT_LEAST ? range.low() : range.high();
    }
}

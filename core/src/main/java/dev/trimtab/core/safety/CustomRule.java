package dev.trimtab.core.safety;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * A safety rule from the configuration. It judges each region whose shares change.
 *
 * <p>It blocks automation while the value of its fact is unknown. There are two exceptions
 * for an unknown load of an origin: a failover may still move users to other targets, and to the origin as well if a signal
 * has no value. The origin's capacity applies in any case.
 */
final class CustomRule {
    private static final String NO_WORSE = "; this change does not make it worse";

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
        List<RuleResult> results = input.changedRegions().stream()
                .map(region -> switch (value(input, input.wanted(), region)) {
                    case Facts.Value.NotKnown(String why) -> unknown(input, spec.subject() + " is unknown: " + why);
                    case Facts.Value.Known(long number) -> known(input, region, number);
                })
                .toList();
        return RuleResult.firstHold(results).orElse(results.getFirst());
    }

    private Facts.Value value(SafetyReview.Input input, Plan plan, RegionId region) {
        return new Facts(input, plan, region).of(spec.fact(), spec.cdn());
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

    private RuleResult known(SafetyReview.Input input, RegionId region, long number) {
        String numbers = spec.subject() + " is " + spec.shown(number) + ", required "
                + spec.bound().word() + " " + spec.shown(spec.limit());
        if (!within(number, spec.limit())) {
            return noWorse(input, region, number) ? rule.allows(numbers + NO_WORSE) : rule.holds(numbers);
        }
        if (spec.lasting().isZero() || input.move() == Move.OPERATOR) {
            return rule.allows(numbers);
        }
        Instant since = since(input, region);
        Duration trueFor = Duration.between(since, input.at());
        String lasting = numbers + ", true for " + trueFor.toSeconds() + " s of the required "
                + spec.lasting().toSeconds() + " s";
        if (trueFor.compareTo(spec.lasting()) >= 0) {
            return rule.allows(lasting);
        }
        return noWorse(input, region, number)
                ? rule.allows(lasting + NO_WORSE)
                : rule.holds(
                        lasting,
                        "the condition staying true until "
                                + since.plus(spec.lasting()).truncatedTo(ChronoUnit.SECONDS));
    }

    /** A share or load that is past the limit already, as after an override, could not return in steps otherwise. */
    private boolean noWorse(SafetyReview.Input input, RegionId region, long number) {
        if (spec.fact() == Fact.ORIGIN_RPS) {
            return spec.bound() == SafetyRuleSpec.Bound.AT_MOST && relievesOrigin(input, region);
        }
        return spec.fact().changesInSteps()
                && input.current().isPresent()
                && value(input, input.current().get(), region) instanceof Facts.Value.Known(long before)
                && within(number, before);
    }

    /** A measured load says nothing about a plan. It falls if users leave the origin, and not for a cache that misses more. */
    private static boolean relievesOrigin(SafetyReview.Input input, RegionId region) {
        return input.current()
                .filter(before -> change(Fact.ORIGIN_SHARE, input, before, region) < 0
                        && change(Fact.ORIGIN_PROJECTED_SHARE, input, before, region) <= 0)
                .isPresent();
    }

    /** By how much the wanted plan raises a fact; 0 if that is unknown. */
    private static long change(Fact fact, SafetyReview.Input input, Plan before, RegionId region) {
        return new Facts(input, before, region).of(fact, Optional.empty()) instanceof Facts.Value.Known(long from)
                        && new Facts(input, input.wanted(), region).of(fact, Optional.empty())
                                instanceof Facts.Value.Known(long to)
                ? to - from
                : 0;
    }

    /** Whether the condition is true now, no matter for how long. A gap in a signal changes nothing: it must not hold failovers afterwards. */
    boolean satisfied(SafetyReview.Input input, RegionId region) {
        return enoughEdgesWork(input, region)
                || (value(input, input.wanted(), region) instanceof Facts.Value.Known(long number)
                        ? within(number, spec.limit())
                        : lacksSignal(input) && input.context().satisfiedSince().containsKey(condition(region)));
    }

    /** Edges count here without a share, too. Otherwise the time would begin again while a failover to them waits for something else. */
    private boolean enoughEdgesWork(SafetyReview.Input input, RegionId region) {
        return spec.fact() == Fact.EDGES_LIVE
                && spec.bound() == SafetyRuleSpec.Bound.AT_LEAST
                && TargetRules.usableEdges(input, region).count() >= spec.limit();
    }

    /** Since when a condition that is true now has been true. */
    Instant since(SafetyReview.Input input, RegionId region) {
        return input.context().satisfiedSince().getOrDefault(condition(region), input.at());
    }

    private SafetyContext.Condition condition(RegionId region) {
        return new SafetyContext.Condition(spec.id(), region);
    }

    private boolean within(long number, long limit) {
        return spec.bound() == SafetyRuleSpec.Bound.AT_LEAST ? number >= limit : number <= limit;
    }
}

package dev.trimtab.core.safety;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.safety.SafetyContext.Condition;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks a plan against the safety rules before it is written: the built-in rules in this order, then the custom rules.
 * Every rule is evaluated, so that an explanation can show all results. The first rule that blocks the plan is reported
 * as the reason.
 */
public final class SafetyReview {
    /** Changes are counted over this period. */
    public static final Duration HOUR = Duration.ofHours(1);

    private static final List<SafetyRule> BUILT_IN = List.of(
            // For every change.
            TargetRules.NEVER_EMPTY,
            TargetRules.KNOWN_TARGETS,
            TargetRules.ALL_TARGETS_RED,
            TargetRules.QUORUM,
            ChangeRules.TEST_WRITES_FAIL,
            TargetRules.LIVE_EDGE,
            TargetRules.ORIGIN_LOAD,
            // For returns; the second one also for rebalancing.
            ChangeRules.RETURN_PER_CHANGE,
            ChangeRules.ACCEPTED_BY,
            // For the number of changes, with a reserve for failovers.
            ChangeRules.CHANGES_PER_HOUR,
            // For names that leave a CDN together.
            ChangeRules.NAMES_AT_ONCE);

    private SafetyReview() {}

    /** The built-in rules, in the order of evaluation. */
    public static List<SafetyRule> builtIn() {
        return BUILT_IN;
    }

    /** Whether an operator can override a rule by its name. Custom rules can always be overridden. */
    public static boolean overridable(String rule) {
        return BUILT_IN.stream()
                .noneMatch(one -> one.name().equals(rule) && one.overriding() == SafetyRule.Overriding.NEVER);
    }

    /**
     * Input of the safety rules.
     *
     * @param current the shares before the change; empty before the first plan
     * @param changes times at which shares changed within the last hour
     * @param overridden rules that an operator overrides by name
     * @param context load, other names, provider status and age of the reports
     */
    public record Input(
            Situation situation,
            Optional<Plan> current,
            Plan wanted,
            Move move,
            List<Instant> changes,
            Set<String> overridden,
            SafetyContext context) {
        public Spec spec() {
            return situation.spec();
        }

        public NameSpec name() {
            return situation.name();
        }

        public Instant at() {
            return situation.now();
        }

        public SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts() {
            return situation.verdicts();
        }

        /** Share of a CDN in a region before the change, in basis points. */
        int before(RegionId region, CdnId cdn) {
            return current.map(plan -> plan.in(region).of(cdn)).orElse(0);
        }

        /** The targets of the name that are of this kind. */
        Stream<CdnId> targets(CdnKind kind) {
            return name().targets().stream()
                    .map(TargetSpec::cdn)
                    .filter(cdn -> spec().cdn(cdn).kind() == kind);
        }

        /** Whether a CDN gains share in any region. */
        boolean gains(CdnId cdn) {
            return regionsGaining(cdn).findAny().isPresent();
        }

        /** The regions in which a CDN gets more users. */
        Stream<RegionId> regionsGaining(CdnId cdn) {
            return wanted.shares().keySet().stream()
                    .filter(region -> wanted.in(region).of(cdn) > before(region, cdn));
        }

        /** The regions whose shares change; all regions if there is none. */
        List<RegionId> changedRegions() {
            List<RegionId> all = List.copyOf(wanted.shares().keySet());
            List<RegionId> changed =
                    all.stream().filter(region -> moved(region) > 0).toList();
            return changed.isEmpty() ? all : changed;
        }

        boolean changesPinnedRegion() {
            return changedRegions().stream().anyMatch(situation::pinned);
        }

        /** The regions in which a CDN loses share. */
        Stream<RegionId> regionsLeaving(CdnId cdn) {
            return wanted.shares().keySet().stream()
                    .filter(region -> wanted.in(region).of(cdn) < before(region, cdn));
        }

        /** By CDN; empty in a region without verdicts. */
        SortedMap<CdnId, Verdict> verdicts(RegionId region) {
            return verdicts().getOrDefault(region, Collections.emptySortedMap());
        }

        Optional<Verdict> verdict(RegionId region, CdnId cdn) {
            return Optional.ofNullable(verdicts(region).get(cdn));
        }

        /** Providers of the name that accept no writes. */
        List<ProviderId> unwritableProviders() {
            return name().providers().stream()
                    .filter(provider -> context.unwritableProviders().contains(provider))
                    .toList();
        }

        /** Whether no provider of the name accepts writes. */
        boolean noneWritable() {
            return !name().providers().isEmpty()
                    && !context.unwritableProviders().isEmpty()
                    && unwritableProviders().size() == name().providers().size();
        }

        /** When shares changed within the last hour, the earliest first. */
        List<Instant> changesWithinHour() {
            return changes.stream()
                    .filter(change -> change.isAfter(at().minus(HOUR)))
                    .sorted()
                    .toList();
        }

        /** Whether users leave for a drain that has begun. A drain is one change, however many parts it needs. */
        public boolean continuesDrain() {
            return move == Move.OPERATOR
                    && !changesPinnedRegion()
                    && name().targets().stream()
                            .map(TargetSpec::cdn)
                            .anyMatch(cdn -> regionsLeaving(cdn).anyMatch(region -> drainHasBegun(region, cdn)));
        }

        /** Whether it was in force in an earlier round, and shares have changed since it was set. */
        private boolean drainHasBegun(RegionId region, CdnId cdn) {
            return situation.targetStates().of(region, cdn).state() instanceof TargetState.Drained
                    && situation
                            .interventions()
                            .drainOf(name().name(), region, cdn)
                            .filter(drain -> changes.stream()
                                    .anyMatch(change ->
                                            !change.isBefore(drain.claim().since())))
                            .isPresent();
        }

        /** Whether users leave a CDN that is no longer a target. No provider can be given a plan that contains it. */
        boolean removesTargets() {
            return current.filter(plan -> plan.hasRemovedTargets(name())).isPresent();
        }

        /** Share that moves between CDNs in a region, in basis points. */
        int moved(RegionId region) {
            return current.map(plan -> plan.in(region).movedTo(wanted.in(region)))
                    .orElse(0);
        }
    }

    /** The result of every rule, in the order of evaluation. */
    public static List<RuleResult> examine(Input input) {
        List<RuleResult> results = new ArrayList<>();
        BUILT_IN.forEach(rule -> results.add(evaluate(rule, input)));
        input.spec().safetyRules().forEach(own -> results.add(evaluate(new CustomRule(own).rule(), input)));
        return results;
    }

    private static RuleResult evaluate(SafetyRule rule, Input input) {
        RuleResult result = rule.check().apply(input);
        if (!result.holds()) {
            return result;
        }
        if (overridden(input, rule)) {
            return new RuleResult(rule.name(), RuleResult.Outcome.OVERRIDDEN, result.reason(), result.lifts());
        }
        return takesOverride(input, rule) ? result.offeringOverride() : result;
    }

    private static boolean overridden(Input input, SafetyRule rule) {
        return takesOverride(input, rule) && input.overridden().contains(rule.name());
    }

    /** An override works only for the operator's own moves. */
    private static boolean takesOverride(Input input, SafetyRule rule) {
        return input.move() == Move.OPERATOR && rule.overriding() == SafetyRule.Overriding.BY_NAME;
    }

    /**
     * Since when the condition of each custom rule with a required time is true. Rules whose condition is not
     * {@link CustomRule#satisfied} are left out, so their time starts again.
     */
    public static SortedMap<Condition, Instant> satisfied(Input input) {
        TreeMap<Condition, Instant> since = new TreeMap<>();
        for (SafetyRuleSpec own : input.spec().safetyRules()) {
            CustomRule rule = new CustomRule(own);
            for (RegionId region : input.situation().regions()) {
                if (!own.lasting().isZero() && rule.satisfied(input, region)) {
                    since.put(new Condition(own.id(), region), rule.since(input, region));
                }
            }
        }
        return since;
    }
}

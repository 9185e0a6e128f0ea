package dev.trimtab.core.safety;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.TargetComparison;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Refuses a drain that would leave a region without a working edge. Only the origin could take its users then, usually a few
 * percent of them. The others would stay on the drained CDN.
 */
public final class LastEdge {
    private LastEdge() {}

    /** Why a new drain must not begin, even where its CDN has no users yet. */
    static Optional<RuleResult> againstNew(Intervention.Drain drain, Situation situation) {
        return situation.regions().stream()
                .filter(region -> usersNeedEdge(situation, region) || anotherDrained(drain, situation, region))
                .flatMap(region -> against(drain, situation, region).stream())
                .findFirst();
    }

    /** False if nothing is published, or working origins carry all users. A recovered edge may be drained then. */
    private static boolean usersNeedEdge(Situation situation, RegionId region) {
        if (situation.current().isEmpty()) {
            return false;
        }
        Plan plan = situation.published();
        Predicate<CdnId> suffices = cdn -> situation.name().target(cdn).isPresent()
                && situation.spec().cdn(cdn).kind() == CdnKind.ORIGIN
                && !situation.verdict(region, cdn).state().fails()
                && situation.limits().exceeded(plan).stream()
                        .noneMatch(limit -> limit.cdn().equals(cdn));
        return !plan.in(region).bp().keySet().stream().allMatch(suffices);
    }

    /** Whether another target is drained. Its operator may count on this edge. */
    private static boolean anotherDrained(Intervention.Drain drain, Situation situation, RegionId region) {
        return situation.name().targets().stream()
                .map(TargetSpec::cdn)
                .anyMatch(cdn -> !cdn.equals(drain.cdn())
                        && drainOf(situation, region, cdn).isPresent());
    }

    /**
     * Returns a refusal if the drain would leave the region without a working edge. An edge counts as failed if it was UNHEALTHY or
     * had many errors before the drain, and has not been seen to work since, or if it is far worse than the drained one.
     * Without a verdict, those of the other regions count. A drain in force is not judged again, because its operator may be working on the CDN.
     */
    static Optional<RuleResult> against(Intervention.Drain drain, Situation situation, RegionId region) {
        NameSpec name = situation.name();
        List<CdnId> edges = name.targets().stream()
                .map(TargetSpec::cdn)
                .filter(cdn -> situation.spec().cdn(cdn).kind() == CdnKind.EDGE)
                .sorted()
                .toList();
        boolean inForce =
                situation.targetStates().of(region, drain.cdn()).state() instanceof TargetState.Drained drained
                        && drained.interventionId().equals(drain.id());
        if (inForce
                || drain.overridesLiveEdge()
                || !edges.contains(drain.cdn())
                || !drain.covers(name.name(), region, drain.cdn())) {
            return Optional.empty();
        }
        List<CdnId> others =
                edges.stream().filter(cdn -> !cdn.equals(drain.cdn())).toList();

        Verdict own = situation.verdict(region, drain.cdn());
        Predicate<CdnId> failed = cdn -> {
            Verdict verdict = situation.verdict(region, cdn);
            return verdict.state() != Verdict.State.ORIGIN_FAULT
                    && !situation.seenToReplace(region, cdn, drain.cdn())
                    && (situation.targetStates().failedBefore(verdict, drain)
                            || (situation.failsWhereKnown(region, cdn)
                                    && !situation.failsWhereKnown(region, drain.cdn()))
                            || (others.contains(cdn)
                                    && (situation.targetStates().staysFarWorse(verdict, own)
                                            || notRecovered(verdict, own, situation))));
        };
        if (failed.test(drain.cdn())
                || others.stream()
                        .anyMatch(cdn -> drainOf(situation, region, cdn).isEmpty() && !failed.test(cdn))) {
            return Optional.empty();
        }
        SafetyRule rule = TargetRules.LIVE_EDGE;
        String none = "region " + region + " would have 0 usable edges, needs 1: ";
        RuleResult hold = others.stream()
                .flatMap(cdn -> drainOf(situation, region, cdn).stream())
                .findFirst()
                .map(other -> rule.holds(
                        none + other.cdn() + " is drained by " + other.claim().actor() + " until "
                                + other.claim().until().truncatedTo(ChronoUnit.SECONDS) + " (" + other.id() + ")",
                        "the end of drain " + other.id()))
                .orElse(rule.holds(none + drain.cdn() + " is the last one" + unproven(others, own, situation)));
        return Optional.of(hold.offeringOverride());
    }

    /** The refusal of a drain by this check. The same rule also holds planned moves, but then a CDN would lose users. */
    public static Optional<RuleResult> refusalIn(Decision decision) {
        return decision.refusal()
                .filter(hold -> hold.rule().equals(TargetRules.LIVE_EDGE.name())
                        && decision.loses().isEmpty());
    }

    private static Optional<Intervention.Drain> drainOf(Situation situation, RegionId region, CdnId cdn) {
        return situation.interventions().drainOf(situation.name().name(), region, cdn);
    }

    private static String unproven(List<CdnId> edges, Verdict drained, Situation situation) {
        return edges.stream()
                .flatMap(
                        cdn -> doubt(situation.verdict(drained.region(), cdn), drained, situation)
                                .map(why -> "; " + cdn + why)
                                .stream())
                .collect(Collectors.joining());
    }

    /** Why an edge that is not UNHEALTHY counts as failed. */
    private static Optional<String> doubt(Verdict verdict, Verdict drained, Situation situation) {
        if (situation.failsWhereKnown(verdict.region(), verdict.target().cdn())) {
            return Optional.of(" has no verdict here, and is unhealthy wherever it has one");
        }
        if (situation.targetStates().mayStillFail(verdict)) {
            return Optional.of(" has not been seen to work since it failed");
        }
        if (TargetComparison.hasManyErrors(verdict) || situation.targetStates().staysFarWorse(verdict, drained)) {
            return Optional.of(" has many errors");
        }
        return Optional.of(" has not recovered since users left it")
                .filter(any -> notRecovered(verdict, drained, situation));
    }

    /** Whether users left an edge because of a fault that goes on. Less proof is then needed that it is far worse than the drained one. */
    private static boolean notRecovered(Verdict edge, Verdict drained, Situation situation) {
        TargetState state =
                situation.targetStates().of(edge.region(), edge.target().cdn()).state();
        return state instanceof TargetState.Away away
                && away.cleanSince().isEmpty()
                && TargetComparison.mayBeFarWorse(edge, drained);
    }
}

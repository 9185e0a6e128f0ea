package dev.trimtab.core.safety;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Refuses a drain that would leave a region without a working edge. Only the origin could take its users then, usually a few
 * percent of them. The others would stay on the drained CDN.
 */
public final class LastEdge {
    private LastEdge() {}

    /**
     * Why a drain must not begin for a name; empty when it may begin.
     *
     * @param verdicts by region; an edge does not count if its last verdict before the drain was UNHEALTHY
     * @param inForce interventions that were already in force then
     */
    public static Optional<RuleResult> against(
            Intervention.Drain drain,
            Spec spec,
            NameSpec name,
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
            TargetStates states,
            Interventions inForce) {
        SafetyRule rule = TargetRules.LIVE_EDGE;
        if (drain.overridesLiveEdge() || !isEdge(spec, name, drain.cdn())) {
            return Optional.empty();
        }
        List<CdnId> others = name.targets().stream()
                .map(TargetSpec::cdn)
                .filter(cdn -> !cdn.equals(drain.cdn()) && isEdge(spec, name, cdn))
                .toList();
        for (Map.Entry<RegionId, SortedMap<CdnId, Verdict>> region : verdicts.entrySet()) {
            TreeMap<CdnId, Intervention.Drain> drained = new TreeMap<>();
            others.forEach(cdn ->
                    inForce.drainOf(name.name(), region.getKey(), cdn).ifPresent(other -> drained.put(cdn, other)));
            Predicate<CdnId> unhealthy =
                    cdn -> Optional.ofNullable(region.getValue().get(cdn))
                            .filter(verdict -> verdict.state() != Verdict.State.ORIGIN_FAULT
                                    && states.failedBefore(verdict, drain))
                            .isPresent();
            boolean another = others.stream().anyMatch(cdn -> !drained.containsKey(cdn) && !unhealthy.test(cdn));
            if (drain.covers(name.name(), region.getKey(), drain.cdn()) && !another && !unhealthy.test(drain.cdn())) {
                String none = "region " + region.getKey() + " would have 0 usable edges, needs 1: ";
                RuleResult hold = drained.values().stream()
                        .findFirst()
                        .map(other -> rule.holds(
                                none + other.cdn() + " is drained by "
                                        + other.claim().actor() + " until "
                                        + other.claim().until().truncatedTo(ChronoUnit.SECONDS) + " (" + other.id()
                                        + ")",
                                "the end of drain " + other.id()))
                        .orElse(rule.holds(
                                none + drain.cdn() + " is the last one" + unproven(others, region.getValue(), states)));
                return Optional.of(hold.offeringOverride());
            }
        }
        return Optional.empty();
    }

    private static String unproven(List<CdnId> edges, Map<CdnId, Verdict> verdicts, TargetStates states) {
        return verdicts.values().stream()
                .filter(verdict -> edges.contains(verdict.target().cdn()) && states.mayStillFail(verdict))
                .map(verdict -> "; " + verdict.target().cdn() + " has not been seen to work since users left it")
                .collect(Collectors.joining());
    }

    private static boolean isEdge(Spec spec, NameSpec name, CdnId cdn) {
        return name.target(cdn).isPresent() && spec.cdn(cdn).kind() == CdnKind.EDGE;
    }
}

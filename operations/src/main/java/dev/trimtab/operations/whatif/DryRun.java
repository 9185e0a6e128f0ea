package dev.trimtab.operations.whatif;

import dev.trimtab.core.control.NameState;
import dev.trimtab.core.control.RecentMoves;
import dev.trimtab.core.control.Reconciler;
import dev.trimtab.core.control.StepInput;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The decision for a name if it were configured otherwise, or if other interventions were in force. Changes nothing.
 * Safe for use by any thread.
 */
public final class DryRun {
    private DryRun() {}

    /** The decision for a name with this configuration. */
    public static Decision reconfigured(NameView name, NameSpec next, RoundView round, Instant now) {
        return Reconciler.step(
                        state(name),
                        input(name, next, name.verdicts(), round, Interventions.at(now, name.interventions()), now))
                .decision();
    }

    /**
     * The decision about an intervention or its end, for each name; empty before the first round.
     *
     * @param interventions all that would be in force then
     */
    public static SortedMap<SteeredName, Decision> decideCommand(
            Intervention command, Optional<RoundView> view, List<Intervention> interventions, Instant now) {
        Interventions inForce = Interventions.at(now, interventions);
        TreeMap<SteeredName, Decision> decisions = new TreeMap<>();
        view.ifPresent(round -> round.names()
                .forEach((name, seen) -> decisions.put(
                        name,
                        Reconciler.decideCommand(
                                command,
                                state(seen),
                                input(seen, seen.spec(), verdictsFor(command, seen, round), round, inForce, now)))));
        return decisions;
    }

    /** A drain waits for gates, so it is judged as if they were open and their origins worked. A pin does not wait. */
    private static SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdictsFor(
            Intervention command, NameView name, RoundView round) {
        if (!(command instanceof Intervention.Drain)) {
            return name.verdicts();
        }
        SortedMap<RegionId, SortedMap<CdnId, Verdict>> all = new TreeMap<>();
        name.verdicts().forEach((region, verdicts) -> {
            SortedMap<CdnId, Verdict> assumed = new TreeMap<>(verdicts);
            round.gates()
                    .forEach((origin, gate) -> assumed.computeIfPresent(
                            origin, (any, verdict) -> gate.passable() ? verdict : verdict.assumedHealthy()));
            all.put(region, assumed);
        });
        return all;
    }

    /** The next decision for a name if these interventions were in force. */
    public static Decision decision(NameView name, RoundView round, Interventions interventions, Instant now) {
        return Reconciler.step(state(name), input(name, name.spec(), name.verdicts(), round, interventions, now))
                .decision();
    }

    private static NameState state(NameView name) {
        return NameCopy.state(name).satisfied(name.context().satisfiedSince());
    }

    private static StepInput input(
            NameView name,
            NameSpec spec,
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
            RoundView round,
            Interventions interventions,
            Instant now) {
        // Only the thread of the control loop may read recent moves. Here no other name counts as moving.
        RecentFailovers recentFailovers = new RecentFailovers(
                round.names().size(),
                RecentFailovers.ALONE.changed(),
                () -> RecentMoves.spread(round.spec(), round.names()));
        return new NameCopy(
                        round.spec(),
                        spec,
                        List.copyOf(verdicts.keySet()),
                        name.division(),
                        round.lease().map(Leadership.Lease::fence))
                .input(verdicts, interventions, new TreeMap<>(), name.context().withFailovers(recentFailovers), now);
    }
}

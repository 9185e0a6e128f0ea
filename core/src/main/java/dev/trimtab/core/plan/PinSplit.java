package dev.trimtab.core.plan;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Departures.Departure;
import dev.trimtab.core.plan.Planner.Proposal;
import dev.trimtab.core.plan.Planner.Refused;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Shares that are divided although a provider holds one answer: after a pin at {@link ShareDivision#MIXED} providers, after a
 * release, or because that provider is new.
 *
 * @param given with the shares that are published
 * @param situation in which moves are planned, see {@link Situation#withOneAnswer}
 */
record PinSplit(Situation given, Situation situation) {
    static Optional<PinSplit> of(Situation given) {
        Situation planned = given.withOneAnswer();
        return given.current().equals(planned.current()) ? Optional.empty() : Optional.of(new PinSplit(given, planned));
    }

    /** A healthy edge with most users of the split keeps them, and takes the others. */
    Departure joiningOthers(Departure due) {
        Users users = due.users()
                .preferring(to -> to.edge() && to.healthy() && 2 * to.shareIn(given.published()) >= Shares.WHOLE);
        return new Departure(users, due.stays(), due.passedOver());
    }

    /** If nothing else moves the users of the split, its largest target gets all of them as soon as that does them no harm. */
    Optional<Proposal> end(Refused refused, BiConsumer<RegionId, String> notes) {
        Plan split = given.published();
        Plan oneAnswer = situation.published();
        // If no target can ever serve all users, the providers would differ for ever.
        boolean roomAfterFaults = GoalShares.repaired(situation, oneAnswer).enough();
        CapacityLimits limits = situation.limits();
        Plan plan = split;
        for (Target to : given.allTargets()) {
            if (to.shareIn(oneAnswer) > to.heldBp() && to.usable() && !to.drained() && !refused.refuses(to)) {
                Plan all = plan.with(to.region(), oneAnswer.in(to.region()));
                Optional<String> waits = limits.fit(split, all, situation.use())
                        .by()
                        .filter(any -> roomAfterFaults)
                        .map(limit -> "of the " + limit)
                        .or(() -> worseThanOthers(to));
                waits.ifPresent(why -> notes.accept(to.region(), to + " gets no more users because " + why));
                plan = waits.isEmpty() ? all : plan;
            }
        }
        return Proposal.of(situation, Why.REBALANCE, split, plan, false);
    }

    private Optional<String> worseThanOthers(Target to) {
        return to.others()
                .filter(from -> from.heldBp() > 0)
                .flatMap(from -> TargetComparison.hasMoreErrors(to.verdict(), from.verdict())
                        ? Stream.of("it has more errors than " + from)
                        : SignalGate.holdsMove(from, to).stream())
                .findFirst();
    }

    /** The same moves, starting from a pin's split shares that are still published. Regions without moves keep these. */
    Proposal fromPublishedShares(Proposal moves) {
        Plan base = moves.base().orElseThrow();
        Plan plan = moves.plan();
        for (RegionId region : situation.regions()) {
            Shares split = given.published().in(region);
            if (given.removed(split).isEmpty()) {
                base = base.with(region, split);
                plan = moves.regions().contains(region) ? plan : plan.with(region, split);
            }
        }
        return new Proposal(moves.why(), Optional.of(base), plan, moves.begins(), moves.paused());
    }
}

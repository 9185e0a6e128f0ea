package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.RegionId;
import java.util.Optional;

/** Where the users of drained targets go in one region. A drain needs no quorum, but avoids targets that are known to fail. */
record Drains(Situation situation, RegionId region, Planner.Refused refused) implements Departures {

    @Override
    public Optional<Departure> from(Target from) {
        return from.drain()
                .filter(drain -> !from.lastResort())
                .flatMap(drain -> guarded(
                        from,
                        to -> holds(drain, from, to),
                        from + " is drained, but keeps " + from.shareInWords(from.heldBp()),
                        to -> !to.unhealthy() && (!to.sorryPage() || !from.edge())));
    }

    private Optional<String> holds(Intervention.Drain drain, Target from, Target to) {
        if (to.sorryPage()) {
            return Guard.when(
                    !new Failovers(situation, region, refused).sorryPageReplaces(to, from),
                    () -> "the sorry page " + to
                            + " takes users only when all other targets have failed for sorryAfter");
        }
        return worseForDrained(to, from)
                .or(() -> Guard.when(
                        awaitsVerdict(drain, from, to),
                        () -> to
                                + (to.mayStillFail()
                                        ? " has not been seen to work since it failed"
                                        : " has no verdict, and only a new drain goes on without one")))
                .or(() -> Guard.when(
                        !drain.overridesLiveEdge() && bringsManyErrors(from, to),
                        () -> to + " has many errors (" + to.healthInNumbers() + ")"))
                .or(() -> SharedAnswer.notSeenToRecover(from, to)
                        .filter(any -> !drain.overridesLiveEdge())
                        .map(why -> to + " takes users only with an override of live-edge, because " + why))
                .or(() -> badDetour(from, to));
    }

    /** Whether users would go from a working target to one with many errors. The drain would keep them there when it is UNHEALTHY again. */
    private static boolean bringsManyErrors(Target from, Target to) {
        return !from.hasManyErrors()
                && !from.verdict().state().fails()
                && (to.hasManyErrors() || to.situation().targetStates().staysFarWorse(to.verdict(), from.verdict()));
    }

    /** If a rule keeps users off a target, a drain is held instead of sending them to the origin or to a doubtful edge. */
    Optional<String> badDetour(Target from, Target to) {
        boolean diverted =
                !refused.shortening().isEmpty() || targets().anyMatch(other -> other.edge() && refused.refuses(other));
        boolean canWait =
                from.usable() && !from.failsPartly() && SignalGate.errors(from).isEmpty();
        boolean doubtful = to.failsPartly() ? !from.unhealthy() : canWait && !to.rested();
        return Guard.when(
                diverted && (!to.edge() || doubtful),
                () -> to + " is no replacement for an edge that a safety rule holds");
    }

    /**
     * Why drained users would be worse off. An edge with ORIGIN_FAULT may take those who get errors, too. If it is down, it
     * takes them only while nothing works: an outage of the origin may hide its own.
     */
    private Optional<String> worseForDrained(Target to, Target from) {
        if (SharedAnswer.noWorse(from, to)) {
            return Optional.empty();
        }
        Failovers failovers = new Failovers(situation, region, refused);
        if (!to.is(Verdict.State.ORIGIN_FAULT) || from.sorryPage()) {
            return Guard.when(to.unhealthy(), () -> to + " is unhealthy")
                    .or(() -> failovers.edgesAwaited(to).filter(any -> from.is(Verdict.State.ORIGIN_FAULT)));
        }
        boolean nothingWorks =
                failovers.failsNearlyAlways(from.verdict()) && targets().noneMatch(Target::usable);
        return Guard.when(
                from.usable() || (to.verdict().evidence().last().nearlyAllFailed() && !nothingWorks),
                () -> to + " fails, probably because its origin does");
    }

    /**
     * Whether a drain waits for the verdict on a target. One that has been UNKNOWN only since the drain began may be new or broken, so
     * the remaining agents must see it work. One whose last verdict was a failure needs an override, unless the users have
     * {@link #littleToLose}.
     */
    private static boolean awaitsVerdict(Intervention.Drain drain, Target from, Target to) {
        return (to.is(Verdict.State.UNKNOWN)
                        && to.verdict().since().isAfter(drain.claim().since())
                        && !to.seenToWork())
                || (to.mayStillFail() && !littleToLose(from, to) && !drain.overridesLiveEdge());
    }

    /** Whether the drained target is probably down, and the other one is not more likely to be. */
    private static boolean littleToLose(Target from, Target to) {
        return to.seenToReplace(from)
                || ((from.mayStillFail() || from.servesNothing()) && (from.failsWhereKnown() || !to.failsWhereKnown()));
    }
}

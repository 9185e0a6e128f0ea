package dev.trimtab.core.plan;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.FailbackSpec;
import java.util.Optional;
import java.util.function.Predicate;

/** Where users of a full target may go in one region: because it is overloaded, or to make room for others. */
record Overflow(Situation situation, RegionId region, Planner.Refused refused) {

    /** Users stay with these errors until their return. A short outage or a small overload is not worth that. */
    private static final double FAILURES_MAX = 0.25;

    /** From this part of a target's load above its limit, the overload is worse than {@link #FAILURES_MAX} or a move to an origin. */
    static final double LARGE_EXCESS = 1.0 / 3;

    /** A smaller part may be no more than the reserve, or a short peak. */
    static final double CLEAR_EXCESS = 0.1;

    /** Which of the edges that users have left may take users of a full target. */
    enum Recovered {
        /** All that a failover may use: otherwise other users have to stay on a failing target or a sorry page. */
        ANY,
        /** Those that are only slow or past their hold-down, while returns are open. None with manual failback. */
        RESTED,
        /** Also those in their hold-down that have worked for five minutes. */
        ALLOWED,
        /** The same with manual failback. The approval of a return covers only its steps, so these users need their own. */
        IF_APPROVED
    }

    /** Targets for the users of a full one. Empty when a pin keeps them there, or when it does not work. */
    static Ranking insteadOf(Target full, Planner.Refused refused, Recovered recovered) {
        Situation situation = full.situation();
        if (situation.pinned(full.region()) || full.unhealthy()) {
            return Ranking.NONE;
        }
        Guard guard = guard(full, refused, recovered);
        // One approval begins the return of all CDNs that have not failed, so they divide the users by weight.
        Predicate<Target> inUse = to -> to.in()
                || to.returning()
                || (recovered == Recovered.IF_APPROVED && to.returns().mayGainEarly());
        return new Destinations(situation, full.region(), refused)
                .ranked(
                        to -> !to.equals(full) && !to.sorryPage() && guard.allows(to),
                        to -> to.healthy()
                                && inUse.test(to)
                                && SignalGate.errors(to).isEmpty())
                // These users are being served, so they go to a CDN that has recovered only if the others have no room.
                .lastInGroup((to, group) -> to.returnsAfterFault() || to.justBack());
    }

    /**
     * The last choice for the excess of an origin that has 50 % more users than it can serve. All CDNs depend on it. With a smaller
     * excess, the page might cost more than the errors, and users would follow every change of demand.
     */
    static Ranking sorryPages(Target full, Planner.Refused refused) {
        Situation situation = full.situation();
        return full.edge() || situation.oneAnswer() || situation.pinned(full.region()) || !farAboveLimit(full)
                ? Ranking.NONE
                : new Failovers(situation, full.region(), refused).sorryPagesInsteadOf(full);
    }

    /** What keeps the users of a full target from another one. */
    static Guard guard(Target full, Planner.Refused refused, Recovered recovered) {
        Overflow overflow = new Overflow(full.situation(), full.region(), refused);
        Guard works = to -> overflow.lacksHealth(full, to, recovered);
        Drains drains = new Drains(full.situation(), full.region(), refused);
        return works.and(
                        to -> Guard.when(
                                NewOutage.mayBeUnnoticedAt(to),
                                () ->
                                        "an outage that has just begun elsewhere may reach this region, so users wait for one round of probes"))
                .and(Overflow::faultOfOtherRegion)
                .and(to -> recovered == Recovered.RESTED ? drains.badDetour(full, to) : Optional.empty())
                .and(to -> overflow.awaitsReturn(full, to, recovered))
                .and(to -> to.returns().justFailed());
    }

    private Optional<String> lacksHealth(Target full, Target to, Recovered recovered) {
        if ((recovered == Recovered.ALLOWED || recovered == Recovered.IF_APPROVED) && sameErrors(full, to)) {
            return Optional.empty();
        }
        if (!full.usable()) {
            return Optional.of("users stay until " + full + " is known to work, or to be at fault");
        }
        boolean works = to.healthy()
                || (to.in() && to.withoutErrors())
                || takesOverflowDespiteErrors(full, to, recovered)
                || (to.edge()
                        && to.slowWithoutErrors()
                        && (recovered == Recovered.ANY
                                || (!TargetComparison.hasErrors(to.verdict())
                                        && SignalGate.errors(to).isEmpty())));
        return Guard.when(!works, () -> to + " is not healthy (" + to.healthInNumbers() + ")");
    }

    /** Holds a CDN that users have left. */
    private Optional<String> awaitsReturn(Target full, Target to, Recovered recovered) {
        if (to.in() || recovered == Recovered.ANY) {
            return Optional.empty();
        }
        ReturnConditions returns = to.returns();
        if (recovered != Recovered.IF_APPROVED && situation.failback().mode() == FailbackSpec.Mode.MANUAL) {
            return Optional.of(to + " takes users" + Goals.ASKS_FIRST);
        }
        boolean rested = to.rested()
                || to.reducedForLatency()
                || (recovered != Recovered.RESTED && returns.worksAgain())
                || takesOverflowDespiteErrors(full, to, recovered);
        // Like errors, a large overload does not wait for the window. After a relapse, it waits for the hold-down.
        boolean urgent = recovered != Recovered.RESTED
                && (farAboveLimit(full) || hasFilledOrigin(full))
                && (!to.relapsed() || to.rested());
        Optional<String> closed = urgent ? returns.waitForFreeze() : returns.closed();
        return closed.filter(any -> recovered != Recovered.ALLOWED || !returns.mayGainEarly())
                .map(what -> to + " waits " + what)
                .or(() -> Guard.when(!rested, returns::untilWorkedLately));
    }

    /** Whether an edge has errors, but so few that it may take users of a full one. */
    private boolean takesOverflowDespiteErrors(Target full, Target to, Recovered recovered) {
        // With errors, it never completes a hold-down or a return.
        boolean outageOver =
                !(to.state() instanceof TargetState.Out) || to.returns().outageLongOver();
        if (!to.edge() || to.drained() || !outageOver || !to.failsPartly()) {
            return false;
        }
        double tolerated = toleratedFailureRatio(full, recovered);
        // Agents are not spread like users, so their probes do not say how many an outage in some regions hits.
        boolean few = to.regionalOutage()
                .map(users -> Math.max(users.failing().atMost(), users.last()) < tolerated && !leftLately(to))
                .orElseGet(() -> TargetComparison.failsLessThan(tolerated, to.verdict()));
        return few && SignalGate.errorRatio(to) < tolerated;
    }

    /** Users leave an outage in some regions as soon as they fit elsewhere. Without a wait, they would all follow the demand back and forth. */
    private boolean leftLately(Target to) {
        return to.state() instanceof TargetState.Eased left
                && !situation.reached(left.steppedAt().plus(situation.failback().holdDown()));
    }

    /** Whether two edges fail only because their origin does. Users are then no worse off at the other one, whatever the verdicts are. */
    private boolean sameErrors(Target full, Target to) {
        return !situation.oneAnswer()
                && (to.in() || to.returning())
                && !to.ending()
                && OriginErrors.mayExplain(full)
                && OriginErrors.explain(to)
                && SignalGate.errorRatio(to) < SignalGate.errorRatio(full) + TargetComparison.GAIN_MIN;
    }

    /** Holds a CDN that is down in another region, and may fail as often here. With intermittent errors, the verdicts differ by chance. */
    private static Optional<String> faultOfOtherRegion(Target to) {
        return to.inAllRegions()
                .filter(there -> there.unhealthy()
                        && (TargetComparison.mayShareFault(there.verdict(), to.verdict())
                                || NewOutage.maySpread(there, to)))
                .findFirst()
                .map(there -> to + " is unhealthy in " + there.region() + ", and may fail as often here ("
                        + to.healthInNumbers() + ")");
    }

    /** The failure ratio that users of a full target may get, so that it has room. Only drains ask for RESTED. */
    private double toleratedFailureRatio(Target full, Recovered recovered) {
        // With one answer, all users would get these errors, and more than a few could soon send them back.
        double few = situation.oneAnswer() ? 0 : TargetComparison.FEW;
        double most = situation.oneAnswer() ? TargetComparison.FEW : FAILURES_MAX;
        return switch (recovered) {
            case RESTED -> 0;
            case ALLOWED, IF_APPROVED -> farAboveLimit(full) ? most : few;
            case ANY -> situation.allTargets().stream().anyMatch(Target::longDead) ? most : few;
        };
    }

    /** Whether an edge is clearly overloaded, and its earlier excess has filled an origin. That hides how large the overload is. */
    private boolean hasFilledOrigin(Target full) {
        CapacityLimits limits = situation.limits();
        return full.edge()
                && limits.overloadedBy(full, CLEAR_EXCESS)
                && full.others().anyMatch(origin -> !origin.edge() && origin.standsIn() && limits.full(origin));
    }

    private static boolean farAboveLimit(Target full) {
        return full.situation().limits().overloadedBy(full, LARGE_EXCESS);
    }
}

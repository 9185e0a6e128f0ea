package dev.trimtab.core.plan;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.FailbackSpec;
import java.util.function.Predicate;

/** Where users of a full target may go in one region: because it is overloaded, or to make room for others. */
record Overflow(Situation situation, RegionId region, Planner.Refused refused) {

    /** Users who make room stay with these errors until their return. A short outage is not worth that. */
    private static final double FAILURES_MAX_IN_LONG_OUTAGE = 0.25;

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
        return new Overflow(full.situation(), full.region(), refused).othersThan(full, recovered);
    }

    private Ranking othersThan(Target full, Recovered recovered) {
        if (situation.pinned(region) || full.unhealthy()) {
            return Ranking.NONE;
        }
        boolean approved =
                recovered == Recovered.IF_APPROVED || situation.failback().mode() != FailbackSpec.Mode.MANUAL;
        double tolerated = toleratedFailureRatio(recovered);
        boolean overload = recovered == Recovered.ALLOWED || recovered == Recovered.IF_APPROVED;
        Predicate<Target> works = to -> to.healthy()
                || (to.in() && to.withoutErrors())
                || takesOverflowBelow(to, tolerated)
                || (to.slowEdge()
                        && (recovered == Recovered.ANY
                                || (!TargetComparison.hasErrors(to.verdict())
                                        && SignalGate.errors(to).isEmpty())));
        Predicate<Target> mayComeBack = to -> approved
                && (to.returns().open()
                        || (recovered == Recovered.ALLOWED && to.returns().mayGainEarly()))
                && (to.rested()
                        || to.reducedForLatency()
                        || (recovered != Recovered.RESTED && to.returns().worksAgain()));
        Predicate<Target> allowed = recovered == Recovered.ANY ? this::betterThanFailing : mayComeBack.or(Target::in);
        return new Destinations(situation, region, refused)
                .ranked(
                        to -> !to.cdn().equals(full.cdn())
                                && !to.sorryPage()
                                && ((full.usable() && works.test(to)) || (overload && sameErrors(full, to)))
                                && !NewOutage.mayBeUnnoticedAt(to)
                                && !sharesFaultOfOtherRegion(to)
                                && !(recovered == Recovered.RESTED
                                        && new Drains(situation, region, refused).badDetour(full, to))
                                && situation.reached(to.returns().takesFailoverFrom())
                                && allowed.test(to),
                        to -> to.healthy()
                                && (to.in() || to.returning())
                                && SignalGate.errors(to).isEmpty());
    }

    /** Whether an edge has errors, but fewer than this, and may take users of a full one. With one answer, all would get them. */
    private boolean takesOverflowBelow(Target target, double failureRatio) {
        // With errors, it never completes a hold-down or a return.
        boolean outageOver = !(target.state() instanceof TargetState.Out)
                || situation.reached(target.verdict().sameUseSince().plus(ReturnConditions.WORSE_AFTER));
        return target.edge()
                && !target.ending()
                && !target.drained()
                && outageOver
                && !situation.oneAnswer()
                && target.failsPartly()
                && TargetComparison.failsLessThan(failureRatio, target.verdict())
                && SignalGate.errorRatio(target) < failureRatio;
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

    /** Whether a CDN is down in another region, and may fail as often here. With intermittent errors, the verdicts differ by chance. */
    private boolean sharesFaultOfOtherRegion(Target to) {
        return to.inAllRegions()
                .anyMatch(there -> there.unhealthy() && TargetComparison.mayShareFault(there.verdict(), to.verdict()));
    }

    /** The failure ratio that users of a full target may get, so that it has room. Only drains ask for RESTED. */
    private double toleratedFailureRatio(Recovered recovered) {
        return switch (recovered) {
            case RESTED -> 0;
            case ALLOWED, IF_APPROVED -> TargetComparison.FEW;
            case ANY ->
                situation.allTargets().stream().anyMatch(Target::longDead)
                        ? FAILURES_MAX_IN_LONG_OUTAGE
                        : TargetComparison.FEW;
        };
    }

    /** Whether users of failing targets and sorry pages could go there directly. They must not reach it through a full target without proof. */
    private boolean betterThanFailing(Target to) {
        return situation
                .targets(region)
                .filter(from -> (from.unhealthy() || from.sorryPage()) && from.heldBp() > 0)
                .allMatch(from -> from.sorryPage()
                        ? Failovers.mostlyWorks(to)
                        : TargetComparison.clearlyBetter(from.verdict(), to.verdict()));
    }
}

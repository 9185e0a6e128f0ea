package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.spec.FailbackSpec;
import java.time.Duration;
import java.time.Instant;

/**
 * When time alone may move users of a name whose plan stays as it is although a CDN is out, reduced, returning, drained or ending.
 * Until then the name needs no planning. Every wait of the planner for such a name must be listed here.
 */
public final class NextMove {
    private final FailbackSpec failback;
    private final Instant now;
    private Instant earliest = Instant.MAX;

    private NextMove(Situation situation) {
        this.failback = situation.name().failback();
        this.now = situation.now();
    }

    /** May be too early, never too late. Now, while users are on a target that they may have to leave, or a cache warms up. */
    public static Instant notBefore(Situation situation) {
        NextMove next = new NextMove(situation);
        for (Target target : situation.allTargets()) {
            if (!steady(target)) {
                return situation.now();
            }
            next.add(target.verdict().sameUseSince(), situation.name().ttl());
            next.add(target.verdict().sameUseSince(), ReturnConditions.WORSE_AFTER);
            next.add(target.verdict().sameUseSince(), next.failback.holdDownMax());
            next.add(NewOutage.nextDeadline(situation, target.verdict()), Duration.ZERO);
            if (target.is(Verdict.State.UNKNOWN)) {
                next.add(target.verdict().since(), ReturnConditions.GAP_MAX);
            }
            if (target.usable() && (!target.in() || target.downIn().isPresent())) {
                next.add(target.returns().networkWaitEnds(), Duration.ZERO);
            }
            target.returns().awaitsProbesUntil().ifPresent(until -> next.add(until, Duration.ZERO));
        }
        situation.targetStates().byRegionAndCdn().values().forEach(next::addWaits);
        situation.changed().ifPresent(next::addPauses);
        next.failback.window().ifPresent(window -> next.add(window.changesAt(next.now), Duration.ZERO));
        next.add(Situation.nextEnd(situation.spec(), situation.name(), next.now), Duration.ZERO);
        return next.earliest;
    }

    /**
     * Whether planning gives the same result as in an earlier situation, in which it moved nothing. So it does while users are
     * on targets without errors, the others fail or are drained, and only the numbers of probes have changed: these decide only about
     * targets that have users and fail, or that users may return to.
     */
    @SuppressWarnings("ReferenceEquality") // an equal but different configuration only costs one more plan
    public static boolean noneSince(Situation before, Situation situation) {
        boolean same = situation.spec() == before.spec()
                && situation.name() == before.name()
                && !situation.now().isBefore(before.now())
                && situation.equals(before.at(situation.verdicts(), situation.now()));
        return same
                && before.allTargets().stream()
                        .allMatch(target -> numbersDecideNothing(target)
                                && target.verdict().sameConclusion(situation.verdict(target.region(), target.cdn())))
                && situation.now().isBefore(notBefore(before));
    }

    private static boolean numbersDecideNothing(Target target) {
        return (target.leaving() || target.sorryPage())
                ? target.heldBp() == 0
                : target.in() && target.healthy() && !TargetComparison.hasErrors(target.verdict());
    }

    private static boolean steady(Target target) {
        int share = target.heldBp();
        return share == 0
                || (target.healthy()
                        && !target.sorryPage()
                        && !target.ending()
                        && !target.drained()
                        && !target.warmsUp());
    }

    private void addPauses(Situation.LastChange last) {
        // A plan counts as just changed only after the moment of its change.
        add(last.at(), Duration.ofNanos(1));
        add(last.at(), Situation.USERS_FOLLOW);
        add(last.at(), Situation.MORE_AFTER);
        add(last.at(), failback.stepEvery());
    }

    private void addWaits(StateWithRelapses remembered) {
        add(remembered.relapses().backAt(), failback.holdDownMax());
        remembered.slowness().ifPresent(slow -> add(slow.until(), Duration.ZERO));
        remembered.state().returnsAt().ifPresent(over -> {
            add(over, Duration.ZERO);
            // For so long, it waits for other regions.
            add(over, failback.stepEvery());
            add(over, failback.holdDown());
        });
        if (remembered.state() instanceof TargetState.Away left) {
            left.cleanSince().ifPresent(since -> add(since, ReturnConditions.WORSE_AFTER));
        }
        switch (remembered.state()) {
            case TargetState.Out out -> {
                add(out.since(), Situation.MORE_AFTER);
                add(out.since(), ReturnConditions.JUST_LEFT);
            }
            case TargetState.Eased eased -> add(eased.steppedAt(), failback.stepEvery());
            case TargetState.Returning returning -> {
                add(returning.steppedAt(), failback.stepEvery());
                add(returning.steppedAt(), failback.stepEvery().multipliedBy(2));
            }
            case TargetState.In in -> {}
            case TargetState.Drained drained -> {}
        }
    }

    private void add(Instant since, Duration wait) {
        Instant until = since.plus(wait);
        if (until.isAfter(now) && until.isBefore(earliest)) {
            earliest = until;
        }
    }
}

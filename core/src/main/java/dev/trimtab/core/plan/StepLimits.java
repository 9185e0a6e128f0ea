package dev.trimtab.core.plan;

import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Goals.Cap;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How many users a CDN that they had left may gain in one write. The worse off they are, the larger the step:
 *
 * <ul>
 *   <li>{@code stepMax} in a return, from an overloaded edge, and beyond the CDN's own share while others are away;
 *   <li>twice the CDN's share from a target that fails partly;
 *   <li>no limit in a failover, a drain or a pin, or where a provider holds one answer.
 * </ul>
 */
record StepLimits(Situation situation) {
    /** Each further step away from errors is this many times the share moved so far. Half of all users then move in three writes instead of five. */
    static final int ERROR_STEP_TIMES = 2;

    /** The end of the pause after the target's last step; empty when that has passed. Changes of other targets and regions do not count. */
    Optional<Instant> pauseEnds(Target to) {
        return to.returning() ? to.pauseEnds() : to.remembered().lastStep().flatMap(situation::pauseEnds);
    }

    /** Whether another failure would be a relapse, or would be one if its users had been able to leave. */
    boolean failedRecently(Target to) {
        return to.justBack() || recoveredWithin(failback().holdDownMax(), to);
    }

    private boolean recoveredWithin(Duration time, Target to) {
        // What is remembered does not contain the verdict of this round yet.
        return to.faults().failingSince().isPresent()
                || to.faults()
                        .recoveredAt()
                        .filter(at -> !situation.reached(at.plus(time)))
                        .isPresent();
    }

    /** The share after one more step. */
    int nextBp(Target to) {
        return to.heldBp() + failback().stepMaxBp();
    }

    /** The largest share after the next step of a return. */
    int forReturnBp(Target to) {
        // A returning target has no users if its first step was withdrawn.
        boolean first = (to.state() instanceof TargetState.Out
                        && to.heldBp() < failback().firstStepBp())
                || (to.returning() && to.heldBp() == 0);
        return first ? failback().firstStepBp() : nextBp(to);
    }

    /** Whether it is an edge that failed recently. The end of a window would stop the steps from an overload halfway for a day. */
    boolean limitsOverflowTo(Target to) {
        return !situation.oneAnswer()
                && failback().window().isEmpty()
                && to.edge()
                && (to.outOrReturningAfterFault() || (to.in() && failedRecently(to)));
    }

    /** Adds limits for a partial move to CDNs in their hold-down. Each step depends on the CDN's own share, not on those of the others. */
    CapacityLimits forPartialMoves(CapacityLimits limits) {
        CapacityLimits all = limits;
        for (Target to : situation.allTargets()) {
            if (!situation.oneAnswer()
                    && to.state() instanceof TargetState.Out out
                    && !situation.reached(to.verdict().sameUseSince().plus(out.holdDown()))
                    && to.remembered().afterFault()
                    && !to.returns().pastHoldDown()
                    && to.others().noneMatch(from -> PartialMoves.undoesFailover(from, to))) {
                int step = Math.max(failback().stepMaxBp(), ERROR_STEP_TIMES * to.heldBp());
                all = all.and(to, "step during the hold-down", to.heldBp() + step);
            }
        }
        return all;
    }

    // ---- moves by weight

    /** The largest share that a target in use may get by its weight. */
    Cap byWeight(Target to) {
        Cap most = new Cap(whileOthersAreAwayBp(to), pauseWhileDisplaced());
        if (situation.oneAnswer()
                || !recoveredWithin(failback().holdDown(), to)
                || situation.originStandsIn(to.region())) {
            return most;
        }
        // Its users could not leave, as during a freeze. So it had no hold-down, and no return has proven it.
        Optional<Instant> pause = pauseEnds(to);
        String why = "it failed recently, and its next step waits"
                + pause.map(PlanReasons::until).orElse("");
        return most.orLess(pause.isPresent() ? Cap.at(to.heldBp(), why) : new Cap(nextBp(to), Optional.empty()));
    }

    /**
     * A return proves only the configured share, so its steps go on for the users of other targets. Each may
     * double the share, unless another failure would be a relapse.
     */
    private int whileOthersAreAwayBp(Target to) {
        boolean justBack = to.justBack();
        if (situation.oneAnswer() || !(justBack || followsSteps(to)) || !usersDisplaced()) {
            return Shares.WHOLE;
        }
        int step = Math.max(failback().stepMaxBp(), justBack ? 0 : to.heldBp());
        return Math.max(to.configuredBp(), to.heldBp() + (pauseWhileDisplaced().isPresent() ? 0 : step));
    }

    /** Whether a target of its region has just taken a step, and another one with a weight is away. */
    private boolean followsSteps(Target to) {
        return to.others().anyMatch(other -> other.weight() > 0 && !other.in() && !other.ending())
                && situation
                        .probed(to.region())
                        .flatMap(one -> one.remembered().lastStep().stream())
                        .anyMatch(at -> !situation.reached(
                                at.plus(failback().stepEvery().multipliedBy(2))))
                && !situation.anyStandsIn(to.region());
    }

    /** While users are displaced, other targets get them in steps. Says when the pause since the last change ends. */
    Optional<String> pauseWhileDisplaced() {
        return situation
                .changed()
                .filter(any -> usersDisplaced())
                .flatMap(last -> situation.pauseEnds(last.at()))
                .map(end -> "the pause between steps lasts" + PlanReasons.until(end));
    }

    /** Whether a target is away, or a return has just left users on a standby. Those on an origin count only if a custom rule may keep them there. */
    private boolean usersDisplaced() {
        Predicate<Target> keepsUsers = one -> one.standsIn()
                && (one.edge() || situation.spec().safetyRules().stream().anyMatch(SafetyRuleSpec::shortens));
        return !situation.targetStates().allIn()
                || situation.allTargets().stream()
                        .anyMatch(back -> back.justBack()
                                && situation.probed(back.region()).anyMatch(keepsUsers));
    }

    private FailbackSpec failback() {
        return situation.failback();
    }
}

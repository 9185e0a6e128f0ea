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
 * How many users a CDN that has failed, or had none, may gain in one write. The worse off they are, the larger the step:
 *
 * <ul>
 *   <li>{@code stepMax} in a return, from an overloaded edge, and by weight;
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

    /** The end of the pause after the last step of a CDN that has recovered, whether its users had left or not. */
    Optional<Instant> pauseAfterRecoveryEnds(Target to) {
        return pauseEnds(to)
                .filter(any -> to.justBack() || recoveredWithin(failback().holdDownMax(), to));
    }

    /** Whether it would be in its hold-down if its users had been able to leave. No return has proven it then. */
    private boolean skippedHoldDown(Target target) {
        return target.in() && recoveredWithin(failback().holdDown(), target);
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
                && (to.outOrReturningAfterFault() || (to.in() && to.justBack()) || skippedHoldDown(to));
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

    /**
     * The largest share that a target in use may get by its weight.
     *
     * @param losing whether a target would give it users
     */
    Cap byWeight(Target to, Predicate<Target> losing) {
        Cap most = new Cap(beyondOwnShareBp(to), pauseWhileDisplaced());
        Predicate<Target> canWait = from -> from.edge() && from.faultlessByAllProbes() && !skippedHoldDown(from);
        if (situation.oneAnswer()
                || !skippedHoldDown(to)
                || !to.others().filter(losing).allMatch(canWait)) {
            return most;
        }
        return most.orLess(pauseEnds(to)
                .map(end -> Cap.at(to.heldBp(), "it failed recently, and its next step waits" + PlanReasons.until(end)))
                .orElse(new Cap(nextBp(to), Optional.empty())));
    }

    /**
     * A return proves only the configured share, so its steps go on for the users of other targets. Each may double the share, unless
     * another failure would be a relapse.
     */
    private int beyondOwnShareBp(Target to) {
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

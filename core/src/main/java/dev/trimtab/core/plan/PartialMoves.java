package dev.trimtab.core.plan;

import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.Automation;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** How many users leave a target that fails partly, is slow or whose contract ends, in one region, and where they go. */
record PartialMoves(Situation situation, RegionId region, Planner.Refused refused) implements Departures {

    /** For so long, a region may follow the step of another one. Its step restarts the pause of all regions. */
    private static final Duration CATCH_UP = Duration.ofMinutes(1);

    @Override
    public Optional<Departure> from(Target from) {
        return relief(from).flatMap(due -> {
            Optional<String> pause = pauseEnds(from)
                    .filter(any -> due.stays().isEmpty() && !skipsPause(due.users()))
                    .map(end ->
                            from + " gives up no users" + PlanReasons.until(end) + " (pause between partial moves)");
            return pause.isEmpty()
                    ? Optional.of(due)
                    : Departure.of(from, due.users().bp(), Ranking.NONE, () -> pause);
        });
    }

    /**
     * The end of the pause since the last partial move. All regions share it, so that one fault needs few writes. Users who
     * get errors do not wait after a move away from another CDN, or one for latency in another region.
     */
    private Optional<Instant> pauseEnds(Target from) {
        return Target.lastPauseEnds(situation.allTargets().stream()
                .filter(Target::reduced)
                .filter(other -> !from.failsPartly()
                        || (other.cdn().equals(from.cdn()) && !other.reducedForLatency() && !catchesUp(from, other))));
    }

    /**
     * Whether users leave an origin without the pause, because it fails far more than their destinations. They still wait if only a few
     * of them fit, or if a target in its hold-down would gain users: the pause shows whether that target can serve its last step.
     */
    private boolean skipsPause(Users users) {
        Target from = users.source();
        if (from.edge() || users.bp() < from.heldBp()) {
            return false;
        }
        CapacityLimits limits =
                situation.steps().forPartialMoves(situation.limits().andRulesOnShares());
        Allocation trial = new Allocation(situation, limits, situation.published());
        int movesBp = users.bp() - Users.sum(trial.move(List.of(users)));
        Plan after = trial.plan();
        return movesBp >= Math.min(users.bp(), situation.failback().stepMaxBp())
                && from.others()
                        .filter(to -> to.shareIn(after) > to.heldBp())
                        .allMatch(to -> !(to.state() instanceof TargetState.Out)
                                && TargetComparison.large(from.verdict(), to.verdict()));
    }

    /** Whether a target with many errors was due when another region took its last step. A few lucky probes suffice to miss that. */
    private boolean catchesUp(Target from, Target other) {
        Instant due = from.state() instanceof TargetState.Eased own
                ? own.steppedAt().plus(from.pauseBetweenPartialMoves())
                : Instant.MIN;
        return other.state() instanceof TargetState.Eased step
                && !step.steppedAt().isBefore(due)
                && !situation.reached(step.steppedAt().plus(CATCH_UP))
                && anyAlternative(from, TargetComparison::large);
    }

    /**
     * Why users of an edge that is only slow stay for now. Those on an origin need free room more. And right after a step of a
     * return, the recovered CDN would get two steps at once.
     */
    private Optional<String> latencyWaits(Target from) {
        if (!from.slowEdge()) {
            return Optional.empty();
        }
        if (situation.originStandsIn(region)) {
            return Optional.of("it is only slow, and other users are still on the origin");
        }
        return situation
                .returnPauseEnds(region)
                .map(end -> "it is only slow, and the pause after a step of a return lasts" + PlanReasons.until(end));
    }

    /** Why users do not go to a target that looks better. */
    private Optional<String> doubt(Target from, Target to) {
        Optional<String> notWorthIt = from.slowEdge() ? notForLatency(from, to) : Optional.empty();
        return notWorthIt
                .map(why -> "it is only slow, and " + why)
                .or(() -> NewOutage.missingProof(to))
                .or(() -> SignalGate.holdsMove(from, to))
                .or(() -> SharedAnswer.noGain(from, to));
    }

    /** Why a target takes no users who only get slow answers. */
    private Optional<String> notForLatency(Target from, Target to) {
        boolean returns = !to.in() && !to.reducedForLatency();
        if (returns && situation.frozen(Intervention.Freeze.Scope.RETURNS)) {
            return Optional.of("a freeze holds the return to " + to);
        }
        if (returns && to.returns().heldByFailbackOrFreeze()) {
            return Optional.of("failback.mode holds the return to " + to);
        }
        if (from.standby() && to.standby() && situation.limits().regionsShare(to)) {
            return Optional.of("other regions may need the room of the standby " + to);
        }
        return Guard.when(hasMoreErrorsThanSlowEdge(to, from), () -> to + " has failed more probes lately");
    }

    /** Whether a target has more errors than a slow edge. Older errors count if they have brought users back to the slow one. */
    private boolean hasMoreErrorsThanSlowEdge(Target to, Target slow) {
        Evidence there = to.verdict().evidence();
        boolean inHalfHour = to.in()
                && there.halfHour().ratio()
                        > slow.verdict().evidence().halfHour().ratio() + there.cleanLimit();
        return TargetComparison.failedMoreInWindow(to.verdict(), slow.verdict())
                || (inHalfHour && preferredToErrors(slow));
    }

    /** Whether a slow edge has taken users back while another one is reduced for errors. They must not go back and forth. */
    private boolean preferredToErrors(Target slow) {
        return slow.state() instanceof TargetState.Eased eased
                && slow.heldBp() > eased.capBp()
                && targets()
                        .anyMatch(other -> other.reduced()
                                && !other.ending()
                                && !other.slowEdge()
                                && !other.returns().workedLately());
    }

    private Optional<Departure> toBetterTarget(Target from) {
        if (!gains(from) && !joins(from)) {
            return Optional.empty();
        }
        Predicate<Target> better = to -> !(to.ending() && from.verdict().slowOnly())
                && (TargetComparison.gains(from.verdict(), to.verdict())
                        || TargetComparison.likelyGain(from.verdict(), to.verdict()));
        Guard guard = to -> doubt(from, to).or(() -> latencyWaits(from));
        int keepsBp = reducedBp(from);
        Optional<Departure> allAtOnce =
                keepsBp > 0 ? toOtherStandby(from, better.and(guard::allows)) : Optional.empty();
        return allAtOnce.or(() -> reduce(from, keepsBp, better, guard, UnaryOperator.identity()));
    }

    private Optional<Departure> toLaterContract(Target from) {
        if (!from.ending()) {
            return Optional.empty();
        }
        return reduce(
                from,
                endingBp(from),
                to -> to.outlasts(from),
                to -> from.lastDayBegun() ? holdsOnLastDay(from, to) : notReady(to),
                holds -> Optional.of(from.endOfContract() + ", but "
                        + holds.orElse("no CDN that ends later is healthy and ready for users")));
    }

    private Optional<Departure> relief(Target from) {
        if (from.sorryPage()) {
            return Optional.empty();
        }
        // If both reasons apply, the one that moves more users counts.
        return Stream.concat(toBetterTarget(from).stream(), toLaterContract(from).stream())
                .max(Comparator.comparingInt(
                        one -> one.stays().isPresent() ? 0 : one.users().bp()));
    }

    /** @param explained completes what the guard says; if the result is empty, the move is dropped instead of waiting */
    private Optional<Departure> reduce(
            Target from,
            int keepsBp,
            Predicate<Target> suitable,
            Guard guard,
            UnaryOperator<Optional<String>> explained) {
        Predicate<Target> candidate = to -> alternative(from, to) && suitable.test(to);
        return Departure.of(
                from,
                from.heldBp() - keepsBp,
                destinations()
                        .ranked(
                                candidate.and(guard::allows),
                                to -> takesByWeight(to)
                                        || (from.ending() && to.returns().mayGainEarly())),
                () -> explained
                        .apply(guard.reasonsAgainst(targets().filter(candidate)))
                        .map(why -> from + " gives up no users: " + why));
    }

    /** A returning CDN takes the users of a standby only in steps, so they all move to a healthy standby if there is one. */
    private Optional<Departure> toOtherStandby(Target from, Predicate<Target> takes) {
        return from.standby() && from.failsPartly() && !situation.oneAnswer()
                ? reduce(
                        from,
                        0,
                        takes.and(to -> to.standby() && to.in() && to.healthy() && !to.ending()),
                        to -> Optional.empty(),
                        UnaryOperator.identity())
                : Optional.empty();
    }

    /**
     * The guard for users of a CDN whose contract ends. Until its last day, there is time to wait for a healthy one,
     * and for the return to one that has failed.
     */
    private Optional<String> notReady(Target to) {
        ReturnConditions returns = to.returns();
        boolean back = to.in() || (to.returning() && returns.open()) || returns.mayGainEarly();
        return returns.doubt()
                .map(why -> to + " must wait because " + why)
                .or(this::othersComeFirst)
                .or(() -> Guard.when(
                        !back, () -> to + " waits " + returns.closed().orElse("for its own return")))
                .or(() -> Guard.when(
                        !returns.clean(), () -> to + " is slow or has errors (" + to.healthInNumbers() + ")"))
                .or(() -> situation
                        .pending(returns.probedEnoughAt())
                        .map(end -> to + " needs more probes" + PlanReasons.until(end)));
    }

    /** The guard from the last day on. If the CDN then stops serving, a failover costs seconds. That is less than hours of many errors. */
    private static Optional<String> holdsOnLastDay(Target from, Target to) {
        return SignalGate.errors(to)
                .filter(any -> SignalGate.failsFarMore(to, from))
                .or(() -> to.returns().waitForFreeze().filter(any -> !to.in()).map(what -> to + " waits " + what));
    }

    /** Why the end of a contract waits: a failover or a drain needs the room, or the steps of a return take these users along. */
    private Optional<String> othersComeFirst() {
        if (targets().anyMatch(other -> other.leaving() && other.heldBp() > 0)) {
            return Optional.of("users of a failing or drained target move first");
        }
        boolean waits = situation.returnPauseEnds().isPresent()
                || situation.allTargets().stream().anyMatch(to -> to.returns().stepsNow());
        return waits ? Optional.of("it waits for the next step of a return") : Optional.empty();
    }

    /**
     * Whether an edge is among the first to take users of one that fails partly. One whose users are returning is: otherwise the
     * next step of its return would move many of them again. One that they left and that is slow is not: they would leave it
     * again.
     */
    private static boolean takesByWeight(Target to) {
        return SignalGate.errors(to).isEmpty()
                && (to.in()
                        || (to.healthy()
                                && to.rested()
                                && to.returns().open()
                                && !to.returns().asksFirst()));
    }

    /** The largest share of a CDN whose contract ends. */
    private int endingBp(Target from) {
        return situation.oneAnswer()
                ? 0
                : Math.max(0, from.heldBp() - situation.failback().stepMaxBp());
    }

    /**
     * The largest share of a partly failing target: at least half of its configured share, or a small one when many
     * requests fail. Each step may move twice the share moved so far: the other CDN has carried that, and is still
     * better. Without {@link #inSteps}, all users leave when many requests fail or no return will move them, and none before.
     */
    private int reducedBp(Target from) {
        boolean large = anyAlternative(from, TargetComparison::large);
        int held = from.heldBp();
        if (!inSteps(from, large)) {
            return large || failsWithoutReturn(from) ? Math.min(held, lastEdgeKeepsBp(from)) : held;
        }
        int configured = from.configuredBp();
        boolean eachStepNeedsApproval = situation.name().automation() == Automation.RECOMMEND;
        boolean manyLastingErrors = large && from.faults().errorsSince().isPresent();
        int step = (eachStepNeedsApproval && manyLastingErrors)
                        || from.others().anyMatch(to -> undoesFailover(from, to) && alternative(from, to))
                ? held
                : Math.max(situation.failback().stepMaxBp(), StepLimits.ERROR_STEP_TIMES * movedBp(from));
        int least = large ? Math.min(CapacityLimits.TRICKLE_BP, configured / 2) : configured / 2;
        return Math.max(Math.min(least, held), held - step);
    }

    /** See {@link Users#keepingAnEdge}. */
    private int lastEdgeKeepsBp(Target from) {
        return from.onlyEdgeLeft() && !situation.oneAnswer() ? CapacityLimits.TRICKLE_BP : 0;
    }

    /**
     * Whether users need no steps, because only an outage of {@code to} has sent them back to many errors that they had left.
     * After a relapse, steps are safer.
     */
    static boolean undoesFailover(Target from, Target to) {
        return from.state() instanceof TargetState.Away left
                && to.state() instanceof TargetState.Out outage
                && left.leftAt().isBefore(outage.since())
                && !to.relapsed()
                && from.heldBp() >= from.configuredBp()
                && TargetComparison.large(from.verdict(), to.verdict());
    }

    /**
     * The share by which the next step is sized: how far the target is below its configured share. One that has taken the users of a
     * failed CDN is far above that, so what its destinations carry already counts, too.
     */
    private int movedBp(Target from) {
        // For latency, only destinations count that had no users before.
        Predicate<Target> better = to -> from.verdict().slowOnly()
                ? !from.standby()
                        && (to.standsIn() || to.state() instanceof TargetState.Out)
                        && TargetComparison.farSlower(from.verdict(), to.verdict())
                : TargetComparison.likelyGain(from.verdict(), to.verdict());
        Predicate<Target> carries = to -> (to.returning() && !(from.standby() && from.slowEdge()))
                || (from.standby() && to.standsIn())
                || (to.state() instanceof TargetState.Out && to.returns().asksFirst())
                || (from.heldBp() > from.configuredBp() && better.test(to));
        int carried = targets()
                .filter(to -> from.reduced() && carries.test(to) && alternative(from, to))
                .mapToInt(this::carriedBp)
                .sum();
        return Math.max(carried, from.configuredBp() - from.heldBp());
    }

    /** The share that a target has proven it can serve: without the last step of its return, until the pause after it ends. */
    private int carriedBp(Target to) {
        boolean justStepped = to.returning() && to.pauseEnds().isPresent();
        return Math.max(0, to.heldBp() - (justStepped ? situation.failback().stepMaxBp() : 0));
    }

    /**
     * Whether users leave in steps. A standby with some errors loses them in steps only if a CDN is returning. An origin with some errors
     * needs no such CDN: if all users left at once, the misses of cold caches would add to its errors.
     */
    private boolean inSteps(Target from, boolean large) {
        boolean someErrors = from.failsPartly() && !large;
        return !situation.oneAnswer()
                && (from.weight() > 0
                        || (from.slowEdge() && from.standsIn())
                        || (someErrors && (!from.edge() || !failsWithoutReturn(from))));
    }

    /**
     * Whether a standby or an origin without weight has errors, and no edge is about to take its users back in steps. With one answer they wait for a stuck
     * return, too: otherwise their cache misses would reach the origin unchecked.
     */
    private boolean failsWithoutReturn(Target from) {
        Predicate<Target> returns = to -> to.weight() > 0
                && !to.ending()
                && to.returns().pastHoldDown()
                && to.returns().expected()
                && to.returns().open()
                && (situation.oneAnswer() || !to.returns().stuck());
        return from.weight() == 0
                && from.failsPartly()
                && targets().noneMatch(returns.and(to -> alternative(from, to)));
    }

    /** Whether a partial move helps. Requires a quorum for DEGRADED: the newest probes alone may come from one network. */
    private boolean gains(Target from) {
        return from.is(Verdict.State.DEGRADED)
                && from.others().filter(to -> suitable(from, to)).anyMatch(certainlyBetterThan(from)::allows);
    }

    private static Guard certainlyBetterThan(Target from) {
        Guard ready = to -> to.returns().tooEarlyFor(from);
        return ready.and(to -> Guard.when(
                !to.returns().mayRelieve(from) || !TargetComparison.gains(from.verdict(), to.verdict()),
                () -> TargetComparison.whyNoGain(from.verdict(), to.verdict())));
    }

    /** Why a target that fails partly keeps all of its users; empty if some should leave, because their departure has the reason then. */
    Optional<String> whyNoneLeave(Target from) {
        if (situation.pinned(region)
                || from.drained()
                || toBetterTarget(from).isPresent()
                || toLaterContract(from).filter(due -> due.stays().isEmpty()).isPresent()) {
            return Optional.empty();
        }
        if (!gains(from)) {
            Guard failsToo = to -> Guard.when(
                    !to.usable(),
                    () -> to + " has errors, too, probably from its origin (" + to.healthInNumbers() + ")");
            Guard excluded = destinations()::excluded;
            return failsToo.and(excluded)
                    .and(certainlyBetterThan(from))
                    .reasonsAgainst(from.others().filter(to -> suitable(from, to) || to.is(Verdict.State.ORIGIN_FAULT)))
                    .or(() -> Optional.of("no other CDN, and no origin with a weight, is known to work"));
        }
        if (reducedBp(from) < from.heldBp()) {
            return Optional.of("the better targets may take no users");
        }
        if (from.weight() == 0) {
            return Optional.of(
                    from.onlyEdgeLeft() ? "it is the last edge that works" : "its users leave with a return");
        }
        return Optional.of(
                anyAlternative(from, TargetComparison::large)
                        ? "its last users leave only if it is unhealthy"
                        : "these users leave only if it fails 20 points more than another target");
    }

    /**
     * Whether this region joins a step that another one takes for the same CDN. It needs less proof then, so that one
     * fault in many regions is handled in the same write.
     */
    private boolean joins(Target from) {
        return from.is(Verdict.State.DEGRADED)
                && anyAlternative(from, TargetComparison::likelyGain)
                && from.inAllRegions().anyMatch(this::gains);
    }

    private static boolean anyAlternative(Target from, BiPredicate<Verdict, Verdict> better) {
        return from.others().anyMatch(to -> alternative(from, to) && better.test(from.verdict(), to.verdict()));
    }

    /** Whether a target may take part of another one's share. */
    private static boolean alternative(Target from, Target to) {
        return suitable(from, to) && to.returns().mayRelieve(from);
    }

    private static boolean suitable(Target from, Target to) {
        return !to.equals(from) && to.usable() && (to.edge() || originMayRelieve(from, to));
    }

    /**
     * An origin takes only users with errors. For those of an edge it needs a weight, unless only its closed gate made a failover choose
     * that edge: users had left it, and no other edge is left.
     */
    private static boolean originMayRelieve(Target from, Target to) {
        boolean gateOpenedLate = to.spec().gated() && to.rested() && !from.rested() && from.onlyEdgeLeft();
        return from.failsPartly()
                && !to.sorryPage()
                && (to.weight() > 0 || !from.edge() || gateOpenedLate || noEdgeServesWell(from, to));
    }

    /**
     * Whether all edges are down, drained or have lasting errors, and the origin is far better. Not if its room changes with the demand
     * or with caches: it would be filled at night, and overloaded at the next peak.
     */
    private static boolean noEdgeServesWell(Target from, Target origin) {
        Predicate<Target> farWorse = edge ->
                edge.faults().errorsSince().isPresent() && TargetComparison.large(edge.verdict(), origin.verdict());
        if (!farWorse.test(from) || !origin.faultlessByAllProbes()) {
            return false;
        }
        CapacityLimits limits = from.situation().limits();
        // With one answer, the rule live-edge lets all users leave only if the other edges are down or drained.
        return limits.of(origin).stream().noneMatch(limits::drifts)
                && from.others()
                        .filter(Target::edge)
                        .allMatch(other -> other.leaving() || (!from.situation().oneAnswer() && farWorse.test(other)));
    }
}

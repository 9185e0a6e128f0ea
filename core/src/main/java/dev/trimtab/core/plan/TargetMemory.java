package dev.trimtab.core.plan;

import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.spec.FailbackSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The only writer of what is remembered of each CDN. Health is noted in every round. That users left a CDN, or came back, is
 * noted only when a plan that moves them is accepted. For plans of other controllers, see {@link InferredStates}.
 */
public final class TargetMemory {
    /** Not in every round, because each change of a state is stored. */
    private static final Duration PAUSE_NOTED_EVERY = Duration.ofSeconds(5);

    private final Situation situation;
    /** Plans from the shares after the accepted moves. Made only while users return: settled names are noted in every round. */
    private @Nullable Goals later;

    private final Optional<Planner.Proposal> accepted;
    private final FailbackSpec failback;
    private final Instant now;

    private TargetMemory(Situation situation, Optional<Planner.Proposal> accepted) {
        this.situation = situation;
        this.accepted = accepted;
        this.failback = situation.name().failback();
        this.now = situation.now();
    }

    /** @param accepted the moves that will be written; empty when nothing changes */
    public static TargetStates after(Situation situation, Optional<Planner.Proposal> accepted) {
        TargetMemory memory = new TargetMemory(situation, accepted);
        TreeMap<TargetStates.Key, StateWithRelapses> changed = new TreeMap<>();
        for (Target target : situation.allTargets()) {
            StateWithRelapses next = withSlowness(
                            target, memory.withCache(target, memory.withLastStep(target, memory.next(target))))
                    .with(memory.faults(target));
            if (!next.equals(situation.targetStates().byRegionAndCdn().get(target.key()))) {
                changed.put(target.key(), next);
            }
        }
        TargetStates states = situation.targetStates().with(changed);
        return accepted.isPresent() ? states.without(situation.removedRegions()) : states;
    }

    /** The share after the accepted moves. */
    private int afterBp(Target target) {
        return accepted.isEmpty()
                ? target.heldBp()
                : target.shareIn(accepted.get().plan());
    }

    /** Notes how warm a cache is when its share changes, when it stalls or fills again, and before the outage that emptied it is forgotten. */
    private StateWithRelapses withCache(Target target, StateWithRelapses next) {
        if (situation.current().isEmpty() || target.spec().cache().isEmpty()) {
            return next;
        }
        Optional<Instant> stalledAt = stalledAt(target);
        boolean noLongerOut =
                target.state().out().isPresent() && next.state().out().isEmpty();
        return afterBp(target) != target.heldBp()
                        || noLongerOut
                        || !stalledAt.equals(next.cache().stalledAt())
                ? next.with(new StateWithRelapses.Cache(target.cacheFilled(), now, stalledAt))
                : next;
    }

    /** A cold cache stalls when nearly all requests fail, and until most pass again. */
    private Optional<Instant> stalledAt(Target target) {
        Optional<Instant> before = target.remembered().cache().stalledAt();
        if (!target.usersOnColdCache()
                || target.usable()
                || target.regionalOutage().isPresent()) {
            return Optional.empty();
        }
        ProbeCounts last = target.verdict().evidence().last();
        return target.verdict().state().fails() && last.nearlyAllFailed()
                ? before.or(() -> Optional.of(now))
                : before.filter(any -> last.probes() == 0 || 2 * last.failed() > last.probes());
    }

    private StateWithRelapses withLastStep(Target target, StateWithRelapses next) {
        boolean steps = accepted.filter(moves -> moves.why() == Why.RETURN || moves.why() == Why.REBALANCE)
                .isPresent();
        return steps && afterBp(target) > target.heldBp() ? next.withLastStep(now) : next;
    }

    private static StateWithRelapses withSlowness(Target target, StateWithRelapses next) {
        return next.withSlowness(next.state() instanceof TargetState.In ? Optional.empty() : Slowness.of(target));
    }

    private OngoingFaults faults(Target target) {
        return target.hiddenByGate() ? OngoingFaults.NONE : target.faults().after(target.verdict(), now);
    }

    private StateWithRelapses next(Target target) {
        StateWithRelapses remembered = target.remembered();
        Optional<Intervention.Drain> drain = target.drain();
        if (drain.isPresent()) {
            return drained(target, drain.get());
        }
        if (target.hiddenByGate()) {
            // It could never complete a hold-down. It gets users only after a new proof through the open gate.
            return remembered.with(new TargetState.In());
        }
        int after = afterBp(target);
        if (target.unhealthy() && (belowFullShare(target) || loses(target, Why.FAILOVER))) {
            return sameFault(target)
                    ? remembered.with(noted(target, (TargetState.Out) remembered.state()))
                    : failed(target);
        }
        if (loses(target, Why.RELIEF)) {
            StateWithRelapses counted = reducedForFault(target) ? withNewFault(target) : remembered;
            return counted.with(
                    new TargetState.Eased(after, now, counted.relapses().holdDown(failback, now), Optional.empty()));
        }
        return switch (remembered.state()) {
            case TargetState.In in -> keptSmall(target) ? remembered.with(reducedWithoutMove(target)) : remembered;
            case TargetState.Out out ->
                target.ending() && after == 0
                        ? remembered.with(withoutReturn(target, out))
                        : back(target, noted(target, out));
            case TargetState.Eased eased -> back(target, noted(target, eased));
            case TargetState.Returning returning ->
                target.failsPartly() && keptSmall(target)
                        ? remembered.with(reducedWithoutMove(target))
                        : back(target, returning);
            case TargetState.Drained drained -> remembered;
        };
    }

    /** Users do not return to a CDN whose contract ends. It stays out for a while, so that other moves wait as they do for any CDN. */
    private TargetState withoutReturn(Target target, TargetState.Out out) {
        return failedLately(target)
                ? new TargetState.Out(out.since(), out.holdDown(), Optional.empty())
                : new TargetState.Eased(0, out.since(), out.holdDown(), Optional.empty());
    }

    private boolean failedLately(Target target) {
        return target.remembered().afterFault() && !target.returns().outageLongOver();
    }

    /** Whether it has fewer users than it gets later. A fault then needs a hold-down, even if no users leave. */
    private boolean belowFullShare(Target target) {
        return afterBp(target) == 0
                || target.returning()
                || (situation.pinned(target.region()) && afterBp(target) < target.configuredBp());
    }

    /** No users have moved, so no pause follows. */
    static TargetState reducedWithoutMove(Target target) {
        FailbackSpec failback = target.situation().failback();
        Instant now = target.situation().now();
        Duration holdDown = target.remembered().relapses().holdDown(failback, now);
        return new TargetState.Eased(target.heldBp(), now.minus(failback.stepEvery()), holdDown, Optional.empty());
    }

    /**
     * Whether it has a lasting partial fault, and has lost no users although it is below its share: because of a pin, an earlier weight, an
     * unfinished return or a single answer. A slow CDN counts only from half of its share down, where a partial move would end.
     */
    private boolean keptSmall(Target target) {
        return target.is(Verdict.State.DEGRADED)
                && (target.heldBp() > 0 || dueForUsers(target))
                && afterBp(target) == target.heldBp()
                && target.heldBp()
                        <= (target.failsPartly()
                                ? target.configuredBp() - Goals.ROUNDING_BP
                                : target.configuredBp() / 2)
                && wouldLoseUsers(target)
                && !situation.limits().full(target);
    }

    /**
     * Whether the target has been DEGRADED for five minutes, and another edge is better. It then needs a hold-down even if no users
     * left it, because it may look healthy for a moment: by chance, or after a restart.
     */
    private boolean wouldLoseUsers(Target target) {
        return target.is(Verdict.State.DEGRADED)
                && situation.reached(target.verdict().since().plus(ReturnConditions.WORSE_AFTER))
                && target.others()
                        .anyMatch(other -> other.edge()
                                && other.usable()
                                && TargetComparison.gains(target.verdict(), other.verdict()));
    }

    /** Whether its weight would give it users: with one answer, only if it is preferred to the present one. */
    private boolean dueForUsers(Target target) {
        return target.weight() > 0
                && (!situation.oneAnswer()
                        || target.others()
                                .anyMatch(other -> other.heldBp() > 0 && Target.PREFERRED.compare(target, other) > 0));
    }

    /**
     * Whether a partial move counts as a fault: a CDN that fails only under load looks healthy as soon as users have left. Latency counts only
     * if all of them leave.
     */
    private boolean reducedForFault(Target target) {
        return (afterBp(target) == 0 || target.failsPartly()) && !target.ending();
    }

    /**
     * Counts a relapse if a fault begins soon after a return, or an outage before the return is complete. A fault that moves users in
     * several steps counts once.
     */
    private StateWithRelapses withNewFault(Target target) {
        StateWithRelapses remembered = target.remembered();
        boolean relapse = (target.justBack() && !remembered.relapses().anySinceReturn())
                || (target.unhealthy() && target.outOrReturningAfterFault());
        return relapse ? remembered.with(remembered.relapses().oneMore(now)) : remembered;
    }

    private boolean loses(Target target, Why why) {
        return afterBp(target) < target.heldBp() && accepted.orElseThrow().why() == why;
    }

    /** Whether users leave it in parts, or it fails during its hold-down. That restarts the hold-down, but does not double it. */
    private static boolean sameFault(Target target) {
        return target.state() instanceof TargetState.Out out
                && (target.heldBp() == 0 || (out.cleanSince().isEmpty() && !downAgain(target, out)));
    }

    /** Whether it has worked since users left, and is completely down now. With intermittent errors, it may have worked by chance. */
    private static boolean downAgain(Target target, TargetState.Out out) {
        return target.faults().failingSince().filter(out.since()::isBefore).isPresent() && target.servesNothing();
    }

    /** Users have left it, or would not be sent to it, because it fails. */
    private StateWithRelapses failed(Target target) {
        StateWithRelapses counted = withNewFault(target);
        return counted.with(new TargetState.Out(now, counted.relapses().holdDown(failback, now), Optional.empty()));
    }

    /** A target that users left: it gets more of them with an accepted step, and is in use again at its full share. */
    private StateWithRelapses back(Target target, TargetState left) {
        StateWithRelapses remembered = target.remembered();
        int after = afterBp(target);
        boolean steps = isStep(target);
        Instant away = left instanceof TargetState.Away state ? state.leftAt() : now;
        StateWithRelapses counted = remembered.afterFault()
                ? remembered.with(remembered.relapses().afterAbsence(away, now).back(now))
                : remembered;
        // Errors elsewhere end a hold-down early, but the accepted moves may take all users off those errors.
        boolean over = target.returns().over(left) && (accepted.isEmpty() || target.rested());
        boolean begun = steps || target.returning() || (over && !wouldBypassFailback(target));
        if (begun && !situation.pinned(target.region()) && target.usable() && complete(target)) {
            return counted.with(new TargetState.In());
        }
        if (!steps) {
            return remembered.with(left);
        }
        return left instanceof TargetState.Returning returning
                ? remembered.with(new TargetState.Returning(after, now, returning.since()))
                : counted.with(new TargetState.Returning(after, now, now));
    }

    /**
     * Whether a target gains users as a step of its return. A relief or a rebalancing counts only after the hold-down. With
     * manual failback, a rebalancing also needs an approval, and a relief begins no return after a fault or for latency alone.
     */
    private boolean isStep(Target target) {
        if (afterBp(target) <= target.heldBp()) {
            return false;
        }
        Planner.Proposal moves = accepted.orElseThrow();
        return switch (moves.why()) {
            case RETURN -> true;
            case RELIEF ->
                target.returns().asksFirst()
                        ? target.rested() && !target.remembered().afterFault() && !onlyForLatency(target)
                        : target.returns().pastHoldDown();
            case REBALANCE ->
                target.rested() && (moves.begins() || !target.returns().asksFirst());
            case FIRST, FAILOVER, OPERATOR -> false;
        };
    }

    /** Whether a recovered target must stay away, because a rebalancing would give it users without approval or while returns are closed. */
    private boolean wouldBypassFailback(Target target) {
        return target.remembered().afterFault() && target.returns().heldByFailbackOrFreeze() && gainsOnceInUse(target);
    }

    /** A standby gets its warm share, and the users of an origin or of another standby. Other targets get users of one whose own return waits. */
    private boolean gainsOnceInUse(Target target) {
        if (target.standby()) {
            return target.warmBp() > 0 || target.others().anyMatch(Target::standsIn);
        }
        return keptSmallByDemand(target)
                || (target.heldBp() > 0 && Goals.of(situation).belowReachableShare(target));
    }

    /** Whether it may get more users when the measured demand falls. */
    private boolean keptSmallByDemand(Target target) {
        CapacityLimits limits = situation.limits();
        return dueForUsers(target)
                && target.heldBp() < target.configuredBp()
                && limits.of(target).stream().anyMatch(limits::drifts);
    }

    private boolean onlyForLatency(Target to) {
        return situation
                .probed(to.region())
                .filter(from -> loses(from, Why.RELIEF))
                .allMatch(from -> from.verdict().slowOnly());
    }

    private boolean complete(Target target) {
        if (later == null) {
            Situation after = accepted.map(moves ->
                            situation.assuming(any -> false, this::isStep).after(moves.plan()))
                    .orElse(situation)
                    .withOneAnswer();
            later = Goals.of(after);
        }
        return later.complete(target.region(), target.cdn());
    }

    /** A new outage soon after a return is a relapse during a drain, too. */
    private StateWithRelapses drained(Target target, Intervention.Drain drain) {
        boolean newOutage = target.unhealthy() && target.state().out().isEmpty() && !target.reduced();
        StateWithRelapses counted = newOutage ? withNewFault(target) : target.remembered();
        return counted.with(new TargetState.Drained(drain.id(), outDuringDrain(target)));
    }

    /** The fault that a drained CDN had before, or has had since, with the present progress of its hold-down. One that ends is reduced without a fault. */
    private Optional<TargetState.Out> outDuringDrain(Target target) {
        Optional<TargetState.Out> before = target.state() instanceof TargetState.Eased eased && !target.ending()
                ? Optional.of(new TargetState.Out(eased.steppedAt(), eased.holdDown(), eased.cleanSince()))
                : target.state().out();
        return before.or(() -> Optional.of(new TargetState.Out(now, failback.holdDown(), Optional.empty()))
                        .filter(any -> target.unhealthy() || target.downWithoutQuorum() || wouldLoseUsers(target)))
                .map(out -> noted(target, out));
    }

    /** Since when it has been healthy. A changed hold-down also applies to CDNs that are out already. */
    private TargetState.Out noted(Target target, TargetState.Out out) {
        Duration holdDown = target.remembered().relapses().holdDown(failback, out.since());
        return new TargetState.Out(out.since(), holdDown, cleanSince(target, out));
    }

    private TargetState.Eased noted(Target target, TargetState.Eased eased) {
        Optional<Instant> clean = target.ending() ? Optional.empty() : cleanSince(target, eased);
        return new TargetState.Eased(eased.capBp(), eased.steppedAt(), eased.holdDown(), clean);
    }

    private static Optional<Instant> cleanSince(Target target, TargetState.Away left) {
        ReturnConditions returns = target.returns();
        return returns.inHarmlessGap(left) ? left.cleanSince() : returns.cleanSince(left.cleanSince());
    }

    // ---- when the providers hold other shares than the accepted ones

    /** A cache does not warm up until its new share is written. Otherwise the parts of a failover would pile up, and arrive as one. */
    public static TargetStates withCachesPaused(
            TargetStates known, Plan accepted, Plan served, Instant since, Instant now) {
        TreeMap<TargetStates.Key, StateWithRelapses> states = new TreeMap<>(known.byRegionAndCdn());
        states.replaceAll((key, remembered) -> {
            StateWithRelapses.Cache cache = remembered.cache();
            // A share that the provider has only rounded down was noted before these plans.
            boolean waits = cache.filled() < 1
                    && !cache.at().isBefore(since)
                    && accepted.in(key.region()).of(key.cdn())
                            > served.in(key.region()).of(key.cdn());
            return waits && cache.at().plus(PAUSE_NOTED_EVERY).isBefore(now)
                    ? remembered.with(new StateWithRelapses.Cache(cache.filled(), now, cache.stalledAt()))
                    : remembered;
        });
        return new TargetStates(states);
    }

    /** Gives another time to the steps of returns and partial moves that were accepted at {@code since} or later. */
    public static TargetStates withStepsAt(TargetStates known, Instant since, Instant at) {
        Predicate<Instant> moves = stepped ->
                !stepped.isBefore(since) && (at.isBefore(stepped) || at.isAfter(stepped.plus(PAUSE_NOTED_EVERY)));
        TreeMap<TargetStates.Key, StateWithRelapses> states = new TreeMap<>(known.byRegionAndCdn());
        states.replaceAll((key, remembered) -> switch (remembered.state()) {
            case TargetState.Returning step
            when moves.test(step.steppedAt()) ->
                remembered.with(new TargetState.Returning(step.capBp(), at, step.since()));
            case TargetState.Eased step
            when moves.test(step.steppedAt()) ->
                remembered.with(new TargetState.Eased(step.capBp(), at, step.holdDown(), step.cleanSince()));
            default -> remembered;
        });
        states.replaceAll((key, remembered) ->
                remembered.lastStep().filter(moves).isPresent() ? remembered.withLastStep(at) : remembered);
        return new TargetStates(states);
    }

    /** A return whose last step is withdrawn is not complete. As a rebalancing, that step would ignore the window for returns. */
    public static TargetStates stillReturning(TargetStates known, Plan withdrawn, Plan served, Instant steppedAt) {
        TreeMap<TargetStates.Key, StateWithRelapses> states = new TreeMap<>(known.byRegionAndCdn());
        states.replaceAll((key, remembered) -> {
            int share = served.in(key.region()).of(key.cdn());
            boolean completed = remembered.state() instanceof TargetState.In
                    && withdrawn.in(key.region()).of(key.cdn()) > share;
            return completed ? remembered.with(new TargetState.Returning(share, steppedAt, steppedAt)) : remembered;
        });
        return new TargetStates(states);
    }
}

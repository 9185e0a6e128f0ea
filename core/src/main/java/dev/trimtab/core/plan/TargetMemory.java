package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The only writer of what is remembered of each CDN. Health is noted in every round. That users left a CDN, or came back, is
 * noted only when a plan that moves them is accepted.
 */
public final class TargetMemory {
    private final Situation situation;
    /** Plans from the shares after the accepted moves. Made only while users return: settled names are noted in every round. */
    private @Nullable GoalMoves later;

    private final Optional<Planner.Proposal> accepted;
    private final ReturnConditions returns;
    private final FailbackSpec failback;
    private final Instant now;

    private TargetMemory(Situation situation, Optional<Planner.Proposal> accepted) {
        this.situation = situation;
        this.accepted = accepted;
        this.returns = new ReturnConditions(situation);
        this.failback = situation.name().failback();
        this.now = situation.now();
    }

    /** @param accepted the moves that will be written; empty when nothing changes */
    public static TargetStates after(Situation situation, Optional<Planner.Proposal> accepted) {
        TargetMemory memory = new TargetMemory(situation, accepted);
        TreeMap<TargetStates.Key, StateWithRelapses> changed = new TreeMap<>();
        for (RegionId region : situation.regions()) {
            for (TargetSpec target : situation.name().targets()) {
                CdnId cdn = target.cdn();
                TargetStates.Key key = new TargetStates.Key(region, cdn);
                StateWithRelapses next = memory.next(region, cdn);
                if (!Objects.equals(
                        next, situation.targetStates().byRegionAndCdn().get(key))) {
                    changed.put(key, next);
                }
            }
        }
        TargetStates states = situation.targetStates().with(changed);
        return accepted.isPresent() ? states.without(situation.removedRegions()) : states;
    }

    private StateWithRelapses next(RegionId region, CdnId cdn) {
        int before = situation.publishedBp(region, cdn);
        int after = accepted.map(moves -> moves.plan().in(region).of(cdn)).orElse(before);
        StateWithRelapses standing = situation.standing(region, cdn);
        if (situation.current().isPresent()
                && before != after
                && situation.cdn(cdn).cache().isPresent()) {
            standing =
                    standing.with(new StateWithRelapses.Cache(standing.cache().at(before, now), now));
        }
        Optional<String> drain = situation.drain(region, cdn).map(by -> by.id());
        return drain.isPresent()
                ? standing.with(new TargetState.Drained(drain.get(), failed(standing, region, cdn)))
                : next(standing, region, cdn, before, after);
    }

    private StateWithRelapses next(StateWithRelapses standing, RegionId region, CdnId cdn, int before, int after) {
        boolean fails = situation.verdict(region, cdn).state() == Verdict.State.UNHEALTHY;
        if (fails && (after == 0 || (after < before && because(Why.FAILOVER)))) {
            return sameFault(standing, before)
                    ? standing.with(noted(standing, (TargetState.Out) standing.state(), region, cdn))
                    : failed(standing, situation.verdict(region, cdn));
        }
        if (after < before && because(Why.RELIEF)) {
            TargetState.Relapses relapses =
                    allLeaveAgain(standing, cdn, after) ? standing.relapses().oneMore(now) : standing.relapses();
            return standing.with(relapses)
                    .with(new TargetState.Eased(after, now, relapses.holdDown(failback, now), Optional.empty()));
        }
        return switch (standing.state()) {
            case TargetState.In in -> standing;
            case TargetState.Out out ->
                situation.ending(cdn) && after == 0
                        ? standing.with(new TargetState.Eased(0, now, out.holdDown(), Optional.empty()))
                        : back(standing, noted(standing, out, region, cdn), region, cdn, before, after);
            case TargetState.Eased eased -> back(standing, noted(eased, region, cdn), region, cdn, before, after);
            case TargetState.Returning returning -> back(standing, returning, region, cdn, before, after);
            case TargetState.Drained drained -> standing;
        };
    }

    /** Whether a partial fault is a relapse. A CDN that fails only under load looks healthy as soon as it has no users. */
    private boolean allLeaveAgain(StateWithRelapses standing, CdnId cdn, int after) {
        return after == 0 && !situation.ending(cdn) && standing.relapses().justBack(failback, now);
    }

    private boolean because(Why why) {
        return accepted.filter(moves -> moves.why() == why).isPresent();
    }

    /** Whether users leave it in parts, or it fails during its hold-down. That restarts the hold-down, but does not double it. */
    private static boolean sameFault(StateWithRelapses standing, int before) {
        return standing.state() instanceof TargetState.Out out
                && (before == 0 || out.cleanSince().isEmpty());
    }

    /** Users have left it, or would not be sent to it, because it fails. */
    private StateWithRelapses failed(StateWithRelapses standing, Verdict verdict) {
        boolean returned = standing.relapses().justBack(failback, now);
        boolean relapse = returned || (standing.afterFault() && !(standing.state() instanceof TargetState.Eased));
        StateWithRelapses counted = relapse ? standing.with(standing.relapses().oneMore(now)) : standing;
        return counted.with(new TargetState.Out(
                now, counted.relapses().holdDown(failback, now), Optional.empty(), Optional.of(verdict.since())));
    }

    /** A target that users left: it gets more of them with an accepted step, and is in use again at its full share. */
    private StateWithRelapses back(
            StateWithRelapses standing, TargetState left, RegionId region, CdnId cdn, int before, int after) {
        boolean steps = after > before && isStep(region, cdn);
        StateWithRelapses counted =
                standing.afterFault() ? standing.with(standing.relapses().back(now)) : standing;
        boolean begun = steps || !(left instanceof TargetState.Away away) || returns.over(away, region, cdn);
        if (begun
                && situation.pin(region).isEmpty()
                && situation.verdict(region, cdn).state().usable()
                && complete(region, cdn)) {
            return counted.with(new TargetState.In());
        }
        if (!steps) {
            return standing.with(left);
        }
        return left instanceof TargetState.Returning returning
                ? standing.with(new TargetState.Returning(after, now, returning.since()))
                : counted.with(new TargetState.Returning(after, now, now));
    }

    /**
     * Whether the users that a target gains are a step of its return. Those of a full target neither end a hold-down nor
     * replace an approval.
     */
    private boolean isStep(RegionId region, CdnId cdn) {
        Planner.Proposal moves = accepted.orElseThrow();
        return switch (moves.why()) {
            case RETURN, RELIEF -> true;
            case REBALANCE -> situation.rested(region, cdn) && (moves.begins() || !returns.asksFirst(region, cdn));
            case FIRST, FAILOVER, OPERATOR -> false;
        };
    }

    private boolean complete(RegionId region, CdnId cdn) {
        if (later == null) {
            Situation after = accepted.map(moves -> situation.after(moves.plan()))
                    .orElse(situation)
                    .withOneAnswer();
            later = new GoalMoves(after, after.limits(), (any, note) -> {});
        }
        return later.complete(region, cdn);
    }

    /** For a CDN that is drained: the state in which it was out before, with the present progress of its hold-down. */
    private Optional<TargetState.Out> failed(StateWithRelapses standing, RegionId region, CdnId cdn) {
        boolean fails = situation.verdict(region, cdn).state() == Verdict.State.UNHEALTHY;
        return standing.state()
                .out()
                .or(() -> Optional.of(
                                new TargetState.Out(now, standing.relapses().holdDown(failback, now), Optional.empty()))
                        .filter(any -> fails))
                .map(failed -> noted(standing, failed, region, cdn));
    }

    /** Since when it has been healthy. A changed hold-down also applies to CDNs that are out already. */
    private TargetState.Out noted(StateWithRelapses standing, TargetState.Out out, RegionId region, CdnId cdn) {
        Optional<Instant> clean = returns.cleanSince(out.cleanSince(), region, cdn);
        Verdict verdict = situation.verdict(region, cdn);
        Optional<Instant> failing = verdict.state().fails()
                ? out.failingSince().or(() -> Optional.of(verdict.since()))
                : out.failingSince().filter(any -> !verdict.state().usable());
        return new TargetState.Out(out.since(), standing.relapses().holdDown(failback, out.since()), clean, failing);
    }

    private TargetState.Eased noted(TargetState.Eased eased, RegionId region, CdnId cdn) {
        Optional<Instant> clean =
                situation.ending(cdn) ? Optional.empty() : returns.cleanSince(eased.cleanSince(), region, cdn);
        return new TargetState.Eased(eased.capBp(), eased.steppedAt(), eased.holdDown(), clean);
    }
}

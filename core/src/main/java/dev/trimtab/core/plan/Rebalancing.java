package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanReasons.until;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.Goals.Cap;
import dev.trimtab.core.plan.Overflow.Recovered;
import dev.trimtab.core.plan.Planner.Proposal;
import dev.trimtab.core.plan.Planner.Refused;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Moves users for new weights, and off targets that are above their limits. Small moves wait, so that few writes are needed.
 *
 * @param notes told what limits or delays the moves
 */
record Rebalancing(Situation situation, CapacityLimits limits, Goals goals, BiConsumer<RegionId, String> notes) {

    /** Where a limit cuts shares, they follow demand and cache hit ratio only when they change by this much. */
    private static final int CHANGE_MIN_BP = 250;

    /** A smaller change is written if it takes this part of its load from a full edge. For a small CDN, a few users are many. */
    private static final double OVERLOAD_MIN = 0.04;

    Optional<Proposal> propose(Refused refused) {
        Plan same = situation.published();

        Map<TargetStates.Key, Cap> caps = caps();
        ToIntFunction<Target> most = to -> refused.refuses(to)
                ? 0
                : Objects.requireNonNull(caps.get(to.key())).bp();
        List<CapacityLimits.Limit> exceeded = limits.exceeded(same);
        // The usual case during an outage. It needs no goal, which is the costliest part of a decision.
        if (exceeded.isEmpty()
                && situation.allTargets().stream()
                        .noneMatch(to -> to.heldBp() < Math.min(Shares.WHOLE, most.applyAsInt(to)))) {
            noteCaps(caps, same);
            return Optional.empty();
        }
        List<SafetyRuleSpec> rules = refused.shortening();
        GoalShares reachable = goals.reachable(rules);
        // Weights that break a rule may be a typo. Only users of an origin or a standby move up to its limit.
        // An ending CDN loses its users in steps, see PartialMoves.
        Predicate<Target> leaves = from -> (rules.isEmpty() || from.standsIn())
                && from.usable()
                && !from.ending()
                && !awaitsReturn(from)
                && !savesOriginLoad(from);
        Plan byWeight = reachable.from(same, Shares.WHOLE, most, leaves);
        double part = rules.isEmpty()
                ? goals.part(same, byWeight, situation.use())
                : limits.and(rules).fit(same, byWeight, situation.use()).part();
        if (reachable.keepsReserve()) {
            part = Math.min(part, goals.part(same, byWeight, CapacityLimits.Use.LASTING));
        }
        Plan weighted = same.toward(byWeight, part);
        boolean limited = part < 1
                || !limits.exceeded(weighted).isEmpty()
                || reachable.limited()
                || !situation.signals().equals(LoadSignals.NONE);
        List<CapacityLimits.Limit> fullEdges =
                exceeded.stream().filter(limit -> !limit.origin()).toList();
        Predicate<Plan> worthAWrite =
                plan -> limits.excess(fullEdges, same) - limits.excess(fullEdges, plan) >= OVERLOAD_MIN
                        || same.shares().keySet().stream()
                                .anyMatch(region -> !small(region, same.in(region), plan.in(region), limited));
        boolean manual = situation.failback().mode() == FailbackSpec.Mode.MANUAL;
        Recovered recovered = manual ? Recovered.IF_APPROVED : Recovered.ALLOWED;
        Plan relieved = overloads().relieve(refused, weighted, recovered, notes);
        Plan allowed = manual ? overloads().relieve(refused, weighted, Recovered.ALLOWED, (any, note) -> {}) : relieved;
        Plan offered = manual ? inWholeParts(same, relieved) : relieved;
        boolean asks = !worthAWrite.test(allowed) && worthAWrite.test(offered);
        Plan plan = asks ? offered : allowed;
        noteCaps(caps, plan);
        overloads().noteLimits(exceeded, plan, asks ? Goals.ASKS_FIRST : "", notes);
        if (!worthAWrite.test(plan)) {
            overloads().noteWhyKept(exceeded, refused, recovered, notes);
            return warming(refused, plan);
        }
        Optional<Instant> nextPart =
                situation.nextPartAt(Situation.MORE_AFTER, Why.REBALANCE).filter(any -> limited);
        if (nextPart.isPresent()) {
            situation.regions().stream()
                    .filter(region -> !plan.in(region).equals(same.in(region)))
                    .forEach(region -> notes.accept(region, "the next rebalancing waits" + until(nextPart.get())));
            return warming(refused, allowed);
        }
        noteGainsByWeight(weighted, plan);
        return Proposal.of(situation, Why.REBALANCE, same, plan, asks);
    }

    private Overloads overloads() {
        return new Overloads(situation, goals, limits);
    }

    /** While a target is away, its state would otherwise be the only reason for a move between the others. */
    private void noteGainsByWeight(Plan weighted, Plan plan) {
        situation.regions().stream()
                .filter(region -> !situation.probed(region).allMatch(Target::in))
                .flatMap(situation::probed)
                .filter(to -> to.weight() > 0 && Math.min(to.shareIn(weighted), to.shareIn(plan)) > to.heldBp())
                .forEach(to -> notes.accept(to.region(), to + " gets more users by its weight"));
    }

    /** The first users for a cold cache, if even the best plan moves hardly anybody off an overloaded target. */
    private Optional<Proposal> warming(Refused refused, Plan best) {
        Plan same = situation.published();
        if (situation.oneAnswer() || limits.allow(best) || same.moved(best) >= CHANGE_MIN_BP) {
            return Optional.empty();
        }
        List<Users> waiting = overloads()
                .overflow(refused.withFull(limits.exceeded(same)), same, Recovered.ALLOWED, Overloads.Extra.NONE);
        return new CacheWarming(situation, limits.and(refused.shortening()), same, waiting, full -> Ranking.NONE)
                .propose(Why.REBALANCE, notes);
    }

    /** A move in the largest whole parts that end the overload of edges. The load of an origin changes too often for small parts. */
    private Plan inWholeParts(Plan same, Plan exact) {
        List<CapacityLimits.Limit> relieved = limits.exceeded(same).stream()
                .filter(limit -> !limit.origin() && limit.allows(exact))
                .toList();
        return Stream.of(Goals.MORE_BP, CHANGE_MIN_BP, CapacityLimits.TRICKLE_BP)
                .map(partBp -> same.inWholeParts(exact, partBp))
                .filter(plan -> relieved.stream().allMatch(limit -> limit.allows(plan)))
                .findFirst()
                .orElse(exact);
    }

    /** The largest share of each target. */
    private Map<TargetStates.Key, Cap> caps() {
        Map<TargetStates.Key, Cap> caps = new TreeMap<>();
        for (Target to : situation.allTargets()) {
            Cap cap = goals.cap(to);
            Optional<String> pause = cap.bp() > to.heldBp() ? returnUnderWay(to).or(() -> pause(to)) : Optional.empty();
            caps.put(to.key(), pause.isPresent() ? new Cap(0, pause) : cap);
        }
        return caps;
    }

    /** Why a target gets no more users for a few minutes. */
    private Optional<String> pause(Target to) {
        return situation
                .steps()
                .pauseAfterRecoveryEnds(to)
                .filter(any -> standInsCanWait(to))
                .map(end -> "the pause after its last step lasts" + until(end))
                .or(() -> pauseAfterFailover(to)
                        .map(end -> "it has failed in another region, so its room stays free" + until(end)))
                .or(() -> pauseOfOneAnswer(to).map(end -> "the demand may overload it, so users stay" + until(end)));
    }

    /** Users of an origin, or of a standby with errors or latency, do not wait for a pause. */
    private static boolean standInsCanWait(Target to) {
        return to.situation()
                .probed(to.region())
                .filter(Target::standsIn)
                .allMatch(one -> one.edge() && one.faultless());
    }

    /** With one answer, all users would follow the demand back and forth. So they stay for a hold-down where they are well served. */
    private Optional<Instant> pauseOfOneAnswer(Target to) {
        if (!situation.oneAnswer()
                || limits.of(to).stream().noneMatch(limit -> !limit.origin() && limits.drifts(limit))) {
            return Optional.empty();
        }
        return to.othersWithUsers()
                .filter(Target::faultless)
                .flatMap(from -> from.remembered().lastStep().stream())
                .findFirst()
                .flatMap(moved ->
                        situation.pending(moved.plus(situation.failback().holdDown())));
    }

    /** The room of a limited CDN that users have just left in another region is not refilled at once, because the outage may spread. */
    private Optional<Instant> pauseAfterFailover(Target to) {
        if (!to.edge() || limits.of(to).isEmpty()) {
            return Optional.empty();
        }
        return to.inAllRegions()
                .flatMap(there -> roomKeptUntil(there, to).stream())
                .max(Instant::compareTo)
                .flatMap(situation::pending);
    }

    /** After the outage, the room stays free until the hold-down can begin there. Otherwise users would come and leave again. */
    private Optional<Instant> roomKeptUntil(Target there, Target here) {
        if (!(there.state() instanceof TargetState.Out out)) {
            return Optional.empty();
        }
        if (there.unhealthy()) {
            return Optional.of(out.since().plus(Situation.MORE_AFTER));
        }
        boolean recovers = there.usable() && out.cleanSince().isEmpty() && !situation.anyStandsIn(here.region());
        return Optional.of(there.returns().outageLongOverAt()).filter(any -> recovers);
    }

    /** Notes what keeps targets from getting more users although they are below their goals. */
    private void noteCaps(Map<TargetStates.Key, Cap> caps, Plan next) {
        caps.forEach((key, cap) -> {
            Target to = situation.target(key.region(), key.cdn());
            cap.why()
                    // A failover or a drain may give it more.
                    .filter(any -> to.others().noneMatch(from -> from.leaving() && from.heldBp() > 0))
                    .filter(any -> to.heldBp() < Shares.WHOLE && Math.max(cap.bp(), to.shareIn(next)) <= to.heldBp())
                    .filter(any -> to.shareIn(goals.shares().plan()) > to.heldBp() + Goals.ROUNDING_BP)
                    .ifPresent(why -> notes.accept(to.region(), to + " gets no more users because " + why));
        });
    }

    /**
     * Whether a target keeps its extra users until they return to another one, so that they move only once. That return must
     * be running or scheduled, and have users to move. Users on an origin or a standby do not wait for it.
     */
    private boolean awaitsReturn(Target from) {
        return from.in()
                && !from.standsIn()
                && from.others()
                        .filter(away -> away.weight() > 0 && !away.ending() && !away.leaving())
                        .anyMatch(away -> away.returns().expected() && goals.fullBp(away) > away.heldBp());
    }

    /** Whether an edge keeps its users, because others wait for room at the origin, and its cache is better than another one. */
    private boolean savesOriginLoad(Target from) {
        return !limits.ofOrigins().isEmpty()
                && from.others().anyMatch(other -> !other.leaving() && from.cachesBetterThan(other))
                && othersWaitForOrigin();
    }

    private boolean othersWaitForOrigin() {
        return Stream.of(Goals.leaving(situation, Why.FAILOVER), Goals.leaving(situation, Why.OPERATOR))
                .anyMatch(users -> {
                    Allocation allocation = new Allocation(situation, limits, situation.published());
                    return !allocation.move(users).isEmpty() && allocation.fillsOrigin();
                });
    }

    /** Whether a difference from the weights is too small for a write of its own. */
    private boolean small(RegionId region, Shares before, Shares after, boolean limited) {
        int least = limited || situation.steps().pauseWhileDisplaced().isPresent()
                ? Math.min(CHANGE_MIN_BP, situation.failback().stepMaxBp())
                : Goals.ROUNDING_BP;
        return before.equals(after)
                || (before.movedTo(after) < least
                        && before.bp().keySet().equals(after.bp().keySet())
                        && !finalShares(region, after));
    }

    /** Whether these are the configured shares, or what a warm standby or the end of a contract makes of them. */
    private boolean finalShares(RegionId region, Shares shares) {
        if (situation.targets(region).noneMatch(one -> one.ending() || one.warmBp() > 0)) {
            return situation.name().configuredShares(region).equals(Optional.of(shares));
        }
        // While a standby is away, the others keep its share, so they may be above their goals.
        return situation.allTargets().stream().allMatch(one -> one.in() || one.weight() == 0 || one.ending())
                && !goals.shares().limited()
                && anyBelowGoal(region, situation.published().in(region))
                && !anyBelowGoal(region, shares);
    }

    private boolean anyBelowGoal(RegionId region, Shares shares) {
        return situation
                .targets(region)
                .anyMatch(to -> to.in()
                        && shares.of(to.cdn()) < to.shareIn(goals.shares().plan()));
    }

    /**
     * The next step of a return also brings the other shares to their weights: one write, not two. A return in another region counts
     * only if both use the same capacity.
     */
    private Optional<String> returnUnderWay(Target to) {
        Duration soon = situation.failback().stepEvery().multipliedBy(2);
        return situation.allTargets().stream()
                .flatMap(other -> other.state() instanceof TargetState.Returning under
                                && (to.region().equals(other.region())
                                        || limits.anySharedBy(to.region(), other.region()))
                        ? situation.pending(under.steppedAt().plus(soon)).stream()
                        : Stream.empty())
                .max(Instant::compareTo)
                .map(end -> "it waits for the next step of a return," + until(end) + " at the latest");
    }
}

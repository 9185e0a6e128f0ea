package dev.trimtab.core.plan;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.Departures.Recovered;
import dev.trimtab.core.plan.Planner.Proposal;
import dev.trimtab.core.plan.Planner.Refused;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves towards the {@link GoalShares} that are not urgent: for new weights and limits, and returns.
 * Small ones wait, so that few writes are needed.
 */
final class GoalMoves {
    /** A return that a limit shortens waits for room for this much. */
    static final int MORE_BP = 500;

    /** Where a limit cuts shares, they follow demand and cache hit ratio only when they change by this much. */
    private static final int CHANGE_MIN_BP = 250;

    /** A smaller change is written if it takes this part of its load from a full edge. For a small CDN, a few users are many. */
    private static final double OVERLOAD_MIN = 0.04;

    /** Differences by rounding are no reason for a write. */
    private static final int ROUNDING_BP = 10;

    private static final String ASKS_FIRST = ", only with an operator's approval (failback mode manual)";

    private final Situation situation;
    private final CapacityLimits limits;
    private final FailbackSpec failback;
    private final BiConsumer<RegionId, String> notes;
    private final RemovedCdns removed;
    private @Nullable GoalShares goal;

    /** @param notes told what limits or delays the moves */
    GoalMoves(Situation situation, CapacityLimits limits, BiConsumer<RegionId, String> notes) {
        this.situation = situation;
        this.limits = limits;
        this.failback = situation.failback();
        this.notes = notes;
        this.removed = new RemovedCdns(situation, limits, notes);
    }

    /** For questions whose answers are not shown. */
    static GoalMoves withoutNotes(Situation situation) {
        return new GoalMoves(situation, situation.limits(), (any, note) -> {});
    }

    private GoalShares goal() {
        if (goal == null) {
            goal = GoalShares.of(situation, removed.emptied(Refused.NOTHING), any -> false, List.of());
        }
        return goal;
    }

    /** The goal within these rules, without the targets that get no users for now. */
    private GoalShares reachable(List<SafetyRuleSpec> rules) {
        return !rules.isEmpty() || situation.allTargets().stream().anyMatch(GoalMoves::keepsShare)
                ? GoalShares.of(situation, removed.emptied(Refused.NOTHING), GoalMoves::keepsShare, rules)
                : goal();
    }

    /**
     * Whether the reserve below the limits stays free on the way to a goal. Otherwise users of other regions would have to free it,
     * write after write. It is used only where even the shares without faults need it.
     */
    private boolean keepsReserve(GoalShares towards) {
        return limits.exceeded(towards.plan()).isEmpty()
                || limits.exceeded(
                                GoalShares.repaired(situation, towards.plan()).plan())
                        .isEmpty();
    }

    /**
     * Limits for the steps away from ending CDNs. Where an edge can take all of these users, the others get no more than their goal:
     * a rebalancing would move them again. Users who get errors, and those on the last day, take any room.
     */
    CapacityLimits cappedAtFinalShares(CapacityLimits room, List<Allocation.Users> leaving) {
        List<Target> capped = new ArrayList<>();
        for (Allocation.Users users : leaving) {
            Target from = users.source(situation);
            if (!from.ending() || from.lastDayBegun() || !from.healthy() || situation.oneAnswer()) {
                return room;
            }
            List<Target> first = users.to().stream()
                    .limit(1)
                    .flatMap(List::stream)
                    .map(cdn -> situation.target(users.region(), cdn))
                    .toList();
            if (first.stream().anyMatch(GoalMoves::takesAnyShare)) {
                first.stream().filter(to -> !limits.of(to).isEmpty()).forEach(capped::add);
            }
        }
        if (capped.isEmpty()) {
            return room;
        }
        Plan end = reachable(List.of()).plan();
        CapacityLimits all = room;
        for (Target to : capped) {
            all = all.and(to, "final share", to.shareIn(end));
        }
        return all;
    }

    // ---- weights and limits

    Optional<Proposal> rebalanced(Refused refused) {
        Plan same = situation.published();
        if (removed.haveUsers()) {
            return removed.leave(refused);
        }
        boolean returning = returning();
        ToIntFunction<Target> most = to ->
                refused.refuses(to) || returning || pausesAfterReturn(to) || hasRoomFromFailover(to) ? 0 : mayGain(to);
        List<CapacityLimits.Limit> exceeded = limits.exceeded(same);
        // The usual case during an outage. It needs no goal, which is the costliest part of a decision.
        if (exceeded.isEmpty()
                && situation.allTargets().stream()
                        .noneMatch(to -> to.heldBp() < Math.min(Shares.WHOLE, most.applyAsInt(to)))) {
            noteWaits(same);
            return Optional.empty();
        }
        List<SafetyRuleSpec> rules = refused.shortening();
        GoalShares reachable = reachable(rules);
        // Weights that break a rule may be a typo. Only users of an origin or a standby move up to its limit.
        // An ending CDN loses its users in steps, see Departures.
        Predicate<Target> leaves = from -> (rules.isEmpty() || from.standsIn())
                && from.usable()
                && !from.ending()
                && !awaitsReturn(from)
                && !savesOriginLoad(from);
        Plan byWeight = reachable.from(same, Shares.WHOLE, most, leaves);
        double part = rules.isEmpty()
                ? part(same, byWeight, situation.use())
                : limits.and(rules).fit(same, byWeight, situation.use()).part();
        if (keepsReserve(reachable)) {
            part = Math.min(part, part(same, byWeight, CapacityLimits.Use.LASTING));
        }
        Plan weighted = same.toward(byWeight, part);
        boolean limited = part < 1
                || !limits.exceeded(weighted).isEmpty()
                || reachable.limited()
                || !situation.signals().equals(LoadSignals.NONE);
        List<CapacityLimits.Limit> fullEdges =
                exceeded.stream().filter(limit -> !limit.origin()).toList();
        Predicate<Plan> worthAWrite = plan -> !(limited && situation.changedWithin(Situation.MORE_AFTER, Why.REBALANCE))
                && (excess(fullEdges, same) - excess(fullEdges, plan) >= OVERLOAD_MIN
                        || same.shares().keySet().stream()
                                .anyMatch(region -> !small(region, same.in(region), plan.in(region), limited)));
        Plan allowed = withoutOverload(refused, weighted, Recovered.ALLOWED);
        Plan offered = failback.mode() == FailbackSpec.Mode.MANUAL
                ? inWholeParts(same, withoutOverload(refused, weighted, Recovered.IF_APPROVED))
                : allowed;
        boolean asks = !worthAWrite.test(allowed) && worthAWrite.test(offered);
        Plan plan = asks ? offered : allowed;
        noteWaits(plan);
        for (CapacityLimits.Limit limit : exceeded) {
            for (RegionId region : limit.regions()) {
                Target full = situation.target(region, limit.cdn());
                boolean overloaded = !limit.origin()
                        && !limit.allows(same)
                        && full.heldBp() > 0
                        && !full.leaving()
                        && !situation.pinned(region);
                if (overloaded || full.shareIn(plan) < full.heldBp()) {
                    notes.accept(
                            region,
                            limit.cdn()
                                    + (limit.allows(same)
                                            ? " is near its limit: "
                                            : " has more users than it can serve: ")
                                    + limit
                                    + (asks ? ASKS_FIRST : ""));
                }
            }
        }
        if (!worthAWrite.test(plan)) {
            return warming(refused, plan);
        }
        noteGainsByWeight(weighted, plan);
        return Proposal.of(situation, Why.REBALANCE, same, plan, asks);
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
        List<Allocation.Users> waiting = overflow(refused.withFull(limits.exceeded(same)), same, Recovered.ALLOWED, 0);
        return new CacheWarming(situation, limits.and(refused.shortening()), same, waiting)
                .propose(Why.REBALANCE, notes);
    }

    /** A move in the largest whole parts that end the overload of edges. The load of an origin changes too often for small parts. */
    private Plan inWholeParts(Plan same, Plan exact) {
        List<CapacityLimits.Limit> relieved = limits.exceeded(same).stream()
                .filter(limit -> !limit.origin() && limit.allows(exact))
                .toList();
        return Stream.of(MORE_BP, CHANGE_MIN_BP, CapacityLimits.TRICKLE_BP)
                .map(partBp -> same.inWholeParts(exact, partBp))
                .filter(plan -> relieved.stream().allMatch(limit -> limit.allows(plan)))
                .findFirst()
                .orElse(exact);
    }

    /**
     * The largest share of a target that has just come back. A return has proven only the configured share. So while another
     * failure would be a relapse, it gets the users of targets that are out in steps, too.
     */
    private int trustedBp(Target to) {
        if (situation.targetStates().allIn()
                || situation.oneAnswer()
                || !to.remembered().relapses().justBack(failback, situation.now())) {
            return Shares.WHOLE;
        }
        return Math.max(to.configuredBp(), to.heldBp() + (pauses() ? 0 : failback.stepMaxBp()));
    }

    /** Whether a target is away, and the last change is more recent than the pause between steps. */
    private boolean pauses() {
        return !situation.targetStates().allIn()
                && situation
                        .changed()
                        .filter(last -> situation.justStepped(last.at()))
                        .isPresent();
    }

    /** What the last step of a return left over waits like another step, if the CDN has recovered only recently. */
    private boolean pausesAfterReturn(Target to) {
        return !situation.reached(to.verdict().sameUseSince().plus(failback.holdDownMax()))
                && !situation.anyStandsIn(to.region())
                && situation.justReturned();
    }

    /** Whether a limited CDN has just been left in another region. Its room is not refilled at once, because the outage may spread. */
    private boolean hasRoomFromFailover(Target to) {
        return to.edge()
                && !limits.of(to).isEmpty()
                && situation.regions().stream()
                        .map(region -> situation.target(region, to.cdn()))
                        .anyMatch(there -> there.unhealthy()
                                && there.state() instanceof TargetState.Out out
                                && !situation.reached(out.since().plus(Situation.MORE_AFTER)));
    }

    /** Notes the targets in use that their health or their signals keep from getting more users. */
    private void noteWaits(Plan next) {
        situation.regions().stream()
                .flatMap(situation::targets)
                .filter(to -> to.in() && to.usable() && to.shareIn(next) <= to.heldBp())
                .forEach(to -> (to.healthy()
                                ? signal(to)
                                        .or(() -> Optional.of("a return has just taken a step")
                                                .filter(any -> pausesAfterReturn(to) && !returning()))
                                        .or(() -> Optional.of("it failed in another region less than 2 min ago")
                                                .filter(any -> hasRoomFromFailover(to)))
                                        .or(() -> NewOutage.missingProof(to))
                                : Optional.of("it is degraded: " + to.verdict().reason()))
                        .filter(why -> to.shareIn(goal().plan()) > to.heldBp() + ROUNDING_BP)
                        .ifPresent(why -> notes.accept(to.region(), to + " gets no more users because " + why)));
    }

    /**
     * Whether a target keeps its extra users until they return to another one, so that they move only once. That return must
     * be running or scheduled. Users on an origin or a standby do not wait for it.
     */
    private boolean awaitsReturn(Target from) {
        return from.in()
                && !from.standsIn()
                && situation
                        .probed(from.region())
                        .filter(away -> away.weight() > 0 && !away.ending() && !away.leaving())
                        .anyMatch(away -> away.returns().expected());
    }

    /** Whether an edge keeps its users, because others wait for room at the origin, and its cache is better than another one. */
    private boolean savesOriginLoad(Target from) {
        return !limits.ofOrigins().isEmpty()
                && situation.probed(from.region()).anyMatch(other -> !other.leaving() && from.cachesBetterThan(other))
                && othersWaitForOrigin();
    }

    private boolean othersWaitForOrigin() {
        return Stream.of(leaving(situation, Departures::failovers), leaving(situation, Departures::drains))
                .anyMatch(users -> {
                    Allocation allocation = new Allocation(situation, limits, situation.published());
                    return !allocation.move(users).isEmpty() && allocation.fillsOrigin();
                });
    }

    /**
     * Whether a target keeps its share for now: it works but gets no more users, or it fails and its failover waits. The others
     * divide the rest by weight.
     */
    private static boolean keepsShare(Target target) {
        if (target.leaving()) {
            return !target.drained()
                    && target.heldBp() > 0
                    && Planner.Failover.of(target.situation(), target.region(), target.cdn())
                            .stays()
                            .isPresent();
        }
        return stoppedByRule(target)
                || (target.heldBp() < target.configuredBp()
                        && (target.in() ? passedOver(target) : !target.returns().expected()));
    }

    /** Whether a custom rule leaves no room for the next step of its return, while users wait on an origin or a standby. */
    private static boolean stoppedByRule(Target to) {
        return to.returning()
                && to.situation().anyStandsIn(to.region())
                && to.situation().spec().safetyRules().stream()
                        .anyMatch(rule -> rule.shortens()
                                && rule.cdn().equals(Optional.of(to.cdn()))
                                && to.heldBp() + MORE_BP > rule.limit());
    }

    /** Whether a target in use cannot take the users of an origin or a standby, and all others have their own shares and can take more. */
    private static boolean passedOver(Target target) {
        Situation situation = target.situation();
        if (!situation.anyStandsIn(target.region())) {
            return false;
        }
        List<Target> others = situation
                .probed(target.region())
                .filter(other ->
                        other.weight() > 0 && !other.leaving() && !other.cdn().equals(target.cdn()))
                .toList();
        return (!target.healthy()
                        || SignalGate.limitUnknown(target)
                        || situation.limits().full(target))
                && !others.isEmpty()
                && others.stream().allMatch(other -> other.heldBp() >= other.configuredBp() && takesAnyShare(other));
    }

    /** An edge with a limit does not: its room may be needed in another region. */
    private static boolean takesAnyShare(Target to) {
        boolean faultless =
                to.healthy() && !to.showsErrors() && SignalGate.holds(to).isEmpty();
        return faultless
                && to.edge()
                && to.in()
                && !to.ending()
                && to.situation().limits().of(to).isEmpty();
    }

    /** Targets above their limits give up as many users as they must, as far as others have room for them. */
    private Plan withoutOverload(Refused refused, Plan plan, Recovered recovered) {
        // Freeing a reserve is not urgent. Right after another change, it would only correct that one.
        if (limits.allow(plan) && situation.changedLately()) {
            return plan;
        }
        List<CapacityLimits.Limit> exceeded = limits.exceeded(plan);
        Refused full = refused.withFull(exceeded);
        Plan best = plan;
        int bestPercent = 0;
        // Where one region has no room, the others give up more. The least percentage that does it: by tens, then
        // exactly.
        for (int percent = situation.oneAnswer() ? 100 : 0;
                percent <= 100 && excess(exceeded, best) > 0;
                percent += 10) {
            Plan next = shedding(full, plan, recovered, percent);
            if (excess(exceeded, next) < excess(exceeded, best)) {
                best = next;
                bestPercent = percent;
            }
        }
        for (int percent = bestPercent - 9; percent > 0 && percent < bestPercent && !situation.oneAnswer(); percent++) {
            Plan next = shedding(full, plan, recovered, percent);
            if (excess(exceeded, next) <= excess(exceeded, best)) {
                return next;
            }
        }
        return best;
    }

    /** The plan after the {@link #overflow} has left. Freeing a reserve is not worth another one's reserve. */
    private Plan shedding(Refused full, Plan plan, Recovered recovered, int percent) {
        Allocation allocation = new Allocation(situation, limits.and(full.shortening()), plan)
                .with(limits.allow(plan) ? CapacityLimits.Use.WITH_RESERVE : situation.use());
        allocation.move(overflow(full, plan, recovered, percent));
        return allocation.plan();
    }

    /** In every region, full targets give up their excess and this percentage of their users. */
    private List<Allocation.Users> overflow(Refused full, Plan plan, Recovered recovered, int percent) {
        TreeMap<TargetStates.Key, Allocation.Users> leaving = new TreeMap<>();
        for (CapacityLimits.Limit limit : limits.exceeded(plan)) {
            double part = Math.min(1, limits.excess(limit, plan) + percent / 100.0);
            for (RegionId region : limit.regions()) {
                Target from = situation.target(region, limit.cdn());
                Predicate<Target> worse = other -> (limit.allows(plan) && onlyForOverload(other))
                        || errorsOutweighOverload(limits.excess(limit, plan), from, other);
                List<List<CdnId>> to = Allocation.without(
                        Departures.insteadOf(from, full, recovered), cdn -> worse.test(situation.target(region, cdn)));
                int users = (int) Math.ceil(plan.in(region).of(limit.cdn()) * part);
                leaving.merge(
                        new TargetStates.Key(region, limit.cdn()),
                        new Allocation.Users(region, Optional.of(limit.cdn()), users, returningLast(region, to)),
                        (one, other) -> one.bp() > other.bp() ? one : other);
            }
        }
        return List.copyOf(leaving.values());
    }

    /** Within each group, a CDN that returns after a fault comes last. So it keeps to its steps while its equals have room. */
    private List<List<CdnId>> returningLast(RegionId region, List<List<CdnId>> groups) {
        Predicate<CdnId> returns = cdn -> {
            Target to = situation.target(region, cdn);
            return to.returning() && to.remembered().afterFault();
        };
        return groups.stream()
                .flatMap(group -> Allocation.withLast(List.of(group), returns).stream())
                .toList();
    }

    /** Whether a target takes users only of one that is above its limit, not of one that is in its reserve. */
    private static boolean onlyForOverload(Target to) {
        return !to.edge()
                || !to.rested()
                || (!to.in() && !to.returns().open())
                || (to.failsPartly() && !to.returns().withoutErrors())
                || SignalGate.holds(to).isPresent();
    }

    /** Where a provider holds one answer, all users move. The destination's errors may then affect more of them than the overload. */
    private boolean errorsOutweighOverload(double excess, Target from, Target to) {
        return situation.oneAnswer()
                && SignalGate.errors(to).isPresent()
                && SignalGate.errorRatio(to) > excess + SignalGate.errorRatio(from);
    }

    private double excess(List<CapacityLimits.Limit> exceeded, Plan plan) {
        return exceeded.stream()
                .mapToDouble(limit -> limits.excess(limit, plan))
                .sum();
    }

    /** Whether a difference from the weights is too small for a write of its own. */
    private boolean small(RegionId region, Shares before, Shares after, boolean limited) {
        int least = limited || pauses() ? Math.min(CHANGE_MIN_BP, failback.stepMaxBp()) : ROUNDING_BP;
        return before.equals(after)
                || (before.movedTo(after) < least
                        && before.bp().keySet().equals(after.bp().keySet())
                        && !finalShares(region, after));
    }

    /** Whether these are the configured shares, or what they become without a CDN whose contract ends. */
    private boolean finalShares(RegionId region, Shares shares) {
        return situation.targets(region).anyMatch(Target::ending)
                ? situation.targetStates().allIn()
                        && !goal().limited()
                        && shares.equals(goal().plan().in(region))
                : situation.name().configuredShares(region).equals(Optional.of(shares));
    }

    /** Whether a return is under way in any region. Its next step also brings the other shares to their weights: one write, not two. */
    private boolean returning() {
        Duration soon = failback.stepEvery().multipliedBy(2);
        return situation.anyState(state -> state instanceof TargetState.Returning under
                && !situation.reached(under.steppedAt().plus(soon)));
    }

    /** The largest share of a target without a return. A standby takes the users of an origin in steps. */
    private int mayGain(Target to) {
        if (!to.in()
                || !to.healthy()
                || signal(to).isPresent()
                || NewOutage.missingProof(to).isPresent()) {
            return 0;
        }
        if (to.weight() == 0) {
            boolean relievesOrigin = to.edge() && situation.originStandsIn(to.region()) && !pauses();
            return relievesOrigin ? to.heldBp() + failback.stepMaxBp() : to.warmBp();
        }
        // With one answer, any gain moves all users.
        int own = situation.oneAnswer() ? 0 : to.configuredBp();
        int most = worseForDisplaced(to) ? own : trustedBp(to);
        return SignalGate.errors(to).isPresent() ? Math.min(most, to.heldBp() + strandedBp(to)) : most;
    }

    /** Whether users are away from a target, and this one has more errors than one that would give it users. */
    private boolean worseForDisplaced(Target to) {
        List<Target> all = situation.probed(to.region()).toList();
        return all.stream().anyMatch(left -> left.weight() > 0 && !left.in())
                && all.stream()
                        .anyMatch(from -> from.usable()
                                && TargetComparison.hasMoreErrors(to.verdict(), from.verdict())
                                && from.heldBp() > from.shareIn(goal().plan()));
    }

    /** Why signals keep a target in use from getting more users. */
    private Optional<String> signal(Target to) {
        return SignalGate.holds(to).filter(why -> strandedBp(to) == 0);
    }

    /**
     * The users whom a target takes although signals hold it: those on an origin or a standby while no target has failed. Without a
     * value for its demand, it may have no room for them. They go to reported errors only if that halves theirs, or if a drain or pin
     * has just left them on an origin: their load there may cause these errors, as in a drill that the same signal stopped.
     */
    private int strandedBp(Target to) {
        if (SignalGate.limitUnknown(to)
                || situation.probed(to.region()).anyMatch(other -> other.weight() > 0 && !other.in())) {
            return 0;
        }
        return situation
                .targets(to.region())
                .filter(from -> from.standsIn()
                        && ((!from.edge() && situation.interventionEnded())
                                || SignalGate.holdsMove(from, to).isEmpty()))
                .mapToInt(from -> from.heldBp() - from.warmBp())
                .sum();
    }

    // ---- returns

    Optional<Proposal> returned(Refused refused) {
        // With manual failback, an approved return waits for the approval of another one only if it needs the room.
        boolean approvedGoOn = failback.mode() == FailbackSpec.Mode.MANUAL
                && withoutNotes(situation).returned(refused, Target::returning).isPresent();
        return returned(refused, to -> to.returning() || !approvedGoOn);
    }

    private Optional<Proposal> returned(Refused refused, Predicate<Target> which) {
        List<Target> growing = growing(refused, which);
        if (growing.isEmpty()) {
            return Optional.empty();
        }
        boolean begins = !growing.stream().allMatch(Target::returning);
        Plan base = removed.emptied(refused);
        int allowed =
                situation.oneAnswer() ? Shares.WHOLE : situation.name().limits().returnPerChangeBp();
        ToIntFunction<Target> others = to -> refused.refuses(to) ? 0 : mayGain(to);
        Plan together = stepSparingFullEdges(base, allowed, growing, others);
        Plan next = heldByOrigin(base, together) ? nextStep(base, allowed, growing, none -> 0) : together;
        // A CDN in its reserve gets users back only if others leave it, or if the goal needs the reserve.
        for (CapacityLimits.Limit limit : limits.exceeded(base)) {
            List<Target> held = growing.stream().filter(limit::appliesTo).toList();
            double tolerated = Math.max(limit.load(base), limit.load(goal().plan())) + ROUNDING_BP;
            if (!held.isEmpty() && (!limit.allows(base) || limit.load(next) > tolerated)) {
                return withoutFull(refused, which, limit, held);
            }
        }
        int most = base.moved(next);
        CapacityLimits.Fit fit = limits.and(refused.shortening())
                .fit(
                        base,
                        next,
                        most <= CapacityLimits.TRICKLE_BP ? CapacityLimits.Use.HEADROOM : CapacityLimits.Use.NORMAL);
        // A capacity does not make a step small.
        boolean small = fit.part() < 1
                && (situation.oneAnswer() || most * fit.part() < Math.min(MORE_BP, allowed) || growsSoon(fit));
        Optional<CapacityLimits.Limit> full = (begins
                        ? fullEvenWith(others, base, growing)
                        : Optional.<CapacityLimits.Limit>empty())
                .or(() -> fit.by().filter(by -> small));
        if (full.isPresent()) {
            return withoutFull(refused, which, full.get(), growing);
        }
        Plan plan = base.toward(next, fit.part());
        if (takesAwaitedRoom(base, plan)) {
            note(growing, to -> "a return waits until users have left a failing target or a sorry page");
            return Optional.empty();
        }
        String asks = begins && failback.mode() == FailbackSpec.Mode.MANUAL ? ASKS_FIRST : "";
        note(
                growing.stream().filter(to -> to.shareIn(plan) > to.heldBp()).toList(),
                to -> to + " returns in steps, this step to " + Shares.percent(to.shareIn(plan)) + " of "
                        + Shares.percent(fullBp(to)) + asks);
        return Proposal.of(situation, Why.RETURN, base, plan, begins);
    }

    /** Whether an origin allows less than half a step, while caches still fill with the users of the last one. */
    private boolean growsSoon(CapacityLimits.Fit step) {
        return step.part() < 0.5
                && step.by().filter(CapacityLimits.Limit::origin).isPresent()
                && situation.allTargets().stream().anyMatch(Target::warmsUp)
                && situation.changedLately();
    }

    /**
     * Each region takes a whole step. If that would fill a CDN, all regions go the same part of their way instead: such an exchange
     * fits wherever its start and its end do.
     */
    private Plan nextStep(Plan base, int allowed, List<Target> growing, ToIntFunction<Target> others) {
        Plan each = goal().from(
                        base, allowed, to -> growing.contains(to) ? step(to) : others.applyAsInt(to), Target::usable);
        if (situation.oneAnswer() || part(base, each, CapacityLimits.Use.LASTING) == 1) {
            return each;
        }
        Plan end = goal().from(
                        base,
                        Shares.WHOLE,
                        to -> growing.contains(to) ? fullBp(to) : others.applyAsInt(to),
                        Target::usable);
        // Only the goal itself is known to fit.
        if (!end.sameSharesAs(goal().plan())) {
            return each;
        }
        double part = Math.min(1, (double) allowed / base.moved(end));
        for (Target to : growing) {
            part = Math.min(part, (double) (step(to) - to.heldBp()) / (fullBp(to) - to.heldBp()));
        }
        Plan even = base.toward(end, part);
        // Rounding must not make the step larger than the safety rules allow.
        return base.moved(even) <= allowed ? even : base.toward(end, part * allowed / (allowed + ROUNDING_BP));
    }

    /** Whether the limit of an origin makes a step too small. The misses of other targets that gain users with it may be the cause. */
    private boolean heldByOrigin(Plan base, Plan step) {
        CapacityLimits.Fit fit = limits.fit(base, step, CapacityLimits.Use.NORMAL);
        return fit.by().filter(CapacityLimits.Limit::origin).isPresent() && base.moved(step) * fit.part() < MORE_BP;
    }

    /** An edge that stays full gets no users along with a step, unless the step needs that exchange. They would have to leave it again. */
    private Plan stepSparingFullEdges(Plan base, int allowed, List<Target> growing, ToIntFunction<Target> others) {
        Plan step = nextStep(base, allowed, growing, others);
        List<CapacityLimits.Limit> full = limits.exceeded(step).stream()
                .filter(limit -> !limit.origin() && !limit.allows(base))
                .toList();
        if (full.isEmpty()) {
            return step;
        }
        Refused spared = Refused.NOTHING.withFull(full);
        Plan sparing = nextStep(base, allowed, growing, to -> spared.refuses(to) ? 0 : others.applyAsInt(to));
        return part(base, sparing, CapacityLimits.Use.NORMAL) == 1 ? sparing : step;
    }

    /** The targets that may take users back now. */
    private List<Target> growing(Refused refused, Predicate<Target> which) {
        List<Target> ready = situation.regions().stream()
                .flatMap(situation::targets)
                .filter(to ->
                        which.test(to) && !refused.refuses(to) && to.returns().mayGrow())
                .toList();
        // No return begins for the few basis points that rounding leaves of a capacity.
        Predicate<Target> room = to -> fullBp(to) > Math.max(to.heldBp(), goal().limited() ? ROUNDING_BP : 0);
        ready.stream()
                .filter(to -> !room.test(to) && goal().limited() && !complete(to.region(), to.cdn()))
                .forEach(to -> notes.accept(to.region(), "a return waits until " + to + " has capacity left"));
        return ready.stream().filter(room).toList();
    }

    /** The next share of a target whose users return. */
    private int step(Target to) {
        if (situation.oneAnswer()) {
            return Shares.WHOLE;
        }
        // A returning target has no users if its first step was withdrawn.
        boolean first = (to.state() instanceof TargetState.Out && to.heldBp() < failback.firstStepBp())
                || (to.returning() && to.heldBp() == 0);
        int next = Math.min(fullBp(to), first ? failback.firstStepBp() : to.heldBp() + failback.stepMaxBp());
        // A slow CDN takes only the users of origins. Those of a healthy CDN would leave it again.
        return to.verdict().slowOnly() ? Math.min(next, to.heldBp() + situation.onOriginsBp(to.region())) : next;
    }

    /**
     * A return begins only if more than its first step has room, alone or in an exchange; otherwise the limit that allows too little.
     *
     * @param others the largest share of the other targets, which may free room by taking users
     */
    private Optional<CapacityLimits.Limit> fullEvenWith(ToIntFunction<Target> others, Plan base, List<Target> growing) {
        return full(base, growing, none -> 0)
                .filter(alone -> full(base, growing, others).isPresent());
    }

    private Optional<CapacityLimits.Limit> full(Plan base, List<Target> growing, ToIntFunction<Target> others) {
        Plan whole = goal().from(
                        base,
                        Shares.WHOLE,
                        to -> growing.contains(to) ? Shares.WHOLE : others.applyAsInt(to),
                        Target::usable);
        CapacityLimits.Fit fit = limits.fit(base, whole, CapacityLimits.Use.DIRECT);
        return fit.by().filter(by -> base.moved(whole) * fit.part() < MORE_BP);
    }

    /** The users whom a plan would leave on failing targets and sorry pages after a failover, and the limits that keep them there. */
    record Stuck(int bp, List<CapacityLimits.Limit> limits) {}

    Stuck stuck(Plan plan) {
        Situation then = situation.after(plan);
        Allocation failover = new Allocation(then, limits, plan);
        int bp = Allocation.sum(failover.move(leaving(then, Departures::failovers)));
        return new Stuck(bp, bp == 0 ? List.of() : failover.reached());
    }

    /** Whether a step loads such a limit, without letting clearly more of these users leave. */
    private boolean takesAwaitedRoom(Plan base, Plan step) {
        Stuck now = stuck(base);
        return now.limits().stream().anyMatch(limit -> limit.load(step) > limit.load(base) + CapacityLimits.ROUNDING_BP)
                && stuck(step).bp() > now.bp() - MORE_BP;
    }

    /** The users who should leave and have targets to go to. */
    private static List<Allocation.Users> leaving(
            Situation in, Function<Departures, List<Departures.Departure>> which) {
        return in.regions().stream()
                .filter(region -> !in.pinned(region))
                .flatMap(region -> which.apply(new Departures(in, region, Refused.NOTHING)).stream())
                .map(Departures.Departure::users)
                .filter(users -> !users.to().isEmpty())
                .toList();
    }

    /** The returns without more users for a full target: they may free the room that it needs. */
    private Optional<Proposal> withoutFull(
            Refused refused, Predicate<Target> which, CapacityLimits.Limit full, List<Target> waiting) {
        Refused rest = refused.withFull(List.of(full));
        Optional<Proposal> others = rest.equals(refused) ? Optional.empty() : returned(rest, which);
        Plan after = others.map(Proposal::plan).orElse(situation.published());
        note(
                waiting.stream().filter(to -> to.shareIn(after) <= to.heldBp()).toList(),
                to -> "a return waits for " + full);
        return others;
    }

    private void note(List<Target> targets, Function<Target, String> text) {
        targets.forEach(target -> notes.accept(target.region(), text.apply(target)));
    }

    /** Whether a target that users left has its full share again. The rest would follow at once, without steps. */
    boolean complete(RegionId region, CdnId cdn) {
        Target target = situation.target(region, cdn);
        // A target with weight has no goal while others use all of its capacity.
        // With one answer, a target without users is back only when the region has reached its goal.
        boolean back = target.heldBp() > 0 || target.weight() == 0 || (situation.oneAnswer() && arrived(region));
        return back && target.heldBp() + ROUNDING_BP >= fullBp(target);
    }

    /** Whether a target is below the share that it gets while others without users wait for their return. */
    boolean belowReachableShare(Target target) {
        Predicate<Target> waits = other -> other.heldBp() == 0 && keepsShare(other);
        return situation.probed(target.region()).anyMatch(waits)
                && target.heldBp() + ROUNDING_BP
                        < target.shareIn(GoalShares.of(situation, removed.emptied(Refused.NOTHING), waits, List.of())
                                .plan());
    }

    /** The share with which a return ends. An origin without a weight gets users only from a failing or full target. */
    private int fullBp(Target to) {
        int planned = to.shareIn(goal().plan());
        return to.edge() || to.weight() > 0 ? planned : Math.min(planned, to.warmBp());
    }

    private boolean arrived(RegionId region) {
        return situation.published().in(region).equals(goal().plan().in(region));
    }

    /** Which part of a move the capacities allow. */
    private double part(Plan from, Plan to, CapacityLimits.Use use) {
        double part = limits.fit(from, to, use).part();
        return part < 1 && situation.oneAnswer() ? 0 : part;
    }
}

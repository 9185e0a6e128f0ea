package dev.trimtab.core.plan;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Overflow.Recovered;
import dev.trimtab.core.plan.Planner.Refused;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * How many users leave targets that are above their limits. {@link Overflow} says where they may go, {@link Rebalancing} when.
 *
 * @param limits say which targets are overloaded
 * @param room says how many users the others may take; it may have further limits
 */
record Overloads(Situation situation, Goals goals, CapacityLimits limits, CapacityLimits room) {
    /** With this part of its load above the limit, a target has twice as many users as it can serve. */
    private static final double HUGE_EXCESS = 0.5;

    /** A small overload is not worth moving users to more errors than these. */
    private static final double REPORTED_ERRORS_MAX = 0.5;

    Overloads(Situation situation, Goals goals, CapacityLimits limits) {
        this(situation, goals, limits, limits);
    }

    /** The plan after users have left the targets that are above their limits. */
    Plan relieve(Refused refused, Plan plan, Recovered recovered, BiConsumer<RegionId, String> notes) {
        Plan next = inSteps(refused, plan, recovered, notes);
        List<CapacityLimits.Limit> exceeded = limits.exceeded(plan);
        losing(plan, next)
                .filter(from -> exceeded.stream().noneMatch(limit -> limit.appliesTo(from)))
                .forEach(
                        from -> notes.accept(from.region(), "users make room on " + from + " for those of a full CDN"));
        return next;
    }

    /**
     * A CDN that failed recently gets one step at a time, except from an {@link #urgent} overload. While one of those remains, no steps
     * apply: the other moves may free the room that it needs.
     */
    private Plan inSteps(Refused refused, Plan plan, Recovered recovered, BiConsumer<RegionId, String> notes) {
        StepLimits steps = situation.steps();
        Plan atOnce = asFarAsRoomAllows(refused, plan, recovered);
        List<Target> tooFast = gaining(plan, atOnce).stream()
                .filter(steps::limitsOverflowTo)
                .filter(to -> to.shareIn(atOnce) > steps.nextBp(to)
                        || steps.pauseEnds(to).isPresent())
                .toList();
        Optional<Plan> start =
                tooFast.isEmpty() ? Optional.empty() : withoutUrgentOverloads(refused, plan, atOnce, recovered);
        if (start.isEmpty()) {
            return atOnce;
        }
        Optional<Instant> pauseEnds =
                tooFast.stream().flatMap(to -> steps.pauseEnds(to).stream()).max(Instant::compareTo);
        // A running return takes these steps itself. Both in turn would move users of other regions back and forth.
        boolean waits = pauseEnds.isPresent()
                || tooFast.stream()
                        .anyMatch(to -> to.returning() && to.returns().stepsNow());
        CapacityLimits oneStep = withSteps(atOnce, waits ? Target::heldBp : steps::nextBp);
        Plan next = new Overloads(situation, goals, limits, oneStep).asFarAsRoomAllows(refused, start.get(), recovered);
        String pause = pauseEnds
                .map(end -> ", and the next one waits" + PlanReasons.until(end))
                .orElse("");
        tooFast.stream()
                .filter(to -> to.shareIn(next) < to.shareIn(atOnce))
                .forEach(to -> notes.accept(
                        to.region(), to + " failed recently, so it takes users of a full CDN in steps" + pause));
        return next;
    }

    /** The plan after the {@link #urgent} overloads have ended; empty if one remains. */
    private Optional<Plan> withoutUrgentOverloads(Refused refused, Plan plan, Plan atOnce, Recovered recovered) {
        CapacityLimits urgent = limits.only(
                limit -> losing(plan, atOnce).filter(limit::appliesTo).anyMatch(this::urgent));
        Plan next = new Overloads(situation, goals, urgent, limits)
                .asFarAsRoomAllows(refused.withFull(limits.exceeded(plan)), plan, recovered);
        return Optional.of(next).filter(urgent::allow);
    }

    /** The limits with one step for each CDN that failed recently. The other users go to healthy edges, or wait rather than go to a worse target. */
    private CapacityLimits withSteps(Plan atOnce, ToIntFunction<Target> afterStepBp) {
        CapacityLimits stepwise = limits;
        for (Target to : situation.allTargets()) {
            if (situation.steps().limitsOverflowTo(to)) {
                stepwise = stepwise.and(to, "step", afterStepBp.applyAsInt(to));
            } else if (!to.edge() || !(to.in() || to.returns().mayGainEarly()) || !to.faultless()) {
                stepwise = stepwise.and(to, "step", to.shareIn(atOnce));
            }
        }
        return stepwise;
    }

    /**
     * Whether users of a full target cannot wait for steps. An edge without errors is serving them, and without a measured demand its
     * overload is only calculated for the peak. An origin above its limit never waits: all CDNs depend on it.
     */
    private boolean urgent(Target full) {
        return !full.faultless()
                || limits.of(full).stream()
                        .anyMatch(limit ->
                                (limit.origin() || limits.drifts(limit)) && !limit.allows(situation.published()));
    }

    /** Targets above their limits give up as many users as they must, as far as others have room for them. */
    private Plan asFarAsRoomAllows(Refused refused, Plan plan, Recovered recovered) {
        // Freeing a reserve is not urgent. Right after another change, it would only correct that one.
        if (limits.allow(plan) && situation.changedLately()) {
            return plan;
        }
        Optional<Plan> inSomeRegions = onlyAboveGoals(refused, plan, recovered);
        if (inSomeRegions.isPresent()) {
            return inSomeRegions.get();
        }
        Plan relieved = smallestRelief(refused, plan, recovered);
        Refused withoutWorse = refused;
        for (Target to : gaining(plan, relieved)) {
            if (to.edge() ? !to.faultless() : to.weight() == 0) {
                withoutWorse = withoutWorse.with(to.region(), List.of(to.cdn()));
            }
        }
        if (withoutWorse.equals(refused)) {
            return relieved;
        }
        // Origins and slow or failing edges get no users if faultless edges in other regions can end the overload.
        return byFaultlessEdges(withoutWorse, plan, recovered).orElse(relieved);
    }

    /**
     * The relief in only those regions that have more users on a full CDN than their goal: the others would soon move theirs back. Empty
     * if that puts the whole relief on a CDN that failed recently.
     */
    private Optional<Plan> onlyAboveGoals(Refused refused, Plan plan, Recovered recovered) {
        List<Target> full = targetsOf(limits.exceeded(plan)).map(Full::target).toList();
        if (situation.oneAnswer()
                || full.stream().map(Target::region).distinct().count() < 2) {
            return Optional.empty();
        }
        Plan goal = goals.shares().plan();
        List<RegionId> aboveGoal = full.stream()
                .filter(from -> from.shareIn(plan) > from.shareIn(goal) + Goals.ROUNDING_BP)
                .map(Target::region)
                .toList();
        Refused elsewhere = refused;
        for (RegionId region : situation.regions()) {
            elsewhere = aboveGoal.contains(region) ? elsewhere : elsewhere.with(region);
        }
        if (elsewhere.equals(refused)) {
            return Optional.empty();
        }
        return byFaultlessEdges(elsewhere, plan, recovered)
                .filter(next -> gaining(plan, next).stream()
                        .noneMatch(to -> to.remembered().afterFault()
                                || situation.steps().limitsOverflowTo(to)));
    }

    /** The relief without what is refused, if it ends all overloads and sends users only to faultless edges. */
    private Optional<Plan> byFaultlessEdges(Refused refused, Plan plan, Recovered recovered) {
        return Optional.of(smallestRelief(refused, plan, recovered))
                .filter(next -> limits.excess(limits.exceeded(plan), next) == 0
                        && gaining(plan, next).stream().allMatch(to -> to.edge() && to.faultless()));
    }

    private List<Target> gaining(Plan before, Plan after) {
        return situation.allTargets().stream()
                .filter(to -> to.shareIn(after) > to.shareIn(before))
                .toList();
    }

    private Stream<Target> losing(Plan before, Plan after) {
        return situation.allTargets().stream().filter(from -> from.shareIn(after) < from.shareIn(before));
    }

    private Plan smallestRelief(Refused refused, Plan plan, Recovered recovered) {
        List<CapacityLimits.Limit> exceeded = limits.exceeded(plan);
        Refused full = refused.withFull(exceeded);
        int edgePercent = leastPercent(
                exceeded.stream().filter(limit -> !limit.origin()).toList(),
                percent -> shedding(full, plan, recovered, new Extra(percent, 0)));
        int originPercent = leastPercent(
                exceeded.stream().filter(CapacityLimits.Limit::origin).toList(),
                percent -> shedding(full, plan, recovered, new Extra(edgePercent, percent)));
        Plan best = exceeded.isEmpty()
                ? plan
                : withRoomMade(full, shedding(full, plan, recovered, new Extra(edgePercent, originPercent)), recovered);
        return limits.excess(exceeded, best) < limits.excess(exceeded, plan) ? best : plan;
    }

    /** The percentages of their users that full targets give up beyond their excess, because one region may have no room for its part. */
    record Extra(int edgePercent, int originPercent) {
        static final Extra NONE = new Extra(0, 0);

        double partFor(CapacityLimits.Limit limit) {
            return (limit.origin() ? originPercent : edgePercent) / 100.0;
        }
    }

    /** The least percentage that relieves these limits as far as possible: by tens, then exactly. */
    private int leastPercent(List<CapacityLimits.Limit> exceeded, IntFunction<Plan> shedding) {
        if (situation.oneAnswer() || exceeded.isEmpty()) {
            return 0;
        }
        int best = 0;
        double least = Double.MAX_VALUE;
        for (int percent = 0; percent <= 100 && least > 0; percent += 10) {
            double excess = limits.excess(exceeded, shedding.apply(percent));
            if (excess < least) {
                least = excess;
                best = percent;
            }
        }
        for (int percent = Math.max(1, best - 9); percent < best; percent++) {
            if (limits.excess(exceeded, shedding.apply(percent)) <= least) {
                return percent;
            }
        }
        return best;
    }

    /** The plan after the {@link #overflow} has left. Freeing a reserve is not worth another one's reserve. */
    private Plan shedding(Refused full, Plan plan, Recovered recovered, Extra extra) {
        Allocation allocation = new Allocation(situation, room.and(full.shortening()), plan)
                .with(limits.allow(plan) ? CapacityLimits.Use.WITH_RESERVE : situation.use());
        allocation
                .move(overflow(full, plan, recovered, extra))
                .forEach(left -> allocation.reduceOverload(withoutBackAndForth(left)));
        return allocation.plan();
    }

    /** Users of full edges and origins make room for an edge's remaining excess, or for its cache misses. All go only to edges without errors. */
    private Plan withRoomMade(Refused full, Plan plan, Recovered recovered) {
        if (limits.allow(plan)) {
            return plan;
        }
        Predicate<Target> works = to -> to.edge() && !to.anySignOfErrors();
        List<Users> waiting = overflow(full, plan, recovered, Extra.NONE).stream()
                .filter(users -> users.source().edge())
                .map(users -> users.onlyTo(works))
                .filter(Users::mayMove)
                .toList();
        Allocation allocation = new Allocation(situation, room.and(full.shortening()), plan);
        // Users of an edge are well served, so they go only to an equal one.
        Predicate<Target> sound = to -> to.faultlessByAllProbes() && !to.reduced();
        new RoomMakers(
                        situation,
                        from -> Overflow.insteadOf(from, full, recovered).only(from.edge() ? works.and(sound) : works))
                .move(allocation, waiting);
        return allocation.plan();
    }

    /** Only a huge overload sends users to a less preferred target. Otherwise the weights would bring them back whenever the demand falls. */
    private Users withoutBackAndForth(Users users) {
        Target from = users.source();
        boolean huge = limits.overloadedBy(from, HUGE_EXCESS);
        return users.onlyTo(to -> huge || Target.PREFERRED.compare(to, from) >= 0);
    }

    /** In every region, full targets give up their excess and an extra part of their users. */
    List<Users> overflow(Refused full, Plan plan, Recovered recovered, Extra extra) {
        TreeMap<TargetStates.Key, Users> leaving = new TreeMap<>();
        for (CapacityLimits.Limit limit : limits.exceeded(plan)) {
            double part = situation.oneAnswer() ? 1 : Math.min(1, limits.excess(limit, plan) + extra.partFor(limit));
            for (RegionId region : limit.regions()) {
                Target from = situation.target(region, limit.cdn());
                Predicate<Target> worse = other -> (limit.allows(plan) && onlyForOverload(other))
                        || !worthMoving(from, limits.excess(limit, plan)).allows(other);
                Ranking to = Overflow.insteadOf(from, full, recovered).then(Overflow.sorryPages(from, full));
                Users users = new Users(from, from.shareIn(plan), to.only(worse.negate()))
                        .keepingAnEdge()
                        .part((int) Math.ceil(from.shareIn(plan) * part));
                leaving.merge(from.key(), users, (one, other) -> one.bp() > other.bp() ? one : other);
            }
        }
        return List.copyOf(leaving.values());
    }

    /** Whether a target takes users only of one that is above its limit, not of one that is in its reserve. */
    private static boolean onlyForOverload(Target to) {
        return !to.edge()
                || !to.usable()
                || !to.rested()
                || (!to.in() && !to.returns().open())
                || (to.failsPartly() && !to.withoutErrors())
                || to.inAllRegions().anyMatch(there -> there.reduced() && !there.rested())
                || SignalGate.holds(to).isPresent();
    }

    /**
     * Holds a destination that would be worse than the overload. With weights only the excess moves, which helps unless it is small. Where a
     * provider holds one answer, all users move. The destination's errors may then affect more of them, and so may an origin that is in doubt.
     */
    private Guard worthMoving(Target from, double excess) {
        if (!situation.oneAnswer()) {
            return to -> SignalGate.errors(to)
                    .filter(any -> excess < Overflow.CLEAR_EXCESS && SignalGate.errorRatio(to) > REPORTED_ERRORS_MAX)
                    .map(errors -> errors + ", and less than a tenth of the load is above the limit");
        }
        Guard fewerErrors = to -> SignalGate.errors(to)
                .filter(any -> SignalGate.errorRatio(to) > excess + SignalGate.errorRatio(from))
                .map(errors -> errors + ", and all users would go there");
        Guard smallOverload = to -> Guard.when(
                excess < Overflow.LARGE_EXCESS,
                () -> "all users would go to the origin " + to
                        + ", and less than a third of the load is above the limit");
        Guard inDoubt = to -> Guard.when(
                !to.rested() || !to.faultless(),
                () -> "all users would go to the origin " + to + ", which is slow, has errors or is in its hold-down");
        return fewerErrors.and(smallOverload.and(inDoubt).unless(to -> to.edge() || !from.edge()));
    }

    /** Whether its own users exceed a limit, and neither a failover, a drain nor a pin decides about them. */
    private boolean overloaded(Target full, CapacityLimits.Limit limit) {
        return limit.direct(situation.published()) > limit.limitBp() + CapacityLimits.ROUNDING_BP
                && full.heldBp() > 0
                && !full.leaving()
                && !situation.pinned(full.region());
    }

    /** A target whose users count for an exceeded limit. */
    private record Full(Target target, CapacityLimits.Limit limit) {}

    private Stream<Full> targetsOf(List<CapacityLimits.Limit> exceeded) {
        return exceeded.stream()
                .flatMap(limit ->
                        limit.regions().stream().map(region -> new Full(situation.target(region, limit.cdn()), limit)));
    }

    /** Notes the limits of targets that are overloaded, or lose users in the next plan. */
    void noteLimits(List<CapacityLimits.Limit> exceeded, Plan next, String remark, BiConsumer<RegionId, String> notes) {
        targetsOf(exceeded)
                .filter(full -> overloaded(full.target, full.limit) || full.target.shareIn(next) < full.target.heldBp())
                .forEach(full -> notes.accept(
                        full.target.region(),
                        full.target
                                + (full.limit.allows(situation.published())
                                        ? " is near its limit: "
                                        : " has more users than it can serve: ")
                                + full.limit
                                + remark));
        targetsOf(exceeded)
                .filter(full -> full.limit.origin() && !overloaded(full.target, full.limit))
                .filter(full -> full.limit.load(next) > limits.withHeadroom(full.limit))
                .forEach(full -> notes.accept(
                        full.target.region(),
                        full.target + " carries " + Shares.percent((int) full.limit.load(next))
                                + " with cache misses, above the " + full.limit));
    }

    /** Notes why users stay on overloaded targets: the limits that the other targets reach, and the guards that hold them. */
    void noteWhyKept(
            List<CapacityLimits.Limit> exceeded,
            Refused refused,
            Recovered recovered,
            BiConsumer<RegionId, String> notes) {
        List<Full> overloaded = targetsOf(exceeded)
                .filter(full -> overloaded(full.target, full.limit))
                .toList();
        if (overloaded.isEmpty()) {
            return;
        }
        Plan plan = situation.published();
        Allocation allocation = new Allocation(situation, limits.and(refused.shortening()), plan);
        List<Target> withoutRoom =
                allocation.move(overflow(refused.withFull(exceeded), plan, recovered, Extra.NONE)).stream()
                        .filter(Users::mayMove)
                        .map(Users::source)
                        .toList();
        for (Full full : overloaded) {
            Target from = full.target;
            Optional<String> room = Guard.when(
                    withoutRoom.contains(from),
                    () -> "no other target has capacity for it (" + allocation.fullIn(from.region()) + ")");
            Stream.concat(room.stream(), holds(from, full.limit, exceeded, refused, recovered).stream())
                    .reduce((one, other) -> one + "; " + other)
                    .ifPresent(why -> notes.accept(from.region(), from.keeps(from.heldBp()) + ": " + why));
        }
    }

    private Optional<String> holds(
            Target from,
            CapacityLimits.Limit limit,
            List<CapacityLimits.Limit> exceeded,
            Refused refused,
            Recovered recovered) {
        Guard fullToo = to -> exceeded.stream()
                .filter(other -> other.appliesTo(to))
                .findFirst()
                .map(other -> to + " is full, too (" + other + ")");
        Guard guard = worthMoving(from, limits.excess(limit, situation.published()))
                .and(Overflow.guard(from, refused, recovered))
                .and(fullToo);
        // The reasons of the region name failing targets, drains, vetoes and gates already.
        Guard excluded = new Destinations(situation, from.region(), refused)::excluded;
        return guard.reasonsAgainst(from.others().filter(to -> to.usable() && excluded.allows(to)));
    }
}

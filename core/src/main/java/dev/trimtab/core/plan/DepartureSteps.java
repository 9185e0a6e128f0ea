package dev.trimtab.core.plan;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Departures.Departure;
import dev.trimtab.core.plan.Planner.Proposal;
import dev.trimtab.core.plan.Planner.Refused;
import dev.trimtab.core.spec.Automation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * How many users of the {@link Departures} move with the next write: all who find room. If a limit stops some, they follow in few parts.
 *
 * @param movesOthers whether other users may move without an operator: to make room for a drain or at a {@link FullOrigin}, or in a
 *     failover, for which a drain then leaves room
 * @param notes told what limits or delays the moves
 */
record DepartureSteps(
        Why why,
        boolean movesOthers,
        Situation situation,
        CapacityLimits limits,
        Goals goals,
        BiConsumer<RegionId, String> notes) {
    /** A part of this size waits only for {@link #LARGE_AFTER}. */
    private static final int LARGE_BP = 2_000;

    /** Pause between large parts of a move. Without it, a cache that warms up quickly would cause a write every few seconds. */
    private static final Duration LARGE_AFTER = Duration.ofSeconds(10);

    /** Smaller moves wait. */
    private static final int MOVE_MIN_BP = 100;

    Optional<Proposal> propose(List<Departure> asked, Refused refused) {
        List<Target> held = why == Why.FAILOVER && !limits.none() ? heldByOperator() : List.of();
        List<Target> needed = held.isEmpty() ? held : neededForRoom(held, asked, refused);
        if (needed.isEmpty()) {
            return nextPart(asked, refused, held);
        }
        Target first = needed.getFirst();
        Optional<String> freeze = first.returns().waitForFreeze();
        if (freeze.isPresent()) {
            Optional<Proposal> moves = nextPart(asked, refused, held);
            String text = "users in " + first.region() + " could make room by returning to " + first + ", but wait ";
            asked.forEach(due -> notes.accept(due.users().region(), text + freeze.get()));
            return moves;
        }
        // Manual failback: the operator gets the whole plan to approve.
        needed.forEach(to -> notes.accept(to.region(), to + " gets users back" + Goals.ASKS_FIRST));
        return nextPart(asked, refused, List.of()).map(Proposal::beginningReturn);
    }

    /**
     * CDNs that have failed, and whose return waits for an approval or the end of a freeze. Users of a failing target may go there. Those
     * who would only make room may not: they are served, and have something to lose.
     */
    private List<Target> heldByOperator() {
        return situation.allTargets().stream()
                .filter(to -> to.outOrReturningAfterFault()
                        && (to.returns().asksFirst()
                                || to.returns().waitForFreeze().isPresent()))
                .toList();
    }

    /** The held CDNs that would get users to make room for a failover. Empty while some of its users can move without that. */
    private List<Target> neededForRoom(List<Target> held, List<Departure> asked, Refused refused) {
        DepartureSteps trial = new DepartureSteps(why, movesOthers, situation, limits, goals, (region, text) -> {});
        Optional<Proposal> without = trial.nextPart(asked, refused, held);
        if (without.filter(Proposal::movesNow).isPresent()) {
            return List.of();
        }
        Plan less = without.map(Proposal::plan).orElse(goals.base(refused));
        Plan more =
                trial.nextPart(asked, refused, List.of()).map(Proposal::plan).orElse(less);
        return held.stream().filter(to -> to.shareIn(more) > to.shareIn(less)).toList();
    }

    /** @param held targets that get no users to make room for others */
    private Optional<Proposal> nextPart(List<Departure> asked, Refused refused, List<Target> held) {
        Plan base = goals.base(refused);
        // In base, some of these users may have left already, to make room for those of a removed CDN.
        List<Users> leaving =
                asked.stream().map(due -> due.users().remainingIn(base)).toList();
        CapacityLimits room = limitsFor(base, leaving, refused).and(refused.shortening());
        Allocation allocation = new Allocation(situation, room, base).with(use(leaving));
        Function<Target, Ranking> others = insteadOf(leaving, refused, held);
        List<Users> left = overloaded(allocation, move(allocation, leaving, refused, others));
        boolean asks = situation.name().automation() == Automation.RECOMMEND;
        boolean limited = !situation.oneAnswer() && !left.isEmpty();
        boolean stuck = limited && base.moved(allocation.plan()) < (asks ? Goals.MORE_BP : MOVE_MIN_BP);
        if (stuck) {
            Optional<Proposal> warming = new CacheWarming(situation, room, base, left, others).propose(why, notes);
            if (warming.isPresent()) {
                noteRelief(leaving, warming.get().plan());
                return warming;
            }
        }
        if (why == Why.FAILOVER && limited && (stuck || warmsUpInLongOutage(left))) {
            left = new ScarceRoom(situation, allocation).useHeadroom(left);
        }
        List<Users> withoutRoom = left.stream().filter(Users::mayMove).toList();
        Plan plan = asks ? forApproval(base, allocation, leaving, withoutRoom) : allocation.plan();
        Set<RegionId> paused = withoutRoom.stream()
                .filter(users -> partWaits(users.source(), base, allocation).isPresent())
                .map(Users::region)
                .collect(Collectors.toSet());
        noteRelief(
                leaving.stream()
                        .filter(users -> !paused.contains(users.region()))
                        .toList(),
                plan);
        situation.regions().stream()
                .filter(region ->
                        leaving.stream().noneMatch(users -> users.region().equals(region))
                                && !allocation.shares(region).equals(base.in(region)))
                .forEach(region ->
                        notes.accept(region, "users make room for those who leave a target in another region"));
        for (Users users : withoutRoom) {
            noteLackOfRoom(users.source(), base, plan, allocation);
            asked.stream()
                    .filter(due -> due.users().source().equals(users.source()))
                    .forEach(due -> due.passedOver().ifPresent(why -> notes.accept(users.region(), why)));
        }
        return Proposal.of(situation, why, base, plan, false).map(moves -> moves.withPaused(paused));
    }

    /** Where the users of a full target may go to make room. */
    private Function<Target, Ranking> insteadOf(List<Users> leaving, Refused refused, List<Target> held) {
        Overflow.Recovered recovered = why == Why.FAILOVER ? Overflow.Recovered.ANY : Overflow.Recovered.RESTED;
        return full -> refused.refuses(full)
                ? Ranking.NONE
                : Overflow.insteadOf(full, refused, recovered)
                        .only(to -> !held.contains(to) && allWhoLeaveMayUse(to, leaving));
    }

    /** Returns those who stay. */
    private List<Users> move(
            Allocation allocation, List<Users> leaving, Refused refused, Function<Target, Ranking> others) {
        return switch (why) {
            case FAILOVER -> {
                List<Users> left = new ScarceRoom(situation, allocation).failOver(leaving, others);
                // This exchange changes with every reading of a cache, so an operator could not approve it in time.
                yield movesOthers ? new FullOrigin(situation, refused, notes).makeRoom(allocation, left) : left;
            }
            case OPERATOR -> new ScarceRoom(situation, allocation).drain(leaving, others, movesOthers);
            default -> allocation.move(leaving);
        };
    }

    /** Whether all who leave in its region may go there. Otherwise they would pass their guard by way of a full target. */
    private static boolean allWhoLeaveMayUse(Target to, List<Users> leaving) {
        return leaving.stream()
                .filter(users -> users.region().equals(to.region()))
                .allMatch(users -> users.to().cdns().contains(to.cdn()));
    }

    private boolean warmsUpInLongOutage(List<Users> waiting) {
        return waiting.stream()
                .anyMatch(users -> users.source().longDead()
                        && situation.targets(users.region()).anyMatch(Target::usersOnColdCache));
    }

    private CapacityLimits limitsFor(Plan base, List<Users> leaving, Refused refused) {
        if (why == Why.FAILOVER) {
            return limits;
        }
        CapacityLimits room = afterFailovers(base, leaving);
        if (why == Why.OPERATOR) {
            return room;
        }
        room = situation.steps().forPartialMoves(room);
        List<Users> moving = leaving.stream().filter(Users::mayMove).toList();
        // A rule may keep users of an ending CDN from their final shares.
        return refused.equals(Refused.NOTHING) ? goals.cappedAtFinalShares(room, moving) : room;
    }

    /** The limits without the room that users of failed targets need. Their move may pause between its parts. */
    private CapacityLimits afterFailovers(Plan base, List<Users> leaving) {
        if (limits.none() || leaving.stream().allMatch(users -> users.source().servesNothing())) {
            return limits;
        }
        List<Target> sources = leaving.stream().map(Users::source).toList();
        List<Users> waiting = Departures.of(Why.FAILOVER, situation, Refused.NOTHING).stream()
                .map(due -> expectedMove(due.users()))
                .filter(users -> !sources.contains(users.source()))
                // A failover that waits for an operator takes no room from a drain.
                .filter(users ->
                        why != Why.OPERATOR || movesOthers || users.source().drained())
                .map(users -> users.remainingIn(base))
                .toList();
        Allocation later = new Allocation(situation, limits.andRulesOnShares(), base);
        later.move(waiting);
        return limits.reservingFor(base, later.plan());
    }

    /** Users who get no page will take any target that works, even if they still wait for reports. */
    private Users expectedMove(Users users) {
        return users.source().servesNothing()
                ? users.toward(new Destinations(situation, users.region(), Refused.NOTHING).ranked(Target::usable))
                : users;
    }

    /**
     * Only errors and the last day of a contract are reasons to fill a reserve: other users would have to free it. While another
     * edge is full, only many errors are. With one answer, only those and the last day are worth overloading the origin with cache misses.
     */
    private CapacityLimits.Use use(List<Users> leaving) {
        boolean minor =
                why == Why.RELIEF && leaving.stream().filter(Users::mayMove).allMatch(this::canWait);
        if (!minor) {
            return situation.use();
        }
        return situation.oneAnswer() ? CapacityLimits.Use.NORMAL : CapacityLimits.Use.WITH_RESERVE;
    }

    private boolean canWait(Users users) {
        Target from = users.source();
        if (from.lastDayBegun()) {
            return false;
        }
        if (!from.failsPartly()) {
            return true;
        }
        return situation.oneAnswer()
                ? users.to().all().noneMatch(to -> TargetComparison.large(from.verdict(), to.verdict()))
                : relievesFullEdge(from);
    }

    /** Whether another edge is full, and the errors here are not so many that all users should leave. */
    private boolean relievesFullEdge(Target from) {
        return from.edge()
                && from.others()
                        .anyMatch(other -> other.edge()
                                && limits.full(other)
                                && !TargetComparison.large(from.verdict(), other.verdict()));
    }

    /** Where all users move or none, a working edge with too little capacity is better than a dead one. Returns those who stay. */
    private List<Users> overloaded(Allocation allocation, List<Users> left) {
        if (!situation.oneAnswer()) {
            return left;
        }
        List<Users> stay = new ArrayList<>();
        for (Users users : left) {
            Users toEdges = users.onlyTo(to -> to.edge() && !to.unhealthy());
            boolean mustLeave = why == Why.FAILOVER
                    || (why == Why.OPERATOR && users.source().unhealthy());
            boolean mayLeave = mustLeave && !toEdges.to().isEmpty();
            Optional<String> worse =
                    mayLeave && why == Why.FAILOVER ? overloadIsWorse(allocation, toEdges) : Optional.empty();
            worse.ifPresent(text -> notes.accept(users.region(), text));
            if (mayLeave && worse.isEmpty()) {
                allocation.force(List.of(toEdges), new TreeMap<>());
            } else {
                stay.add(users);
            }
        }
        return stay;
    }

    /** Why users stay on a target that has random errors, or is down in some regions only: an overload would fail more requests. */
    private Optional<String> overloadIsWorse(Allocation allocation, Users users) {
        Target from = users.source();
        boolean partial = from.regionalOutage().isPresent()
                || users.to().all().allMatch(to -> TargetComparison.failsAtRandom(from.verdict(), to.verdict()));
        if (!from.unhealthy() || !partial) {
            return Optional.empty();
        }
        Allocation forced = allocation.with(situation.use());
        forced.force(List.of(users), new TreeMap<>());
        Plan plan = forced.plan();
        return limits.exceeded(plan).stream()
                .filter(limit -> !limit.origin() && users.to().cdns().contains(limit.cdn()))
                .flatMap(limit -> notProvenWorse(from, limit, limits.excess(limit, plan)).stream())
                .findFirst();
    }

    /** Compares a target with an overloaded one, whose own errors add to its excess. */
    private Optional<String> notProvenWorse(Target from, CapacityLimits.Limit limit, double excess) {
        Target to = situation.target(from.region(), limit.cdn());
        double errors = to.lastingFailureRatio();
        double failing = excess + (1 - excess) * errors;
        return Guard.when(
                !from.failsMorePagesThan(failing),
                () -> Shares.percent((int) (failing * Shares.WHOLE)) + " of the requests would "
                        + (errors > 0 ? "fail or " : "") + "be above the " + limit + ", and " + from
                        + " is not proven to fail more (" + from.healthInNumbers() + ")");
    }

    /** Moves that a changing limit shortens go in whole parts. In regions with room for all who leave, all of them go. */
    private Plan forApproval(Plan base, Allocation allocation, List<Users> leaving, List<Users> withoutRoom) {
        Plan plan = allocation.plan();
        List<RegionId> limited = withoutRoom.stream().map(Users::region).toList();
        // Room that shrinks changes an offer, too.
        if (limited.stream().noneMatch(allocation::roomDrifts)) {
            return plan;
        }
        TreeMap<RegionId, Shares> shares = new TreeMap<>(base.shares());
        leaving.stream()
                .map(Users::region)
                .filter(region -> !limited.contains(region))
                .forEach(region -> shares.put(region, plan.in(region)));
        Plan whole = new Plan(base.name(), shares);
        // They may need the room that the other moves free.
        boolean fits = limits.fit(base, whole, situation.use()).part() == 1;
        return (fits ? whole : base).inWholeParts(plan, Goals.MORE_BP);
    }

    /** What a part of a move waits for, so that a move that a limit shortens needs few writes. Empty when it goes now. */
    private Optional<String> partWaits(Target from, Plan base, Allocation allocation) {
        int movedBp = base.in(from.region()).movedTo(allocation.shares(from.region()));
        if (allocation.heldBp(from) > from.shareIn(base)) {
            // A sorry page that gains users does not pause. If their room goes to other regions, those decide when.
            return Optional.empty();
        }
        // Otherwise users of a slow CDN would go back and forth with every small change of demand.
        boolean forLatency = why == Why.RELIEF && from.reducedForLatency();
        int leastBp = forLatency ? situation.failback().stepMaxBp() : MOVE_MIN_BP;
        if (movedBp < leastBp) {
            return Optional.of(" for room for " + Shares.percent(leastBp));
        }
        // A write before this fault was no part of its failover. With intermittent errors, a new verdict is no new
        // fault.
        Instant began = from.servesNothing()
                ? from.verdict().since()
                : situation.targetStates().since(from.verdict());
        boolean newFault = from.unhealthy()
                && situation.changed().filter(last -> last.at().isBefore(began)).isPresent();
        boolean continues = from.sorryPage()
                || (from.state() instanceof TargetState.Out && !newFault)
                || from.state() instanceof TargetState.Drained;
        // A small part of a drain also waits after a step of a return, because each step may free a little room.
        Optional<Instant> pauseEnds = (why == Why.OPERATOR && movedBp < Goals.MORE_BP)
                ? situation.changeIsNewUntil()
                : situation.nextPartAt(movedBp < LARGE_BP ? Situation.MORE_AFTER : LARGE_AFTER, why);
        return pauseEnds
                .filter(any -> continues && !forLatency && allocation.roomMayGrow(from.region()))
                .map(PlanReasons::until);
    }

    /** For the other reasons, {@link PlanReasons} says why users leave. */
    private void noteRelief(List<Users> leaving, Plan plan) {
        if (why != Why.RELIEF) {
            return;
        }
        for (Users users : leaving) {
            Target from = users.source();
            int lost = from.heldBp() - from.shareIn(plan);
            if (lost >= Math.min(MOVE_MIN_BP, from.heldBp())) {
                String reason = from.ending()
                        ? from.endOfContract()
                        : from.healthInNumbers() + "; " + from.verdict().reason();
                notes.accept(from.region(), from + " gives up " + Shares.percent(lost) + ": " + reason);
            }
        }
    }

    private void noteLackOfRoom(Target from, Plan base, Plan plan, Allocation allocation) {
        RegionId region = from.region();
        Optional<String> wait = partWaits(from, base, allocation);
        boolean someFit = base.in(region).movedTo(allocation.shares(region)) >= MOVE_MIN_BP;
        String keeps = from.keeps(from.shareIn(wait.isPresent() ? base : plan));
        String lack = why == Why.RELIEF ? "may take more" : "has capacity for it";
        String next = wait.isPresent() && someFit ? ", and the next part waits" + wait.get() : "";
        notes.accept(region, keeps + ": no other target " + lack + " (" + allocation.fullIn(region) + ")" + next);
        NewOutage.roomAwaited(from).ifPresent(text -> notes.accept(region, text));
    }
}

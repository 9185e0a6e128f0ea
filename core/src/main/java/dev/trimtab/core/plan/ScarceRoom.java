package dev.trimtab.core.plan;

import dev.trimtab.core.plan.CapacityLimits.Limit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Who gets the room first when it does not suffice for a failover or a drain, and how the room of an origin serves the most users. */
record ScarceRoom(Situation situation, Allocation allocation) {
    private enum Priority {
        FIRST,
        NORMAL,
        LAST
    }

    /** Moves users of failed targets. Only those without other room get a failing edge or a sorry page. Returns those who stay. */
    List<Users> failOver(List<Users> leaving, Function<Target, Ranking> others) {
        List<Users> all = warmestFirst(unlimitedFirst(leaving));
        return byPriority(
                all, users -> priority(users, all), ScarceRoom::toWorkingTargets, new RoomMakers(situation, others));
    }

    /**
     * Moves drained users, those with the most errors first. Returns those who stay.
     *
     * @param moveOthers whether other users may make room; otherwise only drained users with another choice do
     */
    List<Users> drain(List<Users> all, Function<Target, Ranking> others, boolean moveOthers) {
        UnaryOperator<Users> movable = users ->
                moveOthers ? users : users.part(users.bp() - users.source().heldBp());
        return byPriority(
                all,
                users -> priorityInDrain(users.source()),
                UnaryOperator.identity(),
                new RoomMakers(situation, others, movable));
    }

    /**
     * Moves all users together if the room suffices, and otherwise one priority after the other.
     *
     * @param firstChoice limits their destinations until all have had their turn
     */
    private List<Users> byPriority(
            List<Users> all,
            Function<Users, Priority> priority,
            UnaryOperator<List<Users>> firstChoice,
            RoomMakers room) {
        Allocation start = allocation.copy();
        List<Users> first = firstChoice.apply(all);
        Map<Priority, List<Users>> groups =
                first.stream().collect(Collectors.groupingBy(priority, TreeMap::new, Collectors.toList()));
        if (groups.size() < 2 || room.move(start.copy(), first).isEmpty()) {
            List<Users> left = room.move(allocation, first);
            if (first.equals(all)) {
                return left;
            }
        } else {
            groups.values().forEach(together -> room.move(allocation, together));
        }
        // Those who moved last may have freed room.
        return room.move(allocation, allocation.stillThere(all, start));
    }

    /**
     * In a failover, the order matters only if users of another CDN get no page at all. Last are those whose CDN still answers some
     * requests. First are those of a dead CDN with a cold cache: their misses count for the origin already, so they need little of its room.
     */
    private Priority priority(Users users, List<Users> all) {
        Target from = users.source();
        boolean othersGetNothing = all.stream()
                .map(Users::source)
                .anyMatch(other -> !other.cdn().equals(from.cdn()) && other.servesNothing());
        if (!from.unhealthy() || !othersGetNothing) {
            return Priority.NORMAL;
        }
        if (!from.servesNothing()) {
            return Priority.LAST;
        }
        return from.usersOnColdCache() && !origins().isEmpty() ? Priority.FIRST : Priority.NORMAL;
    }

    private static Priority priorityInDrain(Target from) {
        if (from.servesNothing()) {
            return Priority.FIRST;
        }
        return from.verdict().state().fails() || from.showsErrors() ? Priority.NORMAL : Priority.LAST;
    }

    private List<Limit> origins() {
        return allocation.limits().ofOrigins();
    }

    /**
     * The same users with edges that count for no limit as their first choice among equals, if clearly more users of other regions then get
     * a faultless edge. Otherwise all regions would divide the room, although only some need it.
     */
    private List<Users> unlimitedFirst(List<Users> all) {
        CapacityLimits limits = allocation.limits();
        if (all.size() < 2 || limits.none()) {
            return all;
        }
        List<Users> sorted = all.stream()
                .map(users -> users.preferring(
                        to -> users.to().best().contains(to) && to.faultlessEdgeInUse() && !limits.countsForAny(to)))
                .toList();
        return !sorted.equals(all) && withoutFaultlessEdgeBp(sorted) <= withoutFaultlessEdgeBp(all) - Goals.MORE_BP
                ? sorted
                : all;
    }

    private int withoutFaultlessEdgeBp(List<Users> all) {
        return Users.sum(allocation
                .copy()
                .move(all.stream()
                        .map(users -> users.onlyTo(to -> to.edge() && to.faultless()))
                        .toList()));
    }

    /**
     * The same users with the warmest caches as their first choice, if the origin then lets clearly more of them move. Otherwise a
     * cold cache would use up its room for a few.
     */
    private List<Users> warmestFirst(List<Users> all) {
        if (situation.oneAnswer()) {
            return origins().isEmpty()
                    ? all
                    : all.stream().map(this::sparingOrigin).toList();
        }
        List<Users> best = all;
        for (Limit origin : origins()) {
            List<Users> sorted =
                    all.stream().map(users -> byMisses(users, origin)).toList();
            int staying = sorted.equals(best) ? 0 : unservedBp(best);
            if (staying > 0 && unservedBp(sorted) <= Math.max(0, staying - Goals.MORE_BP)) {
                best = sorted;
            }
        }
        return best;
    }

    /** With one answer, misses stop no failover. But if they would overload the origin, a working edge with fewer comes first. */
    private Users sparingOrigin(Users users) {
        CapacityLimits limits = allocation.limits();
        Predicate<Target> fits = to -> limits.roomForAll(to, CapacityLimits.Use.NORMAL);
        boolean tooCold = users.to().best().stream()
                .anyMatch(to -> to.edge() && limits.roomForAll(to, CapacityLimits.Use.DIRECT) && !fits.test(to));
        return tooCold
                ? users.preferring(to -> to.availableEdge()
                        && !to.showsErrors()
                        && SignalGate.errorRatio(to) < TargetComparison.MANY
                        && fits.test(to))
                : users;
    }

    private static Users byMisses(Users users, Limit origin) {
        ToDoubleFunction<Target> misses = to -> to.edge() && works(to) ? origin.cost(to) : Double.MAX_VALUE;
        return users.toward(new Ranking(users.to().groups().stream()
                .sorted(Comparator.comparingDouble(
                        group -> group.stream().mapToDouble(misses).max().orElseThrow()))
                .toList()));
    }

    /** How many of these users would get no working target. */
    private int unservedBp(List<Users> all) {
        return Users.sum(allocation.copy().move(toWorkingTargets(all)));
    }

    private static boolean works(Target to) {
        return to.usable() || Failovers.mostlyWorks(to);
    }

    /** Leaves out failing edges, and sorry pages, which have no verdict. */
    private static List<Users> toWorkingTargets(List<Users> all) {
        return all.stream()
                .map(users -> users.onlyTo(to -> works(to) || SharedAnswer.needsRoomAtOrigin(to)))
                .toList();
    }

    /**
     * Moves users whom the origin keeps on dead edges or a sorry page, within {@link CapacityLimits#duringOutage}.
     * Returns those who stay.
     */
    List<Users> useHeadroom(List<Users> waiting) {
        if (!allocation.fillsOrigin()) {
            return waiting;
        }
        Allocation more = allocation.within(allocation.limits().duringOutage());
        more.move(waiting.stream()
                .filter(users -> users.source().unhealthyEdge() || situation.sorryPageOutlastsOutage())
                .map(ScarceRoom::toBestCaches)
                .toList());
        List<Users> left = more.stillThere(waiting, allocation);
        allocation.takeShares(more);
        return left;
    }

    /** Where a cache, or a better one, has yet to warm up, waiting makes room without the headroom. In a long outage, that is too slow. */
    private static Users toBestCaches(Users users) {
        List<Target> cold = users.to().all().filter(to -> !to.warmEdge()).toList();
        Predicate<Target> ready = users.source().longDead() ? Target::edge : Target::warmEdge;
        return users.onlyTo(ready.and(to -> cold.stream().noneMatch(other -> other.cachesBetterThan(to))));
    }
}

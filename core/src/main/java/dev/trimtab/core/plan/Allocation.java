package dev.trimtab.core.plan;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Moves users to the targets that have room for them. When a limit binds, all regions move the same part of their users,
 * and then go on with the targets that do not load that limit further. Users who fit nowhere stay.
 *
 * <p>Regions have no priorities, because no installation has needed them.
 */
final class Allocation {
    /**
     * Users of one region who are to be moved.
     *
     * @param from the target that they leave; empty for users without one
     * @param to where they may go: the first group that has room, divided by weight
     */
    record Users(RegionId region, Optional<CdnId> from, int bp, List<List<CdnId>> to) {
        /** The target that they leave. */
        Target source(Situation situation) {
            return situation.target(region, from.orElseThrow());
        }

        private Users left(int rest) {
            return new Users(region, from, rest, to);
        }

        Users toward(List<List<CdnId>> others) {
            return new Users(region, from, bp, others);
        }

        /** With only some of their targets. */
        Users onlyTo(Situation situation, Predicate<Target> allowed) {
            return toward(without(to, cdn -> !allowed.test(situation.target(region, cdn))));
        }

        /** All targets that they may go to, the best first. */
        Stream<Target> destinations(Situation situation) {
            return to.stream().flatMap(List::stream).map(cdn -> situation.target(region, cdn));
        }

        /** Without the targets for which users of the same region wait: these can take any room there themselves. */
        private Users avoiding(List<Users> waiting) {
            List<CdnId> awaited = waiting.stream()
                    .filter(others -> others.region.equals(region))
                    .flatMap(others -> others.to.stream().flatMap(List::stream))
                    .toList();
            return toward(without(to, awaited::contains));
        }

        /** They go to this origin only if no other target has room: a CDN loads it less, even with a cold cache. */
        private Users last(CdnId origin) {
            return toward(withLast(to, origin::equals));
        }
    }

    /** Serving this many more users is worth moving all of them to a cold cache. */
    private static final int CLEARLY_MORE_BP = 2_000;

    private final Situation situation;
    private final CapacityLimits limits;
    private final CapacityLimits.Use use;
    private final SortedMap<RegionId, SortedMap<CdnId, Integer>> shares = new TreeMap<>();
    /** The limits that have stopped the users of the last move. */
    private final List<CapacityLimits.Limit> full = new ArrayList<>();

    Allocation(Situation situation, CapacityLimits limits, Plan start) {
        this(situation, limits, situation.use(), CapacityLimits.basisPoints(start));
    }

    Allocation(
            Situation situation,
            CapacityLimits limits,
            CapacityLimits.Use use,
            Map<RegionId, SortedMap<CdnId, Integer>> start) {
        this.situation = situation;
        this.limits = limits;
        this.use = use;
        start.forEach((region, bp) -> shares.put(region, new TreeMap<>(bp)));
    }

    /** Groups of targets without some of them. */
    static List<List<CdnId>> without(List<List<CdnId>> groups, Predicate<CdnId> excluded) {
        return groups.stream()
                .map(group -> group.stream().filter(excluded.negate()).toList())
                .filter(group -> !group.isEmpty())
                .toList();
    }

    /** Groups of targets in which some come after all others. */
    static List<List<CdnId>> withLast(List<List<CdnId>> groups, Predicate<CdnId> last) {
        return Stream.concat(without(groups, last).stream(), without(groups, last.negate()).stream())
                .toList();
    }

    /** The same within each group. */
    static List<List<CdnId>> withLastInEach(List<List<CdnId>> groups, Predicate<CdnId> last) {
        return groups.stream()
                .flatMap(group -> withLast(List.of(group), last).stream())
                .toList();
    }

    /** The same shares, to be continued up to another part of the limits. */
    Allocation with(CapacityLimits.Use other) {
        return new Allocation(situation, limits, other, shares);
    }

    /** The limit that stopped the last users; empty when all of them found room. */
    Optional<CapacityLimits.Limit> full() {
        return full.isEmpty() ? Optional.empty() : Optional.of(full.getLast());
    }

    /** Whether the limit of an origin stopped any users of the last move. */
    boolean fillsOrigin() {
        return full.stream().anyMatch(CapacityLimits.Limit::origin);
    }

    /** The limits that stopped users of the last move. */
    List<CapacityLimits.Limit> reached() {
        return full.stream().distinct().toList();
    }

    /** Whether waiting may bring more room under a limit that stopped users of a region. */
    boolean roomMayGrow(RegionId region) {
        return stopping(region).anyMatch(limits::drifts);
    }

    private Stream<CapacityLimits.Limit> stopping(RegionId region) {
        return full.stream().filter(limit -> limit.regions().contains(region));
    }

    /** The limits that stopped users of a region, for reasons. */
    String fullIn(RegionId region) {
        return stopping(region).map(CapacityLimits.Limit::toString).distinct().collect(Collectors.joining(", "));
    }

    SortedMap<CdnId, Integer> in(RegionId region) {
        return shares.computeIfAbsent(region, added -> new TreeMap<>());
    }

    /** The shares of a region in which everybody has a target. */
    Shares shares(RegionId region) {
        return new Shares(in(region));
    }

    /** The shares of all regions. */
    Plan plan() {
        TreeMap<RegionId, Shares> all = new TreeMap<>();
        situation.regions().forEach(region -> all.put(region, shares(region)));
        return new Plan(situation.name().name(), all);
    }

    /** Moves as many users as there is room for. Returns those who stay. */
    List<Users> move(List<Users> all) {
        full.clear();
        List<Flow> flows = all.stream().map(Flow::new).toList();
        while (flows.stream().anyMatch(flow -> flow.groups.hasNext())) {
            flows.forEach(Flow::nextGroup);
            fill(flows);
        }
        return flows.stream()
                .filter(flow -> flow.leftBp > 0)
                .map(flow -> flow.users.left(flow.leftBp))
                .toList();
    }

    /**
     * Moves users of failed targets with {@link #moveWithRoom}. If the room does not suffice for all, their {@link Priority} decides.
     * Returns those who stay.
     */
    List<Users> failOver(List<Users> all, Function<Target, List<List<CdnId>>> others) {
        Map<Priority, List<Users>> byPriority = all.stream()
                .collect(Collectors.groupingBy(users -> priority(users, all), TreeMap::new, Collectors.toList()));
        List<Users> served = toWorkingTargets(all);
        if (byPriority.size() < 2 || with(use).moveWithRoom(served, others).isEmpty()) {
            List<Users> left = moveWithRoom(served, others);
            if (served.equals(all)) {
                return left;
            }
        } else {
            byPriority.values().forEach(together -> moveWithRoom(toWorkingTargets(together), others));
        }
        // Those who moved last may have freed room. Only the rest get a failing edge or a sorry page.
        return moveWithRoom(stillThere(all), others);
    }

    private List<Users> stillThere(List<Users> all) {
        return all.stream()
                .map(users -> users.left(
                        Math.min(users.bp(), heldBp(users.region(), users.from().orElseThrow()))))
                .filter(users -> users.bp() > 0)
                .toList();
    }

    /** The order in which users of a failed CDN get room. It matters only if users of another one get no page at all. */
    private enum Priority {
        /** Their CDN is dead and its cache cold. Their misses count for the origin already, so they need little of its room. */
        FIRST,
        NORMAL,
        /** Their CDN still answers some requests. */
        LAST
    }

    private Priority priority(Users users, List<Users> all) {
        Target from = users.source(situation);
        boolean othersGetNothing = all.stream()
                .map(others -> others.source(situation))
                .anyMatch(other -> !other.cdn().equals(from.cdn()) && other.servesNothing());
        if (!from.unhealthy() || !othersGetNothing) {
            return Priority.NORMAL;
        }
        if (!from.servesNothing()) {
            return Priority.LAST;
        }
        return from.warmsUp() && !limits.ofOrigins().isEmpty() ? Priority.FIRST : Priority.NORMAL;
    }

    /**
     * Like {@link #move}, but others make room for those who would have to stay: users of a full target go to targets that have room. No more
     * of them than needed. Returns those who stay.
     *
     * @param others where users of a full target may go
     */
    List<Users> moveWithRoom(List<Users> all, Function<Target, List<List<CdnId>>> others) {
        return moveWithRoom(all, others, UnaryOperator.identity());
    }

    /** Moves only the given users. If a target is full, those who have another choice go there, and leave its room to the rest. */
    List<Users> moveAlone(List<Users> all, Function<Target, List<List<CdnId>>> others) {
        return moveWithRoom(
                all,
                others,
                users -> users.left(
                        Math.max(0, users.bp() - users.source(situation).heldBp())));
    }

    /** @param movable those of a target's users who may make room */
    private List<Users> moveWithRoom(
            List<Users> all, Function<Target, List<List<CdnId>>> others, UnaryOperator<Users> movable) {
        List<Users> left = move(all);
        if (!situation.oneAnswer()) {
            for (CapacityLimits.Limit limit : List.copyOf(full)) {
                Stream<Target> own = situation.regions().stream()
                        .filter(limit.regions()::contains)
                        .map(region -> situation.target(region, limit.cdn()));
                left = makeRoom(
                        left,
                        limit,
                        own.map(from -> usersOf(from, others.apply(from))).map(movable));
                if (limit.origin() && !left.isEmpty()) {
                    left = makeRoom(left, limit, toBetterCaches(limit, others).map(movable));
                }
            }
        }
        return left;
    }

    /**
     * The same users with the warmest caches as their first choice, if the origin then lets clearly more of them move. Otherwise a
     * cold cache would use up its room for a few.
     */
    List<Users> warmestFirst(List<Users> all) {
        List<Users> best = all;
        for (CapacityLimits.Limit origin : limits.ofOrigins()) {
            List<Users> sorted =
                    all.stream().map(users -> byMisses(users, origin)).toList();
            int staying = sorted.equals(best) ? 0 : unservedBp(best);
            if (staying > 0 && unservedBp(sorted) <= Math.max(0, staying - Goals.MORE_BP)) {
                best = sorted;
            }
        }
        return best;
    }

    private Users byMisses(Users users, CapacityLimits.Limit origin) {
        ToDoubleFunction<CdnId> misses = cdn -> {
            Target to = situation.target(users.region(), cdn);
            return to.edge() && works(to) ? origin.cost(users.region(), cdn) : Double.MAX_VALUE;
        };
        return users.toward(users.to().stream()
                .sorted(Comparator.comparingDouble(
                        group -> group.stream().mapToDouble(misses).max().orElseThrow()))
                .toList());
    }

    /** How many of these users would get no working target. */
    private int unservedBp(List<Users> all) {
        return sum(with(use).move(toWorkingTargets(all)));
    }

    private static boolean works(Target to) {
        return to.usable() || Failovers.mostlyWorks(to);
    }

    /** Leaves out failing edges, and sorry pages, which have no verdict. */
    private List<Users> toWorkingTargets(List<Users> all) {
        return all.stream()
                .map(users -> users.onlyTo(situation, Allocation::works))
                .toList();
    }

    /**
     * Moves users whom the origin keeps on dead edges or a sorry page, within {@link CapacityLimits#duringOutage}.
     * Returns those who stay.
     */
    List<Users> moveWithHeadroom(List<Users> waiting) {
        if (!fillsOrigin()) {
            return waiting;
        }
        Allocation more = new Allocation(situation, limits.duringOutage(), use, shares);
        more.move(waiting.stream()
                .filter(users -> users.source(situation).unhealthyEdge() || situation.sorryPageOutlastsOutage())
                .map(this::toBestCaches)
                .toList());
        shares.putAll(more.shares);
        return stillThere(waiting);
    }

    /** Where a cache, or a better one, has yet to warm up, waiting makes room without the headroom. In a long outage, that is too slow. */
    private Users toBestCaches(Users users) {
        List<Target> cold =
                users.destinations(situation).filter(to -> !to.warmEdge()).toList();
        Predicate<Target> ready = users.source(situation).longDead() ? Target::edge : Target::warmEdge;
        return users.onlyTo(situation, ready.and(to -> cold.stream().noneMatch(other -> other.cachesBetterThan(to))));
    }

    private Users usersOf(Target from, List<List<CdnId>> to) {
        return new Users(from.region(), Optional.of(from.cdn()), heldBp(from.region(), from.cdn()), to);
    }

    /** Users of edges who would cause fewer misses at another one. That must be warm, and fail nowhere: an outage may spread. */
    private Stream<Users> toBetterCaches(CapacityLimits.Limit origin, Function<Target, List<List<CdnId>>> others) {
        return origin.regions().stream()
                .flatMap(situation::targets)
                .filter(from -> from.spec().cache().isPresent() && !from.leaving())
                .map(from -> usersOf(from, others.apply(from))
                        .onlyTo(
                                situation,
                                to -> to.cachesBetterThan(from)
                                        && to.warmEdge()
                                        && to.inAllRegions().noneMatch(Target::leaving)));
    }

    private List<Users> makeRoom(List<Users> waiting, CapacityLimits.Limit limit, Stream<Users> others) {
        List<Users> movable = others.map(users -> limit.origin() ? users : users.avoiding(waiting))
                .filter(users -> !users.to().isEmpty())
                .map(this::keepingAnEdge)
                .toList();
        List<Users> following = limit.origin()
                ? waiting.stream().map(users -> users.last(limit.cdn())).toList()
                : waiting;
        CapacityLimits exchange = limits.allowingOriginLoadOf(shares);
        List<Users> best = waiting;
        Allocation room = this;
        for (double part : partsToTry(load(limit, waiting), load(limit, movable))) {
            List<Users> leaving = movable.stream()
                    .map(users -> users.left((int) Math.ceil(users.bp() * part - 1e-9)))
                    .toList();
            // Two attempts: in the second, others may also take the places of those who wait.
            for (List<Users> uncounted : List.of(List.<Users>of(), waiting)) {
                Allocation more = new Allocation(situation, exchange, use, shares);
                more.moveWithout(uncounted, leaving);
                List<Users> left = more.move(following);
                boolean enough =
                        left.isEmpty() ? !best.isEmpty() : sum(left) <= sum(best) - (room == this ? Goals.MORE_BP : 1);
                if (enough && exchange.fit(shares, more.shares, use).part() == 1) {
                    best = left;
                    room = more;
                }
            }
            if (best.isEmpty()) {
                break;
            }
        }
        if (room != this) {
            shares.putAll(room.shares);
            full.clear();
            full.addAll(room.full);
        }
        return best;
    }

    /** A few users stay on an edge if the others can only go to an origin. Otherwise the rule {@code live-edge} could hold all moves. */
    private Users keepingAnEdge(Users users) {
        return users.source(situation).edge() && users.destinations(situation).noneMatch(Target::edge)
                ? users.left(Math.max(0, users.bp() - CapacityLimits.TRICKLE_BP))
                : users;
    }

    /** Tenths of the movable load, which leave some room to spare. Then an even exchange, which fits even if all limits are reached. */
    private static double[] partsToTry(double waiting, double movable) {
        return DoubleStream.concat(
                        IntStream.rangeClosed(1, 10).mapToDouble(tenths -> tenths / 10.0),
                        waiting < movable ? DoubleStream.of(waiting / movable) : DoubleStream.empty())
                .toArray();
    }

    /** The load of users when they are on the target of this limit. */
    private static double load(CapacityLimits.Limit limit, List<Users> all) {
        return all.stream()
                .filter(users -> !users.to().isEmpty())
                .mapToDouble(users -> users.bp() * limit.cost(users.region(), limit.cdn()))
                .sum();
    }

    /** Moves users as if some others had left their targets already. */
    private void moveWithout(List<Users> uncounted, List<Users> moving) {
        uncounted.forEach(users -> in(users.region()).merge(users.from().orElseThrow(), -users.bp(), Integer::sum));
        move(moving);
        uncounted.forEach(users -> in(users.region()).merge(users.from().orElseThrow(), users.bp(), Integer::sum));
    }

    static int sum(List<Users> all) {
        return all.stream().mapToInt(Users::bp).sum();
    }

    /**
     * Gives everybody who has no target one, whatever the limits say: an answer for all users must exist. They stay where they
     * are, as far as they have been on these targets.
     */
    void force(List<Users> all, Map<RegionId, SortedMap<CdnId, Integer>> published) {
        for (Users users : all) {
            int left = users.bp();
            for (CdnId cdn : users.to().stream().flatMap(List::stream).toList()) {
                SortedMap<CdnId, Integer> before = published.getOrDefault(users.region(), Collections.emptySortedMap());
                int stay = Math.clamp(before.getOrDefault(cdn, 0) - heldBp(users.region(), cdn), 0, left);
                move(users.region(), users.from(), cdn, stay);
                left -= stay;
            }
            divideExcess(left, users.region(), users.to().getFirst()).forEach((cdn, bp) -> {
                move(users.region(), users.from(), cdn, bp);
                reduceOverload(new Users(users.region(), Optional.of(cdn), bp, users.to()));
            });
        }
    }

    /** Where all users move or none, and they fit nowhere: moves them to a healthy edge if that can serve clearly more of them. */
    void reduceOverload(Users users) {
        if (!situation.oneAnswer()) {
            return;
        }
        CdnId on = users.from().orElseThrow();
        for (Target to : users.destinations(situation).toList()) {
            Allocation other = with(use);
            other.move(users.region(), Optional.of(on), to.cdn(), users.bp());
            if (to.availableEdge()
                    && to.readyForMore()
                    && limits.allowAtOrigins(shares, other.shares)
                    && limits.overloadBp(other.shares) + CLEARLY_MORE_BP <= limits.overloadBp(shares)) {
                shares.putAll(other.shares);
                on = to.cdn();
            }
        }
    }

    /** Where all edges are full, each exceeds its capacity by the same factor. By weight, the smallest could get the whole excess. */
    private SortedMap<CdnId, Integer> divideExcess(int users, RegionId region, List<CdnId> targets) {
        Map<CdnId, Long> capacities = new HashMap<>();
        stopping(region)
                .filter(limit -> !limit.origin() && targets.contains(limit.cdn()))
                .forEach(limit -> capacities.merge(
                        limit.cdn(),
                        Math.max(1, Math.round(limit.limitBp() / limit.cost(region, limit.cdn()))),
                        Math::min));
        return situation.oneAnswer() || capacities.size() < targets.size()
                ? divide(users, region, targets)
                : Shares.apportion(users, capacities);
    }

    /** Users on their way to one group of targets after the other. */
    private static final class Flow {
        private final Users users;
        private final Iterator<List<CdnId>> groups;
        private List<CdnId> to = List.of();
        private int leftBp;

        Flow(Users users) {
            this.users = users;
            this.groups = users.to().iterator();
            this.leftBp = users.bp();
        }

        void nextGroup() {
            to = new ArrayList<>(groups.hasNext() ? groups.next() : List.of());
        }
    }

    private void fill(List<Flow> flows) {
        List<Flow> open = new ArrayList<>(flows);
        while (true) {
            open.removeIf(flow -> flow.leftBp == 0 || flow.to.isEmpty());
            if (open.isEmpty()) {
                return;
            }
            Allocation all = with(use);
            List<SortedMap<CdnId, Integer>> wanted = new ArrayList<>();
            for (Flow flow : open) {
                SortedMap<CdnId, Integer> gains = all.divide(flow.leftBp, flow.users.region(), flow.to);
                gains.forEach((cdn, bp) -> all.move(flow.users.region(), flow.users.from(), cdn, bp));
                wanted.add(gains);
            }
            CapacityLimits.Fit fit = limits.fit(shares, all.shares, use);
            // Providers that hold one answer move all users or none.
            double part = situation.oneAnswer() && fit.part() < 1 ? 0 : fit.part();
            for (int i = 0; i < open.size(); i++) {
                Flow flow = open.get(i);
                wanted.get(i).forEach((cdn, bp) -> {
                    int moved = (int) Math.floor(bp * part + 1e-9);
                    move(flow.users.region(), flow.users.from(), cdn, moved);
                    flow.leftBp -= moved;
                });
            }
            if (fit.by().isEmpty()) {
                return;
            }
            CapacityLimits.Limit limit = fit.by().get();
            full.add(limit);
            open.forEach(flow -> flow.to.removeIf(cdn -> loads(limit, flow, cdn)));
        }
    }

    /** Whether users load a limit more on this target than where they come from. */
    private boolean loads(CapacityLimits.Limit limit, Flow flow, CdnId on) {
        RegionId region = flow.users.region();
        if (use.ignoresMisses()) {
            return on.equals(limit.cdn()) && limit.cost(region, on) > 0;
        }
        return limit.cost(region, on)
                > flow.users.from().map(from -> limit.cost(region, from)).orElse(0.0) + 1e-9;
    }

    private void move(RegionId region, Optional<CdnId> from, CdnId to, int bp) {
        if (bp > 0) {
            from.ifPresent(cdn -> in(region).merge(cdn, -bp, Integer::sum));
            in(region).merge(to, bp, Integer::sum);
        }
    }

    /** Divides users among targets so that the shares approach the weights. No target loses any. */
    private SortedMap<CdnId, Integer> divide(int users, RegionId region, List<CdnId> targets) {
        if (situation.oneAnswer() || targets.size() == 1) {
            return new TreeMap<>(Map.of(
                    targets.stream()
                            .map(cdn -> situation.target(region, cdn))
                            .max(Target.PREFERRED)
                            .orElseThrow()
                            .cdn(),
                    users));
        }
        List<CdnId> open = new ArrayList<>(targets);
        while (true) {
            Map<CdnId, Long> weights = new HashMap<>();
            open.forEach(cdn -> weights.put(
                    cdn, (long) Math.max(1, situation.target(region, cdn).weight())));
            int total =
                    users + open.stream().mapToInt(cdn -> heldBp(region, cdn)).sum();
            SortedMap<CdnId, Integer> parts = Shares.apportion(total, weights);
            boolean above = open.removeIf(cdn -> parts.getOrDefault(cdn, 0) < heldBp(region, cdn));
            if (!above) {
                parts.replaceAll((cdn, bp) -> bp - heldBp(region, cdn));
                return parts;
            }
        }
    }

    private int heldBp(RegionId region, CdnId cdn) {
        return in(region).getOrDefault(cdn, 0);
    }
}

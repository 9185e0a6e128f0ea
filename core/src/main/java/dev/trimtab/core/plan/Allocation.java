package dev.trimtab.core.plan;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.CapacityLimits.Limit;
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

    /** Serving this many more users is worth moving all of them to a cold cache. */
    private static final int CLEARLY_MORE_BP = 2_000;

    private final Situation situation;
    private final CapacityLimits limits;
    private final CapacityLimits.Use use;
    private final SortedMap<RegionId, SortedMap<CdnId, Integer>> shares = new TreeMap<>();
    /** The limits that have stopped the users of the last move. */
    private final List<Limit> full = new ArrayList<>();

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

    /** The same shares, to be continued up to another part of the limits. */
    Allocation with(CapacityLimits.Use other) {
        return new Allocation(situation, limits, other, shares);
    }

    /** The limit that stopped the last users; empty when all of them found room. */
    Optional<Limit> full() {
        return full.isEmpty() ? Optional.empty() : Optional.of(full.getLast());
    }

    /** Whether the limit of an origin stopped any users of the last move. */
    boolean fillsOrigin() {
        return full.stream().anyMatch(Limit::origin);
    }

    /** The limits that stopped users of the last move. */
    List<Limit> reached() {
        return full.stream().distinct().toList();
    }

    /** Whether waiting may bring more room under a limit that stopped users of a region. */
    boolean roomMayGrow(RegionId region) {
        return stopping(region).anyMatch(limits::roomMayGrow);
    }

    /** Whether the room under a limit that stopped users of a region changes by itself, upwards or downwards. */
    boolean roomDrifts(RegionId region) {
        return stopping(region).anyMatch(limits::drifts);
    }

    private Stream<Limit> stopping(RegionId region) {
        return full.stream().filter(limit -> limit.regions().contains(region));
    }

    /** The limits that stopped users of a region, for reasons. */
    String fullIn(RegionId region) {
        return stopping(region).map(Limit::toString).distinct().collect(Collectors.joining(", "));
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
                .map(flow -> flow.users.part(flow.leftBp))
                .toList();
    }

    /**
     * Moves users of failed targets with {@link #moveWithRoom}. If the room does not suffice for all, their {@link Priority} decides.
     * Only the rest get a failing edge or a sorry page. Returns those who stay.
     */
    List<Users> failOver(List<Users> all, Function<Target, Ranking> others) {
        return byPriority(all, users -> priority(users, all), this::toWorkingTargets, others, UnaryOperator.identity());
    }

    /**
     * Moves all users together if the room suffices, and otherwise one {@link Priority} after the other. Returns those who stay.
     *
     * @param firstChoice limits their destinations until all have had their turn
     */
    private List<Users> byPriority(
            List<Users> all,
            Function<Users, Priority> priority,
            UnaryOperator<List<Users>> firstChoice,
            Function<Target, Ranking> others,
            UnaryOperator<Users> movable) {
        List<Users> first = firstChoice.apply(all);
        Map<Priority, List<Users>> groups =
                first.stream().collect(Collectors.groupingBy(priority, TreeMap::new, Collectors.toList()));
        if (groups.size() < 2 || with(use).moveWithRoom(first, others, movable).isEmpty()) {
            List<Users> left = moveWithRoom(first, others, movable);
            if (first.equals(all)) {
                return left;
            }
        } else {
            groups.values().forEach(together -> moveWithRoom(together, others, movable));
        }
        // Those who moved last may have freed room.
        return moveWithRoom(stillThere(all), others, movable);
    }

    private List<Users> stillThere(List<Users> all) {
        return all.stream()
                .map(users -> users.part(heldBp(users.source())))
                .filter(users -> users.bp() > 0)
                .toList();
    }

    /** The order in which users get scarce room. */
    private enum Priority {
        FIRST,
        NORMAL,
        LAST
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
        return from.usersOnColdCache() && !limits.ofOrigins().isEmpty() ? Priority.FIRST : Priority.NORMAL;
    }

    /**
     * Like {@link #move}, but others make room for those who would have to stay: users of a full target go to targets that have room. No more
     * of them than needed. Returns those who stay.
     *
     * @param others where users of a full target may go
     */
    List<Users> moveWithRoom(List<Users> all, Function<Target, Ranking> others) {
        return moveWithRoom(all, others, UnaryOperator.identity());
    }

    /**
     * Moves drained users. If the room does not suffice for all, those with the most errors get it first. Returns those who stay.
     *
     * @param moveOthers whether other users may make room; otherwise only drained users with another choice do
     */
    List<Users> drain(List<Users> all, Function<Target, Ranking> others, boolean moveOthers) {
        UnaryOperator<Users> movable = users ->
                moveOthers ? users : users.part(users.bp() - users.source().heldBp());
        return byPriority(all, users -> priorityInDrain(users.source()), UnaryOperator.identity(), others, movable);
    }

    private static Priority priorityInDrain(Target from) {
        if (from.servesNothing()) {
            return Priority.FIRST;
        }
        return from.verdict().state().fails() || from.showsErrors() ? Priority.NORMAL : Priority.LAST;
    }

    /** @param movable those of a target's users who may make room */
    private List<Users> moveWithRoom(List<Users> all, Function<Target, Ranking> others, UnaryOperator<Users> movable) {
        List<Users> left = makingRoom(all, others, movable);
        if (left.isEmpty() || situation.oneAnswer() || full.stream().allMatch(Limit::origin)) {
            return left;
        }
        // Users of a full edge cannot make room if their cache misses do not fit. So those on a full origin go first.
        Allocation other = with(use);
        other.makingRoom(toEdges(onFullOrigins(others).map(movable).toList()), others, movable);
        if (other.shares.equals(shares)) {
            return left;
        }
        other.makingRoom(toEdges(left), others, movable);
        List<Users> rest = other.move(other.stillThere(left));
        if (!rest.isEmpty() && Users.sum(rest) > Users.sum(left) - Goals.MORE_BP) {
            return left;
        }
        takeOver(other);
        return rest;
    }

    private Stream<Users> onFullOrigins(Function<Target, Ranking> others) {
        return full.stream()
                .filter(Limit::origin)
                .flatMap(this::targetsOf)
                .distinct()
                .map(origin -> usersOf(origin, others.apply(origin)));
    }

    private Stream<Target> targetsOf(Limit limit) {
        return limit.regions().stream().map(region -> situation.target(region, limit.cdn()));
    }

    private static List<Users> toEdges(List<Users> all) {
        return all.stream().map(users -> users.onlyTo(Target::edge)).toList();
    }

    private void takeOver(Allocation other) {
        shares.putAll(other.shares);
        full.clear();
        full.addAll(other.full);
    }

    /** Moves users, and makes room under each limit that stops them. */
    private List<Users> makingRoom(List<Users> all, Function<Target, Ranking> others, UnaryOperator<Users> movable) {
        List<Users> left = move(all);
        if (!situation.oneAnswer()) {
            for (Limit limit : List.copyOf(full)) {
                // The full CDN may fail in another region. Its waiting users there make room first.
                List<Users> leaving = left.stream()
                        .filter(users -> limit.appliesTo(users.source()))
                        .toList();
                left = leaving.isEmpty() ? left : makeRoom(left, limit, leaving.stream());
                left = makeRoom(
                        left,
                        limit,
                        targetsOf(limit)
                                .map(from -> usersOf(from, others.apply(from)))
                                .map(movable));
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
        if (situation.oneAnswer()) {
            return limits.ofOrigins().isEmpty()
                    ? all
                    : all.stream().map(this::sparingOrigin).toList();
        }
        List<Users> best = all;
        for (Limit origin : limits.ofOrigins()) {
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
        return Users.sum(with(use).move(toWorkingTargets(all)));
    }

    private static boolean works(Target to) {
        return to.usable() || Failovers.mostlyWorks(to);
    }

    /** Leaves out failing edges, and sorry pages, which have no verdict. */
    private List<Users> toWorkingTargets(List<Users> all) {
        return all.stream().map(users -> users.onlyTo(Allocation::works)).toList();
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
                .filter(users -> users.source().unhealthyEdge() || situation.sorryPageOutlastsOutage())
                .map(this::toBestCaches)
                .toList());
        shares.putAll(more.shares);
        return stillThere(waiting);
    }

    /** Where a cache, or a better one, has yet to warm up, waiting makes room without the headroom. In a long outage, that is too slow. */
    private Users toBestCaches(Users users) {
        List<Target> cold = users.to().all().filter(to -> !to.warmEdge()).toList();
        Predicate<Target> ready = users.source().longDead() ? Target::edge : Target::warmEdge;
        return users.onlyTo(ready.and(to -> cold.stream().noneMatch(other -> other.cachesBetterThan(to))));
    }

    private Users usersOf(Target from, Ranking to) {
        return new Users(from, heldBp(from), to);
    }

    /** Users of edges who would cause fewer misses at another one. That must be warm, and fail nowhere: an outage may spread. */
    private Stream<Users> toBetterCaches(Limit origin, Function<Target, Ranking> others) {
        return origin.regions().stream()
                .flatMap(situation::targets)
                .filter(from -> from.spec().cache().isPresent() && !from.leaving())
                .map(from -> usersOf(from, others.apply(from))
                        .onlyTo(to -> to.cachesBetterThan(from)
                                && to.warmEdge()
                                && to.inAllRegions().noneMatch(Target::leaving)));
    }

    private List<Users> makeRoom(List<Users> waiting, Limit limit, Stream<Users> others) {
        List<Users> elsewhere = waiting.stream()
                .filter(users -> !limit.appliesTo(users.source()))
                .toList();
        // Those who wait can take any room at their own destinations themselves, unless only a swap frees it.
        List<Target> awaited = waiting.stream()
                .flatMap(users -> users.to().all())
                .filter(to -> elsewhere.stream()
                        .noneMatch(users -> users.source().cdn().equals(to.cdn())))
                .toList();
        List<Users> movable = others.map(users -> users.onlyTo(to -> limit.origin() || !awaited.contains(to)))
                .filter(Users::mayMove)
                .map(Users::keepingAnEdge)
                .toList();
        // A full origin is their last choice: a CDN loads it less, even with a cold cache.
        List<Users> following = waiting.stream()
                .map(users ->
                        users.preferring(to -> !limit.origin() || !to.cdn().equals(limit.cdn())))
                .toList();
        // An overloaded edge may keep its load if users swap with a failing CDN that is full, too.
        // If that CDN has room, the room should end the overload instead.
        boolean swap = elsewhere.stream().map(Users::source).anyMatch(from -> limits.full(from) && from.unhealthy());
        CapacityLimits exchange = limits.allowingLoadOf(shares, one -> one.origin() || swap);
        List<Users> best = waiting;
        Allocation room = this;
        for (double part : partsToTry(load(limit, elsewhere), load(limit, movable))) {
            List<Users> leaving = movable.stream()
                    .map(users -> users.part((int) Math.ceil(users.bp() * part - 1e-9)))
                    .toList();
            // Two attempts: in the second, others may also take the places of those who wait.
            for (List<Users> uncounted : List.of(List.<Users>of(), elsewhere)) {
                Allocation more = new Allocation(situation, exchange, use, shares);
                more.moveWithout(uncounted, leaving);
                more.move(more.stillThere(following).stream()
                        .filter(users -> makesRoomFor(users, movable))
                        .toList());
                List<Users> left = more.move(more.stillThere(following));
                boolean enough = left.isEmpty()
                        ? !best.isEmpty()
                        : Users.sum(left) <= Users.sum(best) - (room == this ? Goals.MORE_BP : 1);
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
            takeOver(room);
        }
        return best;
    }

    /** Whether others take the room that these users free. They then move first, or that target would stay above its limit. */
    private boolean makesRoomFor(Users users, List<Users> others) {
        return !limits.of(users.source()).isEmpty()
                && others.stream()
                        .anyMatch(other ->
                                other.to().cdns().contains(users.source().cdn()));
    }

    /** Tenths of the movable load, which leave some room to spare. Then an even exchange, which fits even if all limits are reached. */
    private static double[] partsToTry(double waiting, double movable) {
        return DoubleStream.concat(
                        IntStream.rangeClosed(1, 10).mapToDouble(tenths -> tenths / 10.0),
                        waiting < movable ? DoubleStream.of(waiting / movable) : DoubleStream.empty())
                .toArray();
    }

    /** The load of users when they are on the target of this limit. */
    private static double load(Limit limit, List<Users> all) {
        return all.stream()
                .filter(Users::mayMove)
                .mapToDouble(users -> users.bp() * limit.cost(users.region(), limit.cdn()))
                .sum();
    }

    /** Moves users as if some others had left their targets already. */
    private void moveWithout(List<Users> uncounted, List<Users> moving) {
        uncounted.forEach(users -> add(users.source(), -users.bp()));
        move(moving);
        uncounted.forEach(users -> add(users.source(), users.bp()));
    }

    /**
     * Gives everybody who has no target one, whatever the limits say: an answer for all users must exist. They stay where they
     * are, as far as they have been on these targets.
     */
    void force(List<Users> all, Map<RegionId, SortedMap<CdnId, Integer>> published) {
        for (Users users : all) {
            int left = users.bp();
            for (Target to : users.to().all().toList()) {
                SortedMap<CdnId, Integer> before = published.getOrDefault(users.region(), Collections.emptySortedMap());
                int stay = Math.clamp(before.getOrDefault(to.cdn(), 0) - heldBp(to), 0, left);
                move(users, to.cdn(), stay);
                left -= stay;
            }
            divideExcess(left, users.region(), users.to().best()).forEach((cdn, bp) -> {
                move(users, cdn, bp);
                reduceOverload(new Users(situation.target(users.region(), cdn), bp, users.to()));
            });
        }
    }

    /** Where all users move or none, and they fit nowhere: moves them to a healthy edge if that can serve clearly more of them. */
    void reduceOverload(Users users) {
        if (!situation.oneAnswer()) {
            return;
        }
        Target on = users.source();
        for (Target to : users.to().all().toList()) {
            Allocation other = with(use);
            other.move(new Users(on, users.bp(), users.to()), to.cdn(), users.bp());
            if (to.availableEdge()
                    && to.readyForMore()
                    && limits.allowAtOrigins(shares, other.shares)
                    && limits.overloadBp(other.shares) + CLEARLY_MORE_BP <= limits.overloadBp(shares)) {
                shares.putAll(other.shares);
                on = to;
            }
        }
    }

    /** Where all edges are full, each exceeds its capacity by the same factor. By weight, the smallest could get the whole excess. */
    private SortedMap<CdnId, Integer> divideExcess(int users, RegionId region, List<Target> targets) {
        Map<CdnId, Long> capacities = new HashMap<>();
        stopping(region)
                .filter(limit -> !limit.origin() && targets.stream().anyMatch(limit::appliesTo))
                .forEach(limit -> capacities.merge(
                        limit.cdn(),
                        Math.max(1, Math.round(limit.limitBp() / limit.cost(region, limit.cdn()))),
                        Math::min));
        return situation.oneAnswer() || capacities.size() < targets.size()
                ? divide(users, targets)
                : Shares.apportion(users, capacities);
    }

    /** Users on their way to one group of targets after the other. */
    private static final class Flow {
        private final Users users;
        private final Iterator<List<Target>> groups;
        private List<Target> to = List.of();
        private int leftBp;

        Flow(Users users) {
            this.users = users;
            this.groups = users.to().groups().iterator();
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
                SortedMap<CdnId, Integer> gains = all.divide(flow.leftBp, flow.to);
                gains.forEach((cdn, bp) -> all.move(flow.users, cdn, bp));
                wanted.add(gains);
            }
            CapacityLimits.Fit fit = limits.fit(shares, all.shares, use);
            // Providers that hold one answer move all users or none.
            double part = situation.oneAnswer() && fit.part() < 1 ? 0 : fit.part();
            for (int i = 0; i < open.size(); i++) {
                Flow flow = open.get(i);
                wanted.get(i).forEach((cdn, bp) -> {
                    int fits = (int) Math.floor(bp * part + 1e-9);
                    // What rounding leaves of a limit is not worth another target in the records.
                    boolean remainder = fits < Math.min(bp, Goals.ROUNDING_BP)
                            && in(flow.users.region()).getOrDefault(cdn, 0) == 0;
                    int moved = remainder ? 0 : fits;
                    move(flow.users, cdn, moved);
                    flow.leftBp -= moved;
                });
            }
            if (fit.by().isEmpty()) {
                return;
            }
            Limit limit = fit.by().get();
            full.add(limit);
            open.forEach(flow -> flow.to.removeIf(to -> loads(limit, flow.users, to)));
        }
    }

    /** Whether users load a limit more on this target than where they come from. */
    private boolean loads(Limit limit, Users users, Target on) {
        return use.ignoresMisses()
                ? limit.appliesTo(on)
                : limit.cost(on) > users.from().map(limit::cost).orElse(0.0) + 1e-9;
    }

    private void move(Users users, CdnId to, int bp) {
        if (bp > 0) {
            users.from().ifPresent(from -> add(from, -bp));
            add(situation.target(users.region(), to), bp);
        }
    }

    private void add(Target target, int bp) {
        in(target.region()).merge(target.cdn(), bp, Integer::sum);
    }

    /** Divides users among targets so that the shares approach the weights. No target loses any. */
    private SortedMap<CdnId, Integer> divide(int users, List<Target> targets) {
        if (situation.oneAnswer() || targets.size() == 1) {
            return new TreeMap<>(
                    Map.of(Collections.max(targets, Target.PREFERRED).cdn(), users));
        }
        List<Target> open = new ArrayList<>(targets);
        while (true) {
            Map<CdnId, Long> weights = new HashMap<>();
            open.forEach(to -> weights.put(to.cdn(), (long) Math.max(1, to.weight())));
            int total = users + open.stream().mapToInt(this::heldBp).sum();
            SortedMap<CdnId, Integer> parts = Shares.apportion(total, weights);
            boolean above = open.removeIf(to -> parts.getOrDefault(to.cdn(), 0) < heldBp(to));
            if (!above) {
                open.forEach(to -> parts.computeIfPresent(to.cdn(), (cdn, bp) -> bp - heldBp(to)));
                return parts;
            }
        }
    }

    private int heldBp(Target target) {
        return in(target.region()).getOrDefault(target.cdn(), 0);
    }
}

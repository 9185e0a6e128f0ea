package dev.trimtab.core.plan;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.CapacityLimits.Limit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves users to the targets that have room for them. When a limit binds, all regions move the same part of their users,
 * and then go on with the targets that do not load that limit further. Users who fit nowhere stay.
 *
 * <p>{@link ScarceRoom} says who comes first, and {@link RoomMakers} who makes room for them. Regions have no priorities, because no installation has needed them.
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

    /** The same shares, to be continued within other limits. */
    Allocation within(CapacityLimits other) {
        return new Allocation(situation, other, use, shares);
    }

    /** For a trial. */
    Allocation copy() {
        return with(use);
    }

    /** Continues from the shares of a trial. */
    void takeShares(Allocation trial) {
        shares.putAll(trial.shares);
    }

    void takeSharesAndReachedLimits(Allocation trial) {
        takeShares(trial);
        full.clear();
        full.addAll(trial.full);
    }

    CapacityLimits limits() {
        return limits;
    }

    /** A copy for an exchange of users, in which some limits tolerate their present load. */
    Allocation toleratingLoad(Predicate<Limit> which) {
        return within(limits.allowingLoadOf(shares, which));
    }

    /** Whether the limits allow the way from an earlier allocation to this one. */
    boolean fitsAfter(Allocation earlier) {
        return limits.fit(earlier.shares, shares, use).part() == 1;
    }

    boolean sameSharesAs(Allocation other) {
        return shares.equals(other.shares);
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
        while (flows.stream().anyMatch(flow -> !flow.next().isEmpty())) {
            // Users bound for an edge come first: their misses need less of an origin's room than direct users.
            boolean toEdges = flows.stream().anyMatch(Flow::edgeIsNext);
            flows.forEach(flow -> flow.advance(!toEdges || flow.edgeIsNext() || freesRoom(flow.users)));
            fill(flows);
        }
        return flows.stream()
                .filter(flow -> flow.leftBp > 0)
                .map(flow -> flow.users.part(flow.leftBp))
                .toList();
    }

    /** Whether they leave a target with a limit. Others may need that room. */
    private boolean freesRoom(Users users) {
        return users.from().filter(from -> !limits.of(from).isEmpty()).isPresent();
    }

    /** Those of these users who have not left their targets since an earlier allocation. */
    List<Users> stillThere(List<Users> all, Allocation earlier) {
        return all.stream()
                .map(users -> users.part(users.bp() - (earlier.heldBp(users.source()) - heldBp(users.source()))))
                .filter(users -> users.bp() > 0)
                .toList();
    }

    /** Moves users as if some others had left their targets already. */
    void moveWithout(List<Users> uncounted, List<Users> moving) {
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
            Allocation other = copy();
            other.move(new Users(on, users.bp(), users.to()), to.cdn(), users.bp());
            if (to.availableEdge()
                    && to.readyForMore()
                    && limits.allowAtOrigins(shares, other.shares)
                    && limits.overloadBp(other.shares) + CLEARLY_MORE_BP <= limits.overloadBp(shares)) {
                takeShares(other);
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
        private final Deque<List<Target>> groups;
        private List<Target> to = List.of();
        private int leftBp;

        Flow(Users users) {
            this.users = users;
            this.groups = new ArrayDeque<>(users.to().groups());
            this.leftBp = users.bp();
        }

        List<Target> next() {
            return leftBp == 0 || groups.isEmpty() ? List.of() : groups.getFirst();
        }

        boolean edgeIsNext() {
            return next().stream().anyMatch(Target::edge);
        }

        void advance(boolean itsTurn) {
            to = new ArrayList<>(itsTurn && !next().isEmpty() ? groups.removeFirst() : List.of());
        }
    }

    private void fill(List<Flow> flows) {
        List<Flow> open = new ArrayList<>(flows);
        while (true) {
            open.removeIf(flow -> flow.leftBp == 0 || flow.to.isEmpty());
            if (open.isEmpty()) {
                return;
            }
            Allocation all = copy();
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

    int heldBp(Target target) {
        return in(target.region()).getOrDefault(target.cdn(), 0);
    }
}

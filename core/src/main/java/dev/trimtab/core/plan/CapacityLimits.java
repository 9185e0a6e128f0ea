package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The load that a plan puts on each CDN and on the origin, and the limits for it.
 *
 * <p><b>Load</b> ({@link Limit#load}): 10 000 is the load of all users at the expected peak. The load of a CDN is its share
 * in each region, times the region's part of all users, times the present demand relative to the peak. If the parts are not
 * configured, each region is checked as if it had all users. The load of an origin also contains the cache misses of every
 * CDN: the load of that CDN times (1 - hit ratio). With several origins, misses do not count.
 *
 * <p><b>Limit</b> ({@link Limit#limitBp}): {@code capacity.maxShare} minus headroom ({@link CdnSpec#usableShareBp}), in the
 * same unit. {@code capacity.regions} limits a CDN's load from one region. {@code capacity.maxRps} minus headroom is
 * compared with the present requests of all users; 10 000 is then the load of all users now.
 *
 * <p>{@link Allocation} moves only as many users as fit. The safety rule {@code origin-load} in {@code TargetRules} also
 * checks an operator's pin.
 */
public final class CapacityLimits {
    /** The first step to a cold CDN may use the headroom of an origin up to this size: it warms the cache for the later steps. */
    public static final int TRICKLE_BP = 100;

    /** New share is given only up to this part of a limit. */
    private static final double GIVEN_UP_TO = 0.95;

    /** Shares are whole basis points, so a plan that fills a limit may exceed it by half of one. */
    static final double ROUNDING_BP = 0.5;

    /** Assumed for a dead CDN that reports less, unless its cache is configured or working CDNs have less, too. */
    private static final double USUAL_HIT_RATIO = 0.9;

    /** From this configured share on, the hit ratio of a working CDN shows what is usual for the name. */
    private static final int TYPICAL_BP = 1_000;

    private final Situation situation;
    private final LoadSignals signals;
    private final boolean demandMoves;
    private final List<Limit> limits = new ArrayList<>();
    /** The shares whose load a limit tolerates, even if that exceeds it. */
    private final Function<Limit, Map<RegionId, SortedMap<CdnId, Integer>>> tolerated;

    /**
     * One limit: the sum of shares times their cost per basis point must stay below {@code limitBp}.
     *
     * @param origin whether it is the limit of an origin, which also carries cache misses
     */
    public record Limit(
            CdnId cdn,
            String what,
            boolean origin,
            SortedMap<RegionId, SortedMap<CdnId, Double>> cost,
            double limitBp) {
        /** The load of one basis point of a region's users on a CDN. */
        double cost(RegionId region, CdnId on) {
            SortedMap<CdnId, Double> ofRegion = cost.get(region);
            return ofRegion == null ? 0 : ofRegion.getOrDefault(on, 0.0);
        }

        double cost(Target on) {
            return cost(on.region(), on.cdn());
        }

        /** The regions whose users count for this limit. */
        List<RegionId> regions() {
            return cost.keySet().stream()
                    .filter(region -> cost(region, cdn) > 0)
                    .toList();
        }

        boolean appliesTo(Target target) {
            return cdn.equals(target.cdn()) && cost(target) > 0;
        }

        /** The load that a plan causes. */
        public double load(Plan plan) {
            return load(basisPoints(plan));
        }

        double load(Map<RegionId, SortedMap<CdnId, Integer>> basisPoints) {
            double load = 0;
            for (Map.Entry<RegionId, SortedMap<CdnId, Integer>> ofRegion : basisPoints.entrySet()) {
                for (Map.Entry<CdnId, Integer> share : ofRegion.getValue().entrySet()) {
                    load += share.getValue() * cost(ofRegion.getKey(), share.getKey());
                }
            }
            return load;
        }

        boolean allows(Plan plan) {
            return load(plan) <= limitBp + ROUNDING_BP;
        }

        /** The part of the load that comes from the users of the CDN itself. */
        public double direct(Plan plan) {
            return direct(basisPoints(plan));
        }

        private double direct(Map<RegionId, SortedMap<CdnId, Integer>> basisPoints) {
            double load = 0;
            for (Map.Entry<RegionId, SortedMap<CdnId, Integer>> ofRegion : basisPoints.entrySet()) {
                load += ofRegion.getValue().getOrDefault(cdn, 0) * cost(ofRegion.getKey(), cdn);
            }
            return load;
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%s of %s (%.1f %%)", what, cdn, limitBp / 100);
        }
    }

    CapacityLimits(Situation situation) {
        this(situation, situation.signals(), false);
    }

    /** The limits once all caches are warm. */
    static CapacityLimits whenWarm(Situation situation) {
        return new CapacityLimits(situation, situation.signals(), true);
    }

    private CapacityLimits(Situation situation, LoadSignals signals, boolean warm) {
        this.situation = situation;
        this.signals = signals;
        this.tolerated = any -> Map.of();
        this.demandMoves = signals.demand() != LoadSignals.NONE.demand()
                || !signals.totalRps().isEmpty();
        List<CdnSpec> cdns = new ArrayList<>();
        int origins = 0;
        for (TargetSpec target : situation.name().targets()) {
            cdns.add(situation.spec().cdn(target.cdn()));
            origins += cdns.getLast().kind() == CdnKind.ORIGIN ? 1 : 0;
        }
        // Of two limits that bind equally, the first counts. The order in the file must not decide that.
        cdns.sort(Comparator.comparing(CdnSpec::id));
        TreeMap<RegionId, SortedMap<CdnId, Double>> misses = new TreeMap<>();
        // With several origins, cache misses cannot be assigned to one of them.
        if (origins == 1) {
            situation.regions().forEach(region -> misses.put(region, misses(region, warm)));
        }
        List<SortedMap<RegionId, Double>> views = views(situation.spec(), situation.regions());
        views.forEach(users -> cdns.forEach(cdn -> addTotal(cdn, users, misses)));
        views.forEach(users -> cdns.forEach(cdn -> addRegional(cdn, users)));
    }

    private CapacityLimits(CapacityLimits same, Function<Limit, Map<RegionId, SortedMap<CdnId, Integer>>> tolerated) {
        this.situation = same.situation;
        this.signals = same.signals;
        this.demandMoves = same.demandMoves;
        this.limits.addAll(same.limits);
        this.tolerated = tolerated;
    }

    /** For an exchange of users: its second half may give a target back the load that the first half took. */
    CapacityLimits allowingLoadOf(Map<RegionId, SortedMap<CdnId, Integer>> start, Predicate<Limit> which) {
        return new CapacityLimits(this, limit -> which.test(limit) ? start : Map.of());
    }

    /**
     * For users who would have to stay on an UNHEALTHY edge. It usually sends few misses until it recovers, so they may use the
     * headroom. In a long outage, they need to fit there only once the caches are warm. All other load stays within the limit, unless
     * that would keep users on a sorry page after the outage.
     */
    public CapacityLimits duringOutage() {
        CapacityLimits outage = new CapacityLimits(this, tolerated);
        outage.limits.removeIf(Limit::origin);
        for (Limit limit : ofOrigins()) {
            if (!situation.sorryPageOutlastsOutage()) {
                outage.limits.add(withoutMisses(limit, Target::unhealthyEdge, limit.limitBp()));
            }
            outage.limits.add(withoutMisses(limit, Target::longDead, withHeadroom(limit)));
        }
        if (situation.allTargets().stream().anyMatch(Target::longDead)) {
            whenWarm(situation)
                    .ofOrigins()
                    .forEach(warm -> outage.limits.add(withoutMisses(warm, none -> false, withHeadroom(warm))));
        }
        return outage;
    }

    private Limit withoutMisses(Limit origin, Predicate<Target> uncounted, double limitBp) {
        TreeMap<RegionId, SortedMap<CdnId, Double>> cost = new TreeMap<>();
        origin.cost().forEach((region, all) -> {
            TreeMap<CdnId, Double> counted = new TreeMap<>(all);
            counted.keySet().removeIf(cdn -> uncounted.test(situation.target(region, cdn)));
            cost.put(region, counted);
        });
        return new Limit(origin.cdn(), origin.what(), true, cost, limitBp);
    }

    /** With the limits of safety rules, see {@link SafetyRuleSpec#shortens}. */
    CapacityLimits and(List<SafetyRuleSpec> rules) {
        if (rules.isEmpty()) {
            return this;
        }
        CapacityLimits more = new CapacityLimits(this, tolerated);
        rules.forEach(more::add);
        return more;
    }

    /** The same for every configured rule that shortens moves. */
    CapacityLimits andRulesOnShares() {
        return and(situation.spec().safetyRules().stream()
                .filter(SafetyRuleSpec::shortens)
                .toList());
    }

    /** Some of these limits. */
    CapacityLimits only(Predicate<Limit> which) {
        CapacityLimits some = new CapacityLimits(this, tolerated);
        some.limits.removeIf(which.negate());
        return some;
    }

    /** With a limit for the share of one target. */
    CapacityLimits and(Target target, String what, int limitBp) {
        CapacityLimits more = new CapacityLimits(this, tolerated);
        more.limits.add(regional(target.spec(), target.region(), what, 1, limitBp));
        return more;
    }

    /** Without the room that a change of other users needs. */
    CapacityLimits reservingFor(Plan present, Plan later) {
        CapacityLimits more = new CapacityLimits(this, tolerated);
        for (Limit limit : limits) {
            double needed = limit.load(later) - limit.load(present);
            if (needed > 0) {
                more.limits.add(new Limit(
                        limit.cdn(), "failovers come first: load", false, limit.cost(), limit.limitBp() - needed));
            }
        }
        return more;
    }

    private void add(SafetyRuleSpec rule) {
        String what = "rule " + rule.id() + " on the share";
        if (rule.fact() == Fact.ORIGIN_PROJECTED_SHARE) {
            ofOrigins()
                    .forEach(
                            load -> limits.add(new Limit(load.cdn(), what, false, load.cost(), (double) rule.limit())));
            return;
        }
        TreeMap<CdnId, Double> cost = new TreeMap<>();
        targets(cdn -> rule.cdn().map(cdn.id()::equals).orElse(cdn.kind() == CdnKind.ORIGIN))
                .forEach(cdn -> cost.put(cdn, 1.0));
        if (!cost.isEmpty()) {
            situation
                    .regions()
                    .forEach(region -> limits.add(new Limit(
                            cost.firstKey(), what, false, new TreeMap<>(Map.of(region, cost)), (double) rule.limit())));
        }
    }

    /** Adds the limits of a CDN for all regions together: of its share, and in requests per second. */
    private void addTotal(
            CdnSpec cdn, SortedMap<RegionId, Double> users, SortedMap<RegionId, SortedMap<CdnId, Double>> misses) {
        boolean origin = cdn.kind() == CdnKind.ORIGIN;
        if (cdn.usableShareBp() != Shares.WHOLE) {
            limits.add(new Limit(
                    cdn.id(),
                    origin ? "origin load" : "capacity",
                    origin,
                    cost(cdn, users, misses, signals.demand()),
                    cdn.usableShareBp()));
        }
        cdn.rates()
                .max()
                .ifPresent(max -> rated(cdn, max)
                        .ifPresent(limitBp -> limits.add(
                                new Limit(cdn.id(), rate(cdn, max), origin, cost(cdn, users, misses, 1), limitBp))));
    }

    /** The load of one basis point of each CDN in each region, at the present demand. */
    private static SortedMap<RegionId, SortedMap<CdnId, Double>> cost(
            CdnSpec cdn,
            SortedMap<RegionId, Double> users,
            SortedMap<RegionId, SortedMap<CdnId, Double>> misses,
            double demand) {
        TreeMap<RegionId, SortedMap<CdnId, Double>> cost = new TreeMap<>();
        users.forEach((region, part) -> {
            TreeMap<CdnId, Double> costs = new TreeMap<>();
            costs.put(cdn.id(), part * demand);
            if (cdn.kind() == CdnKind.ORIGIN) {
                misses.getOrDefault(region, Collections.emptySortedMap())
                        .forEach((edge, miss) -> costs.put(edge, part * miss * demand));
            }
            cost.put(region, costs);
        });
        return cost;
    }

    /**
     * A limit in requests per second, minus headroom, in basis points of the present demand. Empty when the demand is
     * unknown or below the limit.
     */
    private Optional<Double> rated(CdnSpec cdn, long maxRps) {
        return signals.totalRpsOf(cdn)
                .map(asked -> Shares.WHOLE * cdn.usable((double) maxRps) / asked)
                .filter(limitBp -> limitBp < Shares.WHOLE);
    }

    private String rate(CdnSpec cdn, long maxRps) {
        return String.format(
                Locale.ROOT,
                "capacity for %.0f of %.0f requests per second",
                cdn.usable((double) maxRps),
                signals.totalRpsOf(cdn).orElse(0.0));
    }

    /** Adds the limits of a CDN for single regions. */
    private void addRegional(CdnSpec cdn, SortedMap<RegionId, Double> users) {
        users.forEach((region, part) -> {
            Optional.ofNullable(cdn.regionCapsBp().get(region))
                    .ifPresent(capBp -> limits.add(regional(cdn, region, "capacity", part * signals.demand(), capBp)));
        });
        users.forEach((region, part) -> Optional.ofNullable(
                        cdn.rates().byRegion().get(region))
                .ifPresent(max -> rated(cdn, max)
                        .ifPresent(limitBp -> limits.add(regional(cdn, region, rate(cdn, max), part, limitBp)))));
    }

    private static Limit regional(CdnSpec cdn, RegionId region, String what, double cost, double limitBp) {
        return new Limit(
                cdn.id(),
                what + " in " + region,
                false,
                new TreeMap<>(Map.of(region, new TreeMap<>(Map.of(cdn.id(), cost)))),
                limitBp);
    }

    /** The declared capacity behind a limit: with the headroom that normally stays free. */
    public double withHeadroom(Limit limit) {
        return limit.limitBp()
                * Shares.WHOLE
                / (Shares.WHOLE - situation.spec().cdn(limit.cdn()).headroomBp());
    }

    /** The limits of origins, one for each assumption about how users are spread over regions. */
    public List<Limit> ofOrigins() {
        return limits.stream().filter(Limit::origin).toList();
    }

    /** Edges with an unknown cache hit ratio: their misses are not counted. */
    public SortedSet<CdnId> unknownCaches() {
        return targets(cdn -> cdn.kind() == CdnKind.EDGE
                && cdn.cache().isEmpty()
                && signals.hitRatioOf(cdn.id()).isEmpty());
    }

    /** Origins with a limit in requests per second whose demand is unknown: that limit is not applied. */
    public SortedSet<CdnId> unmeasuredOrigins() {
        return targets(cdn -> cdn.kind() == CdnKind.ORIGIN
                && cdn.rates().declared()
                && signals.totalRpsOf(cdn).isEmpty());
    }

    private SortedSet<CdnId> targets(Predicate<CdnSpec> which) {
        return situation
                .targets(RegionId.DEFAULT)
                .map(Target::spec)
                .filter(which)
                .map(CdnSpec::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The shares of a plan by region and CDN, in basis points. */
    static SortedMap<RegionId, SortedMap<CdnId, Integer>> basisPoints(Plan plan) {
        TreeMap<RegionId, SortedMap<CdnId, Integer>> all = new TreeMap<>();
        plan.shares().forEach((region, shares) -> all.put(region, shares.bp()));
        return all;
    }

    /** The limits of a target in its region. */
    List<Limit> of(Target target) {
        return limits.stream().filter(limit -> limit.appliesTo(target)).toList();
    }

    /** Whether the users of a target count for any limit, if only with their cache misses. */
    boolean countsForAny(Target target) {
        return sharedBy(target, target);
    }

    /** Whether the users of both targets count for the same limit. */
    boolean sharedBy(Target one, Target other) {
        return limits.stream().anyMatch(limit -> limit.cost(one) > 0 && limit.cost(other) > 0);
    }

    /** Whether a target has a limit that several regions share. */
    boolean regionsShare(Target target) {
        return of(target).stream().anyMatch(limit -> limit.regions().size() > 1);
    }

    /** Whether two regions share any limit. */
    boolean anySharedBy(RegionId one, RegionId other) {
        return limits.stream().anyMatch(limit -> limit.regions().containsAll(List.of(one, other)));
    }

    /** Whether the published shares leave a target hardly any room. */
    boolean full(Target target) {
        return of(target).stream()
                .anyMatch(limit -> limit.load(situation.published()) + TRICKLE_BP >= limit.limitBp() * GIVEN_UP_TO);
    }

    /** Whether the load under a limit changes without any move: with the measured demand, or with the hit ratios of caches. */
    boolean drifts(Limit limit) {
        // Cache misses make several CDNs count for one limit.
        // A rule on several origins matches too, and causes a needless wait.
        return demandMoves || limit.cost().values().stream().anyMatch(byCdn -> byCdn.size() > 1);
    }

    /** Whether waiting may bring more room under a limit. Configured hit ratios rise only while a cache warms up. */
    boolean roomMayGrow(Limit limit) {
        return drifts(limit)
                && (demandMoves
                        || !signals.hitRatio().isEmpty()
                        || situation.allTargets().stream().anyMatch(Target::warmsUp));
    }

    /** Whether a limit that drifts may have shortened a plan. One that was also rounded stays a little below it. */
    boolean nearDriftingLimit(Plan plan) {
        return limits.stream()
                .anyMatch(limit -> drifts(limit) && limit.load(plan) + Goals.MORE_BP >= limit.limitBp() * GIVEN_UP_TO);
    }

    boolean none() {
        return limits.isEmpty();
    }

    /** Whether no limit is exceeded. */
    boolean allow(Plan plan) {
        return limits.stream().allMatch(limit -> limit.allows(plan));
    }

    /** Whether a change raises the load of no origin above a limit. */
    public boolean allowAtOrigins(Plan from, Plan to) {
        return allowAtOrigins(basisPoints(from), basisPoints(to));
    }

    boolean allowAtOrigins(Map<RegionId, SortedMap<CdnId, Integer>> from, Map<RegionId, SortedMap<CdnId, Integer>> to) {
        return ofOrigins().stream()
                .allMatch(limit -> limit.load(to) <= Math.max(limit.limitBp() + ROUNDING_BP, limit.load(from)));
    }

    /** Whether a change sends a target more users than it can serve. Cache misses do not count. */
    public boolean overloads(Plan before, Plan after) {
        return fit(before, after, Use.DIRECT).part() < 1;
    }

    /**
     * Whether a change gives cold caches their first percent, and these will lower the load of the origin once they are warm. Its limit
     * must not hold that: an origin that the misses of worse caches overload would stay overloaded.
     */
    public boolean warmsBetterCaches(Plan from, Plan to) {
        return from.moved(to) <= TRICKLE_BP
                && situation.allTargets().stream()
                        .filter(target -> target.shareIn(to) > target.shareIn(from))
                        .allMatch(Target::cacheUnused)
                && whenWarm(situation).ofOrigins().stream().anyMatch(warm -> warm.load(to) < warm.load(from));
    }

    /** Whether a change takes load from an edge that is above a limit. */
    public boolean easesOverload(Plan from, Plan to) {
        return limits.stream()
                .anyMatch(limit ->
                        !limit.origin() && !limit.allows(from) && limit.load(to) < limit.load(from) - ROUNDING_BP);
    }

    /** Whether a CDN is above a limit by its signals, and would not be by the configuration alone. */
    public boolean measuredOverload(CdnId cdn) {
        return aboveLimit(cdn) && !new CapacityLimits(situation, LoadSignals.NONE, false).aboveLimit(cdn);
    }

    private boolean aboveLimit(CdnId cdn) {
        return limits.stream().anyMatch(limit -> limit.cdn().equals(cdn) && !limit.allows(situation.published()));
    }

    /** Whether the CDNs can serve these shares once their caches are warm. */
    boolean suffice(Plan plan) {
        return fit(new TreeMap<>(), basisPoints(plan), Use.DIRECT).part() == 1;
    }

    /** The limits of CDNs that have more users than they should keep. */
    public List<Limit> exceeded(Plan plan) {
        return limits.stream().filter(limit -> excess(limit, plan) > 0).toList();
    }

    /**
     * Which part of the load is too much: above all that the CDN can serve, or above slightly less while the demand is measured.
     */
    double excess(Limit limit, Plan plan) {
        double load = limit.load(plan);
        double most = limit.limitBp() * (demandMoves ? GIVEN_UP_TO : 1);
        return load > most + ROUNDING_BP ? (load - most) / load : 0;
    }

    /** The sum for several limits. */
    double excess(List<Limit> exceeded, Plan plan) {
        return exceeded.stream().mapToDouble(limit -> excess(limit, plan)).sum();
    }

    /** Whether at least this part of a target's published load is above one of its limits. Cache misses are left out. */
    boolean overloadedBy(Target target, double part) {
        Plan now = situation.published();
        return of(target).stream()
                .anyMatch(limit -> limit.origin()
                        ? limit.direct(now) * (1 - part) >= limit.limitBp()
                        : excess(limit, now) >= part);
    }

    /** Whether a target can serve all users of its region. */
    boolean roomForAll(Target to, Use use) {
        return tooSmallForAll(to, use).isEmpty();
    }

    /** The limit that keeps a target from serving all users of its region. */
    Optional<Limit> tooSmallForAll(Target to, Use use) {
        Plan now = situation.published();
        return fit(now, now.with(to.region(), Shares.inProportion(Map.of(to.cdn(), 1L))), use)
                .by();
    }

    /** Whether a target can serve the users of some others, in all regions that share its limits. */
    boolean roomFor(Predicate<Target> sources, Target to) {
        return of(to).stream().allMatch(limit -> {
            double more = situation
                    .probedInAllRegions()
                    .filter(sources)
                    .mapToDouble(from -> from.heldBp() * limit.cost(from.region(), to.cdn()))
                    .sum();
            return limit.load(situation.published()) + more <= limit.limitBp() * GIVEN_UP_TO;
        });
    }

    /** Whether an edge could have these shares, one for each region, within the limits that apply to it here. */
    boolean roomForShares(Target edge, ToIntFunction<Target> shareBp) {
        return of(edge).stream()
                .allMatch(limit -> edge.inAllRegions()
                                .mapToDouble(there -> shareBp.applyAsInt(there) * limit.cost(there))
                                .sum()
                        <= limit.limitBp() * GIVEN_UP_TO);
    }

    /** The load that targets get above their limits, without cache misses. */
    double overloadBp(Map<RegionId, SortedMap<CdnId, Integer>> shares) {
        return limits.stream()
                .mapToDouble(limit -> Math.max(0, limit.direct(shares) - limit.limitBp()))
                .sum();
    }

    /** Which part of the limits a change may use. */
    enum Use {
        NORMAL,
        /** While the demand is measured, only up to slightly below a limit. */
        WITH_RESERVE,
        /** Cache misses do not count: for a change that cannot be divided, and for the end of a longer way. */
        DIRECT,
        /** Both {@code DIRECT} and {@code WITH_RESERVE}, so that a rising demand does not cause a write every minute. */
        LASTING,
        /** With the headroom of the origin: for the first percent of a move, which warms the cache. */
        HEADROOM;

        boolean ignoresMisses() {
            return this == DIRECT || this == LASTING;
        }

        private double load(Limit limit, Map<RegionId, SortedMap<CdnId, Integer>> shares) {
            return ignoresMisses() ? limit.direct(shares) : limit.load(shares);
        }
    }

    Fit fit(Plan from, Plan to, Use use) {
        return fit(basisPoints(from), basisPoints(to), use);
    }

    /** How much of a change the limits allow. A limit that is exceeded already must not be exceeded further. */
    Fit fit(Map<RegionId, SortedMap<CdnId, Integer>> from, Map<RegionId, SortedMap<CdnId, Integer>> to, Use use) {
        boolean reserve = demandMoves && (use == Use.LASTING || use == Use.WITH_RESERVE);
        double furthest = 1;
        Optional<Limit> by = Optional.empty();
        for (Limit limit : limits) {
            double before = use.load(limit, from);
            double after = use.load(limit, to);
            double hard = use == Use.HEADROOM && limit.origin() ? withHeadroom(limit) : limit.limitBp();
            double most = Math.max(reserve ? hard * GIVEN_UP_TO : hard, use.load(limit, tolerated.apply(limit)));
            if (after <= Math.max(most + ROUNDING_BP, before) + 1e-6) {
                continue;
            }
            double far = before >= most ? 0 : (most - before) / (after - before);
            if (far < furthest) {
                furthest = far;
                by = Optional.of(limit);
            }
        }
        return new Fit(furthest, by);
    }

    /**
     * @param part of the way from one division to another, from 0 to 1
     * @param by the limit that allows less than 1
     */
    record Fit(double part, Optional<Limit> by) {}

    /**
     * Regions with their part of the users. When the parts are not configured, each region is checked as if it had all
     * users. This is safe but imprecise. When they are configured, a region without users does not count; that can also
     * be {@code default}.
     */
    private static List<SortedMap<RegionId, Double>> views(Spec spec, List<RegionId> regions) {
        if (regions.size() > 1 && regions.stream().anyMatch(region -> spec.usersBp(region) > 0)) {
            TreeMap<RegionId, Double> users = new TreeMap<>();
            regions.forEach(region -> users.put(region, spec.usersShare(regions, region)));
            return List.of(users);
        }
        List<SortedMap<RegionId, Double>> each = new ArrayList<>();
        regions.forEach(region -> each.add(new TreeMap<>(Map.of(region, 1.0))));
        return each;
    }

    /** The part of each CDN's requests in a region that goes to the origin. A dead CDN counts: it may recover at any moment. */
    private SortedMap<CdnId, Double> misses(RegionId region, boolean warm) {
        TreeMap<CdnId, Double> misses = new TreeMap<>();
        for (TargetSpec target : situation.name().targets()) {
            hitRatio(situation.target(region, target.cdn()), warm)
                    .ifPresent(ratio -> misses.put(target.cdn(), 1 - ratio));
        }
        double typical = typicalMisses(region, misses);
        misses.replaceAll((cdn, part) -> dead(region, cdn)
                        && signals.hitRatioOf(cdn).isPresent()
                ? Math.min(
                        part,
                        Math.max(typical, 1 - usualHitRatio(situation.spec().cdn(cdn))))
                : part);
        return misses;
    }

    /** The reported hit ratio, or the expected one: that rises with the time and the share that the CDN has served. */
    private Optional<Double> hitRatio(Target target, boolean warm) {
        CdnSpec cdn = target.spec();
        if (cdn.kind() == CdnKind.ORIGIN) {
            return Optional.empty();
        }
        if (cdn.cache().isPresent() && (warm || target.longStalled())) {
            return cdn.cache().map(CdnSpec.Cache::warm);
        }
        // The few requests of probes and robots say nothing about the cache that users would find.
        boolean idle = signals.readings().containsKey(cdn.id())
                && situation.current().filter(plan -> plan.uses(cdn.id())).isEmpty();
        return signals.hitRatioOf(cdn.id())
                .filter(ratio -> !idle || cdn.cache().isEmpty())
                .or(() ->
                        cdn.cache().map(cache -> cache.cold() + target.cacheFilled() * (cache.warm() - cache.cold())));
    }

    /**
     * The most misses among the working CDNs in use. A dead one is not assumed to have had fewer: a failover to these would then
     * seem to load the origin more than before, and stop at its limit.
     */
    private double typicalMisses(RegionId region, SortedMap<CdnId, Double> misses) {
        double most = 0;
        for (Map.Entry<CdnId, Double> miss : misses.entrySet()) {
            Target target = situation.target(region, miss.getKey());
            if (!dead(region, target.cdn()) && target.in() && target.configuredBp() >= TYPICAL_BP) {
                most = Math.max(most, miss.getValue());
            }
        }
        return most;
    }

    /** The errors of a dead CDN lower its hit ratio, but they are no requests to the origin. */
    private boolean dead(RegionId region, CdnId cdn) {
        Verdict verdict = situation
                .verdicts()
                .getOrDefault(region, Collections.emptySortedMap())
                .get(cdn);
        return verdict != null && verdict.state() == Verdict.State.UNHEALTHY;
    }

    private static double usualHitRatio(CdnSpec cdn) {
        return cdn.cache().map(CdnSpec.Cache::warm).orElse(USUAL_HIT_RATIO);
    }
}

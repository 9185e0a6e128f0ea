package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Planner.Refused;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The shares by weight, as far as capacities allow, when every target works and has its users back. Returns and new weights
 * move users towards them, so that no share goes up and down on the way. While a target fails or is drained in a region, that
 * region alone has other goals: those by weight in the room that the other regions leave.
 *
 * @param limited whether a capacity changes them
 * @param enough whether the capacities suffice for everybody
 */
record GoalShares(Situation situation, Plan plan, boolean limited, boolean enough) {
    /**
     * @param base the published shares
     * @param keepsShare targets whose shares do not change
     * @param rules whose limits apply in regions with a fault, a drain, or users on an origin or a standby
     */
    static GoalShares of(Situation situation, Plan base, Predicate<Target> keepsShare, List<SafetyRuleSpec> rules) {
        Predicate<Target> away = keepsShare.or(GoalShares::returnsLate).or(GoalShares::awaitsHoldDown);
        GoalShares repaired = repaired(situation, base);
        Set<RegionId> sound = situation.regions().stream()
                // Users whom a rule keeps on an origin or a standby need another goal than the weights.
                .filter(region -> rules.isEmpty() || !situation.anyStandsIn(region))
                // A working CDN that ends does not count as a fault of its region if the others can replace it.
                .filter(region -> situation
                        .targets(region)
                        .filter(target -> !target.ending() || target.leaving() || !repaired.weightedSuffice(region))
                        .noneMatch(target ->
                                target.weight() > 0 && (fails(target) || away.test(target) || target.drained())))
                .collect(Collectors.toSet());
        if (sound.containsAll(situation.regions())) {
            return repaired;
        }
        // The other regions are calculated again. There, every target that is not known to fail has its users back.
        TreeMap<RegionId, Shares> start = new TreeMap<>(base.shares());
        sound.forEach(region -> start.put(region, repaired.plan.in(region)));
        Situation present = situation.assuming(target -> !fails(target), away.negate());
        Set<TargetStates.Key> kept = situation.allTargets().stream()
                .filter(keepsShare)
                .map(Target::key)
                .collect(Collectors.toSet());
        Plan before = new Plan(base.name(), start);
        Refused unchanged = new Refused(sound, kept, rules);
        GoalShares dividedAgain = assumed(situation, present, before, unchanged, none -> 0);
        int regionsWithFaults = situation.regions().size() - sound.size();
        if (!dividedAgain.limited || regionsWithFaults < 2) {
            return dividedAgain;
        }
        // Regions that share a full CDN keep their usual parts of it, unless other users need that room.
        GoalShares withUsualParts =
                assumed(situation, present, before, unchanged, target -> target.shareIn(repaired.plan));
        return withUsualParts.servesAsWellAs(dividedAgain) ? withUsualParts : dividedAgain;
    }

    /** Whether targets that have a weight and do not end serve all users of a region. */
    private boolean weightedSuffice(RegionId region) {
        return situation
                .targets(region)
                .allMatch(to -> (to.weight() > 0 && !to.ending()) || to.shareIn(plan) <= to.warmBp());
    }

    /** Whether no limit is exceeded further, and no origin or standby gets more users. */
    private boolean servesAsWellAs(GoalShares other) {
        CapacityLimits.Fit fit = situation.limits().fit(other.plan, plan, CapacityLimits.Use.LASTING);
        return fit.part() == 1
                && situation.allTargets().stream()
                        .noneMatch(to -> to.weight() == 0 && to.shareIn(plan) > to.shareIn(other.plan));
    }

    /**
     * Whether the reserve below the limits stays free on the way to this goal. Otherwise users of other regions would have to free it,
     * write after write. False only if both this goal and the shares without faults need the reserve.
     */
    boolean keepsReserve() {
        CapacityLimits limits = situation.limits();
        return limits.exceeded(plan).isEmpty()
                || limits.exceeded(repaired(situation, plan).plan).isEmpty();
    }

    /** As if every target worked and none was drained. */
    static GoalShares repaired(Situation situation, Plan base) {
        return assumed(situation, situation.repaired(), base, Refused.NOTHING, none -> 0);
    }

    /** @param as the situation in which some targets count as working */
    private static GoalShares assumed(
            Situation situation, Situation as, Plan base, Refused kept, ToIntFunction<Target> least) {
        GoalShares withEnding = divided(situation, as, base, kept, least);
        List<Users> ending = as.allTargets().stream()
                .filter(from -> from.ending() && from.shareIn(withEnding.plan) > 0 && !as.pinned(from.region()))
                .map(from -> new Users(
                        from,
                        from.shareIn(withEnding.plan),
                        takers(as, from.region(), kept).only(Target::edge)))
                .toList();
        if (ending.isEmpty()) {
            return withEnding;
        }
        // Users of ending CDNs get the room that all others leave. Those who fit are divided by weight with them.
        Allocation room = new Allocation(as, as.limits().and(kept.shortening()), withEnding.plan)
                .with(CapacityLimits.Use.LASTING);
        room.move(ending);
        GoalShares all = divided(situation, as, room.plan(), kept, least);
        return new GoalShares(situation, all.plan, all.limited || room.full().isPresent(), all.enough);
    }

    private static GoalShares divided(
            Situation situation, Situation as, Plan base, Refused kept, ToIntFunction<Target> least) {
        List<String> missing = new ArrayList<>();
        Allocation allocation = byWeight(
                as,
                CapacityLimits.basisPoints(base),
                CapacityLimits.Use.LASTING,
                kept,
                least,
                (region, text) -> missing.add(text));
        return new GoalShares(situation, allocation.plan(), allocation.full().isPresent(), missing.isEmpty());
    }

    /** A DEGRADED target without users counts as failing until it is healthy enough to get some. */
    private static boolean fails(Target target) {
        return !target.sorryPage()
                && (target.unhealthy()
                        || (target.is(Verdict.State.DEGRADED)
                                && target.heldBp() == 0
                                && !target.returns().healthyEnough()));
    }

    /** Whether no users can return soon, while an origin or a standby serves them: others should have them until then. */
    private static boolean returnsLate(Target target) {
        return target.state() instanceof TargetState.Away
                && !target.standsIn()
                && (!(target.returns().over(target.state()) || worthWaitingFor(target)) || holdsUpAnother(target))
                && target.situation().anyStandsIn(target.region());
    }

    /** With one answer, all users would move twice if another CDN took them just before this one's return. */
    private static boolean worthWaitingFor(Target target) {
        return target.situation().oneAnswer() && target.returns().beginsWithin(Situation.MORE_AFTER);
    }

    /** Whether a signal or a network holds its return, while another edge could be the one answer now. */
    private static boolean holdsUpAnother(Target target) {
        Situation situation = target.situation();
        return situation.oneAnswer()
                && target.returns().doubt().isPresent()
                && target.others()
                        .anyMatch(other -> other.edge()
                                && other.weight() > 0
                                && other.returns().mayGrow()
                                && situation.limits().roomForAll(other, CapacityLimits.Use.LASTING));
    }

    /** Whether its verdict is HEALTHY, but its recent errors keep the hold-down from beginning. */
    private static boolean awaitsHoldDown(Target target) {
        return target.heldBp() == 0
                && target.state() instanceof TargetState.Out
                && target.healthy()
                && !target.returns().clean();
    }

    /**
     * The shares by weight of the targets that are in use. The others keep theirs.
     *
     * @param refused targets that a safety rule refuses
     * @param least the share that a target with a weight gets before the rest is divided
     * @param notes told when the capacities do not suffice
     */
    static Allocation byWeight(
            Situation situation,
            SortedMap<RegionId, SortedMap<CdnId, Integer>> base,
            CapacityLimits.Use use,
            Refused refused,
            ToIntFunction<Target> least,
            BiConsumer<RegionId, String> notes) {
        TreeMap<RegionId, SortedMap<CdnId, Integer>> start = new TreeMap<>();
        List<Users> all = new ArrayList<>();
        for (RegionId region : situation.regions()) {
            TreeMap<CdnId, Integer> keep = new TreeMap<>(Objects.requireNonNull(base.get(region)));
            start.put(region, keep);
            Ranking to = takers(situation, region, refused);
            if (to.isEmpty() || situation.pinned(region)) {
                continue;
            }
            // The users of a sorry page and of a failing or drained target count as on their way, unless they must
            // stay.
            situation
                    .targets(region)
                    .filter(target ->
                            target.sorryPage() || (target.leaving() && !refused.refuses(target)) || givesBack(target))
                    .forEach(target -> keep.remove(target.cdn()));
            // An ending CDN keeps at most its own users, so that those of a failover return. An origin empties first.
            situation
                    .targets(region)
                    .filter(target -> target.ending() && !situation.originStandsIn(region))
                    .forEach(target -> keep.computeIfPresent(
                            target.cdn(),
                            (cdn, bp) -> situation.oneAnswer() ? 0 : Math.min(bp, target.configuredBp())));
            for (Target target : to.all().toList()) {
                keep.remove(target.cdn());
                if (target.weight() == 0 && target.spec().standby()) {
                    keep.put(target.cdn(), Math.min(target.warmBp(), withoutTarget(keep)));
                }
            }
            for (Target target : to.best()) {
                int bp = Math.min(least.applyAsInt(target), withoutTarget(keep));
                if (target.weight() > 0 && bp > 0) {
                    keep.put(target.cdn(), bp);
                }
            }
            if (withoutTarget(keep) > 0) {
                all.add(new Users(region, Optional.empty(), withoutTarget(keep), to));
            }
        }
        CapacityLimits limits = situation.limits().and(refused.shortening());
        TreeMap<RegionId, String> missing = new TreeMap<>();
        while (true) {
            Allocation first = new Allocation(situation, limits, use, start);
            List<Users> more = first.move(all);
            boolean lasting = use == CapacityLimits.Use.LASTING && !more.isEmpty();
            Allocation allocation = lasting ? first.with(CapacityLimits.Use.DIRECT) : first;
            List<Users> left = lasting ? allocation.move(more) : more;
            allocation
                    .full()
                    .ifPresent(full -> left.forEach(users -> missing.put(
                            users.region(),
                            "the capacities do not suffice for " + Shares.percent(users.bp()) + " of the users: "
                                    + full)));
            // Everybody gets a target. These users use room that other regions must not count on.
            allocation.force(
                    left.stream().map(users -> orWhereTheyAre(situation, users)).toList(),
                    situation.oneAnswer() ? new TreeMap<>() : base);
            Set<RegionId> full = left.stream().map(Users::region).collect(Collectors.toSet());
            full.forEach(region -> start.put(region, new TreeMap<>(allocation.in(region))));
            if (!all.removeIf(users -> full.contains(users.region())) || all.isEmpty()) {
                if (!limits.suffice(allocation.plan())) {
                    missing.forEach(notes);
                }
                return allocation;
            }
        }
    }

    /**
     * Whether an origin that may get no more users gives back those that it has. One with a weight keeps them while its gate is
     * not open: every new leader asks the gate again.
     */
    private static boolean givesBack(Target target) {
        return target.spec().veto().isPresent() || (target.barred().isPresent() && target.weight() == 0);
    }

    /** Users for whom no other target has room stay on such an origin. */
    private static Users orWhereTheyAre(Situation situation, Users users) {
        Ranking all = Ranking.oneGroup(situation.targets(users.region()));
        return users.toward(users.to().then(all.only(target -> givesBack(target) && !target.leaving())));
    }

    /** The targets that get users by weight, the best first. A first plan also uses those that fail partly. */
    static Ranking takers(Situation situation, RegionId region, Refused refused) {
        return new Destinations(situation, region, refused)
                .withoutComparing(to -> !to.sorryPage()
                        && to.in()
                        && !to.ending()
                        && (situation.current().isEmpty() ? to.usable() : to.healthy()));
    }

    private static int withoutTarget(SortedMap<CdnId, Integer> shares) {
        return Shares.WHOLE - shares.values().stream().mapToInt(bp -> bp).sum();
    }

    /** The order in which targets give up users. */
    private enum Source {
        FULL_EDGE,
        ORIGIN,
        DOUBTFUL_STANDBY,
        ENDING,
        STANDBY,
        IN_USE;

        static Source of(Target from) {
            if (from.edge() && from.ending()) {
                return ENDING;
            }
            if (from.weight() > 0) {
                return IN_USE;
            }
            if (!from.edge()) {
                return ORIGIN;
            }
            boolean doubtful = from.reduced() || from.anySignOfErrors();
            return doubtful ? DOUBTFUL_STANDBY : STANDBY;
        }
    }

    /**
     * Moves users towards the goal, as far as targets may gain them.
     *
     * @param part how many users of a region may move at most
     * @param most the largest share that a target may get; 0 when it may gain nothing
     * @param leave which targets may lose users
     */
    Plan from(Plan base, int part, ToIntFunction<Target> most, Predicate<Target> leave) {
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        List<CapacityLimits.Limit> exceeded = situation.limits().exceeded(base);
        base.shares().forEach((region, held) -> {
            List<CdnId> full = exceeded.stream()
                    .filter(limit -> !limit.origin() && limit.regions().contains(region))
                    .map(CapacityLimits.Limit::cdn)
                    .filter(cdn -> held.of(cdn) > plan.in(region).of(cdn))
                    .toList();
            TreeMap<CdnId, Long> gains = new TreeMap<>();
            TreeMap<Source, TreeMap<CdnId, Long>> surplus = new TreeMap<>();
            situation.targets(region).forEach(target -> {
                CdnId cdn = target.cdn();
                int wanted = target.shareIn(plan);
                gains.put(cdn, Math.max(0L, Math.min(wanted, most.applyAsInt(target)) - held.of(cdn)));
                if (held.of(cdn) > wanted && leave.test(target)) {
                    surplus.computeIfAbsent(
                                    full.contains(cdn) ? Source.FULL_EDGE : Source.of(target), any -> new TreeMap<>())
                            .put(cdn, (long) held.of(cdn) - wanted);
                }
            });
            TreeMap<CdnId, Integer> next = new TreeMap<>(held.bp());
            int moved = 0;
            for (TreeMap<CdnId, Long> group : surplus.values()) {
                int leaving = Math.min(sum(group), Math.min(part, sum(gains)) - moved);
                Shares.apportion(leaving, group).forEach((cdn, bp) -> next.merge(cdn, -bp, Integer::sum));
                moved += leaving;
            }
            Shares.apportion(moved, gains).forEach((cdn, bp) -> next.merge(cdn, bp, Integer::sum));
            shares.put(region, new Shares(next));
        });
        return new Plan(base.name(), shares);
    }

    private static int sum(SortedMap<CdnId, Long> shares) {
        return (int) shares.values().stream().mapToLong(bp -> bp).sum();
    }
}

package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.ToIntBiFunction;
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
    /** @param base the published shares */
    static GoalShares of(Situation situation, Plan base) {
        GoalShares repaired = repaired(situation, base);
        Set<RegionId> faulty = situation.regions().stream()
                .filter(region -> situation
                        .cdns()
                        .anyMatch(cdn -> situation.weight(region, cdn) > 0
                                && (fails(situation, region, cdn)
                                        || returnsLate(situation, region, cdn)
                                        || situation.drain(region, cdn).isPresent())))
                .collect(Collectors.toSet());
        return faulty.isEmpty() ? repaired : repaired.only(faulty, present(situation), base);
    }

    /** As if every target worked and none was drained. */
    static GoalShares repaired(Situation situation, Plan base) {
        Interventions others = new Interventions(situation.interventions().active().stream()
                .filter(one -> !(one instanceof Intervention.Drain))
                .toList());
        Situation repaired = situation
                .as(situation.assumedHealthy((region, cdn) -> true), allIn(situation, (region, cdn) -> false))
                .with(others);
        return of(situation, repaired, base, (region, cdn) -> false);
    }

    /** Every target that is not known to fail has its users back. */
    private static Situation present(Situation situation) {
        return situation.as(
                situation.assumedHealthy((region, cdn) -> !fails(situation, region, cdn)),
                allIn(situation, (region, cdn) -> returnsLate(situation, region, cdn)));
    }

    /** Calculates some regions again, in the room that the others leave. */
    private GoalShares only(Set<RegionId> regions, Situation as, Plan base) {
        TreeMap<RegionId, Shares> start = new TreeMap<>(plan.shares());
        regions.forEach(region -> start.put(region, base.in(region)));
        return of(situation, as, new Plan(base.name(), start), (region, cdn) -> !regions.contains(region));
    }

    /** A target that users left counts as failing until it is healthy: between two faults it often is DEGRADED. */
    private static boolean fails(Situation situation, RegionId region, CdnId cdn) {
        Verdict.State health = situation.verdict(region, cdn).state();
        return !situation.sorryPage(cdn)
                && (health == Verdict.State.UNHEALTHY
                        || (health == Verdict.State.DEGRADED
                                && situation.publishedBp(region, cdn) == 0
                                && situation.state(region, cdn) instanceof TargetState.Out));
    }

    private static GoalShares of(Situation situation, Situation as, Plan base, BiPredicate<RegionId, CdnId> keeps) {
        List<String> missing = new ArrayList<>();
        Allocation allocation = byWeight(
                as,
                CapacityLimits.basisPoints(base),
                CapacityLimits.Use.LASTING,
                keeps,
                (region, text) -> missing.add(text));
        return new GoalShares(situation, allocation.plan(), allocation.full().isPresent(), missing.isEmpty());
    }

    /** Whether no users can return yet, while an origin or a standby serves them: others should have them until then. */
    private static boolean returnsLate(Situation situation, RegionId region, CdnId cdn) {
        return situation.publishedBp(region, cdn) == 0
                && situation.state(region, cdn) instanceof TargetState.Out out
                && !new ReturnConditions(situation).over(out, region, cdn)
                && situation
                        .cdns()
                        .anyMatch(other -> !situation.sorryPage(other)
                                && situation.weight(region, other) == 0
                                && situation.publishedBp(region, other)
                                        > situation.cdn(other).warmBp());
    }

    private static TargetStates allIn(Situation situation, BiPredicate<RegionId, CdnId> except) {
        TreeMap<TargetStates.Key, StateWithRelapses> states = new TreeMap<>();
        situation
                .regions()
                .forEach(region -> situation
                        .cdns()
                        .filter(cdn -> !except.test(region, cdn))
                        .forEach(cdn -> states.put(
                                new TargetStates.Key(region, cdn),
                                situation.standing(region, cdn).with(new TargetState.In()))));
        return situation.targetStates().with(states);
    }

    /**
     * The shares by weight of the targets that are in use. The others keep theirs.
     *
     * @param refused targets that a safety rule refuses
     * @param notes told when the capacities do not suffice
     */
    static Allocation byWeight(
            Situation situation,
            SortedMap<RegionId, SortedMap<CdnId, Integer>> base,
            CapacityLimits.Use use,
            BiPredicate<RegionId, CdnId> refused,
            BiConsumer<RegionId, String> notes) {
        TreeMap<RegionId, SortedMap<CdnId, Integer>> start = new TreeMap<>();
        List<Allocation.Users> all = new ArrayList<>();
        for (RegionId region : situation.regions()) {
            TreeMap<CdnId, Integer> keep = new TreeMap<>(Objects.requireNonNull(base.get(region)));
            start.put(region, keep);
            List<List<CdnId>> to = takers(situation, region, refused);
            if (to.isEmpty() || situation.pin(region).isPresent()) {
                continue;
            }
            // The users of a sorry page and of a failing or drained target count as on their way.
            situation
                    .cdns()
                    .filter(cdn -> situation.sorryPage(cdn)
                            || situation.leaving(region, cdn)
                            || givesBack(situation, region, cdn))
                    .forEach(keep::remove);
            for (CdnId cdn : to.stream().flatMap(List::stream).toList()) {
                keep.remove(cdn);
                if (situation.weight(region, cdn) == 0 && situation.cdn(cdn).standby()) {
                    keep.put(cdn, Math.min(situation.cdn(cdn).warmBp(), withoutTarget(keep)));
                }
            }
            if (withoutTarget(keep) > 0) {
                all.add(new Allocation.Users(region, Optional.empty(), withoutTarget(keep), to));
            }
        }
        CapacityLimits limits = situation.limits();
        TreeMap<RegionId, String> missing = new TreeMap<>();
        while (true) {
            Allocation first = new Allocation(situation, limits, use, start);
            List<Allocation.Users> more = first.move(all);
            boolean lasting = use == CapacityLimits.Use.LASTING && !more.isEmpty();
            Allocation allocation = lasting ? first.with(CapacityLimits.Use.DIRECT) : first;
            List<Allocation.Users> left = lasting ? allocation.move(more) : more;
            allocation
                    .full()
                    .ifPresent(full -> left.forEach(users -> missing.put(
                            users.region(),
                            "the capacities do not suffice for " + Shares.percent(users.bp()) + " of the users: "
                                    + full)));
            // Everybody gets a target. These users use room that other regions must not count on.
            allocation.force(
                    left.stream().map(users -> orWhereTheyAre(situation, users)).toList(),
                    situation.division() == ShareDivision.ONE_OF ? new TreeMap<>() : base);
            Set<RegionId> full =
                    left.stream().map(Allocation.Users::region).collect(Collectors.toCollection(HashSet::new));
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
    private static boolean givesBack(Situation situation, RegionId region, CdnId cdn) {
        return situation.cdn(cdn).veto().isPresent()
                || (situation.barred(cdn).isPresent() && situation.weight(region, cdn) == 0);
    }

    /** Users for whom no other target has room stay on such an origin. */
    private static Allocation.Users orWhereTheyAre(Situation situation, Allocation.Users users) {
        List<List<CdnId>> to = new ArrayList<>(users.to());
        to.add(situation
                .cdns()
                .filter(cdn -> givesBack(situation, users.region(), cdn) && !situation.leaving(users.region(), cdn))
                .toList());
        return new Allocation.Users(users.region(), users.from(), users.bp(), to);
    }

    /** The targets that get users by weight, the best first. A first plan also uses those that fail partly. */
    static List<List<CdnId>> takers(Situation situation, RegionId region, BiPredicate<RegionId, CdnId> refused) {
        return new Departures(situation, region, cdn -> refused.test(region, cdn))
                .ranked(cdn -> !situation.sorryPage(cdn)
                        && situation.in(region, cdn)
                        && !situation.ending(cdn)
                        && (situation.current().isEmpty()
                                ? situation.verdict(region, cdn).state().usable()
                                : situation.verdict(region, cdn).state() == Verdict.State.HEALTHY));
    }

    private static int withoutTarget(SortedMap<CdnId, Integer> shares) {
        return Shares.WHOLE - shares.values().stream().mapToInt(bp -> bp).sum();
    }

    /**
     * Moves users towards the goal, as far as targets may gain them. Those on an origin or a standby go first.
     *
     * @param part how many users of a region may move at most
     * @param most the largest share that a target may get; 0 when it may gain nothing
     * @param leave which targets may lose users
     */
    Plan from(Plan base, int part, ToIntBiFunction<RegionId, CdnId> most, BiPredicate<RegionId, CdnId> leave) {
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        base.shares().forEach((region, held) -> {
            TreeMap<CdnId, Long> gains = new TreeMap<>();
            TreeMap<CdnId, Long> first = new TreeMap<>();
            TreeMap<CdnId, Long> others = new TreeMap<>();
            situation.cdns().forEach(cdn -> {
                int wanted = plan.in(region).of(cdn);
                gains.put(cdn, Math.max(0L, Math.min(wanted, most.applyAsInt(region, cdn)) - held.of(cdn)));
                if (held.of(cdn) > wanted && leave.test(region, cdn)) {
                    (situation.weight(region, cdn) == 0 ? first : others).put(cdn, (long) held.of(cdn) - wanted);
                }
            });
            int moved = Math.min(part, Math.min(sum(gains), sum(first) + sum(others)));
            int early = Math.min(moved, sum(first));
            TreeMap<CdnId, Integer> next = new TreeMap<>(held.bp());
            Shares.apportion(moved, gains).forEach((cdn, bp) -> next.merge(cdn, bp, Integer::sum));
            Shares.apportion(early, first).forEach((cdn, bp) -> next.merge(cdn, -bp, Integer::sum));
            Shares.apportion(moved - early, others).forEach((cdn, bp) -> next.merge(cdn, -bp, Integer::sum));
            shares.put(region, new Shares(next));
        });
        return new Plan(base.name(), shares);
    }

    private static int sum(SortedMap<CdnId, Long> shares) {
        return (int) shares.values().stream().mapToLong(bp -> bp).sum();
    }
}

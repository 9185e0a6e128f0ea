package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Overflow.Recovered;
import dev.trimtab.core.plan.Planner.Proposal;
import dev.trimtab.core.plan.Planner.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The users of CDNs that are no longer targets of a name. The address of such a CDN is unknown, so no agent probes it and no new plan can
 * contain it: all its users go with the name's next write.
 *
 * @param notes told why they stay or leave
 */
public record RemovedCdns(Situation situation, CapacityLimits limits, BiConsumer<RegionId, String> notes) {
    /** Where these users would go, or what they wait for besides capacity. */
    static Planner.Failover failover(Situation situation, RegionId region) {
        List<String> waits = new ArrayList<>();
        RemovedCdns removed = new RemovedCdns(
                situation, situation.limits(), (where, text) -> waits.add(text + " in region " + where));
        if (removed.lackWorkingTargets(removed.emptied(Refused.NOTHING)) || removed.awaitVerdict()) {
            return new Planner.Failover(List.of(), Optional.of(waits.getFirst()));
        }
        return new Planner.Failover(
                removed.destinations(region, Refused.NOTHING).cdns(), Optional.empty());
    }

    boolean haveUsers() {
        return situation.regions().stream().anyMatch(region -> !in(region).isEmpty());
    }

    /** Whether only removed regions have such users. A freeze of returns lets them leave, and new weights must not go along. */
    boolean frozenInRemovedRegions() {
        return situation.frozen(Intervention.Freeze.Scope.RETURNS)
                && !haveUsers()
                && situation.current().orElseThrow().hasRemovedTargets(situation.name());
    }

    /** Whether an operator drains a removed CDN that has users in this region. */
    boolean drainedIn(RegionId region, Refused refused) {
        return !situation.pinned(region)
                && in(region).stream()
                        .map(cdn -> situation.target(region, cdn))
                        .anyMatch(from -> from.drained() && !refused.refuses(from));
    }

    private List<CdnId> in(RegionId region) {
        return situation.removed(situation.current().orElseThrow().in(region));
    }

    /** The published shares after these users have left. Every proposal starts from them. */
    Plan emptied(Refused refused) {
        Plan current = situation.published();
        if (!haveUsers()) {
            return current;
        }
        // First within the custom rules. Users who do not fit there cannot stay, so the rules do not stop them.
        Allocation withinRules = new Allocation(situation, limits.andRulesOnShares(), current);
        // Skip drained targets. If their users left here, the drain would cause no write.
        RoomMakers room = new RoomMakers(
                situation,
                full -> full.drained() ? Ranking.NONE : Overflow.insteadOf(full, refused, Recovered.ALLOWED));
        room.move(
                withinRules,
                usersIn(current, refused).stream()
                        .map(users -> users.onlyTo(to -> !to.sorryPage() && !to.mayStillFail()))
                        .toList());
        Allocation allocation = new Allocation(situation, limits, withinRules.plan());
        List<Users> left = allocation.move(usersIn(withinRules.plan(), refused));

        // Cold caches load an origin for some time. That is better than a CDN without capacity.
        Allocation direct = allocation.with(CapacityLimits.Use.DIRECT);
        direct.force(direct.move(left.stream().map(this::workingEdgesFirst).toList()), new TreeMap<>());
        return direct.plan();
    }

    private List<Users> usersIn(Plan plan, Refused refused) {
        List<Users> all = new ArrayList<>();
        plan.shares()
                .forEach((region, shares) -> situation
                        .removed(shares)
                        .forEach(cdn -> all.add(new Users(
                                situation.target(region, cdn), shares.of(cdn), destinations(region, refused)))));
        return all;
    }

    /** Even with a cold cache, an edge loads a full origin less than direct users do. */
    private Users workingEdgesFirst(Users users) {
        return users.preferring(to -> to.edge() && to.usable());
    }

    // ---- where they go

    /** They cannot stay. So a target or region that is refused still comes before targets that fail. */
    private Ranking destinations(RegionId region, Refused refused) {
        Ranking allowed = ranked(region, refused);
        Ranking to = allowed.isEmpty() ? ranked(region, Refused.NOTHING) : allowed;
        // Users who fit nowhere go to CDNs last seen failing: an overload would also hit the other regions.
        Ranking overflow = new Destinations(situation, region, Refused.NOTHING).ranked(Target::mayStillFail);
        Ranking all = to.isEmpty() ? whenAllFail(region) : to.then(overflow);
        Ranking writable = all.only(target -> !newAndFailing(target));
        return writable.isEmpty() ? all : writable;
    }

    /** Such an address would hold the write of the whole plan, see {@code TargetRisks}. */
    private boolean newAndFailing(Target to) {
        List<Target> everywhere = to.inAllRegions().toList();
        boolean worksNowhere = everywhere.stream().noneMatch(Target::usable)
                && everywhere.stream().anyMatch(one -> one.verdict().state().fails());
        return (to.unhealthy() || worksNowhere) && everywhere.stream().allMatch(one -> one.heldBp() == 0);
    }

    /**
     * The targets known to work, first CDNs after their hold-down, and a sorry page if no edge does. Empty when all of them fail or
     * are drained.
     */
    private Ranking ranked(RegionId region, Refused refused) {
        Destinations order = new Destinations(situation, region, refused);
        Predicate<Target> works = to -> !to.sorryPage() && to.usable();
        Predicate<Target> first = to -> to.rested() && (to.edge() || to.weight() > 0);
        Ranking to = order.safestFirst(works.and(first)).then(order.ranked(works.and(first.negate())));
        if (to.isEmpty()) {
            to = order.ranked(other -> !other.sorryPage() && !other.unhealthy() && !other.mayStillFail());
        }
        // Otherwise all of them would go to an origin, whatever it can carry.
        return to.isEmpty() || to.all().anyMatch(Target::edge) ? to : to.then(order.ranked(Target::sorryPage));
    }

    /**
     * The sorry pages if the newest probes of all other targets failed, too. An origin with a veto or a closed gate gets users only
     * if the name has nothing else.
     */
    private Ranking whenAllFail(RegionId region) {
        boolean dead = situation
                .probedVerdicts(region)
                .allMatch(verdict -> verdict.state().fails()
                        && verdict.evidence().last().probes() > 0
                        && verdict.evidence().last().nearlyAllFailed());
        Ranking pages = Ranking.oneGroup(situation.targets(region)).only(page -> dead && page.sorryPage());
        Ranking probed = Ranking.oneGroup(situation.probed(region));
        Ranking open = probed.only(to -> to.barred().isEmpty());
        return !pages.isEmpty() ? pages : open.isEmpty() ? probed : open;
    }

    // ---- when they go

    /**
     * Whether a move that can wait does so, because its write would send these users to a failing or full target.
     *
     * @param without see {@link #emptied}
     */
    boolean delay(Why why, Plan without) {
        // A rebalancing is their own move. Only there do the safety rules see their cache misses.
        return lackWorkingTargets(without) || lackRoom(without, why != Why.REBALANCE);
    }

    /**
     * What the write of a drain or pin would do to these users; empty if they are served. Proposals start from shares without them, so
     * safety rules do not see their move otherwise.
     *
     * @param pin whether the operator has chosen the shares, which may then exceed a capacity
     */
    public static Optional<String> harmOfCommand(Situation situation, Plan wanted, boolean pin) {
        if (situation
                .current()
                .filter(plan -> plan.hasRemovedTargets(situation.name()))
                .isEmpty()) {
            return Optional.empty();
        }
        Plan published = situation.published();
        String moves = "the same write would move users of a removed CDN";
        return situation.allTargets().stream()
                .filter(to -> situation.writablePin(to.region()).isEmpty()
                        && !situation.removed(published.in(to.region())).isEmpty())
                .filter(to -> (to.sorryPage() || unfit(to)) && to.shareIn(wanted) > to.heldBp())
                .findFirst()
                .map(to -> moves + " in region " + to.region() + " to a failing target, a drained one or a sorry page")
                .or(() -> Optional.of(moves + ", and the others lack the capacity for them")
                        .filter(any -> !pin && situation.limits().overloads(published, wanted)));
    }

    private boolean missesFit(Plan without) {
        return limits.fit(situation.published(), without, situation.use()).part() == 1;
    }

    private boolean lackWorkingTargets(Plan without) {
        Predicate<Target> mayWork = to ->
                !to.sorryPage() && !to.verdict().state().fails() && !to.mayStillFail() && !hasErrorsDuringOutage(to);
        List<RegionId> regions = situation.regions().stream()
                .filter(region -> !in(region).isEmpty())
                .filter(region -> new Destinations(situation, region, Refused.NOTHING)
                                .ranked(mayWork)
                                .isEmpty()
                        || situation.targets(region).anyMatch(to -> unfit(to) && to.shareIn(without) > to.heldBp()))
                .toList();
        regions.forEach(region -> noteWait(region, "until another target works"));
        return !regions.isEmpty();
    }

    /** Whether users are probably better off on the removed CDN. */
    private static boolean unfit(Target to) {
        return to.unhealthy()
                || to.mayStillFail()
                || to.hasManyErrors()
                || (to.faults().errorsSince().isPresent() && !anyWasFailing(to.situation(), to.region()))
                || (to.drained() && !to.lastResort());
    }

    /** Whether a removed CDN of the region had a failing verdict when it was last probed. */
    private static boolean anyWasFailing(Situation situation, RegionId region) {
        return situation.removed(situation.published().in(region)).stream()
                .anyMatch(cdn ->
                        situation.target(region, cdn).faults().failingSince().isPresent());
    }

    /** Such a target may count as usable only because the one that is down is worse. The failover decides whether it gets users. */
    private boolean hasErrorsDuringOutage(Target to) {
        return to.failsPartly()
                && situation.probed(to.region()).anyMatch(other -> other.unhealthy() && other.heldBp() > 0);
    }

    /** A sorry page does not count as room. */
    private boolean lackRoom(Plan without, boolean countMisses) {
        boolean full = limits.overloads(situation.published(), without)
                || situation.allTargets().stream().anyMatch(to -> to.sorryPage() && to.shareIn(without) > to.heldBp());
        if (!full && (!countMisses || missesFit(without))) {
            return false;
        }
        String room = full ? "the others have capacity for it" : "the origin can carry the cache misses";
        situation.regions().forEach(region -> noteWait(region, "until " + room + ", or a pin moves its users"));
        return true;
    }

    /** A write for these users alone, once {@link #delay} allows it. It waits until the targets have been probed and have capacity. */
    Optional<Proposal> leave(Plan without) {
        boolean roomMayGrow =
                situation.probedInAllRegions().anyMatch(to -> !to.healthy() || !to.rested() || to.drained());
        if (awaitVerdict() || lackRoom(without, roomMayGrow) || justRecovered(without)) {
            return Optional.empty();
        }
        if (!missesFit(without)) {
            for (RegionId region : situation.regions()) {
                in(region)
                        .forEach(cdn -> notes.accept(
                                region,
                                "all users leave " + cdn
                                        + " at once: with weight 0, they would leave as limits allow"));
            }
        }
        return Proposal.of(situation, Why.REBALANCE, situation.published(), without, false);
    }

    /** Whether they would leave a working CDN for one whose outage has just ended. After a relapse, they could not come back. */
    private boolean justRecovered(Plan without) {
        List<Target> early = situation.allTargets().stream()
                .filter(to -> to.edge() && to.usable() && to.shareIn(without) > to.heldBp())
                .filter(to -> !to.rested()
                        && !to.returns().worksAgain()
                        && !to.returns().outageLongOver())
                .filter(to -> !anyWasFailing(situation, to.region()))
                .toList();
        early.forEach(to -> noteWait(
                to.region(), "until " + to + " has worked for " + ReturnConditions.WORSE_AFTER.toMinutes() + " min"));
        return !early.isEmpty();
    }

    /** A region without any reports does not delay the others. */
    private boolean awaitVerdict() {
        Predicate<RegionId> silent =
                region -> situation.probed(region).allMatch(target -> target.is(Verdict.State.UNKNOWN));
        boolean allSilent = situation.regions().stream().allMatch(silent);
        List<Target> unknown = situation.regions().stream()
                .filter(region -> allSilent || !silent.test(region))
                .flatMap(region -> situation.withoutVerdict(region).stream())
                .toList();
        unknown.forEach(target -> noteWait(target.region(), "until " + target + " has a verdict"));
        return !unknown.isEmpty();
    }

    private void noteWait(RegionId region, String until) {
        List<CdnId> removed = in(region);
        notes.accept(
                region,
                (removed.isEmpty() ? "waiting " : removed.getFirst() + " is no longer a target, but keeps its share ")
                        + until);
    }
}

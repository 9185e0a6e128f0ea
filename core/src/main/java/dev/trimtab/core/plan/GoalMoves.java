package dev.trimtab.core.plan;

import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.Departures.Recovered;
import dev.trimtab.core.plan.Planner.Proposal;
import dev.trimtab.core.plan.Planner.Refused;
import dev.trimtab.core.spec.FailbackSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Moves towards the {@link GoalShares} that are not urgent: for new weights and limits, returns, and users of CDNs that are no
 * longer targets. Small ones wait, so that few writes are needed.
 */
final class GoalMoves {
    /** A return that a limit shortens waits for room for this much. */
    static final int MORE_BP = 500;

    /** Where a limit cuts shares, they follow demand and cache hit ratio only when they change by this much. */
    private static final int CHANGE_MIN_BP = 250;

    /** Differences by rounding are no reason for a write. */
    private static final int ROUNDING_BP = 10;

    private final Situation situation;
    private final CapacityLimits limits;
    private final ReturnConditions returns;
    private final BiConsumer<RegionId, String> notes;
    private @Nullable GoalShares goal;

    /** @param notes told what limits or delays the moves */
    GoalMoves(Situation situation, CapacityLimits limits, BiConsumer<RegionId, String> notes) {
        this.situation = situation;
        this.limits = limits;
        this.returns = new ReturnConditions(situation);
        this.notes = notes;
    }

    private GoalShares goal() {
        if (goal == null) {
            goal = GoalShares.of(situation, withoutRemoved(Refused.NOTHING));
        }
        return goal;
    }

    // ---- weights and limits

    Optional<Proposal> rebalanced(Refused refused) {
        Plan same = situation.published();
        Plan without = withoutRemoved(refused);
        if (!without.sameSharesAs(same)) {
            return removed(same, without);
        }
        // While users of a target are away, the shares of the others follow with its return. It may have too many
        // itself: after a pin.
        boolean returning = returning();
        Plan byWeight = goal().from(
                        same,
                        Shares.WHOLE,
                        (region, cdn) -> refused.refuses(region, cdn) || returning
                                ? 0
                                : Math.min(mayGain(region, cdn), trustedBp(region, cdn)),
                        (region, cdn) -> mayLeave(region, cdn) && !(situation.in(region, cdn) && away(region)));
        noteSignals();
        double part = part(same, byWeight);
        Plan weighted = same.toward(byWeight, part);
        boolean limited = part < 1
                || !limits.exceeded(weighted).isEmpty()
                || goal().limited()
                || !situation.signals().equals(LoadSignals.NONE);
        Predicate<Plan> worthAWrite = plan -> same.shares().keySet().stream()
                .anyMatch(region -> !small(region, same.in(region), plan.in(region), limited));
        Plan allowed = relieved(refused, weighted, Recovered.ALLOWED);
        Plan offered = failback().mode() == FailbackSpec.Mode.MANUAL
                ? same.inWholeParts(relieved(refused, weighted, Recovered.IF_APPROVED))
                : allowed;
        boolean asks = !worthAWrite.test(allowed) && worthAWrite.test(offered);
        Plan plan = asks ? offered : allowed;
        for (CapacityLimits.Limit limit : limits.exceeded(same)) {
            for (RegionId region : limit.regions()) {
                if (plan.in(region).of(limit.cdn()) < same.in(region).of(limit.cdn())) {
                    notes.accept(
                            region,
                            limit.cdn() + " had more users than it can serve: " + limit
                                    + (asks ? ReturnConditions.ASKS_FIRST : ""));
                }
            }
        }
        return worthAWrite.test(plan) ? Proposal.of(situation, Why.REBALANCE, same, plan, asks) : Optional.empty();
    }

    /**
     * The largest share that a rebalancing gives a target now. A return has proven only the configured share. So while another
     * failure would be a relapse, it gets the users of targets that are out in steps, too.
     */
    private int trustedBp(RegionId region, CdnId cdn) {
        if (situation.targetStates().allIn()
                || situation.division() == ShareDivision.ONE_OF
                || !situation.standing(region, cdn).relapses().justBack(failback(), situation.now())) {
            return Shares.WHOLE;
        }
        boolean pauses = situation
                .changed()
                .filter(last -> returns.justStepped(last.at()))
                .isPresent();
        int step = pauses ? 0 : failback().stepMaxBp();
        return Math.max(situation.configuredBp(region, cdn), situation.publishedBp(region, cdn) + step);
    }

    /** Notes the targets in use that signals keep from getting more users. */
    private void noteSignals() {
        situation
                .cdns()
                .forEach(cdn -> SignalGate.holds(situation, cdn)
                        .ifPresent(why -> situation.regions().stream()
                                .filter(region -> inUse(region, cdn)
                                        && !stranded(region)
                                        && goal().plan().in(region).of(cdn)
                                                > situation.publishedBp(region, cdn) + ROUNDING_BP)
                                .forEach(region -> notes.accept(region, cdn + " gets no more users because " + why))));
    }

    /** Whether there is a target to which users may come back later. */
    private boolean away(RegionId region) {
        return situation
                .cdns()
                .anyMatch(cdn -> !situation.sorryPage(cdn)
                        && !situation.in(region, cdn)
                        && !situation.ending(cdn)
                        && situation.verdict(region, cdn).state() != Verdict.State.UNHEALTHY);
    }

    /** Targets above their limits give up as many users as they must, as far as others have room for them. */
    private Plan relieved(Refused refused, Plan plan, Recovered recovered) {
        List<CapacityLimits.Limit> exceeded = limits.exceeded(plan);
        Refused full = refused;
        for (CapacityLimits.Limit limit : exceeded) {
            full = full.with(limit);
        }
        Plan best = plan;
        for (int more = situation.division() == ShareDivision.ONE_OF ? 10 : 0;
                more <= 10 && excess(exceeded, best) > 0;
                more++) {
            TreeMap<TargetStates.Key, Allocation.Users> leaving = new TreeMap<>();
            for (CapacityLimits.Limit limit : exceeded) {
                double part = Math.min(1, limits.excess(limit, plan) + more / 10.0);
                for (RegionId region : limit.regions()) {
                    int users = (int) Math.ceil(plan.in(region).of(limit.cdn()) * part);
                    leaving.merge(
                            new TargetStates.Key(region, limit.cdn()),
                            new Allocation.Users(
                                    region, Optional.of(limit.cdn()), users, elsewhere(full, region, limit, recovered)),
                            (one, other) -> one.bp() > other.bp() ? one : other);
                }
            }
            Allocation allocation = new Allocation(situation, limits, plan);
            allocation.move(List.copyOf(leaving.values()));
            Plan next = allocation.plan();
            if (excess(exceeded, next) < excess(exceeded, best)) {
                best = next;
            }
        }
        return best;
    }

    private double excess(List<CapacityLimits.Limit> exceeded, Plan plan) {
        return exceeded.stream()
                .mapToDouble(limit -> limits.excess(limit, plan))
                .sum();
    }

    /** Whether a difference from the weights is too small for a write of its own. */
    private boolean small(RegionId region, Shares before, Shares after, boolean limited) {
        int least = limited ? Math.min(CHANGE_MIN_BP, failback().stepMaxBp()) : ROUNDING_BP;
        return before.equals(after)
                || (limited && situation.justChanged(Why.REBALANCE))
                || (before.movedTo(after) < least
                        && before.bp().keySet().equals(after.bp().keySet())
                        && situation
                                .name()
                                .configuredShares(region)
                                .filter(after::equals)
                                .isEmpty());
    }

    /** Whether a return is under way in any region. Its next step also brings the other shares to their weights: one write, not two. */
    private boolean returning() {
        Duration soon = failback().stepEvery().multipliedBy(2);
        return situation.targetStates().byRegionAndCdn().values().stream()
                .anyMatch(standing -> standing.state() instanceof TargetState.Returning under
                        && situation.now().isBefore(under.steppedAt().plus(soon)));
    }

    /** The largest share of a target without a return. A standby gets more only in a failover. */
    private int mayGain(RegionId region, CdnId cdn) {
        if (!inUse(region, cdn) || (SignalGate.holds(situation, cdn).isPresent() && !stranded(region))) {
            return 0;
        }
        return situation.weight(region, cdn) > 0
                ? Shares.WHOLE
                : situation.cdn(cdn).warmBp();
    }

    /**
     * Whether users are on an origin or a standby although no target has failed, as after a drill. They leave whatever the signals
     * say: the same signals may have stopped the drill.
     */
    private boolean stranded(RegionId region) {
        return situation
                        .cdns()
                        .allMatch(cdn -> situation.sorryPage(cdn)
                                || situation.weight(region, cdn) == 0
                                || situation.in(region, cdn))
                && situation
                        .cdns()
                        .anyMatch(cdn -> situation.weight(region, cdn) == 0
                                && situation.publishedBp(region, cdn)
                                        > situation.cdn(cdn).warmBp());
    }

    private boolean inUse(RegionId region, CdnId cdn) {
        return situation.in(region, cdn) && healthy(region, cdn);
    }

    private boolean healthy(RegionId region, CdnId cdn) {
        return situation.verdict(region, cdn).state() == Verdict.State.HEALTHY;
    }

    private boolean mayLeave(RegionId region, CdnId cdn) {
        return situation.verdict(region, cdn).state().usable();
    }

    // ---- CDNs that are no longer targets

    /**
     * The published shares, in which users of CDNs that are no longer targets go to others. No plan can contain such a CDN, so
     * these users go with the next write of the name.
     */
    Plan withoutRemoved(Refused refused) {
        Plan current = situation.published();
        List<Allocation.Users> all = new ArrayList<>();
        current.shares()
                .forEach((region, shares) -> situation
                        .removed(shares)
                        .forEach(cdn -> all.add(new Allocation.Users(
                                region, Optional.of(cdn), shares.of(cdn), forRemoved(region, refused)))));
        if (all.isEmpty()) {
            return current;
        }
        Allocation allocation = new Allocation(situation, limits, current);
        List<Allocation.Users> left =
                allocation.moveWithRoom(all, (region, limit) -> elsewhere(refused, region, limit, Recovered.ALLOWED));
        // Cold caches load an origin for some time. That is better than a CDN without capacity.
        Allocation direct = allocation.with(CapacityLimits.Use.DIRECT);
        direct.force(direct.move(left), new TreeMap<>());
        return direct.plan();
    }

    /** These users cannot stay. So a target or region that is refused still comes before targets that fail. */
    private List<List<CdnId>> forRemoved(RegionId region, Refused refused) {
        Departures all = new Departures(situation, region, cdn -> false);
        List<List<CdnId>> allowed = new Departures(situation, region, cdn -> refused.refuses(region, cdn)).forRemoved();
        List<List<CdnId>> to = allowed.isEmpty() ? all.forRemoved() : allowed;
        return to.isEmpty() ? List.of(all.whenAllFail()) : to;
    }

    /**
     * The users of CDNs that are no longer targets leave when all others have been probed and have capacity, and when another
     * one works in each region: they may be on the last one that does. A region without any reports does not delay this, nor
     * does capacity that will never be there.
     */
    private Optional<Proposal> removed(Plan same, Plan without) {
        List<RegionId> silent =
                situation.regions().stream().filter(this::withoutReports).toList();
        boolean waits = false;
        for (RegionId region : situation.regions()) {
            boolean reports = !silent.contains(region)
                    || silent.size() == situation.regions().size();
            Optional<CdnId> unknown = reports ? situation.withoutVerdict(region) : Optional.empty();
            unknown.ifPresent(cdn -> noteRemoved(same, region, "until " + cdn + " has a verdict"));
            boolean last = reports
                    && !situation.removed(same.in(region)).isEmpty()
                    && new Departures(situation, region, cdn -> false)
                            .forRemoved()
                            .isEmpty();
            if (last) {
                noteRemoved(same, region, "until another target works");
            }
            waits |= unknown.isPresent() || last;
        }
        if (waits) {
            return Optional.empty();
        }
        if (part(same, without) < 1
                && situation.regions().stream().anyMatch(this::hasTrouble)
                && GoalShares.repaired(gatesMayOpen() ? situation.withOpenGates() : situation, without)
                        .enough()) {
            situation.regions().forEach(region -> noteRemoved(same, region, "until the others have capacity for it"));
            return Optional.empty();
        }
        return Proposal.of(situation, Why.REBALANCE, same, without, false);
    }

    /** Whether there may be more room later. */
    private boolean hasTrouble(RegionId region) {
        return situation
                .cdns()
                .anyMatch(cdn -> !situation.sorryPage(cdn)
                        && (!healthy(region, cdn)
                                || !situation.rested(region, cdn)
                                || situation.drain(region, cdn).isPresent()));
    }

    private void noteRemoved(Plan same, RegionId region, String until) {
        List<CdnId> removed = situation.removed(same.in(region));
        notes.accept(
                region,
                (removed.isEmpty() ? "waiting " : removed.getFirst() + " is no longer a target, but keeps its share ")
                        + until);
    }

    private boolean withoutReports(RegionId region) {
        return situation
                .cdns()
                .allMatch(cdn -> situation.sorryPage(cdn)
                        || situation.verdict(region, cdn).state() == Verdict.State.UNKNOWN);
    }

    private boolean gatesMayOpen() {
        return situation.gates().values().stream()
                .noneMatch(gate -> gate instanceof OriginGate.Closed closed
                        && closed.refusal().isPresent());
    }

    // ---- returns

    Optional<Proposal> returned(Refused refused) {
        // With manual failback, a return that an operator approved does not wait for the approval of another one.
        SortedMap<TargetStates.Key, Integer> begun = steps(refused, false);
        boolean manual = failback().mode() == FailbackSpec.Mode.MANUAL;
        SortedMap<TargetStates.Key, Integer> steps = manual && !begun.isEmpty() ? begun : steps(refused, true);
        if (steps.isEmpty()) {
            return Optional.empty();
        }
        // A full CDN gives up users in one region before it gets others back in the next that shares its capacity.
        for (CapacityLimits.Limit limit : limits.exceeded(situation.published())) {
            Set<TargetStates.Key> held = limit.regions().stream()
                    .map(region -> new TargetStates.Key(region, limit.cdn()))
                    .filter(key -> steps.containsKey(key))
                    .collect(Collectors.toSet());
            if (!held.isEmpty()) {
                return withoutFull(refused, limit, held);
            }
        }
        boolean begins = steps.keySet().stream()
                .anyMatch(key -> !(situation.state(key.region(), key.cdn()) instanceof TargetState.Returning));
        Plan base = withoutRemoved(refused);
        Plan next = goal().from(
                        base,
                        situation.division() == ShareDivision.ONE_OF
                                ? Shares.WHOLE
                                : situation.name().limits().returnPerChangeBp(),
                        (region, cdn) -> refused.refuses(region, cdn)
                                ? 0
                                : steps.getOrDefault(new TargetStates.Key(region, cdn), mayGain(region, cdn)),
                        this::mayLeave);
        int most = base.moved(next);
        CapacityLimits.Fit fit = limits.fit(
                base,
                next,
                most <= CapacityLimits.TRICKLE_BP ? CapacityLimits.Use.HEADROOM : CapacityLimits.Use.NORMAL);
        Optional<CapacityLimits.Limit> full = begins ? full(base, steps.keySet()) : Optional.empty();
        double part = full.isPresent() ? 0 : returnedPart(most, fit.part());
        if (part == 0) {
            return full.or(fit::by).flatMap(by -> withoutFull(refused, by, steps.keySet()));
        }
        Plan plan = base.toward(next, part);
        int waiting = waiting(base);
        if (waiting > 0 && waiting(plan) > waiting - MORE_BP) {
            steps.keySet()
                    .forEach(key -> notes.accept(
                            key.region(), "a return waits until users have left a failing target or a sorry page"));
            return Optional.empty();
        }
        steps.keySet()
                .forEach(key -> notes.accept(
                        key.region(),
                        key.cdn() + " returns in steps, this step to "
                                + Shares.percent(plan.in(key.region()).of(key.cdn())) + " of "
                                + Shares.percent(goal().plan().in(key.region()).of(key.cdn()))
                                + (begins && manual ? ReturnConditions.ASKS_FIRST : "")));
        return Proposal.of(situation, Why.RETURN, base, plan, begins);
    }

    /** A return begins only if more than its first step has room; otherwise the limit that allows too little. */
    private Optional<CapacityLimits.Limit> full(Plan base, Set<TargetStates.Key> returning) {
        Plan whole = goal().from(
                        base,
                        Shares.WHOLE,
                        (region, cdn) -> returning.contains(new TargetStates.Key(region, cdn)) ? Shares.WHOLE : 0,
                        this::mayLeave);
        int most = base.moved(whole);
        CapacityLimits.Fit fit = limits.fit(base, whole, CapacityLimits.Use.DIRECT);
        return fit.by().filter(by -> most * fit.part() < MORE_BP);
    }

    /** Which part of a step may be taken: not a small one because of a capacity. */
    private double returnedPart(int most, double fits) {
        boolean small =
                most * fits < Math.min(MORE_BP, situation.name().limits().returnPerChangeBp());
        return fits < 1 && (small || situation.division() == ShareDivision.ONE_OF) ? 0 : fits;
    }

    /** How many users would have to stay on a failing target or a sorry page for lack of room, in basis points of all regions. */
    private int waiting(Plan plan) {
        Situation after = situation.after(plan);
        List<Allocation.Users> leaving = new ArrayList<>();
        for (RegionId region : situation.regions()) {
            if (situation.pin(region).isEmpty()) {
                new Departures(after, region, cdn -> false)
                        .failovers()
                        .forEach(departure -> leaving.add(departure.users()));
            }
        }
        leaving.removeIf(users -> users.to().isEmpty());
        return new Allocation(after, limits, plan)
                .move(leaving).stream().mapToInt(Allocation.Users::bp).sum();
    }

    /** The returns without more users for a full target: they may free the room that it needs. */
    private Optional<Proposal> withoutFull(
            Refused refused, CapacityLimits.Limit full, Set<TargetStates.Key> returning) {
        Refused rest = refused.with(full);
        Optional<Proposal> others = rest.equals(refused) ? Optional.empty() : returned(rest);
        returning.forEach(key -> notes.accept(key.region(), "a return waits for " + full));
        return others;
    }

    /** The next share of each target that may take users back now. */
    private SortedMap<TargetStates.Key, Integer> steps(Refused refused, boolean begin) {
        TreeMap<TargetStates.Key, Integer> steps = new TreeMap<>();
        for (RegionId region : situation.regions()) {
            situation
                    .cdns()
                    .filter(cdn -> !refused.refuses(region, cdn) && returns.mayGrow(region, cdn, begin))
                    .forEach(cdn -> {
                        if (goal().plan().in(region).of(cdn) > situation.publishedBp(region, cdn)) {
                            steps.put(new TargetStates.Key(region, cdn), step(region, cdn));
                        } else if (begin && goal().limited() && !complete(region, cdn)) {
                            notes.accept(region, "a return waits until " + cdn + " has capacity left");
                        }
                    });
        }
        return steps;
    }

    private int step(RegionId region, CdnId cdn) {
        if (situation.division() == ShareDivision.ONE_OF) {
            return Shares.WHOLE;
        }
        int held = situation.publishedBp(region, cdn);
        boolean first = situation.state(region, cdn) instanceof TargetState.Out
                && held < failback().firstStepBp();
        return first ? failback().firstStepBp() : held + failback().stepMaxBp();
    }

    /** Whether a target that users left has its full share again. The rest would follow at once, without steps. */
    boolean complete(RegionId region, CdnId cdn) {
        int held = situation.publishedBp(region, cdn);
        // A target with weight has no goal while others use all of its capacity.
        boolean back = held > 0 || situation.weight(region, cdn) == 0 || situation.division() == ShareDivision.ONE_OF;
        return back && held + ROUNDING_BP >= goal().plan().in(region).of(cdn);
    }

    // ---- room for others

    /** Where users of a full target may go. */
    List<List<CdnId>> elsewhere(Refused refused, RegionId region, CapacityLimits.Limit full, Recovered recovered) {
        boolean stay = situation.pin(region).isPresent()
                || refused.regions().contains(region)
                || !situation.verdict(region, full.cdn()).state().usable();
        return stay
                ? List.of()
                : new Departures(situation, region, cdn -> refused.refuses(region, cdn))
                        .insteadOf(full.cdn(), recovered);
    }

    /** Which part of a move the capacities allow. */
    private double part(Plan from, Plan to) {
        double part = limits.fit(from, to, situation.use()).part();
        return part < 1 && situation.division() == ShareDivision.ONE_OF ? 0 : part;
    }

    private FailbackSpec failback() {
        return situation.name().failback();
    }
}

package dev.trimtab.core.plan;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Proposes moves of users, for one {@link Why} at a time. A proposal starts from the published shares and contains only what
 * its reason asks for, as far as there is room: what is held for one reason neither delays nor accompanies the moves for
 * another. The same situation always gives the same proposal.
 */
public final class Planner {

    private static final Set<Why> CAN_WAIT = Set.of(Why.RELIEF, Why.REBALANCE, Why.RETURN);

    private final Optional<PinSplit> split;
    /** In which each region has one answer, where a provider can only hold one. */
    private final Situation situation;

    private final CapacityLimits limits;
    private final Goals goals;
    private final RemovedCdns removed;
    private final SortedMap<RegionId, List<String>> notes = new TreeMap<>();

    public Planner(Situation given) {
        this.split = PinSplit.of(given);
        this.situation = split.map(PinSplit::situation).orElse(given);
        this.limits = situation.limits();
        this.goals = new Goals(situation, limits);
        this.removed = new RemovedCdns(situation, limits, this::note);
    }

    /**
     * What a plan must leave out, mostly because a safety rule holds it.
     *
     * @param regions that stay as they are
     * @param targets that get no more users and have no {@link Departures}
     * @param shortening rules up to whose limits users may move
     */
    public record Refused(Set<RegionId> regions, Set<TargetStates.Key> targets, List<SafetyRuleSpec> shortening) {
        public static final Refused NOTHING = new Refused(Set.of(), Set.of(), List.of());

        boolean refuses(Target target) {
            return regions.contains(target.region()) || targets.contains(target.key());
        }

        public Refused with(RegionId region) {
            Set<RegionId> more = new HashSet<>(regions);
            more.add(region);
            return new Refused(Set.copyOf(more), targets, shortening);
        }

        public Refused with(RegionId region, List<CdnId> cdns) {
            Set<TargetStates.Key> more = new HashSet<>(targets);
            cdns.forEach(cdn -> more.add(new TargetStates.Key(region, cdn)));
            return new Refused(regions, Set.copyOf(more), shortening);
        }

        public Refused beyond(List<SafetyRuleSpec> rules) {
            return new Refused(regions, targets, rules);
        }

        /** Also refuses full targets, in the regions that share these limits. */
        Refused withFull(List<CapacityLimits.Limit> limits) {
            Set<TargetStates.Key> more = new HashSet<>(targets);
            limits.forEach(full ->
                    full.regions().forEach(region -> more.add(new TargetStates.Key(region, full.cdn()))));
            return new Refused(regions, Set.copyOf(more), shortening);
        }
    }

    /**
     * Moves for one reason.
     *
     * @param base the shares before the moves, without CDNs that are no longer targets
     * @param plan the shares after them
     * @param begins whether a return begins that an operator may want to approve
     * @param paused regions in which the next part of a limited move should wait, so that few writes are needed
     */
    public record Proposal(Why why, Optional<Plan> base, Plan plan, boolean begins, Set<RegionId> paused) {
        /** Empty when no share changes. Where a provider holds one answer and some users leave, all go to the same target. */
        static Optional<Proposal> of(Situation situation, Why why, Plan base, Plan moved, boolean begins) {
            TreeMap<RegionId, Shares> shares = new TreeMap<>(moved.shares());
            if (situation.oneAnswer()) {
                shares.replaceAll((region, split) -> split.bp().keySet().stream()
                        .filter(cdn -> !situation.pinned(region)
                                && split.of(cdn) > base.in(region).of(cdn))
                        .findFirst()
                        .map(gains -> Shares.inProportion(Map.of(gains, 1L)))
                        .orElse(split));
            }
            Plan plan = new Plan(moved.name(), shares, moved.reasons());
            return plan.sameSharesAs(base)
                    ? Optional.empty()
                    : Optional.of(new Proposal(why, Optional.of(base), plan, begins, Set.of()));
        }

        Proposal withPaused(Set<RegionId> regions) {
            return new Proposal(why, base, plan, begins, regions);
        }

        Proposal beginningReturn() {
            return new Proposal(why, base, plan, true, paused);
        }

        /** Whether users move in a region that does not pause. */
        boolean movesNow() {
            return !paused.containsAll(regions());
        }

        /**
         * An earlier offer instead of these moves, if a limit that drifts may explain the difference: it is less than one of the parts
         * in which such moves are offered. The offer must still fit the capacities; safety rules judge its cache misses.
         */
        public Optional<Proposal> offerIfClose(Plan offer, CapacityLimits limits) {
            return base.filter(from -> limits.nearDriftingLimit(plan)
                            && !offer.sameSharesAs(plan)
                            && offer.moved(plan) < Goals.MORE_BP - Goals.ROUNDING_BP
                            && offer.movesLike(plan, from)
                            && !limits.overloads(from, offer))
                    .map(from -> new Proposal(why, base, offer, begins, paused));
        }

        /** The same moves in one region only. */
        public Proposal in(RegionId region) {
            return new Proposal(why, base, base.orElseThrow().with(region, plan.in(region)), begins, paused);
        }

        /** Only the users who leave or reach one CDN there. */
        public Proposal in(RegionId region, CdnId cdn) {
            int gain = gainBp(region, cdn);
            Map<CdnId, Long> others = (gain > 0 ? losing(region) : gaining(region))
                    .stream().collect(Collectors.toMap(other -> other, other ->
                            (long) Math.abs(gainBp(region, other))));
            TreeMap<CdnId, Integer> shares =
                    new TreeMap<>(base.orElseThrow().in(region).bp());
            shares.merge(cdn, gain, Integer::sum);
            Shares.apportion(Math.abs(gain), others)
                    .forEach((other, bp) -> shares.merge(other, gain > 0 ? -bp : bp, Integer::sum));
            return new Proposal(why, base, base.orElseThrow().with(region, new Shares(shares)), begins, paused);
        }

        public List<CdnId> gaining(RegionId region) {
            return plan.in(region).bp().keySet().stream()
                    .filter(cdn -> gainBp(region, cdn) > 0)
                    .toList();
        }

        public List<CdnId> losing(RegionId region) {
            return base.orElseThrow().in(region).bp().keySet().stream()
                    .filter(cdn -> gainBp(region, cdn) < 0)
                    .toList();
        }

        private int gainBp(RegionId region, CdnId cdn) {
            return plan.in(region).of(cdn) - base.orElseThrow().in(region).of(cdn);
        }

        /** The regions whose shares change. */
        public List<RegionId> regions() {
            return plan.shares().keySet().stream()
                    .filter(region -> base.filter(before -> before.in(region).equals(plan.in(region)))
                            .isEmpty())
                    .toList();
        }
    }

    /**
     * What a failover would do with the users of one target, if capacities and safety rules allowed everything.
     *
     * @param to where they would go
     * @param stays why they would stay; empty when they may go, or the target does not fail
     */
    public record Failover(List<CdnId> to, Optional<String> stays) {
        public static Failover of(Situation situation, RegionId region, CdnId from) {
            if (situation.name().target(from).isEmpty()) {
                return RemovedCdns.failover(situation, region);
            }
            return new Failovers(situation, region, Refused.NOTHING)
                    .from(situation.target(region, from))
                    .map(departure -> new Failover(departure.users().to().cdns(), departure.stays()))
                    .orElse(new Failover(List.of(), Optional.empty()));
        }
    }

    /** The moves that this reason asks for; empty when there are none. */
    public Optional<Proposal> propose(Why why, Refused refused) {
        notes.clear();
        if ((why == Why.FIRST) != situation.current().isEmpty()) {
            return Optional.empty();
        }
        if (CAN_WAIT.contains(why) && removed.haveUsers() && removed.delay(why, goals.base(refused))) {
            return Optional.empty();
        }
        if (why == Why.REBALANCE && removed.frozenInRemovedRegions()) {
            return ofRemovedRegions(why, refused);
        }
        Optional<Proposal> proposed = switch (why) {
            case FIRST -> first(refused);
            case FAILOVER, RELIEF -> leave(why, refused);
            case OPERATOR -> operators(refused);

            case REBALANCE -> rebalancing(refused);
            case RETURN -> new ReturnSteps(situation, limits, goals, this::note).propose(refused);
        };
        return split.isPresent()
                ? proposed.map(split.get()::fromPublishedShares)
                : proposed.or(() -> ofRemovedRegions(why, refused));
    }

    /** See {@link Goals#base}. */
    public Plan base() {
        return goals.base(Refused.NOTHING);
    }

    /** What limits the last proposal, or why there is none, by region. */
    public SortedMap<RegionId, List<String>> notes() {
        return notes;
    }

    private void note(RegionId region, String text) {
        notes.computeIfAbsent(region, added -> new ArrayList<>()).add(text);
    }

    private Optional<Proposal> rebalancing(Refused refused) {
        Optional<Proposal> moves = removed.haveUsers()
                ? removed.leave(goals.base(refused))
                : new Rebalancing(situation, limits, goals, this::note).propose(refused);
        return moves.or(() -> split.flatMap(pinned -> pinned.end(refused, this::note)))
                .or(() -> roomForDrains(refused));
    }

    /** In mode recommend, a drain moves only its own users. If others must make room for them, an operator approves that as a rebalancing. */
    private Optional<Proposal> roomForDrains(Refused refused) {
        if (!situation.unfrozenIn(Automation.RECOMMEND) || removed.haveUsers() || split.isPresent()) {
            return Optional.empty();
        }
        return leave(Why.OPERATOR, refused, /* movesOthers= */ true)
                .filter(moves -> situation.allTargets().stream()
                        .anyMatch(from -> !from.drained() && from.shareIn(moves.plan()) < from.heldBp()))
                .map(moves -> new Proposal(Why.REBALANCE, moves.base(), moves.plan(), false, moves.paused()));
    }

    private Optional<Proposal> ofRemovedRegions(Why why, Refused refused) {
        return refused.equals(Refused.NOTHING)
                ? new RemovedRegions(situation, this::note).propose(why)
                : Optional.empty();
    }

    // ---- the first plan

    private Optional<Proposal> first(Refused refused) {
        TreeMap<RegionId, SortedMap<CdnId, Integer>> start = new TreeMap<>();
        boolean pinned = true;
        for (RegionId region : situation.regions()) {
            if (situation.pin(region).isPresent()) {
                start.put(region, situation.pin(region).get().shares().bp());
                continue;
            }
            start.put(region, Collections.emptySortedMap());
            pinned = false;
            Optional<Target> unknown = situation.withoutVerdict(region);
            if (unknown.isPresent()) {
                note(
                        region,
                        "waiting for a verdict on " + unknown.get() + ": "
                                + unknown.get().verdict().reason());
            } else if (GoalShares.takers(situation, region, refused).isEmpty()) {
                note(
                        region,
                        anyWorks(region)
                                ? "every target that works is drained, excluded or ends"
                                : "no target is known to work");
            }
        }
        return notes.isEmpty()
                ? Optional.of(new Proposal(
                        pinned ? Why.OPERATOR : Why.FIRST,
                        Optional.empty(),
                        GoalShares.byWeight(situation, start, situation.use(), refused, none -> 0, this::note)
                                .plan(),
                        false,
                        Set.of()))
                : Optional.empty();
    }

    /** Whether a first plan waits in some region although a target works there, because none may take users. */
    public boolean onlyExcludedWork() {
        return situation.regions().stream()
                .anyMatch(region -> !situation.pinned(region)
                        && anyWorks(region)
                        && GoalShares.takers(situation, region, Refused.NOTHING).isEmpty());
    }

    private boolean anyWorks(RegionId region) {
        return situation.probed(region).anyMatch(Target::usable);
    }

    // ---- users who leave a target

    private Optional<Proposal> leave(Why why, Refused refused) {
        return leave(why, refused, situation.unfrozenIn(Automation.AUTO));
    }

    private Optional<Proposal> leave(Why why, Refused refused, boolean movesOthers) {
        List<Departures.Departure> leaving = new ArrayList<>();
        for (Departures.Departure departure : Departures.of(why, situation, refused)) {
            departure.stays().ifPresent(text -> note(departure.users().region(), text));
            leaving.add(split.isPresent() ? split.get().joiningOthers(departure) : departure);
        }
        return leaving.isEmpty()
                ? Optional.empty()
                : new DepartureSteps(why, movesOthers, situation, limits, goals, this::note).propose(leaving, refused);
    }

    private Optional<Proposal> operators(Refused refused) {
        Optional<Proposal> drained = leave(Why.OPERATOR, refused);
        Plan base = goals.base(refused);
        Plan plan = drained.map(Proposal::plan).orElse(base);
        for (RegionId region : situation.regions()) {
            Optional<Shares> pinned = situation.writablePin(region).map(Intervention.Pin::shares);
            if (pinned.isPresent() && !refused.regions().contains(region)) {
                plan = plan.with(region, pinned.get());
                // The pin moves the users of a removed CDN itself.
                base = base.with(region, situation.published().in(region));
            } else if (removed.drainedIn(region, refused)) {
                note(region, "an operator drains a CDN that is no longer a target");
                base = base.with(region, situation.published().in(region));
            }
        }
        return Proposal.of(situation, Why.OPERATOR, base, plan, false)
                .map(moves -> moves.withPaused(drained.map(Proposal::paused).orElse(Set.of())));
    }
}

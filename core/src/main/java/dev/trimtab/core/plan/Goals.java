package dev.trimtab.core.plan;

import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Planner.Refused;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The {@link GoalShares} of one situation, and how many users each target may gain on the way. Shared by {@link Rebalancing} and {@link ReturnSteps}. */
final class Goals {
    /** A return that a limit shortens waits for room for this much. */
    static final int MORE_BP = 500;

    /** Differences by rounding are no reason for a write. */
    static final int ROUNDING_BP = 10;

    static final String ASKS_FIRST = ", only with an operator's approval (failback mode manual)";

    private final Situation situation;
    private final CapacityLimits limits;
    private final StepLimits steps;
    private final RemovedCdns removed;
    private final Map<Refused, Plan> bases = new HashMap<>();
    private @Nullable GoalShares goal;

    Goals(Situation situation, CapacityLimits limits) {
        this.situation = situation;
        this.limits = limits;
        this.steps = situation.steps();
        this.removed = new RemovedCdns(situation, limits, (any, note) -> {});
    }

    static Goals of(Situation situation) {
        return new Goals(situation, situation.limits());
    }

    /** The shares from which moves start: the published ones, after the users of removed CDNs have left. */
    Plan base(Refused refused) {
        return bases.computeIfAbsent(refused, removed::emptied);
    }

    /** Calculated only when needed, because it is the costliest part of a decision. */
    GoalShares shares() {
        if (goal == null) {
            goal = GoalShares.of(situation, base(Refused.NOTHING), any -> false, List.of());
        }
        return goal;
    }

    /** The goal within these rules, without the targets that get no users for now. */
    GoalShares reachable(List<SafetyRuleSpec> rules) {
        return !rules.isEmpty() || situation.allTargets().stream().anyMatch(this::keepsShare)
                ? GoalShares.of(situation, base(Refused.NOTHING), this::keepsShare, rules)
                : shares();
    }

    /**
     * Limits for the steps away from ending CDNs. Where an edge can take all of these users, the others get no more than their goal:
     * a rebalancing would move them again. Users who get errors, and those on the last day, take any room.
     */
    CapacityLimits cappedAtFinalShares(CapacityLimits room, List<Users> leaving) {
        List<Target> capped = new ArrayList<>();
        for (Users users : leaving) {
            Target from = users.source();
            if (!from.ending() || from.lastDayBegun() || !from.healthy() || situation.oneAnswer()) {
                return room;
            }
            List<Target> first = users.to().best();
            if (first.stream().anyMatch(to -> limits.of(to).isEmpty() && takesDisplacedUsers(to))) {
                first.stream().filter(to -> !limits.of(to).isEmpty()).forEach(capped::add);
            }
        }
        if (capped.isEmpty()) {
            return room;
        }
        Plan end = reachable(List.of()).plan();
        CapacityLimits all = room;
        for (Target to : capped) {
            all = all.and(to, "final share", to.shareIn(end));
        }
        return all;
    }

    /**
     * Whether a target keeps its share for now: it works but gets no more users, or it fails and its failover waits. The others
     * divide the rest by weight.
     */
    private boolean keepsShare(Target target) {
        if (target.leaving()) {
            return !target.drained()
                    && target.heldBp() > 0
                    && Planner.Failover.of(target.situation(), target.region(), target.cdn())
                            .stays()
                            .isPresent();
        }
        return stoppedByRule(target)
                || stoppedByCapacity(target)
                || (target.in()
                        ? passedOver(target) && !hasSurplus(target)
                        : target.heldBp() < target.configuredBp()
                                && !target.returns().expected());
    }

    private boolean hasSurplus(Target target) {
        return target.heldBp() >= target.configuredBp() && aboveGoal(target);
    }

    private boolean aboveGoal(Target target) {
        return target.heldBp() > target.shareIn(shares().plan());
    }

    /** Whether a custom rule leaves no room for the next step of its return, while users wait on an origin or a standby. */
    private static boolean stoppedByRule(Target to) {
        return to.returning()
                && to.situation().anyStandsIn(to.region())
                && to.situation().spec().safetyRules().stream()
                        .anyMatch(rule -> rule.shortens()
                                && rule.cdn().equals(Optional.of(to.cdn()))
                                && to.heldBp() + MORE_BP > rule.limit());
    }

    /**
     * Whether an edge has no room for its own users, who wait on an origin although another edge could take them all. Another region's outage
     * may take that room for hours. A return counts only when it is overdue, because its next step may come with an exchange of users.
     */
    private boolean stoppedByCapacity(Target to) {
        return situation.originStandsIn(to.region())
                && to.edge()
                && to.heldBp() < to.configuredBp()
                && limits.full(to)
                && (to.in() || to.returns().stuck())
                && to.others().anyMatch(Goals::takesDisplacedUsers);
    }

    /** Whether a target in use cannot take the users of an origin or a standby, and the others can. */
    private static boolean passedOver(Target target) {
        Situation situation = target.situation();
        if (target.weight() == 0 || !situation.anyStandsIn(target.region())) {
            return false;
        }
        List<Target> others = target.others()
                .filter(other -> other.weight() > 0 && !other.leaving())
                .toList();
        if (othersEmptyOrigin(target, others)) {
            return true;
        }
        // See worseForDisplaced.
        boolean aloneWithErrors = anyAway(target)
                && TargetComparison.hasErrors(target.verdict())
                && others.stream().noneMatch(other -> TargetComparison.hasErrors(other.verdict()));
        boolean full =
                target.heldBp() < target.configuredBp() && situation.limits().full(target);
        return (!target.healthy() || aloneWithErrors || SignalGate.limitUnknown(target) || full)
                && !others.isEmpty()
                && others.stream()
                        .allMatch(other -> other.heldBp() >= other.configuredBp() && takesDisplacedUsers(other));
    }

    /** Users on an origin would wait as long as this target is degraded. So a limited or slow edge may take them, too. */
    private static boolean othersEmptyOrigin(Target target, List<Target> others) {
        return target.situation().originStandsIn(target.region())
                && target.returns().limitByHealthBp() == 0
                && others.stream()
                        .anyMatch(other -> other.returns().limitByHealthBp() > 0
                                && !other.showsErrors()
                                && other.canEmptyOrigins());
    }

    /** Whether an edge can take all users of origins and standbys. With a limit, it must still have room for its weight in every region. */
    private static boolean takesDisplacedUsers(Target to) {
        return to.readyForMore()
                && to.edge()
                && to.in()
                && !to.ending()
                && to.situation().limits().roomForShares(to, Goals::withDisplacedUsersBp);
    }

    private static int withDisplacedUsersBp(Target edge) {
        int displaced = edge.others()
                .filter(from -> from.standsIn() && !edge.leaving())
                .mapToInt(Target::heldBp)
                .sum();
        return Math.max(edge.configuredBp(), edge.heldBp() + displaced);
    }

    /**
     * The largest share that a target may get.
     *
     * @param why it gets no more; empty if that needs no explanation
     */
    record Cap(int bp, Optional<String> why) {
        static Cap at(int bp, String why) {
            return new Cap(bp, Optional.of(why));
        }

        Cap orLess(Cap other) {
            return other.bp < bp ? other : this;
        }
    }

    /** The cap of a target without a return. */
    Cap cap(Target to) {
        if (!to.in()) {
            return new Cap(0, Optional.empty());
        }
        if (to.healthy()) {
            return capIfHealthy(to);
        }
        Cap byHealth = new Cap(
                to.returns().limitByHealthBp(),
                Guard.when(to.usable(), () -> "it is degraded: " + to.verdict().reason()));
        return byHealth.bp == 0 ? byHealth : byHealth.orLess(capIfHealthy(to));
    }

    private Cap capIfHealthy(Target to) {
        Optional<String> waits = SignalGate.holds(to)
                .filter(why -> strandedBp(to) == 0)
                .or(to.returns()::localOutage)
                .or(() -> NewOutage.missingProof(to))
                .or(() -> leftElsewhereForSameErrors(to))
                .or(() -> needsMoreProbes(to).filter(any -> usersCanWait(to)));
        if (waits.isPresent()) {
            return new Cap(0, waits);
        }
        if (to.weight() == 0) {
            // A standby takes the users of an origin in steps.
            boolean relievesOrigin = to.edge() && situation.originStandsIn(to.region());
            Optional<String> pause = steps.pauseWhileDisplaced().filter(any -> relievesOrigin);
            return new Cap(relievesOrigin && pause.isEmpty() ? steps.nextBp(to) : to.warmBp(), pause);
        }
        // With one answer, any gain moves all users.
        Cap most = worseForDisplaced(to)
                ? Cap.at(
                        situation.oneAnswer() ? 0 : to.configuredBp(),
                        "it has more errors than the target that they would leave")
                : slowerThanStandby(to)
                        .map(why -> Cap.at(to.configuredBp(), why))
                        .orElseGet(() -> steps.byWeight(to, this::aboveGoal));
        return SignalGate.errors(to)
                .map(why -> most.orLess(Cap.at(to.heldBp() + strandedBp(to), why)))
                .orElse(most);
    }

    /**
     * Why a CDN waits although its verdict allows more users. With failed probes, a new verdict may be luck. A CDN that would get the
     * users of a target that is away waits in two more cases: after a restart, and with failed probes during the pause after a change.
     */
    private Optional<String> needsMoreProbes(Target to) {
        Evidence evidence = to.verdict().evidence();
        boolean failed = evidence.fresh().failed() > 0;
        boolean replacesAnother = anyAway(to) && to.heldBp() >= to.configuredBp();
        boolean shortHistory = evidence.halfHour().probes() <= evidence.window().probes();
        return situation
                .pending(to.verdict().since().plus(situation.name().detect().window()))
                .filter(any -> failed || (replacesAnother && shortHistory))
                .map(end -> "its verdict is new (" + evidence.fresh() + " probes failed), and needs more probes"
                        + PlanReasons.until(end))
                .or(() -> steps.pauseWhileDisplaced()
                        .filter(any -> failed && replacesAnother)
                        .map(pause -> evidence.fresh() + " probes failed there, and " + pause));
    }

    /** Whether all users whom a target would get are on faultless edges with a weight, which fail at most half as many probes as it does. */
    private boolean usersCanWait(Target to) {
        return to.others()
                .filter(this::aboveGoal)
                .allMatch(from -> from.edge()
                        && from.faultless()
                        && !from.standsIn()
                        && TargetComparison.failsAtMostHalfAsOften(from.verdict(), to.verdict()));
    }

    /** Holds a CDN with errors that users have left in another region. Its verdict here may only lag behind. */
    private static Optional<String> leftElsewhereForSameErrors(Target to) {
        return to.inAllRegions()
                .filter(there -> !there.in() && !there.drained() && (there.unhealthy() || there.failsPartly()))
                .filter(there -> TargetComparison.mayShareFault(there.verdict(), to.verdict()))
                .findFirst()
                .map(there -> "users have left it in " + there.region() + ", and it may fail as often here ("
                        + to.healthInNumbers() + ")");
    }

    /** Why users who have left a slow CDN for a standby stay there: this target could not have taken them directly. */
    private static Optional<String> slowerThanStandby(Target to) {
        return to.others()
                .filter(slow -> slow.reducedForLatency()
                        && !to.situation().originStandsIn(to.region())
                        && !TargetComparison.gains(slow.verdict(), to.verdict())
                        && to.others()
                                .anyMatch(standby -> standby.standsIn()
                                        && !standby.anySignOfErrors()
                                        && TargetComparison.gains(slow.verdict(), standby.verdict())))
                .findFirst()
                .map(slow -> "it is not twice as fast as " + slow + ", whose users are on a faster standby");
    }

    /** Whether users have left a target with a weight in this one's region. */
    private static boolean anyAway(Target near) {
        return near.situation().probed(near.region()).anyMatch(one -> one.weight() > 0 && !one.in());
    }

    /** Whether users are away from a target, and this one has more errors than one that would give it users. */
    private boolean worseForDisplaced(Target to) {
        return anyAway(to) && to.others().anyMatch(from -> from.usable() && hasMoreErrors(to, from) && aboveGoal(from));
    }

    /** Errors of earlier minutes keep no users on an origin, and on a standby only while it has none. */
    private static boolean hasMoreErrors(Target to, Target from) {
        boolean inWindow = from.standsIn()
                ? from.edge() && TargetComparison.lessReliable(to.verdict(), from.verdict())
                : TargetComparison.failedMoreInWindow(to.verdict(), from.verdict());
        return inWindow || TargetComparison.hasMoreErrors(to.verdict(), from.verdict());
    }

    /**
     * The users whom a target takes although signals hold it: those on an origin or a standby while no target has failed. Without a
     * value for its demand, it may have no room for them. They go to reported errors only if that halves theirs, or if a drain or pin
     * has just left them on an origin: their load there may cause these errors, as in a drill that the same signal stopped.
     */
    private int strandedBp(Target to) {
        if (SignalGate.limitUnknown(to) || anyAway(to)) {
            return 0;
        }
        return situation
                .targets(to.region())
                .filter(from -> from.standsIn()
                        && ((!from.edge() && situation.interventionEnded())
                                || SignalGate.holdsMove(from, to).isEmpty()))
                .mapToInt(from -> from.heldBp() - from.warmBp())
                .sum();
    }

    /** The users whom a plan would leave on failing targets and sorry pages after a failover, and the limits that keep them there. */
    record Stuck(int bp, List<CapacityLimits.Limit> limits) {}

    Stuck stuck(Plan plan) {
        Situation then = situation.after(plan);
        Allocation failover = new Allocation(then, limits, plan);
        List<Users> waiting = new ArrayList<>(leaving(then, Why.FAILOVER));
        waiting.addAll(betweenOutages(then));
        int bp = Users.sum(failover.move(waiting));
        return new Stuck(bp, bp == 0 ? List.of() : failover.reached());
    }

    /** The users of targets that are usable only by chance. With the next verdict, they need the same room again. */
    private static List<Users> betweenOutages(Situation in) {
        return in.allTargets().stream()
                .filter(from ->
                        from.failsPartly() && from.faults().failingSince().isPresent() && !in.pinned(from.region()))
                .map(from -> new Users(
                        from,
                        from.heldBp(),
                        new Destinations(in, from.region(), Refused.NOTHING).ranked(Target::faultless)))
                .filter(Users::mayMove)
                .toList();
    }

    /** The users who should leave and have targets to go to. */
    static List<Users> leaving(Situation in, Why why) {
        return Departures.of(why, in, Refused.NOTHING).stream()
                .map(Departures.Departure::users)
                .filter(Users::mayMove)
                .toList();
    }

    /** Whether a target that users left has its full share again. The rest would follow at once, without steps. */
    boolean complete(RegionId region, CdnId cdn) {
        Target target = situation.target(region, cdn);
        // A target with weight has no goal while others use all of its capacity.
        // With one answer, a target without users is back only when the region has reached its goal.
        boolean back = target.heldBp() > 0 || target.weight() == 0 || (situation.oneAnswer() && arrived(region));
        return back && target.heldBp() + ROUNDING_BP >= fullBp(target);
    }

    /** Whether a target is below the share that it gets while others without users wait for their return. */
    boolean belowReachableShare(Target target) {
        Predicate<Target> waits = other -> other.heldBp() == 0 && keepsShare(other);
        return situation.probed(target.region()).anyMatch(waits)
                && target.heldBp() + ROUNDING_BP
                        < target.shareIn(GoalShares.of(situation, base(Refused.NOTHING), waits, List.of())
                                .plan());
    }

    /** The share with which a return ends. Without a weight, that is its warm share; a standby also takes users of origins and of worse standbys. */
    int fullBp(Target to) {
        int planned = to.shareIn(shares().plan());
        return to.weight() > 0 || (to.edge() && !wellServedElsewhere(to)) ? planned : Math.min(planned, to.warmBp());
    }

    /** Whether the users whom a standby would get are on another one that is just as good. */
    private static boolean wellServedElsewhere(Target standby) {
        List<Target> serving = standby.others().filter(Target::standsIn).toList();
        return !serving.isEmpty() && serving.stream().allMatch(other -> other.availableEdge() && other.faultless());
    }

    private boolean arrived(RegionId region) {
        return situation.published().in(region).equals(shares().plan().in(region));
    }

    /** Which part of a move the capacities allow. */
    double part(Plan from, Plan to, CapacityLimits.Use use) {
        double part = limits.fit(from, to, use).part();
        return part < 1 && situation.oneAnswer() ? 0 : part;
    }
}

package dev.trimtab.core.plan;

import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.CdnKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The order in which the targets of one region get users, whatever the reason for the move is. */
record Destinations(Situation situation, RegionId region, Planner.Refused refused) {

    private enum Rank {
        IN_USE,
        /** A healthy edge with a weight that is about to get users in steps. The end of a pin counts like that of a drain. */
        NEW_OR_UNDRAINED,
        STANDBY,
        /** Only while no HEALTHY standby has more errors: a slow answer is better than an error. */
        SLOW_STANDBY,
        STANDBY_WITH_ERRORS,
        /** A healthy edge that users have not returned to yet, although its hold-down is over. */
        RESTED,
        /** The same during its hold-down. */
        RECOVERED,
        /** An edge that is DEGRADED or UNKNOWN without proven errors of its own, such as a slow one. */
        WITHOUT_ERRORS,
        /** A healthy edge whose contract ends today or tomorrow. */
        ENDING,
        /** See {@link SharedAnswer#needsRoomAtOrigin}. */
        DOWN_IN_SOME_REGIONS,
        ORIGIN,
        /** An edge that users have left and that is not healthy, a drained one, or any other that ends. */
        DOUBTFUL,
        /** See {@link Target#servesHalfOfPages} and {@link SharedAnswer#provenGain}. */
        PARTLY_DOWN,
        /** Without a verdict here, but it failed before or fails elsewhere. */
        PROBABLY_DEAD,
        SORRY_PAGE;

        /** Targets of the other ranks take users one after the other. */
        boolean sharesByWeight() {
            return this == IN_USE || this == NEW_OR_UNDRAINED;
        }
    }

    private record Place(Rank rank, int betterTargets) {
        static final Comparator<Place> BEST_FIRST =
                Comparator.comparing(Place::rank).thenComparingInt(Place::betterTargets);
    }

    /** Targets that may take users. */
    Ranking ranked(Predicate<Target> may) {
        return ranked(may, to -> to.in() || (to.returning() && to.healthy()));
    }

    /** @param inUse the targets that count as in use for this move */
    Ranking ranked(Predicate<Target> may, Predicate<Target> inUse) {
        return ranked(
                may,
                inUse,
                (one, other) -> failsFarLess(one, other)
                        || servesFarBetter(one, other)
                        || betterThanDegradedStandby(one, other)
                        || bypassesReportedErrors(one, other)
                        || SharedAnswer.comesBefore(one, other));
    }

    /** For shares by weight, which no comparison of two targets changes. */
    Ranking withoutComparing(Predicate<Target> may) {
        return ranked(may, Target::in, (edge, other) -> false);
    }

    private Ranking ranked(Predicate<Target> may, Predicate<Target> inUse, BiPredicate<Target, Target> better) {
        List<Target> all = situation
                .targets(region)
                .filter(may)
                .filter(to -> excluded(to).isEmpty())
                .toList();
        Map<Place, List<Target>> byPlace = all.stream()
                .collect(Collectors.groupingBy(
                        to -> place(
                                to,
                                all.stream()
                                        .filter(other -> better.test(other, to))
                                        .toList(),
                                inUse),
                        () -> new TreeMap<>(Place.BEST_FIRST),
                        Collectors.toList()));
        List<List<Target>> groups = new ArrayList<>();
        byPlace.forEach((place, equal) -> {
            if (place.rank().sharesByWeight()) {
                groups.add(equal);
            } else {
                boolean byErrors = equal.stream().anyMatch(Destinations::signalAdvisesAgainst);
                situation.name().fallbackOrder().stream()
                        .map(cdn -> situation.target(region, cdn))
                        .filter(equal::contains)
                        .sorted(Comparator.comparingDouble(to -> byErrors ? SignalGate.failingPart(to) : 0))
                        .forEach(to -> groups.add(List.of(to)));
            }
        });
        return new Ranking(groups);
    }

    /** The first guard of every move: the configuration, an operator or a safety rule keeps users from the target. */
    Optional<String> excluded(Target to) {
        return to.barred()
                .or(() -> Guard.when(to.drained() && !to.lastResort(), () -> "it is drained"))
                .or(() -> Guard.when(refused.refuses(to), () -> "a safety rule holds the move"))
                .map(why -> to + (to.usable() ? " works, but" : "") + " may take no users (" + why + ")");
    }

    /** For users who all leave at once: within each group, targets with errors and those that are still returning come last. */
    Ranking safestFirst(Predicate<Target> may) {
        return ranked(may).lastInGroup(Destinations::hasSaferPeer).lastInGroup(this::keepsItsSteps);
    }

    /** Whether a target has errors, and another one of its group should take its part of the users. */
    private static boolean hasSaferPeer(Target to, List<Target> group) {
        Predicate<Target> errorsBeside =
                peer -> to.anySignOfErrors() || TargetComparison.lessReliable(to.verdict(), peer.verdict());
        return group.stream().anyMatch(peer -> !peer.equals(to) && errorsBeside.test(peer) && safer(peer, to));
    }

    /** An edge in full use only has to be free of errors. Others must fail clearly less, and an origin far less if only a signal says so. */
    private static boolean safer(Target peer, Target to) {
        double errors = Math.max(
                SignalGate.failingPart(to), to.verdict().evidence().window().ratio());
        if (peer.edge() && !peer.returnsAfterFault() && !peer.anySignOfErrors()) {
            return SignalGate.errorRatio(peer) <= errors;
        }
        double gain = peer.edge() || to.showsErrors() ? TargetComparison.GAIN_MIN : TargetComparison.LARGE;
        return SignalGate.failingPart(peer) + gain <= errors;
    }

    /** A CDN that returns after a fault takes only the rest, if the others of its group are healthy edges and one has proven that it carries more. */
    private boolean keepsItsSteps(Target to, List<Target> group) {
        List<Target> others =
                group.stream().filter(other -> !other.returnsAfterFault()).toList();
        return to.returnsAfterFault()
                && others.stream().allMatch(other -> other.availableEdge() && !regionsCompeteFor(other))
                && others.stream().anyMatch(other -> other.heldBp() > to.heldBp());
    }

    /** Whether regions share its capacity, and that is too small for all users who must leave their targets. */
    private boolean regionsCompeteFor(Target edge) {
        CapacityLimits limits = situation.limits();
        return limits.regionsShare(edge) && !limits.roomFor(Target::leaving, edge);
    }

    /** Whatever its own rank is, a target comes after those that are far better. */
    private static Place place(Target to, List<Target> better, Predicate<Target> inUse) {
        Rank last = rank(to, inUse.test(to));
        for (Target other : better) {
            last = Collections.max(List.of(last, rank(other, inUse.test(other))));
        }
        return new Place(last, better.size());
    }

    /**
     * Whether an edge fails far less than another target. One that users have left may be HEALTHY for a moment between its errors;
     * only edges without errors come before it.
     */
    static boolean failsFarLess(Target edge, Target other) {
        if (!TargetComparison.failsFarMore(other.verdict(), edge.verdict())) {
            return false;
        }
        boolean inDoubt = other.is(Verdict.State.DEGRADED)
                || (!other.in()
                        && (edge.healthy() || edge.withoutErrors())
                        && !TargetComparison.hasErrors(edge.verdict()));
        return inDoubt && staysUsable(edge);
    }

    /**
     * Whether an edge whose probes pass is far better than a target that is slow, down in one network, or has errors by its signal.
     * With one answer, the weights would soon move all users a second time. So an outage in one network does not count there. Latency
     * does if all users fit, and it has lasted so long that the slow CDN needs a hold-down.
     */
    private boolean servesFarBetter(Target edge, Target other) {
        boolean farFaster = other.verdict().slowOnly() && TargetComparison.gains(other.verdict(), edge.verdict());
        boolean farBetterByProbes = situation.oneAnswer()
                ? farFaster
                        && situation.reached(other.verdict().since().plus(ReturnConditions.WORSE_AFTER))
                        && situation.limits().roomForAll(edge, CapacityLimits.Use.NORMAL)
                : farFaster
                        || (TargetComparison.failsFarMore(other.verdict(), edge.verdict())
                                && other.downIn().isPresent());
        return ((farBetterByProbes && SignalGate.errors(edge).isEmpty()) || SignalGate.failsFarMore(other, edge))
                && staysUsable(edge)
                && (edge.in() || edge.reducedForLatency())
                && !edge.showsErrors()
                && !TargetComparison.hasMoreErrors(edge.verdict(), other.verdict());
    }

    /**
     * Whether an edge that is not in use comes before a standby with errors or latency. Otherwise a partial move would take the users there
     * right after their arrival. They must move anyway, so errors need less proof than for that move. Latency alone sends none to an edge
     * that failed.
     */
    private static boolean betterThanDegradedStandby(Target edge, Target standby) {
        if (!standby.standby() || !standby.is(Verdict.State.DEGRADED) || edge.in()) {
            return false;
        }
        boolean better = standby.failsPartly()
                ? edge.returns().tooEarlyFor(standby).isEmpty()
                        && (TargetComparison.likelyGain(standby.verdict(), edge.verdict())
                                || TargetComparison.lessReliable(standby.verdict(), edge.verdict()))
                : !edge.remembered().afterFault()
                        && TargetComparison.gains(standby.verdict(), edge.verdict())
                        && edge.returns().mayRelieve(standby);
        return better && staysUsable(edge) && edge.readyForMore();
    }

    /** Whether an origin comes before an edge with reported errors. The origin may cause them, so they must be many, and no other healthy CDN may report many. */
    private static boolean bypassesReportedErrors(Target origin, Target edge) {
        return origin.spec().kind() == CdnKind.ORIGIN
                && SignalGate.errorsUnseenByProbes(edge) >= SignalGate.failingPart(origin) + TargetComparison.MANY
                && origin.faultless()
                && !origin.drained()
                && edge.others()
                        .noneMatch(other -> other.healthy() && SignalGate.errorRatio(other) >= TargetComparison.MANY);
    }

    private static boolean staysUsable(Target edge) {
        return edge.edge() && edge.usable() && !edge.drained() && !edge.ending();
    }

    private static Rank rank(Target to, boolean in) {
        if ((to.mayStillFail() && to.others().noneMatch(to::seenToReplace)) || to.failsWhereKnown()) {
            return Rank.PROBABLY_DEAD;
        }
        if (to.unhealthy()) {
            return SharedAnswer.needsRoomAtOrigin(to) ? Rank.DOWN_IN_SOME_REGIONS : Rank.PARTLY_DOWN;
        }
        if (to.drained()) {
            return Rank.DOUBTFUL;
        }
        if (to.edge() && to.ending()) {
            return to.faultless() && !to.contractOver() ? Rank.ENDING : Rank.DOUBTFUL;
        }
        if (in && to.weight() > 0 && !to.sorryPage() && !to.ending()) {
            return Rank.IN_USE;
        }
        return switch (to.spec().kind()) {
            case EDGE -> in ? rankOfStandby(to) : rankOfEdgeNotInUse(to);
            case ORIGIN -> Rank.ORIGIN;
            case STATIC -> Rank.SORRY_PAGE;
        };
    }

    /** A signal chooses among equal targets, but starts no change from one standby to another. */
    private static boolean signalAdvisesAgainst(Target edge) {
        return !edge.standsIn() && SignalGate.errors(edge).isPresent();
    }

    private static Rank rankOfStandby(Target edge) {
        if (edge.showsErrors() || signalAdvisesAgainst(edge)) {
            return Rank.STANDBY_WITH_ERRORS;
        }
        boolean slow = edge.verdict().slowOnly()
                && edge.others()
                        .noneMatch(other -> other.standby()
                                && other.healthy()
                                && TargetComparison.hasMoreErrors(other.verdict(), edge.verdict()));
        return slow ? Rank.SLOW_STANDBY : Rank.STANDBY;
    }

    /** Whether its newest probes have all passed. It may still be DEGRADED for an outage that has ended. */
    private static boolean passesNewestProbes(Target edge) {
        Evidence evidence = edge.verdict().evidence();
        return edge.usable()
                && evidence.fresh().probes() > 0
                && evidence.fresh().failed() == 0
                && evidence.last().failed() == 0;
    }

    private static Rank rankOfEdgeNotInUse(Target edge) {
        if (edge.weight() > 0 && edge.readyForMore() && edge.returns().waitsOnlyForSteps()) {
            // With one answer, no destination has users yet. The weights choose now, so users move only once.
            return edge.situation().oneAnswer() ? Rank.IN_USE : Rank.NEW_OR_UNDRAINED;
        }
        if (edge.healthy()) {
            return edge.rested() ? Rank.RESTED : Rank.RECOVERED;
        }
        boolean workedWhenLastSeen = edge.is(Verdict.State.UNKNOWN)
                && (edge.returning() || !edge.remembered().afterFault());
        return workedWhenLastSeen
                        || edge.seenToWork()
                        || passesNewestProbes(edge)
                        || edge.withoutErrors()
                        || OriginErrors.explain(edge)
                ? Rank.WITHOUT_ERRORS
                : Rank.DOUBTFUL;
    }
}

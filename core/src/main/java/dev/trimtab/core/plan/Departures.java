package dev.trimtab.core.plan;

import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.FailbackSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The users who should leave a target in one region, and the targets that may take them: all users of a failed or drained
 * target, and part of the users of a target that fails partly.
 */
final class Departures {
    /** A target that users left longer ago may take them at once. */
    static final Duration JUST_LEFT = Duration.ofMinutes(5);

    /** Edges that failed because of their origin count as working at most so much later than the origin. */
    private static final Duration EDGES_FOLLOW = Duration.ofMinutes(2);

    /** For so long after an origin has recovered, edges may still answer with its errors from their caches. */
    private static final Duration ERRORS_CACHED = Duration.ofMinutes(1);

    /** After this, users move to a CDN with errors to make room. A shorter outage is not worth it: they stay there until their return. */
    private static final Duration LONG_OUTAGE = Duration.ofMinutes(5);

    private static final double FAILURES_MAX_IN_LONG_OUTAGE = 0.25;

    /** Users leave a sorry page only for a target that answers most requests. */
    private static final double HALF = 0.5;

    /** Probability of leaving it although most requests still fail. */
    private static final double MOSTLY_ALPHA = 0.01;

    /**
     * Each further step away from a partly failing target is this many times the share moved so far. Half of all users then
     * move in three writes instead of five.
     */
    private static final int STEP_TIMES = 2;

    private final Situation situation;
    private final RegionId region;
    private final Planner.Refused refused;

    Departures(Situation situation, RegionId region, Planner.Refused refused) {
        this.situation = situation;
        this.region = region;
        this.refused = refused;
    }

    /**
     * What should happen to the users of one target.
     *
     * @param users who should leave, and where they may go; they stay when that is empty
     * @param stays why they stay; empty when they may go
     */
    record Departure(Allocation.Users users, Optional<String> stays) {}

    /** Some users of a target who may go to others. Where there are none, a reason makes them a departure that waits. */
    private Optional<Departure> leave(Target from, int bp, List<List<CdnId>> to, Supplier<Optional<String>> reason) {
        Optional<String> stays = to.isEmpty() ? reason.get() : Optional.empty();
        return bp > 0 && (!to.isEmpty() || stays.isPresent())
                ? Optional.of(new Departure(new Allocation.Users(region, Optional.of(from.cdn()), bp, to), stays))
                : Optional.empty();
    }

    /** The departures from the targets that have users. */
    private List<Departure> each(Function<Target, Optional<Departure>> departure) {
        return targets()
                .filter(from -> from.heldBp() > 0 && !refused.refuses(from))
                .flatMap(from -> departure.apply(from).stream())
                .toList();
    }

    // ---- failovers

    /** Users of failed targets, and users on a sorry page that is no longer needed. */
    List<Departure> failovers() {
        return each(from -> {
            if (from.sorryPage()) {
                return fromSorryPage(from);
            }
            if (from.is(Verdict.State.ORIGIN_FAULT)) {
                return leave(from, from.heldBp(), ranked(sorryPageOrBetter(from.verdict())), Optional::empty);
            }
            return from.unhealthy() ? failover(from) : Optional.empty();
        });
    }

    private Optional<Departure> fromSorryPage(Target page) {
        List<List<CdnId>> to = ranked(
                other -> mostlyWorks(other) && edgesAwaitedUntil(other).isEmpty(),
                other -> other.in() || (other.healthy() && other.rested()));
        return leave(
                page,
                page.heldBp(),
                to,
                () -> targets()
                        .filter(Departures::mostlyWorks)
                        .flatMap(origin -> edgesAwaitedUntil(origin)
                                .map(until -> page + " keeps " + page.shareInWords(page.heldBp()) + " until "
                                        + until.truncatedTo(ChronoUnit.SECONDS)
                                        + ": " + origin + " works again, and an edge may follow")
                                .stream())
                        .findFirst());
    }

    /**
     * Until when an origin that has just recovered gets no users of a sorry page or a drain, because an edge is about to
     * recover, too. From the origin, they would return to it only in steps. Empty for other targets.
     */
    private Optional<Instant> edgesAwaitedUntil(Target origin) {
        if (origin.edge() || origin.weight() > 0) {
            return Optional.empty();
        }
        return targets()
                .filter(edge -> edge.edge() && !edge.drained() && !mostlyWorks(edge))
                .flatMap(edge -> {
                    ProbeCounts last = edge.verdict().evidence().last();
                    return last.probes() > 0 && last.ratio() <= HALF
                            ? Stream.of(origin.verdict().sameUseSince().plus(EDGES_FOLLOW))
                            : errorsCachedUntil(edge.verdict(), origin).stream();
                })
                .max(Instant::compareTo)
                .filter(until -> !situation.reached(until));
    }

    /** Empty unless the edge began to fail during an outage of this origin, which has no users. */
    private static Optional<Instant> errorsCachedUntil(Verdict edge, Target origin) {
        Instant recovered = origin.verdict().sameUseSince();
        boolean together = origin.state() instanceof TargetState.Out out
                && edge.state().fails()
                && edge.since().isBefore(recovered)
                && edge.downSince().isAfter(out.since().minus(ERRORS_CACHED));
        // Behind a gate, an origin seems to recover when the gate opens.
        return together
                        && origin.weight() == 0
                        && !origin.standsIn()
                        && !origin.spec().gated()
                ? Optional.of(recovered.plus(ERRORS_CACHED))
                : Optional.empty();
    }

    /** The sorry pages that are due and, if there are any, the targets for which users would leave them at once. */
    private Predicate<Target> sorryPageOrBetter(Verdict failing) {
        boolean due = targets().anyMatch(page -> sorryPageDue(page, failing)) && !awaitsProof();
        return to -> due && (sorryPageDue(to, failing) || mostlyWorks(to));
    }

    /** Whether a target serves users better than a sorry page. */
    private static boolean mostlyWorks(Target target) {
        ProbeCounts newest = target.verdict().evidence().fresh();
        return !target.sorryPage()
                && target.usable()
                && (newest.probes() == 0 || newest.tailBelow(HALF) < MOSTLY_ALPHA);
    }

    private Optional<Departure> failover(Target from) {
        Verdict failing = from.verdict();
        String keeps = from + " keeps " + from.shareInWords(from.heldBp());
        Optional<String> waits = waitsForOthers(from)
                .map(until -> keeps + " until " + until.truncatedTo(ChronoUnit.SECONDS)
                        + " at the latest: the other edges failed less than 5 min ago, or have errors");
        if (waits.isPresent()) {
            return leave(from, from.heldBp(), List.of(), () -> waits);
        }
        Predicate<Target> better = sorryPageOrBetter(failing)
                .or(other -> !other.sorryPage()
                        && situation.reached(mayReturnFrom(other))
                        && (TargetComparison.clearlyBetter(failing, other.verdict())
                                || (onlyChoice(other)
                                        && TargetComparison.betterInMostNetworks(failing, other.verdict())))
                        && originWaitsUntil(failing, other).isEmpty());
        Predicate<Target> unproven = other -> lacksProof(failing, other);
        List<List<CdnId>> groups = ranked(unproven.or(better));
        List<Target> order = flat(groups).toList();
        List<Target> ready = order.stream()
                .takeWhile(to -> awaitedEdge(failing, order, to).isEmpty())
                .toList();
        Optional<Target> awaited =
                order.stream().skip(ready.size()).findFirst().flatMap(to -> awaitedEdge(failing, order, to));
        Predicate<Target> takes = unproven.negate().and(ready::contains);
        // With one answer, all users go to an edge even if it is too small, see Planner.overloaded.
        boolean toEdge = situation.oneAnswer() && ready.stream().anyMatch(takes.and(Target::edge));
        List<List<CdnId>> to = ranked(takes.and(other -> !(toEdge && other.sorryPage())));
        Optional<String> reports = to.isEmpty() ? Optional.empty() : NewOutage.awaitedReports(from, groups.getFirst());
        return leave(
                from,
                from.heldBp(),
                reports.isPresent() ? List.of() : to,
                () -> Optional.of(keeps + reports.orElseGet(() -> whyStay(from, awaited))));
    }

    /** Whether it is an edge, and no other target works. */
    private boolean onlyChoice(Target to) {
        return to.edge()
                && targets().noneMatch(other -> !other.cdn().equals(to.cdn()) && other.usable() && !other.drained());
    }

    /** The end of the sentence that begins with the share that a failing target keeps. */
    private String whyStay(Target from, Optional<Target> awaited) {
        Function<Target, String> proof = other -> other.verdict().proof().sentence(other.cdn(), from.cdn());
        List<Target> others = situation
                .probed(region)
                .filter(other -> !other.cdn().equals(from.cdn()))
                .toList();
        if (!others.isEmpty()
                && others.stream()
                        .noneMatch(other ->
                                other.usable() && other.verdict().proof().covers(from.cdn()))) {
            return " of the users, because no other target is proven to work ("
                    + others.stream().map(proof).collect(Collectors.joining("; ")) + ")";
        }
        if (awaited.isPresent()) {
            return " until the next probe of " + awaited.get() + ", which may serve users better ("
                    + proof.apply(awaited.get()) + ")";
        }
        for (Target other : others) {
            if (TargetComparison.clearlyBetter(from.verdict(), other.verdict())
                    && (other.drained() || other.barred().isPresent())) {
                return ": " + other + " works, but may take no users ("
                        + other.barred().orElse("it is drained") + ")";
            }
        }
        return others.stream()
                .flatMap(other -> originWaitsUntil(from.verdict(), other).stream())
                .findFirst()
                .map(until -> " until " + until.truncatedTo(ChronoUnit.SECONDS)
                        + " if its outage lasts: the origin may cause the errors, or another edge may prove better")
                .orElse(": no other target is clearly better");
    }

    /** Until when a better origin gets no users yet; empty for other targets. */
    private Optional<Instant> originWaitsUntil(Verdict failing, Target to) {
        if (to.edge() || !TargetComparison.clearlyBetter(failing, to.verdict())) {
            return Optional.empty();
        }
        Stream<Verdict> edges = targets()
                .filter(other -> other.edge()
                        && other.heldBp() > 0
                        && !other.cdn().equals(failing.target().cdn()))
                .map(Target::verdict);
        return Stream.of(
                        TargetComparison.originWaitsUntil(failing, to.verdict(), edges), errorsCachedUntil(failing, to))
                .flatMap(Optional::stream)
                .max(Instant::compareTo)
                .filter(until -> !situation.reached(until));
    }

    /** Whether a working edge lacks only its proof. */
    private boolean lacksProof(Verdict failing, Target other) {
        return other.edge()
                && situation.reached(mayReturnFrom(other))
                && TargetComparison.unproven(failing, other.verdict());
    }

    /**
     * An unproven edge that comes before an origin, or before an edge with far more errors. These wait for its next probe:
     * otherwise the order in which reports arrive would decide where users go.
     */
    private Optional<Target> awaitedEdge(Verdict failing, List<Target> order, Target to) {
        if (situation.reached(NewOutage.allProbedAt(situation, failing)) && !waitsWithoutDeadline(failing, to)) {
            return Optional.empty();
        }
        return order.subList(0, order.indexOf(to)).stream()
                .filter(edge -> (!to.edge() || outranks(edge, to)) && lacksProof(failing, edge))
                .findFirst();
    }

    /**
     * During intermittent errors, each run of failures needs a new proof, however old the verdict is. A blind agent may never bring
     * it. So only an edge that would help users little keeps waiting, and only until a probe fails constantly.
     */
    private static boolean waitsWithoutDeadline(Verdict failing, Target to) {
        CdnId from = failing.target().cdn();
        Verdict other = to.verdict();
        boolean constant =
                failing.evidence().last().allFailed() || other.proof().coversLastingFault(from);
        boolean helpsLittle = to.failsPartly() && other.evidence().window().ratio() >= TargetComparison.LARGE;
        return to.edge() && other.proof().covers(from) && helpsLittle && !constant;
    }

    /**
     * From when an edge that has failed may take users back: after it has worked for one TTL, and after five
     * minutes in any case. Two CDNs that fail alternately then do not push users back and forth. Users on a sorry page
     * do not wait.
     */
    private Instant mayReturnFrom(Target target) {
        boolean left = target.edge()
                && target.remembered().afterFault()
                && target.weight() > 0
                && targets().noneMatch(page -> page.sorryPage() && page.heldBp() > 0);
        if (!left || !(target.state() instanceof TargetState.Out out)) {
            return Instant.MIN;
        }
        Instant rested = out.since().plus(JUST_LEFT);
        Instant works = target.verdict().sameUseSince().plus(situation.name().ttl());
        return target.usable() && works.isBefore(rested) ? works : rested;
    }

    /**
     * Until when users wait on a failing edge, because the other edges failed recently too: users may not go back to
     * it yet, or the fault is younger than one TTL and the other edge has not worked well for five minutes. A
     * short fault would be over before users follow a DNS change. Empty when users need not wait, or no other edge
     * works.
     */
    private Optional<Instant> waitsForOthers(Target failing) {
        Instant lasts = failing.verdict().since().plus(situation.name().ttl());
        return targets()
                .filter(other -> other.edge() && other.usable() && !other.drained())
                .map(other -> {
                    Instant from = mayReturnFrom(other);
                    return worksAgain(other) || from.isAfter(lasts) ? from : lasts;
                })
                .min(Instant::compareTo)
                .filter(until -> !situation.reached(until));
    }

    /** Whether it has not failed for five minutes if users left it after a fault. */
    private boolean worksAgain(Target target) {
        return !target.remembered().afterFault()
                || !(target.state() instanceof TargetState.Out)
                || target.returns().workedLately();
    }

    /** Whether a target has failed for as long as this sorry page requires. */
    private boolean sorryPageDue(Target page, Verdict failing) {
        return page.sorryPage()
                && failsNearlyAlways(failing)
                && situation.reached(failing.downSince().plus(page.spec().sorryAfter()));
    }

    /** A target may be UNHEALTHY while it still answers many requests. A few probes may hide that, so they count only for a new, complete outage. */
    private boolean failsNearlyAlways(Verdict failing) {
        boolean fillsWindow = situation.reached(
                failing.downSince().plus(situation.name().detect().window()));
        Evidence evidence = failing.evidence();
        return evidence.present().nearlyAllFailed()
                && (evidence.window().nearlyAllFailed() || (evidence.present().allFailed() && !fillsWindow));
    }

    /** Whether a target that users could go to is not proven to work yet. */
    private boolean awaitsProof() {
        return targets()
                .filter(from -> from.heldBp() > 0 && from.unhealthy())
                .anyMatch(from -> targets().anyMatch(to -> TargetComparison.unproven(from.verdict(), to.verdict())));
    }

    // ---- drains

    /** Users of drained targets. A drain needs no quorum, but no users are sent to a target that is known to fail. */
    List<Departure> drains() {
        return each(from -> from.drain()
                .filter(drain -> !from.lastResort())
                .flatMap(drain -> leave(
                        from,
                        from.heldBp(),
                        ranked(to -> !to.sorryPage()
                                && !worseForDrained(to, from)
                                && !awaitsVerdict(drain, from, to)
                                && (drain.overridesLiveEdge() || !bringsManyErrors(from, to))
                                && !badDetour(from, to)),
                        () -> Optional.of(from + " is drained, but keeps " + from.shareInWords(from.heldBp())
                                + ": no other target may take users"))));
    }

    /** Whether users would go from a working target to one with many errors. The drain would keep them there when it is UNHEALTHY again. */
    private static boolean bringsManyErrors(Target from, Target to) {
        return to.hasManyErrors()
                && !from.hasManyErrors()
                && !from.verdict().state().fails();
    }

    /** If a rule keeps users off a target, a drain is held instead of sending them to the origin or to a doubtful edge. */
    private boolean badDetour(Target from, Target to) {
        boolean diverted =
                !refused.shortening().isEmpty() || targets().anyMatch(other -> other.edge() && refused.refuses(other));
        boolean canWait =
                from.usable() && !from.failsPartly() && SignalGate.errors(from).isEmpty();
        boolean doubtful = to.failsPartly() ? !from.unhealthy() : canWait && !to.rested();
        return diverted && (!to.edge() || doubtful);
    }

    /**
     * Whether drained users would be worse off. An edge with ORIGIN_FAULT may take those who get errors, too. If it is down, it
     * takes them only while nothing works: an outage of the origin may hide its own.
     */
    private boolean worseForDrained(Target to, Target from) {
        if (!to.is(Verdict.State.ORIGIN_FAULT) || from.sorryPage()) {
            return to.unhealthy()
                    || (from.is(Verdict.State.ORIGIN_FAULT)
                            && edgesAwaitedUntil(to).isPresent());
        }
        boolean nothingWorks = failsNearlyAlways(from.verdict()) && targets().noneMatch(Target::usable);
        return from.usable() || (to.verdict().evidence().last().nearlyAllFailed() && !nothingWorks);
    }

    /**
     * Whether a drain waits for the verdict on a target. One that has been UNKNOWN only since the drain began may be new, or its
     * fault may be the reason why the users are still here. One whose last verdict was a failure needs an override, unless
     * the same is true of the drained target.
     */
    private static boolean awaitsVerdict(Intervention.Drain drain, Target from, Target to) {
        return (to.is(Verdict.State.UNKNOWN)
                        && to.verdict().since().isAfter(drain.claim().since()))
                || (to.mayStillFail() && !from.mayStillFail() && !drain.overridesLiveEdge());
    }

    // ---- full targets

    /** Which of the edges that users have left may take users of a full target. */
    enum Recovered {
        /** All that a failover may use: otherwise other users have to stay on a failing target or a sorry page. */
        ANY,
        /** Those that are only slow or past their hold-down, while returns are open. None with manual failback. */
        RESTED,
        /** Also those in their hold-down that have worked for five minutes. */
        ALLOWED,
        /** The same with manual failback. The approval of a return covers only its steps, so these users need their own. */
        IF_APPROVED
    }

    /** Targets for the users of a full one. Empty when a pin keeps them there, or when it does not work. */
    static List<List<CdnId>> insteadOf(Target full, Planner.Refused refused, Recovered recovered) {
        return new Departures(full.situation(), full.region(), refused).othersThan(full.cdn(), recovered);
    }

    private List<List<CdnId>> othersThan(CdnId full, Recovered recovered) {
        if (situation.pinned(region) || !target(full).usable()) {
            return List.of();
        }
        boolean approved =
                recovered == Recovered.IF_APPROVED || situation.failback().mode() != FailbackSpec.Mode.MANUAL;
        double tolerated = toleratedFailureRatio(recovered);
        Predicate<Target> works = to -> to.healthy()
                || (to.in() && to.edge() && to.returns().withoutErrors())
                || to.returns().takesOverflowBelow(tolerated)
                || (to.returns().slowEdge()
                        && (recovered == Recovered.ANY
                                || (!TargetComparison.hasErrors(to.verdict())
                                        && SignalGate.errors(to).isEmpty())));
        Predicate<Target> mayComeBack = to -> approved
                && (to.returns().open()
                        || (recovered == Recovered.ALLOWED && to.returns().mayGainEarly()))
                && (to.rested()
                        || to.returns().reducedForLatency()
                        || (recovered != Recovered.RESTED && worksAgain(to)));
        Predicate<Target> allowed = recovered == Recovered.ANY ? this::betterThanFailing : mayComeBack.or(Target::in);
        return ranked(
                to -> !to.cdn().equals(full)
                        && !to.sorryPage()
                        && works.test(to)
                        && !NewOutage.mayBeUnnoticedAt(to)
                        && !sharesFaultOfOtherRegion(to)
                        && !(recovered == Recovered.RESTED && badDetour(target(full), to))
                        && situation.reached(mayReturnFrom(to))
                        && allowed.test(to),
                to -> to.healthy()
                        && (to.in() || to.returning())
                        && SignalGate.errors(to).isEmpty());
    }

    /** Whether a CDN is down in another region, and may fail as often here. With intermittent errors, the verdicts differ by chance. */
    private boolean sharesFaultOfOtherRegion(Target to) {
        return situation.regions().stream()
                .map(other -> situation.target(other, to.cdn()))
                .anyMatch(there -> there.unhealthy() && TargetComparison.mayShareFault(there.verdict(), to.verdict()));
    }

    /** The failure ratio that users of a full target may get, so that it has room. Only drains ask for RESTED. */
    private double toleratedFailureRatio(Recovered recovered) {
        return switch (recovered) {
            case RESTED -> 0;
            case ALLOWED, IF_APPROVED -> TargetComparison.FEW;
            case ANY -> inLongOutage() ? FAILURES_MAX_IN_LONG_OUTAGE : TargetComparison.FEW;
        };
    }

    private boolean inLongOutage() {
        return situation.allTargets().stream()
                .anyMatch(dead -> dead.edge()
                        && dead.servesNothing()
                        && situation.reached(dead.verdict().since().plus(LONG_OUTAGE)));
    }

    /** Whether users of the failing targets could go there directly. They must not reach it through a full target without proof. */
    private boolean betterThanFailing(Target to) {
        return targets()
                .filter(from -> from.unhealthy() && from.heldBp() > 0)
                .allMatch(from -> TargetComparison.clearlyBetter(from.verdict(), to.verdict()));
    }

    // ---- partial moves

    /** Part of the users of each target that fails partly or whose contract ends, if others serve them better. */
    List<Departure> reliefs() {
        return each(from -> reliefDue(from) ? relief(from) : Optional.empty());
    }

    /** Limits what a partial move gives a CDN in its hold-down. Its step depends on its own share, not on those of the others. */
    static CapacityLimits withStepsInHoldDown(Situation situation, CapacityLimits limits) {
        CapacityLimits all = limits;
        for (Target to : situation.allTargets()) {
            if (!situation.oneAnswer()
                    && to.state() instanceof TargetState.Out out
                    && !situation.reached(to.verdict().sameUseSince().plus(out.holdDown()))
                    && to.remembered().afterFault()
                    && !to.returns().pastHoldDown()) {
                int step = Math.max(situation.failback().stepMaxBp(), STEP_TIMES * to.heldBp());
                all = all.and(to, "step during the hold-down", to.heldBp() + step);
            }
        }
        return all;
    }

    /**
     * Whether the pause since the last partial move has passed. All regions share it, so that one fault needs few writes. Users who
     * get errors do not wait after a move away from another CDN.
     */
    private boolean reliefDue(Target from) {
        return situation.allTargets().stream()
                .filter(other -> !from.failsPartly() || other.cdn().equals(from.cdn()))
                .noneMatch(other ->
                        other.state() instanceof TargetState.Eased last && situation.justStepped(last.steppedAt()));
    }

    /**
     * Why users of an edge that is only slow stay for now. Those on an origin need free room more. And right after a step of a
     * return, the recovered CDN would get two steps at once.
     */
    private Optional<String> latencyWaits(Target from) {
        if (!from.returns().slowEdge()) {
            return Optional.empty();
        }
        if (situation.originStandsIn(region)) {
            return Optional.of("it is only slow, and the users on the origin move first");
        }
        return situation
                .returnPauseEnds(region)
                .map(end -> "it is only slow, and the pause after a step of a return lasts until "
                        + end.truncatedTo(ChronoUnit.SECONDS));
    }

    private Optional<Departure> toBetterTarget(Target from) {
        Predicate<Target> better = to -> !(to.ending() && from.verdict().slowOnly())
                && (TargetComparison.gains(from.verdict(), to.verdict())
                        || TargetComparison.likelyGain(from.verdict(), to.verdict()));
        Optional<String> waits = latencyWaits(from);
        Predicate<Target> takes = better.and(
                to -> waits.isEmpty() && SignalGate.holdsMove(from, to).isEmpty());
        return reduce(
                        from,
                        reducedBp(from),
                        takes,
                        () -> heldBySignal(from, better).or(() -> waits))
                .or(() -> toOtherStandby(from, takes));
    }

    private Optional<Departure> relief(Target from) {
        if (from.sorryPage()) {
            return Optional.empty();
        }
        Optional<Departure> forFault = gains(from) || joins(from) ? toBetterTarget(from) : Optional.empty();
        Optional<Departure> forContract = from.ending()
                ? reduce(from, endingBp(from), to -> replaces(to, from), () -> Optional.of(whyNotReplaced(from)))
                : Optional.empty();
        // If both reasons apply, the one that moves more users counts.
        return Stream.concat(forFault.stream(), forContract.stream())
                .max(Comparator.comparingInt(
                        one -> one.stays().isPresent() ? 0 : one.users().bp()));
    }

    private Optional<Departure> reduce(
            Target from, int keepsBp, Predicate<Target> takes, Supplier<Optional<String>> whyNot) {
        return leave(
                from,
                from.heldBp() - keepsBp,
                ranked(
                        to -> alternative(from, to) && takes.test(to),
                        to -> takesByWeight(to)
                                || (from.ending() && to.returns().mayGainEarly())),
                () -> whyNot.get().map(why -> from + " gives up no users: " + why));
    }

    /** {@link #reducedBp} leaves the users of a standby to a return. That takes many steps, so they move to a healthy standby meanwhile. */
    private Optional<Departure> toOtherStandby(Target from, Predicate<Target> takes) {
        return from.standby() && from.failsPartly() && !situation.oneAnswer()
                ? reduce(
                        from,
                        0,
                        takes.and(to -> to.weight() == 0 && to.in() && to.healthy() && !to.ending()),
                        Optional::empty)
                : Optional.empty();
    }

    private Optional<String> heldBySignal(Target from, Predicate<Target> better) {
        return targets()
                .filter(to -> alternative(from, to) && better.test(to))
                .flatMap(to -> SignalGate.holdsMove(from, to).stream())
                .findFirst();
    }

    private String whyNotReplaced(Target ending) {
        return ending.endOfContract() + ", but "
                + targets()
                        .filter(to -> alternative(ending, to) && to.outlasts(ending))
                        .flatMap(to -> SignalGate.holds(to).stream())
                        .findFirst()
                        .or(this::othersComeFirst)
                        .orElse("no CDN that ends later is healthy and ready for users");
    }

    /**
     * Whether a target may take users of a CDN whose contract ends. Until its last day, there is time to wait for a healthy one,
     * and for the return to one that has failed.
     */
    private boolean replaces(Target to, Target ending) {
        boolean ready = (to.in()
                        || (to.returning() && to.returns().open())
                        || to.returns().mayGainEarly())
                && to.returns().clean()
                && situation.reached(to.returns().probedEnoughAt())
                && SignalGate.holds(to).isEmpty();
        return to.outlasts(ending) && ((ready && othersComeFirst().isEmpty()) || ending.lastDayBegun());
    }

    /** Why the end of a contract waits: a failover or a drain needs the room, or the steps of a return take these users along. */
    private Optional<String> othersComeFirst() {
        if (targets().anyMatch(other -> other.leaving() && other.heldBp() > 0)) {
            return Optional.of("users of a failing or drained target move first");
        }
        boolean waits = situation.justReturned()
                || situation.allTargets().stream().anyMatch(to -> to.returns().stepsNow());
        return waits ? Optional.of("it waits for the next step of a return") : Optional.empty();
    }

    /**
     * Whether an edge is among the first to take users of one that fails partly. One whose users are returning is: otherwise the
     * next step of its return would move many of them again. One that they left because it is slow is not: they would leave it
     * again.
     */
    private static boolean takesByWeight(Target to) {
        return SignalGate.errors(to).isEmpty()
                && (to.in()
                        || (to.rested() && to.returns().open() && !to.returns().asksFirst()));
    }

    /** The largest share of a CDN whose contract ends. */
    private int endingBp(Target from) {
        return situation.oneAnswer()
                ? 0
                : Math.max(0, from.heldBp() - situation.failback().stepMaxBp());
    }

    /**
     * The largest share of a partly failing target: at least half of its configured share, or a small one when many
     * requests fail. Each step may move twice the share moved so far: the other CDN has carried that, and is still
     * better. Without a share to divide, all users leave when many requests fail or no return will move them, and none before.
     */
    private int reducedBp(Target from) {
        boolean large = anyAlternative(from, TargetComparison::large);
        int held = from.heldBp();
        if (!inSteps(from)) {
            return large ? 0 : failsWithoutReturn(from) ? afterStepBp(from) : held;
        }
        int configured = from.configuredBp();
        int step = Math.max(situation.failback().stepMaxBp(), STEP_TIMES * movedBp(from));
        int least = large ? Math.min(situation.failback().firstStepBp(), configured / 2) : configured / 2;
        return Math.max(Math.min(least, held), held - step);
    }

    /**
     * The share by which the next step is sized: how far the target is below its configured share. One that has taken the users of a
     * failed CDN is far above that, so what its destinations carry already counts, too.
     */
    private int movedBp(Target from) {
        boolean failsAboveItsShare =
                from.heldBp() > from.configuredBp() && !from.verdict().slowOnly();
        Predicate<Target> carries = to -> to.returning()
                || (to.state() instanceof TargetState.Out && to.returns().asksFirst())
                || (failsAboveItsShare && TargetComparison.likelyGain(from.verdict(), to.verdict()));
        int carried = targets()
                .filter(to -> from.state() instanceof TargetState.Eased && carries.test(to) && alternative(from, to))
                .mapToInt(Target::heldBp)
                .sum();
        return Math.max(carried, from.configuredBp() - from.heldBp());
    }

    /**
     * The share of a target without weight after its next step. A standby, or a single answer, needs only one. An origin loses users
     * slowly, because the misses of cold caches would add to its errors.
     */
    private int afterStepBp(Target from) {
        int step = Math.max(situation.failback().stepMaxBp(), STEP_TIMES * (Shares.WHOLE - from.heldBp()));
        return from.edge() || situation.oneAnswer() ? 0 : Math.max(0, from.heldBp() - step);
    }

    private boolean inSteps(Target from) {
        return !situation.oneAnswer() && from.weight() > 0;
    }

    /**
     * Whether a standby or an origin without weight has errors, and no edge is about to take its users back in steps. With one answer they wait for a stuck
     * return, too: otherwise their cache misses would reach the origin unchecked.
     */
    private boolean failsWithoutReturn(Target from) {
        Predicate<Target> returns = to -> to.weight() > 0
                && !to.ending()
                && to.returns().pastHoldDown()
                && to.returns().expected()
                && to.returns().open()
                && (situation.oneAnswer() || !to.returns().stuck());
        return from.weight() == 0
                && from.failsPartly()
                && targets().noneMatch(returns.and(to -> alternative(from, to)));
    }

    /** Whether a partial move helps. Requires a quorum for DEGRADED: the newest probes alone may come from one network. */
    private boolean gains(Target from) {
        return from.is(Verdict.State.DEGRADED) && anyAlternative(from, TargetComparison::gains);
    }

    /**
     * Whether this region joins a step that another one takes for the same CDN. It needs less proof then, so that one
     * fault in many regions is handled in the same write.
     */
    private boolean joins(Target from) {
        return from.is(Verdict.State.DEGRADED)
                && anyAlternative(from, TargetComparison::likelyGain)
                && situation.regions().stream().anyMatch(other -> gains(situation.target(other, from.cdn())));
    }

    private boolean anyAlternative(Target from, BiPredicate<Verdict, Verdict> better) {
        return situation
                .targets(from.region())
                .anyMatch(to -> alternative(from, to) && better.test(from.verdict(), to.verdict()));
    }

    /** Whether a target may take part of another one's share. An origin takes only users with errors, and needs a weight for those of an edge. */
    private static boolean alternative(Target from, Target to) {
        boolean suitable = to.edge() || (from.failsPartly() && !to.sorryPage() && (to.weight() > 0 || !from.edge()));
        return !to.equals(from) && suitable && to.usable() && to.returns().mayRelieve(from);
    }

    // ---- the order of targets

    /** The order in which targets get users. */
    private enum Rank {
        /** Only these share users by their weights. */
        IN_USE,
        STANDBY,
        STANDBY_WITH_ERRORS,
        /** A healthy edge that users have not returned to yet, although its hold-down is over. */
        RESTED,
        /** The same during its hold-down. */
        RECOVERED,
        /** An edge that is DEGRADED without proven errors of its own, such as a slow one. */
        WITHOUT_ERRORS,
        /** A healthy edge whose contract ends tomorrow. */
        ENDING,
        ORIGIN,
        /** An edge that users have left and that is not healthy, a drained one, or any other that ends. */
        DOUBTFUL,
        /** Without a verdict here, but it failed before or fails elsewhere. */
        PROBABLY_DEAD,
        SORRY_PAGE
    }

    private record Place(Rank rank, int betterEdges) {
        static final Comparator<Place> BEST_FIRST =
                Comparator.comparing(Place::rank).thenComparingInt(Place::betterEdges);
    }

    /** Targets that may take users, in groups, the best first. */
    List<List<CdnId>> ranked(Predicate<Target> may) {
        return ranked(may, to -> to.in() || (to.returning() && to.healthy()));
    }

    private List<List<CdnId>> ranked(Predicate<Target> may, Predicate<Target> inUse) {
        List<Target> all = targets()
                .filter(may)
                .filter(to -> !refused.refuses(to) && to.barred().isEmpty() && (!to.drained() || to.lastResort()))
                .toList();
        Map<Place, List<CdnId>> byPlace = all.stream()
                .collect(Collectors.groupingBy(
                        to -> place(to, all, inUse),
                        () -> new TreeMap<>(Place.BEST_FIRST),
                        Collectors.mapping(Target::cdn, Collectors.toList())));
        List<List<CdnId>> groups = new ArrayList<>();
        byPlace.forEach((place, cdns) -> {
            if (place.rank() == Rank.IN_USE) {
                groups.add(cdns);
            } else {
                boolean byErrors = cdns.stream().map(this::target).anyMatch(Departures::reportsErrorsBeforeUse);
                situation.name().fallbackOrder().stream()
                        .filter(cdns::contains)
                        .sorted(Comparator.comparingDouble(cdn -> byErrors ? SignalGate.failingPart(target(cdn)) : 0))
                        .forEach(cdn -> groups.add(List.of(cdn)));
            }
        });
        return groups;
    }

    /** Whatever its own rank is, a target comes after the edges that fail far less. A first plan keeps to the weights. */
    private Place place(Target to, List<Target> all, Predicate<Target> inUse) {
        Rank last = rank(to, inUse.test(to));
        int betterEdges = 0;
        for (Target edge : all) {
            if (situation.current().isPresent() && outranks(edge, to)) {
                last = Collections.max(List.of(last, rank(edge, inUse.test(edge))));
                betterEdges++;
            }
        }
        return new Place(last, betterEdges);
    }

    /**
     * Whether an edge fails far less than another target. One that users have left may be HEALTHY for a moment between its errors;
     * only edges without errors come before it.
     */
    private static boolean outranks(Target edge, Target other) {
        if (!TargetComparison.failsFarMore(other.verdict(), edge.verdict())) {
            return false;
        }
        boolean inDoubt = other.is(Verdict.State.DEGRADED)
                || (!other.in()
                        && (edge.healthy() || edge.returns().withoutErrors())
                        && !TargetComparison.hasErrors(edge.verdict()));
        return inDoubt && edge.edge() && edge.usable() && !edge.drained() && !edge.ending();
    }

    private static Rank rank(Target to, boolean in) {
        if (to.mayStillFail() || to.failsWhereKnown()) {
            return Rank.PROBABLY_DEAD;
        }
        if (to.drained()) {
            return Rank.DOUBTFUL;
        }
        if (to.edge() && to.ending()) {
            boolean faultless =
                    to.healthy() && !to.showsErrors() && SignalGate.errors(to).isEmpty();
            return faultless && !to.lastDayBegun() ? Rank.ENDING : Rank.DOUBTFUL;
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

    /** A signal chooses the standby, but starts no change to another one. */
    private static boolean reportsErrorsBeforeUse(Target edge) {
        return edge.weight() == 0 && !edge.standsIn() && SignalGate.errors(edge).isPresent();
    }

    private static Rank rankOfStandby(Target edge) {
        return edge.showsErrors() || reportsErrorsBeforeUse(edge) ? Rank.STANDBY_WITH_ERRORS : Rank.STANDBY;
    }

    private static Rank rankOfEdgeNotInUse(Target edge) {
        if (edge.healthy()) {
            return edge.rested() ? Rank.RESTED : Rank.RECOVERED;
        }
        return edge.returns().withoutErrors() ? Rank.WITHOUT_ERRORS : Rank.DOUBTFUL;
    }

    private Target target(CdnId cdn) {
        return situation.target(region, cdn);
    }

    private Stream<Target> targets() {
        return situation.targets(region);
    }

    private Stream<Target> flat(List<List<CdnId>> groups) {
        return groups.stream().flatMap(List::stream).map(this::target);
    }
}

package dev.trimtab.core.plan;

import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the users of failed targets go in one region, and those of a sorry page that is no longer needed. */
record Failovers(Situation situation, RegionId region, Planner.Refused refused) implements Departures {

    /** Edges that failed because of their origin count as working at most so much later than the origin. */
    private static final Duration EDGES_FOLLOW = Duration.ofMinutes(2);

    /** For so long after an origin has recovered, edges may still answer with its errors from their caches. */
    private static final Duration ERRORS_CACHED = Duration.ofMinutes(1);

    /** Users leave a sorry page only for a target that answers most requests. */
    private static final double HALF = 0.5;

    /** Probability of leaving it although most requests still fail. */
    private static final double MOSTLY_ALPHA = 0.01;

    @Override
    public Optional<Departure> from(Target from) {
        if (from.sorryPage()) {
            return fromSorryPage(from);
        }
        if (from.is(Verdict.State.ORIGIN_FAULT)) {
            return Departure.of(
                    from, from.heldBp(), destinations().ranked(sorryPageOrBetter(from.verdict())), Optional::empty);
        }
        return from.unhealthy() ? failover(from) : Optional.empty();
    }

    private Optional<Departure> fromSorryPage(Target page) {
        Ranking to = destinations()
                .ranked(
                        other -> (mostlyWorks(other) && edgesAwaitedUntil(other).isEmpty())
                                || (betterThanNothing(other)
                                        && mostPass(other.verdict().evidence().present())),
                        other -> other.in()
                                || other.is(Verdict.State.ORIGIN_FAULT)
                                || (other.healthy() && other.rested()));
        return Departure.of(
                page,
                page.heldBp(),
                to,
                () -> targets()
                        .filter(Failovers::mostlyWorks)
                        .flatMap(origin -> edgesAwaitedUntil(origin)
                                .map(until ->
                                        page + " keeps " + page.shareInWords(page.heldBp()) + PlanReasons.until(until)
                                                + ": " + origin + " works again, and an edge may follow")
                                .stream())
                        .findFirst());
    }

    /**
     * Until when an origin that has just recovered gets no users of a sorry page or a drain, because an edge is about to
     * recover, too. From the origin, they would return to it only in steps. Empty for other targets.
     */
    Optional<Instant> edgesAwaitedUntil(Target origin) {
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
                .flatMap(situation::pending);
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
    static boolean mostlyWorks(Target target) {
        if (target.is(Verdict.State.ORIGIN_FAULT)) {
            return servesMostPagesDespiteOrigin(target);
        }

        ProbeCounts newest = target.verdict().evidence().fresh();
        return !target.sorryPage() && target.usable() && (newest.probes() == 0 || mostPass(newest));
    }

    /** The verdict ORIGIN_FAULT does not say how many requests fail. Each failure counts as one of a page, because cached objects may pass. */
    private static boolean servesMostPagesDespiteOrigin(Target edge) {
        Evidence evidence = edge.verdict().evidence();
        // A standby waits like the origin, because an edge with a weight may follow.
        Duration wait = edge.standby() ? EDGES_FOLLOW : Duration.ZERO;
        double half = HALF * edge.applicationProbesRatio();
        return evidence.last().ratio() < half
                && evidence.present().tailBelow(half) < MOSTLY_ALPHA
                && edge.others()
                        .anyMatch(origin -> !origin.edge()
                                && origin.usable()
                                && edge.situation()
                                        .reached(origin.verdict().sameUseSince().plus(wait)));
    }

    private static boolean mostPass(ProbeCounts probes) {
        return probes.tailBelow(HALF) < MOSTLY_ALPHA;
    }

    /**
     * Whether an UNHEALTHY edge may take users who get no page at all. Another target must work, even if it is full or drained:
     * otherwise our own probes are suspect, and {@code BrokenRequests} decides.
     */
    private boolean betterThanNothing(Target edge) {
        return edge.servesHalfOfPages() && targets().anyMatch(Target::usable);
    }

    private Optional<Departure> failover(Target from) {
        Verdict failing = from.verdict();
        String keeps = from + " keeps " + from.shareInWords(from.heldBp());
        Optional<String> waits = waitsForOthers(from)
                .map(until -> keeps + PlanReasons.until(until)
                        + " at the latest: the other edges failed less than 5 min ago, or have errors");
        if (waits.isPresent()) {
            return Departure.of(from, from.heldBp(), Ranking.NONE, () -> waits);
        }
        Predicate<Target> better = sorryPageOrBetter(failing)
                .or(other -> !other.sorryPage()
                        && situation.reached(other.returns().takesFailoverFrom())
                        && (TargetComparison.clearlyBetter(failing, other.verdict())
                                || (onlyChoice(other)
                                        && TargetComparison.betterInMostNetworks(failing, other.verdict())))
                        && originWaitsUntil(failing, other).isEmpty());
        Predicate<Target> unproven = other -> lacksProof(failing, other);
        Ranking groups = destinations().ranked(unproven.or(better));
        List<Target> order = groups.all().toList();
        List<Target> ready = order.stream()
                .takeWhile(to -> awaitedEdge(failing, order, to).isEmpty())
                .toList();
        Optional<Target> awaited =
                order.stream().skip(ready.size()).findFirst().flatMap(to -> awaitedEdge(failing, order, to));
        Predicate<Target> takes = unproven.negate().and(ready::contains);
        // With one answer, all users go to an edge even if it is too small, see DepartureSteps.overloaded.
        boolean toEdge = situation.oneAnswer() && ready.stream().anyMatch(takes.and(Target::edge));
        // Not earlier, or users would follow a flapping CDN back and forth.
        boolean lasting = (from.longDead() && failsNearlyAlways(failing))
                || targets().anyMatch(page -> sorryPageDue(page, failing));
        Ranking to = destinations()
                .safestFirst(
                        takes.or(other -> lasting && betterThanNothing(other)).and(other -> !toEdge || other.usable()));
        Optional<String> reports =
                to.isEmpty() || groups.isEmpty() ? Optional.empty() : NewOutage.awaitedReports(from, groups.best());
        return Departure.of(
                from,
                from.heldBp(),
                reports.isPresent() ? Ranking.NONE : to,
                () -> Optional.of(keeps + reports.orElseGet(() -> whyStay(from, awaited))));
    }

    /** Whether it is an edge, and no other target works. */
    private boolean onlyChoice(Target to) {
        return to.edge() && to.others().noneMatch(other -> other.usable() && !other.drained());
    }

    /** The end of the sentence that begins with the share that a failing target keeps. */
    private String whyStay(Target from, Optional<Target> awaited) {
        Function<Target, String> proof = other -> other.verdict().proof().sentence(other.cdn(), from.cdn());
        List<Target> others = from.others().toList();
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
                .map(until -> PlanReasons.until(until)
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
                .flatMap(situation::pending);
    }

    /** Whether a working edge lacks only its proof. */
    private boolean lacksProof(Verdict failing, Target other) {
        return other.edge()
                && situation.reached(other.returns().takesFailoverFrom())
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
                .filter(edge -> (!to.edge() || Destinations.failsFarLess(edge, to)) && lacksProof(failing, edge))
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
     * Until when users wait on a failing edge, because the other edges failed recently too: users may not go back to
     * it yet, or the fault is younger than one TTL and the other edge has not worked well for five minutes. A
     * short fault would be over before users follow a DNS change. Empty when users need not wait, or no other edge
     * works.
     */
    private Optional<Instant> waitsForOthers(Target failing) {
        Instant lasts = TargetComparison.intermittentForMinutes(failing.verdict())
                ? situation.now()
                : failing.verdict().since().plus(situation.name().ttl());
        return targets()
                .filter(other -> other.edge() && other.usable() && !other.drained())
                .map(other -> {
                    Instant from = other.returns().takesFailoverFrom();
                    return other.returns().worksAgain() || from.isAfter(lasts) ? from : lasts;
                })
                .min(Instant::compareTo)
                .flatMap(situation::pending);
    }

    /** Whether a target has failed for as long as this sorry page requires. */
    boolean sorryPageDue(Target page, Verdict failing) {
        return page.sorryPage()
                && failsNearlyAlways(failing)
                && situation.reached(outageBegan(failing).plus(page.spec().sorryAfter()));
    }

    /** Verdicts begin anew after a time without a quorum. The outage does not, unless a probe has passed. */
    private Instant outageBegan(Verdict failing) {
        Instant stored = situation.targetStates().since(failing);
        boolean continues = stored.isBefore(failing.downSince())
                && failing.evidence().window().allFailed()
                && situation.probed(region).noneMatch(target -> target.is(Verdict.State.UNKNOWN));
        return continues ? stored : failing.downSince();
    }

    /** A target may be UNHEALTHY while it still answers many requests. A few probes may hide that, so they count only for a new, complete outage. */
    boolean failsNearlyAlways(Verdict failing) {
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
}

package dev.trimtab.core.plan;

import dev.trimtab.core.health.AffectedUsers;
import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.CdnKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
        return from.unhealthy() && from.heldBp() > 0 ? failover(from) : Optional.empty();
    }

    private Optional<Departure> fromSorryPage(Target page) {
        Ranking to = destinations()
                .ranked(
                        other -> (mostlyWorks(other) && edgesAwaited(other).isEmpty())
                                || other.regionalOutage()
                                        .filter(AffectedUsers::certainlyServesSome)
                                        .isPresent()
                                || (other.servesHalfOfPages()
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
                        .flatMap(origin -> edgesAwaited(origin).stream())
                        .findFirst()
                        .map(why -> page.keeps(page.heldBp()) + ": " + why));
    }

    /**
     * Holds an origin that has just recovered, for users of a sorry page or a drain, while an edge is about to
     * recover, too. From the origin, they would return to it only in steps.
     */
    Optional<String> edgesAwaited(Target origin) {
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
                .flatMap(situation::pending)
                .map(end ->
                        origin + " works again, but users wait" + PlanReasons.until(end) + " for an edge to follow");
    }

    /** Empty unless the edge began to fail during an outage of this origin, which has no users. */
    private static Optional<Instant> errorsCachedUntil(Verdict edge, Target origin) {
        Instant recovered = origin.verdict().sameUseSince();
        boolean together = origin.state() instanceof TargetState.Out out
                ? edge.downSince().isAfter(out.since().minus(ERRORS_CACHED))
                : GatedOrigin.of(origin).filter(GatedOrigin::probablyHadOutage).isPresent();
        boolean stillFails = edge.state().fails() && edge.since().isBefore(recovered);
        return together && stillFails && origin.weight() == 0 && !origin.standsIn()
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

    private Optional<Departure> failover(Target from) {
        Verdict failing = from.verdict();
        String keeps = from.keeps(from.heldBp());
        Guard helps = helps(failing);
        Ranking hoped = destinations().ranked(to -> lacksProof(failing, to) || helps.allows(to));
        Guard inOrder = helps.and(afterAwaitedEdge(failing, hoped.all().toList()));
        // With one answer, all users go to an edge even if it is too small, see DepartureSteps.overloaded.
        boolean toEdge = situation.oneAnswer() && hoped.all().anyMatch(to -> to.edge() && inOrder.allows(to));
        Guard guard = whileFaultMayEnd(from)
                .and(to -> reportedWorse(from, to))
                .and(to -> SharedAnswer.noGain(from, to))
                .and(to -> SharedAnswer.faultMayEnd(from, to)
                        .filter(any -> targets().noneMatch(page -> sorryPageDue(page, failing))))
                .and(inOrder.unless(to -> betterAlthoughDown(from, to)
                        || (to.regionalOutage().isPresent() && SharedAnswer.provenGain(from, to))))
                .and(to -> Guard.when(toEdge && !to.usable(), () -> "a working edge comes before " + to));
        Optional<Departure> departure = guarded(
                from,
                guard,
                keeps,
                to -> !to.verdict().state().fails() || to.regionalOutage().isPresent());
        Optional<String> reports = departure
                .filter(due -> due.users().mayMove() && !hoped.isEmpty())
                .flatMap(due -> NewOutage.awaitedReports(from, hoped.best()));
        return reports.isPresent()
                ? Departure.of(from, from.heldBp(), Ranking.NONE, () -> reports.map(text -> keeps + text))
                : departure;
    }

    /**
     * Whether an UNHEALTHY edge takes users of a target that is dead or stays far worse, or users who would get a sorry page. Not in
     * the first five minutes of a fault, or users would follow a flapping CDN back and forth.
     */
    private boolean betterAlthoughDown(Target from, Target to) {
        Verdict failing = from.verdict();
        // The numbers of an UNHEALTHY target may leave out the regions that get the answer of default.
        boolean comparable = !region.equals(RegionId.DEFAULT)
                || situation.regions().containsAll(situation.spec().regions().keySet());
        return to.servesHalfOfPages()
                && ((from.longDead() && failsNearlyAlways(failing))
                        || (comparable
                                && from.longUnhealthy()
                                && TargetComparison.failsTwiceAsOftenThroughout(failing, to.verdict()))
                        || targets().anyMatch(page -> sorryPageDue(page, failing)));
    }

    /**
     * Holds a failover from a target with intermittent errors or a regional outage if the destination reports more errors.
     * A signal may be wrong, so the hold ends when half of the source's requests fail.
     */
    private static Optional<String> reportedWorse(Target from, Target to) {
        boolean worse = from.regionalOutage().isPresent()
                ? from.failureRatio() < HALF
                        && SignalGate.errorRatio(to) > Math.max(from.failureRatio(), SignalGate.errorRatio(from))
                : SignalGate.errorsUnseenByProbes(to) > Math.max(from.failingPages(), SignalGate.errorRatio(from))
                        && from.verdict().evidence().window().ratio() < HALF
                        && TargetComparison.failsAtRandom(from.verdict(), to.verdict());
        return SignalGate.errors(to).filter(any -> worse).map(errors -> errors + ", more than at " + from);
    }

    /** Holds all targets during {@link #waitsForOthers}, except an origin that would get all users afterwards, too. */
    private Guard whileFaultMayEnd(Target from) {
        Optional<String> waits = waitsForOthers(from)
                .map(until -> "users wait" + PlanReasons.until(until)
                        + " at the latest, because the other edges failed less than 5 min ago, or have errors");
        Guard guard = to -> waits;
        return guard.unless(to -> waits.isPresent() && originTakesAll(to));
    }

    /** Whether it is an origin that would get all users. One that gets only a part would use the room that an edge's cache misses need. */
    private boolean originTakesAll(Target to) {
        return !to.edge()
                && to.weight() == 0
                && to.faultless()
                && situation.limits().andRulesOnShares().roomFor(Target::leaving, to)
                && destinations().ranked(Target::usable).best().contains(to);
    }

    /** The guards that compare a target with the failing one. */
    private Guard helps(Verdict failing) {
        Guard better = to -> to.sorryPage()
                ? sorryPageWaits(to, failing)
                : notBetter(failing, to).or(to.returns()::justFailed).or(() -> originWaits(failing, to));
        return better.unless(sorryPageOrBetter(failing));
    }

    private Optional<String> notBetter(Verdict failing, Target to) {
        Verdict other = to.verdict();
        CdnId from = failing.target().cdn();
        if (TargetComparison.clearlyBetter(failing, other)
                || (to.failsPartly() && SharedAnswer.provenGain(situation.target(region, from), to))
                || (onlyChoice(to) && TargetComparison.betterInMostNetworks(failing, other))) {
            return Optional.empty();
        }
        return Optional.of(
                other.proof().covers(from)
                        ? to + " is not clearly better (" + TargetComparison.whyNotClearlyBetter(failing, other) + ")"
                        : to + " is not proven to work (" + other.proof().sentence(to.cdn(), from) + ")");
    }

    /** A sorry page that {@link #sorryPageOrBetter} does not allow is always held. */
    private Optional<String> sorryPageWaits(Target page, Verdict failing) {
        if (SharedAnswer.servesSome(failing)) {
            return Optional.of("the sorry page " + page + " waits until 90 % of the requests of all regions fail ("
                    + SharedAnswer.inWords(failing) + ")");
        }
        if (!failsNearlyAlways(failing)) {
            Evidence evidence = failing.evidence();
            ProbeCounts probes = evidence.present().nearlyAllFailed() ? evidence.window() : evidence.present();
            return Optional.of("the sorry page " + page + " waits until 90 % of the probes fail (" + probes + " at "
                    + failing.target().cdn() + ")");
        }
        return Optional.of("the sorry page " + page + " waits"
                + situation
                        .pending(sorryPageAt(page, failing))
                        .map(end -> PlanReasons.until(end) + " (sorryAfter)")
                        .orElse(" for the next probe of a target that may work"));
    }

    /** Whether it is an edge, and no other target works. */
    private boolean onlyChoice(Target to) {
        return to.edge() && to.others().noneMatch(other -> other.usable() && !other.drained());
    }

    private Optional<String> originWaits(Verdict failing, Target to) {
        if (to.edge()) {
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
                .flatMap(situation::pending)
                .map(end -> to + " takes no users" + PlanReasons.until(end)
                        + ", because the origin may cause the errors, or another edge may prove better");
    }

    /** Whether a working edge lacks only its proof. */
    private boolean lacksProof(Verdict failing, Target other) {
        return other.edge()
                && other.returns().justFailed().isEmpty()
                && TargetComparison.unproven(failing, other.verdict());
    }

    /** Holds the first target that waits for an {@link #awaitedEdge}, and all that come after it. */
    private Guard afterAwaitedEdge(Verdict failing, List<Target> order) {
        return to -> order.subList(0, order.indexOf(to) + 1).stream()
                .flatMap(one -> awaitedEdge(failing, order, one).stream())
                .findFirst()
                .map(edge -> to + " waits for the next probe of " + edge + ", which may serve users better");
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
     * it yet, or the fault is younger than {@link ReturnConditions#failoverWait} and the other edge has not worked well for five minutes. A
     * short fault would be over before users follow a DNS change. Empty when users need not wait, or no other edge
     * works.
     */
    private Optional<Instant> waitsForOthers(Target failing) {
        return targets()
                .filter(other -> other.edge() && other.usable() && !other.drained())
                .map(other -> {
                    Instant lasts = lastingAt(failing.verdict(), other);
                    Instant from = other.returns().takesFailoverFrom();
                    return other.returns().noRecentFault() || from.isAfter(lasts) ? from : lasts;
                })
                .min(Instant::compareTo)
                .flatMap(situation::pending);
    }

    /**
     * From when a fault is no longer short. A verdict begins anew after a restart or lucky probes, so what is remembered counts while
     * probes fail. Not beside an edge that has errors, too: users would then follow each short outage of either.
     */
    private Instant lastingAt(Verdict failing, Target other) {
        if (TargetComparison.intermittentForMinutes(failing)) {
            return situation.now();
        }
        boolean sameFault = failing.evidence().passedInARow() == 0 && other.faultless() && !other.hasManyErrors();
        Instant began = sameFault ? situation.targetStates().since(failing) : failing.since();
        return began.plus(other.returns().failoverWait());
    }

    Ranking sorryPagesInsteadOf(Target origin) {
        return destinations().ranked(page -> sorryPageReplaces(page, origin));
    }

    /** Whether a sorry page may take the users of an origin: all other targets but drained origins have been down for as long as it requires. */
    boolean sorryPageReplaces(Target page, Target origin) {
        List<Target> others = origin.others()
                .filter(other -> other.edge() || !other.drained())
                .toList();
        return origin.spec().kind() == CdnKind.ORIGIN
                && !others.isEmpty()
                && others.stream()
                        .allMatch(other -> other.verdict().state().fails()
                                && !other.hiddenByGate()
                                && sorryPageDue(page, other.verdict()));
    }

    /** Whether a target has failed for as long as this sorry page requires. */
    private boolean sorryPageDue(Target page, Verdict failing) {
        return page.sorryPage() && failsNearlyAlways(failing) && situation.reached(sorryPageAt(page, failing));
    }

    private Instant sorryPageAt(Target page, Verdict failing) {
        return outageBegan(failing).plus(page.spec().sorryAfter());
    }

    /**
     * Verdicts begin anew after a time without a quorum. The outage does not, unless a probe has passed. Where no users have left, the
     * remembered fault may have been a partial one.
     */
    private Instant outageBegan(Verdict failing) {
        Instant stored = situation.targetStates().since(failing);
        TargetState state = situation.target(region, failing.target().cdn()).state();
        boolean continues = stored.isBefore(failing.downSince())
                && state.out().isPresent()
                && failing.evidence().window().allFailed()
                && situation.probed(region).noneMatch(target -> target.is(Verdict.State.UNKNOWN));
        return continues ? stored : failing.downSince();
    }

    /** A target may be UNHEALTHY while it still answers many requests. A few probes may hide that, so they count only for a new, complete outage. */
    boolean failsNearlyAlways(Verdict failing) {
        boolean fillsWindow = situation.reached(
                failing.downSince().plus(situation.name().detect().window()));
        Evidence evidence = failing.evidence();
        return !SharedAnswer.servesSome(failing)
                && evidence.present().nearlyAllFailed()
                && (evidence.window().nearlyAllFailed() || (evidence.present().allFailed() && !fillsWindow));
    }

    /** Whether a target that users could go to is not proven to work yet. */
    private boolean awaitsProof() {
        return targets()
                .filter(from -> from.heldBp() > 0 && from.unhealthy())
                .anyMatch(from -> targets().anyMatch(to -> TargetComparison.unproven(from.verdict(), to.verdict())));
    }
}

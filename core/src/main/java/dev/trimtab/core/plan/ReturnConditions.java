package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanReasons.until;

import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.FailbackSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides when users return to a CDN that they left, and when the next step of a return follows. Users do not go back and
 * forth then, and caches that went cold can warm up. A return begins when the CDN has been healthy for its hold-down in the
 * region; each relapse doubles the hold-down. Every step needs the pause since the last one, an open window, a CDN that is
 * healthy and not slow, and the consent of its signals ({@link SignalGate}).
 * Its size is limited by {@link ReturnSteps}, and the safety rules follow.
 *
 * <p>At a provider that holds one answer at a time, a return has a single step. Users come back before the hold-down ends
 * only if no other target can take them, or if every target that serves them now has become worse.
 */
final class ReturnConditions {

    /** Probability of delaying the next step of a return although the target is healthy. */
    private static final double STEP_ALPHA = 0.01;

    /** How long a target must be healthy before users return early, because others serve them worse. */
    static final Duration WORSE_AFTER = Duration.ofMinutes(5);

    /** A longer time without a verdict restarts a hold-down. */
    private static final Duration GAP_MAX = Duration.ofMinutes(1);

    /** A step that is overdue by this time counts as stuck: it probably has no room, or a rule holds it. */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(5);

    /** A target that users left longer ago may take them at once. */
    private static final Duration JUST_LEFT = Duration.ofMinutes(5);

    private final Target target;
    private final Situation situation;
    private final FailbackSpec failback;

    ReturnConditions(Target target) {
        this.target = target;
        this.situation = target.situation();
        this.failback = situation.failback();
    }

    /** Whether users left the target, and it may get more of them now. */
    boolean mayGrow() {
        return (target.returning() || over(target.state()))
                && !target.ending()
                && !situation.pinned(target.region())
                && !target.drained()
                && target.barred().isEmpty()
                && waitsFor().isEmpty();
    }

    /** What holds the next step after the hold-down. Of several pauses, the one that ends last. The decision and its reason both come from here. */
    private Optional<String> waitsFor() {
        return waitForHealth()
                .or(() -> doubt().map(why -> "because " + why))
                .or(this::waitForWindow)
                .or(() -> Stream.of(
                                stepPauseEnds()
                                        .filter(any -> !asksFirst())
                                        .map(end -> Map.entry("for the next step", end)),
                                awaitsProbesUntil().map(end -> Map.entry("for more probes", end)),
                                othersBeginAt().map(end -> Map.entry("for other regions", end)),
                                reliefPauseEnds().map(end -> Map.entry("for a partial move", end)))
                        .flatMap(Optional::stream)
                        .max(Map.Entry.comparingByValue())
                        .map(pause -> pause.getKey() + until(pause.getValue())));
    }

    private Optional<String> waitForHealth() {
        if (target.returning()) {
            return works() ? Optional.empty() : Optional.of("until it is healthy and not slow" + whySlow());
        }
        return tooSlow()
                ? Optional.of(String.format(
                        Locale.ROOT,
                        "because it is slow: %.1f times its usual latency, limit %.1f",
                        target.verdict().evidence().latencyFactor(),
                        TargetComparison.LATENCY_LIMIT))
                : Optional.of("until it fails no more than the origin").filter(any -> !works());
    }

    private Optional<String> waitForWindow() {
        return failback.window()
                .filter(window -> !windowOpen())
                .map(window -> "for the failback window, which opens at " + window.opensAt(situation.now()) + " ("
                        + window + ")");
    }

    /**
     * The end of the pause since the last step of a return. All regions and CDNs share it, so one write has all
     * steps. With the defaults these are 12 writes an hour, which is what returns may use; partial moves count, too.
     */
    private Optional<Instant> stepPauseEnds() {
        Optional<Instant> step =
                Target.lastPauseEnds(situation.allTargets().stream().filter(this::pausesAfter));
        // It may have taken users of a full CDN just before its hold-down ended.
        Optional<Instant> own = situation.steps().pauseEnds(target).filter(any -> target.outOrReturningAfterFault());
        return Stream.of(situation.usersMoveUntil(), step, own)
                .flatMap(Optional::stream)
                .max(Instant::compareTo);
    }

    /** A partial move contains no step for other regions. They wait only if they could take the room that its next steps need. */
    private boolean pausesAfter(Target other) {
        return other.state() instanceof TargetState.Returning last
                && (other.region().equals(target.region())
                        || !partialMoveAt(other.region(), last.steppedAt())
                        || situation.limits().sharedBy(target, other));
    }

    private boolean partialMoveAt(RegionId region, Instant at) {
        return situation
                .targets(region)
                .anyMatch(from -> from.state() instanceof TargetState.Eased eased
                        && eased.steppedAt().equals(at));
    }

    /**
     * A few probes cannot show that there is no partial fault: after a restart, a gap in the reports, or a lucky run between errors.
     * So the next step waits until the verdict has lasted.
     */
    Instant probedEnoughAt() {
        return probedEnoughAfter(target.verdict().since());
    }

    /**
     * Until when the next step waits for more probes. A first step waits only after a restart or a gap in the reports during the
     * hold-down, because the CDN may have failed unseen.
     */
    private Optional<Instant> awaitsProbesUntil() {
        Instant usableSince = target.verdict().sameUseSince();
        Optional<Instant> until = switch (target.state()) {
            case TargetState.Returning returning -> Optional.of(probedEnoughAt());
            case TargetState.Away left ->
                left.cleanSince()
                        .filter(clean -> clean.isBefore(usableSince)
                                && target.remembered().afterFault())
                        .map(clean -> probedEnoughAfter(usableSince));
            default -> Optional.empty();
        };
        // With errors of the origin, no verdict lasts. OriginErrors requires as many probes instead.
        return until.filter(end -> !situation.reached(end) && !relievesFailingOrigin());
    }

    private Instant probedEnoughAfter(Instant start) {
        Duration window = situation.name().detect().window();
        return start.plus(Collections.min(List.of(window, failback.stepEvery())));
    }

    /** Why users who can wait do not go there, although the verdict would allow it. */
    Optional<String> doubt() {
        return localOutage().or(() -> SignalGate.holdsReturn(target));
    }

    /** Says so if it is down in one network, or in some of the regions that get this answer. */
    Optional<String> localOutage() {
        return stillDownIn()
                .map(network -> "it is down in network " + network + " (until "
                        + networkWaitEnds().truncatedTo(ChronoUnit.SECONDS) + " at the latest)")
                .or(() -> SharedAnswer.outage(target));
    }

    /**
     * A network in which the CDN is down for all agents, although it works elsewhere: a move would send these users
     * to errors. The wait has an end, because the CDN may only block the agents.
     */
    private Optional<Network> stillDownIn() {
        return target.downIn().filter(any -> !situation.reached(networkWaitEnds()) && usersCanWait());
    }

    /** Users on a target without weight wait only for a return, and on an origin only if another edge can take them. */
    private boolean usersCanWait() {
        return target.in()
                ? !situation.anyStandsIn(target.region())
                : !situation.originStandsIn(target.region()) || anEdgeServesAll();
    }

    /** Whether an edge without a limit on its share may take users now, and works in every network. */
    private boolean anEdgeServesAll() {
        return situation
                .probed(target.region())
                .anyMatch(edge -> edge.availableEdge()
                        && edge.weight() > 0
                        && edge.downIn().isEmpty()
                        && edge.returns().pastHoldDown()
                        && edge.spec().usableShareBp() == Shares.WHOLE);
    }

    /** Without an outage, the wait counts from the network's first failures, or from the start of the return if that is earlier. */
    private Instant networkWaitEnds() {
        if (target.remembered().afterFault()) {
            return recoveredAt().plus(failback.holdDownMax());
        }
        Instant due = target.state() instanceof TargetState.Returning returning
                ? returning.since()
                : target.state().returnsAt().orElse(target.in() ? situation.now() : Instant.EPOCH);
        return target.verdict().votes().stream()
                .filter(vote -> vote.state() == HealthState.UNHEALTHY)
                .map(Vote::since)
                .max(Instant::compareTo)
                .filter(due::isAfter)
                .orElse(due)
                .plus(failback.holdDownMax());
    }

    /** When its outage ended. The verdict begins anew after a restart or a gap in the reports, so what is remembered counts if it is earlier. */
    private Instant recoveredAt() {
        Instant usableSince = target.verdict().sameUseSince();
        Optional<Instant> remembered = switch (target.state()) {
            case TargetState.Returning returning -> Optional.of(returning.since());
            case TargetState.Away left -> left.cleanSince();
            default -> Optional.empty();
        };
        return remembered.filter(usableSince::isAfter).orElse(usableSince);
    }

    /**
     * When other regions begin their return, if that is soon. They begin in one write then. After a failure a region waits for one pause
     * between steps at most, after a partial move for one hold-down: its users are well where they are.
     */
    private Optional<Instant> othersBeginAt() {
        Duration most = target.reduced() ? failback.holdDown() : failback.stepEvery();
        Instant latest = target.state().returnsAt().map(over -> over.plus(most)).orElse(Instant.MIN);
        return situation.regions().stream()
                .filter(other -> !other.equals(target.region()) && !situation.pinned(other))
                .flatMap(other -> situation.target(other, target.cdn()).state().returnsAt().stream())
                .filter(at -> !situation.reached(at) && !at.isAfter(latest))
                .max(Instant::compareTo);
    }

    /** The next step away from a partly failing CDN. A return between these steps would move the same users again. */
    private Optional<Instant> reliefPauseEnds() {
        return Target.lastPauseEnds(
                situation.probed(target.region()).filter(other -> other.reduced() && other.is(Verdict.State.DEGRADED)));
    }

    /** Whether the window for returns is open, and no freeze holds them. */
    boolean open() {
        return closed().isEmpty();
    }

    /** What returns wait for otherwise. */
    Optional<String> closed() {
        return waitForWindow().or(this::waitForFreeze);
    }

    Optional<String> waitForFreeze() {
        return situation
                .interventions()
                .freezeOf(situation.name().name(), Intervention.Freeze.Scope.RETURNS)
                .map(freeze -> "for the end of freeze " + freeze.id() + ","
                        + until(freeze.claim().until()));
    }

    /**
     * Whether the CDN may take users of another one without waiting for its return. It may if it has not failed, but is
     * new or was drained, and returns are not frozen.
     */
    boolean mayGainEarly() {
        return (target.state() instanceof TargetState.Out || target.returning())
                && !target.remembered().afterFault()
                && !situation.frozen(Intervention.Freeze.Scope.RETURNS);
    }

    /** Whether it has not failed, and no approval, window or freeze holds its return. */
    boolean waitsOnlyForSteps() {
        return mayGainEarly() && open() && !asksFirst();
    }

    /** Whether a return is under way, or waits only for its hold-down. */
    boolean expected() {
        return (target.returning()
                        ? target.healthy()
                        : target.state().returnsAt().isPresent() && !asksFirst())
                && windowOpen()
                && doubt().isEmpty();
    }

    /** Whether a step of a return is due, and not stuck. */
    boolean stepsNow() {
        return nextStepAt().isPresent() && !stuck() && !asksFirst() && open() && mayGrow();
    }

    /** Whether the next step of its return is long overdue. */
    boolean stuck() {
        return nextStepAt()
                .filter(at -> situation.reached(at.plus(STUCK_AFTER)))
                .isPresent();
    }

    private Optional<Instant> nextStepAt() {
        return target.state() instanceof TargetState.Returning last
                ? Optional.of(last.steppedAt().plus(failback.stepEvery()))
                : target.state().returnsAt();
    }

    /** Whether a return begins only with an operator's approval. It is offered between the steps of others, too. */
    boolean asksFirst() {
        return failback.mode() == FailbackSpec.Mode.MANUAL && target.state() instanceof TargetState.Away;
    }

    /** Whether its users wait for an approval, the window or the end of a freeze. */
    boolean heldByFailbackOrFreeze() {
        return asksFirst() || !open();
    }

    /** Whether users are away in this state, and the CDN has been healthy for long enough since. */
    boolean over(TargetState state) {
        // What is remembered does not contain the verdict of this round yet.
        return state instanceof TargetState.Away left
                && left.cleanSince()
                        .filter(clean -> clean())
                        .filter(clean -> situation.reached(clean.plus(left.holdDown()))
                                || (situation.reached(clean.plus(WORSE_AFTER)) && othersAreWorse()))
                        .isPresent();
    }

    /** Whether its hold-down ends within this time, and nothing else will hold its return then. */
    boolean beginsWithin(Duration time) {
        return target.state()
                .returnsAt()
                .filter(at -> situation.reached(at.minus(time)) && expected() && windowOpenAt(at))
                .isPresent();
    }

    /** Whether no hold-down keeps users away: it is over, or ends early because the others are worse. */
    boolean pastHoldDown() {
        return target.rested() || over(target.state());
    }

    /** Since when a CDN that users left has been healthy; empty when it is not healthy now. */
    Optional<Instant> cleanSince(Optional<Instant> before) {
        return clean() ? before.or(() -> Optional.of(situation.now())) : Optional.empty();
    }

    /**
     * Whether it has no verdict, and that does not restart its hold-down: every start of a controller has a short time without one.
     * A CDN that has not failed needs no hold-down after a longer time either.
     */
    boolean inHarmlessGap(TargetState.Away left) {
        return target.is(Verdict.State.UNKNOWN)
                && (!situation.reached(target.verdict().since().plus(GAP_MAX))
                        || !target.remembered().with(left).afterFault());
    }

    /** Whether its verdict lets users return. */
    boolean healthyEnough() {
        return target.healthy() || longAsSlowAsOthers() || slowButNeeded() || relievesFailingOrigin();
    }

    /** The largest share that its health allows. One that is slower than others, or has errors, takes only the users of origins: others would leave it again. */
    int limitByHealthBp() {
        if (target.healthy() || (longAsSlowAsOthers() && works())) {
            return Shares.WHOLE;
        }
        return works() ? target.heldBp() + situation.onOriginsBp(target.region()) : 0;
    }

    /** Whether users are on an origin, and its errors are the only ones of this edge. They may end only when users leave it. */
    private boolean relievesFailingOrigin() {
        return situation.originStandsIn(target.region()) && OriginErrors.explain(target);
    }

    /** Whether this moment counts for its hold-down. */
    boolean clean() {
        return (healthyEnough()
                        && !target.failsMoreThanNormal(Target.CLEAN_ALPHA)
                        && SharedAnswer.outage(target).isEmpty())
                || (situation.originStandsIn(target.region()) && OriginErrors.mayExplain(target));
    }

    /** Whether every other target that serves users fails more requests than this one, or an origin with users for a whole step has become far slower. */
    private boolean othersAreWorse() {
        List<Target> serving = situation
                .targets(target.region())
                .filter(other -> other.heldBp() > 0 && !other.cdn().equals(target.cdn()))
                .toList();
        boolean allFailMore = !serving.isEmpty()
                && serving.stream()
                        .allMatch(other -> other.is(Verdict.State.DEGRADED)
                                && TargetComparison.likelyGain(other.verdict(), target.verdict()));
        Predicate<Target> slowOrigin = other -> !other.edge()
                && other.standsIn()
                && other.heldBp() >= failback.stepMaxBp()
                && other.is(Verdict.State.DEGRADED)
                && TargetComparison.farSlower(other.verdict(), target.verdict());
        // A slow answer is better than the next outage of a flapping CDN, or than one that all users meet.
        boolean littleRisk = !target.relapsed() && !situation.oneAnswer();
        return allFailMore || (littleRisk && serving.stream().anyMatch(slowOrigin));
    }

    /**
     * Whether the CDN may take users of one that fails partly. Before its hold-down is over, it must fail less, and have
     * worked long enough. A slow CDN never completes a hold-down, so it may also relieve a far slower one.
     */
    boolean mayRelieve(Target from) {
        Verdict verdict = target.verdict();
        return pastHoldDown()
                || (workedLongEnoughFor(from) && TargetComparison.likelyGain(from.verdict(), verdict))
                || (target.slowEdge()
                        && from.verdict().slowOnly()
                        && usableForHoldDown(from)
                        && justReducedUntil(from).isEmpty()
                        && TargetComparison.gains(from.verdict(), verdict));
    }

    /** Whether it has completed its hold-down, or worked lately. One with a few errors does neither, so being usable for as long suffices. */
    private boolean workedLongEnoughFor(Target from) {
        return pastHoldDown() || usableForHoldDown(from) || workedLately();
    }

    /** Holds users of a target that fails partly until this one has {@link #workedLongEnoughFor} them. */
    Optional<String> tooEarlyFor(Target from) {
        return Guard.when(
                !workedLongEnoughFor(from),
                () -> target.reduced() && target.failsPartly() && longCleanAt().isEmpty()
                        ? target + " has errors, too, and takes no users" + until(usableForHoldDownAt(from))
                                + " (hold-down), unless it is healthy for " + WORSE_AFTER.toMinutes() + " min"
                        : untilWorkedLately());
    }

    private boolean usableForHoldDown(Target from) {
        return situation.reached(usableForHoldDownAt(from));
    }

    private Instant usableForHoldDownAt(Target from) {
        Verdict verdict = target.verdict();
        boolean workedBeforeGap = target.remembered()
                .slowness()
                .filter(slow -> slow.beforeGapIn(verdict))
                .isPresent();
        Instant usable = workedBeforeGap
                ? probedEnoughAfter(verdict.sameUseSince())
                : verdict.sameUseSince().plus(holdDown());
        return justReducedUntil(from)
                .filter(end -> !target.slowWithoutErrors() && end.isAfter(usable))
                .orElse(usable);
    }

    /** The end of one hold-down since users left it; empty if that has passed, or the other target fails far more. */
    private Optional<Instant> justReducedUntil(Target other) {
        return target.state() instanceof TargetState.Eased eased
                        && !(target.ending() && clean())
                        && !TargetComparison.failsFarMore(other.verdict(), target.verdict())
                ? situation.pending(eased.steppedAt().plus(holdDown()))
                : Optional.empty();
    }

    private Duration holdDown() {
        return target.remembered().relapses().holdDown(failback, situation.now());
    }

    /**
     * From when an edge that has failed may take users back: after it has worked for the {@link #failoverWait}, and after five
     * minutes in any case. Two CDNs that fail alternately then do not push users back and forth.
     */
    Instant takesFailoverFrom() {
        boolean left = target.edge()
                && target.remembered().afterFault()
                && target.weight() > 0
                && situation.targets(target.region()).noneMatch(from -> from.heldBp() > 0 && cannotWait(from));
        if (!left || !(target.state() instanceof TargetState.Out out)) {
            return Instant.MIN;
        }
        Instant rested = out.since().plus(JUST_LEFT);
        Instant works = target.verdict().sameUseSince().plus(failoverWait());
        return target.usable() && works.isBefore(rested) ? works : rested;
    }

    /**
     * How long a failover to this CDN waits if it failed lately: a short fault is over before users follow a DNS change. Each relapse
     * doubles the wait, up to one TTL, until the CDN has been usable for five minutes.
     */
    Duration failoverWait() {
        Duration wait = outageLongOver()
                ? Situation.USERS_FOLLOW
                : target.remembered().relapses().doubled(Situation.USERS_FOLLOW, situation.now());
        return Collections.min(List.of(wait, situation.name().ttl(), JUST_LEFT));
    }

    /** Users on a sorry page do not wait. Nor do those of a dead target if this one has lasting errors: each run of them would restart the wait. */
    private boolean cannotWait(Target from) {
        return from.sorryPage()
                || (from.servesNothing()
                        && target.usable()
                        && target.faults().errorsSince().isPresent());
    }

    /** Holds users of a failing or full target until {@link #takesFailoverFrom}. */
    Optional<String> justFailed() {
        return situation
                .pending(takesFailoverFrom())
                .map(end -> target + " has just failed, and takes no users" + until(end));
    }

    /**
     * Like {@link #worksAgain}, but a gap in the reports does not count as a fault. A restart forgets failures that agents saw, so the
     * probes must reach back beyond the window.
     */
    boolean noRecentFault() {
        Evidence evidence = target.verdict().evidence();
        return worksAgain()
                || (target.healthy()
                        && evidence.window().failed() == 0
                        && evidence.halfHour().probes() > evidence.window().probes()
                        && target.state() instanceof TargetState.Out out
                        && situation.reached(out.since().plus(JUST_LEFT)));
    }

    /** Whether it has not failed for five minutes if users left it after a fault. */
    boolean worksAgain() {
        return !target.remembered().afterFault() || !(target.state() instanceof TargetState.Out) || workedLately();
    }

    /** Whether a CDN that users left has been healthy for five minutes, or usable for as long and is only slow or has few errors now. */
    boolean workedLately() {
        Optional<Instant> clean = longCleanAt();
        boolean longClean = clean.filter(situation::reached).isPresent();
        return longClean
                || (outageLongOver() && ((clean.isEmpty() && target.slowWithoutErrors()) || fewErrorsAfterOutage()));
    }

    /** Whether it has been usable for five minutes. It may be slow or have errors. */
    boolean outageLongOver() {
        return target.usable() && situation.reached(outageLongOverAt());
    }

    /** From when that is so, if it is usable now and stays so. */
    Instant outageLongOverAt() {
        return target.verdict().sameUseSince().plus(WORSE_AFTER);
    }

    /** The reason for users who wait for {@link #workedLately}, or for the hold-down if that is shorter. */
    String untilWorkedLately() {
        if (target.healthy()
                && target.state() instanceof TargetState.Away left
                && left.holdDown().compareTo(WORSE_AFTER) < 0) {
            return target + " takes no users" + untilHoldDownEnds(left);
        }
        return target + " takes users only once it has worked for " + WORSE_AFTER.toMinutes() + " min"
                + longCleanAt()
                        .flatMap(situation::pending)
                        .map(end -> ", so it waits" + until(end))
                        .orElse("");
    }

    /** When it will have been healthy for five minutes since users left; empty while it is not healthy. */
    private Optional<Instant> longCleanAt() {
        return target.state() instanceof TargetState.Away left
                ? left.cleanSince().map(since -> since.plus(WORSE_AFTER))
                : Optional.empty();
    }

    private boolean fewErrorsAfterOutage() {
        return target.state() instanceof TargetState.Out
                && TargetComparison.failsLessThan(TargetComparison.FEW, target.verdict());
    }

    /** Whether health and latency of the CDN allow more users. */
    private boolean works() {
        return ((healthyEnough() && !target.failsMoreThanNormal(STEP_ALPHA)) || relievesFailingOrigin()) && !tooSlow();
    }

    /** Whether the configured window for returns is open. Without a window it always is. */
    private boolean windowOpen() {
        failback.window().ifPresent(window -> situation.clock().decideAgainAt(window.changesAt(situation.now())));
        return windowOpenAt(situation.now());
    }

    private boolean windowOpenAt(Instant time) {
        return failback.window().map(window -> window.openAt(time)).orElse(true);
    }

    private boolean tooSlow() {
        return target.verdict().evidence().latencyFactor() > TargetComparison.LATENCY_LIMIT
                && !longAsSlowAsOthers()
                && !slowButNeeded();
    }

    private boolean longAsSlowAsOthers() {
        return slownessAcceptedAt().filter(situation::reached).isPresent();
    }

    /**
     * From when an edge counts as healthy, because all targets with users are about as slow; empty if they are not, or users would leave
     * for a faster one. This must last for a hold-down: the origin may be struggling, and the cache misses of a return would add to its load.
     */
    private Optional<Instant> slownessAcceptedAt() {
        Verdict verdict = target.verdict();
        if (!target.edge() || !verdict.slowOnly()) {
            return Optional.empty();
        }
        List<Verdict> serving = target.othersWithUsers().map(Target::verdict).toList();
        boolean keepsUp = serving.stream()
                        .allMatch(other -> other.slowOnly() && TargetComparison.keepsUp(verdict, other))
                && target.others()
                        .noneMatch(other -> other.availableEdge() && TargetComparison.gains(verdict, other.verdict()));
        if (serving.isEmpty() || !keepsUp) {
            return Optional.empty();
        }
        return Stream.concat(Stream.of(verdict), serving.stream())
                .map(slow -> slow.since().plus(holdDown()))
                .max(Instant::compareTo);
    }

    /**
     * Whether an edge is only slow, users are on an origin that is not much faster, and no better edge can take all of them. Their load
     * on the origin may be what slows the edges, so waiting would never end.
     */
    private boolean slowButNeeded() {
        return target.edge()
                && target.verdict().slowOnly()
                && target.others()
                        .anyMatch(origin -> !origin.edge()
                                && origin.standsIn()
                                && !TargetComparison.gains(target.verdict(), origin.verdict()))
                && target.others()
                        .noneMatch(other ->
                                (other.availableEdge() && other.hasRoomForOrigins()) || fasterAlternative(other));
    }

    /** Whether another slow edge can take those users, and they would leave this one for it. */
    private boolean fasterAlternative(Target other) {
        return other.slowEdge() && TargetComparison.gains(target.verdict(), other.verdict()) && other.canEmptyOrigins();
    }

    /** What the users who left the CDN wait for, and until when; empty when none wait. */
    Optional<String> missing() {
        TargetState state = target.state();
        String held = Shares.percent(target.heldBp());
        if (target.returning()) {
            return Optional.of(target + " returns in steps, now " + held + waiting(waitsFor()));
        }
        if (!(state instanceof TargetState.Away left)) {
            return Optional.empty();
        }
        String away = target
                + (left instanceof TargetState.Eased
                        ? " is reduced to " + held
                        : target.heldBp() > 0 ? " waits for its return" : " is out");
        if (target.ending()) {
            return Optional.of((left instanceof TargetState.Out ? target + " is out" : away)
                    + ", and its users do not return: " + target.endOfContract());
        }
        if (over(left) && situation.oneAnswer() && !target.remembered().afterFault()) {
            return Guard.when(
                    Goals.of(situation).fullBp(target) > 0, () -> target + " will get all users" + waiting(waitsFor()));
        }
        if (over(left)) {
            String due = left.returnsAt().flatMap(situation::pending).isPresent()
                    ? " may return early, because the other targets fail more or are far slower"
                    : target.remembered().afterFault() ? " has completed its hold-down" : " gets its users in steps";
            return Optional.of(target + due + waiting(waitsFor()));
        }
        return Optional.of(away + untilHoldDownEnds(left) + waiting(waitForWindow()));
    }

    private String untilHoldDownEnds(TargetState.Away left) {
        return left.returnsAt()
                .flatMap(situation::pending)
                .map(end -> until(end) + " (hold-down)")
                .or(() -> SharedAnswer.outage(target)
                        .filter(any -> target.healthy())
                        .map(why -> ", because " + why))
                .orElseGet(() -> switch (left) {
                    case TargetState.Away any when target.is(Verdict.State.UNKNOWN) -> " until it has a verdict";
                    case TargetState.Out out -> " until it has been healthy for " + out.holdDownText() + whySlow();
                    case TargetState.Eased eased ->
                        target.healthy()
                                ? " until its probes pass as often as usual"
                                : ": " + target.verdict().reason();
                });
    }

    private static String waiting(Optional<String> wait) {
        return wait.map(text -> ", waiting " + text).orElse("");
    }

    private String whySlow() {
        String why = slownessAcceptedAt()
                .flatMap(situation::pending)
                .map(end ->
                        target.healthInNumbers() + "; the others are slow, too, so this holds users only" + until(end))
                .orElseGet(target.verdict()::reason);
        return target.verdict().slowOnly() ? " (" + why + ")" : "";
    }
}

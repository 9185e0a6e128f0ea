package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.FailbackSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Decides when users return to a CDN that they left, and when the next step of a return follows. Users do not go back and
 * forth then, and caches that went cold can warm up. A return begins when the CDN has been healthy for its hold-down in the
 * region; each relapse doubles the hold-down. Every step needs the pause since the last one, an open window, a CDN that is
 * healthy and not slow, and the consent of its signals ({@link SignalGate}).
 * Its size is limited by {@link GoalMoves}, and the safety rules follow.
 *
 * <p>At a provider that holds one answer at a time, a return has a single step. Users come back before the hold-down ends
 * only if no other target can take them, or if every target that serves them now has become worse.
 */
final class ReturnConditions {
    /** Probability of treating a healthy target as not healthy. */
    private static final double CLEAN_ALPHA = 0.05;

    /** Probability of delaying the next step of a return although the target is healthy. */
    private static final double STEP_ALPHA = 0.01;

    /** How long a target must be healthy before users return early, because others serve them worse. */
    static final Duration WORSE_AFTER = Duration.ofMinutes(5);

    static final String ASKS_FIRST = ", waiting for an operator's approval to begin (failback mode manual)";

    private final Situation situation;
    private final Instant now;
    private final FailbackSpec failback;

    ReturnConditions(Situation situation) {
        this.situation = situation;
        this.now = situation.now();
        this.failback = situation.name().failback();
    }

    /**
     * Whether the pause since the last step of a return has passed. All regions and CDNs share it, so one write has all
     * steps. With the defaults these are 12 writes an hour, which is what returns may use.
     */
    private boolean stepDue() {
        return situation.targetStates().byRegionAndCdn().values().stream()
                .noneMatch(standing ->
                        standing.state() instanceof TargetState.Returning last && justStepped(last.steppedAt()));
    }

    /** The same for partial moves. */
    boolean reliefDue() {
        return situation.targetStates().byRegionAndCdn().values().stream()
                .noneMatch(standing ->
                        standing.state() instanceof TargetState.Eased last && justStepped(last.steppedAt()));
    }

    boolean justStepped(Instant at) {
        return now.isBefore(at.plus(failback.stepEvery()));
    }

    /**
     * Whether a target that users left may get more of them now.
     *
     * @param begin whether a return may begin; otherwise only one that has begun continues
     */
    boolean mayGrow(RegionId region, CdnId cdn, boolean begin) {
        boolean over = switch (situation.state(region, cdn)) {
            case TargetState.Returning returning -> works(region, cdn);
            case TargetState.Away away -> begin && over(away, region, cdn) && !slow(region, cdn);
            case TargetState.In in -> false;
            case TargetState.Drained drained -> false;
        };
        return over
                && (stepDue() || asksFirst(region, cdn))
                && !othersBeginSoon(region, cdn)
                && windowOpen()
                && !situation.ending(cdn)
                && situation.pin(region).isEmpty()
                && situation.drain(region, cdn).isEmpty()
                && situation.barred(cdn).isEmpty()
                && SignalGate.holds(situation, cdn).isEmpty();
    }

    /**
     * Whether another region begins its return soon. They begin in one write then. After a failure a region waits for one pause
     * between steps at most, after a partial move for one hold-down: its users are well where they are.
     */
    private boolean othersBeginSoon(RegionId region, CdnId cdn) {
        TargetState left = situation.state(region, cdn);
        Duration most = left instanceof TargetState.Eased ? failback.holdDown() : failback.stepEvery();
        return left.returnsAt()
                .map(over -> over.plus(most))
                .filter(latest -> now.isBefore(latest)
                        && situation.regions().stream()
                                .filter(other -> !other.equals(region))
                                .flatMap(other -> situation.state(other, cdn).returnsAt().stream())
                                .anyMatch(at -> at.isAfter(now) && !at.isAfter(latest)))
                .isPresent();
    }

    /** Whether operators let users return to a target now: no freeze, an open window, and no approval missing. */
    boolean allowed(RegionId region, CdnId cdn) {
        return open() && !asksFirst(region, cdn);
    }

    /** Whether the window for returns is open, and no freeze holds them. */
    boolean open() {
        return windowOpen()
                && situation
                        .interventions()
                        .freezeOf(situation.name().name(), Intervention.Freeze.Scope.RETURNS)
                        .isEmpty();
    }

    /** Whether a return begins only with an operator's approval. It is offered between the steps of others, too. */
    boolean asksFirst(RegionId region, CdnId cdn) {
        return failback.mode() == FailbackSpec.Mode.MANUAL
                && situation.standing(region, cdn).away();
    }

    /** Whether a CDN has been healthy for long enough after users left it. */
    boolean over(TargetState.Away left, RegionId region, CdnId cdn) {
        // What is remembered does not contain the verdict of this round yet.
        return left.cleanSince()
                .filter(clean -> cleanSince(left.cleanSince(), region, cdn).isPresent())
                .filter(clean -> !now.isBefore(clean.plus(left.holdDown()))
                        || (!now.isBefore(clean.plus(WORSE_AFTER)) && othersAreWorse(region, cdn)))
                .isPresent();
    }

    /** Since when a CDN that users left has been healthy; empty when it is not healthy now. */
    Optional<Instant> cleanSince(Optional<Instant> before, RegionId region, CdnId cdn) {
        Verdict verdict = situation.verdict(region, cdn);
        return verdict.state() == Verdict.State.HEALTHY && !fails(verdict, CLEAN_ALPHA)
                ? before.or(() -> Optional.of(now))
                : Optional.empty();
    }

    /** Whether more requests fail than normal (5 × baseline, at least 1 %), with this probability of an error. */
    private static boolean fails(Verdict verdict, double alpha) {
        return verdict.evidence().fresh().exceeds(verdict.evidence().cleanLimit(), alpha);
    }

    /** Whether part of the requests fails at every target that serves users, and fewer would fail at this one. */
    private boolean othersAreWorse(RegionId region, CdnId cdn) {
        List<Verdict> serving = situation
                .cdns()
                .filter(other -> situation.publishedBp(region, other) > 0)
                .map(other -> situation.verdict(region, other))
                .toList();
        return !serving.isEmpty()
                && serving.stream()
                        .allMatch(verdict -> verdict.state() == Verdict.State.DEGRADED
                                && TargetComparison.likelyGain(verdict, situation.verdict(region, cdn)));
    }

    /**
     * Whether a CDN may take users of one that fails partly: after its hold-down, or when it has worked for as long and is only
     * slow. A slow CDN never completes a hold-down, but its answers are better than errors.
     */
    boolean mayRelieve(RegionId region, CdnId from, CdnId to) {
        Verdict verdict = situation.verdict(region, to);
        Duration holdDown = situation.standing(region, to).relapses().holdDown(failback, now);
        return situation.rested(region, to)
                || (verdict.slowOnly()
                        && !fails(verdict, CLEAN_ALPHA)
                        && !now.isBefore(verdict.sameUseSince().plus(holdDown))
                        && TargetComparison.likelyGain(situation.verdict(region, from), verdict));
    }

    /** Whether health and latency of a CDN allow more users. */
    boolean works(RegionId region, CdnId cdn) {
        Verdict verdict = situation.verdict(region, cdn);
        return verdict.state() == Verdict.State.HEALTHY && !fails(verdict, STEP_ALPHA) && !slow(region, cdn);
    }

    /** Whether the configured window for returns is open. Without a window it always is. */
    private boolean windowOpen() {
        return failback.window().map(window -> window.openAt(situation.now())).orElse(true);
    }

    private boolean slow(RegionId region, CdnId cdn) {
        return situation.verdict(region, cdn).evidence().latencyFactor() > TargetComparison.LATENCY_LIMIT;
    }

    /** What the users of a CDN that is out wait for, and until when. */
    String missing(TargetState.Out out, RegionId region, CdnId cdn) {
        Optional<String> ends = neverBecause(cdn);
        if (ends.isPresent()) {
            return " is out, and its users do not return: " + ends.get();
        }
        Optional<Instant> at = out.returnsAt();
        String until = situation.publishedBp(region, cdn) > 0 ? " gets no more users until " : " is out until ";
        if (at.isEmpty()) {
            return until + "it has been healthy for " + out.holdDownText() + missingWindow();
        }
        if (at.get().isAfter(situation.now())) {
            return until + at.get().truncatedTo(ChronoUnit.SECONDS) + " (hold-down)" + missingWindow();
        }
        String missing = slow(region, cdn)
                ? String.format(
                        Locale.ROOT,
                        " and waits because it is slow: %.1f times its usual latency, limit %.1f",
                        situation.verdict(region, cdn).evidence().latencyFactor(),
                        TargetComparison.LATENCY_LIMIT)
                : stepDue() ? "" : " and waits for the next step";
        return " has completed its hold-down" + missing + missingSignal(cdn) + missingWindow();
    }

    /** What the users who left a reduced CDN wait for, and until when. */
    String missing(TargetState.Eased eased, RegionId region, CdnId cdn) {
        String reduced = " is reduced to " + Shares.percent(situation.publishedBp(region, cdn));
        return neverBecause(cdn)
                .map(ends -> reduced + ", and its users do not return: " + ends)
                .orElseGet(() -> reduced + ": " + situation.verdict(region, cdn).reason()
                        + eased.returnsAt()
                                .map(at -> ", until " + at.truncatedTo(ChronoUnit.SECONDS) + " (hold-down)")
                                .orElse("")
                        + (over(eased, region, cdn) ? missingSignal(cdn) : "")
                        + missingWindow());
    }

    /** Why users never return to a CDN; empty when they may return some time. */
    private Optional<String> neverBecause(CdnId cdn) {
        return Optional.of(situation.cdn(cdn))
                .filter(spec -> situation.ending(cdn))
                .flatMap(CdnSpec::endsOn)
                .map(day -> "its contract ends on " + day + " (endsOn)");
    }

    /** What the next step of a return waits for besides the pause between steps; empty when for nothing. */
    String missingForStep(RegionId region, CdnId cdn) {
        return (works(region, cdn) ? "" : ", waiting until it is healthy and not slow")
                + (asksFirst(region, cdn) ? ASKS_FIRST : "")
                + missingSignal(cdn)
                + missingWindow();
    }

    private String missingSignal(CdnId cdn) {
        return SignalGate.holds(situation, cdn)
                .map(why -> ", waiting because " + why)
                .orElse("");
    }

    /** When the window for returns opens; empty while it is open. */
    String missingWindow() {
        return failback.window()
                .filter(window -> !window.openAt(situation.now()))
                .map(window -> ", waiting for the failback window, which opens at " + window.opensAt(situation.now())
                        + " (" + window + ")")
                .orElse("");
    }
}

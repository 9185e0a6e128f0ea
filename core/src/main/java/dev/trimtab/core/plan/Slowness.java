package dev.trimtab.core.plan;

import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.ClockSkewGuard;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The fact that a CDN is slow while its users are away. A controller that starts meanwhile learns this latency as the usual one,
 * and calls the CDN healthy. For planning it stays slow until it gets faster, or no other edge is much faster.
 *
 * @param millis see {@link Evidence#typicalMillis}
 * @param factor see {@link Evidence#latencyFactor}
 */
public record Slowness(int millis, double factor, Instant since) {
    /** After this, the controller's own verdict counts: the latency may have changed for good. */
    private static final Duration REMEMBERED = Duration.ofDays(1);

    /** What to remember after this round. Small changes are left out, because each change is stored. */
    static Optional<Slowness> of(Target target) {
        Verdict verdict = target.verdict();
        Evidence evidence = verdict.evidence();
        int present = evidence.typicalMillis();
        Optional<Slowness> known = remembered(target);
        if (!verdict.slowOnly() || present == 0) {
            return known.filter(slow -> !target.healthy() || slow.mayLast(verdict));
        }
        Instant since = known.map(Slowness::since).orElse(target.situation().now());
        return known.filter(slow -> !clearlyLess(present, slow.millis) && !clearlyLess(slow.millis, present))
                .or(() -> Optional.of(new Slowness(present, evidence.latencyFactor(), since)));
    }

    /** The verdict that planning uses instead of a HEALTHY one; empty when that one stands. */
    static Optional<Verdict> verdictOn(Target target) {
        return remembered(target)
                .filter(slow ->
                        !target.in() && target.healthy() && slow.mayLast(target.verdict()) && hasFasterEdge(target))
                .map(slow -> target.verdict().assumedSlow(slow.factor, slow.reason()));
    }

    private static Optional<Slowness> remembered(Target target) {
        return target.standing().slowness().filter(slow -> !target.situation().reached(slow.until()));
    }

    /** Whether the CDN is not known to be faster, and this controller has not had a verdict on it all the time. */
    private boolean mayLast(Verdict healthy) {
        int present = healthy.evidence().typicalMillis();
        return healthy.sameUseSince().isAfter(since) && (present == 0 || !clearlyLess(present, millis));
    }

    private static boolean clearlyLess(int millis, int thanMillis) {
        return millis * TargetComparison.LATENCY_LIMIT <= thanMillis;
    }

    private static boolean hasFasterEdge(Target target) {
        return target.situation()
                .probed(target.region())
                .filter(other -> other.edge() && other.usable())
                .anyMatch(other -> TargetComparison.muchFaster(
                        target.verdict().evidence(), other.verdict().evidence()));
    }

    private String reason() {
        return "it was slow with " + millis + " ms, and is not clearly faster yet; this counts until "
                + until().truncatedTo(ChronoUnit.SECONDS) + " at the latest";
    }

    Instant until() {
        return since.plus(REMEMBERED);
    }

    Slowness upTo(Instant now) {
        return new Slowness(millis, factor, ClockSkewGuard.happened(since, now));
    }
}

package dev.trimtab.core.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.ClockSkewGuard;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The fact that a CDN is slow while its users are away. A controller that starts meanwhile learns this latency as the usual one,
 * and calls the CDN healthy. For planning it stays slow until it gets faster, or keeps up with the other edges.
 *
 * @param millis see {@link Evidence#fastestMillis}
 * @param factor see {@link Evidence#latencyFactor}
 */
public record Slowness(
        @JsonProperty("slowMillis") int millis,
        @JsonProperty("slowFactor") double factor,
        @JsonProperty("slowSince") Instant since) {
    /** After this, the controller's own verdict counts: the latency may have changed for good. */
    private static final Duration REMEMBERED = Duration.ofDays(1);

    /**
     * What to remember after this round. An outage ends it. Only a clear rise is noted: each change is stored, and latency falls
     * before the verdict does.
     */
    static Optional<Slowness> of(Target target) {
        Verdict verdict = target.verdict();
        Evidence evidence = verdict.evidence();
        int present = evidence.fastestMillis();
        Optional<Slowness> known = remembered(target);
        if (!verdict.slowOnly() || present == 0) {
            return known.filter(slow -> target.healthy()
                    ? slow.mayBeHiddenIn(verdict)
                    : !verdict.state().fails());
        }
        Instant since = known.map(Slowness::since).orElse(target.situation().now());
        return known.filter(slow -> !clearlyLess(slow.millis, present))
                .or(() -> Optional.of(new Slowness(present, evidence.latencyFactor(), since)));
    }

    /** The verdict that planning uses instead of a HEALTHY one; empty when that one stands. */
    static Optional<Verdict> verdictOn(Target target) {
        return remembered(target)
                .filter(slow -> !target.in()
                        && target.healthy()
                        && slow.mayBeHiddenIn(target.verdict())
                        && !keepsUpWithOthers(target))
                .map(slow -> target.verdict().assumedSlow(slow.factor, slow.reason()));
    }

    private static Optional<Slowness> remembered(Target target) {
        return target.remembered().slowness().filter(slow -> !target.situation().reached(slow.until()));
    }

    /** Whether a restart or a time without a quorum lies between the beginning and this verdict. */
    boolean beforeGapIn(Verdict usable) {
        return usable.sameUseSince().isAfter(since);
    }

    /** Whether a HEALTHY verdict may rest on a wrong usual latency, and the CDN is not known to be faster. */
    private boolean mayBeHiddenIn(Verdict healthy) {
        int present = healthy.evidence().fastestMillis();
        return beforeGapIn(healthy) && (present == 0 || !clearlyLess(present, millis));
    }

    private static boolean clearlyLess(int millis, int thanMillis) {
        return millis * TargetComparison.LATENCY_LIMIT <= thanMillis;
    }

    /** Whether other edges work, and none of them is much faster. */
    private static boolean keepsUpWithOthers(Target target) {
        List<Evidence> others = target.others()
                .filter(other -> other.edge() && other.usable())
                .map(other -> other.verdict().evidence())
                .toList();
        return !others.isEmpty()
                && others.stream()
                        .noneMatch(other ->
                                TargetComparison.muchFaster(target.verdict().evidence(), other));
    }

    private String reason() {
        return "it was slow with " + millis + " ms, and is not clearly faster yet; this counts"
                + PlanReasons.until(until()) + " at the latest";
    }

    Instant until() {
        return since.plus(REMEMBERED);
    }

    Slowness upTo(Instant now) {
        return new Slowness(millis, factor, ClockSkewGuard.happened(since, now));
    }
}

package dev.trimtab.core.health;

import dev.trimtab.core.name.Network;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Probe results of one target in one region in numbers, summed over the trusted agents. Only probes of the users'
 * path count.
 *
 * @param last the two newest probes of every check
 * @param present the probes of the last two minutes: at least five of every check, at most ten
 * @param window the probes within {@code detect.window}
 * @param fresh the newest probes of every check, up to {@code detect.window}, that ran after its last outage. During a
 *     brownout, or while it stays down in a quorum of networks, only an outage of the whole target counts as one
 * @param halfHour the probes of the last 30 minutes
 * @param trimmed the probes of the last 30 minutes that ran after the last outage or fault. The worst networks, one fewer than
 *     the quorum needs, count as no worse than the next one, so that a minority cannot raise the ratio
 * @param baseline the target's long-term failure ratio
 * @param latencyFactor latency of the newest probes divided by the usual latency: 1 is usual, 0 is unknown
 * @param fastestMillis median over the networks of the total time of each check's fastest new probe; 0 when unknown
 * @param medianMillis the same for the median of each check's new probes, which shows a slowdown sooner
 * @param failingNetworks the probes within {@code detect.window} of each network in which more fail than random errors
 *     explain, and still do
 * @param freshTrimmed {@code fresh}, with the worst networks counted as in {@code trimmed}
 * @param passedInARow the newest probes, as many of every check, among which none failed
 * @param users for all regions that get this answer, while the other numbers may come from some of them. Empty if it is the answer of
 *     one region, or if their {@code users} are not configured
 */
public record Evidence(
        ProbeCounts last,
        ProbeCounts present,
        ProbeCounts window,
        ProbeCounts fresh,
        ProbeCounts halfHour,
        ProbeCounts trimmed,
        double baseline,
        double latencyFactor,
        int fastestMillis,
        int medianMillis,
        SortedMap<Network, ProbeCounts> failingNetworks,
        ProbeCounts freshTrimmed,
        int passedInARow,
        Optional<AffectedUsers> users) {
    /** Baseline of a target without history. */
    public static final double BASELINE_START = 0.002;

    /** A failure ratio below this is always clean, whatever the baseline. */
    public static final double CLEAN_FLOOR = 0.01;

    /** A failure ratio up to this many times the baseline is clean. */
    public static final double CLEAN_TIMES_BASELINE = 5;

    public static final Evidence NONE = new Evidence(
            ProbeCounts.NONE,
            ProbeCounts.NONE,
            ProbeCounts.NONE,
            ProbeCounts.NONE,
            ProbeCounts.NONE,
            ProbeCounts.NONE,
            BASELINE_START,
            0,
            0);

    /** Without failures in single networks. */
    public Evidence(
            ProbeCounts last,
            ProbeCounts present,
            ProbeCounts window,
            ProbeCounts fresh,
            ProbeCounts halfHour,
            ProbeCounts trimmed,
            double baseline,
            double latencyFactor,
            int fastestMillis) {
        this(
                last,
                present,
                window,
                fresh,
                halfHour,
                trimmed,
                baseline,
                latencyFactor,
                fastestMillis,
                fastestMillis,
                Collections.emptySortedMap(),
                fresh,
                present.failed() == 0 ? present.probes() : 0,
                Optional.empty());
    }

    Evidence withLatencyFactor(double factor) {
        return copy(factor, users);
    }

    public Evidence with(AffectedUsers affected) {
        return copy(latencyFactor, Optional.of(affected));
    }

    private Evidence copy(double factor, Optional<AffectedUsers> affected) {
        return new Evidence(
                last,
                present,
                window,
                fresh,
                halfHour,
                trimmed,
                baseline,
                factor,
                fastestMillis,
                medianMillis,
                failingNetworks,
                freshTrimmed,
                passedInARow,
                affected);
    }

    /** Whether an outage ended so recently that {@link #present} reaches back to it. */
    public boolean presentContainsOutage() {
        return fresh.probes() < present.probes();
    }

    /** The failure ratio up to which a target is clean. */
    public double cleanLimit() {
        return Math.max(CLEAN_TIMES_BASELINE * baseline, CLEAN_FLOOR);
    }
}

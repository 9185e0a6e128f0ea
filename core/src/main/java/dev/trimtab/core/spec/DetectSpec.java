package dev.trimtab.core.spec;

import java.time.Duration;

/**
 * How the targets of a name are probed.
 *
 * @param interval between two probes of one check by one agent
 * @param timeout for one probe, from name resolution to the last byte
 * @param fall failed probes in a row that make a check unhealthy; the first failure is confirmed at once
 * @param rise intervals in a row without a failed probe that make a check healthy; new checks use half intervals
 * @param window time over which failure ratios are computed
 * @param budget probes per second of one agent to one host at most, including confirmations
 * @param replicas how many live agents of each region and network probe a target; {@link #ALL} = all of them
 */
public record DetectSpec(
        Duration interval, Duration timeout, int fall, int rise, Duration window, int budget, int replicas) {

    /** An agent sends at most this many suspicions per second. */
    public static final int SUSPICIONS_PER_SECOND = 25;

    /** Every agent probes every target. */
    public static final int ALL = 0;

    /** Default for {@code budget}. */
    public static final int BUDGET_DEFAULT = 50;

    public static final int BUDGET_MAX = 1000;

    // Agents get these settings in a message, not through the schema, so the record checks the limits, too.
    public static final int INTERVAL_MIN_MILLIS = 100;
    public static final int TIMEOUT_MIN_MILLIS = 10;
    public static final int FALL_MAX = 100;
    public static final int RISE_MAX = 1000;

    public DetectSpec {
        if (budget < 1 || budget > BUDGET_MAX) {
            throw new IllegalArgumentException("detect: budget is " + budget + ", not 1 to " + BUDGET_MAX);
        }
        if (replicas < 0) {
            throw new IllegalArgumentException("detect: replicas is " + replicas);
        }
        if (interval.toMillis() < INTERVAL_MIN_MILLIS
                || timeout.toMillis() < TIMEOUT_MIN_MILLIS
                || fall < 1
                || rise < 1
                || fall > FALL_MAX
                || rise > RISE_MAX) {
            throw new IllegalArgumentException("detect: interval >= " + INTERVAL_MIN_MILLIS + "ms, timeout >= "
                    + TIMEOUT_MIN_MILLIS + "ms, fall 1.." + FALL_MAX + ", rise 1.." + RISE_MAX);
        }
    }

    /** Settings with which every agent probes every target. */
    public DetectSpec(Duration interval, Duration timeout, int fall, int rise, Duration window, int budget) {
        this(interval, timeout, fall, rise, window, budget, ALL);
    }

    /** Settings with the default budget. */
    public DetectSpec(Duration interval, Duration timeout, int fall, int rise, Duration window) {
        this(interval, timeout, fall, rise, window, BUDGET_DEFAULT);
    }

    /** The settings that agents need: without {@code replicas}, which only controllers use. */
    public DetectSpec forAgents() {
        return replicas == ALL ? this : new DetectSpec(interval, timeout, fall, rise, window, budget);
    }

    /** Suspicions of other agents cause at most one additional probe in this time. */
    public Duration suspicionInterval() {
        return interval.dividedBy(2);
    }

    /** Age at which a probe becomes stale: three intervals and the maximum duration of two probes. */
    public Duration staleAfter() {
        return Duration.ofMillis(staleMillis());
    }

    /** {@link #staleAfter} in milliseconds; called for every vote in every round. */
    public long staleMillis() {
        return 3 * interval.toMillis() + 2 * timeout.toMillis();
    }
}

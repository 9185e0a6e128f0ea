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
 * @param replicas how many live vantages of each region and network probe a target; {@link #ALL} = all of them
 */
public record DetectSpec(
        Duration interval, Duration timeout, int fall, int rise, Duration window, int budget, int replicas) {
    /** Every vantage probes every target. */
    public static final int ALL = 0;

    /** Default for {@code budget}. */
    public static final int BUDGET_DEFAULT = 50;

    public static final int BUDGET_MAX = 1000;

    public DetectSpec {
        if (budget < 1 || budget > BUDGET_MAX) {
            throw new IllegalArgumentException("detect: budget is " + budget + ", not 1 to " + BUDGET_MAX);
        }
        if (replicas < 0) {
            throw new IllegalArgumentException("detect: replicas is " + replicas);
        }
        if (interval.toMillis() < 100 || timeout.toMillis() < 10 || fall < 1 || rise < 1 || fall > 100 || rise > 1000) {
            throw new IllegalArgumentException("detect: interval >= 100ms, timeout >= 10ms, fall 1..100, rise 1..1000");
        }
    }

    /** Settings with which every vantage probes every target. */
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

    /** Suspicions of other vantages cause at most one additional probe in this time. */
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

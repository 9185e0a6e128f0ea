package dev.trimtab.core.health;

import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ReportLines;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * Health of one check as one agent sees it.
 *
 * <p>A check is UNHEALTHY while the last {@code fall} probes failed, or half of the last {@value #MEMORY_PROBES}. After
 * that it is DEGRADED until {@code rise} clean intervals have passed, so that one bad request in six never stays a hard
 * failure. It is then HEALTHY, unless its remembered failures exceed the clean limit, or its answers are degraded or
 * slow. It starts as {@link HealthState#UNKNOWN} and returns to that when the newest probe is stale.
 *
 * @param cause failure class, when the check is not healthy
 * @param reason with numbers
 * @param pending whether the state depends on probes that are still to come
 */
public record CheckHealth(
        HealthState state, Instant since, Optional<FailureClass> cause, String reason, boolean pending) {
    /**
     * Failures are remembered for this many probes, so that an intermittent fault is not forgotten after each success.
     */
    public static final int MEMORY_PROBES = 10;

    /**
     * This many failed probes in the memory make a check UNHEALTHY. Random loss of 5 % causes that once in 16 000
     * probes of one agent.
     */
    public static final int MEMORY_FAILED = 5;

    /** Probability, per test, of calling a clean target DEGRADED. */
    public static final double ALPHA = 0.001;

    /** Prefix of the reason when the newest probe could not run; the agent's error text follows. */
    static final String BLIND = "blind: ";

    public static CheckHealth unknown(Instant now, String reason) {
        return new CheckHealth(HealthState.UNKNOWN, now, Optional.empty(), reason, false);
    }

    /**
     * The health after a new tally.
     *
     * @param counted how many of the newest probes may count; earlier ones are ignored
     * @param ageMillis age of the newest probe
     */
    CheckHealth next(
            CheckTally tally, int counted, long ageMillis, LatencyStats latency, DetectSpec detect, Instant now) {
        int memory = Math.min(tally.memoryProbes(), counted);
        if (memory == 0) {
            return unknown(tally, now);
        }
        if (ageMillis > detect.staleMillis()) {
            return stale(ageMillis, detect, now);
        }
        int run = Math.min(tally.failedProbes(), counted);
        if (run >= detect.fall()) {
            return become(
                    HealthState.UNHEALTHY,
                    tally.lastFailure(),
                    run + " failed probes in a row, fall " + detect.fall() + described(tally),
                    now);
        }
        int failed = tally.failedAmong(Math.min(MEMORY_PROBES, memory));
        if (failed >= MEMORY_FAILED) {
            return become(
                    HealthState.UNHEALTHY,
                    tally.lastFailure(),
                    failed + " of the last " + MEMORY_PROBES + " probes failed" + described(tally),
                    now);
        }
        return notUnhealthy(tally, counted, memory, latency, detect, now);
    }

    /** Whether the check is healthy and does not depend on probes that are still to come. */
    boolean settled() {
        return state == HealthState.HEALTHY && !pending;
    }

    /**
     * Whether a settled check stays settled after this report line: no remembered failure, and nothing degraded, slow
     * or stale. A fast path that creates no objects; when it returns false, {@link #next} decides.
     */
    static boolean staysSettled(
            ReportLines lines, int line, int counted, long ageMillis, LatencyStats latency, DetectSpec detect) {
        return lines.memory(line) == 0
                && Math.min(lines.memoryProbes(line), counted) > 0
                && ageMillis <= detect.staleMillis()
                && lines.failedProbes(line) == 0
                && lines.degradedProbes(line) == 0
                && !latency.slow()
                && Math.min(lines.cleanIntervals(line), counted) >= detect.rise();
    }

    /** The health when the newest probe is too old. */
    CheckHealth stale(long ageMillis, DetectSpec detect, Instant now) {
        return become(
                HealthState.UNKNOWN,
                Optional.empty(),
                "last probe " + seconds(ageMillis) + " ago, stale after " + seconds(detect.staleMillis()),
                now);
    }

    private CheckHealth notUnhealthy(
            CheckTally tally, int counted, int memory, LatencyStats latency, DetectSpec detect, Instant now) {
        int fresh = sinceOutage(tally.memory(), memory, detect.fall());
        int remembered = tally.failedAmong(fresh);
        if (remembered > 0 && new ProbeCounts(fresh, remembered).exceeds(Evidence.CLEAN_FLOOR, ALPHA)) {
            return become(
                    HealthState.DEGRADED,
                    tally.lastFailure(),
                    remembered + " of the last " + fresh + " probes failed, more than random errors of 1 % explain"
                            + described(tally),
                    now);
        }
        int degradedRun = Math.min(tally.degradedProbes(), counted);
        int clean = Math.min(tally.cleanIntervals(), counted);
        if (clean >= detect.rise() || state == HealthState.HEALTHY) {
            if (degradedRun >= detect.fall()) {
                return become(
                        HealthState.DEGRADED,
                        tally.lastFailure(),
                        degradedRun + " degraded probes in a row" + described(tally),
                        now);
            }
            if (latency.slow()) {
                return become(HealthState.DEGRADED, Optional.of(FailureClass.LATENCY), slow(latency), now);
            }
        }
        if (clean >= detect.rise()) {
            return state == HealthState.HEALTHY && !pending
                    ? this
                    : become(
                            HealthState.HEALTHY,
                            Optional.empty(),
                            // Most checks have this reason: share one string.
                            ("at least " + detect.rise() + " clean intervals, rise " + detect.rise()).intern(),
                            now);
        }
        if (state == HealthState.UNHEALTHY) {
            return new CheckHealth(HealthState.DEGRADED, now, cause, pending(tally, clean, detect), true);
        }
        return new CheckHealth(state, ClockSkewGuard.happened(since, now), cause, pending(tally, clean, detect), true);
    }

    /**
     * Number of probes newer than the newest run of {@code fall} failures. An outage that is over must not count as a
     * brownout, even if only its last failures are among these probes. A run that reaches the oldest bit may be longer.
     */
    static int sinceOutage(int memory, int probes, int fall) {
        for (int i = Integer.numberOfTrailingZeros(memory); i < probes; i++) {
            int run = Integer.numberOfTrailingZeros(~(memory >>> i));
            if (run >= fall || i + run == CheckTally.MEMORY_PROBES) {
                return i;
            }
        }
        return probes;
    }

    private CheckHealth unknown(CheckTally tally, Instant now) {
        boolean blind = tally.last() instanceof Outcome.Blind && tally.blindTotal() > 0;
        return become(HealthState.UNKNOWN, Optional.empty(), blind ? BLIND + tally.detail() : "no probe yet", now);
    }

    /**
     * Returns the same object when state, cause and reason are unchanged, so that callers can skip a new evaluation.
     */
    private CheckHealth become(HealthState next, Optional<FailureClass> why, String because, Instant now) {
        return next == state && why.equals(cause) && because.equals(reason) && !since.isAfter(now)
                ? this
                : new CheckHealth(next, next == state ? ClockSkewGuard.happened(since, now) : now, why, because, false);
    }

    private static String slow(LatencyStats latency) {
        return String.format(
                Locale.ROOT,
                "%.1f times slower than usual: %d ms, usually %d ms, limit %.1f times",
                latency.factor(),
                latency.recent() / 1000,
                (int) latency.usual() / 1000,
                LatencyStats.DEGRADED_FACTOR);
    }

    private static String pending(CheckTally tally, int clean, DetectSpec detect) {
        return tally.failedProbes() > 0
                ? "pending: " + tally.failedProbes() + " failed, fall " + detect.fall() + described(tally)
                : "pending: " + clean + " clean intervals, rise " + detect.rise();
    }

    private static String described(CheckTally tally) {
        String word = tally.lastFailure().map(FailureClass::word).orElse("");
        return (word.isEmpty() ? "" : " (" + word + ")") + (tally.detail().isEmpty() ? "" : ": " + tally.detail());
    }

    private static String seconds(long millis) {
        return millis / 1000 + "." + millis % 1000 / 100 + " s";
    }
}

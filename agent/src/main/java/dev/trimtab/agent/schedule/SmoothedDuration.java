package dev.trimtab.agent.schedule;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The usual duration of a check's probes: smoothed mean and deviation, with the weights of TCP's retransmission timer
 * (RFC 6298 §2).
 *
 * @param meanMicros 0 = unknown
 */
record SmoothedDuration(long meanMicros, long deviationMicros) {
    static final SmoothedDuration UNKNOWN = new SmoothedDuration(0, 0);

    /**
     * A probe is slow only if it exceeds the mean by at least this much, because a short pause of the target or of this
     * machine is not a hang.
     */
    static final Duration MARGIN_MIN = Duration.ofMillis(50);

    /** The same for a probe that follows another agent's suspicion. It sends no suspicion, so a wrong guess costs only one more probe. */
    static final Duration MARGIN_MIN_SUSPECTED = Duration.ofMillis(5);

    private static final int MEAN_WEIGHT = 8;
    private static final int DEVIATION_WEIGHT = 4;
    private static final int DEVIATIONS = 4;

    /** @param micros duration of a passed or degraded probe; 0 where it is unknown */
    SmoothedDuration next(long micros) {
        if (micros <= 0) {
            return this;
        }
        if (meanMicros == 0) {
            return new SmoothedDuration(micros, micros / 2);
        }
        long off = Math.abs(meanMicros - micros);
        return new SmoothedDuration(
                Math.max(1, meanMicros + (micros - meanMicros) / MEAN_WEIGHT),
                deviationMicros + (off - deviationMicros) / DEVIATION_WEIGHT);
    }

    /**
     * The time after which a probe is slower than usual; empty when the duration is unknown or when the timeout comes
     * first.
     */
    Optional<Duration> slowAfter(Duration marginMin, Duration timeout) {
        if (meanMicros == 0) {
            return Optional.empty();
        }
        Duration late = Duration.of(
                meanMicros + Math.max(TimeUnit.MICROSECONDS.convert(marginMin), DEVIATIONS * deviationMicros),
                java.time.temporal.ChronoUnit.MICROS);
        return late.compareTo(timeout) < 0 ? Optional.of(late) : Optional.empty();
    }
}

package dev.trimtab.provider.adapter;

import java.time.Duration;

/** The time limit of several calls together, on a monotonic clock. */
public record Deadline(long nanos) implements Comparable<Deadline> {
    public static Deadline in(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    /** Time that remains; zero or negative after the deadline. */
    public Duration left() {
        return Duration.ofNanos(nanos - System.nanoTime());
    }

    /** Waits for this time. False when the thread is interrupted. */
    public static boolean pause(Duration time) {
        try {
            Thread.sleep(time);
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public int compareTo(Deadline other) {
        return Long.signum(nanos - other.nanos);
    }
}

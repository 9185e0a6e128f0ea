package dev.trimtab.provider.azure;

import dev.trimtab.core.port.Priority;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Limits how many calls are made in any minute. Half of them are reserved for failovers. Thread-safe. */
final class MinuteLimit {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final int callsMax;
    /** When the calls of the last minute were made. */
    private final Deque<Instant> calls = new ArrayDeque<>();

    MinuteLimit(int callsMax) {
        this.callsMax = callsMax;
    }

    /** Counts a call that is about to be made. Returns how long it must wait instead when the minute is full. */
    synchronized Optional<Duration> count(Priority priority, Instant now) {
        while (!calls.isEmpty() && !calls.getFirst().plus(MINUTE).isAfter(now)) {
            calls.removeFirst();
        }
        int most = priority == Priority.FAILOVER ? callsMax : callsMax / 2;
        if (calls.size() < most) {
            calls.addLast(now);
            return Optional.empty();
        }
        // The call may be made when this one is a minute old.
        return Optional.of(calls.stream()
                .skip(calls.size() - most)
                .findFirst()
                .map(earlier -> Duration.between(now, earlier.plus(MINUTE)))
                .orElse(MINUTE));
    }
}

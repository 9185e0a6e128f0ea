package dev.trimtab.provider.adapter;

import dev.trimtab.core.port.Priority;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * How urgent some calls are, and the time that they have together.
 *
 * @param priority read again while a call waits, because a failover may have joined it
 */
public record CallContext(Supplier<Priority> priority, Deadline deadline) {
    /** Most answers arrive within this time. */
    private static final Duration ANSWER_TIME = Duration.ofMillis(500);

    public static CallContext of(Supplier<Priority> priority, Duration timeout) {
        return new CallContext(priority, Deadline.in(timeout));
    }

    public static CallContext of(Priority priority, Duration timeout) {
        return of(() -> priority, timeout);
    }

    public static CallContext ordinary(Duration timeout) {
        return of(Priority.ORDINARY, timeout);
    }

    /** Time that remains; zero or negative after the deadline. */
    public Duration left() {
        return deadline.left();
    }

    /** The same with half of the remaining time, so that other calls can follow. */
    public CallContext half() {
        return of(priority, left().dividedBy(2));
    }

    public CallContext threeQuarters() {
        return of(priority, left().multipliedBy(3).dividedBy(4));
    }

    /** The time in which a call may wait for a rate limit. One that is sent later would cost a token and end without an answer. */
    CallContext untilSending() {
        long answer = Math.clamp(left().toNanos() / 4, 0, ANSWER_TIME.toNanos());
        return new CallContext(priority, new Deadline(deadline.nanos() - answer));
    }
}

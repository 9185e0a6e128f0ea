package dev.trimtab.provider.adapter;

import dev.trimtab.core.port.Priority;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * A rate limit: many tokens at once after a pause, then a steady rate. Some are reserved for failovers, which also go
 * before other waiting calls. Thread-safe.
 */
public class TokenBucket {
    /** How often a waiting call checks whether it has become a failover. */
    private static final Duration CHECK_EVERY = Duration.ofMillis(50);

    private final LongSupplier nanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private int size;
    private int reserved;
    private long stepNanos;
    private int failovers;
    private long lastNow;
    /** When all tokens will be available again. Each token moves this time by one step. */
    private long full;

    /**
     * @param reserved tokens that only failovers may take
     * @param step time after which one more token is available
     */
    protected TokenBucket(int size, int reserved, Duration step, LongSupplier nanos) {
        this.size = size;
        this.reserved = reserved;
        this.stepNanos = step.toNanos();
        this.nanos = nanos;
        this.lastNow = nanos.getAsLong();
        this.full = lastNow;
    }

    /** Changes the limit. As many tokens as before are missing. */
    public final void resize(int newSize, int newReserved, Duration step) {
        locked(now -> {
            long missing = Math.ceilDiv(full - now, stepNanos);
            size = newSize;
            reserved = newReserved;
            stepNanos = step.toNanos();
            full = now + missing * stepNanos;
            return now;
        });
    }

    private long now() {
        long now = nanos.getAsLong();
        // A clock that was set back must neither fill the bucket nor empty it.
        full = Math.max(now, full - Math.max(0, lastNow - now));
        lastNow = now;
        return now;
    }

    private long locked(LongUnaryOperator step) {
        lock.lock();
        try {
            return step.applyAsLong(now());
        } finally {
            changed.signalAll();
            lock.unlock();
        }
    }

    /**
     * Takes a token, and waits for it if necessary. When that takes longer than {@code most}, returns the time until the
     * next token instead, without waiting if possible.
     *
     * @param priority read again while waiting, because a failover may have joined the same call
     */
    public final Optional<Duration> take(Supplier<Priority> priority, Duration most) {
        Deadline deadline = Deadline.in(most);
        boolean failover = false;
        lock.lock();
        try {
            while (true) {
                if (!failover && priority.get() == Priority.FAILOVER) {
                    failover = true;
                    failovers++;
                }
                long wait = waitNanos(failover ? Priority.FAILOVER : Priority.ORDINARY, now());
                if (wait <= 0) {
                    full += stepNanos;
                    return Optional.empty();
                }
                if (wait > deadline.left().toNanos()) {
                    return Optional.of(Duration.ofNanos(wait));
                }
                changed.await(Math.min(wait, CHECK_EVERY.toNanos()), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return Optional.of(CHECK_EVERY);
        } finally {
            failovers -= failover ? 1 : 0;
            changed.signalAll();
            lock.unlock();
        }
    }

    /** Time until a call of this priority may be made if no other one waits; zero or less when it may be made now. */
    final long waitNanos(Priority priority, long now) {
        long wait = full - now - (size - reserved(priority) - 1L) * stepNanos;
        // The next token is reserved for the waiting failover.
        return priority == Priority.ORDINARY && failovers > 0 ? Math.max(wait, stepNanos) : wait;
    }

    private int reserved(Priority priority) {
        return priority == Priority.FAILOVER ? 0 : reserved;
    }

    /** Number of tokens that may be taken now. */
    public final int free(Priority priority) {
        return (int) locked(now -> Math.max(0, size - reserved(priority) - Math.ceilDiv(full - now, stepNanos)));
    }

    /** Takes tokens without waiting, even more than there are. */
    public final void spend(int tokens) {
        locked(now -> full += tokens * stepNanos);
    }

    /** Sets the number of tokens that are left. */
    public final void setLeft(int tokens) {
        locked(now -> full = now + (size - tokens) * stepNanos);
    }

    public final Duration step() {
        return Duration.ofNanos(locked(now -> stepNanos));
    }
}

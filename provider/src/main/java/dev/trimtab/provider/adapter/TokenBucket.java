package dev.trimtab.provider.adapter;

import dev.trimtab.core.port.Priority;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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
    /** How often a waiting call checks whether it has become a failover, or the limit has changed. */
    private static final Duration CHECK_EVERY = Duration.ofMillis(50);

    private final LongSupplier nanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Map<Thread, Call> waiting = new ConcurrentHashMap<>();
    private int size;
    private int reserved;
    private long stepNanos;
    private long lastNow;
    /** When all tokens will be available again. Each token moves this time by one step. */
    private long full;

    private record Call(Priority priority, Deadline deadline) {
        /** The call with less time goes first, such as the read of a hold record. If chance decided, some would run out of time. */
        boolean follows(Call other) {
            return priority == other.priority && deadline.compareTo(other.deadline) > 0;
        }
    }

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
            lock.unlock();
        }
    }

    /**
     * Takes a token, and waits for it if necessary. When that takes longer than {@code most}, returns the time until its
     * turn instead, without waiting if possible.
     *
     * @param priority read again while waiting, because a failover may have joined the same call
     */
    public final Optional<Duration> take(Supplier<Priority> priority, Duration most) {
        Deadline deadline = Deadline.in(most);
        Thread caller = Thread.currentThread();
        lock.lock();
        try {
            while (true) {
                Call call = new Call(priority.get(), deadline);
                waiting.put(caller, call);
                long nextToken = waitNanos(call.priority(), now());
                long ownTurn = nextToken
                        + waiting.values().stream().filter(call::follows).count() * stepNanos;
                if (ownTurn <= 0) {
                    full += stepNanos;
                    return Optional.empty();
                }
                // Calls that are ahead may still give up.
                if (Math.max(0, nextToken) > deadline.left().toNanos()) {
                    return Optional.of(Duration.ofNanos(ownTurn));
                }
                changed.await(Math.min(ownTurn, CHECK_EVERY.toNanos()), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException ending) {
            caller.interrupt();
            return Optional.of(CHECK_EVERY);
        } finally {
            waiting.remove(caller);
            changed.signalAll();
            lock.unlock();
        }
    }

    /** Time until a call of this priority may be made if no other one waits; zero or less when it may be made now. */
    final long waitNanos(Priority priority, long now) {
        long wait = full - now - (size - reserved(priority) - 1L) * stepNanos;
        // The next token is reserved for the waiting failover.
        boolean yields = priority == Priority.ORDINARY
                && waiting.values().stream().anyMatch(call -> call.priority() == Priority.FAILOVER);
        return yields ? Math.max(wait, stepNanos) : wait;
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

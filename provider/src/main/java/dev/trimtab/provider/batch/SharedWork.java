package dev.trimtab.provider.batch;

import dev.trimtab.core.port.Priority;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs tasks one at a time, those of failovers first. The tasks that wait mostly need the same result, so the running
 * task gets a failover's priority while a failover waits. A task must not run another one here: it would wait for itself.
 */
public final class SharedWork {
    /** The next of several related tasks begins within this time. */
    private static final Duration IDLE_TIME = Duration.ofMillis(50);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    /** In order of arrival. */
    private final Map<Thread, Priority> waiting = new LinkedHashMap<>();

    private Optional<Thread> holder = Optional.empty();

    /** Runs a task when no other one is running. Empty when that takes too long; then the task was not run. */
    public <T> Optional<T> run(CallContext context, Function<CallContext, T> work) {
        if (!acquire(context.priority().get(), context.left())) {
            return Optional.empty();
        }
        try {
            return Optional.of(work.apply(new CallContext(
                    () -> locked(() -> waiting.containsValue(Priority.FAILOVER))
                            ? Priority.FAILOVER
                            : context.priority().get(),
                    context.deadline())));
        } finally {
            release();
        }
    }

    /** Makes a shared call. */
    public <T> Result<T> call(CallContext context, Function<CallContext, Result<T>> work) {
        return run(context, work).orElseGet(ApiClient::noTime);
    }

    /** The known value, which another task may find while this one waits. Otherwise finds it by a shared call. */
    public <T> Result<T> find(
            CallContext context, Supplier<Optional<T>> known, Function<CallContext, Result<T>> search) {
        return known.get()
                .<Result<T>>map(Result::of)
                .orElseGet(() -> call(
                        context,
                        shared -> known.get().<Result<T>>map(Result::of).orElseGet(() -> search.apply(shared))));
    }

    private void release() {
        lock.lock();
        try {
            holder = Optional.empty();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private boolean acquire(Priority priority, Duration most) {
        Thread caller = Thread.currentThread();
        long left = most.toNanos();
        lock.lock();
        waiting.put(caller, priority);
        try {
            while (holder.isPresent() || !caller.equals(next())) {
                if (left <= 0) {
                    return false;
                }
                left = changed.awaitNanos(left);
            }
            holder = Optional.of(caller);
            return true;
        } catch (InterruptedException ending) {
            caller.interrupt();
            return false;
        } finally {
            waiting.remove(caller);
            changed.signalAll();
            lock.unlock();
        }
    }

    private Thread next() {
        return Collections.min(waiting.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /**
     * Whether other tasks wait, so that more names will soon be read. For a failover only other failovers count. Always
     * false for the running task, since the others wait for it.
     */
    public boolean othersWait(Priority priority) {
        return locked(() -> priority == Priority.ORDINARY ? !waiting.isEmpty() : waiting.containsValue(priority))
                && !heldByCaller();
    }

    /** Whether the calling thread runs a task. */
    public boolean heldByCaller() {
        return locked(() -> holder.filter(Thread.currentThread()::equals).isPresent());
    }

    private boolean locked(BooleanSupplier condition) {
        lock.lock();
        try {
            return condition.getAsBoolean();
        } finally {
            lock.unlock();
        }
    }

    /** Returns when no task has run or waited for {@link #IDLE_TIME}, or after {@code most}. */
    public void awaitIdle(Duration most) {
        long end = System.nanoTime() + most.toNanos();
        long left = Math.min(most.toNanos(), IDLE_TIME.toNanos());
        lock.lock();
        try {
            while (left > 0) {
                left = changed.awaitNanos(left);
                if (holder.isPresent() || !waiting.isEmpty()) {
                    left = Math.min(end - System.nanoTime(), IDLE_TIME.toNanos());
                }
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }
}

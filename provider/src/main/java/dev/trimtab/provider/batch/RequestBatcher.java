package dev.trimtab.provider.batch;

import dev.trimtab.core.port.Priority;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Combines requests of several threads for a service that accepts many requests in one call and one call at a time. The
 * first thread sends its request immediately; requests that arrive meanwhile go together in the next call.
 *
 * <p>Batches are made here and not in the port, so that the control loop writes each name separately and a faulty name
 * delays no other. Waiting a moment for more names would delay every single failover.
 */
public final class RequestBatcher<T, R> {
    /** The request of one thread, until it has a result. */
    public static final class PendingRequest<T, R> {
        private final T request;
        private final CallContext context;
        private final Duration timeout;
        private final AtomicBoolean claimed = new AtomicBoolean();
        private final CompletableFuture<R> answer = new CompletableFuture<>();
        private final Runnable answered;

        private PendingRequest(T request, CallContext context, Runnable answered) {
            this.answered = answered;
            this.request = request;
            this.context = context;
            this.timeout = context.left();
        }

        public T request() {
            return request;
        }

        public Priority priority() {
            return context.priority().get();
        }

        public Deadline deadline() {
            return context.deadline();
        }

        public Duration left() {
            return context.left();
        }

        /** Whether less than a quarter of its time remains, so that new work may not end in time. */
        public boolean shortOfTime() {
            return left().compareTo(timeout.dividedBy(4)) < 0;
        }

        /**
         * Claims the request for processing; false when its caller has given up. From now on the caller waits for the
         * result without a time limit.
         */
        public boolean claim() {
            return claimed.compareAndSet(false, true);
        }

        /** Sets the result. The caller continues at once, even if other requests are still being processed. */
        public void answer(R result) {
            if (answer.complete(result)) {
                answered.run();
            }
        }

        public boolean open() {
            return !answer.isDone();
        }
    }

    private final Consumer<List<PendingRequest<T, R>>> work;
    private final Set<PendingRequest<T, R>> waiting = new LinkedHashSet<>();
    private final ReentrantLock lock = new ReentrantLock();

    /** One condition per waiting thread, in order of arrival. */
    private final Set<Condition> callers = new LinkedHashSet<>();

    private boolean running;

    /** @param work sets the result of at least one of the pending requests, which are in order of arrival */
    public RequestBatcher(Consumer<List<PendingRequest<T, R>>> work) {
        this.work = work;
    }

    /**
     * Submits one request. Empty when the time limit ended before the request was claimed; then nothing was done for
     * it.
     */
    public Optional<R> submit(T request, CallContext context) {
        return submitAll(List.of(request), context).get(0);
    }

    /** Submits several requests of one caller. Results are in the same order. */
    public List<Optional<R>> submitAll(List<T> requests, CallContext context) {
        if (requests.isEmpty()) {
            return List.of();
        }
        Condition wake = lock.newCondition();
        AtomicInteger open = new AtomicInteger(requests.size());
        Runnable answered = () -> {
            if (open.decrementAndGet() == 0) {
                signal(List.of(wake));
            }
        };
        List<PendingRequest<T, R>> own = requests.stream()
                .map(one -> new PendingRequest<T, R>(one, context, answered))
                .toList();
        synchronized (waiting) {
            waiting.addAll(own);
        }
        try {
            while (acquireTurn(own.get(0).left(), wake, () -> open.get() == 0)) {
                try {
                    work.accept(pending());
                } finally {
                    release();
                }
            }
            // Withdraw the requests that were not claimed, and wait for the results of the others.
            own.stream().filter(one -> one.open() && !one.claim()).forEach(one -> one.answer.join());
            return own.stream()
                    .map(one -> one.open() ? Optional.<R>empty() : Optional.of(one.answer.join()))
                    .toList();
        } finally {
            synchronized (waiting) {
                own.forEach(waiting::remove);
            }
        }
    }

    /** The highest priority among the pending requests. */
    public Priority highestPriority() {
        return urgentPriorities(pending()).isEmpty() ? Priority.ORDINARY : Priority.FAILOVER;
    }

    /** Thousands of names that are read together share one priority supplier, so each distinct one is called once. */
    private static <T, R> Set<Supplier<Priority>> urgentPriorities(List<PendingRequest<T, R>> waiting) {
        return waiting.stream()
                .map(one -> one.context.priority())
                .distinct()
                .filter(priority -> priority.get() == Priority.FAILOVER)
                .collect(Collectors.toSet());
    }

    /** The requests of the highest priority, the oldest first, without those whose time is nearly over. */
    public static <T, R> List<PendingRequest<T, R>> mostUrgent(List<PendingRequest<T, R>> waiting) {
        Set<Supplier<Priority>> urgent = urgentPriorities(waiting);
        List<PendingRequest<T, R>> inTime =
                waiting.stream().filter(one -> !one.shortOfTime()).toList();
        List<PendingRequest<T, R>> first = inTime.stream()
                .filter(one -> urgent.contains(one.context.priority()))
                .toList();
        return !first.isEmpty() ? first : !inTime.isEmpty() ? inTime : waiting;
    }

    /** For a call that serves all of these requests: a shorter time limit than the longest would make it fail for all. */
    public CallContext common(List<PendingRequest<T, R>> waiting) {
        return CallContext.of(
                this::highestPriority,
                mostUrgent(waiting).stream()
                        .map(PendingRequest::left)
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO));
    }

    /** All pending requests. Work that had to wait itself may call this again before it starts. */
    public List<PendingRequest<T, R>> pending() {
        synchronized (waiting) {
            return waiting.stream().filter(PendingRequest::open).toList();
        }
    }

    /**
     * Waits until no other thread is processing requests. False when the time limit ends, or as soon as the caller's
     * requests have their results, so that it does not delay threads that still wait.
     */
    private boolean acquireTurn(Duration most, Condition wake, BooleanSupplier done) {
        lock.lock();
        try {
            callers.add(wake);
            long left = most.toNanos();
            while (running && left > 0 && !done.getAsBoolean()) {
                left = wake.awaitNanos(left);
            }
            boolean acquired = !running && left > 0 && !done.getAsBoolean();
            running |= acquired;
            return acquired;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            callers.remove(wake);
            lock.unlock();
        }
    }

    private void release() {
        lock.lock();
        try {
            running = false;
            signal(callers);
        } finally {
            lock.unlock();
        }
    }

    private void signal(Collection<Condition> conditions) {
        lock.lock();
        try {
            conditions.forEach(Condition::signalAll);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Runs an action that must not run in parallel with the processing of requests; empty when its turn does not come
     * in time.
     */
    public <X> Optional<X> runExclusively(Duration timeout, Supplier<X> action) {
        if (!acquireTurn(timeout, lock.newCondition(), () -> false)) {
            return Optional.empty();
        }
        try {
            return Optional.of(action.get());
        } finally {
            release();
        }
    }
}

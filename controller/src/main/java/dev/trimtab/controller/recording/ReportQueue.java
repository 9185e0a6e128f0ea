package dev.trimtab.controller.recording;

import dev.trimtab.core.observe.Report;
import dev.trimtab.link.message.Assignment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A queue of reports for one recording. Reports that do not fit are dropped, and their number is added at their
 * position in the order.
 */
public final class ReportQueue {
    /** About seven minutes of ten agents. */
    static final int REPORTS_MAX = 4_096;

    /** Some 50 MB. */
    static final int OBSERVATIONS_MAX = 250_000;

    /** An item of the queue. */
    public sealed interface Item {}

    /** @param assignment that the report names */
    public record Arrived(Report report, Instant at, Assignment assignment) implements Item {}

    /** Reports that were dropped. */
    public record Lost(long reports, Instant from, Instant to) implements Item {}

    private final int reportsMax;
    private final int observationsMax;
    // A lock instead of a monitor, because virtual threads wait on it.
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition notEmpty = lock.newCondition();
    private final Deque<Item> waiting = new ArrayDeque<>();
    private int observations;
    private Optional<Lost> dropped = Optional.empty();

    ReportQueue(int reportsMax, int observationsMax) {
        this.reportsMax = reportsMax;
        this.observationsMax = observationsMax;
    }

    void offer(Arrived arrived) {
        lock.lock();
        try {
            int lines = arrived.report().observations().size();
            boolean room =
                    waiting.size() < reportsMax && (waiting.isEmpty() || observations + lines <= observationsMax);
            if (room) {
                dropped.ifPresent(waiting::addLast);
                dropped = Optional.empty();
                waiting.addLast(arrived);
                observations += lines;
            } else {
                dropped = Optional.of(dropped.map(lost -> new Lost(lost.reports() + 1, lost.from(), arrived.at()))
                        .orElseGet(() -> new Lost(1, arrived.at(), arrived.at())));
            }
            notEmpty.signal();
        } finally {
            lock.unlock();
        }
    }

    /** The next item; empty if none arrived in time. */
    public Optional<Item> poll(Duration timeout) throws InterruptedException {
        long nanos = timeout.toNanos();
        lock.lockInterruptibly();
        try {
            while (waiting.isEmpty() && dropped.isEmpty() && nanos > 0) {
                nanos = notEmpty.awaitNanos(nanos);
            }
            Optional<Item> next = Optional.ofNullable(waiting.pollFirst());
            if (next.isEmpty()) {
                next = dropped.map(lost -> lost);
                dropped = Optional.empty();
            }
            if (next.isPresent() && next.get() instanceof Arrived arrived) {
                observations -= arrived.report().observations().size();
            }
            return next;
        } finally {
            lock.unlock();
        }
    }
}

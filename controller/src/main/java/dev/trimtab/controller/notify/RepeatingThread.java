package dev.trimtab.controller.notify;

import dev.trimtab.controller.cluster.RepeatedTask;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs a task every second on a thread of its own, so that it delays nothing else. A virtual thread that computes would keep the control loop from running on a single CPU. */
public final class RepeatingThread implements AutoCloseable {
    static final Duration PACE = Duration.ofSeconds(1);

    private final Runnable task;
    private final ScheduledExecutorService thread;

    public RepeatingThread(String name, Runnable task) {
        this.task = new RepeatedTask(name, task);
        this.thread = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name(name).factory());
    }

    public void start() {
        thread.scheduleWithFixedDelay(task, 0, PACE.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try {
            thread.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

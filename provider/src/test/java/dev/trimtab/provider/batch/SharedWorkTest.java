package dev.trimtab.provider.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.port.Priority;
import dev.trimtab.provider.adapter.CallContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class SharedWorkTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Executor THREADS = Thread::startVirtualThread;

    private final SharedWork work = new SharedWork();
    private final List<String> order = Collections.synchronizedList(new ArrayList<>());

    private CompletableFuture<Void> start(String name, Priority priority) {
        CompletableFuture<Void> task = CompletableFuture.runAsync(
                () -> work.run(CallContext.of(priority, LONG), shared -> order.add(name)), THREADS);
        Awaitility.await().until(() -> work.othersWait(priority));
        return task;
    }

    @Test
    void a_failover_goes_before_tasks_that_have_waited_longer() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        CompletableFuture<CallContext> running = new CompletableFuture<>();
        THREADS.execute(
                () -> work.run(CallContext.ordinary(LONG), shared -> running.complete(shared) && end.join() == null));
        CallContext shared = running.join();
        assertThat(shared.priority().get()).isEqualTo(Priority.ORDINARY);

        CompletableFuture<Void> read = start("read", Priority.ORDINARY);
        CompletableFuture<Void> failover = start("failover", Priority.FAILOVER);

        assertThat(shared.priority().get())
                .as("the running task delays the failover")
                .isEqualTo(Priority.FAILOVER);
        end.complete(null);
        CompletableFuture.allOf(read, failover).join();
        assertThat(order).containsExactly("failover", "read");
    }

    @Test
    void the_next_task_runs_after_one_that_failed_or_was_interrupted() {
        CompletableFuture<Void> failed = CompletableFuture.runAsync(
                () -> work.run(CallContext.ordinary(LONG), shared -> {
                    throw new IllegalStateException("a bug");
                }),
                THREADS);
        assertThat(failed).failsWithin(LONG);

        boolean stillInterrupted = work.run(CallContext.ordinary(LONG), shared -> {
                    CompletableFuture<Boolean> waiting = new CompletableFuture<>();
                    Thread other = Thread.startVirtualThread(() -> waiting.complete(
                            work.run(CallContext.ordinary(LONG), never -> true).isEmpty()
                                    && Thread.currentThread().isInterrupted()));
                    other.interrupt();
                    return waiting.join();
                })
                .orElseThrow();

        assertThat(stillInterrupted).isTrue();
        assertThat(work.run(CallContext.ordinary(Duration.ZERO), shared -> "next"))
                .contains("next");
    }
}

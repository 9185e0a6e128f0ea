package dev.trimtab.provider.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.port.Priority;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class CallBudgetTest {
    private static final long STEP = Duration.ofSeconds(1).toNanos() / 4;

    private final AtomicLong now = new AtomicLong(1);
    private final CallBudget budget = new CallBudget(4, now::get);

    @Test
    void half_of_the_burst_is_reserved_for_failovers() {
        assertThat(atOnce(Priority.ORDINARY)).isEqualTo(3);
        assertThat(atOnce(Priority.FAILOVER)).isEqualTo(3);
        assertThat(atOnce(Priority.FAILOVER)).isZero();
    }

    @Test
    void failovers_do_not_exceed_the_rate_either() {
        atOnce(Priority.FAILOVER);
        now.addAndGet(STEP);
        assertThat(atOnce(Priority.FAILOVER)).isEqualTo(1);
        now.addAndGet(100 * STEP);
        assertThat(atOnce(Priority.FAILOVER)).isEqualTo(CallBudget.AT_ONCE);
    }

    @Test
    void ordinary_calls_can_use_the_full_rate_if_there_are_no_failovers() {
        atOnce(Priority.ORDINARY);
        for (int second = 0; second < 20; second++) {
            now.addAndGet(STEP);
            assertThat(atOnce(Priority.ORDINARY)).isEqualTo(1);
        }
    }

    @Test
    void a_waiting_failover_goes_before_all_other_calls() {
        atOnce(Priority.FAILOVER);
        CompletableFuture<Boolean> failover =
                CompletableFuture.supplyAsync(() -> budget.acquire(() -> Priority.FAILOVER, Duration.ofHours(1)));
        Awaitility.await().until(() -> budget.waitNanos(Priority.ORDINARY, Long.MAX_VALUE / 2) > 0);

        now.addAndGet(4 * STEP);

        assertThat(budget.acquire(() -> Priority.ORDINARY, Duration.ZERO)).isFalse();
        assertThat(failover.join()).isTrue();
    }

    @Test
    void a_failover_that_joins_a_waiting_read_raises_its_priority() {
        atOnce(Priority.ORDINARY);
        AtomicReference<Priority> priority = new AtomicReference<>(Priority.ORDINARY);
        CompletableFuture<Boolean> look =
                CompletableFuture.supplyAsync(() -> budget.acquire(priority::get, Duration.ofHours(1)));

        priority.set(Priority.FAILOVER);

        assertThat(look.join())
                .as("uses the calls reserved for failovers, since no time has passed")
                .isTrue();
    }

    @Test
    void the_failover_with_least_time_goes_first() {
        atOnce(Priority.FAILOVER);
        List<Integer> served = new CopyOnWriteArrayList<>();
        List<Integer> callers = List.of(0, 1, 2, 3, 4, 5);
        for (int caller : callers) {
            Thread thread = Thread.ofVirtual().start(() -> {
                if (budget.acquire(() -> Priority.FAILOVER, Duration.ofHours(6 - caller))) {
                    served.add(caller);
                }
            });
            Awaitility.await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        }

        for (int caller : callers) {
            now.addAndGet(STEP);
            Awaitility.await().until(() -> served.size() > caller);
        }
        assertThat(served).isEqualTo(callers.reversed());
    }

    @Test
    void a_wait_for_the_limit_leaves_time_for_the_answer() {
        CallContext call = CallContext.ordinary(Duration.ofHours(1));

        assertThat(call.untilSending().deadline().nanos())
                .isEqualTo(call.deadline().nanos() - 500_000_000);
    }

    private int atOnce(Priority priority) {
        int turns = 0;
        while (budget.acquire(() -> priority, Duration.ZERO)) {
            turns++;
        }
        return turns;
    }
}

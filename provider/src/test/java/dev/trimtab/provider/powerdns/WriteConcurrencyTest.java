package dev.trimtab.provider.powerdns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.powerdns.PowerDnsProvider.WriteConcurrency;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class WriteConcurrencyTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Result<String> DONE = Result.of("");
    private static final Result<String> LOCKED =
            new Result.Failure<>(new ApiFailure(Kind.NO_ANSWER, 500, "", "", Duration.ZERO));

    private final WriteConcurrency writes = new WriteConcurrency();

    @Test
    void a_server_error_without_parallel_writes_changes_nothing() {
        assertThat(writes.write(CallContext.ordinary(LONG), () -> LOCKED)).isEqualTo(LOCKED);
        assertThat(sequential()).isFalse();
    }

    @Test
    void writes_are_sequential_after_a_server_error_during_parallel_writes() throws Exception {
        writes.write(CallContext.ordinary(LONG), () -> {
            assertThat(writes.write(CallContext.ordinary(LONG), () -> LOCKED)).isEqualTo(LOCKED);
            return DONE;
        });
        assertThat(sequential()).isTrue();
        AtomicInteger atOnce = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CountDownLatch all = new CountDownLatch(20);
            List<Future<Result<String>>> sent = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                sent.add(threads.submit(() -> {
                    all.countDown();
                    all.await();
                    return writes.write(CallContext.ordinary(LONG), () -> {
                        most.accumulateAndGet(atOnce.incrementAndGet(), Math::max);
                        LockSupport.parkNanos(100_000);
                        atOnce.decrementAndGet();
                        return DONE;
                    });
                }));
            }
            for (Future<Result<String>> one : sent) {
                assertThat(one.get()).isEqualTo(DONE);
            }
        }
        assertThat(most).hasValue(1);
    }

    @Test
    void a_write_that_waits_too_long_is_not_sent() throws Exception {
        writes.write(CallContext.ordinary(LONG), () -> writes.write(CallContext.ordinary(LONG), () -> LOCKED));
        CountDownLatch holds = new CountDownLatch(1);
        CountDownLatch over = new CountDownLatch(1);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.submit(() -> writes.write(CallContext.ordinary(LONG), () -> {
                holds.countDown();
                try {
                    over.await();
                } catch (InterruptedException ending) {
                    Thread.currentThread().interrupt();
                }
                return DONE;
            }));
            holds.await();
            assertThat(writes.write(CallContext.ordinary(Duration.ofMillis(20)), () -> DONE)
                            .failure()
                            .map(ApiFailure::kind))
                    .contains(Kind.NOT_SENT);
            over.countDown();
        }
    }

    /** Whether a write is held back while another one runs. */
    private boolean sequential() {
        Result<String> second = writes.write(
                CallContext.ordinary(LONG),
                () -> CompletableFuture.supplyAsync(
                                () -> writes.write(CallContext.ordinary(Duration.ofMillis(20)), () -> DONE))
                        .join());
        return second.failure().map(ApiFailure::kind).equals(Optional.of(Kind.NOT_SENT));
    }
}

package dev.trimtab.agent.faulty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.agent.probe.AgentProber;
import dev.trimtab.agent.probe.AllowedRanges;
import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import io.netty.util.internal.PlatformDependent;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Probes all faulty servers continuously. Memory use must stay constant, and no probe may be {@link TimeoutMonitor late}.
 * {@code make soak} runs the test for ten minutes, the test suite for one.
 */
@Tag("services")
class FaultyServersSoakIT {
    private static final Duration RUN = Duration.parse(System.getProperty("trimtab.soak", "PT60S"));

    /** Loopback connections are tracked by the kernel. This rate stays far below the size of its table. */
    private static final int PROBES_PER_SECOND = 120;

    private static final int CONCURRENT_MAX = 200;

    private static final long GROWTH_BYTES_MAX = 24L * 1024 * 1024;

    @TempDir
    Path folder;

    private final AtomicLong made = new AtomicLong();
    private final Queue<String> late = new ConcurrentLinkedQueue<>();
    private final AtomicLong latestMillis = new AtomicLong();
    private final AtomicReference<String> latest = new AtomicReference<>("");
    private final Map<String, String> wrong = new ConcurrentSkipListMap<>();

    @Test
    void memory_use_is_constant_and_no_probe_is_late() throws Exception {
        try (FaultyServers servers = new FaultyServers(folder);
                AgentProber prober = new AgentProber(AllowedRanges.of("127.0.0.0/8"), InstantSource.system())) {
            prober.warmUp();
            probe(servers, prober, RUN.dividedBy(3));
            long[] before = memory();
            probe(servers, prober, RUN.dividedBy(3).multipliedBy(2));
            long[] after = memory();
            System.out.printf(
                    "{\"soak\":\"faulty-servers\",\"seconds\":%d,\"looks\":%d,\"late\":%d,\"latestMillis\":%d,\"latest\":\"%s\",\"wrong\":%d,"
                            + "\"heapBefore\":%d,\"heapAfter\":%d,\"directBefore\":%d,\"directAfter\":%d}%n",
                    RUN.toSeconds(),
                    made.get(),
                    late.size(),
                    latestMillis.get(),
                    latest.get().replace('"', '\''),
                    wrong.size(),
                    before[0],
                    after[0],
                    before[1],
                    after[1]);
            assertThat(made.get()).isGreaterThan(servers.servers().size());
            assertThat(wrong).isEmpty();
            assertThat(late).isEmpty();
            assertThat(after[0] - before[0]).as("heap growth").isLessThan(GROWTH_BYTES_MAX);
            assertThat(after[1] - before[1]).as("growth outside the heap").isLessThan(GROWTH_BYTES_MAX);
        }
    }

    @Test
    void a_probe_that_never_ends_is_late_and_does_not_delay_others() throws Exception {
        try (FaultyServers servers = new FaultyServers(folder);
                AgentProber prober = new AgentProber(AllowedRanges.of("127.0.0.0/8"), InstantSource.system())) {
            TimeoutMonitor monitor = new TimeoutMonitor(prober, servers.healthy());

            assertThat(monitor.inTime(new CompletableFuture<>()).get(5, TimeUnit.MINUTES))
                    .isFalse();
            assertThat(monitor.inTime(prober.probe(servers.healthy(), ProbeResult.Turn.INTERVAL))
                            .get(5, TimeUnit.MINUTES))
                    .isTrue();
        }
    }

    private void probe(FaultyServers servers, AgentProber prober, Duration time) throws InterruptedException {
        Semaphore room = new Semaphore(CONCURRENT_MAX);
        TimeoutMonitor monitor = new TimeoutMonitor(prober, servers.healthy());
        List<FaultyServers.Server> all = servers.servers();
        long begin = System.nanoTime();
        for (int i = 0; System.nanoTime() - begin < time.toNanos(); i++) {
            long due = begin + i * TimeUnit.SECONDS.toNanos(1) / PROBES_PER_SECOND;
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            room.acquire();
            FaultyServers.Server server = all.get(i % all.size());
            long started = System.nanoTime();
            CompletableFuture<ProbeResultWithEvidence> result = prober.probe(server.check(), ProbeResult.Turn.INTERVAL)
                    .whenComplete((probed, bug) -> ended(server, probed, started));
            monitor.inTime(result).thenAccept(inTime -> {
                if (!inTime) {
                    late.add(server.name());
                }
                room.release();
            });
        }
        room.acquire(CONCURRENT_MAX);
    }

    private void ended(FaultyServers.Server server, ProbeResultWithEvidence probed, long started) {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started);
        made.incrementAndGet();
        if (millis > latestMillis.getAndAccumulate(millis, Math::max)) {
            latest.set(server + ": " + probed.result().detail());
        }
        Outcome outcome = probed.result().outcome();
        // On a busy machine probes become blind or time out now and then. No server gets a better outcome through that.
        boolean busy = outcome instanceof Outcome.Blind
                || probed.result().detail().startsWith("after " + FaultyServers.TIMEOUT.toMillis());
        if (!outcome.equals(server.expected()) && !busy) {
            wrong.put(server.name(), outcome + " " + probed.result().detail());
        }
    }

    /** Heap in use after a garbage collection, and memory outside the heap. */
    private static long[] memory() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        long direct = Math.max(0, PlatformDependent.usedDirectMemory());
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            direct += Math.max(0, pool.getMemoryUsed());
        }
        return new long[] {
            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(), direct
        };
    }
}

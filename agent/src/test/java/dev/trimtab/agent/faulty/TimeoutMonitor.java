package dev.trimtab.agent.faulty;

import com.sun.management.OperatingSystemMXBean;
import dev.trimtab.agent.probe.Checks;
import dev.trimtab.agent.probe.Prober;
import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.link.message.Check;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Determines whether probes end in time on a machine of any load. Wall-clock time cannot show that, because on a busy
 * machine everything is late. A probe is late when its timeout has passed and other probes on the same event loop
 * overtake it repeatedly, or when it does not end while the process uses whole seconds of CPU.
 */
final class TimeoutMonitor {
    /** Time that a delayed prober has for reading the last responses. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** Two timers are separated by the grace period; one more covers responses that are evaluated on another thread. */
    private static final int OVERTAKEN = 3;

    /** More CPU time than all concurrent probes need together. */
    private static final Duration CPU_MAX = Duration.ofSeconds(20);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private final Executor timeIsUp = after(FaultyServers.TIMEOUT);
    private final Executor graceIsOver = after(GRACE);
    private final Executor poll = after(POLL_INTERVAL);
    private final Prober prober;
    private final List<Check> others;

    /** @param healthy a server that answers at once */
    TimeoutMonitor(Prober prober, Check healthy) {
        this.prober = prober;
        // A check that may reuse its connection always runs on the same loop. With this many checks, each loop has
        // some.
        this.others =
                IntStream.range(0, 16).mapToObj(i -> kept("c" + i, healthy)).toList();
    }

    /** Completes with true as soon as a probe that starts now has ended, and with false when it is late. */
    CompletableFuture<Boolean> inTime(CompletableFuture<ProbeResultWithEvidence> result) {
        CompletableFuture<Boolean> inTime = new CompletableFuture<>();
        result.whenComplete((probed, bug) -> inTime.complete(true));
        timeIsUp.execute(() -> {
            overtake(inTime, 0);
            watch(inTime, SYSTEM.getProcessCpuTime());
        });
        return inTime;
    }

    private void overtake(CompletableFuture<Boolean> inTime, int made) {
        if (made == OVERTAKEN * others.size()) {
            inTime.complete(false);
        } else if (!inTime.isDone()) {
            Executor next = (made + 1) % others.size() == 0 ? graceIsOver : Runnable::run;
            prober.probe(others.get(made % others.size()), ProbeResult.Turn.CONFIRMATION)
                    .whenCompleteAsync((probed, bug) -> overtake(inTime, made + 1), next);
        }
    }

    private void watch(CompletableFuture<Boolean> inTime, long cpuThen) {
        if (SYSTEM.getProcessCpuTime() - cpuThen > CPU_MAX.toNanos()) {
            inTime.complete(false);
        } else if (!inTime.isDone()) {
            poll.execute(() -> watch(inTime, cpuThen));
        }
    }

    private static Executor after(Duration delay) {
        return CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static Check kept(String cdn, Check like) {
        return new Check(
                Checks.id(cdn),
                like.kind(),
                like.answer(),
                like.probeAt(),
                Checks.request(like).kept().done(),
                like.assertions(),
                like.detect());
    }
}

package dev.trimtab.provider.several;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.contract.SampleSets;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Writes many names of one provider with as many threads as it allows, as the controller does. Meanwhile another name
 * needs a failover.
 */
final class ParallelWrites extends SampleSets {
    private static final Duration AMPLE = Duration.ofMinutes(2);

    private final DnsProvider provider;
    private final List<SteeredName> names;
    private final SteeredName failoverName;

    ParallelWrites(DnsProvider provider, String zone, int size) {
        this.provider = provider;
        this.names = IntStream.range(0, size)
                .mapToObj(i -> SteeredName.of("n" + i + "." + zone))
                .sorted()
                .toList();
        this.failoverName = SteeredName.of("pressed." + zone);
    }

    /**
     * Writes all names. After a quarter of them, one more name needs a failover. Returns how many names still waited
     * when it was done.
     */
    int publish() throws Exception {
        publish(set(failoverName, 1, 10_000), Priority.ORDINARY);
        AtomicInteger published = new AtomicInteger();
        CountDownLatch quarter = new CountDownLatch(names.size() / 4);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> lanes = inLanes(threads, name -> {
                publish(wanted(name), Priority.ORDINARY);
                published.incrementAndGet();
                quarter.countDown();
            });
            quarter.await();
            publish(set(failoverName, 2, 0, 10_000), Priority.FAILOVER);
            int waited = names.size() - published.get();
            for (Future<?> lane : lanes) {
                lane.get();
            }
            return waited;
        }
    }

    /** Names that do not have their planned records. */
    List<SteeredName> strays() throws Exception {
        Queue<SteeredName> strays = new ConcurrentLinkedQueue<>(names);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> lanes = inLanes(threads, name -> {
                if (provider.read(name, AMPLE) instanceof ReadResult.Read read
                        && provider.plan(wanted(name), read.snapshot()) instanceof Proposal.Nothing) {
                    strays.remove(name);
                }
            });
            for (Future<?> lane : lanes) {
                lane.get();
            }
        }
        return List.copyOf(strays);
    }

    /** Processes all names in parallel, at most a tenth at a time; the others wait in a queue. */
    private List<Future<?>> inLanes(ExecutorService threads, Consumer<SteeredName> each) {
        Queue<SteeredName> queue = new ConcurrentLinkedQueue<>(names);
        return IntStream.range(0, Math.min(provider.lanes(), names.size() / 10))
                .<Future<?>>mapToObj(lane -> threads.submit(() -> {
                    for (SteeredName name = queue.poll(); name != null; name = queue.poll()) {
                        each.accept(name);
                    }
                }))
                .toList();
    }

    private static RecordSet wanted(SteeredName name) {
        return set(name, 1, 7_000, 3_000);
    }

    /**
     * Reads and writes until the write is accepted or the records are there. Repeats after a rate limit and after a
     * result in doubt.
     */
    private void publish(RecordSet wanted, Priority priority) {
        for (boolean done = false; !done; ) {
            done = provider.read(wanted.name(), priority, AMPLE) instanceof ReadResult.Read read
                    && switch (provider.plan(wanted, read.snapshot())) {
                        case Proposal.Nothing nothing -> true;
                        case Proposal.Write write -> accepted(provider.apply(write.change(), priority, AMPLE));
                        case Proposal.Refused refused -> throw new AssertionError(refused.reason());
                    };
        }
    }

    private static boolean accepted(WriteResult result) {
        assertThat(result).isNotInstanceOf(WriteResult.Rejected.class);
        return result instanceof WriteResult.Accepted;
    }
}

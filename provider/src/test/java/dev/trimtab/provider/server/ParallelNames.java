package dev.trimtab.provider.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Many names of a provider that are read and written in parallel, as when a CDN fails. */
public record ParallelNames(DnsProvider provider) {
    public static final Duration AMPLE = Duration.ofMinutes(2);

    /** The names {@code n0}, {@code n1} and so on. */
    public static List<SteeredName> in(String zone, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> SteeredName.of("n" + i + "." + zone))
                .toList();
    }

    public Map<SteeredName, Snapshot> read(List<SteeredName> names) throws InterruptedException {
        return atOnce(names, this::read);
    }

    private Snapshot read(SteeredName name) {
        return ((ReadResult.Read) provider.read(name, AMPLE)).snapshot();
    }

    public List<Change> plan(Map<SteeredName, Snapshot> seen, Function<SteeredName, RecordSet> wanted) {
        return seen.entrySet().stream()
                .map(entry -> provider.plan(wanted.apply(entry.getKey()), entry.getValue()))
                .map(proposal -> ((Proposal.Write) proposal).change())
                .toList();
    }

    public Map<Change, WriteResult> apply(List<Change> changes) throws InterruptedException {
        return atOnce(changes, change -> provider.apply(change, AMPLE));
    }

    /**
     * Applies changes in parallel. The write of the first one is delayed until all others wait, so that the grouping
     * into calls does not depend on the machine's speed.
     *
     * @param hurried prefix of the names whose change is a failover
     */
    public Map<Change, WriteResult> applyBehindFirst(FakeService<?> service, List<Change> changes, String hurried)
            throws InterruptedException {
        Function<Change, WriteResult> apply = change -> provider.apply(
                change,
                change.wanted().name().value().startsWith(hurried) ? Priority.FAILOVER : Priority.ORDINARY,
                AMPLE);
        service.hold();
        return behindFirst(service, changes, apply);
    }

    /** Reads names in the same way. */
    public Map<SteeredName, Snapshot> readBehindFirst(FakeService<?> service, List<SteeredName> names)
            throws InterruptedException {
        service.holdReads();
        return behindFirst(service, names, this::read);
    }

    /**
     * Checks that names find their hold records in the answer that gave them their records.
     *
     * @param putText creates a TXT record at the service
     */
    public void assertNamesShareHolds(FakeService<?> service, String zone, BiConsumer<SteeredName, String> putText) {
        SteeredName held = SteeredName.of("_trimtab-hold.n7." + zone);
        SteeredName free = SteeredName.of("_trimtab-hold.n8." + zone);
        putText.accept(held, "\"hold\"");
        // On a busy machine, the answer may expire first.
        await().atMost(AMPLE).untilAsserted(() -> {
            readBehindFirst(service, in(zone, 20));
            int calls = service.calls().size();
            for (Priority priority : Priority.values()) {
                assertThat(provider.texts(List.of(held, free), priority, AMPLE).byOwner())
                        .isEqualTo(Map.of(held, List.of("hold")));
            }
            assertThat(service.calls()).hasSize(calls);
        });

        putText.accept(free, "\"hold\"");
        await().atMost(AMPLE)
                .until(() -> provider.texts(List.of(free), Priority.FAILOVER, AMPLE)
                        .byOwner()
                        .containsKey(free));
    }

    /** Runs the first call, and the others while the service holds that one. */
    public static <T, R> Map<T, R> behindFirst(FakeService<?> service, List<T> each, Function<T, R> what)
            throws InterruptedException {
        Map<T, R> results = new ConcurrentHashMap<>();
        int before = service.calls().size();
        List<Thread> first = start(each.subList(0, 1), what, results);
        await().atMost(AMPLE).until(() -> service.calls().size() > before);
        List<Thread> others = start(each.subList(1, each.size()), what, results);
        await().atMost(AMPLE)
                .until(() -> others.stream().allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING));
        service.release();
        join(first);
        join(others);
        return results;
    }

    private static <T, R> Map<T, R> atOnce(List<T> each, Function<T, R> what) throws InterruptedException {
        Map<T, R> results = new ConcurrentHashMap<>();
        join(start(each, what, results));
        return results;
    }

    private static <T, R> List<Thread> start(List<T> each, Function<T, R> what, Map<T, R> results) {
        return each.stream()
                .map(one -> Thread.ofVirtual().start(() -> results.put(one, what.apply(one))))
                .toList();
    }

    private static void join(List<Thread> threads) throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
    }
}

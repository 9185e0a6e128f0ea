package dev.trimtab.provider.akamai;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.WriteResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many names at once: read together and written one after another, failovers first. */
@Tag("slow")
class GtmManyNamesTest extends GtmTestCase {
    private static List<SteeredName> names(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> SteeredName.of("n" + i + "." + GtmAdapters.ZONE))
                .toList();
    }

    /** Reads, writes and reads back all names, with as many threads as the provider allows. */
    private void publish(List<SteeredName> names, long sequence, int... shares) throws Exception {
        try (ExecutorService lanes = Executors.newFixedThreadPool(provider.lanes())) {
            List<Callable<Boolean>> each = names.stream()
                    .<Callable<Boolean>>map(name -> () -> {
                        Change change = planned(provider, set(name, sequence, shares));
                        return provider.apply(change, LONG).equals(new WriteResult.Accepted())
                                && read(provider, name).holds(change.wanted());
                    })
                    .toList();
            for (Future<Boolean> published : lanes.invokeAll(each)) {
                assertThat(published.get()).isTrue();
            }
        }
    }

    @Test
    void many_names_fail_over_with_one_write_each_and_few_reads() throws Exception {
        List<SteeredName> names = names(300);
        write(set(NAME, 1, 7_000, 3_000));
        String one = service.look("www");
        names.forEach(name -> service.put(one.replace("\"www\"", "\"n" + names.indexOf(name) + "\"")));
        int calls = service.calls().size();
        long writes = writes();
        provider.close();
        provider = GtmAdapters.provider(vertx, service.endpoint(), keyFile, "callsPerSecond", "100");

        publish(names, 2, 0, 10_000);

        assertThat(writes() - writes).isEqualTo(300);
        assertThat(service.calls().size() - calls).as("reads included").isLessThan(400);
    }

    @Test
    void failovers_are_written_before_returns() {
        List<SteeredName> names = names(12);
        names.forEach(name -> write(set(name, 1, 5_000, 5_000)));
        List<Change> returns = names.subList(0, 11).stream()
                .map(name -> planned(provider, set(name, 2, 6_000, 4_000)))
                .toList();
        Change failover = planned(provider, set(names.get(11), 2, 0, 10_000));
        long before = writes();
        service.hold();
        List<Thread> threads = new ArrayList<>();
        threads.add(Thread.ofVirtual().start(() -> provider.apply(returns.get(0), LONG)));
        await().until(() -> writes() == before + 1);
        returns.stream()
                .skip(1)
                .forEach(change -> threads.add(Thread.ofVirtual().start(() -> provider.apply(change, LONG))));
        await().until(() -> threads.stream().allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING));
        threads.add(Thread.ofVirtual().start(() -> provider.apply(failover, Priority.FAILOVER, LONG)));
        await().until(() -> threads.getLast().getState() == Thread.State.TIMED_WAITING);

        service.release();
        await().atMost(Duration.ofSeconds(20)).until(() -> writes() == before + 12);

        assertThat(service.writeCalls().get((int) before + 1).path()).endsWith("/n11");
    }
}

package dev.trimtab.controller.lanes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.WriteLanes.Urgency;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** The limits of parallel writes for each urgency, and the order of those that wait. */
class WriteThreadsTest {
    private static final ProviderId WIDE = new ProviderId("wide");
    private static final ProviderId NARROW = new ProviderId("narrow");
    private static final CdnId ORIGIN = new CdnId("origin");

    private final CountDownLatch end = new CountDownLatch(1);
    private final AtomicInteger ended = new AtomicInteger();

    private boolean start(WriteThreads lanes, ProviderId provider, int name, Urgency urgency) {
        return lanes.start(provider, SteeredName.of("n" + name + ".example.com"), urgency, this::awaitEnd);
    }

    @Test
    void a_providers_threads_are_limited_and_the_last_ones_reserved_for_changes() {
        try (WriteThreads lanes =
                new WriteThreads(provider -> provider.equals(WIDE) ? 20 : 4, ended::incrementAndGet)) {
            assertThat(start(lanes, NARROW, 0, Urgency.ROUTINE)).isTrue();
            assertThat(start(lanes, NARROW, 0, Urgency.NEWS))
                    .as("the same name")
                    .isFalse();
            assertThat(start(lanes, NARROW, 1, Urgency.ROUTINE)).isFalse();
            for (int name = 1; name < 4; name++) {
                assertThat(start(lanes, NARROW, name, Urgency.NEWS)).isTrue();
            }
            assertThat(start(lanes, NARROW, 4, Urgency.NEWS)).isFalse();
            for (int name = 0; name < 20; name++) {
                assertThat(start(lanes, WIDE, name, Urgency.NEWS)).isTrue();
            }

            end.countDown();

            await().until(() -> ended.get() == 24);
            assertThat(start(lanes, NARROW, 4, Urgency.ROUTINE)).isTrue();
        }
    }

    @Test
    void failovers_have_additional_threads() {
        try (WriteThreads lanes = new WriteThreads(provider -> provider.equals(NARROW) ? 4 : 0, () -> {})) {
            for (int name = 0; name < 4; name++) {
                assertThat(start(lanes, NARROW, name, Urgency.NEWS)).isTrue();
            }
            assertThat(start(lanes, NARROW, 4, Urgency.NEWS)).isFalse();

            for (int name = 4; name < 4 + WriteThreads.MORE_FOR_FAILOVERS; name++) {
                assertThat(start(lanes, NARROW, name, Urgency.FAILOVER)).isTrue();
            }
            assertThat(start(lanes, NARROW, 99, Urgency.FAILOVER)).isFalse();
            assertThat(start(lanes, WIDE, 0, Urgency.FAILOVER))
                    .as("at a provider that is gone")
                    .isFalse();
            end.countDown();
        }
    }

    @Test
    void a_repeated_offer_waits_for_one_more_round() {
        List<String> ran = new CopyOnWriteArrayList<>();
        try (WriteThreads lanes = new WriteThreads(provider -> 1, ended::incrementAndGet)) {
            assertThat(start(lanes, NARROW, 0, Urgency.NEWS)).isTrue();
            SteeredName name = SteeredName.of("postponed.example.com");
            lanes.offer(NARROW, name, Urgency.NEWS, () -> true, () -> ran.add("postponed"));
            lanes.endRound();
            lanes.repeat(NARROW, name);
            lanes.endRound();

            end.countDown();
            await().until(() -> ended.get() == 1);
            assertThat(ran).containsExactly("postponed");
        }
    }

    @Test
    void offers_wait_for_a_thread_unless_the_next_round_has_dropped_them() {
        List<String> ran = new CopyOnWriteArrayList<>();
        try (WriteThreads lanes = new WriteThreads(provider -> 1, ended::incrementAndGet)) {
            assertThat(start(lanes, NARROW, 0, Urgency.NEWS)).isTrue();
            offer(lanes, "dropped", () -> ran.add("dropped"));
            offer(lanes, "a", () -> ran.add("older plan"));
            lanes.endRound();
            offer(lanes, "a", () -> ran.add("newer plan"));
            offer(lanes, "b", () -> ran.add("b"));
            offer(lanes, "n0", () -> ran.add("beside its own write"));
            lanes.endRound();
            assertThat(ran).isEmpty();

            end.countDown();
            await().until(() -> ended.get() == 1);
            assertThat(ran).containsExactly("newer plan", "b");
        }
    }

    private static void offer(WriteThreads lanes, String name, Runnable write) {
        offer(lanes, name, Urgency.NEWS, write);
    }

    private static void offer(WriteThreads lanes, String name, Urgency urgency, Runnable write) {
        lanes.offer(NARROW, SteeredName.of(name + ".example.com"), urgency, () -> true, write);
    }

    @Test
    void failovers_pass_all_that_wait_and_a_repeated_offer_keeps_its_place() {
        List<String> ran = new CopyOnWriteArrayList<>();
        CountDownLatch first = new CountDownLatch(1);
        try (WriteThreads lanes = new WriteThreads(provider -> 4, () -> {})) {
            for (int name = 1; name < 4 + WriteThreads.MORE_FOR_FAILOVERS; name++) {
                assertThat(start(lanes, NARROW, name, Urgency.FAILOVER)).isTrue();
            }
            offer(lanes, "first", Urgency.FAILOVER, () -> awaitEnd(first));
            offer(lanes, "read", Urgency.ROUTINE, () -> ran.add("read"));
            offer(lanes, "c", Urgency.NEWS, () -> ran.add("older plan of c"));
            for (String name : List.of("b", "a", "c", "b")) {
                offer(lanes, name, Urgency.FAILOVER, () -> ran.add(name));
            }

            first.countDown();
            await().until(() -> ran.size() == 3);
            end.countDown();
            await().until(() -> ran.contains("read"));
        }
        assertThat(ran).containsExactly("b", "a", "c", "read");
    }

    @Test
    void waiting_offers_do_not_starve_test_writes() {
        CountDownLatch tested = new CountDownLatch(1);
        SteeredName test = SteeredName.of("test.example.com");
        try (WriteThreads lanes = new WriteThreads(provider -> 4, () -> {})) {
            for (int name = 0; name < 10; name++) {
                offer(lanes, "waits" + name, this::awaitEnd);
            }
            assertThat(lanes.start(NARROW, test, Urgency.ROUTINE, () -> awaitEnd(tested)))
                    .isTrue();
            assertThat(start(lanes, NARROW, 0, Urgency.ROUTINE))
                    .as("one at a time")
                    .isFalse();

            tested.countDown();
            await().until(() -> start(lanes, NARROW, 0, Urgency.ROUTINE));
            end.countDown();
        }
    }

    @Test
    void no_offer_starts_at_a_provider_that_was_removed() {
        AtomicInteger most = new AtomicInteger(1);
        List<String> ran = new CopyOnWriteArrayList<>();
        try (WriteThreads lanes = new WriteThreads(provider -> most.get(), ended::incrementAndGet)) {
            assertThat(start(lanes, NARROW, 0, Urgency.NEWS)).isTrue();
            offer(lanes, "a", () -> ran.add("a"));
            most.set(0);
            assertThat(start(lanes, NARROW, 1, Urgency.FAILOVER)).isFalse();

            end.countDown();
            await().until(() -> ended.get() == 1);
        }
        assertThat(ran).isEmpty();
    }

    @Test
    void an_origins_gate_gets_one_request_at_a_time() {
        try (WriteThreads lanes = new WriteThreads(provider -> 0, ended::incrementAndGet)) {
            assertThat(lanes.ask(ORIGIN, this::awaitEnd)).isTrue();
            assertThat(lanes.ask(ORIGIN, this::awaitEnd)).isFalse();
            assertThat(lanes.ask(new CdnId("another"), this::awaitEnd)).isTrue();

            end.countDown();

            await().until(() -> ended.get() == 2);
            assertThat(lanes.ask(ORIGIN, this::awaitEnd)).isTrue();
        }
    }

    @Test
    void when_a_provider_accepts_more_names_the_most_urgent_offer_gets_the_thread() {
        AtomicInteger accepted = new AtomicInteger();
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        List<String> begun = new CopyOnWriteArrayList<>();
        ProviderId provider = new ProviderId("limited");
        try (WriteThreads limited = new WriteThreads(any -> accepted.get(), () -> {})) {
            BiConsumer<String, Urgency> offer = (label, urgency) ->
                    limited.offer(provider, SteeredName.of(label + ".example.com"), urgency, () -> true, () -> {
                        begun.add(label);
                        end.join();
                    });
            List.of("a", "b", "c").forEach(label -> offer.accept(label, Urgency.OUTAGE));
            accepted.set(1);
            offer.accept("drain", Urgency.FAILOVER);
            limited.withdrawAll();
            end.complete(true);
        }

        assertThat(begun).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void an_adapter_is_never_asked_for_its_lanes_under_the_lock() {
        AtomicReference<WriteThreads> lock = new AtomicReference<>();
        List<Boolean> locked = new CopyOnWriteArrayList<>();
        ProviderId provider = new ProviderId("limited");
        try (WriteThreads asking = new WriteThreads(
                any -> {
                    locked.add(Thread.holdsLock(lock.get()));
                    return 2;
                },
                () -> {})) {
            lock.set(asking);
            asking.start(provider, SteeredName.of("a.example.com"), Urgency.NEWS, () -> {});
            asking.offer(provider, SteeredName.of("b.example.com"), Urgency.NEWS, () -> true, () -> {});
        }

        assertThat(locked).hasSize(4).containsOnly(false);
    }

    private void awaitEnd() {
        awaitEnd(end);
    }

    private static void awaitEnd(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }
}

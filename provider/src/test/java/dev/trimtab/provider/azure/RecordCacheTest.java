package dev.trimtab.provider.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.port.Priority;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class RecordCacheTest {
    private static final Duration LONG = Duration.ofSeconds(10);

    @Test
    void a_failover_raises_the_priority_of_a_running_list() {
        AtomicBoolean listing = new AtomicBoolean();
        RecordCache cache = new RecordCache(
                (name, context) -> {
                    throw new AssertionError("no name may be read separately");
                },
                (from, context) -> {
                    listing.set(true);
                    await().until(() -> context.priority().get() == Priority.FAILOVER);
                    return Result.of(new RecordCache.Page(List.of(), Optional.empty()));
                },
                InstantSource.system(),
                0,
                LONG);
        CompletableFuture<Result<List<ObjectNode>>> look =
                CompletableFuture.supplyAsync(() -> cache.lookUp("a", CallContext.of(Priority.ORDINARY, LONG)));
        await().untilTrue(listing);

        Result<List<ObjectNode>> failover = cache.lookUp("b", CallContext.of(Priority.FAILOVER, LONG));

        assertThat(List.of(look.join(), failover)).containsOnly(Result.of(List.of()));
    }

    @Test
    void a_failover_without_time_for_a_new_list_takes_hold_records_from_one_that_has_just_expired() {
        AtomicReference<Instant> time = new AtomicReference<>(Instant.EPOCH);
        List<ObjectNode> hold = List.of(FakeAzure.read("{}").put("name", "hold"));
        RecordCache listed = new RecordCache(
                (name, context) -> ApiClient.noTime(),
                (from, context) -> time.get().equals(Instant.EPOCH)
                        ? Result.of(new RecordCache.Page(hold, Optional.empty()))
                        : ApiClient.noTime(),
                time::get,
                0,
                Duration.ofMinutes(1));
        CallContext failover = CallContext.of(Priority.FAILOVER, Duration.ofMinutes(1));
        listed.lookUp("www", failover);

        time.set(Instant.ofEpochSecond(61));
        assertThat(listed.lookUpHold("hold", failover)).isEqualTo(Result.of(hold));
        assertThat(listed.lookUpHold("hold", CallContext.ordinary(Duration.ofMinutes(1)))
                        .failure())
                .isPresent();
        time.set(Instant.ofEpochSecond(75));
        assertThat(listed.lookUpHold("hold", failover).failure()).isPresent();
    }

    @Test
    void an_older_list_does_not_hide_a_hold_record_that_was_found_since() {
        List<ObjectNode> hold = List.of(FakeAzure.read("{}").put("name", "hold"));
        RecordCache oneRead = new RecordCache(
                (name, context) -> Result.of(hold),
                (from, context) -> Result.of(new RecordCache.Page(List.of(), Optional.empty())),
                () -> Instant.EPOCH,
                1,
                Duration.ofMinutes(1));
        CallContext failover = CallContext.of(Priority.FAILOVER, Duration.ofMinutes(1));
        assertThat(oneRead.lookUpHold("hold", CallContext.ordinary(Duration.ofMinutes(1))))
                .isEqualTo(Result.of(List.of()));

        assertThat(oneRead.lookUpHold("hold", failover)).as("read alone").isEqualTo(Result.of(hold));
        assertThat(oneRead.lookUpHold("hold", failover)).as("with the list").isEqualTo(Result.of(hold));
    }
}

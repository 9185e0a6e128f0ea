package dev.trimtab.provider.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.port.Priority;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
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
}

package dev.trimtab.controller.http;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Expiry;
import dev.trimtab.cache.Caches;
import dev.trimtab.core.port.StoreException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reads the store for answers that can do without it. Equal requests share a result, and none waits for a store that
 * hangs.
 */
final class StoreReads<T> {
    /** Shorter than a follower waits for the leader's answer. */
    private static final long WAIT_MILLIS = 1_500;

    /** A result is used for this time, and for longer if the read was expensive. */
    private static final Duration USED_FOR = Duration.ofSeconds(1);

    /** Within this time, the journal has what the result lacks. */
    static final Duration USED_FOR_MAX = Duration.ofSeconds(6);

    /** Further reads are not started, so that they cannot pile up behind a store that hangs. */
    private static final int RUNNING_MAX = 32;

    private static final int RESULTS_MAX = 64;

    private final WorkerExecutor worker;
    private final Map<Object, CompletableFuture<Result<T>>> running = new HashMap<>();
    private final Cache<Object, Kept<T>> results;

    private record Kept<T>(Result<T> result, Duration time) {}

    /** @param trouble why there is no value */
    record Result<T>(Optional<T> value, String trouble) {
        static <T> Result<T> missing(String trouble) {
            return new Result<>(Optional.empty(), trouble);
        }
    }

    StoreReads(Vertx vertx, String name, InstantSource clock) {
        // One thread, so that the control loop and the store's own thread always find a connection.
        this.worker = vertx.createSharedWorkerExecutor(name, 1);
        this.results = Caches.create(name, RESULTS_MAX, Expiry.writing((key, kept) -> kept.time), clock);
    }

    /** Completes on the caller's event loop. */
    synchronized Future<Result<T>> of(Object key, Supplier<T> read) {
        Kept<T> known = results.getIfPresent(key);
        if (known != null) {
            return Future.succeededFuture(known.result);
        }
        CompletableFuture<Result<T>> result = running.get(key);
        if (result == null) {
            if (running.size() >= RUNNING_MAX) {
                return Future.succeededFuture(Result.missing(RUNNING_MAX + " other requests wait for it"));
            }
            result = start(key, read);
        }
        return Future.fromCompletionStage(
                result.copy()
                        .completeOnTimeout(
                                Result.missing("it did not answer within " + WAIT_MILLIS + " ms"),
                                WAIT_MILLIS,
                                TimeUnit.MILLISECONDS),
                Vertx.currentContext());
    }

    private CompletableFuture<Result<T>> start(Object key, Supplier<T> read) {
        CompletableFuture<Result<T>> result = new CompletableFuture<>();
        running.put(key, result);
        worker.executeBlocking(() -> attempt(read), false).onComplete(done -> {
            synchronized (this) {
                running.remove(key);
                if (done.succeeded()) {
                    results.put(key, done.result());
                }
            }
            if (done.succeeded()) {
                result.complete(done.result().result);
            } else {
                result.completeExceptionally(done.cause());
            }
        });
        return result;
    }

    private Kept<T> attempt(Supplier<T> read) {
        long began = System.nanoTime();
        try {
            Result<T> result = new Result<>(Optional.of(read.get()), "");
            Duration rest = Duration.ofNanos(System.nanoTime() - began).multipliedBy(SharedResult.REST_FACTOR);
            return new Kept<>(result, Collections.min(List.of(USED_FOR.plus(rest), USED_FOR_MAX)));
        } catch (StoreException unavailable) {
            return new Kept<>(Result.missing(String.valueOf(unavailable.getMessage())), USED_FOR);
        }
    }
}

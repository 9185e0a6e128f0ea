package dev.trimtab.provider.ns1;

import dev.trimtab.core.port.Priority;
import dev.trimtab.http.Http;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.TokenBucket;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tracks the service's rate limits. Each kind of call has a token bucket, whose size and refill rate are in the
 * answers' headers. The lower half of each bucket is reserved for failovers, which also go before other waiting calls.
 * The headers include what other users of the account have spent.
 */
final class Ns1RateLimits implements ApiClient.Quota {
    /** A failover reads its record twice, its hold record, and that of the zone. */
    private static final int READS_PER_NAME = 4;

    /** Kinds of calls with separate buckets. The numbers apply until the first answer. */
    enum Call {
        LIST("GET", 900, 300),
        READ("GET", 900, 300),
        CREATE("PUT", 100, 200),
        UPDATE("POST", 300, 300),
        REMOVE("DELETE", 100, 200);

        private final String method;
        private final int calls;
        private final int seconds;

        Call(String method, int calls, int seconds) {
            this.method = method;
            this.calls = calls;
            this.seconds = seconds;
        }

        ApiClient.Call to(String path, String body) {
            return new ApiClient.Call(method, path, body);
        }

        static Call of(ApiClient.Call call) {
            return switch (call.method()) {
                case "GET" -> call.path().matches("/v1/zones/[^/]*") ? LIST : READ;
                case "PUT" -> CREATE;
                case "POST" -> UPDATE;
                default -> REMOVE;
            };
        }
    }

    private static final class Bucket extends TokenBucket {
        private volatile int size;
        /** Calls without an answer yet. */
        private final AtomicInteger running = new AtomicInteger();

        Bucket(Call call, LongSupplier nanos) {
            super(call.calls, call.calls / 2, Duration.ofSeconds(call.seconds).dividedBy(call.calls), nanos);
            this.size = call.calls;
        }

        boolean scarce() {
            return free(Priority.FAILOVER) < size * 3 / 4;
        }

        boolean reserveInUse() {
            return free(Priority.FAILOVER) < size / 2;
        }

        void ended(Http.Answer answer, boolean idle) {
            Optional<Integer> limit = answer.number("x-ratelimit-limit");
            Optional<Integer> period = answer.number("x-ratelimit-period");
            Optional<Integer> remaining = answer.number("x-ratelimit-remaining");
            if (limit.isPresent() && period.isPresent() && remaining.isPresent()) {
                // The service has not counted calls that are still running.
                int left = idle ? remaining.get() : Math.min(free(Priority.FAILOVER), remaining.get());
                size = Math.max(1, limit.get());
                resize(
                        size,
                        size / 2,
                        Duration.ofSeconds(Math.max(1, period.get())).dividedBy(size));
                setLeft(left);
            }
            if (answer.status() == 429) {
                setLeft(0);
            }
        }
    }

    private final Map<Call, Bucket> buckets = new EnumMap<>(Call.class);

    Ns1RateLimits(InstantSource clock) {
        for (Call call : Call.values()) {
            buckets.put(call, new Bucket(call, () -> ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant())));
        }
    }

    private Bucket bucket(Call call) {
        return Objects.requireNonNull(buckets.get(call));
    }

    @Override
    public Optional<Duration> acquire(ApiClient.Call call, Supplier<Priority> priority, Duration most) {
        return acquire(Call.of(call), priority, most);
    }

    /** Waits for a token and takes it. The caller must report the result of the call to {@link #ended}. */
    Optional<Duration> acquire(Call call, Supplier<Priority> priority, Duration most) {
        Optional<Duration> wait = bucket(call).take(priority, most);
        if (wait.isEmpty()) {
            bucket(call).running.incrementAndGet();
        }
        return wait;
    }

    /** Releases a call that took a token, and reads the limits from its answer. */
    @Override
    public void ended(ApiClient.Call call, Result<Http.Answer> result) {
        Bucket bucket = bucket(Call.of(call));
        boolean idle = bucket.running.decrementAndGet() == 0;
        if (result instanceof Result.Success(Http.Answer answer)) {
            bucket.ended(answer, idle);
        }
    }

    /** Time until the next token, by the last known limits. */
    Duration timeToNextToken(Call call) {
        return bucket(call).step();
    }

    /** How many names can fail over without waiting; no limit while the reserve for failovers is untouched. */
    int failoversLeft() {
        Bucket reads = bucket(Call.READ);
        Bucket updates = bucket(Call.UPDATE);
        return reads.reserveInUse() || updates.reserveInUse()
                ? Math.min(updates.free(Priority.FAILOVER), reads.free(Priority.FAILOVER) / READS_PER_NAME)
                : Integer.MAX_VALUE;
    }

    /** Whether failovers of many names have begun to spend their reserve of reads. */
    boolean readReserveInUse() {
        return bucket(Call.READ).reserveInUse();
    }

    /** Whether an ordinary read may be made at once. */
    boolean mayRead() {
        return bucket(Call.READ).free(Priority.ORDINARY) > 0;
    }

    /** Whether a quarter of the tokens for reads is spent, so that reads should leave the rest to writes. */
    boolean readsScarce() {
        return bucket(Call.READ).scarce();
    }

    boolean listsScarce() {
        return bucket(Call.LIST).scarce();
    }
}

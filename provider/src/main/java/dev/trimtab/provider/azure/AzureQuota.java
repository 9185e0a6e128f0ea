package dev.trimtab.provider.azure;

import dev.trimtab.core.port.Priority;
import dev.trimtab.http.Http;
import dev.trimtab.provider.adapter.ApiAnswer;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.Deadline;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Tracks the remaining calls that the service reports, and the writes of the last minute. The last calls are reserved
 * for failovers: ordinary calls pause before the service refuses them. Thread-safe.
 */
final class AzureQuota implements ApiClient.Quota {
    /** Calls that are reserved for failovers: a tenth of the service's smallest quota. */
    static final int RESERVED = 20;

    /**
     * Pause of ordinary calls when few calls remain, because no header says when the quota is refilled. After a refusal
     * also the longest pause of failovers, which cannot wait longer before they try again.
     */
    static final Duration PAUSE = Duration.ofSeconds(10);

    /** Pause when the service names none. */
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    /** Longest pause of ordinary calls. The service can ask for several minutes. */
    private static final Duration RETRY_AFTER_MAX = Duration.ofMinutes(1);

    private static final String REMAINING = "x-ms-ratelimit-remaining-";

    /** Marks the header that counts returned objects instead of calls. */
    private static final String ENTITIES = "entities";

    private final InstantSource clock;

    /** By method, since the service has separate quotas for reads, writes and deletions. */
    private final Map<String, Instant> ordinaryFrom = new ConcurrentHashMap<>();

    private final Map<String, Instant> failoversFrom = new ConcurrentHashMap<>();
    private final MinuteLimit writes;

    /** @param writesPerMinute maximum number of writes in any minute; half of them are reserved for failovers */
    AzureQuota(InstantSource clock, int writesPerMinute) {
        this.clock = clock;
        this.writes = new MinuteLimit(writesPerMinute);
    }

    /** Also waits until one more write fits into the minute. */
    @Override
    public Optional<Duration> acquire(ApiClient.Call call, Supplier<Priority> priority, Duration most) {
        Instant now = clock.instant();
        Map<String, Instant> from = priority.get() == Priority.FAILOVER ? failoversFrom : ordinaryFrom;
        Duration pause = Duration.between(now, from.getOrDefault(call.method(), now));
        if (pause.isPositive() || !call.method().equals("PUT")) {
            return Optional.of(pause).filter(Duration::isPositive);
        }
        Deadline deadline = Deadline.in(most);
        Optional<Duration> full = writes.count(priority.get(), now);
        while (full.isPresent() && full.get().compareTo(deadline.left()) <= 0 && Deadline.pause(full.get())) {
            full = writes.count(priority.get(), clock.instant());
        }
        return full;
    }

    @Override
    public void ended(ApiClient.Call call, Result<Http.Answer> result) {
        if (!(result instanceof Result.Success(Http.Answer answer))) {
            return;
        }
        Instant now = clock.instant();
        OptionalInt left = answer.headers().keySet().stream()
                .filter(name -> name.startsWith(REMAINING) && !name.contains(ENTITIES))
                .flatMap(name -> answer.number(name).stream())
                .mapToInt(Integer::intValue)
                .min();
        if (left.isPresent() && left.getAsInt() < RESERVED) {
            ordinaryFrom.put(call.method(), now.plus(PAUSE));
        }
        if (ResourceManagerApi.quotaUsedUp(answer)) {
            Duration wait = retryAfter(answer);
            ordinaryFrom.put(call.method(), now.plus(shorter(wait, RETRY_AFTER_MAX)));
            failoversFrom.put(call.method(), now.plus(shorter(wait, PAUSE)));
        }
    }

    /** The pause that a refusal asks for. */
    static Duration retryAfter(Http.Answer answer) {
        return ApiAnswer.retryAfter(answer).orElse(RETRY_AFTER);
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}

package dev.trimtab.provider.akamai;

import dev.trimtab.core.port.Priority;
import dev.trimtab.http.Http;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.Parsed;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tracks the calls that the service still accepts, from its headers {@code X-RateLimit-Limit}, {@code -Remaining} and
 * {@code -Next}. The last tenth is reserved for failovers. When no calls are left, none are made until the service
 * allows the next one.
 */
final class AkamaiQuota implements ApiClient.Quota {
    /**
     * Longest pause. If the service asks for a longer one, the call is repeated anyway, because a failover cannot wait
     * for minutes.
     */
    static final Duration WAIT_MAX = Duration.ofMinutes(1);

    /** Pause when the service names none. */
    static final Duration WAIT = Duration.ofSeconds(5);

    private final InstantSource clock;
    private Instant blockedUntil = Instant.EPOCH;
    private Instant reservedUntil = Instant.EPOCH;

    AkamaiQuota(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public synchronized void ended(ApiClient.Call call, Result<Http.Answer> result) {
        if (result instanceof Result.Success(Http.Answer answer)) {
            answer.number("x-ratelimit-remaining").ifPresent(left -> {
                Instant now = clock.instant();
                int limit = answer.number("x-ratelimit-limit").orElse(0);
                blockedUntil = left == 0 ? now.plus(wait(answer, now)) : Instant.EPOCH;
                reservedUntil = left * 10L <= limit ? now.plus(WAIT) : Instant.EPOCH;
            });
        }
    }

    /** Never waits: the pauses are longer than a call may take. */
    @Override
    public synchronized Optional<Duration> acquire(ApiClient.Call call, Supplier<Priority> priority, Duration most) {
        boolean first = priority.get() == Priority.FAILOVER || blockedUntil.isAfter(reservedUntil);
        return Optional.of(Duration.between(clock.instant(), first ? blockedUntil : reservedUntil))
                .filter(Duration::isPositive);
    }

    /** The pause that an answer asks for. */
    static Duration wait(Http.Answer answer, Instant now) {
        Optional<Duration> asked = answer.header("x-ratelimit-next")
                .flatMap(text -> Parsed.of(() -> Instant.parse(text)))
                .map(next -> Duration.between(now, next))
                .or(() -> answer.number("retry-after").map(Duration::ofSeconds));
        return asked.filter(wait -> wait.compareTo(Duration.ofMillis(1)) >= 0)
                .map(wait -> wait.compareTo(WAIT_MAX) > 0 ? WAIT_MAX : wait)
                .orElse(WAIT);
    }
}

package dev.trimtab.provider.cloudflare;

import dev.trimtab.core.port.Priority;
import dev.trimtab.http.Http;
import dev.trimtab.provider.adapter.ApiAnswer;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tracks the remaining calls that the service reports. The limit covers all of a user's tokens and the dashboard. After
 * more than {@link #CALLS} calls within {@link #WINDOW}, the service refuses all calls for five minutes. Until the
 * first answer, this class counts its own calls. Thread-safe.
 */
final class CloudflareQuota implements ApiClient.Quota {
    static final int CALLS = 1_200;
    static final Duration WINDOW = Duration.ofMinutes(5);

    /** A quarter of the calls is reserved for failovers and for people at the dashboard. */
    private static final int RESERVED_DIVISOR = 4;

    /** The last calls that even a failover does not make, because the following block lasts too long. */
    private static final int UNUSED = 10;

    private static final String OWN_COUNT = "";

    /** Such as {@code "default";r=50;t=30}: remaining calls, and seconds until the limit is reset. */
    private static final Pattern LEFT = Pattern.compile("\"?([^\";,]*)\"?\\s*;\\s*r=(\\d{1,9})\\s*;\\s*t=(\\d{1,6})");

    /** Such as {@code "burst";q=100;w=60}: calls per window, and its length in seconds. */
    private static final Pattern POLICY = Pattern.compile("\"?([^\";,]*)\"?\\s*;\\s*q=(\\d{1,9})");

    private final InstantSource clock;
    private final Map<String, Limit> limits = new HashMap<>();
    private Instant blockedUntil = Instant.EPOCH;

    /** @param total calls per window, as far as known */
    private record Limit(long left, long total, Instant until) {
        boolean blocks(Priority priority) {
            long reserved = total / RESERVED_DIVISOR;
            return left <= (priority == Priority.FAILOVER ? Math.min(UNUSED, reserved) : reserved);
        }
    }

    CloudflareQuota(InstantSource clock) {
        this.clock = clock;
    }

    /** Never waits: the pauses are longer than a call may take. */
    @Override
    public Optional<Duration> acquire(ApiClient.Call call, Supplier<Priority> priority, Duration most) {
        return wait(priority.get());
    }

    @Override
    public synchronized void ended(ApiClient.Call call, Result<Http.Answer> result) {
        if (result instanceof Result.Success(Http.Answer answer)) {
            update(
                    answer.header("ratelimit").orElse(""),
                    answer.header("ratelimit-policy").orElse(""));
            if (answer.status() == 429) {
                blockedUntil = clock.instant().plus(ApiAnswer.retryAfter(answer).orElse(ApiFailure.RETRY_AFTER));
            }
        }
    }

    /** How long a call of this priority must wait. Empty when it may be made now; the call is then counted. */
    synchronized Optional<Duration> wait(Priority priority) {
        Instant now = clock.instant();
        limits.values().removeIf(limit -> !now.isBefore(limit.until()));
        if (limits.isEmpty()) {
            limits.put(OWN_COUNT, new Limit(CALLS, CALLS, now.plus(WINDOW)));
        }
        Instant free = limits.values().stream()
                .filter(limit -> limit.blocks(priority))
                .map(Limit::until)
                .reduce(blockedUntil, (a, b) -> a.isAfter(b) ? a : b);
        if (free.isAfter(now)) {
            return Optional.of(Duration.between(now, free));
        }
        limits.replaceAll((name, limit) -> new Limit(limit.left() - 1, limit.total(), limit.until()));
        return Optional.empty();
    }

    /** Reads the headers {@code Ratelimit} and {@code Ratelimit-Policy} of an answer. */
    synchronized void update(String left, String policies) {
        Instant now = clock.instant();
        Map<String, Long> totals = new HashMap<>();
        Matcher policy = POLICY.matcher(policies);
        while (policy.find()) {
            totals.put(policy.group(1), Long.valueOf(policy.group(2)));
        }
        Matcher remaining = LEFT.matcher(left);
        while (remaining.find()) {
            limits.remove(OWN_COUNT);
            String name = remaining.group(1);
            long callsLeft = Long.parseLong(remaining.group(2));
            long before =
                    Optional.ofNullable(limits.get(name)).map(Limit::total).orElse(callsLeft);
            long total = totals.getOrDefault(name, Math.max(callsLeft, before));
            limits.put(name, new Limit(callsLeft, total, now.plusSeconds(Long.parseLong(remaining.group(3)))));
        }
    }
}

package dev.trimtab.provider.adapter;

import dev.trimtab.core.port.Priority;
import dev.trimtab.http.Http;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import dev.trimtab.secret.KeySource;
import dev.trimtab.secret.Secret;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Calls a vendor's API within a total time limit and within the rate limits, failovers first. The credential is read for
 * each call and never leaves this class in a message. Blocking: never call it on an event loop.
 *
 * @param <K> the kind of credential
 * @param <T> what a successful call returns
 */
public record ApiClient<K extends Secret, T>(
        Http http, Vendor<K, T> vendor, KeySource<K> keys, CallBudget budget, Quota quota) {
    /** The result of a call for which no time was left. */
    public static final ApiFailure NO_TIME = new ApiFailure(
            Kind.DEFERRED, "not sent: our own limit of calls per second, or earlier calls, left no time for it");

    public static <T> Result<T> noTime() {
        return new Result.Failure<>(NO_TIME);
    }

    /** What is special about a vendor's API. Its text form is used in messages. */
    public interface Vendor<K, T> {
        /** The request of a call, with the credential. */
        Http.Request request(Call call, K key);

        /** Decides whether a call succeeded, and what a failure means. */
        Result<T> read(ApiAnswer answer);
    }

    /** Rate limits that a service reports with its answers. */
    public interface Quota {
        /** For services that report none. */
        Quota NONE = (call, priority, most) -> Optional.empty();

        /**
         * Waits until a call may be made. Returns the pause instead when that takes longer than {@code most}.
         *
         * @param priority read again while the call waits
         */
        Optional<Duration> acquire(Call call, Supplier<Priority> priority, Duration most);

        /** Reads the limits from the answer to a call that {@link #acquire} has allowed. */
        default void ended(Call call, Result<Http.Answer> answer) {}
    }

    /**
     * @param path with its query, below the vendor's endpoint
     * @param headers in addition to those of every call
     * @param body empty for none
     */
    public record Call(String method, String path, Map<String, String> headers, String body) {
        public Call(String method, String path, String body) {
            this(method, path, Map.of(), body);
        }

        public static Call get(String path) {
            return new Call("GET", path, "");
        }

        /** Text for messages. */
        @Override
        public String toString() {
            return (method + " " + path + " " + (headers.isEmpty() ? "" : headers + " ") + body).strip();
        }
    }

    public Result<T> send(Call call, CallContext context) {
        return send(call, context, () -> {});
    }

    /** @param sending called just before the request is sent: the answer is at least as new */
    public Result<T> send(Call call, CallContext context, Runnable sending) {
        return keys.read().then(key -> {
            Optional<ApiFailure> limit = limit(call, context.untilSending());
            if (limit.isPresent()) {
                return new Result.Failure<>(limit.get());
            }
            sending.run();
            Result<T> result = send(call, key, context);
            // A credential can be revoked before it expires. The call was not executed then.
            return result.failure().filter(why -> why.is(Kind.WRONG_KEY)).isPresent()
                            && keys.refused(key)
                            && keys.read() instanceof Result.Success(K other)
                    ? send(call, other, context)
                    : result;
        });
    }

    /** Waits until the call may be made. Returns why it may not be. */
    private Optional<ApiFailure> limit(Call call, CallContext context) {
        if (!context.left().isPositive() || !budget.acquire(context.priority(), context.left())) {
            return Optional.of(NO_TIME);
        }
        return quota.acquire(call, context.priority(), context.left())
                .map(wait -> ApiFailure.deferred(
                        wait,
                        "not sent: the rate limit of " + vendor + " allows the next call in "
                                + wait.plusMillis(999).toSeconds() + " s"));
    }

    private Result<T> send(Call call, K key, CallContext context) {
        Result<Http.Answer> answer = http.send(vendor.request(call, key), context.left());
        quota.ended(call, answer);
        Result<T> result =
                answer.mapReason(key::redactIn).then(answered -> vendor.read(new ApiAnswer(call, answered, key)));
        if (result instanceof Result.Success) {
            keys.accepted(key);
        }
        return result;
    }

    @Override
    public String toString() {
        return vendor.toString();
    }
}

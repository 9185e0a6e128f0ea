package dev.trimtab.controller.http;

import dev.trimtab.config.SpecReader;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The {@code Idempotency-Key} of a POST request, with which a client can repeat the request without a further effect.
 *
 * @param key digest of the key, the caller and the path
 * @param body digest of the body
 */
record IdempotencyKey(String key, String body) {
    /**
     * The key; empty when the request has none.
     *
     * @param actor the caller; another caller's request with the same key is a different request
     */
    static Optional<IdempotencyKey> of(RoutingContext request, String actor) {
        String text = request.request().getHeader("Idempotency-Key");
        if (text == null || !HttpMethod.POST.equals(request.request().method())) {
            return Optional.empty();
        }
        if (!text.matches("[!-~][ -~]{0,254}")) {
            throw new ApiProblem(
                    ApiProblem.Code.VALIDATION_FAILED, "Idempotency-Key must be 1 to 255 printable ASCII characters");
        }
        String path = ApiContract.plain(ApiExchange.path(request));
        JsonObject body = request.body().length() > 0 ? ApiExchange.sent(request) : new JsonObject();
        return Optional.of(new IdempotencyKey(
                digest(actor + "\n" + path + "\n" + text).substring(0, 16),
                digest(String.valueOf(sorted(body))).substring(0, 8)));
    }

    private static String digest(String text) {
        return SpecReader.digest(text.getBytes(StandardCharsets.UTF_8));
    }

    /** A copy with sorted fields, because their order has no meaning. */
    private static @Nullable Object sorted(@Nullable Object value) {
        if (value instanceof JsonObject object) {
            JsonObject copy = new JsonObject();
            new TreeSet<>(object.fieldNames()).forEach(name -> copy.put(name, sorted(object.getValue(name))));
            return copy;
        }
        if (value instanceof JsonArray list) {
            JsonArray copy = new JsonArray();
            list.forEach(item -> copy.add(sorted(item)));
            return copy;
        }
        return value;
    }

    /** The id of what the request creates. Every controller derives the same one, so it is stored only once. */
    String id(String kind) {
        return kind + "-" + key + body;
    }

    /**
     * Finds what an earlier request with this key has created.
     *
     * @throws ApiProblem when that request had another body
     */
    <T> Optional<T> created(String kind, List<T> all, Function<T, String> id) {
        Optional<T> earlier = all.stream()
                .filter(one -> id.apply(one).startsWith(kind + "-" + key))
                .findFirst();
        if (earlier.map(id).filter(known -> !known.equals(id(kind))).isPresent()) {
            throw reused();
        }
        return earlier;
    }

    static ApiProblem reused() {
        return new ApiProblem(
                ApiProblem.Code.IDEMPOTENCY_KEY_REUSED,
                "nothing was changed: this Idempotency-Key belongs to an earlier request with another body, or to one"
                        + " from long ago; send a new key with each new request");
    }
}

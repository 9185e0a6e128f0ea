package dev.trimtab.controller.gate;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.port.BypassGate;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.http.Http;
import dev.trimtab.http.Proxies;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import dev.trimtab.secret.SecretFile;
import dev.trimtab.sim.render.JsonOutput;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Opens and closes an origin's gate through a webhook: {@code POST {"origin", "ask": "open" | "close", "token"}} with
 * an {@code Idempotency-Key} and, if the configuration names a secret, a bearer token that is read for each call. A 2xx
 * answer accepts the request and a 4xx answer rejects it, except 408, 425 and 429. After any other result the outcome
 * is unknown and the request is repeated. Response bodies and the secret never appear in messages.
 */
public final class WebhookGate implements BypassGate, AutoCloseable {
    private static final int TIMEOUT = 408;
    private static final int TOO_EARLY = 425;
    private static final int TOO_MANY = 429;

    private static final ObjectMapper JSON = new JsonOutput().mapper();

    private final Http http;

    record Body(
            @JsonProperty("origin") CdnId origin,
            @JsonProperty("ask") String ask,
            @JsonProperty("token") String token) {}

    public WebhookGate(Vertx vertx, Proxies proxies) {
        this.http = new Http(vertx, proxies);
    }

    @Override
    public OriginGate.Answer ask(
            CdnId origin, CdnSpec.Bypass bypass, OriginGate.Request ask, String token, Duration timeout) {
        if (bypass.gate().isEmpty()) {
            return new OriginGate.Answer.Accepted();
        }
        Optional<Result<ApiKey>> secret = bypass.secret().map(path -> new SecretFile(Path.of(path)).read());
        Optional<ApiFailure> unusable = secret.flatMap(Result::failure);
        if (unusable.isPresent()) {
            return new OriginGate.Answer.Rejected(unusable.get().details());
        }
        URI url = URI.create(bypass.gate().get());
        String body = JSON.valueToTree(new Body(origin, ask == OriginGate.Request.OPEN ? "open" : "close", token))
                .toString();
        Map<String, String> headers =
                new TreeMap<>(Map.of("Content-Type", "application/json", "Idempotency-Key", token));
        if (secret.orElse(null) instanceof Result.Success(ApiKey bearer)) {
            headers.put("Authorization", "Bearer " + bearer.value());
        }
        String host = url.getHost();
        return switch (http.sendRepeatable(new Http.Request("POST", url, headers, body), timeout)) {
            case Result.Success(Http.Answer answer) -> answer(host, answer.status());
            case Result.Failure(ApiFailure why) ->
                new OriginGate.Answer.InDoubt(
                        why.is(ApiFailure.Kind.NOT_SENT)
                                ? why.message()
                                : host + " gave no complete answer within " + timeout.toMillis() + " ms");
        };
    }

    private static OriginGate.Answer answer(String host, int status) {
        if (status >= 200 && status < 300) {
            return new OriginGate.Answer.Accepted();
        }
        boolean retryable = status == TIMEOUT || status == TOO_EARLY || status == TOO_MANY;
        return status >= 400 && status < 500 && !retryable
                ? new OriginGate.Answer.Rejected(host + " answered " + status)
                : new OriginGate.Answer.InDoubt(host + " answered " + status);
    }

    @Override
    public void close() {
        http.close();
    }
}

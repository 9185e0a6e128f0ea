package dev.trimtab.console.api;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The API of this controller, as one person uses it. The console has no other access to the controller, so rights, limits, dry
 * runs and the audit log are those of the API.
 *
 * @param address where the API listens
 * @param token of the session; empty before a person has signed in
 */
public record Api(HttpClient client, Supplier<RequestOptions> address, String token) {
    /** A page waits this long for one of its sections. It is enough for a follower to give up on a leader that hangs. */
    private static final Duration READ_MAX = Duration.ofSeconds(5);

    /** A little more than the API's own limit, so that its answer arrives first. */
    private static final Duration CALL_MAX = Duration.ofSeconds(35);

    private static final ObjectMapper JSON = mapper();

    public Api as(String session) {
        return new Api(client, address, session);
    }

    public <T> Answer<T> read(Request request, Class<T> type) {
        return read(request).map(text -> parse(text, type));
    }

    public Answer<String> read(Request request) {
        return send(request, options(request), READ_MAX);
    }

    /** For a request that may take long, such as a change or its dry run. */
    public Answer<String> call(Request request) {
        return send(request, options(request), CALL_MAX);
    }

    /** @param once with the same text, a repeated request has no further effect */
    public Answer<String> call(Request request, String once) {
        return send(request, options(request).putHeader("Idempotency-Key", once), CALL_MAX);
    }

    /** The events from now on, without an end. The response is paused, so that a short refusal does not end before it has a handler. */
    public Future<HttpClientResponse> events() {
        return client.request(options(Request.get("events", "stream")))
                .compose(request -> request.send().map(HttpClientResponse::pause));
    }

    public static <T> T parse(String text, Class<T> type) {
        try {
            return JSON.readValue(text, type);
        } catch (JsonProcessingException malformed) {
            // Its message may quote the answer, which may contain a token.
            malformed.clearLocation();
            throw new UncheckedIOException(malformed);
        }
    }

    private RequestOptions options(Request request) {
        RequestOptions options = address.get()
                .setMethod(request.method())
                .setURI(request.target().url())
                // Only the leader knows how writes went, and which plan waits for approval.
                .putHeader("Prefer", "leader")
                .putHeader("Content-Type", "application/json");
        return token.isEmpty() ? options : options.putHeader("Authorization", "Bearer " + token);
    }

    private Answer<String> send(Request request, RequestOptions options, Duration limit) {
        Buffer body = request.body().map(JsonObject::toBuffer).orElseGet(Buffer::buffer);
        return new Answer<>(client.request(options.setIdleTimeout(limit.toMillis()))
                .compose(sending ->
                        sending.send(body).compose(response -> response.body().map(answer -> text(response, answer))))
                .timeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .recover(failed -> Future.failedFuture(refusal(failed, limit)))
                .toCompletionStage()
                .toCompletableFuture()
                // Parsing a large answer must not keep an event loop busy.
                .thenApplyAsync(text -> text, Thread::startVirtualThread));
    }

    private static String text(HttpClientResponse response, Buffer body) {
        if (response.statusCode() < 300) {
            return body.toString();
        }
        if (!"application/problem+json".equals(response.getHeader("Content-Type"))) {
            throw new Refusal(response.statusCode(), "the API answered with status " + response.statusCode());
        }
        Answers.Problem problem = parse(body.toString(), Answers.Problem.class);
        throw new Refusal(
                response.statusCode(),
                problem.errors().size() < 2
                        ? problem.detail()
                        : problem.errors().stream()
                                .map(fault -> fault.pointer().replaceFirst("^/", "") + " " + fault.detail())
                                .collect(Collectors.joining("; ")));
    }

    private static Refusal refusal(Throwable failed, Duration limit) {
        return switch (failed) {
            case Refusal refusal -> refusal;
            case TimeoutException late -> new Refusal(504, "the API did not answer within " + limit.toSeconds() + " s");
            default -> new Refusal(502, "the API did not answer: " + failed.getMessage());
        };
    }

    private static ObjectMapper mapper() {
        ObjectMapper mapper = new ObjectMapper()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .registerModule(new Jdk8Module())
                .registerModule(new SimpleModule().addDeserializer(Instant.class, new JsonDeserializer<>() {
                    @Override
                    public Instant deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                        return Instant.parse(parser.getText());
                    }
                }));
        for (Class<?> type : List.of(String.class, List.class, Map.class)) {
            mapper.configOverride(type).setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
        }
        return mapper;
    }
}

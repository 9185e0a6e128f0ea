package dev.trimtab.controller.notify;

import dev.trimtab.controller.notify.Messenger.Answer;
import dev.trimtab.core.event.PrintableText;
import dev.trimtab.http.Http;
import dev.trimtab.http.Proxies;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import dev.trimtab.secret.SecretFile;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Sends requests to receivers with a time limit and without following redirects. Answers name only the host, because
 * addresses may contain keys.
 */
final class HttpSender implements AutoCloseable {
    private static final int GONE = 410;

    /** Services say in a few words what is wrong. */
    private static final int QUOTED_CHARS_MAX = 200;

    private static final int SECRET_CHARS_MIN = 8;

    private final Http http;
    private final Duration timeout;

    /** @param timeout the time limit for a request with its response */
    HttpSender(Vertx vertx, Proxies proxies, Trusted trusted, Duration timeout) {
        this.timeout = timeout;
        this.http = new Http(vertx, proxies, trusted.own());
    }

    Answer post(URI url, Map<String, String> headers, String body) {
        return post(url, headers, body, response -> "");
    }

    /**
     * Sends JSON to a service that says in its response what is wrong.
     *
     * @param redaction removes the secret from a response that repeats it
     */
    Answer postJson(URI url, JsonObject body, UnaryOperator<String> redaction) {
        Answer answer = post(url, Map.of("Content-Type", "application/json; charset=utf-8"), body.encode(), redaction);
        // Services for people do not unsubscribe with 410: the address is wrong, and may soon be corrected.
        return answer instanceof Answer.Unwanted(String why) ? new Answer.NotTaken(why) : answer;
    }

    /** Sends JSON to the URL in a file, which is read for each request. Whoever knows the URL can write there. */
    Answer postToSecretUrl(Path file, JsonObject body) {
        return switch (new SecretFile(file).read()) {
            case Result.Failure(ApiFailure why) -> new Answer.NotTaken(why.details());
            case Result.Success(ApiKey secret) ->
                Receivers.url(secret.value())
                        .map(url -> postJson(url, body, text -> withoutParts(url, text)))
                        .orElseGet(() -> new Answer.NotTaken(
                                "file " + file + " must contain the URL of the webhook, such as https://…"));
        };
    }

    /** Removes each part of a URL that can be a secret. */
    private static String withoutParts(URI url, String text) {
        String rest = text;
        for (String part : (url.getRawPath() + "?" + url.getRawQuery()).split("[/?&=]", -1)) {
            rest = part.length() >= SECRET_CHARS_MIN ? rest.replace(part, "…") : rest;
        }
        return rest;
    }

    /** @param quoted what may be quoted from the text of a response */
    private Answer post(URI url, Map<String, String> headers, String body, UnaryOperator<String> quoted) {
        String host = url.getHost();
        return switch (http.sendRepeatable(new Http.Request("POST", url, headers, body), timeout)) {
            case Result.Success(Http.Answer answer) -> answer(host, answer.status(), quoted.apply(answer.text()));
            case Result.Failure<Http.Answer> any
            when Thread.currentThread().isInterrupted() -> new Answer.NotTaken("this controller is shutting down");
            case Result.Failure(ApiFailure why) ->
                new Answer.NotTaken(
                        why.is(ApiFailure.Kind.NOT_SENT)
                                ? why.message()
                                : host + " gave no complete answer within " + timeout.toMillis() + " ms");
        };
    }

    private static Answer answer(String host, int status, String text) {
        String line = PrintableText.line(text).strip();
        String says = Optional.of(line)
                .filter(quoted -> !quoted.isEmpty())
                .map(quoted -> ": " + quoted.substring(0, Math.min(quoted.length(), QUOTED_CHARS_MAX)))
                .orElse("");
        if (status >= 200 && status < 300) {
            return new Answer.Taken(host + " answered " + status + says);
        }
        if (status == GONE) {
            return new Answer.Unwanted(host + " answered 410 (Gone) and so unsubscribed" + says);
        }
        String more =
                status >= 300 && status < 400 ? "; redirects are not followed, so configure the final address" : "";
        return new Answer.NotTaken(host + " answered " + status + says + more);
    }

    @Override
    public void close() {
        http.close();
    }
}

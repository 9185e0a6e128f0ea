package dev.trimtab.controller.signal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.controller.notify.Trusted;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.spec.SignalSpec;
import dev.trimtab.http.Http;
import dev.trimtab.http.Proxies;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ResponseText;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import dev.trimtab.secret.SecretFile;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asks for the value of a signal with an instant query of Prometheus's HTTP API. The files with the secret and the CAs are
 * read for each query, so that new ones take effect at once. Blocks for the signal's time limit at most.
 */
public record PrometheusQuery(Vertx vertx, Proxies proxies) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Enough for a parse error of PromQL, and short enough for a sentence about a return. */
    private static final int REASON_CHARACTERS = 200;

    private static final int PORT_MAX = 65_535;

    Reading read(SignalSpec signal) {
        Map<String, String> headers = new TreeMap<>(Map.of("Content-Type", Http.FORM, "Accept", "application/json"));
        List<ApiKey> secrets = new ArrayList<>();
        if (signal.secret().isPresent()) {
            switch (new SecretFile(Path.of(signal.secret().get())).read()) {
                case Result.Failure(ApiFailure why) -> {
                    return new Reading.Unknown(why.message());
                }
                case Result.Success(ApiKey key) -> {
                    ApiKey sent = signal.user().map(user -> basic(user, key)).orElse(key);
                    headers.put("Authorization", (signal.user().isPresent() ? "Basic " : "Bearer ") + sent.value());
                    secrets.addAll(List.of(sent, key));
                }
            }
        }
        Reading reading = ask(signal, headers);
        if (!(reading instanceof Reading.Unknown unknown)) {
            return reading;
        }
        String why = unknown.why();
        for (ApiKey secret : secrets) {
            why = secret.redactIn(why);
        }
        return unknown.equals(Reading.NO_DATA)
                ? unknown
                : new Reading.Unknown(ResponseText.brief(why, REASON_CHARACTERS));
    }

    private static ApiKey basic(String user, ApiKey password) {
        return new ApiKey(
                Base64.getEncoder().encodeToString((user + ":" + password.value()).getBytes(StandardCharsets.UTF_8)));
    }

    private Reading ask(SignalSpec signal, Map<String, String> headers) {
        Optional<URI> server = url(signal.server());
        if (server.isEmpty()) {
            return new Reading.Unknown("`prometheus` of " + signal + " is not a valid URL");
        }
        // With a time limit of its own, the server stops a query that we have given up.
        String form = Http.form(Map.of(
                "query",
                signal.query(),
                "timeout",
                String.valueOf(signal.timeout().toMillis() / 1000.0)));
        Http.Request request = new Http.Request("POST", Http.at(server.get(), "/api/v1/query"), headers, form);
        try (Http http = new Http(
                vertx, proxies, Trusted.with("ca", signal.ca().map(Path::of)).own())) {
            return switch (http.sendRepeatable(request, signal.timeout())) {
                case Result.Success(Http.Answer answer) -> reading(server.get().getHost(), answer);
                case Result.Failure(ApiFailure why) -> new Reading.Unknown(why.details());
            };
        } catch (IOException unusable) {
            return new Reading.Unknown(String.valueOf(unusable.getMessage()));
        }
    }

    /** Empty when it is invalid. The parser's message would repeat the path, which may contain a secret. */
    private static Optional<URI> url(String text) {
        try {
            return Optional.of(new URI(text)).filter(url -> url.getHost() != null && url.getPort() <= PORT_MAX);
        } catch (URISyntaxException invalid) {
            return Optional.empty();
        }
    }

    private static Reading reading(String host, Http.Answer answer) {
        Reading foreign = new Reading.Unknown(host + " answered " + answer.status()
                + (answer.status() == 401 || answer.status() == 403
                        ? "; check the credential"
                        : ", but not like Prometheus; check the URL"));
        JsonNode body;
        try {
            body = JSON.readTree(answer.text());
        } catch (JsonProcessingException notJson) {
            return foreign;
        }
        if (body.path("error").isTextual()) {
            return new Reading.Unknown(host + " answered " + answer.status() + ": "
                    + body.path("error").asText());
        }
        if (answer.status() / 100 != 2 || !body.path("status").asText().equals("success")) {
            return foreign;
        }
        for (JsonNode warning : body.path("warnings")) {
            // Remarks on the query begin like this. Other warnings mean that a part of the data is missing.
            if (!warning.asText().startsWith("PromQL ")) {
                return new Reading.Unknown(host + " has only a part of the data: " + warning.asText());
            }
        }
        JsonNode result = body.path("data").path("result");
        return switch (body.path("data").path("resultType").asText()) {
            case "scalar" -> number(result);
            case "vector" ->
                switch (result.size()) {
                    case 0 -> Reading.NO_DATA;
                    case 1 -> number(result.path(0).path("value"));
                    default ->
                        new Reading.Unknown("its query gives " + result.size() + " series, expected one; use sum()");
                };
            case "matrix" -> new Reading.Unknown("its query gives a range, expected one number; use rate()");
            case "string" -> new Reading.Unknown("its query gives a text, expected one number");
            default -> foreign;
        };
    }

    /** @param sample the time, and the value as a text */
    private static Reading number(JsonNode sample) {
        String text = sample.path(1).asText();
        try {
            return switch (text) {
                case "NaN" -> Reading.NO_DATA;
                case "+Inf", "-Inf" -> new Reading.Unknown("its query gives " + text + "; it may divide by zero");
                default -> new Reading.Known(Double.parseDouble(text));
            };
        } catch (NumberFormatException other) {
            return new Reading.Unknown("its query gives no number, but for example a histogram");
        }
    }
}

package dev.trimtab.console.api;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** A request to the API. */
public record Request(HttpMethod method, Link target, Optional<JsonObject> body) {
    /** @param segments of the path below {@code /v1}; they may be a person's text */
    public static Request of(HttpMethod method, String... segments) {
        return new Request(
                method,
                Link.to(Arrays.stream(segments).map(Request::segment).collect(Collectors.joining("/", "/v1/", ""))),
                Optional.empty());
    }

    public static Request get(String... segments) {
        return of(HttpMethod.GET, segments);
    }

    public static Request post(JsonObject body, String... segments) {
        return of(HttpMethod.POST, segments).with(body);
    }

    public Request with(JsonObject json) {
        return new Request(method, target, Optional.of(json));
    }

    /** Adds a query parameter, unless its value is empty. */
    public Request with(String parameter, Object value) {
        return new Request(method, target.with(parameter, value), body);
    }

    /** A router would remove an empty segment and resolve dots, and so run another operation. */
    private static String segment(String text) {
        if (text.matches("[.\\s]*")) {
            throw new Refusal(400, "This address lacks a name or an id.");
        }
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}

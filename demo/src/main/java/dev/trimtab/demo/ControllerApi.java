package dev.trimtab.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A client of the controller's API with a bearer token. */
final class ControllerApi {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

    /** Page size; the whole demo creates a few hundred events. */
    private static final int EVENTS_MAX = 100;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final URI base;
    private final String token;
    private final HttpClient client;

    ControllerApi(URI base, String token) {
        this.base = base;
        this.token = token;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(ANSWER_MAX)
                .build();
    }

    /** The body of a response with status 200; empty if the controller is not ready or busy. */
    Optional<JsonNode> get(String path) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(base.resolve(path))
                .timeout(ANSWER_MAX)
                .header("authorization", "Bearer " + token)
                .build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? Optional.of(JSON.readTree(response.body())) : Optional.empty();
        } catch (IOException notNow) {
            return Optional.empty();
        }
    }

    /** The response to a command; empty if it was refused or the controller is not ready. */
    Optional<JsonNode> post(String path, String body) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(base.resolve(path))
                .timeout(ANSWER_MAX)
                .header("authorization", "Bearer " + token)
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 201 ? Optional.of(JSON.readTree(response.body())) : Optional.empty();
        } catch (IOException notNow) {
            return Optional.empty();
        }
    }

    /** A URL that signs one person in to the console; empty if the controller does not answer. */
    Optional<String> signInLink() throws InterruptedException {
        return post("/v1/sign-in-links", "{}")
                .map(made -> base + "/console/sign-in#link=" + made.path("link").asText());
    }

    /** The events after a cursor, or from the oldest available one if the cursor is empty. */
    ApiEvent.Page events(String after) throws InterruptedException {
        String cursor = after.isEmpty() ? "" : "&after=" + URLEncoder.encode(after, StandardCharsets.UTF_8);
        return get("/v1/events?limit=" + EVENTS_MAX + cursor)
                .map(ApiEvent.Page::of)
                .orElse(ApiEvent.Page.NOTHING);
    }

    /** Health and shares of each CDN of a name; empty if the controller does not know them yet. */
    SortedMap<String, CdnView> cdns(String name) throws InterruptedException {
        return get("/v1/names/" + name).map(CdnView::all).orElse(new TreeMap<>());
    }

    /** The result of one agent for a CDN. */
    record Vote(String vantage, String network, String state, String reason) {
        private static Vote of(JsonNode vote) {
            return new Vote(
                    vote.path("vantage").asText(),
                    vote.path("network").asText(),
                    vote.path("state").asText(),
                    vote.path("reason").asText());
        }

        String line() {
            return vantage + " (" + network + ") reports " + state + ": " + reason;
        }
    }

    /** The results of all agents for a CDN. */
    List<Vote> votes(String name, String cdn) throws InterruptedException {
        List<Vote> votes = new ArrayList<>();
        get("/v1/names/" + name + "/health")
                .ifPresent(health -> health.path("regions")
                        .forEach(region -> region.path("targets").forEach(target -> {
                            if (target.path("cdn").asText().equals(cdn)) {
                                target.path("votes").forEach(vote -> votes.add(Vote.of(vote)));
                            }
                        })));
        return votes;
    }

    /**
     * The controller's view of one CDN in the demo's only region.
     *
     * @param state the verdict
     * @param standing in, out, returning or drained
     * @param configuredPercent the configured share of users
     * @param publishedPercent the share currently published in DNS
     */
    record CdnView(String state, String standing, int configuredPercent, int publishedPercent) {
        static final CdnView NOTHING = new CdnView("UNKNOWN", "", 0, 0);

        private static final int BP_PER_PERCENT = 100;

        /** Reads the CDNs of a name from the API's response. */
        static SortedMap<String, CdnView> all(JsonNode name) {
            SortedMap<String, CdnView> views = new TreeMap<>();
            name.path("regions")
                    .forEach(region -> region.path("targets")
                            .forEach(target -> views.put(target.path("cdn").asText(), of(target))));
            return views;
        }

        private static CdnView of(JsonNode target) {
            return new CdnView(
                    target.path("state").asText("UNKNOWN"),
                    target.path("standing").path("state").asText(""),
                    target.path("configuredBp").asInt() / BP_PER_PERCENT,
                    target.path("publishedBp").asInt() / BP_PER_PERCENT);
        }

        boolean failing() {
            return state.equals("UNHEALTHY");
        }

        /** One word for readers who do not know the product. */
        String word() {
            return switch (state) {
                case "UNHEALTHY" -> "FAILING";
                case "DEGRADED" -> "degraded";
                case "HEALTHY" ->
                    switch (standing) {
                        case "out" -> "recovering";
                        case "returning" -> "returning";
                        case "drained" -> "drained";
                        default -> "healthy";
                    };
                default -> "unknown";
            };
        }
    }
}

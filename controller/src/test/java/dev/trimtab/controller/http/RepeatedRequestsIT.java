package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.controller.http.ApiPorts.ApiConfiguration;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.store.Store;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Repeated POST requests with an {@code Idempotency-Key}. */
class RepeatedRequestsIT extends AgainstRunningApi {
    private static final String DRAIN =
            "{\"cdn\":\"west\",\"names\":[\"*\"],\"ttl\":\"2h\",\"reason\":\"maintenance\"}";

    private HttpResponse<String> post(RunningApi to, String key, String path, String body) throws Exception {
        return post(to, token, key, path, body);
    }

    private HttpResponse<String> post(RunningApi to, String caller, String key, String path, String body)
            throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(to.url + path))
                .timeout(Duration.ofSeconds(20))
                .header("Authorization", "Bearer " + caller)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static String id(HttpResponse<String> answer) throws Exception {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        return JSON.readTree(answer.body()).path("id").asText();
    }

    @Test
    void a_repeated_drain_is_one_drain() throws Exception {
        HttpResponse<String> first = post(api, "k-1", "/v1/drains", DRAIN);
        api.now.set(api.now.get().plusSeconds(30));
        HttpResponse<String> again = post(
                api,
                "k-1",
                "/v1/drains",
                "{\"reason\":\"maintenance\", \"ttl\":\"2h\",\"names\":[\"*\"],\"cdn\":\"west\"}");

        assertThat(again.statusCode()).isEqualTo(201);
        assertThat(again.headers().firstValue("Location"))
                .isEqualTo(first.headers().firstValue("Location"));
        assertThat(JSON.readTree(again.body())).isEqualTo(JSON.readTree(first.body()));
        assertThat(api.interventions.all()).hasSize(1);
        assertThat(api.journal
                        .newest(10, event -> event.type() == Event.Type.DRAIN_STARTED)
                        .entries())
                .hasSize(1);
        assertThat(id(post(api, "k-2", "/v1/drains", DRAIN))).isNotEqualTo(id(first));
        assertThat(id(post(api, RunningApi.tokenOf(Caller.Role.OPERATOR), "k-1", "/v1/drains", DRAIN)))
                .as("a key of another caller")
                .isNotEqualTo(id(first));
    }

    @Test
    void the_same_key_with_another_body_is_refused() throws Exception {
        post(api, "k-1", "/v1/drains", DRAIN);
        HttpResponse<String> other = post(api, "k-1", "/v1/drains", DRAIN.replace("2h", "3h"));
        assertProblem(other, 422, "idempotency-key-reused");
        assertThat(api.interventions.all()).hasSize(1);
        assertProblem(post(api, "", "/v1/drains", DRAIN), 400, "validation-failed");
        assertProblem(post(api, "k".repeat(256), "/v1/drains", DRAIN), 400, "validation-failed");
    }

    @Test
    void another_controller_gives_the_same_answer_before_and_after_it_reads_the_store() throws Exception {
        try (RunningApi other = new RunningApi(Files.createDirectory(directory.resolve("other")))) {
            String first = id(post(api, "k-1", "/v1/drains", DRAIN));
            other.now.set(other.now.get().plusMillis(300));
            assertThat(id(post(other, "k-1", "/v1/drains", DRAIN)))
                    .as("the store keeps the first of two with the same id")
                    .isEqualTo(first);
        }
        try (RunningApi restarted = new RunningApi(Files.createDirectory(directory.resolve("restarted")))) {
            Intervention stored = api.interventions.all().getFirst();
            restarted.interventions.put(stored);
            JsonNode answer =
                    JSON.readTree(post(restarted, "k-1", "/v1/drains", DRAIN).body());
            assertThat(answer.path("since").asText())
                    .isEqualTo(stored.claim().since().toString());
            assertThat(restarted.interventions.all()).containsExactly(stored);
        }
    }

    @Test
    void an_ended_drain_does_not_start_again() throws Exception {
        String place = post(api, "k-1", "/v1/drains", DRAIN)
                .headers()
                .firstValue("Location")
                .orElseThrow();
        api.now.set(api.now.get().plusSeconds(1));
        send("DELETE", place, "");
        assertThat(JSON.readTree(post(api, "k-1", "/v1/drains", DRAIN).body())
                        .path("state")
                        .asText())
                .isEqualTo("ended");
        api.now.set(api.now.get().plus(Duration.ofHours(25)));
        assertProblem(post(api, "k-1", "/v1/drains", DRAIN), 422, "idempotency-key-reused");
        assertThat(api.interventions.all()).isEmpty();
    }

    @Test
    void a_refused_request_may_be_repeated_with_its_key() throws Exception {
        api.interventions.away(true);
        assertProblem(post(api, "k-1", "/v1/drains", DRAIN), 503, "store-unavailable");
        api.interventions.away(false);
        assertThat(post(api, "k-1", "/v1/drains", DRAIN).statusCode()).isEqualTo(201);

        String approvals = "/v1/names/www.steer.example.com/approvals";
        String stale = "{\"digest\":\"0123456789abcdef\"}";
        assertProblem(post(api, "k-1", approvals, stale), 409, "plan-changed");
        assertProblem(post(api, "k-1", approvals, stale), 409, "plan-changed");
    }

    @Test
    void a_repeated_drill_is_one_drill() throws Exception {
        api.shadow.set(RunningApi.completedShadow(
                List.of(),
                new TreeMap<>(Map.of(RegionId.DEFAULT, Rounds.shares(5_000, 5_000))),
                new TreeMap<>(Map.of(RegionId.DEFAULT, Rounds.shares(10_000, 0))),
                Optional.of(Duration.ofSeconds(5)),
                Optional.of(Duration.ofMinutes(45))));
        String shadow =
                "{\"kind\":\"shadow\",\"name\":\"www.steer.example.com\",\"cdn\":\"west\",\"reason\":\"weekly\"}";
        assertThat(id(post(api, "k-1", "/v1/drill-runs", shadow)))
                .isEqualTo(id(post(api, "k-1", "/v1/drill-runs", shadow)));
        assertThat(api.drills.all()).hasSize(1);
        assertProblem(
                post(api, "k-1", "/v1/drill-runs", shadow.replace("weekly", "daily")), 422, "idempotency-key-reused");
    }

    @Test
    void a_repeated_command_runs_once() throws Exception {
        String approvals = "/v1/names/www.steer.example.com/approvals";
        String waiting = "{\"digest\":\"" + RunningApi.WAITING + "\"}";
        String first = post(api, "k-1", approvals, waiting).body();
        assertThat(post(api, "k-1", approvals, waiting).body()).isEqualTo(first).contains("approved");
        assertThat(api.done).hasSize(1);
        assertProblem(post(api, "k-1", approvals, "{\"digest\":\"0123456789abcdef\"}"), 422, "idempotency-key-reused");

        api.now.set(api.now.get().plus(GivenAnswers.KEPT_FOR).plusSeconds(1));
        post(api, "k-1", approvals, waiting);
        assertThat(api.done).as("the first answer is no longer kept").hasSize(2);
    }

    @Test
    void a_repeated_configuration_is_one_revision_also_after_a_restart() throws Exception {
        String text = Files.readString(Path.of("..", "docs", "examples", "small.yaml"));
        String body = JSON.createObjectNode()
                .put("text", text)
                .put("reason", "a change")
                .put("expectRevision", 0)
                .toString();
        String admin = RunningApi.tokenOf(Caller.Role.CONFIG_ADMIN);
        try (Store store = RunningApi.storeIn(directory)) {
            Optional<ApiConfiguration> configuration =
                    Optional.of(new ApiConfiguration(store.configurations(), new SecretsFolder(directory)));
            String first;
            try (RunningApi before = new RunningApi(directory, configuration)) {
                first = post(before, admin, "k-1", "/v1/config/revisions", body).body();
                assertThat(post(before, admin, "k-1", "/v1/config/revisions", body)
                                .body())
                        .isEqualTo(first);
            }
            try (RunningApi after = new RunningApi(directory, configuration)) {
                HttpResponse<String> again = post(after, admin, "k-1", "/v1/config/revisions", body);
                assertThat(again.body()).isEqualTo(first);
                assertThat(again.headers().firstValue("Location")).contains("/v1/config/revisions/1");
            }
            assertThat(store.configurations().last()).isEqualTo(1);
        }
    }
}

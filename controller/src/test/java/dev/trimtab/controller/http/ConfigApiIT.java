package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.controller.http.ApiPorts.ApiConfiguration;
import dev.trimtab.store.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Configurations through the API with a real store: they are checked and numbered, and never overwrite a newer one. */
class ConfigApiIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SMALL = read(Path.of("..", "docs", "examples", "small.yaml"));

    @TempDir
    Path directory;

    private static HttpResponse<String> send(RunningApi api, String method, String path, Object body) throws Exception {
        return send(api, Caller.Role.CONFIG_ADMIN, method, path, body);
    }

    private static HttpResponse<String> send(RunningApi api, Caller.Role role, String method, String path, Object body)
            throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(api.url + path))
                    .header("Authorization", "Bearer " + RunningApi.tokenOf(role))
                    .header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(body.toString()))
                    .build();
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    private static JsonNode order(String text, int expect) {
        return JSON.createObjectNode()
                .put("text", text)
                .put("reason", "a change")
                .put("expectRevision", expect);
    }

    @Test
    void a_configuration_is_checked_and_stored_only_if_the_newest_revision_was_read() throws Exception {
        try (Store store = RunningApi.storeIn(directory);
                RunningApi api = new RunningApi(
                        directory,
                        Optional.of(new ApiConfiguration(store.configurations(), new SecretsFolder(directory))))) {
            HttpResponse<String> bad =
                    send(api, "POST", "/v1/config/revisions", order(SMALL.replace("embedded", "carrier-pigeon"), 0));
            assertThat(bad.statusCode()).isEqualTo(400);
            assertThat(bad.body()).contains("carrier-pigeon");
            String stealing = SMALL.replaceFirst(
                    "(?m)^providers:", "credentials:\n  mine: { type: file, path: /etc/trimtab/token }\nproviders:");
            HttpResponse<String> thief = send(api, "POST", "/v1/config/revisions", order(stealing, 0));
            assertThat(thief.statusCode()).isEqualTo(400);
            assertThat(thief.body()).contains("/etc/trimtab/token", "TRIMTAB_CONFIG_SECRETS");
            HttpResponse<String> tried = send(api, "POST", "/v1/config/revisions?dryRun=true", order(SMALL, 0));
            assertThat(tried.statusCode()).as(tried.body()).isEqualTo(200);
            assertThat(store.configurations().newest()).isEmpty();

            HttpResponse<String> stored = send(api, "POST", "/v1/config/revisions", order(SMALL, 0));

            assertThat(stored.statusCode()).as(stored.body()).isEqualTo(201);
            assertThat(store.configurations().newest()).hasValueSatisfying(newest -> {
                assertThat(newest.text()).isEqualTo(SMALL);
                assertThat(newest.actor()).isEqualTo("the-config-admin");
            });
            HttpResponse<String> late = send(api, "POST", "/v1/config/revisions", order(SMALL + "# more\n", 0));
            assertThat(late.statusCode()).isEqualTo(409);
            Contract contract = new Contract(
                    JSON.readTree(send(api, "GET", "/v1/openapi.json", "").body()));
            for (String path : new String[] {"/v1/config", "/v1/config/revisions", "/v1/config/revisions/{id}"}) {
                JsonNode shown = JSON.readTree(
                        send(api, "GET", path.replace("{id}", "1"), "").body());
                assertThat(contract.faults(path, "get", 200, shown)).isEmpty();
                assertThat(shown.toString()).contains("the-config-admin");
            }

            damaged(2);
            Awaitility.await().until(() -> store.configurations().damaged().isPresent());
            JsonNode shown = JSON.readTree(send(api, "GET", "/v1/config", "").body());
            assertThat(contract.faults("/v1/config", "get", 200, shown)).isEmpty();
            assertThat(shown.path("newest").path("id").asText()).isEqualTo("2");
            assertThat(shown.path("newest").path("trouble").asText()).contains("trimtab config apply");
            assertThat(shown.path("newest").has("text")).isFalse();
            HttpResponse<String> corrected = send(api, "POST", "/v1/config/revisions", order(SMALL, 2));
            assertThat(corrected.statusCode()).as(corrected.body()).isEqualTo(201);
        }
    }

    @Test
    void another_record_type_for_a_published_name_is_accepted_with_a_warning() throws Exception {
        String same = RunningApi.configuration().replace("name: here", "name: embedded");
        String addresses =
                same.replace("shop.east.example.net", "192.0.2.1").replace("shop.west.example.net", "192.0.2.2");
        String warning = "www.steer.example.com is published with type CNAME, but this configuration needs ADDRESS";
        try (Store store = RunningApi.storeIn(directory);
                RunningApi api = new RunningApi(
                        directory,
                        Optional.of(new ApiConfiguration(store.configurations(), new SecretsFolder(directory))))) {
            String path = "/v1/config/revisions";
            HttpResponse<String> tried = send(api, "POST", path + "?dryRun=true", order(addresses, 0));
            assertThat(tried.statusCode()).as(tried.body()).isEqualTo(200);
            assertThat(tried.body()).contains(warning);

            HttpResponse<String> stored = send(api, "POST", path, order(addresses, 0));
            assertThat(stored.statusCode()).isEqualTo(201);
            assertThat(stored.body()).contains(warning);

            HttpResponse<String> undone = send(api, "POST", path, order(same, 1));
            assertThat(undone.statusCode()).isEqualTo(201);
            assertThat(undone.body()).doesNotContain("is published with type");
        }
    }

    /** Inserts a revision with a wrong checksum. */
    private void damaged(int number) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("trimtab.db"));
                Statement sql = connection.createStatement()) {
            sql.execute("INSERT INTO configuration SELECT " + number
                    + ", at_ms, actor, reason, body, seal FROM configuration WHERE revision = 1");
        }
    }

    @Test
    void weights_of_one_name_change_in_a_revision_of_their_own() throws Exception {
        String path = "/v1/names/www.steer.example.com/weights";
        JsonNode more = JSON.readTree("{\"weights\":{\"west\":70},\"reason\":\"more for west\"}");
        try (Store store = RunningApi.storeIn(directory);
                RunningApi api = new RunningApi(
                        directory,
                        Optional.of(new ApiConfiguration(store.configurations(), new SecretsFolder(directory))))) {
            api.view.set(Optional.of(Rounds.allHealthy()));
            send(api, "POST", "/v1/config/revisions", order(RunningApi.configuration(), 0));
            Contract contract = new Contract(
                    JSON.readTree(send(api, "GET", "/v1/openapi.json", "").body()));

            HttpResponse<String> tried = send(api, "PATCH", path + "?dryRun=true", more);
            JsonNode shown = JSON.readTree(tried.body());
            assertThat(contract.faults("/v1/names/{name}/weights", "patch", 200, shown))
                    .isEmpty();
            assertThat(shown.at("/change/regions/0/to").toString()).isEqualTo("{\"east\":5000,\"west\":5000}");
            assertThat(store.configurations().last()).isEqualTo(1);

            HttpResponse<String> changed = send(api, "PATCH", path, more);
            assertThat(changed.statusCode()).as(changed.body()).isEqualTo(200);
            assertThat(store.configurations().newest()).hasValueSatisfying(newest -> {
                assertThat(newest.number()).isEqualTo(2);
                assertThat(newest.text()).isEqualTo(RunningApi.configuration().replace("weight: 30 }", "weight: 70 }"));
                assertThat(newest.reason()).isEqualTo("weights of www.steer.example.com: more for west");
            });
            assertThat(JSON.readTree(send(api, "PATCH", path, more).body())
                            .path("revision")
                            .asText())
                    .as("repeated")
                    .isEqualTo("2");
            try (HttpClient client = HttpClient.newHttpClient()) {
                HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(api.url + path))
                        .header("Authorization", "Bearer " + RunningApi.tokenOf(Caller.Role.CONFIG_ADMIN))
                        .header("Content-Type", "application/json");
                // The round still has the configuration before, as on a controller that has not loaded the newest.
                String old = client.send(request.GET().build(), HttpResponse.BodyHandlers.ofString())
                        .headers()
                        .firstValue("ETag")
                        .orElseThrow();
                assertThat(client.send(
                                        request.header("If-Match", old)
                                                .method("PATCH", HttpRequest.BodyPublishers.ofString(more.toString()))
                                                .build(),
                                        HttpResponse.BodyHandlers.ofString())
                                .statusCode())
                        .isEqualTo(412);
            }
        }
    }

    @Test
    void where_a_file_has_the_weights_the_lines_to_change_are_named() throws Exception {
        try (RunningApi api = new RunningApi(directory)) {
            HttpResponse<String> refused = send(
                    api,
                    "PATCH",
                    "/v1/names/www.steer.example.com/weights",
                    "{\"weights\":{\"west\":70},\"reason\":\"more for west\"}");

            assertThat(refused.statusCode()).isEqualTo(409);
            assertThat(refused.body()).contains("in /etc/trimtab/trimtab.yaml, change line 29 (weight of west: 70)");
        }
    }

    @Test
    void a_configuration_file_can_be_read_but_not_written() throws Exception {
        try (RunningApi api = new RunningApi(directory)) {
            assertThat(send(api, "POST", "/v1/config/revisions", order(SMALL, 0))
                            .statusCode())
                    .isEqualTo(409);
            assertThat(send(api, "GET", "/v1/config", "").body()).contains("\"from\":\"file\"");
        }
    }

    @Test
    void a_waiting_edit_is_shown_and_accepted_only_by_its_digest() throws Exception {
        try (RunningApi api = new RunningApi(directory)) {
            ConfigEdits.Waiting edit = RunningApi.FakeConfigEdits.REMOVES_A_NAME;
            api.edit.set(Optional.of(edit));
            Contract contract = new Contract(
                    JSON.readTree(send(api, "GET", "/v1/openapi.json", "").body()));
            JsonNode shown = JSON.readTree(send(api, "GET", "/v1/config", "").body());
            assertThat(contract.faults("/v1/config", "get", 200, shown)).isEmpty();
            assertThat(shown.at("/waiting/digest").asText()).isEqualTo(edit.digest());

            assertThat(accept(api, Caller.Role.VIEWER, edit.digest()).statusCode())
                    .isEqualTo(403);
            assertThat(accept(api, Caller.Role.OPERATOR, "no digest").statusCode())
                    .isEqualTo(400);
            HttpResponse<String> older = accept(api, Caller.Role.OPERATOR, "cd".repeat(32));
            assertThat(older.statusCode()).isEqualTo(409);
            assertThat(older.body()).contains(edit.digest(), "api.steer.example.com");
            assertThat(api.done).isEmpty();

            HttpResponse<String> accepted = accept(api, Caller.Role.OPERATOR, edit.digest());
            assertThat(accepted.statusCode()).as(accepted.body()).isEqualTo(200);
            assertThat(contract.faults("/v1/config/accept", "post", 200, JSON.readTree(accepted.body())))
                    .isEmpty();
            assertThat(api.done).containsExactly("accept " + edit.digest());
            assertThat(api.auditLog.chains().toString()).contains("config.accept", "the-operator");
        }
    }

    private static HttpResponse<String> accept(RunningApi api, Caller.Role role, String digest) throws Exception {
        return send(api, role, "POST", "/v1/config/accept", "{\"digest\":\"" + digest + "\"}");
    }
}

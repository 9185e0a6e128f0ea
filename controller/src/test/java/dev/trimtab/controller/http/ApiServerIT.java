package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.operations.contract.DrillStoreContract;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiServerIT extends AgainstRunningApi {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DRAIN =
            "{\"cdn\":\"west\",\"names\":[\"*\"],\"ttl\":\"2h\",\"reason\":\"maintenance\"}";

    @Test
    void every_response_to_a_get_request_conforms_to_the_contract() throws Exception {
        Contract contract = contract();
        api.journal.accept(Event.of(Event.Type.VERDICT_CHANGED, Rounds.NOW, Rounds.WWW, "west is UNHEALTHY"));
        String claim = "\"ttl\":\"1h\",\"reason\":\"a test\"}";
        Map<String, String> requests = Map.of(
                "/v1/drains", DRAIN,
                "/v1/pins", "{\"name\":\"www.steer.example.com\",\"shares\":{\"east\":10000}," + claim,
                "/v1/freezes", "{" + claim);
        Map<String, String> places = new TreeMap<>();
        for (var request : requests.entrySet()) {
            HttpResponse<String> started = send("POST", request.getKey(), request.getValue());
            places.put(
                    request.getKey() + "/{id}",
                    started.headers().firstValue("Location").orElseThrow());
        }
        api.drills.put(DrillStoreContract.live("drill-1", Rounds.NOW));
        for (String path : contract.paths()) {
            // Not JSON, or not available when the configuration is a file.
            boolean other = path.matches(".*(/stream|/metrics|/status|/report|/runbooks/.*|/config/revisions.*)");
            if (contract.offers(path, "get") && !other) {
                HttpResponse<String> answer = get(places.getOrDefault(path, path)
                        .replace("{name}", "www.steer.example.com")
                        .replace("{zone}", "steer.example.com")
                        .replace("{id}", "drill-1"));
                assertThat(answer.statusCode()).as(path).isEqualTo(200);
                assertThat(contract.faults(path, "get", 200, JSON.readTree(answer.body())))
                        .as(path + " " + answer.body())
                        .isEmpty();
            }
        }
    }

    @Test
    void every_operation_of_the_contract_is_routed() throws Exception {
        Contract contract = contract();
        for (String path : contract.paths()) {
            for (String method : List.of("get", "post", "patch", "delete")) {
                if (path.endsWith("/stream")) {
                    continue;
                }
                String where = path.replace("{name}", "www.steer.example.com.")
                        .replace("{zone}", "steer.example.com")
                        .replace("{id}", "none")
                        .replace("{page}", "index");
                JsonNode body = path.matches("/metrics|/status|/runbooks/.*") && method.equals("get")
                        ? JSON.createObjectNode()
                        : JSON.readTree(send(method.toUpperCase(java.util.Locale.ROOT), where, "{}")
                                .body());
                assertThat(body.path("code").asText())
                        .as(method + " " + path)
                        .satisfies(code -> assertThat(code.equals("method-not-allowed"))
                                .isEqualTo(!contract.offers(path, method)));
            }
        }
    }

    @Test
    void only_health_metrics_and_contract_are_available_without_a_token() throws Exception {
        for (String path :
                List.of("/v1/overview", "/v1/events/stream", "/v1/reports/stream", "/v1/drains", "/v1/nothing")) {
            HttpResponse<String> answer = client.send(
                    HttpRequest.newBuilder(URI.create(api.url + path)).build(), HttpResponse.BodyHandlers.ofString());
            assertProblem(answer, 401, "unauthenticated");
            assertThat(answer.headers().firstValue("WWW-Authenticate")).isPresent();
        }
        for (String path : List.of("/livez", "/readyz", "/metrics", "/runbooks/no-leader", "/v1/openapi.json")) {
            assertThat(client.send(
                                    HttpRequest.newBuilder(URI.create(api.url + path))
                                            .build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .statusCode())
                    .as(path)
                    .isEqualTo(200);
        }
    }

    @Test
    void runbooks_are_shown_and_no_other_file() throws Exception {
        assertThat(get("/runbooks/no-leader").body()).startsWith("# TrimtabNoLeader");
        for (String page : List.of("none", "..%2Fopenapi.json", "%2E%2E%2Fopenapi")) {
            assertProblem(get("/runbooks/" + page), 404, "not-found");
        }
    }

    @Test
    void a_changed_token_file_is_read_again() throws Exception {
        Files.writeString(api.tokenFile, "another-token-of-this-test");
        Files.setLastModifiedTime(api.tokenFile, FileTime.fromMillis(1_000));
        assertProblem(get("/v1/overview"), 401, "unauthenticated");
    }

    @Test
    void the_overview_starts_with_the_most_urgent_problem() throws Exception {
        JsonNode overview = JSON.readTree(get("/v1/overview").body());
        assertThat(overview.path("level").asText()).isEqualTo("degraded");
        assertThat(overview.path("sentence").asText())
                .startsWith(
                        "No user of www.steer.example.com gets errors: west has failed since 09:59:50 UTC (status, seen by"
                                + " 3 of 3");
        api.view.set(Optional.of(Rounds.quorumImpossible()));
        assertThat(JSON.readTree(get("/v1/overview").body()).path("sentence").asText())
                .startsWith(
                        "Too few networks report on www.steer.example.com: 1 network is configured and 2 must report");
        api.view.set(Optional.of(Rounds.allHealthy()));
        assertThat(JSON.readTree(get("/v1/overview").body()).path("level").asText())
                .isEqualTo("ok");
        api.troubles.set(List.of("trimtab.yaml:7: there is no CDN nort"));
        assertThat(JSON.readTree(get("/v1/overview").body()).path("sentence").asText())
                .isEqualTo("trimtab.yaml:7: there is no CDN nort");
        api.view.set(Optional.empty());
        assertThat(JSON.readTree(get("/v1/overview").body()).path("detail").asText())
                .isEqualTo("the first round has not finished; trimtab.yaml:7: there is no CDN nort");
    }

    @Test
    void explain_shows_votes_hold_down_and_the_providers_records() throws Exception {
        String text = JSON.readTree(
                        get("/v1/names/www.steer.example.com/explain").body())
                .path("text")
                .toString();
        assertThat(text)
                .contains("3 of 3 networks report unhealthy")
                .contains("fra (AS64501), ", " report UNHEALTHY: ")
                .contains("hold-down until 2026-11-24T10:19:55Z")
                .contains("Provider embedded (held): holds east 100 %");
    }

    @Test
    void before_the_first_round_it_is_alive_and_not_ready() throws Exception {
        api.view.set(Optional.empty());
        assertThat(get("/livez").statusCode()).isEqualTo(200);
        assertThat(get("/readyz").statusCode()).isEqualTo(503);
        assertThat(get("/metrics").statusCode()).isEqualTo(200);
        assertProblem(get("/v1/overview"), 503, "no-round-yet");
        assertProblem(send("POST", "/v1/drains", DRAIN), 503, "no-round-yet");
    }

    @Test
    void a_malformed_query_is_refused() throws Exception {
        try (Socket raw = new Socket("127.0.0.1", URI.create(api.url).getPort())) {
            raw.getOutputStream()
                    .write(("GET /v1/events?type=drain.% HTTP/1.0\r\nAuthorization: Bearer " + RunningApi.TOKEN
                                    + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(raw.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.0 400 ")
                    .contains("validation-failed");
        }
    }

    @Test
    void a_misspelt_parameter_is_refused() throws Exception {
        assertProblem(send("POST", "/v1/drains?dry-run=true", DRAIN), 400, "validation-failed");
        assertProblem(send("DELETE", "/v1/drains/x?dry-run=true", ""), 400, "validation-failed");
        assertThat(get("/v1/events?tpye=drain.*").body())
                .contains("'tpye'", "after, cdn, limit, name, since, type, until, wait");
        assertThat(api.interventions.all()).isEmpty();
    }

    @Test
    void all_errors_in_a_body_are_reported_together() throws Exception {
        HttpResponse<String> answer =
                send("POST", "/v1/drains", "{\"cdn\":\"nowhere\",\"names\":[\"x\"],\"ttl\":\"8d\",\"colour\":1}");
        assertProblem(answer, 400, "validation-failed");
        List<String> pointers = new ArrayList<>();
        JSON.readTree(answer.body())
                .path("errors")
                .forEach(error -> pointers.add(error.path("pointer").asText()));
        assertThat(pointers).containsExactlyInAnyOrder("/cdn", "/names/0", "/ttl", "/colour", "/reason");
    }

    @ParameterizedTest
    @CsvSource({"/v1/drains, 65536", "/v1/sessions, 8192", "/v1/sign-in/requests, 8192", "/enrol, 4096"})
    void a_body_may_have_the_size_that_the_contract_gives_its_operation(String path, int limit) throws Exception {
        assertProblem(send("POST", path, "x".repeat(limit)), 400, "validation-failed");
        HttpResponse<String> refused = send("POST", path, "x".repeat(limit + 1));
        assertProblem(refused, 413, "body-too-large");
        assertThat(refused.body()).contains("at most " + limit + " bytes");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            /v1/config/revisions, CONFIG_ADMIN, 16777217, 413
            /v1/config/revisions, CONFIG_ADMIN, 1,        415
            /v1/drains,           OPERATOR,     65537,    415
            """)
    void only_a_configuration_is_refused_for_its_size_before_its_type(
            String path, Caller.Role role, int bytes, int status) throws Exception {
        // The answer comes before a large body is sent.
        try (Socket raw = new Socket("127.0.0.1", URI.create(api.url).getPort())) {
            raw.setSoTimeout(20_000);
            raw.getOutputStream()
                    .write(("POST " + path + " HTTP/1.0\r\nAuthorization: Bearer "
                                    + RunningApi.tokenOf(role)
                                    + "\r\nContent-Type: text/plain\r\nContent-Length: " + bytes + "\r\n\r\nx")
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(new BufferedReader(new InputStreamReader(raw.getInputStream(), StandardCharsets.US_ASCII))
                            .readLine())
                    .startsWith("HTTP/1.0 " + status + " ");
        }
    }

    @Test
    void malformed_requests_are_refused() throws Exception {
        for (String body : List.of("", "{", "[]", "null", "17", "\"x\"", "{\"cdn\":{}}", "[".repeat(5_000))) {
            assertProblem(send("POST", "/v1/drains", body), 400, "validation-failed");
        }
        assertProblem(get("/v1/nothing"), 404, "not-found");
        assertProblem(get("/v1/names/nothing.example"), 404, "not-found");
        assertProblem(send("DELETE", "/v1/overview", ""), 405, "method-not-allowed");
        assertProblem(get("/v1/events?limit=9999"), 400, "validation-failed");
        assertProblem(get("/v1/events?after=yesterday"), 400, "validation-failed");
        assertProblem(send("POST", "/v1/drains?dryRun=perhaps", DRAIN), 400, "validation-failed");
        HttpRequest text = request("/v1/drains")
                .header("Content-Type", "text/plain")
                .POST(HttpRequest.BodyPublishers.ofString(DRAIN))
                .build();
        assertProblem(client.send(text, HttpResponse.BodyHandlers.ofString()), 415, "unsupported-media-type");
        assertThat(api.interventions.all()).isEmpty();
    }

    @Test
    void a_retirement_needs_a_confirmation_and_shows_the_records() throws Exception {
        String retire = "/v1/names/old.steer.example.com/retire";
        assertProblem(send("POST", retire, "{\"records\":[\"CNAME\"]}"), 400, "validation-failed");
        assertProblem(
                send("POST", retire, "{\"confirm\":\"old.steer.example.com\",\"records\":[\"CNAME\"]}"),
                409,
                "conflict");
        assertProblem(
                send("POST", "/v1/names/www.steer.example.com/approvals", "{\"digest\":\"0123456789abcdef\"}"),
                409,
                "plan-changed");
    }

    @Test
    void a_stream_resumes_after_its_last_event_or_asks_for_a_resync() throws Exception {
        for (int i = 1; i <= 3; i++) {
            api.journal.accept(Event.of(Event.Type.BLIND, Rounds.NOW, "number " + i));
        }
        try (InputStream stream = stream("1000.2")) {
            BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
            assertThat(next(lines, "id: ")).isEqualTo("1000.3");
            api.journal.accept(Event.of(Event.Type.QUORUM_LOST, Rounds.NOW, "number 4"));
            assertThat(next(lines, "event: ")).isEqualTo("blind");
            assertThat(next(lines, "id: ")).isEqualTo("1000.4");
            assertThat(JSON.readTree(next(lines, "data: ")).path("sentence").asText())
                    .isEqualTo("number 4");
        }
        try (InputStream stream = stream("999.2")) {
            BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
            assertThat(next(lines, "event: ")).isEqualTo("resync");
        }
    }

    @Test
    void metrics_count_events_and_show_the_round() throws Exception {
        api.journal.accept(Event.of(Event.Type.WRITE_ACCEPTED, Rounds.NOW, Rounds.WWW, "written")
                .with("provider", "embedded"));
        api.journal.accept(Event.of(Event.Type.CONFIG_REJECTED, Rounds.NOW, "broken"));
        assertThat(get("/metrics").body())
                .as("every metric has a help text")
                .doesNotContainPattern("(?m)^# HELP \\S+ *$")
                .contains("trimtab_build_info{version=\"test\"} 1")
                .contains("trimtab_leader 1")
                .contains("trimtab_provider_requests_total{provider=\"embedded\",result=\"accepted\"} 1")
                .contains("trimtab_config_last_reload_successful 0")
                .contains("trimtab_quorum_reporting_ratio{name=\"www.steer.example.com.\",region=\"default\"} 1")
                .contains("trimtab_vantage_last_report_timestamp_seconds{vantage=\"fra\"}")
                .contains("cdn=\"west\",name=\"www.steer.example.com.\",region=\"default\",state=\"unhealthy\"} 1")
                .contains("cdn=\"east\",name=\"www.steer.example.com.\",region=\"default\",view=\"held\"} 1");
    }

    @Test
    void foreign_records_are_shown_first_and_replaced_by_their_digest() throws Exception {
        String adopt = "/v1/names/www.steer.example.com/adopt";

        JsonNode result = JSON.readTree(send("POST", adopt, "{}").body());
        assertThat(result.path("state").asText()).isEqualTo("proposed");
        assertThat(result.path("foreign").path(0).path("held").asText()).contains("legacy");

        String confirmed = "{\"digest\":\"" + result.path("digest").asText() + "\"}";
        assertThat(JSON.readTree(send("POST", adopt, confirmed).body())
                        .path("state")
                        .asText())
                .isEqualTo("adopted");
        assertProblem(send("POST", adopt, "{\"digest\":\"ffffffffffffffff\"}"), 409, "conflict");
        assertProblem(send("POST", adopt, "{\"digest\":7}"), 400, "validation-failed");
    }

    @Test
    void an_embedded_zone_is_exported() throws Exception {
        JsonNode zone =
                JSON.readTree(send("GET", "/v1/zones/steer.example.com", "").body());
        assertThat(zone.path("zone").asText()).isEqualTo("steer.example.com");
        assertThat(zone.path("file").asText()).isEqualTo("; steer.example.com");
        assertProblem(send("GET", "/v1/zones/other.example", ""), 404, "not-found");
    }

    @Test
    void replaced_records_are_shown_with_the_name() throws Exception {
        ReplacedRecords legacy = new ReplacedRecords(
                Rounds.WWW, new ProviderId("embedded"), Rounds.NOW, "ops", "www 300 CNAME legacy.example.org.");
        api.replaced.put(List.of(legacy));

        JsonNode name =
                JSON.readTree(send("GET", "/v1/names/www.steer.example.com", "").body());

        assertThat(name.path("replaced")).singleElement().satisfies(one -> {
            assertThat(one.path("provider").asText()).isEqualTo("embedded");
            assertThat(one.path("at").asText()).isEqualTo(Rounds.NOW.toString());
            assertThat(one.path("actor").asText()).isEqualTo("ops");
            assertThat(one.path("records").asText()).isEqualTo(legacy.raw());
        });
        assertThat(JSON.readTree(send("GET", "/v1/names/www.steer.example.com/explain", "")
                                .body())
                        .path("text")
                        .toString())
                .contains("ops replaced these records at provider embedded", legacy.raw());
    }

    @Test
    void a_start_without_token_or_port_is_refused_in_one_sentence() throws Exception {
        Vertx vertx = Vertx.vertx();
        try (ServerSocket taken = new ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
            ApiPorts ports = new ApiPorts(
                    Optional::empty,
                    List::of,
                    api.interventions,
                    api.audit,
                    api.store::get,
                    api.journal,
                    (command, inForce) -> Rounds.decide(inForce),
                    new RunningApi.FakeApproval(api.done, Optional::empty),
                    new RunningApi.FakeRetirement(api.done),
                    (name, digest, actor) -> new RecordAdoption.Result.Refused("no"),
                    api.replaced,
                    api.restoration,
                    names -> List.of(),
                    zone -> Optional.empty(),
                    api.metrics,
                    api.reports,
                    ApiPorts.EvidenceSource.NONE,
                    name -> List.of(),
                    api.history,
                    ApiPorts.AgentInfo.UNKNOWN,
                    Drills.NONE,
                    Optional.empty(),
                    new RunningApi.FakeConfigEdits(api.edit, api.done),
                    Optional.empty(),
                    Optional.empty(),
                    new RunningApi.FakeNotifications(api.done),
                    api.signIn,
                    ApiPorts.Peers.NONE,
                    () -> {},
                    api.now::get);
            ApiServer blocked = new ApiServer(vertx, RunningApi.settings(taken.getLocalPort(), api.tokenFile), ports);
            assertThat(blocked.start())
                    .isInstanceOfSatisfying(
                            ApiServer.Start.Refused.class,
                            refused -> assertThat(refused.sentence()).contains("port " + taken.getLocalPort()));
            ApiServer open = new ApiServer(vertx, RunningApi.settings(0, directory.resolve("absent")), ports);
            assertThat(open.start())
                    .isInstanceOfSatisfying(
                            ApiServer.Start.Refused.class,
                            refused -> assertThat(refused.sentence()).contains("no such file"));
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    private static String next(BufferedReader lines, String field) throws Exception {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(field)) {
                return line.substring(field.length());
            }
        }
        throw new AssertionError("the stream ended without " + field);
    }

    private InputStream stream(String lastEventId) throws Exception {
        HttpRequest request = request("/v1/events/stream")
                .header("Last-Event-ID", lastEventId)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofInputStream()).body();
    }
}

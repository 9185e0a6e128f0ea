package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.config.SpecReader;
import dev.trimtab.controller.http.Caller.Permission;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The permissions of every role for every operation of the contract. */
class AccessIT extends AgainstRunningApi {
    /** The responses of these operations never end. */
    private static final Set<String> STREAMS = Set.of("/v1/events/stream", "/v1/reports/stream");

    private static final Set<String> WITHOUT_TOKEN = Set.of("/v1/sign-in", "/v1/sign-in/requests", "/v1/sessions");

    private HttpResponse<String> as(String token, String method, String path) throws Exception {
        HttpRequest request = request(path)
                .setHeader("Authorization", "Bearer " + token)
                .setHeader("Content-Type", "application/json")
                .method(
                        method,
                        HttpRequest.BodyPublishers.ofString(
                                List.of("POST", "PATCH").contains(method) ? "{}" : ""))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void every_role_has_exactly_the_permissions_of_the_contract() throws Exception {
        JsonNode paths = JSON.readTree(get("/v1/openapi.json").body()).path("paths");
        List<String> wrong = new ArrayList<>();
        int asked = 0;
        for (var path : paths.properties()) {
            if (!path.getKey().startsWith("/v1/") || path.getKey().equals("/v1/openapi.json")) {
                continue;
            }
            for (var operation : path.getValue().properties()) {
                if (WITHOUT_TOKEN.contains(path.getKey())) {
                    continue;
                }
                Permission needed =
                        Permission.of(operation.getValue().path("x-permission").asText());
                String method = operation.getKey().toUpperCase(Locale.ROOT);
                for (Caller.Role role : Caller.Role.values()) {
                    boolean allowed = role.may(needed);
                    if (allowed && STREAMS.contains(path.getKey())) {
                        continue;
                    }
                    String concrete = path.getKey().replaceAll("\\{\\w+}", "none");
                    int status = as(RunningApi.tokenOf(role), method, concrete).statusCode();
                    asked++;
                    if (status == 401 || allowed == (status == 403)) {
                        wrong.add(role + " " + method + " " + concrete + ": " + status);
                    }
                }
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(asked).isGreaterThan(60);
    }

    /** Adds a token, whose text is repeated until it is long enough. */
    private String limited(String name, String... grants) throws Exception {
        String token = (name + "-token-of-this-test").repeat(2);
        String hash = SpecReader.digest(token.getBytes(StandardCharsets.UTF_8));
        StringBuilder lines = new StringBuilder(Files.readString(directory.resolve("tokens")));
        for (String grant : grants) {
            String[] part = grant.split(" ", 2);
            lines.append(name + " " + part[0] + " " + hash + (part.length > 1 ? " " + part[1] : "") + "\n");
        }
        Files.writeString(directory.resolve("tokens"), lines);
        return token;
    }

    @Test
    void a_token_for_one_name_may_read_everything_and_change_nothing_of_the_others() throws Exception {
        String token = limited("shop", "operator names=*.shop.example.com", "config-admin names=shop.example.com");
        JsonNode paths = JSON.readTree(get("/v1/openapi.json").body()).path("paths");
        List<String> wrong = new ArrayList<>();
        for (var path : paths.properties()) {
            // Signing in and out changes no name.
            if (path.getKey().matches("/v1/(sign-in|session).*")) {
                continue;
            }
            if (!path.getKey().startsWith("/v1/") || STREAMS.contains(path.getKey())) {
                continue;
            }
            for (var operation : path.getValue().properties()) {
                boolean reads = operation.getKey().equals("get");
                String concrete =
                        path.getKey().replace("{name}", "www.steer.example.com").replaceAll("\\{\\w+}", "none");
                HttpResponse<String> answer = as(token, operation.getKey().toUpperCase(Locale.ROOT), concrete);
                if (reads == (answer.statusCode() == 403)
                        || (!reads && !answer.body().contains("shop.example.com only"))) {
                    wrong.add(operation.getKey() + " " + concrete + ": " + answer.statusCode() + " " + answer.body());
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void the_limits_of_a_token_add_up_and_are_named_when_it_is_refused() throws Exception {
        String token =
                limited("edge", "operator cdns=west", "operator names=www.steer.example.com cdns=east", "viewer");
        String drain = "{\"cdn\":\"west\",\"names\":[\"*\"],\"regions\":[\"*\"],\"ttl\":\"1h\",\"reason\":\"a test\"}";

        assertThat(post(token, "/v1/drains?dryRun=true", drain).statusCode()).isEqualTo(200);
        assertThat(post(token, "/v1/drains?dryRun=true", drain.replace("*", "www.steer.example.com"))
                        .statusCode())
                .isNotEqualTo(403);
        HttpResponse<String> all = post(token, "/v1/drains?dryRun=true", drain.replace("west", "east"));
        assertProblem(all, 403, "forbidden");
        assertThat(all.body())
                .contains("concerns east of all names")
                .contains("edge may change west of all names; or east of www.steer.example.com only");
        assertThat(post(token, "/v1/freezes", "{\"ttl\":\"1h\",\"reason\":\"a test\"}")
                        .statusCode())
                .isEqualTo(403);
        assertThat(api.interventions.all()).isEmpty();
    }

    @Test
    void a_token_for_one_cdn_cannot_take_users_from_the_others_with_a_drill() throws Exception {
        String token = limited("edge", "operator cdns=west");
        String drill = "{\"kind\":\"%s\",\"name\":\"www.steer.example.com\",\"cdn\":\"west\",\"reason\":\"a test\"}";

        assertThat(post(token, "/v1/drill-runs?dryRun=true", drill.formatted("live-drain"))
                        .statusCode())
                .isEqualTo(200);
        assertProblem(post(token, "/v1/drill-runs", drill.formatted("Standby-Warm")), 403, "forbidden");
    }

    @Test
    void a_refusal_names_the_permission_and_the_role() throws Exception {
        HttpResponse<String> refused = post(limited("anna", "operator"), "/v1/config/revisions", "{}");

        assertThat(refused.body()).contains("needs the permission configure; anna has the role operator");
    }

    @Test
    void rights_of_another_name_with_the_same_token_do_not_add_up() throws Exception {
        String token = limited("first", "operator");
        String hash = SpecReader.digest(token.getBytes(StandardCharsets.UTF_8));
        Files.writeString(
                directory.resolve("tokens"),
                Files.readString(directory.resolve("tokens")) + "last viewer " + hash + "\n");

        HttpResponse<String> refused = post(token, "/v1/freezes", "{\"ttl\":\"1h\",\"reason\":\"a test\"}");

        assertProblem(refused, 403, "forbidden");
        assertThat(refused.body()).contains("last has the role viewer");
    }

    @Test
    void a_new_limit_applies_although_another_line_has_an_error() throws Exception {
        String token = limited("shop", "operator");
        String freeze = "{\"ttl\":\"1h\",\"reason\":\"a test\"}";
        assertThat(post(token, "/v1/freezes?dryRun=true", freeze).statusCode()).isEqualTo(200);
        Path list = directory.resolve("tokens");

        Files.writeString(
                list,
                Files.readString(list).replace("shop operator", "shop operator names=shop.example.com")
                        + "no token at all\n");

        assertThat(post(token, "/v1/freezes?dryRun=true", freeze).statusCode()).isEqualTo(403);
    }

    @Test
    void an_intervention_is_ended_only_by_a_token_that_could_start_it() throws Exception {
        String id = JSON.readTree(post(
                                RunningApi.TOKEN,
                                "/v1/freezes",
                                "{\"name\":\"www.steer.example.com\",\"ttl\":\"1h\",\"reason\":\"a test\"}")
                        .body())
                .path("id")
                .asText();

        assertThat(as(limited("other", "operator names=api.example.com"), "DELETE", "/v1/freezes/" + id)
                        .statusCode())
                .isEqualTo(403);
        assertThat(as(limited("own", "operator names=www.steer.example.com"), "DELETE", "/v1/freezes/" + id)
                        .statusCode())
                .isEqualTo(200);
    }

    private HttpResponse<String> post(String token, String path, String body) throws Exception {
        return client.send(
                request(path)
                        .setHeader("Authorization", "Bearer " + token)
                        .setHeader("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void other_spellings_of_a_path_do_not_bypass_the_check() throws Exception {
        String viewer = RunningApi.tokenOf(Caller.Role.VIEWER);
        for (String path : List.of(
                "/v1/drains/",
                "/v1//drains",
                "//v1/drains",
                "/v1/drains//",
                "/v1/%64rains",
                "/v1/./drains",
                "/v1/x/../drains",
                "/v1/config/revisions/",
                "/v1/drill-runs/")) {
            assertThat(as(viewer, "POST", path).statusCode()).as(path).isIn(403, 404, 405);
        }
        assertThat(api.interventions.all()).isEmpty();
    }

    @Test
    void a_refusal_names_the_missing_permission_and_is_in_the_audit() throws Exception {
        HttpResponse<String> refused = as(RunningApi.tokenOf(Caller.Role.VIEWER), "POST", "/v1/drains");

        assertProblem(refused, 403, "forbidden");
        assertThat(refused.body()).contains("permission operate", "the-viewer", "viewer");
        assertThat(api.auditLog.chains().values().stream().flatMap(List::stream).toList())
                .singleElement()
                .satisfies(link -> {
                    assertThat(link.entry().actor()).isEqualTo("the-viewer");
                    assertThat(link.entry().action()).isEqualTo("access.denied");
                });
    }

    @Test
    void an_error_in_the_token_list_keeps_existing_tokens_and_removes_deleted_ones() throws Exception {
        String viewer = RunningApi.tokenOf(Caller.Role.VIEWER);
        String before = Files.readString(directory.resolve("tokens"));
        Files.writeString(directory.resolve("tokens"), before + "my-token-in-the-clear\n");
        assertThat(as(viewer, "GET", "/v1/overview").statusCode()).isEqualTo(200);
        assertThat(get("/readyz").body()).contains("has errors").doesNotContain("in-the-clear");
        Files.writeString(
                directory.resolve("tokens"),
                before.replaceFirst("(?m)^the-viewer ", "# the-viewer ") + "my-token-in-the-clear\n");
        assertThat(as(viewer, "GET", "/v1/overview").statusCode())
                .as("taken out, beside a mistake")
                .isEqualTo(401);

        String hash = SpecReader.digest("another-test-token".getBytes(StandardCharsets.UTF_8));
        Files.writeString(
                directory.resolve("tokens"),
                "late viewer " + hash.replace('0', '1') + " 2020-01-01T00:00:00Z\nnew viewer " + hash + "\n");

        assertThat(as(viewer, "GET", "/v1/overview").statusCode()).isEqualTo(401);
        assertThat(as("another-test-token", "GET", "/v1/overview").statusCode()).isEqualTo(200);
    }
}

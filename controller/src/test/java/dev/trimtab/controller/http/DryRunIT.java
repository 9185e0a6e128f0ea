package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.controller.http.ApiPorts.ApiConfiguration;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.contract.DrillStoreContract;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.store.Configurations;
import dev.trimtab.store.Store;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** {@code ?dryRun=true} for every change in the contract: the result is shown and nothing is changed. */
class DryRunIT extends AgainstRunningApi {
    private static final String NAME = "/v1/names/www.steer.example.com/";

    private record Change(String path, String body) {}

    /** A valid request for each operation that changes something. */
    private Map<String, Change> changes(String drain, String pin, String freeze) throws Exception {
        TreeMap<String, Change> changes = new TreeMap<>();
        String claim = "\"ttl\":\"1h\",\"reason\":\"a test\"}";
        changes.put("startDrain", new Change("/v1/drains", "{\"cdn\":\"west\",\"names\":[\"*\"]," + claim));
        changes.put(
                "startPin",
                new Change("/v1/pins", "{\"name\":\"www.steer.example.com\",\"shares\":{\"east\":10000}," + claim));
        changes.put("startFreeze", new Change("/v1/freezes", "{\"scope\":\"returns\"," + claim));
        changes.put("extendDrain", new Change(drain + "/extend", "{\"ttl\":\"3h\"}"));
        changes.put("extendPin", new Change(pin + "/extend", "{\"ttl\":\"3h\"}"));
        changes.put("extendFreeze", new Change(freeze + "/extend", "{\"ttl\":\"3h\"}"));
        changes.put("endDrain", new Change(drain, ""));
        changes.put("endPin", new Change(pin, ""));
        changes.put("endFreeze", new Change(freeze, ""));
        changes.put(
                "startDrill",
                new Change(
                        "/v1/drill-runs",
                        "{\"kind\":\"live-drain\",\"name\":\"www.steer.example.com\",\"cdn\":\"west\",\"reason\":\"monthly\"}"));
        changes.put("testNotifications", new Change("/v1/notifications/test", "{}"));
        changes.put("abortDrill", new Change("/v1/drill-runs/drill-1/abort", "{}"));
        changes.put("pauseDrill", new Change("/v1/drill-runs/drill-2/pause", "{}"));
        changes.put("resumeDrill", new Change("/v1/drill-runs/drill-2/resume", "{}"));
        changes.put(
                "approveDrill",
                new Change(
                        "/v1/drill-runs/drill-3/approvals",
                        "{\"plan\":\"" + awaiting().plan() + "\"}"));
        changes.put("checkInDrill", new Change("/v1/drill-runs/drill-4/check-in", "{}"));
        changes.put(
                "addDrillFinding",
                new Change(
                        "/v1/drill-runs/drill-1/findings",
                        "{\"text\":\"slow\",\"owner\":\"dns\",\"due\":\"2027-01-31\"}"));
        changes.put(
                "closeDrillFinding",
                new Change("/v1/drill-runs/failover-1/findings/close", "{\"finding\":\"1\",\"note\":\"done\"}"));
        changes.put("look", new Change(NAME + "look", "{}"));
        changes.put("approve", new Change(NAME + "approvals", "{\"digest\":\"" + RunningApi.WAITING + "\"}"));
        changes.put("adopt", new Change(NAME + "adopt", "{\"digest\":\"0123456789abcdef\"}"));
        changes.put(
                "retire",
                new Change(
                        "/v1/names/old.steer.example.com/retire",
                        "{\"confirm\":\"old.steer.example.com\",\"records\":[\"" + RunningApi.HELD + "\"]}"));
        changes.put(
                "applyConfig",
                new Change(
                        "/v1/config/revisions",
                        JSON.createObjectNode()
                                .put("text", Files.readString(Path.of("..", "docs", "examples", "small.yaml")))
                                .put("reason", "a test")
                                .put("expectRevision", 1)
                                .toString()));
        changes.put("changeWeights", new Change(NAME + "weights", "{\"weights\":{\"west\":70},\"reason\":\"a test\"}"));
        changes.put(
                "acceptConfig",
                new Change(
                        "/v1/config/accept",
                        "{\"digest\":\"" + RunningApi.FakeConfigEdits.REMOVES_A_NAME.digest() + "\"}"));
        changes.put(
                "inviteVantage",
                new Change(
                        "/v1/enrolment-tokens",
                        "{\"vantage\":\"lisbon\",\"gateways\":\"gateway.example.com:7443\"," + claim));
        return changes;
    }

    private DrillRun awaiting() {
        return DrillStoreContract.live("drill-3", api.now.get()).awaiting(1, Duration.ofHours(1));
    }

    @Test
    void every_change_has_a_dry_run_that_shows_its_result() throws Exception {
        try (Store store = RunningApi.storeIn(directory)) {
            api.close();
            api = new RunningApi(
                    directory,
                    Optional.of(new ApiConfiguration(store.configurations(), new SecretsFolder(directory))),
                    Optional.empty(),
                    Optional.of(issuer()));
            store.configurations()
                    .put(new Configurations.Revision(1, api.now.get(), "ops", "a test", RunningApi.configuration()));
            api.edit.set(Optional.of(RunningApi.FakeConfigEdits.REMOVES_A_NAME));
            api.drills.put(DrillStoreContract.live("drill-1", api.now.get()));
            DrillStoreContract.putDraining(api.drills, "drill-2", api.now.get());
            api.drills.put(awaiting());
            api.drills.put(DrillStoreContract.access("drill-4", api.now.get()));
            api.drills.put(DrillStoreContract.failover("failover-1", api.now.get()));
            Map<String, Change> unended = changes("", "", "");
            Map<String, Change> changes = changes(
                    begun(unended.get("startDrain")),
                    begun(unended.get("startPin")),
                    begun(unended.get("startFreeze")));
            String before = state(store);

            List<String> checked = new ArrayList<>();
            for (var path :
                    JSON.readTree(get("/v1/openapi.json").body()).path("paths").properties()) {
                for (var operation : path.getValue().properties()) {
                    String id = operation.getValue().path("operationId").asText();
                    if (operation.getKey().equals("get")
                            || !operation.getValue().has("x-permission")
                            // These concern only the caller's own access.
                            || List.of("createSignInLink", "signOut").contains(id)) {
                        continue;
                    }
                    token = operation.getValue().path("x-permission").asText().equals("configure")
                            ? RunningApi.tokenOf(Caller.Role.CONFIG_ADMIN)
                            : RunningApi.TOKEN;
                    Change change = changes.get(id);
                    assertThat(change).as(id).isNotNull();
                    HttpResponse<String> answer = send(
                            operation.getKey().toUpperCase(Locale.ROOT), change.path + "?dryRun=true", change.body);
                    assertThat(answer.statusCode()).as(id + answer.body()).isEqualTo(200);
                    JsonNode shown = JSON.readTree(answer.body());
                    assertThat(shown.path("dryRun").asBoolean()).as(id).isTrue();
                    assertThat(contract().faults(path.getKey(), operation.getKey(), 200, shown))
                            .as(id + shown)
                            .isEmpty();
                    assertThat(state(store)).as(id).isEqualTo(before);
                    checked.add(id);
                }
            }
            assertThat(checked).containsExactlyInAnyOrderElementsOf(changes.keySet());
        }
    }

    private String begun(Change change) throws Exception {
        HttpResponse<String> answer = send("POST", change.path, change.body);
        return answer.headers().firstValue("Location").orElseThrow(() -> new AssertionError(answer.body()));
    }

    /** Everything that a change could modify. */
    private String state(Store store) {
        return String.join(
                "\n",
                api.interventions.all().toString(),
                api.auditLog.chains().values().stream()
                        .flatMap(List::stream)
                        .map(AuditLink::toString)
                        .collect(Collectors.joining("\n")),
                "last event " + api.journal.newest().seq(),
                "wakes " + api.wakes,
                "probe requests " + api.asked,
                "done " + api.done,
                api.drills.all().toString(),
                store.configurations().history(Long.MAX_VALUE, 10).toString());
    }

    @Test
    void the_end_of_a_drain_shows_where_users_would_go() throws Exception {
        String drain = begun(changes("", "", "").get("startDrain"));

        JsonNode shown =
                JSON.readTree(send("DELETE", drain + "?dryRun=true", "").body());
        assertThat(shown.at("/names/0/name").asText()).isEqualTo("www.steer.example.com.");
        assertThat(shown.at("/intervention/id").asText()).isEqualTo(drain.substring(drain.lastIndexOf('/') + 1));
        assertThat(shown.path("warnings").toString()).doesNotContain("keeps-share");

        api.now.set(api.now.get().plusSeconds(5));
        assertThat(send("DELETE", drain, "").statusCode()).isEqualTo(200);
        assertProblem(send("DELETE", drain + "?dryRun=true", ""), 409, "conflict");
    }

    @Test
    void a_dry_run_is_refused_like_the_change_itself() throws Exception {
        assertProblem(
                send("POST", NAME + "approvals?dryRun=true", "{\"digest\":\"0000000000000000\"}"), 409, "plan-changed");
        assertProblem(send("POST", NAME + "adopt?dryRun=true", "{\"digest\":\"0000000000000000\"}"), 409, "conflict");
        assertProblem(
                send(
                        "POST",
                        "/v1/names/old.steer.example.com/retire?dryRun=true",
                        "{\"confirm\":\"old.steer.example.com\",\"records\":[]}"),
                409,
                "conflict");
        assertProblem(
                send("POST", "/v1/config/accept?dryRun=true", "{\"digest\":\"" + "0".repeat(64) + "\"}"),
                409,
                "plan-changed");
        assertProblem(send("POST", "/v1/drill-runs/none/abort?dryRun=true", "{}"), 404, "not-found");
        assertProblem(send("DELETE", "/v1/pins/none?dryRun=true", ""), 404, "not-found");
    }
}

package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.operations.contract.DrillStoreContract;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.sim.shadow.ShadowDrill;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Drills through the API: refusals with all reasons, shadow drills, aborts and the report page. */
class DrillsApiIT extends AgainstRunningApi {
    private static final String LIVE = "{\"kind\":\"live-drain\",\"name\":\"www.steer.example.com\",\"cdn\":\"west\","
            + "\"ramp\":\"2m\",\"hold\":\"5m\",\"reason\":\"monthly\"}";
    private static final String SHADOW = "{\"kind\":\"shadow\",\"name\":\"www.steer.example.com\",\"cdn\":\"west\","
            + "\"fault\":\"timeout\",\"lasts\":\"10m\",\"reason\":\"weekly\"}";

    @Test
    void a_live_drill_in_an_outage_is_refused_with_every_reason_and_nothing_is_stored() throws Exception {
        JsonNode shown =
                JSON.readTree(send("POST", "/v1/drill-runs?dryRun=true", LIVE).body());
        assertThat(contract().faults("/v1/drill-runs", "post", 200, shown)).isEmpty();
        assertThat(shown.path("objections")).hasSizeGreaterThan(2);

        HttpResponse<String> refused = send("POST", "/v1/drill-runs", LIVE);

        assertProblem(refused, 409, "conflict");
        assertThat(JSON.readTree(refused.body()).path("objections")).isEqualTo(shown.path("objections"));
        assertThat(refused.body()).contains("west has no users in these regions", "not settled");
        assertThat(api.drills.all()).isEmpty();
        assertThat(api.auditLog.chains().values()).allMatch(List::isEmpty);
    }

    @Test
    void a_shadow_drill_finishes_before_the_response_and_is_stored() throws Exception {
        assertProblem(send("POST", "/v1/drill-runs", SHADOW), 409, "conflict");
        TreeMap<RegionId, Shares> before = new TreeMap<>(
                Map.of(RegionId.DEFAULT, new Shares(new TreeMap<>(Map.of(Rounds.EAST, 5_000, Rounds.WEST, 5_000)))));
        TreeMap<RegionId, Shares> during =
                new TreeMap<>(Map.of(RegionId.DEFAULT, new Shares(new TreeMap<>(Map.of(Rounds.EAST, 10_000)))));
        api.shadow.set(RunningApi.completedShadow(
                List.of(new ShadowDrill.TimedEvent(Duration.ofSeconds(4), "west is UNHEALTHY")),
                before,
                during,
                Optional.of(Duration.ofSeconds(5)),
                Optional.of(Duration.ofMinutes(45))));

        HttpResponse<String> answer = send("POST", "/v1/drill-runs", SHADOW);

        JsonNode run = JSON.readTree(answer.body());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        assertThat(contract().faults("/v1/drill-runs", "post", 201, run)).isEmpty();
        assertThat(run.path("verdict").asText()).isEqualTo("passed");
        assertThat(api.drills.all()).singleElement().matches(DrillRun::ended);
        String place = answer.headers().firstValue("Location").orElseThrow();
        assertThat(JSON.readTree(get(place).body())).isEqualTo(run);
        assertThat(get(place + "/report").body())
                .startsWith("<!DOCTYPE html>")
                .contains("west is UNHEALTHY", "DNS was not changed", "met");
        assertThat(send("POST", place + "/abort", "{}").statusCode())
                .as("it has ended, and an abort of it is no error")
                .isEqualTo(200);
    }

    @Test
    void a_tabletop_drill_needs_an_incident_of_the_library_and_finishes_before_the_response() throws Exception {
        String body = "{\"kind\":\"tabletop\",\"name\":\"www.steer.example.com\",\"cdn\":\"west\","
                + "\"incident\":\"fastly-2021-06-08\",\"reason\":\"yearly\"}";
        Optional<Duration> soon = Optional.of(Duration.ofSeconds(5));
        api.shadow.set(RunningApi.completedShadow(List.of(), new TreeMap<>(), new TreeMap<>(), soon, soon));

        HttpResponse<String> unknown = send("POST", "/v1/drill-runs", body.replace("06-08", "06-09"));

        assertProblem(unknown, 400, "validation-failed");
        assertThat(unknown.body()).contains("did you mean 'fastly-2021-06-08'", "cloudflare-2025-11-18");
        assertThat(send("POST", "/v1/drill-runs", body).statusCode()).isEqualTo(201);
        assertThat(api.drills.all()).singleElement().matches(DrillRun::ended);
    }

    @Test
    void an_abort_is_audited_and_reported_once() throws Exception {
        api.drills.put(DrillStoreContract.live("drill-1", api.now.get()));

        JsonNode first =
                JSON.readTree(send("POST", "/v1/drill-runs/drill-1/abort", "{}").body());
        JsonNode second =
                JSON.readTree(send("POST", "/v1/drill-runs/drill-1/abort", "{}").body());

        assertThat(contract().faults("DrillRun", first)).isEmpty();
        assertThat(first.at("/ending/by").asText()).isEqualTo("aborted");
        assertThat(second).isEqualTo(first);
        assertThat(api.auditLog.chains().values().stream().mapToInt(List::size).sum())
                .isEqualTo(1);
        assertThat(get("/v1/events?type=drill.*").body()).contains("aborted by");
        assertThat(contract()
                        .faults(
                                "/v1/drill-runs",
                                "get",
                                200,
                                JSON.readTree(get("/v1/drill-runs").body())))
                .isEmpty();
        assertProblem(send("POST", "/v1/drill-runs/none/abort", "{}"), 404, "not-found");
    }

    @Test
    void a_drill_is_paused_and_resumed_once_however_often_that_is_sent() throws Exception {
        DrillStoreContract.putDraining(api.drills, "drill-1", api.now.get());

        JsonNode paused = command("pause", "{\"ttl\":\"5m\"}");
        assertThat(paused.path("pausedUntil").asText())
                .isEqualTo(api.now.get().plus(Duration.ofMinutes(5)).toString());
        assertThat(command("pause", "{}")).isEqualTo(paused);
        assertThat(command("resume", "{}").has("pausedUntil")).isFalse();
        command("resume", "{}");
        command("pause", "{}");

        assertThat(api.auditLog.chains().values().stream().mapToInt(List::size).sum())
                .isEqualTo(3);
        assertProblem(send("POST", "/v1/drill-runs/drill-1/pause", "{\"ttl\":\"2h\"}"), 400, "validation-failed");
    }

    @Test
    void an_approval_names_the_plan_that_the_person_has_seen() throws Exception {
        api.drills.put(DrillStoreContract.live("drill-1", api.now.get()).awaiting(1, Duration.ofHours(1)));
        JsonNode waiting = JSON.readTree(get("/v1/drill-runs/drill-1").body());
        assertThat(waiting.path("stage").asText()).isEqualTo("awaiting-approval");

        assertProblem(send("POST", "/v1/drill-runs/drill-1/approvals", "{\"plan\":\"other\"}"), 409, "conflict");
        JsonNode approved = command("approvals", "{\"plan\":" + waiting.at("/approval/plan") + "}");

        assertThat(approved.path("stage").asText()).isEqualTo("accepted");
        assertThat(approved.at("/approval/given")).hasSize(1);
    }

    @Test
    void a_field_of_another_kind_and_a_large_share_for_a_standby_are_refused() throws Exception {
        assertThat(send("POST", "/v1/drill-runs", LIVE.replace("live-drain", "full-failover"))
                        .body())
                .contains("/name", "does not belong to a drill of kind full-failover");
        assertThat(send("POST", "/v1/drill-runs", LIVE.replace("\"live-drain\"", "\"standby-warm\",\"shareBp\":501"))
                        .body())
                .contains("/shareBp", "1 to 5 %");
    }

    private JsonNode command(String path, String body) throws Exception {
        HttpResponse<String> answer = send("POST", "/v1/drill-runs/drill-1/" + path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        JsonNode run = JSON.readTree(answer.body());
        assertThat(contract().faults("DrillRun", run)).isEmpty();
        return run;
    }

    @Test
    void all_errors_in_a_request_are_reported_together() throws Exception {
        HttpResponse<String> refused = send(
                "POST",
                "/v1/drill-runs",
                "{\"kind\":\"live-drain\",\"name\":\"nobody.example.com\",\"cdn\":\"south\",\"ramp\":\"soon\",\"fault\":\"status\"}");

        assertProblem(refused, 400, "validation-failed");
        assertThat(refused.body()).contains("/name", "/cdn", "/ramp", "/fault", "/reason");
    }
}

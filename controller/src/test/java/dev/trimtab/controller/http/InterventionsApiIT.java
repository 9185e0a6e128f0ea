package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Drains, pins and freezes through the API: previews, refusals, storage and ends. */
class InterventionsApiIT extends AgainstRunningApi {
    private static final String DRAIN =
            "{\"cdn\":\"west\",\"names\":[\"*\"],\"ttl\":\"2h\",\"reason\":\"maintenance\"}";

    @Test
    void a_reason_of_invisible_characters_is_refused() throws Exception {
        String freeze = "{\"ttl\":\"1h\",\"reason\":\"\\u0000\"}";

        assertProblem(send("POST", "/v1/freezes", freeze), 400, "validation-failed");
    }

    @Test
    void a_release_puts_earlier_records_back_and_can_be_repeated() throws Exception {
        String body = "{\"name\":\"www.steer.example.com\",\"scope\":\"restore\",\"reason\":\"back\"}";
        assertProblem(send("POST", "/v1/freezes", body), 409, "conflict");
        assertThat(api.interventions.all())
                .as("nothing to put back, so no release")
                .isEmpty();

        api.replaced.put(List.of(
                new ReplacedRecords(Rounds.WWW, new ProviderId("embedded"), Rounds.NOW, "ops", "www 300 A 192.0.2.1")));
        JsonNode shown =
                JSON.readTree(send("POST", "/v1/freezes?dryRun=true", body).body());
        assertThat(shown.path("restored").path(0).path("records").asText()).isEqualTo("www 300 A 192.0.2.1");
        assertThat(api.interventions.all()).isEmpty();

        api.restoration.failure.set("the provider was busy");
        assertProblem(send("POST", "/v1/freezes", body), 409, "conflict");
        assertThat(api.interventions.all()).hasSize(1);

        JsonNode done = JSON.readTree(send("POST", "/v1/freezes", body).body());
        assertThat(done.path("scope").asText()).isEqualTo("writes");
        assertThat(done.path("restored").path(0).path("provider").asText()).isEqualTo("embedded");
        assertThat(api.restoration.restored).containsExactly(Rounds.WWW);
        assertThat(api.interventions.all()).as("one release").hasSize(1);

        assertProblem(
                send("POST", "/v1/freezes", body.replace("www.steer.example.com", "*")), 400, "validation-failed");
    }

    @Test
    void a_dry_run_shows_the_plan_and_writes_nothing() throws Exception {
        HttpResponse<String> answer = send("POST", "/v1/drains?dryRun=true", DRAIN);
        JsonNode plan = JSON.readTree(answer.body());
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(contract().faults("/v1/drains", "post", 200, plan)).isEmpty();
        assertThat(plan.at("/names/0/regions/0/to/east").asInt()).isEqualTo(10_000);
        assertThat(api.interventions.all()).isEmpty();
        assertThat(api.wakes).hasValue(0);
        assertThat(api.journal.newest().seq()).isZero();
    }

    @Test
    void a_drain_is_stored_reported_and_ended() throws Exception {
        HttpResponse<String> started = send("POST", "/v1/drains", DRAIN);
        JsonNode drain = JSON.readTree(started.body());
        assertThat(started.statusCode()).isEqualTo(201);
        assertThat(contract().faults("/v1/drains", "post", 201, drain)).isEmpty();
        assertThat(drain.path("state").asText()).isEqualTo("active");
        assertThat(api.wakes).hasValue(1);
        String place = started.headers().firstValue("Location").orElseThrow();
        api.now.set(api.now.get().plusSeconds(5));
        HttpResponse<String> ended = send("DELETE", place, "");
        assertThat(ended.statusCode()).isEqualTo(200);
        assertThat(JSON.readTree(ended.body()).path("state").asText()).isEqualTo("ended");
        assertProblem(send("DELETE", place, ""), 409, "conflict");
        assertProblem(send("DELETE", "/v1/drains/none", ""), 404, "not-found");
        assertProblem(send("DELETE", place.replace("drains", "pins"), ""), 404, "not-found");
        assertThat(get("/v1/events?type=drain.*").body())
                .contains("drain.started")
                .contains("drain.ended");
    }

    @Test
    void a_drain_says_whether_users_may_go_there_as_a_last_resort() throws Exception {
        send("POST", "/v1/drains", DRAIN);
        JsonNode open = JSON.readTree(send("POST", "/v1/drains", DRAIN.replace("{", "{\"lastResort\":true,"))
                .body());
        assertThat(open.path("lastResort").asBoolean()).isTrue();
        JsonNode listed = JSON.readTree(get("/v1/drains").body());
        assertThat(contract().faults("/v1/drains", "get", 200, listed)).isEmpty();
        assertThat(listed.path("items").findValuesAsText("lastResort")).containsExactlyInAnyOrder("false", "true");
        assertThat(api.auditLog.chains().values().toString()).contains("west is drained except as a last resort by");
        assertProblem(send("POST", "/v1/drains", DRAIN.replace("{", "{\"lastResort\":1,")), 400, "validation-failed");
    }

    @Test
    void a_drain_concerns_a_name_whose_users_are_still_on_the_removed_cdn() throws Exception {
        api.view.set(Optional.of(Rounds.westRemoved()));
        api.useRealEngine();
        JsonNode plan = JSON.readTree(send("POST", "/v1/drains", DRAIN).body()).path("plan");
        assertThat(plan.path("names").toString()).contains("an operator drains a CDN that is no longer a target");
    }

    @Test
    void a_drain_of_a_removed_cdn_may_list_the_name() throws Exception {
        api.view.set(Optional.of(Rounds.westRemoved()));
        api.useRealEngine();
        assertThat(send("POST", "/v1/drains", DRAIN.replace("*", Rounds.WWW.withoutDot()))
                        .body())
                .contains("an operator drains a CDN that is no longer a target");
    }

    @Test
    void without_a_leader_a_drain_waits() throws Exception {
        api.view.set(Optional.of(Rounds.follower()));
        JsonNode drain = JSON.readTree(send("POST", "/v1/drains", DRAIN).body());
        assertThat(drain.path("state").asText()).isEqualTo("waiting-for-leader");
        assertThat(drain.path("plan").path("warnings").toString()).contains("waiting-for-leader");
    }

    @Test
    void a_safety_rule_blocks_a_drain_until_it_is_overridden() throws Exception {
        String east = DRAIN.replace("west", "east");
        HttpResponse<String> refused = send("POST", "/v1/drains", east);
        assertProblem(refused, 422, "safety-rule-blocked");
        assertThat(JSON.readTree(refused.body()).at("/blockedBy/0/rule").asText())
                .isEqualTo("one-edge-live");
        assertThat(api.interventions.all()).isEmpty();
        String overridden = east.replace("{", "{\"overrideRules\":[\"one-edge-live\"],");
        assertThat(send("POST", "/v1/drains", overridden).statusCode()).isEqualTo(201);
    }

    @Test
    void a_plan_that_changed_since_its_review_is_refused() throws Exception {
        String digest = JSON.readTree(
                        send("POST", "/v1/drains?dryRun=true", DRAIN).body())
                .path("planDigest")
                .asText();
        String other = DRAIN.replace("{", "{\"expectPlanDigest\":\"0000000000000000\",");
        assertProblem(send("POST", "/v1/drains", other), 409, "plan-changed");
        assertThat(send("POST", "/v1/drains", other.replace("0000000000000000", digest))
                        .statusCode())
                .isEqualTo(201);
    }

    @Test
    void pins_and_freezes_start_and_end() throws Exception {
        String pin = "{\"name\":\"www.steer.example.com\",\"shares\":{\"east\":7000,\"west\":3000},\"ttl\":\"1h\","
                + "\"reason\":\"measuring\"}";
        String freeze = "{\"scope\":\"returns\",\"ttl\":\"1h\",\"reason\":\"a release\"}";
        for (String[] kind : new String[][] {
            {"/v1/pins", pin}, {"/v1/freezes", freeze}, {"/v1/freezes", freeze.replace("returns", "drills")}
        }) {
            HttpResponse<String> started = send("POST", kind[0], kind[1]);
            assertThat(started.statusCode()).as(started.body()).isEqualTo(201);
            assertThat(contract().faults(kind[0], "post", 201, JSON.readTree(started.body())))
                    .isEmpty();
            String place = started.headers().firstValue("Location").orElseThrow();
            assertThat(send("DELETE", place, "").statusCode()).isEqualTo(200);
        }
        assertProblem(send("POST", "/v1/pins", pin.replace("3000", "3001")), 400, "validation-failed");
    }

    @Test
    void a_drain_of_the_last_edge_is_refused_until_the_rule_is_overridden() throws Exception {
        api.view.set(Optional.of(Rounds.allHealthy()));
        api.useRealEngine();
        String first = JSON.readTree(send("POST", "/v1/drains", DRAIN).body())
                .path("id")
                .asText();
        String east = DRAIN.replace("west", "east");

        JsonNode shown =
                JSON.readTree(send("POST", "/v1/drains?dryRun=true", east).body());
        HttpResponse<String> refused = send("POST", "/v1/drains", east);

        assertThat(shown.path("allowed").asBoolean()).isFalse();
        assertThat(shown.at("/names/0/ruling/rule").asText()).isEqualTo("live-edge");
        assertProblem(refused, 409, "conflict");
        JsonNode problem = JSON.readTree(refused.body());
        assertThat(problem.at("/objections/0").asText())
                .startsWith("www.steer.example.com.: region default would have 0 usable edges")
                .contains(first);
        assertThat(problem.at("/blockedBy/0/rule").asText()).isEqualTo("live-edge");
        assertThat(api.interventions.all()).hasSize(1);
        String overridden = east.replace("{", "{\"overrideRules\":[\"live-edge\"],");
        assertThat(send("POST", "/v1/drains", overridden).statusCode()).isEqualTo(201);
    }

    @Test
    void a_freeze_shows_the_changes_that_it_prevents() throws Exception {
        String freeze = "{\"ttl\":\"1h\",\"reason\":\"a release\"}";
        api.decide.set(wishes -> decided(Move.ESCAPE, Optional.empty()));

        JsonNode all = JSON.readTree(send("POST", "/v1/freezes", freeze).body());

        assertThat(contract().faults("/v1/freezes", "post", 201, all)).isEmpty();
        assertThat(all.at("/plan/heldBack/0/name").asText()).isEqualTo("www.steer.example.com.");
        assertThat(all.at("/plan/heldBack/0/because").asText()).isEqualTo("west is slow");
        assertThat(heldBack(freeze.replace("{", "{\"scope\":\"returns\","))).isEmpty();
        assertThat(heldBack(freeze.replace("{", "{\"scope\":\"drills\","))).isEmpty();
        api.decide.set(wishes -> decided(Move.RETURN, Optional.empty()));
        assertThat(heldBack(freeze.replace("{", "{\"scope\":\"returns\","))).hasSize(1);
        api.decide.set(
                wishes -> decided(Move.RETURN, Optional.of(RuleResult.hold("quorum", "1 of 3 networks", "reports"))));
        assertThat(heldBack(freeze)).as("blocked by a rule anyway").isEmpty();
    }

    private JsonNode heldBack(String freeze) throws Exception {
        HttpResponse<String> shown = send("POST", "/v1/freezes?dryRun=true", freeze);
        assertThat(shown.statusCode()).as(shown.body()).isEqualTo(200);
        return JSON.readTree(shown.body()).path("heldBack");
    }

    private static SortedMap<SteeredName, Decision> decided(Move move, Optional<RuleResult> heldBy) {
        return new TreeMap<>(
                Map.of(Rounds.WWW, Rounds.decision(move, Rounds.shares(3_000, 7_000), heldBy, "west is slow")));
    }

    @Test
    void a_rule_without_an_override_always_blocks() throws Exception {
        answerWith(Move.OPERATOR, Rounds.shares(10_000, 0), "lever-lost");
        HttpResponse<String> refused =
                send("POST", "/v1/drains", DRAIN.replace("{", "{\"overrideRules\":[\"lever-lost\"],"));
        assertProblem(refused, 422, "safety-rule-blocked");
        assertThat(refused.body()).contains("this rule cannot be overridden").doesNotContain("name the rule in");
    }

    @Test
    void moves_that_are_blocked_anyway_do_not_block_a_drain() throws Exception {
        answerWith(Move.RETURN, Rounds.shares(10_000, 0), "changes-per-hour");
        HttpResponse<String> started = send("POST", "/v1/drains", DRAIN);
        assertThat(started.statusCode()).as(started.body()).isEqualTo(201);
        assertThat(JSON.readTree(started.body()).at("/plan/allowed").asBoolean())
                .isTrue();
    }

    @Test
    void a_drain_that_moves_nothing_says_so() throws Exception {
        api.decide.set(wishes -> new TreeMap<>(Map.of(
                Rounds.WWW,
                Rounds.decision(
                        Move.OPERATOR, Rounds.shares(5_000, 5_000), Optional.empty(), "pinned by x: measuring"))));
        assertThat(JSON.readTree(send("POST", "/v1/drains", DRAIN).body())
                        .at("/plan/warnings/0/text")
                        .asText())
                .isEqualTo("west keeps 50 % in region default: pinned by x: measuring");
    }

    private void answerWith(Move move, Shares shares, String rule) {
        Optional<RuleResult> hold = Optional.of(RuleResult.hold(rule, "of this test", "its end"));
        api.decide.set(wishes -> new TreeMap<>(Map.of(Rounds.WWW, Rounds.decision(move, shares, hold, "x"))));
    }
}

package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.contract.DrillStoreContract;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Reports and findings through the API. */
class DrillReportIT extends AgainstRunningApi {
    private static final String RUN = "/v1/drill-runs/failover-1";
    private static final String TASK = "\"owner\":\"dns\",\"due\":\"2027-01-31\"}";

    private JsonNode post(String path, String body) throws Exception {
        HttpResponse<String> answer = send("POST", RUN + path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        JsonNode run = JSON.readTree(answer.body());
        assertThat(contract().faults("DrillRun", run)).isEmpty();
        return run;
    }

    @Test
    void the_report_of_a_failover_says_what_was_exposed_and_what_is_in_force() throws Exception {
        Instant now = api.now.get();
        api.drills.put(DrillStoreContract.failover("failover-1", now));
        Intervention.Claim claim = new Intervention.Claim("ops", "outage", now, now.plusSeconds(60), new TreeSet<>());
        api.interventions.put(new Intervention.Drain("drain-1", Rounds.WEST, new TreeSet<>(), new TreeSet<>(), claim));

        JsonNode run = JSON.readTree(get(RUN).body());

        assertThat(contract().faults("DrillRun", run)).isEmpty();
        assertThat(run.at("/drill/exposures/0/peakBp").asInt()).isEqualTo(10_000);
        assertThat(run.at("/inForce/0/id").asText()).isEqualTo("drain-1");
        assertThat(get(RUN + "/report").body())
                .contains("no &lt;b&gt;WAF", "Approved by on-call", "west is drained", "needs an owner", "<polyline")
                .doesNotContain("<b>");
    }

    @Test
    void findings_are_added_assigned_and_closed_once_with_an_audit_entry_and_without_an_event() throws Exception {
        api.drills.put(DrillStoreContract.failover("failover-1", api.now.get()));
        String close = "{\"finding\":\"objective-1\",\"note\":\"limit raised\"}";
        assertProblem(send("POST", RUN + "/findings/close", close), 409, "conflict");

        for (int i = 0; i < 2; i++) {
            post("/findings", "{\"text\":\"slow\"," + TASK);
            post("/findings", "{\"finding\":\"objective-1\"," + TASK);
        }
        JsonNode closed = post("/findings/close", close);

        assertThat(post("/findings/close", close)).isEqualTo(closed);
        assertThat(closed.path("findings").findValuesAsText("state")).containsExactly("open", "open", "closed");
        assertThat(api.auditLog.chains().values().stream().flatMap(List::stream))
                .extracting(link -> link.entry().action())
                .containsExactly("drill.finding-add", "drill.finding-assign", "drill.finding-close");
        assertThat(get("/v1/events?type=drill.*").body()).doesNotContain("failover-1");
        assertThat(get(RUN + "/report").body()).contains("drill.finding-add");
    }

    @Test
    void both_reports_have_the_audit_entries_of_the_run_and_outlast_the_store() throws Exception {
        Instant now = api.now.get();
        api.drills.put(DrillStoreContract.failover("failover-1", now));
        api.audit.append(new AuditEntry("1", now, "ops", "drain.start", "drain-1", "<ours>"));
        api.audit.append(new AuditEntry("2", now, "ops", "drain.start", "drain-2", "unrelated"));

        JsonNode report = JSON.readTree(get(RUN + "/report.json").body());

        assertThat(contract().faults("DrillRun", report)).isEmpty();
        assertThat(report.at("/audit/entries").findValuesAsText("sentence")).containsExactly("<ours>");
        assertThat(get(RUN + "/report").body()).contains("&lt;ours&gt;").doesNotContain("unrelated");

        api.auditLog.becomeUnreadable();

        JsonNode without = JSON.readTree(get(RUN + "/report.json").body());
        assertThat(without.path("objectives")).isEqualTo(report.path("objectives"));
        assertThat(without.at("/audit/incomplete").asText()).contains("the store cannot be read");
        assertThat(get(RUN + "/report").body()).contains("Approved by on-call", "the store cannot be read");
    }

    @Test
    void a_bad_finding_is_refused_with_every_reason() throws Exception {
        api.drills.put(DrillStoreContract.failover("failover-1", api.now.get()));

        HttpResponse<String> refused = send("POST", RUN + "/findings", "{\"owner\":\" \",\"due\":\"2027-02-30\"}");

        assertProblem(refused, 400, "validation-failed");
        assertThat(refused.body()).contains("/text", "/owner", "/due");
        assertProblem(send("POST", RUN + "/findings", "{\"finding\":\"9\"," + TASK), 409, "conflict");
    }

    @Test
    void a_real_failover_cannot_be_requested_aborted_or_paused() throws Exception {
        api.drills.put(DrillStoreContract.failover("failover-1", api.now.get()));
        String request =
                "{\"kind\":\"real-failover\",\"name\":\"www.steer.example.com\",\"cdn\":\"west\",\"reason\":\"x\"}";

        assertProblem(send("POST", "/v1/drill-runs", request), 400, "validation-failed");
        assertProblem(send("POST", RUN + "/abort", "{}"), 409, "conflict");
        assertProblem(send("POST", RUN + "/pause", "{}"), 409, "conflict");
    }
}

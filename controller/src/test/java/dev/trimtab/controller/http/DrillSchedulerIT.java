package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.SpecReader;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.contract.DrillStoreContract;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillRun;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Scheduled drills from the configuration's text to the store, and their coverage. It is Tuesday, 10:00 UTC. */
class DrillSchedulerIT extends AgainstRunningApi {
    private static final String OF = "of: www.steer.example.com, ";
    private static final String DRAIN = "kind: live-drain, " + OF + "drain: { cdn: west }";
    private static final String ACCESS = "kind: access, " + OF + "checkIn: { cdn: west }";

    /** A template that is due every day at 10:00. */
    private static String daily(String name, String drill, String schedule) {
        return "  - { name: " + name + ", " + drill + ", schedule: { enabled: true, cron: '0 10 * * *'" + schedule
                + " } }\n";
    }

    private void configure(RoundView round, String drills) {
        ConfigResult read = SpecReader.read(RunningApi.configuration() + "drills:\n" + drills);
        assertThat(read.errors()).isEmpty();
        Spec.Draft spec = round.spec().draft();
        spec.drills = ((ConfigResult.Good) read).spec().drills();
        api.view.set(Optional.of(new RoundView(
                round.at(),
                spec.build(),
                round.lease(),
                round.vantages(),
                round.names(),
                round.testWrites(),
                round.orphans(),
                round.signals(),
                round.leader(),
                round.convergences())));
    }

    private DrillRun newestAfter(Duration time) {
        api.now.set(Rounds.NOW.plus(time));
        api.drillScheduler().run();
        return api.drills.all().getLast();
    }

    private static String skippedBecause(DrillRun run) {
        assertThat(run.ended()).isTrue();
        assertThat(run.outcome().orElseThrow().by()).isEqualTo(DrillOutcome.By.REFUSED);
        return run.outcome().orElseThrow().because();
    }

    @Test
    void only_the_leader_starts_a_run_and_a_restart_does_not_double_it() {
        String drills =
                daily("a", DRAIN + ", objectives: { apply: 30s }, guardrails: { latency: 800ms, errorRatio: 2% }", "");
        configure(Rounds.follower(), drills);
        api.drillScheduler().run();
        assertThat(api.drills.all()).isEmpty();

        configure(Rounds.allHealthy(), drills);
        api.drillScheduler().run();
        DrillRun run = newestAfter(Duration.ofMinutes(1));

        assertThat(api.drills.all()).hasSize(1);
        assertThat(run.id()).isEqualTo("drill-a-20261124-1000");
        assertThat(run.limits().applied()).isEqualTo(Duration.ofSeconds(30));
        assertThat(run.limits().guardrails())
                .contains(new DrillLimits.Guardrails(
                        Optional.of(200), Optional.of(Duration.ofMillis(800)), Optional.empty()));
    }

    @Test
    void a_run_starts_with_preflight_and_audit() {
        configure(Rounds.allHealthy(), daily("a", DRAIN, ""));

        DrillRun run = newestAfter(Duration.ZERO);

        assertThat(run.outcome()).isEmpty();
        assertThat(run.stage()).isEqualTo(DrillRun.Stage.ACCEPTED);
        assertThat(run.during()).isNotEmpty();
        assertThat(api.auditLog.chains().values().toString()).contains("schedule a", "drill.start");
    }

    @Test
    void every_kind_has_a_template() {
        configure(
                Rounds.allHealthy(),
                daily("a", "kind: tabletop, " + OF + "replay: { cdn: west, incident: aws-2025-10-20 }", "")
                        + daily("b", ACCESS, "")
                        + daily("c", "kind: shadow, " + OF + "inject: { cdn: west, fault: timeout }", "")
                        + daily("d", "kind: canary-record, " + OF + "leave: { cdn: west }", "")
                        + daily("e", "kind: standby-warm, " + OF + "warm: { cdn: west, share: 2% }", "")
                        + daily("f", DRAIN, "")
                        + daily("g", "kind: full-failover, drain: { cdn: west }", "")
                        + daily("h", "kind: origin-only, " + OF + "bypass: { cdn: west }", ""));

        api.drillScheduler().run();

        assertThat(api.drills.all())
                .extracting(run -> run.drill().kind().word())
                .containsExactly(
                        "tabletop",
                        "access",
                        "shadow",
                        "canary-record",
                        "standby-warm",
                        "live-drain",
                        "full-failover",
                        "origin-only");
    }

    @Test
    void a_refused_run_is_stored_with_the_objections() throws Exception {
        configure(
                Rounds.westIsOut(),
                daily("a", DRAIN, "") + daily("b", "kind: full-failover, drain: { cdn: west }", ""));

        api.drillScheduler().run();

        assertThat(skippedBecause(api.drills.all().getFirst())).contains("west has no users", "not settled");
        assertThat(skippedBecause(api.drills.all().getLast())).contains("no steered name has users on west");
        assertThat(get("/v1/events?type=drill.*").body()).contains("skipped: ");
        assertThat(get("/v1/drill-runs/drill-a-20261124-1000/report").body()).contains("skipped: ");
    }

    @Test
    void a_skipped_run_says_why_and_starts_no_gap() {
        configure(
                Rounds.allHealthy(),
                daily("a", ACCESS, ", blockedDates: 2026-11-24, allowed: 'Tue-Fri 09:00-11:00', minGap: 2d"));

        assertThat(skippedBecause(newestAfter(Duration.ZERO))).isEqualTo("skipped: 2026-11-24 is a blocked date");
        assertThat(newestAfter(Duration.ofDays(1).plusSeconds(2)).running()).isTrue();
        assertThat(skippedBecause(newestAfter(Duration.ofDays(2)))).contains("drill-a-20261125-1000", "minGap is 48 h");
        assertThat(newestAfter(Duration.ofDays(3)).running()).isTrue();
        assertThat(skippedBecause(newestAfter(Duration.ofDays(4)))).contains("outside the allowed windows", "minGap");
    }

    @Test
    void old_times_are_not_made_up_for() {
        configure(Rounds.allHealthy(), daily("a", ACCESS, ""));
        api.now.set(Rounds.NOW.plus(Duration.ofMinutes(6)));
        api.drillScheduler().run();
        assertThat(api.drills.all()).isEmpty();
        newestAfter(Duration.ofDays(1));

        DrillRun missed = newestAfter(Duration.ofDays(9).plusHours(1));

        assertThat(skippedBecause(missed)).contains("no leader started it within 5 min after 2026-12-03 10:00 UTC");
        assertThat(api.drills.all()).hasSize(2);
    }

    @Test
    void a_run_waits_for_the_store() {
        configure(Rounds.allHealthy(), daily("a", ACCESS, ""));
        Runnable scheduler = api.drillScheduler();
        api.drills.away(true);
        scheduler.run();

        api.drills.away(false);
        scheduler.run();

        assertThat(api.drills.all()).singleElement().matches(DrillRun::running);
    }

    @Test
    void approvals_are_awaited_only_while_the_drill_fits_into_its_window() {
        configure(Rounds.allHealthy(), daily("a", DRAIN + ", approvals: { required: 1 }", ", allowed: 09:00-10:30"));

        DrillRun run = newestAfter(Duration.ZERO);

        assertThat(run.stage()).isEqualTo(DrillRun.Stage.AWAITING_APPROVAL);
        assertThat(run.approval().orElseThrow().until()).isEqualTo(Rounds.NOW.plus(Duration.ofMinutes(10)));
    }

    @Test
    void a_run_that_waits_for_approvals_ends_with_its_schedule() {
        configure(Rounds.allHealthy(), daily("a", DRAIN + ", approvals: { required: 1 }", ""));
        assertThat(newestAfter(Duration.ZERO).stage()).isEqualTo(DrillRun.Stage.AWAITING_APPROVAL);

        configure(Rounds.allHealthy(), "  - { name: a, " + DRAIN + " }\n");

        assertThat(skippedBecause(newestAfter(Duration.ofMinutes(1)))).endsWith("its schedule was removed or disabled");
    }

    @Test
    void a_drill_by_hand_needs_the_approvals_of_its_template() throws Exception {
        configure(Rounds.allHealthy(), "  - { name: a, " + DRAIN + ", approvals: { required: 2 } }\n");
        String drain = "{\"kind\":\"live-drain\",\"name\":\"www.steer.example.com\",\"cdn\":\"west\",\"reason\":\"r\"";

        for (String more : List.of("}", ",\"approvals\":1}", ",\"approvals\":3}")) {
            HttpResponse<String> answer = send("POST", "/v1/drill-runs", drain + more);
            assertThat(JSON.readTree(answer.body()).at("/approval/required").asInt())
                    .as(answer.body())
                    .isEqualTo(more.contains("3") ? 3 : 2);
        }
        String all = "{\"kind\":\"full-failover\",\"cdn\":\"west\",\"reason\":\"r\"}";
        assertThat(send("POST", "/v1/drill-runs", all).body()).contains("\"required\":2");
        String access = drain.replace("live-drain", "access") + "}";
        assertThat(send("POST", "/v1/drill-runs", access).body()).contains("\"stage\":\"accepted\"");
    }

    @Test
    void a_scheduled_drill_is_overdue_until_one_passes_after_its_time() throws Exception {
        configure(Rounds.allHealthy(), daily("a", ACCESS, ""));
        api.metrics.watchCoverage(api.drills);
        String labels = "{kind=\"access\",name=\"www.steer.example.com.\"} ";
        api.drills.put(
                DrillStoreContract.ended("drill-1", DrillOutcome.By.COMPLETED, Rounds.NOW.minus(Duration.ofDays(2))));
        api.drills.put(DrillStoreContract.ended("drill-2", DrillOutcome.By.STOPPED, Rounds.NOW));

        assertThat(accessCoverage().toString())
                .isEqualTo("{\"kind\":\"access\",\"lastPassedAt\":\"2026-11-22T10:00:00Z\",\"run\":\"drill-1\","
                        + "\"nextAt\":\"2026-11-25T10:00:00Z\",\"overdue\":true}");
        assertThat(get("/metrics").body()).contains("trimtab_drill_overdue" + labels + "1.0");

        api.drills.put(
                DrillStoreContract.ended("drill-3", DrillOutcome.By.COMPLETED, Rounds.NOW.minus(Duration.ofDays(1))));

        assertThat(accessCoverage().path("overdue").asBoolean()).isFalse();
        assertThat(get("/metrics").body())
                .contains(
                        "trimtab_drill_overdue" + labels + "0.0",
                        "trimtab_drill_coverage_timestamp_seconds" + labels + "1.795428E9");
    }

    private JsonNode accessCoverage() throws Exception {
        JsonNode coverage = JSON.readTree(get("/v1/drill-coverage").body());
        assertThat(contract().faults("/v1/drill-coverage", "get", 200, coverage))
                .isEmpty();
        JsonNode kinds = coverage.at("/items/0/kinds");
        assertThat(kinds).as("all but real failovers").hasSize(Drill.Kind.values().length - 1);
        return kinds.path(List.of(Drill.Kind.values()).indexOf(Drill.Kind.ACCESS));
    }
}

package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.contract.FreePort;
import dev.trimtab.provider.server.PowerDnsServer;
import dev.trimtab.store.PostgresServer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Aborts drills and kills their leader in every phase: two controllers, PostgreSQL and PowerDNS. It prints how long each
 * effect lasts after that; {@code DrillInterruptionTest} asserts the limit in virtual time.
 */
@Tag("drills")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DrillIT {
    /** Long enough for three requests to the follower while the leader is suspended. */
    private static final int LEASE_SECONDS = 8;

    private static final String SECOND = "n1.here.example.";
    private static final String AT_POWERDNS = "www.pdns.example.";
    private static final List<String> EMBEDDED = List.of(SmallFleet.NAME, SECOND);

    private final Map<String, Map<String, Integer>> usualAnswers = new HashMap<>();
    private PostgresServer postgres;
    private PowerDnsServer powerDns;

    /** The name server that Trimtab asks whether PowerDNS answers a change. */
    private PowerDnsServer nameServer;

    private SmallFleet fleet;
    private int leader;

    /** When the last abort was sent, or the leader was killed. */
    private long interruptedAt;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        postgres = PostgresServer.start();
        powerDns = PowerDnsServer.start("pdns.example.");
        nameServer = powerDns.beside();
        fleet = new SmallFleet(folder, 2, EMBEDDED.size(), 2, "-Xmx160m");
        fleet.share(postgres);
        fleet.variable("TRIMTAB_LEASE", String.valueOf(LEASE_SECONDS));
        fleet.configuration().failback("holdDown: 1s, holdDownMax: 1s, firstStep: 25%, stepMax: 25%, stepEvery: 1s");
        fleet.configuration().spares(FreePort.any());
        fleet.steerAt(nameServer, powerDns.api());
        fleet.start(0);
        fleet.start(1);
        fleet.watch();
        awaitFollower();
        fleet.await("the first plans", () -> !moved());
        EMBEDDED.forEach(name -> usualAnswers.put(name, Sampler.answers(fleet.dns(leader), name)));
        assertThat(usualAnswers.values())
                .allSatisfy(answers -> assertThat(answers).containsOnlyKeys(SmallFleet.EDGE_A, SmallFleet.EDGE_B));
    }

    /** The next test begins while the killed controller starts. */
    @AfterEach
    void replace_the_killed_controller() {
        if (fleet.controller(1 - leader) == null) {
            fleet.start(1 - leader);
        }
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable part : new AutoCloseable[] {fleet, nameServer, powerDns, postgres}) {
            if (part != null) {
                part.close();
            }
        }
    }

    @ParameterizedTest(name = "{0}, {2}")
    @CsvSource({
        "live-drain,    edge-a,  draining",
        "live-drain,    edge-a,  paused",
        "full-failover, edge-a,  holding",
        "standby-warm,  standby, holding",
        "origin-only,   origin,  draining"
    })
    void users_return_after_an_abort_and_after_a_kill(String kind, String cdn, String phase) {
        String first = reach(kind, cdn, SECOND, phase);
        abort(leader, first);
        assertUsersReturn(first, kind + ", " + phase + ", abort", "aborted");

        awaitFollower();
        String second = reach(kind, cdn, SmallFleet.NAME, phase);
        killLeader();
        assertUsersReturn(second, kind + ", " + phase + ", kill", "abandoned");
    }

    /** A run stays accepted while the leader is suspended. */
    @Test
    void an_accepted_run_moves_nobody_after_an_abort_and_passes_to_the_next_leader_after_a_kill() {
        awaitFollower();
        int follower = 1 - leader;
        String request = request("live-drain", "edge-a", SmallFleet.NAME, ",\"hold\":\"1h\"");
        fleet.await("the follower to accept drills", () -> fleet.allowsDrill(follower, request));
        fleet.suspend(leader);

        String aborted = path(fleet.drill(follower, request));
        assertThat(abort(follower, aborted).path("stage").asText()).isEqualTo("ended");
        print("live-drain, accepted, abort", "the run has ended");
        String kept = path(fleet.drill(follower, request));
        assertThat(fleet.json(follower, kept).path("stage").asText()).isEqualTo("accepted");
        killLeader();

        measure("live-drain, accepted, kill", "the next leader has the run", () -> !at(kept, "accepted"));
        assertThat(run(aborted).path("timeline").toString()).doesNotContain("users leave");
        // The next leader checks again, and refuses the run if the loss has interrupted the reports.
        assertThat(run(kept).path("timeline").toString()).containsAnyOf("users leave", "not started");
        abort(leader, kept);
        awaitEnd(kept);
    }

    /** A suspended name server keeps one run verifying and a test record in place. A freeze keeps another restoring. */
    @Test
    void one_kill_meets_runs_that_await_approval_hold_restore_verify_and_have_a_test_record() {
        JavaProcess.signal("STOP", nameServer.pid());
        String verifying;
        String restoring;
        String freeze;
        String holding;
        try {
            verifying = reach("live-drain", "edge-a", AT_POWERDNS, "holding");
            abort(leader, verifying);
            assertEffectEnds(verifying, "live-drain, holding, abort", "aborted");
            measure("live-drain, holding, abort", "users are back", () -> at(verifying, "verifying"));
            assertAbortChangesNothing(verifying, "verifying");

            String aborted = withTestRecord();
            abort(leader, aborted);
            measure("canary-record, abort", "the test record is gone", () -> !hasTestRecord());
            assertEnding(aborted, "aborted");

            String unapproved = awaitingApproval();
            assertThat(abort(leader, unapproved).path("stage").asText()).isEqualTo("ended");
            print("live-drain, awaiting-approval, abort", "the run has ended");

            restoring = reach("live-drain", "edge-a", SECOND, "holding");
            freeze = fleet.post(leader, "/v1/freezes", """
                    {"name":"%s","scope":"returns","ttl":"1h","reason":"a test"}\
                    """.formatted(SECOND))
                    .path("id")
                    .asText();
            fleet.await("the freeze to end the hold", () -> at(restoring, "restoring"));
            assertAbortChangesNothing(restoring, "restoring");

            awaitFollower();
            String awaiting = awaitingApproval();
            holding = reach("live-drain", "edge-a", SmallFleet.NAME, "holding");
            String canary = withTestRecord();
            killLeader();

            assertEffectEnds(holding, "live-drain, holding, kill", "abandoned");
            measure("canary-record, kill", "the test record is gone", () -> !hasTestRecord());
            assertEnding(canary, "abandoned");
            assertThat(Stream.of(awaiting, restoring, verifying)
                            .map(path -> run(path).path("stage").asText()))
                    .containsExactly("awaiting-approval", "restoring", "verifying");
            print("live-drain, awaiting-approval, restoring and verifying, kill", "the next leader has the runs");
            abort(leader, awaiting);
        } finally {
            JavaProcess.signal("CONT", nameServer.pid());
        }
        fleet.delete(leader, "/v1/freezes/" + freeze);

        for (String path : List.of(holding, restoring, verifying)) {
            awaitEnd(path);
            assertThat(run(path).path("timeline").toString()).contains("answer the shares from before the drill");
        }
    }

    // ---- phases ----

    private static String request(String kind, String cdn, String name, String fields) {
        return "{%s\"kind\":\"%s\",\"cdn\":\"%s\",\"reason\":\"a test\"%s}"
                .formatted(kind.equals("full-failover") ? "" : "\"name\":\"" + name + "\",", kind, cdn, fields);
    }

    private static String path(String id) {
        return "/v1/drill-runs/" + id;
    }

    /** Starts a drill, and returns its path when it has moved users and stays in this phase. */
    private String reach(String kind, String cdn, String name, String phase) {
        String stage = phase.equals("holding") ? phase : "draining";
        String times = ",\"hold\":\"1h\",\"ramp\":\"" + (stage.equals("draining") ? "1h" : "0s") + "\"";
        String path = path(fleet.drill(leader, request(kind, cdn, name, times)));
        fleet.await(phase, () -> run(path).has("ending") || (at(path, stage) && moved(name)));
        if (phase.equals("paused")) {
            assertThat(fleet.post(leader, path + "/pause", "{}").has("pausedUntil"))
                    .isTrue();
        }
        assertThat(run(path).has("ending")).as(() -> run(path).toPrettyString()).isFalse();
        return path;
    }

    private String awaitingApproval() {
        String path = path(fleet.drill(leader, request("live-drain", "edge-a", SmallFleet.NAME, ",\"approvals\":1")));
        assertThat(at(path, "awaiting-approval")).isTrue();
        return path;
    }

    private String withTestRecord() {
        String path = path(fleet.drill(leader, request("canary-record", "edge-a", AT_POWERDNS, "")));
        fleet.await("the test record", this::hasTestRecord);
        return path;
    }

    // ---- interruptions ----

    /** Aborts twice, and returns the run. */
    private JsonNode abort(int controller, String path) {
        interruptedAt = System.nanoTime();
        JsonNode aborted = fleet.post(controller, path + "/abort", "{}");
        assertThat(aborted.has("ending")).as(aborted::toString).isTrue();
        assertThat(fleet.post(controller, path + "/abort", "{}").path("ending")).isEqualTo(aborted.path("ending"));
        return aborted;
    }

    private void awaitFollower() {
        fleet.await(
                "both controllers to know the leader",
                () -> !fleet.leader(0).isEmpty() && fleet.leader(0).equals(fleet.leader(1)));
        leader = fleet.leads(0) ? 0 : 1;
    }

    private void killLeader() {
        interruptedAt = System.nanoTime();
        fleet.kill(leader);
        leader = 1 - leader;
    }

    // ---- results ----

    private void measure(String after, String what, Callable<Boolean> condition) {
        fleet.await(what, condition);
        print(after, what);
    }

    private void print(String after, String what) {
        System.out.printf(
                "%s: %s after %d ms (lease %d s)%n",
                after, what, (System.nanoTime() - interruptedAt) / 1_000_000, LEASE_SECONDS);
    }

    private void assertAbortChangesNothing(String path, String stage) {
        JsonNode before = run(path);
        JsonNode after = abort(leader, path);
        assertThat(after.path("stage").asText()).isEqualTo(stage);
        assertThat(after.path("timeline")).isEqualTo(before.path("timeline"));
        print("live-drain, " + stage + ", abort", "the run is unchanged");
    }

    private void assertEffectEnds(String path, String after, String by) {
        measure(after, "the effect is gone", () -> run(path).has("ending"));
        assertEnding(path, by);
    }

    private void assertUsersReturn(String path, String after, String by) {
        assertEffectEnds(path, after, by);
        measure(after, "users are back", () -> !moved());
        awaitEnd(path);
    }

    private void assertEnding(String path, String by) {
        fleet.await("the ending", () -> run(path).has("ending"));
        JsonNode run = run(path);
        assertThat(run.at("/ending/by").asText()).as(run::toPrettyString).isEqualTo(by);
    }

    private void awaitEnd(String path) {
        fleet.await("the run to end", () -> at(path, "ended"));
        fleet.await(
                "the answers from before the drill",
                () -> EMBEDDED.stream()
                        .allMatch(
                                name -> Sampler.answers(fleet.dns(leader), name).equals(usualAnswers.get(name))));
    }

    private JsonNode run(String path) {
        return fleet.json(leader, path);
    }

    private boolean at(String path, String stage) {
        return run(path).path("stage").asText().equals(stage);
    }

    private boolean moved() {
        return moved(SmallFleet.NAME) || moved(SECOND) || moved(AT_POWERDNS);
    }

    /** Whether the provider holds another share for edge-a than its weight. Every kind of drill changes that. */
    private boolean moved(String name) {
        for (JsonNode one : fleet.json(leader, "/v1/overview").path("names")) {
            if (one.path("name").asText().equals(name)) {
                return one.at("/regions/0/targets/0/heldBp").asInt() != 5_000;
            }
        }
        return true;
    }

    private boolean hasTestRecord() {
        String zone = powerDns.call("GET", "/api/v1/servers/localhost/zones/pdns.example.", "")
                .body();
        assertThat(zone).contains(AT_POWERDNS);
        return zone.contains("trimtab-drill-");
    }
}

package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.provider.server.RecursiveServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every kind of drill passes, and fails with a limit that it cannot meet: one controller, two agents and a resolver. */
@Tag("drills")
class DrillKindsIT {
    private static final String NAME = "\"name\":\"" + SmallFleet.NAME + "\",";

    @TempDir
    static Path folder;

    private static final List<String> schedules = new ArrayList<>();
    private static Edge edge;
    private static SmallFleet fleet;
    private static RecursiveServer users;

    @BeforeAll
    static void start() throws Exception {
        edge = new Edge();
        fleet = new SmallFleet(folder, 1, 2, 2, "-Xmx200m");
        fleet.configuration().failback("holdDown: 3s, holdDownMax: 3s, firstStep: 25%, stepMax: 25%, stepEvery: 1s");
        fleet.configuration().edges(edge.port(), edge.port());
        fleet.configuration().spares(edge.port());
        fleet.configure();
        fleet.start(0);
        fleet.await("a leader", () -> fleet.leads(0));
        users = RecursiveServer.unbound("here.example.", fleet.dns(0));
        fleet.resolver(users.address());
        fleet.startAgent(0);
        fleet.startAgent(1);
        fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable part : new AutoCloseable[] {fleet, users, edge}) {
            if (part != null) {
                part.close();
            }
        }
    }

    /** A {@code live-drain} passes in the test of the schedule. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            full-failover | edge-a  | ,"ramp":"2s","hold":"20s"
            standby-warm  | standby | ,"shareBp":500,"hold":"10s"
            origin-only   | origin  | ,"ramp":"2s","hold":"10s"
            canary-record | edge-a  | ,"regions":[]
            shadow        | edge-a  | ,"lasts":"2m"
            tabletop      | edge-a  | ,"incident":"cloudflare-2025-12-05"
            """)
    void a_drill_passes(String kind, String cdn, String fields) {
        assertPassed(finished(attempt -> started(kind, cdn, fields)));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            live-drain    | edge-a  | share given back           | ,"limits":{"restored":"0s"},"hold":"10s"
            full-failover | edge-a  | share given back           | ,"limits":{"restored":"0s"},"hold":"10s","ramp":"0s"
            standby-warm  | standby | share given back           | ,"limits":{"restored":"0s"},"hold":"10s"
            origin-only   | origin  | share given back           | ,"limits":{"restored":"0s"},"hold":"10s","ramp":"0s"
            canary-record | edge-a  | accepted by every provider | ,"limits":{"applied":"0s"}
            shadow        | edge-a  | share given back           | ,"limits":{"restored":"0s"},"lasts":"2m"
            tabletop      | edge-a  | share given back           | ,"limits":{"restored":"0s"},"incident":"cloudflare-2025-12-05"
            access        | edge-a  | a drain was tried          | ,"within":"1s"
            """)
    void a_drill_fails_with_a_limit_that_it_cannot_meet(String kind, String cdn, String objective, String fields) {
        JsonNode run = finished(attempt -> started(kind, cdn, fields));

        assertEnded(run, "completed", "failed");
        assertThat(run.path("objectives"))
                .filteredOn(one -> one.path("result").asText().equals("missed"))
                .extracting(one -> one.path("what").asText())
                .containsExactly(objective);
    }

    @Test
    void an_access_drill_passes_with_a_check_in() {
        assertPassed(finished(attempt -> {
            String id = started("access", "edge-a", "");
            assertThat(fleet.trimtab(0, "drill", "check-in", id)).contains("tried a drain of edge-a");
            return id;
        }));
    }

    @Test
    void a_scheduled_live_drain_passes_by_itself_and_a_skipped_one_says_why() {
        assertPassed(finished(attempt -> {
            // A schedule does not try again when its drill may not start.
            fleet.await("a quiet moment", () -> fleet.allowsDrill(0, request("live-drain", "edge-a", "")));
            return scheduled("weekly" + attempt, "");
        }));

        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        String sale = ", blockedDates: [\"" + today + ".." + today.plusDays(1) + "\"]";
        JsonNode skipped = finished(attempt -> scheduled("in-the-sale", sale));
        assertEnded(skipped, "refused", "inconclusive");
        assertThat(skipped.at("/ending/because").asText()).matches("skipped: [0-9-]+ is a blocked date");
    }

    /** Configures a drill that is due in this minute, and returns the id that its run must get. */
    private static String scheduled(String name, String more) {
        ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
        schedules.add("""
                { name: %s, kind: live-drain, of: %s, drain: { cdn: edge-a, ramp: 2s, hold: 20s }, \
                schedule: { enabled: true, cron: "%d %d * * *"%s } }\
                """.formatted(name, SmallFleet.NAME, now.getMinute(), now.getHour(), more));
        fleet.configuration().drills(schedules);
        try {
            fleet.configure();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return "drill-" + name + "-" + now.format(DateTimeFormatter.ofPattern("uuuuMMdd-HHmm", Locale.ROOT));
    }

    private static void assertPassed(JsonNode run) {
        assertEnded(run, "completed", "passed");
        fleet.await("users to be back", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
    }

    private static void assertEnded(JsonNode run, String by, String verdict) {
        assertThat(List.of(run.at("/ending/by").asText(), run.path("verdict").asText()))
                .as(run::toPrettyString)
                .containsExactly(by, verdict);
    }

    private static String request(String kind, String cdn, String fields) {
        return "{%s\"kind\":\"%s\",\"cdn\":\"%s\",\"reason\":\"a test\"%s}"
                .formatted(kind.equals("full-failover") ? "" : NAME, kind, cdn, fields);
    }

    private static String started(String kind, String cdn, String fields) {
        return fleet.drill(0, request(kind, cdn, fields));
    }

    /**
     * On a busy machine the edges become slow, and a guardrail rightly stops the drill. Then it runs again.
     *
     * @param start returns the id of the run for this attempt
     */
    private static JsonNode finished(IntFunction<String> start) {
        JsonNode run;
        int attempts = 0;
        do {
            String path = "/v1/drill-runs/" + start.apply(attempts);
            fleet.await("the drill to end", () -> fleet.json(0, path).has("verdict"));
            run = fleet.json(0, path);
        } while (++attempts < 4
                && run.at("/ending/because").asText().matches("(?s).*(DEGRADED|not known to be healthy).*"));
        return run;
    }
}

package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real controller records a real failover, and continues the run after it was killed. */
@Tag("drills")
class FailoverReportIT {
    @TempDir
    Path folder;

    @Test
    void a_failover_of_several_names_has_one_report_across_a_crash() throws Exception {
        try (SmallFleet fleet = new SmallFleet(folder, 1, 3, 3, "-Xmx160m")) {
            fleet.configuration()
                    .failback("holdDown: 3s, holdDownMax: 3s, firstStep: 25%, stepMax: 25%, stepEvery: 1s");
            fleet.configure();
            fleet.start(0);
            fleet.watch();
            fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));

            fleet.vantages().forEach(vantage -> vantage.seesFailing("edge-a"));
            fleet.await(
                    "the failover to be recorded",
                    () -> runs(fleet).at("/0/stage").asText().equals("holding"));
            fleet.kill(0);
            fleet.start(0);
            fleet.await(
                    "the controller to see the failure again",
                    () -> fleet.json(0, "/v1/names/" + SmallFleet.NAME)
                            .findValuesAsText("state")
                            .contains("UNHEALTHY"));
            fleet.vantages().forEach(vantage -> vantage.seesHealthy("edge-a"));
            fleet.await("the run to end", () -> runs(fleet).path(0).has("verdict"));

            assertThat(runs(fleet)).hasSize(1);
            JsonNode run = runs(fleet).path(0);
            assertThat(run.at("/drill/namesInAll").asInt()).isEqualTo(3);
            assertThat(run.at("/objectives/0/result").asText())
                    .as(run.toString())
                    .isEqualTo("met");
            String id = run.path("id").asText();
            fleet.trimtab(
                    0, "drill", "finding", "add", id, "--text", "no WAF", "--owner", "web", "--due", "2099-01-31");
            assertThat(fleet.trimtab(0, "drill", "report", id, "--audit"))
                    .contains("real-failover", "edge-a works and has its users again", "ACTOR");
        }
    }

    private static JsonNode runs(SmallFleet fleet) {
        return fleet.json(0, "/v1/drill-runs").path("items");
    }
}

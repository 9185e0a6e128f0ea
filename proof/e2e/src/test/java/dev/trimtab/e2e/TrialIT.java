package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.provider.server.PowerDnsServer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An edge of an observed name fails. The trial report shows what automation would have done. A read-only key is sufficient. */
@Tag("drills")
class TrialIT {
    private static final String NAME = "www.pdns.example.";

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    private <T extends AutoCloseable> T opened(T part) {
        open.push(part);
        return part;
    }

    @AfterEach
    void stop_everything() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @Test
    void the_report_shows_the_failover_that_automation_would_have_made() throws Exception {
        PowerDnsServer pdns = opened(PowerDnsServer.start("pdns.example."));
        assertThat(pdns.call("PATCH", "/api/v1/servers/localhost/zones/pdns.example.", """
                        {"rrsets":[{"name":"%s","type":"CNAME","ttl":5,"changetype":"REPLACE",
                         "records":[{"content":"%s.","disabled":false}]}]}""".formatted(
                                        NAME, SmallFleet.EDGE_A))
                        .statusCode())
                .isEqualTo(204);
        PowerDnsProxy proxy = opened(new PowerDnsProxy(pdns.api(), NAME));
        proxy.readOnly();
        SmallFleet fleet = opened(new SmallFleet(folder, 1, 1, 3, "-Xmx160m"));
        fleet.configuration().automation("observe");
        fleet.steerAt(pdns, proxy.api());
        fleet.start(0);
        fleet.watch();
        fleet.await(
                "both edges to be healthy",
                () -> fleet.get(0, "/v1/names/" + NAME + "/health").matches("(?s).*HEALTHY.*HEALTHY.*")
                        && !fleet.get(0, "/v1/names/" + NAME + "/health").contains("UNKNOWN"));

        fleet.vantages().forEach(vantage -> vantage.seesFailing("edge-a"));
        fleet.await(
                "the alert that was not sent",
                () -> fleet.get(0, "/v1/names/" + NAME + "/decisions").contains("\"trial.alerted\""));

        assertThat(fleet.trimtab(0, "trial-report", "--since", "1h", "--name", NAME))
                .contains("Moves that automation would have made: 1")
                .contains("failover: edge-a 50 %, edge-b 50 % -> edge-b 100 %")
                .contains("Pages that receivers would have got: 1")
                .contains("warning  failover/edge-a");
        assertThat(Sampler.answers(pdns.address(), NAME)).containsOnlyKeys(SmallFleet.EDGE_A);
        assertThat(proxy.refused()).as("writes with a read-only key").isZero();
        JsonNode ready = fleet.json(0, "/readyz");
        assertThat(ready.path("problems")).as(ready.toString()).isEmpty();
        assertThat(fleet.get(0, "/v1/events?limit=500"))
                .doesNotContain("lever_lost", "provider.degraded", "write.failed", "external-change");
    }
}

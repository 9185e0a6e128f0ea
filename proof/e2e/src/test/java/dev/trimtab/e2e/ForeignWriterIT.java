package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.provider.server.PowerDnsServer;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another program overwrites the records of a steered name at PowerDNS, but not its ownership mark. */
@Tag("steering")
class ForeignWriterIT {
    private static final String NAME = "www.pdns.example.";
    private static final String ZONE = "/api/v1/servers/localhost/zones/pdns.example.";

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private PowerDnsServer pdns;
    private SmallFleet fleet;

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

    @BeforeEach
    void start_a_controller() throws Exception {
        pdns = opened(PowerDnsServer.start("pdns.example."));
        fleet = opened(new SmallFleet(folder, 1, 1, 3, "-Xmx160m"));
        fleet.steerAt(pdns, pdns.api());
        fleet.start(0);
        fleet.watch();
        fleet.await("both edges to be served", () -> serves(SmallFleet.EDGE_A, SmallFleet.EDGE_B));
    }

    @Test
    void failover_still_works_after_corrections_have_stopped() {
        assertThat(fleet.pin(0, NAME, "edge-b")).isPresent();
        fleet.await("the pin to be served", () -> serves(SmallFleet.EDGE_B));
        fleet.await("corrections to stop", () -> {
            if (serves(SmallFleet.EDGE_B)) {
                overwrite(SmallFleet.EDGE_A);
            }
            return alarmed();
        });
        assertThat(serves(SmallFleet.EDGE_A)).isTrue();

        fleet.vantages().forEach(vantage -> vantage.seesFailing("edge-a"));
        long reports = fleet.vantages().get(0).acceptedReports();
        fleet.await("users to move to the working edge", () -> serves(SmallFleet.EDGE_B));
        // An agent reports every second, also on a machine that is slow.
        assertThat(fleet.vantages().get(0).acceptedReports() - reports)
                .as("seconds until failover")
                .isLessThan(25);
    }

    @Test
    void a_CNAME_that_replaces_our_records_is_corrected() {
        assertThat(pdns.call("PATCH", ZONE, """
                {"rrsets":[{"name":"%1$s","type":"LUA","changetype":"DELETE"},
                {"name":"%1$s","type":"CNAME","ttl":5,"changetype":"REPLACE",
                 "records":[{"content":"%2$s.","disabled":false}]}]}""".formatted(NAME, SmallFleet.EDGE_A))
                        .statusCode())
                .isEqualTo(204);
        fleet.await("both edges to be served again", () -> serves(SmallFleet.EDGE_A, SmallFleet.EDGE_B));
    }

    @Test
    void a_change_that_a_person_repeats_stays_after_the_leader_was_killed() {
        overwrite(SmallFleet.EDGE_A);
        fleet.await("the change to be corrected", () -> serves(SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        fleet.kill(0);

        overwrite(SmallFleet.EDGE_A);
        fleet.start(0);
        awaitAlarm();
        assertThat(serves(SmallFleet.EDGE_A)).isTrue();

        fleet.kill(0);
        fleet.start(0);
        awaitAlarm();
        assertThat(serves(SmallFleet.EDGE_A)).isTrue();
    }

    /** Events are kept in the memory of a controller, so each process has its own alarm. */
    private void awaitAlarm() {
        fleet.await("the alarm", this::alarmed);
    }

    private boolean alarmed() {
        return fleet.get(0, "/v1/events?limit=500").contains("external-change.rival-writer");
    }

    /** Sends all users to one edge, like a program that does not know ownership marks. */
    private void overwrite(String edge) {
        HttpResponse<String> answer = pdns.call("PATCH", ZONE, """
                {"rrsets":[{"name":"%s","type":"LUA","ttl":5,"changetype":"REPLACE",
                 "records":[{"content":"CNAME \\";return '%s.'\\"","disabled":false}]}]}""".formatted(NAME, edge));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(204);
    }

    private boolean serves(String... targets) {
        return Sampler.answers(pdns.address(), NAME).keySet().equals(Set.of(targets));
    }
}

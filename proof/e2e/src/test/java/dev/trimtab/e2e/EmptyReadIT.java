package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.provider.server.PowerDnsServer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A proxy before the PowerDNS API returns no records for a name, or accepts writes without forwarding them. PowerDNS itself keeps
 * answering queries.
 */
@Tag("steering")
class EmptyReadIT {
    private static final String NAME = "www.pdns.example.";
    private static final String MARK = "_trimtab." + NAME;

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private PowerDnsServer pdns;
    private PowerDnsProxy proxy;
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
        proxy = opened(new PowerDnsProxy(pdns.api(), NAME));
        fleet = opened(new SmallFleet(folder, 1, 1, 3, "-Xmx160m"));
        fleet.steerAt(pdns, proxy.api());
        fleet.start(0);
        fleet.watch();
        fleet.await("both edges to be served", () -> serves(SmallFleet.EDGE_A, SmallFleet.EDGE_B));
    }

    @Test
    void a_single_empty_read_causes_no_write() {
        int writes = proxy.writes();
        for (List<String> owners : List.of(List.of(NAME), List.of(MARK), List.of(NAME, MARK))) {
            proxy.returnEmptyReads(owners.size(), owners.toArray(new String[0]));
            fleet.await("the empty reads", proxy::returnedEmptyReads);
            int reads = proxy.reads();
            fleet.await("the next reads", () -> proxy.reads() > reads + 1 && inSync());
        }

        assertThat(proxy.writes()).isEqualTo(writes);
        assertThat(fleet.get(0, "/v1/events?limit=500")).doesNotContain("external-change");
    }

    @Test
    void repeated_empty_reads_cause_no_write_while_PowerDNS_answers_with_the_records() {
        int writes = proxy.writes();
        proxy.returnEmptyReads(Integer.MAX_VALUE, NAME, MARK);
        int reads = proxy.reads();
        fleet.await("more reads", () -> proxy.reads() > reads + 12);

        assertThat(proxy.writes()).isEqualTo(writes);
        assertThat(trouble()).contains("no records", "still answers");
        assertThat(serves(SmallFleet.EDGE_A, SmallFleet.EDGE_B)).isTrue();

        proxy.returnEmptyReads(0);
        fleet.await("the records to be in sync again", this::inSync);
        assertThat(proxy.writes()).isEqualTo(writes);
    }

    @Test
    void deleted_records_are_written_again() {
        String deletion = "{\"rrsets\":[{\"name\":\"" + NAME + "\",\"type\":\"LUA\",\"changetype\":\"DELETE\"},"
                + "{\"name\":\"" + MARK + "\",\"type\":\"TXT\",\"changetype\":\"DELETE\"}]}";
        assertThat(pdns.call("PATCH", "/api/v1/servers/localhost/zones/pdns.example.", deletion)
                        .statusCode())
                .isEqualTo(204);
        fleet.await("both edges to be served again", () -> serves(SmallFleet.EDGE_A, SmallFleet.EDGE_B));
    }

    @Test
    void writes_without_effect_are_repeated_with_growing_pauses() {
        proxy.dropWrites(true);
        int writes = proxy.writes();
        assertThat(fleet.pin(0, NAME, "edge-a")).isPresent();
        fleet.await("the first write", () -> proxy.writes() > writes);
        // Count reports instead of time: an agent sends one every second, also on a slow machine.
        long reports = fleet.vantages().get(0).acceptedReports();
        fleet.await("30 more reports", () -> fleet.vantages().get(0).acceptedReports() > reports + 30);

        assertThat(proxy.writes() - writes).isBetween(2, 10);
        assertThat(fleet.get(0, "/v1/events?limit=500&type=write.*"))
                .contains("accepted plan", "edge-a 100 %, but holds", "edge-b");

        proxy.dropWrites(false);
        fleet.await("the pin to be served", () -> serves(SmallFleet.EDGE_A));
    }

    private boolean inSync() {
        return syncStatus().path("state").asText().equals("held");
    }

    private String trouble() {
        return syncStatus().path("trouble").asText();
    }

    private JsonNode syncStatus() {
        return fleet.json(0, "/v1/names/" + NAME).path("deliveries").path(0);
    }

    private boolean serves(String... targets) {
        return Sampler.answers(pdns.address(), NAME).keySet().equals(Set.of(targets));
    }
}

package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.records.Generation;
import dev.trimtab.provider.server.PowerDnsServer;
import dev.trimtab.store.PostgresServer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * PowerDNS has no compare-and-set. A leader is paused while its write is delayed, and another controller takes over and writes.
 * Then the old write arrives and replaces the newer plan. Trimtab cannot prevent that at PowerDNS, but detects and repairs it.
 */
@Tag("leaders")
class LateWriteIT {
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
    void a_late_write_of_a_paused_leader_is_repaired_reported_and_counted() throws Exception {
        PostgresServer postgres = opened(PostgresServer.start());
        PowerDnsServer pdns = opened(PowerDnsServer.start("pdns.example."));
        PowerDnsProxy proxy = opened(new PowerDnsProxy(pdns.api(), NAME));
        SmallFleet fleet = opened(new SmallFleet(folder, 2, 1, 3, "-Xmx160m"));
        fleet.share(postgres);
        fleet.steerAt(pdns, proxy.api());
        fleet.start(0);
        fleet.watch();
        fleet.await("the first controller to lead", () -> fleet.leads(0));
        fleet.start(1);
        fleet.await("both edges to be served", () -> serves(pdns, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        fleet.await("the second controller to follow", () -> fleet.leader(1).equals(SmallFleet.identity(0)));

        proxy.holdNextWrite();
        assertThat(fleet.pin(0, NAME, "edge-a")).isPresent();
        fleet.await("the write to be delayed", proxy::holdsWrite);
        JavaProcess first = fleet.controller(0);
        first.signal("STOP");
        try {
            fleet.await("the second controller to lead", () -> fleet.leads(1));
            assertThat(fleet.pin(1, NAME, "edge-b")).isPresent();
            fleet.await("the second controller to write", () -> serves(pdns, SmallFleet.EDGE_B));
            Generation newer = plan(pdns);
            // Count reports instead of time: an agent sends one every second, also on a slow machine. The lease and
            // the
            // write's timeout expire meanwhile.
            long written = reports(fleet);
            fleet.await("30 more reports", () -> reports(fleet) > written + 30);
            assertThat(stale(fleet)).isFalse();

            long late = reports(fleet);
            assertThat(proxy.releaseWrite())
                    .as("PowerDNS accepts the late write")
                    .isBetween(200, 299);
            fleet.await(
                    "it to be repaired, reported and counted",
                    () -> stale(fleet)
                            && fleet.get(1, "/v1/events?limit=500&type=write.*").contains("write.stale-repaired"));
            assertThat(reports(fleet) - late).as("seconds until the repair").isLessThan(15);
            assertThat(serves(pdns, SmallFleet.EDGE_B)).isTrue();
            assertThat(plan(pdns)).isGreaterThanOrEqualTo(newer);
            assertThat(fleet.get(1, "/v1/events?limit=500&type=external-change.*"))
                    .as("reports of another writer")
                    .doesNotContain("external-change.detected");
        } finally {
            first.signal("CONT");
        }

        fleet.await("the resumed controller to follow", () -> fleet.leader(0).equals(SmallFleet.identity(1)));
        assertThat(serves(pdns, SmallFleet.EDGE_B)).isTrue();
    }

    private static long reports(SmallFleet fleet) {
        return fleet.vantages().get(0).acceptedReports();
    }

    private static boolean stale(SmallFleet fleet) {
        return fleet.get(1, "/metrics").contains("trimtab_stale_writes_repaired_total{provider=\"pdns\"} 1.0");
    }

    private static boolean serves(PowerDnsServer pdns, String... targets) {
        return Sampler.answers(pdns.address(), NAME).keySet().equals(Set.of(targets));
    }

    private static Generation plan(PowerDnsServer pdns) {
        return DnsPoller.generation(pdns.address(), NAME).orElseThrow();
    }
}

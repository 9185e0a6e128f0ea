package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of three agents cannot resolve names. Failover still works, and status shows which vantage is ignored and why.
 */
@Tag("steering")
class IgnoredAgentIT {
    private static final int WITHOUT_RESOLVER = 1;

    @TempDir
    Path folder;

    private Edge edgeA;
    private Edge edgeB;
    private SmallFleet fleet;

    @AfterEach
    void stop_everything() {
        fleet.close();
        edgeA.close();
        edgeB.close();
    }

    @Test
    void an_agent_without_a_resolver_does_not_prevent_failover() throws Exception {
        edgeA = new Edge();
        edgeB = new Edge();
        fleet = new SmallFleet(folder, 1, 1, 3, "-Xmx160m");
        fleet.configuration().edges("edge-a.example.net:" + edgeA.port(), "edge-b.example.net:" + edgeB.port());
        fleet.configuration().shareNetwork();
        fleet.configure();
        fleet.start(0);
        String all = "127.0.0.1 localhost edge-a.example.net edge-b.example.net\n";
        for (int agent = 0; agent < 3; agent++) {
            // The agent can resolve only the names in this file.
            Path hosts = Files.writeString(
                    folder.resolve("v" + agent + ".hosts"), agent == WITHOUT_RESOLVER ? "127.0.0.1 localhost\n" : all);
            fleet.startAgent(agent, "-Djdk.net.hosts.file=" + hosts);
        }
        fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));

        edgeA.respondWith(500);
        fleet.await("users to leave edge-a", () -> fleet.serves(0, SmallFleet.EDGE_B));

        assertThat(fleet.status(0))
                .contains("v" + WITHOUT_RESOLVER + " is ignored since")
                .contains("all 2 targets fail from it (dns)", "check its resolver")
                .contains("no: disagrees");
        assertThat(fleet.trimtab(0, "health", SmallFleet.NAME))
                .containsPattern(
                        "v" + WITHOUT_RESOLVER + " +AS64500 +- +NOT COUNTED +disagrees +all 2 targets fail from it");
    }
}

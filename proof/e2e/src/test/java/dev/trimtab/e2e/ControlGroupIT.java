package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.records.Generation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Disconnects three agents from edges and control-group servers. Their connections to the controller remain, so that they report
 * failures that only they have.
 */
@Tag("steering")
class ControlGroupIT {
    private static final List<Integer> AGENTS = List.of(0, 1, 2);
    private static final List<String> SERVERS =
            List.of("edge-a.example.net", "edge-b.example.net", "one.example.org", "two.example.org");
    private static final List<String> REFERENCES = SERVERS.subList(2, 4);

    /** A result of the control group is valid for 250 ms; this is a little longer. */
    private static final long CONTROL_RESULT_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    @TempDir
    Path folder;

    private final List<Edge> servers = new ArrayList<>();
    private final List<Map<String, SwitchableRelay>> relays = new ArrayList<>();
    private SmallFleet fleet;

    @AfterEach
    void stop_everything() {
        fleet.close();
        relays.forEach(agentRelays -> agentRelays.values().forEach(SwitchableRelay::close));
        servers.forEach(Edge::close);
    }

    @Test
    void failures_seen_only_by_disconnected_vantages_do_not_change_dns_and_raise_an_alert() throws Exception {
        startFleet();
        Generation plan = plan();

        disconnect(0, SERVERS);
        fleet.await("the first vantage to be ignored", () -> ignoredAgents().equals(List.of("v0")));
        assertThat(plan()).as("one of three vantages is disconnected").isEqualTo(plan);
        reconnect(0);
        fleet.await("it to count again", () -> ignoredAgents().isEmpty());

        // All agents lose the control group and edge-a. By their probes alone, a quorum would consider edge-a
        // unhealthy.
        AGENTS.forEach(agent -> disconnect(agent, REFERENCES));
        long disconnected = System.nanoTime();
        fleet.await(
                "earlier results of the control group to expire",
                () -> System.nanoTime() - disconnected > CONTROL_RESULT_NANOS);
        AGENTS.forEach(agent -> disconnect(agent, List.of("edge-a.example.net")));
        fleet.await("all vantages to be ignored", () -> ignoredAgents().size() == AGENTS.size());
        fleet.await("an alert", () -> fleet.get(0, "/v1/events?limit=500").contains("\"all_targets_red_is_us\""));
        assertThat(plan()).as("DNS does not change").isEqualTo(plan);
        assertThat(fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B)).isTrue();

        AGENTS.forEach(this::reconnect);
        fleet.await("all to count again", () -> ignoredAgents().isEmpty());
        fleet.await("a quorum to consider both edges healthy", () -> healthyEdges() == 2);
        assertThat(plan()).isEqualTo(plan);

        // The same failure, seen by agents that reach the control group.
        AGENTS.forEach(agent -> disconnect(agent, List.of("edge-a.example.net")));
        fleet.await("users to leave edge-a", () -> fleet.serves(0, SmallFleet.EDGE_B));
    }

    private void startFleet() throws Exception {
        fleet = new SmallFleet(folder, 1, 1, AGENTS.size(), "-Xmx160m");
        Map<String, Integer> ports = new TreeMap<>();
        for (String name : SERVERS) {
            Edge server = new Edge();
            servers.add(server);
            ports.put(name, server.port());
        }
        fleet.configuration()
                .edges(
                        "edge-a.example.net:" + ports.get("edge-a.example.net"),
                        "edge-b.example.net:" + ports.get("edge-b.example.net"));
        fleet.configuration()
                .controlGroup(REFERENCES.stream()
                        .map(name -> "http://" + name + ":" + ports.get(name) + "/ok")
                        .toList());
        fleet.configure();
        fleet.start(0);
        for (int agent : AGENTS) {
            fleet.startAgent(agent, "-Djdk.net.hosts.file=" + hostsFile(agent, ports));
        }
        fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        fleet.await("all to count", () -> healthyEdges() == 2 && ignoredAgents().isEmpty());
    }

    /** Starts relays to all servers for one agent, and writes a hosts file that points to them. */
    private Path hostsFile(int agent, Map<String, Integer> ports) throws IOException {
        InetAddress address = InetAddress.getByName("127.0.7." + (agent + 1));
        Map<String, SwitchableRelay> agentRelays = new TreeMap<>();
        StringBuilder hosts = new StringBuilder();
        for (String name : SERVERS) {
            InetSocketAddress server = new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(name));
            agentRelays.put(name, new SwitchableRelay(server, new InetSocketAddress(address, server.getPort())));
            hosts.append(address.getHostAddress()).append(' ').append(name).append('\n');
        }
        relays.add(agentRelays);
        return Files.writeString(folder.resolve("v" + agent + ".hosts"), hosts);
    }

    private void disconnect(int agent, List<String> names) {
        names.forEach(name -> relays.get(agent).get(name).disconnect());
    }

    private void reconnect(int agent) {
        relays.get(agent).values().forEach(relay -> {
            try {
                relay.reconnect();
            } catch (IOException failed) {
                throw new AssertionError(failed);
            }
        });
    }

    private Generation plan() {
        return DnsPoller.generation(fleet.dns(0), SmallFleet.NAME).orElseThrow();
    }

    private List<String> ignoredAgents() {
        List<String> ignored = new ArrayList<>();
        for (JsonNode vantage : fleet.json(0, "/v1/overview").path("vantages")) {
            if (vantage.path("muted").path("why").asText().equals("control-group")) {
                ignored.add(vantage.path("vantage").asText());
            }
        }
        return ignored;
    }

    /** The number of edges that all three agents together consider healthy. */
    private long healthyEdges() {
        long healthy = 0;
        for (JsonNode region :
                fleet.json(0, "/v1/names/" + SmallFleet.NAME + "/health").path("regions")) {
            for (JsonNode target : region.path("targets")) {
                healthy += target.path("state").asText().equals("HEALTHY")
                                && target.path("reporting").asInt() == 3
                        ? 1
                        : 0;
            }
        }
        return healthy;
    }
}

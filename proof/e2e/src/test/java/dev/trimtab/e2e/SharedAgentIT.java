package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two agents in one network share twelve targets, so that one of them probes each target. When one agent is killed, the other takes
 * over its targets. The test prints how long that takes.
 */
@Tag("steering")
class SharedAgentIT {
    private static final int NAMES = 6;
    private static final int TARGETS = 2 * NAMES;
    private static final List<Integer> SHARING = List.of(0, 1);

    /** An agent in another network, because a quorum needs two. It probes all targets. */
    private static final int OTHER = 2;

    @TempDir
    Path folder;

    private final Map<String, List<Long>> probes = new HashMap<>();
    private final List<HttpServer> edges = new ArrayList<>();
    private volatile int statusOfA = 200;
    private SmallFleet fleet;

    @AfterEach
    void stop_everything() {
        fleet.close();
        edges.forEach(edge -> edge.stop(0));
    }

    @Test
    void the_remaining_agent_takes_over_the_targets_of_a_killed_one() throws Exception {
        fleet = new SmallFleet(folder, 1, NAMES, SHARING.size() + 1, "-Xmx160m");
        fleet.configuration().edges(edge("a"), edge("b"));
        fleet.configuration().shareChecks(1);
        fleet.configure();
        fleet.start(0);
        for (int agent : SHARING) {
            fleet.startAgent(agent);
        }
        fleet.await(
                "each target to be probed by one of the two agents",
                () -> checks(SHARING) == TARGETS && allTargetsProbed(3));
        fleet.startAgent(OTHER);
        fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        int killed = SHARING.stream().max(Comparator.comparingInt(this::checks)).orElseThrow();
        int takenOver = checks(killed);
        int survivor =
                SHARING.stream().filter(agent -> agent != killed).findFirst().orElseThrow();

        fleet.killAgent(killed);
        long killedAt = System.nanoTime();
        fleet.await("the remaining agent to report on all targets", () -> checks(survivor) == TARGETS);
        long takenOverAt = System.nanoTime();
        synchronized (probes) {
            probes.values().forEach(times -> times.removeIf(time -> time < takenOverAt));
        }
        fleet.await("every target to be probed", () -> allTargetsProbed(3));
        assertThat(takenOver).isPositive();

        System.out.printf(
                "agent with %d of %d targets killed: the other one reported on all targets after %d ms%n",
                takenOver, TARGETS, (takenOverAt - killedAt) / 1_000_000);

        statusOfA = 500;
        fleet.await("users to leave edge-a", () -> fleet.serves(0, SmallFleet.EDGE_B));
    }

    /** The number of checks in an agent's reports. */
    private int checks(int agent) {
        for (JsonNode vantage : fleet.json(0, "/v1/overview").path("vantages")) {
            if (vantage.path("vantage").asText().equals("v" + agent)) {
                return vantage.path("observations").asInt();
            }
        }
        return 0;
    }

    private int checks(List<Integer> agents) {
        return agents.stream().mapToInt(this::checks).sum();
    }

    /** Whether every target was probed at least this often. */
    private boolean allTargetsProbed(int times) {
        synchronized (probes) {
            return probes.size() == TARGETS && probes.values().stream().allMatch(all -> all.size() >= times);
        }
    }

    private int edge(String name) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 64);
        server.createContext("/", exchange -> {
            String target = name + " " + exchange.getRequestHeaders().getFirst("Host");
            synchronized (probes) {
                probes.computeIfAbsent(target, fresh -> new ArrayList<>()).add(System.nanoTime());
            }
            exchange.sendResponseHeaders(name.equals("a") ? statusOfA : 200, -1);
            exchange.close();
        });
        server.start();
        edges.add(server);
        return server.getAddress().getPort();
    }
}

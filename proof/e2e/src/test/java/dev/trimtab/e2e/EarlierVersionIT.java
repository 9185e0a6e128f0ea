package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.store.PostgresServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Controllers and agents of this version and the one before work on one store and in one cluster: a rollback, then an upgrade, one
 * process after the other. Every query is answered, and every intervention stays in force. {@code script/earlier-version} builds the
 * other version; {@code -Dtrimtab.earlier=COMMIT} selects another one.
 */
@Tag("restarts")
class EarlierVersionIT {
    private static final List<Integer> BOTH = List.of(0, 1);

    /** One name for each kind of intervention. */
    private static final int FREE = 0;

    private static final int DRAINED = 1;
    private static final int PINNED = 2;
    private static final int FROZEN = 3;
    private static final int RETURNS_FROZEN = 4;
    private static final int DRILLS_FROZEN = 5;
    private static final int RELEASED = 6;
    private static final int RELEASED_WITH_WEIGHTS = 7;
    private static final int LATER = 8;
    private static final int NAMES = 9;

    private static String earlier;

    @TempDir
    Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();
    /** The id of each name's intervention. */
    private final Map<Integer, String> interventions = new TreeMap<>();

    private SmallFleet fleet;

    @BeforeAll
    static void build_the_earlier_version() throws Exception {
        List<String> command = new ArrayList<>(
                List.of(Path.of("..", "..", "script", "earlier-version").toString()));
        String other = System.getProperty("trimtab.earlier", "");
        if (!other.isEmpty()) {
            command.add(other);
        }
        Process build = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(build.waitFor())
                .as("script/earlier-version failed and has said why above")
                .isZero();
        earlier = output.strip() + "/*";
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : open.reversed()) {
            one.close();
        }
    }

    private <T extends AutoCloseable> T opened(T part) {
        open.add(part);
        return part;
    }

    @Test
    void a_rollback_and_an_upgrade_lose_no_answer_and_no_intervention() throws Exception {
        PostgresServer postgres = opened(PostgresServer.start());
        Edge edgeA = opened(new Edge());
        Edge edgeB = opened(new Edge());
        fleet = opened(new SmallFleet(folder, 2, NAMES, 3, "-Xmx192m"));
        fleet.share(postgres);
        fleet.configuration().edges(edgeA.port(), edgeB.port());
        fleet.configure();
        BOTH.forEach(fleet::start);
        fleet.startAgent(0);
        fleet.startAgent(1);
        fleet.startAgent(2, "-cp", earlier);
        fleet.await(
                "both controllers to serve both edges",
                () -> BOTH.stream()
                        .allMatch(one -> IntStream.range(0, NAMES)
                                .allMatch(name ->
                                        served(one, name).equals(Set.of(SmallFleet.EDGE_A, SmallFleet.EDGE_B)))));

        start(DRAINED, "drains", "\"cdn\":\"edge-a\",\"names\":[\"" + name(DRAINED) + "\"]");
        start(PINNED, "pins", "\"name\":\"" + name(PINNED) + "\",\"shares\":{\"edge-b\":10000}");
        freeze(FROZEN, "everything");
        freeze(RETURNS_FROZEN, "returns");
        freeze(DRILLS_FROZEN, "drills");
        freeze(RELEASED, "writes");
        freeze(RELEASED_WITH_WEIGHTS, "weights");
        awaitInForce("by this version");

        List<DnsPoller> clients = IntStream.range(0, NAMES)
                .mapToObj(name -> opened(new DnsPoller(List.of(fleet.dns(0), fleet.dns(1)), name(name))))
                .toList();

        // Rollback, with a failover while both versions run.
        replace(0, "-cp", earlier);
        awaitInForce("after the rollback of one controller");
        edgeA.respondWith(500);
        awaitFailover();
        replace(1, "-cp", earlier);
        replaceAgent(0, "-cp", earlier);
        awaitInForce("after the rollback");
        edgeA.respondWith(200);
        awaitReturn();

        // Upgrade, with a drain that the earlier version has stored.
        start(LATER, "drains", "\"cdn\":\"edge-a\",\"names\":[\"" + name(LATER) + "\"]");
        replace(0);
        awaitInForce("after the upgrade of one controller");
        replace(1);
        replaceAgent(0);
        replaceAgent(2);
        awaitInForce("after the upgrade");
        edgeA.respondWith(500);
        awaitFailover();

        for (DnsPoller client : clients) {
            assertThat(client.unanswered()).isEmpty();
            assertThat(client.olderPlans()).isEmpty();
            assertThat(client.answers()).isSubsetOf(SmallFleet.EDGE_A, SmallFleet.EDGE_B);
        }
    }

    private void freeze(int name, String scope) {
        start(name, "freezes", "\"name\":\"" + name(name) + "\",\"scope\":\"" + scope + "\"");
    }

    private void start(int name, String kind, String fields) {
        fleet.await("a controller to accept the intervention for " + name(name), () -> {
            JsonNode answer = fleet.post(0, "/v1/" + kind, "{" + fields + ",\"ttl\":\"2h\",\"reason\":\"a test\"}");
            assertThat(answer.path("status").asInt(503)).as(answer.toString()).isIn(503, 409, 421, 429);
            String id = answer.path("id").asText();
            interventions.put(name, id);
            return !id.isEmpty();
        });
    }

    private void replace(int number, String... options) {
        fleet.stop(number);
        fleet.start(number, options);
        fleet.await(
                "the replaced controller to be ready",
                () -> fleet.json(number, "/readyz").path("ready").asBoolean());
    }

    private void replaceAgent(int number, String... options) throws IOException {
        fleet.killAgent(number);
        fleet.startAgent(number, options);
    }

    /** Both controllers know all interventions, one of them leads, and DNS follows drains and pins. */
    private void awaitInForce(String when) {
        fleet.await("a leader " + when, () -> BOTH.stream().anyMatch(fleet::leads));
        interventions.forEach((name, id) -> BOTH.forEach(one -> fleet.await(
                "controller " + one + " to apply the intervention for " + name(name) + " " + when,
                () -> fleet.json(one, "/v1/names/" + name(name))
                        .path("interventions")
                        .findValuesAsText("id")
                        .contains(id))));
        for (int name : List.of(DRAINED, PINNED)) {
            awaitServed(name, SmallFleet.EDGE_B);
        }
    }

    /** Users leave a failing CDN wherever automation may move them. */
    private void awaitFailover() {
        for (int name : List.of(FREE, RETURNS_FROZEN, DRILLS_FROZEN)) {
            awaitServed(name, SmallFleet.EDGE_B);
        }
        for (int name : List.of(FROZEN, RELEASED, RELEASED_WITH_WEIGHTS)) {
            awaitServed(name, SmallFleet.EDGE_A, SmallFleet.EDGE_B);
        }
    }

    private void awaitReturn() {
        awaitServed(FREE, SmallFleet.EDGE_A, SmallFleet.EDGE_B);
        awaitServed(RETURNS_FROZEN, SmallFleet.EDGE_B);
    }

    private void awaitServed(int name, String... edges) {
        BOTH.forEach(one -> fleet.await(
                "controller " + one + " to answer " + List.of(edges) + " for " + name(name),
                () -> served(one, name).equals(Set.of(edges))));
    }

    private Set<String> served(int controller, int name) {
        return Sampler.answers(fleet.dns(controller), name(name)).keySet();
    }

    private static String name(int number) {
        return "n" + number + ".here.example.";
    }
}

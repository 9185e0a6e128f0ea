package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.trimtab.store.PostgresServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader of three controllers is killed during an outage. Receivers still get each notification once. */
@Tag("leaders")
class SingleNotificationIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path folder;

    private final List<JsonNode> received = new CopyOnWriteArrayList<>();

    private HttpServer receiver() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            received.add(JSON.readTree(exchange.getRequestBody().readAllBytes()));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    /** The types of the received events. The next leader may repeat an event with the same id, which counts once. */
    private List<String> types() {
        Set<String> ids = new HashSet<>();
        return received.stream()
                .filter(event -> ids.add(event.path("id").asText()))
                .map(event -> event.path("type").asText())
                .toList();
    }

    private static boolean isStored(PostgresServer postgres, String database) throws SQLException {
        try (Connection connection = postgres.connect(database);
                Statement sql = connection.createStatement();
                ResultSet row = sql.executeQuery("SELECT body FROM notice")) {
            return row.next() && row.getString(1).contains("edge-a");
        }
    }

    @Test
    void receivers_get_one_event_for_the_beginning_and_one_for_the_end() throws Exception {
        HttpServer receiver = receiver();
        try (PostgresServer postgres = PostgresServer.start();
                SmallFleet fleet = new SmallFleet(folder, 3, 20, 3, "-Xmx160m")) {
            String database = fleet.share(postgres);
            fleet.variable(
                    "TRIMTAB_NOTIFY_WEBHOOK",
                    "http://127.0.0.1:" + receiver.getAddress().getPort() + "/");
            fleet.variable(
                    "TRIMTAB_NOTIFY_WEBHOOK_SECRET_FILE",
                    Files.writeString(folder.resolve("key"), "whsec_" + "c2VjcmV0".repeat(4))
                            .toString());
            fleet.variable("TRIMTAB_STATUS_PAGE", "all");
            fleet.configuration()
                    .failback("holdDown: 5s, holdDownMax: 5s, firstStep: 25%, stepMax: 25%, stepEvery: 1s");
            fleet.configure();
            IntStream.range(0, 3).forEach(fleet::start);
            fleet.watch();
            fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));

            fleet.vantages().forEach(vantage -> vantage.seesFailing("edge-a"));
            fleet.await("a notification", () -> !received.isEmpty());
            assertThat(received.getFirst().at("/data/names").asInt()).isEqualTo(20);

            await().atMost(Duration.ofMinutes(5)).until(() -> isStored(postgres, database));
            int leader = IntStream.range(0, 3).filter(fleet::leads).findFirst().orElseThrow();
            int other = (leader + 1) % 3;
            fleet.kill(leader);
            fleet.await(
                    "another controller to lead",
                    () -> IntStream.range(0, 3).filter(one -> one != leader).anyMatch(fleet::leads));
            // The old leader may have died before it had moved every name.
            fleet.await(
                    "the status page to say that users are rerouted",
                    () -> fleet.json(other, "/status.json")
                            .path("state")
                            .asText()
                            .equals("rerouted"));

            fleet.vantages().forEach(vantage -> vantage.seesHealthy("edge-a"));
            fleet.await("the notification of the end", () -> types().contains("dev.trimtab.failover.ended"));
            assertThat(types()).containsExactly("dev.trimtab.failover.begun", "dev.trimtab.failover.ended");
            assertThat(fleet.serves(other, SmallFleet.EDGE_A, SmallFleet.EDGE_B))
                    .isTrue();
        } finally {
            receiver.stop(0);
        }
    }
}

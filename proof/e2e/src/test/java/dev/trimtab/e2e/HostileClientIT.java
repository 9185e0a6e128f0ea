package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.protocol.codec.MCRunConsoleCommandCodec;
import com.hazelcast.client.impl.protocol.codec.MCRunScriptCodec;
import com.hazelcast.client.impl.protocol.codec.MCShutdownMemberCodec;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import com.hazelcast.config.IndexConfig;
import com.hazelcast.config.IndexType;
import com.hazelcast.core.DistributedObject;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import java.io.Serial;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A malicious Hazelcast client that knows the cluster's name. The community edition cannot reject it. The controller may lose all
 * reports, and then writes nothing. It must keep answering DNS queries, keep running, and recover when the client is gone.
 */
@Tag("operators")
class HostileClientIT {
    private static final List<String> MAPS = List.of("reports", "assignments", "zones", "controllers");

    @TempDir
    Path folder;

    private SmallFleet fleet;
    private HazelcastInstance hostile;
    private AutoCloseable dnsClient;
    private final ConcurrentLinkedQueue<String> wrongAnswers = new ConcurrentLinkedQueue<>();

    /** An object whose class the controller does not have. */
    private record Gadget(String payload) implements Serializable {
        @Serial
        private static final long serialVersionUID = 1;
    }

    @BeforeEach
    void start_a_controller() throws Exception {
        fleet = new SmallFleet(folder, 1, 1, 3, "-Xmx192m");
        // Use the production log format instead of the one for tests.
        fleet.variable(
                "JAVA_TOOL_OPTIONS",
                "-Dlogback.configurationFile="
                        + Path.of("..", "..", "common", "src", "main", "resources", "logback.xml"));
        fleet.start(0);
        fleet.watch();
        fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        ClientConfig config = new ClientConfig().setClusterName(fleet.clusterName());
        fleet.members().forEach(member -> config.getNetworkConfig().addAddress("127.0.0.1:" + member.getPort()));
        config.setProperty("hazelcast.logging.type", "slf4j");
        config.setProperty("hazelcast.client.invocation.timeout.seconds", "5");
        hostile = HazelcastClient.newHazelcastClient(config);
        dnsClient = queryContinuously();
    }

    @AfterEach
    void stop_everything() throws Exception {
        dnsClient.close();
        hostile.getLifecycleService().terminate();
        fleet.close();
    }

    @Test
    void forged_and_destroyed_data_changes_nothing() {
        Map<String, Map<Object, Object>> old = copyMaps();
        String writes = writes();
        for (int round = 0; round < 20; round++) {
            forge(old);
            for (DistributedObject object : hostile.getDistributedObjects()) {
                object.destroy();
            }
        }
        assertThat(writes()).isEqualTo(writes);
        assertRecovers();
    }

    @Test
    void flooding_the_cluster_with_data_does_not_stop_the_controller() {
        String writes = writes();
        byte[] kilobyte = new byte[1024];
        byte[] megabytes = new byte[8 << 20];
        for (int i = 0; i < 6_000; i++) {
            int number = i;
            attempt(() -> hostile.getMap(MAPS.get(number % 4)).setAsync("flood-" + number, kilobyte));
            if (i % 500 == 0) {
                attempt(() -> hostile.getMap("reports").set("huge-" + number, megabytes));
                attempt(() -> hostile.getMap("stranger-" + number).set("huge", megabytes));
                attempt(() -> hostile.getQueue("stranger").offer(megabytes));
                attempt(() -> hostile.getList("stranger").add(megabytes));
                attempt(() -> hostile.getMultiMap("stranger").put(number, megabytes));
                attempt(() -> hostile.getReplicatedMap("stranger").put(number, megabytes));
                attempt(() -> hostile.getRingbuffer("stranger").add(megabytes));
                assertThat(fleet.controller(0).alive()).isTrue();
            }
        }
        assertThat(writes()).isEqualTo(writes);
        assertRecovers();
    }

    @Test
    void the_client_can_neither_run_code_nor_stop_the_member() {
        String writes = writes();
        for (IMap<Object, Object> map : MAPS.stream().map(hostile::getMap).toList()) {
            attempt(() -> map.lock("v0"));
            attempt(() -> map.addIndex(new IndexConfig(IndexType.HASH, "payload")));
        }
        HazelcastClientInstanceImpl client = ((HazelcastClientProxy) hostile).client;
        for (var order : List.of(
                MCRunScriptCodec.encodeRequest("javascript", "java.lang.Runtime.getRuntime().halt(7)"),
                MCRunConsoleCommandCodec.encodeRequest("", "help"),
                MCShutdownMemberCodec.encodeRequest())) {
            assertThat(new ClientInvocation(client, order, null).invokeUrgent())
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableThat()
                    .withMessageContaining("is not allowed for management task");
        }
        assertThat(writes()).isEqualTo(writes);
        assertRecovers();
    }

    @Test
    void client_input_is_logged_on_one_line_without_control_characters() {
        attempt(() ->
                hostile.getMap("a stranger's\u202e map\nERROR\u001b[2J forged").set("key", "value"));
        fleet.post(0, "/v1/freezes", "{\"name\":\"*\",\"ttl\":\"1h\",\"reason\":\"a client's\u202e reason\"}");
        fleet.await("both to be logged", () -> {
            String output = fleet.controller(0).output();
            return output.contains("a stranger's") && output.contains("a client's");
        });

        assertThat(fleet.controller(0).output())
                .contains("a stranger's  map ERROR [2J forged", "a client's  reason")
                .doesNotContainPattern("[\\p{Cc}\\p{Cf}&&[^\n\t]]");
    }

    /** Writes old entries, entries under wrong keys, unsigned data and unreadable data. */
    private void forge(Map<String, Map<Object, Object>> old) {
        for (String name : MAPS) {
            IMap<Object, Object> map = hostile.getMap(name);
            // A single controller does not share its zones, so that map is empty: use entries of another one.
            Map<Object, Object> samples = old.get(name).isEmpty() ? old.get("reports") : old.get(name);
            List<Object> values = List.copyOf(samples.values());
            samples.forEach((key, value) -> {
                attempt(() -> map.set(key, value));
                attempt(() -> map.set(key, values.get(0)));
                attempt(() -> map.set(key, values.get(values.size() - 1)));
                attempt(() -> map.set(key, new byte[0]));
                attempt(() -> map.set(key, new byte[] {2, 0, 1, 2, 3}));
                attempt(() -> map.set(key, new byte[5 << 20]));
                attempt(() -> map.set(key, "text"));
                attempt(() -> map.set(key, new Gadget("payload")));
            });
            attempt(() -> map.set(new Gadget("key"), 1L));
            attempt(() -> map.set("v9", values.get(0)));
        }
        for (String topic : List.of("suspicions", "suspicions-in")) {
            attempt(() -> hostile.getTopic(topic).publish(new byte[] {2, 3, 1}));
            attempt(() -> hostile.getTopic(topic).publish(new Gadget("message")));
        }
    }

    private Map<String, Map<Object, Object>> copyMaps() {
        Map<String, Map<Object, Object>> copies = new HashMap<>();
        fleet.await("every map except zones to have entries", () -> {
            MAPS.forEach(name -> copies.put(name, new HashMap<>(hostile.getMap(name))));
            return copies.entrySet().stream()
                    .noneMatch(map -> map.getValue().isEmpty() && !map.getKey().equals("zones"));
        });
        return copies;
    }

    private static void attempt(Runnable action) {
        try {
            action.run();
        } catch (HazelcastException | IllegalStateException refused) {
            // The cluster refused it.
        }
    }

    /** The controller's counters of requests to providers. */
    private String writes() {
        return fleet.get(0, "/metrics")
                .lines()
                .filter(line -> line.startsWith("trimtab_provider_requests_total"))
                .sorted()
                .toList()
                .toString();
    }

    /** Disconnects the client and checks that reports steer DNS again. */
    private void assertRecovers() {
        hostile.getLifecycleService().terminate();
        fleet.vantages().forEach(vantage -> vantage.seesFailing("edge-a"));
        fleet.await("users to leave edge-a", () -> fleet.serves(0, SmallFleet.EDGE_B));
        assertThat(wrongAnswers).isEmpty();
        String output = fleet.controller(0).output();
        for (String word :
                List.of("was shut down", "OutOfMemory", "was restarted", "deleting all", "Destroying foreign")) {
            System.out.printf(
                    "log lines with \"%s\": %d%n",
                    word, output.lines().filter(line -> line.contains(word)).count());
        }
        assertThat(fleet.controller(0).alive()).isTrue();
    }

    /** Queries the controller continuously and collects answers that are not in the plan, or missing. */
    private AutoCloseable queryContinuously() {
        AtomicBoolean stopped = new AtomicBoolean();
        Thread client = Thread.ofVirtual().start(() -> {
            while (!stopped.get()) {
                fleet.answers(0).keySet().stream()
                        .filter(answer ->
                                !List.of(SmallFleet.EDGE_A, SmallFleet.EDGE_B).contains(answer))
                        .forEach(wrongAnswers::add);
            }
        });
        return () -> {
            stopped.set(true);
            client.join();
        };
    }
}

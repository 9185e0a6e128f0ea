package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import dev.trimtab.builder.Specs;
import dev.trimtab.contract.FreePort;
import dev.trimtab.controller.publish.Providers;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.dns.query.DnsjavaResolver;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Zone replication between three controllers over a real cluster, also with a hostile client in it. Checked by the DNS
 * servers' answers.
 */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("services")
final class ZoneShareIT {
    private static final ProviderId HERE = new ProviderId("here");
    private static final SteeredName WWW = SteeredName.of("www.here.example");
    private static final String OWNER = "00000000000000aa";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final List<InetSocketAddress> ports = new ArrayList<>();
    private final List<Controller> controllers = new ArrayList<>();
    private Path key;

    /** The parts of one controller, started in the same order. */
    private final class Controller implements AutoCloseable {
        private final Providers providers;
        private final ClusterMember member;
        private final ClusterZoneSync share;
        private final PeerControllers peers;
        private final ZoneSyncErrors troubles = new ZoneSyncErrors();

        long forged() {
            return troubles.count(ZoneSyncErrors.Kind.FORGED);
        }

        Controller(int number, Path keys) throws IOException {
            Path mine = Files.createDirectories(folder.resolve("c" + number));
            List<PeerControllers> known = new ArrayList<>();
            providers = new Providers(
                    vertx,
                    List.of(new InetSocketAddress("127.0.0.1", 0)),
                    mine,
                    InstantSource.system(),
                    event -> {},
                    () -> known.isEmpty() ? List.of() : known.get(0).servers());
            providers.take(spec());
            List<InetSocketAddress> others = new ArrayList<>(ports);
            others.remove(number);
            member = ClusterMember.start(MemberSettings.of(
                    ports.get(number), others, "zones-" + ports.get(0).getPort()));
            ClusterMac mac = ClusterMac.read(keys);
            share = new ClusterZoneSync(member, mac, OWNER, troubles, providers::zones);
            share.start();
            peers = new PeerControllers(
                    member, mac, providers::listening, () -> false, new AgentAddresses(), providers.clocks());
            known.add(peers);
            peers.start();
        }

        DnsProvider provider() {
            return providers.get().get(HERE);
        }

        String answer() {
            return new DnsjavaResolver().ask(providers.listening().get(0), WWW, RecordType.CNAME, TIMEOUT)
                            instanceof ServerAnswer.Seen seen
                    ? seen.answer().toString()
                    : "none";
        }

        Optional<Generation> generation() {
            ReadResult.Read read = (ReadResult.Read) provider().read(WWW, TIMEOUT);
            return read.snapshot().mark().map(OwnershipMark::generation);
        }

        void write(long fence, long sequence, String cdn) {
            RecordSet wanted = new RecordSet(
                    WWW,
                    RecordType.CNAME,
                    Duration.ofSeconds(30),
                    List.of(new WeightedAnswer(
                            new CdnId(cdn), new Answer.Cname(new HostName(cdn + ".example.net")), 10_000)),
                    new OwnershipMark(OWNER, new Generation(fence, sequence)));
            ReadResult.Read read = (ReadResult.Read) provider().read(WWW, TIMEOUT);
            Proposal.Write write = (Proposal.Write) provider().plan(wanted, read.snapshot());
            assertThat(provider().apply(write.change(), TIMEOUT)).isInstanceOf(WriteResult.Accepted.class);
        }

        @Override
        public void close() {
            peers.close();
            share.close();
            member.close();
            providers.close();
        }
    }

    @BeforeEach
    void three_controllers() throws IOException {
        for (int i = 0; i < 3; i++) {
            ports.add(new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.any()));
        }
        key = folder.resolve("key");
        ClusterMac.forSingleController(key);
        for (int i = 0; i < 3; i++) {
            controllers.add(new Controller(i, key));
        }
        await().atMost(PATIENCE).until(() -> controllers.stream().allMatch(one -> one.member.members() == 3));
    }

    @AfterEach
    void end() throws Exception {
        controllers.forEach(Controller::close);
        vertx.close().toCompletionStage().toCompletableFuture().get();
    }

    @Test
    void all_controllers_serve_the_newest_published_records() {
        controllers.get(0).write(1, 1, "edge-a");
        awaitAll("edge-a");
        controllers.get(0).write(1, 2, "edge-b");
        awaitAll("edge-b");
        controllers.get(1).write(2, 1, "edge-a");
        awaitAll("edge-a");
    }

    @Test
    void a_controller_with_an_empty_disk_receives_the_zone_from_the_others() throws IOException {
        controllers.get(0).write(1, 1, "edge-a");
        awaitAll("edge-a");
        controllers.remove(2).close();
        try (var files = Files.list(folder.resolve("c2"))) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        controllers.add(new Controller(2, key));
        awaitAll("edge-a");
    }

    @Test
    void a_single_controller_shares_its_zone_only_when_another_one_joins() throws IOException {
        controllers.remove(2).close();
        controllers.remove(1).close();
        await().atMost(PATIENCE).until(() -> controllers.get(0).member.members() == 1);
        controllers.get(0).member.zones().clear();
        controllers.get(0).write(1, 1, "edge-a");
        await().during(ClusterZoneSync.COMPARE_EVERY)
                .atMost(PATIENCE)
                .until(() -> controllers.get(0).member.zones().isEmpty());
        controllers.add(new Controller(1, key));
        awaitAll("edge-a");
    }

    @Test
    void each_controller_knows_the_others_dns_servers() {
        await().atMost(PATIENCE)
                .until(() -> controllers.stream()
                        .allMatch(one -> one.provider().authoritativeServers().size() == 3));
        controllers.remove(2).close();
        await().atMost(PATIENCE)
                .until(() -> controllers.stream()
                        .allMatch(one -> one.provider().authoritativeServers().size() == 2));
    }

    @Test
    void controllers_with_different_keys_ignore_each_other() throws IOException {
        controllers.get(0).write(1, 1, "edge-a");
        awaitAll("edge-a");
        controllers.remove(2).close();
        Path another = folder.resolve("another-key");
        ClusterMac.forSingleController(another);
        Controller foreignController = new Controller(2, another);
        foreignController.write(9, 1, "edge-b");
        controllers.add(foreignController);

        await().atMost(PATIENCE).until(() -> controllers.get(0).forged() > 1 && foreignController.forged() > 1);
        assertThat(controllers.get(0).answer()).contains("edge-a");
        assertThat(controllers.get(1).answer()).contains("edge-a");
        assertThat(foreignController.answer()).contains("edge-b");
    }

    @Test
    void keys_can_be_replaced_without_interrupting_replication() throws IOException {
        controllers.get(0).write(1, 1, "edge-a");
        awaitAll("edge-a");
        Path newKey = folder.resolve("new");
        ClusterMac.forSingleController(newKey);
        Path both = folder.resolve("both");
        Files.writeString(both, Files.readString(key) + Files.readString(newKey));
        Path turned = folder.resolve("turned");
        Files.writeString(turned, Files.readString(newKey) + Files.readString(key));

        controllers.remove(2).close();
        controllers.add(new Controller(2, both));
        controllers.get(0).write(1, 2, "edge-b");
        awaitAll("edge-b");
        controllers.remove(1).close();
        controllers.add(1, new Controller(1, both));
        controllers.remove(2).close();
        controllers.add(new Controller(2, turned));
        controllers.get(2).write(2, 1, "edge-a");
        await().atMost(PATIENCE).until(() -> controllers.get(1).answer().contains("edge-a"));
    }

    @Test
    void forged_entries_are_never_served_and_are_repaired() {
        controllers.get(0).write(1, 1, "edge-a");
        awaitAll("edge-a");
        ClientConfig config =
                new ClientConfig().setClusterName("zones-" + ports.get(0).getPort());
        config.getNetworkConfig().addAddress("127.0.0.1:" + ports.get(0).getPort());
        config.setProperty("hazelcast.logging.type", "slf4j");
        HazelcastInstance hostileClient = HazelcastClient.newHazelcastClient(config);
        try {
            IMap<Object, Object> zones = hostileClient.getMap(ClusterMember.ZONES);
            Map<Object, Object> old = new HashMap<>();
            await().atMost(PATIENCE).until(() -> {
                old.clear();
                zones.entrySet().forEach(entry -> old.put(entry.getKey(), entry.getValue()));
                return !old.isEmpty();
            });
            controllers.get(0).write(1, 2, "edge-b");
            awaitAll("edge-b");
            // An old entry under its own key, an old entry under another key, and forged bytes.
            for (int round = 0; round < 5; round++) {
                zones.putAll(old);
                for (int shard = 0; shard < ZoneParts.COUNT; shard++) {
                    zones.put("here/" + shard, old.values().iterator().next());
                    zones.put("here/" + shard, new byte[] {1, 2, 3});
                    zones.put("here/" + shard, "text");
                    zones.put("elsewhere/" + shard, 7L);
                }
                zones.destroy();
                assertThat(controllers)
                        .allSatisfy(one -> assertThat(one.answer()).contains("edge-b"));
                assertThat(controllers)
                        .allSatisfy(one -> assertThat(one.generation()).contains(new Generation(1, 2)));
            }
        } finally {
            hostileClient.shutdown();
        }
        controllers.get(0).write(1, 3, "edge-a");
        awaitAll("edge-a");
    }

    private void awaitAll(String cdn) {
        await().atMost(PATIENCE)
                .until(() -> controllers.stream().allMatch(one -> one.answer().contains(cdn)));
    }

    private static Spec spec() {
        return Specs.empty()
                .provider(new ProviderSpec(HERE, "embedded", "here.example.", Optional.empty(), new TreeMap<>()))
                .build();
    }
}

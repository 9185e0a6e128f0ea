package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.dns.server.ServedZone;
import dev.trimtab.dns.server.ZoneRecordSet;
import dev.trimtab.store.PostgresServer;
import dev.trimtab.store.Store;
import dev.trimtab.store.StoreAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Zone replication only through a real PostgreSQL. The test runs each cycle itself. */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("services")
final class ZoneStoreShareIT {
    private static final ProviderId HERE = new ProviderId("here");
    private static final SteeredName WWW = SteeredName.of("www.here.example");
    private static final String OWNER = "00000000000000aa";

    private static PostgresServer server;

    @TempDir
    Path folder;

    private final List<Store> stores = new ArrayList<>();
    private String database;
    private ClusterMac mac;
    private Controller leader;
    private Controller follower;
    private UnaryOperator<SortedMap<ProviderId, ServedZone>> zonesOf = zones -> zones;

    /** A controller's zone and its replication through the store. */
    private record Controller(ServedZone zone, StoreZoneSync share, ZoneSyncErrors troubles, Path file) {
        void publish(long fence, long sequence, String target) throws IOException {
            publish(WWW, fence, sequence, target);
        }

        void publish(SteeredName name, long fence, long sequence, String target) throws IOException {
            ZoneRecordSet now = zone.held(name);
            zone.takeNewer(List.of(new ZoneRecordSet(
                    name, now.era(), now.revision() + 1, Optional.of(set(name, fence, sequence, target)))));
        }

        /** Makes writes fail, by creating folders with the names of the zone's files. */
        void fillDisk() throws IOException {
            if (!Files.exists(file)) {
                Files.createDirectory(file);
            }
            Files.deleteIfExists(journal());
            Files.createDirectory(journal());
        }

        void freeDisk() throws IOException {
            Files.delete(journal());
            if (Files.isDirectory(file)) {
                Files.delete(file);
            }
        }

        private Path journal() {
            return file.resolveSibling(file.getFileName() + ".journal");
        }

        void retire() throws IOException {
            ZoneRecordSet now = zone.held(WWW);
            zone.takeNewer(List.of(new ZoneRecordSet(WWW, now.era() + 1, now.revision() + 1, Optional.empty())));
        }

        String target() {
            return target(WWW);
        }

        String target(SteeredName name) {
            return zone.held(name)
                    .set()
                    .map(set -> set.answers().get(0).answer().toString())
                    .orElse("nothing");
        }
    }

    @BeforeAll
    static void startServer() {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @BeforeEach
    void two_controllers() throws IOException {
        database = server.newDatabase();
        mac = ClusterMac.forSingleController(folder.resolve("cluster.key"));
        leader = one("leader");
        follower = one("follower");
    }

    @AfterEach
    void stop() {
        stores.forEach(Store::close);
        if (!server.answers()) {
            server.boot();
        }
    }

    private Controller one(String name) throws IOException {
        Path state = Files.createDirectories(folder.resolve(name));
        StoreAddress address = server.address(database);
        Store store = Store.open(address, state, name, InstantSource.system(), event -> {});
        stores.add(store);
        Path file = state.resolve("here.json");
        ServedZone zone = ServedZone.open(
                new ProviderSpec(HERE, "embedded", "here.example", Optional.empty(), new TreeMap<>()),
                file,
                InstantSource.system());
        TreeMap<ProviderId, ServedZone> zones = new TreeMap<>(Map.of(HERE, zone));
        ZoneSyncErrors troubles = new ZoneSyncErrors();
        return new Controller(
                zone,
                new StoreZoneSync(store.zoneCopies().orElseThrow(), mac, OWNER, troubles, () -> zonesOf.apply(zones)),
                troubles,
                file);
    }

    private static RecordSet set(SteeredName name, long fence, long sequence, String target) {
        return new RecordSet(
                name,
                RecordType.CNAME,
                Duration.ofSeconds(5),
                List.of(new WeightedAnswer(new CdnId("edge"), new Answer.Cname(new HostName(target)), 10_000)),
                new OwnershipMark(OWNER, new Generation(fence, sequence)));
    }

    private void runCycles() {
        leader.share().runCycle();
        follower.share().runCycle();
        leader.share().runCycle();
        follower.share().runCycle();
    }

    @Test
    void a_follower_accepts_only_newer_records() throws IOException {
        leader.publish(3, 1, "a.example.net");
        runCycles();
        assertThat(follower.target()).contains("a.example.net");

        leader.publish(3, 2, "b.example.net");
        runCycles();
        assertThat(follower.target()).contains("b.example.net");

        // A former leader with an old zone returns: it receives the newer records, and its own are ignored.
        Controller old = one("old");
        old.publish(2, 9, "old.example.net");
        old.share().runCycle();
        runCycles();
        assertThat(List.of(leader.target(), follower.target(), old.target()))
                .allMatch(target -> target.contains("b.example.net"));
    }

    @Test
    void retired_records_stay_retired() throws IOException {
        leader.publish(3, 1, "a.example.net");
        runCycles();
        leader.retire();
        runCycles();
        assertThat(follower.target()).isEqualTo("nothing");
        Controller old = one("old");
        old.publish(3, 1, "a.example.net");
        old.share().runCycle();
        runCycles();
        assertThat(old.target()).isEqualTo("nothing");
    }

    @Test
    void forged_parts_are_not_served_and_are_overwritten() throws Exception {
        leader.publish(3, 1, "a.example.net");
        runCycles();
        for (String forged : List.of("bm90IG91cnM=", "no Base64", "")) {
            change("UPDATE zone_copy SET revision = revision + 1, body = '" + forged + "'");
            runCycles();
            assertThat(follower.target()).contains("a.example.net");
            Controller newController = one("new" + forged.length());
            newController.share().runCycle();
            assertThat(newController.target()).as("overwritten").contains("a.example.net");
        }
    }

    @Test
    void replication_pauses_while_the_store_is_unavailable() throws IOException {
        leader.publish(3, 1, "a.example.net");
        runCycles();
        server.stop();
        leader.publish(3, 2, "b.example.net");
        runCycles();
        assertThat(follower.target()).contains("a.example.net");
        server.boot();
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            runCycles();
            return follower.target().contains("b.example.net");
        });
    }

    private void change(String statement) throws SQLException {
        try (Connection connection = server.connect(database);
                Statement sql = connection.createStatement()) {
            assertThat(sql.executeUpdate(statement)).isEqualTo(1);
        }
    }

    private String row() throws SQLException {
        try (Connection connection = server.connect(database);
                Statement sql = connection.createStatement();
                ResultSet row = sql.executeQuery("SELECT revision || ' ' || body FROM zone_copy")) {
            assertThat(row.next()).isTrue();
            return row.getString(1);
        }
    }

    /** Another name that belongs to the same part of the zone. */
    private static SteeredName otherNameInSamePart() {
        return IntStream.range(0, 1_000)
                .mapToObj(i -> SteeredName.of("n" + i + ".here.example"))
                .filter(name -> shard(name) == shard(WWW))
                .findFirst()
                .orElseThrow();
    }

    private static int shard(SteeredName name) {
        return ZoneParts.of(new ZoneRecordSet(name, 0, 0, Optional.empty()));
    }

    @Test
    void records_that_a_full_disk_refuses_are_served_and_the_problem_is_reported() throws IOException {
        follower.fillDisk();
        leader.publish(3, 1, "a.example.net");
        runCycles();
        assertThat(follower.target()).contains("a.example.net");
        assertThat(follower.zone().trouble().orElseThrow()).contains("TRIMTAB_STATE");
        assertThat(follower.troubles().count(ZoneSyncErrors.Kind.DISK)).isPositive();
        follower.freeDisk();
        leader.publish(3, 2, "b.example.net");
        runCycles();
        assertThat(follower.target()).contains("b.example.net");
        assertThat(follower.zone().trouble()).isEmpty();
    }

    @Test
    void a_controller_that_could_not_store_newer_records_does_not_overwrite_them() throws IOException {
        SteeredName other = otherNameInSamePart();
        leader.publish(3, 1, "a.example.net");
        leader.publish(other, 3, 2, "c.example.net");
        runCycles();
        follower.publish(other, 3, 4, "d.example.net");
        follower.fillDisk();
        leader.publish(3, 3, "b.example.net");
        leader.share().runCycle();
        follower.share().runCycle();
        Controller newController = one("new");
        newController.share().runCycle();
        assertThat(newController.target()).contains("b.example.net");
        assertThat(newController.target(other)).contains("d.example.net");
        // Delete temporary files.
        follower.freeDisk();
        follower.publish(other, 3, 5, "d.example.net");
    }

    @Test
    void a_row_changed_by_a_foreign_writer_is_overwritten() throws Exception {
        leader.publish(3, 1, "a.example.net");
        runCycles();
        for (String revision : List.of("revision", "0", "-7", String.valueOf(Long.MAX_VALUE))) {
            change("UPDATE zone_copy SET body = 'bm90IG91cnM=', revision = " + revision);
            runCycles();
            Controller newController = one("new" + revision);
            newController.share().runCycle();
            assertThat(newController.target()).as("after revision %s", revision).contains("a.example.net");
        }
    }

    @Test
    void parts_of_another_version_are_neither_used_nor_overwritten() throws Exception {
        leader.publish(3, 1, "a.example.net");
        runCycles();
        String place = "zones\0" + OWNER + "\0" + ZoneParts.key(HERE, shard(WWW));
        byte[] later = mac.seal(place, "a format of later".getBytes(StandardCharsets.UTF_8));
        change("UPDATE zone_copy SET revision = revision + 1, body = '"
                + Base64.getEncoder().encodeToString(later) + "'");
        String before = row();
        leader.publish(3, 2, "b.example.net");
        runCycles();
        assertThat(row()).isEqualTo(before);
        assertThat(follower.troubles().count(ZoneSyncErrors.Kind.OTHER_VERSION)).isPositive();
        assertThat(follower.troubles().count(ZoneSyncErrors.Kind.FORGED)).isZero();
        assertThat(follower.target()).contains("a.example.net");
    }

    @Test
    void an_error_in_one_cycle_does_not_end_the_task() throws IOException {
        leader.publish(3, 1, "a.example.net");
        leader.share().runCycle();
        AtomicInteger calls = new AtomicInteger();
        zonesOf = zones -> {
            if (calls.incrementAndGet() == 1) {
                throw new StackOverflowError("in the first turn");
            }
            return zones;
        };
        Controller troubled = one("troubled");
        troubled.share().start();
        try {
            await().atMost(Duration.ofMinutes(1)).until(() -> troubled.target().contains("a.example.net"));
        } finally {
            troubled.share().close();
        }
        assertThat(calls).hasValueGreaterThan(1);
        assertThat(troubled.troubles().count(ZoneSyncErrors.Kind.FAILED)).isEqualTo(1);
    }

    @Test
    void a_broken_table_does_not_mark_the_store_as_unavailable() throws Exception {
        leader.publish(3, 1, "a.example.net");
        runCycles();
        try (Connection connection = server.connect(database);
                Statement sql = connection.createStatement()) {
            sql.execute("ALTER TABLE zone_copy RENAME TO moved");
        }
        runCycles();
        assertThat(leader.troubles().sentences()).singleElement().asString().contains("zone_copy");
        assertThat(stores).allSatisfy(store -> assertThat(store.state().up()).isTrue());
        assertThat(stores).allSatisfy(store -> assertThat(store.failures()).isZero());
        try (Connection connection = server.connect(database);
                Statement sql = connection.createStatement()) {
            sql.execute("ALTER TABLE moved RENAME TO zone_copy");
            // The table can be read but not written.
            sql.execute("ALTER TABLE zone_copy ADD CHECK (revision = 1) NOT VALID");
        }
        leader.publish(3, 2, "b.example.net");
        runCycles();
        assertThat(leader.troubles().sentences()).singleElement().asString().contains("zone_copy");
        assertThat(stores).allSatisfy(store -> assertThat(store.state().up()).isTrue());
        assertThat(stores).allSatisfy(store -> assertThat(store.failures()).isZero());
    }
}

package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.contract.InterventionStoreContract;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A primary with a synchronous standby; the controllers' address lists both. */
@Tag("services")
class PostgresFailoverIT {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    private final OpenStores stores = new OpenStores();
    private PostgresServer primary;
    private PostgresServer standby;
    private String database;
    private StoreAddress both;

    @TempDir
    Path folder;

    @TempDir
    Path otherFolder;

    @BeforeEach
    void start() {
        primary = PostgresServer.start();
        database = primary.newDatabase();
        standby = primary.standby();
        StoreAddress.Postgres one = primary.address(database);
        both = new StoreAddress.Postgres(
                List.of(
                        one.servers().getFirst(),
                        standby.address(database).servers().getFirst()),
                one.database(),
                one.user(),
                one.passwordFile(),
                Optional.empty());
    }

    @AfterEach
    void stop() {
        stores.close();
        standby.close();
        primary.close();
    }

    @Test
    void when_the_primary_dies_the_controllers_use_the_standby_and_lose_nothing() throws Exception {
        Store leader = stores.open(both, folder, "a", NOW);
        Store follower = stores.open(both, otherFolder, "b", NOW);
        leader.plans().putAll(3, plan(3, 1, "x"));
        leader.interventions().put(drain("drain-1"));

        primary.kill();
        standby.promote();
        eventually().until(() -> leader.state().up() && follower.state().up());

        assertThat(leader.plans().putAll(3, plan(3, 2, "y"))).isEmpty();
        follower.interventions().put(drain("drain-2"));
        eventually().untilAsserted(() -> {
            assertThat(follower.plans().all()).isEqualTo(plan(3, 2, "y"));
            assertThat(leader.interventions().all()).containsExactly(drain("drain-1"), drain("drain-2"));
        });
        // The standby had all data, so nothing had to be restored.
        assertThat(StoredAudit.read(both)).isEmpty();
    }

    @Test
    void a_commit_without_the_standby_is_not_acknowledged_whatever_the_roles_settings() throws Exception {
        try (Connection connection = primary.connect(database);
                Statement sql = connection.createStatement()) {
            sql.execute("ALTER ROLE " + PostgresServer.USER + " SET synchronous_commit = 'local'");
        }
        Store store = stores.open(both, folder, "a", NOW);
        store.interventions().put(drain("drain-1"));
        standby.freeze();
        try {
            assertThatThrownBy(() -> store.interventions().put(drain("drain-2")))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("may have been stored");
        } finally {
            standby.thaw();
        }
    }

    @Test
    void the_store_stays_unavailable_while_reads_work_but_commits_do_not() {
        Store store = stores.open(both, folder, "a", NOW);
        standby.freeze();
        try {
            assertThatThrownBy(() -> store.interventions().put(drain("drain-1")))
                    .isInstanceOf(StoreException.class);
            // The store's thread can read, but its write waits behind the drain's commit, which waits for the standby.
            eventually().until(() -> primary.hasLockWait() || stores.events.size() > 1);
            assertThat(stores.events).extracting(Event::type).containsExactly(Event.Type.STORE_LOST);
            assertThat(store.interventions().forSteering()).isEmpty();
        } finally {
            standby.thaw();
        }
        eventually().until(() -> store.state().up());
        store.interventions().put(drain("drain-2"));
    }

    private static SortedMap<SteeredName, Memory> plan(long fence, long sequence, String cdn) {
        return new TreeMap<>(Map.of(WWW, PlanStoreContract.memory(WWW, fence, sequence, cdn)));
    }

    private static Intervention.Drain drain(String id) {
        return InterventionStoreContract.drain(id, NOW.minusSeconds(60));
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(100));
    }
}

package dev.trimtab.store;

import static dev.trimtab.operations.contract.InterventionStoreContract.end;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.audit.AuditSelection;
import dev.trimtab.operations.contract.InterventionStoreContract;
import dev.trimtab.operations.port.InterventionStore.Durability;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL outages: killed, frozen, and unavailable when the controller starts. */
@Tag("services")
class PostgresOutageIT {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");
    private static PostgresServer server;

    private final OpenStores stores = new OpenStores();
    private final StoreAddress.Postgres address = PostgresStoreIT.freshDatabase(server);

    @TempDir
    Path folder;

    @TempDir
    Path otherFolder;

    @BeforeAll
    static void start() {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void restoreServer() {
        server.thaw();
        if (!server.answers()) {
            server.boot();
        }
        stores.close();
    }

    @Test
    void other_controllers_see_a_change_soon() {
        Store leader = stores.open(address, folder, "a", NOW);
        Store follower = stores.open(address, otherFolder, "b", NOW);
        leader.plans().putAll(3, www(3, 1, "x"));
        leader.interventions().put(drain("drain-1"));
        eventually().untilAsserted(() -> {
            assertThat(follower.plans().all()).isEqualTo(www(3, 1, "x"));
            assertThat(follower.plans().highestFence()).isEqualTo(3);
            assertThat(follower.interventions().all()).containsExactly(drain("drain-1"));
        });
        SortedMap<SteeredName, Memory> given = follower.plans().all();
        assertThat(follower.plans().all()).isSameAs(given);
        end(follower.interventions(), "drain-1", NOW);
        leader.plans().remove(3, WWW);
        eventually().untilAsserted(() -> {
            assertThat(follower.plans().all()).isEmpty();
            assertThat(leader.interventions().all()).singleElement().matches(one -> !one.activeAt(NOW));
        });
    }

    @Test
    void during_an_outage_reads_return_the_last_data_and_writes_fail_with_a_reason() {
        Store store = stores.open(address, folder, "a", NOW);
        store.plans().putAll(3, www(3, 1, "x"));
        store.interventions().put(drain("drain-1"));
        server.kill();
        assertThatThrownBy(() -> store.plans().putAll(3, www(3, 2, "y")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("PostgreSQL at 127.0.0.1:" + server.port())
                .hasMessageNotContaining(PostgresServer.PASSWORD);
        assertThat(store.state().up()).isFalse();
        assertThat(store.plans().all()).isEqualTo(www(3, 1, "x"));
        assertThat(store.interventions().all()).containsExactly(drain("drain-1"));
        assertThatThrownBy(() -> store.interventions().put(drain("drain-2"))).isInstanceOf(StoreException.class);
        assertThatThrownBy(() -> end(store.interventions(), "drain-1", NOW)).isInstanceOf(StoreException.class);
        assertThatThrownBy(() -> store.audit().append(entry("e-1"))).isInstanceOf(StoreException.class);
        assertThat(store.failures()).isGreaterThanOrEqualTo(4);

        server.boot();
        eventually().until(() -> store.state().up());
        assertThat(store.plans().putAll(3, www(3, 2, "y"))).isEmpty();
        assertThat(stores.open(address, otherFolder, "b", NOW).plans().all()).isEqualTo(www(3, 2, "y"));
        assertThat(stores.events.stream().map(Event::type))
                .contains(Event.Type.STORE_LOST, Event.Type.STORE_RESTORED)
                .filteredOn(Event.Type.STORE_LOST::equals)
                .hasSize(1);
    }

    @Test
    void only_one_call_waits_for_a_server_that_hangs() {
        Store store = stores.open(address, folder, "a", NOW);
        store.plans().putAll(3, www(3, 1, "x"));
        server.freeze();
        assertThatThrownBy(() -> store.plans().putAll(3, www(3, 2, "y"))).isInstanceOf(StoreException.class);
        assertThat(store.state().up()).isFalse();
        // The store is known to be unavailable, so each call fails at once without contacting the server.
        for (int i = 0; i < 1_000; i++) {
            assertThatThrownBy(() -> store.plans().putAll(3, www(3, 2, "y")))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("since");
        }
        server.thaw();
        eventually().until(() -> store.state().up());
        assertThat(store.plans().putAll(3, www(3, 3, "z"))).isEmpty();
        assertThat(store.plans().all()).isEqualTo(www(3, 3, "z"));
    }

    @Test
    void a_controller_that_hangs_in_a_transaction_blocks_others_only_for_seconds() throws Exception {
        Store other = stores.open(address, folder, "a", NOW);
        CompletableFuture<Boolean> hangs = new CompletableFuture<>();
        CompletableFuture<Boolean> continues = new CompletableFuture<>();
        try (Database hanging = Database.of(address);
                ExecutorService thread = Executors.newSingleThreadExecutor()) {
            hanging.prepare();
            Future<Integer> done = thread.submit(() -> hanging.run(handle -> {
                SqlInterventions.touch(handle);
                hangs.complete(true);
                continues.join();
                return handle.createQuery("SELECT COUNT(*) FROM intervention")
                        .mapTo(Integer.class)
                        .one();
            }));
            try {
                hangs.join();
                eventually().until(() -> stored(other, drain("drain-1")));
            } finally {
                continues.complete(true);
            }
            assertThat(done.get())
                    .as("its transaction runs again and sees what others stored meanwhile")
                    .isEqualTo(1);
        }
    }

    @Test
    void a_locked_decision_table_does_not_prevent_storing_a_drain() throws Exception {
        stores.open(address, folder, "a", NOW);
        stores.close();
        try (Connection other = server.connect(server.url(address.database()));
                Statement sql = other.createStatement()) {
            other.setAutoCommit(false);
            sql.execute("LOCK TABLE decision IN ACCESS EXCLUSIVE MODE");
            Store store = stores.open(address, folder, "a", NOW);
            // The store's thread waits for the lock, first to prune and then to insert; the audit shows when each
            // attempt has ended.
            eventually().until(server::hasLockWait);
            recordLeadership(store, 1);
            store.listener().accept(Event.of(Event.Type.DECISION_MADE, NOW, WWW, "stays"));
            eventually().until(server::hasLockWait);
            recordLeadership(store, 2);
            assertThatThrownBy(() -> store.decisions().of(WWW, 1)).isInstanceOf(StoreException.class);
            assertThat(stores.events).extracting(Event::type).doesNotContain(Event.Type.STORE_LOST);
            store.interventions().put(drain("drain-1"));
            other.rollback();
            eventually().until(() -> !store.decisions().of(WWW, 1).isEmpty());
        }
    }

    private static void recordLeadership(Store store, long fence) {
        store.listener()
                .accept(Event.of(Event.Type.LEADERSHIP_GAINED, NOW, "leads").with("fence", fence));
        eventually()
                .until(() -> !store.audit()
                        .select(new AuditSelection(Set.of("fence " + fence), Optional.empty()), 1)
                        .isEmpty());
    }

    @Test
    void an_emergency_drain_applies_at_once_survives_a_restart_and_is_transferred_once() throws Exception {
        Store store = stores.open(address, folder, "a", NOW);
        server.kill();
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> !store.state().up());
        assertThat(store.audit().appendUrgently(entry("drain-1 start"))).isEqualTo(Durability.LOCAL);
        assertThat(store.interventions().putUrgently(drain("drain-1"))).isEqualTo(Durability.LOCAL);
        assertThat(store.interventions().putUrgently(drain("drain-2"))).isEqualTo(Durability.LOCAL);
        assertThat(end(store.interventions(), "drain-2", NOW)).isPresent();
        assertThat(store.interventions().all()).contains(drain("drain-1"));
        assertThat(store.interventions().durability("drain-1")).isEqualTo(Durability.LOCAL);
        stores.close();

        Store again = stores.open(address, folder, "a", NOW);
        assertThat(again.interventions().all()).contains(drain("drain-1"));
        assertThat(again.interventions().durability("drain-1")).isEqualTo(Durability.LOCAL);

        server.boot();
        eventually().until(() -> again.interventions().durability("drain-1") == Durability.STORE);
        assertThat(again.interventions().all()).extracting(Intervention::id).containsExactly("drain-1", "drain-2");
        Store other = stores.open(address, otherFolder, "b", NOW);
        assertThat(other.interventions().all())
                .containsExactly(drain("drain-1"), drain("drain-2").endedAt(NOW));
        assertThat(StoredAudit.read(address).get("a"))
                .extracting(AuditLink::entry)
                .containsExactly(entry("drain-1 start"));
    }

    @Test
    void transferring_the_same_journal_twice_changes_nothing() throws Exception {
        Path journal = folder.resolve("store-journal");
        LocalJournal left = new LocalJournal(journal);
        left.audit(entry("drain-1 start"));
        left.put(drain("drain-1"));
        byte[] lines = Files.readAllBytes(journal);
        Store first = stores.open(address, folder, "a", NOW);
        eventually().until(() -> first.interventions().durability("drain-1") == Durability.STORE);
        end(first.interventions(), "drain-1", NOW);
        stores.close();
        assertThat(Files.size(journal)).isZero();

        Files.write(journal, lines);
        Store second = stores.open(address, folder, "a", NOW);
        eventually().until(() -> Files.size(journal) == 0);
        // The store is read again a moment after the journal's transfer.
        eventually()
                .until(() -> second.interventions()
                        .all()
                        .equals(List.of(drain("drain-1").endedAt(NOW))));
        assertThat(StoredAudit.read(address).get("a")).hasSize(1);
    }

    @Test
    void an_incomplete_last_journal_line_is_dropped_and_a_damaged_line_prevents_the_start() throws Exception {
        Path journal = folder.resolve("store-journal");
        LocalJournal left = new LocalJournal(journal);
        left.put(drain("drain-1"));
        Files.writeString(journal, "0123456789abcdef {\"do\":\"pu", StandardOpenOption.APPEND);
        assertThat(new LocalJournal(journal).interventions()).containsExactly(drain("drain-1"));
        String text = Files.readString(journal);
        Files.writeString(journal, text.replace("drain-1", "drain-9"));
        assertThatThrownBy(() -> stores.open(address, folder, "a", NOW))
                .isInstanceOf(UnreadableStateException.class)
                .hasMessageContaining("store-journal")
                .hasMessageContaining("damaged");
    }

    @Test
    void a_controller_that_starts_during_an_outage_uses_its_local_copy() {
        Store before = stores.open(address, folder, "a", NOW);
        before.plans().putAll(3, www(3, 1, "x"));
        before.interventions().put(drain("drain-1"));
        eventually()
                .until(() -> Files.exists(folder.resolve("last-plans.json"))
                        && new LocalPlanCopy(folder.resolve("last-plans.json"))
                                .read()
                                .filter(copy -> copy.interventions().size() == 1)
                                .isPresent());
        stores.close();
        server.kill();

        Store store = stores.open(address, folder, "a", NOW);
        assertThat(store.plans().all()).isEqualTo(www(3, 1, "x"));
        assertThat(store.plans().highestFence()).isEqualTo(3);
        assertThat(store.interventions().all()).containsExactly(drain("drain-1"));
        assertThat(store.state().up()).isFalse();
        // The copy may be outdated, so returns are blocked.
        assertThat(store.interventions().forSteering())
                .satisfiesExactly(
                        one -> assertThat(one).isEqualTo(drain("drain-1")), PostgresOutageIT::assertBlocksReturns);
        server.boot();
        eventually().until(() -> store.state().up());
        assertThat(store.interventions().forSteering()).containsExactly(drain("drain-1"));
        assertThat(store.plans().putAll(4, www(4, 1, "y"))).isEmpty();
    }

    @Test
    void while_the_store_cannot_be_read_returns_are_blocked() {
        Store store = stores.open(address, folder, "a", NOW);
        assertThat(store.interventions().forSteering()).isEmpty();
        server.kill();
        eventually().until(() -> !store.interventions().forSteering().isEmpty());
        List<Intervention> held = store.interventions().forSteering();
        assertThat(held).singleElement().satisfies(PostgresOutageIT::assertBlocksReturns);
        // No operator created this freeze, so it is not listed among those that can be ended.
        assertThat(store.interventions().all()).isEmpty();
        server.boot();
        eventually().until(() -> store.interventions().forSteering().isEmpty());
    }

    private static void assertBlocksReturns(Intervention one) {
        assertThat(one).isInstanceOfSatisfying(Intervention.Freeze.class, freeze -> {
            assertThat(freeze.scope()).isEqualTo(Intervention.Freeze.Scope.RETURNS);
            assertThat(freeze.concerns(WWW)).isTrue();
            assertThat(freeze.activeAt(NOW)).isTrue();
            assertThat(freeze.claim().reason()).contains("cannot be read: there may be unknown drains or pins");
        });
    }

    @Test
    void without_a_local_copy_everything_is_frozen_until_the_store_has_been_read() {
        server.kill();
        Store store = stores.open(address, folder, "a", NOW);
        assertThat(store.plans().all()).isEmpty();
        assertThat(store.interventions().forSteering())
                .singleElement()
                .isInstanceOfSatisfying(Intervention.Freeze.class, freeze -> {
                    assertThat(freeze.scope()).isEqualTo(Intervention.Freeze.Scope.EVERYTHING);
                    assertThat(freeze.activeAt(NOW)).isTrue();
                    assertThat(freeze.claim().reason()).contains("has not been read since the start");
                });
        server.boot();
        eventually().until(() -> store.interventions().forSteering().isEmpty());
    }

    private static boolean stored(Store store, Intervention.Drain drain) {
        try {
            store.interventions().put(drain);
            return true;
        } catch (StoreException notNow) {
            return false;
        }
    }

    private static SortedMap<SteeredName, Memory> www(long fence, long sequence, String cdn) {
        return new TreeMap<>(Map.of(WWW, PlanStoreContract.memory(WWW, fence, sequence, cdn)));
    }

    private static Intervention.Drain drain(String id) {
        return InterventionStoreContract.drain(id, NOW.minusSeconds(60));
    }

    private static AuditEntry entry(String id) {
        return new AuditEntry(id, NOW, "ops", "drain.start", "drain-1", "because");
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(100));
    }
}

package dev.trimtab.store;

import static dev.trimtab.operations.contract.InterventionStoreContract.end;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.contract.InterventionStoreContract;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL loses recent changes, because a lagging standby was promoted or an old disk snapshot was restored. */
@Tag("services")
class PostgresDataLossIT {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final SteeredName API = SteeredName.of("api.steer.example.com");
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    private final OpenStores stores = new OpenStores();
    private PostgresServer server;
    private StoreAddress address;

    @TempDir
    Path folder;

    @TempDir
    Path otherFolder;

    @TempDir
    Path newFolder;

    @BeforeEach
    void start() {
        server = PostgresServer.start();
        address = PostgresStoreIT.freshDatabase(server);
    }

    @AfterEach
    void stop() {
        stores.close();
        server.close();
    }

    @Test
    void controllers_restore_lost_changes_and_new_ones_are_accepted_at_once() throws Exception {
        Store leader = stores.open(address, folder, "a", NOW);
        Store follower = stores.open(address, otherFolder, "b", NOW);
        leader.interventions().put(drain("drain-1"));
        leader.plans().putAll(3, plan(WWW, 3, 1, "x"));
        leader.plans().putAll(3, plan(API, 3, 2, "x"));
        Path before = server.snapshot();
        retry(() -> leader.plans().putAll(4, plan(WWW, 4, 1, "y")));
        retry(() -> end(leader.interventions(), "drain-1", NOW));
        retry(() -> leader.interventions().put(drain("drain-2")));
        retry(() -> leader.interventions().put(drain("drain-3")));
        eventually().until(() -> follower.interventions().all().size() == 3);

        server.restore(before);
        eventually().until(() -> leader.state().up() && follower.state().up());
        retry(() -> follower.interventions().put(drain("drain-4")));

        // A new controller that knows only what is in the store.
        Store fresh = stores.open(address, newFolder, "c", NOW);
        SortedMap<SteeredName, Memory> plans = plan(WWW, 4, 1, "y");
        plans.putAll(plan(API, 3, 2, "x"));
        for (Store store : new Store[] {leader, follower, fresh}) {
            eventually().untilAsserted(() -> {
                assertThat(store.interventions().all())
                        .containsExactlyInAnyOrder(
                                drain("drain-1").endedAt(NOW), drain("drain-2"), drain("drain-3"), drain("drain-4"));
                assertThat(store.plans().all()).isEqualTo(plans);
                assertThat(store.plans().highestFence()).isEqualTo(4);
            });
        }
        assertThat(leader.plans().putAll(4, plan(WWW, 4, 2, "z"))).isEmpty();
        assertThat(leader.plans().all()).containsEntry(WWW, plan(WWW, 4, 2, "z").get(WWW));
        assertThat(StoredAudit.read(address).values())
                .anySatisfy(chain -> assertThat(chain)
                        .extracting(link -> link.entry().action())
                        .contains("store.completed"));
        assertThat(AuditLink.flaws(StoredAudit.read(address))).isEmpty();
    }

    private static SortedMap<SteeredName, Memory> plan(SteeredName name, long fence, long sequence, String cdn) {
        return new TreeMap<>(Map.of(name, PlanStoreContract.memory(name, fence, sequence, cdn)));
    }

    private static Intervention.Drain drain(String id) {
        return InterventionStoreContract.drain(id, NOW.minusSeconds(60));
    }

    /** Retries a write: after a restart of the server, a pooled connection may be closed and has to be replaced. */
    private static void retry(ThrowingRunnable write) {
        eventually().ignoreExceptionsInstanceOf(StoreException.class).untilAsserted(write);
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(100));
    }
}

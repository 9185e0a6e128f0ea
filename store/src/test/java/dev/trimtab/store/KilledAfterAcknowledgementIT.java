package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.PlanStore.Memory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Acknowledged data survives when the process is killed in the middle of its work, several times. The last two tests
 * check the settings that also protect it when the machine loses power.
 */
@Tag("services")
class KilledAfterAcknowledgementIT {
    private static final int KILLS = 5;
    private static final int LINES = 80;

    private static PostgresServer server;

    @TempDir
    Path folder;

    @BeforeAll
    static void startServer() {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @Test
    void the_embedded_store_keeps_every_acknowledged_plan_and_drain() throws Exception {
        assertKeepsAcknowledgedData(new StoreAddress.Embedded(folder.resolve("trimtab.db")));
    }

    @Test
    void postgresql_keeps_every_acknowledged_plan_and_drain() throws Exception {
        assertKeepsAcknowledgedData(PostgresStoreIT.freshDatabase(server));
    }

    private void assertKeepsAcknowledgedData(StoreAddress address) throws Exception {
        Set<String> drains = new HashSet<>();
        List<Long> plans = new ArrayList<>();
        long next = 1;
        for (int kill = 0; kill < KILLS; kill++) {
            List<String> output = ChildJvm.killAfter(ChildJvm.start("", folder, next, address), LINES + kill);
            assertThat(output).hasSizeGreaterThanOrEqualTo(LINES).noneMatch(line -> line.startsWith("refused"));
            for (String line : output) {
                String number = line.substring(line.indexOf(' ') + 1);
                if (line.startsWith("drain")) {
                    drains.add("drain-" + number);
                } else {
                    plans.add(Long.parseLong(number));
                    // The write that was in progress when the process was killed may be stored or not.
                    next = Long.parseLong(number) + 2;
                }
            }
            try (Store store = Store.open(address, folder, "reader", () -> StoringProcess.NOW, event -> {})) {
                assertThat(store.interventions().all())
                        .extracting(Intervention::id)
                        .containsAll(drains);
                SortedMap<SteeredName, Memory> all = store.plans().all();
                for (long plan : plans) {
                    assertThat(all.get(StoringProcess.name(plan)).generation().sequence())
                            .isGreaterThanOrEqualTo(plan);
                }
            }
        }
        assertThat(drains).hasSizeGreaterThanOrEqualTo(KILLS * LINES / 2 - KILLS);
    }

    @Test
    void the_embedded_store_syncs_before_a_commit_returns() {
        try (SqliteDatabase database = new SqliteDatabase(new StoreAddress.Embedded(folder.resolve("trimtab.db")))) {
            database.prepare();
            String settings = database.run(handle -> List.of("journal_mode", "synchronous").stream()
                    .map(pragma -> handle.createQuery("PRAGMA " + pragma)
                            .mapTo(String.class)
                            .one())
                    .collect(Collectors.joining(" ")));
            // 2 is FULL: https://www.sqlite.org/pragma.html#pragma_synchronous
            assertThat(settings).isEqualTo("wal 2");
        }
    }

    @Test
    void postgresql_syncs_before_a_commit_returns_even_if_the_server_disables_it() throws Exception {
        StoreAddress.Postgres address = PostgresStoreIT.freshDatabase(server);
        try (var connection = server.connect(server.url(address.database()));
                var sql = connection.createStatement()) {
            sql.execute("ALTER DATABASE " + address.database() + " SET synchronous_commit = off");
        }
        try (PostgresDatabase database = new PostgresDatabase(address)) {
            database.prepare();
            assertThat(database.<String>run(handle -> handle.createQuery("SHOW synchronous_commit")
                            .mapTo(String.class)
                            .one()))
                    .isEqualTo("on");
        }
    }
}

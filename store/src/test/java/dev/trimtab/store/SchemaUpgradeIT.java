package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.core.records.Generation;
import dev.trimtab.operations.audit.AuditLink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/**
 * Stores of every released schema can be opened with all their data. When you add a migration, add a store of the
 * previous schema to {@code released/} and its version to the tests here.
 */
@Tag("services")
class SchemaUpgradeIT {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final Instant NOW = Instant.parse("2026-11-25T10:30:00Z");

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

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3", "4", "5", "6", "7", "8", "9"})
    void sqlite_from_every_schema(String version) throws Exception {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + folder.resolve("trimtab.db"));
        fill(source, version);
        assertContent(new StoreAddress.Embedded(folder.resolve("trimtab.db")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3", "4", "5", "6", "7", "8", "9"})
    void postgresql_from_every_schema(String version) throws Exception {
        StoreAddress.Postgres address = PostgresStoreIT.freshDatabase(server);
        fill(new PostgresConnections(address), version);
        assertContent(address);
    }

    private static void fill(DataSource source, String version) throws SQLException, IOException {
        String dialect = source instanceof SQLiteDataSource ? "db/sqlite" : "db/postgresql";
        Flyway.configure()
                .dataSource(source)
                .locations("db/migration", dialect)
                .target(version)
                .load()
                .migrate();
        String statements;
        try (var resource = SchemaUpgradeIT.class.getResourceAsStream("/released/v" + version + ".sql")) {
            statements = new String(resource.readAllBytes(), StandardCharsets.UTF_8);
        }
        try (Connection connection = source.getConnection();
                Statement sql = connection.createStatement()) {
            for (String line : statements.split("\n", -1)) {
                if (!line.isBlank() && !line.startsWith("--")) {
                    assertThat(sql.executeUpdate(line)).isEqualTo(1);
                }
            }
        }
    }

    private void assertContent(StoreAddress address) throws IOException {
        try (Store store = Store.open(address, folder, "reader", () -> NOW, event -> {})) {
            assertThat(store.plans().highestFence()).isEqualTo(5);
            assertThat(store.plans().all()).containsOnlyKeys(WWW);
            Memory memory = store.plans().all().get(WWW);
            assertThat(memory.generation()).isEqualTo(new Generation(5, 7));
            assertThat(memory.publication()
                            .orElseThrow()
                            .plan()
                            .in(RegionId.DEFAULT)
                            .of(new CdnId("east")))
                    .isEqualTo(10_000);
            assertThat(memory.targetStates()
                            .of(RegionId.DEFAULT, new CdnId("west"))
                            .state())
                    .isInstanceOf(TargetState.Out.class);
            assertThat(store.isNew(new TargetId(WWW, new CdnId("west"))))
                    .as("the version before the upgrade knew it")
                    .isFalse();
            assertThat(store.isNew(new TargetId(WWW, new CdnId("later")))).isTrue();
            assertThat(store.interventions().all()).singleElement().satisfies(one -> {
                assertThat(one.id()).isEqualTo("drain-1");
                assertThat(one.activeAt(NOW)).isTrue();
            });
            assertThat(store.decisions().of(WWW, 10))
                    .extracting(Decisions.Entry::sentence)
                    .containsExactly("west is out");
            assertThat(StoredAudit.read(address).get("ctl-1")).hasSize(1);
            assertThat(AuditLink.flaws(StoredAudit.read(address))).isEmpty();
        }
    }
}

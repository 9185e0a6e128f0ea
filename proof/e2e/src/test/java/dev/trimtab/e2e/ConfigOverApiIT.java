package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.config.SpecReader;
import dev.trimtab.store.Configurations;
import dev.trimtab.store.Store;
import dev.trimtab.store.StoreAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies configurations through the API. They are active at once, and survive restarts without the configuration file. */
@Tag("operators")
class ConfigOverApiIT {
    private static final String ADMIN = "the-token-of-the-config-admin";

    @TempDir
    Path folder;

    @Test
    void an_applied_configuration_is_active_also_after_a_restart_without_the_file() throws Exception {
        try (SmallFleet fleet = new SmallFleet(folder, 1, 1, 3, "-Xmx160m")) {
            configureOverApi(fleet);
            fleet.start(0);
            fleet.watch();
            fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));

            String next = fleet.configuration().text() + "# another one\n";

            String request = request(next, 0);
            assertThat(fleet.post(0, "/v1/config/revisions", request)
                            .path("code")
                            .asText())
                    .as("an operator's token")
                    .isEqualTo("forbidden");
            assertThat(fleet.post(0, "/v1/config/revisions", request, ADMIN)
                            .path("id")
                            .asText())
                    .isEqualTo("1");

            String digest = SpecReader.digest(next.getBytes(StandardCharsets.UTF_8));
            fleet.await("it to be active", () -> digest(fleet).equals(digest));
            fleet.kill(0);
            Files.delete(folder.resolve("trimtab.yaml"));
            fleet.start(0);
            fleet.await("it to be active again", () -> digest(fleet).equals(digest));
        }
    }

    @Test
    void a_damaged_configuration_is_reported_once_and_can_be_replaced() throws Exception {
        try (SmallFleet fleet = new SmallFleet(folder, 1, 1, 3, "-Xmx160m")) {
            storeDamagedConfiguration(fleet.state(0));
            configureOverApi(fleet);
            fleet.start(0);
            fleet.watch();

            fleet.await(
                    "the damage to be reported",
                    () -> fleet.get(0, "/readyz")
                            .contains("the checksum of revision 1 of the configuration does not" + " match"));
            assertThat(fleet.json(0, "/readyz").path("ready").asBoolean()).isFalse();
            assertThat(fleet.json(0, "/v1/config").at("/newest/trouble").asText())
                    .contains("trimtab config apply");

            String text = fleet.configuration().text();
            assertThat(fleet.post(0, "/v1/config/revisions", request(text, 1), ADMIN)
                            .path("id")
                            .asText())
                    .isEqualTo("2");
            fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
            assertThat(fleet.get(0, "/readyz")).doesNotContain("revision 1");
            assertThat(fleet.controller(0).output()).containsOnlyOnce("of the configuration does not match");
        }
    }

    /** Creates a store whose only configuration does not match its checksum. */
    private static void storeDamagedConfiguration(Path state) throws SQLException {
        Path file = state.resolve("trimtab.db");
        try (Store store = Store.open(
                new StoreAddress.Embedded(file), state, SmallFleet.identity(0), InstantSource.system(), event -> {})) {
            store.configurations().put(new Configurations.Revision(1, Instant.now(), "ops", "a test", "as applied"));
        }
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement sql = connection.createStatement()) {
            sql.execute("UPDATE configuration SET body = 'as changed'");
        }
    }

    private void configureOverApi(SmallFleet fleet) throws IOException {
        Path tokens = Files.writeString(
                folder.resolve("tokens"),
                "admin config-admin " + SpecReader.digest(ADMIN.getBytes(StandardCharsets.UTF_8)) + "\n");
        fleet.variable("TRIMTAB_CONFIG_FROM", "api");
        fleet.variable("TRIMTAB_API_TOKENS_FILE", tokens.toString());
    }

    private static String request(String text, int expected) {
        return new ObjectMapper()
                .createObjectNode()
                .put("text", text)
                .put("reason", "a test")
                .put("expectRevision", expected)
                .toString();
    }

    private static String digest(SmallFleet fleet) {
        return fleet.json(0, "/v1/config").path("digest").asText();
    }
}

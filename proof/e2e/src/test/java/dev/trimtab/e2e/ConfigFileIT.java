package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits, truncates and replaces the configuration file of a running controller. */
@Tag("operators")
class ConfigFileIT {
    @TempDir
    Path folder;

    /** A configuration with five names, in a form that stays valid when it is truncated between two names. */
    private String configurationWithFiveNames(SmallFleet fleet) {
        String text = fleet.configuration().text();
        StringBuilder configuration = new StringBuilder(text.substring(0, text.indexOf("names:\n")) + "names:\n");
        for (int i = 0; i < 5; i++) {
            configuration.append("""
                      - name: n%d.here.example
                        hosts: [www%d.example.com]
                        type: CNAME
                        probes: [home]
                        targets:
                          - { cdn: edge-a, address: edge-a.example.net, weight: 50 }
                          - { cdn: edge-b, address: edge-b.example.net, weight: 50 }
                    """.formatted(i, i));
        }
        return configuration.toString();
    }

    @Test
    void a_truncated_file_waits_for_confirmation_and_a_replaced_file_is_applied_at_once() throws Exception {
        try (SmallFleet fleet = new SmallFleet(folder, 1, 5, 3, "-Xmx160m")) {
            Path file = folder.resolve("trimtab.yaml");
            String complete = configurationWithFiveNames(fleet);
            Files.writeString(file, complete);
            fleet.start(0);
            fleet.watch();
            fleet.await("both edges to be served", () -> serve(fleet, SmallFleet.EDGE_A, SmallFleet.EDGE_B));

            truncate(file, complete, "      - { cdn: edge-b, address");
            fleet.await(
                    "the edit to wait for confirmation", () -> waiting(fleet).isObject());

            // Enough time for a change of the remaining names.
            Set<String> rounds = new HashSet<>();
            fleet.await("many more rounds", () -> {
                rounds.add(fleet.json(0, "/v1/overview").path("asOf").asText());
                return rounds.size() > 30;
            });
            assertThat(serve(fleet, SmallFleet.EDGE_A, SmallFleet.EDGE_B)).isTrue();
            assertThat(fleet.status(0)).contains("edited in place", "n1.here.example", "trimtab config accept");
            assertThat(fleet.get(0, "/v1/events")).contains("config.waiting", "\"severity\":\"alarm\"");

            fleet.kill(0);
            fleet.start(0);
            fleet.await(
                    "the edit to wait for confirmation after a restart",
                    () -> waiting(fleet).isObject());
            fleet.await("the controller to lead again", () -> fleet.leads(0));
            assertThat(serve(fleet, SmallFleet.EDGE_A, SmallFleet.EDGE_B)).isTrue();

            String older = waiting(fleet).path("digest").asText();
            truncate(file, complete, "  - name: n3");
            fleet.await(
                    "the next edit to wait for confirmation",
                    () -> !waiting(fleet).path("digest").asText().equals(older));
            assertThat(fleet.trimtab(0, "config", "accept", older)).contains("the file has changed since");
            assertThat(fleet.json(0, "/v1/names").path("items")).hasSize(5);

            replace(complete + "# as it was\n");
            fleet.await("no edit to wait", () -> waiting(fleet).isMissingNode());
            replace(complete.substring(0, complete.indexOf("  - name: n3")));
            fleet.await(
                    "the replaced file to be applied",
                    () -> fleet.json(0, "/v1/names").path("items").size() == 3);

            truncate(file, complete, "  - name: n2");
            fleet.await(
                    "the last edit to wait for confirmation",
                    () -> waiting(fleet).isObject());
            assertThat(fleet.trimtab(0, "config", "accept")).contains("is active", "n2.here.example");
            fleet.await(
                    "the accepted edit to be applied",
                    () -> fleet.json(0, "/v1/names").path("items").size() == 2);
        }
    }

    @Test
    void status_shows_the_invalid_line_and_the_configuration_that_stays_active() throws Exception {
        try (SmallFleet fleet = new SmallFleet(folder, 1, 1, 3, "-Xmx160m")) {
            fleet.start(0);
            fleet.await(
                    "the first round",
                    () -> fleet.json(0, "/readyz").path("ready").asBoolean());
            String text = fleet.configuration().text();
            String edge = "{ name: edge-a, kind: edge }";
            long line = text.substring(0, text.indexOf(edge)).lines().count();
            String message =
                    "rejected, and the one of \\d\\d:\\d\\d stays in force: line " + line + ", cdns\\[0]\\.kind: ";

            Files.writeString(folder.resolve("trimtab.yaml"), text.replace(edge, "{ name: edge-a, kind: pigeon }"));
            fleet.await("status to report it", () -> fleet.status(0).contains("rejected, and the one of"));
            assertThat(fleet.status(0)).containsPattern(message);
            fleet.kill(0);
            fleet.start(0);
            fleet.await(
                    "the first round",
                    () -> fleet.json(0, "/readyz").path("ready").asBoolean());
            assertThat(fleet.status(0)).containsPattern(message);
        }
    }

    private static boolean serve(SmallFleet fleet, String... edges) {
        return fleet.serves(0, edges);
    }

    private static JsonNode waiting(SmallFleet fleet) {
        return fleet.json(0, "/v1/config").path("waiting");
    }

    /** Truncates the file in place, like an interrupted copy. */
    private static void truncate(Path file, String complete, String before) throws IOException {
        Files.writeString(file, complete.substring(0, complete.indexOf(before)));
    }

    private void replace(String text) throws IOException {
        Path next = Files.writeString(folder.resolve("trimtab.yaml.new"), text);
        Files.move(next, folder.resolve("trimtab.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }
}

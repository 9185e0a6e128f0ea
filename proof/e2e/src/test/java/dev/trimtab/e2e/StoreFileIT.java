package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deletes, truncates and backs up the store file of a running controller. Acknowledged interventions are never lost. */
@Tag("operators")
class StoreFileIT {
    private static final List<String> FILES = List.of("trimtab.db", "trimtab.db-wal", "trimtab.db-shm");

    @TempDir
    Path folder;

    @Test
    void drains_survive_a_deleted_or_truncated_store_file() throws Exception {
        try (SmallFleet fleet = new SmallFleet(folder, 1, 1, 3, "-Xmx160m")) {
            fleet.start(0);
            fleet.watch();
            fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
            List<String> acknowledged = new ArrayList<>();
            acknowledged.add(startDrain(fleet));

            for (String file : FILES) {
                Files.delete(fleet.state(0).resolve(file));
            }
            acknowledged.add(startDrain(fleet));
            assertThat(fleet.get(0, "/v1/events")).contains("store.lost", "was deleted or replaced");
            assertKeptAfterRestart(fleet, acknowledged);

            truncate(fleet.state(0).resolve("trimtab.db"));
            acknowledged.add(startDrain(fleet));
            assertThat(fleet.get(0, "/v1/events")).contains("store.lost", "was truncated", "were restored by");
            assertKeptAfterRestart(fleet, acknowledged);
        }
    }

    /** Requests a drain until it is accepted, and returns its id. */
    private static String startDrain(SmallFleet fleet) {
        List<JsonNode> responses = new ArrayList<>();
        fleet.await("a drain to be accepted", () -> {
            JsonNode answer = drain(fleet);
            responses.add(answer);
            return !answer.path("id").asText().isEmpty();
        });
        assertThat(responses.getLast().path("durable").asText()).isEqualTo("store");
        return responses.getLast().path("id").asText();
    }

    private static JsonNode drain(SmallFleet fleet) {
        return fleet.post(
                0, "/v1/drains", "{\"cdn\":\"edge-a\",\"names\":[\"*\"],\"ttl\":\"1h\",\"reason\":\"a test\"}");
    }

    private static void assertKeptAfterRestart(SmallFleet fleet, List<String> acknowledged) {
        fleet.kill(0);
        fleet.start(0);
        fleet.await(
                "the first round", () -> fleet.json(0, "/readyz").path("ready").asBoolean());
        assertThat(fleet.json(0, "/v1/drains").path("items").findValuesAsText("id"))
                .containsAll(acknowledged);
        fleet.await("the drain to be active", () -> fleet.serves(0, SmallFleet.EDGE_B));
    }

    private static void truncate(Path file) throws IOException {
        try (FileChannel open = FileChannel.open(file, StandardOpenOption.WRITE)) {
            open.truncate(open.size() / 2);
        }
    }

    @Test
    void backups_succeed_during_constant_writes_without_blocking_them() throws Exception {
        try (SmallFleet fleet = new SmallFleet(folder, 1, 1, 3, "-Xmx160m");
                ExecutorService operators = Executors.newFixedThreadPool(2)) {
            fleet.start(0);
            fleet.await(
                    "the first round",
                    () -> fleet.json(0, "/readyz").path("ready").asBoolean());
            AtomicBoolean stopped = new AtomicBoolean();
            AtomicInteger accepted = new AtomicInteger();
            List<Future<String>> refused = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                refused.add(operators.submit(() -> {
                    while (!stopped.get()) {
                        JsonNode answer = drain(fleet);
                        if (answer.path("id").asText().isEmpty()) {
                            return answer.toString();
                        }
                        accepted.incrementAndGet();
                    }
                    return "";
                }));
            }
            try {
                for (int i = 0; i < 3; i++) {
                    int before = accepted.get();
                    fleet.await("more drains", () -> accepted.get() > before + 5);
                    assertThat(fleet.trimtab(
                                    0, "backup", folder.resolve("backup" + i).toString()))
                            .containsPattern("[1-9][0-9]* interventions");
                }
            } finally {
                stopped.set(true);
            }
            for (Future<String> refusal : refused) {
                assertThat(refusal.get()).isEmpty();
            }
        }
    }
}

package dev.trimtab.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a few rounds like {@code make chaos}. The documentation contains the results of long runs. */
@Timeout(value = 12, unit = TimeUnit.MINUTES)
@Tag("restarts")
class ChaosIT {
    private static final Path HOME = Path.of("..", "..").toAbsolutePath().normalize();

    @TempDir
    Path folder;

    /** The exit status, the last line and the whole output of a run. */
    private record Result(int status, JsonNode line, String output) {}

    @Test
    void five_rounds_violate_no_invariant() throws IOException, InterruptedException {
        // The first fault of a round depends on the seed: these five include faults of the leader, the store and the
        // network.
        Result result = chaos("rounds=5", "seed=4", "keep=" + folder.resolve("kept"));

        assertThat(result.line().path("violations").asInt(-1))
                .as(result.output())
                .isZero();
        assertThat(result.status()).isZero();
        assertThat(result.line().path("rounds").asInt()).isEqualTo(5);
        assertThat(result.line().path("faults").size()).isPositive();
        assertThat(result.line().path("writes").asInt()).isPositive();
        assertThat(result.line().path("acknowledged").asInt()).isPositive();
    }

    @Test
    void an_injected_fence_defect_is_found() throws IOException, InterruptedException {
        Path kept = folder.resolve("kept");

        // Seed 0 kills the leader.
        Result result = chaos("rounds=1", "seed=0", "faults=1", "plant=fence", "keep=" + kept);

        assertThat(result.status()).as(result.output()).isEqualTo(1);
        assertThat(result.line().path("laws").toString()).contains("one-writer-per-fence");
        assertThat(result.line().path("again").asText()).isEqualTo("make chaos ROUNDS=1 SEED=0 PLANT=fence");
        Path history = Path.of(result.line().path("history").asText()).resolve("history.jsonl");
        assertThat(history).startsWith(kept).isNotEmptyFile();
    }

    @Test
    void an_unknown_defect_is_rejected() throws IOException, InterruptedException {
        Result result = chaos("plant=tulips");

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.output()).contains("plant must be one of fence, lease, but is: tulips");
    }

    private Result chaos(String... arguments) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        List<String> command = new ArrayList<>(List.of(HOME.resolve("bin/chaos").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("CHAOS_CLASSPATH", System.getProperty("java.class.path"));
        Process process = builder.start();
        try {
            int status = process.waitFor();
            String all = Files.readString(output, StandardCharsets.UTF_8);
            List<String> lines =
                    all.lines().filter(line -> line.startsWith("{")).toList();
            return new Result(
                    status,
                    lines.isEmpty() ? new ObjectMapper().missingNode() : new ObjectMapper().readTree(lines.getLast()),
                    all);
        } finally {
            process.destroy();
        }
    }
}

package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.controller.http.Rounds;
import dev.trimtab.controller.http.RunningApi;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.zip.GZIPInputStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records from the real API and runs a backtest with the recording. */
@Tag("slow")
class RecordCommandIT {
    private static final List<String> VANTAGES = List.of("ams", "fra", "iad");

    @TempDir
    Path directory;

    private RunningApi api;
    private Path file;
    private long sequence;
    private final TreeMap<String, CheckTally> tallies = new TreeMap<>();

    @BeforeEach
    void start() throws Exception {
        api = new RunningApi(directory);
        file = directory.resolve("recording.gz");
    }

    @AfterEach
    void stop() {
        api.close();
    }

    /** A recorder that runs on its own thread. */
    private record Running(CompletableFuture<CommandResult> end, Thread thread) {
        CommandResult result() throws InterruptedException, ExecutionException {
            return end.get();
        }
    }

    @Test
    void a_recording_can_be_backtested() throws Exception {
        Running running = record("--for", "30d");
        Awaitility.await().until(() -> reported(NONE) && Files.exists(file));
        for (int second = 0; second < 120; second++) {
            report(second < 60 ? NONE : WEST);
        }
        // The last report sent is the last one recorded.
        Awaitility.await().until(() -> reported(WEST) && Files.size(file) > 2_000);
        running.thread().interrupt();
        CommandResult result = running.result();
        assertThat(result.exit()).as(result.err()).isEqualTo(130);
        assertThat(result.out()).contains("ended by interrupted");
        assertThat(lines(file).get(lines(file).size() - 1)).contains("\"why\":\"interrupted\"");

        CommandResult tested = cli("backtest", "--config", config("west").toString(), "--recorded", file.toString());
        assertThat(tested.exit()).as(tested.err()).isZero();
        assertThat(tested.out()).contains("| recorded |").contains("| config |").contains("estimated minutes");

        JsonNode json = new ObjectMapper()
                .readTree(cli(
                                "backtest",
                                "--config",
                                config("west").toString(),
                                "--candidate",
                                config("north").toString(),
                                "--recorded",
                                file.toString(),
                                "-o",
                                "json")
                        .out());
        assertThat(json.path("reports").asLong()).isGreaterThan(360);
        assertThat(json.path("configurations").path("config").path("verdicts").toString())
                .contains("west in default: ")
                .contains("UNHEALTHY");
        assertThat(json.path("notes").toString())
                .contains("candidate does not contain this check")
                .contains("west");
    }

    @Test
    void recording_stops_at_the_maximum_size_with_a_complete_file() throws Exception {
        Running running = record("--max-size", "16KiB");
        SplittableRandom noise = new SplittableRandom(5);
        Awaitility.await().pollInterval(Duration.ofMillis(10)).until(() -> {
            for (int i = 0; i < 200; i++) {
                report((vantage, cdn) -> noise.nextBoolean());
            }
            return running.end().isDone();
        });
        CommandResult result = running.result();

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).contains("ended by size");
        assertThat(Files.size(file)).isBetween(10_000L, 16L * 1024);
        assertThat(lines(file).get(lines(file).size() - 1)).contains("\"why\":\"size\"");
        assertThat(cli("backtest", "--config", config("west").toString(), "--recorded", file.toString())
                        .exit())
                .isZero();
    }

    @Test
    void recording_continues_with_the_next_controller_and_notes_a_gap() throws Exception {
        try (RunningApi second = new RunningApi(Files.createDirectory(directory.resolve("second")))) {
            CompletableFuture<CommandResult> end = new CompletableFuture<>();
            Thread thread = Thread.ofPlatform()
                    .start(() -> end.complete(cli(
                            "record",
                            "--out",
                            file.toString(),
                            "--server",
                            api.url + "," + second.url,
                            "--token-file",
                            api.tokenFile.toString())));
            Awaitility.await().until(() -> reported(NONE) && Files.exists(file));
            api.close();
            Awaitility.await().until(() -> {
                report(second, NONE);
                return Files.size(file) > 500;
            });
            thread.interrupt();
            assertThat(end.get().err()).contains("the connection was lost");
            assertThat(end.get().out()).contains("1 gaps");
        }
        assertThat(lines(file))
                .filteredOn(line -> line.startsWith("{\"t\":\"header\""))
                .hasSize(2);
        assertThat(lines(file)).anyMatch(line -> line.contains("the connection was lost"));
        CommandResult tested = cli("backtest", "--config", config("west").toString(), "--recorded", file.toString());
        assertThat(tested.exit()).as(tested.err()).isZero();
        assertThat(tested.out()).contains("note: an unknown number of reports are missing in the recording");
    }

    @Test
    void recording_stops_at_the_time_limit_also_without_reports() throws Exception {
        CommandResult result = record("--for", "300ms").result();

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).contains("0 reports").contains("ended by time");
        assertThat(lines(file).get(0)).startsWith("{\"t\":\"header\"").doesNotContain(RunningApi.TOKEN);
    }

    @Test
    void invalid_arguments_create_or_overwrite_no_file() throws Exception {
        Path wrong = Files.writeString(directory.resolve("wrong"), "not-the-token-at-all");
        CommandResult refused =
                cli("record", "--out", file.toString(), "--server", api.url, "--token-file", wrong.toString());
        assertThat(refused.exit()).isEqualTo(4);
        assertThat(record("--for", "soon").result().exit()).isEqualTo(2);
        assertThat(record("--max-size", "1KiB").result().exit()).isEqualTo(2);
        assertThat(record("--name", "nothing.example").result().exit()).isEqualTo(3);
        assertThat(file).doesNotExist();
        Files.writeString(file, "existing content");
        assertThat(record().result().exit()).isEqualTo(2);
        assertThat(file).hasContent("existing content");
    }

    @Test
    void a_full_disk_is_reported() throws Exception {
        CommandResult result = cli(all("record", "--out", "/dev/full", "--for", "300ms"));

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("/dev/full cannot be written").contains("is complete");
    }

    @Test
    void a_damaged_file_gives_exit_code_2_and_a_truncated_one_can_be_used() throws Exception {
        Running running = record("--for", "30d");
        Awaitility.await().until(() -> reported(NONE) && Files.exists(file) && Files.size(file) > 1_000);
        running.thread().interrupt();
        running.result();
        byte[] complete = Files.readAllBytes(file);
        String config = config("west").toString();

        Path cut = Files.write(directory.resolve("cut.gz"), Arrays.copyOf(complete, complete.length - 60));
        CommandResult truncated = cli("backtest", "--config", config, "--recorded", cut.toString());
        assertThat(truncated.exit()).as(truncated.err()).isZero();
        assertThat(truncated.err()).contains("incomplete last record");

        byte[] wrong = complete.clone();
        wrong[40] ^= 0x55;
        Path damaged = Files.write(directory.resolve("damaged.gz"), wrong);
        CommandResult bad = cli("backtest", "--config", config, "--recorded", damaged.toString());
        assertThat(bad.exit()).isEqualTo(2);
        assertThat(bad.err()).contains("damaged.gz: byte 0");

        assertThat(cli("backtest", "--config", config, "--recorded", "absent.gz")
                        .exit())
                .isEqualTo(2);
        Path other = Files.writeString(
                directory.resolve("other.yaml"),
                Files.readString(config("west")).replace("www.steer.example.com", "api.steer.example.com"));
        assertThat(cli("backtest", "--config", other.toString(), "--recorded", file.toString())
                        .err())
                .contains("contains none of the recorded names");
    }

    /** Whether an agent's probe of a CDN fails. */
    private interface Faults {
        boolean fail(String vantage, String cdn);
    }

    private static final Faults NONE = (vantage, cdn) -> false;
    private static final Faults WEST = (vantage, cdn) -> cdn.equals("west");

    private boolean reported(Faults faults) {
        report(faults);
        return true;
    }

    /** The reports of all agents for one second. */
    private void report(Faults faults) {
        report(api, faults);
    }

    private void report(RunningApi to, Faults faults) {
        sequence++;
        List<CheckId> checks = checks().stream().map(Check::id).toList();
        for (String vantage : VANTAGES) {
            List<Observation> lines = new ArrayList<>();
            for (CheckId check : checks) {
                String cdn = check.target().cdn().value();
                Outcome outcome =
                        faults.fail(vantage, cdn) ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass();
                ProbeResult result = new ProbeResult(
                        check, ProbeResult.Turn.INTERVAL, outcome, new PhaseDurations(0, 0, 0, 800, 900), "probed");
                CheckTally tally =
                        tallies.getOrDefault(vantage + cdn, CheckTally.EMPTY).next(result);
                tallies.put(vantage + cdn, tally);
                lines.add(new Observation(check, tally, Duration.ofMillis(20)));
            }
            VantageId id = new VantageId(vantage);
            to.reports.accepted(
                    new ReceivedReport(
                            new Report(id, 1, sequence, "list", lines, Report.Control.SEEN),
                            Rounds.NOW.plusSeconds(sequence)),
                    new Assignment("list", id, 0, 1, checks(), List.of()));
        }
    }

    private static List<Check> checks() {
        return List.of("east", "west").stream()
                .map(cdn -> Rounds.check(Rounds.WWW, cdn, Map.of()))
                .toList();
    }

    private Path config(String other) throws IOException {
        return Files.writeString(directory.resolve(other + ".yaml"), """
                apiVersion: trimtab.dev/v1
                kind: Config
                providers:
                  - { name: here, type: embedded, zone: steer.example.com, ns: [ns1.example.com] }
                cdns:
                  - { name: east, kind: edge }
                  - { name: %1$s, kind: edge }
                regions:
                  eu: { continents: [EU] }
                vantages:
                  - { name: ams, region: eu, network: AS64500 }
                  - { name: fra, region: eu, network: AS64501 }
                  - { name: iad, region: eu, network: AS64502 }
                probes:
                  page: { kind: application, request: { path: "/" }, assertions: [ { source: status, in: [200] } ] }
                names:
                  - name: www.steer.example.com
                    hosts: [www.example.com]
                    probes: [page]
                    quorum: { networks: 2, reporting: 2 }
                    detect: { interval: 1s, timeout: 1s, fall: 2, rise: 6 }
                    targets:
                      - { cdn: east, address: one.cdn.example, weight: 50 }
                      - { cdn: %1$s, address: other.cdn.example, weight: 50 }
                """.formatted(other));
    }

    private Running record(String... arguments) {
        List<String> all = new ArrayList<>(List.of("record", "--out", file.toString()));
        all.addAll(List.of(arguments));
        CompletableFuture<CommandResult> end = new CompletableFuture<>();
        String[] line = all(all.toArray(String[]::new));
        Thread thread = Thread.ofPlatform().start(() -> end.complete(cli(line)));
        return new Running(end, thread);
    }

    private String[] all(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--server", api.url, "--token-file", api.tokenFile.toString()));
        return all.toArray(String[]::new);
    }

    private static CommandResult cli(String... arguments) {
        return CommandResult.of(arguments);
    }

    private static List<String> lines(Path file) throws IOException {
        try (GZIPInputStream gzip = new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
            return new String(gzip.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }
}

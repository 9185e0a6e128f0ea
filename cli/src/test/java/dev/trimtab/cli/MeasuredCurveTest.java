package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays and what-if with the curve of resolvers that a live drill has measured. */
class MeasuredCurveTest {
    private static final String QUICK = """
            {"id": "drill-old", "requestedAt": "2026-10-01T10:00:00Z",
             "curve": [{"afterMs": 0, "following": 0, "asked": 4}, {"afterMs": 5000, "following": 4, "asked": 4}]}""";
    private static final String SLOW = """
            {"id": "drill-new", "requestedAt": "2026-11-01T10:00:00Z",
             "curve": [{"afterMs": 0, "following": 0, "asked": 0}, {"afterMs": 300000, "following": 2, "asked": 4},
                       {"afterMs": 900000, "following": 4, "asked": 4}]}""";
    private static final String WITHOUT = """
            {"id": "drill-shadow", "requestedAt": "2026-12-01T10:00:00Z", "curve": []}""";
    private static final String SAID =
            "resolvers follow as measured in drill run drill-new: 50 % after 5 min, 95 % after 15 min";

    @TempDir
    Path folder;

    private String file(String json) throws IOException {
        return Files.writeString(folder.resolve("drill.json"), json).toString();
    }

    private CommandResult replay(String json, String format) throws IOException {
        return CommandResult.of("replay", "gclb-2021-11-16", "--policy", "naive", "--drill", file(json), "-o", format);
    }

    @Test
    @Tag("slow")
    void a_replay_uses_the_newest_curve_and_says_so() throws IOException {
        String all = "{\"items\": [" + WITHOUT + "," + QUICK + "," + SLOW + "]}";

        JsonNode slow = new ObjectMapper().readTree(replay(all, "json").out());
        JsonNode quick = new ObjectMapper().readTree(replay(QUICK, "json").out());

        assertThat(slow.path("resolvers").asText()).isEqualTo(SAID);
        assertThat(slow.at("/score/badUserMinutes").asDouble())
                .isGreaterThan(quick.at("/score/badUserMinutes").asDouble());
        assertThat(replay(all, "text").out()).contains(SAID);
        assertThat(replay(all, "html").out()).contains(SAID);
    }

    @Test
    void what_if_says_how_long_moved_users_need() throws IOException {
        String config = Files.writeString(folder.resolve("trimtab.yaml"), """
                apiVersion: trimtab.dev/v1
                kind: Config
                providers: [{ name: here, type: embedded, zone: steer.example.com }]
                cdns: [{ name: east, kind: edge }, { name: west, kind: edge }]
                vantages:
                  - { name: ams, region: default, network: AS64500 }
                  - { name: fra, region: default, network: AS64501 }
                  - { name: iad, region: default, network: AS64502 }
                probes: { page: { kind: application, request: { path: / }, assertions: [{ source: status, in: [200] }] } }
                names:
                  - name: www.steer.example.com
                    probes: [page]
                    targets: [{ cdn: east, address: east.example.net, weight: 1 }, { cdn: west, address: west.example.net, weight: 1 }]
                """).toString();

        CommandResult result = CommandResult.of("whatif", "--config", config, "--drill", file(SLOW));

        assertThat(result.out().lines().filter(line -> line.contains(SAID)))
                .hasSize(2)
                .allMatch(line -> line.contains("users have moved after 15 min"));
        assertThat(CommandResult.of("whatif", "--config", config, "--drill", file(SLOW), "-o", "json")
                        .out())
                .containsPattern("\"settledAfterSeconds\" ?: ?900");
        assertThat(CommandResult.of("whatif", "--config", config).out()).doesNotContain("measured");
    }

    @Test
    void without_an_answer_of_the_controller_a_replay_says_so_and_keeps_its_estimate() throws IOException {
        Path token = Files.writeString(folder.resolve("token"), "0123456789abcdef");
        CommandResult alone = CommandResult.of("replay", "gclb-2021-11-16", "--policy", "naive");
        // A socket that is bound and does not listen refuses connections, and keeps its port from others.
        try (Socket refusing = new Socket()) {
            refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

            CommandResult result = CommandResult.of(
                    "replay",
                    "gclb-2021-11-16",
                    "--policy",
                    "naive",
                    "--server",
                    "http://127.0.0.1:" + refusing.getLocalPort(),
                    "--token-file",
                    token.toString());

            assertThat(result.err()).contains("without a measured curve", "no controller answered");
            assertThat(result.out()).isEqualTo(alone.out());
            assertThat(result.exit()).isEqualTo(alone.exit());
        }
        assertThat(alone.err()).isEmpty();
    }

    @Test
    void a_file_without_a_usable_curve_is_refused() throws IOException {
        for (String json : List.of(
                "",
                "id: yaml",
                WITHOUT,
                QUICK.replace("\"following\": 4", "\"following\": 1")
                        .replace("\"curve", "\"stage\": \"holding\", \"curve"),
                QUICK.replace("\"following\": 4", "\"following\": 5"),
                QUICK.replace("2026-10-01T10:00:00Z", "today"))) {
            CommandResult result = replay(json, "text");

            assertThat(result.exit()).as(json).isEqualTo(2);
            assertThat(result.err()).as(json).contains("drill.json");
        }
    }
}

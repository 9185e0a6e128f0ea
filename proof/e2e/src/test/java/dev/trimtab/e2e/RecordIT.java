package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.trimtab.contract.FreePort;
import dev.trimtab.link.message.KeyPem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records an outage of a real installation twice and replays both recordings. One recorder is killed. */
@Tag("drills")
class RecordIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> VANTAGES = List.of("ams", "fra", "iad");
    private static final String TOKEN = "a-token-of-the-test";

    @TempDir
    Path folder;

    private final AtomicInteger westStatus = new AtomicInteger(200);
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<JavaProcess> processes = new ArrayList<>();
    private HttpServer east;
    private HttpServer west;
    private int api;
    private JavaProcess controller;

    @BeforeEach
    void start_the_installation() throws Exception {
        east = edge(new AtomicInteger(200));
        west = edge(westStatus);
        api = FreePort.any();
        int cluster = FreePort.any();
        int dns = FreePort.any();
        Files.createDirectories(folder.resolve("state"));
        Files.writeString(folder.resolve("token"), TOKEN);
        Map<String, String> keys = keys();
        Files.writeString(folder.resolve("trimtab.yaml"), configuration(keys, 2));
        Files.writeString(folder.resolve("slow.yaml"), configuration(keys, 8));
        String clusterName = "record-" + cluster;
        controller = started(JavaProcess.controller(folder, api, dns, cluster, clusterName));
        await("the controller's key", () -> Files.exists(folder.resolve("state/link.pub")));
        for (String vantage : VANTAGES) {
            started(JavaProcess.agent(folder, vantage, cluster, clusterName));
        }
        await("both CDNs to be served", () -> heldByWest() == 5_000);
    }

    @AfterEach
    void stop_everything() {
        processes.forEach(JavaProcess::close);
        east.stop(0);
        west.stop(0);
        http.shutdownNow();
        http.close();
    }

    @Test
    void a_recorded_outage_can_be_reresult_also_when_the_recorder_was_killed() {
        Path complete = folder.resolve("complete.gz");
        Path incomplete = folder.resolve("incomplete.gz");
        JavaProcess recorder = record(complete);
        JavaProcess killed = record(incomplete);
        await(
                "both files",
                () -> lines(complete).contains("\"t\":\"report\"")
                        && lines(incomplete).contains("\"t\":\"report\""));

        westStatus.set(500);
        await("users to leave west", () -> heldByWest() == 0);
        String failover = "\"www.here.example.\":{\"default\":{\"east\":10000}}";
        await(
                "the failover in both files",
                () -> lines(complete).contains(failover) && lines(incomplete).contains(failover));
        killed.kill();
        recorder.close();

        assertThat(recorder.exitCode()).as(recorder.output()).isEqualTo(128 + 15);
        assertThat(lines(complete)).contains("\"why\":\"interrupted\"").doesNotContain(TOKEN);
        assertThat(lines(incomplete)).doesNotContain("\"t\":\"end\"").doesNotContain(TOKEN);
        for (Path file : List.of(complete, incomplete)) {
            JsonNode result = backtest(file);
            assertThat(result.path("reports").asLong()).as(result.toString()).isPositive();
            assertThat(result.path("recorded").path("moves").size())
                    .as(result.toString())
                    .isPositive();
            // On a busy machine, the failover may take two steps.
            JsonNode moves = result.path("configurations").path("config").path("moves");
            assertThat(moves.size()).as(result.toString()).isPositive();
            JsonNode last = moves.path(moves.size() - 1);
            assertThat(last.path("move").asText()).as(result.toString()).isEqualTo("escape");
            assertThat(last.path("right").asText()).as(result.toString()).isEqualTo("right");
            assertThat(last.path("regions")
                            .path("default")
                            .path("after")
                            .path("east")
                            .asInt())
                    .isEqualTo(10_000);
            double quick = result.path("configurations")
                    .path("config")
                    .path("failedLookMinutes")
                    .asDouble();
            double slow = result.path("configurations")
                    .path("candidate")
                    .path("failedLookMinutes")
                    .asDouble();
            assertThat(slow).as(result.toString()).isGreaterThan(quick);
        }
    }

    private JavaProcess record(Path file) {
        return started(JavaProcess.start(
                "dev.trimtab.cli.TrimtabCli",
                Map.of(),
                List.of("-Xmx96m"),
                List.of(
                        "record",
                        "--out",
                        file.toString(),
                        "--server",
                        "http://127.0.0.1:" + api,
                        "--token-file",
                        folder.resolve("token").toString()),
                folder.resolve(file.getFileName() + ".log")));
    }

    private JsonNode backtest(Path file) {
        Path log = folder.resolve(file.getFileName() + ".json");
        JavaProcess process = started(JavaProcess.start(
                "dev.trimtab.cli.TrimtabCli",
                Map.of(),
                List.of("-Xmx192m"),
                List.of(
                        "backtest",
                        "--config",
                        folder.resolve("trimtab.yaml").toString(),
                        "--candidate",
                        folder.resolve("slow.yaml").toString(),
                        "--recorded",
                        file.toString(),
                        "-o",
                        "json"),
                log));
        assertThat(process.exitCode()).as(process.output()).isZero();
        String output = process.output();
        try {
            return JSON.readTree(
                    output.substring(output.indexOf("\n{") < 0 ? output.indexOf('{') : output.indexOf("\n{")));
        } catch (IOException notJson) {
            throw new AssertionError(output, notJson);
        }
    }

    /** The decompressed content of a recording, which may still be incomplete. */
    private static String lines(Path file) {
        try {
            byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
            ByteArrayOutputStream plain = new ByteArrayOutputStream();
            if (bytes.length > 0) {
                try (GZIPInputStream gzip = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
                    gzip.transferTo(plain);
                } catch (EOFException incomplete) {
                    // The recorder has not finished the file.
                    plain.flush();
                }
            }
            return plain.toString(StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    private int heldByWest() throws Exception {
        try {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api + "/v1/overview"))
                            .header("Authorization", "Bearer " + TOKEN)
                            .timeout(Duration.ofSeconds(10))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            for (JsonNode target : JSON.readTree(answer.body())
                    .path("names")
                    .path(0)
                    .path("regions")
                    .path(0)
                    .path("targets")) {
                if (target.path("cdn").asText().equals("west")
                        && target.path("state").asText().equals(westStatus.get() == 200 ? "HEALTHY" : "UNHEALTHY")) {
                    return target.path("heldBp").asInt(-1);
                }
            }
            return -1;
        } catch (IOException failed) {
            return -1;
        }
    }

    private static HttpServer edge(AtomicInteger status) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status.get(), -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    private String configuration(Map<String, String> keys, int fall) {
        return """
                apiVersion: trimtab.dev/v1
                kind: Config
                defaults:
                  detect: { interval: 1s, timeout: 1s, fall: %6$d, rise: 3 }
                  automation: auto
                providers:
                  - { name: here, type: embedded, zone: here.example }
                regions:
                  eu: { continents: [EU] }
                cdns:
                  - { name: east, kind: edge }
                  - { name: west, kind: edge }
                vantages:
                  - { name: ams, region: eu, network: AS64500, publicKey: "%1$s" }
                  - { name: fra, region: eu, network: AS64501, publicKey: "%2$s" }
                  - { name: iad, region: eu, network: AS64502, publicKey: "%3$s" }
                probes:
                  home:
                    kind: application
                    request: { method: GET, path: "/", host: "{host}", scheme: http }
                    assertions:
                      - { source: status, in: [200] }
                names:
                  - name: www.here.example.
                    hosts: [www.example.com]
                    type: CNAME
                    ttl: 5s
                    probes: [home]
                    regions: [default]
                    quorum: { networks: 2, reporting: 2 }
                    targets:
                      - { cdn: east, address: east.example.net, weight: 50, probeAt: "127.0.0.1:%4$d" }
                      - { cdn: west, address: west.example.net, weight: 50, probeAt: "127.0.0.1:%5$d" }
                """.formatted(
                        keys.get("ams"),
                        keys.get("fra"),
                        keys.get("iad"),
                        east.getAddress().getPort(),
                        west.getAddress().getPort(),
                        fall);
    }

    private Map<String, String> keys() throws IOException, GeneralSecurityException {
        Map<String, String> publicKeys = new TreeMap<>();
        for (String vantage : VANTAGES) {
            KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            Files.writeString(folder.resolve(vantage + ".key"), KeyPem.write(pair.getPrivate()));
            publicKeys.put(vantage, KeyPem.base64(pair.getPublic()));
        }
        return publicKeys;
    }

    private JavaProcess started(JavaProcess process) {
        processes.add(process);
        return process;
    }

    private void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(250))
                .conditionEvaluationListener(evaluated -> {
                    if (!controller.alive()) {
                        throw new AssertionError(controller.output());
                    }
                })
                .until(condition);
    }
}

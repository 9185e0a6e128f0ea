package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.contract.FreePort;
import dev.trimtab.controller.gateway.RawClient;
import dev.trimtab.link.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Agents connect to a controller's gateway with certificates from {@code trimtab pki}. Their reports steer the name until their
 * certificates are revoked. Without these certificates, an agent joins with a token.
 */
@Tag("steering")
class GatewayAgentsIT {
    private static final String NAME = "www.here.example.";
    private static final String TOKEN = "a-token-of-the-test";
    private static final List<String> VANTAGES = List.of("fra", "ams", "iad");

    @TempDir
    Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, JavaProcess> agents = new TreeMap<>();
    private Edge edgeA;
    private Edge edgeB;
    private JavaProcess controller;
    private int api;
    private int dns;
    private int gateway;

    @BeforeEach
    void prepare_edges_and_ports() throws IOException {
        edgeA = new Edge();
        edgeB = new Edge();
        api = FreePort.any();
        dns = FreePort.any();
        gateway = FreePort.any();
        Files.createDirectories(folder.resolve("state"));
        Files.writeString(folder.resolve("token"), TOKEN);
    }

    /** Starts the controller and all agents with certificates from {@code trimtab pki}. */
    private void startWithCertificates() throws IOException {
        pki("init");
        pki("issue", "gateway/one", "--host", "localhost");
        Map<String, String> keys = new TreeMap<>();
        for (String vantage : VANTAGES) {
            String key = pki("issue", "vantage/" + vantage)
                    .lines()
                    .filter(line -> line.startsWith("publicKey: "))
                    .findFirst()
                    .orElseThrow();
            keys.put(vantage, ", " + key);
        }
        Files.writeString(folder.resolve("trimtab.yaml"), configuration(keys));
        controller = controller(certificates());
        await("the controller's key", () -> Files.exists(folder.resolve("state/link.pub")));
        VANTAGES.forEach(vantage -> agents.put(vantage, agent(vantage, folder.resolve(vantage + ".log"))));
    }

    @AfterEach
    void stop_everything() {
        agents.values().forEach(JavaProcess::close);
        if (controller != null) {
            controller.close();
        }
        edgeA.close();
        edgeB.close();
        http.shutdownNow();
        http.close();
    }

    @Test
    void agents_steer_without_Hazelcast_until_their_certificate_is_revoked() throws IOException {
        startWithCertificates();
        await("both edges to be served", () -> serves("edge-a.example.net", "edge-b.example.net"));

        edgeA.respondWith(500);
        await("users to leave edge-a", () -> serves("edge-b.example.net"));
        assertThat(get("/metrics"))
                .contains("trimtab_certificate_expires_seconds{certificate=\"gateway\"}")
                .contains("trimtab_certificate_expires_seconds{certificate=\"vantage fra\"}");

        await("every vantage to count", () -> !health().contains("UNKNOWN"));
        assertLoadsNoHazelcastClasses();

        pki("revoke", "vantage/fra");
        await("fra to be refused", () -> get("/v1/events").contains("of vantage fra is revoked"));
        await(
                "fra not to be fresh",
                () -> !get("/v1/overview").contains("\"vantage\":\"fra\"")
                        || overview("fra").contains("\"fresh\":false"));
        await("fra not to count", () -> health().contains("UNKNOWN"));
        assertThat(refused("fra", "revoked")).isTrue();
        assertThat(overview("fra")).contains("\"revoked\":");
        assertThat(overview("ams")).contains("\"fresh\":true").contains("\"refused\":{}");

        // The agent logs the reason and keeps trying, so that a new certificate works without a restart.
        await("the agent to log the reason", () -> agents.get("fra").output().contains("is revoked"));
        pki("rotate", "vantage/fra");
        await("fra to count again", () -> overview("fra").contains("\"fresh\":true") && !health().contains("UNKNOWN"));
    }

    @Test
    void another_client_with_an_agents_certificate_blocks_it_only_while_connected() throws Exception {
        startWithCertificates();
        await("both edges to be served", () -> serves("edge-a.example.net", "edge-b.example.net"));
        // A quorum now needs both remaining agents.
        agents.remove("iad").close();

        try (RawClient client = RawClient.connect(gateway, identity("fra"))) {
            client.send(new byte[3 * 1024 * 1024]);
            await("the oversized message to be counted", () -> refused("fra", "size"));
        }
        await("the agent's reports to be accepted", () -> overview("fra").contains("\"fresh\":true"));

        try (JavaProcess copy = agent("fra", folder.resolve("copy.log"))) {
            await("the older agent to be refused", () -> refused("fra", "replayed"));
            copy.kill();
        }
        edgeA.respondWith(500);
        await("users to leave edge-a", () -> serves("edge-b.example.net"));
    }

    @Test
    void an_agent_joins_with_a_token_and_needs_no_other_preparation() throws IOException {
        Files.writeString(folder.resolve("trimtab.yaml"), configuration(Map.of()));
        controller = controller(Map.of("TRIMTAB_API_TOKEN_ROLES", "operator,config-admin"));
        await("the first round", () -> get("/readyz").contains("\"ready\":true"));

        String token = run(
                        "dev.trimtab.cli.TrimtabCli",
                        0,
                        "vantage",
                        "token",
                        "fra",
                        "--server",
                        "http://127.0.0.1:" + api,
                        "--token-file",
                        folder.resolve("token").toString())
                .lines()
                .filter(line -> line.startsWith("trimtab-enrol."))
                .findFirst()
                .orElseThrow();
        Path joined = folder.resolve("joined");
        assertThat(run("dev.trimtab.agent.AgentMain", 0, "join", joined.toString(), token))
                .contains("Its reports count for AS");
        assertThat(run(
                        "dev.trimtab.agent.AgentMain",
                        1,
                        "join",
                        folder.resolve("other").toString(),
                        token))
                .contains("the token was used already");

        Map<String, String> variables = new HashMap<>(Map.of("TRIMTAB_ALLOW_RANGES", "127.0.0.0/8"));
        for (String line : Files.readAllLines(joined.resolve("agent.env"))) {
            String[] pair = line.split("=", 2);
            variables.put(pair[0], pair[1]);
        }
        agents.put(
                "fra",
                JavaProcess.start(
                        "dev.trimtab.agent.AgentMain", variables, List.of("-Xmx64m"), folder.resolve("joined.log")));
        await("reports without a publicKey", () -> overview("fra").contains("\"fresh\":true"));

        controller.close();
        controller = controller(Map.of("TRIMTAB_API_TOKEN_ROLES", "operator,config-admin"));
        await("reports after a restart", () -> overview("fra").contains("\"fresh\":true"));

        controller.close();
        Files.writeString(folder.resolve("state/gateway/ca.crt"), "damaged");
        controller = controller(Map.of("TRIMTAB_API_TOKEN_ROLES", "operator,config-admin"));
        await("steering without the gateway", () -> {
            String ready = get("/readyz");
            return ready.contains("\"ready\":true") && ready.contains("ca.crt cannot be used");
        });
    }

    private String run(String main, int exit, String... arguments) throws IOException {
        Path log = Files.createTempFile(folder, "run", ".log");
        try (JavaProcess process = JavaProcess.start(main, Map.of(), List.of("-Xmx64m"), List.of(arguments), log)) {
            assertThat(process.exitCode()).as(process::output).isEqualTo(exit);
            return process.output();
        }
    }

    private boolean refused(String vantage, String reason) {
        return get("/metrics")
                .contains("trimtab_reports_refused_total{reason=\"" + reason + "\",vantage=\"" + vantage + "\"}");
    }

    private void assertLoadsNoHazelcastClasses() {
        await(
                "reports of all agents",
                () -> VANTAGES.stream().allMatch(name -> overview(name).contains("\"fresh\":true")));

        String classes = agents.get("fra").output();
        assertThat(classes).contains("dev.trimtab.agent.link.GatewayLink source:");
        assertThat(classes).doesNotContain("com.hazelcast.");
    }

    private String health() {
        return get("/v1/names/" + NAME + "/health");
    }

    /** The part of the overview about one agent. */
    private String overview(String vantage) {
        String all = get("/v1/overview");
        int from = all.indexOf("{\"vantage\":\"" + vantage + "\"");
        if (from < 0) {
            return "";
        }
        int next = all.indexOf("{\"vantage\":", from + 1);
        return all.substring(from, next < 0 ? all.indexOf(']', from) : next);
    }

    private boolean serves(String... targets) {
        return Sampler.answers(new InetSocketAddress(InetAddress.getLoopbackAddress(), dns), NAME)
                .keySet()
                .equals(java.util.Set.of(targets));
    }

    private String get(String path) {
        try {
            return http.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api + path))
                                    .header("Authorization", "Bearer " + TOKEN)
                                    .timeout(Duration.ofSeconds(10))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException failed) {
            return "";
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    private String pki(String subcommand, String... arguments) throws IOException {
        List<String> command = new java.util.ArrayList<>(
                List.of("pki", subcommand, "--dir", folder.resolve("pki").toString()));
        command.addAll(List.of(arguments));
        return run("dev.trimtab.cli.TrimtabCli", 0, command.toArray(String[]::new));
    }

    private Map<String, String> certificates() {
        Path files = folder.resolve("pki/gateway/one");
        return Map.of(
                "TRIMTAB_GATEWAY_CERT_FILE", files.resolve("tls.crt").toString(),
                "TRIMTAB_GATEWAY_KEY_FILE", files.resolve("tls.key").toString(),
                "TRIMTAB_GATEWAY_CA_FILE", files.resolve("ca.crt").toString(),
                "TRIMTAB_GATEWAY_REVOKED_FILE", folder.resolve("pki/revoked").toString());
    }

    private JavaProcess controller(Map<String, String> certificates) {
        Map<String, String> environment = new HashMap<>(certificates);
        int cluster = FreePort.any();
        environment.put("TRIMTAB_CONFIG", folder.resolve("trimtab.yaml").toString());
        environment.put("TRIMTAB_STATE", folder.resolve("state").toString());
        environment.put("TRIMTAB_API", "127.0.0.1:" + api);
        environment.put("TRIMTAB_API_TOKEN_FILE", folder.resolve("token").toString());
        environment.put("TRIMTAB_DNS", "127.0.0.1:" + dns);
        environment.put("TRIMTAB_CLUSTER", "127.0.0.1:" + cluster);
        environment.put("TRIMTAB_CLUSTER_NAME", "gateway-" + cluster);
        environment.put("TRIMTAB_GATEWAY", "127.0.0.1:" + gateway);
        return JavaProcess.start(
                "dev.trimtab.controller.ControllerMain",
                environment,
                List.of("-Xmx192m"),
                folder.resolve("controller.log"));
    }

    private TlsFiles.Settings identity(String vantage) {
        Path files = folder.resolve("pki/vantage").resolve(vantage);
        return new TlsFiles.Settings(files.resolve("tls.crt"), files.resolve("tls.key"), files.resolve("ca.crt"));
    }

    private JavaProcess agent(String vantage, Path log) {
        TlsFiles.Settings identity = identity(vantage);
        return JavaProcess.start(
                "dev.trimtab.agent.AgentMain",
                Map.of(
                        "TRIMTAB_VANTAGE",
                        vantage,
                        "TRIMTAB_GATEWAYS",
                        "localhost:" + gateway,
                        "TRIMTAB_CERT_FILE",
                        identity.certificate().toString(),
                        "TRIMTAB_KEY_FILE",
                        identity.key().toString(),
                        "TRIMTAB_CA_FILE",
                        identity.authorities().toString(),
                        "TRIMTAB_KEY",
                        identity.key().resolveSibling("signing.key").toString(),
                        "TRIMTAB_CONTROLLER_KEY",
                        folder.resolve("state/link.pub").toString(),
                        "TRIMTAB_ALLOW_RANGES",
                        "127.0.0.0/8"),
                List.of("-Xmx64m", "-Xlog:class+load"),
                log);
    }

    /** @param keys for each vantage that has a key, the end of its entry: {@code , publicKey: "…"} */
    private String configuration(Map<String, String> keys) {
        StringBuilder vantages = new StringBuilder();
        int asn = 64500;
        for (String vantage : VANTAGES) {
            vantages.append("  - { name: %s, region: default, network: AS%d%s }\n"
                    .formatted(vantage, asn++, keys.getOrDefault(vantage, "")));
        }
        return """
                apiVersion: trimtab.dev/v1
                kind: Config
                defaults:
                  detect: { interval: 1s, timeout: 1s, fall: 2, rise: 3 }
                  automation: auto
                  ttl: 5s
                  quorum: { networks: 2, reporting: 2 }
                providers:
                  - { name: here, type: embedded, zone: here.example }
                cdns:
                  - { name: edge-a, kind: edge }
                  - { name: edge-b, kind: edge }
                probes:
                  home: { kind: application, request: { method: GET, path: "/", host: "{host}", scheme: http }, assertions: [{ source: status, in: [200] }] }
                vantages:
                %snames:
                  - name: www.here.example
                    hosts: [www.example.com]
                    type: CNAME
                    probes: [home]
                    targets:
                      - { cdn: edge-a, address: edge-a.example.net, weight: 50, probeAt: "127.0.0.1:%d" }
                      - { cdn: edge-b, address: edge-b.example.net, weight: 50, probeAt: "127.0.0.1:%d" }
                """.formatted(vantages, edgeA.port(), edgeB.port());
    }

    private void await(String what, Callable<Boolean> condition) {
        try {
            Awaitility.await(what)
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(200))
                    .until(condition);
        } catch (org.awaitility.core.ConditionTimeoutException timeout) {
            String output = controller.output();
            throw new AssertionError(
                    "timeout while waiting for " + what + "; output of the controller:\n"
                            + output.substring(Math.max(0, output.length() - 6_000)),
                    timeout);
        }
    }
}

package dev.trimtab.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.trimtab.contract.FreePort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the pods' processes locally, with the variables and files of the chart and the secrets of the how-to. Only addresses
 * and the root of the file system differ.
 */
@Tag("services")
class ChartProcessesIT {
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @TempDir
    Path folder;

    private final Map<String, String> addresses = new TreeMap<>();

    @BeforeEach
    void choose_free_ports() throws IOException {
        for (int port : List.of(8080, 5300, 5701, 7443)) {
            addresses.put(":" + port, ":" + FreePort.any());
        }
    }

    @Test
    void a_controller_receives_reports_fails_over_and_passes_helm_test() throws Exception {
        // YAML 1.1 reads an unquoted `no` as `false`.
        Secrets secrets = Secrets.make(folder, "localhost", List.of("no"));
        int api = Integer.parseInt(addresses.get(":8080").substring(1));
        int port = FreePort.any();
        HttpServer alpha = edge("127.0.0.1", port);
        HttpServer beta = edge("127.0.0.2", port);
        String configuration = TestConfiguration.between("127.0.0.1", "127.0.0.2", port, 1, secrets, List.of("no"));
        Rendered chart = Chart.one()
                .with("""
                        controller: {leadership: local, lingerSeconds: 0}
                        agent: {gateways: ["localhost:7443"], allowRanges: [127.0.0.0/8]}
                        vantages: [{name: "no", existingSecret: vantage-no}]
                        test: {server: "http://127.0.0.1:8080", dns: "127.0.0.1:5300"}
                        """)
                .with("config: |\n" + configuration.indent(2))
                .render();

        assertThat(test(chart, secrets, "--wait=1s")).startsWith("7 ").contains("trimtab: no controller answered");
        try (Program controller = start("controller.ControllerMain", chart, "StatefulSet/trimtab", secrets)) {
            awaitFailedTest(chart, secrets, controller);
            try (Program agent = start("agent.AgentMain", chart, "Deployment/trimtab-agent-no", secrets)) {
                assertThat(test(chart, secrets))
                        .startsWith("0 ")
                        .contains("answers steer.example.com. SOA by UDP and TCP")
                        .contains("answers www.steer.example.com. A by UDP and TCP")
                        .contains("can be drained (dry run)")
                        .containsPattern("no +default +AS64500 +fresh");
                alpha.stop(0);
                awaitShares(api, "0.0", "1.0", controller, agent);
                assertAlertMetricsExported(metrics(api));
            }
        } finally {
            beta.stop(0);
        }
    }

    @Test
    void a_controller_with_all_settings_reports_over_https_why_it_cannot_steer() throws Exception {
        Secrets secrets = Secrets.make(folder, "localhost", List.of("fra"));
        secrets.addIssuer("trimtab-issuer");
        secrets.add("trimtab-webhook", "webhook-key", "whsec_" + "a".repeat(44) + "\n");
        Rendered chart = Chart.one()
                .with("""
                        controller: {leadership: local, lingerSeconds: 0}
                        agent: {gateways: ["localhost:7443"]}
                        services: {api: {tls: {existingSecret: trimtab-gateway, host: localhost}}}
                        issuer: {existingSecret: trimtab-issuer}
                        notifications:
                          webhook: {url: "http://127.0.0.1:9/hook", existingSecret: trimtab-webhook}
                          alertmanagers: ["http://127.0.0.1:9"]
                        statusPage: [www.example.com]
                        """)
                .with("config: |\n"
                        + TestConfiguration.between("127.0.0.1", "127.0.0.2", 9, 1, secrets, List.of("fra"))
                                .indent(2))
                .render();

        try (Program controller = start("controller.ControllerMain", chart, "StatefulSet/trimtab", secrets)) {
            awaitFailedTest(chart, secrets, controller);
            try (Program agent = start("agent.AgentMain", chart, "Deployment/trimtab-agent-fra", secrets)) {
                await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                    assertThat(agent.alive()).as(agent.output()).isTrue();
                    assertThat(test(chart, secrets, "--wait=1s").replaceAll("\\s+", " "))
                            .startsWith(
                                    "11 ALARM No agent can probe alpha of www.steer.example.com and 1 more: 127.0.0.")
                            .contains("is not a public address")
                            .contains("agent.allowRanges in the Helm chart");
                });
            }
        }
    }

    /** The test fails while no agent probes the targets. */
    private void awaitFailedTest(Rendered chart, Secrets secrets, Program controller) {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            assertThat(controller.alive()).as(controller.output()).isTrue();
            assertThat(test(chart, secrets, "--wait=1s"))
                    .startsWith("11 ")
                    .contains("No target of any name is known to work");
        });
    }

    /** Runs the command of {@code helm test}, and returns its exit code and output. */
    private String test(Rendered chart, Secrets secrets, String... more) throws Exception {
        List<String> words = new ArrayList<>();
        chart.pod("Pod/trimtab-test").container().path("command").forEach(word -> words.add(word.asText()));
        assertThat(words.remove(0)).isEqualTo("/opt/trimtab/bin/trimtab");
        words.addAll(List.of(more));
        try (Program test = start("cli.TrimtabCli", chart, "Pod/trimtab-test", secrets, words.toArray(String[]::new))) {
            return test.exitCode() + " " + test.output();
        }
    }

    private static HttpServer edge(String address, int port) throws IOException {
        HttpServer edge = HttpServer.create(new InetSocketAddress(address, port), 0);
        edge.createContext("/livez", request -> {
            request.sendResponseHeaders(200, -1);
            request.close();
        });
        edge.start();
        return edge;
    }

    private static void awaitShares(int api, String alpha, String beta, Program... alive) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                // Connections fail until the controller has started.
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    for (Program program : alive) {
                        assertThat(program.alive()).as(program.output()).isTrue();
                    }
                    assertThat(metrics(api))
                            .contains(TestConfiguration.held("alpha", alpha), TestConfiguration.held("beta", beta));
                });
    }

    private static void assertAlertMetricsExported(String metrics) {
        assertThat(metrics).doesNotContainPattern("(?m)^# HELP \\S+ *$");
        assertThat(Pattern.compile("trimtab_[a-z_]+")
                        .matcher(Chart.read(Chart.FOLDER.resolve("alerts.yaml")))
                        .results()
                        .map(found -> found.group())
                        // The edges of this test serve plain HTTP, no failover is blocked, and no drill has a schedule.
                        .filter(metric ->
                                !metric.matches("trimtab_(target_certificate_expires_seconds|failover_blocked)"))
                        .filter(metric -> !metric.matches("trimtab_drill_(coverage_timestamp_seconds|overdue)")))
                .hasSizeGreaterThan(11)
                .allSatisfy(metric -> assertThat(metrics).containsPattern("(?m)^" + metric + "[{ ]"));
    }

    private static String metrics(int api) throws IOException, InterruptedException {
        URI metrics = URI.create("http://127.0.0.1:" + api + "/metrics");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private Program start(String main, Rendered chart, String owner, Secrets secrets, String... arguments)
            throws IOException {
        Rendered.Pod pod = chart.pod(owner);
        Path root = folder.resolve(owner);
        for (JsonNode mount : pod.container().path("volumeMounts")) {
            Path place = Files.createDirectories(
                    root.resolve(mount.path("mountPath").asText().substring(1)));
            for (JsonNode volume : pod.spec().path("volumes")) {
                if (volume.path("name").equals(mount.path("name"))) {
                    fill(place, volume, chart, secrets);
                }
            }
        }
        Map<String, String> environment = new TreeMap<>();
        pod.container().path("env").forEach(variable -> {
            if (variable.has("value")) {
                environment.put(
                        variable.path("name").asText(),
                        local(root, variable.path("value").asText()));
            }
        });
        return Program.start("dev.trimtab." + main, environment, folder, List.of(arguments));
    }

    /** Writes the entries of a volume as the kubelet does: all, or the listed items with their paths. */
    private static void fill(Path place, JsonNode volume, Rendered chart, Secrets secrets) throws IOException {
        for (JsonNode source : volume.at("/projected/sources")) {
            fill(place, source, chart, secrets);
        }
        Map<String, String> entries = new TreeMap<>();
        if (volume.has("configMap")) {
            chart.one("ConfigMap", volume.at("/configMap/name").asText())
                    .path("data")
                    .fields()
                    .forEachRemaining(entry ->
                            entries.put(entry.getKey(), entry.getValue().asText()));
        } else if (volume.has("secret")) {
            entries.putAll(secrets.entries(volume.at("/secret/secretName")
                    .asText(volume.at("/secret/name").asText())));
        }
        JsonNode items = volume.at("/secret/items");
        for (Map.Entry<String, String> entry : entries.entrySet()) {
            if (items.isMissingNode()) {
                Files.writeString(place.resolve(entry.getKey()), entry.getValue());
            }
            for (JsonNode item : items) {
                if (item.path("key").asText().equals(entry.getKey())) {
                    Files.writeString(place.resolve(item.path("path").asText()), entry.getValue());
                }
            }
        }
    }

    /** Replaces a pod's paths and addresses by local ones. */
    private String local(Path root, String value) {
        String text = value.replaceFirst("^/(etc|var)/", root + "/$1/")
                .replaceFirst("^(0\\.0\\.0\\.0|\\$\\(POD_IP\\)):", "127.0.0.1:");
        for (Map.Entry<String, String> address : addresses.entrySet()) {
            text = text.replace(address.getKey(), address.getValue());
        }
        return text;
    }
}

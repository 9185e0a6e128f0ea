package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.contract.FreePort;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts controllers with valid and invalid settings, and checks exit codes and messages. */
@Tag("operators")
class ControllerStartIT {
    private static final String GOOD = """
            apiVersion: trimtab.dev/v1
            kind: Config
            providers:
              - { name: here, type: embedded, zone: here.example }
            cdns:
              - { name: edge-a, kind: edge }
              - { name: edge-b, kind: edge }
            vantages:
              - { name: fra, region: default, network: AS64500 }
              - { name: ams, region: default, network: AS64501 }
            probes:
              home: { kind: application, request: { method: GET, path: "/", host: "{host}" }, assertions: [{ source: status, in: [200] }] }
            names:
              - name: www.here.example
                type: CNAME
                probes: [home]
                targets:
                  - { cdn: edge-a, address: edge-a.example.net, weight: 50 }
                  - { cdn: edge-b, address: edge-b.example.net, weight: 50 }
            """;

    @TempDir
    Path folder;

    private final Map<String, String> environment = new TreeMap<>();

    @BeforeEach
    void prepare_valid_settings() throws IOException {
        Files.createDirectories(folder.resolve("state"));
        Files.writeString(folder.resolve("token"), "a-token-of-the-test");
        Files.writeString(folder.resolve("trimtab.yaml"), GOOD);
        environment.put("TRIMTAB_CONFIG", folder.resolve("trimtab.yaml").toString());
        environment.put("TRIMTAB_STATE", folder.resolve("state").toString());
        environment.put("TRIMTAB_API_TOKEN_FILE", folder.resolve("token").toString());
        environment.put("TRIMTAB_API", "127.0.0.1:" + FreePort.any());
        environment.put("TRIMTAB_DNS", "127.0.0.1:" + FreePort.any());
        int cluster = FreePort.any();
        environment.put("TRIMTAB_CLUSTER", "127.0.0.1:" + cluster);
        environment.put("TRIMTAB_CLUSTER_NAME", "bad-start-" + cluster);
    }

    @Test
    void missing_and_invalid_variables_are_all_named_and_the_exit_code_is_2() {
        environment.clear();
        environment.put("TRIMTAB_LINGER", "301");

        try (JavaProcess controller = start()) {
            assertThat(controller.exitCode()).isEqualTo(2);
            assertThat(controller.output())
                    .contains("TRIMTAB_CONFIG", "TRIMTAB_STATE", "TRIMTAB_API_TOKEN_FILE")
                    .contains("TRIMTAB_LINGER should be seconds from 0 to 300 and is: 301");
        }
    }

    @Test
    void a_cluster_member_needs_a_shared_store_and_a_shared_lease() throws IOException {
        Files.writeString(folder.resolve("cluster.key"), "A".repeat(43) + "=");
        environment.put(
                "TRIMTAB_CLUSTER_KEY_FILE", folder.resolve("cluster.key").toString());
        environment.put("TRIMTAB_CLUSTER_MEMBERS", "127.0.0.1:" + FreePort.any());

        try (JavaProcess controller = start()) {
            assertThat(controller.exitCode()).isEqualTo(2);
            assertThat(controller.output())
                    .contains("set TRIMTAB_LEADERSHIP to postgresql, kubernetes or zone")
                    .contains("Set TRIMTAB_STORE=postgresql://host:port/database");
        }
    }

    @Test
    void an_invalid_first_configuration_ends_with_2_and_lists_all_problems() throws IOException {
        Files.writeString(
                folder.resolve("trimtab.yaml"),
                GOOD.replace("weight: 50", "wieght: 50").replace("AS64501", "AS0"));

        try (JavaProcess controller = start()) {
            assertThat(controller.exitCode()).isEqualTo(2);
            assertThat(controller.output()).contains("wieght", "weight", "AS0", "line ");
        }
    }

    @Test
    void a_port_in_use_is_reported_in_one_line() throws IOException {
        for (String variable : List.of("TRIMTAB_API", "TRIMTAB_DNS", "TRIMTAB_CLUSTER")) {
            try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                String before = environment.put(variable, "127.0.0.1:" + taken.getLocalPort());
                try (JavaProcess controller = start()) {
                    assertThat(controller.exitCode()).as(variable).isEqualTo(1);
                    assertThat(controller.output().lines().filter(line -> line.startsWith("trimtab-controller:")))
                            .as(variable)
                            .singleElement()
                            .asString()
                            .contains(Integer.toString(taken.getLocalPort()));
                }
                environment.put(variable, String.valueOf(before));
            }
        }
    }

    @Test
    void with_an_invalid_file_it_starts_with_the_last_valid_configuration_and_reports_the_problem() throws IOException {
        try (JavaProcess controller = start()) {
            await(controller, "/readyz", "\"ready\":true");
        }
        Files.writeString(folder.resolve("trimtab.yaml"), "names: [");

        try (JavaProcess controller = start()) {
            await(controller, "/readyz", "line ");
            assertThat(get("/readyz")).contains("\"ready\":true");
            assertThat(get("/v1/events")).contains("config.rejected");
            assertThat(get("/metrics")).contains("trimtab_config_last_reload_successful 0.0");

            Files.writeString(folder.resolve("trimtab.yaml"), GOOD);
            await(controller, "/metrics", "trimtab_config_last_reload_successful 1.0");
        }
    }

    @Test
    void the_overview_reports_too_few_networks_for_a_quorum() throws IOException {
        try (JavaProcess controller = start()) {
            await(controller, "/readyz", "\"ready\":true");
            assertThat(get("/v1/overview")).contains("quorum");
        }
    }

    @Test
    void state_files_are_synced_before_they_are_renamed() throws IOException {
        Path trace = folder.resolve("trace");
        List<String> strace = List.of("strace", "-D", "-f", "-y", "--seccomp-bpf", "-s", "400", "-e");
        List<String> calls = List.of("trace=fsync,fdatasync,rename,renameat,renameat2", "-o", trace.toString());
        try (JavaProcess controller = JavaProcess.start(
                Stream.concat(strace.stream(), calls.stream()).toList(),
                "dev.trimtab.controller.ControllerMain",
                environment,
                List.of("-Xmx192m"),
                List.of(),
                folder.resolve("controller.log"))) {
            await(controller, "/readyz", "\"ready\":true");
        }

        Set<String> synced = new HashSet<>();
        List<String> renamed = new ArrayList<>();
        Pattern sync = Pattern.compile("f(?:data)?sync\\(\\d+<([^>]+)>.*");
        Pattern rename = Pattern.compile("rename.*\"([^\"]+)\",.*\"([^\"]+)\".*");
        String state = folder.toRealPath().resolve("state").toString();
        for (String line : Files.readAllLines(trace)) {
            String call = line.replaceFirst("^\\d+ +", "");
            Matcher syncing = sync.matcher(call);
            Matcher renaming = rename.matcher(call);
            if (syncing.matches()) {
                synced.add(syncing.group(1));
            } else if (renaming.matches() && renaming.group(1).startsWith(state)) {
                assertThat(synced).as(call).contains(renaming.group(1));
                renamed.add(Path.of(renaming.group(2)).getFileName().toString());
            }
        }
        assertThat(renamed)
                .contains("controller-name", "cluster.key", "link.key", "link.pub", "last-good.yaml", "trimtab.db");
    }

    @Test
    void sigterm_ends_it_with_0() throws IOException {
        try (JavaProcess controller = start()) {
            await(controller, "/readyz", "\"ready\":true");
            controller.close();
            assertThat(controller.exitCode()).isZero();
        }
    }

    private JavaProcess start() {
        return JavaProcess.start(
                "dev.trimtab.controller.ControllerMain",
                environment,
                List.of("-Xmx192m"),
                folder.resolve("controller.log"));
    }

    private void await(JavaProcess controller, String path, String text) {
        Awaitility.await(path + " to contain " + text)
                .atMost(Duration.ofMinutes(5))
                .until(() -> {
                    if (!controller.alive()) {
                        throw new AssertionError("the controller ended: " + controller.output());
                    }
                    return get(path).contains(text);
                });
    }

    private String get(String path) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create("http://" + environment.get("TRIMTAB_API") + path)
                            .toURL()
                            .openConnection();
            connection.setRequestProperty("Authorization", "Bearer a-token-of-the-test");
            connection.setReadTimeout(5_000);
            try (var body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException failed) {
            return "";
        }
    }
}

package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.contract.FreePort;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The embedded DNS server listens on all addresses of its host. */
@Tag("networks")
class ServerAddressesIT {
    private static final String CONFIGURATION = """
            apiVersion: trimtab.dev/v1
            kind: Config
            providers:
              - { name: here, type: embedded, zone: here.example, records: ["fixed A 192.0.2.1"] }
            cdns:
              - { name: edge-a, kind: edge }
              - { name: edge-b, kind: edge }
            vantages:
              - { name: fra, region: default, network: AS64500 }
            probes:
              home: { kind: application, request: { method: GET, path: "/", host: "{host}" }, assertions: [{ source: status, in: [200] }] }
            names:
              - name: www.here.example
                probes: [home]
                targets:
                  - { cdn: edge-a, address: edge-a.example.net, weight: 50 }
                  - { cdn: edge-b, address: edge-b.example.net, weight: 50 }
            """;

    @TempDir
    Path folder;

    @Test
    void every_address_answers_also_when_it_is_added_later() throws Exception {
        try (NetworkNamespace host = NetworkNamespace.create()) {
            host.addAddress("198.51.100.1/32");
            host.addAddress("198.51.100.2/32");
            host.addAddress("2001:db8::1/128");
            host.addAddress("2001:db8::2/128");
            try (JavaProcess controller = start(host, "[::]:53")) {
                assertAnswers(host, controller, "198.51.100.1", "198.51.100.2");
                assertAnswers(host, controller, "2001:db8::1", "2001:db8::2");

                host.addAddress("198.51.100.3/32");
                assertAnswers(host, controller, "198.51.100.1", "198.51.100.3");
            }
            try (JavaProcess controller = start(host, "0.0.0.0:53")) {
                assertAnswers(host, controller, "198.51.100.1", "198.51.100.3");
                assertThat(host.dig("-b", "198.51.100.1", "@198.51.100.3", "+tcp", "fixed.here.example", "A"))
                        .contains("192.0.2.1");
            }
        }
    }

    @Test
    void a_controller_verifies_its_answers_when_its_host_name_has_another_address_family() throws Exception {
        Path hosts = folder.resolve("hosts");
        // As in a dual-stack pod: the server listens on IPv4, and the host name has an IPv6 address.
        Files.writeString(hosts, "::1 " + InetAddress.getLocalHost().getHostName() + "\n127.0.0.1 localhost\n");
        try (SmallFleet fleet = new SmallFleet(folder, 1, 1, 3, "-Xmx160m")) {
            fleet.variable("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + hosts);
            fleet.variable("TRIMTAB_DNS", "0.0.0.0:" + fleet.dns(0).getPort());
            fleet.start(0);
            fleet.watch();
            fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));

            fleet.await(
                    "the answers to be verified",
                    () -> fleet.get(0, "/v1/names/" + SmallFleet.NAME).contains("\"converged\""));
        }
    }

    /** Resolvers accept answers only from the queried address. {@code dig} warns about another source address. */
    private static void assertAnswers(NetworkNamespace host, JavaProcess controller, String client, String server) {
        Awaitility.await("an answer from " + server)
                .atMost(Duration.ofMinutes(3))
                .until(() -> {
                    assertThat(controller.alive()).as(controller.output()).isTrue();
                    return host.dig("-b", client, "@" + server, "fixed.here.example", "A")
                            .contains("192.0.2.1");
                });
        assertThat(host.dig("-b", client, "@" + server, "fixed.here.example", "A"))
                .contains("192.0.2.1")
                .doesNotContain("unexpected source");
    }

    private JavaProcess start(NetworkNamespace host, String dns) throws Exception {
        Files.createDirectories(folder.resolve("state"));
        Files.writeString(folder.resolve("token"), "a-token-of-the-test");
        Files.writeString(folder.resolve("trimtab.yaml"), CONFIGURATION);
        Map<String, String> environment = new HashMap<>();
        environment.put("TRIMTAB_CONFIG", folder.resolve("trimtab.yaml").toString());
        environment.put("TRIMTAB_STATE", folder.resolve("state").toString());
        environment.put("TRIMTAB_API_TOKEN_FILE", folder.resolve("token").toString());
        environment.put("TRIMTAB_DNS", dns);
        environment.put("TRIMTAB_CLUSTER_NAME", "addresses-" + FreePort.any());
        return JavaProcess.start(
                host.commandPrefix(),
                "dev.trimtab.controller.ControllerMain",
                environment,
                List.of("-Xmx192m"),
                List.of(),
                folder.resolve("controller.log"));
    }
}

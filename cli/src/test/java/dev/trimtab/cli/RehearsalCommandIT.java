package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.provider.server.PowerDnsServer;
import java.io.BufferedReader;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code trimtab provider check --rehearse} with a real PowerDNS. */
@SuppressWarnings("NullAway.Init") // set before the first test
class RehearsalCommandIT {
    private static final String SCRATCH = "unused.steer.example";

    private static PowerDnsServer server;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        server = PowerDnsServer.start("steer.example.");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void steps_are_printed_with_durations_and_all_records_are_removed() throws Exception {
        String before = zone();

        CommandResult result = run(server.address().getPort(), "www.steer.example", "--rehearse");

        assertThat(result.exit()).as("%s", result).isZero();
        assertThat(result.out().lines())
                .first()
                .asString()
                .startsWith("provider pdns (powerdns), zone steer.example.: rehearsal for www.steer.example at"
                        + " trimtab-rehearsal-");
        assertThat(result.out())
                .containsPattern("ok +create +\\d+\\.\\d s  shop\\.alpha\\.example\\.net gets all users, TTL 30 s")
                .containsPattern("ok +move +\\d+\\.\\d s  shop\\.beta\\.example\\.net gets all users")
                .contains("Passed. Record it at provider pdns in the configuration: `rehearsed: 20");
        assertThat(zone()).isEqualTo(before);
    }

    @Test
    void json_lists_the_steps_in_order() throws Exception {
        CommandResult result =
                run(server.address().getPort(), "pdns", "--rehearse", "--scratch", SCRATCH, "-o", "json");

        assertThat(result.exit()).as("%s", result).isZero();
        JsonNode provider = new ObjectMapper().readTree(result.out()).path(0);
        assertThat(provider.path("scratch").asText()).isEqualTo(SCRATCH);
        assertThat(provider.path("passed").asBoolean()).isTrue();
        assertThat(provider.path("checks").findValuesAsText("check"))
                .containsExactly("scratch", "create", "answers", "move", "answers", "remove");
        assertThat(provider.path("checks").path(1).path("seconds").isNumber()).isTrue();
        assertThat(provider.path("left").isArray()).isTrue();
    }

    @Test
    void the_report_has_the_result_and_nothing_about_the_user() throws Exception {
        Path report = directory.resolve("report.json");

        CommandResult result = run(server.address().getPort(), "pdns", "--rehearse", "--report", report.toString());

        assertThat(result.err()).contains("The report is in " + report, "no key, account, zone, host name or address");
        JsonNode passed = new ObjectMapper().readTree(report.toFile()).path(0);
        assertThat(passed.path("provider").asText()).isEqualTo("powerdns");
        assertThat(passed.path("passed").asBoolean()).isTrue();
        assertThat(passed.path("steps")).hasSize(6);
        assertThat(Files.readString(report))
                .doesNotContain("steer", "example", "alpha", "pdns", "127.0.0.1", server.apiKey());
    }

    @Test
    void configured_names_and_other_zones_are_refused_without_a_write() throws Exception {
        String before = zone();
        int port = server.address().getPort();

        CommandResult configured = run(port, "pdns", "--rehearse", "--scratch", "www.steer.example");
        CommandResult elsewhere = run(port, "pdns", "--rehearse", "--scratch", "www.example.com");

        assertThat(configured.exit()).isEqualTo(2);
        assertThat(configured.err()).contains("is a name of the configuration");
        assertThat(elsewhere.exit()).isEqualTo(2);
        assertThat(elsewhere.err()).contains("www.example.com is not below steer.example., the zone of provider pdns");
        assertThat(zone()).isEqualTo(before);
    }

    @Test
    void a_problem_that_the_plain_check_finds_ends_the_rehearsal_at_once() throws Exception {
        String before = zone();
        Path key = Files.writeString(directory.resolve("wrong"), "no key of this server");
        List<String> words = words(server.address().getPort(), "pdns", "--rehearse");
        Path file = directory.resolve("trimtab.yaml");
        Files.writeString(file, Files.readString(file).replace(directory.resolve("key") + " ", key + " "));

        CommandResult rehearsal = run(words);
        CommandResult plain =
                run(words.stream().filter(word -> !word.equals("--rehearse")).toList());

        String cause = plain.out()
                .lines()
                .filter(line -> line.startsWith("PROBLEM  credential"))
                .findFirst()
                .orElseThrow()
                .replaceFirst("PROBLEM +credential +", "");
        assertThat(rehearsal.exit()).isEqualTo(1);
        assertThat(rehearsal.out())
                .contains(cause, "credential pdns", "NOT passed")
                .doesNotContain("scratch  ", "create");
        assertThat(zone()).isEqualTo(before);
    }

    @Test
    @Tag("slow")
    void a_stopped_command_removes_the_records_and_reports_it() throws Exception {
        String before = zone();
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Process process = new ProcessBuilder(Stream.concat(
                                    Stream.of(
                                            System.getProperty("java.home") + "/bin/java",
                                            "-XX:TieredStopAtLevel=1",
                                            "-cp",
                                            System.getProperty(
                                                    "surefire.test.class.path", System.getProperty("java.class.path")),
                                            TrimtabCli.class.getName()),
                                    words(silent.getLocalPort(), "pdns", "--rehearse", "--scratch", SCRATCH).stream())
                            .toList())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try (BufferedReader lines = process.inputReader()) {
                String created = lines.lines()
                        .filter(line -> line.contains("create"))
                        .findFirst()
                        .orElseThrow();
                assertThat(created).startsWith("ok");
                assertThat(zone()).contains(SCRATCH);

                // Not SIGINT, which a shell lets its background processes ignore.
                new ProcessBuilder("kill", "-TERM", String.valueOf(process.pid()))
                        .start()
                        .waitFor();

                assertThat(lines.lines().collect(Collectors.joining("\n")))
                        .contains("stopped", SCRATCH + " has no records any more", "NOT passed");
                assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            } finally {
                process.destroyForcibly();
            }
        }
        assertThat(zone()).isEqualTo(before);
    }

    /** All names and contents of the zone, without the SOA, whose serial number grows. */
    private static String zone() throws Exception {
        JsonNode sets = new ObjectMapper()
                .readTree(server.call("GET", "/api/v1/servers/localhost/zones/steer.example.", "")
                        .body())
                .path("rrsets");
        return Stream.iterate(0, at -> at < sets.size(), at -> at + 1)
                .map(sets::path)
                .filter(set -> !set.path("type").asText().equals("SOA"))
                .map(set -> set.path("name").asText() + " " + set.path("records"))
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private CommandResult run(int port, String... check) throws Exception {
        return run(words(port, check));
    }

    private static CommandResult run(List<String> words) {
        return CommandResult.of(words.toArray(String[]::new));
    }

    /** @param port port of the DNS server for verification */
    private List<String> words(int port, String... check) throws Exception {
        Path key = Files.writeString(directory.resolve("key"), server.apiKey());
        Path file = Files.writeString(directory.resolve("trimtab.yaml"), """
            apiVersion: trimtab.dev/v1
            kind: Config
            credentials: { pdns: { type: file, path: %s } }
            providers:
              - { name: pdns, type: powerdns, zone: steer.example, url: "%s", credential: pdns, verify: ["127.0.0.1:%d"] }
            cdns: [{ name: alpha, kind: edge }, { name: beta, kind: edge }]
            vantages:
              - { name: fra, region: default, network: AS64500, publicKey: "MCowBQYDK2VwAyEAk/foEtNsg4pVUW3BjZ0QRB9hjpuPvpdcef51hOZU1+k=" }
              - { name: ams, region: default, network: AS64501, publicKey: "MCowBQYDK2VwAyEAbYGS2ZBOyeUEeGRDnbsyeI8sNol0aYdKZhkz1EgZ9zw=" }
            probes:
              page: { kind: cached-object, request: { path: "/" }, assertions: [{ source: status, in: [200] }] }
            names:
              - name: www.steer.example
                probes: [page]
                targets:
                  - { cdn: alpha, address: shop.alpha.example.net, weight: 70 }
                  - { cdn: beta, address: shop.beta.example.net, weight: 30 }
            """.formatted(key, server.api(), port));
        return Stream.concat(
                        Stream.of("provider", "check"),
                        Stream.concat(Stream.of(check), Stream.of("--config", file.toString())))
                .toList();
    }
}

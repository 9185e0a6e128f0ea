package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.contract.FreePort;
import dev.trimtab.demo.DevelopmentCa;
import dev.trimtab.demo.StandInEdge;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code trimtab try} with a real controller, a real agent, and HTTPS servers of a made-up site. */
@Tag("operators")
class OwnSiteIT {
    private static final String HOST = "www.example.com";
    private static final Duration WAIT_MAX = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final List<String> cdns = new ArrayList<>();
    private final AtomicInteger providerRequests = new AtomicInteger();
    private Map<String, String> environment = Map.of();
    private int runs;

    @BeforeEach
    void serve() throws Exception {
        DevelopmentCa ca = DevelopmentCa.create(folder, Instant.now());
        for (String cdn : List.of("one", "two")) {
            DevelopmentCa.Leaf leaf = ca.leaf(cdn, HOST);
            int port = new StandInEdge(vertx, cdn, HOST, 0, leaf.certificate(), leaf.key())
                    .start()
                    .await();
            cdns.add("--cdn=" + cdn + "=127.0.0.1:" + port);
        }
    }

    @AfterEach
    void end() {
        vertx.close().await();
    }

    @Test
    void users_would_go_to_the_other_CDN_and_the_folder_can_be_used_again() {
        assertThat(run(0, HOST, cdns.getFirst(), cdns.getLast(), "--fail=one"))
                .contains("www.example.com is served by one and two. Public DNS is not changed.")
                .contains("This share is not measured")
                .containsPattern(
                        "Detected in [0-9.]+ s\\. DNS would change in [0-9.]+ s: 50 % of the users would go to two\\.");
        assertThat(run(0, "--fail=two")).containsPattern("would go to one\\.");
        assertThat(run(2, HOST, cdns.getFirst())).contains("exists already: go on with it by `trimtab try --dir ");
    }

    @Test
    void a_static_page_is_the_second_way_of_a_site_with_one_CDN() {
        assertThat(run(0, HOST, cdns.getFirst(), "--fail=one"))
                .containsPattern("100 % of the users would go to static-page\\.");
    }

    @Test
    void a_CDN_that_serves_another_site_is_shown_with_the_cause() {
        assertThat(run(1, "shop.example.org", cdns.getFirst(), "--fail=one"))
                .contains("the certificate is not for shop.example.org, but for www.example.com");
    }

    @Test
    void a_real_provider_gets_no_request_whether_it_is_added_while_it_runs_or_before() throws Exception {
        Path file = site().resolve("trimtab.yaml");
        try (JavaProcess running = start("try", HOST, cdns.getFirst(), cdns.getLast())) {
            await().atMost(WAIT_MAX).until(() -> running.output().contains("Keys"));
            String edited = Files.readString(file)
                    .replaceFirst(
                            "providers:\n.*\n",
                            "credentials:\n  key: { type: file, path: \"" + site().resolve("api-token")
                                    + "\" }\nproviders:\n"
                                    + "  - { name: this-machine, type: powerdns, zone: example.com, credential: key, url: \""
                                    + provider() + "\" }\n");
            Files.move(Files.writeString(folder.resolve("edited"), edited), file, StandardCopyOption.REPLACE_EXISTING);

            await().atMost(WAIT_MAX).until(() -> running.output().contains("uses only its own DNS server"));
        }

        assertThat(run(1, "--fail=one")).contains("not provider this-machine of type powerdns");
        assertThat(providerRequests).hasValue(0);
    }

    @Test
    void the_folder_of_init_is_tried_without_its_provider_and_stays_as_it_is() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "secret");
        try (JavaProcess init = start(
                "init",
                HOST,
                cdns.getFirst(),
                "--zone=example.com",
                "--dns=powerdns",
                "--set=url=" + provider(),
                "--credential=" + key)) {
            assertThat(init.exitCode()).as(init.output()).isZero();
        }
        Path file = site().resolve("trimtab.yaml");
        Files.writeString(file, Files.readString(file).replace("automation: observe", "automation: auto"));
        Path own = Files.writeString(
                Files.createDirectory(site().resolve("certificates")).resolve("ca.pem"), "mine");

        assertThat(run(0, "--fail=one")).contains("100 % of the users would go to static-page.");
        assertThat(own).hasContent("mine");
        assertThat(site().resolve("state")).isEmptyDirectory();
        assertThat(providerRequests).hasValue(0);
    }

    @Test
    void what_prevents_a_failover_gets_a_sentence() throws Exception {
        assertThat(run(2, "--fail=one")).contains("a site does not exist; check --dir");
        assertThat(run(1, HOST, cdns.getFirst(), "--cdn=two=127.0.0.1:" + FreePort.any(), "--fail=one"))
                .contains("users of one have no second way", "two fails: ");

        Files.writeString(site().resolve("state/trimtab.db"), "of another version");
        Files.deleteIfExists(site().resolve("state/trimtab.db-wal"));
        assertThat(run(1, "--fail=one")).contains("is damaged or from a newer version. Remove that folder");

        Path file = site().resolve("trimtab.yaml");
        Files.writeString(file, Files.readString(file).replace("trimtab.dev/v1", "trimtab.dev/v2"));
        assertThat(run(2, "--fail=one")).contains("a newer version of Trimtab wrote");
    }

    @Test
    void a_private_address_ends_the_wait_with_the_variable_to_set() {
        environment = Map.of("TRIMTAB_ALLOW_RANGES", "127.0.0.3/32");

        assertThat(run(1, HOST, "--cdn=one=127.0.0.2:" + FreePort.any(), "--fail=one"))
                .contains(
                        "the agent cannot probe one: 127.0.0.2 is not a public address; allow its network with TRIMTAB_ALLOW_RANGES");
    }

    /** The address of a server that counts requests. */
    private String provider() {
        return "http://127.0.0.1:"
                + vertx.createHttpServer()
                        .requestHandler(request -> {
                            providerRequests.incrementAndGet();
                            request.response().setStatusCode(500).end();
                        })
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
    }

    private Path site() {
        return folder.resolve("a site");
    }

    private JavaProcess start(String command, String... arguments) {
        List<String> all =
                new ArrayList<>(List.of(command, "--dir=" + site(), "--resolver=127.0.0.1:" + FreePort.any()));
        all.addAll(List.of(arguments));
        if (!List.of(arguments).getFirst().startsWith("--")) {
            all.add("--ca-file=" + folder.resolve("ca.pem"));
        }
        return JavaProcess.start(
                "dev.trimtab.cli.TrimtabCli",
                environment,
                List.of("-Xmx256m"),
                all,
                folder.resolve("output-" + runs++));
    }

    private String run(int exit, String... arguments) {
        try (JavaProcess process = start("try", arguments)) {
            int code = process.exitCode();
            assertThat(code).as(process.output()).isEqualTo(exit);
            assertThat(process.output()).doesNotContain("\tat ");
            return process.output();
        }
    }
}

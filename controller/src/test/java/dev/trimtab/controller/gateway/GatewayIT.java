package dev.trimtab.controller.gateway;

import static dev.trimtab.controller.cluster.LinkedCluster.FRA;
import static dev.trimtab.controller.cluster.LinkedCluster.report;
import static dev.trimtab.controller.cluster.LinkedCluster.sealed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.contract.FreePort;
import dev.trimtab.controller.cluster.LinkedCluster;
import dev.trimtab.controller.cluster.Refusal;
import dev.trimtab.controller.enrol.VantageIssuer;
import dev.trimtab.controller.tls.CertificateExpiryEvents;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Report;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.AssignmentCodec;
import dev.trimtab.link.message.KeyPem;
import dev.trimtab.link.message.LinkMessage;
import dev.trimtab.link.message.SignedMessage;
import dev.trimtab.link.message.Suspicion;
import dev.trimtab.link.pki.IdentityName;
import io.vertx.core.Vertx;
import io.vertx.core.http.UpgradeRejectedException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Requests to a gateway with a stolen certificate or without one. At worst, a thief can send false reports for that one
 * vantage.
 */
@SuppressWarnings("NullAway.Init") // set before each test
@Execution(ExecutionMode.CONCURRENT) // mostly waits for connections to be closed
final class GatewayIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final Instant now = Instant.now();
    private TestAuthority authority;
    private LinkedCluster cluster;
    private Gateway gateway;
    private TlsFiles.Settings fra;
    private int port;

    @BeforeEach
    void start() throws Exception {
        authority = new TestAuthority();
        fra = authority.vantage(folder.resolve("fra"), "fra");
        TlsFiles.Settings own = authority.gateway(folder.resolve("gateway"), "localhost");
        port = FreePort.any();
        cluster = new LinkedCluster();
        cluster.start();
        gateway = Gateway.start(
                vertx,
                new Gateway.Settings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), own, Optional.empty()),
                cluster.inlet(),
                new CertificateExpiryEvents("gateway", event -> {}, (whose, left) -> {}, InstantSource.system()),
                Optional.empty(),
                InstantSource.system());
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
        cluster.close();
        vertx.close().toCompletionStage().toCompletableFuture().get();
    }

    @Test
    void the_gateway_accepts_a_certificate_that_was_issued_for_a_token() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair own = generator.generateKeyPair();
        VantageIssuer issuer = new VantageIssuer(
                authority.own(folder.resolve("issuer")),
                authority.gateway(folder.resolve("another"), "localhost"),
                cluster.fra.getPrivate());

        VantageIssuer.Issued issued = issuer.issue(
                new IdentityName(IdentityName.Kind.VANTAGE, "fra"),
                own.getPublic().getEncoded(),
                Instant.now());
        Files.writeString(fra.certificate(), issued.certificate());
        Files.writeString(fra.key(), KeyPem.write(own.getPrivate()));
        Files.writeString(fra.authorities(), issued.authorities());

        try (RawClient enrolled = RawClient.connect(port, fra)) {
            Assignment assignment = assignment(enrolled);
            taken(enrolled, sealed(cluster.fra, "fra", Instant.now(), report(assignment, 1, 1), assignment));
        }
    }

    @Test
    void a_stolen_certificate_without_the_signing_key_cannot_report() throws Exception {
        try (RawClient thief = RawClient.connect(port, fra)) {
            Assignment assignment = assignment(thief);
            KeyPair own = LinkedCluster.keys();

            refused(thief, sealed(own, "fra", Instant.now(), report(assignment, 1, 1), assignment), Refusal.ENVELOPE);
            refused(thief, new byte[] {1, 2, 3}, Refusal.ENVELOPE);
            assertThat(cluster.feed().newest()).isEmpty();
        }
    }

    @Test
    void a_stolen_identity_can_report_only_for_its_own_vantage() throws Exception {
        try (RawClient thief = RawClient.connect(port, fra)) {
            Assignment assignment = assignment(thief);
            Report ofNyc = new Report(LinkedCluster.NYC, 9, 9, assignment.digest(), List.of(), Report.Control.UNKNOWN);

            refused(thief, sealed(cluster.fra, "fra", Instant.now(), ofNyc, assignment), Refusal.OTHER_VANTAGE);
            refused(thief, sealed(cluster.fra, "nyc", Instant.now(), ofNyc, assignment), Refusal.OTHER_VANTAGE);
            // This includes reports that nyc has signed: a connection accepts only messages of its own agent.
            refused(thief, sealed(cluster.nyc, "nyc", Instant.now(), ofNyc, assignment), Refusal.ENVELOPE);
            thief.send(new LinkMessage.Envelope(0, suspicion(cluster.nyc, LinkedCluster.NYC, assignment)));

            taken(thief, sealed(cluster.fra, "fra", Instant.now(), report(assignment, 1, 1), assignment));
            await().atMost(PATIENCE).until(() -> cluster.holds(report(assignment, 1, 1)));
            assertThat(cluster.feed().newest()).containsOnlyKeys(FRA);
            assertThat(cluster.count(Refusal.OTHER_VANTAGE)).isEqualTo(3);
        }
    }

    @Test
    void the_gateway_records_addresses_and_clock_offsets_of_vantages() throws Exception {
        TlsFiles.Settings nyc = authority.vantage(folder.resolve("nyc"), "nyc");
        try (RawClient one = RawClient.connect(port, fra);
                RawClient other = RawClient.connect(port, nyc)) {
            Assignment assignment = assignment(one);
            assignment(other);
            assertThat(cluster.addresses.all())
                    .containsOnlyKeys(FRA, LinkedCluster.NYC)
                    .containsValues("127.0.0.1");

            taken(one, sealed(cluster.fra, "fra", Instant.now().plusSeconds(30), report(assignment, 1, 1), assignment));
            await().atMost(PATIENCE).until(() -> cluster.holds(report(assignment, 1, 1)));
            assertThat(cluster.feed().clockOffsets().get(FRA)).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(30));
        }
        assertThat(cluster.addresses.all()).as("away for a moment").hasSize(2);
    }

    @Test
    void replayed_old_and_future_reports_are_refused() throws Exception {
        try (RawClient client = RawClient.connect(port, fra)) {
            Assignment assignment = assignment(client);
            byte[] good = sealed(cluster.fra, "fra", Instant.now(), report(assignment, 5, 5), assignment);
            taken(client, good);
            await().atMost(PATIENCE).until(() -> cluster.holds(report(assignment, 5, 5)));

            refused(client, good, Refusal.REPLAYED);
            refused(
                    client,
                    sealed(cluster.fra, "fra", Instant.now(), report(assignment, 5, 4), assignment),
                    Refusal.REPLAYED);
            refused(
                    client,
                    sealed(cluster.fra, "fra", now.minusSeconds(120), report(assignment, 5, 6), assignment),
                    Refusal.CLOCK);
            refused(
                    client,
                    sealed(cluster.fra, "fra", now.plusSeconds(120), report(assignment, 5, 6), assignment),
                    Refusal.CLOCK);
            long tomorrow = now.plus(Duration.ofDays(1)).toEpochMilli();
            refused(
                    client,
                    sealed(cluster.fra, "fra", Instant.now(), report(assignment, tomorrow, 1), assignment),
                    Refusal.CLOCK);

            taken(client, sealed(cluster.fra, "fra", Instant.now(), report(assignment, 5, 6), assignment));
        }
    }

    @Test
    void too_many_or_too_large_messages_close_only_that_connection() throws Exception {
        try (RawClient other = RawClient.connect(port, authority.vantage(folder.resolve("nyc"), "nyc"))) {
            other.keepOpen();
            Assignment ofOther = assignment(other);
            try (RawClient flood = RawClient.connect(port, fra)) {
                for (int i = 0; i < 4 * AgentConnection.OVER_RATE_MAX; i++) {
                    flood.send(new LinkMessage.Envelope(i + 1, new byte[] {1}));
                }
                // A client that keeps sending may see the closed connection before it reads the reason.
                assertThat(flood.closed.get(60, TimeUnit.SECONDS)).matches("1008 more than 20 reports.*|1006 .*");
                await().atMost(PATIENCE).until(() -> cluster.count(Refusal.RATE) > 0);
            }
            try (RawClient huge = RawClient.connect(port, fra)) {
                huge.send(new LinkMessage.Envelope(1, new byte[Gateway.MESSAGE_BYTES_MAX + 1]));
                assertThat(huge.closed.get(60, TimeUnit.SECONDS)).isNotNull();
                await().atMost(PATIENCE).until(() -> cluster.count(Refusal.SIZE) > 0);
            }
            Report report = report(ofOther, 1, 1);
            taken(other, sealed(cluster.nyc, "nyc", Instant.now(), report, ofOther));
        }
    }

    @Test
    void a_message_whose_frames_are_too_large_together_is_refused_with_its_vantage() throws Exception {
        try (RawClient pieces = RawClient.connect(port, fra)) {
            byte[] piece = new byte[Gateway.MESSAGE_BYTES_MAX / 4];
            pieces.send(List.of(piece, piece, piece, piece, piece, piece));

            assertThat(pieces.closed.get(60, TimeUnit.SECONDS)).isNotNull();
            await().atMost(PATIENCE).until(() -> cluster.count(Refusal.SIZE) > 0);
            assertThat(cluster.refused).anyMatch(event -> event.startsWith("fra: a message of more than"));
        }
    }

    @Test
    @Tag("services")
    void after_a_thief_stops_the_original_agents_reports_are_accepted_again() throws Exception {
        try (RawClient agent = RawClient.connect(port, fra)) {
            Assignment assignment = assignment(agent);
            long started = now.toEpochMilli();
            taken(agent, sealed(cluster.fra, "fra", Instant.now(), report(assignment, started, 1), assignment));
            try (RawClient thief = RawClient.connect(port, fra)) {
                assignment(thief);
                Report forged = report(assignment, started + 5_000, 1);
                taken(thief, sealed(cluster.fra, "fra", Instant.now(), forged, assignment));
                await().atMost(PATIENCE).until(() -> cluster.holds(forged));
            }
            refused(
                    agent,
                    sealed(cluster.fra, "fra", Instant.now(), report(assignment, started, 2), assignment),
                    Refusal.REPLAYED);
            assertThat(cluster.refused).anyMatch(event -> event.contains("an agent that started later"));

            long[] sequence = {2};
            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() -> {
                Report next = report(assignment, started, ++sequence[0]);
                agent.send(new LinkMessage.Envelope(
                        sequence[0], sealed(cluster.fra, "fra", Instant.now(), next, assignment)));
                return cluster.feed().newest().get(FRA).report().epoch() == started;
            });
        }
    }

    @Test
    void a_burst_of_suspicions_reaches_an_agent_that_reads() throws Exception {
        try (RawClient agent = RawClient.connect(port, fra)) {
            assignment(agent);
            AgentConnection connection = gateway.all().getFirst();
            int suspicions = 2_000;

            for (int i = 0; i < suspicions; i++) {
                connection.sendSuspicion(new byte[100]);
            }

            for (int i = 0; i < suspicions; i++) {
                assertThat(agent.await(LinkMessage.Envelope.class).sealed()).hasSize(100);
            }
            assertThat(agent.closed).isNotDone();
        }
    }

    @Test
    void an_agent_that_does_not_read_is_disconnected() throws Exception {
        try (RawClient agent = RawClient.connect(port, fra)) {
            assignment(agent);
            agent.keepOpen();
            agent.stopReading();
            AgentConnection connection = gateway.all().getFirst();

            for (int mebibytes = 0; mebibytes < 64; mebibytes++) {
                connection.sendSuspicion(new byte[1 << 20]);
            }

            agent.resumeReading();
            assertThat(agent.closed).succeedsWithin(PATIENCE).isEqualTo("1008 the agent reads too slowly");
        }
    }

    @Test
    void a_report_above_the_size_limit_is_refused() throws Exception {
        try (RawClient client = RawClient.connect(port, fra)) {
            refused(client, new byte[Gateway.MESSAGE_BYTES_MAX - 100], Refusal.SIZE);
        }
    }

    @Test
    void an_invalid_message_closes_the_connection() throws Exception {
        try (RawClient nonsense = RawClient.connect(port, fra);
                RawClient text = RawClient.connect(port, fra)) {
            nonsense.send(new byte[] {77, 1});
            assertThat(nonsense.closed.get(60, TimeUnit.SECONDS)).startsWith("1008 ");
            text.text("hello");
            assertThat(text.closed.get(60, TimeUnit.SECONDS)).startsWith("1008 ");
        }
    }

    @Test
    void above_the_limit_a_vantages_oldest_connection_is_closed() throws Exception {
        try (RawClient oldest = RawClient.connect(port, fra);
                RawClient b = RawClient.connect(port, fra);
                RawClient c = RawClient.connect(port, fra);
                RawClient d = RawClient.connect(port, fra);
                RawClient e = RawClient.connect(port, fra)) {
            assertThat(oldest.closed.get(60, TimeUnit.SECONDS)).contains("more than 4 connections");
            assertThat(List.of(b, c, d, e)).noneMatch(client -> client.closed.isDone());
        }
    }

    @Test
    @Tag("services")
    void silent_and_half_open_connections_are_closed() throws Exception {
        try (Socket halfOpen = new Socket(InetAddress.getLoopbackAddress(), port);
                RawClient silent = RawClient.connect(port, fra)) {
            halfOpen.setSoTimeout(60_000);
            // Without a handshake the gateway closes the connection, and this read returns.
            assertThat(halfOpen.getInputStream().read()).isEqualTo(-1);
            assertThat(silent.closed.get(60, TimeUnit.SECONDS)).isNotNull();
            await().atMost(PATIENCE).until(() -> gateway.all().isEmpty());
        }
    }

    @Test
    void a_certificate_that_names_no_vantage_or_two_is_refused() throws Exception {
        TlsFiles.Settings none = authority.uris(folder.resolve("none"), List.of("spiffe://example/fra"));
        TlsFiles.Settings two =
                authority.uris(folder.resolve("two"), List.of("trimtab:vantage:fra", "trimtab:vantage:nyc"));
        TlsFiles.Settings stranger = authority.vantage(folder.resolve("stranger"), "stranger");

        assertThat(rejection(none)).contains("URI:trimtab:vantage:NAME");
        assertThat(rejection(two)).contains("URI:trimtab:vantage:NAME");
        assertThat(rejection(stranger)).contains("vantage stranger is not in the configuration");
        assertThat(cluster.count(Refusal.CERTIFICATE)).isEqualTo(2);
        assertThat(cluster.count(Refusal.UNKNOWN_VANTAGE)).isEqualTo(1);
    }

    @Test
    void connections_without_a_valid_certificate_or_with_old_tls_are_refused() throws Exception {
        TlsFiles.Settings foreign = new TestAuthority().vantage(folder.resolve("foreign"), "fra");
        TlsFiles.Settings over = authority.vantage(folder.resolve("over"), "fra", now.minusSeconds(60));

        assertThatThrownBy(() -> RawClient.connect(port, Optional.empty(), fra, Set.of("TLSv1.3")))
                .isInstanceOf(ExecutionException.class);
        assertThatThrownBy(() -> RawClient.connect(port, Optional.of(foreign), fra, Set.of("TLSv1.3")))
                .isInstanceOf(ExecutionException.class);
        assertThatThrownBy(() -> RawClient.connect(port, Optional.of(over), fra, Set.of("TLSv1.3")))
                .isInstanceOf(ExecutionException.class);
        assertThatThrownBy(() -> RawClient.connect(port, Optional.of(fra), fra, Set.of("TLSv1.2")))
                .isInstanceOf(ExecutionException.class);
        try (RawClient good = RawClient.connect(port, fra)) {
            assertThat(assignment(good).vantage()).isEqualTo(FRA);
        }
    }

    @Test
    void without_a_certificate_a_client_can_only_enrol() throws Exception {
        int there = FreePort.any();
        try (Gateway enrolling = Gateway.start(
                        vertx,
                        new Gateway.Settings(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), there),
                                authority.gateway(folder.resolve("enrolling"), "localhost"),
                                Optional.empty()),
                        cluster.inlet(),
                        new CertificateExpiryEvents(
                                "gateway", event -> {}, (whose, left) -> {}, InstantSource.system()),
                        Optional.of(new Gateway.Issuing(
                                Optional.of(request -> request.response().end("enrolled")),
                                (vantage, present) -> Optional.empty())),
                        InstantSource.system());
                HttpClient client =
                        HttpClient.newBuilder().sslContext(authority.trusting()).build()) {
            assertThat(enrolling.all()).isEmpty();
            assertThat(answer(client, there, "POST", "/enrol")).isEqualTo("200 enrolled");
            for (String[] other : new String[][] {{"GET", "/enrol"}, {"POST", "/v1/link"}, {"GET", "/v1/overview"}}) {
                assertThat(answer(client, there, other[0], other[1]))
                        .isEqualTo("403 a client without a certificate can only join with a token");
            }
            assertThatThrownBy(() -> RawClient.connect(there, Optional.empty(), fra, Set.of("TLSv1.3")))
                    .hasCauseInstanceOf(UpgradeRejectedException.class);
            try (RawClient agent = RawClient.connect(there, fra)) {
                assertThat(assignment(agent).vantage()).isEqualTo(FRA);
            }
        }
    }

    private static String answer(HttpClient client, int port, String method, String path) throws Exception {
        HttpResponse<String> answer = client.send(
                HttpRequest.newBuilder(URI.create("https://localhost:" + port + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.body();
    }

    private String rejection(TlsFiles.Settings files) {
        try (RawClient unexpected = RawClient.connect(port, files)) {
            throw new AssertionError("connected, closed: " + unexpected.closed.isDone());
        } catch (Exception refused) {
            assertThat(refused).hasCauseInstanceOf(UpgradeRejectedException.class);
            UpgradeRejectedException answer = (UpgradeRejectedException) refused.getCause();
            assertThat(answer.getStatus()).isEqualTo(403);
            return answer.getBody().toString();
        }
    }

    private Assignment assignment(RawClient client) throws InterruptedException {
        LinkMessage.Envelope first = client.await(LinkMessage.Envelope.class);
        return SignedMessage.open(cluster.controller.getPublic(), SignedMessage.Kind.ASSIGNMENT, first.sealed())
                .optional()
                .flatMap(opened -> AssignmentCodec.decode(opened.payload()).optional())
                .orElseThrow();
    }

    private static byte[] suspicion(KeyPair keys, VantageId by, Assignment assignment) {
        Suspicion suspicion = new Suspicion(by, assignment.checks().get(0).id().target());
        return SignedMessage.seal(
                keys.getPrivate(), SignedMessage.Kind.SUSPICION, by.value(), Instant.now(), suspicion.bytes());
    }

    private static void taken(RawClient client, byte[] sealed) throws InterruptedException {
        client.send(new LinkMessage.Envelope(4711, sealed));
        assertThat(client.await(LinkMessage.Acknowledged.class)).isEqualTo(new LinkMessage.Acknowledged(4711));
    }

    private static void refused(RawClient client, byte[] sealed, Refusal why) throws InterruptedException {
        client.send(new LinkMessage.Envelope(42, sealed));
        LinkMessage.Refused refused = client.await(LinkMessage.Refused.class);
        assertThat(refused.word()).isEqualTo(why.name());
        assertThat(refused.sentence()).isNotEmpty();
    }
}

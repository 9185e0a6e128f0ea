package dev.trimtab.controller.gateway;

import static dev.trimtab.controller.cluster.LinkedCluster.FRA;
import static dev.trimtab.controller.cluster.LinkedCluster.NYC;
import static dev.trimtab.controller.cluster.LinkedCluster.report;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.agent.link.GatewayLink;
import dev.trimtab.contract.FreePort;
import dev.trimtab.controller.ProxyServer;
import dev.trimtab.controller.cluster.ClusterLinkContract;
import dev.trimtab.controller.cluster.LinkedCluster;
import dev.trimtab.controller.cluster.Refusal;
import dev.trimtab.controller.enrol.VantageIssuer;
import dev.trimtab.controller.tls.CertificateExpiryEvents;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.http.Proxies;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.pki.IdentityName;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The link through a gateway with real TLS connections, and changes of certificates. */
@SuppressWarnings("NullAway.Init") // set before each test
@Execution(ExecutionMode.CONCURRENT) // mostly waits for connections and for changed files to be noticed
final class GatewayLinkIT extends ClusterLinkContract<GatewayLink> {

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private TestAuthority authority;
    private Gateway first;
    private Gateway second;
    private int port;
    private int secondPort;

    @BeforeEach
    void start() throws Exception {
        authority = new TestAuthority();
        authority.gateway(folder.resolve("gateway"), "localhost");
        authority.vantage(folder.resolve("fra"), "fra");
        authority.vantage(folder.resolve("nyc"), "nyc");
        Files.writeString(folder.resolve("revoked"), "# nothing yet\n");
        port = FreePort.any();
        secondPort = FreePort.any();
        cluster = new LinkedCluster();
        // Agents must be able to start before the gateways.
        link = link(FRA, "fra", cluster.fra, port, secondPort);
        otherLink = link(NYC, "nyc", cluster.nyc, port);
        cluster.start();
        first = gateway(port);
        second = gateway(secondPort);
    }

    @AfterEach
    void stop() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
        cluster.close();
        vertx.close().toCompletionStage().toCompletableFuture().get();
    }

    @Test
    void an_agent_switches_to_another_gateway_when_its_own_stops() throws Exception {
        Assignment assignment = assigned(link);
        awaitSent(link, assignment, 1);

        first.close();
        awaitSent(link, assignment, 100);
        second.close();
        assertThat(link.report(report(assignment, 1, 200))).isFalse();
        first = gateway(port);
        awaitSent(link, assignment, 300);
    }

    @Test
    void a_renewed_certificate_is_used_without_a_restart() throws Exception {
        Assignment assignment = assigned(link);
        awaitSent(link, assignment, 1);
        BigInteger old = serial("fra");

        authority.vantage(folder.resolve("fra"), "fra");
        // Revoking the old certificate proves that the new one is used, because reports still arrive.
        await().atMost(PATIENCE)
                .until(() -> serials(first, FRA).equals(List.of(serial("fra")))
                        || serials(second, FRA).equals(List.of(serial("fra"))));
        Files.writeString(folder.resolve("revoked"), old.toString(16) + " # was fra's\n");
        awaitSent(link, assignment, 100);
        assertThat(cluster.count(Refusal.REVOKED)).isZero();
    }

    @Test
    void an_agents_certificate_is_renewed_through_the_gateway_before_it_ends() throws Exception {
        // It ends in an hour.
        authority.vantage(folder.resolve("old"), "fra", Instant.now().plusSeconds(3600));
        BigInteger old = serial("old");
        String key = Files.readString(folder.resolve("old/tls.key"));
        VantageIssuer issuer = new VantageIssuer(
                authority.own(folder.resolve("issuer")), files("gateway"), cluster.controller.getPrivate());
        int there = FreePort.any();
        Gateway renewing = Gateway.start(
                vertx,
                settings(there, "gateway"),
                cluster.inlet(),
                expiryEvents(),
                Optional.of(new Gateway.Issuing(
                        Optional.empty(),
                        (vantage, present) -> issuer.renew(
                                        new IdentityName(IdentityName.Kind.VANTAGE, vantage.value()),
                                        present,
                                        Instant.now())
                                .map(VantageIssuer.Issued::certificate))),
                InstantSource.system());
        open.push(renewing);
        link.close();
        GatewayLink joined = link(FRA, "old", cluster.fra, there);
        awaitSent(joined, assigned(joined), 1);

        await().atMost(PATIENCE)
                .until(() ->
                        !serial("old").equals(old) && serials(renewing, FRA).equals(List.of(serial("old"))));
        assertThat(Files.readString(folder.resolve("old/tls.key"))).isEqualTo(key);
        awaitSent(joined, assigned(joined), 100);
    }

    @Test
    void mismatched_files_are_ignored_until_they_match() throws Exception {
        Assignment assignment = assigned(link);
        awaitSent(link, assignment, 1);
        String key = Files.readString(folder.resolve("fra/tls.key"));

        authority.vantage(folder.resolve("other"), "fra");
        Files.copy(
                folder.resolve("other/tls.crt"),
                folder.resolve("fra/tls.crt"),
                java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        TlsFiles files = new TlsFiles(vertx, files("fra"));
        assertThat(files.changed())
                .get()
                .isInstanceOfSatisfying(
                        TlsFiles.Reading.Bad.class,
                        bad -> assertThat(bad.sentence())
                                .contains("does not belong to the certificate")
                                .doesNotContain(key));
        awaitSent(link, assignment, 10);

        Files.copy(
                folder.resolve("other/tls.key"),
                folder.resolve("fra/tls.key"),
                java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        await().atMost(PATIENCE)
                .until(() -> serials(first, FRA).equals(List.of(serial("fra")))
                        || serials(second, FRA).equals(List.of(serial("fra"))));
        awaitSent(link, assignment, 20);
    }

    @Test
    void a_gateways_own_certificate_is_renewed_while_it_runs() throws Exception {
        BigInteger old = served(port).getSerialNumber();

        authority.gateway(folder.resolve("gateway"), "localhost");

        await().atMost(PATIENCE).until(() -> served(port).getSerialNumber().equals(serial("gateway")));
        assertThat(served(port).getSerialNumber()).isNotEqualTo(old);
        awaitSent(link, assigned(link), 1);
    }

    @Test
    void a_revoked_certificates_connection_is_closed_and_new_ones_are_refused() throws Exception {
        Assignment assignment = assigned(link);
        awaitSent(link, assignment, 1);
        awaitSent(otherLink, assigned(otherLink), 1);

        Files.writeString(folder.resolve("revoked"), serial("fra").toString(16) + "\n");

        await().atMost(PATIENCE)
                .until(() -> serials(first, FRA).isEmpty()
                        && serials(second, FRA).isEmpty()
                        && cluster.count(Refusal.REVOKED) > 2);
        assertThat(link.report(report(assignment, 1, 50))).isFalse();
        assertThat(cluster.refused)
                .anySatisfy(message ->
                        assertThat(message).startsWith("fra: certificate ").endsWith("is revoked"));
        awaitSent(otherLink, assigned(otherLink), 60);

        // An invalid line does not undo an earlier revocation.
        Files.writeString(folder.resolve("revoked"), "no number\n");
        await().atMost(PATIENCE)
                .until(() -> events.stream().anyMatch(event -> event.sentence().contains("line 1")));
        assertThat(link.report(report(assignment, 1, 70))).isFalse();

        Files.writeString(folder.resolve("revoked"), "\n");
        awaitSent(link, assignment, 80);
    }

    @Test
    void an_expired_certificates_connection_is_closed_after_a_warning() throws Exception {
        authority.vantage(folder.resolve("short"), "fra", Instant.now().plusSeconds(6));
        GatewayLink shortlived = link(FRA, "short", cluster.fra, port);
        link.close();
        awaitSent(shortlived, assigned(shortlived), 1);

        await().atMost(PATIENCE)
                .until(() -> events.stream()
                        .anyMatch(event -> event.type() == Event.Type.CERTIFICATE_TROUBLE
                                && event.sentence().contains("the certificate of vantage fra expires in")));
        await().atMost(PATIENCE).until(() -> serials(first, FRA).isEmpty());
        assertThat(shortlived.report(report(assigned(shortlived), 1, 50))).isFalse();
    }

    @Test
    void the_connection_of_a_removed_vantage_is_closed() throws Exception {
        awaitSent(otherLink, assigned(otherLink), 1);

        cluster.take(cluster.without(NYC));

        await().atMost(PATIENCE).until(() -> serials(first, NYC).isEmpty());
        cluster.take(cluster.spec);
        awaitSent(otherLink, assigned(otherLink), 50);
    }

    @Test
    void an_agent_refuses_a_gateway_with_another_name() throws Exception {
        Assignment assignment = assigned(link);
        link.close();
        authority.gateway(folder.resolve("elsewhere"), "elsewhere.example");
        int there = FreePort.any();
        open.push(Gateway.start(
                vertx,
                settings(there, "elsewhere"),
                cluster.inlet(),
                expiryEvents(),
                Optional.empty(),
                InstantSource.system()));
        GatewayLink misled = link(FRA, "fra", cluster.fra, there, port);

        // The agent must have tried both gateways and be connected only to the correct one.
        awaitSent(misled, assignment(misled, assignment), 1);
        first.close();
        assertThat(misled.report(report(assignment, 1, 2))).isFalse();
    }

    @Test
    void an_agent_connects_through_the_proxy_of_its_environment() throws Exception {
        link.close();
        authority.gateway(folder.resolve("far"), "gateway.example");
        int there = FreePort.any();
        open.push(Gateway.start(
                vertx,
                settings(there, "far"),
                cluster.inlet(),
                expiryEvents(),
                Optional.empty(),
                InstantSource.system()));
        ProxyServer proxy = new ProxyServer(there, 403);
        open.push(proxy);
        GatewayLink behind = link(
                FRA,
                "fra",
                cluster.fra,
                List.of(InetSocketAddress.createUnresolved("gateway.example", 7443)),
                Proxies.of(Map.of("HTTPS_PROXY", proxy.url(""))));

        awaitSent(behind, assigned(behind), 1);
        assertThat(proxy.requests).first().asString().startsWith("CONNECT gateway.example:7443 ");
    }

    @Test
    void a_failed_start_of_a_gateway_is_explained_in_one_sentence() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> gateway(taken.getLocalPort()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cannot listen on")
                    .hasMessageContaining(Integer.toString(taken.getLocalPort()));
        }
        assertThatThrownBy(() -> Gateway.start(
                        vertx,
                        settings(FreePort.any(), "nowhere"),
                        cluster.inlet(),
                        expiryEvents(),
                        Optional.empty(),
                        InstantSource.system()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("nowhere/tls.crt");
        Files.delete(folder.resolve("revoked"));
        assertThatThrownBy(() -> gateway(FreePort.any()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("revoked");
    }

    private Assignment assigned(GatewayLink of) throws InterruptedException {
        BlockingQueue<Assignment> assignments = new LinkedBlockingQueue<>();
        of.onAssignment(assignments::add);
        return Optional.ofNullable(assignments.poll(60, TimeUnit.SECONDS)).orElseThrow();
    }

    private Assignment assignment(GatewayLink of, Assignment expected) throws InterruptedException {
        assertThat(assigned(of)).isEqualTo(expected);
        return expected;
    }

    /** Sends reports with increasing numbers, like an agent, until one arrives. */
    private void awaitSent(GatewayLink by, Assignment assignment, long sequence) {
        long[] next = {sequence};
        await().atMost(PATIENCE).until(() -> by.report(report(assignment, 1, next[0]++)));
    }

    private GatewayLink link(VantageId vantage, String identity, KeyPair keys, int... ports) {
        List<InetSocketAddress> gateways = java.util.Arrays.stream(ports)
                .mapToObj(at -> InetSocketAddress.createUnresolved("localhost", at))
                .toList();
        return link(vantage, identity, keys, gateways, Proxies.NONE);
    }

    private GatewayLink link(
            VantageId vantage, String identity, KeyPair keys, List<InetSocketAddress> gateways, Proxies proxies) {
        GatewayLink made = GatewayLink.connect(new GatewayLink.Settings(
                vantage, gateways, proxies, files(identity), keys.getPrivate(), cluster.controller.getPublic()));
        open.push(made);
        return made;
    }

    private TlsFiles.Settings files(String identity) {
        Path own = folder.resolve(identity);
        return new TlsFiles.Settings(own.resolve("tls.crt"), own.resolve("tls.key"), own.resolve("ca.crt"));
    }

    private Gateway.Settings settings(int at, String identity) {
        return new Gateway.Settings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), at),
                files(identity),
                Optional.of(folder.resolve("revoked")));
    }

    private CertificateExpiryEvents expiryEvents() {
        return new CertificateExpiryEvents("gateway", events::add, (whose, left) -> {}, InstantSource.system());
    }

    private Gateway gateway(int at) throws IOException {
        Gateway gateway = Gateway.start(
                vertx,
                settings(at, "gateway"),
                cluster.inlet(),
                expiryEvents(),
                Optional.empty(),
                InstantSource.system());
        open.push(gateway);
        return gateway;
    }

    /** The serial numbers of the certificates of a vantage's open connections. */
    private static List<BigInteger> serials(Gateway gateway, VantageId vantage) {
        return gateway.all().stream()
                .map(AgentConnection::certificate)
                .filter(certificate -> certificate.vantage().equals(vantage))
                .map(VantageCertificate::serial)
                .toList();
    }

    private BigInteger serial(String identity) throws Exception {
        try (var in = Files.newInputStream(folder.resolve(identity).resolve("tls.crt"))) {
            return ((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in))
                    .getSerialNumber();
        }
    }

    private X509Certificate served(int at) throws Exception {
        return RawClient.certificateOf(at, files("fra"));
    }
}

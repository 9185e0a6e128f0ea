package dev.trimtab.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.contract.FreePort;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.Assertion.Severity;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.link.message.Check;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Host names in the TLS handshake and the certificates that browsers accept for them, tested against an nginx that
 * refuses unknown names.
 */
class CertificateRulesIT {
    private static final Assertion THERE = new Assertion.Body(
            Optional.of("our home page"), Optional.empty(), 4096, FailureClass.CONTENT, Severity.FAILED);
    private static final InstantSource CLOCK = InstantSource.system();

    @TempDir
    private static Path dir;

    private static X509Bundle authority;
    private static String trust;
    private static ServerProcess nginx;
    private static int port;

    private final HttpProber prober = HttpProbers.of(AllowedRanges.of("127.0.0.0/8"), CLOCK);

    @BeforeAll
    static void start() throws Exception {
        port = FreePort.any();
        authority = Edges.authority();
        trust = Edges.pem(dir, authority);
        Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxr-xr-x"));
        StringBuilder servers = new StringBuilder();
        server(servers, "my_shop.example.test", Edges.server(authority, Duration.ofDays(40), "*.example.test"));
        server(servers, "intranet", Edges.server(authority, Duration.ofDays(40), "intranet"));
        server(servers, "a.wild.example.test", Edges.server(authority, Duration.ofDays(40), "*.wild.example.test"));
        server(servers, "a.b.wild.example.test", Edges.server(authority, Duration.ofDays(40), "*.wild.example.test"));
        server(servers, "common.example.test", common("common.example.test"));
        server(servers, "renewed.example.test", Edges.server(authority, Duration.ofDays(40), "renewed.example.test"));
        // A new root, cross-signed by an older root for old clients. The cross-signature has expired (Let's Encrypt,
        // 2021).
        X509Bundle older = Edges.authority();
        X509Bundle crossed = new CertificateBuilder()
                .publicKey(authority.getKeyPair().getPublic())
                .subject("CN=test authority")
                .setIsCertificateAuthority(true)
                .notBefore(Instant.now().minus(Duration.ofDays(90)))
                .notAfter(Instant.now().minus(Duration.ofDays(1)))
                .buildIssuedBy(older);
        server(
                servers,
                "crossed.example.test",
                Edges.server(authority, Duration.ofDays(40), "crossed.example.test"),
                crossed.getCertificatePEM());
        X509Bundle ending = new CertificateBuilder()
                .ecp256()
                .subject("CN=ending intermediate")
                .setIsCertificateAuthority(true)
                .notAfter(Instant.now().plus(Duration.ofDays(5)))
                .buildIssuedBy(authority);
        server(servers, "ending.example.test", Edges.server(ending, Duration.ofDays(40), "ending.example.test"));
        Path conf = Files.writeString(dir.resolve("nginx.conf"), """
                daemon off;
                worker_processes 1;
                pid %1$s/nginx.pid;
                error_log stderr;
                events { worker_connections 64; }
                http {
                  access_log off;
                  client_body_temp_path %1$s/body; proxy_temp_path %1$s/proxy; fastcgi_temp_path %1$s/fcgi;
                  uwsgi_temp_path %1$s/uwsgi; scgi_temp_path %1$s/scgi;
                  server { listen 127.0.0.1:%2$d ssl default_server; ssl_reject_handshake on; }
                  %3$s
                }
                """.formatted(dir, port, servers));
        nginx = ServerProcess.start(
                dir,
                List.of("/usr/sbin/nginx", "-p", dir.toString(), "-c", conf.toString()),
                CertificateRulesIT::listens);
    }

    @AfterAll
    static void end() {
        if (nginx != null) {
            nginx.close();
        }
    }

    private static boolean listens() {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    private static void server(StringBuilder servers, String name, X509Bundle certificate) throws Exception {
        server(servers, name, certificate, "");
    }

    private static void server(StringBuilder servers, String name, X509Bundle certificate, String sentToo)
            throws Exception {
        Files.writeString(dir.resolve(name + ".pem"), certificate.getCertificatePathPEM() + "\n" + sentToo);
        Files.writeString(dir.resolve(name + ".key"), certificate.getPrivateKeyPEM());
        servers.append("""
                server {
                  listen 127.0.0.1:%1$d ssl; server_name %2$s;
                  ssl_certificate %3$s/%2$s.pem; ssl_certificate_key %3$s/%2$s.key;
                  location / { return 200 "our home page for $ssl_server_name"; }
                }
                """.formatted(port, name, dir));
    }

    private static X509Bundle common(String name) throws Exception {
        return new CertificateBuilder()
                .ecp256()
                .subject("O=Example,CN=" + name)
                .addExtendedKeyUsageServerAuth()
                .notAfter(Instant.now().plus(Duration.ofDays(40)))
                .buildIssuedBy(authority);
    }

    @ParameterizedTest
    @ValueSource(strings = {"my_shop.example.test", "intranet", "a.wild.example.test", "renewed.example.test:443"})
    void hosts_that_browsers_accept_are_sent_as_server_name(String host) throws Exception {
        ProbeResult result = probe(host, THERE);
        assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Pass());
    }

    @Test
    void a_wildcard_matches_one_label() throws Exception {
        ProbeResult result = probe("a.b.wild.example.test");
        assertThat(result.outcome()).isEqualTo(new Outcome.Fail(FailureClass.TLS));
        assertThat(result.detail()).contains("not for a.b.wild.example.test, but for *.wild.example.test");
    }

    /** Earlier versions accepted the common name; browsers do not. */
    @Test
    void a_common_name_alone_is_a_warning_until_the_target_has_had_a_valid_certificate() throws Exception {
        ProbeResult before = probe("common.example.test");
        assertThat(before.outcome()).isEqualTo(new Outcome.Degraded(FailureClass.TLS));
        assertThat(before.detail()).contains("no subjectAltName, only the common name common.example.test");

        assertThat(probe("renewed.example.test").outcome()).isEqualTo(new Outcome.Pass());
        assertThat(probe("common.example.test").outcome()).isEqualTo(new Outcome.Fail(FailureClass.TLS));
    }

    @Test
    void a_common_name_alone_is_a_failure_for_new_targets() throws Exception {
        Assertion ofNewTarget =
                new Assertion.Tls(Optional.of("{host}"), 0, FailureClass.TLS, Assertion.Severity.FAILED);
        ProbeResult first = probe("common.example.test", ofNewTarget);
        assertThat(first.outcome()).isEqualTo(new Outcome.Fail(FailureClass.TLS));
        assertThat(first.detail()).contains("no subjectAltName, only the common name common.example.test");
        assertThat(probe("renewed.example.test", ofNewTarget).outcome()).isEqualTo(new Outcome.Pass());
    }

    @Test
    void only_the_accepted_certificate_path_must_be_valid_for_long_enough() throws Exception {
        Assertion.Tls lasts =
                new Assertion.Tls(Optional.empty(), 0, 7, Optional.empty(), false, FailureClass.TLS, Severity.FAILED);
        ProbeResult crossed = probe("crossed.example.test", lasts);
        assertThat(crossed.outcome()).as(crossed.detail()).isEqualTo(new Outcome.Pass());
        assertThat(crossed.detail()).doesNotContain("days left");
        ProbeResult ending = probe("ending.example.test", lasts);
        assertThat(ending.outcome()).as("still valid").isEqualTo(new Outcome.Pass());
        assertThat(ending.detail()).contains("CN=ending intermediate has 4 days left, fewer than 7");
    }

    /** All checks have the same identifier: for the prober this is one target whose certificate changes. */
    private ProbeResult probe(String host, Assertion... assertions) throws Exception {
        Check check = Checks.check(RequestSpec.Scheme.HTTPS, port, host, trust, Duration.ofSeconds(30), assertions);
        return prober.probe(check, ProbeResult.Turn.INTERVAL)
                .get(60, TimeUnit.SECONDS)
                .result();
    }

    @AfterEach
    void close() {
        prober.close();
    }
}

package dev.trimtab.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.contract.FreePort;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.Assertion.Severity;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ProbeEvidence;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every kind of HTTP, TLS and TCP probe, against nginx. */
class NginxProbesIT {
    private static final Assertion OK =
            new Assertion.Status(new TreeSet<>(Set.of(200)), FailureClass.STATUS, Severity.FAILED);
    private static final Assertion OURS = new Assertion.Body(
            Optional.of("data-build=\"1234567\""), Optional.empty(), 4096, FailureClass.CONTENT, Severity.FAILED);
    private static final HttpProber PROBER =
            HttpProbers.of(AllowedRanges.of("127.0.0.0/8,::1"), InstantSource.system());

    @TempDir
    private static Path dir;

    private static ServerProcess nginx;
    private static int plain;
    private static int tls;
    private static String trust;

    @BeforeAll
    static void start() throws Exception {
        plain = FreePort.any();
        tls = FreePort.any();
        X509Bundle ca = Edges.authority();
        X509Bundle edge = Edges.server(ca, Duration.ofDays(40), Checks.HOST);
        trust = Edges.pem(dir, ca);
        Files.writeString(dir.resolve("edge.pem"), edge.getCertificatePathPEM());
        Files.writeString(dir.resolve("edge.key"), edge.getPrivateKeyPEM());
        Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path conf = Files.writeString(dir.resolve("nginx.conf"), """
                daemon off;
                worker_processes 1;
                pid %1$s/nginx.pid;
                error_log stderr;
                events { worker_connections 256; }
                http {
                  log_format asked '$request_uri $http_x_probe_key $server_protocol';
                  access_log %1$s/access.log asked;
                  client_body_temp_path %1$s/body; proxy_temp_path %1$s/proxy; fastcgi_temp_path %1$s/fcgi;
                  uwsgi_temp_path %1$s/uwsgi; scgi_temp_path %1$s/scgi;
                  gzip on; gzip_min_length 1; gzip_types text/plain;
                  server {
                    listen 127.0.0.1:%2$d; listen [::1]:%2$d; listen 127.0.0.1:%3$d ssl http2; listen [::1]:%3$d ssl http2;
                    ssl_certificate %1$s/edge.pem; ssl_certificate_key %1$s/edge.key;
                    ssl_protocols TLSv1.2 TLSv1.3;
                    add_header X-Cache "HIT from fra3"; add_header CF-Ray "8f1-FRA";
                    location / { default_type text/html; return 200 '<html data-build="1234567">$http_host $server_protocol</html>'; }
                    location /behind { if ($http_x_probe_key != "open sesame") { return 403; } default_type text/html; return 200 '<html data-build="1234567">'; }
                    location /status.json { default_type application/json; return 200 '{"status":{"indicator":"major"}}'; }
                    location /fails { return 500 "token=abcdefgh12345678 broken"; }
                    location /moved { return 302 /behind; }
                    location = /own-port { return 301 /; }
                    location = /usual-port { return 301 https://%4$s:443/; }
                    location = /same-scheme { absolute_redirect off; return 301 //%4$s/; }
                    location = /characters { return 301 https://%4$s/größe?farbe=grün#oben; }
                    location = /elsewhere { return 301 https://other.example.test/; }
                  }
                }
                """.formatted(dir, plain, tls, Checks.HOST));
        nginx = ServerProcess.start(
                dir, List.of("/usr/sbin/nginx", "-p", dir.toString(), "-c", conf.toString()), () -> listens(plain));
        PROBER.warmUp();
    }

    @AfterAll
    static void end() {
        PROBER.close();
        if (nginx != null) {
            nginx.close();
        }
    }

    private static boolean listens(int port) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    @Test
    void application_and_cached_object_probes_work_with_http1_and_http2() throws Exception {
        for (ProbeKind kind : List.of(ProbeKind.APPLICATION, ProbeKind.CACHED_OBJECT)) {
            ProbeResultWithEvidence one = probe(Checks.as(kind, https("/", RequestSpec.Protocol.HTTP1)));
            assertThat(one.result().outcome()).as(one.result().detail()).isEqualTo(new Outcome.Pass());
            ProbeResultWithEvidence two =
                    probe(Checks.as(kind, https("/", RequestSpec.Protocol.H2, RequestSpec.Protocol.HTTP1)));
            assertThat(two.result().outcome()).as(two.result().detail()).isEqualTo(new Outcome.Pass());
            ProbeEvidence shown = two.evidence().get();
            assertThat(shown.protocol()).isEqualTo("HTTP/2, TLSv1.3");
            assertThat(one.evidence().get().protocol()).isEqualTo("HTTP/1.1, TLSv1.3");
            assertThat(shown.address()).isEqualTo("127.0.0.1:" + tls);
            assertThat(shown.headers())
                    .containsEntry("x-cache", "HIT from fra3")
                    .containsEntry("cf-ray", "8f1-FRA");
            assertThat(shown.chain().getFirst().names()).containsExactly(Checks.HOST);
            assertThat(shown.body())
                    .as("a passed probe has no body in its evidence")
                    .isEmpty();
            assertThat(two.result().phases().tlsMicros()).isPositive();
            assertThat(two.result().phases().totalMicros())
                    .isGreaterThanOrEqualTo(two.result().phases().firstByteMicros());
        }
    }

    @Test
    void a_probe_for_http2_only_does_not_fall_back_to_http1() throws Exception {
        assertThat(probe(https("/", RequestSpec.Protocol.H2)).result().outcome())
                .isEqualTo(new Outcome.Pass());
        io.vertx.core.Vertx vertx = io.vertx.core.Vertx.vertx();
        try {
            X509Bundle ca = Edges.authority();
            int port = Edges.serve(
                    vertx,
                    Edges.tls(Edges.server(ca, Duration.ofDays(9), Checks.HOST)).setUseAlpn(false),
                    request -> request.response().end("<html data-build=\"1234567\">"));
            String other = Edges.pem(Files.createDirectory(dir.resolve("other")), ca);
            Check only =
                    Checks.check(RequestSpec.Scheme.HTTPS, port, Checks.HOST, other, Duration.ofSeconds(20), OK, OURS);
            assertThat(probe(Checks.asking(
                                    Checks.request(only)
                                            .protocols(RequestSpec.Protocol.H2)
                                            .done(),
                                    only))
                            .result()
                            .outcome())
                    .isEqualTo(new Outcome.Fail(FailureClass.PROTOCOL));
            assertThat(probe(Checks.asking(
                                    Checks.request(only)
                                            .protocols(RequestSpec.Protocol.H2, RequestSpec.Protocol.HTTP1)
                                            .done(),
                                    only))
                            .result()
                            .outcome())
                    .isEqualTo(new Outcome.Pass());
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void a_forced_miss_uses_a_new_url_each_time() throws Exception {
        Check check = Checks.as(
                ProbeKind.FORCED_MISS, https("/?probe={nonce}", RequestSpec.Protocol.H2, RequestSpec.Protocol.HTTP1));
        assertThat(probe(check).result().outcome()).isEqualTo(new Outcome.Pass());
        assertThat(probe(check).result().outcome()).isEqualTo(new Outcome.Pass());
        List<String> asked = Files.readAllLines(dir.resolve("access.log")).stream()
                .filter(line -> line.startsWith("/?probe="))
                .toList();
        assertThat(asked).hasSizeGreaterThanOrEqualTo(2).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/own-port", "/usual-port", "/same-scheme", "/characters"})
    void all_forms_of_redirects_to_the_same_server_are_followed(String path) throws Exception {
        for (RequestSpec.Protocol protocol : RequestSpec.Protocol.values()) {
            Check check = https(path, protocol);
            ProbeResult result = probe(
                            Checks.asking(Checks.request(check).redirects(3).done(), check))
                    .result();
            assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Pass());
        }
        Check elsewhere = https("/elsewhere", RequestSpec.Protocol.HTTP1);
        assertThat(probe(Checks.asking(Checks.request(elsewhere).redirects(3).done(), elsewhere))
                        .result()
                        .detail())
                .startsWith("status 301");
    }

    @Test
    void the_path_is_the_same_in_http1_and_http2() throws Exception {
        for (RequestSpec.Protocol protocol : RequestSpec.Protocol.values()) {
            ProbeResult result = probe(https("/größe und/mehr?farbe=grün&x=%20#oben", protocol))
                    .result();
            assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Pass());
        }
        assertThat(Files.readAllLines(dir.resolve("access.log")))
                .contains(
                        "/gr%C3%B6%C3%9Fe%20und/mehr?farbe=gr%C3%BCn&x=%20 - HTTP/1.1",
                        "/gr%C3%B6%C3%9Fe%20und/mehr?farbe=gr%C3%BCn&x=%20 - HTTP/2.0");
    }

    @Test
    void a_pinned_probe_does_not_use_the_targets_dns() throws Exception {
        Check dead = https("/", RequestSpec.Protocol.HTTP1);
        for (AddressFamily family : AddressFamily.values()) {
            Check pinned = new Check(
                    Checks.over(family, dead).id(),
                    ProbeKind.PINNED,
                    new Answer.Addresses(List.of(InetAddress.getByName("127.0.0.1"), InetAddress.getByName("::1"))),
                    "",
                    Checks.request(dead).port(tls).done(),
                    dead.assertions(),
                    dead.detect());
            ProbeResultWithEvidence probed = probe(pinned);
            assertThat(probed.result().outcome()).as(probed.result().detail()).isEqualTo(new Outcome.Pass());
            assertThat(probed.evidence().get().address())
                    .isEqualTo(family == AddressFamily.V4 ? "127.0.0.1:" + tls : "0:0:0:0:0:0:0:1:" + tls);
        }
    }

    @Test
    void tcp_and_tls_probes_end_after_their_phase() throws Exception {
        ProbeResultWithEvidence tcp = probe(Checks.as(ProbeKind.TCP, with(https("/", RequestSpec.Protocol.HTTP1))));
        assertThat(tcp.result().outcome()).isEqualTo(new Outcome.Pass());
        assertThat(tcp.result().phases().connectMicros()).isPositive();
        assertThat(tcp.result().phases().tlsMicros()).isZero();
        ProbeResultWithEvidence shaken = probe(Checks.as(
                ProbeKind.TLS,
                with(
                        https("/", RequestSpec.Protocol.HTTP1),
                        new Assertion.Tls(Optional.of(Checks.HOST), 30, FailureClass.TLS, Severity.FAILED))));
        assertThat(shaken.result().outcome()).as(shaken.result().detail()).isEqualTo(new Outcome.Pass());
        assertThat(shaken.result().phases().firstByteMicros()).isZero();
        ProbeResultWithEvidence soon = probe(Checks.as(
                ProbeKind.TLS,
                with(
                        https("/", RequestSpec.Protocol.HTTP1),
                        new Assertion.Tls(Optional.of(Checks.HOST), 60, FailureClass.TLS, Severity.DEGRADED))));
        assertThat(soon.result().outcome()).isEqualTo(new Outcome.Pass());
        assertThat(soon.result().detail()).contains("days left, fewer than 60");
        Check closed = Checks.as(ProbeKind.TCP, Checks.http(FreePort.any()));
        assertThat(probe(closed).result().outcome()).isEqualTo(new Outcome.Fail(FailureClass.CONNECT));
    }

    @Test
    void origin_probes_behind_the_cdn_need_a_secret_and_public_ones_a_public_certificate() throws Exception {
        Path key = Files.writeString(dir.resolve("key"), "open sesame");
        Check behind = Checks.as(ProbeKind.ORIGIN_BEHIND, https("/behind", RequestSpec.Protocol.HTTP1));
        Check opened = Checks.asking(
                Checks.request(behind).secret("x-probe-key", key.toString()).done(), behind);
        assertThat(probe(opened).result().outcome()).isEqualTo(new Outcome.Pass());
        assertThat(probe(behind).result().outcome()).isEqualTo(new Outcome.Fail(FailureClass.STATUS));
        Check strangers = Checks.as(ProbeKind.ORIGIN_PUBLIC, https("/", RequestSpec.Protocol.HTTP1));
        assertThat(probe(Checks.asking(
                                Checks.request(strangers)
                                        .trust(RequestSpec.PLATFORM)
                                        .done(),
                                strangers))
                        .result()
                        .outcome())
                .isEqualTo(new Outcome.Fail(FailureClass.TLS));
    }

    @Test
    void a_vendor_status_probe_uses_the_vendors_host() throws Exception {
        Assertion none = new Assertion.Json("$.status.indicator", "none", FailureClass.CONTENT, Severity.FAILED);
        Check target = Checks.check(
                RequestSpec.Scheme.HTTP, FreePort.any(), Checks.HOST, "", Duration.ofSeconds(20), OK, none);
        Check vendor = Checks.as(
                ProbeKind.VENDOR_STATUS,
                Checks.asking(
                        Checks.request(target)
                                .host("127.0.0.1")
                                .path("/status.json")
                                .port(plain)
                                .done(),
                        target));
        ProbeResult result = probe(vendor).result();
        assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Fail(FailureClass.CONTENT));
        assertThat(result.detail()).contains("$.status.indicator");
        assertThat(vendor.kind().userPath()).as("never counts in a verdict").isFalse();
    }

    @Test
    void evidence_of_failures_contains_no_secrets() throws Exception {
        ProbeEvidence shown =
                probe(https("/fails", RequestSpec.Protocol.H2)).evidence().get();
        assertThat(shown.body()).isEqualTo("[redacted] broken");
        assertThat(shown.result().outcome()).isEqualTo(new Outcome.Fail(FailureClass.STATUS));
    }

    @Test
    void a_missing_ip_version_of_this_machine_is_not_a_failure_of_the_target() throws Exception {
        Check check = https("/", RequestSpec.Protocol.HTTP1);
        Check unrouted = new Check(
                Checks.over(AddressFamily.V6, check).id(),
                ProbeKind.PINNED,
                new Answer.Addresses(List.of(InetAddress.getByName("2001:db8::7"))),
                "",
                check.request(),
                check.assertions(),
                check.detect());
        // On a machine with IPv6 the probe runs and fails. In both cases it does not pass.
        Outcome outcome = probe(unrouted).result().outcome();
        if (Resolution.routed(InetAddress.getByName("2001:db8::7"))) {
            assertThat(outcome).isInstanceOf(Outcome.Fail.class);
        } else {
            assertThat(outcome).isEqualTo(new Outcome.Blind());
        }
    }

    private static Check https(String path, RequestSpec.Protocol... protocols) {
        Check check = Checks.check(RequestSpec.Scheme.HTTPS, tls, Checks.HOST, trust, Duration.ofSeconds(20), OK, OURS);
        return Checks.asking(
                Checks.request(check).path(path).protocols(protocols).done(), check);
    }

    private static Check with(Check check, Assertion... assertions) {
        return new Check(
                check.id(),
                check.kind(),
                check.answer(),
                check.probeAt(),
                check.request(),
                List.of(assertions),
                check.detect());
    }

    private static ProbeResultWithEvidence probe(Check check) throws Exception {
        return PROBER.probe(check, ProbeResult.Turn.INTERVAL).get(60, TimeUnit.SECONDS);
    }
}

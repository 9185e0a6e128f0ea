package dev.trimtab.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.contract.FreePort;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.Assertion.Severity;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.TargetSample;
import io.netty.pkitesting.X509Bundle;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpProberIT {
    private static final Vertx VERTX = Vertx.vertx();
    private static final HttpProber PROBER = HttpProbers.of(AllowedRanges.of("127.0.0.0/8"), InstantSource.system());
    private static final Assertion OK =
            new Assertion.Status(new TreeSet<>(Set.of(200)), FailureClass.STATUS, Severity.FAILED);
    private static final Assertion OURS = new Assertion.Body(
            Optional.of("our [a-z]+ page"), Optional.empty(), 1024, FailureClass.CONTENT, Severity.FAILED);

    @BeforeAll
    static void warmUp() {
        PROBER.warmUp();
    }

    @AfterAll
    static void close() throws Exception {
        PROBER.close();
        VERTX.close().toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    @Test
    void the_expected_page_passes_and_every_probe_uses_a_new_connection() throws Exception {
        Queue<String> asked = new ConcurrentLinkedQueue<>();
        int port = Edges.serve(VERTX, new HttpServerOptions(), request -> {
            asked.add(request.uri());
            request.response().end("our home page");
        });
        ProbeResult first = probe(Checks.http(port, OK, OURS));
        ProbeResult second = probe(Checks.http(port, OK, OURS));
        assertThat(first.outcome()).as(first.detail()).isEqualTo(new Outcome.Pass());
        assertThat(second.outcome()).isEqualTo(new Outcome.Pass());
        assertThat(first.phases().totalMicros())
                .isGreaterThanOrEqualTo(first.phases().firstByteMicros());
        assertThat(asked).hasSize(2).doesNotHaveDuplicates().allMatch(uri -> uri.matches("/\\?n=[0-9a-f]{16}"));
    }

    @Test
    void an_error_status_fails_with_or_without_an_assertion() throws Exception {
        int port = Edges.serve(
                VERTX,
                new HttpServerOptions(),
                request -> request.response().setStatusCode(500).end("our sad page"));
        assertThat(probe(Checks.http(port, OK)).outcome()).isEqualTo(new Outcome.Fail(FailureClass.STATUS));
        assertThat(probe(Checks.http(port)).outcome()).isEqualTo(new Outcome.Fail(FailureClass.STATUS));
    }

    @Test
    void another_page_with_status_200_fails() throws Exception {
        int port = Edges.serve(
                VERTX, new HttpServerOptions(), request -> request.response().end("domain for sale"));
        assertThat(probe(Checks.http(port, OK, OURS)).outcome()).isEqualTo(new Outcome.Fail(FailureClass.CONTENT));
    }

    @Test
    void challenges_are_detected_by_header_and_by_body_with_any_status() throws Exception {
        for (int status : new int[] {200, 403, 503}) {
            int byHeader = Edges.serve(
                    VERTX,
                    new HttpServerOptions(),
                    request -> request.response()
                            .setStatusCode(status)
                            .putHeader("CF-Mitigated", "challenge")
                            .end("our home page"));
            int byBody = Edges.serve(
                    VERTX,
                    new HttpServerOptions(),
                    request -> request.response()
                            .setStatusCode(status)
                            .end("<html><title>Just a moment...</title>our home page"));
            Outcome challenge = new Outcome.Fail(FailureClass.CHALLENGE);
            assertThat(probe(Checks.http(byHeader, OK, OURS)).outcome()).isEqualTo(challenge);
            assertThat(probe(Checks.http(byBody, OK, OURS)).outcome()).isEqualTo(challenge);
        }
    }

    @Test
    void json_paths_can_be_asserted() throws Exception {
        int port = Edges.serve(
                VERTX,
                new HttpServerOptions(),
                request -> request.response().end("{\"parts\":[{\"state\":\"ok\"}],\"n\":3}"));
        assertThat(probe(Checks.http(port, json("$.parts[0].state", "ok"), json("$.n", "3")))
                        .outcome())
                .isEqualTo(new Outcome.Pass());
        assertThat(probe(Checks.http(port, json("$.parts[1].state", "ok"))).outcome())
                .isEqualTo(new Outcome.Fail(FailureClass.CONTENT));
    }

    @Test
    void a_failed_assertion_has_priority_over_a_degraded_one() throws Exception {
        int port = Edges.serve(
                VERTX, new HttpServerOptions(), request -> request.response().end("our home page"));
        Assertion slow = new Assertion.Timing(
                Assertion.Phase.TOTAL, Duration.ofNanos(1000), FailureClass.LATENCY, Severity.DEGRADED);
        Assertion wrong = new Assertion.Header(
                "x-build", false, Optional.of("7"), Optional.empty(), FailureClass.HEADER, Severity.FAILED);
        assertThat(probe(Checks.http(port, slow, OK)).outcome()).isEqualTo(new Outcome.Degraded(FailureClass.LATENCY));
        assertThat(probe(Checks.http(port, slow, wrong)).outcome()).isEqualTo(new Outcome.Fail(FailureClass.HEADER));
    }

    @Test
    void an_endless_body_is_evaluated_up_to_the_limit() throws Exception {
        int port = Edges.serve(VERTX, new HttpServerOptions(), request -> {
            request.response().setChunked(true).write("our home page");
            writeEndlessly(request);
        });
        assertThat(probe(Checks.http(port, OK, OURS)).outcome()).isEqualTo(new Outcome.Pass());
    }

    @Test
    void refused_silent_truncated_and_invalid_responses_are_distinguished() throws Exception {
        int closed = FreePort.any();
        assertThat(probe(Checks.http(closed, OK)).outcome()).isEqualTo(new Outcome.Fail(FailureClass.CONNECT));
        try (ServerSocket silent = new ServerSocket(0)) {
            Check hurried = Checks.check(
                    RequestSpec.Scheme.HTTP, silent.getLocalPort(), Checks.HOST, "", Duration.ofMillis(200), OK);
            ProbeResult result = HttpProbers.undelayed(() -> PROBER.probe(hurried, ProbeResult.Turn.INTERVAL))
                    .result();
            assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Fail(FailureClass.TIMEOUT));
        }
        Outcome protocol = new Outcome.Fail(FailureClass.PROTOCOL);
        for (String answer : new String[] {
            "SSH-2.0-nothing\r\n\r\n",
            "HTTP/1.1 200 OK\r\nContent-Length: 50\r\n\r\ncut",
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\nno\r\n",
            "HTTP/1.1 200 OK\r\nx: " + "y".repeat(300_000) + "\r\n\r\n",
            ""
        }) {
            ProbeResult result = probe(Checks.http(Edges.raw(VERTX, answer), OK));
            assertThat(result.outcome()).as(result.detail()).isEqualTo(protocol);
        }
    }

    @Test
    void server_name_and_certificate_match_the_requested_host(@TempDir Path dir) throws Exception {
        X509Bundle ca = Edges.authority();
        int port = Edges.serve(
                VERTX,
                Edges.tls(Edges.server(ca, Duration.ofDays(30), Checks.HOST, "other.example.test")),
                request -> request.response()
                        .setStatusCode(
                                Checks.HOST.equals(request.connection().indicatedServerName())
                                                && Checks.HOST.equals(request.getHeader("host"))
                                        ? 200
                                        : 421)
                        .end("our home page"));
        String trust = Edges.pem(dir, ca);
        ProbeResult result = probe(https(port, Checks.HOST, trust, OK, OURS, days(14)));
        assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Pass());
        assertThat(result.phases().tlsMicros()).isPositive();
        assertThat(probe(https(port, "other.example.test", trust, OK)).outcome())
                .isEqualTo(new Outcome.Fail(FailureClass.STATUS));
        assertThat(probe(https(port, "www.elsewhere.test", trust, OK)).outcome())
                .isEqualTo(new Outcome.Fail(FailureClass.TLS));
        ProbeResult soon = probe(https(port, Checks.HOST, trust, OK, days(60)));
        assertThat(soon.outcome()).as("a valid certificate passes").isEqualTo(new Outcome.Pass());
        assertThat(soon.detail()).contains("days left, fewer than 60");
    }

    @Test
    void expired_and_untrusted_certificates_fail_and_a_trust_file_is_read_again(@TempDir Path dir) throws Exception {
        X509Bundle ca = Edges.authority();
        Handler<HttpServerRequest> page = request -> request.response().end("our home page");
        int expired = Edges.serve(VERTX, Edges.tls(Edges.server(ca, Duration.ofDays(-1), Checks.HOST)), page);
        int good = Edges.serve(VERTX, Edges.tls(Edges.server(ca, Duration.ofDays(30), Checks.HOST)), page);
        String trust = Edges.pem(dir, ca);
        Outcome tls = new Outcome.Fail(FailureClass.TLS);
        assertThat(probe(https(expired, Checks.HOST, trust, OK)).outcome()).isEqualTo(tls);
        ProbeResultWithEvidence untrusted = PROBER.probe(https(good, Checks.HOST, "", OK), ProbeResult.Turn.INTERVAL)
                .get(60, TimeUnit.SECONDS);
        assertThat(untrusted.result().outcome()).isEqualTo(tls);
        assertThat(untrusted.evidence().get().chain())
                .as("evidence shows the refused chain")
                .isNotEmpty();
        assertThat(probe(https(good, Checks.HOST, trust, OK)).outcome()).isEqualTo(new Outcome.Pass());
        Path other = Files.writeString(dir.resolve("new"), Edges.authority().getCertificatePEM() + "\n");
        Files.move(other, Path.of(trust), java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        assertThat(probe(https(good, Checks.HOST, trust, OK)).outcome()).isEqualTo(tls);
        Files.delete(Path.of(trust));
        ProbeResult blind = probe(https(good, Checks.HOST, trust, OK));
        assertThat(blind.outcome()).isEqualTo(new Outcome.Blind());
        assertThat(blind.detail()).contains("trust file");
    }

    @Test
    void evidence_of_a_passed_probe_has_title_and_type_of_the_page() throws Exception {
        int port = Edges.serve(
                VERTX,
                new HttpServerOptions(),
                request -> request.response()
                        .putHeader("content-type", "text/html; charset=utf-8")
                        .end("<!doctype html><TITLE lang=en>\n Our  shop </TITLE><p>our home page"));
        ProbeResultWithEvidence passed =
                PROBER.probe(Checks.http(port), ProbeResult.Turn.INTERVAL).get(60, TimeUnit.SECONDS);

        assertThat(TargetSample.of(new VantageId("fra"), passed.evidence().get()))
                .hasValueSatisfying(sample -> {
                    assertThat(sample.title()).isEqualTo("Our shop");
                    assertThat(sample.contentType()).isEqualTo("text/html");
                    assertThat(sample.certificateEnds()).isEmpty();
                });
    }

    @Test
    void redirects_are_followed_only_if_configured_and_never_to_another_host() throws Exception {
        int port = Edges.serve(VERTX, new HttpServerOptions(), request -> {
            if ("/home".equals(request.path())) {
                request.response().end("our home page");
            } else {
                String where = "/away".equals(request.path()) ? "http://elsewhere.test/" : "/home";
                request.response()
                        .setStatusCode(302)
                        .putHeader("Location", where)
                        .end();
            }
        });
        Outcome status = new Outcome.Fail(FailureClass.STATUS);
        assertThat(probe(following(port, "/", 0)).outcome()).isEqualTo(status);
        assertThat(probe(following(port, "/", 1)).outcome()).isEqualTo(new Outcome.Pass());
        assertThat(probe(following(port, "/away", 1)).outcome()).isEqualTo(status);
    }

    @Test
    void a_wildcard_matches_only_the_leftmost_label() {
        CertificateNames names = new CertificateNames(List.of("*.example.test"), List.of(), Optional.empty());
        assertThat(names.include("WWW.example.test")).isTrue();
        assertThat(names.include("a.www.example.test")).isFalse();
        assertThat(names.include("example.test")).isFalse();
    }

    @Test
    void an_unresolvable_name_is_a_dns_failure() throws Exception {
        Check check = Checks.http(80, OK);
        Check unresolvable = new Check(
                check.id(), check.answer(), "nowhere.invalid:80", check.request(), check.assertions(), check.detect());
        assertThat(probe(unresolvable).outcome()).isEqualTo(new Outcome.Fail(FailureClass.DNS));
    }

    @Test
    void local_errors_are_not_failures_of_the_target() throws Exception {
        InetAddress here = InetAddress.getByName("127.0.0.1");
        assertThat(RunningProbe.localFailure(new SocketException("Cannot assign requested address"), here))
                .isTrue();
        assertThat(RunningProbe.localFailure(new SocketException("Operation not permitted"), here))
                .isTrue();
        assertThat(RunningProbe.localFailure(new NoRouteToHostException("No route to host"), here))
                .as("this machine has a route, so a router further on has none")
                .isFalse();
        assertThat(RunningProbe.localFailure(new ConnectException("Connection refused"), here))
                .isFalse();
    }

    @Test
    void loopback_is_refused_unless_allowed() throws Exception {
        try (HttpProber strict = HttpProbers.of(AllowedRanges.PUBLIC_ONLY, InstantSource.system())) {
            ProbeResult result = strict.probe(Checks.http(1, OK), ProbeResult.Turn.INTERVAL)
                    .get(30, TimeUnit.SECONDS)
                    .result();
            assertThat(result.outcome()).isEqualTo(new Outcome.Blind());
            assertThat(result.detail()).contains("TRIMTAB_ALLOW_RANGES");
        }
    }

    private static ProbeResult probe(Check check) throws Exception {
        return PROBER.probe(check, ProbeResult.Turn.INTERVAL)
                .get(60, TimeUnit.SECONDS)
                .result();
    }

    private static Check https(int port, String host, String trust, Assertion... assertions) {
        return Checks.check(RequestSpec.Scheme.HTTPS, port, host, trust, Duration.ofSeconds(20), assertions);
    }

    private static Check following(int port, String path, int redirects) {
        Check check = Checks.http(port, OK);
        RequestSpec asked = check.request();
        RequestSpec request = new RequestSpec(
                asked.method(),
                asked.scheme(),
                path,
                asked.host(),
                asked.protocols(),
                asked.headers(),
                redirects,
                asked.bodyBytesMax(),
                "");
        return new Check(check.id(), check.answer(), check.probeAt(), request, check.assertions(), check.detect());
    }

    private static Assertion json(String path, String value) {
        return new Assertion.Json(path, value, FailureClass.CONTENT, Severity.FAILED);
    }

    private static Assertion days(int left) {
        return new Assertion.Tls(Optional.of(Checks.HOST), left, FailureClass.TLS, Severity.FAILED);
    }

    private static void writeEndlessly(HttpServerRequest request) {
        Buffer block = Buffer.buffer(new byte[16 * 1024]);
        request.response().write(block).onSuccess(done -> writeEndlessly(request));
    }
}

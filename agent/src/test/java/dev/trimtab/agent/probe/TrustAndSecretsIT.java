package dev.trimtab.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.Assertion.Severity;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ProbeEvidence;
import io.netty.pkitesting.X509Bundle;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trust profiles, assertions on the certificate chain, and secret headers. */
class TrustAndSecretsIT {
    private static final Vertx VERTX = Vertx.vertx();
    private static final HttpProber PROBER = HttpProbers.of(AllowedRanges.of("127.0.0.0/8"), InstantSource.system());
    private static final String SECRET = "k3y-of-the-probe";
    private static final Assertion OK =
            new Assertion.Status(new TreeSet<>(Set.of(200)), FailureClass.STATUS, Severity.FAILED);

    @TempDir
    Path dir;

    @AfterAll
    static void close() throws Exception {
        PROBER.close();
        VERTX.close().toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    @Test
    void refusal_by_one_of_several_trust_profiles_is_noted_and_is_no_failure() throws Exception {
        X509Bundle ours = Edges.authority();
        X509Bundle old = Edges.authority();
        String good = Edges.pem(Files.createDirectory(dir.resolve("good")), ours);
        String stale = Edges.pem(Files.createDirectory(dir.resolve("stale")), old);
        int port = page(ours, Duration.ofDays(90));

        assertThat(probe(trusting(port, stale)).result().outcome()).isEqualTo(new Outcome.Fail(FailureClass.TLS));
        ProbeResultWithEvidence both = probe(trusting(port, stale, good));
        assertThat(both.result().outcome()).as(both.result().detail()).isEqualTo(new Outcome.Pass());
        assertThat(both.result().detail()).contains("trust " + stale + " refuses");
        assertThat(both.evidence().get().notes()).containsExactly("trust " + stale + " refuses the certificate");
        assertThat(probe(trusting(port, RequestSpec.PLATFORM, good)).result().outcome())
                .isEqualTo(new Outcome.Pass());
        assertThat(probe(trusting(port, RequestSpec.PLATFORM, stale)).result().outcome())
                .isEqualTo(new Outcome.Fail(FailureClass.TLS));
        assertThat(probe(trusting(port, dir + "/none", good)).result().outcome())
                .as("an unreadable profile is the agent's fault")
                .isEqualTo(new Outcome.Blind());
    }

    @Test
    void an_assertion_can_require_all_profiles_and_only_degrade_the_target() throws Exception {
        X509Bundle ours = Edges.authority();
        String good = Edges.pem(Files.createDirectory(dir.resolve("good")), ours);
        int port = page(ours, Duration.ofDays(90));
        Assertion all =
                new Assertion.Tls(Optional.empty(), 0, 0, Optional.empty(), true, FailureClass.TLS, Severity.DEGRADED);

        Check check = https(
                port,
                Checks.request(https(port, null))
                        .trust(RequestSpec.PLATFORM, good)
                        .done(),
                OK,
                all);
        assertThat(probe(check).result().outcome()).isEqualTo(new Outcome.Degraded(FailureClass.TLS));
    }

    @Test
    void a_certificate_for_another_name_is_refused_by_every_profile() throws Exception {
        X509Bundle ours = Edges.authority();
        String good = Edges.pem(Files.createDirectory(dir.resolve("good")), ours);
        int port = Edges.serve(
                VERTX,
                Edges.tls(Edges.server(ours, Duration.ofDays(9), "elsewhere.example.test")),
                request -> request.response().end("page"));
        assertThat(probe(trusting(port, good, RequestSpec.PLATFORM)).result().outcome())
                .isEqualTo(new Outcome.Fail(FailureClass.TLS));
    }

    @Test
    void issuer_and_remaining_days_can_be_asserted_for_the_chain() throws Exception {
        X509Bundle ours = Edges.authority();
        String good = Edges.pem(Files.createDirectory(dir.resolve("good")), ours);
        int port = page(ours, Duration.ofDays(20));
        RequestSpec request = Checks.request(https(port, null)).trust(good).done();

        assertThat(probe(https(port, request, OK, chain(15, "CN=test auth")))
                        .result()
                        .outcome())
                .isEqualTo(new Outcome.Pass());
        ProbeResult old = probe(https(port, request, OK, chain(30, "CN=test"))).result();
        assertThat(old.outcome()).isEqualTo(new Outcome.Pass());
        assertThat(old.detail()).contains("CN=edge has 19 days left, fewer than 30");
        ProbeResult other = probe(https(port, request, OK, chain(0, "O=Other"))).result();
        assertThat(other.outcome()).isEqualTo(new Outcome.Fail(FailureClass.TLS));
        assertThat(other.detail()).contains("issued by CN=test authority");
    }

    @Test
    void a_secret_header_is_sent_read_again_and_never_shown() throws Exception {
        Path file = Files.writeString(dir.resolve("key"), SECRET + "\n");
        int port = Edges.serve(VERTX, new HttpServerOptions(), request -> {
            String key = request.getHeader("x-probe-key");
            request.response()
                    .setStatusCode(SECRET.equals(key) ? 200 : 403)
                    .end("you sent " + key + " for ops@example.com, csrf_token=abcdef0123456789");
        });
        Check plain = Checks.http(port, OK);
        Check check = Checks.asking(
                Checks.request(plain).secret("X-Probe-Key", file.toString()).done(), plain);

        ProbeResultWithEvidence admitted = probe(check);
        assertThat(admitted.result().outcome()).isEqualTo(new Outcome.Pass());
        Files.writeString(file, "another key");
        ProbeResultWithEvidence refused = probe(check);
        assertThat(refused.result().outcome()).isEqualTo(new Outcome.Fail(FailureClass.STATUS));
        ProbeEvidence shown = refused.evidence().get();
        assertThat(shown.body()).startsWith("you sent [redacted] for [redacted]");
        assertThat(shown + admitted.toString() + check)
                .doesNotContain("another key", SECRET, "ops@example", "abcdef0123456789");
        Files.writeString(file, "two\nlines");
        ProbeResult unusable = probe(check).result();
        assertThat(unusable.outcome()).isEqualTo(new Outcome.Blind());
        assertThat(unusable.detail()).contains("X-Probe-Key").doesNotContain("lines");
        Files.delete(file);
        assertThat(probe(check).result().outcome()).isEqualTo(new Outcome.Blind());
    }

    private static Assertion chain(int days, String issuer) {
        return new Assertion.Tls(
                Optional.empty(), 0, days, Optional.of(issuer), false, FailureClass.TLS, Severity.FAILED);
    }

    private static int page(X509Bundle ca, Duration left) throws Exception {
        return Edges.serve(
                VERTX,
                Edges.tls(Edges.server(ca, left, Checks.HOST)),
                request -> request.response().putHeader("cf-ray", "1234-FRA").end("our home page"));
    }

    private static Check trusting(int port, String... trust) {
        return https(port, Checks.request(https(port, null)).trust(trust).done(), OK);
    }

    private static Check https(int port, RequestSpec request, Assertion... assertions) {
        Check check = Checks.check(RequestSpec.Scheme.HTTPS, port, Checks.HOST, "", Duration.ofSeconds(20), assertions);
        return request == null ? check : Checks.asking(request, check);
    }

    private static ProbeResultWithEvidence probe(Check check) throws Exception {
        return PROBER.probe(check, ProbeResult.Turn.INTERVAL).get(60, TimeUnit.SECONDS);
    }
}

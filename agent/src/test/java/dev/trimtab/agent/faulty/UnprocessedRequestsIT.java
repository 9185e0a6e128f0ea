package dev.trimtab.agent.faulty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.agent.probe.AllowedRanges;
import dev.trimtab.agent.probe.Checks;
import dev.trimtab.agent.probe.HttpProber;
import dev.trimtab.agent.probe.HttpProbers;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.link.message.Check;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An HTTP/2 server that states that it has not processed a request, as a server does that is being replaced (RFC 9113,
 * 8.7).
 */
class UnprocessedRequestsIT {
    private static final byte[] REFUSED_STREAM = Http2Violations.frame(3, 0, 1, new byte[] {0, 0, 0, 7});
    private static final byte[] GOAWAY_BEFORE_IT = Http2Violations.frame(7, 0, 0, new byte[8]);
    private static final byte[] PAGE = Http2Violations.frame(0, 1, 1, "our home page".getBytes(StandardCharsets.UTF_8));

    private static final HttpProber PROBER = HttpProbers.of(AllowedRanges.of("127.0.0.0/8"), InstantSource.system());

    @TempDir
    Path dir;

    @AfterAll
    static void close() {
        PROBER.close();
    }

    @Test
    void the_request_is_repeated_once_on_a_new_connection() throws Exception {
        for (byte[] refusal : List.of(REFUSED_STREAM, GOAWAY_BEFORE_IT)) {
            AtomicInteger connections = new AtomicInteger();
            ProbeResult result = probe(connections, 1, refusal);
            assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Pass());
            assertThat(connections).hasValue(2);
        }
    }

    @Test
    void a_second_refusal_is_a_failure() throws Exception {
        for (byte[] refusal : List.of(REFUSED_STREAM, GOAWAY_BEFORE_IT)) {
            AtomicInteger connections = new AtomicInteger();
            ProbeResult result = probe(connections, 9, refusal);
            assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Fail(FailureClass.PROTOCOL));
            assertThat(connections).hasValue(2);
        }
    }

    private ProbeResult probe(AtomicInteger connections, int refused, byte[] refusal) throws Exception {
        X509Bundle authority = new CertificateBuilder()
                .ecp256()
                .subject("CN=test authority")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        X509Bundle edge = new CertificateBuilder()
                .ecp256()
                .subject("CN=edge")
                .addSanDnsName(Checks.HOST)
                .buildIssuedBy(authority);
        Path trust = Files.writeString(dir.resolve("ca.pem"), authority.getCertificatePEM());
        TestServer.Behaviour refuses = Http2Violations.sends(List.of(refusal));
        TestServer.Behaviour answers = Http2Violations.sends(List.of(Http2Violations.head(), PAGE));
        try (TestServer listener = Http2Violations.listener(
                edge,
                (socket, in, out) ->
                        (connections.incrementAndGet() <= refused ? refuses : answers).serve(socket, in, out))) {
            Check check = Checks.check(
                    RequestSpec.Scheme.HTTPS, listener.port(), Checks.HOST, trust.toString(), Duration.ofSeconds(30));
            RequestSpec h2 =
                    Checks.request(check).protocols(RequestSpec.Protocol.H2).done();
            return PROBER.probe(Checks.asking(h2, check), ProbeResult.Turn.INTERVAL)
                    .get(60, TimeUnit.SECONDS)
                    .result();
        }
    }
}

package dev.trimtab.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import io.vertx.core.net.NetSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Probes with {@code connection: kept}. */
final class KeptConnectionsIT {
    private static final Vertx VERTX = Vertx.vertx();
    private static final HttpProber PROBER = HttpProbers.of(AllowedRanges.of("127.0.0.0/8"), InstantSource.system());
    private static final String PAGE = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

    @AfterAll
    static void close() throws Exception {
        PROBER.close();
        VERTX.close().toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    @Test
    void regular_probes_share_a_connection_and_confirmations_use_new_ones() throws Exception {
        List<Object> connections = new CopyOnWriteArrayList<>();
        int port = Edges.serve(VERTX, new HttpServerOptions(), request -> {
            connections.add(request.connection());
            request.response().end("our home page");
        });
        Check check = kept(Checks.http(port));
        ProbeResultWithEvidence first = probe(check, ProbeResult.Turn.INTERVAL);
        ProbeResultWithEvidence second = probe(check, ProbeResult.Turn.INTERVAL);
        probe(check, ProbeResult.Turn.CONFIRMATION);
        probe(check, ProbeResult.Turn.SUSPICION);
        probe(check, ProbeResult.Turn.INTERVAL);

        assertThat(connections.get(1)).isSameAs(connections.get(0)).isSameAs(connections.get(4));
        assertThat(connections.stream().distinct()).hasSize(3);
        assertThat(first.result().phases().connectMicros()).isPositive();
        assertThat(second.result().phases().connectMicros())
                .as("the phase did not happen")
                .isZero();
        ProbeEvidence evidence = second.evidence().get();
        assertThat(evidence.protocol()).contains("reused connection");
        assertThat(evidence.address()).endsWith(":" + port);
    }

    @Test
    void a_kept_connection_that_the_server_closes_is_no_failure() throws Exception {
        AtomicInteger connections = new AtomicInteger();
        List<NetSocket> open = new CopyOnWriteArrayList<>();
        int port = serve(socket -> {
            connections.incrementAndGet();
            open.add(socket);
            AtomicInteger questions = new AtomicInteger();
            socket.handler(question -> {
                if (questions.incrementAndGet() == 1) {
                    socket.write(PAGE);
                } else {
                    socket.close();
                }
            });
        });
        Check check = kept(Checks.http(port));
        passes(check);
        passes(check);
        assertThat(connections)
                .as("closed by the request, which is then repeated")
                .hasValue(2);

        open.getLast().close().toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
        passes(check);
        assertThat(connections).hasValue(3);
    }

    @Test
    void a_redirect_to_a_page_that_hangs_times_out() throws Exception {
        int port = serve(socket -> socket.handler(question -> {
            if (question.toString().startsWith("GET /en")) {
                return;
            }
            socket.write("HTTP/1.1 302 Found\r\nLocation: /en\r\nContent-Length: 0\r\n\r\n");
        }));
        Check check = kept(Checks.check(RequestSpec.Scheme.HTTP, port, Checks.HOST, "", Duration.ofMillis(700)));
        Check following = Checks.asking(Checks.request(check).redirects(1).done(), check);
        ProbeResult result = HttpProbers.undelayed(() -> PROBER.probe(following, ProbeResult.Turn.INTERVAL))
                .result();
        assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Fail(FailureClass.TIMEOUT));
    }

    @Test
    void a_new_connection_that_is_closed_without_a_response_is_a_failure() throws Exception {
        int port = serve(socket -> socket.handler(question -> socket.close()));
        assertThat(probe(kept(Checks.http(port)), ProbeResult.Turn.INTERVAL)
                        .result()
                        .outcome())
                .isEqualTo(new Outcome.Fail(FailureClass.PROTOCOL));
    }

    @Test
    void unrequested_data_is_not_used_as_the_next_response() throws Exception {
        AtomicInteger connections = new AtomicInteger();
        AtomicInteger closed = new AtomicInteger();
        int port = serve(socket -> {
            boolean first = connections.incrementAndGet() == 1;
            socket.closeHandler(gone -> closed.incrementAndGet());
            socket.handler(
                    question -> socket.write(first ? PAGE + "HTTP/1.1 500 No\r\nContent-Length: 0\r\n\r\n" : PAGE));
        });
        Check check = kept(Checks.http(port));
        passes(check);
        await().atMost(Duration.ofSeconds(30)).until(() -> closed.get() == 1);
        passes(check);
        assertThat(connections).hasValue(2);
    }

    @Test
    void the_certificate_of_a_kept_connection_is_checked_by_each_probe(@TempDir Path dir) throws Exception {
        X509Bundle ca = Edges.authority();
        List<Object> connections = new CopyOnWriteArrayList<>();
        int port = Edges.serve(VERTX, Edges.tls(Edges.server(ca, Duration.ofDays(30), Checks.HOST)), request -> {
            connections.add(request.connection());
            request.response().end("our home page");
        });
        String trust = Edges.pem(dir, ca);
        passes(https(port, trust, 14));
        assertThat(probe(https(port, trust, 60), ProbeResult.Turn.INTERVAL)
                        .result()
                        .detail())
                .contains("29 days left, fewer than 60");
        assertThat(connections.stream().distinct()).hasSize(1);
    }

    private static Check https(int port, String trust, int daysLeft) {
        return kept(Checks.check(
                RequestSpec.Scheme.HTTPS,
                port,
                Checks.HOST,
                trust,
                Duration.ofSeconds(20),
                new Assertion.Tls(Optional.of(Checks.HOST), daysLeft, FailureClass.TLS, Severity.FAILED)));
    }

    private static int serve(io.vertx.core.Handler<NetSocket> handler) throws Exception {
        return VERTX.createNetServer()
                .connectHandler(handler)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get(30, TimeUnit.SECONDS)
                .actualPort();
    }

    private static Check kept(Check check) {
        return Checks.asking(Checks.request(check).kept().done(), check);
    }

    private static void passes(Check check) throws Exception {
        ProbeResult result = probe(check, ProbeResult.Turn.INTERVAL).result();
        assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Pass());
    }

    private static ProbeResultWithEvidence probe(Check check, ProbeResult.Turn turn) throws Exception {
        return PROBER.probe(check, turn).get(60, TimeUnit.SECONDS);
    }
}

package dev.trimtab.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.ProbeResult.Turn;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.link.message.Check;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Rcode;

/** Page probes while DNS replies get lost, and while the DNS of a CDN does not work. */
final class LostRepliesIT {
    private static final AllowedRanges LOOPBACK = AllowedRanges.of("127.0.0.0/8");

    private final Vertx vertx = Vertx.vertx();
    private final AtomicLong passedNanos = new AtomicLong();
    private final List<InetSocketAddress> resolvers = new ArrayList<>();
    private LossyNameServer server;
    private HttpProber prober;
    private int port;

    @BeforeEach
    void start() throws Exception {
        port = Edges.serve(
                vertx, new HttpServerOptions(), request -> request.response().end("our home page"));
        server = LossyNameServer.start();
        resolvers.add(server.address());
        DnsProber dns =
                new DnsProber(LOOPBACK, InstantSource.system(), server.address().getPort(), () -> resolvers);
        prober = new HttpProber(
                LOOPBACK,
                InstantSource.system(),
                new AddressLookup(() -> resolvers, dns, () -> System.nanoTime() + passedNanos.get()),
                HttpProber.newLoops());
    }

    @AfterEach
    void close() throws Exception {
        prober.close();
        server.close();
        vertx.close().toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    @Test
    void a_query_is_repeated_until_its_reply_arrives() throws Exception {
        AtomicInteger lost = new AtomicInteger();
        server.lose(query -> lost.incrementAndGet() <= 3);

        ProbeResult result = probe("edge.cdn.test", 30, Turn.INTERVAL);

        assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Pass());
        assertThat(lost.get()).isGreaterThan(3);
        assertThat(result.phases().dnsMicros())
                .as("the wait for lost replies, at least 950 ms, is no latency of the target")
                .isLessThan(950_000);
    }

    @Test
    void the_next_resolver_is_asked_when_one_is_silent_or_refuses() throws Exception {
        try (LossyNameServer first = LossyNameServer.start()) {
            resolvers.addFirst(first.address());
            first.lose(query -> true);
            assertThat(probe("a.cdn.test", 30, Turn.INTERVAL).outcome()).isEqualTo(new Outcome.Pass());

            first.lose(query -> false);
            first.answerClients(Rcode.REFUSED);
            assertThat(probe("b.cdn.test", 30, Turn.INTERVAL).outcome()).isEqualTo(new Outcome.Pass());
        }
    }

    @Test
    void a_confirmation_looks_up_the_name_itself() throws Exception {
        probe("edge.cdn.test", 30, Turn.INTERVAL);
        int asked = server.queries();
        probe("edge.cdn.test", 30, Turn.INTERVAL);
        assertThat(server.queries()).as("regular probes share an answer").isEqualTo(asked);

        probe("edge.cdn.test", 30, Turn.CONFIRMATION);

        assertThat(server.queries()).isGreaterThan(asked);
    }

    @Test
    void without_resolvers_the_edge_is_probed_at_its_last_known_address() throws Exception {
        probe("edge.cdn.test", 30, Turn.INTERVAL);
        server.lose(LossyNameServer::fromClient);

        ProbeResult works = probe("edge.cdn.test", 4, Turn.CONFIRMATION);
        assertThat(works.outcome())
                .as("the CDN's name servers know the name: " + works.detail())
                .isEqualTo(new Outcome.Pass());

        port = Edges.raw(vertx, "nonsense");
        ProbeResult dead = probe("edge.cdn.test", 4, Turn.CONFIRMATION);
        assertThat(dead.outcome())
                .as("a fault of the edge is not hidden: " + dead.detail())
                .isEqualTo(new Outcome.Fail(FailureClass.PROTOCOL));
    }

    @Test
    void a_restart_of_the_resolvers_is_no_failure() throws Exception {
        probe("edge.cdn.test", 30, Turn.INTERVAL);
        server.lose(query -> true);

        ProbeResult result = probe("edge.cdn.test", 3, Turn.CONFIRMATION);

        assertThat(result.outcome())
                .as("nobody can name the CDN's name servers: " + result.detail())
                .isEqualTo(new Outcome.Pass());
    }

    @Test
    @Tag("services")
    void a_name_whose_own_name_servers_are_dead_fails_at_once() throws Exception {
        probe("edge.cdn.test", 30, Turn.INTERVAL);
        server.lose(query -> query.getQuestion().getName().toString().startsWith("edge"));

        ProbeResult result = probe("edge.cdn.test", 10, Turn.CONFIRMATION);

        assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Fail(FailureClass.DNS));
    }

    @Test
    @Tag("slow")
    void a_name_that_resolves_nowhere_fails_after_a_while_although_its_edge_works() throws Exception {
        probe("edge.cdn.test", 30, Turn.INTERVAL);
        server.lose(query -> true);
        probe("edge.cdn.test", 3, Turn.CONFIRMATION);
        passedNanos.addAndGet(AddressLookup.EXCUSED.toNanos());

        ProbeResult result = probe("edge.cdn.test", 3, Turn.CONFIRMATION);

        assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Fail(FailureClass.DNS));
        assertThat(result.detail()).contains("no resolver answers").contains("last known address");
    }

    @Test
    void a_name_that_only_resolvers_cannot_resolve_fails_after_a_while() throws Exception {
        probe("edge.cdn.test", 30, Turn.INTERVAL);
        server.answerClients(Rcode.SERVFAIL);
        assertThat(probe("edge.cdn.test", 30, Turn.CONFIRMATION).outcome())
                .as("a resolver remembers one lost reply for seconds")
                .isEqualTo(new Outcome.Pass());

        passedNanos.addAndGet(AddressLookup.EXCUSED.toNanos());

        ProbeResult later = probe("edge.cdn.test", 3, Turn.INTERVAL);
        assertThat(later.outcome())
                .as("users get SERVFAIL, too, as after a DNSSEC mistake")
                .isEqualTo(new Outcome.Fail(FailureClass.DNS));
        assertThat(later.detail()).contains("SERVFAIL");
    }

    @Test
    void a_name_that_does_not_exist_fails_at_once() throws Exception {
        probe("edge.cdn.test", 30, Turn.INTERVAL);
        server.answerClients(Rcode.NXDOMAIN);
        assertThat(probe("edge.cdn.test", 30, Turn.CONFIRMATION).outcome())
                .isEqualTo(new Outcome.Fail(FailureClass.DNS));
    }

    @Test
    void dead_dns_of_one_cdn_does_not_delay_the_others() throws Exception {
        server.lose(query -> query.getQuestion().getName().toString().startsWith("dead"));
        List<CompletableFuture<ProbeResultWithEvidence>> dead = new ArrayList<>();
        for (int name = 0; name < 240; name++) {
            dead.add(prober.probe(check("dead" + name + ".cdn.test", 3), Turn.INTERVAL));
        }
        ProbeResult healthy = probe("www.cdn.test", 30, Turn.INTERVAL);

        assertThat(healthy.outcome()).as(healthy.detail()).isEqualTo(new Outcome.Pass());
        for (CompletableFuture<ProbeResultWithEvidence> one : dead) {
            ProbeResult result = one.get(60, TimeUnit.SECONDS).result();
            assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Fail(FailureClass.DNS));
        }
    }

    @Test
    void a_connection_without_an_answer_gets_a_second_attempt() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket one = new Socket(listener.getInetAddress(), listener.getLocalPort());
                Socket two = new Socket(listener.getInetAddress(), listener.getLocalPort())) {
            assertThat(one.isConnected() && two.isConnected()).isTrue();
            // The kernel drops the first packet of every further connection until somebody accepts these two.
            port = listener.getLocalPort();
            CompletableFuture<ProbeResultWithEvidence> probe =
                    prober.probe(Checks.as(ProbeKind.TCP, check("edge.cdn.test", 30)), Turn.INTERVAL);

            await().atMost(Duration.ofSeconds(20)).until(() -> connecting(port) == 2);
            listener.accept().close();
            listener.accept().close();

            ProbeResult result = probe.get(60, TimeUnit.SECONDS).result();
            assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Pass());
        }
    }

    /** Connections to this port of the loopback address that wait for the server's first packet. */
    private static long connecting(int port) {
        String server = "0100007F:%04X 02 ".formatted(port);
        String server6 = "0000000000000000FFFF00000100007F:%04X 02 ".formatted(port);
        return Stream.of("/proc/net/tcp", "/proc/net/tcp6")
                .flatMap(table -> lines(Path.of(table)).stream())
                .filter(line -> line.contains(server) || line.contains(server6))
                .count();
    }

    private static List<String> lines(Path table) {
        try {
            return Files.readAllLines(table);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private ProbeResult probe(String host, int seconds, Turn turn) throws Exception {
        return prober.probe(check(host, seconds), turn)
                .get(60, TimeUnit.SECONDS)
                .result();
    }

    private Check check(String host, int seconds) {
        Check check = Checks.http(port);
        return new Check(
                Checks.id("a"),
                new Answer.Cname(new HostName(host)),
                "",
                Checks.request(check).port(port).done(),
                check.assertions(),
                Checks.detect(Duration.ofSeconds(10), Duration.ofSeconds(seconds)));
    }
}

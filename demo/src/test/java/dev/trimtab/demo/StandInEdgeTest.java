package dev.trimtab.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.demo.StandInEdge.StandInMode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StandInEdgeTest {
    private static final String HOST = "www.example.com";
    private static final long SECONDS_MAX = 30;

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private HttpClient client;
    private StandInEdge edge;
    private int port;
    private int control;

    private record Response(int status, String body, Optional<String> mitigated) {}

    @BeforeEach
    void start() throws Exception {
        DevelopmentCa ca = DevelopmentCa.create(folder, Instant.now());
        DevelopmentCa.Leaf leaf = ca.leaf("edge-a", HOST);
        edge = new StandInEdge(vertx, "edge-a", HOST, 0, leaf.certificate(), leaf.key());
        port = get(edge.start());
        control = get(new StandInControl(vertx, edge).start(0));
        client = vertx.createHttpClient(new HttpClientOptions()
                .setSsl(true)
                .setKeepAlive(false)
                .setTrustOptions(
                        new PemTrustOptions().addCertPath(ca.certificate().toString())));
    }

    @AfterEach
    void stop() throws Exception {
        get(vertx.close());
    }

    @Test
    void serves_the_expected_page_for_its_host() throws Exception {
        Response response = get(probe(HOST));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body())
                .containsPattern("data-build=\"[0-9a-f]{7,40}\"")
                .contains("edge-a");
    }

    @Test
    void rejects_other_hosts() throws Exception {
        Response response = get(probe("www.steer.example.com"));

        assertThat(response.status()).isEqualTo(421);
        assertThat(response.body()).doesNotContain("data-build");
    }

    @Test
    void mode_error500_returns_status_500_until_the_mode_changes() throws Exception {
        get(edge.become(StandInMode.ERROR500));
        assertThat(get(probe(HOST)).status()).isEqualTo(500);

        get(edge.become(StandInMode.OK));
        assertThat(get(probe(HOST)).status()).isEqualTo(200);
    }

    @Test
    void a_challenge_page_has_its_header_and_not_the_expected_content() throws Exception {
        get(edge.become(StandInMode.CHALLENGE));
        Response response = get(probe(HOST));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.mitigated()).contains("challenge");
        assertThat(response.body()).doesNotContain("data-build");
    }

    @Test
    void a_foreign_page_has_status_200_and_not_the_expected_content() throws Exception {
        get(edge.become(StandInMode.FOREIGN));
        Response response = get(probe(HOST));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).doesNotContain("data-build");
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "SLOW"})
    void a_silent_or_slow_edge_lets_clients_time_out(StandInMode mode) throws Exception {
        get(edge.become(mode));
        Future<Response> unanswered = probe(HOST, 300);

        assertThatThrownBy(() -> get(unanswered)).hasCauseInstanceOf(TimeoutException.class);
    }

    @Test
    void a_refusing_edge_closes_its_port_and_opens_the_same_one_again() throws Exception {
        get(edge.become(StandInMode.REFUSE));
        assertThatThrownBy(() -> get(probe(HOST))).hasCauseInstanceOf(ConnectException.class);

        get(edge.become(StandInMode.OK));
        assertThat(get(probe(HOST)).status()).isEqualTo(200);
    }

    @Test
    void invalid_requests_to_the_control_port_change_nothing() throws Exception {
        assertThat(get(control("explode"))).isEqualTo(400);
        assertThat(get(control("x".repeat(100_000)))).isEqualTo(413);
        assertThat(edge.mode()).isEqualTo(StandInMode.OK);
    }

    private Future<Response> probe(String host) {
        return probe(host, TimeUnit.SECONDS.toMillis(SECONDS_MAX));
    }

    private Future<Response> probe(String host, long timeoutMillis) {
        RequestOptions options = new RequestOptions()
                .setServer(SocketAddress.inetSocketAddress(port, "127.0.0.1"))
                .setHost(HOST)
                .setPort(443)
                .setURI("/")
                .setIdleTimeout(timeoutMillis);
        return client.request(options)
                .compose(request -> {
                    request.authority(io.vertx.core.net.HostAndPort.create(host, 443));
                    return request.send();
                })
                .compose(response -> response.body()
                        .map(body -> new Response(
                                response.statusCode(),
                                body.toString(),
                                Optional.ofNullable(response.getHeader("cf-mitigated")))));
    }

    private Future<Integer> control(String body) {
        return vertx.createHttpClient()
                .request(HttpMethod.POST, control, "127.0.0.1", "/mode")
                .compose(request -> request.send(body))
                .map(response -> response.statusCode());
    }

    private static <T> T get(Future<T> future) throws InterruptedException, ExecutionException, TimeoutException {
        return future.toCompletionStage().toCompletableFuture().get(SECONDS_MAX, TimeUnit.SECONDS);
    }
}

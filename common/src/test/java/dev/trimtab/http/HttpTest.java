package dev.trimtab.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HttpTest {
    @Test
    void names_are_looked_up_as_the_machine_does_now_and_not_as_at_the_start() throws Exception {
        // Port 9 has no resolver: the one of the start is gone.
        AddressResolverOptions gone = new AddressResolverOptions()
                .addServer("127.0.0.1:9")
                .setHostsValue(Buffer.buffer("127.0.0.1 other\n"))
                .setQueryTimeout(100);
        Vertx vertx = Vertx.vertx(new VertxOptions().setAddressResolverOptions(gone));
        try (Http http = new Http(vertx, Proxies.NONE)) {
            int port = done(vertx.createHttpServer()
                            .requestHandler(request -> request.response().end("here"))
                            .listen(0, "127.0.0.1"))
                    .actualPort();
            // Vert.x closes a client that is no longer referenced, even during a request.
            HttpClient plain = vertx.createHttpClient();
            assertThatThrownBy(() -> done(plain.request(HttpMethod.GET, port, "localhost", "/")))
                    .as("Vert.x itself still asks the old resolver")
                    .hasMessageContaining("localhost");
            done(plain.close());

            Result<Http.Answer> answer = http.send(
                    new Http.Request("GET", URI.create("http://localhost:" + port + "/"), Map.of(), ""),
                    Duration.ofSeconds(30));

            Result<String> text = answer.map(Http.Answer::text);
            assertThat(text).isEqualTo(Result.of("here"));
        } finally {
            done(vertx.close());
        }
    }

    @Test
    void an_offline_client_refuses_before_it_looks_up_the_host() {
        Result<Http.Answer> answer = Http.OFFLINE.send(
                new Http.Request("GET", URI.create("http://api.invalid/"), Map.of(), ""), Duration.ofSeconds(30));

        assertThat(answer.toString()).contains("offline, so nothing is sent to http://api.invalid");
    }

    /** The address 0.0.0.0 leads to this machine, but is no loopback address, which a proxy would never get. */
    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void a_silent_proxy_leaves_time_for_a_direct_connection(String scheme) throws Exception {
        Vertx vertx = ClientVertx.open();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket silent = new ServerSocket(0, 50, loopback);
                ServerSocket receiver = new ServerSocket(0, 50, loopback);
                Http http = new Http(
                        vertx, Proxies.of(Map.of(scheme + "_proxy", "http://127.0.0.1:" + silent.getLocalPort())))) {
            FutureTask<Boolean> reached = new FutureTask<>(() -> {
                receiver.accept().close();
                return true;
            });
            Thread.startVirtualThread(reached);

            Result<Http.Answer> answer = http.sendRepeatable(
                    new Http.Request(
                            "POST", URI.create(scheme + "://0.0.0.0:" + receiver.getLocalPort() + "/"), Map.of(), ""),
                    Duration.ofSeconds(4));

            assertThat(reached.get(30, TimeUnit.SECONDS)).as("%s", answer).isTrue();
        } finally {
            done(vertx.close());
        }
    }

    @Test
    void a_refused_connection_is_reported_without_the_name_of_a_class() throws Exception {
        int closed;
        try (ServerSocket own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = own.getLocalPort();
        }
        URI server = URI.create("http://127.0.0.1:" + closed);
        Vertx vertx = ClientVertx.open();
        try (Http http = new Http(vertx, Proxies.NONE)) {
            Result<Http.Answer> answer =
                    http.send(new Http.Request("GET", server, Map.of(), ""), Duration.ofSeconds(30));

            assertThat(answer instanceof Result.Failure(ApiFailure why) ? why.message() : "an answer")
                    .startsWith("cannot connect to " + server + ": Connection refused");
        } finally {
            done(vertx.close());
        }
    }

    private static <T> T done(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
}

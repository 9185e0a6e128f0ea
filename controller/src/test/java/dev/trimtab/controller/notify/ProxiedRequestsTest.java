package dev.trimtab.controller.notify;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.trimtab.controller.ProxyServer;
import dev.trimtab.controller.gate.WebhookGate;
import dev.trimtab.controller.notify.Messenger.Answer;
import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.http.ClientVertx;
import dev.trimtab.http.Proxies;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Notifications and requests to the gates of origins, with a proxy in the environment. */
final class ProxiedRequestsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final Vertx vertx = ClientVertx.open();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void a_notification_is_sent_through_the_proxy_with_its_password() throws IOException {
        try (ProxyServer proxy = new ProxyServer(0, 204);
                HttpSender sender = sender("HTTP_PROXY", proxy.url("me:p%40ss@"))) {
            assertThat(sender.post(URI.create("http://hooks.example.com/trimtab?a=b"), Map.of("x-a", "b"), "{}"))
                    .isInstanceOf(Answer.Taken.class);

            assertThat(proxy.requests)
                    .singleElement()
                    .asString()
                    .startsWith("POST http://hooks.example.com/trimtab?a=b HTTP/1.1")
                    .containsIgnoringCase("proxy-authorization: Basic bWU6cEBzcw==");
        }
    }

    @Test
    void a_gate_is_asked_through_the_proxy() throws IOException {
        try (ProxyServer proxy = new ProxyServer(0, 200);
                WebhookGate gate = new WebhookGate(vertx, Proxies.of(Map.of("http_proxy", proxy.url(""))))) {
            CdnSpec.Bypass bypass = new CdnSpec.Bypass(
                    Optional.of("http://gate.example.com"), Optional.empty(), PATIENCE, Optional.empty());

            assertThat(gate.ask(new CdnId("origin"), bypass, OriginGate.Request.OPEN, "t-1", PATIENCE))
                    .isEqualTo(new OriginGate.Answer.Accepted());
            assertThat(proxy.requests).singleElement().asString().startsWith("POST http://gate.example.com/ HTTP/1.1");
        }
    }

    /** The address 0.0.0.0 leads to this machine, but is no loopback address, which a proxy would never get. */
    @Test
    void a_receiver_that_the_proxy_does_not_reach_gets_the_notification_directly() throws IOException {
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        receiver.start();
        try (ProxyServer proxy = new ProxyServer(0, 503);
                HttpSender sender = sender("HTTP_PROXY", proxy.url(""))) {
            URI url = URI.create("http://0.0.0.0:" + receiver.getAddress().getPort() + "/hook");

            assertThat(sender.post(url, Map.of(), "{}")).isInstanceOf(Answer.Taken.class);
            assertThat(proxy.requests).hasSize(1);
        } finally {
            receiver.stop(0);
        }
    }

    private HttpSender sender(String variable, String proxy) throws IOException {
        return new HttpSender(vertx, Proxies.of(Map.of(variable, proxy)), new Trusted(Optional.empty()), PATIENCE);
    }
}

package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A long scrape over a real connection. */
@Timeout(60)
final class MetricsRouteIT {
    private static final int PARTS = 500;
    private static final String PART = "x".repeat(MetricsText.PART_CHARACTERS);

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger rendered = new AtomicInteger();

    @AfterEach
    void end() {
        client.shutdownNow();
        vertx.close().await();
    }

    private String part() {
        assertThat(Context.isOnEventLoopThread()).isFalse();
        rendered.incrementAndGet();
        return PART;
    }

    @Test
    @Tag("slow")
    void a_client_that_does_not_read_gets_nothing_rendered_and_delays_no_other() throws Exception {
        URI metrics = serve(this::part);

        try (InputStream slow = open(metrics);
                InputStream quick = open(metrics)) {
            assertThat(quick.transferTo(OutputStream.nullOutputStream())).isEqualTo((long) PARTS * PART.length());
            assertThat(rendered.get() - PARTS).as("parts for the slow client").isLessThan(PARTS / 2);
            assertThat(slow.transferTo(OutputStream.nullOutputStream())).isEqualTo((long) PARTS * PART.length());
        }
    }

    private URI serve(Supplier<String> part) {
        Router router = Router.router(vertx);
        router.get("/metrics")
                .handler(new MetricsRoute(
                        vertx, () -> Stream.generate(part).limit(PARTS).iterator()));
        int port = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        return URI.create("http://127.0.0.1:" + port + "/metrics");
    }

    private InputStream open(URI uri) throws Exception {
        return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofInputStream())
                .body();
    }
}

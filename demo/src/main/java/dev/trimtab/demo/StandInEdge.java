package dev.trimtab.demo;

import dev.trimtab.link.TlsFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An HTTPS server that simulates a CDN's edge or the origin. Like a real edge it serves only the customer's host and
 * answers 421 for others. It can be switched to different kinds of failures. Thread-safe.
 */
public final class StandInEdge {
    /** Longer than the timeout of the demo's probes. */
    static final Duration SLOWNESS = Duration.ofSeconds(5);

    private static final String LOOPBACK = "127.0.0.1";
    private static final String BUILD = "4f1c2ab";

    private final Vertx vertx;
    private final String who;
    private final String host;
    private final HttpServerOptions options;

    private volatile StandInMode mode = StandInMode.OK;
    private int port;
    private @Nullable HttpServer server;
    private Future<StandInMode> changing = Future.succeededFuture(StandInMode.OK);

    /**
     * @param who the name on the served page, such as {@code edge-a}
     * @param host the only host that is served
     * @param port port on loopback; 0 selects any free port
     */
    public StandInEdge(Vertx vertx, String who, String host, int port, Path certificate, Path key) {
        this.vertx = vertx;
        this.who = who;
        this.host = host;
        this.port = port;
        this.options = new HttpServerOptions()
                .setSsl(true)
                .setUseAlpn(true)
                // OpenSSL needs a fraction of the JDK's CPU time for a handshake, which matters on a busy machine.
                .setSslEngineOptions(TlsFiles.engine())
                .setKeyCertOptions(new PemKeyCertOptions()
                        .addCertPath(certificate.toString())
                        .addKeyPath(key.toString()));
    }

    /** Starts listening, and returns the port. */
    public synchronized Future<Integer> start() {
        return listen().map(listening -> listening.actualPort());
    }

    public StandInMode mode() {
        return mode;
    }

    /** Changes the behaviour for all following requests. Changes are applied one after another. */
    public synchronized Future<StandInMode> become(StandInMode wanted) {
        changing = changing.transform(before -> change(wanted));
        return changing;
    }

    private synchronized Future<StandInMode> change(StandInMode wanted) {
        mode = wanted;
        HttpServer running = server;
        if (wanted == StandInMode.REFUSE && running != null) {
            server = null;
            return running.close().map(wanted);
        }
        if (wanted != StandInMode.REFUSE && running == null) {
            return listen().map(wanted);
        }
        return Future.succeededFuture(wanted);
    }

    private synchronized Future<HttpServer> listen() {
        HttpServer fresh = vertx.createHttpServer(options).requestHandler(this::answer);
        server = fresh;
        return fresh.listen(port, LOOPBACK).onSuccess(this::remember);
    }

    private synchronized void remember(HttpServer listening) {
        port = listening.actualPort();
    }

    private void answer(HttpServerRequest request) {
        HttpServerResponse response = request.response().putHeader("content-type", "text/html; charset=utf-8");
        HostAndPort authority = request.authority();
        if (authority == null || !authority.host().equalsIgnoreCase(host)) {
            response.setStatusCode(421).end(page("421", "this edge does not serve that host"));
            return;
        }
        switch (mode) {
            case OK -> response.end(shopPage());
            case ERROR500 -> response.setStatusCode(500).end(page("500", "internal error of the edge"));
            case CHALLENGE ->
                response.putHeader("cf-mitigated", "challenge")
                        .end(page("Just a moment...", "Checking that you are human."));
            case FOREIGN -> response.end(page("Parked", "This domain is parked."));
            case SLOW -> vertx.setTimer(SLOWNESS.toMillis(), timer -> endIfOpen(response));
            case SILENT, REFUSE -> response.putHeader("x-stand-in", "waiting");
        }
    }

    private void endIfOpen(HttpServerResponse response) {
        if (!response.closed()) {
            response.end(shopPage());
        }
    }

    private String shopPage() {
        return "<!doctype html><html data-build=\"" + BUILD + "\"><title>Our shop</title><p>Served by " + who
                + ".</p></html>\n";
    }

    private static String page(String title, String text) {
        return "<!doctype html><html><title>" + title + "</title><p>" + text + "</p></html>\n";
    }

    /** Behaviour of a simulated edge: healthy, or failing in one of the ways in which CDNs fail. */
    public enum StandInMode {
        /** The expected page. */
        OK,
        /** Status 500 for every request. */
        ERROR500,
        /** A challenge page with status 200. */
        CHALLENGE,
        /** An unrelated page with status 200. */
        FOREIGN,
        /** Accepts connections but never responds. */
        SILENT,
        /** The expected page, but later than any sensible timeout. */
        SLOW,
        /** Refuses connections. */
        REFUSE;

        /** The name of the mode on the control port. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public static Optional<StandInMode> of(String word) {
            return Arrays.stream(values())
                    .filter(mode -> mode.word().equals(word))
                    .findFirst();
        }

        /** The names of all modes, for an error message. */
        public static String words() {
            return Arrays.stream(values()).map(StandInMode::word).collect(Collectors.joining(", "));
        }
    }
}

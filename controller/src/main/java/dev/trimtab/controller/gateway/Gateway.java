package dev.trimtab.controller.gateway;

import dev.trimtab.controller.cluster.AgentInlet;
import dev.trimtab.controller.cluster.Refusal;
import dev.trimtab.controller.tls.CertificateExpiryEvents;
import dev.trimtab.controller.tls.ServedCertificate;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.link.Enrolment;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.link.message.LinkCodec;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections of agents over any network, with a WebSocket (RFC 6455) over mutual TLS 1.3. A connection
 * belongs to the vantage that its certificate names. It is closed when the certificate expires or is revoked, or when
 * the vantage is no longer configured.
 *
 * <p>HTTP/2 would add multiplexing and flow control for a single stream. Fewer proxies pass it, and a half-closed stream is
 * hard to tell from a silent one.
 */
public final class Gateway implements AutoCloseable {
    /**
     * The address to listen on and the TLS files.
     *
     * @param revoked a file with revoked serial numbers, if configured
     */
    public record Settings(InetSocketAddress bind, TlsFiles.Settings tls, Optional<Path> revoked) {}

    /**
     * For controllers that issue certificates.
     *
     * @param requests answers {@code POST /enrol}, the only request that needs no certificate; empty if vantages enrol
     *     elsewhere
     * @param renewals renews certificates
     */
    public record Issuing(Optional<Handler<HttpServerRequest>> requests, Renewals renewals) {}

    /** Renews the certificates of connected vantages. */
    public interface Renewals {
        /**
         * A new certificate in PEM, if the present one ends soon. Blocks.
         *
         * @throws IOException with one sentence for the operator
         */
        Optional<String> of(VantageId vantage, X509Certificate present) throws IOException;
    }

    /** The path of the WebSocket. */
    static final String PATH = "/v1/link";

    /** Twice the size limit of a report. A larger message closes the connection. */
    static final int MESSAGE_BYTES_MAX = 2 * 1024 * 1024;

    /**
     * Several are allowed because a restarted agent reconnects before its old connection is known to be dead. Above the
     * limit, the oldest one is closed.
     */
    static final int CONNECTIONS_PER_VANTAGE_MAX = 4;

    /** An agent sends every second, so a connection that is silent for this long is dead. */
    static final int SILENCE_SECONDS_MAX = 10;

    static final int HANDSHAKE_SECONDS_MAX = 5;

    /** How often files and open connections are checked. */
    private static final long CHECK_MILLIS = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    private final Vertx vertx;
    private final Settings settings;
    private final AgentInlet inlet;
    private final CertificateExpiryEvents certificates;
    private final InstantSource clock;
    private final ServedCertificate served;
    private final Optional<RevokedSerials> revoked;
    private final Optional<Handler<HttpServerRequest>> enrolments;
    private final Optional<Renewals> renewals;
    private final HttpServer server;
    // Guarded by this object's lock.
    private final Map<VantageId, Deque<AgentConnection>> connections = new HashMap<>();
    private long checkTimer;

    private Gateway(
            Vertx vertx,
            Settings settings,
            ServedCertificate served,
            HttpServer server,
            AgentInlet inlet,
            CertificateExpiryEvents certificates,
            Optional<Issuing> issuing,
            InstantSource clock) {
        this.vertx = vertx;
        this.settings = settings;
        this.served = served;
        this.server = server;
        this.inlet = inlet;
        this.certificates = certificates;
        this.enrolments = issuing.flatMap(Issuing::requests);
        this.renewals = issuing.map(Issuing::renewals);
        this.clock = clock;
        this.revoked = settings.revoked().map(RevokedSerials::new);
    }

    /**
     * Starts to listen.
     *
     * @throws IOException with one sentence for the operator when the gateway cannot start
     */
    public static Gateway start(
            Vertx vertx,
            Settings settings,
            AgentInlet inlet,
            CertificateExpiryEvents certificates,
            Optional<Issuing> issuing,
            InstantSource clock)
            throws IOException {
        ClientAuth clients = issuing.flatMap(Issuing::requests).isPresent() ? ClientAuth.REQUEST : ClientAuth.REQUIRED;
        ServedCertificate served =
                ServedCertificate.read(vertx, settings.tls(), certificates, loaded -> reloadedOptions(loaded, clients));
        Gateway gateway = new Gateway(
                vertx,
                settings,
                served,
                vertx.createHttpServer(options(served.first(), clients)),
                inlet,
                certificates,
                issuing,
                clock);
        List<String> problems = gateway.revoked.map(RevokedSerials::refresh).orElse(List.of());
        if (!problems.isEmpty()) {
            throw new IOException("gateway: " + String.join("; ", problems));
        }
        gateway.listen();
        return gateway;
    }

    private static HttpServerOptions options(TlsFiles.Loaded loaded, ClientAuth clients) {
        return new HttpServerOptions()
                .setSsl(true)
                .setSslEngineOptions(TlsFiles.engine())
                .setClientAuth(clients)
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.3"))
                .setKeyCertOptions(loaded.identity())
                .setTrustOptions(loaded.trust())
                .setSslHandshakeTimeout(HANDSHAKE_SECONDS_MAX)
                .setSslHandshakeTimeoutUnit(TimeUnit.SECONDS)
                .setUseAlpn(false)
                .setReadIdleTimeout(SILENCE_SECONDS_MAX)
                .setIdleTimeoutUnit(TimeUnit.SECONDS)
                .setTcpKeepAlive(true)
                .setMaxWebSocketFrameSize(MESSAGE_BYTES_MAX)
                .setMaxWebSocketMessageSize(MESSAGE_BYTES_MAX)
                .setWebSocketSubProtocols(List.of(LinkCodec.PROTOCOL));
    }

    private static ServerSSLOptions reloadedOptions(TlsFiles.Loaded loaded, ClientAuth clients) {
        return new ServerSSLOptions()
                .setClientAuth(clients)
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.3"))
                .setKeyCertOptions(loaded.identity())
                .setTrustOptions(loaded.trust())
                .setSslHandshakeTimeout(HANDSHAKE_SECONDS_MAX)
                .setSslHandshakeTimeoutUnit(TimeUnit.SECONDS);
    }

    private void listen() throws IOException {
        server.requestHandler(this::requested)
                .exceptionHandler(broken -> LOG.debug("a connection failed: {}", broken.toString()));
        String where = settings.bind().getHostString() + ":" + settings.bind().getPort();
        try {
            server.listen(settings.bind().getPort(), settings.bind().getHostString())
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException cannot) {
            Throwable cause = cannot.getCause() == null ? cannot : cannot.getCause();
            throw new IOException("gateway: cannot listen on " + where + ": " + cause.getMessage(), cannot);
        }
        inlet.onAssignments(() -> all().forEach(AgentConnection::assign));
        inlet.onSuspicion((by, bytes) -> all().stream()
                .filter(connection -> !connection.certificate().vantage().equals(by))
                .forEach(connection -> connection.sendSuspicion(bytes)));
        checkTimer = vertx.setPeriodic(CHECK_MILLIS, any -> checkConnections());
        LOG.info("The gateway for agents listens on {}", where);
    }

    private void requested(HttpServerRequest request) {
        Optional<X509Certificate> shown = certificate(request);
        if (shown.isEmpty()
                && enrolments.isPresent()
                && HttpMethod.POST.equals(request.method())
                && Enrolment.PATH.equals(request.path())) {
            enrolments.get().handle(request);
            return;
        }
        Optional<VantageCertificate> certificate = shown.flatMap(VantageCertificate::of);
        if (certificate.isEmpty()) {
            String reason = shown.isEmpty()
                    ? "a client without a certificate can only join with a token"
                    : "the certificate has no subject alternative name URI:" + VantageCertificate.URI_PREFIX + "NAME";
            inlet.refusedUnknown(Refusal.CERTIFICATE, reason);
            answer(request, 403, reason);
            return;
        }
        Optional<Refused> refused = refused(certificate.get());
        if (refused.isPresent()) {
            inlet.refused(
                    certificate.get().vantage(),
                    refused.get().why(),
                    refused.get().reason());
            answer(request, 403, refused.get().reason());
        } else if (!PATH.equals(request.path())) {
            answer(request, 404, "agents connect at " + PATH);
        } else {
            request.toWebSocket()
                    .onSuccess(socket -> opened(certificate.get(), socket))
                    .onFailure(noWebSocket ->
                            LOG.debug("{}: no WebSocket: {}", certificate.get(), noWebSocket.toString()));
        }
    }

    private static void answer(HttpServerRequest request, int status, String sentence) {
        request.response()
                .setStatusCode(status)
                .putHeader("Content-Type", "text/plain; charset=utf-8")
                .putHeader("Connection", "close")
                .end(sentence);
    }

    private static Optional<X509Certificate> certificate(HttpServerRequest request) {
        try {
            return request.connection().peerCertificates().stream().findFirst().map(X509Certificate.class::cast);
        } catch (SSLPeerUnverifiedException none) {
            return Optional.empty();
        }
    }

    private record Refused(Refusal why, String reason) {}

    private Optional<Refused> refused(VantageCertificate certificate) {
        String which = certificate.toString();
        if (revoked(certificate)) {
            return Optional.of(new Refused(Refusal.REVOKED, which + " is revoked"));
        }
        if (!clock.instant().isBefore(certificate.notAfter())) {
            return Optional.of(new Refused(Refusal.EXPIRED, which + " expired at " + certificate.notAfter()));
        }
        return inlet.known(certificate.vantage())
                ? Optional.empty()
                : Optional.of(new Refused(
                        Refusal.UNKNOWN_VANTAGE,
                        "vantage " + certificate.vantage() + " is not in the configuration, or has no publicKey there"
                                + " and has not joined with a token"));
    }

    private synchronized boolean revoked(VantageCertificate certificate) {
        return revoked.map(serials -> serials.contains(certificate.serial())).orElse(false);
    }

    private void opened(VantageCertificate certificate, ServerWebSocket socket) {
        AgentConnection connection = new AgentConnection(certificate, socket, inlet, System::nanoTime);
        socket.binaryMessageHandler(connection::received);
        socket.textMessageHandler(text -> connection.close(AgentConnection.POLICY, "messages must be binary"));
        socket.exceptionHandler(broken -> failed(connection, broken));
        socket.closeHandler(gone -> remove(connection));
        inlet.addresses()
                .connected(certificate.vantage(), socket.remoteAddress().hostAddress());
        add(connection)
                .ifPresent(oldest -> oldest.close(
                        AgentConnection.POLICY,
                        "more than " + CONNECTIONS_PER_VANTAGE_MAX + " connections of one agent"));
        LOG.info("Agent {} connected from {}", certificate.vantage(), socket.remoteAddress());
        certificates.vantageConnected(certificate.vantage(), certificate.notAfter());
        connection.assign();
    }

    /**
     * A frame that is too large breaks the connection. Several frames that are too large together cause an
     * IllegalStateException.
     */
    private void failed(AgentConnection connection, Throwable broken) {
        VantageId vantage = connection.certificate().vantage();
        LOG.debug("connection of {}: {}", vantage, broken.toString());
        if (broken instanceof CorruptedWebSocketFrameException
                || broken instanceof TooLongFrameException
                || broken instanceof IllegalStateException) {
            String reason = "a message of more than " + MESSAGE_BYTES_MAX + " bytes";
            inlet.refused(vantage, Refusal.SIZE, reason);
            connection.close(AgentConnection.POLICY, reason);
        }
    }

    /** Adds a connection. Returns the oldest one if there are too many. */
    private synchronized Optional<AgentConnection> add(AgentConnection connection) {
        Deque<AgentConnection> own =
                connections.computeIfAbsent(connection.certificate().vantage(), any -> new ArrayDeque<>());
        own.addLast(connection);
        return own.size() > CONNECTIONS_PER_VANTAGE_MAX ? Optional.ofNullable(own.pollFirst()) : Optional.empty();
    }

    private synchronized void remove(AgentConnection connection) {
        VantageId vantage = connection.certificate().vantage();
        inlet.addresses().disconnected(vantage);
        Deque<AgentConnection> own = connections.get(vantage);
        if (own != null) {
            own.remove(connection);
            if (own.isEmpty()) {
                connections.remove(vantage);
            }
        }
    }

    synchronized List<AgentConnection> all() {
        List<AgentConnection> open = new ArrayList<>();
        connections.values().forEach(open::addAll);
        return open;
    }

    /** Reloads changed files and closes connections that are no longer allowed. */
    private void checkConnections() {
        synchronized (this) {
            revoked.ifPresent(serials -> serials.refresh().forEach(certificates::trouble));
        }
        served.refresh(server);
        for (AgentConnection connection : all()) {
            refused(connection.certificate())
                    .ifPresentOrElse(
                            refused -> {
                                inlet.refused(connection.certificate().vantage(), refused.why(), refused.reason());
                                connection.close(AgentConnection.POLICY, refused.reason());
                            },
                            () -> renewals.filter(any -> connection.renewalCheckDue())
                                    .ifPresent(by -> renew(connection, by)));
        }
    }

    private void renew(AgentConnection connection, Renewals by) {
        VantageCertificate present = connection.certificate();
        vertx.executeBlocking(() -> by.of(present.vantage(), present.x509()), false)
                .onSuccess(renewed -> renewed.ifPresent(connection::renewed))
                .onFailure(failed ->
                        certificates.trouble("the " + present + " cannot be renewed: " + failed.getMessage()));
    }

    @Override
    public void close() {
        vertx.cancelTimer(checkTimer);
        all().forEach(connection -> connection.close(AgentConnection.GOING_AWAY, "this controller is shutting down"));
        server.close().toCompletionStage().toCompletableFuture().join();
    }
}

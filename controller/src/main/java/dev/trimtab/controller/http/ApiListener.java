package dev.trimtab.controller.http;

import dev.trimtab.controller.cluster.PeerControllers;
import dev.trimtab.controller.tls.CertificateExpiryEvents;
import dev.trimtab.controller.tls.ServedCertificate;
import dev.trimtab.link.EnrolToken;
import dev.trimtab.link.TlsFiles;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The API's port. It uses HTTPS if a certificate is configured, and plain HTTP otherwise. Open streams continue when
 * the certificate is replaced.
 */
final class ApiListener implements AutoCloseable {
    static final int HEADER_BYTES_MAX = 16 * 1024;
    static final int LINE_BYTES_MAX = 4 * 1024;

    /** Connections without any traffic are closed after this time. Streams send pings more often. */
    static final int IDLE_SECONDS_MAX = 60;

    static final int HANDSHAKE_SECONDS_MAX = 5;

    /** How often the certificate's files are checked for changes. */
    private static final long CHECK_MILLIS = 1000;

    /** TLS 1.2 is allowed because some metric scrapers and health checks do not support 1.3. */
    private static final Set<String> PROTOCOLS = Set.of("TLSv1.3", "TLSv1.2");

    private static final Logger LOG = LoggerFactory.getLogger(ApiListener.class);

    private final Vertx vertx;
    private final ApiSettings settings;
    private final CertificateExpiryEvents certificates;
    private volatile @Nullable HttpServer server;
    private volatile Optional<String> pin = Optional.empty();
    private long certificateTimer = -1;

    ApiListener(Vertx vertx, ApiSettings settings, CertificateExpiryEvents certificates) {
        this.vertx = vertx;
        this.settings = settings;
        this.certificates = certificates;
    }

    /** Starts to listen. Blocks until that succeeds or fails. */
    ApiServer.Start start(Router router) {
        HttpServerOptions options = new HttpServerOptions()
                .setMaxHeaderSize(HEADER_BYTES_MAX)
                .setMaxInitialLineLength(LINE_BYTES_MAX)
                .setIdleTimeout(IDLE_SECONDS_MAX)
                .setIdleTimeoutUnit(TimeUnit.SECONDS)
                // Without TLS, a client that upgrades to HTTP/2 sometimes got a large answer as HTTP/1.1.
                .setHttp2ClearTextEnabled(false)
                .setCompressionSupported(false);
        Optional<ServedCertificate> certificate = Optional.empty();
        if (settings.tls().isPresent()) {
            try {
                ServedCertificate served =
                        ServedCertificate.read(vertx, settings.tls().get(), certificates, this::reloadedOptions);
                certificate = Optional.of(served);
                useTls(options, served.first());
            } catch (IOException unusable) {
                return new ApiServer.Start.Refused(String.valueOf(unusable.getMessage()));
            }
        }
        HttpServer starting = vertx.createHttpServer(options)
                .requestHandler(router)
                .exceptionHandler(broken -> LOG.debug("a connection failed: {}", broken.toString()));
        try {
            starting.listen(settings.bind().getPort(), host())
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException refused) {
            return new ApiServer.Start.Refused(explain(refused.getCause()));
        }
        server = starting;
        certificate.ifPresent(
                served -> certificateTimer = vertx.setPeriodic(CHECK_MILLIS, any -> served.refresh(starting)));
        return new ApiServer.Start.Listening(starting.actualPort());
    }

    /** Empty while it does not listen. */
    Optional<PeerControllers.Api> api() {
        return Optional.ofNullable(server)
                .map(running -> new PeerControllers.Api(
                        new InetSocketAddress(settings.bind().getAddress(), running.actualPort()), pin));
    }

    private void pin(TlsFiles.Loaded loaded) {
        pin = Optional.of(EnrolToken.pin(loaded.certificate().getPublicKey()));
    }

    private String host() {
        return settings.bind().getAddress().getHostAddress();
    }

    private void useTls(HttpServerOptions options, TlsFiles.Loaded loaded) {
        pin(loaded);
        options.setSsl(true)
                .setSslEngineOptions(TlsFiles.engine())
                // Use HTTP/1.1 with TLS too, so that closing a stream does not end other requests on the same
                // connection.
                .setUseAlpn(false)
                .setEnabledSecureTransportProtocols(PROTOCOLS)
                .setKeyCertOptions(loaded.identity())
                .setSslHandshakeTimeout(HANDSHAKE_SECONDS_MAX)
                .setSslHandshakeTimeoutUnit(TimeUnit.SECONDS);
    }

    private ServerSSLOptions reloadedOptions(TlsFiles.Loaded loaded) {
        pin(loaded);
        return new ServerSSLOptions()
                .setEnabledSecureTransportProtocols(PROTOCOLS)
                .setKeyCertOptions(loaded.identity())
                .setSslHandshakeTimeout(HANDSHAKE_SECONDS_MAX)
                .setSslHandshakeTimeoutUnit(TimeUnit.SECONDS);
    }

    private String explain(@Nullable Throwable cause) {
        String where = host() + ":" + settings.bind().getPort();
        return cause instanceof BindException
                ? "the API cannot listen on " + where + ", because port "
                        + settings.bind().getPort()
                        + " is in use or the address does not belong to this machine; set TRIMTAB_API to another"
                        + " address"
                : "the API cannot listen on " + where + ": " + cause;
    }

    @Override
    public void close() {
        HttpServer running = server;
        if (running != null) {
            server = null;
            vertx.cancelTimer(certificateTimer);
            running.close().toCompletionStage().toCompletableFuture().join();
        }
    }
}

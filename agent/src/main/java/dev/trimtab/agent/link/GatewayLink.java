package dev.trimtab.agent.link;

import dev.trimtab.core.name.HostAndPort;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Report;
import dev.trimtab.http.Proxies;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.link.message.AgentLink;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.LinkCodec;
import dev.trimtab.link.message.LinkMessage;
import dev.trimtab.link.message.ProbeEvidence;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.SignedMessage;
import dev.trimtab.link.message.Suspicion;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.ClientWebSocket;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to one of the controllers' gateways at a time, over mutual TLS 1.3. Switches to the next gateway when the
 * current one fails. After a certificate file is renewed, it opens a new connection before it closes the old one.
 */
public final class GatewayLink implements AgentLink {
    /**
     * Addresses and keys of the link.
     *
     * @param gateways unresolved addresses; each attempt queries DNS again
     * @param proxies those of the environment
     * @param tls the client certificate identifies the vantage
     * @param key the vantage's own Ed25519 key
     * @param controllerKey key that verifies assignments and suspicions
     */
    public record Settings(
            VantageId vantage,
            List<InetSocketAddress> gateways,
            Proxies proxies,
            TlsFiles.Settings tls,
            PrivateKey key,
            PublicKey controllerKey) {
        public Settings {
            gateways = List.copyOf(gateways);
        }
    }

    /** A gateway that does not answer a report within this time is considered failed. */
    static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Covers TCP, TLS and the WebSocket upgrade over a slow long-distance path. Other gateways are tried in the
     * meantime.
     */
    private static final int CONNECT_TIMEOUT_MILLIS = 5000;

    private static final Duration FILES_EVERY = Duration.ofSeconds(1);

    private static final int MESSAGE_BYTES_MAX = SignedMessage.PAYLOAD_BYTES_MAX + 1024;

    /** Random delay before reconnecting, because all agents lose a stopped gateway at the same moment. */
    private static final int SPREAD_MILLIS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(GatewayLink.class);

    private final MessageSigner sealing;
    private final Vertx vertx;
    private final TlsFiles files;
    private final Proxies proxies;
    private final Inbox inbox;
    private final GatewayOrder order;
    private volatile @Nullable GatewayConnection current;
    private volatile boolean closed;
    // Used only on the link's own thread.
    private final Set<InetSocketAddress> trying = new HashSet<>();
    private @Nullable WebSocketClient client;
    private final List<WebSocketClient> outdated = new ArrayList<>();
    private int certificates;
    private boolean searching;
    private String lastWarning = "";

    private GatewayLink(Settings settings) {
        this.vertx = Vertx.vertx(
                new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1).setInternalBlockingPoolSize(1));
        this.proxies = settings.proxies();
        this.sealing = new MessageSigner(settings.vantage(), settings.key(), InstantSource.system());
        this.files = new TlsFiles(vertx, settings.tls());
        this.inbox = new Inbox(settings.vantage(), settings.controllerKey());
        this.order = new GatewayOrder(settings.gateways(), new SplittableRandom());
    }

    /** Returns at once. Connects in the background and reconnects forever. */
    public static GatewayLink connect(Settings settings) {
        GatewayLink link = new GatewayLink(settings);
        link.inbox.later(link::watchFiles);
        return link;
    }

    @Override
    public boolean report(Report report) {
        GatewayConnection connection = current;
        Optional<Assignment> assignment = inbox.assignment(report.assignment());
        if (connection == null || assignment.isEmpty()) {
            return false;
        }
        byte[] sealed = sealing.report(report, assignment.get());
        try {
            return switch (connection.request(sealed).get(ANSWER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                case GatewayConnection.Arrived arrived -> true;
                case GatewayConnection.Refused refused -> {
                    inbox.later(() -> warnOnce(connection.where() + " refuses reports: " + refused.sentence()));
                    yield false;
                }
                case GatewayConnection.Unavailable unavailable -> {
                    lose(connection, unavailable.sentence());
                    yield false;
                }
                case GatewayConnection.Lost lost -> false;
            };
        } catch (TimeoutException silent) {
            lose(connection, "no answer within " + ANSWER_TIMEOUT.toMillis() + " ms");
            return false;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        } catch (java.util.concurrent.ExecutionException impossible) {
            throw new IllegalStateException("the future of an answer never fails", impossible);
        }
    }

    @Override
    public void onAssignment(Consumer<Assignment> listener) {
        inbox.onAssignment(listener);
    }

    @Override
    public void suspect(Suspicion suspicion) {
        GatewayConnection connection = current;
        if (connection != null) {
            connection.send(sealing.suspicion(suspicion));
        }
    }

    @Override
    public void onSuspicion(Consumer<Suspicion> listener) {
        inbox.onSuspicion(listener);
    }

    @Override
    public void show(ProbeEvidence evidence) {
        GatewayConnection connection = current;
        if (connection != null) {
            connection.send(sealing.evidence(evidence));
        }
    }

    @Override
    public void onProbeRequest(Consumer<ProbeRequest> listener) {
        inbox.onProbeRequest(listener);
    }

    @Override
    public void close() {
        closed = true;
        inbox.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private void watchFiles() {
        files.changed().ifPresent(reading -> {
            switch (reading) {
                case TlsFiles.Reading.Good good -> take(good.loaded());
                case TlsFiles.Reading.Bad bad ->
                    LOG.warn(
                            "{}{}",
                            bad.sentence(),
                            client == null
                                    ? "; the agent connects to no gateway until the file can be read"
                                    : "; the agent keeps using the certificate that it read before");
            }
        });
        inbox.after(FILES_EVERY, this::watchFiles);
    }

    private void take(TlsFiles.Loaded loaded) {
        if (loaded.certificate()
                .getNotAfter()
                .toInstant()
                .isBefore(InstantSource.system().instant())) {
            LOG.warn(
                    "the client certificate has expired, so gateways refuse this agent: let it join again with a new token"
                            + " of trimtab vantage token, or renew the certificate");
        }
        LOG.info(
                "client certificate {}, valid until {}",
                loaded.certificate().getSerialNumber().toString(16),
                loaded.certificate().getNotAfter().toInstant());
        if (client != null) {
            outdated.add(client);
        }
        certificates++;
        client = vertx.createWebSocketClient(new WebSocketClientOptions()
                .setSsl(true)
                .setSslEngineOptions(TlsFiles.engine())
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.3"))
                .setKeyCertOptions(loaded.identity())
                .setTrustOptions(loaded.trust())
                .setVerifyHost(true)
                .setConnectTimeout(CONNECT_TIMEOUT_MILLIS)
                .setSslHandshakeTimeout(CONNECT_TIMEOUT_MILLIS)
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
                .setTcpKeepAlive(true)
                .setMaxFrameSize(MESSAGE_BYTES_MAX)
                .setMaxMessageSize(MESSAGE_BYTES_MAX));
        search();
    }

    /** Whether the link is connected with the newest certificate. */
    private boolean settled() {
        GatewayConnection connection = current;
        return connection != null && connection.certificate() == certificates;
    }

    private void search() {
        if (!searching) {
            searching = true;
            attempt();
        }
    }

    private void attempt() {
        WebSocketClient with = client;
        if (closed || with == null || settled()) {
            searching = false;
            return;
        }
        InetSocketAddress gateway = order.next();
        int certificate = certificates;
        if (trying.add(gateway)) {
            Thread.startVirtualThread(() -> connect(with, certificate, gateway));
        }
        inbox.after(order.delay(), this::attempt);
    }

    /**
     * Connects through the proxy if the environment sets one, and directly if that fails: many proxies connect only to
     * port 443.
     */
    private void connect(WebSocketClient with, int certificate, InetSocketAddress gateway) {
        Optional<ProxyOptions> proxy = proxies.toTls(gateway.getHostString(), gateway.getPort());
        if (proxy.isEmpty()) {
            connectDirectly(with, certificate, gateway, "");
            return;
        }
        WebSocketConnectOptions options = new WebSocketConnectOptions();
        try {
            String address = InetAddress.getByName(proxy.get().getHost()).getHostAddress();
            options.setProxyOptions(proxy.get().setHost(address));
        } catch (UnknownHostException unknown) {
            connectDirectly(with, certificate, gateway, "; the proxy's host is unknown: " + unknown.getMessage());
            return;
        }
        open(with, certificate, gateway, options, failed -> {
            if (failed instanceof UpgradeRejectedException) {
                inbox.later(() -> connectFailed(gateway, failed, ""));
            } else {
                Thread.startVirtualThread(() ->
                        connectDirectly(with, certificate, gateway, "; through the proxy: " + failed.getMessage()));
            }
        });
    }

    /** @param before why the connection through the proxy failed, as the end of a sentence */
    private void connectDirectly(WebSocketClient with, int certificate, InetSocketAddress gateway, String before) {
        try {
            InetAddress[] addresses = InetAddress.getAllByName(gateway.getHostString());
            InetAddress one = addresses[ThreadLocalRandom.current().nextInt(addresses.length)];
            WebSocketConnectOptions options = new WebSocketConnectOptions();
            options.setServer(SocketAddress.inetSocketAddress(gateway.getPort(), one.getHostAddress()));
            open(
                    with,
                    certificate,
                    gateway,
                    options,
                    failed -> inbox.later(() -> connectFailed(gateway, failed, before)));
        } catch (UnknownHostException unknown) {
            inbox.later(() -> connectFailed(gateway, unknown, before));
        }
    }

    private void open(
            WebSocketClient with,
            int certificate,
            InetSocketAddress gateway,
            WebSocketConnectOptions options,
            Consumer<Throwable> whenFailed) {
        try {
            ClientWebSocket socket = with.webSocket();
            GatewayConnection connection = new GatewayConnection(certificate, socket, gateway);
            socket.binaryMessageHandler(bytes -> received(connection, bytes.getBytes()));
            socket.closeHandler(closed -> lose(connection, connection.closeReason()));
            socket.exceptionHandler(broken -> LOG.debug("{}: {}", connection.where(), broken.toString()));
            options.setHost(HostAndPort.bare(gateway.getHostString()))
                    .setPort(gateway.getPort())
                    .setURI("/v1/link")
                    .setSsl(true)
                    .setTimeout(CONNECT_TIMEOUT_MILLIS);
            socket.connect(options.addSubProtocol(LinkCodec.PROTOCOL))
                    .onComplete(open -> inbox.later(() -> connected(connection)), whenFailed::accept);
        } catch (RuntimeException failed) {
            whenFailed.accept(failed);
        }
    }

    private void connected(GatewayConnection connection) {
        trying.remove(connection.gateway());
        if (closed || settled() || connection.certificate() != certificates || connection.closed()) {
            connection.end();
            return;
        }
        GatewayConnection before = current;
        current = connection;
        order.connected(connection.gateway());
        lastWarning = "";
        LOG.info("connected to gateway {}", connection.where());
        if (before != null) {
            before.end();
        }
        outdated.forEach(WebSocketClient::close);
        outdated.clear();
    }

    private void connectFailed(InetSocketAddress gateway, Throwable failed, String before) {
        trying.remove(gateway);
        String why = failed instanceof UpgradeRejectedException rejected
                ? "the gateway refuses this agent: "
                        + (rejected.getBody() == null ? rejected.getMessage() : rejected.getBody())
                : String.valueOf(failed.getMessage());
        warnOnce("gateway " + gateway.getHostString() + ":" + gateway.getPort() + ": " + why + before);
    }

    /** Logs each new reason once, because attempts continue forever. */
    private void warnOnce(String sentence) {
        if (!lastWarning.equals(sentence)) {
            lastWarning = sentence;
            LOG.warn("{}", sentence);
        }
    }

    /** Handles the loss of a connection. May be called repeatedly and from any thread. */
    private void lose(GatewayConnection connection, String why) {
        connection.end();
        inbox.later(() -> {
            if (current == connection) {
                current = null;
                LOG.warn("connection to gateway {} lost: {}", connection.where(), why);
                inbox.after(Duration.ofMillis(ThreadLocalRandom.current().nextInt(SPREAD_MILLIS)), this::search);
            }
        });
    }

    private void received(GatewayConnection connection, byte[] bytes) {
        LinkCodec.decode(bytes).ifPresent(message -> {
            switch (message) {
                case LinkMessage.Envelope carried ->
                    SignedMessage.kind(carried.sealed()).ifPresent(kind -> {
                        switch (kind) {
                            case ASSIGNMENT -> inbox.later(() -> inbox.assigned(carried.sealed()));
                            case RELAYED_SUSPICION, PROBE_REQUEST -> inbox.later(() -> inbox.receive(carried.sealed()));
                            case REPORT, SUSPICION, EVIDENCE -> LOG.debug("{} sent a {}", connection.where(), kind);
                        }
                    });
                case LinkMessage.Acknowledged arrived -> connection.answered(arrived);
                case LinkMessage.Refused refused -> connection.answered(refused);
                case LinkMessage.Renewed renewed -> inbox.later(() -> renew(renewed.chain()));
            }
        });
    }

    /** Saves a renewed certificate. Like every changed file, it is loaded within a second. */
    private void renew(String chain) {
        try {
            files.renew(chain);
            LOG.info("the gateway has renewed the client certificate");
        } catch (IOException failed) {
            LOG.warn("the renewed client certificate cannot be saved: {}", failed.getMessage());
        }
    }
}

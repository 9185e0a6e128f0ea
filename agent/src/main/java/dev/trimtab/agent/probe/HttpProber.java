package dev.trimtab.agent.probe;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.trimtab.agent.probe.TrustProfiles.Trust;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.link.message.Check;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.internal.tcnative.SSL;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;

/**
 * Probes over TCP, TLS and HTTP: resolves the host, connects to one address, performs TLS with the host as SNI, sends
 * the request and evaluates the response. Every probe uses a new connection with a full handshake, unless its request
 * allows connection reuse. Errors become outcomes, never exceptions.
 */
public final class HttpProber implements Prober {
    /** A probe costs about a millisecond of CPU. More loops than cores would distort the measured times. */
    private static final int LOOPS = 2;

    /**
     * Concurrent probes per loop; most of them wait for the network. Enough for all probes of an agent and its control
     * group.
     */
    static final int PROBES_PER_LOOP_MAX = 320;

    /** Matching expressions against a longer body takes milliseconds, which would delay other probes on the loop. */
    private static final int JUDGED_ON_LOOP_BYTES_MAX = 8 * 1024;

    private final AllowedRanges allowed;
    private final InstantSource clock;
    private final TrustProfiles trustProfiles = new TrustProfiles(Ticker.systemTicker());
    private final SecretFiles secretFiles = new SecretFiles(Ticker.systemTicker());
    private final AssertionJudge judge = new AssertionJudge();
    private final StricterRules stricter = new StricterRules();
    private final EventLoopGroup loops;
    private final List<EventLoopMonitor> monitors;
    private final Map<EventLoopMonitor, KeptConnections> kept;
    private final AddressLookup lookups;
    private final ExecutorService evaluators = Executors.newFixedThreadPool(
            LOOPS, Thread.ofPlatform().daemon().name("evaluate-", 0).factory());
    private final BodyMemoryLimit bodies =
            new BodyMemoryLimit(Runtime.getRuntime().maxMemory() / 8);
    private final AtomicInteger sessionPort = new AtomicInteger();

    /**
     * @param clock determines how many days a certificate has left
     * @param loops from {@link #newLoops}; the prober closes them
     */
    HttpProber(AllowedRanges allowed, InstantSource clock, AddressLookup lookups, EventLoopGroup loops) {
        this.allowed = allowed;
        this.clock = clock;
        this.lookups = lookups;
        this.loops = loops;
        this.monitors = IntStream.range(0, LOOPS)
                .mapToObj(i -> new EventLoopMonitor(loops.next()))
                .toList();
        this.kept = monitors.stream()
                .collect(Collectors.toUnmodifiableMap(monitor -> monitor, monitor -> new KeptConnections()));
    }

    static EventLoopGroup newLoops() {
        return new MultiThreadIoEventLoopGroup(
                LOOPS, new DefaultThreadFactory("probe", true), NioIoHandler.newFactory());
    }

    /** Name of the TLS engine, for the log line at start. */
    public String tlsEngine() {
        return trustProfiles.provider().name();
    }

    /** Loads the TLS engine now; otherwise the loading time would count as latency of the first target. */
    public void warmUp() {
        switch (trustProfiles.trust(List.of(), List.of(RequestSpec.Protocol.HTTP1))) {
            case Trust.Ready ready ->
                ReferenceCountUtil.release(ready.context().newEngine(ByteBufAllocator.DEFAULT, "warm.invalid", 1));
            case Trust.Unreadable unreadable ->
                throw new IllegalStateException("cannot read the platform's CAs: " + unreadable.why());
        }
    }

    @Override
    public CompletableFuture<ProbeResultWithEvidence> probe(Check check, ProbeResult.Turn turn) {
        RunningProbe probe = new RunningProbe(check, turn, monitorFor(check), bodies, clock);
        EventLoopMonitor monitor = probe.monitor();
        if (!monitor.enter(PROBES_PER_LOOP_MAX)) {
            probe.finish(new Outcome.Blind(), "more than " + LOOPS * PROBES_PER_LOOP_MAX + " probes are running");
            return probe.result();
        }
        probe.result().whenComplete((ended, bug) -> {
            monitor.leave();
            bodies.release(check.id().target().cdn(), probe.bodyBytes());
        });
        try {
            long begun = System.nanoTime();
            // Starts both in one task, because waking up the loop costs more than the tasks themselves.
            monitor.loop().execute(() -> {
                monitor.start();
                long left = check.detect().timeout().toNanos() - (System.nanoTime() - begun);
                ScheduledFuture<?> alarm =
                        monitor.loop().schedule(() -> outOfTime(probe), Math.max(0, left), TimeUnit.NANOSECONDS);
                probe.result().whenComplete((ended, bug) -> alarm.cancel(false));
            });
            Optional<String> host = Resolution.hostToResolve(check);
            probe.resolving();
            if (host.isPresent()) {
                lookups.resolve(check, turn, host.get(), found -> begin(probe, found));
            } else {
                begin(probe, Resolution.NO_LOOKUP);
            }
        } catch (RejectedExecutionException closing) {
            probe.finish(new Outcome.Blind(), "the agent is shutting down");
        }
        return probe.result();
    }

    /** The loop with the fewest probes; for reused connections, the loop that owns them. */
    private EventLoopMonitor monitorFor(Check check) {
        return check.request().connection() == RequestSpec.Connection.KEPT
                ? monitors.get(Math.floorMod(check.id().hashCode(), LOOPS))
                : monitors.stream()
                        .min(Comparator.comparingInt(EventLoopMonitor::runningProbes))
                        .orElseThrow();
    }

    private void outOfTime(RunningProbe probe) {
        long grace = probe.outOfTime(false);
        if (grace > 0) {
            probe.monitor().loop().schedule(() -> probe.outOfTime(true), grace, TimeUnit.NANOSECONDS);
        }
    }

    private void begin(RunningProbe probe, AddressLookup.Result found) {
        if (probe.result().isDone()) {
            return;
        }
        try {
            Resolution resolution = Resolution.of(probe.check(), allowed, found);
            probe.resolved(found);
            switch (resolution) {
                case Resolution.Found one -> prepared(probe, one.address());
                case Resolution.Unresolved unresolved ->
                    probe.finish(new Outcome.Fail(FailureClass.DNS), unresolved.why());
                case Resolution.Unseen unseen -> probe.finish(new Outcome.Blind(), unseen.why());
            }
        } catch (RuntimeException wrong) {
            probe.finish(
                    new Outcome.Blind(), "cannot probe: " + wrong.getClass().getSimpleName());
        }
    }

    private void prepared(RunningProbe probe, InetSocketAddress address) {
        RequestSpec request = probe.check().request();
        switch (secretFiles.read(request.secretHeaders())) {
            case SecretFiles.Secrets.Ready ready -> probe.secrets(ready.values());
            case SecretFiles.Secrets.Unreadable unreadable -> {
                probe.finish(new Outcome.Blind(), unreadable.why());
                return;
            }
        }
        boolean clear =
                request.scheme() == RequestSpec.Scheme.HTTP || probe.check().kind() == ProbeKind.TCP;
        if (clear) {
            connect(probe, ProbeConnection.first(address, Optional.empty(), request));
            return;
        }
        switch (trustProfiles.trust(request.trust(), request.protocols())) {
            case Trust.Ready ready -> connect(probe, ProbeConnection.first(address, Optional.of(ready), request));
            case Trust.Unreadable unreadable -> probe.finish(new Outcome.Blind(), unreadable.why());
        }
    }

    /** Repeats a request over HTTP/1.1. Not on the loop, because CA files may have to be read. */
    private void repeatOverHttp1(RunningProbe probe, ProbeConnection hop) {
        evaluators.execute(() -> {
            switch (trustProfiles.trust(probe.check().request().trust(), List.of(RequestSpec.Protocol.HTTP1))) {
                case Trust.Ready ready -> connect(probe, hop.overHttp1(ready));
                case Trust.Unreadable unreadable -> probe.finish(new Outcome.Blind(), unreadable.why());
            }
        });
    }

    /** Continues on the loop, so that waiting for the loop does not count as connect time. */
    private void connect(RunningProbe probe, ProbeConnection hop) {
        EventLoop loop = probe.monitor().loop();
        if (!loop.inEventLoop()) {
            loop.execute(() -> connect(probe, hop));
            return;
        }
        Optional<KeptConnections.Kept> idle = probe.mayReuse() ? kept(probe).take(probe, hop) : Optional.empty();
        if (idle.isPresent()) {
            probe.reuse(idle.get());
            Channel channel = idle.get().channel();
            ConnectionSetup opening = install(channel, probe, hop);
            opening.sendRequest(channel);
            return;
        }
        probe.connecting(System.nanoTime());
        ConnectAttempts.start(probe, hop.address(), channel -> {
            hop.tls().ifPresent(trust -> channel.pipeline().addLast("tls", tls(channel, probe, trust)));
            install(channel, probe, hop);
        });
    }

    private KeptConnections kept(RunningProbe probe) {
        return Objects.requireNonNull(kept.get(probe.monitor()));
    }

    private SslHandler tls(Channel channel, RunningProbe probe, Trust.Ready trust) {
        int port = 1 + (sessionPort.getAndIncrement() & 0x7FFF);
        SslHandler tls = trust.context().newHandler(channel.alloc(), probe.url().host(), port);
        ServerNameIndication.send(tls.engine(), probe.url());
        tls.setHandshakeTimeoutMillis(0);
        tls.setCloseNotifyFlushTimeoutMillis(0);
        return tls;
    }

    /** Installs the handlers that belong to one probe. TLS and the HTTP codec stay with the connection. */
    private ConnectionSetup install(Channel channel, RunningProbe probe, ProbeConnection hop) {
        channel.pipeline().addFirst("limit", new WireLimit(probe));
        Consumer<Response> evaluate = response -> {
            probe.responded(response);
            if (response.body().length <= JUDGED_ON_LOOP_BYTES_MAX) {
                evaluate(probe, response);
            } else {
                evaluators.execute(() -> evaluate(probe, response));
            }
        };
        HttpExchangeState receiving = new HttpExchangeState(
                probe,
                hop,
                evaluate,
                next -> connect(probe, next),
                () -> repeatOverHttp1(probe, hop),
                open -> keepOpen(open, probe, hop));
        ConnectionSetup opening = new ConnectionSetup(probe, hop, receiving, stricter, evaluate);
        channel.pipeline().addLast("opening", opening);
        return opening;
    }

    private void keepOpen(Channel channel, RunningProbe probe, ProbeConnection hop) {
        List.of("limit", "exchange", "opening").forEach(channel.pipeline()::remove);
        kept(probe).keepOpen(probe, hop, channel);
    }

    private void evaluate(RunningProbe probe, Response response) {
        try {
            AssertionJudge.Evaluation evaluation = judge.evaluate(
                    response, probe.check().assertions(), probe.url().host(), clock.instant(), pages(probe));
            if (evaluation.outcome() instanceof Outcome.Pass) {
                stricter.meets(probe.check().id(), StricterRules.Rule.CHALLENGE_PAGES);
            }
            String page = evaluation.outcome() instanceof Outcome.Fail fail
                            && fail.failureClass() == FailureClass.CONTENT
                    ? "; " + EvidenceBuilder.quote(response, probe.secrets().values())
                    : "";
            probe.finish(evaluation.outcome(), evaluation.detail() + page);
        } catch (RuntimeException wrong) {
            probe.finish(
                    new Outcome.Blind(),
                    "cannot evaluate the response: " + wrong.getClass().getSimpleName());
        }
    }

    private ChallengePage.Since pages(RunningProbe probe) {
        return stricter.isFailure(probe.check(), StricterRules.Rule.CHALLENGE_PAGES)
                ? ChallengePage.Since.LATER
                : ChallengePage.Since.EVER;
    }

    @Override
    public void close() {
        evaluators.shutdownNow();
        lookups.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    /** Aborts a probe when the connection delivers far more bytes than the response may have. */
    private static final class WireLimit extends ChannelInboundHandlerAdapter {
        /** Allowance for the handshake, headers and framing. */
        private static final long AROUND_BYTES_MAX = 512L * 1024;

        private final RunningProbe probe;
        private long left;

        WireLimit(RunningProbe probe) {
            this.probe = probe;
            this.left = AROUND_BYTES_MAX + 2L * probe.check().request().bodyBytesMax();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
            if (message instanceof ByteBuf bytes) {
                left -= bytes.readableBytes();
            }
            if (left < 0) {
                ReferenceCountUtil.release(message);
                probe.finish(
                        new Outcome.Fail(FailureClass.PROTOCOL),
                        "the server sends far more bytes than the response may have");
                return;
            }
            super.channelRead(context, message);
        }
    }

    /**
     * Sends the host name in the TLS handshake (SNI, RFC 6066, 3) for every host that browsers accept. Java and Netty omit
     * it for names that are invalid by RFC 952, such as {@code my_shop.example.com}, and for names without a dot.
     */
    private static final class ServerNameIndication {
        private ServerNameIndication() {}

        static void send(SSLEngine engine, PageUrl url) {
            if (url.isAddress() || url.host().isEmpty()) {
                return;
            }
            if (engine instanceof ReferenceCountedOpenSslEngine openSsl) {
                SSL.setTlsExtHostName(openSsl.sslPointer(), url.host());
            } else {
                SSLParameters parameters = engine.getSSLParameters();
                parameters.setServerNames(List.of(new Name(url.host())));
                engine.setSSLParameters(parameters);
            }
        }

        /** A server name that Java does not validate. */
        private static final class Name extends SNIServerName {
            Name(String host) {
                super(StandardConstants.SNI_HOST_NAME, host.getBytes(StandardCharsets.US_ASCII));
            }
        }
    }
}

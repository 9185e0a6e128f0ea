package dev.trimtab.agent.probe;

import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ProbeEvidence;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A running probe: its time limit, its phases, its connection and its single result. A resolver thread calls it first,
 * then one event loop; the timer may call it at any time.
 */
final class RunningProbe {
    private static final int DETAIL_CHARACTERS_MAX = 200;

    /**
     * Delay of the event loop that makes timing results unusable; a quarter of the timeout is the alternative limit.
     */
    static final long LOOP_DELAY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);

    private final Check check;
    private final PageUrl url;
    private final ProbeResult.Turn turn;
    private final EventLoopMonitor monitor;
    private final BodyMemoryLimit bodies;
    private final InstantSource clock;
    private final CompletableFuture<ProbeResultWithEvidence> result = new CompletableFuture<>();

    private String phase = "starting";
    private boolean resolving;
    private boolean answered;
    private boolean judged;
    /** Completes with the reason when the target's name does not resolve for users. */
    private CompletableFuture<Optional<String>> nameFault = CompletableFuture.completedFuture(Optional.empty());

    private long phaseNanos = System.nanoTime();
    private long networkNanos;
    private long behindNanos;
    private int dnsMicros;
    private int connectMicros;
    private int tlsMicros;
    private int firstByteMicros;
    private int bodyBytes;
    private @Nullable Channel channel;
    private boolean overReused;
    private boolean reusedFailed;
    private boolean repeated;
    private String address = "";
    private SortedMap<String, String> secrets = new TreeMap<>();
    private String protocol = "";
    private PeerCertificates certificates = PeerCertificates.NONE;
    private Optional<Response> response = Optional.empty();

    RunningProbe(
            Check check, ProbeResult.Turn turn, EventLoopMonitor monitor, BodyMemoryLimit bodies, InstantSource clock) {
        this.check = check;
        this.url = PageUrl.of(
                check.request().scheme(),
                check.request().host(),
                check.request().path());
        this.turn = turn;
        this.monitor = monitor;
        this.bodies = bodies;
        this.clock = clock;
    }

    Check check() {
        return check;
    }

    EventLoopMonitor monitor() {
        return monitor;
    }

    CompletableFuture<ProbeResultWithEvidence> result() {
        return result;
    }

    /** The page that the probe requests. Its host is used for SNI and must match the certificate. */
    PageUrl url() {
        return url;
    }

    /** Values of secret headers, which must never be shown. */
    synchronized void secrets(SortedMap<String, String> values) {
        secrets = values;
    }

    synchronized SortedMap<String, String> secrets() {
        return secrets;
    }

    synchronized void resolving() {
        resolving = true;
        enter("resolving");
    }

    /** Lost DNS queries do not count as latency of the target. */
    synchronized void resolved(AddressLookup.Result result) {
        resolving = false;
        if (result instanceof AddressLookup.Result.Found found) {
            dnsMicros = Math.max(1, micros(found.took().toNanos()));
            networkNanos += found.took().toNanos();
            nameFault = found.fault();
            enter("starting");
        } else {
            dnsMicros = lap();
        }
    }

    /** @param since start of the attempt in {@link System#nanoTime}. Earlier ones that were lost do not count */
    synchronized void connecting(long since) {
        answered = false;
        enter("connecting");
        phaseNanos = since;
    }

    synchronized void connected() {
        connectMicros = lap();
        if (channel != null) {
            address(channel);
        }
        enter("in the TLS handshake");
    }

    private void address(Channel of) {
        if (of.remoteAddress() instanceof InetSocketAddress at) {
            address = at.getAddress().getHostAddress() + ":" + at.getPort();
        }
    }

    synchronized void encrypted(PeerCertificates by) {
        tlsMicros = lap();
        certificates = by;
    }

    /** The handshake failed because of the server's certificates. */
    synchronized void refused(List<X509Certificate> chain) {
        certificates = PeerCertificates.refused(chain);
    }

    synchronized PeerCertificates certificates() {
        return certificates;
    }

    /** @param name name of the protocol */
    synchronized void requestSent(String name) {
        protocol = overReused ? name + " over a reused connection" : name;
        enter("waiting for the first byte");
    }

    synchronized void firstByte() {
        firstByteMicros = lap();
        enter("reading the body");
    }

    /** The response is complete. Nothing more is read; only the evaluation remains. */
    void answered() {
        Channel mine;
        synchronized (this) {
            lap();
            answered = true;
            mine = channel;
        }
        if (mine != null) {
            mine.close();
        }
    }

    /** Reserves memory for a part of the body; false when none is left or the probe is over. */
    boolean reserveBody(int bytes) {
        if (result.isDone() || !bodies.reserve(check.id().target().cdn(), bytes)) {
            return false;
        }
        synchronized (this) {
            bodyBytes += bytes;
        }
        return true;
    }

    /** Memory reserved for the body, to be released once after the end. */
    synchronized int bodyBytes() {
        return bodyBytes;
    }

    synchronized void responded(Response received) {
        response = Optional.of(received);
    }

    synchronized PhaseDurations phases() {
        return new PhaseDurations(dnsMicros, connectMicros, tlsMicros, firstByteMicros, micros(networkNanos));
    }

    /**
     * Whether the connection may be kept for the next probe. Confirmations always use a new connection and keep none.
     */
    boolean keepsConnection() {
        return check.request().connection() == RequestSpec.Connection.KEPT
                && turn == ProbeResult.Turn.INTERVAL
                && check.kind().sendsHttp();
    }

    /** Whether the probe may reuse a connection. */
    synchronized boolean mayReuse() {
        return keepsConnection() && !reusedFailed;
    }

    /** Continues over a connection that an earlier probe left open. */
    void reuse(KeptConnections.Kept kept) {
        synchronized (this) {
            answered = false;
            overReused = true;
            certificates = kept.certificates();
            address(kept.channel());
        }
        using(kept.channel());
    }

    /**
     * Whether the failure may only mean that the reused connection was closed, which says nothing of the target.
     * Returns true once, and closes the connection.
     */
    boolean abandonReused() {
        Channel mine;
        synchronized (this) {
            if (!overReused) {
                return false;
            }
            overReused = false;
            reusedFailed = true;
            mine = channel;
        }
        if (mine != null) {
            mine.close();
        }
        return true;
    }

    /**
     * Whether the probe may repeat a request that the server has not processed. Returns true once, and closes the
     * connection.
     */
    boolean repeatOnce() {
        Channel mine;
        synchronized (this) {
            if (repeated) {
                return false;
            }
            repeated = true;
            mine = channel;
        }
        if (mine != null) {
            mine.close();
        }
        return true;
    }

    /** Gives up the connection, which another probe may use from now on. */
    synchronized void giveUpConnection() {
        channel = null;
    }

    /** Takes over a new connection, or closes it when the probe is over. */
    void using(Channel fresh) {
        synchronized (this) {
            channel = fresh;
        }
        if (result.isDone()) {
            fresh.close();
        }
    }

    /**
     * Runs on the loop when the timeout is reached. There is no evidence against the target when the probe still
     * resolves its name, because lookups end earlier unless this machine is overloaded, or when its response may be
     * waiting for a delayed event loop.
     *
     * @return nanoseconds to wait, once, for the loop to catch up; 0 when the probe is over
     */
    long outOfTime(boolean again) {
        if (result.isDone()) {
            return 0;
        }
        String currentPhase;
        boolean ownFault;
        long behind = monitor.behindNanos();
        synchronized (this) {
            if (answered || judged) {
                return 0;
            }
            currentPhase = phase;
            ownFault = resolving;
            behindNanos += behind;
        }
        if (ownFault) {
            finish(new Outcome.Blind(), "this machine is overloaded: no result of the lookup in " + timeoutText());
            return 0;
        }
        if (behind > 0 && !again) {
            return Math.min(2 * behind, TimeUnit.SECONDS.toNanos(1));
        }
        finish(new Outcome.Fail(FailureClass.TIMEOUT), "after " + timeoutText() + " still " + currentPhase);
        return 0;
    }

    void notConnected(Throwable cause, InetAddress to) {
        if (localFailure(cause, to)) {
            finish(new Outcome.Blind(), "this machine cannot connect: " + cause.getMessage());
        } else {
            finish(new Outcome.Fail(FailureClass.CONNECT), String.valueOf(cause.getMessage()));
        }
    }

    /**
     * Whether a connection failed before a packet left this machine: no free port, no free file descriptor, no route,
     * or a local firewall. Refused connections, timeouts and unreachable hosts are failures of the target.
     */
    static boolean localFailure(Throwable cause, InetAddress to) {
        return switch (cause) {
            case ConnectException refused -> false;
            case NoRouteToHostException unreachable -> !Resolution.routed(to);
            case SocketException local -> true;
            case ChannelException local -> true;
            default -> false;
        };
    }

    /**
     * The first call sets the result. Later ones are consequences of closing the connection. A page that works at the
     * last known address waits for the judgement of its name.
     */
    void finish(Outcome outcome, String detail) {
        CompletableFuture<Optional<String>> name;
        synchronized (this) {
            if (judged) {
                return;
            }
            judged = true;
            name = nameFault;
        }
        if (works(outcome)) {
            name.thenAccept(fault -> fault.ifPresentOrElse(
                    why -> conclude(
                            new Outcome.Fail(FailureClass.DNS), why + "; the page works at the last known address"),
                    () -> conclude(outcome, detail)));
        } else {
            conclude(outcome, detail);
        }
    }

    private static boolean works(Outcome outcome) {
        return outcome instanceof Outcome.Pass || outcome instanceof Outcome.Degraded;
    }

    private void conclude(Outcome outcome, String detail) {
        Channel mine;
        boolean timesUnusable;
        synchronized (this) {
            mine = channel;
            if (response.isEmpty()) {
                lap();
            }
            timesUnusable = behindNanos
                    > Math.max(LOOP_DELAY_NANOS_MAX, check.detect().timeout().toNanos() / 4);
        }
        String at;
        synchronized (this) {
            at = address;
        }
        String words = detail + (at.isEmpty() ? "" : " at " + at);
        Outcome seen = outcome;
        PhaseDurations phases = phases();
        if (timesUnusable) {
            // Outcomes that do not depend on time remain valid.
            phases = PhaseDurations.NONE;
            if (dependsOnTime(outcome)) {
                seen = new Outcome.Blind();
                words = "our own event loop was " + behindNanos / 1_000_000 + " ms behind: " + words;
            }
        }
        String shown = words.length() <= DETAIL_CHARACTERS_MAX ? words : words.substring(0, DETAIL_CHARACTERS_MAX);
        ProbeResult probeResult = new ProbeResult(check.id(), turn, seen, phases, Redaction.visible(shown));
        result.complete(new ProbeResultWithEvidence(probeResult, () -> evidence(probeResult)));
        if (mine != null) {
            mine.close();
        }
    }

    private synchronized ProbeEvidence evidence(ProbeResult probeResult) {
        return EvidenceBuilder.of(
                probeResult, clock.instant(), address, protocol, certificates, response, secrets.values());
    }

    private static boolean dependsOnTime(Outcome outcome) {
        FailureClass of = switch (outcome) {
            case Outcome.Fail fail -> fail.failureClass();
            case Outcome.Degraded degraded -> degraded.failureClass();
            case Outcome.Pass pass -> FailureClass.STATUS;
            case Outcome.Blind blind -> FailureClass.STATUS;
        };
        return of == FailureClass.TIMEOUT || of == FailureClass.LATENCY;
    }

    private String timeoutText() {
        return check.detect().timeout().toMillis() + " ms";
    }

    private void enter(String what) {
        phase = what;
        phaseNanos = System.nanoTime();
    }

    /** The time since the phase began, less the possible delay in our own event loop. */
    private int lap() {
        long nanos = System.nanoTime() - phaseNanos;
        long behind = monitor.loop().inEventLoop() ? Math.min(nanos, monitor.behindNanos()) : 0;
        behindNanos += behind;
        networkNanos += nanos - behind;
        phaseNanos += nanos;
        // 0 means that the phase did not happen.
        return Math.max(1, micros(nanos - behind));
    }

    private static int micros(long nanos) {
        return (int) Math.min(Integer.MAX_VALUE, nanos / 1_000);
    }
}

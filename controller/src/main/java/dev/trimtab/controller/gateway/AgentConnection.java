package dev.trimtab.controller.gateway;

import dev.trimtab.controller.cluster.AgentInlet;
import dev.trimtab.controller.cluster.MessageRateLimit;
import dev.trimtab.controller.cluster.Refusal;
import dev.trimtab.link.message.LinkCodec;
import dev.trimtab.link.message.LinkMessage;
import dev.trimtab.link.message.SignedMessage;
import dev.trimtab.link.message.Suspicion;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection of an agent. Methods run on its event loop unless they say otherwise. */
final class AgentConnection {
    /** An agent sends one report a second, and at most ten when many checks change. */
    static final int REPORTS_PER_SECOND = 20;

    /** An agent sends at most 40 at once and five a second on average. */
    static final int EVIDENCE_PER_SECOND = 50;

    /**
     * After this many consecutive messages above the rate limit, the connection is closed: no Trimtab agent sends that
     * many.
     */
    static final int OVER_RATE_MAX = 200;

    /** Limit of bytes that wait to be sent: twice the largest assignment. */
    private static final int WAITING_BYTES_MAX = 2 * SignedMessage.PAYLOAD_BYTES_MAX;

    /** The memory that a waiting message needs beside its bytes. */
    private static final int WAITING_OVERHEAD_BYTES = 256;

    /** WebSocket close codes (RFC 6455, 7.4.1). */
    static final short GOING_AWAY = 1001;

    static final short POLICY = 1008;

    /** RFC 6455: a control frame's payload is at most 125 bytes, of which the code takes two. */
    private static final int REASON_BYTES_MAX = 120;

    /** A renewal that failed is tried again after this time. */
    private static final Duration RENEWAL_CHECKED_EVERY = Duration.ofHours(1);

    /** The code for a problem of the controllers, which agents know. */
    private static final String UNAVAILABLE = "UNAVAILABLE";

    private static final Logger LOG = LoggerFactory.getLogger(AgentConnection.class);

    private final VantageCertificate certificate;
    private final ServerWebSocket socket;
    private final AgentInlet inlet;
    private final LongSupplier nanos;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final MessageRateLimit reports;
    private final MessageRateLimit suspicions;
    private final MessageRateLimit evidence;
    private int overRate;
    private byte[] assigned = new byte[0];
    private volatile boolean accepted;
    private long renewalNextNanos;

    AgentConnection(VantageCertificate certificate, ServerWebSocket socket, AgentInlet inlet, LongSupplier nanos) {
        this.certificate = certificate;
        this.socket = socket;
        this.inlet = inlet;
        this.nanos = nanos;
        this.renewalNextNanos = nanos.getAsLong();
        this.reports = new MessageRateLimit(REPORTS_PER_SECOND, REPORTS_PER_SECOND, nanos.getAsLong());
        this.suspicions =
                new MessageRateLimit(Suspicion.ACCEPTED_PER_SECOND, Suspicion.ACCEPTED_BURST, nanos.getAsLong());
        this.evidence = new MessageRateLimit(EVIDENCE_PER_SECOND, EVIDENCE_PER_SECOND, nanos.getAsLong());
    }

    VantageCertificate certificate() {
        return certificate;
    }

    void received(Buffer bytes) {
        Optional<LinkMessage> message = LinkCodec.decode(bytes.getBytes());
        if (message.isPresent() && message.get() instanceof LinkMessage.Envelope carried) {
            // Messages of an unknown kind are treated as reports and refused.
            SignedMessage.Kind kind = SignedMessage.kind(carried.sealed()).orElse(SignedMessage.Kind.REPORT);
            MessageRateLimit limit = switch (kind) {
                case SUSPICION -> suspicions;
                case EVIDENCE -> evidence;
                case REPORT, ASSIGNMENT, RELAYED_SUSPICION, PROBE_REQUEST -> reports;
            };
            if (!limit.spend(nanos.getAsLong())) {
                refuseOverRate(carried.id());
                return;
            }
            overRate = 0;
            switch (kind) {
                case SUSPICION -> inlet.publishSuspicion(certificate.vantage(), carried.sealed());
                case EVIDENCE -> inlet.publishEvidence(certificate.vantage(), carried.sealed());
                case REPORT, ASSIGNMENT, RELAYED_SUSPICION, PROBE_REQUEST -> report(carried);
            }
        } else {
            // No Trimtab agent sends this.
            inlet.refused(certificate.vantage(), Refusal.MALFORMED, "the agent sent an invalid message");
            close(POLICY, "the message does not conform to " + LinkCodec.PROTOCOL);
        }
    }

    private void report(LinkMessage.Envelope carried) {
        inlet.report(certificate.vantage(), carried.sealed()).thenAccept(result -> {
            accepted = result instanceof AgentInlet.Result.Taken;
            switch (result) {
                case AgentInlet.Result.Taken taken -> send(new LinkMessage.Acknowledged(carried.id()));
                case AgentInlet.Result.Refused refused -> refuse(carried.id(), refused.why(), refused.reason());
                case AgentInlet.Result.Unavailable unavailable ->
                    send(new LinkMessage.Refused(carried.id(), UNAVAILABLE, unavailable.sentence()));
            }
        });
    }

    private void refuseOverRate(long id) {
        String reason = "more than " + REPORTS_PER_SECOND + " reports, " + Suspicion.ACCEPTED_PER_SECOND
                + " suspicions or " + EVIDENCE_PER_SECOND + " pieces of evidence a second";
        inlet.refused(certificate.vantage(), Refusal.RATE, reason);
        overRate++;
        if (overRate > OVER_RATE_MAX) {
            close(POLICY, reason);
        } else {
            refuse(id, Refusal.RATE, reason);
        }
    }

    private void refuse(long id, Refusal why, String reason) {
        if (id > 0) {
            send(new LinkMessage.Refused(id, why.name(), reason));
        }
    }

    /** Sends the assignment if it has changed. Thread-safe. */
    synchronized void assign() {
        inlet.assignment(certificate.vantage())
                .filter(bytes -> !Arrays.equals(bytes, assigned))
                .ifPresent(bytes -> {
                    assigned = bytes;
                    send(new LinkMessage.Envelope(0, bytes));
                });
    }

    /**
     * Whether to check now if the certificate has to be renewed. Only while reports are accepted: a stolen certificate
     * without the present signing key ends. Called by the gateway's timer alone.
     */
    boolean renewalCheckDue() {
        long now = nanos.getAsLong();
        if (!accepted || now - renewalNextNanos < 0) {
            return false;
        }
        renewalNextNanos = now + RENEWAL_CHECKED_EVERY.toNanos();
        return true;
    }

    /** Sends the vantage its new certificate. Thread-safe. */
    void renewed(String chain) {
        LOG.info("Renewing the certificate of vantage {}", certificate.vantage());
        send(new LinkMessage.Renewed(chain));
    }

    /** Thread-safe. */
    void sendSuspicion(byte[] sealed) {
        send(new LinkMessage.Envelope(0, sealed));
    }

    /** Sends a message, or closes the connection if the agent does not read. Thread-safe. */
    private void send(LinkMessage message) {
        if (socket.isClosed()) {
            return;
        }
        byte[] bytes = LinkCodec.encode(message);
        long size = (long) bytes.length + WAITING_OVERHEAD_BYTES;
        // Not writeQueueFull(): it also reports 16 small messages that wait for a busy event loop of this controller.
        if (waitingBytes.getAndAdd(size) > WAITING_BYTES_MAX) {
            close(POLICY, "the agent reads too slowly");
            return;
        }
        socket.writeBinaryMessage(Buffer.buffer(bytes)).onComplete(written -> waitingBytes.addAndGet(-size));
    }

    /** Closes the connection. Thread-safe; can be called several times. */
    void close(short code, String reason) {
        if (!socket.isClosed()) {
            LOG.info("Closing the connection of agent {}: {}", certificate.vantage(), reason);
            socket.close(code, reason.length() > REASON_BYTES_MAX ? reason.substring(0, REASON_BYTES_MAX) : reason);
        }
    }
}

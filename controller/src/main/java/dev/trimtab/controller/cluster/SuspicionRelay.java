package dev.trimtab.controller.cluster;

import com.hazelcast.core.HazelcastException;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.link.message.Decoding;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.SignedMessage;
import dev.trimtab.link.message.Suspicion;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards a vantage's suspicion to the other vantages with the controller's signature, because vantages do not know
 * each other's keys.
 */
public final class SuspicionRelay implements AutoCloseable {
    /** The sender of probe requests. It is no agent's name, so every agent receives them. */
    private static final VantageId CONTROLLER = new VantageId("controller.invalid");

    private static final Logger LOG = LoggerFactory.getLogger(SuspicionRelay.class);

    /** Forwards suspicions through another path, such as the gateway. Must not block. */
    interface Listener {
        void relayed(VantageId by, byte[] sealed);
    }

    private final ClusterMember member;
    private final PrivateKey key;
    private final InstantSource clock;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    // The fields below are guarded by this object's lock.
    private final Map<VantageId, MessageRateLimit> rateLimits = new TreeMap<>();
    private final SignatureFailureLimit forgeries = new SignatureFailureLimit();
    private VantageKeys keys = VantageKeys.NONE;
    private Subscription.@Nullable Registration subscription;

    /** @param key the controller's Ed25519 key */
    public SuspicionRelay(ClusterMember member, PrivateKey key, InstantSource clock) {
        this.member = member;
        this.key = key;
        this.clock = clock;
    }

    public void start(Spec spec) {
        take(spec);
        subscription = member.onMessage(ClusterMember.SUSPICIONS_IN, (none, bytes) -> received(bytes));
    }

    /** Takes over a new configuration's vantages and keys. */
    public synchronized void take(Spec spec) {
        keys = VantageKeys.of(spec);
        rateLimits.keySet().retainAll(keys.keys().keySet());
    }

    void onRelayed(Listener listener) {
        listeners.add(listener);
    }

    @Override
    public void close() {
        Subscription.Registration registered = subscription;
        if (registered != null) {
            registered.close();
        }
    }

    /** Asks every agent to probe a target now and to send the evidence. */
    public void requestProbe(ProbeRequest request) {
        byte[] sealed = SignedMessage.seal(
                key, SignedMessage.Kind.PROBE_REQUEST, "controller", clock.instant(), request.bytes());
        send(CONTROLLER, sealed);
    }

    private synchronized void received(byte[] sealed) {
        Optional<Suspicion> suspicion = forgeries.withinLimit(clock.instant()) ? verified(sealed) : Optional.empty();
        if (suspicion.isEmpty() || !withinLimit(suspicion.get().by())) {
            LOG.debug("dropped a suspicion");
            return;
        }
        byte[] relayed = SignedMessage.seal(
                key,
                SignedMessage.Kind.RELAYED_SUSPICION,
                "controller",
                clock.instant(),
                suspicion.get().bytes());
        send(suspicion.get().by(), relayed);
    }

    private void send(VantageId by, byte[] relayed) {
        listeners.forEach(listener -> listener.relayed(by, relayed));
        try {
            member.suspicions().publishAsync(relayed);
        } catch (HazelcastException | IllegalStateException notRelayed) {
            // The other agents notice the failure at their next regular probe.
            LOG.debug("a suspicion was not relayed: {}", notRelayed.toString());
        }
    }

    private Optional<Suspicion> verified(byte[] sealed) {
        return SignedMessage.signer(sealed)
                .flatMap(signer -> keys.of(signer).flatMap(publicKey -> open(publicKey, sealed)));
    }

    private Optional<Suspicion> open(PublicKey publicKey, byte[] sealed) {
        return switch (SignedMessage.open(publicKey, SignedMessage.Kind.SUSPICION, sealed)) {
            case Decoding.Decoded<SignedMessage.Opened> opened ->
                Suspicion.of(opened.value().payload())
                        .filter(suspicion ->
                                suspicion.by().value().equals(opened.value().signer()));
            case Decoding.Refused<SignedMessage.Opened> wrong -> {
                forgeries.recordFailure();
                yield Optional.empty();
            }
        };
    }

    private boolean withinLimit(VantageId vantage) {
        long now = System.nanoTime();
        return rateLimits
                .computeIfAbsent(
                        vantage,
                        any -> new MessageRateLimit(Suspicion.ACCEPTED_PER_SECOND, Suspicion.ACCEPTED_BURST, now))
                .spend(now);
    }
}

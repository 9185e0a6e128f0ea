package dev.trimtab.controller.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.hazelcast.core.HazelcastException;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.link.message.Decoding;
import dev.trimtab.link.message.EvidenceCodec;
import dev.trimtab.link.message.ProbeEvidence;
import dev.trimtab.link.message.SignedMessage;
import dev.trimtab.link.message.TargetSample;
import java.security.PublicKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps recent evidence of probes for operators, up to a size limit per agent. Decisions do not use it, so forged
 * evidence could not move traffic. Evidence without the agent's valid signature is rejected nevertheless.
 */
public final class EvidenceStore implements AutoCloseable {
    /** Limit of evidence per agent, as size on the heap; compressed messages can be a hundred times smaller. */
    static final int HEAP_BYTES_PER_VANTAGE_MAX = 512 * 1024;

    /** Limit of entries per check and vantage. */
    static final int PER_CHECK_MAX = 4;

    /** Messages accepted per second and vantage. An agent sends at most 40 at once and five a second on average. */
    static final int PER_SECOND_MAX = 50;

    private static final Logger LOG = LoggerFactory.getLogger(EvidenceStore.class);

    /**
     * Evidence with the agent that sent it.
     *
     * @param arrived by this controller's clock
     */
    public record Shown(
            @JsonProperty("vantage") VantageId vantage,
            @JsonProperty("arrived") Instant arrived,
            @JsonUnwrapped ProbeEvidence evidence) {}

    private record Entry(Shown shown, int bytes) {}

    private static final class AgentEvidence {
        final Deque<Entry> entries = new ArrayDeque<>();
        int bytes;
        Instant second = Instant.EPOCH;
        int inSecond;
    }

    private final ClusterMember member;
    private final Refusals refusals;
    private final InstantSource clock;
    // The fields below are guarded by this object's lock.
    private final Map<VantageId, AgentEvidence> byVantage = new TreeMap<>();
    private final TargetSamples samples = new TargetSamples();
    private final SignatureFailureLimit forgeries = new SignatureFailureLimit();
    private VantageKeys keys = VantageKeys.NONE;
    private Subscription.@Nullable Registration subscription;

    public EvidenceStore(ClusterMember member, Refusals refusals, InstantSource clock) {
        this.member = member;
        this.refusals = refusals;
        this.clock = clock;
    }

    public void start(Spec spec) {
        take(spec);
        subscription = member.onMessage(ClusterMember.EVIDENCE_IN, (none, bytes) -> arrived(bytes));
    }

    /** Takes over a new configuration's vantages and keys. */
    public synchronized void take(Spec spec) {
        keys = VantageKeys.of(spec);
        byVantage.keySet().retainAll(keys.keys().keySet());
        samples.take(spec);
    }

    /** Publishes evidence that arrived through the gateway to all controllers, which check its signature. */
    void publish(byte[] sealed) {
        try {
            member.evidenceIn().publishAsync(sealed);
        } catch (HazelcastException | IllegalStateException notNow) {
            LOG.debug("evidence was not published: {}", notNow.toString());
        }
    }

    private synchronized void arrived(byte[] sealed) {
        Optional<String> signer = SignedMessage.signer(sealed);
        Optional<PublicKey> key = signer.flatMap(keys::of);
        if (key.isEmpty()) {
            LOG.debug("dropped evidence of an unknown agent");
            return;
        }
        VantageId vantage = new VantageId(signer.get());
        AgentEvidence stored = byVantage.computeIfAbsent(vantage, any -> new AgentEvidence());
        if (!forgeries.withinLimit(clock.instant())) {
            LOG.debug("dropped evidence of {} without checking it: too many messages have wrong signatures", vantage);
            return;
        }
        // Check the signature first, so that forged messages do not use up the agent's rate limit.
        switch (SignedMessage.open(key.get(), SignedMessage.Kind.EVIDENCE, sealed)) {
            case Decoding.Refused<SignedMessage.Opened> wrong -> {
                forgeries.recordFailure();
                refusals.refuse(vantage.value(), Refusal.ENVELOPE, wrong.reason());
            }
            case Decoding.Decoded<SignedMessage.Opened> opened
            when withinLimit(stored) -> opened(vantage, stored, opened.value().payload());
            case Decoding.Decoded<SignedMessage.Opened> tooMuch ->
                LOG.debug("dropped evidence of {}: more than {} messages a second", vantage, PER_SECOND_MAX);
        }
    }

    private void opened(VantageId vantage, AgentEvidence stored, byte[] payload) {
        switch (EvidenceCodec.decode(payload)) {
            case Decoding.Refused<ProbeEvidence> malformed ->
                refusals.refuse(vantage.value(), Refusal.MALFORMED, malformed.reason());
            case Decoding.Decoded<ProbeEvidence> decoded -> {
                Shown shown = new Shown(vantage, clock.instant(), decoded.value());
                keep(stored, new Entry(shown, EvidenceSize.bytes(decoded.value())));
                TargetSample.of(vantage, decoded.value()).ifPresent(samples::add);
            }
        }
    }

    private boolean withinLimit(AgentEvidence stored) {
        Instant now = clock.instant();
        if (now.isBefore(stored.second) || !now.isBefore(stored.second.plusSeconds(1))) {
            stored.second = now;
            stored.inSecond = 0;
        }
        stored.inSecond++;
        return stored.inSecond <= PER_SECOND_MAX;
    }

    private static void keep(AgentEvidence stored, Entry fresh) {
        int ofCheck = 0;
        for (Iterator<Entry> newest = stored.entries.descendingIterator(); newest.hasNext(); ) {
            Entry entry = newest.next();
            if (entry.shown()
                    .evidence()
                    .result()
                    .check()
                    .equals(fresh.shown().evidence().result().check())) {
                ofCheck++;
                if (ofCheck >= PER_CHECK_MAX) {
                    newest.remove();
                    stored.bytes -= entry.bytes();
                }
            }
        }
        stored.entries.addLast(fresh);
        stored.bytes += fresh.bytes();
        while (stored.bytes > HEAP_BYTES_PER_VANTAGE_MAX && stored.entries.size() > 1) {
            stored.bytes -= removeLeastUseful(stored).bytes();
        }
    }

    /** Removes the oldest passed probe, or the oldest entry if none passed, because operators look for failures. */
    private static Entry removeLeastUseful(AgentEvidence stored) {
        for (Iterator<Entry> oldest = stored.entries.iterator(); oldest.hasNext(); ) {
            Entry entry = oldest.next();
            if (entry.shown().evidence().result().outcome() instanceof Outcome.Pass) {
                oldest.remove();
                return entry;
            }
        }
        return stored.entries.removeFirst();
    }

    /** Samples of certificates and pages by target. */
    public Map<TargetId, List<TargetSample>> samples() {
        return samples.all();
    }

    /** The evidence about a name, the newest first. */
    public synchronized List<Shown> of(SteeredName name) {
        List<Shown> shown = new ArrayList<>();
        for (AgentEvidence stored : byVantage.values()) {
            for (Entry entry : stored.entries.reversed()) {
                if (entry.shown().evidence().result().check().target().name().equals(name)) {
                    shown.add(entry.shown());
                }
            }
        }
        shown.sort((one, other) -> other.arrived().compareTo(one.arrived()));
        return shown;
    }

    @Override
    public void close() {
        Subscription.Registration registered = subscription;
        if (registered != null) {
            registered.close();
        }
    }

    /**
     * Estimates an upper limit of the heap size of evidence, from the layout of objects in a JVM with compressed pointers.
     */
    private static final class EvidenceSize {
        /** Size of a string without its characters: the object and its array's header. */
        private static final int STRING = 24 + 16;

        /** Size of a record or another small object, including an instant or two. */
        private static final int OBJECT = 64;

        /** Size of a tree entry with its share of the tree. */
        private static final int ENTRY = 48;

        private EvidenceSize() {}

        static int bytes(ProbeEvidence evidence) {
            long sum = 8 * OBJECT + of(evidence.result().check());
            sum += of(evidence.result().detail())
                    + of(evidence.address())
                    + of(evidence.protocol())
                    + of(evidence.body());
            sum += evidence.before().map(EvidenceSize::of).orElse(0L);
            for (Map.Entry<String, String> header : evidence.headers().entrySet()) {
                sum += ENTRY + of(header.getKey()) + of(header.getValue());
            }
            for (String note : evidence.notes()) {
                sum += of(note);
            }
            for (ProbeEvidence.ShownCertificate shown : evidence.chain()) {
                sum += 2 * OBJECT + of(shown.subject()) + of(shown.issuer()) + of(shown.sha256());
                for (String name : shown.names()) {
                    sum += of(name);
                }
            }
            return (int) Math.min(Integer.MAX_VALUE, sum);
        }

        private static long of(CheckId check) {
            return 4 * OBJECT
                    + of(check.target().name().value())
                    + of(check.target().cdn().value())
                    + of(check.host().value())
                    + of(check.probe().value());
        }

        private static long of(String text) {
            boolean narrow = text.chars().allMatch(character -> character < 256);
            return STRING + (narrow ? 1L : 2L) * text.length();
        }
    }
}

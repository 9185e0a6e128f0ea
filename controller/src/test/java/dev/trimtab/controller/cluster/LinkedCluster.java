package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.SpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.contract.FreePort;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.KeyPem;
import dev.trimtab.link.message.ProbeEvidence;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.ReportCodec;
import dev.trimtab.link.message.SignedMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** The cluster parts of a controller with two agents, and records of what they report. */
public final class LinkedCluster implements AutoCloseable {
    public static final VantageId FRA = new VantageId("fra");
    public static final VantageId NYC = new VantageId("nyc");

    public final KeyPair controller = keys();
    public final KeyPair fra = keys();
    public final KeyPair nyc = keys();
    public final BlockingQueue<String> refused = new LinkedBlockingQueue<>();
    public final BlockingQueue<Refusal> counted = new LinkedBlockingQueue<>();
    public final BlockingQueue<String> changed = new LinkedBlockingQueue<>();
    /** Targets that no earlier version has steered. */
    public final Set<TargetId> newTargets = ConcurrentHashMap.newKeySet();

    public final Spec spec = spec();
    public final InetSocketAddress address;

    /** All agents connect from a loopback address, which is treated as a public one here. */
    public final AgentAddresses addresses = new AgentAddresses(any -> true);

    private ClusterMember member;
    private AssignmentPublisher publisher;
    private ClusterFeed feed;
    private SuspicionRelay relay;
    private EvidenceStore evidence;
    private Refusals refusals;

    /** Selects a free port without listening on it. */
    public LinkedCluster() throws IOException {
        address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.any());
    }

    public void start() throws IOException {
        start(InstantSource.system());
    }

    public void start(InstantSource clock) throws IOException {
        member = ClusterMember.start(MemberSettings.of(address, List.of(), "test"));
        publisher = new AssignmentPublisher(member, controller.getPrivate(), clock, () -> true, newTargets::contains);
        refusals = new Refusals(clock, new Refusals.Listener() {
            @Override
            public void refused(String vantage, Refusal why) {
                counted.add(why);
            }

            @Override
            public void reported(String vantage, Refusal why, String reason) {
                refused.add(vantage + ": " + reason);
            }
        });
        feed = new ClusterFeed(member, publisher, refusals, clock, new ClusterFeed.Watcher() {
            @Override
            public void changed() {
                changed.add("changed");
            }

            @Override
            public void signed(VantageId vantage, Instant time) {}

            @Override
            public void accepted(ReceivedReport received, Assignment assignment) {
                assertThat(received.report().assignment()).isEqualTo(assignment.digest());
            }
        });
        relay = new SuspicionRelay(member, controller.getPrivate(), clock);
        evidence = new EvidenceStore(member, refusals, clock);
        evidence.start(spec);
        relay.start(spec);
        publisher.start(spec);
        feed.start(spec);
    }

    public ClusterMember member() {
        return member;
    }

    public AssignmentPublisher publisher() {
        return publisher;
    }

    public ClusterFeed feed() {
        return feed;
    }

    public AgentInlet inlet() {
        return new AgentInlet(member, feed, publisher, relay, evidence, refusals, addresses);
    }

    /** Takes over a new configuration, like a controller. */
    public void take(Spec next) {
        publisher.take(next);
        feed.take(next);
        relay.take(next);
        evidence.take(next);
    }

    /** The configuration without one of its vantages. */
    public Spec without(VantageId vantage) {
        SortedMap<VantageId, VantageSpec> left = new TreeMap<>(spec.vantages());
        left.remove(vantage);
        return Specs.from(spec.with(left)).digest("without " + vantage).build();
    }

    /** The configuration with the given number of names instead of one, each with its own host and target. */
    public Spec with(int names) {
        SpecBuilder many = Specs.from(spec).digest(names + " names").names(List.of());
        NameSpec one = spec.names().firstEntry().getValue();
        for (int i = 0; i < names; i++) {
            many.name(Specs.from(one)
                    .name(SteeredName.of("www" + i + ".steer.example.com"))
                    .hosts("www" + i + ".example.com"));
        }
        return many.build();
    }

    public boolean holds(Report report) {
        return Optional.ofNullable(feed.newest().get(report.vantage()))
                .map(received -> received.report().equals(report))
                .orElse(false);
    }

    public boolean shows(ProbeEvidence wanted) {
        return evidence.of(wanted.result().check().target().name()).stream()
                .anyMatch(shown -> shown.evidence().equals(wanted));
    }

    /** The stored evidence about a name, the newest first. */
    public List<EvidenceStore.Shown> shown(SteeredName name) {
        return evidence.of(name);
    }

    public void ask(ProbeRequest request) {
        relay.requestProbe(request);
    }

    /** Publishes evidence like any client that reaches the cluster's port. */
    public void show(byte[] bytes) {
        member.evidenceIn().publish(bytes);
    }

    /** Writes a report like any client that reaches the cluster's port. */
    public void put(String vantage, byte[] bytes) {
        member.reports().set(vantage, bytes);
    }

    public long count(Refusal refusal) {
        return counted.stream().filter(refusal::equals).count();
    }

    public static Report report(Assignment assignment, long epoch, long sequence) {
        return new Report(
                assignment.vantage(), epoch, sequence, assignment.digest(), List.of(), Report.Control.UNKNOWN);
    }

    public static byte[] sealed(KeyPair keys, String signer, Instant at, Report report, Assignment assignment) {
        return SignedMessage.seal(
                keys.getPrivate(), SignedMessage.Kind.REPORT, signer, at, ReportCodec.encode(report, assignment));
    }

    @Override
    public void close() {
        evidence.close();
        relay.close();
        feed.close();
        publisher.close();
        member.close();
    }

    private Spec spec() {
        ProbeId home = new ProbeId("home");
        return Specs.of(Specs.name("www.steer.example.com")
                        .probes(List.of(home))
                        .quorum(1, 1)
                        .target("a", 0)
                        .detect(new DetectSpec(
                                Duration.ofSeconds(1), Duration.ofSeconds(1), 2, 6, Duration.ofMinutes(5))))
                .probe(home, ProbeKind.APPLICATION)
                .vantage(vantage(FRA, 64500, fra))
                .vantage(vantage(NYC, 64501, nyc))
                .build();
    }

    private static VantageSpec vantage(VantageId id, long asn, KeyPair keys) {
        return new VantageSpec(id, RegionId.DEFAULT, new Network(asn), Optional.of(KeyPem.base64(keys.getPublic())));
    }

    public static KeyPair keys() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException everyJdkHasIt) {
            throw new AssertionError(everyJdkHasIt);
        }
    }
}

package dev.trimtab.dns.server;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.embedded.EmbeddedProvider;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;

/** A server with one zone and its provider on loopback. */
public final class RunningZone implements AutoCloseable {
    public static final String ZONE = "steer.example.com.";
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Long enough for a working client, and short enough for a test. */
    static final Duration IDLE = Duration.ofSeconds(2);

    private static final String OWNER = "00000000000000aa";

    final ServedZone served;
    final EmbeddedDns server;
    public final EmbeddedProvider provider;
    private final Vertx vertx = Vertx.vertx();
    private long sequence;

    public RunningZone(Path file) throws IOException {
        this(file, ZONE, Map.of());
    }

    public RunningZone(Path file, String zone, Map<String, String> more) throws IOException {
        ProviderId id = new ProviderId("embedded");
        TreeMap<String, String> settings = new TreeMap<>(more);
        settings.put("ns", "ns1.example.net, ns2.example.net");
        ProviderSpec spec = new ProviderSpec(id, "embedded", zone, Optional.empty(), settings);
        served = ServedZone.open(spec, file, InstantSource.fixed(Instant.ofEpochSecond(1_000)));
        List<InetSocketAddress> listen = Stream.of("127.0.0.1", "::1", "127.0.0.53")
                .map(host -> new InetSocketAddress(host, 0))
                .toList();
        server = new EmbeddedDns(vertx, listen, List.of(served), IDLE);
        server.start();
        provider = new EmbeddedProvider(id, served, server, List::of);
    }

    int port() {
        return server.addresses().get(0).getPort();
    }

    /** Writes CNAMEs to the CDNs {@code one} and {@code two} with shares in basis points. */
    void cnames(String name, int one, int two) {
        List<WeightedAnswer> answers = new ArrayList<>();
        if (one > 0) {
            answers.add(new WeightedAnswer(new CdnId("one"), new Answer.Cname(new HostName("one.example.net")), one));
        }
        if (two > 0) {
            answers.add(new WeightedAnswer(new CdnId("two"), new Answer.Cname(new HostName("two.example.net")), two));
        }
        put(name, RecordType.CNAME, answers);
    }

    void addresses(String name, InetAddress... addresses) {
        put(
                name,
                RecordType.ADDRESS,
                List.of(new WeightedAnswer(new CdnId("one"), new Answer.Addresses(List.of(addresses)), 10_000)));
    }

    /** Writes one CNAME and returns the result. */
    WriteResult offer(String name, String host) {
        return write(name, RecordType.CNAME, only(host), Priority.ORDINARY);
    }

    /** Writes one CNAME as a failover. */
    WriteResult writeFailover(String name, String host) {
        return write(name, RecordType.CNAME, only(host), Priority.FAILOVER);
    }

    private static List<WeightedAnswer> only(String host) {
        return List.of(new WeightedAnswer(new CdnId("one"), new Answer.Cname(new HostName(host)), 10_000));
    }

    private void put(String name, RecordType type, List<WeightedAnswer> answers) {
        WriteResult result = write(name, type, answers, Priority.ORDINARY);
        if (!(result instanceof WriteResult.Accepted)) {
            throw new AssertionError("not accepted: " + result);
        }
    }

    private WriteResult write(String name, RecordType type, List<WeightedAnswer> answers, Priority priority) {
        sequence++;
        SteeredName steered = SteeredName.of(name);
        RecordSet wanted = new RecordSet(
                steered, type, Duration.ofSeconds(30), answers, new OwnershipMark(OWNER, new Generation(1, sequence)));
        ReadResult.Read read = (ReadResult.Read) provider.read(steered, TIMEOUT);
        Proposal.Write write = (Proposal.Write) provider.plan(wanted, read.snapshot());
        return provider.apply(write.change(), priority, TIMEOUT);
    }

    SimpleResolver resolver() {
        SimpleResolver resolver = new SimpleResolver(new InetSocketAddress("127.0.0.1", port()));
        resolver.setTimeout(TIMEOUT);
        return resolver;
    }

    Message ask(String name, int type) throws IOException {
        return resolver().send(query(name, type));
    }

    /** Sends a query by UDP and returns the answer. */
    Message udp(byte[] query) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setSoTimeout(5_000);
            socket.send(new DatagramPacket(query, query.length, InetAddress.getLoopbackAddress(), port()));
            DatagramPacket answer = new DatagramPacket(new byte[65_535], 65_535);
            socket.receive(answer);
            return new Message(Arrays.copyOf(answer.getData(), answer.getLength()));
        }
    }

    static Message query(String name, int type) throws IOException {
        return Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
    }

    @Override
    public void close() {
        server.close();
        vertx.close().await();
    }
}

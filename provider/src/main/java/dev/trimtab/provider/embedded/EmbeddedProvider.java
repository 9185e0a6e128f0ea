package dev.trimtab.provider.embedded;

import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.dns.server.AnswerRecords;
import dev.trimtab.dns.server.EmbeddedDns;
import dev.trimtab.dns.server.ServedZone;
import dev.trimtab.dns.server.ZoneData;
import dev.trimtab.dns.server.ZoneView;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.ServiceAdapter;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/**
 * The zone of the embedded DNS server as a provider. Compare-and-set happens in memory. A write is on disk before it is
 * answered, except for a failover while the disk fails.
 */
public final class EmbeddedProvider extends ServiceAdapter {
    public static final Capabilities CAPABILITIES =
            new Capabilities(Capabilities.Weights.EXACT, 10_000, Capabilities.CompareAndSet.VALUE, true, false);

    /** An address that reaches sockets on the wildcard address of either family. */
    private static final String LOOPBACK = "127.0.0.1";

    /** Writes that wait for the disk at the same time share one sync of it. */
    private static final int LANES = 64;

    private final ServedZone zone;
    private final EmbeddedDns server;
    private final Supplier<List<InetSocketAddress>> others;

    /**
     * @param server the caller starts and closes it; several zones can share it
     * @param others addresses at which other controllers serve copies of this zone; they are verified as well
     */
    public EmbeddedProvider(
            ProviderId id, ServedZone zone, EmbeddedDns server, Supplier<List<InetSocketAddress>> others) {
        super(
                new ProviderSpec(id, "embedded", zone.name(), Optional.empty(), new TreeMap<>()),
                CAPABILITIES,
                LANES,
                Optional.empty());
        this.zone = zone;
        this.server = server;
        this.others = others;
    }

    @Override
    protected Result<Snapshot> read(SteeredName name, CallContext context) {
        return zone.view().covers(ZoneView.name(name.value()))
                ? Result.of(snapshot(name, held(name)))
                : Result.failed(Kind.NOT_FOUND, name + " is not in the zone " + zone.origin());
    }

    /** Fixed records of the configuration. */
    @Override
    protected Result<List<String>> texts(SteeredName owner, CallContext context) {
        return Result.of(zone.view().fixed(ZoneView.name(owner.value())).stream()
                .filter(TXTRecord.class::isInstance)
                .map(record -> String.join("", ((TXTRecord) record).getStrings()))
                .toList());
    }

    @Override
    protected Optional<String> inexpressible(RecordSet wanted) {
        return ZoneData.obstacle(zone(), wanted);
    }

    @Override
    protected WriteResult apply(Change change, CallContext context) {
        RecordSet wanted = change.wanted();
        // Repeat the checks of plan(), since the change may have been created by hand.
        if (plan(wanted, change.from()) instanceof Proposal.Refused refused) {
            return new WriteResult.Rejected(refused.reason());
        }
        Optional<RecordSet> now = held(wanted.name());
        Snapshot found = snapshot(wanted.name(), now);
        if (!found.equals(change.from())) {
            return new WriteResult.Conflict(found.toString());
        }
        return apexProblem(wanted, context)
                .<WriteResult>map(WriteResult.Rejected::new)
                .orElseGet(() -> zone.replace(
                        now,
                        wanted,
                        context.priority().get() == Priority.FAILOVER
                                ? ServedZone.OnDiskFailure.ANSWER_FROM_MEMORY
                                : ServedZone.OnDiskFailure.NOTHING_CHANGES));
    }

    /**
     * The reason why CNAMEs cannot be answered at the zone's apex yet; empty when they can, or when the name is not the
     * apex.
     */
    private Optional<String> apexProblem(RecordSet wanted, CallContext context) {
        if (wanted.type() != RecordType.CNAME || !wanted.name().value().equals(zone())) {
            return Optional.empty();
        }
        Duration most = context.left();
        List<HostName> without = zone.prepareApex(wanted);
        if (!without.isEmpty()) {
            return Optional.of(without + " have no addresses, which " + wanted.name()
                    + " needs as the zone's apex; its present answers remain");
        }
        // The leader's lease may have expired after this time. The next attempt finds the addresses in the cache.
        return context.left().isPositive()
                ? Optional.empty()
                : Optional.of("looking up the addresses for " + wanted.name() + " took longer than " + most.toMillis()
                        + " ms");
    }

    @Override
    protected Stream<String> ours(Snapshot held) {
        Name name = ZoneView.name(held.name().value());
        Stream<String> answering = held.answers().stream()
                .flatMap(answer -> AnswerRecords.of(name, 0, answer.answer()).stream())
                .map(record -> held.name() + " " + Type.string(record.getType()));
        return Stream.concat(answering, Stream.of(held.name().markOwner() + " TXT"))
                .sorted();
    }

    @Override
    protected WriteResult remove(Snapshot held, CallContext context) {
        Optional<RecordSet> now = held(held.name());
        return now.isPresent() && snapshot(held.name(), now).equals(held)
                ? zone.remove(now.get())
                : new WriteResult.Conflict(now.map(RecordSet::toString).orElse("nothing"));
    }

    /** Always succeeds: the embedded server needs neither a key nor a network. */
    @Override
    protected WriteResult write(TestRecord test, CallContext context) {
        return new WriteResult.Accepted();
    }

    /** Accepted changes are answered at once, since the server reads the same memory. */
    @Override
    public Confirmation confirm(Change change, Duration timeout) {
        return held(change.wanted().name()).equals(Optional.of(change.wanted()))
                ? new Confirmation.Propagated()
                : new Confirmation.Denied("a later change replaced it");
    }

    @Override
    public List<InetSocketAddress> authoritativeServers() {
        List<InetSocketAddress> all = new ArrayList<>();
        server.addresses().forEach(address -> all.add(reachable(address)));
        all.addAll(others.get());
        return List.copyOf(all);
    }

    /** Replaces a wildcard address, to which no query can be sent, by the loopback address. */
    private static InetSocketAddress reachable(InetSocketAddress listening) {
        return listening.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(LOOPBACK, listening.getPort())
                : listening;
    }

    private Optional<RecordSet> held(SteeredName name) {
        return zone.held(name).set();
    }

    private static Snapshot snapshot(SteeredName name, Optional<RecordSet> held) {
        return held.map(EmbeddedProvider::snapshot).orElseGet(() -> Snapshot.absent(name));
    }

    private static Snapshot snapshot(RecordSet set) {
        return new Snapshot(
                set.name(),
                Snapshot.Holding.OURS,
                set.answers().stream()
                        .map(answer -> new Snapshot.HeldAnswer(answer.answer(), answer.shareBp()))
                        .toList(),
                Optional.of(set.ttl()),
                Optional.of(set.mark()),
                set.mark().generation().toString(),
                String.join("\n", lines(set)));
    }

    private static List<String> lines(RecordSet set) {
        List<String> lines = new ArrayList<>();
        set.answers()
                .forEach(answer -> lines.add(set.name() + " " + set.ttl().toSeconds() + " " + set.type() + " "
                        + answer.answer() + " " + answer.shareBp() + " bp (" + answer.cdn() + ")"));
        lines.add(set.name().markOwner() + " TXT \"" + set.mark().text() + "\"");
        return lines;
    }
}

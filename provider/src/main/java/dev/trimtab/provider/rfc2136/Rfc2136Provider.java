package dev.trimtab.provider.rfc2136;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.dns.server.AnswerRecords;
import dev.trimtab.dns.server.ServerAddress;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.FailoverEndpoints;
import dev.trimtab.provider.adapter.Replacement;
import dev.trimtab.provider.adapter.ServiceAdapter;
import dev.trimtab.result.Result;
import dev.trimtab.secret.SecretFile;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/**
 * A server that accepts dynamic updates signed with TSIG. A name has one CNAME, or the addresses of one target: those
 * of the largest share. Every write is one message that requires exactly the records that were read (RFC 2136 §2.4),
 * and is applied completely or not at all.
 *
 * <p>Servers ignore some additions silently, such as an A record beside a CNAME. NOERROR therefore counts only after
 * the records were read back.
 *
 * <p>Both address families change in one message, which deletes the family that the new target lacks. Otherwise users
 * with IPv6 would stay on the failing CDN, and many origins have no IPv6. Users who have only IPv6 get no address while
 * such a target is in use. A plan never deletes the last address, and never turns a CNAME into addresses.
 */
public final class Rfc2136Provider extends ServiceAdapter {
    public static final Capabilities CAPABILITIES = new Capabilities(
                    Capabilities.Weights.ONE_OF, 1, Capabilities.CompareAndSet.VALUE, true, false)
            .withFreeSteeredTest();

    /** Record types that answer users, and ANY for whatever else the server returns. */
    private static final List<Integer> TYPES_READ = List.of(Type.CNAME, Type.A, Type.AAAA, Type.ANY);

    /** Labels below a steered name that do not exist. */
    private static final List<String> WILDCARD_LABELS = List.of("_trimtab-nobody", "_trimtab-nobody.*");

    private static final List<Integer> ANSWERS = List.of(Type.CNAME, Type.A, Type.AAAA);

    private final Name zone;
    private final List<ServerAddress> primaries;
    private final ZoneLink link;

    /**
     * Settings: {@code server} (host:port), {@code alternates} (further primaries of the same zone), {@code keyName},
     * {@code algorithm}. The credential is a file with the secret in base64.
     *
     * @param clocks receives the time in each signed answer
     */
    public Rfc2136Provider(AdapterDefinition definition, OtherClocks clocks) {
        super(definition.spec(), CAPABILITIES, LANES_USUAL, Optional.empty());
        ProviderSpec spec = definition.spec();
        this.zone = zone(spec);
        this.primaries = new ArrayList<>(List.of(ServerAddress.parse(spec.setting("server"))));
        primaries.addAll(ServerAddress.list(spec.setting("alternates", "")));
        this.link = link(spec, primaries, definition.secret(), clocks);
    }

    static Name zone(ProviderSpec spec) {
        return Name.fromConstantString(SteeredName.of(spec.zone()).value());
    }

    static ZoneLink link(ProviderSpec spec, List<ServerAddress> primaries, SecretFile secret, OtherClocks clocks) {
        Name algorithm =
                TSIG.algorithmToName(ProviderSettings.text(spec, "algorithm").toLowerCase(Locale.ROOT));
        try {
            Name keyName = Name.fromString(spec.setting("keyName"), Name.root);
            return new ZoneLink(new FailoverEndpoints<>(primaries), keyName, algorithm, secret, clocks);
        } catch (TextParseException notAName) {
            throw new IllegalArgumentException("provider " + spec.id() + ": " + notAName.getMessage(), notAName);
        }
    }

    // ---- reading ----

    @Override
    protected Result<Snapshot> read(SteeredName steered, CallContext context) {
        Name name = Name.fromConstantString(steered.value());
        Name markOwner = Name.fromConstantString(steered.markOwner());
        Duration each = context.left().dividedBy(TYPES_READ.size() + 1 + WILDCARD_LABELS.size());
        Result<List<Record>> found = Result.of(List.of());
        for (int type : TYPES_READ) {
            found = also(found, name, type, each);
        }
        return also(found, markOwner, Type.ANY, each).then(records -> {
            HeldRecords held = new HeldRecords(name, markOwner, records);
            return !name.equals(zone)
                            && held.mark().isEmpty()
                            && !held.records().isEmpty()
                    ? withoutWildcard(steered, held, each)
                    : Result.of(held.snapshot(steered, zone));
        });
    }

    @Override
    protected Result<List<String>> texts(SteeredName owner, CallContext context) {
        Name name = Name.fromConstantString(owner.value());
        return link.query(name, Type.TXT, context.left())
                .map(records -> records.stream()
                        .filter(record ->
                                record instanceof TXTRecord && record.getName().equals(name))
                        .map(record -> String.join("", ((TXTRecord) record).getStrings()))
                        .toList());
    }

    private Result<List<Record>> also(Result<List<Record>> found, Name owner, int type, Duration timeout) {
        return found.then(before -> link.query(owner, type, timeout)
                .map(more -> Stream.concat(before.stream(), more.stream()).toList()));
    }

    /**
     * Returns an absent name when the records come from a wildcard, which answers for names that do not exist and for
     * those below them. Below an existing name only a wildcard of that name can answer, and nothing answers below that
     * wildcard (RFC 4592 §2.2).
     */
    private Result<Snapshot> withoutWildcard(SteeredName steered, HeldRecords held, Duration each) {
        int type = held.records().get(0).getType();
        for (String label : WILDCARD_LABELS) {
            Name unused;
            try {
                unused = Name.fromString(label, held.name());
            } catch (TextParseException tooLong) {
                return Result.of(held.snapshot(steered, zone));
            }
            Result<List<Record>> below = link.query(unused, type, each);
            if (!(below instanceof Result.Success(List<Record> records)) || records.isEmpty()) {
                return below.map(none -> held.snapshot(steered, zone));
            }
        }
        return Result.of(Snapshot.absent(steered));
    }

    // ---- planning ----

    @Override
    protected List<String> types(Snapshot foreign) {
        HeldRecords held = HeldRecords.of(foreign);
        return held.records().stream()
                .map(record -> record.getName().equals(held.name()) ? Type.string(record.getType()) : "a mark")
                .toList();
    }

    @Override
    protected Optional<String> obstacle(RecordSet expressed, Snapshot current) {
        HeldRecords held = HeldRecords.of(current);
        return current.holding() == Snapshot.Holding.FOREIGN
                ? Optional.empty()
                : Replacement.obstacle(
                        expressed.name(), List.of(), typeNames(held.at(held.name())), typeNames(records(expressed)));
    }

    private static List<String> typeNames(List<Record> records) {
        return records.stream().map(record -> Type.string(record.getType())).toList();
    }

    private static List<Record> records(RecordSet set) {
        return AnswerRecords.of(
                Name.fromConstantString(set.name().value()),
                set.ttl().toSeconds(),
                set.answers().get(0).answer());
    }

    /** The update requires exactly the records that were read, so that no later change is lost. */
    private Update update(RecordSet set, HeldRecords from) {
        Update update = new Update(zone);
        if (set.type() == RecordType.CNAME
                && !from.name().equals(zone)
                && from.at(from.name()).isEmpty()) {
            // Servers ignore a CNAME beside another record silently.
            update.absent(from.name());
        }
        requireUnchanged(update, from, from.name());
        requireUnchanged(update, from, from.markOwner());
        List<Record> records = records(set);
        for (int type : ANSWERS) {
            // A type that is present but not wanted is the other address family, or an adopted record: plan() refuses
            // all other cases.
            if (from.has(type) || records.stream().anyMatch(record -> record.getType() == type)) {
                update.delete(from.name(), type);
            }
        }
        records.forEach(update::add);
        update.replace(new TXTRecord(
                from.markOwner(), DClass.IN, set.ttl().toSeconds(), set.mark().text()));
        return update;
    }

    /** Requires exactly these records, and no others that answer users. Records for other purposes may change. */
    private void requireUnchanged(Update update, HeldRecords from, Name owner) {
        List<Record> there = from.at(owner);
        // A prerequisite must have TTL 0 (RFC 2136 §2.4.2); BIND refuses the message otherwise.
        there.forEach(record -> update.present(Record.newRecord(
                record.getName(), record.getType(), record.getDClass(), 0, record.rdataToWireCanonical())));
        if (there.isEmpty() && owner.equals(from.markOwner())) {
            update.absent(owner);
            return;
        }
        for (int type : ANSWERS) {
            if (there.stream().noneMatch(record -> record.getType() == type)) {
                update.absent(owner, type);
            }
        }
    }

    // ---- writing ----

    /** Sends the update. When no connection was established, the result is {@code Rejected}: nothing was applied. */
    @Override
    protected WriteResult apply(Change change, CallContext context) {
        return link.update(update(change.wanted(), HeldRecords.of(change.from())), context.left())
                .written();
    }

    @Override
    protected Stream<String> ours(Snapshot held) {
        return HeldRecords.of(held).records().stream()
                .map(record -> record.getName() + " " + Type.string(record.getType()));
    }

    @Override
    protected Optional<String> removalObstacle(Snapshot held) {
        return super.removalObstacle(held)
                .or(() -> Arrays.stream(HeldRecords.of(held).types())
                        .filter(type -> !ANSWERS.contains(type))
                        .mapToObj(type -> held.name() + " " + Type.string(type)
                                + " was not written by Trimtab and is not removed")
                        .findFirst());
    }

    @Override
    public Optional<String> restorationObstacle(Snapshot held, String replaced) {
        return removalObstacle(held).or(() -> unreadable(replaced, HeldRecords::read));
    }

    @Override
    public Snapshot earlier(SteeredName name, String replaced) {
        return HeldRecords.plain(name, HeldRecords.read(replaced));
    }

    @Override
    protected WriteResult replace(Snapshot held, String replaced, CallContext context) {
        HeldRecords from = HeldRecords.of(held);
        Update update = new Update(zone);
        requireUnchanged(update, from, from.name());
        requireUnchanged(update, from, from.markOwner());
        for (int type : from.types()) {
            update.delete(from.name(), type);
        }
        update.delete(from.markOwner(), Type.TXT);
        HeldRecords.read(replaced).forEach(update::add);
        return link.update(update, context.left()).written();
    }

    @Override
    protected WriteResult write(TestRecord test, CallContext context) {
        Update update = new Update(zone);
        update.replace(new TXTRecord(
                Name.fromConstantString(test.owner().value()), DClass.IN, TestRecord.TTL.toSeconds(), test.text()));
        return link.update(update, context.left()).written();
    }

    @Override
    public List<InetSocketAddress> primaries() {
        return ServerAddress.addresses(primaries);
    }
}

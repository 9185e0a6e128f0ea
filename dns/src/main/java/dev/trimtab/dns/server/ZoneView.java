package dev.trimtab.dns.server;

import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * The zone in the form that the server queries: all existing names, empty non-terminals included. A change replaces
 * single names, so its cost does not depend on the size of the zone. One thread writes at a time; reads take no lock.
 */
public final class ZoneView {
    /** How long resolvers cache the absence of a name, in seconds (RFC 2308). */
    static final long NEGATIVE_TTL_S = 30;

    private static final long NS_TTL_S = 3_600;
    private static final long REFRESH_S = 3_600;
    private static final long RETRY_S = 600;
    private static final long EXPIRE_S = 1_209_600;

    private final Name origin;
    private final List<Name> ns;
    private final Map<Name, List<Record>> fixed;
    private final Set<Name> withoutAddress;
    private final Function<HostName, Optional<Answer.Addresses>> atApex;
    private final ZoneData.Memory memory;
    private final Map<SteeredName, ZoneRecordSet> held = new ConcurrentHashMap<>();
    private volatile Map<Name, ZoneNode> nodes = new ConcurrentHashMap<>();
    private volatile SOARecord soa;
    private volatile EncodedRecord denial;
    private volatile long serial;

    /**
     * @param fixed records that are the same for all clients, by owner
     * @param atApex the last good addresses of a host, which are answered instead of its name at the zone's apex
     */
    public ZoneView(
            Name origin,
            List<Name> ns,
            Map<Name, List<Record>> fixed,
            Function<HostName, Optional<Answer.Addresses>> atApex,
            ZoneData data) {
        this.origin = origin;
        this.ns = List.copyOf(ns);
        this.fixed = Map.copyOf(fixed);
        this.withoutAddress = ns.stream()
                .filter(server -> server.subdomain(origin))
                .filter(server -> fixed.getOrDefault(server, List.of()).stream()
                        .noneMatch(record -> record.getType() == Type.A || record.getType() == Type.AAAA))
                .collect(Collectors.toUnmodifiableSet());
        this.atApex = atApex;
        this.memory = data.memory();
        this.serial = data.serial();
        this.soa = soa(data.serial());
        this.denial = EncodedRecord.of(soa);
        held.putAll(data.held());
        nodes = build();
    }

    /**
     * Whether a missing name may have been lost: the file was unreadable, or there is no data, as after the loss of a
     * disk.
     */
    boolean mayLackNames() {
        return memory == ZoneData.Memory.LOST || held.isEmpty();
    }

    /** Whether the name is one of the zone's name servers and has neither fixed nor steered records. */
    boolean isServerWithoutAddress(Name queried) {
        return withoutAddress.contains(queried)
                && node(queried).flatMap(ZoneNode::steered).isEmpty();
    }

    /** The zone as a standard zone file. The ownership marks are left out, because Trimtab does not write the copy. */
    String export(List<InetAddress> own) {
        List<Record> records = new ArrayList<>(apex(Optional.empty()).fixed());
        Set<Name> aliases = held.values().stream()
                .flatMap(one -> one.set().stream())
                .filter(set -> set.type() == RecordType.CNAME)
                .map(set -> name(set.name().value()))
                .collect(Collectors.toSet());
        fixed.keySet().stream()
                .sorted()
                .filter(owner -> !owner.equals(origin) && !aliases.contains(owner))
                .forEach(owner -> records.addAll(fixed.getOrDefault(owner, List.of())));
        return new ZoneExport(atApex)
                .of(
                        origin,
                        records,
                        held.values().stream()
                                .flatMap(one -> one.set().stream())
                                .toList(),
                        withoutAddress.stream()
                                .filter(this::isServerWithoutAddress)
                                .collect(Collectors.toSet()),
                        own);
    }

    /** Applies changes after they were saved. */
    void apply(List<ZoneRecordSet> changes, long newSerial) {
        boolean removes = false;
        for (ZoneRecordSet change : changes) {
            held.put(change.name(), change);
            removes |= change.set().isEmpty();
            change.set().ifPresent(set -> put(nodes, set));
        }
        serial = newSerial;
        soa = soa(newSerial);
        denial = EncodedRecord.of(soa);
        if (removes) {
            // Removals are rare and manual, so rebuild everything instead of tracking which empty non-terminals remain.
            nodes = build();
        } else {
            nodes.compute(origin, (apex, node) -> apex(node == null ? Optional.empty() : node.steered()));
        }
    }

    private Map<Name, ZoneNode> build() {
        Map<Name, ZoneNode> fresh = new ConcurrentHashMap<>();
        fresh.put(origin, apex(Optional.empty()));
        fixed.forEach((owner, records) -> {
            if (!owner.equals(origin)) {
                fresh.put(owner, new ZoneNode(Optional.empty(), records));
                addParents(fresh, owner);
            }
        });
        withoutAddress.forEach(server -> {
            fresh.putIfAbsent(server, ZoneNode.EMPTY);
            addParents(fresh, server);
        });
        held.values().forEach(one -> one.set().ifPresent(set -> put(fresh, set)));
        return fresh;
    }

    private void put(Map<Name, ZoneNode> into, RecordSet set) {
        Name owner = name(set.name().value());
        boolean top = owner.equals(origin);
        SteeredRecordSet steered = SteeredRecordSet.of(set, owner, top ? Optional.of(atApex) : Optional.empty());
        // A CNAME excludes other records (RFC 1034 §3.6.2), except at the apex, where it is answered as addresses.
        boolean alone = set.type() == RecordType.CNAME && !top;
        into.compute(
                owner,
                (same, node) -> new ZoneNode(Optional.of(steered), node == null || alone ? List.of() : node.fixed()));
        // The mark is written last: a reader that sees it can rely on the answers.
        Name markOwner = name(set.name().markOwner());
        into.put(markOwner, new ZoneNode(Optional.empty(), List.of(mark(markOwner, set))));
        addParents(into, owner);
        addParents(into, markOwner);
    }

    private void addParents(Map<Name, ZoneNode> into, Name existing) {
        for (Name up = existing; !up.equals(origin); up = new Name(up, 1)) {
            into.putIfAbsent(up, ZoneNode.EMPTY);
        }
    }

    private ZoneNode apex(Optional<SteeredRecordSet> steered) {
        List<Record> records = new ArrayList<>();
        records.add(soa);
        ns.forEach(server -> records.add(new NSRecord(origin, DClass.IN, NS_TTL_S, server)));
        records.addAll(fixed.getOrDefault(origin, List.of()));
        return new ZoneNode(steered, records);
    }

    private SOARecord soa(long number) {
        return new SOARecord(
                origin,
                DClass.IN,
                NEGATIVE_TTL_S,
                ns.get(0),
                name("hostmaster." + origin),
                number,
                REFRESH_S,
                RETRY_S,
                EXPIRE_S,
                NEGATIVE_TTL_S);
    }

    /** The configured records of a name, which are the same for all clients. */
    public List<Record> fixed(Name owner) {
        return fixed.getOrDefault(owner, List.of());
    }

    public boolean covers(Name queried) {
        return queried.subdomain(origin);
    }

    Optional<ZoneNode> node(Name queried) {
        return Optional.ofNullable(nodes.get(queried));
    }

    /** The SOA record with the present serial, which every negative answer contains (RFC 2308 §3). */
    EncodedRecord denial() {
        return denial;
    }

    Name origin() {
        return origin;
    }

    long serial() {
        return serial;
    }

    ZoneRecordSet held(SteeredName name) {
        return held.getOrDefault(name, ZoneRecordSet.none(name));
    }

    /** All names, retired ones included. */
    Collection<ZoneRecordSet> all() {
        return held.values();
    }

    /** Parses a name that was validated before. */
    public static Name name(String text) {
        try {
            return Name.fromString(text, Name.root);
        } catch (TextParseException notAName) {
            throw new IllegalArgumentException("not a DNS name: " + text, notAName);
        }
    }

    private static Record mark(Name owner, RecordSet set) {
        return new TXTRecord(owner, DClass.IN, set.ttl().toSeconds(), set.mark().text());
    }
}

package dev.trimtab.controller.publish;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.controller.leadership.MonotonicTime;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.dns.server.EmbeddedDns;
import dev.trimtab.dns.server.ServedZone;
import dev.trimtab.provider.Adapters;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.embedded.EmbeddedProvider;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Creates the adapters for the configured providers. After a reload, unchanged providers keep their adapter. The
 * embedded DNS server keeps answering and is reopened only when its zones change.
 *
 * <p>A reload never closes an adapter that it replaces. A sync, an adoption or a drill may be between two calls, or wait
 * for the answer to a write. Such work ends with the adapter that it began with, and all later work gets the new one. An
 * adapter holds nothing but its HTTP client, which Vert.x closes when it is no longer referenced.
 */
public final class Providers implements Supplier<SortedMap<ProviderId, DnsProvider>>, AutoCloseable {
    private final Vertx vertx;
    private final List<InetSocketAddress> dns;
    private final Path folder;
    private final InstantSource clock;
    private final OtherClocks clocks;
    private final Adapters adapters;
    private final Supplier<List<InetSocketAddress>> copies;
    private final Map<ProviderId, OpenAdapter> adaptersById = new TreeMap<>();
    private volatile SortedMap<ProviderId, DnsProvider> current = new TreeMap<>();
    private Optional<EmbeddedDns> server = Optional.empty();
    private List<ProviderSpec> served = List.of();
    private List<ServedZone> servedZones = List.of();

    private record OpenAdapter(AdapterDefinition wanted, DnsProvider adapter) {}

    /**
     * @param folder the folder with the zones of the embedded server
     * @param copies the addresses of the other controllers' embedded servers
     */
    public Providers(
            Vertx vertx,
            List<InetSocketAddress> dns,
            Path folder,
            InstantSource clock,
            EventSink events,
            Supplier<List<InetSocketAddress>> copies) {
        this.copies = copies;
        this.vertx = vertx;
        this.dns = List.copyOf(dns);
        this.folder = folder;
        this.clock = clock;
        this.clocks = new OtherClocks(clock, new MonotonicTime());
        this.adapters = new Adapters(
                Optional.of(vertx),
                System.getenv(),
                clock,
                (id, trouble) ->
                        events.accept(Event.of(Event.Type.CREDENTIAL_TROUBLE, clock.instant(), id + ": " + trouble)
                                .with("provider", id)),
                clocks);
    }

    /** The time that providers show in their answers. */
    public OtherClocks clocks() {
        return clocks;
    }

    @Override
    public SortedMap<ProviderId, DnsProvider> get() {
        return current;
    }

    /** The zones that are served by external DNS servers. Their name servers have to be looked up in public DNS. */
    public static SortedSet<String> zonesElsewhere(Spec spec) {
        TreeSet<String> zones = new TreeSet<>();
        spec.providers().values().stream()
                .filter(provider -> !provider.type().equals("embedded"))
                .forEach(provider -> zones.add(provider.zone()));
        return zones;
    }

    /** How many names a provider accepts in parallel; 0 for a provider that was removed. */
    public int lanes(ProviderId provider) {
        DnsProvider adapter = current.get(provider);
        return adapter == null ? 0 : adapter.lanes();
    }

    /**
     * Takes over a configuration completely, or changes nothing.
     *
     * @throws IllegalArgumentException when an adapter cannot be created
     * @throws EmbeddedDns.CannotListen when an address of the embedded server is in use
     */
    public synchronized void take(Spec spec) {
        TreeMap<ProviderId, DnsProvider> next = new TreeMap<>();
        Map<ProviderId, OpenAdapter> opened = new TreeMap<>();
        try {
            for (ProviderSpec provider : spec.providers().values()) {
                open(AdapterDefinition.of(spec, provider), opened)
                        .ifPresent(open -> next.put(provider.id(), open.adapter()));
            }
            // Do this last, because nothing after it can fail.
            embedded(spec, next);
        } catch (RuntimeException refused) {
            opened.values().forEach(fresh -> fresh.adapter().close());
            throw refused;
        }
        adaptersById.putAll(opened);
        adaptersById.keySet().retainAll(next.keySet());
        current = Collections.unmodifiableSortedMap(next);
        adapters.setRates(spec);
    }

    /**
     * The existing adapter, or a new one. Empty for embedded providers and for types that this build does not support.
     */
    private Optional<OpenAdapter> open(AdapterDefinition wanted, Map<ProviderId, OpenAdapter> opened) {
        ProviderId id = wanted.spec().id();
        if (wanted.spec().type().equals("embedded")) {
            return Optional.empty();
        }
        OpenAdapter old = adaptersById.get(id);
        if (old != null && old.wanted().equals(wanted)) {
            return Optional.of(old);
        }
        Optional<OpenAdapter> fresh = adapters.open(wanted).map(adapter -> new OpenAdapter(wanted, adapter));
        fresh.ifPresent(open -> opened.put(id, open));
        return fresh;
    }

    private void embedded(Spec spec, Map<ProviderId, DnsProvider> next) {
        List<ProviderSpec> wanted = spec.providers().values().stream()
                .filter(provider -> provider.type().equals("embedded"))
                .toList();
        if (!wanted.equals(served)) {
            List<ServedZone> zones = replaceZones(wanted);
            for (int i = 0; i < wanted.size(); i++) {
                ProviderSpec provider = wanted.get(i);
                adaptersById.put(
                        provider.id(),
                        new OpenAdapter(
                                AdapterDefinition.of(spec, provider),
                                new EmbeddedProvider(provider.id(), zones.get(i), server.orElseThrow(), copies)));
            }
            served = wanted;
        }
        wanted.forEach(provider -> Optional.ofNullable(adaptersById.get(provider.id()))
                .ifPresent(found -> next.put(provider.id(), found.adapter())));
    }

    /**
     * Closes the old zones first, because only one object may write to a zone's file. They are reopened if a new one
     * fails.
     */
    private List<ServedZone> replaceZones(List<ProviderSpec> wanted) {
        List<ServedZone> before = servedZones;
        before.forEach(ServedZone::close);
        try {
            List<ServedZone> zones = wanted.stream().map(this::open).toList();
            replaceServer(zones);
            servedZones = zones;
            return zones;
        } catch (RuntimeException refused) {
            before.forEach(ServedZone::reopen);
            throw refused;
        }
    }

    /**
     * Closes the old server first, because the new one uses the same addresses. If the new one cannot listen, a server
     * with the old zones is started again.
     */
    private void replaceServer(List<ServedZone> zones) {
        server.ifPresent(EmbeddedDns::close);
        server = Optional.empty();
        try {
            listen(zones);
        } catch (RuntimeException cannotListen) {
            listen(servedZones);
            throw cannotListen;
        }
    }

    private void listen(List<ServedZone> zones) {
        if (!zones.isEmpty()) {
            EmbeddedDns fresh = new EmbeddedDns(vertx, dns, zones);
            fresh.start();
            server = Optional.of(fresh);
        }
    }

    private ServedZone open(ProviderSpec provider) {
        return ServedZone.open(provider, folder.resolve(provider.id() + ".json"), clock);
    }

    /** The zones that the embedded server serves, by provider. */
    public synchronized SortedMap<ProviderId, ServedZone> zones() {
        TreeMap<ProviderId, ServedZone> zones = new TreeMap<>();
        for (int i = 0; i < served.size(); i++) {
            zones.put(served.get(i).id(), servedZones.get(i));
        }
        return zones;
    }

    /** An embedded zone as a standard zone file; empty when the embedded server has no such zone. */
    public Optional<String> export(String zone) {
        List<InetAddress> own = listening().stream()
                .map(InetSocketAddress::getAddress)
                .map(address -> address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address)
                .distinct()
                .toList();
        return zones().values().stream()
                .filter(served ->
                        served.name().equalsIgnoreCase(zone) || served.name().equalsIgnoreCase(zone + "."))
                .map(served -> served.export(own))
                .findFirst();
    }

    /** One sentence for each zone whose file cannot be written. */
    public List<String> troubles() {
        return zones().values().stream()
                .flatMap(zone -> zone.trouble().stream())
                .toList();
    }

    /** Where the embedded server listens; empty without one. */
    public synchronized List<InetSocketAddress> listening() {
        return server.map(EmbeddedDns::addresses).orElse(List.of());
    }

    /** Closes the adapters and then the DNS server, which answers until then. */
    @Override
    public synchronized void close() {
        adaptersById.values().forEach(old -> old.adapter().close());
        server.ifPresent(EmbeddedDns::close);
    }
}

package dev.trimtab.dns.query;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Expiry;
import dev.trimtab.cache.Caches;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.dns.MachineResolvers;
import dev.trimtab.dns.ReservedNames;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * What public DNS knows of the zones that Trimtab writes to: their name servers, and the keys that sign them. Refreshed
 * in the background, so that no caller waits. The last result stays in use while lookups fail.
 */
public final class PublicDns implements AutoCloseable {
    /** Time between two lookups. Operators change name servers and keys with hours of overlap. */
    static final Duration REFRESH_EVERY = Duration.ofMinutes(5);

    /** Time until a failed lookup is repeated. */
    static final Duration RETRY_AFTER = Duration.ofSeconds(30);

    /** More zones than Trimtab writes to. */
    private static final int ZONES_MAX = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(PublicDns.class);

    private final List<InetSocketAddress> resolvers;
    private final Supplier<List<InetSocketAddress>> ofMachine;
    private final int port;
    private final InstantSource clock;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("zones").factory());
    private final Map<String, Known> known = new ConcurrentHashMap<>();
    /** Zones that need no lookup yet, with the time until the next one. */
    private final Cache<String, Duration> lookedUp;

    /** Why the last lookup of a zone found no servers. */
    private final Map<String, String> troubles = new ConcurrentHashMap<>();

    private volatile SortedSet<String> zones = new TreeSet<>();

    private record Known(List<InetSocketAddress> servers, Optional<SignedZone> signed) {}

    /** @param resolvers queried in turn; when empty, those of this machine, which are not asked for reserved names */
    public PublicDns(List<InetSocketAddress> resolvers, InstantSource clock) {
        this(resolvers, MachineResolvers.CURRENT, ZoneSurveyor.DNS_PORT, clock);
    }

    /**
     * @param resolvers as above
     * @param ofMachine the resolvers of this machine
     * @param port of authoritative servers: 53 except in tests
     */
    PublicDns(
            List<InetSocketAddress> resolvers,
            Supplier<List<InetSocketAddress>> ofMachine,
            int port,
            InstantSource clock) {
        this.resolvers = List.copyOf(resolvers);
        this.ofMachine = ofMachine;
        this.port = port;
        this.clock = clock;
        this.lookedUp = Caches.create("zones", ZONES_MAX, Expiry.writing((zone, pause) -> pause), clock);
    }

    /** Replaces the set of zones, each fully qualified. Returns at once; the lookups run in the background. */
    public void setZones(SortedSet<String> wanted) {
        TreeSet<String> asked = new TreeSet<>(wanted);
        troubles.keySet().retainAll(wanted);
        for (String zone : wanted) {
            if (resolvers.isEmpty() && ReservedNames.contains(zone)) {
                asked.remove(zone);
                notFound(zone, "a reserved name is looked up only if TRIMTAB_RESOLVERS is set");
            }
        }
        known.keySet().retainAll(asked);
        lookedUp.asMap().keySet().retainAll(asked);
        zones = asked;
        scheduler.execute(this::refresh);
    }

    /** Starts the regular lookups, which run until {@link #close}. */
    public void start() {
        scheduler.scheduleWithFixedDelay(
                this::refresh, RETRY_AFTER.toMillis(), RETRY_AFTER.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void refresh() {
        for (String zone : zones) {
            if (lookedUp.getIfPresent(zone) == null) {
                try {
                    refreshZone(zone, Optional.ofNullable(known.get(zone)));
                } catch (RuntimeException | Error bug) {
                    // The scheduler would stop the lookups without a word.
                    notFound(zone, bug.toString());
                }
            }
        }
    }

    private void refreshZone(String zone, Optional<Known> before) {
        ZoneSurveyor surveyor = new ZoneSurveyor(resolvers.isEmpty() ? ofMachine.get() : resolvers, port, clock);
        ZoneSurvey survey = surveyor.survey(zone);
        List<ZoneSurvey.Nameserver> reachable = survey.reachable();
        List<InetSocketAddress> servers =
                reachable.stream().map(ZoneSurvey.Nameserver::address).toList();
        // If no server answers, the fault is probably in our own network.
        if (reachable.stream().allMatch(server -> server.status() instanceof ZoneSurvey.ServerStatus.Silent)) {
            notFound(zone, withoutServers(survey));
            lookedUp.put(zone, RETRY_AFTER);
            return;
        }
        Optional<SignedZone> signed = surveyor.anchors(zone)
                .map(parent -> Optional.of(parent)
                        .filter(named -> !named.isEmpty())
                        .map(named -> before.flatMap(Known::signed)
                                .filter(known -> known.hasParentKeys(named))
                                .orElseGet(() -> new SignedZone(Name.fromConstantString(zone), named, clock))))
                .orElseGet(() -> before.flatMap(Known::signed));
        known.put(zone, new Known(servers, signed));
        lookedUp.put(zone, REFRESH_EVERY);
        if (troubles.remove(zone) != null) {
            LOG.info("The name servers of zone {} were found", zone);
        }
    }

    private static String withoutServers(ZoneSurvey survey) {
        return switch (survey.delegation()) {
            case ZoneSurvey.Delegation.Unseen(String why) -> why;
            case ZoneSurvey.Delegation.Missing(String parent) -> parent + " does not delegate it";
            case ZoneSurvey.Delegation.Delegated delegated -> unusable(survey.servers());
            case ZoneSurvey.Delegation.Hidden hidden -> unusable(survey.servers());
        };
    }

    private static String unusable(List<ZoneSurvey.Nameserver> servers) {
        return servers.isEmpty()
                ? "the resolvers know no address of them"
                : "none of their " + servers.size() + " addresses answers";
    }

    /** Logs each reason once, not at every attempt. */
    private void notFound(String zone, String why) {
        if (!why.equals(troubles.put(zone, why))) {
            LOG.warn(
                    "The name servers of zone {} were not found: {}. {}",
                    zone,
                    why,
                    known.containsKey(zone)
                            ? "The last result stays in use"
                            : "Writes go on; to check their answers, list the servers in the provider's `verify`");
        }
    }

    /** All addresses of all name servers of the zone that contains the name; empty while they are unknown. */
    List<InetSocketAddress> serversOf(SteeredName name) {
        return of(name).map(Known::servers).orElse(List.of());
    }

    /** The zone that contains the name, if it is known to be signed. */
    Optional<SignedZone> signed(SteeredName name) {
        return of(name).flatMap(Known::signed);
    }

    private Optional<Known> of(SteeredName name) {
        return zones.stream()
                .filter(zone -> name.value().equals(zone) || name.value().endsWith("." + zone))
                .max(Comparator.comparingInt(String::length))
                .map(known::get);
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }
}

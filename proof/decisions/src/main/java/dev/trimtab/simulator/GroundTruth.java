package dev.trimtab.simulator;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.sim.world.DnsFollowers;
import dev.trimtab.sim.world.Load;
import dev.trimtab.sim.world.SimCache;
import dev.trimtab.sim.world.SimZone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The true state of the simulation: where each CDN fails, its load, its cache hit ratio, and the distribution of users.
 */
final class GroundTruth {
    static final Duration TICK = Duration.ofSeconds(10);

    /** Failure ratio of probes of a healthy target. */
    private static final double BASELINE = 0.002;

    /** Above this ratio users are affected. */
    private static final double BAD = 0.01;

    private static final double SLOW = 1.4;

    private final Spec spec;
    private final double day;
    private final SortedMap<RegionId, Double> users;
    private final List<SimZone> zones;
    private final Map<Served, DnsFollowers> followers = new HashMap<>();
    private final List<Failure> failures = new ArrayList<>();
    private final Map<CdnId, Double> overload = new TreeMap<>();
    private final Map<CdnId, Instant> lastBad = new TreeMap<>();
    private final TreeMap<CdnId, Double> hit = new TreeMap<>();
    private final Map<CdnId, SimCache> caches = new TreeMap<>();
    private double demand = 1;
    private double badUserMinutes;

    /** A name at one provider. Each has the same number of users. */
    private record Served(SteeredName name, SimZone zone) {}

    /**
     * A fault of a CDN.
     *
     * @param region affected region; empty for all
     * @param period period of an intermittent fault, active for half of it; zero for a permanent fault
     */
    record Failure(
            CdnId cdn,
            Optional<RegionId> region,
            double fail,
            double latency,
            FailureClass kind,
            Instant since,
            Duration period) {
        boolean acts(Instant now) {
            return period.isZero()
                    || Duration.between(since, now).toMillis()
                                    / period.dividedBy(2).toMillis()
                                    % 2
                            == 0;
        }

        boolean affects(CdnId other, RegionId where, Instant now) {
            return cdn.equals(other) && region.map(where::equals).orElse(true) && acts(now);
        }
    }

    GroundTruth(SimulatedInstallation setting, List<SimZone> zones) {
        this.zones = zones;
        this.spec = setting.spec();
        this.day = setting.day();
        TreeMap<RegionId, Double> parts = new TreeMap<>();
        spec.regions().forEach((id, region) -> parts.put(id, region.usersBp() / 10_000.0));
        this.users = parts.isEmpty() ? new TreeMap<>(Map.of(RegionId.DEFAULT, 1.0)) : parts;
        for (CdnSpec cdn : spec.cdns().values()) {
            cdn.cache().ifPresent(cache -> hit.put(cdn.id(), cache.warm()));
        }
    }

    void startFailure(Failure failure, Instant now) {
        failures.add(failure);
        lastBad.put(failure.cdn(), now);
    }

    void recover(Failure failure, Instant now) {
        failures.remove(failure);
        lastBad.put(failure.cdn(), now);
    }

    /** The current ratio of failing requests. */
    double fail(CdnId cdn, RegionId region, Instant now) {
        double passes = (1 - BASELINE) * (1 - overload.getOrDefault(cdn, 0.0));
        for (Failure failure : failures) {
            if (failure.affects(cdn, region, now)) {
                passes *= 1 - failure.fail();
            }
        }
        return 1 - passes;
    }

    double latency(CdnId cdn, RegionId region, Instant now) {
        double factor = 1;
        for (Failure failure : failures) {
            if (failure.affects(cdn, region, now)) {
                factor *= failure.latency();
            }
        }
        return factor;
    }

    Outcome probe(CdnId cdn, RegionId region, SeededRandom random, Instant now) {
        if (!random.chance(fail(cdn, region, now))) {
            return new Outcome.Pass();
        }
        return new Outcome.Fail(failures.stream()
                .filter(failure -> failure.affects(cdn, region, now))
                .map(Failure::kind)
                .findFirst()
                .orElse(FailureClass.STATUS));
    }

    /** Whether the CDN had a fault in any region within this time. */
    boolean badWithin(CdnId cdn, Duration time, Instant now) {
        return !lastBad.getOrDefault(cdn, Instant.EPOCH).isBefore(now.minus(time));
    }

    /** Whether the CDN fails completely in all regions and will continue to do so. */
    boolean dead(CdnId cdn) {
        return failures.stream()
                .anyMatch(failure -> failure.cdn().equals(cdn)
                        && failure.region().isEmpty()
                        && failure.fail() >= 1
                        && failure.period().isZero());
    }

    /** The load signals that a production system could have at best. */
    LoadSignals signals() {
        return new LoadSignals(demand, hit);
    }

    double badUserMinutes() {
        return badUserMinutes;
    }

    /** Advances the time: users follow DNS changes, caches warm up and cool down, and overloaded servers fail. */
    void tick(Instant now) {
        double hours = Duration.between(SimClock.START, now).toSeconds() / 3_600.0;
        demand = 1 + day * Math.sin(hours * Math.PI / 2);
        TreeMap<CdnId, Double> load = new TreeMap<>();
        for (SteeredName name : names()) {
            // A name has users from its first answer on.
            zones.forEach(zone -> zone.served(name).ifPresent(set -> serve(new Served(name, zone), set, load, now)));
        }
        carry(load);
        for (CdnId cdn : spec.cdns().keySet()) {
            for (RegionId region : users.keySet()) {
                if (fail(cdn, region, now) > BAD || latency(cdn, region, now) > SLOW) {
                    lastBad.put(cdn, now);
                }
            }
        }
    }

    /** Adds the requests of the users of one name at one provider to the load. */
    private void serve(Served served, RecordSet set, SortedMap<CdnId, Double> load, Instant now) {
        List<RegionId> regions = List.copyOf(users.keySet());
        List<CdnId> cdns = List.copyOf(spec.cdns().keySet());
        double[][] shares = regions.stream()
                .map(set::shares)
                .map(split -> cdns.stream()
                        .mapToDouble(cdn -> (double) split.of(cdn) / Shares.WHOLE)
                        .toArray())
                .toArray(double[][]::new);
        double[][] exposure = followers
                .computeIfAbsent(served, first -> new DnsFollowers(DnsFollowers.usual(set.ttl()), TICK, shares))
                .publish(shares);
        for (int row = 0; row < regions.size(); row++) {
            double ofRegion = demand * users.getOrDefault(regions.get(row), 0.0) / names().size() / zones.size();
            for (int place = 0; place < cdns.size(); place++) {
                double requests = ofRegion * exposure[row][place];
                load.merge(cdns.get(place), requests, Double::sum);
                badUserMinutes += requests * fail(cdns.get(place), regions.get(row), now) * TICK.toSeconds() / 60;
            }
        }
    }

    /** Warms or cools the caches, and finds out which requests fail because of the load. */
    private void carry(SortedMap<CdnId, Double> requests) {
        Load<CdnId> load = new Load<>();
        for (CdnSpec cdn : spec.cdns().values()) {
            double own = requests.getOrDefault(cdn.id(), 0.0);
            cdn.cache().ifPresent(ratios -> {
                SimCache cache = caches.computeIfAbsent(cdn.id(), first -> SimCache.warm(ratios.warm()));
                cache.pass(TICK, own, ratios.warm(), ratios.cold());
                hit.put(cdn.id(), cache.hitRatio());
            });
            if (cdn.kind() == CdnKind.ORIGIN) {
                load.addOrigin(cdn.id(), own, SimulatedInstallation.capacity(cdn));
            } else {
                load.addCdn(cdn.id(), own, SimulatedInstallation.capacity(cdn), hit.getOrDefault(cdn.id(), 1.0));
            }
        }
        spec.cdns().keySet().forEach(cdn -> overload.put(cdn, 1 - load.served(cdn)));
    }

    /** Names with users. */
    List<SteeredName> names() {
        return spec.names().keySet().stream()
                .filter(name -> !name.equals(SimulatedInstallation.FOREIGN))
                .toList();
    }
}

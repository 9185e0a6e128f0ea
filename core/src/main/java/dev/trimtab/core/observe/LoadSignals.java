package dev.trimtab.core.observe;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.Measure;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.SignalSpec;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Load figures from other systems. The planner compares the capacity of CDNs and origins with them. So they change how
 * large a step may be, in both directions: a higher hit ratio than the configured one allows a larger step. When the load
 * exceeds a limit, part of the users move to other CDNs.
 *
 * @param demand current demand, relative to the demand that capacities are declared for; 1 when unknown
 * @param hitRatio current cache hit ratio by CDN, 0 to 1; for a missing CDN the configured ratio applies,
 *     warm or cold. Without that, its cache misses are not counted
 * @param originRps current requests per second at each origin; missing when unknown
 * @param totalRps requests per second by users to all CDNs together, by the CDN whose capacity is compared with them;
 *     missing when unknown
 * @param readings of the CDNs that have signals. A simulation has none, and gives only the figures above
 */
public record LoadSignals(
        double demand,
        SortedMap<CdnId, Double> hitRatio,
        SortedMap<CdnId, Double> originRps,
        SortedMap<CdnId, Double> totalRps,
        SortedMap<CdnId, CdnReadings> readings) {
    public static final LoadSignals NONE = new LoadSignals(1.0, new TreeMap<>());

    /** No site has as many requests a second. */
    private static final double RPS_MAX = 1e12;

    /** Prometheus extrapolates each rate alone, so a ratio of two can be slightly above 1. */
    private static final double RATIO_MAX = 1.05;

    public LoadSignals {
        if (!(demand >= 0 && demand < 1e9)) {
            throw new IllegalArgumentException("demand is " + demand);
        }
        hitRatio = ImmutableMaps.sorted(hitRatio);
        originRps = ImmutableMaps.sorted(originRps);
        totalRps = ImmutableMaps.sorted(totalRps);
        readings = ImmutableMaps.sorted(readings);
        if (totalRps.values().stream().anyMatch(rps -> !(rps >= 0 && rps < RPS_MAX))) {
            throw new IllegalArgumentException("requests a second are " + totalRps);
        }
    }

    /** Figures without readings. */
    public LoadSignals(
            double demand,
            SortedMap<CdnId, Double> hitRatio,
            SortedMap<CdnId, Double> originRps,
            SortedMap<CdnId, Double> totalRps) {
        this(demand, hitRatio, originRps, totalRps, new TreeMap<>());
    }

    /** Signals without total requests. */
    public LoadSignals(double demand, SortedMap<CdnId, Double> hitRatio, SortedMap<CdnId, Double> originRps) {
        this(demand, hitRatio, originRps, new TreeMap<>());
    }

    /** Signals without requests per second. */
    public LoadSignals(double demand, SortedMap<CdnId, Double> hitRatio) {
        this(demand, hitRatio, new TreeMap<>());
    }

    /** What the signals of these CDNs say. Capacities are calculated as if an unknown signal was not configured. */
    public static LoadSignals from(Collection<CdnSpec> cdns, Function<SignalSpec, Reading> values) {
        TreeMap<CdnId, CdnReadings> readings = new TreeMap<>();
        TreeMap<CdnId, Double> hitRatio = new TreeMap<>();
        TreeMap<CdnId, Double> originRps = new TreeMap<>();
        TreeMap<CdnId, Double> totalRps = new TreeMap<>();
        for (CdnSpec cdn : cdns) {
            if (cdn.signals().byMeasure().isEmpty()) {
                continue;
            }
            CdnReadings read = new CdnReadings(
                    reading(cdn, Measure.REQUESTS, values),
                    reading(cdn, Measure.ERROR_RATIO, values),
                    reading(cdn, Measure.HIT_RATIO, values),
                    reading(cdn, Measure.DEMAND, values));
            readings.put(cdn.id(), read);
            if (read.hitRatio() instanceof Reading.Known(double ratio)) {
                hitRatio.put(cdn.id(), ratio);
            }
            if (cdn.kind() == CdnKind.ORIGIN && read.requests() instanceof Reading.Known(double rps)) {
                originRps.put(cdn.id(), rps);
            }
            if (read.demand() instanceof Reading.Known(double rps)) {
                totalRps.put(cdn.id(), rps);
            }
        }
        return new LoadSignals(NONE.demand(), hitRatio, originRps, totalRps, readings);
    }

    /** A value that the measure cannot have is unknown. */
    private static Reading reading(CdnSpec cdn, Measure measure, Function<SignalSpec, Reading> values) {
        SignalSpec signal = cdn.signals().byMeasure().get(measure);
        Reading reading = signal == null ? Reading.NOT_CONFIGURED : values.apply(signal);
        if (!(reading instanceof Reading.Known(double value))) {
            return reading;
        }
        if (value >= 0 && value < (measure.ratio() ? RATIO_MAX : RPS_MAX)) {
            return measure.ratio() ? new Reading.Known(Math.min(1, value)) : reading;
        }
        return new Reading.Unknown("its query gives " + value + ", expected "
                + (measure.ratio() ? "a ratio from 0 to 1" : "requests a second"));
    }

    /** Without the signals of CDNs that a name does not use. */
    public LoadSignals concerning(NameSpec name) {
        // Copies only if necessary, because every step of every name gets here.
        if (usesAll(name, hitRatio) && usesAll(name, originRps) && usesAll(name, totalRps) && usesAll(name, readings)) {
            return this;
        }
        return new LoadSignals(
                demand,
                ofTargets(name, hitRatio),
                ofTargets(name, originRps),
                ofTargets(name, totalRps),
                ofTargets(name, readings));
    }

    private static boolean usesAll(NameSpec name, SortedMap<CdnId, ?> byCdn) {
        return byCdn.isEmpty()
                || byCdn.keySet().stream().allMatch(cdn -> name.target(cdn).isPresent());
    }

    private static <T> SortedMap<CdnId, T> ofTargets(NameSpec name, SortedMap<CdnId, T> all) {
        TreeMap<CdnId, T> own = new TreeMap<>(all);
        own.keySet().removeIf(cdn -> name.target(cdn).isEmpty());
        return own;
    }

    public CdnReadings of(CdnId cdn) {
        return readings.getOrDefault(cdn, CdnReadings.NONE);
    }

    /** The error ratio of a CDN in basis points, if it is known and above its limit. */
    public Optional<Integer> tooManyErrorsBp(CdnSpec cdn) {
        return tooManyErrorsBp(cdn.id(), cdn.signals().maxErrorBp());
    }

    /** The same for another limit. */
    public Optional<Integer> tooManyErrorsBp(CdnId cdn, int limitBp) {
        return of(cdn).errorRatio() instanceof Reading.Known(double ratio)
                ? Optional.of((int) Math.round(ratio * Shares.WHOLE)).filter(bp -> bp > limitBp)
                : Optional.empty();
    }

    /**
     * The part of the requests to some CDNs that one of them gets, in basis points. Empty unless the requests of all are known,
     * and there are any.
     */
    public Optional<Integer> requestShareBp(CdnId cdn, Collection<CdnId> among) {
        double all = 0;
        for (CdnId one : among) {
            if (!(of(one).requests() instanceof Reading.Known(double rps))) {
                return Optional.empty();
            }
            all += rps;
        }
        return all > 0 && among.contains(cdn) && of(cdn).requests() instanceof Reading.Known(double own)
                ? Optional.of((int) Math.round(Shares.WHOLE * own / all))
                : Optional.empty();
    }

    /**
     * Requests per second to all CDNs together: from the signal, else the configured demand scaled by the current
     * demand. Empty when neither is known.
     */
    public Optional<Double> totalRpsOf(CdnSpec cdn) {
        return Optional.ofNullable(totalRps.get(cdn.id()))
                .or(() -> cdn.rates().demand().map(rps -> rps * demand))
                .filter(rps -> rps > 0);
    }

    public Optional<Double> hitRatioOf(CdnId cdn) {
        return Optional.ofNullable(hitRatio.get(cdn));
    }

    /**
     * What the signals of one CDN or origin say. They count all its requests, whatever the name and the region.
     *
     * @param requests requests a second; at an origin with the cache misses of all CDNs
     * @param errorRatio part of its requests that fail, 0 to 1
     * @param hitRatio part of its requests that its cache answers, 0 to 1
     * @param demand requests a second at all CDNs together, with which its capacity is compared
     */
    public record CdnReadings(
            @JsonProperty("requestsPerSecond") Reading requests,
            @JsonProperty("errorRatio") Reading errorRatio,
            @JsonProperty("hitRatio") Reading hitRatio,
            Reading demand) {
        public static final CdnReadings NONE = new CdnReadings(
                Reading.NOT_CONFIGURED, Reading.NOT_CONFIGURED, Reading.NOT_CONFIGURED, Reading.NOT_CONFIGURED);

        public Reading of(Measure measure) {
            return switch (measure) {
                case REQUESTS -> requests;
                case ERROR_RATIO -> errorRatio;
                case HIT_RATIO -> hitRatio;
                case DEMAND -> demand;
            };
        }

        /** The signals that are configured, but have no value. */
        public Map<Measure, Reading.Unknown> unknown() {
            Map<Measure, Reading.Unknown> all = new EnumMap<>(Measure.class);
            for (Measure measure : Measure.values()) {
                if (of(measure) instanceof Reading.Unknown unknown) {
                    all.put(measure, unknown);
                }
            }
            return all;
        }
    }
}

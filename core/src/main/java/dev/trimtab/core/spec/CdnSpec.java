package dev.trimtab.core.spec;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A configured CDN.
 *
 * @param maxShareBp the largest share of a name's traffic that it may get, in basis points. For an origin, cache misses
 *     of the CDNs count, too
 * @param standby whether it gets traffic only as a fallback, and never by its weight
 * @param knownGaps features that users lose there; shown before every drain that moves users to it
 * @param regionCapsBp the largest part of all users' traffic that it can serve for one region, in basis points
 * @param cache cache hit ratios, which determine the load that it causes at the origin; empty when not configured
 * @param warmBp share that a healthy standby keeps, so that real users prove that it works; 0 for none
 * @param endsOn the day on which the contract or the service ends; it gets no traffic from then on
 * @param rates capacity in requests per second
 * @param headroomBp part of the declared capacity that stays unused, in basis points
 * @param bypass conditions before users are sent directly to an origin
 * @param sorryAfter how long all targets must have failed before users get this sorry page; only for kind
 *     {@code static}
 * @param signals where its requests are counted
 */
public record CdnSpec(
        CdnId id,
        CdnKind kind,
        int maxShareBp,
        boolean standby,
        List<String> knownGaps,
        SortedMap<RegionId, Integer> regionCapsBp,
        Optional<Cache> cache,
        int warmBp,
        Optional<LocalDate> endsOn,
        Rates rates,
        int headroomBp,
        Optional<Bypass> bypass,
        Duration sorryAfter,
        Signals signals) {
    /** Prevents a sorry page during a short fault of all targets. */
    public static final Duration SORRY_AFTER = Duration.ofMinutes(2);

    /** An origin keeps a tenth of its declared capacity free, because an origin at its limit is an outage. */
    public static final int ORIGIN_HEADROOM_BP = 1_000;

    /** With more users, it is no longer a standby. */
    public static final int WARM_MAX_BP = 1_000;

    /**
     * Capacity in requests per second. It limits shares only while the total demand is known.
     *
     * @param max total capacity
     * @param byRegion capacity for one region
     * @param demand configured demand of all users together; a load signal takes precedence
     */
    public record Rates(Optional<Long> max, SortedMap<RegionId, Long> byRegion, Optional<Long> demand) {
        public static final Rates NONE = new Rates(Optional.empty(), new TreeMap<>(), Optional.empty());

        public Rates {
            byRegion = ImmutableMaps.sorted(byRegion);
            if (max.filter(rps -> rps < 1).isPresent()
                    || demand.filter(rps -> rps < 1).isPresent()
                    || byRegion.values().stream().anyMatch(rps -> rps < 1)) {
                throw new IllegalArgumentException("requests per second must be above zero");
            }
        }

        /** Whether a capacity is declared that limits shares once the demand is known. */
        public boolean declared() {
            return max.isPresent() || !byRegion.isEmpty();
        }
    }

    /**
     * Conditions before users are sent directly to an origin.
     *
     * @param gate URL of the webhook that opens and closes direct access
     * @param secret file with the token for the webhook
     * @param timeout for one request to the webhook
     * @param veto reason why users must never be sent there
     */
    public record Bypass(Optional<String> gate, Optional<String> secret, Duration timeout, Optional<String> veto) {
        public Bypass {
            if (timeout.isNegative() || timeout.isZero()) {
                throw new IllegalArgumentException("the timeout of a gate must be above zero");
            }
        }
    }

    /**
     * The signals of a CDN.
     *
     * @param maxErrorBp with a higher error ratio, no users return to it
     */
    public record Signals(Map<Measure, SignalSpec> byMeasure, int maxErrorBp) {
        /** The limit while the configuration sets none: healthy sites stay well below it. */
        public static final int MAX_ERROR_BP = 200;

        public static final Signals NONE = new Signals(Map.of(), MAX_ERROR_BP);

        public Signals {
            Map<Measure, SignalSpec> ordered = new EnumMap<>(Measure.class);
            ordered.putAll(byMeasure);
            byMeasure = Collections.unmodifiableMap(ordered);
        }

        public boolean has(Measure measure) {
            return byMeasure.containsKey(measure);
        }
    }

    /** Whether a gate must be open before it gets traffic. */
    public boolean gated() {
        return bypass.flatMap(Bypass::gate).isPresent();
    }

    /** The same CDN as if its gate were always open. */
    public CdnSpec withoutGate() {
        Optional<Bypass> open =
                bypass.map(was -> new Bypass(Optional.empty(), Optional.empty(), was.timeout(), was.veto()));
        return new CdnSpec(
                id,
                kind,
                maxShareBp,
                standby,
                knownGaps,
                regionCapsBp,
                cache,
                warmBp,
                endsOn,
                rates,
                headroomBp,
                open,
                sorryAfter,
                signals);
    }

    /** The reason why users must never be sent there directly. */
    public Optional<String> veto() {
        return bypass.flatMap(Bypass::veto);
    }

    /** The default headroom of a kind. */
    public static int headroomBp(CdnKind kind) {
        return kind == CdnKind.ORIGIN ? ORIGIN_HEADROOM_BP : 0;
    }

    /**
     * Cache hit ratios, 0 to 1.
     *
     * @param warm in normal operation
     * @param cold after a time without traffic; assumed when the current ratio is unknown
     */
    public record Cache(double warm, double cold) {
        public Cache {
            if (!(warm >= 0 && warm <= 1 && cold >= 0 && cold <= warm)) {
                throw new IllegalArgumentException("hit ratios: 0 <= cold <= warm <= 1, was " + cold + " and " + warm);
            }
        }
    }

    public CdnSpec {
        knownGaps = List.copyOf(knownGaps);
        regionCapsBp = ImmutableMaps.sorted(regionCapsBp);
        if (maxShareBp < 0 || maxShareBp > 10 * Shares.WHOLE) {
            throw new IllegalArgumentException("maxShare of " + id + " is " + maxShareBp + " bp, not 0 to 100000");
        }
        if (warmBp < 0 || warmBp > WARM_MAX_BP) {
            throw new IllegalArgumentException("warm of " + id + " is " + warmBp + " bp, not 0 to " + WARM_MAX_BP);
        }
        if (headroomBp < 0 || headroomBp >= Shares.WHOLE) {
            throw new IllegalArgumentException("headroom of " + id + " is " + headroomBp + " bp, not 0 to 9999");
        }
    }

    /** A CDN with defaults for everything else. */
    public CdnSpec(
            CdnId id, CdnKind kind, int maxShareBp, SortedMap<RegionId, Integer> regionCapsBp, Optional<Cache> cache) {
        this(
                id,
                kind,
                maxShareBp,
                false,
                List.of(),
                regionCapsBp,
                cache,
                0,
                Optional.empty(),
                Rates.NONE,
                headroomBp(kind),
                Optional.empty(),
                SORRY_AFTER,
                Signals.NONE);
    }

    /** The share that the planner may give: the cap less the headroom. Without a cap there is no limit. */
    public int usableShareBp() {
        return maxShareBp < Shares.WHOLE ? (int) usable(maxShareBp) : maxShareBp;
    }

    /** The part of a declared capacity that may be used. */
    public double usable(double declared) {
        return Math.floor(declared * (Shares.WHOLE - headroomBp) / Shares.WHOLE);
    }
}

package dev.trimtab.decisions.cases;

import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A CDN of a case. Shares are percentages.
 *
 * @param weights by region; {@code default} for regions that are not listed
 * @param capacity the largest share that it can serve; 100 for no limit
 * @param warm hit ratio of its caches; 0 when not configured
 * @param cold hit ratio after a time without users
 * @param gated for an origin: whether a gate must open before users can reach it
 * @param standby the share that keeps it warm; it ends when the CDN gets a weight
 * @param atMost the largest share of a region that a custom safety rule allows; 100 without a rule
 * @param ending whether its contract ends on the next day
 */
public record Cdn(
        String name,
        Kind kind,
        SortedMap<String, Integer> weights,
        int capacity,
        int warm,
        int cold,
        boolean gated,
        int standby,
        int atMost,
        boolean ending) {
    /** The order in which they take users over. */
    public enum Kind {
        EDGE,
        ORIGIN,
        /** A sorry page. */
        STATIC;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static final String DEFAULT = "default";

    public static Cdn of(String name, Kind kind, int weight) {
        return new Cdn(name, kind, new TreeMap<>(Map.of(DEFAULT, weight)), 100, 0, 0, false, 0, 100, false);
    }

    public int weight(String region) {
        return weights.getOrDefault(region, weights.getOrDefault(DEFAULT, 0));
    }

    public boolean limited() {
        return capacity < 100;
    }

    public boolean cached() {
        return warm > 0;
    }

    public Cdn withWeights(SortedMap<String, Integer> next) {
        return new Cdn(name, kind, next, capacity, warm, cold, gated, 0, atMost, ending);
    }

    public Cdn withWeight(int weight) {
        return withWeights(new TreeMap<>(Map.of(DEFAULT, weight)));
    }

    public Cdn withCapacity(int percent) {
        return new Cdn(name, kind, weights, percent, warm, cold, gated, standby, atMost, ending);
    }

    public Cdn withCache(int whenWarm, int whenCold) {
        return new Cdn(name, kind, weights, capacity, whenWarm, whenCold, gated, standby, atMost, ending);
    }

    public Cdn withGate(boolean gate) {
        return new Cdn(name, kind, weights, capacity, warm, cold, gate, standby, atMost, ending);
    }

    public Cdn withStandby(int percent) {
        return new Cdn(name, kind, weights, capacity, warm, cold, gated, percent, atMost, ending);
    }

    public Cdn withRule(int percent) {
        return new Cdn(name, kind, weights, capacity, warm, cold, gated, standby, percent, ending);
    }

    public Cdn withEndOfContract() {
        return new Cdn(name, kind, weights, capacity, warm, cold, gated, standby, atMost, true);
    }
}

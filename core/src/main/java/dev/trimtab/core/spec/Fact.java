package dev.trimtab.core.spec;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The values that an operator's own safety rule can limit. Each is a number about one plan of one name at the time of
 * the decision, in one region.
 */
public enum Fact {
    EDGES_LIVE("edges.live", Unit.COUNT, Of.NOTHING, "edges that the plan gives share and whose verdict is usable"),
    TARGETS_HEALTHY(
            "targets.healthy", Unit.COUNT, Of.NOTHING, "targets whose verdict is HEALTHY, with share or without"),
    TARGETS_UNKNOWN("targets.unknown", Unit.COUNT, Of.NOTHING, "targets whose verdict is UNKNOWN"),
    NETWORKS_REPORTING(
            "networks.reporting",
            Unit.COUNT,
            Of.NOTHING,
            "networks that have results for a target: the lowest number among the targets with share before or after the plan"),
    TELEMETRY_AGE(
            "telemetry.age",
            Unit.TIME,
            Of.NOTHING,
            "age of the reports that the verdicts are based on: those of the network that completes `quorum.reporting`"),
    SHARE_OF("share.of", Unit.SHARE, Of.CDN, "share that the plan gives to the CDN named in `of`"),
    SHARE_MOVED("share.moved", Unit.SHARE, Of.NOTHING, "share that moves to another CDN with this plan"),
    CHANGES_LAST_HOUR("changes.lastHour", Unit.COUNT, Of.NOTHING, "changes of this name within the last sixty minutes"),
    NAMES_CHANGING(
            "names.changing",
            Unit.COUNT,
            Of.NOTHING,
            "names that moved users off a CDN of this name within the last minute, including this one"),
    ORIGIN_SHARE("origin.share", Unit.SHARE, Of.NOTHING, "share that the plan sends straight to an origin"),
    ORIGIN_PROJECTED_SHARE(
            "origin.projectedShare",
            Unit.SHARE,
            Of.NOTHING,
            "load of the origin under the plan, of the demand that capacities are declared for: its own share and the"
                    + " misses of every CDN"),
    ORIGIN_RPS("origin.rps", Unit.RATE, Of.NOTHING, "requests a second at the origin now, from a signal"),
    ORIGIN_PROJECTED_RPS(
            "origin.projectedRps",
            Unit.RATE,
            Of.ORIGIN_MAX_RPS,
            "requests a second at the origin under the plan: its load now, scaled by the projected load"),
    UNWRITABLE_PROVIDERS("levers.lost", Unit.COUNT, Of.NOTHING, "providers of the name whose API cannot be used"),
    TARGETS_OUT(
            "targets.out", Unit.COUNT, Of.NOTHING, "targets with a configured weight that get no share in the plan");

    /** Unit of the number. */
    public enum Unit {
        COUNT("a whole number"),
        /** Basis points of the whole. */
        SHARE("a percentage"),
        /** Milliseconds. */
        TIME("a duration"),
        /** Requests a second. */
        RATE("requests a second, a whole number");

        private final String expects;

        Unit(String expects) {
            this.expects = expects;
        }

        /** The expected value, for an error message that begins with "expected". */
        public String expects() {
            return expects;
        }
    }

    /** Meaning of the key {@code of} for this fact. */
    public enum Of {
        NOTHING,
        /** The name of a CDN; required. */
        CDN,
        /** Optionally {@code origin.maxRps}, which makes the limit a percentage of that value. */
        ORIGIN_MAX_RPS
    }

    private final String word;
    private final Unit unit;
    private final Of of;
    private final String meaning;

    Fact(String word, Unit unit, Of of, String meaning) {
        this.word = word;
        this.unit = unit;
        this.of = of;
        this.meaning = meaning;
    }

    /** The name in the configuration, such as {@code edges.live}. */
    public String word() {
        return word;
    }

    public Unit unit() {
        return unit;
    }

    public Of of() {
        return of;
    }

    /** Whether the value is known only from a load signal of another system. */
    public boolean needsSignal() {
        return unit == Unit.RATE;
    }

    /** Whether the value depends on the load of an origin, which may be unknown for long or for ever. */
    public boolean ofOriginLoad() {
        return needsSignal() || this == ORIGIN_PROJECTED_SHARE;
    }

    /** Whether the value is a share or a load, which steps change a little at a time. */
    public boolean changesInSteps() {
        return this == SHARE_OF
                || this == ORIGIN_SHARE
                || this == ORIGIN_PROJECTED_SHARE
                || this == ORIGIN_PROJECTED_RPS;
    }

    /** Description for the reference page. */
    public String meaning() {
        return meaning;
    }

    public static Optional<Fact> named(String word) {
        return Arrays.stream(values()).filter(fact -> fact.word.equals(word)).findFirst();
    }

    public static List<String> words() {
        return Arrays.stream(values()).map(Fact::word).toList();
    }
}

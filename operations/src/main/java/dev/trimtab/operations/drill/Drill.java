package dev.trimtab.operations.drill;

import static dev.trimtab.core.name.SentAs.Form.IF_PRESENT;
import static dev.trimtab.core.name.SentAs.Form.SECONDS;
import static dev.trimtab.core.name.SentAs.Form.STAR_IF_EMPTY;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SentAs;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.DrillTemplate;
import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** A drill: a planned test of a failover. */
@JsonPropertyOrder({"kind", "name", "cdn", "regions", "names", "namesInAll", "shareBp"})
public sealed interface Drill {
    /** The kinds, with the least risk first. */
    enum Kind {
        TABLETOP,
        ACCESS,
        SHADOW,
        CANARY_RECORD,
        STANDBY_WARM,
        LIVE_DRAIN,
        FULL_FAILOVER,
        ORIGIN_ONLY,
        /** Not a drill: the leader records it, and the API does not accept it. */
        REAL_FAILOVER;

        /** As operators write it, such as {@code live-drain}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** The kind that people request with this word. */
        public static Optional<Kind> named(String word) {
            return Arrays.stream(values())
                    .filter(kind -> kind != REAL_FAILOVER && kind.word().equals(word))
                    .findFirst();
        }
    }

    @SentAs("kind")
    Kind kind();

    /** The first of {@link #names}. */
    @SentAs("name")
    SteeredName name();

    default List<SteeredName> names() {
        return List.of(name());
    }

    @SentAs("cdn")
    CdnId cdn();

    /** Empty for all regions. */
    @SentAs(value = "regions", form = STAR_IF_EMPTY)
    SortedSet<RegionId> regions();

    default boolean covers(RegionId region) {
        return regions().isEmpty() || regions().contains(region);
    }

    /** Such as "edge-a of www.example.com.". */
    default String subject() {
        return cdn() + " of " + (names().size() == 1 ? name() : names().size() + " names");
    }

    /** A drill that moves real users for a while, and back. */
    sealed interface Live extends Drill {
        /** The limit for an operator's drain, too. */
        Duration MAX = DrillTemplate.Times.LONGEST;

        /** Each step is a write, and the change budget allows eighteen an hour. */
        int STEPS = 5;

        /** Time from the first step to the last one; zero moves all users at once. */
        @SentAs(value = "rampSeconds", form = SECONDS)
        Duration ramp();

        /** How long the users stay, once all providers have the last step. */
        @SentAs(value = "holdSeconds", form = SECONDS)
        Duration hold();

        /** Users return after this time at the latest. */
        @SentAs(value = "maxSeconds", form = SECONDS)
        Duration max();

        /** The share of {@link #cdn} after the last step. */
        default int shareBp() {
            return 0;
        }

        /** Whether the CDN loses all its users. Otherwise it gains some. */
        default boolean leavesCdn() {
            return shareBp() == 0;
        }

        default int steps() {
            return ramp().isZero() ? 1 : STEPS;
        }

        /** DNS changes of each name until the last step. */
        default int writes() {
            return steps();
        }

        private static void check(Duration ramp, Duration hold, Duration max) {
            if (ramp.isNegative() || hold.isNegative()) {
                throw new IllegalArgumentException("ramp and hold of a drill must not be negative");
            }
            if (max.compareTo(MAX) > 0) {
                throw new IllegalArgumentException("max of a drill must be at most " + MAX.toHours() + " h");
            }
            if (max.compareTo(ramp.plus(hold)) <= 0) {
                throw new IllegalArgumentException("max of a drill must be longer than ramp and hold together");
            }
        }
    }

    /** Moves the users of one name away from a healthy CDN, a fifth of them with each step. */
    record LiveDrain(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("regions") SortedSet<RegionId> regions,
            @JsonProperty("ramp") Duration ramp,
            @JsonProperty("hold") Duration hold,
            @JsonProperty("max") Duration max)
            implements Live {
        public LiveDrain {
            regions = copy(regions);
            Live.check(ramp, hold, max);
        }

        @Override
        public Kind kind() {
            return Kind.LIVE_DRAIN;
        }
    }

    /** Moves all names away from a healthy CDN, a fifth of the names with each step. */
    record FullFailover(
            @JsonProperty("names") List<SteeredName> names,
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("regions") SortedSet<RegionId> regions,
            @JsonProperty("ramp") Duration ramp,
            @JsonProperty("hold") Duration hold,
            @JsonProperty("max") Duration max)
            implements Live {
        /** For lists of runs. A single run has all names. */
        private static final int LISTED_NAMES_MAX = 1_000;

        public FullFailover {
            names = List.copyOf(names);
            regions = copy(regions);
            Live.check(ramp, hold, max);
            if (names.isEmpty()) {
                throw new IllegalArgumentException("a full failover needs a name");
            }
        }

        @Override
        public Kind kind() {
            return Kind.FULL_FAILOVER;
        }

        @Override
        public SteeredName name() {
            return names.getFirst();
        }

        @Override
        public int steps() {
            return Math.min(Live.super.steps(), names.size());
        }

        @Override
        public int writes() {
            return 1;
        }

        @SentAs("names")
        List<SteeredName> listedNames() {
            return names.stream().limit(LISTED_NAMES_MAX).toList();
        }

        @SentAs("namesInAll")
        int namesInAll() {
            return names.size();
        }
    }

    /** Sends a few users to a CDN that has fewer, or none. */
    record StandbyWarm(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("regions") SortedSet<RegionId> regions,
            @JsonProperty("shareBp") @SentAs("shareBp") int shareBp,
            @JsonProperty("ramp") Duration ramp,
            @JsonProperty("hold") Duration hold,
            @JsonProperty("max") Duration max)
            implements Live {
        public static final int SHARE_MIN_BP = 100 * DrillTemplate.MoveUsers.STANDBY_MIN_PERCENT;
        public static final int SHARE_MAX_BP = 100 * DrillTemplate.MoveUsers.STANDBY_MAX_PERCENT;

        public StandbyWarm {
            regions = copy(regions);
            Live.check(ramp, hold, max);
            if (shareBp < SHARE_MIN_BP || shareBp > SHARE_MAX_BP) {
                throw new IllegalArgumentException(
                        "the share of a standby must be " + DrillTemplate.MoveUsers.STANDBY_PERCENTS + " %");
            }
        }

        @Override
        public Kind kind() {
            return Kind.STANDBY_WARM;
        }
    }

    /** Sends users past all CDNs, straight to an origin. */
    record OriginOnly(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("regions") SortedSet<RegionId> regions,
            @JsonProperty("shareBp") @SentAs("shareBp") int shareBp,
            @JsonProperty("ramp") Duration ramp,
            @JsonProperty("hold") Duration hold,
            @JsonProperty("max") Duration max)
            implements Live {
        public OriginOnly {
            regions = copy(regions);
            Live.check(ramp, hold, max);
            if (shareBp < 1 || shareBp > Shares.WHOLE) {
                throw new IllegalArgumentException("the share of an origin must be above 0 and at most 100 %");
            }
        }

        @Override
        public Kind kind() {
            return Kind.ORIGIN_ONLY;
        }
    }

    /**
     * Simulates a fault in a copy of the engine; writes nothing.
     *
     * @param fault result of every simulated probe of the CDN
     * @param lasts duration of the fault in simulated time
     */
    record Shadow(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("regions") SortedSet<RegionId> regions,
            @JsonProperty("fault") @SentAs("fault") FailureClass fault,

            @JsonProperty("lasts") @SentAs(value = "lastsSeconds", form = SECONDS)
            Duration lasts)
            implements Drill {
        public static final Duration MAX = Duration.ofHours(DrillTemplate.InjectFault.LASTS_MAX_HOURS);

        public Shadow {
            regions = copy(regions);
            if (lasts.compareTo(Duration.ofSeconds(1)) < 0 || lasts.compareTo(MAX) > 0) {
                throw new IllegalArgumentException(
                        "a simulated fault must last between 1 s and " + MAX.toHours() + " h");
            }
        }

        @Override
        public Kind kind() {
            return Kind.SHADOW;
        }
    }

    /**
     * Lets the CDN fail in a copy of the engine as one did in a known incident; writes nothing.
     *
     * @param incident its name in the library
     */
    record Tabletop(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("regions") SortedSet<RegionId> regions,
            @JsonProperty("incident") @SentAs("incident") String incident)
            implements Drill {
        public Tabletop {
            regions = copy(regions);
        }

        @Override
        public Kind kind() {
            return Kind.TABLETOP;
        }
    }

    /**
     * Moves a canary record away from the CDN at every provider of the name. No user asks for that record. It tests
     * credentials, APIs and name servers, but not detection, resolvers or the other CDN.
     */
    record CanaryRecord(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("regions") SortedSet<RegionId> regions)
            implements Drill {
        public CanaryRecord {
            regions = copy(regions);
        }

        @Override
        public Kind kind() {
            return Kind.CANARY_RECORD;
        }
    }

    /**
     * Times how long the person on call needs to reach the API and try a drain, without changing anything.
     *
     * @param person the name of their token; empty for anybody
     */
    record Access(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("regions") SortedSet<RegionId> regions,

            @JsonProperty("person") @SentAs(value = "person", form = IF_PRESENT)
            Optional<String> person,

            @JsonProperty("within") @SentAs(value = "withinSeconds", form = SECONDS)
            Duration within)
            implements Drill {
        public Access {
            regions = copy(regions);
            if (!within.isPositive() || within.compareTo(Live.MAX) > 0) {
                throw new IllegalArgumentException("the time for an access drill must be 1 s to 24 h");
            }
        }

        @Override
        public Kind kind() {
            return Kind.ACCESS;
        }
    }

    /**
     * A real failure of a CDN, as the leader has recorded it. Its run has no effect on DNS.
     *
     * @param names the first ones that it hit
     * @param approvedBy who approved a plan that moved users away; empty when none needed that
     * @param interventions the ids of those that applied to its names meanwhile
     * @param configuration the digest of the last one in that time
     */
    record RealFailover(
            @JsonProperty("names") @SentAs("names") List<SteeredName> names,

            @JsonProperty("namesInAll") @SentAs("namesInAll")
            int namesInAll,

            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("regions") SortedSet<RegionId> regions,
            @JsonProperty("exposures") @SentAs("exposures") List<Exposure> exposures,

            @JsonProperty("approvedBy") @SentAs("approvedBy")
            List<String> approvedBy,

            @JsonProperty("interventions") @SentAs("interventions")
            List<String> interventions,

            @JsonProperty("configuration") @SentAs("configuration")
            String configuration)
            implements Drill {
        /** Begins the id of its run. */
        public static final String ID_PREFIX = "failover-";

        public RealFailover {
            names = List.copyOf(names);
            regions = copy(regions);
            exposures = List.copyOf(exposures);
            approvedBy = List.copyOf(approvedBy);
            interventions = List.copyOf(interventions);
            if (names.isEmpty()) {
                throw new IllegalArgumentException("a failover needs a name");
            }
        }

        @Override
        public Kind kind() {
            return Kind.REAL_FAILOVER;
        }

        @Override
        public SteeredName name() {
            return names.getFirst();
        }

        @Override
        public String subject() {
            return cdn + " of " + (namesInAll == 1 ? name() : namesInAll + " names");
        }

        /** Those of its interventions that have not ended. */
        public List<Intervention> inForce(List<Intervention> all, Instant now) {
            return all.stream()
                    .filter(one -> one.activeAt(now) && interventions.contains(one.id()))
                    .toList();
        }
    }

    private static SortedSet<RegionId> copy(SortedSet<RegionId> regions) {
        return Collections.unmodifiableSortedSet(new TreeSet<>(regions));
    }
}

package dev.trimtab.core.intervention;

import static dev.trimtab.core.name.SentAs.Form.STAR_IF_EMPTY;
import static dev.trimtab.core.name.SentAs.Form.UNWRAPPED;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SentAs;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A temporary instruction of an operator. It always has an actor, a reason and an end, and never edits the
 * configuration.
 */
@JsonPropertyOrder({"id", "kind"})
public sealed interface Intervention {
    /** Unique. */
    @SentAs("id")
    String id();

    @SentAs(value = "claim", form = UNWRAPPED)
    Claim claim();

    /** Whether it applies to a name. */
    boolean concerns(SteeredName name);

    /** The id of the drill run that it belongs to; empty for an operator's. Its id and its reason both name that run. */
    default Optional<String> drillRun() {
        String[] words = claim().reason().split("[ :,]", 3);
        boolean drill = words.length == 3
                && words[0].equals("drill")
                && words[1].startsWith("drill-")
                && (id() + "-").startsWith(words[1] + "-");
        return drill ? Optional.of(words[1]) : Optional.empty();
    }

    /** Whether it changes shares. Of the freezes, only one that first sets the configured weights does. */
    default boolean changesShares() {
        return !(this instanceof Freeze freeze) || freeze.scope() == Freeze.Scope.WEIGHTS;
    }

    /** For example "west is drained by anna until 2026-01-31T10:00:00Z: maintenance". */
    default String sentence() {
        String what = switch (this) {
            case Drain drain ->
                drain.cdn() + (drain.lastResort() ? " is drained except as a last resort" : " is drained");
            case Pin pin -> "pinned to " + pin.shares();
            case Freeze freeze ->
                switch (freeze.scope()) {
                    case WRITES -> "released, nothing is written,";
                    case WEIGHTS -> "released with the configured weights, nothing else is written,";
                    case EVERYTHING, RETURNS, DRILLS ->
                        "frozen (" + freeze.scope().name().toLowerCase(Locale.ROOT) + ")";
                };
        };
        // A release lasts until somebody resumes the name; its end is only a technical limit.
        String until = this instanceof Freeze freeze && freeze.stopsWrites()
                ? ""
                : " until " + claim().until().truncatedTo(ChronoUnit.SECONDS);
        return what + " by " + claim().actor() + until + ": " + claim().reason();
    }

    /** A copy that ends at {@code now}, or 1 ms after its start if that is later. */
    default Intervention endedAt(Instant now) {
        Claim old = claim();
        Instant until = now.isAfter(old.since()) ? now : old.since().plusMillis(1);
        return with(new Claim(old.actor(), old.reason(), old.since(), until, old.overridesRules(), true));
    }

    /** A copy that lasts until {@code until}, or as long as before if that is later. */
    default Intervention extendedTo(Instant until) {
        Claim old = claim();
        return until.isAfter(old.until())
                ? with(new Claim(old.actor(), old.reason(), old.since(), until, old.overridesRules(), old.ended()))
                : this;
    }

    /** A copy that applies to one of its names, in one region only. */
    default Intervention in(SteeredName name, RegionId region) {
        return switch (this) {
            case Drain drain ->
                new Drain(
                        drain.id,
                        drain.cdn,
                        new TreeSet<>(Set.of(name)),
                        new TreeSet<>(Set.of(region)),
                        drain.lastResort,
                        drain.claim);
            case Pin pin -> new Pin(pin.id, pin.name, Optional.of(region), pin.shares, pin.claim);
            case Freeze freeze -> freeze;
        };
    }

    private Intervention with(Claim claim) {
        return switch (this) {
            case Drain drain -> new Drain(drain.id, drain.cdn, drain.names, drain.regions, drain.lastResort, claim);
            case Pin pin -> new Pin(pin.id, pin.name, pin.region, pin.shares, claim);
            case Freeze freeze -> new Freeze(freeze.id, freeze.name, freeze.scope, claim);
        };
    }

    /**
     * Whether it is in force. It starts when a controller acknowledges it and stops when an operator ends it,
     * independent of clock differences between controllers. Only its scheduled end depends on our own clock.
     */
    default boolean activeAt(Instant now) {
        return !claim().ended() && now.isBefore(claim().until());
    }

    /**
     * Who requested it, why, and until when.
     *
     * @param since by the clock of the controller that accepted it
     * @param overridesRules names of safety rules that the operator overrides
     * @param ended whether an operator ended it, at {@code until} by the clock of the controller that did
     */
    record Claim(
            @JsonProperty("actor") @SentAs("actor") String actor,
            @JsonProperty("reason") @SentAs("reason") String reason,
            @JsonProperty("since") @SentAs("since") Instant since,
            @JsonProperty("until") @SentAs("until") Instant until,

            @JsonProperty("overridesRules") @SentAs("overrideRules")
            SortedSet<String> overridesRules,

            @JsonProperty("ended") boolean ended) {
        /** A claim that no operator has ended. */
        public Claim(String actor, String reason, Instant since, Instant until, SortedSet<String> overridesRules) {
            this(actor, reason, since, until, overridesRules, false);
        }

        public Claim {
            overridesRules = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(overridesRules));
            if (actor.isBlank() || reason.isBlank()) {
                throw new IllegalArgumentException("an intervention needs an actor and a reason");
            }
            if (!until.isAfter(since)) {
                throw new IllegalArgumentException(
                        "an intervention must end after it begins: " + since + " to " + until);
            }
        }
    }

    /**
     * Moves all users away from a CDN.
     *
     * @param names empty for every name that has the CDN
     * @param regions empty for every region
     * @param lastResort whether users may go there when every other target became unhealthy after the drain began
     */
    record Drain(
            @JsonProperty("id") String id,
            @JsonProperty("cdn") @SentAs("cdn") CdnId cdn,

            @JsonProperty("names") @SentAs(value = "names", form = STAR_IF_EMPTY)
            SortedSet<SteeredName> names,

            @JsonProperty("regions") @SentAs(value = "regions", form = STAR_IF_EMPTY)
            SortedSet<RegionId> regions,

            @JsonProperty("lastResort") @SentAs("lastResort")
            boolean lastResort,

            @JsonProperty("claim") Claim claim)
            implements Intervention {
        /** The name of the safety rule that keeps a working edge in every region. */
        public static final String LIVE_EDGE = "live-edge";

        /** A drain without last resort: the CDN gets no users even when all other targets fail. */
        public Drain(String id, CdnId cdn, SortedSet<SteeredName> names, SortedSet<RegionId> regions, Claim claim) {
            this(id, cdn, names, regions, false, claim);
        }

        public Drain {
            names = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(names));
            regions = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(regions));
        }

        @Override
        public boolean concerns(SteeredName name) {
            return names.isEmpty() || names.contains(name);
        }

        /** Whether the operator accepts that no other edge is known to work. */
        public boolean overridesLiveEdge() {
            return claim.overridesRules().contains(LIVE_EDGE);
        }

        public boolean covers(SteeredName name, RegionId region, CdnId other) {
            return concerns(name) && cdn.equals(other) && (regions.isEmpty() || regions.contains(region));
        }
    }

    /** Sets exactly these shares. */
    record Pin(
            @JsonProperty("id") String id,
            @JsonProperty("name") @SentAs("name") SteeredName name,

            @JsonProperty("region") @SentAs(value = "region", form = STAR_IF_EMPTY)
            Optional<RegionId> region,

            @JsonProperty("sharesBp") @SentAs("shares") Shares shares,
            @JsonProperty("claim") Claim claim)
            implements Intervention {
        @Override
        public boolean concerns(SteeredName other) {
            return name.equals(other);
        }

        public boolean covers(SteeredName other, RegionId where) {
            return name.equals(other) && region.map(where::equals).orElse(true);
        }
    }

    /**
     * Blocks automatic changes: they are decided but not written.
     *
     * @param name empty for every name
     */
    record Freeze(
            @JsonProperty("id") String id,

            @JsonProperty("name") @SentAs(value = "name", form = STAR_IF_EMPTY)
            Optional<SteeredName> name,

            @JsonProperty("scope") @SentAs("scope") Scope scope,
            @JsonProperty("claim") Claim claim)
            implements Intervention {
        /** What a freeze blocks. */
        public enum Scope {
            /** Automatic changes. Drains and pins are still written; {@link #WRITES} stops those, too. */
            EVERYTHING,
            /** Returns and rebalancing; failovers are still written. */
            RETURNS,
            /** Drills: none begins, and a running one ends. Everything else is still written. */
            DRILLS,
            /** Every write, also of drains, pins and corrections: a person manages the records now. */
            WRITES,
            /** The configured weights are written within {@link #WEIGHTS_WITHIN}; after that as {@link #WRITES}. */
            WEIGHTS
        }

        /** The id of the freeze that a controller assumes while it cannot read the store. No operator can end it. */
        public static final String STORE_UNREAD = "freeze-store-unread";

        /** Time to write the configured weights before a name is released. */
        public static final Duration WEIGHTS_WITHIN = Duration.ofSeconds(5);

        /** The controllers' clocks differ by less than this. */
        private static final Duration CLOCKS_APART_MAX = Duration.ofMinutes(1);

        /** Whether it releases names, so that people manage their records. */
        public boolean stopsWrites() {
            return scope == Scope.WRITES || scope == Scope.WEIGHTS;
        }

        /** The same freeze as it works at {@code now}. */
        Freeze at(Instant now) {
            return scope == Scope.WEIGHTS
                            && ClockSkewGuard.over(claim.since().plus(WEIGHTS_WITHIN), CLOCKS_APART_MAX, now)
                    ? new Freeze(id, name, Scope.WRITES, claim)
                    : this;
        }

        @Override
        public boolean concerns(SteeredName other) {
            return name.map(other::equals).orElse(true);
        }
    }

    @SentAs("kind")
    default String kind() {
        return switch (this) {
            case Drain drain -> "drain";
            case Pin pin -> "pin";
            case Freeze freeze -> "freeze";
        };
    }
}

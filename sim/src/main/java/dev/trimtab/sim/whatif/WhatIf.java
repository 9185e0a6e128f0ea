package dev.trimtab.sim.whatif;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.operations.drill.DrillResults;
import dev.trimtab.sim.world.SimProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Calculates the effect of every single failure, from a configuration alone. Each one is a {@link WhatIfRun}:
 * first everything is healthy, then one component fails. It has no measurements, no load signals and no interventions.
 */
public final class WhatIf {
    /** Shares by region: before the failure, after the first decision, and after the last change. */
    public record Course(
            @JsonProperty("before") SortedMap<RegionId, Shares> before,
            @JsonProperty("atOnce") SortedMap<RegionId, Shares> atOnce,
            @JsonProperty("settled") SortedMap<RegionId, Shares> settled) {}

    /** A failure of one component. */
    @JsonPropertyOrder({"kind"})
    public sealed interface Failure {
        /** A CDN fails, everywhere or for the users of one region. */
        record OfCdn(
                @JsonProperty("cdn") CdnId cdn,
                @JsonProperty("region") Optional<RegionId> region) implements Failure {
            @Override
            public String toString() {
                return cdn + region.map(it -> " in " + it).orElse("");
            }
        }

        /** The origin behind every CDN fails. */
        record OfOrigin() implements Failure {
            @Override
            public String toString() {
                return "the origin behind every CDN";
            }
        }

        /** The API of a DNS provider fails. */
        record OfProvider(@JsonProperty("provider") ProviderId provider) implements Failure {
            @Override
            public String toString() {
                return "provider " + provider;
            }
        }

        /** Whether requests to this CDN fail for the users of a region. */
        default boolean hits(CdnId target, RegionId from) {
            return switch (this) {
                case OfCdn(CdnId cdn, Optional<RegionId> region) ->
                    cdn.equals(target) && region.map(from::equals).orElse(true);
                case OfOrigin origin -> true;
                case OfProvider provider -> false;
            };
        }

        @JsonProperty("kind")
        default String kind() {
            return switch (this) {
                case OfCdn cdn -> "cdn";
                case OfOrigin origin -> "origin";
                case OfProvider provider -> "provider";
            };
        }
    }

    /**
     * The effect of one failure on a name.
     *
     * @param course shares by region, from before the failure to after it
     * @param heldBy the safety rule that blocked the plan when the failure began; empty when none did
     * @param settledAfter when the shares stopped changing, or after {@link #whenMoved} when resolvers had followed them
     * @param restoredAfter time from the end of the failure until the shares were as before; empty when this took more
     *     than a day or needs an operator
     * @param notes further remarks
     */
    public record Row(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("failure") Failure failure,
            @JsonUnwrapped Course course,
            Optional<RuleResult> heldBy,
            @JsonProperty("settledAfterSeconds") Optional<Duration> settledAfter,
            @JsonProperty("restoredAfterSeconds") Optional<Duration> restoredAfter,
            @JsonProperty("notes") List<String> notes) {
        /**
         * A copy that waits for resolvers; the same row when the failure moves no users.
         *
         * @param followed time that resolvers need after the last change; empty when it is unknown
         * @param source where that time is from
         */
        public Row whenMoved(Optional<Duration> followed, String source) {
            if (course.atOnce().equals(course.before()) && course.settled().equals(course.before())) {
                return this;
            }
            Optional<Duration> moved = followed.map(settledAfter.orElse(Duration.ZERO)::plus);
            String note = moved.map(after -> "users have moved after " + DrillResults.text(after) + "; ")
                            .orElse("")
                    + source;
            List<String> more = Stream.concat(notes.stream(), Stream.of(note)).toList();
            return new Row(name, failure, course, heldBy, moved.or(() -> settledAfter), restoredAfter, more);
        }

        @JsonProperty("ruling")
        RuleResult.Ruling ruling() {
            return RuleResult.Ruling.of(heldBy);
        }
    }

    private final Spec spec;
    private final Function<ProviderId, Capabilities> capabilities;
    private final Instant start;
    private final Map<List<Object>, List<Row>> known = new HashMap<>();

    /**
     * @param capabilities of each provider; empty for a provider that this build does not know, which is assumed to
     *     support everything
     * @param start start of the simulated time, for dates in the configuration
     */
    public WhatIf(Spec spec, Function<ProviderId, Optional<Capabilities>> capabilities, Instant start) {
        this.spec = spec;
        this.capabilities = provider -> capabilities.apply(provider).orElse(SimProvider.REGIONAL);
        this.start = start;
    }

    /** Every name under every single failure, in order of names. */
    public List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        for (NameSpec name : spec.names().values()) {
            List<RegionId> regions = Capabilities.commonRegions(
                    name, name.providers().stream().map(capabilities).toList());
            for (Row same : known.computeIfAbsent(settings(name), first -> calculated(name, regions))) {
                rows.add(new Row(
                        name.name(),
                        same.failure,
                        same.course,
                        same.heldBy,
                        same.settledAfter,
                        same.restoredAfter,
                        same.notes));
            }
        }
        return rows;
    }

    /** Everything that the result depends on. Names with equal settings are calculated once. */
    private static List<Object> settings(NameSpec name) {
        return List.of(
                name.targets().stream()
                        .map(target -> List.of(target.cdn(), target.weights()))
                        .toList(),
                name.fallbackOrder(),
                name.regions(),
                name.providers(),
                name.ttl(),
                name.quorum(),
                name.detect(),
                name.failback(),
                name.limits(),
                name.notSteeredBecause());
    }

    private List<Row> calculated(NameSpec name, List<RegionId> regions) {
        WhatIfRun healthy = new WhatIfRun(spec, name, regions, capabilities, start);
        healthy.start();
        return failures(name, regions).parallelStream()
                .map(failure -> {
                    WhatIfRun run = new WhatIfRun(spec, name, regions, capabilities, healthy.now());
                    run.resume(healthy.seen());
                    return row(name, regions, failure, run);
                })
                .toList();
    }

    private Row row(NameSpec name, List<RegionId> regions, Failure failure, WhatIfRun run) {
        SortedMap<RegionId, Shares> before = run.shares();
        Instant failedAt = run.now();
        Decision first = run.fail(failure);
        Instant decidedAt = run.now();
        SortedMap<RegionId, Shares> atOnce = run.shares();
        run.settle();
        Optional<Duration> settledAfter = run.changedSince(failedAt)
                .map(at -> at.isAfter(decidedAt) ? Duration.between(decidedAt, at) : Duration.ZERO);
        Course course = new Course(before, atOnce, run.shares());
        List<String> notes = notes(name, regions, failure, course);
        if (first.keeps() && !first.failingWithUsers().isEmpty()) {
            notes.add(first.because());
        }
        return new Row(name.name(), failure, course, first.heldBy(), settledAfter, run.restore(before), notes);
    }

    /** Sorry pages have no verdict, so their failure changes nothing. */
    private List<Failure> failures(NameSpec name, List<RegionId> regions) {
        List<Failure> failures = new ArrayList<>();
        for (TargetSpec target : name.targets()) {
            if (spec.cdn(target.cdn()).kind() == CdnKind.STATIC) {
                continue;
            }
            failures.add(new Failure.OfCdn(target.cdn(), Optional.empty()));
            if (regions.size() > 1) {
                regions.forEach(region -> failures.add(new Failure.OfCdn(target.cdn(), Optional.of(region))));
            }
        }
        failures.add(new Failure.OfOrigin());
        name.providers().forEach(provider -> failures.add(new Failure.OfProvider(provider)));
        return failures;
    }

    private List<String> notes(NameSpec name, List<RegionId> regions, Failure failure, Course course) {
        List<String> notes = new ArrayList<>();
        if (!name.steered()) {
            notes.add("not steered: " + name.notSteeredBecause());
        }
        if (failure instanceof Failure.OfProvider) {
            int others = name.providers().size() - 1;
            notes.add(
                    others == 0
                            ? "the only provider: DNS cannot be changed until it works again"
                            : "changes reach " + others + " of " + (others + 1)
                                    + " providers; until it works again, some resolvers keep the old answer");
        } else if (regions.size() == 1 && name.regions().size() > 1) {
            notes.add("the providers do not support regions: a fault in one region moves all users or none");
        }
        if (failure instanceof Failure.OfCdn failed && spec.cdn(failed.cdn()).kind() == CdnKind.EDGE) {
            name.targets().stream()
                    .map(TargetSpec::cdn)
                    .filter(cdn -> !cdn.equals(failed.cdn()))
                    .map(spec::cdn)
                    .filter(cdn -> !cdn.knownGaps().isEmpty())
                    .forEach(cdn -> notes.add(cdn.id() + " lacks: " + String.join(", ", cdn.knownGaps())));
        }
        for (TargetSpec target : name.targets()) {
            CdnSpec cdn = spec.cdn(target.cdn());
            boolean used = Stream.of(course.atOnce(), course.settled())
                    .flatMap(shares -> shares.values().stream())
                    .anyMatch(shares -> shares.of(cdn.id()) > 0);
            if (cdn.gated() && used) {
                notes.add(cdn.id()
                        + " is behind a gate: it gets this share after the gate has opened and probes succeed");
            }
            cdn.veto().ifPresent(reason -> notes.add(cdn.id() + " gets no users (veto): " + reason));
            if (cdn.rates().declared() && LoadSignals.NONE.totalRpsOf(cdn).isEmpty()) {
                notes.add(cdn.id() + ": its limit in requests per second is not checked, the demand is unknown");
            }
        }
        return notes;
    }
}

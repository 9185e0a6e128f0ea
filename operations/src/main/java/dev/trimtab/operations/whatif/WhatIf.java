package dev.trimtab.operations.whatif;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.control.NameState;
import dev.trimtab.core.control.Reconciler;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.safety.SafetyContext;
import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.operations.drill.DrillResults;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Calculates the effect of every single failure, from a configuration alone. It uses the real planner and safety rules:
 * first everything is healthy, then one component fails. It has no measurements, no load signals and no interventions.
 */
public final class WhatIf {
    private static final Duration STEP = Duration.ofMinutes(1);

    /**
     * Shares count as settled after this time without a change. Caches count as warm after half an hour, and a limit
     * may then allow more.
     */
    private static final Duration QUIET = Duration.ofMinutes(35);

    private static final Duration FAILING_MAX = Duration.ofHours(6);
    private static final Duration RETURNING_MAX = Duration.ofHours(24);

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

    /** Everything that the result depends on. Names with equal values are calculated once. */
    private record Key(
            List<TargetSpec> targets,
            List<CdnId> fallbackOrder,
            List<RegionId> regions,
            ShareDivision division,
            List<Object> policies) {}

    private final Spec spec;
    private final Function<ProviderId, Optional<Capabilities>> capabilities;
    private final Instant start;
    private final Map<Key, List<Row>> known = new HashMap<>();

    /**
     * @param capabilities of each provider; empty for a provider that this build does not know, which is assumed to
     *     support everything
     * @param start start of the simulated time, for dates in the configuration
     */
    public WhatIf(Spec spec, Function<ProviderId, Optional<Capabilities>> capabilities, Instant start) {
        this.spec = spec;
        this.capabilities = capabilities;
        this.start = start;
    }

    /** Every name under every single failure, in order of names. */
    public List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        for (NameSpec name : spec.names().values()) {
            List<Capabilities> can = capabilities(name);
            List<RegionId> regions =
                    can.isEmpty() ? withDefault(name.regions()) : Capabilities.commonRegions(name, can);
            ShareDivision division = Capabilities.commonDivision(can);
            Key key = new Key(
                    name.targets(),
                    name.fallbackOrder(),
                    regions,
                    division,
                    List.of(name.failback(), name.limits(), name.providers(), name.steered(), name.regions()));
            for (Row same : known.computeIfAbsent(key, first -> calculated(name, regions, division))) {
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

    private List<Row> calculated(NameSpec name, List<RegionId> regions, ShareDivision division) {
        NameCopy copy = NameCopy.automatic(spec, name, regions, division);
        Run healthy = new Run(copy, NameState.NONE, start);
        healthy.settle(UnaryOperator.identity());
        return failures(name, regions).stream()
                .map(failure -> new Run(copy, healthy.state, healthy.now.plus(SafetyReview.HOUR)).row(name, failure))
                .toList();
    }

    /** One name before, or during and after one failure, in steps of one minute. */
    private final class Run {
        private final NameCopy copy;
        private Instant now;
        private NameState state;

        Run(NameCopy copy, NameState state, Instant now) {
            this.copy = copy;
            this.state = state;
            this.now = now;
        }

        Row row(NameSpec name, Failure failure) {
            UnaryOperator<Verdict> failing = verdict -> during(failure, verdict);
            SortedMap<RegionId, Shares> before = shares();
            Instant failedAt = now;
            Decision first = decide(failing);
            SortedMap<RegionId, Shares> atOnce = shares();
            settle(failing);
            Optional<Duration> settledAfter = state.memory()
                    .publication()
                    .map(Publication::at)
                    .filter(at -> !at.isBefore(failedAt))
                    .map(at -> Duration.between(failedAt, at));
            Course course = new Course(before, atOnce, shares());
            List<String> notes = notes(name, copy.regions(), failure, course);
            if (first.keeps() && !first.failingWithUsers().isEmpty()) {
                notes.add(first.because());
            }
            return new Row(name.name(), failure, course, first.heldBy(), settledAfter, restore(before), notes);
        }

        private Verdict during(Failure failure, Verdict healthy) {
            return switch (failure) {
                case Failure.OfCdn(CdnId cdn, Optional<RegionId> region) ->
                    cdn.equals(healthy.target().cdn())
                                    && region.map(healthy.region()::equals).orElse(true)
                            ? failing(healthy, spec.cdn(cdn).kind())
                            : healthy;
                case Failure.OfOrigin origin -> failing(healthy, CdnKind.ORIGIN);
                case Failure.OfProvider provider -> healthy;
            };
        }

        private Verdict failing(Verdict healthy, CdnKind fault) {
            return NameCopy.failing(spec, healthy, fault, Optional.empty(), healthy.reason(), now);
        }

        private void settle(UnaryOperator<Verdict> health) {
            Instant end = now.plus(FAILING_MAX);
            Instant quietSince = now;
            while (now.isBefore(end) && now.isBefore(quietSince.plus(QUIET))) {
                if (decide(health).writes()) {
                    quietSince = now;
                }
                now = now.plus(STEP);
            }
        }

        private Optional<Duration> restore(SortedMap<RegionId, Shares> before) {
            Instant mended = now;
            while (!shares().equals(before)) {
                if (now.isAfter(mended.plus(RETURNING_MAX))) {
                    return Optional.empty();
                }
                decide(UnaryOperator.identity(), mended);
                now = now.plus(STEP);
            }
            return Optional.of(Duration.between(mended, now));
        }

        private SortedMap<RegionId, Shares> shares() {
            return state.current().map(Plan::shares).orElseGet(TreeMap::new);
        }

        /** @param health what becomes of the verdict on a healthy target */
        private Decision decide(UnaryOperator<Verdict> health) {
            return decide(health, now);
        }

        private Decision decide(UnaryOperator<Verdict> health, Instant healthySince) {
            SafetyContext context =
                    SafetyContext.of(LoadSignals.NONE, RecentFailovers.ALONE, new TreeSet<>(), Optional.of(now));
            Reconciler.Result result =
                    copy.step(state, copy.assumed(health, healthySince), Interventions.NONE, context, now);
            state = result.state();
            return result.decision();
        }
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

    private List<Capabilities> capabilities(NameSpec name) {
        return name.providers().stream()
                .flatMap(provider -> capabilities.apply(provider).stream())
                .toList();
    }

    private static List<RegionId> withDefault(List<RegionId> regions) {
        List<RegionId> all = new ArrayList<>(regions);
        if (!all.contains(RegionId.DEFAULT)) {
            all.add(RegionId.DEFAULT);
        }
        return all;
    }
}

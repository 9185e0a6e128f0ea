package dev.trimtab.sim.whatif;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.safety.RuleResult;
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
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Calculates the effect of every single failure, from a configuration alone. It uses the real planner and safety rules:
 * first everything is healthy, then one component fails. It has no measurements, no load signals and no interventions.
 */
public final class WhatIf {
    /** A failure of one component. */
    public sealed interface Failure {
        /** A CDN fails, everywhere or for the users of one region. */
        record OfCdn(CdnId cdn, Optional<RegionId> region) implements Failure {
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
        record OfProvider(ProviderId provider) implements Failure {
            @Override
            public String toString() {
                return "provider " + provider;
            }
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
            SteeredName name,
            Failure failure,
            WhatIfSimulation.Course course,
            Optional<RuleResult> heldBy,
            Optional<Duration> settledAfter,
            Optional<Duration> restoredAfter,
            List<String> notes) {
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
    }

    /** Everything that the result depends on. Names with equal values are calculated once. */
    private record Key(
            List<TargetSpec> targets,
            List<CdnId> fallbackOrder,
            List<RegionId> regions,
            ShareDivision division,
            List<Object> policies,
            Failure failure) {}

    private final Spec spec;
    private final Function<ProviderId, Optional<Capabilities>> capabilities;
    private final Instant start;
    private final Map<Key, Row> known = new HashMap<>();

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
            for (Failure failure : failures(name, regions)) {
                rows.add(row(name, regions, division, failure));
            }
        }
        return rows;
    }

    private Row row(NameSpec name, List<RegionId> regions, ShareDivision division, Failure failure) {
        Key key = new Key(
                name.targets(),
                name.fallbackOrder(),
                regions,
                division,
                List.of(name.failback(), name.limits(), name.providers(), name.steered(), name.regions()),
                failure);
        Row same = known.computeIfAbsent(key, it -> calculated(name, regions, division, failure));
        return new Row(
                name.name(),
                failure,
                same.course(),
                same.heldBy(),
                same.settledAfter(),
                same.restoredAfter(),
                same.notes());
    }

    private Row calculated(NameSpec name, List<RegionId> regions, ShareDivision division, Failure failure) {
        WhatIfSimulation course = new WhatIfSimulation(spec, name, regions, division, failure, start);
        WhatIfSimulation.Course calculated = course.run();
        List<String> notes = new ArrayList<>(notes(name, regions, failure, calculated));
        course.stays().ifPresent(notes::add);
        return new Row(
                name.name(),
                failure,
                calculated,
                course.heldBy(),
                course.settledAfter(),
                course.restoredAfter(),
                notes);
    }

    /** Sorry pages are not probed, so their failure changes nothing. */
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

    private List<String> notes(NameSpec name, List<RegionId> regions, Failure failure, WhatIfSimulation.Course course) {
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

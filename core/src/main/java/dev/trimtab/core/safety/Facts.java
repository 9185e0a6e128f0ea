package dev.trimtab.core.safety;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Fact;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Calculates the values of {@link Fact}s. */
final class Facts {
    /** The value of a fact for one plan of one name. */
    sealed interface Value {
        /** In the unit of the fact; from the lowest to the highest value when regions differ. */
        record Range(long low, long high) implements Value {}

        /** The value is unknown. */
        record NotKnown(String why) implements Value {}

        static Value of(long value) {
            return new Range(value, value);
        }
    }

    private final SafetyReview.Input input;

    Facts(SafetyReview.Input input) {
        this.input = input;
    }

    Value of(Fact fact, Optional<CdnId> cdn) {
        return switch (fact) {
            case EDGES_LIVE -> overRegions(region -> TargetRules.liveEdges(input, region, input.wanted()));
            case TARGETS_HEALTHY -> verdicts(verdict -> verdict.state() == Verdict.State.HEALTHY);
            case TARGETS_UNKNOWN -> verdicts(verdict -> verdict.state() == Verdict.State.UNKNOWN);
            case NETWORKS_REPORTING -> networksReporting();
            case TELEMETRY_AGE -> telemetryAge();
            case SHARE_OF ->
                overRegions(region ->
                        cdn.map(of -> input.wanted().in(region).of(of)).orElse(0));
            case SHARE_MOVED -> overRegions(input::moved);
            case CHANGES_LAST_HOUR -> Value.of(input.changesWithinHour().size());
            case NAMES_CHANGING -> Value.of(namesChanging());
            case ORIGIN_SHARE ->
                overRegions(region -> input.targets(CdnKind.ORIGIN)
                        .mapToLong(input.wanted().in(region)::of)
                        .sum());
            case ORIGIN_PROJECTED_SHARE -> projected();
            case ORIGIN_RPS -> originRps();
            case ORIGIN_PROJECTED_RPS -> projectedRps();
            case LEVERS_LOST -> Value.of(input.unwritableProviders().size());
            case TARGETS_OUT ->
                overRegions(region -> input.name().targets().stream()
                        .filter(target -> target.weight(region) > 0)
                        .filter(target -> input.wanted().in(region).of(target.cdn()) == 0)
                        .count());
        };
    }

    private Value overRegions(ToLongFunction<RegionId> number) {
        LongSummaryStatistics all =
                input.wanted().shares().keySet().stream().mapToLong(number).summaryStatistics();
        return new Value.Range(all.getMin(), all.getMax());
    }

    private Value verdicts(Predicate<Verdict> which) {
        return overRegions(
                region -> input.verdicts(region).values().stream().filter(which).count());
    }

    private Value networksReporting() {
        return overRegions(region -> input.name().targets().stream()
                .filter(target ->
                        input.wanted().in(region).of(target.cdn()) > 0 || input.before(region, target.cdn()) > 0)
                .mapToLong(target -> input.verdict(region, target.cdn())
                        .map(Verdict::reporting)
                        .orElse(0))
                .min()
                .orElse(0));
    }

    private int namesChanging() {
        TreeSet<SteeredName> names = new TreeSet<>();
        names.add(input.name().name());
        input.name()
                .targets()
                .forEach(target -> names.addAll(input.context()
                        .recentFailovers()
                        .changed()
                        .apply(target.cdn())
                        .keySet()));
        return names.size();
    }

    private Value telemetryAge() {
        return input.context()
                .evidenceAt()
                .map(at -> Value.of(Math.max(0, Duration.between(at, input.at()).toMillis())))
                .orElseGet(() ->
                        new Value.NotKnown("fewer than " + input.name().quorum().reporting() + " networks report"));
    }

    private Value projected() {
        SortedSet<CdnId> unknown = new TreeSet<>(input.situation().limits().unknownCaches());
        // The signal of a CDN without users has no data, and none is needed.
        unknown.removeIf(cdn -> input.context().signals().of(cdn).hitRatio() instanceof Reading.Unknown
                && input.wanted().shares().values().stream().allMatch(shares -> shares.of(cdn) == 0));
        if (!unknown.isEmpty()) {
            return new Value.NotKnown(
                    "the cache hit ratio of " + unknown + " is unknown: configure `cache` or provide a load signal");
        }
        return originLoad(input.wanted())
                .<Value>map(Value::of)
                .orElseGet(() -> new Value.NotKnown("no target of the name is an origin with a capacity limit"));
    }

    /** The highest load of an origin under a plan, in basis points of the demand that capacities are declared for. */
    private Optional<Integer> originLoad(Plan plan) {
        return input.situation().limits().ofOrigins().stream()
                .map(limit -> (int) Math.round(limit.load(plan)))
                .max(Integer::compare);
    }

    private Value originRps() {
        LoadSignals signals = input.context().signals();
        List<CdnId> origins = input.targets(CdnKind.ORIGIN).toList();
        // With several, cache misses cannot be assigned to one of them.
        if (origins.size() != 1) {
            return new Value.NotKnown("the name does not have exactly one origin among its targets");
        }
        if (signals.of(origins.getFirst()).requests() instanceof Reading.Unknown unknown) {
            return new Value.NotKnown("the signal of " + origins.getFirst() + " has no value: " + unknown.why());
        }
        Double rps = signals.originRps().get(origins.getFirst());
        return rps == null
                ? new Value.NotKnown("no load signal reports the requests per second of " + origins.getFirst())
                : Value.of(Math.round(rps));
    }

    /** Scales the present load of the origin by the projected load of the new plan over that of the published plan. */
    private Value projectedRps() {
        Value present = originRps();
        Value planned = projected();
        if (!(present instanceof Value.Range now) || !(planned instanceof Value.Range after)) {
            return present instanceof Value.NotKnown ? present : planned;
        }
        int before = input.current().flatMap(this::originLoad).orElse(0);
        return before == 0
                ? new Value.NotKnown("no published plan explains the present load of the origin")
                : Value.of(Math.round((double) now.high() * after.high() / before));
    }
}

package dev.trimtab.core.safety;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Fact;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Calculates the values of {@link Fact}s for a plan in one region. */
final class Facts {
    sealed interface Value {
        /** In the unit of the fact. */
        record Known(long number) implements Value {}

        record NotKnown(String why) implements Value {}

        static Value of(long number) {
            return new Known(number);
        }
    }

    private final SafetyReview.Input input;
    private final Plan plan;
    private final RegionId region;

    Facts(SafetyReview.Input input, Plan plan, RegionId region) {
        this.input = input;
        this.plan = plan;
        this.region = region;
    }

    Value of(Fact fact, Optional<CdnId> cdn) {
        Shares shares = plan.in(region);
        return switch (fact) {
            case EDGES_LIVE -> Value.of(TargetRules.liveEdges(input, region, plan));
            case TARGETS_HEALTHY -> targets(Verdict.State.HEALTHY);
            case TARGETS_UNKNOWN -> targets(Verdict.State.UNKNOWN);
            case NETWORKS_REPORTING -> Value.of(networksReporting());
            case TELEMETRY_AGE -> telemetryAge();
            case SHARE_OF -> Value.of(shares.of(cdn.orElseThrow()));
            case SHARE_MOVED -> Value.of(input.moved(region));
            case CHANGES_LAST_HOUR -> Value.of(input.changesWithinHour().size());
            case NAMES_CHANGING -> Value.of(namesChanging());
            case ORIGIN_SHARE ->
                Value.of(input.targets(CdnKind.ORIGIN).mapToLong(shares::of).sum());
            case ORIGIN_PROJECTED_SHARE -> projected();
            case ORIGIN_RPS -> originRps();
            case ORIGIN_PROJECTED_RPS -> projectedRps();
            case UNWRITABLE_PROVIDERS -> Value.of(input.unwritableProviders().size());
            case TARGETS_OUT ->
                Value.of(input.name().targets().stream()
                        .filter(target -> target.weight(region) > 0 && shares.of(target.cdn()) == 0)
                        .count());
        };
    }

    private Value targets(Verdict.State state) {
        return Value.of(input.situation()
                .probedVerdicts(region)
                .filter(verdict -> verdict.state() == state)
                .count());
    }

    private int networksReporting() {
        return input.situation()
                .probedVerdicts(region)
                .filter(verdict -> hasUsers(verdict.target().cdn()))
                .mapToInt(Verdict::reporting)
                .min()
                // All users are on a sorry page. The target with the most reporting networks counts then.
                .orElseGet(() -> input.situation()
                        .probedVerdicts(region)
                        .mapToInt(Verdict::reporting)
                        .max()
                        .orElse(0));
    }

    private boolean hasUsers(CdnId cdn) {
        return plan.in(region).of(cdn) > 0 || input.before(region, cdn) > 0;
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
        unknown.removeIf(
                cdn -> input.context().signals().of(cdn).hitRatio() instanceof Reading.Unknown && !plan.uses(cdn));
        if (!unknown.isEmpty()) {
            return new Value.NotKnown(
                    "the cache hit ratio of " + unknown + " is unknown: configure `cache` or provide a load signal");
        }
        return originLoad(plan)
                .<Value>map(Value::of)
                .orElseGet(() -> new Value.NotKnown("no target of the name is an origin with a capacity limit"));
    }

    /** The highest load of an origin under a plan, in basis points of the demand that capacities are declared for. */
    private Optional<Integer> originLoad(Plan shares) {
        return input.situation().limits().ofOrigins().stream()
                .map(limit -> (int) Math.round(limit.load(shares)))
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
        if (!(present instanceof Value.Known now) || !(planned instanceof Value.Known after)) {
            return present instanceof Value.NotKnown ? present : planned;
        }
        int before = input.current().flatMap(this::originLoad).orElse(0);
        return before == 0
                ? new Value.NotKnown("no published plan explains the present load of the origin")
                : Value.of(Math.round((double) now.number() * after.number() / before));
    }
}

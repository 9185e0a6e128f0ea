package dev.trimtab.core.intervention;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.NameSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The interventions that are in force at one time, the newest first. */
public record Interventions(List<Intervention> active) {
    public static final Interventions NONE = new Interventions(List.of());

    public Interventions {
        active = List.copyOf(active);
    }

    /** Selects the interventions that are in force. */
    public static Interventions at(Instant now, List<Intervention> all) {
        return new Interventions(all.stream()
                .filter(intervention -> intervention.activeAt(now))
                .map(intervention -> intervention instanceof Intervention.Freeze freeze ? freeze.at(now) : intervention)
                .sorted(Comparator.comparing((Intervention i) -> i.claim().since())
                        .thenComparing(Intervention::id)
                        .reversed())
                .toList());
    }

    public Optional<Intervention.Drain> drainOf(SteeredName name, RegionId region, CdnId cdn) {
        for (Intervention intervention : active) {
            if (intervention instanceof Intervention.Drain drain && drain.covers(name, region, cdn)) {
                return Optional.of(drain);
            }
        }
        return Optional.empty();
    }

    public Optional<Intervention.Pin> pinOf(SteeredName name, RegionId region) {
        for (Intervention intervention : active) {
            if (intervention instanceof Intervention.Pin pin && pin.covers(name, region)) {
                return Optional.of(pin);
            }
        }
        return Optional.empty();
    }

    /** The freeze that blocks this for a name. A released name counts as frozen. */
    public Optional<Intervention.Freeze> freezeOf(SteeredName name, Intervention.Freeze.Scope scope) {
        Optional<Intervention.Freeze> freeze = freeze(name, scope);
        return freeze.isEmpty() && scope == Intervention.Freeze.Scope.EVERYTHING ? releaseOf(name) : freeze;
    }

    /** The freeze that blocks every write of a name, also of operators' drains and pins. */
    public Optional<Intervention.Freeze> releaseOf(SteeredName name) {
        return freeze(name, Intervention.Freeze.Scope.WRITES);
    }

    private Optional<Intervention.Freeze> freeze(SteeredName name, Intervention.Freeze.Scope scope) {
        for (Intervention intervention : active) {
            if (intervention instanceof Intervention.Freeze freeze
                    && freeze.scope() == scope
                    && freeze.concerns(name)) {
                return Optional.of(freeze);
            }
        }
        return Optional.empty();
    }

    /**
     * The interventions for the plan of one name. While its configured weights are set before a release, they are a pin
     * in each region.
     */
    public Interventions forPlanOf(NameSpec name, List<RegionId> regions) {
        Optional<Intervention.Freeze> weights = freeze(name.name(), Intervention.Freeze.Scope.WEIGHTS);
        if (weights.isEmpty()) {
            return this;
        }
        List<Intervention> all = new ArrayList<>();
        regions.forEach(region -> name.configuredShares(region)
                .ifPresent(shares -> all.add(new Intervention.Pin(
                        weights.get().id(),
                        name.name(),
                        Optional.of(region),
                        shares,
                        weights.get().claim()))));
        all.addAll(active);
        return new Interventions(all);
    }

    /**
     * Without those of drills that rely on a failing target. A drill relies on every target that it does not drain.
     *
     * @param failing the targets of one name that fail in any region
     */
    public Interventions during(Set<CdnId> failing) {
        if (failing.isEmpty()) {
            return this;
        }
        return new Interventions(active.stream()
                .filter(one -> one.drillRun().isEmpty()
                        || (one instanceof Intervention.Drain drain && failing.equals(Set.of(drain.cdn()))))
                .toList());
    }

    /**
     * The overridden rules for each group of users that operators move in a region: those of its pin, or else those of the drains of
     * each CDN that loses users.
     *
     * @param before empty before the first plan
     */
    public Stream<Set<String>> overrides(SteeredName name, RegionId region, Optional<Shares> before, Shares after) {
        if (before.equals(Optional.of(after))) {
            return Stream.empty();
        }
        Optional<Intervention.Pin> pin = pinOf(name, region);
        if (pin.isPresent()) {
            return Stream.of(pin.get().claim().overridesRules());
        }
        Map<CdnId, Set<String>> byCdn = new TreeMap<>();
        for (Intervention one : active) {
            if (one instanceof Intervention.Drain drain
                    && drain.covers(name, region, drain.cdn())
                    && before.filter(old -> old.of(drain.cdn()) > after.of(drain.cdn()))
                            .isPresent()) {
                byCdn.computeIfAbsent(drain.cdn(), first -> new TreeSet<>())
                        .addAll(drain.claim().overridesRules());
            }
        }
        return byCdn.values().stream();
    }

    /** Whether a drain or pin concerns a name. */
    public boolean changeSharesOf(SteeredName name) {
        for (Intervention intervention : active) {
            if (intervention.changesShares() && intervention.concerns(name)) {
                return true;
            }
        }
        return false;
    }

    public List<Intervention> concerning(SteeredName name) {
        List<Intervention> some = new ArrayList<>(active.size());
        for (Intervention intervention : active) {
            if (intervention.concerns(name)) {
                some.add(intervention);
            }
        }
        // Interventions that apply to every name share one list.
        return some.size() == active.size() ? active : List.copyOf(some);
    }
}

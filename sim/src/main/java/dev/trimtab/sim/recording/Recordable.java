package dev.trimtab.sim.recording;

import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.spec.Voters;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/** Selects the parts of a configuration that a recording can test. */
final class Recordable {
    private Recordable() {}

    /**
     * The configuration with only the recorded names, all with automation mode {@code auto}, because the backtest shows
     * what automation would do.
     */
    static Spec of(Spec spec, SortedSet<SteeredName> recorded) {
        TreeMap<SteeredName, NameSpec> names = new TreeMap<>();
        spec.names().forEach((id, name) -> {
            if (recorded.contains(id)) {
                names.put(id, name.asAutomatic());
            }
        });
        return spec.with(spec.digest(), names, spec.safetyRules());
    }

    /** Whether the configuration contains this check. */
    static boolean configured(Spec spec, CheckId check) {
        NameSpec name = spec.names().get(check.target().name());
        return name != null
                && name.target(check.target().cdn()).isPresent()
                && name.probes().contains(check.probe())
                && name.hosts().contains(check.host());
    }

    static boolean usersPath(Spec spec, CheckId check) {
        return Optional.ofNullable(spec.probes().get(check.probe()))
                .map(ProbeSpec::kind)
                .map(kind -> kind.userPath()
                        && kind.runsOn(spec.cdn(check.target().cdn()).kind()))
                .orElse(false);
    }

    static boolean holds(NameSpec name, Collection<Shares> shares) {
        return shares.stream()
                .flatMap(split -> split.bp().keySet().stream())
                .allMatch(cdn -> name.target(cdn).isPresent());
    }

    static Collection<VantageId> judges(Spec spec, Voters voters) {
        return voters.among(spec.vantages().values()).stream()
                .map(VantageSpec::id)
                .toList();
    }
}

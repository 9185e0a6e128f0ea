package dev.trimtab.config;

import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.QuorumSpec;
import dev.trimtab.core.spec.RegionSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.spec.Voters;
import dev.trimtab.text.Counts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns about valid names that cannot be steered as intended, for example because a quorum is impossible or a feature
 * is not supported.
 */
final class SteeringReview {
    private final NameReader.References references;
    private final Problems problems;

    SteeringReview(NameReader.References references, Problems problems) {
        this.references = references;
        this.problems = problems;
    }

    void warn(
            Cursor at,
            List<RegionId> regions,
            List<ProviderSpec> providers,
            List<TargetSpec> targets,
            List<String> probes,
            QuorumSpec quorum) {
        // If one provider cannot separate regions, all regions share one verdict.
        boolean separable =
                providers.stream().allMatch(provider -> ProviderSchema.REGIONS.containsKey(provider.type()));
        List<RegionId> steered = separable ? regions : List.of(RegionId.DEFAULT);
        steered.forEach(region -> quorum(at, new Voters(region, steered), quorum));
        if (targets.size() == 1) {
            problems.warning(
                    at.path() + ".targets",
                    at.line(),
                    "has only one target, so its users can never be moved; add the CDN or origin that takes over");
        }
        capacities(at, targets);
        List<Cursor> items = at.items("targets");
        for (int i = 0; i < targets.size(); i++) {
            CdnSpec cdn = references.cdns().get(targets.get(i).cdn());
            if (cdn != null) {
                target(items.get(i), cdn, targets.get(i), probes);
                regionalLimits(items.get(i), cdn, steered);
            }
        }
        for (RegionId region : regions) {
            boolean hasWeight = targets.stream().anyMatch(target -> target.weight(region) > 0);
            if (!hasWeight) {
                problems.error(
                        at.path() + ".targets",
                        at.line(),
                        "every weight in region " + region
                                + " is 0; expected at least one above 0, because users there would get no answer");
            }
        }
    }

    /** A sorry page serves nobody, and automation never sends users to a vetoed origin. */
    private void capacities(Cursor at, List<TargetSpec> targets) {
        List<CdnSpec> serving = targets.stream()
                .flatMap(target -> Optional.ofNullable(references.cdns().get(target.cdn())).stream())
                .filter(cdn -> cdn.kind() != CdnKind.STATIC && cdn.veto().isEmpty())
                .toList();
        int sumBp = serving.stream().mapToInt(CdnSpec::usableShareBp).sum();
        if (sumBp < Shares.WHOLE && !serving.isEmpty()) {
            problems.warning(
                    at.path() + ".targets",
                    at.line(),
                    "can serve only " + Shares.percent(sumBp) + " of the users (after headroom: "
                            + serving.stream()
                                    .map(cdn -> cdn.id() + " " + Shares.percent(cdn.usableShareBp()))
                                    .collect(Collectors.joining(", "))
                            + "), so a CDN gets more users than its capacity allows; raise capacity.maxShare, or add a"
                            + " target");
        }
    }

    private void regionalLimits(Cursor at, CdnSpec cdn, List<RegionId> steered) {
        TreeSet<RegionId> ignored = new TreeSet<>(cdn.regionCapsBp().keySet());
        ignored.addAll(cdn.rates().byRegion().keySet());
        ignored.removeIf(region -> region.equals(RegionId.DEFAULT) || steered.contains(region));
        if (!ignored.isEmpty()) {
            problems.warning(
                    at.path(),
                    at.line(),
                    "capacity.regions of " + cdn.id() + " has no effect for " + ignored
                            + ", which this name does not steer separately; only maxShare and maxRps limit its users there");
        }
    }

    private void quorum(Cursor at, Voters voters, QuorumSpec quorum) {
        if (references.vantages().isEmpty()) {
            return; // One error of the section `vantages` says so, instead of a warning for each name.
        }
        TreeSet<Network> networks = voters.among(references.vantages().values()).stream()
                .map(VantageSpec::network)
                .collect(Collectors.toCollection(TreeSet::new));
        int missing = quorum.reporting() - networks.size();
        if (missing > 0) {
            problems.warning(
                    at.path() + ".quorum",
                    at.get("quorum").map(Cursor::line).orElse(at.line()),
                    "needs " + quorum.reporting() + " reporting networks, but region " + voters.region()
                            + " has vantages in only "
                            + networks.size() + " " + networks + ", so automation changes nothing there; add " + missing
                            + (missing == 1 ? " vantage in another network" : " vantages in other networks"));
        }
    }

    private void target(Cursor at, CdnSpec cdn, TargetSpec target, List<String> probes) {
        // An invalid probe is reported separately and might have run on this target.
        boolean probed = probes.stream()
                .map(probe -> references.probes().get(new ProbeId(probe)))
                .anyMatch(probe -> probe == null
                        || (probe.kind().userPath() && probe.kind().runsOn(cdn.kind())));
        if (!probed && cdn.kind() != CdnKind.STATIC) {
            problems.warning(
                    at.path(),
                    at.line(),
                    "no probe of this name runs on " + cdn.id()
                            + ", so its health stays UNKNOWN; add one whose kind runs on kind: "
                            + cdn.kind().name().toLowerCase(Locale.ROOT));
        }
        boolean hasWeight = target.weights().values().stream().anyMatch(weight -> weight > 0);
        if (cdn.gated() && cdn.kind() == CdnKind.ORIGIN && hasWeight) {
            problems.warning(
                    at.path() + ".weight",
                    at.line(),
                    cdn.id()
                            + " is behind a gate, so it may get this share only after a failover, and the gate then stays open;"
                            + " set the weight to 0, or remove bypass.gate");
        }
        if (cdn.standby() && hasWeight) {
            problems.error(
                    at.path() + ".weight",
                    at.line(),
                    cdn.id() + " is a standby, which gets no traffic by weight; expected 0");
        }
    }

    /**
     * A CDN without a data center cannot be published at the provider, which would be noticed only during a failover.
     */
    private static List<String> missingDatacenters(
            ProviderSpec provider, List<RegionId> regions, List<TargetSpec> targets) {
        String places = provider.settings().get(ProviderSchema.DATACENTERS);
        if (places == null) {
            return List.of();
        }
        return Stream.concat(
                        targets.stream().map(target -> target.cdn().value()),
                        regions.stream()
                                .filter(region -> !region.equals(RegionId.DEFAULT))
                                .map(RegionId::value))
                .filter(name -> !("," + places).contains("," + name + "="))
                .map(name -> "provider " + provider.id() + " (" + provider.type() + ") has no data center for " + name)
                .toList();
    }

    /** Explains why a name cannot be steered; empty when it can. */
    String notSteeredBecause(
            Cursor at,
            SteeredName name,
            List<ProviderSpec> providers,
            List<RegionId> regions,
            List<TargetSpec> targets) {
        List<String> reasons = new ArrayList<>();
        for (ProviderSpec provider : providers) {
            provider.credential()
                    .map(credential -> references.credentials().get(credential))
                    .filter(credential -> !ProviderSchema.CREDENTIALS
                            .getOrDefault(credential.type(), Set.of(provider.type()))
                            .contains(provider.type()))
                    .ifPresent(credential -> reasons.add("provider " + provider.id() + " (" + provider.type()
                            + ") cannot use credentials of type " + credential.type()));
            SameVendor.objection(provider, targets).ifPresent(reasons::add);
            int tooLong = name.markOwner().length() - SteeredName.CHARACTERS_MAX;
            if (tooLong > 0 && ProviderSchema.marksBeside(provider)) {
                reasons.add("the name is too long for the ownership record that provider " + provider.id() + " ("
                        + provider.type() + ") stores at _trimtab.…; shorten it by "
                        + Counts.of(tooLong, "character"));
            }
        }
        providers.forEach(provider -> reasons.addAll(missingDatacenters(provider, regions, targets)));
        boolean differ = targets.stream()
                .anyMatch(target ->
                        regions.stream().mapToInt(target::weight).distinct().count() > 1);
        reasons.addAll(new RegionReview(references.regions()).reasons(providers, regions, differ));
        String because = String.join("; ", reasons);
        if (!because.isEmpty()) {
            problems.warning(at.path(), at.line(), name + " is probed but not steered: " + because);
        }
        return because;
    }

    /** Explains why the providers of a name cannot separate its regions. */
    private record RegionReview(SortedMap<RegionId, RegionSpec> definitions) {
        /**
         * One sentence for each reason; empty when the regions can be separated.
         *
         * @param differ whether weights differ by region; if not, a provider without support for regions is sufficient
         */
        List<String> reasons(List<ProviderSpec> providers, List<RegionId> regions, boolean differ) {
            List<String> reasons = new ArrayList<>();
            List<ProviderSpec> alike = providers.stream()
                    .filter(provider -> !ProviderSchema.REGIONS.containsKey(provider.type()))
                    .toList();
            if (!alike.isEmpty()) {
                if (differ) {
                    alike.forEach(provider -> reasons.add("weights differ by region, and provider " + provider.id()
                            + " (" + provider.type() + ") cannot separate regions"));
                }
                return reasons;
            }
            for (RegionId region : regions) {
                RegionSpec spec = definitions.get(region);
                if (!region.equals(RegionId.DEFAULT) && spec != null) {
                    Set<String> keys = keys(spec);
                    if (keys.isEmpty()) {
                        reasons.add("region " + region
                                + " has no continents, countries or networks, so it contains no users");
                    }
                    providers.stream()
                            .filter(provider -> !ProviderSchema.REGIONS
                                    .getOrDefault(provider.type(), Set.of())
                                    .containsAll(keys))
                            .forEach(provider ->
                                    reasons.add("region " + region + " is defined by networks, which provider "
                                            + provider.id() + " (" + provider.type() + ") does not support"));
                }
            }
            return reasons;
        }

        private static Set<String> keys(RegionSpec region) {
            Map<String, List<String>> places = Map.of(
                    "continents", region.continents(), "countries", region.countries(), "networks", region.networks());
            return places.entrySet().stream()
                    .filter(entry -> !entry.getValue().isEmpty())
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        }
    }
}

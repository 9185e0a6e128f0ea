package dev.trimtab.core.spec;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Configuration of one steered name, with defaults filled in.
 *
 * @param hosts what users type; the name itself when not configured
 * @param type what is published: a CNAME, or addresses
 * @param providers DNS providers that hold the name
 * @param fallbackOrder CDNs in the order in which they take traffic that the configured weights cannot place; contains
 *     every target once
 * @param steered false when the configuration uses a feature that does not exist yet. The name is then probed but never
 *     written
 * @param notSteeredBecause the reason when {@code steered} is false
 */
public record NameSpec(
        SteeredName name,
        List<HostName> hosts,
        RecordType type,
        Duration ttl,
        List<ProbeId> probes,
        List<RegionId> regions,
        QuorumSpec quorum,
        List<TargetSpec> targets,
        List<CdnId> fallbackOrder,
        List<ProviderId> providers,
        DetectSpec detect,
        FailbackSpec failback,
        LimitsSpec limits,
        Automation automation,
        SortedMap<String, String> labels,
        boolean steered,
        String notSteeredBecause) {
    /** Type of the published records. */
    public enum RecordType {
        CNAME,
        /** A and AAAA. */
        ADDRESS
    }

    public NameSpec {
        hosts = List.copyOf(hosts);
        probes = List.copyOf(probes);
        regions = List.copyOf(regions);
        targets = List.copyOf(targets);
        fallbackOrder = List.copyOf(fallbackOrder);
        providers = List.copyOf(providers);
        labels = ImmutableMaps.sorted(labels);
        if (hosts.isEmpty() || targets.isEmpty() || regions.isEmpty()) {
            throw new IllegalArgumentException(name + " needs at least one host, one target and one region");
        }
    }

    /** The same name with other targets. */
    public NameSpec with(List<TargetSpec> other) {
        return with(other, automation, steered, notSteeredBecause);
    }

    /** The same name with another automation mode. */
    public NameSpec with(Automation mode) {
        return with(targets, mode, steered, notSteeredBecause);
    }

    /** The same name as if automation could write it. Used to compute what Trimtab would do. */
    public NameSpec asAutomatic() {
        return with(targets, Automation.AUTO, true, "");
    }

    private NameSpec with(List<TargetSpec> other, Automation mode, boolean isSteered, String whyNotSteered) {
        return new NameSpec(
                name,
                hosts,
                type,
                ttl,
                probes,
                regions,
                quorum,
                other,
                fallbackOrder,
                providers,
                detect,
                failback,
                limits,
                mode,
                labels,
                isSteered,
                whyNotSteered);
    }

    /** The share that a target has by its weight alone. */
    public int configuredBp(RegionId region, TargetSpec target) {
        long weights = 0;
        for (TargetSpec other : targets) {
            weights += other.weight(region);
        }
        return weights == 0 ? 0 : (int) (Shares.WHOLE * (long) target.weight(region) / weights);
    }

    /** The shares by configured weights alone; empty when no target of the region has a weight. */
    public Optional<Shares> configuredShares(RegionId region) {
        TreeMap<CdnId, Long> weights = new TreeMap<>();
        targets.forEach(target -> weights.put(target.cdn(), (long) target.weight(region)));
        return weights.values().stream().allMatch(weight -> weight == 0)
                ? Optional.empty()
                : Optional.of(Shares.inProportion(weights));
    }

    public Optional<TargetSpec> target(CdnId cdn) {
        for (TargetSpec target : targets) {
            if (target.cdn().equals(cdn)) {
                return Optional.of(target);
            }
        }
        return Optional.empty();
    }
}

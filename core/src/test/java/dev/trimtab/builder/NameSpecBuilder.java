package dev.trimtab.builder;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.QuorumSpec;
import dev.trimtab.core.spec.ReturnWindow;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Builds a {@link NameSpec}. Without further settings, it has the host {@code www.example.com}, one region and the
 * defaults of a configuration file, but automation writes.
 */
public final class NameSpecBuilder {
    private SteeredName name;
    private List<HostName> hosts = List.of(new HostName("www.example.com"));
    private NameSpec.RecordType type = NameSpec.RecordType.CNAME;
    private Duration ttl = Duration.ofSeconds(30);
    private List<ProbeId> probes = List.of(new ProbeId("home"));
    private List<RegionId> regions = List.of(RegionId.DEFAULT);
    private QuorumSpec quorum = new QuorumSpec(2, 2);
    /** By the regions that the name has in the end. */
    private final List<Function<List<RegionId>, TargetSpec>> targets = new ArrayList<>();
    /** Empty for the order of the targets. */
    private List<CdnId> fallbackOrder = List.of();

    private List<ProviderId> providers = List.of();
    private DetectSpec detect =
            new DetectSpec(Duration.ofSeconds(10), Duration.ofSeconds(4), 2, 6, Duration.ofMinutes(5));
    private FailbackSpec failback = new FailbackSpec(
            FailbackSpec.Mode.AUTO,
            Duration.ofMinutes(20),
            Duration.ofHours(2),
            true,
            100,
            1_000,
            Duration.ofMinutes(5));
    private LimitsSpec limits = new LimitsSpec(1_000, 18, 6);
    private Automation automation = Automation.AUTO;
    private SortedMap<String, String> labels = new TreeMap<>();
    private boolean steered = true;
    private String notSteeredBecause = "";

    NameSpecBuilder(SteeredName name) {
        this.name = name;
    }

    NameSpecBuilder(NameSpec old) {
        name = old.name();
        hosts = old.hosts();
        type = old.type();
        ttl = old.ttl();
        probes = old.probes();
        regions = old.regions();
        quorum = old.quorum();
        targets(old.targets());
        fallbackOrder = old.fallbackOrder();
        providers = old.providers();
        detect = old.detect();
        failback = old.failback();
        limits = old.limits();
        automation = old.automation();
        labels = old.labels();
        steered = old.steered();
        notSteeredBecause = old.notSteeredBecause();
    }

    public NameSpecBuilder name(SteeredName other) {
        name = other;
        return this;
    }

    public NameSpecBuilder hosts(String... names) {
        hosts = List.of(names).stream().map(HostName::new).toList();
        return this;
    }

    public NameSpecBuilder ttl(Duration time) {
        ttl = time;
        return this;
    }

    public NameSpecBuilder probes(Collection<ProbeId> ids) {
        probes = List.copyOf(ids);
        return this;
    }

    public NameSpecBuilder regions(Collection<RegionId> ids) {
        regions = List.copyOf(ids);
        return this;
    }

    public NameSpecBuilder quorum(int networks, int reporting) {
        quorum = new QuorumSpec(networks, reporting);
        return this;
    }

    /** Adds a target with the same weight in every region of the name. */
    public NameSpecBuilder target(CdnId cdn, int weight) {
        targets.add(all -> Specs.target(cdn, weight, all));
        fallbackOrder = List.of();
        return this;
    }

    public NameSpecBuilder target(String cdn, int weight) {
        return target(new CdnId(cdn), weight);
    }

    /** Replaces all targets. */
    public NameSpecBuilder targets(Collection<TargetSpec> others) {
        targets.clear();
        fallbackOrder = List.of();
        others.forEach(target -> targets.add(all -> target));
        return this;
    }

    public NameSpecBuilder providers(Collection<ProviderId> ids) {
        providers = List.copyOf(ids);
        return this;
    }

    public NameSpecBuilder detect(DetectSpec how) {
        detect = how;
        return this;
    }

    public NameSpecBuilder failback(FailbackSpec.Mode mode) {
        return failback(Map.of("mode", mode, "window", Optional.empty()));
    }

    /** Users return only within this window. */
    public NameSpecBuilder failback(ReturnWindow window) {
        return failback(Map.of("mode", FailbackSpec.Mode.WINDOW, "window", Optional.of(window)));
    }

    public NameSpecBuilder failback(Duration holdDown, Duration holdDownMax, Duration stepEvery) {
        return failback(Map.of("holdDown", holdDown, "holdDownMax", holdDownMax, "stepEvery", stepEvery));
    }

    private NameSpecBuilder failback(Map<String, Object> changes) {
        failback = Records.with(failback, changes);
        return this;
    }

    public NameSpecBuilder limits(LimitsSpec budget) {
        limits = budget;
        return this;
    }

    public NameSpecBuilder automation(Automation mode) {
        automation = mode;
        return this;
    }

    public NameSpec build() {
        List<TargetSpec> all = targets.stream().map(make -> make.apply(regions)).toList();
        return new NameSpec(
                name,
                hosts,
                type,
                ttl,
                probes,
                regions,
                quorum,
                all,
                fallbackOrder.isEmpty() ? all.stream().map(TargetSpec::cdn).toList() : fallbackOrder,
                providers,
                detect,
                failback,
                limits,
                automation,
                labels,
                steered,
                notSteeredBecause);
    }
}

package dev.trimtab.simulator;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.QuorumSpec;
import dev.trimtab.core.spec.RegionSpec;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.sim.world.SimProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The installation of one seed: its size and configuration.
 *
 * @param spec the initial configuration
 * @param controllers number of controllers that compete for the lease
 * @param capabilities capabilities of the DNS providers
 * @param zones number of DNS providers
 * @param round pause between two rounds of a controller
 * @param sharedStore whether all controllers share a store
 * @param signals whether the engine gets demand and cache hit ratios
 * @param day amplitude of the demand around 1
 */
record SimulatedInstallation(
        Spec spec,
        int controllers,
        Capabilities capabilities,
        int zones,
        Duration round,
        boolean sharedStore,
        boolean signals,
        double day) {
    /** Has no conditional writes: the last write is kept. */
    static final Capabilities UNCONDITIONAL = SimProvider.capabilities(Capabilities.CompareAndSet.NONE, false);

    static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    static final SteeredName API = SteeredName.of("api.steer.example.com");

    /** Configured, but the records belong to another installation and must never be changed. */
    static final SteeredName FOREIGN = SteeredName.of("taken.steer.example.com");

    static final ProbeId PROBE = new ProbeId("home");
    static final ProbeId ORIGIN_PROBE = new ProbeId("origin-open");
    static final HostName HOST = new HostName("www.example.com");
    static final CdnId ORIGIN = new CdnId("origin");

    static final CdnId SORRY = new CdnId("sorry");

    private static final RequestSpec REQUEST = new RequestSpec(
            "GET",
            RequestSpec.Scheme.HTTPS,
            "/",
            "{host}",
            List.of(RequestSpec.Protocol.HTTP1),
            new TreeMap<>(),
            0,
            RequestSpec.BODY_BYTES_DEFAULT,
            "");

    static SimulatedInstallation of(long seed) {
        SeededRandom random = SeededRandom.of(seed, "setting");
        int vantages = random.between(3, 9);
        boolean regional = vantages >= 6 && random.chance(0.6);
        Capabilities capabilities =
                random.chance(0.35) ? UNCONDITIONAL : regional ? SimProvider.REGIONAL : SimProvider.GLOBAL;
        return new SimulatedInstallation(
                spec(random, vantages, regional, SeededRandom.of(seed, "budget").chance(0.15)),
                random.between(1, 3),
                capabilities,
                random.chance(0.2) ? 2 : 1,
                Duration.ofSeconds(random.pick(List.of(4, 5))),
                random.chance(0.7),
                random.chance(0.5),
                random.chance(0.5) ? 0.2 : 0);
    }

    NameSpec www() {
        return Objects.requireNonNull(spec.names().get(WWW), "every installation steers www");
    }

    List<ProviderId> providers() {
        return IntStream.range(0, zones)
                .mapToObj(number -> new ProviderId("dns-" + number))
                .toList();
    }

    /** @param tight whether the change budget is so small that a storm uses it up */
    private static Spec spec(SeededRandom random, int vantages, boolean regional, boolean tight) {
        int edges = random.between(2, 4);
        List<CdnId> cdns = new ArrayList<>();
        for (int i = 0; i < edges; i++) {
            cdns.add(new CdnId("edge-" + (char) ('a' + i)));
        }
        cdns.add(ORIGIN);
        boolean sorry = random.chance(0.2);
        if (sorry) {
            cdns.add(SORRY);
        }
        // Caches affect the origin's load only if their hit ratios are configured; otherwise the origin can handle all
        // cache misses.
        Optional<CdnSpec.Cache> cache =
                random.chance(0.4) ? Optional.of(new CdnSpec.Cache(0.95, 0.6)) : Optional.empty();
        Spec.Draft spec = Spec.EMPTY.draft();
        spec.digest = "seeded";
        for (CdnId cdn : cdns) {
            CdnKind kind = kind(cdn);
            boolean origin = kind == CdnKind.ORIGIN;
            int cap =
                    origin ? 100 * random.between(10, 40) : random.chance(0.25) ? 100 * random.between(70, 90) : 10_000;
            spec.cdns.put(
                    cdn,
                    new CdnSpec(
                            cdn,
                            kind,
                            kind == CdnKind.STATIC ? Shares.WHOLE : cap,
                            new TreeMap<>(),
                            kind == CdnKind.EDGE ? cache : Optional.empty()));
        }
        List<RegionId> regions = regional
                ? List.of(RegionId.DEFAULT, new RegionId("eu"), new RegionId("na"))
                : List.of(RegionId.DEFAULT);
        if (regional) {
            for (RegionId region : regions) {
                int users = region.equals(RegionId.DEFAULT) ? 2_000 : 4_000;
                spec.regions.put(region, new RegionSpec(region, List.of(), List.of(), List.of(), users));
            }
        }
        boolean neighbours = vantages >= 5 && random.chance(0.2);
        for (int i = 0; i < vantages; i++) {
            VantageId id = new VantageId("v" + i);
            RegionId region = regional ? regions.get(1 + i % 2) : RegionId.DEFAULT;
            // Two agents in one network count once.
            int network = i == 2 && neighbours ? 0 : i;
            spec.vantages.put(id, new VantageSpec(id, region, new Network(64_500L + network), Optional.empty()));
        }
        spec.probes.put(PROBE, new ProbeSpec(PROBE, ProbeKind.APPLICATION, REQUEST, List.of()));
        spec.probes.put(ORIGIN_PROBE, new ProbeSpec(ORIGIN_PROBE, ProbeKind.ORIGIN_PUBLIC, REQUEST, List.of()));
        for (int i = 0; i < 2; i++) {
            ProviderId id = new ProviderId("dns-" + i);
            spec.providers.put(
                    id, new ProviderSpec(id, "embedded", "steer.example.com.", Optional.empty(), new TreeMap<>()));
        }
        Duration interval = Duration.ofSeconds(random.pick(List.of(10, 10, 4)));
        spec.names.put(WWW, name(random, WWW, cdns, regions, vantages, interval, tight));
        if (random.chance(0.3)) {
            spec.names.put(API, name(random, API, cdns, regions, vantages, interval, tight));
        }
        if (random.chance(0.3)) {
            spec.names.put(FOREIGN, name(random, FOREIGN, cdns, regions, vantages, interval, tight));
        }
        return spec.build();
    }

    private static NameSpec name(
            SeededRandom random,
            SteeredName name,
            List<CdnId> cdns,
            List<RegionId> regions,
            int vantages,
            Duration interval,
            boolean tight) {
        List<TargetSpec> targets = new ArrayList<>();
        for (CdnId cdn : cdns) {
            int weight = kind(cdn) == CdnKind.EDGE ? random.between(10, 60) : 0;
            TreeMap<RegionId, Integer> weights = new TreeMap<>();
            regions.forEach(region -> weights.put(region, weight));
            targets.add(new TargetSpec(cdn, answer(cdn), weights, ""));
        }
        // One seed of three uses the product's defaults. The others use faster returns, so that an hour contains many
        // of them.
        FailbackSpec failback = random.chance(0.33)
                ? new FailbackSpec(
                        FailbackSpec.Mode.AUTO,
                        Duration.ofMinutes(20),
                        Duration.ofHours(2),
                        true,
                        100,
                        1_000,
                        Duration.ofMinutes(5))
                : new FailbackSpec(
                        FailbackSpec.Mode.AUTO,
                        Duration.ofMinutes(random.between(1, 4)),
                        Duration.ofMinutes(10),
                        true,
                        100,
                        random.pick(List.of(1_000, 2_500)),
                        Duration.ofSeconds(random.pick(List.of(30, 60))));
        LimitsSpec limits = tight
                ? new LimitsSpec(5_000, 4, 1)
                : failback.stepEvery().toMinutes() >= 5
                        ? new LimitsSpec(1_000, 18, 6)
                        : new LimitsSpec(failback.stepMaxBp(), 90, 30);
        return new NameSpec(
                name,
                List.of(HOST),
                NameSpec.RecordType.CNAME,
                Duration.ofSeconds(random.pick(List.of(30, 60))),
                List.of(PROBE, ORIGIN_PROBE),
                regions,
                vantages >= 5 && regions.size() == 1 ? new QuorumSpec(2, 3) : new QuorumSpec(2, 2),
                targets,
                cdns,
                List.of(new ProviderId("dns-0"), new ProviderId("dns-1")),
                new DetectSpec(interval, Duration.ofSeconds(2), 2, random.between(3, 6), Duration.ofMinutes(5)),
                failback,
                limits,
                Automation.AUTO,
                new TreeMap<>(),
                true,
                "");
    }

    private static CdnKind kind(CdnId cdn) {
        return cdn.equals(ORIGIN) ? CdnKind.ORIGIN : cdn.equals(SORRY) ? CdnKind.STATIC : CdnKind.EDGE;
    }

    static Answer answer(CdnId cdn) {
        return new Answer.Cname(new HostName(cdn.value() + ".example.net"));
    }

    /** The same configuration with other weights for a name. */
    static Spec reweighed(Spec spec, SeededRandom random) {
        TreeMap<SteeredName, NameSpec> names = new TreeMap<>(spec.names());
        NameSpec old = random.pick(List.copyOf(names.values()));
        List<TargetSpec> targets = new ArrayList<>();
        for (TargetSpec target : old.targets()) {
            int weight = kind(target.cdn()) == CdnKind.EDGE ? random.between(10, 60) : 0;
            TreeMap<RegionId, Integer> weights = new TreeMap<>();
            target.weights().keySet().forEach(region -> weights.put(region, weight));
            targets.add(new TargetSpec(target.cdn(), target.answer(), weights, ""));
        }
        names.put(old.name(), old.with(targets));
        return with(spec, names);
    }

    /** The same configuration with all names in automation mode {@code auto}. */
    static Spec automated(Spec spec, Automation automation) {
        TreeMap<SteeredName, NameSpec> names = new TreeMap<>();
        spec.names().forEach((id, name) -> names.put(id, name.with(automation)));
        return with(spec, names);
    }

    private static Spec with(Spec spec, TreeMap<SteeredName, NameSpec> names) {
        return spec.with(spec.digest() + "'", names, spec.safetyRules());
    }

    /** Whether this CDN has a limit on its share. */
    static double capacity(CdnSpec cdn) {
        return (double) cdn.maxShareBp() / Shares.WHOLE;
    }
}

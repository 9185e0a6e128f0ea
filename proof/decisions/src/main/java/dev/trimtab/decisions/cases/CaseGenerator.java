package dev.trimtab.decisions.cases;

import dev.trimtab.decisions.cases.Case.Change;
import dev.trimtab.decisions.cases.Configuration.Provider;
import dev.trimtab.decisions.cases.Configuration.Region;
import dev.trimtab.decisions.run.CaseEvent;
import dev.trimtab.simulator.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** Makes a case from a seed: an installation as operators run it, up to an hour with faults and operators, and a calm end. */
public final class CaseGenerator {
    private static final List<String> COUNTRIES = List.of("de", "fr", "us", "jp");
    private static final List<String> EDGES = List.of("a", "b", "c", "d");
    private static final String ORIGIN = "o";
    private static final String SORRY_PAGE = "s";

    /** Seconds that everything lasts at least. */
    private static final int SHORTEST = 20;

    /** Seconds with faults in a case that has {@link #longFaults}. */
    private static final int LONG = 3_600;

    private final long seed;
    private final SeededRandom random;
    private final Configuration configuration;
    private final List<Change> changes = new ArrayList<>();
    private final List<CaseEvent> events = new ArrayList<>();
    /** The end of faults and interventions. */
    private final int busy;

    private final List<Fault> faults = new ArrayList<>();
    private int interventions;

    private record Fault(String cdn, int from, int to) {}

    private CaseGenerator(long seed) {
        this.seed = seed;
        this.configuration = configuration(seed);
        this.random = SeededRandom.of(seed, "events");
        int usual = random.pick(List.of(600, 1_200, 1_800));
        this.busy = isLong(seed) ? LONG : usual;
    }

    public static Case of(long seed) {
        return new CaseGenerator(seed).generate();
    }

    private static boolean isLong(long seed) {
        return SeededRandom.of(seed, "long").chance(0.1);
    }

    // ---- the installation

    private static Configuration configuration(long seed) {
        SeededRandom random = SeededRandom.of(seed, "installation");
        List<Provider> providers = providers(random);
        boolean regional = providers.stream().noneMatch(Provider::holdsOneAnswer);
        List<Region> regions = regions(random, regional ? random.pick(List.of(0, 1, 1, 2, 3)) : 0);
        List<String> names = random.chance(0.1)
                ? List.of(Configuration.CHECKED, Configuration.CHECKED + 2)
                : List.of(Configuration.CHECKED);
        return new Configuration(
                probed(settings(random, seed), seed),
                regions,
                withRule(withStandbys(cdns(random, regions), seed), regional, seed),
                rounding(providers, seed),
                names);
    }

    private static Settings probed(Settings settings, long seed) {
        SeededRandom random = SeededRandom.of(seed, "probes");
        SeededRandom timing = SeededRandom.of(seed, "timing");
        // Only some cases, because they need many more rounds.
        boolean scheduled = timing.chance(0.15);
        return settings.with("scheduled", scheduled)
                .with("timeouts", scheduled && timing.chance(0.4))
                .with("networks", random.pick(List.of(3, 3, 3, 3, 3, 3, 4, 6)))
                .with("probes", random.pick(List.of(1, 1, 1, 1, 2, 3)));
    }

    private static Settings settings(SeededRandom random, long seed) {
        Settings settings = random.chance(0.88) ? Settings.FAST : Settings.DEFAULT;
        if (random.chance(0.1)) {
            return settings.with("failback", "manual");
        }
        if (random.chance(0.08)) {
            // Long enough for one complete return.
            int from = random.between(5, 40) + (isLong(seed) ? LONG / 120 : 0);
            return settings.with("failback", "window")
                    .with("windowFrom", from)
                    .with("windowTo", from + (int) settings.settles() / 60 + 10);
        }
        return settings;
    }

    private static List<Provider> providers(SeededRandom random) {
        Provider weighted = new Provider("dns1", Provider.WEIGHTED);
        return switch (random.between(1, 20)) {
            case 1, 2, 3 -> List.of(weighted, new Provider("dns2", Provider.WEIGHTED));
            case 4, 5 -> List.of(new Provider("dns1", Provider.ONE_ANSWER));
            case 6 -> List.of(weighted, new Provider("dns2", Provider.ONE_ANSWER));
            default -> List.of(weighted);
        };
    }

    private static List<Region> regions(SeededRandom random, int countries) {
        List<Region> regions = new ArrayList<>();
        int left = 20;
        for (int i = 0; i < countries; i++) {
            int part = random.between(1, left - (countries - i));
            left -= part;
            regions.add(new Region(COUNTRIES.get(i), 5 * part));
        }
        regions.addFirst(new Region(Cdn.DEFAULT, 5 * left));
        return regions;
    }

    private static List<Cdn> cdns(SeededRandom random, List<Region> regions) {
        List<Cdn> cdns = new ArrayList<>();
        int edges = random.pick(List.of(2, 2, 3, 3, 4));
        boolean origin = random.chance(0.55);
        boolean caches = origin && random.chance(0.3);
        for (int i = 0; i < edges; i++) {
            // Sometimes the last one only stands by.
            boolean used = i < edges - 1 || random.chance(0.8);
            Cdn edge = Cdn.of(EDGES.get(i), Cdn.Kind.EDGE, used ? random.pick(List.of(10, 30, 50, 50, 100)) : 0);
            if (used && regions.size() > 1 && random.chance(0.1)) {
                TreeMap<String, Integer> weights = new TreeMap<>();
                regions.forEach(region -> weights.put(region.name(), random.pick(List.of(10, 50, 90))));
                edge = edge.withWeights(weights);
            }
            if (random.chance(0.35)) {
                edge = edge.withCapacity(random.pick(List.of(30, 50, 60, 70, 80)));
            }
            cdns.add(caches ? edge.withCache(random.pick(List.of(90, 95)), random.pick(List.of(40, 60))) : edge);
        }
        if (cdns.stream().mapToInt(Cdn::capacity).sum() < 110 && random.chance(0.95)) {
            // Usually there is enough for a normal day.
            cdns.set(0, cdns.getFirst().withCapacity(100));
        }
        if (origin) {
            cdns.add(Cdn.of(ORIGIN, Cdn.Kind.ORIGIN, 0)
                    .withCapacity(random.pick(caches ? List.of(20, 40) : List.of(5, 10, 20, 40)))
                    .withGate(random.chance(0.25)));
        }
        if (random.chance(0.3)) {
            cdns.add(Cdn.of(SORRY_PAGE, Cdn.Kind.STATIC, 0));
        }
        return cdns;
    }

    /** Sometimes the second CDN stands by, too, and standbys are kept warm. */
    private static List<Cdn> withStandbys(List<Cdn> cdns, long seed) {
        SeededRandom standbys = SeededRandom.of(seed, "standbys");
        if (standbys.chance(0.08)) {
            cdns.set(1, cdns.get(1).withWeight(0));
        }
        cdns.replaceAll(cdn -> cdn.kind() == Cdn.Kind.EDGE && cdn.weight(Cdn.DEFAULT) == 0
                ? cdn.withStandby(standbys.pick(List.of(0, 0, 1, 5)))
                : cdn);
        return cdns;
    }

    /** Sometimes a custom rule limits the share of a target. Only where the first plan follows the weights, so that the rule allows it. */
    private static List<Cdn> withRule(List<Cdn> cdns, boolean weighted, long seed) {
        SeededRandom rules = SeededRandom.of(seed, "rules");
        Cdn chosen = rules.pick(cdns);
        int weights = cdns.stream().mapToInt(cdn -> cdn.weight(Cdn.DEFAULT)).sum();
        ToIntFunction<Cdn> share = cdn -> Math.ceilDiv(100 * cdn.weight(Cdn.DEFAULT), weights) + cdn.standby();
        boolean plain =
                cdns.stream().allMatch(cdn -> cdn.weights().size() == 1 && share.applyAsInt(cdn) <= cdn.capacity());
        if (weighted && plain && chosen.kind() != Cdn.Kind.STATIC && rules.chance(0.25)) {
            int limit = Math.min(100, share.applyAsInt(chosen) + rules.pick(List.of(5, 15, 30)));
            cdns.set(cdns.indexOf(chosen), chosen.withRule(limit));
        }
        return cdns;
    }

    private static List<Provider> rounding(List<Provider> providers, long seed) {
        boolean rounds = providers.stream().noneMatch(Provider::holdsOneAnswer)
                && SeededRandom.of(seed, "rounding").chance(0.1);
        return providers.stream()
                .map(one -> rounds ? new Provider(one.name(), Provider.ROUNDING) : one)
                .toList();
    }

    // ---- what happens

    private Case generate() {
        if (busy == LONG) {
            configuration.cdns().forEach(this::longFaults);
        }
        int count = random.pick(List.of(2, 3, 4, 6, 8, 10));
        for (int i = 0; i < count; i++) {
            int t = random.between(0, busy - SHORTEST);
            // Up to 20 minutes, and as often short as long.
            int until = Math.min(busy, t + (int) (SHORTEST * Math.pow(2, random.between(0.0, 6.0))));
            happen(t, until);
        }
        narrowFaults();
        restarts();
        lateWrites();
        signals();
        endOfContract();
        blindness();
        long end = busy + configuration.settings().settles() + 600;
        if (configuration.settings().failback().equals("window")) {
            end = Math.max(end, 60L * configuration.settings().windowTo());
        }
        if (configuration.settings().failback().equals("manual")) {
            approvals(busy + configuration.settings().holdDownMax(), end);
        }
        return new Case(configuration, changes, events, end, seed);
    }

    private void happen(int t, int until) {
        Cdn cdn = random.pick(configuration.cdns());
        boolean edge = cdn.kind() == Cdn.Kind.EDGE;
        int kind = random.between(1, 100);
        if (kind <= 36) {
            fail(cdn, t, until, 1);
        } else if (kind <= 44) {
            fail(cdn, t, until, random.pick(List.of(3, 6, 10, 20, 35, 50)) / 100.0);
        } else if (kind <= 48) {
            slow(cdn, t, until);
        } else if (kind <= 60) {
            String id = "d" + ++interventions;
            events.add(new CaseEvent.Drain(t, id, cdn.name(), where(), until));
            end(id, t, until);
        } else if (kind <= 66) {
            pin(t, until);
        } else if (kind <= 74) {
            String id = "f" + ++interventions;
            String scope = random.pick(List.of("returns", "returns", "everything", "everything", "writes", "drills"));
            events.add(new CaseEvent.Freeze(t, id, scope, until));
            end(id, t, until);
        } else if (kind <= 79) {
            change(edge, new Change.Weight(t, cdn.name(), random.pick(List.of(20, 60, 100))));
        } else if (kind <= 82) {
            change(cdn.limited(), new Change.Capacity(t, cdn.name(), random.pick(List.of(20, 40, 90))));
        } else if (kind <= 86) {
            boolean enough = configuration.cdns().stream()
                            .filter(one -> one.kind() == Cdn.Kind.EDGE)
                            .count()
                    > 2;
            boolean first = changes.stream().noneMatch(Change.Remove.class::isInstance);
            boolean lastInUse =
                    configuration.cdns().stream().allMatch(one -> one.equals(cdn) || one.weight(Cdn.DEFAULT) == 0);
            change(edge && enough && first && !lastInUse, new Change.Remove(t, cdn.name()));
        } else if (kind <= 89) {
            String provider = configuration.providers().getLast().name();
            events.add(new CaseEvent.Provider(t, provider, true));
            events.add(new CaseEvent.Provider(until, provider, false));
        } else if (kind <= 93) {
            silence(t, until);
        } else if (kind <= 95) {
            events.add(new CaseEvent.Demand(t, random.pick(List.of(0.6, 1.2, 1.5))));
            events.add(new CaseEvent.Demand(until, 1));
        } else if (kind <= 97) {
            events.add(new CaseEvent.Gate(t, true));
            events.add(new CaseEvent.Gate(until, false));
        } else {
            changes.add(new Change.Automation(t, random.pick(List.of("observe", "recommend"))));
            changes.add(new Change.Automation(until, "auto"));
            approvals(t, until);
        }
    }

    /** They overlap at several CDNs for long enough that the controller must know which one is best. */
    private void longFaults(Cdn cdn) {
        int t = random.between(0, busy / 2);
        int until = Math.min(busy, t + random.pick(List.of(900, 1_800, busy)));
        if (random.chance(0.2)) {
            slow(cdn, t, until);
        } else if (random.chance(0.75)) {
            fail(cdn, t, until, random.pick(List.of(8, 15, 30, 35, 50, 100, 100)) / 100.0);
        }
    }

    private void slow(Cdn cdn, int t, int until) {
        List<String> where = where();
        events.add(new CaseEvent.Slow(t, cdn.name(), random.pick(List.of(2, 5, 20)), where));
        events.add(new CaseEvent.Slow(until, cdn.name(), 1, where));
    }

    /** One region or, with an empty list, all. */
    private List<String> where() {
        int region = random.between(0, configuration.regions().size());
        return region == 0 ? List.of() : List.of(configuration.regionNames().get(region - 1));
    }

    /** A fault that may come back once or twice. */
    private void fail(Cdn cdn, int t, int until, double ratio) {
        boolean overlaps = faults.stream()
                .anyMatch(other -> other.cdn().equals(cdn.name()) && other.from() <= until && t <= other.to());
        if (cdn.kind() == Cdn.Kind.STATIC || overlaps) {
            return;
        }
        List<String> where = where();
        int times = random.pick(List.of(1, 1, 1, 2, 3));
        int lasts = until - t;
        for (int begins = t; begins < t + 2 * times * lasts && begins + lasts <= busy; begins += 2 * lasts) {
            faults.add(new Fault(cdn.name(), begins, begins + lasts));
            events.add(new CaseEvent.Fail(begins, cdn.name(), ratio, where, null));
            events.add(new CaseEvent.Fail(begins + lasts, cdn.name(), 0, where, null));
        }
    }

    /** Faults of one network or of one page, at one CDN or at all. They overlap the other faults. */
    private void narrowFaults() {
        if (random.chance(0.15)) {
            failOnly(CaseEvent.Fail.ONE_NETWORK, random.pick(List.of(0.3, 1.0)));
        }
        if (configuration.settings().probes() > 1) {
            configuration.settings().probeNames().stream()
                    .filter(page -> random.chance(0.35))
                    .forEach(page -> failOnly(page, 1));
        }
    }

    /** Soon after other events, when the controller has most to forget. */
    private void restarts() {
        SeededRandom when = SeededRandom.of(seed, "restarts");
        List<CaseEvent> others = List.copyOf(events);
        int count = others.isEmpty() ? 0 : when.pick(List.of(0, 0, 0, 0, 1, 3));
        for (int i = 0; i < count; i++) {
            events.add(new CaseEvent.Restart(when.pick(others).t() + when.between(1, 200), false));
        }
    }

    /** All DNS providers fail around another event. So a plan waits for its write while the demand, or its reason, may change. */
    private void lateWrites() {
        SeededRandom late = SeededRandom.of(seed, "late writes");
        List<CaseEvent> others = events.stream().filter(one -> one.t() < busy).toList();
        if (others.isEmpty() || !late.chance(0.15)) {
            return;
        }
        long from = Math.max(0, late.pick(others).t() - late.between(1, SHORTEST));
        int lasts = late.between(SHORTEST, 150);
        for (Provider provider : configuration.providers()) {
            events.add(new CaseEvent.Provider(from, provider.name(), true));
            events.add(new CaseEvent.Provider(from + lasts, provider.name(), false));
        }
        if (late.chance(0.4)) {
            events.add(new CaseEvent.Demand(from, late.pick(List.of(0.6, 1.5))));
            events.add(new CaseEvent.Demand(from + late.between(1, lasts), 1));
        }
    }

    /** Users report errors that the probes miss, or the signal has no value. This lasts into the time of returns. */
    private void signals() {
        SeededRandom signals = SeededRandom.of(seed, "signals");
        if (!signals.chance(0.12)) {
            return;
        }
        for (String edge : edges()) {
            if (signals.chance(0.6)) {
                int from = signals.between(0, busy - SHORTEST);
                events.add(new CaseEvent.Signal(from, edge, signals.chance(0.6) ? 0.1 : null));
                events.add(new CaseEvent.Signal(signals.between(from + SHORTEST, busy + 400), edge, 0.0));
            }
        }
    }

    private void endOfContract() {
        SeededRandom contracts = SeededRandom.of(seed, "contracts");
        change(contracts.chance(0.08), new Change.Ending(contracts.between(0, busy), contracts.pick(edges())));
    }

    /** Not beside silent agents: the rules know quorums only of whole regions. */
    private void blindness() {
        SeededRandom blind = SeededRandom.of(seed, "blindness");
        if (blind.chance(0.15) && events.stream().noneMatch(CaseEvent.Silence.class::isInstance)) {
            String edge = blind.pick(edges());
            int from = blind.between(0, busy / 2);
            events.add(new CaseEvent.Blind(from, edge, true));
            events.add(new CaseEvent.Blind(blind.between(from + SHORTEST, busy), edge, false));
        }
    }

    private List<String> edges() {
        return configuration.cdns().stream()
                .filter(cdn -> cdn.kind() == Cdn.Kind.EDGE)
                .map(Cdn::name)
                .toList();
    }

    private void failOnly(String requests, double ratio) {
        int from = random.between(0, busy / 2);
        int until = random.between(from + SHORTEST, busy);
        List<String> where = where();
        List<Cdn> probed = configuration.cdns().stream()
                .filter(cdn -> cdn.kind() != Cdn.Kind.STATIC)
                .toList();
        // A network that reaches no CDN loses its vote, like a silent one.
        boolean all = !requests.equals(CaseEvent.Fail.ONE_NETWORK) && random.chance(0.4);
        for (Cdn cdn : all ? probed : List.of(random.pick(probed))) {
            events.add(new CaseEvent.Fail(from, cdn.name(), ratio, where, requests));
            events.add(new CaseEvent.Fail(until, cdn.name(), 0, where, requests));
        }
    }

    private void pin(int t, int until) {
        List<String> edges = edges();
        TreeMap<String, Integer> shares = new TreeMap<>();
        int first = random.pick(List.of(2_000, 5_000, 7_000, 9_000, 10_000));
        shares.put(edges.get(0), first);
        if (first < 10_000) {
            shares.put(edges.get(1), 10_000 - first);
        }
        String id = "p" + ++interventions;
        List<String> where = where();
        events.add(new CaseEvent.Pin(t, id, where.isEmpty() ? null : where.getFirst(), shares, until));
        end(id, t, until);
    }

    /** An operator may end an intervention before its time. */
    private void end(String id, int t, int until) {
        if (random.chance(0.4)) {
            events.add(new CaseEvent.End(random.between(t + 1, until), id));
        }
    }

    private void change(boolean possible, Change change) {
        if (possible) {
            changes.add(change);
        }
    }

    private void silence(int t, int until) {
        String region = random.pick(configuration.regionNames());
        List<String> vantages = IntStream.range(0, random.pick(List.of(1, 1, 2, 3)))
                .mapToObj(number -> Configuration.vantage(region, number))
                .toList();
        events.add(new CaseEvent.Silence(t, vantages, true));
        events.add(new CaseEvent.Silence(until, vantages, false));
    }

    /** Somebody looks ten times, and approves what waits. */
    private void approvals(long from, long to) {
        for (int i = 0; i < 10; i++) {
            events.add(new CaseEvent.Approve(from + i * (to - from) / 10));
        }
    }
}

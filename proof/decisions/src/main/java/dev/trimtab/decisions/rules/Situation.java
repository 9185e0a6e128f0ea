package dev.trimtab.decisions.rules;

import dev.trimtab.decisions.cases.Case;
import dev.trimtab.decisions.cases.Case.Change;
import dev.trimtab.decisions.cases.Cdn;
import dev.trimtab.decisions.cases.Configuration;
import dev.trimtab.decisions.cases.Settings;
import dev.trimtab.decisions.run.CaseEvent;
import dev.trimtab.decisions.run.Trace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * What is true at one second of a case: what DNS answers, what works, and what operators and the configuration say. It
 * comes from the script of the case alone, so it does not repeat what the engine believes. Shares are basis points.
 */
final class Situation {
    /** Long before every case. */
    private static final long ALWAYS = -100_000;

    /** After a failure, a DNS provider counts as lost until several test writes have succeeded. */
    private static final int PROVIDER_RECOVERS = 120;

    /** A partial failure may take this long to be noticed. */
    private static final int NOTICED = 60;

    /** A fault may go unnoticed if it is over before all requests of so many seconds have failed, or a fifth in five times as many. */
    private static final int SHORT = 20;

    /** A smaller part of failing requests may go unnoticed. */
    static final double MANY = 0.2;

    /** A fault that only one network sees counts as so few errors. */
    private static final double OF_ONE_NETWORK = 0.01;

    private final String provider;
    private final Set<String> refused = new HashSet<>();
    private final Map<Place, Health> health = new HashMap<>();
    /** The newest fault of each kind of requests. */
    private final Map<Place, Map<String, CaseEvent.Fail>> faults = new HashMap<>();

    private final TreeMap<String, Intervention> interventions = new TreeMap<>();
    private final Set<String> silent = new HashSet<>();
    /** When a region got or lost its quorum. */
    private final Map<String, Long> quorumSince = new HashMap<>();
    /** For how many seconds a region that is silent now had a quorum before. */
    private final Map<String, Long> reportedFor = new HashMap<>();

    private final Map<String, CaseEvent.Signal> signals = new HashMap<>();
    private final Set<String> failingProviders = new HashSet<>();
    private Configuration configuration;
    private SortedMap<String, SortedMap<String, Integer>> shares = new TreeMap<>();
    private SortedMap<String, SortedMap<String, Integer>> before = new TreeMap<>();
    private long t;
    private long lastEvent = ALWAYS;
    private long configuredAt = ALWAYS;
    private final List<CaseEvent.Drain> drainsBegun = new ArrayList<>();
    private long providerFailed = ALWAYS;
    private long approvedAt = ALWAYS;
    private long startedAt = ALWAYS;
    private double demand = 1;
    private boolean demandChanged;
    private final Set<String> openGates = new HashSet<>();
    private long gatesAcceptSince = ALWAYS;

    private record Place(String cdn, String region) {}

    /** @param badUntil when many requests failed the last time */
    private record Health(double failing, double slow, long since, long badUntil) {
        static final Health GOOD = new Health(0, 1, ALWAYS, ALWAYS);

        Health next(double nowFailing, double nowSlow, long t) {
            boolean same = failing == nowFailing && slow == nowSlow;
            return same
                    ? this
                    : new Health(
                            nowFailing,
                            nowSlow,
                            t,
                            failing >= MANY && failing * (t - since) >= SHORT ? t - unnoticedSeconds() : badUntil);
        }

        /** For so long before the end of a partial fault, all probes may pass by chance. */
        private long unnoticedSeconds() {
            return Math.round(SHORT / failing) - SHORT;
        }
    }

    /** A drain, a pin or a freeze in force. */
    private record Intervention(CaseEvent event, long until) {}

    private Situation(Case played, Trace trace) {
        this.configuration = played.configuration();
        this.provider = configuration.providers().getFirst().name();
        trace.refused().forEach(refusal -> refused.add(refusal.id()));
    }

    /** Calls a check for every interval and every change of the records, from second 0 on. */
    static Situation replay(Case played, Trace trace, Consumer<Situation> check) {
        Situation now = new Situation(played, trace);
        Deque<Change> changes = new ArrayDeque<>(played.changes());
        Deque<CaseEvent> events = new ArrayDeque<>(played.events());
        Deque<Trace.Gate> gates = new ArrayDeque<>(trace.gates());
        Deque<Trace.Answer> answers = new ArrayDeque<>(trace.shares().stream()
                .filter(answer -> answer.provider().equals(now.provider))
                .toList());
        for (long second : seconds(played, answers)) {
            now.t = second;
            now.drainsBegun.clear();
            while (!changes.isEmpty() && changes.element().t() <= second) {
                Change change = changes.remove();
                now.configuration = change.apply(now.configuration);
                now.configuredAt = change.t();
                now.lastEvent = Math.max(now.lastEvent, change.t());
            }
            while (!events.isEmpty() && events.element().t() <= second) {
                now.happen(events.remove());
            }
            now.endInterventions();
            while (!gates.isEmpty() && gates.element().t() <= second) {
                Trace.Gate gate = gates.remove();
                if (gate.open()) {
                    now.openGates.add(gate.origin());
                } else {
                    now.openGates.remove(gate.origin());
                }
            }
            if (now.failingProviders.contains(now.provider)) {
                now.providerFailed = second;
            }
            boolean first = now.shares.isEmpty();
            now.before = new TreeMap<>(now.shares);
            while (!answers.isEmpty() && answers.element().t() <= second) {
                Trace.Answer answer = answers.remove();
                now.shares.put(answer.region(), answer.bp());
            }
            if (first) {
                now.before = new TreeMap<>(now.shares);
            }
            check.accept(now);
        }
        return now;
    }

    private static Collection<Long> seconds(Case played, Collection<Trace.Answer> answers) {
        TreeSet<Long> seconds = new TreeSet<>();
        for (long t = 0;
                t < played.end();
                t += played.configuration().settings().interval()) {
            seconds.add(t);
        }
        answers.stream().map(Trace.Answer::t).filter(t -> t >= 0).forEach(seconds::add);
        return seconds;
    }

    private void happen(CaseEvent event) {
        lastEvent = event instanceof CaseEvent.Approve ? lastEvent : event.t();
        switch (event) {
            case CaseEvent.Fail fail ->
                places(fail.target(), fail.regions()).forEach(place -> {
                    Health old = health.getOrDefault(place, Health.GOOD);
                    faults.computeIfAbsent(place, first -> new HashMap<>()).put(fail.requests(), fail);
                    health.put(place, old.next(worstPage(place), old.slow(), event.t()));
                });
            case CaseEvent.Slow slow ->
                places(slow.target(), slow.regions()).forEach(place -> {
                    Health old = health.getOrDefault(place, Health.GOOD);
                    health.put(place, old.next(old.failing(), slow.times(), event.t()));
                });
            case CaseEvent.Silence silence -> silence(silence);
            // The other networks still are a quorum, so users expect the same.
            case CaseEvent.Blind blind -> {}
            case CaseEvent.Demand next -> {
                demand = next.times();
                demandChanged = true;
            }
            case CaseEvent.Signal signal -> signals.put(signal.target(), signal);
            case CaseEvent.Provider api -> {
                if (api.fails()) {
                    failingProviders.add(api.target());
                } else {
                    failingProviders.remove(api.target());
                }
            }
            case CaseEvent.Gate gate -> gatesAcceptSince = gate.refuses() ? Long.MAX_VALUE / 2 : gate.t();
            case CaseEvent.Configure change -> throw new IllegalStateException("a case has changes instead");
            case CaseEvent.Drain drain -> begin(drain.id(), drain, drain.until());
            case CaseEvent.Pin pin -> begin(pin.id(), pin, pin.until());
            case CaseEvent.Freeze freeze -> begin(freeze.id(), freeze, freeze.until());
            case CaseEvent.End end -> interventions.remove(end.id());
            case CaseEvent.Approve approve -> approvedAt = event.t();
            case CaseEvent.Restart restart -> startedAt = event.t();
        }
    }

    private void silence(CaseEvent.Silence silence) {
        List<String> regions = configuration.regionNames();
        List<String> reporting = regions.stream().filter(this::reports).toList();
        if (silence.on()) {
            silent.addAll(silence.vantages());
        } else {
            silent.removeAll(silence.vantages());
        }
        regions.stream()
                .filter(region -> reports(region) != reporting.contains(region))
                .forEach(region -> {
                    reportedFor.put(region, silence.t() - quorumSince.getOrDefault(region, ALWAYS));
                    quorumSince.put(region, silence.t());
                });
    }

    private List<Place> places(String cdn, List<String> regions) {
        return (regions.isEmpty() ? configuration.regionNames() : regions)
                .stream().map(region -> new Place(cdn, region)).toList();
    }

    private void begin(String id, CaseEvent event, long until) {
        if (!refused.contains(id) && until > event.t()) {
            interventions.put(id, new Intervention(event, until));
            if (event instanceof CaseEvent.Drain drain) {
                drainsBegun.add(drain);
            }
        }
    }

    private void endInterventions() {
        interventions.values().stream()
                .mapToLong(Intervention::until)
                .filter(until -> until <= t)
                .max()
                .ifPresent(until -> lastEvent = Math.max(lastEvent, until));
        interventions.values().removeIf(one -> one.until() <= t);
    }

    // ---- time and configuration

    long t() {
        return t;
    }

    Configuration configuration() {
        return configuration;
    }

    Settings settings() {
        return configuration.settings();
    }

    /** Whether nothing has happened for this many seconds, except approvals. */
    boolean calmFor(long seconds) {
        return t - lastEvent >= seconds;
    }

    long lastEvent() {
        return lastEvent;
    }

    /** When the configuration changed last. */
    long configuredAt() {
        return configuredAt;
    }

    /** Whether the configuration or the demand has ever changed. */
    boolean reconfigured() {
        return configuredAt > ALWAYS || demandChanged;
    }

    /** A demand of 100 % is the same as none that is measured. */
    boolean demandMeasured() {
        return demand != 1;
    }

    /** Whether the controller has run for this many seconds. */
    boolean runsFor(long seconds) {
        return t - startedAt >= seconds;
    }

    long approvedAt() {
        return approvedAt;
    }

    private boolean is(String cdn, Cdn.Kind kind) {
        return configuration.cdn(cdn).filter(one -> one.kind() == kind).isPresent();
    }

    boolean isSorryPage(String cdn) {
        return is(cdn, Cdn.Kind.STATIC);
    }

    /** The CDNs of one kind that are configured now. */
    List<String> all(Cdn.Kind kind) {
        return configuration.cdns().stream()
                .filter(cdn -> cdn.kind() == kind)
                .map(Cdn::name)
                .toList();
    }

    // ---- answers

    /** By how much the provider may change a share. */
    int roundingBp() {
        return configuration.providers().getFirst().type().equals(Configuration.Provider.ROUNDING) ? 40 : 0;
    }

    Collection<String> regions() {
        return shares.keySet();
    }

    SortedMap<String, Integer> shares(String region) {
        return shares.getOrDefault(region, new TreeMap<>());
    }

    SortedMap<String, Integer> before(String region) {
        return before.getOrDefault(region, new TreeMap<>());
    }

    int share(String region, String cdn) {
        return shares(region).getOrDefault(cdn, 0);
    }

    /** Share that a CDN got since the previous check; below 0 when it lost some. */
    int gained(String region, String cdn) {
        return share(region, cdn) - before(region).getOrDefault(cdn, 0);
    }

    boolean changed(String region) {
        return !shares(region).equals(before(region));
    }

    /** The CDNs that users of a region have just left, completely or in part. */
    List<String> losers(String region) {
        return before(region).keySet().stream()
                .filter(cdn -> gained(region, cdn) < 0)
                .toList();
    }

    // ---- what works

    private Health health(String region, String cdn) {
        return health.getOrDefault(new Place(cdn, region), Health.GOOD);
    }

    private Stream<CaseEvent.Fail> faults(Place place) {
        return faults.getOrDefault(place, Map.of()).values().stream();
    }

    private double worstPage(Place place) {
        return faults(place)
                .mapToDouble(fault -> fault.requests().equals(CaseEvent.Fail.ONE_NETWORK)
                        ? Math.min(fault.ratio(), OF_ONE_NETWORK)
                        : fault.ratio())
                .max()
                .orElse(0);
    }

    private Stream<CaseEvent.Fail> faultsOfPage(String region, String cdn, String page) {
        return faults(new Place(cdn, region))
                .filter(fault -> List.of(CaseEvent.Fail.ALL, page).contains(fault.requests()));
    }

    /** Whether one of its faults has ended, and not every agent has probed it since. */
    boolean faultJustEnded(String region, String cdn) {
        return faults(new Place(cdn, region))
                .anyMatch(fault ->
                        fault.ratio() == 0 && t - fault.t() < settings().interval());
    }

    /** Whether every request for every page has failed for this many seconds. */
    boolean servesNoPage(String region, String cdn, long seconds) {
        return settings().probeNames().stream()
                .allMatch(page -> faultsOfPage(region, cdn, page)
                        .anyMatch(fault -> fault.ratio() == 1 && t - fault.t() >= seconds));
    }

    /** Whether some page fails less at one CDN than at another, and no page is dead only there. */
    boolean servesWhatFails(String region, String cdn, String other) {
        List<String> pages = settings().probeNames();
        return pages.stream().anyMatch(page -> failing(region, cdn, page) < failing(region, other, page))
                && pages.stream()
                        .noneMatch(page -> failing(region, cdn, page) == 1 && failing(region, other, page) < MANY);
    }

    /** The part of all requests that fail, if all pages are requested equally often. */
    double failingOfAllPages(String region, String cdn) {
        return settings().probeNames().stream()
                .mapToDouble(page -> failing(region, cdn, page))
                .average()
                .orElse(0);
    }

    boolean failAlike(String region, String cdn, String other) {
        return settings().probeNames().stream()
                .allMatch(page -> failing(region, cdn, page) == failing(region, other, page));
    }

    private double failing(String region, String cdn, String page) {
        return faultsOfPage(region, cdn, page)
                .mapToDouble(CaseEvent.Fail::ratio)
                .max()
                .orElse(0);
    }

    /** The part of the requests for the worst page that fail, from 0 to 1. */
    double failing(String region, String cdn) {
        return health(region, cdn).failing();
    }

    /** Whether every request for some page has failed for this many seconds. */
    boolean dead(String region, String cdn, long seconds) {
        return failing(region, cdn) == 1 && t - health(region, cdn).since() >= seconds;
    }

    boolean slow(String region, String cdn) {
        return health(region, cdn).slow() > 1;
    }

    /** Whether every request was answered as usual for this many seconds. */
    boolean works(String region, String cdn, long seconds) {
        Health now = health(region, cdn);
        return now.failing() == 0 && now.slow() == 1 && t - now.since() >= seconds;
    }

    /** Whether these requests have failed in the same way for this many seconds. */
    boolean steady(String region, String cdn, long seconds) {
        return t - health(region, cdn).since() >= seconds;
    }

    /** Whether at most a few requests have failed for this many seconds, apart from a fault that began just now. */
    boolean usable(String region, String cdn, long seconds) {
        Health now = health(region, cdn);
        boolean failing = now.failing() >= MANY && t - now.since() >= NOTICED;
        return !failing && t - now.badUntil() >= seconds;
    }

    /** Whether more than one network sees a fault. */
    boolean anyFault(String region) {
        return configuration.cdns().stream()
                .map(cdn -> health(region, cdn.name()))
                .anyMatch(now -> now.failing() > OF_ONE_NETWORK || now.slow() != 1);
    }

    boolean allWorks() {
        return health.values().stream().allMatch(now -> now.failing() == 0 && now.slow() == 1)
                && silent.isEmpty()
                && signals.keySet().stream().noneMatch(cdn -> badSignal(cdn, 0))
                && failingProviders.isEmpty()
                && gatesAccept(0)
                && demand == 1;
    }

    /** Whether the signal of an edge has reported errors, or had no value, for this many seconds. */
    boolean badSignal(String cdn, long seconds) {
        CaseEvent.Signal last = signals.get(cdn);
        return last != null && (last.errors() == null || last.errors() > 0) && t - last.t() >= seconds;
    }

    /** Whether the signal of an edge has reported errors for this many seconds. */
    boolean usersReportErrors(String cdn, long seconds) {
        CaseEvent.Signal last = signals.get(cdn);
        return last != null && last.errors() != null && badSignal(cdn, seconds);
    }

    boolean ending(String cdn) {
        return configuration.cdn(cdn).filter(Cdn::ending).isPresent();
    }

    /** The largest share of a region that the custom rules allow a CDN. */
    int allowedBp(String cdn) {
        return 100 * configuration.cdn(cdn).map(Cdn::atMost).orElse(100);
    }

    boolean gated(String cdn) {
        return configuration.cdn(cdn).filter(Cdn::gated).isPresent();
    }

    boolean gateOpen(String cdn) {
        return openGates.contains(cdn);
    }

    /** Whether gates have accepted requests for this many seconds. */
    boolean gatesAccept(long seconds) {
        return t - gatesAcceptSince >= seconds;
    }

    private boolean reports(String region) {
        long silentOnes = silent.stream()
                .filter(vantage -> vantage.startsWith(region + "-"))
                .count();
        return settings().networks() - silentOnes >= Configuration.QUORUM;
    }

    /** Whether enough networks of a region have reported for this many seconds. */
    boolean quorum(String region, long seconds) {
        return reports(region) && t - quorumSince.getOrDefault(region, ALWAYS) >= seconds;
    }

    boolean noQuorum(String region, long seconds) {
        return !reports(region) && t - quorumSince.getOrDefault(region, ALWAYS) >= seconds;
    }

    /** For how many seconds a region has had no quorum. */
    long silentFor(String region) {
        return reports(region) ? 0 : t - quorumSince.getOrDefault(region, ALWAYS);
    }

    /** Whether a CDN without users is dead, and a quorum saw that before the region became silent. */
    boolean lastSeenDead(String region, String cdn) {
        return !reports(region)
                && !before(region).containsKey(cdn)
                && dead(region, cdn, silentFor(region) + NOTICED)
                && reportedFor.getOrDefault(region, 0L) >= NOTICED;
    }

    // ---- operators

    private <T extends CaseEvent> Stream<T> inForce(Class<T> kind) {
        return interventions.values().stream()
                .map(Intervention::event)
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    boolean intervened() {
        return !interventions.isEmpty();
    }

    /** Whether a CDN has been drained in a region for this many seconds. */
    boolean drained(String region, String cdn, long seconds) {
        return inForce(CaseEvent.Drain.class)
                .anyMatch(drain -> drain.target().equals(cdn) && drain.covers(region) && t - drain.t() >= seconds);
    }

    /** Whether the last reports of a quorum expired after every drain of a CDN had begun. Such a drain pauses. */
    boolean lostQuorumDuringDrain(String region, String cdn) {
        long expired = quorumSince.getOrDefault(region, ALWAYS) + NOTICED;
        return !reports(region)
                && inForce(CaseEvent.Drain.class)
                        .filter(drain -> drain.target().equals(cdn) && drain.covers(region))
                        .allMatch(drain -> drain.t() < expired);
    }

    /** The drains that began since the previous check. */
    List<CaseEvent.Drain> drainsBegun() {
        return drainsBegun;
    }

    boolean anyDrained(String region) {
        return configuration.cdns().stream().anyMatch(cdn -> drained(region, cdn.name(), 0));
    }

    boolean pinned(String region) {
        return inForce(CaseEvent.Pin.class).anyMatch(pin -> pin.region() == null || region.equals(pin.region()));
    }

    /** Whether a pin of the region names a CDN that is no longer configured. It cannot be published any more. */
    boolean pinnedToRemoved(String region) {
        return inForce(CaseEvent.Pin.class)
                .filter(pin -> pin.region() == null || region.equals(pin.region()))
                .flatMap(pin -> pin.shares().keySet().stream())
                .anyMatch(cdn -> configuration().cdn(cdn).isEmpty() && share(region, cdn) == 0);
    }

    boolean anyPinned() {
        return inForce(CaseEvent.Pin.class).findAny().isPresent();
    }

    /** Whether a freeze with one of these scopes has been in force for this many seconds. */
    boolean frozen(long seconds, String... scopes) {
        return inForce(CaseEvent.Freeze.class)
                .anyMatch(freeze -> List.of(scopes).contains(freeze.scope()) && t - freeze.t() >= seconds);
    }

    /** Whether Trimtab may fail over in a region, and could write it. */
    boolean mayFailOver(String region) {
        return !pinned(region)
                && !frozen(0, "everything", "writes")
                && settings().automation().equals("auto")
                && writable()
                && quorum(region, 60);
    }

    /** Whether Trimtab may change the shares of a region without a fault. */
    boolean mayRebalance(String region) {
        return mayFailOver(region) && !frozen(0, "returns");
    }

    /** Whether the DNS provider accepts writes. */
    boolean writable() {
        return t - providerFailed > PROVIDER_RECOVERS;
    }

    // ---- capacity

    /**
     * The load of a CDN, as a percentage of all users' requests. At an origin, the requests that cold caches cannot
     * answer count, too.
     */
    double load(String cdn, SortedMap<String, SortedMap<String, Integer>> split) {
        return load(cdn, split, Cdn::cold);
    }

    /** The same if all caches are warm. */
    double leastLoad(String cdn, SortedMap<String, SortedMap<String, Integer>> split) {
        return load(cdn, split, Cdn::warm);
    }

    private double load(
            String cdn, SortedMap<String, SortedMap<String, Integer>> split, ToIntFunction<Cdn> hitPercent) {
        double load = 0;
        double users = configuration.regions().stream()
                        .mapToInt(Configuration.Region::users)
                        .sum()
                / 100.0;
        for (Configuration.Region region : configuration.regions()) {
            for (Map.Entry<String, Integer> share :
                    split.getOrDefault(region.name(), new TreeMap<>()).entrySet()) {
                load += region.users()
                        / users
                        * share.getValue()
                        / 10_000.0
                        * requests(cdn, share.getKey(), hitPercent);
            }
        }
        return load * demand;
    }

    /** The part of the requests to one CDN that reach another one. */
    private double requests(String cdn, String at, ToIntFunction<Cdn> hitPercent) {
        if (cdn.equals(at)) {
            return 1;
        }
        return is(cdn, Cdn.Kind.ORIGIN)
                ? configuration
                        .cdn(at)
                        .filter(Cdn::cached)
                        .map(cache -> 1 - hitPercent.applyAsInt(cache) / 100.0)
                        .orElse(0.0)
                : 0;
    }

    /** The largest load that a CDN may have. An origin keeps a tenth of its capacity free. */
    double limit(String cdn) {
        return configuration
                .cdn(cdn)
                .filter(Cdn::limited)
                .map(one -> one.capacity() * (one.kind() == Cdn.Kind.ORIGIN ? 0.9 : 1))
                .orElse(Double.MAX_VALUE);
    }

    /** Whether the users of removed CDNs, who go with any write, would fill all targets that work in a region. */
    boolean removedTakeAllRoom(String region) {
        double removed = shares.values().stream()
                .flatMap(split -> split.keySet().stream())
                .distinct()
                .filter(cdn -> configuration.cdn(cdn).isEmpty())
                .mapToDouble(cdn -> load(cdn, shares))
                .sum();
        return removed > 0
                && removed
                        >= configuration.cdns().stream()
                                .map(Cdn::name)
                                .filter(cdn -> !isSorryPage(cdn) && !dead(region, cdn, 0))
                                .mapToDouble(cdn -> Math.max(0, limit(cdn) - load(cdn, shares)))
                                .sum();
    }

    /** Whether the configured CDNs together can serve all users. */
    boolean capacitiesSuffice() {
        return configuration.cdns().stream()
                        .filter(cdn -> cdn.kind() != Cdn.Kind.STATIC && (!cdn.gated() || gateOpen(cdn.name())))
                        .mapToDouble(cdn -> limit(cdn.name()))
                        .sum()
                >= 100 * demand;
    }

    SortedMap<String, SortedMap<String, Integer>> split() {
        return shares;
    }

    SortedMap<String, SortedMap<String, Integer>> splitBefore() {
        return before;
    }

    /** Whether a CDN can take this share of a region over from another one, with a little to spare. */
    boolean room(String region, String cdn, int bp, String from) {
        TreeMap<String, SortedMap<String, Integer>> moved = new TreeMap<>(shares);
        TreeMap<String, Integer> split = new TreeMap<>(shares(region));
        split.merge(cdn, bp, Integer::sum);
        split.merge(from, -bp, Integer::sum);
        moved.put(region, split);
        return share(region, cdn) + bp <= allowedBp(cdn)
                && configuration.cdns().stream()
                        .filter(one -> one.name().equals(cdn) || one.kind() == Cdn.Kind.ORIGIN)
                        .allMatch(one -> load(one.name(), moved) <= 0.94 * limit(one.name()));
    }
}

package dev.trimtab.sim.recording;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimProvider;
import dev.trimtab.sim.world.SimWorld;
import dev.trimtab.sim.world.SimZone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replays a recording with one configuration: the real control loop with in-memory zones that accept every write. */
final class ReplayedConfiguration {
    /**
     * Until all agents have reported once, alerts about missing reports and quorums are caused by the start of the
     * recording and are ignored.
     */
    private static final Duration START_UP = Duration.ofSeconds(10);

    private final Spec spec;
    private final SimWorld world;
    private final SimController controller;
    private final ProbeStatistics statistics;
    private final UserImpact impact;
    private final List<BacktestResult.ReportedEvent> verdicts = new ArrayList<>();
    private final List<BacktestResult.Moved> moves = new ArrayList<>();
    private final List<BacktestResult.ReportedEvent> held = new ArrayList<>();
    private final List<BacktestResult.ReportedEvent> alarms = new ArrayList<>();
    private final Map<SteeredName, Publication> published = new HashMap<>();
    private Optional<Instant> begun = Optional.empty();

    /** @param can capabilities of each provider */
    ReplayedConfiguration(Spec spec, Map<ProviderId, Capabilities> can) {
        this.spec = spec;
        this.statistics = new ProbeStatistics(check -> Recordable.usersPath(spec, check));
        this.impact = new UserImpact(spec, statistics);
        this.world =
                new SimWorld(spec.providers().keySet(), id -> can.getOrDefault(id, SimProvider.GLOBAL), Instant.EPOCH);
        this.controller = world.controller("backtest", spec, this::event);
    }

    /**
     * Sets the records that were published at the start of the recording, because a new controller continues with those
     * of its predecessor.
     */
    void seed(Map<SteeredName, SortedMap<RegionId, Shares>> recorded, Instant at) {
        recorded.forEach((name, regions) -> {
            NameSpec configured = spec.names().get(name);
            if (configured != null && Recordable.holds(configured, regions.values())) {
                seed(configured, regions, at);
            }
        });
    }

    private void seed(NameSpec name, Map<RegionId, Shares> regions, Instant at) {
        List<SimZone> ofName = world.zones().stream()
                .filter(zone -> name.providers().contains(zone.id()))
                .toList();
        List<RegionId> steered = Capabilities.commonRegions(
                name, ofName.stream().map(SimZone::capabilities).toList());
        TreeMap<RegionId, Shares> shares = new TreeMap<>(regions);
        shares.keySet().retainAll(steered);
        if (!shares.containsKey(RegionId.DEFAULT)) {
            return;
        }
        Plan plan = new Plan(name.name(), shares, new TreeMap<>());
        Publication publication = new Publication(plan, new Generation(0, 1), Move.FIRST, at);
        ofName.forEach(zone -> zone.provider().begin(publication.recordSet(name, SimController.OWNER)));
    }

    /** Adds a report without the checks that this configuration does not contain. */
    void receive(Report report, Instant at) {
        if (!spec.vantages().containsKey(report.vantage())) {
            return;
        }
        List<Observation> lines = report.observations();
        List<Observation> kept = lines.stream()
                .filter(line -> Recordable.configured(spec, line.check()))
                .toList();
        Report ours = kept.size() == lines.size()
                ? report
                : new Report(
                        report.vantage(),
                        report.epoch(),
                        report.sequence(),
                        report.assignment(),
                        kept,
                        report.control());
        if (controller.feed().receive(ours, at)) {
            statistics.receive(ours, at);
        }
    }

    void round(Instant at) {
        Duration passed = begun.isEmpty() ? Duration.ZERO : Duration.between(world.now(), at);
        begun = begun.or(() -> Optional.of(at));
        impact.charge(controller.loop().view(), passed, at);
        // This controller has been the leader all the time, including gaps of the recording.
        controller.lead(at).names().values().forEach(this::moved);
    }

    /** Skips a time without reports. */
    void skip(Instant to) {
        world.now(to);
    }

    private void moved(NameView name) {
        Optional<Publication> is = name.publication();
        if (is.isEmpty()) {
            return;
        }
        Publication before = published.put(name.spec().name(), is.get());
        if (before == null || before.plan().sameSharesAs(is.get().plan())) {
            return;
        }
        List<BacktestResult.Change> changes = new ArrayList<>();
        is.get().plan().shares().forEach((region, after) -> {
            Shares was = before.plan().in(region);
            if (!was.equals(after)) {
                changes.add(new BacktestResult.Change(region, was, after));
            }
        });
        moves.add(new BacktestResult.Moved(
                world.now(),
                name.spec().name(),
                Optional.of(is.get().move()),
                name.lastMove().map(decision -> decision.because()).orElse(""),
                changes,
                is.get().move() == Move.ESCAPE
                        ? Hindsight.of(spec, statistics, name.spec(), name.regions(), changes, world.now())
                        : BacktestResult.Right.NOT_ASKED));
    }

    private void event(Event event) {
        BacktestResult.ReportedEvent line = new BacktestResult.ReportedEvent(
                event.at(), event.name(), event.type().word(), event.sentence());
        switch (event.type()) {
            case VERDICT_CHANGED -> verdicts.add(line);
            case DECISION_HELD -> held.add(line);
            default -> {
                boolean early = begun.map(first -> world.now().isBefore(first.plus(START_UP)))
                        .orElse(true);
                if (event.type().severity() == Event.Severity.ALARM && !early) {
                    alarms.add(line);
                }
            }
        }
    }

    Spec spec() {
        return spec;
    }

    ProbeStatistics statistics() {
        return statistics;
    }

    /** Call it once, after the last round. */
    BacktestResult outcome() {
        return new BacktestResult(
                verdicts,
                moves,
                world.writersSince().size(),
                held,
                alarms,
                impact.unhealthyMinutes(),
                impact.failedMinutes());
    }
}

package dev.trimtab.sim.shadow;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillMeasurements;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillResults;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimProvider;
import dev.trimtab.sim.world.SimWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A shadow or tabletop drill: runs the real control loop with in-memory ports in virtual time, starting from the current plan and
 * probe results. The simulated CDN fails for a while and recovers. DNS and the real controller are not affected.
 */
public final class ShadowDrill {
    /** Time for the simulation to determine the health of all targets, as after a controller's start. */
    private static final Duration SETTLES_WITHIN = Duration.ofMinutes(10);

    /**
     * Users who have not returned after this time wait for an operator or for something that the drill does not
     * simulate.
     */
    private static final Duration RETURNS_WITHIN = Duration.ofHours(12);

    /** After a change, every second is simulated for this time, and then every fifth. */
    private static final long CLOSELY_SECONDS = 180;

    private static final long LONG_STEP_SECONDS = 5;

    /** The timeline of a run holds 200 entries. The others are for the scenario's remarks. */
    private static final int EVENTS_MAX = 150;

    /**
     * The result of the drill.
     *
     * @param events events, with the time since the start of the fault
     * @param before shares by region
     * @param during shares by region when the CDN had the fewest users
     * @param moved time from the start of the fault until every provider has a plan with fewer users at the CDN
     * @param restored time from the end of the fault to the original shares; empty if they were not restored within 12
     *     h
     * @param detected time from the start of the fault to the verdict
     * @param decided time from that verdict to the plan
     */
    public record Shown(
            List<TimedEvent> events,
            SortedMap<RegionId, Shares> before,
            SortedMap<RegionId, Shares> during,
            Optional<Duration> moved,
            Optional<Duration> restored,
            Optional<Duration> detected,
            Optional<Duration> decided,
            DrillOutcome outcome) {
        Shown ending(Optional<Duration> after, DrillOutcome how) {
            return new Shown(events, before, during, after, restored, detected, decided, how);
        }

        /** The run, ended with this result. */
        public DrillRun of(DrillRun run) {
            return run.shown(
                    before,
                    during,
                    new DrillMeasurements(moved, Optional.empty(), restored).with(next -> {
                        next.detected = detected;
                        next.decided = decided;
                    }),
                    events.stream()
                            .map(one -> new DrillRun.Entry(run.requestedAt().plus(one.after()), one.sentence()))
                            .toList(),
                    outcome);
        }
    }

    /** One event of the simulation. */
    public record TimedEvent(Duration after, String sentence) {}

    private final Drill drill;
    private final NameSpec name;
    private final Spec alone;
    private final SimWorld world;
    private final ShadowAgents agents;
    private final SimController controller;
    private final Instant start;
    private final List<TimedEvent> events = new ArrayList<>();
    private int eventsLeftOut;
    private Optional<Instant> faultAt = Optional.empty();
    private Instant changedAt;
    private Publication published;

    private ShadowDrill(
            RoundView round,
            NameView seen,
            Publication publication,
            Map<ProviderId, Capabilities> can,
            Collection<Report> reports,
            List<Intervention> interventions,
            Drill drill) {
        this.drill = drill;
        this.start = round.at();
        this.changedAt = start;
        this.name = seen.spec().asAutomatic();
        this.alone = round.spec()
                .with(
                        "shadow",
                        new TreeMap<>(Map.of(name.name(), name)),
                        round.spec().safetyRules());
        this.agents = new ShadowAgents(alone, drill, name.detect().interval(), reports);
        this.published = publication;
        this.world = new SimWorld(name.providers(), id -> can.getOrDefault(id, SimProvider.GLOBAL), start);
        world.signals(round::signals);
        interventions.forEach(world.store().interventions()::put);
        world.resume(seen);
        this.controller = world.controller("shadow", alone, this::receive);
    }

    /**
     * Runs a shadow or tabletop drill. Takes some seconds on one core.
     *
     * @param can capabilities of each provider
     * @param reports the newest report of each agent
     * @param interventions current interventions of operators, which the simulation respects
     * @param inTime asked before each round; the simulation ends without a result when it is false
     * @return empty if the name is not published yet or has no probe results
     */
    public static Optional<Shown> show(
            RoundView round,
            Map<ProviderId, Capabilities> can,
            Collection<Report> reports,
            List<Intervention> interventions,
            Drill drill,
            BooleanSupplier inTime) {
        NameView seen = round.names().get(drill.name());
        if (seen == null || seen.publication().isEmpty()) {
            return Optional.empty();
        }
        ShadowDrill copy = new ShadowDrill(round, seen, seen.publication().get(), can, reports, interventions, drill);
        return copy.agents.specs().isEmpty() ? Optional.empty() : Optional.of(copy.run(copy.scenario(), inTime));
    }

    private Scenario scenario() {
        return switch (drill) {
            case Drill.Shadow shadow -> new Scenario.Outage(shadow);
            case Drill.Tabletop tabletop -> new Incident(tabletop, alone, name, agents);
            case Drill other -> throw new IllegalArgumentException(other.kind().word() + " does not run on a copy");
        };
    }

    private void receive(Event event) {
        if (event.type().severity() == Event.Severity.INFO || faultAt.isEmpty()) {
            return;
        }
        if (events.size() < EVENTS_MAX) {
            events.add(new TimedEvent(Duration.between(faultAt.get(), world.now()), event.sentence()));
        } else {
            eventsLeftOut++;
        }
    }

    private Shown run(Scenario scenario, BooleanSupplier inTime) {
        Instant latest = start.plus(SETTLES_WITHIN);
        while (world.now().isBefore(latest) && !settled() && inTime.getAsBoolean()) {
            round(Scenario.Faults.NONE);
            advance(at -> Scenario.Faults.NONE);
        }
        SortedMap<RegionId, Shares> before = shares();
        Instant began = world.now();
        faultAt = Optional.of(began);
        changedAt = world.now();
        Reaction reaction = new Reaction(drill, before);
        Function<Instant, Scenario.Faults> faults = at -> at.isBefore(began.plus(scenario.lasts()))
                ? scenario.at(Duration.between(began, at))
                : Scenario.Faults.NONE;
        List<Instant> onsets = scenario.onsets().stream().map(began::plus).toList();
        while (world.now().isBefore(began.plus(scenario.lasts())) && inTime.getAsBoolean()) {
            RoundView round = round(faults.apply(world.now()));
            reaction.see(Duration.between(began, world.now()), round, world.zones());
            if (onsets.stream()
                    .anyMatch(at ->
                            !at.isBefore(world.now()) && !at.isAfter(world.now().plusSeconds(LONG_STEP_SECONDS)))) {
                changedAt = world.now();
            }
            advance(faults);
        }
        Instant mended = world.now();
        changedAt = world.now();
        boolean over = !world.now().isBefore(began.plus(scenario.lasts()));
        if (over) {
            events.add(new TimedEvent(Duration.between(began, world.now()), "the fault is over"));
        }
        while (!shares().equals(before) && world.now().isBefore(mended.plus(RETURNS_WITHIN)) && inTime.getAsBoolean()) {
            round(Scenario.Faults.NONE);
            advance(at -> Scenario.Faults.NONE);
        }
        if (eventsLeftOut > 0) {
            events.add(new TimedEvent(
                    Duration.between(began, world.now()), eventsLeftOut + " later events are not shown"));
        }
        Optional<Duration> moved = reaction.applied(scenario.onsets());
        boolean restored = over && shares().equals(before);
        Shown shown = new Shown(
                Stream.concat(scenario.remarks().stream(), events.stream())
                        .sorted(Comparator.comparing(TimedEvent::after))
                        .toList(),
                before,
                reaction.fewest(),
                moved,
                restored ? Optional.of(Duration.between(mended, world.now())) : Optional.empty(),
                reaction.detected(scenario.onsets()),
                reaction.decided(),
                completed(moved));
        if (restored || !world.now().isBefore(mended.plus(RETURNS_WITHIN))) {
            return scenario.judged(shown);
        }
        return shown.ending(
                moved,
                new DrillOutcome(
                        DrillOutcome.By.ABORTED,
                        "the request's time was used up after "
                                + DrillResults.text(Duration.between(began, world.now()))
                                + " of simulated time; choose a shorter fault or incident"));
    }

    private static DrillOutcome completed(Optional<Duration> moved) {
        return new DrillOutcome(
                DrillOutcome.By.COMPLETED,
                moved.map(time -> "the copy moved users away after " + time.toSeconds() + " s")
                        .orElse("the copy moved no users"));
    }

    private SortedMap<RegionId, Shares> shares() {
        return published.plan().shares();
    }

    private boolean settled() {
        return controller
                .loop()
                .view()
                .flatMap(view -> Optional.ofNullable(view.names().get(drill.name())))
                .filter(seen -> !seen.verdicts().isEmpty()
                        && seen.verdicts().values().stream()
                                .flatMap(byCdn -> byCdn.entrySet().stream())
                                .filter(verdict -> verdict.getKey().equals(drill.cdn()))
                                .allMatch(verdict -> verdict.getValue().state().usable()))
                .isPresent();
    }

    private RoundView round(Scenario.Faults faults) {
        world.zones().forEach(zone -> zone.callResult(faults.calls(zone.id())));
        faults.interventions(world.now()).forEach(world.store().interventions()::put);
        agents.probe(second(), faults);
        agents.reports(second(), faults).forEach(report -> controller.feed().receive(report, world.now()));
        RoundView round = controller.lead(world.now());
        Publication next = Optional.ofNullable(round.names().get(drill.name()))
                .flatMap(NameView::publication)
                .orElse(published);
        if (!next.plan().shares().equals(shares())) {
            changedAt = world.now();
        }
        published = next;
        return round;
    }

    /** Lets the time pass until the next round. */
    private void advance(Function<Instant, Scenario.Faults> faults) {
        long further = world.now().isBefore(changedAt.plusSeconds(CLOSELY_SECONDS)) ? 1 : LONG_STEP_SECONDS;
        // Every second is simulated for the agents, because each agent probes at most once per call.
        for (long i = 1; i < further; i++) {
            agents.probe(second() + i, faults.apply(world.now().plusSeconds(i)));
        }
        world.now(world.now().plusSeconds(further));
    }

    private long second() {
        return Duration.between(start, world.now()).toSeconds();
    }
}

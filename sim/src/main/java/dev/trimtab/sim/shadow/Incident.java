package dev.trimtab.sim.shadow;

import static dev.trimtab.operations.drill.DrillResults.text;

import dev.trimtab.config.IncidentIndex;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.sim.engine.EnginePolicy;
import dev.trimtab.sim.replay.Agents;
import dev.trimtab.sim.replay.Library;
import dev.trimtab.sim.replay.Policy.ScriptStep;
import dev.trimtab.sim.replay.ReplayWorld;
import dev.trimtab.sim.replay.Script;
import dev.trimtab.sim.replay.ScriptReader;
import dev.trimtab.sim.shadow.ShadowDrill.TimedEvent;
import dev.trimtab.sim.world.SimProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** An incident of the library as the scenario of a tabletop drill, from its first fault to the end of its last. */
final class Incident implements Scenario {
    /** The copy runs while a request waits. Only the library's month without an incident is longer. */
    private static final Duration LONGEST = Duration.ofHours(24);

    /** A CDN has started to fail when this part of its probes fails. Scripts have noise below it. */
    private static final double FAILING = 0.01;

    /** A CDN is down when this part of its probes fails. */
    private static final double DOWN = 0.5;

    /** While a smaller part of its users' requests fails, a CDN counts as working. */
    private static final double HARMFUL = 0.05;

    private static final Duration DRAIN_USUALLY = Duration.ofDays(1);

    private final Drill.Tabletop drill;
    private final NameSpec name;
    private final Script script;
    private final ReplayWorld world;
    private final ScriptStep calm;
    private final IncidentCast cast;
    private final String role;
    private final Duration from;
    private final Duration whole;
    private final Duration lasts;
    private final Optional<Duration> failing;
    private final Optional<Duration> down;
    private Step step;

    /** @throws IllegalArgumentException when the library has no such incident */
    Incident(Drill.Tabletop drill, Spec spec, NameSpec name, ShadowAgents vantages) {
        this.drill = drill;
        this.name = name;
        this.script = script(drill.incident());
        this.world = new ReplayWorld(script, Set.of());
        this.calm = world.calm();
        this.cast = new IncidentCast(script, world.agents(), spec, name, drill, vantages);
        this.role = cast.role(drill.cdn()).orElseThrow();
        List<Script.Line> played = script.events().stream().filter(cast::plays).toList();
        Duration first = played.stream()
                .map(Script.Line::from)
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        Duration last = played.stream()
                .map(Script.Line::until)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        this.from = script.step().multipliedBy(first.dividedBy(script.step()));
        this.whole = last.minus(from);
        this.lasts = whole.compareTo(LONGEST) < 0 ? whole : LONGEST;
        this.failing = firstFailing(FAILING);
        this.down = firstFailing(DOWN);
        this.step = new Step(world.tick(number(Duration.ZERO)));
    }

    private static Script script(String id) {
        String text =
                Library.script(id).orElseThrow(() -> new IllegalArgumentException("the library has no incident " + id));
        return switch (ScriptReader.read(text)) {
            case ScriptReader.Read read -> read.script();
            case ScriptReader.Unreadable unreadable ->
                throw new IllegalStateException("the library's script " + id + " is invalid: " + unreadable.problems());
        };
    }

    private Optional<Duration> firstFailing(double part) {
        Set<String> probes = cast.probes();
        probes.retainAll(ReplayWorld.kinds().keySet());
        return first(at -> cast.regions().stream()
                .anyMatch(
                        region -> probes.stream().anyMatch(probe -> world.probeFail(role, region, probe, at) >= part)));
    }

    /** @param holds for a time of the script */
    private Optional<Duration> first(Predicate<Duration> holds) {
        return Stream.iterate(Duration.ZERO, after -> after.compareTo(lasts) < 0, after -> after.plus(script.step()))
                .filter(after -> holds.test(from.plus(after)))
                .findFirst();
    }

    private int number(Duration after) {
        return (int) from.plus(after).dividedBy(script.step());
    }

    @Override
    public Duration lasts() {
        return lasts;
    }

    @Override
    public Faults at(Duration after) {
        if (step.tick.number() != number(after)) {
            step = new Step(world.tick(number(after)));
        }
        return step;
    }

    @Override
    public List<Duration> onsets() {
        return Stream.concat(failing.stream(), down.stream()).toList();
    }

    @Override
    public List<TimedEvent> remarks() {
        List<String> sentences = new ArrayList<>();
        sentences.add(script.title() + "; played from " + script.t0().plus(from) + " for " + text(lasts));
        sentences.addAll(cast.sentences());
        if (lasts.compareTo(whole) < 0) {
            sentences.add("left out: the last " + text(whole.minus(lasts)) + ", to limit the time of the simulation");
        }
        List<TimedEvent> remarks = new ArrayList<>();
        sentences.forEach(sentence -> remarks.add(new TimedEvent(Duration.ZERO, sentence)));
        failing.filter(any -> !failing.equals(down))
                .ifPresent(after -> remarks.add(new TimedEvent(after, "some probes of " + drill.cdn() + " fail")));
        down.ifPresent(after -> remarks.add(new TimedEvent(after, "most probes of " + drill.cdn() + " fail")));
        for (Script.Line line : script.events()) {
            Duration after = line.from().minus(from);
            if (cast.plays(line) && after.compareTo(lasts) < 0) {
                cast.drained(line).ifPresent(cdn -> remarks.add(new TimedEvent(after, "an operator drains " + cdn)));
                line.state()
                        .filter(any -> line.probes().contains(IncidentCast.DNS_API))
                        .ifPresent(state -> remarks.add(new TimedEvent(
                                after,
                                "the API of the DNS provider has the state " + state + " for "
                                        + text(line.until().minus(line.from())))));
            }
        }
        return remarks;
    }

    /** In some incidents, the right reaction is to leave the users where they are. */
    @Override
    public ShadowDrill.Shown judged(ShadowDrill.Shown shown) {
        boolean stay = IncidentIndex.lines().stream()
                .anyMatch(line ->
                        line.id().equals(drill.incident()) && line.right().equals("stay"));
        if (!stay) {
            return shown;
        }
        if (shown.before().equals(shown.during())) {
            // A time without a move marks this result in the store, and earlier versions take it as a pass.
            return shown.ending(
                    Optional.of(Duration.ZERO),
                    new DrillOutcome(
                            DrillOutcome.By.COMPLETED, "the copy moved no users, which is right in this incident"));
        }
        boolean harmless = first(
                        at -> cast.regions().stream().anyMatch(region -> world.userFail(role, region, at) >= HARMFUL))
                .isEmpty();
        return harmless && shown.moved().isPresent()
                ? shown.ending(
                        shown.moved(),
                        new DrillOutcome(
                                DrillOutcome.By.STOPPED,
                                "the copy moved users away from " + drill.cdn() + ", although it works for them"))
                : shown;
    }

    /** The faults during one step of the script. */
    private final class Step implements Faults {
        private final ScriptStep tick;

        /** Counts the probes, so that each one draws its own number. */
        private int probes;

        private boolean commanded;

        Step(ScriptStep tick) {
            this.tick = tick;
        }

        @Override
        public Effect on(VantageSpec vantage, CheckId check) {
            Optional<Agents.Agent> agent = cast.agent(vantage);
            Optional<String> target = cast.role(check.target().cdn());
            Optional<String> probe = cast.probe(check);
            if (agent.isEmpty() || target.isEmpty() || probe.isEmpty()) {
                return Effect.NONE;
            }
            double usual = calm.prober()
                    .probe(agent.get(), target.get(), probe.get(), 0)
                    .map(ScriptStep.Seen::rtt)
                    .orElse(1.0);
            return tick.prober()
                    .probe(agent.get(), target.get(), probe.get(), probes++)
                    .map(seen ->
                            new Effect(seen.failure().map(EnginePolicy::outcome), seen.bad() ? 1 : seen.rtt() / usual))
                    .orElse(Effect.NONE);
        }

        @Override
        public boolean cutsOff(VantageSpec vantage) {
            return cast.agent(vantage)
                    .filter(agent -> !tick.links().getOrDefault(agent.id(), true))
                    .isPresent();
        }

        @Override
        public boolean blinds(VantageSpec vantage) {
            return cast.agent(vantage)
                    .filter(agent -> !tick.controls().getOrDefault(agent.id(), true))
                    .isPresent();
        }

        @Override
        public SimProvider.CallResult calls(ProviderId provider) {
            return name.providers().indexOf(provider) == 0
                    ? EnginePolicy.callResult(
                            tick.stating().word(IncidentCast.DNS_API).orElse("ok"))
                    : SimProvider.CallResult.FINE;
        }

        @Override
        public List<Intervention> interventions(Instant now) {
            List<Intervention> drains = new ArrayList<>();
            for (Script.Line line : commanded ? List.<Script.Line>of() : tick.injects()) {
                Duration ttl = line.inject()
                        .flatMap(inject -> inject.duration("ttl"))
                        .filter(Duration::isPositive)
                        .orElse(DRAIN_USUALLY);
                Intervention.Claim claim =
                        new Intervention.Claim("operator", "as in the incident", now, now.plus(ttl), new TreeSet<>());
                cast.drained(line)
                        .ifPresent(cdn -> drains.add(new Intervention.Drain(
                                "drain-" + line.index(), cdn, new TreeSet<>(), new TreeSet<>(), claim)));
            }
            commanded = true;
            return drains;
        }
    }
}

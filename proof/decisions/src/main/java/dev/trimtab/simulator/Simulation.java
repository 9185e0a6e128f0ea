package dev.trimtab.simulator;

import dev.trimtab.core.event.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Simulates one seed: an installation, a storm of faults, and a time without faults. The {@link Invariants} must hold
 * during the storm. Afterwards the zone must reach the expected records within the time limits of {@link
 * ExpectedRecords} and stay there.
 */
public final class Simulation {
    private static final Duration CHECK_EVERY = Duration.ofSeconds(10);

    /** How long the zone must be correct to count as stable. */
    private static final Duration STAYS = Duration.ofMinutes(3);

    private final SeededWorld world;
    private final Faults faults;
    private final ExpectedRecords truth;
    private final SeededRandom random;
    private final Instant stormEnds;
    private final boolean death;

    /**
     * The result of a simulation.
     *
     * @param broken violations in order
     * @param digest digest of the whole log
     * @param newest the last lines of the log
     * @param writes the writes that DNS providers accepted, one per line
     * @param affected number of occurrences of each fault
     */
    public record Result(
            long seed,
            List<String> broken,
            String digest,
            List<String> newest,
            List<String> writes,
            Map<Fault, Integer> affected,
            Figures figures) {
        public boolean passed() {
            return broken.isEmpty();
        }
    }

    /**
     * Statistics of a simulation.
     *
     * @param simulated simulated time
     * @param resumed writes that continued after their process had been suspended
     * @param lostRaces older plans that replaced a newer one at a provider without compare-and-set
     * @param badUserMinutes minutes of failed use, with all users counted as one
     */
    public record Figures(
            Duration simulated,
            int writes,
            int decisions,
            int leaders,
            int resumed,
            int lostRaces,
            int holds,
            double badUserMinutes) {}

    private final long seed;

    public Simulation(long seed) {
        this(seed, SimulatedInstallation.of(seed), List.of(Fault.values()));
    }

    Simulation(long seed, SimulatedInstallation setting, List<Fault> from) {
        this.seed = seed;
        this.world = new SeededWorld(seed, setting);
        this.truth = new ExpectedRecords(world);
        this.random = SeededRandom.of(seed, "storm");
        this.stormEnds = SimClock.START.plus(random.between(Duration.ofMinutes(20), Duration.ofMinutes(70)));
        this.death = random.chance(0.4);
        this.faults = new Faults(world, random, stormEnds);
        if (!from.isEmpty()) {
            faults.draw(random.between(3, 12), from);
        }
    }

    SeededWorld world() {
        return world;
    }

    /** A storm, a calm time in which one CDN may be dead, and a calm time without faults. */
    public Result run() {
        Optional<GroundTruth.Failure> dead = Optional.empty();
        go(stormEnds.plusSeconds(1));
        if (death) {
            GroundTruth.Failure killed = faults.kill();
            dead = Optional.of(killed);
            reach("a dead CDN still has users", truth.failoverBound(), () -> truth.excess(killed.cdn()));
        }
        dead.ifPresent(killed -> world.groundTruth().recover(killed, world.now()));
        reach("the zone does not contain the expected records", truth.returnBound(), truth::difference);
        return result();
    }

    /** Runs without faults, except for an optional permanent one. For measurements and a normal day. */
    Result quiet(Duration length) {
        go(SimClock.START.plus(length));
        return result();
    }

    private void go(Instant end) {
        while (world.invariants().broken().isEmpty() && world.agenda().step(end)) {
            // Runs all events; the invariants are checked after each.
        }
    }

    /** Continues until the zone has been correct for a while or the time limit is reached. */
    private void reach(String otherwise, Duration bound, Supplier<Optional<String>> difference) {
        Instant last = world.now().plus(bound);
        Instant differed = world.now();
        Optional<String> wrong = difference.get();
        while (world.invariants().broken().isEmpty()
                && world.now().isBefore(wrong.isPresent() ? last : differed.plus(STAYS))) {
            go(world.now().plus(CHECK_EVERY));
            wrong = difference.get();
            differed = wrong.isPresent() ? world.now() : differed;
        }
        if (world.invariants().broken().isEmpty()) {
            wrong.ifPresent(what -> world.invariants()
                    .broken(otherwise + " " + bound.toSeconds() + " s after the faults stopped: " + what));
        }
    }

    /** The state of all controllers at the end, to analyse failures. */
    private void logFinalState() {
        for (SimulatedController controller : world.controllers()) {
            controller
                    .view()
                    .ifPresent(round -> round.names()
                            .forEach((name, view) -> world.log()
                                    .note(
                                            world.now(),
                                            controller.id() + (controller.leads() ? " is the leader" : ""),
                                            name + " " + view.decision().disposition() + " "
                                                    + view.decision().wanted() + " "
                                                    + view.decision().because()
                                                    + " " + view.decision().heldBy() + " " + view.targetStates())));
        }
    }

    private Result result() {
        logFinalState();
        Invariants.Counters counters = world.invariants().counters();
        return new Result(
                seed,
                world.invariants().broken(),
                world.log().digest(),
                world.log().newest(),
                world.log().writes(),
                faults.affected(),
                new Figures(
                        Duration.between(SimClock.START, world.now()),
                        counters.writes,
                        counters.decisions,
                        counters.leaders,
                        counters.resumed,
                        counters.lostRaces,
                        world.log().count(Event.Type.DECISION_HELD),
                        world.groundTruth().badUserMinutes()));
    }
}

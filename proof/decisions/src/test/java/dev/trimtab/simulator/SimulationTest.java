package dev.trimtab.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.records.Capabilities;
import dev.trimtab.sim.world.SimProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SimulationTest {
    /** Seeds that once found a bug. They remain as regression tests. */
    private static final List<Long> FOUND = List.of(
            // changes of demand moved a shared limit by hundredths, and each hundredth was written
            14L,
            // the limit on returns blocked CDNs that returned together forever
            20L,
            86L,
            160L,
            // a recovered CDN lost users to the return of another one, which was reported as a failover
            5258L,
            // an older plan replaced a newer one and could not be repaired while no reports arrived
            5175L,
            // one region kept the capacity that the failover of another one needed, and gave it up in ever smaller
            // steps
            4386L);

    @Test
    @Tag("slow")
    void ten_seeds_violate_no_invariant() {
        assertThat(withoutViolations(3))
                .hasSize(10)
                .extracting(Simulation.Result::digest)
                .doesNotHaveDuplicates();
    }

    @Test
    void a_simulation_violates_no_invariant_and_depends_only_on_its_seed() {
        Simulation.Result first = new Simulation(1).run();

        assertThat(first.broken()).isEmpty();
        assertThat(new Simulation(first.seed()).run().digest()).isEqualTo(first.digest());
    }

    @Test
    @Tag("decisions")
    void a_fixed_set_of_seeds_violates_no_invariant_and_covers_every_fault() {
        List<Simulation.Result> results = withoutViolations(30);

        Map<Fault, Integer> affected = new EnumMap<>(Fault.class);
        results.forEach(
                result -> result.affected().forEach((fault, times) -> affected.merge(fault, times, Integer::sum)));
        assertThat(affected).containsOnlyKeys(Fault.values());
        assertThat(results.stream()
                        .mapToInt(result -> result.figures().writes())
                        .sum())
                .isGreaterThan(200);
        assertThat(results.stream()
                        .mapToInt(result -> result.figures().leaders())
                        .sum())
                .isGreaterThan(35);
        assertThat(results.stream()
                        .mapToInt(result -> result.figures().resumed())
                        .sum())
                .as("writes that continued after their process had been suspended")
                .isPositive();
        assertThat(results.stream().mapToInt(result -> result.figures().holds()).sum())
                .isPositive();
    }

    /** The results of the first seeds and of the regression seeds. No seed may violate an invariant. */
    private static List<Simulation.Result> withoutViolations(int first) {
        List<Simulation.Result> results = new ArrayList<>();
        LongStream.concat(LongStream.rangeClosed(1, first), FOUND.stream().mapToLong(Long::longValue))
                .distinct()
                .forEach(seed -> results.add(new Simulation(seed).run()));
        assertThat(results)
                .allSatisfy(result -> assertThat(result.broken())
                        .as("replay it with: make sim SEEDS=1 FROM=%d", result.seed())
                        .isEmpty());
        return results;
    }

    @Test
    void random_numbers_of_one_actor_do_not_depend_on_others() {
        SeededRandom alone = SeededRandom.of(7, "v1");
        List<Double> expected = List.of(alone.between(0.0, 1.0), alone.between(0.0, 1.0));
        SeededRandom otherActor = SeededRandom.of(7, "v2");
        SeededRandom again = SeededRandom.of(7, "v1");
        otherActor.between(0.0, 1.0);

        assertThat(List.of(again.between(0.0, 1.0), again.between(0.0, 1.0))).isEqualTo(expected);
        assertThat(SeededRandom.of(8, "v1").between(0.0, 1.0)).isNotEqualTo(expected.get(0));
    }

    @Test
    @Tag("decisions")
    void without_compare_and_set_a_suspended_leader_can_win_one_race_which_is_repaired() {
        int lost = 0;
        for (long seed = 1; seed <= 40 && lost == 0; seed++) {
            SimulatedInstallation setting = contested(seed, SimulatedInstallation.UNCONDITIONAL);
            Simulation.Result result = new Simulation(seed, setting, stops()).run();
            assertThat(result.broken()).as("seed %d", seed).isEmpty();
            lost += result.figures().lostRaces();
        }
        assertThat(lost).as("at least one run must contain a lost race").isPositive();
    }

    @Test
    @Tag("decisions")
    void with_compare_and_set_a_suspended_leader_never_overwrites_a_newer_plan() {
        int resumed = 0;
        for (long seed = 1; seed <= 12; seed++) {
            Simulation.Result result = new Simulation(seed, contested(seed, SimProvider.GLOBAL), stops()).run();
            assertThat(result.broken()).as("seed %d", seed).isEmpty();
            assertThat(result.figures().lostRaces()).isZero();
            resumed += result.figures().resumed();
        }
        assertThat(resumed).isPositive();
    }

    @Test
    @Tag("decisions")
    void without_faults_there_is_no_write_after_the_first_plan() {
        Simulation quiet = new Simulation(5, SimulatedInstallation.of(5), List.of());

        Simulation.Result result = quiet.quiet(Duration.ofHours(6));

        assertThat(result.broken()).isEmpty();
        assertThat(result.figures().decisions())
                .as("at most the first plan of each name by each leader")
                .isBetween(1, quiet.world().setting().spec().names().size() * 2);
    }

    private static List<Fault> stops() {
        return List.of(
                Fault.LEADER_STANDS_STILL_IN_WRITE,
                Fault.LEADER_STANDS_STILL_IN_WRITE,
                Fault.CDN_FLAPS,
                Fault.CDN_DOWN,
                Fault.WEIGHTS_CHANGE);
    }

    /** An installation with at least two controllers and a provider with or without compare-and-set. */
    private static SimulatedInstallation contested(long seed, Capabilities capabilities) {
        SimulatedInstallation drawn = SimulatedInstallation.of(seed);
        return new SimulatedInstallation(
                drawn.spec(), 3, capabilities, 1, drawn.round(), drawn.sharedStore(), drawn.signals(), drawn.day());
    }
}

package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.C;
import static dev.trimtab.core.control.World.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.CdnSpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.Measure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Targets that are slow or fail some requests, from the probes to the records. */
class PartialFaultsTest {

    @Test
    void users_do_not_leave_a_slow_edge_for_one_that_fails_requests() {
        World world = new World().run(Duration.ofSeconds(30));
        world.failsEvery.put(B, 6);
        world.run(Duration.ofSeconds(7));
        world.slow.put(A, Duration.ofMillis(300));
        world.run(Duration.ofMinutes(3));

        assertThat(world.provider.applied())
                .allSatisfy(written -> assertThat(written.shares().of(B)).isLessThanOrEqualTo(5_000));
        assertThat(world.published().of(B)).isEqualTo(2_500);
    }

    @Test
    void users_leave_an_edge_that_fails_requests_for_one_that_they_left_because_it_is_slow() {
        World world = new World().run(Duration.ofSeconds(30));
        world.slow.put(A, Duration.ofMillis(300));
        world.run(Duration.ofSeconds(40));
        assertThat(world.published().of(B)).isEqualTo(7_500);

        world.failsEvery.put(B, 3);
        world.run(Duration.ofMinutes(4));
        assertThat(world.published().of(B)).isLessThanOrEqualTo(2_500);

        int writes = world.writes();
        world.run(Duration.ofMinutes(1));
        assertThat(world.provider.applied().subList(writes - 1, world.writes()))
                .extracting(written -> written.shares().of(A))
                .as("and they stay there")
                .isSorted();
    }

    @Test
    void at_a_provider_with_one_answer_users_leave_an_edge_that_fails_a_quarter_of_the_requests() {
        World world = World.withOneAnswer();
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(A)).isEqualTo(10_000);

        world.failsEvery.put(A, 3);
        world.run(Duration.ofMinutes(4));
        assertThat(world.published().of(B)).isEqualTo(10_000);
        assertThat(world.writes()).isEqualTo(2);

        world.failsEvery.remove(A);
        world.run(Duration.ofMinutes(8));
        assertThat(world.published().of(A)).isEqualTo(10_000);
        assertThat(world.writes()).isEqualTo(3);
    }

    @Test
    void a_slow_edge_gets_no_users_back_while_a_fast_one_can_take_them() {
        World world = new World().withNames(name -> name.target(C, 50)).run(Duration.ofSeconds(30));
        world.slow.put(A, Duration.ofMillis(300));
        world.run(Duration.ofSeconds(40));
        int reduced = world.published().of(A);
        assertThat(reduced).isLessThan(2_000);
        // Still slow, but too little for a comparison of latencies to decide.
        world.slow.put(A, Duration.ofMillis(100));
        int writes = world.writes();

        world.failsEvery.put(B, 3);
        world.run(Duration.ofMinutes(4));

        assertThat(world.published().of(B)).isLessThan(2_000);
        assertThat(world.provider.applied().subList(writes, world.writes()))
                .extracting(written -> written.shares().of(A))
                .containsOnly(reduced);
    }

    @Test
    void the_hold_down_doubles_when_all_users_leave_a_partial_fault_again_after_their_return() {
        World world = World.withOneAnswer()
                .withNames(name -> name.failback(Duration.ofSeconds(10), Duration.ofMinutes(30), Duration.ofSeconds(5)))
                .run(Duration.ofSeconds(10));
        world.failsEvery.put(A, 2);
        runUntilAllAreOn(world, B);
        assertThat(holdDown(world, A)).isEqualTo(Duration.ofSeconds(10));
        world.failsEvery.remove(A);
        runUntilAllAreOn(world, A);

        world.failsEvery.put(A, 2);
        runUntilAllAreOn(world, B);

        assertThat(holdDown(world, A)).isEqualTo(Duration.ofSeconds(20));
    }

    @Test
    void with_one_answer_users_stay_on_a_partial_fault_when_the_other_edge_is_too_small() {
        World world =
                World.withOneAnswer().with(Specs.edge(B).maxShareBp(6_000)).run(Duration.ofSeconds(10));

        world.failsEvery.put(A, 3);
        world.run(Duration.ofMinutes(4));

        assertThat(world.published().of(A)).isEqualTo(10_000);
    }

    @Test
    void users_leave_a_standby_that_fails_some_requests_for_another_standby() {
        CdnId second = new CdnId("edge-d");
        World world = new World()
                .withNames(name -> name.target(C, 0).target(second, 0))
                .run(Duration.ofSeconds(10));
        world.fail(A, FailureClass.STATUS);
        world.fail(B, FailureClass.TIMEOUT);
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(C)).isEqualTo(10_000);

        world.failsEvery.put(C, 3);
        world.run(Duration.ofMinutes(4));

        assertThat(world.published().of(second)).isEqualTo(10_000);
    }

    @Test
    void users_leave_dead_edges_for_a_slow_one_although_the_origin_fails_its_probes() {
        World world = new World().withNames(name -> name.target(C, 50)).run(Duration.ofSeconds(30));
        world.slow.put(C, Duration.ofMillis(60));
        world.run(Duration.ofSeconds(10));

        List.of(A, B, ORIGIN).forEach(cdn -> world.fail(cdn, FailureClass.STATUS));
        world.run(Duration.ofSeconds(30));

        assertThat(world.published().of(C)).isEqualTo(10_000);
    }

    @Test
    void with_one_answer_users_leave_a_dead_edge_for_a_slow_one_that_is_too_small_when_the_origin_is_too() {
        World world =
                World.withOneAnswer().with(Specs.edge(B).maxShareBp(6_000)).run(Duration.ofSeconds(30));
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        world.repair(B);
        world.slow.put(B, Duration.ofMillis(60));
        world.run(Duration.ofSeconds(30));

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(30));

        assertThat(world.published().of(B)).isEqualTo(10_000);
    }

    @Test
    void users_do_not_leave_a_slow_edge_for_one_whose_signal_shows_errors() {
        CdnSpecBuilder measured = Specs.edge(B).signals(Measure.ERROR_RATIO);
        World world = new World().with(measured).run(Duration.ofSeconds(30));
        world.signals = LoadSignals.from(List.of(measured.build()), signal -> new Reading.Known(0.3));

        world.slow.put(A, Duration.ofMillis(300));
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(B)).isEqualTo(5_000);

        world.signals = LoadSignals.from(List.of(measured.build()), signal -> new Reading.Known(0));
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(B)).isEqualTo(7_500);
    }

    @Test
    void users_of_a_dead_edge_go_to_a_slow_one_before_the_origin() {
        World world = new World().run(Duration.ofSeconds(30));
        world.slow.put(A, Duration.ofMillis(300));
        world.run(Duration.ofSeconds(40));

        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(A)).isEqualTo(10_000);
    }

    private static void runUntilAllAreOn(World world, CdnId cdn) {
        Instant latest = world.now.plus(Duration.ofMinutes(15));
        while (world.published().of(cdn) < 10_000) {
            assertThat(world.now).isBefore(latest);
            world.run(Duration.ofSeconds(1));
        }
    }

    private static Duration holdDown(World world, CdnId cdn) {
        return ((TargetState.Eased)
                        world.view().targetStates().of(RegionId.DEFAULT, cdn).state())
                .holdDown();
    }
}

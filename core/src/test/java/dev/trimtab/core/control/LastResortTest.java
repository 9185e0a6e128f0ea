package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A drained edge as the last resort of a name with three edges. */
class LastResortTest {

    @Test
    void users_go_to_their_last_resort_although_another_edge_is_drained_too() {
        World world = threeEdges();
        drain(world, B, false);
        drain(world, C, true);

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(A)).isZero();
        assertThat(world.published().of(B)).isZero();
    }

    @Test
    void users_go_to_their_last_resort_although_one_of_the_other_edges_failed_before_the_drain() {
        World world = threeEdges();
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        drain(world, C, true);

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void without_a_last_resort_the_reason_says_that_the_working_edge_is_drained() {
        World world = new World()
                .withNames(name -> name.targets(List.of()).target(A, 50).target(B, 50))
                .run(Duration.ofSeconds(10));
        drain(world, B, false);

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(world.view().decision().because())
                .contains("edge-a keeps 100 %: edge-b works, but may take no users (it is drained)");
    }

    @Test
    void a_slow_last_resort_is_better_than_a_dead_edge() {
        World world = new World().run(Duration.ofSeconds(30));
        drain(world, B, true);
        world.slow.put(B, Duration.ofMillis(300));
        world.run(Duration.ofSeconds(20));

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(A)).isZero();
    }

    private static World threeEdges() {
        return new World().withNames(name -> name.target(C, 50)).run(Duration.ofSeconds(10));
    }

    private static void drain(World world, CdnId cdn, boolean lastResort) {
        world.interventions()
                .put(new Intervention.Drain(
                        "drain-of-" + cdn, cdn, new TreeSet<>(), new TreeSet<>(), lastResort, world.claim()));
        world.run(Duration.ofSeconds(5));
        assertThat(world.published().of(cdn)).isZero();
    }
}

package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** An edge that answers only errors reports no cache hits. That says nothing about the origin's load. */
class HitRatioOfFailedEdgesTest {

    @Test
    void the_origin_gets_as_many_users_as_it_can_carry_whatever_dead_edges_report() {
        for (double reported : List.of(0.0, 0.05)) {
            World world = new World();
            world.signals = new LoadSignals(1, new TreeMap<>(Map.of(A, 0.95, B, 0.95)));
            world.run(Duration.ofSeconds(10));

            world.fail(A, FailureClass.STATUS);
            world.fail(B, FailureClass.TIMEOUT);
            world.signals = new LoadSignals(1, new TreeMap<>(Map.of(A, reported, B, reported)));
            world.run(Duration.ofSeconds(10));

            // 18 % are usable, and a tenth of the other users counts as cache misses.
            assertThat(world.published().of(ORIGIN))
                    .as("with a hit ratio of %s", reported)
                    .isBetween(850, 900);
        }
    }

    @Test
    void all_users_leave_a_dead_edge_for_one_that_has_the_same_low_hit_ratio() {
        for (double reported : List.of(0.8, 0.0)) {
            World world = new World();
            world.signals = new LoadSignals(1, new TreeMap<>(Map.of(A, 0.8, B, 0.8)));
            world.run(Duration.ofSeconds(10));

            world.fail(A, FailureClass.STATUS);
            world.run(Duration.ofSeconds(1));
            world.signals = new LoadSignals(1, new TreeMap<>(Map.of(A, reported, B, 0.8)));
            world.run(Duration.ofSeconds(10));

            // The origin has the same 20 % of misses as before the fault.
            assertThat(world.published().of(B))
                    .as("with a hit ratio of %s", reported)
                    .isEqualTo(10_000);
        }
    }

    @Test
    void a_cold_edge_with_few_users_does_not_get_all_users_of_a_dead_one_at_once() {
        World world = new World()
                .withNames(name ->
                        name.targets(List.of()).target(A, 99).target(B, 1).target(ORIGIN, 0));
        world.signals = new LoadSignals(1, new TreeMap<>(Map.of(A, 0.95, B, 0.3)));
        world.run(Duration.ofSeconds(10));

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(1));
        world.signals = new LoadSignals(1, new TreeMap<>(Map.of(A, 0.0, B, 0.3)));
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(B)).isBetween(1_000, 2_500);
    }
}

package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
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
}

package dev.trimtab.sim.world;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.sim.recording.Tape;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimWorldTest {
    @Test
    void a_simulation_stops_at_an_exception_that_the_control_loop_only_reports() {
        Instant now = Instant.parse("2026-11-24T10:00:00Z");
        SimWorld world = new SimWorld(List.of(new ProviderId("here")), id -> SimProvider.GLOBAL, now);
        SimController controller = world.controller("one", Tape.spec("{}"), event -> {
            if (event.name().isPresent() && event.type() != Event.Type.ROUND_FAILED) {
                throw new ArithmeticException("a bug");
            }
        });

        assertThatIllegalStateException()
                .isThrownBy(() -> controller.lead(now))
                .withMessageContainingAll("the simulated controller failed", "a bug");
    }
}

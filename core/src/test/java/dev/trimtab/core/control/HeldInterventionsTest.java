package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** An operator learns why a drain or pin is held, also while an older one is. */
class HeldInterventionsTest {
    private final World world = new World().run(Duration.ofSeconds(10));

    @Test
    void every_held_drain_and_pin_is_reported_and_the_newest_first() {
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim()));
        world.run(Duration.ofSeconds(5));

        world.interventions()
                .put(new Intervention.Pin(
                        "p1", WWW, Optional.empty(), Shares.inProportion(Map.of(A, 1L, ORIGIN, 1L)), claim()));
        world.run(Duration.ofSeconds(5));

        Decision decision = world.view().decision();
        assertThat(decision.rules())
                .filteredOn(RuleResult::holds)
                .extracting(RuleResult::rule)
                .containsExactly("origin-load", "live-edge");
        assertThat(decision.heldBy().orElseThrow().rule()).isEqualTo("origin-load");
        assertThat(decision.because()).contains("origin would carry 50 %", "edge-a is the last one");
        assertThat(world.published().of(A)).isEqualTo(Shares.WHOLE);
    }

    private Intervention.Claim claim() {
        return new Intervention.Claim(
                "operator", "maintenance", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
    }
}

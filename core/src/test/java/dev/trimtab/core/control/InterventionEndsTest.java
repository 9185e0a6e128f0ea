package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.LimitsSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What an operator's drain or pin must not cause later. */
class InterventionEndsTest {
    private final World world = new World().run(Duration.ofSeconds(10));

    @Test
    void no_users_return_to_a_cdn_that_is_degraded_when_its_drain_ends() {
        world.with(Specs.edge(B).maxShareBp(6_000));
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim()));
        world.run(Duration.ofSeconds(10));
        world.degrade(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(30));
        assertThat(world.view().verdicts().get(RegionId.DEFAULT).get(A).state()).isEqualTo(Verdict.State.DEGRADED);
        int kept = world.published().of(A);

        world.interventions().end("d1", world.now);
        world.run(Duration.ofSeconds(30));

        assertThat(world.published().of(A)).isEqualTo(kept);
    }

    @Test
    void the_override_of_a_drain_does_not_let_a_later_pin_overload_the_origin() {
        world.interventions()
                .put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim("origin-load")));
        world.run(Duration.ofSeconds(5));

        world.interventions()
                .put(new Intervention.Pin(
                        "p1", WWW, Optional.empty(), Shares.inProportion(Map.of(B, 1L, ORIGIN, 9L)), claim()));
        world.run(Duration.ofSeconds(5));

        assertThat(world.published().of(ORIGIN)).isZero();
        assertThat(world.view().decision().heldBy().orElseThrow().rule()).isEqualTo("origin-load");
    }

    @Test
    void the_override_of_a_drain_does_not_let_a_later_drain_pass_the_rule() {
        world.configure(Automation.AUTO, new LimitsSpec(1_000, 2, 1));
        world.interventions()
                .put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim("changes-per-hour")));
        world.run(Duration.ofSeconds(5));

        world.interventions()
                .put(new Intervention.Drain("d2", B, new TreeSet<>(), new TreeSet<>(), claim("live-edge")));
        world.with(Specs.origin(ORIGIN).maxShareBp(Shares.WHOLE)).run(Duration.ofSeconds(5));

        assertThat(world.published().of(B)).isEqualTo(Shares.WHOLE);
        assertThat(world.view().decision().heldBy().orElseThrow().rule()).isEqualTo("changes-per-hour");
        world.interventions()
                .put(new Intervention.Drain(
                        "d3", B, new TreeSet<>(), new TreeSet<>(), claim("live-edge", "changes-per-hour")));
        world.run(Duration.ofSeconds(5));
        assertThat(world.published().of(B)).isZero();
    }

    private Intervention.Claim claim(String... overrides) {
        return new Intervention.Claim(
                "operator",
                "maintenance",
                world.now,
                world.now.plus(Duration.ofHours(1)),
                new TreeSet<>(List.of(overrides)));
    }
}

package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** An operator's change in one region does not bypass the limits on automation in another. */
class OperatorInOneRegionTest {
    private static final RegionId EU = new RegionId("eu");

    private final World world = new World(Course.REGIONAL);

    @Test
    void a_freeze_or_mode_observe_still_applies_to_the_other_region() {
        steers(Automation.OBSERVE);
        freeze();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));

        pin(B);
        world.run(Duration.ofSeconds(10));

        assertThat(published(EU).of(B)).isEqualTo(10_000);
        assertThat(published(RegionId.DEFAULT).of(A)).isEqualTo(5_000);
    }

    @Test
    void a_pin_is_written_although_a_new_region_is_not_published_yet() {
        world.run(Duration.ofSeconds(10));
        int writes = world.writes();
        world.withNames(name -> name.regions(List.of(RegionId.DEFAULT, EU))
                        .targets(List.of())
                        .target(A, 50)
                        .target(B, 50)
                        .target(ORIGIN, 0))
                .run(Duration.ofSeconds(10));
        assertThat(world.writes()).as("the region has the shares of default").isEqualTo(writes);

        world.interventions()
                .put(new Intervention.Pin(
                        "p1", WWW, Optional.of(RegionId.DEFAULT), Shares.inProportion(Map.of(B, 1L)), claim()));
        world.run(Duration.ofSeconds(5));

        assertThat(world.view().decision().heldBy()).isEmpty();
        assertThat(published(RegionId.DEFAULT).of(B)).isEqualTo(10_000);
        assertThat(published(EU).of(B)).isEqualTo(5_000);
    }

    @Test
    void automation_moves_the_other_region_after_the_freeze_ends() {
        steers(Automation.AUTO);
        freeze();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        pin(B);
        world.run(Duration.ofSeconds(5));
        assertThat(published(RegionId.DEFAULT).of(A)).isEqualTo(5_000);

        world.interventions().end("f1", world.now);
        world.run(Duration.ofSeconds(2));

        assertThat(published(RegionId.DEFAULT).of(A)).isZero();
        assertThat(published(EU).of(B)).isEqualTo(10_000);
    }

    @Test
    void a_blocked_pin_does_not_block_a_failover_in_another_region() {
        steers(Automation.AUTO);
        pin(ORIGIN);
        world.run(Duration.ofSeconds(3));
        assertThat(world.view().decision().move()).isEqualTo(Move.OPERATOR);
        assertThat(published(EU).of(A)).isEqualTo(10_000);

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));

        assertThat(published(RegionId.DEFAULT).of(A)).isZero();
        assertThat(published(EU).of(ORIGIN)).isZero();
        assertThat(world.view().decision().move()).isEqualTo(Move.OPERATOR);
    }

    @Test
    void during_a_freeze_a_drain_moves_no_users_of_another_region_to_make_room() {
        RegionId asia = new RegionId("asia");
        world.with(asia, 5_000, List.of("sin", "hkg"))
                .with(RegionId.DEFAULT, 5_000, List.of())
                .withNames(name -> name.regions(List.of(RegionId.DEFAULT, asia))
                        .targets(List.of())
                        .target(A, 50)
                        .target(B, 50))
                .with(Specs.edge(B).maxShareBp(5_500).headroomBp(0))
                .run(Duration.ofSeconds(10));
        freeze();

        world.interventions()
                .put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(Set.of(asia)), claim()));
        world.run(Duration.ofSeconds(10));

        assertThat(published(asia).of(A)).isLessThan(5_000);
        assertThat(published(RegionId.DEFAULT).of(B)).isEqualTo(5_000);
    }

    /** Both regions are published, Europe on A only, and the name has this mode. */
    private void steers(Automation automation) {
        configure(Automation.AUTO);
        world.run(Duration.ofSeconds(10));
        assertThat(published(EU).of(A)).isEqualTo(10_000);
        configure(automation);
    }

    private void configure(Automation automation) {
        TreeMap<SteeredName, NameSpec> names = new TreeMap<>();
        names.put(WWW, CourseSpecs.named(World.spec(automation).names().get(WWW), WWW));
        world.configure(names);
    }

    private Shares published(RegionId region) {
        return world.view().publication().orElseThrow().plan().in(region);
    }

    private void freeze() {
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim()));
    }

    private void pin(CdnId cdn) {
        Shares all = Shares.inProportion(Map.of(cdn, 1L));
        world.interventions().put(new Intervention.Pin("p1", WWW, Optional.of(EU), all, claim()));
    }

    private Intervention.Claim claim() {
        return new Intervention.Claim(
                "operator", "exercise", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
    }
}

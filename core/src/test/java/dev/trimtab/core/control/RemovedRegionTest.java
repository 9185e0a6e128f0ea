package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.EU;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A name had its own shares in Europe, all at A. A new configuration has only {@code default}, half at A and half at B. */
class RemovedRegionTest {
    private final World world = new World(Course.REGIONAL);

    @BeforeEach
    void europe_has_its_own_shares() {
        world.configure(new TreeMap<>(Map.of(
                WWW, CourseSpecs.named(World.spec(Automation.AUTO).names().get(WWW), WWW))));
        world.run(Duration.ofSeconds(30));
        assertThat(served(EU).of(A)).isEqualTo(Shares.WHOLE);
    }

    @AfterEach
    void every_round_came_to_a_decision() {
        assertThat(world.eventTypes()).doesNotContain(Event.Type.ROUND_FAILED);
    }

    @Test
    void its_users_get_the_default_shares_in_one_write() {
        int writes = world.writes();

        world.configure(Automation.AUTO);
        world.run(Duration.ofMinutes(5));

        assertThat(served(EU)).isEqualTo(served(RegionId.DEFAULT));
        assertThat(world.writes()).isEqualTo(writes + 1);
        assertThat(world.view().lastMove().orElseThrow().because())
                .startsWith("eu: ")
                .contains("no longer steered separately");
        assertThat(world.view().targetStates().byRegionAndCdn().keySet())
                .noneMatch(key -> key.region().equals(EU));
    }

    @Test
    void without_a_quorum_they_stay() {
        world.silent.addAll(List.of("ams", "fra", "iad"));
        world.run(Duration.ofMinutes(2));

        world.configure(Automation.AUTO);
        world.run(Duration.ofMinutes(5));

        assertThat(served(EU).of(A)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void they_stay_in_mode_observe_and_go_with_a_failover_afterwards() {
        world.configure(Automation.OBSERVE);
        world.run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        assertThat(served(EU).of(A)).isEqualTo(Shares.WHOLE);

        world.configure(Automation.AUTO);
        world.run(Duration.ofSeconds(10));

        assertThat(served(EU).of(B)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void a_pin_that_a_rule_holds_is_reported_meanwhile() {
        world.configure(Automation.OBSERVE);
        world.interventions().put(pin(Optional.empty(), World.ORIGIN));
        world.run(Duration.ofSeconds(30));

        assertThat(world.view().decision().holds()).isTrue();
    }

    @Test
    void a_freeze_of_returns_does_not_keep_them_on_a_dead_cdn() {
        onlyEuropeUsesA();
        freezeReturns();
        removeEurope();
        assertThat(served(EU).of(A)).isEqualTo(Shares.WHOLE);

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(served(EU).of(A)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_drain_or_pin_moves_them_in_mode_observe(boolean pin) {
        onlyEuropeUsesA();
        world.withNames(name -> name.automation(Automation.OBSERVE));
        removeEurope();
        assertThat(served(EU).of(A)).isEqualTo(Shares.WHOLE);

        world.interventions().put(pin ? pin(Optional.empty(), B) : drain(A));
        world.run(Duration.ofSeconds(10));

        assertThat(served(EU).of(A)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void they_wait_for_the_end_of_a_drain_or_pin_in_their_region(boolean pin) {
        world.interventions().put(pin ? pin(Optional.of(EU), A) : drain(B, EU));
        removeEurope();
        assertThat(served(EU).of(B)).isZero();
        assertThat(world.view().decision().because()).contains("keep their own shares, waiting for the end of");

        world.interventions().end("c1", world.now);
        world.run(Duration.ofSeconds(10));

        assertThat(served(EU).of(B)).isEqualTo(5_000);
    }

    @Test
    void they_wait_for_the_hold_down_of_their_region() {
        onlyEuropeLeftA();

        removeEurope();
        assertThat(served(EU).of(A)).isZero();
        assertThat(world.view().decision().because()).contains("(hold-down of edge-a)");

        world.run(Duration.ofMinutes(2));
        assertThat(served(EU).of(A)).isEqualTo(5_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void they_do_not_go_to_a_cdn_that_is_too_small_or_has_errors(boolean errors) {
        onlyEuropeUsesA();
        world.withNames(name -> name.automation(Automation.OBSERVE));
        // A is no better, so no other move takes them along.
        if (errors) {
            List.of(A, B).forEach(cdn -> world.failsEvery.put(cdn, 5));
        } else {
            world.with(Specs.edge(A).maxShareBp(0)).with(Specs.edge(B).maxShareBp(8_000));
        }
        world.run(Duration.ofMinutes(2));

        removeEurope();

        assertThat(world.view().decision().because()).contains("keep their own shares, waiting until edge-b");
    }

    @Test
    void their_failover_does_not_overload_an_origin() {
        world.withNames(
                name -> name.targets(List.of(target(A, 0, 100), target(B, 85, 0), target(World.ORIGIN, 15, 0))));
        world.run(Duration.ofSeconds(30));
        assertThat(served(RegionId.DEFAULT).of(World.ORIGIN)).isPositive();
        freezeReturns();
        world.with(Specs.origin(World.ORIGIN).maxShareBp(1_000));
        removeEurope();

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(served(EU).of(World.ORIGIN)).isZero();
    }

    @Test
    void a_drain_in_their_region_does_not_keep_them_on_a_dead_cdn() {
        onlyEuropeUsesA();
        world.interventions().put(drain(B, EU));
        removeEurope();
        assertThat(served(EU).of(A)).isEqualTo(Shares.WHOLE);

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(served(EU).of(A)).isZero();
    }

    @Test
    void an_older_drain_in_default_does_not_move_them_in_mode_observe() {
        world.interventions().put(drain(A, RegionId.DEFAULT));
        world.withNames(name -> name.automation(Automation.OBSERVE)).run(Duration.ofSeconds(10));

        removeEurope();

        assertThat(served(EU).of(A)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void they_leave_errors_without_a_hold_down() {
        onlyEuropeLeftA();
        removeEurope();
        world.withNames(name -> name.automation(Automation.OBSERVE));
        // A pin keeps the users of default from leaving, which would take the others along.
        world.interventions()
                .put(new Intervention.Pin(
                        "c2", WWW, Optional.of(RegionId.DEFAULT), served(RegionId.DEFAULT), world.claim()));

        world.failsEvery.put(B, 4);
        world.run(Duration.ofSeconds(60));

        assertThat(world.view().decision().because()).contains("no longer steered separately");
    }

    @Test
    void they_leave_a_sorry_page_during_a_freeze_of_returns() {
        CdnId sorry = new CdnId("sorry");
        world.with(Specs.cdn(sorry, CdnKind.STATIC)).withNames(name -> name.target(sorry, 0));
        world.interventions().put(pin(Optional.of(EU), sorry, "live-edge"));
        freezeReturns();
        world.run(Duration.ofSeconds(10));
        assertThat(served(EU).of(sorry)).isEqualTo(Shares.WHOLE);

        world.interventions().end("c1", world.now);
        removeEurope();

        assertThat(served(EU).of(sorry)).isZero();
    }

    @Test
    void they_wait_for_the_verdicts_of_a_region_that_replaces_theirs() {
        RegionId renamed = new RegionId("europe");
        world.with(renamed, 3_000, List.of("par", "mad"));
        world.silent.addAll(List.of("par", "mad"));
        world.withNames(name -> name.regions(List.of(RegionId.DEFAULT, renamed)));
        world.run(Duration.ofSeconds(30));
        assertThat(served(EU).of(B)).isZero();

        world.silent.clear();
        world.run(Duration.ofSeconds(30));

        assertThat(served(EU).of(B)).isEqualTo(5_000);
    }

    @Test
    void they_leave_a_removed_cdn_during_a_freeze_without_new_weights() {
        world.with(Specs.edge(World.C))
                .withNames(name -> name.targets(List.of(target(A, 0, 100), target(B, 50, 0), target(World.C, 50, 0))));
        world.run(Duration.ofMinutes(3));
        freezeReturns();

        world.withNames(name -> name.targets(List.of(target(B, 90, 0), target(World.C, 10, 0))));
        removeEurope();

        assertThat(served(EU)).isEqualTo(Shares.inProportion(Map.of(B, 1L, World.C, 1L)));
    }

    /** A has a short outage, during which a pin holds the users of {@code default}. */
    private void onlyEuropeLeftA() {
        world.withNames(name -> name.failback(Duration.ofMinutes(2), Duration.ofMinutes(4), Duration.ofSeconds(5)));
        world.interventions()
                .put(new Intervention.Pin(
                        "c1", WWW, Optional.of(RegionId.DEFAULT), served(RegionId.DEFAULT), world.claim()));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        world.repair(A);
        world.run(Duration.ofSeconds(10));
        world.interventions().end("c1", world.now);
    }

    private void onlyEuropeUsesA() {
        world.withNames(name -> name.targets(List.of(target(A, 0, 100), target(B, 100, 0))));
        world.run(Duration.ofSeconds(30));
    }

    private static TargetSpec target(CdnId cdn, int byDefault, int inEurope) {
        return new TargetSpec(
                cdn,
                Specs.target(cdn, 0, List.of()).answer(),
                new TreeMap<>(Map.of(RegionId.DEFAULT, byDefault, EU, inEurope)),
                "");
    }

    private void removeEurope() {
        world.withNames(name -> name.regions(List.of(RegionId.DEFAULT)));
        world.run(Duration.ofSeconds(30));
    }

    private void freezeReturns() {
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.RETURNS, world.claim()));
    }

    private Intervention pin(Optional<RegionId> region, CdnId cdn, String... overridden) {
        Intervention.Claim claim = new Intervention.Claim(
                "operator",
                "exercise",
                world.now,
                world.now.plus(Duration.ofHours(1)),
                new TreeSet<>(List.of(overridden)));
        return new Intervention.Pin("c1", WWW, region, Shares.inProportion(Map.of(cdn, 1L)), claim);
    }

    private Intervention drain(CdnId cdn, RegionId... regions) {
        return new Intervention.Drain(
                "c1", cdn, new TreeSet<>(List.of(WWW)), new TreeSet<>(List.of(regions)), world.claim());
    }

    private Shares served(RegionId region) {
        return world.provider.applied().getLast().shares(region);
    }
}

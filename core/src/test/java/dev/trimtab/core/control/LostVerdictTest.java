package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.fake.FakeDnsProvider.Condition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Drains and pins need no quorum. That must not send users to a dead CDN when its verdict gets lost. */
class LostVerdictTest {
    private final World world = new World().run(Duration.ofSeconds(10));

    @Test
    void users_stay_on_their_last_resort_after_a_restart() {
        int writes = onLastResort();

        restartBeforeReports();

        assertThat(world.provider.applied().subList(writes, world.writes())).isEmpty();
    }

    @Test
    void users_stay_on_their_last_resort_while_no_vantage_reports() {
        int writes = onLastResort();

        silence();

        assertThat(world.provider.applied().subList(writes, world.writes())).isEmpty();
        world.repair(B);
        world.silent.clear();
        world.run(Duration.ofMinutes(1));
        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void a_pin_that_waits_for_a_dead_cdn_is_not_written_after_a_restart() {
        world.provider.condition(Condition.READ_ONLY);
        world.interventions()
                .put(new Intervention.Pin("p1", WWW, Optional.empty(), Shares.inProportion(Map.of(B, 1L)), claim()));
        world.run(Duration.ofSeconds(5));
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        world.provider.condition(Condition.WELL);
        world.run(Duration.ofSeconds(35));
        assertThat(world.published().of(B)).isZero();

        restartBeforeReports();

        assertThat(world.published().of(B)).isZero();
    }

    @Test
    void a_drain_that_begins_without_reports_needs_an_override_for_a_cdn_that_had_failed() {
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        silence();

        drainA();
        assertThat(world.published().of(A)).isEqualTo(Shares.WHOLE);
        assertThat(world.view().decision().because()).contains("edge-b has not been seen to work since it failed");

        drainA("live-edge");
        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void a_drain_without_reports_may_use_a_cdn_that_was_seen_to_recover() {
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        world.repair(B);
        world.run(Duration.ofSeconds(30));
        silence();

        drainA();

        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void a_drain_does_not_continue_to_a_dead_cdn_that_users_have_not_left_yet() {
        world.configure(Automation.RECOMMEND);
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        drainA();
        assertThat(world.published().of(A)).isPositive();

        restartBeforeReports();

        assertThat(world.published().of(B)).isEqualTo(5_000);
    }

    @Test
    void a_drain_without_reports_sends_nobody_to_a_dead_cdn_that_users_could_not_leave() {
        world.configure(Automation.RECOMMEND);
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        silence();

        drainA();

        assertThat(world.published().of(B)).isEqualTo(5_000);
    }

    @Test
    void a_drain_of_the_last_edge_stays_refused_after_a_restart() {
        refusedDrainOfTheLastEdge();

        restartBeforeReports();

        assertThat(world.published().of(A)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void a_drain_of_the_last_edge_stays_refused_when_the_dead_one_loses_its_verdict() {
        refusedDrainOfTheLastEdge();

        world.truth.remove(B);
        world.run(Duration.ofMinutes(1));

        assertThat(world.published().of(A)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void a_restart_does_not_make_a_drained_cdn_the_last_resort_for_a_fault_that_the_operator_knew() {
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        world.interventions()
                .put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), true, claim("live-edge")));
        world.run(Duration.ofMinutes(3));
        assertThat(world.published().of(A)).isEqualTo(8_200);

        world.with(Specs.origin(ORIGIN).maxShareBp(Shares.WHOLE));
        restartBeforeReports();

        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void a_refused_pin_to_a_cdn_whose_fault_the_operator_knew_is_written_after_a_restart() {
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        world.provider.condition(Condition.READ_ONLY);
        world.interventions()
                .put(new Intervention.Pin(
                        "p1", WWW, Optional.empty(), Shares.inProportion(Map.of(A, 9L, B, 1L)), claim()));
        world.run(Duration.ofSeconds(5));

        restartBeforeReports();
        world.provider.condition(Condition.WELL);
        world.run(Duration.ofSeconds(35));

        assertThat(world.published().of(B)).isEqualTo(1_000);
    }

    private void refusedDrainOfTheLastEdge() {
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim()));
        // A small move would wait for two minutes after the failover.
        world.run(Duration.ofMinutes(3));
        assertThat(world.view().decision().heldBy().orElseThrow().rule()).isEqualTo("live-edge");
    }

    /** Returns the number of writes until then. */
    private int onLastResort() {
        drainA();
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(B)).isZero();
        assertThat(world.published().of(A)).isPositive();
        return world.writes();
    }

    private void drainA(String... overrides) {
        world.interventions()
                .put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), true, claim(overrides)));
        world.run(Duration.ofSeconds(5));
    }

    private void silence() {
        world.silent.addAll(List.of("ams", "fra", "iad"));
        world.run(Duration.ofMinutes(1));
    }

    private void restartBeforeReports() {
        world.silent.addAll(List.of("ams", "fra", "iad"));
        world.reports().clear();
        world.restart();
        world.run(Duration.ofSeconds(2));
        world.silent.clear();
        world.run(Duration.ofSeconds(30));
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

package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.EU;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict.State;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.safety.Decision;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator's change in one region neither triggers nor blocks automatic changes in other regions. */
class OperatorAloneTest {
    private static final RegionId REST = RegionId.DEFAULT;

    private final PlanBench bench = new PlanBench(Map.of(EU, 5_000, REST, 5_000));

    private final TreeSet<String> overridden = new TreeSet<>();

    OperatorAloneTest() {
        bench.round();
    }

    @Test
    void a_failover_does_not_wait_for_a_pin_in_another_region_and_does_not_carry_it_along() {
        bench.says(A, State.UNHEALTHY, 1);
        interventions(pin(EU, B));
        bench.now = bench.now.plusSeconds(1);
        bench.round();
        assertThat(bench.moves).endsWith(Move.ESCAPE);
        assertThat(bench.share(REST, A)).isZero();
        assertThat(bench.share(EU, A)).isEqualTo(7_000);
        assertThat(bench.because).doesNotContain("eu: ");

        bench.now = bench.now.plusSeconds(1);
        bench.round();
        assertThat(bench.moves).endsWith(Move.ESCAPE, Move.OPERATOR);
        assertThat(bench.share(REST, A)).isZero();
        assertThat(bench.share(EU, B)).isEqualTo(10_000);
    }

    @Test
    void a_drain_in_one_region_leaves_the_return_in_another_to_automation() {
        bench.says(REST, A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(REST, A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(19));
        while (bench.offered().move() != Move.RETURN) {
            bench.now = bench.now.plusSeconds(1);
        }
        interventions(drain(A, EU));

        Decision operators = bench.offered();
        assertThat(operators.move()).isEqualTo(Move.OPERATOR);
        assertThat(operators.wanted().orElseThrow().in(REST))
                .isEqualTo(bench.current.orElseThrow().in(REST));
        assertThat(operators.wanted().orElseThrow().in(EU).of(A)).isZero();

        bench.round();
        bench.after(Duration.ofSeconds(20));
        assertThat(bench.moves).endsWith(Move.OPERATOR, Move.RETURN);
    }

    @Test
    void a_change_elsewhere_does_not_count_as_the_operators_while_a_pin_is_in_place() {
        interventions(pin(EU, B));
        bench.round();
        bench.says(REST, A, State.UNHEALTHY, 1);

        bench.after(Duration.ofSeconds(10));

        assertThat(bench.moves).endsWith(Move.OPERATOR, Move.ESCAPE);
    }

    @Test
    void other_regions_use_only_the_capacity_that_a_pin_leaves() {
        bench.hits.put(A, 0.5);
        bench.hits.put(B, 0.5);
        overridden.addAll(List.of("origin-load", "live-edge"));
        interventions(pin(EU, ORIGIN));
        bench.round();
        assertThat(bench.share(EU, ORIGIN)).isEqualTo(10_000);

        bench.says(REST, A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));

        // The origin is overloaded already. Steps add nothing to it, but the pin applies.
        assertThat(bench.share(EU, ORIGIN)).isEqualTo(10_000);
        assertThat(bench.share(REST, ORIGIN)).isZero();
    }

    @Test
    void a_blocked_pin_does_not_stop_a_failover_in_another_region() {
        bench.says(REST, A, State.UNHEALTHY, 1);
        interventions(pin(EU, ORIGIN));
        Decision decision = bench.offered();
        assertThat(decision.move()).isEqualTo(Move.ESCAPE);
        assertThat(decision.writes()).isTrue();
        assertThat(decision.wanted().orElseThrow().in(EU))
                .isEqualTo(bench.current.orElseThrow().in(EU));
        assertThat(decision.wanted().orElseThrow().in(REST).of(A)).isZero();

        bench.round();
        assertThat(bench.offered().heldBy()).isPresent();
        assertThat(bench.offered().move()).isEqualTo(Move.OPERATOR);
    }

    @Test
    void a_drain_takes_no_capacity_from_a_failover_in_another_region() {
        bench.cdn(Specs.edge(B).maxShareBp(8_000));
        bench.says(REST, A, State.UNHEALTHY, 1);
        interventions(drain(A, EU));
        Decision decision = bench.offered();
        assertThat(decision.move()).isEqualTo(Move.ESCAPE);
        assertThat(decision.wanted().orElseThrow().in(REST).of(B)).isEqualTo(10_000);
    }

    @Test
    void a_drain_is_written_while_a_freeze_holds_a_failover() {
        bench.says(REST, A, State.UNHEALTHY, 1);
        interventions(
                new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim()),
                drain(A, EU));
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(REST, A)).isPositive();
        assertThat(bench.share(EU, A)).isZero();
    }

    @Test
    void a_drain_of_the_last_working_edge_moves_no_users() {
        bench.says(EU, B, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        interventions(drain(A, EU));
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(EU, A)).isEqualTo(10_000);
    }

    @Test
    void a_pin_above_the_capacity_of_one_region_does_not_hold_a_return_in_another() {
        bench.cdn(Specs.edge(B).regionCapBp(EU, 3_000));
        failAndRecoverBesideAPin();

        assertThat(bench.share(EU, B)).isEqualTo(10_000);
        assertThat(bench.share(REST, B)).isEqualTo(3_000);
    }

    @Test
    @Tag("slow")
    void a_return_says_that_it_waits_while_a_pin_in_another_region_uses_all_of_a_shared_capacity() {
        bench.cdn(Specs.edge(B).maxShareBp(4_000));
        failAndRecoverBesideAPin();

        assertThat(bench.share(REST, B)).isZero();
        assertThat(bench.because).contains("b has completed its hold-down; a return waits until b has capacity left");
    }

    private void failAndRecoverBesideAPin() {
        interventions(pin(EU, B));
        bench.says(REST, B, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(REST, B, State.HEALTHY, 0);
        bench.after(Duration.ofHours(2));
    }

    private void interventions(Intervention... all) {
        bench.interventions = Interventions.at(bench.now, List.copyOf(Arrays.asList(all)));
    }

    private Intervention pin(RegionId region, CdnId cdn) {
        return new Intervention.Pin(
                "p1", bench.steered(), Optional.of(region), Shares.inProportion(Map.of(cdn, 1L)), claim());
    }

    private Intervention drain(CdnId cdn, RegionId region) {
        return new Intervention.Drain("d1", cdn, new TreeSet<>(), new TreeSet<>(List.of(region)), claim());
    }

    private Intervention.Claim claim() {
        return new Intervention.Claim(
                "operator", "exercise", bench.now, bench.now.plus(Duration.ofHours(9)), overridden);
    }
}

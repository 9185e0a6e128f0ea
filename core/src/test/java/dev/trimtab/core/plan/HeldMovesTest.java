package dev.trimtab.core.plan;

import static dev.trimtab.core.health.Verdict.State.HEALTHY;
import static dev.trimtab.core.health.Verdict.State.UNHEALTHY;
import static dev.trimtab.core.health.Verdict.State.UNKNOWN;
import static dev.trimtab.core.name.RegionId.DEFAULT;
import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.EU;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static dev.trimtab.core.plan.PlanBench.SORRY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.core.spec.SafetyRuleSpec.Bound;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A safety rule holds only the moves that it is against, and an override frees only those of its own drain or pin. */
class HeldMovesTest {
    private static final CdnId C = new CdnId("c");
    private static final CdnId D = new CdnId("d");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final PlanBench bench = new PlanBench(Map.of(DEFAULT, 5_000, EU, 5_000));

    @Test
    void users_of_all_regions_get_the_sorry_page_when_a_rule_keeps_them_off_the_origin() {
        bench.sorryPage(UNKNOWN);
        rule(Fact.ORIGIN_SHARE, Bound.AT_MOST, 1_000);
        bench.round();

        bench.says(A, UNHEALTHY, 1);
        bench.says(B, UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(5));

        for (RegionId region : List.of(DEFAULT, EU)) {
            assertThat(bench.share(region, SORRY)).isGreaterThanOrEqualTo(9_000);
            assertThat(bench.share(region, SORRY) + bench.share(region, ORIGIN)).isEqualTo(10_000);
        }
    }

    @Test
    void users_pass_two_refused_targets_in_one_write() {
        edges(A, B, C, D);
        atMost(B, 2_500);
        atMost(C, 2_500);

        bench.says(A, UNHEALTHY, 1);
        bench.round();

        assertThat(bench.share(DEFAULT, D)).isEqualTo(5_000);
        assertThat(bench.share(EU, D)).isEqualTo(5_000);
        assertThat(bench.because).contains("other moves are held by few-on-b: share.of b is 33");
    }

    @Test
    void a_region_without_a_quorum_holds_no_failover_in_another() {
        rule(Fact.EDGES_LIVE, Bound.AT_LEAST, 1);
        bench.round();
        List.of(A, B, ORIGIN).forEach(cdn -> bench.says(EU, cdn, UNKNOWN, 0));

        bench.says(DEFAULT, A, UNHEALTHY, 1);
        bench.round();

        assertThat(bench.share(DEFAULT, B)).isEqualTo(10_000);
        assertThat(bench.share(EU, B)).isEqualTo(3_000);
    }

    @Test
    void an_override_frees_no_drain_in_another_region() {
        bench.round();
        rule(Fact.SHARE_MOVED, Bound.AT_MOST, 100);

        bench.interventions = new Interventions(List.of(drain(A, EU, "mine"), drain(A, DEFAULT)));
        bench.after(MINUTE);

        assertThat(bench.share(EU, A)).isZero();
        assertThat(bench.share(DEFAULT, A)).isEqualTo(7_000);
    }

    @Test
    void an_override_frees_no_drain_of_another_cdn() {
        edges(A, B, C, D);
        rule(Fact.SHARE_MOVED, Bound.AT_MOST, 100);

        bench.interventions = new Interventions(List.of(drain(A, EU, "mine"), drain(B, EU)));
        bench.after(MINUTE);

        assertThat(bench.share(EU, A)).isZero();
        assertThat(bench.share(EU, B)).isEqualTo(2_500);
    }

    @Test
    void users_return_in_steps_from_a_share_above_the_limit_of_a_rule() {
        atMost(B, 8_000);
        bench.round();
        bench.interventions = new Interventions(List.of(drain(A, EU, "few-on-b")));
        bench.after(MINUTE);
        assertThat(bench.share(EU, B)).isEqualTo(10_000);

        bench.interventions = Interventions.NONE;
        bench.after(Duration.ofHours(1));

        assertThat(bench.share(EU, B)).isEqualTo(3_000);
    }

    @Test
    void a_share_above_the_limit_does_not_grow_and_holds_no_failover_to_others() {
        edges(A, B, C, D);
        atMost(B, 1_000);

        bench.says(A, UNHEALTHY, 1);
        bench.round();

        assertThat(bench.share(EU, A)).isZero();
        assertThat(bench.share(EU, B)).isEqualTo(2_500);
    }

    @Test
    void a_sorry_page_is_no_target_with_missing_reports() {
        bench.sorryPage(UNKNOWN);
        bench.round();
        rule(Fact.TARGETS_UNKNOWN, Bound.AT_MOST, 0);
        rule(Fact.NETWORKS_REPORTING, Bound.AT_LEAST, 3);

        List.of(A, B, ORIGIN).forEach(cdn -> bench.says(cdn, UNHEALTHY, 1));
        bench.after(Duration.ofMinutes(3));
        assertThat(bench.share(EU, SORRY)).isEqualTo(10_000);

        bench.says(A, HEALTHY, 0);
        bench.after(MINUTE);
        assertThat(bench.share(EU, SORRY)).isZero();
    }

    @Test
    void a_first_plan_that_lacks_a_working_target_does_not_ask_for_reports_on_the_sorry_page() {
        bench.sorryPage(UNKNOWN);
        List.of(A, B, ORIGIN).forEach(cdn -> bench.says(cdn, UNHEALTHY, 1));

        assertThat(bench.offered().heldBy().orElseThrow().rule()).isEqualTo("all-targets-red");
    }

    @Test
    void a_drain_whose_edge_is_refused_is_held_and_sends_nobody_to_the_origin() {
        atMost(B, 8_000);
        bench.round();

        bench.interventions = new Interventions(List.of(drain(A, EU)));

        assertThat(bench.offered().heldBy().map(RuleResult::rule)).contains("few-on-b");
    }

    @Test
    void a_failover_does_not_get_around_a_limit_on_its_size_through_the_origin() {
        bench.round();
        rule(Fact.SHARE_MOVED, Bound.AT_MOST, 3_000);

        bench.says(A, UNHEALTHY, 1);

        assertThat(bench.offered().heldBy().map(RuleResult::rule)).contains("mine");
    }

    @Test
    void a_failover_fills_a_cdn_and_the_origin_up_to_their_rules_and_the_rest_is_held() {
        atMost(B, 8_000);
        rule(Fact.ORIGIN_SHARE, Bound.AT_MOST, 1_000);
        bench.round();

        bench.says(A, UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(10));

        for (RegionId region : List.of(DEFAULT, EU)) {
            assertThat(bench.share(region, B)).isEqualTo(8_000);
            assertThat(bench.share(region, ORIGIN)).isEqualTo(1_000);
        }
        assertThat(bench.moves).containsExactly(Move.FIRST, Move.ESCAPE);
        assertThat(bench.offered().heldBy().map(RuleResult::rule)).contains("few-on-b");
    }

    @Test
    void a_failover_fills_the_origin_up_to_a_rule_on_its_load() {
        bench.hits.putAll(Map.of(A, 1.0, B, 1.0));
        rule(Fact.ORIGIN_PROJECTED_SHARE, Bound.AT_MOST, 1_000);
        bench.round();

        List.of(A, B).forEach(cdn -> bench.says(cdn, UNHEALTHY, 1));
        bench.after(MINUTE);

        assertThat(bench.share(EU, ORIGIN)).isBetween(990, 1_000);
    }

    @Test
    void a_drain_passes_two_refused_targets_in_one_write() {
        edges(A, B, C, D);
        atMost(B, 2_500);
        atMost(C, 2_500);

        bench.interventions = new Interventions(List.of(drain(A, EU)));
        bench.round();

        assertThat(bench.share(EU, D)).isEqualTo(5_000);
    }

    /** Publishes these edges with equal weights. */
    private void edges(CdnId... all) {
        for (CdnId cdn : all) {
            bench.edge(cdn, 25);
            bench.says(cdn, HEALTHY, 0);
        }
        bench.round();
    }

    private void rule(Fact fact, Bound bound, int limit) {
        bench.rules.add(new SafetyRuleSpec("mine", fact, Optional.empty(), bound, limit, Duration.ZERO));
    }

    private void atMost(CdnId cdn, int shareBp) {
        bench.rules.add(new SafetyRuleSpec(
                "few-on-" + cdn, Fact.SHARE_OF, Optional.of(cdn), Bound.AT_MOST, shareBp, Duration.ZERO));
    }

    private Intervention drain(CdnId cdn, RegionId region, String... overrides) {
        return new Intervention.Drain(
                cdn + "-" + region, cdn, new TreeSet<>(), new TreeSet<>(List.of(region)), bench.claim(overrides));
    }
}

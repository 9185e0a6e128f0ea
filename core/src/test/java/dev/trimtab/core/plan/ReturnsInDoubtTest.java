package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.AF;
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
import dev.trimtab.core.spec.FailbackSpec;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Missing information about one CDN or region neither speeds up nor blocks returns and failovers elsewhere. */
class ReturnsInDoubtTest {
    private static final CdnId C = new CdnId("c");

    @Test
    void a_return_continues_when_another_targets_health_is_briefly_unknown() {
        PlanBench bench = new PlanBench();
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(A, State.HEALTHY, 0);
        while (bench.share(A) < 1_100) {
            bench.after(Duration.ofSeconds(10));
        }

        bench.says(B, State.UNKNOWN, 0);
        bench.after(Duration.ofSeconds(10));
        bench.says(B, State.HEALTHY, 0);
        bench.after(Duration.ofSeconds(10));

        assertThat(bench.share(A)).isEqualTo(1_100);

        bench.after(Duration.ofMinutes(5));
        assertThat(bench.share(A)).isEqualTo(2_100);
    }

    @Test
    void a_blocked_failover_is_made_once_nothing_blocks_it() {
        PlanBench bench = new PlanBench();
        bench.weights.put(A, 100);
        bench.weights.put(B, 0);
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(700));
        bench.hits.put(A, 0.95);
        bench.hits.put(B, 0.5);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.now = bench.now.plusSeconds(10);
        bench.unpublished = true;
        bench.round();
        assertThat(bench.share(A)).isEqualTo(Shares.WHOLE);

        bench.unpublished = false;
        bench.after(Duration.ofMinutes(1));

        assertThat(bench.share(A)).isLessThan(Shares.WHOLE);
    }

    @Test
    void slowness_in_a_failed_region_does_not_delay_returns_elsewhere() {
        PlanBench bench = new PlanBench(Map.of(EU, 5_000, AF, 5_000));
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(EU, A, State.HEALTHY, 0);
        bench.says(AF, A, State.UNHEALTHY, 1, 3);

        bench.after(Duration.ofMinutes(50));

        assertThat(bench.share(EU, A)).isPositive();
    }

    @Test
    void the_first_percent_of_a_return_may_use_the_origins_headroom() {
        PlanBench bench = new PlanBench();
        bench.demand = 1.2;
        bench.hits.put(A, 0.92);
        bench.hits.put(B, 0.9);
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(1_400));
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(10));
        assertThat(bench.share(A)).isZero();

        bench.hits.put(A, 0.15);
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(40));
        assertThat(bench.share(A)).isEqualTo(100);

        bench.hits.put(A, 0.9);
        bench.after(Duration.ofHours(2));
        assertThat(bench.share(A)).isGreaterThan(6_000);
    }

    @Test
    void a_freeze_of_returns_applies_to_regions_without_a_failover() {
        PlanBench bench = new PlanBench(Map.of(EU, 5_000, AF, 5_000));
        bench.round();
        pinnedOnce(bench);
        freezeReturns(bench);

        bench.says(AF, A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(10));

        assertThat(bench.share(AF, A)).isZero();
        assertThat(bench.share(EU, A)).isEqualTo(1_000);
    }

    @Test
    void a_freeze_of_returns_applies_in_the_region_of_a_failover() {
        PlanBench bench = new PlanBench();
        bench.edge(C, 10);
        bench.says(C, State.HEALTHY, 0);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(10));
        freezeReturns(bench);
        bench.unpublished = true;
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(25));
        bench.unpublished = false;

        bench.says(B, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(10));

        assertThat(bench.share(B)).isZero();
        assertThat(bench.share(A)).isZero();
        assertThat(bench.share(C)).isEqualTo(10_000);
    }

    @Test
    void a_freeze_of_returns_also_applies_after_a_drain() {
        PlanBench bench = new PlanBench();
        bench.edge(C, 10);
        bench.says(C, State.HEALTHY, 0);
        bench.round();
        drained(bench);
        freezeReturns(bench);

        bench.says(B, State.UNHEALTHY, 1);
        bench.now = bench.now.plusSeconds(10);
        bench.round();

        assertThat(bench.share(A)).isZero();
        assertThat(bench.share(C)).isEqualTo(10_000);
    }

    @Test
    void users_do_not_return_after_a_drain_to_a_cdn_that_ends() {
        PlanBench bench = new PlanBench();
        LocalDate today = bench.now.atZone(ZoneOffset.UTC).toLocalDate();
        bench.round();
        drained(bench);
        bench.cdn(Specs.edge(A).endsOn(today));
        bench.interventions = Interventions.NONE;
        bench.after(Duration.ofMinutes(1));

        assertThat(bench.share(A)).isZero();
        assertThat(bench.targetStates.allIn()).as("the name is settled").isTrue();
    }

    private static void freezeReturns(PlanBench bench) {
        bench.interventions = Interventions.at(
                bench.now,
                List.of(new Intervention.Freeze(
                        "unread", Optional.empty(), Intervention.Freeze.Scope.RETURNS, bench.claim())));
    }

    private static void drained(PlanBench bench) {
        bench.drain(A);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).isZero();
    }

    @Test
    void a_failover_contains_no_changes_of_other_regions() {
        PlanBench bench = new PlanBench(Map.of(EU, 5_000, AF, 5_000));
        bench.round();
        pinnedOnce(bench);
        bench.says(AF, A, State.UNHEALTHY, 1);
        bench.now = bench.now.plusSeconds(10);

        Decision failover = bench.offered();
        assertThat(failover.move()).isEqualTo(Move.ESCAPE);
        assertThat(failover.wanted().orElseThrow().in(AF).of(A)).isZero();
        assertThat(failover.wanted().orElseThrow().in(EU).of(A)).isEqualTo(1_000);
    }

    /** Europe still has the shares of an earlier pin. */
    private static void pinnedOnce(PlanBench bench) {
        TreeMap<RegionId, Shares> shares =
                new TreeMap<>(bench.current.orElseThrow().shares());
        shares.put(EU, new Shares(new TreeMap<>(Map.of(A, 1_000, B, 9_000))));
        bench.current = Optional.of(new Plan(bench.steered(), shares, new TreeMap<>()));
        bench.now = bench.now.plusSeconds(10);
        bench.changed = Optional.of(new Situation.LastChange(bench.now, Move.OPERATOR));
    }

    @Test
    void a_failover_does_not_wait_for_the_replacement_of_a_removed_cdn() {
        PlanBench bench = new PlanBench();
        bench.edge(C, 30);
        bench.says(C, State.HEALTHY, 0);
        bench.round();
        CdnId d = new CdnId("d");
        bench.cdns.remove(B);
        bench.weights.remove(B);
        bench.edge(d, 30);
        bench.says(d, State.UNKNOWN, 0);
        bench.after(Duration.ofSeconds(30));
        assertThat(bench.share(B)).as("nothing leaves yet").isPositive();

        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));

        assertThat(bench.share(A)).isZero();
        assertThat(bench.share(B)).isZero();
    }

    @Test
    void a_standby_gets_no_users_after_the_end_of_its_contract() {
        PlanBench bench = new PlanBench();
        bench.weights.put(B, 0);
        bench.edge(C, 0);
        LocalDate today = bench.now.atZone(ZoneOffset.UTC).toLocalDate();
        bench.cdn(Specs.edge(B).standby(100).endsOn(today));
        bench.says(C, State.HEALTHY, 0);
        bench.round();
        assertThat(bench.share(B)).as("its warm share").isZero();

        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(20));

        assertThat(bench.share(C)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void a_return_without_approval_does_not_stop_an_approved_one() {
        PlanBench bench = new PlanBench();
        bench.edge(C, 30);
        bench.says(C, State.HEALTHY, 0);
        bench.name.failback(FailbackSpec.Mode.MANUAL);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(A, State.HEALTHY, 0);
        while (bench.share(A) < 1_100) {
            bench.after(Duration.ofSeconds(10));
        }
        bench.says(C, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        bench.says(C, State.HEALTHY, 0);
        bench.approves = false;
        bench.after(Duration.ofMinutes(90));

        assertThat(bench.share(C)).isZero();
        assertThat(bench.share(A)).as("at least its share by weight without C").isGreaterThanOrEqualTo(5_000);
    }
}

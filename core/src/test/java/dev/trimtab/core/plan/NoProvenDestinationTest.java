package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static dev.trimtab.core.plan.PlanBench.SORRY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.RecoveryProof;
import dev.trimtab.core.health.Verdict.State;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.Automation;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Users are moved only to a target that was seen to work after theirs had failed. */
class NoProvenDestinationTest {
    private static final Duration MOMENT = Duration.ofSeconds(10);
    private static final CdnId C = new CdnId("c");

    private final PlanBench bench = new PlanBench();

    @Test
    void users_stay_until_a_destination_is_proven() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        passed(B, 1);
        passed(ORIGIN, 0);
        bench.after(MOMENT);

        assertThat(bench.share(A)).isEqualTo(7_000);
        String reason = "a keeps 70 %: b is not proven to work (b passed in 1 of 3 networks after a began to fail,"
                + " 2 needed); origin is not proven to work (origin passed in 0 of 3 networks after a began to fail,"
                + " 2 needed)";
        assertThat(bench.reasons).contains(reason);

        passed(B, 2);
        bench.after(MOMENT);
        assertThat(bench.share(A)).isZero();
        assertThat(bench.share(B)).isEqualTo(10_000);
        assertThat(bench.reasons).doesNotContain(reason);
    }

    @Test
    void users_go_to_the_only_proven_destination() {
        bench.edge(C, 30);
        bench.says(C, State.HEALTHY, 0);
        bench.round();
        int before = bench.share(B);
        bench.says(A, State.UNHEALTHY, 1);
        passed(B, 1);
        passed(C, 3);
        passed(ORIGIN, 0);
        bench.after(MOMENT);

        assertThat(bench.share(A)).isZero();
        assertThat(bench.share(B)).isEqualTo(before);
        assertThat(bench.share(C)).isEqualTo(10_000 - before);
    }

    @Test
    void users_also_wait_for_a_proven_destination_while_another_edge_is_drained() {
        bench.edge(C, 30);
        bench.says(C, State.HEALTHY, 0);
        bench.round();
        bench.drain(A);
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(MOMENT);
        int before = bench.share(B);
        assertThat(before).isPositive();

        bench.says(B, State.UNHEALTHY, 1);
        RecoveryProof none = new RecoveryProof(2, new TreeMap<>(Map.of(B, new RecoveryProof.Networks(0, 3, 0))));
        bench.proof(C, none);
        bench.proof(ORIGIN, none);
        bench.after(MOMENT);
        assertThat(bench.share(B)).isEqualTo(before);
    }

    @Test
    void a_sorry_page_waits_until_it_is_known_whether_an_edge_works() {
        bench.sorryPage(State.UNKNOWN);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        passed(B, 0);
        passed(ORIGIN, 0);
        bench.after(Duration.ofMinutes(10));

        assertThat(bench.share(A)).isEqualTo(7_000);
        assertThat(bench.share(SORRY)).isZero();
    }

    @Test
    void an_origin_that_is_proven_first_waits_for_the_next_probe_of_an_edge() {
        onlyTheOriginIsProven();

        assertThat(bench.share(A)).isEqualTo(7_000);
        assertThat(bench.reasons)
                .contains("a keeps 70 %: b is not proven to work (b passed in 1 of 3 networks after a began to fail,"
                        + " 2 needed); origin waits for the next probe of b, which may serve users better");

        passed(B, 2);
        bench.after(MOMENT);
        assertThat(bench.share(B)).isEqualTo(10_000);
    }

    @Test
    void an_origin_takes_users_when_the_next_probe_of_an_edge_brings_no_proof() {
        onlyTheOriginIsProven();

        bench.after(MOMENT);
        assertThat(bench.share(ORIGIN)).isEqualTo(7_000);
        assertThat(bench.share(B)).isEqualTo(3_000);
    }

    @Test
    void a_working_origin_waits_no_longer_during_intermittent_errors() {
        onlyTheOriginIsProven();
        bench.says(A, State.UNHEALTHY, 0.7);

        bench.after(Duration.ofSeconds(20));

        assertThat(bench.share(ORIGIN)).isEqualTo(7_000);
    }

    @Test
    void an_edge_with_many_errors_waits_for_a_better_one_until_the_fault_is_constant() {
        bench.edge(C, 0);
        bench.says(C, State.HEALTHY, 0);
        bench.round();
        bench.says(A, State.UNHEALTHY, 0.8);
        bench.says(C, State.DEGRADED, 0.25);
        passed(B, 1);
        passed(C, 2);
        passed(ORIGIN, 0);

        bench.after(Duration.ofMinutes(10));
        assertThat(bench.share(A)).isEqualTo(7_000);

        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(20));
        assertThat(bench.share(C)).isEqualTo(7_000);
    }

    @Test
    void a_standby_that_is_proven_first_waits_two_seconds_for_an_edge_in_use() {
        onlyAStandbyIsProven();
        assertThat(bench.share(A)).isEqualTo(7_000);
        assertThat(bench.reasons).contains("a keeps 70 % until 2026-11-25T10:00:02Z: agents are still probing b");

        bench.now = bench.now.plusSeconds(2);
        bench.round();
        assertThat(bench.share(C)).isEqualTo(7_000);
    }

    @Test
    void no_rebalancing_brings_users_to_the_edge_that_a_failover_found_unproven() {
        onlyAStandbyIsProven();
        bench.after(MOMENT);
        bench.round();
        assertThat(bench.share(C)).isEqualTo(7_000);

        passed(B, 2);
        bench.round();
        assertThat(bench.share(B)).isEqualTo(10_000);
    }

    @Test
    void an_offered_failover_is_upheld_only_while_its_destination_works() {
        bench.round();
        bench.name.automation(Automation.RECOMMEND);
        bench.says(A, State.UNHEALTHY, 1);
        OfferedFailover offer = new OfferedFailover(
                bench.offered().wanted().orElseThrow(),
                new TreeMap<>(Map.of(RegionId.DEFAULT, new TreeMap<>(bench.verdicts.get(RegionId.DEFAULT)))));

        bench.says(A, State.DEGRADED, 0.5);
        assertThat(offer.upheldIn(bench.situation())
                        .verdict(RegionId.DEFAULT, A)
                        .state())
                .isEqualTo(State.UNHEALTHY);

        bench.says(B, State.HEALTHY, 0.3);
        assertThat(offer.upheldIn(bench.situation())
                        .verdict(RegionId.DEFAULT, A)
                        .state())
                .isEqualTo(State.DEGRADED);
    }

    private void onlyAStandbyIsProven() {
        bench.edge(C, 0);
        bench.says(C, State.HEALTHY, 0);
        bench.round();
        bench.reportedDown(RegionId.DEFAULT, A);
        passed(B, 1);
        passed(C, 2);
        bench.round();
    }

    private void onlyTheOriginIsProven() {
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(10_000));
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        passed(B, 1);
        passed(ORIGIN, 2);
        bench.after(MOMENT);
    }

    /** Proof from this many of three networks since {@link PlanBench#A} failed. */
    private void passed(CdnId cdn, int networks) {
        TreeMap<CdnId, RecoveryProof.Networks> after = new TreeMap<>();
        after.put(A, new RecoveryProof.Networks(networks, 3, 0));
        bench.proof(cdn, new RecoveryProof(2, after));
    }
}

package dev.trimtab.core.plan;

import static dev.trimtab.core.health.Verdict.State.DEGRADED;
import static dev.trimtab.core.health.Verdict.State.HEALTHY;
import static dev.trimtab.core.health.Verdict.State.UNHEALTHY;
import static dev.trimtab.core.health.Verdict.State.UNKNOWN;
import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.AF;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.EU;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Automation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who gets the room when it does not suffice for all users who should move. */
class ScarceRoomTest {
    private static final CdnId C = new CdnId("c");
    private static final Duration MOMENT = Duration.ofSeconds(10);

    private final PlanBench one = new PlanBench();
    private final PlanBench two = new PlanBench(Map.of(EU, 6_000, AF, 4_000));

    @Test
    void users_who_get_no_page_come_before_those_who_get_some() {
        one.edge(C, 0);
        one.cdn(Specs.edge(C).maxShareBp(3_000));
        one.says(C, HEALTHY, 0);
        one.says(ORIGIN, UNKNOWN, 0);
        one.round();
        one.says(A, UNHEALTHY, 0.5);
        one.says(B, UNHEALTHY, 1);

        one.after(MOMENT);

        assertThat(one.current.orElseThrow().in(RegionId.DEFAULT).bp()).isEqualTo(Map.of(A, 7_000, C, 3_000));
    }

    @Test
    void users_of_a_standby_that_died_with_a_cold_cache_go_first() {
        coldStandbys(one, B, C);
        one.says(A, UNHEALTHY, 1);
        one.after(MOMENT);
        int onStandby = one.share(B);
        assertThat(onStandby).isBetween(1_000, 2_500);
        one.says(B, UNHEALTHY, 1);

        one.after(Duration.ofMinutes(2));

        assertThat(one.share(B)).isZero();
        assertThat(one.share(C)).isGreaterThanOrEqualTo(onStandby);
    }

    @ParameterizedTest
    @CsvSource({"1, 0.15, 0", "1, 0.3, 7000", "0.5, 0.15, 7000"})
    void users_go_back_to_some_errors_only_for_those_who_get_no_page(double outage, double errors, int stayBp) {
        two.cdn(Specs.edge(B).maxShareBp(5_000));
        two.says(ORIGIN, UNKNOWN, 0);
        two.round();
        two.keepsFailing(EU, A, errors);
        two.after(Duration.ofMinutes(30));
        two.says(AF, A, UNHEALTHY, outage);

        two.after(Duration.ofMinutes(4));
        assertThat(two.share(AF, A)).as("a short outage is not worth it").isEqualTo(7_000);

        two.after(Duration.ofMinutes(1));
        assertThat(two.share(AF, A)).isEqualTo(stayBp);
    }

    @Test
    void a_partial_move_leaves_the_room_at_the_origin_to_a_failover() {
        coldStandbys(two, B);
        two.says(AF, A, UNHEALTHY, 1);
        two.after(MOMENT);
        two.says(EU, A, DEGRADED, 0.15);

        two.after(Duration.ofSeconds(90));

        assertThat(two.share(AF, A)).isPositive();
        assertThat(two.share(EU, A)).isEqualTo(Shares.WHOLE);
        assertThat(two.reasons).contains("failovers come first: load of origin");

        two.after(Duration.ofMinutes(20));
        assertThat(two.share(EU, A)).isLessThan(Shares.WHOLE);
    }

    @Test
    void a_partial_move_uses_a_cdn_that_no_failover_waits_for() {
        two.edge(C, 30);
        two.cdn(Specs.edge(B).maxShareBp(5_000));
        two.says(C, HEALTHY, 0);
        two.says(ORIGIN, UNKNOWN, 0);
        two.round();
        List.of(A, C).forEach(cdn -> two.says(EU, cdn, UNHEALTHY, 1));
        two.after(Duration.ofMinutes(5));
        int before = two.share(AF, A);
        two.says(AF, A, DEGRADED, 0.15);

        two.after(MOMENT);

        assertThat(two.share(EU, A)).isPositive();
        assertThat(two.share(AF, A)).isLessThanOrEqualTo(before - 1_000);
    }

    @Test
    void a_cold_cache_gets_one_percent_at_a_full_origin() {
        coldStandbys(one, B);
        one.cdn(Specs.origin(ORIGIN).maxShareBp(500));
        one.says(A, UNHEALTHY, 1);

        one.after(MOMENT);

        assertThat(one.share(B)).isEqualTo(100);
    }

    @Test
    void the_reason_of_an_offer_names_the_share_that_is_offered() {
        coldStandbys(one, B);
        one.name.automation(Automation.RECOMMEND);
        one.says(A, UNHEALTHY, 1);

        Decision offer = one.offered();

        int keeps = offer.wanted().orElseThrow().in(RegionId.DEFAULT).of(A);
        assertThat(keeps).isEqualTo(9_000);
        assertThat(offer.because()).contains("a keeps 90 %");
    }

    @Test
    void the_reason_announces_no_step_that_moves_nobody() {
        two.cdn(Specs.edge(B).maxShareBp(6_000));
        two.says(ORIGIN, UNKNOWN, 0);
        two.round();
        two.says(EU, A, UNHEALTHY, 1);
        two.after(Duration.ofMinutes(5));
        two.says(AF, A, UNHEALTHY, 1);

        two.after(Duration.ofMinutes(5));

        assertThat(two.because).contains("a keeps 100 %").doesNotContain("this step");
    }

    @Test
    void a_dead_standby_does_not_warm_up() {
        coldStandbys(one, B);
        one.says(A, UNHEALTHY, 1);
        one.after(MOMENT);
        one.says(B, UNHEALTHY, 1);
        one.after(Duration.ofMinutes(30));
        one.says(B, HEALTHY, 0);

        one.after(Duration.ofMinutes(1));

        assertThat(one.share(B)).isBetween(1_000, 3_000);
    }

    @Test
    void a_drain_in_parts_pauses_for_errors_at_its_destination() {
        coldStandbys(one, B);
        one.drain(A);
        one.after(MOMENT);
        int firstPart = one.share(B);
        one.keepsFailing(RegionId.DEFAULT, B, 0.25);

        one.after(Duration.ofMinutes(30));

        assertThat(one.share(B)).isEqualTo(firstPart).isPositive();
    }

    @Test
    void in_a_swap_those_who_free_room_move_before_others_who_wait() {
        two.edge(C, 0);
        two.cdn(Specs.edge(B).maxShareBp(5_000));
        two.cdn(Specs.edge(C).maxShareBp(4_000));
        two.says(C, HEALTHY, 0);
        two.says(ORIGIN, UNKNOWN, 0);
        two.round();
        two.says(A, UNHEALTHY, 1);
        two.after(Duration.ofMinutes(3));
        two.says(AF, B, UNHEALTHY, 1);

        two.after(MOMENT);

        assertThat(two.share(AF, B)).isLessThan(100);
    }

    /** All users are on a. The origin carries the misses of a warm cache, and little more. */
    private static void coldStandbys(PlanBench bench, CdnId... standbys) {
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(1_800));
        bench.cdn(Specs.edge(A).hitRatios(0.95, 0.2));
        for (CdnId standby : List.of(standbys)) {
            bench.edge(standby, 0);
            bench.cdn(Specs.edge(standby).hitRatios(0.95, 0.2));
            bench.says(standby, HEALTHY, 0);
        }
        bench.says(ORIGIN, UNKNOWN, 0);
        bench.round();
        bench.after(Duration.ofHours(1));
    }
}

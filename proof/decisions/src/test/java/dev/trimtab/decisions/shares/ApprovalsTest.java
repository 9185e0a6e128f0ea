package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.lastSharesIn;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which moves need an approval, and how long it lasts. */
@Tag("slow")
class ApprovalsTest {
    @ParameterizedTest
    @CsvSource({"manual, 10000", "auto, 6667"})
    void new_weights_do_not_wait_for_the_approval_of_another_return(String failback, int share) {
        assertThat(lastShares("""
                settings default failback=%s
                edge a weight=40
                edge b weight=40
                edge c weight=20
                1m fail c 100%% *
                3m fail c 0%% *
                40m weight a 0
                end 90m
                """.formatted(failback))).containsEntry("b", share);
    }

    @Test
    void a_return_is_offered_when_an_approved_one_needs_its_room() {
        assertThat(run("""
                settings default failback=manual
                region default 80%
                region de 15%
                region us 5%
                edge a weight=50 capacity=51%
                edge b weight=50 capacity=51%
                1m fail a 100% de,us
                5m fail a 0% de
                20m fail a 0% us
                27m approve
                end 42m
                """).why()).last().matches(why -> why.text().startsWith("AWAIT_APPROVAL RETURN"));
    }

    @Test
    void with_manual_failback_a_recovered_standby_takes_no_users_without_approval() {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=100
                edge b
                origin o capacity=100%
                1m fail a 100% *
                2m fail b 100% *
                4m fail a 0% *
                8m fail b 0% *
                end 45m
                """)).doesNotContainKey("b");
    }

    @Test
    void an_approval_ends_when_another_plan_is_offered() {
        assertThat(lastShares("""
                settings default automation=recommend
                edge a weight=50
                edge b weight=50
                0m approve
                1m weight a 150
                2m approve
                2m weight a 30
                20m weight a 150
                end 22m
                """)).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @Test
    void an_approval_does_not_outlast_an_outage_of_its_destination() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                10s automation recommend
                1m fail a 100% *
                2m approve
                2m freeze f everything until 6m
                3m fail b 100% *
                8m fail b 0% *
                end 12m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void an_approval_outlasts_a_moment_in_which_all_targets_fail() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                10s automation recommend
                1m fail a 100% *
                2m approve
                2m freeze f everything until 6m
                3m fail b 100% *
                3m15s fail b 0% *
                end 7m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_failover_is_offered_for_a_few_points_of_room() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=54%
                0s automation recommend
                1m fail a 100% *
                2m approve
                end 3m
                """)).containsEntry("b", 5_400);
    }

    @Test
    void a_peak_of_demand_does_not_replace_the_approval_of_a_return() {
        assertThat(lastShares("""
                settings default failback=manual
                provider dns1 rfc2136
                edge a weight=70 capacity=80%
                edge b weight=30
                0s demand 50%
                1m fail a 100% *
                3m fail a 0% *
                30m demand 90%
                33m demand 50%
                end 36m
                """)).containsOnlyKeys("b");
    }

    @Test
    void errors_of_the_other_cdn_do_not_replace_the_approval_of_a_return() {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                30m fail b 20% *
                36m fail b 0% *
                end 55m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void a_step_that_the_origin_shortens_can_be_approved_while_the_cache_warms_up() {
        assertThat(lastShares("""
                settings default automation=recommend
                edge a weight=100 warm=93% cold=40%
                edge b warm=93% cold=40%
                origin o capacity=10%
                0s approve
                1m weight b 100
                2m approve
                13m approve
                end 14m
                """)).containsEntry("b", 600);
    }

    @Test
    void a_finished_drain_does_not_end_the_offer_of_a_failover() {
        assertThat(run("""
                1s automation recommend
                edge a weight=50
                edge b weight=50
                edge c
                30s drain d c * until 2h
                1m fail a 50% *
                seed 2
                end 10m
                """).why())
                .filteredOn(why -> why.t() > 160)
                .isNotEmpty()
                .allSatisfy(why -> assertThat(why.text()).contains("AWAIT_APPROVAL", "→ b 100 %"));
    }

    @Test
    void the_relief_of_an_overload_can_be_approved_while_the_cache_warms_up() {
        assertThat(lastShares("""
                settings default automation=recommend
                edge a weight=100 capacity=80% warm=95% cold=50%
                edge s warm=95% cold=50%
                origin o capacity=20%
                0s demand 70%
                30s approve
                5m demand 150%
                6m approve
                9m approve
                end 10m
                """)).containsEntry("s", 1_830);
    }

    @Test
    void a_failover_in_two_regions_can_be_approved_while_the_cache_warms_up() {
        assertThat(lastShares("""
                settings default automation=recommend
                region default 60%
                region de 40%
                edge a weight=100 warm=95% cold=50%
                edge s warm=95% cold=30%
                edge t warm=95% cold=40% capacity=30%
                origin o capacity=15%
                0s approve
                5m fail a 100% de
                6m approve
                7m fail a 100% *
                8m approve
                11m approve
                end 12m
                """)).containsEntry("a", 4_900);
    }

    @Test
    void an_offer_is_replaced_when_clearly_more_users_can_move() {
        assertThat(lastShares("""
                settings default automation=recommend
                edge a weight=100 capacity=80% warm=95% cold=50%
                edge s warm=95% cold=50%
                origin o capacity=20%
                0s demand 70%
                30s approve
                5m demand 150%
                6m approve
                15m approve
                end 16m
                """)).hasEntrySatisfying("s", bp -> assertThat(bp).isGreaterThan(2_800));
    }

    @Test
    void an_offer_follows_a_small_edit_of_the_weights() {
        assertThat(lastShares("""
                settings default automation=recommend
                edge a weight=50
                edge b weight=50
                0s approve
                1m weight a 75
                2m weight b 45
                3m approve
                end 4m
                """)).containsEntry("a", 6_250);
    }

    @Test
    void an_offer_is_replaced_when_it_no_longer_fits() {
        assertThat(lastShares("""
                settings default automation=recommend
                edge a weight=50 warm=95% cold=50%
                edge b weight=50 capacity=80% warm=95% cold=50%
                origin o capacity=20%
                0s approve
                1m fail a 100% *
                2m capacity b 77%
                3m approve
                end 4m
                """)).hasEntrySatisfying("b", bp -> assertThat(bp).isBetween(7_000, 7_700));
    }

    @Test
    void a_failover_does_not_replace_the_approval_of_a_return_after_a_drain() {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=50
                edge b weight=50
                edge s
                1m drain d a * until 5m
                10m fail b 100% *
                end 11m
                """)).containsOnlyKeys("s");
    }

    @Test
    void an_approval_outlasts_a_few_lucky_probes() {
        assertThat(lastShares("""
                settings default automation=recommend
                edge a weight=70
                edge b weight=30
                0s approve
                10m fail a 30% *
                15m approve
                21m40s approve
                end 23m
                """)).containsEntry("a", 100);
    }

    @Test
    void the_approval_of_a_withdrawn_plan_does_not_cover_the_next_outage() {
        assertThat(lastShares("""
                settings default automation=recommend
                edge a weight=50
                edge b weight=50
                0s approve
                2m api dns1 fails
                3m fail a 100% *
                4m approve
                4m10s fail a 0% *
                5m api dns1 works
                5m30s fail a 100% *
                end 8m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void one_approval_takes_nearly_all_users_off_many_lasting_errors() {
        assertThat(Runs.lastShares("""
                settings default automation=recommend
                edge a weight=100
                edge s standby=0%
                0m approve
                1m fail a 30% *
                20m approve
                end 21m
                """)).containsEntry("s", 9_900);
    }

    @ParameterizedTest
    @CsvSource({"3m approve, 10000", "'', 6000"})
    void other_users_make_room_for_a_drain_only_with_an_approval(String approval, int share) {
        assertThat(lastSharesIn("de", """
                region de 50%%
                edge a weight=50
                edge b weight=50 capacity=55%%
                10s automation recommend
                1m drain d a de until 1h
                %s
                end 5m
                """.formatted(approval))).containsEntry("b", share);
    }
}

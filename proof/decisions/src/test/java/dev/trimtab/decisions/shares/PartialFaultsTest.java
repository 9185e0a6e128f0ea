package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.allShares;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.lastSharesIn;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.decisions.run.Trace;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How many users leave a target that fails some requests. */
@Tag("slow")
class PartialFaultsTest {
    /** With these seeds, one CDN looks clean just after a run of failures. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 6, 7, 14})
    void a_partial_fault_of_both_cdns_is_no_reason_to_reduce_one(int seed) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 35%% *
                1m fail b 35%% *
                seed %d
                end 20m
                """.formatted(seed))).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @Test
    void no_rebalancing_sends_users_to_the_edge_that_their_relief_avoided() {
        assertThat(lastShares("""
                settings default probes=2 networks=3
                edge a weight=50 capacity=60%
                edge b weight=50 capacity=60%
                edge c weight=50
                origin o capacity=40%
                3m fail a 10% *
                3m fail c 50% * only=network
                seed 47
                end 15m
                """)).containsEntry("a", 1_666).containsEntry("c", 3_333);
    }

    @Test
    void the_steps_of_a_relief_grow_at_a_cdn_that_has_all_users() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m fail a 0% *
                10m fail b 20% *
                end 23m
                seed 3
                """)).isEqualTo(Map.of("a", 7_500, "b", 2_500));
    }

    /** With these seeds, the first probes of a fail far more often than those of the others. */
    @ParameterizedTest
    @ValueSource(ints = {8, 10, 26, 28})
    void the_start_of_a_fault_that_all_targets_share_moves_nobody(int seed) {
        assertThat(lastShares("""
                edge a weight=100
                edge b weight=0
                origin o
                1m fail a 50%% *
                1m fail b 50%% *
                1m fail o 50%% *
                seed %d
                end 5m
                """.formatted(seed))).containsOnlyKeys("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail a 100% *", "drain d a * until 3h"})
    void an_edge_whose_partial_fault_is_over_comes_before_the_origin(String event) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail b 12%% *
                20m fail b 0%% *
                23m %s
                end 24m
                """.formatted(event))).containsOnlyKeys("b");
    }

    @Test
    void a_freeze_of_returns_does_not_delay_a_partial_move() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m freeze f returns until 3h
                3m fail a 0% *
                5m fail b 15% *
                seed 2
                end 11m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void a_partial_move_does_not_push_users_through_a_full_edge_to_the_origin() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                origin o
                1m slow b 500% *
                2m demand 150%
                end 15m
                """)).isEqualTo(Map.of("a", 3_800, "b", 6_200));
    }

    @Test
    void users_leave_many_errors_for_an_edge_with_one_dead_page_of_four() {
        assertThat(lastShares("""
                settings default probes=4 networks=5
                edge a weight=70
                edge b weight=30
                0s fail b 100% * only=page1
                10m fail a 70% *
                end 12m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_cdn_with_errors_and_the_users_of_others_is_left_in_few_steps() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c weight=100
                395s slow c 500% *
                710s drain d a * until 2h
                899s fail b 30% *
                seed 142
                end 24m
                """)).containsEntry("b", 1_250);
    }

    @Test
    void an_outage_of_the_destination_that_is_over_does_not_limit_a_partial_move() {
        assertThat(lastShares("""
                settings default networks=5
                edge a weight=20
                edge b
                586s fail a 35% *
                613s fail b 100% *
                1013s fail b 0% *
                seed 227
                end 34m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void an_origin_with_a_weight_takes_users_of_a_cdn_with_errors() {
        assertThat(lastShares("""
                edge a weight=50
                origin o weight=50
                1m fail a 15% *
                end 25m
                """)).containsEntry("o", 7_500);
    }

    @ParameterizedTest
    @CsvSource({"3, 4000", "40, 5000"})
    void a_partial_move_compares_the_reported_errors_of_its_destination(int errors, int share) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                30s signal b %d%%
                1m fail a 12%% *
                end 12m
                """.formatted(errors))).containsEntry("a", share);
    }

    @Test
    void a_partial_move_gives_a_cdn_in_its_hold_down_one_step() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=40
                edge c weight=20 capacity=35%
                1m fail a 100% *
                2m fail b 10% *
                3m fail a 0% *
                14m fail a 100% *
                16m fail a 0% *
                end 25m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void errors_of_the_origin_keep_no_users_on_an_edge_that_fails_far_more_than_another() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail o 20% *
                1m fail a 8% *
                1m fail b 8% *
                10m fail a 35% *
                seed 5
                end 16m
                """)).containsOnlyKeys("b");
    }

    @Test
    void users_leave_an_origin_with_many_errors_for_an_edge_that_hides_most_of_them() {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                1m fail a 100% *
                5m fail o 40% *
                8m fail a 8% *
                seed 4
                end 20m
                """)).containsOnlyKeys("a");
    }

    @Test
    void users_leave_an_origin_with_errors_in_steps_while_returns_are_frozen() {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                10s fail a 100% *
                20s freeze f returns until 1h
                30s fail o 12% *
                2m fail a 0% *
                end 15m
                """)).isEqualTo(Map.of("a", 1_000, "o", 9_000));
    }

    @Test
    void users_leave_an_origin_with_errors_for_an_edge_whose_few_errors_stop_its_return() {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                1m fail a 100% *
                5m fail o 25% *
                8m fail a 5% *
                end 35m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_cdn_that_was_just_reduced_takes_users_of_one_that_fails_far_more() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                2m fail a 12% *
                17m fail a 4% *
                18m fail b 30% *
                end 24m
                """)).containsEntry("a", 3_500);
    }

    @Test
    void a_few_errors_send_no_users_to_a_cdn_between_its_outages() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                edge c
                1m fail a 100% *
                2m fail b 8% *
                3m fail c 100% *
                6m fail c 0% *
                18m fail c 100% *
                21m fail c 0% *
                seed 3
                end 32m
                """)).containsOnlyKeys("b");
    }

    @Test
    void users_with_errors_do_not_wait_after_a_move_for_latency_in_another_region() {
        assertThat(lastSharesIn("de", """
                settings default
                region de 50%
                edge a weight=50
                edge b weight=50
                1m slow a 800% default
                2m fail a 17% de
                seed 2
                end 6m
                """)).containsEntry("a", 4_000);
    }

    @Test
    void the_reason_names_the_pause_between_partial_moves_and_its_end() {
        assertThat(Runs.run("""
                settings default
                edge a weight=50
                edge b weight=50
                1m slow a 800% *
                end 4m
                """).toString()).contains("10:06:45Z (pause between partial moves)");
    }

    @Test
    void an_agent_that_sees_errors_first_still_warns_of_a_cdn_that_is_down_in_its_network() {
        assertThat(allShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% * only=network
                10m fail b 25% *
                seed 3
                end 20m
                """)).hasSize(1);
    }

    @Test
    void an_agent_with_older_errors_of_its_own_stays_muted() {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30
                1m fail a 100% * only=network
                1m fail b 45% * only=network
                6m fail b 25% *
                end 12m
                """)).containsOnlyKeys("a");
    }

    @Test
    void an_unlucky_run_sends_nobody_to_a_cdn_that_fails_more_in_one_network() {
        assertThat(allShares("""
                settings default scheduled=true
                edge a weight=50
                edge b weight=50
                1m fail a 100% * only=network
                10m fail b 25% *
                seed 2
                end 17m
                """)).hasSize(1);
    }

    @Test
    void users_leave_a_growing_fault_for_a_cdn_that_is_down_in_one_network() {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30
                1m fail b 100% * only=network
                1m fail a 15% *
                8m fail a 60% *
                seed 2
                end 9m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_few_earlier_errors_do_not_delay_a_failover() {
        assertThat(lastShares("""
                settings default scheduled=true
                edge a weight=70
                edge b weight=30
                1m fail b 100% * only=network
                2m fail a 8% *
                15m fail a 100% *
                seed 4
                end 15m10s
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_region_with_many_errors_catches_up_on_a_step_that_it_has_missed() {
        assertThat(run("""
                settings default networks=5
                region default 60%
                region de 40%
                edge a weight=100
                edge b
                1m fail a 30% *
                16m fail b 100% *
                21m fail b 0% *
                seed 1232
                end 29m
                """).shares())
                .filteredOn(answer -> answer.t() > 1_260 && answer.bp().containsKey("b"))
                .extracting(Trace.Answer::region)
                .contains("default", "de");
    }

    @Test
    void errors_of_the_origin_enlarge_the_steps_of_a_return() {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                1m fail a 100% *
                3m fail a 0% *
                6m fail o 18% *
                end 30m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_small_step_does_not_delay_the_last_users_of_an_origin_with_many_errors() {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                1m fail a 100% *
                6m42s fail a 0% *
                17m30s fail a 15% *
                21m19s fail o 35% *
                24m25s fail a 0% *
                seed 290
                end 32m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_small_step_does_not_delay_the_users_of_an_origin_who_fit_on_a_limited_cdn() {
        assertThat(lastShares("""
                settings default networks=5
                edge a weight=100 capacity=80%
                origin o
                1m fail a 100% *
                3m fail a 0% *
                15m fail o 35% *
                end 18m
                """)).containsEntry("a", 8_000);
    }

    @Test
    void users_of_an_origin_keep_the_pause_between_steps_to_a_cdn_in_its_hold_down() {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                1m fail a 100% *
                2m fail a 3% *
                3m fail o 40% *
                seed 2
                end 10m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void a_relapsed_cdn_gets_all_users_of_a_failing_standby_only_after_a_pause() {
        assertThat(lastShares("""
                settings default networks=5
                edge a weight=100
                edge s
                1m fail a 100% *
                2m fail a 0% *
                3m fail s 35% *
                11m fail a 100% *
                12m fail a 0% *
                seed 2
                end 20m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void a_full_cdn_does_not_lift_the_pause_for_another_one_in_its_hold_down() {
        assertThat(lastShares("""
                settings default networks=5
                edge a weight=50 capacity=20%
                edge b weight=50
                origin o
                1m fail a 100% *
                1m fail b 100% *
                3m fail a 0% *
                11m fail b 0% *
                15m fail o 35% *
                seed 2
                end 23m
                """)).containsEntry("b", 1_000);
    }

    @Test
    void users_whom_an_outage_sent_back_to_many_errors_leave_them_in_one_move() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail b 30% *
                16m fail a 100% *
                16m40s fail a 0% *
                end 23m
                """)).containsEntry("a", 9_900);
    }

    @Test
    void after_a_relapse_they_leave_many_errors_in_steps() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail b 30% *
                16m fail a 100% *
                16m40s fail a 0% *
                24m fail a 100% *
                24m40s fail a 0% *
                end 32m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void the_reason_for_staying_names_the_drain_of_the_other_cdn() {
        assertThat(run("""
                edge a weight=70
                edge b weight=30
                1m drain d b * until 40m
                2m fail a 30% *
                end 8m
                """).why().toString())
                .contains("a is degraded and keeps 100 %: b works, but may take no users (it is drained)")
                .doesNotContain("once it has worked");
    }

    @Test
    void weights_send_nobody_to_errors_that_users_have_just_left_in_another_region() {
        assertThat(run("""
                region de 40%
                region default 60%
                edge a weight=50
                edge c weight=50 capacity=70%
                origin o
                1m fail a 25% *
                seed 2
                end 8m
                """).shares()).allMatch(answer -> answer.bp().getOrDefault("a", 0) <= 5_000);
    }

    @Test
    void with_two_networks_users_leave_a_cdn_on_which_one_page_fails_often() {
        assertThat(lastShares("""
                settings default scheduled=true networks=2 probes=2
                edge a weight=50
                edge b weight=50
                1m fail a 60% * only=page2
                seed 3
                end 4m
                """)).containsOnlyKeys("b");
    }

    @Test
    void users_whom_an_outage_of_the_standby_sent_back_to_many_errors_leave_together() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                10m fail a 30% *
                30m fail b 100% *
                31m fail b 0% *
                end 38m
                seed 2
                """).get("b")).isGreaterThanOrEqualTo(9_900);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stepEvery=900", "firstStep=25 stepMax=25 returnPerChange=25"})
    void the_settings_of_returns_keep_no_users_on_many_errors(String settings) {
        assertThat(lastShares("""
                settings default networks=5 %s
                edge a weight=50
                edge b weight=50
                2m fail a 30%% *
                end 20m
                """.formatted(settings))).containsEntry("a", 100);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void users_do_not_leave_errors_for_nearly_as_many_in_one_network(int seed) {
        assertThat(Runs.allShares("""
                settings default scheduled=true networks=5
                edge a weight=70
                edge b weight=30
                3m fail a 100% * only=network
                10m fail b 25% *
                end 1h
                seed\s""" + seed)).containsExactly(Map.of("a", 7_000, "b", 3_000));
    }

    @Test
    void no_users_leave_errors_for_a_cdn_that_may_have_failed_together_with_another() {
        assertThat(allShares("""
                settings default scheduled=true probes=2
                edge a weight=40
                edge b weight=40
                edge c weight=20
                1m fail a 12% *
                15m fail b 100% *
                15m fail c 100% *
                end 16m
                """))
                .endsWith(Map.of("b", 6_667, "c", 3_333), Map.of("a", 3_333, "b", 6_667), Map.of("a", 10_000));
    }
}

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
import org.junit.jupiter.params.provider.ValueSource;

/** When users get a sorry page, and when they leave it. */
@Tag("slow")
class SorryPagesTest {
    /** With these seeds, the first probes of the origin pass, or the attribution is late when a dies. */
    @ParameterizedTest
    @ValueSource(ints = {2, 4, 5, 26, 28})
    void errors_of_the_origin_send_no_users_to_it_or_to_the_sorry_page(int seed) {
        var answers = run("""
                region default 100%%
                edge a weight=50
                edge b weight=50
                origin o capacity=20%%
                static s
                1m fail o 30%% *
                1m fail a 30%% *
                1m fail b 30%% *
                15m fail a 100%% *
                seed %d
                end 20m
                """.formatted(seed)).shares();

        assertThat(answers).allSatisfy(answer -> assertThat(answer.bp()).doesNotContainKeys("o", "s"));
        assertThat(answers.getLast().bp()).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void cdns_that_answer_three_requests_of_ten_are_better_than_a_sorry_page(int seed) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                static s
                5m fail a 70%% *
                5m fail b 70%% *
                seed %d
                end 25m
                """.formatted(seed))).doesNotContainKey("s");
    }

    @ParameterizedTest
    @CsvSource({"30, 1", "30, 3", "60, 1", "60, 2"})
    void rare_probes_do_not_make_a_partial_fault_look_like_an_outage(int interval, int seed) {
        assertThat(lastShares("""
                settings default interval=%d
                edge a weight=50
                edge b weight=50
                static s
                5m fail a 60%% *
                5m fail b 60%% *
                seed %d
                end 1h
                """.formatted(interval, seed))).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @Test
    void users_do_not_pass_through_the_sorry_page_on_their_way_to_the_origin() {
        var answers = run("""
                region default 100%
                settings default probes=2 networks=5
                edge a weight=50
                edge b weight=50 capacity=60%
                edge c weight=50
                origin o
                static s
                1m fail a 40% * only=page2
                1m fail b 40% * only=page2
                1m fail c 40% * only=page2
                1m fail o 40% * only=page2
                3m fail a 100% *
                3m fail b 80% *
                3m fail c 80% *
                seed 173
                end 6m
                """).shares();

        assertThat(answers).allSatisfy(answer -> assertThat(answer.bp()).doesNotContainKey("s"));
        assertThat(answers.getLast().bp()).containsKey("o").doesNotContainKey("a");
    }

    @Test
    void users_of_a_sorry_page_wait_for_edges_that_recover_just_after_their_origin() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                static s
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                5m fail o 0% *
                5m10s fail a 0% *
                5m10s fail b 0% *
                end 7m
                """)).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @Test
    void edges_may_recover_later_than_their_origin_after_a_short_outage() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                1m40s fail o 0% *
                2m10s fail a 0% *
                2m10s fail b 0% *
                end 6m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void a_page_that_fails_everywhere_keeps_no_users_on_a_sorry_page() {
        assertThat(lastShares("""
                settings default probes=3
                edge a weight=50
                edge b weight=50
                static s
                1m fail a 100% *
                1m fail b 100% *
                5m fail a 0% *
                5m fail b 0% *
                1m fail a 100% * only=page2
                1m fail b 100% * only=page2
                end 9m
                """)).doesNotContainKey("s");
    }

    @Test
    void a_sorry_page_in_another_region_keeps_no_users_on_the_better_cache() {
        assertThat(run("""
                region default 50%
                region de 50%
                edge a weight=50 warm=95% cold=20%
                edge b weight=50 warm=90% cold=80%
                origin o capacity=90%
                static s
                1m fail a 100% de
                1m fail b 100% de
                1m fail o 100% de
                6m weight a 0
                end 7m
                """).shares().getLast().bp()).containsOnlyKeys("b");
    }

    @Test
    void an_edge_that_outlives_the_origin_is_better_than_a_sorry_page() {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                static s
                1m fail a 100% *
                5m fail a 20% *
                12m fail o 100% *
                end 16m
                """)).containsOnlyKeys("a");
    }

    @Test
    void with_one_answer_a_late_failover_prefers_a_small_cdn_to_the_sorry_page() {
        assertThat(lastShares("""
                settings default automation=recommend
                edge a weight=100
                edge b capacity=60%
                static s
                provider dns1 rfc2136
                10s approve
                2m fail a 100% *
                5m approve
                end 6m
                """)).containsOnlyKeys("b");
    }

    @Test
    void the_headroom_of_the_origin_keeps_nobody_on_a_sorry_page_after_an_outage() {
        assertThat(lastShares("""
                edge a weight=50 warm=90% cold=40%
                edge b weight=50 warm=90% cold=40%
                origin o capacity=10%
                static s
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                4m fail a 0% *
                4m fail b 0% *
                4m fail o 0% *
                end 10m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void another_region_makes_room_before_anybody_gets_the_sorry_page() {
        assertThat(lastSharesIn("de", """
                region de 33%
                edge a weight=50
                edge b weight=50 capacity=60%
                static s
                0s automation recommend
                1m fail a 100% de
                4m approve
                end 5m
                """)).containsOnlyKeys("b");
    }

    @Test
    void users_leave_for_an_edge_whose_origin_answers_most_requests() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                origin o capacity=20%
                static s
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                15m fail a 30% *
                15m fail b 30% *
                15m fail o 30% *
                seed 2
                end 19m
                """)).doesNotContainKeys("s", "o");
    }

    @Test
    void users_stay_while_the_origin_of_the_edges_fails_most_requests() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                origin o capacity=20%
                static s
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                15m fail a 70% *
                15m fail b 70% *
                15m fail o 70% *
                seed 2
                end 25m
                """)).containsOnlyKeys("s");
    }

    @Test
    void an_edge_with_the_errors_of_its_origin_comes_before_that_origin() {
        assertThat(lastShares("""
                settings default
                edge a weight=100
                edge b
                origin o
                static s
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                15m fail a 20% *
                15m fail b 20% *
                15m fail o 20% *
                seed 14
                end 20m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_standby_with_the_errors_of_its_origin_waits_for_the_edge_with_a_weight() {
        assertThat(lastShares("""
                settings default
                edge a weight=100
                edge b
                origin o capacity=20%
                static s
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                15m fail a 20% *
                15m fail b 20% *
                15m fail o 20% *
                end 20m
                """)).containsOnlyKeys("a");
    }

    @Test
    void users_of_a_full_target_make_room_for_those_of_a_sorry_page() {
        assertThat(lastShares("""
                edge a weight=50 warm=95% cold=70%
                origin o capacity=30%
                static s
                1m fail a 100% *
                6m fail a 0% *
                end 10m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_time_without_a_quorum_does_not_restart_the_wait_for_the_page() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=70%
                static s
                1m fail a 100% *
                1m30s silent default-0,default-1
                9m heard default-0,default-1
                end 10m
                """)).isEqualTo(Map.of("b", 7_000, "s", 3_000));
    }

    @Test
    void a_recovery_during_a_time_without_a_quorum_restarts_the_wait_for_the_page() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=70%
                static s
                1m fail a 100% *
                1m30s silent default-0,default-1
                3m fail a 0% *
                8m30s fail a 100% *
                9m heard default-0,default-1
                end 10m
                """)).isEqualTo(Map.of("a", 3_000, "b", 7_000));
    }

    @ParameterizedTest
    @CsvSource({
        "3m30s fail a 0% *, 6m, true",
        "7m fail a 0% *, 8m30s, false",
        "0s freeze f everything until 20m;22m fail a 0% *, 23m30s, false"
    })
    void users_leave_a_sorry_page_for_their_cdn_if_its_outage_was_too_short_to_empty_its_cache(
            String recovery, String end, boolean back) {
        Map<String, Integer> shares = lastShares("""
                edge a weight=100 warm=90%% cold=20%%
                edge b warm=90%% cold=20%%
                origin o capacity=20%%
                static s
                1m fail a 100%% *
                %s
                end %s
                """.formatted(recovery.replace(';', '\n'), end));

        assertThat(shares.getOrDefault("a", 0) > 5_000).isEqualTo(back);
        assertThat(shares.containsKey("s")).isEqualTo(!back);
    }

    @Test
    void a_few_failed_probes_after_a_restart_do_not_make_a_partial_fault_an_outage() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                static s
                1m fail a 60% *
                1m fail b 60% *
                10m fail a 100% *
                10m fail b 100% *
                10m restart
                10m50s fail a 60% *
                10m50s fail b 60% *
                end 12m
                """)).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "gate"})
    void users_go_to_an_edge_that_has_just_followed_its_origin_although_it_is_not_healthy_yet(String gate) {
        assertThat(Runs.lastShares("""
                settings default scheduled=true
                edge a weight=100
                static s
                5m fail o 100% *
                5m fail a 100% *
                9m fail o 0% *
                9m40s fail a 0% *
                end 12m
                origin o\s""" + gate)).containsOnlyKeys("a");
    }

    @Test
    void a_spent_change_budget_keeps_no_users_on_an_edge_whose_origin_is_down() {
        assertThat(lastShares("""
                settings default changesPerHour=2
                edge a weight=100
                edge b weight=0
                origin o
                static s
                1m fail a 100% *
                10m fail o 100% *
                10m fail b 100% *
                end 14m
                """)).containsOnlyKeys("s");
    }
}

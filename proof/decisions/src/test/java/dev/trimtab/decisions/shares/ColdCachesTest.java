package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.alarms;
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

/** How cache misses at the origin limit moves. */
@Tag("slow")
class ColdCachesTest {
    @ParameterizedTest
    @CsvSource({"140, drain d a * until 2h", "145, fail a 100% *"})
    void users_reach_a_cold_cdn_although_the_origin_is_at_its_limit(int demand, String event) {
        assertThat(lastShares("""
                edge a weight=100 warm=90%% cold=20%%
                edge b warm=90%% cold=20%%
                origin o capacity=15%%
                1m demand %d%%
                5m %s
                end 45m
                """.formatted(demand, event))).isEqualTo(Map.of("b", 10_000));
    }

    @Test
    void a_partial_move_may_use_the_reserve_of_the_origin_for_cache_misses() {
        assertThat(lastShares("""
                edge a weight=50 warm=90% cold=50%
                edge b weight=50 warm=89% cold=50%
                origin o capacity=14%
                1m demand 114%
                2m fail a 12% *
                end 15m
                """)).containsEntry("a", 2_500);
    }

    /** Even when warm, b alone would cause more misses than the origin can carry. */
    @ParameterizedTest
    @ValueSource(strings = {"1m fail a 100% *", "1m drain d a * until 1h", "static s\n1m fail a 100% *"})
    void a_standby_with_a_better_cache_is_warmed_for_the_users_who_wait(String event) {
        assertThat(lastShares("""
                edge a weight=50 warm=95%% cold=20%%
                edge b weight=50 warm=80%% cold=20%%
                edge c warm=95%% cold=20%%
                origin o capacity=16%%
                %s
                end 31m
                """.formatted(event))).containsOnlyKeys("b", "c");
    }

    @ParameterizedTest
    @CsvSource({
        "11m drain d a * until 12m, false",
        "1m drain d a * until 12m, true",
        "11m fail a 100% *;11m20s fail a 0% *, true"
    })
    void a_cache_is_cold_after_ten_minutes_without_users_or_after_its_own_outage(String pause, boolean cold) {
        Map<String, Integer> shares = lastShares("""
                edge a weight=50 warm=95%% cold=20%%
                edge b weight=50 warm=95%% cold=20%%
                origin o capacity=20%%
                %s
                13m fail b 100%% *
                end 15m
                """.formatted(pause.replace(';', '\n')));

        assertThat(shares.get("a")).isBetween(cold ? 1_000 : 10_000, cold ? 2_500 : 10_000);
    }

    @Test
    void users_return_although_the_misses_of_another_cdn_fill_the_origin() {
        assertThat(lastShares("""
                edge a weight=20 warm=95% cold=20%
                edge b weight=60 warm=80% cold=20%
                edge c weight=20 warm=90% cold=20%
                origin o capacity=17%
                1m drain d a * until 12m
                end 1h
                """)).isEqualTo(Map.of("a", 2_000, "b", 6_000, "c", 2_000));
    }

    @Test
    void the_first_percent_for_a_cold_cache_is_recommended_when_the_rest_is_too_small() {
        assertThat(lastShares("""
                edge a weight=50 warm=95% cold=20%
                edge b weight=50 warm=80% cold=20%
                edge c warm=95% cold=20%
                origin o capacity=16%
                0s automation recommend
                1m fail a 100% *
                2m approve
                4m approve
                end 5m
                """)).containsEntry("c", 100);
    }

    @Test
    void the_misses_of_a_dead_cdn_may_use_the_headroom_of_the_origin() {
        assertThat(lastShares("""
                edge a weight=50 warm=90% cold=20%
                edge b weight=50 warm=89% cold=20%
                origin o capacity=20%
                1m demand 175%
                5m fail a 90% *
                end 7m
                """)).containsEntry("b", 9_350);
    }

    @Test
    void the_headroom_stays_free_while_a_better_cache_warms_up() {
        assertThat(lastShares("""
                edge a weight=100 warm=95% cold=20%
                edge b weight=20 warm=90% cold=50%
                edge c warm=95% cold=50%
                origin o capacity=10%
                1m fail a 100% *
                end 31m
                """)).isEqualTo(Map.of("b", 8_000, "c", 2_000));
    }

    @Test
    void a_failover_takes_the_warm_standby_if_the_origin_cannot_fill_the_cold_one() {
        assertThat(lastShares("""
                edge a weight=100 warm=98% cold=10%
                edge b warm=95% cold=10%
                edge c standby=5% warm=95% cold=10%
                origin o capacity=30%
                5m fail a 100% *
                end 6m
                """)).containsOnlyKeys("c");
    }

    @Test
    void an_overload_warms_a_cold_cache_although_the_origin_is_at_its_limit() {
        assertThat(lastShares("""
                edge a weight=100 capacity=80% warm=90% cold=10%
                edge s warm=90% cold=10%
                origin o capacity=14%
                0m demand 70%
                5m demand 120%
                end 20m
                """)).hasEntrySatisfying("s", bp -> assertThat(bp).isGreaterThan(3_333));
    }

    @Test
    void errors_warm_a_cold_cache_although_the_origin_is_at_its_limit() {
        assertThat(lastShares("""
                edge a weight=100 warm=90% cold=10%
                edge s warm=90% cold=10%
                origin o capacity=12%
                0m demand 105%
                1m fail a 20% *
                end 32m
                """)).hasEntrySatisfying("s", bp -> assertThat(bp).isGreaterThan(1_000));
    }

    @Test
    void an_overloaded_origin_warms_a_cache_that_saves_it_nothing_at_first() {
        assertThat(lastShares("""
                edge a weight=100 warm=90% cold=0%
                origin o capacity=60%
                0m demand 50%
                1m fail a 100% *
                3m fail a 0% *
                5m demand 100%
                end 12m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_cache_that_would_load_the_origin_too_much_even_when_warm_gets_no_overload() {
        assertThat(lastShares("""
                edge a weight=100 capacity=80% warm=90% cold=0%
                edge s warm=50% cold=0%
                origin o capacity=11%
                0m demand 70%
                3m demand 100%
                end 8m
                """)).containsOnlyKeys("a");
    }

    @Test
    void misses_that_a_dead_cdn_no_longer_sends_keep_nobody_there_for_long() {
        assertThat(lastShares("""
                edge a weight=50 warm=90% cold=40%
                edge b weight=50 warm=90% cold=40%
                origin o capacity=10%
                1m fail a 100% *
                4m fail a 0% *
                15m fail b 100% *
                end 33m
                """)).containsOnlyKeys("a");
    }

    @Test
    void in_a_short_outage_the_origin_keeps_room_for_the_misses_of_the_dead_cdn() {
        assertThat(lastShares("""
                edge a weight=50 warm=90% cold=40%
                edge b weight=50 warm=90% cold=40%
                origin o capacity=10%
                1m fail a 100% *
                4m fail a 0% *
                15m fail b 100% *
                end 19m
                """)).containsEntry("a", 100);
    }

    @Test
    void two_cold_caches_get_their_first_percent_one_after_the_other() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 warm=92% cold=40%
                edge b weight=50 warm=92% cold=40%
                edge c weight=50 warm=92% cold=40%
                origin o capacity=10%
                1m fail a 100% *
                1m fail b 100% *
                3m fail a 0% *
                3m fail b 0% *
                end 30m
                """)).containsEntry("a", 100).containsEntry("b", 100);
    }

    @Test
    void a_first_step_that_the_origin_cannot_carry_shrinks_to_one_percent() {
        assertThat(lastShares("""
                settings default firstStep=10
                edge a weight=50 warm=93% cold=40%
                edge b weight=50 warm=93% cold=40%
                origin o capacity=10%
                1m fail a 100% *
                3m fail a 0% *
                end 25m
                """)).containsEntry("a", 100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1m fail a 100% *", "1m drain d a * until 2h", "1m fail a 100% *\n15m restart"})
    void a_cache_does_not_warm_up_while_its_cdn_is_dead(String event) {
        assertThat(lastShares("""
                edge a weight=100 warm=95%% cold=20%%
                edge b warm=95%% cold=20%%
                origin o capacity=15%%
                %s
                1m30s fail b 100%% *
                30m fail b 0%% *
                end 33m
                """.formatted(event)).get("b")).isBetween(100, 2_500);
    }

    @Test
    void what_rounding_leaves_of_the_limit_does_not_go_to_the_origin() {
        assertThat(lastShares("""
                edge a weight=50 warm=95% cold=20%
                edge b weight=50 warm=95% cold=20%
                origin o capacity=15%
                static s
                1m fail o 100% *
                1m fail a 100% *
                1m fail b 100% *
                20m fail o 0% *
                20m fail a 0% *
                20m fail b 0% *
                end 21m
                """)).containsOnlyKeys("a", "b", "s");
    }

    @Test
    void the_origin_keeps_room_for_the_cold_cache_of_a_dead_cdn_for_five_minutes() {
        String outage = """
                edge a weight=100 warm=95% cold=20%
                edge b warm=95% cold=20%
                origin o capacity=50%
                1m fail a 100% *
                1m30s fail b 100% *
                """;

        assertThat(lastShares(outage + "end 6m").get("o")).isLessThan(1_500);
        assertThat(lastShares(outage + "end 7m").get("o")).isGreaterThan(4_000);
    }

    @Test
    void a_short_outage_does_not_undo_the_warming_during_a_partial_fault() {
        assertThat(lastShares("""
                settings default probes=2
                edge a weight=100 warm=95% cold=20%
                edge b warm=95% cold=20%
                origin o capacity=15%
                1m fail a 100% *
                1m10s fail b 100% * only=page2
                40m fail b 100% *
                40m30s fail b 0% *
                end 43m
                """)).doesNotContainKey("a");
    }

    @Test
    void the_one_answer_goes_to_the_standby_whose_misses_the_origin_can_carry() {
        assertThat(lastShares("""
                provider p rfc2136
                edge a weight=100 warm=95% cold=0%
                edge s warm=95% cold=0%
                edge z warm=95% cold=70%
                origin o capacity=40%
                1m fail a 100% *
                end 10m
                """)).containsOnlyKeys("z");
    }

    @Test
    void a_failover_uses_an_opened_gate_at_once_if_no_cache_warms_up() {
        assertThat(lastShares("""
                edge a weight=50 warm=95% cold=50%
                edge b weight=50 capacity=70% warm=95% cold=50%
                origin o capacity=20% gate
                3m fail a 100% *
                end 4m
                """)).containsKey("o");
    }

    @Test
    void intermittent_errors_do_not_end_the_pause_between_parts_of_a_failover() {
        assertThat(run("""
                edge a weight=50 capacity=60% warm=95% cold=50%
                edge b weight=50 warm=95% cold=50%
                origin o capacity=30%
                1m fail b 50% *
                11m fail a 100% *
                16m fail a 0% *
                seed 3
                end 26m
                """).shares()).filteredOn(answer -> answer.t() > 16 * 60).hasSizeBetween(2, 5);
    }

    @Test
    void a_second_outage_does_not_wait_for_the_pause_of_the_first() {
        assertThat(run("""
                edge a weight=70 warm=95% cold=30%
                edge b warm=95% cold=30%
                origin o capacity=15%
                1m fail a 100% *
                1m30s fail a 0% *
                2m demand 60%
                2m30s fail a 100% *
                end 3m
                """).shares()).anyMatch(answer -> answer.t() == 150);
    }

    @ParameterizedTest
    @CsvSource({"ending a, 30, a", "ending a, 100, b", "fail a 40% *, 30, b"})
    void a_single_answer_overloads_the_origin_only_if_users_cannot_wait(String event, int capacity, String serving) {
        assertThat(lastShares("""
                edge a weight=100 warm=95%% cold=20%%
                edge b warm=95%% cold=20%%
                origin o capacity=%d%%
                provider dns1 rfc2136
                1m %s
                end 20m
                """.formatted(capacity, event))).containsOnlyKeys(serving);
    }

    @Test
    void the_parts_of_a_failover_do_not_use_up_the_changes_of_the_hour() {
        assertThat(alarms("""
                edge a weight=100 warm=90% cold=20%
                edge b warm=90% cold=20%
                origin o capacity=20%
                1m fail a 100% *
                12m fail a 0% *
                15m fail b 100% *
                27m fail b 0% *
                30m fail a 22% *
                end 45m
                """)).doesNotContain("changes-per-hour");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2m drain d b de until 16m", "2m fail b 100% de;4m fail b 0% de"})
    void a_region_makes_room_on_a_cold_cache_although_the_origin_is_full(String events) {
        assertThat(lastSharesIn("default", """
                region de 50%%
                edge a weight=50 capacity=75%% warm=95%% cold=50%%
                edge b weight=50 warm=95%% cold=50%%
                origin o capacity=15%%
                %s
                15m fail b 100%% default
                end 25m
                """.formatted(events.replace(';', '\n'))))
                .doesNotContainKey("b");
    }

    @Test
    void a_better_cache_gets_its_users_back_although_the_misses_of_another_overload_the_origin() {
        assertThat(lastShares("""
                edge a weight=70 warm=95% cold=50%
                edge b weight=30 warm=85% cold=50%
                origin o capacity=12%
                0m demand 60%
                1m fail a 100% *
                3m fail a 0% *
                15m demand 100%
                end 80m
                """)).isEqualTo(Map.of("a", 7_000, "b", 3_000));
    }

    @Test
    void a_worse_cache_gets_no_users_back_while_the_origin_is_overloaded() {
        assertThat(lastShares("""
                edge a weight=70 warm=80% cold=50%
                edge b weight=30 warm=85% cold=50%
                origin o capacity=12%
                0m demand 50%
                1m fail a 100% *
                3m fail a 0% *
                15m demand 100%
                end 30m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_restart_does_not_make_a_long_outage_count_as_a_new_one() {
        assertThat(lastShares("""
                settings default scheduled=true
                edge a weight=100 warm=90% cold=10%
                edge b weight=0 warm=90% cold=10%
                origin o capacity=40%
                1m fail a 100% *
                1m fail b 100% *
                5m fail b 0% *
                6m20s restart
                end 10m
                """).get("a")).isLessThan(5_000);
    }

    private static final String SMALL_ORIGIN = """
            edge a weight=100 warm=98% cold=20%
            origin o capacity=7%
            static s
            1m fail a 100% *
            10m fail a 0% *
            """;

    @Test
    void users_of_a_small_origin_warm_the_cache_for_those_on_the_sorry_page() {
        assertThat(lastShares(SMALL_ORIGIN + "end 30m")).containsOnlyKeys("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"settings default failback=manual", "5m freeze f returns until 1h"})
    void users_of_an_origin_warm_no_cache_whose_return_waits_for_an_operator(String wait) {
        assertThat(lastShares(SMALL_ORIGIN + wait + "\nend 15m")).containsOnlyKeys("o", "s");
    }

    @Test
    void a_long_failover_does_not_spend_the_change_budget_of_the_return() {
        assertThat(lastShares("""
                settings default changesPerHour=8
                edge a weight=100
                edge b weight=0 warm=95% cold=0%
                origin o capacity=12%
                1m fail a 100% *
                25m fail a 0% *
                end 52m
                """)).containsKey("a");
    }

    @Test
    void moves_off_a_sorry_page_do_not_spend_the_change_budget_of_the_return() {
        assertThat(lastShares("""
                edge a weight=50 warm=95% cold=0%
                edge b weight=50 warm=95% cold=0%
                origin o capacity=10%
                static s
                1m fail a 100% *
                1m fail b 100% *
                10m fail a 0% *
                10m fail b 0% *
                end 32m
                """)).containsKey("b");
    }

    @Test
    void a_return_warms_the_better_cache_while_users_of_a_dead_cdn_wait_for_room_at_the_origin() {
        assertThat(lastSharesIn("us", """
                region de 30%
                region us 20%
                edge a weight=50 warm=95% cold=40%
                edge b weight=50 warm=80% cold=30%
                origin o capacity=17%
                5m fail a 100% de
                15m fail a 100% us
                20m fail a 0% de
                end 75m
                """)).containsOnlyKeys("b");
    }
}

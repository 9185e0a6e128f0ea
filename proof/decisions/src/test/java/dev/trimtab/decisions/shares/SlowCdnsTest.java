package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.allShares;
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

/** When latency moves users, and when it keeps them away. */
@Tag("slow")
class SlowCdnsTest {
    @Test
    void users_return_from_the_origin_to_edges_that_are_only_slow() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% *
                1m fail b 100% *
                4m fail a 0% *
                4m fail b 0% *
                4m slow a 170% *
                4m slow b 170% *
                end 31m
                """)).isEqualTo(Map.of("a", 600, "b", 600, "o", 8_800));
    }

    @Test
    void with_manual_failback_users_leave_only_while_an_early_fault_lasts() {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                7m fail b 15% *
                12m fail b 0% *
                seed 2
                end 45m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void users_of_a_slow_edge_do_not_follow_small_changes_of_demand() {
        assertThat(lastShares("""
                edge a weight=50 capacity=70%
                edge b weight=50
                0s demand 101%
                1m slow b 300% *
                10m demand 120%
                15m demand 112%
                end 25m
                """)).containsEntry("a", 5_541);
    }

    @Test
    void free_room_goes_to_users_of_the_origin_before_those_of_a_slow_edge() {
        assertThat(lastShares("""
                edge a weight=50 capacity=80%
                edge b weight=50 capacity=60%
                origin o capacity=60%
                1m slow b 300% *
                10m demand 170%
                25m demand 130%
                end 30m
                """)).containsEntry("o", 625);
    }

    @Test
    void a_restart_sends_no_users_back_to_a_cdn_that_is_still_slow() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m slow a 500% *
                10m restart
                end 45m
                """)).containsEntry("a", 2_500);
    }

    @Test
    void after_a_restart_users_return_when_the_cdn_is_fast_again() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m slow a 500% *
                10m restart
                15m slow a 100% *
                end 50m
                """)).containsEntry("a", 5_000);
    }

    @Test
    void a_restart_does_not_continue_a_return_to_a_slow_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                27m slow a 500% *
                40m restart
                end 50m
                """)).containsEntry("a", 100);
    }

    @Test
    void a_cdn_that_was_always_slower_gets_its_users_back_after_a_gap_in_the_reports() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                0s slow a 300% *
                1s restart
                10m fail a 12% *
                25m fail a 0% *
                35m silent default-0,default-1
                38m heard default-0,default-1
                end 80m
                """)).containsEntry("a", 5_000);
    }

    @Test
    void users_leave_a_standby_with_errors_for_their_slow_cdn() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                1m slow a 500% *
                25m fail b 10% *
                end 70m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_cdn_that_was_slow_around_its_outage_gets_its_users_back() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                0s slow a 400% *
                1s restart
                30m slow a 1500% *
                40m fail a 100% *
                45m fail a 0% *
                50m slow a 400% *
                end 75m
                """)).containsKey("a");
    }

    @Test
    void after_a_restart_a_slow_cdn_soon_takes_users_of_one_with_errors() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                1m slow a 500% *
                20m restart
                22m fail b 25% *
                end 29m
                """)).containsEntry("a", 3_500);
    }

    @Test
    void an_outage_is_not_taken_for_a_restart() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                0s slow a 400% *
                1s restart
                30m slow a 700% *
                40m fail a 100% *
                45m fail a 0% *
                45m slow a 500% *
                end 70m
                """)).containsKey("a");
    }

    @Test
    void a_cdn_still_counts_as_slow_after_an_outage_of_the_fast_one() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m slow a 500% *
                20m restart
                30m fail b 100% *
                60m fail b 0% *
                end 92m
                """)).containsEntry("a", 2_500);
    }

    @Test
    void users_leave_a_standby_with_errors_for_a_recovered_cdn_that_is_slow() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                1m fail a 100% *
                5m fail a 0% *
                5m slow a 300% *
                10m fail b 15% *
                end 30m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_day_after_a_cdn_became_slow_a_restarted_controller_accepts_its_latency() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m slow a 500% *
                10m restart
                end 24h25m
                """)).containsEntry("a", 3_500);
    }

    @Test
    void users_leave_errors_for_a_slow_cdn_during_its_hold_down() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m slow a 200% *
                5m fail a 100% *
                7m fail a 0% *
                8m fail b 15% *
                end 18m
                """)).containsKey("a");
    }

    @Test
    void a_slow_cdn_that_had_failed_makes_room_for_a_failover_in_another_region() {
        var answers = run("""
                region default 60%
                region de 40%
                edge a weight=50
                edge b weight=50 capacity=80%
                1m fail a 100% *
                5m fail a 0% default
                5m slow a 200% default
                end 8m
                """).shares().stream()
                .filter(answer -> answer.region().equals("de"))
                .toList();

        assertThat(answers.getLast().bp()).containsOnlyKeys("b");
    }

    @Test
    void users_of_the_origin_do_not_wait_for_a_slow_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m pin p * a=10%,b=50%,o=40% until 6m
                2m slow a 400% *
                end 8m
                """)).isEqualTo(Map.of("a", 1_000, "b", 9_000));
    }

    @ParameterizedTest
    @CsvSource({"drain d b * until 1h", "capacity b 25%"})
    void users_leave_the_origin_for_a_slow_cdn_if_the_healthy_one_cannot_take_them(String event) {
        assertThat(lastShares("""
                settings fast
                edge a weight=80
                edge b weight=20
                origin o
                1m %s
                2m fail a 100%% *
                5m fail a 0%% *
                5m slow a 180%% *
                end 12m
                """.formatted(event))).containsKey("a").doesNotContainKey("o");
    }

    @Test
    void a_move_for_latency_delays_no_move_away_from_errors() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=50
                edge b weight=50
                1m slow a 400% default
                6m fail b 25% de
                end 11m
                """))
                .hasEntrySatisfying("a", bp -> assertThat(bp).isGreaterThan(5_000));
    }

    @Test
    void a_return_to_a_slow_cdn_takes_no_users_of_a_healthy_one() {
        var answers = run("""
                settings fast
                region default 100%
                edge a weight=70
                edge b weight=30 capacity=58%
                origin o
                2m fail a 100% *
                5m fail a 0% *
                5m slow a 400% *
                5m slow o 400% *
                end 15m
                """).shares();

        assertThat(answers.subList(1, answers.size()))
                .allSatisfy(answer -> assertThat(answer.bp()).containsEntry("b", 5_800));
        assertThat(answers.getLast().bp()).containsOnlyKeys("a", "b");
    }

    @Test
    void users_of_the_origin_return_before_those_of_a_slow_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=70%
                origin o
                1m fail a 100% *
                2m fail a 0% *
                24m slow b 500% *
                end 30m
                """)).isEqualTo(Map.of("a", 1_100, "b", 7_000, "o", 1_900));
    }

    @Test
    void a_slow_cdn_that_users_left_relieves_a_far_slower_one() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                3m slow a 200% *
                3m slow b 1500% *
                end 25m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void users_who_left_errors_for_a_slow_cdn_do_not_move_on_to_other_errors() {
        var trace = run("""
                settings default scheduled=true
                edge a weight=50
                edge b weight=30
                edge c weight=20
                1m fail a 5% *
                1m slow b 400% *
                1m fail c 3% *
                seed 2
                end 40m
                """);

        assertThat(trace.shares()).extracting(answer -> answer.bp().get("b")).endsWith(1_500, 2_500);
        assertThat(trace.why()).anyMatch(reason -> reason.text().contains("c has failed more probes lately"));
    }

    @Test
    void errors_that_are_over_keep_no_users_on_a_slow_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 10% *
                10m fail a 0% *
                13m slow b 1000% *
                seed 1
                end 20m
                """)).containsEntry("b", 2_500);
    }

    @Test
    void users_leave_a_slow_cdn_again_once_the_errors_of_the_others_are_over() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=30
                edge c weight=20
                1m slow b 1500% *
                15m fail a 15% *
                15m fail c 8% *
                24m fail c 0% *
                24m fail a 0% *
                end 46m
                """)).containsEntry("b", 1_500);
    }

    @Test
    void after_a_peak_users_leave_a_slow_origin_for_slow_edges() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 capacity=60%
                edge b weight=50 capacity=60%
                origin o capacity=40%
                1m demand 150%
                3m slow a 200% *
                3m slow b 200% *
                3m slow o 300% *
                15m demand 80%
                end 17m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void users_on_the_origin_do_not_wait_for_a_slow_edge_while_a_limited_one_has_room() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 capacity=80%
                edge b weight=50 capacity=80%
                origin o capacity=80%
                1m demand 200%
                3m slow b 800% *
                15m demand 60%
                end 19m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void users_of_the_origin_go_to_the_faster_of_two_slow_edges() {
        assertThat(allShares("""
                settings default
                edge a weight=50 capacity=80%
                edge b weight=50 capacity=80%
                origin o capacity=80%
                1m demand 200%
                3m slow a 300% *
                3m slow b 1000% *
                3m slow o 800% *
                15m demand 100%
                end 19m
                """))
                .filteredOn(shares -> !shares.containsKey("o"))
                .element(1)
                .isEqualTo(Map.of("a", 6_200, "b", 3_800));
    }

    @Test
    void a_faster_edge_without_room_for_the_users_of_the_origin_stops_no_return() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 capacity=60%
                edge b weight=50
                origin o
                1m fail b 100% *
                3m fail b 0% *
                3m slow a 300% *
                3m slow b 900% *
                3m slow o 900% *
                10m demand 92%
                end 25m
                """)).containsKey("b");
    }

    @Test
    void a_faster_edge_that_a_rule_limits_stops_no_return() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 atMost=50%
                edge b weight=50
                origin o
                1m fail b 100% *
                3m fail b 0% *
                3m slow a 300% *
                3m slow b 900% *
                3m slow o 900% *
                end 25m
                """)).containsKey("b");
    }

    @Test
    void a_faster_edge_that_a_signal_holds_stops_no_return() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 capacity=50%
                edge b weight=50
                origin o
                1m fail b 100% *
                3m fail b 0% *
                3m slow a 300% *
                3m slow b 900% *
                3m slow o 900% *
                8m signal a 20%
                10m capacity a 100%
                end 25m
                """)).containsKey("b");
    }

    @Test
    void a_changing_demand_moves_no_users_from_the_origin_through_a_full_edge_to_a_slow_one() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 capacity=60%
                edge b weight=50 capacity=60%
                origin o
                1m demand 200%
                3m slow b 1000% *
                15m demand 100%
                20m demand 104%
                25m demand 96%
                30m demand 104%
                end 32m
                """)).containsEntry("b", 2_850);
    }

    @Test
    void a_failover_goes_to_the_much_faster_of_two_slow_cdns() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=40
                edge c weight=20
                1m slow a 900% *
                1m slow b 300% *
                20m fail c 100% *
                end 21m
                """)).isEqualTo(Map.of("a", 2_000, "b", 8_000));
    }

    @Test
    void a_partial_move_does_not_fill_a_returning_cdn_that_is_slow() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=40
                edge c weight=20
                1m drain d a * until 5m
                7m slow a 500% *
                10m fail b 15% *
                end 23m
                """)).isEqualTo(Map.of("a", 100, "b", 2_000, "c", 7_900));
    }

    @Test
    void latency_does_not_continue_a_frozen_return() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                25m freeze f returns until 60m
                30m slow b 400% *
                42m slow b 100% *
                end 40m
                """)).containsEntry("a", 100);
    }

    @Test
    void a_move_that_waits_is_not_reported_as_made() {
        assertThat(run("""
                edge a weight=50 capacity=70%
                edge b weight=50 capacity=70%
                1m slow a 800% *
                20m demand 130%
                35m demand 100%
                end 45m
                """).why())
                .filteredOn(why -> why.text().startsWith("KEEP"))
                .isNotEmpty()
                .allSatisfy(why -> assertThat(why.text()).doesNotContainPattern("gives up \\d"));
    }

    @Test
    void with_one_answer_latency_sends_nobody_to_a_far_smaller_cdn() {
        assertThat(lastShares("""
                provider dns1 rfc2136
                edge a weight=50
                edge b weight=40 capacity=90%
                edge c capacity=30%
                1m slow b 300% *
                4m fail a 100% *
                end 15m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_freeze_of_returns_keeps_nobody_on_the_far_slower_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m slow a 300% *
                22m freeze f returns until 3h
                30m slow b 2000% *
                end 32m
                """)).containsEntry("a", 3_500);
    }

    @Test
    void latency_brings_no_users_back_without_an_approval() {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30
                settings default failback=manual scheduled=true
                1m fail a 100% *
                3m fail a 0% *
                30m slow b 500% *
                45m slow b 100% *
                end 46m
                """)).containsOnlyKeys("b");
    }

    @Test
    void latency_brings_no_users_back_outside_the_window() {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30
                settings default failback=window windowFrom=200 windowTo=260
                1m fail a 100% *
                3m fail a 0% *
                30m slow b 500% *
                50m slow b 100% *
                end 51m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_returning_cdn_that_is_slightly_slow_gets_no_users_of_a_partial_fault() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=40
                edge c weight=20
                1m fail a 100% *
                3m fail a 0% *
                25m slow a 180% *
                27m fail b 15% *
                end 42m
                """)).isEqualTo(Map.of("a", 100, "b", 2_000, "c", 7_900));
    }

    @Test
    void errors_that_move_nobody_are_no_reason_to_fill_a_reserve_for_latency() {
        assertThat(lastShares("""
                region de 50%
                region default 50%
                edge a weight=50
                edge b weight=default:50,de:0 capacity=32%
                edge c weight=default:0,de:50
                0m demand 90%
                0m drain d b de until 1h
                0m signal c 30%
                1m fail a 12% de
                15m slow a 500% default
                end 22m
                """)).isEqualTo(Map.of("a", 4_000, "b", 6_000));
    }

    @Test
    void users_do_not_reach_a_cdn_that_is_hardly_faster_by_way_of_a_standby() {
        assertThat(allShares("""
                settings default scheduled=true
                edge a weight=50
                edge b weight=50
                edge c
                607s slow a 400% *
                end 17m
                """))
                .allMatch(shares -> shares.get("b") == 5_000)
                .endsWith(Map.of("a", 2_500, "b", 5_000, "c", 2_500));
    }

    @Test
    void users_of_a_slow_cdn_do_not_stay_on_a_faster_standby_with_reported_errors() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c
                1m slow a 280% *
                1m slow b 145% *
                12m signal c 60%
                end 13m
                """)).isEqualTo(Map.of("a", 2_500, "b", 7_500));
    }

    @Test
    void users_of_a_slow_cdn_do_not_go_to_errors_in_one_network_after_a_few_lucky_probes() {
        assertThat(allShares("""
                edge a weight=50
                edge b weight=50
                1m fail b 30% * only=network
                5m slow a 400% *
                end 30m
                """)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "atMost=70%, '', 2m fail b 100% *;5m fail b 0% *;5m slow b 170% *",
        "capacity=60%, capacity=60%, 10m demand 150%;20m slow b 170% *;40m demand 100%"
    })
    void users_leave_the_origin_for_a_slow_cdn_if_the_healthy_one_cannot_take_them_all(
            String a, String b, String events) {
        assertThat(lastShares("""
                edge a weight=50 %s
                edge b weight=50 %s
                origin o capacity=50%%
                %s
                end 45m
                """.formatted(a, b, events.replace(';', '\n')))).containsOnlyKeys("a", "b");
    }

    @Test
    void a_slow_cdn_gets_no_users_if_the_healthy_one_has_room_where_it_works() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=50 capacity=70%
                edge b weight=50
                origin o
                2m fail a 100% *
                2m fail b 100% *
                5m fail a 0% de
                5m fail b 0% de
                5m slow b 400% *
                5m slow o 300% *
                end 35m
                """)).containsOnlyKeys("a", "o");
    }

    @ParameterizedTest
    @CsvSource({"5m fail a 100% *;10m fail a 0% *", "5m drain d a * until 10m"})
    void users_return_to_a_slow_cdn_that_keeps_up_with_the_others_but_later(String away) {
        String text = """
                edge a weight=50
                edge b weight=50
                %s
                9m slow a 200%% *
                9m slow b 200%% *
                """.formatted(away.replace(';', '\n'));
        assertThat(lastShares(text + "end 28m")).containsOnlyKeys("b");
        assertThat(lastShares(text + "end 80m")).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @Test
    void users_do_not_return_to_a_slow_cdn_that_they_would_leave_for_a_faster_standby() {
        assertThat(lastShares("""
                edge a weight=90
                edge b weight=10
                edge c
                1m slow b 500% *
                5m fail a 100% *
                10m fail a 0% *
                10m slow a 500% *
                end 80m
                """)).doesNotContainKey("a");
    }

    @Test
    void one_answer_returns_to_a_slow_cdn_from_a_far_slower_standby() {
        assertThat(lastShares("""
                provider dns1 rfc2136
                edge a weight=100
                edge b
                5m fail a 100% *
                10m fail a 0% *
                10m slow a 200% *
                10m slow b 1000% *
                end 55m
                """)).containsOnlyKeys("a");
    }

    @Test
    void users_do_not_return_to_a_slow_cdn_because_the_other_is_slow_for_half_an_hour() {
        assertThat(allShares("""
                edge a weight=50
                edge b weight=50
                3m slow a 500% *
                40m slow b 400% *
                70m slow b 100% *
                end 80m
                """)).hasSize(3);
    }

    @Test
    void a_standby_that_is_hardly_faster_holds_no_return_to_a_slow_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c
                5m fail a 100% *
                9m slow a 200% *
                9m slow b 200% *
                10m fail a 0% *
                end 80m
                """)).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"failback=manual", "failback=window windowFrom=200 windowTo=260"})
    void latency_does_not_pass_the_approval_or_the_window_after_a_drain(String mode) {
        assertThat(Runs.lastShares("""
                edge a weight=100
                edge b standby=5%
                1m drain d a * until 5m
                10m slow b 300% *
                end 30m
                settings default\s""" + mode)).isEqualTo(Map.of("b", 10_000));
    }

    @Test
    void steps_away_from_a_slow_cdn_grow_while_it_has_the_users_of_a_failed_one() {
        assertThat(allShares("""
                edge a weight=80
                edge b weight=20
                edge c
                1m fail a 100% *
                10m slow b 1500% *
                end 22m
                """)).extracting(shares -> shares.get("b")).endsWith(10_000, 9_000, 7_000, 1_000);
    }

    @Test
    void a_far_slower_origin_shortens_the_hold_down_beside_a_full_cdn() {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30 capacity=50%
                origin o
                1m fail a 100% *
                3m fail a 0% *
                10m slow o 1500% *
                end 17m
                """)).isEqualTo(Map.of("a", 1_100, "b", 5_000, "o", 3_900));
    }

    @Test
    void with_one_answer_a_failover_avoids_a_far_slower_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=30
                edge c weight=20
                provider dns1 rfc2136
                1m slow b 1000% *
                10m fail a 100% *
                end 50m
                """)).isEqualTo(Map.of("c", 10_000));
    }

    @Test
    void with_one_answer_a_short_slowdown_does_not_move_users_twice() {
        assertThat(allShares("""
                edge a weight=60
                edge b weight=30
                edge c weight=10
                provider dns1 rfc2136
                1m slow b 500% *
                5m fail a 100% *
                6m slow b 100% *
                end 8m
                """)).containsExactly(Map.of("a", 10_000), Map.of("b", 10_000));
    }
}

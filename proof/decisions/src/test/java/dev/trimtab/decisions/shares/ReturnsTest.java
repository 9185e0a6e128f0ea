package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.allShares;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.lastSharesIn;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When users return, and in which steps. */
@Tag("slow")
class ReturnsTest {
    @ParameterizedTest
    @CsvSource({"3, 1", "3, 3", "5, 3"})
    void the_last_failures_of_an_outage_do_not_restart_the_hold_down(int networks, int probes) {
        assertThat(lastShares("""
                settings default networks=%d probes=%d
                edge a weight=50
                edge b weight=50
                1m fail a 100%% *
                5m fail a 0%% *
                end 27m
                """.formatted(networks, probes))).containsEntry("a", 100);
    }

    @Test
    void displaced_users_stay_on_the_better_edge_during_a_hold_down() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c weight=50
                1m fail b 100% * only=network
                5m fail a 100% *
                7m fail a 0% *
                end 10m
                """)).isEqualTo(Map.of("b", 3_333, "c", 6_667));
    }

    @ParameterizedTest
    @CsvSource({"2h, 49m, 10000", "45m, 49m, 9900", "2h, 54m, 9900"})
    void a_return_waits_for_a_network_that_is_down_but_not_for_ever(String until, String end, int share) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                10m fail a 100%% * only=network
                10m fail a 100%% *
                12m fail a 0%% *
                %s fail a 0%% * only=network
                end %s
                """.formatted(until, end))).containsEntry("b", share);
    }

    @Test
    void a_return_pauses_when_a_silent_network_reports_that_the_outage_goes_on() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% * only=network
                1m fail a 100% *
                3m fail a 0% *
                30m silent default-0
                32m heard default-0
                end 42m
                """)).containsEntry("a", 100);
    }

    @Test
    void a_hold_down_and_a_return_at_full_edges_need_no_rebalancing() {
        assertThat(run("""
                region default 60%
                region de 40%
                edge a weight=50 capacity=70%
                edge b weight=50 capacity=60%
                origin o capacity=10%
                1m fail a 100% de
                3m demand 120%
                5m fail a 0% de
                end 45m
                """).why())
                .filteredOn(why -> why.t() > 600 && why.text().startsWith("WRITE"))
                .hasSize(4)
                .allSatisfy(why -> assertThat(why.text()).startsWith("WRITE RETURN"));
    }

    /** With these demands, the configured shares stay below the reserves, reach them, or need them. */
    @ParameterizedTest
    @ValueSource(ints = {112, 114, 117})
    void regions_of_different_sizes_return_between_two_full_edges(int demand) {
        var trace = run("""
                region default 60%%
                region de 40%%
                edge a weight=50 capacity=60%%
                edge b weight=50 capacity=60%%
                1m fail a 100%% de
                5m fail a 0%% de
                10m demand %d%%
                end 55m
                """.formatted(demand));

        assertThat(trace.shares().reversed().subList(0, 2))
                .allSatisfy(answer -> assertThat(answer.bp()).isEqualTo(Map.of("a", 5_000, "b", 5_000)));
        assertThat(trace.why())
                .filteredOn(why -> why.t() > 900 && why.text().startsWith("WRITE"))
                .hasSize(6);
    }

    @Test
    void a_small_region_returns_between_two_edges_without_spare_capacity() {
        assertThat(run("""
                region default 70%
                region de 30%
                edge a weight=50 capacity=50%
                edge b weight=50 capacity=50%
                1m fail a 100% de
                5m fail a 0% de
                end 55m
                """).why()).last().matches(why -> why.text().endsWith("shares are as planned"));
    }

    @Test
    void after_a_restart_a_return_waits_for_enough_probes() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                28m30s fail a 20% *
                33m restart
                end 35m
                """)).containsEntry("a", 1_100);
    }

    @Test
    void users_on_the_origin_return_to_the_cdn_that_works_in_every_network() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% *
                1m fail b 100% *
                3m fail a 0% *
                3m fail b 0% *
                3m fail a 100% * only=network
                end 40m
                """)).containsOnlyKeys("b", "o");
    }

    @Test
    void a_lucky_run_of_probes_does_not_continue_a_return() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                1m fail a 100% *
                3m fail a 0% *
                40m fail a 14% *
                end 70m
                """)).containsEntry("a", 3_100);
    }

    @Test
    void a_small_full_cdn_does_not_keep_users_from_a_recovered_one() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=40
                edge c weight=10 capacity=15%
                1m fail a 100% *
                2m fail a 0% *
                3m fail b 15% *
                end 12m
                """)).containsKey("a");
    }

    @Test
    void a_short_peak_of_reported_errors_releases_no_return() {
        assertThat(lastShares("""
                settings fast
                edge a weight=100
                edge b
                1m drain d a * until 3m
                2m signal a 10%
                5m signal b 25%
                5m20s signal b 0%
                end 7m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_return_fills_a_cdn_up_to_its_rule() {
        assertThat(lastShares("""
                settings fast
                edge a weight=70
                edge b weight=30 atMost=43%
                origin o
                1m fail a 100% *
                1m fail b 100% *
                5m fail b 0% *
                end 20m
                """)).isEqualTo(Map.of("b", 4300, "o", 5700));
    }

    @Test
    void another_cdn_empties_the_origin_when_a_rule_stops_a_return() {
        assertThat(lastShares("""
                settings fast
                edge a weight=60 atMost=65%
                edge b weight=30
                edge c weight=10
                origin o
                1m fail a 100% *
                1m fail b 100% *
                1m fail c 100% *
                3m fail a 0% *
                3m fail c 0% *
                end 15m
                """)).isEqualTo(Map.of("a", 6500, "c", 3500));
    }

    @Test
    void users_who_cannot_leave_a_dead_cdn_hold_no_return_that_leaves_their_room_alone() {
        assertThat(lastSharesIn("default", """
                settings fast
                region de 50%
                edge a weight=100
                edge b capacity=30%
                edge c
                1m fail c 100% de
                2m fail a 100% *
                5m fail a 0% default
                end 12m
                """)).containsOnlyKeys("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"manual", "window windowFrom=200 windowTo=260"})
    void no_rebalancing_brings_users_back_while_returns_wait(String failback) {
        assertThat(lastShares("""
                settings default failback=%s
                edge a weight=40
                edge b weight=30
                edge c weight=30
                2m fail a 100%% *
                4m fail a 0%% *
                30m fail b 12%% *
                45m fail b 0%% *
                end 72m
                """.formatted(failback))).isEqualTo(Map.of("b", 3_000, "c", 7_000));
    }

    @Test
    void lasting_errors_during_a_return_need_a_new_hold_down() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                25m fail a 12% *
                45m fail a 0% *
                end 65m
                """)).containsEntry("a", 100);
    }

    @Test
    void a_relapse_doubles_the_hold_down_even_if_its_failover_had_to_wait() {
        assertThat(lastShares("""
                edge a weight=90
                edge b weight=10
                1m fail a 100% *
                3m fail a 0% *
                5m fail b 100% *
                7m fail b 0% *
                9m fail a 100% *
                11m fail a 0% *
                end 54m
                """)).containsEntry("a", 100);
    }

    @Test
    void intermittent_errors_that_users_leave_in_parts_are_no_relapse() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=60%
                1m fail a 50% *
                10m demand 80%
                20m demand 50%
                25m fail a 0% *
                seed 1
                end 52m
                """)).containsEntry("a", 100);
    }

    @Test
    void with_one_answer_a_held_return_keeps_no_users_on_the_origin_beside_another_cdn() {
        assertThat(lastShares("""
                provider dns1 rfc2136
                edge a weight=60
                edge b weight=40
                origin o
                1m fail a 100% *
                1m fail b 100% *
                2m fail a 0% *
                3m fail b 0% *
                8m signal a 20%
                end 30m
                """)).containsOnlyKeys("b");
    }

    @Test
    void with_one_answer_a_held_return_lets_users_leave_the_origin_for_a_cdn_with_enough_capacity() {
        assertThat(allShares("""
                provider dns1 rfc2136
                edge a weight=70
                edge b weight=30 capacity=80%
                origin o
                0s demand 50%
                1m fail a 100% *
                1m fail b 100% *
                3m fail a 0% *
                3m fail b 0% *
                4m signal a 10%
                50m signal a 0%
                end 60m
                """)).endsWith(Map.of("o", 10_000), Map.of("b", 10_000), Map.of("a", 10_000));
    }

    @Test
    void a_return_after_a_drain_pauses_when_the_cdn_fails_in_one_network() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m drain d a * until 5m
                7m fail a 100% * only=network
                end 20m
                """)).containsEntry("a", 100);
    }

    @Test
    void after_a_drain_the_steps_go_on_for_the_users_of_a_cdn_that_is_out() {
        assertThat(allShares("""
                settings default scheduled=true
                edge a weight=80
                edge b weight=15
                edge c weight=5
                1m drain d b * until 30m
                20m fail a 100% *
                25m fail a 0% *
                42m fail a 100% *
                end 1h
                """))
                .extracting(shares -> shares.get("b"))
                .endsWith(100, 1_100, 1_500, 3_000, 6_000, 7_500);
    }

    @Test
    void a_return_does_not_take_a_reserve_that_a_rebalancing_would_free_again() {
        assertThat(run("""
                region default 60%
                region de 40%
                edge a weight=50 capacity=70% warm=85% cold=50%
                edge b weight=50 capacity=70% warm=95% cold=50%
                origin o capacity=30%
                2m fail a 100% default
                16m fail b 100% *
                19m fail b 0% *
                21m demand 130%
                end 1h
                """).shares())
                .filteredOn(answer -> answer.region().equals("de") && answer.t() > 20 * 60)
                .extracting(answer -> answer.bp().getOrDefault("b", 0))
                .isNotEmpty()
                .isSorted();
    }

    @Test
    void users_whom_a_rule_keeps_off_one_cdn_leave_the_origin_for_the_other_in_steps() {
        assertThat(run("""
                edge a weight=50
                edge b weight=50 atMost=60%
                origin o capacity=50%
                1m fail a 100% *
                2m weight a 10
                3m fail a 0% *
                end 1h
                """).shares())
                .filteredOn(answer -> answer.t() > 3 * 60)
                .extracting(answer -> answer.bp().get("a") + " in minute " + answer.t() / 60)
                .containsExactly(
                        "100 in minute 23",
                        "1100 in minute 28",
                        "1667 in minute 33",
                        "2667 in minute 38",
                        "3667 in minute 43",
                        "4000 in minute 48");
    }

    @Test
    void after_a_return_the_origin_is_emptied_at_once_when_a_peak_ends() {
        assertThat(lastShares("""
                edge a weight=50 capacity=90%
                edge b weight=50 capacity=25%
                origin o capacity=200%
                1m fail a 100% *
                2m fail a 0% *
                70m demand 300%
                75m demand 100%
                end 76m
                """)).containsOnlyKeys("a", "b");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"50 | 50", "default:100,de:0 | default:0,de:100"})
    void users_of_the_origin_do_not_wait_for_room_that_the_outage_of_another_region_takes(String a, String b) {
        assertThat(lastSharesIn("de", """
                region de 50%%
                edge a weight=%s
                edge b weight=%s capacity=60%%
                origin o capacity=100%%
                5m fail a 100%% *
                5m fail b 100%% de
                15m fail a 0%% de
                15m fail b 0%% de
                end 2h
                """.formatted(a, b))).isEqualTo(Map.of("a", 8_000, "b", 2_000));
    }

    @Test
    void a_return_that_had_no_room_goes_on_in_steps_after_others_have_emptied_the_origin() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=default:100,de:0
                edge b weight=default:0,de:100 capacity=60%
                origin o capacity=100%
                5m fail a 100% *
                5m fail b 100% de
                15m fail a 0% de
                15m fail b 0% de
                100m demand 50%
                end 103m
                """)).isEqualTo(Map.of("a", 7_000, "b", 3_000));
    }

    @Test
    void users_who_made_room_leave_the_origin_for_a_recovered_standby() {
        assertThat(lastSharesIn("de", """
                settings default scheduled=true
                region de 50%
                edge a weight=default:100,de:0
                edge b weight=default:0,de:100 capacity=60%
                origin o capacity=100%
                6m fail a 60% *
                20m fail a 0% de
                end 100m
                """)).doesNotContainKey("o");
    }

    @ParameterizedTest
    @ValueSource(strings = {"origin o capacity=20%", "edge o weight=0 capacity=20%"})
    void a_limit_that_is_never_reached_keeps_no_users_on_an_origin_or_a_standby(String spare) {
        assertThat(lastSharesIn("de", spare + """

                region de 30%
                region jp 20%
                edge a weight=50 capacity=70%
                edge b weight=50 capacity=65%
                2m fail a 100% *
                8m fail a 0% de
                end 1h
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void users_who_are_always_on_the_origin_do_not_take_the_room_of_a_region_with_a_short_outage() {
        assertThat(lastSharesIn("default", """
                region de 50%
                edge a weight=50 capacity=40%
                edge b weight=50 capacity=30%
                origin o capacity=100%
                5m fail a 100% default
                8m fail a 0% default
                end 1h
                """)).isEqualTo(Map.of("a", 4_000, "b", 3_000, "o", 3_000));
    }

    @Test
    void a_restart_does_not_extend_the_wait_for_a_cdn_that_is_down_in_one_network() {
        String events = """
                edge a weight=50
                edge b weight=50
                2m fail a 100% *
                6m fail a 0% *
                8m fail a 100% * only=network
                35m restart
                """;

        assertThat(lastShares(events + "end 45m")).containsOnlyKeys("b");
        assertThat(lastShares(events + "end 48m")).containsOnlyKeys("a", "b");
    }

    @ParameterizedTest
    @CsvSource({
        "end 12m, true",
        "8m slow o 100% *;end 12m, false",
        "provider dns1 rfc2136;end 12m, false",
        "12m fail a 100% *;14m fail a 0% *;end 24m, false"
    })
    void a_far_slower_origin_shortens_the_first_hold_down(String events, boolean returns) {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                1m fail a 100% *
                5m fail a 0% *
                6m slow o 1000% *
                """ + events.replace(';', '\n')).containsKey("a")).isEqualTo(returns);
    }

    @ParameterizedTest
    @CsvSource({"2h, 6000", "2h3m, 7000"})
    void errors_soon_after_a_return_double_the_hold_down(String end, int bp) {
        assertThat(Runs.lastShares("""
                edge a weight=70
                edge b weight=30
                1m fail a 100% *
                3m fail a 0% *
                65m fail a 18% *
                75m fail a 0% *
                end\s""" + end)).containsEntry("a", bp);
    }

    @ParameterizedTest
    @CsvSource({"1h45m, 0", "1h46m, 100"})
    void errors_that_become_an_outage_are_one_relapse(String end, int bp) {
        assertThat(Runs.lastShares("""
                settings default holdDownMax=7200
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                55m fail a 18% *
                63m fail a 100% *
                65m fail a 0% *
                end\s""" + end).getOrDefault("a", 0)).isEqualTo(bp);
    }

    @Test
    void users_of_a_healthy_standby_wait_for_the_pause_after_the_last_step() {
        List<Long> writes = Runs.run("""
                settings fast
                region default 35%
                region de 65%
                edge a weight=10 capacity=70%
                edge b
                85s fail a 100% default
                287s pin p de a=100% until 10m
                358s fail a 0% default
                533s fail b 100% *
                579s fail b 0% *
                end 20m
                """).shares().stream()
                .filter(answer -> answer.region().equals("default"))
                .map(answer -> answer.t())
                .toList();

        assertThat(writes.getLast() - writes.get(writes.size() - 2)).isGreaterThanOrEqualTo(30);
    }
}

package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.allShares;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.lastSharesIn;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How users leave a target that is above its limit or near it. */
@Tag("slow")
class OverloadsTest {
    @Test
    void regions_do_not_trade_the_room_of_a_full_cdn_write_after_write() {
        var answers = run("""
                settings fast
                region default 45%
                region fr 30%
                edge a weight=100
                edge c weight=30 capacity=30%
                edge d
                0s demand 60%
                0s fail a 20% *
                0s fail a 100% default
                seed 1
                end 10m
                """).shares();

        assertThat(answers.getLast().t()).isBetween(1L, 300L);
    }

    @Test
    void a_slow_edge_takes_the_users_of_an_overloaded_one() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                origin o
                1m slow b 170% *
                2m demand 180%
                end 10m
                """)).isEqualTo(Map.of("a", 3_166, "b", 6_834));
    }

    @Test
    void a_healthy_standby_takes_the_users_of_an_overloaded_edge_before_a_slow_one() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                edge c
                1m slow b 170% *
                2m demand 180%
                end 5m
                """)).isEqualTo(Map.of("a", 3_166, "b", 5_000, "c", 1_834));
    }

    @Test
    void an_overloaded_edge_gives_users_back_to_a_slow_one_before_the_origin() {
        assertThat(lastShares("""
                edge a weight=50 capacity=80%
                edge b weight=50
                origin o capacity=60%
                1m slow b 300% *
                10m demand 150%
                end 20m
                """)).isEqualTo(Map.of("a", 5_066, "b", 4_934));
    }

    @Test
    void an_overload_goes_to_the_origin_before_a_slow_edge_with_errors() {
        assertThat(lastShares("""
                edge a weight=50 capacity=80%
                edge b weight=50
                origin o capacity=60%
                1m slow b 300% *
                12m fail b 100% * only=network
                20m demand 150%
                end 22m
                """)).containsEntry("b", 2_500).containsKey("o");
    }

    @Test
    void a_reserve_is_not_freed_at_the_cost_of_reported_errors() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                edge c
                20s fail c 100% *
                30s signal b 10%
                1m demand 120%
                end 3m
                """)).containsEntry("a", 5_000);
    }

    @Test
    void an_overload_may_use_half_of_the_changes_that_are_reserved_for_failovers() {
        assertThat(lastShares("""
                settings default changesPerHour=6
                edge a weight=50
                edge b weight=50
                1m capacity a 40%
                4m capacity a 30%
                7m capacity a 20%
                end 8m
                """)).containsEntry("a", 3_000);
    }

    @Test
    void a_slow_cdn_that_had_failed_takes_the_excess_of_a_full_one() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=70%
                1m demand 60%
                2m fail a 100% *
                4m fail a 0% *
                4m slow a 200% *
                6m demand 95%
                end 12m
                """)).containsEntry("b", 7_000);
    }

    @Test
    void an_overload_goes_to_a_standby_before_a_cdn_with_reported_errors() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                edge s
                1m signal b 30%
                2m demand 200%
                end 6m
                """)).containsEntry("b", 5_000);
    }

    @Test
    void a_slow_cdn_with_reported_errors_takes_no_excess() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                3m slow a 400% *
                3m signal a 60%
                10m capacity b 80%
                end 12m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_cdn_with_a_few_errors_relieves_an_overloaded_one() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                1m fail b 6% *
                25m demand 200%
                end 28m
                """)).containsEntry("a", 2_850);
    }

    @Test
    void a_cdn_that_was_reduced_for_a_few_errors_relieves_an_overloaded_one() {
        assertThat(lastShares("""
                edge a weight=50 capacity=80%
                edge b weight=50
                1m fail b 8% *
                55m demand 160%
                seed 3
                end 58m
                """)).containsEntry("a", 4_750);
    }

    @Test
    void a_small_overload_does_not_send_all_users_to_reported_errors() {
        assertThat(lastShares("""
                edge a weight=60 capacity=99%
                edge b weight=40
                provider dns1 rfc2136
                0s demand 80%
                1m signal b 30%
                5m demand 102%
                end 8m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_large_overload_is_worse_than_reported_errors() {
        assertThat(lastShares("""
                edge a weight=60 capacity=99%
                edge b weight=40
                provider dns1 rfc2136
                0s demand 80%
                1m signal b 30%
                5m demand 300%
                end 8m
                """)).containsOnlyKeys("b");
    }

    @Test
    void an_overload_is_relieved_up_to_a_rule() {
        assertThat(lastShares("""
                settings fast
                edge a weight=50 capacity=70%
                edge b weight=50 atMost=60%
                1m capacity a 30%
                end 5m
                """)).isEqualTo(Map.of("a", 4000, "b", 6000));
    }

    @Test
    void an_overload_does_not_publish_weights_that_a_rule_holds() {
        assertThat(lastShares("""
                edge a weight=40 atMost=80%
                edge b weight=30 capacity=35%
                edge c weight=30
                1m weight a 4000
                5m demand 120%
                end 10m
                """)).isEqualTo(Map.of("a", 4230, "b", 2770, "c", 3000));
    }

    @Test
    void the_room_that_a_failover_frees_on_the_failed_cdn_is_refilled_only_later() {
        String outage = """
                region de 50%
                edge a weight=50
                edge b weight=50 capacity=60%
                1m fail a 100% default
                2m fail a 0% default
                10m fail b 100% default
                """;
        assertThat(lastSharesIn("de", outage + "end 11m")).containsEntry("b", 2_000);
        assertThat(lastSharesIn("de", outage + "end 13m")).containsEntry("b", 5_000);
    }

    @Test
    void an_overload_speeds_up_no_return_while_a_cdn_in_use_has_room() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=30 capacity=40%
                edge c weight=30
                1m fail a 100% *
                3m fail a 0% *
                24m10s demand 200%
                end 26m
                """)).isEqualTo(Map.of("a", 100, "b", 1_900, "c", 8_000));
    }

    @Test
    void a_returning_cdn_relieves_an_overload_before_a_standby_does() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=99%
                edge s
                1m fail a 100% *
                3m fail a 0% *
                36m demand 200%
                end 38m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void a_cdn_that_recovered_with_a_few_errors_relieves_an_overload() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=60%
                0s demand 50%
                1m fail a 100% *
                5m fail a 7% *
                20m demand 95%
                end 25m
                """)).isEqualTo(Map.of("a", 4_000, "b", 6_000));
    }

    @ParameterizedTest
    @CsvSource({"calculated, demand 100%, 1000", "measured, demand 95%, 4000", "with symptoms, signal b 3%, 4000"})
    void only_a_calculated_overload_waits_for_the_steps_of_a_cdn_that_failed(String kind, String event, int share) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o capacity=1%%
                1m fail a 100%% *
                2m fail a 0%% *
                9m %s
                10m capacity b 60%%
                end 14m
                """.formatted(event)).get("a")).as(kind).isCloseTo(share, within(100));
    }

    @Test
    void a_closed_window_does_not_stop_the_relief_of_a_large_overload_halfway() {
        assertThat(lastShares("""
                settings default failback=window windowFrom=200 windowTo=243
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m fail a 0% *
                10m capacity b 50%
                end 1h
                """)).containsEntry("b", 5_000);
    }

    @Test
    void a_healthy_edge_does_not_wait_for_the_next_step_of_a_recovered_one() {
        assertThat(lastShares("""
                edge a weight=34
                edge b weight=33
                edge c weight=33 capacity=50%
                1m fail a 100% *
                2m fail a 0% *
                23m capacity b 10%
                23m capacity c 70%
                end 24m
                """)).isEqualTo(Map.of("a", 100, "b", 2_900, "c", 7_000));
    }

    @Test
    void the_return_does_not_begin_right_after_the_last_step_from_a_full_edge() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                5m fail a 100% *
                6m fail a 0% *
                25m capacity b 90%
                end 29m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void a_slow_origin_relieves_an_overload() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=60%
                origin o
                0s demand 50%
                1m fail a 100% *
                2m slow o 200% *
                6m demand 120%
                end 7m
                """)).containsEntry("b", 4_750);
    }

    @Test
    void one_answer_stays_on_a_cdn_that_is_only_near_its_capacity() {
        assertThat(lastShares("""
                provider dns1 rfc2136
                edge a weight=70 capacity=80%
                edge b weight=30
                0s demand 50%
                5m demand 79%
                end 8m
                """)).containsOnlyKeys("a");
    }

    @Test
    void no_reserve_is_freed_on_a_cdn_that_another_region_leaves_for_errors() {
        assertThat(lastSharesIn("de", """
                region de 33%
                edge a weight=50
                edge b weight=50 capacity=60%
                0s demand 105%
                1m fail a 15% default
                end 25m
                """)).containsEntry("a", 5_000);
    }

    @Test
    void a_short_outage_in_one_region_does_not_lend_its_room_to_another() {
        assertThat(run("""
                region default 35%
                region de 65%
                edge a weight=100
                edge b weight=50 capacity=30%
                edge c weight=10
                0s fail c 100% default
                1m fail b 100% de
                1m50s fail b 0% de
                end 8m
                """).shares())
                .filteredOn(answer -> answer.region().equals("default"))
                .isNotEmpty()
                .allSatisfy(answer -> assertThat(answer.bp()).containsEntry("b", 3_000));
    }

    @Test
    void errors_of_the_origin_do_not_keep_users_on_an_overloaded_edge() {
        assertThat(lastShares("""
                settings default networks=5
                edge a weight=50 capacity=60%
                edge b weight=50
                origin o capacity=20%
                1m fail a 6% *
                1m fail b 6% *
                1m fail o 6% *
                40m demand 200%
                seed 3
                end 41m
                """)).containsEntry("a", 2_850).containsOnlyKeys("a", "b");
    }

    @Test
    void a_returning_cdn_with_the_errors_of_the_origin_relieves_an_overload() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 capacity=99%
                edge b weight=50
                origin o capacity=20%
                1m drain d b * until 5m
                11m fail a 13% *
                11m fail b 13% *
                11m fail o 13% *
                20m demand 200%
                end 25m
                """)).extractingByKey("a").matches(bp -> bp < 5_000);
    }

    @Test
    void full_cdns_share_the_users_of_a_first_plan_by_capacity() {
        assertThat(lastShares("""
                edge a weight=50 capacity=30%
                edge b weight=50 capacity=50%
                end 1m
                """)).isEqualTo(Map.of("a", 3_750, "b", 6_250));
    }

    @Test
    void the_origin_gets_no_users_if_another_region_can_end_the_overload() {
        assertThat(allShares("""
                region default 50%
                region us 50%
                edge a weight=50
                edge b weight=50
                origin o
                1m fail b 100% us
                5m capacity a 65%
                end 6m
                """))
                .noneMatch(shares -> shares.containsKey("o"))
                .contains(Map.of("a", 2_983, "b", 7_017));
    }

    @Test
    void users_of_the_origin_make_room_for_those_of_an_overloaded_cdn() {
        assertThat(lastShares("""
                edge a weight=70 warm=95% cold=50%
                edge b weight=30 warm=95% cold=50%
                origin o capacity=30%
                1m drain d a * until 20m
                17m capacity b 50%
                end 21m
                """)).isEqualTo(Map.of("a", 4_888, "b", 5_112));
    }

    @Test
    void an_overloaded_cdn_gives_up_no_more_users_because_the_origin_is_full_too() {
        assertThat(lastShares("""
                edge a weight=70 capacity=70% warm=95% cold=50%
                edge s warm=90% cold=60%
                origin o weight=30 capacity=40%
                0s demand 90%
                10m demand 115%
                end 11m
                """)).containsEntry("a", 5_782);
    }

    @Test
    void users_of_the_origin_make_no_room_on_a_cdn_with_reported_errors() {
        assertThat(lastShares("""
                edge a weight=80 capacity=80% warm=95% cold=50%
                edge b warm=95% cold=50%
                origin o weight=20 capacity=30%
                0s signal b 90%
                1m demand 130%
                end 6m
                """)).hasEntrySatisfying("b", bp -> assertThat(bp).isLessThan(1_000));
    }

    @ParameterizedTest
    @CsvSource({"30, a", "80, b", "100, b"})
    void a_single_answer_overloads_a_small_cdn_only_if_fewer_requests_fail_there(int errors, String serving) {
        assertThat(lastShares("""
                edge a weight=100
                edge b capacity=30%%
                provider dns1 rfc2136
                1m fail a %d%% *
                seed 3
                end 15m
                """.formatted(errors))).containsOnlyKeys(serving);
    }

    @ParameterizedTest
    @CsvSource({"30, a", "90, b"})
    void a_single_answer_accepts_some_errors_only_to_end_a_large_overload(int capacity, String serving) {
        assertThat(lastShares("""
                edge a weight=100
                edge b capacity=%d%%
                provider dns1 rfc2136
                1m fail a 100%% *
                3m fail a 8%% *
                seed 5
                end 20m
                """.formatted(capacity))).containsOnlyKeys(serving);
    }

    @ParameterizedTest
    @CsvSource({"150, true", "60, false"})
    void only_a_large_overload_sends_users_to_more_than_a_few_errors(int demand, boolean relieved) {
        assertThat(lastShares("""
                edge a weight=100
                edge b capacity=50%%
                1m demand 40%%
                2m fail a 100%% *
                4m fail a 15%% *
                20m demand %d%%
                end 23m
                """.formatted(demand)).containsKey("a")).isEqualTo(relieved);
    }

    @ParameterizedTest
    @CsvSource({"100, 0s blind b, *", "10, region de 90%, de"})
    void earlier_errors_keep_no_single_answer_on_a_dead_cdn(int users, String line, String where) {
        assertThat(lastShares("""
                region default %d%%
                %s
                edge a weight=100 warm=95%% cold=20%%
                edge b capacity=45%% warm=95%% cold=20%%
                origin o capacity=20%%
                provider dns1 rfc2136
                1m fail a 10%% *
                10m fail a 100%% %s
                end 11m
                """.formatted(users, line, where))).containsOnlyKeys("b");
    }

    @Test
    void constant_errors_do_not_move_a_single_answer_back_and_forth() {
        assertThat(allShares("""
                edge a weight=100
                edge b capacity=60%
                provider dns1 rfc2136
                1m fail a 30% *
                seed 3
                end 90m
                """)).hasSizeLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3m silent de-0,de-1,de-2", "1m pin p de a=100% until 2h"})
    void a_region_relieves_its_last_edge_when_the_other_region_cannot(String event) {
        assertThat(lastSharesIn("default", """
                region de 50%%
                edge a weight=50 capacity=80%%
                edge b weight=50
                origin o
                2m fail b 100%% *
                %s
                6m demand 220%%
                end 10m
                """.formatted(event))).isEqualTo(Map.of("a", 100, "o", 9_900));
    }

    @ParameterizedTest
    @CsvSource({"edge b weight=50 capacity=40%, 'a,b,o'", "edge b weight=50;2m fail b 100% *;9m fail b 0% *, 'b,o'"})
    void a_few_users_stay_on_overloaded_edges_only_while_no_other_edge_can_take_them(String events, String used) {
        assertThat(lastSharesIn("default", """
                region de 50%%
                edge a weight=50 capacity=40%%
                origin o
                %s
                3m silent de-0,de-1,de-2
                6m demand 220%%
                end 20m
                """.formatted(events.replace(';', '\n'))))
                .containsOnlyKeys(used.split(","));
    }

    @Test
    void a_full_origin_does_not_make_an_overloaded_edge_give_up_more_than_its_excess() {
        assertThat(allShares("""
                edge a weight=50 capacity=70% warm=85% cold=20%
                edge b weight=50 capacity=70% warm=90% cold=50%
                edge c warm=85% cold=50%
                origin o capacity=20%
                2m demand 150%
                16m fail b 100% *
                end 30m
                """))
                .extracting(shares -> shares.get("a"))
                .allMatch(bp -> bp > 4_000)
                .last()
                .matches(bp -> bp < 4_700);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2m fail a 100% *;4m fail a 0% *",
                "1m demand 101%;2m fail a 100% *;4m fail a 0% *",
                "2m pin p * b=100% until 7m"
            })
    void a_single_answer_leaves_a_huge_overload_for_a_larger_cdn_with_a_lower_weight(String events) {
        assertThat(allShares("""
                edge a weight=30 capacity=90%%
                edge b weight=70 capacity=30%%
                provider dns1 rfc2136
                %s
                end 40m
                """.formatted(events.replace(';', '\n'))))
                .containsExactly(Map.of("a", 10_000), Map.of("b", 10_000), Map.of("a", 10_000));
    }

    @ParameterizedTest
    @CsvSource({"1, 10, a", "1, 30, a", "2, 30, a", "1, 80, b"})
    void an_unlucky_round_sends_no_single_answer_to_a_worse_overload(int seed, int capacity, String used) {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30 capacity=%d%%
                provider dns1 rfc2136
                2m fail a 50%% *
                seed %d
                end 25m
                """.formatted(capacity, seed))).containsOnlyKeys(used);
    }

    @ParameterizedTest
    @CsvSource({"40, '', a", "80, '', b", "40, 3m freeze f returns until 1h, b"})
    void only_a_large_overload_does_not_wait_for_the_window(int capacity, String freeze, String used) {
        assertThat(lastShares("""
                settings default failback=window windowFrom=60 windowTo=120
                edge a weight=70
                edge b weight=30 capacity=%d%%
                provider dns1 rfc2136
                2m fail a 100%% *
                %s
                4m fail a 0%% *
                end 15m
                """.formatted(capacity, freeze))).containsOnlyKeys(used);
    }

    @Test
    void after_a_relapse_a_large_overload_waits_for_the_hold_down_but_not_for_the_window() {
        assertThat(run("""
                settings default failback=window windowFrom=120 windowTo=180
                edge a weight=70
                edge b weight=30 capacity=60%
                provider dns1 rfc2136
                2m fail a 100% *
                4m fail a 0% *
                12m fail a 100% *
                14m fail a 0% *
                end 1h
                """).shares())
                .filteredOn(answer -> answer.t() > 0 && answer.bp().containsKey("a"))
                .extracting(answer -> answer.t() / 60)
                .containsExactly(9L, 54L);
    }

    @Test
    void an_outage_after_errors_sends_a_single_answer_even_to_a_far_too_small_cdn() {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30 capacity=10%
                provider dns1 rfc2136
                4m fail a 30% *
                15m fail a 100% *
                end 16m
                """)).containsOnlyKeys("b");
    }

    @Test
    void an_origin_that_only_makes_room_does_not_end_the_steps_of_a_cdn_that_failed() {
        assertThat(run("""
                settings fast
                region default 70%
                region fr 30%
                edge a weight=10 warm=90% cold=40%
                edge b weight=100 capacity=30% warm=95% cold=60%
                origin o capacity=40%
                10m44s fail a 100% default
                10m48s pin p * b=100% until 11m10s
                13m31s fail a 0% default
                16m18s fail a 100% default
                19m5s fail a 0% default
                end 23m
                """).shares())
                .filteredOn(write -> write.region().equals("default"))
                .last()
                .matches(write -> write.bp().get("a") == 2_000);
    }

    @Test
    void another_region_makes_room_for_the_users_of_a_full_edge() {
        String text = """
                region us 50%
                edge a weight=20
                edge b weight=40
                edge c weight=40 capacity=45%
                1m drain d a us until 3h
                5m capacity b 10%
                end 30m
                """;
        var trace = run("region default 50%\n" + text);

        assertThat(lastSharesIn("us", text).get("b")).isLessThanOrEqualTo(2_000);
        assertThat(trace.shares().stream()
                        .map(write -> write.t())
                        .filter(t -> t >= 300)
                        .distinct())
                .hasSizeLessThanOrEqualTo(3);
        assertThat(trace.why().toString()).contains("users make room on c for those of a full CDN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail a 8% default", "slow a 800% default"})
    void no_region_makes_that_room_on_a_cdn_that_its_users_have_left(String fault) {
        assertThat(lastSharesIn("default", """
                region us 50%%
                edge a weight=20
                edge b weight=default:0,us:40
                edge c weight=40 capacity=58%%
                1m drain d a us until 3h
                2m %s
                40m capacity b 24%%
                end 40m20s
                """.formatted(fault)).get("a")).isLessThan(3_000);
    }

    @Test
    void a_return_uses_a_reserve_to_end_an_overload() {
        assertThat(run("""
                region default 90%
                region us 10%
                edge a weight=70
                edge b weight=30 capacity=95%
                edge c weight=default:0,us:10 capacity=20%
                30s demand 101%
                1m fail b 100% us
                1m drain e c default until 3h
                2m drain d a * until 3h
                4m fail b 0% us
                10m capacity c 7%
                end 50m
                """).shares().getLast().bp().get("c")).isLessThan(7_000);
    }

    @ParameterizedTest
    @CsvSource({"21m, b", "23m, a"})
    void the_one_answer_returns_one_hold_down_after_an_overload(String end, String serving) {
        assertThat(Runs.lastShares("""
                provider dns1 rfc2136
                edge a weight=70 capacity=90%
                edge b weight=30
                0m demand 84%
                2m demand 91%
                4m demand 84%
                """ + "end " + end)).containsOnlyKeys(serving);
    }

    @Test
    void only_the_region_that_a_pin_has_left_above_its_goal_relieves_the_full_cdn() {
        assertThat(Runs.run("""
                region default 30%
                region fr 70%
                edge a weight=30
                edge b weight=default:50,fr:10 capacity=50%
                edge c weight=30
                30s freeze f returns until 4m
                1m pin p fr b=90%,a=10% until 3m
                end 5m
                """).shares())
                .filteredOn(answer -> answer.t() >= 4 * 60)
                .isNotEmpty()
                .allMatch(answer -> answer.region().equals("fr"));
    }

    @Test
    void a_cdn_in_its_hold_down_does_not_get_the_whole_relief() {
        assertThat(Runs.lastSharesIn("fr", """
                region fr 50%
                edge a weight=50
                edge b weight=50 capacity=85%
                0s demand 100%
                1m fail a 100% fr
                3m fail a 0% fr
                10m demand 140%
                end 11m
                """).get("a")).isBetween(1_000, 2_500);
    }

    @ParameterizedTest
    @CsvSource({"39m, 0", "41m, 2572"})
    void an_overload_skips_the_window_once_the_origin_is_full(String end, int bp) {
        assertThat(Runs.lastShares("""
                settings default failback=window windowFrom=200 windowTo=260
                edge a weight=70 capacity=80%
                edge b weight=30
                origin o capacity=30%
                0m demand 60%
                1m fail b 100% *
                3m fail b 0% *
                30m demand 100%
                40m demand 140%
                end\s""" + end).getOrDefault("b", 0)).isEqualTo(bp);
    }

    @Test
    void an_overload_waits_for_the_window_while_the_origin_has_room() {
        assertThat(Runs.lastShares("""
                settings default failback=window windowFrom=200 windowTo=260
                edge a weight=70 capacity=80%
                edge b weight=30
                origin o
                1m fail b 100% *
                3m fail b 0% *
                10m demand 115%
                end 15m
                """)).containsOnlyKeys("a", "o");
    }

    @ParameterizedTest
    @CsvSource({"80%, 122%, false", "30%, 122%, true", "80%, 190%, true"})
    void a_cdn_that_reports_mostly_errors_relieves_no_small_overload(String errors, String demand, boolean relieves) {
        int share = Runs.lastShares("""
                edge a weight=50 capacity=60%%
                edge b weight=50 capacity=60%%
                edge c standby=1%%
                1m signal c %s
                3m demand %s
                end 6m
                """.formatted(errors, demand)).get("c");

        assertThat(share > 100).isEqualTo(relieves);
    }

    @Test
    void no_region_relieves_an_overload_with_a_slow_cdn_if_another_one_can_with_a_fast_one() {
        String events = """
                region de 50%
                edge a weight=50
                edge b weight=50 capacity=70%
                5m slow a 800% de
                20m demand 130%
                end 21m
                """;

        assertThat(lastSharesIn("de", events)).containsEntry("a", 2_500);
        assertThat(lastSharesIn("default", events).get("b")).isLessThan(3_300);
    }
}

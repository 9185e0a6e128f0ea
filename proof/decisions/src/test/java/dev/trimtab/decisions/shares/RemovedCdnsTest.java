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

/** Where the users of a CDN go that is no longer configured. */
@Tag("slow")
class RemovedCdnsTest {
    @Test
    void users_of_a_removed_cdn_get_no_sorry_page_because_the_other_one_is_cold() {
        var trace = run("""
                region default 100%
                edge a weight=0 warm=90% cold=40%
                edge b weight=10 warm=95% cold=40%
                origin o capacity=40%
                static s
                1m weight a 10
                1m remove b
                end 5m
                """);

        assertThat(trace.shares()).allSatisfy(answer -> assertThat(answer.bp()).doesNotContainKey("s"));
        assertThat(trace.alarms().toString()).contains("held by origin-load");
    }

    @Test
    void users_of_a_removed_cdn_go_to_the_target_that_a_rule_allows() {
        assertThat(lastShares("""
                edge a weight=60
                edge b weight=20 atMost=40%
                edge c weight=20
                1m remove a
                end 2m
                """)).isEqualTo(Map.of("b", 4_000, "c", 6_000));
    }

    @Test
    void a_rule_does_not_push_users_of_a_removed_cdn_onto_a_full_one() {
        assertThat(lastShares("""
                edge a weight=60
                edge b weight=20 atMost=40%
                edge c weight=20 capacity=20%
                1m remove a
                end 2m
                """)).containsEntry("c", 2_000);
    }

    @Test
    void users_of_a_removed_cdn_wait_for_an_ending_one_instead_of_overloading_a_third() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=20
                edge c weight=50 capacity=60%
                10s ending a
                1m fail a 100% *
                2m remove b
                end 5m
                """)).containsEntry("c", 6_000);
    }

    @Test
    void users_of_a_removed_cdn_make_no_target_exceed_a_rule() {
        assertThat(lastShares("""
                edge a weight=50 atMost=30%
                edge b weight=100
                edge c weight=50
                1m remove c
                end 5m
                """)).isEqualTo(Map.of("a", 3_000, "b", 7_000));
    }

    @Test
    void no_failover_is_written_that_would_put_users_of_a_removed_cdn_on_the_dead_one() {
        assertThat(lastShares("""
                settings fast
                edge a weight=100
                edge b weight=30 capacity=50%
                edge c
                origin o capacity=40%
                2m drain d a * for 1h
                5m remove c
                8m fail b 100% *
                end 12m
                """)).isEqualTo(Map.of("b", 5000, "c", 5000));
    }

    @Test
    void a_pin_with_a_removed_cdn_keeps_the_weights_away_until_it_ends_but_no_failover() {
        String text = """
                edge a weight=50
                edge b weight=50
                edge c weight=20
                1m pin p * a=90%,c=10% until 10m
                2m remove c
                """;

        assertThat(lastShares(text + "end 9m")).isEqualTo(Map.of("a", 9_000, "b", 1_000));
        assertThat(lastShares(text + "end 12m")).isEqualTo(Map.of("a", 5_000, "b", 5_000));
        assertThat(lastShares(text + "4m fail a 100% *\nend 5m")).containsOnlyKeys("b");
    }

    @Test
    void users_of_a_removed_cdn_go_to_a_cold_cache_before_a_full_origin() {
        assertThat(lastShares("""
                edge a weight=50 warm=95% cold=60%
                edge b weight=10 warm=90% cold=40% atMost=20%
                edge c weight=10 warm=95% cold=60%
                origin o capacity=20%
                1m fail c 100% *
                2m fail a 100% *
                5m remove b
                15m fail c 0% *
                end 15m30s
                """)).containsEntry("c", 2_100).containsEntry("o", 1_263);
    }

    @Test
    void users_stay_on_a_removed_cdn_until_the_others_have_capacity_or_a_pin_moves_them() {
        String text = """
                edge a weight=50 capacity=30%
                edge b weight=50 capacity=50%
                edge c weight=50
                1m remove c
                end 6m
                """;

        assertThat(allShares(text)).hasSize(1);
        assertThat(run(text).why().getLast().text()).contains("until the others have capacity for it, or a pin");
        assertThat(lastShares(text + "5m capacity b 80%")).isEqualTo(Map.of("a", 3_000, "b", 7_000));
        assertThat(lastShares(text + "5m pin p * a=40%,b=60% until 1h")).isEqualTo(Map.of("a", 4_000, "b", 6_000));
    }

    @Test
    void users_of_a_removed_cdn_go_to_a_recovered_one_before_the_origin() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail b 100% *
                3m fail b 0% *
                15m remove a
                end 16m
                """)).containsOnlyKeys("b");
    }

    @Test
    void removing_a_cdn_sends_nobody_to_the_sorry_page() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o capacity=20%
                static s
                1m fail b 100% *
                5m remove a
                end 10m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_pin_moves_the_users_of_a_removed_cdn_to_the_only_one_left() {
        assertThat(lastShares("""
                edge a weight=50 capacity=90%
                edge c weight=50
                1m fail c 100% *
                10m remove c
                12m pin p * a=100 until 2h
                end 13m
                """)).containsOnlyKeys("a");
    }

    @Test
    void no_return_takes_their_users_to_an_origin_that_cache_misses_would_overload() {
        assertThat(allShares("""
                settings fast
                region default 85%
                region de 15%
                edge a weight=10 warm=95% cold=60%
                edge b weight=default:90,de:10 capacity=60% warm=90% cold=60%
                edge c weight=30 warm=90% cold=60%
                origin o capacity=16%
                1m fail b 100% de
                3m18s fail b 0% de
                3m44s fail c 100% de
                5m28s remove a
                end 10m
                """)).noneMatch(shares -> shares.containsKey("o"));
    }

    @Test
    void a_pin_elsewhere_does_not_take_their_users_to_a_dead_cdn() {
        assertThat(run("""
                region default 60%
                region de 40%
                edge a weight=70
                edge b weight=30
                1m fail b 100% default
                5m remove a
                6m pin p de b=100 until 40m
                end 7m
                """).refused().toString())
                .contains("would move users of a removed CDN in region default to a failing target");
    }

    @Test
    void a_drain_elsewhere_does_not_take_their_users_to_a_dead_cdn() {
        assertThat(run("""
                region default 60%
                region de 40%
                edge a weight=50
                edge b weight=30
                edge c weight=20
                1m fail b 100% default
                1m fail c 100% default
                5m remove a
                6m drain d c de until 40m
                end 7m
                """).refused().toString())
                .contains("would move users of a removed CDN in region default to a failing target");
    }

    @Test
    void a_drain_does_not_overload_the_others_with_their_users() {
        assertThat(run("""
                region default 50%
                region fr 50%
                edge a weight=30 capacity=30%
                edge b weight=30 capacity=30%
                edge c weight=40
                origin o capacity=20%
                3m remove c
                6m drain d a fr until 8m
                end 7m
                """).refused().toString()).contains("the others lack the capacity for them");
    }

    @Test
    void a_drain_of_a_removed_cdn_moves_its_users_during_a_freeze() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=30
                edge c weight=20
                1m freeze f everything until 1h
                2m remove c
                3m drain d c * until 1h
                end 4m
                """)).isEqualTo(Map.of("a", 6_250, "b", 3_750));
    }

    @Test
    void a_drain_of_a_removed_cdn_is_refused_if_its_users_fit_nowhere() {
        assertThat(run("""
                edge a weight=50 capacity=30%
                edge b weight=50 capacity=50%
                edge c weight=50
                2m remove c
                3m drain d c * until 1h
                end 4m
                """).refused().toString()).contains("the others lack the capacity");
    }

    @Test
    void a_drain_of_a_removed_cdn_sends_nobody_to_a_drained_one() {
        assertThat(lastShares("""
                edge a weight=50
                edge c weight=50
                1m drain e a * until 1h
                3m remove c
                4m drain d c * until 1h
                end 5m
                """)).containsOnlyKeys("c");
    }

    @Test
    void neither_a_removal_nor_a_drain_sends_their_users_to_many_errors() {
        assertThat(lastShares("""
                edge a weight=50
                edge c weight=50
                1m fail a 40% *
                6m remove c
                7m drain d c * until 1h
                end 9m
                """)).containsOnlyKeys("c");
    }

    @Test
    void users_who_make_room_for_them_do_not_leave_a_second_time_for_errors() {
        assertThat(allShares("""
                region default 50%
                region us 50%
                edge a weight=50
                edge b weight=30 capacity=55%
                edge c weight=20
                1m fail a 100% us
                2m freeze f everything until 10m
                2m fail b 25% default
                4m remove c
                end 12m
                """)).contains(Map.of("a", 9_900, "b", 100));
    }

    @Test
    void a_drain_is_refused_even_if_its_users_would_make_room_for_them() {
        assertThat(run("""
                region default 50%
                region us 50%
                edge a weight=50
                edge b weight=30 capacity=45%
                edge c weight=20
                1m fail a 100% us
                4m remove c
                5m drain d b default until 1h
                end 6m
                """).refused().toString()).contains("the others lack the capacity");
    }

    @Test
    void lucky_probes_do_not_send_their_users_to_a_cdn_whose_errors_go_on() {
        assertThat(lastShares("""
                region default 50%
                region us 50%
                edge a weight=50
                edge c weight=50
                1m fail a 40% us
                6m remove c
                end 15m
                """)).containsOnlyKeys("c");
    }

    @Test
    void a_pin_with_a_removed_cdn_blocks_no_command_in_another_region() {
        String text = """
                region fr 20%
                region us 30%
                edge a weight=40
                edge b weight=30
                edge c weight=30
                1m pin p fr a=70%,c=30% until 1h
                2m freeze f everything until 1h
                3m remove a
                """;

        assertThat(lastSharesIn("us", text + "4m pin q us c=100% until 1h\nend 5m"))
                .containsOnlyKeys("c");
        assertThat(lastSharesIn("us", text + "4m drain d b us until 1h\nend 5m"))
                .containsOnlyKeys("c");
    }

    @Test
    void a_pin_elsewhere_does_not_take_their_pinned_users_to_a_dead_cdn() {
        assertThat(run("""
                region default 50%
                region us 50%
                edge a weight=50
                edge b weight=50
                1m fail b 100% us
                2m pin p us a=100% until 1h
                2m freeze f everything until 1h
                3m remove a
                4m pin q default b=100% until 1h
                end 5m
                """).refused().toString()).contains("in region us to a failing target");
    }

    @Test
    void a_pinned_region_says_why_they_stay() {
        assertThat(run("""
                edge a weight=50
                edge b weight=50 capacity=60%
                1m pin p * a=90%,b=10% until 1h
                2m remove a
                end 3m
                """).why().getLast().toString())
                .contains("pin p of operator contains the removed CDN a", "until the others have capacity");
    }

    @ParameterizedTest
    @CsvSource({"1m fail a 100% *;3m fail a 0% *, 100", "1m signal a 3%, 3334"})
    void their_users_spare_a_cdn_that_returns_or_has_reported_errors(String before, int keepsBp) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c weight=50
                %s
                25m remove c
                end 26m
                """.formatted(before.replace(';', '\n'))))
                .isEqualTo(Map.of("a", keepsBp, "b", 10_000 - keepsBp));
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove c", "drain d c * until 1h", "fail c 100% *"})
    void a_few_reported_errors_elsewhere_send_no_users_to_a_returning_cdn(String event) {
        assertThat(lastShares("""
                edge a weight=10
                edge b weight=60
                edge c weight=60
                1m fail a 100%% *
                3m fail a 0%% *
                24m signal b 3%%
                25m %s
                end 26m
                """.formatted(event))).isEqualTo(Map.of("a", 100, "b", 9_900));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "static s"})
    void a_small_failover_does_not_take_the_site_from_far_more_of_their_users(String page) {
        String text = """
                region default 30%%
                region de 70%%
                edge a weight=50
                edge b weight=30
                edge c weight=20
                %s
                1m fail a 100%% de
                1m fail c 100%% de
                3m remove b
                10m fail c 100%% default
                end 15m
                """.formatted(page);

        assertThat(allShares(text).getLast()).isEqualTo(Map.of("b", 10_000));
        assertThat(Runs.alarms(text))
                .contains("blocker=built-in-rule", "that harms 70 % of all users, and the failover helps at most 6 %");
    }

    @Test
    void a_failover_goes_on_if_it_helps_half_as_many_users_as_it_harms() {
        assertThat(lastSharesIn("default", """
                region de 50%
                edge a weight=60
                edge b weight=30
                edge c weight=10
                1m fail a 100% de
                1m fail c 100% de
                3m remove b
                10m fail a 100% default
                end 11m
                """)).isEqualTo(Map.of("c", 10_000));
    }

    @Test
    void they_get_the_sorry_page_when_the_origin_behind_all_cdns_is_down() {
        assertThat(lastShares("""
                edge a weight=90
                edge b weight=10 capacity=20%
                origin o capacity=5%
                static s
                1m remove a
                5m fail a 100% *
                5m fail b 100% *
                5m fail o 100% *
                end 10m
                """)).isEqualTo(Map.of("s", 10_000));
    }

    @ParameterizedTest
    @CsvSource({"15m, b", "16m, a"})
    void their_users_wait_five_minutes_for_a_cdn_that_has_just_recovered(String end, String cdn) {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30
                1m fail a 100% *
                3m remove b
                10m fail a 0% *
                end\s""" + end)).isEqualTo(Map.of(cdn, 10_000));
    }

    @Test
    void users_of_a_dead_removed_cdn_do_not_wait_for_one_that_has_just_recovered() {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30
                1m fail a 100% *
                2m fail b 100% *
                3m remove b
                10m fail a 0% *
                end 12m
                """)).isEqualTo(Map.of("a", 10_000));
    }

    @Test
    void what_silent_agents_saw_long_ago_holds_no_failover_for_them() {
        assertThat(lastSharesIn("default", """
                region de 50%
                edge a weight=50
                edge b weight=30
                edge c weight=20
                1m fail a 100% de
                1m fail c 100% de
                2m silent de-0,de-1,de-2
                3m remove b
                20m fail c 100% default
                end 21m
                """)).isEqualTo(Map.of("a", 10_000));
    }

    @ParameterizedTest
    @CsvSource({"14m, 7020", "17m, 0"})
    void a_recovered_provider_keeps_their_users_while_the_other_cdn_is_dead(String end, int bp) {
        assertThat(Runs.lastSharesAt("q", """
                edge a weight=70
                edge b weight=30
                provider p powerdns
                provider q route53
                0m api q fails
                1m remove a
                5m fail b 100% *
                7m api q works
                15m fail b 0% *
                end\s""" + end).getOrDefault("a", 0)).isEqualTo(bp);
    }
}

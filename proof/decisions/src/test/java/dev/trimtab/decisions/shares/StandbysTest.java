package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.allShares;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.decisions.run.Trace;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which standby gets users, and when they leave it. */
@Tag("slow")
class StandbysTest {
    @Test
    void a_recovered_standby_takes_users_from_the_origin() {
        assertThat(lastShares("""
                edge a weight=100
                edge b weight=0
                origin o
                1m fail a 100% *
                1m fail b 100% *
                3m fail b 0% *
                end 30m
                """)).isEqualTo(Map.of("b", 1_100, "o", 8_900));
    }

    @Test
    void a_return_empties_the_origin_before_a_standby() {
        assertThat(lastShares("""
                edge a weight=100
                edge b weight=0 capacity=50%
                origin o
                1m fail a 100% *
                10m fail a 0% *
                end 36m
                """)).isEqualTo(Map.of("a", 1_100, "b", 5_000, "o", 3_900));
    }

    @Test
    void a_standby_with_errors_comes_after_a_healthy_one() {
        assertThat(lastShares("""
                edge a weight=100
                edge s
                edge t
                1m fail s 12% *
                20m fail a 100% *
                seed 2
                end 22m
                """)).containsOnlyKeys("t");
    }

    @Test
    void users_go_from_the_origin_to_a_standby_in_steps_when_it_has_room() {
        assertThat(lastShares("""
                edge a weight=100
                edge b capacity=40%
                origin o
                1m fail a 100% *
                10m capacity b 100%
                end 17m
                """)).containsEntry("b", 6_000);
    }

    @Test
    void users_leave_a_standby_with_errors_for_one_without() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                edge c
                1m fail a 100% *
                3m fail b 12% *
                end 25m
                """)).containsOnlyKeys("c");
    }

    @Test
    void users_leave_a_standby_with_errors_although_returns_are_frozen() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                1m fail a 100% *
                2m freeze f1 returns until 2h
                3m fail a 0% *
                25m fail b 12% *
                end 45m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_standby_with_errors_does_not_wait_for_a_hold_down_beside_one_without() {
        assertThat(lastShares("""
                edge a weight=100
                edge s standby=2%
                edge t standby=2%
                1m fail a 100% *
                3m fail a 0% *
                7m fail s 17% *
                end 15m
                """)).containsOnlyKeys("t");
    }

    @Test
    void a_failover_prefers_the_standby_without_reported_errors() {
        assertThat(lastShares("""
                edge a weight=100
                edge s standby=1%
                edge t standby=1%
                1m signal s 10%
                2m fail a 100% *
                end 4m
                """)).containsEntry("t", 9_900);
    }

    @Test
    void users_of_a_standby_with_errors_wait_for_their_return_on_another_one() {
        assertThat(lastShares("""
                edge a weight=100
                edge s
                edge t
                1m fail a 100% *
                3m fail a 0% *
                3m fail s 12% *
                end 25m
                """)).containsOnlyKeys("a", "t");
    }

    @Test
    void a_failover_prefers_the_standby_with_fewer_reported_errors() {
        assertThat(lastShares("""
                edge a weight=100
                edge s
                edge t
                1m signal s 50%
                1m signal t 6%
                2m fail a 100% *
                end 4m
                """)).containsOnlyKeys("t");
    }

    @Test
    void a_return_empties_the_standby_with_errors_first() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                edge c capacity=30%
                1m fail a 100% *
                3m fail a 0% *
                20m fail b 15% *
                end 31m
                """)).isEqualTo(Map.of("a", 1_100, "b", 5_900, "c", 3_000));
    }

    @Test
    void a_signal_starts_no_move_to_another_standby() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                edge c
                1m signal b 3%
                2m fail c 100% *
                4m fail c 0% *
                15m fail a 100% *
                32m signal b 0%
                end 35m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_standby_with_few_reported_errors_comes_before_one_with_many_failed_probes() {
        assertThat(lastShares("""
                edge a weight=100
                edge c
                edge b
                1m fail c 15% *
                1m signal b 4%
                35m fail a 100% *
                end 37m
                """)).containsOnlyKeys("b");
    }

    @Test
    void users_leave_a_standby_with_errors_if_their_return_is_stuck() {
        assertThat(lastShares("""
                settings default changesPerHour=8
                edge a weight=100
                edge s
                1m fail a 100% *
                3m fail a 0% *
                30m fail s 15% *
                end 42m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_healthy_standby_comes_before_a_slow_one() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                edge c
                1m slow b 500% *
                5m fail a 100% *
                end 8m
                """)).containsOnlyKeys("c");
    }

    @Test
    void a_slow_standby_keeps_its_place_before_one_with_errors_in_a_network() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                edge c
                1m slow b 400% *
                1m fail c 30% * only=network
                10m fail a 100% *
                end 12m
                """)).containsOnlyKeys("b");
    }

    @Test
    void errors_of_a_standby_enlarge_the_steps_of_a_return() {
        assertThat(allShares("""
                edge a weight=100
                edge b
                1m fail a 100% *
                3m fail a 0% *
                22m fail b 15% *
                end 44m
                """).stream().map(shares -> shares.getOrDefault("a", 0)))
                .containsExactly(10_000, 0, 100, 1_100, 2_100, 6_300, 10_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"manual", "window windowFrom=200 windowTo=260"})
    void a_change_of_standbys_does_not_end_the_wait_for_a_return(String failback) {
        assertThat(lastShares("""
                settings default failback=%s
                edge a weight=100
                edge b
                edge c
                provider p rfc2136
                1m fail a 100%% *
                2m fail a 0%% *
                8m fail b 12%% *
                end 19m
                """.formatted(failback))).containsOnlyKeys("c");
    }

    @ParameterizedTest
    @CsvSource({"edge c, 21m, c", "3m fail a 0% *;4m slow a 170% *, 80m, a"})
    void users_leave_a_slow_standby_for_a_far_faster_cdn(String more, String end, String faster) {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                1m fail a 100%% *
                %s
                5m slow b 3000%% *
                end %s
                """.formatted(more.replace(';', '\n'), end))).containsOnlyKeys(faster);
    }

    @Test
    void the_one_answer_goes_to_a_standby_instead_of_a_cdn_with_many_reported_errors() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c
                provider p rfc2136
                1m signal b 90%
                2m fail a 100% *
                end 15m
                """)).containsOnlyKeys("c");
    }

    @Test
    void users_of_a_slow_standby_leave_shared_room_to_users_with_errors() {
        assertThat(run("""
                region de 30%
                region us 30%
                region default 40%
                edge a weight=100
                edge s
                edge t capacity=50%
                1m fail a 100% *
                10m slow s 500% us,default
                40m fail s 18% de
                end 50m
                """).shares())
                .filteredOn(answer -> answer.bp().containsKey("t"))
                .extracting(Trace.Answer::region)
                .containsOnly("de");
    }

    @Test
    void the_one_answer_skips_a_cdn_whose_hold_down_ends_just_before_that_of_a_better_one() {
        assertThat(allShares("""
                edge a weight=70
                edge b weight=30
                edge c
                provider dns1 rfc2136
                1m fail a 100% *
                1m fail b 100% *
                5m fail b 0% *
                5m20s fail a 0% *
                end 30m
                """)).containsExactly(Map.of("a", 10_000), Map.of("c", 10_000), Map.of("a", 10_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2m fail b 100% *;3m fail b 0% *", "2m drain d b * until 3m"})
    void users_do_not_return_from_one_healthy_standby_to_another(String events) {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                edge c
                1m fail a 100%% *
                %s
                end 35m
                """.formatted(events.replace(';', '\n')))).containsOnlyKeys("c");
    }

    @ParameterizedTest
    @CsvSource({
        "settings default, 10m signal c 30%, true",
        "settings default failback=manual, 30m ending c, false",
        "settings default failback=manual, 30m slow c 300% *, false"
    })
    void a_recovered_standby_replaces_a_worse_one_only_with_a_return(String settings, String event, boolean returns) {
        assertThat(lastShares("""
                %s
                edge a weight=100
                edge b
                edge c
                1m fail a 100%% *
                2m fail b 100%% *
                3m fail b 0%% *
                %s
                end 40m
                """.formatted(settings, event)).containsKey("b")).isEqualTo(returns);
    }

    @Test
    void the_one_answer_does_not_wait_for_a_hold_down_that_ends_after_the_window() {
        assertThat(lastShares("""
                settings default failback=window windowFrom=0 windowTo=26
                edge a weight=70
                edge b weight=30
                origin o
                provider dns1 rfc2136
                1m fail a 100% *
                1m fail b 100% *
                5m fail b 0% *
                6m fail a 0% *
                end 30m
                """)).containsOnlyKeys("b");
    }

    @Test
    void lucky_probes_do_not_send_users_from_a_standby_to_the_errors_that_their_failover_avoided() {
        assertThat(lastShares("""
                settings default scheduled=true
                edge a weight=50
                edge b weight=50
                edge s
                1m fail a 15% *
                2m fail b 100% *
                seed 6
                end 5m
                """)).isEqualTo(Map.of("a", 5_000, "s", 5_000));
    }

    @ParameterizedTest
    @CsvSource({"27m, fail b 100% *, a", "27m, drain d b * until 2h, a", "38m, fail b 100% *, c"})
    void a_cdn_that_has_worked_for_five_minutes_comes_before_a_standby_with_errors(
            String recovers, String event, String to) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c
                1m fail c 10%% *
                25m fail a 100%% *
                %s fail a 0%% *
                40m %s
                seed 2
                end 40m20s
                """.formatted(recovers, event))).isEqualTo(Map.of(to, 10_000));
    }

    @ParameterizedTest
    @CsvSource({"fail c 8% *, a", "slow c 600% *, a", "fail c 0% *, c"})
    void an_undrained_cdn_that_waits_for_approval_comes_only_after_a_good_standby(String standby, String to) {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=50
                edge b weight=50
                edge c
                1m drain d a * until 10m
                12m %s
                40m fail b 100%% *
                end 40m8s
                """.formatted(standby))).isEqualTo(Map.of(to, 10_000));
    }

    @Test
    void a_cdn_that_is_just_back_at_its_share_takes_the_other_users_of_a_standby_in_steps() {
        var shares =
                allShares("""
                settings fast
                edge a weight=50
                edge b weight=10
                edge c
                2m fail b 100% *
                4m fail b 0% *
                5m pin p * a=20%,c=80% until 9m
                5m fail a 12% *
                end 16m
                """).stream().map(split -> split.getOrDefault("b", 0)).toList();

        assertThat(shares).containsSubsequence(0, 500, 1_667, 3_667, 5_667);
    }

    @ParameterizedTest
    @CsvSource({
        "3m signal a 3%;10m signal s 60%, true",
        "3m signal a 3%;10m signal s 10%, false",
        "3m signal a 30%;10m signal s 60%, false",
        "3m signal a 3%;10m signal s 60%;provider dns1 rfc2136, false"
    })
    void a_few_reported_errors_hold_no_step_away_from_a_standby_that_reports_far_more(String events, boolean returns) {
        assertThat(Runs.lastShares("""
                edge a weight=100
                edge s standby=0%
                1m fail a 100% *
                3m fail a 0% *
                end 25m
                """ + events.replace(';', '\n')).containsKey("a"))
                .isEqualTo(returns);
    }

    @Test
    void a_recovered_cdn_comes_before_a_standby_whose_errors_just_miss_the_proof_of_a_gain() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c
                1m fail b 100% *
                2m fail b 0% *
                3m fail c 15% *
                15m fail a 100% *
                end 16m
                """)).isEqualTo(Map.of("b", 10_000));
    }
}

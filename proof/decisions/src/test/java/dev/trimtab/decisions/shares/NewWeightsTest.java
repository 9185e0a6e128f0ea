package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.allShares;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.lastSharesIn;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What new weights wait for, and what they do not wait for. */
class NewWeightsTest {
    private static final String THREE_EDGES = """
            settings default scheduled=true probes=2
            edge a weight=40
            edge b weight=40
            edge c weight=20
            """;

    @Test
    void they_do_not_wait_for_a_return_that_would_move_nobody() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=30
                edge c weight=20
                provider dns1 rfc2136
                1m fail a 100% *
                3m fail a 0% *
                10m weight a 10
                10m weight c 80
                end 11m
                """)).containsOnlyKeys("c");
    }

    @Test
    void a_slow_cdn_without_users_does_not_keep_the_one_answer_from_a_healthy_one() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=40
                edge c weight=20
                provider dns1 rfc2136
                1m slow b 200% *
                10m weight a 0
                end 11m
                """)).containsOnlyKeys("c");
    }

    @Test
    void they_wait_for_a_cdn_that_is_down_in_one_network() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail b 100% * only=network
                5m weight b 150
                end 10m
                """)).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @ParameterizedTest
    @CsvSource({"15, a", "0, b"})
    void with_a_restart_they_wait_for_more_probes_only_if_the_cdn_has_errors(int percent, String expected) {
        assertThat(lastShares("""
                edge a weight=90
                edge b weight=10
                provider dns1 rfc2136
                1m fail b %d%% *
                3m32s restart
                3m32s weight b 900
                seed 31
                end 5m
                """.formatted(percent))).containsOnlyKeys(expected);
    }

    @Test
    void after_a_restart_they_do_not_wait_if_users_would_leave_more_errors() {
        assertThat(lastShares("""
                edge a weight=85
                edge b weight=10
                edge c weight=5 capacity=5%
                1m fail b 8% *
                1m fail a 25% *
                2m restart
                2m30s weight a 1
                2m30s weight b 94
                seed 2
                end 3m
                """)).containsEntry("b", 9_400);
    }

    @Test
    void a_small_change_applies_beside_a_warm_standby() {
        assertThat(lastShares("""
                edge a weight=98
                edge b weight=2
                edge s standby=1%
                0m signal a 0%
                0m signal b 0%
                2m weight b 4
                end 3m
                """)).containsEntry("b", 388);
    }

    @Test
    void a_small_change_applies_while_a_warm_standby_is_down() {
        assertThat(lastShares("""
                edge a weight=98
                edge b weight=2
                edge s standby=1%
                0m signal a 0%
                0m signal b 0%
                1m fail s 100% *
                8m weight b 4
                end 12m
                """)).containsEntry("b", 388);
    }

    @Test
    void the_share_of_a_dead_standby_does_not_follow_each_change_of_demand() {
        assertThat(allShares("""
                edge a weight=60 capacity=65%
                edge b weight=40
                edge s standby=5%
                1m fail s 100% *
                3m demand 103%
                6m demand 104%
                9m demand 105%
                12m demand 106%
                15m demand 107%
                18m demand 108%
                end 21m
                """)).hasSize(3);
    }

    @Test
    void a_new_weight_does_not_wait_for_a_return_in_another_region() {
        assertThat(lastSharesIn("default", """
                region de 50%
                edge a weight=50
                edge b weight=50
                40m drain d a de until 41m
                42m weight b 150
                end 43m
                """)).containsEntry("b", 7_500);
    }

    @ParameterizedTest
    @CsvSource({"20m weight b 200, a", "20m fail a 100% *, c"})
    void a_restart_does_not_give_the_one_answer_to_a_cdn_with_lasting_errors(String event, String answer) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=30
                edge c weight=20
                provider dns1 rfc2136
                1m fail b 10%% *
                %s
                25m restart
                seed 3
                end 30m
                """.formatted(event))).containsOnlyKeys(answer);
    }

    @Test
    void a_restart_does_not_end_the_wait_of_a_new_weight_for_a_cdn_with_errors() {
        assertThat(allShares("""
                edge a weight=70
                edge b weight=30 capacity=30%
                1m fail a 15% *
                20m weight a 200
                25m restart
                end 28m
                """)).hasSize(1);
    }

    @Test
    void errors_that_have_ended_do_not_hold_a_new_weight_during_an_outage() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=30
                edge c weight=30
                1m fail a 100% *
                10m fail c 10% *
                10m50s fail c 0% *
                12m weight b 0
                seed 3
                end 20m
                """)).containsOnlyKeys("c");
    }

    /** With this seed, b is HEALTHY for half a minute from 25m40s. */
    @ParameterizedTest
    @CsvSource({"end 27m", "11m restart;end 13m"})
    void a_new_verdict_does_not_send_users_of_a_failover_on_to_a_cdn_with_errors(String end) {
        assertThat(lastShares(THREE_EDGES + """
                1m fail b 5% *
                5m fail a 100% *
                seed 2
                """ + end.replace(';', '\n'))).isEqualTo(Map.of("b", 4_000, "c", 6_000));
    }

    @Test
    void after_a_restart_a_few_passed_probes_do_not_end_the_wait_of_a_new_weight() {
        assertThat(allShares("""
                settings default scheduled=true probes=2
                edge a weight=50
                edge b weight=50
                1m fail b 6% *
                6m weight b 200
                8m restart
                seed 2
                end 12m
                """)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"edge c weight=20;2m signal c 30%", "origin c weight=20"})
    void after_a_restart_users_do_not_wait_on_reported_errors_or_an_origin(String third) {
        assertThat(lastShares("edge a weight=40\nedge b weight=40\n" + third.replace(';', '\n') + """

                1m fail a 100% *
                5m restart
                6m weight c 1
                end 7m
                """)
                        .get("c"))
                .isLessThan(500);
    }

    @Test
    void a_short_slowdown_does_not_hold_a_new_weight_during_an_outage() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=40
                edge c weight=20
                1m fail a 100% *
                5m slow c 170% *
                5m45s slow c 100% *
                8m weight b 1
                end 9m
                """).get("b")).isLessThan(500);
    }

    /** With this seed, the probes of b pass for two minutes around the failover. */
    @Test
    void two_lucky_minutes_do_not_send_users_to_the_errors_that_a_failover_has_avoided() {
        assertThat(lastShares(THREE_EDGES + """
                1m fail b 4% *
                5m fail a 100% *
                seed 5
                end 9m
                """)).isEqualTo(Map.of("b", 4_000, "c", 6_000));
    }
}

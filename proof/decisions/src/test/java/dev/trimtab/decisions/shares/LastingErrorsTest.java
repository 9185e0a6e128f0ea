package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.alarms;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A move that nothing would undo waits for the end of many errors. Lucky probes, restarts and silent agents do not end them. */
@Tag("slow")
class LastingErrorsTest {
    private static final String B_HAS_ERRORS = """
            edge a weight=50
            edge b weight=50
            1m fail b 30% *
            end 1h
            """;

    private static final Map<String, Integer> ALL_ON_A = Map.of("a", 10_000);
    private static final Map<String, Integer> ALL_ON_B = Map.of("b", 10_000);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "30s pin old * b=100 until 2h;15m pin rescue * a=100 until 30m",
                "0s api dns1 fails;10s pin p * b=100 until 2h;10m api dns1 works;end 2h",
                "10s pin p * a=100 until 20m;30s drain d a * until 2h",
                "10m remove a",
                "4m fail a 25% *;9m fail a 0% *;10m remove a",
                "10m remove a;12m restart;seed 3"
            })
    void a_waiting_move_goes_on_only_after_the_errors(String events) {
        String waits = B_HAS_ERRORS + events.replace(';', '\n') + "\n";

        assertThat(lastShares(waits)).isEqualTo(ALL_ON_A);
        assertThat(lastShares(waits + "55m fail b 0% *")).isEqualTo(ALL_ON_B);
    }

    @Test
    void a_drain_gives_no_users_to_these_errors_when_the_other_targets_are_full() {
        assertThat(lastShares(B_HAS_ERRORS + """
                edge s capacity=30%
                20m drain d a * until 2h
                """).getOrDefault("b", 0)).isLessThanOrEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10m silent default-0,default-1", "20m restart;seed 4"})
    void the_last_good_cdn_cannot_be_drained_without_enough_probes(String gap) {
        assertThat(run(B_HAS_ERRORS + "20m10s drain d a * until 2h\nend 21m\n" + gap.replace(';', '\n'))
                        .refused())
                .singleElement()
                .asString()
                .contains("a is the last one; b has");
    }

    @ParameterizedTest
    @ValueSource(strings = {"12m fail b 3% *", "12m fail b 0% *;12m fail b 100% * only=network"})
    void the_errors_are_over_when_few_are_left_or_one_network_has_them(String events) {
        assertThat(lastShares(B_HAS_ERRORS + "10m remove a\nend 30m\n" + events.replace(';', '\n')))
                .isEqualTo(ALL_ON_B);
    }

    @Test
    void with_few_probes_half_an_hour_shows_that_the_errors_have_become_fewer() {
        assertThat(lastShares(
                        "settings default interval=30\n" + B_HAS_ERRORS + "15m fail b 8% *\n30m remove a\nseed 2"))
                .isEqualTo(ALL_ON_B);
    }

    @Test
    void users_do_not_wait_on_a_removed_cdn_that_was_down() {
        assertThat(lastShares(B_HAS_ERRORS + """
                8m freeze f everything until 11m
                9m fail a 100% *
                10m remove a
                end 30m
                """)).isEqualTo(ALL_ON_B);
    }

    @Test
    void an_operator_may_pin_a_cdn_whose_errors_are_known() {
        assertThat(lastShares(B_HAS_ERRORS + "15m pin p * b=100 until 2h\nend 16m"))
                .isEqualTo(ALL_ON_B);
    }

    @Test
    void the_alarm_about_a_blocked_failover_lasts_as_long_as_the_errors() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                1m drain d a * until 3h
                10m fail b 30% *
                end 2h
                """)).contains("failover.blocked").doesNotContain("is no longer blocked");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void users_leave_the_last_edge_for_a_far_better_origin(int seed) {
        assertThat(lastShares(B_HAS_ERRORS + "origin o\n0s fail a 100% *\nend 14m\nseed " + seed))
                .containsEntry("o", 9_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"origin o", "origin o capacity=30%;0s demand 25%;0s fail a 100% *;seed 3"})
    void the_origin_gets_nobody_beside_a_good_edge_or_if_its_room_depends_on_the_demand(String lines) {
        assertThat(Runs.allShares(B_HAS_ERRORS + lines.replace(';', '\n') + "\nend 14m"))
                .noneMatch(shares -> shares.containsKey("o"));
    }

    @Test
    void a_run_of_errors_at_the_other_edge_does_not_restart_the_wait_on_a_dead_one() {
        assertThat(lastShares("""
                settings default scheduled=true
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail b 30% *
                6m fail a 0% *
                11m fail a 100% *
                seed 3
                end 11m45s
                """)).isEqualTo(ALL_ON_B);
    }
}

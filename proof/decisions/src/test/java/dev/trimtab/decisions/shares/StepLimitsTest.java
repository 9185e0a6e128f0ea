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

/** How fast a CDN that failed gains users who are served where they are. */
@Tag("slow")
class StepLimitsTest {
    /** No users leave a, so it has no hold-down and no return. */
    private static final String OUTAGE_IN_FREEZE = """
            edge a weight=20
            edge b weight=80
            1m freeze f everything until 5m
            2m fail a 100% *
            3m fail a 0% *
            """;

    private static List<Integer> sharesOfA(String text) {
        return allShares(text).stream().map(split -> split.getOrDefault("a", 0)).toList();
    }

    @Test
    void after_an_outage_that_users_could_not_leave_a_new_weight_comes_in_steps_for_one_hold_down() {
        assertThat(sharesOfA(OUTAGE_IN_FREEZE + "6m weight a 320\n7m restart\nend 30m"))
                .containsExactly(2_000, 3_000, 4_000, 5_000, 6_000, 8_000);
    }

    @Test
    void the_reason_says_when_the_next_step_follows() {
        assertThat(run(OUTAGE_IN_FREEZE + "6m weight a 320\nend 7m")
                        .why()
                        .getLast()
                        .text())
                .contains("a gets no more users because it failed recently", "until 2026-11-24T10:11:00Z");
    }

    @Test
    void after_such_an_outage_the_users_of_a_full_edge_come_in_steps() {
        assertThat(sharesOfA(OUTAGE_IN_FREEZE + "6m capacity b 50%\nend 20m"))
                .containsExactly(2_000, 3_000, 4_000, 5_000);
    }

    @Test
    void after_such_an_outage_a_failover_has_no_steps() {
        assertThat(sharesOfA(OUTAGE_IN_FREEZE + "6m fail b 100% *\nend 7m")).containsExactly(2_000, 10_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3m fail b 15% *", "3m signal b 10%", "2m fail b 100% *\n3m fail b 0% *"})
    void after_such_an_outage_the_users_of_a_cdn_that_is_no_better_do_not_wait(String fault) {
        assertThat(lastShares(OUTAGE_IN_FREEZE + fault + "\n6m weight b 0\nend 7m"))
                .containsOnlyKeys("a");
    }

    @Test
    void after_such_an_outage_the_users_of_an_origin_do_not_wait() {
        assertThat(lastShares(OUTAGE_IN_FREEZE.replace("edge b", "origin o") + "6m weight o 0\nend 7m"))
                .containsOnlyKeys("a");
    }

    @Test
    void a_drain_does_not_end_the_pause_after_the_last_step_of_a_return() {
        String text = """
                edge a weight=20
                edge b weight=80
                edge c weight=20
                1m fail a 100% *
                2m fail a 0% *
                34m drain d c * until 2h
                35m capacity b 40%
                """;

        assertThat(sharesOfA(text + "end 37m")).endsWith(1_667, 2_000);
        assertThat(sharesOfA(text + "end 38m")).endsWith(2_000, 3_000);
    }

    @Test
    void steps_in_another_region_do_not_delay_those_from_a_full_edge() {
        assertThat(Runs.lastSharesAt("dns1", """
                region default 90%
                region us 10%
                edge a weight=default:50,us:0
                edge b weight=50
                edge c weight=default:0,us:50 capacity=5%
                1m fail a 100% *
                1m fail c 100% default
                2m fail a 0% default
                3m drain d c us until 14m
                10m capacity b 50%
                end 17m
                """)).containsEntry("a", 2_000);
    }

    @Test
    void an_urgent_overload_does_not_end_the_steps_from_a_calculated_one() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=30
                edge c weight=30
                1m fail a 100% *
                2m fail a 0% *
                9m signal b 3%
                10m capacity b 35%
                10m capacity c 10%
                end 11m
                """)).isEqualTo(Map.of("a", 1_500, "b", 3_500, "c", 5_000));
    }

    @Test
    void an_origin_above_its_limit_does_not_wait_for_steps() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=50%
                origin o capacity=60%
                1m fail a 100% *
                2m fail a 0% *
                10m capacity o 10%
                end 11m
                """)).containsEntry("o", 900);
    }

    @Test
    void one_approval_divides_an_overload_among_all_cdns_that_a_pin_had_emptied() {
        assertThat(sharesOfA("""
                settings default failback=manual
                edge a weight=25
                edge b weight=25 capacity=40%
                edge c weight=50
                1m pin p * b=100% until 2m
                5m approve
                end 20m
                """)).containsExactly(2_500, 0, 2_000, 2_333, 2_500);
    }

    @ParameterizedTest
    @CsvSource({"30, 1100", "50, 3333"})
    void users_who_make_room_for_another_region_spare_a_cdn_that_has_recovered(int minute, int keepsBp) {
        assertThat(lastSharesIn("de", """
                region de 50%%
                edge a weight=50 capacity=50%%
                edge b weight=50
                edge c weight=50
                0m fail b 100%% de
                2m fail b 0%% de
                %1$dm fail b 100%% default
                %1$dm fail c 100%% default
                end %1$dm30s
                """.formatted(minute)))
                .containsEntry("b", keepsBp)
                .doesNotContainKey("a");
    }
}

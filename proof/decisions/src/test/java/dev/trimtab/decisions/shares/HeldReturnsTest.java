package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.alarms;
import static dev.trimtab.decisions.shares.Runs.lastSharesIn;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failover needs room that only a return in another region can free, and an operator holds that return. */
@Tag("slow")
class HeldReturnsTest {
    private static final String MANUAL = "settings default failback=manual\n";
    private static final String FROZEN = "0s freeze f1 returns until 15m\n";

    /** The users of jp fill b. Then a recovers there, and fails in default. */
    private static final String OUTAGE = """
            region jp 50%
            edge a weight=50
            edge b weight=50 capacity=50%
            1m fail a 100% jp
            4m fail a 0% jp
            10m fail a 100% default
            """;

    private static final String BOTH_REGIONS = "region default 50%\n" + OUTAGE;

    @ParameterizedTest
    @ValueSource(strings = {MANUAL, FROZEN})
    void the_return_does_not_go_with_the_failover(String hold) {
        assertThat(lastSharesIn("jp", hold + OUTAGE + "end 14m")).isEqualTo(Map.of("b", 10_000));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                MANUAL + "15m approve\n",
                FROZEN,
                "settings default failback=window windowFrom=200 windowTo=243\n"
            })
    void everybody_is_served_when_no_operator_holds_it_any_more(String hold) {
        assertThat(lastSharesIn("default", hold + OUTAGE + "end 16m")).isEqualTo(Map.of("b", 10_000));
    }

    @Test
    void the_alarm_asks_for_the_approval() {
        assertThat(alarms(MANUAL + BOTH_REGIONS + "end 14m")).contains("Would move to b 100 %", "trimtab approve");
    }

    @Test
    void the_offer_stays_between_intermittent_errors() {
        String errors = OUTAGE.replace("10m fail a 100%", "10m fail a 45%");

        assertThat(lastSharesIn("default", MANUAL + errors + "12m10s approve\nend 13m"))
                .isEqualTo(Map.of("b", 10_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {MANUAL, FROZEN})
    void a_few_users_who_must_leave_take_nobody_else_along(String hold) {
        String third = "edge c weight=2 capacity=2%\n";

        assertThat(lastSharesIn("jp", hold + OUTAGE + third + "13m fail c 100% jp\nend 14m")
                        .get("a"))
                .isBetween(1, 400);
    }

    @Test
    void the_alarm_and_the_reason_name_the_freeze() {
        var trace = run(FROZEN + BOTH_REGIONS + "end 14m");

        assertThat(trace.alarms().toString()).contains("trimtab unfreeze f1");
        assertThat(trace.why().getLast().text())
                .contains("users in jp could make room by returning to a, but wait for the end of freeze f1");
    }

    @ParameterizedTest
    @ValueSource(strings = {MANUAL, FROZEN})
    void users_who_have_room_do_not_wait_for_the_others(String hold) {
        assertThat(lastSharesIn("default", hold + OUTAGE + "9m capacity b 70%\nend 11m"))
                .containsEntry("b", 4_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {MANUAL, FROZEN})
    void users_of_a_dead_cdn_go_to_the_recovered_one_themselves(String hold) {
        assertThat(lastSharesIn("jp", hold + OUTAGE + "12m fail b 100% jp\nend 14m"))
                .isEqualTo(Map.of("a", 10_000));
    }
}

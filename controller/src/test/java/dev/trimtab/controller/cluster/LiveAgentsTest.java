package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.VantageId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LiveAgentsTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final VantageId A = new VantageId("a");
    private static final VantageId B = new VantageId("b");
    private static final Duration SETTLING = Duration.ofSeconds(30);

    private final LiveAgents vantages = new LiveAgents();
    private final Map<VantageId, Instant> newest = new TreeMap<>();

    @Test
    void vantages_count_as_live_at_first_and_as_failed_without_a_report() {
        vantages.take(List.of(A, B), SETTLING, T0);
        assertThat(vantages.at(T0, newest)).containsExactly(A, B);
        newest.put(A, T0.plusSeconds(4));
        assertThat(vantages.at(T0.plusSeconds(4), newest)).containsExactly(A, B);
        assertThat(vantages.at(T0.plusMillis(5_001), newest)).containsExactly(A);
    }

    @Test
    void a_silent_vantage_fails_after_two_missing_reports_and_returns_after_the_settling_time() {
        vantages.take(List.of(A, B), SETTLING, T0);
        Instant died = T0.plusSeconds(60);
        boolean dead = false;
        for (Instant now = T0; !now.isAfter(died.plusSeconds(2)); now = now.plusMillis(100)) {
            newest.put(A, now);
            if (!now.isAfter(died)) {
                newest.put(B, now);
            }
            dead = !vantages.at(now, newest).contains(B);
            assertThat(dead).isEqualTo(Duration.between(died, now).compareTo(LiveAgents.SILENT_MAX) > 0);
        }
        assertThat(dead).isTrue();

        Instant back = died.plusSeconds(100);
        for (Instant now = back; now.isBefore(back.plusSeconds(40)); now = now.plusMillis(100)) {
            newest.put(A, now);
            newest.put(B, now);
            assertThat(vantages.at(now, newest).contains(B)).isEqualTo(!now.isBefore(back.plus(SETTLING)));
        }
    }

    @Test
    void a_large_installation_waits_longer_for_a_silent_vantage() {
        vantages.large(true);
        vantages.take(List.of(A), SETTLING, T0);
        Instant last = T0.plusSeconds(10);
        newest.put(A, last);
        assertThat(vantages.at(last.plusSeconds(30), newest)).containsExactly(A);
        assertThat(vantages.at(last.plusSeconds(31), newest)).isEmpty();
    }

    @Test
    void a_clock_that_was_set_back_keeps_no_failed_vantage_live() {
        vantages.take(List.of(A), SETTLING, T0);
        newest.put(A, T0.plusSeconds(60));
        assertThat(vantages.at(T0.plusSeconds(60), newest)).containsExactly(A);

        assertThat(vantages.at(T0, newest)).containsExactly(A);
        assertThat(vantages.at(T0.plus(LiveAgents.SILENT_MAX), newest)).containsExactly(A);
        assertThat(vantages.at(T0.plus(LiveAgents.SILENT_MAX).plusMillis(1), newest))
                .isEmpty();
    }

    @Test
    void an_interruption_restarts_the_settling_time() {
        vantages.take(List.of(A), SETTLING, T0);
        assertThat(vantages.at(T0.plusSeconds(10), newest)).isEmpty();
        newest.put(A, T0.plusSeconds(11));
        assertThat(vantages.at(T0.plusSeconds(11), newest)).isEmpty();
        assertThat(vantages.at(T0.plusSeconds(35), newest)).isEmpty();
        newest.put(A, T0.plusSeconds(42));
        assertThat(vantages.at(T0.plusSeconds(42), newest)).isEmpty();
    }

    @Test
    void a_controller_that_heard_nothing_waits_for_live_vantages_and_revives_no_other() {
        vantages.take(List.of(A, B), SETTLING, T0);
        newest.put(A, T0.plusSeconds(10));
        assertThat(vantages.at(T0.plusSeconds(10), newest)).containsExactly(A);
        assertThat(LiveAgents.allSilent(T0.plusSeconds(11), newest)).isFalse();

        Instant later = T0.plusSeconds(20);
        assertThat(LiveAgents.allSilent(later, newest)).isTrue();
        vantages.awaitReports(later);

        assertThat(vantages.at(later.plus(LiveAgents.FIRST_REPORT_WITHIN), newest))
                .containsExactly(A);
        assertThat(vantages.at(later.plus(LiveAgents.FIRST_REPORT_WITHIN).plusMillis(1), newest))
                .isEmpty();
    }

    @Test
    void a_controller_that_stalls_again_and_again_still_finds_a_lost_vantage() {
        vantages.take(List.of(A, B), SETTLING, T0);
        newest.put(B, T0.plusSeconds(4));
        assertThat(vantages.at(T0.plusSeconds(4), newest)).containsExactly(A, B);

        for (int second : List.of(7, 10, 13)) {
            Instant now = T0.plusSeconds(second);
            newest.put(A, now);
            vantages.awaitReportsOnce(now);
            assertThat(vantages.at(now, newest)).isEqualTo(second < 13 ? Set.of(A, B) : Set.of(A));
        }
    }

    @Test
    void a_removed_vantage_is_not_live() {
        vantages.take(List.of(A, B), SETTLING, T0);
        vantages.take(List.of(A), SETTLING, T0);
        assertThat(vantages.at(T0, newest)).containsExactly(A);
    }
}

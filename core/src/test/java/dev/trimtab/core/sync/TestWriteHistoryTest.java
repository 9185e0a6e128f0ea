package dev.trimtab.core.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** When test writes show that a provider accepts no writes, and how often they are sent. */
class TestWriteHistoryTest {
    private static final Instant START = Instant.parse("2026-11-24T10:00:00Z");
    private static final Duration EVERY = Duration.ofMinutes(5);

    @Test
    void writes_count_as_failing_after_three_failures_of_the_last_five() {
        assertThat(after("+f+f").state()).isEqualTo(TestWriteHistory.State.WORKS);
        assertThat(after("+f+ff").state()).isEqualTo(TestWriteHistory.State.LOST);
        assertThat(after("+ff++f").state()).isEqualTo(TestWriteHistory.State.LOST);
        assertThat(after("+ff+++f").state())
                .as("the first failure is forgotten")
                .isEqualTo(TestWriteHistory.State.WORKS);
    }

    @Test
    void writes_count_as_working_after_three_successes_in_a_row() {
        assertThat(after("+fff++").state()).isEqualTo(TestWriteHistory.State.LOST);
        assertThat(after("+fff++f++").state()).isEqualTo(TestWriteHistory.State.LOST);
        assertThat(after("+fff++f+++").state()).isEqualTo(TestWriteHistory.State.WORKS);
    }

    @Test
    void writes_that_never_succeeded_are_unproven() {
        assertThat(after("fff").state()).isEqualTo(TestWriteHistory.State.UNPROVEN);
        assertThat(after("fff+").state()).isEqualTo(TestWriteHistory.State.UNPROVEN);
        assertThat(after("fff+++").state()).isEqualTo(TestWriteHistory.State.WORKS);
        assertThat(after("fff+++fff").state()).isEqualTo(TestWriteHistory.State.LOST);
    }

    @Test
    void test_writes_are_more_frequent_after_a_recent_failure() {
        assertThat(TestWriteHistory.UNTRIED.dueAt(EVERY)).isEqualTo(Instant.EPOCH);
        assertThat(pause("+")).isEqualTo(EVERY);
        assertThat(pause("+f")).isEqualTo(Duration.ofSeconds(30));
        assertThat(pause("+f++")).isEqualTo(Duration.ofSeconds(30));
        assertThat(pause("+f+++")).isEqualTo(EVERY);
    }

    @Test
    void a_short_configured_interval_stays_after_a_failure() {
        TestWriteHistory history = after("+f");

        assertThat(Duration.between(newestAt(history), history.dueAt(Duration.ofSeconds(10))))
                .isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void the_last_five_test_writes_and_the_last_success_are_kept() {
        TestWriteHistory history = after("+fffffff");

        assertThat(history.newest()).hasSize(TestWriteHistory.ATTEMPTS);
        assertThat(history.lastAccepted()).contains(START.plusSeconds(1));
        assertThat(history.sentence())
                .contains("5 of the last 5 test writes failed", "2026-11-24T10:00:01Z", "no answer");
    }

    private static Duration pause(String trials) {
        TestWriteHistory history = after(trials);
        return Duration.between(newestAt(history), history.dueAt(EVERY));
    }

    private static Instant newestAt(TestWriteHistory history) {
        return history.newestAttempt().orElseThrow().at();
    }

    /** After test writes one second apart: {@code +} succeeded, {@code f} failed. */
    private static TestWriteHistory after(String trials) {
        TestWriteHistory history = TestWriteHistory.UNTRIED;
        for (int i = 0; i < trials.length(); i++) {
            boolean accepted = trials.charAt(i) == '+';
            history = history.next(new TestWriteHistory.Attempt(
                    START.plusSeconds(i + 1), accepted, accepted ? "accepted" : "no answer"));
        }
        return history;
    }
}

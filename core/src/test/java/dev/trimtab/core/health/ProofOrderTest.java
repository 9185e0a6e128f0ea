package dev.trimtab.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.VantageSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Which passed probes prove that a target works while another one fails, with reports that take different times. */
class ProofOrderTest {
    private static final int A = 0;
    private static final int B = 1;
    private static final Outcome FAIL = new Outcome.Fail(FailureClass.STATUS);
    private static final Outcome PASS = new Outcome.Pass();

    private static final VantageSpec VANTAGE =
            new VantageSpec(new VantageId("va"), RegionId.DEFAULT, new Network(64_500), Optional.empty());
    private static final ReportLayout LAYOUT = new ReportLayout(
            Specs.of(Specs.name("www.steer.example.com").target("edge-a", 50).target("edge-b", 50))
                    .build(),
            List.of(check(A), check(B)));

    private CheckTally a = CheckTally.EMPTY;
    private CheckTally b = CheckTally.EMPTY;
    private long aEnded;
    private long bEnded;
    private long sequence;
    private @Nullable AgentState state;

    @Test
    void a_pass_before_the_failure_proves_nothing_however_late_it_was_reported() {
        a(PASS, 1_000, 30);
        b(PASS, 1_900, 30);
        // This report takes three seconds to arrive, the next one no time.
        report(2_000, 5_000);
        a(FAIL, 2_500, 30);
        report(2_600, 5_001);
        assertThat(bPassedAfterAFailed()).isFalse();

        b(PASS, 2_550, 30);
        report(2_700, 5_002);
        assertThat(bPassedAfterAFailed())
                .as("began at 2520, the failed one at 2470")
                .isTrue();
    }

    @Test
    void a_probe_that_began_before_the_failed_one_proves_nothing_even_if_it_ended_later() {
        a(FAIL, 1_000, 30);
        b(PASS, 1_200, 500);
        report(1_300, 1_300);
        assertThat(bPassedAfterAFailed()).isFalse();
        b(PASS, 1_400, 0);
        report(1_500, 1_500);
        assertThat(bPassedAfterAFailed())
                .as("the start of the probe is unknown")
                .isFalse();
    }

    @Test
    void a_probe_that_began_together_with_the_failed_one_is_proof_unless_its_duration_is_unknown() {
        a(FAIL, 1_000, 0);
        b(PASS, 1_000, 0);
        report(1_000, 1_000);
        assertThat(bPassedAfterAFailed()).isFalse();

        b(PASS, 1_001, 1);
        report(1_001, 1_001);
        assertThat(bPassedAfterAFailed()).isTrue();
    }

    @Test
    void a_pass_long_before_the_timeout_proves_nothing() {
        b(PASS, 1_200, 30);
        a(FAIL, 5_000, 4_000);
        report(5_000, 5_000);
        assertThat(bPassedAfterAFailed()).as("b may hang by now").isFalse();

        b(PASS, 5_035, 30);
        report(5_035, 5_035);
        assertThat(bPassedAfterAFailed()).isTrue();
    }

    @Test
    void the_failure_began_with_the_first_failed_probe_of_the_newest_run() {
        a(FAIL, 1_000, 30);
        report(1_000, 1_000);
        b(PASS, 1_100, 30);
        a(FAIL, 2_000, 30);
        report(2_000, 2_000);
        assertThat(bPassedAfterAFailed()).isTrue();

        a(PASS, 3_000, 30);
        report(3_000, 3_000);
        a(FAIL, 4_000, 30);
        report(4_000, 4_000);
        assertThat(bPassedAfterAFailed()).isFalse();
    }

    @Test
    void each_run_of_failures_needs_a_new_proof_even_if_the_check_stays_unhealthy() {
        for (long at = 1_000; at <= 5_000; at += 1_000) {
            a(FAIL, at, 30);
            report(at, at);
        }
        b(PASS, 5_500, 30);
        a(PASS, 6_000, 30);
        report(6_000, 6_000);

        a(FAIL, 7_000, 30);
        report(7_000, 7_000);

        assertThat(bPassedAfterAFailed())
                .as("this run may be an outage of both")
                .isFalse();
    }

    @Test
    void a_check_that_recovered_counts_once_the_other_has_failed_again() {
        a(FAIL, 1_000, 30);
        b(FAIL, 1_100, 30);
        report(1_100, 1_100);
        b(PASS, 2_000, 30);
        report(2_000, 2_000);
        assertThat(bPassedAfterAFailed()).as("the fault may be over for both").isFalse();

        a(FAIL, 2_100, 30);
        report(2_100, 2_100);
        assertThat(bPassedAfterAFailed()).isTrue();
    }

    private void a(Outcome outcome, long ended, int millis) {
        a = a.next(result(A, outcome, millis));
        aEnded = ended;
    }

    private void b(Outcome outcome, long ended, int millis) {
        b = b.next(result(B, outcome, millis));
        bEnded = ended;
    }

    private static ProbeResult result(int check, Outcome outcome, int millis) {
        return new ProbeResult(
                check(check), ProbeResult.Turn.INTERVAL, outcome, new PhaseDurations(0, 0, 0, 0, 1_000 * millis), "");
    }

    private static CheckId check(int number) {
        return new CheckId(
                new TargetId(SteeredName.of("www.steer.example.com"), new CdnId(number == A ? "edge-a" : "edge-b")),
                new HostName("www.example.com"),
                new ProbeId("home"),
                AddressFamily.V4);
    }

    private void report(long madeAt, long arrivedAt) {
        List<Observation> lines = List.of(
                new Observation(check(A), a, Duration.ofMillis(madeAt - aEnded)),
                new Observation(check(B), b, Duration.ofMillis(madeAt - bEnded)));
        Report report = new Report(VANTAGE.id(), 1, ++sequence, "digest", lines, Report.Control.UNKNOWN);
        Instant now = Instant.ofEpochMilli(arrivedAt);
        state = state == null
                ? AgentState.first(VANTAGE, LAYOUT, report, arrivedAt, now)
                : state.next(report, arrivedAt, new HashSet<>(), now);
    }

    private boolean bPassedAfterAFailed() {
        return Objects.requireNonNull(state).passesAt(A, new CdnId("edge-b"));
    }
}

package dev.trimtab.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.agent.probe.Checks;
import dev.trimtab.agent.probe.Prober;
import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.agent.probe.UserLookup;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report.Control;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An agent must reach its control group before it reports failures. */
final class SelfTestTest {
    private static final VantageId FRA = new VantageId("fra");
    private static final Check PAGE = Checks.http(80);
    private static final Check REFERENCE = new Check(
            Checks.id("reference"),
            PAGE.kind(),
            PAGE.answer(),
            PAGE.probeAt(),
            PAGE.request(),
            PAGE.assertions(),
            PAGE.detect());

    private final MemoryLink link = new MemoryLink();
    private final FakeProber prober = new FakeProber();
    private final Agent agent =
            new Agent(FRA, link, prober, (name, type) -> new UserLookup.Result.NoAnswer(), Instant.now());

    @BeforeEach
    void start() {
        agent.start();
        link.assign(new Assignment("one", FRA, 0, 1, List.of(PAGE), List.of(REFERENCE)));
    }

    @AfterEach
    void stop() {
        agent.close();
    }

    @Test
    void a_new_agent_reports_no_targets_before_it_has_reached_its_control_group() {
        soon(() -> prober.probed > 0 && link.reports.size() >= 2);
        assertThat(link.reports).allSatisfy(report -> {
            assertThat(report.control()).isEqualTo(Control.UNKNOWN);
            assertThat(report.observations()).isEmpty();
        });
        prober.referenceEnds(new Outcome.Pass());
        soon(() -> link.last() instanceof Outcome.Pass);
        assertThat(link.reports.getLast().control()).isEqualTo(Control.SEEN);
    }

    @Test
    void an_agent_that_never_reaches_its_control_group_reports_that_with_its_first_results() {
        prober.referenceEnds(new Outcome.Blind());
        prober.referenceEnds(new Outcome.Blind());
        soon(() -> link.last() instanceof Outcome);
        assertThat(link.reports)
                .filteredOn(report -> !report.observations().isEmpty())
                .allMatch(report -> report.control() == Control.LOST);
    }

    @Test
    void a_failure_is_reported_after_the_control_group_has_been_reached() {
        prober.referenceEnds(new Outcome.Pass());
        soon(() -> link.last() instanceof Outcome.Pass);
        prober.page = new Outcome.Fail(FailureClass.CONNECT);
        soon(() -> prober.failures >= 2);
        int reportsBefore = link.reports.size();
        soon(() -> link.reports.size() >= reportsBefore + 2);
        assertThat(link.last())
                .as("the fault may lie in the vantage's own network")
                .isEqualTo(new Outcome.Pass());
        prober.referenceEnds(new Outcome.Pass());
        soon(() -> link.last() instanceof Outcome.Fail);
        assertThat(link.reports.getLast().control()).isEqualTo(Control.SEEN);
    }

    @Test
    void a_disconnected_agent_never_reports_failures_without_reporting_the_lost_control_group() {
        prober.referenceEnds(new Outcome.Pass());
        soon(() -> link.last() instanceof Outcome.Pass);
        prober.page = new Outcome.Fail(FailureClass.CONNECT);
        soon(() -> prober.failures >= 2);
        prober.referenceEnds(new Outcome.Fail(FailureClass.CONNECT));
        prober.referenceEnds(new Outcome.Fail(FailureClass.CONNECT));
        soon(() -> link.last() instanceof Outcome.Fail);
        assertThat(link.reports)
                .filteredOn(report -> MemoryLink.last(report) instanceof Outcome.Fail)
                .allMatch(report -> report.control() == Control.LOST);

        prober.referenceEnds(new Outcome.Pass());
        soon(() -> link.reports.getLast().control() == Control.SEEN);
    }

    private static void soon(java.util.concurrent.Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60)).until(condition);
    }

    /** The page answers at once. The reference answers when and how the test says. */
    private static final class FakeProber implements Prober {
        private final BlockingQueue<CompletableFuture<ProbeResultWithEvidence>> asked = new LinkedBlockingQueue<>();
        volatile Outcome page = new Outcome.Pass();
        volatile int probed;
        volatile int failures;

        @Override
        public synchronized CompletableFuture<ProbeResultWithEvidence> probe(Check check, ProbeResult.Turn turn) {
            if (check.equals(REFERENCE)) {
                CompletableFuture<ProbeResultWithEvidence> ended = new CompletableFuture<>();
                asked.add(ended);
                return ended;
            }
            probed++;
            failures += page instanceof Outcome.Fail ? 1 : 0;
            return CompletableFuture.completedFuture(withEvidence(check, turn, page));
        }

        void referenceEnds(Outcome outcome) {
            try {
                asked.take().complete(withEvidence(REFERENCE, ProbeResult.Turn.CONFIRMATION, outcome));
            } catch (InterruptedException stopped) {
                throw new AssertionError(stopped);
            }
        }

        private static ProbeResultWithEvidence withEvidence(Check check, ProbeResult.Turn turn, Outcome outcome) {
            return Checks.withEvidence(new ProbeResult(check.id(), turn, outcome, PhaseDurations.NONE, ""));
        }

        @Override
        public void close() {}
    }
}

package dev.trimtab.link.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The tests for every {@link AgentLink}: reports reach the controllers, and assignments and suspicions the agents. */
public abstract class AgentLinkContract {
    /** Enough for a busy machine. Only a failing test waits this long. */
    private static final long PATIENCE_SECONDS = 60;

    /** The link of a configured vantage. */
    protected abstract AgentLink link();

    /** The link of another configured vantage. */
    protected abstract AgentLink otherLink();

    /** Waits until the controllers have stored this report. */
    protected abstract void awaitArrived(Report report);

    /** Waits until the controllers have stored this evidence. */
    protected abstract void awaitShown(ProbeEvidence evidence);

    /** Sends a probe request like a controller. */
    protected abstract void ask(ProbeRequest request);

    @Test
    public void controllers_receive_probe_evidence() throws InterruptedException {
        ProbeResult look = new ProbeResult(
                assignment(link()).checks().getFirst().id(),
                ProbeResult.Turn.CONFIRMATION,
                new Outcome.Fail(FailureClass.CONTENT),
                new PhaseDurations(1, 2, 3, 4, 10),
                "status 200, without what must be there");
        ProbeEvidence evidence = new ProbeEvidence(
                look,
                Instant.ofEpochMilli(1_763_942_400_123L),
                "192.0.2.1:443",
                "HTTP/2, TLSv1.3",
                new TreeMap<>(Map.of("cf-ray", "8f1-FRA")),
                List.of(new ProbeEvidence.ShownCertificate(
                        "CN=www", "CN=ca", Instant.EPOCH, Instant.EPOCH, List.of("www.example.com"), 1, "ab")),
                List.of("trust old refuses the certificate"),
                "<html>sorry",
                Optional.of("status: status 503"));
        link().show(evidence);
        awaitShown(evidence);
    }

    @Test
    public void a_probe_request_reaches_every_vantage() throws InterruptedException {
        Assignment assignment = assignment(link());
        assignment(otherLink());
        BlockingQueue<ProbeRequest> here = new LinkedBlockingQueue<>();
        BlockingQueue<ProbeRequest> there = new LinkedBlockingQueue<>();
        link().onProbeRequest(here::add);
        otherLink().onProbeRequest(there::add);
        ProbeRequest request =
                new ProbeRequest(assignment.checks().getFirst().id().target());
        ask(request);
        assertThat(here.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo(request);
        assertThat(there.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo(request);
    }

    @Test
    public void every_listener_receives_the_current_assignment_first() throws InterruptedException {
        Assignment first = assignment(link());
        assertThat(first.checks()).isNotEmpty();
        assertThat(assignment(link())).isEqualTo(first);
    }

    @Test
    public void controllers_store_an_accepted_report() throws InterruptedException {
        Assignment assignment = assignment(link());
        Report report = new Report(assignment.vantage(), 1, 1, assignment.digest(), List.of(), Report.Control.LOST);
        assertThat(link().report(report)).isTrue();
        awaitArrived(report);
    }

    @Test
    public void a_report_for_an_unknown_assignment_is_not_accepted() throws InterruptedException {
        Assignment assignment = assignment(link());
        assertThat(link().report(new Report(assignment.vantage(), 1, 2, "never", List.of(), Report.Control.UNKNOWN)))
                .isFalse();
    }

    @Test
    public void suspicions_reach_only_the_other_vantages() throws InterruptedException {
        Assignment assignment = assignment(link());
        Assignment others = assignment(otherLink());
        BlockingQueue<Suspicion> here = new LinkedBlockingQueue<>();
        BlockingQueue<Suspicion> there = new LinkedBlockingQueue<>();
        link().onSuspicion(here::add);
        otherLink().onSuspicion(there::add);
        Suspicion mine = new Suspicion(
                assignment.vantage(), assignment.checks().get(0).id().target());
        Suspicion theirs = new Suspicion(others.vantage(), mine.target());
        link().suspect(mine);
        assertThat(there.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo(mine);
        otherLink().suspect(theirs);
        assertThat(here.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo(theirs);
    }

    private static Assignment assignment(AgentLink link) throws InterruptedException {
        BlockingQueue<Assignment> assignments = new LinkedBlockingQueue<>();
        link.onAssignment(assignments::add);
        Assignment assignment = assignments.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        assertThat(assignment).isNotNull();
        return Objects.requireNonNull(assignment);
    }
}

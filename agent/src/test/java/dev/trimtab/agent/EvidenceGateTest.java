package dev.trimtab.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.agent.probe.Checks;
import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ProbeEvidence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EvidenceGateTest {
    private static final Instant T0 = Instant.parse("2026-11-24T03:00:00Z");
    private static final Check CHECK = Checks.http(80);
    private static final Assignment ASSIGNMENT =
            new Assignment("one", new VantageId("fra"), 0, 1, List.of(CHECK), List.of());

    private final EvidenceGate gate = new EvidenceGate(T0);

    @Test
    void without_changes_evidence_is_sent_every_six_hours() {
        ProbeResultWithEvidence same = withEvidence(ProbeResult.Turn.INTERVAL, new Outcome.Pass(), "200");
        gate.assign(ASSIGNMENT);

        long shown = 0;
        for (Instant now = T0; now.isBefore(T0.plus(EvidenceGate.ROUTINE.multipliedBy(4))); now = now.plusSeconds(10)) {
            shown += gate.evidenceToSend(same, false, now).isPresent() ? 1 : 0;
        }

        assertThat(shown).as("at the start and once per routine period").isEqualTo(5);
    }

    @Test
    void evidence_is_sent_for_changed_results_only() {
        assertThat(gate.evidenceToSend(withEvidence(ProbeResult.Turn.INTERVAL, new Outcome.Pass(), "200"), false, T0))
                .isEmpty();
        assertThat(gate.evidenceToSend(failed(ProbeResult.Turn.INTERVAL, "status 500"), true, T0))
                .isPresent();
        assertThat(gate.evidenceToSend(failed(ProbeResult.Turn.INTERVAL, "status 500"), false, T0))
                .isEmpty();
    }

    @Test
    void evidence_of_a_confirmation_refers_to_the_first_failure() {
        gate.evidenceToSend(failed(ProbeResult.Turn.INTERVAL, "status 500"), true, T0);
        assertThat(gate.evidenceToSend(
                        withEvidence(ProbeResult.Turn.CONFIRMATION, new Outcome.Pass(), "200"), false, T0))
                .get()
                .extracting(ProbeEvidence::before)
                .isEqualTo(Optional.of("status: status 500"));
        assertThat(gate.evidenceToSend(
                        withEvidence(ProbeResult.Turn.CONFIRMATION, new Outcome.Pass(), "200"), false, T0))
                .as("once")
                .isEmpty();
        gate.evidenceToSend(failed(ProbeResult.Turn.INTERVAL, "status 503"), true, T0);
        assertThat(gate.evidenceToSend(failed(ProbeResult.Turn.CONFIRMATION, "status 502"), false, T0))
                .get()
                .extracting(ProbeEvidence::before)
                .isEqualTo(Optional.of("status: status 503"));
    }

    @Test
    void evidence_of_a_requested_probe_is_sent_once() {
        gate.probeRequested(CHECK.id().target(), ASSIGNMENT);
        assertThat(gate.evidenceToSend(withEvidence(ProbeResult.Turn.SUSPICION, new Outcome.Pass(), "200"), false, T0))
                .isPresent();
        assertThat(gate.evidenceToSend(withEvidence(ProbeResult.Turn.INTERVAL, new Outcome.Pass(), "200"), false, T0))
                .isEmpty();
        gate.probeRequested(CHECK.id().target(), ASSIGNMENT);
        gate.assign(new Assignment("none", new VantageId("fra"), 0, 1, List.of(), List.of()));
        assertThat(gate.evidenceToSend(withEvidence(ProbeResult.Turn.INTERVAL, new Outcome.Pass(), "200"), false, T0))
                .as("no longer assigned")
                .isEmpty();
    }

    @Test
    void evidence_of_many_failures_is_limited_to_a_few_a_second() {
        int shown = 0;
        for (int i = 0; i < 1000; i++) {
            shown += gate.evidenceToSend(failed(ProbeResult.Turn.INTERVAL, "status 500"), true, T0)
                            .isPresent()
                    ? 1
                    : 0;
        }
        assertThat(shown).isEqualTo(EvidenceGate.BURST);
        for (int i = 0; i < 1000; i++) {
            shown += gate.evidenceToSend(failed(ProbeResult.Turn.INTERVAL, "status 500"), true, T0.plusSeconds(2))
                            .isPresent()
                    ? 1
                    : 0;
        }
        assertThat(shown).isEqualTo(EvidenceGate.BURST + 2 * EvidenceGate.PER_SECOND);
    }

    private static ProbeResultWithEvidence failed(ProbeResult.Turn turn, String detail) {
        return withEvidence(turn, new Outcome.Fail(FailureClass.STATUS), detail);
    }

    private static ProbeResultWithEvidence withEvidence(ProbeResult.Turn turn, Outcome outcome, String detail) {
        return Checks.withEvidence(new ProbeResult(CHECK.id(), turn, outcome, PhaseDurations.NONE, detail));
    }
}

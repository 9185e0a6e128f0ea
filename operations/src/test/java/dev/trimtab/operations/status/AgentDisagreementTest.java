package dev.trimtab.operations.status;

import static dev.trimtab.core.health.Scene.A;
import static dev.trimtab.core.health.Scene.vantage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.trimtab.core.health.Scene;
import dev.trimtab.core.health.Scene.Fault;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class AgentDisagreementTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Scene scene = new Scene(new SplittableRandom(1), MINUTE, Scene.networks(4), ProbeKind.APPLICATION);
    private AgentDisagreement disagreement = AgentDisagreement.NONE;

    @Test
    void a_vantage_that_differs_from_the_quorum_is_shown_until_it_agrees_again() {
        run(20);
        assertThat(disagreement.rates().values()).hasSize(4).containsOnly(0.0);

        scene.faults =
                (vantage, cdn, kind) -> vantage == 1 && cdn.equals(A) ? Fault.of(1, FailureClass.CONNECT) : Fault.NONE;
        run(200);
        assertThat(disagreement.rates().get(vantage(1)))
                .as("of one target in three")
                .isCloseTo(0.33, within(0.02));
        assertThat(disagreement.rates().get(vantage(2))).isZero();

        scene.faults = (vantage, cdn, kind) -> Fault.NONE;
        run(200);
        assertThat(disagreement.rates().get(vantage(1))).isLessThan(0.02);
    }

    @Test
    void without_a_verdict_no_vantage_disagrees() {
        scene.tick();
        disagreement = disagreement.next(
                scene.health.verdicts().firstEntry().getValue().values(), MINUTE);
        assertThat(disagreement.rates()).isEmpty();
    }

    private void run(int minutes) {
        for (int i = 0; i < minutes; i++) {
            scene.tick();
            disagreement = disagreement.next(
                    scene.health.verdicts().firstEntry().getValue().values(), MINUTE);
        }
    }
}

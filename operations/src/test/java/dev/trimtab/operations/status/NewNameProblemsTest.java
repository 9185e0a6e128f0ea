package dev.trimtab.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.World;
import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A name without a published plan. */
class NewNameProblemsTest {
    private final World world = new World();

    private String problems() {
        return RoundProblems.of(world.loop().view().orElseThrow(), List.of(), world.now).stream()
                .map(ActiveProblem::sentence)
                .reduce("", (one, other) -> one + "\n" + other);
    }

    @Test
    void when_every_probe_fails_the_advice_is_about_the_targets() {
        for (var cdn : List.of(World.A, World.B, World.ORIGIN)) {
            world.fail(cdn, FailureClass.STATUS);
        }
        world.run(Duration.ofSeconds(30));

        assertThat(problems()).doesNotContain("reports from").contains("trimtab health");
    }

    @Test
    void without_reports_the_advice_is_to_get_them() {
        world.silent.addAll(List.of("fra", "iad"));
        world.run(Duration.ofSeconds(30));

        assertThat(problems()).contains("reports from 2 networks");
    }
}

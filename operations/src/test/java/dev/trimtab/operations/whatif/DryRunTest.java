package dev.trimtab.operations.whatif;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.World;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.safety.Decision;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A dry run shows a decision and changes nothing. */
class DryRunTest {
    private final World world = new World();

    @Test
    void the_plan_of_a_drain_is_shown_and_not_written() {
        world.run(Duration.ofSeconds(10));
        int before = world.writes();
        Intervention drain = new Intervention.Drain(
                "d1",
                A,
                new TreeSet<>(),
                new TreeSet<>(),
                new Intervention.Claim("anna", "maintenance", world.now, world.now.plusSeconds(60), new TreeSet<>()));

        Decision would = DryRun.decideCommand(drain, world.loop().view(), List.of(drain), world.now)
                .get(WWW);

        Shares shares = would.wanted().orElseThrow().in(RegionId.DEFAULT);
        assertThat(shares.of(A)).isZero();
        assertThat(shares.of(B)).isEqualTo(Shares.WHOLE);
        world.run(Duration.ofSeconds(5));
        assertThat(world.writes()).isEqualTo(before);
    }
}

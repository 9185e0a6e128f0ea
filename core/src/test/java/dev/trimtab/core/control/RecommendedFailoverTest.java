package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Failovers that an operator approves. */
class RecommendedFailoverTest {

    @Test
    void all_users_of_a_region_leave_a_dead_edge_although_those_of_another_region_must_stay() {
        List<String> inAsia = List.of("sin", "hkg");
        RegionId asia = new RegionId("asia");
        World world = new World(Course.REGIONAL)
                .with(asia, 1_000, inAsia)
                .withNames(name -> name.regions(List.of(RegionId.DEFAULT, asia))
                        .targets(List.of())
                        .target(A, 34)
                        .target(B, 66))
                .run(Duration.ofSeconds(10))
                .withNames(name -> name.automation(Automation.RECOMMEND));
        inAsia.forEach(vantage -> world.seenOnlyBy.put(vantage + " " + B, new Outcome.Fail(FailureClass.TIMEOUT)));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        world.loop().approve(WWW, world.view().decision().wanted().orElseThrow().digest());
        world.run(Duration.ofSeconds(2));

        assertThat(world.published().of(A)).isZero();
    }
}

package dev.trimtab.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.port.ObservationFeed;
import dev.trimtab.core.status.RoundView;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An agent whose reports do not count is shown with the reason. */
class AgentViewTest {
    private static final VantageId AMS = new VantageId("ams");

    private final World world = new World();

    @Test
    void a_vantage_that_cannot_probe_is_left_out_until_it_can() {
        world.run(Duration.ofSeconds(10));
        List.of(World.A, World.B, World.ORIGIN).forEach(cdn -> world.seenOnlyBy.put("ams " + cdn, new Outcome.Blind()));
        world.run(Duration.ofSeconds(10));
        assertThat(ams().muted().map(AgentMute::why)).contains(AgentMute.Why.CANNOT_LOOK);
        assertThat(ams().counts()).isFalse();

        world.seenOnlyBy.clear();
        world.run(Duration.ofSeconds(5));
        assertThat(ams().counts()).isTrue();
    }

    @Test
    void a_vantage_with_refused_reports_is_shown_with_the_reason() {
        world.silent.add("ams");
        world.refused.put(AMS, new ObservationFeed.Refused(World.START, "its clock is 600 s ahead"));
        world.run(Duration.ofSeconds(1));

        assertThat(ams().muted())
                .contains(new AgentMute(
                        AgentMute.Why.REPORTS_REFUSED,
                        World.START,
                        "its reports are refused: its clock is 600 s ahead"));
        assertThat(ams().fresh()).isFalse();
    }

    private RoundView.AgentView ams() {
        return world.loop().view().orElseThrow().vantages().get(AMS);
    }
}

package dev.trimtab.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.console.api.Answers.HealthAt;
import dev.trimtab.console.api.Answers.RegionHistory;
import dev.trimtab.console.api.Answers.SharesAt;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlotTest {
    private static Instant at(int second) {
        return Instant.EPOCH.plusSeconds(second);
    }

    private static Plot plot(List<SharesAt> shares, List<HealthAt> health) {
        return Plot.of(at(0), at(10_000), new RegionHistory("eu", shares, health), "a");
    }

    @Test
    void a_share_is_drawn_in_steps_from_the_first_time_that_is_known() {
        Plot plot = plot(
                List.of(
                        new SharesAt(at(1000), Map.of("a", 5000, "b", 5000)),
                        new SharesAt(at(2000), Map.of("a", 5000, "c", 5000)),
                        new SharesAt(at(4000), Map.of("b", 10_000))),
                List.of());

        assertThat(plot.line()).isEqualTo("M100 50.0H400V100.0H1000");
        assertThat(plot.area()).endsWith("V100H100Z");
        assertThat(plot.changes()).extracting(change -> change.at()).containsExactly(at(4000), at(1000));
    }

    @Test
    void a_short_failure_stays_visible() {
        Plot plot = plot(
                List.of(),
                List.of(
                        new HealthAt("a", at(0), "HEALTHY"),
                        new HealthAt("b", at(10), "UNHEALTHY"),
                        new HealthAt("a", at(5000), "UNHEALTHY"),
                        new HealthAt("a", at(5001), "HEALTHY")));

        assertThat(plot.line()).isEmpty();
        assertThat(plot.health())
                .containsExactly(
                        new Plot.Period(0, 500, "HEALTHY"),
                        new Plot.Period(500, 500, "HEALTHY"),
                        new Plot.Period(500, 4, "UNHEALTHY"));
    }
}

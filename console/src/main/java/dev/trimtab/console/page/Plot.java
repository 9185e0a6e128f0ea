package dev.trimtab.console.page;

import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The share and the health of one CDN over time, in the coordinates of a picture of {@link #WIDTH} by 100.
 *
 * @param line the share as an SVG path of steps; empty when none is known
 * @param area the same, closed
 * @param changes the same in words, the newest first
 */
public record Plot(Instant from, String line, String area, List<Period> health, List<Answers.Entry> changes) {
    public static final int WIDTH = 1000;

    /** A short failure must stay visible in the plot of a day. */
    private static final int PERIOD_WIDTH_MIN = 4;

    private static final int CHANGES_MAX = 20;

    /** A time with one state of health. */
    public record Period(int x, int width, String state) {}

    static Plot of(Instant from, Instant until, Answers.RegionHistory region, String cdn) {
        List<Answers.Entry> changes = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        int before = -1;
        for (Answers.SharesAt point : region.shares()) {
            int bp = point.shares().getOrDefault(cdn, 0);
            if (bp != before) {
                int x = x(from, until, point.at());
                line.append(before < 0 ? "M" + x + " " : "H" + x + "V").append((10_000 - bp) / 100.0);
                changes.add(new Answers.Entry(point.at(), "share " + Words.percent(bp)));
                before = bp;
            }
        }
        String area = "";
        if (!line.isEmpty()) {
            line.append("H" + WIDTH);
            area = line + "V100H" + x(from, until, region.shares().getFirst().at()) + "Z";
        }
        List<Answers.HealthAt> states =
                region.health().stream().filter(one -> one.cdn().equals(cdn)).toList();
        List<Period> health = new ArrayList<>();
        for (int i = 0; i < states.size(); i++) {
            Answers.HealthAt state = states.get(i);
            int x = Math.min(x(from, until, state.at()), WIDTH - PERIOD_WIDTH_MIN);
            int end = i + 1 < states.size() ? x(from, until, states.get(i + 1).at()) : WIDTH;
            health.add(new Period(x, Math.max(PERIOD_WIDTH_MIN, end - x), state.state()));
            changes.add(new Answers.Entry(state.at(), Words.plain(state.state())));
        }
        // Drawn last, so that no healthy period covers them.
        health.sort(Comparator.comparing(period -> !period.state().equals("HEALTHY")));
        changes.sort(Comparator.comparing(Answers.Entry::at));
        return new Plot(
                from,
                line.toString(),
                area,
                health,
                changes.reversed().stream().limit(CHANGES_MAX).toList());
    }

    private static int x(Instant from, Instant until, Instant at) {
        long whole = Math.max(1, Duration.between(from, until).toMillis());
        return Math.clamp(Duration.between(from, at).toMillis() * WIDTH / whole, 0, WIDTH);
    }
}

package dev.trimtab.sim.render;

import dev.trimtab.core.verify.Convergence;
import dev.trimtab.operations.drill.DrillMeasurements.Sample;
import dev.trimtab.operations.drill.DrillRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The plots of a run. What was not measured has none. */
final class DrillPlots {
    /** A shorter axis would have no marks. */
    private static final Duration AXIS_MIN = Duration.ofSeconds(30);

    private DrillPlots() {}

    static void draw(Markup out, DrillRun run, Instant now) {
        if (!run.measured().samples().isEmpty()) {
            out.element("h2", "Where the users went");
            course(out, run, run.ended() ? run.since() : now);
        }
        List<Convergence.Point> curve = run.measured().curve().stream()
                .filter(point -> point.asked() > 0)
                .toList();
        if (!curve.isEmpty()) {
            resolvers(out, curve);
        }
    }

    private static void course(Markup out, DrillRun run, Instant end) {
        List<Sample> samples = run.measured().samples();
        Instant last =
                end.isAfter(samples.getLast().at()) ? end : samples.getLast().at();
        ScriptTime clock = axis(
                samples.getFirst().at(), Duration.between(samples.getFirst().at(), last));
        List<PlotLine> shares = Stream.of(
                        line("in DNS", samples, clock, one -> Optional.of(one.shareBp() / 100.0)),
                        line(
                                "of all requests",
                                samples,
                                clock,
                                one -> one.requestsBp().map(bp -> bp / 100.0)))
                .filter(line -> !line.points().isEmpty())
                .toList();
        String caption = "Share of " + run.drill().cdn();
        new Plot("share", caption, caption + " over time", clock, " %", 100, shares, List.of()).figure(out, caption);
        PlotLine origin =
                line("requests a second", samples, clock, one -> one.originRps().map(Long::doubleValue));
        if (!origin.points().isEmpty()) {
            String load = "Load of the origins";
            new Plot("origin", load, load + " over time", clock, "", 1, List.of(origin), List.of()).figure(out, load);
        }
    }

    private static void resolvers(Markup out, List<Convergence.Point> curve) {
        ScriptTime clock =
                axis(Instant.EPOCH, curve.getLast().after().multipliedBy(5).dividedBy(4));
        List<PlotLine.Point> points = curve.stream()
                .map(point -> new PlotLine.Point(seconds(point.after()), 100.0 * point.following() / point.asked()))
                .toList();
        String caption = "Resolvers that answer the new shares, by time since the decision";
        PlotLine line = held("of " + curve.getLast().asked() + " agents", points, clock);
        new Plot("resolvers", caption, caption, clock, " %", 100, List.of(line), List.of()).figure(out, caption);
    }

    private static ScriptTime axis(Instant start, Duration length) {
        return new ScriptTime(start, length.compareTo(AXIS_MIN) < 0 ? AXIS_MIN : length.plusSeconds(1));
    }

    private static PlotLine line(
            String label, List<Sample> samples, ScriptTime clock, Function<Sample, Optional<Double>> value) {
        List<PlotLine.Point> points = samples.stream()
                .flatMap(sample -> value
                        .apply(sample)
                        .map(y -> new PlotLine.Point(seconds(Duration.between(clock.t0(), sample.at())), y))
                        .stream())
                .toList();
        return held(label, points, clock);
    }

    /** The last value lasts until the end of the axis. */
    private static PlotLine held(String label, List<PlotLine.Point> points, ScriptTime clock) {
        List<PlotLine.Point> all = new ArrayList<>(points);
        if (!all.isEmpty()) {
            all.add(new PlotLine.Point(
                    (double) clock.length().toSeconds(), all.getLast().y()));
        }
        return new PlotLine(label, all, true);
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1000.0;
    }
}

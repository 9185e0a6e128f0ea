package dev.trimtab.sim.render;

import dev.trimtab.sim.replay.Policy.PublishedDecision;
import dev.trimtab.sim.replay.ReplayRun;
import dev.trimtab.sim.replay.Script;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The plots of one run: shares and verdicts (separately for regions that differ), failed requests, and the load of each
 * origin.
 */
final class RunPlots {
    private final ReplayRun run;
    private final Script script;
    private final ScriptTime clock;
    private final String prefix;
    private int drawn;

    RunPlots(ReplayRun run, ScriptTime clock, String prefix) {
        this.run = run;
        this.script = run.script();
        this.clock = clock;
        this.prefix = prefix;
    }

    void draw(Markup out) {
        List<Plot.Marker> writes = RecordChange.all(run).stream()
                .map(write -> new Plot.Marker(
                        write.seconds(),
                        "" + write.number(),
                        "Write " + write.number() + " at " + clock.shown(write.seconds()) + ": " + write.change() + ". "
                                + write.why()))
                .toList();
        out.element("h3", "Shares of answers");
        alike(RecordChange::shares).forEach((shares, regions) -> shares(out, regions, writes));
        out.element("h3", "Verdicts");
        words(out);
        alike(RunPlots::verdicts).forEach((verdicts, regions) -> verdicts(out, regions));
        out.element("h3", "Failed requests of users");
        failures(out, writes);
        for (Script.Target target : script.targets()) {
            if (target.part() == Script.Part.ORIGIN) {
                out.element("h3", "Load of the origin " + target.id());
                load(out, target.id(), writes);
            }
        }
    }

    private static SortedMap<String, SortedMap<String, String>> verdicts(ReplayRun.Step step) {
        PublishedDecision.OfScope scope = step.decided().scopes().get("");
        return scope == null ? new TreeMap<>() : scope.verdicts();
    }

    /** Groups regions that are equal in all steps, so that they share a plot. */
    private <T> Map<List<SortedMap<String, T>>, List<String>> alike(
            Function<ReplayRun.Step, SortedMap<String, SortedMap<String, T>>> byRegion) {
        Map<List<SortedMap<String, T>>, List<String>> alike = new LinkedHashMap<>();
        for (String region : script.regions().keySet()) {
            List<SortedMap<String, T>> course = run.steps().stream()
                    .map(step -> byRegion.apply(step).getOrDefault(region, new TreeMap<>()))
                    .toList();
            alike.computeIfAbsent(course, added -> new ArrayList<>()).add(region);
        }
        return alike;
    }

    private String named(List<String> regions) {
        return regions.size() == script.regions().size() ? "all regions" : String.join(", ", regions);
    }

    private void shares(Markup out, List<String> regions, List<Plot.Marker> writes) {
        String region = regions.get(0);
        List<PlotLine> series = script.targets().stream()
                .map(target -> series(
                        label(target),
                        true,
                        step -> RecordChange.shares(step)
                                .getOrDefault(region, new TreeMap<>())
                                .getOrDefault(target.id(), 0.0)))
                .toList();
        plot(
                out,
                named(regions),
                "Shares of answers, " + named(regions),
                "Percent of answers that name each target over time, " + named(regions) + ". " + ends(series, " %"),
                " %",
                100,
                series,
                writes);
    }

    private void verdicts(Markup out, List<String> regions) {
        TreeMap<String, List<String>> rows = new TreeMap<>();
        for (Script.Target target : script.targets()) {
            rows.put(
                    target.id(),
                    run.steps().stream()
                            .map(step -> verdicts(step)
                                    .getOrDefault(regions.get(0), new TreeMap<>())
                                    .getOrDefault(target.id(), "unknown"))
                            .toList());
        }
        String title = "Verdicts, " + named(regions);
        List<String> sentences = new ArrayList<>();
        rows.forEach((target, words) -> sentences.add(target + ": " + words.get(0) + " at first, "
                + (StateChart.stretches(words).size() - 1) + " changes, " + words.get(words.size() - 1)
                + " at the end"));
        out.open("figure").open("figcaption").element("span", named(regions)).close();
        new StateChart(
                        id(),
                        title,
                        String.join("; ", sentences) + ".",
                        clock,
                        rows,
                        script.step().toMillis() / 1000.0)
                .draw(out);
        out.close().line();
    }

    /** The legend of the verdict charts. */
    private static void words(Markup out) {
        out.open("p");
        for (String word : List.of("good", "unknown", "degraded", "origin_fault", "bad")) {
            out.open("span", "class", "key")
                    .element("i", "", "class", "b-" + word)
                    .text(word)
                    .close()
                    .text(" ");
        }
        out.close().line();
    }

    private void failures(Markup out, List<Plot.Marker> writes) {
        List<PlotLine> series = List.of(
                series("with this policy", false, step -> 100 * step.error()),
                series("without any change", false, step -> 100 * step.idle()));
        plot(
                out,
                "all users",
                "Failed requests, all users",
                "Percent of users' requests that failed over time, and that would have failed with the initial shares. "
                        + String.format(
                                Locale.ROOT,
                                "Highest: %.1f %% and %.1f %%.",
                                series.get(0).highest(),
                                series.get(1).highest()),
                " %",
                1,
                series,
                writes);
    }

    private void load(Markup out, String origin, List<Plot.Marker> writes) {
        List<PlotLine> series = List.of(
                series("load", false, step -> 100 * step.loads().getOrDefault(origin, 0.0)),
                series("its capacity", true, step -> 100 * step.caps().getOrDefault(origin, 0.0)));
        plot(
                out,
                "in percent of the demand for which capacities are defined",
                "Load of the origin " + origin,
                String.format(
                        Locale.ROOT,
                        "Requests that reach %s, its own share and the misses of every CDN, in percent of the demand at"
                                + " the start. Highest %.1f %%; its capacity is %.1f %%.",
                        origin,
                        series.get(0).highest(),
                        series.get(1).highest()),
                " %",
                1,
                series,
                writes);
    }

    private void plot(
            Markup out,
            String caption,
            String title,
            String description,
            String unit,
            double top,
            List<PlotLine> series,
            List<Plot.Marker> writes) {
        new Plot(id(), title, description, clock, unit, top, series, writes).figure(out, caption);
    }

    private String id() {
        drawn++;
        return prefix + "-" + drawn;
    }

    private PlotLine series(String label, boolean held, ToDoubleFunction<ReplayRun.Step> value) {
        return new PlotLine(
                label,
                run.steps().stream()
                        .map(step -> new PlotLine.Point(step.at().toMillis() / 1000.0, value.applyAsDouble(step)))
                        .toList(),
                held);
    }

    private static String label(Script.Target target) {
        return target.vendor().equals(target.id()) ? target.id() : target.id() + " (" + target.vendor() + ")";
    }

    private static String ends(List<PlotLine> series, String unit) {
        List<String> sentences = new ArrayList<>();
        for (PlotLine line : series) {
            if (!line.points().isEmpty()) {
                sentences.add(String.format(
                        Locale.ROOT,
                        "%s from %.1f to %.1f%s",
                        line.label(),
                        line.points().get(0).y(),
                        line.points().get(line.points().size() - 1).y(),
                        unit));
            }
        }
        return String.join(", ", sentences) + ".";
    }
}

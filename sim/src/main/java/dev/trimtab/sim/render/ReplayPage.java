package dev.trimtab.sim.render;

import dev.trimtab.sim.replay.Expectations;
import dev.trimtab.sim.replay.ReplayRun;
import dev.trimtab.sim.replay.Replays;
import dev.trimtab.sim.replay.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Results as a self-contained HTML page with SVG plots. */
public final class ReplayPage {
    private static final int TABLE_ROWS = 48;

    private ReplayPage() {}

    /**
     * A run and its comparison.
     *
     * @param references the same script with the reference policies
     */
    public record Section(Replays.Result result, List<Replays.Result> references) {
        public Section {
            references = List.copyOf(references);
        }

        String title() {
            return result.variant().map(name -> result.id() + "/" + name).orElse(result.id());
        }
    }

    public static String of(List<Section> sections) {
        return HtmlPage.of(title(sections), out -> {
            if (sections.size() > 1) {
                contents(out, sections);
            }
            for (int i = 0; i < sections.size(); i++) {
                section(out, sections.get(i), i + 1);
            }
        });
    }

    private static String title(List<Section> sections) {
        return sections.size() == 1
                ? "Replay of " + sections.get(0).title()
                : "Replays of " + sections.size() + " incidents";
    }

    private static void contents(Markup out, List<Section> sections) {
        out.element("h1", title(sections)).open("nav").open("ol");
        for (int i = 0; i < sections.size(); i++) {
            Section section = sections.get(i);
            out.open("li").element("a", section.title(), "href", "#run-" + (i + 1));
            out.text(": " + section.result().policy() + ", " + passed(section.result()) + " expectations pass")
                    .close();
        }
        out.close().close().line();
    }

    private static void section(Markup out, Section section, int number) {
        Script script = section.result().run().script();
        ScriptTime clock = new ScriptTime(script.t0(), script.length());
        out.open("section", "id", "run-" + number, "aria-labelledby", "run-" + number + "-h");
        out.element("h2", section.title(), "id", "run-" + number + "-h");
        out.element("p", script.title(), "class", "lead");
        out.element(
                "p",
                script.t0() + ", " + ScriptTime.offset(script.length()) + ", a probe every "
                        + ScriptTime.offset(script.step()) + "; decided by "
                        + section.result().policy()
                        + ". Times are UTC.");
        scores(out, section);
        new RunPlots(section.result().run(), clock, "p" + number).draw(out);
        writes(out, section.result().run(), clock);
        alarms(out, section.result().run(), clock);
        expectations(out, section.result());
        table(out, section.result().run(), clock);
        out.close().line();
    }

    private static void scores(Markup out, Section section) {
        HtmlPage.head(
                out.element("h3", "Score"),
                "policy",
                "bad user-minutes",
                "relief of 90 %",
                "DNS writes",
                "false moves",
                "peak origin load",
                "invariant broken",
                "expectations");
        score(out, section.result(), "own");
        section.references().forEach(reference -> score(out, reference, ""));
        HtmlPage.foot(out);
    }

    private static void score(Markup out, Replays.Result result, String row) {
        ReplayRun.Score score = result.score();
        HtmlPage.row(
                out,
                row,
                result.policy(),
                String.format(Locale.ROOT, "%.1f", score.badUserMinutes()),
                score.relief90Minutes() < 0 ? "never" : String.format(Locale.ROOT, "%.1f min", score.relief90Minutes()),
                "" + score.dnsWrites(),
                "" + score.falseMoves(),
                String.format(Locale.ROOT, "%.0f %% of its cap", 100 * score.peakOriginLoadRatio()),
                String.format(Locale.ROOT, "%.0f min", score.invariantBrokenMinutes()),
                passed(result));
    }

    private static String passed(Replays.Result result) {
        return result.expectations().stream()
                        .filter(one -> one.outcome() == Expectations.Outcome.PASS)
                        .count()
                + " of " + result.expectations().size();
    }

    private static void writes(Markup out, ReplayRun run, ScriptTime clock) {
        List<RecordChange> writes = RecordChange.all(run);
        out.element("h3", "DNS writes");
        if (writes.isEmpty()) {
            out.element("p", "None: DNS stayed as it was.");
            return;
        }
        HtmlPage.head(out, "no.", "time", "offset", "what changed", "why");
        for (RecordChange write : writes) {
            HtmlPage.row(
                    out,
                    "",
                    "" + write.number(),
                    clock.shown(write.seconds()),
                    ScriptTime.offset(write.seconds()),
                    write.change(),
                    write.why());
        }
        HtmlPage.foot(out);
    }

    private static void alarms(Markup out, ReplayRun run, ScriptTime clock) {
        List<ReplayRun.Step> alarmed = run.steps().stream()
                .filter(step -> !step.decided().alarms().isEmpty())
                .toList();
        if (alarmed.isEmpty()) {
            return;
        }
        HtmlPage.head(out.element("h3", "Alarms"), "time", "offset", "alarm");
        for (ReplayRun.Step step : alarmed) {
            HtmlPage.row(
                    out,
                    "",
                    clock.shown(step.at()),
                    ScriptTime.offset(step.at()),
                    String.join(", ", step.decided().alarms()));
        }
        HtmlPage.foot(out);
    }

    private static void expectations(Markup out, Replays.Result result) {
        out.element("h3", "Expectations");
        if (result.expectations().isEmpty()) {
            out.element("p", "The script has none.");
            return;
        }
        HtmlPage.head(out, "line", "rule", "expected", "result", "found");
        for (Expectations.Result one : result.expectations()) {
            String word = one.outcome().name().toLowerCase(Locale.ROOT);
            HtmlPage.row(out, word, "" + one.line(), one.rule(), one.expected(), word, one.detail());
        }
        HtmlPage.foot(out);
    }

    /** The data of the plots in evenly spaced rows, for readers who cannot see the plots. */
    private static void table(Markup out, ReplayRun run, ScriptTime clock) {
        Script script = run.script();
        List<String> columns = new ArrayList<>(List.of("time"));
        script.targets().forEach(target -> columns.add(target.id() + ", % of answers"));
        columns.add("failed, %");
        columns.add("failed without any change, %");
        List<String> origins = script.targets().stream()
                .filter(target -> target.part() == Script.Part.ORIGIN)
                .map(Script.Target::id)
                .toList();
        origins.forEach(origin -> columns.add("load of " + origin + ", %"));
        out.open("details").element("summary", "Data of the plots as a table, averages over regions");
        HtmlPage.head(out, columns.toArray(String[]::new));
        int stride = Math.max(1, (run.steps().size() + TABLE_ROWS - 1) / TABLE_ROWS);
        for (int i = 0; i < run.steps().size(); i += stride) {
            ReplayRun.Step step = run.steps().get(i);
            List<String> cells = new ArrayList<>(List.of(clock.shown(step.at())));
            SortedMap<String, SortedMap<String, Double>> shares = RecordChange.shares(step);
            for (Script.Target target : script.targets()) {
                double mean = 0;
                for (var region : script.regions().entrySet()) {
                    mean += region.getValue()
                            * shares.getOrDefault(region.getKey(), new TreeMap<>())
                                    .getOrDefault(target.id(), 0.0);
                }
                cells.add(twoDecimals(mean));
            }
            cells.add(twoDecimals(100 * step.error()));
            cells.add(twoDecimals(100 * step.idle()));
            for (String origin : origins) {
                cells.add(twoDecimals(100 * step.loads().getOrDefault(origin, 0.0)));
            }
            HtmlPage.row(out, "", cells.toArray(String[]::new));
        }
        HtmlPage.foot(out);
        out.close().line();
    }

    private static String twoDecimals(double number) {
        return String.format(Locale.ROOT, "%.2f", number);
    }
}

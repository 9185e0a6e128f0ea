package dev.trimtab.sim.render;

import dev.trimtab.sim.trial.TrialReport;
import dev.trimtab.text.Counts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The report of a trial as a self-contained HTML page. */
public final class TrialPage {
    private TrialPage() {}

    public static String of(TrialReport report) {
        return HtmlPage.of("Trial report", out -> {
            out.element("h1", "Trial of " + Counts.of(report.names().size(), "name"));
            out.element("p", TrialText.summary(report), "class", "lead");
            out.element("p", TrialText.period(report) + ". Nothing was written. Times are UTC.");
            course(out, report);
            moves(out, "Moves that automation would have made", report.moves());
            if (!report.intervened().isEmpty()) {
                moves(out, "Moves during an operator's intervention (not in the sums)", report.intervened());
            }
            pages(out, report.pages());
            names(out, report.names());
            out.element("h2", "What this report does not know").open("ul");
            report.unknown().forEach(sentence -> out.element("li", sentence));
            out.close().line();
        });
    }

    private static void course(Markup out, TrialReport report) {
        List<PlotLine> series = List.of(
                line(report, "as DNS answered", TrialReport.Sum::onFailing),
                line(report, "with automation", TrialReport.Sum::onFailingPlanned));
        out.element("h2", "Users on failing CDNs").open("figure").open("figcaption");
        out.element("span", "minutes of all users, summed");
        for (int i = 0; i < series.size(); i++) {
            out.open("span", "class", "key")
                    .element("i", "", "class", "k" + i)
                    .text(series.get(i).label())
                    .close();
        }
        out.close();
        List<Plot.Marker> markers = report.moves().stream()
                .map(move -> new Plot.Marker(
                        seconds(report, move.at()),
                        "",
                        TrialText.at(move.at()) + " " + move.name() + ", " + TrialText.what(move)))
                .toList();
        new Plot(
                        "course",
                        "Users on failing CDNs",
                        "Minutes of all users on failing CDNs, summed over the trial: "
                                + TrialText.minutes(series.get(0).highest()) + " as DNS answered, "
                                + TrialText.minutes(series.get(1).highest()) + " with automation.",
                        new ScriptTime(report.from(), Duration.between(report.from(), report.to())),
                        " min",
                        1,
                        series,
                        markers)
                .draw(out);
        out.close().line();
    }

    private static PlotLine line(TrialReport report, String label, ToDoubleFunction<TrialReport.Sum> value) {
        return new PlotLine(
                label,
                report.course().stream()
                        .map(sum -> new PlotLine.Point(seconds(report, sum.at()), value.applyAsDouble(sum)))
                        .toList(),
                false);
    }

    private static double seconds(TrialReport report, Instant at) {
        return Duration.between(report.from(), at).toMillis() / 1000.0;
    }

    private static void moves(Markup out, String title, List<TrialReport.Move> moves) {
        out.element("h2", title + ": " + moves.size());
        if (moves.isEmpty()) {
            return;
        }
        HtmlPage.head(out, "time", "name", "what", "what probes saw", "what DNS answered", "users", "during");
        moves.forEach(move -> HtmlPage.row(
                out,
                "",
                TrialText.at(move.at()),
                move.name(),
                TrialText.what(move),
                move.why(),
                move.answers().isEmpty() ? "unknown" : move.answers() + " (resolvers)",
                TrialText.users(move),
                move.during()));
        HtmlPage.foot(out);
    }

    private static void pages(Markup out, List<TrialReport.Page> pages) {
        out.element("h2", "Pages that receivers would have got: " + pages.size());
        if (pages.isEmpty()) {
            return;
        }
        HtmlPage.head(out, "time", "end", "severity", "alert", "names", "text");
        pages.forEach(page -> HtmlPage.row(
                out,
                "",
                TrialText.at(page.at()),
                TrialText.ended(page),
                page.severity(),
                page.alert(),
                "" + page.names().size(),
                page.sentence()));
        HtmlPage.foot(out);
    }

    private static void names(Markup out, List<TrialReport.Name> names) {
        HtmlPage.head(out.element("h2", "Names"), "name", "watched", "on failing CDNs", "with automation");
        names.forEach(name -> HtmlPage.row(
                out,
                "",
                name.name(),
                TrialReport.time(name.watched()),
                TrialText.minutes(name.onFailing()),
                TrialText.minutes(name.onFailingPlanned())));
        HtmlPage.foot(out);
    }
}

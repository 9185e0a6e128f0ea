package dev.trimtab.console.page;

import dev.trimtab.console.api.Answer;
import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Request;

/** The runs of drills and real failovers, how to start a drill, and what was practised when. */
public record DrillsPage(Answer<Answers.DrillRuns> runs, Answer<Answers.DrillCoverage> coverage) implements Page {
    private static final int ITEMS_MAX = 10;

    public static DrillsPage read(Visit visit) {
        return new DrillsPage(
                visit.api().read(part(visit, "drill-runs", "cursor"), Answers.DrillRuns.class),
                visit.api().read(part(visit, "drill-coverage", "coverage"), Answers.DrillCoverage.class));
    }

    private static Request part(Visit visit, String list, String cursor) {
        return Request.get(list)
                .with("limit", ITEMS_MAX)
                .with("name", visit.input().text("name"))
                .with("cursor", visit.input().text(cursor));
    }
}

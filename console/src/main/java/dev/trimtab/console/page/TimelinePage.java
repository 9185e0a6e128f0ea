package dev.trimtab.console.page;

import dev.trimtab.console.api.Answer;
import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Request;
import java.util.List;
import java.util.Map;

/** Verdicts, writes and what people did. The filters are in the address, so every view is a permalink. */
public record TimelinePage(Answer<Answers.Timeline> timeline) implements Page {
    /** Values and labels of the filter. */
    public static final List<Map.Entry<String, String>> KINDS = List.of(
            Map.entry("", "Everything"),
            Map.entry("verdict", "Verdicts"),
            Map.entry("write", "Writes"),
            Map.entry("person", "People"));

    private static final int ITEMS_MAX = 50;

    public static TimelinePage read(Visit visit) {
        Request request = Request.get("timeline").with("limit", ITEMS_MAX);
        for (String filter : List.of("kind", "name", "cdn", "before")) {
            request = request.with(filter, visit.input().text(filter));
        }
        return new TimelinePage(visit.api().read(request, Answers.Timeline.class));
    }
}

package dev.trimtab.console.page;

import dev.trimtab.console.api.Answer;
import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Request;
import dev.trimtab.console.api.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A text for the next shift: the problems, what is in force, and what has happened. */
public record HandoverPage(String text) implements Page {
    private static final Duration SHIFT = Duration.ofHours(8);
    private static final int EVENTS_MAX = 200;

    public static HandoverPage read(Visit visit) {
        InForcePage inForce = InForcePage.read(visit);
        Answer<Answers.Timeline> timeline =
                visit.api().read(Request.get("timeline").with("limit", EVENTS_MAX), Answers.Timeline.class);
        List<String> lines = new ArrayList<>();
        lines.add("Handover of " + visit.session().name() + " at " + Words.time(visit.now(), Instant.EPOCH));
        lines.addAll(List.of("", "NOW"));
        visit.overview().refusal().ifPresent(refusal -> lines.add("Unknown: " + visit.say(refusal.sentence())));
        visit.known().ifPresent(overview -> {
            overview.activeProblems()
                    .forEach(problem -> lines.add("- " + problem.severity() + ": " + visit.say(problem.what())));
            if (overview.activeProblems().isEmpty()) {
                lines.add(visit.say(overview.sentence()));
            }
        });
        lines.addAll(List.of("", "IN FORCE"));
        inForce.refusal().ifPresent(refusal -> lines.add("Incomplete: " + visit.say(refusal.sentence())));
        inForce.active()
                .forEach(it -> lines.add("- " + Words.intervention(it) + ", by " + it.actor() + " until "
                        + visit.time(it.until()) + ": " + visit.say(it.reason())));
        if (inForce.refusal().isEmpty() && inForce.active().isEmpty()) {
            lines.add("No drain, pin or freeze.");
        }
        lines.addAll(List.of("", "THE LAST " + SHIFT.toHours() + " HOURS, NEWEST FIRST"));
        timeline.refusal().ifPresent(refusal -> lines.add("Unknown: " + visit.say(refusal.sentence())));
        timeline.value().ifPresent(known -> lines.addAll(events(known, visit)));
        return new HandoverPage(String.join("\n", lines));
    }

    private static List<String> events(Answers.Timeline timeline, Visit visit) {
        List<String> lines = new ArrayList<>();
        timeline.items().stream()
                .filter(item -> item.at().isAfter(visit.now().minus(SHIFT)))
                .forEach(item -> lines.add("- " + visit.time(item.at()) + " " + visit.say(item.sentence())));
        if (lines.size() == EVENTS_MAX) {
            lines.add("The timeline has the older events.");
        }
        lines.add(visit.say(timeline.sentence()));
        return lines;
    }
}

package dev.trimtab.console.page;

import dev.trimtab.console.action.Action;
import dev.trimtab.console.api.Answers;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What surrounds every page. */
public record Frame(Visit visit, Page page) {
    /** Addresses and labels. */
    public static final List<Map.Entry<String, String>> TABS = List.of(
            Map.entry("./", "Now"),
            Map.entry("in-force", "In force"),
            Map.entry("timeline", "Timeline"),
            Map.entry("drills", "Drills"),
            Map.entry("vantages", "Agents"));

    /** {@code ok}, {@code degraded}, {@code alarm} or {@code unknown}. */
    public String level() {
        return visit.known().map(Answers.Overview::level).orElse("unknown");
    }

    /** The most urgent problem, or that there is none. */
    public String headline() {
        return visit.say(visit.known()
                .map(overview -> overview.activeProblems().stream()
                        .findFirst()
                        .map(Answers.ActiveProblem::what)
                        .orElse(overview.sentence()))
                .orElse("The state of the installation is unknown"));
    }

    /** The round that the overview shows. With thousands of names, it is some seconds old. */
    public Instant asOf() {
        return visit.known().map(Answers.Overview::asOf).orElse(visit.now());
    }

    /** Why the data is old although the controller answers. */
    public Optional<String> old() {
        return visit.known()
                .filter(Answers.Overview::stale)
                .map(overview -> "Old data: the control loop has not run since " + visit.time(overview.asOf()) + ".");
    }

    /** The change that has led to this page. */
    public Optional<String> done() {
        return Arrays.stream(Action.values())
                .filter(action -> visit.mark(action).equals(visit.input().text("done")))
                .findFirst()
                .map(Action::done);
    }
}

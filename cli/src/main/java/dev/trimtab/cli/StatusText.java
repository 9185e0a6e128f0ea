package dev.trimtab.cli;

import static dev.trimtab.cli.Output.percent;
import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.text.Counts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Prints an overview: the most urgent problem, the other problems, all targets and all agents. */
final class StatusText {
    /** Begins the part of an advice that stands below its command: an alternative, or the next step. */
    private static final Pattern AFTER_COMMAND = Pattern.compile("^, (?=or )|[,;] (?=then )");

    private static final String ALSO = "  also: ";

    private StatusText() {}

    /** @param server the URL at which the reader reaches the controller */
    static void print(JsonNode overview, String server, Output output) {
        String level = text(overview.path("level")).toUpperCase(Locale.ROOT) + "  ";
        JsonNode problems = overview.path("activeProblems");
        if (problems.isEmpty()) {
            // Without problems, or from a controller of an older version.
            output.paragraph(level, text(overview.path("sentence")));
            overview.path("problems").forEach(problem -> {
                if (!problem.equals(overview.path("sentence"))) {
                    output.paragraph(ALSO, problem.asText());
                }
            });
        }
        String label = level;
        Set<String> linked = new HashSet<>();
        for (JsonNode problem : problems) {
            problem(label, problem, output);
            String runbook = problem.path("runbook").asText();
            if (!runbook.isEmpty() && linked.add(runbook)) {
                output.paragraph(" ".repeat(label.length()), "Runbook: " + server + runbook);
            }
            label = ALSO;
        }
        notReady(overview, output);
        overview.path("probeFlaws")
                .forEach(flaw -> output.paragraph(
                        "", "Probe " + text(flaw.path("probe")) + " cannot work: it " + text(flaw.path("sentence"))));
        long all = overview.path("namesInAll").asLong();
        if (all > overview.path("names").size()) {
            output.line("");
            output.paragraph("", all + " names are too many for a table. To see one: trimtab names NAME");
        } else {
            names(overview.path("names"), output);
        }
        output.line("");
        output.table(vantages(overview.path("vantages")));
    }

    /** Whether a name is released, so that its plan says nothing about the users. */
    static boolean released(JsonNode name) {
        return StreamSupport.stream(name.path("interventions").spliterator(), false)
                .anyMatch(ResumeCommand::isRelease);
    }

    /** Prints every target of each name, with its shares. */
    static void names(Iterable<JsonNode> names, Output output) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("REGION", "CDN", "HEALTH", "STANDING", "SET", "WANTED", "HELD", "CAUSE"));
        names.forEach(name -> {
            rows.add(List.of(text(name.path("name"))));
            boolean released = released(name);
            name.path("regions")
                    .forEach(region -> region.path("targets")
                            .forEach(target -> rows.add(List.of(
                                    "  " + text(region.path("region")),
                                    text(target.path("cdn")),
                                    text(target.path("state")),
                                    released
                                            ? "released"
                                            : text(target.path("standing").path("state")),
                                    percent(target.path("configuredBp")),
                                    released ? "-" : percent(target.path("wantedBp")),
                                    percent(target.path("heldBp")),
                                    text(target.path("cause"))))));
        });
        output.table(rows);
        NameArgument.bothForms(StreamSupport.stream(names.spliterator(), false).map(name -> text(name.path("name"))))
                .forEach(output::line);
    }

    /** What is wrong, what Trimtab does about it, and on a line of its own the command that helps. */
    private static void problem(String label, JsonNode problem, Output output) {
        String text = Stream.of("what", "action", "waitsFor")
                .map(part -> problem.path(part).asText())
                .filter(part -> !part.isEmpty())
                .map(part -> part + ".")
                .collect(Collectors.joining(" "));
        output.paragraph(label, text);
        String indent = " ".repeat(label.length());
        String command = problem.path("command").asText();
        String help = problem.path("help").asText();
        if (!command.isEmpty()) {
            String condition = help.substring(Math.min(help.length(), command.length()));
            Matcher later = AFTER_COMMAND.matcher(condition);
            boolean more = later.find();
            output.command(
                    indent, "What helps" + (more ? condition.substring(0, later.start()) : condition) + ":", command);
            if (more) {
                output.paragraph(indent, condition.substring(later.end()) + ".");
            }
        } else if (!help.isEmpty()) {
            output.paragraph(indent, "What helps: " + help + ".");
        }
    }

    /** Without the failures that a problem describes already. */
    private static void notReady(JsonNode overview, Output output) {
        List<JsonNode> targets = StreamSupport.stream(overview.path("notReady").spliterator(), false)
                .filter(one -> StreamSupport.stream(
                                overview.path("activeProblems").spliterator(), false)
                        .noneMatch(problem -> describes(problem, one)))
                .toList();
        if (!targets.isEmpty()) {
            output.line("Not ready to take users:");
            targets.forEach(one -> {
                String sentence = text(one.path("sentence"));
                String first = text(one.path("names").path(0));
                long more = one.path("namesInAll").asLong() - 1;
                boolean named = sentence.contains(NamesOrAll.withoutDot(first));
                output.paragraph("  ", sentence + (named ? "" : " (" + first + Counts.andMore(more) + ")"));
            });
        }
    }

    private static boolean describes(JsonNode problem, JsonNode target) {
        return Set.of("fails", "unknown").contains(text(target.path("kind")))
                && contains(problem.path("cdns"), target.path("cdn"))
                && contains(problem.path("names"), target.path("names").path(0));
    }

    private static boolean contains(JsonNode list, JsonNode one) {
        return StreamSupport.stream(list.spliterator(), false).anyMatch(one::equals);
    }

    private static List<List<String>> vantages(JsonNode vantages) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("VANTAGE", "REGION", "NETWORK", "REPORTS", "BELIEVED", "CLOCK", "DISAGREES"));
        vantages.forEach(vantage -> {
            String counts = text(vantage.path("network"));
            String declared = text(vantage.path("declaredNetwork"));
            JsonNode ahead = vantage.path("clockAheadMs");
            JsonNode share = vantage.path("disagreement");
            rows.add(List.of(
                    text(vantage.path("vantage")),
                    text(vantage.path("region")),
                    declared.equals("-") || declared.equals(counts) ? counts : counts + ", declares " + declared,
                    vantage.path("fresh").asBoolean() ? "fresh" : "none",
                    vantage.path("muted").isObject()
                            ? "no: " + text(vantage.path("muted").path("why"))
                            : "yes",
                    ahead.isNumber() ? String.format(Locale.ROOT, "%+d ms", ahead.asLong()) : "-",
                    share.isNumber() ? String.format(Locale.ROOT, "%.1f%%", share.asDouble() * 100) : "-"));
        });
        return rows;
    }
}

package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.config.AmountParser;
import dev.trimtab.sim.render.ResultJson;
import dev.trimtab.sim.render.TrialPage;
import dev.trimtab.sim.render.TrialText;
import dev.trimtab.sim.trial.TrialReport;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reports what automation would have done with the names in mode {@code observe}. */
@Command(
        name = "trial-report",
        description =
                "List what Trimtab would have done with names in mode observe: each move and each page, beside what"
                        + " probes saw and DNS answered, and what users would have gained or lost.",
        footer = {"", "Exit 3: no name is in mode observe.", "Example: trimtab trial-report --since 14d"})
final class TrialReportCommand extends OfflineCommand {
    /** Format of the report. */
    enum Format {
        text,
        json,
        html
    }

    @Mixin
    ServerOptions server = new ServerOptions();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "How far back: such as 24h or 14d (default ${DEFAULT-VALUE}; the history is kept for 30d, at most 1000 entries for each name).")
    String since = "14d";

    @Option(
            names = "--name",
            split = ",",
            paramLabel = "NAME",
            converter = NameArgument.class,
            description = "Only this name (repeatable; default: all in mode observe).")
    List<String> names = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            description = "${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Format format = Format.text;

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        Duration back = AmountParser.duration(since)
                .filter(it -> !it.isZero())
                .orElseThrow(
                        () -> new CliFailure(ExitCode.USAGE, "--since: not a duration such as 24h or 14d: " + since));
        TreeMap<String, List<TrialReport.Entry>> history = new TreeMap<>();
        try (Client client = new Client(server)) {
            asked(client).forEach(name -> history.put(name, entries(client.call(Operation.DECISIONS.request(name)))));
        }
        if (history.isEmpty()) {
            throw new CliFailure(
                    ExitCode.NOT_FOUND, "no name is in mode observe; --name shows the trial of one that was");
        }
        Instant now = Instant.now();
        TrialReport report = TrialReport.of(history, now.minus(back), now);
        out.print(
                switch (format) {
                    case text -> TrialText.of(report);
                    case json -> ResultJson.of(report);
                    case html -> TrialPage.of(report);
                });
        out.flush();
        return ExitCode.OK;
    }

    private List<String> asked(Client client) {
        if (!names.isEmpty()) {
            return names;
        }
        List<String> observed = new ArrayList<>();
        client.call(Operation.NAMES.request()).path("items").forEach(name -> {
            if (name.path("automation").asText().equals("observe")) {
                observed.add(name.path("name").asText());
            }
        });
        return observed;
    }

    /** The oldest first. */
    private static List<TrialReport.Entry> entries(JsonNode answer) {
        List<TrialReport.Entry> entries = new ArrayList<>();
        answer.path("items").forEach(item -> {
            TreeMap<String, String> facts = new TreeMap<>();
            item.path("facts")
                    .properties()
                    .forEach(fact -> facts.put(fact.getKey(), fact.getValue().asText()));
            entries.add(new TrialReport.Entry(
                    Instant.parse(item.path("at").asText()),
                    item.path("type").asText(),
                    item.path("sentence").asText(),
                    facts));
        });
        return entries.reversed();
    }
}

package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "watch",
        description = "Follow a drill run until it has ended.",
        footer = {"", "Example: trimtab drill watch ID"})
final class DrillWatchCommand extends ApiCommand {
    @Parameters(paramLabel = "ID")
    String id = "";

    /** How many entries of the timeline are printed already. */
    private int shown;

    @Override
    ExitCode run(Client client, Output output) {
        JsonNode run = Waiting.follow(
                client,
                Operation.STREAM.request().with("type", "drill.*"),
                "; the drill continues",
                event -> event.isMissingNode() || event.at("/facts/id").asText().equals(id)
                        ? ended(client, output)
                        : Optional.empty());
        if (!output.printed(run)) {
            output.line(DrillText.line(run));
            DrillText.results(run, output);
        }
        return DrillText.exit(run);
    }

    /** Prints what is new in the run, and returns the run if it has ended. */
    private Optional<JsonNode> ended(Client client, Output output) {
        JsonNode run = client.call(Operation.DRILL_RUN.request(id));
        JsonNode timeline = run.path("timeline");
        for (int i = shown; i < timeline.size() && format.format == OutputOptions.Format.TABLE; i++) {
            DrillText.entry(timeline.get(i), output);
        }
        shown = timeline.size();
        return run.has("verdict") ? Optional.of(run) : Optional.empty();
    }
}

package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "timeline",
        description = "List verdicts, DNS writes and what people did, the newest first.",
        footer = {"", "Example: trimtab timeline --kind person"})
final class TimelineCommand extends ApiCommand {
    @Option(names = "--kind", paramLabel = "KIND", description = "Only verdict, write, person or other.")
    String kind = "";

    @Option(names = "--name", paramLabel = "NAME", converter = NameArgument.class, description = "Only this name.")
    String name = "";

    @Option(names = "--cdn", paramLabel = "CDN", description = "Only items that mention this CDN.")
    String cdn = "";

    @Option(names = "--before", paramLabel = "ID|TIME", description = "Begin with this item, or at this time.")
    String before = "";

    @Option(names = "--limit", paramLabel = "N", description = "At most so many items; 50 by default.")
    String limit = "";

    @Override
    ExitCode run(Client client, Output output) {
        client.preferLeader();
        JsonNode timeline = client.call(Operation.TIMELINE
                .request()
                .with("kind", kind)
                .with("name", name)
                .with("cdn", cdn)
                .with("before", before)
                .with("limit", limit));
        if (output.printed(timeline)) {
            return ExitCode.OK;
        }
        output.summary(timeline.path("sentence").asText());
        for (JsonNode item : timeline.path("items")) {
            output.row(
                    "%s  %-7s  "
                            .formatted(text(item.path("at")).replaceFirst("\\.\\d+Z", "Z"), text(item.path("kind"))),
                    (item.has("name") ? NamesOrAll.withoutDot(text(item.path("name"))) + ": " : "")
                            + text(item.path("sentence")));
        }
        if (timeline.has("next")) {
            message("for older items, add --before " + text(timeline.path("next")));
        } else if (timeline.path("items").isEmpty()) {
            message("no item matches");
        }
        return ExitCode.OK;
    }
}

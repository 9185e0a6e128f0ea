package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "test",
        description = "Send a test notification to every receiver, and print their answers."
                + " It wakes the same people as an outage.",
        footer = {"", "Exit 1: a receiver did not accept it.", "", "Example: trimtab notify test --dry-run"})
final class NotifyTestCommand extends ChangeCommand {
    @Override
    ExitCode run(Client client, Output output) {
        JsonNode answer = client.call(Operation.TEST_NOTIFICATIONS.request(), JsonNodeFactory.instance.objectNode());
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("SERVICE", "RESULT", "ANSWER"));
        boolean accepted = true;
        for (JsonNode service : answer.path("services")) {
            boolean mine = dryRun || service.path("accepted").asBoolean();
            accepted &= mine;
            rows.add(List.of(
                    text(service.path("service")),
                    dryRun ? "not tried" : mine ? "accepted" : "FAILED",
                    text(service.path("answer"))));
        }
        if (!output.printed(answer)) {
            output.table(rows);
        }
        return accepted ? ExitCode.OK : ExitCode.ERROR;
    }
}

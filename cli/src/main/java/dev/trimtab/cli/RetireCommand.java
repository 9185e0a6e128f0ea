package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "retire",
        description = "Remove the listed records of a name that Trimtab manages from DNS.",
        footer = {
            "",
            "Example: trimtab retire old.example.com --confirm old.example.com \\",
            "           --record \"old.example.com. CNAME\""
        })
final class RetireCommand extends ChangeCommand {
    @Parameters(paramLabel = "NAME", converter = NameArgument.class)
    String name = "";

    @Option(
            names = "--confirm",
            required = true,
            paramLabel = "NAME",
            converter = NameArgument.class,
            description = "Repeat the name to confirm.")
    String confirm = "";

    @Option(
            names = "--record",
            paramLabel = "RECORD",
            description =
                    "Record to remove, such as 'www.example.com. CNAME' (repeatable). Without this option the existing records are listed.")
    List<String> records = new ArrayList<>();

    @Override
    ExitCode run(Client client, Output output) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("confirm", confirm);
        body.set("records", PlanText.strings(records));
        JsonNode answer = client.call(Operation.RETIRE.request(name), body);
        if (!output.printed(answer)) {
            String done = dryRun ? "would remove " : "removed ";
            answer.path("removed").forEach(record -> output.line(done + record.asText()));
        }
        return ExitCode.OK;
    }
}

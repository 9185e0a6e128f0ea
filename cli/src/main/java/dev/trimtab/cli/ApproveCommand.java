package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "approve",
        description =
                "Approve the pending plan of a name (automation mode recommend, or a return with manual failback).",
        footer = {"", "Example: trimtab approve www.example.com"})
final class ApproveCommand extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "NAME", converter = NameArgument.class)
    String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIGEST",
            description = "Digest of the plan. Without it the plan is shown, and approved only after confirmation"
                    + " at a terminal.")
    String digest = "";

    @Override
    ExitCode run(Client client, Output output) {
        if (digest.isEmpty()) {
            JsonNode seen = client.call(Operation.NAME.request(name));
            if (output.printed(seen.path("decision"))) {
                return ExitCode.OK;
            }
            JsonNode decision = seen.path("decision");
            if (!decision.path("disposition").asText().equals("await-approval")) {
                output.paragraph(
                        "",
                        "no plan waits for approval for " + text(seen.path("name")) + ": "
                                + text(decision.path("because")));
                return ExitCode.OK;
            }
            show(seen, output);
            digest = text(decision.path("planDigest"));
            // Not even --yes approves a plan that the user has not seen.
            if (!asks()) {
                output.command(
                        "", "nothing was changed; to approve the plan, run:", "trimtab approve " + name + " " + digest);
                return ExitCode.OK;
            }
            if (!agreed("Approve plan " + digest + "?")) {
                return ExitCode.ERROR;
            }
        }
        JsonNode approved = client.call(
                Operation.APPROVE.request(name),
                JsonNodeFactory.instance.objectNode().put("digest", digest));
        if (!output.printed(approved)) {
            output.line("plan " + digest + " of " + text(approved.path("name"))
                    + (dryRun ? " can be approved" : " is approved"));
        }
        return ExitCode.OK;
    }

    private static void show(JsonNode seen, Output output) {
        output.paragraph(
                "",
                "plan " + text(seen.path("decision").path("planDigest")) + " waits for approval: "
                        + text(seen.path("decision").path("because")));
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("REGION", "FROM", "TO"));
        JsonNode before = seen.path("publication").path("plan").path("regions");
        seen.path("decision").path("plan").path("regions").forEach(region -> {
            String from = "-";
            for (JsonNode old : before) {
                if (old.path("region").equals(region.path("region"))) {
                    from = PlanText.shares(old.path("shares"));
                }
            }
            rows.add(List.of(text(region.path("region")), from, PlanText.shares(region.path("shares"))));
        });
        output.table(rows);
    }
}

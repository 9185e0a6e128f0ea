package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "release",
        description =
                "Stop every DNS change for these names, also of drains, pins and corrections, so that you manage their"
                        + " records yourself. Takes effect within 10 seconds and lasts until you run trimtab resume."
                        + " Only adopt and retire still write.",
        footer = {"", "Example: trimtab release www.example.com --reason \"moved by hand\""})
final class ReleaseCommand extends ChangeCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "NAME",
            converter = NameArgument.class,
            description = "The names to release.")
    List<String> names = new ArrayList<>();

    @Option(names = "--all", description = "Every name, also those that are configured later.")
    boolean all;

    @Option(
            names = "--weights",
            description =
                    "Set the configured weights first (default: the records stay as they are). Trimtab tries that for 5 seconds, so check them with explain.")
    boolean weights;

    @Option(
            names = "--restore",
            description = "Put back the records that the names had before Trimtab took them over. Needs the leader.")
    boolean restore;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the audit log.")
    String reason = "released by hand";

    @Override
    ExitCode run(Client client, Output output) {
        if (restore && weights) {
            throw new CliFailure(ExitCode.USAGE, "use either --restore or --weights");
        }
        ArrayNode answers = JsonNodeFactory.instance.arrayNode();
        List<String> wanted = NamesOrAll.of(names, all);
        if ((restore || weights) && !dryRun && !reviewed(client, all && restore ? adopted(client) : wanted)) {
            return ExitCode.ERROR;
        }
        if (all && restore) {
            // First, so that nothing is written any more while the records are put back name by name.
            answers.add(released(client, "*", "writes"));
            wanted = adopted(client);
        }
        Map<String, String> nameByFailure = new LinkedHashMap<>();
        for (String name : wanted) {
            try {
                answers.add(released(client, name, scope()));
            } catch (CliFailure refused) {
                if (!all || refused.exit() != ExitCode.CONFLICT) {
                    throw refused;
                }
                // The other names get their records back nevertheless, unless the reason does not depend on the name.
                if (nameByFailure.putIfAbsent(refused.getMessage(), name) != null) {
                    break;
                }
            }
        }
        if (!output.printed(answers)) {
            print(answers, output);
        }
        if (!nameByFailure.isEmpty()) {
            StringBuilder failures =
                    new StringBuilder("not all earlier records are back. Repeat the command after this:");
            nameByFailure.forEach((why, name) -> failures.append("\n  ")
                    .append(NamesOrAll.withoutDot(name))
                    .append(": ")
                    .append(why));
            throw new CliFailure(ExitCode.CONFLICT, failures.toString());
        }
        return ExitCode.OK;
    }

    /** Names who gets which share, its health and the TTL before records change. Asks at a terminal; scripts go on. */
    private boolean reviewed(Client client, List<String> wanted) {
        for (String name : wanted) {
            try {
                JsonNode plan = client.dryRun().call(Operation.START_FREEZE.request(), body(name, scope()));
                DestinationLines.of(plan).forEach(line -> message(Output.readable("warning: " + line)));
            } catch (CliFailure refused) {
                if (!all || refused.exit() != ExitCode.CONFLICT) {
                    throw refused;
                }
                // The request itself fails the same way, and its reason is printed then.
            }
        }
        return agreed("Change these records now?");
    }

    private String scope() {
        return restore ? "restore" : weights ? "weights" : "writes";
    }

    private void print(ArrayNode answers, Output output) {
        String last = "";
        for (JsonNode answer : answers) {
            if (dryRun) {
                if (!restore) {
                    PlanText.print(answer, output);
                }
                DestinationLines.of(answer).forEach(line -> output.paragraph("", line));
                records("would be put back at ", answer, output);
            } else {
                records("put back at ", answer, output);
                String name = NamesOrAll.shown(answer);
                if (!name.equals(last)) {
                    String which = name.equals(NamesOrAll.EVERY_NAME) ? "--all" : name;
                    output.line(name + " released  (undo: trimtab resume " + which
                            + (restore ? " && trimtab adopt " + which : "") + ")");
                }
                last = name;
            }
        }
    }

    private JsonNode released(Client client, String name, String scope) {
        return client.call(Operation.START_FREEZE.request(), body(name, scope));
    }

    private ObjectNode body(String name, String scope) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("scope", scope)
                .put("reason", reason);
    }

    /** The names that have, or may have, stored records from before Trimtab. */
    private static List<String> adopted(Client client) {
        List<String> adopted = new ArrayList<>();
        for (JsonNode each : client.call(Operation.NAMES.request()).path("items")) {
            String name = each.path("name").asText();
            JsonNode replaced = client.call(Operation.NAME.request(name)).path("replaced");
            // Without the field, they are unknown or damaged: the controller then says why it puts none back.
            if (replaced.isMissingNode() || !replaced.isEmpty()) {
                adopted.add(name);
            }
        }
        return adopted;
    }

    private static void records(String done, JsonNode answer, Output output) {
        answer.path("restored").forEach(one -> {
            output.line(done + Output.text(one.path("provider")) + ":");
            RecordLines.of(one.path("records").asText()).forEach(record -> output.line("  " + record));
        });
    }

    /** Says where users are after a change: share, health and TTL. Failing targets come first. */
    private static final class DestinationLines {
        /** More lines would scroll away. */
        private static final int LINES_MAX = 20;

        private DestinationLines() {}

        static List<String> of(JsonNode plan) {
            JsonNode all = plan.path("destinations");
            if (all.isMissingNode()) {
                return List.of(
                        "this controller is too old to say where users go and how the targets are; see trimtab status");
            }
            List<String> failing = new ArrayList<>();
            List<String> others = new ArrayList<>();
            all.forEach(to -> (to.path("fails").asBoolean() ? failing : others)
                    .add(text(to.path("name")) + ": " + text(to.path("sentence"))));
            List<String> lines = new ArrayList<>(failing);
            lines.addAll(others);
            if (lines.size() > LINES_MAX) {
                String more = "and " + (lines.size() - LINES_MAX) + " more targets";
                lines = new ArrayList<>(lines.subList(0, LINES_MAX));
                lines.add(more);
            }
            return lines;
        }
    }
}

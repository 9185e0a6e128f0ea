package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "weights",
        description =
                "Show the configured weights of a name, or change them in the configuration. Changing requires the"
                        + " role config-admin, and a configuration that is managed through the API.",
        footer = {
            "",
            "Exit 5: the configuration is a file; the message names the lines to change.",
            "",
            "Example: trimtab weights www.example.com edge-a=70 edge-b=30"
        })
final class WeightsCommand extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "NAME", converter = NameArgument.class)
    String name = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "CDN=WEIGHT",
            description = "New weights. Omitted CDNs keep theirs.")
    Map<String, Integer> weights = new TreeMap<>();

    @Option(names = "--region", paramLabel = "REGION", description = "Only this region (default: all).")
    String region = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the audit log.")
    String reason = "changed by command";

    @Override
    ExitCode run(Client client, Output output) {
        if (weights.isEmpty()) {
            JsonNode shown = client.call(Operation.WEIGHTS.request(name));
            if (!output.printed(shown)) {
                show(shown, output);
            }
            return ExitCode.OK;
        }
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("reason", reason);
        ObjectNode numbers = body.putObject("weights");
        weights.forEach(numbers::put);
        if (!region.isEmpty()) {
            body.put("region", region);
        }
        JsonNode changed = client.call(Operation.CHANGE_WEIGHTS.request(name), body);
        if (!output.printed(changed)) {
            ObjectNode plan = JsonNodeFactory.instance.objectNode();
            plan.putArray("names").add(changed.path("change"));
            PlanText.print(plan, output);
            output.line(
                    dryRun
                            ? "nothing was changed"
                            : "revision " + text(changed.path("revision"))
                                    + " has these weights; all controllers load it within seconds");
        }
        changed.path("warnings")
                .forEach(warning -> message("warning: " + text(warning).replaceFirst("^warning: ", "")));
        return ExitCode.OK;
    }

    private static void show(JsonNode shown, Output output) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("REGION", "CDN", "WEIGHT", "SET", "PUBLISHED"));
        shown.path("regions")
                .forEach(region -> region.path("weights")
                        .fields()
                        .forEachRemaining(weight -> rows.add(List.of(
                                text(region.path("region")),
                                weight.getKey(),
                                text(weight.getValue()),
                                share(region.path("configured"), weight.getKey()),
                                share(region.path("published"), weight.getKey())))));
        output.table(rows);
    }

    /** A CDN without a share is not in the list of shares. */
    private static String share(JsonNode shares, String cdn) {
        return shares.isObject()
                ? Output.percent(
                        JsonNodeFactory.instance.numberNode(shares.path(cdn).asInt()))
                : "-";
    }
}

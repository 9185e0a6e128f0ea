package dev.trimtab.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "drain",
        description = "Move all users off a CDN for a limited time. The configuration is not changed.",
        footer = {
            "",
            "Exit 6, also with --dry-run: a safety rule refuses the drain, and no users move. For example, "
                    + "live-edge refuses to leave a region without a working edge.",
            "Example: trimtab drain edge-a --ttl 2h --reason \"maintenance at the CDN\""
        })
final class DrainCommand extends InterventionCommand {
    @Parameters(paramLabel = "CDN")
    String cdn = "";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            converter = NameArgument.class,
            description = "Only this name (repeatable; default: all).")
    List<String> names = new ArrayList<>();

    @Option(names = "--region", paramLabel = "REGION", description = "Only this region (repeatable; default: all).")
    List<String> regions = new ArrayList<>();

    @Option(
            names = "--last-resort",
            description = "Send users to the drained CDN again if the last other edge becomes UNHEALTHY after the drain"
                    + " began and probes show that the drained CDN works.")
    boolean lastResort;

    @Option(
            names = "--emergency",
            description =
                    "For use while the store is unavailable: the answering controller keeps the drain on its disk and applies it at once.")
    boolean emergency;

    @Mixin
    RuleOptions rules = new RuleOptions();

    @Override
    Operation start() {
        return Operation.START_DRAIN;
    }

    @Override
    boolean needsConfirmation() {
        return names.isEmpty() || !rules.overridden.isEmpty();
    }

    @Override
    boolean asks() {
        return super.asks() && !emergency;
    }

    @Override
    ObjectNode body() {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("cdn", cdn);
        body.set("names", PlanText.strings(names.isEmpty() ? List.of("*") : names));
        body.set("regions", PlanText.strings(regions.isEmpty() ? List.of("*") : regions));
        body.set("overrideRules", PlanText.strings(rules.overridden));
        // Omitted unless requested, because older controllers do not know these fields.
        if (lastResort) {
            body.put("lastResort", true);
        }
        if (emergency) {
            body.put("emergency", true);
        }
        return body;
    }
}

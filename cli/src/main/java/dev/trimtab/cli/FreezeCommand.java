package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "freeze",
        description =
                "Stop automatic DNS changes, including failover, for a limited time, and show which changes this prevents"
                        + " right now. Drains and pins still work.",
        footer = {"", "Example: trimtab freeze www.example.com --ttl 1h --reason \"release 42\""})
final class FreezeCommand extends InterventionCommand {
    /** What the freeze stops. */
    enum Scope {
        EVERYTHING,
        RETURNS,
        DRILLS
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "NAME",
            converter = NameArgument.class,
            description = "Only this name (default: all).")
    String name = "*";

    @Option(
            names = "--scope",
            paramLabel = "SCOPE",
            description = {
                "everything (default): no automatic change.",
                "returns: failovers continue; returns, new weights and overload relief stop.",
                "drills: no drill starts, and a running drill ends."
            })
    Scope scope = Scope.EVERYTHING;

    @Override
    Operation start() {
        return Operation.START_FREEZE;
    }

    @Override
    ObjectNode body() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("scope", scope.name().toLowerCase(Locale.ROOT));
    }

    @Override
    void show(JsonNode plan, Output output) {
        if (scope != Scope.DRILLS) {
            PlanText.printHeldBack(plan, output);
        }
    }
}

package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Option;

/**
 * A command that changes something through the API. With {@code --dry-run}, its client sends every change as a dry run.
 * Before a change that needs a second look, the command calls {@link #agreed}.
 */
abstract class ChangeCommand extends ApiCommand {
    @Option(names = "--dry-run", description = "Show what would happen. Changes nothing.")
    boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation at a terminal.")
    boolean yes;

    @Override
    final Client prepared(Client client) {
        return dryRun ? client.dryRun() : client;
    }

    /** Whether {@link #agreed} asks the user. */
    boolean asks() {
        return !dryRun && !yes && interactive();
    }

    /** Asks at a terminal, where every answer except yes means no. Scripts, dry runs and {@code --yes} go on. */
    final boolean agreed(String question) {
        if (!asks()) {
            return true;
        }
        message(question + " [y/N]");
        try {
            String answer = terminal().orElseThrow().readLine();
            if (answer != null && List.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT))) {
                return true;
            }
        } catch (IOException gone) {
            throw new CliFailure(ExitCode.INTERRUPTED, "cannot read from the terminal: " + gone.getMessage());
        }
        message("nothing was changed");
        return false;
    }

    /** Before a change that sends users to a failing target: warns, and asks at a terminal. */
    final boolean mayEndanger(List<JsonNode> plans) {
        List<JsonNode> dangerous =
                plans.stream().filter(ChangeCommand::endangersUsers).toList();
        dangerous.forEach(this::warn);
        return dangerous.isEmpty() || agreed("Send users to a failing target?");
    }

    /** Prints what speaks against a change, such as users who are sent to a failing target. */
    final void warn(JsonNode plan) {
        plan.path("warnings")
                .forEach(warning -> message(Output.readable(
                        "warning: " + Output.text(warning.path("name")) + ": " + Output.text(warning.path("text")))));
    }

    /** Whether a change sends users to a target that fails now. */
    static boolean endangersUsers(JsonNode plan) {
        return StreamSupport.stream(plan.path("warnings").spliterator(), false)
                .anyMatch(warning -> warning.path("code").asText().equals("failing-target"));
    }
}

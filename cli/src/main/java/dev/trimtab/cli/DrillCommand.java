package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.spec.DrillTemplate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Practises failovers. */
@Command(
        name = "drill",
        description = "Practise a failover with real traffic or in a simulation.",
        subcommands = {
            DrillStartCommand.class,
            DrillCommand.ListRuns.class,
            DrillCoverageCommand.class,
            DrillWatchCommand.class,
            DrillCommand.Approve.class,
            DrillCommand.Pause.class,
            DrillCommand.Resume.class,
            DrillCommand.Abort.class,
            DrillCommand.CheckIn.class,
            DrillReportCommand.class,
            DrillFindingCommand.class
        },
        footer = {"", "Example: trimtab drill list"})
final class DrillCommand extends CommandGroup {
    @Command(
            name = "list",
            description = "List drill runs, newest first.",
            footer = {"", "Example: trimtab drill list"})
    static final class ListRuns extends ApiCommand {
        @Override
        ExitCode run(Client client, Output output) {
            JsonNode runs = client.call(Operation.DRILL_RUNS.request());
            if (!output.printed(runs)) {
                runs.path("items").forEach(run -> output.line(DrillText.line(run)));
                if (runs.path("items").isEmpty()) {
                    message("no drill has run yet");
                }
            }
            return ExitCode.OK;
        }
    }

    /** A command for one run, which prints the run afterwards. */
    abstract static class OfRun extends ChangeCommand {
        @Parameters(paramLabel = "ID")
        String id = "";

        final ObjectNode body = JsonNodeFactory.instance.objectNode();

        /** Returns the run after the command. */
        final JsonNode send(Operation operation, Client client, Output output) {
            JsonNode run = client.call(operation.request(id), body);
            if (!output.printed(run)) {
                DrillText.state(run, output);
            }
            return run;
        }
    }

    @Command(
            name = "approve",
            description =
                    "Approve a drill that another person has requested. It starts with the last approval, unless its shares have changed by then.",
            footer = {"", "Example: trimtab drill approve ID --plan 0123456789abcdef"})
    static final class Approve extends OfRun {
        @Option(
                names = "--plan",
                required = true,
                paramLabel = "DIGEST",
                description = "The plan, as trimtab drill report shows it.")
        String plan = "";

        @Override
        ExitCode run(Client client, Output output) {
            body.put("plan", plan.strip());
            send(Operation.APPROVE_DRILL, client, output);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "pause",
            description = "Keep the users of a drill where they are.",
            footer = {"", "Example: trimtab drill pause ID --ttl 5m"})
    static final class Pause extends OfRun {
        @Option(
                names = "--ttl",
                paramLabel = "TIME",
                description =
                        "The drill ends after this time, unless it is resumed (default ${DEFAULT-VALUE}, at most 1h). It ends earlier if it could no longer finish within --max.")
        String ttl = DrillTemplate.Times.PAUSE_MINUTES + "m";

        @Override
        ExitCode run(Client client, Output output) {
            body.put("ttl", ttl);
            send(Operation.PAUSE_DRILL, client, output);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "resume",
            description = "Continue a paused drill.",
            footer = {"", "Example: trimtab drill resume ID"})
    static final class Resume extends OfRun {
        @Override
        ExitCode run(Client client, Output output) {
            send(Operation.RESUME_DRILL, client, output);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "check-in",
            description = "End an access drill: try its drain with your token, without changing DNS.",
            footer = {"", "Example: trimtab drill check-in ID"})
    static final class CheckIn extends OfRun {
        @Override
        ExitCode run(Client client, Output output) {
            return DrillText.exit(send(Operation.CHECK_IN_DRILL, client, output));
        }
    }

    @Command(
            name = "abort",
            description = "End a drill and return its users. Has no further effect when repeated.",
            footer = {"", "Example: trimtab drill abort ID"})
    static final class Abort extends OfRun {
        @Override
        ExitCode run(Client client, Output output) {
            send(Operation.ABORT_DRILL, client, output);
            return ExitCode.OK;
        }
    }
}

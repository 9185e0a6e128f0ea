package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Mixin;

/** A command that calls a controller's API. {@link ChangeCommand} adds {@code --dry-run}. */
abstract class ApiCommand extends Subcommand implements Callable<Integer> {
    static final String SEND_ANYWAY = "Send users to a failing target?";

    @Mixin
    ServerOptions server = new ServerOptions();

    @Mixin
    OutputOptions format = new OutputOptions();

    @Override
    public Integer call() {
        try (Client client = new Client(server)) {
            return run(prepared(client), Output.of(format, command)).code();
        }
    }

    /** The client that {@link #run} gets. */
    Client prepared(Client client) {
        return client;
    }

    abstract ExitCode run(Client client, Output output);

    /** Begins a wait that ends after this time at the latest. */
    Waiting waiting(Duration limit) {
        return new Waiting(limit, this::message);
    }

    /** Whether the command runs at a terminal and prints tables. */
    boolean interactive() {
        return terminal().isPresent() && format.format == OutputOptions.Format.TABLE;
    }

    /** Prints what speaks against a change, such as users who are sent to a failing target. */
    void warn(JsonNode plan) {
        plan.path("warnings")
                .forEach(warning -> message(Output.readable(
                        "warning: " + Output.text(warning.path("name")) + ": " + Output.text(warning.path("text")))));
    }

    /** Whether a change sends users to a target that fails now. */
    static boolean endangersUsers(JsonNode plan) {
        return StreamSupport.stream(plan.path("warnings").spliterator(), false)
                .anyMatch(warning -> warning.path("code").asText().equals("failing-target"));
    }

    /**
     * Before a change that sends users to a failing target: warns, and asks at a terminal. Scripts go on.
     *
     * @param consent tells whether the user wants no questions
     */
    boolean mayEndanger(List<JsonNode> plans, Consent consent) {
        List<JsonNode> dangerous =
                plans.stream().filter(ApiCommand::endangersUsers).toList();
        dangerous.forEach(this::warn);
        return dangerous.isEmpty() || consent.yes || !interactive() || confirmed(SEND_ANYWAY);
    }

    /** Asks the user for confirmation. Every answer except yes means no. */
    boolean confirmed(String question) {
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

    private Optional<BufferedReader> terminal() {
        return ((TrimtabCli) command.root().userObject()).terminal;
    }

    void message(String text) {
        command.commandLine().getErr().println(text);
        command.commandLine().getErr().flush();
    }
}

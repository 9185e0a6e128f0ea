package dev.trimtab.cli;

import java.io.BufferedReader;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** A command that calls a controller's API. {@link ChangeCommand} adds dry run and confirmation. */
abstract class ApiCommand extends Subcommand implements Callable<Integer> {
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

    final Optional<BufferedReader> terminal() {
        return ((TrimtabCli) command.root().userObject()).terminal;
    }

    void message(String text) {
        command.commandLine().getErr().println(text);
        command.commandLine().getErr().flush();
    }
}

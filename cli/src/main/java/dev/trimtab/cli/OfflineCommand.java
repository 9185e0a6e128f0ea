package dev.trimtab.cli;

import java.io.PrintWriter;
import java.util.concurrent.Callable;

/** A command that reads files and needs no controller. */
abstract class OfflineCommand extends Subcommand implements Callable<Integer> {

    @Override
    public Integer call() {
        return run(command.commandLine().getOut(), command.commandLine().getErr())
                .code();
    }

    /** Whether the user has named a controller. These commands do not try the default address. */
    final boolean serverNamed() {
        return !System.getenv().getOrDefault("TRIMTAB_SERVER", "").isBlank()
                || command.commandLine().getParseResult().hasMatchedOption("--server");
    }

    /**
     * @param out for results
     * @param err for messages, warnings and problems
     */
    abstract ExitCode run(PrintWriter out, PrintWriter err);
}

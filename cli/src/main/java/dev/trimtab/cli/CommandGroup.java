package dev.trimtab.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ParameterException;

/** A command that only has subcommands. */
public abstract class CommandGroup extends Subcommand implements Runnable {

    @Override
    public void run() {
        List<String> names = new ArrayList<>(command.subcommands().keySet());
        String last = names.removeLast();
        throw new ParameterException(
                command.commandLine(),
                "missing subcommand: " + (names.isEmpty() ? "" : String.join(", ", names) + " or ") + last);
    }
}

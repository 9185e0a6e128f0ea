package dev.trimtab.cli;

import picocli.CommandLine.Command;

/** Sets up vantages. */
@Command(
        name = "vantage",
        description = "Set up a vantage: create a token at a controller, then let the agent's machine join with it.",
        subcommands = {VantageTokenCommand.class, VantageEnrolCommand.class},
        footer = {"", "Example: trimtab vantage token fra --network AS64501"})
final class VantageCommand extends CommandGroup {}

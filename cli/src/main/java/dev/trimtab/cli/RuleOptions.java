package dev.trimtab.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Options of interventions that move users. */
final class RuleOptions {
    @Option(names = "--override-rule", paramLabel = "RULE", description = "Override this safety rule (repeatable).")
    List<String> overridden = new ArrayList<>();
}

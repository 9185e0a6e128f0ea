package dev.trimtab.cli;

import static dev.trimtab.arch.GeneratedFile.checkPage;
import static dev.trimtab.arch.GeneratedFile.row;

import dev.trimtab.sim.replay.Library;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the reference pages of the commands, their exit codes, and the incidents that they replay. */
class CommandPagesTest {
    /** An option with the same description in this many commands is described once. */
    private static final int SHARED_FROM = 4;

    private static final String CONNECTION = "`--server`, `--ca-file`, `--token-file`";
    private static final String OUTPUT = "`--output`, `--no-headers`";
    private static final String CHANGE = "connection, format, `--dry-run`, `--yes`";

    private static final Pattern SOURCE = Pattern.compile("https://[^\\s,\"]+");

    @Test
    void the_page_of_the_commands_is_up_to_date() throws IOException {
        List<CommandSpec> commands =
                below(TrimtabCli.described("").getCommandSpec()).toList();
        List<String> shared = commands.stream()
                .flatMap(CommandPagesTest::options)
                .collect(Collectors.groupingBy(CommandPagesTest::item, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .filter(uses -> uses.getValue() >= SHARED_FROM)
                .map(Map.Entry::getKey)
                .toList();
        checkPage(
                "cli.md",
                """
                # Commands

                `trimtab` queries and controls a running controller, or works on files. `trimtab COMMAND --help` prints the same texts
                as this page, and an example. Scripts can rely on the [exit codes](exit-codes.md).

                - Results go to standard output. Messages and warnings go to standard error.
                - In a terminal, long rows wrap. In a file or a pipe, each row is one line. `NO_COLOR` turns colours off.
                - The token is always read from a file. You cannot pass the token itself.
                - If a controller may have received a change, the command does not send it to another one.
                - At a terminal, a command asks before it drains all names, overrides a rule, or sends users to a failing CDN. Any
                  answer but yes changes nothing (exit 1). Scripts are never asked.

                [Agents](../agents.md) describes the command `trimtab-agent`.

                ## Shared options

                Each command below names those that it has. "Connection" means %s. "Format" means %s.
                "Change" means %s.

                """.formatted(CONNECTION, OUTPUT, CHANGE)
                        + String.join("", shared)
                        + commands.stream()
                                .map(command -> section(command, shared))
                                .collect(Collectors.joining()));
    }

    @Test
    void the_page_of_the_exit_codes_is_up_to_date() throws IOException {
        checkPage("exit-codes.md", """
                # Exit codes

                `trimtab` ends with one of these codes, and `trimtab exit-codes` prints them. Some [commands](cli.md) say more exactly
                when they use a code.

                | code | meaning |
                | --- | --- |
                %s
                A controller or an agent ends with 0 after SIGTERM, with 2 for invalid variables or arguments, and with 1 after another
                failure. SIGTERM in the first moments of a start gives 143.
                """.formatted(ExitCode.table()
                .lines()
                .map(line -> row(line.strip().split(" +", 2)))
                .collect(Collectors.joining())));
    }

    @Test
    void the_page_of_the_incidents_is_up_to_date() throws IOException {
        checkPage("incidents.md", """
                # Incidents

                `trimtab replay ID` plays an incident through the real decision code; [replays](../drills.md#replays) shows how. A script
                says what users and probes meet, minute by minute, and what Trimtab must do. Each expectation names the
                [principle](../../core/src/test/principles.md) that it tests. Scripts without a source are made up.

                The reaction `move` means that moving users is right. With `stay`, every move is false. With `mixed`, it depends on the
                region or the host. `flaps` means that the fault comes and goes.

                Each line of a script has a grade for its numbers: *fact* (published), *derived* (follows from published facts),
                *estimate* (plausible, and fits the facts) or *invented*. Users per region, demand, weights, capacities and hit ratios
                are invented in every script. How users follow a changed answer is always an estimate.
                [The scripts](../../sim/src/main/resources/dev/trimtab/sim/incidents) say which number comes from which source.

                | id | reaction | what happens | lines by grade | sources |
                | --- | --- | --- | --- | --- |
                %s
                ## Policies for comparison

                `nothing` never moves users. `oracle` knows the script. `naive` removes a target after three failed probes, and restores
                its whole share after three successful ones; a majority of the agents decides for each region.

                ## Write your own script

                Copy a script of the library, and run `trimtab replay FILE`. The command lists all errors with their lines. A script has
                at most 1 MiB of UTF-8.

                - Without `world.follow`, users follow changes as in the library. Without `world.demand`, the demand is 1.
                - An origin's capacity is the smaller of its `cap` and `world.origin_cap`.
                - Without `hit`, a CDN sends every request to the origin, and a `static` target sends none.
                - `region: "*"` means each region separately. A line about `dns_api` applies whatever target or region it names.
                - An inject between two rounds takes effect before the second one.
                - Bounds are written as `<=5` or `10 .. 60`.
                """.formatted(Library.list().stream()
                .map(entry -> row(
                        "`" + entry.id() + "`",
                        entry.right() + (entry.course().equals("flaps") ? ", flaps" : ""),
                        entry.sentence(),
                        entry.grades(),
                        sources(Library.script(entry.id()).orElseThrow())))
                .collect(Collectors.joining())));
    }

    /** The commands that do something, without those that only group others. */
    private static Stream<CommandSpec> below(CommandSpec group) {
        return group.subcommands().values().stream()
                .map(line -> line.getCommandSpec())
                .filter(command -> !command.usageMessage().hidden() && !command.helpCommand())
                .flatMap(command -> command.subcommands().isEmpty() ? Stream.of(command) : below(command));
    }

    private static Stream<OptionSpec> options(CommandSpec command) {
        return command.options().stream().filter(option -> !option.hidden() && !option.usageHelp());
    }

    private static String section(CommandSpec command, List<String> shared) {
        String usage = Stream.concat(
                        command.positionalParameters().stream(),
                        options(command).filter(ArgSpec::required))
                .map(argument -> argument.required() ? written(argument) : "[" + written(argument) + "]")
                .collect(Collectors.joining(" ", command.qualifiedName() + " ", ""));
        String own = Stream.concat(command.positionalParameters().stream(), options(command))
                .filter(argument -> argument.description().length > 0)
                .map(CommandPagesTest::item)
                .filter(item -> !shared.contains(item))
                .collect(Collectors.joining());
        String others = options(command)
                .filter(option -> shared.contains(item(option)))
                .map(option -> "`" + option.longestName() + "`")
                .collect(Collectors.joining(", "))
                .replace(CONNECTION, "connection")
                .replace(OUTPUT, "format")
                .replace(CHANGE, "change");
        // The examples stay in the help, except for those that the usage line does not show.
        String[] footer = String.join("\n", command.usageMessage().footer()).split("Example: ", 2);
        return Stream.of(
                        "## " + command.qualifiedName().substring("trimtab ".length()),
                        "`" + usage.strip() + "`",
                        String.join("\n\n", command.usageMessage().description()),
                        own + (others.isEmpty() ? "" : "- Shared: " + others),
                        footer[0].strip().replace("\n", "\n\n"),
                        footer[1].startsWith("trimtab ") ? "" : "```text\n" + footer[1] + "\n```")
                .filter(part -> !part.isBlank())
                .map(part -> "\n" + part.strip() + "\n")
                .collect(Collectors.joining());
    }

    private static String item(ArgSpec argument) {
        String letter = argument instanceof OptionSpec option && option.names().length > 1
                ? "`" + option.shortestName() + "`, "
                : "";
        return "- " + letter + "`" + written(argument) + "`: " + String.join(" ", argument.description()) + "\n";
    }

    private static String written(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? option.longestName() + (option.arity().max() > 0 ? " " + option.paramLabel() : "")
                : argument.paramLabel() + (argument.isMultiValue() ? "…" : "");
    }

    private static String sources(String script) {
        return SOURCE.matcher(script)
                .results()
                .map(found -> URI.create(found.group()))
                .distinct()
                .map(source -> "[" + source.getHost().replaceFirst("^www\\.", "") + "](" + source + ")")
                .collect(Collectors.joining(", "));
    }
}

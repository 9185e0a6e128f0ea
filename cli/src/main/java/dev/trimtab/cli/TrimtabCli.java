package dev.trimtab.cli;

import dev.trimtab.cli.pki.PkiCommand;
import dev.trimtab.dns.AbsoluteNames;
import dev.trimtab.environment.NearestWord;
import dev.trimtab.environment.Variable;
import java.io.BufferedReader;
import java.io.Console;
import java.io.File;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command {@code trimtab}. */
@Command(
        name = "trimtab",
        description = "Inspect and operate Trimtab, which steers DNS names between CDNs.",
        mixinStandardHelpOptions = true,
        versionProvider = TrimtabCli.Version.class,
        footer = "Exit codes: trimtab help exit-codes")
public final class TrimtabCli implements Runnable {
    /**
     * Every command by its name, in the order of the help. Only the called one is described to picocli: describing all of
     * them takes longer than a request to a controller.
     */
    static final Map<String, Class<?>> COMMANDS = commands();

    @Spec
    CommandSpec spec = CommandSpec.create();

    /** Input of the user at the terminal; empty without a terminal. */
    final Optional<BufferedReader> terminal;

    private TrimtabCli(Optional<BufferedReader> terminal) {
        this.terminal = terminal;
    }

    private static Map<String, Class<?>> commands() {
        Map<String, Class<?>> all = new LinkedHashMap<>();
        all.put("status", StatusCommand.class);
        all.put("console", ConsoleCommand.class);
        all.put("status-page", StatusPageCommand.class);
        all.put("selftest", SelfTestCommand.class);
        all.put("health", HealthCommand.class);
        all.put("explain", ExplainCommand.class);
        all.put("names", NamesCommand.class);
        all.put("drain", DrainCommand.class);
        all.put("undrain", EndCommand.Undrain.class);
        all.put("pin", PinCommand.class);
        all.put("unpin", EndCommand.Unpin.class);
        all.put("weights", WeightsCommand.class);
        all.put("freeze", FreezeCommand.class);
        all.put("unfreeze", EndCommand.Unfreeze.class);
        all.put("extend", ExtendCommand.class);
        all.put("release", ReleaseCommand.class);
        all.put("resume", ResumeCommand.class);
        all.put("approve", ApproveCommand.class);
        all.put("drill", DrillCommand.class);
        all.put("events", EventsCommand.class);
        all.put("timeline", TimelineCommand.class);
        all.put("record", RecordCommand.class);
        all.put("trial-report", TrialReportCommand.class);
        all.put("notify", NotifyCommand.class);
        all.put("adopt", AdoptCommand.class);
        all.put("retire", RetireCommand.class);
        all.put("zone", ZoneCommand.class);
        all.put("backup", BackupCommand.class);
        all.put("restore", RestoreCommand.class);
        all.put("audit", AuditCommand.class);
        all.put("assess", AssessCommand.class);
        all.put("try", TryCommand.class);
        all.put("init", InitCommand.class);
        all.put("validate", ValidateCommand.class);
        all.put("config", ConfigCommand.class);
        all.put("provider", ProviderCommand.class);
        all.put("whatif", WhatIfCommand.class);
        all.put("replay", ReplayCommand.class);
        all.put("backtest", BacktestCommand.class);
        all.put("pki", PkiCommand.class);
        all.put("emergency-account", EmergencyAccountCommand.class);
        all.put("vantage", VantageCommand.class);
        all.put("completion", CompletionCommand.class);
        all.put("complete", CompleteCommand.class);
        all.put("manual", ManualCommand.class);
        all.put("version", VersionCommand.class);
        all.put("exit-codes", ExitCodesCommand.class);
        all.put("help", HelpCommand.class);
        return Collections.unmodifiableMap(all);
    }

    /** The command line with one command, or with all if there is none of that name. */
    static CommandLine described(String first) {
        return line(new TrimtabCli(Optional.empty()), first);
    }

    private static CommandLine line(TrimtabCli root, String first) {
        CommandLine line = new CommandLine(root);
        if (COMMANDS.containsKey(first) && !first.equals("help")) {
            line.addSubcommand(first, COMMANDS.get(first));
        } else {
            COMMANDS.forEach(line::addSubcommand);
        }
        return line.setCaseInsensitiveEnumValuesAllowed(true);
    }

    public static void main(String[] args) {
        AbsoluteNames.install();
        Variable.warnings(System.getenv()).forEach(System.err::println);
        int code = run(
                terminal(),
                new PrintWriter(System.out, true, characters(System.out)),
                new PrintWriter(System.err, true, characters(System.err)),
                args);
        System.exit(code);
    }

    /** Files and pipes get UTF-8. Terminals of Windows often expect other characters, which Java knows. */
    private static Charset characters(PrintStream stream) {
        return File.separatorChar == '\\' && terminal().isPresent() ? stream.charset() : StandardCharsets.UTF_8;
    }

    private static Optional<BufferedReader> terminal() {
        return Optional.ofNullable(System.console())
                .filter(TrimtabCli::isTerminal)
                .map(console -> new BufferedReader(console.reader()));
    }

    /** Since JDK 22 System.console() also returns a console without a terminal; earlier versions do not. */
    private static boolean isTerminal(Console console) {
        try {
            return (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (NoSuchMethodException before) {
            return true;
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("cannot call Console.isTerminal", impossible);
        }
    }

    /** Runs a command line, for {@link #main} and for tests. */
    static int run(Optional<BufferedReader> terminal, PrintWriter out, PrintWriter err, String... args) {
        boolean colour =
                Optional.ofNullable(System.getenv("NO_COLOR")).orElse("").isEmpty();
        String[] words = switch (String.join(" ", args)) {
            case "help exit-codes" -> new String[] {"exit-codes"};
            // As a command, it does not describe all the others first.
            case "--version", "-V" -> new String[] {"version"};
            default -> args;
        };
        CommandLine line = line(new TrimtabCli(terminal), words.length == 0 ? "" : words[0])
                .setOut(out)
                .setErr(err)
                .setColorScheme(CommandLine.Help.defaultColorScheme(
                        colour ? CommandLine.Help.Ansi.AUTO : CommandLine.Help.Ansi.OFF))
                .setExecutionStrategy(TrimtabCli::execute)
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    if (failure instanceof CliFailure sentence) {
                        command.getErr().println("trimtab: " + sentence.getMessage());
                        return sentence.exit().code();
                    }
                    throw failure;
                });
        CommandLine.IParameterExceptionHandler usual = line.getParameterExceptionHandler();
        return line.setParameterExceptionHandler(
                        (wrong, all) -> usual.handleParseException(withNearestCommand(wrong), all))
                .execute(words);
    }

    /** Picocli compares pairs of letters, so it does not find {@code start} for {@code strat}. */
    private static ParameterException withNearestCommand(ParameterException wrong) {
        if (!(wrong instanceof UnmatchedArgumentException unknown)
                || unknown.getUnmatched().isEmpty()
                || unknown.isUnknownOption()) {
            return wrong;
        }
        Optional<String> nearest = NearestWord.of(
                unknown.getUnmatched().getFirst(),
                wrong.getCommandLine().getSubcommands().keySet());
        return new UnmatchedArgumentException(wrong.getCommandLine(), wrong.getMessage()) {
            @Override
            public List<String> getSuggestions() {
                return nearest.map(List::of).orElseGet(unknown::getSuggestions);
            }
        };
    }

    /** With {@code --help}, picocli would ignore a misspelt command and show the help of the one before it. */
    private static int execute(ParseResult parsed) {
        for (CommandLine command : parsed.asCommandLineList()) {
            List<String> unknown = command.getParseResult().unmatched();
            if (!unknown.isEmpty()) {
                throw new UnmatchedArgumentException(command, unknown);
            }
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing command");
    }

    /** The version from the jar's manifest; a build without one is a development build. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"trimtab " + text()};
        }

        static String text() {
            String version = TrimtabCli.class.getPackage().getImplementationVersion();
            return version == null ? "(development build)" : version;
        }
    }

    @Command(
            name = "version",
            description = "Print the version.",
            footer = {"", "Example: trimtab version"})
    static final class VersionCommand implements Runnable {
        @Spec
        CommandSpec spec = CommandSpec.create();

        @Override
        public void run() {
            spec.commandLine().getOut().println(new Version().getVersion()[0]);
        }
    }

    @Command(
            name = "exit-codes",
            description = "List the exit codes (also: trimtab help exit-codes).",
            footer = {"", "Example: trimtab exit-codes"})
    static final class ExitCodesCommand implements Runnable {
        @Spec
        CommandSpec spec = CommandSpec.create();

        @Override
        public void run() {
            spec.commandLine().getOut().println(ExitCode.table());
        }
    }

    /** Commands for the public status page. */
    @Command(
            name = "status-page",
            description = "Publish the public status page outside of the controllers.",
            subcommands = StatusPagePushCommand.class,
            footer = {"", "Example: trimtab status-page push /var/www/status"})
    static final class StatusPageCommand extends CommandGroup {}

    /** Commands for notifications. */
    @Command(
            name = "notify",
            description = "Try the notifications.",
            subcommands = NotifyTestCommand.class,
            footer = {"", "Example: trimtab notify test"})
    static final class NotifyCommand extends CommandGroup {}

    /** Commands for DNS providers, which need no controller. */
    @Command(
            name = "provider",
            description = "Check DNS providers. Needs no controller.",
            subcommands = ProviderCheckCommand.class,
            footer = {"", "Example: trimtab provider check www.example.com --config trimtab.yaml"})
    static final class ProviderCommand extends CommandGroup {}

    /** Sets up agents. */
    @Command(
            name = "vantage",
            description =
                    "Set up a vantage: create a token at a controller, then let the agent's machine join with it.",
            subcommands = {VantageTokenCommand.class, VantageEnrolCommand.class},
            footer = {"", "Example: trimtab vantage token fra --network AS64501"})
    static final class VantageCommand extends CommandGroup {}
}

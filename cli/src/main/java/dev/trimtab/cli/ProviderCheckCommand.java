package dev.trimtab.cli;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.trimtab.cli.preflight.Preflight;
import dev.trimtab.config.AmountParser;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.ProblemText;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.dns.query.ZoneSurveyor;
import dev.trimtab.http.ClientVertx;
import dev.trimtab.provider.Adapters;
import dev.trimtab.provider.ProviderTypes;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.check.PreflightFinding;
import dev.trimtab.provider.check.PreflightFinding.Grade;
import dev.trimtab.provider.check.RehearsalReport;
import dev.trimtab.sim.render.JsonOutput;
import io.vertx.core.Vertx;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a provider as far as possible before the first write. */
@Command(
        name = "check",
        description =
                "Check a DNS provider, its zone and its names before the first write, and explain how to fix problems.",
        footer = {
            "",
            "Exit 0: no problem, possibly warnings. 1: a problem. 7: no problem found, but some checks were not possible.",
            "-o json lists providers with provider, type, zone and checks. A check has check, name, grade (good, warning, unknown, problem), found and mend. --rehearse adds scratch, passed, left (remaining records) and seconds for each step.",
            "Example: trimtab provider check www.example.com --config trimtab.yaml"
        })
final class ProviderCheckCommand extends OfflineCommand {
    /** Names checked per provider. Further names can be checked individually. */
    private static final int NAMES_MAX = 20;

    @Parameters(
            paramLabel = "NAME",
            converter = NameArgument.class,
            description = "A provider of the configuration (its first " + NAMES_MAX
                    + " names), or a steered name to check at all its providers.")
    String subject = "";

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration (default: trimtab.yaml in this folder, otherwise TRIMTAB_CONFIG).")
    Path file = defaultFile(Path.of("trimtab.yaml"), System.getenv());

    @Option(
            names = "--write",
            description =
                    "Also write a TXT record, _trimtab-canary.ZONE, and check whether the zone's servers return it. Then"
                            + " create the records of a steered name at trimtab-test.ZONE, and remove them.")
    boolean write;

    @Option(
            names = "--goal",
            paramLabel = "TIME",
            description = "Target time for moving all users off a failed CDN (default ${DEFAULT-VALUE}).")
    String goal = "2m";

    @Mixin
    ResolverOptions resolvers = new ResolverOptions();

    @Mixin
    RehearsalOptions rehearsal = new RehearsalOptions();

    @Mixin
    OutputOptions options = new OutputOptions();

    /** Other commands suggest this one without {@code --config}, so on a server it must work in any folder. */
    static Path defaultFile(Path local, Map<String, String> variables) {
        String installed = variables.getOrDefault("TRIMTAB_CONFIG", "");
        return Files.exists(local) || installed.isBlank() ? local : Path.of(installed);
    }

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        Duration within = AmountParser.duration(goal)
                .orElseThrow(() -> new CliFailure(ExitCode.USAGE, "--goal is not a duration such as 90s"));
        ConfigResult.Good configured = PolicyFromConfiguration.reading(file, err);
        Map<ProviderSpec, List<NameSpec>> subjects = subjects(configured.spec(), err);
        if (rehearsal.report != null && !rehearsal.rehearse) {
            throw new CliFailure(ExitCode.USAGE, "--report needs --rehearse");
        }
        if (rehearsal.requested()) {
            return rehearsed(configured.spec(), subjects, Output.of(options, command), err);
        }
        LinkedHashMap<ProviderSpec, List<PreflightFinding>> found = new LinkedHashMap<>();
        subjects.forEach((provider, names) -> found.put(
                provider,
                opened(
                        configured.spec(),
                        provider,
                        err,
                        (api, preflight) ->
                                preflight.of(names, write ? Preflight.Depth.WRITE : Preflight.Depth.READ, within))));
        Output output = Output.of(options, command);
        List<CheckedProvider> providers = new ArrayList<>();
        found.forEach(
                (provider, advice) -> providers.add(new CheckedProvider(provider, Optional.of(Findings.of(advice)))));
        if (!output.printed(json(providers))) {
            found.forEach((provider, advice) -> new PreflightText(output).print(provider, advice));
        }
        return exit(found.values().stream()
                .flatMap(List::stream)
                .map(PreflightFinding::grade)
                .toList());
    }

    private ExitCode rehearsed(Spec spec, Map<ProviderSpec, List<NameSpec>> subjects, Output output, PrintWriter err) {
        List<CheckedProvider> providers = new ArrayList<>();
        List<Grade> grades = new ArrayList<>();
        RehearsalFile results = new RehearsalFile(TrimtabCli.Version.text(), LocalDate.now(ZoneOffset.UTC));
        subjects.forEach((provider, names) -> {
            NameSpec name = names.stream()
                    .filter(NameSpec::steered)
                    .findFirst()
                    .orElseThrow(() -> new CliFailure(
                            ExitCode.USAGE, "provider " + provider.id() + " has no steered name to rehearse"));
            Optional<RehearsalReport> report = opened(
                    spec,
                    provider,
                    err,
                    (api, preflight) -> api.map(
                            there -> new RehearsalRun(rehearsal, spec, provider, output).at(there, preflight, name)));
            providers.add(new CheckedProvider(provider, report.map(Rehearsed::of)));
            report.ifPresentOrElse(
                    one -> {
                        one.steps().forEach(step -> grades.add(step.grade()));
                        results.add(provider, name, one);
                    },
                    () -> output.progress("provider " + provider.id() + ": nothing to rehearse, because the controllers"
                            + " themselves serve " + provider.zone()));
        });
        if (rehearsal.report != null) {
            results.write(rehearsal.report);
            err.println("The report is in " + rehearsal.report + ". " + RehearsalFile.CONTENTS + ", as an issue of the"
                    + " project, titled `rehearsal: TYPE`.");
        }
        output.printed(json(providers));
        return exit(grades);
    }

    /** Calls the provider's adapter, which is empty for the embedded server, and closes it. */
    private <T> T opened(
            Spec spec, ProviderSpec provider, PrintWriter err, BiFunction<Optional<DnsProvider>, Preflight, T> work) {
        Capabilities can = ProviderTypes.capabilities(provider)
                .orElseThrow(() -> notBuilt("type " + provider.type() + " of provider " + provider.id()));
        // Each provider gets a surveyor of its own, because cached DNS answers are specific to a provider's zone.
        ZoneSurveyor surveyor = new ZoneSurveyor(resolvers.addresses(), InstantSource.system());
        Vertx vertx = ClientVertx.open();
        Adapters adapters = new Adapters(
                Optional.of(vertx),
                System.getenv(),
                InstantSource.system(),
                (id, trouble) -> err.println("provider " + id + ": " + trouble));
        try {
            Optional<DnsProvider> adapter = adapters.open(AdapterDefinition.of(spec, provider));
            if (adapter.isEmpty() && !provider.type().equals("embedded")) {
                throw notBuilt("the type of credential of provider " + provider.id());
            }
            try {
                return work.apply(
                        adapter, new Preflight(spec, provider, can, adapter, surveyor, InstantSource.system()));
            } finally {
                adapter.ifPresent(DnsProvider::close);
            }
        } catch (IllegalArgumentException badSetting) {
            throw new CliFailure(ExitCode.USAGE, file + ": " + badSetting.getMessage());
        } finally {
            vertx.close().await();
        }
    }

    private static CliFailure notBuilt(String what) {
        return new CliFailure(ExitCode.USAGE, what + " is not supported yet");
    }

    /** What to check: one provider with its names, or one name at each of its providers. */
    private Map<ProviderSpec, List<NameSpec>> subjects(Spec spec, PrintWriter err) {
        LinkedHashMap<ProviderSpec, List<NameSpec>> subjects = new LinkedHashMap<>();
        spec.providers().values().stream()
                .filter(provider -> provider.id().value().equals(subject))
                .forEach(provider -> subjects.put(provider, names(spec, provider.id(), err)));
        if (subjects.isEmpty()) {
            spec.names().values().stream()
                    .filter(name -> name.name().withoutDot().equals(bare(subject)))
                    .forEach(name -> spec.providers().values().stream()
                            .filter(provider -> name.providers().contains(provider.id()))
                            .forEach(provider -> subjects.put(provider, List.of(name))));
        }
        if (subjects.isEmpty()) {
            throw new CliFailure(
                    ExitCode.NOT_FOUND,
                    file + " has no provider and no name " + ProblemText.quoted(subject) + "; its providers are "
                            + String.join(
                                    ", ",
                                    spec.providers().keySet().stream()
                                            .map(ProviderId::value)
                                            .toList()));
        }
        return subjects;
    }

    private static String bare(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }

    private static List<NameSpec> names(Spec spec, ProviderId provider, PrintWriter err) {
        List<NameSpec> names = spec.names().values().stream()
                .filter(name -> name.providers().contains(provider))
                .toList();
        if (names.size() > NAMES_MAX) {
            err.println("trimtab: the first " + NAMES_MAX + " of " + names.size() + " names of " + provider
                    + " are checked; to check another one, pass its name");
        }
        return names.stream().limit(NAMES_MAX).toList();
    }

    private static ExitCode exit(List<Grade> grades) {
        if (grades.contains(Grade.PROBLEM)) {
            return ExitCode.ERROR;
        }
        return grades.contains(Grade.UNKNOWN) ? ExitCode.UNREACHABLE : ExitCode.OK;
    }

    private static ArrayNode json(List<CheckedProvider> providers) {
        return new JsonOutput().mapper().valueToTree(providers);
    }

    /** One provider in the JSON output. It has no result if there was nothing to rehearse. */
    record CheckedProvider(
            @JsonProperty("provider") ProviderId provider,
            @JsonProperty("type") String type,
            @JsonProperty("zone") String zone,
            @JsonUnwrapped Optional<Record> result) {
        CheckedProvider(ProviderSpec provider, Optional<Record> result) {
            this(provider.id(), provider.type(), provider.zone(), result);
        }
    }

    record Findings(@JsonProperty("checks") List<Check> checks) {
        static Findings of(List<PreflightFinding> found) {
            return new Findings(found.stream().map(Check::of).toList());
        }
    }

    record Rehearsed(
            @JsonProperty("scratch") String scratch,
            @JsonProperty("passed") boolean passed,
            @JsonProperty("checks") List<Check> checks,
            @JsonProperty("left") List<String> left) {
        static Rehearsed of(RehearsalReport report) {
            return new Rehearsed(
                    report.scratch().withoutDot(),
                    report.passed(),
                    report.steps().stream()
                            .map(step -> Check.of(report.scratch(), step))
                            .toList(),
                    report.left());
        }
    }

    /** One check in the JSON output. Only the steps of a rehearsal have a duration. */
    record Check(
            @JsonProperty("check") Enum<?> check,
            @JsonProperty("name") Optional<String> name,
            @JsonProperty("grade") Grade grade,
            @JsonProperty("found") String found,
            @JsonProperty("mend") Optional<String> mend,

            @JsonProperty("seconds") @JsonInclude(NON_ABSENT)
            Optional<Double> seconds) {

        static Check of(PreflightFinding finding) {
            return new Check(
                    finding.check(),
                    finding.name().map(SteeredName::withoutDot),
                    finding.grade(),
                    finding.found(),
                    ifAny(finding.mend()),
                    Optional.empty());
        }

        static Check of(SteeredName scratch, RehearsalReport.Step step) {
            return new Check(
                    step.action(),
                    Optional.of(scratch.withoutDot()),
                    step.grade(),
                    step.found(),
                    ifAny(step.mend()),
                    Optional.of(step.took().toMillis() / 1000.0));
        }

        private static Optional<String> ifAny(String text) {
            return text.isEmpty() ? Optional.empty() : Optional.of(text);
        }
    }
}

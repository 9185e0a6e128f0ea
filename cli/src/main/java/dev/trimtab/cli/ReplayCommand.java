package dev.trimtab.cli;

import dev.trimtab.sim.engine.DecisionSnapshot;
import dev.trimtab.sim.engine.EnginePolicy;
import dev.trimtab.sim.engine.EngineSettings;
import dev.trimtab.sim.engine.RoleMapping;
import dev.trimtab.sim.render.DecisionText;
import dev.trimtab.sim.render.ReplayPage;
import dev.trimtab.sim.render.ReplayText;
import dev.trimtab.sim.render.ResultJson;
import dev.trimtab.sim.replay.Library;
import dev.trimtab.sim.replay.Policy;
import dev.trimtab.sim.replay.References;
import dev.trimtab.sim.replay.Replays;
import dev.trimtab.sim.replay.Script;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replays incident scripts with the product's engine or with a reference policy. Needs no controller. */
@Command(
        name = "replay",
        description =
                "Replay incidents. Exit 0: all expectations pass. 1: an expectation fails. 2: invalid file. FILE is a"
                        + " path or the id of a script of the library (--list).",
        footer = {
            "",
            "With --config, the script still decides where the vantages are and how often their agents probe. With --cast, your CDNs bring their kind, capacity, cache hit ratios and weights; the weights are scaled to the total of their roles. A safety rule about a CDN applies to its role. Standard error names rules that cannot be applied.",
            "A measured curve of resolvers replaces the estimate of the script, so slower resolvers can make expectations fail. Resolvers that had not followed at its end never follow.",
            "Example: trimtab replay cloudflare-2025-11-18"
        })
final class ReplayCommand extends OfflineCommand {
    /** Format of the results. */
    enum Format {
        text,
        json,
        html
    }

    /** The policies that can make the decisions. */
    enum PolicyName {
        engine,
        nothing,
        naive,
        oracle
    }

    @Parameters(paramLabel = "FILE", arity = "0..*")
    List<String> files = new ArrayList<>();

    @Option(
            names = "--list",
            description =
                    "List the scripts of the library: id, length, correct reaction (move, stay or mixed), course, grades of"
                            + " the numbers, description, and names for --variant.")
    boolean list;

    @Option(
            names = "--variant",
            paramLabel = "NAME",
            description = "Replay a variant: the same incident for another customer.")
    Optional<String> variant = Optional.empty();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "Use the safety rules of this configuration, and detection, failback, quorum and limits of its first name.")
    Optional<Path> config = Optional.empty();

    @Option(
            names = "--cast",
            split = ",",
            paramLabel = "ROLE=CDN",
            description = "Let CDNs of --config play roles of the script, such as A=cloudflare,O=origin.")
    List<String> roles = new ArrayList<>();

    @Option(
            names = "--explain",
            paramLabel = "TIME",
            description =
                    "Explain the DNS answers at a time: 11:48 (UTC), an offset such as 48m, or an ISO 8601 timestamp.")
    Optional<String> explain = Optional.empty();

    @Mixin
    CurveOptions curves = new CurveOptions();

    @Option(names = "--policy", description = "${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    PolicyName policy = PolicyName.engine;

    @Option(
            names = {"-o", "--output"},
            description = "${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Format format = Format.text;

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        if (list) {
            List<List<String>> rows = new ArrayList<>();
            Library.list()
                    .forEach(entry -> rows.add(List.of(
                            entry.id(),
                            entry.length(),
                            entry.right(),
                            entry.course(),
                            entry.grades(),
                            entry.sentence()
                                    + (entry.variants().isEmpty()
                                            ? ""
                                            : " Variants: " + String.join(", ", entry.variants()) + "."))));
            Output.of(new OutputOptions(), command).table(rows);
            return ExitCode.OK;
        }
        if (files.isEmpty()) {
            throw new CliFailure(ExitCode.USAGE, "missing argument: a script, or --list");
        }
        if (!roles.isEmpty() && config.isEmpty()) {
            throw new CliFailure(ExitCode.USAGE, "--cast needs --config, which describes your CDNs");
        }
        List<Script> read = ReplayScripts.read(files, variant, err);
        Optional<PolicyFromConfiguration> configured = config.map(file -> PolicyFromConfiguration.read(file, err));
        RoleMapping mapping = configured.map(it -> it.mapping(roles, read, err)).orElse(RoleMapping.NONE);
        EngineSettings settings = configured.map(it -> it.settings(mapping)).orElse(EngineSettings.DEFAULT);
        Optional<MeasuredCurve> curve = curves.curve(this, err);
        List<Script> scripts = read.stream()
                .map(mapping::script)
                .map(script -> curve.map(measured -> measured.in(script)).orElse(script))
                .toList();
        scripts.stream()
                .flatMap(script -> settings.unsupportedRules(script).stream())
                .distinct()
                .forEach(err::println);
        if (explain.isPresent()) {
            return explain(scripts, settings, explain.get(), out);
        }
        Policy.Maker maker = maker(settings);
        List<Replays.Result> results = new ArrayList<>();
        for (Script script : scripts) {
            results.add(Replays.run(script, variant, maker));
        }
        String printed = switch (format) {
            case text -> curve.map(measured -> measured.sentence() + "\n\n").orElse("") + ReplayText.of(results);
            case json -> ResultJson.of(results, curve.map(MeasuredCurve::sentence));
            case html -> page(scripts, results);
        };
        out.println(printed.stripTrailing());
        return results.stream().allMatch(Replays.Result::passed) ? ExitCode.OK : ExitCode.ERROR;
    }

    /** Explains the engine's decision at one time of one script. */
    private ExitCode explain(List<Script> scripts, EngineSettings settings, String time, PrintWriter out) {
        if (scripts.size() != 1 || policy != PolicyName.engine || format == Format.html) {
            throw new CliFailure(
                    ExitCode.USAGE, "--explain needs exactly one script, --policy engine, and -o text or json");
        }
        Script script = variant.map(scripts.get(0)::with).orElse(scripts.get(0));
        Duration offset = script.offset(time)
                .orElseThrow(() -> new CliFailure(
                        ExitCode.USAGE,
                        time + " is outside of " + script.id() + ", which runs from " + script.t0() + " for "
                                + script.length().toMinutes()
                                + " minutes; use 11:48, an offset such as 48m, or an ISO 8601 timestamp"));
        DecisionSnapshot moment = DecisionSnapshot.of(script, settings, offset);
        out.println(format == Format.json ? ResultJson.of(moment, variant) : DecisionText.of(moment));
        return ExitCode.OK;
    }

    private String page(List<Script> scripts, List<Replays.Result> results) {
        List<ReplayPage.Section> sections = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            Script script = scripts.get(i);
            String own = results.get(i).policy();
            sections.add(new ReplayPage.Section(
                    results.get(i),
                    List.of(References.NOTHING, References.NAIVE, References.ORACLE).stream()
                            .filter(reference -> !reference.word().equals(own))
                            .map(reference -> Replays.run(script, variant, reference))
                            .toList()));
        }
        return ReplayPage.of(sections);
    }

    private Policy.Maker maker(EngineSettings settings) {
        return switch (policy) {
            case engine -> EnginePolicy.under(settings);
            case nothing -> References.NOTHING;
            case naive -> References.NAIVE;
            case oracle -> References.ORACLE;
        };
    }
}

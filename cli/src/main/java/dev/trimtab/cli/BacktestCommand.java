package dev.trimtab.cli;

import dev.trimtab.sim.engine.EnginePolicy;
import dev.trimtab.sim.engine.EngineSettings;
import dev.trimtab.sim.engine.RoleMapping;
import dev.trimtab.sim.replay.Expectations;
import dev.trimtab.sim.replay.Library;
import dev.trimtab.sim.replay.Policy;
import dev.trimtab.sim.replay.References;
import dev.trimtab.sim.replay.Replays;
import dev.trimtab.sim.replay.Script;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Replays past incidents with a configuration and compares it with the defaults and with reference policies. */
@Command(
        name = "backtest",
        description = "Replay the incident library with a configuration: bad user-minutes, DNS writes and false moves.",
        footer = {
            "",
            "With --recorded, every name counts as automation: auto. Drains, pins, freezes and load are not "
                    + "replayed, and caches count as cold. A changed probe changes how results are judged, not what the "
                    + "agents saw.",
            "A move is false if at most one probe in a hundred failed at the old target in the last half hour, "
                    + "and fewer than half of the agents see a failure. Bad user-minutes are an estimate from the probes."
                    + " A minute of share is a minute with all users of a name. Held decisions are those that a safety"
                    + " rule or missing data prevented.",
            "Exit 0: it has run, whatever the result. 2: a file is invalid or damaged.",
            "Example: trimtab backtest --config trimtab.yaml"
        })
final class BacktestCommand extends OfflineCommand {
    /** Format of the results. */
    enum Format {
        table,
        json
    }

    @Option(names = "--config", paramLabel = "FILE", required = true, description = "The configuration to test.")
    Path config = Path.of("trimtab.yaml");

    @Option(names = "--candidate", paramLabel = "FILE", description = "A second configuration to compare with.")
    Optional<Path> candidate = Optional.empty();

    @Option(
            names = "--cast",
            split = ",",
            paramLabel = "ROLE=CDN",
            description = "Let your CDNs play roles of the scripts, such as A=cloudflare,O=origin.")
    List<String> roles = new ArrayList<>();

    @Option(
            names = "--against",
            split = ",",
            paramLabel = "ID",
            description = "Scripts of the library, or all (default: all except the month without an incident).")
    List<String> against = new ArrayList<>();

    @Option(
            names = "--recorded",
            arity = "1..*",
            paramLabel = "FILE",
            description = "Your own recordings (trimtab record) instead of the library.")
    List<Path> recorded = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            description = "${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Format format = Format.table;

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        if (!recorded.isEmpty()) {
            return recorded(out, err);
        }
        List<Script> scripts = ReplayScripts.read(ids(), Optional.empty(), err);
        Map<String, PolicyFromConfiguration> configured = new LinkedHashMap<>();
        configured.put("config", PolicyFromConfiguration.read(config, err));
        candidate.ifPresent(file -> configured.put("candidate", PolicyFromConfiguration.read(file, err)));
        Map<String, RoleMapping> mappings = new LinkedHashMap<>();
        configured.forEach((label, it) -> mappings.put(label, it.mapping(roles, scripts, err)));
        // The reference policies use the CDNs of the first configuration; the candidate may define different ones.
        RoleMapping stage = mappings.getOrDefault("config", RoleMapping.NONE);
        List<BacktestTable.Row> rows = new ArrayList<>();
        for (Script script : scripts) {
            configured.forEach((label, it) -> {
                RoleMapping mapping = mappings.getOrDefault(label, RoleMapping.NONE);
                EngineSettings settings = it.settings(mapping);
                Script played = mapping.script(script);
                settings.unsupportedRules(played).forEach(sentence -> err.println(label + ": " + sentence));
                rows.add(row(played, label, EnginePolicy.under(settings)));
            });
            Script played = stage.script(script);
            rows.add(row(played, "defaults", EnginePolicy.under(EngineSettings.DEFAULT)));
            for (Policy.Maker reference : List.of(References.NOTHING, References.NAIVE, References.ORACLE)) {
                rows.add(row(played, reference.word(), reference));
            }
        }
        out.println(format == Format.json ? BacktestTable.json(rows) : BacktestTable.markdown(rows));
        return ExitCode.OK;
    }

    private static BacktestTable.Row row(Script script, String label, Policy.Maker maker) {
        Replays.Result result = Replays.run(script, Optional.empty(), maker);
        long passed = result.expectations().stream()
                .filter(one -> one.outcome() == Expectations.Outcome.PASS)
                .count();
        return new BacktestTable.Row(
                script.id(),
                label,
                result.score(),
                passed,
                result.expectations().size());
    }

    private ExitCode recorded(PrintWriter out, PrintWriter err) {
        if (!against.isEmpty() || !roles.isEmpty()) {
            throw new CliFailure(
                    ExitCode.USAGE,
                    "--recorded cannot be combined with --against or --cast, which apply to scripts of the library");
        }
        return new RecordedBacktest(out, err).run(config, candidate, recorded, format == Format.json);
    }

    private List<String> ids() {
        List<String> all = Library.list().stream().map(Library.Entry::id).toList();
        if (against.isEmpty()) {
            return all.stream().filter(id -> !id.equals("nothing-happens-30d")).toList();
        }
        if (against.equals(List.of("all"))) {
            return all;
        }
        List<String> unknown = against.stream().filter(id -> !all.contains(id)).toList();
        if (!unknown.isEmpty()) {
            throw new CliFailure(
                    ExitCode.USAGE,
                    String.join(", ", unknown) + (unknown.size() == 1 ? " is not a script" : " are not scripts")
                            + " of the library (trimtab replay --list)");
        }
        return against;
    }
}

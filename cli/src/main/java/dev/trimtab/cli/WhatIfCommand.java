package dev.trimtab.cli;

import dev.trimtab.config.ConfigResult;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.provider.ProviderTypes;
import dev.trimtab.sim.render.ResultJson;
import dev.trimtab.sim.whatif.WhatIf;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Simulates every single failure and shows the resulting shares. Needs no controller. */
@Command(
        name = "whatif",
        description =
                "Simulate each single failure of a CDN, one of its regions, the origin or a DNS provider, and show the resulting shares.",
        footer = {
            "",
            "With a curve, the time to settle includes the time until 95 per cent of the resolvers follow.",
            "In a file or a pipe, the table is Markdown. Exit 2: the configuration is invalid.",
            "Example: trimtab whatif --config trimtab.yaml"
        })
final class WhatIfCommand extends OfflineCommand {
    @Option(names = "--config", paramLabel = "FILE", required = true, description = "The configuration.")
    Path file = Path.of("trimtab.yaml");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            converter = NameArgument.class,
            description = "Only this name (repeatable).")
    List<String> names = new ArrayList<>();

    @Mixin
    CurveOptions curves = new CurveOptions();

    @Mixin
    OutputOptions options = new OutputOptions();

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        ConfigResult.Good read = PolicyFromConfiguration.reading(file, err);
        read.warnings().forEach(err::println);
        Optional<MeasuredCurve> resolvers = curves.curve(this, err);
        List<WhatIf.Row> rows = rows(read.spec()).stream()
                .map(row -> resolvers
                        .map(curve -> row.whenMoved(curve.followed(), curve.sentence()))
                        .orElse(row))
                .toList();
        print(rows, Output.of(options, command));
        return ExitCode.OK;
    }

    private List<WhatIf.Row> rows(Spec spec) {
        Spec.Draft asked = spec.draft();
        asked.names
                .keySet()
                .removeIf(name ->
                        !names.isEmpty() && !names.contains(name.value()) && !names.contains(name.withoutDot()));
        if (asked.names.isEmpty()) {
            throw new CliFailure(ExitCode.NOT_FOUND, file + " has no name " + String.join(", ", names));
        }
        return new WhatIf(
                        asked.build(),
                        id -> Optional.ofNullable(spec.providers().get(id)).flatMap(ProviderTypes::capabilities),
                        Instant.now())
                .rows();
    }

    private void print(List<WhatIf.Row> rows, Output output) {
        if (options.format != OutputOptions.Format.TABLE && output.printed(ResultJson.of(rows))) {
            return;
        }
        if (output.atTerminal()) {
            output.table(table(rows));
            return;
        }
        if (!options.noHeaders) {
            output.line("| name | fails | region | before | at once | settled | back | what to know |");
            output.line("| --- | --- | --- | --- | --- | --- | --- | --- |");
        }
        for (WhatIf.Row row : rows) {
            if (row.course().before().isEmpty()) {
                // A name without any plan is the most important result, so it gets a row.
                output.line("| " + row.name().withoutDot() + " | " + row.failure() + " | " + RegionId.DEFAULT
                        + " | no plan | | | | " + notes(row) + " |");
            }
            boolean first = true;
            for (Map.Entry<RegionId, Shares> before : row.course().before().entrySet()) {
                output.line("| " + String.join(" | ", cells(row, before.getKey(), before.getValue(), first)) + " |");
                first = false;
            }
        }
    }

    /** For people, by name. Files and pipes get Markdown. */
    private static List<List<String>> table(List<WhatIf.Row> rows) {
        List<List<String>> table = new ArrayList<>();
        table.add(List.of("FAILS", "REGION", "AT ONCE", "SETTLED", "BACK", "WHAT TO KNOW"));
        String name = "";
        for (WhatIf.Row row : rows) {
            SortedMap<RegionId, Shares> before = row.course().before();
            if (!row.name().withoutDot().equals(name)) {
                name = row.name().withoutDot();
                table.add(List.of(name));
                before.forEach((region, shares) ->
                        table.add(List.of("  nothing", region.value(), shares.toString(), "", "", "")));
            }
            if (before.isEmpty()) {
                table.add(List.of("  " + row.failure(), RegionId.DEFAULT.value(), "no plan", "", "", notes(row)));
            }
            boolean first = true;
            for (Map.Entry<RegionId, Shares> one : before.entrySet()) {
                List<String> cells = cells(row, one.getKey(), one.getValue(), first);
                table.add(List.of(
                        "  " + cells.get(1), cells.get(2), cells.get(4), cells.get(5), cells.get(6), cells.get(7)));
                first = false;
            }
        }
        return table;
    }

    private static List<String> cells(WhatIf.Row row, RegionId region, Shares before, boolean first) {
        Shares atOnce = in(row.course().atOnce(), region, before);
        Shares settled = in(row.course().settled(), region, before);
        return List.of(
                first ? row.name().withoutDot() : "",
                first ? row.failure().toString() : "",
                region.value(),
                before.toString(),
                atOnce.equals(before) ? "unchanged" : atOnce.toString(),
                settled.equals(atOnce)
                        ? "="
                        : settled
                                + row.settledAfter()
                                        .map(it -> " after " + shown(it))
                                        .orElse(""),
                !first || row.course().settled().equals(row.course().before())
                        ? ""
                        : row.restoredAfter().map(WhatIfCommand::shown).orElse("not by itself within a day"),
                first ? notes(row) : "");
    }

    private static String notes(WhatIf.Row row) {
        List<String> notes = new ArrayList<>();
        row.heldBy().ifPresent(hold -> notes.add("held by `" + hold.rule() + "`: " + hold.reason()));
        notes.addAll(row.notes());
        return String.join("; ", notes).replace("|", "\\|");
    }

    private static Shares in(SortedMap<RegionId, Shares> shares, RegionId region, Shares otherwise) {
        return Optional.ofNullable(shares.get(region)).orElse(otherwise);
    }

    private static String shown(Duration duration) {
        long minutes = duration.toMinutes();
        return minutes >= 120 ? minutes / 60 + " h " + minutes % 60 + " min" : minutes + " min";
    }
}

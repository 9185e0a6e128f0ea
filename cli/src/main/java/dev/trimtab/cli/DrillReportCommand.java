package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.audit.AuditSelection;
import dev.trimtab.operations.drill.DrillAudit;
import dev.trimtab.result.FailureText;
import dev.trimtab.sim.render.DrillPage;
import dev.trimtab.sim.render.ResultJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The report of a run. */
@Command(
        name = "report",
        description = "Show the result of a drill or a real failover, or write it as an HTML page.",
        footer = {
            "",
            "The limits of a real failover are fixed: 1 minute for the providers, and 5 minutes for the resolvers. A CDN that fails again within an hour continues its run. A run lists its first 100 names.",
            "Moved requests come from the signals, which count all names of a CDN and lag by the window of their query. A CDN that is down may count no requests, although users still try it.",
            "Without --audit, the report has the first 1000 audit entries of the run. Exit 20: an entry was changed or is missing.",
            "Example: trimtab drill report ID --html drill.html --json drill.json"
        })
final class DrillReportCommand extends ApiCommand {
    @Parameters(paramLabel = "ID")
    String id = "";

    @Option(names = "--html", paramLabel = "FILE", description = "Write a self-contained HTML page to this file.")
    @Nullable
    Path html;

    @Option(names = "--json", paramLabel = "FILE", description = "Write the report as JSON to this file.")
    @Nullable
    Path json;

    @Option(names = "--audit", description = "Take the audit entries from the store, and check the whole audit log.")
    boolean audit;

    @Mixin
    StoreOptions store = new StoreOptions();

    @Override
    ExitCode run(Client client, Output output) {
        JsonNode run = report(client);
        Optional<DrillAudit> checked = audit ? Optional.of(fromStore(run)) : Optional.empty();
        checked.ifPresent(own -> ((ObjectNode) run).set("audit", ResultJson.audit(own.links(), own.flaws())));
        if (html != null) {
            String page = client.text(Operation.DRILL_REPORT.request(id));
            write(html, checked.map(own -> DrillPage.withAudit(page, own)).orElse(page));
        }
        if (json != null) {
            write(json, run.toPrettyString() + "\n");
        }
        if (!output.printed(run)) {
            DrillText.print(run, output);
            DrillReportText.print(run, output);
            if (!run.at("/audit/entries").isEmpty()) {
                output.table(AuditCommand.rows(run.path("audit")));
            }
        }
        if (!run.has("audit")) {
            message("this controller's version sends no audit entries; --audit takes them from the store");
        } else if (run.path("audit").has("incomplete")) {
            message(Output.text(run.at("/audit/incomplete")));
        }
        JsonNode flaws = run.at("/audit/flaws");
        flaws.forEach(flaw -> message(Output.text(flaw)));
        return flaws.isEmpty() ? DrillText.exit(run) : ExitCode.DIFFERENCES;
    }

    private JsonNode report(Client client) {
        try {
            return client.call(Operation.DRILL_REPORT_JSON.request(id));
        } catch (CliFailure failed) {
            if (failed.exit() != ExitCode.NOT_FOUND) {
                throw failed;
            }
            // Earlier versions have only the run.
            return client.call(Operation.DRILL_RUN.request(id));
        }
    }

    private DrillAudit fromStore(JsonNode run) {
        SortedMap<String, List<AuditLink>> chains = AuditCommand.read(store);
        AuditSelection selection = run.at("/drill/kind").asText().equals("real-failover")
                ? DrillAudit.ofFailover(
                        id,
                        DrillReportText.texts(run.at("/drill/interventions")),
                        DrillReportText.texts(run.at("/drill/names")),
                        run.at("/drill/namesInAll").asInt(),
                        Instant.parse(run.path("requestedAt").asText()),
                        Optional.of(Instant.parse(run.path("since").asText())).filter(end -> run.has("verdict")))
                : DrillAudit.ofDrill(id);
        return new DrillAudit(
                chains.values().stream()
                        .flatMap(Collection::stream)
                        .filter(link -> selection.contains(link.entry()))
                        .sorted(Comparator.comparing(link -> link.entry().at()))
                        .toList(),
                AuditLink.flaws(chains),
                Optional.empty());
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException failed) {
            throw new CliFailure(ExitCode.ERROR, file + " cannot be written: " + FailureText.about(file, failed));
        }
    }
}

package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.sim.render.ResultJson;
import dev.trimtab.store.StoredAudit;
import dev.trimtab.text.Counts;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the audit log and checks whether entries were changed or removed. */
@Command(
        name = "audit",
        description = "Print the audit log from the store, oldest entry first. Exit 20 when an entry was changed"
                + " or is missing.",
        footer = {"", "Example: trimtab audit --state /var/lib/trimtab"})
final class AuditCommand extends OfflineCommand {
    @Mixin
    StoreOptions store = new StoreOptions();

    @Mixin
    OutputOptions format = new OutputOptions();

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        SortedMap<String, List<AuditLink>> chains = read(store);
        List<AuditLink> links = chains.values().stream()
                .flatMap(Collection::stream)
                .sorted(Comparator.comparing(link -> link.entry().at()))
                .toList();
        List<String> flaws = AuditLink.flaws(chains);
        Output output = Output.of(format, command);
        JsonNode json = ResultJson.audit(links, flaws);
        if (!output.printed(json)) {
            output.table(rows(json));
        }
        flaws.forEach(err::println);
        if (flaws.isEmpty()) {
            err.println(Counts.of(links.size(), "line") + " of " + Counts.of(chains.size(), "controller")
                    + ": no entry was changed or removed");
        }
        return flaws.isEmpty() ? ExitCode.OK : ExitCode.DIFFERENCES;
    }

    static SortedMap<String, List<AuditLink>> read(StoreOptions store) {
        try {
            return StoredAudit.read(store.address());
        } catch (IOException | StoreException failed) {
            throw new CliFailure(ExitCode.ERROR, "cannot read the audit log: " + failed.getMessage());
        }
    }

    /** @param audit in the form of {@link ResultJson#audit} */
    static List<List<String>> rows(JsonNode audit) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("AT", "CONTROLLER", "ACTOR", "ACTION", "SUBJECT", "WHAT"));
        audit.path("entries")
                .forEach(entry -> rows.add(Stream.of("at", "controller", "actor", "action", "subject", "sentence")
                        .map(field -> Output.text(entry.path(field)))
                        .toList()));
        return rows;
    }
}

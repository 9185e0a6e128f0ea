package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Zones of the embedded DNS server. */
@Command(
        name = "zone",
        description = "Export zones of the embedded DNS server.",
        subcommands = ZoneCommand.Export.class,
        footer = {"", "Example: trimtab zone export example.com"})
final class ZoneCommand extends CommandGroup {
    @Command(
            name = "export",
            description =
                    "Print a zone of the embedded DNS server as a standard zone file, which BIND and Knot can load."
                            + " Weighted names have the answer with the largest share.",
            footer = {
                "",
                "Check the file with named-checkzone or kzonecheck before you load it.",
                "Example: trimtab zone export example.com"
            })
    static final class Export extends ApiCommand {
        @Parameters(paramLabel = "ZONE")
        String zone = "";

        @Override
        ExitCode run(Client client, Output output) {
            JsonNode answer = client.call(Operation.ZONE.request(zone));
            if (!output.printed(answer)) {
                answer.path("file").asText().lines().forEach(output::line);
            }
            return ExitCode.OK;
        }
    }
}

package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.config.ConfigFile;
import dev.trimtab.config.VantageEdit;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.file.SmallFile;
import dev.trimtab.link.EnrolToken;
import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "token",
        description = "Print a token with which one machine joins as this vantage. Requires the role config-admin.",
        footer = {"", "Example: trimtab vantage token fra --network AS64501"})
final class VantageTokenCommand extends ChangeCommand {
    @Parameters(paramLabel = "NAME", description = "Name of the vantage in the configuration.")
    String name = "";

    @Option(
            names = "--network",
            paramLabel = "ASN",
            description =
                    "Add the vantage to the configuration, with the AS number of its network. If the configuration"
                            + " is a file, print the line for it.")
    String network = "";

    @Option(
            names = "--region",
            paramLabel = "REGION",
            description = "With --network: the region whose users it represents (default: ${DEFAULT-VALUE}).")
    String region = "default";

    @Option(
            names = "--add-to",
            paramLabel = "FILE",
            description = "With --network: add the vantage to this local configuration file.")
    @Nullable
    Path file;

    @Option(
            names = "--gateways",
            paramLabel = "HOST:PORT,…",
            description = "Addresses at which the new machine reaches the gateways (default: that of a single"
                    + " controller).")
    String gateways = "";

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description =
                    "Validity of the unused token (default ${DEFAULT-VALUE}, at most 24h). A new token for the same name ends it.")
    String ttl = "1h";

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason, recorded in the audit log.")
    String reason = "a new agent";

    @Override
    ExitCode run(Client client, Output output) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("vantage", name).put("ttl", ttl).put("reason", reason);
        if (!gateways.isEmpty()) {
            body.put("gateways", gateways);
        }
        if (file == null && !network.isEmpty()) {
            body.put("network", network).put("region", region);
        }
        Optional<VantageSpec> added = Optional.ofNullable(file).map(any -> entry());
        Client.Proven made = client.prove(Operation.INVITE_VANTAGE.request(), body);
        if (file != null && added.isPresent()) {
            // After the request, which ends the key of a machine that had this name before.
            addTo(file, added.get());
        }
        JsonNode answer = made.answer();
        if (dryRun) {
            if (!output.printed(answer)) {
                output.line("a token for vantage " + name + " would be valid until " + text(answer.path("until"))
                        + "; nothing was changed");
            }
            return ExitCode.OK;
        }
        String token = token(made).text();
        if (interactive()) {
            output.line("Run this as root on the new machine, until " + text(answer.path("until")) + ":");
            output.line("");
            output.line("trimtab-agent join " + token);
            output.line("");
        } else {
            output.line(token);
            message("valid for one machine until " + text(answer.path("until"))
                    + "; run there as root: trimtab-agent join TOKEN");
        }
        if (gateways.isEmpty()) {
            message("It connects to " + text(answer.path("gateways"))
                    + ". If it reaches this controller at another address, add --gateways HOST:PORT.");
        }
        // The controller has not read an edited file yet.
        if (file == null && answer.has("note")) {
            message(text(answer.path("note")));
        }
        return ExitCode.OK;
    }

    /** A single controller issues the certificate at its gateway. With several, the one that answered does it. */
    private static EnrolToken token(Client.Proven made) {
        JsonNode answer = made.answer();
        String secret = answer.path("secret").asText();
        Optional<String> ca = Optional.ofNullable(answer.path("ca").textValue());
        return answer.has("pin")
                ? new EnrolToken(
                        Stream.of(answer.path("gateways").asText().split(","))
                                .map(gateway -> URI.create("https://" + gateway))
                                .toList(),
                        answer.path("pin").asText(),
                        ca,
                        secret)
                : new EnrolToken(
                        List.of(made.server()),
                        made.key()
                                .map(EnrolToken::pin)
                                .orElseThrow(() -> new CliFailure(
                                        ExitCode.USAGE,
                                        "with several controllers, a new machine gets its certificate from the API of"
                                                + " one of them, and can verify it only over HTTPS: set --server"
                                                + " https://…")),
                        ca,
                        secret);
    }

    private void addTo(Path edited, VantageSpec added) {
        String content = switch (ConfigFile.content(edited)) {
            case ConfigFile.Content.Text read -> read.text();
            case ConfigFile.Content.Unreadable unreadable ->
                throw new CliFailure(ExitCode.USAGE, edited + " cannot be read: " + unreadable.why());
        };
        switch (VantageEdit.of(content, added)) {
            case VantageEdit.Result.Present present -> message(edited + " has vantage " + name + " already");
            case VantageEdit.Result.Refused refused ->
                throw new CliFailure(ExitCode.USAGE, edited + " was not changed: " + refused.why());
            case VantageEdit.Result.Edited next when dryRun -> message("would add vantage " + name + " to " + edited);
            case VantageEdit.Result.Edited next -> {
                try {
                    SmallFile.edit(edited, next.text());
                    message("added vantage " + name + " to " + edited);
                } catch (IOException failed) {
                    throw new CliFailure(
                            ExitCode.ERROR, edited + " cannot be written: " + FailureText.about(edited, failed));
                }
            }
        }
    }

    private VantageSpec entry() {
        if (network.isEmpty()) {
            throw new CliFailure(ExitCode.USAGE, "--add-to needs --network, the AS number of the vantage's network");
        }
        try {
            return new VantageSpec(new VantageId(name), new RegionId(region), Network.of(network), Optional.empty());
        } catch (IllegalArgumentException invalid) {
            throw new CliFailure(ExitCode.USAGE, String.valueOf(invalid.getMessage()));
        }
    }
}

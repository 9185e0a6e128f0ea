package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.Operation.Request;
import dev.trimtab.result.FailureText;
import dev.trimtab.text.Counts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "adopt",
        description = {
            "Take over existing DNS records of steered names that Trimtab did not write.",
            "For one name, repeat the command with the digest that it prints. For several, one table shows all records,"
                    + " and you confirm it at the terminal or with --yes."
        },
        footer = {
            "",
            "One write for each provider replaces the records with the present plan, and the store keeps the old "
                    + "ones. Names that external-dns or octoDNS has marked are refused.",
            "In mode observe, adopt by name, for example during an outage. Trimtab then writes only your drains and pins.",
            "Exit 5: a name was refused; this stops no other name.",
            "Example: trimtab adopt www.example.com"
        })
final class AdoptCommand extends ChangeCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "NAME",
            converter = NameArgument.class,
            description = "The names to take over.")
    List<String> names = new ArrayList<>();

    @Option(names = "--all", description = "Every name that has records of others, except in mode observe.")
    boolean all;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Take the names from this file, one per line. # begins a comment.")
    @Nullable
    Path file;

    @Option(
            names = "--confirm",
            paramLabel = "DIGEST",
            description = "Digest of the existing records, as this command prints it. Without it nothing is changed.")
    String digest = "";

    @Override
    ExitCode run(Client client, Output output) {
        boolean several = all || file != null || names.size() > 1;
        if (several && !digest.isEmpty()) {
            throw new CliFailure(ExitCode.USAGE, "--confirm needs exactly one name; for several, use --yes");
        }
        if (file != null) {
            names.addAll(listed(file));
        }
        List<String> wanted = NamesOrAll.of(names, all);
        return several
                ? several(new ManyAdoptions(client, all ? foreign(client) : wanted), output)
                : one(wanted.getFirst(), client, output);
    }

    private List<String> foreign(Client client) {
        List<String> foreign = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        int observed = 0;
        for (JsonNode name : client.call(Operation.NAMES.request()).path("items")) {
            if (ManyAdoptions.foreign(name)) {
                foreign.add(name.path("name").asText());
            } else if (name.path("automation").asText().equals("observe")) {
                observed++;
            } else if (!ManyAdoptions.ours(name)) {
                unknown.add(NamesOrAll.shown(name));
            }
        }
        if (observed > 0) {
            message(Counts.of(observed, "name") + " in mode observe left out: adopt them by name");
        }
        if (!unknown.isEmpty()) {
            message(
                    Counts.first(1, unknown)
                            + " left out: it is not known yet who wrote the records. Repeat the command later, or adopt by name");
        }
        if (foreign.isEmpty() && observed == 0 && unknown.isEmpty()) {
            message("no name has records of others");
        }
        return foreign;
    }

    private static List<String> listed(Path file) {
        try {
            return Files.readAllLines(file).stream()
                    .map(line -> line.replaceFirst("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .map(new NameArgument()::convert)
                    .toList();
        } catch (IOException unreadable) {
            throw new CliFailure(ExitCode.USAGE, file + " cannot be read: " + FailureText.about(file, unreadable));
        }
    }

    private ExitCode several(ManyAdoptions adoptions, Output output) {
        if (format.format == OutputOptions.Format.TABLE) {
            adoptions.print(output);
        }
        adoptions.proposed().forEach(this::warn);
        if (dryRun || adoptions.proposed().isEmpty() || !(yes || interactive())) {
            if (!output.printed(adoptions.proposed())
                    && !dryRun
                    && !adoptions.proposed().isEmpty()) {
                output.line("nothing was changed; to take the records over, repeat the command with --yes");
            }
        } else if (agreed("Replace these records now?")) {
            output.printed(adoptions.confirm(output));
        } else {
            return ExitCode.ERROR;
        }
        adoptions.requireAll();
        return ExitCode.OK;
    }

    private ExitCode one(String name, Client client, Output output) {
        Request adopt = Operation.ADOPT.request(name);
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        if (!digest.isEmpty()) {
            body.put("digest", digest);
            if (!dryRun && !mayEndanger(List.of(client.dryRun().call(adopt, body)))) {
                return ExitCode.ERROR;
            }
        }
        JsonNode answer = client.call(adopt, body);
        if (output.printed(answer)) {
            return ExitCode.OK;
        }
        boolean adopted = answer.path("state").asText().equals("adopted");
        answer.path("foreign").forEach(one -> {
            output.line(
                    (adopted ? "replaced at " : "at ") + one.path("provider").asText() + ":");
            RecordLines.of(one.path("held").asText()).forEach(record -> output.line("  " + record));
            output.paragraph(
                    "  ",
                    (adopted ? "by " : "would be replaced by ")
                            + one.path("becomes").asText());
        });
        if (!adopted) {
            warn(answer);
            proposeRehearsal(client, answer, output);
            output.command(
                    "",
                    "nothing was changed; to take the records over, run:",
                    "trimtab adopt " + name + " --confirm "
                            + answer.path("digest").asText());
        }
        return ExitCode.OK;
    }

    /** Where Trimtab has never written with this account, the first write should not be the one that users see. */
    private void proposeRehearsal(Client client, JsonNode answer, Output output) {
        List<String> adopting = answer.path("foreign").findValuesAsText("provider");
        List<String> unproven = new ArrayList<>();
        client.call(Operation.OVERVIEW.request()).path("providers").forEach(provider -> {
            // Earlier controllers do not send `rehearsed`.
            if (!provider.path("steers").asBoolean()
                    && !provider.path("rehearsed").asBoolean(true)
                    && adopting.contains(provider.path("provider").asText())) {
                unproven.add(provider.path("provider").asText());
            }
        });
        if (!unproven.isEmpty()) {
            output.command(
                    "",
                    "no write at " + String.join(", ", unproven)
                            + " is known to work; first try one at an unused name:",
                    "trimtab provider check " + NamesOrAll.shown(answer) + " --rehearse");
        }
    }
}

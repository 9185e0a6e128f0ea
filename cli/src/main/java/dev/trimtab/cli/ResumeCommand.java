package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.cli.Operation.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "resume",
        description = "Let Trimtab manage the records of released names again.",
        footer = {"", "Example: trimtab resume www.example.com --dry-run"})
final class ResumeCommand extends ChangeCommand {
    private static final Set<String> RELEASES = Set.of("writes", "weights");

    /** Begins the sentence about records that the controller could not read. */
    private static final String UNREAD = "unknown: ";

    @Parameters(
            arity = "0..*",
            paramLabel = "NAME|ID",
            converter = NameArgument.class,
            description = "The names to resume, or ids that explain prints.")
    List<String> names = new ArrayList<>();

    @Option(names = "--all", description = "End every release.")
    boolean all;

    /** Whether a freeze is a release, which only this command ends by its name. */
    static boolean isRelease(JsonNode freeze) {
        return RELEASES.contains(freeze.path("scope").asText());
    }

    @Override
    ExitCode run(Client client, Output output) {
        List<String> wanted = NamesOrAll.of(names, all);
        List<JsonNode> releases = StreamSupport.stream(
                        client.call(Operation.FREEZES.request()).path("items").spliterator(), false)
                .filter(one -> isRelease(one) && !one.path("state").asText().equals("ended"))
                .toList();
        List<Request> ends = new ArrayList<>();
        for (String name : wanted) {
            List<JsonNode> meant = releases.stream()
                    .filter(one -> all
                            || one.path("id").asText().equals(name)
                            || NamesOrAll.shown(one).equalsIgnoreCase(NamesOrAll.withoutDot(name)))
                    .toList();
            if (meant.isEmpty()) {
                boolean together =
                        releases.stream().anyMatch(one -> NamesOrAll.shown(one).equals(NamesOrAll.EVERY_NAME));
                throw new CliFailure(
                        ExitCode.NOT_FOUND,
                        all
                                ? "no name is released"
                                : together
                                        ? name + " is released together with every name: trimtab resume --all"
                                        : name + " is not released");
            }
            for (JsonNode release : meant) {
                ends.add(Operation.END_FREEZE.request(Output.text(release.path("id"))));
            }
        }
        List<JsonNode> plans = ends.stream().map(client.dryRun()::call).toList();
        if (!dryRun && !mayEndanger(plans)) {
            return ExitCode.ERROR;
        }
        ArrayNode answers = JsonNodeFactory.instance.arrayNode();
        answers.addAll(dryRun ? plans : ends.stream().map(client::call).toList());
        if (output.printed(answers)) {
            return ExitCode.OK;
        }
        for (JsonNode answer : answers) {
            if (dryRun) {
                PlanText.print(answer, output);
                warn(answer);
                answer.path("edits").forEach(edit -> {
                    String then = Output.text(edit.path("then"));
                    if (then.startsWith(UNREAD)) {
                        output.paragraph(
                                "",
                                Output.text(edit.path("name")) + " could not be read at "
                                        + Output.text(edit.path("provider")) + ": " + then.substring(UNREAD.length()));
                        return;
                    }
                    output.line(Output.text(edit.path("name")) + " has other records than the last plan at "
                            + Output.text(edit.path("provider")) + ":");
                    RecordLines.of(edit.path("records").asText()).forEach(record -> output.line("  " + record));
                    output.paragraph("  ", "after resume, " + then);
                });
            } else {
                output.line(NamesOrAll.shown(answer) + " resumed");
            }
        }
        return ExitCode.OK;
    }
}

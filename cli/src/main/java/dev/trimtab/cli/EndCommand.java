package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.Operation.Request;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Ends an intervention that is given by its id or by its CDN or name. */
abstract class EndCommand extends ChangeCommand {
    private final InterventionKind kind;

    EndCommand(InterventionKind kind) {
        this.kind = kind;
    }

    /** The argument: an id, a CDN or a name. */
    abstract String word();

    @Override
    final ExitCode run(Client client, Output output) {
        String id = id(client.call(kind.list.request()).path("items"));
        Request end = kind.end.request(id);
        JsonNode plan = client.dryRun().call(end);
        if (!dryRun && !mayEndanger(List.of(plan))) {
            return ExitCode.ERROR;
        }
        JsonNode ended = dryRun ? plan : client.call(end);
        if (output.printed(ended)) {
            return ExitCode.OK;
        }
        if (dryRun) {
            PlanText.print(ended, output);
            warn(ended);
        } else {
            output.line(text(ended.path("id")) + "  ended");
        }
        return ExitCode.OK;
    }

    private String id(JsonNode all) {
        if (each(all).anyMatch(one -> one.path("id").asText().equals(word()))) {
            return word();
        }
        List<JsonNode> inForce = each(all)
                .filter(one -> !one.path("state").asText().equals("ended") && !ResumeCommand.isRelease(one))
                .toList();
        List<JsonNode> meant = inForce.stream().filter(this::concerned).toList();
        if (meant.isEmpty()) {
            throw new CliFailure(
                    ExitCode.NOT_FOUND,
                    "no active " + kind.word() + " has the id, CDN or name " + word()
                            + (inForce.isEmpty() ? "; none is active" : "; active:" + lines(inForce)));
        }
        if (meant.size() > 1) {
            throw new CliFailure(
                    ExitCode.USAGE,
                    meant.size() + " " + kind.word() + "s are active for " + word() + "; use the id of one of them:"
                            + lines(meant));
        }
        return text(meant.getFirst().path("id"));
    }

    private boolean concerned(JsonNode one) {
        return Stream.concat(Stream.of(one.path("cdn"), one.path("name")), each(one.path("names")))
                .anyMatch(
                        value -> NamesOrAll.withoutDot(value.asText()).equalsIgnoreCase(NamesOrAll.withoutDot(word())));
    }

    private static Stream<JsonNode> each(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }

    private static String lines(List<JsonNode> some) {
        return some.stream()
                .map(one -> "\n  " + text(one.path("id")) + "  "
                        + Stream.concat(Stream.of(one.path("cdn"), one.path("name")), each(one.path("names")))
                                .filter(JsonNode::isTextual)
                                .map(value -> value.asText().equals("*") ? NamesOrAll.EVERY_NAME : value.asText())
                                .collect(Collectors.joining(", "))
                        + ", until " + Output.readable(text(one.path("until"))) + ", by " + text(one.path("actor"))
                        + ": "
                        + text(one.path("reason")))
                .collect(Collectors.joining());
    }

    @Command(
            name = "undrain",
            description = "End a drain now, so that users return to the CDN.",
            footer = {"", "Example: trimtab undrain edge-a"})
    static final class Undrain extends EndCommand {
        @Parameters(
                paramLabel = "ID|CDN|NAME",
                converter = NameArgument.class,
                description =
                        "The id that drain and explain print, or the CDN or name if only one drain" + " applies to it.")
        String word = "";

        Undrain() {
            super(InterventionKind.DRAIN);
        }

        @Override
        String word() {
            return word;
        }
    }

    @Command(
            name = "unpin",
            description = "End a pin now, so that the name is steered automatically again.",
            footer = {"", "Example: trimtab unpin www.example.com"})
    static final class Unpin extends EndCommand {
        @Parameters(
                paramLabel = "ID|NAME",
                converter = NameArgument.class,
                description = "The id that pin and explain print, or the name if it has only one pin.")
        String word = "";

        Unpin() {
            super(InterventionKind.PIN);
        }

        @Override
        String word() {
            return word;
        }
    }

    @Command(
            name = "unfreeze",
            description = "End a freeze now, so that automatic DNS changes resume.",
            footer = {"", "Example: trimtab unfreeze www.example.com"})
    static final class Unfreeze extends EndCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "ID|NAME",
                converter = NameArgument.class,
                description = "The id that freeze and explain print, or the name if it has only one freeze"
                        + " (default: the freeze of all names).")
        String word = "*";

        Unfreeze() {
            super(InterventionKind.FREEZE);
        }

        @Override
        String word() {
            return word;
        }
    }
}

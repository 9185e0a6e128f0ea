package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.Operation.Request;
import dev.trimtab.core.event.Event;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "events",
        description =
                "List events, oldest first: decisions and what operators should know. --verbose adds all details.",
        footer = {"", "Example: trimtab events --name www.example.com --since 2h"})
final class EventsCommand extends ApiCommand {
    /** Page size limit of the API. */
    private static final int PAGE = 500;

    /** How many events are listed without a start. */
    private static final int NEWEST = 100;

    private static final Pattern ID = Pattern.compile("\\d+\\.\\d+");
    private static final Pattern AGO = Pattern.compile("(\\d{1,9})([smhd])");

    @Option(names = "--follow", description = "Keep printing new events. With -o json, each line is one event.")
    boolean follow;

    @Option(
            names = "--since",
            paramLabel = "ID|TIME",
            description = "Only events after this one, or since a time such as 2h or 2026-01-31T09:30:00Z (default: the"
                    + " newest 100).")
    String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "Only events before this time.")
    String until = "";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            converter = NameArgument.class,
            description = "Only events of this name.")
    String name = "";

    @Option(names = "--cdn", paramLabel = "CDN", description = "Only events of this CDN.")
    String cdn = "";

    @Option(
            names = "--type",
            split = ",",
            paramLabel = "TYPE",
            description = "Only these types, such as verdict.changed or drain.* (repeatable).")
    List<String> types = new ArrayList<>();

    @Option(
            names = {"-v", "--verbose"},
            description = "Also list events of severity info, such as the state that a single agent sees, and the id of"
                    + " each event.")
    boolean verbose;

    @Override
    ExitCode run(Client client, Output output) {
        boolean id = ID.matcher(since).matches();
        String from = id ? "" : time("--since", since);
        String to = time("--until", until);
        Request events = filtered(Operation.EVENTS, from, to);
        JsonNode page = since.isEmpty()
                ? client.call(events.with("limit", brief() ? Integer.toString(PAGE) : ""))
                : after(client, events, id ? since : "");
        if (page.has("resync")) {
            message("that event has been deleted; the oldest available event is "
                    + text(page.path("resync").path("oldestId")));
        }
        if (follow) {
            header(output);
            list(page.path("items"), output);
            follow(client, filtered(Operation.STREAM, from, to).with("after", text(page.path("next"))), output);
        } else if (!output.printed(page)) {
            header(output);
            int details = list(page.path("items"), output);
            if (details > 0) {
                message(details + (details == 1 ? " detail is" : " details are") + " not shown; add --verbose");
            }
        }
        return ExitCode.OK;
    }

    /** Whether details are left out. Programs and requests for certain types get everything. */
    private boolean brief() {
        return !verbose && types.isEmpty() && format.format == OutputOptions.Format.TABLE;
    }

    /** Prints a list of events; without a start, the newest ones. Returns how many details it has left out. */
    private int list(JsonNode events, Output output) {
        List<JsonNode> shown = new ArrayList<>();
        events.forEach(event -> {
            if (!detail(event)) {
                shown.add(event);
            }
        });
        int first = since.isEmpty() && brief() ? Math.max(0, shown.size() - NEWEST) : 0;
        shown.subList(first, shown.size()).forEach(event -> print(event, output));
        return events.size() - shown.size();
    }

    private boolean detail(JsonNode event) {
        return brief() && event.path("severity").asText().equals(Event.Severity.INFO.word());
    }

    private Request filtered(Operation operation, String from, String to) {
        return operation
                .request()
                .with("type", String.join(",", types))
                .with("name", name)
                .with("cdn", cdn)
                .with("since", from)
                .with("until", to);
    }

    /** The time as the API takes it; a duration counts back from now. */
    private static String time(String option, String text) {
        if (text.isEmpty()) {
            return "";
        }
        Matcher ago = AGO.matcher(text);
        try {
            return ago.matches()
                    ? Instant.now()
                            .minus(Duration.parse(
                                    (ago.group(2).equals("d") ? "P" : "PT") + ago.group(1) + ago.group(2)))
                            .toString()
                    : Instant.parse(text).toString();
        } catch (DateTimeException | ArithmeticException malformed) {
            throw new CliFailure(ExitCode.USAGE, option + ": use a time such as 2h or 2026-01-31T09:30:00Z");
        }
    }

    /** All events after the given one, or all that match, page by page. */
    private static JsonNode after(Client client, Request events, String id) {
        ObjectNode all = page(client, events, id);
        for (ObjectNode next = all; !next.path("items").isEmpty(); ) {
            next = page(client, events, text(next.path("next")));
            all.withArray("items").addAll(next.withArray("items"));
            all.set("next", next.path("next"));
        }
        return all;
    }

    private static ObjectNode page(Client client, Request events, String after) {
        return (ObjectNode)
                client.call(events.with("limit", Integer.toString(PAGE)).with("after", after));
    }

    private void follow(Client client, Request stream, Output output) {
        Waiting.follow(client, stream, "", event -> {
            if (event.has("oldestId")) {
                message(text(event.path("reason")));
            } else if (!event.isMissingNode() && !detail(event)) {
                print(event, output);
            }
            return Optional.empty();
        });
    }

    private void header(Output output) {
        if (format.format == OutputOptions.Format.TABLE && !format.noHeaders) {
            output.row(start("ID", "TIME (UTC)", "SEVERITY", "TYPE"), "EVENT");
        }
    }

    /** Fixed widths, because the next events are not known yet when the first ones are printed. */
    private String start(String id, String time, String severity, String type) {
        return (verbose ? String.format(Locale.ROOT, "%-16s  ", id) : "")
                + String.format(Locale.ROOT, "%-14s  %-8s  %-20s  ", time, severity, type);
    }

    private void print(JsonNode event, Output output) {
        switch (format.format) {
            case TABLE ->
                output.row(
                        start(
                                text(event.path("id")),
                                // Month, day and time to the second.
                                text(event.path("at")).substring(5, 19).replace('T', ' '),
                                text(event.path("severity")),
                                text(event.path("type"))),
                        (event.path("name").isNull() ? "" : text(event.path("name")) + "  ")
                                + text(event.path("sentence")));
            case JSON -> output.line(event.toString());
            case YAML -> output.printed(event);
        }
    }
}

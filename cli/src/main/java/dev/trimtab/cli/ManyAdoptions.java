package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.text.Counts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;

/** Takes over several names: shows all foreign records in one table, then replaces exactly these. */
final class ManyAdoptions {
    /** Records in a cell of the table. {@code trimtab adopt NAME} shows all. */
    private static final int RECORDS_MAX = 3;

    private final Client client;

    /** What each name has, and what would replace it. */
    private final ArrayNode proposed = JsonNodeFactory.instance.arrayNode();

    /** Why names cannot be taken over, by name. */
    private final Map<String, String> refused = new LinkedHashMap<>();

    ManyAdoptions(Client client, List<String> names) {
        this.client = client;
        names.forEach(name -> attempt(client.dryRun(), name, JsonNodeFactory.instance.objectNode(), proposed));
    }

    /** Whether a provider has records for the name that Trimtab did not write. */
    static boolean foreign(JsonNode name) {
        return StreamSupport.stream(name.path("deliveries").spliterator(), false)
                .anyMatch(ManyAdoptions::foreignAt);
    }

    /** Whether every provider of the name has records of others. */
    static boolean foreignEverywhere(JsonNode name) {
        return foreign(name)
                && StreamSupport.stream(name.path("deliveries").spliterator(), false)
                        .allMatch(ManyAdoptions::foreignAt);
    }

    private static boolean foreignAt(JsonNode delivery) {
        return delivery.path("state").asText().equals("blocked")
                && delivery.path("held").isNull();
    }

    /** Whether Trimtab has found its own records at every provider of the name. */
    static boolean ours(JsonNode name) {
        return !name.path("deliveries").isEmpty()
                && StreamSupport.stream(name.path("deliveries").spliterator(), false)
                        .allMatch(one -> one.hasNonNull("held"));
    }

    private void attempt(Client sender, String name, ObjectNode body, ArrayNode answers) {
        try {
            answers.add(sender.call(Operation.ADOPT.request(name), body));
        } catch (CliFailure failure) {
            if (failure.exit() != ExitCode.CONFLICT && failure.exit() != ExitCode.NOT_FOUND) {
                throw failure;
            }
            refused.put(NamesOrAll.withoutDot(name), failure.getMessage());
        }
    }

    ArrayNode proposed() {
        return proposed;
    }

    void print(Output output) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("NAME", "PROVIDER", "RECORDS NOW", "WOULD BECOME"));
        proposed.forEach(name -> name.path("foreign").forEach(one -> {
            List<String> records = RecordLines.of(one.path("held").asText());
            rows.add(List.of(
                    NamesOrAll.shown(name),
                    Output.text(one.path("provider")),
                    Counts.first(RECORDS_MAX, records, record -> record.replaceFirst("^\\S+ (\\d+) IN ", "$1 ")),
                    Output.text(one.path("becomes"))));
        }));
        if (rows.size() > 1) {
            output.table(rows);
        }
    }

    /** Replaces the records that were shown. Records that have changed since then stay. */
    ArrayNode confirm(Output output) {
        ArrayNode adopted = JsonNodeFactory.instance.arrayNode();
        proposed.forEach(name -> {
            int before = adopted.size();
            attempt(
                    client,
                    name.path("name").asText(),
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("digest", name.path("digest").asText()),
                    adopted);
            if (adopted.size() > before) {
                String shown = NamesOrAll.shown(name);
                output.progress(shown + " taken over  (undo: trimtab release " + shown + " --restore)");
            }
        });
        return adopted;
    }

    /** Fails with the reasons if a name was refused. Names with the same reason share a line. */
    void requireAll() {
        if (!refused.isEmpty()) {
            Map<String, List<String>> byReason = new LinkedHashMap<>();
            refused.forEach((name, why) ->
                    byReason.computeIfAbsent(why, first -> new ArrayList<>()).add(name));
            StringBuilder text = new StringBuilder(Counts.of(refused.size(), "name") + " cannot be taken over:");
            byReason.forEach((why, names) -> text.append("\n  ")
                    .append(String.join(", ", names))
                    .append(": ")
                    .append(why));
            throw new CliFailure(ExitCode.CONFLICT, text.toString());
        }
    }
}

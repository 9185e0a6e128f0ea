package dev.trimtab.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.file.SmallFile;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Urgent changes that operators make while the store is unavailable, in a local file of this controller. Each line has
 * a checksum and is synced to disk before it is acknowledged. A crash can leave an incomplete last line, which was
 * never acknowledged. Thread-safe.
 */
final class LocalJournal {
    /** Far more than operators enter by hand during an outage. */
    static final int LINES_MAX = 1_000;

    private static final StoredJson JSON = new StoredJson();

    private final Path file;
    private final List<Line> lines = new ArrayList<>();
    private volatile List<Intervention> interventions = List.of();

    /** A change to apply once the store is available again. Applying it twice has no further effect. */
    sealed interface Line {
        record Audited(AuditEntry entry) implements Line {}

        /** @param stored the intervention as some version has stored it */
        record Put(Intervention intervention, JsonNode stored) implements Line {}

        /** An end or an extension. In the file it is called an end, which earlier versions apply in the same way. */
        record Changed(Intervention intervention) implements Line {}
    }

    /** @throws UnreadableStateException when an acknowledged line is damaged */
    LocalJournal(Path file) {
        this.file = file;
        if (Files.exists(file)) {
            load();
        }
    }

    private void load() {
        try {
            String text = Files.readString(file, StandardCharsets.UTF_8);
            int complete = text.lastIndexOf('\n') + 1;
            String[] all = text.substring(0, complete).split("\n", -1);
            for (int i = 0; i < all.length - 1; i++) {
                lines.add(read(all[i]));
            }
            if (complete < text.length()) {
                rewrite(text.substring(0, complete));
            }
            updateInterventions();
        } catch (IOException | RuntimeException damaged) {
            throw new UnreadableStateException(file, FailureText.about(file, damaged), damaged);
        }
    }

    /** The interventions in the journal, in their latest state. */
    List<Intervention> interventions() {
        return interventions;
    }

    void put(Intervention intervention) {
        append(new Line.Put(intervention, StoredInterventionJson.json(intervention)));
    }

    void change(Intervention changed) {
        append(new Line.Changed(changed));
    }

    void audit(AuditEntry entry) {
        append(new Line.Audited(entry));
    }

    private synchronized void append(Line line) {
        if (lines.size() >= LINES_MAX) {
            throw StoreException.refused(
                    file + " holds " + LINES_MAX + " changes that wait for the store; no more are accepted until it"
                            + " is available again",
                    new IllegalStateException("full"));
        }
        String json = json(line).toString();
        long before = 0;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            before = channel.size();
            channel.position(before);
            try {
                ByteBuffer bytes =
                        ByteBuffer.wrap((RowChecksum.of(json) + " " + json + "\n").getBytes(StandardCharsets.UTF_8));
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                channel.force(true);
            } catch (IOException failed) {
                // A change that was not acknowledged must not take effect in a later replay.
                channel.truncate(before);
                throw failed;
            }
            if (before == 0) {
                SmallFile.syncFolderOf(file);
            }
        } catch (IOException failed) {
            throw StoreException.refused(
                    "the store is unavailable, and " + file + " cannot be written either: "
                            + FailureText.about(file, failed),
                    failed);
        }
        lines.add(line);
        updateInterventions();
    }

    /**
     * Passes all lines to the store and empties the journal if that succeeds. Appending waits meanwhile.
     *
     * @param store must store the lines durably before it returns
     */
    synchronized void transferTo(Consumer<List<Line>> store) {
        if (lines.isEmpty()) {
            return;
        }
        store.accept(List.copyOf(lines));
        try {
            rewrite("");
        } catch (IOException failed) {
            throw StoreException.refused(file + " cannot be emptied: " + FailureText.about(file, failed), failed);
        }
        lines.clear();
        updateInterventions();
    }

    static void replay(Handle handle, String controller, List<Line> lines) {
        for (Line line : lines) {
            switch (line) {
                case Line.Audited audited -> SqlAudit.add(handle, controller, audited.entry(), new TreeMap<>());
                case Line.Put put -> {
                    SqlInterventions.touch(handle);
                    SqlInterventions.insert(handle, put.intervention(), put.stored());
                }
                case Line.Changed changed -> {
                    SqlInterventions.touch(handle);
                    SqlInterventions.update(handle, changed.intervention());
                }
            }
        }
    }

    private void rewrite(String text) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(text.getBytes(StandardCharsets.UTF_8).length);
            channel.force(true);
        }
    }

    private void updateInterventions() {
        Map<String, Intervention> now = new LinkedHashMap<>();
        for (Line line : lines) {
            switch (line) {
                case Line.Put put -> now.putIfAbsent(put.intervention().id(), put.intervention());
                case Line.Changed changed -> now.put(changed.intervention().id(), changed.intervention());
                case Line.Audited audited -> {
                    // Audit entries contain no intervention.
                }
            }
        }
        interventions = List.copyOf(now.values());
    }

    private static ObjectNode json(Line line) {
        ObjectNode node = StateFile.json().createObjectNode();
        switch (line) {
            case Line.Put put -> node.put("do", "put").set("intervention", put.stored());
            case Line.Changed changed ->
                node.put("do", "end").set("intervention", StoredInterventionJson.json(changed.intervention()));
            case Line.Audited audited -> node.put("do", "audit").setAll(JSON.write(audited.entry()));
        }
        return node;
    }

    private static Line read(String text) {
        int space = text.indexOf(' ');
        if (space < 1 || !RowChecksum.of(text.substring(space + 1)).equals(text.substring(0, space))) {
            throw new IllegalArgumentException("one of its lines is damaged");
        }
        JsonNode node = StateFile.parse(text.substring(space + 1));
        return switch (node.path("do").asText()) {
            case "put" -> put(node);
            case "end" -> new Line.Changed(StoredInterventionJson.read(node.path("intervention")));
            case "audit" -> new Line.Audited(JSON.read(node, AuditEntry.class));
            default -> {
                // A later version may accept other commands here. They become freezes.
                if (node.path("intervention").isObject()) {
                    yield put(node);
                }
                throw new IllegalArgumentException("unknown line " + node.path("do"));
            }
        };
    }

    private static Line put(JsonNode node) {
        JsonNode stored = node.path("intervention");
        return new Line.Put(StoredInterventionJson.read(stored), stored);
    }
}

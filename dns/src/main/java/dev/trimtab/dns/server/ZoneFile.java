package dev.trimtab.dns.server;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.file.SmallFile;
import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last good data of a zone on disk: a complete copy, replaced atomically, and a journal of later changes, so that
 * the cost of a write does not depend on the size of the zone. Unreadable files are renamed and kept.
 */
final class ZoneFile {
    private static final Logger LOG = LoggerFactory.getLogger(ZoneFile.class);
    private static final ObjectMapper JSON = ZoneRecordSetJson.JSON;
    private static final int FORMAT = 2;
    private static final int FIRST_FORMAT = 1;

    /** Minimum number of journal entries before the complete copy is written again. */
    private static final int JOURNAL_MIN = 256;

    /**
     * The complete copy.
     *
     * @param lost whether names may be missing. Trimtab never removes this field, since only people can know that all names
     *     are back
     */
    private record Copy(
            @JsonProperty("format") int format,
            @JsonProperty("zone") String zone,
            @JsonProperty(value = "serial", required = true) long serial,

            @JsonProperty("lost") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            boolean lost,

            @JsonProperty("sets") Iterable<JsonNode> sets) {}

    private final Path path;
    private final Path journal;
    private final Path directory;
    private final String zone;
    private ZoneData.Memory memory = ZoneData.Memory.WHOLE;
    /** Why the end of the journal cannot be read. Nothing is appended to it then. */
    private Optional<Exception> journalError = Optional.empty();

    /** Why the complete copy cannot be read. It is renamed before a new one is written. */
    private Optional<Exception> copyError = Optional.empty();

    /** Identifies the content of the complete copy; empty when there is none or it is unreadable. */
    private Optional<UUID> content = Optional.empty();

    private int journaled;
    /** Length of the journal's complete lines, in bytes. */
    private long validBytes;

    ZoneFile(Path path, String zone) {
        this.path = path;
        this.journal = path.resolveSibling(path.getFileName() + ".journal");
        this.directory = path.toAbsolutePath().resolveSibling("");
        this.zone = zone;
    }

    /**
     * Reads the saved data. It is empty and complete at the first start, and marked as incomplete if any part was ever
     * unreadable.
     */
    ZoneData load() {
        TreeMap<SteeredName, ZoneRecordSet> held = new TreeMap<>();
        long serial = 0;
        if (Files.exists(path)) {
            try {
                byte[] octets = Files.readAllBytes(path);
                serial = parse(JSON.readTree(octets), held);
                content = Optional.of(UUID.nameUUIDFromBytes(octets));
            } catch (IOException | IllegalArgumentException unreadable) {
                held.clear();
                memory = ZoneData.Memory.LOST;
                tryRename(unreadable);
            }
        } else if (Files.exists(unreadablePath(path, 1))) {
            // An earlier start renamed the unreadable file, and nothing has been written since.
            memory = ZoneData.Memory.LOST;
        }
        if (Files.exists(journal)) {
            try {
                serial = Math.max(serial, replay(held));
            } catch (IOException | IllegalArgumentException unreadable) {
                // Keep the journal until a complete copy contains its readable part. Otherwise the next start would
                // lose it.
                memory = ZoneData.Memory.LOST;
                journalError = Optional.of(unreadable);
                LOG.error("the end of {} cannot be read ({})", journal, ZoneRecordSetJson.oneLine(unreadable));
            }
        }
        // Use the readable part of a damaged journal as well.
        long newest =
                held.values().stream().mapToLong(ZoneRecordSet::revision).max().orElse(0);
        return new ZoneData(Math.max(serial, newest), held, memory);
    }

    /**
     * Reads the journal. Each line is a change. A crash can truncate the last line; that change was never acknowledged.
     */
    private long replay(Map<SteeredName, ZoneRecordSet> held) throws IOException {
        String text = new String(Files.readAllBytes(journal), StandardCharsets.UTF_8);
        long serial = 0;
        int from = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
            ZoneRecordSet one = checked(ZoneRecordSetJson.parse(text.substring(from, end)));
            held.merge(one.name(), one, (old, next) -> next.newerThan(old) ? next : old);
            serial = Math.max(serial, one.revision());
            from = end + 1;
            journaled++;
        }
        validBytes = text.substring(0, from).getBytes(StandardCharsets.UTF_8).length;
        if (from < text.length()) {
            LOG.warn("the last change in {} is truncated and is ignored: it was never acknowledged", journal);
        }
        return serial;
    }

    private ZoneRecordSet checked(ZoneRecordSet one) {
        one.set().flatMap(set -> ZoneData.obstacle(zone, set)).ifPresent(reason -> {
            throw new IllegalArgumentException(reason);
        });
        return one;
    }

    /** Whether {@link #save} must be called instead of {@link #append}. */
    boolean needsFullSave(int sets) {
        return journalError.isPresent()
                || copyError.isPresent()
                || !Files.exists(path)
                || journaled >= Math.max(JOURNAL_MIN, sets);
    }

    /** Appends changes to the journal. They survive a crash once this returns. */
    void append(List<ZoneRecordSet> changes) throws IOException {
        StringBuilder lines = new StringBuilder();
        changes.forEach(change -> lines.append(ZoneRecordSetJson.line(change)).append('\n'));
        byte[] octets = lines.toString().getBytes(StandardCharsets.UTF_8);
        boolean fresh = !Files.exists(journal);
        try (FileChannel channel = FileChannel.open(journal, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            // Overwrite the incomplete line that a crash or a full disk may have left.
            channel.truncate(validBytes);
            channel.position(validBytes);
            write(channel, octets);
            channel.force(false);
        }
        validBytes += octets.length;
        if (fresh) {
            SmallFile.syncFolder(directory);
        }
        journaled += changes.size();
    }

    /** Replaces the complete copy. The data survives a crash once this returns. */
    void save(long serial, Collection<ZoneRecordSet> held) throws IOException {
        Files.createDirectories(directory);
        if (copyError.isPresent()) {
            renameUnreadable(path, copyError.get());
            copyError = Optional.empty();
        }
        // If a crash keeps the old journal, it contains nothing newer than this copy.
        byte[] octets = render(serial, held);
        SmallFile.write(path, octets);
        content = Optional.of(UUID.nameUUIDFromBytes(octets));
        if (journalError.isPresent()) {
            renameUnreadable(journal, journalError.get());
            journalError = Optional.empty();
        }
        Files.deleteIfExists(journal);
        journaled = 0;
        validBytes = 0;
    }

    private static void write(FileChannel channel, byte[] octets) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(octets);
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    private void tryRename(Exception unreadable) {
        try {
            renameUnreadable(path, unreadable);
        } catch (IOException readOnly) {
            copyError = Optional.of(unreadable);
            LOG.error(
                    "zone file {} cannot be read ({}) or renamed ({}); its names are answered again after the"
                            + " next write of each",
                    path,
                    ZoneRecordSetJson.oneLine(unreadable),
                    FailureText.about(path, readOnly));
        }
    }

    private void renameUnreadable(Path file, Exception unreadable) throws IOException {
        for (int i = 1; ; i++) {
            Path renamed = unreadablePath(file, i);
            if (!Files.exists(renamed)) {
                Files.move(file, renamed, StandardCopyOption.ATOMIC_MOVE);
                LOG.error(
                        "zone file {} cannot be read ({}) and was renamed to {}; its names are answered again"
                                + " after the next write of each",
                        file,
                        ZoneRecordSetJson.oneLine(unreadable),
                        renamed);
                return;
            }
        }
    }

    private Path unreadablePath(Path file, int number) {
        return directory.resolve(file.getFileName() + ".unreadable-" + number);
    }

    Optional<UUID> content() {
        return content;
    }

    @Override
    public String toString() {
        return path.toString();
    }

    /** One name at a time: the tree of all names would need ten times the memory of the file. */
    private byte[] render(long serial, Collection<ZoneRecordSet> held) throws IOException {
        Iterable<JsonNode> sets =
                () -> held.stream().map(ZoneRecordSetJson::node).iterator();
        return JSON.writeValueAsBytes(new Copy(FORMAT, zone, serial, memory == ZoneData.Memory.LOST, sets));
    }

    private long parse(JsonNode root, Map<SteeredName, ZoneRecordSet> into) {
        // Another format may have other fields.
        int format = root.path("format").asInt();
        if (format != FORMAT && format != FIRST_FORMAT) {
            throw new IllegalArgumentException("format is not " + FORMAT);
        }
        Copy copy = ZoneRecordSetJson.read(root, Copy.class);
        if (!zone.equals(copy.zone)) {
            throw new IllegalArgumentException(
                    "the file contains zone " + ZoneRecordSetJson.quoted(copy.zone) + ", not " + zone);
        }
        if (copy.lost) {
            memory = ZoneData.Memory.LOST;
            LOG.warn(
                    "{} may lack names since it was once unreadable: queries for unknown names get SERVFAIL"
                            + " instead of NXDOMAIN",
                    path);
        }
        for (JsonNode node : copy.sets) {
            ZoneRecordSet one = checked(ZoneRecordSetJson.parse(node));
            into.put(one.name(), one);
        }
        return copy.serial;
    }
}

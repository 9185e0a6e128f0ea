package dev.trimtab.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.name.Sha256;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The format of a backup: JSON lines, compressed with gzip. The first line holds the kind and the version; the last one
 * holds the number of lines between them and the SHA-256 of everything before it. A file without a correct last line is
 * rejected.
 */
final class BackupFile {
    static final int VERSION = 1;
    private static final String KIND = "trimtab-backup";

    private BackupFile() {}

    /** Receives lines. */
    interface Lines {
        void line(JsonNode node) throws IOException;
    }

    /** Produces lines. */
    interface Content {
        void to(Lines lines) throws IOException;
    }

    /** Writes a temporary file, syncs it to disk and renames it, so that no incomplete backup gets the final name. */
    static void write(Path file, ObjectNode head, Content content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        MessageDigest digest = Sha256.begin();
        long[] count = {0};
        try {
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(temporary))) {
                head.put("kind", KIND).put("version", VERSION);
                writeLine(out, digest, head);
                content.to(node -> {
                    writeLine(out, digest, node);
                    count[0]++;
                });
                ObjectNode last = StateFile.json().createObjectNode();
                last.put("lines", count[0]).put("sha256", HexFormat.of().formatHex(digest.digest()));
                out.write((last + "\n").getBytes(StandardCharsets.UTF_8));
            }
            try (FileChannel whole = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                whole.force(true);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private static void writeLine(OutputStream out, MessageDigest digest, JsonNode node) throws IOException {
        byte[] line = (node + "\n").getBytes(StandardCharsets.UTF_8);
        digest.update(line);
        out.write(line);
    }

    /**
     * Passes on each line between the first and the last. The whole file is verified first, so nothing of an incomplete
     * file is used.
     *
     * @return the first line
     * @throws IOException with a sentence for the operator when the file is no complete backup of a supported version
     */
    static JsonNode read(Path file, Lines lines) throws IOException {
        readLines(file, node -> {});
        return readLines(file, lines);
    }

    private static JsonNode readLines(Path file, Lines lines) throws IOException {
        MessageDigest digest = Sha256.begin();
        try (BufferedReader in = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8))) {
            String line = in.readLine();
            JsonNode head = StateFile.parse(line == null ? "" : line);
            if (!head.path("kind").asText().equals(KIND)) {
                throw new IOException(file + " is not a backup of a Trimtab store");
            }
            if (head.path("version").asInt() != VERSION) {
                throw new IOException(file + " is a backup of version "
                        + head.path("version").asInt() + "; this program reads version " + VERSION);
            }
            long count = 0;
            for (String next = in.readLine(); next != null; next = in.readLine()) {
                update(digest, line);
                line = next;
                JsonNode node = StateFile.parse(line);
                if (node.has("sha256")) {
                    checkEnd(file, in, node, count, digest);
                    return head;
                }
                lines.line(node);
                count++;
            }
            throw new IOException(file + " is truncated: nothing was restored from it");
        } catch (IllegalArgumentException notJson) {
            throw new IOException(
                    file + " is damaged, and nothing was restored from it: " + notJson.getMessage(), notJson);
        } catch (java.util.zip.ZipException | java.io.EOFException broken) {
            throw new IOException(
                    file + " is damaged or truncated, and nothing was restored from it: " + broken.getMessage(),
                    broken);
        }
    }

    private static void checkEnd(Path file, BufferedReader in, JsonNode last, long count, MessageDigest digest)
            throws IOException {
        boolean correct = last.path("lines").asLong() == count
                && last.path("sha256").asText().equals(HexFormat.of().formatHex(digest.digest()))
                && in.readLine() == null;
        if (!correct) {
            throw new IOException(file + " is damaged (its checksum does not match), and nothing was restored from it");
        }
    }

    private static void update(MessageDigest digest, String line) {
        digest.update((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}

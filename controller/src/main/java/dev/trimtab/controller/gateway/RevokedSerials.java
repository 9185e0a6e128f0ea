package dev.trimtab.controller.gateway;

import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The serial numbers of revoked certificates, from a file with one hexadecimal number per line and comments after
 * {@code #}. If the file cannot be read or has errors, all earlier revocations stay in force. Not thread-safe.
 */
final class RevokedSerials {
    private static final long FILE_BYTES_MAX = 4 * 1024 * 1024;

    private record Stamp(FileTime modified, long bytes, String key) {}

    private final Path file;
    private Optional<Stamp> seen = Optional.empty();
    private boolean unreadableBefore;
    private Set<BigInteger> serials = Set.of();
    /** Replaces {@link #serials} once the file is found unchanged: while it is rewritten, it is empty or incomplete for a moment. */
    private Set<BigInteger> lastRead = Set.of();

    RevokedSerials(Path file) {
        this.file = file;
    }

    /** Reads the file if it has changed and returns its problems as sentences, once per change. */
    List<String> refresh() {
        List<String> problems = new ArrayList<>();
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            Optional<Stamp> now = Optional.of(
                    new Stamp(attributes.lastModifiedTime(), attributes.size(), String.valueOf(attributes.fileKey())));
            if (now.equals(seen)) {
                serials = lastRead;
            } else {
                seen = now;
                read(problems);
            }
            unreadableBefore = false;
        } catch (IOException unreadable) {
            seen = Optional.empty();
            if (!unreadableBefore) {
                problems.add("cannot read " + file + " ("
                        + FailureText.about(file, unreadable)
                        + "): earlier revocations stay in force");
            }
            unreadableBefore = true;
        }
        return problems;
    }

    boolean contains(BigInteger serial) {
        return serials.contains(serial);
    }

    private void read(List<String> problems) throws IOException {
        if (Files.size(file) > FILE_BYTES_MAX) {
            throw new IOException("larger than " + FILE_BYTES_MAX + " bytes");
        }
        Set<BigInteger> fresh = new HashSet<>();
        int number = 0;
        for (String line : new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split("\n", -1)) {
            number++;
            String text = line.replaceFirst("#.*", "").strip().replace(":", "");
            if (text.isEmpty()) {
                continue;
            }
            try {
                fresh.add(new BigInteger(text, 16));
            } catch (NumberFormatException notHexadecimal) {
                problems.add(file + " line " + number
                        + ": must be a serial number in hexadecimal; earlier revocations stay in force");
            }
        }
        Set<BigInteger> listed = Set.copyOf(fresh);
        fresh.addAll(serials);
        serials = Set.copyOf(fresh);
        lastRead = problems.isEmpty() ? listed : serials;
    }
}

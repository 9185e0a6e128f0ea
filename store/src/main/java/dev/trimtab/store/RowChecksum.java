package dev.trimtab.store;

import dev.trimtab.core.name.Sha256;
import dev.trimtab.core.port.StoreException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/** A checksum over the content of a row or a line, which reveals damage on disk. */
final class RowChecksum {
    private RowChecksum() {}

    static String of(String... parts) {
        MessageDigest digest = Sha256.begin();
        for (String part : parts) {
            digest.update(part.getBytes(StandardCharsets.UTF_8));
            digest.update((byte) 0);
        }
        return HexFormat.of().formatHex(digest.digest(), 0, 16);
    }

    static boolean matches(String checksum, String... parts) {
        return of(parts).equals(checksum);
    }

    /** @throws StoreException when the checksum does not match */
    static void requireMatch(String checksum, String where, String what, String... parts) {
        if (!matches(checksum, parts)) {
            throw StoreException.refused(
                    where + " is damaged: " + what + " does not match its checksum; restore the store from a backup"
                            + " (trimtab restore)",
                    new IllegalStateException("seal"));
        }
    }
}

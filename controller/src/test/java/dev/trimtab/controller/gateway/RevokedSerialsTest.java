package dev.trimtab.controller.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RevokedSerialsTest {
    @Test
    void a_revocation_ends_only_when_the_file_stays_without_it(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("revoked"), "0a\n");
        RevokedSerials revoked = new RevokedSerials(file);
        revoked.refresh();

        Files.writeString(file, "");
        revoked.refresh();
        assertThat(revoked.contains(BigInteger.TEN)).isTrue();

        Files.writeString(file, "no number\n");
        revoked.refresh();
        revoked.refresh();
        assertThat(revoked.contains(BigInteger.TEN)).isTrue();

        Files.writeString(file, "");
        revoked.refresh();
        revoked.refresh();
        assertThat(revoked.contains(BigInteger.TEN)).isFalse();
    }
}

package dev.trimtab.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FoldersTest {
    @TempDir
    Path parent;

    @Test
    void a_folder_goes_with_its_contents_but_without_the_targets_of_its_links() throws IOException {
        Path outside = Files.createDirectory(parent.resolve("outside"));
        Path kept = Files.createFile(outside.resolve("file"));
        Path inner = Files.createDirectories(parent.resolve("folder/inner"));
        Files.createFile(inner.resolve("file"));
        Files.createSymbolicLink(inner.resolve("link"), outside);

        Folders.delete(parent.resolve("folder"));

        assertThat(parent.resolve("folder")).doesNotExist();
        assertThat(kept).exists();
    }

    @Test
    void a_missing_folder_is_no_error() throws IOException {
        Folders.delete(parent.resolve("missing"));

        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void a_link_to_a_missing_folder_is_deleted() throws IOException {
        Folders.delete(Files.createSymbolicLink(parent.resolve("link"), parent.resolve("missing")));

        assertThat(parent).isEmptyDirectory();
    }
}

package dev.trimtab.demo;

import dev.trimtab.file.Folders;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;

/** The only folder in which the demo writes files. Only its owner can read it, and it is removed at the end. */
record DemoFolder(Path path) implements AutoCloseable {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int NUMBERS = 1_000_000;

    static DemoFolder create() throws IOException {
        Path parent = Path.of(System.getProperty("java.io.tmpdir"));
        while (true) {
            // Shorter than the names of Files.createTempDirectory, so that commands with it fit a terminal.
            Path path = parent.resolve("trimtab-demo-" + RANDOM.nextInt(NUMBERS));
            try {
                return new DemoFolder(Files.createDirectory(
                        path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))));
            } catch (FileAlreadyExistsException another) {
                // Tries the next number.
            }
        }
    }

    Path file(String name) {
        return path.resolve(name);
    }

    Path folder(String name) throws IOException {
        return Files.createDirectories(path.resolve(name));
    }

    @Override
    public void close() throws IOException {
        remove();
    }

    /** Removes the folder with everything in it. */
    void remove() throws IOException {
        Folders.delete(path);
    }
}

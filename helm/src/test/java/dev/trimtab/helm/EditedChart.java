package dev.trimtab.helm;

import dev.trimtab.file.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Creates an edited copy of the chart. */
final class EditedChart {
    private EditedChart() {}

    /**
     * @param name a folder below {@code target}, with the process ID appended; existing files are deleted
     * @param edit returns the new text for a file's path and text
     */
    static Path copy(String name, BinaryOperator<String> edit) {
        Path copy =
                Path.of("target", name + "-" + ProcessHandle.current().pid()).toAbsolutePath();
        try {
            Folders.delete(copy);
            try (Stream<Path> files = Files.walk(Chart.FOLDER)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path inside = Chart.FOLDER.relativize(file);
                    Files.createDirectories(copy.resolve(inside).getParent());
                    Files.writeString(copy.resolve(inside), edit.apply(inside.toString(), Chart.read(file)));
                }
            }
            return copy;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

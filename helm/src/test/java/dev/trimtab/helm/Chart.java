package dev.trimtab.helm;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.InstallCommand;
import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The chart with values, rendered by Helm.
 *
 * @param values YAML texts; later ones override earlier ones
 * @param kubernetes the Kubernetes version to render for
 * @param release the release name
 */
record Chart(List<String> values, String kubernetes, String release) {
    /** Tests run in their module's folder. */
    static final Path FOLDER = Path.of("trimtab").toAbsolutePath();

    static final String OLDEST = "1.29.0";
    static final String NEWEST = "1.36.0";

    Chart {
        values = List.copyOf(values);
    }

    /** The chart with the example values in {@code ci/NAME-values.yaml}. */
    static Chart example(String name) {
        return new Chart(List.of(read(FOLDER.resolve("ci/" + name + "-values.yaml"))), NEWEST, "trimtab");
    }

    /** One controller and one agent. */
    static Chart one() {
        return example("one");
    }

    /** Three controllers with PostgreSQL, and two agents. */
    static Chart three() {
        return example("three");
    }

    Chart with(String yaml) {
        List<String> more = new ArrayList<>(values);
        more.add(yaml);
        return new Chart(more, kubernetes, release);
    }

    Chart on(String version) {
        return new Chart(values, version, release);
    }

    Chart named(String name) {
        return new Chart(values, kubernetes, name);
    }

    /** @throws IllegalStateException with Helm's error message */
    Rendered render() {
        return Rendered.of(text());
    }

    /** The rendered manifests as text. */
    String text() {
        return text(WithoutHooks.FOLDER);
    }

    /** The rendered manifests of an edited copy of the chart. */
    String text(Path chart) {
        return withFiles(files -> {
            TemplateCommand command = new Helm(chart)
                    .template()
                    .withName(release)
                    .withNamespace("steering")
                    .withKubeVersion(kubernetes);
            files.forEach(command::withValuesFile);
            return command.call();
        });
    }

    /** The notes that {@code helm install} prints. */
    String notes() {
        return withFiles(files -> {
            InstallCommand command = new Helm(FOLDER)
                    .install()
                    .clientOnly()
                    .dryRun()
                    .withName(release)
                    .withNamespace("steering")
                    .withKubeVersion(kubernetes);
            files.forEach(command::withValuesFile);
            String output = command.call().getOutput();
            return output.substring(output.indexOf("NOTES:"));
        });
    }

    private String withFiles(Function<List<Path>, String> command) {
        List<Path> files = new ArrayList<>();
        try {
            for (String text : values) {
                Path file = Files.createTempFile("trimtab-values-", ".yaml");
                files.add(file);
                Files.writeString(file, text);
            }
            return command.apply(files);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } finally {
            files.forEach(Chart::delete);
        }
    }

    /** A copy of the chart without hooks: {@code helm template} omits them, and the tests check their pods. */
    private static final class WithoutHooks {
        static final Path FOLDER =
                EditedChart.copy("chart", (file, text) -> text.replace("helm.sh/hook:", "helm.sh/was-hook:"));
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void delete(Path file) {
        try {
            Files.delete(file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.arch.GeneratedFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class OperationTest {
    private static final Path CONTRACT =
            Path.of("../controller/src/main/resources/dev/trimtab/controller/http/openapi.json");
    private static final Path SOURCE = Path.of("src/main/java/dev/trimtab/cli/Operation.java");
    private static final String MARK = "    // Made from openapi.json by OperationTest: run make reference.\n";

    @Test
    void the_operations_are_those_of_the_contract() throws IOException {
        String source = Files.readString(SOURCE);
        assertThat(source).containsOnlyOnce(MARK);
        int start = source.indexOf(MARK) + MARK.length();
        String expected = source.substring(0, start) + constants() + source.substring(source.indexOf(';', start));

        GeneratedFile.check(SOURCE, expected);
    }

    private static String constants() throws IOException {
        StringJoiner constants = new StringJoiner(",\n");
        JsonNode paths = new ObjectMapper().readTree(CONTRACT.toFile()).path("paths");
        for (Map.Entry<String, JsonNode> path : paths.properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                String id = method.getValue().path("operationId").asText();
                constants.add("    %s(\"%s\", \"%s\")"
                        .formatted(
                                id.replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT),
                                method.getKey().toUpperCase(Locale.ROOT),
                                path.getKey()));
            }
        }
        return constants.toString();
    }

    @Test
    void every_command_that_sends_a_change_has_dry_run_and_confirmation() throws IOException {
        List<String> changes = Pattern.compile("(\\w+)\\(\"(?!GET)")
                .matcher(constants())
                .results()
                .map(found -> "Operation." + found.group(1) + ".")
                .toList();
        List<String> without = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(SOURCE.getParent(), "*.java")) {
            for (Path file : files) {
                // One part for each command of a file.
                for (String command : Files.readString(file).split("@Command", -1)) {
                    if (command.contains("extends ApiCommand")
                            && changes.stream().anyMatch(command::contains)) {
                        without.add(file.getFileName().toString());
                    }
                }
            }
        }
        assertThat(without)
                .as("console only signs its caller in, and selftest sends only dry runs; others extend ChangeCommand")
                .containsExactlyInAnyOrder("ConsoleCommand.java", "SelfTestCommand.java");
    }

    @Test
    void a_parameter_cannot_change_the_path_or_the_query() {
        assertThat(Operation.EVIDENCE
                        .request("a/b?c $1\\")
                        .with("cdn", "x&y=z")
                        .with("cursor", "")
                        .with("limit", "5")
                        .path())
                .isEqualTo("/v1/names/a%2Fb%3Fc%20%241%5C/evidence?cdn=x%26y%3Dz&limit=5");
    }

    @Test
    void a_missing_or_surplus_parameter_is_a_bug() {
        assertThatIllegalArgumentException().isThrownBy(() -> Operation.NAME.request());
        assertThatIllegalArgumentException().isThrownBy(() -> Operation.NAMES.request("www"));
    }
}

package dev.trimtab.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.arch.GeneratedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** The chart's README has a row for each value of the schema, with its default and its comment from values.yaml. */
class ValuesTableTest {
    private static final Path PAGE = Chart.FOLDER.resolve("README.md");
    private static final String MARK =
            "<!-- From here on made from values.schema.json and values.yaml by `make reference`. -->\n";
    private static final Pattern KEY = Pattern.compile("( *)(\\w+):.*");
    private static final int DEFAULT_LENGTH_MAX = 70;

    private final String values = Chart.read(Chart.FOLDER.resolve("values.yaml"));
    private final JsonNode defaults = new ObjectMapper().valueToTree(new Yaml().load(values));
    private final Map<String, String> comments = comments(values);

    @Test
    void the_table_is_up_to_date() throws IOException {
        String page = Chart.read(PAGE);
        assertThat(page).containsOnlyOnce(MARK);
        String expected = page.substring(0, page.indexOf(MARK)) + MARK
                + "\n| value | default | description |\n| --- | --- | --- |\n"
                + ValuesSchema.paths().stream()
                        .flatMap(this::withParents)
                        .distinct()
                        .map(this::row)
                        .collect(Collectors.joining());

        GeneratedFile.check(PAGE, expected);
    }

    /** The groups with a comment above a value, and the value. Agents and alerts have one row each. */
    private Stream<String> withParents(String path) {
        String shown = path.replaceFirst("^(vantages)\\[].*|^(prometheusRule\\.alerts\\.\\w+).*", "$1$2");
        return Stream.concat(
                Pattern.compile("\\.")
                        .matcher(shown)
                        .results()
                        .map(dot -> shown.substring(0, dot.start()))
                        .filter(comments::containsKey),
                Stream.of(shown));
    }

    private String row(String path) {
        JsonNode schema = ValuesSchema.at(path);
        boolean group = schema.has("properties") && !path.startsWith("prometheusRule.alerts.");
        String value = defaults.at("/" + path.replace('.', '/')).toString();
        return "| `%s` | %s | %s%s |\n"
                .formatted(
                        path,
                        group || value.isEmpty()
                                ? ""
                                : value.length() > DEFAULT_LENGTH_MAX ? "see `values.yaml`" : "`" + value + "`",
                        comments.getOrDefault(path, schema.path("description").asText())
                                .replace("|", "\\|"),
                        choices(schema));
    }

    /** For other values, the default shows the type. */
    private static String choices(JsonNode schema) {
        List<String> words = new ArrayList<>();
        schema.path("enum").forEach(choice -> words.add(choice.asText()));
        words.removeAll(List.of("null", ""));
        return words.isEmpty() ? "" : " One of: `" + String.join("`, `", words) + "`.";
    }

    /** The lines of comment directly above each key. */
    private static Map<String, String> comments(String yaml) {
        Map<String, String> comments = new HashMap<>();
        List<String> path = new ArrayList<>();
        List<String> above = new ArrayList<>();
        for (String line : yaml.lines().toList()) {
            if (line.strip().startsWith("#")) {
                above.add(line.strip().substring(1).strip());
                continue;
            }
            Matcher key = KEY.matcher(line);
            if (key.matches()) {
                path.subList(key.group(1).length() / 2, path.size()).clear();
                path.add(key.group(2));
                if (!above.isEmpty()) {
                    comments.put(String.join(".", path), String.join(" ", above));
                }
            }
            above.clear();
        }
        return comments;
    }
}

package dev.trimtab.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/**
 * Kubernetes reads manifests as YAML 1.1, where an unquoted {@code no} is false and {@code 2026} is a number. The test renders
 * the chart with harmless texts and with such values, and expects no other difference.
 */
@Tag("slow")
class YamlTrapsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The last one is for addresses, which contain a port. */
    private static final List<String> TRAPS =
            List.of("no", "on", "y", "null", "123", "2026", "012", "1e3", "1_000", "2026-08-01", "=", "12:30");

    /** The process parses the first value, the chart ignores the second, and the third is copied as it is. */
    private static final Set<String> NOT_TRIED = Set.of("config", "enabled", "extraObjects");

    private static final String BASE = """
            global: { imageRegistry: "" }
            controller: { leadership: zone, leadershipZone: here }
            services: { dns: { type: LoadBalancer } }
            """;

    private static final String CREATED_BASE =
            "{config: '', existingConfigMap: own, services: {api: {tls: {existingSecret: api}}}}";

    private static final Predicate<String> IN_THREE = path -> !ValuesSchema.onlyInExampleCreated(path);

    /** Some values override or exclude others. Each case omits some of them. */
    private static final List<Predicate<String>> CASES = List.of(
            IN_THREE,
            IN_THREE.and(path -> !path.matches("global\\.imageRegistry|vantages\\[]\\..*")),
            IN_THREE.and(
                    path -> !path.matches("global\\.imageRegistry|fullnameOverride|.*\\.(linkConfigMap|tls\\.host)")),
            IN_THREE.negate());

    static List<String> traps() {
        return TRAPS;
    }

    @ParameterizedTest
    @MethodSource("traps")
    void every_text_value_stays_a_text(String trap) {
        for (Predicate<String> tried : CASES) {
            Map<String, String> marks = marks(tried, trap);
            Object expected = replaced(objects(rendered(marks)), text -> withTrap(text, marks.values(), trap));

            Map<String, String> trapped = new TreeMap<>(marks);
            trapped.replaceAll((path, mark) -> trap);
            assertThat(objects(rendered(trapped))).isEqualTo(expected);
        }
    }

    @Test
    void the_test_covers_every_text_value() {
        Set<String> unseen = new TreeSet<>(ValuesSchema.paths().stream()
                .filter(path -> !NOT_TRIED.contains(path))
                .filter(path -> TRAPS.stream().anyMatch(trap -> sample(path, trap) != null))
                .toList());
        assertThat(unseen).hasSizeGreaterThan(100);
        for (Predicate<String> tried : CASES) {
            for (String trap : List.of("no", "123", "12:30")) {
                Map<String, String> marks = marks(tried, trap);
                String text = rendered(marks);
                unseen.removeIf(path -> marks.containsKey(path) && text.contains(marks.get(path)));
            }
        }
        assertThat(unseen).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "on", "123", "2026", "1e3", "0x1f"})
    void a_release_name_can_look_like_another_yaml_type(String release) {
        Rendered chart = Chart.three().named(release).render();

        assertThat(chart.all("Service"))
                .isNotEmpty()
                .allSatisfy(service -> assertThat(service.at("/metadata/name").textValue())
                        .as("a valid Kubernetes name")
                        .matches("[a-z]([-a-z0-9]*[a-z0-9])?"));
        assertThat(chart.objects()).allSatisfy(object -> {
            assertThat(object.at("/metadata/name").isTextual()).isTrue();
            object.at("/metadata/labels")
                    .forEach(label -> assertThat(label.isTextual()).isTrue());
        });
        assertThat(chart.one(
                                "StatefulSet",
                                chart.all("StatefulSet")
                                        .get(0)
                                        .at("/metadata/name")
                                        .asText())
                        .at("/spec/selector/matchLabels/app.kubernetes.io~1instance")
                        .textValue())
                .isEqualTo(release);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "2026", "\"2026\""})
    void a_vantage_name_can_look_like_another_yaml_type(String written) {
        String name = written.replace("\"", "");

        assertThat(Chart.one()
                        .with("config: |\n  vantages: [{ name: " + written + " }]\nvantages: [{ name: \"" + name
                                + "\", existingSecret: a }]")
                        .render()
                        .pod("Deployment/trimtab-agent-" + name)
                        .variable("TRIMTAB_VANTAGE"))
                .isEqualTo(name);
    }

    /** A unique valid text for each value that accepts the trap. */
    private static Map<String, String> marks(Predicate<String> tried, String trap) {
        Map<String, String> marks = new TreeMap<>();
        for (String path : ValuesSchema.paths()) {
            if (!tried.test(path) || NOT_TRIED.contains(path) || sample(path, trap) == null) {
                continue;
            }
            // The chart adds a letter to names that do not begin with one.
            if (path.equals("fullnameOverride") && !Character.isLetter(trap.charAt(0))) {
                continue;
            }
            String number = String.format(Locale.ROOT, "%03d", marks.size());
            Stream.of("q" + number + "q", "q" + number + "q:53", "77" + number + "77")
                    .filter(mark -> sample(path, mark) != null)
                    .findFirst()
                    .ifPresent(mark -> marks.put(path, mark));
        }
        return marks;
    }

    /** A value of the path's type that contains the text, or null if the schema rejects it. */
    private static @Nullable Object sample(String path, String text) {
        JsonNode schema = ValuesSchema.at(path);
        String kind = schema.path("type").isArray()
                ? schema.at("/type/0").asText()
                : schema.path("type").asText();
        return switch (schema.has("enum") ? "enum" : kind) {
            case "string" -> fits(schema, text) ? text : null;
            case "object" -> Map.of(text, text);
            case "array" -> {
                JsonNode items = ValuesSchema.resolved(schema.path("items"));
                if (items.has("enum")) {
                    yield null;
                }
                if (items.path("type").asText().equals("string")) {
                    yield fits(items, text) ? List.of(text) : null;
                }
                yield List.of(Map.of("name", text));
            }
            default -> null;
        };
    }

    private static boolean fits(JsonNode schema, String text) {
        return !schema.has("pattern")
                || Pattern.compile(schema.path("pattern").asText())
                        .matcher(text)
                        .find();
    }

    private static String rendered(Map<String, String> texts) {
        Map<String, Object> values = new LinkedHashMap<>();
        put(values, "vantages[].name", "fra");
        boolean three = texts.keySet().stream().allMatch(IN_THREE);
        put(values, "vantages[].existingSecret", three ? "vantage-fra" : "");
        texts.forEach((path, text) -> put(values, path, Objects.requireNonNull(sample(path, text))));
        try {
            return (three ? Chart.three().with(BASE) : Chart.example("created").with(CREATED_BASE))
                    .with(JSON.writeValueAsString(values))
                    .text();
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @SuppressWarnings("unchecked")
    private static void put(Map<String, Object> into, String path, Object value) {
        int dot = path.indexOf('.');
        if (dot < 0) {
            into.put(path, value);
            return;
        }
        String key = path.substring(0, dot);
        Object below = key.endsWith("[]")
                ? ((List<Object>) into.computeIfAbsent(
                                key.replace("[]", ""), none -> List.of(new LinkedHashMap<String, Object>())))
                        .get(0)
                : into.computeIfAbsent(key, none -> new LinkedHashMap<String, Object>());
        put((Map<String, Object>) below, path.substring(dot + 1), value);
    }

    private static List<Object> objects(String text) {
        List<Object> objects = new ArrayList<>();
        new Yaml().loadAll(text).forEach(objects::add);
        return objects;
    }

    private static String withTrap(String text, Iterable<String> marks, String trap) {
        String result = text;
        for (String mark : marks) {
            result = result.replace(mark, trap)
                    .replace(
                            mark.toUpperCase(Locale.ROOT),
                            trap.toUpperCase(Locale.ROOT).replace('-', '_'));
        }
        return result;
    }

    private static Object replaced(Object value, UnaryOperator<String> text) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> result = new LinkedHashMap<>();
            map.forEach((key, each) -> result.put(replaced(key, text), replaced(each, text)));
            return result;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(each -> replaced(each, text)).toList();
        }
        return value instanceof String string ? text.apply(string) : value;
    }
}

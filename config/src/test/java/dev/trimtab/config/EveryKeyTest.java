package dev.trimtab.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.trimtab.config.SchemaNode.KeyShape;
import dev.trimtab.core.spec.Spec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tries the keys of the schema with several values, so that schema, readers and records cannot disagree unnoticed. */
final class EveryKeyTest {
    private static final String FILE = "config/src/test/resources/every-section.yaml";

    /** Adapters get the first two as maps of text. Drills refuse the third as a whole. */
    private static final Set<String> NOT_READ_BY_KEY = Set.of("/providers", "/credentials", "/drills/7/stopWhen");

    private static final List<String> TEXTS = List.of(
            "other",
            "192.0.2.1",
            "192.0.2.1:443",
            "192.0.2.0/24",
            "/other",
            "https://other.example.com",
            "$.other",
            "DE",
            "AS64999",
            "2030-01-01",
            "12:34",
            "A".repeat(59) + "=");

    /** @param section where {@link #FILE} has the key's section, as a JSON pointer */
    private record Place(String section, KeyShape key) {}

    private final JsonNode file;
    private final List<Place> places = new ArrayList<>();
    private final Set<KeyShape> keys = new LinkedHashSet<>();

    EveryKeyTest() throws IOException {
        file = new YAMLMapper().readTree(Example.read(FILE));
    }

    @BeforeEach
    void find_the_keys() {
        assertThat(SpecReader.read(file.toString()).errors()).as(FILE).isEmpty();
        find("", ConfigSchema.ROOT);
    }

    @Test
    void each_key_is_tried() {
        places.forEach(place -> keys.remove(place.key()));

        assertThat(keys.stream().map(KeyShape::name))
                .as("add the section of these keys to " + FILE)
                .isEmpty();
    }

    @Test
    void each_key_changes_the_result() {
        Object unchanged = withoutDigest(SpecReader.read(file.toString()));
        for (Place place : places) {
            KeyShape key = place.key();
            List<?> values = values(key.shape());
            boolean fixed = key.shape() instanceof SchemaNode.Choice && values.size() == 1;
            if (!values.isEmpty() && !fixed) {
                // All values are read, because each word of a choice needs its constant.
                List<Object> results = values.stream()
                        .map(value -> read(place, section -> section.putPOJO(key.name(), value)))
                        .toList();
                assertThat(results)
                        .withFailMessage(
                                "nothing reads %s/%s; add a component of that name to the section's record, or declare the key with later(…)",
                                place.section(), key.name())
                        .anyMatch(result -> !result.equals(unchanged));
            }
        }
    }

    @Test
    @Tag("slow")
    void a_missing_or_wrong_value_causes_no_exception() {
        for (Place place : places) {
            String key = place.key().name();
            assertThatCode(() -> {
                        read(place, section -> section.remove(key));
                        read(place, section -> section.put(key, "?"));
                    })
                    .as("%s/%s needs a default, or its reader needs SpecReader.tryRead", place.section(), key)
                    .doesNotThrowAnyException();
        }
    }

    private Object read(Place place, Consumer<ObjectNode> change) {
        JsonNode copy = file.deepCopy();
        change.accept((ObjectNode) copy.at(place.section()));
        return withoutDigest(SpecReader.read(copy.toString()));
    }

    private static Object withoutDigest(ConfigResult result) {
        if (!(result instanceof ConfigResult.Good good)) {
            return result;
        }
        Spec.Draft spec = good.spec().draft();
        spec.digest = "";
        return new ConfigResult.Good(spec.build(), good.warnings());
    }

    /** Also goes through the sections that the file lacks. */
    private void find(String path, SchemaNode shape) {
        JsonNode node = file.at(path);
        switch (shape) {
            case SchemaNode.Section section -> {
                for (KeyShape key : section.keys()) {
                    String inside = path + "/" + key.name();
                    if (key.presence() != SchemaNode.Presence.LATER && !NOT_READ_BY_KEY.contains(inside)) {
                        keys.add(key);
                        if (node.isObject()) {
                            places.add(new Place(path, key));
                        }
                        find(inside, key.shape());
                    }
                }
            }
            case SchemaNode.ListOf list
            when list.item() instanceof SchemaNode.ByKind byKind -> {
                List<String> given = new ArrayList<>();
                node.forEach(item -> given.add(item.path(byKind.discriminator()).asText()));
                byKind.kinds().forEach((kind, section) -> find(path + "/" + given.indexOf(kind), section));
            }
            case SchemaNode.ListOf list -> {
                for (int i = 0; i < Math.max(1, node.size()); i++) {
                    find(path + "/" + i, list.item());
                }
            }
            case SchemaNode.MapOf map ->
                find(path + "/" + (node.isEmpty() ? "none" : node.fieldNames().next()), map.value());
            default -> {}
        }
    }

    /** Values that the schema accepts. A section has none, because its keys are tried one by one. */
    private static List<?> values(SchemaNode shape) {
        return switch (shape) {
            case SchemaNode.Text text -> List.of(text(text));
            case SchemaNode.AnyScalar any -> List.of("other");
            case SchemaNode.Amount amount ->
                Stream.of("7s", "8s", "7%", "8%", "7KiB", "8KiB")
                        .filter(amount::reads)
                        .toList();
            case SchemaNode.Range range -> List.of(range.min(), range.max());
            case SchemaNode.Whole whole -> List.of(whole.min(), whole.min() + 1);
            case SchemaNode.Flag flag -> List.of(true, false);
            case SchemaNode.Choice choice -> choice.words();
            case SchemaNode.Either either -> values(either.choices().getFirst());
            case SchemaNode.ListOf list ->
                values(list.item()).stream().map(List::of).toList();
            case SchemaNode.MapOf map ->
                values(map.value()).stream()
                        .map(value -> Map.of(text(map.key()), value))
                        .toList();
            case SchemaNode.Section section -> List.of();
            case SchemaNode.ByKind byKind -> List.of();
        };
    }

    private static String text(SchemaNode.Text format) {
        return TEXTS.stream()
                .filter(format::matches)
                .findFirst()
                .orElseThrow(() -> new AssertionError("add to EveryKeyTest.TEXTS: " + format.expects()));
    }
}

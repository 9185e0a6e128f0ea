package dev.trimtab.config;

import dev.trimtab.config.SchemaNode.Section;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A node of the YAML tree with its path and its type in the schema. Values of the wrong type or out of range read as absent,
 * because {@link SchemaValidator} has already reported them.
 *
 * <p>{@link #duration}, {@link #percent}, {@link #bytes}, {@link #number(String)}, {@link #word} and {@link #words} return the
 * default of the schema for an absent key. The other methods are for keys without a fixed default.
 */
public record Cursor(String path, YamlNode node, SchemaNode shape) {
    /** A file without a schema. */
    public Cursor(String path, YamlNode node) {
        this(path, node, new SchemaNode.AnyScalar());
    }

    /** A section in which all keys have their defaults. */
    static Cursor empty(Section shape) {
        return new Cursor("", new YamlNode.Mapping(Map.of(), 0), shape);
    }

    /** For a section that only some kinds of an entry have, so that the others get its defaults. */
    Cursor withShape(Section section) {
        return new Cursor(path, node, section);
    }

    public int line() {
        return node.line();
    }

    public Optional<Cursor> get(String key) {
        return node instanceof YamlNode.Mapping mapping
                ? Optional.ofNullable(mapping.entries().get(key)).map(entry -> inside(key, entry.value()))
                : Optional.empty();
    }

    boolean has(String key) {
        return node instanceof YamlNode.Mapping mapping && mapping.entries().get(key) != null;
    }

    <R extends Record> RecordReader<R> as(Class<R> record) {
        return new RecordReader<>(record, List.of(this));
    }

    private Cursor inside(String key, YamlNode value) {
        return new Cursor(SchemaValidator.inside(path, key), value, type().inside(key));
    }

    /** The type of this node; where a section has several kinds, that of its kind. */
    private SchemaNode type() {
        if (!(shape instanceof SchemaNode.ByKind byKind) || !(node instanceof YamlNode.Mapping mapping)) {
            return shape;
        }
        return Optional.ofNullable(mapping.entries().get(byKind.discriminator()))
                .map(YamlNode.Entry::value)
                .filter(YamlNode.Scalar.class::isInstance)
                .map(word -> byKind.kinds().get(((YamlNode.Scalar) word).text()))
                .orElseGet(Section::of);
    }

    /** A section; empty when the file does not have it, so that all of its keys have their defaults. */
    Cursor section(String key) {
        return get(key).orElseGet(() -> inside(key, new YamlNode.Mapping(Map.of(), line())));
    }

    Duration duration(String key) {
        return value(key, AmountParser::duration);
    }

    /** In basis points. */
    int percent(String key) {
        return value(key, AmountParser::basisPoints);
    }

    int bytes(String key) {
        return value(key, AmountParser::bytes).intValue();
    }

    int number(String key) {
        return value(key, AmountParser::whole).intValue();
    }

    String word(String key) {
        return value(key, Optional::of);
    }

    /** A list. Its default counts if it is written as {@code [a, b]}. */
    List<String> words(String key) {
        List<String> given = texts(key);
        return given.isEmpty() && otherwise(key).startsWith("[")
                ? List.of(otherwise(key).replaceAll("[\\[\\]]", "").split(", ", -1))
                : given;
    }

    boolean inRange() {
        return switch (shape) {
            case SchemaNode.Range range -> text().filter(range::contains).isPresent();
            case SchemaNode.Whole whole -> number().filter(whole::contains).isPresent();
            default -> true;
        };
    }

    /** The definition of a key of this section. */
    Optional<SchemaNode.KeyShape> key(String name) {
        return type() instanceof Section section ? section.key(name) : Optional.empty();
    }

    private String otherwise(String key) {
        return key(key).map(SchemaNode.KeyShape::otherwise).orElse("");
    }

    private <T> T value(String key, Function<String, Optional<T>> parser) {
        return get(key).filter(Cursor::inRange)
                .flatMap(Cursor::text)
                .flatMap(parser)
                .or(() -> parser.apply(otherwise(key)))
                .orElseThrow(() -> new IllegalArgumentException(path + "." + key + " has no fixed default"));
    }

    public List<Cursor> items() {
        List<Cursor> items = new ArrayList<>();
        if (node instanceof YamlNode.Sequence sequence) {
            for (YamlNode item : sequence.items()) {
                items.add(new Cursor(path + "[" + items.size() + "]", item, shape.inside("")));
            }
        }
        return items;
    }

    public List<Cursor> items(String key) {
        return get(key).map(Cursor::items).orElse(List.of());
    }

    /** Entries in the order of the file. */
    public Map<String, Cursor> entries() {
        Map<String, Cursor> entries = new LinkedHashMap<>();
        if (node instanceof YamlNode.Mapping mapping) {
            mapping.entries().forEach((key, entry) -> entries.put(key, inside(key, entry.value())));
        }
        return entries;
    }

    public Map<String, Cursor> entries(String key) {
        return get(key).map(Cursor::entries).orElse(Map.of());
    }

    public Optional<String> text() {
        return node instanceof YamlNode.Scalar scalar && scalar.kind() != YamlNode.Kind.NOTHING
                ? Optional.of(scalar.text())
                : Optional.empty();
    }

    public Optional<String> text(String key) {
        return get(key).flatMap(Cursor::text);
    }

    /** A whole number, with or without quotes. */
    Optional<Long> number() {
        return text().flatMap(AmountParser::whole);
    }

    public Optional<Integer> whole() {
        return number().filter(number -> number == number.intValue()).map(Long::intValue);
    }

    /** Whether the flag exists and is true. */
    public boolean isTrue(String key) {
        return text(key).flatMap(AmountParser::flag).orElse(false);
    }

    public List<String> texts(String key) {
        return items(key).stream().flatMap(item -> item.text().stream()).toList();
    }
}

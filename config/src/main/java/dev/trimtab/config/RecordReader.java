package dev.trimtab.config;

import dev.trimtab.config.SchemaNode.Amount;
import dev.trimtab.config.SchemaNode.KeyShape;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Fills a record from a section. Each component gets the value of the key with its name, or that key's default. The
 * name of a percentage ends with its unit: {@code stepMaxBp} gets {@code stepMax}.
 *
 * <p>A component has a type that {@link #parser} lists, or is a {@code List} or {@code SortedMap} of it, or an
 * {@code Optional} if the key has no default. If record and schema disagree, {@code EveryKeyTest} fails.
 */
final class RecordReader<R extends Record> {
    /** Looking a layout up is slow, and each name can have its own policy. */
    private static final Map<Class<?>, Layout> LAYOUTS = new ConcurrentHashMap<>();

    private record Layout(List<RecordComponent> components, Constructor<?> constructor) {}

    private final Class<R> type;
    private final List<Cursor> sections;
    private final Map<String, Object> supplied = new HashMap<>();
    private final Map<String, String> keys = new HashMap<>();

    /** @param sections the first one that sets a key gives its value */
    RecordReader(Class<R> type, List<Cursor> sections) {
        this.type = type;
        this.sections = sections;
    }

    /** Supplies a component that is not simply the value of its key, such as a reference or a computed value. */
    RecordReader<R> with(String component, Object value) {
        supplied.put(component, value);
        return this;
    }

    /** Reads a component from a key with another name, such as {@code class}, which Java reserves. */
    RecordReader<R> from(String component, String key) {
        keys.put(component, key);
        return this;
    }

    /** @throws IllegalArgumentException if a required value is missing, or the record refuses a value */
    R read() {
        Layout layout = LAYOUTS.computeIfAbsent(type, RecordReader::layout);
        Object[] values = new Object[layout.components().size()];
        for (int i = 0; i < values.length; i++) {
            RecordComponent component = layout.components().get(i);
            Object value = supplied.remove(component.getName());
            values[i] = value != null ? value : value(component);
        }
        if (!supplied.isEmpty()) {
            throw mismatch("has no component " + supplied.keySet() + "; correct the name in with(…)");
        }
        try {
            return type.cast(layout.constructor().newInstance(values));
        } catch (IllegalArgumentException wrongType) {
            throw mismatch("got a wrong type from with(…); supply those of " + layout.components());
        } catch (ReflectiveOperationException failed) {
            throw failed.getCause() instanceof RuntimeException refused ? refused : new IllegalStateException(failed);
        }
    }

    private static Layout layout(Class<?> type) {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            return new Layout(components, type.getDeclaredConstructor(types));
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private Object value(RecordComponent component) {
        String name = component.getName();
        String key = keys.getOrDefault(name, name.endsWith("Bp") ? name.substring(0, name.length() - 2) : name);
        for (Cursor section : sections) {
            if (section.has(key) && section.key(key).isPresent()) {
                return value(component, section, section.key(key).orElseThrow());
            }
        }
        for (Cursor section : sections) {
            Optional<KeyShape> unset = section.key(key);
            if (unset.isPresent()) {
                return value(component, section, unset.get());
            }
        }
        throw mismatch("finds no key " + key + "; add it to the schema, or supply " + name + " by with(…)");
    }

    private Object value(RecordComponent component, Cursor section, KeyShape key) {
        if (component.getType() == List.class && key.shape() instanceof SchemaNode.ListOf list) {
            var parser = parser(component, list.item(), element(component));
            return section.words(key.name()).stream()
                    .map(parser)
                    .flatMap(Optional::stream)
                    .toList();
        }
        if (component.getType() == SortedMap.class && key.shape() instanceof SchemaNode.MapOf map) {
            var keys = parser(component, map.key(), arguments(component).getFirst());
            var parser = parser(component, map.value(), element(component));
            SortedMap<Object, Object> entries = new TreeMap<>();
            section.entries(key.name())
                    .forEach((name, at) -> at.text()
                            .flatMap(parser)
                            .ifPresent(value -> entries.put(keys.apply(name).orElseThrow(), value)));
            return entries;
        }
        Optional<String> given = section.get(key.name()).filter(Cursor::inRange).flatMap(Cursor::text);
        if (component.getType() == Optional.class) {
            var parser = parser(component, key.shape(), element(component));
            if (!key.otherwise().isEmpty() && parser.apply(key.otherwise()).isPresent()) {
                throw mismatch("would ignore the default of " + key.name() + "; remove the default or the Optional");
            }
            return given.flatMap(parser);
        }
        var parser = parser(component, key.shape(), component.getType());
        return given.<Object>flatMap(parser)
                .or(() -> parser.apply(key.otherwise()))
                .orElseThrow(() -> key.presence() == SchemaNode.Presence.REQUIRED
                        ? new IllegalArgumentException(key.name() + " is missing")
                        : mismatch(
                                "finds no default of " + key.name() + "; add one, or make the component an Optional"));
    }

    private static List<Type> arguments(RecordComponent component) {
        return List.of(((ParameterizedType) component.getGenericType()).getActualTypeArguments());
    }

    private static Type element(RecordComponent component) {
        return arguments(component).getLast();
    }

    private Function<String, Optional<?>> parser(RecordComponent component, SchemaNode shape, Type to) {
        boolean toInt = to == int.class || to == Integer.class;
        boolean inBp = component.getName().endsWith("Bp");
        return switch (shape) {
            case SchemaNode.Range range -> parser(component, range.amount(), to);
            case Amount amount when amount == Amount.DURATION && to == Duration.class -> AmountParser::duration;
            case Amount amount when amount == Amount.PERCENT && toInt && inBp -> AmountParser::basisPoints;
            case Amount amount
            when amount == Amount.SIZE && toInt ->
                text -> AmountParser.bytes(text).map(Long::intValue);
            case SchemaNode.Whole whole
            when toInt && !inBp && whole.max() <= Integer.MAX_VALUE ->
                text -> AmountParser.whole(text).map(Long::intValue);
            case SchemaNode.Whole whole when to == long.class || to == Long.class -> AmountParser::whole;
            case SchemaNode.Flag flag when to == boolean.class || to == Boolean.class -> AmountParser::flag;
            case SchemaNode.Text text when to == String.class -> Optional::of;
            case SchemaNode.AnyScalar any when to == String.class -> Optional::of;
            case SchemaNode.Choice choice when to == String.class -> Optional::of;
            case SchemaNode.Choice choice
            when to instanceof Class<?> constants && constants.isEnum() ->
                text -> Optional.of(text).filter(choice.words()::contains).map(word -> constant(constants, word));
            default ->
                throw mismatch(
                        "cannot hold \"" + shape.expects() + "\" in " + component
                                + "; use a type that RecordReader.parser lists (a percentage is int …Bp), or supply it by with(…)");
        };
    }

    private Object constant(Class<?> constants, String word) {
        return Arrays.stream(constants.getEnumConstants())
                .filter(constant -> ((Enum<?>) constant).name().equals(constantName(word)))
                .findFirst()
                .orElseThrow(() -> mismatch(
                        "cannot hold " + word + "; add " + constantName(word) + " to " + constants.getSimpleName()));
    }

    static String constantName(String word) {
        return word.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** No {@link IllegalArgumentException}, because that would be reported as a problem of the file. */
    private IllegalStateException mismatch(String sentence) {
        return new IllegalStateException(type.getSimpleName() + " " + sentence);
    }
}

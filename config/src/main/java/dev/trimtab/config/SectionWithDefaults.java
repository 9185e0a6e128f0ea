package dev.trimtab.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A section of a name combined with the same section of {@code defaults}. Each key is taken from the first section that
 * has it, or else from the schema.
 */
record SectionWithDefaults(List<Cursor> layers) {
    SectionWithDefaults {
        layers = List.copyOf(layers);
    }

    SectionWithDefaults in(String section) {
        return new SectionWithDefaults(
                layers.stream().map(layer -> layer.section(section)).toList());
    }

    Optional<Cursor> get(String key) {
        return with(key).get(key);
    }

    /** A number without a fixed default. */
    Optional<Integer> given(String key) {
        return get(key).filter(Cursor::inRange).flatMap(Cursor::whole);
    }

    private Cursor with(String key) {
        for (Cursor layer : layers) {
            if (layer.has(key)) {
                return layer;
            }
        }
        return layers.getFirst();
    }

    String word(String key) {
        return with(key).word(key);
    }

    int number(String key) {
        return with(key).number(key);
    }

    Duration duration(String key) {
        return with(key).duration(key);
    }

    <R extends Record> RecordReader<R> as(Class<R> record) {
        return new RecordReader<>(record, layers);
    }
}

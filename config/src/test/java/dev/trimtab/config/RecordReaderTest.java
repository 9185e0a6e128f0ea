package dev.trimtab.config;

import static dev.trimtab.config.SchemaNode.KeyShape.optional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.trimtab.config.SchemaNode.Choice;
import dev.trimtab.config.SchemaNode.ListOf;
import dev.trimtab.config.SchemaNode.Section;
import dev.trimtab.config.SchemaNode.Whole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RecordReaderTest {
    private static final Section SECTION = Section.of(
            optional("pause", TextFormats.duration("1s", "1h"), "5s", ""),
            optional("step", TextFormats.PART, "1%", ""),
            optional("size", TextFormats.SIZE, "1KiB", ""),
            optional("rate", new Whole(1, 100), "", ""),
            optional("modes", new ListOf(new Choice(List.of("at-once", "slow", "never")), 1, 3), "[at-once]", ""));

    enum Mode {
        AT_ONCE,
        SLOW
    }

    record Settings(Duration pause, int stepBp, int size, Optional<Long> rate, List<Mode> modes) {}

    record WithoutKey(int other) {}

    record WrongType(int pause) {}

    record WithoutUnit(int step) {}

    record NeedsDefault(int rate) {}

    record IgnoresDefault(Optional<Duration> pause) {}

    @Test
    void absent_and_invalid_keys_have_their_defaults() {
        assertThat(section("{ pause: 2h, rate: many }").as(Settings.class).read())
                .isEqualTo(new Settings(Duration.ofSeconds(5), 100, 1024, Optional.empty(), List.of(Mode.AT_ONCE)));
    }

    @Test
    void a_supplied_value_counts_first_and_then_the_first_section_that_sets_the_key() {
        List<Cursor> sections = List.of(
                section("{ pause: 1m, size: 2KiB }"), section("{ pause: 2m, step: 2.5%, rate: 7, modes: [slow] }"));

        assertThat(new RecordReader<>(Settings.class, sections).with("size", 3).read())
                .isEqualTo(new Settings(Duration.ofMinutes(1), 250, 3, Optional.of(7L), List.of(Mode.SLOW)));
    }

    @Test
    void a_mismatch_says_what_to_do() {
        Cursor empty = Cursor.empty(SECTION);

        fails(empty.as(WithoutKey.class), "WithoutKey finds no key other; add it to the schema");
        fails(empty.as(WrongType.class), "cannot hold \"a duration");
        fails(empty.as(WithoutUnit.class), "a percentage is int …Bp");
        fails(empty.as(NeedsDefault.class), "no default of rate; add one");
        fails(empty.as(IgnoresDefault.class), "remove the default or the Optional");
        fails(empty.as(Settings.class).with("paws", 1), "has no component [paws]");
        fails(empty.as(Settings.class).with("pause", 1), "got a wrong type");
        fails(section("modes: [never]").as(Settings.class), "add NEVER to Mode");
    }

    private static void fails(RecordReader<?> reader, String advice) {
        assertThatIllegalStateException().isThrownBy(reader::read).withMessageContaining(advice);
    }

    private static Cursor section(String yaml) {
        return new Cursor("", YamlTree.parse(yaml, "", new Problems()).orElseThrow(), SECTION);
    }
}

package dev.trimtab.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountsTest {
    @ParameterizedTest
    @CsvSource({"0, 0 names", "1, 1 name", "2, 2 names"})
    void only_one_thing_is_singular(int number, String text) {
        assertThat(Counts.of(number, "name")).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"1, a and 2 more", "2, 'a, b and 1 more'", "3, 'a, b, c'", "4, 'a, b, c'"})
    void a_list_says_how_many_items_it_leaves_out(int most, String text) {
        assertThat(Counts.first(most, List.of("a", "b", "c"))).isEqualTo(text);
    }
}

package dev.trimtab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.demo.ControllerApi.CdnView;
import dev.trimtab.demo.DnsWatch.Sweep;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusTableTest {
    /** edge-a fails, and all users are sent to edge-b. */
    static StatusTable moved() {
        return new StatusTable(
                DemoSetup.targets(),
                new TreeMap<>(Map.of(
                        "edge-a", new CdnView("UNHEALTHY", "out", 50, 0),
                        "edge-b", new CdnView("HEALTHY", "in", 50, 100),
                        "origin", new CdnView("HEALTHY", "in", 0, 0))),
                new Sweep(Instant.EPOCH, Instant.EPOCH, new TreeMap<>(Map.of("edge-b.example.net", 200)), 0));
    }

    @Test
    void a_failing_cdn_is_marked_and_shows_configured_and_actual_share() {
        List<String> rows = moved().rows(79, false);

        assertThat(rows).hasSize(4);
        assertThat(rows.get(1))
                .contains("edge-a")
                .contains("FAILING")
                .contains("50 %")
                .contains(" 0 %");
        assertThat(rows.get(2)).contains("edge-b").contains("healthy").contains("100 %");
    }

    @Test
    void the_bar_shows_the_share_of_answers_and_a_mark_for_the_configured_share() {
        List<String> rows = moved().rows(79, false);
        String moved = rows.get(1).substring(rows.get(1).indexOf("░"));
        String taken = rows.get(2).substring(rows.get(2).indexOf("█"));

        assertThat(moved).doesNotContain("█").contains("┃");
        assertThat(taken).doesNotContain("░").contains("┃");
        assertThat(moved.indexOf('┃')).isEqualTo(taken.indexOf('┃')).isEqualTo(moved.length() / 2);
    }

    @Test
    void the_longest_name_sets_the_width_of_its_column() {
        List<String> rows = new StatusTable(
                        new TreeMap<>(Map.of("a", "a", "static-page", "b")), new TreeMap<>(), moved().sweep())
                .rows(79, false);

        assertThat(List.of(rows.get(1).indexOf("unknown"), rows.get(2).indexOf("unknown")))
                .containsOnly(rows.getFirst().indexOf("health"));
    }

    @Test
    void only_a_failing_cdn_is_red() {
        List<String> rows = moved().rows(79, true);

        assertThat(rows.get(1)).startsWith("\u001b[1;31m").endsWith("\u001b[0m");
        assertThat(rows.get(2)).doesNotContain("\u001b");
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 40, 60, 79, 119, 300})
    void no_row_is_wider_than_the_terminal(int columns) {
        assertThat(moved().rows(columns, false)).allMatch(row -> row.length() <= columns);
    }
}

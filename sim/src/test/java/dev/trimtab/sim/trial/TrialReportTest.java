package dev.trimtab.sim.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.event.Event;
import dev.trimtab.sim.render.ResultJson;
import dev.trimtab.sim.render.TrialPage;
import dev.trimtab.sim.render.TrialText;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.xml.sax.InputSource;

/** The report of a trial, from stored decisions. */
class TrialReportTest {
    private static final Instant START = Instant.parse("2026-12-01T00:00:00Z");

    private final TreeMap<String, List<TrialReport.Entry>> history = new TreeMap<>();

    private void entry(String name, int minute, Event.Type type, String sentence, Map<String, String> facts) {
        history.computeIfAbsent(name, any -> new ArrayList<>())
                .add(new TrialReport.Entry(
                        START.plus(Duration.ofMinutes(minute)), type.word(), sentence, new TreeMap<>(facts)));
    }

    private void counted(String name, int minute, int watchedMinutes, double answered, double planned) {
        entry(
                name,
                minute,
                Event.Type.TRIAL_COUNTED,
                "",
                Map.of(
                        "since",
                                START.plus(Duration.ofMinutes(minute - watchedMinutes))
                                        .toString(),
                        "watchedSeconds", "" + watchedMinutes * 60,
                        "answeredMinutes", "" + answered,
                        "plannedMinutes", "" + planned,
                        "answersAssumed", "false"));
    }

    private void moved(String name, int minute, String kind, String before, String after, String during) {
        TreeMap<String, String> facts =
                new TreeMap<>(Map.of("move", kind, "before", before, "after", after, "answers", "edge-a 2, edge-b 1"));
        if (!during.isEmpty()) {
            facts.put("during", during);
        }
        entry(name, minute, Event.Type.TRIAL_MOVED, "edge-a fails for 3 of 3 networks: status", facts);
    }

    private void alerted(String name, int minute, String phase) {
        entry(
                name,
                minute,
                Event.Type.TRIAL_ALERTED,
                "users of " + name + " were moved away from edge-a",
                Map.of("alert", "failover/edge-a", "phase", phase, "severity", "warning"));
    }

    private TrialReport report(int minutes) {
        return TrialReport.of(history, START, START.plus(Duration.ofMinutes(minutes)));
    }

    /** An outage of 30 minutes that half of the users would have left. */
    private TrialReport outage() {
        counted("www", 10, 10, 0, 0);
        moved("www", 10, "escape", "edge-a 50 %, edge-b 50 %", "edge-b 100 %", "");
        alerted("www", 10, "begun");
        counted("www", 40, 30, 15, 0.5);
        moved("www", 45, "return", "edge-b 100 %", "edge-a 10 %, edge-b 90 %", "");
        moved("www", 50, "return", "edge-a 10 %, edge-b 90 %", "edge-a 50 %, edge-b 50 %", "");
        alerted("www", 50, "ended");
        counted("www", 60, 20, 0, 0);
        return report(60);
    }

    @Test
    void a_move_has_its_gain_and_its_return() {
        TrialReport report = outage();

        assertThat(report.moves()).singleElement().satisfies(move -> {
            assertThat(move.kind()).isEqualTo("escape");
            assertThat(move.after()).isEqualTo("edge-b 100 %");
            assertThat(move.back()).contains(START.plus(Duration.ofMinutes(50)));
            assertThat(move.spared()).isCloseTo(14.5, within(1e-9));
            assertThat(move.lost()).isZero();
        });
        assertThat(report.spared()).isCloseTo(14.5, within(1e-9));
        assertThat(report.pages())
                .singleElement()
                .satisfies(page -> assertThat(page.ended()).contains(START.plus(Duration.ofMinutes(50))));
        assertThat(report.unknown()).noneMatch(sentence -> sentence.startsWith("www"));
    }

    @Test
    void a_move_to_a_failing_cdn_has_a_cost() {
        moved("www", 1, "escape", "edge-a 100 %", "edge-b 100 %", "");
        counted("www", 10, 9, 1, 5);

        assertThat(report(10).lost()).isCloseTo(4, within(1e-9));
        assertThat(report(10).spared()).isZero();
    }

    @Test
    void moves_during_an_intervention_are_listed_separately_and_not_summed() {
        moved("www", 1, "escape", "edge-a 100 %", "edge-b 100 %", "drain d1 of ops");
        counted("www", 10, 9, 5, 0);

        assertThat(report(10).moves()).isEmpty();
        assertThat(report(10).intervened()).hasSize(1);
        assertThat(report(10).spared()).isZero();
        assertThat(TrialText.of(report(10))).contains("During: drain d1 of ops");
    }

    @Test
    void names_with_the_same_cause_share_an_alert_and_a_later_failure_has_another() {
        alerted("api", 1, "begun");
        alerted("www", 2, "begun");
        alerted("api", 5, "ended");
        alerted("www", 6, "ended");
        alerted("www", 30, "begun");

        List<TrialReport.Page> pages = report(60).pages();
        assertThat(pages).hasSize(2);
        assertThat(pages.getFirst().names()).containsExactly("api", "www");
        assertThat(pages.getFirst().ended()).contains(START.plus(Duration.ofMinutes(6)));
        assertThat(pages.getLast().names()).containsExactly("www");
        assertThat(pages.getLast().ended()).isEmpty();
    }

    @Test
    void the_report_shows_the_watched_time_and_gaps() {
        counted("api", 60, 10, 0, 0);
        counted("www", 60, 10, 0, 0);
        history.put("new", List.of());

        assertThat(report(60).unknown())
                .containsOnlyOnce("Watched for 10 min of 1 h 0 min, since 12-01 00:50:00: api, www.")
                .anyMatch(sentence -> sentence.startsWith("No history of a trial yet: new."));
    }

    @Test
    void the_text_fits_a_terminal_and_the_page_is_well_formed() throws Exception {
        TrialReport report = outage();

        assertThat(TrialText.of(report))
                .contains(
                        "2026-12-01 00:00:00 to 2026-12-01 01:00:00 UTC",
                        "\n12-01 00:10:00  www\n",
                        "spared users 14.5 min",
                        "failover: edge-a 50 %, edge-b 50 % -> edge-b",
                        "DNS answered: edge-a 2")
                .satisfies(text -> assertThat(text.lines())
                        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80)));
        assertThat(new ObjectMapper()
                        .readTree(ResultJson.of(report))
                        .at("/moves/0/sparedMinutes")
                        .asDouble())
                .isCloseTo(14.5, within(1e-9));
        String page = TrialPage.of(report);
        assertThat(DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(new InputSource(new StringReader(page)))
                        .getElementsByTagName("polyline")
                        .getLength())
                .isEqualTo(2);
        assertThat(page).doesNotContain("<script", "<link", "<img", " src=", "url(");
    }
}

package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Signals beside the verdicts, in the status and in metrics. */
class TrafficShownTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, Double> VALUES =
            Map.of("east-requests", 900.0, "west-requests", 300.0, "east-errorRatio", 0.08, "west-errorRatio", 0.001);

    @Test
    void health_and_explanation_show_the_real_shares_and_where_probes_are_wrong() throws IOException {
        RoundView round = Rounds.withSignals(Rounds.westIsOut(), VALUES, Reading.NO_DATA);
        NameView name = round.names().values().iterator().next();
        JsonNode health = JSON.readTree(
                ApiJson.of(HealthAnswer.of(round, name, Map.of(), round.at())).encode());
        JsonNode explanation = JSON.readTree(NameExplanation.of(round, name, List.of(), List.of(), round.at())
                .encode());

        try (InputStream text = ApiServer.class.getResourceAsStream("openapi.json")) {
            Contract contract = new Contract(JSON.readTree(text));
            assertThat(contract.faults("Health", health)).isEmpty();
            assertThat(contract.faults("Explanation", explanation)).isEmpty();
        }
        assertThat(health.path("traffic").findValuesAsText("shareBp")).containsExactly("7500", "2500");
        assertThat(explanation.path("text"))
                .extracting(JsonNode::asText)
                .contains(
                        "Traffic of east: 75 % of the requests to all edges, request rate 900/s, error ratio 8 %; users"
                                + " get errors that the probes do not see.",
                        "Traffic of west: 25 % of the requests to all edges, request rate 300/s, error ratio 0.1 %; the"
                                + " probes fail, but the requests that it counts succeed.");
    }

    @Test
    void signals_without_a_value_are_one_warning_and_a_metric() {
        RoundView round =
                Rounds.withSignals(Rounds.allHealthy(), Map.of("east-requests", 1.0), new Reading.Unknown("no answer"));

        assertThat(problems(round))
                .singleElement()
                .asString()
                .startsWith("Returns may wait, because the error ratio of east (and 2 more) is unknown: no answer");
        assertThat(MetricsTextTest.scrape(new Metrics("test"), Optional.of(round)))
                .contains("trimtab_signal_known{cdn=\"east\",measure=\"requests\"} 1")
                .contains("trimtab_signal_known{cdn=\"west\",measure=\"errorRatio\"} 0");
    }

    @Test
    void only_a_cdn_with_users_needs_data() {
        assertThat(problems(Rounds.withSignals(Rounds.westIsOut(), Map.of("east-requests", 1.0), Reading.NO_DATA)))
                .filteredOn(problem -> problem.startsWith("Returns may wait"))
                .singleElement()
                .asString()
                .contains("the error ratio of east is unknown: its query finds no data");
    }

    private static List<String> problems(RoundView round) {
        return Rounds.summary(round).problems().stream()
                .map(problem -> problem.sentence())
                .toList();
    }
}

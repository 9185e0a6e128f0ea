package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.status.RoundView;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An agent whose reports are ignored is shown with the reason and does not count in a quorum. */
class IgnoredAgentTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final AgentMute MUTE = new AgentMute(
            AgentMute.Why.DISAGREES,
            Rounds.NOW.minusSeconds(90),
            "all 2 targets look bad from it, and 2 other networks see at least half of them well");

    @Test
    void the_overview_shows_why_and_since_when_as_the_contract_says() throws IOException {
        RoundView round = Rounds.withIgnoredVantage(Rounds.allHealthy(), "fra", MUTE);
        try (InputStream contract = ApiServer.class.getResourceAsStream("openapi.json")) {
            JsonNode overview = JSON.readTree(Rounds.overview(round).encode());

            assertThat(new Contract(JSON.readTree(contract)).faults("Overview", overview))
                    .isEmpty();
            JsonNode fra = overview.path("vantages").path(1);
            assertThat(fra.path("vantage").asText()).isEqualTo("fra");
            assertThat(fra.path("muted").path("why").asText()).isEqualTo("disagrees");
            assertThat(fra.path("muted").path("since").asText()).isEqualTo("2026-11-24T09:58:30Z");
            assertThat(fra.path("muted").path("reason").asText()).startsWith("all 2 targets");
            assertThat(overview.path("vantages").path(0).path("muted").isNull()).isTrue();
        }
    }

    @Test
    void the_status_names_it() {
        StatusSummary summary = Rounds.summary(Rounds.withIgnoredVantage(Rounds.allHealthy(), "fra", MUTE));

        assertThat(summary.level()).isEqualTo(StatusSummary.Level.DEGRADED);
        assertThat(summary.sentence())
                .startsWith("Agent fra is ignored since 09:58:30 UTC: all 2 targets look bad from it");
    }

    @Test
    void metrics_show_it_and_do_not_count_it_as_reporting() {
        assertThat(MetricsTextTest.scrape(
                        new Metrics("test"), Optional.of(Rounds.withIgnoredVantage(Rounds.allHealthy(), "fra", MUTE))))
                .contains("trimtab_vantage_muted{vantage=\"fra\"} 1")
                .contains("trimtab_vantage_muted{vantage=\"iad\"} 0")
                .contains("trimtab_quorum_reporting_ratio{name=\"www.steer.example.com.\",region=\"default\"} 0.66");
    }

    @Test
    void the_health_of_a_name_lists_it_next_to_the_votes() throws IOException {
        RoundView round = Rounds.withIgnoredVantage(Rounds.allHealthy(), "fra", MUTE);
        JsonNode health = JSON.readTree(ApiJson.of(
                        HealthAnswer.of(round, round.names().values().iterator().next(), Map.of(), round.at()))
                .encode());
        try (InputStream contract = ApiServer.class.getResourceAsStream("openapi.json")) {
            assertThat(new Contract(JSON.readTree(contract)).faults("Health", health))
                    .isEmpty();
        }
        assertThat(health.path("leftOut")).hasSize(1);
        assertThat(health.path("leftOut").path(0).path("vantage").asText()).isEqualTo("fra");
        assertThat(health.path("leftOut").path(0).path("why").asText()).isEqualTo("disagrees");
        assertThat(health.path("leftOut").path(0).path("reason").asText()).startsWith("all 2 targets");
    }

    @Test
    void without_two_of_three_vantages_there_is_no_quorum() {
        RoundView one = Rounds.withIgnoredVantage(Rounds.allHealthy(), "fra", MUTE);
        StatusSummary summary = Rounds.summary(Rounds.withIgnoredVantage(one, "iad", MUTE));

        assertThat(summary.sentence())
                .startsWith(
                        "Too few networks report on www.steer.example.com: 1 of 3 networks has valid reports; agents left out:"
                                + " 2 contradicted by others (fra, iad); 2 are needed");
    }
}

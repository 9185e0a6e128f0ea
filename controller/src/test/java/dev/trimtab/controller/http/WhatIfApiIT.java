package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillMeasurements;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The forecast for a failure, as the API sends it. */
class WhatIfApiIT extends AgainstRunningApi {
    private JsonNode whatIf() throws Exception {
        JsonNode answer = await().until(() -> JSON.readTree(get("/v1/what-if").body()), found -> !found.has("pending"));
        assertThat(contract().faults("/v1/what-if", "get", 200, answer)).isEmpty();
        return answer;
    }

    private static DrillRun drill(String id, CdnId cdn, DrillOutcome.By end, long daysAgo) {
        Instant at = Rounds.NOW.minus(Duration.ofDays(daysAgo));
        Optional<Duration> second = Optional.of(Duration.ofSeconds(1));
        return new DrillRun(
                id,
                1,
                new Drill.LiveDrain(
                        Rounds.WWW, cdn, new TreeSet<>(), Duration.ZERO, Duration.ofMinutes(1), Duration.ofHours(1)),
                DrillLimits.USUAL,
                "ada",
                "practice",
                at,
                DrillRun.Stage.ENDED,
                at,
                at,
                new TreeMap<>(),
                new TreeMap<>(),
                Optional.of(new DrillOutcome(end, "over")),
                new DrillMeasurements(
                        second,
                        second,
                        second,
                        second,
                        second,
                        new TreeMap<>(),
                        List.of(new Convergence.Point(Duration.ofSeconds(40), 3, 3)),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        List.of()),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    @Test
    void each_cdn_with_users_has_its_destinations_and_its_last_passed_drill() throws Exception {
        api.view.set(Optional.of(Rounds.allHealthy()));
        api.drills.put(drill("passed", Rounds.WEST, DrillOutcome.By.COMPLETED, 9));
        api.drills.put(drill("aborted", Rounds.WEST, DrillOutcome.By.ABORTED, 2));

        JsonNode items = whatIf().path("items");

        assertThat(items.at("/0/destinations").toString()).isEqualTo("[{\"cdn\":\"west\",\"shareBp\":10000}]");
        assertThat(items.at("/0/seconds").asInt()).as("detection and TTL").isEqualTo(8);
        assertThat(items.get(0).has("lastDrill")).isFalse();
        assertThat(items.at("/1/seconds").asInt())
                .as("detection and the drill's curve")
                .isEqualTo(43);
        assertThat(items.at("/1/lastDrill/id").asText()).isEqualTo("passed");
    }

    @Test
    void a_stopped_loop_promises_nothing() throws Exception {
        assertThat(whatIf().at("/items/0/obstacles"))
                .as("west has failed already")
                .hasSize(1);

        api.now.set(Rounds.NOW.plusSeconds(60));

        assertThat(whatIf().path("items")).isEmpty();
        assertThat(whatIf().path("sentence").asText()).contains("does not run");
    }
}

package dev.trimtab.controller.http;

import static dev.trimtab.operations.status.LargeInstallation.ABOVE_NAMES;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.builder.NameViews;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.fake.ManyNames;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Metrics and overview on both sides of the limit of a large installation. */
@Tag("slow")
class ManyNamesIT extends AgainstRunningApi {
    private static final SteeredName LAST = SteeredName.of("zz.steer.example.com");

    /** The same round with one more name, which is like that of the other round. */
    private static RoundView plus(RoundView round, RoundView other) {
        NameView like = other.names().firstEntry().getValue();
        TreeMap<SteeredName, NameView> names = new TreeMap<>(round.names());
        names.put(LAST, NameViews.with(like, Specs.from(like.spec()).name(LAST).build()));
        return round.with(names);
    }

    private void decide() {
        api.metrics.accept(Event.of(Event.Type.DECISION_MADE, Rounds.NOW, LAST, "moved"));
        api.metrics.accept(Event.of(Event.Type.DECISION_MADE, Rounds.NOW, Rounds.WWW, "moved"));
    }

    @Test
    void up_to_the_limit_every_name_has_all_its_series() throws Exception {
        api.view.set(Optional.of(ManyNames.like(Rounds.allHealthy(), ABOVE_NAMES)));
        decide();

        try (Stream<String> lines = client.send(request("/metrics").build(), HttpResponse.BodyHandlers.ofLines())
                .body()) {
            Map<String, Long> series = lines.filter(line -> line.contains(".steer.example.com.\""))
                    .collect(
                            Collectors.groupingBy(line -> line.substring(0, line.indexOf('{')), Collectors.counting()));
            assertThat(series)
                    .isEqualTo(Map.of(
                            "trimtab_cdn_state",
                            10L * ABOVE_NAMES,
                            "trimtab_weight_ratio",
                            6L * ABOVE_NAMES,
                            "trimtab_quorum_reporting_ratio",
                            (long) ABOVE_NAMES,
                            "trimtab_freeze_active",
                            (long) ABOVE_NAMES,
                            "trimtab_provider_behind",
                            (long) ABOVE_NAMES,
                            "trimtab_decisions_total",
                            2L));
        }
    }

    @Test
    void above_the_limit_many_names_with_one_problem_do_not_hide_a_name_with_another() throws Exception {
        api.view.set(Optional.of(plus(ManyNames.like(Rounds.westIsOut(), ABOVE_NAMES), Rounds.frozen())));
        decide();

        assertThat(get("/metrics").body().lines())
                .contains(
                        "trimtab_names_without_series " + (double) (ABOVE_NAMES - RoundMetrics.SHOWN_PER_REASON_MAX),
                        "trimtab_freeze_active{name=\"zz.steer.example.com.\"} 1.0",
                        "trimtab_failover_blocked{blocker=\"freeze\",name=\"zz.steer.example.com.\",region=\"default\"} 1.0",
                        "trimtab_decisions_total{name=\"\",result=\"decision.made\"} 2.0")
                .filteredOn(line -> line.endsWith("state=\"unhealthy\"} 1.0"))
                .hasSize(RoundMetrics.SHOWN_PER_REASON_MAX + 1);
    }

    @Test
    void up_to_the_limit_the_overview_has_all_names_of_the_newest_round() throws Exception {
        RoundView round = ManyNames.like(Rounds.allHealthy(), ABOVE_NAMES - 1);
        api.view.set(Optional.of(round));
        assertThat(get("/v1/overview?limit=0").body()).contains("\"namesInAll\":" + (ABOVE_NAMES - 1));

        api.view.set(Optional.of(plus(round, Rounds.allHealthy())));

        assertThat(get("/v1/overview").body().contains(LAST.value()))
                .as("has the last name")
                .isTrue();
    }

    @Test
    void above_the_limit_the_overview_lists_the_first_names_unless_more_are_asked_for() throws Exception {
        api.view.set(Optional.of(ManyNames.like(Rounds.allHealthy(), ABOVE_NAMES + 1)));

        JsonNode overview = JSON.readTree(get("/v1/overview").body());

        assertThat(overview.path("names").size()).isEqualTo(ApiJson.NAMES_MAX);
        assertThat(overview.path("namesInAll").asInt()).isEqualTo(ABOVE_NAMES + 1);
        assertThat(JSON.readTree(get("/v1/overview?limit=150").body())
                        .path("names")
                        .size())
                .isEqualTo(150);
    }
}

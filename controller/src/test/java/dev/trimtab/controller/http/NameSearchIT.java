package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.store.StoreState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/** The overview and the list of names for a client that shows few of many names. */
class NameSearchIT extends AgainstRunningApi {
    /** All names are healthy, except that n101 is away from west, and the users of n102 get errors. */
    private static RoundView names(int count, Instant at) {
        TreeMap<SteeredName, NameView> names = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            NameView like = (i == 2 ? Rounds.frozen() : i == 1 ? Rounds.westIsOut() : Rounds.allHealthy())
                    .names()
                    .get(Rounds.WWW);
            SteeredName name = SteeredName.of("n" + (100 + i) + ".steer.example.com");
            NameSpec spec = like.spec();
            names.put(
                    name,
                    new NameView(
                            new NameSpec(
                                    name,
                                    List.of(new HostName("shop" + i + ".example.org")),
                                    spec.type(),
                                    spec.ttl(),
                                    spec.probes(),
                                    spec.regions(),
                                    spec.quorum(),
                                    spec.targets(),
                                    spec.fallbackOrder(),
                                    spec.providers(),
                                    spec.detect(),
                                    spec.failback(),
                                    spec.limits(),
                                    spec.automation(),
                                    spec.labels(),
                                    true,
                                    ""),
                            like.verdicts(),
                            like.interventions(),
                            like.targetStates(),
                            like.decision(),
                            like.lastMove(),
                            like.publication(),
                            like.syncStatuses(),
                            like.division(),
                            like.changes(),
                            like.context()));
        }
        RoundView one = Rounds.allHealthy();
        return new RoundView(
                at,
                one.spec(),
                one.lease(),
                one.vantages(),
                names,
                one.testWrites(),
                one.orphans(),
                one.signals(),
                one.leader(),
                one.convergences());
    }

    private JsonNode read(String path, String query) throws Exception {
        JsonNode answer = JSON.readTree(get(path + query).body());
        assertThat(contract().faults(path, "get", 200, answer)).isEmpty();
        return answer;
    }

    private static List<String> listed(JsonNode names) {
        return StreamSupport.stream(names.spliterator(), false)
                .map(name -> name.path("name").asText().substring(0, 4))
                .toList();
    }

    @Test
    void the_overview_lists_as_many_names_as_asked_and_counts_all() throws Exception {
        api.view.set(Optional.of(names(5, Rounds.NOW)));

        JsonNode none = read("/v1/overview", "?limit=0");

        assertThat(none.path("names")).isEmpty();
        assertThat(none.path("namesInAll").asInt()).isEqualTo(5);
        assertThat(none.path("cdns").toString()).isEqualTo("[\"east\",\"west\"]");
        assertThat(listed(read("/v1/overview", "?limit=2").path("names"))).containsExactly("n100", "n101");
        assertThat(read("/v1/overview", "").path("names")).hasSize(5);
        assertProblem(get("/v1/overview?limit=-1"), 400, "validation-failed");
    }

    @Test
    void a_search_finds_names_and_hosts_in_any_case() throws Exception {
        api.view.set(Optional.of(names(12, Rounds.NOW)));

        JsonNode byHost = read("/v1/names", "?search=SHOP1&limit=2");

        assertThat(listed(byHost.path("items"))).containsExactly("n101", "n110");
        assertThat(byHost.path("matching").asInt()).isEqualTo(3);
        assertThat(byHost.path("sentence").asText()).contains("3 names");
        assertThat(listed(read("/v1/names", "?search=N107.").path("items"))).containsExactly("n107");
        assertThat(read("/v1/names", "?search=%5B.*").path("matching").asInt()).isZero();
    }

    @Test
    void the_most_urgent_names_come_first_across_pages() throws Exception {
        api.view.set(Optional.of(names(4, Rounds.NOW)));

        JsonNode first = read("/v1/names", "?order=urgency&limit=2");
        JsonNode second = read(
                "/v1/names",
                "?order=urgency&limit=2&cursor=" + first.path("next").asText());

        assertThat(listed(first.path("items"))).containsExactly("n102", "n101");
        assertThat(listed(second.path("items"))).containsExactly("n100", "n103");
        assertThat(second.has("next")).isFalse();
        assertProblem(get("/v1/names?order=size"), 400, "validation-failed");
    }

    @Test
    void the_shared_forecast_ends_with_an_outage() throws Exception {
        RoundView before = names(OverviewRoutes.SHARED_FROM_NAMES, Rounds.NOW);
        TreeMap<SteeredName, NameView> failed = new TreeMap<>(before.names());
        NameView out = Rounds.westIsOut().names().get(Rounds.WWW);
        failed.replaceAll((id, name) -> new NameView(
                name.spec(),
                out.verdicts(),
                name.interventions(),
                out.targetStates(),
                out.decision(),
                out.lastMove(),
                out.publication(),
                out.syncStatuses(),
                out.division(),
                out.changes(),
                out.context()));
        api.view.set(Optional.of(before));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> read("/v1/what-if", "").path("items").size() == 2);

        api.view.set(Optional.of(before.with(failed)));

        await().atMost(Duration.ofMinutes(1))
                .until(() -> read("/v1/what-if", "").path("items").size() == 1);
    }

    @Test
    void requests_about_many_names_share_a_result_until_it_is_due() throws Exception {
        api.view.set(Optional.of(names(OverviewRoutes.SHARED_FROM_NAMES, Rounds.NOW)));
        JsonNode first = read("/v1/overview", "?limit=0");

        api.view.set(Optional.of(names(OverviewRoutes.SHARED_FROM_NAMES, Rounds.NOW.plusMillis(250))));
        assertThat(read("/v1/overview", "?limit=0")).isEqualTo(first);
        assertThat(read("/v1/overview", "").path("asOf")).as("without a limit").isNotEqualTo(first.path("asOf"));

        api.store.set(new StoreState("postgresql", false, Rounds.NOW, "PostgreSQL cannot be used"));
        assertThat(read("/v1/overview", "?limit=0").at("/store/reachable").asBoolean())
                .isFalse();

        Instant later = Rounds.NOW.plusSeconds(21);
        api.view.set(Optional.of(names(OverviewRoutes.SHARED_FROM_NAMES, later)));
        await().until(() ->
                read("/v1/overview", "?limit=0").path("asOf").asText().equals(later.toString()));
    }

    @Test
    void a_shared_overview_keeps_counting_the_time_since_the_loop_stopped() throws Exception {
        api.view.set(Optional.of(names(OverviewRoutes.SHARED_FROM_NAMES, Rounds.NOW)));

        for (int seconds : List.of(19, 300)) {
            api.now.set(Rounds.NOW.plusSeconds(seconds));

            assertThat(read("/v1/overview", "?limit=0").toString()).contains("stopped " + seconds + " s ago");
        }
    }
}

package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.port.InterventionStore;
import dev.trimtab.store.PostgresServer;
import dev.trimtab.store.Store;
import dev.trimtab.store.StoreAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The history of a name and the timeline, from real stores. */
class HistoryApiIT extends AgainstRunningApi {
    private static final String HISTORY = "/v1/names/www.steer.example.com/history";
    private static final Instant NOW = Rounds.NOW;

    private static Event verdict(SteeredName name, String cdn, String state, long secondsAgo) {
        return Event.of(Event.Type.VERDICT_CHANGED, NOW.minusSeconds(secondsAgo), name, cdn + " is " + state)
                .with("cdn", cdn)
                .with("region", "default")
                .with("state", state);
    }

    private static Event decided(Shares shares, long secondsAgo) {
        return Event.of(Event.Type.DECISION_MADE, NOW.minusSeconds(secondsAgo), Rounds.WWW, "to " + shares)
                .with("shares.default", shares);
    }

    private static final List<Event> OUTAGE = List.of(
            verdict(Rounds.WWW, "east", "HEALTHY", 90_000),
            verdict(Rounds.WWW, "west", "HEALTHY", 90_000),
            decided(Rounds.shares(5_000, 5_000), 89_000),
            decided(Rounds.shares(6_667, 3_333), 80_000),
            verdict(Rounds.WWW, "west", "UNHEALTHY", 9),
            decided(Rounds.shares(10_000, 0), 9));

    private Store open(StoreAddress address, String controller) throws IOException {
        Store store = Store.open(
                address, Files.createDirectories(directory.resolve(controller)), controller, () -> NOW, event -> {});
        store.history().storeWhile(() -> true);
        api.history.set(store.history());
        return store;
    }

    private Store embedded(String controller) throws IOException {
        return open(new StoreAddress.Embedded(directory.resolve("trimtab.db")), controller);
    }

    private void drained(Store store) {
        Intervention drain = new Intervention.Drain(
                "d1",
                Rounds.WEST,
                new TreeSet<>(List.of(Rounds.WWW)),
                new TreeSet<>(),
                new Intervention.Claim(
                        "ada", "maintenance", NOW.minusSeconds(5), NOW.plusSeconds(600), new TreeSet<>()));
        store.interventions().put(drain);
        store.audit()
                .append(new AuditEntry("d1 start", NOW.minusSeconds(5), "ada", "drain.start", "d1", drain.sentence()));
        api.journal.accept(Event.of(Event.Type.DRAIN_STARTED, NOW.minusSeconds(4), "drain d1 started")
                .with("actor", "ada"));
    }

    private JsonNode read(String path, String query) throws Exception {
        api.now.updateAndGet(now -> now.plus(StoreReads.USED_FOR_MAX));
        JsonNode answer = JSON.readTree(get(path + query).body());
        assertThat(contract().faults(path.replace("www.steer.example.com", "{name}"), "get", 200, answer))
                .isEmpty();
        return answer;
    }

    private List<String> timeline(String query, String field) throws Exception {
        return read("/v1/timeline", query).path("items").findValuesAsText(field);
    }

    @Test
    void history_and_permalinks_survive_a_restart_under_another_leader() throws Exception {
        try (Store first = embedded("one")) {
            OUTAGE.forEach(first.listener()::accept);
        }
        String permalink;
        try (Store second = embedded("two")) {
            permalink = timeline("", "id").get(1);
            // The next leader has seen the failure a moment later.
            second.listener().accept(verdict(Rounds.WWW, "west", "UNHEALTHY", 8));
        }
        try (Store third = embedded("three")) {
            JsonNode history = read(HISTORY, "?since=6h");

            assertThat(history.path("sentence").asText()).isEmpty();
            JsonNode region = history.at("/regions/0");
            assertThat(region.path("shares").findValuesAsText("at"))
                    .containsExactly(
                            history.path("from").asText(), NOW.minusSeconds(9).toString());
            assertThat(region.at("/shares/0/shares").toString()).isEqualTo("{\"east\":6667,\"west\":3333}");
            assertThat(region.path("health").findValuesAsText("state"))
                    .containsExactly("HEALTHY", "HEALTHY", "UNHEALTHY");
            assertThat(read(HISTORY, "?since=2d").path("sentence").asText()).startsWith("The stored history begins at");
            assertThat(timeline("", "id")).hasSize(OUTAGE.size());
            assertThat(timeline("?before=" + permalink, "id").getFirst()).isEqualTo(permalink);
            assertThat(third.decisions().of(Rounds.WWW)).as("without verdicts").hasSize(3);
        }
    }

    @Test
    void the_timeline_shows_everything_once_and_filters() throws Exception {
        try (Store store = embedded("one")) {
            OUTAGE.forEach(store.listener()::accept);
            drained(store);
        }
        OUTAGE.forEach(api.journal::accept);
        try (Store store = embedded("one")) {
            assertThat(store.state().up()).isTrue();
            assertThat(timeline("", "kind"))
                    .containsExactly("person", "write", "verdict", "write", "write", "verdict", "verdict");
            assertThat(read("/v1/timeline", "?kind=person&name=www.steer.example.com&cdn=west")
                            .at("/items/0/sentence")
                            .asText())
                    .contains("ada started a drain", "west is drained", "maintenance");
            assertThat(timeline("?kind=verdict&cdn=west", "severity")).containsExactly("warning", "notice");
            assertThat(timeline("?cdn=wes", "id")).isEmpty();
            assertThat(timeline("?name=other.example.com", "id")).isEmpty();
            assertThat(timeline("?before=" + NOW.minusSeconds(89_000), "id")).hasSize(3);
        }
        assertProblem(get("/v1/timeline?before=yesterday"), 400, "validation-failed");
        assertProblem(get(HISTORY + "?since=99d"), 400, "validation-failed");
        assertProblem(get("/v1/names/none.example.com/history"), 404, "not-found");
    }

    @Test
    void pages_divide_the_items_of_one_millisecond_without_loss() throws Exception {
        try (Store store = embedded("one")) {
            for (int i = 0; i < 1_200; i++) {
                store.listener()
                        .accept(verdict(SteeredName.of("n" + i + ".example.com"), "west", "UNHEALTHY", 60 + i / 700));
            }
        }
        try (Store store = embedded("one")) {
            assertThat(store.state().up()).isTrue();
            List<String> names = new ArrayList<>();
            String next = "";
            do {
                JsonNode page = read("/v1/timeline", "?limit=250&before=" + next);
                names.addAll(page.findValuesAsText("name"));
                next = page.path("next").asText();
            } while (!next.isEmpty());

            assertThat(names).hasSize(1_200).doesNotHaveDuplicates();
        }
    }

    @Test
    void a_follower_stores_no_verdicts_until_it_leads() throws Exception {
        AtomicBoolean leads = new AtomicBoolean();
        try (Store store = embedded("one")) {
            store.history().storeWhile(leads::get);
            OUTAGE.forEach(store.listener()::accept);
            await().until(() -> !store.history().of(Rounds.WWW).isEmpty());
            assertThat(store.history().of(Rounds.WWW)).hasSize(3);

            leads.set(true);

            await().until(() -> timeline("?kind=verdict", "severity").contains("warning"));
        }
    }

    @Test
    @Tag("services")
    void while_postgresql_hangs_every_read_answers_from_memory() throws Exception {
        try (PostgresServer server = PostgresServer.start()) {
            hang(server, server.address(server.newDatabase()));
        }
    }

    @Test
    void the_shares_of_a_withdrawn_plan_end_with_its_withdrawal() throws Exception {
        try (Store first = embedded("one")) {
            first.listener().accept(decided(Rounds.shares(0, 10_000), 600));
            first.listener()
                    .accept(Event.of(Event.Type.PLAN_WITHDRAWN, NOW.minusSeconds(500), Rounds.WWW, "withdrawn")
                            .with("shares.default", Rounds.shares(5_000, 5_000)));
        }
        try (Store second = embedded("two")) {
            assertThat(second.decisions().of(Rounds.WWW)).hasSize(2);
            assertThat(read(HISTORY, "").at("/regions/0/shares").findValuesAsText("at"))
                    .contains(NOW.minusSeconds(500).toString());
        }
    }

    private void hang(PostgresServer server, StoreAddress address) throws Exception {
        try (Store store = open(address, "one");
                Store other = open(address, "two")) {
            await().until(() -> store.state().up());
            OUTAGE.forEach(store.listener()::accept);
            OUTAGE.forEach(other.listener()::accept);
            OUTAGE.forEach(api.journal::accept);
            drained(store);
            await().until(() -> timeline("", "id").size() == OUTAGE.size() + 1);
            assertThat(read(HISTORY, "").at("/regions/0/health")).hasSize(3);

            server.freeze();
            try {
                JsonNode timeline = read("/v1/timeline", "");
                assertThat(timeline.path("sentence").asText()).contains("the store cannot be read");
                assertThat(timeline.path("items")).hasSize(OUTAGE.size() + 1);
                JsonNode history = read(HISTORY, "");
                assertThat(history.path("sentence").asText()).contains("the store cannot be read");
                assertThat(history.at("/regions/0/shares")).hasSize(2);
                // These are what the other reading operations ask of the store.
                assertThat(store.interventions().all()).hasSize(1);
                assertThat(store.interventions().durability("d1")).isEqualTo(InterventionStore.Durability.STORE);
                assertThat(store.drills().all()).isEmpty();
                assertThat(store.replacedRecords().of(Rounds.WWW)).isPresent();
                assertThat(store.replacedRecords().damage(Rounds.WWW)).isEmpty();
            } finally {
                server.thaw();
            }
        }
    }
}

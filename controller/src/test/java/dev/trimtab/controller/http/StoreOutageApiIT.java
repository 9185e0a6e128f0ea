package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.store.StoreState;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The API while the store is unavailable. */
class StoreOutageApiIT extends AgainstRunningApi {
    private static final String DRAIN =
            "{\"cdn\":\"west\",\"names\":[\"*\"],\"ttl\":\"2h\",\"reason\":\"it fails\",\"emergency\":%s}";

    @BeforeEach
    void lose_the_store() {
        api.interventions.away(true);
        api.store.set(new StoreState("postgresql", false, Rounds.NOW, "PostgreSQL at db:5432/trimtab cannot be used"));
    }

    @Test
    void changes_that_must_be_stored_are_refused_with_503() throws Exception {
        HttpResponse<String> refused = send("POST", "/v1/drains", DRAIN.formatted("false"));
        assertThat(refused.statusCode()).isEqualTo(503);
        assertThat(refused.headers().firstValue("Retry-After")).isPresent();
        JsonNode problem = JSON.readTree(refused.body());
        assertThat(problem.path("code").asText()).isEqualTo("store-unavailable");
        assertThat(problem.path("detail").asText()).contains("the change was not accepted", "the store is unavailable");
        assertThat(api.interventions.all()).isEmpty();
        assertThat(api.wakes).hasValue(0);
    }

    @Test
    void an_emergency_drain_is_accepted_as_local() throws Exception {
        HttpResponse<String> accepted = send("POST", "/v1/drains", DRAIN.formatted("true"));
        assertThat(accepted.statusCode()).as(accepted.body()).isEqualTo(201);
        JsonNode drain = JSON.readTree(accepted.body());
        assertThat(contract().faults("/v1/drains", "post", 201, drain)).isEmpty();
        assertThat(drain.path("durable").asText()).isEqualTo("local");
        assertThat(api.interventions.all()).hasSize(1);
        assertThat(JSON.readTree(send("GET", "/v1/drains", "").body())
                        .path("items")
                        .get(0)
                        .path("durable")
                        .asText())
                .isEqualTo("local");
        assertThat(send("POST", "/v1/pins", "{\"emergency\":true}").statusCode())
                .as("only drains are")
                .isEqualTo(400);
    }

    @Test
    void every_change_is_in_the_audit_before_it_is_made() throws Exception {
        api.interventions.away(false);
        JsonNode drain = JSON.readTree(
                send("POST", "/v1/drains", DRAIN.formatted("false")).body());
        assertThat(drain.path("durable").asText()).isEqualTo("store");
        String id = drain.path("id").asText();
        api.now.set(api.now.get().plusSeconds(5));
        assertThat(send("DELETE", "/v1/drains/" + id, "").statusCode()).isEqualTo(200);
        assertThat(api.auditLog.chains().get("test"))
                .extracting(AuditLink::entry)
                .extracting(entry -> entry.action() + " " + entry.subject() + " " + entry.actor())
                .containsExactly("drain.start " + id + " api-token", "drain.end " + id + " api-token");
        api.interventions.away(true);
        send("POST", "/v1/drains", DRAIN.formatted("false"));
        assertThat(api.auditLog.chains().get("test"))
                .as("the attempt is audited although it was refused")
                .hasSize(3);
    }

    @Test
    void the_overview_starts_with_the_outage_of_the_store() throws Exception {
        JsonNode overview = JSON.readTree(send("GET", "/v1/overview", "").body());
        assertThat(contract().faults("/v1/overview", "get", 200, overview)).isEmpty();
        assertThat(overview.path("level").asText()).isEqualTo("alarm");
        assertThat(overview.path("sentence").asText())
                .contains("The store has been unavailable since", "PostgreSQL at db:5432");
        assertThat(overview.path("store").path("reachable").asBoolean()).isFalse();
        assertThat(overview.path("store").path("kind").asText()).isEqualTo("postgresql");
    }
}

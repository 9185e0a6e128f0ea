package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Reading, extending and ending one intervention, with conditions. */
class ExtensionIT extends AgainstRunningApi {
    private static final String DRAIN =
            "{\"cdn\":\"west\",\"names\":[\"*\"],\"ttl\":\"1h\",\"reason\":\"maintenance\"}";
    private static final String TWO_HOURS = "{\"ttl\":\"2h\"}";

    private String begun() throws Exception {
        return send("POST", "/v1/drains", DRAIN)
                .headers()
                .firstValue("Location")
                .orElseThrow();
    }

    private HttpResponse<String> conditional(String method, String path, String header, String tag, String body)
            throws Exception {
        HttpRequest request = request(path)
                .header("Content-Type", "application/json")
                .header(header, tag)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static String tag(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.headers().firstValue("ETag").orElseThrow();
    }

    @Test
    void a_drain_lasts_longer_after_its_extension() throws Exception {
        String drain = begun();
        api.now.set(api.now.get().plus(Duration.ofMinutes(50)));

        HttpResponse<String> extended = send("POST", drain + "/extend", TWO_HOURS);

        JsonNode shown = JSON.readTree(extended.body());
        assertThat(extended.statusCode()).as(extended.body()).isEqualTo(200);
        assertThat(contract().faults("/v1/drains/{id}/extend", "post", 200, shown))
                .isEmpty();
        assertThat(shown.path("until").asText())
                .isEqualTo(api.now.get().plus(Duration.ofHours(2)).toString());
        assertThat(JSON.readTree(get(drain).body())).isEqualTo(shown);
        assertThat(get("/v1/events?type=drain.extended&cdn=west").body()).contains("extended by api-token");
        assertThat(api.auditLog.chains().values().toString()).contains("drain.extend");
        assertThat(api.wakes).hasValue(2);
    }

    @Test
    void only_an_active_intervention_is_extended_and_never_shortened() throws Exception {
        String drain = begun();
        assertProblem(send("POST", drain + "/extend", "{\"ttl\":\"30m\"}"), 409, "conflict");
        for (String body :
                new String[] {"{}", "{\"ttl\":\"8d\"}", "{\"ttl\":2}", "{\"ttl\":\"2h\",\"reason\":\"x\"}"}) {
            assertProblem(send("POST", drain + "/extend", body), 400, "validation-failed");
        }
        assertProblem(send("POST", drain.replace("drains", "pins") + "/extend", TWO_HOURS), 404, "not-found");
        api.now.set(api.now.get().plus(Duration.ofHours(1)));
        assertProblem(send("POST", drain + "/extend", TWO_HOURS), 409, "conflict");
    }

    @Test
    void an_unchanged_answer_is_not_sent_again() throws Exception {
        String drain = begun();
        String tag = tag(get(drain));

        HttpResponse<String> again = conditional("GET", drain, "If-None-Match", "\"other\", W/" + tag, "");

        assertThat(again.statusCode()).isEqualTo(304);
        assertThat(again.body()).isEmpty();
        assertThat(again.headers().firstValue("ETag")).contains(tag);
        api.now.set(api.now.get().plus(Duration.ofHours(1)));
        assertThat(tag(conditional("GET", drain, "If-None-Match", tag, "")))
                .as("it has ended")
                .isNotEqualTo(tag);
        String config = tag(get("/v1/config"));
        assertThat(conditional("GET", "/v1/config", "If-None-Match", config, "").statusCode())
                .isEqualTo(304);
    }

    @Test
    void a_change_may_require_what_was_read() throws Exception {
        String drain = begun();
        String read = tag(get(drain));
        api.view.set(Optional.of(Rounds.follower()));
        assertThat(tag(get(drain))).as("waits for a leader here").isNotEqualTo(read);

        assertThat(conditional("POST", drain + "/extend", "If-Match", read, TWO_HOURS)
                        .statusCode())
                .as("read from another controller")
                .isEqualTo(200);

        assertProblem(
                conditional("POST", drain + "/extend", "If-Match", read, "{\"ttl\":\"3h\"}"),
                412,
                "precondition-failed");
        assertProblem(conditional("DELETE", drain, "If-Match", read, ""), 412, "precondition-failed");
        assertProblem(conditional("DELETE", drain + "?dryRun=true", "If-Match", read, ""), 412, "precondition-failed");
        api.now.set(api.now.get().plusSeconds(1));
        assertThat(conditional("DELETE", drain, "If-Match", "\"x\", " + tag(get(drain)), "")
                        .statusCode())
                .isEqualTo(200);
    }
}

package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.controller.cluster.EvidenceStore;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.ProbeEvidence;
import dev.trimtab.link.message.ProbeRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Probe evidence in the API, and requests for new probes. */
class EvidenceApiIT extends AgainstRunningApi {
    private static final String NAME = "/v1/names/www.steer.example.com";

    @Test
    void explain_and_evidence_show_the_results_of_probes() throws Exception {
        for (int i = 0; i < 30; i++) {
            api.shown.add(shown("vantage-" + i));
        }
        Contract contract = new Contract(send("GET", "/v1/openapi.json", "", 200));
        JsonNode all = send("GET", NAME + "/evidence", "", 200);
        JsonNode explained = send("GET", NAME + "/explain", "", 200);

        assertThat(contract.faults("/v1/names/{name}/evidence", "get", 200, all))
                .isEmpty();
        assertThat(contract.faults("/v1/names/{name}/explain", "get", 200, explained))
                .isEmpty();
        assertThat(all.path("items")).hasSize(30);
        assertThat(explained.path("evidence")).hasSize(EvidenceAnswers.EXPLAINED_MAX);
        assertThat(explained.path("text").toString())
                .contains("Seen from vantage-0 at 1970-01-01T00:00:00Z: west home fail (content), status 200, 11 bytes")
                .contains("cf-ray: 8f1-FRA; before that: status: status 503.");
        JsonNode one = explained.path("evidence").path(0);
        assertThat(one.path("vantage").asText()).isEqualTo("vantage-0");
        assertThat(one.path("outcome").asText()).isEqualTo("fail");
        assertThat(one.path("class").asText()).isEqualTo("content");
        assertThat(one.path("before").asText()).isEqualTo("status: status 503");
        assertThat(one.path("address").asText()).isEqualTo("192.0.2.1:443");
        assertThat(one.path("headers").path("cf-ray").asText()).isEqualTo("8f1-FRA");
        assertThat(one.path("certificates").path(0).path("nameCount").asInt()).isEqualTo(10_000);
        assertThat(one.path("body").asText()).isEqualTo("<html>sorry");
    }

    @Test
    void vantages_can_be_asked_to_probe_now() throws Exception {
        assertThat(send("POST", NAME + "/look", "{\"cdn\":\"west\"}", 202)
                        .path("asked")
                        .toString())
                .isEqualTo("[\"west\"]");
        assertThat(api.asked).containsExactly(new ProbeRequest(new TargetId(Rounds.WWW, new CdnId("west"))));
        assertThat(api.auditLog.chains().get("test"))
                .extracting(link -> link.entry().action() + ", " + link.entry().subject() + ", "
                        + link.entry().sentence())
                .containsExactly(
                        "name.look, www.steer.example.com., requested probes of west for www.steer.example.com.");
        assertThat(send("POST", NAME + "/look", "{}", 202).path("asked")).hasSizeGreaterThan(1);
        assertThat(send("POST", NAME + "/look", "{\"cdn\":\"nowhere\"}", 400)
                        .path("detail")
                        .asText())
                .contains("cdn must be a CDN of www.steer.example.com.");
        assertThat(send("POST", NAME + "/look", "{\"cdn\":7}", 400).path("code").asText())
                .isEqualTo("validation-failed");
        assertThat(send("POST", "/v1/names/none.example.com/look", "{}", 404)
                        .path("code")
                        .asText())
                .isEqualTo("not-found");
        assertThat(api.auditLog.chains().get("test"))
                .as("a refused request is not audited")
                .hasSize(2);
    }

    static EvidenceStore.Shown shown(String vantage) {
        CheckId check = new CheckId(
                new TargetId(Rounds.WWW, new CdnId("west")),
                new HostName("www.example.com"),
                new ProbeId("home"),
                AddressFamily.V6);
        ProbeResult result = new ProbeResult(
                check,
                ProbeResult.Turn.CONFIRMATION,
                new Outcome.Fail(FailureClass.CONTENT),
                new PhaseDurations(1, 2, 3, 4, 10),
                "status 200, 11 bytes of body without what must be there");
        ProbeEvidence evidence = new ProbeEvidence(
                result,
                Instant.EPOCH,
                "192.0.2.1:443",
                "HTTP/2, TLSv1.3",
                new TreeMap<>(Map.of("cf-ray", "8f1-FRA")),
                List.of(new ProbeEvidence.ShownCertificate(
                        "CN=www", "CN=ca", Instant.EPOCH, Instant.EPOCH, List.of("www.example.com"), 10_000, "ab")),
                List.of("trust old refuses the certificate"),
                "<html>sorry",
                Optional.of("status: status 503"));
        return new EvidenceStore.Shown(new VantageId(vantage), Instant.EPOCH, evidence);
    }

    private JsonNode send(String method, String path, String body, int status) throws Exception {
        HttpResponse<String> answer = send(method, path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        return JSON.readTree(answer.body());
    }
}

package dev.trimtab.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.SpecReader;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the chart installs around the controllers: jobs, routes, monitors and identities. */
class SurroundingsTest {
    private static final Rendered CREATED = Chart.example("created").render();

    @Test
    void the_example_for_two_real_cdns_needs_no_other_value() {
        Rendered example = new Chart(
                        List.of(Chart.read(Chart.FOLDER.resolve("examples/two-cdns.yaml"))), Chart.NEWEST, "trimtab")
                .render();

        assertThat(SpecReader.read(example.one("ConfigMap", "trimtab")
                        .at("/data/trimtab.yaml")
                        .asText()))
                .isInstanceOf(ConfigResult.Good.class);
    }

    @Test
    void the_configuration_is_checked_before_any_other_hook_runs() {
        int check = weight(CREATED.one("Job", "trimtab-validate"));

        assertThat(CREATED.one("ConfigMap", "trimtab-validate").path("data"))
                .isEqualTo(CREATED.one("ConfigMap", "trimtab").path("data"));
        assertThat(weight(CREATED.one("ConfigMap", "trimtab-validate"))).isLessThan(check);
        assertThat(List.of("ServiceAccount", "Role", "RoleBinding"))
                .allSatisfy(kind -> assertThat(weight(CREATED.one(kind, "trimtab-secrets")))
                        .isStrictlyBetween(check, weight(CREATED.one("Job", "trimtab-secrets"))));
    }

    private static int weight(JsonNode hook) {
        return hook.at("/metadata/annotations/helm.sh~1hook-weight").asInt();
    }

    @Test
    void only_a_hook_may_create_secrets_and_with_own_secrets_nobody_has_access() {
        assertThat(CREATED.one("Role", "trimtab-renewal").path("rules"))
                .singleElement()
                .satisfies(rule -> assertThat(rule.path("resourceNames")).hasSize(6));
        assertThat(Chart.three().render().all("Role").toString()).doesNotContain("secrets");
    }

    @Test
    void every_object_and_pod_has_the_namespace_and_the_common_labels() {
        assertThat(CREATED.objects()).allSatisfy(object -> {
            assertThat(object.at("/metadata/namespace").asText()).isEqualTo("elsewhere");
            assertThat(object.at("/metadata/labels/team").asText()).isEqualTo("edge");
            assertThat(object.at("/spec/selector").toString()).doesNotContain("team");
        });
        assertThat(CREATED.pods()).allMatch(pod -> pod.labels().has("team"));
        assertThat(CREATED.text()).doesNotContain("steering");
    }

    @Test
    void the_alerts_find_the_metrics_of_a_pod_monitor() {
        String job = CREATED.one("PodMonitor", "trimtab")
                .at("/spec/podMetricsEndpoints/0/relabelings/0/replacement")
                .asText();

        assertThat(AlertsTest.rules(Chart.example("created")))
                .allMatch(rule -> rule.path("expr").asText().contains("job=\"" + job + "\", namespace=\"elsewhere\""));
    }

    @Test
    void routes_lead_to_the_console_and_its_runbooks_but_not_to_the_metrics() {
        assertThat(CREATED.one("Ingress", "trimtab-api").findValuesAsText("path"))
                .containsExactly("/v1", "/console", "/status", "/status.json", "/runbooks")
                .isEqualTo(CREATED.one("HTTPRoute", "trimtab-api").findValuesAsText("value"));
    }

    @Test
    void each_cloud_gets_a_token_for_its_own_audience() {
        Rendered.Pod controller = CREATED.pod("StatefulSet/trimtab");

        assertThat(controller.spec().findValues("serviceAccountToken"))
                .extracting(
                        token -> "/etc/trimtab/identity/" + token.path("path").asText() + " "
                                + token.path("audience").asText())
                .hasSize(3)
                .contains(
                        controller.variable("AWS_WEB_IDENTITY_TOKEN_FILE") + " sts.amazonaws.com",
                        controller.variable("AZURE_FEDERATED_TOKEN_FILE") + " api://AzureADTokenExchange");
    }

    @Test
    void restricted_egress_allows_the_dns_port_of_openshift() {
        assertThat(Chart.three().render().all("NetworkPolicy"))
                .hasSize(2)
                .allSatisfy(policy -> assertThat(policy.at("/spec/egress").toString())
                        .contains("{\"port\":5353,\"protocol\":\"UDP\"},{\"port\":5353}"));
    }
}

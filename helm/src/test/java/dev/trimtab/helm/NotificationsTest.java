package dev.trimtab.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;

/** The values for notifications and the status page. */
class NotificationsTest {
    private static final String CONTROLLERS = "StatefulSet/trimtab";

    @Test
    void the_webhook_key_is_mounted_as_a_file() {
        Rendered.Pod pod = Chart.three().render().pod(CONTROLLERS);

        assertThat(pod.variable("TRIMTAB_NOTIFY_WEBHOOK")).isEqualTo("https://hooks.example.com:8443/trimtab");
        assertThat(pod.variable("TRIMTAB_NOTIFY_WEBHOOK_SECRET_FILE")).isEqualTo("/etc/trimtab/webhook/webhook-key");
        assertThat(pod.secretAt("/etc/trimtab/webhook")).isEqualTo("trimtab-webhook");
        assertThat(pod.variable("TRIMTAB_NOTIFY_ALERTMANAGER"))
                .isEqualTo("http://alertmanager-0.alertmanager:9093,http://alertmanager-1.alertmanager:9093");
    }

    @Test
    void secrets_of_services_are_mounted_as_files() {
        Rendered.Pod pod = Chart.three().render().pod(CONTROLLERS);

        assertThat(pod.variable("TRIMTAB_NOTIFY_PAGERDUTY_KEY_FILE")).isEqualTo("/etc/trimtab/pagerduty/pagerduty-key");
        assertThat(pod.secretAt("/etc/trimtab/pagerduty")).isEqualTo("trimtab-pagerduty");
        assertThat(pod.variable("TRIMTAB_NOTIFY_SLACK_URL_FILE")).isEqualTo("/etc/trimtab/slack/slack-url");
        assertThat(pod.secretAt("/etc/trimtab/slack")).isEqualTo("trimtab-slack");
        assertThat(pod.variable("TRIMTAB_NOTIFY_TEAMS_URL_FILE")).isEqualTo("/etc/trimtab/teams/teams-url");
        assertThat(pod.secretAt("/etc/trimtab/teams")).isEqualTo("trimtab-teams");
        assertThat(pod.variable("TRIMTAB_NOTIFY_MAIL_TO")).isEqualTo("oncall@example.com,team@example.com");
        assertThat(pod.variable("TRIMTAB_NOTIFY_MAIL_PASSWORD_FILE")).isEqualTo("/etc/trimtab/mail/mail-password");
        assertThat(pod.secretAt("/etc/trimtab/mail")).isEqualTo("trimtab-mail");
    }

    @Test
    void notifications_and_the_status_page_are_off_by_default() {
        assertThat(Chart.one().render().pod(CONTROLLERS).variables())
                .noneMatch(name -> name.startsWith("TRIMTAB_NOTIFY_"))
                .doesNotContain("TRIMTAB_STATUS_PAGE");
    }

    @Test
    void restricted_egress_allows_the_receivers_and_the_store() {
        JsonNode egress = Chart.three()
                .with("store: {postgresql: {address: 'db-1:5433,db-2:6432/trimtab'}}")
                .render()
                .one("NetworkPolicy", "trimtab-controllers")
                .at("/spec/egress");

        assertThat(egress)
                .filteredOn(rule -> !rule.has("to"))
                .extracting(rule -> rule.path("ports").toString())
                .contains(
                        "[{\"port\":9093}]",
                        "[{\"port\":8443}]",
                        "[{\"port\":587}]",
                        "[{\"port\":5433}]",
                        "[{\"port\":6432}]")
                .hasSize(8);
    }

    @Test
    void the_status_page_shows_the_configured_hosts() {
        assertThat(Chart.three().render().pod(CONTROLLERS).variable("TRIMTAB_STATUS_PAGE"))
                .isEqualTo("www.example.com,shop.example.com");
    }
}

package dev.trimtab.helm;

import static dev.trimtab.arch.GeneratedFile.checkPage;
import static dev.trimtab.arch.GeneratedFile.row;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.operations.alert.Alert;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Generates the reference page of the alerts: the controller's own, and those of the chart. */
class AlertsPageTest {
    @Test
    void the_page_is_up_to_date() throws IOException {
        checkPage("alerts.md", """
                # Alerts

                Alerts come from two places. The name of each alert links to its runbook.

                ## From the controller

                The leader sends these alerts as [notifications](../notifications.md), without Prometheus. One cause is one alert,
                however many names it affects. For names in mode `observe`, `failover-blocked` and `no-address` are only warnings.

                | alert | kind | severity | sent after | what is the matter |
                | --- | --- | --- | --- | --- |
                %s
                The `subject` of an alert is the CDN, the provider, the drill or the session. For `failover-blocked` it is the cause,
                such as `freeze ID`. For observed names it begins with `observe`.

                - `failover` ends when all names have their share back. If the CDN was drained or its names were set to `observe` meanwhile,
                  it ends when the CDN is healthy.
                - `failover-blocked` ends when its cause has been gone for a minute, and caches have followed.
                - `external-change` ends 15 minutes after the last change, unless the changed records are still there.
                - A fault that too few networks see for a quorum sends nothing. Only `trimtab status` shows it.
                - PagerDuty and Alertmanager get an alarm as `critical`. Alertmanager gets a notice as `info`.
                  PagerDuty gets a further alert each time that a problem grows,
                  because it does not page again for an open alert. All of them are resolved at the end.

                A message that is not accepted within 10 s is sent again after 5 s, then after twice as long each time, up to an hour.
                People then get only the newest state of a problem, and the webhook gets every event. A full queue drops its oldest
                messages. If a leader cannot read the store for 30 s, messages may repeat, and waiting ones may be lost.

                ## From Prometheus

                With `prometheusRule.enabled`, the chart installs [these rules](../../helm/trimtab/alerts.yaml) on the
                [metrics](api.md#metrics). They also fire when no controller can send a notification. Each alert has its settings in
                the [values](../../helm/trimtab/README.md) below `prometheusRule.alerts`. The table shows their defaults.
                `limit` is a share of the networks, a number of controllers, or days.

                | alert | severity | for | limit | summary |
                | --- | --- | --- | --- | --- |
                %s""".formatted(ofController(), ofChart()));
    }

    private static String ofController() {
        return Stream.of(Alert.Kind.values())
                .map(kind -> row(
                        link(kind.alertName(), kind.runbook()),
                        "`" + kind.word() + "`",
                        kind.severity().word(),
                        time(kind.settles()),
                        meaning(kind)))
                .collect(Collectors.joining());
    }

    private static String meaning(Alert.Kind kind) {
        return switch (kind) {
            case FAILOVER -> "Users were moved away from a CDN";
            case FAILOVER_BLOCKED -> "Users cannot leave a failing target";
            case BLIND -> "No agent reports, or some names have no quorum";
            case LEVER_LOST -> "A provider accepts no writes, or does not say whether a person holds the records";
            case NO_ADDRESS -> "Some name servers of a provider lack the records";
            case OVERLOADED -> "A CDN has more users than it can serve";
            case ERRORS -> "Requests of users fail, and no failover helps";
            case EXTERNAL_CHANGE -> "Another writer changes the records of a steered name";
            case EMERGENCY_SIGN_IN -> "A person has signed in with an emergency account";
            case DRILL -> "A drill is running";
            case DRILL_FAILED -> "A drill has failed. It is only listed as active: the end of the drill reports it";
            case TEST -> "An operator ran `trimtab notify test`";
        };
    }

    private static String ofChart() {
        StringBuilder rows = new StringBuilder();
        JsonNode defaults = yaml("values.yaml").at("/prometheusRule/alerts");
        for (JsonNode alert : yaml("alerts.yaml")) {
            String key = alert.path("key").asText();
            JsonNode values = defaults.path(key);
            rows.append(row(
                    link(
                            "Trimtab" + Character.toUpperCase(key.charAt(0)) + key.substring(1),
                            key.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT)),
                    values.path("severity").asText(),
                    values.path("for").asText(),
                    values.path("limit").asText(),
                    withoutTemplates(alert.path("summary").asText())));
        }
        return rows.toString();
    }

    private static String withoutTemplates(String summary) {
        return summary.replaceAll("\\{\\{ if .*\\{\\{ else }}|\\{\\{ end }}", "")
                .replaceAll("\\{\\{ \\$labels\\.(\\w+) }}", "*$1*")
                .replaceAll("\\{\\{ \\$value[^}]*}}", "…");
    }

    private static String link(String alert, String runbook) {
        return "[" + alert + "](../runbooks/" + runbook + ".md)";
    }

    private static String time(Duration time) {
        return time.toMinutes() > 0 ? time.toMinutes() + "m" : time.toSeconds() + "s";
    }

    private static JsonNode yaml(String file) {
        return new ObjectMapper().valueToTree(new Yaml().load(Chart.read(Chart.FOLDER.resolve(file))));
    }
}

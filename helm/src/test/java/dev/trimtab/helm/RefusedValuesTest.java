package dev.trimtab.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The chart rejects inconsistent values with a message that says how to fix them. */
class RefusedValuesTest {
    private static final Pattern FAIL = Pattern.compile("fail \\(?(?:printf )?\"([^\"]+)\"");

    /** @param example one of the chart's example values, to which the invalid values are added */
    record Case(String example, String values, String message) {
        @Override
        public String toString() {
            return values;
        }
    }

    private static final List<Case> CASES = List.of(
            new Case("one", "controller: {replicas: 2}", "controller.replicas is 2: set it to 1, or to 3"),
            new Case("three", "controller: {replicas: 4}", "controller.replicas is 4: set it to 1, or to 3"),
            new Case(
                    "one",
                    "controller: {replicas: 3}",
                    "controller.replicas is 3, but without PostgreSQL each controller has its own store: set store.postgresql.address"),
            new Case(
                    "three",
                    "store: {postgresql: {existingSecret: ''}}",
                    "store.postgresql.address is set: also set store.postgresql.user and store.postgresql.existingSecret"),
            new Case(
                    "three", "signIn: {oidc: {roles: []}}", "signIn.oidc.issuer is set: also set signIn.oidc.clientId"),
            new Case("three", "store: {postgresql: {user: ''}}", "store.postgresql.address is set: also set store"),
            new Case("three", "controller: {leadership: local}", "controller.leadership is local, so each of sever"),
            new Case("one", "controller: {leadership: postgresql}", "controller.leadership is postgresql: set store"),
            new Case(
                    "one",
                    "controller: {leadership: zone}",
                    "controller.leadership is zone: set controller.leadershipZone"),
            new Case("three", "keys: {existingSecret: ''}", "keys names entries of your own secret: set its name"),
            new Case(
                    "one",
                    "controller: {persistence: {accessModes: [ReadWriteMany]}}",
                    "SQLite can damage its file on a shared volume"),
            new Case("created", "serviceMonitor: {enabled: true}", "each controller would count twice"),
            new Case(
                    "created",
                    "gateway: {existingSecret: own}",
                    "gateway.hosts and gateway.remoteVantages are for the CA"),
            new Case(
                    "created",
                    "issuer: {existingSecret: own}",
                    "the CA that the chart creates signs for agents itself"),
            new Case("created", "gateway: {remoteVantages: [fra]}", "vantages has fra twice"),
            new Case("created", "controller: {workloadIdentity: {azureTenantId: ''}}", "azureTenantId belong together"),
            new Case("one", "commonLabels: {app.kubernetes.io/name: a}", "by which the chart selects its pods"),
            new Case("created", "ingress: {host: ''}", "ingress.enabled is true: set ingress.host"),
            new Case("created", "httpRoute: {parentRefs: []}", "name the HTTPS listener of a Gateway"),
            new Case(
                    "one",
                    "notifications: {webhook: {url: 'https://hooks.example.com'}}",
                    "notifications.webhook.url is set: create a secret with the entry webhook-key"),
            new Case(
                    "one",
                    "controller: {lingerSeconds: 40}",
                    "controller.lingerSeconds is 40, but controller.terminationGracePeriodSeconds leaves only 40 after"),
            new Case(
                    "three",
                    "serviceMonitor: {namespace: monitoring}",
                    "serviceMonitor.namespace is monitoring, but the secret trimtab-api with the API's CA certificate is in"),
            new Case(
                    "one",
                    "notifications: {mail: {server: 'smtp://mail.example.com:587', from: trimtab@example.com}}",
                    "notifications.mail.server is set: also set notifications.mail.from"),
            new Case(
                    "three",
                    "notifications: {mail: {existingSecret: ''}}",
                    "notifications.mail.user and notifications.mail.existingSecret, a secret"),
            new Case("one", "gateway: {existingSecret: ''}", "vantage fra has an existingSecret, which the CA that"),
            new Case("one", "existingConfigMap: mine", "config and existingConfigMap are both set: remove one of"),
            new Case("one", "config: ''", "there is no configuration: use --set-file config=trimtab.yaml"),
            new Case("one", "config: 'a: b: c'", "config is not valid YAML: "),
            new Case(
                    "three",
                    "vantages: [{name: fra, existingSecret: a}, {name: fra, existingSecret: b}]",
                    "vantages has fra twice: two agents with the same name reject each other's reports"),
            new Case("one", "vantages: [{name: fra}]", "vantage fra has no existingSecret: create a secret from"),
            new Case(
                    "one",
                    "vantages: [{name: waw, existingSecret: vantage-waw}]",
                    "vantage waw is not in the configuration, so controllers would reject its reports"),
            new Case("agents", "vantages: []", "controller.enabled is false and there are no vantages"),
            new Case("agents", "agent: {gateways: []}", "controller.enabled is false and agent.gateways is empty"),
            new Case("agents", "agent: {linkConfigMap: ''}", "the agents have no public key to verify controllers"));

    static List<Case> cases() {
        return CASES;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void inconsistent_values_are_rejected_with_a_fix(Case bad) {
        assertThatThrownBy(() -> Chart.example(bad.example()).with(bad.values()).render())
                .hasMessageContaining(bad.message());
    }

    @Test
    void every_error_message_in_the_templates_has_a_test_case() throws IOException {
        List<String> actual =
                CASES.stream().map(RefusedValuesTest::actualMessage).toList();
        try (Stream<Path> templates = Files.walk(Chart.FOLDER.resolve("templates"))) {
            List<String> templateMessages = templates
                    .filter(Files::isRegularFile)
                    .flatMap(file -> FAIL.matcher(Chart.read(file)).results())
                    .map(found -> found.group(1))
                    .toList();

            assertThat(templateMessages)
                    .hasSizeGreaterThan(15)
                    .allSatisfy(message ->
                            assertThat(actual).as(message).anyMatch(actualMessage -> matches(message, actualMessage)));
        }
    }

    private static String actualMessage(Case bad) {
        try {
            return Chart.example(bad.example()).with(bad.values()).text();
        } catch (IllegalStateException rejected) {
            return String.valueOf(rejected.getMessage());
        }
    }

    /** @param message with the placeholders of {@code printf} */
    private static boolean matches(String message, String actualMessage) {
        String pattern =
                Stream.of(message.split("%[sd]", -1)).map(Pattern::quote).collect(Collectors.joining(".+"));
        return Pattern.compile(pattern, Pattern.DOTALL).matcher(actualMessage).find();
    }
}

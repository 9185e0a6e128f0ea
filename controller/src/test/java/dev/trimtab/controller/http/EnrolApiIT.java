package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.controller.enrol.OwnCertificates;
import dev.trimtab.controller.enrol.VantageIssuer;
import dev.trimtab.controller.http.ApiPorts.ApiConfiguration;
import dev.trimtab.store.Configurations.Revision;
import dev.trimtab.store.Store;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests for enrolment tokens, and invalid ones to the public enrolment path. */
class EnrolApiIT extends AgainstRunningApi {
    @Test
    void a_token_with_a_network_adds_the_vantage_to_the_configuration() throws Exception {
        try (Store store = RunningApi.storeIn(directory);
                RunningApi enrolling = new RunningApi(
                        directory,
                        Optional.of(new ApiConfiguration(store.configurations(), new SecretsFolder(directory))),
                        Optional.empty(),
                        Optional.of(issuer()))) {
            String before = RunningApi.configuration();
            store.configurations().put(new Revision(1, Rounds.NOW, "ops", "first", before));
            enrolling.keys.put("iad", "key of a removed machine");

            HttpResponse<String> answer = post(enrolling, "/v1/enrolment-tokens", """
                    {"vantage":"iad","gateways":"gw.example.com:7443","ttl":"1h","reason":"new",
                     "network":"AS64503","region":"eu"}""");

            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
            assertThat(contract().faults("/v1/enrolment-tokens", "post", 201, JSON.readTree(answer.body())))
                    .isEmpty();
            assertThat(answer.body()).contains("Revision 2 of the configuration has vantage iad");
            assertThat(store.configurations().newest().orElseThrow().text())
                    .isEqualTo(
                            before.replace("\nprobes:", "\n  - { name: iad, region: eu, network: AS64503 }\nprobes:"));
            assertThat(enrolling.keys).containsEntry("iad", "");
            assertThat(enrolling.auditLog.chains().toString()).contains("and with it the vote of this vantage");
        }
    }

    @Test
    void with_separate_stores_the_configuration_needs_the_key() throws Exception {
        OwnCertificates certificates = new OwnCertificates(directory.resolve("gateway"));
        certificates.update(List.of("localhost"), Rounds.NOW);
        VantageIssuer issuer = new VantageIssuer(
                certificates.issuer(),
                certificates.gateway(),
                KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate());
        try (RunningApi enrolling = new RunningApi(
                directory,
                Optional.empty(),
                Optional.empty(),
                Optional.of(issuer),
                Optional.empty(),
                keys -> Optional.empty())) {
            HttpResponse<String> token = post(enrolling, "/v1/enrolment-tokens", """
                    {"vantage":"iad","gateways":"gw.example.com:7443","ttl":"1h","reason":"new"}""");
            KeyPairGenerator tls = KeyPairGenerator.getInstance("EC");
            tls.initialize(new ECGenParameterSpec("secp256r1"));
            HttpResponse<String> joined = post(
                    enrolling,
                    "/enrol",
                    JSON.createObjectNode()
                            .put(
                                    "secret",
                                    JSON.readTree(token.body()).path("secret").asText())
                            .put("tlsKey", base64(tls.generateKeyPair()))
                            .put(
                                    "signingKey",
                                    base64(KeyPairGenerator.getInstance("Ed25519")
                                            .generateKeyPair()))
                            .toString());

            assertThat(JSON.readTree(joined.body()).path("note").asText())
                    .as(joined.body())
                    .contains("as soon as vantage iad has this publicKey in the configuration of each controller");
            assertThat(enrolling.keys).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"::1:7443", "127.0.0.1:99999", "0.0.0.0:7443", "[::]:7443", "gw.example.com:7443,gw:0"})
    void no_token_is_made_for_an_address_to_which_nobody_can_connect(String gateways) throws Exception {
        try (RunningApi enrolling =
                new RunningApi(directory, Optional.empty(), Optional.empty(), Optional.of(issuer()))) {
            HttpResponse<String> answer = post(enrolling, "/v1/enrolment-tokens", """
                    {"vantage":"iad","gateways":"%s","ttl":"1h","reason":"new"}""".formatted(gateways));

            assertProblem(answer, 400, "validation-failed");
            assertThat(answer.body()).contains("no agent can connect to");
        }
    }

    private static String base64(KeyPair keys) {
        return Base64.getEncoder().encodeToString(keys.getPublic().getEncoded());
    }

    private HttpResponse<String> post(RunningApi api, String path, String body) throws Exception {
        return client.send(
                HttpRequest.newBuilder(URI.create(api.url + path))
                        .header("Authorization", "Bearer " + RunningApi.tokenOf(Caller.Role.CONFIG_ADMIN))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"tlsKey\":null}",
                "{\"tlsKey\":\"\",\"signingKey\":null}",
                "{\"tlsKey\":[1]}",
                "{\"secret\":\"\",\"tlsKey\":\"!\",\"signingKey\":\"\"}"
            })
    void a_request_without_valid_keys_is_refused(String body) throws Exception {
        try (RunningApi enrolling =
                new RunningApi(directory, Optional.empty(), Optional.empty(), Optional.of(issuer()))) {
            HttpResponse<String> answer = client.send(
                    HttpRequest.newBuilder(URI.create(enrolling.url + "/enrol"))
                            .header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());

            assertProblem(answer, 400, "validation-failed");
            assertThat(answer.body()).contains("signingKey");
        }
    }
}

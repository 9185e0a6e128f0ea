package dev.trimtab.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentTest {
    @TempDir
    Path folder;

    private final Map<String, String> variables = new TreeMap<>();

    @BeforeEach
    void requiredVariables() throws IOException {
        variables.put("TRIMTAB_CONFIG", file("trimtab.yaml"));
        variables.put("TRIMTAB_STATE", folder.toString());
        variables.put("TRIMTAB_API_TOKEN_FILE", file("token"));
    }

    private String file(String name) throws IOException {
        return Files.writeString(folder.resolve(name), "").toString();
    }

    private List<String> problems() {
        return switch (Environment.read(variables)) {
            case Environment.Reading.Good good -> List.of();
            case Environment.Reading.Bad bad -> bad.problems();
        };
    }

    @Test
    void a_certificate_without_its_key_and_a_key_without_its_certificate_are_refused() throws IOException {
        assertThat(problems()).isEmpty();

        variables.put("TRIMTAB_API_CERT_FILE", file("tls.crt"));
        assertThat(problems())
                .containsExactly("TRIMTAB_API_CERT_FILE is set and TRIMTAB_API_KEY_FILE is not:"
                        + " set both for HTTPS, or neither for plain HTTP");

        variables.put("TRIMTAB_API_KEY_FILE", file("tls.key"));
        assertThat(problems()).isEmpty();

        variables.put("TRIMTAB_API_KEY_FILE", folder.resolve("absent").toString());
        assertThat(problems()).containsExactly("TRIMTAB_API_KEY_FILE: " + folder.resolve("absent") + " cannot be read");
    }

    @Test
    void only_a_single_controller_creates_the_gateways_certificates() throws IOException {
        variables.put("TRIMTAB_GATEWAY", "127.0.0.1:7443");
        assertThat(Environment.read(variables))
                .isInstanceOfSatisfying(
                        Environment.Reading.Good.class,
                        good -> assertThat(good.environment().issuer()).isPresent());

        variables.put("TRIMTAB_CLUSTER_MEMBERS", "192.0.2.2:5701");
        variables.put("TRIMTAB_CLUSTER_KEY_FILE", file("cluster"));
        assertThat(problems())
                .anySatisfy(problem -> assertThat(problem)
                        .contains(
                                "only a single controller creates certificates itself",
                                "trimtab pki issue gateway/NAME"));
    }

    @Test
    void enrolment_needs_a_gateway() throws IOException {
        variables.put("TRIMTAB_ISSUER_CERT_FILE", file("tls.crt"));
        variables.put("TRIMTAB_ISSUER_KEY_FILE", file("tls.key"));

        assertThat(problems())
                .containsExactly("TRIMTAB_ISSUER_CERT_FILE is set and TRIMTAB_GATEWAY is not:"
                        + " agents that join connect through the gateway");
    }
}

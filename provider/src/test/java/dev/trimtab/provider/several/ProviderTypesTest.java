package dev.trimtab.provider.several;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.spec.CredentialSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.Adapters;
import dev.trimtab.provider.ProviderTypes;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.ServiceLimits;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderTypesTest {
    private static final Map<String, String> REQUIRED_SETTINGS = Map.of(
            "url",
            "http://127.0.0.1",
            "server",
            "127.0.0.1",
            "keyName",
            "key.example.com",
            "project",
            "example",
            "datacenters",
            "edge-a=1",
            "subscriptionId",
            "00000000-0000-0000-0000-000000000000",
            "resourceGroup",
            "dns");

    @Test
    void every_type_of_the_configuration_has_an_entry() {
        assertThat(ProviderSettings.required().keySet())
                .isNotEmpty()
                .allMatch(type ->
                        ProviderTypes.capabilities(provider(type, Map.of())).isPresent());
    }

    @Test
    void an_unknown_type_has_no_capabilities_no_limits_and_no_adapter() {
        assertThat(ProviderTypes.capabilities(provider("other", Map.of()))).isEmpty();
        assertThat(ProviderTypes.limits(provider("other", Map.of()))).isEqualTo(ServiceLimits.NONE);
        assertThat(open("other", "file")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "google, 10",
        "route53, 8",
        "akamai-gtm, 5",
        "cloudflare, 20",
        "cloudflare-lb, 20",
        "azure-dns, 8",
        "azure-traffic-manager, 8"
    })
    void the_rate_of_calls_is_the_default_unless_one_is_given(String type, int usual) {
        assertThat(callsPerSecond(provider(type, Map.of()))).isEqualTo(usual);
        assertThat(callsPerSecond(provider(type, Map.of("callsPerSecond", "3"))))
                .isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"powerdns", "rfc2136", "akamai-gtm", "cloudflare", "cloudflare-lb", "ns1"})
    void these_types_have_an_adapter_only_with_a_file_as_credential(String type) {
        assertThat(open(type, "aws")).isEmpty();
        assertThat(open(type, "file")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"google", "route53"})
    void these_types_judge_other_credentials_in_their_adapter(String type) {
        assertThat(open(type, "aws")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"azure-dns", "azure-traffic-manager"})
    void azure_names_a_credential_that_it_does_not_support(String type) {
        assertThat(open(type, "file")).isPresent();
        assertThatThrownBy(() -> open(type, "aws")).hasMessageContaining("credential key has type aws");
    }

    @Test
    void the_embedded_server_has_no_adapter_here() {
        assertThat(open("embedded", "file")).isEmpty();
    }

    private static int callsPerSecond(ProviderSpec provider) {
        return ProviderTypes.limits(provider).calls().orElseThrow().perSecond();
    }

    /** Without Vert.x, as in {@code trimtab validate}. */
    private static Optional<DnsProvider> open(String type, String credentialType) {
        Adapters adapters = new Adapters(Optional.empty(), Map.of(), InstantSource.system(), (provider, alarm) -> {});
        return adapters.open(new AdapterDefinition(
                provider(type, REQUIRED_SETTINGS),
                Optional.of(new CredentialSpec("key", credentialType, new TreeMap<>())),
                Optional.empty(),
                new TreeMap<>()));
    }

    private static ProviderSpec provider(String type, Map<String, String> settings) {
        return new ProviderSpec(
                new ProviderId("dns"), type, "steer.example.com.", Optional.of("key"), new TreeMap<>(settings));
    }
}

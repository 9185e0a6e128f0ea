package dev.trimtab.provider.several;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.config.ConfigFile;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.provider.Adapters;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.server.StandIn;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Providers without {@code credential}, whose secret is in a file that a variable names. */
class VariableNamedSecretTest {
    private static final String PUBLIC_KEY = "MCowBQYDK2VwAyEAk/foEtNsg4pVUW3BjZ0QRB9hjpuPvpdcef51hOZU1+k=";

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @ParameterizedTest
    @CsvSource({
        "cloudflare, CLOUDFLARE_DNS_API_TOKEN_FILE",
        "cloudflare-lb, CLOUDFLARE_DNS_API_TOKEN_FILE",
        "akamai-gtm, AKAMAI_EDGERC",
        "ns1, NS1_API_KEY_FILE"
    })
    void the_secret_is_found_by_the_variable_and_its_absence_is_explained(String type, String variable)
            throws Exception {
        try (StandIn vendor = Vendor.open(type, folder)) {
            String secret = vendor.credential().replaceFirst(".*path: \"(.*)\".*", "$1");

            assertThat(read(vendor, Map.of(variable, secret))).isInstanceOf(ReadResult.Read.class);
            assertThat(read(vendor, Map.of()).toString()).contains("WRONG_KEY", variable);
        }
    }

    private ReadResult read(StandIn vendor, Map<String, String> variables) throws IOException {
        Spec spec = spec(vendor.provider().replace("credential: vendor, ", ""), vendor.zone());
        ProviderSpec provider = spec.providers().values().iterator().next();
        Adapters adapters = new Adapters(Optional.of(vertx), variables, InstantSource.system(), (id, trouble) -> {});
        try (DnsProvider adapter =
                adapters.open(AdapterDefinition.of(spec, provider)).orElseThrow()) {
            return adapter.read(SteeredName.of("www." + vendor.zone()), Duration.ofSeconds(10));
        }
    }

    private Spec spec(String provider, String zone) throws IOException {
        Path file = Files.writeString(folder.resolve("trimtab.yaml"), """
                apiVersion: trimtab.dev/v1
                kind: Config
                providers: [%s]
                cdns: [{ name: edge-a, kind: edge }]
                vantages: [{ name: fra, region: default, network: AS64500, publicKey: "%s" }]
                probes: { page: { kind: cached-object, request: { path: "/" }, assertions: [{ source: status, in: [200] }] } }
                names: [{ name: www.%s, hosts: [www.example.com], probes: [page], targets: [{ cdn: edge-a, address: a.example.net, weight: 1 }] }]
                """.formatted(provider, PUBLIC_KEY, zone));
        return switch (ConfigFile.read(file)) {
            case ConfigResult.Good good -> good.spec();
            case ConfigResult.Bad bad -> throw new AssertionError(bad.problems().toString());
        };
    }
}

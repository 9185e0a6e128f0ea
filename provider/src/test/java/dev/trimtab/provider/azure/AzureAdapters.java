package dev.trimtab.provider.azure;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.spec.CredentialSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.CallBudget;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Creates adapters for the fake service, with their credentials. */
record AzureAdapters(Vertx vertx, FakeAzure service, InstantSource clock, Consumer<String> alarm) {
    static final String DNS_ZONE = "steer.example.";
    static final String PROFILE_ZONE = "trafficmanager.net.";

    AzureAdapters(Vertx vertx, FakeAzure service) {
        this(vertx, service, InstantSource.system(), alarm -> {});
    }

    static FakeAzure open() {
        return open(InstantSource.system());
    }

    static FakeAzure open(InstantSource clock) {
        return new FakeAzure(DNS_ZONE.substring(0, DNS_ZONE.length() - 1), clock);
    }

    static Optional<CredentialSpec> file(Path folder, String secret) {
        String file = principal(folder, secret).toString();
        return Optional.of(new CredentialSpec("principal", "file", new TreeMap<>(Map.of("path", file))));
    }

    /** A service principal's file in the format of Azure's own tool. */
    static Path principal(Path folder, String secret) {
        return write(
                folder.resolve("principal-" + secret.hashCode() + ".json"),
                "{\"appId\":\"%s\",\"displayName\":\"trimtab\",\"password\":\"%s\",\"tenant\":\"%s\"}"
                        .formatted(FakeAzure.CLIENT, secret, FakeAzure.TENANT));
    }

    static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** @param settings in pairs, in addition to those that lead to the fake */
    DnsProvider provider(String type, URI endpoint, Optional<CredentialSpec> credential, String... settings) {
        TreeMap<String, String> variables = new TreeMap<>();
        variables.put("AZURE_AUTHORITY_HOST", service.endpoint().toString());
        return provider(type, endpoint, credential, variables, settings);
    }

    DnsProvider provider(
            String type,
            URI endpoint,
            Optional<CredentialSpec> credential,
            Map<String, String> variables,
            String... settings) {
        boolean profiles = type.equals("azure-traffic-manager");
        TreeMap<String, String> all = new TreeMap<>();
        all.put("subscriptionId", FakeAzure.SUBSCRIPTION);
        all.put("resourceGroup", FakeAzure.GROUP);
        all.put("endpoint", endpoint.toString());
        String zone = profiles ? PROFILE_ZONE : DNS_ZONE;
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        all.values().remove("");
        ProviderSpec spec = new ProviderSpec(
                new ProviderId("az"), type, all.getOrDefault("zone", zone), Optional.of("principal"), all);
        AdapterDefinition definition = new AdapterDefinition(spec, credential, Optional.empty(), new TreeMap<>());
        AdapterEnvironment environment = new AdapterEnvironment(
                Optional.of(vertx), variables, new CallBudget(1_000), clock, alarm, new OtherClocks());
        return profiles
                ? new TrafficManagerProvider(definition, environment)
                : new AzureDnsProvider(definition, environment);
    }
}

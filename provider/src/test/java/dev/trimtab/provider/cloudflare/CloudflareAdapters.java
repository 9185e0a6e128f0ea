package dev.trimtab.provider.cloudflare;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.contract.SampleSets;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.CallBudget;
import dev.trimtab.provider.server.Definitions;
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

/** Creates adapters of both types for a service on loopback. */
final class CloudflareAdapters extends SampleSets {
    static final String ZONE = "steer.example.";
    static final String TOKEN = "v1.0-the-right-token-0123456789";
    static final String WRONG_TOKEN = "v1.0-a-wrong-token-9876543210";
    private static final int CALLS_PER_SECOND = 10_000;

    private CloudflareAdapters() {}

    static CloudflareProvider plain(AdapterEnvironment environment, URI service, Path token, String... settings) {
        return new CloudflareProvider(Definitions.withFile(spec("cloudflare", service, settings), token), environment);
    }

    static LoadBalancerProvider balancing(AdapterEnvironment environment, URI service, Path token, String... settings) {
        return new LoadBalancerProvider(
                Definitions.withFile(spec("cloudflare-lb", service, settings), token, REGIONS), environment);
    }

    /** Has an ample call budget: the adapters apply their own {@code callsPerSecond}. */
    static AdapterEnvironment environment(Vertx vertx, InstantSource clock) {
        return new AdapterEnvironment(
                Optional.of(vertx), Map.of(), new CallBudget(CALLS_PER_SECOND), clock, alarm -> {}, new OtherClocks());
    }

    private static ProviderSpec spec(String type, URI service, String... settings) {
        TreeMap<String, String> all = new TreeMap<>(Map.of(
                "zoneId",
                FakeCloudflare.ZONE_ID,
                "accountId",
                FakeCloudflare.ACCOUNT_ID,
                "endpoint",
                service + "/client/v4",
                "plan",
                "enterprise",
                "callsPerSecond",
                String.valueOf(CALLS_PER_SECOND)));
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        all.values().removeIf(String::isEmpty);
        return new ProviderSpec(new ProviderId("cf"), type, ZONE, Optional.of("token"), all);
    }

    static Path write(Path file, String token) {
        try {
            return Files.writeString(file, token + "\n");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

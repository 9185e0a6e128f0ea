package dev.trimtab.provider.ns1;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.contract.SampleSets;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.RegionSpec;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.CallBudget;
import dev.trimtab.provider.server.Definitions;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates adapters for the fake service, with their key files. */
final class Ns1Adapters extends SampleSets {
    static final String ZONE = "steer.example.";
    static final String RIGHT = "canary-of-the-right-key";
    static final String WRONG = "canary-of-the-wrong-key";

    private Ns1Adapters() {}

    /** A clock that runs a thousand times faster, so that rate limits recover during a test. */
    static InstantSource hurried() {
        Instant began = Instant.now();
        return () -> began.plus(Duration.between(began, Instant.now()).multipliedBy(1_000));
    }

    static Ns1Provider provider(Vertx vertx, InstantSource clock, URI endpoint, Path keyFile, String... settings) {
        return provider(vertx, clock, endpoint, keyFile, REGIONS, settings);
    }

    static Ns1Provider provider(
            Vertx vertx,
            InstantSource clock,
            URI endpoint,
            Path keyFile,
            SortedMap<RegionId, RegionSpec> regions,
            String... settings) {
        TreeMap<String, String> all = new TreeMap<>();
        all.put("endpoint", endpoint.toString());
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        return new Ns1Provider(
                Definitions.withFile(
                        new ProviderSpec(new ProviderId("ns1"), "ns1", ZONE, Optional.of("key"), all),
                        keyFile,
                        regions),
                new AdapterEnvironment(
                        Optional.of(vertx), Map.of(), new CallBudget(10_000), clock, alarm -> {}, new OtherClocks()));
    }

    static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

package dev.trimtab.provider.route53;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.contract.SampleSets;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.spec.CredentialSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.CallBudget;
import dev.trimtab.provider.aws.AccessKey;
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

/** Creates adapters for the fake service, with their key files. */
final class Route53Adapters extends SampleSets {
    static final String ZONE = "steer.example.";
    static final AccessKey RIGHT = new AccessKey("AKIDRIGHT", "canary-secret-of-the-right-key", Optional.empty());
    static final AccessKey WRONG =
            new AccessKey("AKIDWRONG", "canary-secret-of-the-wrong-key", Optional.of("canary-token"));

    private Route53Adapters() {}

    static Route53Provider provider(Vertx vertx, URI endpoint, Path keyFile, String... settings) {
        return provider(vertx, InstantSource.system(), endpoint, file(keyFile), Map.of(), alarm -> {}, settings);
    }

    static Optional<CredentialSpec> file(Path keys) {
        return Optional.of(new CredentialSpec("keys", "file", new TreeMap<>(Map.of("path", keys.toString()))));
    }

    static Route53Provider provider(
            Vertx vertx,
            InstantSource clock,
            URI endpoint,
            Optional<CredentialSpec> credential,
            Map<String, String> variables,
            Consumer<String> alarm,
            String... settings) {
        TreeMap<String, String> all = new TreeMap<>();
        all.put("zoneId", FakeRoute53.ZONE_ID);
        all.put("endpoint", endpoint.toString());
        all.put("callsPerSecond", "1000");
        all.put("changesPerSecond", "1000000");
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        all.values().removeIf(String::isEmpty);
        return new Route53Provider(
                new AdapterDefinition(
                        new ProviderSpec(new ProviderId("r53"), "route53", ZONE, Optional.of("keys"), all),
                        credential,
                        Optional.empty(),
                        REGIONS),
                new AdapterEnvironment(
                        Optional.of(vertx),
                        variables,
                        new CallBudget(Integer.parseInt(all.get("callsPerSecond"))),
                        clock,
                        alarm,
                        new OtherClocks()));
    }

    static Path write(Path file, AccessKey keys) {
        return write(
                file,
                """
                [default]
                aws_access_key_id = %s
                aws_secret_access_key = %s
                """.formatted(keys.accessKey(), keys.secret())
                        + keys.sessionToken()
                                .map(token -> "aws_session_token=" + token + "\n")
                                .orElse(""));
    }

    static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

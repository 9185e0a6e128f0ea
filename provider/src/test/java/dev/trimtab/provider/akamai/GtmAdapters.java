package dev.trimtab.provider.akamai;

import com.fasterxml.jackson.databind.node.ObjectNode;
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
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Creates adapters for the fake service, with their key files. */
final class GtmAdapters extends SampleSets {
    static final String DOMAIN = "steer.example";
    static final String ZONE = DOMAIN + ".";

    /** The credentials that the fake accepts. */
    static final EdgeRc RIGHT = new EdgeRc(
            "akab-right.luna.akamaiapis.net",
            "akab-client-token-right",
            "akab-access-token-right",
            "canary-secret-right");

    static final EdgeRc WRONG = new EdgeRc(
            "akab-right.luna.akamaiapis.net",
            "akab-client-token-right",
            "akab-access-token-right",
            "canary-secret-wrong");

    private static final String CENTERS = "cdn0=3130,cdn1=3131,cdn2=3132,eu=3141,na=3142";

    private GtmAdapters() {}

    static AkamaiGtmProvider provider(Vertx vertx, URI endpoint, Path edgeRc, String... settings) {
        return provider(vertx, InstantSource.system(), endpoint, edgeRc, settings);
    }

    static AkamaiGtmProvider provider(Vertx vertx, InstantSource clock, URI endpoint, Path edgeRc, String... settings) {
        TreeMap<String, String> all = new TreeMap<>(Map.of("endpoint", endpoint.toString(), "datacenters", CENTERS));
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        return new AkamaiGtmProvider(
                Definitions.withFile(
                        new ProviderSpec(
                                new ProviderId("gtm"),
                                "akamai-gtm",
                                all.getOrDefault("zone", ZONE),
                                Optional.of("keys"),
                                all),
                        edgeRc,
                        REGIONS),
                new AdapterEnvironment(
                        Optional.of(vertx),
                        Map.of(),
                        new CallBudget(Integer.parseInt(all.getOrDefault("callsPerSecond", "2000"))),
                        clock,
                        alarm -> {},
                        new OtherClocks()),
                all.containsKey("alwaysLook") ? Duration.ZERO : AkamaiGtmProvider.FRESH);
    }

    /** A property that a person could have created. */
    static String foreign(String name) {
        ObjectNode json = Property.fresh(name, "failover").json().put("comments", "by hand");
        json.withArray("trafficTargets")
                .addObject()
                .put("datacenterId", 3130)
                .put("enabled", true)
                .put("weight", 1)
                .put("handoutCName", "legacy.example.org");
        return json.toString();
    }

    static Path write(Path file, EdgeRc client) {
        return write(
                file, """
                [default]
                client_secret = %s
                host = %s/
                access_token = %s
                client_token = %s
                """.formatted(client.clientSecret(), client.host(), client.accessToken(), client.clientToken()));
    }

    static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

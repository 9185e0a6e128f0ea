package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries the embedded DNS server through common resolvers while their cached records and delegations expire. */
@Tag("networks")
class RecursiveResolversIT {
    private static final String SERVER = "198.51.100.53";

    /** Queries to each resolver for each name. 1200 take five minutes. */
    private static final int ROUNDS = Integer.getInteger("trimtab.resolver.rounds", 160);

    @TempDir
    Path folder;

    @Test
    void no_query_fails_whether_or_not_the_zone_has_the_address_of_its_name_server() throws Exception {
        try (NetworkNamespace network = NetworkNamespace.create();
                JavaProcess controller = controllerWithPublishedNames(network);
                RecursiveResolvers resolvers = RecursiveResolvers.start(
                        network,
                        Files.createDirectories(folder.resolve("resolvers")),
                        SERVER,
                        List.of("here.example.", "there.example."),
                        "edge-a.example.net. 2 IN A 192.0.2.11\nedge-b.example.net. 2 IN A 192.0.2.12\n")) {
            assertThat(resolvers).isNotNull();
            for (int port : RecursiveResolvers.RESOLVERS.values()) {
                Awaitility.await("the resolver at port " + port)
                        .atMost(Duration.ofMinutes(3))
                        .until(() -> {
                            assertThat(controller.alive())
                                    .as(controller.output())
                                    .isTrue();
                            return failures(network, port).isEmpty();
                        });
            }

            Map<String, List<String>> failed = new TreeMap<>();
            int[] round = {0};
            Awaitility.await("all queries")
                    .atMost(Duration.ofHours(1))
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> {
                        RecursiveResolvers.RESOLVERS.forEach((resolver, port) -> failures(network, port)
                                .forEach(output -> failed.computeIfAbsent(resolver, none -> new ArrayList<>())
                                        .add(output)));
                        return ++round[0] == ROUNDS;
                    });
            System.out.printf("%d queries through each of %s%n", 2 * ROUNDS, RecursiveResolvers.RESOLVERS.keySet());
            assertThat(failed).isEmpty();
        }
    }

    /** Wrong answers for the two names. */
    private static List<String> failures(NetworkNamespace network, int port) {
        List<String> failures = new ArrayList<>();
        for (String name : List.of("n0.here.example.", "n1.there.example.")) {
            String output = network.dig("@127.0.0.1", "-p", Integer.toString(port), name, "A");
            if (!output.contains("status: NOERROR") || !output.contains("192.0.2.1")) {
                failures.add(output);
            }
        }
        return failures;
    }

    /** Publishes the names in the host's network, then starts the controller in the given one, where it serves them. */
    private JavaProcess controllerWithPublishedNames(NetworkNamespace network) throws Exception {
        try (SmallFleet fleet = new SmallFleet(folder, 1, 2, 3, "-Xmx160m")) {
            Files.writeString(
                    folder.resolve("trimtab.yaml"),
                    fleet.configuration()
                            .text()
                            .replace(
                                    "providers:\n",
                                    "providers:\n  - { name: there, type: embedded, zone: there.example, records: [\"ns1 A "
                                            + SERVER + "\"] }\n")
                            .replace("name: n1.here.example", "name: n1.there.example")
                            .replace("ttl: 5s", "ttl: 1s"));
            fleet.start(0);
            fleet.watch();
            fleet.await(
                    "both names to be served",
                    () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B)
                            && Sampler.answers(fleet.dns(0), "n1.there.example.")
                                            .size()
                                    == 2);
            fleet.stop(0);
        }
        network.addAddress(SERVER + "/32");
        Map<String, String> environment = new HashMap<>();
        environment.put("TRIMTAB_CONFIG", folder.resolve("trimtab.yaml").toString());
        environment.put("TRIMTAB_STATE", folder.resolve("state0").toString());
        environment.put("TRIMTAB_API_TOKEN_FILE", folder.resolve("token").toString());
        environment.put("TRIMTAB_DNS", SERVER + ":53");
        return JavaProcess.start(
                network.commandPrefix(),
                "dev.trimtab.controller.ControllerMain",
                environment,
                List.of("-Xmx160m"),
                List.of(),
                folder.resolve("controller.log"));
    }
}

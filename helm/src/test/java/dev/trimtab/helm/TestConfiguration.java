package dev.trimtab.helm;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A configuration with one name and two CDN edges that respond to {@code /livez}. */
final class TestConfiguration {
    static final String NAME = "www.steer.example.com";

    private TestConfiguration() {}

    /**
     * @param port the port of both edges
     * @param networks the quorum; each agent is in another network
     */
    static String between(String alpha, String beta, int port, int networks, Secrets secrets, List<String> vantages) {
        String vantageEntries = IntStream.range(0, vantages.size())
                .mapToObj(number -> "  - { name: %s, region: default, network: AS6450%d, publicKey: \"%s\" }\n"
                        .formatted(vantages.get(number), number, secrets.publicKey(vantages.get(number))))
                .collect(Collectors.joining());
        return """
                apiVersion: trimtab.dev/v1
                kind: Config
                defaults:
                  automation: auto
                  detect: { interval: 2s, timeout: 1s }
                  quorum: { networks: %1$d, reporting: %1$d }
                providers: [{ name: here, type: embedded, zone: steer.example.com }]
                cdns: [{ name: alpha, kind: edge }, { name: beta, kind: edge }]
                vantages:
                %2$sprobes:
                  alive:
                    kind: application
                    request: { scheme: http, port: %3$d, path: /livez }
                    assertions: [{ source: status, in: [200] }]
                names:
                  - name: %4$s
                    probes: [alive]
                    targets:
                      - { cdn: alpha, address: %5$s, weight: 50 }
                      - { cdn: beta, address: %6$s, weight: 50 }
                """.formatted(networks, vantageEntries, port, NAME, alpha, beta);
    }

    /** The line of {@code /metrics} with the weight that the provider serves. */
    static String held(String cdn, String share) {
        return "trimtab_weight_ratio{cdn=\"%s\",name=\"%s.\",region=\"default\",view=\"held\"} %s"
                .formatted(cdn, NAME, share);
    }
}

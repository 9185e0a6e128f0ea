package dev.trimtab.e2e;

import dev.trimtab.link.message.KeyPem;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;

/** The configuration of a {@link SmallFleet}, as YAML. */
final class FleetConfiguration {
    private final int names;
    private final List<PublicKey> vantages;
    private final List<String> providers =
            new ArrayList<>(List.of("{ name: here, type: embedded, zone: here.example }"));
    private final List<String> credentials = new ArrayList<>();
    private final List<String> zones = new ArrayList<>();
    private String probeAtA = "";
    private String probeAtB = "";
    private String capacityOfB = "";
    private String spareCdns = "";
    private String spareTargets = "";
    private int replicas;
    private int vantagesPerNetwork = 1;

    private List<String> controlGroup = List.of();
    private List<String> drills = List.of();
    private String automation = "auto";
    private String failback = "holdDown: 3s, holdDownMax: 3s, firstStep: 1%, stepMax: 25%, stepEvery: 1s";

    FleetConfiguration(int names, List<PublicKey> vantages) {
        this.names = names;
        this.vantages = List.copyOf(vantages);
    }

    /** Sets the loopback ports where real agents probe the two edges. */
    void edges(int portA, int portB) {
        edges("127.0.0.1:" + portA, "127.0.0.1:" + portB);
    }

    /** Sets the {@code host:port} where real agents probe the two edges. */
    void edges(String atA, String atB) {
        probeAtA = ", probeAt: \"" + atA + "\"";
        probeAtB = ", probeAt: \"" + atB + "\"";
    }

    /** Adds the targets {@code standby} and {@code origin} without users, at the loopback port where real agents probe both. */
    void spares(int port) {
        spareCdns =
                "\n  - { name: standby, kind: edge }\n  - { name: origin, kind: origin, capacity: { maxShare: 20% } }";
        for (String cdn : List.of("standby", "origin")) {
            spareTargets += ", { cdn: %s, address: %1$s.example.net, weight: 0, probeAt: \"127.0.0.1:%d\" }"
                    .formatted(cdn, port);
        }
    }

    /** Sets the URLs that an agent must reach for its failures to count. */
    void controlGroup(List<String> urls) {
        controlGroup = urls;
    }

    /** Sets the entries of {@code drills}, as YAML. */
    void drills(List<String> entries) {
        drills = entries;
    }

    /** Puts the first two agents into one network, and sets how many agents of a network probe each name. */
    void shareChecks(int vantagesPerName) {
        shareNetwork();
        replicas = vantagesPerName;
    }

    /** Puts the first two agents into one network. */
    void shareNetwork() {
        vantagesPerNetwork = 2;
    }

    /** Sets the mode of all names. */
    void automation(String mode) {
        automation = mode;
    }

    /** Sets how traffic returns, as YAML. */
    void failback(String settings) {
        failback = settings;
    }

    /** Limits the share of all users that edge-b can carry, such as {@code 60%}. */
    void maxShareOfB(String share) {
        capacityOfB = ", capacity: { maxShare: " + share + " }";
    }

    /** Adds a provider, and the name {@code www.} in its zone. */
    void provider(String zone, String provider, String credential) {
        zones.add(zone);
        providers.add(provider);
        credentials.add(credential);
    }

    /** Uses names of keys that the earlier version knows, too. */
    String text() {
        StringBuilder text = new StringBuilder("""
            apiVersion: trimtab.dev/v1
            kind: Config
            defaults:
              detect: { interval: 1s, timeout: 1s, fall: 2, rise: 3@REPLICAS@ }
              failback: { mode: auto, @FAILBACK@ }
              automation: @AUTOMATION@
              ttl: 5s
              quorum: { networks: 2, reporting: 2 }
              limits: { returnPerChange: 25%, changesPerHour: 600, reservedForEscapes: 200 }
            cdns:
              - { name: edge-a, kind: edge }
              - { name: edge-b, kind: edge@CAPACITY@ }@SPARES@
            probes:
              home: { kind: application, request: { method: GET, path: "/", host: "{host}", scheme: http }, assertions: [{ source: status, in: [200] }] }
            """.replace("@REPLICAS@", replicas > 0 ? ", replicas: " + replicas : "")
                .replace("@AUTOMATION@", automation)
                .replace("@CAPACITY@", capacityOfB)
                .replace("@SPARES@", spareCdns)
                .replace("@FAILBACK@", failback));
        list(text, "providers", providers);
        if (!credentials.isEmpty()) {
            text.append("credentials:\n");
            credentials.forEach(one -> text.append("  ").append(one).append("\n"));
        }
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < vantages.size(); i++) {
            lines.add("{ name: v%d, region: default, network: AS%d, publicKey: \"%s\" }"
                    .formatted(i, 64500 + i / vantagesPerNetwork, KeyPem.base64(vantages.get(i))));
        }
        list(text, "vantages", lines);
        if (!controlGroup.isEmpty()) {
            list(text, "controlGroup", controlGroup);
        }
        if (!drills.isEmpty()) {
            list(text, "drills", drills);
        }
        List<String> steered = new ArrayList<>();
        for (int i = 0; i < names; i++) {
            steered.add(name("n" + i + ".here.example", "www" + i + ".example.com"));
        }
        zones.forEach(zone -> steered.add(name("www." + zone, "www.example.com")));
        list(text, "names", steered);
        return text.toString();
    }

    private static void list(StringBuilder text, String key, List<String> lines) {
        text.append(key).append(":\n");
        lines.forEach(line -> text.append("  - ").append(line).append("\n"));
    }

    private String name(String name, String host) {
        return ("{ name: %s, hosts: [%s], type: CNAME, probes: [home], targets: ["
                        + "{ cdn: edge-a, address: edge-a.example.net, weight: 50%s },"
                        + " { cdn: edge-b, address: edge-b.example.net, weight: 50%s }%s] }")
                .formatted(name, host, probeAtA, probeAtB, spareTargets);
    }
}

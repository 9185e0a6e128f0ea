package dev.trimtab.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The text of the first configuration for a site, with a comment for each choice. */
public final class NewConfiguration {
    /** The second way of a site with one CDN, in a trial. */
    public static final String STATIC_PAGE = "static-page";

    private static final int HTTPS = 443;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final SiteDemo.Site site;
    private final String publicKey;

    /** @param publicKey of the only agent */
    public NewConfiguration(SiteDemo.Site site, String publicKey) {
        this.site = site;
        this.publicKey = publicKey;
    }

    /**
     * For {@code trimtab try}.
     *
     * @param authority file with the CA of the sorry page
     * @param page where the sorry page listens
     */
    public String trial(Path authority, String page) {
        boolean alone = site.cdns().size() == 1;
        return """
                # Made by `trimtab try`. It changes only Trimtab's own DNS server on this machine, not the public DNS of your site.
                apiVersion: trimtab.dev/v1
                kind: Config
                defaults:
                  # Short times, so that a failover and the return fit into a minute. Leave them out in production.
                  detect: { interval: 1s, rise: 3 }
                  failback: { holdDown: 10s, holdDownMax: 30s, firstStep: 5%%, stepMax: 25%%, stepEvery: 3s }
                  limits: { returnPerChange: 25%%, changesPerHour: 10000, reservedForFailovers: 5000 }
                %s
                providers:
                  - { name: this-machine, type: embedded, zone: %s, records: ["ns1 A 127.0.0.1"] }
                """.formatted(quorum(), parent(host()))
                + common(
                        alone ? "  - { name: " + STATIC_PAGE + ", kind: static, sorryAfter: 1s }\n" : "",
                        List.of(authority))
                + """
                names:
                  - name: %s
                    probes: [page]
                    automation: auto                # the default is observe, which writes nothing
                    ttl: 1s
                    targets:
                """.formatted(host())
                + site.cdns().entrySet().stream()
                        .map(cdn -> target(
                                cdn.getKey(),
                                // A name has either host names or addresses.
                                cdn.getValue().host().isAddress()
                                        ? cdn.getKey() + ".trimtab.invalid"
                                        : cdn.getValue().host().host(),
                                cdn.getValue().weight(),
                                cdn.getValue().host().isAddress()
                                        ? Optional.of(cdn.getValue().host().at(port()))
                                        : probeAt(cdn.getValue())))
                        .collect(Collectors.joining())
                + (alone ? target(STATIC_PAGE, STATIC_PAGE + ".trimtab.invalid", 0, Optional.of(page)) : "");
    }

    /**
     * For an installation: it watches the site and writes nothing.
     *
     * @param type of the DNS provider
     * @param settings of the provider beside name, type and zone
     * @param credential file with the provider's key
     */
    String observing(String type, String zone, SortedMap<String, String> settings, Optional<Path> credential) {
        boolean own = type.equals("embedded");
        String name = own
                ? (host().equals(zone) ? "site" : host().substring(0, host().indexOf('.'))) + ".steer." + zone
                : host();
        StringBuilder provider = new StringBuilder("  - { name: dns, type: " + type + ", zone: "
                + (own ? "steer." + zone + ", records: [\"ns1 A 127.0.0.1\"]" : zone));
        settings.forEach(
                (key, value) -> provider.append(", ").append(key).append(": ").append(quoted(value)));
        credential.ifPresent(file -> provider.append(", credential: dns-key"));
        return """
                # Made by `trimtab init`. `trimtab validate` checks your changes, and a running controller applies them within two seconds.
                apiVersion: trimtab.dev/v1
                kind: Config
                defaults:
                  # Trimtab watches, says what it would do, and writes nothing. With `auto`, it moves users.
                  automation: observe
                %s
                """.formatted(quorum())
                + credential
                        .map(file ->
                                "# The file is read when it is needed. Its content never appears in a log.\ncredentials:\n"
                                        + "  dns-key: { type: file, path: " + quoted(file.toString()) + " }\n")
                        .orElse("")
                + (own
                        ? "# Trimtab's own DNS server. It gets no queries until you delegate the zone to it.\n"
                        : "# The service that holds your zone. In mode observe, Trimtab only reads there.\n")
                + "providers:\n" + provider + " }\n"
                + common("", List.of())
                + """
                names:
                  - name: %s
                """.formatted(name)
                + (own ? "    hosts: [" + host() + "]        # what users open: later a CNAME to the name above\n" : "")
                + "    probes: [page]\n    targets:                        # weights are shares: 1 and 1 are half of the users each\n"
                + targets();
    }

    private static String quorum() {
        return "  # One agent sees one network. With agents in three networks, remove this line: then two must agree.\n"
                + "  quorum: { networks: 1, reporting: 1 }";
    }

    private String common(String moreCdns, List<Path> authorities) {
        List<Path> trusted = new ArrayList<>(authorities);
        trusted.addAll(site.authorities());
        String trust = trusted.isEmpty()
                ? ""
                : ", trust: [platform, "
                        + trusted.stream().map(file -> quoted(file.toString())).collect(Collectors.joining(", "))
                        + "]";
        URI page = site.page();
        String path = page.getRawPath() + (page.getRawQuery() == null ? "" : "?" + page.getRawQuery());
        return "vantages:                           # the machines that probe, each with its network\n"
                + "  - { name: here, region: default, network: AS64500, publicKey: " + quoted(publicKey) + " }\n"
                + "cdns:                               # maxShare: the part of all users that a CDN can serve\n"
                + site.cdns().keySet().stream()
                        .map(cdn -> "  - { name: " + word(cdn) + ", kind: edge, capacity: { maxShare: 100% } }\n")
                        .collect(Collectors.joining())
                + moreCdns
                + """
                probes:
                  page:                             # what agents request, and what counts as an answer
                    kind: application
                    request: { path: %s%s%s }
                    assertions:
                      - { source: status, in: [200, 204, 206, 301, 302, 303, 307, 308, 401] }
                      # Text that only your page contains shows that a CDN does not serve another page:
                      # - { source: body, matches: "…" }
                """.formatted(quoted(path), port() == HTTPS ? "" : ", port: " + port(), trust);
    }

    private String targets() {
        return site.cdns().entrySet().stream()
                .map(cdn -> cdn.getValue()
                                .onlyIpv6()
                                .map(
                                        any ->
                                                "      # This host has only IPv6, but agents look up host names for IPv4. Update probeAt when its address changes.\n")
                                .orElse("")
                        + target(
                                cdn.getKey(),
                                cdn.getValue().host().host(),
                                cdn.getValue().weight(),
                                probeAt(cdn.getValue())))
                .collect(Collectors.joining());
    }

    /** Agents look up a host name for one IP version, which is the same for all targets. */
    private Optional<String> probeAt(SiteDemo.Cdn cdn) {
        return cdn.onlyIpv6()
                .map(address -> new CdnHost(address, cdn.host().port()).at(port()))
                .or(() -> cdn.host().port().map(cdn.host()::at));
    }

    /** Without quotes, YAML reads some names as numbers or truth values. */
    private static String word(String name) {
        return name.matches("(?i)(?!(y|n|yes|no|on|off|true|false|null)$)[a-z][a-z0-9._-]*") ? name : quoted(name);
    }

    /** @param probeAt where agents connect, if it is not the address for users */
    private static String target(String cdn, String address, int weight, Optional<String> probeAt) {
        return "      - { cdn: " + word(cdn) + ", address: " + quoted(address) + ", weight: " + weight
                + probeAt.map(at -> ", probeAt: " + quoted(at)).orElse("") + " }\n";
    }

    private int port() {
        return site.page().getPort() < 0 ? HTTPS : site.page().getPort();
    }

    private String host() {
        return site.page().getHost();
    }

    private static String parent(String host) {
        return host.substring(host.indexOf('.') + 1);
    }

    /** YAML takes the strings of JSON. */
    private static String quoted(String text) {
        try {
            return JSON.writeValueAsString(text);
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("a string is always valid", impossible);
        }
    }
}

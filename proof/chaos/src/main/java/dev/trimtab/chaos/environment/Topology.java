package dev.trimtab.chaos.environment;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The hosts, servers and names of an installation.
 *
 * @param controllers number of controllers; several of them share PostgreSQL
 * @param gatewayAgents number of agents that connect through a gateway; the others are Hazelcast clients
 */
public record Topology(int controllers, int gatewayAgents) {
    /** Duration of the lease in seconds: short, so that a new leader can take over within a round. */
    public static final int LEASE = 5;

    public static final String STORE = "pg";
    public static final String BIND = "bind";
    public static final String POWERDNS = "pdns";
    public static final String KNOT = "knot";
    /** The two proxies before the PowerDNS API run at its host. */
    public static final String PROXY = "proxy";

    public static final String DELAY_PROXY = "delay-proxy";
    public static final String EDGES = "web";

    static final int API = 8080;
    static final int DNS = 5300;
    static final int CLUSTER = 5701;
    static final int GATEWAY = 7443;
    static final int POSTGRES = 5432;
    static final int POWERDNS_API = 8081;
    static final int PROXY_API = 8082;
    static final int DELAY_PROXY_API = 8083;

    /** Agents, each in its own network. */
    private static final List<String> VANTAGES = List.of("fra", "ams", "iad", "sin", "gru", "syd");

    /** CDNs and the origin, with their ports at host {@link #EDGES}. */
    private static final Map<String, Integer> CDNS =
            new TreeMap<>(Map.of("edge-a", 8001, "edge-b", 8002, "edge-c", 8003, "origin", 8004));

    public Topology {
        if (controllers < 1 || gatewayAgents < 0 || gatewayAgents > VANTAGES.size()) {
            throw new IllegalArgumentException(
                    "invalid topology: " + controllers + " controllers, " + gatewayAgents + " agents at gateways");
        }
    }

    public List<String> controllerHosts() {
        List<String> hosts = new ArrayList<>();
        for (int i = 1; i <= controllers; i++) {
            hosts.add(String.format(Locale.ROOT, "c%d", i));
        }
        return hosts;
    }

    public List<String> vantages() {
        return VANTAGES;
    }

    public boolean byGateway(String vantage) {
        return VANTAGES.indexOf(vantage) < gatewayAgents;
    }

    public boolean sharedStore() {
        return controllers > 1;
    }

    static Map<String, Integer> cdns() {
        return CDNS;
    }

    List<String> hosts() {
        List<String> hosts = new ArrayList<>(controllerHosts());
        hosts.addAll(VANTAGES);
        hosts.addAll(List.of(BIND, POWERDNS, KNOT, EDGES));
        if (sharedStore()) {
            hosts.add(STORE);
        }
        return hosts;
    }

    /** The names that each DNS server serves. */
    public Map<String, List<String>> servers() {
        Map<String, List<String>> servers = new TreeMap<>();
        controllerHosts().forEach(host -> servers.put(host, List.of("www.here.example.", "ops.here.example.")));
        servers.put(BIND, List.of("www.bind.example."));
        servers.put(POWERDNS, List.of("www.pdns.example."));
        servers.put(KNOT, List.of("www.knot.example."));
        return servers;
    }

    /** For each DNS server, its provider in the configuration. */
    public Map<String, String> providers() {
        Map<String, String> providers = new TreeMap<>();
        servers().keySet().forEach(server -> providers.put(server, server));
        controllerHosts().forEach(host -> providers.put(host, "here"));
        return providers;
    }
}

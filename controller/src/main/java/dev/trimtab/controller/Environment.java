package dev.trimtab.controller;

import dev.trimtab.controller.cluster.ClusterMember;
import dev.trimtab.controller.cluster.ServicePods;
import dev.trimtab.controller.enrol.OwnCertificates;
import dev.trimtab.controller.gateway.Gateway;
import dev.trimtab.controller.gateway.GatewayVariables;
import dev.trimtab.controller.http.ApiSettings;
import dev.trimtab.controller.leadership.LeadershipChoice;
import dev.trimtab.controller.notify.Receivers;
import dev.trimtab.controller.signin.SignInSettings;
import dev.trimtab.core.name.HostAndPort;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Sha256;
import dev.trimtab.environment.Variable;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.store.StoreAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Settings of the process, from {@code TRIMTAB_…} variables. Settings of steering are in the configuration.
 *
 * @param config the configuration file
 * @param state folder for persistent state
 * @param store the location of the store
 * @param leadership how this controller competes for leadership
 * @param dns where the embedded DNS server listens
 * @param resolvers resolvers for the servers and keys of zones; empty for those of this machine
 * @param clusterKey file with the key of the MAC between controllers; empty for a single controller, which creates its
 *     own
 * @param linkKey file with the key that signs assignments; empty for a single controller, which creates its own
 * @param vantageKeys folder with public keys of vantages
 * @param gateway for vantages outside the cluster's network; without it they connect through the cluster
 * @param receivers the receivers of notifications
 * @param signIn how people sign in
 * @param publicHosts the hosts on the public status page; empty for no such page
 * @param issuer a CA's certificate and key for vantages that enrol
 * @param ownCertificates those of the gateway and the issuer if this controller creates them itself
 * @param owner opaque hash of the installation's name, for marks
 * @param linger how long the DNS server keeps answering after a request to shut down
 */
record Environment(
        Path config,
        ConfigFrom configFrom,
        Path state,
        ApiSettings api,
        Path configSecrets,
        List<InetSocketAddress> dns,
        List<InetSocketAddress> resolvers,
        ClusterMember.Settings cluster,
        Optional<Path> clusterKey,
        Optional<Path> linkKey,
        Optional<Path> vantageKeys,
        Optional<Gateway.Settings> gateway,
        Receivers receivers,
        SignInSettings signIn,
        Optional<Predicate<HostName>> publicHosts,
        Optional<TlsFiles.Settings> issuer,
        Optional<OwnCertificates> ownCertificates,
        String owner,
        StoreAddress store,
        LeadershipChoice leadership,
        Duration linger) {

    /**
     * Most supervisors kill a process about half a minute after asking it to stop, so longer values need their setting
     * changed too.
     */
    private static final int LINGER_MAX_S = 300;

    /** Where the configuration is kept. */
    enum ConfigFrom {
        FILE,
        /** In the store, written through the API; the file is used only at the first start. */
        API;

        static Optional<ConfigFrom> of(String word) {
            return switch (word) {
                case "file" -> Optional.of(FILE);
                case "api" -> Optional.of(API);
                default -> Optional.empty();
            };
        }
    }

    /** The copy of the last configuration that was in force. */
    Path lastGood() {
        return state.resolve("last-good.yaml");
    }

    /**
     * The configuration to start with. If the store holds the configuration, the last good copy is newer than the file.
     */
    Path startFile() {
        return configFrom == ConfigFrom.API && Files.exists(lastGood()) ? lastGood() : config;
    }

    /** The settings, or all their problems. */
    sealed interface Reading {
        record Good(Environment environment) implements Reading {}

        record Bad(List<String> problems) implements Reading {}
    }

    /** Whether this is the only controller. */
    boolean alone() {
        return cluster.others().isEmpty() && cluster.pods().isEmpty();
    }

    static Reading read(Map<String, String> variables) {
        List<String> problems = new ArrayList<>();
        Path config = path(
                variables, "TRIMTAB_CONFIG", "the configuration file, such as /etc/trimtab/trimtab.yaml", problems);
        Path state = path(variables, "TRIMTAB_STATE", "a folder for persistent state", problems);
        Path token = path(variables, "TRIMTAB_API_TOKEN_FILE", "a file with the API's bearer token", problems);
        Optional<Path> tokens = Variable.file(variables, "TRIMTAB_API_TOKENS_FILE", problems);
        Optional<ConfigFrom> from = ConfigFrom.of(variables.getOrDefault("TRIMTAB_CONFIG_FROM", "file"));
        if (from.isEmpty()) {
            problems.add("TRIMTAB_CONFIG_FROM must be file or api");
        }
        InetSocketAddress api = one(variables, "TRIMTAB_API", "127.0.0.1:8080", problems);
        Optional<TlsFiles.Settings> apiTls =
                pair(variables, "TRIMTAB_API", "set both for HTTPS, or neither for plain HTTP", problems);
        List<InetSocketAddress> dns = many(variables, "TRIMTAB_DNS", "127.0.0.1:5300", problems);
        List<InetSocketAddress> resolvers = many(variables, "TRIMTAB_RESOLVERS", "", problems);
        InetSocketAddress cluster = one(variables, "TRIMTAB_CLUSTER", "127.0.0.1:5701", problems);
        Optional<InetSocketAddress> reachedAt =
                many(variables, "TRIMTAB_CLUSTER_PUBLIC", "", problems).stream().findFirst();
        if (reachedAt
                .filter(at -> at.getAddress().isAnyLocalAddress() || at.getPort() == 0)
                .isPresent()) {
            problems.add("TRIMTAB_CLUSTER_PUBLIC must be an address and a port that others can connect to");
        }
        List<InetSocketAddress> others = unresolved(variables, "TRIMTAB_CLUSTER_MEMBERS", problems);
        Optional<Path> clusterKey = Variable.file(variables, "TRIMTAB_CLUSTER_KEY_FILE", problems);
        Optional<Path> linkKey = Variable.file(variables, "TRIMTAB_LINK_KEY_FILE", problems);
        Optional<Path> vantageKeys = Variable.file(variables, "TRIMTAB_VANTAGE_KEYS", problems);
        Optional<ServicePods> pods = ServicePods.read(variables, problems);
        Optional<String> otherControllers = pods.isPresent()
                ? Optional.of("TRIMTAB_CLUSTER_SERVICE finds other controllers")
                : others.isEmpty() ? Optional.empty() : Optional.of("TRIMTAB_CLUSTER_MEMBERS names other controllers");
        if (otherControllers.isPresent() && clusterKey.isEmpty()) {
            problems.add("TRIMTAB_CLUSTER_KEY_FILE is not set and " + otherControllers.get()
                    + ": controllers authenticate each other with a shared key. Create the file once with `openssl"
                    + " rand -base64 32` and copy it to each of them");
        }
        OwnCertificates own = new OwnCertificates(state.resolve("gateway"));
        Optional<Gateway.Settings> gateway = GatewayVariables.read(
                variables,
                key -> many(variables, key, "", problems).stream().findFirst(),
                otherControllers.isPresent() ? Optional.empty() : Optional.of(own.gateway()),
                problems);
        // Each of several controllers renews its copy, too, if the variables name these files: see docs/controllers.md.
        Optional<OwnCertificates> ownCertificates =
                gateway.filter(settings -> settings.tls().equals(own.gateway())).map(any -> own);
        Receivers receivers = Receivers.read(variables, problems);
        SignInSettings signIn = SignInSettings.read(variables, ApiSettings.ROLES, problems);
        Optional<Predicate<HostName>> publicHosts = publicHosts(variables, problems);
        Optional<TlsFiles.Settings> issuer =
                pair(variables, "TRIMTAB_ISSUER", "agents can join with a token only if both are set", problems);
        if (issuer.isPresent() && variables.getOrDefault("TRIMTAB_GATEWAY", "").isBlank()) {
            problems.add("TRIMTAB_ISSUER_CERT_FILE is set and TRIMTAB_GATEWAY is not: agents that join connect through"
                    + " the gateway");
        }
        if (problems.isEmpty() && !Files.isDirectory(state)) {
            problems.add("TRIMTAB_STATE: " + state + " is not a folder: create it, writable for this user");
        }
        StoreAddress.Reading store = StoreAddress.read(
                variables.getOrDefault("TRIMTAB_STORE", "file"),
                state,
                variables.getOrDefault("TRIMTAB_STORE_USER", ""),
                variables.getOrDefault("TRIMTAB_STORE_PASSWORD_FILE", ""),
                variables.getOrDefault("TRIMTAB_STORE_CA_FILE", ""));
        if (store instanceof StoreAddress.Reading.Bad bad) {
            problems.addAll(bad.problems());
        }
        LeadershipChoice leadership = LeadershipChoice.read(variables, problems);
        Duration linger = linger(variables, problems);
        if (store instanceof StoreAddress.Reading.Good known) {
            problems.addAll(otherControllers
                    .map(sentence -> leadership.alone(sentence, known.address()))
                    .orElse(List.of()));
        }
        if (!problems.isEmpty() || !(store instanceof StoreAddress.Reading.Good good)) {
            return new Reading.Bad(problems);
        }
        return new Reading.Good(new Environment(
                config,
                from.orElse(ConfigFrom.FILE),
                state,
                new ApiSettings(
                        api, token, variables.getOrDefault("TRIMTAB_API_TOKEN_ROLES", "operator"), tokens, apiTls),
                Path.of(variables.getOrDefault("TRIMTAB_CONFIG_SECRETS", "/etc/trimtab/secrets"))
                        .toAbsolutePath(),
                dns,
                resolvers,
                new ClusterMember.Settings(
                        cluster, reachedAt, others, pods, variables.getOrDefault("TRIMTAB_CLUSTER_NAME", "trimtab")),
                clusterKey,
                linkKey,
                vantageKeys,
                gateway,
                receivers,
                signIn,
                publicHosts,
                ownCertificates.map(OwnCertificates::issuer).or(() -> issuer),
                ownCertificates,
                hash(variables.getOrDefault("TRIMTAB_OWNER", "trimtab")),
                good.address(),
                leadership,
                linger));
    }

    private static Duration linger(Map<String, String> variables, List<String> problems) {
        String text = variables.getOrDefault("TRIMTAB_LINGER", "0").strip();
        if (text.matches("[0-9]{1,3}") && Integer.parseInt(text) <= LINGER_MAX_S) {
            return Duration.ofSeconds(Integer.parseInt(text));
        }
        problems.add("TRIMTAB_LINGER should be seconds from 0 to " + LINGER_MAX_S + " and is: " + text);
        return Duration.ZERO;
    }

    /** Hosts by name, or {@code all}. */
    private static Optional<Predicate<HostName>> publicHosts(Map<String, String> variables, List<String> problems) {
        String text = variables.getOrDefault("TRIMTAB_STATUS_PAGE", "").strip();
        if (text.isEmpty() || text.equals("all")) {
            return text.isEmpty() ? Optional.empty() : Optional.of(host -> true);
        }
        Set<HostName> hosts = new HashSet<>();
        for (String host : text.split(",", -1)) {
            try {
                hosts.add(new HostName(host.strip()));
            } catch (IllegalArgumentException none) {
                problems.add("TRIMTAB_STATUS_PAGE should be all, or hosts such as www.example.com,shop.example.com: "
                        + none.getMessage());
            }
        }
        return Optional.of(hosts::contains);
    }

    /** The files of a certificate and its key. Setting only one of them is a problem. */
    private static Optional<TlsFiles.Settings> pair(
            Map<String, String> variables, String prefix, String meaning, List<String> problems) {
        String certificate = prefix + "_CERT_FILE";
        String key = prefix + "_KEY_FILE";
        Optional<Path> certificateFile = Variable.file(variables, certificate, problems);
        Optional<Path> keyFile = Variable.file(variables, key, problems);
        if (certificateFile.isPresent() != keyFile.isPresent()) {
            problems.add((certificateFile.isPresent()
                            ? certificate + " is set and " + key
                            : key + " is set and " + certificate)
                    + " is not: " + meaning);
        }
        return certificateFile.flatMap(
                one -> keyFile.map(other -> TlsFiles.Settings.withoutClientCertificates(one, other)));
    }

    private static Path path(Map<String, String> variables, String key, String meaning, List<String> problems) {
        String value = variables.getOrDefault(key, "");
        if (value.isBlank()) {
            problems.add(key + " is not set: " + meaning);
        }
        return Path.of(value).toAbsolutePath();
    }

    /**
     * Addresses stay unresolved here and are resolved at each attempt to join, because a name may appear later and its
     * address may change.
     */
    private static List<InetSocketAddress> unresolved(
            Map<String, String> variables, String key, List<String> problems) {
        List<InetSocketAddress> found = new ArrayList<>();
        for (String text : variables.getOrDefault(key, "").split(",", -1)) {
            try {
                if (!text.isBlank()) {
                    found.add(HostAndPort.parse(text));
                }
            } catch (RuntimeException malformed) {
                problems.add(key + " should be host:port,host:port and has: " + text);
            }
        }
        return found;
    }

    private static InetSocketAddress one(
            Map<String, String> variables, String key, String defaultValue, List<String> problems) {
        List<InetSocketAddress> all = many(variables, key, defaultValue, problems);
        return all.isEmpty() ? new InetSocketAddress(InetAddress.getLoopbackAddress(), 0) : all.get(0);
    }

    private static List<InetSocketAddress> many(
            Map<String, String> variables, String key, String defaultValue, List<String> problems) {
        List<InetSocketAddress> found = new ArrayList<>();
        Consumer<String> read = text -> {
            try {
                InetSocketAddress given = HostAndPort.parse(text);
                found.add(new InetSocketAddress(InetAddress.getByName(given.getHostString()), given.getPort()));
            } catch (UnknownHostException | RuntimeException malformed) {
                problems.add(key + " should be host:port such as 127.0.0.1:8080 and is: " + text);
            }
        };
        Arrays.stream(variables.getOrDefault(key, defaultValue).split(",", -1))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .forEach(read);
        return found;
    }

    private static String hash(String installation) {
        return Sha256.hex(installation).substring(0, 16);
    }
}

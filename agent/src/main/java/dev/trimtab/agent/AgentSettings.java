package dev.trimtab.agent;

import dev.trimtab.agent.probe.AllowedRanges;
import dev.trimtab.core.name.HostAndPort;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Settings of an agent process, read from its environment variables.
 *
 * @param way how the agent reaches the controllers
 * @param key private key that signs this agent's reports
 * @param controllerKey public key that verifies assignments
 * @param resolvers resolvers queried for the answers that users get; if empty, those of this machine
 */
record AgentSettings(
        VantageId vantage,
        Way way,
        PrivateKey key,
        PublicKey controllerKey,
        AllowedRanges allowed,
        List<InetSocketAddress> resolvers) {
    private static final Pattern HOST_PORT = Pattern.compile("(?:[^\\s:]+|\\[[0-9a-fA-F:.]+\\]):[0-9]{1,5}");

    /** How the agent reaches the controllers. */
    sealed interface Way {
        /** As a client of the controllers' cluster. Only for agents inside the controllers' trusted network. */
        record Direct(List<InetSocketAddress> cluster, String clusterName) implements Way {
            public Direct {
                cluster = List.copyOf(cluster);
            }
        }

        /** Through the controllers' gateways. For all other agents. */
        record Gateways(List<InetSocketAddress> gateways, TlsFiles.Settings tls) implements Way {
            public Gateways {
                gateways = List.copyOf(gateways);
            }
        }
    }

    /** The settings, or everything that is wrong with them. */
    sealed interface Reading {
        record Good(AgentSettings settings) implements Reading {}

        record Bad(List<String> problems) implements Reading {}
    }

    static Reading read(Map<String, String> environment) {
        List<String> problems = new ArrayList<>();
        Optional<VantageId> vantage = value(environment, "TRIMTAB_VANTAGE", VantageId::new, problems);
        Optional<Way> way = environment.containsKey("TRIMTAB_GATEWAYS")
                ? gateways(environment, problems)
                : direct(environment, problems);
        Optional<PrivateKey> key = value(environment, "TRIMTAB_KEY", keyFile(AgentKeys::privateKey), problems);
        Optional<PublicKey> controllerKey =
                value(environment, "TRIMTAB_CONTROLLER_KEY", keyFile(AgentKeys::publicKey), problems);
        AllowedRanges allowed = AllowedRanges.PUBLIC_ONLY;
        if (environment.containsKey(AllowedRanges.SETTING)) {
            allowed = value(environment, AllowedRanges.SETTING, AllowedRanges::of, problems, Empty.ALLOWED)
                    .orElse(allowed);
        }
        List<InetSocketAddress> resolvers =
                environment.getOrDefault("TRIMTAB_RESOLVERS", "").isBlank()
                        ? List.of()
                        : value(environment, "TRIMTAB_RESOLVERS", AgentSettings::resolvers, problems)
                                .orElse(List.of());
        if (!problems.isEmpty()) {
            return new Reading.Bad(problems);
        }
        return new Reading.Good(new AgentSettings(
                vantage.orElseThrow(),
                way.orElseThrow(),
                key.orElseThrow(),
                controllerKey.orElseThrow(),
                allowed,
                resolvers));
    }

    private static Optional<Way> direct(Map<String, String> environment, List<String> problems) {
        String name = environment.getOrDefault("TRIMTAB_CLUSTER_NAME", "trimtab");
        return value(environment, "TRIMTAB_CLUSTER", AgentSettings::members, problems)
                .map(members -> new Way.Direct(members, name));
    }

    private static Optional<Way> gateways(Map<String, String> environment, List<String> problems) {
        if (environment.containsKey("TRIMTAB_CLUSTER")) {
            problems.add("TRIMTAB_GATEWAYS and TRIMTAB_CLUSTER are both set: set only one of them");
        }
        Optional<List<InetSocketAddress>> gateways =
                value(environment, "TRIMTAB_GATEWAYS", AgentSettings::members, problems);
        Optional<Path> certificate = value(environment, "TRIMTAB_CERT_FILE", Path::of, problems);
        Optional<Path> key = value(environment, "TRIMTAB_KEY_FILE", Path::of, problems);
        Optional<Path> authorities = value(environment, "TRIMTAB_CA_FILE", Path::of, problems);
        return gateways.isEmpty() || certificate.isEmpty() || key.isEmpty() || authorities.isEmpty()
                ? Optional.empty()
                : Optional.of(new Way.Gateways(
                        gateways.get(), new TlsFiles.Settings(certificate.get(), key.get(), authorities.get())));
    }

    private enum Empty {
        ALLOWED,
        REFUSED
    }

    private interface KeyReader<T> {
        T read(Path file) throws IOException;
    }

    private static <T> Function<String, T> keyFile(KeyReader<T> reader) {
        return file -> {
            try {
                return reader.read(Path.of(file));
            } catch (IOException unreadable) {
                throw new IllegalArgumentException(
                        "cannot read " + file + ": " + FailureText.about(Path.of(file), unreadable), unreadable);
            } catch (IllegalArgumentException noKey) {
                throw new IllegalArgumentException(file + ": " + noKey.getMessage(), noKey);
            }
        };
    }

    private static List<InetSocketAddress> members(String text) {
        List<InetSocketAddress> members = Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .map(AgentSettings::member)
                .toList();
        if (members.isEmpty()) {
            throw new IllegalArgumentException("no host:port in: " + text);
        }
        return members;
    }

    /** Resolvers are given as IP addresses, because there is no other resolver that could resolve their names. */
    private static List<InetSocketAddress> resolvers(String text) {
        return members(text).stream()
                .map(member -> {
                    String address = HostAndPort.bare(member.getHostString());
                    if (!address.matches("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*")) {
                        throw new IllegalArgumentException("not address:port: " + member.getHostString());
                    }
                    return new InetSocketAddress(address, member.getPort());
                })
                .toList();
    }

    /** Not resolved here: the link resolves the name at each attempt, because the address of a pod changes. */
    private static InetSocketAddress member(String text) {
        int colon = text.lastIndexOf(':');
        if (!HOST_PORT.matcher(text).matches() || Integer.parseInt(text.substring(colon + 1)) > 65_535) {
            throw new IllegalArgumentException("not host:port: " + text);
        }
        return InetSocketAddress.createUnresolved(
                text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    private static <T> Optional<T> value(
            Map<String, String> environment, String name, Function<String, T> parse, List<String> problems) {
        return value(environment, name, parse, problems, Empty.REFUSED);
    }

    private static <T> Optional<T> value(
            Map<String, String> environment,
            String name,
            Function<String, T> parse,
            List<String> problems,
            Empty empty) {
        String text = environment.getOrDefault(name, "").strip();
        if (text.isEmpty() && empty == Empty.REFUSED) {
            problems.add(name + " is not set");
            return Optional.empty();
        }
        try {
            return Optional.of(parse.apply(text));
        } catch (IllegalArgumentException wrong) {
            problems.add(name + ": " + wrong.getMessage());
            return Optional.empty();
        }
    }
}

package dev.trimtab.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The location of the store. Contains no secret: the password stays in its file. */
public sealed interface StoreAddress {
    /** Group 1 holds the servers, group 2 the database. */
    Pattern URL = Pattern.compile("postgresql://([^/@?#]+)/([A-Za-z0-9_.-]+)");

    /** The location as text for messages. */
    String where();

    /** SQLite in one file, for one controller. */
    record Embedded(Path file) implements StoreAddress {
        @Override
        public String where() {
            return "the store " + file;
        }
    }

    /**
     * PostgreSQL, for any number of controllers.
     *
     * @param servers one server, or a primary and its standbys; the one that accepts writes is used
     * @param passwordFile read at each new connection, so that a changed password needs no restart
     * @param caFile the authorities that the server's certificate must come from; without it, nothing is verified
     */
    record Postgres(List<Server> servers, String database, String user, Path passwordFile, Optional<Path> caFile)
            implements StoreAddress {
        public Postgres {
            servers = List.copyOf(servers);
        }

        @Override
        public String where() {
            return "PostgreSQL at " + servers.stream().map(Server::toString).collect(Collectors.joining(",")) + "/"
                    + database;
        }
    }

    /** @param host a host name or an IP address, IPv6 in brackets */
    record Server(String host, int port) {
        private static final int DEFAULT_PORT = 5432;
        private static final Pattern TEXT = Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._-]+)(?::(\\d{1,5}))?");

        /** Parses {@code host} or {@code host:port}; empty for any other text. */
        static Optional<Server> of(String text) {
            Matcher parts = TEXT.matcher(text);
            if (!parts.matches()) {
                return Optional.empty();
            }
            int port = parts.group(2) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(2));
            return port > 0 && port <= 65_535 ? Optional.of(new Server(parts.group(1), port)) : Optional.empty();
        }

        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    /** The address, or all problems of the settings. */
    sealed interface Reading {
        record Good(StoreAddress address) implements Reading {}

        record Bad(List<String> problems) implements Reading {}
    }

    /**
     * Reads the address from the values of the {@code TRIMTAB_STORE…} variables.
     *
     * @param store {@code file}, or {@code postgresql://host:port/database}, several {@code host:port} are separated by
     *     commas
     * @param state the folder that holds the file
     * @param user for PostgreSQL; may be blank otherwise
     * @param passwordFile for PostgreSQL; may be blank otherwise
     * @param caFile for PostgreSQL; may be blank
     */
    static Reading read(String store, Path state, String user, String passwordFile, String caFile) {
        if (store.isBlank() || store.equals("file")) {
            return new Reading.Good(new Embedded(state.resolve("trimtab.db")));
        }
        List<String> problems = new ArrayList<>();
        // Messages never quote the text, because it may contain a password.
        Matcher url = URL.matcher(store);
        List<Optional<Server>> servers = url.matches()
                ? Arrays.stream(url.group(1).split(",", -1)).map(Server::of).toList()
                : List.of();
        if (servers.isEmpty() || servers.contains(Optional.<Server>empty())) {
            problems.add("TRIMTAB_STORE should be \"file\" or postgresql://host:port/database (of several servers:"
                    + " host:port,host:port), without user and password (those are TRIMTAB_STORE_USER and"
                    + " TRIMTAB_STORE_PASSWORD_FILE)");
        }
        if (user.isBlank()) {
            problems.add("TRIMTAB_STORE_USER is not set: it names the PostgreSQL role of this controller");
        }
        if (passwordFile.isBlank()) {
            problems.add("TRIMTAB_STORE_PASSWORD_FILE is not set: a file with the password of TRIMTAB_STORE_USER");
        } else if (!Files.isReadable(Path.of(passwordFile))) {
            problems.add("TRIMTAB_STORE_PASSWORD_FILE: " + passwordFile + " cannot be read by this user");
        }
        Optional<Path> authorities =
                Optional.of(caFile.strip()).filter(file -> !file.isEmpty()).map(Path::of);
        authorities
                .flatMap(StoreAddress::withoutCertificates)
                .ifPresent(why -> problems.add("TRIMTAB_STORE_CA_FILE: " + why));
        return problems.isEmpty()
                ? new Reading.Good(new Postgres(
                        servers.stream().flatMap(Optional::stream).toList(),
                        url.group(2),
                        user,
                        Path.of(passwordFile),
                        authorities))
                : new Reading.Bad(problems);
    }

    /** Why a file gives no certificates; empty if it does. */
    private static Optional<String> withoutCertificates(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return CertificateFactory.getInstance("X.509")
                            .generateCertificates(in)
                            .isEmpty()
                    ? Optional.of(file + " is empty")
                    : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.of(file + " cannot be read by this user");
        } catch (CertificateException other) {
            return Optional.of(file + " must contain certificates in PEM, and nothing else");
        }
    }
}

package dev.trimtab.store;

import dev.trimtab.contract.FreePort;
import dev.trimtab.file.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A real PgBouncer in front of a {@link PostgresServer}, with default settings except for one: each transaction gets
 * the session that was idle for the longest time, so that no test passes by chance because a session was reused.
 */
public final class PgBouncer implements AutoCloseable {
    private static final long START_MAX_S = 60;

    private final Path directory;
    private final int port;
    private final Process process;
    private final Thread atExit = new Thread(this::end);

    private PgBouncer(Path directory, int port, Process process) {
        this.directory = directory;
        this.port = port;
        this.process = process;
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** @param mode {@code session}, {@code transaction} or {@code statement} */
    public static PgBouncer before(PostgresServer server, String mode) {
        try {
            Path directory = Files.createTempDirectory("trimtab-pgbouncer-");
            int port = FreePort.any();
            Files.writeString(
                    directory.resolve("users"),
                    "\"" + PostgresServer.USER + "\" \"" + PostgresServer.PASSWORD + "\"\n");
            Files.writeString(directory.resolve("pgbouncer.ini"), """
                [databases]
                * = host=127.0.0.1 port=%d
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = scram-sha-256
                auth_file = %s/users
                pool_mode = %s
                server_round_robin = 1
                server_idle_timeout = 1
                """.formatted(server.port(), port, directory, mode));
            PostgresServer.giveToPostgres(directory);
            Process process = new ProcessBuilder(PostgresServer.asUser(
                            "/usr/sbin/pgbouncer",
                            directory.resolve("pgbouncer.ini").toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("log").toFile())
                    .start();
            PgBouncer bouncer = new PgBouncer(directory, port, process);
            bouncer.awaitStart(server);
            return bouncer;
        } catch (IOException failed) {
            throw new UncheckedIOException("PgBouncer cannot start; script/install-test-servers installs it", failed);
        }
    }

    private void awaitStart(PostgresServer server) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_MAX_S);
        while (!answers(server.url("postgres"))) {
            if (endedWithin(100) || System.nanoTime() > deadline) {
                String log = Files.readString(directory.resolve("log"), StandardCharsets.UTF_8);
                close();
                throw new IllegalStateException("PgBouncer did not start:\n" + log);
            }
        }
    }

    private boolean answers(String url) {
        try (Connection connection = connect(url)) {
            return connection.isValid(5);
        } catch (SQLException notYet) {
            return false;
        }
    }

    /** Opens a connection for the test through PgBouncer, to a database of {@link PostgresServer#newDatabase}. */
    public Connection connect(String url) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/" + url.substring(url.lastIndexOf('/') + 1)
                        + "?connectTimeout=5&socketTimeout=30&prepareThreshold=0",
                PostgresServer.USER,
                PostgresServer.PASSWORD);
    }

    /** The address of the same database through PgBouncer. */
    public StoreAddress.Postgres address(StoreAddress.Postgres direct) {
        return new StoreAddress.Postgres(
                List.of(new StoreAddress.Server("127.0.0.1", port)),
                direct.database(),
                direct.user(),
                direct.passwordFile(),
                Optional.empty());
    }

    public int port() {
        return port;
    }

    private boolean endedWithin(long ms) {
        try {
            return process.waitFor(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void close() {
        end();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    private void end() {
        process.destroyForcibly().onExit().join();
        try {
            Folders.delete(directory);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

package dev.trimtab.store;

import dev.trimtab.contract.FreePort;
import dev.trimtab.file.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A real PostgreSQL server in a temporary folder, on a free loopback port, with a password. PostgreSQL refuses to run
 * as root, so for root it runs as user {@code postgres}. Closing it ends its processes and deletes the folder. The same
 * happens when this process ends or is killed: a watchdog process waits for the end of a pipe.
 */
public final class PostgresServer implements AutoCloseable {
    public static final String USER = "trimtab";
    public static final String PASSWORD = "test-password";

    private static final Duration START_MAX = Duration.ofSeconds(90);
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private final Path directory;
    private final Path data;
    private final Path programs;
    private final int port;
    private final Thread atExit = new Thread(this::end);
    private Process process;
    private Process watchdog;

    private PostgresServer(Path directory, Path programs, int port) {
        this.directory = directory;
        this.data = directory.resolve("data");
        this.programs = programs;
        this.port = port;
    }

    /** Creates a database cluster, starts the server and waits until it accepts connections. */
    public static PostgresServer start() {
        try {
            PostgresServer server = prepared(programs());
            run(asUser(
                    server.programs.resolve("initdb").toString(),
                    "--pgdata=" + server.data,
                    "--username=" + USER,
                    "--pwfile=" + server.passwordFile(),
                    "--auth=scram-sha-256",
                    "--encoding=UTF8",
                    "--locale=C",
                    "--no-sync"));
            Files.writeString(
                    server.data.resolve("postgresql.conf"),
                    """
                    listen_addresses = '127.0.0.1'
                    port = %d
                    unix_socket_directories = ''
                    max_connections = 60
                    shared_buffers = 16MB
                    # Tests kill processes, never the machine.
                    fsync = off
                    dynamic_shared_memory_type = posix
                    log_min_messages = warning
                    """.formatted(server.port),
                    StandardOpenOption.TRUNCATE_EXISTING);
            server.boot();
            return server;
        } catch (IOException failed) {
            throw new IllegalStateException("PostgreSQL cannot be prepared", failed);
        }
    }

    private static PostgresServer prepared(Path programs) throws IOException {
        Path directory = Files.createTempDirectory("trimtab-postgresql-");
        PostgresServer server = new PostgresServer(directory, programs, FreePort.any());
        Runtime.getRuntime().addShutdownHook(server.atExit);
        Files.writeString(server.passwordFile(), PASSWORD + "\n");
        giveToPostgres(directory);
        return server;
    }

    /** Starts a synchronous standby of this server. From now on each commit here waits for it. */
    public PostgresServer standby() {
        try {
            PostgresServer standby = prepared(programs);
            Path known = standby.directory.resolve("known");
            run(asUser("install", "--mode=0600", "/dev/null", known.toString()));
            Files.writeString(known, "127.0.0.1:" + port + ":*:" + USER + ":" + PASSWORD + "\n");
            run(asUser(
                    programs.resolve("pg_basebackup").toString(),
                    "--pgdata=" + standby.data,
                    "--checkpoint=fast",
                    "--write-recovery-conf",
                    "--dbname=host=127.0.0.1 port=" + port + " user=" + USER + " passfile=" + known));
            Files.writeString(
                    standby.data.resolve("postgresql.conf"),
                    "port = " + standby.port + "\n",
                    StandardOpenOption.APPEND);
            standby.boot();
            sql("postgres", "ALTER SYSTEM SET synchronous_standby_names = '*'");
            sql("postgres", "SELECT pg_reload_conf()");
            return standby;
        } catch (IOException failed) {
            throw new IllegalStateException("a standby cannot be prepared", failed);
        }
    }

    /** Restarts the server with TLS. */
    void useTls(Path certificate, Path key) throws IOException {
        stop();
        Files.copy(certificate, data.resolve("server.crt"), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(key, data.resolve("server.key"), StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(data.resolve("postgresql.conf"), "ssl = on\n", StandardOpenOption.APPEND);
        giveToPostgres(directory);
        boot();
    }

    /** Promotes this standby to a primary. */
    public void promote() {
        sql("postgres", "SELECT pg_promote()");
    }

    /** A fresh database on this server: {@code postgresql://127.0.0.1:port/name}. */
    public String newDatabase() {
        String name = "d" + DATABASES.incrementAndGet() + "p"
                + ProcessHandle.current().pid();
        sql("postgres", "CREATE DATABASE " + name);
        return url(name);
    }

    /** The value for {@code TRIMTAB_STORE}. */
    public String url(String database) {
        return "postgresql://127.0.0.1:" + port + "/" + database;
    }

    /** The same address as a controller parses it. */
    public StoreAddress.Postgres address(String url) {
        return new StoreAddress.Postgres(
                List.of(new StoreAddress.Server("127.0.0.1", port)),
                url.substring(url.lastIndexOf('/') + 1),
                USER,
                passwordFile(),
                Optional.empty());
    }

    public int port() {
        return port;
    }

    /** The password file, for {@code TRIMTAB_STORE_PASSWORD_FILE}. */
    public Path passwordFile() {
        return directory.resolve("password");
    }

    /** Opens a connection for the test to a database of {@link #newDatabase}. */
    public Connection connect(String url) throws SQLException {
        return DriverManager.getConnection("jdbc:" + url + "?connectTimeout=5&socketTimeout=30", USER, PASSWORD);
    }

    private void sql(String database, String statement) {
        try (Connection connection = connect(url(database));
                Statement sql = connection.createStatement()) {
            sql.execute(statement);
        } catch (SQLException refused) {
            throw new IllegalStateException(statement, refused);
        }
    }

    /** Shuts the server down without waiting for clients (fast shutdown); {@link #boot} starts it again. */
    public void stop() {
        endWatchdog();
        run(List.of("kill", "-INT", Long.toString(process.pid())));
        awaitEnd();
    }

    /** Kills all processes of the server at once. */
    public void kill() {
        endWatchdog();
        List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
        process.destroyForcibly();
        all.forEach(ProcessHandle::destroyForcibly);
        awaitEnd();
        all.forEach(child -> child.onExit().join());
    }

    /** Stops all processes of the server with SIGSTOP: connections stay open, but get no answer. */
    public void freeze() {
        signalAll("-STOP");
    }

    public void thaw() {
        signalAll("-CONT");
    }

    /** Ends the watchdog first: once the server has ended, its process id may belong to another process. */
    private void endWatchdog() {
        watchdog.destroyForcibly();
        watchdog.onExit().join();
    }

    private void signalAll(String signal) {
        // Processes that have ended meanwhile are skipped.
        String each = "for p; do kill " + signal + " $p || [ ! -e /proc/$p ] || exit 1; done";
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", each, "signal", Long.toString(process.pid())));
        process.descendants().forEach(child -> command.add(Long.toString(child.pid())));
        run(command);
    }

    /** Starts the server again with the same folder and port, and waits until it accepts connections. */
    public void boot() {
        try {
            Files.deleteIfExists(data.resolve("postmaster.pid"));
            process = new ProcessBuilder(asUser(programs.resolve("postgres").toString(), "-D", data.toString()))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve("log").toFile()))
                    .start();
            watchdog = new ProcessBuilder(
                            "/bin/sh",
                            "-c",
                            "cat >/dev/null; kill -QUIT \"$1\"; tail -f --pid=\"$1\" /dev/null; rm -rf \"$2\"",
                            "watchdog",
                            Long.toString(process.pid()),
                            directory.toString())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException notThere) {
            throw new UncheckedIOException(notThere);
        }
        long deadline = System.nanoTime() + START_MAX.toNanos();
        while (!answers()) {
            if (endedWithin(Duration.ofMillis(100)) || System.nanoTime() > deadline) {
                String log = log();
                close();
                throw new IllegalStateException("PostgreSQL did not start:\n" + log);
            }
        }
    }

    /** Copies the server's data folder. The server is restarted for it. */
    public Path snapshot() {
        stop();
        Path copy = directory.resolve("snapshot");
        run(List.of("cp", "-a", data.toString(), copy.toString()));
        boot();
        return copy;
    }

    /** Replaces the server's data with a {@link #snapshot}; later changes are lost. */
    public void restore(Path snapshot) {
        kill();
        run(List.of("rm", "-rf", data.toString()));
        run(List.of("cp", "-a", snapshot.toString(), data.toString()));
        boot();
    }

    /** Whether the server accepts connections. */
    public boolean answers() {
        try (Connection connection = connect(url("postgres"))) {
            return connection.isValid(5);
        } catch (SQLException notYet) {
            return false;
        }
    }

    /** Whether a transaction waits for another one's lock. */
    boolean hasLockWait() {
        try (Connection connection = connect(url("postgres"));
                Statement sql = connection.createStatement();
                ResultSet waiting = sql.executeQuery("SELECT 1 FROM pg_locks WHERE NOT granted")) {
            return waiting.next();
        } catch (SQLException refused) {
            throw new IllegalStateException(refused);
        }
    }

    /** The server's log. */
    public String log() {
        try {
            return Files.readString(directory.resolve("log"), StandardCharsets.UTF_8);
        } catch (IOException none) {
            return "(no log: " + none + ")";
        }
    }

    private boolean endedWithin(Duration time) {
        try {
            return process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private void awaitEnd() {
        if (!endedWithin(Duration.ofSeconds(30))) {
            throw new IllegalStateException("PostgreSQL does not end: " + log());
        }
    }

    @Override
    public void close() {
        end();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    private void end() {
        if (process != null && process.isAlive()) {
            kill();
        }
        try {
            Folders.delete(directory);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Makes the folder writable for user {@code postgres}. */
    static void giveToPostgres(Path folder) {
        if (root()) {
            run(List.of("chown", "-R", "postgres", folder.toString()));
        }
    }

    private static boolean root() {
        return "root".equals(System.getProperty("user.name"));
    }

    /**
     * Wraps the command so that root runs it as user {@code postgres}, as PostgreSQL requires. The wrapper replaces
     * itself with the program, so the child's process id is the program's.
     */
    static List<String> asUser(String... command) {
        List<String> all = new ArrayList<>();
        if (root()) {
            all.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"));
        }
        all.addAll(List.of(command));
        return all;
    }

    static void run(List<String> command) {
        try {
            Process tool = new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (tool.waitFor() != 0) {
                throw new IllegalStateException(command + ": " + output);
            }
        } catch (IOException failed) {
            throw new IllegalStateException(
                    command.get(0) + " failed; script/install-test-servers installs it", failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** The newest installed PostgreSQL. Debian does not put its server programs on the PATH. */
    private static Path programs() throws IOException {
        Path versions = Path.of("/usr/lib/postgresql");
        if (Files.isDirectory(versions)) {
            try (Stream<Path> each = Files.list(versions)) {
                var newest = each.filter(version -> Files.isExecutable(version.resolve("bin/initdb")))
                        .max(Comparator.comparingInt(version -> Integer.parseInt(
                                version.getFileName().toString().replaceAll("\\D.*", ""))));
                if (newest.isPresent()) {
                    return newest.get().resolve("bin");
                }
            }
        }
        throw new IllegalStateException(
                "no PostgreSQL under " + versions + ": script/install-test-servers installs it");
    }
}

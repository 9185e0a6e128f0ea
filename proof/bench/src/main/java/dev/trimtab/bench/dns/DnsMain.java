package dev.trimtab.bench.dns;

import dev.trimtab.bench.load.LoadInstallation;
import dev.trimtab.bench.load.ProcessStats;
import dev.trimtab.bench.shift.PowerDnsServer;
import dev.trimtab.file.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures the CPU time per query of the embedded DNS server, Knot (which always answers with the same CNAME), gdnsd (which
 * chooses by weight) and PowerDNS (which chooses with a Lua record). dnsperf queries each server in turn at the same rate. The last line
 * is JSON.
 */
public final class DnsMain {
    private static final String ZONE = "steer.example.";
    private static final int NAMES = 100;
    private static final int ROUNDS = 5;
    private static final int WINDOW_SECONDS = 4;

    /** Time for the JVM to compile the frequently used code. */
    private static final int JVM_WARM_SECONDS = 25;

    /** Low enough for all servers to answer every query, also on a slow machine. */
    private static final int QUERIES_PER_SECOND = 8_000;

    private static final int READY_SECONDS_MAX = 60;
    private static final Pattern COMPLETED = Pattern.compile("Queries completed:\\s+(\\d+)");

    private final Path folder;
    private final List<Process> running = new ArrayList<>();
    private Optional<PowerDnsServer> powerDns = Optional.empty();

    private DnsMain(Path folder) {
        this.folder = folder;
    }

    /** A measured server. */
    private record Server(String name, long pid, int port, List<Double> micros) {
        double median() {
            return micros.stream().sorted().toList().get(micros.size() / 2);
        }

        String json() {
            List<Double> sorted = micros.stream().sorted().toList();
            return String.format(
                    Locale.ROOT,
                    "\"%s\":{\"min\":%.1f,\"median\":%.1f,\"max\":%.1f}",
                    name,
                    sorted.getFirst(),
                    median(),
                    sorted.getLast());
        }
    }

    /** No arguments. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("trimtab-bench-dns-");
        DnsMain main = new DnsMain(folder);
        Thread atExit = new Thread(() -> main.running.forEach(Process::destroyForcibly));
        Runtime.getRuntime().addShutdownHook(atExit);
        try {
            main.run();
        } finally {
            if (main.powerDns.isPresent()) {
                main.powerDns.get().close();
            }
            for (Process process : main.running) {
                process.destroy();
                if (!process.waitFor(10, TimeUnit.SECONDS)) {
                    process.destroyForcibly().waitFor();
                }
            }
            Runtime.getRuntime().removeShutdownHook(atExit);
            Folders.delete(folder);
        }
    }

    private void run() throws IOException, InterruptedException {
        Files.writeString(
                folder.resolve("queries"),
                IntStream.range(0, NAMES)
                        .mapToObj(i -> "n" + i + "." + ZONE + " A\n")
                        .collect(Collectors.joining()));
        List<Server> servers = List.of(embedded(), knot(), gdnsd(), powerDns());
        for (Server server : servers) {
            awaitAnswers(server);
        }
        query(servers.getFirst(), JVM_WARM_SECONDS);
        for (int round = 1; round <= ROUNDS; round++) {
            for (Server server : servers) {
                double before = ProcessStats.of(server.pid()).cpuSeconds();
                long answered = query(server, WINDOW_SECONDS);
                double spent = ProcessStats.of(server.pid()).cpuSeconds() - before;
                server.micros().add(spent * 1e6 / answered);
            }
            String figures = servers.stream()
                    .map(server -> String.format(
                            Locale.ROOT,
                            "%s %.1f µs",
                            server.name(),
                            server.micros().getLast()))
                    .collect(Collectors.joining(", "));
            System.out.println("round " + round + ": " + figures);
        }
        double embedded = servers.getFirst().median();
        System.out.printf(
                Locale.ROOT,
                "{\"rounds\":%d,\"queriesPerSecond\":%d,\"cpuMicros\":{%s},\"toKnot\":%.2f,\"toGdnsd\":%.2f,"
                        + "\"toPowerDns\":%.2f}%n",
                ROUNDS,
                QUERIES_PER_SECOND,
                servers.stream().map(Server::json).collect(Collectors.joining(",")),
                embedded / servers.get(1).median(),
                embedded / servers.get(2).median(),
                embedded / servers.get(3).median());
    }

    /** Sends queries and returns the number of answers. */
    private long query(Server server, int seconds) throws IOException, InterruptedException {
        Path output = folder.resolve("dnsperf");
        int code = new ProcessBuilder(
                        "dnsperf",
                        "-s127.0.0.1",
                        "-p" + server.port(),
                        "-d" + folder.resolve("queries"),
                        "-l" + seconds,
                        "-Q" + QUERIES_PER_SECOND,
                        "-c4",
                        "-e")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        Matcher completed = COMPLETED.matcher(Files.readString(output));
        if (code != 0 || !completed.find() || completed.group(1).equals("0")) {
            throw new IllegalStateException(server.name() + " could not be measured: " + Files.readString(output));
        }
        return Long.parseLong(completed.group(1));
    }

    private void awaitAnswers(Server server) throws IOException, InterruptedException {
        for (int i = 0; i < READY_SECONDS_MAX; i++) {
            Process dig = new ProcessBuilder(
                            "dig", "@127.0.0.1", "-p" + server.port(), "+tries=1", "+time=1", "+short", "n0." + ZONE)
                    .start();
            String answer = new String(dig.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
            if (answer.contains(".cdn.example.net.")) {
                return;
            }
            Thread.sleep(1_000);
        }
        throw new IllegalStateException(server.name() + " does not answer: "
                + Files.readString(folder.resolve(server.name()).resolve("log")));
    }

    private Server embedded() throws IOException {
        int port = LoadInstallation.freePort();
        Path home = folder("embedded");
        return start(
                "embedded",
                port,
                List.of(
                        System.getProperty("java.home") + "/bin/java",
                        "@bin/jvm-options",
                        "-Xmx128m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        AnswersMain.class.getName(),
                        home.toString(),
                        Integer.toString(port),
                        ZONE,
                        Integer.toString(NAMES)));
    }

    private Server knot() throws IOException {
        int port = LoadInstallation.freePort();
        Path home = folder("knot");
        Files.writeString(home.resolve("zone"), zone("CNAME a.cdn.example.net."));
        Files.writeString(home.resolve("knot.conf"), """
                server:
                    rundir: "%1$s"
                    listen: 127.0.0.1@%2$d
                    udp-workers: 1
                    tcp-workers: 1
                    background-workers: 1
                database:
                    storage: "%1$s"
                control:
                    listen: "%1$s/knot.sock"
                zone:
                  - domain: %3$s
                    storage: "%1$s"
                    file: zone
                """.formatted(home, port, ZONE));
        return start(
                "knot",
                port,
                List.of("/usr/sbin/knotd", "-c", home.resolve("knot.conf").toString()));
    }

    private Server gdnsd() throws IOException {
        int port = LoadInstallation.freePort();
        Path home = folder("gdnsd");
        Files.writeString(
                Files.createDirectory(home.resolve("zones")).resolve(ZONE.substring(0, ZONE.length() - 1)),
                zone("DYNC weighted!cdn"));
        Files.writeString(home.resolve("config"), """
                options => { listen => "127.0.0.1:%2$d", udp_threads => 1, tcp_threads => 1, run_dir => "%1$s/run", state_dir => "%1$s/state" }
                plugins => { weighted => { cdn => { service_types => up, a => [ a.cdn.example.net., 70 ], b => [ b.cdn.example.net., 30 ] } } }
                """.formatted(home, port));
        return start("gdnsd", port, List.of("/usr/sbin/gdnsd", "-c", home.toString(), "start"));
    }

    private Server powerDns() throws IOException, InterruptedException {
        powerDns = Optional.of(PowerDnsServer.start(
                folder.resolve("powerdns"), ZONE.substring(0, ZONE.length() - 1), records("""
                LUA CNAME "pickwhashed({ {7000,'a.cdn.example.net.'}, {3000,'b.cdn.example.net.'} })\""""), 5));
        PowerDnsServer server = powerDns.get();
        return new Server("powerdns", server.pid(), server.address().getPort(), new ArrayList<>());
    }

    private static String zone(String answer) {
        return """
                $ORIGIN %s
                $TTL 30
                @ IN SOA ns1 hostmaster 1 7200 1800 259200 30
                @ IN NS ns1
                ns1 IN A 127.0.0.1
                """.formatted(ZONE) + records(answer);
    }

    private static String records(String answer) {
        return IntStream.range(0, NAMES)
                .mapToObj(i -> "n" + i + " IN " + answer + "\n")
                .collect(Collectors.joining());
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectory(folder.resolve(name));
    }

    private Server start(String name, int port, List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name).resolve("log").toFile())
                .start();
        running.add(process);
        return new Server(name, process.pid(), port, new ArrayList<>());
    }
}

package dev.trimtab.bench.shift;

import dev.trimtab.bench.load.LoadInstallation;
import dev.trimtab.bench.shift.SimulatedEdges.Edge;
import dev.trimtab.bench.shift.SimulatedEdges.Mode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.xbill.DNS.Type;

/**
 * Measures the time from an edge's failure to a changed authoritative answer, at one probe interval. Compares Trimtab (with
 * the embedded DNS server and with PowerDNS) with the health checks of PowerDNS ({@code ifurlup}). All names fail and recover
 * independently at the same time. Trimtab also probes an unrelated target that never responds. The last line is JSON. Argument: the
 * interval, 1s or 5s.
 */
public final class ShiftMain {
    private static final int VANTAGES = 3;
    private static final long START_UP_MILLIS = 10_000;
    private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(12);

    /** Results in this time do not count, because the JVMs are still compiling. */
    private static final long WARM_UP_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final List<Mode> MODES = List.of(Mode.ERROR_500, Mode.REFUSED, Mode.HANG);

    /** A probe interval, with the number of names per provider and mode, and the number of failures per name. */
    private record IntervalSettings(
            String word, long intervalMillis, long timeoutMillis, int names, int cycles, int peers, int peerCycles) {}

    private static final List<IntervalSettings> INTERVALS = List.of(
            new IntervalSettings("1s", 1_000, 1_000, 4, 12, 3, 30),
            new IntervalSettings("5s", 5_000, 2_000, 7, 6, 5, 8));

    private final List<FaultCycles> running = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<PowerDnsServer> servers = new ArrayList<>();
    private final SimulatedEdges edges;
    private final IntervalSettings interval;
    private int addresses;
    private long countFrom;

    private ShiftMain(SimulatedEdges edges, IntervalSettings interval) {
        this.interval = interval;
        this.edges = edges;
    }

    public static void main(String[] arguments) throws Exception {
        IntervalSettings interval = INTERVALS.stream()
                .filter(one -> one.word().equals(arguments[0]))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the interval is 1s or 5s, not " + arguments[0]));
        try (SimulatedEdges edges = new SimulatedEdges(LoadInstallation.freePort(), 1);
                LoadInstallation installation = new LoadInstallation(VANTAGES)) {
            ShiftMain main = new ShiftMain(edges, interval);
            try {
                main.run(installation);
            } finally {
                for (PowerDnsServer server : main.servers) {
                    server.close();
                }
            }
        }
    }

    private Edge edge() {
        addresses++;
        return edges.edge("127.40." + addresses / 250 + "." + (1 + addresses % 250));
    }

    private String address(Edge edge) {
        return edge.ip() + ":" + edges.port();
    }

    private record SteeredTarget(
            String row, Edge edge, Mode mode, String name, String target, InetSocketAddress server) {}

    private void run(LoadInstallation installation) throws IOException, InterruptedException {
        PowerDnsServer provider = pdns(installation.folder.resolve("pdns"), "pdns.example", "", 5);
        Files.writeString(installation.folder.resolve("pdns.key"), PowerDnsServer.API_KEY);
        ShiftConfiguration configuration = new ShiftConfiguration(installation.publicKeys());
        configuration.embedded("here.example");
        configuration.powerDns(
                "pdns.example",
                provider.api(),
                "127.0.0.1:" + provider.address().getPort(),
                installation.folder.resolve("pdns.key").toString());
        List<SteeredTarget> steered = new ArrayList<>();
        for (Mode mode : MODES) {
            for (int i = 0; i < interval.names(); i++) {
                for (String zone : List.of("here", "pdns")) {
                    String name = "n%d-%s-%s.%s.example".formatted(i, word(mode), interval.word(), zone);
                    Edge first = edge();
                    ShiftConfiguration.Targets targets = configuration.name(
                            name,
                            interval.intervalMillis() + "ms",
                            interval.timeoutMillis() + "ms",
                            address(first),
                            address(edge()));
                    InetSocketAddress server = zone.equals("here") ? installation.dnsAddress() : provider.address();
                    steered.add(new SteeredTarget(
                            row(interval, mode, zone.equals("here") ? "embedded" : "powerdns"),
                            first,
                            mode,
                            name,
                            targets.first(),
                            server));
                }
            }
        }
        Edge hanging = edge();
        hanging.become(Mode.HANG);
        configuration.name("other.here.example", "1000ms", "1000ms", address(edge()), address(hanging));
        installation.configure(configuration.text());
        installation.controller();
        installation.ready(System.nanoTime());
        for (int i = 0; i < VANTAGES; i++) {
            installation.agent(i, true);
        }
        installation.until("reports of all agents", 200, () -> installation.fresh() == VANTAGES);
        // Wait until the processes have started completely.
        TimeUnit.MILLISECONDS.sleep(START_UP_MILLIS);
        countFrom = System.nanoTime() + WARM_UP_NANOS;
        long deadline = System.nanoTime() + LIMIT_NANOS;
        peers(installation.folder, deadline);
        for (SteeredTarget one : steered) {
            DnsClient client = clientWithTarget(installation, one);
            start(
                    new FaultCycles.Plan(
                            one.row(),
                            one.edge(),
                            one.mode(),
                            one.target(),
                            interval.intervalMillis(),
                            interval.cycles()),
                    client,
                    deadline);
        }
        for (Thread thread : threads) {
            thread.join();
        }
        printResults();
    }

    /** Finds a client address whose answer is the target that will fail: servers choose the answer by a hash of the address. */
    private static DnsClient clientWithTarget(LoadInstallation installation, SteeredTarget one)
            throws IOException, InterruptedException {
        List<DnsClient> found = new ArrayList<>();
        installation.until("a client of " + one.name() + " with the answer " + one.target(), 100, () -> {
            try {
                for (int source = 1; source < 40 && found.isEmpty(); source++) {
                    DnsClient client = new DnsClient(one.server(), "127.7." + source + ".1", one.name(), Type.CNAME);
                    if (client.query().targets().contains(one.target())) {
                        found.add(client);
                    } else {
                        client.close();
                    }
                }
            } catch (IOException failed) {
                throw new IllegalStateException(failed);
            }
            return !found.isEmpty();
        });
        return found.getFirst();
    }

    /** Starts a separate PowerDNS server for each name, because one server runs its health checks sequentially. */
    private void peers(Path folder, long deadline) throws IOException, InterruptedException {
        for (Mode mode : MODES) {
            for (int i = 0; i < interval.peers(); i++) {
                Edge first = edge();
                Edge second = edge();
                String record =
                        "www IN LUA A \"ifurlup('http://peer.example:%d/', {'%s','%s'}, {selector='all', timeout='%d'})\""
                                .formatted(edges.port(), first.ip(), second.ip(), interval.timeoutMillis() / 1_000);
                String row = row(interval, mode, "peer");
                PowerDnsServer server = pdns(
                        folder.resolve("peer-" + row + "-" + i),
                        "peer.example",
                        record,
                        (int) interval.intervalMillis() / 1_000);
                start(
                        new FaultCycles.Plan(
                                row, first, mode, first.ip(), interval.intervalMillis(), interval.peerCycles()),
                        new DnsClient(server.address(), "127.0.0.1", "www.peer.example", Type.A),
                        deadline);
            }
        }
    }

    private PowerDnsServer pdns(Path folder, String zone, String records, int checkSeconds)
            throws IOException, InterruptedException {
        PowerDnsServer server = PowerDnsServer.start(folder, zone, records, checkSeconds);
        servers.add(server);
        return server;
    }

    private void start(FaultCycles.Plan plan, DnsClient client, long deadline) {
        FaultCycles cycles = new FaultCycles(plan, client, countFrom, deadline);
        running.add(cycles);
        threads.add(Thread.ofPlatform().daemon().name(plan.row()).start(cycles));
    }

    private static String word(Mode mode) {
        return switch (mode) {
            case ERROR_500 -> "500";
            case REFUSED -> "refused";
            case HANG -> "hang";
            case HEALTHY, NOISY -> throw new IllegalArgumentException(mode + " is not a fault");
        };
    }

    private static String row(IntervalSettings interval, Mode mode, String who) {
        return interval.word() + "-" + word(mode) + "-" + who;
    }

    private void printResults() {
        Map<String, List<Double>> down = new TreeMap<>();
        Map<String, List<Double>> afterFirstProbe = new TreeMap<>();
        Map<String, List<Double>> up = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        long unanswered = 0;
        for (FaultCycles cycles : running) {
            down.computeIfAbsent(cycles.plan().row(), none -> new ArrayList<>()).addAll(cycles.down());
            afterFirstProbe
                    .computeIfAbsent(cycles.plan().row(), none -> new ArrayList<>())
                    .addAll(cycles.afterFirstProbe());
            up.computeIfAbsent(cycles.plan().row(), none -> new ArrayList<>()).addAll(cycles.up());
            cycles.problems().forEach(words -> problems.add(cycles.plan().row() + ": " + words));
            unanswered += cycles.unanswered();
        }
        problems.forEach(System.out::println);
        StringBuilder json = new StringBuilder("{\"vantages\":" + VANTAGES);
        boolean met = true;
        for (Mode mode : MODES) {
            DurationStats peer = new DurationStats(down.getOrDefault(row(interval, mode, "peer"), List.of()));
            double base = mode == Mode.HANG ? interval.timeoutMillis() / 1e3 : 0;
            double goal = mode == Mode.HANG ? 0.45 : 0.35;
            json.append(String.format(
                    Locale.ROOT,
                    ",\"%s-%s\":{\"timeout\":%.1f,\"goal\":%.2f,\"peer\":%s",
                    interval.word(),
                    word(mode),
                    interval.timeoutMillis() / 1e3,
                    goal,
                    peer.json()));
            for (String who : List.of("embedded", "powerdns")) {
                DurationStats our = new DurationStats(down.getOrDefault(row(interval, mode, who), List.of()));
                double ratio = (our.median() - base) / (peer.median() - base);
                met &= ratio <= goal;
                json.append(String.format(Locale.ROOT, ",\"%s\":%s,\"%sRatio\":%.2f", who, our.json(), who, ratio));
                System.out.printf(
                        Locale.ROOT,
                        "%s %-8s %-8s failover %s; PowerDNS health checks %s; ratio %.2f (goal %.2f); after the first probe %s; return %s%n",
                        interval.word(),
                        word(mode),
                        who,
                        our.json(),
                        peer.json(),
                        ratio,
                        goal,
                        new DurationStats(afterFirstProbe.getOrDefault(row(interval, mode, who), List.of())).json(),
                        new DurationStats(up.getOrDefault(row(interval, mode, who), List.of())).json());
            }
            json.append('}');
        }
        System.out.println(json.append(
                ",\"wrong\":" + problems.size() + ",\"unanswered\":" + unanswered + ",\"met\":" + met + "}"));
    }

    /** Statistics of measured durations. */
    private record DurationStats(List<Double> seconds) {
        DurationStats {
            seconds = seconds.stream().sorted().toList();
        }

        double median() {
            int n = seconds.size();
            return n == 0 ? Double.NaN : (seconds.get((n - 1) / 2) + seconds.get(n / 2)) / 2;
        }

        /** A percentile by the nearest-rank method. */
        double percentile(int percent) {
            return seconds.isEmpty()
                    ? Double.NaN
                    : seconds.get(Math.max(0, Math.ceilDiv(seconds.size() * percent, 100) - 1));
        }

        String json() {
            return seconds.isEmpty()
                    ? "{\"n\":0}"
                    : String.format(
                            Locale.ROOT,
                            "{\"n\":%d,\"min\":%.3f,\"median\":%.3f,\"p90\":%.3f,\"max\":%.3f}",
                            seconds.size(),
                            seconds.getFirst(),
                            median(),
                            percentile(90),
                            seconds.getLast());
        }
    }
}

package dev.trimtab.bench.shift;

import dev.trimtab.bench.load.LoadInstallation;
import dev.trimtab.bench.shift.SimulatedEdges.Edge;
import dev.trimtab.bench.shift.SimulatedEdges.Mode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import org.xbill.DNS.Type;

/**
 * Counts unnecessary changes of DNS answers while 5 % of all probes fail at random: by Trimtab, by PowerDNS with {@code ifurlup}, and
 * by the control loop in a simulation of some days. The last line is JSON. Arguments: minutes, names in Trimtab, simulated days.
 */
public final class NoiseMain {
    private static final int VANTAGES = 3;
    private static final int PEERS = 2;
    private static final double NOISE = 0.05;
    private static final int INTERVAL_SECONDS = 5;
    private static final int TIMEOUT_SECONDS = 2;
    private static final long POLL_MILLIS = 250;
    private static final long WARM_UP_MILLIS = 45_000;

    private NoiseMain() {}

    public static void main(String[] arguments) throws Exception {
        long minutes = Long.parseLong(arguments[0]);
        int names = Integer.parseInt(arguments[1]);
        long days = Long.parseLong(arguments[2]);
        try (SimulatedEdges edges = new SimulatedEdges(LoadInstallation.freePort(), 1);
                LoadInstallation installation = new LoadInstallation(VANTAGES)) {
            run(edges, installation, minutes, names, days);
        }
    }

    private static void run(SimulatedEdges edges, LoadInstallation installation, long minutes, int names, long days)
            throws IOException, InterruptedException {
        edges.noise(NOISE);
        List<Edge> noisy = new ArrayList<>();
        ShiftConfiguration configuration = new ShiftConfiguration(installation.publicKeys());
        configuration.embedded("here.example");
        for (int i = 0; i < names; i++) {
            Edge first = edge(edges, noisy);
            Edge second = edge(edges, noisy);
            configuration.name(
                    name(i),
                    INTERVAL_SECONDS + "s",
                    TIMEOUT_SECONDS + "s",
                    first.ip() + ":" + edges.port(),
                    second.ip() + ":" + edges.port());
        }
        installation.configure(configuration.text());
        installation.controller();
        installation.ready(System.nanoTime());
        for (int i = 0; i < VANTAGES; i++) {
            installation.agent(i, true);
        }
        List<DnsClient> marks = new ArrayList<>();
        for (int i = 0; i < names; i++) {
            marks.add(new DnsClient(installation.dnsAddress(), "127.0.0.1", "_trimtab." + name(i), Type.TXT));
        }
        List<PowerDnsServer> servers = new ArrayList<>();
        List<DnsClient> peers = new ArrayList<>();
        try {
            for (int i = 0; i < PEERS; i++) {
                Edge first = edge(edges, noisy);
                Edge second = edge(edges, noisy);
                PowerDnsServer server = PowerDnsServer.start(
                        installation.folder.resolve("peer-" + i),
                        "peer.example",
                        "www IN LUA A \"ifurlup('http://peer.example:%d/', {'%s','%s'}, {selector='all', timeout='%d'})\""
                                .formatted(edges.port(), first.ip(), second.ip(), TIMEOUT_SECONDS),
                        INTERVAL_SECONDS);
                servers.add(server);
                peers.add(new DnsClient(server.address(), "127.0.0.1", "www.peer.example", Type.A));
            }
            installation.until(
                    "every name to be published", 500, () -> marks.stream().allMatch(NoiseMain::answers));
            // Wait until the processes have started completely.
            TimeUnit.MILLISECONDS.sleep(WARM_UP_MILLIS);
            noisy.forEach(edge -> edge.become(Mode.NOISY));
            watch(edges, minutes, marks, peers, days);
        } finally {
            for (PowerDnsServer server : servers) {
                server.close();
            }
        }
    }

    private static void watch(
            SimulatedEdges edges, long minutes, List<DnsClient> marks, List<DnsClient> peers, long days)
            throws IOException, InterruptedException {
        long begun = System.nanoTime();
        long end = begun + TimeUnit.MINUTES.toNanos(minutes);
        Map<DnsClient, SortedSet<String>> last = new HashMap<>();
        long ours = 0;
        long theirs = 0;
        while (System.nanoTime() < end) {
            for (DnsClient mark : marks) {
                ours += moved(last, mark) ? 1 : 0;
            }
            for (DnsClient peer : peers) {
                theirs += moved(last, peer) ? 1 : 0;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        double hours = (System.nanoTime() - begun) / 3.6e12;
        System.out.printf(
                Locale.ROOT,
                "%d of %d requests failed; Trimtab wrote %d plans in %.2f name-hours; PowerDNS changed its answers %d times in %.2f name-hours%n",
                edges.failed(),
                edges.requests(),
                ours,
                hours * marks.size(),
                theirs,
                hours * peers.size());
        LongRun.Outcomes outcomes = new LongRun(NOISE, Duration.ofSeconds(INTERVAL_SECONDS), 1).run(days);
        System.out.printf(
                Locale.ROOT,
                "{\"minutes\":%d,\"requests\":%d,\"failed\":%d,\"ours\":{\"nameHours\":%.2f,\"moves\":%d},"
                        + "\"peer\":{\"nameHours\":%.2f,\"moves\":%d},"
                        + "\"virtual\":{\"nameDays\":%d,\"movesAway\":%d,\"otherWrites\":%d},\"met\":%b}%n",
                minutes,
                edges.requests(),
                edges.failed(),
                hours * marks.size(),
                ours,
                hours * peers.size(),
                theirs,
                outcomes.days(),
                outcomes.failovers(),
                outcomes.otherWrites(),
                ours == 0);
    }

    /** Whether the answer has changed. A missing answer is not a change. */
    private static boolean moved(Map<DnsClient, SortedSet<String>> last, DnsClient client) throws IOException {
        SortedSet<String> now = client.query().targets();
        if (now.isEmpty()) {
            return false;
        }
        SortedSet<String> before = last.put(client, now);
        return before != null && !before.equals(now);
    }

    private static boolean answers(DnsClient client) {
        try {
            return !client.query().targets().isEmpty();
        } catch (IOException failed) {
            return false;
        }
    }

    private static Edge edge(SimulatedEdges edges, List<Edge> noisy) {
        int number = noisy.size() + 1;
        noisy.add(edges.edge("127.41.0." + number));
        return noisy.getLast();
    }

    private static String name(int number) {
        return "n" + number + ".here.example";
    }
}

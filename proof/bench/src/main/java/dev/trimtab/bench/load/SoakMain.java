package dev.trimtab.bench.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures a controller's CPU time and memory over some minutes, while thirty agents report on 1 000 targets each, once a second.
 * Half of them use the gateway, and half are Hazelcast clients. With a single controller, this is the highest load that one of
 * several controllers can have. The last line is JSON. Argument: minutes.
 */
public final class SoakMain {
    private static final int NAMES = 250;
    private static final int TARGETS = 4;
    private static final int VANTAGES = 30;
    private static final int WARM_UP_MINUTES = 2;
    private static final long MINUTE_MILLIS = 60_000;
    private static final int FAILURES_PER_MILLION = 1_000;

    private SoakMain() {}

    public static void main(String[] arguments) throws Exception {
        int minutes = Integer.parseInt(arguments[0]);
        try (LoadInstallation installation = new LoadInstallation(VANTAGES)) {
            installation.configure(NAMES, TARGETS, "", "");
            Process controller = installation.controller();
            installation.ready(System.nanoTime());
            List<String> logs = List.of("reporters-0", "reporters-15");
            installation.reporters(0, VANTAGES / 2, true, FAILURES_PER_MILLION);
            installation.reporters(VANTAGES / 2, VANTAGES / 2, false, FAILURES_PER_MILLION);
            installation.until("reports of all agents", 1_000, () -> installation.fresh() == VANTAGES);
            Thread.sleep(WARM_UP_MINUTES * MINUTE_MILLIS);
            measure(installation, controller.pid(), logs, minutes);
        }
    }

    private static void measure(LoadInstallation installation, long pid, List<String> logs, int minutes)
            throws IOException, InterruptedException {
        double liveBefore = ProcessStats.liveHeapMb(pid);
        long[] reportsBefore = reports(installation, logs);
        long begun = System.nanoTime();
        List<Double> cores = new ArrayList<>();
        List<Long> rss = new ArrayList<>();
        ProcessStats first = ProcessStats.of(pid);
        ProcessStats last = first;
        for (int minute = 1; minute <= minutes; minute++) {
            long from = System.nanoTime();
            Thread.sleep(MINUTE_MILLIS);
            ProcessStats now = ProcessStats.of(pid);
            double seconds = (System.nanoTime() - from) / 1e9;
            cores.add((now.cpuSeconds() - last.cpuSeconds()) / seconds);
            rss.add(now.rssMb());
            System.out.printf(
                    Locale.ROOT,
                    "minute %d: %.3f cores, %d MiB resident, %d threads, reports of %d of %d vantages%n",
                    minute,
                    cores.get(minute - 1),
                    now.rssMb(),
                    now.threads(),
                    installation.fresh(),
                    VANTAGES);
            last = now;
        }
        double seconds = (System.nanoTime() - begun) / 1e9;
        long[] reportsAfter = reports(installation, logs);
        double liveAfter = ProcessStats.liveHeapMb(pid);
        List<Double> sorted = cores.stream().sorted().toList();
        System.out.printf(
                Locale.ROOT,
                "{\"minutes\":%d,\"vantages\":%d,\"targets\":%d,\"reportsPerSecond\":%.1f,\"reportsLost\":%d,"
                        + "\"cores\":{\"least\":%.3f,\"median\":%.3f,\"most\":%.3f,\"goal\":0.3},"
                        + "\"rssMb\":{\"first\":%d,\"last\":%d,\"peak\":%d},"
                        + "\"liveHeapMb\":{\"first\":%.1f,\"last\":%.1f},\"threads\":{\"first\":%d,\"last\":%d}}%n",
                minutes,
                VANTAGES,
                NAMES * TARGETS,
                (reportsAfter[0] - reportsBefore[0]) / seconds,
                reportsAfter[1] - reportsBefore[1],
                sorted.get(0),
                sorted.get(sorted.size() / 2),
                sorted.get(sorted.size() - 1),
                rss.get(0),
                rss.get(rss.size() - 1),
                last.peakMb(),
                liveBefore,
                liveAfter,
                first.threads(),
                last.threads());
    }

    /** The numbers of accepted and lost reports of all agents. */
    private static long[] reports(LoadInstallation installation, List<String> logs) throws IOException {
        long[] sum = new long[2];
        for (String log : logs) {
            long[] newest = installation.reports(log);
            sum[0] += newest[0];
            sum[1] += newest[1];
        }
        return sum;
    }
}

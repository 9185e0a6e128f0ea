package dev.trimtab.bench.load;

import dev.trimtab.demo.DevelopmentCa;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

/**
 * Measures the memory and CPU time of {@code bin/controller} and {@code bin/agent}: a controller with 10 000 names of 4 targets,
 * without reports and with three vantages that report on all targets; agents with 1 000 targets, at the gateway and as Hazelcast
 * clients. The last line is JSON. Argument: number of controller starts, 0 to measure only agents.
 */
public final class FootprintMain {
    private static final int NAMES = 10_000;
    private static final int TARGETS = 4;
    private static final int VANTAGES = 3;
    private static final int FAILURES_PER_MILLION = 1_000;
    private static final int AGENT_TARGETS = Integer.getInteger("trimtab.targets", 1_000);
    private static final int AGENT_NAMES = AGENT_TARGETS / TARGETS;
    private static final long WINDOW_MILLIS = Long.getLong("trimtab.seconds", 60) * 1_000;

    private FootprintMain() {}

    public static void main(String[] arguments) throws Exception {
        int starts = Integer.parseInt(arguments[0]);
        StringBuilder json = new StringBuilder("{\"names\":" + NAMES + ",\"targets\":" + TARGETS);
        if (starts > 0) {
            controller(starts, json);
        }
        agents(json);
        System.out.println(json.append('}'));
    }

    private static void controller(int starts, StringBuilder json) throws IOException, InterruptedException {
        try (LoadInstallation installation = new LoadInstallation(VANTAGES)) {
            installation.configure(NAMES, TARGETS, "", "");
            List<Long> ready = new ArrayList<>();
            for (int start = 0; start < starts; start++) {
                long startedAt = System.nanoTime();
                Process controller = installation.controller();
                ready.add(installation.ready(startedAt));
                System.out.printf(
                        "controller, start %d: ready after %d ms, %s%n",
                        start + 1, ready.get(start), ProcessStats.of(controller.pid()));
                if (start + 1 < starts) {
                    installation.stop(controller);
                    continue;
                }
                Thread.sleep(WINDOW_MILLIS / 4);
                ProcessStats alone = ProcessStats.of(controller.pid());
                System.out.println("controller without reports: " + alone);
                Process reporters = installation.reporters(0, VANTAGES, true, FAILURES_PER_MILLION);
                // Query one name, because the overview of ten thousand names would add load.
                String lastName = "/v1/names/n" + (NAMES - 1) + ".load.example./health";
                boolean healthy = installation.became(() -> {
                    String health = installation.get(lastName);
                    return health.contains("\"HEALTHY\"") && !health.contains("\"UNKNOWN\"");
                });
                ProcessStats before = ProcessStats.of(controller.pid());
                Thread.sleep(WINDOW_MILLIS);
                ProcessStats loaded = ProcessStats.of(controller.pid());
                double cores = (loaded.cpuSeconds() - before.cpuSeconds()) * 1_000 / WINDOW_MILLIS;
                double live = ProcessStats.liveHeapMb(controller.pid());
                System.out.printf(
                        Locale.ROOT,
                        "controller, %d agents report %d checks each second: %s, %.2f cores, %.0f MiB live heap; %s%n",
                        VANTAGES,
                        NAMES * TARGETS,
                        loaded,
                        cores,
                        live,
                        last(installation.log("reporters-0")));
                json.append(String.format(
                        Locale.ROOT,
                        ",\"controller\":{\"readyMs\":%s,\"allHealthy\":%b,\"rssAloneMb\":%d,\"rssMb\":%d,\"peakMb\":%d,\"liveHeapMb\":%.0f,"
                                + "\"cores\":%.2f,\"threads\":%d,\"goalMb\":512,\"goalReadyMs\":8000,\"flags\":\"%s\"}",
                        ready,
                        healthy,
                        alone.rssMb(),
                        loaded.rssMb(),
                        loaded.peakMb(),
                        live,
                        cores,
                        loaded.threads(),
                        flags(controller)));
                installation.stop(reporters);
            }
        }
    }

    private static void agents(StringBuilder json) throws IOException, InterruptedException, ExecutionException {
        Vertx vertx = Vertx.vertx();
        try (LoadInstallation installation = new LoadInstallation(2)) {
            DevelopmentCa ca = DevelopmentCa.create(installation.folder, Instant.now());
            DevelopmentCa.Leaf leaf = ca.leaf(
                    "site",
                    IntStream.range(0, LoadConfiguration.PROBED_HOSTS)
                            .mapToObj(LoadConfiguration::host)
                            .toArray(String[]::new));
            int port = LoadInstallation.freePort();
            vertx.createHttpServer(new HttpServerOptions()
                            .setSsl(true)
                            .setKeyCertOptions(new PemKeyCertOptions()
                                    .addCertPath(leaf.certificate().toString())
                                    .addKeyPath(leaf.key().toString())))
                    .requestHandler(request -> request.response().end("a page"))
                    .listen(port, "127.0.0.1")
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get();
            installation.configure(
                    AGENT_NAMES,
                    TARGETS,
                    Integer.toString(port),
                    ca.certificate().toString());
            installation.controller();
            installation.ready(System.nanoTime());
            agent(installation, json, 0, true, "agentByGateway", 160);
            agent(installation, json, 1, false, "agentAsHazelcastClient", 224);
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().get();
        }
    }

    private static void agent(
            LoadInstallation installation, StringBuilder json, int vantage, boolean byGateway, String key, int goal)
            throws IOException, InterruptedException {
        long startedAt = System.nanoTime();
        Process agent = installation.agent(vantage, byGateway);
        String jsonKey = "\"vantage\":\"v" + vantage + "\"";
        installation.until("reports of agent v" + vantage, 50, () -> {
            String all = installation.get("/v1/overview?limit=0");
            int from = all.indexOf(jsonKey);
            return from >= 0 && all.substring(from, all.indexOf('}', from)).contains("\"fresh\":true");
        });
        long firstReportMillis = (System.nanoTime() - startedAt) / 1_000_000;
        Thread.sleep(WINDOW_MILLIS);
        ProcessStats stats = ProcessStats.of(agent.pid());
        double cores = stats.cpuSeconds() * 1_000 / WINDOW_MILLIS;
        double live = ProcessStats.liveHeapMb(agent.pid());
        System.out.printf(
                Locale.ROOT,
                "%s, %d targets: first reports after %d ms, %s, %.2f cores, %.0f MiB live heap%n",
                key,
                AGENT_TARGETS,
                firstReportMillis,
                stats,
                cores,
                live);
        json.append(String.format(
                Locale.ROOT,
                ",\"%s\":{\"targets\":%d,\"heardMs\":%d,\"rssMb\":%d,\"peakMb\":%d,\"cores\":%.2f,\"threads\":%d,"
                        + "\"goalMb\":%d,\"flags\":\"%s\"}",
                key,
                AGENT_TARGETS,
                firstReportMillis,
                stats.rssMb(),
                stats.peakMb(),
                cores,
                stats.threads(),
                goal,
                flags(agent)));
        installation.stop(agent);
    }

    /** The {@code -X} options of a JVM. */
    private static String flags(Process process) {
        return String.join(
                " ",
                java.util.Arrays.stream(process.info().arguments().orElse(new String[0]))
                        .filter(word -> word.startsWith("-X"))
                        .toList());
    }

    private static String last(String log) {
        List<String> lines = log.lines().toList();
        return lines.isEmpty() ? "" : lines.get(lines.size() - 1);
    }
}

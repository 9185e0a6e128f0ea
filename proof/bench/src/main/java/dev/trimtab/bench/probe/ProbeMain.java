package dev.trimtab.bench.probe;

import dev.trimtab.bench.load.LoadInstallation;
import dev.trimtab.bench.load.ProcessStats;
import dev.trimtab.core.spec.RequestSpec.Connection;
import dev.trimtab.core.spec.RequestSpec.Scheme;
import dev.trimtab.demo.DevelopmentCa;
import dev.trimtab.file.Folders;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares the agent's prober with the blackbox exporter over new connections, and with {@code wrk} over kept ones. They
 * take turns with one nginx (TLS 1.3, P-256, no resumption), which counts the requests. Each figure is the median of
 * {@value #ROUNDS} rounds; a ratio compares two turns of the same round. The last line is JSON.
 */
public final class ProbeMain {
    private static final int ROUNDS = 5;
    private static final long FRESH_MILLIS = 3_000;
    private static final long KEPT_MILLIS = 2_000;

    /** The time for {@code wrk} to start and connect. */
    private static final long START_MILLIS = 200;

    private static final int WARM_UPS_MAX = 8;
    private static final long WARM_UP_FRESH_MILLIS = 8_000;

    /** The warm-up ends when the JVM's compilers work less than this in one of its rounds, which takes 12 s. */
    private static final long WARM_COMPILER_MILLIS_MAX = 120;

    private static final double FRESH_CPU_GOAL = 0.5;
    private static final double KEPT_RATE_GOAL = 0.75;
    private static final Pattern REQUESTS = Pattern.compile("\\n \\d+ \\d+ (\\d+) ");

    private final Path folder;
    private final int plain = LoadInstallation.freePort();
    private final int encrypted = LoadInstallation.freePort();
    private final int status = LoadInstallation.freePort();
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Process> running = new ArrayList<>();

    /** The work of the prober's compilers since this was last set to 0. */
    private long compilerMillis;

    /** The result of one measurement. */
    private record Window(double cpuMillis, double perSecond) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.4f ms, %.0f/s", cpuMillis, perSecond);
        }
    }

    /** A measurement of the prober, and the one of its peer that follows it. */
    private record Pair(Window own, Window peer) {
        double cpuRatio() {
            return own.cpuMillis() / peer.cpuMillis();
        }

        double rateRatio() {
            return own.perSecond() / peer.perSecond();
        }
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private ProbeMain(Path folder) {
        this.folder = folder;
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("trimtab-probe-");
        ProbeMain main = new ProbeMain(folder);
        Thread atExit = new Thread(() -> main.running.forEach(Process::destroyForcibly));
        Runtime.getRuntime().addShutdownHook(atExit);
        try {
            main.run();
        } finally {
            for (Process process : main.running) {
                main.stop(process);
            }
            Runtime.getRuntime().removeShutdownHook(atExit);
            Folders.delete(folder);
        }
    }

    private void run() throws IOException, InterruptedException {
        DevelopmentCa ca = DevelopmentCa.create(folder, Instant.now());
        nginx(ca.leaf("site", "www.example.com"));
        int exporter = LoadInstallation.freePort();
        Files.writeString(folder.resolve("blackbox.yml"), """
                modules:
                  https:
                    prober: http
                    timeout: 4s
                    http:
                      preferred_ip_protocol: ip4
                      tls_config: { insecure_skip_verify: true }
                """);
        Process blackbox = start(
                "blackbox",
                List.of(
                        "prometheus-blackbox-exporter",
                        "--config.file=" + folder.resolve("blackbox.yml"),
                        "--web.listen-address=127.0.0.1:" + exporter));
        Process prober = prober(ca.certificate());
        warmUp(prober);
        compilerMillis = 0;
        String site = "://127.50.0.1:";
        String probe = "http://127.0.0.1:" + exporter + "/probe?module=https&target=https" + site + encrypted + "/";
        List<Pair> fresh = new ArrayList<>();
        List<Pair> keptTls = new ArrayList<>();
        List<Pair> keptPlain = new ArrayList<>();
        for (int round = 1; round <= ROUNDS; round++) {
            fresh.add(new Pair(
                    probes(prober, Scheme.HTTPS, Connection.FRESH, FRESH_MILLIS),
                    wrk(probe, FRESH_MILLIS, Optional.of(blackbox))));
            keptTls.add(new Pair(
                    probes(prober, Scheme.HTTPS, Connection.KEPT, KEPT_MILLIS),
                    wrk("https" + site + encrypted + "/", KEPT_MILLIS, Optional.empty())));
            keptPlain.add(new Pair(
                    probes(prober, Scheme.HTTP, Connection.KEPT, KEPT_MILLIS),
                    wrk("http" + site + plain + "/", KEPT_MILLIS, Optional.empty())));
            System.out.printf(
                    "round %d%n  new, TLS: %s%n  kept, TLS: %s%n  kept, no TLS: %s%n",
                    round, fresh.getLast(), keptTls.getLast(), keptPlain.getLast());
        }
        System.out.printf(
                Locale.ROOT,
                "{\"tlsFresh\":{\"cpuToBlackbox\":%.2f,\"goal\":%.2f,\"cpuMillis\":%.3f,\"blackboxCpuMillis\":%.3f},"
                        + "\"tlsKept\":%s,\"httpKept\":%s,\"rounds\":%d,\"compilerMillis\":%d}%n",
                median(fresh, Pair::cpuRatio),
                FRESH_CPU_GOAL,
                median(fresh, pair -> pair.own().cpuMillis()),
                median(fresh, pair -> pair.peer().cpuMillis()),
                keptFigures(keptTls),
                keptFigures(keptPlain),
                ROUNDS,
                compilerMillis);
    }

    private void warmUp(Process prober) throws IOException, InterruptedException {
        for (int round = 1; round <= WARM_UPS_MAX; round++) {
            compilerMillis = 0;
            probes(prober, Scheme.HTTPS, Connection.KEPT, KEPT_MILLIS);
            probes(prober, Scheme.HTTP, Connection.KEPT, KEPT_MILLIS);
            Window fresh = probes(prober, Scheme.HTTPS, Connection.FRESH, WARM_UP_FRESH_MILLIS);
            System.out.printf("warm-up %d: new, TLS: %s; %d ms of compiling%n", round, fresh, compilerMillis);
            if (compilerMillis < WARM_COMPILER_MILLIS_MAX) {
                return;
            }
        }
        System.out.println("The JVM is still compiling. That counts as CPU time of the probes; see compilerMillis.");
    }

    private static String keptFigures(List<Pair> rounds) {
        return String.format(
                Locale.ROOT,
                "{\"rateToWrk\":%.2f,\"goal\":%.2f,\"perSecond\":%.0f,\"wrkPerSecond\":%.0f,"
                        + "\"cpuMillis\":%.4f,\"wrkCpuMillis\":%.4f}",
                median(rounds, Pair::rateRatio),
                KEPT_RATE_GOAL,
                median(rounds, pair -> pair.own().perSecond()),
                median(rounds, pair -> pair.peer().perSecond()),
                median(rounds, pair -> pair.own().cpuMillis()),
                median(rounds, pair -> pair.peer().cpuMillis()));
    }

    private static double median(List<Pair> rounds, ToDoubleFunction<Pair> figure) {
        return rounds.stream().mapToDouble(figure).sorted().toArray()[rounds.size() / 2];
    }

    /** One process with the agent's options makes all probes, so that it needs only one warm-up. */
    private Process prober(Path trust) throws IOException {
        return start(new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "@bin/jvm-options",
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ProbeLoopMain.class.getName(),
                        trust.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT));
    }

    private Window probes(Process prober, Scheme scheme, Connection connection, long millis)
            throws IOException, InterruptedException {
        int port = scheme == Scheme.HTTPS ? encrypted : plain;
        return window(prober, () -> {
            prober.outputWriter().write(scheme + " " + port + " " + connection + " " + millis + "\n");
            prober.outputWriter().flush();
            String answer = prober.inputReader().readLine();
            if (answer == null) {
                throw new IllegalStateException("the prober has ended with exit code " + prober.waitFor());
            }
            compilerMillis += Long.parseLong(answer);
        });
    }

    /** @param measured the process that makes the probes on behalf of {@code wrk}; empty to measure {@code wrk} itself */
    private Window wrk(String url, long millis, Optional<Process> measured) throws IOException, InterruptedException {
        Process wrk = start("wrk", List.of("wrk", "-d60s", "-t1", "-c" + ProbeLoopMain.CONCURRENT, url));
        Thread.sleep(START_MILLIS);
        Window window = window(measured.orElse(wrk), () -> Thread.sleep(millis));
        stop(wrk);
        return window;
    }

    private Window window(Process process, Work work) throws IOException, InterruptedException {
        long requests = requests();
        double cpu = ProcessStats.of(process.pid()).cpuSeconds();
        long startedAt = System.nanoTime();
        work.run();
        // Without the status request itself.
        long probes = requests() - requests - 1;
        double seconds = (System.nanoTime() - startedAt) / 1e9;
        double spent = ProcessStats.of(process.pid()).cpuSeconds() - cpu;
        if (probes < 1) {
            throw new IllegalStateException(
                    "nginx got no request from " + process.info().command().orElse("a process"));
        }
        return new Window(spent * 1_000 / probes, probes / seconds);
    }

    private long requests() throws IOException, InterruptedException {
        String body = http.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + status + "/"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
        Matcher found = REQUESTS.matcher(body);
        if (!found.find()) {
            throw new IllegalStateException("nginx did not return its request counter: " + body);
        }
        return Long.parseLong(found.group(1));
    }

    private void nginx(DevelopmentCa.Leaf leaf) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("nginx.conf"), """
                daemon off;
                worker_processes 1;
                pid %1$s/nginx.pid;
                error_log %1$s/nginx.error crit;
                events { worker_connections 8192; }
                http {
                  access_log off;
                  client_body_temp_path %1$s/body;
                  proxy_temp_path %1$s/proxy;
                  fastcgi_temp_path %1$s/fastcgi;
                  uwsgi_temp_path %1$s/uwsgi;
                  scgi_temp_path %1$s/scgi;
                  server { listen 127.0.0.1:%4$d; keepalive_timeout 0; location / { stub_status; } }
                  keepalive_requests 100000000;
                  server { %2$s location / { return 200 "ok\\n"; } }
                  server {
                    %3$s
                    ssl_certificate %5$s;
                    ssl_certificate_key %6$s;
                    ssl_protocols TLSv1.3;
                    ssl_session_cache off;
                    ssl_session_tickets off;
                    location / { return 200 "ok\\n"; }
                  }
                }
                """.formatted(
                folder, listen(plain + ""), listen(encrypted + " ssl"), status, leaf.certificate(), leaf.key()));
        Process nginx = start(
                "nginx",
                List.of(
                        "nginx",
                        "-p",
                        folder.toString(),
                        "-c",
                        folder.resolve("nginx.conf").toString(),
                        "-e",
                        folder.resolve("nginx.error").toString()));
        for (int attempt = 0; attempt < 100 && nginx.isAlive(); attempt++) {
            try {
                requests();
                return;
            } catch (IOException notReady) {
                Thread.sleep(50);
            }
        }
        throw new IllegalStateException("nginx did not start: " + Files.readString(folder.resolve("nginx.log")));
    }

    /** Listens on the loopback addresses of the targets. */
    private static String listen(String port) {
        return IntStream.rangeClosed(1, ProbeLoopMain.ADDRESSES)
                .mapToObj(number -> "listen 127.50.0." + number + ":" + port + ";")
                .collect(Collectors.joining("\n"));
    }

    private Process start(String name, List<String> command) throws IOException {
        return start(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile()));
    }

    private Process start(ProcessBuilder builder) throws IOException {
        builder.environment().putAll(Map.of("MALLOC_ARENA_MAX", "2"));
        Process process = builder.start();
        running.add(process);
        return process;
    }

    private void stop(Process process) throws InterruptedException {
        process.destroy();
        if (!process.waitFor(10, java.util.concurrent.TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }
}

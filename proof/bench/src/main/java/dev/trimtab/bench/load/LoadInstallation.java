package dev.trimtab.bench.load;

import dev.trimtab.cli.pki.PkiCommand;
import dev.trimtab.file.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** A controller with a gateway, and agents that report to it, all on loopback. */
public final class LoadInstallation implements AutoCloseable {
    private static final String TOKEN = "a-token-of-the-measurement";
    private static final Duration WAIT_MAX = Duration.ofMinutes(3);

    /** The folder for all files. It is removed at the end. */
    public final Path folder;

    final int gateway = freePort();
    final int cluster = freePort();
    private final int api = freePort();
    private final int dns = freePort();
    private final List<String> publicKeys = new ArrayList<>();
    private final Deque<Process> running = new ArrayDeque<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private boolean keepFolder;
    private final Thread atExit = new Thread(this::killAll);

    /** @param vantages number of vantages, which get keys and certificates */
    public LoadInstallation(int vantages) throws IOException {
        folder = Files.createTempDirectory("trimtab-load-");
        Runtime.getRuntime().addShutdownHook(atExit);
        Files.createDirectories(folder.resolve("state"));
        Files.writeString(folder.resolve("token"), TOKEN);
        pki("init");
        pki("issue", "gateway/one", "--host", "localhost");
        for (int i = 0; i < vantages; i++) {
            publicKeys.add(pki("issue", "vantage/v" + i)
                    .lines()
                    .filter(line -> line.startsWith("publicKey: "))
                    .findFirst()
                    .orElseThrow());
        }
    }

    void configure(int names, int targets, String probeAt, String trust) throws IOException {
        Files.writeString(
                folder.resolve("trimtab.yaml"),
                new LoadConfiguration(names, targets, publicKeys, publicKeys.size(), probeAt, trust).text());
    }

    /** Writes the configuration. */
    public void configure(String text) throws IOException {
        Files.writeString(folder.resolve("trimtab.yaml"), text);
    }

    /** The vantages' public keys, as lines for the configuration. */
    public List<String> publicKeys() {
        return List.copyOf(publicKeys);
    }

    /** The address of the embedded DNS server. */
    public InetSocketAddress dnsAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), dns);
    }

    private String pki(String subcommand, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(subcommand, "--dir", folder.resolve("pki").toString()));
        command.addAll(List.of(arguments));
        StringWriter output = new StringWriter();
        int code = new CommandLine(new PkiCommand())
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(command.toArray(new String[0]));
        if (code != 0) {
            throw new IllegalStateException("pki " + command + ": " + output);
        }
        return output.toString();
    }

    /** Starts {@code bin/controller}. */
    public Process controller() throws IOException {
        return controller("");
    }

    /** @param options for Java, before those of this process's {@code JAVA_OPTS} */
    Process controller(String options) throws IOException {
        Path own = folder.resolve("pki/gateway/one");
        return start(
                "controller",
                List.of("bin/controller"),
                Map.ofEntries(
                        Map.entry("JAVA_OPTS", options + " " + System.getenv().getOrDefault("JAVA_OPTS", "")),
                        Map.entry("TRIMTAB_CONFIG", path("trimtab.yaml")),
                        Map.entry("TRIMTAB_STATE", path("state")),
                        Map.entry("TRIMTAB_API", "127.0.0.1:" + api),
                        Map.entry("TRIMTAB_API_TOKEN_FILE", path("token")),
                        Map.entry("TRIMTAB_DNS", "127.0.0.1:" + dns),
                        Map.entry("TRIMTAB_CLUSTER", "127.0.0.1:" + cluster),
                        Map.entry("TRIMTAB_CLUSTER_NAME", clusterName()),
                        Map.entry("TRIMTAB_GATEWAY", "127.0.0.1:" + gateway),
                        Map.entry(
                                "TRIMTAB_GATEWAY_CERT_FILE",
                                own.resolve("tls.crt").toString()),
                        Map.entry(
                                "TRIMTAB_GATEWAY_KEY_FILE",
                                own.resolve("tls.key").toString()),
                        Map.entry(
                                "TRIMTAB_GATEWAY_CA_FILE", own.resolve("ca.crt").toString())));
    }

    /** Starts {@code bin/agent}. */
    public Process agent(int vantage, boolean byGateway) throws IOException {
        Path own = folder.resolve("pki/vantage/v" + vantage);
        Map<String, String> variables = new TreeMap<>(Map.of(
                "TRIMTAB_VANTAGE",
                "v" + vantage,
                "TRIMTAB_KEY",
                own.resolve("signing.key").toString(),
                "TRIMTAB_CONTROLLER_KEY",
                path("state/link.pub"),
                "TRIMTAB_ALLOW_RANGES",
                "127.0.0.0/8"));
        if (byGateway) {
            variables.put("TRIMTAB_GATEWAYS", "localhost:" + gateway);
            variables.put("TRIMTAB_CERT_FILE", own.resolve("tls.crt").toString());
            variables.put("TRIMTAB_KEY_FILE", own.resolve("tls.key").toString());
            variables.put("TRIMTAB_CA_FILE", own.resolve("ca.crt").toString());
        } else {
            variables.put("TRIMTAB_CLUSTER", "127.0.0.1:" + cluster);
            variables.put("TRIMTAB_CLUSTER_NAME", clusterName());
        }
        return start("agent-v" + vantage, List.of("bin/agent"), variables);
    }

    /** Starts {@code bin/trimtab}. Its log has the name of the command. */
    Process command(String name) throws IOException {
        return start(
                name,
                List.of("bin/trimtab", name),
                Map.of(
                        "TRIMTAB_SERVER",
                        "http://127.0.0.1:" + api,
                        "TRIMTAB_API_TOKEN_FILE",
                        path("token"),
                        "JAVA_OPTS",
                        ""));
    }

    /** The numbers of accepted and lost reports in the log of a process of {@link #reporters}. */
    long[] reports(String name) throws IOException {
        Matcher found = Pattern.compile("accepted (\\d+) lost (\\d+)").matcher(log(name));
        long[] newest = new long[2];
        while (found.find()) {
            newest[0] = Long.parseLong(found.group(1));
            newest[1] = Long.parseLong(found.group(2));
        }
        return newest;
    }

    void keepFolder() {
        keepFolder = true;
    }

    /** Starts a process that sends reports for several agents. */
    Process reporters(int from, int count, boolean byGateway, int failuresPerMillion) throws IOException {
        return start(
                "reporters-" + from,
                List.of(
                        System.getProperty("java.home") + "/bin/java",
                        "@bin/jvm-options",
                        "-Xmx3g",
                        "-Xmn1g",
                        "-Dtrimtab.interval=" + RandomReports.INTERVAL_SECONDS,
                        "-cp",
                        System.getProperty("java.class.path"),
                        ReportersMain.class.getName(),
                        folder.toString(),
                        Integer.toString(from),
                        Integer.toString(count),
                        byGateway ? "gateway" : "direct",
                        Integer.toString(byGateway ? gateway : cluster),
                        clusterName(),
                        Integer.toString(failuresPerMillion)),
                Map.of());
    }

    private Process start(String name, List<String> command, Map<String, String> variables) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile());
        builder.environment().keySet().removeIf(key -> key.startsWith("TRIMTAB_"));
        builder.environment().putAll(variables);
        Process process = builder.start();
        running.push(process);
        return process;
    }

    /** Stops a process. */
    public void stop(Process process) throws InterruptedException {
        process.destroy();
        if (!process.waitFor(20, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }

    String clusterName() {
        return "load-" + cluster;
    }

    private String path(String file) {
        return folder.resolve(file).toString();
    }

    /** The output of a process so far. */
    public String log(String name) throws IOException {
        return Files.readString(folder.resolve(name + ".log"));
    }

    /** Waits until the controller is ready, and returns the milliseconds since {@code startedNanos}. */
    public long ready(long startedNanos) throws InterruptedException {
        until("the controller to be ready", 20, () -> get("/readyz").contains("\"ready\":true"));
        return (System.nanoTime() - startedNanos) / 1_000_000;
    }

    /** The number of agents with fresh reports. */
    public int fresh() {
        return get("/v1/overview").split("\"fresh\":true", -1).length - 1;
    }

    /** The body of an API response; empty when the controller does not answer. */
    public String get(String path) {
        try {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api + path))
                            .header("Authorization", "Bearer " + TOKEN)
                            .timeout(Duration.ofSeconds(30))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            return response.body();
        } catch (IOException failed) {
            return "";
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    /** Waits for a condition. After a timeout, ends the run and keeps the folder. */
    public void until(String what, long everyMillis, BooleanSupplier condition) throws InterruptedException {
        if (!became(everyMillis, condition)) {
            keepFolder = true;
            throw new IllegalStateException("timeout after " + WAIT_MAX.toSeconds() + " s while waiting for " + what
                    + "; the logs are in " + folder);
        }
    }

    /** Waits for a condition. Returns false after a timeout. */
    public boolean became(BooleanSupplier condition) throws InterruptedException {
        return became(1_000, condition);
    }

    private static boolean became(long everyMillis, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + WAIT_MAX.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            Thread.sleep(everyMillis);
        }
        return true;
    }

    /** A currently free port. */
    public static int freePort() {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private void killAll() {
        running.forEach(Process::destroyForcibly);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        while (!running.isEmpty()) {
            stop(running.pop());
        }
        Runtime.getRuntime().removeShutdownHook(atExit);
        http.shutdownNow();
        if (keepFolder) {
            return;
        }
        Folders.delete(folder);
    }
}

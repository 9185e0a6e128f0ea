package dev.trimtab.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.contract.FreePort;
import dev.trimtab.link.message.KeyPem;
import dev.trimtab.provider.server.PowerDnsServer;
import dev.trimtab.store.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Controller processes with the embedded DNS server, and agents whose results a test sets. The steered names are
 * {@code n0.here.example.} and so on, with CDNs {@code edge-a} and {@code edge-b}.
 */
final class SmallFleet implements AutoCloseable {
    static final String NAME = "n0.here.example.";
    static final String EDGE_A = "edge-a.example.net";
    static final String EDGE_B = "edge-b.example.net";
    private static final String TOKEN = "a-token-of-the-test";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path folder;
    private final List<KeyPair> keys = new ArrayList<>();
    private final List<Integer> api = new ArrayList<>();
    private final List<Integer> dns = new ArrayList<>();
    private final List<Integer> cluster = new ArrayList<>();
    private final KeyPair link;
    private final Map<Integer, JavaProcess> controllers = new HashMap<>();
    private final List<ScriptedAgent> vantages = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, String> extraVariables = new HashMap<>();
    private final Map<Integer, JavaProcess> agents = new HashMap<>();
    private final FleetConfiguration configuration;
    private final String heap;
    private Optional<InetSocketAddress> resolver = Optional.empty();
    private int started;

    /** Prepares keys and configuration without starting a process. */
    SmallFleet(Path folder, int controllers, int names, int vantages, String heap)
            throws IOException, GeneralSecurityException {
        this.folder = folder;
        this.heap = heap;
        for (int i = 0; i < controllers; i++) {
            api.add(FreePort.any());
            dns.add(FreePort.any());
            cluster.add(FreePort.any());
            Files.createDirectories(folder.resolve("state" + i));
        }
        KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
        for (int i = 0; i < vantages; i++) {
            keys.add(generator.generateKeyPair());
        }
        link = generator.generateKeyPair();
        byte[] clusterKey = new byte[32];
        new SecureRandom().nextBytes(clusterKey);
        Files.writeString(folder.resolve("cluster.key"), Base64.getEncoder().encodeToString(clusterKey));
        Files.writeString(folder.resolve("link.key"), KeyPem.write(link.getPrivate()));
        Files.writeString(folder.resolve("link.pub"), KeyPem.write(link.getPublic()));
        Files.writeString(folder.resolve("token"), TOKEN);
        configuration = new FleetConfiguration(
                names, keys.stream().map(KeyPair::getPublic).toList());
        configure();
    }

    FleetConfiguration configuration() {
        return configuration;
    }

    /** Adds the name {@code www.pdns.example} at PowerDNS, with its API at the given address. */
    void steerAt(PowerDnsServer pdns, URI api) throws IOException {
        Path key = Files.writeString(folder.resolve("pdns.key"), pdns.apiKey());
        configuration.provider(
                "pdns.example",
                "{ name: pdns, type: powerdns, zone: pdns.example, url: \"" + api
                        + "\", credential: pdns, verify: [\"127.0.0.1:"
                        + pdns.address().getPort() + "\"] }",
                "pdns: { type: file, path: \"" + key + "\" }");
        configure();
    }

    /** Writes the current configuration to the controllers' file. */
    void configure() throws IOException {
        Files.writeString(folder.resolve("trimtab.yaml"), configuration.text());
    }

    /**
     * Lets all controllers use PostgreSQL for their store and lease.
     *
     * @return the address of the new database
     */
    String share(PostgresServer postgres) {
        String database = postgres.newDatabase();
        variable("TRIMTAB_STORE", database);
        variable("TRIMTAB_STORE_USER", PostgresServer.USER);
        variable("TRIMTAB_STORE_PASSWORD_FILE", postgres.passwordFile().toString());
        variable("TRIMTAB_LEADERSHIP", "postgresql");
        variable("TRIMTAB_LEASE", "5");
        return database;
    }

    /** Sets an environment variable for controllers that are started later. */
    void variable(String key, String value) {
        extraVariables.put(key, value);
    }

    /** @param options of the JVM, in addition to its heap */
    void start(int number, String... options) {
        Map<String, String> environment = new HashMap<>();
        environment.put("TRIMTAB_IDENTITY", identity(number));
        environment.put("TRIMTAB_CONFIG", folder.resolve("trimtab.yaml").toString());
        environment.put("TRIMTAB_STATE", state(number).toString());
        environment.put("TRIMTAB_API", "127.0.0.1:" + api.get(number));
        environment.put("TRIMTAB_API_TOKEN_FILE", folder.resolve("token").toString());
        environment.put("TRIMTAB_DNS", "127.0.0.1:" + dns.get(number));
        environment.put("TRIMTAB_CLUSTER", "127.0.0.1:" + cluster.get(number));
        environment.put("TRIMTAB_CLUSTER_NAME", clusterName());
        environment.put(
                "TRIMTAB_CLUSTER_KEY_FILE", folder.resolve("cluster.key").toString());
        environment.put("TRIMTAB_LINK_KEY_FILE", folder.resolve("link.key").toString());
        if (cluster.size() > 1) {
            environment.put(
                    "TRIMTAB_CLUSTER_MEMBERS",
                    cluster.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
        }
        environment.putAll(extraVariables);
        controllers.put(
                number,
                JavaProcess.start(
                        "dev.trimtab.controller.ControllerMain",
                        environment,
                        Stream.concat(Stream.of(heap), Arrays.stream(options)).toList(),
                        folder.resolve("controller" + number + "-" + started++ + ".log")));
    }

    /** Sets the recursive resolver that agents started later check for the answers of users. */
    void resolver(InetSocketAddress at) {
        resolver = Optional.of(at);
    }

    static String identity(int number) {
        return "c" + number;
    }

    /** Starts a real agent, which probes the targets at their {@code probeAt}. */
    void startAgent(int number, String... options) throws IOException {
        Path key = folder.resolve("v" + number + ".key");
        Files.writeString(key, KeyPem.write(keys.get(number).getPrivate()));
        Map<String, String> environment = new HashMap<>(Map.of(
                "TRIMTAB_VANTAGE",
                "v" + number,
                "TRIMTAB_CLUSTER",
                members().stream()
                        .map(member -> "127.0.0.1:" + member.getPort())
                        .collect(Collectors.joining(",")),
                "TRIMTAB_CLUSTER_NAME",
                clusterName(),
                "TRIMTAB_KEY",
                key.toString(),
                "TRIMTAB_CONTROLLER_KEY",
                folder.resolve("link.pub").toString(),
                "TRIMTAB_ALLOW_RANGES",
                "127.0.0.0/8"));
        resolver.ifPresent(at -> environment.put("TRIMTAB_RESOLVERS", "127.0.0.1:" + at.getPort()));
        agents.put(
                number,
                JavaProcess.start(
                        "dev.trimtab.agent.AgentMain",
                        environment,
                        Stream.concat(Stream.of("-Xmx64m"), Arrays.stream(options))
                                .toList(),
                        folder.resolve("v" + number + ".log")));
    }

    void killAgent(int number) {
        agents.remove(number).kill();
    }

    void killAgents() {
        agents.values().forEach(JavaProcess::kill);
        agents.clear();
    }

    /** Starts agents that report all targets as healthy. */
    void watch() {
        for (int i = 0; i < keys.size(); i++) {
            vantages.add(new ScriptedAgent("v" + i, members(), clusterName(), keys.get(i), link.getPublic()));
        }
    }

    List<InetSocketAddress> members() {
        return cluster.stream()
                .map(port -> InetSocketAddress.createUnresolved("127.0.0.1", port))
                .toList();
    }

    String clusterName() {
        return "fleet-" + cluster.get(0);
    }

    /** The address of a controller's API. */
    String url(int number) {
        return "http://127.0.0.1:" + api.get(number);
    }

    Path state(int number) {
        return folder.resolve("state" + number);
    }

    JavaProcess controller(int number) {
        return controllers.get(number);
    }

    List<ScriptedAgent> vantages() {
        return vantages;
    }

    InetSocketAddress dns(int number) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), dns.get(number));
    }

    /** The answers of a controller's embedded DNS server, with the number of clients for each. */
    Map<String, Integer> answers(int number) {
        return Sampler.answers(dns(number), NAME);
    }

    boolean serves(int number, String... targets) {
        return answers(number).keySet().equals(java.util.Set.of(targets));
    }

    /** The body of a response; empty when the controller does not answer. */
    String get(int number, String path) {
        return send(number, HttpRequest.newBuilder().GET(), path);
    }

    JsonNode json(int number, String path) {
        return parsed(get(number, path));
    }

    /** Posts a body and returns the response, a missing node when the controller does not answer. */
    JsonNode post(int number, String path, String body) {
        return post(number, path, body, TOKEN);
    }

    JsonNode post(int number, String path, String body, String token) {
        return parsed(send(
                token,
                number,
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body)),
                path));
    }

    JsonNode delete(int number, String path) {
        return parsed(send(number, HttpRequest.newBuilder().DELETE(), path));
    }

    /** Pins the name to one edge and ends earlier pins. Returns the id, or empty when the controller refuses it. */
    Optional<String> pin(int number, String edge) {
        return pin(number, NAME, edge);
    }

    Optional<String> pin(int number, String name, String edge) {
        json(number, "/v1/pins").path("items").forEach(old -> {
            if (!old.path("state").asText().equals("ended")) {
                send(
                        number,
                        HttpRequest.newBuilder().DELETE(),
                        "/v1/pins/" + old.path("id").asText());
            }
        });
        JsonNode answer = post(
                number,
                "/v1/pins",
                "{\"name\":\"" + name + "\",\"shares\":{\"" + edge + "\":10000},\"ttl\":\"1h\",\"reason\":\"a test\"}");
        return Optional.of(answer.path("id").asText()).filter(id -> !id.isEmpty());
    }

    /** Whether a dry run of the drill finds no objection. */
    boolean allowsDrill(int number, String request) {
        JsonNode objections =
                post(number, "/v1/drill-runs?dryRun=true", request).path("objections");
        return objections.isArray() && objections.isEmpty();
    }

    /** Requests a drill until the controller has no objection, and returns the id of the run. */
    String drill(int number, String request) {
        JsonNode[] answer = {JSON.missingNode()};
        try {
            await("the drill to be accepted", () -> {
                answer[0] = post(number, "/v1/drill-runs", request);
                return answer[0].has("id") || answer[0].path("status").asInt() == 400;
            });
        } catch (ConditionTimeoutException refused) {
            throw new AssertionError(answer[0].toString(), refused);
        }
        if (!answer[0].has("id")) {
            throw new AssertionError(answer[0].toString());
        }
        return answer[0].path("id").asText();
    }

    boolean leads(int number) {
        return json(number, "/v1/overview").path("leader").path("leading").asBoolean();
    }

    /** The leader that a controller reports, such as {@code c0}; empty when it knows none. */
    String leader(int number) {
        return json(number, "/v1/overview").path("leader").path("identity").asText();
    }

    /** The output of {@code trimtab status} on one line. */
    String status(int controller) {
        return trimtab(controller, "status").replaceAll("\\s+", " ");
    }

    /** Runs the command line against a controller and returns its output. */
    String trimtab(int number, String... words) {
        Map<String, String> environment = Map.of(
                "TRIMTAB_SERVER",
                url(number),
                "TRIMTAB_API_TOKEN_FILE",
                folder.resolve("token").toString(),
                "TRIMTAB_STATE",
                state(number).toString());
        Path log = folder.resolve("cli-" + started++ + ".log");
        try (JavaProcess command =
                JavaProcess.start("dev.trimtab.cli.TrimtabCli", environment, List.of("-Xmx64m"), List.of(words), log)) {
            command.exitCode();
            return command.output();
        }
    }

    private static JsonNode parsed(String body) {
        try {
            return body.isEmpty() ? JSON.missingNode() : JSON.readTree(body);
        } catch (IOException noJson) {
            throw new UncheckedIOException(noJson);
        }
    }

    private String send(int number, HttpRequest.Builder request, String path) {
        return send(TOKEN, number, request, path);
    }

    private String send(String token, int number, HttpRequest.Builder request, String path) {
        try {
            return http.send(
                            request.uri(URI.create("http://127.0.0.1:" + api.get(number) + path))
                                    .header("Authorization", "Bearer " + token)
                                    .timeout(Duration.ofSeconds(10))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException failed) {
            return "";
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(200))
                .conditionEvaluationListener(evaluated -> controllers.values().forEach(controller -> {
                    if (!controller.alive()) {
                        throw new AssertionError(controller.output());
                    }
                }))
                .until(condition);
    }

    /** Stops the agents that {@link #watch} started. */
    void stopVantages() {
        vantages.forEach(ScriptedAgent::close);
        vantages.clear();
    }

    /** Stops a controller with SIGTERM. */
    void stop(int number) {
        controllers.remove(number).close();
    }

    /** Stops a controller with SIGSTOP, like a suspended virtual machine: it accepts connections, and answers nothing. */
    void suspend(int number) {
        Objects.requireNonNull(controllers.get(number)).signal("STOP");
    }

    /** Kills a controller with SIGKILL. */
    void kill(int number) {
        controllers.remove(number).kill();
    }

    @Override
    public void close() {
        vantages.forEach(ScriptedAgent::close);
        agents.values().forEach(JavaProcess::close);
        controllers.values().forEach(JavaProcess::close);
        http.shutdownNow();
        http.close();
    }
}

package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.file.Folders;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Lets an edge fail in every way, and checks that the answers of all providers leave it and return. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Execution(ExecutionMode.CONCURRENT) // mostly waits for hold-downs and steps, so that other tests can run meanwhile
@ResourceLock("its own installation")
class FailoverIT {
    private static final String EDGE_A = "edge-a.example.net";
    private static final String EDGE_B = "edge-b.example.net";
    private static final List<String> BOTH_HOSTS = List.of(Installation.HOST, Installation.OTHER_HOST);

    private static Path folder;
    private static Installation installation;

    @BeforeAll
    static void start_the_installation() throws IOException {
        folder = Files.createTempDirectory("trimtab-e2e");
        installation = new Installation(folder);
        awaitHealthy();
    }

    @AfterAll
    static void stop_everything() throws Exception {
        if (installation != null) {
            installation.close();
        }
        Folders.delete(folder);
    }

    @Test
    @Order(1)
    void a_failing_edge_leaves_every_answer_and_returns() {
        failAndRecover(Fault.ERROR_500);
    }

    @Test
    @Order(3)
    @Tag("steering")
    void every_kind_of_fault_moves_all_answers_and_they_return() {
        failAndRecover(Fault.values());
    }

    private void failAndRecover(Fault... faults) {
        Map<String, List<Long>> shiftMillis = new TreeMap<>();
        for (Fault fault : faults) {
            long failedAt = System.nanoTime();
            installation.edgeA.inject(fault, BOTH_HOSTS);
            installation.edgeAForFra.inject(fault, BOTH_HOSTS);
            Map<String, InetSocketAddress> waiting = new TreeMap<>(installation.names());
            await("all providers to leave " + EDGE_A + " for " + fault, () -> {
                waiting.entrySet().removeIf(name -> {
                    boolean left =
                            !Sampler.answers(name.getValue(), name.getKey()).containsKey(EDGE_A);
                    if (left) {
                        long millis = (System.nanoTime() - failedAt) / 1_000_000;
                        shiftMillis
                                .computeIfAbsent(name.getKey(), key -> new ArrayList<>())
                                .add(millis);
                    }
                    return left;
                });
                return waiting.isEmpty();
            });
            installation
                    .names()
                    .forEach((name, server) -> assertThat(Sampler.answers(server, name))
                            .as(() -> name + " in " + fault + ": " + explanation(name))
                            .containsOnlyKeys(EDGE_B));
            installation.edgeA.repair();
            installation.edgeAForFra.repair();
            awaitHealthy();
        }
        shiftMillis.forEach((name, millis) -> System.out.printf(
                "shift of %s by fault %s: %s ms, median %d ms%n",
                name, List.of(faults), millis, millis.stream().sorted().toList().get(millis.size() / 2)));
    }

    /** The controller's explanation of a name's answers, for failure messages. */
    private String explanation(String name) {
        return installation.get("/v1/names/" + name + "/explain").path("text").toString();
    }

    @Test
    @Order(2)
    void traffic_returns_in_steps_where_the_provider_has_weights_and_at_once_elsewhere() {
        assertThat(acceptedShares("www.here.example.")).contains("edge-a 1 %, edge-b 99 %");
        assertThat(acceptedShares("www.bind.example.")).isNotEmpty().allMatch(shares -> shares.endsWith(" 100 %"));
    }

    @Test
    @Order(4)
    @Tag("steering")
    void a_failure_of_one_host_does_not_move_another_host_of_the_same_edge() {
        installation.edgeA.inject(Fault.ERROR_500, List.of(Installation.OTHER_HOST));
        installation.edgeAForFra.inject(Fault.ERROR_500, List.of(Installation.OTHER_HOST));

        await(
                "the failing host's name to leave the edge",
                () -> !Sampler.answers(installation.embeddedDns(), "api.here.example.")
                        .containsKey(EDGE_A));

        assertThat(Sampler.answers(installation.embeddedDns(), "www.here.example."))
                .containsKeys(EDGE_A, EDGE_B);
        installation.edgeA.repair();
        installation.edgeAForFra.repair();
        awaitHealthy();
    }

    @Test
    @Order(5)
    @Tag("steering")
    void a_failure_seen_by_one_of_three_vantages_changes_nothing() {
        int decisions = decisions();
        installation.edgeAForFra.inject(Fault.ERROR_500, BOTH_HOSTS);
        await(
                "fra to report edge-a as unhealthy",
                () -> installation
                        .get("/v1/names/www.here.example./health")
                        .toString()
                        .contains("UNHEALTHY"));

        // Ten more seconds by the controller's clock.
        long until = overviewSeconds() + 10;
        await("ten more seconds of probes", () -> overviewSeconds() >= until);

        assertThat(decisions()).as(FailoverIT::latestDecisions).isEqualTo(decisions);
        installation
                .names()
                .forEach((name, server) ->
                        assertThat(Sampler.answers(server, name)).as(name).containsKey(EDGE_A));
        installation.edgeAForFra.repair();
        awaitHealthy();
    }

    @Test
    @Order(6)
    @Tag("steering")
    void a_killed_controller_continues_with_its_last_plan_and_other_servers_keep_answering() {
        installation.edgeA.inject(Fault.ERROR_500, BOTH_HOSTS);
        installation.edgeAForFra.inject(Fault.ERROR_500, BOTH_HOSTS);
        await(
                "all names to leave edge-a",
                () -> installation.names().entrySet().stream()
                        .noneMatch(name ->
                                Sampler.answers(name.getValue(), name.getKey()).containsKey(EDGE_A)));

        installation.controller().kill();
        assertThat(Sampler.answers(installation.bind.address(), "www.bind.example."))
                .containsOnlyKeys(EDGE_B);
        assertThat(Sampler.answers(installation.powerDns.address(), "www.pdns.example."))
                .containsOnlyKeys(EDGE_B);
        installation.startController();
        await(
                "the embedded server to answer from its disk",
                () -> Sampler.answers(installation.embeddedDns(), "www.here.example.")
                        .keySet()
                        .equals(Set.of(EDGE_B)));

        installation.edgeA.repair();
        installation.edgeAForFra.repair();
        awaitHealthy();
    }

    @Test
    @Order(7)
    @Tag("steering")
    void without_agents_the_answers_do_not_change() {
        installation.agents.values().forEach(JavaProcess::kill);
        int decisions = decisions();
        installation.edgeA.inject(Fault.ERROR_500, BOTH_HOSTS);

        await(
                "the alert",
                () -> installation.get("/v1/events?limit=500").toString().contains("\"blind\""));

        assertThat(decisions()).isEqualTo(decisions);
        installation
                .names()
                .forEach((name, server) ->
                        assertThat(Sampler.answers(server, name)).as(name).containsKey(EDGE_A));
        assertThat(installation.controller().alive()).isTrue();
    }

    /** The latest decisions, for failure messages. */
    private static String latestDecisions() {
        List<String> decisions = new ArrayList<>();
        installation.get("/v1/events?limit=500").findValuesAsText("sentence").forEach(decisions::add);
        return String.join("\n", decisions.subList(Math.max(0, decisions.size() - 20), decisions.size()));
    }

    /** Waits until every name has its configured shares and its server answers accordingly. */
    private static void awaitHealthy() {
        await("everything to be healthy", () -> {
            Map<String, Integer> held = new TreeMap<>();
            installation
                    .get("/v1/overview")
                    .path("names")
                    .forEach(name -> name.path("regions")
                            .path(0)
                            .path("targets")
                            .forEach(target -> {
                                if (target.path("cdn").asText().equals("edge-a")) {
                                    held.put(
                                            name.path("name").asText(),
                                            target.path("heldBp").asInt());
                                }
                            }));
            return held.size() == installation.names().size() + 1
                    && held.entrySet().stream()
                            .allMatch(name -> name.getValue() == (hasSingleTarget(name.getKey()) ? 10_000 : 5_000))
                    && installation.names().entrySet().stream()
                            .allMatch(name -> Sampler.answers(name.getValue(), name.getKey())
                                    .containsKey(EDGE_A));
        });
    }

    private static boolean hasSingleTarget(String name) {
        return name.contains("bind") || name.contains("knot");
    }

    private static List<String> acceptedShares(String name) {
        List<String> shares = new ArrayList<>();
        installation
                .get("/v1/events?limit=500&type=write.accepted")
                .path("items")
                .forEach(event -> {
                    if (event.toString().contains(name)) {
                        shares.add(event.path("facts").path("shares").asText());
                    }
                });
        return shares;
    }

    /** The number of decisions. Writes would be too late: they are reported after the API shows the new shares. */
    private static int decisions() {
        return installation
                .get("/v1/events?limit=500&type=decision.made")
                .path("items")
                .size();
    }

    /** The time of the latest overview, in seconds. */
    private static long overviewSeconds() {
        return Instant.parse(installation.get("/v1/overview").path("asOf").asText())
                .getEpochSecond();
    }

    private static void await(String what, Callable<Boolean> condition) {
        try {
            Awaitility.await(what)
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(100))
                    .until(condition);
        } catch (ConditionTimeoutException timeout) {
            throw new AssertionError(
                    "timeout while waiting for " + what + "; output of the controller:\n"
                            + tail(installation.controller().output()),
                    timeout);
        }
    }

    private static String tail(String text) {
        return text.substring(Math.max(0, text.length() - 6_000));
    }
}

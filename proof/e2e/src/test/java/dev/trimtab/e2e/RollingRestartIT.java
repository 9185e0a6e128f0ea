package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.store.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/**
 * Replaces, removes and kills three controllers behind one service, as Kubernetes would with the chart's values. Clients do not retry
 * their queries.
 */
@Tag("restarts")
class RollingRestartIT {
    /** How long a busy Kubernetes needs to remove a terminating pod from the endpoints on every node. */
    private static final int REMOVED_AFTER_S = 3;

    private static final List<Integer> ALL = List.of(0, 1, 2);

    @TempDir
    Path folder;

    private final Map<String, Object> chart = chart();

    @Test
    void no_query_is_lost_while_all_controllers_are_replaced() throws Exception {
        try (PostgresServer postgres = PostgresServer.start();
                SmallFleet fleet = new SmallFleet(folder, 3, 2, 3, "-Xmx160m");
                ClusterService service = new ClusterService()) {
            fleet.share(postgres);
            fleet.variable("TRIMTAB_LINGER", Integer.toString(seconds("lingerSeconds")));
            ALL.forEach(fleet::start);
            fleet.watch();
            fleet.await(
                    "all controllers to serve both edges",
                    () -> ALL.stream().allMatch(one -> fleet.serves(one, SmallFleet.EDGE_A, SmallFleet.EDGE_B)));
            ALL.forEach(one -> service.add(fleet.dns(one)));

            try (DnsPoller client = new DnsPoller(List.of(service.address()), SmallFleet.NAME)) {
                for (int one : ALL) {
                    terminatePod(fleet, service, one);
                    deleteContents(fleet.state(one));
                    fleet.start(one);
                    fleet.await("the new controller to be ready", () -> ready(fleet, one));
                    service.add(fleet.dns(one));
                    long since = client.queries();
                    fleet.await("more queries", () -> client.queries() > since + 100);
                }
                assertThat(client.unanswered()).isEmpty();
                assertThat(client.answers()).isSubsetOf(SmallFleet.EDGE_A, SmallFleet.EDGE_B);
            }
            no_query_is_lost_while_controllers_are_scaled_to_one_and_back(fleet, service);
            fleet.await("a leader", () -> ALL.stream().anyMatch(fleet::leads));
            a_resolver_that_retries_gets_all_answers_when_the_leader_is_killed(fleet, service);
        }
    }

    /** The chart uses parallel pod management, so scaling down terminates all surplus pods at once. */
    private void no_query_is_lost_while_controllers_are_scaled_to_one_and_back(
            SmallFleet fleet, ClusterService service) {
        List<Integer> surplus = List.of(1, 2);
        try (DnsPoller client = new DnsPoller(List.of(service.address()), SmallFleet.NAME)) {
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                surplus.forEach(one -> threads.execute(() -> terminatePod(fleet, service, one)));
            }
            fleet.await("the remaining controller to lead", () -> fleet.leads(0));
            surplus.forEach(fleet::start);
            for (int one : surplus) {
                fleet.await("the new controller to be ready", () -> ready(fleet, one));
                service.add(fleet.dns(one));
            }
            long since = client.queries();
            fleet.await("more queries", () -> client.queries() > since + 100);
            assertThat(client.unanswered()).isEmpty();
            assertThat(client.answers()).isSubsetOf(SmallFleet.EDGE_A, SmallFleet.EDGE_B);
        }
    }

    /** Terminates a pod: the controller gets SIGTERM after {@code drainSeconds}, and its endpoint is removed meanwhile. */
    private void terminatePod(SmallFleet fleet, ClusterService service, int one) {
        // Do not block threads of the common pool, which the client needs.
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Executor removal = CompletableFuture.delayedExecutor(REMOVED_AFTER_S, TimeUnit.SECONDS, threads);
            Executor term = CompletableFuture.delayedExecutor(seconds("drainSeconds"), TimeUnit.SECONDS, threads);
            CompletableFuture.allOf(
                            CompletableFuture.runAsync(() -> service.remove(fleet.dns(one)), removal),
                            CompletableFuture.runAsync(() -> fleet.stop(one), term))
                    .join();
        }
    }

    /** The endpoint is removed some time after the process has ended, so resolvers must retry. */
    private static void a_resolver_that_retries_gets_all_answers_when_the_leader_is_killed(
            SmallFleet fleet, ClusterService service) {
        int leader = ALL.stream().filter(fleet::leads).findFirst().orElseThrow();
        try (DnsPoller resolver = new DnsPoller(Collections.nCopies(3, service.address()), SmallFleet.NAME);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            fleet.kill(leader);
            CompletableFuture.runAsync(
                            () -> service.remove(fleet.dns(leader)),
                            CompletableFuture.delayedExecutor(REMOVED_AFTER_S, TimeUnit.SECONDS, threads))
                    .join();
            fleet.await(
                    "another controller to lead",
                    () -> ALL.stream().anyMatch(one -> one != leader && fleet.leads(one)));
            assertThat(resolver.unanswered()).isEmpty();
            assertThat(resolver.answers()).isSubsetOf(SmallFleet.EDGE_A, SmallFleet.EDGE_B);
        }
    }

    private static boolean ready(SmallFleet fleet, int one) {
        return fleet.json(one, "/readyz").path("ready").asBoolean();
    }

    private static void deleteContents(Path state) throws IOException {
        try (Stream<Path> files = Files.walk(state)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!file.equals(state)) {
                    Files.delete(file);
                }
            }
        }
    }

    private int seconds(String key) {
        return (int) chart.get(key);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> chart() {
        try {
            Map<String, Object> values =
                    new Yaml().load(Files.readString(Path.of("..", "..", "helm", "trimtab", "values.yaml")));
            return (Map<String, Object>) values.get("controller");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

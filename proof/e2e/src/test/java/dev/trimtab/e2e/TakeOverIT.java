package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.records.Generation;
import dev.trimtab.store.PostgresServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the leader of three controllers that use PostgreSQL for store and lease, then restarts all of them one after another. The
 * test prints how long the next leader takes. {@code -Dtrimtab.kills=20} measures more often, and {@code -Dtrimtab.lease=15} uses
 * the product's default lease. The goal is the lease and one second. A result can be shorter than the lease, because the last
 * renewal was up to a fifth of the lease before the kill.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("leaders")
class TakeOverIT {
    private static final int KILLS = Integer.getInteger("trimtab.kills", 3);
    private static final int LEASE = Integer.getInteger("trimtab.lease", 5);
    private static final List<Integer> ALL = List.of(0, 1, 2);

    @TempDir
    static Path folder;

    private static PostgresServer postgres;
    private static SmallFleet fleet;

    @BeforeAll
    static void start_three_controllers() throws Exception {
        postgres = PostgresServer.start();
        fleet = new SmallFleet(folder, 3, 2, 3, "-Xmx160m");
        fleet.share(postgres);
        fleet.variable("TRIMTAB_LEASE", Integer.toString(LEASE));
        ALL.forEach(fleet::start);
        fleet.watch();
        fleet.await(
                "all controllers to serve both edges",
                () -> ALL.stream().allMatch(one -> fleet.serves(one, SmallFleet.EDGE_A, SmallFleet.EDGE_B)));
        awaitLeader();
    }

    @AfterAll
    static void stop_everything() {
        if (fleet != null) {
            fleet.close();
        }
        postgres.close();
    }

    @Test
    @Order(1)
    void when_the_leader_is_killed_another_writes_with_a_higher_fence_and_every_query_is_answered() {
        List<Long> millis = new ArrayList<>();
        for (int kill = 0; kill < KILLS; kill++) {
            int leader = leader().orElseThrow();
            List<Integer> others = ALL.stream().filter(one -> one != leader).toList();
            String target = kill % 2 == 0 ? "edge-a" : "edge-b";
            String answer = kill % 2 == 0 ? SmallFleet.EDGE_A : SmallFleet.EDGE_B;
            Generation before = plan(others.get(0));
            try (DnsPoller client =
                    new DnsPoller(others.stream().map(fleet::dns).toList(), SmallFleet.NAME)) {
                long killed = System.nanoTime();
                fleet.kill(leader);
                fleet.await(
                        "a follower to accept the pin",
                        () -> fleet.pin(others.get(0), target).isPresent());
                fleet.await(
                        "the next write",
                        () -> others.stream().anyMatch(one -> plan(one).compareTo(before) > 0));
                millis.add((System.nanoTime() - killed) / 1_000_000);
                fleet.await(
                        "both controllers to serve it",
                        () -> others.stream().allMatch(one -> fleet.serves(one, answer)));

                assertThat(plan(others.get(0)).fence()).isGreaterThan(before.fence());
                assertThat(client.unanswered()).isEmpty();
                assertThat(client.olderPlans()).isEmpty();
            }
            fleet.start(leader);
            awaitLeader();
        }
        System.out.printf(
                "leader killed, lease %d s: ms from the kill to the next served write: %s, median %d%n",
                LEASE, millis, millis.stream().sorted().toList().get(millis.size() / 2));
    }

    @Test
    @Order(2)
    void a_rolling_restart_loses_no_intervention_and_every_query_is_answered() throws Exception {
        Set<String> acknowledged = ConcurrentHashMap.newKeySet();
        AtomicInteger turn = new AtomicInteger();
        ScheduledExecutorService operator = Executors.newSingleThreadScheduledExecutor();
        try (DnsPoller client = new DnsPoller(ALL.stream().map(fleet::dns).toList(), SmallFleet.NAME)) {
            operator.scheduleAtFixedRate(
                    () -> freeze(turn.getAndIncrement() % ALL.size()).ifPresent(acknowledged::add),
                    0,
                    500,
                    TimeUnit.MILLISECONDS);
            // For the next test: with this variable, a stopping controller keeps answering until that test kills it.
            fleet.variable("TRIMTAB_LINGER", "300");
            for (int one : ALL) {
                fleet.stop(one);
                fleet.start(one);
                awaitLeader();
            }
            operator.shutdown();
            assertThat(operator.awaitTermination(1, TimeUnit.MINUTES)).isTrue();

            assertThat(acknowledged).hasSizeGreaterThan(10);
            for (int one : ALL) {
                Set<String> missing = new TreeSet<>(acknowledged);
                fleet.await("controller " + one + " to list all of them", () -> {
                    fleet.json(one, "/v1/freezes")
                            .path("items")
                            .forEach(item -> missing.remove(item.path("id").asText()));
                    return missing.isEmpty();
                });
            }
            assertThat(client.queries()).isGreaterThan(100);
            assertThat(client.unanswered()).isEmpty();
            assertThat(client.olderPlans()).isEmpty();
            System.out.printf(
                    "rolling restart of three: %d queries answered, %d interventions acknowledged and kept%n",
                    client.queries(), acknowledged.size());
        } finally {
            operator.shutdownNow();
        }
    }

    @Test
    @Order(3)
    void a_stopping_leader_hands_over_and_serves_the_next_leaders_plans() {
        int stopping = leader().orElseThrow();
        List<Integer> others = ALL.stream().filter(one -> one != stopping).toList();
        boolean onA = fleet.serves(stopping, SmallFleet.EDGE_A);

        fleet.controller(stopping).signal("TERM");

        fleet.await("another controller to lead", () -> others.stream().anyMatch(fleet::leads));
        fleet.await(
                "a follower to accept the pin",
                () -> fleet.pin(others.get(0), onA ? "edge-b" : "edge-a").isPresent());
        fleet.await(
                "the stopping controller to serve it",
                () -> fleet.serves(stopping, onA ? SmallFleet.EDGE_B : SmallFleet.EDGE_A));
        ALL.forEach(fleet::kill);
    }

    private static Optional<String> freeze(int number) {
        JsonNode answer = fleet.post(
                number, "/v1/freezes", "{\"name\":\"n1.here.example.\",\"ttl\":\"1h\",\"reason\":\"a test\"}");
        return Optional.of(answer.path("id").asText()).filter(id -> !id.isEmpty());
    }

    /** Waits until all controllers agree on the leader and serve the same plan. */
    private static void awaitLeader() {
        fleet.await(
                "all controllers to agree on leader and plan",
                () -> leader().isPresent()
                        && ALL.stream()
                                .map(fleet::leader)
                                .distinct()
                                .toList()
                                .equals(List.of(SmallFleet.identity(leader().orElseThrow())))
                        && ALL.stream().map(TakeOverIT::plan).distinct().count() == 1
                        && !plan(0).equals(Generation.NONE));
    }

    private static Optional<Integer> leader() {
        return ALL.stream().filter(fleet::leads).findFirst();
    }

    private static Generation plan(int number) {
        return DnsPoller.generation(fleet.dns(number), SmallFleet.NAME).orElse(Generation.NONE);
    }
}

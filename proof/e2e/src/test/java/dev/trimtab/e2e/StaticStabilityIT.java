package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.records.Generation;
import dev.trimtab.provider.server.PowerDnsServer;
import dev.trimtab.store.PostgresServer;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Controllers keep answering with the last good plan when agents, other controllers, databases or providers fail. */
@Tag("steering")
class StaticStabilityIT {
    private static final String PDNS_NAME = "www.pdns.example.";
    private static final String NO_REPORTS = "No agent's reports can be used";

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @AfterEach
    void stop_everything() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private <T extends AutoCloseable> T opened(T part) {
        open.push(part);
        return part;
    }

    @Test
    void the_last_running_controller_keeps_answering_with_the_last_good_plan() throws Exception {
        PostgresServer postgres = opened(PostgresServer.start());
        Edge edgeA = opened(new Edge());
        SmallFleet fleet = opened(new SmallFleet(folder, 3, 1, 3, "-Xmx160m"));
        fleet.share(postgres);
        fleet.configuration().edges(edgeA.port(), opened(new Edge()).port());
        fleet.configure();
        List<Integer> controllers = List.of(0, 1, 2);
        controllers.forEach(fleet::start);
        for (int agent : controllers) {
            fleet.startAgent(agent);
        }
        fleet.await(
                "all controllers to serve both edges",
                () -> controllers.stream().allMatch(one -> fleet.serves(one, SmallFleet.EDGE_A, SmallFleet.EDGE_B)));
        edgeA.respondWith(500);
        fleet.await(
                "users to leave edge-a everywhere",
                () -> controllers.stream().allMatch(one -> fleet.serves(one, SmallFleet.EDGE_B)));
        int survivor = controllers.stream()
                .filter(one -> !fleet.leads(one))
                .findFirst()
                .orElseThrow();
        Generation plan = plan(fleet, survivor);

        try (DnsPoller client = new DnsPoller(List.of(fleet.dns(survivor)), SmallFleet.NAME)) {
            fleet.killAgents();
            controllers.stream().filter(one -> one != survivor).forEach(fleet::kill);
            postgres.kill();
            // No agent can report the recovery, so the plan must not change.
            edgeA.respondWith(200);
            fleet.await(
                    "the alert about missing reports",
                    () -> events(fleet, survivor).contains("\"blind\""));
            fleet.await("readyz to list everything that is missing", () -> {
                String output = fleet.get(survivor, "/readyz");
                return output.contains(NO_REPORTS)
                        && output.contains("PostgreSQL")
                        && output.contains("No other controller");
            });
            long until = client.queries() + 200;
            fleet.await("more queries", () -> client.queries() > until);

            assertThat(client.unanswered()).isEmpty();
            assertThat(client.olderPlans()).isEmpty();
            assertThat(client.answers()).containsExactly(SmallFleet.EDGE_B);
            assertThat(plan(fleet, survivor)).isEqualTo(plan);
            assertThat(fleet.get(survivor, "/readyz")).contains("\"ready\":true");
            assertThat(events(fleet, survivor)).doesNotContain("write.accepted");
        }
    }

    @Test
    void with_a_damaged_store_a_controller_only_answers_queries_until_the_store_is_restored() throws Exception {
        SmallFleet fleet = opened(new SmallFleet(folder, 1, 1, 3, "-Xmx160m"));
        fleet.start(0);
        fleet.watch();
        fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        fleet.stop(0);
        Path store = fleet.state(0).resolve("trimtab.db");
        byte[] good = Files.readAllBytes(store);
        Files.writeString(store, "x".repeat(20_000));

        fleet.start(0);
        fleet.await("the answers from before the restart", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        fleet.await(
                "the controller to log why it does nothing else",
                () -> fleet.controller(0).output().contains("is damaged"));
        assertThat(fleet.get(0, "/readyz")).isEmpty();

        Files.write(store, good);
        fleet.await("the controller to recover", () -> fleet.get(0, "/readyz").contains("\"ready\":true"));
        assertThat(fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B)).isTrue();
    }

    @Test
    void a_controller_that_starts_alone_answers_from_disk_reports_the_problems_and_recovers() throws Exception {
        PostgresServer postgres = opened(PostgresServer.start());
        PowerDnsServer pdns = opened(PowerDnsServer.start("pdns.example."));
        SwitchableRelay api = opened(new SwitchableRelay(
                new InetSocketAddress(pdns.api().getHost(), pdns.api().getPort())));
        SmallFleet fleet = opened(new SmallFleet(folder, 2, 1, 3, "-Xmx160m"));
        fleet.share(postgres);
        Files.writeString(folder.resolve("pdns.key"), pdns.apiKey());
        fleet.configuration()
                .provider(
                        "pdns.example",
                        "{ name: pdns, type: powerdns, zone: pdns.example, url: \"http://127.0.0.1:%d\", credential: pdns, verify: [\"127.0.0.1:%d\"] }"
                                .formatted(api.port(), pdns.address().getPort()),
                        "pdns: { type: file, path: \"" + folder.resolve("pdns.key") + "\" }");
        fleet.configure();
        fleet.start(0);
        fleet.start(1);
        fleet.watch();
        fleet.await("all servers to serve both edges", () -> serve(fleet, pdns, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        fleet.vantages().forEach(vantage -> vantage.seesFailing("edge-a"));
        fleet.await("users to leave edge-a everywhere", () -> serve(fleet, pdns, SmallFleet.EDGE_B));
        fleet.await(
                "the plans to be copied to disk",
                () -> Files.exists(fleet.state(0).resolve("last-plans.json")));
        Generation plan = plan(fleet, 0);
        Generation planOfPdns = DnsPoller.generation(pdns.address(), PDNS_NAME).orElseThrow();

        fleet.stopVantages();
        fleet.kill(0);
        fleet.kill(1);
        postgres.kill();
        api.disconnect();
        fleet.start(0);
        assertServesWithoutReports(fleet, plan, List.of(NO_REPORTS, "PostgreSQL", "No other controller", "pdns"));

        // The same with an invalid configuration file.
        fleet.kill(0);
        Files.writeString(folder.resolve("trimtab.yaml"), "names: [");
        fleet.start(0);
        assertServesWithoutReports(
                fleet, plan, List.of(NO_REPORTS, "PostgreSQL", "No other controller", "pdns", "line "));
        assertThat(events(fleet, 0)).contains("config.rejected");

        // The same with a valid file for which no provider adapter can be created.
        fleet.kill(0);
        Files.writeString(
                folder.resolve("trimtab.yaml"),
                fleet.configuration().text().replace("http://127.0.0.1:" + api.port(), "http://pdns.1a:8081"));
        fleet.start(0);
        assertServesWithoutReports(fleet, plan, List.of(NO_REPORTS, "PostgreSQL", "pdns", "could not be applied"));
        assertThat(DnsPoller.generation(pdns.address(), PDNS_NAME)).contains(planOfPdns);

        // Everything returns. The controller must recover without a restart.
        fleet.configure();
        postgres.boot();
        api.reconnect();
        fleet.watch();
        fleet.await("the controller to lead", () -> fleet.leads(0));
        fleet.await(
                "users to return to edge-a",
                () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B)
                        && Sampler.answers(pdns.address(), PDNS_NAME)
                                .keySet()
                                .equals(Set.of(SmallFleet.EDGE_A, SmallFleet.EDGE_B)));
        assertThat(plan(fleet, 0)).isGreaterThan(plan);
        fleet.await("reports to be used again", () -> !fleet.get(0, "/readyz").contains(NO_REPORTS));
    }

    @Test
    void a_follower_outside_the_cluster_serves_the_leaders_plans() throws Exception {
        PostgresServer postgres = opened(PostgresServer.start());
        SmallFleet fleet = opened(new SmallFleet(folder, 2, 1, 3, "-Xmx160m"));
        fleet.share(postgres);
        fleet.start(0);
        fleet.watch();
        fleet.await(
                "the first controller to lead",
                () -> fleet.leads(0) && fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        // With another cluster name, the controllers cannot connect, as when a firewall blocks Hazelcast's port.
        fleet.variable("TRIMTAB_CLUSTER_NAME", "apart");
        fleet.start(1);
        fleet.await(
                "the second controller to serve the same plan",
                () -> fleet.serves(1, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        fleet.await("the second controller to report that it is alone", () -> {
            String ready = fleet.get(1, "/readyz");
            return ready.contains(NO_REPORTS) && ready.contains("No other controller");
        });

        try (DnsPoller client = new DnsPoller(List.of(fleet.dns(1)), SmallFleet.NAME)) {
            fleet.vantages().forEach(vantage -> vantage.seesFailing("edge-a"));
            fleet.await(
                    "users to leave edge-a at both controllers",
                    () -> fleet.serves(0, SmallFleet.EDGE_B) && fleet.serves(1, SmallFleet.EDGE_B));
            fleet.vantages().forEach(vantage -> vantage.seesHealthy("edge-a"));
            fleet.await(
                    "users to return at both controllers",
                    () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B)
                            && fleet.serves(1, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
            assertThat(fleet.pin(1, "edge-a")).isPresent();
            fleet.await(
                    "a pin at the follower to be served by both controllers",
                    () -> fleet.serves(0, SmallFleet.EDGE_A) && fleet.serves(1, SmallFleet.EDGE_A));
            assertThat(plan(fleet, 1)).isEqualTo(plan(fleet, 0));
            assertThat(client.olderPlans()).isEmpty();
            assertThat(client.unanswered()).isEmpty();
        }
        assertThat(events(fleet, 1)).doesNotContain("write.accepted");
    }

    /** Checks that the controller serves the same plan, writes nothing, and reports everything that is missing. */
    private static void assertServesWithoutReports(SmallFleet fleet, Generation plan, List<String> problems) {
        fleet.await("the controller's API", () -> fleet.get(0, "/readyz").contains("\"ready\":true"));
        try (DnsPoller client = new DnsPoller(List.of(fleet.dns(0)), SmallFleet.NAME)) {
            fleet.await("readyz to list everything that is missing", () -> {
                String ready = fleet.get(0, "/readyz");
                return problems.stream().allMatch(ready::contains);
            });
            fleet.await("the alert", () -> events(fleet, 0).contains("\"blind\""));
            assertThat(fleet.json(0, "/v1/overview").path("summary").toString() + fleet.get(0, "/v1/overview"))
                    .contains(NO_REPORTS);
            long until = client.queries() + 50;
            fleet.await("more queries", () -> client.queries() > until);
            assertThat(client.unanswered()).isEmpty();
            assertThat(client.answers()).containsExactly(SmallFleet.EDGE_B);
        }
        assertThat(plan(fleet, 0)).isEqualTo(plan);
        assertThat(events(fleet, 0)).doesNotContain("write.accepted");
    }

    private static boolean serve(SmallFleet fleet, PowerDnsServer pdns, String... targets) {
        return fleet.serves(0, targets)
                && fleet.serves(1, targets)
                && Sampler.answers(pdns.address(), PDNS_NAME).keySet().equals(Set.of(targets));
    }

    private static Generation plan(SmallFleet fleet, int number) {
        return DnsPoller.generation(fleet.dns(number), SmallFleet.NAME).orElseThrow();
    }

    private static String events(SmallFleet fleet, int number) {
        return fleet.get(number, "/v1/events?limit=500");
    }
}

package dev.trimtab.e2e;

import static dev.trimtab.e2e.SteeredSite.AS_CONFIGURED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.provider.server.RecursiveServer;
import dev.trimtab.store.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Something else than an edge is broken. The status says what it means for users. */
@Tag("operators")
class InstallationSentenceIT {
    @TempDir
    Path folder;

    private SteeredSite site;

    @AfterEach
    void stop_everything() throws Exception {
        site.close();
    }

    @Test
    void one_of_two_resolvers_keeps_its_answer_for_too_long() throws Exception {
        site = new SteeredSite(folder, 2);
        try (RecursiveServer broken = RecursiveServer.unboundWithLongCache(SteeredSite.ZONE, site.pdns.address())) {
            site.lastAgentAsks(broken);
            site.start(AS_CONFIGURED + "; 2 of 2 agents report.");
            boolean answersA = SteeredSite.answer(broken).equals(SmallFleet.EDGE_A);
            (answersA ? site.edgeA : site.edgeB).respondWith(500);
            site.expect("About 50 % of the users of www.pdns.example may still get errors: "
                    + (answersA ? "edge-a" : "edge-b") + " has failed");
            assertThat(site.sentence()).contains("the resolvers of v1 still answer it");
            assertThat(site.page(broken)).isEqualTo(500);
        }
    }

    @Test
    void a_damaged_configuration_edited_records_lost_agents_and_a_stopped_leader() throws Exception {
        site = SteeredSite.started(folder);
        Path configuration = folder.resolve("trimtab.yaml");
        String valid = Files.readString(configuration);
        Files.writeString(configuration, valid.replace("apiVersion", "apiVersoin"));
        site.expect("apiVersoin");
        Files.writeString(configuration, valid);
        site.expect(AS_CONFIGURED);

        // A person sends everybody to one edge.
        site.edit(
                SteeredSite.records(SteeredSite.HOST + ".", "LUA", ""),
                SteeredSite.records(SteeredSite.HOST + ".", "CNAME", SmallFleet.EDGE_B + "."));
        site.expect("Somebody changed the records of www.pdns.example at provider pdns at ");
        assertThat(site.sentence()).contains("UTC, and Trimtab restored them");
        assertThat(site.answers()).containsOnlyKeys(SmallFleet.EDGE_A, SmallFleet.EDGE_B);

        site.fleet.killAgents();
        site.expect("No agent's reports can be used");

        site.fleet.suspend(0);
        assertNoFailover(site.fleet.status(0));
        site.fleet.kill(0);
        assertNoFailover(site.fleet.status(0));
        assertThat(site.answers()).containsOnlyKeys(SmallFleet.EDGE_A, SmallFleet.EDGE_B);
    }

    @Test
    void a_controller_that_stands_by_says_the_same_and_takes_over() throws Exception {
        try (PostgresServer postgres = PostgresServer.start()) {
            site = new SteeredSite(folder, 2, 2);
            site.fleet.share(postgres);
            site.start(AS_CONFIGURED);
            int leader = site.fleet.leads(0) ? 0 : 1;
            site.read(1 - leader);
            String standsBy = "Another controller moves users; this one stands by: " + SmallFleet.identity(leader);
            site.expect(AS_CONFIGURED);
            site.fleet.await(
                    "the follower to show the leader's view",
                    () -> !site.fleet.status(1 - leader).contains(standsBy));
            assertThat(site.fleet.trimtab(1 - leader, "status", "--local").replaceAll("\\s+", " "))
                    .contains(standsBy);

            site.edgeA.respondWith(500);
            site.expect("No user of www.pdns.example gets errors: edge-a has failed");
            site.edgeA.respondWith(200);
            site.expect(AS_CONFIGURED);

            site.fleet.kill(leader);
            site.fleet.await("the other controller to lead", () -> site.fleet.leads(1 - leader));
            site.expect("No other controller is reachable through the cluster");
            site.edgeA.respondWith(500);
            site.expect("No user of www.pdns.example gets errors: edge-a has failed");
        }
    }

    private static void assertNoFailover(String status) {
        assertThat(status)
                .contains(
                        "no controller answered",
                        "DNS keeps its last answers, and no failover happens",
                        "controller-down");
    }
}

package dev.trimtab.e2e;

import static dev.trimtab.e2e.SteeredSite.AS_CONFIGURED;
import static dev.trimtab.e2e.SteeredSite.HOST;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An edge fails while an operator's request or a mode keeps the users there. The first sentence says so, and how to lift it. */
@Tag("operators")
class OperatorSentenceIT {
    private static final String RESCUED = "No user of www.pdns.example gets errors: edge-a has failed";

    @TempDir
    Path folder;

    private SteeredSite site;

    @AfterEach
    void stop_everything() throws Exception {
        site.close();
    }

    private void repair() {
        site.edgeA.respondWith(200);
        site.expect(AS_CONFIGURED);
    }

    /** Waits until no resolver has an older answer in its cache. */
    private void everybodyGets(String cdn) {
        site.fleet.await(
                "all users to get " + cdn,
                () -> site.fleet
                        .json(0, "/v1/names/" + HOST)
                        .path("sentence")
                        .asText()
                        .contains("They get " + cdn + " 100 %"));
    }

    @Test
    void a_freeze_a_release_a_hold_record_and_a_pin() throws Exception {
        site = SteeredSite.started(folder);
        site.trimtab("freeze", "--ttl", "1h", "--reason", "release");
        site.edgeA.respondWith(500);
        site.expect("and an operator has stopped all changes");
        site.help();
        site.expect(RESCUED);
        repair();

        site.trimtab("release", HOST, "--reason", "migration");
        site.edgeA.respondWith(500);
        site.expect("and an operator has stopped all changes");
        site.help();
        site.expect(RESCUED);
        repair();

        String hold = "_trimtab-hold." + HOST;
        site.edit(SteeredSite.records(hold + ".", "TXT", "\"hold: edited by hand\""));
        site.edgeA.respondWith(500);
        site.expect("and an operator has stopped all changes");
        assertThat(site.firstProblem().path("sentence").asText()).contains("What helps: delete the TXT record " + hold);
        site.edit(SteeredSite.records(hold + ".", "TXT", ""));
        site.expect(RESCUED);
        repair();

        site.trimtab("pin", HOST, "edge-a=100", "--ttl", "1h", "--reason", "trial");
        everybodyGets("edge-a");
        site.edgeA.respondWith(500);
        site.expect("and a pin keeps them there");
        site.help();
        site.expect(RESCUED);
    }

    @Test
    void a_drill_and_a_fault_during_one() throws Exception {
        site = SteeredSite.started(folder);
        String[] drill = {"drill", "start", "live-drain", "edge-a", "--name", HOST, "--reason", "practice"};
        site.trimtab(drill);
        site.expect("www.pdns.example: edge-a is drained by");
        assertThat(site.answers()).containsOnlyKeys(SmallFleet.EDGE_B);
        site.help();
        site.expect(AS_CONFIGURED);

        site.trimtab(drill);
        site.expect("www.pdns.example: edge-a is drained by");
        everybodyGets("edge-b");
        site.edgeB.respondWith(500);
        site.expect("No user of www.pdns.example gets errors: edge-b has failed");
    }

    @Test
    void modes_that_do_not_move_users_by_themselves() throws Exception {
        site = SteeredSite.started(folder);
        site.automation("recommend");
        site.edgeA.respondWith(500);
        site.expect("and the move waits for your approval");
        site.help();
        site.expect(RESCUED);
        site.automation("auto");
        repair();

        site.automation("observe");
        site.expect("1 name as configured, all of them only observed, so failover is off");
        site.edgeA.respondWith(500);
        site.expect("and mode observe keeps them there");
        site.help();
        site.expect("edge-a fails for www.pdns.example (status). DNS sends no user there");
    }

    @Test
    void a_name_that_was_only_observed_is_taken_over_and_given_back() throws Exception {
        site = new SteeredSite(folder, 2);
        site.edit(SteeredSite.records(HOST + ".", "CNAME", SmallFleet.EDGE_A + "."));
        site.fleet.configuration().automation("observe");
        site.start("1 name as configured, all of them only observed");
        site.edgeA.respondWith(500);
        site.expect("All users of www.pdns.example get errors: edge-a has failed");
        String shown = site.help();
        assertThat(shown).contains("would be replaced by edge-b 100%");
        site.trimtab(
                "adopt",
                HOST,
                "--confirm",
                shown.replaceFirst("(?s).*--confirm ", "").strip());
        site.expect("edge-a fails for www.pdns.example (status). DNS sends no user there");
        site.trimtab("release", HOST, "--restore", "--reason", "migration");
        site.expect("All users of www.pdns.example get errors: edge-a has failed");
    }
}

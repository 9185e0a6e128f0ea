package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.controller.http.Rounds;
import dev.trimtab.controller.http.RunningApi;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import java.io.BufferedReader;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands drain, pin, freeze and approve, and their counterparts. */
class InterventionCommandsIT {
    private static final String WWW = "www.steer.example.com";

    @TempDir
    Path directory;

    private RunningApi api;

    @BeforeEach
    void start() throws Exception {
        api = new RunningApi(directory);
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private CommandResult script(String... arguments) {
        return run(Optional.empty(), arguments);
    }

    /** Runs a command at a terminal where the user gives this answer to every question. */
    private CommandResult interactive(String answer, String... arguments) {
        return run(Optional.of(new BufferedReader(new StringReader(answer + "\n"))), arguments);
    }

    private CommandResult run(Optional<BufferedReader> person, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--server", api.url, "--token-file", api.tokenFile.toString()));
        return CommandResult.of(person, all.toArray(String[]::new));
    }

    private List<Intervention> activeInterventions() {
        api.now.set(api.now.get().plusSeconds(1));
        return api.interventions.all().stream()
                .filter(one -> one.activeAt(api.now.get()))
                .toList();
    }

    private void automationWouldMoveUsers() {
        api.decide.set(interventions -> new TreeMap<>(Map.of(
                Rounds.WWW,
                Rounds.decision(Move.ESCAPE, Rounds.shares(10_000, 0), Optional.empty(), "west is unhealthy"))));
    }

    @Test
    void a_freeze_lists_the_changes_that_it_prevents_and_ends_by_name() {
        automationWouldMoveUsers();
        api.view.set(Optional.of(Rounds.allHealthy()));
        CommandResult made = script("freeze", WWW, "--ttl", "1h", "--reason", "a release");
        assertThat(made.exit()).as(made.err()).isZero();
        assertThat(made.out())
                .startsWith("freeze-")
                .contains("prevents these changes right now:")
                .containsPattern("default +east 50% west 50% +east 100% +west is unhealthy");
        assertThat(activeInterventions()).hasSize(1);
        assertThat(script("unfreeze").exit()).as("the freeze of all names").isEqualTo(3);
        assertThat(script("unfreeze", WWW).exit()).isZero();
        assertThat(activeInterventions()).isEmpty();
    }

    @Test
    void a_freeze_of_drills_can_cover_all_names() {
        CommandResult all = script("freeze", "--scope", "drills", "--ttl", "1h", "--reason", "a sale");
        assertThat(all.exit()).as(all.err()).isZero();
        assertThat(activeInterventions()).singleElement().isInstanceOfSatisfying(Intervention.Freeze.class, freeze -> {
            assertThat(freeze.scope()).isEqualTo(Intervention.Freeze.Scope.DRILLS);
            assertThat(freeze.name()).isEmpty();
        });
        assertThat(script("unfreeze").exit()).isZero();
        assertThat(activeInterventions()).isEmpty();
    }

    @Test
    void a_test_of_the_notifications_prints_each_answer() {
        CommandResult listed = script("notify", "test", "--dry-run");
        assertThat(listed.exit()).as(listed.err()).isZero();
        assertThat(listed.out()).containsPattern("slack +not tried").containsPattern("mail +not tried");
        assertThat(api.done).isEmpty();

        CommandResult sent = script("notify", "test");
        assertThat(sent.exit()).isEqualTo(1);
        assertThat(sent.out())
                .containsPattern("slack +accepted +hooks.slack.com answered 200: ok")
                .containsPattern("mail +FAILED +mail.example.com: 535 authentication failed");
        assertThat(api.done).hasSize(1);
    }

    @Test
    void names_are_released_and_resumed() {
        CommandResult released = script("release", WWW);
        assertThat(released.exit()).as(released.err()).isZero();
        assertThat(released.out()).contains(WWW + " released", "trimtab resume " + WWW);
        assertThat(activeInterventions())
                .singleElement()
                .isInstanceOfSatisfying(
                        Intervention.Freeze.class,
                        freeze -> assertThat(freeze.scope()).isEqualTo(Intervention.Freeze.Scope.WRITES));
        assertThat(script("unfreeze", WWW).exit()).as("a release is no freeze").isEqualTo(3);
        assertThat(script("resume", "--all", "--dry-run").exit()).isZero();
        assertThat(activeInterventions()).hasSize(1);
        assertThat(script("resume", WWW).out()).contains(WWW + " resumed");
        assertThat(activeInterventions()).isEmpty();
        assertThat(script("resume", WWW).err()).contains("is not released");

        assertThat(script("release", "--all", "--weights", "--reason", "moving away")
                        .exit())
                .isZero();
        assertThat(script("resume", WWW).err()).contains("trimtab resume --all");
        assertThat(script("resume", "--all").exit()).isZero();
        assertThat(activeInterventions()).isEmpty();
        assertThat(script("release").exit()).isEqualTo(2);
        assertThat(script("release", WWW, "--all").exit()).isEqualTo(2);
    }

    @Test
    void all_names_are_released_and_earlier_records_put_back() {
        api.view.set(Optional.of(Rounds.allHealthy()));
        api.replaced.put(List.of(
                new ReplacedRecords(Rounds.WWW, new ProviderId("embedded"), Rounds.NOW, "ops", "www 300 A 192.0.2.1")));

        CommandResult released = script("release", "--all", "--restore");

        assertThat(released.exit()).as(released.err()).isZero();
        assertThat(released.out().lines())
                .containsExactly(
                        "every name released  (undo: trimtab resume --all && trimtab adopt --all)",
                        "put back at embedded:",
                        "  www 300 IN A 192.0.2.1");
        assertThat(activeInterventions()).as("one release").hasSize(1);
        assertThat(script("release", WWW, "--restore", "--weights").exit()).isEqualTo(2);
    }

    /** Before the adoption, all users were on west, which fails now. */
    private void westHadAllUsers() {
        api.view.set(Optional.of(Rounds.westIsOut()));
        api.replaced.put(List.of(
                new ReplacedRecords(Rounds.WWW, new ProviderId("embedded"), Rounds.NOW, "ops", "www 3600 CNAME west")));
        api.restoration.answers.add(new Snapshot(
                Rounds.WWW,
                Snapshot.Holding.FOREIGN,
                List.of(new Snapshot.HeldAnswer(
                        Rounds.westIsOut()
                                .names()
                                .get(Rounds.WWW)
                                .spec()
                                .target(Rounds.WEST)
                                .orElseThrow()
                                .answer(),
                        10_000)),
                Optional.of(Duration.ofHours(1)),
                Optional.empty(),
                "",
                ""));
    }

    @Test
    void earlier_records_that_lead_to_a_failing_cdn_are_put_back_only_after_a_clear_yes() {
        westHadAllUsers();
        String[] restore = {"release", WWW, "--restore"};

        CommandResult tried = script("release", WWW, "--restore", "--dry-run");
        assertThat(tried.exit()).as(tried.err()).isZero();
        assertThat(tried.out().replaceAll("\\s+", " "))
                .contains("west gets 100%", "UNHEALTHY since", "TTL 3600 s", "for up to an hour, even if you change")
                .doesNotContain("allowed");

        CommandResult unsure = interactive("", restore);
        assertThat(unsure.exit()).isEqualTo(1);
        assertThat(unsure.err()).contains("west gets 100%", "UNHEALTHY", "[y/N]", "nothing was changed");
        assertThat(activeInterventions()).isEmpty();

        assertThat(interactive("y", restore).exit()).isZero();
        assertThat(activeInterventions()).hasSize(1);
    }

    @Test
    void a_script_puts_earlier_records_back_with_a_warning() {
        westHadAllUsers();

        CommandResult done = script("release", WWW, "--restore");

        assertThat(done.exit()).isZero();
        assertThat(done.err())
                .contains("warning: " + WWW, "west gets 100%", "UNHEALTHY")
                .doesNotContain("[y/N]");
        assertThat(activeInterventions()).hasSize(1);
    }

    @Test
    void every_command_that_sends_users_to_a_failing_cdn_asks_first() {
        api.view.set(Optional.of(Rounds.westIsOut()));
        api.decide.set(interventions -> new TreeMap<>(Map.of(
                Rounds.WWW, Rounds.decision(Move.OPERATOR, Rounds.shares(0, 10_000), Optional.empty(), "a pin"))));
        String[] pin = {"pin", WWW, "west=100", "--ttl", "1h", "--reason", "x"};

        CommandResult no = interactive("", pin);
        assertThat(no.exit()).isEqualTo(1);
        assertThat(no.err()).contains("west gets 100%", "UNHEALTHY", "[y/N]");
        assertThat(activeInterventions()).isEmpty();
        assertThat(script(pin).err()).contains("west gets 100%", "UNHEALTHY").doesNotContain("[y/N]");

        for (String[] end : new String[][] {{"unpin", WWW}, {"undrain", "east"}, {"resume", WWW}}) {
            if (end[0].equals("undrain")) {
                script("drain", "east", "--ttl", "1h", "--reason", "x");
            } else if (end[0].equals("resume")) {
                script("release", WWW);
            }
            int before = activeInterventions().size();
            CommandResult asked = interactive("n", end);
            assertThat(asked.err()).as(end[0]).contains("west gets 100%", "[y/N]");
            assertThat(activeInterventions()).hasSize(before);
            assertThat(script(end).exit()).as(end[0]).isZero();
            assertThat(activeInterventions()).hasSize(before - 1);
        }
    }

    @Test
    void a_name_with_damaged_earlier_records_is_reported_when_all_are_put_back() {
        api.view.set(Optional.of(Rounds.allHealthy()));
        api.replaced.damaged("the stored records of www are damaged");

        CommandResult released = script("release", "--all", "--restore");

        assertThat(released.exit()).isNotZero();
        assertThat(released.out()).contains("every name released");
        assertThat(released.err()).contains(WWW + ": ");
    }

    @Test
    void a_pin_takes_shares_in_percent() {
        CommandResult made = script("pin", WWW, "east=70", "west=30%", "--ttl", "1h", "--reason", "measuring");
        assertThat(made.exit()).as(made.err()).isZero();
        assertThat(activeInterventions())
                .singleElement()
                .isInstanceOfSatisfying(
                        Intervention.Pin.class, pin -> assertThat(pin.shares()).isEqualTo(Rounds.shares(7_000, 3_000)));
        assertThat(script("unpin", WWW.toUpperCase(java.util.Locale.ROOT) + ".").exit())
                .isZero();
        assertThat(activeInterventions()).isEmpty();
        CommandResult less = script("pin", WWW, "east=70", "--ttl", "1h", "--reason", "x");
        assertThat(less.exit()).isEqualTo(2);
        assertThat(less.err()).contains("shares must add up to 100 %, were 70 %");
        assertThat(script("pin", WWW, "east=all", "--ttl", "1h", "--reason", "x")
                        .err())
                .contains("the share of east must be a percentage such as 70 or 12.5, was all");
    }

    @Test
    void a_cdn_identifies_its_drain_if_there_is_only_one() {
        for (String reason : List.of("first", "second")) {
            assertThat(script("drain", "west", "--last-resort", "--ttl", "1h", "--reason", reason)
                            .exit())
                    .isZero();
        }
        assertThat(activeInterventions())
                .allMatch(one -> one instanceof Intervention.Drain drain && drain.lastResort());
        CommandResult which = script("undrain", "west");
        assertThat(which.exit()).isEqualTo(2);
        assertThat(which.err()).contains("2 drains are active for west; use the id of one of them:", "first", "second");
        assertThat(script("undrain", activeInterventions().getFirst().id()).exit())
                .isZero();
        assertThat(script("undrain", "east").err()).contains("no active drain", "active:", "second");
        assertThat(script("undrain", "west").exit()).isZero();
        assertThat(activeInterventions()).isEmpty();
    }

    @Test
    void a_drain_of_the_last_edge_gives_exit_code_6_and_suggests_what_to_do() {
        api.view.set(Optional.of(Rounds.allHealthy()));
        api.useRealEngine();
        script("drain", "west", "--ttl", "1h", "--reason", "x");
        CommandResult refused = script("drain", "east", "--ttl", "1h", "--reason", "x");
        assertThat(refused.exit()).isEqualTo(6);
        assertThat(refused.err()).contains("0 usable edges", "west is drained by", "live-edge");
        assertThat(script("drain", "east", "--ttl", "1h", "--reason", "x", "--dry-run")
                        .exit())
                .isEqualTo(6);
        assertThat(script("drain", "east", "--ttl", "1h", "--reason", "x", "--override-rule", "live-edge")
                        .exit())
                .isZero();
    }

    @Test
    void a_drain_of_all_names_shows_the_plan_and_asks_for_confirmation() {
        String[] drain = {"drain", "west", "--ttl", "1h", "--reason", "x"};
        CommandResult no = interactive("", drain);
        assertThat(no.exit()).isEqualTo(1);
        assertThat(no.out()).contains("east 100%");
        assertThat(no.err()).contains("[y/N]", "nothing was changed");
        assertThat(activeInterventions()).isEmpty();
        assertThat(interactive("y", drain).exit()).isZero();
        assertThat(activeInterventions()).hasSize(1);
        CommandResult unasked = interactive("n", "drain", "west", "--ttl", "1h", "--reason", "x", "--yes");
        assertThat(unasked.exit()).isZero();
        assertThat(unasked.err()).doesNotContain("[y/N]");
        assertThat(interactive("n", "drain", "west", "--name", WWW, "--ttl", "1h", "--reason", "x")
                        .exit())
                .as("one name")
                .isZero();
    }

    private static String[] retire(String... more) {
        String old = "old.steer.example.com";
        return Stream.concat(Stream.of("retire", old, "--confirm", old, "--record", old + ". CNAME"), Stream.of(more))
                .toArray(String[]::new);
    }

    @Test
    void a_dry_run_of_retire_lists_the_records_and_removes_none() {
        assertThat(interactive("y", retire("--dry-run")))
                .isEqualTo(new CommandResult(0, "would remove old.steer.example.com. CNAME\n", ""));
        assertThat(script(retire("--dry-run", "-o", "json")).out()).contains("\"dryRun\" : true");
        assertThat(script(retire("--dry-run", "--record", "other")).exit()).isEqualTo(5);
        assertThat(api.done).isEmpty();
        assertThat(api.auditLog.chains().toString()).doesNotContain("retire");
    }

    @Test
    void retire_asks_nothing_because_its_options_confirm_it() {
        assertThat(interactive("n", retire()))
                .isEqualTo(new CommandResult(0, "removed old.steer.example.com. CNAME\n", ""));
        assertThat(api.done).hasSize(1);
    }

    @Test
    void approve_shows_the_waiting_plan_and_needs_a_digest_or_a_confirmation() {
        assertThat(script("approve", WWW).out()).startsWith("no plan waits for approval");
        api.view.set(Optional.of(Rounds.waiting(Rounds.allHealthy())));
        CommandResult shown = script("approve", WWW);
        assertThat(shown.exit()).isZero();
        assertThat(shown.out())
                .contains("west is slow", "nothing was changed; to approve the plan, run:\n  trimtab approve " + WWW)
                .containsPattern("default +east 50% west 50% +east 100%");
        assertThat(api.done).isEmpty();
        assertThat(interactive("no", "approve", WWW).exit()).isEqualTo(1);
        assertThat(interactive("yes", "approve", WWW, "--yes").out()).contains("nothing was changed");
        assertThat(api.done).isEmpty();
        assertThat(interactive("yes", "approve", WWW).out()).contains("is approved");
        String digest = shown.out().strip().replaceAll("(?s).* ", "");
        assertThat(script("approve", WWW, digest).out()).isEqualTo("plan " + digest + " of " + WWW + ". is approved\n");
        assertThat(api.done).containsExactly("approve " + WWW + ".", "approve " + WWW + ".");
        assertThat(script("approve", WWW, "0000000000000000").exit()).isEqualTo(5);
    }
}

package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.trimtab.builder.NameViews;
import dev.trimtab.contract.FreePort;
import dev.trimtab.controller.http.ConfigEdits;
import dev.trimtab.controller.http.Rounds;
import dev.trimtab.controller.http.RunningApi;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.link.message.TargetSample;
import dev.trimtab.operations.fake.ManyNames;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import dev.trimtab.store.Decisions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrimtabCliIT {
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

    private CommandResult run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--server", api.url, "--token-file", api.tokenFile.toString()));
        return cli(all.toArray(String[]::new));
    }

    private static CommandResult cli(String... arguments) {
        return CommandResult.of(arguments);
    }

    @Test
    void status_starts_with_a_summary_and_lists_every_target() {
        CommandResult result = run("status");
        assertThat(result.exit()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines().findFirst())
                .hasValueSatisfying(first -> assertThat(first)
                        .startsWith("DEGRADED  No user of www.steer.example.com gets errors: west has failed since"));
        assertThat(result.out().lines()).allMatch(line -> line.length() <= 80);
        assertThat(result.out()).containsPattern("west +UNHEALTHY +out +50% +0% +0% +status");
        assertThat(run("status", "--no-headers").out()).doesNotContain("STANDING");
    }

    @Test
    void status_reports_first_that_no_quorum_is_possible() {
        api.view.set(Optional.of(Rounds.quorumImpossible()));
        assertThat(sentence("status"))
                .startsWith(
                        "ALARM  Too few networks report on www.steer.example.com: 1 network is configured and 2 must report."
                                + " DNS keeps its last answers, and no failover happens. What helps: add vantages in 1 more network,");
    }

    @Test
    void status_reports_first_that_agents_may_not_probe_the_edges() {
        api.view.set(Optional.of(Rounds.unprobed()));

        assertThat(sentence("status"))
                .startsWith(
                        "ALARM  No agent can probe east of www.steer.example.com and 1 more: 10.1.2.3 is not a public"
                                + " address; allow its network. Trimtab would miss its failure.");
        CommandResult checked = run("status", "--check");
        assertThat(checked.exit()).isEqualTo(11);
        assertThat(checked.err())
                .isEqualTo("check failed: No target of any name is known to work: 10.1.2.3 is not a public address;"
                        + " allow its network.\n");
    }

    @Test
    void validate_uses_a_given_controller_to_check_for_working_writes() throws Exception {
        String provider =
                "{ name: here, type: embedded, zone: steer.example.com, ns: [ns1.example.com, ns2.example.com] }";
        String azure = "{ name: %s, type: azure-dns, zone: steer.example.com, resourceGroup: steering,"
                + " subscriptionId: 00000000-0000-0000-0000-000000000000 }";
        Path small = Path.of("").toAbsolutePath().getParent().resolve("docs/examples/small.yaml");
        Path file = directory.resolve("azure.yaml");
        Files.writeString(file, Files.readString(small).replace(provider, azure.formatted("embedded")));
        assertThat(cli("validate", file.toString()).err()).contains("warning: providers.embedded");

        assertThat(run("validate", file.toString()).err()).isEmpty();

        Files.writeString(file, Files.readString(small).replace(provider, azure.formatted("new")));
        assertThat(run("validate", file.toString()).err()).contains("warning: providers.new");
        CommandResult silent = cli("validate", file.toString(), "--server", "http://127.0.0.1:" + FreePort.any());
        assertThat(silent.exit()).isZero();
        assertThat(silent.err())
                .contains("not checked whether writes at new are known to work")
                .doesNotContain("warning");
    }

    @Test
    void check_fails_after_a_rejected_configuration_or_when_writes_fail() {
        assertThat(run("status", "--check").exit()).as("one CDN is drained").isZero();
        api.view.set(Optional.of(Rounds.follower()));
        assertThat(run("status", "--check").exit())
                .as("another controller is the leader")
                .isZero();

        api.view.set(Optional.of(Rounds.withFailingWrites(Rounds.allHealthy())));
        assertThat(run("status", "--check").exit()).isEqualTo(11);
        assertThat(run("status").exit()).isZero();

        api.view.set(Optional.of(Rounds.allHealthy()));
        api.metrics.accept(Event.of(Event.Type.CONFIG_REJECTED, Rounds.NOW, "configuration rejected: line 3"));
        CommandResult rejected = run("status", "--check", "-o", "json");
        assertThat(rejected.exit()).isEqualTo(11);
        assertThat(rejected.err()).contains("The newest configuration was rejected; the previous one stays in force.");
    }

    @Test
    void selftest_needs_an_answer_of_the_dns_server() throws Exception {
        api.view.set(Optional.of(Rounds.allHealthy()));
        assertThat(run("selftest").exit()).as("without a DNS server").isZero();
        CommandResult silent = run("selftest", "--wait", "1s", "--dns", "127.0.0.1:" + FreePort.any());
        assertThat(silent.exit()).isEqualTo(1);
        assertThat(silent.err()).contains("failed: steer.example.com. SOA at ");
        assertThat(run("selftest", "--wait", "soon").exit()).isEqualTo(2);
    }

    /** East is healthy, and the health of west is unknown. */
    private static RoundView westIsUnknown() {
        RoundView round = Rounds.allHealthy();
        NameView name = round.names().get(Rounds.WWW);
        SortedMap<CdnId, Verdict> verdicts = new TreeMap<>(name.verdicts().get(RegionId.DEFAULT));
        verdicts.put(
                Rounds.WEST,
                Rounds.unprobed()
                        .names()
                        .get(Rounds.WWW)
                        .verdicts()
                        .get(RegionId.DEFAULT)
                        .get(Rounds.WEST));
        return round.with(new TreeMap<>(Map.of(
                Rounds.WWW, NameViews.with(name, new TreeMap<>(Map.of(RegionId.DEFAULT, verdicts))))));
    }

    @Test
    void status_has_a_table_of_all_names_unless_the_installation_is_large() {
        api.view.set(Optional.of(ManyNames.like(Rounds.allHealthy(), 1_001)));
        assertThat(run("status").out()).contains("n999.steer.example.com.");

        api.view.set(Optional.of(ManyNames.like(Rounds.allHealthy(), 20_001)));
        assertThat(run("status").out())
                .contains("20001 names are too many for a table")
                .doesNotContain("STANDING");
        assertThat(run("selftest", "--wait", "1s").err()).contains("covers the first 100 of 20001 names");
    }

    @Test
    void selftest_passes_with_a_target_that_stays_unknown_and_names_it() {
        api.view.set(Optional.of(westIsUnknown()));

        CommandResult result = run("selftest", "--wait", "1s");

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.err())
                .contains("warning: the health of west of www.steer.example.com is unknown")
                .doesNotContain("the health of the targets is known");
    }

    @Test
    void selftest_waits_for_the_first_probes_of_all_targets() throws Exception {
        api.view.set(Optional.of(westIsUnknown()));
        FutureTask<CommandResult> test = new FutureTask<>(() -> run("selftest"));
        startUntilItPauses(test);

        api.view.set(Optional.of(Rounds.allHealthy()));

        assertThat(test.get().err())
                .contains("the health of the targets is known")
                .doesNotContain("warning");
    }

    @Test
    void selftest_reports_an_error_while_it_waits_for_probes_and_goes_on() throws Exception {
        api.view.set(Optional.of(westIsUnknown()));
        StringWriter err = new StringWriter();
        String[] command = {"selftest", "--server", api.url, "--token-file", api.tokenFile.toString()};
        FutureTask<Integer> test = new FutureTask<>(() ->
                TrimtabCli.run(Optional.empty(), new PrintWriter(new StringWriter()), new PrintWriter(err), command));
        startUntilItPauses(test);

        api.view.set(Optional.empty());
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> err.toString().contains("while waiting: "));
        api.view.set(Optional.of(Rounds.allHealthy()));

        assertThat(test.get()).as(err.toString()).isZero();
        assertThat(err.toString()).containsOnlyOnce("while waiting: ").contains("the health of the targets is known");
    }

    @Test
    void a_wait_ends_with_the_last_answer_or_error_and_at_once_when_waiting_cannot_help() throws Exception {
        api.view.set(Optional.of(Rounds.unprobed()));
        CommandResult obstacle = run("selftest", "--wait", "1s");
        assertThat(obstacle.exit()).isEqualTo(11);
        assertThat(obstacle.err()).startsWith("failed after 1s: ");

        String dead = "http://127.0.0.1:" + FreePort.any();
        CommandResult error =
                cli("selftest", "--wait", "1s", "--server", dead, "--token-file", api.tokenFile.toString());
        assertThat(error.exit()).isEqualTo(7);
        assertThat(error.err()).containsSubsequence("while waiting: no controller", "trimtab: no controller");

        Path wrong = Files.writeString(directory.resolve("wrong"), "not-the-token");
        CommandResult refused = cli("selftest", "--wait", "5s", "--server", api.url, "--token-file", wrong.toString());
        assertThat(refused.exit()).isEqualTo(4);
        assertThat(refused.err()).doesNotContain("while waiting");
    }

    @Test
    void an_interrupted_wait_gives_exit_code_130() throws Exception {
        api.view.set(Optional.of(Rounds.unprobed()));
        FutureTask<CommandResult> test = new FutureTask<>(() -> run("selftest"));

        startUntilItPauses(test).interrupt();

        assertThat(test.get()).isEqualTo(new CommandResult(130, "", "trimtab: interrupted\n"));
    }

    private static Thread startUntilItPauses(FutureTask<?> test) {
        Thread running = Thread.ofPlatform().start(test);
        Awaitility.await("the pause before the second request")
                .atMost(Duration.ofSeconds(30))
                .until(() -> test.isDone()
                        || Stream.of(running.getStackTrace())
                                .anyMatch(frame -> frame.getMethodName().equals("pause")));
        return running;
    }

    @Test
    void trial_report_lists_suppressed_moves_or_reports_missing_history() {
        assertThat(run("trial-report", "--since", "soon").exit()).isEqualTo(2);
        assertThat(run("trial-report", "--name", "none.example.com").exit()).isEqualTo(3);
        assertThat(run("trial-report", "--name", "www.steer.example.com").out())
                .contains("No history of a trial yet: www.steer.example.com.");

        api.decisions.add(new Decisions.Entry(
                Instant.now(),
                "c0",
                "trial.moved",
                "west fails for 3 of 3 networks",
                "{\"move\":\"escape\",\"before\":\"east 50 %, west 50 %\",\"after\":\"east 100 %\"}"));
        CommandResult result = run("trial-report", "--name", "www.steer.example.com");
        assertThat(result.exit()).isZero();
        assertThat(result.out())
                .contains("Moves that automation would have made: 1", "failover: east 50 %, west 50 % -> east 100 %");
        assertThat(run("trial-report", "--name", "www.steer.example.com", "-o", "html")
                        .out())
                .startsWith("<!DOCTYPE html>");
    }

    @Test
    void status_reports_first_which_users_a_freeze_keeps_on_a_failing_cdn() {
        api.view.set(Optional.of(Rounds.frozen()));
        String status = sentence("status");

        assertThat(status)
                .startsWith(
                        "ALARM  50% of the users of www.steer.example.com get errors: west has failed since 09:59:50"
                                + " UTC (status), and an operator has stopped all changes. Would move to east 100%. Held by freeze f1 of anna (release)."
                                + " What helps: trimtab unfreeze f1");
        assertThat(status).doesNotContain("as planned", "as configured", "→");
        assertThat(run("status").out()).containsPattern("\n +Runbook: http://\\S+:\\d+/runbooks/failover-blocked\n");
        assertThat(sentence("explain", "www.steer.example.com")).startsWith("50% of the users of www");
    }

    @Test
    void explain_and_health_show_the_requests_that_each_cdn_gets() {
        api.view.set(Optional.of(Rounds.withSignals(
                Rounds.allHealthy(), Map.of("east-requests", 900.0, "west-requests", 300.0), Reading.NO_DATA)));

        assertThat(sentence("explain", "www.steer.example.com"))
                .contains("east: 75% of the requests to all edges, request rate 900/s, error ratio unknown");
        assertThat(run("health", "www.steer.example.com").out())
                .containsPattern("west +signals .* 25% of the requests");
    }

    @Test
    void status_is_degraded_while_shares_differ_from_the_configuration() {
        api.view.set(Optional.of(Rounds.returning()));

        assertThat(sentence("status"))
                .startsWith("DEGRADED  DNS for www.steer.example.com answers east 95%, west 5% where east 50%, west 50%"
                        + " is configured: west returns, step 5% of 50%");

        api.view.set(Optional.of(Rounds.allHealthy()));
        assertThat(run("status").out()).startsWith("OK  1 name as configured");
    }

    @Test
    void status_lists_targets_that_are_not_ready_to_take_users() {
        api.view.set(Optional.of(Rounds.allHealthy()));
        assertThat(run("status").out()).doesNotContain("Not ready");

        TargetId east = new TargetId(SteeredName.of("www.steer.example.com"), new CdnId("east"));
        api.samples.set(Map.of(
                east,
                List.of(new TargetSample(
                        new VantageId("fra"),
                        east,
                        new HostName("www.example.com"),
                        Rounds.NOW,
                        Optional.empty(),
                        Optional.of(Rounds.NOW.plus(Duration.ofDays(12))),
                        "text/html",
                        "Shop"))));

        assertThat(sentence("status"))
                .contains("Not ready to take users:")
                .contains("east's certificate for www.example.com ends in 12 days, on 2026-12-06"
                        + " (www.steer.example.com.)");
    }

    @Test
    void status_says_once_that_a_target_fails() throws Exception {
        assertThat(new ObjectMapper()
                        .readTree(run("status", "-o", "json").out())
                        .path("notReady")
                        .path(0)
                        .path("sentence")
                        .asText())
                .startsWith("west fails for www.steer.example.com (status)");
        assertThat(run("status").out()).contains("west").doesNotContain("Not ready");
    }

    @Test
    void json_and_yaml_output_is_the_api_response() throws Exception {
        assertThat(new ObjectMapper()
                        .readTree(run("status", "-o", "json").out())
                        .path("level")
                        .asText())
                .isEqualTo("degraded");
        assertThat(new ObjectMapper(new YAMLFactory())
                        .readTree(run("status", "-o", "yaml").out())
                        .path("level")
                        .asText())
                .isEqualTo("degraded");
    }

    @Test
    void health_shows_votes_and_gives_exit_code_9_without_data() {
        CommandResult result = run("health", "www.steer.example.com");
        assertThat(result.exit()).isZero();
        assertThat(result.out())
                .startsWith("No user of www.steer.example.com gets errors: west has failed")
                .containsPattern("west +fra +AS64501 +v4 +UNHEALTHY +status");
        api.view.set(Optional.of(Rounds.quorumImpossible()));
        assertThat(run("health", "www.steer.example.com").exit()).isEqualTo(9);
    }

    @Test
    void health_shows_whether_each_target_could_take_users_now() {
        TargetId west = new TargetId(new SteeredName("www.steer.example.com."), new CdnId("west"));
        api.samples.set(Map.of(
                west,
                List.of(new TargetSample(
                        new VantageId("fra"),
                        west,
                        new HostName("www.example.com"),
                        api.view.get().orElseThrow().at(),
                        Optional.empty(),
                        Optional.of(api.view.get().orElseThrow().at().plus(Duration.ofDays(12))),
                        "text/html",
                        "Shop"))));

        CommandResult result = run("health", "www.steer.example.com", "--readiness");

        assertThat(result.exit()).isZero();
        assertThat(result.out())
                .containsPattern("east +yes +unknown +unknown")
                .containsPattern(
                        "west +yes +www.example.com 12 days +unknown +not declared +west fails for www.steer.example.com .status.. DNS sends no user there, even in a failover; west's certificate for www.example.com ends in 12 days");
    }

    @Test
    void completion_suggests_commands_options_and_names_from_the_controller() {
        String[] server = {"--server", api.url, "--token-file", api.tokenFile.toString()};

        assertThat(completed("dr")).containsExactly("drain", "drill");
        assertThat(completed("status", "--c")).containsExactly("--ca-file", "--check");
        assertThat(completed("status", "-o", "")).containsExactly("json", "table", "yaml");
        assertThat(completed("explain", server[0], server[1], server[2], server[3], ""))
                .containsExactly("www.steer.example.com");
        assertThat(completed("drain", server[0], server[1], server[2], server[3], "w"))
                .containsExactly("west");
        run("drain", "west", "--name", "www.steer.example.com", "--ttl", "2h", "--reason", "maintenance");
        assertThat(completed("undrain", server[0], server[1], server[2], server[3], ""))
                .containsExactly(api.interventions.all().get(0).id(), "west");
    }

    @Test
    void completion_is_silent_without_a_controller() throws Exception {
        assertThat(completed("explain", "--server", "http://127.0.0.1:" + FreePort.any(), ""))
                .isEmpty();
    }

    private static List<String> completed(String... typed) {
        List<String> arguments = new ArrayList<>(List.of("complete", "--"));
        arguments.addAll(List.of(typed));
        CommandResult result = cli(arguments.toArray(String[]::new));
        assertThat(result.exit()).as(result.err()).isZero();
        return result.out().lines().toList();
    }

    @Test
    void explain_shows_state_reason_time_and_next_step() {
        assertThat(run("explain", "www.steer.example.com").out().lines())
                .allMatch(line -> line.length() <= 80)
                .contains(
                        "  What   default: east 100%",
                        "  Since  2026-11-24T09:59:50Z",
                        "  Next   west gets users in default again from 2026-11-24T10:19:55Z if it stays")
                .noneMatch(line -> line.startsWith("Rule") || line.startsWith("Provider"));
        assertThat(sentence("explain", "www.steer.example.com", "--verbose"))
                .contains("hold-down until 2026-11-24T10:19:55Z", "verification: 1 server answers as written");
    }

    @Test
    void names_lists_shares_with_filters() throws Exception {
        assertThat(run("names").out())
                .startsWith("No user of 1 name is known to get errors.\n")
                .containsPattern("west +UNHEALTHY +out +50% +0% +0% +status");
        assertThat(run("names", "--cdn", "west", "--state", "unhealthy").out()).contains("www.steer.example.com.");
        CommandResult none = run("names", "--cdn", "east", "--state", "unhealthy");
        assertThat(none.out()).isEmpty();
        assertThat(none.err().strip()).isEqualTo("no name matches");
        assertThat(new ObjectMapper()
                        .readTree(run("names", "-o", "json").out())
                        .at("/items/0/name")
                        .asText())
                .isEqualTo("www.steer.example.com.");
        assertThat(run("names", "www.steer.example.com", "--cdn", "west").exit())
                .isEqualTo(2);
    }

    @Test
    void names_shows_the_replaced_records_of_a_name() {
        SteeredName name = new SteeredName("www.steer.example.com.");
        api.replaced.put(List.of(
                new ReplacedRecords(
                        name,
                        new ProviderId("pdns"),
                        api.now.get(),
                        "anna",
                        "www.steer.example.com. 300 A 192.0.2.1 | 192.0.2.2\n"
                                + "www.steer.example.com. 60 A (disabled) 192.0.2.3"),
                new ReplacedRecords(
                        name,
                        new ProviderId("r53"),
                        api.now.get(),
                        "anna",
                        "<ResourceRecordSet><Name>www.steer.example.com.</Name><Type>AAAA</Type><TTL>60</TTL>"
                                + "<ResourceRecords><ResourceRecord><Value>2001:db8::1</Value></ResourceRecord>"
                                + "</ResourceRecords></ResourceRecordSet>")));

        CommandResult shown = run("names", "www.steer.example.com");

        assertThat(shown.exit()).as(shown.err()).isZero();
        assertThat(shown.out())
                .startsWith("No user of www.steer.example.com gets errors: west has failed")
                .containsPattern("west +UNHEALTHY +out +50% +0% +0% +status")
                .contains("Mode       auto", "Providers  embedded");
        assertThat(shown.out().lines())
                .contains(
                        "www.steer.example.com. 300 IN A 192.0.2.1",
                        "www.steer.example.com. 300 IN A 192.0.2.2",
                        "; disabled: www.steer.example.com. 60 IN A 192.0.2.3",
                        "www.steer.example.com. 60 IN AAAA 2001:db8::1",
                        "To put them back: trimtab release www.steer.example.com --restore");
    }

    @Test
    void a_drain_can_be_previewed_started_and_ended() {
        CommandResult tried = run("drain", "west", "--ttl", "2h", "--reason", "maintenance", "--dry-run");
        assertThat(tried.exit()).as(tried.err()).isZero();
        assertThat(tried.out()).contains("east 100%");
        assertThat(api.interventions.all()).isEmpty();
        CommandResult made =
                run("drain", "west", "--name", "www.steer.example.com", "--ttl", "2h", "--reason", "maintenance");
        assertThat(made.exit()).as(made.err()).isZero();
        String id = api.interventions.all().get(0).id();
        assertThat(made.out()).startsWith(id + "  active");
        api.now.set(api.now.get().plusSeconds(5));
        assertThat(run("undrain", id, "--dry-run").out()).contains("RULING", "www.steer.example.com.");
        assertThat(run("undrain", id).exit()).isZero();
        assertThat(run("undrain", id).exit()).isEqualTo(5);
        assertThat(run("undrain", "none").exit()).isEqualTo(3);
    }

    @Test
    void a_refusal_by_a_safety_rule_gives_exit_code_6_and_the_rule() {
        CommandResult refused = run("drain", "east", "--ttl", "2h", "--reason", "x");
        assertThat(refused.exit()).isEqualTo(6);
        assertThat(refused.err()).contains("one-edge-live");
        assertThat(refused.out()).isEmpty();
        assertThat(run("drain", "east", "--ttl", "2h", "--reason", "x", "--dry-run")
                        .exit())
                .isEqualTo(6);
        assertThat(run("drain", "east", "--ttl", "2h", "--reason", "x", "--override-rule", "one-edge-live")
                        .exit())
                .isZero();
    }

    @Test
    void exit_codes_distinguish_errors() throws Exception {
        assertThat(cli("drain", "west").exit()).isEqualTo(2);
        assertThat(cli().exit()).isEqualTo(2);
        assertThat(run("drain", "west", "--ttl", "9d", "--reason", "x").exit()).isEqualTo(2);
        assertThat(run("explain", "nothing.example").exit()).isEqualTo(3);
        assertThat(run("explain", "ｗｗｗ.steer.example.com").exit()).isZero();
        Path wrong = Files.writeString(directory.resolve("wrong"), "not-the-token-at-all");
        assertThat(cli("status", "--server", api.url, "--token-file", wrong.toString())
                        .exit())
                .isEqualTo(4);
        CommandResult absent = cli(
                "status",
                "--server",
                api.url,
                "--token-file",
                directory.resolve("absent").toString());
        assertThat(absent.exit()).isEqualTo(4);
        assertThat(absent.err()).contains("does not exist");
        assertThat(run("retire", "old.steer.example.com", "--confirm", "old.steer.example.com", "--record", "CNAME")
                        .err())
                .contains("list exactly old.steer.example.com. CNAME");
    }

    @Test
    void all_servers_are_tried_and_listed_when_none_answers() throws Exception {
        String dead = "http://127.0.0.1:" + FreePort.any();
        String token = api.tokenFile.toString();
        assertThat(cli("status", "--server", dead + "," + api.url, "--token-file", token)
                        .exit())
                .isZero();
        CommandResult none = cli("status", "--server", dead, "--token-file", token);
        assertThat(none.exit()).isEqualTo(7);
        assertThat(none.err()).contains(dead);
    }

    @Test
    void a_starting_controller_is_skipped_if_another_one_is_ready() throws Exception {
        try (RunningApi starting = new RunningApi(Files.createDirectory(directory.resolve("starting")))) {
            starting.view.set(Optional.empty());
            String token = api.tokenFile.toString();
            assertThat(cli("status", "--server", starting.url + "," + api.url, "--token-file", token)
                            .exit())
                    .isZero();
            CommandResult alone = cli("status", "--server", starting.url, "--token-file", token);
            assertThat(alone.exit()).isEqualTo(1);
            assertThat(alone.err()).contains("the first round has not finished");
        }
    }

    /** The output as one line, whatever the width of the terminal. */
    private String sentence(String... arguments) {
        return run(arguments).out().replaceAll("\\s*\\n *", " ").replaceAll("(\\S) {2,}also: ", "$1 also: ");
    }

    @Test
    void events_since_an_id_are_not_limited() {
        for (int i = 1; i <= 1_100; i++) {
            api.journal.accept(Event.of(Event.Type.BLIND, Rounds.NOW, "number " + i + "."));
        }
        assertThat(run("events", "--since", "1000.1", "--no-headers").out().lines())
                .hasSize(1_099)
                .last()
                .asString()
                .endsWith("number 1100.");
    }

    @Test
    void status_says_what_would_happen_if_a_cdn_failed() {
        api.view.set(Optional.of(Rounds.allHealthy()));

        assertThat(run("status", "--what-if").out())
                .contains("If east failed now, its users of 1 name would go to west", "Practised  never");
        assertThat(run("status", "--what-if", "--check").err()).contains("use either");
    }

    @Test
    void the_timeline_lists_the_newest_first_and_says_how_to_go_on() {
        api.journal.accept(Event.of(Event.Type.BLIND, Rounds.NOW.minusSeconds(1), "first"));
        api.journal.accept(Event.of(Event.Type.QUORUM_LOST, Rounds.NOW, Rounds.WWW, "second"));

        assertThat(run("timeline").out()).containsSubsequence("other", "www.steer.example.com: second", "first");
        String next = run("timeline", "--limit", "1").err().strip().replaceFirst(".*--before ", "");
        assertThat(run("timeline", "--before", next).out()).contains("first").doesNotContain("second");
        assertThat(run("timeline", "--kind", "write").err()).contains("no item matches");
    }

    @Test
    void events_are_listed_filtered_and_followed() {
        api.journal.accept(Event.of(Event.Type.BLIND, Rounds.NOW, "first"));
        api.journal.accept(Event.of(Event.Type.QUORUM_LOST, Rounds.NOW, "second"));
        assertThat(run("events").out()).contains("first").contains("second");
        assertThat(run("events", "--type", "quorum.*").out()).contains("second").doesNotContain("first");
        assertThat(run("events", "--since", "1000.1").out()).contains("second").doesNotContain("first");
        assertThat(run("events").out())
                .containsPattern("^TIME .UTC. +SEVERITY +TYPE +EVENT\\n11-24 10:00:00 +alarm +blind +first");
        assertThat(run("events", "--verbose").out())
                .containsPattern("ID +TIME .UTC. +SEVERITY +TYPE +EVENT\\n1000.1 +11-24 10:00:00 +alarm +blind +first");
        assertThat(run("events", "--since", "2026-11-24T10:00:00Z", "--no-headers")
                        .out()
                        .lines())
                .hasSize(2);
        assertThat(run("events", "--until", "2026-11-24T10:00:00Z", "--no-headers")
                        .out())
                .isEmpty();
        assertThat(run("events", "--name", "www.steer.example.com", "--cdn", "west", "--no-headers")
                        .out())
                .isEmpty();
        assertThat(run("events", "--since", "yesterday").exit()).isEqualTo(2);
        api.journal.accept(Event.of(Event.Type.HEALTH_CHANGED, Rounds.NOW, "a detail"));
        assertThat(run("events")).satisfies(brief -> {
            assertThat(brief.out()).doesNotContain("a detail");
            assertThat(brief.err()).isEqualTo("1 detail is not shown; add --verbose\n");
        });
        for (String[] all : new String[][] {{"--verbose"}, {"--type", "health.changed"}, {"-o", "json"}}) {
            assertThat(run(Stream.concat(Stream.of("events"), Stream.of(all)).toArray(String[]::new))
                            .out())
                    .contains("a detail");
        }
        StringWriter out = new StringWriter();
        Thread follower = Thread.ofVirtual()
                .start(() -> TrimtabCli.run(
                        Optional.empty(),
                        new PrintWriter(out, true),
                        new PrintWriter(new StringWriter(), true),
                        "events",
                        "--follow",
                        "--server",
                        api.url,
                        "--token-file",
                        api.tokenFile.toString()));
        Awaitility.await().until(() -> out.toString().contains("second"));
        api.journal.accept(Event.of(Event.Type.QUORUM_RESTORED, Rounds.NOW, "third"));
        Awaitility.await().until(() -> out.toString().contains("third"));
        follower.interrupt();
        Awaitility.await().until(() -> !follower.isAlive());
    }

    @Test
    void help_prints_the_table_of_exit_codes() {
        assertThat(cli("help", "exit-codes").out()).contains("  7  no server answered");
        assertThat(cli("version").out()).startsWith("trimtab ");
    }

    @Test
    void config_accept_shows_removed_names_and_activates_the_file() {
        assertThat(run("config", "accept").exit()).isEqualTo(3);
        String digest = "ab".repeat(32);
        api.edit.set(Optional.of(
                new ConfigEdits.Waiting(digest, Rounds.NOW, List.of("api.example.com", "www.example.com"))));

        assertThat(run("config", "accept", "--dry-run").out())
                .contains(digest, "  api.example.com", "  www.example.com");
        assertThat(run("config", "accept", "cd".repeat(32)).exit()).isEqualTo(5);
        assertThat(api.done).isEmpty();
        assertThat(run("config", "accept").exit()).isZero();
        assertThat(api.done).containsExactly("accept " + digest);
    }
}

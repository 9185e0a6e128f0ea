package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import dev.trimtab.agent.link.DirectLink;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.SignedMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The direct link with a real cluster member, and how forged data in the cluster is handled. */
@SuppressWarnings("NullAway.Init") // set before each test
@Isolated // reads the log, to which tests beside it would also write
final class DirectLinkIT extends ClusterLinkContract<DirectLink> {
    private static final VantageId FRA = LinkedCluster.FRA;
    private static final VantageId NYC = LinkedCluster.NYC;

    @BeforeEach
    void start() throws IOException {
        cluster = new LinkedCluster();
        // Agents must be able to start before the controller.
        link = DirectLink.connect(settings(FRA, cluster.fra));
        otherLink = DirectLink.connect(settings(NYC, cluster.nyc));
        cluster.start();
    }

    @AfterEach
    void stop() {
        link.close();
        otherLink.close();
        cluster.close();
    }

    @Test
    void the_client_reconnects_after_the_member_was_unavailable() throws Exception {
        Assignment assignment = assigned();
        cluster.close();
        assertThat(link.report(LinkedCluster.report(assignment, 1, 1))).isFalse();
        cluster.start();
        await().atMost(PATIENCE).until(() -> link.report(LinkedCluster.report(assignment, 1, 2)));
        awaitArrived(LinkedCluster.report(assignment, 1, 2));
    }

    @Test
    void forged_and_replayed_reports_are_refused_and_reported_once() throws Exception {
        Assignment assignment = assigned();
        assertThat(link.report(LinkedCluster.report(assignment, 5, 5))).isTrue();
        awaitArrived(LinkedCluster.report(assignment, 5, 5));
        assertThat(cluster.changed).isNotEmpty();

        cluster.put("fra", sealed(cluster.nyc, "fra", LinkedCluster.report(assignment, 9, 9), assignment));
        awaitRefused(Refusal.ENVELOPE, 1);
        cluster.put("fra", sealed(cluster.fra, "fra", LinkedCluster.report(assignment, 5, 4), assignment));
        awaitRefused(Refusal.REPLAYED, 1);
        cluster.put(
                "fra",
                sealed(
                        cluster.fra,
                        "fra",
                        new Report(NYC, 9, 9, assignment.digest(), List.of(), Report.Control.UNKNOWN),
                        assignment));
        awaitRefused(Refusal.OTHER_VANTAGE, 1);
        cluster.put("foreignClient", sealed(cluster.fra, "fra", LinkedCluster.report(assignment, 9, 9), assignment));
        awaitRefused(Refusal.UNKNOWN_VANTAGE, 1);
        cluster.put("fra", new byte[] {1, 2, 3});
        awaitRefused(Refusal.ENVELOPE, 2);

        assertThat(cluster.feed().newest()).containsOnlyKeys(FRA);
        awaitArrived(LinkedCluster.report(assignment, 5, 5));
        assertThat(cluster.refused)
                .containsExactly(
                        "fra: wrong signature",
                        "unknown vantages: the vantage is not in the configuration, or has no publicKey there and has not"
                                + " joined with a token");
    }

    @Test
    void only_failures_up_to_the_configured_limit_wake_the_loop() throws Exception {
        Assignment assignment = assigned();
        Check check = assignment.checks().getFirst();
        CheckTally tally = CheckTally.EMPTY;
        List<Integer> rounds = new ArrayList<>();
        for (int failed = 1; failed <= 4; failed++) {
            tally = tally.next(new ProbeResult(
                    check.id(),
                    ProbeResult.Turn.INTERVAL,
                    new Outcome.Fail(FailureClass.STATUS),
                    PhaseDurations.NONE,
                    "status 500"));
            Report report = new Report(
                    FRA,
                    5,
                    failed,
                    assignment.digest(),
                    List.of(new Observation(check.id(), tally, Duration.ZERO)),
                    Report.Control.UNKNOWN);
            assertThat(link.report(report)).isTrue();
            awaitArrived(report);
            rounds.add(cluster.changed.size());
        }
        assertThat(check.detect().fall()).isEqualTo(2);
        assertThat(rounds).containsExactly(1, 2, 2, 2);
    }

    @Test
    void reports_with_old_or_future_signing_times_are_refused_after_a_restart() throws Exception {
        Assignment assignment = assigned();
        Instant now = Instant.now();
        Report old = LinkedCluster.report(assignment, now.minusSeconds(7200).toEpochMilli(), 9);
        Report ahead = LinkedCluster.report(assignment, now.plusSeconds(3600).toEpochMilli(), 1);

        cluster.put("fra", LinkedCluster.sealed(cluster.fra, "fra", now.minusSeconds(3600), old, assignment));
        awaitRefused(Refusal.CLOCK, 1);
        cluster.put("fra", LinkedCluster.sealed(cluster.fra, "fra", now.plusSeconds(3600), ahead, assignment));
        awaitRefused(Refusal.CLOCK, 2);
        cluster.put("fra", LinkedCluster.sealed(cluster.fra, "fra", Instant.now(), ahead, assignment));
        awaitRefused(Refusal.CLOCK, 3);

        assertThat(cluster.feed().newest()).isEmpty();
        assertThat(cluster.refused)
                .singleElement()
                .asString()
                .contains("3600 s behind the controller")
                .contains("NTP");
        assertThat(link.report(LinkedCluster.report(assignment, 5, 5))).isTrue();
        awaitArrived(LinkedCluster.report(assignment, 5, 5));
    }

    @Test
    void an_assignment_without_the_controllers_signature_changes_nothing() throws Exception {
        BlockingQueue<Assignment> assignments = new LinkedBlockingQueue<>();
        link.onAssignment(assignments::add);
        Assignment first = assignments.poll(60, TimeUnit.SECONDS);
        assertThat(first).isNotNull();
        byte[] forged = SignedMessage.seal(
                cluster.nyc.getPrivate(), SignedMessage.Kind.ASSIGNMENT, "controller", Instant.now(), new byte[] {1});
        cluster.member().assignments().set("fra", forged);
        // The valid assignment follows the forged one on the same path. When a later listener has received it, both
        // were checked.
        cluster.publisher().take(cluster.spec);
        assertThat(assigned()).isEqualTo(first);
        assertThat(assignments).isEmpty();
    }

    @Test
    void vantages_learn_which_targets_are_new_when_the_store_has_been_read() throws Exception {
        BlockingQueue<Assignment> assignments = new LinkedBlockingQueue<>();
        link.onAssignment(assignments::add);
        Assignment first = assignments.poll(60, TimeUnit.SECONDS);
        assertThat(first.checks()).isNotEmpty().noneMatch(Check::isOfNewTarget);

        cluster.newTargets.add(first.checks().getFirst().id().target());
        cluster.publisher().watchVersions();

        assertThat(assignments.poll(60, TimeUnit.SECONDS).checks()).isNotEmpty().allMatch(Check::isOfNewTarget);
    }

    @Test
    void a_port_in_use_is_reported_in_one_sentence() {
        assertThatThrownBy(() -> ClusterMember.start(MemberSettings.of(cluster.address, List.of(), "test")))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("cannot listen for the cluster on ")
                .hasMessageContaining(Integer.toString(cluster.address.getPort()));
    }

    @Test
    void foreign_data_causes_no_stack_traces_in_an_agents_log() throws Exception {
        assigned();
        BlockingQueue<ProbeRequest> requests = new LinkedBlockingQueue<>();
        link.onProbeRequest(requests::add);
        ClientConfig config = new ClientConfig().setClusterName("test");
        config.getNetworkConfig().addAddress("127.0.0.1:" + cluster.address.getPort());
        config.setProperty("hazelcast.logging.type", "slf4j");
        HazelcastInstance foreignClient = HazelcastClient.newHazelcastClient(config);
        PrintStream out = System.out;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setOut(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            for (int i = 0; i < 20; i++) {
                foreignClient.getTopic(ClusterMember.SUSPICIONS).publish(URI.create("urn:x:" + i));
                foreignClient.getMap(ClusterMember.ASSIGNMENTS).set("fra", URI.create("urn:x:" + i));
                foreignClient.getMap(ClusterMember.ASSIGNMENTS).set("fra", new byte[i + 1]);
            }
            ProbeRequest request =
                    new ProbeRequest(new TargetId(SteeredName.of("www.steer.example.com"), new CdnId("a")));
            cluster.ask(request);
            assertThat(requests.poll(60, TimeUnit.SECONDS)).isEqualTo(request);
            await().atMost(PATIENCE)
                    .until(() -> log.toString(StandardCharsets.UTF_8).contains("assignment refused"));
        } finally {
            System.setOut(out);
            foreignClient.shutdown();
        }
        String output = log.toString(StandardCharsets.UTF_8);
        assertThat(output.lines().filter(line -> line.startsWith("\tat ")).count())
                .as(output)
                .isLessThan(20);
        assertThat(output.lines()
                        .filter(line -> line.contains("assignment refused"))
                        .count())
                .as(output)
                .isLessThanOrEqualTo(2);
    }

    private Assignment assigned() throws InterruptedException {
        BlockingQueue<Assignment> assignments = new LinkedBlockingQueue<>();
        link.onAssignment(assignments::add);
        return Optional.ofNullable(assignments.poll(60, TimeUnit.SECONDS)).orElseThrow();
    }

    private static byte[] sealed(KeyPair keys, String signer, Report report, Assignment assignment) {
        return LinkedCluster.sealed(keys, signer, Instant.now(), report, assignment);
    }

    private void awaitRefused(Refusal refusal, long times) {
        await().atMost(PATIENCE).until(() -> cluster.count(refusal) == times);
    }

    private DirectLink.Settings settings(VantageId vantage, KeyPair keys) {
        return new DirectLink.Settings(
                vantage, List.of(cluster.address), "test", keys.getPrivate(), cluster.controller.getPublic());
    }
}

package dev.trimtab.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.agent.probe.Checks;
import dev.trimtab.agent.probe.Prober;
import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.agent.probe.UserLookup;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.link.message.AgentLink;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.Suspicion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentTest {
    private static final VantageId FRA = new VantageId("fra");

    private final MemoryLink link = new MemoryLink();
    private volatile Outcome seen = new Outcome.Pass();

    @Test
    void reports_contain_all_results_and_have_increasing_numbers() {
        try (Agent agent = agent(link, new FixedProber())) {
            agent.start();
            link.assign(assignment("one", Checks.http(80)));
            await().atMost(Duration.ofSeconds(30)).until(() -> link.last() instanceof Outcome.Pass);
            seen = new Outcome.Fail(FailureClass.STATUS);
            await().atMost(Duration.ofSeconds(30)).until(() -> link.last() instanceof Outcome.Fail);
            await().atMost(Duration.ofSeconds(30)).until(() -> !link.suspicions.isEmpty());
            assertThat(link.suspicions)
                    .containsOnly(new Suspicion(FRA, Checks.id("a").target()));
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> link.reports
                                    .getLast()
                                    .observations()
                                    .getFirst()
                                    .tally()
                                    .failedProbes()
                            >= 2);
            List<Report> reports = List.copyOf(link.reports);
            for (int i = 1; i < reports.size(); i++) {
                assertThat(reports.get(i).newerThan(reports.get(i - 1))).isTrue();
            }
        }
    }

    @Test
    @Tag("services")
    void many_changes_cause_at_most_eleven_reports_a_second() {
        Check one = Checks.http(80);
        Check[] many = IntStream.range(0, 1000)
                .mapToObj(i -> new Check(
                        Checks.id("c" + i), one.answer(), one.probeAt(), one.request(), one.assertions(), one.detect()))
                .toArray(Check[]::new);
        try (Agent agent = agent(link, new AlternatingProber())) {
            agent.start();
            link.assign(assignment("many", many));
            await().atMost(Duration.ofSeconds(30)).until(() -> !link.reports.isEmpty());
            int before = link.reports.size();
            long began = System.nanoTime();
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> link.reports.size() >= before + 100);

            // A slow machine sends fewer reports. Only too many reports at once can make this test fail.
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofSeconds(8));
        }
    }

    @Test
    void the_failure_that_makes_a_target_unhealthy_is_reported_at_once_and_later_ones_are_not() {
        CurrentView view = new CurrentView(FRA, 1);
        Check check = Checks.http(80);
        view.assign(assignment("one", check));
        ProbeResult fail = new ProbeResult(
                check.id(), ProbeResult.Turn.INTERVAL, new Outcome.Fail(FailureClass.STATUS), PhaseDurations.NONE, "");
        assertThat(IntStream.range(0, 4)
                        .mapToObj(any -> view.add(check, fail, Instant.EPOCH)
                                .orElseThrow()
                                .novelty()))
                .containsExactly(
                        CurrentView.Novelty.FIRST_FAILURE,
                        CurrentView.Novelty.FALL_REACHED,
                        CurrentView.Novelty.NOTHING,
                        CurrentView.Novelty.NOTHING);
    }

    @Test
    void a_probe_that_hangs_sends_one_suspicion_before_its_timeout() {
        HangingProber hanging = new HangingProber();
        try (Agent agent = agent(link, hanging)) {
            agent.start();
            link.assign(assignment("one", Checks.http(80)));
            await().atMost(Duration.ofSeconds(30)).until(() -> link.last() instanceof Outcome.Pass);
            hanging.hangs = true;
            await().atMost(Duration.ofSeconds(30)).until(() -> hanging.waiting.size() == 2);
            await().atMost(Duration.ofSeconds(30)).until(() -> !link.suspicions.isEmpty());
            assertThat(link.last()).as("nothing has failed yet").isInstanceOf(Outcome.Pass.class);

            hanging.waiting.forEach(result -> result.ended().complete(Checks.withEvidence(result.timedOut())));
            await().atMost(Duration.ofSeconds(30)).until(() -> link.failedProbes() >= 2);
            assertThat(link.suspicions).hasSize(1);
        }
    }

    @Test
    void probes_start_while_the_first_one_hangs() {
        HangingProber hanging = new HangingProber();
        hanging.hangs = true;
        try (Agent agent = agent(link, hanging)) {
            agent.start();
            link.assign(assignment("one", Checks.http(80)));
            await().atMost(Duration.ofSeconds(30)).until(() -> hanging.waiting.size() == 2);
        }
    }

    @Test
    void evidence_is_sent_for_changes_and_for_requested_probes() {
        try (Agent agent = agent(link, new FixedProber())) {
            agent.start();
            link.assign(assignment("one", Checks.http(80)));
            await("the first probe of each check")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> link.shown.size() == 1);
            link.requests.forEach(
                    listener -> listener.accept(new ProbeRequest(Checks.id("a").target())));
            await().atMost(Duration.ofSeconds(30)).until(() -> link.shown.size() == 2);
            assertThat(link.shown.get(1).result().outcome()).isEqualTo(new Outcome.Pass());
            seen = new Outcome.Fail(FailureClass.STATUS);
            await().atMost(Duration.ofSeconds(30)).until(() -> link.shown.size() >= 4);
            assertThat(link.shown.get(2).result().outcome()).isEqualTo(new Outcome.Fail(FailureClass.STATUS));
            assertThat(link.shown.get(3).before())
                    .hasValueSatisfying(words -> assertThat(words).startsWith("status: "));
        }
    }

    @Test
    void a_failing_vendor_status_page_sends_no_suspicion() {
        try (Agent agent = agent(link, new FixedProber())) {
            agent.start();
            seen = new Outcome.Fail(FailureClass.CONTENT);
            link.assign(assignment("one", Checks.as(ProbeKind.VENDOR_STATUS, Checks.http(80))));
            await().atMost(Duration.ofSeconds(30)).until(() -> link.last() instanceof Outcome.Fail);
            await().atMost(Duration.ofSeconds(30)).until(() -> !link.shown.isEmpty());
            assertThat(link.suspicions).isEmpty();
        }
    }

    @Test
    void a_new_assignment_keeps_the_tallies_of_unchanged_checks() {
        CurrentView view = new CurrentView(FRA, 1);
        Check kept = Checks.http(80);
        Check changed = Checks.http(81);
        view.assign(assignment("one", kept));
        assertThat(view.add(kept, pass(kept), Instant.EPOCH)).isPresent();
        view.assign(assignment("two", kept));
        assertThat(view.report(Report.Control.UNKNOWN, Instant.EPOCH).observations())
                .hasSize(1);
        view.assign(assignment("three", changed));
        assertThat(view.report(Report.Control.UNKNOWN, Instant.EPOCH).observations())
                .isEmpty();
        assertThat(view.add(kept, pass(kept), Instant.EPOCH)).isEmpty();
    }

    @Test
    void all_invalid_settings_are_reported_together(@TempDir Path dir) throws Exception {
        AgentSettings.Reading reading = AgentSettings.read(Map.of(
                "TRIMTAB_CLUSTER", "nowhere", "TRIMTAB_KEY", dir + "/none", "TRIMTAB_ALLOW_RANGES", "127.0.0.0/99"));
        assertThat(reading)
                .isInstanceOfSatisfying(
                        AgentSettings.Reading.Bad.class,
                        bad -> assertThat(bad.problems())
                                .hasSize(5)
                                .anyMatch(problem -> problem.contains("TRIMTAB_VANTAGE"))
                                .anyMatch(problem -> problem.contains("nowhere")));
    }

    @Test
    void generated_keys_are_private_and_can_be_read(@TempDir Path dir) throws Exception {
        Path file = dir.resolve("agent.key");
        AgentKeys.generate(file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        AgentSettings.Reading reading = AgentSettings.read(Map.of(
                "TRIMTAB_VANTAGE",
                "fra",
                "TRIMTAB_CLUSTER",
                "127.0.0.1:5701,[::1]:5701",
                "TRIMTAB_KEY",
                file.toString(),
                "TRIMTAB_CONTROLLER_KEY",
                file + ".pub"));
        assertThat(reading).isInstanceOf(AgentSettings.Reading.Good.class);
    }

    private static ProbeResult pass(Check check) {
        return new ProbeResult(check.id(), ProbeResult.Turn.INTERVAL, new Outcome.Pass(), PhaseDurations.NONE, "");
    }

    private static Assignment assignment(String digest, Check... checks) {
        return new Assignment(digest, FRA, 0, 1, List.of(checks), List.of());
    }

    /** Returns the outcome that the test has set. */
    private final class FixedProber implements Prober {
        @Override
        public CompletableFuture<ProbeResultWithEvidence> probe(Check check, ProbeResult.Turn turn) {
            return CompletableFuture.completedFuture(
                    Checks.withEvidence(new ProbeResult(check.id(), turn, seen, PhaseDurations.NONE, "")));
        }

        @Override
        public void close() {}
    }

    /** Passes within the usual time, or does not complete until the test ends the probe. */
    private static final class HangingProber implements Prober {
        final List<Waiting> waiting = new CopyOnWriteArrayList<>();
        volatile boolean hangs;

        record Waiting(ProbeResult timedOut, CompletableFuture<ProbeResultWithEvidence> ended) {}

        @Override
        public CompletableFuture<ProbeResultWithEvidence> probe(Check check, ProbeResult.Turn turn) {
            if (hangs) {
                ProbeResult timedOut = new ProbeResult(
                        check.id(), turn, new Outcome.Fail(FailureClass.TIMEOUT), PhaseDurations.NONE, "");
                waiting.add(new Waiting(timedOut, new CompletableFuture<>()));
                return waiting.getLast().ended();
            }
            return CompletableFuture.completedFuture(Checks.withEvidence(
                    new ProbeResult(check.id(), turn, new Outcome.Pass(), new PhaseDurations(0, 1, 0, 1, 1_000), "")));
        }

        @Override
        public void close() {}
    }

    /** Returns a different outcome each time. */
    private static final class AlternatingProber implements Prober {
        private final AtomicInteger probes = new AtomicInteger();

        @Override
        public CompletableFuture<ProbeResultWithEvidence> probe(Check check, ProbeResult.Turn turn) {
            FailureClass[] classes = FailureClass.values();
            Outcome outcome = new Outcome.Fail(classes[probes.incrementAndGet() % classes.length]);
            return CompletableFuture.completedFuture(
                    Checks.withEvidence(new ProbeResult(check.id(), turn, outcome, PhaseDurations.NONE, "")));
        }

        @Override
        public void close() {}
    }

    private static Agent agent(AgentLink link, Prober prober) {
        return new Agent(FRA, link, prober, (name, type) -> new UserLookup.Result.NoAnswer(), Instant.now());
    }
}

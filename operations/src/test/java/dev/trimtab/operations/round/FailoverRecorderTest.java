package dev.trimtab.operations.round;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.control.CourseSpecs;
import dev.trimtab.core.control.World;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.LoadSignals.CdnReadings;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.operations.drill.DrillFinding;
import dev.trimtab.operations.drill.DrillFindings;
import dev.trimtab.operations.drill.DrillResults;
import dev.trimtab.operations.drill.DrillResults.Figure;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.drill.DrillRun.Stage;
import dev.trimtab.operations.drill.FailoverCourse;
import dev.trimtab.operations.fake.MemoryDrills;
import dev.trimtab.operations.port.DrillStore;
import dev.trimtab.operations.status.ActiveAlerts;
import dev.trimtab.operations.status.PublicStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the leader records of real failovers. */
@Tag("slow")
class FailoverRecorderTest {
    private final MemoryDrills drills = new MemoryDrills();
    private final List<FailoverRecorder> recorders = new ArrayList<>();
    private World world = world(drills, Runnable::run);

    private World world(DrillStore store, Executor tasks) {
        return new World()
                .running((loop, interventions, events) -> {
                    ControllerRound round = new ControllerRound(loop, interventions, store, events);
                    FailoverRecorder recorder = new FailoverRecorder(store, tasks);
                    recorders.add(recorder);
                    return now -> recorder.seen(round.run(now));
                })
                .with(Specs.edge(B).knownGaps("no WAF"))
                .run(Duration.ofSeconds(10));
    }

    private DrillRun run() {
        assertThat(drills.all()).hasSize(1);
        return drills.all().getFirst();
    }

    private Drill.RealFailover failover() {
        return (Drill.RealFailover) run().drill();
    }

    private void breakEdge() {
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));
    }

    private void repairEdge() {
        world.repair(A);
        Instant latest = world.now.plus(Duration.ofHours(2));
        do {
            assertThat(world.now).as("the run ends: %s", drills.all()).isBefore(latest);
            world.run(Duration.ofSeconds(10));
        } while (!drills.all().stream().allMatch(DrillRun::ended));
    }

    @Test
    void a_failover_is_recorded_with_its_times_and_what_it_exposed() {
        assertThat(drills.all()).isEmpty();
        List.of("ams", "fra", "iad").forEach(vantage -> world.resolved.put(vantage, A));
        Instant broken = world.now;
        breakEdge();
        List.of("ams", "fra", "iad").forEach(vantage -> world.resolved.put(vantage, B));
        world.run(Duration.ofSeconds(20));

        assertThat(run().stage()).isEqualTo(Stage.HOLDING);
        assertThat(run().running()).isFalse();
        assertThat(run().measured().detected()).isPresent();
        assertThat(run().measured().decided()).isPresent();
        assertThat(run().measured().accepted()).containsOnlyKeys(World.DNS);
        assertThat(run().measured().followed()).isPresent();
        assertThat(failover().regions()).isEmpty();
        assertThat(failover().exposures()).singleElement().satisfies(exposure -> {
            assertThat(exposure.gaps()).containsExactly("no WAF");
            assertThat(exposure.beforeBp()).isEqualTo(5_000);
            assertThat(exposure.peakBp()).isEqualTo(10_000);
            assertThat(exposure.from()).isBetween(broken, broken.plusSeconds(10));
            assertThat(exposure.until()).isEmpty();
        });
        long writes = run().revision();
        world.run(Duration.ofMinutes(10));
        assertThat(run().revision()).as("nothing is stored without news").isEqualTo(writes);

        repairEdge();

        assertThat(world.published().of(A)).isEqualTo(5_000);
        assertThat(run().verdict()).contains(DrillRun.Verdict.PASSED);
        assertThat(run().measured().restored()).isPresent();
        assertThat(failover().exposures())
                .singleElement()
                .matches(exposure -> exposure.until().isPresent());
        assertThat(world.eventTypes()).noneMatch(type -> type.name().startsWith("DRILL"));
    }

    @Test
    void a_failover_measures_who_has_moved_as_a_drill_does() {
        List.of("ams", "fra", "iad").forEach(vantage -> world.resolved.put(vantage, A));
        requests(500, 500);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        List.of("ams", "fra").forEach(vantage -> world.resolved.put(vantage, B));
        requests(200, 800);
        world.run(Duration.ofSeconds(30));
        requests(50, 950);
        world.run(Duration.ofSeconds(10));

        assertThat(DrillResults.figures(run()))
                .contains(
                        new Figure("resolvers with the old answer after two TTLs", "33.34 %"),
                        new Figure("requests at edge-a after two TTLs", "20 %"),
                        new Figure("requests that moved, by the CDNs' own counts", "45 %"));
    }

    private void requests(double atA, double atB) {
        TreeMap<CdnId, CdnReadings> readings = new TreeMap<>();
        Map.of(A, atA, B, atB)
                .forEach((cdn, rps) -> readings.put(
                        cdn,
                        new CdnReadings(
                                new Reading.Known(rps),
                                Reading.NOT_CONFIGURED,
                                Reading.NOT_CONFIGURED,
                                Reading.NOT_CONFIGURED)));
        world.signals = new LoadSignals(1, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), readings);
    }

    @Test
    void a_partial_move_from_a_cdn_that_fails_partly_is_recorded() {
        List.of("ams", "fra", "iad").forEach(vantage -> world.resolved.put(vantage, A));
        // With fall 2, a failed probe and its confirmation would be an outage for that agent.
        DetectSpec patient = new DetectSpec(Duration.ofSeconds(1), Duration.ofSeconds(1), 3, 3, Duration.ofMinutes(5));
        world.configure(new TreeMap<>(
                Map.of(WWW, Specs.from(world.view().spec()).detect(patient).build())));
        failPartly(Duration.ofMinutes(3));

        assertThat(world.published().of(A)).isBetween(1, 4_999);
        assertThat(run().reason()).contains("fails partly");
        assertThat(run().stage()).isEqualTo(Stage.HOLDING);
        assertThat(run().timeline().toString()).contains("fewer users").doesNotContain("no longer fails", "resolvers");
        assertThat(failover().exposures()).hasSize(1);
        assertThat(DrillResults.figures(run()))
                .contains(new Figure("requests that moved, by the CDNs' own counts", "not measured"));

        repairEdge();

        assertThat(world.published().of(A)).isEqualTo(5_000);
        assertThat(run().verdict()).contains(DrillRun.Verdict.PASSED);
    }

    @Test
    void a_withdrawn_recommendation_claims_neither_a_repair_nor_a_return() {
        world.configure(Automation.RECOMMEND);
        DetectSpec patient = new DetectSpec(Duration.ofSeconds(1), Duration.ofSeconds(1), 3, 3, Duration.ofMinutes(5));
        world.configure(new TreeMap<>(Map.of(
                WWW,
                Specs.from(world.view().spec())
                        .automation(Automation.RECOMMEND)
                        .detect(patient)
                        .build())));
        failPartly(Duration.ofMinutes(3));
        assertThat(run().stage()).isEqualTo(Stage.DRAINING);

        world.with(Specs.edge(B).maxShareBp(5_000));
        failPartly(Duration.ofSeconds(20));

        assertThat(world.view().states(A)).containsExactly(Verdict.State.DEGRADED);
        assertThat(run().timeline().toString()).doesNotContain("no longer fails", "works");
        assertThat(run().timeline().getLast().sentence()).isEqualTo("edge-a still fails partly and has kept its users");
    }

    @Test
    void a_change_of_the_configuration_is_listed() {
        breakEdge();
        world.loop()
                .reload(Specs.from(world.loop().view().orElseThrow().spec())
                        .digest("next")
                        .build());
        world.run(Duration.ofSeconds(10));

        assertThat(FailoverCourse.configurationChanges(run()))
                .extracting(DrillRun.Entry::sentence)
                .containsExactly("the configuration changed from test to next");
    }

    @Test
    void a_cdn_that_gets_more_requests_has_moved_none() {
        requests(500, 500);
        breakEdge();
        requests(550, 450);
        world.run(Duration.ofSeconds(10));

        assertThat(run().measured().movedBp()).contains(0);
    }

    @Test
    void a_pin_away_from_a_failing_cdn_is_a_failover_like_a_drain() {
        world.configure(Automation.OBSERVE);
        breakEdge();
        Intervention pin = new Intervention.Pin(
                "pin-1",
                WWW,
                Optional.empty(),
                Shares.inProportion(Map.of(B, 1L)),
                new Intervention.Claim("anna", "outage", world.now, world.now.plusSeconds(3_600), new TreeSet<>()));
        world.interventions().put(pin);
        world.run(Duration.ofSeconds(10));

        assertThat(run().stage()).isEqualTo(Stage.HOLDING);
        assertThat(run().measured().applied().orElseThrow()).isGreaterThan(Duration.ofSeconds(15));
        assertThat(failover().approvedBy()).containsExactly("anna");
        assertThat(failover().inForce(world.interventions().get(), world.now)).containsExactly(pin);
    }

    /** Each agent sees every fifth probe fail, in turn. */
    private void failPartly(Duration time) {
        List<String> vantages = List.of("ams", "fra", "iad");
        for (int second = 0; second < time.toSeconds(); second++) {
            if (second % 5 < vantages.size()) {
                world.seenOnlyBy.put(vantages.get(second % 5) + " " + A, new Outcome.Fail(FailureClass.STATUS));
            }
            world.run(Duration.ofSeconds(1));
            world.seenOnlyBy.clear();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"OBSERVE", "RECOMMEND"})
    void an_operators_drain_of_a_failing_cdn_is_a_failover_that_counts_from_the_verdict(Automation mode) {
        world.configure(mode);
        world.with(Specs.edge(B).knownGaps("no WAF"));
        breakEdge();
        List.of("ams", "fra", "iad").forEach(vantage -> world.resolved.put(vantage, B));
        Intervention drain = drain();
        world.run(Duration.ofSeconds(10));

        assertThat(run().stage()).isEqualTo(Stage.HOLDING);
        assertThat(run().measured().applied().orElseThrow()).isGreaterThan(Duration.ofSeconds(15));
        assertThat(failover().approvedBy()).containsExactly("anna");
        assertThat(failover().exposures()).hasSize(1);
        assertThat(failover().inForce(world.interventions().get(), world.now)).containsExactly(drain);

        world.interventions().end(drain.id(), world.now);
        world.configure(Automation.AUTO);
        repairEdge();
        assertThat(run().verdict()).contains(DrillRun.Verdict.PASSED);
    }

    @Test
    void a_drain_is_a_failover_only_when_the_cdn_fails_at_least_partly() {
        Intervention maintenance = drain();
        world.run(Duration.ofSeconds(20));
        world.interventions().end(maintenance.id(), world.now);
        world.run(Duration.ofMinutes(5));
        world.configure(Automation.OBSERVE);
        world.degrade(A, FailureClass.LATENCY);
        world.run(Duration.ofSeconds(30));
        assertThat(world.view().states(A)).containsExactly(Verdict.State.DEGRADED);
        assertThat(drills.all()).isEmpty();

        drain();
        world.run(Duration.ofSeconds(10));

        assertThat(run().stage()).isEqualTo(Stage.HOLDING);
        assertThat(failover().approvedBy()).containsExactly("anna");
    }

    private Intervention drain() {
        Intervention drain = new Intervention.Drain(
                "drain-" + world.now.getEpochSecond(),
                A,
                new TreeSet<>(),
                new TreeSet<>(),
                new Intervention.Claim("anna", "outage", world.now, world.now.plusSeconds(3_600), new TreeSet<>()));
        world.interventions().put(drain);
        return drain;
    }

    @Test
    void a_partial_fault_of_a_cdn_that_a_pin_has_emptied_is_no_failover() {
        Intervention.Claim claim =
                new Intervention.Claim("anna", "maintenance", world.now, world.now.plusSeconds(3_600), new TreeSet<>());
        world.interventions()
                .put(new Intervention.Pin(
                        "pin-1", World.WWW, Optional.empty(), Shares.inProportion(Map.of(B, 1L)), claim));
        failPartly(Duration.ofMinutes(8));
        world.run(Duration.ofMinutes(10));

        RoundView round = world.loop().view().orElseThrow();
        assertThat(world.view().targetStates().of(RegionId.DEFAULT, A).state().returnsAt())
                .as("its hold-down")
                .isPresent();
        assertThat(drills.all()).isEmpty();
        assertThat(ActiveAlerts.of(round, List.of(), List.of(), World.START).lasting())
                .isEmpty();
        assertThat(PublicStatus.of(round, host -> true, world.now).state()).isEqualTo(PublicStatus.State.OPERATIONAL);
    }

    @Test
    void one_failure_of_several_names_is_one_run() {
        SteeredName shop = SteeredName.of("shop.steer.example.com");
        NameSpec www = world.view().spec();
        world.configure(new TreeMap<>(Map.of(WWW, www, shop, CourseSpecs.named(www, shop))));
        world.run(Duration.ofSeconds(30));

        breakEdge();

        assertThat(failover().names()).containsExactlyInAnyOrder(WWW, shop);
    }

    @Test
    void a_failure_of_ten_thousand_names_lists_a_hundred_and_counts_all() {
        World single = new World().run(Duration.ofSeconds(10));
        List<NameSpec> specs = IntStream.range(0, 10_000)
                .mapToObj(
                        i -> CourseSpecs.named(single.view().spec(), SteeredName.of("www" + i + ".steer.example.com")))
                .toList();
        FailoverRecorder recorder = new FailoverRecorder(drills, Runnable::run);
        single.fail(A, FailureClass.STATUS);

        for (int second = 0; second < 8; second++) {
            NameView one = single.run(Duration.ofSeconds(1)).view();
            TreeMap<SteeredName, NameView> all = new TreeMap<>();
            specs.forEach(spec -> all.put(
                    spec.name(),
                    new NameView(
                            spec,
                            one.verdicts(),
                            one.interventions(),
                            one.targetStates(),
                            one.decision(),
                            one.lastMove(),
                            one.publication(),
                            one.syncStatuses(),
                            one.division(),
                            one.changes(),
                            one.context())));
            recorder.seen(single.loop().view().orElseThrow().with(all));
        }

        assertThat(failover().names()).hasSize(100);
        assertThat(failover().namesInAll()).isEqualTo(specs.size());
    }

    @Test
    void a_flapping_cdn_continues_its_run() {
        for (int i = 0; i < 3; i++) {
            breakEdge();
            assertThat(run().ended()).isFalse();
            repairEdge();
        }

        assertThat(run().measured().relapsed()).isTrue();
        assertThat(failover().exposures()).hasSize(3);
    }

    @Test
    void a_new_leader_continues_the_run_and_keeps_its_findings() {
        breakEdge();
        DrillFinding.Task task = new DrillFinding.Task("security", LocalDate.of(2027, 1, 31), "ops", world.now);
        drills.put(((DrillCommands.Answer.Done) DrillFindings.add(run(), "no WAF", task)).run());
        DrillRun before = run();

        world.restart();
        world.run(Duration.ofSeconds(30));
        assertThat(run().timeline()).isEqualTo(before.timeline());
        repairEdge();

        assertThat(run().findings()).hasSize(1);
        assertThat(run().measured().applied()).isEqualTo(before.measured().applied());
        assertThat(failover().exposures())
                .singleElement()
                .matches(exposure -> exposure.until().isPresent());
    }

    @Test
    void a_failover_during_an_outage_of_the_store_is_stored_afterwards() {
        drills.away(true);
        breakEdge();
        assertThat(world.published().of(A)).isZero();
        world.repair(A);
        world.run(Duration.ofMinutes(10));

        drills.away(false);
        world.run(Duration.ofSeconds(10));

        assertThat(run().ended()).isTrue();
        assertThat(run().measured().applied()).isPresent();
    }

    @Test
    void a_store_that_hangs_delays_no_failover() {
        Semaphore entered = new Semaphore(0);
        Semaphore released = new Semaphore(0);
        DrillStore hanging = new DrillStore() {
            @Override
            public List<DrillRun> all() {
                return drills.all();
            }

            @Override
            public boolean put(DrillRun run) {
                entered.release();
                released.acquireUninterruptibly();
                return drills.put(run);
            }
        };
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            try {
                world = world(hanging, threads);
                breakEdge();
                while (!entered.tryAcquire()) {
                    world.run(Duration.ofSeconds(1));
                }
                world.repair(A);
                world.run(Duration.ofMinutes(10));

                world.fail(B, FailureClass.STATUS);
                world.run(Duration.ofSeconds(5));

                assertThat(world.published().of(B)).isZero();
            } finally {
                released.release(1_000);
            }
        }
    }

    @Test
    void a_late_approval_is_named_and_becomes_a_finding_without_an_alert_of_drills() {
        world.configure(Automation.RECOMMEND);
        breakEdge();
        world.run(Duration.ofMinutes(2));
        assertThat(run().stage()).isEqualTo(Stage.DRAINING);

        recorders.getLast().approved(WWW, "on-call");
        world.loop().approve(WWW, world.view().decision().wanted().orElseThrow().digest());
        world.run(Duration.ofSeconds(10));

        assertThat(failover().approvedBy()).containsExactly("on-call");
        assertThat(DrillFindings.of(run()))
                .extracting(DrillFinding::state)
                .containsExactly(DrillFinding.State.NEEDS_OWNER);
        assertThat(ActiveAlerts.of(world.loop().view().orElseThrow(), drills.all(), world.events, World.START)
                        .toString())
                .doesNotContain(run().id());
    }

    @Test
    void a_freeze_of_drills_ends_nothing_and_a_drain_is_noted() {
        breakEdge();
        Intervention.Claim claim =
                new Intervention.Claim("ops", "outage", world.now, world.now.plusSeconds(3_600), new TreeSet<>());
        Intervention drain = new Intervention.Drain("drain-1", A, new TreeSet<>(), new TreeSet<>(), claim);
        world.interventions().put(drain);
        world.interventions()
                .put(new Intervention.Freeze("freeze-1", Optional.empty(), Intervention.Freeze.Scope.DRILLS, claim));
        world.repair(A);
        world.run(Duration.ofMinutes(5));

        assertThat(run().ended()).isFalse();
        assertThat(failover().inForce(world.interventions().get(), world.now)).containsExactly(drain);
        assertThat(failover().inForce(world.interventions().get(), claim.until()))
                .isEmpty();
    }
}

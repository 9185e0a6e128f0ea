package dev.trimtab.operations.round;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static dev.trimtab.operations.round.DrilledWorld.EVERYWHERE;
import static dev.trimtab.operations.round.DrilledWorld.HOLD;
import static dev.trimtab.operations.round.DrilledWorld.MAX;
import static dev.trimtab.operations.round.DrilledWorld.RAMP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.control.World;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.operations.drill.DrillCommands.Answer;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.drill.DrillRun.Stage;
import dev.trimtab.operations.drill.DrillRun.Verdict;
import dev.trimtab.operations.schedule.DrillCoverage;
import dev.trimtab.operations.schedule.ScheduledDrill;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each kind of drill does to users. */
class DrillKindsTest {
    private final DrilledWorld drilled = new DrilledWorld();
    private final World world = drilled.world;

    @Test
    void a_full_failover_moves_a_fifth_of_the_names_with_each_step() {
        List<SteeredName> names = drilled.names(10);
        assertThat(DrillPreflight.namesOn(drilled.round(), A, EVERYWHERE)).isEqualTo(names);
        drilled.start(new Drill.FullFailover(names, A, EVERYWHERE, RAMP, HOLD, MAX));

        Set<Long> moved = new LinkedHashSet<>();
        while (drilled.run().stage() != Stage.HOLDING) {
            world.run(Duration.ofSeconds(1));
            moved.add(names.stream()
                    .filter(name -> drilled.shares(name).of(A) == 0)
                    .count());
        }
        assertThat(moved).containsExactly(2L, 4L, 6L, 8L, 10L);

        drilled.until(Stage.ENDED);
        assertThat(drilled.ending()).startsWith("COMPLETED");
        assertThat(names).allMatch(name -> drilled.shares(name).of(A) == 5_000);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "101, true"})
    void a_real_failure_ends_a_full_failover_in_the_round_of_its_verdict(int count, boolean origin) {
        if (!origin) {
            withoutOrigin();
        }
        List<SteeredName> names = drilled.names(count);
        drilled.start(new Drill.FullFailover(names, A, EVERYWHERE, Duration.ZERO, HOLD, MAX));
        drilled.until(Stage.HOLDING);
        world.run(Duration.ofMillis(500));
        int writes = world.provider.applied().size();

        failUntilVerdict(B);

        assertThat(drilled.ending())
                .startsWith("SUPERSEDED: a real failure has priority")
                .contains("edge-b");
        assertThat(names).allMatch(name -> drilled.shares(name).of(A) == 10_000);
        world.run(Duration.ofSeconds(10));
        assertThat(world.provider.applied().stream().skip(writes))
                .isNotEmpty()
                .allMatch(records -> records.shares().of(A) == 10_000);
    }

    @Test
    void the_closed_gate_of_another_name_does_not_prevent_a_drill() {
        SteeredName other = drilled.names(2).getLast();
        world.truthAt.put(new TargetId(other, ORIGIN), new Outcome.Fail(FailureClass.CONNECT));
        world.run(Duration.ofSeconds(10));
        Drill drill = new Drill.LiveDrain(WWW, A, EVERYWHERE, RAMP, HOLD, MAX);
        assertThat(drilled.preflight(drilled.requested(drill, DrillLimits.USUAL))
                        .objections())
                .as("without a gate")
                .anyMatch(objection -> objection.startsWith("origin of " + other + " fails"));

        world.with(Specs.origin(ORIGIN)
                        .maxShareBp(2_000)
                        .bypass(new CdnSpec.Bypass(
                                Optional.of("https://gate.example.net/"),
                                Optional.empty(),
                                Duration.ofSeconds(10),
                                Optional.empty())))
                .run(Duration.ofSeconds(10));
        drilled.start(drill);

        drilled.until(Stage.ENDED);
        assertThat(drilled.ending()).startsWith("COMPLETED");
    }

    @Test
    void a_real_failure_overrides_the_pins_of_a_ramp_in_the_round_of_its_verdict() {
        drilled.start(new Drill.LiveDrain(WWW, A, EVERYWHERE, RAMP, HOLD, MAX));
        drilled.until(Stage.DRAINING);
        world.run(Duration.ofSeconds(6));

        failUntilVerdict(B);

        assertThat(drilled.ending()).startsWith("SUPERSEDED");
        assertThat(drilled.shares(WWW).of(A)).isEqualTo(10_000);
    }

    @Test
    void only_an_operators_drain_outlasts_a_failure_and_its_end_frees_the_cdn_at_once() {
        withoutOrigin();
        Intervention.Claim claim = new Intervention.Claim(
                "ops", "drill drain: by hand", world.now, world.now.plusSeconds(3600), new TreeSet<>());
        world.interventions().put(new Intervention.Drain("drain-1", A, new TreeSet<>(), EVERYWHERE, claim));
        world.run(Duration.ofSeconds(10));
        failUntilVerdict(B);
        assertThat(drilled.shares(WWW).of(A)).isZero();

        world.interventions().end("drain-1", world.now);
        world.run(Duration.ofMillis(250));

        assertThat(drilled.shares(WWW).of(A)).isEqualTo(10_000);
    }

    @Test
    void a_skipped_full_failover_keeps_one_name() {
        List<SteeredName> names = List.of(WWW, SteeredName.of("shop.steer.example.com"));
        DrillRun run =
                drilled.requested(new Drill.FullFailover(names, A, EVERYWHERE, RAMP, HOLD, MAX), DrillLimits.USUAL);

        assertThat(ScheduledDrill.skipped(run, "a sale").drill().names()).containsExactly(WWW);
    }

    private void withoutOrigin() {
        NameSpec www = world.view().spec();
        world.configure(new TreeMap<>(Map.of(
                WWW,
                Specs.name(WWW)
                        .ttl(www.ttl())
                        .target(A, 50)
                        .target(B, 50)
                        .providers(List.of(World.DNS))
                        .detect(www.detect())
                        .failback(Duration.ofSeconds(10), Duration.ofMinutes(2), Duration.ofSeconds(5))
                        .limits(www.limits())
                        .automation(www.automation())
                        .build())));
        world.run(Duration.ofSeconds(10));
    }

    private void failUntilVerdict(CdnId cdn) {
        world.fail(cdn, FailureClass.STATUS);
        Instant latest = world.now.plusSeconds(3);
        while (world.view().states(cdn).stream().noneMatch(state -> state.fails())) {
            assertThat(world.now).isBefore(latest);
            world.run(Duration.ofMillis(250));
        }
    }

    @Test
    void an_origin_gets_as_many_users_as_it_can_take_and_no_more() {
        int most = DrillPreflight.originShareBp(drilled.round(), WWW, ORIGIN, EVERYWHERE, world.now);
        assertThat(most).as("20 % less the headroom").isEqualTo(1_800);
        assertThat(objections(new Drill.OriginOnly(WWW, ORIGIN, EVERYWHERE, 1_900, RAMP, HOLD, MAX)))
                .contains("origin can take 18 % of the users, not 19 %");

        drilled.start(new Drill.OriginOnly(WWW, ORIGIN, EVERYWHERE, most, RAMP, HOLD, MAX));
        drilled.until(Stage.ENDED);

        assertThat(world.provider.applied().stream()
                        .map(records -> records.shares().of(ORIGIN)))
                .containsSubsequence(360, 720, 1_080, 1_440, 1_800)
                .allMatch(bp -> bp <= most)
                .endsWith(0);
        assertThat(drilled.run().verdict()).contains(Verdict.PASSED);
    }

    @Test
    void a_standby_gets_a_few_users_and_gives_them_back() {
        assertThat(objections(new Drill.StandbyWarm(WWW, B, EVERYWHERE, 200, Duration.ZERO, HOLD, MAX)))
                .contains("edge-b has 50 % of the users already");
        assertThat(objections(new Drill.StandbyWarm(WWW, ORIGIN, EVERYWHERE, 200, Duration.ZERO, HOLD, MAX)))
                .contains("origin is no edge");
        world.with(Specs.edge(ORIGIN)).run(Duration.ofSeconds(10));

        drilled.start(new Drill.StandbyWarm(WWW, ORIGIN, EVERYWHERE, 200, Duration.ZERO, HOLD, MAX));
        drilled.until(Stage.HOLDING);
        assertThat(world.published()).hasToString("edge-a 49 %, edge-b 49 %, origin 2 %");

        DrillCoverage earlier = new DrillCoverage(drilled.round(), drilled.drills.all(), world.now);
        drilled.until(Stage.ENDED);
        assertThat(new DrillCoverage(drilled.round(), drilled.drills.all(), world.now, Optional.of(earlier)).filled())
                .hasSize(1);
        assertThat(world.published()).hasToString("edge-a 50 %, edge-b 50 %");
        assertThat(drilled.run().verdict()).contains(Verdict.PASSED);
    }

    @Test
    void an_access_drill_passes_when_the_person_on_call_tries_a_drain_in_time() {
        startAccess();
        world.run(Duration.ofSeconds(40));
        int writes = world.writes();

        assertThat(DrillCommands.checkIn(drilled.run(), "ops", Optional.empty(), world.now))
                .isEqualTo(new Answer.Refused("this drill waits for on-call, not for ops"));
        checkIn();

        assertThat(drilled.ending())
                .isEqualTo("COMPLETED: on-call tried a drain of edge-a after 40.0 s, and it would work");
        assertThat(drilled.run().verdict()).contains(Verdict.PASSED);
        assertThat(world.run(Duration.ofSeconds(5)).writes()).isEqualTo(writes);
    }

    @Test
    void an_access_drill_accepts_an_emergency_account_and_cannot_wait_for_single_sign_on() {
        Drill impossible = new Drill.Access(WWW, A, EVERYWHERE, Optional.of("sso:anna"), Duration.ofMinutes(1));
        assertThat(drilled.preflight(drilled.requested(impossible, DrillLimits.USUAL))
                        .objections())
                .singleElement()
                .asString()
                .contains("name the person's API token");

        startAccess();
        world.run(Duration.ofSeconds(5));
        drilled.store(DrillCommands.checkIn(drilled.run(), "emergency:safe", Optional.empty(), world.now));
        assertThat(drilled.run().verdict()).contains(Verdict.PASSED);
    }

    @Test
    void an_access_drill_fails_without_a_check_in() {
        startAccess();
        drilled.until(Stage.ENDED);

        assertThat(drilled.ending()).endsWith("on-call did not check in within 1 min");
        assertThat(drilled.run().verdict()).contains(Verdict.FAILED);
    }

    @Test
    void an_access_drill_fails_when_the_drain_would_not_work() {
        startAccess();
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        checkIn();

        assertThat(drilled.ending()).contains(", but ");
        assertThat(drilled.run().verdict()).contains(Verdict.FAILED);
    }

    @Test
    void a_freeze_of_drills_also_stops_those_without_users() {
        startAccess();
        Intervention.Claim claim =
                new Intervention.Claim("ops", "a sale", world.now, world.now.plusSeconds(3600), new TreeSet<>());
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.DRILLS, claim));
        world.run(Duration.ofSeconds(1));

        assertThat(drilled.ending()).startsWith("SUPERSEDED");
        assertThat(objections(new Drill.CanaryRecord(WWW, A, EVERYWHERE))).contains("f1 of ops is in force: a sale");
    }

    private void startAccess() {
        drilled.start(new Drill.Access(WWW, A, EVERYWHERE, Optional.of("on-call"), Duration.ofMinutes(1)));
    }

    private void checkIn() {
        DrillRun run = drilled.run();
        drilled.store(DrillCommands.checkIn(
                run,
                "on-call",
                DrillPreflight.drainObstacle(drilled.round(), run.drill(), List.of(), world.now),
                world.now));
    }

    private List<String> objections(Drill drill) {
        return drilled.preflight(drilled.requested(drill, DrillLimits.USUAL)).objections();
    }
}

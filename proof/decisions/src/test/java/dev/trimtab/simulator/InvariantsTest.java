package dev.trimtab.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Violates each invariant once on purpose, because an invariant that cannot fail proves nothing. */
class InvariantsTest {
    private static final CdnId A = new CdnId("edge-a");
    private static final CdnId B = new CdnId("edge-b");

    /** A seed with one name, one zone and compare-and-set, and the records of another installation. */
    private final SeededWorld world = world();

    private final SimulatedController controller = world.controllers().get(0);
    private final Duration ttl = world.setting().www().ttl();

    private static SeededWorld world() {
        for (long seed = 1; ; seed++) {
            SimulatedInstallation setting = SimulatedInstallation.of(seed);
            if (setting.spec().names().containsKey(SimulatedInstallation.FOREIGN)
                    && !setting.spec().names().containsKey(SimulatedInstallation.API)
                    && setting.zones() == 1
                    && setting.controllers() == 1
                    && setting.capabilities().equals(SimProvider.GLOBAL)
                    && setting.spec().cdn(B).usableShareBp() == Shares.WHOLE
                    && setting.spec().cdns().values().stream()
                            .allMatch(cdn -> cdn.cache().isEmpty())) {
                return new SeededWorld(seed, setting);
            }
        }
    }

    @Test
    void a_complete_reported_write_is_valid() {
        report(set(5_000, 1));
        apply(set(5_000, 1));

        assertThat(broken()).isEmpty();
    }

    @Test
    void an_older_plan_that_replaces_a_newer_one_is_found() {
        report(set(5_000, 2));
        apply(set(5_000, 2));
        begin();
        report(set(4_000, 1));
        apply(set(4_000, 1));

        assertThat(broken()).singleElement().asString().contains("plan 1.1", "replaced 1.2, although it is older");
    }

    @Test
    void an_answer_that_is_not_a_target_is_found() {
        WeightedAnswer unknownAnswer =
                new WeightedAnswer(A, new Answer.Cname(new HostName("evil.example.org")), Shares.WHOLE);
        apply(set(SimulatedInstallation.WWW, ttl, List.of(unknownAnswer), new Generation(1, 1)));

        assertThat(broken().get(0)).contains("evil.example.org", "not a target");
    }

    @Test
    void a_wrong_ttl_is_found() {
        apply(set(SimulatedInstallation.WWW, ttl.plusSeconds(1), answers(5_000), new Generation(1, 1)));

        assertThat(broken().get(0)).contains("TTL or type");
    }

    @Test
    void a_write_to_a_foreign_name_is_found() {
        apply(set(SimulatedInstallation.FOREIGN, ttl, answers(5_000), new Generation(1, 1)));

        assertThat(broken().get(0)).contains("belongs to another installation");
    }

    @Test
    void a_change_of_a_foreign_record_is_found() {
        world.zones().get(0).put(set(SimulatedInstallation.FOREIGN, ttl, answers(1_000), new Generation(9, 9)));
        world.invariants().tick();

        assertThat(broken().get(0)).contains("another installation changed");
    }

    @Test
    void a_name_without_an_answer_is_found() {
        run(Duration.ofMinutes(2));
        assertThat(broken()).isEmpty();
        SimProvider otherInstallation = world.zones().get(0).provider();
        ReadResult.Read read =
                (ReadResult.Read) otherInstallation.read(SimulatedInstallation.WWW, Duration.ofSeconds(3));
        otherInstallation.retire(read.snapshot(), Duration.ofSeconds(3));
        world.invariants().tick();

        assertThat(broken().get(0)).contains("has no answer");
    }

    @Test
    void an_origin_above_its_cap_is_found() {
        List<WeightedAnswer> answers = List.of(
                new WeightedAnswer(A, SimulatedInstallation.answer(A), 2_000),
                new WeightedAnswer(
                        SimulatedInstallation.ORIGIN,
                        SimulatedInstallation.answer(SimulatedInstallation.ORIGIN),
                        8_000));
        RecordSet set = set(SimulatedInstallation.WWW, ttl, answers, new Generation(1, 1));
        report(set);
        apply(set);

        assertThat(broken()).singleElement().asString().contains("the origin got 80 %");
    }

    @Test
    void a_plan_without_a_reported_decision_is_found() {
        apply(set(5_000, 1));

        assertThat(broken()).singleElement().asString().contains("without a reported decision");
    }

    @Test
    void two_writes_in_one_round_are_found() {
        report(set(5_000, 1));
        report(set(4_000, 2));
        apply(set(5_000, 1));
        apply(set(4_000, 2));

        assertThat(broken()).singleElement().asString().contains("2 times in one round");
    }

    @Test
    void a_write_without_a_lease_or_at_its_end_is_found() {
        world.invariants().sending(controller);
        assertThat(broken().get(0)).contains("without a lease");

        SeededWorld other = world();
        other.election().renew(other.controllers().get(0).id(), other.now().minusSeconds(12));
        other.invariants().sending(other.controllers().get(0));
        assertThat(other.invariants().broken().get(0)).contains("3000 ms of its lease left");
    }

    @Test
    void an_event_without_a_reason_and_an_exception_are_found() {
        world.invariants().reported(controller, Event.of(Event.Type.DRIFT, Instant.EPOCH, " "));
        world.invariants()
                .reported(controller, Event.of(Event.Type.ROUND_FAILED, Instant.EPOCH, "NullPointerException"));

        assertThat(broken().get(0)).contains("without a reason");
        assertThat(broken().get(1)).contains("failed with an exception");
    }

    @Test
    void more_changes_than_the_hourly_limit_are_found() {
        firstDecision();
        RoundView round = controller.view().orElseThrow();
        NameView written = round.names().values().stream()
                .filter(name -> name.decision().disposition() == Decision.Disposition.WRITE)
                .findFirst()
                .orElseThrow();
        int limit = written.spec().limits().changesPerHour();
        for (int i = 0; i < limit; i++) {
            world.invariants().roundOver(controller, round);
        }

        String name = written.spec().name().value();
        assertThat(broken())
                .anySatisfy(what -> assertThat(what).contains((limit + 1) + " changes of " + name, "limit " + limit));
    }

    @Test
    void an_automatic_write_during_a_freeze_is_found() {
        firstDecision();
        Intervention.Claim claim =
                new Intervention.Claim("op", "test", world.now(), world.now().plusSeconds(60), new TreeSet<>());
        world.store()
                .interventions()
                .put(new Intervention.Freeze("f", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim));
        world.invariants().roundOver(controller, controller.view().orElseThrow());

        assertThat(broken().get(0)).contains("is frozen");
    }

    @Test
    void an_automatic_move_without_reports_is_found() {
        firstDecision();
        assertThat(broken()).isEmpty();
        world.invariants().restarted(controller);
        world.vantages().forEach(vantage -> vantage.become(SimulatedAgent.Behavior.DEAD, Optional.empty()));
        DecisionRules fresh = new DecisionRules(world, world.invariants()::broken);
        RoundView old = controller.view().orElseThrow();
        controller.crash();
        run(Duration.ofMinutes(2));
        old.names().values().stream()
                .filter(name -> name.spec().name().equals(SimulatedInstallation.FOREIGN))
                .forEach(name -> fresh.written(controller, old, name));

        assertThat(broken().get(0)).contains("0 networks reported");
    }

    @Test
    void a_failover_from_a_healthy_target_is_found() {
        run(Duration.ofMinutes(5));
        // More agents than a quorum wrongly report the failure of a CDN.
        world.vantages().forEach(vantage -> vantage.become(SimulatedAgent.Behavior.ERRING, Optional.of(A)));
        run(Duration.ofMinutes(5));

        assertThat(broken().get(0)).contains("left targets that were healthy all the time: edge-a");
    }

    @Test
    void a_missing_failover_is_found() {
        run(Duration.ofMinutes(5));
        assertThat(broken()).isEmpty();
        RoundView stuck = failing(controller.view().orElseThrow(), A);
        DecisionRules decisions = new DecisionRules(world, world.invariants()::broken);
        FailoverRules failovers = new FailoverRules(world, decisions, world.invariants()::broken);
        failovers.roundOver(controller, stuck);
        run(Duration.ofMinutes(3));
        assertThat(broken()).isEmpty();
        failovers.roundOver(controller, stuck);

        assertThat(broken())
                .anySatisfy(what -> assertThat(what)
                        .contains("stay on edge-a in default", "while edge-b is proven to work and has free capacity"));
    }

    /** The same round, in which a quorum reports a failing CDN but nothing was decided. */
    private static RoundView failing(RoundView round, CdnId cdn) {
        TreeMap<SteeredName, NameView> names = new TreeMap<>(round.names());
        names.replaceAll((id, name) -> {
            TreeMap<RegionId, SortedMap<CdnId, Verdict>> verdicts = new TreeMap<>();
            name.verdicts().forEach((region, byCdn) -> {
                TreeMap<CdnId, Verdict> changed = new TreeMap<>(byCdn);
                changed.replaceAll((one, old) -> new Verdict(
                        old.target(),
                        region,
                        one.equals(cdn) ? Verdict.State.UNHEALTHY : Verdict.State.HEALTHY,
                        old.since(),
                        old.cause(),
                        old.reporting(),
                        old.agreeing(),
                        old.votes(),
                        "a test says so"));
                verdicts.put(region, changed);
            });
            return new NameView(
                    name.spec(),
                    verdicts,
                    name.interventions(),
                    name.targetStates(),
                    name.decision(),
                    name.lastMove(),
                    name.publication(),
                    name.syncStatuses(),
                    name.division(),
                    name.changes(),
                    name.context());
        });
        return round.with(names);
    }

    @Test
    void a_simulation_that_does_not_converge_is_found() {
        Simulation simulation = new Simulation(2, SimulatedInstallation.of(2), List.of());
        simulation.world().controllers().forEach(SimulatedController::crash);

        assertThat(simulation.run().broken().get(0)).contains("s after the faults stopped", "is not published");
    }

    private void begin() {
        world.invariants().roundBegins(controller);
    }

    private void apply(RecordSet set) {
        world.invariants().applied(controller, 0, set, false);
    }

    private void report(RecordSet set) {
        world.invariants()
                .reported(
                        controller,
                        Event.of(Event.Type.DECISION_MADE, world.now(), set.name(), "because")
                                .with("digest", Invariants.planOf(set).digest()));
    }

    private List<String> broken() {
        return world.invariants().broken();
    }

    private void run(Duration time) {
        Instant end = world.now().plus(time);
        boolean more = true;
        while (more) {
            more = world.agenda().step(end);
        }
    }

    /** Runs until the controller decides to write. */
    private void firstDecision() {
        while (controller.view().isEmpty()
                || controller.view().orElseThrow().names().values().stream()
                        .noneMatch(name -> name.decision().disposition() == Decision.Disposition.WRITE)) {
            assertThat(world.agenda().step(SimClock.START.plusSeconds(600))).isTrue();
        }
    }

    private RecordSet set(int shareOfA, long sequence) {
        return set(SimulatedInstallation.WWW, ttl, answers(shareOfA), new Generation(1, sequence));
    }

    private static List<WeightedAnswer> answers(int shareOfA) {
        List<WeightedAnswer> answers = new ArrayList<>();
        answers.add(new WeightedAnswer(A, SimulatedInstallation.answer(A), shareOfA));
        answers.add(new WeightedAnswer(B, SimulatedInstallation.answer(B), Shares.WHOLE - shareOfA));
        return answers;
    }

    private static RecordSet set(SteeredName name, Duration ttl, List<WeightedAnswer> answers, Generation generation) {
        return new RecordSet(
                name,
                RecordType.CNAME,
                ttl,
                answers,
                new TreeMap<>(),
                new OwnershipMark(SimController.OWNER, generation));
    }
}

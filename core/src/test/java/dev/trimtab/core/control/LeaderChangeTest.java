package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.RecordSets;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.sync.Synchronizer;
import dev.trimtab.fake.FakeDnsProvider;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What followers know, where a new leader starts, and how soon a late write of the old leader is found. */
class LeaderChangeTest {
    private static final Capabilities UNCONDITIONAL = new Capabilities(
            FakeDnsProvider.EXACT.weights(),
            FakeDnsProvider.EXACT.weightSteps(),
            Capabilities.CompareAndSet.NONE,
            true,
            false,
            FakeDnsProvider.EXACT.types(),
            Duration.ZERO);

    @Test
    void a_follower_adopts_the_leaders_plan_with_its_next_read() {
        World world = new World().beside().run(Duration.ofSeconds(30));
        world.restartBeside();
        world.run(Duration.ofSeconds(5));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(75));
        assertThat(world.published().of(A)).isZero();
        assertThat(world.otherView().publication().orElseThrow().plan().in(RegionId.DEFAULT))
                .isEqualTo(world.published());
        assertThat(world.otherView().publication().orElseThrow().generation()).isEqualTo(world.generation());
    }

    @Test
    void a_follower_records_a_decision_only_once() {
        World world = new World().beside().run(Duration.ofSeconds(30));
        world.restartBeside();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofMinutes(1));
        world.otherEvents.clear();
        world.run(Duration.ofMinutes(5));
        assertThat(recorded(world.otherEvents)).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void a_new_leader_reports_its_leadership_before_its_first_decision() {
        World world = new World().besideOnOneDisk().run(Duration.ofSeconds(30));
        world.leadership.lose();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.otherEvents.clear();
        world.otherLeadership.lead(2);
        world.run(Duration.ofSeconds(1));

        List<Event.Type> types = world.otherEvents.stream().map(Event::type).toList();
        assertThat(types).contains(Event.Type.DECISION_MADE);
        assertThat(types.indexOf(Event.Type.LEADERSHIP_GAINED)).isLessThan(types.indexOf(Event.Type.DECISION_MADE));
    }

    @Test
    void a_new_leader_continues_a_return_from_the_published_share() {
        World world = new World().beside().run(Duration.ofSeconds(30));
        world.restartBeside();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(70));
        assertThat(world.otherView()
                        .publication()
                        .orElseThrow()
                        .plan()
                        .in(RegionId.DEFAULT)
                        .of(A))
                .isZero();
        world.repair(A);
        world.run(Duration.ofSeconds(35));
        int before = world.published().of(A);
        int writes = world.writes();
        assertThat(before).isGreaterThan(1_000);
        world.leadership.lose();
        world.otherLeadership.lead(7);
        world.run(Duration.ofMinutes(3));
        List<Integer> shares = world.provider.applied().stream()
                .skip(writes)
                .map(set -> set.shares().of(A))
                .toList();
        assertThat(shares).isNotEmpty().isSorted();
        assertThat(shares.get(0)).isBetween(before, before + 1_000);
        assertThat(world.published().of(A)).isEqualTo(5_000);
    }

    @Test
    void a_plan_that_reached_neither_dns_nor_the_store_is_not_written_in_a_later_term() {
        World world = new World().besideOnOneDisk().run(Duration.ofSeconds(30));
        int writes = world.writes();
        world.trouble.providerIsSlow = true;
        world.diskFull = true;
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(sharesOfA(world.view())).isZero();

        world.leadership.lose();
        world.trouble.providerIsSlow = false;
        world.diskFull = false;
        world.trouble.waiting.remove(0).run();
        world.repair(A);
        world.run(Duration.ofSeconds(20));
        world.otherLeadership.lead(2);
        world.run(Duration.ofHours(1));
        world.otherLeadership.lose();
        world.leadership.lead(3);
        world.run(Duration.ofMinutes(1));

        assertThat(world.provider.applied().subList(writes, world.writes()))
                .allSatisfy(set -> assertThat(set.shares().of(A)).isEqualTo(5_000));
    }

    @Test
    void a_plan_in_dns_that_could_not_be_stored_keeps_its_hold_down_in_a_later_term() {
        World world = new World().run(Duration.ofSeconds(30));
        world.diskFull = true;
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        TargetStates before = world.view().targetStates();
        assertThat(world.published().of(A)).isZero();

        world.leadership.lose();
        world.run(Duration.ofSeconds(2));
        world.leadership.lead(2);
        world.run(Duration.ofSeconds(2));

        assertThat(sharesOfA(world.view())).isZero();
        assertThat(world.view().targetStates()).isEqualTo(before);
    }

    @Test
    void a_new_leader_replaces_a_newer_plan_with_a_target_that_it_does_not_know() {
        World world = new World().run(Duration.ofSeconds(30)).beside().run(Duration.ofSeconds(5));
        CdnId added = new CdnId("edge-c");
        world.truth.put(added, new Outcome.Pass());
        world.with(Specs.edge(added));
        world.configure(new TreeMap<>(Map.of(
                WWW,
                Specs.from(World.spec(Automation.AUTO).names().get(WWW))
                        .target(added, 100)
                        .build())));
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(added)).isPositive();

        world.leadership.lose();
        world.otherLeadership.lead(2);
        world.run(Duration.ofMinutes(1));

        assertThat(world.published().bp()).isEqualTo(Map.of(A, 5_000, B, 5_000));
    }

    private static int sharesOfA(NameView view) {
        return view.publication().orElseThrow().plan().in(RegionId.DEFAULT).of(A);
    }

    @Test
    void a_late_write_of_a_paused_leader_is_repaired_within_seconds() {
        World world = new World(UNCONDITIONAL).run(Duration.ofSeconds(30));
        RecordSet old = world.provider.applied().get(0);
        world.leadership.leadAgain();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(8));
        assertThat(world.published().of(A)).isZero();
        // It arrives when the new leader has been writing for some seconds, long before the regular read.
        world.provider.apply(new Change(old, world.provider.look(WWW)), Duration.ofSeconds(3));
        world.run(Duration.ofSeconds(20));
        assertThat(world.published().of(A)).isZero();
        assertThat(heldOfA(world)).isZero();
        assertThat(ofType(world.events, Event.Type.STALE_WRITE_REPAIRED))
                .singleElement()
                .satisfies(event -> assertThat(event.sentence())
                        .contains("replaced plan 2.", "by the older plan 1.", "is restored"));
        assertThat(drifts(world)).as("reports of another writer").isEmpty();
    }

    @Test
    void after_a_leader_change_a_name_is_read_once_a_second_whatever_else_syncs_it() {
        World world = new World(UNCONDITIONAL).run(Duration.ofSeconds(30));
        world.leadership.leadAgain();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(30));
        // An operator's commands, between two of these reads.
        world.running((loop, interventions, events) -> now -> {
            if (now.toEpochMilli() % 1_000 == 250) {
                loop.recordsChanged(WWW);
            }
            loop.runOnce(now, List.of());
        });
        world.run(Duration.ofSeconds(5));
        world.running((loop, interventions, events) -> at -> loop.runOnce(at, List.of()));

        int calls = world.provider.calls();
        world.run(Duration.ofSeconds(20));
        assertThat(world.provider.calls() - calls).isBetween(19, 21);
    }

    @Test
    void a_write_delayed_for_minutes_is_repaired_within_seconds() {
        World world = new World(UNCONDITIONAL).run(Duration.ofSeconds(30));
        RecordSet old = world.provider.applied().get(0);
        world.leadership.leadAgain();
        world.fail(A, FailureClass.STATUS);
        for (Duration later : List.of(Duration.ofSeconds(95), Duration.ofMinutes(3), Duration.ofMinutes(4))) {
            world.run(later);
            world.provider.apply(new Change(old, world.provider.look(WWW)), Duration.ofSeconds(3));
            assertThat(heldOfA(world)).isPositive();
            world.run(Duration.ofSeconds(2));
            assertThat(heldOfA(world)).as("after %s more", later).isZero();
        }
        assertThat(ofType(world.events, Event.Type.STALE_WRITE_REPAIRED)).hasSize(3);
    }

    @Test
    void a_late_write_is_repaired_within_seconds_even_if_the_new_leader_wrote_nothing() {
        World world = new World(UNCONDITIONAL).run(Duration.ofSeconds(30));
        RecordSet old = world.provider.applied().get(0);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(8));
        world.restart();
        int writes = world.writes();
        world.run(Duration.ofSeconds(45));
        assertThat(world.writes()).isEqualTo(writes);

        world.provider.apply(new Change(old, world.provider.look(WWW)), Duration.ofSeconds(3));
        assertThat(heldOfA(world)).isPositive();
        world.run(Duration.ofSeconds(2));
        assertThat(heldOfA(world)).isZero();
    }

    @Test
    void a_write_without_an_answer_that_arrives_minutes_later_is_repaired_within_seconds() {
        World world = new World(UNCONDITIONAL).run(Duration.ofSeconds(30));
        RecordSet old = world.provider.applied().get(0);
        world.run(Synchronizer.LATE_MAX);
        world.provider.fail(new FakeDnsProvider.Fault.InDoubtLost());
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofMinutes(4));
        assertThat(heldOfA(world)).isZero();

        world.provider.apply(new Change(old, world.provider.look(WWW)), Duration.ofSeconds(3));
        assertThat(heldOfA(world)).isPositive();
        world.run(Duration.ofSeconds(2));
        assertThat(heldOfA(world)).isZero();
    }

    @Test
    void after_the_time_for_late_writes_records_are_read_once_a_minute() {
        World world = new World(UNCONDITIONAL).run(Duration.ofSeconds(30));
        world.run(Synchronizer.LATE_MAX);
        int calls = world.provider.calls();
        world.run(Duration.ofMinutes(10));
        assertThat(world.provider.calls() - calls).isLessThanOrEqualTo(11);
    }

    @Test
    void drift_that_a_follower_cannot_correct_is_reported_once() {
        World world = new World(UNCONDITIONAL).run(Duration.ofSeconds(30));
        RecordSet first = world.provider.applied().get(0);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(8));
        world.leadership.lose();
        RecordSet edited = RecordSets.withAnswers(world.provider.applied().getLast(), first.answers());
        world.provider.apply(new Change(edited, world.provider.look(WWW)), Duration.ofSeconds(3));
        world.run(Duration.ofMinutes(5));
        assertThat(drifts(world)).hasSize(1);
        world.run(Duration.ofMinutes(6));
        assertThat(drifts(world)).hasSize(2);
    }

    private static int heldOfA(World world) {
        return world.provider.look(WWW).answers().stream()
                .filter(held -> held.answer().toString().contains(A.value()))
                .mapToInt(held -> held.shareBp())
                .sum();
    }

    private static List<Event> drifts(World world) {
        return ofType(world.events, Event.Type.DRIFT).toList();
    }

    private static List<Event> recorded(List<Event> events) {
        return ofType(events, Event.Type.DECISION_RECORDED).toList();
    }

    @Test
    void the_event_of_a_new_leader_does_not_name_the_previous_one() {
        World world = new World();
        world.leadership.show(new Leadership.Sight(Optional.of("c1"), 0, "c1 leads with fence 0"));
        world.run(Duration.ofSeconds(1));

        assertThat(ofType(world.events, Event.Type.LEADERSHIP_GAINED))
                .singleElement()
                .satisfies(event -> assertThat(event.sentence()).isEqualTo("this controller is leader with fence 1"));
    }

    private static Stream<Event> ofType(List<Event> events, Event.Type type) {
        return events.stream().filter(event -> event.type() == type);
    }
}

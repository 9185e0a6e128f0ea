package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.sync.SteeredTest;
import dev.trimtab.core.sync.TestWriteHistory;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.fake.FakeDnsProvider.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A provider that accepts no writes: found by test writes before a failover needs it, reported, not overloaded with
 * retries, and used again when it works.
 */
class ProviderWritableTest {

    private static final SteeredName TRIED = TestRecord.steered("steer.example.com.");

    private final World world = new World();

    @Test
    void a_test_write_is_sent_every_five_minutes() {
        world.run(Duration.ofMinutes(21));

        assertThat(world.provider.canaries()).isEqualTo(5);
        assertThat(world.eventTypes()).doesNotContain(Event.Type.TEST_WRITES_FAIL, Event.Type.TEST_WRITES_SUCCEED);
        assertThat(history().state()).isEqualTo(TestWriteHistory.State.WORKS);
    }

    @Test
    void failing_test_writes_are_reported_once_with_numbers() {
        lose();

        Event lost = event(Event.Type.TEST_WRITES_FAIL);
        assertThat(lost.type().severity()).isEqualTo(Event.Severity.ALARM);
        assertThat(lost.sentence())
                .contains(
                        "dns: 3 of the last 4 test writes failed",
                        "dns takes no changes now",
                        "DNS of 1 of 1 names cannot be changed");
        assertThat(lost.facts()).containsEntry("provider", "dns").containsEntry("waiting", "1");
        assertThat(history().state()).isEqualTo(TestWriteHistory.State.LOST);
        assertThat(world.view().decision().disposition()).isEqualTo(Decision.Disposition.KEEP);
        assertThat(world.view().decision().because()).contains("test writes to [dns] fail");

        world.run(Duration.ofMinutes(30));
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.TEST_WRITES_FAIL);
    }

    @Test
    void after_failures_test_writes_are_sent_every_thirty_seconds() {
        lose();
        int canaries = world.provider.canaries();
        int calls = world.provider.calls();
        world.fail(A, FailureClass.STATUS);

        world.run(Duration.ofMinutes(10));

        assertThat(world.provider.canaries() - canaries).isBetween(19, 21);
        assertThat(world.provider.calls() - calls).isLessThanOrEqualTo(21);
    }

    @Test
    @Tag("slow")
    void a_failover_waits_until_test_writes_succeed_again() {
        lose();
        int writes = world.writes();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofMinutes(10));

        assertThat(world.view().decision().disposition()).isEqualTo(Decision.Disposition.HOLD);
        assertThat(world.view().decision().heldBy()).hasValueSatisfying(hold -> {
            assertThat(hold.rule()).isEqualTo("lever-lost");
            assertThat(hold.reason()).contains("1 of 1 providers", "dns");
        });
        assertThat(event(Event.Type.DECISION_HELD).sentence()).contains("lever-lost");
        assertThat(world.writes()).isEqualTo(writes);
        assertThat(world.published().of(A)).isEqualTo(5_000);

        world.provider.condition(Condition.WELL);
        world.run(Duration.ofSeconds(95));

        assertThat(event(Event.Type.TEST_WRITES_SUCCEED).sentence()).contains("the last 3 test writes were accepted");
        assertThat(history().state()).isEqualTo(TestWriteHistory.State.WORKS);
        assertThat(world.published().of(A)).isZero();
        assertThat(world.published().of(B)).isEqualTo(10_000);
    }

    @Test
    @Tag("slow")
    void a_failed_write_is_retried_at_most_every_thirty_seconds() {
        world.run(Duration.ofMinutes(1));
        world.provider.condition(Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofMinutes(7));
        assertThat(history().state()).isEqualTo(TestWriteHistory.State.LOST);
        int calls = world.provider.calls();

        world.run(Duration.ofMinutes(10));
        assertThat(world.provider.calls() - calls).isLessThanOrEqualTo(21);
        assertThat(world.view().syncStatuses().get(World.DNS).trouble()).contains("test writes to the provider fail");

        world.provider.condition(Condition.WELL);
        world.run(Duration.ofSeconds(95));
        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void an_unwritten_failover_is_dropped_when_its_reason_is_gone() {
        world.run(Duration.ofMinutes(1));
        world.provider.condition(Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofMinutes(7));
        assertThat(history().state()).isEqualTo(TestWriteHistory.State.LOST);
        world.repair(A);
        world.run(Duration.ofMinutes(10));
        int writes = world.writes();

        world.provider.condition(Condition.WELL);
        world.run(Duration.ofMinutes(3));

        assertThat(world.provider.applied().subList(writes, world.writes()))
                .allSatisfy(set -> assertThat(set.shares().of(A)).isEqualTo(5_000));
    }

    @Test
    void test_writes_that_never_succeeded_are_reported_but_do_not_block_a_failover() {
        world.provider.condition(Condition.NO_TEST_WRITE);
        world.run(Duration.ofMinutes(3));
        assertThat(event(Event.Type.TEST_WRITES_FAIL).sentence()).contains("none ever succeeded", "_trimtab-canary");
        assertThat(history().state()).isEqualTo(TestWriteHistory.State.UNPROVEN);

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(40));

        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void throttled_test_writes_do_not_count_and_are_retried() {
        world.run(Duration.ofMinutes(1));
        int canaries = world.provider.canaries();
        world.provider.condition(Condition.BUSY);
        world.run(Duration.ofMinutes(14));
        assertThat(world.provider.canaries() - canaries).isBetween(15, 21);
        assertThat(history().state()).isEqualTo(TestWriteHistory.State.WORKS);
        assertThat(world.eventTypes()).doesNotContain(Event.Type.TEST_WRITES_FAIL);
        world.run(Duration.ofMinutes(5));
        assertThat(world.events)
                .filteredOn(event -> event.sentence().contains("it is unknown whether it accepts writes"))
                .hasSize(1);

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(40));

        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void the_records_of_a_steered_name_are_tried_every_hour_and_removed() {
        World free = new World(FakeDnsProvider.EXACT.withFreeSteeredTest());

        free.run(Duration.ofMinutes(135));

        assertThat(free.provider.applied())
                .filteredOn(set -> set.name().equals(TRIED))
                .hasSize(3)
                .allSatisfy(set -> assertThat(set.shares().bp()).containsOnlyKeys(A, B));
        assertThat(free.provider.look(TRIED).holding()).isEqualTo(Snapshot.Holding.ABSENT);
        assertThat(free.eventTypes()).doesNotContain(Event.Type.TEST_WRITES_FAIL);
    }

    @Test
    void refused_records_of_steered_names_raise_an_alarm_and_block_no_failover() {
        World free = new World(FakeDnsProvider.EXACT.withFreeSteeredTest());
        free.provider.refuse(TRIED, "LUA records are off");
        free.run(Duration.ofMinutes(2));
        assertThat(free.eventTypes())
                .as("one refusal may be a lost connection")
                .doesNotContain(Event.Type.TEST_WRITES_FAIL);
        free.run(Duration.ofMinutes(5));

        assertThat(free.events)
                .filteredOn(event -> event.type() == Event.Type.TEST_WRITES_FAIL)
                .singleElement()
                .satisfies(event -> assertThat(event.sentence())
                        .contains("trimtab-test.steer.example.com", "LUA records are off", "Plans are still sent"));
        free.fail(A, FailureClass.STATUS);
        free.run(Duration.ofSeconds(40));
        assertThat(free.published().of(A)).isZero();

        free.provider.refuse(TRIED, "");
        free.run(Duration.ofMinutes(6));
        assertThat(free.eventTypes()).containsOnlyOnce(Event.Type.TEST_WRITES_SUCCEED);
    }

    @Test
    void a_write_that_was_not_sent_is_no_refusal_of_the_records() {
        FakeDnsProvider provider = new FakeDnsProvider(World.DNS, FakeDnsProvider.EXACT);
        NameSpec name =
                Specs.name("www.steer.example.com").target(A, 70).target(B, 30).build();
        RecordSet records = SteeredTest.records(name, List.of(RegionId.DEFAULT), Instant.ofEpochSecond(1));
        provider.fail(new FakeDnsProvider.Fault.NotSent());

        assertThat(new SteeredTest(provider, TRIED, Duration.ofSeconds(1)).run(records, created -> {}))
                .isEqualTo(new SteeredTest.Outcome.Unclear("no connection"));
    }

    @Test
    void records_of_others_at_the_test_name_stay() {
        World free = new World(FakeDnsProvider.EXACT.withFreeSteeredTest());
        free.provider.putForeign(TRIED, "CNAME shop.example.net.");

        free.run(Duration.ofMinutes(7));

        assertThat(free.provider.look(TRIED).raw()).contains("shop.example.net.");
        assertThat(free.events)
                .filteredOn(event -> event.type() == Event.Type.TEST_WRITES_FAIL)
                .singleElement()
                .satisfies(event -> assertThat(event.sentence()).contains("has records of others"));
    }

    @Test
    void a_provider_where_records_cost_money_gets_only_a_text_record() {
        world.run(Duration.ofMinutes(7));

        assertThat(world.provider.applied()).extracting(RecordSet::name).doesNotContain(TRIED);
    }

    @Test
    void a_follower_sends_no_test_writes() {
        world.leadership.lose();

        world.run(Duration.ofMinutes(6));

        assertThat(world.provider.canaries()).isZero();
        assertThat(world.loop().view().orElseThrow().testWrites()).isEmpty();
    }

    @Test
    void a_provider_with_only_observed_names_gets_no_test_writes() {
        world.configure(Automation.OBSERVE);

        world.run(Duration.ofMinutes(6));
        assertThat(world.provider.canaries()).isZero();

        world.configure(Automation.AUTO);
        world.run(Duration.ofMinutes(1));
        assertThat(world.provider.canaries()).isOne();
    }

    /** The provider answers reads but accepts no writes, long enough to be noticed. */
    private void lose() {
        world.run(Duration.ofMinutes(1));
        assertThat(world.published().of(A)).isEqualTo(5_000);
        world.provider.condition(Condition.READ_ONLY);
        world.run(Duration.ofMinutes(6));
        assertThat(world.eventTypes()).contains(Event.Type.TEST_WRITES_FAIL);
    }

    private TestWriteHistory history() {
        return world.loop().view().orElseThrow().testWrites().get(World.DNS);
    }

    private Event event(Event.Type type) {
        return world.events.stream()
                .filter(event -> event.type() == type)
                .reduce((older, newer) -> newer)
                .orElseThrow();
    }
}

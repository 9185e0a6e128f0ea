package dev.trimtab.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.sync.SyncStatus;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nothing is written for released names, not even for a drain or a failover. */
class ReleaseTest {
    private static final SteeredName HOLD_WWW = SteeredName.of("_trimtab-hold.www.steer.example.com");
    private static final SteeredName HOLD_ZONE = SteeredName.of("_trimtab-hold.steer.example.com");
    private static final Shares HALF = new Shares(new TreeMap<>(Map.of(World.A, 5_000, World.B, 5_000)));

    private static Intervention.Claim claim(World world) {
        return new Intervention.Claim(
                "alice", "by hand", world.now, world.now.plus(Duration.ofDays(365)), new TreeSet<>());
    }

    private static void release(World world, Intervention.Freeze.Scope scope) {
        world.interventions().put(new Intervention.Freeze("release", Optional.of(World.WWW), scope, claim(world)));
    }

    private static void drain(World world) {
        world.interventions()
                .put(new Intervention.Drain("drain", World.A, new TreeSet<>(), new TreeSet<>(), claim(world)));
    }

    @Test
    void a_released_name_is_not_written_even_for_a_drain_or_a_failover() {
        World world = new World().run(Duration.ofSeconds(20));
        int before = world.writes();
        Optional<Publication> plan = world.view().publication();
        release(world, Intervention.Freeze.Scope.WRITES);
        drain(world);
        world.run(Duration.ofSeconds(30));
        world.fail(World.B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(60));
        assertThat(world.writes()).isEqualTo(before);
        assertThat(world.view().publication()).isEqualTo(plan);

        world.repair(World.B);
        world.interventions().end("release", world.now);
        world.run(Duration.ofSeconds(60));
        assertThat(world.published().of(World.A)).isZero();
    }

    @Test
    void records_that_a_person_edits_stay_as_they_are() {
        World world = new World().run(Duration.ofSeconds(20));
        release(world, Intervention.Freeze.Scope.WRITES);
        world.provider.putForeign(World.WWW, "www CNAME by-hand.example.net");
        int before = world.writes();
        world.run(Duration.ofMinutes(5));
        assertThat(world.writes()).isEqualTo(before);
        assertThat(world.provider.look(World.WWW).raw()).contains("by-hand");
    }

    @Test
    void records_that_a_request_has_replaced_are_read_at_once() {
        World world = new World().run(Duration.ofSeconds(20));
        release(world, Intervention.Freeze.Scope.WRITES);
        world.run(Duration.ofSeconds(20));

        world.provider.putForeign(World.WWW, "www CNAME legacy.example.net");
        world.loop().recordsChanged(World.WWW);
        world.run(Duration.ofSeconds(3));

        assertThat(world.view().syncStatuses().get(World.DNS)).satisfies(status -> {
            assertThat(status.state()).isEqualTo(SyncStatus.State.BLOCKED);
            assertThat(status.others()).isPresent();
        });
    }

    @Test
    void a_release_with_weights_sets_them_once_and_then_writes_nothing() {
        World world = new World();
        drain(world);
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(World.A)).isZero();

        release(world, Intervention.Freeze.Scope.WEIGHTS);
        world.run(Intervention.Freeze.WEIGHTS_WITHIN);
        assertThat(world.published()).isEqualTo(HALF);
        int before = world.writes();
        world.run(Duration.ofMinutes(2));
        assertThat(world.writes()).isEqualTo(before);
        assertThat(world.published()).isEqualTo(HALF);
    }

    @Test
    void a_text_record_in_the_zone_stops_writes_although_no_name_server_is_known() {
        World world = new World().run(Duration.ofSeconds(20));
        assertThat(world.provider.authoritativeServers()).isEmpty();
        world.provider.texts(HOLD_ZONE, "v=spf1 -all", "Hold: alice, by hand");
        int before = world.writes();
        drain(world);
        world.run(Duration.ofSeconds(30));
        assertThat(world.writes()).isEqualTo(before);
        assertThat(world.view().syncStatuses().get(World.DNS).trouble())
                .contains("_trimtab-hold.steer.example.com", "Hold: alice, by hand");

        world.provider.texts(HOLD_ZONE, "v=spf1 -all");
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(World.A)).isZero();
    }

    @Test
    void a_text_record_is_reported_within_a_minute_with_one_read_per_minute() {
        World world = new World().run(Duration.ofSeconds(20));
        assertThat(world.view().syncStatuses().get(World.DNS).trouble()).isEmpty();
        int before = world.provider.textsRead().size();

        world.provider.texts(HOLD_WWW, "hold: bob");
        world.run(Duration.ofSeconds(65));
        assertThat(world.view().syncStatuses().get(World.DNS).trouble()).contains("hold: bob");
        assertThat(world.view().syncStatuses().get(World.DNS).state()).isEqualTo(SyncStatus.State.IN_SYNC);
        world.run(Duration.ofMinutes(5));
        assertThat(world.provider.textsRead().stream().skip(before).filter(HOLD_WWW::equals))
                .hasSizeBetween(2, 7);

        world.provider.texts(HOLD_WWW);
        world.run(Duration.ofSeconds(65));
        assertThat(world.view().syncStatuses().get(World.DNS).trouble()).isEmpty();
    }

    @Test
    @Tag("slow")
    void while_hold_records_cannot_be_read_users_leave_a_failing_cdn_and_returns_wait() {
        World world = new World().run(Duration.ofSeconds(20));
        world.provider.textsUnreadable(true);

        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(World.A)).isZero();
        assertThat(world.events)
                .filteredOn(event -> event.type() == Event.Type.PROVIDER_DEGRADED)
                .singleElement()
                .satisfies(event -> assertThat(event.sentence()).contains("_trimtab-hold", "returns no TXT records"));

        world.repair(World.A);
        world.run(Duration.ofMinutes(10));
        assertThat(world.published().of(World.A)).isZero();
        assertThat(world.view().syncStatuses().get(World.DNS).hold()).isPresent();

        world.provider.textsUnreadable(false);
        world.run(Duration.ofMinutes(5));
        assertThat(world.published()).isEqualTo(HALF);
        assertThat(world.view().syncStatuses().get(World.DNS).hold()).isEmpty();
    }

    @Test
    void a_known_text_record_stops_failovers_until_a_read_shows_that_it_is_gone() {
        World world = new World().run(Duration.ofSeconds(20));
        world.provider.hold(World.WWW);
        world.run(Duration.ofSeconds(65));
        int before = world.writes();

        world.provider.textsUnreadable(true);
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofMinutes(2));
        assertThat(world.writes()).isEqualTo(before);
        assertThat(world.view().syncStatuses().get(World.DNS).trouble()).contains(HOLD_WWW.value());

        world.provider.texts(HOLD_WWW);
        world.provider.textsUnreadable(false);
        world.provider.textsUnreadable(HOLD_ZONE);
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(World.A)).isZero();
    }

    @Test
    void a_text_record_that_a_write_found_deleted_stops_no_later_failover() {
        World world = new World().run(Duration.ofSeconds(20));
        world.provider.hold(World.WWW);
        world.run(Duration.ofSeconds(65));
        world.provider.texts(HOLD_WWW);
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(World.A)).isZero();

        world.provider.textsUnreadable(true);
        world.repair(World.A);
        world.run(Duration.ofMinutes(5));
        world.fail(World.B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(30));
        assertThat(world.provider.look(World.WWW).answers())
                .allSatisfy(held -> assertThat(held.answer().toString()).doesNotContain("edge-b"));
    }

    @Test
    void a_new_configuration_does_not_forget_a_text_record_that_cannot_be_read_now() {
        World world = new World().run(Duration.ofSeconds(20));
        world.provider.hold(World.WWW);
        world.run(Duration.ofSeconds(65));
        int before = world.writes();

        world.provider.textsUnreadable(true);
        world.configure(Automation.AUTO);
        world.run(Duration.ofMinutes(5));
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(30));
        assertThat(world.writes()).isEqualTo(before);
    }

    @Test
    void a_text_record_stops_failovers_although_the_one_of_the_parent_cannot_be_read() {
        World world = new World().run(Duration.ofSeconds(20));
        int before = world.writes();

        world.provider.textsUnreadable(HOLD_ZONE);
        world.provider.hold(World.WWW);
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(30));
        assertThat(world.writes()).isEqualTo(before);
    }

    @Test
    void a_short_failure_to_read_hold_records_is_no_alarm_while_nothing_is_written() {
        World world = new World().run(Duration.ofSeconds(20));
        world.provider.textsUnreadable(true);
        world.run(Duration.ofMinutes(2));
        assertThat(world.view().syncStatuses().get(World.DNS).hold()).isEmpty();
        world.run(Duration.ofMinutes(4));
        assertThat(world.view().syncStatuses().get(World.DNS).hold()).isPresent();
    }

    @Test
    void foreign_records_of_a_released_name_count_from_their_first_read() {
        World world = new World().run(Duration.ofSeconds(20));
        world.interventions()
                .put(new Intervention.Freeze(
                        "r1", Optional.of(World.WWW), Intervention.Freeze.Scope.WRITES, world.claim()));
        world.provider.putForeign(World.WWW, "CNAME legacy.example.net");
        world.loop().recordsChanged(World.WWW);
        world.run(Duration.ofMillis(250));

        assertThat(world.view().foreign()).isTrue();
    }
}

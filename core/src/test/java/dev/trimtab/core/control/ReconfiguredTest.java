package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A new configuration is published after its targets were seen to work. No users are moved before. */
class ReconfiguredTest {
    private static final CdnId C = new CdnId("c");
    private final World world = new World();

    @Test
    void users_stay_on_a_removed_cdn_until_its_replacement_has_been_probed() {
        world.run(Duration.ofSeconds(30));
        Shares before = world.published();
        world.with(Specs.edge(C)).with(Specs.origin(ORIGIN));

        targets(target(C, "c.example.net", 100), target(ORIGIN, "origin.example.net", 0));
        world.run(Duration.ofSeconds(90));
        assertThat(world.published()).isEqualTo(before);
        assertThat(world.eventTypes()).doesNotContain(Event.Type.ROUND_FAILED);
        assertThat(world.view().syncStatuses().get(World.DNS))
                .as("what the alert TrimtabNotPublished needs")
                .matches(status -> !status.inSync() && !status.trouble().isEmpty());

        world.truth.put(C, new Outcome.Pass());
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(C)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void a_return_in_the_same_plan_does_not_keep_users_on_a_removed_cdn() {
        world.run(Duration.ofSeconds(30));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.repair(A);
        world.with(Specs.edge(C));
        targets(
                target(A, "edge-a.example.net", 50),
                target(C, "c.example.net", 50),
                target(ORIGIN, "origin.example.net", 0));
        world.run(Duration.ofSeconds(90));

        world.truth.put(C, new Outcome.Pass());
        world.run(Duration.ofSeconds(20));
        assertThat(world.published().of(B)).isZero();
    }

    @Test
    void users_leave_a_removed_cdn_completely() {
        world.run(Duration.ofSeconds(30));

        targets(target(B, "edge-b.example.net", 100), target(ORIGIN, "origin.example.net", 0));
        world.run(Duration.ofSeconds(3));

        assertThat(world.published().bp()).isEqualTo(Map.of(B, Shares.WHOLE));
    }

    @Test
    void a_new_address_is_published_only_after_a_successful_probe() {
        world.run(Duration.ofSeconds(30));
        assertThat(served()).containsExactlyInAnyOrder("edge-a.example.net", "edge-b.example.net");

        targets(
                target(A, "edge-a.exmaple.net", 50),
                target(B, "edge-b.exmaple.net", 50),
                target(ORIGIN, "origin.example.net", 0));
        world.fail(A, FailureClass.NXDOMAIN);
        world.fail(B, FailureClass.NXDOMAIN);
        int calls = world.provider.calls();
        world.run(Duration.ofSeconds(150));
        assertThat(world.provider.calls() - calls).as("no request every second").isLessThan(20);
        assertThat(served()).containsExactlyInAnyOrder("edge-a.example.net", "edge-b.example.net");

        world.repair(A);
        world.repair(B);
        world.run(Duration.ofMinutes(6));
        assertThat(served()).containsExactlyInAnyOrder("edge-a.exmaple.net", "edge-b.exmaple.net");
    }

    @Test
    void a_drain_that_was_written_earlier_does_not_publish_a_new_address() {
        world.run(Duration.ofSeconds(30));
        drain(A);

        targets(target(A, "edge-a.example.net", 50), target(B, "edge-b.exmaple.net", 50));
        world.fail(B, FailureClass.NXDOMAIN);
        world.run(Duration.ofSeconds(90));

        assertThat(served()).containsExactly("edge-b.example.net");
    }

    @Test
    void a_drain_that_waits_for_room_sends_users_to_a_new_cdn_only_after_its_probes() {
        world.run(Duration.ofSeconds(30));
        world.with(Specs.edge(B).maxShareBp(6_000));
        drain(A);
        world.run(Duration.ofMinutes(3));
        assertThat(world.published().of(A)).isPositive();

        world.with(Specs.edge(C));
        targets(
                target(A, "edge-a.example.net", 50),
                target(B, "edge-b.example.net", 50),
                target(C, "c.example.net", 50),
                target(ORIGIN, "origin.example.net", 0));
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(C)).isZero();

        world.repair(C);
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(A)).isZero();
    }

    private void drain(CdnId cdn) {
        Intervention.Claim claim = new Intervention.Claim(
                "operator", "maintenance", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
        world.interventions().put(new Intervention.Drain("d1", cdn, new TreeSet<>(), new TreeSet<>(), claim));
        world.run(Duration.ofSeconds(5));
    }

    @Test
    void a_configured_new_address_does_not_count_as_drift() {
        world.publish(1, PublishSpec.Drift.REPORT);
        world.run(Duration.ofSeconds(30));

        targets(
                target(A, "edge-a.example.org", 50),
                target(B, "edge-b.example.org", 50),
                target(ORIGIN, "origin.example.net", 0));
        world.run(Duration.ofMinutes(3));

        assertThat(served()).containsExactlyInAnyOrder("edge-a.example.org", "edge-b.example.org");
        assertThat(world.eventTypes()).doesNotContain(Event.Type.DRIFT);
    }

    @Test
    void a_new_address_starts_with_unknown_health() {
        world.run(Duration.ofSeconds(30));
        targets(
                target(A, "other.example.net", 50),
                target(B, "edge-b.example.net", 50),
                target(ORIGIN, "origin.example.net", 0));
        world.run(Duration.ofSeconds(1));
        assertThat(world.view().verdicts().get(RegionId.DEFAULT).get(A).state()).isEqualTo(Verdict.State.UNKNOWN);
        assertThat(world.view().verdicts().get(RegionId.DEFAULT).get(B).state()).isEqualTo(Verdict.State.HEALTHY);
    }

    @Test
    void a_blocked_return_starts_with_its_first_step() {
        world.run(Duration.ofSeconds(30));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        Intervention.Claim claim = new Intervention.Claim(
                "operator", "a release", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.RETURNS, claim));
        world.repair(A);
        world.run(Duration.ofSeconds(90));
        assertThat(world.published().of(A)).isZero();

        world.interventions().end("f1", world.now);
        world.run(Duration.ofSeconds(3));
        assertThat(world.published().of(A)).isEqualTo(100);
    }

    @Test
    void without_stored_state_a_return_continues_from_the_published_share() {
        world.run(Duration.ofSeconds(30));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.repair(A);
        while (world.published().of(A) < 1_100) {
            world.run(Duration.ofSeconds(1));
        }

        world.restartWithoutDisk();
        int writes = world.writes();
        while (world.writes() == writes) {
            world.run(Duration.ofSeconds(1));
        }
        assertThat(world.published().of(A)).isBetween(1_100, 2_100);
    }

    @Test
    void without_stored_state_only_cdns_that_are_preferred_to_the_single_answer_count_as_failed() {
        World one = World.withOneAnswer().run(Duration.ofSeconds(30));
        one.silent.addAll(List.of("ams", "fra", "iad"));
        one.run(Duration.ofMinutes(1));
        one.restartWithoutDisk();
        one.run(Duration.ofSeconds(5));
        assertThat(one.published().of(A)).isEqualTo(Shares.WHOLE);
        assertThat(one.view().targetStates().allIn()).isTrue();

        one.silent.clear();
        one.fail(A, FailureClass.STATUS);
        one.run(Duration.ofSeconds(15));
        one.repair(A);
        one.restartWithoutDisk();
        one.run(Duration.ofSeconds(8));
        assertThat(one.published().of(B)).as("during the hold-down of a").isEqualTo(Shares.WHOLE);
    }

    private List<String> served() {
        return world.provider.applied().getLast().answers().stream()
                .map(answer -> ((Answer.Cname) answer.answer()).host().value())
                .toList();
    }

    private void targets(TargetSpec... targets) {
        NameSpec old = World.spec(Automation.AUTO).names().get(WWW);
        NameSpec next = Specs.from(old).targets(List.of(targets)).build();
        world.configure(new TreeMap<>(Map.of(WWW, next)));
    }

    private static TargetSpec target(CdnId cdn, String host, int weight) {
        return new TargetSpec(
                cdn, new Answer.Cname(new HostName(host)), new TreeMap<>(Map.of(RegionId.DEFAULT, weight)), "");
    }

    @Test
    void a_signal_of_a_cdn_that_the_name_does_not_use_delays_no_new_weight() {
        world.signals = new LoadSignals(1, new TreeMap<>(Map.of(C, 0.9)));
        world.run(Duration.ofMinutes(10));

        for (int weight : List.of(60, 70)) {
            targets(target(A, "edge-a.example.net", weight), target(B, "edge-b.example.net", 100 - weight));
            world.run(Duration.ofSeconds(10));
            assertThat(world.published().of(A)).isEqualTo(100 * weight);
        }
    }
}

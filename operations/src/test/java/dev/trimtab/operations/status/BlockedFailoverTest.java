package dev.trimtab.operations.status;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.DNS;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.control.Course;
import dev.trimtab.core.control.World;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.operations.fake.MemoryDrills;
import dev.trimtab.operations.round.ControllerRound;
import dev.trimtab.operations.round.OperatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users who cannot leave a failing CDN: the message for each cause, and the cases without a message. */
class BlockedFailoverTest {

    private final World world = OperatedWorld.of(new World());

    private Intervention.Claim claim(String reason) {
        return new Intervention.Claim("anna", reason, world.now, world.now.plus(Duration.ofHours(8)), new TreeSet<>());
    }

    /** Failovers that are blocked ten seconds after edge-a has failed. */
    private BlockedFailover afterTenSeconds() {
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        List<BlockedFailover> blocked =
                RoundProblems.blocked(world.loop().view().orElseThrow());
        assertThat(blocked).hasSize(1);
        return blocked.getFirst();
    }

    private List<Event> alarms() {
        return world.events.stream()
                .filter(event -> event.type() == Event.Type.FAILOVER_BLOCKED)
                .toList();
    }

    private void assertReported(BlockedFailover blocked, Blocker.Kind kind, String lift) {
        assertThat(blocked.blocker().kind()).isEqualTo(kind);
        assertThat(blocked.blocker().lift().text()).isEqualTo(lift);
        assertThat(blocked.pages()).isTrue();
        assertThat(alarms()).singleElement().satisfies(event -> {
            assertThat(event.sentence()).isEqualTo(blocked.sentence());
            assertThat(event.facts()).containsEntry("lift", lift).containsEntry("blocker", kind.word());
        });
    }

    @Test
    void a_successful_failover_raises_no_alarm() {
        world.run(Duration.ofMinutes(1));
        for (int i = 0; i < 3; i++) {
            world.fail(A, FailureClass.STATUS);
            world.run(Duration.ofMinutes(1));
            world.repair(A);
            world.run(Duration.ofMinutes(10));
        }

        assertThat(world.writes()).isGreaterThan(6);
        assertThat(alarms()).isEmpty();
    }

    @Test
    void a_blocking_freeze_is_reported_with_its_actor_and_the_planned_move() {
        world.run(Duration.ofMinutes(1));
        world.interventions()
                .put(new Intervention.Freeze(
                        "f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim("release")));
        BlockedFailover blocked = afterTenSeconds();

        assertReported(blocked, Blocker.Kind.FREEZE, "trimtab unfreeze f1");
        assertThat(blocked.sentence())
                .isEqualTo("50 % of the users of www.steer.example.com get errors: edge-a has failed since 10:01:00 UTC"
                        + " (status), and an operator has stopped all changes. Would move to edge-b 100 %. Held by freeze f1 of anna (release)."
                        + " What helps: trimtab unfreeze f1");

        world.interventions().end("f1", world.now);
        world.run(Duration.ofSeconds(3));
        assertThat(RoundProblems.blocked(world.loop().view().orElseThrow())).isEmpty();
        world.run(Duration.ofMinutes(5));
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.FAILOVER_UNBLOCKED);
    }

    @Test
    void a_failover_that_waits_for_approval_is_reported_with_its_digest() {
        world.run(Duration.ofMinutes(1));
        world.configure(Automation.RECOMMEND);
        BlockedFailover blocked = afterTenSeconds();

        String digest = world.view().decision().wanted().orElseThrow().digest();
        assertReported(blocked, Blocker.Kind.APPROVAL, "trimtab approve www.steer.example.com " + digest);
    }

    @Test
    void a_plan_from_a_clock_that_was_ahead_does_not_repeat_the_alarm_for_an_approval() {
        world.run(Duration.ofMinutes(1));
        world.configure(Automation.RECOMMEND);
        world.now = world.now.minus(Duration.ofHours(1));
        world.run(Duration.ofMinutes(1));

        assertThat(afterTenSeconds().blocker().kind()).isEqualTo(Blocker.Kind.APPROVAL);
        assertThat(alarms()).hasSize(1);
    }

    @Test
    void an_observed_name_is_listed_without_an_alarm() {
        world.run(Duration.ofMinutes(1));
        world.configure(Automation.OBSERVE);
        BlockedFailover blocked = afterTenSeconds();

        assertThat(blocked.blocker().kind()).isEqualTo(Blocker.Kind.OBSERVE);
        assertThat(blocked.pages()).isFalse();
        assertThat(alarms()).isEmpty();
    }

    @Test
    void an_observed_name_with_a_pin_gets_the_command_that_ends_the_pin() {
        world.run(Duration.ofMinutes(1));
        Shares shares = new Shares(new TreeMap<>(Map.of(A, Shares.WHOLE)));
        world.interventions().put(new Intervention.Pin("p1", WWW, Optional.empty(), shares, claim("trial")));
        world.run(Duration.ofSeconds(10));
        world.configure(Automation.OBSERVE);

        assertReported(afterTenSeconds(), Blocker.Kind.PIN, "trimtab unpin p1, then drain edge-a");
    }

    @Test
    void a_drain_of_the_only_healthy_edge_is_reported_with_the_command_that_ends_it() {
        world.run(Duration.ofMinutes(1));
        world.interventions()
                .put(new Intervention.Drain("d1", B, new TreeSet<>(), new TreeSet<>(), claim("maintenance")));
        world.run(Duration.ofSeconds(10));

        assertReported(afterTenSeconds(), Blocker.Kind.DRAIN, "trimtab undrain d1");
    }

    @Test
    void a_blocking_pin_is_reported_with_the_command_that_ends_it() {
        world.run(Duration.ofMinutes(1));
        Shares shares = new Shares(new TreeMap<>(Map.of(A, 7_000, B, 3_000)));
        world.interventions().put(new Intervention.Pin("p1", WWW, Optional.empty(), shares, claim("trial")));
        world.run(Duration.ofSeconds(10));
        BlockedFailover blocked = afterTenSeconds();

        assertReported(blocked, Blocker.Kind.PIN, "trimtab unpin p1");
        assertThat(blocked.shareBp()).isEqualTo(7_000);
    }

    @Test
    void a_configured_rule_is_reported_with_the_command_that_overrides_it() {
        world.run(Duration.ofMinutes(1));
        SafetyRuleSpec rule = new SafetyRuleSpec(
                "b-at-most-80", Fact.SHARE_OF, Optional.of(B), SafetyRuleSpec.Bound.AT_MOST, 8_000, Duration.ZERO);
        world.loop()
                .reload(Specs.from(World.spec(Automation.AUTO))
                        .safetyRules(List.of(rule))
                        .build());

        assertReported(
                afterTenSeconds(),
                Blocker.Kind.OWN_RULE,
                "trimtab drain edge-a --ttl 1h --reason incident --override-rule b-at-most-80, if you accept that");
    }

    @Test
    void a_full_healthy_target_is_reported_as_missing_capacity() {
        world.with(Specs.edge(B).maxShareBp(6_000));
        world.run(Duration.ofMinutes(1));
        BlockedFailover blocked = afterTenSeconds();

        assertThat(blocked.blocker().kind()).isEqualTo(Blocker.Kind.CAPACITY);
        assertThat(blocked.shareBp()).isBetween(1, 4_000);
        assertThat(alarms()).hasSize(1);
    }

    @Test
    void a_target_that_answers_again_raises_no_new_alarm() {
        world.with(Specs.edge(B).maxShareBp(6_000));
        world.run(Duration.ofMinutes(1));
        afterTenSeconds();
        world.run(Duration.ofMinutes(3));

        world.repair(A);
        world.run(Duration.ofMinutes(2));

        assertThat(alarms()).as("the one for the full target").hasSize(1);
    }

    @Test
    void users_who_stay_on_a_sorry_page_because_the_others_are_full() {
        world.with(Specs.cdn(ORIGIN, CdnKind.STATIC)).with(Specs.edge(B).maxShareBp(6_000));
        world.run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofMinutes(10));
        world.repair(B);
        world.run(Duration.ofMinutes(1));

        assertThat(RoundProblems.blocked(world.loop().view().orElseThrow()))
                .first()
                .satisfies(blocked -> {
                    assertThat(blocked.sentence()).contains("get the sorry page of origin");
                    assertThat(blocked.blocker().kind()).isEqualTo(Blocker.Kind.CAPACITY);
                });
    }

    @Test
    void without_health_of_other_targets_the_missing_quorum_is_reported() {
        world.run(Duration.ofMinutes(1));
        world.truth.remove(B);
        world.truth.remove(ORIGIN);
        world.run(Duration.ofMinutes(7));

        assertReported(
                afterTenSeconds(),
                Blocker.Kind.NO_QUORUM,
                "trimtab drain edge-a --ttl 1h --reason incident, if another CDN works");
    }

    @Test
    void a_follower_reports_a_missing_leader() {
        world.run(Duration.ofMinutes(1));
        world.leadership.lose();

        assertReported(
                afterTenSeconds(),
                Blocker.Kind.NO_LEADER,
                "see runbook no-leader (/runbooks/no-leader at any controller)");
    }

    @Test
    void a_provider_that_refuses_writes_is_reported() {
        world.run(Duration.ofMinutes(1));
        world.provider.condition(FakeDnsProvider.Condition.READ_ONLY);
        BlockedFailover blocked = afterTenSeconds();

        assertReported(
                blocked,
                Blocker.Kind.PROVIDER,
                "trimtab provider check " + DNS + ", or change the records at your DNS provider");
        assertThat(blocked.shareBp())
                .as("the plan has no share there, but DNS still has")
                .isEqualTo(5_000);
    }

    @Test
    void when_all_targets_fail_the_origin_and_the_probe_are_suspected() {
        world.run(Duration.ofMinutes(1));
        world.fail(B, FailureClass.STATUS);
        world.fail(ORIGIN, FailureClass.STATUS);
        BlockedFailover blocked = afterTenSeconds();

        assertReported(blocked, Blocker.Kind.NOTHING_HEALTHY, "trimtab explain www.steer.example.com");
        assertThat(blocked.sentence()).startsWith("All users").contains("edge-a, edge-b");
    }

    @Test
    void when_all_certificates_are_rejected_the_agents_are_suspected_too() {
        world.run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.TLS);
        world.fail(B, FailureClass.TLS);
        world.fail(ORIGIN, FailureClass.TLS);
        world.run(Duration.ofSeconds(10));

        assertThat(RoundProblems.blocked(world.loop().view().orElseThrow()))
                .singleElement()
                .satisfies(blocked -> assertThat(blocked.sentence())
                        .contains(
                                "Check what they share: the certificates, or the agents' CA certificates and clocks"));
    }

    @Test
    void a_healthy_target_without_proof_is_reported_as_unproven() {
        world.run(Duration.ofMinutes(1));
        world.fail(B, FailureClass.STATUS);
        world.fail(ORIGIN, FailureClass.STATUS);
        afterTenSeconds();
        NameView view = world.view();
        SortedMap<CdnId, Verdict> verdicts = new TreeMap<>(view.verdicts().get(RegionId.DEFAULT));
        verdicts.put(B, healthy(verdicts.get(B)));

        assertThat(seen(judged(view, verdicts))).singleElement().satisfies(blocked -> {
            assertThat(blocked.blocker().kind()).isEqualTo(Blocker.Kind.NO_PROVEN_DESTINATION);
            assertThat(blocked.sentence()).contains("Nothing proves that edge-b would do better");
        });
    }

    @Test
    void no_drain_is_suggested_for_a_released_name() {
        world.run(Duration.ofMinutes(1));
        world.truth.remove(B);
        world.truth.remove(ORIGIN);
        world.run(Duration.ofMinutes(7));
        world.interventions()
                .put(new Intervention.Freeze(
                        "r1", Optional.empty(), Intervention.Freeze.Scope.WRITES, claim("by hand")));

        assertReported(afterTenSeconds(), Blocker.Kind.NO_QUORUM, "change the records yourself: the name is released");
    }

    @Test
    void a_recovered_target_is_reported_with_the_time_from_which_it_gets_users() {
        world.ttl(Duration.ofMinutes(1));
        world.run(Duration.ofMinutes(1));
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofMinutes(1));
        world.repair(B);
        world.run(Duration.ofSeconds(4));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(7));

        assertThat(RoundProblems.blocked(world.loop().view().orElseThrow()))
                .singleElement()
                .satisfies(blocked -> assertThat(blocked.sentence())
                        .contains("edge-a keeps 82 %: users wait until 10:02:35 UTC at the latest,"
                                + " because the other edges failed"));
    }

    @Test
    void a_built_in_rule_is_reported_with_its_numbers() {
        world.run(Duration.ofMinutes(1));
        world.interventions()
                .put(new Intervention.Freeze(
                        "f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim("release")));
        afterTenSeconds();
        NameView view = world.view();
        Decision frozen = view.decision();
        Decision held = new Decision(
                frozen.current(),
                frozen.wanted(),
                frozen.move(),
                Optional.of(RuleResult.hold("names-at-once", "8 of 20 names would leave", "waiting")),
                Decision.Disposition.HOLD,
                frozen.because(),
                frozen.at(),
                frozen.verdicts(),
                List.of());

        assertThat(seen(decided(view, held))).singleElement().satisfies(blocked -> {
            assertThat(blocked.blocker().kind()).isEqualTo(Blocker.Kind.BUILT_IN_RULE);
            assertThat(blocked.sentence())
                    .contains("names-at-once: 8 of 20 names would leave")
                    .endsWith("--override-rule names-at-once, if you accept that");
        });
    }

    @Test
    @Tag("slow")
    void five_percent_of_failing_probes_raise_no_alarm() {
        assertThat(eventsInNoise(Duration.ofMinutes(5))).isNotEmpty().doesNotContain(Event.Type.FAILOVER_BLOCKED);
    }

    @Test
    @Tag("decisions")
    void five_percent_of_failing_probes_raise_no_alarm_in_an_hour() {
        assertThat(eventsInNoise(Duration.ofHours(1))).isNotEmpty().doesNotContain(Event.Type.FAILOVER_BLOCKED);
    }

    private static List<Event.Type> eventsInNoise(Duration time) {
        Course course = new Course(new SplittableRandom(7));
        course.everyday = 0.05;
        ControllerRound round =
                new ControllerRound(course.lazy.loop, List::of, new MemoryDrills(), course.lazy.events::add);
        for (long second = 0; second < time.toSeconds(); second++) {
            course.pass(Duration.ofSeconds(1));
            course.reportAll();
            round.run(course.now);
        }
        return course.lazy.events.stream().map(Event::type).toList();
    }

    private List<BlockedFailover> seen(NameView view) {
        return BlockedFailover.of(world.loop().view().orElseThrow(), List.of(view));
    }

    private static Verdict healthy(Verdict verdict) {
        return new Verdict(
                verdict.target(),
                verdict.region(),
                Verdict.State.HEALTHY,
                verdict.since(),
                Optional.empty(),
                3,
                3,
                List.of(),
                "clean");
    }

    private static NameView decided(NameView view, Decision decision) {
        return changed(view, view.verdicts(), decision);
    }

    private static NameView judged(NameView view, SortedMap<CdnId, Verdict> verdicts) {
        return changed(view, new TreeMap<>(Map.of(RegionId.DEFAULT, verdicts)), view.decision());
    }

    private static NameView changed(
            NameView view, SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts, Decision decision) {
        return new NameView(
                view.spec(),
                verdicts,
                view.interventions(),
                view.targetStates(),
                decision,
                view.lastMove(),
                view.publication(),
                view.syncStatuses(),
                view.division(),
                view.changes(),
                view.context());
    }

    @Test
    void after_a_restart_resolvers_show_that_an_unreadable_provider_lacks_the_failover() {
        world.run(Duration.ofMinutes(1));
        world.provider.condition(FakeDnsProvider.Condition.UNREACHABLE);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofMinutes(2));
        world.restart();
        world.events.clear();
        world.resolved.put("fra", B);
        world.run(Duration.ofMinutes(2));
        assertThat(alarms()).isEmpty();

        world.resolved.put("fra", A);
        world.run(Duration.ofSeconds(10));
        assertThat(alarms())
                .singleElement()
                .satisfies(event -> assertThat(event.facts()).containsEntry("blocker", "provider"));
    }
}

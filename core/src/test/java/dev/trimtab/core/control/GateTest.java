package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.CdnSpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.contract.BypassGateContract.Manner;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.Attribution;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.fake.FakeDnsProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The gate of an origin: requested, proven by probes, used and closed. If it does not open, the origin gets no users.
 */
class GateTest {
    private static final CdnSpec.Bypass GATED = new CdnSpec.Bypass(
            Optional.of("https://gate.example.net/"), Optional.empty(), Duration.ofSeconds(10), Optional.empty());
    private static final CdnSpec.Bypass VETOED = new CdnSpec.Bypass(
            Optional.empty(), Optional.empty(), Duration.ofSeconds(10), Optional.of("it holds the accounts"));
    private static final Instant NOW = World.START;

    @Test
    void the_origin_gets_users_after_its_gate_opened_and_later_probes_passed() {
        World world = gated();
        bothEdges(world);
        Instant failed = world.now;
        while (!world.gate.isOpen()) {
            assertThat(world.now).isBefore(failed.plusSeconds(20));
            world.run(Duration.ofSeconds(1));
        }
        assertThat(world.published().of(ORIGIN))
                .as("no probe has started since")
                .isZero();
        world.run(Duration.ofSeconds(5));
        assertThat(world.published().of(ORIGIN)).isEqualTo(1_800);
        assertThat(world.gate.openings()).isEqualTo(1);
    }

    @Test
    void failures_behind_a_closed_gate_are_not_remembered_as_a_fault() {
        World world = new World().with(origin(GATED));
        world.fail(ORIGIN, FailureClass.CONNECT);
        world.run(Duration.ofSeconds(40));

        assertThat(world.view().targetStates().allIn()).isTrue();
    }

    @Test
    void a_rule_that_keeps_a_gate_closed_is_shown_as_the_reason() {
        World world = new World().with(origin(GATED));
        world.fail(ORIGIN, FailureClass.CONNECT);
        world.run(Duration.ofSeconds(40));
        world.configure(List.of(new SafetyRuleSpec(
                "one-edge", Fact.EDGES_LIVE, Optional.empty(), SafetyRuleSpec.Bound.AT_LEAST, 1, Duration.ZERO)));
        bothEdges(world);
        world.run(Duration.ofMinutes(2));

        assertThat(world.view().decision().because())
                .containsOnlyOnce("the gate of origin is not opened, because rule one-edge (edges.live at least 1)");
        assertThat(world.gate.asked()).doesNotContain(OriginGate.Request.OPEN);

        world.configure(List.of());
        world.run(Duration.ofSeconds(20));
        assertThat(world.gate.isOpen()).isTrue();
    }

    @Test
    void a_gate_is_opened_although_a_rule_waits_for_a_healthy_target() {
        World world = new World().with(origin(GATED));
        world.fail(ORIGIN, FailureClass.CONNECT);
        world.run(Duration.ofSeconds(40));
        world.configure(List.of(new SafetyRuleSpec(
                "one-works",
                Fact.TARGETS_HEALTHY,
                Optional.empty(),
                SafetyRuleSpec.Bound.AT_LEAST,
                1,
                Duration.ofMinutes(1))));
        bothEdges(world);
        world.run(Duration.ofSeconds(20));
        assertThat(world.gate.isOpen()).isTrue();
    }

    @Test
    void a_gate_is_opened_for_an_origin_that_probes_cannot_reach_without_it() {
        World world = new World().with(origin(GATED));
        world.fail(ORIGIN, FailureClass.CONNECT);
        world.run(Duration.ofSeconds(40));
        bothEdges(world);
        Instant failed = world.now;
        while (!world.gate.isOpen()) {
            assertThat(world.now).isBefore(failed.plusSeconds(20));
            world.run(Duration.ofSeconds(1));
        }
        world.repair(ORIGIN);
        world.run(Duration.ofSeconds(15));
        assertThat(world.published().of(ORIGIN)).isEqualTo(1_800);
    }

    @Test
    void a_gate_is_not_opened_without_need() {
        World world = gated();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(B)).isEqualTo(10_000);
        assertThat(world.gate.asked()).doesNotContain(OriginGate.Request.OPEN);
    }

    @Test
    void the_gate_closes_some_time_after_users_have_left_the_origin() {
        World world = gated();
        bothEdges(world);
        world.run(Duration.ofSeconds(25));
        assertThat(world.published().of(ORIGIN)).isEqualTo(1_800);
        world.repair(A);
        world.repair(B);
        world.run(Duration.ofMinutes(6));
        assertThat(world.published().of(ORIGIN)).isZero();
        assertThat(world.gate.isOpen()).isTrue();
        world.run(OriginGate.IDLE_MAX.plusSeconds(30));
        assertThat(world.gate.isOpen()).isFalse();
    }

    @Test
    void a_gate_that_refuses_keeps_users_from_the_origin_and_raises_an_alarm() {
        World world = gated();
        world.gate.behaves(Manner.REFUSES);
        bothEdges(world);
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(ORIGIN)).isZero();
        assertThat(world.events).anySatisfy(event -> {
            assertThat(event.type()).isEqualTo(Event.Type.GATE_REFUSED);
            assertThat(event.toString()).contains("not today");
        });
        assertThat(world.view()
                        .decision()
                        .wanted()
                        .orElseThrow()
                        .reasons()
                        .get(RegionId.DEFAULT)
                        .toString())
                .contains("origin gets no more share: the gate did not open: not today");
    }

    @Test
    void a_veto_keeps_users_from_the_origin_without_a_gate_request() {
        World world = new World()
                .with(origin(new CdnSpec.Bypass(
                        GATED.gate(), Optional.empty(), Duration.ofSeconds(10), Optional.of("it holds the accounts"))))
                .run(Duration.ofSeconds(30));
        bothEdges(world);
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(ORIGIN)).isZero();
        assertThat(world.gate.asked()).doesNotContain(OriginGate.Request.OPEN);
        assertThat(world.view()
                        .decision()
                        .wanted()
                        .orElseThrow()
                        .reasons()
                        .get(RegionId.DEFAULT)
                        .toString())
                .contains("veto: it holds the accounts");
    }

    @Test
    void users_on_an_origin_with_a_new_veto_stay_while_the_edges_fail_and_then_return() {
        World world = new World().run(Duration.ofSeconds(10));
        bothEdges(world);
        world.run(Duration.ofSeconds(10));

        world.with(origin(VETOED)).run(Duration.ofSeconds(30));
        assertThat(world.published().of(ORIGIN)).isEqualTo(1_800);

        world.repair(A);
        world.repair(B);
        world.run(Duration.ofMinutes(6));
        assertThat(world.published().bp()).isEqualTo(Map.of(A, 5_000, B, 5_000));
    }

    @Test
    void users_leave_an_origin_with_a_veto_when_their_pin_ends() {
        World world = new World().with(origin(VETOED)).run(Duration.ofSeconds(10));
        pinToOrigin(world);

        world.interventions().end("p1", world.now);
        world.run(Duration.ofMinutes(3));

        assertThat(world.published().bp()).isEqualTo(Map.of(A, 5_000, B, 5_000));
    }

    @Test
    void users_stay_on_an_origin_with_a_veto_as_far_as_the_edges_are_full_and_a_return_still_ends() {
        World world = new World()
                .with(Specs.edge(A).maxShareBp(4_500))
                .with(Specs.edge(B).maxShareBp(4_500))
                .run(Duration.ofSeconds(10));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(ORIGIN)).isEqualTo(1_800);

        world.with(origin(VETOED)).repair(A);
        world.run(Duration.ofMinutes(5));

        assertThat(world.published().bp()).isEqualTo(Map.of(A, 4_500, B, 4_500, ORIGIN, 1_000));
        assertThat(world.view().targetStates().allIn()).isTrue();
    }

    @Test
    void users_return_from_an_origin_whose_gate_does_not_answer_a_new_leader() {
        World world = gated();
        bothEdges(world);
        world.run(Duration.ofSeconds(25));
        world.gate.behaves(Manner.BREAKS);
        world.restart();

        world.repair(A);
        world.repair(B);
        world.run(Duration.ofMinutes(6));

        assertThat(world.published().bp()).isEqualTo(Map.of(A, 5_000, B, 5_000));
    }

    @Test
    void a_closed_gate_is_no_evidence_against_the_vantages() {
        World world = new World()
                .with(origin(GATED))
                .withNames(name -> name.targets(List.of(
                        Specs.target(A, 1, List.of(RegionId.DEFAULT)),
                        Specs.target(ORIGIN, 0, List.of(RegionId.DEFAULT)))));
        world.gate.behaves(Manner.REFUSES);
        world.fail(ORIGIN, FailureClass.CONNECT);
        world.run(Duration.ofSeconds(10));

        world.fail(A, FailureClass.CONNECT);
        world.run(Duration.ofSeconds(10));

        assertThat(world.view().verdicts().get(RegionId.DEFAULT).values())
                .extracting(Verdict::attribution)
                .containsExactly(Attribution.EDGE, Attribution.ORIGIN);
    }

    @Test
    void without_a_gate_the_origin_is_used_at_once() {
        World world = new World().run(Duration.ofSeconds(30));
        bothEdges(world);
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(ORIGIN)).isEqualTo(1_800);
    }

    @Test
    void a_late_answer_to_an_open_request_does_not_count_for_a_close_request() {
        World world = gated();
        world.trouble.gateIsSlow = true;
        bothEdges(world);
        while (world.trouble.waiting.isEmpty()) {
            assertThat(world.now).isBefore(NOW.plusSeconds(100));
            world.run(Duration.ofSeconds(1));
        }
        world.repair(A);
        world.repair(B);
        world.run(Duration.ofSeconds(100));
        world.trouble.gateIsSlow = false;
        world.trouble.waiting.forEach(Runnable::run);
        assertThat(world.gate.isOpen()).isTrue();
        world.run(Duration.ofMinutes(3));
        assertThat(world.gate.isOpen()).as("no name needs it any more").isFalse();
    }

    @Test
    void removing_an_open_gate_from_the_configuration_raises_an_alarm() {
        World world = gated();
        bothEdges(world);
        world.run(Duration.ofSeconds(25));
        assertThat(world.gate.isOpen()).isTrue();
        world.with(Specs.origin(ORIGIN).maxShareBp(2_000)).run(Duration.ofSeconds(1));
        assertThat(world.events).anySatisfy(event -> {
            assertThat(event.type()).isEqualTo(Event.Type.GATE_REFUSED);
            assertThat(event.sentence()).contains("origin: the gate is no longer configured", "close it by hand");
        });
    }

    @Test
    @Tag("slow")
    void the_gate_is_not_closed_while_a_pin_sends_users_to_an_origin_that_probes_cannot_reach() {
        World world = closedToProbes();
        pinToOrigin(world);
        List<OriginGate.Request> before = world.gate.asked();
        world.run(OriginGate.PROOF_MAX.plusMinutes(2));
        assertThat(world.published().of(ORIGIN)).isEqualTo(1_000);
        assertThat(since(before, world)).doesNotContain(OriginGate.Request.CLOSE);

        world.interventions().end("p1", world.now);
        world.repair(A);
        world.repair(B);
        world.run(Duration.ofMinutes(5));
        assertThat(world.published().of(ORIGIN)).isZero();
        assertThat(world.gate.isOpen())
                .as("resolvers may still know the origin")
                .isTrue();
        world.run(OriginGate.IDLE_MAX);
        assertThat(world.gate.isOpen()).isFalse();
    }

    @Test
    void a_gate_that_does_not_answer_a_new_leader_takes_no_users_from_the_origin() {
        World world = gated();
        bothEdges(world);
        world.run(Duration.ofSeconds(25));
        int writes = world.writes();

        world.gate.behaves(Manner.BREAKS);
        world.restart();
        world.run(OriginGate.ANSWER_MAX.plusSeconds(30));

        assertThat(world.published().of(ORIGIN)).isEqualTo(1_800);
        assertThat(world.writes()).isEqualTo(writes);
        world.repair(A);
        world.run(Duration.ofSeconds(30));
        assertThat(world.published().of(B)).as("users leave the dead edge").isZero();
    }

    @Test
    void a_gate_without_an_answer_is_asked_to_open_for_as_long_as_the_origin_has_users() {
        World world = closedToProbes();
        pinToOrigin(world);
        world.gate.behaves(Manner.BREAKS);
        world.restart();
        List<OriginGate.Request> before = world.gate.asked();
        world.run(OriginGate.ANSWER_MAX.multipliedBy(2));
        assertThat(since(before, world)).hasSizeGreaterThan(40).containsOnly(OriginGate.Request.OPEN);
        assertThat(world.events).extracting(Event::type).doesNotContain(Event.Type.GATE_REFUSED);
    }

    @Test
    void a_new_leader_does_not_close_the_gate_of_an_origin_with_users() {
        World world = closedToProbes();
        pinToOrigin(world);
        List<OriginGate.Request> before = world.gate.asked();
        world.restart();
        world.run(OriginGate.PROOF_MAX.plusMinutes(2));
        assertThat(since(before, world)).containsOnly(OriginGate.Request.OPEN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void a_gate_stays_open_while_resolvers_may_have_cached_the_origin(boolean newLeader) {
        World world = gated().withNames(name -> name.ttl(Duration.ofMinutes(15)));
        bothEdges(world);
        world.run(Duration.ofMinutes(6));
        assertThat(world.published().of(ORIGIN)).isPositive();
        world.repair(A);
        world.repair(B);
        while (world.published().of(ORIGIN) > 0) {
            assertThat(world.now).isBefore(NOW.plusSeconds(3_600));
            world.run(Duration.ofSeconds(1));
        }
        if (newLeader) {
            world.restart();
        }

        world.run(Duration.ofMinutes(14));
        assertThat(world.gate.isOpen()).isTrue();
        assertThat(world.events).extracting(Event::sentence).doesNotContain("origin: the gate is closing");
        world.run(Duration.ofMinutes(12));
        assertThat(world.gate.isOpen()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_gate_stays_open_for_the_users_of_a_removed_name_until_it_is_retired(boolean newLeader) {
        World world = gated();
        bothEdges(world);
        world.run(Duration.ofSeconds(25));
        assertThat(world.published().of(ORIGIN)).isPositive();
        world.configure(new TreeMap<>());
        if (newLeader) {
            world.restart();
        }

        world.run(OriginGate.IDLE_MAX.plusMinutes(2));
        assertThat(world.gate.isOpen()).isTrue();
        assertThat(world.events)
                .extracting(Event::sentence)
                .filteredOn(text -> text.contains("trimtab retire www"))
                .hasSize(1);

        world.stored.remove(World.WWW);
        world.run(OriginGate.IDLE_MAX.minusMinutes(1));
        assertThat(world.gate.isOpen()).isTrue();
        world.run(Duration.ofMinutes(2));
        assertThat(world.gate.isOpen()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_gate_stays_open_for_a_ttl_that_is_no_longer_configured(boolean retired) {
        World world = gated().withNames(name -> name.ttl(Duration.ofMinutes(30)));
        pinToOrigin(world);
        if (retired) {
            world.configure(new TreeMap<>());
            world.run(Duration.ofSeconds(10));
            world.stored.remove(World.WWW);
        } else {
            world.withNames(name -> name.ttl(Duration.ofSeconds(30)));
            world.interventions().end("p1", world.now);
        }

        world.run(Duration.ofMinutes(29));
        assertThat(world.gate.isOpen()).isTrue();
        world.run(Duration.ofMinutes(6));
        assertThat(world.gate.isOpen()).isFalse();
    }

    @Test
    void nobody_is_advised_to_close_a_gate_that_other_names_need() {
        World world = gated();
        pinToOrigin(world);
        world.stored.put(SteeredName.of("old.steer.example.com"), world.stored.get(World.WWW));

        world.run(Duration.ofMinutes(3));
        assertThat(world.events).extracting(Event::sentence).noneMatch(text -> text.contains("close it by hand"));

        world.interventions().end("p1", world.now);
        world.run(Duration.ofMinutes(3));
        assertThat(world.events).extracting(Event::sentence).anyMatch(text -> text.contains("close it by hand"));
    }

    @Test
    void a_removed_name_does_not_delay_the_report_that_a_gate_does_not_answer() {
        World world = gated();
        pinToOrigin(world);
        world.stored.put(SteeredName.of("old.steer.example.com"), world.stored.get(World.WWW));
        world.interventions().end("p1", world.now);
        world.run(Duration.ofMinutes(3));
        assertThat(world.published().of(ORIGIN)).isZero();
        world.gate.behaves(Manner.BREAKS);
        world.restart();
        bothEdges(world);

        world.run(OriginGate.ANSWER_MAX.plusSeconds(30));

        assertThat(world.events).extracting(Event::type).contains(Event.Type.GATE_REFUSED);
    }

    @Test
    void a_new_leader_neither_opens_nor_closes_a_gate_for_a_removed_name() {
        World world = gated();
        bothEdges(world);
        world.run(Duration.ofSeconds(25));
        List<OriginGate.Request> before = world.gate.asked();
        world.configure(new TreeMap<>());
        world.restart();

        world.run(Duration.ofMinutes(3));
        assertThat(since(before, world)).isEmpty();
    }

    @Test
    void a_long_ttl_does_not_delay_the_report_that_a_gate_does_not_answer() {
        World world = gated().withNames(name -> name.ttl(Duration.ofHours(1)));
        world.gate.behaves(Manner.BREAKS);
        bothEdges(world);

        world.run(OriginGate.ANSWER_MAX.plusSeconds(30));

        assertThat(world.events).extracting(Event::type).contains(Event.Type.GATE_REFUSED);
    }

    @Test
    void a_new_leader_closes_no_gate_before_it_has_read_the_records() {
        World world = closedToProbes();
        pinToOrigin(world);
        List<OriginGate.Request> before = world.gate.asked();
        world.provider.condition(FakeDnsProvider.Condition.UNREACHABLE);
        world.restartWithoutDisk();
        world.run(Duration.ofMinutes(5));
        assertThat(since(before, world)).isEmpty();

        world.provider.condition(FakeDnsProvider.Condition.WELL);
        world.run(Duration.ofMinutes(5));
        assertThat(since(before, world)).containsOnly(OriginGate.Request.OPEN);
    }

    @Test
    void a_new_leader_closes_no_gate_that_plans_need() {
        World world = gated();
        bothEdges(world);
        while (!world.gate.isOpen()) {
            assertThat(world.now).isBefore(NOW.plusSeconds(100));
            world.run(Duration.ofMillis(250));
        }
        List<OriginGate.Request> before = world.gate.asked();
        world.restart();
        world.run(Duration.ofSeconds(30));
        assertThat(since(before, world)).containsOnly(OriginGate.Request.OPEN);
        assertThat(world.published().of(ORIGIN)).isEqualTo(1_800);
    }

    @Test
    void a_new_leader_closes_a_gate_that_no_plan_needs() {
        World world = gated();
        bothEdges(world);
        world.run(Duration.ofSeconds(25));
        world.repair(A);
        world.repair(B);
        world.run(Duration.ofMinutes(6));
        assertThat(world.gate.isOpen()).isTrue();
        world.restart();
        world.run(OriginGate.RETRY_AFTER.plusSeconds(5));
        assertThat(world.gate.isOpen()).isFalse();
    }

    @Test
    void the_gate_is_not_closed_while_a_provider_still_sends_users_to_the_origin() {
        FakeDnsProvider one = new FakeDnsProvider(new ProviderId("one"), FakeDnsProvider.EXACT);
        FakeDnsProvider other = new FakeDnsProvider(new ProviderId("other"), FakeDnsProvider.EXACT);
        World world = new World(
                        new TreeMap<ProviderId, DnsProvider>(Map.of(one.id(), one, other.id(), other)),
                        (server, name, type, timeout) -> {
                            throw new IllegalStateException("the fakes have no servers");
                        })
                .with(origin(GATED))
                .run(Duration.ofSeconds(40));
        bothEdges(world);
        world.run(Duration.ofSeconds(25));
        assertThat(other.applied().getLast().shares().of(ORIGIN)).isEqualTo(1_800);

        other.condition(FakeDnsProvider.Condition.READ_ONLY);
        world.repair(A);
        world.repair(B);
        world.run(OriginGate.IDLE_MAX.plusMinutes(10));
        assertThat(one.applied().getLast().shares().of(ORIGIN)).isZero();
        assertThat(other.applied().getLast().shares().of(ORIGIN)).isEqualTo(1_800);
        assertThat(world.gate.isOpen()).isTrue();

        other.condition(FakeDnsProvider.Condition.WELL);
        world.run(OriginGate.IDLE_MAX.plusMinutes(5));
        assertThat(world.gate.isOpen()).isFalse();
    }

    @Test
    @Tag("slow")
    void a_leader_change_does_not_end_a_hold_down_while_the_origin_has_all_users() {
        for (Capabilities.Weights weights : List.of(Capabilities.Weights.EXACT, Capabilities.Weights.ONE_OF)) {
            World world = new World(new Capabilities(
                            weights,
                            10_000,
                            Capabilities.CompareAndSet.VALUE,
                            true,
                            false,
                            Set.of(RecordType.CNAME, RecordType.ADDRESS),
                            Duration.ZERO))
                    .with(Specs.origin(ORIGIN).bypass(GATED))
                    .run(Duration.ofSeconds(40));
            world.configure(new TreeMap<>(Map.of(
                    World.WWW,
                    Specs.from(world.view().spec())
                            .failback(Duration.ofMinutes(20), Duration.ofHours(1), Duration.ofSeconds(5))
                            .build())));
            bothEdges(world);
            world.run(Duration.ofSeconds(25));
            assertThat(world.published().of(ORIGIN)).isEqualTo(10_000);

            world.repair(A);
            world.run(Duration.ofMinutes(2));
            int writes = world.writes();
            world.restart();
            world.run(Duration.ofMinutes(2));
            assertThat(world.published().of(ORIGIN)).as("with %s", weights).isEqualTo(10_000);
            assertThat(world.writes()).isEqualTo(writes);

            world.run(Duration.ofMinutes(20));
            assertThat(world.published().of(A)).as("after the hold-down").isPositive();
        }
    }

    @Test
    void a_gate_request_in_doubt_is_repeated_with_its_token_until_a_timeout() {
        OriginGate.Step asked = OriginGate.Closed.NEVER_ASKED.next(withEvidence(true, false, false, null), "t1", NOW);
        assertThat(asked.request()).contains(OriginGate.Request.OPEN);
        OriginGate.Answer doubt = new OriginGate.Answer.InDoubt("no answer");
        OriginGate.Step again =
                asked.gate().next(withEvidence(true, false, false, doubt), "t2", NOW.plus(OriginGate.AGAIN_AFTER));
        assertThat(again.request()).contains(OriginGate.Request.OPEN);
        assertThat(again.gate().token()).isEqualTo("t1");
        OriginGate.Step over =
                again.gate().next(withEvidence(true, false, false, doubt), "t3", NOW.plus(OriginGate.ANSWER_MAX));
        assertThat(over.request()).contains(OriginGate.Request.CLOSE);
        assertThat(over.gate().passable()).isFalse();
        assertThat(over.gate().sentence()).contains("no answer within 120 s");
    }

    @Test
    void a_gate_without_proof_is_closed_and_retried_later() {
        OriginGate gate = OriginGate.Closed.NEVER_ASKED
                .next(withEvidence(true, false, false, null), "t1", NOW)
                .gate();
        gate = gate.next(withEvidence(true, false, false, new OriginGate.Answer.Accepted()), "t2", NOW.plusSeconds(1))
                .gate();
        OriginGate.Step step = gate.next(
                withEvidence(true, false, false, null), "t3", NOW.plusSeconds(1).plus(OriginGate.PROOF_MAX));
        assertThat(step.request()).contains(OriginGate.Request.CLOSE);
        Instant closed = NOW.plusSeconds(2).plus(OriginGate.PROOF_MAX);
        gate = step.gate()
                .next(withEvidence(true, false, false, new OriginGate.Answer.Accepted()), "t4", closed)
                .gate();
        assertThat(gate.next(withEvidence(true, false, true, null), "t5", closed.plusSeconds(10))
                        .request())
                .isEmpty();
        assertThat(gate.next(withEvidence(true, false, true, null), "t5", closed.plus(OriginGate.RETRY_AFTER))
                        .request())
                .contains(OriginGate.Request.OPEN);
    }

    @Test
    void only_probes_after_the_gates_answer_count_as_proof() {
        OriginGate gate = OriginGate.Closed.NEVER_ASKED
                .next(withEvidence(true, false, true, null), "t1", NOW)
                .gate();
        assertThat(gate.next(withEvidence(true, false, true, null), "t2", NOW.plusSeconds(3))
                        .gate()
                        .passable())
                .as("it has not answered")
                .isFalse();
        OriginGate.Observation probed = new OriginGate.Observation(
                true,
                false,
                true,
                false,
                opened -> opened.equals(NOW.plusSeconds(4)),
                OriginGate.PROOF_MAX,
                Optional.of(new OriginGate.Answer.Accepted()));
        assertThat(gate.next(probed, "t3", NOW.plusSeconds(4)).gate().passable())
                .isTrue();
    }

    @Test
    void a_slow_origin_gets_users_of_dead_edges_after_its_gate_opened() {
        World world = gated();
        world.slow.put(ORIGIN, Duration.ofMillis(60));
        world.run(Duration.ofSeconds(10));

        bothEdges(world);
        world.run(Duration.ofSeconds(25));

        assertThat(world.published().of(ORIGIN)).isEqualTo(1_800);
    }

    @Test
    void a_pin_to_the_origin_opens_its_gate() {
        World world = gated().run(OriginGate.RETRY_AFTER);

        pinToOrigin(world);

        assertThat(world.gate.isOpen()).isTrue();
    }

    @Test
    void a_gate_that_refuses_to_open_for_a_pin_is_not_asked_in_every_round() {
        World world = gated().run(OriginGate.RETRY_AFTER);
        world.gate.behaves(Manner.REFUSES);
        List<OriginGate.Request> before = world.gate.asked();

        pinToOrigin(world);
        world.run(Duration.ofSeconds(30));

        assertThat(since(before, world)).containsExactly(OriginGate.Request.OPEN);
    }

    @Test
    void a_pin_that_a_safety_rule_holds_does_not_keep_the_gate_closed_in_a_failover() {
        World world = gated();
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.WRITES, world.claim()));
        world.interventions()
                .put(new Intervention.Pin(
                        "p1", World.WWW, Optional.empty(), Shares.inProportion(Map.of(A, 1L)), world.claim()));
        world.run(Duration.ofSeconds(1));
        bothEdges(world);
        world.run(Duration.ofSeconds(10));

        world.interventions().end("f1", world.now);
        world.run(Duration.ofSeconds(25));

        assertThat(world.published().of(ORIGIN)).isEqualTo(1_800);
    }

    @Test
    void a_pin_that_a_safety_rule_holds_opens_no_gate() {
        World world = gated();

        world.interventions()
                .put(new Intervention.Pin(
                        "p1", World.WWW, Optional.empty(), Shares.inProportion(Map.of(ORIGIN, 1L)), world.claim()));
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(ORIGIN)).isZero();
        assertThat(world.gate.asked()).doesNotContain(OriginGate.Request.OPEN);
    }

    @Test
    void a_gate_that_did_not_open_is_asked_again_although_it_never_confirms_that_it_closed() {
        World world = gated();
        world.gate.behaves(Manner.BREAKS);
        bothEdges(world);
        world.run(OriginGate.ANSWER_MAX.plusSeconds(20));
        List<OriginGate.Request> before = world.gate.asked();
        assertThat(before).endsWith(OriginGate.Request.CLOSE);

        world.run(OriginGate.RETRY_AFTER);

        assertThat(since(before, world)).contains(OriginGate.Request.OPEN);
    }

    @Test
    void the_reasons_name_the_refusal_of_a_gate_that_keeps_probes_from_the_origin() {
        World world = new World().with(origin(GATED));
        world.fail(ORIGIN, FailureClass.CONNECT);
        world.gate.behaves(Manner.REFUSES);
        world.run(Duration.ofSeconds(10));

        bothEdges(world);
        world.run(Duration.ofSeconds(20));

        assertThat(world.view().decision().wanted().orElseThrow().reasons().toString())
                .contains("the gate did not open: not today");
    }

    private static OriginGate.Observation withEvidence(
            boolean wanted, boolean carries, boolean proven, OriginGate.@Nullable Answer answer) {
        return new OriginGate.Observation(
                wanted, carries, !carries, false, opened -> proven, OriginGate.PROOF_MAX, Optional.ofNullable(answer));
    }

    static CdnSpecBuilder gatedOrigin() {
        return origin(GATED);
    }

    private static CdnSpecBuilder origin(CdnSpec.Bypass bypass) {
        return Specs.origin(ORIGIN).maxShareBp(2_000).bypass(bypass);
    }

    private static World gated() {
        return new World().with(origin(GATED)).run(Duration.ofSeconds(40));
    }

    /** Both edges fail, the gate has opened, and the origin refuses probes. */
    private static World closedToProbes() {
        World world = gated();
        world.fail(ORIGIN, FailureClass.STATUS);
        bothEdges(world);
        world.run(Duration.ofSeconds(30));
        assertThat(world.gate.isOpen()).isTrue();
        assertThat(world.published().of(ORIGIN)).isZero();
        return world;
    }

    private static void pinToOrigin(World world) {
        world.interventions()
                .put(new Intervention.Pin(
                        "p1",
                        World.WWW,
                        Optional.empty(),
                        Shares.inProportion(Map.of(A, 9L, ORIGIN, 1L)),
                        new Intervention.Claim(
                                "operator",
                                "both edges fail",
                                world.now,
                                world.now.plus(Duration.ofHours(1)),
                                new TreeSet<>(Set.of("all-targets-red")))));
        world.run(Duration.ofSeconds(5));
        assertThat(world.published().of(ORIGIN))
                .as("%s", world.view().decision())
                .isEqualTo(1_000);
    }

    /** The requests to the gate after {@code before}. */
    private static List<OriginGate.Request> since(List<OriginGate.Request> before, World world) {
        List<OriginGate.Request> asked = world.gate.asked();
        return asked.subList(before.size(), asked.size());
    }

    private static void bothEdges(World world) {
        world.fail(A, FailureClass.STATUS);
        world.fail(B, FailureClass.TIMEOUT);
    }
}

package dev.trimtab.agent.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.agent.probe.Checks;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.ProbeResult.Turn;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProbeSchedulerTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Check CHECK = Checks.http(80);
    private static final Outcome FAIL = new Outcome.Fail(FailureClass.STATUS);

    private final ProbeScheduler scheduler = new ProbeScheduler(2);

    @Test
    void the_vantages_probes_are_evenly_distributed_over_the_interval() {
        for (int vantages = 1; vantages <= 9; vantages++) {
            for (int turn = 0; turn < vantages; turn++) {
                Duration slot = INTERVAL.dividedBy(vantages);
                Duration phase = ProbePhase.phase(CHECK.id(), INTERVAL, turn, vantages);
                Duration first = ProbePhase.phase(CHECK.id(), INTERVAL, 0, vantages);
                assertThat(first).isLessThan(slot);
                assertThat(phase.minus(first))
                        .isEqualTo(INTERVAL.multipliedBy(turn).dividedBy(vantages));
            }
        }
    }

    @Test
    void many_checks_are_distributed_over_their_slot() {
        long early = IntStream.range(0, 1_000)
                .filter(i ->
                        ProbePhase.phase(Checks.id("c" + i), INTERVAL, 0, 1).toMillis() < 500)
                .count();
        assertThat(early).isBetween(400L, 600L);
    }

    @Test
    @Tag("slow")
    void every_new_check_is_probed_within_one_interval() {
        Check[] checks = IntStream.range(0, 1_000)
                .mapToObj(i -> new Check(
                        Checks.id("c" + i),
                        CHECK.answer(),
                        CHECK.probeAt(),
                        Checks.request(CHECK).host("www" + i + ".example.test").done(),
                        CHECK.assertions(),
                        CHECK.detect()))
                .toArray(Check[]::new);
        for (int offset = 0; offset < 5; offset++) {
            ProbeScheduler wide = new ProbeScheduler(256);
            Instant assigned = T0.plusMillis(offset * 237L);
            wide.assign(new Assignment("d", new VantageId("fra"), 1, 3, List.of(checks), List.of()), assigned);
            Set<CheckId> probed = new HashSet<>();
            for (Instant now = assigned; !now.isAfter(assigned.plus(INTERVAL)); now = now.plusMillis(1)) {
                for (ProbeScheduler.Order order : wide.due(now)) {
                    probed.add(order.check().id());
                    wide.finished(
                            new ProbeResult(
                                    order.check().id(), order.turn(), new Outcome.Pass(), PhaseDurations.NONE, ""),
                            0,
                            now);
                }
            }
            assertThat(probed)
                    .as("assigned %s ms into the interval", offset * 237)
                    .hasSize(1_000);
        }
    }

    @Test
    void a_passing_check_is_probed_once_per_interval() {
        assign(CHECK);
        int probes = 0;
        for (int step = 0; step < 100; step++) {
            Instant now = T0.plusMillis(100L * step);
            for (ProbeScheduler.Order order : scheduler.due(now)) {
                assertThat(order.turn()).isEqualTo(Turn.INTERVAL);
                probes++;
                finish(order, new Outcome.Pass(), 0, now);
            }
        }
        assertThat(probes).isEqualTo(10);
    }

    @Test
    void a_failure_is_confirmed_at_once_until_the_fall_limit_or_a_pass() {
        assign(CHECK);
        Instant now = scheduler.nextDue().orElseThrow();
        finish(only(now), FAIL, 1, now);
        ProbeScheduler.Order confirmation = only(now);
        assertThat(confirmation.turn()).isEqualTo(Turn.CONFIRMATION);
        finish(confirmation, FAIL, 2, now);
        assertThat(scheduler.due(now)).isEmpty();
        now = scheduler.nextDue().orElseThrow();
        finish(only(now), FAIL, 1, now);
        finish(only(now), new Outcome.Pass(), 0, now);
        assertThat(scheduler.due(now)).isEmpty();
    }

    @Test
    void probes_of_the_same_check_do_not_overlap() {
        assign(CHECK);
        Instant now = scheduler.nextDue().orElseThrow();
        ProbeScheduler.Order order = only(now);
        scheduler.suspicionReceived(CHECK.id().target(), now);
        assertThat(scheduler.due(now.plus(INTERVAL.multipliedBy(5)))).isEmpty();
        finish(order, new Outcome.Pass(), 0, now.plus(INTERVAL.multipliedBy(5)));
        assertThat(only(now.plus(INTERVAL.multipliedBy(5))).turn()).isEqualTo(Turn.SUSPICION);
    }

    @Test
    void a_late_probe_is_confirmed_once_while_it_still_runs() {
        ProbeScheduler wide = usual(Duration.ofMillis(4), 10);
        Instant begun = wide.nextDue().orElseThrow();
        assertThat(wide.due(begun))
                .singleElement()
                .satisfies(order -> assertThat(order.lateInterval()).isFalse());
        Instant late = wide.nextDue().orElseThrow();
        assertThat(Duration.between(begun, late)).isBetween(Duration.ofMillis(54), Duration.ofMillis(62));
        assertThat(wide.due(late)).containsExactly(new ProbeScheduler.Order(CHECK, Turn.CONFIRMATION, true, false));
        assertThat(wide.due(late.plusMillis(900))).isEmpty();

        // Both probes time out. They count as two consecutive failures, and no third probe is started.
        Instant timeout = begun.plus(CHECK.detect().timeout());
        wide.finished(probe(Turn.INTERVAL, FAIL, PhaseDurations.NONE), 1, timeout);
        assertThat(wide.due(timeout)).isEmpty();
        wide.finished(probe(Turn.CONFIRMATION, FAIL, PhaseDurations.NONE), 2, timeout.plusMillis(54));
        assertThat(wide.due(timeout.plusMillis(54)).stream()
                        .filter(order -> order.turn() != Turn.INTERVAL)
                        .toList())
                .isEmpty();
        assertThat(freeSlots(wide, timeout.plusMillis(54))).isBetween(9, 10);
    }

    @Test
    void a_late_probe_and_its_confirmation_take_one_slot_each() {
        ProbeScheduler wide = usual(Duration.ofMillis(4), 10);
        assertThat(wide.due(wide.nextDue().orElseThrow())).hasSize(1);
        Instant late = wide.nextDue().orElseThrow();
        assertThat(wide.due(late)).hasSize(1);
        assertThat(freeSlots(wide, late)).isEqualTo(8);
    }

    @Test
    void a_slow_but_successful_probe_causes_only_one_additional_probe() {
        ProbeScheduler wide = usual(Duration.ofMillis(4), 10);
        Instant begun = wide.nextDue().orElseThrow();
        assertThat(wide.due(begun)).hasSize(1);
        Instant late = wide.nextDue().orElseThrow();
        assertThat(wide.due(late)).hasSize(1);
        wide.finished(probe(Turn.CONFIRMATION, new Outcome.Pass(), took(4)), 0, late.plusMillis(4));
        wide.finished(probe(Turn.INTERVAL, new Outcome.Pass(), took(70)), 0, late.plusMillis(20));
        assertThat(wide.due(late.plusMillis(20))).isEmpty();
        assertThat(freeSlots(wide, late.plusMillis(20))).isEqualTo(10);
    }

    @Test
    void after_a_suspicion_a_hanging_probe_is_confirmed_sooner_and_sends_no_suspicion() {
        ProbeScheduler wide = usual(Duration.ofMillis(4), 10);
        Instant suspected = wide.nextDue().orElseThrow().minus(INTERVAL.dividedBy(2));
        wide.suspicionReceived(CHECK.id().target(), suspected);
        assertThat(wide.due(suspected)).hasSize(1);
        assertThat(wide.due(suspected.plusMillis(8))).isEmpty();
        assertThat(wide.due(suspected.plusMillis(9)))
                .containsExactly(new ProbeScheduler.Order(CHECK, Turn.CONFIRMATION, false, false));
    }

    @Test
    void with_half_of_the_slots_in_use_a_late_probe_is_not_confirmed_before_its_timeout() {
        ProbeScheduler narrow = usual(Duration.ofMillis(4), 2);
        Instant begun = narrow.nextDue().orElseThrow();
        assertThat(narrow.due(begun)).hasSize(1);
        Instant late = narrow.nextDue().orElseThrow();
        assertThat(narrow.due(late)).isEmpty();
        assertThat(freeSlots(narrow, late)).isEqualTo(1);
    }

    @Test
    void lateness_depends_on_the_usual_duration_and_ends_with_the_timeout() {
        assertThat(SmoothedDuration.UNKNOWN.next(0).slowAfter(SmoothedDuration.MARGIN_MIN, INTERVAL))
                .isEmpty();
        SmoothedDuration steady = SmoothedDuration.UNKNOWN;
        SmoothedDuration wavering = SmoothedDuration.UNKNOWN;
        for (int i = 0; i < 50; i++) {
            steady = steady.next(100_000);
            wavering = wavering.next(i % 2 == 0 ? 20_000 : 180_000);
        }
        assertThat(steady.slowAfter(SmoothedDuration.MARGIN_MIN, INTERVAL)).hasValue(Duration.ofMillis(150));
        assertThat(wavering.slowAfter(SmoothedDuration.MARGIN_MIN, INTERVAL).orElseThrow())
                .isGreaterThan(Duration.ofMillis(350));
        assertThat(steady.slowAfter(SmoothedDuration.MARGIN_MIN, Duration.ofMillis(150)))
                .isEmpty();
    }

    /** A scheduler that knows the usual duration of its only check. */
    private static ProbeScheduler usual(Duration usually, int runningMax) {
        ProbeScheduler scheduler = new ProbeScheduler(runningMax);
        scheduler.assign(new Assignment("d", new VantageId("fra"), 0, 1, List.of(CHECK), List.of()), T0);
        for (int i = 0; i < 40; i++) {
            Instant now = scheduler.nextDue().orElseThrow();
            assertThat(scheduler.due(now)).hasSize(1);
            scheduler.finished(
                    probe(Turn.INTERVAL, new Outcome.Pass(), took(usually.toMillis())), 0, now.plus(usually));
        }
        return scheduler;
    }

    /** Replaces the assignment by more checks than there are slots, and counts those that start. */
    private static int freeSlots(ProbeScheduler scheduler, Instant now) {
        List<Check> many = IntStream.range(0, 20)
                .mapToObj(number -> Checks.asking(
                        Checks.request(CHECK).host(number + ".example.test").done(),
                        of(CHECK.id().target().cdn().value(), number)))
                .toList();
        scheduler.assign(new Assignment("many", new VantageId("fra"), 0, 1, many, List.of()), now);
        return scheduler.due(now.plus(INTERVAL)).size();
    }

    private static ProbeResult probe(Turn turn, Outcome outcome, PhaseDurations phases) {
        return new ProbeResult(CHECK.id(), turn, outcome, phases, "");
    }

    private static PhaseDurations took(long millis) {
        return new PhaseDurations(0, 1, 0, 1, (int) millis * 1_000);
    }

    @Test
    void suspicions_cause_at_most_one_probe_per_half_interval() {
        assign(CHECK);
        int probes = 0;
        for (int step = 0; step < 100; step++) {
            Instant now = T0.plusMillis(10L * step);
            scheduler.suspicionReceived(CHECK.id().target(), now);
            for (ProbeScheduler.Order order : scheduler.due(now)) {
                probes += order.turn() == Turn.SUSPICION ? 1 : 0;
                finish(order, new Outcome.Pass(), 0, now);
            }
        }
        assertThat(probes).isEqualTo(2);
    }

    @Test
    void concurrent_probes_are_limited() {
        Check[] checks =
                IntStream.range(0, 5).mapToObj(ProbeSchedulerTest::check).toArray(Check[]::new);
        assign(checks);
        List<ProbeScheduler.Order> first = scheduler.due(T0.plus(INTERVAL));
        assertThat(first).hasSize(2);
        assertThat(scheduler.nextDue()).isEmpty();
        finish(first.getFirst(), new Outcome.Pass(), 0, T0.plus(INTERVAL));
        assertThat(scheduler.due(T0.plus(INTERVAL))).hasSize(1);
    }

    @Test
    void a_cdn_where_every_probe_hangs_does_not_use_the_slots_of_others() {
        ProbeScheduler wide = new ProbeScheduler(40);
        Check[] checks = IntStream.range(0, 400)
                .mapToObj(number -> of(number % 2 == 0 ? "hangs" : "well", number))
                .map(check -> Checks.asking(
                        Checks.request(check)
                                .host(check.id().probe() + ".example.test")
                                .done(),
                        check))
                .toArray(Check[]::new);
        assign(wide, checks);
        int well = 0;
        int hanging = 0;
        for (int step = 0; step <= 3_000; step++) {
            Instant now = T0.plusMillis(step);
            for (ProbeScheduler.Order order : wide.due(now)) {
                if (order.check().id().target().cdn().value().equals("well")) {
                    well++;
                    wide.finished(
                            new ProbeResult(
                                    order.check().id(), order.turn(), new Outcome.Pass(), PhaseDurations.NONE, ""),
                            0,
                            now);
                } else {
                    hanging++;
                }
            }
        }
        assertThat(well)
                .as("probes of the other CDN in three intervals, and three more for each of five new checks")
                .isBetween(615, 616);
        assertThat(hanging).as("the shared half of the slots and its own").isEqualTo(30);
    }

    @Test
    void other_vantages_follow_a_suspicion_one_after_another() {
        List<Duration> after = new ArrayList<>();
        for (int turn = 0; turn < 4; turn++) {
            ProbeScheduler mine = new ProbeScheduler(4);
            mine.assign(new Assignment("d", new VantageId("fra"), turn, 4, List.of(CHECK), List.of()), T0);
            Instant own = mine.nextDue().orElseThrow();
            assertThat(mine.due(own)).hasSize(1);
            mine.finished(probe(Turn.INTERVAL, new Outcome.Pass(), PhaseDurations.NONE), 0, own);
            mine.suspicionReceived(CHECK.id().target(), own);
            after.add(Duration.between(own, mine.nextDue().orElseThrow()));
        }
        assertThat(after)
                .containsExactly(Duration.ZERO, Duration.ofMillis(5), Duration.ofMillis(10), Duration.ofMillis(15));
    }

    @Test
    void all_probes_of_a_host_stay_within_its_budget() {
        ProbeScheduler wide = new ProbeScheduler(1_000);
        Check[] checks = IntStream.range(0, 100)
                .mapToObj(number -> budgeted(check(number), 7))
                .toArray(Check[]::new);
        wide.assign(new Assignment("d", new VantageId("fra"), 0, 1, List.of(checks), List.of()), T0);
        List<Instant> probes = new ArrayList<>();
        for (int step = 0; step < 5_000; step++) {
            Instant now = T0.plusMillis(step);
            wide.suspicionReceived(checks[step % 100].id().target(), now);
            for (List<ProbeScheduler.Order> orders = wide.due(now); !orders.isEmpty(); orders = wide.due(now)) {
                for (ProbeScheduler.Order order : orders) {
                    probes.add(now);
                    wide.finished(
                            new ProbeResult(order.check().id(), order.turn(), FAIL, PhaseDurations.NONE, ""), 1, now);
                }
            }
            assertThat(wide.nextDue()).hasValueSatisfying(due -> assertThat(due).isAfter(now));
        }
        assertThat(probes).hasSize(35);
        for (int i = 7; i < probes.size(); i++) {
            assertThat(Duration.between(probes.get(i - 7), probes.get(i)))
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(1));
        }
    }

    @Test
    void an_exhausted_budget_does_not_delay_probes_of_other_hosts() {
        ProbeScheduler wide = new ProbeScheduler(1_000);
        Check greedy = budgeted(check(1), 1);
        Check more = budgeted(check(2), 1);
        Check other =
                Checks.asking(Checks.request(check(3)).host("api.example.test").done(), check(3));
        wide.assign(new Assignment("d", new VantageId("fra"), 0, 1, List.of(greedy, more, other), List.of()), T0);
        List<ProbeScheduler.Order> first = wide.due(T0.plus(INTERVAL));
        assertThat(first).extracting(order -> order.check().request().host()).contains("api.example.test");
        assertThat(first).hasSize(2);
    }

    private static Check budgeted(Check check, int budget) {
        DetectSpec detect = check.detect();
        return new Check(
                check.id(),
                check.answer(),
                check.probeAt(),
                check.request(),
                check.assertions(),
                new DetectSpec(
                        detect.interval(), detect.timeout(), detect.fall(), detect.rise(), detect.window(), budget));
    }

    private static Check check(int number) {
        return of("c" + number, 0);
    }

    /** One of several checks of a CDN. */
    private static Check of(String cdn, int number) {
        CheckId id = Checks.id(cdn);
        return new Check(
                new CheckId(id.target(), id.host(), new ProbeId("page-" + number), id.family()),
                CHECK.answer(),
                CHECK.probeAt(),
                CHECK.request(),
                CHECK.assertions(),
                CHECK.detect());
    }

    private void assign(Check... checks) {
        assign(scheduler, checks);
    }

    private static void assign(ProbeScheduler scheduler, Check... checks) {
        scheduler.assign(new Assignment("d", new VantageId("fra"), 0, 1, List.of(checks), List.of()), T0);
    }

    private ProbeScheduler.Order only(Instant now) {
        List<ProbeScheduler.Order> orders = scheduler.due(now);
        assertThat(orders).hasSize(1);
        return orders.getFirst();
    }

    private void finish(ProbeScheduler.Order order, Outcome outcome, int failedProbes, Instant now) {
        scheduler.finished(
                new ProbeResult(order.check().id(), order.turn(), outcome, PhaseDurations.NONE, ""), failedProbes, now);
    }
}

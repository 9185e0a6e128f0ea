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
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Probes of the other targets of a name, to which users may have to be moved. */
class DestinationProbesTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Check CHECK = Checks.http(80);
    private static final Outcome FAIL = new Outcome.Fail(FailureClass.STATUS);

    @Test
    void when_a_target_starts_to_fail_the_other_targets_of_its_name_are_probed_next() {
        ProbeScheduler wide = new ProbeScheduler(10);
        assign(wide, of("a", 1), of("b", 1), of("b", 2));
        Instant now = quiet(wide);

        wide.finished(new ProbeResult(of("a", 1).id(), Turn.INTERVAL, FAIL, PhaseDurations.NONE, ""), 1, now);
        assertThat(wide.due(now))
                .extracting(order -> order.check().id())
                .containsExactly(of("a", 1).id());
        Instant soon = wide.nextDue().orElseThrow();
        assertThat(soon).isEqualTo(now.plusMillis(5));
        assertThat(wide.due(soon)).singleElement().satisfies(order -> {
            assertThat(order.check().id())
                    .as("the same request")
                    .isEqualTo(of("b", 1).id());
            assertThat(order.destination()).isTrue();
        });

        // That target fails as well: both failures are confirmed, and neither triggers another probe of the other
        // target.
        wide.finished(new ProbeResult(of("b", 1).id(), Turn.SUSPICION, FAIL, PhaseDurations.NONE, ""), 1, soon);
        assertThat(wide.due(soon)).extracting(ProbeScheduler.Order::turn).containsExactly(Turn.CONFIRMATION);
        wide.finished(new ProbeResult(of("b", 1).id(), Turn.CONFIRMATION, FAIL, PhaseDurations.NONE, ""), 2, soon);
        wide.finished(new ProbeResult(of("a", 1).id(), Turn.CONFIRMATION, FAIL, PhaseDurations.NONE, ""), 2, soon);
        assertThat(wide.due(soon.plusMillis(5))).isEmpty();
    }

    @Test
    void while_a_probe_hangs_the_other_targets_are_probed() {
        ProbeScheduler wide = new ProbeScheduler(10);
        assign(wide, of("a", 1), of("b", 1));
        quiet(wide, new PhaseDurations(0, 0, 0, 0, 1_000));
        Instant began = wide.nextDue().orElseThrow();
        Check hanging = wide.due(began).getFirst().check();

        List<ProbeScheduler.Order> extra = wide.due(began.plusMillis(60));

        assertThat(extra).extracting(ProbeScheduler.Order::turn).containsExactly(Turn.CONFIRMATION, Turn.SUSPICION);
        assertThat(extra.getLast().check()).isNotEqualTo(hanging);
        assertThat(wide.due(began.plusMillis(120)))
                .as("the other target hangs, too")
                .extracting(ProbeScheduler.Order::turn)
                .containsExactly(Turn.CONFIRMATION);
        assertThat(wide.nextDue()).isEmpty();
    }

    @Test
    void after_a_stall_the_target_that_timed_out_is_probed_before_the_one_that_nearly_did() {
        ProbeScheduler wide = new ProbeScheduler(10);
        assign(wide, of("a", 1), of("b", 1));
        Instant now = quiet(wide, new PhaseDurations(0, 0, 0, 0, 1_000));
        int nearly = (int) CHECK.detect().timeout().toMillis() * 900;

        wide.finished(new ProbeResult(of("a", 1).id(), Turn.CONFIRMATION, FAIL, PhaseDurations.NONE, ""), 2, now);
        wide.finished(
                new ProbeResult(
                        of("b", 1).id(),
                        Turn.SUSPICION,
                        new Outcome.Pass(),
                        new PhaseDurations(0, 0, 0, 0, nearly),
                        ""),
                0,
                now);

        assertThat(wide.due(now.plusMillis(5)))
                .extracting(ProbeScheduler.Order::check)
                .containsExactly(of("a", 1));
        assertThat(wide.due(now.plusSeconds(1)))
                .extracting(ProbeScheduler.Order::check)
                .contains(of("b", 1));
    }

    @Test
    void a_target_that_stays_slow_and_degraded_soon_causes_no_extra_probes() {
        ProbeScheduler wide = new ProbeScheduler(10);
        assign(wide, of("a", 1), of("b", 1));
        quiet(wide, new PhaseDurations(0, 0, 0, 0, 1_000));
        for (int i = 0; i < 6; i++) {
            Instant now = wide.nextDue().orElseThrow();
            for (ProbeScheduler.Order order : wide.due(now)) {
                wide.finished(
                        new ProbeResult(
                                order.check().id(),
                                order.turn(),
                                new Outcome.Degraded(FailureClass.LATENCY),
                                new PhaseDurations(0, 0, 0, 0, 100_000),
                                ""),
                        0,
                        now);
            }
        }
        Instant began = wide.nextDue().orElseThrow();

        assertThat(wide.due(began)).isNotEmpty();
        assertThat(wide.due(began.plusMillis(100))).noneMatch(order -> order.turn() != Turn.INTERVAL);
    }

    @Test
    void when_one_of_two_targets_recovers_the_other_one_is_probed_next() {
        ProbeScheduler wide = new ProbeScheduler(10);
        assign(wide, of("a", 1), of("b", 1));
        Instant now = quiet(wide);
        wide.finished(new ProbeResult(of("a", 1).id(), Turn.INTERVAL, FAIL, PhaseDurations.NONE, ""), 5, now);
        wide.finished(new ProbeResult(of("b", 1).id(), Turn.INTERVAL, FAIL, PhaseDurations.NONE, ""), 5, now);
        assertThat(wide.due(now.plusMillis(5))).isEmpty();

        wide.finished(
                new ProbeResult(of("b", 1).id(), Turn.INTERVAL, new Outcome.Pass(), PhaseDurations.NONE, ""), 0, now);
        assertThat(wide.due(now.plusMillis(5))).singleElement().satisfies(order -> {
            assertThat(order.check().id()).isEqualTo(of("a", 1).id());
            assertThat(order.destination()).isTrue();
        });
    }

    @Test
    void many_names_that_lose_a_cdn_do_not_overload_the_next_one_with_probes() {
        ProbeScheduler wide = new ProbeScheduler(10_000);
        List<Check> checks = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            for (String cdn : List.of("a", "b")) {
                Check check = of(cdn, i);
                checks.add(Checks.asking(
                        Checks.request(check).host("www" + i + ".example.test").done(), check));
            }
        }
        assign(wide, checks.toArray(Check[]::new));
        Instant now = quiet(wide);
        for (int i = 0; i < 1_000; i++) {
            wide.finished(new ProbeResult(of("a", i).id(), Turn.INTERVAL, FAIL, PhaseDurations.NONE, ""), 1, now);
        }

        List<Integer> asked = new ArrayList<>();
        for (int step = 0; step < 500; step++) {
            for (ProbeScheduler.Order order : wide.due(now.plusMillis(step))) {
                if (order.turn() == Turn.SUSPICION) {
                    asked.add(step);
                }
            }
        }
        assertThat(asked.stream().filter(step -> step <= 5)).hasSize(ProbeScheduler.DESTINATION_PROBES_PER_SECOND + 1);
        assertThat(asked)
                .hasSizeBetween(
                        ProbeScheduler.DESTINATION_PROBES_PER_SECOND,
                        ProbeScheduler.DESTINATION_PROBES_PER_SECOND * 3 / 2);
    }

    /** After all first probes have passed: nothing is due for a moment. */
    private static Instant quiet(ProbeScheduler scheduler) {
        return quiet(scheduler, PhaseDurations.NONE);
    }

    private static Instant quiet(ProbeScheduler scheduler, PhaseDurations each) {
        Instant now = T0;
        for (int probes = 0; probes < 5_000 && now.isBefore(T0.plus(INTERVAL.multipliedBy(8))); probes++) {
            now = scheduler.nextDue().orElseThrow();
            for (ProbeScheduler.Order order : scheduler.due(now)) {
                scheduler.finished(
                        new ProbeResult(order.check().id(), order.turn(), new Outcome.Pass(), each, ""), 0, now);
            }
        }
        return now;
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

    private static void assign(ProbeScheduler scheduler, Check... checks) {
        scheduler.assign(new Assignment("d", new VantageId("fra"), 0, 1, List.of(checks), List.of()), T0);
    }
}

package dev.trimtab.agent.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.agent.probe.Checks;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How soon a new check has been probed often enough for its health to be known. */
class NewChecksTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Outcome PASS = new Outcome.Pass();
    private static final Outcome FAIL = new Outcome.Fail(FailureClass.STATUS);

    @Test
    void new_checks_are_probed_at_twice_the_rate_until_their_health_is_known() {
        ProbeScheduler scheduler = assigned(100, 1);
        int rise = check(0).detect().rise();

        List<Instant> probes = probes(scheduler, PASS, 12);

        assertThat(distances(probes.subList(0, rise))).containsOnly(INTERVAL.dividedBy(2));
        assertThat(distances(probes.subList(rise, 12))).containsOnly(INTERVAL);
        assertThat(probes.get(rise - 1)).isBeforeOrEqualTo(T0.plus(INTERVAL.multipliedBy(rise / 2)));
    }

    @Test
    void failing_new_checks_are_not_probed_more_often() {
        ProbeScheduler scheduler = assigned(100, 1);

        List<Instant> probes = probes(scheduler, FAIL, 6);

        assertThat(distances(probes.subList(1, 6)).subList(1, 4)).containsOnly(INTERVAL);
    }

    @Test
    void known_checks_are_not_new_after_another_assignment() {
        ProbeScheduler scheduler = assigned(100, 1);
        Instant last = probes(scheduler, PASS, 12).getLast();

        scheduler.assign(assignment(1), last.plusMillis(1));

        assertThat(distances(probes(scheduler, PASS, 5))).containsOnly(INTERVAL);
    }

    @Test
    void a_completely_new_configuration_causes_a_limited_number_of_additional_probes() {
        Instant end = T0.plus(INTERVAL.multipliedBy(3)).minusNanos(1);

        assertThat(until(end, assigned(3, 400))).isEqualTo(3 * 400);
        assertThat(until(end, assigned(40, 400)))
                .as("three more probes for a quarter of 40 checks")
                .isEqualTo(3 * 400 + 3 * 10);
    }

    private static ProbeScheduler assigned(int runningMax, int checks) {
        ProbeScheduler scheduler = new ProbeScheduler(runningMax);
        scheduler.assign(assignment(checks), T0);
        return scheduler;
    }

    private static Assignment assignment(int checks) {
        return new Assignment(
                "d",
                new VantageId("fra"),
                0,
                1,
                IntStream.range(0, checks).mapToObj(NewChecksTest::check).toList(),
                List.of());
    }

    /** Each check has its own host. */
    private static Check check(int number) {
        Check like = Checks.http(80);
        return new Check(
                Checks.id("c" + number),
                like.answer(),
                like.probeAt(),
                Checks.request(like).host("www" + number + ".example.test").done(),
                like.assertions(),
                like.detect());
    }

    /** The times of the next probes of the only check. A failed probe is its second consecutive failure. */
    private static List<Instant> probes(ProbeScheduler scheduler, Outcome outcome, int probes) {
        List<Instant> moments = new ArrayList<>();
        while (moments.size() < probes) {
            Instant now = scheduler.nextDue().orElseThrow();
            assertThat(probe(scheduler, outcome, now)).isEqualTo(1);
            moments.add(now);
        }
        return moments;
    }

    /** The number of probes until then, all of which pass. */
    private static int until(Instant end, ProbeScheduler scheduler) {
        int probes = 0;
        for (Instant now = T0; !now.isAfter(end); now = scheduler.nextDue().orElseThrow()) {
            probes += probe(scheduler, PASS, now);
        }
        return probes;
    }

    private static int probe(ProbeScheduler scheduler, Outcome outcome, Instant now) {
        List<ProbeScheduler.Order> orders = scheduler.due(now);
        for (ProbeScheduler.Order order : orders) {
            ProbeResult result = new ProbeResult(order.check().id(), order.turn(), outcome, PhaseDurations.NONE, "");
            scheduler.finished(result, order.check().detect().fall(), now);
        }
        return orders.size();
    }

    private static List<Duration> distances(List<Instant> moments) {
        return IntStream.range(1, moments.size())
                .mapToObj(i -> Duration.between(moments.get(i - 1), moments.get(i)))
                .toList();
    }
}

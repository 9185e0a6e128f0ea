package dev.trimtab.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.agent.probe.Checks;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.Suspicion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SuspicionSenderTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration HALF_INTERVAL =
            Checks.http(80).detect().interval().dividedBy(2);

    private final MemoryLink link = new MemoryLink();
    private final SuspicionSender sender = new SuspicionSender(new VantageId("fra"), link);

    @AfterEach
    void close() {
        sender.close();
    }

    @Test
    void suspicions_about_many_failures_stay_below_the_controllers_limit() {
        failMany(T0);
        awaitSuspicions(Suspicion.SENT_PER_SECOND);
        failMany(T0.plusSeconds(1));
        awaitSuspicions(2 * Suspicion.SENT_PER_SECOND);

        assertThat(suspicions()).hasSize(2 * Suspicion.SENT_PER_SECOND).doesNotHaveDuplicates();
        assertThat(Suspicion.SENT_PER_SECOND).isLessThan(Suspicion.ACCEPTED_PER_SECOND);
    }

    @Test
    void a_target_causes_one_suspicion_per_half_interval() {
        sender.send(check("a", "page"), T0);
        sender.send(check("a", "page"), T0.plus(HALF_INTERVAL).minusMillis(1));
        sender.send(check("a", "image"), T0);
        sender.send(check("b", "page"), T0);
        sender.send(check("a", "page"), T0.plus(HALF_INTERVAL));

        assertThat(suspicions()).containsExactly(target("a"), target("b"), target("a"));
    }

    /** Seven hundred targets fail for the first time within 700 milliseconds. */
    private void failMany(Instant begins) {
        IntStream.range(0, 700)
                .mapToObj(begins::plusMillis)
                .forEach(now -> sender.send(check("c" + now.toEpochMilli(), "page"), now));
    }

    private void awaitSuspicions(int suspicions) {
        await().atMost(Duration.ofSeconds(30)).until(() -> link.suspicions.size() >= suspicions);
    }

    /** All suspicions sent so far. The last suspicion, an hour later, marks their end. */
    private List<TargetId> suspicions() {
        sender.send(check("last", "page"), T0.plus(Duration.ofHours(1)));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> link.suspicions.stream()
                        .anyMatch(suspicion -> suspicion.target().equals(target("last"))));
        return link.suspicions.stream()
                .map(Suspicion::target)
                .takeWhile(target -> !target.equals(target("last")))
                .toList();
    }

    private static TargetId target(String cdn) {
        return Checks.id(cdn).target();
    }

    private static Check check(String cdn, String probe) {
        Check like = Checks.http(80);
        CheckId id = Checks.id(cdn);
        return new Check(
                new CheckId(id.target(), id.host(), new ProbeId(probe), id.family()),
                like.answer(),
                like.probeAt(),
                like.request(),
                like.assertions(),
                like.detect());
    }
}

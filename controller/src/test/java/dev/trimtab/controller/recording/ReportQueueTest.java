package dev.trimtab.controller.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.observe.Report;
import dev.trimtab.link.message.Assignment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReportQueueTest {
    private static final Instant START = Instant.parse("2026-11-24T10:00:00Z");
    private static final Assignment NOTHING = new Assignment("none", new VantageId("fra"), 0, 1, List.of(), List.of());

    @Test
    void dropped_reports_are_counted_at_their_position() throws InterruptedException {
        ReportQueue queue = new ReportQueue(2, 100);
        for (int i = 1; i <= 5; i++) {
            queue.offer(arrived(i));
        }
        assertThat(next(queue)).contains(arrived(1));
        queue.offer(arrived(6));
        assertThat(next(queue)).contains(arrived(2));
        assertThat(next(queue)).contains(new ReportQueue.Lost(3, at(3), at(5)));
        assertThat(next(queue)).contains(arrived(6));
        assertThat(next(queue)).isEmpty();
    }

    @Test
    void dropped_reports_at_the_end_are_counted_last() throws InterruptedException {
        ReportQueue queue = new ReportQueue(1, 100);
        queue.offer(arrived(1));
        queue.offer(arrived(2));

        assertThat(next(queue)).contains(arrived(1));
        assertThat(next(queue)).contains(new ReportQueue.Lost(1, at(2), at(2)));
        assertThat(next(queue)).isEmpty();
    }

    @Test
    void a_fifth_listener_is_refused_until_one_ends() {
        ReportTap tap = new ReportTap("test");
        ReportQueue first = tap.listen().orElseThrow();
        for (int i = 1; i < ReportTap.LISTENERS_MAX; i++) {
            assertThat(tap.listen()).isPresent();
        }
        assertThat(tap.listen()).isEmpty();
        tap.leave(first);
        assertThat(tap.listen()).isPresent();
    }

    @Test
    void a_listener_that_does_not_read_needs_only_bounded_memory() throws InterruptedException {
        ReportTap tap = new ReportTap("test");
        ReportQueue slowReader = tap.listen().orElseThrow();
        int offered = ReportQueue.REPORTS_MAX * 3;
        for (int i = 1; i <= offered; i++) {
            tap.accepted(new ReceivedReport(report(i), at(i)), NOTHING);
        }
        int taken = 0;
        long lost = 0;
        for (Optional<ReportQueue.Item> item = next(slowReader); item.isPresent(); item = next(slowReader)) {
            switch (item.get()) {
                case ReportQueue.Arrived arrived -> taken++;
                case ReportQueue.Lost gap -> lost += gap.reports();
            }
        }
        assertThat(taken).isEqualTo(ReportQueue.REPORTS_MAX);
        assertThat(taken + lost).isEqualTo(offered);
    }

    private static Optional<ReportQueue.Item> next(ReportQueue queue) throws InterruptedException {
        return queue.poll(Duration.ZERO);
    }

    private static ReportQueue.Arrived arrived(int number) {
        return new ReportQueue.Arrived(report(number), at(number), NOTHING);
    }

    private static Report report(int number) {
        return new Report(new VantageId("fra"), 1, number, "none", List.of(), Report.Control.UNKNOWN);
    }

    private static Instant at(int number) {
        return START.plusSeconds(number);
    }
}

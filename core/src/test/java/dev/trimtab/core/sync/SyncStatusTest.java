package dev.trimtab.core.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.World;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.verify.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Resolvers keep replaced records for their own TTL, whoever wrote them and whatever followed. */
class SyncStatusTest {
    private static final Instant NOW = World.START;
    private static final Duration HOUR = Duration.ofHours(1);

    private static RecordSet set(long sequence) {
        return new RecordSet(
                World.WWW,
                NameSpec.RecordType.CNAME,
                Duration.ofMinutes(1),
                List.of(new WeightedAnswer(
                        World.A, new Answer.Cname(new HostName("edge-a.example.net")), Shares.WHOLE)),
                new OwnershipMark(World.OWNER, new Generation(1, sequence)));
    }

    private static List<Instant> until(SyncStatus status) {
        return status.expiring().stream().map(SyncStatus.Expiring::until).toList();
    }

    @Test
    void records_are_remembered_when_two_newer_ones_follow_at_once() {
        SyncStatus status = SyncStatus.unknown(World.DNS)
                .holds(set(1), NOW)
                .holds(set(2), NOW.plusSeconds(10))
                .holds(set(3), NOW.plusSeconds(20));

        assertThat(until(status)).containsExactly(NOW.plusSeconds(70));
        assertThat(until(status.holds(set(4), NOW.plusSeconds(75)))).containsExactly(NOW.plusSeconds(80));
    }

    @Test
    void records_of_another_writer_are_remembered_when_ours_are_back() {
        SyncStatus others = SyncStatus.unknown(World.DNS)
                .holds(set(1), NOW)
                .foreign("not ours", NOW)
                .answering(SyncStatus.Writer.ANOTHER, Optional.empty(), HOUR, NOW.plusSeconds(10));
        SyncStatus status = others.holds(set(2), NOW.plusSeconds(20));

        assertThat(status.others()).isEmpty();
        // Ours were answered for the last time when the others appeared.
        assertThat(status.replaced()).isEmpty();
        assertThat(until(status))
                .containsExactly(NOW.plusSeconds(70), NOW.plusSeconds(20).plus(HOUR));
        assertThat(until(status.holds(set(2), NOW.plusSeconds(20), NOW.plus(Duration.ofHours(2)))))
                .isEmpty();
    }

    @Test
    void records_of_another_writer_are_remembered_when_they_change_or_are_deleted() {
        Optional<Plan> toA = Optional.of(set(1).plan());
        SyncStatus first = SyncStatus.unknown(World.DNS).answering(SyncStatus.Writer.ANOTHER, toA, HOUR, NOW);
        Instant later = NOW.plusSeconds(10);

        assertThat(until(first.answering(SyncStatus.Writer.ANOTHER, toA, HOUR, later)))
                .isEmpty();
        assertThat(until(first.answering(SyncStatus.Writer.ANOTHER, Optional.empty(), HOUR, later)))
                .containsExactly(later.plus(HOUR));
        assertThat(until(first.answering(SyncStatus.Writer.ANOTHER, toA, Duration.ofMinutes(1), later)))
                .containsExactly(later.plus(HOUR));
        assertThat(until(first.othersEnded(later))).containsExactly(later.plus(HOUR));
    }

    @Test
    void our_records_are_older_than_the_first_of_two_foreign_ones() {
        SyncStatus status = SyncStatus.unknown(World.DNS)
                .holds(set(1), NOW)
                .answering(SyncStatus.Writer.ANOTHER, Optional.empty(), HOUR, NOW.plusSeconds(10))
                .answering(SyncStatus.Writer.ANOTHER, Optional.of(set(1).plan()), HOUR, NOW.plusSeconds(20));

        assertThat(status.expiringWithOurs())
                .extracting(SyncStatus.Expiring::writer)
                .containsExactly(SyncStatus.Writer.TRIMTAB, SyncStatus.Writer.ANOTHER);
    }

    @Test
    void a_late_first_check_of_the_name_servers_brings_no_expired_records_back() {
        SyncStatus written = SyncStatus.unknown(World.DNS).holds(set(1), NOW).holds(set(2), NOW);
        Instant late = NOW.plusSeconds(300);
        Verification everywhere = new Verification.Converged(2, 0);

        assertThat(until(written.seen(everywhere, late))).isEmpty();
        assertThat(until(written.seen(new Verification.Spreading("one is behind", 5_000), NOW)
                        .seen(everywhere, late)))
                .containsExactly(late.plusSeconds(60));
    }
}

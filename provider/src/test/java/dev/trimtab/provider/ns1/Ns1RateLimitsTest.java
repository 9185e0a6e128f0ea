package dev.trimtab.provider.ns1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TextsRead;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.provider.ns1.Ns1RateLimits.Call;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Calls are counted as the service counts them, and some are reserved for failovers. */
class Ns1RateLimitsTest extends Ns1TestCase {
    private static final Duration AT_ONCE = Duration.ofMillis(1);

    @Test
    void the_lower_half_of_a_bucket_is_reserved_for_failovers() {
        Ns1RateLimits tokens = new Ns1RateLimits(clock);
        int ordinary = 0;
        while (tokens.acquire(Call.CREATE, () -> Priority.ORDINARY, AT_ONCE).isEmpty()) {
            ordinary++;
        }
        int failovers = 0;
        while (tokens.acquire(Call.CREATE, () -> Priority.FAILOVER, AT_ONCE).isEmpty()) {
            failovers++;
        }
        assertThat(List.of(ordinary, failovers)).isEqualTo(List.of(50, 50));
        assertThat(tokens.acquire(Call.CREATE, () -> Priority.FAILOVER, AT_ONCE).orElseThrow())
                .isBetween(Duration.ofSeconds(1), Duration.ofSeconds(2));
        assertThat(tokens.acquire(Call.UPDATE, () -> Priority.ORDINARY, AT_ONCE))
                .as("another kind of call")
                .isEmpty();

        ahead = Duration.ofSeconds(3);
        assertThat(tokens.acquire(Call.CREATE, () -> Priority.ORDINARY, AT_ONCE))
                .isPresent();
        assertThat(tokens.acquire(Call.CREATE, () -> Priority.FAILOVER, AT_ONCE))
                .isEmpty();
    }

    @Test
    void calls_of_other_users_are_counted_from_the_answers_headers() {
        write(set(NAME, 1, 10_000));
        service.leave("POST", 20);
        Change change = planned(provider, set(NAME, 2, 5_000, 5_000));
        assertThat(provider.apply(change, LONG))
                .as("its answer contains the remaining calls")
                .isEqualTo(new WriteResult.Accepted());

        Change stays = planned(provider, set(NAME, 3, 6_000, 4_000));
        assertThat(provider.apply(stays, Duration.ofSeconds(1))).isInstanceOf(WriteResult.Throttled.class);
        assertThat(writeFailover(set(NAME, 4, 6_000, 4_000))).isEqualTo(new WriteResult.Accepted());

        assertThat(service.refusals()).as("no call exceeded the limit").isZero();
    }

    @Test
    void reads_use_the_cache_while_calls_are_scarce_and_writes_check_for_missed_changes() {
        write(set(NAME, 1, 5_000, 5_000));
        ahead = Ns1ZoneReader.LATE_WRITES_MAX;
        service.leave("GET", 500);
        read(provider, NAME);
        int asked = service.calls().size();

        Snapshot cached = read(provider, NAME);

        assertThat(service.calls()).hasSize(asked);
        assertThat(cached.holds(set(NAME, 1, 5_000, 5_000))).isTrue();
        service.records()
                .edit(RECORD)
                .withArrayProperty("answers")
                .get(0)
                .withObjectProperty("meta")
                .put("latitude", 52.5);
        Change blind = planned(provider, set(NAME, 2, 6_000, 4_000));
        assertThat(provider.apply(blind, LONG)).isInstanceOf(WriteResult.Conflict.class);
        assertThat(write(set(NAME, 2, 6_000, 4_000))).isEqualTo(new WriteResult.Accepted());
        assertThat(service.records().look(NAME.withoutDot())).contains("52.5");
    }

    @Test
    void a_late_foreign_write_is_found_although_calls_are_scarce() {
        RecordSet wanted = set(NAME, 2, 5_000, 5_000);
        write(wanted);
        service.leave("GET", 500);
        assertThat(read(provider, NAME).holds(wanted)).isTrue();

        // The zone's list does not show this change.
        service.records()
                .edit(RECORD)
                .withArrayProperty("answers")
                .get(0)
                .withObjectProperty("meta")
                .put("weight", 10);

        assertThat(read(provider, NAME).holds(wanted)).isFalse();
    }

    @Test
    void failovers_and_names_with_wrong_answers_are_read_from_the_service() {
        write(set(NAME, 1, 10_000));
        ahead = Ns1ZoneReader.LATE_WRITES_MAX;
        service.leave("GET", 500);
        read(provider, NAME);
        int asked = service.calls().size();

        assertThat(provider.read(NAME, Priority.FAILOVER, LONG)).isInstanceOf(ReadResult.Read.class);
        assertThat(service.calls()).hasSize(asked + 1);

        provider.strayed(NAME, set(NAME, 1, 10_000).mark().generation());
        read(provider, NAME);
        assertThat(service.calls()).hasSize(asked + 2);
    }

    @Test
    void a_zone_of_several_pages_is_read_completely() {
        for (int i = 0; i < FakeNs1.PAGE; i++) {
            service.records().put("a" + i + ".steer.example", "A", "192.0.2.1");
        }
        service.records().put("zzz.steer.example", "CNAME", "legacy.example.org");

        assertThat(read(provider, SteeredName.of("zzz." + Ns1Adapters.ZONE)).holding())
                .isEqualTo(Snapshot.Holding.FOREIGN);
        assertThat(read(provider, NAME).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    @Test
    void no_more_names_start_than_there_are_writes_left() {
        clockStands();
        int usual = provider.lanes();
        write(set(NAME, 1, 10_000));
        service.leave("POST", 4);
        writeFailover(set(NAME, 2, 0, 10_000));
        assertThat(provider.lanes()).isEqualTo(3);

        ahead = Duration.ofMinutes(1);
        assertThat(provider.lanes()).isEqualTo(usual);
    }

    @Test
    void while_many_names_fail_over_they_share_hold_records_and_answers_verify_writes() {
        clockStands();
        List<SteeredName> hold = List.of(SteeredName.of("_trimtab-hold." + Ns1Adapters.ZONE));
        write(set(NAME, 1, 10_000));
        service.leave("GET", 200);
        writeFailover(set(NAME, 2, 0, 10_000));
        provider.texts(hold, Priority.FAILOVER, LONG);
        int asked = service.calls().size();

        assertThat(provider.texts(hold, Priority.FAILOVER, LONG)).isInstanceOf(TextsRead.Read.class);
        ReadResult answered = provider.read(NAME, Priority.FAILOVER, LONG);
        assertThat(service.calls()).hasSize(asked);
        assertThat(provider.read(NAME, Priority.FAILOVER, LONG)).isEqualTo(answered);
        assertThat(service.calls()).hasSize(asked + 1);

        service.records().put(hold.getFirst().withoutDot(), "TXT", "hold");
        ahead = TextsRead.SHARED_FOR;
        assertThat(provider.texts(hold, Priority.FAILOVER, LONG).byOwner()).containsOnlyKeys(hold);
    }

    @Test
    void while_calls_are_scarce_returns_share_a_list_for_their_hold_records() {
        clockStands();
        List<SteeredName> hold = List.of(SteeredName.of("_trimtab-hold." + Ns1Adapters.ZONE));
        service.leave("GET", 650);

        // On a busy machine, the list may expire first.
        Awaitility.await().atMost(LONG).untilAsserted(() -> {
            provider.texts(hold, Priority.ORDINARY, LONG);
            int asked = service.calls().size();
            assertThat(provider.texts(hold, Priority.ORDINARY, LONG)).isInstanceOf(TextsRead.Read.class);
            assertThat(service.calls()).hasSize(asked);
        });
    }
}

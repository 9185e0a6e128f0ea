package dev.trimtab.provider.ns1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.ReadResult.Trouble;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Faults of the service, and changes that others make to our records. */
class Ns1FaultsTest extends Ns1TestCase {
    // ---- faults of the service ----

    @Test
    void a_rate_limit_is_reported_until_the_next_token_and_the_next_attempt_succeeds() {
        Change change = planned(provider, set(NAME, 1, 10_000));
        service.nextWrite(FakeNs1.Trouble.THROTTLE);
        // 100 calls in 200 s.
        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(2)));
        service.nextRead(FakeNs1.Trouble.THROTTLE);
        assertThat(trouble()).isEqualTo(Trouble.UNREACHABLE);

        ahead = Duration.ofMinutes(10);
        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_write_without_an_answer_is_in_doubt_and_the_next_read_finds_it() {
        write(set(NAME, 1, 10_000));
        service.nextWrite(FakeNs1.Trouble.CLOSED_AFTER_CHANGE);
        Change change = planned(provider, set(NAME, 2, 4_000, 6_000));

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.InDoubt.class);

        assertThat(read(provider, NAME).holds(change.wanted())).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOSED_BEFORE_CHANGE", "SERVER_ERROR", "FOREIGN_PAGE", "FOREIGN_JSON"})
    void a_write_without_an_answer_is_in_doubt_and_can_be_repeated(FakeNs1.Trouble trouble) {
        service.nextWrite(trouble);
        assertThat(write(set(NAME, 1, 10_000))).isInstanceOf(WriteResult.InDoubt.class);
        assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOSED_BEFORE_CHANGE", "SERVER_ERROR", "FOREIGN_PAGE", "FOREIGN_JSON", "FOREIGN_NOT_FOUND"})
    void an_unreadable_answer_does_not_count_as_an_absence(FakeNs1.Trouble trouble) {
        service.nextRead(trouble);
        assertThat(provider.read(NAME, LONG)).as("the list").isInstanceOf(ReadResult.Unreadable.class);
        write(set(NAME, 1, 10_000));
        read(provider, NAME);

        service.nextRead(trouble);

        assertThat(provider.read(NAME, LONG)).as("the record").isInstanceOf(ReadResult.Unreadable.class);
    }

    @Test
    void a_list_with_an_unknown_next_page_is_incomplete() {
        service.nextRead(FakeNs1.Trouble.UNKNOWN_NEXT_PAGE);
        assertThat(trouble()).isEqualTo(Trouble.NOT_UNDERSTOOD);
    }

    @Test
    void a_wrong_zone_is_reported_by_name() {
        try (FakeNs1 elsewhere = new FakeNs1("other.example.", Ns1Adapters.RIGHT, clock);
                Ns1Provider lost = Ns1Adapters.provider(vertx, clock, elsewhere.endpoint(), keyFile)) {
            assertThat(trouble(lost)).isEqualTo(Trouble.WRONG_ZONE);
            Change change = planned(provider, set(NAME, 1, 10_000));
            assertThat(lost.apply(change, LONG).toString()).contains("Rejected", "zone not found");
        }
    }

    private static Trouble trouble(Ns1Provider by) {
        return ((ReadResult.Unreadable) by.read(NAME, LONG)).trouble();
    }

    @Test
    void a_replaced_key_is_used_from_the_next_call_on() {
        service.change("canary-of-the-next-key");
        assertThat(trouble()).isEqualTo(Trouble.WRONG_KEY);
        assertThat(((ReadResult.Unreadable) provider.read(NAME, LONG)).reason()).contains("has expired");

        Ns1Adapters.write(keyFile, "canary-of-the-next-key\n");

        assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void an_echoed_key_is_removed_from_messages() {
        Change change = planned(provider, set(NAME, 1, 10_000));
        service.nextWrite(FakeNs1.Trouble.ECHO);
        service.nextRead(FakeNs1.Trouble.ECHO);

        String output = provider.apply(change, LONG) + " " + provider.read(NAME, LONG);

        assertThat(output).contains("headers were").doesNotContain(Ns1Adapters.RIGHT);
    }

    // ---- two records ----

    @Test
    void a_failed_write_of_the_second_address_family_is_completed_later() {
        write(addresses(NAME, 1, 10_000));
        RecordSet wanted = addresses(NAME, 2, 0, 10_000);
        Change change = planned(provider, wanted);
        service.leave("POST", 1);

        assertThat(provider.apply(change, Duration.ofMillis(900))).isInstanceOf(WriteResult.InDoubt.class);

        Snapshot half = read(provider, NAME);
        assertThat(half.mark()).contains(wanted.mark());
        assertThat(half.holds(wanted)).isFalse();
        ahead = Duration.ofMinutes(10);
        assertThat(write(wanted)).isEqualTo(new WriteResult.Accepted());
        assertThat(read(provider, NAME).holds(wanted)).isTrue();
    }

    @Test
    void a_target_without_ipv6_can_take_over_and_return() throws IOException {
        write(addresses(NAME, 1, 10_000));
        WeightedAnswer v4 =
                new WeightedAnswer(cdn(1), new Answer.Addresses(List.of(InetAddress.getByName("192.0.2.99"))), 10_000);
        RecordSet failover = new RecordSet(
                NAME, RecordType.ADDRESS, TTL, List.of(v4), new OwnershipMark(OWNER, new Generation(1, 2)));

        assertThat(write(failover)).isEqualTo(new WriteResult.Accepted());

        assertThat(read(provider, NAME).holds(failover))
                .as("%s", read(provider, NAME))
                .isTrue();
        assertThat(service.writeCalls()).last().hasToString("DELETE /v1/zones/steer.example/www.steer.example/AAAA");
        RecordSet back = addresses(NAME, 3, 10_000);
        assertThat(write(back)).isEqualTo(new WriteResult.Accepted());
        assertThat(read(provider, NAME).holds(back)).isTrue();
    }

    // ---- changes by others ----

    @Test
    void an_answer_added_by_others_is_drift_and_is_replaced_by_the_next_plan() {
        RecordSet wanted = set(NAME, 1, 10_000);
        write(wanted);
        service.records()
                .edit(RECORD)
                .withArrayProperty("answers")
                .addObject()
                .putArray("answer")
                .add("blue.example.org");

        Snapshot drifted = read(provider, NAME);

        assertThat(drifted.holding()).isEqualTo(Snapshot.Holding.OURS);
        assertThat(drifted.answers()).isEmpty();
        assertThat(write(wanted)).isEqualTo(new WriteResult.Accepted());
        assertThat(service.records().look(NAME.withoutDot())).doesNotContain("blue");
    }

    @Test
    void a_disabled_target_or_a_removed_filter_is_drift() {
        RecordSet wanted = set(NAME, 1, 7_000, 3_000);
        write(wanted);
        service.records()
                .edit(RECORD)
                .withArrayProperty("answers")
                .get(0)
                .withObjectProperty("meta")
                .put("up", false);
        assertThat(read(provider, NAME).holds(wanted)).isFalse();
        write(wanted);
        assertThat(read(provider, NAME).holds(wanted)).isTrue();

        service.records().edit(RECORD).withArrayProperty("filters").remove(0);

        assertThat(read(provider, NAME).answers()).isEmpty();
    }

    @Test
    void a_foreign_record_beside_ours_is_reported_and_kept() {
        write(addresses(NAME, 1, 10_000));
        service.records().put(NAME.withoutDot(), "AAAA", "2001:db8::66");

        Proposal proposal = provider.plan(addresses(NAME, 2, 0, 10_000), read(provider, NAME));

        assertThat(proposal.toString()).contains("Refused", "record that Trimtab did not create (AAAA)");
        assertThat(provider.retire(read(provider, NAME), LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(service.records().look(NAME.withoutDot()))
                .contains("2001:db8::66")
                .doesNotContain("192.0.2.1");
    }

    @Test
    void records_managed_by_external_dns_are_not_adopted() {
        service.records().put(NAME.withoutDot(), "A", "192.0.2.66");
        service.records().put(NAME.withoutDot(), "TXT", "heritage=external-dns,external-dns/owner=default");

        assertThat(provider.adoption(addresses(NAME, 1, 10_000), read(provider, NAME))
                        .toString())
                .contains("Refused", "make external-dns leave the name alone");
    }

    @Test
    void a_record_of_another_type_is_not_adopted() {
        service.records().put(NAME.withoutDot(), "A", "192.0.2.66");

        assertThat(provider.adoption(set(NAME, 1, 10_000), read(provider, NAME)).toString())
                .contains("Refused", "has A records and needs CNAME", "by hand first");
    }

    // ---- what the service does not support ----

    @Test
    void unsupported_records_are_refused_with_a_reason() {
        SteeredName apex = SteeredName.of(Ns1Adapters.ZONE);
        assertThat(provider.plan(set(apex, 1, 10_000), Snapshot.absent(apex)).toString())
                .contains("no CNAME", "addresses");
        SteeredName elsewhere = SteeredName.of("www.elsewhere.example");
        assertThat(provider.plan(set(elsewhere, 1, 10_000), Snapshot.absent(elsewhere))
                        .toString())
                .contains("not in the zone");
        write(set(NAME, 1, 10_000));
        assertThat(provider.plan(addresses(NAME, 2, 10_000), read(provider, NAME))
                        .toString())
                .contains(
                        "has CNAME records, but its configuration needs addresses",
                        "not even a failover",
                        "Make `type`",
                        "retire it");
    }
}

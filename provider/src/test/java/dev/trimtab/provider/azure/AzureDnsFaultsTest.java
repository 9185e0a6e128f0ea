package dev.trimtab.provider.azure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult.Trouble;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.records.ZoneUsage;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults of Azure DNS, and changes that others make to our records. */
class AzureDnsFaultsTest extends AzureTestCase {
    private static final SteeredName TOP = SteeredName.of(AzureAdapters.DNS_ZONE);

    AzureDnsFaultsTest() {
        super("azure-dns");
    }

    // ---- faults of the service ----

    @Test
    void a_rate_limit_is_reported_and_the_next_attempt_succeeds() {
        service.nextWrite(FakeAzure.Trouble.THROTTLE);
        assertThat(write(set(RECORD, 1, 10_000)))
                .isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(FakeAzure.RETRY_AFTER)));
        ahead = Duration.ofSeconds(FakeAzure.RETRY_AFTER + 1);
        assertThat(write(set(RECORD, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    /** Writes one name after another, and lets time pass when the adapter asks for a pause. */
    private void failover(int names) {
        for (int i = 0; i < names; i++) {
            RecordSet wanted = set(SteeredName.of("n" + i + "." + AzureAdapters.DNS_ZONE), 1, 10_000);
            while (writeFailover(wanted) instanceof WriteResult.Throttled throttled) {
                ahead = ahead.plus(throttled.retryAfter());
            }
            assertThat(read(provider, wanted.name()).holds(wanted)).isTrue();
        }
    }

    private long refusals() {
        return service.exchanges().stream()
                .filter(exchange -> exchange.reply().status() == 429)
                .count();
    }

    @Test
    @Tag("slow")
    void no_more_writes_are_sent_within_a_minute_than_the_service_accepts_for_a_zone() {
        failover(400);

        assertThat(refusals()).isZero();
        assertThat(service.writeCalls().size()).isEqualTo(400);
    }

    @Test
    void ordinary_writes_leave_half_of_a_minute_to_failovers() {
        int written = 0;
        while (write(set(SteeredName.of("n" + written + "." + AzureAdapters.DNS_ZONE), 1, 10_000))
                instanceof WriteResult.Accepted) {
            written++;
        }

        assertThat(written).isEqualTo(AzureDnsProvider.WRITES_PER_MINUTE / 2);
        assertThat(writeFailover(set(RECORD, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void when_others_have_used_up_the_writes_of_a_zone_nothing_is_sent_before_the_pause_is_over() {
        Change change = planned(provider, set(RECORD, 1, 10_000));
        service.records().useUpWrites();
        assertThat(provider.apply(change, Priority.FAILOVER, LONG)).isInstanceOf(WriteResult.Throttled.class);

        assertThat(provider.apply(change, Priority.FAILOVER, LONG)).isInstanceOf(WriteResult.Throttled.class);
        assertThat(service.writeCalls()).as("not asked again at once").hasSize(1);

        ahead = Duration.ofSeconds(61);
        assertThat(provider.apply(change, Priority.FAILOVER, LONG)).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_lock_is_reported_as_something_that_a_person_must_remove() {
        service.nextWrite(FakeAzure.Trouble.LOCKED);

        assertThat(write(set(RECORD, 1, 10_000)).toString())
                .contains("Rejected", "a person must remove a lock", "az lock delete", "on '/subscriptions/")
                .doesNotContain("dnsZones");
    }

    @Test
    void a_pending_operation_passes_by_itself() {
        service.nextWrite(FakeAzure.Trouble.PENDING_OPERATION);

        assertThat(write(set(RECORD, 1, 10_000))).isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(2)));
        assertThat(write(set(RECORD, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_zone_is_found_without_its_resource_group() {
        try (DnsProvider found = another("resourceGroup", "")) {
            Change change = planned(found, set(RECORD, 1, 10_000));
            assertThat(found.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());
            assertThat(found.testWrite(LONG)).isEqualTo(new WriteResult.Accepted());
        }
        assertThat(service.calls())
                .filteredOn(call -> call.path().endsWith("/dnszones"))
                .hasSize(1);
        assertThat(read(provider, RECORD).holds(set(RECORD, 1, 10_000))).isTrue();
    }

    @Test
    void a_zone_that_cannot_be_found_or_exists_twice_is_neither_read_as_empty_nor_written() {
        service.records().alsoIn("other");
        try (DnsProvider twice = another("resourceGroup", "");
                DnsProvider nowhere = another("resourceGroup", "", "zone", "elsewhere.example.")) {
            assertThat(twice.read(RECORD, LONG).toString())
                    .contains("WRONG_ZONE", "resource groups steering, other", "set `resourceGroup`");
            assertThat(twice.testWrite(LONG)).isInstanceOf(WriteResult.Rejected.class);
            assertThat(nowhere.read(SteeredName.of("www.elsewhere.example"), LONG)
                            .toString())
                    .contains("WRONG_ZONE", "no DNS zone elsewhere.example");
        }
    }

    @Test
    void an_answer_that_is_no_list_of_zones_does_not_prove_that_the_zone_is_missing() {
        try (DnsProvider found = another("resourceGroup", "")) {
            // The first call requests a token, which does not fail.
            service.nextRead(FakeAzure.Trouble.FOREIGN_JSON, FakeAzure.Trouble.FOREIGN_JSON);
            assertThat(found.read(RECORD, LONG).toString()).contains("NOT_UNDERSTOOD");

            assertThat(read(found, RECORD).holding()).isEqualTo(Snapshot.Holding.ABSENT);
        }
    }

    @Test
    void the_zone_tells_how_full_it_is() {
        write(set(RECORD, 1, 10_000));

        assertThat(provider.usage(LONG)).contains(new ZoneUsage(3, 10_000));
        service.nextRead(FakeAzure.Trouble.FORBIDDEN);
        assertThat(provider.usage(LONG)).isEmpty();
    }

    @Test
    void a_write_without_an_answer_is_in_doubt_and_repeating_it_is_a_conflict() {
        service.nextWrite(FakeAzure.Trouble.CLOSED_AFTER_CHANGE);
        Change change = planned(provider, set(RECORD, 1, 10_000));
        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.InDoubt.class);

        assertThat(read(provider, RECORD).holds(change.wanted())).isTrue();
        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.Conflict.class);
        assertThat(write(set(RECORD, 2, 0, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void an_unreadable_answer_does_not_count_as_an_absence() {
        read(provider, RECORD);
        for (FakeAzure.Trouble page : List.of(FakeAzure.Trouble.FOREIGN_PAGE, FakeAzure.Trouble.FOREIGN_JSON)) {
            service.nextRead(page);
            assertThat(trouble(RECORD)).isEqualTo(Trouble.NOT_UNDERSTOOD);
            service.nextWrite(page);
            assertThat(write(set(RECORD, 1, 10_000))).isInstanceOf(WriteResult.InDoubt.class);
        }
        service.nextRead(FakeAzure.Trouble.SERVER_ERROR);
        assertThat(trouble(RECORD)).isEqualTo(Trouble.UNREACHABLE);
    }

    @Test
    void verification_finds_an_accepted_plan_that_is_not_answered() {
        acceptedAndNotServed(RECORD, name -> AzureStandIn.record(service, name));
    }

    @Test
    void a_wrong_zone_is_reported_by_name() {
        try (DnsProvider elsewhere = another("zone", "elsewhere.example")) {
            assertThat(elsewhere
                            .read(SteeredName.of("www.elsewhere.example"), LONG)
                            .toString())
                    .contains("WRONG_ZONE", "elsewhere.example");
        }
        assertThat(provider.read(PROFILE, LONG).toString()).contains("WRONG_ZONE", "not in the zone");
    }

    @Test
    void a_concurrent_deletion_is_a_conflict() {
        write(set(RECORD, 1, 10_000));
        Change change = planned(provider, set(RECORD, 2, 0, 10_000));
        assertThat(provider.retire(read(provider, RECORD), LONG)).isEqualTo(new WriteResult.Accepted());

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.Conflict.class);
    }

    // ---- addresses ----

    @Test
    void a_write_that_stops_between_two_address_families_is_in_doubt_and_then_completed() {
        write(addresses(RECORD, 1, 10_000));
        Change change = planned(provider, addresses(RECORD, 2, 0, 10_000));
        service.records()
                .put(
                        "www",
                        "AAAA",
                        "{\"TTL\":30,\"AAAARecords\":[{\"ipv6Address\":\"2001:db8::1\"}],\"metadata\":"
                                + "{\"trimtab\":\"" + new OwnershipMark(OWNER, new Generation(1, 1)).text() + "\"}}");

        assertThat(provider.apply(change, LONG).toString()).contains("InDoubt", "only 1 of 2");

        Snapshot between = read(provider, RECORD);
        assertThat(between.mark()).contains(new OwnershipMark(OWNER, new Generation(1, 2)));
        assertThat(between.answers()).isEmpty();
        assertThat(write(addresses(RECORD, 2, 0, 10_000))).isEqualTo(new WriteResult.Accepted());
        assertThat(service.records().answers("www"))
                .containsExactly("192.0.2.11", "192.0.2.12", "2001:db8:0:0:0:0:0:11");
    }

    @Test
    void a_target_without_ipv6_can_take_over_and_return_without_a_deletion() throws IOException {
        for (SteeredName name : List.of(RECORD, TOP)) {
            write(addresses(name, 1, 10_000));
            RecordSet failover = only(name, "192.0.2.99", 2);

            assertThat(write(failover)).isEqualTo(new WriteResult.Accepted());

            assertThat(read(provider, name).holds(failover)).isTrue();
            assertThat(read(provider, name).holds(failover)).as("read again").isTrue();
            assertThat(service.records().answers(name.equals(TOP) ? "@" : "www"))
                    .containsExactly("192.0.2.99");
            assertThat(write(addresses(name, 3, 10_000))).isEqualTo(new WriteResult.Accepted());
        }
        assertThat(service.writeCalls()).noneMatch(call -> call.method().equals("DELETE"));
        assertThat(service.records().look("@")).contains("v=spf1 -all");
    }

    @Test
    void an_address_family_is_emptied_only_after_the_other_one_is_written() throws IOException {
        write(only(RECORD, "192.0.2.99", 1));

        assertThat(write(only(RECORD, "2001:db8::99", 2))).isEqualTo(new WriteResult.Accepted());

        assertThat(service.writeCalls().stream().skip(1))
                .extracting(call -> call.path().replaceFirst(".*/(A+)/www", "$1"))
                .containsExactly("AAAA", "A");
    }

    @Test
    void a_read_after_a_partial_write_returns_all_record_sets() {
        service.records()
                .put(
                        "www",
                        "A",
                        "{\"TTL\":30,\"ARecords\":[{\"ipv4Address\":\"192.0.2.11\"},{\"ipv4Address\":\"192.0.2.12\"}],"
                                + "\"metadata\":{\"trimtab\":\"" + new OwnershipMark(OWNER, new Generation(1, 2)).text()
                                + "\"}}");
        Change other = planned(provider, addresses(RECORD, 2, 0, 10_000));

        assertThat(provider.apply(other, LONG)).isEqualTo(new WriteResult.Accepted());

        assertThat(service.writeCalls()).as("A was there").hasSize(1);
        assertThat(read(provider, RECORD).holds(other.wanted())).isTrue();
    }

    @Test
    void a_target_with_more_addresses_than_a_record_set_holds_is_refused_with_a_reason() throws IOException {
        String[] addresses =
                IntStream.rangeClosed(1, 21).mapToObj(i -> "192.0.2." + i).toArray(String[]::new);

        assertThat(provider.plan(only(RECORD, 1, addresses), read(provider, RECORD))
                        .toString())
                .contains("Refused", "more than the 20");
        assertThat(write(only(RECORD, 1, Arrays.copyOf(addresses, 20)))).isEqualTo(new WriteResult.Accepted());
    }

    private static RecordSet only(SteeredName name, String address, long number) throws IOException {
        return only(name, number, address);
    }

    private static RecordSet only(SteeredName name, long number, String... addresses) throws IOException {
        List<InetAddress> all = new ArrayList<>();
        for (String address : addresses) {
            all.add(InetAddress.getByName(address));
        }
        Answer answer = new Answer.Addresses(all);
        return new RecordSet(
                name,
                RecordType.ADDRESS,
                TTL,
                List.of(new WeightedAnswer(cdn(1), answer, 10_000)),
                new OwnershipMark(OWNER, new Generation(1, number)));
    }

    // ---- changes by others ----

    @Test
    void metadata_of_others_is_kept_and_foreign_records_are_reported() {
        write(addresses(RECORD, 1, 10_000));
        service.records().put("www", "AAAA", "{\"TTL\":30,\"AAAARecords\":[{\"ipv6Address\":\"2001:db8::99\"}]}");
        read(provider, RECORD);
        assertThat(provider.plan(addresses(RECORD, 2, 0, 10_000), read(provider, RECORD))
                        .toString())
                .contains("Refused", "record that Trimtab did not create (AAAA)");

        SteeredName theirs = SteeredName.of("blog." + AzureAdapters.DNS_ZONE);
        service.records()
                .put(
                        "blog",
                        "CNAME",
                        "{\"TTL\":60,\"CNAMERecord\":{\"cname\":\"b.example.org\"},\"metadata\":{\"team\":\"blog\"}}");
        Proposal adoption = provider.adoption(set(theirs, 1, 10_000), read(provider, theirs))
                .orElseThrow();
        assertThat(provider.apply(((Proposal.Write) adoption).change(), LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(service.records().look("blog")).contains("\"team\":\"blog\"", "cdn0.example.net");
    }

    @Test
    void records_that_cannot_be_replaced_in_one_step_are_not_adopted() {
        service.records().put("www", "A", "{\"TTL\":60,\"ARecords\":[{\"ipv4Address\":\"192.0.2.7\"}]}");

        assertThat(provider.adoption(set(RECORD, 1, 10_000), read(provider, RECORD))
                        .toString())
                .contains("Refused", "has A records and needs CNAME", "by hand");

        service.records()
                .put("a-www", "TXT", "{\"TTL\":60,\"TXTRecords\":[{\"value\":[\"heritage=external-dns,x\"]}]}");
        assertThat(read(provider, SteeredName.of("a-" + RECORD)).raw()).contains("heritage=external-dns");
    }

    @Test
    void plans_that_dns_or_the_service_cannot_represent_are_refused_with_a_reason() {
        assertThat(provider.plan(set(TOP, 1, 10_000), read(provider, TOP)).toString())
                .contains("Refused", "no CNAME");
        write(set(RECORD, 1, 10_000));
        assertThat(provider.plan(addresses(RECORD, 2, 10_000), read(provider, RECORD))
                        .toString())
                .contains("Refused", "never changes the type");
    }

    // ---- many names ----

    @Test
    @Tag("slow")
    void a_thousand_names_are_written_within_the_read_quota() {
        failover(1_000);

        assertThat(service.writeCalls().size()).isEqualTo(1_000);
        assertThat(refusals()).isZero();
        int calls = service.calls().size();

        ahead = ahead.plusMinutes(2);
        for (int i = 0; i < 1_000; i++) {
            read(provider, SteeredName.of("n" + i + "." + AzureAdapters.DNS_ZONE));
        }
        assertThat(service.calls().size() - calls)
                .as("one read of each name, as in every minute")
                .isLessThan(50);
    }

    @Test
    void a_hold_record_costs_one_read() {
        provider.texts(List.of(SteeredName.of("_trimtab-hold." + RECORD)), Priority.FAILOVER, LONG);

        assertThat(service.calls())
                .filteredOn(call -> call.toString().contains("_trimtab-hold"))
                .singleElement()
                .asString()
                .contains("/TXT/");
    }
}

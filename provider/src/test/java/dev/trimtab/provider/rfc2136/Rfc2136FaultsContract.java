package dev.trimtab.provider.rfc2136;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.contract.DnsProviderContract;
import dev.trimtab.contract.FaultyRelay;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.provider.server.RateLimitedApi;
import dev.trimtab.provider.server.ScriptedPrimary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** Faults of a primary that {@link DnsProviderContract} does not cover. */
abstract class Rfc2136FaultsContract extends Rfc2136TestCase {
    @Test
    void a_failing_server_does_not_count_as_an_absence_and_is_tried_again() {
        SteeredName name = freshName();
        Change change = plannedWrite(set(name, 1, 10_000));
        try (ScriptedPrimary failing = new ScriptedPrimary(ScriptedPrimary.always(Rcode.SERVFAIL));
                DnsProvider provider = of(failing.address(), "right", secret(), ZONE)) {
            for (int attempt = 0; attempt < 5; attempt++) {
                int before = failing.messages();
                assertThat(provider.apply(change, TIMEOUT)).isInstanceOf(WriteResult.Throttled.class);
                assertThat(failing.messages()).as("one message per attempt").isEqualTo(before + 1);
                assertThat(provider.read(name, TIMEOUT)).isInstanceOf(ReadResult.Unreadable.class);
            }
        }
    }

    @Test
    void a_replaced_key_is_used_from_the_next_message_on() throws IOException {
        SteeredName name = freshName();
        Change change = plannedWrite(set(name, 1, 10_000));
        try (DnsProvider provider = of(server(), "rotated", "ZXhwaXJlZA==", ZONE)) {
            assertThat(provider.apply(change, TIMEOUT)).isInstanceOf(WriteResult.Rejected.class);

            Files.writeString(keys.resolve("rotated"), secret());

            assertThat(provider.apply(change, TIMEOUT)).isEqualTo(new WriteResult.Accepted());
        }
    }

    @Test
    void a_partly_refused_message_is_not_applied_at_all() {
        SteeredName name = freshName();
        Change change = plannedWrite(set(name, 1, 10_000));
        Name mark = Name.fromConstantString(name.markOwner());
        send(Update::new, update -> update.add(new TXTRecord(mark, DClass.IN, 77, "foreign text")));

        assertThat(provider().apply(change, TIMEOUT)).isInstanceOf(WriteResult.Conflict.class);

        assertThat(sections(dns(name), Type.CNAME)).isEqualTo("[]");
        assertThat(sections(mark, Type.TXT)).contains("foreign text").doesNotContain("gen=");
    }

    @Test
    void answers_of_a_web_server_count_neither_as_an_absence_nor_as_a_success() {
        SteeredName name = freshName();
        Change change = plannedWrite(set(name, 1, 10_000));
        try (RateLimitedApi web = new RateLimitedApi();
                DnsProvider provider =
                        of(new InetSocketAddress("127.0.0.1", web.address().getPort()), "right", secret(), ZONE)) {
            assertThat(provider.apply(change, Duration.ofSeconds(2))).isInstanceOf(WriteResult.InDoubt.class);
            assertThat(provider.read(name, Duration.ofSeconds(2))).isInstanceOf(ReadResult.Unreadable.class);
        }
    }

    @Test
    void a_silently_ignored_addition_is_found_when_the_name_is_read_back() {
        SteeredName top = SteeredName.of(ZONE);
        RecordSet wanted = set(top, 1, 10_000);
        assertThat(provider().plan(wanted, read(top))).isInstanceOf(Proposal.Refused.class);

        // Bypasses plan(), which refuses this: servers answer NOERROR to a CNAME beside SOA and NS, but ignore it.
        assertThat(provider().apply(new Change(wanted, Snapshot.absent(top)), TIMEOUT))
                .isEqualTo(new WriteResult.Accepted());

        Snapshot held = read(top);
        assertThat(held.holds(wanted)).isFalse();
        assertThat(provider().retire(held, TIMEOUT)).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void the_next_primary_is_used_for_reads_and_writes_when_one_is_unreachable() {
        try (DnsProvider provider = of(closedPort(), "right", secret(), ZONE, server())) {
            SteeredName name = freshName();
            Change change = plannedWrite(set(name, 1, 10_000));
            assertThat(provider.apply(change, TIMEOUT)).isEqualTo(new WriteResult.Accepted());
            assertThat(provider.read(name, TIMEOUT))
                    .isInstanceOfSatisfying(
                            ReadResult.Read.class,
                            read -> assertThat(read.snapshot().holds(change.wanted()))
                                    .isTrue());
        }
    }

    @Test
    void an_update_without_an_answer_is_not_sent_to_the_next_primary_but_the_following_read_is() {
        SteeredName name = freshName();
        Change change = plannedWrite(set(name, 1, 10_000));
        try (FaultyRelay relay = new FaultyRelay(server());
                DnsProvider provider = of(relay.address(), "right", secret(), ZONE, server())) {
            relay.next(FaultyRelay.Mishap.REQUEST_LOST);
            assertThat(provider.apply(change, TIMEOUT)).isInstanceOf(WriteResult.InDoubt.class);
            long sent = relay.sent();

            assertThat(provider.read(name, TIMEOUT))
                    .isInstanceOfSatisfying(
                            ReadResult.Read.class,
                            read -> assertThat(read.snapshot().holding()).isEqualTo(Snapshot.Holding.ABSENT));
            assertThat(relay.sent()).isEqualTo(sent);
        }
    }

    @Test
    void a_target_without_ipv6_can_take_over_and_return() throws IOException {
        SteeredName name = freshName();
        write(addresses(name, 1, 10_000));
        WeightedAnswer v4 =
                new WeightedAnswer(cdn(1), new Answer.Addresses(List.of(InetAddress.getByName("192.0.2.99"))), 10_000);
        RecordSet failover = new RecordSet(
                name, RecordType.ADDRESS, TTL, List.of(v4), new OwnershipMark(OWNER, new Generation(1, 2)));

        write(failover);

        assertThat(read(name).holds(failover)).isTrue();
        assertThat(sections(dns(name), Type.AAAA)).isEqualTo("[]");
        RecordSet back = write(addresses(name, 3, 10_000));
        assertThat(read(name).holds(back)).isTrue();
    }
}

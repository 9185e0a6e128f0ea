package dev.trimtab.provider.rfc2136;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.dns.query.DnsjavaResolver;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** The provider contract with a server that accepts dynamic updates, and tests of what is specific to such servers. */
abstract class Rfc2136ProviderContract extends Rfc2136FaultsContract {
    @Test
    void a_zone_that_the_server_does_not_serve_is_reported() {
        try (DnsProvider elsewhere = of(server(), "right", secret(), "elsewhere.example.")) {
            assertThat(elsewhere.read(SteeredName.of("www.elsewhere.example"), TIMEOUT))
                    .isInstanceOfSatisfying(
                            ReadResult.Unreadable.class,
                            unreadable -> assertThat(unreadable.trouble()).isEqualTo(ReadResult.Trouble.WRONG_ZONE));
        }
    }

    @Test
    void retiring_a_name_deletes_both_address_families() {
        SteeredName name = freshName();
        write(addresses(name, 1, 10_000));

        assertThat(provider().retirable(read(name)))
                .containsExactlyInAnyOrder(name + " A", name + " AAAA", name.markOwner() + " TXT");
        assertThat(provider().retire(read(name), TIMEOUT)).isEqualTo(new WriteResult.Accepted());

        assertThat(read(name)).isEqualTo(Snapshot.absent(name));
    }

    @Test
    void the_server_answers_the_written_records() {
        SteeredName name = freshName();
        write(set(name, 1, 7_000, 3_000));

        ServerAnswer seen = new DnsjavaResolver().ask(server(), name, RecordType.CNAME, TIMEOUT);

        assertThat(seen)
                .isEqualTo(new ServerAnswer.Seen(
                        server(), new Answer.Cname(new HostName("cdn0.example.net")), Duration.ofSeconds(30)));
    }

    @Test
    void the_server_answers_both_address_families_of_the_target() {
        SteeredName name = freshName();
        var held = write(addresses(name, 1, 2_000, 8_000));

        assertThat(new DnsjavaResolver().ask(server(), name, RecordType.ADDRESS, TIMEOUT))
                .isEqualTo(new ServerAnswer.Seen(server(), held.answers().get(0).answer(), Duration.ofSeconds(30)));
    }

    @Test
    void each_test_record_replaces_the_previous_one() {
        SteeredName test = TestRecord.owner(ZONE);
        Backdoor zone = backdoor().orElseThrow();
        assertThat(provider().testWrite(TIMEOUT)).isEqualTo(new WriteResult.Accepted());
        String first = zone.look(test);
        assertThat(first).contains("_trimtab-canary.steer.example.", "TXT", "trimtab canary");

        assertThat(provider().testWrite(TIMEOUT)).isEqualTo(new WriteResult.Accepted());

        assertThat(zone.look(test)).isNotEqualTo(first).containsOnlyOnce("trimtab canary");
    }

    @Test
    void a_missing_name_is_read_as_absent() {
        assertThat(new DnsjavaResolver().ask(server(), freshName(), RecordType.CNAME, TIMEOUT))
                .isEqualTo(new ServerAnswer.Nothing(server(), "NXDOMAIN"));
    }

    @Test
    void a_change_by_others_is_drift_and_is_overwritten_by_the_next_plan() {
        SteeredName name = freshName();
        write(set(name, 1, 10_000));
        send(
                Update::new,
                update -> update.replace(
                        Record.fromString(dns(name), Type.CNAME, DClass.IN, 30, "elsewhere.example.net.", Name.root)));

        Snapshot drifted = read(name);
        assertThat(drifted.holding()).isEqualTo(Snapshot.Holding.OURS);
        assertThat(drifted.raw()).contains("elsewhere.example.net.");

        var held = write(set(name, 1, 10_000));
        assertThat(read(name).holds(held)).isTrue();
    }

    @Test
    void a_record_type_is_never_removed() {
        SteeredName name = freshName();
        write(set(name, 1, 10_000));

        assertThat(provider().plan(addresses(name, 2, 10_000), read(name)))
                .isInstanceOfSatisfying(
                        Proposal.Refused.class,
                        refused -> assertThat(refused.reason()).contains("CNAME"));
    }

    @Test
    @Tag("slow")
    void the_older_plan_never_wins_in_two_hundred_interleavings() {
        SteeredName name = freshName();
        write(set(name, 1, 10_000));
        for (int round = 1; round <= 200; round++) {
            Writer older = new Writer(set(name, 2L * round, 0, 10_000));
            Writer newer = new Writer(set(name, 2L * round + 1, 10_000));
            Random order = new Random(round);
            while (!older.done || !newer.done) {
                (newer.done || (!older.done && order.nextBoolean()) ? older : newer).step();
                if (newer.accepted) {
                    assertThat(read(name).mark()).as("round %d", round).contains(newer.wanted.mark());
                }
            }
            assertThat(newer.accepted).as("round %d", round).isTrue();
        }
    }

    /** Reads and plans in one step, writes in the next, and starts again after a conflict. */
    private final class Writer {
        private final RecordSet wanted;
        private Optional<Change> planned = Optional.empty();
        private boolean accepted;
        private boolean done;

        Writer(RecordSet wanted) {
            this.wanted = wanted;
        }

        void step() {
            if (planned.isEmpty()) {
                switch (provider().plan(wanted, read(wanted.name()))) {
                    case Proposal.Write write -> planned = Optional.of(write.change());
                    case Proposal.Refused overtaken -> done = true;
                    case Proposal.Nothing nothing -> throw new AssertionError("another writer wrote " + wanted);
                }
                return;
            }
            WriteResult result = provider().apply(planned.get(), TIMEOUT);
            planned = Optional.empty();
            accepted = result instanceof WriteResult.Accepted;
            done = accepted;
            if (!accepted) {
                assertThat(result).isInstanceOf(WriteResult.Conflict.class);
            }
        }
    }
}

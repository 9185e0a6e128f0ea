package dev.trimtab.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TextsRead;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec.RecordType;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * The tests for every {@link DnsProvider}. To add a provider:
 *
 * <ol>
 *   <li>Extend this class. Return an adapter for the zone of {@link #zone} from {@link #provider}, with the real service
 *       or the best available simulation of it.
 *   <li>Return a {@link #backdoor}: access to that service without your adapter. The tests use it to create foreign records
 *       and to check that they stay unchanged.
 *   <li>Return an adapter with a wrong key ({@link #withWrongKey}) and one for an unreachable service
 *       ({@link #unreachable}). Return empty only for a provider without keys or without a network; its tests are then
 *       shown as skipped.
 *   <li>Return the {@link #wire}: the service's address, and an adapter that can connect to another address. The tests use
 *       it to count requests, to drop an answer, and to search the log for secrets.
 *   <li>Declare in {@link Capabilities} what your provider supports. The tests check exactly that.
 * </ol>
 *
 * <p>The rules: a failed read is never an absence; foreign records stay unchanged; an older plan never replaces a newer one;
 * a plan shows how its shares are rounded; planning sends no writes; and a write without an answer is in doubt, not refused.
 */
public abstract class DnsProviderContract extends OtherTypesContract {
    private static final String OTHER_OWNER = "00000000000000bb";

    // ---- writing ----

    @Test
    void a_new_name_is_absent_and_then_has_the_written_records_with_the_mark() {
        SteeredName name = freshName();
        assertThat(read(name)).isEqualTo(absentAsRead(name));

        RecordSet held = write(set(name, 1, 7_000, 3_000));

        Snapshot after = read(name);
        assertThat(after.holds(held)).as("%s should hold %s", after, held).isTrue();
        assertThat(after.holding()).isEqualTo(Snapshot.Holding.OURS);
        assertThat(after.mark()).contains(new OwnershipMark(OWNER, new Generation(1, 1)));
    }

    @Test
    void an_unchanged_plan_needs_no_write() {
        SteeredName name = freshName();
        RecordSet wanted = set(name, 1, 7_000, 3_000);
        write(wanted);

        assertThat(provider().plan(wanted, read(name))).isEqualTo(new Proposal.Nothing());
    }

    @Test
    void a_newer_plan_replaces_the_older_one_completely() {
        SteeredName name = freshName();
        write(set(name, 1, 7_000, 3_000));

        RecordSet held = write(set(name, 2, 0, 6_000, 4_000));

        Snapshot after = read(name);
        assertThat(after.holds(held)).as("%s should hold %s", after, held).isTrue();
        assertThat(after.mark()).contains(new OwnershipMark(OWNER, new Generation(1, 2)));
    }

    @Test
    void the_ttl_is_written_and_can_be_changed_alone() {
        SteeredName name = freshName();
        write(set(name, 1, 10_000));
        assertThat(read(name).ttl()).contains(TTL);

        RecordSet longer = withTtl(set(name, 2, 10_000), Duration.ofSeconds(60));
        RecordSet held = write(longer);

        assertThat(read(name).ttl()).contains(Duration.ofSeconds(60));
        assertThat(read(name).holds(held)).isTrue();
    }

    @Test
    void addresses_of_both_ip_versions_can_be_written() {
        assumeTrue(provider().capabilities().types().contains(RecordType.ADDRESS), "this provider holds CNAMEs only");
        SteeredName name = freshName();

        RecordSet held = write(addresses(name, 1, 7_000, 3_000));
        assertThat(read(name).holds(held))
                .as("%s should hold %s", read(name), held)
                .isTrue();
        assertThat(provider().plan(addresses(name, 1, 7_000, 3_000), read(name)))
                .isEqualTo(new Proposal.Nothing());

        RecordSet moved = write(addresses(name, 2, 2_000, 8_000));
        assertThat(read(name).holds(moved)).isTrue();
    }

    // ---- weights ----

    @Test
    void planned_weights_match_the_capabilities() {
        for (int[] shares : new int[][] {{7_000, 3_000}, {9_999, 1}, {3_334, 3_333, 3_333}, {1, 4_999, 5_000}}) {
            SteeredName name = freshName();
            RecordSet wanted = set(name, 1, shares);
            RecordSet expressed = plannedWrite(wanted).wanted();

            Capabilities can = provider().capabilities();
            switch (can.weights()) {
                case EXACT -> assertThat(expressed).isEqualTo(wanted);
                case APPROXIMATE -> eachWithinOneStep(wanted, expressed, can.weightSteps());
                case ONE_OF -> {
                    int most = Arrays.stream(shares).max().orElseThrow();
                    assertThat(expressed.answers()).hasSize(1);
                    CdnId chosen = expressed.answers().get(0).cdn();
                    assertThat(wanted.shares().of(chosen)).isEqualTo(most);
                    assertThat(expressed.answers().get(0).shareBp()).isEqualTo(Shares.WHOLE);
                }
            }
        }
    }

    @Test
    void small_shares_are_kept_unless_the_provider_has_no_weights() {
        SteeredName name = freshName();
        RecordSet wanted = set(name, 1, 9_998, 1, 1);
        write(wanted);

        int expected = provider().capabilities().weights() == Capabilities.Weights.ONE_OF ? 1 : 3;
        assertThat(read(name).answers())
                .hasSize(expected)
                .allSatisfy(held -> assertThat(held.shareBp()).isPositive());
    }

    @Test
    void without_weights_equal_shares_keep_the_present_target() {
        assumeTrue(provider().capabilities().weights() == Capabilities.Weights.ONE_OF, "this provider holds weights");
        SteeredName name = freshName();
        write(set(name, 1, 4_000, 6_000));

        RecordSet held = write(set(name, 2, 5_000, 5_000));

        assertThat(held.answers().get(0).cdn()).isEqualTo(cdn(1));
    }

    // ---- ownership ----

    @Test
    void foreign_records_are_refused_and_stay_unchanged() {
        Optional<Backdoor> backdoor = backdoor();
        assumeTrue(backdoor.isPresent(), "only the adapter can create records there");
        SteeredName name = freshName();
        backdoor.get().putForeign(name);
        String before = backdoor.get().look(name);
        assertThat(before).isNotBlank();

        Snapshot seen = read(name);
        assertThat(seen.holding()).isEqualTo(Snapshot.Holding.FOREIGN);
        assertThat(seen.raw()).isNotBlank();
        assertThat(provider().plan(set(name, 9, 10_000), seen)).isInstanceOf(Proposal.Refused.class);

        assertThat(backdoor.get().look(name)).isEqualTo(before);
    }

    @Test
    void a_conditional_write_does_not_replace_foreign_records_created_after_planning() {
        Optional<Backdoor> backdoor = backdoor();
        assumeTrue(backdoor.isPresent(), "only the adapter can create records there");
        assumeTrue(conditional(), "this provider has no compare-and-set: the race is found by read-back");
        SteeredName name = freshName();
        Change change = plannedWrite(set(name, 1, 10_000));
        backdoor.get().putForeign(name);
        String before = backdoor.get().look(name);

        assertThat(provider().apply(change, TIMEOUT)).isInstanceOf(WriteResult.Conflict.class);

        assertThat(backdoor.get().look(name)).isEqualTo(before);
    }

    @Test
    void the_mark_of_another_installation_is_refused() {
        SteeredName name = freshName();
        RecordSet theirs = set(name, 1, 10_000);
        write(new RecordSet(
                name,
                theirs.type(),
                theirs.ttl(),
                theirs.answers(),
                new OwnershipMark(OTHER_OWNER, new Generation(1, 1))));

        Proposal proposal = provider().plan(set(name, 9, 10_000), read(name));

        assertThat(proposal)
                .isInstanceOfSatisfying(
                        Proposal.Refused.class,
                        refused -> assertThat(refused.reason()).contains(OTHER_OWNER));
        assertThat(read(name).mark()).contains(new OwnershipMark(OTHER_OWNER, new Generation(1, 1)));
    }

    // ---- order ----

    @Test
    void an_older_plan_does_not_replace_a_newer_one() {
        SteeredName name = freshName();
        write(set(name, 5, 7_000, 3_000));

        Proposal proposal = provider().plan(set(name, 4, 3_000, 7_000), read(name));

        assertThat(proposal)
                .isInstanceOfSatisfying(
                        Proposal.Refused.class,
                        refused -> assertThat(refused.reason()).contains("1.4").contains("1.5"));
    }

    @Test
    void a_change_based_on_an_old_read_conflicts_or_is_found_by_the_next_read() {
        SteeredName name = freshName();
        write(set(name, 1, 10_000));
        Change stale = plannedWrite(set(name, 2, 4_000, 6_000));
        RecordSet newer = write(set(name, 3, 0, 0, 10_000));

        WriteResult result = provider().apply(stale, TIMEOUT);

        // Without conditional writes the service accepts it, unless the adapter reads again immediately before.
        if (conditional() || result instanceof WriteResult.Conflict) {
            assertThat(result).isInstanceOf(WriteResult.Conflict.class);
            assertThat(read(name).holds(newer)).as("still %s", newer).isTrue();
        } else {
            assertThat(result).isInstanceOf(WriteResult.Accepted.class);
            assertThat(read(name).mark())
                    .as("read-back finds the lost race")
                    .contains(stale.wanted().mark());
        }
    }

    @Test
    void only_one_of_two_conditional_writes_creates_an_absent_name() {
        assumeTrue(conditional(), "this provider has no compare-and-set: the race is found by read-back");
        SteeredName name = freshName();
        Change late = plannedWrite(set(name, 1, 10_000));
        RecordSet first = write(set(name, 2, 0, 10_000));

        assertThat(provider().apply(late, TIMEOUT)).isInstanceOf(WriteResult.Conflict.class);

        assertThat(read(name).holds(first)).isTrue();
    }

    // ---- planning ----

    @Test
    void planning_sends_nothing_and_shows_what_would_be_written() {
        SteeredName name = freshName();
        RecordSet wanted = set(name, 1, 7_000, 3_000);
        Snapshot before = read(name);

        Change change = plannedWrite(wanted);

        assertThat(change.wanted().answers().toString()).contains("cdn0.example.net");
        assertThat(read(name)).isEqualTo(before);
    }

    @Test
    void planning_needs_no_service() {
        Optional<DnsProvider> unreachable = unreachable();
        assumeTrue(unreachable.isPresent(), "this provider needs no network");
        SteeredName name = freshName();
        try (DnsProvider provider = unreachable.get()) {
            assertThat(provider.plan(set(name, 1, 10_000), read(name))).isInstanceOf(Proposal.Write.class);
        }
    }

    // ---- failures ----

    @Test
    void a_wrong_key_is_reported_but_never_shown() {
        Optional<WrongKey> wrong = withWrongKey();
        assumeTrue(wrong.isPresent(), "this provider has no keys");
        SteeredName name = freshName();
        Change change = plannedWrite(set(name, 1, 10_000));
        try (DnsProvider provider = wrong.get().provider()) {
            ReadResult reading = provider.read(name, TIMEOUT);
            WriteResult writing = provider.apply(change, TIMEOUT);

            assertThat(reading)
                    .isInstanceOfSatisfying(
                            ReadResult.Unreadable.class,
                            unreadable -> assertThat(unreadable.trouble()).isEqualTo(ReadResult.Trouble.WRONG_KEY));
            assertThat(writing).isInstanceOf(WriteResult.Rejected.class);
            assertThat(reading + " " + writing + " " + provider + " " + change)
                    .doesNotContain(wrong.get().secret());
        }
        assertThat(read(name).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    @Test
    void an_unreachable_service_is_unreadable_and_never_an_absence() {
        Optional<DnsProvider> unreachable = unreachable();
        assumeTrue(unreachable.isPresent(), "this provider needs no network");
        SteeredName name = freshName();
        Change change = plannedWrite(set(name, 1, 10_000));
        try (DnsProvider provider = unreachable.get()) {
            assertThat(provider.read(name, TIMEOUT)).isInstanceOfSatisfying(ReadResult.Unreadable.class, unreadable -> {
                assertThat(unreadable.trouble()).isEqualTo(ReadResult.Trouble.UNREACHABLE);
                assertThat(unreadable.reason()).isNotBlank();
            });
            assertThat(provider.apply(change, TIMEOUT))
                    .isInstanceOfAny(WriteResult.InDoubt.class, WriteResult.Rejected.class);
        }
    }

    // ---- hold records ----

    @Test
    void text_records_are_read_at_the_service_itself() {
        SteeredName hold = heldByPerson();
        SteeredName none = SteeredName.of("_trimtab-hold." + zone());
        SteeredName outside = SteeredName.of("_trimtab-hold.example.org");

        for (Priority priority : Priority.values()) {
            assertThat(provider().texts(List.of(none, hold, outside), priority, TIMEOUT))
                    .isEqualTo(new TextsRead.Read(new TreeMap<>(Map.of(hold, List.of("hold: by hand")))));
        }
    }

    @Test
    void text_records_that_cannot_be_read_are_never_absent() {
        Optional<DnsProvider> unreachable = unreachable();
        assumeTrue(unreachable.isPresent(), "this provider needs no network");
        SteeredName hold = heldByPerson();
        try (DnsProvider provider = unreachable.get()) {
            assertThat(provider.texts(List.of(hold), Priority.ORDINARY, TIMEOUT))
                    .isInstanceOfSatisfying(
                            TextsRead.Unreadable.class,
                            unreadable -> assertThat(unreadable.reason()).isNotBlank());
        }
    }

    /** Creates a hold record and returns its name. */
    private SteeredName heldByPerson() {
        SteeredName hold = SteeredName.of("_trimtab-hold." + freshName());
        assertThat(provider().texts(List.of(hold), Priority.ORDINARY, TIMEOUT))
                .isEqualTo(new TextsRead.Read(new TreeMap<>()));
        assumeTrue(
                backdoor()
                        .filter(backdoor -> backdoor.put(hold, "TXT", "\"hold: by hand\""))
                        .isPresent(),
                "nobody can create TXT records there");
        return hold;
    }

    // ---- retiring ----

    @Test
    void a_retired_name_is_removed_and_other_names_stay() {
        SteeredName name = freshName();
        RecordSet neighbour = write(set(freshName(), 1, 10_000));
        write(set(name, 1, 7_000, 3_000));
        Snapshot held = read(name);

        List<String> mark = markRecord(name).stream().toList();
        assertThat(provider().retirable(held)).hasSize(1 + mark.size()).containsAll(mark);
        assertThat(provider().retire(held, TIMEOUT)).isEqualTo(new WriteResult.Accepted());

        assertThat(read(name)).isEqualTo(absentAsRead(name));
        assertThat(read(neighbour.name()).holds(neighbour)).isTrue();
    }

    @Test
    void foreign_records_are_never_retired() {
        Optional<Backdoor> backdoor = backdoor();
        assumeTrue(backdoor.isPresent(), "only the adapter can create records there");
        SteeredName name = freshName();
        backdoor.get().putForeign(name);
        String before = backdoor.get().look(name);

        assertThat(provider().retirable(read(name))).isEmpty();
        assertThat(provider().retire(read(name), TIMEOUT)).isInstanceOf(WriteResult.Rejected.class);

        assertThat(backdoor.get().look(name)).isEqualTo(before);
    }

    @Test
    void retiring_based_on_an_old_read_removes_nothing() {
        SteeredName name = freshName();
        write(set(name, 1, 10_000));
        Snapshot stale = read(name);
        RecordSet newer = write(set(name, 2, 0, 10_000));

        assertThat(provider().retire(stale, TIMEOUT)).isInstanceOf(WriteResult.Conflict.class);

        assertThat(read(name).holds(newer)).as("still %s", newer).isTrue();
    }

    @Test
    void retiring_at_an_unreachable_service_never_succeeds() {
        Optional<DnsProvider> unreachable = unreachable();
        assumeTrue(unreachable.isPresent(), "this provider needs no network");
        SteeredName name = freshName();
        RecordSet written = write(set(name, 1, 10_000));
        try (DnsProvider provider = unreachable.get()) {
            assertThat(provider.retire(read(name), TIMEOUT))
                    .isInstanceOfAny(WriteResult.InDoubt.class, WriteResult.Rejected.class);
        }
        assertThat(read(name).holds(written)).isTrue();
    }

    private boolean conditional() {
        return provider().capabilities().compareAndSet() != Capabilities.CompareAndSet.NONE;
    }

    /** An absent name, with only the version for a conditional write. */
    private Snapshot absentAsRead(SteeredName name) {
        Snapshot seen = read(name);
        return new Snapshot(
                name,
                Snapshot.Holding.ABSENT,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                seen.version(),
                seen.raw());
    }
}

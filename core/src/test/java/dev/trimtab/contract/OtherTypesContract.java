package dev.trimtab.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.RecordSets;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link DnsProviderContract} that covers records of other types at a steered name, such as mail, certificates and
 * service parameters. They must stay unchanged.
 */
abstract class OtherTypesContract extends AdoptionContract {
    /** @param sign a part of the data that {@link Backdoor#look} shows in every format */
    private record Other(String type, String data, String sign) {}

    private static final List<Other> OTHERS = List.of(
            new Other("TXT", "\"v=spf1 -all\"", "v=spf1 -all"),
            new Other("MX", "10 mail.example.net.", "mail.example.net"),
            new Other("CAA", "0 issue \"ca.example.net\"", "ca.example.net"),
            new Other("HTTPS", "1 . alpn=h2", "1 . alpn="));

    @Test
    void records_of_other_types_stay_through_every_write_and_are_no_drift() {
        othersSurvive(freshName());
    }

    @Test
    void records_of_other_types_stay_at_the_zone_apex_too() {
        SteeredName top = SteeredName.of(zone());
        assumeTrue(provider().read(top, TIMEOUT) instanceof ReadResult.Read, "this provider holds no zone");
        othersSurvive(top);
    }

    private void othersSurvive(SteeredName name) {
        Backdoor backdoor = opened();
        Proposal first = provider().plan(addresses(name, 1, 7_000, 3_000), read(name));
        assumeTrue(first instanceof Proposal.Write, "this provider cannot steer " + name + " by addresses");
        List<Other> there = putOthers(name, OTHERS.subList(0, 2));
        assertThat(read(name).holding()).isEqualTo(Snapshot.Holding.ABSENT);

        // The plan was made before these records were created.
        assertThat(provider().apply(((Proposal.Write) first).change(), TIMEOUT)).isEqualTo(new WriteResult.Accepted());
        RecordSet held = ((Proposal.Write) first).change().wanted();
        assertThat(read(name).holds(held)).as("%s", read(name)).isTrue();

        there = Stream.concat(there.stream(), putOthers(name, OTHERS.subList(2, 4)).stream())
                .toList();
        assertThat(read(name).holds(held)).as("%s", read(name)).isTrue();
        assertThat(provider().plan(addresses(name, 1, 7_000, 3_000), read(name)))
                .isEqualTo(new Proposal.Nothing());
        RecordSet moved = write(addresses(name, 2, 2_000, 8_000));
        assertThat(read(name).holds(moved)).as("%s", read(name)).isTrue();
        allThere(backdoor, name, there);

        assertThat(provider().retirable(read(name)))
                .doesNotContain(name + " TXT", name + " MX", name + " CAA", name + " HTTPS");
        assertThat(provider().retire(read(name), TIMEOUT)).isEqualTo(new WriteResult.Accepted());
        assertThat(read(name).holding()).isEqualTo(Snapshot.Holding.ABSENT);
        allThere(backdoor, name, there);
    }

    @Test
    void adopting_foreign_addresses_keeps_records_of_other_types() {
        Backdoor backdoor = opened();
        assumeTrue(provider().capabilities().types().contains(RecordType.ADDRESS), "this provider holds CNAMEs only");
        SteeredName name = freshName();
        List<Other> there = putOthers(name, OTHERS);
        assertThat(backdoor.put(name, "A", "192.0.2.77")).isTrue();
        Snapshot foreign = read(name);
        assertThat(foreign.holding()).isEqualTo(Snapshot.Holding.FOREIGN);
        Optional<Proposal> adoption = provider().adoption(oneAddress(name), foreign);
        assumeTrue(adoption.isPresent(), "this provider cannot take over records in one step");

        assertThat(adoption.get()).isInstanceOf(Proposal.Write.class);
        Change change = ((Proposal.Write) adoption.get()).change();
        assertThat(provider().apply(change, TIMEOUT)).isEqualTo(new WriteResult.Accepted());

        assertThat(read(name).holds(change.wanted())).as("%s", read(name)).isTrue();
        assertThat(backdoor.look(name)).doesNotContain("192.0.2.77");
        allThere(backdoor, name, there);
    }

    @Test
    void a_cname_beside_other_types_is_written_or_refused_with_the_reason() {
        Backdoor backdoor = opened();
        SteeredName name = freshName();
        List<Other> there = putOthers(name, OTHERS.subList(0, 1));

        switch (provider().plan(set(name, 1, 10_000), read(name))) {
            case Proposal.Refused refused ->
                assertThat(refused.reason()).contains("TXT").contains("type: ADDRESS");
            case Proposal.Write write ->
                assertThat(provider().apply(write.change(), TIMEOUT)).isEqualTo(new WriteResult.Accepted());
            case Proposal.Nothing nothing -> throw new AssertionError("nothing is held yet");
        }

        allThere(backdoor, name, there);
    }

    private static RecordSet oneAddress(SteeredName name) {
        RecordSet both = addresses(name, 1, Shares.WHOLE);
        Answer.Addresses addresses = (Answer.Addresses) both.answers().get(0).answer();
        Answer v4 = new Answer.Addresses(List.copyOf(addresses.v4().subList(0, 1)));
        return RecordSets.withAnswers(both, List.of(new WeightedAnswer(cdn(0), v4, Shares.WHOLE)));
    }

    private Backdoor opened() {
        Optional<Backdoor> backdoor = backdoor();
        assumeTrue(backdoor.isPresent(), "only the adapter can create records there");
        return backdoor.get();
    }

    /** Creates the records and returns those whose type the service supports. */
    private List<Other> putOthers(SteeredName name, List<Other> others) {
        Backdoor backdoor = opened();
        List<Other> put = others.stream()
                .filter(other -> backdoor.put(name, other.type(), other.data()))
                .toList();
        assumeTrue(!put.isEmpty(), "this service holds nothing of " + others + " beside its answers");
        return put;
    }

    private static void allThere(Backdoor backdoor, SteeredName name, List<Other> others) {
        String seen = backdoor.look(name);
        assertThat(others).allSatisfy(other -> assertThat(seen).contains(other.sign()));
    }
}

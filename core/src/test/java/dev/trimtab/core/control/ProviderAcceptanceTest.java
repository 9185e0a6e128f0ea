package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.DNS;
import static dev.trimtab.core.control.World.OWNER;
import static dev.trimtab.core.control.World.START;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.BypassGate;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.RecordSets;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.sync.DesiredRecords;
import dev.trimtab.core.sync.Synchronizer;
import dev.trimtab.core.sync.TargetRisks;
import dev.trimtab.core.sync.TestWrites;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.fake.FakeLeadership;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Whether an accepted plan may still be written at its turn, with the real publisher and a provider in memory. */
class ProviderAcceptanceTest {
    private static final NameSpec NAME = World.spec(Automation.AUTO, new LimitsSpec(1_000, 18, 6))
            .names()
            .values()
            .iterator()
            .next();

    private final FakeDnsProvider provider = new FakeDnsProvider(DNS, FakeDnsProvider.EXACT);
    private final List<Event> events = new ArrayList<>();
    private Instant now = START;
    /** How long the process pauses each time it reads the clock. */
    private Duration pause = Duration.ZERO;

    private final FakeLeadership leadership = new FakeLeadership("one", 5);
    private final Synchronizer synchronizer =
            new Synchronizer(ports(), new TestWrites(ports(), Duration.ofSeconds(3)), OWNER, Duration.ofSeconds(3));

    @Test
    void a_valid_plan_is_written() {
        keep(publication(5, 1, 5_000), fresh());
        assertThat(written()).containsExactly(new Generation(5, 1));
    }

    @Test
    void a_paused_process_reads_again_before_it_writes() {
        pause = Duration.ofSeconds(5); // at each of two readings of the clock before the write
        keep(publication(5, 1, 5_000), fresh());
        assertThat(written()).isEmpty();
        assertThat(trouble()).contains("were read 10000 ms ago, limit 4000 ms");

        pause = Duration.ZERO;
        keep(publication(5, 1, 5_000), fresh());
        assertThat(written()).containsExactly(new Generation(5, 1));
    }

    @Test
    void a_plan_older_than_the_providers_is_refused() {
        keep(publication(5, 4, 5_000), fresh());
        keep(publication(5, 1, 9_000), fresh());
        keep(publication(4, 9, 9_000), fresh());
        assertThat(written()).containsExactly(new Generation(5, 4));
        assertThat(trouble()).contains("holds plan 5.4, which is newer than our plan 4.9");
        assertThat(synchronizer.records(WWW, List.of(DNS)).newer().map(Snapshot::generation))
                .contains(new Generation(5, 4));
    }

    @Test
    void the_provider_refuses_a_late_write_of_the_previous_leader() {
        Publication old = publication(5, 1, 5_000);
        Snapshot read = provider.look(WWW);
        leadership.lead(6);
        keep(publication(6, 1, 9_000), fresh());
        // The old leader prepared its write before the new one wrote. The conditional write detects this.
        var proposal = provider.plan(old.recordSet(NAME, OWNER), read);
        assertThat(proposal)
                .isInstanceOfSatisfying(
                        Proposal.Write.class,
                        write -> assertThat(provider.apply(write.change(), Duration.ofSeconds(3)))
                                .isInstanceOf(WriteResult.Conflict.class));
        assertThat(written()).containsExactly(new Generation(6, 1));
    }

    @Test
    void a_plan_with_a_higher_fence_than_the_lease_is_not_written() {
        keep(publication(6, 1, 5_000), fresh());
        assertThat(written()).isEmpty();
        assertThat(trouble()).contains("a later leader made the plan: it has fence 6, the lease 5");
    }

    @Test
    void no_write_starts_when_the_lease_could_end_during_it() {
        leadership.lead(5, Duration.ofMillis(3_999));
        keep(publication(5, 1, 5_000), fresh());
        assertThat(written()).isEmpty();
        assertThat(trouble()).contains("the lease ends in 3999 ms");
    }

    @Test
    void a_plan_based_on_old_reports_is_written_only_for_an_operator() {
        Optional<Instant> stale =
                Optional.of(START.minus(NAME.detect().staleAfter()).minusMillis(1));
        keep(publication(5, 1, 5_000), stale);
        assertThat(written()).isEmpty();
        assertThat(trouble()).contains("the reports behind the plan are 5001 ms old");

        keep(publication(5, 1, 5_000), provider);
        assertThat(written()).containsExactly(new Generation(5, 1));
    }

    @Test
    void a_change_of_other_attributes_than_the_shares_is_not_sent() {
        RecordSet wanted = publication(5, 1, 5_000).recordSet(NAME, OWNER);
        Snapshot absent = Snapshot.absent(WWW);
        assertThat(new Change(wanted, absent).violation(wanted, FakeDnsProvider.EXACT))
                .isEmpty();
        RecordSet slow = new RecordSet(WWW, wanted.type(), Duration.ofHours(1), wanted.answers(), wanted.mark());
        assertThat(new Change(slow, absent).violation(wanted, FakeDnsProvider.EXACT))
                .hasValueSatisfying(message -> assertThat(message).contains("TTL of 3600 s, configured are 5 s"));
        RecordSet typed =
                new RecordSet(WWW, NameSpec.RecordType.ADDRESS, wanted.ttl(), wanted.answers(), wanted.mark());
        assertThat(new Change(typed, absent).violation(wanted, FakeDnsProvider.EXACT))
                .hasValueSatisfying(message -> assertThat(message).contains("ADDRESS, configured is CNAME"));
        RecordSet elsewhere = new RecordSet(
                WWW,
                wanted.type(),
                wanted.ttl(),
                wanted.answers(),
                new TreeMap<>(Map.of(new RegionId("eu"), wanted.answers())),
                wanted.mark());
        assertThat(new Change(elsewhere, absent).violation(wanted, FakeDnsProvider.EXACT))
                .hasValueSatisfying(
                        message -> assertThat(message).contains("own answers for regions [eu], the plan for []"));
        RecordSet strange = RecordSets.withAnswers(
                wanted, List.of(new WeightedAnswer(A, new Answer.Cname(new HostName("x.example.net")), Shares.WHOLE)));
        assertThat(new Change(strange, absent).violation(wanted, FakeDnsProvider.EXACT))
                .hasValueSatisfying(message -> assertThat(message).contains("x.example.net"));
    }

    @Test
    void an_adapter_cannot_change_the_ttl() {
        DnsProvider careless = (DnsProvider) Proxy.newProxyInstance(
                DnsProvider.class.getClassLoader(), new Class<?>[] {DnsProvider.class}, (proxy, method, arguments) -> {
                    Object answer = method.invoke(provider, arguments);
                    return answer instanceof Proposal.Write write ? new Proposal.Write(slower(write.change())) : answer;
                });
        keep(publication(5, 1, 5_000), careless);
        assertThat(written()).isEmpty();
        assertThat(trouble()).contains("TTL of 3600 s, configured are 5 s");
    }

    @Test
    void a_ttl_below_the_providers_minimum_is_raised_without_repeated_writes() {
        Capabilities exact = FakeDnsProvider.EXACT;
        FakeDnsProvider slow = new FakeDnsProvider(
                DNS,
                new Capabilities(
                        exact.weights(),
                        exact.weightSteps(),
                        exact.compareAndSet(),
                        exact.clientHash(),
                        exact.regions(),
                        exact.types(),
                        Duration.ofSeconds(60)));
        Publication plan = publication(5, 1, 5_000);

        for (int passes = 0; passes < 2; passes++) {
            keep(plan, slow);

            assertThat(slow.look(WWW).ttl()).contains(Duration.ofSeconds(60));
            assertThat(synchronizer.nextReadAt(NAME, Optional.of(plan), List.of(slow), now))
                    .isAfter(now);
        }
        assertThat(slow.generations()).containsExactly(new Generation(5, 1));
    }

    @Test
    void a_plan_that_the_provider_cannot_serve_exactly_raises_an_alarm() {
        DnsProvider lacking = (DnsProvider) Proxy.newProxyInstance(
                DnsProvider.class.getClassLoader(),
                new Class<?>[] {DnsProvider.class},
                (proxy, method, arguments) -> method.getName().equals("confirm")
                        ? new Confirmation.NotServable("it answers addresses and no names")
                        : method.invoke(provider, arguments));

        keep(publication(5, 1, 5_000), lacking);

        assertThat(events)
                .filteredOn(event -> event.type() == Event.Type.PROVIDER_LACKING)
                .singleElement()
                .satisfies(event -> assertThat(event.sentence()).contains("addresses and no names"));
        assertThat(written()).containsExactly(new Generation(5, 1));
    }

    private void keep(Publication plan, DnsProvider at) {
        now = now.plusSeconds(120);
        want(plan, at, true, Optional.empty());
    }

    private static Change slower(Change change) {
        RecordSet wanted = change.wanted();
        return new Change(
                new RecordSet(wanted.name(), wanted.type(), Duration.ofHours(1), wanted.answers(), wanted.mark()),
                change.from());
    }

    /** @param evidenceAt arrival time of the reports behind the plan, if no time passed since the start */
    private void keep(Publication publication, Optional<Instant> evidenceAt) {
        now = now.plusSeconds(120);
        want(publication, provider, false, evidenceAt.map(at -> at.plusSeconds(seconds())));
    }

    private void want(Publication plan, DnsProvider at, boolean byOperator, Optional<Instant> evidenceAt) {
        DesiredRecords desired = new DesiredRecords(
                NAME,
                plan,
                TargetStates.NONE,
                new Generation(99, 0),
                DesiredRecords.Access.WRITE,
                byOperator,
                evidenceAt,
                TargetRisks.NONE,
                PublishSpec.Drift.CORRECT,
                new TreeMap<>(),
                true);
        synchronizer.want(desired, List.of(at), now);
    }

    private long seconds() {
        return Duration.between(START, now).toSeconds();
    }

    private static Optional<Instant> fresh() {
        return Optional.of(START);
    }

    private List<Generation> written() {
        return provider.generations();
    }

    private String trouble() {
        return synchronizer.records(WWW, List.of(DNS)).statuses().get(DNS).trouble();
    }

    private static Publication publication(long fence, long sequence, int a) {
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        shares.put(RegionId.DEFAULT, new Shares(new TreeMap<CdnId, Integer>(Map.of(A, a, B, Shares.WHOLE - a))));
        return new Publication(
                new Plan(WWW, shares, new TreeMap<>()), new Generation(fence, sequence), Move.ESCAPE, START);
    }

    private LoopPorts ports() {
        SortedMap<ProviderId, DnsProvider> providers = new TreeMap<>();
        providers.put(DNS, provider);
        return new LoopPorts(
                TreeMap::new,
                leadership,
                List::of,
                new InMemoryPlans(new TreeMap<>(), () -> false),
                () -> providers,
                (server, name, type, timeout) -> {
                    throw new IllegalStateException("the fake has no servers");
                },
                new Trouble(),
                events::add,
                () -> {
                    Instant seen = now;
                    now = now.plus(pause);
                    return seen;
                },
                () -> LoadSignals.NONE,
                BypassGate.NONE);
    }
}

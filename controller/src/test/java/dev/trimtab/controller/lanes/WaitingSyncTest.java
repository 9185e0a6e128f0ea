package dev.trimtab.controller.lanes;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.DNS;
import static dev.trimtab.core.control.World.OWNER;
import static dev.trimtab.core.control.World.START;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.control.InMemoryPlans;
import dev.trimtab.core.control.World;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.BypassGate;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.port.WriteLanes;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.sync.DesiredRecords;
import dev.trimtab.core.sync.Synchronizer;
import dev.trimtab.core.sync.TargetRisks;
import dev.trimtab.core.sync.TestWrites;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.fake.FakeLeadership;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A plan waits for a thread of the real lanes while something happens. It is written only if it would also be offered now. */
class WaitingSyncTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Spec SPEC = World.spec(Automation.AUTO);
    private static final Intervention.Claim CLAIM =
            new Intervention.Claim("ops", "a test", START.minusSeconds(1), START.plusSeconds(60), new TreeSet<>());

    private final FakeDnsProvider provider = new FakeDnsProvider(DNS, FakeDnsProvider.EXACT);
    private final Map<ProviderId, DnsProvider> providers = new ConcurrentSkipListMap<>(Map.of(DNS, provider));
    private final FakeLeadership leadership = new FakeLeadership("one", 5);
    private final List<Intervention> interventions = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> free = new CompletableFuture<>();
    private final AtomicInteger idle = new AtomicInteger();
    private final WriteThreads threads = new WriteThreads(id -> 1, idle::incrementAndGet);
    /** Runs between the decision that a sync is due and its offer. */
    private Runnable beforeOffer = () -> {};

    private final LoopPorts ports = new LoopPorts(
            TreeMap::new,
            leadership,
            () -> List.copyOf(interventions),
            new InMemoryPlans(new TreeMap<>(), () -> false),
            () -> new TreeMap<>(providers),
            (server, name, type, timeout) -> {
                throw new IllegalStateException("the fake has no servers");
            },
            new Lanes(),
            event -> {},
            () -> START,
            () -> LoadSignals.NONE,
            BypassGate.NONE);
    private final Synchronizer synchronizer = new Synchronizer(ports, new TestWrites(ports, TIMEOUT), OWNER, TIMEOUT);

    /** The real threads, for writes only. */
    private final class Lanes implements WriteLanes {
        @Override
        public boolean start(ProviderId at, SteeredName name, Urgency urgency, Runnable write) {
            return threads.start(at, name, urgency, write);
        }

        @Override
        public void offer(ProviderId at, SteeredName name, Urgency urgency, BooleanSupplier valid, Runnable write) {
            beforeOffer.run();
            // Failovers would get one of their additional threads.
            threads.offer(at, name, Urgency.NEWS, valid, write);
        }

        @Override
        public void withdraw(ProviderId at, SteeredName name) {
            threads.withdraw(at, name);
        }

        @Override
        public void withdrawAll() {
            threads.withdrawAll();
        }

        @Override
        public boolean verify(ProviderId at, SteeredName name, Runnable asking) {
            return false;
        }

        @Override
        public boolean ask(CdnId gate, Runnable asking) {
            return false;
        }
    }

    @BeforeEach
    void a_failover_waits() {
        assertThat(threads.start(DNS, SteeredName.of("slow.example.com"), WriteLanes.Urgency.NEWS, free::join))
                .isTrue();
        want(1, Move.ESCAPE);
        threads.endRound();
    }

    @AfterEach
    void close() {
        free.complete(true);
        threads.close();
    }

    @Test
    void it_is_written_once_however_often_it_was_offered() {
        want(1, Move.ESCAPE);
        assertThat(written()).containsExactly(new Generation(5, 1));
    }

    @Test
    void a_newer_plan_takes_its_place() {
        want(2, Move.RETURN);
        assertThat(written()).containsExactly(new Generation(5, 2));
    }

    @Test
    void it_is_dropped_when_a_newer_plan_is_not_due_yet() {
        provider.fail(new FakeDnsProvider.Fault.Reject("not now"));
        assertThat(written()).isEmpty();
        CompletableFuture<Boolean> again = new CompletableFuture<>();
        assertThat(threads.start(DNS, SteeredName.of("slow.example.com"), WriteLanes.Urgency.NEWS, again::join))
                .isTrue();

        want(2, Move.ESCAPE);
        want(3, Move.RETURN);
        again.complete(true);

        await().until(() -> idle.get() == 2);
        assertThat(provider.generations()).isEmpty();
    }

    @Test
    void a_sync_that_ends_during_the_next_offer_is_not_repeated() {
        provider.fail(new FakeDnsProvider.Fault.Reject("not now"));
        AtomicInteger calls = new AtomicInteger();
        beforeOffer = () -> {
            assertThat(written()).isEmpty();
            calls.set(provider.calls());
        };

        want(1, Move.ESCAPE);

        await().until(() -> idle.get() == 2);
        assertThat(provider.calls()).isPositive().isEqualTo(calls.get());
    }

    @ParameterizedTest
    @EnumSource(names = {"EVERYTHING", "WRITES"})
    void a_freeze_or_a_release_stops_it(Intervention.Freeze.Scope scope) {
        freeze(scope);
        assertThat(written()).isEmpty();
    }

    @Test
    void a_pin_passes_a_freeze() {
        interventions.add(new Intervention.Pin("pin", WWW, Optional.empty(), shares(), CLAIM));
        want(2, Move.OPERATOR);
        freeze(Intervention.Freeze.Scope.EVERYTHING);
        assertThat(written()).containsExactly(new Generation(5, 2));
    }

    @Test
    void a_pin_that_has_ended_does_not_pass_a_freeze() {
        want(2, Move.OPERATOR);
        freeze(Intervention.Freeze.Scope.EVERYTHING);
        assertThat(written()).isEmpty();
    }

    @Test
    void a_hold_record_stops_it() {
        provider.hold(WWW);
        assertThat(written()).isEmpty();
    }

    @Test
    void the_loss_of_the_lease_stops_it() {
        leadership.lose();
        assertThat(written()).isEmpty();
    }

    @Test
    void a_new_term_drops_it() {
        leadership.leadAgain();
        synchronizer.tookLead(new TreeMap<>(providers), START, START.plusSeconds(15));
        assertThat(written()).isEmpty();
        assertThat(provider.calls()).isZero();
    }

    @Test
    void a_configuration_without_the_name_drops_it() {
        synchronizer.configure(Spec.EMPTY);
        assertThat(written()).isEmpty();
    }

    @Test
    void an_adapter_that_was_replaced_is_not_called() {
        providers.put(DNS, new FakeDnsProvider(DNS, FakeDnsProvider.EXACT));
        assertThat(written()).isEmpty();
        assertThat(provider.calls()).isZero();
    }

    private void freeze(Intervention.Freeze.Scope scope) {
        interventions.add(new Intervention.Freeze("freeze", Optional.of(WWW), scope, CLAIM));
    }

    /** Frees the thread, and waits until nothing runs. */
    private List<Generation> written() {
        free.complete(true);
        await().until(() -> idle.get() == 1);
        return provider.generations();
    }

    private void want(long sequence, Move move) {
        Plan plan = new Plan(WWW, new TreeMap<>(Map.of(RegionId.DEFAULT, shares())), new TreeMap<>());
        DesiredRecords desired = new DesiredRecords(
                SPEC.names().firstEntry().getValue(),
                new Publication(plan, new Generation(5, sequence), move, START),
                TargetStates.NONE,
                Generation.NONE,
                DesiredRecords.Access.WRITE,
                move == Move.OPERATOR,
                Optional.of(START),
                TargetRisks.NONE,
                PublishSpec.Drift.CORRECT,
                new TreeMap<>(),
                true);
        synchronizer.want(desired, List.of(provider), START);
    }

    private static Shares shares() {
        return new Shares(new TreeMap<>(Map.of(A, 0, B, Shares.WHOLE)));
    }
}

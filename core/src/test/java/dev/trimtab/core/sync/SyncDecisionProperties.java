package dev.trimtab.core.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.World;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.DriftDecision;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.sync.SyncDecision.Found;
import dev.trimtab.core.sync.SyncDecision.Next;
import dev.trimtab.core.sync.SyncDecision.Sent;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.seeds.Seeds;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What holds for every decision about a provider's records, whatever is known. */
class SyncDecisionProperties {
    private static final int SEEDS = 5_000;
    private static final Instant NOW = Instant.parse("2026-11-24T10:00:00Z");
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final NameSpec NAME = World.spec(Automation.AUTO).names().get(World.WWW);
    private static final InetSocketAddress SERVER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 53);

    @Test
    void only_the_lease_holder_writes_and_only_what_it_may() {
        forEachWrite((facts, change) -> {
            Leadership.Lease lease = facts.lease().orElseThrow();
            assertThat(lease.fence())
                    .isEqualTo(facts.desired().publication().generation().fence());
            assertThat(lease.left()).isGreaterThan(TIMEOUT);
            assertThat(facts.desired().access()).isEqualTo(DesiredRecords.Access.WRITE);
            assertThat(facts.release()).isEmpty();
            assertThat(facts.hold().orElseThrow().map(Hold::kind)).isNotEqualTo(Optional.of(Hold.Kind.RECORD));
            assertThat(facts.testWrites()).isNotEqualTo(TestWriteHistory.State.LOST);
            assertThat(facts.desired().byOperator()
                            || facts.desired().evidenceAt().isPresent())
                    .isTrue();
        });
    }

    @Test
    void a_write_follows_a_recent_read_and_brings_exactly_the_plan() {
        forEachWrite((facts, change) -> {
            Found found = facts.found().orElseThrow();
            assertThat(found.result()).isEqualTo(new ReadResult.Read(change.from()));
            assertThat(Duration.between(found.at(), NOW)).isLessThanOrEqualTo(TIMEOUT.plusSeconds(1));
            assertThat(change.wanted())
                    .as("never a part of the records, never none")
                    .isEqualTo(facts.desired().publication().recordSet(NAME, World.OWNER));
        });
    }

    @Test
    void foreign_records_and_newer_plans_are_never_replaced() {
        forEachWrite((facts, change) -> {
            assertThat(change.from().holding()).isNotEqualTo(Snapshot.Holding.FOREIGN);
            change.from().mark().ifPresent(mark -> {
                assertThat(mark.owner()).isEqualTo(World.OWNER);
                assertThat(mark.generation())
                        .isLessThanOrEqualTo(facts.desired().publication().generation());
            });
        });
    }

    @Test
    void an_empty_read_is_no_proof_that_records_are_gone() {
        forEachWrite((facts, change) -> {
            boolean racy = facts.capabilities().compareAndSet() == Capabilities.CompareAndSet.NONE;
            if (racy && facts.before().wasThere() && change.from().answersNothing()) {
                ServerAnswers served = facts.served().orElseThrow();
                assertThat(served.objection(facts.desired(), facts.before().missing(NOW), NOW))
                        .isEmpty();
            }
        });
    }

    @Test
    void after_a_failed_read_what_was_known_stays_known() {
        forAll((facts, next) -> {
            if (facts.found()
                    .filter(found -> found.result() instanceof ReadResult.Unreadable)
                    .isPresent()) {
                assertThat(next).isInstanceOfSatisfying(Next.Wait.class, wait -> {
                    assertThat(wait.after().held()).isEqualTo(facts.before().held());
                    assertThat(wait.after().trouble()).isNotEmpty();
                });
            }
        });
    }

    @Test
    void after_a_write_the_provider_is_read_and_nothing_else_is_written() {
        forAll((facts, next) -> facts.sent().ifPresent(sent -> {
            boolean mayHold =
                    sent.result() instanceof WriteResult.Accepted || sent.result() instanceof WriteResult.InDoubt;
            if (mayHold && facts.found().isEmpty()) {
                assertThat(next)
                        .isInstanceOfSatisfying(
                                Next.Read.class,
                                read -> assertThat(read.source()).isEqualTo(SyncDecision.Source.PROVIDER));
            }
            if (next instanceof Next.Leave) {
                assertThat(facts.found().orElseThrow().result())
                        .isInstanceOfSatisfying(
                                ReadResult.Read.class,
                                read -> assertThat(read.snapshot()
                                                .holds(sent.change().wanted()))
                                        .isTrue());
            }
            assertThat(next).isNotInstanceOf(Next.Write.class);
        }));
    }

    @Test
    void each_sync_ends_and_the_next_one_is_at_most_thirty_seconds_away() {
        Seeds.forAll(SEEDS, random -> {
            Situation situation = new Situation(random);
            for (int step = 0; step < 10; step++) {
                Next next = situation.facts().next();
                if (next instanceof Next.End end) {
                    assertThat(end.after().retryAt()).isBeforeOrEqualTo(NOW.plusSeconds(30));
                    return;
                }
                situation.execute(next);
            }
            throw new AssertionError("no end after 10 steps: " + situation.facts());
        });
    }

    private static void forEachWrite(BiConsumer<SyncDecision, Change> law) {
        int[] writes = {0};
        forAll((facts, next) -> {
            if (next instanceof Next.Write write) {
                writes[0]++;
                law.accept(facts, write.change());
            }
        });
        assertThat(writes[0]).as("writes among " + SEEDS + " situations").isGreaterThan(SEEDS / 100);
    }

    /** Checks each decision on the way from a first read to the end of a sync. */
    private static void forAll(BiConsumer<SyncDecision, Next> law) {
        Seeds.forAll(SEEDS, random -> {
            Situation situation = new Situation(random);
            Next next = situation.facts().next();
            law.accept(situation.facts(), next);
            while (!(next instanceof Next.End)) {
                situation.execute(next);
                next = situation.facts().next();
                law.accept(situation.facts(), next);
            }
        });
    }

    /** Random facts. What a decision asks for is random, too. */
    private static final class Situation {
        private final SplittableRandom random;
        private final FakeDnsProvider provider;
        private final DesiredRecords desired;
        private final Optional<Leadership.Lease> lease;
        private final TestWriteHistory.State testWrites;
        private final Optional<Intervention.Freeze> release;
        private final DriftHistory drift;
        private SyncStatus status;
        private boolean noted;
        private Optional<Found> found = Optional.empty();
        private Optional<ServerAnswers> served = Optional.empty();
        private Optional<Optional<Hold>> hold = Optional.empty();
        private Optional<Sent> sent = Optional.empty();

        Situation(SplittableRandom random) {
            this.random = random;
            this.provider = new FakeDnsProvider(
                    World.DNS,
                    new Capabilities(
                            Capabilities.Weights.EXACT,
                            10_000,
                            any(Capabilities.CompareAndSet.NONE, Capabilities.CompareAndSet.VALUE),
                            true,
                            false,
                            FakeDnsProvider.EXACT.types(),
                            Duration.ZERO));
            this.desired = desired();
            this.lease = usually(() -> new Leadership.Lease(
                    random.nextInt(6) == 0
                            ? 1 + random.nextInt(3)
                            : desired.publication().generation().fence(),
                    Duration.ofMillis(2_500 + random.nextInt(20_000))));
            this.testWrites = random.nextInt(8) == 0 ? TestWriteHistory.State.LOST : TestWriteHistory.State.WORKS;
            this.release = rarely(() -> new Intervention.Freeze(
                    "release",
                    Optional.of(World.WWW),
                    Intervention.Freeze.Scope.WRITES,
                    new Intervention.Claim("alice", "by hand", NOW, NOW.plusSeconds(60), new TreeSet<>())));
            this.drift = any(
                    DriftHistory.NONE,
                    DriftHistory.NONE.released(),
                    DriftHistory.NONE.found(
                            new Next.Note(
                                    "x",
                                    (region, answer) -> 0,
                                    Optional.of(any(DriftDecision.Course.values())),
                                    List.of()),
                            NOW));
            this.status = status();
        }

        SyncDecision facts() {
            return new SyncDecision(
                    NOW,
                    desired,
                    World.OWNER,
                    provider.capabilities(),
                    TIMEOUT,
                    lease,
                    testWrites,
                    release,
                    status,
                    drift,
                    noted,
                    found,
                    served,
                    hold,
                    sent);
        }

        void execute(Next next) {
            switch (next) {
                case Next.Read read -> read(read.source());
                case Next.Note note -> noted = true;
                case Next.Write write -> {
                    status = status.sends(desired.publication().generation(), NOW);
                    found = Optional.empty();
                    sent = Optional.of(new Sent(
                            write.change(),
                            any(
                                    new WriteResult.Accepted(),
                                    new WriteResult.InDoubt("no answer"),
                                    new WriteResult.Conflict("changed"),
                                    new WriteResult.Throttled(
                                            Duration.ofMinutes(random.nextInt(5)), random.nextBoolean()),
                                    new WriteResult.Rejected("refused")),
                            Optional.empty()));
                }
                case Next.End end -> throw new AssertionError("nothing follows " + end);
            }
        }

        private void read(SyncDecision.Source source) {
            switch (source) {
                case PROVIDER -> {
                    ReadResult result = random.nextInt(8) == 0
                            ? new ReadResult.Unreadable(ReadResult.Trouble.UNREACHABLE, "no answer")
                            : new ReadResult.Read(held());
                    found = Optional.of(new Found(
                            result,
                            result instanceof ReadResult.Read(Snapshot held)
                                    ? Optional.of(
                                            provider.plan(desired.publication().recordSet(NAME, World.OWNER), held))
                                    : Optional.empty(),
                            NOW.minusMillis(random.nextInt(5_000))));
                }
                case NAME_SERVERS ->
                    served = Optional.of(new ServerAnswers(
                            random.nextInt(4) == 0 ? List.of() : List.of(answer()), List.of(answer())));
                case HOLDS ->
                    hold = Optional.of(any(
                            Optional.<Hold>empty(),
                            Optional.<Hold>empty(),
                            Optional.of(new Hold(Hold.Kind.RECORD, "_trimtab-hold.www", "held")),
                            Optional.of(Hold.unreadable("no answer"))));
                case CONFIRMATION ->
                    sent = sent.map(write -> new Sent(
                            write.change(),
                            write.result(),
                            Optional.of(any(
                                    new Confirmation.Propagated(),
                                    new Confirmation.NotServable("flattened"),
                                    new Confirmation.Denied("refused")))));
            }
        }

        private DesiredRecords desired() {
            boolean byOperator = random.nextInt(4) == 0;
            TreeSet<CdnId> failing = new TreeSet<>(any(List.of(), List.of(World.A), List.of(World.B)));
            return new DesiredRecords(
                    NAME,
                    publication(generation()),
                    TargetStates.NONE,
                    random.nextBoolean() ? Generation.NONE : generation(),
                    random.nextInt(6) == 0 ? DesiredRecords.Access.READ_ONLY : DesiredRecords.Access.WRITE,
                    byOperator,
                    usually(() -> NOW.minusMillis(random.nextInt(6_000))),
                    new TargetRisks(
                            new TreeMap<>(),
                            new TreeMap<>(Map.of(RegionId.DEFAULT, failing)),
                            Set.of(),
                            Set.of(),
                            Map.of(),
                            Map.of()),
                    any(PublishSpec.Drift.values()),
                    random.nextBoolean()
                            ? new TreeMap<>()
                            : new TreeMap<>(Map.of(
                                    World.DNS,
                                    new DriftDecision(
                                            any(DriftDecision.Course.values()),
                                            NOW.minusSeconds(random.nextInt(7_200))))),
                    true);
        }

        private Publication publication(Generation generation) {
            Shares shares = any(
                    Shares.inProportion(Map.of(World.A, 1L)),
                    Shares.inProportion(Map.of(World.B, 1L)),
                    Shares.inProportion(Map.of(World.A, 1L, World.B, 1L)));
            return new Publication(
                    new Plan(World.WWW, new TreeMap<>(Map.of(RegionId.DEFAULT, shares)), new TreeMap<>()),
                    generation,
                    any(Move.values()),
                    NOW);
        }

        private Generation generation() {
            return new Generation(1 + random.nextInt(3), 1 + random.nextInt(2));
        }

        private SyncStatus status() {
            SyncStatus unknown = SyncStatus.unknown(World.DNS);
            SyncStatus held = unknown.holds(
                    publication(generation()).recordSet(NAME, World.OWNER), NOW.minusSeconds(random.nextInt(900)));
            return any(
                    unknown,
                    held,
                    held,
                    held.troubled("no answer", NOW),
                    held.missing(NOW.minusSeconds(random.nextInt(900))),
                    held.sends(generation(), NOW.minusSeconds(random.nextInt(90)))
                            .inDoubt("no answer", NOW),
                    held.foreign("not ours", NOW));
        }

        /** What the provider returns: nothing, our records, those of the plan, of others, or what is not understood. */
        private Snapshot held() {
            RecordSet set = publication(random.nextBoolean() ? generation() : status.generation())
                    .recordSet(NAME, random.nextInt(6) == 0 ? "00000000000000ff" : World.OWNER);
            RecordSet written =
                    sent.map(write -> write.change().wanted()).or(status::held).orElse(set);
            return any(
                    Snapshot.absent(World.WWW),
                    snapshot(set, Snapshot.Holding.OURS, Optional.of(set.mark())),
                    snapshot(written, Snapshot.Holding.OURS, Optional.of(written.mark())),
                    snapshot(set, Snapshot.Holding.FOREIGN, Optional.empty()),
                    new Snapshot(
                            World.WWW,
                            Snapshot.Holding.OURS,
                            List.of(),
                            Optional.of(set.ttl()),
                            Optional.of(set.mark()),
                            "",
                            "?"));
        }

        private static Snapshot snapshot(RecordSet set, Snapshot.Holding holding, Optional<OwnershipMark> mark) {
            return new Snapshot(
                    World.WWW,
                    holding,
                    set.answers().stream()
                            .map(one -> new Snapshot.HeldAnswer(one.answer(), one.shareBp()))
                            .toList(),
                    Optional.of(set.ttl()),
                    mark,
                    "",
                    set.toString());
        }

        private ServerAnswer answer() {
            return any(
                    new ServerAnswer.Seen(SERVER, NAME.targets().get(0).answer(), Duration.ofSeconds(5)),
                    new ServerAnswer.Seen(
                            SERVER, new Answer.Cname(new HostName("elsewhere.example.net")), Duration.ofSeconds(5)),
                    new ServerAnswer.Nothing(SERVER, "NXDOMAIN"),
                    new ServerAnswer.Failed(SERVER, "no answer"));
        }

        @SafeVarargs
        private <T> T any(T... all) {
            return all[random.nextInt(all.length)];
        }

        private <T> Optional<T> usually(Supplier<T> value) {
            return random.nextInt(8) == 0 ? Optional.empty() : Optional.of(value.get());
        }

        private <T> Optional<T> rarely(Supplier<T> value) {
            return random.nextInt(8) == 0 ? Optional.of(value.get()) : Optional.empty();
        }
    }
}

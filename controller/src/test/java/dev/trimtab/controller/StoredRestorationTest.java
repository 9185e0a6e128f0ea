package dev.trimtab.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.controller.http.RecordRestoration.Result;
import dev.trimtab.controller.http.Rounds;
import dev.trimtab.controller.lanes.WriteThreads;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.WriteLanes;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.status.NameView;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.fake.FakeLeadership;
import dev.trimtab.operations.fake.MemoryInterventions;
import dev.trimtab.operations.fake.MemoryReplacedRecords;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StoredRestorationTest {
    private static final String OWNER = "00000000000000aa";
    private static final String LEGACY = "www.steer.example.com. 300 CNAME legacy.example.org.";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final FakeDnsProvider provider = new FakeDnsProvider(new ProviderId("embedded"), FakeDnsProvider.EXACT);
    private final MemoryReplacedRecords replaced = new MemoryReplacedRecords();
    private final MemoryInterventions interventions = new MemoryInterventions(() -> Rounds.NOW);
    private final FakeLeadership leadership = new FakeLeadership("ctl-1", 7);
    private final WriteThreads lanes = new WriteThreads(id -> 8, () -> {});
    private final List<Event> events = new ArrayList<>();
    private final List<SteeredName> reread = new ArrayList<>();

    @BeforeEach
    void adopt() {
        provider.putForeign(Rounds.WWW, LEGACY);
        Proposal adoption = provider.adoption(plan(), provider.look(Rounds.WWW)).orElseThrow();
        provider.apply(((Proposal.Write) adoption).change(), TIMEOUT);
        replaced.put(List.of(new ReplacedRecords(Rounds.WWW, provider.id(), Rounds.NOW, "ops", LEGACY)));
    }

    @AfterEach
    void close() {
        lanes.close();
    }

    private static RecordSet plan() {
        NameView www = Objects.requireNonNull(Rounds.allHealthy().names().get(Rounds.WWW));
        return www.publication().orElseThrow().recordSet(www.spec(), OWNER);
    }

    private void release() {
        interventions.put(new Intervention.Freeze(
                "freeze-1",
                Optional.of(Rounds.WWW),
                Intervention.Freeze.Scope.WRITES,
                new Intervention.Claim(
                        "ops", "by hand", Rounds.NOW.minusSeconds(1), Rounds.NOW.plusSeconds(60), new TreeSet<>())));
    }

    private StoredRestoration restoration() {
        return new StoredRestoration(
                () -> Optional.of(Rounds.allHealthy()),
                interventions,
                () -> new TreeMap<>(Map.of(provider.id(), provider)),
                replaced,
                lanes,
                new OperatorWrites(leadership, TIMEOUT),
                events::add,
                () -> Rounds.NOW,
                reread::add,
                OWNER);
    }

    @Test
    void the_earlier_records_take_the_place_of_ours_and_a_repetition_changes_nothing() {
        release();

        assertThat(restoration().check(Rounds.WWW)).isInstanceOf(Result.Restored.class);
        assertThat(provider.look(Rounds.WWW).holding()).isEqualTo(Snapshot.Holding.OURS);
        assertThat(restoration().restore(Rounds.WWW, "ops")).isInstanceOf(Result.Restored.class);

        Snapshot after = provider.look(Rounds.WWW);
        assertThat(after.holding()).isEqualTo(Snapshot.Holding.FOREIGN);
        assertThat(after.raw()).isEqualTo(LEGACY);
        assertThat(events).extracting(Event::type).containsExactly(Event.Type.RECORDS_RESTORED);
        assertThat(reread).containsExactly(Rounds.WWW);

        assertThat(restoration().restore(Rounds.WWW, "ops")).isInstanceOf(Result.Restored.class);
        assertThat(provider.look(Rounds.WWW)).isEqualTo(after);
    }

    @Test
    void a_write_whose_answer_was_lost_counts_when_the_records_are_back() {
        release();
        provider.fail(new FakeDnsProvider.Fault.InDoubtApplied());

        assertThat(restoration().restore(Rounds.WWW, "ops")).isInstanceOf(Result.Restored.class);
    }

    @Test
    void a_running_write_of_the_control_loop_ends_first() throws Exception {
        release();
        CountDownLatch writing = new CountDownLatch(1);
        CountDownLatch asked = new CountDownLatch(1);
        Change late = ((Proposal.Write)
                        provider.plan(plan().withTtl(Duration.ofSeconds(99)), provider.look(Rounds.WWW)))
                .change();
        lanes.start(provider.id(), Rounds.WWW, WriteLanes.Urgency.NEWS, () -> {
            writing.countDown();
            try {
                asked.await();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
            provider.apply(late, TIMEOUT);
        });
        writing.await();
        StoredRestoration restoration = restoration();
        Thread.ofVirtual().start(() -> {
            while (provider.calls() < 2) {
                Thread.onSpinWait();
            }
            asked.countDown();
        });

        assertThat(restoration.restore(Rounds.WWW, "ops")).isInstanceOf(Result.Restored.class);

        assertThat(provider.look(Rounds.WWW).raw()).isEqualTo(LEGACY);
    }

    @Test
    void nothing_changes_without_a_release_a_lease_or_stored_records_or_with_a_hold_record() {
        assertRefused("not released");
        release();
        provider.hold(Rounds.WWW);
        assertRefused("_trimtab-hold.www.steer.example.com.");
        replaced.damaged("the stored records are damaged");
        assertRefused("the stored records are damaged");
        leadership.lose();
        assertRefused("does not lead");
    }

    @Test
    void without_stored_records_the_refusal_names_another_way() {
        release();
        StoredRestoration without = new StoredRestoration(
                () -> Optional.of(Rounds.allHealthy()),
                interventions,
                () -> new TreeMap<>(Map.of(provider.id(), provider)),
                new MemoryReplacedRecords(),
                lanes,
                new OperatorWrites(leadership, TIMEOUT),
                events::add,
                () -> Rounds.NOW,
                reread::add,
                OWNER);

        assertThat(without.restore(Rounds.WWW, "ops").toString())
                .contains("no earlier records", "trimtab release www.steer.example.com");
    }

    private void assertRefused(String why) {
        Snapshot before = provider.look(Rounds.WWW);
        assertThat(restoration().restore(Rounds.WWW, "ops").toString()).contains("Refused", why);
        assertThat(provider.look(Rounds.WWW)).isEqualTo(before);
        assertThat(events).isEmpty();
    }
}

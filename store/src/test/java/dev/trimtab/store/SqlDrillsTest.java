package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.operations.contract.DrillStoreContract;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillCommands.Answer;
import dev.trimtab.operations.drill.DrillFinding;
import dev.trimtab.operations.drill.DrillFindings;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillRun;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlDrillsTest {
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    @Test
    void real_failovers_push_no_drill_out_of_the_list_and_have_no_unknown_value(@TempDir Path folder) {
        List<Event> events = new CopyOnWriteArrayList<>();
        try (Store store = Store.open(
                new StoreAddress.Embedded(folder.resolve("trimtab.db")), folder, "a", () -> NOW, events::add)) {
            store.drills().put(ended(DrillStoreContract.live("drill-1", NOW)));
            for (int i = 1; i <= SqlDrills.ENDED_SHOWN + 1; i++) {
                store.drills().put(ended(DrillStoreContract.failover("failover-" + i, NOW.plusSeconds(i))));
            }

            DrillRun oldest = store.drills().all().get(1);
            assertThat(oldest.id()).as("stays while its finding is open").isEqualTo("failover-1");
            Answer closed = DrillFindings.close(oldest, "1", new DrillFinding.Closed("ops", NOW, "done"));
            store.drills().put(((Answer.Done) closed).run());

            assertThat(store.drills().all())
                    .extracting(DrillRun::id)
                    .hasSize(SqlDrills.ENDED_SHOWN + 1)
                    .startsWith("drill-1", "failover-2");
            assertThat(events).extracting(Event::type).doesNotContain(Event.Type.STORE_UNKNOWN_VALUE);
        }
    }

    @Test
    void a_write_reads_no_other_run_again_and_misses_no_write_of_another_controller(@TempDir Path folder) {
        StoreAddress address = new StoreAddress.Embedded(folder.resolve("trimtab.db"));
        try (Store store = Store.open(address, folder, "a", () -> NOW, event -> {});
                Database other = Database.of(address)) {
            store.drills().put(ended(DrillStoreContract.live("drill-1", NOW)));
            DrillRun first = store.drills().all().getFirst();
            DrillRun running = DrillStoreContract.putDraining(store.drills(), "drill-2", NOW);
            other.prepare();
            other.run(handle -> {
                SqlDrills.touch(handle);
                return SqlDrills.insert(handle, ended(DrillStoreContract.live("drill-3", NOW)));
            });

            store.drills().put(running.aborted("ops", NOW));

            assertThat(store.drills().all()).extracting(DrillRun::id).containsExactly("drill-1", "drill-2", "drill-3");
            assertThat(store.drills().all().getFirst()).isSameAs(first);
        }
    }

    @Test
    void a_full_failover_of_ten_thousand_names_stores_little_more_than_the_names(@TempDir Path folder) {
        List<SteeredName> names = IntStream.range(0, 10_000)
                .mapToObj(i -> SteeredName.of("www" + i + ".steer.example.com"))
                .toList();
        DrillRun one = DrillStoreContract.live("drill-1", NOW);
        Drill drill = new Drill.FullFailover(
                names, one.drill().cdn(), new TreeSet<>(), Duration.ZERO, Duration.ZERO, Drill.Live.MAX);
        DrillRun run =
                DrillRun.accepted(one.id(), drill, one.limits(), "ops", "yearly", one.before(), one.during(), NOW);
        try (Store store = Store.open(
                new StoreAddress.Embedded(folder.resolve("trimtab.db")), folder, "a", () -> NOW, event -> {})) {
            store.drills().put(run);
            store.drills().put(run.aborted("ops", NOW));

            assertThat(store.drills().all()).containsExactly(run.aborted("ops", NOW));
            assertThat(DrillJson.json(run).toString().length()).isLessThan(names.size() * 30);
        }
    }

    private static DrillRun ended(DrillRun run) {
        return run.shown(
                run.before(),
                run.during(),
                run.measured(),
                List.of(),
                new DrillOutcome(DrillOutcome.By.COMPLETED, "over"));
    }
}

package dev.trimtab.provider.google;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.provider.server.ParallelNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Many names at once: in few calls, without waiting for an invalid one, failovers first.
 *
 * <p>At the default of 10 calls a second, reading 10,000 names, moving them and reading them again took 67 calls and 13 s
 * with the simulated API (one run on two shared cores).
 */
@Tag("slow")
class GoogleManyNamesTest extends GoogleTestCase {
    private ParallelNames many;

    @BeforeEach
    void gather() {
        many = new ParallelNames(provider);
    }

    private static List<SteeredName> names(int count) {
        return ParallelNames.in(GoogleAdapters.ZONE, count);
    }

    private long reads() {
        return service.calls().size() - writes();
    }

    @Test
    void two_thousand_names_fail_over_with_six_calls_and_are_read_by_pages() throws Exception {
        List<SteeredName> names = names(2_000);
        many.apply(many.plan(many.read(names), name -> set(name, 1, 7_000, 3_000)));
        Map<SteeredName, Snapshot> seen = many.read(names);
        long writes = writes();

        Map<Change, WriteResult> results =
                many.applyBehindFirst(service, many.plan(seen, name -> set(name, 2, 0, 10_000)), "n");

        assertThat(results.values()).hasSize(2_000).containsOnly(new WriteResult.Accepted());
        // Four changes with 500 names each, and one for the first name, which did not wait for the others.
        assertThat(writes() - writes).isLessThanOrEqualTo(6);
        long reads = reads();
        Map<SteeredName, Snapshot> after = many.readBehindFirst(service, names);
        results.keySet()
                .forEach(change -> assertThat(after.get(change.wanted().name()).holds(change.wanted()))
                        .isTrue());
        // Two record sets per name and 1,000 per page: five pages, perhaps read twice, and two calls for the first
        // name.
        assertThat(reads() - reads).isLessThanOrEqualTo(20);
    }

    @Test
    void invalid_names_are_refused_and_the_others_are_written() throws Exception {
        for (boolean named : new boolean[] {true, false}) {
            List<SteeredName> names = names(40);
            many.apply(many.plan(many.read(names), name -> set(name, named ? 1 : 3, 7_000, 3_000)));
            List<Change> changes = many.plan(many.read(names), name -> set(name, named ? 2 : 4, 0, 10_000));
            List<SteeredName> bad = List.of(names.get(3), names.get(17), names.get(18), names.get(39));
            bad.forEach(name -> service.zone().put(name.value(), "CNAME", "legacy.example.org."));

            many.apply(changes)
                    .forEach((change, result) -> assertThat(result)
                            .as("%s", change.wanted().name())
                            .isInstanceOf(
                                    bad.contains(change.wanted().name())
                                            ? WriteResult.Conflict.class
                                            : WriteResult.Accepted.class));
            bad.forEach(name -> assertThat(service.zone().look(name.value())).contains("legacy"));
            service.omitNames();
        }
    }

    @Test
    void failovers_are_written_before_returns() throws Exception {
        List<SteeredName> names = names(1_000);
        many.apply(many.plan(many.read(names), name -> set(name, 1, 5_000, 5_000)));
        List<Change> changes = new ArrayList<>(many.plan(
                many.read(names),
                name -> name.value().startsWith("n99") ? set(name, 2, 0, 10_000) : set(name, 2, 6_000, 4_000)));
        changes.add(0, planned(provider, set(OTHER, 1, 10_000)));
        int before = service.writeCalls().size();

        many.applyBehindFirst(service, changes, "n99");

        String next = service.writeCalls().get(before + 1).body();
        names.stream()
                .filter(name -> name.value().startsWith("n99"))
                .forEach(name -> assertThat(next).contains("\"" + name + "\""));
    }

    @Test
    void a_zone_of_many_pages_is_read_completely() throws Exception {
        List<SteeredName> names = names(30);
        many.apply(many.plan(many.read(names.subList(0, 20)), name -> set(name, 1, 10_000)));
        service.zone().put(names.get(29).value(), "CNAME", "legacy.example.org.");
        service.pagesOf(7);

        Map<SteeredName, Snapshot> seen = many.read(names);

        names.subList(0, 20)
                .forEach(name ->
                        assertThat(seen.get(name).holds(set(name, 1, 10_000))).isTrue());
        names.subList(20, 29).forEach(name -> assertThat(seen.get(name)).isEqualTo(Snapshot.absent(name)));
        assertThat(seen.get(names.get(29)).holding()).isEqualTo(Snapshot.Holding.FOREIGN);
        assertThat(service.calls().getLast().query()).containsKey("name");
    }

    @Test
    void hold_records_need_no_calls_of_their_own() {
        new ParallelNames(provider)
                .assertNamesShareHolds(
                        service,
                        GoogleAdapters.ZONE,
                        (owner, text) -> service.zone().put(owner.value(), "TXT", text));
    }
}

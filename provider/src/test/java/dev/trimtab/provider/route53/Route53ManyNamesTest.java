package dev.trimtab.provider.route53;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.provider.server.Allowance;
import dev.trimtab.provider.server.ParallelNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many names at once: in few calls, without waiting for an invalid one, failovers first. */
@Tag("slow")
class Route53ManyNamesTest extends Route53TestCase {
    private static List<SteeredName> names(int count) {
        return ParallelNames.in(Route53Adapters.ZONE, count);
    }

    private Map<SteeredName, Snapshot> readAll(List<SteeredName> names) throws InterruptedException {
        return new ParallelNames(provider).read(names);
    }

    private List<Change> planned(Map<SteeredName, Snapshot> seen, Function<SteeredName, RecordSet> wanted) {
        return new ParallelNames(provider).plan(seen, wanted);
    }

    private Map<Change, WriteResult> applied(List<Change> changes) throws InterruptedException {
        return new ParallelNames(provider).apply(changes);
    }

    private long reads() {
        return (long) service.calls().size() - service.writeCalls().size();
    }

    @Test
    void two_thousand_names_fail_over_with_six_calls_and_are_read_by_pages() throws Exception {
        List<SteeredName> names = names(2_000);
        applied(planned(readAll(names), name -> set(name, 1, 7_000, 3_000)));
        Map<SteeredName, Snapshot> seen = readAll(names);
        long writes = writes();

        Map<Change, WriteResult> results = new ParallelNames(provider)
                .applyBehindFirst(service, planned(seen, name -> set(name, 2, 0, 10_000)), "n");

        assertThat(results.values()).hasSize(2_000).containsOnly(new WriteResult.Accepted());
        // Five batches with 499 names each, and one for the first name, which did not wait for the others.
        assertThat(writes() - writes).isLessThanOrEqualTo(6);
        long reads = reads();
        Map<SteeredName, Snapshot> after = new ParallelNames(provider).readBehindFirst(service, names);
        results.keySet()
                .forEach(change -> assertThat(after.get(change.wanted().name()).holds(change.wanted()))
                        .isTrue());
        // Two records per name and 300 per page: fourteen pages, and a few for the first names.
        assertThat(reads() - reads).isLessThanOrEqualTo(40);
    }

    @Test
    void an_invalid_name_is_refused_and_the_others_are_written() throws Exception {
        for (boolean named : new boolean[] {true, false}) {
            List<SteeredName> names = names(40);
            applied(planned(readAll(names), name -> set(name, named ? 1 : 3, 7_000, 3_000)));
            List<Change> changes = planned(readAll(names), name -> set(name, named ? 2 : 4, 0, 10_000));
            SteeredName bad = names.get(17);
            service.zone().attachHealthCheck(bad.value());

            applied(changes)
                    .forEach((change, result) -> assertThat(result)
                            .as("%s", change.wanted().name())
                            .isInstanceOf(
                                    change.wanted().name().equals(bad)
                                            ? WriteResult.Conflict.class
                                            : WriteResult.Accepted.class));
            service.omitNames();
        }
    }

    @Test
    void a_failover_with_more_changes_than_the_account_may_make_at_once_is_never_refused() throws Exception {
        List<SteeredName> names = names(800);
        applied(planned(readAll(names), name -> set(name, 1, 7_000, 3_000)));
        service.limitChanges(new Allowance(1_500, Duration.ofSeconds(15)));
        try (Route53Provider careful =
                Route53Adapters.provider(vertx, service.endpoint(), keyFile, "changesPerSecond", "100")) {
            ParallelNames many = new ParallelNames(careful);

            Map<Change, WriteResult> results =
                    many.applyBehindFirst(service, many.plan(many.read(names), name -> set(name, 2, 0, 10_000)), "n");

            assertThat(results.values()).hasSize(800).containsOnly(new WriteResult.Accepted());
            assertThat(service.refusals()).isZero();
        }
    }

    @Test
    void failovers_are_written_before_returns() throws Exception {
        List<SteeredName> names = names(1_000);
        applied(planned(readAll(names), name -> set(name, 1, 5_000, 5_000)));
        List<Change> changes = new ArrayList<>(planned(
                readAll(names),
                name -> name.value().startsWith("n99") ? set(name, 2, 0, 10_000) : set(name, 2, 6_000, 4_000)));
        changes.add(0, planned(provider, set(OTHER, 1, 10_000)));
        int before = service.bodies().size();

        new ParallelNames(provider).applyBehindFirst(service, changes, "n99");

        String next = service.bodies().get(before + 1);
        assertThat(next).contains("n99." + Route53Adapters.ZONE);
        IntStream.range(990, 1_000).forEach(i -> assertThat(next).contains("n" + i + "." + Route53Adapters.ZONE));
    }

    @Test
    void hold_records_need_no_calls_of_their_own() {
        new ParallelNames(provider)
                .assertNamesShareHolds(
                        service,
                        Route53Adapters.ZONE,
                        (owner, text) -> service.zone().put(owner.value(), "TXT", text));
    }

    @Test
    void a_page_says_nothing_about_hold_records_before_and_after_it() throws Exception {
        ParallelNames.in("z." + Route53Adapters.ZONE, Route53ZoneReader.PAGE_MAX)
                .forEach(name -> service.zone().put(name.value(), "A", "192.0.2.1"));
        List<SteeredName> holds = List.of(
                SteeredName.of("_trimtab-hold." + Route53Adapters.ZONE),
                SteeredName.of("_trimtab-hold.zz." + Route53Adapters.ZONE));
        holds.forEach(owner -> service.zone().put(owner.value(), "TXT", "\"hold\""));
        new ParallelNames(provider).readBehindFirst(service, names(5));

        assertThat(provider.texts(holds, Priority.FAILOVER, LONG).byOwner()).containsOnlyKeys(holds);
    }

    @Test
    void fewer_names_start_while_failovers_have_spent_the_changes() throws Exception {
        List<SteeredName> names = names(660);
        try (Route53Provider slow =
                Route53Adapters.provider(vertx, service.endpoint(), keyFile, "changesPerSecond", "1")) {
            assertThat(slow.lanes()).isEqualTo(500);
            ParallelNames many = new ParallelNames(slow);

            many.applyBehindFirst(service, many.plan(many.read(names), name -> set(name, 1, 7_000, 3_000)), "n");

            assertThat(slow.lanes()).isEqualTo(1);
        }
    }

    @Test
    void the_read_with_least_time_chooses_the_next_page() throws Exception {
        List<SteeredName> names = names(10);
        read(provider, names.getFirst());
        int before = service.calls().size();
        service.holdReads();
        ParallelNames.behindFirst(
                service, names, name -> provider.read(name, Duration.ofHours(10 - names.indexOf(name))));

        assertThat(service.calls().get(before + 1).toString()).contains("n9.");
    }
}

package dev.trimtab.provider.cloudflare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.provider.server.ParallelNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many names at once: in few calls, without waiting for an invalid one, failovers first. */
@Tag("slow")
class CloudflareManyNamesTest extends CloudflareTestCase<CloudflareProvider> {
    @Override
    protected CloudflareProvider open(String... settings) {
        return CloudflareAdapters.plain(environment(), service.endpoint(), token, settings);
    }

    private static List<SteeredName> names(int count) {
        return ParallelNames.in(CloudflareAdapters.ZONE, count);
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

    @Test
    void ten_thousand_names_fail_over_with_four_calls() throws Exception {
        List<SteeredName> names = names(10_000);
        names.forEach(name ->
                RecordChanges.between(List.of(), set(name, 1, 10_000)).posts().forEach(service.records()::create));
        List<Change> changes = planned(readAll(names), name -> set(name, 2, 0, 10_000));
        int before = service.calls().size();

        Map<Change, WriteResult> results = new ParallelNames(provider).applyBehindFirst(service, changes, "n");

        assertThat(results.values()).hasSize(10_000).containsOnly(new WriteResult.Accepted());
        // Three calls with 3,498 names each, and one for the first name, which did not wait for the others.
        assertThat(service.calls().size() - before).isLessThanOrEqualTo(4);
        int written = service.calls().size();
        Map<SteeredName, Snapshot> after = new ParallelNames(provider).readBehindFirst(service, names);
        assertThat(results.keySet())
                .allMatch(change -> after.get(change.wanted().name()).holds(change.wanted()));
        // Four pages with 3,000 records each. They are read twice if further names arrive during the first read.
        assertThat(service.calls().size() - written).isLessThanOrEqualTo(12);
    }

    @Test
    void an_invalid_name_is_refused_and_the_others_are_written() throws Exception {
        List<SteeredName> names = names(40);
        applied(planned(readAll(names), name -> set(name, 1, 10_000)));
        List<Change> changes = planned(readAll(names), name -> set(name, 2, 0, 10_000));
        SteeredName bad = names.get(17);
        service.records().remove(bad.withoutDot());

        applied(changes)
                .forEach((change, result) -> assertThat(result)
                        .as("%s", change.wanted().name())
                        .isInstanceOf(
                                change.wanted().name().equals(bad)
                                        ? WriteResult.Conflict.class
                                        : WriteResult.Accepted.class));
    }

    @Test
    void an_invalid_name_is_found_by_splitting_the_batch() throws Exception {
        List<SteeredName> names = names(40);
        List<Change> changes = planned(readAll(names), name -> set(name, 1, 10_000));
        SteeredName bad = names.get(17);
        service.records().refuse(bad.withoutDot());

        applied(changes)
                .forEach((change, result) -> assertThat(result)
                        .as("%s", change.wanted().name())
                        .isInstanceOf(
                                change.wanted().name().equals(bad)
                                        ? WriteResult.Rejected.class
                                        : WriteResult.Accepted.class));
        assertThat(service.writeCalls()).hasSizeLessThanOrEqualTo(20);
    }

    @Test
    void failovers_are_written_before_returns() throws Exception {
        try (CloudflareProvider small = open("plan", "free")) {
            List<SteeredName> names = names(300);
            applied(planned(readAll(names), name -> set(name, 1, 10_000)));
            List<Change> changes = new ArrayList<>();
            for (Snapshot seen : readAll(names).values()) {
                boolean leaves = seen.name().value().startsWith("n29");
                // The same answer under a newer plan is not urgent.
                RecordSet wanted = leaves ? set(seen.name(), 2, 0, 10_000) : set(seen.name(), 2, 10_000);
                changes.add(((Proposal.Write) small.plan(wanted, seen)).change());
            }
            changes.add(0, planned(small, set(OTHER, 1, 10_000)));
            int before = service.writeCalls().size();

            new ParallelNames(small).applyBehindFirst(service, changes, "n29");

            String next = service.writeCalls().get(before + 1).body();
            IntStream.range(290, 300).forEach(i -> assertThat(next).contains("\"n" + i + ".steer.example\""));
        }
    }
}

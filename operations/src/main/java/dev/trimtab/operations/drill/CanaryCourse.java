package dev.trimtab.operations.drill;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The shares of a test record, and the revisions of its run. */
public final class CanaryCourse {
    private CanaryCourse() {}

    /** The shares without the drilled CDN. A region keeps it when the name has no other target. */
    public static SortedMap<RegionId, Shares> away(NameSpec name, Drill drill, SortedMap<RegionId, Shares> present) {
        Optional<Shares> fallback = Stream.concat(
                        name.fallbackOrder().stream(), name.targets().stream().map(TargetSpec::cdn))
                .filter(cdn -> !cdn.equals(drill.cdn()))
                .findFirst()
                .map(cdn -> Shares.inProportion(Map.of(cdn, 1L)));
        SortedMap<RegionId, Shares> away = new TreeMap<>(present);
        away.replaceAll((region, shares) -> drill.covers(region)
                ? shares.with(drill.cdn(), 0).or(() -> fallback).orElse(shares)
                : shares);
        return away;
    }

    /** The next revision, with more entries in its timeline. Also for a run that has ended meanwhile. */
    public static DrillRun noted(DrillRun run, List<DrillRun.Entry> entries, Instant now) {
        return withEntries(run, entries).renewed(now);
    }

    /** The next revision, with these entries and ended. A run that has ended meanwhile keeps its outcome. */
    public static DrillRun ended(DrillRun run, List<DrillRun.Entry> entries, DrillOutcome how, Instant now) {
        return run.ended()
                ? noted(run, entries, now)
                : withEntries(run, entries).end(how.by(), how.because(), now);
    }

    private static DrillRun withEntries(DrillRun run, List<DrillRun.Entry> entries) {
        return run.with(next -> entries.forEach(entry -> next.note(entry.at(), entry.sentence())));
    }
}

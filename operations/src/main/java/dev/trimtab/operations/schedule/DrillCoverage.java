package dev.trimtab.operations.schedule;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.DrillSchedule;
import dev.trimtab.core.spec.DrillTemplate;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillRun;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** When each kind of drill last passed for each name, and when it is due. */
public final class DrillCoverage {
    /** A run that was due has this long to pass. */
    static final Duration PASSES_WITHIN = Duration.ofDays(1);

    private static final Comparator<DrillRun> BY_START =
            Comparator.comparing(DrillRun::requestedAt).thenComparing(DrillRun::id);

    /**
     * One name and one kind.
     *
     * @param next when a schedule starts it next, or skips it
     * @param overdue whether a schedule was due more than a day ago, and no run has passed since then, or within its minimum gap before
     */
    @JsonPropertyOrder({"kind", "lastPassedAt", "run"})
    public record Cell(
            SteeredName name,
            @JsonProperty("kind") Drill.Kind kind,
            Optional<DrillRun> passed,
            @JsonProperty("nextAt") @JsonInclude(NON_ABSENT) Optional<Instant> next,
            @JsonProperty("overdue") boolean overdue) {
        @JsonProperty("lastPassedAt")
        @JsonInclude(NON_ABSENT)
        Optional<Instant> lastPassedAt() {
            return passed.map(DrillRun::requestedAt);
        }

        @JsonProperty("run")
        @JsonInclude(NON_ABSENT)
        Optional<String> passedRunId() {
            return passed.map(DrillRun::id);
        }
    }

    private record Key(SteeredName name, Drill.Kind kind) {}

    private final Set<SteeredName> names;
    /** Id and revision of each run that has passed. */
    private final List<String> passes;

    private final Map<Key, DrillRun> passed;
    private final Map<Key, Instant> next = new HashMap<>();
    private final Map<Key, Instant> owed = new HashMap<>();

    public DrillCoverage(RoundView round, List<DrillRun> runs, Instant now) {
        this(round, runs, now, Optional.empty());
    }

    /** @param earlier saves the walk over all names of all runs, unless the runs that have passed are others now */
    public DrillCoverage(RoundView round, List<DrillRun> runs, Instant now, Optional<DrillCoverage> earlier) {
        names = round.spec().names().keySet();
        List<String> present = runs.stream()
                .filter(run -> !run.real() && hasPassed(run))
                .map(run -> run.id() + " " + run.revision())
                .toList();
        passes = present;
        passed = earlier.filter(known -> known.passes.equals(present))
                .map(known -> known.passed)
                .orElseGet(() -> newest(runs, DrillCoverage::hasPassed));
        for (DrillTemplate template : round.spec().drills()) {
            template.schedule().ifPresent(schedule -> expect(template, schedule, round, now));
        }
    }

    private void expect(DrillTemplate template, DrillSchedule schedule, RoundView round, Instant now) {
        Drill.Kind kind = Drill.Kind.named(template.kind()).orElseThrow();
        Optional<DrillSchedule.Due> coming = schedule.next(template.name(), now);
        Optional<DrillSchedule.Due> past = schedule.latest(template.name(), now.minus(PASSES_WITHIN));
        for (SteeredName name : DrillTemplates.names(template, round)) {
            Key key = new Key(name, kind);
            coming.ifPresent(due -> next.merge(key, due.start(), BinaryOperator.minBy(Instant::compareTo)));
            past.ifPresent(due ->
                    owed.merge(key, due.at().minus(schedule.minGap()), BinaryOperator.maxBy(Instant::compareTo)));
        }
    }

    /** All kinds for one name. */
    public List<Cell> of(SteeredName name) {
        return Arrays.stream(Drill.Kind.values())
                .filter(kind -> kind != Drill.Kind.REAL_FAILOVER)
                .map(kind -> cell(new Key(name, kind)))
                .toList();
    }

    /** The cells of configured names that have a pass or a schedule. */
    public List<Cell> filled() {
        return Stream.concat(passed.keySet().stream(), next.keySet().stream())
                .distinct()
                .filter(key -> names.contains(key.name()))
                .map(this::cell)
                .toList();
    }

    private Cell cell(Key key) {
        Optional<DrillRun> pass = Optional.ofNullable(passed.get(key));
        Instant last = pass.map(DrillRun::requestedAt).orElse(Instant.MIN);
        return new Cell(
                key.name(),
                key.kind(),
                pass,
                Optional.ofNullable(next.get(key)),
                last.isBefore(owed.getOrDefault(key, Instant.MIN)));
    }

    /** The ids of the runs that coverage and minimum gaps need: the last pass and the last start of each name and kind. Also those whose findings have an owner and are open. */
    public static Set<String> needed(Collection<DrillRun> runs) {
        return Stream.of(
                        newest(runs, DrillCoverage::hasPassed).values().stream(),
                        newest(runs, DrillCoverage::started).values().stream(),
                        runs.stream()
                                .filter(run -> run.findings().stream()
                                        .anyMatch(finding -> finding.closed().isEmpty())))
                .<DrillRun>flatMap(kept -> kept)
                .map(DrillRun::id)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** False for a run that was skipped or refused, or has never got its approvals. */
    static boolean started(DrillRun run) {
        return run.outcome().filter(how -> how.by() == DrillOutcome.By.REFUSED).isEmpty()
                && run.approval().filter(approval -> approval.missing() > 0).isEmpty();
    }

    private static boolean hasPassed(DrillRun run) {
        return run.verdict().equals(Optional.of(DrillRun.Verdict.PASSED));
    }

    private static Map<Key, DrillRun> newest(Collection<DrillRun> runs, Predicate<DrillRun> counts) {
        Map<Key, DrillRun> newest = new HashMap<>();
        for (DrillRun run : runs) {
            if (!run.real() && counts.test(run)) {
                for (SteeredName name : run.drill().names()) {
                    newest.merge(new Key(name, run.drill().kind()), run, BinaryOperator.maxBy(BY_START));
                }
            }
        }
        return newest;
    }
}

package dev.trimtab.provider.check;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Resolver;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.core.verify.VerificationSchedule;
import dev.trimtab.provider.check.PreflightFinding.Grade;
import dev.trimtab.provider.check.RehearsalReport.Action;
import dev.trimtab.provider.check.RehearsalReport.Step;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Steers a scratch name as a configured name would be steered: creates its records, moves all users from one target to
 * another, and removes the records. Uses the operations of the control loop, so that success there is likely. Never
 * changes records that it did not create.
 */
public final class Rehearsal {
    /** Time limit for the queries to the name servers in one check. */
    private static final Duration LOOK_TIMEOUT = Duration.ofSeconds(2);

    private final ScratchName scratch;
    private final DnsProvider provider;
    private final Resolver resolver;
    private final List<InetSocketAddress> servers;
    private final InstantSource clock;
    private final Duration patience;
    private final Consumer<Step> progress;
    private final List<Step> steps = new ArrayList<>();

    /**
     * @param zone of the provider, fully qualified
     * @param scratch a name in this zone that is neither configured nor used
     * @param servers authoritative servers to query; empty when they are unknown
     * @param patience how long to wait for each step
     * @param progress receives each step when it has ended
     */
    public Rehearsal(
            String zone,
            SteeredName scratch,
            DnsProvider provider,
            Resolver resolver,
            List<InetSocketAddress> servers,
            InstantSource clock,
            Duration patience,
            Consumer<Step> progress) {
        this(zone, scratch, provider, resolver, servers, clock, patience, progress, WriteGuard.NONE);
    }

    /** The same for a controller, which writes only while it leads. */
    public Rehearsal(
            String zone,
            SteeredName scratch,
            DnsProvider provider,
            Resolver resolver,
            List<InetSocketAddress> servers,
            InstantSource clock,
            Duration patience,
            Consumer<Step> progress,
            WriteGuard guard) {
        this.scratch = new ScratchName(zone, scratch, provider, clock, patience, guard);
        this.provider = provider;
        this.resolver = resolver;
        this.servers = List.copyOf(servers);
        this.clock = clock;
        this.patience = patience;
        this.progress = progress;
    }

    /** Ends the rehearsal early: the present step is given up, and the records are removed. For any thread. */
    public void stop() {
        scratch.stop();
    }

    /**
     * Creates, moves and removes the records. Blocks.
     *
     * @param regions that the name's providers answer separately
     */
    public RehearsalReport run(NameSpec name, List<RegionId> regions) {
        CdnId first = first(name);
        Optional<CdnId> second =
                name.fallbackOrder().stream().filter(cdn -> !cdn.equals(first)).findFirst();
        return run(records(name, regions, first, 1), second.map(cdn -> records(name, regions, cdn, 2)), name.name());
    }

    /**
     * Removes what an interrupted rehearsal has left. Then creates the first records at the scratch name, replaces them
     * with the second, and removes them. Blocks.
     *
     * @param from like {@code to}, with the owner {@link dev.trimtab.core.sync.SteeredTest#OWNER}
     */
    public RehearsalReport run(RecordSet from, RecordSet to) {
        if (scratch.read() instanceof ReadResult.Read(Snapshot held) && ScratchName.ofRehearsal(held)) {
            removed();
        }
        return run(from.at(scratch.name()), Optional.of(to.at(scratch.name())), from.name());
    }

    private RehearsalReport run(RecordSet first, Optional<RecordSet> second, SteeredName configured) {
        if (!unused()) {
            return new RehearsalReport(scratch.name(), steps, List.of());
        }
        try {
            Optional<Change> created = write(Action.CREATE, first);
            if (created.isPresent() && answered(created.get(), Optional.empty())) {
                second.ifPresentOrElse(
                        records -> write(Action.MOVE, records)
                                .ifPresent(moved -> answered(moved, created.map(Change::wanted))),
                        () -> add(
                                Action.MOVE,
                                Grade.WARNING,
                                clock.instant(),
                                configured.withoutDot() + " has one target only, so there is no move to try",
                                ""));
            }
        } catch (RuntimeException bug) {
            // The records must be removed whatever happens.
            add(
                    Action.ANSWERS,
                    Grade.PROBLEM,
                    clock.instant(),
                    "internal error: " + bug,
                    "report this with the output");
        }
        return removed();
    }

    /** Removes what an interrupted rehearsal has left at the scratch name. */
    public RehearsalReport removed() {
        Instant start = clock.instant();
        ScratchName.Outcome outcome = scratch.remove();
        add(Action.REMOVE, outcome, start);
        return new RehearsalReport(scratch.name(), steps, scratch.left());
    }

    private boolean unused() {
        Instant start = clock.instant();
        switch (scratch.read()) {
            case ReadResult.Unreadable unreadable -> {
                Grade grade = unreadable.trouble() == ReadResult.Trouble.UNREACHABLE ? Grade.UNKNOWN : Grade.PROBLEM;
                add(
                        Action.SCRATCH,
                        grade,
                        start,
                        scratch.name().withoutDot() + " cannot be read: " + unreadable.reason(),
                        "`trimtab provider check` without --rehearse says what is missing");
                return false;
            }
            case ReadResult.Read(Snapshot held) -> {
                if (held.holding() == Snapshot.Holding.ABSENT && held.beside().isEmpty()) {
                    add(Action.SCRATCH, Grade.GOOD, start, scratch.name().withoutDot() + " has no records", "");
                    return true;
                }
                boolean ours = ScratchName.ofRehearsal(held);
                add(
                        Action.SCRATCH,
                        Grade.PROBLEM,
                        start,
                        scratch.name().withoutDot() + " already has records"
                                + (ours ? " of an interrupted rehearsal" : "")
                                + ", so nothing was written: "
                                + (held.raw().isBlank()
                                        ? String.join(", ", held.beside())
                                        : held.raw().replaceAll("\\s+", " ")),
                        ours
                                ? "remove them with --clean-up "
                                        + scratch.name().withoutDot()
                                : "choose an unused name with --scratch");
                return false;
            }
        }
    }

    // ---- records ----

    /** The target with most users. */
    private static CdnId first(NameSpec name) {
        return name.targets().stream()
                .max(Comparator.comparingInt(target -> target.weight(RegionId.DEFAULT)))
                .map(TargetSpec::cdn)
                .orElseThrow();
    }

    /** The records that a plan of the name would get if all users were at one target, with the scratch name as owner. */
    private RecordSet records(NameSpec name, List<RegionId> regions, CdnId all, int sequence) {
        TreeMap<CdnId, Integer> bp = new TreeMap<>();
        bp.put(all, Shares.WHOLE);
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        regions.forEach(region -> shares.put(region, new Shares(bp)));
        return new Publication(
                        new Plan(name.name(), shares, new TreeMap<>()),
                        new Generation(1, sequence),
                        Move.FIRST,
                        clock.instant())
                .recordSet(name, ScratchName.OWNER)
                .at(scratch.name());
    }

    private Optional<Change> write(Action action, RecordSet wanted) {
        Instant start = clock.instant();
        ScratchName.Outcome outcome = scratch.write(wanted);
        add(action, outcome, start);
        return outcome instanceof ScratchName.Outcome.Written(Change change) ? Optional.of(change) : Optional.empty();
    }

    // ---- answers ----

    /** Waits until the name servers answer what was written. Without known servers, the provider's own word counts. */
    private boolean answered(Change change, Optional<RecordSet> before) {
        Instant start = clock.instant();
        VerificationSchedule schedule = VerificationSchedule.of(change.wanted(), before, provider.capabilities());
        while (true) {
            Confirmation status = provider.confirm(change, ScratchName.TIMEOUT);
            if (status instanceof Confirmation.Denied(String reason)) {
                return add(Action.ANSWERS, Grade.PROBLEM, start, "refused after it was accepted: " + reason, "");
            }
            if (status instanceof Confirmation.NotServable(String what)) {
                return add(Action.ANSWERS, Grade.PROBLEM, start, what, "");
            }
            if (servers.isEmpty() && !(status instanceof Confirmation.Pending)) {
                return unseen(status, start);
            }
            Verification seen = Verification.of(
                    change.wanted(),
                    schedule,
                    resolver.ask(servers, scratch.name(), change.wanted().type(), schedule.questions(), LOOK_TIMEOUT),
                    start,
                    clock.instant());
            if (seen instanceof Verification.Converged converged) {
                return add(Action.ANSWERS, Grade.GOOD, start, converged.sentence(), "");
            }
            boolean late = !clock.instant().isBefore(start.plus(patience));
            if (late || !scratch.pause()) {
                return late(start, seen);
            }
        }
    }

    private boolean unseen(Confirmation status, Instant start) {
        if (status instanceof Confirmation.Propagated) {
            return add(Action.ANSWERS, Grade.GOOD, start, provider.id() + " says that all its servers have it", "");
        }
        add(
                Action.ANSWERS,
                Grade.UNKNOWN,
                start,
                "no authoritative server of " + provider.id() + " is known",
                "list its name servers in `verify`, and run this again");
        return true;
    }

    private boolean late(Instant start, Verification seen) {
        String what = switch (seen) {
            case Verification.Converged converged -> converged.sentence();
            case Verification.Spreading spreading -> spreading.what();
            case Verification.Diverged diverged -> diverged.what();
            case Verification.Unseen unseen -> unseen.why();
        };
        return add(
                Action.ANSWERS,
                seen instanceof Verification.Unseen || scratch.stopped() ? Grade.UNKNOWN : Grade.PROBLEM,
                start,
                (scratch.stopped() ? "stopped: " : "given up: ") + what,
                scratch.stopped() ? "" : "`trimtab provider check --write` shows whether these servers serve the zone");
    }

    // ---- report ----

    private void add(Action action, ScratchName.Outcome outcome, Instant start) {
        switch (outcome) {
            case ScratchName.Outcome.Written(Change change) ->
                add(action, Grade.GOOD, start, ScratchName.sentence(change), "");
            case ScratchName.Outcome.Removed(String sentence) -> add(action, Grade.GOOD, start, sentence, "");
            case ScratchName.Outcome.Failed(Grade grade, String why, String mend) ->
                add(action, grade, start, why, mend);
        }
    }

    /** Returns whether the step succeeded. */
    private boolean add(Action action, Grade grade, Instant start, String found, String mend) {
        Step step = new Step(action, grade, Duration.between(start, clock.instant()), found, mend);
        steps.add(step);
        progress.accept(step);
        return grade == Grade.GOOD;
    }

    /**
     * The conditions under which a rehearsal writes.
     *
     * @param timeout of one write
     * @param objection why nothing may be sent now, not even a removal; asked before each write
     * @param cancelled whether the rehearsal should remove its records and end; asked at least every second
     */
    public record WriteGuard(Duration timeout, Supplier<Optional<String>> objection, BooleanSupplier cancelled) {
        /** For a command, which needs no lease. */
        static final WriteGuard NONE = new WriteGuard(ScratchName.TIMEOUT, Optional::empty, () -> false);
    }
}

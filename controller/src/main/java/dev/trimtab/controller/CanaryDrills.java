package dev.trimtab.controller;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.Resolver;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.AnswerVerifier;
import dev.trimtab.core.sync.SteeredTest;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.operations.drill.CanaryCourse;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillOutcome.By;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.port.DrillStore;
import dev.trimtab.provider.check.PreflightFinding.Grade;
import dev.trimtab.provider.check.Rehearsal;
import dev.trimtab.provider.check.Rehearsal.WriteGuard;
import dev.trimtab.provider.check.RehearsalReport;
import dev.trimtab.provider.check.RehearsalReport.Action;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the stored drills of kind {@code canary-record} while this controller leads: one at a time, on a thread
 * of its own. Its calls have ordinary priority, so they never take the calls that are reserved for failovers. The test
 * record has no plan, so it uses no change budget. A run ends with its leader, and the next one removes the record.
 */
final class CanaryDrills implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CanaryDrills.class);

    private static final Duration EVERY = Duration.ofSeconds(1);

    /** For each step. Longer than name servers cache the answers of their own backend. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Time to remove a test record when the controller stops. */
    private static final Duration CLOSES_WITHIN = Duration.ofSeconds(10);

    /** Attempts to store a change, because an abort or a freeze can conflict with it. */
    private static final int ATTEMPTS = 5;

    /** Enough of the owner to tell apart the installations that share a zone. */
    private static final int OWNER_CHARACTERS = 8;

    /** @param owner of this installation's records */
    record Ports(
            Supplier<Optional<RoundView>> view,
            DrillStore runs,
            Supplier<List<Intervention>> interventions,
            Supplier<SortedMap<ProviderId, DnsProvider>> providers,
            Resolver resolver,
            OperatorWrites writes,
            EventSink events,
            InstantSource clock,
            String owner) {
        /** The same for every run, so that the next leader finds what a killed one has left. */
        SteeredName testName(String zone) {
            // Without an underscore, because BIND refuses addresses at such names.
            return SteeredName.of(
                    "trimtab-drill-" + owner.substring(0, Math.min(OWNER_CHARACTERS, owner.length())) + "." + zone);
        }
    }

    /** A run under one lease. */
    private record Holder(String run, long fence) {}

    private final Ports ports;
    private final CanaryCleanup cleanup;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("canary-drills").factory());

    /** The run that this controller began last. */
    private Optional<Holder> holder = Optional.empty();

    /** The run after which {@link #cleanup} looks for test records. */
    private Optional<Holder> cleanedFor = Optional.empty();

    CanaryDrills(Ports ports) {
        this.ports = ports;
        this.cleanup = new CanaryCleanup(ports);
    }

    void start() {
        var unused =
                thread.scheduleWithFixedDelay(this::guarded, EVERY.toMillis(), EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void guarded() {
        try {
            runNext();
        } catch (StoreException away) {
            LOG.warn("A drill with a test record cannot be stored, and will start again: {}", away.getMessage());
        } catch (RuntimeException bug) {
            LOG.error("A drill with a test record failed: {}", bug.toString(), bug);
        }
    }

    /** Removes what an earlier run has left, and carries out the oldest run that has not ended. Blocks. */
    void runNext() {
        Optional<Leadership.Lease> lease = ports.writes().leadership().lease();
        Optional<RoundView> round = ports.view().get();
        if (lease.isEmpty() || round.isEmpty() || ports.writes().withoutLease().isPresent()) {
            return;
        }
        long fence = lease.get().fence();
        // Also for a run that has ended: an abort is stored before the record is removed.
        runs().filter(CanaryDrills::begun)
                .reduce((older, newer) -> newer)
                .ifPresent(run -> cleanUp(run, new Holder(run.id(), fence), round.get()));
        runs().filter(DrillRun::running)
                .findFirst()
                .ifPresent(run -> new Attempt(run, new Holder(run.id(), fence)).run(round.get()));
    }

    private Stream<DrillRun> runs() {
        return ports.runs().all().stream().filter(run -> run.drill() instanceof Drill.CanaryRecord);
    }

    /** Whether a leader may have written the test record. It stores the shares before that. */
    private static boolean begun(DrillRun run) {
        return !run.during().isEmpty();
    }

    private void cleanUp(DrillRun run, Holder me, RoundView round) {
        if (!cleanedFor.equals(Optional.of(me))) {
            cleanedFor = Optional.of(me);
            cleanup.startOver();
        }
        List<ProviderId> removed = new ArrayList<>();
        cleanup.run(round.spec(), removed::add);
        List<DrillRun.Entry> entries = removed.stream()
                .map(provider -> "provider " + provider + ": the leader removed the test record that was left")
                .filter(sentence -> run.timeline().stream()
                        .noneMatch(entry -> entry.sentence().equals(sentence)))
                .map(sentence -> new DrillRun.Entry(now(), sentence))
                .toList();
        if (!entries.isEmpty()) {
            store(run, stored -> CanaryCourse.noted(stored, entries, now()));
        }
    }

    /** Whether users are on a failing CDN, or the plan that moves them waits for a provider. */
    private static boolean failsOver(NameView name) {
        return name.publication()
                .filter(plan -> !name.decision().failingWithUsers().isEmpty()
                        || (plan.move() == Move.ESCAPE
                                && name.syncStatuses().values().stream()
                                        .filter(status -> status.state() != SyncStatus.State.BLOCKED)
                                        .anyMatch(status -> status.generation().compareTo(plan.generation()) < 0)))
                .isPresent();
    }

    /** Returns whether the change is stored. */
    private boolean store(DrillRun known, UnaryOperator<DrillRun> change) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            DrillRun run = stored(known).orElse(known);
            DrillRun next = change.apply(run);
            if (ports.runs().put(next)) {
                if (!run.ended() && (next.ended() || !begun(run))) {
                    ports.events().accept(next.event(next.eventAfter(run), now()));
                }
                return true;
            }
        }
        LOG.warn("Drill run {} was changed concurrently {} times, so a step is not stored", known.id(), ATTEMPTS);
        return false;
    }

    private Optional<DrillRun> stored(DrillRun known) {
        return runs().filter(run -> run.id().equals(known.id())).findFirst();
    }

    private Instant now() {
        return ports.clock().instant();
    }

    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSES_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException interrupted) {
            thread.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    /** One run, as far as this leader gets. */
    private final class Attempt {
        private final DrillRun requested;
        private final Holder me;
        private final Drill drill;
        private final List<DrillRun.Entry> entries = new ArrayList<>();
        private final SortedMap<ProviderId, Duration> accepted = new TreeMap<>();
        private final List<String> failures = new ArrayList<>();
        private Optional<DrillOutcome> interruption = Optional.empty();

        /** Whether the lease ran short. The run starts again if it is renewed; otherwise the next leader ends the run. */
        private boolean handedOver;

        Attempt(DrillRun requested, Holder me) {
            this.me = me;
            this.requested = requested;
            this.drill = requested.drill();
        }

        void run(RoundView round) {
            try {
                carryOut(round);
            } catch (StoreException away) {
                throw away;
            } catch (RuntimeException bug) {
                // Otherwise it would start again every second.
                store(requested, run -> run.end(By.STOPPED, "internal error; the leader's log has the details", now()));
                throw bug;
            }
        }

        private void carryOut(RoundView round) {
            if (begun(requested) && !holder.equals(Optional.of(me))) {
                store(requested, run -> run.end(By.ABANDONED, "the leader that ran the drill was lost", now()));
                return;
            }
            holder = Optional.of(me);
            cleanup.startOver();
            NameView name = round.names().get(drill.name());
            if (name == null || !name.spec().steered() || name.spec().automation() == Automation.OBSERVE) {
                refuse("Trimtab does not write " + drill.name());
                return;
            }
            SortedMap<RegionId, Shares> before =
                    name.publication().map(done -> done.plan().shares()).orElseGet(TreeMap::new);
            SortedMap<RegionId, Shares> during = CanaryCourse.away(name.spec(), drill, before);
            if (during.equals(before)) {
                refuse(drill.subject() + " has no published share that another target could take");
                return;
            }
            List<DrillRun.Entry> begins = List.of(new DrillRun.Entry(now(), "the leader writes the test record"));
            if (!cancelled() && !store(requested, run -> CanaryCourse.noted(run.from(before, during), begins, now()))) {
                return;
            }
            RecordSet from = records(name.spec(), before, 0);
            RecordSet to = records(name.spec(), during, 1);
            for (ProviderId provider : name.spec().providers()) {
                if (!cancelled()) {
                    at(provider, round, name.spec(), from, to);
                }
            }
            if (!handedOver) {
                end(outcome(), name.spec().providers().size());
            }
        }

        private RecordSet records(NameSpec name, SortedMap<RegionId, Shares> shares, int step) {
            Generation generation = new Generation(me.fence(), now().toEpochMilli() + step);
            return new Publication(new Plan(name.name(), shares, new TreeMap<>()), generation, Move.FIRST, now())
                    .recordSet(name, SteeredTest.OWNER);
        }

        private void at(ProviderId id, RoundView round, NameSpec name, RecordSet from, RecordSet to) {
            DnsProvider provider = ports.providers().get().get(id);
            ProviderSpec configured = round.spec().providers().get(id);
            if (provider == null || configured == null) {
                failures.add("provider " + id + " is no longer configured");
                return;
            }
            SteeredName test = ports.testName(configured.zone());
            Optional<String> obstacle = round.names().containsKey(test)
                    ? Optional.of(test + " is reserved for the test record, but is a configured name")
                    : ports.writes().heldBy(name.name(), provider);
            if (obstacle.isPresent()) {
                failures.add(obstacle.get());
                return;
            }
            RehearsalReport report = new Rehearsal(
                            configured.zone(),
                            test,
                            provider,
                            ports.resolver(),
                            AnswerVerifier.servers(ports.resolver(), name, provider),
                            ports.clock(),
                            PATIENCE,
                            step -> note(id, step),
                            new WriteGuard(ports.writes().timeout(), this::withoutLease, this::cancelled))
                    .run(from, to);
            report.steps().stream()
                    .filter(step -> step.grade() != Grade.GOOD)
                    .findFirst()
                    .ifPresent(step -> failures.add("provider " + id + ": " + step.found()));
        }

        private void note(ProviderId provider, RehearsalReport.Step step) {
            if (step.action() == Action.MOVE && step.grade() == Grade.GOOD) {
                accepted.put(provider, step.took());
            }
            entries.add(new DrillRun.Entry(
                    now(),
                    "provider " + provider + ", " + step.action().name().toLowerCase(Locale.ROOT) + ": " + step.found()
                            + (step.mend().isEmpty() ? "" : "; " + step.mend())));
        }

        private Optional<String> withoutLease() {
            Optional<String> objection = ports.writes().withoutLease();
            handedOver |= objection.isPresent();
            return objection;
        }

        private boolean cancelled() {
            handedOver |= thread.isShutdown() || ports.writes().withoutLease().isPresent();
            interruption = interruption
                    .or(() -> stored(requested).flatMap(DrillRun::outcome))
                    .or(() -> freeze().or(this::failover).map(why -> new DrillOutcome(By.SUPERSEDED, why)));
            return handedOver || interruption.isPresent();
        }

        private Optional<String> freeze() {
            Interventions inForce =
                    Interventions.at(now(), ports.interventions().get());
            return inForce.freezeOf(drill.name(), Intervention.Freeze.Scope.DRILLS)
                    .or(() -> inForce.freezeOf(drill.name(), Intervention.Freeze.Scope.EVERYTHING))
                    .map(freeze -> freeze.id() + " of " + freeze.claim().actor() + " has priority: "
                            + freeze.claim().reason());
        }

        /** A failover needs all calls of the providers. */
        private Optional<String> failover() {
            return ports.view().get().stream()
                    .flatMap(round -> round.names().values().stream())
                    .filter(CanaryDrills::failsOver)
                    .findFirst()
                    .map(name -> "a real failure of " + name.spec().name() + " has priority");
        }

        private DrillOutcome outcome() {
            return interruption.orElseGet(() -> failures.isEmpty()
                    ? new DrillOutcome(By.COMPLETED, "every provider moved the test record away from " + drill.cdn())
                    : new DrillOutcome(By.STOPPED, String.join("; ", failures)));
        }

        private void refuse(String why) {
            store(requested, run -> run.end(By.REFUSED, "not started: " + why, now()));
        }

        private void end(DrillOutcome how, int providers) {
            // A failover writes to all providers at once, so it takes as long as the slowest.
            Optional<Duration> applied = accepted.size() == providers
                    ? accepted.values().stream().max(Duration::compareTo)
                    : Optional.empty();
            store(
                    requested,
                    run -> CanaryCourse.ended(
                            run.measuring(next -> {
                                next.accepted = accepted;
                                next.applied = applied;
                            }),
                            entries,
                            how,
                            now()));
        }
    }
}

package dev.trimtab.operations.round;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.drill.FailoverCourse;
import dev.trimtab.operations.port.DrillStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Records real failovers as runs. The control loop only hands over its rounds. One task reads them and another one
 * stores the runs, so a store that hangs stops neither the loop nor the recording.
 *
 * <p>A run begins when a CDN with users becomes UNHEALTHY in mode auto or recommend, when a plan moves some users away
 * from a DEGRADED one, or when an operator's drain or pin takes users from a failing CDN in any mode. A fault of the
 * origin begins none. One run covers all names of the failure, and ends when the CDN has its users again. It raises no
 * alert, blocks no drill, and does not count in the metrics of drills.
 *
 * <p>A new leader continues from what was stored. For all names but the first, it takes the configured weights as the
 * shares before the failure.
 */
public final class FailoverRecorder {
    /** The least time between two writes. The first one waits as long, so that the failover has the store to itself. */
    static final Duration STORED_EVERY = Duration.ofSeconds(5);

    /** Pause between two looks at the names that a failure has hit, because they can be thousands. */
    private static final Duration OBSERVED_EVERY = Duration.ofSeconds(1);

    /** Rounds that come while this many wait are left out. Later ones show the same failure. */
    private static final int ROUNDS_MAX = 64;

    /** Later approvals within the same second are only in the audit log. */
    private static final int APPROVALS_MAX = 1_024;

    private record Approval(SteeredName name, String actor) {}

    private final DrillStore store;
    private final Executor tasks;
    private final Queue<RoundView> rounds = new ArrayBlockingQueue<>(ROUNDS_MAX);
    private final Queue<Approval> approvals = new ArrayBlockingQueue<>(APPROVALS_MAX);
    private final AtomicBoolean reading = new AtomicBoolean();
    private final AtomicBoolean storing = new AtomicBoolean();
    /** The newest state of each run that the store does not have yet, by id. */
    private final Map<String, DrillRun> unstored = new ConcurrentHashMap<>();

    // Only the reading task uses these.
    private final Map<CdnId, FailedCdn> failed = new HashMap<>();
    private Map<SteeredName, Instant> postponed = Map.of();
    private long fence = -1;
    private Instant observedAt = Instant.EPOCH;
    private Instant storedAt = Instant.EPOCH;

    /** @param tasks must be able to run two at once, on other threads than that of the control loop */
    public FailoverRecorder(DrillStore store, Executor tasks) {
        this.store = store;
        this.tasks = tasks;
    }

    /** Called after every round, which it returns. Takes the same short time for any number of names. */
    public RoundView seen(RoundView round) {
        if (round.lease().isPresent()) {
            rounds.offer(round);
            start(reading, this::read);
        }
        return round;
    }

    /** Called before a plan that waits is approved. */
    public void approved(SteeredName name, String actor) {
        approvals.offer(new Approval(name, actor));
    }

    private void start(AtomicBoolean busy, Runnable task) {
        if (busy.compareAndSet(false, true)) {
            tasks.execute(() -> {
                try {
                    task.run();
                } finally {
                    busy.set(false);
                }
            });
        }
    }

    private void read() {
        for (RoundView round = rounds.poll(); round != null; round = rounds.poll()) {
            read(round);
        }
    }

    private void read(RoundView round) {
        Instant now = round.at();
        long leading = round.lease().orElseThrow().fence();
        if (leading != fence) {
            fence = leading;
            forgetWhatOthersRecorded();
        }
        if (unstored.isEmpty()) {
            storedAt = now;
        }
        for (NameView name : round.processed()) {
            name.verdicts()
                    .forEach((region, byCdn) -> byCdn.forEach((cdn, verdict) -> {
                        if (FailedCdn.concernsUsers(name, verdict)) {
                            failed.computeIfAbsent(cdn, first -> begin(round, name, region, cdn, verdict))
                                    .hit(
                                            name,
                                            verdict,
                                            postponed.getOrDefault(name.spec().name(), now),
                                            now);
                        }
                    }));
        }
        postponed = round.postponed();
        if (due(observedAt, OBSERVED_EVERY, now)) {
            observedAt = now;
            observe(round);
        }
        if (!unstored.isEmpty() && due(storedAt, STORED_EVERY, now)) {
            storedAt = now;
            start(storing, this::store);
        }
    }

    /** Another leader may have continued a run, or begun its own for the same failure. */
    private void forgetWhatOthersRecorded() {
        failed.clear();
        List<DrillRun> stored = store.all();
        unstored.values()
                .removeIf(own -> stored.stream()
                        .anyMatch(other -> other.real()
                                && other.drill().cdn().equals(own.drill().cdn())
                                && (!other.ended() || other.since().isAfter(own.requestedAt()))));
    }

    private Map<String, DrillRun> known() {
        // In this order, because a run leaves the first when the second has it.
        Map<String, DrillRun> all = new HashMap<>(unstored);
        store.all().stream().filter(DrillRun::real).forEach(run -> all.putIfAbsent(run.id(), run));
        return all;
    }

    private FailedCdn begin(RoundView round, NameView name, RegionId region, CdnId cdn, Verdict verdict) {
        return FailoverCourse.continued(known().values(), cdn, round.at())
                .map(run -> run.ended() ? new FailedCdn(run) : FailedCdn.inherited(run, round))
                .orElseGet(() -> new FailedCdn(FailoverCourse.begin(
                        name.spec().name(),
                        cdn,
                        verdict,
                        FailedCdn.before(name, region, cdn),
                        DrillNames.requestsBp(round, cdn),
                        round.spec().digest(),
                        round.at())));
    }

    private void observe(RoundView round) {
        for (DrillRun run : known().values()) {
            if (!run.ended()) {
                failed.computeIfAbsent(run.drill().cdn(), cdn -> FailedCdn.inherited(run, round));
            }
        }
        for (Approval one = approvals.poll(); one != null; one = approvals.poll()) {
            for (FailedCdn cdn : failed.values()) {
                cdn.approved(one.name(), one.actor());
            }
        }
        for (FailedCdn cdn : failed.values()) {
            DrillRun before = cdn.run();
            cdn.observe(round);
            if (!cdn.run().equals(before) || stored(before.id()).isEmpty()) {
                unstored.put(before.id(), cdn.run());
            }
        }
        failed.values().removeIf(cdn -> cdn.run().ended());
    }

    private Optional<DrillRun> stored(String id) {
        return store.all().stream().filter(run -> run.id().equals(id)).findFirst();
    }

    private void store() {
        for (DrillRun run : List.copyOf(unstored.values())) {
            try {
                if (store.put(FailoverCourse.toStore(run, stored(run.id())))) {
                    unstored.remove(run.id(), run);
                }
            } catch (StoreException away) {
                // The store reports its outage itself. The runs stay in memory for the next attempt.
                return;
            }
        }
    }

    private static boolean due(Instant last, Duration pause, Instant now) {
        return now.isBefore(last) || !now.isBefore(last.plus(pause));
    }
}

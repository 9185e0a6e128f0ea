package dev.trimtab.store;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.event.PrintableText;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.port.AuditTrail;
import dev.trimtab.operations.port.DrillStore;
import dev.trimtab.operations.port.InterventionStore;
import dev.trimtab.operations.port.NotificationStore;
import dev.trimtab.operations.port.ReplacedRecordStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open store: plans, interventions, drills, configurations, notifications, audit and decisions. Twice a second, its
 * own thread reads what other controllers have stored, transfers the local journal, updates the local copy and deletes
 * old data. An embedded store must be usable at the start; PostgreSQL may become available later.
 */
public final class Store implements AutoCloseable {
    /** The interval of the store's own thread. Other controllers see a change after half of it on average. */
    static final Duration PACE = Duration.ofMillis(500);
    /** How long ended interventions are kept. */
    static final Duration HISTORY = Duration.ofDays(400);

    /** Auditors ask for the drills of the last full year and the year before it. */
    static final Duration DRILLS_KEPT = Duration.ofDays(800);

    private static final Duration PRUNED_EVERY = Duration.ofHours(1);
    private static final Duration COPIED_EVERY = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(Store.class);

    private final Database database;
    private final InstantSource clock;
    private final String controller;
    private final EventSink events;
    private final Availability availability;
    private final Optional<LocalJournal> journal;
    private final Optional<LocalPlanCopy> copy;
    private final SqlPlans plans;
    private final SqlInterventions interventions;
    private final EarlierTargets earlierTargets = new EarlierTargets();
    private final SqlReplacedRecords replacedRecords;
    private final EnrolledKeys enrolledKeys;
    private final SqlDrills drills;
    private final Configurations configurations;
    private final SqlNotifications notifications;
    private final SqlAudit audit;
    private final Decisions decisions;
    private final SqlHistory history;
    private final Queue<LeadershipGain> leadershipGains = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("store").factory());
    private String server = "";
    private Instant prunedAt = Instant.EPOCH;
    /** The last name that was pruned in this hour's run; empty when the run is finished. */
    private Optional<String> prunedTo = Optional.empty();

    private Instant copiedAt = Instant.EPOCH;
    private String lastLogged = "";

    /** This controller became the leader. */
    private record LeadershipGain(long fence, Instant at) {}

    private Store(StoreAddress address, Path state, String controller, InstantSource clock, EventSink events) {
        this.database = Database.of(address);
        this.clock = clock;
        this.controller = controller;
        this.events = events;
        boolean remote = address instanceof StoreAddress.Postgres;
        this.availability = new Availability(database, clock, events);
        // An embedded store needs no journal: it would be on the same disk and fail with it.
        this.journal = remote ? Optional.of(new LocalJournal(state.resolve("store-journal"))) : Optional.empty();
        this.copy = remote ? Optional.of(new LocalPlanCopy(state.resolve("last-plans.json"))) : Optional.empty();
        UnknownContent unknown = new UnknownContent(events, clock);
        this.plans = new SqlPlans(availability, database.where(), unknown);
        this.interventions = new SqlInterventions(availability, database.where(), clock, journal, unknown);
        this.replacedRecords = new SqlReplacedRecords(availability, database.where());
        this.enrolledKeys = new EnrolledKeys(
                availability,
                database.where(),
                remote ? Optional.of(new StateFile(state.resolve("last-keys.json"))) : Optional.empty());
        this.drills = new SqlDrills(availability, database.where(), unknown);
        this.configurations = new Configurations(availability, database.where());
        this.notifications = new SqlNotifications(availability, database.where(), unknown);
        this.audit = new SqlAudit(availability, controller, journal);
        this.decisions = new Decisions(availability, controller);
        this.history = new SqlHistory(availability, controller);
    }

    /**
     * Opens the store.
     *
     * @param state this controller's state folder
     * @param controller this controller's permanent name, for its audit chain
     * @param events receives an event when the store becomes unavailable or available again, on any thread
     * @throws StoreException when an embedded store cannot be used
     * @throws UnreadableStateException when a local state file cannot be parsed
     */
    public static Store open(
            StoreAddress address, Path state, String controller, InstantSource clock, EventSink events) {
        Store store = new Store(address, state, controller, clock, events);
        try {
            store.copy.flatMap(LocalPlanCopy::read).ifPresent(last -> {
                store.plans.useLocalCopy(last.plans());
                store.interventions.useLocalCopy(last.interventions());
            });
            store.enrolledKeys.useLocalCopy();
            store.readFirst(state);
        } catch (RuntimeException | Error failed) {
            store.close();
            throw failed;
        }
        store.thread.scheduleWithFixedDelay(store::runCycle, PACE.toMillis(), PACE.toMillis(), TimeUnit.MILLISECONDS);
        return store;
    }

    private void readFirst(Path state) {
        try {
            refreshAll();
        } catch (StoreException unavailable) {
            // An embedded store that can be read but not written, such as on a full disk, is enough to steer.
            if (copy.isEmpty() && !plans.everRead()) {
                throw unavailable;
            }
            LOG.warn("{}. This controller starts with the last plans that it knows", unavailable.getMessage());
        }
        if (copy.isEmpty()) {
            LegacyImport.from(state, plans, interventions);
        }
    }

    /** One cycle of the store's own thread. It catches everything, because the scheduler stops a task that throws. */
    private void runCycle() {
        try {
            refreshAll();
            journal.ifPresent(local -> local.transferTo(lines -> availability
                    .attempt(handle -> {
                        LocalJournal.replay(handle, controller, lines);
                        return interventions.refresh(handle);
                    })
                    .run()));
            for (LeadershipGain gain = leadershipGains.peek(); gain != null; gain = leadershipGains.peek()) {
                audit.anchor(gain.fence, gain.at);
                leadershipGains.poll();
            }
            decisions.flush();
            history.flush(clock.instant());
            prune();
            lastLogged = "";
        } catch (RuntimeException | Error failed) {
            logOnce(failed);
        }
        try {
            keepCopy();
        } catch (RuntimeException | Error failed) {
            logOnce(failed);
        }
    }

    /** Logs a problem once, not in every cycle. */
    private void logOnce(Throwable failed) {
        try {
            String sentence = failed instanceof Error ? failed.toString() : String.valueOf(failed.getMessage());
            if (!sentence.equals(lastLogged)) {
                LOG.warn("{}", PrintableText.line(sentence));
                lastLogged = sentence;
            }
        } catch (OutOfMemoryError full) {
            // There is no memory for the log line either. The next cycle that has some writes it.
            lastLogged = "";
        }
    }

    private void refreshAll() {
        ArrayDeque<Runnable> updates;
        try {
            updates = availability.attempt(this::refresh);
        } catch (RuntimeException | Error unread) {
            interventions.unread();
            throw unread;
        }
        updates.forEach(Runnable::run);
        availability.checkWritable();
    }

    private ArrayDeque<Runnable> refresh(Handle handle) {
        ArrayDeque<Runnable> updates = new ArrayDeque<>();
        String currentServer = database.server(handle);
        if (!server.isEmpty() && !server.equals(currentServer)) {
            restoreLostData(handle).ifPresent(event -> updates.add(() -> events.accept(event)));
        }
        updates.add(() -> server = currentServer);
        updates.add(plans.refresh(handle));
        updates.add(interventions.refresh(handle));
        updates.add(drills.refresh(handle));
        updates.add(configurations.refresh(handle));
        updates.add(earlierTargets.refresh(handle));
        updates.add(replacedRecords.refresh(handle));
        updates.add(enrolledKeys.refresh(handle));
        return updates;
    }

    /**
     * Restores missing data from this controller's memory when the database lost acknowledged changes, because a
     * lagging standby was promoted or an old snapshot was restored. The counters of changes are then older, too, so
     * they cannot reveal the loss: a new start time of the server does. Several controllers may do this in any order,
     * because ids are never reused, an ended intervention never restarts, and plans are ordered by generation. Each
     * controller reads all plans once for this, also after a normal restart of the server.
     */
    private Optional<Event> restoreLostData(Handle handle) {
        int restoredPlans = plans.restoreMissing(handle);
        int restoredInterventions = interventions.restoreMissing(handle);
        int restoredDrills = drills.restoreMissing(handle);
        int restoredConfigurations = configurations.restoreMissing(handle);
        earlierTargets.restoreMissing(handle);
        replacedRecords.restoreMissing(handle);
        if (restoredPlans + restoredInterventions + restoredDrills + restoredConfigurations == 0) {
            return Optional.empty();
        }
        Instant now = clock.instant();
        String sentence = database.where() + " had lost data: " + restoredPlans + " plans, " + restoredInterventions
                + " interventions, " + restoredDrills + " drill runs and " + restoredConfigurations
                + " configurations were restored by " + controller + "; the newest entries of the audit and of the"
                + " decision history are lost";
        SqlAudit.add(
                handle,
                controller,
                new AuditEntry(
                        "store-completed-" + now.toEpochMilli(),
                        now,
                        "trimtab",
                        "store.completed",
                        database.where(),
                        sentence),
                new TreeMap<>());
        return Optional.of(Event.of(Event.Type.STORE_RESTORED, now, sentence));
    }

    private void keepCopy() {
        Instant now = clock.instant();
        boolean due = now.isBefore(copiedAt) || !now.isBefore(copiedAt.plus(COPIED_EVERY));
        if (due && copy.isPresent() && plans.everRead()) {
            interventions.stored().ifPresent(all -> copy.get().keep(plans.all(), all));
            enrolledKeys.keepCopy();
            copiedAt = now;
        }
    }

    /** Deletes old data, one portion in each cycle, so that new interventions are still read in between. */
    private void prune() {
        Instant now = clock.instant();
        boolean due = now.isBefore(prunedAt) || !now.isBefore(prunedAt.plus(PRUNED_EVERY));
        if (!due && prunedTo.isEmpty()) {
            return;
        }
        String after = prunedTo.orElse("");
        // Set before the attempt, so that a failed one is repeated in an hour and not in every cycle.
        prunedAt = now;
        prunedTo = Optional.empty();
        prunedTo = availability.runAuxiliary(handle -> {
            Optional<String> next = Decisions.prune(handle, after, now);
            handle.execute(
                    "DELETE FROM intervention WHERE until_ms < ?",
                    now.minus(HISTORY).toEpochMilli());
            SqlDrills.prune(handle, now.minus(DRILLS_KEPT));
            database.shrink(handle);
            return next;
        });
    }

    public PlanStore plans() {
        return plans;
    }

    /**
     * Whether no version with fewer probe rules has steered the target. False as long as the store has not been read.
     */
    public boolean isNew(TargetId target) {
        return earlierTargets.isNew(target);
    }

    public InterventionStore interventions() {
        return interventions;
    }

    /** Records of others that adoptions have replaced. */
    public ReplacedRecordStore replacedRecords() {
        return replacedRecords;
    }

    /** The keys of vantages that enrolled with a token. */
    public EnrolledKeys enrolledKeys() {
        return enrolledKeys;
    }

    public DrillStore drills() {
        return drills;
    }

    /** The configurations that were applied by the API. Only used when the API is the source of the configuration. */
    public Configurations configurations() {
        return configurations;
    }

    /** The notifications that were sent and are queued. */
    public NotificationStore notifications() {
        return notifications;
    }

    public AuditTrail audit() {
        return audit;
    }

    /**
     * Copies of the embedded zones, exchanged between controllers; empty for an embedded store, which has one
     * controller.
     */
    public Optional<ZoneCopies> zoneCopies() {
        return copy.isPresent() ? Optional.of(new ZoneCopies(availability)) : Optional.empty();
    }

    public Decisions decisions() {
        return decisions;
    }

    public SqlHistory history() {
        return history;
    }

    public StoreState state() {
        return availability.state();
    }

    /** Successful write transactions since the start. */
    public long writes() {
        return availability.writes();
    }

    /** Write transactions that were refused or failed since the start. */
    public long failures() {
        return availability.failures();
    }

    /** Receives events: leadership changes for the audit, and decisions for their history. Never blocks. */
    public EventSink listener() {
        return event -> {
            decisions.accept(event);
            history.accept(event);
            if (event.type() == Event.Type.LEADERSHIP_GAINED) {
                String fence = event.facts().getOrDefault("fence", "0");
                leadershipGains.add(new LeadershipGain(Long.parseLong(fence), event.at()));
            }
        };
    }

    /** Stores queued decisions if the store is available, and closes it. */
    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(5, TimeUnit.SECONDS)) {
                thread.shutdownNow();
            }
            if (availability.state().up()) {
                decisions.flush();
                history.flush(clock.instant());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (StoreException unavailable) {
            logOnce(unavailable);
        } finally {
            database.close();
        }
    }
}

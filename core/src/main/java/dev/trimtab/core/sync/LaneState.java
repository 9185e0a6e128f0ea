package dev.trimtab.core.sync;

import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.verify.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Everything that is known about one name at one provider, and when its records are read next. The fields are written by
 * the sync of this name and read by the control loop, so each is volatile, or changed by a synchronized method where two
 * threads may change it.
 *
 * <p>Some providers have no conditional writes, so a delayed old write can overwrite a newer one there. Early reads find
 * that: the records are read every second as long as it can happen.
 */
final class LaneState {
    /** Up to this many names are read every second. With more names, each is read less often. */
    private static final int EACH_SECOND_MAX = 20;

    /**
     * No lease and no request takes longer. A read that is scheduled further ahead was noted while the clock was ahead.
     */
    private static final Duration AHEAD_MAX = Duration.ofMinutes(5);

    private SyncStatus status;
    private DriftHistory drift = DriftHistory.NONE;
    private long syncs;

    volatile Optional<Synchronizer.FirstRead> firstRead = Optional.empty();
    /** When the records are read again; empty before the first sync. */
    volatile Optional<Instant> nextReadAt = Optional.empty();

    /** The next early read, of which there is at most one; empty when none is due. */
    private Optional<Instant> earlyRead = Optional.empty();
    /** The writes that were under way at the last change have arrived or failed by then, so one early read follows. */
    private Instant arrivedAt = Instant.EPOCH;
    /** Until when the records are read every second. */
    private Instant watchedUntil = Instant.EPOCH;

    volatile Instant lastSyncAt = Instant.EPOCH;
    /** What may be written, as of the newest round; empty when nothing may. */
    private Optional<DesiredRecords> allowed = Optional.empty();

    /** Whether a sync is under way. */
    volatile boolean running;
    /** Whether that sync has begun to write. */
    volatile boolean writing;

    /** The newest plan that a sync has tried to write. */
    private Generation attempted = Generation.NONE;

    private int attempts;

    /** Those of the attempts in which the provider was available. */
    private int answeredAttempts;
    /** Records of ours that are newer than the plan of the last sync. */
    volatile Optional<Snapshot> newer = Optional.empty();
    /** Whether the last sync could not write, because the plan comes from an earlier term. */
    volatile boolean ofEarlierTerm;
    /** What the last look for hold records found. */
    private volatile Optional<Hold> hold = Optional.empty();
    /** When the authoritative servers are queried next; empty while they are queried. */
    volatile Optional<Instant> verifyAt = Optional.of(Instant.MAX);

    /** Foreign records that were adopted before this controller started, while resolvers may have them. */
    volatile Optional<SyncStatus.Expiring> adopted = Optional.empty();

    /** Shared by all lanes, because one record can hold many names. */
    final HoldRecords holds;

    LaneState(ProviderId provider, HoldRecords holds) {
        this.holds = holds;
        this.status = SyncStatus.unknown(provider);
    }

    synchronized SyncStatus status() {
        return status;
    }

    /** The status for operators, with what would stop the next write. */
    SyncStatus shown() {
        SyncStatus known = status().heldBack(hold);
        Optional<SyncStatus.Expiring> cached = adopted;
        return cached.isEmpty() ? known : known.after(cached.get());
    }

    Optional<Hold> hold() {
        return hold;
    }

    /** Notes what a look for hold records found. Returns the sentence when they have just become unreadable. */
    synchronized Optional<String> looked(Optional<Hold> found) {
        boolean knownBefore =
                hold.filter(last -> last.kind() == Hold.Kind.UNREADABLE).isPresent();
        hold = found;
        return found.filter(now -> now.kind() == Hold.Kind.UNREADABLE && !knownBefore)
                .map(Hold::sentence);
    }

    synchronized void update(UnaryOperator<SyncStatus> change) {
        status = change.apply(status);
    }

    synchronized void allow(DesiredRecords desired) {
        allowed = desired.mayWrite() ? Optional.of(desired) : Optional.empty();
    }

    synchronized Optional<DesiredRecords> allowed() {
        return allowed;
    }

    /** No write begins until the next {@link #allow}. One that has begun is noted in {@link #writing}. */
    synchronized void stopWrites() {
        allowed = Optional.empty();
    }

    /** Whether a write may begin: the control loop still wants these shares, whatever it has decided since the sync began. */
    synchronized boolean beginWrite(DesiredRecords desired) {
        writing = allowed.map(newest -> newest.publication().plan())
                .filter(desired.publication().plan()::sameSharesAs)
                .isPresent();
        return writing;
    }

    /** A sync begins to work on this plan. */
    synchronized void attempt(Generation plan) {
        attempts = attempts(plan) + 1;
        answeredAttempts = answeredAttempts(plan) + 1;
        attempted = plan;
    }

    synchronized void forgetAttempts() {
        attempts = 0;
        answeredAttempts = 0;
    }

    /** The present attempt has found the provider unavailable. */
    synchronized void attemptUnanswered() {
        answeredAttempts = Math.max(0, answeredAttempts - 1);
    }

    synchronized int answeredAttempts(Generation plan) {
        return plan.equals(attempted) ? answeredAttempts : 0;
    }

    /** How many syncs have worked on a plan, with any result. */
    synchronized int attempts(Generation plan) {
        return plan.equals(attempted) ? attempts : 0;
    }

    /** Notes the result of a sync. */
    synchronized void synced(SyncStatus after) {
        status = after.knowing(status);
        syncs++;
    }

    /** How many syncs have ended. */
    synchronized long syncs() {
        return syncs;
    }

    synchronized DriftHistory drift() {
        return drift;
    }

    synchronized void drift(UnaryOperator<DriftHistory> change) {
        drift = change.apply(drift);
    }

    /** Adds the result of a check of the authoritative servers, unless other records are held by now. */
    synchronized boolean verified(SyncStatus checked, Verification result, Instant at) {
        boolean current = status.holdsAs(checked);
        status = current ? status.seen(result, at) : status;
        return current;
    }

    /** Schedules the next early read, and another one once all writes that are under way have arrived or failed. */
    synchronized void readEarly(Instant soon, Instant arrived) {
        earlyRead = Optional.of(soon);
        arrivedAt = arrived;
    }

    /** Reads the records every second until {@code until}. */
    synchronized void watch(Instant now, Instant until) {
        earlyRead = earlyRead.or(() -> Optional.of(now.plus(Synchronizer.RELOOK_EVERY)));
        watchedUntil = until.isAfter(watchedUntil) ? until : watchedUntil;
    }

    synchronized boolean watched() {
        return !watchedUntil.equals(Instant.EPOCH);
    }

    synchronized Optional<Instant> nextEarlyRead() {
        return earlyRead;
    }

    /** Whether a read is due now. */
    boolean readDue(Instant now) {
        return ClockSkewGuard.over(nextReadAt.orElse(Instant.EPOCH), Synchronizer.REREAD_EVERY, now)
                || earlyReadDue(now);
    }

    private synchronized boolean earlyReadDue(Instant now) {
        return earlyRead.filter(at -> ClockSkewGuard.over(at, AHEAD_MAX, now)).isPresent();
    }

    /**
     * Called at each read, whatever its reason: it takes the place of the early read that was scheduled.
     *
     * @param names number of names that are watched at present
     */
    synchronized void reads(Instant now, long names) {
        boolean watches = watched() && !ClockSkewGuard.over(watchedUntil, Synchronizer.LATE_MAX, now);
        watchedUntil = watches ? watchedUntil : Instant.EPOCH;
        // Every name is read once in REREAD_EVERY anyway.
        Duration pause = Synchronizer.RELOOK_EVERY.multipliedBy(
                Math.min(Math.ceilDiv(names, EACH_SECOND_MAX), Synchronizer.REREAD_EVERY.toSeconds()));
        Optional<Instant> nextWatched = watches ? Optional.of(now.plus(pause)) : Optional.empty();
        Optional<Instant> last = Optional.of(arrivedAt).filter(at -> !ClockSkewGuard.over(at, AHEAD_MAX, now));
        earlyRead = Stream.concat(nextWatched.stream(), last.stream()).min(Comparator.naturalOrder());
    }
}

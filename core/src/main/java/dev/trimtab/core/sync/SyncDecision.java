package dev.trimtab.core.sync;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.DriftDecision;
import dev.trimtab.core.records.DriftDecision.Course;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.PublishSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what happens next to the records of one name at one provider: read, write, wait or leave. {@link #next} is a
 * pure function of these facts. {@link RecordSync} collects them, does what is decided, and asks again until the sync is
 * over. Facts that must be read are empty until then.
 *
 * <p>The rules are in {@link #next}, {@link #change}, {@link #drift}, {@link #write} and {@link #sent}. The first that
 * applies decides. The methods below them explain their terms.
 *
 * @param owner hash of the installation's name, for ownership marks
 * @param timeout time limit of one read or write
 * @param release the operator's instruction to write nothing
 * @param drift what was known about drift when the sync began
 * @param noted whether this sync has noted the drift that it found
 * @param found what the provider holds; read again after a write
 * @param hold what a person's hold records stop; the inner one is empty when there is none
 * @param sent the write of this sync
 */
record SyncDecision(
        Instant now,
        DesiredRecords desired,
        String owner,
        Capabilities capabilities,
        Duration timeout,
        Optional<Leadership.Lease> lease,
        TestWriteHistory.State testWrites,
        Optional<Intervention.Freeze> release,
        SyncStatus before,
        DriftHistory drift,
        boolean noted,
        Optional<Found> found,
        Optional<ServerAnswers> served,
        Optional<Optional<Hold>> hold,
        Optional<Sent> sent) {
    /** First pause after a failed attempt. It doubles up to {@link #RETRY_MAX}: a recovered provider is noticed soon. */
    static final Duration RETRY_FIRST = Duration.ofSeconds(1);

    static final Duration RETRY_MAX = Duration.ofSeconds(30);

    /** Pause after a read that our own rate limit has deferred. */
    static final Duration RETRY_DEFERRED = Duration.ofSeconds(2);

    /** How often a controller that may not write checks whether something has changed. */
    static final Duration FOLLOWED_EVERY = Duration.ofSeconds(10);

    /**
     * A read of the provider.
     *
     * @param proposal the change from these records to the plan; empty when they could not be read
     * @param at when the read began
     */
    record Found(ReadResult result, Optional<Proposal> proposal, Instant at) {}

    /** @param confirmation whether the provider serves the change; empty until it was asked */
    record Sent(Change change, WriteResult result, Optional<Confirmation> confirmation) {}

    /** What to do next. */
    sealed interface Next {
        /** What is reported before. */
        default List<Event> events() {
            return List.of();
        }

        /** A fact is missing. */
        record Read(Source source, Priority priority, List<Event> events) implements Next {}

        /**
         * Another writer has changed our records: note that.
         *
         * @param records as they are now
         * @param shares what users get from them
         * @param course how the change is handled; empty while this controller does not decide that
         */
        record Note(String records, ServedShares shares, Optional<Course> course, List<Event> events) implements Next {}

        record Write(Change change, Priority priority) implements Next {}

        /** The sync is over. */
        sealed interface End extends Next {
            /** Says why, and when the next sync may start. */
            SyncStatus after();

            /** Whether this sync has read the plan at the provider. A deferred one only keeps the status of an earlier read. */
            default boolean confirmsPlan() {
                return this instanceof Leave && after().inSync();
            }
        }

        /** The provider does not hold the plan yet, or was not read. */
        record Wait(SyncStatus after, List<Event> events) implements End {}

        /** The records stay: they are as planned, or not ours to change. */
        record Leave(SyncStatus after, List<Event> events) implements End {}

        /**
         * The control loop must renew the plan first.
         *
         * @param newer the newer plan that the provider holds; empty when only the generation of ours is too old
         */
        record Renew(SyncStatus after, Optional<Snapshot> newer) implements End {}
    }

    enum Source {
        /** The records at the provider. */
        PROVIDER,
        /** What authoritative servers answer, where the provider's records do not tell. */
        NAME_SERVERS,
        /** A person's hold records. */
        HOLDS,
        /** Whether the provider serves the accepted change. */
        CONFIRMATION
    }

    Next next() {
        if (desired.removedTarget().isPresent()) {
            return waits(RETRY_FIRST, desired.removedTarget().get());
        }
        if (sent.isPresent()) {
            return sent(sent.get());
        }
        if (found.isEmpty()) {
            return new Next.Read(Source.PROVIDER, priority(ServedShares.of(before), false), List.of());
        }
        return switch (found.get().result()) {
            case ReadResult.Unreadable unreadable
            when unreadable.deferred() && before.mayDefer(now) -> deferred(before.state(), RETRY_DEFERRED);
            case ReadResult.Unreadable unreadable -> unreadable(unreadable.reason());
            case ReadResult.Read(Snapshot held)
            when isNewer(ours(held)) || isUnknown(ours(held)) -> {
                String why = isNewer(ours(held))
                        ? ", which is newer than our plan " + plan().generation()
                        : " of an earlier leader, but our plan is based on " + desired.inherited()
                                + ": the held plan is taken over first";
                String holds = provider() + " holds plan " + ours(held) + why;
                yield new Next.Renew(before.troubled(holds, now), Optional.of(held));
            }
            case ReadResult.Read(Snapshot held) ->
                switch (found.get().proposal().orElseThrow()) {
                    case Proposal.Nothing nothing -> inSync(held);
                    case Proposal.Refused(String reason) -> foreign(held, reason);
                    case Proposal.Write(Change change) -> change(change);
                };
        };
    }

    /** May these records be changed in this way? */
    private Next change(Change change) {
        Snapshot held = change.from();
        Optional<String> unverified = TargetRisks.unverifiedAnswer(wanted(), held, before.held(), desired);
        if (unverified.isPresent()) {
            // Only new probe results or a new configuration can change this, so the retry is slow.
            return waits(RETRY_MAX, provider() + ": " + unverified.get());
        }
        if (vanished(held)) {
            if (served.isEmpty()) {
                return new Next.Read(Source.NAME_SERVERS, priority(change), List.of());
            }
            SyncStatus missing = before.missing(now);
            Optional<String> exist = served.get().objection(desired, missing, now);
            if (exist.isPresent()) {
                return trouble(
                        missing,
                        "the provider returns no records for " + desired.name().name() + ", but they existed before: "
                                + exist.get()
                                + ". Nothing is written until this is clear; the provider is read again");
            }
        }
        return (drifted(change) ? drift(change) : unexpected(held))
                .or(() -> change.violation(wanted(), capabilities)
                        .map(touched -> trouble(before, provider() + ": " + touched)))
                .orElseGet(() -> untilWritten(change, write(change)));
    }

    /** A failed read ends no doubt about a write of ours, or about one that another leader had to send. */
    private Next unreadable(String reason) {
        Next trouble = trouble(before, reason);
        return mayHoldLaterPlan() ? new Next.Wait(before.inDoubt(reason, now), trouble.events()) : trouble;
    }

    private boolean mayHoldLaterPlan() {
        return before.state() == SyncStatus.State.IN_DOUBT
                || (before.held().isPresent() && before.generation().compareTo(desired.inherited()) < 0);
    }

    /**
     * Ends the sync when it learns which older plan the provider holds: after a restart, or after a doubt. Our plan may have
     * waited for long, so the control loop first checks whether its reason has passed. Empty when nothing was learned.
     */
    private Optional<Next> unexpected(Snapshot held) {
        Generation older = ours(held);
        boolean unseen = older.compareTo(before.generation()) > 0 && !older.equals(plan().generation());
        boolean doubted = before.state() == SyncStatus.State.IN_DOUBT;
        boolean needed = desired.byOperator() || desired.relieves(ServedShares.of(held));
        // A first attempt on top of the previous leader's last plan has waited only in the queue. A check would cost
        // another turn there.
        boolean waited = !older.equals(desired.inherited())
                || before.attempts() > 0
                || doubted
                || (plan().overdue(now) && !needed);
        NameSpec name = desired.nameAsIn(held);
        // Another writer's records may still have our mark.
        return held.plan(name)
                .filter(shares -> unseen && waited && before.others().isEmpty())
                .map(shares -> new Publication(shares, older, Move.FIRST, now).recordSet(name, owner))
                .map(records -> before.holds(records.withTtl(ttl(held)), now))
                .or(() -> Optional.of(before).filter(last -> doubted))
                .map(known -> new Next.Wait(known.outOfSync(before.trouble(), now.plus(RETRY_FIRST)), List.of()));
    }

    /** Users get another writer's records as long as these are not corrected. */
    private Next untilWritten(Change change, Next next) {
        return next instanceof Next.Wait wait
                ? new Next.Wait(
                        drifted(change)
                                ? answering(wait.after(), change.from())
                                : wait.after().othersEnded(now),
                        wait.events())
                : next;
    }

    /**
     * Another writer's change is corrected once, because it may be a mistake. If it is repeated, or with
     * {@code publish.drift: report}, it stays unless it harms users. Empty when the records are corrected.
     */
    private Optional<Next> drift(Change change) {
        Snapshot held = change.from();
        Optional<DriftDecision> stored = desired.driftAt(provider());
        boolean corrects = drift.corrects(stored);
        Course course = DriftDecision.next(corrects ? Optional.empty() : stored, desired.driftPolicy(), now);
        boolean decides = !drift.releasedSinceHeld()
                && switch (course) {
                    case CORRECT -> desired.mayWrite();
                    case LEAVE -> true;
                    // The leader may be correcting the records right now.
                    case LEAVE_REPEATED -> lease.isPresent();
                };
        boolean understood = !held.answers().isEmpty() || held.answersNothing();
        if (decides && course != Course.CORRECT && !understood && served.isEmpty()) {
            return Optional.of(new Next.Read(Source.NAME_SERVERS, priority(change), List.of()));
        }
        if (!noted) {
            Event news = problem(Event.Type.DRIFT, "another writer changed our records, they are now: " + held.raw());
            return Optional.of(new Next.Note(
                    held.raw(),
                    shares(held),
                    decides ? Optional.of(course) : Optional.empty(),
                    drift.isNews(held.raw(), now) ? List.of(news) : List.of()));
        }
        if (!decides || (course == Course.CORRECT ? corrects : harms(held))) {
            return Optional.empty();
        }
        return Optional.of(
                switch (course) {
                    // Stored before the correction: if this process ends in between, the next leader corrects nothing.
                    case CORRECT -> waits(Duration.ZERO, before.trouble());
                    case LEAVE -> leftUntilNextPlan(held);
                    case LEAVE_REPEATED -> leftToPerson(held);
                });
    }

    /** May this controller write, and may it write now? */
    private Next write(Change change) {
        if (!desired.mayWrite()) {
            return waits(FOLLOWED_EVERY, "this controller may not write now");
        }
        if (release.isPresent()) {
            Intervention.Claim claim = release.get().claim();
            return waits(FOLLOWED_EVERY, "released by " + claim.actor() + ": " + claim.reason());
        }
        Optional<String> harmful = desired.toFailingTarget(change);
        if (harmful.isPresent()) {
            return waits(FOLLOWED_EVERY, harmful.get());
        }
        if (hold.isEmpty()) {
            return new Next.Read(Source.HOLDS, priority(change), List.of());
        }
        Optional<Hold> stop = hold.get().filter(found -> found.stops(urgent(change)));
        if (stop.isPresent()) {
            return waits(FOLLOWED_EVERY, stop.get().sentence());
        }
        // The rules about time are the last, because reading the other facts takes time.
        if (ofEarlierTerm()) {
            // Later terms may have written newer plans. With its old generation, this plan could overwrite them.
            String why = "plan " + plan().generation() + " needs a generation of the present term";
            return new Next.Renew(before.outOfSync(why, now), Optional.empty());
        }
        Instant next = before.sent().notBefore(plan().generation());
        if (!ClockSkewGuard.over(next, RETRY_MAX, now)) {
            String why = "plan " + plan().generation() + " was written "
                    + before.sent().times() + " times in a row";
            return new Next.Wait(
                    before.outOfSync(before.trouble().isEmpty() ? why : before.trouble(), next), List.of());
        }
        return Leadership.objection(lease, plan().generation().fence(), timeout)
                .or(this::oldRecords)
                .or(this::failingTestWrites)
                .or(this::oldReports)
                .map(why -> waits(RETRY_FIRST, why))
                .orElseGet(() -> new Next.Write(change, priority(change)));
    }

    private Optional<String> oldRecords() {
        Duration age = Duration.between(found.orElseThrow().at(), now);
        Duration max = timeout.plus(Leadership.MARGIN);
        return age.compareTo(max) > 0
                ? Optional.of("the records were read " + age.toMillis() + " ms ago, limit " + max.toMillis()
                        + " ms: they are read again first")
                : Optional.empty();
    }

    private Optional<String> failingTestWrites() {
        return testWrites == TestWriteHistory.State.LOST
                ? Optional.of("test writes to the provider fail")
                : Optional.empty();
    }

    /** An operator's drain or pin needs no reports. */
    private Optional<String> oldReports() {
        if (desired.byOperator()) {
            return Optional.empty();
        }
        if (desired.evidenceAt().isEmpty()) {
            return Optional.of("too few networks report to confirm the plan");
        }
        Duration age = Duration.between(desired.evidenceAt().get(), now);
        Duration max = desired.name().detect().staleAfter();
        return age.compareTo(max) > 0
                ? Optional.of("the reports behind the plan are " + age.toMillis() + " ms old, limit " + max.toMillis()
                        + " ms")
                : Optional.empty();
    }

    /** Did the write succeed? */
    private Next sent(Sent sent) {
        return switch (sent.result()) {
            case WriteResult.Accepted accepted -> readBack(sent, "accepted", List.of());
            case WriteResult.InDoubt doubt ->
                readBack(sent, "did not answer", List.of(problem(Event.Type.WRITE_IN_DOUBT, doubt.reason())));
            case WriteResult.Rejected rejected -> trouble(before, rejected.reason());
            case WriteResult.Conflict conflict -> failed(conflict.sentence());
            case WriteResult.Throttled throttled -> throttled(sent.change(), throttled);
        };
    }

    /** Records that were changed or lost are a problem at once, even if only our own limit delays their correction. */
    private Next throttled(Change change, WriteResult.Throttled result) {
        Duration pause = Duration.ofMillis(
                Math.clamp(result.retryAfter().toMillis(), RETRY_FIRST.toMillis(), RETRY_MAX.toMillis()));
        boolean changed =
                before.held().filter(held -> !change.from().holds(held)).isPresent();
        if (result.deferred() && before.mayDefer(now) && !changed) {
            return deferred(before.inSync() ? before.state() : SyncStatus.State.OUT_OF_SYNC, pause);
        }
        Next.Wait failed = failed(result.sentence());
        return new Next.Wait(failed.after().triedAgainAt(now.plus(pause)), failed.events());
    }

    /** A write counts when a read shows it, whatever the provider has answered. */
    private Next readBack(Sent sent, String answered, List<Event> news) {
        if (found.isEmpty()) {
            return new Next.Read(Source.PROVIDER, priority(sent.change()), news);
        }
        return switch (found.get().result()) {
            case ReadResult.Unreadable unreadable
            when unreadable.deferred() && before.mayDefer(now) -> deferred(SyncStatus.State.IN_DOUBT, RETRY_DEFERRED);
            case ReadResult.Unreadable unreadable -> new Next.Wait(before.inDoubt(unreadable.reason(), now), List.of());
            case ReadResult.Read(Snapshot held) ->
                lost(sent.change().wanted(), held)
                        .<Next>map(instead -> failed(answered + instead))
                        .orElseGet(() -> written(sent));
        };
    }

    /** What the provider holds instead of the written records; empty when it holds these. */
    private Optional<String> lost(RecordSet written, Snapshot held) {
        return held.holds(written)
                ? Optional.empty()
                : Optional.of(" plan " + plan().generation() + " " + written.shares() + ", but holds "
                        + (held.answersNothing() ? "no records" : held.raw()));
    }

    private Next written(Sent sent) {
        if (sent.confirmation().isEmpty()) {
            return new Next.Read(Source.CONFIRMATION, priority(sent.change()), accepted(sent.change()));
        }
        RecordSet written = sent.change().wanted();
        return switch (sent.confirmation().get()) {
            case Confirmation.Denied(String reason) -> trouble(before, reason);
            case Confirmation.NotServable(String what) ->
                holds(replaced(sent.change()), written, now, List.of(problem(Event.Type.PROVIDER_LACKING, what)));
            case Confirmation.Propagated any -> holds(replaced(sent.change()), written, now, List.of());
            case Confirmation.Pending any -> holds(replaced(sent.change()), written, now, List.of());
            case Confirmation.Unsupported any -> holds(replaced(sent.change()), written, now, List.of());
        };
    }

    /**
     * Resolvers keep what was there before a write: records of another writer, and ours from before this process started.
     */
    private SyncStatus replaced(Change change) {
        Snapshot old = change.from();
        if (old.answersNothing() || before.held().filter(old::holds).isPresent()) {
            return before;
        }
        boolean ours = late(old) || (!ours(old).equals(Generation.NONE) && !drifted(change));
        return before.replaces(new SyncStatus.Expiring(
                ours ? SyncStatus.Writer.TRIMTAB : SyncStatus.Writer.ANOTHER, old.plan(desired.name()), ttl(old), now));
    }

    private Duration ttl(Snapshot held) {
        return held.ttl().orElse(desired.name().ttl());
    }

    /** Notes what users get from records of another writer. */
    private SyncStatus answering(SyncStatus after, Snapshot held) {
        return answering(after, held, SyncStatus.Writer.ANOTHER);
    }

    private SyncStatus answering(SyncStatus after, Snapshot held, SyncStatus.Writer writer) {
        return after.answering(writer, held.plan(desired.name()), ttl(held), now);
    }

    // ---- the plan in the records ----

    /** The plan in our mark; {@link Generation#NONE} without one. */
    private Generation ours(Snapshot held) {
        boolean ours = held.mark().filter(mark -> mark.owner().equals(owner)).isPresent();
        return ours ? held.generation() : Generation.NONE;
    }

    private boolean isNewer(Generation found) {
        return found.compareTo(plan().generation()) > 0;
    }

    private boolean ofEarlierTerm() {
        return lease.isPresent() && lease.get().fence() > plan().generation().fence();
    }

    /**
     * Whether a plan of an earlier leader was not known when ours was made. After a plan of our own term was
     * written there, such a plan comes from a late write and is overwritten.
     */
    private boolean isUnknown(Generation found) {
        long term = plan().generation().fence();
        return found.fence() < term
                && found.compareTo(desired.inherited()) > 0
                && before.generation().fence() < term;
    }

    /** Whether a write of ours arrived late and replaced a newer plan. Another writer keeps our mark or removes it. */
    private boolean late(Snapshot held) {
        return ours(held).compareTo(Generation.NONE) > 0 && ours(held).compareTo(before.generation()) < 0;
    }

    /**
     * Whether existing records now read as missing. Such a read may be wrong, so they are created again only if
     * authoritative servers do not answer them either. A provider with conditional writes checks this during the write.
     */
    private boolean vanished(Snapshot held) {
        return held.answersNothing()
                && capabilities.compareAndSet() == Capabilities.CompareAndSet.NONE
                && (before.wasThere() || desired.inherited().compareTo(Generation.NONE) > 0);
    }

    // ---- drift ----

    /** Whether another writer has changed the records of this plan. A change of our own configuration is no drift. */
    private boolean drifted(Change change) {
        Snapshot held = change.from();
        if (late(held)
                || held.holds(change.wanted())
                || before.held().filter(held::holds).isPresent()) {
            return false;
        }
        Optional<Course> last = desired.driftAt(provider()).map(DriftDecision::course);
        boolean planWasThere = before.held().isPresent()
                ? before.generation().equals(plan().generation())
                : last.isPresent() && changedUnseen(last.get(), held, change.wanted());
        return planWasThere || last.filter(course -> repeated(course, held)).isPresent();
    }

    /** A repeated change stays through later plans, but not through an operator's command. */
    private boolean repeated(Course last, Snapshot held) {
        return desired.driftPolicy() == PublishSpec.Drift.CORRECT
                && plan().move() != Move.OPERATOR
                && (last == Course.LEAVE_REPEATED || (last == Course.CORRECT && changedBeforeWrite(held)));
    }

    /** Whether the records still have the mark of the plan that was held, and cannot be a part of a later write. */
    private boolean changedBeforeWrite(Snapshot held) {
        return before.held().isPresent() && held.generation().equals(before.generation()) && !sentLater();
    }

    private boolean sentLater() {
        return before.sent().plan().compareTo(before.generation()) > 0;
    }

    /** Whether the records of this plan were changed before this process read them for the first time. */
    private boolean changedUnseen(Course last, Snapshot held, RecordSet wanted) {
        // After a correction, another TTL or unknown answers rather come from a new configuration.
        return held.generation().equals(plan().generation())
                && (last != Course.CORRECT
                        || held.answers().isEmpty()
                        || (held.plan(desired.name()).isPresent()
                                && !held.sameAnswersAs(wanted.withTtl(held.ttl().orElse(wanted.ttl())))));
    }

    /** What users get from another writer's records. */
    private ServedShares shares(Snapshot held) {
        return held.answers().isEmpty() && served.isPresent()
                ? ServedShares.of(served.get().seen())
                : ServedShares.of(held);
    }

    /** Whether these records send users to a failing target, or give no answer. */
    private boolean harms(Snapshot held) {
        return held.answersNothing()
                || served.filter(ServerAnswers::nothing).isPresent()
                || desired.relieves(shares(held));
    }

    // ---- urgency ----

    /**
     * Whether the write does not wait until hold records can be read. The correction of another writer's records waits,
     * even after a failover, unless they harm users.
     */
    private boolean urgent(Change change) {
        return desired.urgentAfter(ServedShares.of(change.from())) && (!drifted(change) || harms(change.from()));
    }

    /** Where the service limits calls, those for failovers go first. Another writer may have replaced the plan. */
    private Priority priority(Change change) {
        return priority(ServedShares.of(change.from()), drifted(change) || late(change.from()));
    }

    private Priority priority(ServedShares served, boolean replaced) {
        boolean behind = replaced || before.generation().compareTo(plan().generation()) < 0;
        return desired.mayWrite() && behind && desired.urgentAfter(served) ? Priority.FAILOVER : Priority.ORDINARY;
    }

    // ---- results ----

    private Next waits(Duration pause, String reason) {
        return new Next.Wait(before.outOfSync(reason, now.plus(pause)), List.of());
    }

    private Next deferred(SyncStatus.State known, Duration pause) {
        return new Next.Wait(before.deferred(known, pause, now), List.of());
    }

    /** The provider has a problem. */
    private Next trouble(SyncStatus known, String reason) {
        Event news = problem(Event.Type.PROVIDER_DEGRADED, reason);
        return new Next.Wait(known.troubled(reason, now), known.attempts() == 0 ? List.of(news) : List.of());
    }

    private Next.Wait failed(String reason) {
        SyncStatus after = before.troubled(provider() + ": " + reason, now);
        return new Next.Wait(after, List.of(problem(Event.Type.WRITE_FAILED, reason)));
    }

    private Next leftUntilNextPlan(Snapshot held) {
        String reason = ": another writer changed our records. Because of publish.drift, they stay until the next plan,"
                + " unless users get an UNHEALTHY target or no answer";
        return new Next.Leave(answering(before.blocked(provider() + reason, now.plus(RETRY_MAX)), held), List.of());
    }

    private Next leftToPerson(Snapshot held) {
        String name = desired.name().name().withoutDot();
        String reason = "another writer changed the records of " + name + ". at " + provider()
                + " again after a correction, so they stay, unless users get an UNHEALTHY target or no answer. To keep"
                + " them, run `trimtab release " + name + "`. To restore the plan, undo the change at the provider, or"
                + " run `trimtab resume " + name + "` after the release";
        return leave(
                answering(before.blocked(reason, now.plus(RETRY_MAX)), held),
                event(Event.Type.RIVAL_WRITER, reason + ". Present records: " + held.raw()));
    }

    private Next foreign(Snapshot held, String reason) {
        SyncStatus.Writer writer =
                ours(held).equals(Generation.NONE) ? SyncStatus.Writer.ANOTHER : SyncStatus.Writer.TRIMTAB;
        // If the records were ours before, a single read without our mark may be wrong. After a release, it is
        // expected.
        return before.inSync() && release.isEmpty()
                ? waits(RETRY_FIRST, reason)
                : leave(
                        answering(before.foreign(reason, now), held, writer),
                        problem(Event.Type.FOREIGN_RECORDS, reason));
    }

    /** @param news reported once */
    private Next leave(SyncStatus after, Event news) {
        return new Next.Leave(after, after.trouble().equals(before.trouble()) ? List.of() : List.of(news));
    }

    private Next inSync(Snapshot held) {
        RecordSet expressed = before.held().filter(held::holds).orElseGet(() -> held.heldOf(wanted()));
        boolean known =
                before.held().filter(old -> old.mark().equals(expressed.mark())).isPresent();
        // The read after our write has failed or was deferred.
        boolean written = before.state() == SyncStatus.State.IN_DOUBT
                && desired.mayWrite()
                && before.sent().plan().equals(plan().generation());
        return holds(
                before,
                expressed,
                known ? before.acceptedAt() : now,
                written ? List.of(accepted(expressed)) : List.of());
    }

    private Next holds(SyncStatus last, RecordSet held, Instant acceptedAt, List<Event> news) {
        List<Event> events = new ArrayList<>(news);
        if (before.attempts() > 0) {
            events.add(event(Event.Type.PROVIDER_RECOVERED, provider() + " works again"));
        }
        return new Next.Leave(last.holds(held, acceptedAt, now), events);
    }

    private Event accepted(RecordSet written) {
        return event(
                        Event.Type.WRITE_ACCEPTED,
                        provider() + " holds plan " + plan().generation() + ": " + written.shares())
                .with("generation", plan().generation())
                .with("shares", written.shares());
    }

    private List<Event> accepted(Change change) {
        List<Event> events = new ArrayList<>(List.of(accepted(change.wanted())));
        if (late(change.from())) {
            Generation old = ours(change.from());
            events.add(event(
                            Event.Type.STALE_WRITE_REPAIRED,
                            provider() + ": a late write had replaced plan " + before.generation()
                                    + " by the older plan " + old + "; plan " + plan().generation() + " is restored")
                    .with("stale", old)
                    .with("generation", plan().generation()));
        }
        return events;
    }

    private Event problem(Event.Type type, String what) {
        return event(type, provider() + ": " + what);
    }

    private Event event(Event.Type type, String sentence) {
        return Event.of(type, now, desired.name().name(), sentence).with("provider", provider());
    }

    private RecordSet wanted() {
        return plan().recordSet(desired.name(), owner);
    }

    private Publication plan() {
        return desired.publication();
    }

    private ProviderId provider() {
        return before.provider();
    }
}

package dev.trimtab.core.sync;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.verify.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Status of the records of one name at one provider.
 *
 * @param state the state in one word
 * @param held our records that the provider held at the last read
 * @param replaced the records before these, until no authoritative server answers them
 * @param expiring earlier records that resolvers may still have in their caches, the oldest first
 * @param acceptedAt when the present records were accepted
 * @param verification result of the last check of the authoritative servers
 * @param attempts failed attempts in a row
 * @param deferredSince since when our own rate limits end the attempts; empty when they do not
 * @param retryAt when the next attempt may start
 * @param trouble the problem, in one sentence; empty without a problem
 * @param sent the last write, with any result
 * @param missingSince since when existing records read as missing; empty when they do not
 * @param hold what a person's hold record, or an unreadable one, stops
 * @param others records of another writer that users get instead of ours
 */
public record SyncStatus(
        @JsonProperty("provider") ProviderId provider,
        @JsonProperty("state") State state,
        Optional<RecordSet> held,
        Optional<RecordSet> replaced,
        List<Expiring> expiring,
        Instant acceptedAt,
        @JsonProperty("verification") Optional<Verification> verification,
        @JsonProperty("attempts") int attempts,
        Optional<Instant> deferredSince,
        Instant retryAt,
        @JsonProperty("trouble") String trouble,
        Sent sent,
        Optional<Instant> missingSince,
        Optional<Hold> hold,
        Optional<Others> others) {
    /** Later deferrals count as failures: the provider is then too slow, or its limit too low for its names. */
    private static final Duration DEFERRED_MAX = Duration.ofMinutes(5);

    /**
     * Records that users get instead of the plan.
     *
     * @param writer Trimtab when they have our mark, but the adapter refuses to replace them
     * @param shares what they answer; empty when they are not understood, or when an answer belongs to no target
     * @param ttl how long resolvers keep them
     * @param since when they were first read
     */
    public record Others(Writer writer, Optional<Plan> shares, Duration ttl, Instant since) {
        Expiring replacedAt(Instant now) {
            return new Expiring(Writer.ANOTHER, shares, ttl, now);
        }
    }

    /** Who wrote records. */
    public enum Writer {
        TRIMTAB,
        ANOTHER
    }

    /**
     * Records that authoritative servers no longer answer.
     *
     * @param shares what they answered; empty when they are not understood, or when an answer belongs to no target
     * @param ttl how long resolvers keep them
     * @param lastAnsweredAt a server answered them for the last time then, or before
     */
    public record Expiring(Writer writer, Optional<Plan> shares, Duration ttl, Instant lastAnsweredAt) {
        static Expiring ours(RecordSet records, Instant lastAnsweredAt) {
            return new Expiring(Writer.TRIMTAB, Optional.of(records.plan()), records.ttl(), lastAnsweredAt);
        }

        /** When the last resolver forgets them. */
        public Instant until() {
            return lastAnsweredAt.plus(ttl);
        }
    }

    /**
     * The last write. The same plan is written again only after a pause that doubles, for any reason. This limits the
     * writes to a provider that loses accepted changes or returns different records at each read.
     *
     * @param times number of consecutive writes of this plan
     * @param at time of the last one
     */
    public record Sent(Generation plan, int times, Instant at) {
        static final Sent NOTHING = new Sent(Generation.NONE, 0, Instant.EPOCH);

        /** After this time without a write, the pause starts at its minimum again. */
        static final Duration FORGOTTEN_AFTER = SyncDecision.RETRY_MAX.multipliedBy(2);

        Sent next(Generation written, Instant now) {
            boolean again = written.equals(plan) && !ClockSkewGuard.passed(at, FORGOTTEN_AFTER, now);
            return new Sent(written, again ? times + 1 : 1, now);
        }

        /** When the plan may be written at the earliest. */
        Instant notBefore(Generation next) {
            return next.equals(plan) ? at.plus(pause(times)) : Instant.EPOCH;
        }
    }

    /** The states of a sync. */
    public enum State {
        /** No sync has had a result yet, so it is unknown whether the provider holds the plan. */
        UNKNOWN("idle"),
        /** The provider does not hold the plan. */
        OUT_OF_SYNC("behind"),
        /** The provider holds the plan; this was confirmed by a read. */
        IN_SYNC("held"),
        /** A write got no answer, or the last leader may have sent one. The records must be read before the next write. */
        IN_DOUBT("in-doubt"),
        /** There are foreign records, or another writer keeps changing ours. They are not overwritten. */
        BLOCKED("blocked");

        private final String word;

        State(String word) {
            this.word = word;
        }

        /** The value in the API. */
        public String word() {
            return word;
        }
    }

    public SyncStatus {
        expiring = List.copyOf(expiring);
    }

    public static SyncStatus unknown(ProviderId provider) {
        return new SyncStatus(
                provider,
                State.UNKNOWN,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Instant.EPOCH,
                Optional.empty(),
                0,
                Optional.empty(),
                Instant.EPOCH,
                "",
                Sent.NOTHING,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Generation of the records that the provider holds; {@link Generation#NONE} without records of ours. */
    @JsonProperty("generation")
    public Generation generation() {
        return held.map(set -> set.mark().generation()).orElse(Generation.NONE);
    }

    /** Whether its records give a CDN users in a region, or may do so because they are unknown. */
    public boolean mayAnswer(RegionId region, CdnId cdn) {
        return held.map(records -> records.shares(region).of(cdn) > 0).orElse(!inSync());
    }

    /** Whether nothing is known of its records, because no read has succeeded since this controller started. */
    public boolean neverRead() {
        return !wasThere() && others.isEmpty() && state != State.BLOCKED;
    }

    /** The provider holds this set, accepted at {@code at}. */
    public SyncStatus holds(RecordSet set, Instant at) {
        return holds(set, at, at);
    }

    /**
     * The provider holds this set.
     *
     * @param at when it was accepted
     * @param now when that was read; until then, another writer's records may have answered
     */
    SyncStatus holds(RecordSet set, Instant at, Instant now) {
        SyncStatus last = others.map(old -> replaces(old.replacedAt(now))).orElse(this);
        boolean another = last.held.isPresent() && !last.held.get().mark().equals(set.mark());
        return last.records(
                        Optional.of(set),
                        another ? last.held : last.replaced,
                        last.remembered(another ? last.earlier(now) : Stream.empty(), now),
                        at,
                        another ? Optional.empty() : last.verification)
                .progress(State.IN_SYNC, 0, Optional.empty(), Instant.EPOCH, "", sent, Optional.empty());
    }

    /** Something else than the held records was answered until now, and is being replaced. */
    SyncStatus replaces(Expiring old) {
        Instant since = others.map(Others::since).orElse(old.lastAnsweredAt());
        return records(
                        Optional.empty(),
                        Optional.empty(),
                        remembered(Stream.concat(oursUntil(since), Stream.of(old)), old.lastAnsweredAt()),
                        acceptedAt,
                        Optional.empty())
                .others(Optional.empty());
    }

    /** Like {@link #expiring}, with our own records if another writer has replaced them. */
    public List<Expiring> expiringWithOurs() {
        return others.map(found -> remembered(oursUntil(found.since()), Instant.MIN))
                .orElse(expiring);
    }

    /** Our last records, if they were replaced at this time, and those before them. */
    private Stream<Expiring> oursUntil(Instant end) {
        return Stream.concat(
                held.isPresent() ? earlier(end) : Stream.empty(),
                held.or(() -> replaced).map(records -> Expiring.ours(records, end)).stream());
    }

    /** For operators: resolvers may also have these records, which were replaced before this controller started. */
    SyncStatus after(Expiring old) {
        return records(held, replaced, remembered(Stream.of(old), Instant.MIN), acceptedAt, verification);
    }

    /** The records before the held ones. Name servers that have followed these no longer answer them. */
    private Stream<Expiring> earlier(Instant now) {
        boolean spreading = verification
                .filter(seen -> seen instanceof Verification.Spreading || seen instanceof Verification.Diverged)
                .isPresent();
        return replaced.map(old -> Expiring.ours(old, spreading ? now : acceptedAt)).stream();
    }

    /** The records in caches, with these and without those that every resolver has forgotten. */
    private List<Expiring> remembered(Stream<Expiring> more, Instant now) {
        return Stream.concat(expiring.stream(), more)
                .filter(old -> old.until().isAfter(now))
                .distinct()
                .sorted(Comparator.comparing(Expiring::lastAnsweredAt))
                .toList();
    }

    /** Whether the provider holds the plan. */
    public boolean inSync() {
        return state == State.IN_SYNC;
    }

    /** Whether both statuses hold the same plan. */
    boolean holdsAs(SyncStatus other) {
        return inSync() && held.map(RecordSet::mark).equals(other.held().map(RecordSet::mark)) && held.isPresent();
    }

    /** Takes over the check of the authoritative servers from another status of the same plan. */
    SyncStatus knowing(SyncStatus other) {
        return holdsAs(other) && acceptedAt.equals(other.acceptedAt())
                ? records(
                        held,
                        other.replaced(),
                        remembered(other.expiring().stream(), Instant.MIN),
                        acceptedAt,
                        other.verification())
                : this;
    }

    /** The authoritative servers were checked at this time. Older records count until then only if an earlier check saw them. */
    public SyncStatus seen(Verification found, Instant at) {
        boolean everywhere = found instanceof Verification.Converged;
        return records(
                held,
                everywhere ? Optional.empty() : replaced,
                remembered(everywhere ? earlier(at) : Stream.empty(), at),
                acceptedAt,
                Optional.of(found));
    }

    /** Whether all authoritative servers answer the held records. */
    public boolean converged() {
        return verification
                .filter(seen -> seen instanceof Verification.Converged)
                .isPresent();
    }

    /** The provider does not hold the plan, but nothing has failed. */
    SyncStatus outOfSync(String reason, Instant next) {
        return progress(State.OUT_OF_SYNC, attempts, Optional.empty(), next, reason, sent, missingSince);
    }

    /** The records were read before the first plan. */
    SyncStatus read() {
        return progress(State.UNKNOWN, 0, Optional.empty(), Instant.EPOCH, "", sent, missingSince);
    }

    boolean mayDefer(Instant now) {
        return !deferredFor(DEFERRED_MAX, now);
    }

    boolean deferredFor(Duration time, Instant now) {
        return deferredSince
                .filter(since -> ClockSkewGuard.passed(since, time, now))
                .isPresent();
    }

    /** A call was not sent because of our own rate limit. Nothing has failed, and the name queues again after a pause. */
    SyncStatus deferred(State known, Duration pause, Instant now) {
        return progress(
                known,
                attempts,
                deferredSince.or(() -> Optional.of(now)),
                now.plus(pause),
                trouble,
                sent,
                missingSince);
    }

    /** An attempt failed. The next one follows after a pause that doubles. */
    SyncStatus troubled(String reason, Instant now) {
        return failed(State.OUT_OF_SYNC, reason, now);
    }

    /** A write was sent, and it is unknown whether it arrived. */
    SyncStatus inDoubt(String reason, Instant now) {
        return failed(State.IN_DOUBT, reason, now);
    }

    /**
     * This controller has become leader. The last one may have written the plan since the records were read, so a provider
     * that was behind is in doubt. The pause of a follower ends.
     */
    SyncStatus inNewTerm(Instant now) {
        if (state != State.OUT_OF_SYNC) {
            return this;
        }
        return progress(held.isPresent() ? State.IN_DOUBT : state, attempts, attempts == 0 ? now : retryAt, trouble);
    }

    private SyncStatus failed(State next, String reason, Instant now) {
        return progress(next, attempts + 1, now.plus(pause(attempts + 1)), reason);
    }

    /** The pause after this many attempts in a row: doubled each time, up to {@link SyncDecision#RETRY_MAX}. */
    private static Duration pause(int attempts) {
        Duration pause = SyncDecision.RETRY_FIRST.multipliedBy(1L << Math.clamp(attempts - 1, 0, 5));
        return pause.compareTo(SyncDecision.RETRY_MAX) > 0 ? SyncDecision.RETRY_MAX : pause;
    }

    /** Another writer changes the records: they are read again but not corrected. */
    SyncStatus blocked(String reason, Instant next) {
        return progress(State.BLOCKED, attempts + 1, Optional.empty(), next, reason, sent, missingSince);
    }

    /** The records are foreign. Our last ones are kept as replaced, and those before them may still be in caches. */
    public SyncStatus foreign(String reason, Instant now) {
        List<Expiring> cached = remembered(held.isPresent() ? earlier(now) : Stream.empty(), now);
        return records(Optional.empty(), held.or(() -> replaced), cached, acceptedAt, verification)
                .progress(
                        State.BLOCKED,
                        attempts + 1,
                        Optional.empty(),
                        now.plus(SyncDecision.RETRY_MAX),
                        reason,
                        sent,
                        Optional.empty());
    }

    /** Whether the records have our mark, but the adapter refuses to replace them. An adoption does not help then. */
    public boolean obstructed() {
        return state == State.BLOCKED
                && others.filter(records -> records.writer() == Writer.TRIMTAB).isPresent();
    }

    /** Records that are not those of the plan answer these shares. */
    SyncStatus answering(Writer writer, Optional<Plan> shares, Duration ttl, Instant now) {
        Instant since = others.map(Others::since).orElse(now);
        boolean same = others.filter(
                        old -> old.shares().equals(shares) && old.ttl().equals(ttl))
                .isPresent();
        return (same ? this : othersEnded(now)).others(Optional.of(new Others(writer, shares, ttl, since)));
    }

    /** Another writer's records no longer answer, but resolvers keep them for their TTL. */
    SyncStatus othersEnded(Instant now) {
        Stream<Expiring> gone = others.map(old -> old.replacedAt(now)).stream();
        return records(held, replaced, remembered(gone, now), acceptedAt, verification)
                .others(Optional.empty());
    }

    private SyncStatus others(Optional<Others> found) {
        return noted(trouble, hold, found);
    }

    /** The same delivery with other remarks for operators. */
    private SyncStatus noted(String why, Optional<Hold> holding, Optional<Others> found) {
        return new SyncStatus(
                provider,
                state,
                held,
                replaced,
                expiring,
                acceptedAt,
                verification,
                attempts,
                deferredSince,
                retryAt,
                why,
                sent,
                missingSince,
                holding,
                found);
    }

    /** For operators: names what would stop the next write. An out-of-sync status names its own reason. */
    SyncStatus heldBack(Optional<Hold> found) {
        if (found.isEmpty()) {
            return this;
        }
        return noted(inSync() ? found.get().sentence() : trouble, found, others);
    }

    /** The hold record that keeps the plan from being written; empty when something else does, or nothing. */
    public Optional<Hold> heldBy() {
        return hold.filter(found -> found.kind() == Hold.Kind.RECORD && !inSync() && trouble.equals(found.sentence()));
    }

    /** Whether the provider works, and the plan is not written because it would move users to a failing target. */
    public boolean planWouldHarm() {
        return trouble.equals(DesiredRecords.TO_FAILING_TARGET);
    }

    /** A plan is about to be written. */
    SyncStatus sends(Generation plan, Instant now) {
        return progress(state, attempts, deferredSince, retryAt, trouble, sent.next(plan, now), Optional.empty());
    }

    /** Existing records read as missing. */
    SyncStatus missing(Instant now) {
        return progress(state, attempts, deferredSince, retryAt, trouble, sent, Optional.of(missingSince.orElse(now)));
    }

    /** Whether records of ours existed at the provider, as far as known: held, replaced or written. */
    boolean wasThere() {
        return held.isPresent() || replaced.isPresent() || sent.times() > 0;
    }

    SyncStatus triedAgainAt(Instant next) {
        return progress(state, attempts, next, trouble);
    }

    /** A copy with other records at the provider. */
    private SyncStatus records(
            Optional<RecordSet> now,
            Optional<RecordSet> before,
            List<Expiring> cached,
            Instant at,
            Optional<Verification> checked) {
        return new SyncStatus(
                provider,
                state,
                now,
                before,
                cached,
                at,
                checked,
                attempts,
                deferredSince,
                retryAt,
                trouble,
                sent,
                missingSince,
                hold,
                others);
    }

    private SyncStatus progress(State next, int tried, Instant again, String reason) {
        return progress(next, tried, deferredSince, again, reason, sent, missingSince);
    }

    private SyncStatus progress(
            State next,
            int tried,
            Optional<Instant> deferred,
            Instant again,
            String reason,
            Sent last,
            Optional<Instant> missing) {
        return new SyncStatus(
                provider,
                next,
                held,
                replaced,
                expiring,
                acceptedAt,
                verification,
                tried,
                deferred,
                again,
                reason,
                last,
                missing,
                hold,
                others);
    }

    @JsonProperty("acceptedAt")
    Optional<Instant> lastAccepted() {
        return Optional.of(acceptedAt).filter(Instant.EPOCH::isBefore);
    }

    @JsonProperty("retryAt")
    Optional<Instant> nextAttempt() {
        return attempts > 0 ? Optional.of(retryAt) : Optional.empty();
    }

    @JsonProperty("held")
    Optional<Shares> heldShares() {
        return held.map(RecordSet::shares);
    }
}

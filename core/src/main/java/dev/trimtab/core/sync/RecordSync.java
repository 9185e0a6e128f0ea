package dev.trimtab.core.sync;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.sync.SyncDecision.Next;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Syncs the records of one name at one provider: does what {@link SyncDecision} says, which decides again after each
 * step. Used once.
 */
final class RecordSync {
    /** A failover waits no longer than this for an answer about hold records. */
    private static final Duration HOLD_LOOK_MAX = Duration.ofSeconds(2);

    /** After a slow read. {@link SyncDecision} allows this much. */
    private static final Duration HOLD_LOOK_MIN = Duration.ofMillis(500);

    private final LoopPorts ports;
    private final String owner;
    private final Duration timeout;
    private final TestWrites testWrites;
    private final DnsProvider provider;
    private final LaneState state;

    private final DriftHistory drift;
    private DesiredRecords desired;
    private SyncStatus status;
    private boolean noted;
    private Optional<SyncDecision.Found> found = Optional.empty();
    private Optional<ServerAnswers> served = Optional.empty();
    private Optional<Optional<Hold>> hold = Optional.empty();
    private Optional<SyncDecision.Sent> sent = Optional.empty();

    /** End of the lease during the write; empty when nothing was written. */
    private Optional<Instant> leaseEndsAt = Optional.empty();

    RecordSync(
            LoopPorts ports,
            String owner,
            Duration timeout,
            TestWrites testWrites,
            DesiredRecords desired,
            DnsProvider provider,
            LaneState state) {
        this.ports = ports;
        this.owner = owner;
        this.timeout = timeout;
        this.testWrites = testWrites;
        this.desired = desired;
        this.provider = provider;
        this.state = state;
        this.drift = state.drift();
        this.status = state.status();
    }

    /** The plan of this sync: the one that it began with, or a newer one. */
    DesiredRecords desired() {
        return desired;
    }

    /** End of the lease during the write; empty when nothing was written. */
    Optional<Instant> wroteUntil() {
        return leaseEndsAt;
    }

    /** Whether a write got no answer and may arrive later. */
    boolean unanswered() {
        return sent.filter(write -> write.result() instanceof WriteResult.InDoubt)
                .isPresent();
    }

    /** Whether the provider was out of reach or rate limited, so that the sync of any other name would have ended in the same way. */
    boolean providerUnavailable() {
        boolean unread = found.map(SyncDecision.Found::result).orElse(null) instanceof ReadResult.Unreadable failed
                && failed.trouble() == ReadResult.Trouble.UNREACHABLE;
        return unread || sent.filter(write -> write.result().unavailable()).isPresent();
    }

    Next.End run() {
        try {
            while (true) {
                SyncDecision decision = decision();
                Next next = decision.next();
                next.events().forEach(ports.events()::accept);
                switch (next) {
                    case Next.Read read -> read(read.source(), read.priority(), decision.now());
                    case Next.Note note -> {
                        state.drift(before -> before.found(note, decision.now()));
                        noted = true;
                    }
                    case Next.Write write -> {
                        if (state.beginWrite(desired)) {
                            write(write.change(), write.priority(), decision);
                        } else if (!takeNewestPlan()) {
                            // Nothing has failed, so the next sync may start at once.
                            return new Next.Wait(status.outOfSync(status.trouble(), decision.now()), List.of());
                        }
                    }
                    case Next.End end -> {
                        return end;
                    }
                }
            }
        } catch (RuntimeException bug) {
            ports.report(Event.Type.ROUND_FAILED, desired.name().name(), provider.id(), bug.toString());
            return new Next.Wait(status.troubled(bug.toString(), ports.now()), List.of());
        }
    }

    /**
     * Continues with the newest plan and the records that were read, if that plan may be written with this adapter. With a new
     * read for each plan, a failover would wait as long as plans follow each other faster than the provider answers.
     */
    private boolean takeNewestPlan() {
        Optional<DesiredRecords> newest = state.allowed();
        if (newest.isEmpty() || !provider.equals(ports.providers().get().get(provider.id()))) {
            return false;
        }
        desired = newest.get();
        state.attempt(desired.publication().generation());
        found = found.map(read -> found(read.result(), read.at()));
        return true;
    }

    private SyncDecision.Found found(ReadResult result, Instant at) {
        Optional<Proposal> proposal = result instanceof ReadResult.Read(Snapshot held)
                ? Optional.of(provider.plan(desired.publication().recordSet(desired.name(), owner), held))
                : Optional.empty();
        return new SyncDecision.Found(result, proposal, at);
    }

    private SyncDecision decision() {
        Instant now = ports.now();
        Interventions inForce = Interventions.at(now, ports.interventions().get());
        return new SyncDecision(
                now,
                desired.under(inForce),
                owner,
                provider.capabilities(),
                timeout,
                ports.leadership().lease(),
                testWrites.of(provider.id()).state(),
                inForce.releaseOf(desired.name().name()),
                status,
                drift,
                noted,
                found,
                served,
                hold,
                sent);
    }

    private void read(SyncDecision.Source source, Priority priority, Instant now) {
        NameSpec name = desired.name();
        switch (source) {
            case PROVIDER -> found = Optional.of(found(provider.read(name.name(), priority, timeout), now));
            case NAME_SERVERS -> served = Optional.of(ServerAnswers.of(ports.resolver(), name, provider));
            case HOLDS -> {
                Duration left =
                        timeout.minus(Duration.between(found.orElseThrow().at(), now));
                Duration most =
                        priority == Priority.FAILOVER && left.compareTo(HOLD_LOOK_MAX) > 0 ? HOLD_LOOK_MAX : left;
                Duration limit = most.compareTo(HOLD_LOOK_MIN) < 0 ? HOLD_LOOK_MIN : most;
                Optional<Hold> held = state.holds.read(provider, name.name(), state.hold(), priority, limit, now);
                hold = Optional.of(held);
                state.looked(held)
                        .ifPresent(unreadable ->
                                ports.report(Event.Type.PROVIDER_DEGRADED, name.name(), provider.id(), unreadable));
            }
            case CONFIRMATION ->
                sent = sent.map(write -> new SyncDecision.Sent(
                        write.change(), write.result(), Optional.of(provider.confirm(write.change(), timeout))));
        }
    }

    private void write(Change change, Priority priority, SyncDecision decision) {
        leaseEndsAt = decision.lease().map(lease -> decision.now().plus(lease.left()));
        SyncStatus unsent = status;
        status = status.sends(desired.publication().generation(), decision.now());
        WriteResult result = provider.apply(change, priority, timeout);
        sent = Optional.of(new SyncDecision.Sent(change, result, Optional.empty()));
        if (result instanceof WriteResult.Throttled throttled && throttled.deferred()) {
            // Nothing can arrive late, and the pause between writes does not grow.
            leaseEndsAt = Optional.empty();
            status = unsent;
        }
        // What was read before is outdated now.
        found = Optional.empty();
    }
}

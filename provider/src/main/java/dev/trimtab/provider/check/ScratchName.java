package dev.trimtab.provider.check;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.sync.SteeredTest;
import dev.trimtab.provider.adapter.Deadline;
import dev.trimtab.provider.check.PreflightFinding.Grade;
import dev.trimtab.provider.check.Rehearsal.WriteGuard;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Writes and removes the records of a rehearsal. Like the control loop, it reads before each write and reads back
 * after it, and repeats writes that were throttled, in conflict or in doubt.
 */
final class ScratchName {
    static final String OWNER = SteeredTest.OWNER;

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final SteeredName name;

    /** Where some providers keep one mark for the whole zone. Nothing removes it. */
    private final SteeredName zoneMark;

    private final DnsProvider provider;
    private final InstantSource clock;
    private final Duration patience;
    private final WriteGuard guard;
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Records that may still be there. */
    private List<String> left = List.of();

    /** Whether the provider accepted a change. */
    private boolean changed;

    /** Whether a write was sent that no read has shown yet. */
    private boolean unconfirmed;

    /** Result of one step. */
    sealed interface Outcome {
        /** The provider holds the wanted records. */
        record Written(Change change) implements Outcome {}

        /** The provider holds no record of the rehearsal. */
        record Removed(String sentence) implements Outcome {}

        record Failed(Grade grade, String why, String mend) implements Outcome {}
    }

    ScratchName(
            String zone,
            SteeredName name,
            DnsProvider provider,
            InstantSource clock,
            Duration patience,
            WriteGuard guard) {
        this.name = name;
        this.zoneMark = SteeredName.of(SteeredName.of(zone).markOwner());
        this.provider = provider;
        this.clock = clock;
        this.patience = patience;
        this.guard = guard;
    }

    SteeredName name() {
        return name;
    }

    /** Whether the records were created by a rehearsal. */
    static boolean ofRehearsal(Snapshot held) {
        return held.mark().filter(mark -> mark.owner().equals(OWNER)).isPresent();
    }

    ReadResult read() {
        return provider.read(name, TIMEOUT);
    }

    void stop() {
        stopped.countDown();
    }

    boolean stopped() {
        return stopped.getCount() == 0 || guard.cancelled().getAsBoolean();
    }

    /** Waits for a moment. False when the rehearsal was stopped. */
    boolean pause() {
        return pause(PAUSE);
    }

    private boolean pause(Duration time) {
        try {
            for (long rest = time.toMillis(); rest > 0 && !stopped(); rest -= PAUSE.toMillis()) {
                if (stopped.await(Math.min(rest, PAUSE.toMillis()), TimeUnit.MILLISECONDS)) {
                    return false;
                }
            }
            return !stopped();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            stop();
            return false;
        }
    }

    /** Records that may still be there, each as {@code owner TYPE}. */
    List<String> left() {
        return left;
    }

    // ---- writing ----

    /** Writes until the provider holds the records. */
    Outcome write(RecordSet wanted) {
        Instant until = clock.instant().plus(patience);
        Optional<Change> accepted = Optional.empty();
        String trouble = "";
        while (!stopped() && clock.instant().isBefore(until)) {
            Duration wait = PAUSE;
            ReadResult reading = read();
            if (reading instanceof ReadResult.Unreadable unreadable) {
                trouble = "cannot be read: " + unreadable.reason();
            } else if (reading instanceof ReadResult.Read(Snapshot held)) {
                if (held.holding() == Snapshot.Holding.OURS && !ofRehearsal(held)) {
                    return new Outcome.Failed(Grade.PROBLEM, "another installation has written " + name, "");
                }
                Proposal proposal = provider.plan(wanted, held);
                if (proposal instanceof Proposal.Refused refused) {
                    return failed(refused.reason());
                }
                if (proposal instanceof Proposal.Nothing) {
                    unconfirmed = false;
                    left = provider.retirable(held);
                    return new Outcome.Written(accepted.orElse(new Change(held.heldOf(wanted), held)));
                }
                if (accepted.isPresent()) {
                    trouble = "accepted, but the provider still returns other records: " + held.raw();
                } else if (proposal instanceof Proposal.Write(Change change)) {
                    switch (apply(change)) {
                        case WriteResult.Accepted yes -> {
                            accepted = Optional.of(change);
                            wait = Duration.ZERO;
                        }
                        case WriteResult.InDoubt doubt -> trouble = "no answer to the write: " + doubt.reason();
                        case WriteResult.Conflict conflict ->
                            trouble = "changed between read and write: " + conflict.found();
                        case WriteResult.Throttled throttled -> {
                            wait = throttled.retryAfter();
                            trouble = "too many calls: retry in " + wait.toSeconds() + " s";
                        }
                        case WriteResult.Rejected rejected -> {
                            return failed(rejected.reason());
                        }
                    }
                }
            }
            Duration rest = Duration.between(clock.instant(), until);
            pause(wait.compareTo(rest) < 0 ? wait : rest);
        }
        return stopped()
                ? new Outcome.Failed(Grade.UNKNOWN, "stopped", "")
                : new Outcome.Failed(
                        Grade.PROBLEM,
                        "given up after " + patience.toSeconds() + " s: " + trouble,
                        "a failover would wait for the same reason");
    }

    private WriteResult apply(Change change) {
        if (left.isEmpty()) {
            left = expected(change.wanted());
        }
        WriteResult result = send(() -> provider.apply(change, guard.timeout()));
        changed |= result instanceof WriteResult.Accepted;
        unconfirmed |= result instanceof WriteResult.Accepted || result instanceof WriteResult.InDoubt;
        return result;
    }

    private WriteResult send(Supplier<WriteResult> write) {
        return guard.objection()
                .get()
                .<WriteResult>map(WriteResult.Rejected::new)
                .orElseGet(write);
    }

    /** The records of a write whose result was not read yet. */
    private static List<String> expected(RecordSet wanted) {
        return List.of(wanted.name() + (wanted.type() == RecordType.CNAME ? " CNAME" : " A and AAAA"));
    }

    static String sentence(Change change) {
        RecordSet held = change.wanted();
        String regions =
                held.regional().isEmpty() ? "" : ", in " + (held.regional().size() + 1) + " regions";
        return held.answers().stream()
                        .map(WeightedAnswer::answer)
                        .map(answer -> answer.toString().replaceFirst("\\.$", ""))
                        .collect(Collectors.joining(", "))
                + (held.answers().size() == 1 ? " gets all users" : " share the users") + ", TTL "
                + held.ttl().toSeconds() + " s" + regions;
    }

    private static Outcome.Failed failed(String reason) {
        return new Outcome.Failed(
                Grade.PROBLEM,
                reason,
                ProviderSetting.remedy(reason)
                        .orElse("correct this first: writes for the configured name would fail, too"));
    }

    // ---- removing ----

    /** Removes the records, also after {@link #stop}. Touches only those with the mark of a rehearsal. */
    Outcome remove() {
        Instant until = clock.instant().plus(patience);
        String trouble = "";
        do {
            switch (read()) {
                case ReadResult.Unreadable unreadable -> trouble = "cannot be read: " + unreadable.reason();
                case ReadResult.Read(Snapshot held) -> {
                    if (held.holding() == Snapshot.Holding.ABSENT) {
                        return absent();
                    }
                    if (!ofRehearsal(held)) {
                        return new Outcome.Failed(
                                Grade.PROBLEM,
                                "not removed: the records are not those of a rehearsal: " + held.raw(),
                                "");
                    }
                    unconfirmed = false;
                    left = provider.retirable(held);
                    switch (send(() -> provider.retire(held, guard.timeout()))) {
                        case WriteResult.Accepted accepted -> {
                            changed = true;
                            trouble = "still there after the removal was accepted";
                        }
                        case WriteResult.Conflict conflict -> trouble = "changed by others: " + conflict.found();
                        case WriteResult.Throttled throttled -> trouble = "too many calls";
                        case WriteResult.InDoubt doubt -> trouble = doubt.reason();
                        case WriteResult.Rejected rejected -> {
                            return notRemoved(rejected.reason());
                        }
                    }
                    if (read() instanceof ReadResult.Read(Snapshot after)
                            && after.holding() == Snapshot.Holding.ABSENT) {
                        return absent();
                    }
                }
            }
            // Waits even when the rehearsal was stopped.
        } while (clock.instant().isBefore(until) && Deadline.pause(PAUSE));
        return notRemoved(trouble);
    }

    private Outcome absent() {
        if (unconfirmed) {
            return new Outcome.Failed(
                    Grade.UNKNOWN,
                    "no records are there now, but a write that was sent may still arrive",
                    "look again in a minute, with --clean-up " + name.withoutDot());
        }
        boolean marked = changed && provider.capabilities().compareAndSet() == Capabilities.CompareAndSet.ZONE;
        left = marked ? List.of(zoneMark + " TXT") : List.of();
        return new Outcome.Removed(name.withoutDot() + " has no records any more"
                + (marked ? "; " + zoneMark + " TXT stays, because every write replaces it" : ""));
    }

    private Outcome.Failed notRemoved(String why) {
        return new Outcome.Failed(
                Grade.PROBLEM,
                "not removed: " + why,
                "delete " + (left.isEmpty() ? "what is at " + name : String.join(" and ", left))
                        + " at the provider, or try again with --clean-up "
                        + name.withoutDot());
    }
}

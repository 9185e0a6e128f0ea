package dev.trimtab.store;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.operations.audit.AuditEntry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What has happened, as far as it is stored. Every method may throw a {@link dev.trimtab.core.port.StoreException}. */
public interface History {
    /** Without stored entries. */
    History NONE = new History() {
        @Override
        public List<Event> of(SteeredName name) {
            return List.of();
        }

        @Override
        public Found<Event> events(Instant until, int wanted, Predicate<Event> filter) {
            return new Found<>(List.of(), Optional.empty());
        }

        @Override
        public Found<Action> actions(Instant until, int wanted, Predicate<Action> filter) {
            return new Found<>(List.of(), Optional.empty());
        }
    };

    /** @param intervention the subject of the entry, if that is an intervention */
    record Action(AuditEntry entry, Optional<Intervention> intervention) {}

    /**
     * The result of a search, in no order.
     *
     * @param stoppedAt if the search reached its limit: entries before this time may be missing
     */
    record Found<T>(List<T> entries, Optional<Instant> stoppedAt) {}

    /** The decisions and verdicts of a name, the oldest first. What several controllers have stored appears once. */
    List<Event> of(SteeredName name);

    /**
     * Decisions and verdicts of all names: all of the millisecond {@code until}, and at least the newest {@code wanted} before
     * it. A millisecond is never divided.
     */
    Found<Event> events(Instant until, int wanted, Predicate<Event> filter);

    /** The same for the audit. */
    Found<Action> actions(Instant until, int wanted, Predicate<Action> filter);
}

package dev.trimtab.operations.audit;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A part of the audit log.
 *
 * @param subjects all entries on these belong to it, from any time; at least one
 * @param period more entries that belong to it
 */
public record AuditSelection(Set<String> subjects, Optional<Period> period) {
    /** Begins the action of each command for a name. */
    private static final String OF_NAMES = "name.";

    /** Begins the action of each change of the configuration. */
    private static final String OF_CONFIGURATION = "config.";

    /**
     * The commands for some names, and the changes of the configuration, in a time.
     *
     * @param until empty while it lasts
     * @param names empty for all
     */
    public record Period(Instant from, Optional<Instant> until, Set<String> names) {
        public Period {
            names = Set.copyOf(names);
        }

        private boolean contains(AuditEntry entry) {
            boolean named = names.isEmpty() ? entry.action().startsWith(OF_NAMES) : names.contains(entry.subject());
            // The log keeps milliseconds.
            return entry.at().toEpochMilli() >= from.toEpochMilli()
                    && until.filter(entry.at()::isAfter).isEmpty()
                    && (named || entry.action().startsWith(OF_CONFIGURATION));
        }
    }

    public AuditSelection {
        subjects = Set.copyOf(subjects);
    }

    public boolean contains(AuditEntry entry) {
        return subjects.contains(entry.subject())
                || period.filter(time -> time.contains(entry)).isPresent();
    }
}

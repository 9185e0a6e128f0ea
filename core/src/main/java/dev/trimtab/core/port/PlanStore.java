package dev.trimtab.core.port;

import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.records.DriftDecision;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Stores the last accepted plan of each name with the planner's state, so that a restarted controller continues from
 * there.
 */
public interface PlanStore {
    /**
     * Everything that is stored, including names that are no longer configured. The returned map never changes. It is
     * the same object until something else is stored.
     */
    SortedMap<SteeredName, Memory> all();

    /**
     * Stores the changes of one round in one transaction. When this returns, they survive a crash. Stores nothing when
     * a later leader has written. Never replaces a newer plan, or a different plan of the same generation.
     *
     * @param fence of the leader that writes
     * @return names for which a newer plan is stored: nothing was changed for these
     * @throws StoreException when nothing was stored, or when the result is unknown
     */
    SortedSet<SteeredName> putAll(long fence, SortedMap<SteeredName, Memory> memories);

    /**
     * Removes a retired name.
     *
     * @return false when a later leader has written: nothing changed
     * @throws StoreException when it was not removed, or when the result is unknown
     */
    boolean remove(long fence, SteeredName name);

    /** The highest fence that has written, as far as known at this moment; 0 before any. */
    long highestFence();

    /** Whether one state may replace another: its plan is newer, or the same. */
    static boolean replaces(Memory next, Memory stored) {
        int order = next.generation().compareTo(stored.generation());
        return order > 0 || (order == 0 && next.sharesAs(stored));
    }

    /**
     * The stored state of a name.
     *
     * @param changes times at which shares changed within the last hour, for the change budget
     * @param drift how the last change by another writer was handled, while that is relevant
     */
    record Memory(
            Optional<Publication> publication,
            TargetStates targetStates,
            List<Instant> changes,
            SortedMap<ProviderId, DriftDecision> drift) {
        public static final Memory NONE = new Memory(Optional.empty(), TargetStates.NONE, List.of());

        public Memory {
            changes = List.copyOf(changes);
            drift = ImmutableMaps.sorted(drift);
        }

        /** Without drift. */
        public Memory(Optional<Publication> publication, TargetStates targetStates, List<Instant> changes) {
            this(publication, targetStates, changes, new TreeMap<>());
        }

        /** A copy with another plan. */
        public Memory with(Publication next, TargetStates states) {
            return new Memory(Optional.of(next), states, changes, drift);
        }

        /** Generation of the plan; {@link Generation#NONE} without a plan. */
        public Generation generation() {
            return publication.map(Publication::generation).orElse(Generation.NONE);
        }

        /** A copy of the plan with another generation. */
        public Memory renumbered(Generation generation) {
            return new Memory(
                    publication.map(plan ->
                            new Publication(plan.plan(), generation, plan.move(), plan.at(), plan.lastAutomatic())),
                    targetStates,
                    changes,
                    drift);
        }

        private boolean sharesAs(Memory other) {
            return publication
                    .map(p -> p.plan().shares())
                    .equals(other.publication.map(p -> p.plan().shares()));
        }

        /**
         * Corrects times that are later than {@code now}, because the clock was ahead when they were noted: they count
         * as {@code now}. No hold-down, step or hourly limit then lasts longer because of a clock error.
         */
        @SuppressWarnings("ReferenceEquality") // the same object when nothing was corrected
        public Memory upTo(Instant now) {
            TargetStates past = targetStates.upTo(now);
            boolean ahead = false;
            for (Instant at : changes) {
                ahead |= at.isAfter(now);
            }
            for (DriftDecision last : drift.values()) {
                ahead |= last.at().isAfter(now);
            }
            if (past == targetStates && !ahead) {
                return this;
            }
            TreeMap<ProviderId, DriftDecision> pastDrift = new TreeMap<>(drift);
            pastDrift.replaceAll((provider, last) -> last.upTo(now));
            return new Memory(
                    publication,
                    past,
                    changes.stream().map(at -> ClockSkewGuard.happened(at, now)).toList(),
                    pastDrift);
        }
    }
}

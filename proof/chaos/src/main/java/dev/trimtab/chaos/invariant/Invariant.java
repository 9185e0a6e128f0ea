package dev.trimtab.chaos.invariant;

import dev.trimtab.chaos.history.Entry;
import java.util.Comparator;
import java.util.List;

/** A property that every history must have. */
public interface Invariant {
    /** Its name in the output, such as {@code one-writer-per-fence}. */
    String name();

    /** All violations in a history. A lasting problem is reported once. */
    List<Violation> violations(List<Entry> history);

    /** The violations of all these invariants, the earliest first. */
    static List<Violation> check(List<Invariant> invariants, List<Entry> history) {
        return invariants.stream()
                .flatMap(invariant -> invariant.violations(history).stream())
                .sorted(Comparator.comparingLong(Violation::at))
                .toList();
    }

    /**
     * A violation of an invariant.
     *
     * @param at when it was observed
     * @param sentence the observation, with its numbers
     */
    record Violation(String invariant, long at, String sentence) {
        @Override
        public String toString() {
            return invariant + " at " + at + " ms: " + sentence;
        }
    }
}

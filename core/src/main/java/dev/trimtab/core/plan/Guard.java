package dev.trimtab.core.plan;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A condition for giving users to a target. The same result decides the move and is shown as its reason. */
interface Guard {
    /** Why the target gets no users now, as a sentence that names it. Empty when it may get some. */
    Optional<String> whyNot(Target to);

    static Optional<String> when(boolean holds, Supplier<String> reason) {
        return holds ? Optional.of(reason.get()) : Optional.empty();
    }

    /** Both guards. The first hold is the reason. */
    default Guard and(Guard next) {
        return to -> whyNot(to).or(() -> next.whyNot(to));
    }

    /** This guard does not apply to some targets. */
    default Guard unless(Predicate<Target> exempt) {
        return to -> exempt.test(to) ? Optional.empty() : whyNot(to);
    }

    default boolean allows(Target to) {
        return whyNot(to).isEmpty();
    }

    /** What holds these targets, each reason once; empty when nothing does. */
    default Optional<String> reasonsAgainst(Stream<Target> targets) {
        return targets.flatMap(to -> whyNot(to).stream()).distinct().reduce((one, next) -> one + "; " + next);
    }
}

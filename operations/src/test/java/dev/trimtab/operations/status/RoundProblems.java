package dev.trimtab.operations.status;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.status.RoundView;
import java.time.Instant;
import java.util.List;

/** The problems of a round, for tests that have no other use for its impacts. */
public final class RoundProblems {
    private RoundProblems() {}

    public static List<ActiveProblem> of(RoundView round, List<Event> events, Instant now) {
        return ActiveProblems.of(round, new Impacts(round), events, now);
    }

    public static List<BlockedFailover> blocked(RoundView round) {
        return BlockedFailover.of(round, new Impacts(round));
    }
}

package dev.trimtab.chaos;

import dev.trimtab.chaos.environment.Topology;
import dev.trimtab.chaos.history.Entry;
import dev.trimtab.chaos.invariant.BacksOff;
import dev.trimtab.chaos.invariant.FollowsSoon;
import dev.trimtab.chaos.invariant.Invariant;
import dev.trimtab.chaos.invariant.NeverOlder;
import dev.trimtab.chaos.invariant.NoGap;
import dev.trimtab.chaos.invariant.NothingLost;
import dev.trimtab.chaos.invariant.OneWriterPerFence;
import dev.trimtab.chaos.invariant.RepairedSoon;
import dev.trimtab.chaos.invariant.WithinPlans;
import java.util.List;
import java.util.Set;

/** The invariants that each run is checked against, with their limits. */
final class ChaosInvariants {
    /**
     * From a change of an edge's health until the last server answers accordingly. Detection takes about two seconds, and a
     * return also waits for its hold-down and first step. The rest allows for fifteen processes on two busy cores.
     */
    static final long FOLLOW_MILLIS_MAX = 25_000;

    /** Until every controller lists an intervention that another one acknowledged. */
    static final long LIST_MILLIS_MAX = 15_000;

    /** Enough for one round of the control loop, a read and a write at the provider. */
    static final long REPAIR_MILLIS_MAX = 10_000;

    /** Between two answers for a name with several servers: the query interval and one timeout. */
    static final long GAP_MILLIS_MAX = 2_500;

    /** For one plan within ten seconds: the pauses are 1, 2 and 4 s, and two log lines may be read late. */
    static final int FAILED_WRITES_MAX = 6;

    private static final Set<String> WITHOUT_COMPARE_AND_SET = Set.of(Topology.POWERDNS);

    private ChaosInvariants() {}

    static List<Invariant> of(Topology topology) {
        return List.of(
                new OneWriterPerFence(),
                new NeverOlder(WITHOUT_COMPARE_AND_SET),
                repairedSoon(),
                new BacksOff(FAILED_WRITES_MAX, 10_000),
                new NothingLost(),
                withinPlans(topology),
                new FollowsSoon(FOLLOW_MILLIS_MAX),
                new NoGap(Set.of("rolling-restart"), GAP_MILLIS_MAX));
    }

    static RepairedSoon repairedSoon() {
        return new RepairedSoon(WITHOUT_COMPARE_AND_SET, REPAIR_MILLIS_MAX);
    }

    static WithinPlans withinPlans(Topology topology) {
        return new WithinPlans(topology.providers());
    }

    static boolean nothingLost(List<Entry> history) {
        return new NothingLost().violations(history).isEmpty();
    }
}

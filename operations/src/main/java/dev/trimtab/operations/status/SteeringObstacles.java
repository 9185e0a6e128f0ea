package dev.trimtab.operations.status;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.TestWriteHistory;
import dev.trimtab.operations.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds the problems that stop an installation from steering any name. An incident at one name, a controller that is
 * not the leader, and mode {@code observe} are no such problems: operators can still move users.
 */
public final class SteeringObstacles {
    private SteeringObstacles() {}

    /** One sentence for each problem, with what to check; empty when at least one name can be steered. */
    public static List<String> of(RoundView round) {
        List<String> obstacles = new ArrayList<>();
        if (round.lease().isEmpty() && round.leader().leader().isEmpty()) {
            obstacles.add(ActiveProblems.leaderless(round) + ".");
        }
        if (round.names().isEmpty()) {
            obstacles.add(Sentence.NO_NAMES.text() + ".");
        } else if (round.names().values().stream().noneMatch(SteeringObstacles::usable)) {
            obstacles.add(Sentence.NO_TARGET_WORKS.with(
                            "reason",
                            UnprobedTargets.of(round)
                                    .map(unprobed -> ": " + unprobed.why())
                                    .orElse("; `trimtab health NAME` shows what each agent sees"))
                    + ".");
        } else if (round.names().values().stream()
                .noneMatch(name -> usable(name) && writable(name, round.testWrites()))) {
            obstacles.add(Sentence.NO_PROVIDER_WRITES.text() + ".");
        }
        return obstacles;
    }

    private static boolean usable(NameView name) {
        return name.spec().steered()
                && name.verdicts().values().stream()
                        .flatMap(region -> region.values().stream())
                        .map(Verdict::state)
                        .anyMatch(Verdict.State::usable);
    }

    private static boolean writable(NameView name, Map<ProviderId, TestWriteHistory> testWrites) {
        return name.spec().providers().stream()
                .map(testWrites::get)
                .anyMatch(history -> history == null || history.state() != TestWriteHistory.State.LOST);
    }
}

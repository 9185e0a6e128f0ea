package dev.trimtab.agent;

import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report.Control;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ControlChecks;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks whether this agent has a working network, by probing reference hosts. Works in rounds: a failed probe of a
 * reference is repeated once, and the network works when at least half of the references answer. Not thread-safe; does
 * not read the clock.
 *
 * <p>An agent that loses its network sees one CDN fail while the last result of the other is still good. Several such
 * agents would be a quorum for a wrong failover. So a failed probe starts a round at once, and reports repeat the
 * earlier state until it ends. A new process reports no target before its first round. There are no default hosts,
 * because an installation must not depend on hosts that its operators did not choose.
 *
 * <p>If controllers waited for the next report instead, every failover would take a second longer. The targets cannot
 * replace the references, because the agent has probed only some of them at that moment. An agent notices dropped
 * packets after two timeouts.
 */
final class ControlGroup {
    /** Probes per reference in one round: a single lost packet must not count. */
    static final int PROBES_MAX = 2;

    /**
     * How long the result of a round remains valid for failures of other probes. After that a new round starts, so that
     * mass failures cause at most four rounds a second.
     */
    static final Duration VALID_FOR = Duration.ofMillis(250);

    /** How often the references are probed while they are unreachable. */
    static final Duration LOST_EVERY = Duration.ofSeconds(1);

    /** What the caller does after a probe of a reference. */
    enum Step {
        /** Nothing: the round continues, or was over before. */
        NOTHING,
        /** Repeat the same probe. */
        AGAIN,
        /** The round is over; {@link #control} returns its result. */
        OVER
    }

    private List<Check> group = List.of();
    private Control control = Control.UNKNOWN;
    private Instant begun = Instant.MIN;
    private int round;
    private boolean open;
    private int passed;
    private int failed;
    private final Map<CheckId, Integer> probes = new HashMap<>();
    private String why = "";

    /** Takes the references from a new assignment. After a change, and without references, the state is unknown. */
    void assign(List<Check> fresh) {
        if (!fresh.equals(group)) {
            group = fresh;
            control = Control.UNKNOWN;
            begun = Instant.MIN;
            open = false;
        }
    }

    Control control() {
        return control;
    }

    /** Number of the current or, between rounds, of the last round. */
    int round() {
        return round;
    }

    /** Detail of the last failed probe. */
    String why() {
        return why;
    }

    /**
     * Whether a failure elsewhere needs a new control round before it is reported, because the fault may be the
     * agent's own. Not while the control group is known to be unreachable.
     */
    boolean needsRound(Instant now) {
        return !group.isEmpty() && control != Control.LOST && (open || !now.isBefore(begun.plus(VALID_FOR)));
    }

    /** Whether a periodic round is due. */
    boolean due(Instant now) {
        Duration every = control == Control.SEEN ? ControlChecks.INTERVAL : LOST_EVERY;
        return !group.isEmpty() && !open && (begun.equals(Instant.MIN) || !now.isBefore(begun.plus(every)));
    }

    /** Starts a round and returns the references to probe; an empty list while another round is running. */
    List<Check> begin(Instant now) {
        if (open || group.isEmpty()) {
            return List.of();
        }
        round++;
        open = true;
        begun = now;
        passed = 0;
        failed = 0;
        probes.clear();
        return group;
    }

    /** Processes the result of a reference probe. */
    Step probed(int of, ProbeResult result) {
        if (of != round || !open) {
            return Step.NOTHING;
        }
        if (result.outcome() instanceof Outcome.Pass) {
            passed++;
        } else {
            why = result.detail();
            if (probes.merge(result.check(), 1, Integer::sum) < PROBES_MAX) {
                return Step.AGAIN;
            }
            failed++;
        }
        boolean works = passed * 2 >= group.size();
        if (!works && failed * 2 <= group.size()) {
            return Step.NOTHING;
        }
        control = works ? Control.SEEN : Control.LOST;
        open = false;
        return Step.OVER;
    }
}

package dev.trimtab.core.observe;

import dev.trimtab.core.name.VantageId;
import java.util.List;

/**
 * All results of one agent.
 *
 * @param epoch start of the agent process, in milliseconds since 1970; the newer process replaces the older one
 * @param sequence grows with each report of an epoch; older or equal ones are ignored
 * @param assignment digest of the assignment that the checks are from
 * @param resolver what the agent's own resolver answers for the steered names
 */
public record Report(
        VantageId vantage,
        long epoch,
        long sequence,
        String assignment,
        ReportLines observations,
        Control control,
        ResolverView resolver) {
    /**
     * Whether the agent reaches its control group: hosts that have nothing to do with the steered names. Only append
     * to this enum.
     */
    public enum Control {
        /** No control group, or not probed yet. */
        UNKNOWN,
        SEEN,
        /** The agent or its network is at fault: it is muted. */
        LOST
    }

    public Report(
            VantageId vantage,
            long epoch,
            long sequence,
            String assignment,
            List<Observation> observations,
            Control control) {
        this(vantage, epoch, sequence, assignment, ReportLines.of(observations), control, ResolverView.NONE);
    }

    /** Whether this report is newer than another one of the same agent. */
    public boolean newerThan(Report other) {
        return epoch > other.epoch || (epoch == other.epoch && sequence > other.sequence);
    }

    /** The same report, reusing the list of checks of an earlier one to save memory. */
    public Report sharing(Report before) {
        return before.assignment().equals(assignment)
                ? new Report(
                        vantage,
                        epoch,
                        sequence,
                        assignment,
                        observations.sharingChecks(before.observations().checks()),
                        control,
                        resolver.sharingChecks(before.resolver()))
                : this;
    }

    /** The same report with the answers of the agent's resolver. */
    public Report with(ResolverView view) {
        return new Report(vantage, epoch, sequence, assignment, observations, control, view);
    }
}

package dev.trimtab.decisions.run;

import java.util.List;

/**
 * A situation to run.
 *
 * @param configurations texts of {@code trimtab.yaml}; the first one is loaded at the start. Of several
 *     names, the answers of the first one in alphabetical order are recorded
 * @param events in the order of time
 * @param interval seconds between two probes
 * @param end the last second
 * @param seed decides which probes fail when only a part of them does
 * @param scheduled whether {@link ScheduledAgents} probe instead of {@link LockStepAgents}
 * @param timeouts whether their failing probes get no answer instead of an error
 */
public record Request(
        List<String> configurations,
        List<CaseEvent> events,
        int interval,
        long end,
        long seed,
        boolean scheduled,
        boolean timeouts) {}

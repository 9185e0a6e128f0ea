package dev.trimtab.link.message;

import dev.trimtab.core.observe.Report;
import java.util.function.Consumer;

/**
 * Connection between an agent and the controllers. There are two adapters: direct (a Hazelcast client in the network of
 * the controllers) and gateway (mutual TLS, from everywhere else). No call blocks longer than its own time limit.
 */
public interface AgentLink extends AutoCloseable {
    /** Sends a signed report with the full view. Returns whether it arrived. */
    boolean report(Report report);

    /** Calls the listener with the current assignment and with each new one, on a thread of the link. */
    void onAssignment(Consumer<Assignment> listener);

    /** Sends a suspicion to the other agents. */
    void suspect(Suspicion suspicion);

    /** Calls the listener with suspicions of other agents. */
    void onSuspicion(Consumer<Suspicion> listener);

    /**
     * Sends details of one probe for display, if the connection is available now. They are not stored and not used for
     * decisions.
     */
    void show(ProbeEvidence evidence);

    /** Calls the listener when an operator requests a probe with details from this agent. */
    void onProbeRequest(Consumer<ProbeRequest> listener);

    @Override
    void close();
}

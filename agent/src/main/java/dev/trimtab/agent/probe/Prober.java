package dev.trimtab.agent.probe;

import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ProbeEvidence;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs probes. Never blocks. The future always completes with a result, at the latest soon after the check's timeout.
 */
public interface Prober extends AutoCloseable {
    CompletableFuture<ProbeResultWithEvidence> probe(Check check, ProbeResult.Turn turn);

    @Override
    void close();

    /**
     * A probe result and its evidence.
     *
     * @param evidence built on demand, because most results are sent without evidence
     */
    record ProbeResultWithEvidence(ProbeResult result, Supplier<ProbeEvidence> evidence) {}
}

package dev.trimtab.agent;

import dev.trimtab.agent.schedule.SlidingSecond;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.link.message.AgentLink;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.Suspicion;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Tells the other agents which target just failed. The rate is limited to what controllers accept. Failures beyond it
 * arrive with the next report, and the other agents find them with their next regular probe.
 */
final class SuspicionSender implements AutoCloseable {
    private final VantageId vantage;
    private final AgentLink link;
    private final ThreadPoolExecutor thread = Timers.bounded("suspicions", Suspicion.SENT_PER_SECOND);
    // Guarded by this object's lock.
    private final SlidingSecond sent = new SlidingSecond();
    /** Per target: until when the other agents would ignore another suspicion. */
    private final Map<TargetId, Instant> ignoredUntil = new HashMap<>();

    SuspicionSender(VantageId vantage, AgentLink link) {
        this.vantage = vantage;
        this.link = link;
    }

    /** Sends a suspicion about the check's target unless the other agents would ignore it. Returns at once. */
    void send(Check check, Instant now) {
        if (useful(check, now)) {
            thread.execute(() -> link.suspect(new Suspicion(vantage, check.id().target())));
        }
    }

    private synchronized boolean useful(Check check, Instant now) {
        ignoredUntil.values().removeIf(until -> !until.isAfter(now));
        if (ignoredUntil.containsKey(check.id().target())
                || sent.next(Suspicion.SENT_PER_SECOND, now).isAfter(now)) {
            return false;
        }
        ignoredUntil.put(check.id().target(), now.plus(check.detect().suspicionInterval()));
        return true;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}

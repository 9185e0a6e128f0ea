package dev.trimtab.e2e;

import dev.trimtab.agent.link.DirectLink;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import java.net.InetSocketAddress;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** An agent that sends real reports every second, with probe results that a test sets. */
final class ScriptedAgent implements AutoCloseable {
    private static final PhaseDurations TYPICAL = new PhaseDurations(100, 1_000, 2_000, 30_000, 40_000);

    private final VantageId id;
    private final DirectLink link;
    private final long epoch = System.currentTimeMillis();
    private final Set<String> broken = ConcurrentHashMap.newKeySet();
    private final Map<CheckId, CheckTally> tallies = new HashMap<>();
    private final AtomicLong acceptedReports = new AtomicLong();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private volatile Assignment assignment;
    private long sequence;

    ScriptedAgent(
            String name, List<InetSocketAddress> members, String clusterName, KeyPair key, PublicKey controllerKey) {
        id = new VantageId(name);
        link = DirectLink.connect(new DirectLink.Settings(id, members, clusterName, key.getPrivate(), controllerKey));
        link.onAssignment(next -> assignment = next);
        thread.scheduleAtFixedRate(this::report, 0, 1, TimeUnit.SECONDS);
    }

    /** Reports this CDN as failing from now on. All others pass. */
    void seesFailing(String cdn) {
        broken.add(cdn);
    }

    void seesHealthy(String cdn) {
        broken.remove(cdn);
    }

    /** The number of reports that a controller accepted. */
    long acceptedReports() {
        return acceptedReports.get();
    }

    private void report() {
        Assignment now = assignment;
        if (now == null) {
            return;
        }
        List<Observation> lines = new ArrayList<>(now.checks().size());
        for (Check check : now.checks()) {
            boolean fails = broken.contains(check.id().target().cdn().value());
            Outcome outcome = fails ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass();
            CheckTally tally = tallies.getOrDefault(check.id(), CheckTally.EMPTY)
                    .next(new ProbeResult(check.id(), ProbeResult.Turn.INTERVAL, outcome, TYPICAL, ""));
            tallies.put(check.id(), tally);
            lines.add(new Observation(check.id(), tally, Duration.ZERO));
        }
        sequence++;
        if (link.report(new Report(id, epoch, sequence, now.digest(), lines, Report.Control.UNKNOWN))) {
            acceptedReports.incrementAndGet();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        link.close();
    }
}

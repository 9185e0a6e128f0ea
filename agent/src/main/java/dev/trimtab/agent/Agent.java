package dev.trimtab.agent;

import dev.trimtab.agent.CurrentView.Novelty;
import dev.trimtab.agent.probe.Prober;
import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.agent.probe.UserLookup;
import dev.trimtab.agent.schedule.ProbeScheduler;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.link.message.AgentLink;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ProbeEvidence;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.Suspicion;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent of one vantage. Runs the probes that are due, keeps their results, and sends a complete report every second
 * and at once after a change. One lock guards all state; it is never held during network I/O.
 */
public final class Agent implements AutoCloseable {
    /** A first failure is reported together with its confirmation when the confirmation ends within this time. */
    static final Duration CONFIRMED_WITHIN = Duration.ofMillis(100);

    /** Enough for 1 000 targets with an interval of 10 s that all hang for 5 s. */
    static final int RUNNING_PROBES_MAX = 512;

    /** Evidence waiting to be sent. Evidence beyond this limit is dropped. */
    private static final int EVIDENCE_WAITING_MAX = EvidenceGate.BURST;

    /** Warm-up probes at process start, one after another. Their results are discarded. */
    static final int WARMING_LOOKS = 6;

    /**
     * Regular probes start after this time even when the warm-up has not finished, so that every target is probed
     * within its first interval.
     */
    static final Duration WARMING_MAX = Duration.ofMillis(500);

    /** How often the agent checks whether a control group round is due. */
    private static final Duration CONTROL_EVERY = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    private final VantageId vantage;
    private final AgentLink link;
    private final Prober prober;
    private final Instant started;
    private final long startedNanos = System.nanoTime();
    private final ProbeScheduler scheduler = new ProbeScheduler(RUNNING_PROBES_MAX);
    private final CurrentView view;
    private final ControlGroup control = new ControlGroup();
    private final ScheduledThreadPoolExecutor pacing = Timers.one("scheduler");
    private final ThreadPoolExecutor showing = Timers.bounded("evidence", EVIDENCE_WAITING_MAX);
    private final ReportSender reporting;
    private final SuspicionSender suspecting;
    private final EvidenceGate evidence;
    private final ResolverWatch resolver;

    /** Progress of the warm-up probes. */
    private enum Warmth {
        COLD,
        WARMING,
        WARM
    }

    private volatile Warmth warmth = Warmth.COLD;
    private @Nullable Assignment newest;
    private @Nullable ScheduledFuture<?> wake;
    private final Set<CheckId> latenessTold = new HashSet<>();
    /** When the report that is currently held back should be sent. */
    private Instant heldNews = Instant.MAX;

    /**
     * @param lookup queries this agent's own resolver; may block
     * @param started start of this process; identifies its reporting epoch
     */
    public Agent(
            VantageId vantage,
            AgentLink link,
            Prober prober,
            BiFunction<SteeredName, RecordType, UserLookup.Result> lookup,
            Instant started) {
        this.vantage = vantage;
        this.link = link;
        this.prober = prober;
        this.started = started;
        this.resolver = new ResolverWatch(lookup);
        this.view = new CurrentView(vantage, started.toEpochMilli());
        this.evidence = new EvidenceGate(started);
        this.reporting = new ReportSender(link, this::report, this::now);
        this.suspecting = new SuspicionSender(vantage, link);
    }

    /** Subscribes to the link, starts probing and reporting. */
    public void start() {
        link.onAssignment(this::assigned);
        link.onSuspicion(this::suspicionReceived);
        link.onProbeRequest(this::probeRequested);
        pacing.scheduleWithFixedDelay(
                this::control, CONTROL_EVERY.toMillis(), CONTROL_EVERY.toMillis(), TimeUnit.MILLISECONDS);
        reporting.start();
    }

    private void assigned(Assignment assignment) {
        if (!assignment.vantage().equals(vantage)) {
            LOG.warn("ignored an assignment for vantage {}: this agent is vantage {}", assignment.vantage(), vantage);
            return;
        }
        LOG.info(
                "assignment received: {} checks, position {} of {} agents, digest {}",
                assignment.checks().size(),
                assignment.turn(),
                assignment.vantages(),
                assignment.digest());
        synchronized (this) {
            newest = assignment;
            if (warmth == Warmth.WARMING) {
                return;
            }
            if (warmth == Warmth.COLD) {
                warmth = Warmth.WARMING;
            }
        }
        if (warmth == Warmth.WARM) {
            begin();
        } else {
            Timers.after(pacing, WARMING_MAX, this::warmed);
            warm(assignment, 0);
        }
    }

    /**
     * The first probes of a process are slow because it is still loading its TLS classes. Their results say nothing of
     * the target and are discarded. Regular probes begin when the warm-up probes or their time limit end, whichever
     * comes first.
     */
    private void warm(Assignment assignment, int made) {
        // Warm-up probes count against the host's budget, too.
        int most = assignment.checks().stream()
                .mapToInt(check -> Math.min(WARMING_LOOKS, check.detect().budget()))
                .min()
                .orElse(0);
        if (made == most) {
            warmed();
            return;
        }
        Check check = assignment.checks().get(made % assignment.checks().size());
        prober.probe(check, ProbeResult.Turn.INTERVAL).whenComplete((result, bug) -> warm(assignment, made + 1));
    }

    private void warmed() {
        synchronized (this) {
            if (warmth == Warmth.WARM) {
                return;
            }
            warmth = Warmth.WARM;
        }
        begin();
    }

    private void begin() {
        synchronized (this) {
            if (newest != null) {
                control.assign(newest.controlGroup());
                if (newest.controlGroup().isEmpty()) {
                    view.release();
                } else if (control.control() == Report.Control.UNKNOWN) {
                    // Reports count only after the control group has shown that this agent has a working network.
                    view.hold();
                }
                view.assign(newest);
                resolver.assign(newest);
                evidence.assign(newest);
                scheduler.assign(newest, now());
            }
        }
        control();
        pace();
    }

    /** Probes the control group when that is due. */
    private void control() {
        synchronized (this) {
            if (!control.due(now())) {
                return;
            }
        }
        askControl();
    }

    private void askControl() {
        List<Check> references;
        int round;
        synchronized (this) {
            references = control.begin(now());
            round = control.round();
        }
        references.forEach(reference -> probeControl(round, reference));
    }

    private void probeControl(int round, Check reference) {
        prober.probe(reference, ProbeResult.Turn.CONFIRMATION).whenComplete((probed, bug) -> {
            if (bug != null) {
                LOG.error(
                        "the probe of {} ended without a result",
                        reference.request().host(),
                        bug);
            }
            ProbeResult result = bug == null
                    ? probed.result()
                    : new ProbeResult(
                            reference.id(),
                            ProbeResult.Turn.CONFIRMATION,
                            new Outcome.Blind(),
                            PhaseDurations.NONE,
                            "no result");
            if (controlSeen(round, result) == ControlGroup.Step.AGAIN) {
                Timers.after(pacing, Duration.ZERO, () -> probeControl(round, reference));
            }
        });
    }

    private synchronized ControlGroup.Step controlSeen(int round, ProbeResult result) {
        Report.Control before = control.control();
        ControlGroup.Step step = control.probed(round, result);
        if (step == ControlGroup.Step.OVER) {
            Instant now = now();
            boolean changed = control.control() != before;
            if (changed && control.control() == Report.Control.LOST) {
                LOG.warn(
                        "control group unreachable, controllers ignore the reports of this agent until it recovers: {}",
                        control.why());
            } else if (changed) {
                LOG.info("control group reachable");
            }
            view.release();
            Instant wanted = changed ? now : heldNews;
            heldNews = Instant.MAX;
            if (!wanted.equals(Instant.MAX)) {
                reporting.by(wanted, now);
            }
        }
        return step;
    }

    private void suspicionReceived(Suspicion suspicion) {
        if (suspicion.by().equals(vantage)) {
            return;
        }
        synchronized (this) {
            scheduler.suspicionReceived(suspicion.target(), now());
        }
        pace();
    }

    private void probeRequested(ProbeRequest request) {
        synchronized (this) {
            if (newest != null) {
                evidence.probeRequested(request.target(), newest);
            }
            scheduler.suspicionReceived(request.target(), now());
        }
        pace();
    }

    /** Runs the probes that are due and schedules the next call. */
    private void pace() {
        List<ProbeScheduler.Order> orders;
        synchronized (this) {
            Instant now = now();
            orders = scheduler.due(now);
            if (wake != null) {
                wake.cancel(false);
            }
            wake = scheduler
                    .nextDue()
                    .map(at -> Timers.after(pacing, Duration.between(now, at), this::pace))
                    .orElse(null);
        }
        for (ProbeScheduler.Order order : orders) {
            if (order.lateInterval() && order.check().kind().sendsSuspicion()) {
                suspectLate(order.check());
            }
            prober.probe(order.check(), order.turn()).whenComplete((probed, bug) -> {
                if (bug != null) {
                    LOG.error(
                            "the probe {} ended without a result", order.check().id(), bug);
                } else {
                    afterProbe(order, probed);
                }
            });
        }
    }

    private void afterProbe(ProbeScheduler.Order order, ProbeResultWithEvidence probed) {
        ProbeResult result = probed.result();
        Novelty novelty;
        boolean known;
        Optional<ProbeEvidence> shown;
        boolean doubted;
        synchronized (this) {
            Instant now = now();
            doubted = result.outcome() instanceof Outcome.Fail
                    && view.news(order.check(), result)
                    && control.needsRound(now);
            if (doubted) {
                view.hold();
            }
            CurrentView.Effect effect = view.add(order.check(), result, now).orElse(CurrentView.Effect.NONE);
            scheduler.finished(result, effect.failedProbes(), now);
            novelty = effect.novelty();
            if (novelty != Novelty.NOTHING) {
                boolean confirmed = novelty != Novelty.FIRST_FAILURE
                        || order.check().detect().fall() == 1;
                // A first failure waits for its confirmation for a moment, so that one report carries both.
                tellBy(confirmed ? now : now.plus(CONFIRMED_WITHIN), now);
            } else if (order.destination()) {
                tellBy(now, now);
            }
            known = result.turn() == ProbeResult.Turn.INTERVAL && latenessTold.remove(result.check());
            boolean changed = novelty == Novelty.FIRST_FAILURE || novelty == Novelty.CLASS_CHANGED;
            shown = evidence.evidenceToSend(probed, changed, now);
        }
        if (doubted) {
            askControl();
        }
        if (novelty != Novelty.NOTHING) {
            LOG.info("{}: {} {}", result.check(), result.outcome(), result.detail());
        }
        if (novelty == Novelty.FIRST_FAILURE
                && !known
                && result.turn() == ProbeResult.Turn.INTERVAL
                && order.check().kind().sendsSuspicion()) {
            suspecting.send(order.check(), now());
        }
        shown.ifPresent(what -> showing.execute(() -> link.show(what)));
        // On the scheduler thread: a prober that completes immediately must not recurse into this method.
        Timers.after(pacing, Duration.ZERO, this::pace);
    }

    /**
     * A regular probe takes longer than usual. Asks the other agents to probe as well, although nothing has failed
     * yet.
     */
    private void suspectLate(Check check) {
        synchronized (this) {
            latenessTold.add(check.id());
        }
        LOG.debug("{}: slower than usual, started a second probe in parallel", check.id());
        suspecting.send(check, now());
    }

    /** While the control group is being checked, the report waits for its result. */
    private void tellBy(Instant when, Instant now) {
        if (view.held()) {
            heldNews = when.isBefore(heldNews) ? when : heldNews;
        } else {
            reporting.by(when, now);
        }
    }

    private synchronized Report report() {
        return view.report(control.control(), now()).with(resolver.view());
    }

    /**
     * Wall-clock time at process start plus the monotonic time since. Setting the system clock back does not delay
     * probes.
     */
    private Instant now() {
        return started.plusNanos(System.nanoTime() - startedNanos);
    }

    /** Stops probing and reporting. The caller closes the link. */
    @Override
    public void close() {
        pacing.shutdownNow();
        reporting.close();
        suspecting.close();
        showing.shutdownNow();
        resolver.close();
        prober.close();
    }
}

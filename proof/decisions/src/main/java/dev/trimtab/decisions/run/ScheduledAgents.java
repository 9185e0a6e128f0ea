package dev.trimtab.decisions.run;

import dev.trimtab.agent.schedule.ProbeScheduler;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Assignments;
import dev.trimtab.link.message.Check;
import dev.trimtab.sim.world.SimAgent;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Agents in virtual time whose probes the product's {@link ProbeScheduler} starts. So they probe one after another, confirm failures,
 * and probe the other targets when one fails. Probes and suspicions take time.
 */
final class ScheduledAgents {
    private static final int RUNNING_PROBES_MAX = 512;
    private static final Duration SUSPICION_TAKES = Duration.ofMillis(15);

    /** For so long, the report of a first failure waits for its confirmation. */
    private static final Duration CONFIRMED_WITHIN = Duration.ofMillis(100);

    /** Gives the result of a probe that starts now. It ends after the total time in that result. */
    interface Prober {
        ProbeResult probe(VantageId vantage, Check check, ProbeResult.Turn turn);
    }

    private record Task(Instant at, long number, Runnable work) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparing(Task::at).thenComparingLong(Task::number));
    private final Map<VantageId, Agent> agents = new TreeMap<>();
    private final Prober prober;
    private final Consumer<Report> urgent;
    private Set<VantageId> silent = Set.of();
    private Instant now;
    private long tasksAdded;

    /** @param urgent gets the reports that agents send at once; the caller asks for the regular {@link #reports} */
    ScheduledAgents(Instant start, Prober prober, Consumer<Report> urgent) {
        this.now = start;
        this.prober = prober;
        this.urgent = urgent;
    }

    Instant now() {
        return now;
    }

    /** Gives every agent its checks. */
    void assign(Spec spec) {
        Assignments assignments = new Assignments(spec);
        Set<VantageId> all = spec.vantages().keySet();
        for (VantageId id : all) {
            agents.computeIfAbsent(id, Agent::new)
                    .assign(assignments.of(id, all, Assignments.Level.TEAMS).orElseThrow());
        }
    }

    /** From now on, exactly these agents are cut off. They keep probing, but neither send nor receive. */
    void silence(Set<VantageId> vantages) {
        silent = Set.copyOf(vantages);
    }

    List<Report> reports() {
        return agents.values().stream()
                .filter(Agent::connected)
                .map(agent -> agent.results.report(now))
                .toList();
    }

    void after(Duration time, Runnable work) {
        tasks.add(new Task(now.plus(time), tasksAdded++, work));
    }

    void runUntil(Instant end) {
        while (!tasks.isEmpty() && !tasks.element().at().isAfter(end)) {
            Task next = tasks.remove();
            now = next.at();
            next.work().run();
        }
        now = end;
    }

    private final class Agent {
        private final VantageId id;
        private final SimAgent results;
        private final ProbeScheduler scheduler = new ProbeScheduler(RUNNING_PROBES_MAX);
        private Set<Check> checks = Set.of();
        private Instant wakesAt = Instant.MIN;
        private boolean hasNews;

        Agent(VantageId id) {
            this.id = id;
            this.results = new SimAgent(id, 1);
            results.control(Report.Control.SEEN);
        }

        private boolean connected() {
            return !silent.contains(id);
        }

        private void assign(Assignment assignment) {
            checks = Set.copyOf(assignment.checks());
            results.checks().retainAll(assignment.ids());
            scheduler.assign(assignment, now);
            startDueProbes();
        }

        private void startDueProbes() {
            scheduler.due(now).forEach(this::start);
            scheduler.nextDue().filter(due -> !due.equals(wakesAt)).ifPresent(due -> {
                wakesAt = due;
                after(Duration.between(now, due), this::startDueProbes);
            });
        }

        private void start(ProbeScheduler.Order order) {
            if (order.lateInterval()) {
                suspect(order.check());
            }
            ProbeResult result = prober.probe(id, order.check(), order.turn());
            after(Duration.of(result.phases().totalMicros(), ChronoUnit.MICROS), () -> {
                if (checks.contains(order.check())) {
                    count(order, result);
                }
                scheduler.finished(result, results.tally(result.check()).failedProbes(), now);
                startDueProbes();
            });
        }

        private void count(ProbeScheduler.Order order, ProbeResult result) {
            Outcome before = results.tally(result.check()).last();
            CheckTally tally = results.add(result);
            results.ended(now);
            int failed = result.outcome() instanceof Outcome.Fail ? tally.failedProbes() : 0;
            if (failed == 1 && result.turn() == ProbeResult.Turn.INTERVAL) {
                suspect(order.check());
            }
            if (failed == 1) {
                reportWithin(CONFIRMED_WITHIN);
            } else if (failed == order.check().detect().fall()
                    || !before.equals(result.outcome())
                    || order.destination()) {
                reportWithin(Duration.ZERO);
            }
        }

        private void reportWithin(Duration time) {
            hasNews = true;
            after(time, () -> {
                if (hasNews && connected()) {
                    urgent.accept(results.report(now));
                }
                hasNews = false;
            });
        }

        private void suspect(Check check) {
            after(SUSPICION_TAKES, () -> {
                for (Agent other : agents.values()) {
                    if (other != this && connected() && other.connected()) {
                        other.scheduler.suspicionReceived(check.id().target(), now);
                        other.startDueProbes();
                    }
                }
            });
        }
    }
}

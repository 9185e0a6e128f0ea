package dev.trimtab.controller;

import dev.trimtab.agent.schedule.ProbeScheduler;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.SpecReader;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Assignments;
import dev.trimtab.link.message.Check;
import dev.trimtab.sim.world.SimAgent;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimProvider;
import dev.trimtab.sim.world.SimWorld;
import dev.trimtab.sim.world.SimZone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The real control loop with simulated vantages in virtual time. The real {@link ProbeScheduler} schedules the probes.
 * Probes, reports and suspicions take a realistic time.
 */
final class VirtualInstallation {
    static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final Instant START = Instant.parse("2026-11-24T10:00:00Z");
    private static final Duration ROUND = Duration.ofMillis(250);

    /** The simulated targets. */
    interface World {
        /** The response time; a value of at least the timeout means no response. */
        default Duration responseTime(String vantage, String cdn, Instant at) {
            return Duration.ofMillis(30);
        }

        boolean fails(String vantage, String cdn, Instant at);
    }

    /** The shares that the zone serves from a moment on. */
    record Served(Instant at, Shares shares) {}

    private record Task(Instant at, long number, Runnable work) {}

    final Spec spec;
    final List<Served> served = new ArrayList<>();
    World world = (vantage, cdn, at) -> false;
    Instant now = START;
    /** Whether some reports are delayed for seconds and delay the following ones too. */
    boolean reportsHeldUp;

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparing(Task::at).thenComparingLong(Task::number));
    private final Map<VantageId, Vantage> vantages = new TreeMap<>();
    private final SimZone zone;
    final SimWorld simulated;
    final SimController controller;
    final List<Event> events = new ArrayList<>();
    private final SplittableRandom random;
    private RoundView view;
    private long number;

    VirtualInstallation(String yaml, SplittableRandom random) {
        this.random = random;
        this.spec = switch (SpecReader.read(yaml)) {
            case ConfigResult.Good good -> good.spec();
            case ConfigResult.Bad bad -> throw new IllegalArgumentException(bad.toString());
        };
        simulated = new SimWorld(List.of(new ProviderId("here")), id -> SimProvider.GLOBAL, START);
        zone = simulated.zones().getFirst();
        controller = simulated.controller("one", spec, events::add);
        view = controller.lead(now);
        Assignments assignments = new Assignments(spec);
        Set<VantageId> all = spec.vantages().keySet();
        all.forEach(id -> vantages.put(
                id,
                new Vantage(id, assignments.of(id, all, Assignments.Level.TEAMS).orElseThrow())));
        rounds();
    }

    private void rounds() {
        round();
        after(ROUND, this::rounds);
    }

    private void round() {
        view = controller.lead(now);
        zone.served(WWW)
                .map(set -> set.shares(RegionId.DEFAULT))
                .filter(shares -> served.isEmpty() || !served.getLast().shares().equals(shares))
                .ifPresent(shares -> served.add(new Served(now, shares)));
    }

    RoundView view() {
        return view;
    }

    NameView name() {
        NameView name = view.names().get(WWW);
        if (name == null) {
            throw new IllegalStateException("no round has seen " + WWW);
        }
        return name;
    }

    void lose(String vantage) {
        vantages.remove(new VantageId(vantage));
    }

    private void after(Duration time, Runnable work) {
        tasks.add(new Task(now.plus(time), number++, work));
    }

    void run(Duration time) {
        Instant end = now.plus(time);
        while (!tasks.isEmpty() && !tasks.peek().at().isAfter(end)) {
            Task next = tasks.remove();
            now = next.at();
            next.work().run();
        }
        now = end;
    }

    private final class Vantage {
        private final VantageId id;
        private final SimAgent agent;
        private final ProbeScheduler scheduler = new ProbeScheduler(512);
        private Instant arrives = START;
        /** Only the latest scheduled wake-up is valid. */
        private long alarm;

        Vantage(VantageId id, Assignment assignment) {
            this.id = id;
            this.agent = new SimAgent(id, 1);
            scheduler.assign(assignment, now);
            pace();
            reports();
        }

        private boolean lost() {
            return vantages.get(id) != this && now.isAfter(START);
        }

        private void pace() {
            scheduler.due(now).forEach(this::probe);
            long mine = ++alarm;
            scheduler
                    .nextDue()
                    .ifPresent(at -> after(Duration.between(now, at), () -> {
                        if (mine == alarm && !lost()) {
                            pace();
                        }
                    }));
        }

        private void probe(ProbeScheduler.Order order) {
            Check check = order.check();
            if (order.lateInterval()) {
                suspects(check);
            }
            String cdn = check.id().target().cdn().value();
            Duration responseTime = world.responseTime(id.value(), cdn, now);
            Duration timeout = check.detect().timeout();
            boolean hangs = responseTime.compareTo(timeout) >= 0;
            Duration spent = hangs ? timeout : responseTime;
            boolean fails = world.fails(id.value(), cdn, now.plus(responseTime.dividedBy(2)));
            Outcome outcome = hangs
                    ? new Outcome.Fail(FailureClass.TIMEOUT)
                    : fails ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass();
            PhaseDurations phases = new PhaseDurations(0, 0, 0, 0, (int) spent.toMillis() * 1_000);
            after(spent, () -> afterProbe(order, new ProbeResult(check.id(), order.turn(), outcome, phases, "")));
        }

        private void afterProbe(ProbeScheduler.Order order, ProbeResult result) {
            if (lost()) {
                return;
            }
            CheckTally before = agent.tally(result.check());
            CheckTally tally = agent.add(result);
            agent.ended(now);
            scheduler.finished(result, tally.failedProbes(), now);
            boolean first = tally.failedProbes() == 1;
            if (first && result.turn() == ProbeResult.Turn.INTERVAL) {
                suspects(order.check());
            }
            if (first) {
                after(Duration.ofMillis(100), this::report);
            } else if (tally.failedProbes() == order.check().detect().fall()
                    || !before.last().equals(result.outcome())
                    || order.destination()) {
                report();
            }
            pace();
        }

        private void suspects(Check check) {
            after(
                    Duration.ofMillis(10 + random.nextInt(10)),
                    () -> vantages.values().stream()
                            .filter(other -> other != this)
                            .forEach(other -> other.suspicionReceived(check)));
        }

        private void suspicionReceived(Check check) {
            scheduler.suspicionReceived(check.id().target(), now);
            pace();
        }

        private void reports() {
            report();
            after(Duration.ofSeconds(1), () -> {
                if (!lost()) {
                    reports();
                }
            });
        }

        private void report() {
            Report report = agent.report(now);
            boolean heldUp = reportsHeldUp && random.nextInt(20) == 0;
            Instant earliest = now.plusMillis(heldUp ? random.nextInt(3_000) : 5);
            arrives = earliest.isAfter(arrives) ? earliest : arrives;
            after(Duration.between(now, arrives), () -> {
                controller.feed().receive(report, now);
                round();
            });
        }
    }
}

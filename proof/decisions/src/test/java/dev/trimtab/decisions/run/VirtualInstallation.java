package dev.trimtab.decisions.run;

import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.SpecReader;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.link.message.Check;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimProvider;
import dev.trimtab.sim.world.SimWorld;
import dev.trimtab.sim.world.SimZone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The real control loop with {@link ScheduledAgents}, for tests that need their own configuration or times below a second. */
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

    final Spec spec;
    final List<Served> served = new ArrayList<>();
    World world = (vantage, cdn, at) -> false;

    /** Whether some reports are delayed for seconds and delay the following ones too. */
    boolean reportsHeldUp;

    private final ScheduledAgents agents = new ScheduledAgents(START, this::probe, this::send);
    private final Map<VantageId, Instant> lastArrival = new TreeMap<>();
    private final Set<VantageId> lost = new HashSet<>();
    private final SimZone zone;
    final SimWorld simulated;
    final SimController controller;
    final List<Event> events = new ArrayList<>();
    private final SplittableRandom random;
    private RoundView view;

    VirtualInstallation(String yaml, SplittableRandom random) {
        this.random = random;
        this.spec = switch (SpecReader.read(yaml)) {
            case ConfigResult.Good good -> good.spec();
            case ConfigResult.Bad bad -> throw new IllegalArgumentException(bad.toString());
        };
        simulated = new SimWorld(List.of(new ProviderId("here")), id -> SimProvider.GLOBAL, START);
        zone = simulated.zones().getFirst();
        controller = simulated.controller("one", spec, events::add);
        view = controller.lead(now());
        agents.assign(spec);
        every(Duration.ofSeconds(1), () -> agents.reports().forEach(this::send));
        every(ROUND, this::round);
    }

    Instant now() {
        return agents.now();
    }

    private void every(Duration time, Runnable work) {
        work.run();
        agents.after(time, () -> every(time, work));
    }

    private void round() {
        view = controller.lead(now());
        zone.served(WWW)
                .map(set -> set.shares(RegionId.DEFAULT))
                .filter(shares -> served.isEmpty() || !served.getLast().shares().equals(shares))
                .ifPresent(shares -> served.add(new Served(now(), shares)));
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
        lost.add(new VantageId(vantage));
        agents.silence(lost);
    }

    void run(Duration time) {
        agents.runUntil(now().plus(time));
    }

    private ProbeResult probe(VantageId vantage, Check check, ProbeResult.Turn turn) {
        String cdn = check.id().target().cdn().value();
        Duration responseTime = world.responseTime(vantage.value(), cdn, now());
        boolean hangs = responseTime.compareTo(check.detect().timeout()) >= 0;
        boolean fails = hangs || world.fails(vantage.value(), cdn, now().plus(responseTime.dividedBy(2)));
        ProbeResult result = new ProbeResult(
                check.id(),
                turn,
                fails ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass(),
                new PhaseDurations(0, 0, 0, 0, hangs ? 0 : (int) responseTime.toMillis() * 1_000),
                "");
        return hangs ? Faults.timedOut(result, check.detect().timeout()) : result;
    }

    private void send(Report report) {
        boolean heldUp = reportsHeldUp && random.nextInt(20) == 0;
        Instant earliest = now().plusMillis(heldUp ? random.nextInt(3_000) : 5);
        Instant arrives =
                lastArrival.merge(report.vantage(), earliest, (last, next) -> next.isAfter(last) ? next : last);
        agents.after(Duration.between(now(), arrives), () -> {
            controller.feed().receive(report, now());
            round();
        });
    }
}

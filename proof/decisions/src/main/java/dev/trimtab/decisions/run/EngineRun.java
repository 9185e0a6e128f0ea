package dev.trimtab.decisions.run;

import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.SpecReader;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.port.BypassGate;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.link.message.Check;
import dev.trimtab.operations.whatif.DryRun;
import dev.trimtab.provider.ProviderTypes;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimProvider.CallResult;
import dev.trimtab.sim.world.SimWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs one controller through a {@link Request} in virtual time. Only this package knows
 * the types of {@code core}: when the engine changes, nothing else has to follow.
 */
public final class EngineRun {
    /** Second 0 of every case: a Tuesday, 10:00 UTC. */
    private static final Instant START = Instant.parse("2026-11-24T10:00:00Z");

    /** Seconds without events before second 0, because faults usually hit an installation that has run for a while. */
    private static final int SETTLING = 600;

    /** Reports that arrive within this time share a round. */
    private static final Duration ROUND_TAKES = Duration.ofMillis(20);

    private final Request request;
    private final List<Spec> configurations = new ArrayList<>();
    private final SteeredName name;
    private final SimWorld world;
    private final Set<String> openGates = new HashSet<>();
    private final Map<String, Reading> errors = new HashMap<>();
    private final Faults faults;
    private final Set<VantageId> silent = new HashSet<>();
    private final Deque<CaseEvent> coming;

    /** Without an assignment, it is only the clock. */
    private final ScheduledAgents scheduled =
            new ScheduledAgents(START.minusSeconds(SETTLING), this::probe, this::urgent);

    private boolean roundDue;
    private long newsAt = -SETTLING;
    private SimController controller;
    private boolean gatesRefuse;
    private double demandTimes = 1;
    private boolean skips = true;
    private int renewals;
    private Spec spec;
    private long second = -SETTLING;

    private final Trace trace = new Trace(
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    private final Map<String, String> recorded = new HashMap<>();

    /** @throws IllegalArgumentException when a configuration is invalid or does not steer its name */
    public EngineRun(Request request) {
        this.request = request;
        request.configurations().forEach(yaml -> configurations.add(read(yaml)));
        this.spec = configurations.getFirst();
        this.name = spec.names().firstKey();
        this.faults = new Faults(request, openGates);
        this.coming = new ArrayDeque<>(request.events());
        Map<ProviderId, ProviderSpec> providers = spec.providers();
        this.world = new SimWorld(
                providers.keySet(),
                id -> ProviderTypes.capabilities(Objects.requireNonNull(providers.get(id)))
                        .orElseThrow(),
                now());
        world.gate(gate());
        this.controller = world.controller("controller", spec, this::recordAlarm);
    }

    private static Spec read(String yaml) {
        return switch (SpecReader.read(yaml)) {
            case ConfigResult.Good good -> {
                NameSpec name = good.spec().names().firstEntry().getValue();
                if (!name.steered()) {
                    throw new IllegalArgumentException(name.notSteeredBecause() + "\n" + yaml);
                }
                yield good.spec();
            }
            case ConfigResult.Bad bad -> throw new IllegalArgumentException(bad.problems() + "\n" + yaml);
        };
    }

    private Instant now() {
        return scheduled.now();
    }

    private BypassGate gate() {
        return (origin, bypass, wish, token, timeout) -> {
            if (gatesRefuse) {
                return new OriginGate.Answer.Rejected("the firewall accepts no changes");
            }
            boolean open = wish == OriginGate.Request.OPEN;
            if (open ? openGates.add(origin.value()) : openGates.remove(origin.value())) {
                trace.gates().add(new Trace.Gate(second, origin.value(), open));
            }
            return new OriginGate.Answer.Accepted();
        };
    }

    public Trace run() {
        if (request.scheduled()) {
            runScheduled();
        } else {
            runInLockStep();
        }
        return trace;
    }

    /** The same, but the controller plans the name anew in every round. */
    public Trace runWithoutSkipping() {
        skips = false;
        return run();
    }

    /** A round follows each urgent report. Regular reports come every second after news, and otherwise every five, to save time. */
    private void runScheduled() {
        scheduled.assign(spec);
        while (second < request.end()) {
            Spec before = spec;
            if (applyDueEvents()) {
                if (!spec.equals(before)) {
                    scheduled.assign(spec);
                }
                scheduled.silence(silent);
                newsAt = second;
            }
            if (second - newsAt <= 2 || second % 5 == 0) {
                round(scheduled.reports());
            }
            nextSecond();
        }
    }

    private ProbeResult probe(VantageId vantage, Check check, ProbeResult.Turn turn) {
        ProbeResult result = faults.result(
                spec, check.id(), Objects.requireNonNull(spec.vantages().get(vantage)), turn, now().toEpochMilli());
        return request.timeouts() ? Faults.timedOut(result, check.detect().timeout()) : result;
    }

    private void urgent(Report report) {
        controller.feed().receive(report, now());
        newsAt = second;
        if (!roundDue) {
            roundDue = true;
            scheduled.after(ROUND_TAKES, () -> {
                roundDue = false;
                round(List.of());
            });
        }
    }

    /**
     * Agents probe once per interval. After a failure, all of them probe again a second later, as real agents do after a
     * suspicion. Rounds follow each probe and each event, and at least every five seconds, so that the lease lasts.
     */
    private void runInLockStep() {
        LockStepAgents agents = new LockStepAgents(faults);
        boolean suspicion = false;
        while (second < request.end()) {
            boolean news = applyDueEvents();
            long phase = Math.floorMod(second, (long) request.interval());
            if (phase == 0) {
                suspicion = agents.probe(spec, ProbeResult.Turn.INTERVAL, second);
            } else if (phase == 1 && suspicion) {
                agents.probe(spec, ProbeResult.Turn.SUSPICION, second);
            }
            if (news || phase <= 2 || phase % 5 == 0) {
                round(agents.reports(second, silent));
            }
            nextSecond();
        }
    }

    private void nextSecond() {
        scheduled.runUntil(START.plusSeconds(second + 1));
        second++;
    }

    private void round(List<Report> reports) {
        if (!skips) {
            renewFreezeOfDrills();
        }
        reports.forEach(report -> controller.feed().receive(report, now()));
        RoundView round = controller.compete(now());
        if (!skips && round.processed().isEmpty()) {
            throw new IllegalStateException("the controller skipped the name at " + now());
        }
        record(round);
    }

    /** New input for the name that decides nothing. */
    private void renewFreezeOfDrills() {
        renewals++;
        Intervention freeze = new Intervention.Freeze(
                "renewed", Optional.of(name), Intervention.Freeze.Scope.DRILLS, claim(request.end() + renewals));
        world.store().interventions().put(freeze);
        world.store().interventions().change(freeze.id(), earlier -> Optional.of(freeze));
    }

    /** Returns whether there were any. */
    private boolean applyDueEvents() {
        int before = coming.size();
        while (!coming.isEmpty() && coming.element().t() <= second) {
            happen(coming.remove());
        }
        return coming.size() < before;
    }

    private void happen(CaseEvent event) {
        switch (event) {
            case CaseEvent.Fail fault -> faults.fail(fault, spec);
            case CaseEvent.Slow fault -> faults.slow(fault, spec);
            case CaseEvent.Blind fault -> faults.blind(fault);
            case CaseEvent.Silence silence ->
                silence.vantages().stream().map(VantageId::new).forEach(silence.on() ? silent::add : silent::remove);
            case CaseEvent.Demand demand -> {
                demandTimes = demand.times();
                sendSignals();
            }
            case CaseEvent.Signal signal -> {
                errors.put(
                        signal.target(),
                        signal.errors() == null
                                ? new Reading.Unknown("no answer")
                                : new Reading.Known(signal.errors()));
                sendSignals();
            }
            case CaseEvent.Provider provider ->
                world.zones().stream()
                        .filter(zone -> zone.id().value().equals(provider.target()))
                        .forEach(zone -> zone.callResult(provider.fails() ? CallResult.ERROR : CallResult.FINE));
            case CaseEvent.Gate gate -> gatesRefuse = gate.refuses();
            case CaseEvent.Configure change -> {
                spec = configurations.get(change.number());
                controller.loop().reload(spec);
            }
            case CaseEvent.Drain drain -> {
                TreeSet<RegionId> regions = new TreeSet<>();
                drain.regions().forEach(region -> regions.add(new RegionId(region)));
                CdnId cdn = new CdnId(drain.target());
                begin(new Intervention.Drain(drain.id(), cdn, new TreeSet<>(), regions, claim(drain.until())));
            }
            case CaseEvent.Pin pin -> {
                TreeMap<CdnId, Integer> shares = new TreeMap<>();
                pin.shares().forEach((cdn, bp) -> shares.put(new CdnId(cdn), bp));
                Optional<RegionId> region = pin.where().map(RegionId::new);
                begin(new Intervention.Pin(pin.id(), name, region, new Shares(shares), claim(pin.until())));
            }
            case CaseEvent.Freeze freeze -> {
                Intervention.Freeze.Scope scope =
                        Intervention.Freeze.Scope.valueOf(freeze.scope().toUpperCase(Locale.ROOT));
                begin(new Intervention.Freeze(freeze.id(), Optional.of(name), scope, claim(freeze.until())));
            }
            case CaseEvent.End end -> world.store().end(end.id(), now());
            case CaseEvent.Approve approve ->
                seen().map(NameView::decision)
                        .filter(decision -> decision.disposition() == Decision.Disposition.AWAIT_APPROVAL)
                        .flatMap(Decision::wanted)
                        .ifPresent(plan -> controller.loop().approve(name, plan.digest()));
            case CaseEvent.Restart restart -> {
                if (restart.withoutStore()) {
                    world.store().lose();
                }
                world.election().expire();
                controller = world.controller(controller.id(), spec, this::recordAlarm);
                record(controller.compete(now()));
            }
        }
    }

    private void sendSignals() {
        LoadSignals read = LoadSignals.from(
                spec.cdns().values(), signal -> errors.getOrDefault(signal.name(), new Reading.Known(0)));
        LoadSignals signals =
                new LoadSignals(demandTimes, read.hitRatio(), read.originRps(), read.totalRps(), read.readings());
        world.signals(() -> signals);
    }

    private Optional<NameView> seen() {
        return controller.loop().view().map(round -> round.names().get(name));
    }

    private Intervention.Claim claim(long until) {
        return new Intervention.Claim("operator", "this case", now(), START.plusSeconds(until), new TreeSet<>());
    }

    /** Begins an intervention if the API would accept it. */
    private void begin(Intervention intervention) {
        Optional<String> objection = objection(intervention);
        if (objection.isEmpty()) {
            world.store().interventions().put(intervention);
        }
        objection.ifPresent(reason -> trace.refused().add(new Trace.Refusal(second, intervention.id(), reason)));
    }

    private Optional<String> objection(Intervention intervention) {
        List<Intervention> all = new ArrayList<>(world.store().interventions().forSteering());
        all.add(intervention);
        return Optional.ofNullable(
                        DryRun.decideCommand(intervention, controller.loop().view(), all, now())
                                .get(name))
                .filter(decision -> intervention.changesShares())
                .flatMap(Decision::refusal)
                .map(Object::toString);
    }

    private void record(RoundView round) {
        world.zones()
                .forEach(zone -> zone.served(name)
                        .ifPresent(set -> spec.names()
                                .firstEntry()
                                .getValue()
                                .regions()
                                .forEach(region -> {
                                    TreeMap<String, Integer> bp = new TreeMap<>();
                                    set.shares(region).bp().forEach((cdn, share) -> bp.put(cdn.value(), share));
                                    if (changed("shares " + zone.id() + " " + region, bp.toString())) {
                                        trace.shares()
                                                .add(new Trace.Answer(
                                                        second, zone.id().value(), region.value(), bp));
                                    }
                                })));
        Optional.ofNullable(round.names().get(name)).ifPresent(this::record);
    }

    private void record(NameView view) {
        view.verdicts()
                .forEach((region, byCdn) -> byCdn.forEach((cdn, verdict) -> {
                    String state = verdict.state().name();
                    if (changed("verdict " + region + " " + cdn, state)) {
                        trace.verdicts().add(new Trace.Verdict(second, region.value(), cdn.value(), state));
                    }
                }));
        Decision decision = view.decision();
        String held = decision.heldBy()
                .map(hold -> ", held by " + hold.rule() + " (" + hold.reason() + ")")
                .orElse("");
        String text = decision.disposition() + " " + decision.move() + held + ": " + decision.because();
        // The same reason with other numbers is a repetition.
        if (changed("why", text.replaceAll("[0-9.]+", "#"))) {
            trace.why().add(new Trace.Reason(second, text));
        }
    }

    private void recordAlarm(Event event) {
        if (event.type().severity().compareTo(Event.Severity.WARNING) >= 0
                || event.type() == Event.Type.FAILOVER_UNBLOCKED) {
            String blocker = event.facts().getOrDefault("blocker", "");
            trace.alarms().add(new Trace.Alarm(second, event.type().word(), blocker, event.sentence()));
        }
    }

    private boolean changed(String what, String present) {
        return !present.equals(recorded.put(what, present));
    }
}

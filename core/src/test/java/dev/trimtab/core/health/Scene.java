package dev.trimtab.core.health;

import dev.trimtab.builder.SpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.Spec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Test installation with two edges, an origin, agents in chosen networks and probes of chosen kinds. The test
 * controls the clock and the result of every probe. One tick is one interval: every agent runs each check once, and
 * once more after a failure.
 */
public final class Scene {
    public static final CdnId A = new CdnId("edge-a");
    public static final CdnId B = new CdnId("edge-b");
    public static final CdnId ORIGIN = new CdnId("origin");
    public static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    public static final RegionId EU = new RegionId("eu");
    public static final int USUAL_MILLIS = 100;
    private static final HostName HOST = new HostName("www.example.com");

    /** How a probe fails or slows down. */
    public record Fault(double ratio, FailureClass how, double slower) {
        public static final Fault NONE = new Fault(0, FailureClass.STATUS, 1);

        public static Fault of(double ratio, FailureClass how) {
            return new Fault(ratio, how, 1);
        }

        public static Fault slow(double factor) {
            return new Fault(0, FailureClass.STATUS, factor);
        }
    }

    /** The fault that an agent currently sees at a CDN for a kind of probe. */
    public interface Faults {
        Fault at(int vantage, CdnId cdn, ProbeKind kind);
    }

    final Spec spec;
    final NameSpec name;
    final Map<Integer, Report.Control> controls = new HashMap<>();
    final Set<Integer> silent = new HashSet<>();
    public Faults faults = (vantage, cdn, kind) -> Fault.NONE;
    List<CdnId> withUsers = List.of(A, B);
    public HealthSnapshot snapshot = HealthSnapshot.NONE;
    public NameHealth health = NameHealth.NONE;
    Instant now = Instant.parse("2026-11-24T10:00:00Z");
    List<AddressFamily> families = List.of(AddressFamily.V4);
    /** The family of the present probe, for {@link #faults}. */
    AddressFamily family = AddressFamily.V4;

    private final SplittableRandom random;
    private final TreeMap<VantageId, TreeMap<CheckId, CheckTally>> tallies = new TreeMap<>();
    final TreeMap<VantageId, ReceivedReport> reports = new TreeMap<>();
    private long sequence;
    long epoch = 1;

    /** @param networks the network of each agent */
    public Scene(SplittableRandom random, Duration interval, List<Integer> networks, ProbeKind... kinds) {
        this.random = random;
        SpecBuilder installation = Specs.empty();
        for (ProbeKind kind : kinds) {
            installation.probe(new ProbeId(kind.word()), kind);
        }
        for (int i = 0; i < networks.size(); i++) {
            installation.vantage(vantage(i), EU, 64_500 + networks.get(i));
        }
        this.spec = installation
                .cdn(Specs.origin(ORIGIN).maxShareBp(2_000))
                .name(Specs.name(WWW)
                        .ttl(Duration.ofSeconds(60))
                        .probes(Stream.of(kinds)
                                .map(kind -> new ProbeId(kind.word()))
                                .sorted()
                                .toList())
                        .regions(List.of(EU))
                        .target(A, 50)
                        .target(B, 50)
                        .target(ORIGIN, 0)
                        .detect(new DetectSpec(interval, Duration.ofSeconds(4), 2, 6, Duration.ofMinutes(5)))
                        .limits(new LimitsSpec(1_000, 120, 40)))
                .build();
        this.name = spec.names().get(WWW);
    }

    public static List<Integer> networks(int count) {
        List<Integer> networks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            networks.add(i);
        }
        return networks;
    }

    public static VantageId vantage(int number) {
        return new VantageId("v" + (char) ('a' + number));
    }

    public Scene run(Duration time) {
        for (Instant end = now.plus(time); now.isBefore(end); ) {
            tick();
        }
        return this;
    }

    /** Runs one interval and evaluates the reports. */
    public void tick() {
        probeAll();
        evaluate();
        now = now.plus(name.detect().interval());
    }

    /** Agents keep probing while no controller evaluates their reports. */
    void probeWithoutEvaluation(Duration time) {
        for (Instant end = now.plus(time);
                now.isBefore(end);
                now = now.plus(name.detect().interval())) {
            probeAll();
        }
    }

    private void probeAll() {
        sequence++;
        for (int i = 0; i < spec.vantages().size(); i++) {
            if (!silent.contains(i)) {
                probe(i);
            }
        }
    }

    /** Evaluates without new reports. */
    void evaluate() {
        snapshot = snapshot.next(spec, reports, now);
        health = health.next(spec, name, List.of(EU), snapshot, (region, cdn) -> withUsers.contains(cdn), now);
    }

    private void probe(int number) {
        TreeMap<CheckId, CheckTally> own = tallies.computeIfAbsent(vantage(number), id -> new TreeMap<>());
        List<Observation> lines = new ArrayList<>();
        for (CdnId cdn : List.of(A, B, ORIGIN)) {
            for (ProbeSpec probe : spec.probes().values()) {
                if (probe.kind().runsOn(spec.cdn(cdn).kind())
                        && !(cdn.equals(ORIGIN) && probe.kind() == ProbeKind.CACHED_OBJECT)) {
                    families.forEach(each -> lines.add(probe(number, own, cdn, probe, each)));
                }
            }
        }
        deliver(
                number,
                new Report(
                        vantage(number),
                        epoch,
                        sequence,
                        "digest",
                        lines,
                        controls.getOrDefault(number, Report.Control.UNKNOWN)));
    }

    private Observation probe(
            int number, Map<CheckId, CheckTally> own, CdnId cdn, ProbeSpec probe, AddressFamily over) {
        family = over;
        CheckId check = new CheckId(new TargetId(WWW, cdn), HOST, probe.id(), over);
        Fault fault = faults.at(number, cdn, probe.kind());
        CheckTally tally =
                own.getOrDefault(check, CheckTally.EMPTY).next(result(check, fault, ProbeResult.Turn.INTERVAL));
        if (tally.last() instanceof Outcome.Fail) {
            tally = tally.next(result(check, fault, ProbeResult.Turn.CONFIRMATION));
        }
        own.put(check, tally);
        return new Observation(check, tally, Duration.ZERO);
    }

    void deliver(int number, Report report) {
        reports.put(vantage(number), new ReceivedReport(report, now));
    }

    Report report(int number) {
        return Optional.ofNullable(reports.get(vantage(number))).orElseThrow().report();
    }

    private ProbeResult result(CheckId check, Fault fault, ProbeResult.Turn turn) {
        boolean fails = random.nextDouble() < fault.ratio();
        Outcome outcome = fails ? new Outcome.Fail(fault.how()) : new Outcome.Pass();
        int micros = (int) (1000 * USUAL_MILLIS * fault.slower() * (0.9 + 0.2 * random.nextDouble()));
        return new ProbeResult(check, turn, outcome, new PhaseDurations(0, 0, 0, 0, micros), fails ? "500" : "200");
    }

    Verdict of(CdnId cdn) {
        return Optional.ofNullable(health.verdicts().get(EU))
                .map(verdicts -> verdicts.get(cdn))
                .orElseThrow();
    }

    Verdict.State state(CdnId cdn) {
        return of(cdn).state();
    }

    List<Verdict.State> states() {
        return List.of(state(A), state(B), state(ORIGIN));
    }
}

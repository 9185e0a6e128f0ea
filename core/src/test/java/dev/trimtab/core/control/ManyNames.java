package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.DNS;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.OWNER;
import static dev.trimtab.core.control.World.START;

import dev.trimtab.builder.SpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.fake.FakeGate;
import dev.trimtab.fake.FakeLeadership;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/** Twenty names on the same two edges, with a control loop and a clock that the test controls. */
public abstract class ManyNames {
    protected static final int NAMES = 20;
    protected static final int BATCH = 4;

    protected final FakeDnsProvider provider = new FakeDnsProvider(DNS, FakeDnsProvider.EXACT);
    private final TreeMap<VantageId, TreeMap<CheckId, CheckTally>> tallies = new TreeMap<>();
    private final TreeMap<VantageId, ReceivedReport> reports = new TreeMap<>();
    protected final List<SafetyRuleSpec> own = new ArrayList<>();
    protected int failing;
    /** With more names than this, edge-b alone fails. */
    protected int carriesNames = NAMES;

    /** For this many names, edge-b fails, and the origin lets no probe through. */
    protected int withoutTarget;

    /** For this many of those, the origin passes its probes all the same. */
    protected int originPasses;

    protected final FakeGate gate = new FakeGate();
    protected boolean gated;
    protected final List<Intervention> interventions = new ArrayList<>();

    protected final Trouble lanes = new Trouble();

    /** How long the loop needs for a changed verdict. */
    protected Duration timePerVerdict = Duration.ZERO;

    private long sequence;
    private Instant now = START;
    protected Optional<ControlLoop> loop = Optional.empty();

    protected long left() {
        return names().stream()
                .flatMap(name -> view(name).publication().stream())
                .filter(published -> published.plan().in(RegionId.DEFAULT).of(A) == 0)
                .count();
    }

    protected long heldBy(String rule) {
        return names().stream()
                .flatMap(name -> view(name).decision().heldBy().stream())
                .filter(hold -> hold.rule().equals(rule))
                .count();
    }

    protected RoundView newest() {
        return loop.orElseThrow().view().orElseThrow();
    }

    protected NameView view(SteeredName name) {
        return newest().names().get(name);
    }

    protected static List<SteeredName> names() {
        List<SteeredName> names = new ArrayList<>();
        for (int i = 0; i < NAMES; i++) {
            names.add(SteeredName.of(String.format(Locale.ROOT, "n%02d.steer.example.com", i)));
        }
        return names;
    }

    protected void run(Duration time) {
        loop = Optional.of(loop.orElseGet(this::start));
        Instant end = now.plus(time);
        while (now.isBefore(end)) {
            probe();
            for (int quarter = 0; quarter < 4; quarter++) {
                roundWithoutReports();
            }
        }
    }

    /** New reports, and one round. */
    protected void round() {
        probe();
        roundWithoutReports();
    }

    protected void roundWithoutReports() {
        loop.orElseThrow().runOnce(now, List.of());
        now = now.plusMillis(250);
    }

    private void probe() {
        sequence++;
        boolean overloaded = sequence > 1 && left() > carriesNames;
        for (String id : List.of("ams", "fra", "iad")) {
            VantageId vantage = new VantageId(id);
            List<Observation> seen = new ArrayList<>();
            for (int i = 0; i < NAMES; i++) {
                for (CdnId cdn : List.of(A, B, ORIGIN)) {
                    CheckId check = new CheckId(
                            new TargetId(names().get(i), cdn),
                            new HostName("www.example.com"),
                            new ProbeId("home"),
                            AddressFamily.V4);
                    boolean bad = (cdn.equals(A) && i < failing)
                            || (cdn.equals(B) && overloaded)
                            || (cdn.equals(B) && i < withoutTarget)
                            || (cdn.equals(ORIGIN) && i >= originPasses && i < withoutTarget);
                    Outcome outcome = bad ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass();
                    TreeMap<CheckId, CheckTally> mine = tallies.computeIfAbsent(vantage, it -> new TreeMap<>());
                    CheckTally tally = mine.getOrDefault(check, CheckTally.EMPTY)
                            .next(new ProbeResult(check, ProbeResult.Turn.INTERVAL, outcome, World.QUICK, ""));
                    if (bad) {
                        tally = tally.next(
                                new ProbeResult(check, ProbeResult.Turn.CONFIRMATION, outcome, World.QUICK, ""));
                    }
                    mine.put(check, tally);
                    seen.add(new Observation(check, tally, Duration.ZERO));
                }
            }
            reports.put(
                    vantage,
                    new ReceivedReport(new Report(vantage, 1, sequence, "digest", seen, Report.Control.UNKNOWN), now));
        }
    }

    private ControlLoop start() {
        Spec one = World.spec(Automation.AUTO);
        NameSpec model = one.names().get(World.WWW);
        SpecBuilder spec = Specs.from(one).names(List.of()).safetyRules(own);
        if (gated) {
            spec.cdn(Specs.origin(ORIGIN)
                    .bypass(new CdnSpec.Bypass(
                            Optional.of("https://gate.example.net/"),
                            Optional.empty(),
                            Duration.ofSeconds(10),
                            Optional.empty())));
        }
        for (SteeredName name : names()) {
            spec.name(Specs.from(model)
                    .name(name)
                    .failback(Duration.ofMinutes(20), Duration.ofHours(2), Duration.ofMinutes(5)));
        }
        TreeMap<ProviderId, DnsProvider> providers = new TreeMap<>();
        providers.put(DNS, provider);
        LoopPorts ports = new LoopPorts(
                () -> reports,
                new FakeLeadership("one", 1),
                () -> interventions,
                new InMemoryPlans(new TreeMap<>(), () -> false),
                () -> providers,
                (server, name, type, timeout) -> {
                    throw new IllegalStateException("the fake has no servers");
                },
                lanes,
                event -> now = event.type() == Event.Type.VERDICT_CHANGED ? now.plus(timePerVerdict) : now,
                () -> now,
                () -> LoadSignals.NONE,
                gate);
        return new ControlLoop(ports, spec.build(), OWNER, Duration.ofSeconds(3), Integer.MAX_VALUE, BATCH);
    }
}

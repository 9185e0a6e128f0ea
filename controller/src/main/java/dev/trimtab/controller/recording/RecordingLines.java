package dev.trimtab.controller.recording;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.ReportCodec;
import dev.trimtab.sim.recording.RecordingLine;
import dev.trimtab.sim.recording.RecordingLine.Alive;
import dev.trimtab.sim.recording.RecordingLine.Checks;
import dev.trimtab.sim.recording.RecordingLine.EncodedReport;
import dev.trimtab.sim.recording.RecordingLine.Gap;
import dev.trimtab.sim.recording.RecordingLine.Header;
import dev.trimtab.sim.recording.RecordingLine.Mute;
import dev.trimtab.sim.recording.RecordingLine.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes a recording as JSON lines: a header, then reports in the order of their arrival, and the state whenever it
 * changes. {@link RecordingLine} describes the format.
 */
public final class RecordingLines {

    /** The names to record; empty for all names. */
    private final Set<SteeredName> names;

    private final Map<String, Checks> listings = new HashMap<>();
    private final Map<SteeredName, Plan> published = new TreeMap<>();
    private List<Object> lastState = List.of();

    public RecordingLines(Set<SteeredName> names) {
        this.names = Set.copyOf(names);
    }

    public static String head(Set<SteeredName> names, RoundView view, String product, Instant now) {
        Spec spec = view.spec();
        List<SteeredName> recorded = spec.names().keySet().stream()
                .filter(name -> names.isEmpty() || names.contains(name))
                .toList();
        return new Header(
                        RecordingLine.FORMAT,
                        RecordingLine.VERSION,
                        product,
                        spec.digest(),
                        now,
                        recorded,
                        List.copyOf(spec.vantages().values()))
                .json();
    }

    /** A line that shows that the recording is still running. */
    public static String alive(Instant now) {
        return new Alive(now).json();
    }

    public static String lost(ReportQueue.Lost lost) {
        return new Gap(Optional.of(lost.reports()), lost.from(), lost.to(), "the reader was too slow").json();
    }

    /** The lines for a report, after its list of checks if that is new. */
    public List<String> report(ReportQueue.Arrived arrived, Optional<RoundView> view) {
        List<String> lines = new ArrayList<>();
        Report report = arrived.report();
        String of = report.vantage() + " " + report.assignment();
        Checks listing = listings.get(of);
        if (listing == null) {
            listing = listing(arrived.assignment(), lines);
            listings.put(of, listing);
        }
        Optional<VantageSpec> vantage = vantageSpec(report.vantage(), view);
        String body = HexFormat.of().formatHex(ReportCodec.encodeBare(filtered(report), listing.checks()));
        lines.add(new EncodedReport(
                        arrived.at(),
                        report.vantage(),
                        vantage.map(VantageSpec::network),
                        vantage.map(VantageSpec::region),
                        report.epoch(),
                        report.sequence(),
                        listing.number(),
                        body)
                .json());
        return lines;
    }

    /** Finds or adds a list of checks. Agents with the same checks share a list. */
    private Checks listing(Assignment assignment, List<String> lines) {
        List<CheckId> checks = assignment.ids().stream()
                .filter(check -> wanted(check.target().name()))
                .toList();
        Optional<Checks> known = listings.values().stream()
                .filter(listing -> listing.checks().equals(checks))
                .findFirst();
        if (known.isPresent()) {
            return known.get();
        }
        int number =
                (int) listings.values().stream().map(Checks::number).distinct().count();
        Checks added = new Checks(number, checks);
        lines.add(added.json());
        return added;
    }

    private static Optional<VantageSpec> vantageSpec(VantageId vantage, Optional<RoundView> view) {
        return view.flatMap(round -> Optional.ofNullable(round.spec().vantages().get(vantage)));
    }

    private Report filtered(Report whole) {
        if (names.isEmpty()) {
            return whole;
        }
        return new Report(
                whole.vantage(),
                whole.epoch(),
                whole.sequence(),
                whole.assignment(),
                whole.observations().stream()
                        .filter(line -> wanted(line.check().target().name()))
                        .toList(),
                whole.control());
    }

    private boolean wanted(SteeredName name) {
        return names.isEmpty() || names.contains(name);
    }

    /**
     * The published shares, the muted agents and the number of interventions; empty if nothing has changed since the
     * last call.
     */
    public Optional<String> state(RoundView view) {
        SortedMap<SteeredName, SortedMap<RegionId, Shares>> changed = new TreeMap<>();
        int interventions = 0;
        for (Map.Entry<SteeredName, NameView> entry : view.names().entrySet()) {
            if (!wanted(entry.getKey())) {
                continue;
            }
            interventions += entry.getValue().interventions().size();
            Optional<Plan> plan = entry.getValue().publication().map(done -> done.plan());
            if (plan.isPresent()) {
                Plan before = published.put(entry.getKey(), plan.get());
                if (before == null || !before.sameSharesAs(plan.get())) {
                    changed.put(entry.getKey(), plan.get().shares());
                }
            }
        }
        SortedMap<VantageId, Mute> muted = new TreeMap<>();
        view.vantages().forEach((id, vantage) -> vantage.muted().ifPresent(mute -> muted.put(id, Mute.of(mute))));
        List<Object> state = List.of(view.spec().digest(), muted, interventions);
        if (changed.isEmpty() && state.equals(lastState)) {
            return Optional.empty();
        }
        lastState = state;
        return Optional.of(new State(view.at(), view.spec().digest(), muted, interventions, changed).json());
    }
}

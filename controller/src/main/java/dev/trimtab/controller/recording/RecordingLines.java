package dev.trimtab.controller.recording;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.health.VantageMute;
import dev.trimtab.core.name.Network;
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
import dev.trimtab.sim.recording.RecordingReader;
import dev.trimtab.sim.render.JsonOutput;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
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
 * changes. Recordings contain no credentials, requests or addresses.
 *
 * <p>This is version 1 of the format. A file is compressed with gzip in any number of members (RFC 1952), so {@code zcat}
 * shows it. Times are RFC 3339 in UTC. The first field, {@code t}, is the type of the line:
 *
 * <ul>
 *   <li>{@code header}: format, version, product, configDigest, start, names, and vantages with network and region. It
 *       is the first line of the file and of each new connection; the numbers of lists then start again.
 *   <li>{@code checks}: list (a number), and checks, each as [name, CDN, host, probe, V4 or V6]. It comes before the
 *       first report that uses the list.
 *   <li>{@code report}: at (when the controller accepted it, by its clock), vantage, network, region, epoch, sequence,
 *       list, and body. The body is the report as agents send it, uncompressed and in hexadecimal digits. Its checks
 *       are positions in the list.
 *   <li>{@code state}: at, configDigest, names (the basis points by region and CDN of each name whose published shares
 *       changed), muted (why, since and reason by vantage), and the number of interventions in force. It comes at the
 *       start and after changes, which are checked four times a second.
 *   <li>{@code gap}: from, to, why, and the number of lost reports if it is known.
 *   <li>{@code end}: at, and why: time, size, interrupted, or refused when the token is no longer valid.
 *   <li>{@code alive}: only in the stream, after five seconds without data.
 * </ul>
 *
 * <p>A reader skips unknown types and rejects other versions. It reads a file without {@code end} as far as it goes. Any
 * other error, such as a wrong checksum, means that the file is damaged.
 */
public final class RecordingLines {
    private static final ObjectMapper JSON = new JsonOutput()
            .as(Network.class, Network::asn)
            .as(
                    CheckId.class,
                    check -> List.of(
                            check.target().name(),
                            check.target().cdn(),
                            check.host(),
                            check.probe(),
                            check.family().name()))
            .mapper();

    /** The names to record; empty for all names. */
    private final Set<SteeredName> names;

    private final Map<String, Listing> listings = new HashMap<>();
    private final Map<SteeredName, Plan> published = new TreeMap<>();
    private JsonNode lastState = JSON.createObjectNode();

    /** A list of checks with its number in this recording. */
    record Listing(
            @JsonProperty("list") int number,
            @JsonProperty("checks") List<CheckId> checks) {}

    record Header(
            @JsonProperty("format") String format,
            @JsonProperty("version") int version,
            @JsonProperty("product") String product,
            @JsonProperty("configDigest") String configDigest,
            @JsonProperty("start") Instant start,
            @JsonProperty("names") List<SteeredName> names,
            @JsonProperty("vantages") Collection<VantageSpec> vantages) {}

    record Accepted(
            @JsonProperty("at") Instant at,
            @JsonProperty("vantage") VantageId vantage,

            @JsonProperty("network") @JsonInclude(NON_ABSENT)
            Optional<Network> network,

            @JsonProperty("region") @JsonInclude(NON_ABSENT) Optional<RegionId> region,
            @JsonProperty("epoch") long epoch,
            @JsonProperty("sequence") long sequence,
            @JsonProperty("list") int list,
            @JsonProperty("body") String body) {}

    record State(
            @JsonProperty("at") Instant at,
            @JsonProperty("configDigest") String configDigest,
            @JsonProperty("muted") Map<VantageId, VantageMute> muted,
            @JsonProperty("interventions") int interventions,
            @JsonProperty("names") Map<SteeredName, SortedMap<RegionId, Shares>> names) {}

    record Gap(
            @JsonProperty("lost") long lost,
            @JsonProperty("from") Instant from,
            @JsonProperty("to") Instant to,
            @JsonProperty("why") String why) {}

    record Alive(@JsonProperty("at") Instant at) {}

    public RecordingLines(Set<SteeredName> names) {
        this.names = Set.copyOf(names);
    }

    public static String head(Set<SteeredName> names, RoundView view, String product, Instant now) {
        Spec spec = view.spec();
        List<SteeredName> recorded = spec.names().keySet().stream()
                .filter(name -> names.isEmpty() || names.contains(name))
                .toList();
        return line(
                "header",
                new Header(
                        RecordingReader.FORMAT,
                        RecordingReader.VERSION,
                        product,
                        spec.digest(),
                        now,
                        recorded,
                        spec.vantages().values()));
    }

    private static String line(String type, Record fields) {
        return JSON.createObjectNode()
                .put("t", type)
                .setAll(JSON.<ObjectNode>valueToTree(fields))
                .toString();
    }

    /** A line that shows that the recording is still running. */
    public static String alive(Instant now) {
        return line("alive", new Alive(now));
    }

    public static String lost(ReportQueue.Lost lost) {
        return line("gap", new Gap(lost.reports(), lost.from(), lost.to(), "the reader was too slow"));
    }

    /** The lines for a report, after its list of checks if that is new. */
    public List<String> report(ReportQueue.Arrived arrived, Optional<RoundView> view) {
        List<String> lines = new ArrayList<>();
        Report report = arrived.report();
        String of = report.vantage() + " " + report.assignment();
        Listing listing = listings.get(of);
        if (listing == null) {
            listing = listing(arrived.assignment(), lines);
            listings.put(of, listing);
        }
        Optional<VantageSpec> vantage = vantageSpec(report.vantage(), view);
        String body = HexFormat.of().formatHex(ReportCodec.encodeBare(filtered(report), listing.checks()));
        lines.add(line(
                "report",
                new Accepted(
                        arrived.at(),
                        report.vantage(),
                        vantage.map(VantageSpec::network),
                        vantage.map(VantageSpec::region),
                        report.epoch(),
                        report.sequence(),
                        listing.number(),
                        body)));
        return lines;
    }

    /** Finds or adds a list of checks. Vantages with the same checks share a list. */
    private Listing listing(Assignment assignment, List<String> lines) {
        List<CheckId> checks = assignment.ids().stream()
                .filter(check -> wanted(check.target().name()))
                .toList();
        Optional<Listing> known = listings.values().stream()
                .filter(listing -> listing.checks().equals(checks))
                .findFirst();
        if (known.isPresent()) {
            return known.get();
        }
        int number =
                (int) listings.values().stream().map(Listing::number).distinct().count();
        Listing added = new Listing(number, checks);
        lines.add(line("checks", added));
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
     * The published shares, the muted vantages and the number of interventions; empty if nothing has changed since the
     * last call.
     */
    public Optional<String> state(RoundView view) {
        Map<SteeredName, SortedMap<RegionId, Shares>> changed = new TreeMap<>();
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
        Map<VantageId, VantageMute> muted = new TreeMap<>();
        view.vantages().forEach((id, vantage) -> vantage.muted().ifPresent(mute -> muted.put(id, mute)));
        JsonNode state = JSON.valueToTree(List.of(view.spec().digest(), muted, interventions));
        if (changed.isEmpty() && state.equals(lastState)) {
            return Optional.empty();
        }
        lastState = state;
        return Optional.of(line("state", new State(view.at(), view.spec().digest(), muted, interventions, changed)));
    }
}

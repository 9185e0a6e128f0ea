package dev.trimtab.sim.recording;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.sim.recording.RecordingReader.RecordingEntry;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Replays recorded reports in virtual time with several configurations at once. Like a controller, it runs a round
 * after new reports, at most four a second, and at least one a second.
 *
 * <p>DNS providers are simulated: they have the abilities of the configured types and accept every write. Each
 * configuration starts with the first published shares of the recording, or with its own weights if it lacks one of
 * those targets. Names, agents and CDNs that only one side has are left out, with a note. Targets without recorded
 * probes stay UNKNOWN. Alarms of the first ten seconds are left out, because some agents have not reported yet.
 *
 * <p>A recording has no load, so caches count as cold, and the demand is the configured one.
 */
public final class Backtest {
    private static final Duration ROUND_AFTER_REPORTS = Duration.ofMillis(250);
    private static final Duration ROUND = Duration.ofSeconds(1);

    /** After this time without reports all results are outdated, and nothing can happen until the next report. */
    private static final Duration SILENCE = Duration.ofMinutes(2);

    private final SortedSet<SteeredName> recordedNames = new TreeSet<>();
    private final SortedSet<VantageId> recordedVantages = new TreeSet<>();
    private final Map<String, Spec> asked = new LinkedHashMap<>();
    private final Map<String, Map<ProviderId, Capabilities>> abilities = new LinkedHashMap<>();
    private final Map<String, ReplayedConfiguration> replays = new LinkedHashMap<>();
    private final SortedMap<SteeredName, SortedMap<RegionId, Shares>> published = new TreeMap<>();
    private final List<BacktestResult.Moved> publishedMoves = new ArrayList<>();
    private final Set<CheckId> seen = new HashSet<>();
    private final SortedSet<String> notes = new TreeSet<>();
    private Optional<UserImpact> recordedImpact = Optional.empty();
    private Optional<Instant> first = Optional.empty();
    private Instant clock = Instant.EPOCH;
    private Instant lastRound = Instant.EPOCH;
    private boolean begun;
    private boolean newReports;
    private boolean interfered;

    /** Adds a configuration with a label such as {@code candidate}. */
    public void configuration(String word, Spec spec, Map<ProviderId, Capabilities> can) {
        asked.put(word, spec);
        abilities.put(word, can);
    }

    /** Replays a file. Files must be passed in the order of their start times. */
    public RecordingEntry.Read play(InputStream in) throws IOException, DamagedException {
        return RecordingReader.read(in, this::record);
    }

    private void record(RecordingEntry recorded) {
        switch (recorded) {
            case RecordingLine.Header header -> header(header);
            case RecordingLine.State state -> state(state);
            case RecordingEntry.Accepted received -> received(received);
            case RecordingLine.Gap gap ->
                notes.add(gap.lost().map(String::valueOf).orElse("an unknown number of")
                        + " reports are missing in the recording, " + gap.from() + " to " + gap.to() + ": "
                        + gap.why());
            case RecordingLine.End end -> advance(end.at());
        }
    }

    private void header(RecordingLine.Header header) {
        if (!begun) {
            recordedNames.addAll(header.names());
        }
        for (VantageSpec recorded : header.vantages()) {
            VantageId vantage = recorded.id();
            RegionId region = recorded.region();
            recordedVantages.add(vantage);
            asked.forEach((word, spec) -> {
                var configured = spec.vantages().get(vantage);
                if (configured == null) {
                    notes.add(word + " has no vantage " + vantage + ": its reports are ignored");
                } else if (!configured.region().equals(region)) {
                    notes.add(word + " has vantage " + vantage + " in region " + configured.region()
                            + ", but it was recorded in " + region);
                }
            });
        }
    }

    /** Starts the replay with the first record that has a time. Until then only the names are known. */
    private void begin(Instant at) {
        if (begun) {
            return;
        }
        begun = true;
        first = Optional.of(at);
        clock = at;
        lastRound = at;
        asked.forEach((word, spec) -> {
            Spec own = Recordable.of(spec, recordedNames);
            replays.put(word, new ReplayedConfiguration(own, abilities.getOrDefault(word, Map.of())));
            recordedNames.stream()
                    .filter(name -> !spec.names().containsKey(name))
                    .forEach(name -> notes.add(word + " does not steer " + name + ", which was recorded"));
            spec.names().keySet().stream()
                    .filter(name -> !recordedNames.contains(name))
                    .forEach(name -> notes.add(name + " of " + word + " was not recorded and is omitted"));
            spec.vantages().keySet().stream()
                    .filter(vantage -> !recordedVantages.contains(vantage))
                    .forEach(vantage ->
                            notes.add("vantage " + vantage + " of " + word + " was not recorded and sends no reports"));
        });
        recordedImpact =
                replays.values().stream().findFirst().map(replay -> new UserImpact(replay.spec(), replay.statistics()));
    }

    private void state(RecordingLine.State state) {
        boolean start = !begun;
        begin(state.at());
        advance(state.at());
        if (start) {
            replays.values().forEach(replay -> replay.seed(state.published(), state.at()));
            replays.forEach((word, replay) -> state.published().forEach((name, regions) -> {
                NameSpec configured = replay.spec().names().get(name);
                if (configured != null && !Recordable.holds(configured, regions.values())) {
                    notes.add("the published shares of " + name + " contain targets that " + word
                            + " does not have: the replay starts with its configured weights");
                }
            }));
        }
        state.published().forEach((name, regions) -> published(state.at(), name, regions));
        state.muted()
                .forEach((vantage, mute) -> notes.add(vantage + " was ignored during the recording: " + mute.reason()));
        interfered |= state.interventions() > 0;
    }

    private void published(Instant at, SteeredName name, SortedMap<RegionId, Shares> regions) {
        SortedMap<RegionId, Shares> before = published.put(name, regions);
        if (before == null) {
            return;
        }
        List<BacktestResult.Change> changes = new ArrayList<>();
        regions.forEach((region, after) -> {
            Shares was = before.getOrDefault(region, after);
            if (!was.equals(after)) {
                changes.add(new BacktestResult.Change(region, was, after));
            }
        });
        if (changes.isEmpty()) {
            // A further part of the recording repeats the published shares.
            return;
        }
        publishedMoves.add(new BacktestResult.Moved(
                at, name, Optional.empty(), "as recorded", changes, BacktestResult.Right.NOT_ASKED));
    }

    private void received(RecordingEntry.Accepted received) {
        begin(received.at());
        advance(received.at());
        // If the clock was set back, the report must not appear older than the last round.
        Instant at = received.at().isBefore(clock) ? clock : received.at();
        replays.values().forEach(replay -> replay.receive(received.report(), at));
        note(received.report());
        newReports = true;
    }

    private void note(Report report) {
        for (Observation line : report.observations()) {
            if (seen.add(line.check())) {
                replays.forEach((word, replay) -> {
                    boolean ours = replay.spec()
                            .names()
                            .containsKey(line.check().target().name());
                    if (ours && !Recordable.configured(replay.spec(), line.check())) {
                        notes.add(word + " does not contain this check, its results are ignored: " + line.check());
                    }
                });
            }
        }
    }

    private void advance(Instant to) {
        Instant silent = clock.plus(SILENCE);
        while (!clock.plus(ROUND_AFTER_REPORTS).isAfter(to)) {
            if (clock.isAfter(silent)) {
                clock = to.minus(ROUND_AFTER_REPORTS);
                replays.values().forEach(replay -> replay.skip(clock));
                lastRound = clock;
            }
            clock = clock.plus(ROUND_AFTER_REPORTS);
            if (newReports || !clock.isBefore(lastRound.plus(ROUND))) {
                round();
            }
        }
    }

    private void round() {
        Duration passed = Duration.between(lastRound, clock);
        recordedImpact.ifPresent(impact -> impact.charge(published, passed, clock));
        replays.values().forEach(replay -> replay.round(clock));
        lastRound = clock;
        newReports = false;
    }

    /**
     * The result of a backtest.
     *
     * @param published the shares that were really published, if the recording contains them; their verdicts and writes
     *     are unknown
     * @param replays results by label, in the order in which the configurations were added
     * @param notes differences between configurations and recording, and lost reports
     */
    public record Result(
            @JsonProperty("from") Optional<Instant> from,
            @JsonProperty("to") Instant to,
            Optional<BacktestResult> published,
            @JsonProperty("configurations") Map<String, BacktestResult> replays,
            @JsonProperty("notes") List<String> notes) {}

    /** Returns the result. Call it once after the last file. */
    public Result result() {
        if (begun) {
            round();
        }
        replays.forEach((word, replay) -> replay.spec().names().values().forEach(name -> unseen(word, name)));
        if (interfered) {
            notes.add("operators intervened during the recording; the backtest does not consider their interventions");
        }
        Map<String, BacktestResult> outcomes = new LinkedHashMap<>();
        replays.forEach((word, replay) -> outcomes.put(word, replay.outcome()));
        Optional<BacktestResult> really = published.isEmpty()
                ? Optional.empty()
                : recordedImpact.map(impact -> new BacktestResult(
                        List.of(), publishedMoves, 0, List.of(), List.of(), 0, impact.failedMinutes()));
        return new Result(first, clock, really, outcomes, List.copyOf(notes));
    }

    private void unseen(String word, NameSpec name) {
        for (TargetSpec target : name.targets()) {
            boolean probed = seen.stream()
                    .anyMatch(check -> check.target().name().equals(name.name())
                            && check.target().cdn().equals(target.cdn()));
            if (!probed) {
                notes.add("the recording contains no probes of " + target.cdn() + " of " + name.name() + ": " + word
                        + " never determines its health");
            }
        }
    }
}

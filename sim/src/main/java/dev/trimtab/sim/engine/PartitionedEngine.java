package dev.trimtab.sim.engine;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.sim.replay.Script;
import dev.trimtab.sim.world.SimController;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A network partition: two controllers with different views write to one zone. The second one receives the same
 * reports, except for some targets whose state the script sets. It starts with a copy of the store, decides in every
 * round, and competes for the lease. As in production, the lease, the fence, the ownership mark and compare-and-set
 * prevent wrong writes.
 */
final class PartitionedEngine {
    private static final Duration ROUND = Duration.ofSeconds(1);

    private final Engine engine;
    private final SimController controller;
    private final SortedMap<String, String> view;
    private final Duration until;
    private final Map<VantageId, Map<CheckId, CheckTally>> seen = new TreeMap<>();
    private final String leader;

    private PartitionedEngine(
            Engine engine, SimController controller, SortedMap<String, String> view, String leader, Duration until) {
        this.engine = engine;
        this.view = view;
        this.leader = leader;
        this.until = until;
        this.controller = controller;
    }

    /** The controller that is named first holds the lease when the partition begins. */
    static PartitionedEngine begin(
            Engine engine, SimController second, Script.Inject inject, Duration until, Instant at) {
        TreeMap<String, String> view = new TreeMap<>();
        inject.maps()
                .getOrDefault("ctl-2_view", new TreeMap<>())
                .forEach((target, word) ->
                        view.put(ScriptConfiguration.cdn(target).value(), word));
        String leader = engine.main().id();
        if (inject.word("split").orElse("").startsWith(second.id())) {
            leader = second.id();
            engine.world().election().expire();
            engine.world().election().renew(leader, at);
        }
        return new PartitionedEngine(engine, second, view, leader, until);
    }

    boolean lasts(Duration at) {
        return at.compareTo(until) < 0;
    }

    /** Runs a round of the second controller with the reports that it has received. */
    void round(List<Report> reports, Instant at) {
        reports.forEach(report -> controller.feed().receive(asSeen(report), at));
        // The leaseholder is running and has renewed its lease since the last round of the script.
        engine.world().election().kept(leader, at);
        controller.compete(at);
        controller.compete(at.plus(ROUND));
    }

    private Report asSeen(Report report) {
        Map<CheckId, CheckTally> tallies = seen.computeIfAbsent(report.vantage(), added -> new TreeMap<>());
        List<Observation> lines = new ArrayList<>();
        for (Observation line : report.observations()) {
            String word = view.get(line.check().target().cdn().value());
            if (word == null) {
                lines.add(line);
            } else {
                outcome(word).ifPresent(outcome -> {
                    CheckTally tally = tallies.getOrDefault(line.check(), line.tally())
                            .next(new ProbeResult(
                                    line.check(),
                                    ProbeResult.Turn.INTERVAL,
                                    outcome,
                                    line.tally().phases(),
                                    "view of ctl-2"));
                    tallies.put(line.check(), tally);
                    lines.add(new Observation(line.check(), tally, line.age()));
                });
            }
        }
        return new Report(
                report.vantage(), report.epoch(), report.sequence(), report.assignment(), lines, report.control());
    }

    /** Empty when the controller has no information about the target. */
    private static Optional<Outcome> outcome(String word) {
        return switch (word) {
            case "bad" -> Optional.of(new Outcome.Fail(FailureClass.STATUS));
            case "good" -> Optional.of(new Outcome.Pass());
            default -> Optional.empty();
        };
    }
}

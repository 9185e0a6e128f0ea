package dev.trimtab.sim.engine;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.StepClock;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.whatif.DryRun;
import dev.trimtab.sim.replay.Policy.ScriptStep;
import dev.trimtab.sim.replay.Script;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimFeed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Faults inside the controller, injected into the real code through its ports. */
final class InjectedFaults {
    private static final Duration A_DAY = Duration.ofDays(1);

    private final Engine engine;
    private final Script script;
    /** The name that carries the demand. */
    private final SteeredName name;

    private final Map<String, SimController> writers = new TreeMap<>();
    private final Map<Integer, Shares> labelled = new TreeMap<>();
    private final List<String> refused = new ArrayList<>();
    private final List<Integer> applied = new ArrayList<>();
    private Optional<Snapshot> collected = Optional.empty();
    private boolean deletedLive;
    private final List<ReplayedReports> oldReports = new ArrayList<>();
    private Optional<PartitionedEngine> split = Optional.empty();

    InjectedFaults(Engine engine, Script script) {
        this.engine = engine;
        this.script = script;
        this.name = engine.name(ScriptConfiguration.ALL);
        script.events()
                .forEach(line -> line.inject()
                        .filter(inject -> inject.maps().containsKey("replay_reports"))
                        .ifPresent(inject -> oldReports.add(new ReplayedReports(script, line, inject))));
    }

    List<String> refused() {
        List<String> since = List.copyOf(refused);
        refused.clear();
        return since;
    }

    boolean deletedLive() {
        return deletedLive;
    }

    /** Labels of the plans that were written to the zone in this step. */
    List<Integer> applied() {
        List<Integer> since = List.copyOf(applied);
        applied.clear();
        return since;
    }

    void before(ScriptStep tick, Instant at) {
        for (Script.Line line : tick.injects()) {
            engine.world().now(at);
            line.inject().ifPresent(inject -> inject(inject, line, at));
        }
    }

    /** After the round's reports: sends old reports again and runs a round of the partitioned controller. */
    void reports(ScriptStep tick, Instant at) {
        for (ReplayedReports old : oldReports) {
            old.keep(engine.reported(), at);
            old.due(tick.at()).forEach(report -> engine.main().feed().receive(report, at));
        }
        split = split.filter(it -> it.lasts(tick.at()));
        split.ifPresent(it -> it.round(engine.reported(), at));
    }

    private void inject(Script.Inject inject, Script.Line line, Instant at) {
        if (inject.words().containsKey("writer")) {
            write(inject, at);
        } else if (inject.words().containsKey("janitor")) {
            janitor();
        } else if (inject.words().containsKey("planner")) {
            emptyPlan(inject);
        } else if (inject.words().containsKey("operator")) {
            operator(inject, at);
        } else if (inject.words().containsKey("split")) {
            SimController second = engine.controller(
                    "ctl-2",
                    new SimFeed(),
                    engine.world().store().interventions().all());
            split = Optional.of(PartitionedEngine.begin(engine, second, inject, line.until(), at));
        }
    }

    /**
     * The shares of a plan by label. The lowest label is the live plan, and each later one moves one percentage point
     * between the first two targets.
     */
    private Shares shares(int plan) {
        Shares live = engine.served(ScriptConfiguration.ALL).values().iterator().next();
        int lowest = script.events().stream()
                .flatMap(line -> line.inject().stream())
                .flatMap(inject -> inject.words().entrySet().stream())
                .filter(entry ->
                        entry.getKey().equals("load_plan") || entry.getKey().equals("apply_plan"))
                .mapToInt(entry -> Integer.parseInt(entry.getValue()))
                .min()
                .orElse(plan);
        CdnId first = ScriptConfiguration.cdn(script.targets().get(0).id());
        CdnId second = ScriptConfiguration.cdn(
                script.targets().get(Math.min(1, script.targets().size() - 1)).id());
        TreeMap<CdnId, Integer> bp = new TreeMap<>(live.bp());
        int moved = Math.min(100 * (plan - lowest), live.of(first));
        bp.merge(first, -moved, Integer::sum);
        bp.merge(second, moved, Integer::sum);
        return new Shares(bp);
    }

    private void write(Script.Inject inject, Instant at) {
        String id = inject.word("writer").orElse("");
        if (inject.word("load_plan").isPresent()) {
            int plan = Integer.parseInt(inject.word("load_plan").orElse("0"));
            SimController writer = writer(id, plan, at);
            writer.lanes().pauseNext();
            engine.world().election().expire();
            writer.compete(at);
            collected = Optional.of(engine.zone().snapshot(name));
        } else if (inject.word("apply_plan").isPresent()) {
            int plan = Integer.parseInt(inject.word("apply_plan").orElse("0"));
            SimController writer = writer(id, plan, at);
            engine.world().election().expire();
            note(() -> {
                writer.compete(at);
                writer.compete(at.plusMillis(500));
            });
            engine.world().election().expire();
        } else {
            note(() -> Optional.ofNullable(writers.get(id))
                    .ifPresent(writer -> writer.lanes().resume()));
        }
    }

    /** Runs a write and records the labels of the plans that the zone accepted during it. */
    private void note(Runnable writing) {
        Optional<RecordSet> before = engine.zone().served(name);
        writing.run();
        Optional<RecordSet> after = engine.zone().served(name);
        if (!after.equals(before)) {
            after.ifPresent(set -> labelled.forEach((plan, shares) -> {
                if (set.shares().equals(shares)) {
                    applied.add(plan);
                }
            }));
        }
    }

    /** A controller with a loaded plan: an operator's pin in its own copy of the store. */
    private SimController writer(String id, int plan, Instant at) {
        Shares shares = shares(plan);
        labelled.put(plan, shares);
        Intervention.Claim claim = new Intervention.Claim(id, "plan " + plan, at, at.plus(A_DAY), new TreeSet<>());
        Intervention pin = new Intervention.Pin("pin-" + plan, name, Optional.empty(), shares, claim);
        SimController writer = engine.controller(id, engine.main().feed(), List.of(pin));
        writers.put(id, writer);
        return writer;
    }

    /**
     * Deletes records that the cleanup job considers outdated. The provider deletes them only if they have not changed
     * since they were read.
     */
    private void janitor() {
        collected.ifPresent(old -> {
            WriteResult result = engine.zone().provider().retire(old, SimController.WRITE_TIMEOUT);
            deletedLive |= result instanceof WriteResult.Accepted;
        });
    }

    private void emptyPlan(Script.Inject inject) {
        int plan = Integer.parseInt(inject.word("plan").orElse("0"));
        try {
            TreeMap<RegionId, Shares> none = new TreeMap<>();
            none.put(RegionId.DEFAULT, new Shares(new TreeMap<>()));
            Plan empty = new Plan(name, none, new TreeMap<>());
            throw new IllegalStateException("a plan without answers was accepted: " + empty);
        } catch (IllegalArgumentException impossible) {
            refused.add("plan " + plan);
        }
    }

    private void operator(Script.Inject inject, Instant at) {
        String act = inject.word("operator").orElse("");
        if (act.equals("drain")) {
            drain(inject, at);
        } else if (act.equals("delete_records")) {
            delete(inject.word("selector").orElse(""), at);
        }
    }

    /**
     * Checks with the safety review whether a deletion would leave the selected names without answers. An empty
     * selector selects nothing, never everything.
     */
    private void delete(String selector, Instant at) {
        String call = ("delete_records " + selector).strip();
        if (selector.isBlank()) {
            refused.add(call);
            return;
        }
        RoundView round = engine.view().orElseThrow();
        for (NameView view : round.names().values()) {
            String words = view.spec().name().toString();
            boolean selected = selector.equals("*") || words.equals(selector) || words.equals(selector + ".");
            if (selected && !emptied(round, view, at)) {
                throw new IllegalStateException("a plan that empties " + words + " passed the safety review");
            }
        }
        refused.add(call);
    }

    /**
     * Whether a plan without the records of any region of the name is refused, either by the plan itself or by a safety
     * rule.
     */
    private static boolean emptied(RoundView round, NameView name, Instant at) {
        for (RegionId region : name.verdicts().keySet()) {
            TreeMap<RegionId, Shares> rest = new TreeMap<>(
                    name.publication().map(it -> it.plan().shares()).orElse(new TreeMap<>()));
            rest.remove(region);
            if (rest.containsKey(RegionId.DEFAULT) && !held(round, name, rest, at)) {
                return false;
            }
        }
        return true;
    }

    private static boolean held(RoundView round, NameView name, SortedMap<RegionId, Shares> rest, Instant at) {
        Situation situation = new Situation(
                round.spec(),
                name.spec(),
                name.regions(),
                name.verdicts(),
                Interventions.NONE,
                name.publication().map(Publication::plan),
                Optional.empty(),
                name.targetStates(),
                name.division(),
                round.signals(),
                new TreeMap<>(),
                new StepClock(at));
        SafetyReview.Input input = new SafetyReview.Input(
                situation,
                situation.current(),
                new Plan(name.spec().name(), rest, new TreeMap<>()),
                Move.OPERATOR,
                name.changes(),
                Set.of(),
                name.context());
        return SafetyReview.examine(input).stream().anyMatch(RuleResult::holds);
    }

    /** An operator's drain. It is refused if the API would refuse it. */
    private void drain(Script.Inject inject, Instant at) {
        String target = inject.word("target").orElse("");
        Duration ttl = inject.duration("ttl").filter(it -> !it.isZero()).orElse(A_DAY);
        Intervention.Claim claim = new Intervention.Claim("operator", "script", at, at.plus(ttl), new TreeSet<>());
        Intervention.Drain drain = new Intervention.Drain(
                "drain-" + at.getEpochSecond(),
                ScriptConfiguration.cdn(target),
                new TreeSet<>(),
                new TreeSet<>(),
                claim);
        List<Intervention> all =
                new ArrayList<>(engine.world().store().interventions().all());
        all.add(drain);
        Decision decision = DryRun.decideCommand(drain, engine.view(), all, at).get(name);
        if (decision != null && decision.refusal().isPresent()) {
            refused.add("drain " + target);
        } else {
            engine.world().store().interventions().put(drain);
        }
    }

    /** Stores the reports of a time span of a script and sends them again later. */
    private static final class ReplayedReports {
        private static final int ALL = Integer.MAX_VALUE;

        private final Instant from;
        private final Instant until;
        private final Duration begins;
        private final int rate;
        private final List<List<Report>> kept = new ArrayList<>();
        private final Queue<List<Report>> unsent = new ArrayDeque<>();
        private boolean begun;

        /**
         * @param line the line with the injected fault {@code replay_reports}: the time span, and the number of stored
         *     rounds that are sent per step
         */
        ReplayedReports(Script script, Script.Line line, Script.Inject inject) {
            this.begins = line.from();
            this.from =
                    script.t0().plus(inject.duration("replay_reports", "from").orElse(Duration.ZERO));
            this.until =
                    script.t0().plus(inject.duration("replay_reports", "to").orElse(script.length()));
            this.rate = inject.word("replay_reports", "rate")
                    .map(word -> Integer.parseInt(word.toLowerCase(Locale.ROOT).replaceAll("\\D.*", "")))
                    .orElse(ALL);
        }

        /** Stores the reports of one round. */
        void keep(List<Report> reports, Instant at) {
            if (!begun && !at.isBefore(from) && at.isBefore(until)) {
                kept.add(reports);
            }
        }

        /** The reports to send again in this step. */
        List<Report> due(Duration at) {
            if (!begun && at.compareTo(begins) >= 0) {
                begun = true;
                unsent.addAll(kept);
            }
            List<Report> due = new ArrayList<>();
            for (int round = 0; round < rate && !unsent.isEmpty(); round++) {
                due.addAll(unsent.remove());
            }
            return due;
        }
    }
}

package dev.trimtab.sim.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.status.Explanation;
import dev.trimtab.operations.whatif.WhatIf;
import dev.trimtab.sim.engine.DecisionSnapshot;
import dev.trimtab.sim.recording.Backtest;
import dev.trimtab.sim.recording.BacktestResult;
import dev.trimtab.sim.replay.ReplayRun;
import dev.trimtab.sim.replay.Replays;
import dev.trimtab.sim.trial.TrialReport;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The results of replays, backtests, trials, what-if and audits as JSON. */
public final class ResultJson {
    /** Decimals of a score; more would only show rounding errors. */
    private static final int DECIMALS = 3;

    // If you rename a component of one of these records, every test of a result fails until you name it here.
    private static final ObjectMapper REPLAYS = new JsonOutput()
            .as(Double.class, ResultJson::rounded)
            .fields(
                    ReplayRun.Score.class,
                    "badUserMinutes relief90Minutes=relief dnsWrites falseMoves peakOriginLoadRatio"
                            + " invariantBrokenMinutes")
            .mapper();

    private static final ObjectMapper MOMENTS = new JsonOutput()
            .fields(
                    Moment.class,
                    "id=snapshot.script.id variant at=snapshot.at defaultRegion=snapshot.defaultRegion inForce decision")
            .fields(
                    Decided.class,
                    "at disposition=decision.disposition because=decision.because text=explanation.text"
                            + " plan=decision.wanted rules=decision.rules verdicts")
            .as(Plan.class, Explained::of)
            .fields(Explained.class, "digest=plan.digest shares=plan.shares reasons")
            .fields(RuleResult.class, "rule result=outcome numbers=reason lifts")
            .fields(Verdict.class, "state since attribution reason votes")
            .fields(Vote.class, "vantage network state reason")
            .mapper();

    private static final ObjectMapper BACKTESTS = new JsonOutput()
            .as(Double.class, value -> BigDecimal.valueOf(value).setScale(DECIMALS, RoundingMode.HALF_UP))
            .fields(
                    Backtested.class,
                    "from=result.from to=result.to reports recorded? configurations=result.replays notes=result.notes")
            .fields(Recorded.class, "moves=result.moves failedLookMinutes=result.failedProbeMinutes")
            .fields(
                    BacktestResult.class,
                    "verdictChanges=verdicts.size dnsWrites=writes falseMoves undecidableMoves"
                            + " unhealthyShareMinutes failedLookMinutes=failedProbeMinutes moves verdicts held alarms")
            .as(BacktestResult.Moved.class, Moved::of)
            .fields(
                    Moved.class,
                    "at=moved.at name=moved.name move=moved.move because=moved.because right=moved.right regions")
            .mapper();

    private static final ObjectMapper TRIALS = new JsonOutput()
            .fields(
                    TrialReport.class,
                    "from to sparedMinutes=spared lostMinutes=lost names moves movesDuringInterventions=intervened"
                            + " pages unknown")
            .fields(
                    TrialReport.Name.class,
                    "name watchedSeconds=watched.toSeconds failingMinutes=onFailing"
                            + " failingMinutesWithAutomation=onFailingPlanned")
            .fields(TrialReport.Page.class, "at ended alert severity sentence names")
            .mapper();

    private static final ObjectMapper WHAT_IF = new JsonOutput()
            .as(Duration.class, Duration::toSeconds)
            .fields(
                    WhatIf.Row.class,
                    "name failure before=course.before atOnce=course.atOnce settled=course.settled"
                            + " settledAfterSeconds=settledAfter restoredAfterSeconds=restoredAfter ruling=heldBy notes")
            .fields(WhatIf.Failure.OfCdn.class, "kind:cdn cdn region")
            .fields(WhatIf.Failure.OfOrigin.class, "kind:origin")
            .fields(WhatIf.Failure.OfProvider.class, "kind:provider provider")
            .fields(RuleResult.class, "result:hold rule reason lifts")
            .mapper();

    private static final ObjectMapper AUDIT = new JsonOutput()
            .fields(
                    AuditLink.class,
                    "at=entry.at controller sequence actor=entry.actor action=entry.action subject=entry.subject"
                            + " sentence=entry.sentence hash")
            .mapper();

    private record Audit(
            @JsonProperty("entries") List<AuditLink> entries,
            @JsonProperty("flaws") List<String> flaws) {}

    private record Moment(
            DecisionSnapshot snapshot, Optional<String> variant, Optional<Decided> inForce, Decided decision) {}

    private record Decided(
            Instant at,
            Decision decision,
            Explanation explanation,
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts) {}

    /** Each region has a list of reasons, even an empty one. */
    private record Explained(Plan plan, SortedMap<RegionId, List<String>> reasons) {
        static Explained of(Plan plan) {
            TreeMap<RegionId, List<String>> reasons = new TreeMap<>();
            plan.shares()
                    .keySet()
                    .forEach(region -> reasons.put(region, plan.reasons().getOrDefault(region, List.of())));
            return new Explained(plan, reasons);
        }
    }

    private record Backtested(Backtest.Result result, long reports, Optional<Recorded> recorded) {}

    private record Recorded(BacktestResult result) {}

    private record Moved(BacktestResult.Moved moved, SortedMap<RegionId, BacktestResult.Change> regions) {
        static Moved of(BacktestResult.Moved moved) {
            TreeMap<RegionId, BacktestResult.Change> regions = new TreeMap<>();
            moved.changes().forEach(change -> regions.put(change.region(), change));
            return new Moved(moved, regions);
        }
    }

    private ResultJson() {}

    /**
     * An object for one replay, an array for several.
     *
     * @param resolvers where the curve of the resolvers comes from, if not from the scripts
     */
    public static String of(List<Replays.Result> results, Optional<String> resolvers) {
        ArrayNode all = REPLAYS.valueToTree(results);
        resolvers.ifPresent(source -> all.forEach(result -> ((ObjectNode) result).put("resolvers", source)));
        return (all.size() == 1 ? all.get(0) : all).toPrettyString() + "\n";
    }

    public static ObjectNode of(ReplayRun.Score score) {
        return REPLAYS.valueToTree(score);
    }

    private static BigDecimal rounded(double value) {
        BigDecimal figure = BigDecimal.valueOf(value)
                .setScale(DECIMALS, RoundingMode.HALF_UP)
                .stripTrailingZeros();
        return figure.scale() < 0 ? figure.setScale(0) : figure;
    }

    /** A past decision, with values and with the sentences for people. */
    public static String of(DecisionSnapshot moment, Optional<String> variant) {
        Optional<Decided> inForce = moment.inForce()
                .map(cause -> new Decided(
                        cause.at(),
                        cause.decision(),
                        cause.explanation(),
                        cause.decision().verdicts()));
        Decided now = new Decided(
                moment.at(),
                moment.now().decision(),
                moment.explanation(),
                moment.now().verdicts());
        return MOMENTS.valueToTree(new Moment(moment, variant, inForce, now)).toPrettyString();
    }

    /** @param reports how many the recordings contain */
    public static String of(Backtest.Result result, long reports) {
        return BACKTESTS
                .valueToTree(new Backtested(result, reports, result.published().map(Recorded::new)))
                .toPrettyString();
    }

    public static String of(TrialReport report) {
        return TRIALS.valueToTree(report).toPrettyString() + "\n";
    }

    public static ArrayNode of(List<WhatIf.Row> rows) {
        ArrayNode all = WHAT_IF.valueToTree(rows);
        all.forEach(row -> row.withObjectProperty("ruling").putIfAbsent("result", all.textNode("allow")));
        return all;
    }

    /** As reports of drills and {@code trimtab audit} show it. */
    public static ObjectNode audit(List<AuditLink> entries, List<String> flaws) {
        return AUDIT.valueToTree(new Audit(entries, flaws));
    }
}

package dev.trimtab.sim.render;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.drill.DrillAudit;
import dev.trimtab.operations.status.Explanation;
import dev.trimtab.sim.engine.DecisionSnapshot;
import dev.trimtab.sim.recording.Backtest;
import dev.trimtab.sim.recording.BacktestResult;
import dev.trimtab.sim.replay.ReplayRun;
import dev.trimtab.sim.replay.Replays;
import dev.trimtab.sim.trial.TrialReport;
import dev.trimtab.sim.whatif.WhatIf;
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

    private static final ObjectMapper RESULTS =
            new JsonOutput().as(Duration.class, Duration::toSeconds).mapper();

    private static final ObjectMapper REPLAYS = new JsonOutput()
            .as(double.class, ResultJson::rounded)
            .as(Double.class, ResultJson::rounded)
            .mapper();

    private static final ObjectMapper BACKTESTS = new JsonOutput()
            .as(double.class, value -> BigDecimal.valueOf(value).setScale(DECIMALS, RoundingMode.HALF_UP))
            .mapper();

    /** A past decision has fewer fields than one in the API. */
    private static final ObjectMapper MOMENTS = new JsonOutput()
            .mapper()
            .addMixIn(Verdict.class, BriefVerdict.class)
            .addMixIn(Vote.class, BriefVote.class);

    @JsonIncludeProperties({"state", "since", "attribution", "reason", "votes"})
    private interface BriefVerdict {}

    @JsonIncludeProperties({"vantage", "network", "state", "reason"})
    private interface BriefVote {}

    /** The API calls {@code result} {@code outcome}. */
    private record Rule(
            @JsonProperty("rule") String rule,
            @JsonProperty("result") RuleResult.Outcome outcome,
            @JsonProperty("numbers") String reason,
            @JsonProperty("lifts") String lifts) {
        static Rule of(RuleResult result) {
            return new Rule(result.rule(), result.outcome(), result.reason(), result.lifts());
        }
    }

    private record Moment(
            @JsonProperty("id") String id,
            @JsonProperty("variant") Optional<String> variant,
            @JsonProperty("at") Instant at,
            @JsonProperty("defaultRegion") String defaultRegion,
            @JsonProperty("inForce") Optional<Decided> inForce,
            @JsonProperty("decision") Decided decision) {}

    private record Decided(
            @JsonProperty("at") Instant at,
            @JsonProperty("disposition") Decision.Disposition disposition,
            @JsonProperty("because") String because,
            @JsonProperty("text") List<String> text,
            @JsonProperty("plan") Optional<Explained> plan,
            @JsonProperty("rules") List<Rule> rules,
            @JsonProperty("verdicts") SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts) {
        Decided(
                Instant at,
                Decision decision,
                Explanation explanation,
                SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts) {
            this(
                    at,
                    decision.disposition(),
                    decision.because(),
                    explanation.text(),
                    decision.wanted().map(Explained::of),
                    decision.rules().stream().map(Rule::of).toList(),
                    verdicts);
        }
    }

    /** Each region has a list of reasons, even an empty one. */
    private record Explained(
            @JsonProperty("digest") String digest,
            @JsonProperty("shares") SortedMap<RegionId, Shares> shares,
            @JsonProperty("reasons") SortedMap<RegionId, List<String>> reasons) {
        static Explained of(Plan plan) {
            TreeMap<RegionId, List<String>> reasons = new TreeMap<>();
            plan.shares()
                    .keySet()
                    .forEach(region -> reasons.put(region, plan.reasons().getOrDefault(region, List.of())));
            return new Explained(plan.digest(), plan.shares(), reasons);
        }
    }

    private record Backtested(
            @JsonUnwrapped Backtest.Result result,
            @JsonProperty("reports") long reports,

            @JsonProperty("recorded") @JsonInclude(NON_ABSENT)
            Optional<Recorded> recorded) {}

    private record Recorded(
            @JsonProperty("moves") List<BacktestResult.Moved> moves,
            @JsonProperty("failedLookMinutes") double failedProbeMinutes) {
        static Recorded of(BacktestResult result) {
            return new Recorded(result.moves(), result.failedProbeMinutes());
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
        return MOMENTS.valueToTree(
                        new Moment(moment.script().id(), variant, moment.at(), moment.defaultRegion(), inForce, now))
                .toPrettyString();
    }

    /** @param reports how many the recordings contain */
    public static String of(Backtest.Result result, long reports) {
        return BACKTESTS
                .valueToTree(new Backtested(result, reports, result.published().map(Recorded::of)))
                .toPrettyString();
    }

    public static String of(TrialReport report) {
        return RESULTS.valueToTree(report).toPrettyString() + "\n";
    }

    public static ArrayNode of(List<WhatIf.Row> rows) {
        return RESULTS.valueToTree(rows);
    }

    /** As reports of drills and {@code trimtab audit} show it. */
    public static ObjectNode audit(List<AuditLink> entries, List<String> flaws) {
        return RESULTS.valueToTree(new DrillAudit(entries, flaws, Optional.empty()));
    }
}

package dev.trimtab.operations.status;

import dev.trimtab.core.health.Attribution;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.RegionSummary;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.StateWithRelapses;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.operations.text.Sentence;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains a decision in sentences for an operator: first the decision and what to do, then the verdicts with their
 * votes, the plan and the safety rules, each with numbers.
 *
 * @param decision the decision itself, for programs
 * @param headline what was decided, and what the operator can do now
 * @param evidence verdict, attribution, state and failing votes of each target; regions with the same text share a
 *     sentence
 * @param plan shares and reasons; regions with the same text share a sentence
 * @param rules the result of each safety rule, or one sentence when no rule was evaluated
 */
public record Explanation(
        Decision decision, String headline, List<String> evidence, List<String> plan, List<String> rules) {
    public Explanation {
        evidence = List.copyOf(evidence);
        plan = List.copyOf(plan);
        rules = List.copyOf(rules);
    }

    public static Explanation of(NameSpec name, Decision decision, TargetStates targetStates, Instant now) {
        return of(name, decision, decision.verdicts(), targetStates, now);
    }

    /** @param verdicts shown instead of those in the decision, which may have none */
    public static Explanation of(
            NameSpec name,
            Decision decision,
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
            TargetStates targetStates,
            Instant now) {
        List<String> evidence = new ArrayList<>();
        for (TargetSpec target : name.targets()) {
            evidence.addAll(evidence(target.cdn(), verdicts, targetStates, now));
        }
        List<String> plan = decision.wanted()
                .map(Explanation::plan)
                .orElseGet(() -> List.of("Plan: none; " + decision.because() + "."));
        return new Explanation(decision, headline(name, decision), evidence, plan, rules(decision));
    }

    /** All sentences, in this order. JSON output names this method in a list of fields. */
    public List<String> text() {
        List<String> text = new ArrayList<>();
        text.add(headline);
        text.addAll(evidence);
        text.addAll(plan);
        text.addAll(rules);
        return text;
    }

    private static String headline(NameSpec name, Decision decision) {
        return switch (decision.disposition()) {
            case KEEP ->
                decision.failingWithUsers().isEmpty()
                        ? Sentence.DECISION_KEEP.text() + "."
                        : sentence(Sentence.DECISION_NOTHING_BETTER, decision.because());
            case WRITE -> sentence(Sentence.DECISION_WRITE, decision.because());
            case HOLD -> held(decision);
            case RECORD_ONLY -> recorded(name, decision);
            case AWAIT_APPROVAL -> waits(name, decision);
            case STAND_BY -> sentence(Sentence.DECISION_STANDS_BY, decision.sentence());
        };
    }

    private static String sentence(Sentence sentence, String reason) {
        return sentence.with("reason", reason) + ".";
    }

    private static String recorded(NameSpec name, Decision decision) {
        String why = name.steered()
                ? Sentence.OBSERVED.text() + ": " + decision.sentence() + ". " + Sentence.TO_LET_IT_WRITE.text()
                : Sentence.NOTHING_WRITTEN.with("reason", name.notSteeredBecause());
        return sentence(Sentence.DECISION_RECORD_ONLY, why);
    }

    private static String waits(NameSpec name, Decision decision) {
        String why = Sentence.PLAN_WAITS.with("names", name.name().withoutDot(), "reason", ": " + decision.because());
        return sentence(Sentence.DECISION_WAITS, why)
                + decision.wanted()
                        .map(plan -> helps(new Remedy.Approve(name.name(), plan.digest())))
                        .orElse("");
    }

    private static String held(Decision decision) {
        if (decision.heldBy().isEmpty()) {
            return sentence(Sentence.DECISION_HOLD, Sentence.NOTHING_WRITTEN.with("reason", decision.because()));
        }
        RuleResult hold = decision.heldBy().get();
        return sentence(Sentence.DECISION_HOLD, Phrases.held(hold)) + helps(new Remedy.Advice(hold.lifts()));
    }

    private static String helps(Remedy remedy) {
        return " What helps: " + remedy.text() + ".";
    }

    /** Verdict and state of one target by region, with the votes that say it fails. */
    private static List<String> evidence(
            CdnId cdn,
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
            TargetStates targetStates,
            Instant now) {
        TreeMap<RegionId, String> texts = new TreeMap<>();
        verdicts.forEach((region, byCdn) -> texts.put(
                region,
                verdict(Optional.ofNullable(byCdn.get(cdn)), targetStates)
                        + targetState(targetStates.of(region, cdn), now)));
        return RegionSummary.of(texts, verdicts.size()).stream()
                .map(summary -> cdn + " " + summary.where("in ") + ": " + summary.what()
                        + VoteSummary.against(summary.regions().stream()
                                .flatMap(region -> votes(verdicts.get(region), cdn))
                                .toList())
                        + ".")
                .toList();
    }

    private static Stream<Vote> votes(@Nullable SortedMap<CdnId, Verdict> region, CdnId cdn) {
        Verdict verdict = region == null ? null : region.get(cdn);
        return verdict == null ? Stream.empty() : verdict.votes().stream();
    }

    private static List<String> plan(Plan wanted) {
        TreeMap<RegionId, String> planned = new TreeMap<>();
        wanted.shares().forEach((region, shares) -> {
            List<String> reasons =
                    Optional.ofNullable(wanted.reasons().get(region)).orElse(List.of());
            planned.put(region, shares + (reasons.isEmpty() ? "" : "; " + String.join("; ", reasons)));
        });
        return RegionSummary.of(planned, planned.size()).stream()
                .map(summary -> "Plan " + summary.where("for ") + ": " + summary.what() + ".")
                .toList();
    }

    private static String verdict(Optional<Verdict> verdict, TargetStates targetStates) {
        return verdict.map(known -> known.state() + " since "
                        + targetStates.since(known).truncatedTo(ChronoUnit.SECONDS) + ", "
                        + known.reason()
                        + (known.attribution() == Attribution.NONE ? "" : "; fault in " + where(known.attribution())))
                .orElse("no verdict yet");
    }

    private static String where(Attribution attribution) {
        return switch (attribution) {
            case NONE -> "nothing";
            case EDGE -> "the CDN";
            case ORIGIN -> "the origin behind the CDN";
            case PATH -> "the path between the CDN and the origin";
            case TARGET_DNS -> "the DNS names of the CDN";
            case CHALLENGE -> "a challenge page that the CDN shows instead of ours";
            case PROBE_REPUTATION -> "the reputation of one agent, not the CDN";
            case OURSELVES -> "our own agents";
        };
    }

    private static String targetState(StateWithRelapses targetState, Instant now) {
        return switch (targetState.state()) {
            case TargetState.In in -> "; gets users by its weight";
            case TargetState.Out out ->
                "; out since " + out.since().truncatedTo(ChronoUnit.SECONDS) + ", "
                        + out.returnsAt()
                                .map(at -> now.isBefore(at)
                                        ? "hold-down until " + at.truncatedTo(ChronoUnit.SECONDS)
                                                + " if it stays healthy"
                                        : "hold-down is over")
                                .orElse("hold-down of " + out.holdDownText() + " starts when it is healthy");
            case TargetState.Eased eased ->
                "; reduced to at most " + Shares.percent(eased.capBp()) + " since "
                        + eased.steppedAt().truncatedTo(ChronoUnit.SECONDS);
            case TargetState.Returning returning ->
                "; returning in steps, at most " + Shares.percent(returning.capBp()) + " since" + " "
                        + returning.steppedAt().truncatedTo(ChronoUnit.SECONDS);
            case TargetState.Drained drained -> "; drained by " + drained.interventionId();
        };
    }

    private static List<String> rules(Decision decision) {
        if (decision.rules().isEmpty()) {
            return List.of("No safety rule was evaluated, because nothing would change.");
        }
        return decision.rules().stream()
                .map(result -> "Rule " + result.rule() + " "
                        + outcome(result.outcome())
                        + ": " + result.reason() + "."
                        + (result.holds() ? " To lift it: " + result.lifts() + "." : ""))
                .toList();
    }

    private static String outcome(RuleResult.Outcome outcome) {
        return switch (outcome) {
            case ALLOWS -> "allows";
            case HOLDS -> "blocks the plan";
            case OVERRIDDEN -> "would block the plan, but is overridden";
        };
    }

    /** Summarises the votes of agents that see a target fail. Equal votes are combined. */
    private static final class VoteSummary {
        /** At most this many agents are named; the others are counted. */
        private static final int NAMED_MAX = 6;

        private VoteSummary() {}

        /** Empty when all votes are HEALTHY. */
        static String against(List<Vote> votes) {
            Map<String, SequencedSet<String>> readings = new LinkedHashMap<>();
            votes.stream()
                    .filter(vote -> vote.state() != HealthState.HEALTHY)
                    .forEach(vote -> readings.computeIfAbsent(
                                    vote.state() + ": " + vote.reason(), added -> new LinkedHashSet<>())
                            .add(vote.vantage() + " (" + vote.network() + ")"));
            List<String> parts = new ArrayList<>();
            readings.forEach((reading, vantages) ->
                    parts.add("; " + names(vantages) + (vantages.size() == 1 ? " reports " : " report ") + reading));
            return String.join("", parts);
        }

        private static String names(SequencedSet<String> vantages) {
            List<String> named = vantages.stream().limit(NAMED_MAX).toList();
            int others = vantages.size() - named.size();
            return String.join(", ", named) + (others == 0 ? "" : " and " + others + " more agents");
        }
    }
}

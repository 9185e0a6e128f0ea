package dev.trimtab.core.safety;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.TargetStates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The decision for one name in one round.
 *
 * @param current the published plan when the decision was made; empty before the first plan
 * @param wanted the new plan; empty when no plan is possible
 * @param move the kind of change
 * @param heldBy the first safety rule that blocks the plan, or what else is missing for it; empty when nothing does
 * @param disposition what happens with the plan
 * @param because the reason, in one sentence
 * @param verdicts the verdicts behind the decision, with votes and attribution
 * @param rules the result of each safety rule; empty when nothing changes, because the rules are not evaluated then
 */
@JsonPropertyOrder({"at", "move", "disposition", "because"})
public record Decision(
        Optional<Plan> current,
        @JsonProperty("plan") Optional<Plan> wanted,
        @JsonProperty("move") Move move,
        Optional<RuleResult> heldBy,
        @JsonProperty("disposition") Disposition disposition,
        @JsonProperty("because") String because,
        @JsonProperty("at") Instant at,
        SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
        @JsonProperty("rules") List<RuleResult> rules) {
    public Decision {
        verdicts = ImmutableMaps.sorted(verdicts);
        rules = List.copyOf(rules);
    }

    /** A decision for which no safety rule was evaluated. */
    public Decision(
            Optional<Plan> wanted,
            Move move,
            Optional<RuleResult> heldBy,
            Disposition disposition,
            String because,
            Instant at) {
        this(Optional.empty(), wanted, move, heldBy, disposition, because, at, new TreeMap<>(), List.of());
    }

    /** A decision with this disposition, unless one of the results holds it. */
    static Decision of(
            Situation situation,
            Optional<Plan> wanted,
            Move move,
            Disposition disposition,
            String because,
            List<RuleResult> results) {
        Optional<RuleResult> hold = RuleResult.firstHold(results);
        return new Decision(
                situation.current(),
                wanted,
                move,
                hold,
                hold.isPresent() ? Disposition.HOLD : disposition,
                because,
                situation.now(),
                situation.verdicts(),
                results);
    }

    /** A copy with other results of the safety rules. */
    Decision with(List<RuleResult> results) {
        return new Decision(current, wanted, move, heldBy, disposition, because, at, verdicts, results);
    }

    /** A held decision that also names what holds another one. */
    Decision and(Decision other) {
        List<RuleResult> all = Stream.concat(
                        rules.stream(), other.rules.stream().filter(RuleResult::holds))
                .distinct()
                .toList();
        return alsoBecause(other.because).with(all);
    }

    Decision alsoBecause(String reason) {
        String both = because.contains(reason) ? because : because + " | " + reason;
        return new Decision(current, wanted, move, heldBy, disposition, both, at, verdicts, rules);
    }

    /** The same decision at another time, with other verdicts. */
    Decision at(Instant time, SortedMap<RegionId, SortedMap<CdnId, Verdict>> others) {
        return new Decision(current, wanted, move, heldBy, disposition, because, time, others, rules);
    }

    /** Whether the plan is written. */
    public boolean writes() {
        return disposition == Disposition.WRITE;
    }

    /** Whether the plan equals the published one. */
    public boolean keeps() {
        return disposition == Disposition.KEEP;
    }

    /** Whether a safety rule or missing information blocks the plan. */
    public boolean holds() {
        return disposition == Disposition.HOLD;
    }

    /** The rule that holds an operator's drain or pin. */
    public Optional<RuleResult> refusal() {
        return heldBy.filter(hold -> move == Move.OPERATOR);
    }

    /** The targets that users leave, by region. */
    public List<TargetStates.Key> sources() {
        List<TargetStates.Key> losing = new ArrayList<>();
        if (current.isPresent() && wanted.isPresent()) {
            wanted.get()
                    .shares()
                    .forEach((region, after) -> current.get().in(region).bp().forEach((cdn, bp) -> {
                        if (after.of(cdn) < bp) {
                            losing.add(new TargetStates.Key(region, cdn));
                        }
                    }));
        }
        return losing;
    }

    /** CDNs that lose share in at least one region. */
    public SortedSet<CdnId> loses() {
        return sources().stream().map(TargetStates.Key::cdn).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The verdicts on a CDN in the regions where it loses share. */
    public Stream<Verdict> verdictsWhereLeft(CdnId cdn) {
        return sources().stream()
                .filter(from -> from.cdn().equals(cdn))
                .flatMap(from -> Stream.ofNullable(verdicts.get(from.region())))
                .flatMap(byCdn -> Stream.ofNullable(byCdn.get(cdn)));
    }

    /** CDNs that fail in a region where they have users. */
    public SortedSet<CdnId> failingWithUsers() {
        TreeSet<CdnId> failing = new TreeSet<>();
        current.ifPresent(plan -> verdicts.forEach((region, byCdn) -> byCdn.forEach((cdn, verdict) -> {
            if (verdict.state().fails() && plan.in(region).of(cdn) > 0) {
                failing.add(cdn);
            }
        })));
        return failing;
    }

    /** Describes the change; starts with "would change" when the plan is not written. */
    public String sentence() {
        boolean changes = wanted.filter(
                        plan -> current.filter(plan::sameSharesAs).isEmpty())
                .isPresent();
        return !writes() && !keeps() && changes ? "would change " + because : because;
    }

    /** What happens with a plan. */
    public enum Disposition {
        /** The plan equals the published one. */
        KEEP,
        WRITE,
        /** A safety rule or missing information blocks the plan. DNS is not changed. */
        HOLD,
        /** Mode {@code observe}: the decision is recorded and DNS is not changed. */
        RECORD_ONLY,
        /** Mode {@code recommend}, or a manual return: an operator has to approve the plan by its digest. */
        AWAIT_APPROVAL,
        /** This controller is not the leader, or a freeze is in force. */
        STAND_BY
    }

    @JsonProperty("ruling")
    public RuleResult.Ruling ruling() {
        return RuleResult.Ruling.of(heldBy);
    }

    @JsonProperty("planDigest")
    Optional<String> planDigest() {
        return wanted.map(Plan::digest);
    }
}

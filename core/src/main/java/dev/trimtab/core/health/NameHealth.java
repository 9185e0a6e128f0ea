package dev.trimtab.core.health;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.spec.Voters;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/** The verdicts of one name and the baselines of its targets. Immutable. */
public final class NameHealth {
    private static final int SECONDS_A_MINUTE = 60;

    /** The state before the first report. */
    public static final NameHealth NONE = new NameHealth(new TreeMap<>(), new TreeMap<>(), Instant.EPOCH, Instant.MIN);

    private final SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts;
    private final SortedMap<RegionId, SortedMap<CdnId, Baseline>> baselines;
    private final Instant evaluatedAt;
    private final Instant validUntil;

    private NameHealth(
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
            SortedMap<RegionId, SortedMap<CdnId, Baseline>> baselines,
            Instant evaluatedAt,
            Instant validUntil) {
        this.verdicts = verdicts;
        this.baselines = baselines;
        this.evaluatedAt = evaluatedAt;
        this.validUntil = validUntil;
    }

    /** Assumed or known verdicts, without the numbers behind them. */
    public static NameHealth of(SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts) {
        return new NameHealth(verdicts, new TreeMap<>(), Instant.EPOCH, Instant.MIN);
    }

    /** By region and CDN. */
    public SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts() {
        return verdicts;
    }

    /**
     * Until when the verdicts need no new evaluation, provided that the name is not among {@link
     * HealthSnapshot#changedNames()} and the configuration stays the same. Numbers are refreshed once a minute.
     */
    public Instant validUntil() {
        return validUntil;
    }

    /** Whether the verdicts are still valid and cover these regions, under the same conditions. */
    public boolean holds(List<RegionId> regions, Instant now) {
        return now.isBefore(validUntil) && !now.isBefore(evaluatedAt) && RegionId.same(verdicts, regions);
    }

    /** A copy that is no longer valid. */
    public NameHealth expired() {
        return new NameHealth(verdicts, baselines, evaluatedAt, Instant.MIN);
    }

    /**
     * Evaluates the name with this snapshot. {@link Voters} says which agents count in a region.
     *
     * @param hasUsers whether DNS may send users to a target
     */
    public NameHealth next(
            Spec spec,
            NameSpec name,
            List<RegionId> regions,
            HealthSnapshot snapshot,
            BiPredicate<RegionId, CdnId> hasUsers,
            Instant now) {
        List<CheckView> all = snapshot.checks(name.name());
        TreeMap<RegionId, SortedMap<CdnId, Verdict>> nextVerdicts = new TreeMap<>();
        TreeMap<RegionId, SortedMap<CdnId, Baseline>> nextBaselines = new TreeMap<>();
        for (RegionId region : regions) {
            Voters voters = new Voters(region, regions);
            boolean hasOwn = voters.hasOwn(spec.vantages().values());
            List<CheckView> own = hasOwn ? from(all, voters::isOwn) : all;
            List<CheckView> voting = own.size() < all.size() ? from(all, voters::represents) : own;
            SortedMap<CdnId, Baseline> known = baselines.getOrDefault(region, Collections.emptySortedMap());
            BiFunction<CdnId, List<CheckView>, TargetEvaluation> evaluate = (cdn, checks) ->
                    new TargetEvaluation(spec.cdn(cdn), name, checks, known.getOrDefault(cdn, Baseline.INITIAL), now);
            Function<List<CheckView>, List<TargetEvaluation>> evaluateAll = checks -> name.targets().stream()
                    .map(target -> evaluate.apply(target.cdn(), checksOf(target.cdn(), checks)))
                    .toList();
            SortedMap<CdnId, Verdict> before = verdicts.getOrDefault(region, Collections.emptySortedMap());
            Optional<AllAgentsOfAnswer> shared = voting.size() > own.size()
                    ? Optional.of(new AllAgentsOfAnswer(
                            evaluateAll.apply(own),
                            evaluateAll.apply(voting),
                            cdn -> hasUsers.test(region, cdn) && spec.cdn(cdn).usableShareBp() == Shares.WHOLE,
                            RegionsOfAnswer.users(spec, voters),
                            evaluate))
                    : Optional.empty();
            List<TargetEvaluation> evaluations =
                    shared.isEmpty() ? evaluateAll.apply(own) : shared.get().deciding(before);
            TreeMap<CdnId, Baseline> learned = new TreeMap<>();
            for (TargetEvaluation evaluation : evaluations) {
                CdnId cdn = evaluation.cdn();
                Baseline baseline = known.getOrDefault(cdn, Baseline.INITIAL);
                learned.put(cdn, baseline.next(evaluation, evaluatedAt, now));
            }
            nextBaselines.put(region, ImmutableMaps.sorted(learned));
            List<TargetEvaluation> deciding =
                    BrokenRequests.without(evaluations, cdn -> hasUsers.test(region, cdn), evaluate);
            nextVerdicts.put(region, ImmutableMaps.sorted(verdicts(name, region, deciding, shared, before, now)));
        }
        boolean clean = true;
        for (CheckView check : all) {
            clean &= check.checkState().history().clean();
        }
        return new NameHealth(
                ImmutableMaps.sorted(nextVerdicts),
                ImmutableMaps.sorted(nextBaselines),
                now,
                refreshAt(name, clean, now));
    }

    private static List<CheckView> from(List<CheckView> all, Predicate<VantageSpec> vantages) {
        return all.stream().filter(check -> vantages.test(check.vantage())).toList();
    }

    private static List<CheckView> checksOf(CdnId cdn, List<CheckView> all) {
        List<CheckView> checks = new ArrayList<>();
        for (CheckView check : all) {
            if (check.check().target().cdn().equals(cdn)) {
                checks.add(check);
            }
        }
        return checks;
    }

    /** The names are refreshed at different seconds of a minute, except those with failures in the last half hour. */
    private static Instant refreshAt(NameSpec name, boolean clean, Instant now) {
        long second = now.getEpochSecond();
        long minuteEnds = second - Math.floorMod(second, SECONDS_A_MINUTE) + SECONDS_A_MINUTE;
        long offset = Math.floorMod(name.name().hashCode(), SECONDS_A_MINUTE);
        long ownMinuteEnds = second - Math.floorMod(second + offset, SECONDS_A_MINUTE) + SECONDS_A_MINUTE;
        return Instant.ofEpochSecond(clean ? ownMinuteEnds : Math.min(ownMinuteEnds, minuteEnds));
    }

    private static SortedMap<CdnId, Verdict> verdicts(
            NameSpec name,
            RegionId region,
            List<TargetEvaluation> evaluations,
            Optional<AllAgentsOfAnswer> shared,
            SortedMap<CdnId, Verdict> before,
            Instant now) {
        Map<CdnId, AffectedUsers> affected =
                shared.map(agents -> agents.affected(evaluations)).orElse(Map.of());
        FaultAttributor attributor = new FaultAttributor(evaluations, affected);
        TreeMap<CdnId, Verdict> next = new TreeMap<>();
        List<Vote> votes = List.of();
        for (TargetEvaluation evaluation : evaluations) {
            FaultAttributor.Finding finding = attributor.find(evaluation);
            Verdict last = before.get(evaluation.cdn());
            votes = Votes.of(evaluation.votes(), last == null ? votes : last.votes());
            String reason =
                    finding.reason().isEmpty() ? evaluation.reason() : evaluation.reason() + "; " + finding.reason();
            Instant since = Optional.ofNullable(last)
                    .filter(old -> old.state() == finding.state()
                            || (old.state().fails() && finding.state().fails()))
                    .map(old -> ClockSkewGuard.happened(old.since(), now))
                    .orElse(now);
            Instant sameUseSince = Optional.ofNullable(last)
                    .filter(old -> old.state().usable() == finding.state().usable())
                    .map(old -> ClockSkewGuard.happened(old.sameUseSince(), now))
                    .orElse(now);
            Optional<AffectedUsers> users = Optional.ofNullable(affected.get(evaluation.cdn()));
            // A target that is down in some regions can prove itself only in the others.
            Function<TargetEvaluation, List<CheckView>> failingChecks =
                    users.filter(AffectedUsers::regionalOutage).isPresent()
                            ? shared.orElseThrow()::checks
                            : TargetEvaluation::checks;
            next.put(
                    evaluation.cdn(),
                    new Verdict(
                            last == null ? new TargetId(name.name(), evaluation.cdn()) : last.target(),
                            region,
                            finding.state(),
                            since,
                            evaluation.cause(),
                            evaluation.quorumResult().reporting(),
                            evaluation.quorumResult().agreeing(),
                            votes,
                            last != null && last.reason().equals(reason) ? last.reason() : reason,
                            finding.attribution(),
                            users.isEmpty()
                                    ? evaluation.evidence()
                                    : evaluation.evidence().with(users.get()),
                            proof(name, evaluation.cdn(), evaluations, failingChecks),
                            sameUseSince));
        }
        return next;
    }

    /** For each failing target, which networks show that this target works. Not computed when no target fails. */
    private static RecoveryProof proof(
            NameSpec name,
            CdnId target,
            List<TargetEvaluation> evaluations,
            Function<TargetEvaluation, List<CheckView>> failingChecks) {
        TreeMap<CdnId, RecoveryProof.Networks> after = new TreeMap<>();
        for (TargetEvaluation other : evaluations) {
            if (other.state() == Verdict.State.UNHEALTHY && !other.cdn().equals(target)) {
                after.put(other.cdn(), RecoveryProof.Networks.of(failingChecks.apply(other), target));
            }
        }
        return after.isEmpty()
                ? RecoveryProof.NOTHING_FAILS
                : new RecoveryProof(name.quorum().networks(), after);
    }
}

package dev.trimtab.operations.status;

import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.RegionSummary;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.text.Sentence;
import dev.trimtab.operations.text.Times;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * What the users of one name in one region get now: which CDN, and how many of them errors. Everything that operators
 * read comes from here. The plan says only what comes next.
 *
 * @param answered where DNS sends the users
 * @param failing the targets with users that fail, completely or in part
 */
public record Impact(NameView name, RegionId region, AnsweredShares answered, List<FailingShare> failing) {
    public Impact {
        failing = List.copyOf(failing);
    }

    /** @param faults of the targets */
    static Impact of(RoundView round, NameView name, RegionId region, SortedMap<CdnId, TargetFault> faults) {
        SortedMap<CdnId, Verdict> verdicts = name.verdicts().getOrDefault(region, new TreeMap<>());
        AnsweredShares answered = AnsweredShares.of(round, name, region);
        // Users get no plan of ours as long as another writer's records answer.
        boolean ours = name.syncStatuses().isEmpty()
                || name.syncStatuses().values().stream()
                        .anyMatch(status -> status.others().isEmpty());
        ToIntFunction<CdnId> plannedBp = cdn -> name.publication()
                .filter(published -> !name.foreign())
                .map(published -> published.plan().in(region).of(cdn))
                .orElse(answered.asking(cdn));
        List<FailingShare> failing = new ArrayList<>();
        for (Verdict verdict : verdicts.values()) {
            CdnId cdn = verdict.target().cdn();
            TargetFault fault = faults.get(cdn);
            int planned = plannedBp.applyAsInt(cdn);
            if (fault != null && (answered.users(cdn) > 0 || (ours && planned > 0))) {
                failing.add(new FailingShare(
                        name,
                        region,
                        cdn,
                        planned,
                        answered,
                        fault,
                        since(name, verdict, fault, verdicts),
                        cause(verdict, fault)));
            }
        }
        faults.forEach((cdn, fault) -> {
            if (!verdicts.containsKey(cdn)
                    && answered.users(cdn) > 0
                    && name.targetStates().of(region, cdn).state() instanceof TargetState.Out out) {
                failing.add(new FailingShare(
                        name,
                        region,
                        cdn,
                        plannedBp.applyAsInt(cdn),
                        answered,
                        fault,
                        name.targetStates()
                                .of(region, cdn)
                                .faults()
                                .failingSince()
                                .orElse(out.since()),
                        "no longer configured"));
            }
        });
        return new Impact(name, region, answered, failing);
    }

    /**
     * Whether the records of a name may send users to a target that is down, or to a sorry page. A failover can be blocked only
     * then.
     */
    public static boolean onFailingTarget(Spec spec, NameView name) {
        if (name.publication().isEmpty()) {
            return false;
        }
        for (SortedMap<CdnId, Verdict> byCdn : name.verdicts().values()) {
            for (Verdict verdict : byCdn.values()) {
                if (TargetFault.down(spec, name, verdict)
                        && hasShare(name.publication().get(), name, verdict.region(), verdict)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean hasShare(Publication published, NameView name, RegionId region, Verdict verdict) {
        CdnId cdn = verdict.target().cdn();
        return published.plan().in(region).of(cdn) > 0
                || name.syncStatuses().values().stream().anyMatch(status -> status.mayAnswer(region, cdn));
    }

    private static Instant since(
            NameView name, Verdict verdict, TargetFault fault, SortedMap<CdnId, Verdict> verdicts) {
        return verdict.votes().stream()
                .filter(vote -> fault.only().containsKey(vote.network()) && vote.state() == HealthState.UNHEALTHY)
                .map(Vote::since)
                .min(Comparator.naturalOrder())
                .orElseGet(() -> since(name, verdict, verdicts));
    }

    /** For users of a sorry page, the outage began when the last other target failed. */
    private static Instant since(NameView name, Verdict verdict, SortedMap<CdnId, Verdict> verdicts) {
        return verdict.state() != Verdict.State.UNKNOWN
                ? name.targetStates().since(verdict)
                : verdicts.values().stream()
                        .filter(other -> other.state().fails())
                        .map(name.targetStates()::since)
                        .max(Comparator.naturalOrder())
                        .or(() -> name.publication().map(Publication::at))
                        .orElse(Instant.EPOCH);
    }

    private static String cause(Verdict verdict, TargetFault fault) {
        return verdict.state() == Verdict.State.UNKNOWN
                ? FailingShare.SORRY_PAGE
                : verdict.cause()
                        .or(() -> verdict.votes().stream()
                                .filter(vote -> fault.only().containsKey(vote.network()))
                                .flatMap(vote -> vote.cause().stream())
                                .findFirst())
                        .map(cause -> cause.word())
                        .orElse(verdict.state().fails() ? "failing" : "");
    }

    /** What users of a name get who are known to get no errors, and why that differs from what DNS answers. */
    static String noErrors(NameView name, List<Impact> impacts, Instant now) {
        String users = shares(impacts, AnsweredShares::users);
        List<String> sentences = new ArrayList<>();
        sentences.add(Sentence.NO_ERRORS.with(
                "names", Phrases.names(new TreeSet<>(List.of(name.spec().name())))));
        if (impacts.stream()
                .map(Impact::answered)
                .allMatch(shares -> shares.users().equals(shares.asking()))) {
            sentences.add(users.isEmpty() ? Sentence.NO_ANSWERS.text() : Sentence.THEY_GET.with("shares", users));
            return String.join(". ", sentences);
        }
        if (!users.isEmpty()) {
            sentences.add(Sentence.OTHER_SHARES.with("shares", users));
        }
        sentences.add(Sentence.OLD_ANSWERS.text()
                + impacts.stream()
                        .flatMap(impact -> impact.answered().expires().stream())
                        .max(Comparator.naturalOrder())
                        .map(until -> Sentence.LAST_ONES.with("until", Times.of(until, now)))
                        .orElse(""));
        String answers = shares(impacts, AnsweredShares::asking);
        if (!answers.isEmpty()) {
            sentences.add(Sentence.NEW_ANSWERS.with("shares", answers));
        }
        return String.join(". ", sentences);
    }

    /** The shares of all regions in words, without those that round to 0 %; empty when none is known. */
    private static String shares(List<Impact> impacts, Function<AnsweredShares, SortedMap<CdnId, Integer>> which) {
        TreeMap<RegionId, String> shares = new TreeMap<>();
        impacts.forEach(impact -> shares.put(
                impact.region(),
                which.apply(impact.answered()).entrySet().stream()
                        .filter(cdn -> !Phrases.share(cdn.getValue()).equals(Phrases.share(0)))
                        .map(cdn -> cdn.getKey() + " " + Phrases.share(cdn.getValue()))
                        .collect(Collectors.joining(", "))));
        shares.values().removeIf(String::isEmpty);
        return shares.isEmpty()
                ? ""
                : RegionSummary.of(shares, shares.size()).stream()
                        .map(group -> group.what() + (shares.size() == 1 ? "" : " " + group.where("in ")))
                        .collect(Collectors.joining("; "));
    }
}

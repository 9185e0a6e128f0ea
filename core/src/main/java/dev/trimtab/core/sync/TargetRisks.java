package dev.trimtab.core.sync;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.TargetSpec;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The CDNs that fail or are not known to work when a plan is made, by region. Two checks before a write use them:
 *
 * <ul>
 *   <li>{@link #unverifiedAnswer} protects against wrong addresses in a new configuration: they replace present answers only after they
 *       were seen to work. The write of an operator's drain or pin does not wait for that.
 *   <li>{@link #worse} protects against a plan that is older than a fault.
 * </ul>
 *
 * @param doubted CDNs that fail in the region, or that work in no region as far as known; their addresses are not added
 *     to the answers there. Sorry pages have no verdict and do not count
 * @param failing CDNs that fail in the region according to a quorum; users must leave them
 * @param avoided targets that must get no more users, whatever an earlier plan says
 * @param servingNothing targets that answer no request, or only with a sorry page
 * @param failureRatios of the targets that have errors, from 0 to 1
 * @param users the part of all users that each region has, from 0 to 1
 */
public record TargetRisks(
        SortedMap<RegionId, SortedSet<CdnId>> doubted,
        SortedMap<RegionId, SortedSet<CdnId>> failing,
        Set<TargetStates.Key> avoided,
        Set<TargetStates.Key> servingNothing,
        Map<TargetStates.Key, Double> failureRatios,
        Map<RegionId, Double> users) {

    /** A write that does some good waits only if it lets this part of all requests fail. */
    private static final int HARM_MIN_BP = 1_000;
    /** When every target works. */
    public static final TargetRisks NONE =
            new TargetRisks(new TreeMap<>(), new TreeMap<>(), Set.of(), Set.of(), Map.of(), Map.of());

    public static TargetRisks of(Situation situation) {
        NameSpec name = situation.name();
        SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts = situation.verdicts();
        if (allWork(name, verdicts)) {
            return NONE;
        }
        TreeSet<CdnId> working = new TreeSet<>();
        TreeMap<RegionId, SortedSet<CdnId>> failing = new TreeMap<>();
        verdicts.forEach((region, byCdn) -> {
            TreeSet<CdnId> failingHere = new TreeSet<>();
            byCdn.forEach((cdn, verdict) -> {
                if (verdict.state() == Verdict.State.UNHEALTHY) {
                    failingHere.add(cdn);
                } else if (verdict.state().usable()) {
                    working.add(cdn);
                }
            });
            failing.put(region, failingHere);
        });
        TreeMap<RegionId, SortedSet<CdnId>> doubted = new TreeMap<>();
        failing.forEach((region, failingHere) -> doubted.put(
                region,
                name.targets().stream()
                        .map(TargetSpec::cdn)
                        .filter(cdn -> situation.spec().cdn(cdn).kind() != CdnKind.STATIC)
                        .filter(cdn -> !working.contains(cdn) || failingHere.contains(cdn))
                        .collect(Collectors.toCollection(TreeSet::new))));
        Map<RegionId, Double> users = situation.regions().stream()
                .collect(Collectors.toMap(
                        region -> region, region -> situation.spec().usersShare(situation.regions(), region)));
        return new TargetRisks(
                doubted, failing, situation.avoided(), situation.servingNothing(), situation.failureRatios(), users);
    }

    private static boolean allWork(NameSpec name, SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts) {
        boolean all = true;
        for (SortedMap<CdnId, Verdict> byCdn : verdicts.values()) {
            for (TargetSpec target : name.targets()) {
                Verdict verdict = byCdn.get(target.cdn());
                all &= verdict != null && verdict.state().usable();
            }
            all &= byCdn.size() == name.targets().size();
        }
        return all;
    }

    /**
     * Whether users are better off without a write.
     *
     * @param gainsBp how each share changes; negative for a loss
     */
    boolean worse(Map<TargetStates.Key, Integer> gainsBp) {
        List<TargetStates.Key> to = gainsBp.keySet().stream()
                .filter(key -> gainsBp.getOrDefault(key, 0) > 0)
                .toList();
        return to.stream().anyMatch(avoided::contains)
                && (onlyToAvoided(gainsBp.keySet(), to) || harmedBp(gainsBp) >= HARM_MIN_BP);
    }

    /** Whether users would go only to avoided targets, and may be better off where they are. Any target may be better than a dead one. */
    private boolean onlyToAvoided(Set<TargetStates.Key> changed, List<TargetStates.Key> to) {
        return avoided.containsAll(to)
                && changed.stream()
                        .anyMatch(from -> !to.contains(from) && (mayWork(from) || servingNothing.containsAll(to)));
    }

    /**
     * How many more requests would fail, less those that the write rescues in any region. From 90 % on
     * a working CDN and 10 % on a dead one, to 82 % on the dead one and 18 % on an origin, that is 72 %. Only users of working targets can
     * be harmed: those of a removed CDN cannot stay.
     */
    private double harmedBp(Map<TargetStates.Key, Integer> gainsBp) {
        double failingBp = 0;
        double workingBp = 0;
        for (Map.Entry<TargetStates.Key, Integer> gain : gainsBp.entrySet()) {
            TargetStates.Key target = gain.getKey();
            double usersBp = gain.getValue() * users.getOrDefault(target.region(), 0.0);
            // An operator may have pinned users to a target that was known to fail.
            if (usersBp < 0 || avoided.contains(target) || mayWork(target)) {
                failingBp += usersBp * failureRatios.getOrDefault(target, 0.0);
            }
            if (mayWork(target)) {
                workingBp += usersBp;
            }
        }
        return Math.min(failingBp, -workingBp);
    }

    private boolean mayWork(TargetStates.Key target) {
        return !avoided.contains(target)
                && !servingNothing.contains(target)
                && !failing.getOrDefault(target.region(), new TreeSet<>()).contains(target.cdn());
    }

    /** Whether no CDN fails in any region. */
    public boolean noneFails() {
        return failing.values().stream().allMatch(Collection::isEmpty);
    }

    /**
     * Why the present answers stay; empty when no unverified address would replace them.
     *
     * @param before our records there, so that a change by another writer can be corrected
     */
    static Optional<String> unverifiedAnswer(
            RecordSet wanted, Snapshot held, Optional<RecordSet> before, DesiredRecords desired) {
        Set<Answer> served = held.byRegion().values().stream()
                .flatMap(List::stream)
                .map(Snapshot.HeldAnswer::answer)
                .collect(Collectors.toCollection(HashSet::new));
        boolean replaces = served.stream()
                .anyMatch(answer -> desired.name().targets().stream()
                        .noneMatch(target -> target.answer().equals(answer)));
        if (!replaces || bringsCommand(desired, held)) {
            return Optional.empty();
        }
        before.map(RecordSet::targets).ifPresent(served::addAll);
        return wanted.byRegion().entrySet().stream()
                .flatMap(entry -> entry.getValue().stream()
                        .filter(answer -> !served.contains(answer.answer()))
                        .filter(answer -> desired.targets()
                                .doubted()
                                .getOrDefault(entry.getKey(), new TreeSet<>())
                                .contains(answer.cdn())))
                .findFirst()
                .map(answer -> "records stay unchanged: the new answer " + answer.answer() + " of " + answer.cdn()
                        + " is not known to work");
    }

    /** Whether the write brings an operator's drain or pin. Once the provider holds that, only the addresses are new. */
    private static boolean bringsCommand(DesiredRecords desired, Snapshot held) {
        return desired.byOperator()
                && !held.generation().equals(desired.publication().generation());
    }
}

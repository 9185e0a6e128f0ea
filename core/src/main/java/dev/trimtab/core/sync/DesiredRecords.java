package dev.trimtab.core.sync;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.DriftDecision;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The records that a name should have at its providers, and what the checks before a write need to know.
 *
 * @param publication the plan
 * @param targetStates what is remembered of each CDN, after the plan
 * @param inherited the newest generation of an earlier leader that the plan is based on
 * @param access whether the providers may be written
 * @param byOperator whether the plan follows an operator's drain or pin, which needs no quorum
 * @param evidenceAt arrival time of the reports behind the quorum; empty when too few networks report
 * @param targets CDNs that fail or are not known to work
 * @param driftPolicy what to do when another writer changed the records
 * @param drift the stored decisions about earlier changes by other writers
 * @param settled whether every target works and has its users, and the plan is not new. An earlier leader then sent no
 *     plan for the name shortly before it lost its lease
 */
public record DesiredRecords(
        NameSpec name,
        Publication publication,
        TargetStates targetStates,
        Generation inherited,
        Access access,
        boolean byOperator,
        Optional<Instant> evidenceAt,
        TargetRisks targets,
        PublishSpec.Drift driftPolicy,
        SortedMap<ProviderId, DriftDecision> drift,
        boolean settled) {
    static final String TO_FAILING_TARGET =
            "records stay unchanged: the plan would move users to a failing target or a sorry page";

    /** What may be done with the records at the providers. */
    public enum Access {
        WRITE,
        READ_ONLY,
        /** An operator has taken the name over, so the records may be the operator's own. */
        RELEASED
    }

    boolean mayWrite() {
        return access == Access.WRITE;
    }

    /**
     * Without the right to write if an operator has frozen the name, which can happen while a sync waits for its lane. A drain or
     * pin passes a freeze as long as it is in force. {@link SyncDecision} handles a release itself.
     */
    DesiredRecords under(Interventions inForce) {
        boolean frozen = inForce.freezeOf(name.name(), Intervention.Freeze.Scope.EVERYTHING)
                .filter(freeze -> inForce.releaseOf(name.name()).isEmpty())
                .isPresent();
        return mayWrite() && frozen && !(byOperator && inForce.changeSharesOf(name.name()))
                ? new DesiredRecords(
                        name,
                        publication,
                        targetStates,
                        inherited,
                        Access.READ_ONLY,
                        byOperator,
                        evidenceAt,
                        targets,
                        driftPolicy,
                        drift,
                        settled)
                : this;
    }

    boolean released() {
        return access == Access.RELEASED;
    }

    /** How the last change by another writer was handled. A release ends that. */
    Optional<DriftDecision> driftAt(ProviderId provider) {
        return Optional.ofNullable(drift.get(provider)).filter(last -> !released());
    }

    /** Why the plan cannot be written: it has a CDN that is no longer a target. Empty when it has none. */
    Optional<String> removedTarget() {
        return publication.plan().shares().values().stream()
                .flatMap(shares -> shares.bp().keySet().stream())
                .filter(cdn -> name.target(cdn).isEmpty())
                .findFirst()
                .map(cdn ->
                        "records stay unchanged: " + cdn + " is no longer a target, and its users cannot leave yet");
    }

    /**
     * The name with the targets that it had in an older plan. An unknown answer counts as an earlier address only if no CDN
     * was removed: otherwise a CDN that replaces another would get all its users at once.
     */
    NameSpec nameAsIn(Snapshot older) {
        boolean noneRemoved = targetStates.byRegionAndCdn().keySet().stream()
                .allMatch(key -> name.target(key.cdn()).isPresent());
        return older.withRemovedTargets(noneRemoved ? older.withEarlierAddress(name, this::hadUsers) : name);
    }

    /** Whether a target had users by its weight before this plan. */
    private boolean hadUsers(TargetSpec target) {
        return publication.plan().shares().keySet().stream()
                .filter(region -> target.weight(region) > 0)
                .anyMatch(
                        region -> switch (targetStates.of(region, target.cdn()).state()) {
                            case TargetState.In in -> true;
                            case TargetState.Out out -> !out.since().isBefore(publication.at());
                            case TargetState.Eased eased ->
                                eased.capBp() > 0 || !eased.steppedAt().isBefore(publication.at());
                            case TargetState.Returning returning ->
                                returning.since().isBefore(publication.at());
                            case TargetState.Drained drained -> publication.move() == Move.OPERATOR;
                        });
    }

    /**
     * Whether the write is urgent: it moves users away from a failing target, or follows an operator's instruction. A
     * later plan is urgent as well if the provider never took the failover, or if another writer has undone it.
     */
    boolean urgentAfter(ServedShares served) {
        return publication.move() == Move.ESCAPE || publication.move() == Move.OPERATOR || relieves(served);
    }

    /**
     * Why a change waits: it would move users to targets that are {@link TargetRisks#avoided}. A
     * drain, a pin or the mode may keep a plan that is older than a fault. A provider that is behind, or another writer, then serves users
     * better. Empty records are always replaced, and so are unknown addresses that no removed CDN explains.
     */
    Optional<String> toFailingTarget(Change change) {
        ServedShares before = ServedShares.of(change.from());
        ServedShares after = ServedShares.of(change.wanted());
        Map<TargetStates.Key, Integer> gainsBp = new TreeMap<>();
        for (RegionId region : publication.plan().shares().keySet()) {
            // What the targets gain in sum comes from addresses that belong to none of them.
            int fromUnknownBp = 0;
            for (TargetSpec target : name.targets()) {
                int gainBp = after.shareBp(region, target.answer()) - before.shareBp(region, target.answer());
                if (Math.abs(gainBp) >= Shares.PROVIDER_ROUNDING_BP) {
                    gainsBp.put(new TargetStates.Key(region, target.cdn()), gainBp);
                }
                fromUnknownBp += gainBp;
            }
            if (fromUnknownBp >= Shares.PROVIDER_ROUNDING_BP
                    && !change.from().answers().isEmpty()) {
                int gainBp = -fromUnknownBp;
                workingRemovedCdn(region).ifPresent(removed -> gainsBp.put(removed, gainBp));
            }
        }
        return targets.worse(gainsBp) ? Optional.of(TO_FAILING_TARGET) : Optional.empty();
    }

    /**
     * One of the removed CDNs, which stands for all unknown addresses. Empty if any of them had failed. Also empty for a failover or a
     * command: the safety rules have judged its harm to these users.
     */
    private Optional<TargetStates.Key> workingRemovedCdn(RegionId region) {
        List<TargetStates.Key> removed = targetStates.byRegionAndCdn().keySet().stream()
                .filter(key ->
                        key.region().equals(region) && name.target(key.cdn()).isEmpty())
                .toList();
        boolean worked = removed.stream()
                .allMatch(key -> targetStates
                        .of(region, key.cdn())
                        .faults()
                        .failingSince()
                        .isEmpty());
        return removed.stream().findFirst().filter(any -> worked && publication.move() == Move.REBALANCE);
    }

    /** Whether the served records send users to a failing target and the plan does not. */
    boolean relieves(ServedShares served) {
        return targets.failing().entrySet().stream()
                .anyMatch(region -> region.getValue().stream().anyMatch(cdn -> relieves(served, region.getKey(), cdn)));
    }

    private boolean relieves(ServedShares served, RegionId region, CdnId cdn) {
        int planned = publication.plan().in(region).bp().getOrDefault(cdn, 0);
        return name.target(cdn)
                .map(TargetSpec::answer)
                .filter(answer -> served.shareBp(region, answer) > planned)
                .isPresent();
    }
}

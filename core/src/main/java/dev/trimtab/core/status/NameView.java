package dev.trimtab.core.status;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.StepClock;
import dev.trimtab.core.plan.TargetComparison;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.SafetyContext;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.sync.SyncStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * State and decision of one name after a round, as shown by API, command line and metrics.
 *
 * @param verdicts by region and CDN, with votes
 * @param decision of the newest round
 * @param lastMove the newest decision that changed or would have changed shares
 * @param division how its providers can divide shares
 * @param changes times at which shares changed within the last hour
 * @param context other input of the safety rules
 * @param publication the last plan that was accepted for writing
 */
public record NameView(
        NameSpec spec,
        SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
        List<Intervention> interventions,
        TargetStates targetStates,
        Decision decision,
        Optional<Decision> lastMove,
        Optional<Publication> publication,
        SortedMap<ProviderId, SyncStatus> syncStatuses,
        ShareDivision division,
        List<Instant> changes,
        SafetyContext context) {
    /** The regions with separate verdicts and plans: the configured ones, if all providers support that. */
    public List<RegionId> regions() {
        return verdicts.isEmpty() ? spec.regions() : List.copyOf(verdicts.keySet());
    }

    public NameView withSyncStatuses(SortedMap<ProviderId, SyncStatus> newer) {
        return new NameView(
                spec,
                verdicts,
                interventions,
                targetStates,
                decision,
                lastMove,
                publication,
                newer,
                division,
                changes,
                context);
    }

    /** What the control loop remembers of the name, without its decisions about drift. */
    public PlanStore.Memory memory() {
        return new PlanStore.Memory(publication, targetStates, changes);
    }

    /** What the planner knows of the name, except its last change. */
    public Situation situation(RoundView round) {
        return new Situation(
                        round.spec(),
                        spec,
                        regions(),
                        verdicts,
                        effectiveInterventions(),
                        publication.map(Publication::plan),
                        Optional.empty(),
                        targetStates,
                        division,
                        round.signals().concerning(spec),
                        round.gates(),
                        new StepClock(round.at()))
                .withRememberedSlowness();
    }

    /** The interventions with the shares that pins really give, see {@link ShareDivision#effective}. */
    public Interventions effectiveInterventions() {
        return division.effective(new Interventions(interventions), spec.name(), publication.map(Publication::plan));
    }

    /** Whether the published plan gives a CDN users in any region. It may do so for one that is no longer a target. */
    public boolean uses(CdnId cdn) {
        return publication.filter(published -> published.plan().uses(cdn)).isPresent();
    }

    /** Whether a CDN counts as reduced, but a pin sets its share. The state then only remembers a fault for the time after the pin. */
    public boolean reducedUnderPin(RegionId region, CdnId cdn) {
        return targetStates.of(region, cdn).state() instanceof TargetState.Eased
                && effectiveInterventions()
                        .pinOf(spec.name(), region)
                        .flatMap(pin -> publication.filter(
                                published -> published.plan().in(region).equals(pin.shares())))
                        .isPresent();
    }

    /** The verdicts on a CDN, one for each region that has one. */
    public List<Verdict.State> states(CdnId cdn) {
        List<Verdict.State> states = new ArrayList<>(verdicts.size());
        for (SortedMap<CdnId, Verdict> byCdn : verdicts.values()) {
            Verdict verdict = byCdn.get(cdn);
            if (verdict != null) {
                states.add(verdict.state());
            }
        }
        return states;
    }

    /** The release with which a person has taken over the records; empty when there is none. */
    public Optional<Intervention.Freeze> release() {
        return new Interventions(interventions).releaseOf(spec.name());
    }

    /** Whether a provider holds the published plan. While a write waits for its turn, the status is still that of the plan before. */
    public boolean writtenAt(SyncStatus provider) {
        return provider.inSync()
                && publication
                        .filter(plan -> plan.generation().equals(provider.generation()))
                        .isPresent();
    }

    /** The decision that led to the published plan; empty if an earlier controller made it, or a later move is held. */
    public Optional<Decision> publishedDecision() {
        return lastMove.filter(Decision::writes)
                .filter(move -> publication
                        .flatMap(published -> move.wanted().filter(published.plan()::sameSharesAs))
                        .isPresent());
    }

    /** Whether this controller is known to have made the published plan. It then knows which providers have accepted it. */
    public boolean plannedSinceStart() {
        return publishedDecision().isPresent();
    }

    /** Why a provider lacks the published plan; empty when no reason is known. */
    public String whyUnwrittenAt(SyncStatus provider) {
        boolean queued = (provider.inSync() || provider.deferredSince().isPresent())
                && !writtenAt(provider)
                && provider.trouble().isEmpty();
        return queued ? "the write waits for its turn" : provider.trouble();
    }

    /** Whether every provider holds records of others, so that users get no plan of ours. */
    public boolean foreign() {
        return !syncStatuses.isEmpty()
                && syncStatuses.values().stream()
                        .allMatch(status -> status.state() == SyncStatus.State.BLOCKED
                                && status.held().isEmpty());
    }

    /** Whether the name is published and no target has a quorum. */
    public boolean withoutQuorum() {
        boolean lost = publication.isPresent() && !verdicts.isEmpty();
        for (SortedMap<CdnId, Verdict> ofRegion : verdicts.values()) {
            for (Verdict verdict : ofRegion.values()) {
                lost &= verdict.state() == Verdict.State.UNKNOWN;
            }
        }
        return lost;
    }

    /** Empty for a region or a CDN that the name does not have. */
    public Optional<Verdict> verdict(RegionId region, CdnId cdn) {
        return Optional.ofNullable(verdicts.get(region)).map(ofRegion -> ofRegion.get(cdn));
    }

    /** See {@link TargetComparison#keepsFailing}. Missing reports do not end a fault. */
    public boolean keepsFailing(RegionId region, CdnId cdn) {
        return verdict(region, cdn)
                .filter(verdict -> TargetComparison.keepsFailing(verdict)
                        || targetStates().errorsSince(verdict).isPresent()
                        || targetStates().mayStillFail(verdict))
                .isPresent();
    }
}

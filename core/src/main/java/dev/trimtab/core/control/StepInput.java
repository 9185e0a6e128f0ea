package dev.trimtab.core.control;

import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.NameHealth;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.StepClock;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.safety.SafetyContext;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.sync.ProviderRecords;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Everything that one step of a name depends on, besides its own {@link NameState}.
 *
 * @param regions planned separately; {@code default} among them
 * @param division what all providers of the name can express
 * @param gates gates of origins; an origin without an entry is open
 * @param context load, other names, writable providers, age of the reports
 * @param records what the providers hold
 * @param approved digest of the plan that an operator approved
 * @param fence of the lease; empty when nothing may be written: on a controller that is not the leader, and while none of
 *     the name's providers is available
 */
public record StepInput(
        Spec spec,
        NameSpec name,
        List<RegionId> regions,
        ShareDivision division,
        NameHealth health,
        Interventions interventions,
        SortedMap<CdnId, OriginGate> gates,
        SafetyContext context,
        ProviderRecords records,
        Optional<String> approved,
        Optional<Long> fence,
        Instant now) {
    public StepInput {
        // A real failure wins in the round of its verdict. The drill itself ends after that round.
        if (interventions.changeSharesOf(name.name())) {
            interventions = interventions.during(health.verdicts().values().stream()
                    .flatMap(byCdn -> byCdn.values().stream())
                    .filter(verdict -> verdict.state().fails())
                    .map(verdict -> verdict.target().cdn())
                    .collect(Collectors.toSet()));
        }
    }

    StepInput with(ProviderRecords newer) {
        return new StepInput(
                spec, name, regions, division, health, interventions, gates, context, newer, approved, fence, now);
    }

    /** For a step that waits neither for providers, nor for other names, nor for the approval of this plan. */
    StepInput aloneWithApproval(Plan plan) {
        SafetyContext alone = context.withFailovers(RecentFailovers.ALONE);
        return new StepInput(
                spec,
                name,
                regions,
                division,
                health,
                interventions,
                gates,
                alone,
                ProviderRecords.NONE,
                Optional.of(plan.digest()),
                fence,
                now);
    }

    /** What the planner knows of a name with this memory. */
    Situation situation(PlanStore.Memory memory) {
        Optional<Plan> published = memory.publication().map(Publication::plan);
        return new Situation(
                        spec,
                        name,
                        regions,
                        verdicts(),
                        // A release sets the configured weights as they are.
                        division.effective(interventions, name.name(), published)
                                .forPlanOf(name, regions),
                        published,
                        WaitingPlan.lastChange(memory),
                        memory.targetStates(),
                        division,
                        context.signals().concerning(name),
                        gates,
                        new StepClock(now))
                .withPresentStates()
                .withRememberedSlowness();
    }

    /** By region and CDN. */
    SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts() {
        return health.verdicts();
    }
}

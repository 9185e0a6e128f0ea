package dev.trimtab.operations.whatif;

import dev.trimtab.core.control.NameState;
import dev.trimtab.core.control.Reconciler;
import dev.trimtab.core.control.StepInput;
import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.Attribution;
import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.NameHealth;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.RecoveryProof;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.safety.SafetyContext;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.sync.ProviderRecords;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A name as the real decision code sees it, without agents and providers. Dry runs, forecasts and trials decide on
 * such a copy, with real or assumed verdicts.
 *
 * @param fence empty when the copy must decide like a controller that does not lead
 */
record NameCopy(Spec spec, NameSpec name, List<RegionId> regions, ShareDivision division, Optional<Long> fence) {
    /** The probes behind an assumed verdict: as many as three agents send within five minutes. */
    private static final int PROBES = 90;

    /** A copy that may move users whatever the mode of the name is. Any fence will do, because nothing is written. */
    static NameCopy automatic(Spec spec, NameSpec name, List<RegionId> regions, ShareDivision division) {
        return new NameCopy(spec, name.asAutomatic(), regions, division, Optional.of(1L));
    }

    /** What the control loop remembers of a name. */
    static NameState state(NameView name) {
        return NameState.of(name.memory());
    }

    /** One round, with all gates open. */
    Reconciler.Result step(
            NameState state,
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
            Interventions interventions,
            SafetyContext context,
            Instant now) {
        return Reconciler.step(state, input(verdicts, interventions, new TreeMap<>(), context, now));
    }

    StepInput input(
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
            Interventions interventions,
            SortedMap<CdnId, OriginGate> gates,
            SafetyContext context,
            Instant now) {
        return new StepInput(
                spec,
                name,
                regions,
                division,
                NameHealth.of(verdicts),
                interventions,
                gates,
                context,
                ProviderRecords.NONE,
                Optional.empty(),
                fence,
                now);
    }

    /** The verdicts while all targets are healthy. Sorry pages have no verdict. */
    SortedMap<RegionId, SortedMap<CdnId, Verdict>> allHealthy(Instant since) {
        TreeMap<RegionId, SortedMap<CdnId, Verdict>> verdicts = new TreeMap<>();
        for (RegionId region : regions) {
            TreeMap<CdnId, Verdict> byCdn = new TreeMap<>();
            for (TargetSpec target : name.targets()) {
                boolean probed = spec.cdn(target.cdn()).kind() != CdnKind.STATIC;
                int networks = probed ? name.quorum().reporting() : 0;
                byCdn.put(
                        target.cdn(),
                        new Verdict(
                                new TargetId(name.name(), target.cdn()),
                                region,
                                probed ? Verdict.State.HEALTHY : Verdict.State.UNKNOWN,
                                since,
                                Optional.empty(),
                                networks,
                                networks,
                                List.of(),
                                "as assumed",
                                Attribution.NONE,
                                evidence(new ProbeCounts(probed ? PROBES : 0, 0), 1, 100),
                                RecoveryProof.ASSUMED));
            }
            verdicts.put(region, byCdn);
        }
        return verdicts;
    }

    /**
     * The verdict once all probes of a target fail. One without a quorum stays unknown.
     *
     * @param fault the kind of CDN at which the fault lies: an edge also fails when the origin behind it does
     */
    static Verdict failing(Spec spec, Verdict was, CdnKind fault, Instant now) {
        if (was.state() == Verdict.State.UNKNOWN) {
            return was;
        }
        boolean edge = spec.cdn(was.target().cdn()).kind() != CdnKind.ORIGIN;
        boolean behind = edge && fault == CdnKind.ORIGIN;
        return new Verdict(
                was.target(),
                was.region(),
                behind ? Verdict.State.ORIGIN_FAULT : Verdict.State.UNHEALTHY,
                was.state().fails() ? was.since() : now,
                Optional.of(FailureClass.STATUS),
                was.reporting(),
                was.reporting(),
                List.of(),
                "assumed",
                behind ? Attribution.ORIGIN : edge ? Attribution.EDGE : Attribution.NONE,
                evidence(new ProbeCounts(PROBES, PROBES), 0, 0),
                was.proof());
    }

    private static Evidence evidence(ProbeCounts all, double latencyFactor, int fastestMillis) {
        return new Evidence(all, all, all, all, all, all, Evidence.BASELINE_START, latencyFactor, fastestMillis);
    }
}

package dev.trimtab.operations.schedule;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.DrillTemplate;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillApproval;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.round.DrillPreflight;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Turns the templates of the configuration into drills. */
public final class DrillTemplates {
    private DrillTemplates() {}

    /** A run that was just requested, with at least the approvals that the templates of its names require. */
    public static DrillRun withApprovals(DrillRun run, Spec spec) {
        int asked = run.approval().map(DrillApproval::required).orElse(0);
        return approvals(run.drill(), spec)
                .filter(needed -> needed.required() >= asked)
                .map(needed -> DrillRun.accepted(
                                run.id(),
                                run.drill(),
                                run.limits(),
                                run.actor(),
                                run.reason(),
                                run.before(),
                                run.during(),
                                run.requestedAt())
                        .awaiting(needed.required(), needed.within()))
                .orElse(run);
    }

    /** The strictest ones of the templates of its kind and of those with less risk; empty when it needs none. */
    static Optional<DrillTemplate.Approvals> approvals(Drill drill, Spec spec) {
        return spec.drills().stream()
                .filter(template -> drill instanceof Drill.Live
                        && Drill.Kind.named(template.kind()).orElseThrow().compareTo(drill.kind()) <= 0)
                .filter(template -> template.of().map(drill.names()::contains).orElse(true))
                .map(DrillTemplate::approvals)
                .filter(approvals -> approvals.required() > 0)
                .max(Comparator.comparingInt(DrillTemplate.Approvals::required)
                        .thenComparing(DrillTemplate.Approvals::within, Comparator.reverseOrder()));
    }

    /** The names that a run would practise now. */
    static List<SteeredName> names(DrillTemplate template, RoundView round) {
        return template.of()
                .map(name -> List.of(name))
                .orElseGet(() -> DrillPreflight.namesOn(round, template.cdn(), template.regions()));
    }

    /** @param wanted from {@link #names}. If there are none, the drill serves only for a skipped run */
    static Drill drill(DrillTemplate template, List<SteeredName> wanted, RoundView round, Instant now) {
        List<SteeredName> names = wanted.isEmpty()
                ? round.spec().names().values().stream()
                        .filter(name -> name.target(template.cdn()).isPresent())
                        .map(NameSpec::name)
                        .toList()
                : wanted;
        Drill.Kind kind = Drill.Kind.named(template.kind()).orElseThrow();
        return drill(kind, template.action(), names, template.cdn(), template.regions(), round, now);
    }

    /**
     * The drill of a template or of a request.
     *
     * @param names one, unless it is a full failover
     */
    public static Drill drill(
            Drill.Kind kind,
            DrillTemplate.Action action,
            List<SteeredName> names,
            CdnId cdn,
            SortedSet<RegionId> regions,
            RoundView round,
            Instant now) {
        SteeredName name = names.getFirst();
        return switch (action) {
            case DrillTemplate.ReplayIncident replay -> new Drill.Tabletop(name, cdn, regions, replay.incident());
            case DrillTemplate.AwaitCheckIn call -> new Drill.Access(name, cdn, regions, call.person(), call.within());
            case DrillTemplate.InjectFault fault -> new Drill.Shadow(name, cdn, regions, fault.fault(), fault.lasts());
            case DrillTemplate.MoveCanaryRecord test -> new Drill.CanaryRecord(name, cdn, regions);
            case DrillTemplate.MoveUsers move -> {
                Duration ramp = move.times().ramp();
                Duration hold = move.times().hold();
                yield switch (kind) {
                    case LIVE_DRAIN -> new Drill.LiveDrain(name, cdn, regions, ramp, hold, move.max());
                    case FULL_FAILOVER -> new Drill.FullFailover(names, cdn, regions, ramp, hold, move.max());
                    case STANDBY_WARM -> {
                        int bp = move.shareBp().orElse(Drill.StandbyWarm.SHARE_MIN_BP);
                        yield new Drill.StandbyWarm(name, cdn, regions, bp, ramp, hold, move.max());
                    }
                    case ORIGIN_ONLY -> {
                        int bp = move.shareBp()
                                .orElseGet(() -> DrillPreflight.originShareBp(round, name, cdn, regions, now));
                        yield new Drill.OriginOnly(name, cdn, regions, bp, ramp, hold, move.max());
                    }
                    default -> throw new IllegalStateException("kind " + kind.word() + " moves no users");
                };
            }
        };
    }

    /** Why a full failover cannot start when {@link DrillPreflight#namesOn} finds none. */
    public static String withoutNames(CdnId cdn) {
        return "no steered name has users on " + cdn;
    }

    /** The limits of a template or of a request. */
    public static DrillLimits limits(DrillTemplate.Objectives given, Optional<DrillLimits.Guardrails> guardrails) {
        return new DrillLimits(
                given.apply().orElse(DrillLimits.USUAL.applied()),
                given.propagate().orElse(DrillLimits.USUAL.followed()),
                given.restore().orElse(DrillLimits.USUAL.restored()),
                given.detect(),
                given.decide(),
                guardrails);
    }

    /** Empty for a drill that moves no users. */
    public static Optional<DrillLimits.Guardrails> guardrails(DrillTemplate.Action action) {
        return action instanceof DrillTemplate.MoveUsers move
                ? Optional.of(new DrillLimits.Guardrails(move.errorRatioBp(), move.latency(), move.originRps()))
                : Optional.empty();
    }
}

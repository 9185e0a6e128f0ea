package dev.trimtab.core.plan;

import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Everything that the moves of one name depend on.
 *
 * @param regions regions that are planned separately, including {@code default}
 * @param current the published plan; empty before the first one
 * @param changed the last change of the published plan; empty if it is unknown
 * @param targetStates what is remembered of each CDN
 * @param division what every provider of the name supports
 * @param signals present load
 * @param gates gates of origins; an origin without an entry is open
 */
public record Situation(
        Spec spec,
        NameSpec name,
        List<RegionId> regions,
        SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
        Interventions interventions,
        Optional<Plan> current,
        Optional<LastChange> changed,
        TargetStates targetStates,
        ShareDivision division,
        LoadSignals signals,
        SortedMap<CdnId, OriginGate> gates,
        Instant now) {
    /** A CDN with a configured end date starts to lose users this long before. */
    private static final Duration ENDING_EARLY = Duration.ofDays(1);

    /** Parts of a move that a limit has shortened are at least this far apart, so that few writes are needed. */
    public static final Duration MORE_AFTER = Duration.ofMinutes(2);

    /** When the published plan was accepted, and why. */
    public record LastChange(Instant at, Move move) {}

    /** Whether every target is healthy and in use, and nothing else can ask for a move: nearly always. */
    public boolean settled() {
        if (current.isEmpty() || division != ShareDivision.WEIGHTS) {
            return false;
        }
        Plan plan = current.get();
        if (!RegionId.same(plan.shares(), regions) || interventions.changeSharesOf(name.name())) {
            return false;
        }
        for (RegionId region : regions) {
            Shares held = plan.in(region);
            long weights = 0;
            for (var target : name.targets()) {
                weights += target.weight(region);
            }
            for (var target : name.targets()) {
                CdnId cdn = target.cdn();
                // Weights that need rounding are left to the full calculation.
                if (held.of(cdn) * weights != (long) Shares.WHOLE * target.weight(region)
                        || verdict(region, cdn).state() != Verdict.State.HEALTHY
                        || !targetStates.in(region, cdn)
                        || (target.weight(region) == 0 && cdn(cdn).warmBp() > 0)
                        || barred(cdn).isPresent()
                        || ending(cdn)) {
                    return false;
                }
            }
        }
        return limits().allow(plan);
    }

    /**
     * Whether the published plan is so new that the next part of a limited move waits, so that the move needs few writes. It does
     * not wait after a step of a return, and a failover does not wait after an operator's change.
     */
    boolean justChanged(Why next) {
        return changed.filter(last -> now.isBefore(last.at().plus(MORE_AFTER))
                        && last.at().isBefore(now)
                        && last.move() != Move.RETURN
                        && (last.move() != Move.OPERATOR || next != Why.FAILOVER))
                .isPresent();
    }

    /** The published shares of each region that is planned separately. */
    Plan published() {
        Plan plan = current.orElseThrow();
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        regions.forEach(region -> shares.put(region, plan.in(region)));
        return new Plan(plan.name(), shares, plan.reasons());
    }

    /** The published plan without {@link #removedRegions}, which have no verdicts. */
    public Plan withoutRemovedRegions() {
        Plan plan = current.orElseThrow();
        TreeMap<RegionId, Shares> shares = new TreeMap<>(plan.shares());
        return shares.keySet().retainAll(regions) ? new Plan(plan.name(), shares, plan.reasons()) : plan;
    }

    /** Regions of the published plan that are no longer planned separately. Every new plan leaves them out. */
    public List<RegionId> removedRegions() {
        return current.stream()
                .flatMap(plan -> plan.shares().keySet().stream())
                .filter(region -> !regions.contains(region))
                .toList();
    }

    /**
     * After a pin, a provider that holds one answer gives another one than the others. The working target with the largest share
     * wins.
     */
    Situation withOneAnswer() {
        if (division != ShareDivision.ONE_OF || current.isEmpty()) {
            return this;
        }
        Plan plan = current.get();
        TreeMap<RegionId, Shares> shares = new TreeMap<>(plan.shares());
        shares.replaceAll((region, held) -> {
            if (!regions.contains(region) || pin(region).isPresent()) {
                return held;
            }
            Optional<CdnId> largest = held.bp().keySet().stream()
                    .filter(cdn -> name.target(cdn).isPresent()
                            && drain(region, cdn).isEmpty()
                            && verdict(region, cdn).state().usable())
                    .max(Comparator.comparingInt(held::of));
            return largest.isEmpty() ? held : Shares.inProportion(Map.of(largest.get(), 1L));
        });
        return shares.equals(plan.shares()) ? this : after(new Plan(plan.name(), shares, plan.reasons()));
    }

    /** A copy in which every gate is open and every origin behind a gate is healthy. */
    Situation withOpenGates() {
        return copy(
                assumedHealthy((region, cdn) -> gates.containsKey(cdn)),
                interventions,
                current,
                targetStates,
                new TreeMap<>(),
                now);
    }

    /** Verdicts in which some targets count as healthy, whatever is known of them. Sorry pages have no health. */
    SortedMap<RegionId, SortedMap<CdnId, Verdict>> assumedHealthy(BiPredicate<RegionId, CdnId> which) {
        TreeMap<RegionId, SortedMap<CdnId, Verdict>> assumed = new TreeMap<>();
        for (RegionId region : regions) {
            TreeMap<CdnId, Verdict> all = new TreeMap<>(verdicts(region));
            cdns().filter(cdn -> !sorryPage(cdn) && which.test(region, cdn))
                    .forEach(cdn -> all.computeIfPresent(cdn, (same, verdict) -> verdict.assumedHealthy()));
            assumed.put(region, all);
        }
        return assumed;
    }

    /** A copy with other interventions. */
    public Situation with(Interventions others) {
        return copy(verdicts, others, current, targetStates, gates, now);
    }

    /** A copy in which this plan is published. */
    Situation after(Plan plan) {
        return copy(verdicts, interventions, Optional.of(plan), targetStates, gates, now);
    }

    /** A copy with other verdicts and other states. */
    Situation as(SortedMap<RegionId, SortedMap<CdnId, Verdict>> others, TargetStates states) {
        return copy(others, interventions, current, states, gates, now);
    }

    /** A copy at another time, with other verdicts. */
    Situation at(SortedMap<RegionId, SortedMap<CdnId, Verdict>> others, Instant time) {
        return copy(others, interventions, current, targetStates, gates, time);
    }

    private Situation copy(
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> health,
            Interventions operators,
            Optional<Plan> published,
            TargetStates states,
            SortedMap<CdnId, OriginGate> closed,
            Instant time) {
        return new Situation(
                spec, name, regions, health, operators, published, changed, states, division, signals, closed, time);
    }

    /** The CDNs of the name, in an order that does not depend on the configuration file. */
    Stream<CdnId> cdns() {
        return name.targets().stream().map(TargetSpec::cdn).sorted();
    }

    CdnSpec cdn(CdnId cdn) {
        return spec.cdn(cdn);
    }

    boolean edge(CdnId cdn) {
        return cdn(cdn).kind() == CdnKind.EDGE;
    }

    boolean sorryPage(CdnId cdn) {
        return cdn(cdn).kind() == CdnKind.STATIC;
    }

    int weight(RegionId region, CdnId cdn) {
        return name.target(cdn).map(target -> target.weight(region)).orElse(0);
    }

    /** The share by its weight alone, in basis points. */
    int configuredBp(RegionId region, CdnId cdn) {
        return name.target(cdn).map(target -> name.configuredBp(region, target)).orElse(0);
    }

    /** Published share of a CDN in a region, in basis points. */
    int publishedBp(RegionId region, CdnId cdn) {
        return current.isEmpty() ? 0 : current.get().in(region).of(cdn);
    }

    /** A target with weight whose health is not known yet. */
    Optional<CdnId> withoutVerdict(RegionId region) {
        return cdns().filter(cdn -> weight(region, cdn) > 0)
                .filter(cdn -> verdict(region, cdn).state() == Verdict.State.UNKNOWN)
                .findFirst();
    }

    /** The verdict on a target. Every target has one in every region. */
    public Verdict verdict(RegionId region, CdnId cdn) {
        return Objects.requireNonNull(verdicts(region).get(cdn), "a verdict for every target");
    }

    public SortedMap<CdnId, Verdict> verdicts(RegionId region) {
        return Objects.requireNonNull(verdicts.get(region), "verdicts for every region");
    }

    /** What is remembered of a CDN. */
    StateWithRelapses standing(RegionId region, CdnId cdn) {
        return targetStates.of(region, cdn);
    }

    /**
     * A copy with the states that follow from what has changed since the last round. A region that is planned separately for the
     * first time starts like {@code default}. Where nothing keeps users away any more, they come in steps, but without a hold-down:
     * after a drain or a pin, and at a new weight.
     */
    public Situation withPresentStates() {
        if (current.isEmpty()) {
            return this;
        }
        TreeMap<TargetStates.Key, StateWithRelapses> states = new TreeMap<>();
        for (RegionId region : regions) {
            boolean first = !current.get().shares().containsKey(region);
            for (TargetSpec target : name.targets()) {
                CdnId cdn = target.cdn();
                StateWithRelapses standing = targetStates.of(first ? RegionId.DEFAULT : region, cdn);
                boolean drained = standing.state() instanceof TargetState.Drained;
                if (drained ? drain(region, cdn).isEmpty() : startsWithoutUsers(standing, region, cdn)) {
                    states.put(new TargetStates.Key(region, cdn), withoutHoldDown(standing));
                } else if (first) {
                    states.put(new TargetStates.Key(region, cdn), standing);
                }
            }
        }
        return states.isEmpty() ? this : as(verdicts, targetStates.with(states));
    }

    /** Whether a working target is about to get its first users. */
    private boolean startsWithoutUsers(StateWithRelapses standing, RegionId region, CdnId cdn) {
        return standing.state() instanceof TargetState.In
                && division == ShareDivision.WEIGHTS
                && publishedBp(region, cdn) == 0
                && weight(region, cdn) > 0
                && edge(cdn)
                && pin(region).isEmpty()
                && verdict(region, cdn).state() == Verdict.State.HEALTHY;
    }

    /** The state before a drain if the CDN had failed, otherwise one in which the hold-down is over. */
    private StateWithRelapses withoutHoldDown(StateWithRelapses standing) {
        Duration holdDown = standing.relapses().holdDown(name.failback(), now);
        Instant over = now.minus(holdDown);
        TargetState.Out rested = new TargetState.Out(over, holdDown, Optional.of(over));
        return standing.with(standing.state().out().orElse(rested));
    }

    TargetState state(RegionId region, CdnId cdn) {
        return standing(region, cdn).state();
    }

    /**
     * Whether users left a target because it failed, and its verdict got lost after an operator's command: in a restart, or because
     * the vantages are silent. It may still be dead, and the operator could not know that probes would not tell.
     */
    public boolean mayStillFail(RegionId region, CdnId cdn, Intervention command) {
        Verdict verdict = verdict(region, cdn);
        return verdict.state() == Verdict.State.UNKNOWN
                && verdict.since().isAfter(command.claim().since())
                && state(region, cdn) instanceof TargetState.Out
                && standing(region, cdn).afterFault();
    }

    /** Whether its users should leave: it fails, or an operator drains it. */
    boolean leaving(RegionId region, CdnId cdn) {
        return verdict(region, cdn).state() == Verdict.State.UNHEALTHY
                || drain(region, cdn).isPresent();
    }

    /** Whether a target is in use, or its hold-down is over and its users return or are about to. */
    boolean rested(RegionId region, CdnId cdn) {
        return in(region, cdn)
                || state(region, cdn) instanceof TargetState.Returning
                || state(region, cdn)
                        .returnsAt()
                        .filter(at -> !now.isBefore(at))
                        .isPresent();
    }

    boolean in(RegionId region, CdnId cdn) {
        return state(region, cdn) instanceof TargetState.In;
    }

    Optional<Intervention.Pin> pin(RegionId region) {
        return interventions.pinOf(name.name(), region);
    }

    Optional<Intervention.Drain> drain(RegionId region, CdnId cdn) {
        return interventions.drainOf(name.name(), region, cdn);
    }

    /** Why a CDN may not get more users; empty when it may. */
    Optional<String> barred(CdnId cdn) {
        return cdn(cdn).veto()
                .map(reason -> "excluded by the configured veto: " + reason)
                .or(() -> Optional.ofNullable(gates.get(cdn))
                        .filter(gate -> !gate.passable())
                        .map(OriginGate::sentence));
    }

    /** Whether the contract with the CDN ends within a day. It then loses its users step by step. */
    boolean ending(CdnId cdn) {
        return leavesAt(cdn(cdn)).filter(at -> !now.isBefore(at)).isPresent();
    }

    /** When a CDN with a configured end date starts to lose users. */
    private static Optional<Instant> leavesAt(CdnSpec cdn) {
        return cdn.endsOn()
                .map(day -> day.atStartOfDay(ZoneOffset.UTC).toInstant().minus(ENDING_EARLY));
    }

    /** When the next CDN starts to lose users because of its end date. */
    public static Instant nextEnd(Spec spec, NameSpec name, Instant now) {
        Instant next = Instant.MAX;
        for (TargetSpec target : name.targets()) {
            Instant at = leavesAt(spec.cdn(target.cdn())).orElse(Instant.MAX);
            next = at.isAfter(now) && at.isBefore(next) ? at : next;
        }
        return next;
    }

    /** CDNs that have users in a region but are no longer targets of the name. */
    List<CdnId> removed(Shares shares) {
        return shares.bp().keySet().stream()
                .filter(cdn -> name.target(cdn).isEmpty())
                .toList();
    }

    /** Cache misses do not count where all users move or none. */
    CapacityLimits.Use use() {
        return division == ShareDivision.ONE_OF ? CapacityLimits.Use.DIRECT : CapacityLimits.Use.NORMAL;
    }

    public CapacityLimits limits() {
        return new CapacityLimits(spec, name, regions, signals, verdicts, targetStates, current, now);
    }
}

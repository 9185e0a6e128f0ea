package dev.trimtab.core.plan;

import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that the moves of one name depend on.
 *
 * @param regions regions that are planned separately, including {@code default}. They are sorted, so their order decides nothing
 * @param current the published plan; empty before the first one
 * @param changed the last change of the published plan; empty if it is unknown
 * @param targetStates what is remembered of each CDN
 * @param division what every provider of the name supports
 * @param signals present load of its targets
 * @param gates gates of origins; an origin without an entry is open
 * @param clock shared by all copies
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
        StepClock clock) {
    /** A CDN with a configured end date starts to lose users this long before. */
    static final Duration ENDING_EARLY = Duration.ofDays(1);

    /** Parts of a move that a limit has shortened are at least this far apart, so that few writes are needed. */
    static final Duration MORE_AFTER = Duration.ofMinutes(2);

    /** The usual TTL. The name's own may be hours, and would hold a failover or a return for as long. */
    static final Duration USERS_FOLLOW = Duration.ofSeconds(30);

    public Situation {
        // Where room suffices only for some regions, their order in the configuration file must not decide.
        regions = inOrder(regions);
    }

    /** Sorts only if necessary, because every step of every name makes several copies of its situation. */
    private static List<RegionId> inOrder(List<RegionId> regions) {
        for (int i = 1; i < regions.size(); i++) {
            if (regions.get(i - 1).compareTo(regions.get(i)) > 0) {
                return regions.stream().sorted().toList();
            }
        }
        return regions;
    }

    /** When the published plan was accepted, and why. */
    public record LastChange(Instant at, Move move) {}

    /** Whether every target is healthy and in use, and nothing else can ask for a move: nearly always. */
    public boolean settled() {
        if (current.isEmpty()) {
            return false;
        }
        Plan plan = current.get();
        if (!RegionId.same(plan.shares(), regions) || interventions.changeSharesOf(name.name())) {
            return false;
        }
        for (RegionId region : regions) {
            for (TargetSpec configured : name.targets()) {
                if (!asksForNothing(target(region, configured.cdn()))) {
                    return false;
                }
            }
            if (!byWeight(region, plan.in(region))) {
                return false;
            }
        }
        return limits().allow(plan);
    }

    private boolean asksForNothing(Target target) {
        return (target.sorryPage() ? target.heldBp() == 0 : target.healthy())
                && targetStates.in(target.region(), target.cdn())
                && (target.warmBp() == 0 || target.weight() > 0)
                && target.barred().isEmpty()
                && !target.ending();
    }

    /** Whether these are the shares that the weights give. */
    private boolean byWeight(RegionId region, Shares held) {
        if (oneAnswer()) {
            return targets(region)
                    .max(Target.PREFERRED)
                    .filter(best -> best.weight() > 0 && held.of(best.cdn()) == Shares.WHOLE)
                    .isPresent();
        }
        // Most weights need no rounding, which is much slower.
        int exact = 0;
        for (TargetSpec target : name.targets()) {
            exact += Math.min(held.of(target.cdn()), name.configuredBp(region, target));
        }
        return exact == Shares.WHOLE || name.configuredShares(region).equals(Optional.of(held));
    }

    /**
     * Until when the next part of a limited move waits, so that the move needs few writes. It does
     * not wait after a step of a return, and automation does not wait after an operator's change.
     */
    Optional<Instant> nextPartAt(Duration pause, Why next) {
        return changed.filter(last -> reached(last.at().plusNanos(1))
                        && last.move() != Move.RETURN
                        && (last.move() != Move.OPERATOR || next == Why.OPERATOR))
                .flatMap(last -> pending(last.at().plus(pause)));
    }

    /** {@link #MORE_AFTER} after the last change, whatever its reason was; empty when that has passed. */
    Optional<Instant> changeIsNewUntil() {
        return changed.flatMap(last -> pending(last.at().plus(MORE_AFTER)));
    }

    boolean changedLately() {
        return changeIsNewUntil().isPresent();
    }

    private boolean changedByOperator() {
        return changed.filter(last -> last.move() == Move.OPERATOR).isPresent();
    }

    /** Whether the published plan follows a drain or pin, and none is in force any more. */
    boolean interventionEnded() {
        return changedByOperator() && !interventions.changeSharesOf(name.name());
    }

    /** Until when users follow the last automatic change; for one pause between steps at most. */
    Optional<Instant> usersMoveUntil() {
        return changed.filter(last -> last.move() != Move.OPERATOR && reached(last.at()))
                .flatMap(last -> pending(last.at()
                        .plus(Collections.min(List.of(USERS_FOLLOW, failback().stepEvery())))));
    }

    /** The published shares of each region that is planned separately. */
    public Plan published() {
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
     * Where a provider holds one answer, a split that a pin has left is planned as if all users were on one of its targets: one
     * that they must leave, or else the largest. The usual moves then choose where they go.
     */
    Situation withOneAnswer() {
        if (!oneAnswer() || current.isEmpty()) {
            return this;
        }
        Plan plan = current.get();
        TreeMap<RegionId, Shares> shares = new TreeMap<>(plan.shares());
        shares.replaceAll((region, held) -> !regions.contains(region) || pinned(region)
                ? held
                : targets(region)
                        .filter(target -> target.heldBp() > 0)
                        .max(Comparator.comparing(Target::unhealthy)
                                .thenComparing(Target::drained)
                                .thenComparing(Target::sorryPage)
                                .thenComparingInt(Target::heldBp)
                                .thenComparing(Target::in)
                                .thenComparingInt(Target::weight))
                        .map(one -> Shares.inProportion(Map.of(one.cdn(), 1L)))
                        .orElse(held));
        return shares.equals(plan.shares()) ? this : after(new Plan(plan.name(), shares, plan.reasons()));
    }

    /** A copy in which the gates are open and the origins behind them are healthy, except these. */
    public Situation withOpenGates(Set<CdnId> except) {
        TreeMap<CdnId, OriginGate> unchanged = new TreeMap<>(gates);
        unchanged.keySet().retainAll(except);
        Predicate<Target> opens = target -> gates.containsKey(target.cdn()) && !except.contains(target.cdn());
        return copy(assumedHealthy(opens), interventions, current, targetStates, unchanged);
    }

    /** The origins of a plan that are {@link GatedOrigin#unavailable}; none if the name has no other gate to try. */
    public Set<CdnId> unavailableOrigins(Plan plan) {
        if (name.targets().stream().filter(to -> gates.containsKey(to.cdn())).count() < 2) {
            return Set.of();
        }
        return allTargets().stream()
                .filter(to -> to.shareIn(plan) > 0
                        && GatedOrigin.of(to).filter(GatedOrigin::unavailable).isPresent())
                .map(Target::cdn)
                .collect(Collectors.toSet());
    }

    /** A copy without a last change, so that no pause follows it. */
    public Situation longUnchanged() {
        return new Situation(
                spec,
                name,
                regions,
                verdicts,
                interventions,
                current,
                Optional.empty(),
                targetStates,
                division,
                signals,
                gates,
                clock);
    }

    /**
     * Origins behind gates that a plan uses.
     *
     * @param automated whether automation may write the name
     */
    public SortedSet<CdnId> originsToOpen(Plan plan, boolean automated) {
        return allTargets().stream()
                .filter(to -> gates.containsKey(to.cdn()) && to.spec().veto().isEmpty())
                .filter(to -> plan.uses(to.cdn()) || keepsOpening(to, automated))
                .map(Target::cdn)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether a gate is opening while users still wait to leave a target. Verdicts and room change faster than a gate opens. */
    private boolean keepsOpening(Target origin, boolean automated) {
        if (!(gates.get(origin.cdn()) instanceof OriginGate.Opening opening)) {
            return false;
        }
        // An overload comes and goes with each reading of the demand.
        boolean justAsked = !reached(opening.since().plus(MORE_AFTER));
        Predicate<Target> mayNeedIt = from -> (from.sorryPage() && !pinned(from.region()))
                || from.unhealthy()
                || from.failsPartly()
                || TargetComparison.hasErrors(from.verdict())
                || (justAsked && !limits().of(from).isEmpty());
        return targets(origin.region())
                .filter(from -> from.heldBp() > 0)
                .anyMatch(from -> from.drained() || (automated && mayNeedIt.test(from)));
    }

    /** A copy in which every target works and none is drained. */
    Situation repaired() {
        Interventions others = new Interventions(interventions.active().stream()
                .filter(one -> !(one instanceof Intervention.Drain))
                .toList());
        return assuming(any -> true, any -> true).with(others);
    }

    /** A copy in which some targets count as healthy, and some have their users back. */
    Situation assuming(Predicate<Target> healthy, Predicate<Target> back) {
        TreeMap<TargetStates.Key, StateWithRelapses> states = new TreeMap<>();
        allTargets().stream()
                .filter(back)
                .forEach(target -> states.put(target.key(), target.remembered().with(new TargetState.In())));
        return copy(assumedHealthy(healthy), interventions, current, targetStates.with(states), gates);
    }

    /** Verdicts in which some targets count as healthy, whatever is known of them. Sorry pages have no health. */
    private SortedMap<RegionId, SortedMap<CdnId, Verdict>> assumedHealthy(Predicate<Target> which) {
        TreeMap<RegionId, SortedMap<CdnId, Verdict>> assumed = new TreeMap<>();
        for (RegionId region : regions) {
            TreeMap<CdnId, Verdict> all = new TreeMap<>(verdicts(region));
            probed(region)
                    .filter(which)
                    .forEach(target -> all.put(target.cdn(), target.verdict().assumedHealthy()));
            assumed.put(region, all);
        }
        return assumed;
    }

    /** A copy with other interventions. */
    public Situation with(Interventions others) {
        return copy(verdicts, others, current, targetStates, gates);
    }

    /** A copy in which this plan is published. */
    Situation after(Plan plan) {
        return copy(verdicts, interventions, Optional.of(plan), targetStates, gates);
    }

    /** A copy with other verdicts. */
    Situation with(SortedMap<RegionId, SortedMap<CdnId, Verdict>> others) {
        return copy(others, interventions, current, targetStates, gates);
    }

    private Situation copy(
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> health,
            Interventions operators,
            Optional<Plan> published,
            TargetStates states,
            SortedMap<CdnId, OriginGate> closed) {
        return new Situation(
                spec, name, regions, health, operators, published, changed, states, division, signals, closed, clock);
    }

    Target target(RegionId region, CdnId cdn) {
        return new Target(this, region, cdn);
    }

    /** The targets in a region, in an order that does not depend on the configuration file. */
    Stream<Target> targets(RegionId region) {
        // A decision asks hundreds of times, and a stream that sorts is slow.
        Target[] all = new Target[name.targets().size()];
        for (int i = 0; i < all.length; i++) {
            all[i] = target(region, name.targets().get(i).cdn());
        }
        Arrays.sort(all, (one, other) -> one.cdn().compareTo(other.cdn()));
        return Arrays.stream(all);
    }

    /** The same without sorry pages, which have no health. */
    Stream<Target> probed(RegionId region) {
        return targets(region).filter(target -> !target.sorryPage());
    }

    Stream<Target> probedInAllRegions() {
        return regions.stream().flatMap(this::probed);
    }

    /** The targets in all regions, in any order. Without streams, because every name needs them in every step. */
    List<Target> allTargets() {
        List<Target> all = new ArrayList<>(regions.size() * name.targets().size());
        for (RegionId region : regions) {
            for (TargetSpec target : name.targets()) {
                all.add(target(region, target.cdn()));
            }
        }
        return all;
    }

    /** A target with weight whose health is not known yet. */
    Optional<Target> withoutVerdict(RegionId region) {
        return targets(region)
                .filter(target -> target.weight() > 0 && target.is(Verdict.State.UNKNOWN))
                .findFirst();
    }

    /** The verdict on a target. Every target has one in every region. */
    public Verdict verdict(RegionId region, CdnId cdn) {
        return Objects.requireNonNull(verdicts(region).get(cdn), "a verdict for every target");
    }

    /** The verdicts in a region without those on sorry pages, which are always UNKNOWN. */
    public Stream<Verdict> probedVerdicts(RegionId region) {
        return probed(region).map(Target::verdict);
    }

    public SortedMap<CdnId, Verdict> verdicts(RegionId region) {
        return Objects.requireNonNull(verdicts.get(region), "verdicts for every region");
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
        for (Target target : allTargets()) {
            boolean first = !current.get().shares().containsKey(target.region());
            StateWithRelapses remembered = targetStates.of(first ? RegionId.DEFAULT : target.region(), target.cdn());
            boolean drained = remembered.state() instanceof TargetState.Drained;
            if (drained ? !target.drained() : startsWithoutUsers(remembered, target)) {
                states.put(target.key(), withoutHoldDown(remembered, target));
            } else if (first) {
                states.put(target.key(), remembered);
            }
        }
        return states.isEmpty() ? this : copy(verdicts, interventions, current, targetStates.with(states), gates);
    }

    /** A copy in which CDNs count as slow whose usual latency this controller may have learned too late. */
    public Situation withRememberedSlowness() {
        Situation known = this;
        for (Target target : allTargets()) {
            if (target.remembered().slowness().isPresent()) {
                known = Slowness.verdictOn(target).map(known::with).orElse(known);
            }
        }
        return known;
    }

    private Situation with(Verdict verdict) {
        TreeMap<CdnId, Verdict> inRegion = new TreeMap<>(verdicts(verdict.region()));
        inRegion.put(verdict.target().cdn(), verdict);
        TreeMap<RegionId, SortedMap<CdnId, Verdict>> all = new TreeMap<>(verdicts);
        all.put(verdict.region(), inRegion);
        return with(all);
    }

    /** Whether a working target is about to get its first users. */
    private boolean startsWithoutUsers(StateWithRelapses remembered, Target target) {
        return remembered.state() instanceof TargetState.In
                && target.heldBp() == 0
                && target.weight() > 0
                && target.edge()
                && !pinned(target.region())
                && target.returns().limitByHealthBp() > 0
                && (!oneAnswer() || displacedByOperator(target));
    }

    /** Whether a target should be the one answer, and an operator made the last change. A later new weight then waits like a return, too. */
    private boolean displacedByOperator(Target target) {
        return changedByOperator()
                && targets(target.region())
                        .filter(other -> other.heldBp() > 0 || (other.healthy() && !other.drained()))
                        .max(Target.PREFERRED)
                        .filter(best -> best.cdn().equals(target.cdn()))
                        .isPresent();
    }

    /** The state before a drain if the CDN had failed. Otherwise it is in use if no users have left, or its hold-down is over. */
    private StateWithRelapses withoutHoldDown(StateWithRelapses remembered, Target target) {
        if (remembered.state().out().isEmpty()
                && target.weight() > 0
                && target.heldBp() >= Math.max(1, target.configuredBp())) {
            return remembered.with(new TargetState.In());
        }
        Duration holdDown = remembered.relapses().holdDown(name.failback(), now());
        Instant over = now().minus(holdDown);
        TargetState.Out rested = new TargetState.Out(over, holdDown, Optional.of(over));
        return remembered.with(remembered.state().out().orElse(rested));
    }

    /** The regions in which an intervention for this name applies. */
    public List<RegionId> regionsOf(Intervention one) {
        return regions.stream()
                .filter(region -> switch (one) {
                    case Intervention.Drain drain -> drain.covers(name.name(), region, drain.cdn());
                    case Intervention.Pin pin -> pin.covers(name.name(), region);
                    case Intervention.Freeze freeze -> true;
                })
                .toList();
    }

    /** Whether the published shares do not follow a drain or pin yet. */
    public boolean asksForOtherShares(Intervention one) {
        return asksForOtherShares(one, current.orElseThrow());
    }

    /** The same for the shares that another writer has set. */
    public boolean asksForOtherShares(Intervention one, Plan served) {
        return regionsOf(one).stream().map(served::in).anyMatch(held -> switch (one) {
            case Intervention.Drain drain -> held.of(drain.cdn()) > 0;
            case Intervention.Pin pin -> !pin.shares().equals(held);
            case Intervention.Freeze freeze -> false;
        });
    }

    Optional<Intervention.Pin> pin(RegionId region) {
        return interventions.pinOf(name.name(), region);
    }

    /** The pin of a region, unless it contains a removed CDN: no new plan can have those shares. */
    Optional<Intervention.Pin> writablePin(RegionId region) {
        return pin(region).filter(pin -> removed(pin.shares()).isEmpty());
    }

    public boolean pinned(RegionId region) {
        return pin(region).isPresent();
    }

    /** The targets that answer no request, or only with a sorry page. */
    public Set<TargetStates.Key> servingNothing() {
        return allTargets().stream()
                .filter(Target::servesNothing)
                .map(Target::key)
                .collect(Collectors.toSet());
    }

    /** The part of the requests that fail at present, for each target that has errors or is a sorry page. */
    public Map<TargetStates.Key, Double> failureRatios() {
        return allTargets().stream()
                .filter(one -> one.sorryPage() || one.verdict().state().fails() || one.failsPartly())
                .collect(Collectors.toMap(Target::key, Target::failureRatio));
    }

    /** The targets that must get no more users, see {@link Target#avoided}. */
    public Set<TargetStates.Key> avoided() {
        return allTargets().stream().filter(Target::avoided).map(Target::key).collect(Collectors.toSet());
    }

    /** See {@link Target#failsWhereKnown}. */
    public boolean failsWhereKnown(RegionId region, CdnId cdn) {
        return target(region, cdn).failsWhereKnown();
    }

    /** See {@link Target#seenToReplace}. */
    public boolean seenToReplace(RegionId region, CdnId cdn, CdnId dead) {
        return target(region, cdn).seenToReplace(target(region, dead));
    }

    /** See {@link Target#servesHalfOfPages}. */
    public boolean servesHalfOfPages(RegionId region, CdnId cdn) {
        return target(region, cdn).servesHalfOfPages();
    }

    /** See {@link Target#onlyEdgeLeft}. */
    public boolean usersOnOnlyEdgeLeft(RegionId region) {
        return probed(region).anyMatch(edge -> edge.heldBp() > 0 && edge.onlyEdgeLeft());
    }

    /** Whether a freeze holds this for the name. */
    boolean frozen(Intervention.Freeze.Scope scope) {
        return interventions.freezeOf(name.name(), scope).isPresent();
    }

    /** Whether the name has this mode, and no freeze stops all of its automatic moves. */
    boolean unfrozenIn(Automation mode) {
        return name.automation() == mode && !frozen(Intervention.Freeze.Scope.EVERYTHING);
    }

    /** Whether a provider holds one answer at a time, so that all users of a region move or none. */
    public boolean oneAnswer() {
        return division.oneAnswer();
    }

    FailbackSpec failback() {
        return name.failback();
    }

    /** For times that are remembered. Waits ask {@link #reached} or {@link #pending}, so that the name is decided again at their end. */
    public Instant now() {
        return clock.now();
    }

    boolean reached(Instant time) {
        return clock.reached(time);
    }

    /** The end of a wait; empty when it has passed. */
    Optional<Instant> pending(Instant end) {
        return reached(end) ? Optional.empty() : Optional.of(end);
    }

    /** After a decision: until when time alone cannot change it. Unless all targets are in use, a cache that warms up may do so at any moment. */
    public Instant decidedUntil() {
        return !targetStates.allIn() && allTargets().stream().anyMatch(Target::warmsUp) ? now() : clock.firstWaitEnds();
    }

    /**
     * Whether planning would move nothing, as in an earlier situation. That holds while users are on targets without errors, the
     * others fail or are drained, and only numbers have changed that decide nothing.
     */
    @SuppressWarnings("ReferenceEquality") // an equal but different configuration only costs one more plan
    public boolean decidesLike(Situation before) {
        return spec == before.spec
                && name == before.name
                && regions.equals(before.regions)
                && changed.equals(before.changed)
                && division == before.division
                && signals.equals(before.signals)
                && interventions.equals(before.interventions)
                && current.equals(before.current)
                && targetStates.equals(before.targetStates)
                && gates.equals(before.gates)
                && before.allTargets().stream()
                        .allMatch(target -> target.decidesLike(verdict(target.region(), target.cdn())))
                && reached(before.now())
                && !reached(before.decidedUntil());
    }

    /** The end of the pause after a step; empty when it has passed. */
    Optional<Instant> pauseEnds(Instant steppedAt) {
        return pending(steppedAt.plus(failback().stepEvery()));
    }

    /** The same if the last change was a step of a return. */
    Optional<Instant> returnPauseEnds() {
        return changed.filter(last -> last.move() == Move.RETURN).flatMap(last -> pauseEnds(last.at()));
    }

    /** Where a return is under way, a later change of another kind does not end that pause. */
    Optional<Instant> returnPauseEnds(RegionId region) {
        Optional<Instant> step = Target.lastPauseEnds(targets(region).filter(Target::returning));
        return Stream.concat(returnPauseEnds().stream(), step.stream()).max(Instant::compareTo);
    }

    /** When a CDN starts to lose users because of its end date; {@link Instant#MAX} without one. */
    static Instant leavesAt(CdnSpec cdn) {
        return cdn.endsOn()
                .map(day -> day.atStartOfDay(ZoneOffset.UTC).toInstant().minus(ENDING_EARLY))
                .orElse(Instant.MAX);
    }

    /** CDNs that have users in a region but are no longer targets of the name. */
    public List<CdnId> removed(Shares shares) {
        return shares.bp().keySet().stream()
                .filter(cdn -> name.target(cdn).isEmpty())
                .toList();
    }

    /** Cache misses do not count where all users move or none. */
    CapacityLimits.Use use() {
        return oneAnswer() ? CapacityLimits.Use.DIRECT : CapacityLimits.Use.NORMAL;
    }

    StepLimits steps() {
        return new StepLimits(this);
    }

    public CapacityLimits limits() {
        return new CapacityLimits(this);
    }

    /** Whether users are on a sorry page although all edges work, and origins serve only their cache misses. */
    boolean sorryPageOutlastsOutage() {
        List<Target> all = allTargets();
        return all.stream().anyMatch(page -> page.sorryPage() && page.heldBp() > 0)
                && all.stream()
                        .allMatch(one -> one.sorryPage()
                                || (one.edge() ? one.healthy() : !one.standsIn() && !one.failsPartly()));
    }

    /** Whether an origin or a standby serves users of other targets. */
    boolean anyStandsIn(RegionId region) {
        return probed(region).anyMatch(Target::standsIn);
    }

    /** Whether an origin serves users of other targets. */
    boolean originStandsIn(RegionId region) {
        return onOriginsBp(region) > 0;
    }

    /** The users of other targets whom origins serve. */
    int onOriginsBp(RegionId region) {
        return probed(region)
                .filter(target -> !target.edge() && target.standsIn())
                .mapToInt(Target::heldBp)
                .sum();
    }
}

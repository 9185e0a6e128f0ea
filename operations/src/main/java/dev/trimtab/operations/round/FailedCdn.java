package dev.trimtab.operations.round;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillObservation;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.drill.Exposure;
import dev.trimtab.operations.drill.FailoverCourse;
import dev.trimtab.operations.drill.FailoverCourse.FailoverObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** One failure of a CDN: its run, and the names that it has hit. Used by one thread at a time. */
final class FailedCdn {
    private final CdnId cdn;
    private final Map<SteeredName, Hit> hits = new LinkedHashMap<>();
    private final SortedSet<String> approvers = new TreeSet<>();
    private DrillRun run;

    private static final class Hit {
        final SortedMap<RegionId, Shares> before;
        final SortedSet<RegionId> regions = new TreeSet<>();
        /** Since when its users have been on the failing CDN; empty when they have left it at all providers. */
        Optional<Instant> waiting = Optional.empty();

        /** For how long the CDN had failed partly when the wait began. That time counts for no objective. */
        Duration tolerated = Duration.ZERO;

        Hit(SortedMap<RegionId, Shares> before) {
            this.before = before;
        }

        int beforeBp(RegionId region, CdnId other) {
            Shares shares = before.getOrDefault(region, before.get(RegionId.DEFAULT));
            return shares == null ? 0 : shares.of(other);
        }
    }

    FailedCdn(DrillRun run) {
        this.run = run;
        this.cdn = run.drill().cdn();
    }

    /** Continues the run of an earlier leader, with the names that it lists and those that users have left. */
    static FailedCdn inherited(DrillRun run, RoundView round) {
        FailedCdn failed = new FailedCdn(run);
        for (NameView name : round.names().values()) {
            boolean listed = run.drill().names().contains(name.spec().name());
            for (RegionId region : name.regions()) {
                TargetState state = name.targetStates().of(region, failed.cdn).state();
                boolean left = state instanceof TargetState.Out
                        || state instanceof TargetState.Eased
                        || state instanceof TargetState.Returning;
                if ((left || listed) && run.drill().covers(region)) {
                    failed.hits
                            .computeIfAbsent(
                                    name.spec().name(),
                                    first -> new Hit(first.equals(run.drill().name()) ? run.before() : weighted(name)))
                            .regions
                            .add(region);
                }
            }
        }
        if (run.stage() == DrillRun.Stage.DRAINING) {
            // Their users were still waiting when the run was stored.
            failed.hits.values().forEach(hit -> hit.waiting = Optional.of(run.since()));
        }
        return failed;
    }

    /**
     * Whether a verdict is a failure that concerns users. Those of an unhealthy CDN are concerned if Trimtab may move them. Those
     * of a degraded one are concerned when Trimtab or an operator's drain moves some.
     */
    static boolean concernsUsers(NameView name, Verdict verdict) {
        boolean unhealthy = verdict.state() == Verdict.State.UNHEALTHY;
        if ((!unhealthy && verdict.state() != Verdict.State.DEGRADED)
                || !name.spec().steered()
                || name.publication().isEmpty()
                || name.decision().disposition() == Decision.Disposition.RECORD_ONLY) {
            return false;
        }
        RegionId region = verdict.region();
        CdnId cdn = verdict.target().cdn();
        TargetState state = name.targetStates().of(region, cdn).state();
        boolean left = unhealthy ? state instanceof TargetState.Out : state instanceof TargetState.Eased;
        return waits(name, verdict) || (left && weight(name, region, cdn) > 0 && !name.reducedUnderPin(region, cdn));
    }

    /** Whether the CDN had users in this round who should leave it. */
    private static boolean waits(NameView name, Verdict verdict) {
        CdnId cdn = verdict.target().cdn();
        return verdict.state() == Verdict.State.UNHEALTHY
                ? hadUsers(name, verdict.region(), cdn)
                : leaving(name, verdict.region(), cdn);
    }

    /** Whether the decision takes users from the CDN because of a failure or an operator's drain. */
    private static boolean leaving(NameView name, RegionId region, CdnId cdn) {
        Decision decision = name.decision();
        return decision.current().isPresent()
                && decision.wanted().isPresent()
                && decision.wanted().get().in(region).of(cdn)
                        < decision.current().get().in(region).of(cdn)
                && (decision.move() == Move.ESCAPE || drain(name, region, cdn).isPresent());
    }

    /** The operator's drain that the decision carries out. A drill has its own report. */
    private static Optional<Intervention.Drain> drain(NameView name, RegionId region, CdnId cdn) {
        return new Interventions(name.interventions())
                .drainOf(name.spec().name(), region, cdn)
                .filter(drain -> name.decision().move() == Move.OPERATOR
                        && drain.drillRun().isEmpty());
    }

    /** The operator's pin that takes all users from the CDN with this decision. */
    private static Optional<Intervention.Pin> pin(NameView name, RegionId region, CdnId cdn) {
        return name.effectiveInterventions()
                .pinOf(name.spec().name(), region)
                .filter(pin -> name.decision().move() == Move.OPERATOR
                        && pin.shares().of(cdn) == 0
                        && pin.drillRun().isEmpty());
    }

    private static boolean hadUsers(NameView name, RegionId region, CdnId cdn) {
        return name.decision()
                .current()
                .filter(plan -> plan.in(region).of(cdn) > 0)
                .isPresent();
    }

    /** The shares before the failure. The weights stand in for them when users had left before this leader began. */
    static SortedMap<RegionId, Shares> before(NameView name, RegionId region, CdnId cdn) {
        return hadUsers(name, region, cdn)
                ? name.decision().current().orElseThrow().shares()
                : weighted(name);
    }

    private static SortedMap<RegionId, Shares> weighted(NameView name) {
        SortedMap<RegionId, Shares> all = new TreeMap<>();
        for (RegionId region : name.regions()) {
            Map<CdnId, Long> weights = new HashMap<>();
            name.spec().targets().forEach(target -> weights.put(target.cdn(), (long) target.weight(region)));
            if (weights.values().stream().anyMatch(weight -> weight > 0)) {
                all.put(region, Shares.inProportion(weights));
            }
        }
        return all;
    }

    private static long weight(NameView name, RegionId region, CdnId cdn) {
        return name.spec()
                .target(cdn)
                .map(target -> (long) target.weight(region))
                .orElse(0L);
    }

    DrillRun run() {
        return run;
    }

    /**
     * Notes a verdict that {@link #concernsUsers}.
     *
     * @param due since when the name has waited for this decision
     */
    void hit(NameView name, Verdict verdict, Instant due, Instant now) {
        RegionId region = verdict.region();
        boolean first = !hits.containsKey(name.spec().name());
        Hit hit = hits.computeIfAbsent(name.spec().name(), absent -> new Hit(before(name, region, cdn)));
        hit.regions.add(region);
        if (!waits(name, verdict)) {
            return;
        }
        Optional<Intervention.Claim> operator = drain(name, region, cdn)
                .map(Intervention::claim)
                .or(() -> pin(name, region, cdn).map(Intervention::claim));
        operator.ifPresent(by -> approvers.add(by.actor()));
        if (hit.waiting.isEmpty()) {
            boolean unhealthy = verdict.state() == Verdict.State.UNHEALTHY;
            // A postponed name may have been due before the failure began.
            Instant noticed = due.isBefore(now) && due.isBefore(run.requestedAt()) ? run.requestedAt() : due;
            // In mode observe, the drain or pin is the first news of a failure that users have had since the verdict.
            hit.waiting = Optional.of(first && unhealthy && operator.isPresent() ? verdict.since() : noticed);
            hit.tolerated = first && !unhealthy ? between(verdict.since(), now) : Duration.ZERO;
        }
    }

    void approved(SteeredName name, String actor) {
        Hit hit = hits.get(name);
        if (hit != null && hit.waiting.isPresent()) {
            approvers.add(actor);
        }
    }

    /** Brings the run up to date. */
    void observe(RoundView round) {
        Map<SteeredName, NameView> names = new LinkedHashMap<>();
        hits.keySet().removeIf(name -> !round.names().containsKey(name));
        hits.keySet()
                .forEach(name -> Optional.ofNullable(round.names().get(name))
                        .filter(view -> view.publication().isPresent())
                        .ifPresent(view -> names.put(name, view)));
        if (hits.isEmpty()
                || (!names.isEmpty()
                        && names.values().stream()
                                .allMatch(name -> name.spec().target(cdn).isEmpty()))) {
            run = FailoverCourse.targetRemoved(run, round.at());
        } else if (!names.isEmpty()) {
            Optional<Publication> first =
                    Optional.ofNullable(names.get(run.drill().name())).flatMap(NameView::publication);
            run = FailoverCourse.next(run, observation(round, List.copyOf(names.values())), first, round.at());
            approvers.clear();
        }
    }

    private Hit hitOf(NameView name) {
        return Optional.ofNullable(hits.get(name.spec().name())).orElseThrow();
    }

    private FailoverObservation observation(RoundView round, List<NameView> names) {
        List<FailoverObservation.Move> moves = new ArrayList<>();
        SortedSet<RegionId> regions = new TreeSet<>();
        SortedMap<String, Intervention> interventions = new TreeMap<>();
        boolean everywhere = true;
        for (NameView name : names) {
            Hit hit = hitOf(name);
            moved(name, hit).ifPresent(moves::add);
            regions.addAll(hit.regions);
            everywhere &= hit.regions.containsAll(name.regions());
            name.interventions().stream()
                    .filter(one -> one.activeAt(round.at()))
                    .filter(one -> !(one instanceof Intervention.Freeze freeze
                            && freeze.scope() == Intervention.Freeze.Scope.DRILLS))
                    .forEach(one -> interventions.put(one.id(), one));
        }
        // In DNS, a failover looks like a drain of these names.
        Drill.Live drain =
                new Drill.LiveDrain(run.drill().name(), cdn, regions, Duration.ZERO, Duration.ZERO, Drill.Live.MAX);
        DrillObservation dns = new DrillNames(round, drain, names).observation(run, Optional.empty());
        boolean settled = !dns.fails() && names.stream().allMatch(this::settled);
        return new FailoverObservation(
                names.stream().map(name -> name.spec().name()).toList(),
                everywhere ? new TreeSet<>() : regions,
                dns,
                moves,
                names.stream()
                        .flatMap(name -> hitOf(name).waiting.stream())
                        .min(Instant::compareTo)
                        .map(since -> between(since, round.at())),
                names.stream().anyMatch(this::reduced),
                names.stream().anyMatch(this::degraded),
                settled || (!dns.fails() && names.stream().allMatch(this::works)),
                settled,
                settled ? List.of() : exposures(round, names, dns.publishedAt()),
                List.copyOf(approvers),
                List.copyOf(interventions.values()),
                round.spec().digest());
    }

    /** Ends the wait of a name's users when all providers have moved them, or when it works again. */
    private Optional<FailoverObservation.Move> moved(NameView name, Hit hit) {
        Publication published = name.publication().orElseThrow();
        Plan plan = published.plan();
        if (hit.waiting.isEmpty()
                || hit.regions.stream()
                        .anyMatch(region -> plan.in(region).of(cdn) > 0
                                && (!usable(name, region)
                                        || (leaving(name, region, cdn)
                                                && !name.decision().writes())))) {
            return Optional.empty();
        }
        Instant since = hit.waiting.get();
        if (!reduced(name)
                && hit.regions.stream().allMatch(region -> plan.in(region).of(cdn) > 0)) {
            hit.waiting = Optional.empty();
            return Optional.empty();
        }
        if (!name.syncStatuses().values().stream()
                .allMatch(status -> status.inSync() && status.generation().equals(published.generation()))) {
            return Optional.empty();
        }
        hit.waiting = Optional.empty();
        SortedMap<ProviderId, Duration> accepted = new TreeMap<>();
        name.syncStatuses().forEach((provider, status) -> accepted.put(provider, between(since, status.acceptedAt())));
        return Optional.of(new FailoverObservation.Move(hit.tolerated.plus(between(since, published.at())), accepted));
    }

    private Verdict.State state(NameView name, RegionId region) {
        return name.verdict(region, cdn).map(Verdict::state).orElse(Verdict.State.UNKNOWN);
    }

    private boolean usable(NameView name, RegionId region) {
        return state(name, region).usable();
    }

    private boolean degraded(NameView name) {
        return hitOf(name).regions.stream().anyMatch(region -> state(name, region) == Verdict.State.DEGRADED);
    }

    private boolean works(NameView name) {
        return hitOf(name).regions.stream()
                .filter(name.regions()::contains)
                .allMatch(region -> state(name, region) == Verdict.State.HEALTHY);
    }

    /** Whether the CDN has lost a part of the users, and keeps the others. */
    private boolean reduced(NameView name) {
        return hitOf(name).regions.stream()
                .anyMatch(region -> name.targetStates().of(region, cdn).state() instanceof TargetState.Eased);
    }

    private boolean settled(NameView name) {
        Plan plan = name.publication().orElseThrow().plan();
        return hitOf(name).regions.stream()
                .filter(name.regions()::contains)
                .allMatch(region ->
                        (weight(name, region, cdn) == 0 && plan.in(region).of(cdn) == 0)
                                || (usable(name, region)
                                        && name.targetStates().of(region, cdn).state() instanceof TargetState.In));
    }

    private List<Exposure> exposures(RoundView round, List<NameView> names, Instant publishedAt) {
        List<Exposure> all = new ArrayList<>();
        for (CdnSpec other : round.spec().cdns().values()) {
            if (other.knownGaps().isEmpty() || other.id().equals(cdn)) {
                continue;
            }
            long before = 0;
            long now = 0;
            long counted = 0;
            for (NameView name : names) {
                Hit hit = hitOf(name);
                for (RegionId region : hit.regions) {
                    before += hit.beforeBp(region, other.id());
                    now += name.publication().orElseThrow().plan().in(region).of(other.id());
                    counted++;
                }
            }
            if (now > before) {
                all.add(new Exposure(
                        other.id(),
                        other.knownGaps(),
                        (int) (before / counted),
                        (int) Math.ceilDiv(now, counted),
                        publishedAt,
                        Optional.empty()));
            }
        }
        return all;
    }

    private static Duration between(Instant from, Instant to) {
        return to.isBefore(from) ? Duration.ZERO : Duration.between(from, to);
    }
}

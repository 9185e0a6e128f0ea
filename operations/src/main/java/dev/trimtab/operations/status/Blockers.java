package dev.trimtab.operations.status;

import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.CapacityLimits;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.Planner;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.Why;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decider;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.GateDecision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.Hold;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.operations.status.Blocker.Kind;
import dev.trimtab.operations.text.Sentence;
import dev.trimtab.operations.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out what keeps the users of one name in one region on one target, and what helps: whether the target is down, fails in
 * part, is overloaded or is drained, and in every mode. Used for one query.
 */
final class Blockers {
    /** A provider that neither applies nor refuses a plan within this time counts as the blocker. */
    static final Duration WRITTEN_WITHIN = Duration.ofSeconds(30);

    /** A single failed attempt does not count: the next one follows after a second. */
    private static final int ATTEMPTS = 2;

    /** Users follow a DNS change within this time. A target that fails later does not fail because of their load. */
    private static final Duration LOAD_FOLLOWS = Duration.ofMinutes(10);

    /** A target that cannot take so many more users is full. */
    private static final int ROOM_BP = 100;

    private static final Set<FailureClass> RESOLVING = EnumSet.of(
            FailureClass.DNS,
            FailureClass.NXDOMAIN,
            FailureClass.NODATA,
            FailureClass.SERVFAIL,
            FailureClass.DNS_TIMEOUT);

    private final RoundView round;
    private final NameView name;
    private final RegionId region;
    private final CdnId target;
    private final Interventions interventions;

    private Blockers(RoundView round, NameView name, RegionId region, CdnId target) {
        this.round = round;
        this.name = name;
        this.region = region;
        this.target = target;
        this.interventions = new Interventions(name.interventions());
    }

    /** For a target that is down. Empty when nothing blocks the failover: it is in progress. */
    static Optional<Blocker> of(RoundView round, FailingShare users) {
        Blockers blockers = new Blockers(round, users.name(), users.region(), users.cdn());
        return blockers.failover(users)
                .map(found -> blockers.closedGate(users).orElseGet(() -> blockers.unlessAllFail(found)))
                .map(blockers::practicable);
    }

    /**
     * For a target that works, at least in part. Empty when nothing keeps its users: a drain would move them.
     *
     * @param better the targets to which they should go
     */
    static Optional<Blocker> of(RoundView round, Impact impact, CdnId target, List<CdnId> better) {
        Blockers blockers = new Blockers(round, impact.name(), impact.region(), target);
        return blockers.move(impact, better).map(blockers::practicable);
    }

    /** The same when any target that works would do. */
    static Optional<Blocker> of(RoundView round, Impact impact, CdnId target) {
        return of(round, impact, target, new Blockers(round, impact.name(), impact.region(), target).usable());
    }

    /** Whether an earlier blocker is known to be gone, although no failover is due that would show it. */
    static boolean gone(Blocker earlier, RoundView round, Impact impact, CdnId target) {
        Blockers blockers = new Blockers(round, impact.name(), impact.region(), target);
        return switch (earlier.kind()) {
            case FREEZE, PIN, DRAIN ->
                earlier.lift() instanceof Remedy.End end
                        && impact.name().interventions().stream()
                                .noneMatch(one ->
                                        one.id().equals(end.intervention().id()));
            case APPROVAL -> impact.name().spec().automation() != Automation.RECOMMEND;
            case PROVIDER, NO_LEADER ->
                blockers.unwritable().isEmpty()
                        && impact.name().syncStatuses().values().stream().allMatch(SyncStatus::inSync);
            case CAPACITY ->
                blockers.usable().stream()
                        .anyMatch(cdn -> blockers.exceeded(cdn, impact.answered(), Shares.WHOLE)
                                .isEmpty());
            case NO_QUORUM, NOTHING_HEALTHY -> !blockers.withoutLastingErrors().isEmpty();
            // Only a proposed move shows these.
            case OWN_RULE, BUILT_IN_RULE, NO_PROVEN_DESTINATION, OBSERVE -> false;
        };
    }

    /** What stops every write of a name. */
    static Optional<Blocker> ofWrites(RoundView round, NameView name, RegionId region, CdnId target) {
        return new Blockers(round, name, region, target).unwritable();
    }

    private Optional<Blocker> failover(FailingShare users) {
        if (ours() && users.plannedBp() == 0) {
            // Somebody may have edited the records of a released name.
            return unwritten(users.answered())
                    .or(() -> name.release()
                            .filter(any -> users.answered().asking(target) > 0)
                            .map(this::frozen));
        }
        if (!name.spec().steered()) {
            return Optional.of(notSteered());
        }
        if (observes()) {
            return pin().filter(any -> ours()).or(() -> Optional.of(observed(users)));
        }
        if (!ours()) {
            return freeze().or(() -> usable().isEmpty() ? Optional.of(noneWorks()) : foreign());
        }
        if (wantedBp() < users.plannedBp()) {
            return heldMove(name.decision());
        }
        return onlyNextDecisionShowsBlocker(users)
                ? pin().or(this::freeze)
                : Optional.of(afterMoveInVain(users, noMove(users.answered())));
    }

    /** Whether the decision writes, and only the next one shows what keeps these users. */
    private boolean onlyNextDecisionShowsBlocker(FailingShare users) {
        return name.decision().writes() && (name.decision().move() == Move.OPERATOR || customRuleMayKeep(users));
    }

    /** Whether the planner has room for more of these users than the write moves, so that capacity is not what keeps them. */
    private boolean customRuleMayKeep(FailingShare users) {
        return !round.spec().safetyRules().isEmpty() && stayingBp(name.situation(round)) + ROOM_BP <= users.plannedBp();
    }

    private Optional<Blocker> move(Impact impact, List<CdnId> better) {
        if (better.isEmpty()) {
            return Optional.of(noneWorks());
        }
        List<CdnId> roomy =
                better.stream().filter(cdn -> hasRoom(cdn, impact.answered())).toList();
        if (roomy.isEmpty()) {
            return pin().or(() -> Optional.of(capacity(better)));
        }
        // A freeze stops only automation, which does not move users for a fault in a few networks.
        boolean automatic = !observes()
                && drain(target).isEmpty()
                && impact.failing().stream()
                        .noneMatch(users -> users.cdn().equals(target)
                                && !users.fault().only().isEmpty());
        return unwritable()
                .or(this::pin)
                .or(() -> roomy.stream().allMatch(cdn -> drain(cdn).isPresent()) ? drained(roomy) : Optional.empty())
                .or(() -> automatic ? freeze() : Optional.empty())
                .or(() -> name.decision()
                        .wanted()
                        .filter(plan -> name.decision().disposition() == Decision.Disposition.AWAIT_APPROVAL
                                && wantedBp() < impact.answered().asking(target))
                        .map(this::approval))
                .or(() -> drain(target).flatMap(any -> name.decision().heldBy()).map(this::rule));
    }

    /** Whether the records are Trimtab's. */
    private boolean ours() {
        return name.publication().isPresent() && !name.foreign();
    }

    private boolean observes() {
        return name.spec().automation() == Automation.OBSERVE;
    }

    /** The shares that the planner wants. A drain or pin that a rule holds says nothing about a failover, unless it drains the target. */
    static Optional<Shares> wanted(NameView name, RegionId region, CdnId target) {
        boolean aboutTarget = name.decision().refusal().isEmpty()
                || new Interventions(name.interventions())
                        .drainOf(name.spec().name(), region, target)
                        .isPresent();
        return name.decision().wanted().filter(any -> aboutTarget).map(plan -> plan.in(region));
    }

    /** The share that the planner would leave on the target. */
    private int wantedBp() {
        return wanted(name, region, target).map(shares -> shares.of(target)).orElse(Shares.WHOLE);
    }

    /** The freeze or rule that keeps these users from an origin behind a closed gate. Its verdict cannot show that it would work. */
    private Optional<Blocker> closedGate(FailingShare users) {
        boolean closed = name.spec().targets().stream()
                .anyMatch(one -> round.gates().get(one.cdn()) instanceof OriginGate.Closed);
        if (!closed || !ours() || observes() || wantedBp() < users.plannedBp()) {
            return Optional.empty();
        }
        Situation situation = name.situation(round);
        GateDecision gates = GateDecision.of(
                new Decider.Input(situation, name.changes(), name.context(), Optional.empty(), Optional.empty()),
                situation);
        return gates.whyClosed()
                .filter(any -> gates.ifOpen().wanted().orElseThrow().in(region).of(target) < users.plannedBp())
                .flatMap(why -> freeze().or(() -> gates.customRule()
                        .map(rule -> new Blocker(
                                Kind.OWN_RULE,
                                rule.id(),
                                Character.toUpperCase(why.charAt(0)) + why.substring(1),
                                new Remedy.Advice(Sentence.CHANGE_CONFIGURATION.text())))));
    }

    /** When every other target fails, too, it would not help to lift anything, except to reach a sorry page. */
    private Blocker unlessAllFail(Blocker found) {
        boolean sorryPage = Stream.concat(
                        name.decision().wanted().stream(), name.publication().map(Publication::plan).stream())
                .flatMap(plan -> plan.in(region).bp().keySet().stream())
                .anyMatch(cdn -> !cdn.equals(target)
                        && name.spec().target(cdn).isPresent()
                        && round.spec().cdn(cdn).kind() == CdnKind.STATIC);
        if (found.nothingWorks()
                || sorryPage
                || !working().isEmpty()
                || !others(Verdict.State.UNKNOWN).isEmpty()) {
            return found;
        }
        return found.kind() == Kind.OBSERVE ? nothingHealthy().observed() : nothingHealthy();
    }

    /** Replaces a drain or pin that would not be written, or that is in force already. */
    private Blocker practicable(Blocker found) {
        if (!found.lift().movesUsers()) {
            return found;
        }
        if (name.release().isPresent()) {
            return found.with(new Remedy.Advice(Sentence.CHANGE_RECORDS.text()));
        }
        boolean useless = found.lift() instanceof Remedy.Drain drain
                && (name.spec().target(target).isEmpty()
                        || (drain.overriddenRule().isEmpty() && drain(target).isPresent()));
        return unwritable()
                .map(first -> new Blocker(found.kind(), found.id(), found.why() + ". " + first.why(), first.lift()))
                .orElseGet(() ->
                        useless ? found.with(Remedy.Look.explain(name.spec().name())) : found);
    }

    /** What stops every write, also of an operator's drain or pin. */
    private Optional<Blocker> unwritable() {
        if (!name.spec().steered()) {
            return Optional.of(notSteered());
        }
        return name.release()
                .map(this::frozen)
                .or(this::noLeader)
                .or(() -> name.syncStatuses().values().stream()
                        .flatMap(status -> status.hold().stream())
                        .filter(hold -> hold.kind() == Hold.Kind.RECORD)
                        .findFirst()
                        .map(Blockers::held))
                .or(this::providersDown)
                .or(() -> ours() ? Optional.empty() : foreign());
    }

    /** As long as one provider works, its users can be moved. */
    private Optional<Blocker> providersDown() {
        List<SyncStatus> down = name.syncStatuses().values().stream()
                .filter(status -> (refuses(status) && status.state() != SyncStatus.State.BLOCKED)
                        || name.context().unwritableProviders().contains(status.provider()))
                .toList();
        return down.stream()
                .filter(any -> down.size() == name.syncStatuses().size())
                .findFirst()
                .map(status -> provider(status.provider().value(), Sentence.NOT_WRITABLE, status.trouble()));
    }

    private static boolean refuses(SyncStatus status) {
        return status.state() == SyncStatus.State.BLOCKED
                || (status.attempts() >= ATTEMPTS && !status.trouble().isEmpty());
    }

    /**
     * If a target began to fail after it took users from another one, the other one may be better. Adds that to the
     * blocker if no other edge works: otherwise a pin would take users from that one, and is refused.
     */
    private Blocker afterMoveInVain(FailingShare users, Blocker found) {
        boolean sorryPage = users.cause().equals(FailingShare.SORRY_PAGE);
        boolean edge = usable().stream().anyMatch(this::isEdge);
        if (sorryPage
                || edge
                || !others(Verdict.State.ORIGIN_FAULT).isEmpty()
                || (found.kind() != Kind.NOTHING_HEALTHY && found.kind() != Kind.CAPACITY)) {
            return found;
        }
        return name.spec().targets().stream()
                .map(TargetSpec::cdn)
                .filter(cdn -> !cdn.equals(target) && isEdge(cdn) && leftJustBefore(cdn, users.since()))
                // A probe that passes in other regions is not wrong.
                .filter(cdn -> !regionalOutage(cdn))
                .findFirst()
                .map(source -> new Blocker(
                        found.kind(),
                        found.id(),
                        found.why() + ". " + Sentence.MOVED_IN_VAIN.with("cdn", target, "source", source),
                        new Remedy.Pin(
                                name.spec().name(),
                                source,
                                onlyHereUnless(there ->
                                        name.targetStates().of(there, source).state() instanceof TargetState.Out),
                                Sentence.IF_IT_WORKS.with("cdn", source))))
                .orElse(found);
    }

    private int configuredBp(CdnId cdn) {
        return name.spec()
                .target(cdn)
                .map(target -> name.spec().configuredBp(region, target))
                .orElse(0);
    }

    private boolean isEdge(CdnId cdn) {
        return round.spec().cdn(cdn).kind() == CdnKind.EDGE;
    }

    /** Whether users came here from that CDN shortly before the fault, and had not left this target earlier. A CDN is also out if it failed without users. */
    private boolean leftJustBefore(CdnId cdn, Instant failed) {
        return name.targetStates().of(region, cdn).state() instanceof TargetState.Out out
                && configuredBp(cdn) > 0
                && name.publication().orElseThrow().plan().in(region).of(target) > configuredBp(target)
                && out.since().isBefore(failed)
                && !(name.targetStates().of(region, target).state() instanceof TargetState.Out own
                        && own.since().isBefore(out.since()))
                && failed.isBefore(out.since().plus(LOAD_FOLLOWS));
    }

    /** The plan moves the users, but a provider still serves the previous one. Without that, only caches have it. */
    private Optional<Blocker> unwritten(AnsweredShares answered) {
        // An unread provider may hold the plan of an earlier controller. Only resolvers can show otherwise.
        boolean blamesUnread = name.plannedSinceStart() || !answered.late().isEmpty();
        List<SyncStatus> behind = name.syncStatuses().values().stream()
                .filter(status ->
                        status.mayAnswer(region, target) || AnsweredShares.keepAnswering(status, region, target))
                .filter(status -> blamesUnread || !status.neverRead())
                .sorted(Comparator.comparing(SyncStatus::neverRead))
                .toList();
        if (behind.isEmpty()) {
            return Optional.empty();
        }
        if (round.lease().isEmpty()) {
            // Only the leader reads the providers often enough to know.
            return noLeader();
        }
        boolean byOperator = name.publication().orElseThrow().move() == Move.OPERATOR;
        return freezeOfWrites(
                        byOperator && interventions.changeSharesOf(name.spec().name()))
                .or(() -> name.spec().steered() ? Optional.empty() : Optional.of(notSteered()))
                .or(() -> observes() && !byOperator
                        ? Optional.of(
                                unwritable().orElseGet(this::onlyOnRequest).observed())
                        : Optional.empty())
                .or(() -> behind.stream()
                        .flatMap(status -> provider(status).stream())
                        .findFirst());
    }

    private Optional<Blocker> provider(SyncStatus syncStatus) {
        if (syncStatus.heldBy().isPresent()) {
            return syncStatus.heldBy().map(Blockers::held);
        }
        if (syncStatus.inSync() && syncStatus.verification().orElse(null) instanceof Verification.Diverged diverged) {
            return Optional.of(provider(syncStatus.provider().value(), Sentence.NOT_SERVED, diverged.what()));
        }
        Instant planned = name.publication().map(plan -> plan.at()).orElse(round.at());
        boolean slow = !round.at().isBefore(planned.plus(WRITTEN_WITHIN));
        if (!refuses(syncStatus) && !slow) {
            return Optional.empty();
        }
        Blocker behind =
                provider(syncStatus.provider().value(), Sentence.NOT_ACCEPTED, name.whyUnwrittenAt(syncStatus));
        return Optional.of(syncStatus.planWouldHarm() ? withRemedyForPlan(behind, syncStatus) : behind);
    }

    /** The provider works. What helps is the end of the drain or pin that keeps the plan on a failing target, maybe in another region. */
    private Blocker withRemedyForPlan(Blocker behind, SyncStatus provider) {
        Plan plan = name.publication().orElseThrow().plan();
        return name.situation(round).avoided().stream()
                .sorted()
                .filter(to -> provider.held()
                        .filter(held -> held.shares(to.region()).of(to.cdn()) + Shares.PROVIDER_ROUNDING_BP
                                <= plan.in(to.region()).of(to.cdn()))
                        .isPresent())
                .flatMap(to -> new Blockers(round, name, to.region(), to.cdn()).withEndOfCommand(behind).stream())
                .findFirst()
                .orElseGet(() -> behind.with(Remedy.Look.explain(name.spec().name())));
    }

    /** The blocker with another remedy: end the pin, or the drain of a working target, that keeps the users here. */
    private Optional<Blocker> withEndOfCommand(Blocker found) {
        return Stream.<Intervention>concat(
                        publishedPin().stream(), usable().stream().flatMap(cdn -> drain(cdn).stream()))
                .findFirst()
                .map(one -> new Blocker(
                        found.kind(), found.id(), found.why() + ". " + described(one), lifted(one, thenDrain())));
    }

    /** A person has created a hold record, like a release without the API. */
    private static Blocker held(Hold hold) {
        return new Blocker(
                Kind.FREEZE,
                hold.record(),
                Sentence.HELD_BY_PERSON.with("hold", hold.sentence()),
                new Remedy.Advice(Sentence.DELETE_HOLD.with("record", hold.record())));
    }

    private static Blocker provider(String provider, Sentence why, String trouble) {
        return new Blocker(
                Kind.PROVIDER,
                provider,
                why.with("provider", provider, "names", Sentence.THESE_USERS.text(), "reason", Phrases.reason(trouble)),
                new Remedy.Look("trimtab provider check " + provider, Sentence.OR_AT_PROVIDER.text()));
    }

    /** A plan moves the users, but it is not written. */
    private Optional<Blocker> heldMove(Decision decision) {
        if (decision.heldBy().isPresent()) {
            return pin().filter(any -> operatorHeld())
                    .or(() -> decision.heldBy().map(this::rule));
        }
        if (decision.writes()) {
            return Optional.empty();
        }
        Optional<Blocker> held = freezeOfWrites(decision.move() == Move.OPERATOR);
        boolean asks = decision.disposition() == Decision.Disposition.AWAIT_APPROVAL
                || (name.spec().automation() == Automation.RECOMMEND && decision.move() != Move.OPERATOR);
        return held.or(this::noLeader).or(() -> asks ? decision.wanted().map(this::approval) : Optional.empty());
    }

    /** Only a release holds an operator's drain or pin. */
    private Optional<Blocker> freezeOfWrites(boolean byOperator) {
        return byOperator && interventions.releaseOf(name.spec().name()).isEmpty() ? Optional.empty() : freeze();
    }

    private Optional<Blocker> freeze() {
        return interventions
                .freezeOf(name.spec().name(), Intervention.Freeze.Scope.EVERYTHING)
                .map(this::frozen);
    }

    private Blocker frozen(Intervention.Freeze freeze) {
        return new Blocker(
                Kind.FREEZE,
                freeze.id(),
                described(freeze),
                new Remedy.End(freeze, ours() ? "" : Sentence.THEN_ADOPT.with("name", displayName())));
    }

    private Blocker notSteered() {
        return new Blocker(
                Kind.OBSERVE,
                "",
                Sentence.NOTHING_WRITTEN.with("reason", name.spec().notSteeredBecause()),
                new Remedy.Advice(Sentence.CHANGE_CONFIGURATION.text()));
    }

    /** Mode observe keeps the users there, unless something else would keep them after a drain, too. */
    private Blocker observed(FailingShare users) {
        if (usable().isEmpty()) {
            return noneWorks().observed();
        }
        boolean asked = drain(target).isPresent();
        return unwritable()
                .or(() -> wantedBp() > 0 ? drained(usable()) : Optional.empty())
                .or(() -> wantedBp() >= users.plannedBp() ? Optional.of(noMove(users.answered())) : Optional.empty())
                .or(() -> name.decision().heldBy().filter(any -> asked).map(this::rule))
                .orElseGet(this::onlyOnRequest)
                .observed();
    }

    /** An operator's drain is written in mode observe, too. */
    private Blocker onlyOnRequest() {
        return new Blocker(
                Kind.OBSERVE, "", Sentence.OBSERVED.text(), new Remedy.Drain(target, "", Sentence.TO_MOVE_NOW.text()));
    }

    /** The provider holds records of others, which only a person may replace. */
    private Optional<Blocker> foreign() {
        if (observes()) {
            return Optional.of(new Blocker(
                    Kind.OBSERVE,
                    "foreign",
                    Sentence.NOT_OURS.with("reason", ""),
                    new Remedy.Adopt(name.spec().name(), Sentence.OR_AT_PROVIDER.text())));
        }
        return name.syncStatuses().values().stream()
                .findFirst()
                .map(status -> status.obstructed()
                        ? obstructed(status)
                        : new Blocker(
                                Kind.PROVIDER,
                                status.provider().value(),
                                Sentence.NOT_OURS.with("reason", Phrases.reason(status.trouble())),
                                new Remedy.Adopt(name.spec().name(), "")));
    }

    /** What helps where records are ours, but no plan can replace them, such as after a change of their type. */
    static Remedy forObstructed() {
        return new Remedy.Advice(Sentence.CHANGE_CONFIGURATION.text() + ", " + Sentence.OR_AT_PROVIDER.text());
    }

    private static Blocker obstructed(SyncStatus status) {
        return provider(status.provider().value(), Sentence.NOT_WRITABLE, status.trouble())
                .with(forObstructed());
    }

    private Optional<Blocker> noLeader() {
        boolean led = round.lease().isPresent() || round.leader().leader().isPresent();
        return led
                ? Optional.empty()
                : Optional.of(new Blocker(
                        Kind.NO_LEADER,
                        "",
                        Sentence.NOTHING_WRITTEN.with("reason", round.leader().sentence()),
                        new Remedy.Runbook("no-leader")));
    }

    private Blocker approval(Plan plan) {
        return new Blocker(
                Kind.APPROVAL,
                "",
                Sentence.PLAN_WAITS.with("names", Sentence.THESE_USERS.text(), "reason", ""),
                new Remedy.Approve(name.spec().name(), plan.digest()));
    }

    private Blocker rule(RuleResult hold) {
        boolean own =
                round.spec().safetyRules().stream().anyMatch(rule -> rule.id().equals(hold.rule()));
        if (own) {
            return new Blocker(Kind.OWN_RULE, hold.rule(), Phrases.held(hold), manualMove(hold.rule()));
        }
        return switch (hold.rule()) {
            case "all-targets-red" -> nothingHealthy();
            case "quorum" -> noQuorum(Phrases.held(hold));
            case "lever-lost" ->
                provider(
                        name.context().unwritableProviders().stream()
                                .filter(name.spec().providers()::contains)
                                .map(Object::toString)
                                .collect(Collectors.joining(" ")),
                        Sentence.NOT_WRITABLE,
                        hold.reason());
            default ->
                new Blocker(
                        Kind.BUILT_IN_RULE,
                        hold.rule(),
                        Phrases.held(hold),
                        SafetyReview.overridable(hold.rule())
                                ? manualMove(hold.rule())
                                : new Remedy.Advice(hold.lifts()));
        };
    }

    /** A command for a manual move in spite of a rule. */
    private Remedy manualMove(String rule) {
        return new Remedy.Drain(target, rule, Sentence.IF_ACCEPTED.text());
    }

    /** The planner keeps the users on the target. */
    private Blocker noMove(AnsweredShares answered) {
        List<CdnId> working = working();
        // Ending the drain of a full target moves nobody. It is the cause only if no other target works.
        boolean allDrained = usable().stream().allMatch(cdn -> drain(cdn).isPresent());
        return pin().or(() -> drained(usable().stream()
                        .filter(cdn -> allDrained || hasRoom(cdn, answered))
                        .toList()))
                .orElseGet(() -> working.isEmpty() ? noneWorks() : plannersReason(working, answered));
    }

    /** If the planner has targets for the users, only their capacity keeps them. */
    private Blocker plannersReason(List<CdnId> usable, AnsweredShares answered) {
        Situation situation = name.situation(round);
        Planner.Failover failover = Planner.Failover.of(situation, region, target);
        List<CdnId> full = usable.stream().filter(failover.to()::contains).toList();
        if (!full.isEmpty()) {
            return roomTakenByCommand(situation, full)
                    .or(() -> full.stream()
                            .filter(this::isEdge)
                            .flatMap(edge -> cacheMisses(edge).stream())
                            .findFirst())
                    .orElseGet(() -> capacity(full));
        }
        Blocker unproven = new Blocker(
                Kind.NO_PROVEN_DESTINATION,
                "",
                failover.stays()
                        .map(why -> Times.in(why, round.at()))
                        .orElseGet(() -> Sentence.UNPROVEN.with("cdn", Phrases.cdns(usable))),
                new Remedy.Drain(target, "", Sentence.IF_ANOTHER_WORKS.text()));
        // The next probes may prove a target that has room and no errors, but a freeze would still keep the users.
        return freeze().filter(any -> withoutLastingErrors().stream().anyMatch(cdn -> hasRoom(cdn, answered)))
                .orElse(unproven);
    }

    /** A drain, pin or freeze that keeps users of another region on the full targets. */
    private Optional<Blocker> roomTakenByCommand(Situation situation, List<CdnId> full) {
        if (situation.regions().size() == 1) {
            return Optional.empty();
        }
        return interventions.active().stream()
                .filter(one -> takesRoom(one, situation))
                .findFirst()
                .map(one -> new Blocker(
                        Kind.CAPACITY,
                        one.id(),
                        capacity(full).why() + ". " + described(one),
                        lifted(one, thenDrain())));
    }

    /** Ending a drain or pin costs its operator more than ending a freeze, so it must let all of these users leave. */
    private boolean takesRoom(Intervention one, Situation situation) {
        int without = stayingBp(without(one, situation));
        return one.changesShares()
                ? without < ROOM_BP && stayingBp(situation) >= ROOM_BP
                : without + ROOM_BP <= stayingBp(situation);
    }

    private static Situation without(Intervention command, Situation situation) {
        List<Intervention> others = situation.interventions().active().stream()
                .filter(one -> !one.id().equals(command.id()))
                .toList();
        return situation.with(new Interventions(others)).withPresentStates();
    }

    /** The share that the next failover leaves on the target. */
    private int stayingBp(Situation situation) {
        return new Planner(situation)
                .propose(Why.FAILOVER, Planner.Refused.NOTHING)
                .map(Planner.Proposal::plan)
                .orElseGet(situation::published)
                .in(region)
                .of(target);
    }

    /** A pin that a safety rule holds keeps nobody anywhere, but an older one may. */
    private Optional<Blocker> pin() {
        return (operatorHeld()
                        ? publishedPin()
                        : interventions.pinOf(name.spec().name(), region))
                .map(pin -> new Blocker(Kind.PIN, pin.id(), described(pin), lifted(pin, thenDrain())));
    }

    private boolean operatorHeld() {
        return name.decision().refusal().isPresent();
    }

    private Optional<Intervention.Pin> publishedPin() {
        Optional<Shares> published = name.decision().current().map(plan -> plan.in(region));
        return new Interventions(name.effectiveInterventions().active().stream()
                        .filter(one ->
                                one instanceof Intervention.Pin pin && published.equals(Optional.of(pin.shares())))
                        .toList())
                .pinOf(name.spec().name(), region);
    }

    /** In mode observe, the end of an intervention moves nobody by itself. */
    private String thenDrain() {
        return observes() && drain(target).isEmpty() ? Sentence.THEN_DRAIN.with("cdn", target) : "";
    }

    private Optional<Intervention.Drain> drain(CdnId cdn) {
        return interventions.drainOf(name.spec().name(), region, cdn);
    }

    private Optional<Blocker> drained(List<CdnId> usable) {
        return usable.stream()
                .flatMap(cdn -> drain(cdn).stream())
                .findFirst()
                .map(drain -> new Blocker(
                        Kind.DRAIN,
                        drain.id(),
                        Sentence.DRAINED.with(
                                "cdn", drain.cdn(),
                                "actor", drain.claim().actor(),
                                "reason", drain.claim().reason()),
                        lifted(drain, thenDrain())));
    }

    private Blocker capacity(List<CdnId> full) {
        return new Blocker(
                Kind.CAPACITY,
                "",
                Sentence.FULL.with("cdn", Phrases.cdns(full), "reason", ""),
                full.stream()
                        .filter(this::isEdge)
                        .findFirst()
                        .<Remedy>map(edge -> new Remedy.Pin(
                                name.spec().name(),
                                edge,
                                onlyHereUnlessUsable(edge),
                                Sentence.IF_ROOM.with("cdn", edge)))
                        .orElseGet(() -> new Remedy.Advice(Sentence.RAISE_CAPACITY.with("cdn", Phrases.cdns(full)))));
    }

    /** A pin for all regions would also send users to where the edge fails. */
    private Optional<RegionId> onlyHereUnlessUsable(CdnId edge) {
        return onlyHereUnless(there -> Optional.ofNullable(name.verdicts().get(there))
                .map(verdicts -> verdicts.get(edge))
                .filter(verdict -> verdict.state().usable())
                .isPresent());
    }

    /** The region for a pin; empty if the pin suits all regions. */
    private Optional<RegionId> onlyHereUnless(Predicate<RegionId> suits) {
        return name.verdicts().keySet().stream().allMatch(suits) ? Optional.empty() : Optional.of(region);
    }

    /** The limit of an origin, if only that keeps the users from an edge. A pin to that edge would be refused. */
    private Optional<Blocker> cacheMisses(CdnId edge) {
        // An outage can block thousands of names, and calculating their limits is expensive.
        if (name.spec().targets().stream()
                .noneMatch(one -> round.spec().cdn(one.cdn()).kind() == CdnKind.ORIGIN)) {
            return Optional.empty();
        }
        List<CapacityLimits.Limit> exceeded = exceeded(edge, AnsweredShares.of(round, name, region), Shares.WHOLE);
        if (exceeded.stream().anyMatch(limit -> limit.cdn().equals(edge))) {
            return Optional.empty();
        }
        return exceeded.stream()
                .filter(CapacityLimits.Limit::origin)
                .findFirst()
                .map(limit -> new Blocker(
                        Kind.CAPACITY,
                        "",
                        Sentence.FULL.with("cdn", edge, "reason", Phrases.reason(limit.toString())),
                        new Remedy.Advice(Sentence.RAISE_CAPACITY.with("cdn", limit.cdn()))));
    }

    /** Whether another target could take a few more of the users. */
    private boolean hasRoom(CdnId other, AnsweredShares answered) {
        return !FullCdns.limited(round.spec().cdn(other))
                || exceeded(other, answered, ROOM_BP).stream()
                        .noneMatch(limit -> limit.cdn().equals(other));
    }

    /** The limits that are exceeded if up to so many of the users go to another target. */
    private List<CapacityLimits.Limit> exceeded(CdnId other, AnsweredShares answered, int usersBp) {
        TreeMap<CdnId, Integer> more = new TreeMap<>(answered.asking());
        int moved = Math.min(usersBp, answered.asking(target));
        more.merge(target, -moved, Integer::sum);
        more.merge(other, moved, Integer::sum);
        return AnsweredShares.plan(
                        name,
                        one -> one.equals(region)
                                ? more
                                : AnsweredShares.of(round, name, one).asking())
                .map(plan -> FullCdns.limits(round, name).exceeded(plan))
                .orElse(List.of());
    }

    private Blocker noQuorum(String why) {
        // A drain goes to targets that were last seen failing only with an override. It is not advised while other
        // regions see that fault.
        Predicate<Verdict> mayHaveRecovered = verdict -> name.targetStates().mayStillFail(verdict)
                && name.states(verdict.target().cdn()).stream().noneMatch(Verdict.State.UNHEALTHY::equals);
        boolean needsOverride = usable().isEmpty()
                && others(Verdict.State.UNKNOWN).stream()
                        .flatMap(cdn -> name.verdict(region, cdn).stream())
                        .allMatch(mayHaveRecovered);
        String override = needsOverride ? Intervention.Drain.LIVE_EDGE : "";
        return new Blocker(
                Kind.NO_QUORUM, "", why, new Remedy.Drain(target, override, Sentence.IF_ANOTHER_WORKS.text()));
    }

    /** No other target is known to work. */
    private Blocker noneWorks() {
        List<CdnId> unknown = others(Verdict.State.UNKNOWN);
        return unknown.isEmpty() ? nothingHealthy() : noQuorum(Sentence.UNPROVEN.with("cdn", Phrases.cdns(unknown)));
    }

    private Blocker nothingHealthy() {
        String gates = name.spec().targets().stream()
                .flatMap(one -> Optional.ofNullable(round.gates().get(one.cdn()))
                        .filter(gate -> !gate.passable() && drain(one.cdn()).isEmpty())
                        .map(gate -> Sentence.BEHIND_GATE.with("cdn", one.cdn(), "state", gate.sentence()) + ". ")
                        .stream())
                .collect(Collectors.joining());
        return new Blocker(
                Kind.NOTHING_HEALTHY,
                "",
                gates + Sentence.ALL_FAIL.with("suspects", suspects().text()),
                Remedy.Look.explain(name.spec().name()));
    }

    /** The likely common cause when all targets fail in the same way. */
    private Sentence suspects() {
        Set<FailureClass> causes = name.verdicts().getOrDefault(region, new TreeMap<>()).values().stream()
                .flatMap(verdict -> verdict.cause().stream())
                .collect(Collectors.toSet());
        if (causes.equals(Set.of(FailureClass.TLS))) {
            return Sentence.CHECK_CERTIFICATES;
        }
        return !causes.isEmpty() && RESOLVING.containsAll(causes) ? Sentence.CHECK_RESOLVERS : Sentence.CHECK_ORIGIN;
    }

    /** The other usable targets. Without any, those that work in some of the regions that get this answer. */
    private List<CdnId> working() {
        List<CdnId> usable = usable();
        return usable.isEmpty()
                ? others(Verdict.State.UNHEALTHY).stream()
                        .filter(this::regionalOutage)
                        .toList()
                : usable;
    }

    private boolean regionalOutage(CdnId cdn) {
        return name.verdict(region, cdn).flatMap(Verdict::regionalOutage).isPresent();
    }

    private List<CdnId> usable() {
        return others(Verdict.State.HEALTHY, Verdict.State.DEGRADED);
    }

    /** The other usable targets, except those that are usable only between their errors. */
    private List<CdnId> withoutLastingErrors() {
        return usable().stream().filter(cdn -> !name.keepsFailing(region, cdn)).toList();
    }

    /** Other targets with one of these verdicts in this region. Sorry pages have no verdict. */
    private List<CdnId> others(Verdict.State... states) {
        SortedMap<CdnId, Verdict> verdicts = name.verdicts().getOrDefault(region, new TreeMap<>());
        return name.spec().targets().stream()
                .map(TargetSpec::cdn)
                .filter(cdn -> !cdn.equals(target))
                .filter(cdn -> round.spec().cdn(cdn).kind() != CdnKind.STATIC)
                .filter(cdn -> Optional.ofNullable(verdicts.get(cdn))
                        .filter(verdict -> List.of(states).contains(verdict.state()))
                        .isPresent())
                .toList();
    }

    /** For example "Held by pin p1 of ada (trial)". */
    private static String described(Intervention intervention) {
        return Sentence.HELD_BY_INTERVENTION.with(
                "what", Phrases.kind(intervention),
                "id", intervention.id(),
                "actor", intervention.claim().actor(),
                "reason", intervention.claim().reason());
    }

    /** Ends an intervention. An intervention of a drill ends with the drill. */
    static Remedy lifted(Intervention intervention, String condition) {
        if (intervention.id().equals(Intervention.Freeze.STORE_UNREAD)) {
            return new Remedy.Runbook("store-away");
        }
        return intervention
                .drillRun()
                .<Remedy>map(run -> new Remedy.AbortDrill(run, condition))
                .orElseGet(() -> new Remedy.End(intervention, condition));
    }

    private String displayName() {
        return name.spec().name().withoutDot();
    }
}

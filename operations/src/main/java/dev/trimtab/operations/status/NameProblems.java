package dev.trimtab.operations.status;

import static dev.trimtab.operations.status.ProblemBuilder.NAMES;
import static dev.trimtab.operations.status.ProblemBuilder.PART;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.operations.status.ActiveProblem.Type;
import dev.trimtab.operations.text.Sentence;
import dev.trimtab.operations.text.Times;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds names that are not in their configured state. Names with the same cause are one problem. */
final class NameProblems {
    /** From this part of failed requests on, automation compares targets and moves users. */
    private static final int MOVED_FROM = 400;

    private final RoundView round;
    private final Impacts impacts;
    private final List<ActiveProblem> known;
    private final String reported;
    private final Map<String, ProblemBuilder> byCause = new LinkedHashMap<>();
    /** By id, because one intervention can concern thousands of names. */
    private final Map<String, String> described = new HashMap<>();

    private NameProblems(RoundView round, Impacts impacts, List<ActiveProblem> known) {
        this.round = round;
        this.impacts = impacts;
        this.known = known;
        this.reported = known.stream().map(ActiveProblem::sentence).collect(Collectors.joining("\n"));
    }

    /** @param known problems that were found already; what they cause is left out */
    static List<ActiveProblem> of(RoundView round, Impacts impacts, List<ActiveProblem> known) {
        NameProblems problems = new NameProblems(round, impacts, known);
        round.names().values().forEach(problems::name);
        return problems.byCause.values().stream()
                .map(problem -> problem.build().narrowed(round))
                .toList();
    }

    private void name(NameView name) {
        SteeredName id = name.spec().name();
        name.verdicts().forEach((region, byCdn) -> {
            List<Verdict> notable = byCdn.values().stream()
                    .filter(verdict -> verdict.state() != Verdict.State.HEALTHY
                            || impacts.faults(name, region)
                                    .containsKey(verdict.target().cdn()))
                    .toList();
            if (notable.isEmpty() && impacts.faults(name, region).isEmpty()) {
                shares(name, region);
                return;
            }
            Impact impact = impacts.in(name, region);
            notable.forEach(verdict -> target(impact, verdict));
            impact.failing().stream()
                    // Targets that are no longer configured have no verdict.
                    .filter(users -> !byCdn.containsKey(users.cdn()) && !known(Type.FAILOVER_BLOCKED, id, users.cdn()))
                    .forEach(users -> errors(impact, users));
        });
        Decision decision = name.decision();
        boolean nothingWorks = nothingWorks(id);
        decision.heldBy()
                // Nothing is written for a released name, whatever the rules say.
                .filter(hold -> !nothingWorks
                        && name.release().isEmpty()
                        && !reported.contains(Times.in(hold.reason(), round.at())))
                .ifPresent(hold -> add(
                        name,
                        Type.RULE,
                        hold.rule(),
                        Event.Severity.WARNING,
                        Sentence.STAY.with(
                                "names", NAMES, "rule", hold.rule(), "reason", Times.in(hold.reason(), round.at())),
                        new Remedy.Advice(Times.in(hold.lifts(), round.at()))));
        String digest = decision.wanted().map(Plan::digest).orElse("none");
        if (decision.disposition() == Decision.Disposition.AWAIT_APPROVAL && !reported.contains(digest)) {
            add(
                    name,
                    Type.APPROVAL,
                    digest,
                    Event.Severity.WARNING,
                    Sentence.PLAN_WAITS.with("names", NAMES, "reason", Phrases.reason(decision.because())),
                    new Remedy.Approve(id, digest));
        }
        if (!name.spec().steered()) {
            add(
                    name,
                    Type.NOT_STEERED,
                    "",
                    Event.Severity.WARNING,
                    Sentence.NOT_STEERED.with(
                            "names", NAMES, "reason", name.spec().notSteeredBecause()),
                    new Remedy.Advice(Sentence.CHANGE_CONFIGURATION.text()));
        }
        name.interventions().stream()
                .filter(intervention -> !blocksFailover(intervention))
                .forEach(intervention -> intervention(name, intervention));
    }

    private void intervention(NameView name, Intervention intervention) {
        String sentence =
                described.computeIfAbsent(intervention.id(), id -> Times.in(intervention.sentence(), round.at()));
        if (intervention instanceof Intervention.Drain drain) {
            List<Impact> still = impacts.of(name).stream()
                    .filter(impact -> drain.covers(name.spec().name(), impact.region(), drain.cdn())
                            && impact.answered().users(drain.cdn()) > 0
                            // If they get errors, that is the problem.
                            && impact.failing().stream()
                                    .noneMatch(users -> users.cdn().equals(drain.cdn())))
                    .toList();
            if (!still.isEmpty()) {
                still.forEach(impact -> stillThere(impact, drain, sentence));
                return;
            }
        }
        boolean release = name.release().filter(intervention::equals).isPresent();
        String condition = (release ? Sentence.STEER_AGAIN : Sentence.ONCE_UNNEEDED).text();
        if (release && name.foreign()) {
            condition +=
                    "; " + Sentence.THEN_ADOPT.with("name", name.spec().name().withoutDot());
        }
        add(
                        name,
                        Type.INTERVENTION,
                        intervention.id(),
                        Event.Severity.NOTICE,
                        Sentence.INTERVENTION.with("names", NAMES, "intervention", sentence),
                        Blockers.lifted(intervention, condition))
                .since(intervention.claim().since());
    }

    /** Whoever drains a CDN for maintenance must not begin while it has users. */
    private void stillThere(Impact impact, Intervention.Drain drain, String sentence) {
        CdnId cdn = drain.cdn();
        boolean left = impact.answered().asking(cdn) == 0;
        Optional<Blocker> blocker = left ? Optional.empty() : Blockers.of(round, impact, cdn);
        ProblemBuilder own = new ProblemBuilder(
                        Type.INTERVENTION,
                        drain.id(),
                        blocker.isPresent() ? Event.Severity.WARNING : Event.Severity.NOTICE,
                        Sentence.STILL_THERE.with(
                                "users",
                                ProblemBuilder.USERS,
                                "cdn",
                                cdn,
                                "until",
                                ProblemBuilder.UNTIL,
                                "intervention",
                                sentence))
                .action(left ? Sentence.OLD_ANSWERS.text() : "")
                .remedy(
                        left
                                ? new Remedy.Advice(Sentence.AWAIT_CACHES.with("cdn", cdn))
                                : Remedy.Look.explain(impact.name().spec().name()));
        blocker.ifPresent(own::keptBy);
        add(own, impact, cdn).since(drain.claim().since());
    }

    /** Users who get other shares than the configured ones although every target works. */
    private void shares(NameView name, RegionId region) {
        if (moved(name)) {
            return;
        }
        deviation(name, region)
                .ifPresent(shares -> add(
                                name,
                                Type.SHARES,
                                "",
                                Event.Severity.NOTICE,
                                Sentence.SHARES.with("names", NAMES, "shares", shares, "reason", because(name, region)),
                                Remedy.Look.explain(name.spec().name()))
                        .regions(List.of(region)));
    }

    private void target(Impact impact, Verdict verdict) {
        CdnId cdn = verdict.target().cdn();
        Optional<FailingShare> users = impact.failing().stream()
                .filter(failing -> failing.cdn().equals(cdn) && failing.usersBp() > 0)
                .findFirst();
        boolean page = round.spec().cdn(cdn).kind() == CdnKind.STATIC;
        SteeredName id = impact.name().spec().name();
        // A failover is no reason to overlook users who stay on a target that fails in part.
        boolean moved = known(Type.FAILOVER, id, cdn)
                && (users.isEmpty() || verdict.state().fails());
        if (moved || explained(id, verdict)) {
            return;
        }
        if (users.isPresent()) {
            errors(impact, users.get());
        } else if (!page) {
            withoutErrors(impact, verdict);
        }
    }

    /** Users get errors. If their target is down and something keeps them there, that is a problem of its own and known already. */
    private void errors(Impact impact, FailingShare users) {
        CdnId cdn = users.cdn();
        NameView name = impact.name();
        boolean left = impact.answered().asking(cdn) == 0;
        List<CdnId> better = users.down() || left ? List.of() : better(impact, users);
        boolean few = !users.fault().only().isEmpty();
        boolean all = users.fault().failedThereBp() >= BlockedFailover.NEARLY_ALL_BP;
        String others = Phrases.cdns(better);
        boolean worthMoving = !better.isEmpty() && (all || !few);
        boolean drained = new Interventions(name.interventions())
                .drainOf(name.spec().name(), impact.region(), cdn)
                .isPresent();
        boolean moves = worthMoving
                && users.failedBp() >= MOVED_FROM
                && name.spec().automation() == Automation.AUTO
                // After its first step, automation may leave the other users there.
                && name.targetStates().of(impact.region(), cdn).state() instanceof TargetState.In;
        ProblemBuilder own = new ProblemBuilder(
                        Type.TARGET,
                        cdn.value(),
                        few ? Event.Severity.NOTICE : users.down() ? Event.Severity.ALARM : Event.Severity.WARNING,
                        what(impact, users, others))
                .action(
                        left
                                ? Sentence.OLD_ANSWERS.text()
                                : users.down() && users.plannedBp() == 0 ? Sentence.BEING_MOVED.text() : "")
                .waitsFor(few ? Sentence.FEW_NETWORKS_FAIL.text() : moves ? Sentence.MOVES_BY_ITSELF.text() : "")
                .remedy(
                        worthMoving && !drained
                                ? new Remedy.Drain(cdn, "", Sentence.IF_ROOM.with("cdn", others))
                                : Remedy.Look.explain(name.spec().name()));
        if (worthMoving) {
            Blockers.of(round, impact, cdn, better).ifPresent(own::keptBy);
        }
        ProblemBuilder problem = add(own, impact, cdn)
                .partBp(few && !all ? users.fault().failedThereBp() : users.failedBp())
                .errorsBp(users.errorsBp(round.spec()));
        users.noticed().ifPresent(problem::since);
    }

    /** @param others the CDNs at which fewer requests fail; may be empty */
    private static String what(Impact impact, FailingShare users, String others) {
        CdnId cdn = users.cdn();
        boolean left = impact.answered().asking(cdn) == 0;
        String cause = users.cause().isEmpty() ? "" : " (" + users.cause() + ")";
        String networks =
                users.fault().only().keySet().stream().map(Network::toString).collect(Collectors.joining(", "));
        if (!networks.isEmpty()) {
            return users.fault().failedThereBp() >= BlockedFailover.NEARLY_ALL_BP
                    ? Sentence.ERRORS_IN_FEW_NETWORKS.with(
                            "cdn", cdn, "part", PART, "names", NAMES, "networks", networks, "cause", cause)
                    : Phrases.requests(
                            List.of(cdn),
                            PART,
                            Sentence.FROM_NETWORKS.with("names", NAMES, "networks", networks),
                            cause);
        }
        if (users.down() && (left || users.failedBp() == Shares.WHOLE)) {
            // The agents' resolvers are too few for a percentage.
            boolean some = left && !impact.answered().late().isEmpty();
            String who = some ? "Some users of " + NAMES : ProblemBuilder.USERS;
            String fault = Sentence.FAILS.with("cdn", cdn, "cause", cause);
            return left
                    ? Sentence.STILL_ERRORS.with(
                            "users", who, "until", some ? "" : ProblemBuilder.UNTIL, "fault", fault)
                    : Sentence.ERRORS.with("users", who, "growth", "", "fault", fault);
        }
        String requests = Phrases.requests(List.of(cdn), PART, NAMES, cause);
        if (users.down() || left) {
            return requests;
        }
        return others.isEmpty()
                ? Phrases.blocked(requests, Sentence.NOTHING_BETTER)
                : Sentence.ERRORS_IN_PART.with("requests", requests, "others", others);
    }

    /** Adds the users who are on a CDN to the problem with the same cause. */
    private ProblemBuilder add(ProblemBuilder own, Impact impact, CdnId cdn) {
        ProblemBuilder problem = own.in(byCause)
                .name(impact.name())
                .shareBp(impact.answered().users(cdn))
                .cdns(List.of(cdn))
                .regions(List.of(impact.region()));
        impact.answered()
                .expires(cdn)
                .filter(any -> impact.answered().asking(cdn) == 0)
                .ifPresent(until -> problem.until(until, round.at()));
        return problem;
    }

    /** Other targets at which at most half as many requests fail. */
    private List<CdnId> better(Impact impact, FailingShare worse) {
        NameView name = impact.name();
        return name.verdicts().getOrDefault(impact.region(), new TreeMap<>()).values().stream()
                .filter(verdict -> verdict.state().usable()
                        && 2 * failedBp(impact, verdict.target().cdn()) <= worse.failedBp())
                .map(verdict -> verdict.target().cdn())
                .filter(cdn -> !cdn.equals(worse.cdn()) && round.spec().cdn(cdn).kind() == CdnKind.EDGE)
                .toList();
    }

    private int failedBp(Impact impact, CdnId cdn) {
        TargetFault fault = impacts.faults(impact.name(), impact.region()).get(cdn);
        return fault == null ? 0 : fault.failedBp();
    }

    private void withoutErrors(Impact impact, Verdict verdict) {
        NameView name = impact.name();
        CdnId cdn = verdict.target().cdn();
        boolean unused = verdict.state().fails() && !impact.answered().users().isEmpty();
        String consequence = name.decision().keeps()
                ? deviation(name, impact.region())
                        .map(shares -> Sentence.NEW_ANSWERS.with("shares", shares))
                        .orElse(Sentence.CONFIGURED_SHARES.text())
                : Sentence.DECIDED.with("decision", name.decision().sentence());
        new ProblemBuilder(
                        Type.TARGET,
                        cdn.value(),
                        Event.Severity.WARNING,
                        UnreadyTarget.sentence(verdict, impact.answered()))
                .remedy(Remedy.Look.explain(name.spec().name()))
                .action(unused ? "" : consequence)
                .in(byCause)
                .name(name)
                .cdns(List.of(cdn))
                .regions(List.of(impact.region()))
                .since(name.targetStates().since(verdict));
    }

    private ProblemBuilder add(
            NameView name, Type type, String subject, Event.Severity severity, String what, Remedy remedy) {
        return new ProblemBuilder(type, subject, severity, what)
                .remedy(remedy)
                .in(byCause)
                .name(name);
    }

    private boolean blocksFailover(Intervention intervention) {
        return known.stream()
                .anyMatch(problem -> problem.type() == Type.FAILOVER_BLOCKED
                        && problem.subject().endsWith(" " + intervention.id()));
    }

    /** Whether users are elsewhere because of a failover or an intervention, which is a problem of its own. */
    private boolean moved(NameView name) {
        return name.interventions().stream().anyMatch(Intervention::changesShares)
                || known.stream()
                        .anyMatch(problem -> problem.type() == Type.FAILOVER
                                && problem.affected()
                                        .names()
                                        .contains(name.spec().name()));
    }

    /** Whether it is known already that all targets of a name fail. */
    private boolean nothingWorks(SteeredName name) {
        return known.stream()
                .anyMatch(problem -> problem.type() == Type.FAILOVER_BLOCKED
                        && problem.subject().endsWith(Blocker.Kind.NOTHING_HEALTHY.word())
                        && problem.affected().names().contains(name));
    }

    /** Whether a known problem is about this target, or says why its health is unknown. */
    private boolean explained(SteeredName name, Verdict verdict) {
        return nothingWorks(name)
                || known(Type.FAILOVER_BLOCKED, name, verdict.target().cdn())
                || (verdict.state() == Verdict.State.UNKNOWN
                        && known.stream()
                                .anyMatch(problem -> (problem.type() == Type.BLIND || problem.type() == Type.NOT_PROBED)
                                        && problem.affected().names().contains(name)));
    }

    private boolean known(Type type, SteeredName name, CdnId cdn) {
        return known.stream()
                .anyMatch(problem -> problem.type() == type
                        && problem.affected().names().contains(name)
                        && problem.affected().cdns().contains(cdn));
    }

    /**
     * Compares what DNS answers now with the configured shares. Empty if they are equal as far as the provider can split, or
     * if an answer belongs to no target.
     */
    private Optional<String> deviation(NameView name, RegionId region) {
        Optional<Shares> configured = name.spec().configuredShares(region);
        if (name.division().oneAnswer() || name.publication().isEmpty() || configured.isEmpty()) {
            return Optional.empty();
        }
        if (!name.syncStatuses().isEmpty()
                && name.syncStatuses().values().stream().allMatch(status -> serves(status, region, configured.get()))) {
            return Optional.empty();
        }
        SortedMap<CdnId, Integer> asking = impacts.in(name, region).answered().asking();
        if (asking.values().stream().mapToInt(Integer::intValue).sum() != Shares.WHOLE) {
            return Optional.empty();
        }
        Shares answered = new Shares(new TreeMap<>(asking));
        return answered.movedTo(configured.get()) <= warm(name)
                ? Optional.empty()
                : Optional.of(answered + " where " + configured.get() + " is configured");
    }

    /** Whether the name servers of a provider answer with these shares. A quick check for thousands of names that work. */
    private static boolean serves(SyncStatus provider, RegionId region, Shares shares) {
        return provider.inSync()
                && provider.others().isEmpty()
                && !(provider.verification().orElse(null) instanceof Verification.Diverged)
                && provider.held()
                        .filter(records -> records.shares(region).equals(shares))
                        .isPresent();
    }

    /** The shares that keep the caches of standby targets warm, which are no deviation. */
    private int warm(NameView name) {
        return name.spec().targets().stream()
                .mapToInt(target -> round.spec().cdn(target.cdn()).warmBp())
                .sum();
    }

    private static String because(NameView name, RegionId region) {
        if (name.syncStatuses().values().stream()
                        .allMatch(status -> status.others().isPresent())
                && !name.syncStatuses().isEmpty()) {
            return (name.release().isPresent() ? Sentence.RELEASED : Sentence.OF_OTHERS).text();
        }
        return name.decision()
                .wanted()
                .map(plan -> plan.reasons().getOrDefault(region, List.of()))
                .filter(reasons -> !reasons.isEmpty())
                .map(reasons -> String.join("; ", reasons))
                .orElse(name.decision().sentence());
    }
}

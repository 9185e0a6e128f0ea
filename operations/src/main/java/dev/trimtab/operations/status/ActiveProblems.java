package dev.trimtab.operations.status;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.Hold;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.operations.status.ActiveProblem.Type;
import dev.trimtab.operations.text.Sentence;
import dev.trimtab.operations.text.Times;
import dev.trimtab.text.Counts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Lists what is the matter after a round: the problems that raise alerts, and those that need no notification. */
public final class ActiveProblems {
    /** The control loop runs every 250 ms, so it has stopped after this time. */
    private static final Duration ROUND_AGE_MAX = Duration.ofSeconds(15);

    /** How a provider is behind. Each way is a problem of its own. */
    private enum Lag {
        OLD_PLAN,
        NOT_ON_SERVERS,
        NOT_FOUND,
        OBSERVED_NOT_FOUND,
        NOT_FOUND_NOR_READ,
        OTHER_ANSWERS,
        UNREAD,
        /** The provider works and has the newest plan, but a write waits, as for a removed CDN or a new address. */
        WRITE_WAITS
    }

    private final RoundView round;
    private final List<ActiveProblem> found = new ArrayList<>();

    private ActiveProblems(RoundView round) {
        this.round = round;
    }

    /**
     * @param impacts of this round, which the caller also needs for other answers
     * @param events foreign writes ({@link ActiveAlerts#foreign}) of the last {@link ActiveAlerts#WRITTEN_OVER}
     * @return the most urgent first
     */
    public static List<ActiveProblem> of(RoundView round, Impacts impacts, List<Event> events, Instant now) {
        ActiveProblems problems = new ActiveProblems(round);
        problems.controlLoop(now);
        List<ActiveProblem> alerts = ActiveAlerts.problems(round, impacts, events);
        Optional<UnprobedTargets> unprobed = UnprobedTargets.of(round);
        unprobed.ifPresent(targets -> problems.found.add(targets.problem()));
        alerts.stream()
                // That no agent can probe is the cause of these.
                .filter(alert -> alert.type() != Type.BLIND
                        || unprobed.filter(targets -> alert.what().contains(targets.why()))
                                .isEmpty())
                .forEach(problems.found::add);
        problems.providersBehind(impacts);
        problems.holdRecords();
        problems.vantages();
        problems.rehearsals();
        problems.found.addAll(CdnTraffic.problems(round));
        problems.noLeader();
        problems.found.addAll(NameProblems.of(round, impacts, List.copyOf(problems.found)));
        problems.follower();
        return problems.found.stream().sorted(ActiveProblem.URGENCY).toList();
    }

    /** What the users of a name get now, and the problems that concern it, the most urgent first. */
    public static List<String> sentences(RoundView round, NameView name, Instant now) {
        return sentences(round, name, now, ActiveProblem::sentence);
    }

    /** The same for the explanation of the name, which does not recommend itself. */
    public static List<String> sentencesOfExplanation(RoundView round, NameView name, Instant now) {
        Remedy itself = Remedy.Look.explain(name.spec().name());
        return sentences(
                round, name, now, problem -> problem.remedy().equals(itself) ? problem.text() : problem.sentence());
    }

    private static List<String> sentences(
            RoundView round, NameView name, Instant now, Function<ActiveProblem, String> wording) {
        Impacts impacts = new Impacts(round);
        List<ActiveProblem> problems = of(round, name, impacts, now);
        List<String> sentences = new ArrayList<>();
        if (errorsBp(round.with(alone(name)), now).containsValue(0)
                && problems.stream().noneMatch(problem -> problem.type() == Type.FAILOVER)) {
            sentences.add(Impact.noErrors(name, impacts.of(name), now) + ".");
        }
        problems.forEach(problem -> sentences.add(wording.apply(problem) + "."));
        return sentences;
    }

    /**
     * What the users of the names in a round get now, for the beginning of a list of names.
     *
     * @param known the result of {@link #errorsBp} for these names, and perhaps for others
     */
    public static String summary(RoundView round, Map<SteeredName, Integer> known, Instant now) {
        TreeSet<SteeredName> failing = new TreeSet<>();
        int unknown = 0;
        for (SteeredName name : round.names().keySet()) {
            Integer users = known.get(name);
            if (users == null) {
                unknown++;
            } else if (users != 0) {
                failing.add(name);
            }
        }
        String names = names(round.names().size());
        List<String> sentences = new ArrayList<>();
        if (!failing.isEmpty()) {
            sentences.add(Sentence.NAMES_WITH_ERRORS.with(
                    "failing", failing.size(), "names", names, "first", Phrases.names(failing)));
        }
        if (unknown > 0) {
            String reason = withoutKnowledge(round, now).stream()
                    .findFirst()
                    .map(ActiveProblem::what)
                    .orElse("");
            sentences.add(Sentence.NAMES_UNKNOWN.with("unknown", unknown, "names", names, "reason", reason));
        }
        return (sentences.isEmpty() ? Sentence.NO_ERRORS.with("names", names) : String.join(". ", sentences)) + ".";
    }

    /** Users of each name who get errors now, in basis points. Names for which that is unknown are left out. */
    public static Map<SteeredName, Integer> errorsBp(RoundView round, Instant now) {
        return errorsBp(round, new Impacts(round), now);
    }

    /** @param impacts of this round */
    public static Map<SteeredName, Integer> errorsBp(RoundView round, Impacts impacts, Instant now) {
        Map<SteeredName, Integer> errorsBp = new LinkedHashMap<>();
        if (!stopped(round, now)) {
            round.names().forEach((id, name) -> errorsBp.put(id, impacts.errorsBp(name)));
            withoutKnowledge(round, now)
                    .forEach(problem -> problem.affected().names().forEach(name -> errorsBp.remove(name, 0)));
        }
        return errorsBp;
    }

    /** Why it is unknown what users of some names get; empty when it is known for all. */
    private static List<ActiveProblem> withoutKnowledge(RoundView round, Instant now) {
        ActiveProblems problems = new ActiveProblems(round);
        problems.controlLoop(now);
        UnprobedTargets.of(round).ifPresent(targets -> problems.found.add(targets.problem()));
        problems.found.addAll(BlindNames.of(round));
        return problems.found;
    }

    private static SortedMap<SteeredName, NameView> alone(NameView name) {
        return new TreeMap<>(Map.of(name.spec().name(), name));
    }

    private static String names(int count) {
        return Counts.of(count, "name");
    }

    /** The problems that concern one name, the most urgent first. */
    private static List<ActiveProblem> of(RoundView round, NameView name, Impacts impacts, Instant now) {
        return of(round.with(alone(name)), impacts, List.of(), now).stream()
                .filter(problem ->
                        problem.affected().names().contains(name.spec().name())
                                || problem.type() == Type.CONTROL_LOOP_STOPPED
                                || problem.type() == Type.NOT_LEADING)
                .toList();
    }

    /** What an installation without problems covers, such as "9 names as configured, 2 of them only observed". */
    public static String none(RoundView round) {
        int names = round.names().size();
        long observed = round.names().values().stream()
                .filter(name -> !name.spec().steered() || name.spec().automation() == Automation.OBSERVE)
                .count();
        long fresh = round.vantages().values().stream()
                .filter(RoundView.AgentView::fresh)
                .count();
        String works = Sentence.AS_CONFIGURED.with(
                "names",
                names(names),
                "observed",
                observed == 0
                        ? ""
                        : observed == names
                                ? Sentence.ALL_OBSERVED.text()
                                : Sentence.SOME_OBSERVED.with("observed", observed),
                "fresh",
                fresh,
                "vantages",
                round.vantages().size());
        return follows(round) ? works + ". " + standsBy(round) : works;
    }

    /**
     * Only problems of agents and providers. Much cheaper than {@link #of} when users of many names are on failing
     * targets.
     */
    public static List<ActiveProblem> ofAgentsAndProviders(RoundView round) {
        ActiveProblems problems = new ActiveProblems(round);
        problems.found.addAll(ActiveAlerts.ofAgentsAndProviders(round));
        problems.providersBehind(new Impacts(round));
        return problems.found;
    }

    /** Whether the control loop has stopped, so that nothing is known about the present. */
    public static boolean stopped(RoundView round, Instant now) {
        return now.isAfter(round.at().plus(ROUND_AGE_MAX));
    }

    private void controlLoop(Instant now) {
        List<SteeredName> overdue = overdue(now);
        if (stopped(round, now)) {
            found.add(new ProblemBuilder(
                            Type.CONTROL_LOOP_STOPPED,
                            "",
                            follows(round) ? Event.Severity.WARNING : Event.Severity.ALARM,
                            Sentence.LOOP_STOPPED.with(
                                            "seconds",
                                            Duration.between(round.at(), now).toSeconds())
                                    + (follows(round) ? "" : ": " + Sentence.NO_FAILOVER.text()))
                    .action(follows(round) ? standsBy(round) : "")
                    .since(round.at())
                    .remedy(new Remedy.Runbook("controller-down", Sentence.RESTART_CONTROLLER.text()))
                    .build());
        } else if (!overdue.isEmpty()) {
            found.add(new ProblemBuilder(
                            Type.CONTROLLER,
                            "busy",
                            Event.Severity.WARNING,
                            Sentence.UNCERTAIN.with(
                                    "cdn",
                                    Sentence.ANY_CDN.text(),
                                    "names",
                                    ProblemBuilder.NAMES,
                                    "reason",
                                    Sentence.LOOP_BUSY.text()))
                    .names(overdue)
                    .remedy(new Remedy.Runbook("controller"))
                    .build());
        }
    }

    /** The names that have waited for their turn for so long that nothing is known about their present. */
    private List<SteeredName> overdue(Instant now) {
        Instant oldest = now.minus(ROUND_AGE_MAX);
        return round.postponed().isEmpty()
                ? List.of()
                : round.names().keySet().stream()
                        .filter(name -> round.asOf(name).isBefore(oldest))
                        .toList();
    }

    /**
     * Providers that do not hold the newest plan of some names, or whose name servers do not answer it, unless the cause is in the
     * list already. A provider can have several problems, each with its own names.
     */
    private void providersBehind(Impacts impacts) {
        TreeMap<String, SortedMap<Lag, ProblemBuilder>> byProvider = new TreeMap<>();
        for (NameView name : round.names().values()) {
            for (SyncStatus status : name.syncStatuses().values()) {
                String provider = status.provider().value();
                SortedMap<Lag, ProblemBuilder> known = byProvider.computeIfAbsent(provider, added -> new TreeMap<>());
                boolean released = name.release().isPresent();
                boolean notServed = !released && AnsweredShares.someGetNone(status);
                SortedSet<VantageId> lost = impacts.mayBeMissing(name)
                        ? AnsweredShares.notFound(round, name, status)
                        : Collections.emptySortedSet();
                int lostBp = lost.isEmpty() ? 0 : AnsweredShares.notFoundBp(round, name, status);
                // Resolvers cannot find what name servers do not have.
                if (!lost.isEmpty() && !notServed) {
                    known.computeIfAbsent(
                                    notFound(name, status),
                                    added -> behind(
                                            name,
                                            provider,
                                            added,
                                            lost.stream().map(VantageId::value).collect(Collectors.joining(", "))))
                            .name(name)
                            .errorsBp(lostBp);
                }
                if (released) {
                    // Its records are expected to differ from the plan.
                    continue;
                }
                if (status.inSync() && status.verification().orElse(null) instanceof Verification.Diverged diverged) {
                    Lag what = notServed ? Lag.NOT_ON_SERVERS : Lag.OTHER_ANSWERS;
                    known.computeIfAbsent(what, added -> behind(name, provider, what, diverged.what()))
                            .name(name)
                            .errorsBp(notServed ? Math.max(lostBp, AnsweredShares.notServedBp(name, status)) : 0);
                } else if (!status.trouble().isEmpty()
                        && !status.inSync()
                        && status.heldBy().isEmpty()) {
                    Lag what = lag(name, status);
                    // Another writer's records have been read.
                    if (what == Lag.OLD_PLAN || status.others().isEmpty()) {
                        known.computeIfAbsent(what, added -> behind(name, provider, what, trouble(name, status)))
                                .name(name);
                    }
                }
            }
        }
        byProvider.forEach((provider, problems) -> {
            if (problems.containsKey(Lag.OLD_PLAN)) {
                // The cause is the same, and users who are not moved are worse.
                problems.remove(Lag.UNREAD);
            }
            boolean explained = found.stream().anyMatch(problem -> explains(problem, provider));
            problems.values().stream()
                    .map(ProblemBuilder::build)
                    .filter(behind -> !explained || behind.affected().errorsBp() > 0)
                    .forEach(found::add);
        });
    }

    /** Before the first plan, and while a provider holds the newest one, it is only asked for its records. */
    private static Lag lag(NameView name, SyncStatus status) {
        if (name.publication()
                .filter(plan -> !plan.generation().equals(status.generation()))
                .isPresent()) {
            return Lag.OLD_PLAN;
        }
        boolean nothingFailed = status.state() == SyncStatus.State.OUT_OF_SYNC && status.attempts() == 0;
        if (name.publication().isEmpty() || !nothingFailed) {
            return Lag.UNREAD;
        }
        // A provider that needs the same plan again and again loses writes.
        return status.sent().times() > 1 ? Lag.OLD_PLAN : Lag.WRITE_WAITS;
    }

    /** The records of a name that is only observed may be in a zone that is not delegated yet, or that agents cannot see. */
    private static Lag notFound(NameView name, SyncStatus status) {
        if (status.others().isEmpty()) {
            return status.inSync() ? Lag.NOT_FOUND : Lag.NOT_FOUND_NOR_READ;
        }
        return name.spec().automation() == Automation.OBSERVE ? Lag.OBSERVED_NOT_FOUND : Lag.NOT_FOUND;
    }

    private static String trouble(NameView name, SyncStatus status) {
        return name.publication()
                .filter(plan -> name.syncStatuses().size() > 1)
                .map(plan -> ProviderAcceptance.of(name))
                .filter(acceptance -> acceptance.behind().contains(status))
                .map(ProviderAcceptance::sentence)
                .orElse(name.whyUnwrittenAt(status));
    }

    private static ProblemBuilder behind(NameView first, String provider, Lag lag, String trouble) {
        Object[] words = {
            "provider", provider, "names", ProblemBuilder.NAMES, "vantages", trouble, "reason", Phrases.reason(trouble)
        };
        String what = switch (lag) {
            case OLD_PLAN -> Sentence.NOT_ACCEPTED.with(words);
            case NOT_ON_SERVERS -> noAddress(Sentence.NOT_ON_SERVERS.with(words));
            case NOT_FOUND, OBSERVED_NOT_FOUND ->
                noAddress(Sentence.NOT_FOUND.with(words)) + ". " + Sentence.CHECK_DELEGATION.with(words);
            case NOT_FOUND_NOR_READ ->
                noAddress(Sentence.NOT_FOUND.with(words)) + ". "
                        + Sentence.NOT_ACCEPTED.with("provider", provider, "names", ProblemBuilder.NAMES, "reason", "");
            case OTHER_ANSWERS -> Sentence.NOT_SERVED.with(words);
            case UNREAD -> Sentence.RECORDS_UNREAD.with(words);
            case WRITE_WAITS ->
                Sentence.AT_PROVIDER.with(
                        "provider", provider, "names", ", " + ProblemBuilder.NAMES, "reason", trouble);
        };
        boolean warns = lag == Lag.OTHER_ANSWERS || lag == Lag.OBSERVED_NOT_FOUND || lag == Lag.WRITE_WAITS;
        return new ProblemBuilder(
                        Type.PROVIDER_BEHIND, provider, warns ? Event.Severity.WARNING : Event.Severity.ALARM, what)
                .action(lag == Lag.UNREAD ? Sentence.NOT_WRITABLE.with("provider", provider, "reason", "") : "")
                .waitsFor(lag == Lag.OLD_PLAN || lag == Lag.UNREAD ? Sentence.TRIES_AGAIN.text() : "")
                .remedy(
                        lag == Lag.WRITE_WAITS
                                ? Remedy.Look.explain(first.spec().name())
                                : new Remedy.Look("trimtab provider check " + provider));
    }

    private static String noAddress(String reason) {
        return Sentence.NO_ADDRESS.with("names", ProblemBuilder.NAMES, "reason", reason);
    }

    /**
     * TXT records with which people stop writes. One record can apply to many names. One that keeps users on a failing
     * target is a blocked failover.
     */
    private void holdRecords() {
        TreeMap<String, ProblemBuilder> byRecord = new TreeMap<>();
        for (NameView name : round.names().values()) {
            for (SyncStatus status : name.syncStatuses().values()) {
                status.hold()
                        .filter(hold -> hold.kind() == Hold.Kind.RECORD && !blocksFailover(name, hold))
                        .ifPresent(hold -> {
                            boolean waits = status.heldBy().isPresent();
                            new ProblemBuilder(
                                            Type.INTERVENTION,
                                            "",
                                            waits ? Event.Severity.WARNING : Event.Severity.NOTICE,
                                            Sentence.AT_PROVIDER.with(
                                                    "provider",
                                                    status.provider(),
                                                    "names",
                                                    ", " + ProblemBuilder.NAMES,
                                                    "reason",
                                                    Sentence.HELD_BY_PERSON.with("hold", hold.sentence())))
                                    .waitsFor(waits ? Sentence.NEWEST_PLAN_WAITS.text() : "")
                                    .in(byRecord)
                                    .name(name)
                                    .remedy(new Remedy.Advice(Sentence.DELETE_HOLD.with("record", hold.record()) + " "
                                            + Sentence.ONCE_UNNEEDED.text()));
                        });
            }
        }
        byRecord.values().forEach(hold -> found.add(hold.build()));
    }

    private boolean blocksFailover(NameView name, Hold hold) {
        return found.stream()
                .anyMatch(problem -> problem.type() == Type.FAILOVER_BLOCKED
                        && problem.subject().endsWith(" " + hold.record())
                        && problem.affected().names().contains(name.spec().name()));
    }

    private static boolean explains(ActiveProblem problem, String provider) {
        return switch (problem.type()) {
            case TEST_WRITES_FAIL, EXTERNAL_CHANGE -> problem.subject().equals(provider);
            case FAILOVER_BLOCKED -> problem.subject().endsWith(Blocker.Kind.PROVIDER.word() + " " + provider);
            default -> false;
        };
    }

    /** Agents whose reports do not count in a quorum. */
    private void vantages() {
        round.vantages()
                .values()
                .forEach(vantage -> vantage.muted()
                        .ifPresent(mute -> found.add(ActiveProblem.ofInstallation(
                                Type.VANTAGE_IGNORED,
                                vantage.id().value(),
                                Event.Severity.WARNING,
                                Optional.of(mute.since()),
                                Sentence.VANTAGE_IGNORED.with(
                                        "vantage", vantage.id(),
                                        "since", Times.of(mute.since(), round.at()),
                                        "reason", mute.reason())))));
    }

    /** Providers where automation may write without any proof that writes work. */
    private void rehearsals() {
        UnrehearsedProviders.of(round)
                .forEach(provider -> found.add(ActiveProblem.ofInstallation(
                        Type.NOT_REHEARSED,
                        provider.value(),
                        Event.Severity.WARNING,
                        Optional.empty(),
                        Sentence.AT_PROVIDER.with(
                                "provider",
                                provider,
                                "names",
                                "",
                                "reason",
                                UnrehearsedProviders.sentence(provider)))));
    }

    /** Whether another controller moves users. */
    private static boolean follows(RoundView round) {
        return round.lease().isEmpty() && round.leader().leader().isPresent();
    }

    /** That is no problem. But if there are others, operators should know who works on them. */
    private void follower() {
        if (follows(round) && !found.isEmpty()) {
            found.add(ActiveProblem.ofController(
                    Type.NOT_LEADING, Event.Severity.NOTICE, Optional.empty(), standsBy(round)));
        }
    }

    private static String standsBy(RoundView round) {
        return Sentence.FOLLOWS.with("leader", round.leader().sentence());
    }

    static String leaderless(RoundView round) {
        String leader = round.leader().sentence();
        return Sentence.LEADERLESS.with("consequence", Sentence.NO_FAILOVER.text(), "leader", leader);
    }

    private void noLeader() {
        if (round.lease().isEmpty() && !follows(round)) {
            found.add(new ProblemBuilder(Type.NOT_LEADING, "", Event.Severity.ALARM, leaderless(round))
                    .remedy(new Remedy.Runbook("no-leader"))
                    .build());
        }
    }
}

package dev.trimtab.operations.status;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.Hold;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.sync.TestWriteHistory;
import dev.trimtab.core.sync.TestWrites;
import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.alert.Alert.Kind;
import dev.trimtab.operations.alert.AlertState.ObservedAlerts;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.text.Sentence;
import dev.trimtab.operations.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the active alerts in the newest round of the leader. They are read from the state and not from events, so that
 * a new leader finds the same alerts as the previous one.
 */
public final class ActiveAlerts {
    /** Events about foreign writes count for this long. */
    public static final Duration WRITTEN_OVER = Duration.ofMinutes(15);

    /** A failed drill is listed for this long. */
    static final Duration FAILURE_LISTED = Duration.ofHours(1);

    /** From this part of a name's users with errors on, people are notified again. An alert ends below half of its limit. */
    private static final int MANY_ERRORS_BP = 1_500;

    private static final Set<Event.Type> FOREIGN_WRITES =
            Set.of(Event.Type.DRIFT, Event.Type.FOREIGN_RECORDS, Event.Type.RIVAL_WRITER);

    private final RoundView round;
    private final Impacts impacts;
    private final TreeMap<CdnId, SortedMap<MovedUsers.Situation, MovedUsers>> movedUsers = new TreeMap<>();
    private final List<ActiveProblem> problems = new ArrayList<>();
    private final TreeMap<String, Alert> lasting = new TreeMap<>();
    private final TreeMap<String, String> over = new TreeMap<>();
    private final TreeSet<String> unclear = new TreeSet<>();
    private final Set<CdnId> removed = new HashSet<>();

    private ActiveAlerts(RoundView round, Impacts impacts) {
        this.round = round;
        this.impacts = impacts;
    }

    /** Whether an event reports that another writer changed our records. */
    public static boolean foreign(Event event) {
        return FOREIGN_WRITES.contains(event.type());
    }

    /**
     * @param drills running drills, and the newest that ended
     * @param events foreign writes ({@link #foreign}) of the last {@link #WRITTEN_OVER}, the oldest first, and {@link
     *     EmergencySignIns} whose hour lasts
     * @param since when this controller became leader; it may not know about earlier foreign writes
     */
    public static ObservedAlerts of(RoundView round, List<DrillRun> drills, List<Event> events, Instant since) {
        ActiveAlerts found = new ActiveAlerts(round, new Impacts(round));
        found.leaving(found.find(events));
        found.missingRecords();
        found.errors();
        found.checkOtherWriters(since);
        found.lasting.putAll(EmergencySignIns.alerts(events).lasting());
        drills.stream().filter(run -> !run.real()).forEach(found::drill);
        return new ObservedAlerts(found.lasting, found.over, found.unclear);
    }

    /** The problems behind the alerts, and those of the same kinds that send none. */
    static List<ActiveProblem> problems(RoundView round, Impacts impacts, List<Event> events) {
        ActiveAlerts found = new ActiveAlerts(round, impacts);
        found.find(events);
        return found.problems;
    }

    /** Those of agents and providers alone. */
    static List<ActiveProblem> ofAgentsAndProviders(RoundView round) {
        ActiveAlerts found = new ActiveAlerts(round, new Impacts(round));
        found.blindness();
        found.testWrites();
        found.foreignWrites(List.of());
        return found.problems;
    }

    /** @return the users who cannot leave a failing target */
    private List<BlockedFailover.Held> find(List<Event> events) {
        List<BlockedFailover.Held> held =
                BlockedFailover.held(round, round.names().values(), impacts);
        failovers(held);
        blockedFailovers(held);
        blindness();
        testWrites();
        foreignWrites(events);
        problems.addAll(EmergencySignIns.problems(events));
        FullCdns.of(round, impacts).stream()
                .collect(Collectors.groupingBy(ActiveProblem::subject, TreeMap::new, Collectors.toList()))
                .forEach((cdn, full) -> raise(Kind.OVERLOADED, cdn, full));
        return held;
    }

    /** An outage is not over when its blocker is gone, but when DNS has changed and the caches have followed. */
    private void leaving(List<BlockedFailover.Held> held) {
        Set<FailingShare> blocked = Collections.newSetFromMap(new IdentityHashMap<>());
        held.forEach(one -> blocked.add(one.users()));
        boolean some = round.names().values().stream()
                .filter(impacts::possible)
                .flatMap(name -> impacts.of(name).stream())
                .flatMap(impact -> impact.failing().stream())
                .anyMatch(users -> users.down()
                        && !blocked.contains(users)
                        // A resolver that ignores the TTL must not keep an alert open for days.
                        && (users.answered().asking(users.cdn()) > 0
                                || users.answered().expires(users.cdn()).isPresent()));
        if (some) {
            unclear.add(Alert.key(Kind.FAILOVER_BLOCKED, ""));
        }
    }

    /** @param held users who cannot leave, which is a problem of its own */
    private void failovers(List<BlockedFailover.Held> held) {
        Map<SteeredName, Set<TargetStates.Key>> blocked = new HashMap<>();
        held.forEach(one -> blocked.computeIfAbsent(one.users().name().spec().name(), name -> new HashSet<>())
                .add(new TargetStates.Key(one.users().region(), one.users().cdn())));
        for (NameView name : round.names().values()) {
            if (name.publication().isEmpty()) {
                continue;
            }
            name.targetStates().byRegionAndCdn().forEach((key, targetState) -> {
                if (targetState.state() instanceof TargetState.In) {
                    if (lastStepWaits(name, key)) {
                        unclear.add(Alert.key(Kind.FAILOVER, key.cdn().value()));
                    }
                    return;
                }
                if (name.spec().target(key.cdn()).isEmpty()) {
                    removed(name, key);
                    return;
                }
                if (blocked.getOrDefault(name.spec().name(), Set.of()).contains(key)
                        || name.reducedUnderPin(key.region(), key.cdn())) {
                    unclear.add(Alert.key(Kind.FAILOVER, key.cdn().value()));
                } else if (name.spec().automation() != Automation.OBSERVE) {
                    failover(name, key, targetState.state());
                } else if (hasReducedShare(name, key)) {
                    keptAway(name, key);
                }
            });
        }
        movedUsers.forEach(this::moved);
    }

    /** Whether the plan completes a return, but no provider has taken it. */
    private static boolean lastStepWaits(NameView name, TargetStates.Key to) {
        Publication plan = name.publication().orElseThrow();
        return plan.move() == Move.RETURN
                && name.syncStatuses().values().stream()
                        .allMatch(status -> status.generation().compareTo(plan.generation()) < 0)
                && name.syncStatuses().values().stream()
                        .flatMap(status -> status.held().stream())
                        .anyMatch(held -> held.shares(to.region()).of(to.cdn())
                                < plan.plan().in(to.region()).of(to.cdn()));
    }

    /** The states of CDNs that are no longer targets of a name are still stored. An alert lasts until their users have left. */
    private void removed(NameView name, TargetStates.Key cdnInRegion) {
        CdnId cdn = cdnInRegion.cdn();
        String key = Alert.key(Kind.FAILOVER, cdn.value());
        if (impacts.faults(name, cdnInRegion.region()).containsKey(cdn)) {
            unclear.add(key);
        }
        if (removed.add(cdn)
                && round.spec().names().values().stream()
                        .allMatch(other -> other.target(cdn).isEmpty())) {
            over.put(key, Sentence.NO_LONGER_CONFIGURED.with("cdn", cdn));
        }
    }

    /** One alert for each CDN, whatever the situation of each name is. */
    private void moved(CdnId cdn, SortedMap<MovedUsers.Situation, MovedUsers> bySituation) {
        List<ActiveProblem> found = bySituation.values().stream()
                .map(MovedUsers::problem)
                .sorted(ActiveProblem.URGENCY)
                .toList();
        raise(Kind.FAILOVER, cdn.value(), found);
    }

    private void failover(NameView name, TargetStates.Key cdnInRegion, TargetState targetState) {
        CdnId cdn = cdnInRegion.cdn();
        Impact impact = impacts.in(name, cdnInRegion.region());
        if (name.foreign() || impact.answered().asking(cdn) >= configured(name, cdnInRegion)) {
            // DNS sends as many users there as usual. Either the failover is blocked, or it is about to begin.
            unclear.add(Alert.key(Kind.FAILOVER, cdn.value()));
            return;
        }
        switch (targetState) {
            case TargetState.Out out -> movedUsers(impact, cdn).add(impact, out, out.since());
            case TargetState.Eased eased -> {
                if (eased.capBp() > 0 || eased.cleanSince().isPresent()) {
                    movedUsers(impact, cdn).add(impact, eased, eased.steppedAt());
                }
            }
            // The users return after a failover or after a drill. An alert that is active stays active.
            case TargetState.Returning returning -> unclear.add(Alert.key(Kind.FAILOVER, cdn.value()));
            case TargetState.Drained drained -> keptAway(name, cdnInRegion);
            case TargetState.In in -> {}
        }
    }

    /** Those in the same situation. */
    private MovedUsers movedUsers(Impact impact, CdnId cdn) {
        return movedUsers
                .computeIfAbsent(cdn, left -> new TreeMap<>())
                .computeIfAbsent(MovedUsers.situation(impact, cdn), situation -> new MovedUsers(round, cdn, situation));
    }

    /**
     * Users stay away because of an operator's drain or because the name is no longer steered. An active failover alert
     * continues as long as the CDN fails.
     */
    private void keptAway(NameView name, TargetStates.Key cdnInRegion) {
        String key = Alert.key(Kind.FAILOVER, cdnInRegion.cdn().value());
        if (MovedUsers.failing(name, cdnInRegion).isPresent()) {
            unclear.add(key);
        } else {
            over.put(key, Sentence.KEPT_AWAY.with("cdn", cdnInRegion.cdn()));
        }
    }

    /**
     * Whether a CDN has less share than its weight gives it. For a name that was never steered, no users were moved.
     */
    private static boolean hasReducedShare(NameView name, TargetStates.Key cdnInRegion) {
        return share(name, cdnInRegion) < configured(name, cdnInRegion);
    }

    private static int configured(NameView name, TargetStates.Key cdnInRegion) {
        return name.spec()
                .target(cdnInRegion.cdn())
                .map(target -> name.spec().configuredBp(cdnInRegion.region(), target))
                .orElse(0);
    }

    private static int share(NameView name, TargetStates.Key cdnInRegion) {
        return name.publication()
                .map(publication -> publication.plan().in(cdnInRegion.region()).of(cdnInRegion.cdn()))
                .orElse(0);
    }

    /** Users who cannot leave a failing target. While the targets of a name are UNKNOWN, such an alert does not end. */
    private void blockedFailovers(List<BlockedFailover.Held> held) {
        BlockedFailover.of(round, held).stream()
                // People have heard of the older outages with the same cause.
                .sorted(Comparator.comparing(BlockedFailover::since).reversed())
                .map(BlockedFailover::problem)
                .collect(Collectors.groupingBy(ActiveProblem::subject))
                .forEach((cause, found) -> raise(Kind.FAILOVER_BLOCKED, cause, found));
        if (round.names().values().stream().anyMatch(NameView::withoutQuorum)) {
            unclear.add(Alert.key(Kind.FAILOVER_BLOCKED, ""));
        }
    }

    private void blindness() {
        List<ActiveProblem> blind = BlindNames.of(round);
        problems.addAll(blind);
        List<ActiveProblem> alarms = blind.stream()
                .filter(problem -> problem.severity() == Event.Severity.ALARM)
                .toList();
        // Without any agent, the installation is not complete yet.
        if (!alarms.isEmpty() && !round.vantages().isEmpty()) {
            raise(Kind.BLIND, "vantages", round.at(), alarms);
        }
    }

    /**
     * Name servers without the records, as {@link ActiveProblems} finds them. The same goes for records that resolvers
     * do not find. An observed name that has no records at all is not reported.
     */
    private void missingRecords() {
        if (round.names().values().stream().anyMatch(name -> impacts.withoutAddressBp(name) > 0)) {
            ActiveProblems.ofAgentsAndProviders(round).stream()
                    .filter(problem -> problem.type() == ActiveProblem.Type.PROVIDER_BEHIND
                            && problem.affected().errorsBp() > 0)
                    .collect(Collectors.groupingBy(problem -> problem.severity() == Event.Severity.ALARM
                            ? problem.subject()
                            : Alert.OBSERVED + " " + problem.subject()))
                    .forEach((subject, found) -> raise(Kind.NO_ADDRESS, subject, found));
        }
        // After a write, a resolver that answers something else than a target proves nothing, in either direction.
        round.names().values().stream()
                .filter(name -> impacts.mayBeMissing(name)
                        && AnsweredShares.justWritten(round, name)
                        && round.answers().stream()
                                .anyMatch(resolver -> resolver.answers(
                                                name.spec().name())
                                        && resolver.cdn(name.spec().name()).isEmpty()))
                .flatMap(name -> name.syncStatuses().keySet().stream())
                .forEach(provider -> unclear.add(Alert.key(Kind.NO_ADDRESS, provider.value())));
        // After a write, the name servers have not been compared yet. Records of others never are.
        round.spec().providers().keySet().stream()
                .filter(provider -> round.names().values().stream()
                        .flatMap(name -> Optional.ofNullable(name.syncStatuses().get(provider)).stream())
                        .noneMatch(
                                status -> status.converged() || status.others().isPresent()))
                .forEach(provider -> unclear.add(Alert.key(Kind.NO_ADDRESS, provider.value())));
    }

    /** Users who get errors for another reason than a known failover or blocked one, as {@link NameProblems} finds them. */
    private void errors() {
        TreeMap<SteeredName, Integer> errorsBp = new TreeMap<>();
        round.names().forEach((id, name) -> errorsBp.put(id, impacts.provenErrorsBp(name)));
        errors("some requests", errorsBp, ActiveProblem.FEW_BP, MANY_ERRORS_BP);
        errors("many requests", errorsBp, MANY_ERRORS_BP, Integer.MAX_VALUE);
    }

    private void errors(String subject, SortedMap<SteeredName, Integer> errorsBp, int fromBp, int belowBp) {
        TreeMap<SteeredName, NameView> names = new TreeMap<>(round.names());
        names.keySet()
                .removeIf(name -> errorsBp.getOrDefault(name, 0) < fromBp || errorsBp.getOrDefault(name, 0) >= belowBp);
        if (errorsBp.values().stream().anyMatch(users -> 2 * users >= fromBp)
                || round.names().values().stream().anyMatch(NameView::withoutQuorum)) {
            unclear.add(Alert.key(Kind.ERRORS, subject));
        }
        if (names.isEmpty()) {
            return;
        }
        List<ActiveProblem> errors = NameProblems.of(round.with(names), impacts, problems).stream()
                // A notice is about too few networks.
                .filter(problem -> problem.affected().errorsBp() > 0 && problem.severity() != Event.Severity.NOTICE)
                .sorted(ActiveProblem.URGENCY)
                .toList();
        if (!errors.isEmpty()) {
            raise(Kind.ERRORS, subject, round.at(), errors);
        }
    }

    private void testWrites() {
        round.spec().providers().keySet().forEach(provider -> {
            TestWriteHistory history = round.testWrites().getOrDefault(provider, TestWriteHistory.UNTRIED);
            if (history.troubled()) {
                raise(Kind.LEVER_LOST, failingTestWrites(round, provider, history));
            } else if (unreadableHolds(round, provider).isPresent()) {
                unreadableHolds(round, provider).ifPresent(problem -> raise(Kind.LEVER_LOST, problem));
            } else if (round.spec().names().values().stream().noneMatch(name -> TestWrites.writes(name, provider))) {
                over.put(
                        Alert.key(Kind.LEVER_LOST, provider.value()),
                        Sentence.NO_TEST_WRITES.with("provider", provider));
            } else if (!history.newestAttempt()
                    .map(TestWriteHistory.Attempt::accepted)
                    .orElse(false)) {
                unclear.add(Alert.key(Kind.LEVER_LOST, provider.value()));
            }
        });
    }

    /** Test writes to a provider fail, before a failover needs it. */
    private static ActiveProblem failingTestWrites(RoundView round, ProviderId provider, TestWriteHistory history) {
        boolean lost = history.state() == TestWriteHistory.State.LOST;
        String what = history.state().troubled()
                ? Sentence.TEST_WRITES_FAIL.with(
                        "may",
                        lost ? "will" : "may",
                        "provider",
                        provider,
                        "history",
                        Times.in(history.sentence(), round.at()))
                : Sentence.STEERED_WRITES_FAIL.with(
                        "provider",
                        provider,
                        "history",
                        history.newestSteered()
                                .map(TestWriteHistory.Attempt::answer)
                                .orElse(""));
        ProblemBuilder problem = new ProblemBuilder(
                        ActiveProblem.Type.TEST_WRITES_FAIL, provider.value(), Kind.LEVER_LOST.severity(), what)
                .action(lost ? "" : Sentence.PLANS_ARE_SENT.text())
                .waitsFor(lost ? Sentence.PLANS_WAIT.with("successes", TestWriteHistory.SUCCESSES) : "")
                .remedy(new Remedy.Look(
                        "trimtab provider check " + provider + (history.state().troubled() ? "" : " --write")));
        round.names().values().stream()
                .filter(name -> name.spec().providers().contains(provider))
                .forEach(problem::name);
        return problem.build();
    }

    /** The provider does not say whether a person holds the records of some names. */
    private static Optional<ActiveProblem> unreadableHolds(RoundView round, ProviderId provider) {
        List<NameView> names = round.names().values().stream()
                .filter(name -> name.spec().automation() != Automation.OBSERVE
                        && unreadableHold(name, provider).isPresent())
                .toList();
        return names.stream()
                .findFirst()
                .flatMap(first -> unreadableHold(first, provider))
                .map(hold -> new ProblemBuilder(
                                ActiveProblem.Type.TEST_WRITES_FAIL,
                                provider.value(),
                                Kind.LEVER_LOST.severity(),
                                Sentence.AT_PROVIDER.with(
                                        "provider",
                                        provider,
                                        "names",
                                        ", " + ProblemBuilder.NAMES,
                                        "reason",
                                        hold.sentence()))
                        .names(names.stream().map(name -> name.spec().name()).toList())
                        .waitsFor(Sentence.ONLY_FAILOVERS.text())
                        .remedy(new Remedy.Look("trimtab provider check " + provider))
                        .build());
    }

    private static Optional<Hold> unreadableHold(NameView name, ProviderId provider) {
        return Optional.ofNullable(name.syncStatuses().get(provider))
                .flatMap(SyncStatus::hold)
                .filter(hold -> hold.kind() == Hold.Kind.UNREADABLE);
    }

    private void foreignWrites(List<Event> events) {
        TreeMap<String, TreeSet<SteeredName>> names = new TreeMap<>();
        TreeMap<String, String> newest = new TreeMap<>();
        TreeMap<String, Instant> since = new TreeMap<>();
        for (Event event : events) {
            String provider = event.facts().getOrDefault("provider", "");
            if (foreign(event)
                    && event.name()
                            .filter(name -> !released(name) && !adopted(event, name, provider))
                            .isPresent()
                    && event.at().isAfter(round.at().minus(WRITTEN_OVER))) {
                names.computeIfAbsent(provider, id -> new TreeSet<>())
                        .add(event.name().get());
                newest.put(provider, event.sentence());
                since.merge(provider, event.at(), (a, b) -> a.isBefore(b) ? a : b);
            }
        }
        round.names().values().stream()
                // The records of observed and released names are not ours to write.
                .filter(name -> name.release().isEmpty()
                        && (name.spec().automation() != Automation.OBSERVE
                                || !name.interventions().isEmpty()))
                .forEach(name -> name.syncStatuses().values().stream()
                        .filter(syncStatus -> syncStatus.state() == SyncStatus.State.BLOCKED)
                        .forEach(syncStatus -> {
                            String provider = syncStatus.provider().value();
                            names.computeIfAbsent(provider, id -> new TreeSet<>())
                                    .add(name.spec().name());
                            newest.put(provider, syncStatus.trouble());
                        }));
        names.forEach((provider, written) -> raise(
                Kind.EXTERNAL_CHANGE,
                foreignWrite(
                        provider,
                        written,
                        newest.getOrDefault(provider, ""),
                        Optional.ofNullable(since.get(provider)))));
    }

    /** @param since the first event about it; empty when only the present records show it */
    private ActiveProblem foreignWrite(
            String provider, SortedSet<SteeredName> written, String records, Optional<Instant> since) {
        String first = written.first().withoutDot();
        Sentence what = Sentence.CHANGED;
        String reason = Phrases.reason(records);
        Remedy help = new Remedy.Runbook("foreign-change", Sentence.STOP_WRITER.text());
        String until = "";
        if (since.isPresent()
                && written.stream().allMatch(name -> is(name, view -> restored(view, provider, since.get())))) {
            reason = Sentence.RESTORED.with("since", Times.of(since.get(), round.at()));
            help = new Remedy.Advice(Sentence.RELEASE_FIRST.with("name", first));
            until = cachedUntil(provider, written)
                    .map(at -> Sentence.CHANGE_IS_CACHED.with("until", Times.of(at, round.at())))
                    .orElse("");
        } else if (written.stream().allMatch(name -> is(name, view -> obstructed(view, provider)))) {
            what = Sentence.FOREIGN;
            help = Blockers.forObstructed();
        } else if (written.stream().allMatch(name -> is(name, NameView::foreign))) {
            // Records from before the takeover, or put back by `release --restore`: no other writer is at work.
            what = Sentence.FOREIGN;
            // Without --confirm, the command only shows the records.
            help = new Remedy.Adopt(written.first(), "").in(round, written, Set.of());
        }
        ProblemBuilder problem = new ProblemBuilder(
                        ActiveProblem.Type.EXTERNAL_CHANGE,
                        provider,
                        Kind.EXTERNAL_CHANGE.severity(),
                        what.with("names", ProblemBuilder.NAMES, "provider", provider, "reason", reason))
                .names(written)
                .waitsFor(until)
                .remedy(help);
        since.ifPresent(problem::since);
        return problem.build();
    }

    /** When the last resolver forgets the other writer's records; empty when that is over. */
    private Optional<Instant> cachedUntil(String provider, SortedSet<SteeredName> written) {
        return written.stream()
                .flatMap(name -> Optional.ofNullable(round.names().get(name)).stream())
                .flatMap(name -> name.syncStatuses().values().stream()
                        .filter(status -> status.provider().value().equals(provider))
                        .flatMap(status -> status.expiring().stream())
                        .filter(old -> old.writer() == SyncStatus.Writer.ANOTHER)
                        .map(SyncStatus.Expiring::until))
                .filter(round.at()::isBefore)
                .max(Comparator.naturalOrder());
    }

    private boolean is(SteeredName name, Predicate<NameView> so) {
        return Optional.ofNullable(round.names().get(name)).filter(so).isPresent();
    }

    /** Whether the provider holds our records of the name again. The view may be older than the event about the change. */
    private static boolean restored(NameView name, String provider, Instant changed) {
        return name.syncStatuses().values().stream()
                .anyMatch(status -> status.provider().value().equals(provider)
                        && status.inSync()
                        && !status.acceptedAt().isBefore(changed));
    }

    private static boolean obstructed(NameView name, String provider) {
        return name.syncStatuses().values().stream()
                .anyMatch(status -> status.provider().value().equals(provider) && status.obstructed());
    }

    /** Whether an operator has taken over the reported records since: they are ours now, whatever else is the matter. */
    private boolean adopted(Event event, SteeredName name, String provider) {
        return event.type() == Event.Type.FOREIGN_RECORDS
                && is(
                        name,
                        view -> view.syncStatuses().values().stream()
                                .anyMatch(status -> status.provider().value().equals(provider)
                                        && status.held().isPresent()));
    }

    private boolean released(SteeredName name) {
        return Optional.ofNullable(round.names().get(name))
                .flatMap(NameView::release)
                .isPresent();
    }

    /** A new leader cannot know at once whether another writer exists, so it must have led for long enough. */
    private void checkOtherWriters(Instant since) {
        if (since.plus(WRITTEN_OVER).isAfter(round.at())) {
            round.spec()
                    .providers()
                    .keySet()
                    .forEach(provider -> unclear.add(Alert.key(Kind.EXTERNAL_CHANGE, provider.value())));
        }
    }

    /** A live drill stays open after its effect has ended, until its users are back. */
    private static String progress(DrillRun run, String what) {
        return run.outcome()
                .filter(how -> run.drill() instanceof Drill.Live)
                .map(how -> Sentence.DRILL_RESTORES.with("drill", what, "reason", how.because()))
                .orElseGet(() -> Sentence.DRILL_RUNS.with("drill", what, "actor", run.actor(), "reason", run.reason()));
    }

    private void drill(DrillRun run) {
        // A simulation is over at once, and whoever has started it sees its result.
        if (run.drill() instanceof Drill.Shadow || run.drill() instanceof Drill.Tabletop) {
            return;
        }
        String what = "drill run " + run.id() + " on " + run.drill().subject();
        if (!run.ended()) {
            if (run.running() && (run.stage() != DrillRun.Stage.ACCEPTED || run.drill() instanceof Drill.Access)) {
                raise(Kind.DRILL, run.id(), run.requestedAt(), 1, progress(run, what));
            }
            return;
        }
        String sentence = run.verdict()
                .map(verdict -> switch (verdict) {
                    case PASSED -> Sentence.DRILL_PASSED;
                    case FAILED -> Sentence.DRILL_FAILED;
                    case INCONCLUSIVE -> Sentence.DRILL_INCONCLUSIVE;
                })
                .orElse(Sentence.DRILL_INCONCLUSIVE)
                .with(
                        "drill",
                        what,
                        "reason",
                        run.outcome().map(outcome -> ": " + outcome.because()).orElse(""));
        over.put(Alert.key(Kind.DRILL, run.id()), sentence);
        boolean failed = run.verdict().filter(DrillRun.Verdict.FAILED::equals).isPresent();
        if (failed && run.since().plus(FAILURE_LISTED).isAfter(round.at())) {
            raise(Kind.DRILL_FAILED, run.id(), run.since(), 1, sentence);
        }
    }

    private void raise(Kind kind, ActiveProblem problem) {
        raise(kind, problem.subject(), List.of(problem));
    }

    /** One alert for all problems with the same cause. */
    private void raise(Kind kind, String subject, List<ActiveProblem> found) {
        problems.addAll(found);
        raise(
                kind,
                subject,
                found.stream()
                        .flatMap(problem -> problem.since().stream())
                        .min(Comparator.naturalOrder())
                        .orElse(round.at()),
                found);
    }

    /** @param about the first one is what people read */
    private void raise(Kind kind, String subject, Instant since, List<ActiveProblem> about) {
        TreeMap<SteeredName, Set<RegionId>> regions = new TreeMap<>();
        for (ActiveProblem problem : about) {
            for (SteeredName name : problem.affected().names()) {
                Set<RegionId> affected = regions.computeIfAbsent(name, added -> new HashSet<>());
                List<RegionId> all = Optional.ofNullable(round.names().get(name))
                        .map(NameView::regions)
                        .orElse(List.of());
                affected.addAll(
                        problem.affected().regions().isEmpty()
                                ? all
                                : problem.affected().regions());
                affected.retainAll(all);
            }
        }
        raise(new Alert(kind, subject, since, regions.size(), about.getFirst().sentence(), usersBp(regions)));
    }

    /** Users in these regions of the names; empty when the configuration does not say how many each region has. */
    private Optional<Integer> usersBp(SortedMap<SteeredName, Set<RegionId>> regions) {
        if (round.spec().regions().keySet().stream()
                .allMatch(region -> round.spec().usersBp(region) == 0)) {
            return Optional.empty();
        }
        double names = 0;
        for (Map.Entry<SteeredName, Set<RegionId>> affected : regions.entrySet()) {
            NameView name = round.names().get(affected.getKey());
            for (RegionId region : affected.getValue()) {
                names += name == null ? 0 : round.spec().usersShare(name.regions(), region);
            }
        }
        return Optional.of((int) Math.round(names * Shares.WHOLE));
    }

    private void raise(Kind kind, String subject, Instant since, int names, String sentence) {
        raise(new Alert(kind, subject, since, names, sentence));
    }

    private void raise(Alert alert) {
        lasting.put(alert.key(), alert);
    }
}

package dev.trimtab.operations.whatif;

import dev.trimtab.core.control.NameState;
import dev.trimtab.core.control.Reconciler;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionSummary;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.safety.SafetyContext;
import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.ResolverAnswers;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.alert.AlertState;
import dev.trimtab.operations.alert.Notification;
import dev.trimtab.operations.status.ActiveAlerts;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The trial of one name. */
final class TrialName {
    private final SteeredName name;
    private NameState state = NameState.NONE;
    private AlertState alerts = AlertState.EMPTY;
    private Optional<TrialTally> tally = Optional.empty();

    TrialName(SteeredName name) {
        this.name = name;
    }

    /**
     * @param real the name as the control loop sees it
     * @param events receives the events of this step
     * @return the name as it would be with automation; empty before its first plan
     */
    Optional<NameView> next(
            NameView real,
            RoundView round,
            List<ResolverAnswers.Seen> answers,
            RecentFailovers recent,
            List<Event> events) {
        Instant now = round.at();
        NameCopy copy = NameCopy.automatic(round.spec(), real.spec(), real.regions(), real.division());
        if (state.current().isEmpty()) {
            state = begin(copy, real, round);
            if (state.current().isEmpty()) {
                return Optional.empty();
            }
        }
        TrialTally sums = tally.orElseGet(() -> new TrialTally(name, now, state));
        sums.add(real, round.spec(), answers, now);
        Interventions interventions = Interventions.at(now, real.interventions());
        SafetyContext context = SafetyContext.of(
                round.signals(), recent, new TreeSet<>(), real.context().evidenceAt());
        Reconciler.Result result = copy.step(state, real.verdicts(), interventions, context, now);
        Decision decision = result.decision();
        state = result.state();
        if (decision.writes()) {
            events.add(sums.event());
            events.add(moved(real, decision, answers));
            sums = sums.after(state, real.spec().ttl());
        } else if (sums.due()) {
            events.add(sums.event());
            sums = sums.next();
        }
        tally = Optional.of(sums);
        NameView view = new NameView(
                copy.name(),
                real.verdicts(),
                real.interventions(),
                state.memory().targetStates(),
                decision,
                state.lastMove(),
                state.memory().publication(),
                new TreeMap<>(),
                real.division(),
                state.memory().changes(),
                result.context());
        alert(view, round, events);
        return Optional.of(view);
    }

    /** The sums since the last event. */
    Optional<Event> end() {
        return tally.map(TrialTally::event);
    }

    /**
     * The state at the start: the published plan of a name that was steered before. For another one, the plan that
     * would have been published an hour ago if everything worked then.
     */
    private static NameState begin(NameCopy copy, NameView real, RoundView round) {
        if (real.publication().isPresent()) {
            return NameCopy.state(real);
        }
        Instant before = round.at().minus(SafetyReview.HOUR);
        SafetyContext context =
                SafetyContext.of(round.signals(), RecentFailovers.ALONE, new TreeSet<>(), Optional.of(before));
        return copy.step(NameState.NONE, copy.allHealthy(before), Interventions.NONE, context, before)
                .state();
    }

    private Event moved(NameView real, Decision decision, List<ResolverAnswers.Seen> answers) {
        Event event = Event.of(Event.Type.TRIAL_MOVED, decision.at(), name, decision.because())
                .with("move", decision.move().name().toLowerCase(Locale.ROOT))
                .with("before", decision.current().map(TrialName::shares).orElse(""))
                .with("after", decision.wanted().map(TrialName::shares).orElse(""))
                .with("probes", probes(decision))
                .with("answers", answered(answers));
        return real.interventions().isEmpty() ? event : event.with("during", interventions(real.interventions()));
    }

    private static String shares(Plan plan) {
        return RegionSummary.of(plan.shares(), plan.shares().size()).stream()
                .map(group -> (plan.shares().size() == 1 ? "" : group.where("") + ": ") + group.what())
                .collect(Collectors.joining("; "));
    }

    /** What probes show of the CDNs that lose share; empty if all of them are healthy. */
    private static String probes(Decision decision) {
        TreeSet<String> reasons = new TreeSet<>();
        decision.verdicts()
                .values()
                .forEach(byCdn -> byCdn.forEach((cdn, verdict) -> {
                    if (decision.loses().contains(cdn) && verdict.state() != Verdict.State.HEALTHY) {
                        reasons.add(cdn
                                + verdict.cause()
                                        .map(cause -> " (" + cause.word() + ")")
                                        .orElse("") + ": " + verdict.reason());
                    }
                }));
        return String.join("; ", reasons);
    }

    /** What DNS really answers, for example {@code edge-a 2, edge-b 1}: the number of resolvers for each CDN. */
    private String answered(List<ResolverAnswers.Seen> answers) {
        TreeMap<String, Integer> counts = new TreeMap<>();
        answers.stream()
                .filter(resolver -> resolver.answers(name))
                .forEach(resolver ->
                        counts.merge(resolver.cdn(name).map(CdnId::value).orElse("no target"), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining(", "));
    }

    private static String interventions(List<Intervention> active) {
        return active.stream()
                .map(one -> one.getClass().getSimpleName().toLowerCase(Locale.ROOT) + " " + one.id() + " of "
                        + one.claim().actor())
                .collect(Collectors.joining(", "));
    }

    /** Adds the notifications that receivers would get about this name. */
    private void alert(NameView view, RoundView round, List<Event> events) {
        if (alerts.entries().isEmpty() && calm(view, round.spec())) {
            return;
        }
        NameSpec automatic = view.spec();
        RoundView alone = new RoundView(
                round.at(),
                round.spec()
                        .with(
                                round.spec().digest(),
                                new TreeMap<>(Map.of(name, automatic)),
                                round.spec().safetyRules()),
                round.lease(),
                round.vantages(),
                new TreeMap<>(Map.of(name, view)),
                new TreeMap<>(),
                List.of(),
                round.signals(),
                round.leader(),
                new TreeMap<>());
        AlertState.Step step = alerts.next(ActiveAlerts.of(alone, List.of(), List.of(), Instant.EPOCH), round.at());
        alerts = step.state();
        step.notifications().forEach(notification -> events.add(alerted(notification)));
    }

    private static boolean calm(NameView view, Spec spec) {
        return view.targetStates().allIn()
                && view.verdicts().values().stream()
                        .flatMap(byCdn -> byCdn.values().stream())
                        .allMatch(verdict -> verdict.state() == Verdict.State.HEALTHY
                                || spec.cdn(verdict.target().cdn()).kind() == CdnKind.STATIC);
    }

    private Event alerted(Notification notification) {
        return Event.of(
                        Event.Type.TRIAL_ALERTED,
                        notification.at(),
                        name,
                        notification.alert().sentence())
                .with("alert", notification.alert().key())
                .with("phase", notification.phase().word())
                .with("severity", notification.alert().severity().word());
    }
}

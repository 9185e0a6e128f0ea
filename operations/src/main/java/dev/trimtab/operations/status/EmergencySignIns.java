package dev.trimtab.operations.status;

import dev.trimtab.core.event.Event;
import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.alert.AlertState.ObservedAlerts;
import dev.trimtab.operations.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Each use of an emergency account is an alarm for as long as its session can last. */
public final class EmergencySignIns {
    /** Enough to move users and to call somebody who can repair single sign-on. */
    public static final Duration SESSION = Duration.ofHours(1);

    private EmergencySignIns() {}

    /** @param until the end of the session */
    public static Event event(String session, String account, String reason, Instant until) {
        return Event.of(
                        Event.Type.EMERGENCY_SIGN_IN,
                        until.minus(SESSION),
                        Sentence.EMERGENCY_SIGN_IN.with("account", account, "reason", reason))
                .with("session", session)
                .with("account", account)
                .with("until", until);
    }

    /** The alerts of these events alone, for a controller that notifies although it does not lead. */
    public static ObservedAlerts alerts(List<Event> events) {
        TreeMap<String, Alert> lasting = new TreeMap<>();
        for (ActiveProblem problem : problems(events)) {
            Alert alert = new Alert(
                    Alert.Kind.EMERGENCY_SIGN_IN,
                    problem.subject(),
                    problem.since().orElseThrow(),
                    0,
                    problem.sentence());
            lasting.put(alert.key(), alert);
        }
        return new ObservedAlerts(lasting, Map.of(), Set.of());
    }

    /** @param events those of other types are ignored */
    static List<ActiveProblem> problems(List<Event> events) {
        return events.stream()
                .filter(event -> event.type() == Event.Type.EMERGENCY_SIGN_IN)
                .map(event -> new ProblemBuilder(
                                ActiveProblem.Type.EMERGENCY_SIGN_IN,
                                "session " + event.facts().getOrDefault("session", ""),
                                Event.Severity.ALARM,
                                event.sentence())
                        .since(event.at())
                        .remedy(new Remedy.Runbook("emergency-sign-in"))
                        .build())
                .toList();
    }
}

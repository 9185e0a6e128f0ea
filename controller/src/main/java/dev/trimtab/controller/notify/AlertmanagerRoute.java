package dev.trimtab.controller.notify;

import dev.trimtab.controller.notify.Messenger.Answer;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.operations.alert.Alert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Sends all active alerts to Alertmanager, and repeats them while they last. Nothing is stored: alerts of a former
 * leader expire unless the next leader sends them.
 */
final class AlertmanagerRoute implements AutoCloseable {
    static final Duration REFRESHED_EVERY = Duration.ofMinutes(1);

    /** An alert survives three failed refreshes. */
    static final Duration LASTS = REFRESHED_EVERY.multipliedBy(4);

    /** The end of an alert is repeated for this long, for an Alertmanager that was unavailable. */
    static final Duration END_REPEATED = Duration.ofMinutes(15);

    private static final Duration RETRY_FIRST = Duration.ofSeconds(5);

    private final URI alerts;
    private final String installation;
    private final RunbookLinks runbooks;
    private final HttpSender sender;
    private final RouteStatus status;
    private final InstantSource clock;
    private final RepeatingThread thread = new RepeatingThread("notify-alertmanager", this::send);
    private final TreeMap<String, PostedAlert> known = new TreeMap<>();
    private Instant due = Instant.EPOCH;
    private int failures;

    private record PostedAlert(Alert alert, Optional<Instant> endedAt) {}

    AlertmanagerRoute(
            URI server,
            String installation,
            RunbookLinks runbooks,
            HttpSender sender,
            RouteStatus status,
            InstantSource clock) {
        this.alerts = URI.create(server.toString().replaceAll("/+$", "") + "/api/v2/alerts");
        this.installation = installation;
        this.runbooks = runbooks;
        this.sender = sender;
        this.status = status;
        this.clock = clock;
    }

    /** Names the server, because a cluster has several. */
    String name() {
        return "alertmanager " + alerts.getHost();
    }

    void begin() {
        thread.start();
    }

    /** Takes over the active alerts. Alerts that are no longer in the list have ended. */
    synchronized void update(List<Alert> lasting, Instant now) {
        Map<String, Alert> next = lasting.stream().collect(Collectors.toMap(Alert::key, alert -> alert));
        known.forEach((key, posted) -> {
            if (!next.containsKey(key) && posted.endedAt().isEmpty()) {
                known.put(key, new PostedAlert(posted.alert(), Optional.of(now)));
                due = now;
            }
        });
        next.forEach((key, alert) -> {
            PostedAlert before = known.put(key, new PostedAlert(alert, Optional.empty()));
            if (before == null || before.endedAt().isPresent()) {
                due = now;
            }
        });
    }

    /** Another controller leads and sends the alerts. */
    synchronized void clear() {
        known.clear();
    }

    private void send() {
        Instant now = clock.instant();
        Optional<JsonArray> body = body(now);
        body.ifPresent(due -> handle(post(due), now));
    }

    private Answer post(JsonArray body) {
        return sender.post(alerts, Map.of("Content-Type", "application/json"), body.encode());
    }

    /** Sends an alert once. Alertmanager ends it when no further request follows. */
    Answer test(Alert alert, Instant now) {
        return post(new JsonArray().add(json(new PostedAlert(alert, Optional.empty()), now)));
    }

    /** The alerts to send now; empty if none are due. */
    private synchronized Optional<JsonArray> body(Instant now) {
        // If the clock was set back, send at once.
        if (known.isEmpty() || !ClockSkewGuard.over(due, REFRESHED_EVERY, now)) {
            return Optional.empty();
        }
        known.values()
                .removeIf(posted -> posted.endedAt()
                        .filter(end -> now.isAfter(end.plus(END_REPEATED)))
                        .isPresent());
        due = now.plus(REFRESHED_EVERY);
        JsonArray body = new JsonArray();
        known.values().forEach(posted -> body.add(json(posted, now)));
        return body.isEmpty() ? Optional.empty() : Optional.of(body);
    }

    private JsonObject json(PostedAlert posted, Instant now) {
        Alert alert = posted.alert();
        Instant end = posted.endedAt().orElse(now.plus(LASTS));
        Instant start = alert.since().isBefore(end) ? alert.since() : end;
        return new JsonObject()
                .put("startsAt", start.toString())
                .put("endsAt", end.toString())
                .put(
                        "labels",
                        new JsonObject()
                                .put("alertname", alert.kind().alertName())
                                .put("severity", severity(alert))
                                .put("subject", alert.subject())
                                .put("installation", installation))
                .put(
                        "annotations",
                        new JsonObject()
                                .put("summary", alert.sentence())
                                .put("runbook_url", runbooks.of(alert))
                                .put("names", Integer.toString(alert.names())));
    }

    /** The words of Alertmanager's users, and of PagerDuty. */
    static String severity(Alert alert) {
        return switch (alert.severity()) {
            case INFO, NOTICE -> "info";
            case WARNING -> "warning";
            case ALARM -> "critical";
        };
    }

    private synchronized void handle(Answer answer, Instant now) {
        switch (answer) {
            case Answer.Taken taken -> {
                failures = 0;
                status.delivered(now);
            }
            case Answer.NotTaken(String why) -> failed(why, now);
            case Answer.Unwanted(String why) -> failed(why, now);
        }
    }

    private void failed(String why, Instant now) {
        Duration pause = RETRY_FIRST.multipliedBy(1L << Math.min(failures++, 4));
        due = now.plus(pause.compareTo(REFRESHED_EVERY) < 0 ? pause : REFRESHED_EVERY);
        status.failed(why, now);
    }

    @Override
    public void close() {
        thread.close();
    }
}

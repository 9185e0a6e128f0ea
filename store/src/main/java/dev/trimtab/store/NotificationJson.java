package dev.trimtab.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.alert.AlertState;
import dev.trimtab.operations.alert.Notification;
import dev.trimtab.operations.alert.NotificationQueue;
import dev.trimtab.operations.port.NotificationStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sent notifications and queued ones as JSON. */
final class NotificationJson {
    /** The first route. Earlier versions know only its queue. */
    private static final String WEBHOOK = "webhook";

    /** An earlier version forgets everything when it finds one of these, so they are stored where it does not look. */
    private static final Set<Alert.Kind> NEWER =
            EnumSet.of(Alert.Kind.NO_ADDRESS, Alert.Kind.ERRORS, Alert.Kind.OVERLOADED, Alert.Kind.EMERGENCY_SIGN_IN);

    private static final String NEWER_ALERTS = "newer";

    private static final StoredJson JSON = new StoredJson()
            .annotate(AlertState.Entry.class, Order.class)
            .annotate(NotificationQueue.Waiting.class, Order.class);

    @JsonPropertyOrder({"seenAt", "attempts", "notBefore"})
    private interface Order {}

    /** @param waitingFor the queues of all routes but the first */
    private record Stored(
            @JsonProperty("posted") List<AlertState.Entry> posted,
            @JsonProperty("waiting") List<NotificationQueue.Waiting> waiting,

            @JsonProperty("waitingFor") @JsonInclude(JsonInclude.Include.NON_EMPTY)
            SortedMap<String, List<NotificationQueue.Waiting>> waitingFor) {}

    private NotificationJson() {}

    static ObjectNode json(NotificationStore.State state) {
        ObjectNode all = part(only(state, alert -> !NEWER.contains(alert.kind())));
        NotificationStore.State newer = only(state, alert -> NEWER.contains(alert.kind()));
        return newer.equals(NotificationStore.State.EMPTY) ? all : all.set(NEWER_ALERTS, part(newer));
    }

    private static NotificationStore.State only(NotificationStore.State state, Predicate<Alert> kept) {
        TreeMap<String, AlertState.Entry> alerts = new TreeMap<>(state.alerts().entries());
        alerts.values().removeIf(entry -> !kept.test(entry.alert()));
        TreeMap<String, NotificationQueue> queues = new TreeMap<>(state.queues());
        queues.replaceAll((route, queue) -> new NotificationQueue(queue.waiting().stream()
                .filter(waiting -> kept.test(waiting.notification().alert()))
                .toList()));
        return new NotificationStore.State(new AlertState(alerts), queues);
    }

    private static ObjectNode part(NotificationStore.State state) {
        TreeMap<String, List<NotificationQueue.Waiting>> others = new TreeMap<>();
        state.queues().forEach((route, queue) -> others.put(route, queue.waiting()));
        others.remove(WEBHOOK);
        return JSON.write(new Stored(
                List.copyOf(state.alerts().entries().values()),
                state.queue(WEBHOOK).waiting(),
                others));
    }

    /**
     * Leaves out alerts and phases that this version does not know: it can neither tell anybody about them nor notice
     * their end.
     *
     * @throws IllegalArgumentException when the node has another format
     */
    static NotificationStore.State read(JsonNode node) {
        NotificationStore.State first = readPart(node);
        if (!node.has(NEWER_ALERTS)) {
            return first;
        }
        NotificationStore.State newer = readPart(node.path(NEWER_ALERTS));
        TreeMap<String, NotificationQueue> queues = new TreeMap<>(first.queues());
        newer.queues().forEach((route, queue) -> queues.merge(route, queue, NotificationJson::merged));
        return new NotificationStore.State(first.alerts().after(newer.alerts()), queues);
    }

    /** The oldest first, as before. */
    private static NotificationQueue merged(NotificationQueue one, NotificationQueue other) {
        return new NotificationQueue(Stream.concat(one.waiting().stream(), other.waiting().stream())
                .sorted(Comparator.comparing(waiting -> waiting.notification().at()))
                .toList());
    }

    private static NotificationStore.State readPart(JsonNode node) {
        TreeMap<String, AlertState.Entry> posted = new TreeMap<>();
        node.path("posted").forEach(row -> {
            if (knows(row.path("situation"))) {
                JsonNode known = knowsNotification(row.path("told"))
                        ? row
                        : row.<ObjectNode>deepCopy().without("told");
                AlertState.Entry entry = JSON.read(known, AlertState.Entry.class);
                posted.put(entry.alert().key(), entry);
            }
        });
        TreeMap<String, NotificationQueue> queues = new TreeMap<>();
        node.path("waitingFor").properties().forEach(route -> queues.put(route.getKey(), queue(route.getValue())));
        queues.put(WEBHOOK, queue(node.path("waiting")));
        return new NotificationStore.State(new AlertState(posted), queues);
    }

    private static NotificationQueue queue(JsonNode rows) {
        List<NotificationQueue.Waiting> waiting = new ArrayList<>();
        rows.forEach(row -> {
            if (knowsNotification(row.path("notice"))) {
                waiting.add(JSON.read(row, NotificationQueue.Waiting.class));
            }
        });
        return new NotificationQueue(waiting);
    }

    private static boolean knows(JsonNode alert) {
        return UnknownContent.known(Alert.Kind.class, alert.path("kind").asText())
                .isPresent();
    }

    private static boolean knowsNotification(JsonNode notification) {
        return knows(notification.path("situation"))
                && UnknownContent.known(
                                Notification.Phase.class,
                                notification.path("phase").asText())
                        .isPresent();
    }
}

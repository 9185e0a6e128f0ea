package dev.trimtab.operations.alert;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.ClockSkewGuard;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Notifications that wait for delivery, the oldest first. Notifications about the same alert are sent in order. A
 * failed delivery delays only its own alert.
 */
public record NotificationQueue(List<Waiting> waiting) {
    public static final NotificationQueue EMPTY = new NotificationQueue(List.of());

    /** Enough for a day with many problems; uses about half a megabyte. */
    public static final int WAITING_MAX = 500;

    /** Older notifications are discarded. */
    public static final Duration AGE_MAX = Duration.ofHours(24);

    static final Duration PAUSE_FIRST = Duration.ofSeconds(5);

    /** Longest pause between two attempts. */
    static final Duration PAUSE_MAX = Duration.ofHours(1);

    /** @param attempts number of failed attempts */
    public record Waiting(
            @JsonProperty("notice") Notification notification,
            @JsonProperty("attempts") int attempts,
            @JsonProperty("notBefore") Instant notBefore) {}

    /** The new queue, and the number of discarded notifications. */
    public record Kept(NotificationQueue queue, int discarded) {}

    public NotificationQueue {
        waiting = List.copyOf(waiting);
    }

    /** Adds notifications. When the queue is full, the oldest are discarded. */
    public Kept with(List<Notification> notifications) {
        List<Waiting> all = new ArrayList<>(waiting);
        notifications.forEach(notification -> all.add(new Waiting(notification, 0, notification.at())));
        return newest(all);
    }

    /**
     * Adds notifications for people, who need the newest state only: each replaces those about the same alert that still wait.
     */
    public Kept withNewest(List<Notification> notifications) {
        Set<String> keys = notifications.stream()
                .map(notification -> notification.alert().key())
                .collect(Collectors.toSet());
        return new NotificationQueue(waiting.stream()
                        .filter(one -> !keys.contains(one.notification().alert().key()))
                        .toList())
                .with(notifications);
    }

    /** Puts the stored queue of an earlier leader, which was read late, in front of this one. */
    public Kept after(NotificationQueue before) {
        List<Waiting> all = new ArrayList<>(before.waiting);
        all.addAll(waiting);
        return newest(all);
    }

    private static Kept newest(List<Waiting> all) {
        int discarded = Math.max(0, all.size() - WAITING_MAX);
        return new Kept(new NotificationQueue(all.subList(discarded, all.size())), discarded);
    }

    /** Discards notifications older than {@link #AGE_MAX}. */
    public Kept fresh(Instant now) {
        List<Waiting> fresh = waiting.stream()
                .filter(one -> !now.isAfter(one.notification().at().plus(AGE_MAX)))
                .toList();
        return new Kept(new NotificationQueue(fresh), waiting.size() - fresh.size());
    }

    /** The next notification to send: the oldest about an alert whose pause is over. */
    public Optional<Notification> due(Instant now) {
        Set<String> behind = new HashSet<>();
        for (Waiting one : waiting) {
            if (behind.add(one.notification().alert().key()) && ClockSkewGuard.over(one.notBefore(), PAUSE_MAX, now)) {
                return Optional.of(one.notification());
            }
        }
        return Optional.empty();
    }

    /** Removes a delivered notification. The receiver works, so the others are sent without a pause. */
    public NotificationQueue delivered(Notification notification, Instant now) {
        return new NotificationQueue(waiting.stream()
                .filter(one -> !one.notification().equals(notification))
                .map(one -> new Waiting(one.notification(), one.attempts(), now))
                .toList());
    }

    /** Schedules another attempt after a failure. The pause doubles each time. */
    public NotificationQueue failed(Notification notification, Instant now) {
        return new NotificationQueue(waiting.stream()
                .map(one -> one.notification().equals(notification)
                        ? new Waiting(notification, one.attempts() + 1, now.plus(pause(one.attempts())))
                        : one)
                .toList());
    }

    private static Duration pause(int attempts) {
        Duration doubled = PAUSE_FIRST.multipliedBy(1L << Math.min(attempts, 20));
        return doubled.compareTo(PAUSE_MAX) > 0 ? PAUSE_MAX : doubled;
    }
}

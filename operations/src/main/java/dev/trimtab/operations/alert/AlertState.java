package dev.trimtab.operations.alert;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.Shares;
import dev.trimtab.operations.text.Sentence;
import dev.trimtab.operations.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The active alerts and the last notification about each. A new leader continues from here, so it repeats no start and
 * misses no end.
 *
 * <p>Notifications follow alerts, not events: an outage would cause a flood of events, each change of leader a gap,
 * and no event says that the last name has recovered.
 *
 * @param entries by the key of the alert
 * @param unseenSince for entries whose alert is not observed at present. It is not stored: a new leader counts anew
 */
public record AlertState(SortedMap<String, Entry> entries, Map<String, Instant> unseenSince) {
    public static final AlertState EMPTY = new AlertState(new TreeMap<>());

    /** Minimum time between two notifications about an alert that doubles again and again. */
    static final Duration GROWN_EVERY = Duration.ofMinutes(1);

    /**
     * After this time, people are no longer at work on the last notification: a tenth more users are news then. For names that have
     * recovered for so long, the alert is over, and if they fail again, that is news, too.
     */
    static final Duration SETTLED = Duration.ofMinutes(15);

    /**
     * One active alert.
     *
     * @param seenAt when it was first observed; later by the time without it before the first notification
     * @param lastNotification the last notification about it; empty before the first one. Once the alert has been smaller
     *     for {@link #SETTLED}, it has the smaller size, with which growth is compared
     * @param smallerSince since when it has been smaller than the last notification; empty when it has not
     */
    public record Entry(
            @JsonProperty("situation") Alert alert,
            @JsonProperty("seenAt") Instant seenAt,
            @JsonProperty("told") Optional<Notification> lastNotification,
            @JsonProperty("smallerSince") Optional<Instant> smallerSince) {
        public Entry(Alert alert, Instant seenAt, Optional<Notification> lastNotification) {
            this(alert, seenAt, lastNotification, Optional.empty());
        }

        private Entry seen(Alert newest, Instant now) {
            Alert next = newest.startedAt(since(this, newest));
            Optional<Notification> larger =
                    lastNotification.filter(last -> next.size() < last.alert().size());
            if (larger.isEmpty()) {
                return new Entry(next, seenAt, lastNotification);
            }
            Instant since = smallerSince.orElse(now);
            return ClockSkewGuard.over(since.plus(SETTLED), SETTLED, now)
                    ? new Entry(next, seenAt, larger.map(last -> last.about(next)))
                    : new Entry(next, seenAt, lastNotification, Optional.of(since));
        }

        /** Only the time in which an alert is observed counts for its delay. */
        private Entry resumed(Instant unseenSince, Instant now) {
            return lastNotification.isPresent() || now.isBefore(unseenSince)
                    ? this
                    : new Entry(alert, seenAt.plus(Duration.between(unseenSince, now)), lastNotification);
        }

        private Entry notified(Notification notification) {
            return new Entry(alert, seenAt, Optional.of(notification));
        }
    }

    /** The new state, and the notifications to send. */
    public record Step(AlertState state, List<Notification> notifications) {}

    public AlertState {
        entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
        unseenSince = Map.copyOf(unseenSince);
    }

    public AlertState(SortedMap<String, Entry> entries) {
        this(entries, Map.of());
    }

    /** Active alerts about which a notification was sent, and those that need none. */
    public List<Alert> lasting() {
        return entries.values().stream()
                .filter(one -> one.lastNotification().isPresent()
                        || !one.alert().kind().announced())
                .map(Entry::alert)
                .toList();
    }

    /**
     * Merges the stored state of an earlier leader that was read late. For an alert in both, the entry with a
     * notification wins.
     */
    public AlertState after(AlertState before) {
        TreeMap<String, Entry> all = new TreeMap<>(before.entries);
        entries.forEach((key, mine) -> all.merge(
                key,
                mine,
                (old, own) -> own.lastNotification().isEmpty()
                                && old.lastNotification().isPresent()
                        ? old
                        : own));
        return new AlertState(all);
    }

    public Step next(ObservedAlerts seen, Instant now) {
        TreeMap<String, Entry> after = new TreeMap<>();
        Map<String, Instant> unseen = new HashMap<>();
        List<Notification> notifications = new ArrayList<>();
        entries.forEach((key, old) -> {
            if (seen.lasting().containsKey(key)) {
                return;
            }
            Instant gone = unseenSince.getOrDefault(key, now);
            Duration lingers = old.alert().kind().lingers();
            boolean mayReturn = old.lastNotification().isPresent()
                    && !lingers.isZero()
                    && !ClockSkewGuard.over(gone.plus(lingers), lingers, now);
            if (mayReturn || seen.unclear(old.alert())) {
                after.put(key, old);
                unseen.put(key, gone);
            } else {
                Instant end = lingers.isZero() ? now : gone;
                old.lastNotification().ifPresent(last -> notifications.add(ended(old.alert(), last, seen, end, now)));
            }
        });
        seen.lasting().forEach((key, alert) -> {
            Entry next = Optional.ofNullable(entries.get(key))
                    .map(old ->
                            old.resumed(unseenSince.getOrDefault(key, now), now).seen(alert, now))
                    .orElseGet(() -> new Entry(alert, now, Optional.empty()));
            Optional<Notification> nextNotification = nextNotification(next, now);
            nextNotification.ifPresent(notifications::add);
            after.put(key, nextNotification.map(next::notified).orElse(next));
        });
        return new Step(new AlertState(after, unseen), notifications);
    }

    /** A start time that was sent in a notification does not change. Before that, the earlier one is correct. */
    private static Instant since(Entry old, Alert seen) {
        Instant before = old.alert().since();
        return old.lastNotification().isPresent() || before.isBefore(seen.since()) ? before : seen.since();
    }

    private static Optional<Notification> nextNotification(Entry one, Instant now) {
        Alert alert = one.alert();
        if (!alert.kind().announced()) {
            return Optional.empty();
        }
        if (one.lastNotification().isEmpty()) {
            Duration settles = alert.kind().settles();
            return ClockSkewGuard.over(one.seenAt().plus(settles), settles, now)
                    ? Optional.of(new Notification(Notification.Phase.BEGUN, 1, now, alert))
                    : Optional.empty();
        }
        Notification last = one.lastNotification().get();
        int before = Math.max(1, last.alert().size());
        boolean doubled =
                alert.size() >= 2 * before && ClockSkewGuard.over(last.at().plus(GROWN_EVERY), GROWN_EVERY, now);
        // One more name is news, unless hundreds fail.
        int news = Math.max(Math.ceilDiv(before, 100), Math.min(Shares.WHOLE, Math.ceilDiv(before, 10)));
        boolean more =
                alert.size() >= before + news && ClockSkewGuard.over(last.at().plus(SETTLED), SETTLED, now);
        return doubled || more
                ? Optional.of(new Notification(Notification.Phase.GROWN, last.sequence() + 1, now, alert))
                : Optional.empty();
    }

    private static Notification ended(Alert old, Notification last, ObservedAlerts seen, Instant end, Instant now) {
        Sentence ended =
                remains(old, seen) ? Sentence.ANOTHER_BLOCKS : old.kind().ended();
        String subject = old.subject().replaceFirst("^" + Alert.OBSERVED + " ", "");
        String what = ended.with("subject", subject, "since", Times.of(old.since(), now));
        String time = duration(Duration.between(old.since(), end));
        String sentence = seen.over().getOrDefault(old.key(), Sentence.AFTER.with("end", what, "time", time));
        return new Notification(
                Notification.Phase.ENDED,
                last.sequence() + 1,
                now,
                new Alert(old.kind(), old.subject(), old.since(), old.names(), sentence, old.usersBp()));
    }

    /** When a freeze ends and no CDN works, nobody should think that the outage is over. */
    private static boolean remains(Alert old, ObservedAlerts seen) {
        return old.kind() == Alert.Kind.FAILOVER_BLOCKED
                && seen.lasting().values().stream().anyMatch(other -> other.kind() == old.kind());
    }

    private static String duration(Duration time) {
        return time.toMinutes() < 2 ? Math.max(0, time.toSeconds()) + " s" : time.toMinutes() + " min";
    }

    /**
     * The alerts that one round observes, by key. An alert that is in none of the three has ended.
     *
     * @param lasting active alerts
     * @param over alerts that have ended, with a sentence about the end
     * @param unclear alerts whose state is unknown at the moment: they stay as they were. A key with an empty subject
     *     matches all alerts of its kind
     */
    public record ObservedAlerts(SortedMap<String, Alert> lasting, Map<String, String> over, Set<String> unclear) {
        public ObservedAlerts {
            lasting = Collections.unmodifiableSortedMap(new TreeMap<>(lasting));
            over = Collections.unmodifiableMap(new TreeMap<>(over));
            unclear = Collections.unmodifiableSet(new TreeSet<>(unclear));
        }

        boolean unclear(Alert alert) {
            return unclear.contains(alert.key()) || unclear.contains(Alert.key(alert.kind(), ""));
        }
    }
}

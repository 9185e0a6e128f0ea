package dev.trimtab.controller.notify;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.port.EventSink;
import java.time.Instant;
import java.util.function.ObjIntConsumer;

/**
 * Counts a route's notifications by result, and emits one event when the route starts to fail and one when it works
 * again. Thread-safe.
 */
final class RouteStatus {
    /** The result of a notification. */
    enum Outcome {
        DELIVERED("delivered"),
        /** The attempt failed and will be repeated. */
        FAILED("failed"),
        /** The queue was full. */
        DROPPED("dropped"),
        /** The receiver did not accept it within a day. */
        EXPIRED("expired"),
        /** The receiver has unsubscribed. */
        UNWANTED("unwanted");

        private final String word;

        Outcome(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }
    }

    private final String route;
    private final EventSink events;
    private final ObjIntConsumer<Outcome> counter;
    private volatile boolean failing;

    RouteStatus(String route, EventSink events, ObjIntConsumer<Outcome> counter) {
        this.route = route;
        this.events = events;
        this.counter = counter;
    }

    void delivered(Instant now) {
        counter.accept(Outcome.DELIVERED, 1);
        if (failing) {
            failing = false;
            events.accept(Event.of(Event.Type.NOTIFICATIONS_RESTORED, now, route + " accepts notifications again")
                    .with("route", route));
        }
    }

    void failed(String why, Instant now) {
        counter.accept(Outcome.FAILED, 1);
        if (!failing) {
            failing = true;
            emit(why + "; retrying", now);
        }
    }

    /** Records notifications that will never arrive. */
    void lost(Outcome how, int notifications, String why, Instant now) {
        if (notifications > 0) {
            counter.accept(how, notifications);
            emit(notifications + " notifications were lost: " + why, now);
        }
    }

    private void emit(String sentence, Instant now) {
        events.accept(Event.of(Event.Type.NOTIFICATIONS_FAILING, now, route + ": " + sentence)
                .with("route", route));
    }
}

package dev.trimtab.controller;

import dev.trimtab.clock.ClockError;
import dev.trimtab.clock.OtherClocks;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.port.Leadership;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Compares this controller's clock with those of other machines. Providers refuse signatures of a wrong clock, so another
 * controller should lead then. The other one takes over within two lease durations. If there is none, this controller
 * keeps trying to write.
 */
final class ClockWatch implements AutoCloseable {
    private static final Duration EVERY = Duration.ofSeconds(2);

    private final OtherClocks clocks;
    private final Leadership leadership;
    private final EventSink events;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("clock").factory());
    private volatile Optional<ClockError> error = Optional.empty();

    ClockWatch(OtherClocks clocks, Leadership leadership, EventSink events) {
        this.clocks = clocks;
        this.leadership = leadership;
        this.events = events;
    }

    void start() {
        thread.scheduleWithFixedDelay(this::check, 0, EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    void check() {
        Optional<ClockError> before = error;
        error = clocks.error();
        leadership.leaveToOthers(
                error.filter(ClockError::otherControllerIsRight).map(wrong -> "its clock is " + wrong.sentence()));
        if (before.isEmpty() && error.isPresent()) {
            events.accept(
                    Event.of(Event.Type.CLOCK_WRONG, clocks.here(), trouble().orElseThrow()));
        } else if (before.isPresent() && error.isEmpty()) {
            events.accept(Event.of(
                    Event.Type.CLOCK_RIGHT, clocks.here(), "this controller's clock agrees with other machines again"));
        }
    }

    /** What is wrong, what follows and what to do; empty while the clock counts as right. */
    Optional<String> trouble() {
        return error.map(wrong -> "This controller's clock is " + wrong.sentence()
                + ". Providers refuse signed writes from a clock that is 5 min off. "
                + (wrong.otherControllerIsRight()
                        ? "It leaves the lead to a controller with a right clock"
                        : "No other controller is known to have a right clock, so this one keeps trying")
                + ". Synchronise its clock with NTP");
    }

    /** How far the clock is ahead, in seconds; 0 while it counts as right. */
    double aheadSeconds() {
        return error.map(wrong -> -wrong.ahead().toMillis() / 1000.0).orElse(0.0);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}

package dev.trimtab.controller.notify;

import dev.trimtab.controller.notify.Messenger.Answer;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.http.Proxies;
import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.alert.AlertState;
import dev.trimtab.operations.alert.Notification;
import dev.trimtab.operations.alert.NotificationQueue;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.port.NotificationStore;
import dev.trimtab.operations.port.NotificationStore.State;
import dev.trimtab.operations.status.ActiveAlerts;
import dev.trimtab.operations.status.EmergencySignIns;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends notifications about the newest round to the configured receivers while this controller leads. It checks for
 * changes every second. Sent notifications are stored, so that the next leader continues from there.
 */
public final class Notifier implements NotificationTest, AutoCloseable {
    /** Time limit for one request to a receiver. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * A new leader waits this long for the stored notifications of its predecessor. After that it sends its own, even
     * if some are repeated.
     */
    static final Duration STORE_AWAITED = Duration.ofSeconds(30);

    /** No rest follows a longer search for alerts: the process was paused, or the store did not answer. */
    private static final Duration SEARCH_MAX = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);

    private final Sources sources;
    private long restEndsNanos = System.nanoTime();
    private final List<QueuedRoute> routes = new ArrayList<>();
    private final List<AlertmanagerRoute> alertmanagers = new ArrayList<>();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final InstantSource clock;
    private Optional<Term> term = Optional.empty();

    /** What this controller has sent while it did not lead. */
    private AlertState sentAlone = AlertState.EMPTY;

    /**
     * The inputs of the notifier.
     *
     * @param events foreign writes ({@link ActiveAlerts#foreign}) and emergency sign-ins, each the oldest first
     * @param signInsHere the emergency sign-ins at this controller
     */
    public record Sources(
            Supplier<Optional<RoundView>> view,
            Supplier<List<DrillRun>> drills,
            Supplier<List<Event>> events,
            Supplier<List<Event>> signInsHere,
            NotificationStore store) {}

    /** Counts notifications by result. */
    public interface Tally {
        void add(String route, String outcome, int notifications);
    }

    /** The state during one term of leadership. */
    private static final class Term {
        private final long fence;
        private final Instant since;
        /** Empty until the predecessor's notifications are known or the wait for them is over. */
        private Optional<AlertState> board = Optional.empty();

        /** The content of the store; empty until it has been read. Until then it must not be overwritten. */
        private Optional<State> stored = Optional.empty();

        private boolean trouble;

        Term(long fence, Instant since) {
            this.fence = fence;
            this.since = since;
        }
    }

    /** How requests reach the receivers. */
    public record Network(Vertx vertx, Proxies proxies) {}

    /** @throws IOException when the file with the receivers' CAs cannot be read */
    public Notifier(
            Receivers receivers, Network network, Sources sources, EventSink events, Tally tally, InstantSource clock)
            throws IOException {
        this(receivers, network, sources, events, tally, clock, TIMEOUT);
    }

    Notifier(
            Receivers receivers,
            Network network,
            Sources sources,
            EventSink events,
            Tally tally,
            InstantSource clock,
            Duration timeout)
            throws IOException {
        this.sources = sources;
        this.clock = clock;
        Trusted trusted = Trusted.with(receivers.authorities());
        HttpSender sender = new HttpSender(network.vertx(), network.proxies(), trusted, timeout);
        open.push(sender);
        String installation = receivers.installation();
        RunbookLinks runbooks = receivers.runbooks();
        receivers.services().forEach(service -> {
            Messenger messenger = switch (service) {
                case Receivers.Webhook webhook -> new Webhook(webhook, installation, runbooks, sender, clock);
                case Receivers.PagerDuty pagerDuty -> new PagerDuty(pagerDuty, installation, runbooks, sender);
                case Receivers.Slack slack -> new Slack(slack.url(), installation, runbooks, sender);
                case Receivers.Teams teams -> new Teams(teams.url(), installation, runbooks, sender);
                case Receivers.Mail mail -> new Mail(mail, installation, runbooks, trusted.sockets(), timeout);
            };
            QueuedRoute route = new QueuedRoute(messenger, status(messenger.route(), events, tally), clock);
            routes.add(route);
            open.push(route);
        });
        receivers.alertmanagers().forEach(server -> {
            AlertmanagerRoute route = new AlertmanagerRoute(
                    server, installation, runbooks, sender, status("alertmanager", events, tally), clock);
            alertmanagers.add(route);
            open.push(route);
        });
    }

    private static RouteStatus status(String route, EventSink events, Tally tally) {
        return new RouteStatus(route, events, (outcome, count) -> tally.add(route, outcome.word(), count));
    }

    public void start() {
        routes.forEach(QueuedRoute::begin);
        alertmanagers.forEach(AlertmanagerRoute::begin);
        RepeatingThread thread = new RepeatingThread("notify", this::runCycle);
        open.push(thread);
        thread.start();
    }

    /** Notifications that a service has not accepted yet. */
    public int waiting() {
        return routes.stream().mapToInt(route -> route.queue().waiting().size()).sum();
    }

    @Override
    public List<String> services() {
        return Stream.concat(
                        routes.stream().map(route -> route.messenger().route()),
                        alertmanagers.stream().map(AlertmanagerRoute::name))
                .toList();
    }

    /** Works on every controller, whether it leads or not. */
    @Override
    public List<Reply> test(String actor) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Alert alert = new Alert(
                Alert.Kind.TEST,
                now.toString(),
                now,
                0,
                "This is a test of the notifications, requested by " + actor + ": no user is affected");
        Notification notification = new Notification(Notification.Phase.BEGUN, 1, now, alert);
        Map<String, Supplier<Answer>> attempts = new LinkedHashMap<>();
        routes.forEach(route ->
                attempts.put(route.messenger().route(), () -> route.messenger().send(notification)));
        alertmanagers.forEach(route -> attempts.put(route.name(), () -> route.test(alert, now)));
        Map<String, CompletableFuture<Answer>> answers = new LinkedHashMap<>();
        attempts.forEach((service, attempt) ->
                answers.put(service, CompletableFuture.supplyAsync(attempt, Thread::startVirtualThread)));
        List<Reply> replies = new ArrayList<>();
        answers.forEach((service, answer) -> replies.add(new Reply(
                service, answer.join() instanceof Answer.Taken, answer.join().text())));
        return replies;
    }

    /**
     * Rests twice as long as the last search took. With thousands of affected names that is seconds, and the control loop needs
     * the processor. The rest does not use {@link #clock}, which can jump.
     */
    private void runCycle() {
        long start = System.nanoTime();
        if (start - restEndsNanos < 0) {
            return;
        }
        findAlerts(clock.instant());
        long end = System.nanoTime();
        long took = end - start;
        restEndsNanos = end + (took < SEARCH_MAX.toNanos() ? 2 * took : 0);
    }

    private void findAlerts(Instant now) {
        Optional<RoundView> round = sources.view().get().filter(view -> leads(view, now));
        if (round.isEmpty()) {
            endTerm();
            notifyAlone(now);
            return;
        }
        sentAlone = AlertState.EMPTY;
        Term current = termOf(round.get().lease().map(Leadership.Lease::fence).orElse(0L), now);
        if (current.stored.isEmpty()) {
            readStored(current, now);
        }
        if (current.board.isEmpty()) {
            return;
        }
        AlertState.Step step = current.board
                .orElse(AlertState.EMPTY)
                .next(
                        ActiveAlerts.of(
                                round.get(),
                                sources.drills().get(),
                                sources.events().get(),
                                current.since),
                        now);
        current.board = Optional.of(step.state());
        routes.forEach(route -> route.enqueue(step.notifications(), now));
        alertmanagers.forEach(route -> route.update(step.state().lasting(), now));
        keep(current, step);
    }

    /**
     * The controller at which an emergency account signed in always sends that alarm, because the leader may be missing, cut off, of
     * an earlier version, or have another time. A leader that knows of it sends it too, with the same id, in case this controller
     * fails.
     */
    private void notifyAlone(Instant now) {
        AlertState.Step step =
                sentAlone.next(EmergencySignIns.alerts(sources.signInsHere().get()), now);
        sentAlone = step.state();
        routes.forEach(route -> route.enqueue(step.notifications(), now));
        alertmanagers.forEach(route -> route.update(step.state().lasting(), now));
    }

    /** If the control loop hangs, this controller leads only until the lease of the last round ends. */
    private static boolean leads(RoundView view, Instant now) {
        return view.lease()
                .filter(lease -> now.isBefore(view.at().plus(lease.left())))
                .isPresent();
    }

    private Term termOf(long fence, Instant now) {
        if (term.filter(held -> held.fence == fence).isEmpty()) {
            endTerm();
            term = Optional.of(new Term(fence, now));
        }
        return term.orElseThrow();
    }

    private void endTerm() {
        if (term.isPresent()) {
            term = Optional.empty();
            routes.forEach(QueuedRoute::clear);
            alertmanagers.forEach(AlertmanagerRoute::clear);
        }
    }

    /** Continues from the stored notifications. They may become readable only after this leader has started to send. */
    private void readStored(Term current, Instant now) {
        try {
            State before = sources.store().read();
            AlertState board = current.board.orElse(AlertState.EMPTY).after(before.alerts());
            current.stored = Optional.of(before);
            current.board = Optional.of(board);
            routes.forEach(route -> route.take(before.queue(route.messenger().route()), now));
            alertmanagers.forEach(route -> route.update(board.lasting(), now));
        } catch (StoreException unavailable) {
            trouble(current, String.valueOf(unavailable.getMessage()));
            if (current.board.isEmpty() && ClockSkewGuard.over(current.since.plus(STORE_AWAITED), STORE_AWAITED, now)) {
                current.board = Optional.of(AlertState.EMPTY);
            }
        }
    }

    /**
     * Stores sent and queued notifications. Changes of sentences alone are not stored, because some change every
     * second.
     */
    private void keep(Term current, AlertState.Step step) {
        if (current.stored.isEmpty()) {
            return;
        }
        TreeMap<String, NotificationQueue> queues = new TreeMap<>();
        routes.forEach(route -> queues.put(route.messenger().route(), route.queue()));
        State state = new State(step.state(), queues);
        if (step.notifications().isEmpty()
                && !current.trouble
                && state.queues().equals(current.stored.get().queues())) {
            return;
        }
        try {
            if (sources.store().keep(current.fence, state)) {
                current.stored = Optional.of(state);
                current.trouble = false;
            } else {
                trouble(
                        current,
                        "a leader with a higher fence than " + current.fence + " has sent notifications since");
            }
        } catch (StoreException unavailable) {
            trouble(current, String.valueOf(unavailable.getMessage()));
        }
    }

    private static void trouble(Term current, String why) {
        if (!current.trouble) {
            LOG.warn("Sent notifications cannot be stored, so a new leader may send them again: {}", why);
        }
        current.trouble = true;
    }

    /** Closes all routes. The next leader sends the queued notifications. */
    @Override
    public void close() {
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception troubled) {
                LOG.warn("error while shutting down: {}", troubled.toString());
            }
        }
    }
}

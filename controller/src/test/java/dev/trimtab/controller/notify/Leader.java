package dev.trimtab.controller.notify;

import dev.trimtab.controller.http.Rounds;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.http.ClientVertx;
import dev.trimtab.http.Proxies;
import dev.trimtab.operations.port.NotificationStore;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The notifying part of a controller. The test controls its rounds and its clock. */
final class Leader implements AutoCloseable {
    /** Long enough for a busy machine and short enough for a test that waits for it. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    static final RunbookLinks RUNBOOKS = new RunbookLinks(URI.create("https://trimtab.example.com/runbooks/"));

    final List<Event> events = new CopyOnWriteArrayList<>();
    /** Emergency sign-ins at this controller. */
    final List<Event> signIns = new CopyOnWriteArrayList<>();
    /** Notifications by route and result. */
    final Map<String, Integer> counted = new ConcurrentHashMap<>();

    private final Vertx vertx = ClientVertx.open();
    private final Notifier notifier;
    private volatile RoundView round = Rounds.allHealthy();
    private volatile long fence;

    Leader(Receivers receivers, NotificationStore store, InstantSource clock, long fence) throws IOException {
        this.fence = fence;
        notifier = new Notifier(
                receivers,
                new Notifier.Network(vertx, Proxies.NONE),
                new Notifier.Sources(
                        () -> Optional.of(now(clock.instant())),
                        List::of,
                        () -> List.copyOf(signIns),
                        () -> List.copyOf(signIns),
                        store),
                events::add,
                (route, outcome, count) -> counted.merge(route + " " + outcome, count, Integer::sum),
                clock,
                TIMEOUT);
        notifier.start();
    }

    private RoundView now(Instant now) {
        return new RoundView(
                now,
                round.spec(),
                fence == 0 ? Optional.empty() : Optional.of(new Leadership.Lease(fence, Duration.ofSeconds(15))),
                round.vantages(),
                round.names(),
                round.testWrites(),
                round.orphans(),
                round.signals(),
                round.leader(),
                round.convergences());
    }

    void sees(RoundView next) {
        round = next;
    }

    /** Leads with this fence from now on, or stops leading if it is 0. */
    void leads(long next) {
        fence = next;
    }

    int waiting() {
        return notifier.waiting();
    }

    List<NotificationTest.Reply> test() {
        return notifier.test("ops");
    }

    int count(String routeAndOutcome) {
        return counted.getOrDefault(routeAndOutcome, 0);
    }

    static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60));
    }

    @Override
    public void close() {
        notifier.close();
        vertx.close().await();
    }
}

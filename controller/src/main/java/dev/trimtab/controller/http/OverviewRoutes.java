package dev.trimtab.controller.http;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.status.ActiveProblems;
import dev.trimtab.operations.status.SteeringObstacles;
import dev.trimtab.store.StoreState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The overview and the list of names. Both need the problems of all names, which take too long for an event loop. */
final class OverviewRoutes {
    private static final Duration USED_FOR = Duration.ofSeconds(1);

    /** Reached only when a survey takes seconds, or after a time without requests. */
    private static final Duration AGE_MAX = Duration.ofSeconds(20);

    private final ApiPorts ports;
    private final Access access;
    private final SharedResult<Survey> surveys;

    /** Selects names. It is separate from the threads that may wait for the store or a provider. */
    private final WorkerExecutor worker;

    /**
     * What is known about all names after one round.
     *
     * @param overview without names; not changed any more
     * @param troubled names with problems, or with other shares than configured
     */
    private record Survey(
            RoundView round, JsonObject overview, SortedMap<SteeredName, Integer> errorsBp, Set<SteeredName> troubled) {
        /** Sorts the most urgent names first. */
        String urgency(SteeredName name) {
            return (errorsBp.getOrDefault(name, 0) > 0 ? "0." : troubled.contains(name) ? "1." : "2.") + name.value();
        }
    }

    OverviewRoutes(Vertx vertx, ApiPorts ports, Access access) {
        this.ports = ports;
        this.access = access;
        this.surveys = new SharedResult<>(vertx, "overview", USED_FOR, AGE_MAX);
        this.worker = vertx.createSharedWorkerExecutor("name-list", 1);
    }

    void overview(RoutingContext request) {
        int limit = ListPage.of(request).limit().orElse(Integer.MAX_VALUE);
        survey().onSuccess(survey -> send(
                        request,
                        survey,
                        survey.overview,
                        "names",
                        survey.round.names().values().stream().limit(limit)))
                .onFailure(request::fail);
    }

    void names(RoutingContext request) {
        NameFilter filter = NameFilter.of(request);
        ListPage page = ListPage.of(request);
        boolean byUrgency = "urgency".equals(request.request().getParam("order"));
        survey().compose(survey -> worker.<Runnable>executeBlocking(
                        () -> {
                            TreeMap<SteeredName, NameView> selected = new TreeMap<>(survey.round.names());
                            selected.values().removeIf(filter.negate());
                            ListPage.Part<Map.Entry<String, NameView>> part = page.of(
                                    selected.entrySet().stream()
                                            .map(one -> Map.entry(
                                                    byUrgency
                                                            ? survey.urgency(one.getKey())
                                                            : one.getKey().value(),
                                                    one.getValue()))
                                            .toList(),
                                    Map.Entry::getKey,
                                    Comparator.naturalOrder());
                            JsonObject head = part.head()
                                    .put("matching", selected.size())
                                    .put(
                                            "sentence",
                                            ActiveProblems.summary(
                                                    survey.round.with(selected),
                                                    survey.errorsBp,
                                                    ports.clock().instant()));
                            return () -> send(
                                    request,
                                    survey,
                                    head,
                                    "items",
                                    part.items().stream().map(Map.Entry::getValue));
                        },
                        false))
                .onSuccess(Runnable::run)
                .onFailure(request::fail);
    }

    private static void send(
            RoutingContext request, Survey survey, JsonObject head, String list, Stream<NameView> names) {
        StreamedList.send(
                request,
                head,
                list,
                names.map(name -> NameJson.brief(name, survey.errorsBp).json()).iterator());
    }

    private Future<Survey> survey() {
        RoundView round = ports.round();
        Instant now = ports.clock().instant();
        StoreState store = ports.store().get();
        List<Object> basis = List.of(
                round.spec().digest(), round.lease().isPresent(), store.up(), ActiveProblems.stopped(round, now));
        return surveys.of(round, basis, () -> survey(round, store, now));
    }

    private Survey survey(RoundView round, StoreState store, Instant now) {
        StatusSummary summary = StatusSummary.of(round, ports.lastingEvents(), store, access.troubles(), now);
        JsonObject overview = StatusJson.withConnections(
                StatusJson.overview(
                                round,
                                summary,
                                store,
                                ports.evidence().samples().get(),
                                now)
                        .put("cannotSteer", cannotSteer(round, now)),
                ports.metrics().reportsRefused(),
                ports.vantageInfo());
        Set<SteeredName> troubled = new HashSet<>();
        summary.problems().forEach(problem -> troubled.addAll(problem.affected().names()));
        round.names().values().stream()
                .filter(OverviewRoutes::differs)
                .forEach(name -> troubled.add(name.spec().name()));
        return new Survey(round, overview, ActiveProblems.errorsBp(round, now), troubled);
    }

    /** Providers without weights can never publish the configured shares. */
    private static boolean differs(NameView name) {
        return name.division() == ShareDivision.WEIGHTS
                && name.publication().stream()
                        .flatMap(published -> published.plan().shares().entrySet().stream())
                        .anyMatch(region -> name.spec()
                                .configuredShares(region.getKey())
                                .filter(configured -> !configured.equals(region.getValue()))
                                .isPresent());
    }

    /** The reasons why nothing can be steered, for {@code trimtab status --check}. */
    private JsonArray cannotSteer(RoundView view, Instant now) {
        JsonArray sentences = new JsonArray();
        if (!ports.metrics().configurationAccepted()) {
            sentences.add("The newest configuration was rejected; the previous one stays in force.");
        }
        if (ActiveProblems.stopped(view, now)) {
            sentences.add("The control loop does not run; its last round was at " + view.at() + ".");
        }
        SteeringObstacles.of(view).forEach(sentences::add);
        return sentences;
    }
}

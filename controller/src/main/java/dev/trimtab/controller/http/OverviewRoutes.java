package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.status.ActiveProblems;
import dev.trimtab.operations.status.Impacts;
import dev.trimtab.operations.status.LargeInstallation;
import dev.trimtab.store.StoreState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The overview and the list of names. Both need the problems of all names, which take too long for an event loop. */
final class OverviewRoutes {
    static final int SHARED_FROM_NAMES = 200;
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
     * @param sentence about all names
     * @param byUrgency all names, each with the key that sorts the most urgent ones first
     */
    private record Survey(
            RoundView round,
            JsonObject overview,
            Map<SteeredName, Integer> errorsBp,
            String sentence,
            List<Map.Entry<String, NameView>> byUrgency) {}

    OverviewRoutes(Vertx vertx, ApiPorts ports, Access access) {
        this.ports = ports;
        this.access = access;
        this.surveys = new SharedResult<>(vertx, "overview", SHARED_FROM_NAMES, USED_FOR, AGE_MAX);
        this.worker = vertx.createSharedWorkerExecutor("name-list", 1);
    }

    void overview(RoutingContext request) {
        Optional<Integer> limit = ListPage.of(request).limit();
        survey(request, "limit")
                .onSuccess(survey -> send(
                        request,
                        survey,
                        survey.overview,
                        "names",
                        survey.round.names().values().stream().limit(limit.orElse(listed(survey.round)))))
                .onFailure(request::fail);
    }

    /** All names of a large installation would fill the heap of {@code trimtab}, so a client must ask for more. */
    private static int listed(RoundView round) {
        return LargeInstallation.is(round.names().size()) ? ApiJson.NAMES_MAX : Integer.MAX_VALUE;
    }

    void names(RoutingContext request) {
        NameFilter filter = NameFilter.of(request);
        ListPage page = ListPage.of(request);
        boolean byUrgency = "urgency".equals(request.request().getParam("order"));
        survey(request, "order")
                .compose(survey -> worker.<Runnable>executeBlocking(
                        () -> {
                            List<Map.Entry<String, NameView>> selected = (byUrgency
                                            ? survey.byUrgency.stream()
                                            : survey.round.names().values().stream()
                                                    .map(name -> Map.entry(
                                                            name.spec().name().value(), name)))
                                    .filter(one -> filter.test(one.getValue()))
                                    .toList();
                            ListPage.Part<Map.Entry<String, NameView>> part =
                                    page.of(selected, Map.Entry::getKey, Comparator.naturalOrder());
                            JsonObject head =
                                    ApiJson.of(new ListHead(part.next(), selected.size(), sentence(survey, selected)));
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

    /** The fields before the streamed names. */
    record ListHead(
            @JsonProperty("next") @JsonInclude(NON_ABSENT) Optional<String> next,
            @JsonProperty("matching") int matching,
            @JsonProperty("sentence") String sentence) {}

    private String sentence(Survey survey, List<Map.Entry<String, NameView>> selected) {
        if (selected.size() == survey.byUrgency.size()) {
            return survey.sentence;
        }
        TreeMap<SteeredName, NameView> names = new TreeMap<>();
        selected.forEach(one -> names.put(one.getValue().spec().name(), one.getValue()));
        return ActiveProblems.summary(
                survey.round.with(names), survey.errorsBp, ports.clock().instant());
    }

    private static void send(
            RoutingContext request, Survey survey, JsonObject head, String list, Stream<NameView> names) {
        if (request.response().ended()) {
            // The survey took too long, and the client has got a timeout.
            return;
        }
        StreamedList.send(
                request,
                head,
                list,
                names.map(name -> ApiJson.of(NameAnswers.Brief.of(name, survey.errorsBp)))
                        .iterator());
    }

    /** @param parameter a request without it gets the newest round, except in a large installation */
    private Future<Survey> survey(RoutingContext request, String parameter) {
        RoundView round = ports.round();
        Instant now = ports.clock().instant();
        StoreState store = ports.store().get();
        if (request.request().getParam(parameter) == null
                && !LargeInstallation.is(round.names().size())) {
            return surveys.fresh(() -> survey(round, store, now));
        }
        List<Object> basis = List.of(
                round.spec().digest(),
                round.lease().isPresent(),
                store.up(),
                // The age of a shared result is measured in rounds. Without new ones, this part of its key ends it.
                ActiveProblems.stopped(round, now)
                        ? Duration.between(round.at(), now).dividedBy(AGE_MAX)
                        : -1,
                SharedResult.interventions(round),
                ports.signIn().emergency().uses().size());
        return surveys.of(round, basis, () -> survey(round, store, now));
    }

    private Survey survey(RoundView round, StoreState store, Instant now) {
        Impacts impacts = new Impacts(round);
        StatusSummary summary = StatusSummary.of(round, impacts, ports.lastingEvents(), store, access.troubles(), now);
        var vantages = OverviewAnswer.Vantage.allOf(round, ports.metrics().reportsRefused(), ports.vantageInfo());
        JsonObject overview = ApiJson.of(OverviewAnswer.of(
                round,
                impacts,
                summary,
                store,
                ports.evidence().samples().get(),
                vantages,
                ports.metrics().configurationAccepted(),
                now));
        Set<SteeredName> troubled = new HashSet<>();
        summary.problems().forEach(problem -> troubled.addAll(problem.affected().names()));
        Map<SteeredName, Integer> errorsBp = ActiveProblems.errorsBp(round, impacts, now);
        List<Map.Entry<String, NameView>> byUrgency = new ArrayList<>();
        round.names().forEach((name, view) -> {
            int rank = errorsBp.getOrDefault(name, 0) > 0 ? 0 : troubled.contains(name) || differs(view) ? 1 : 2;
            byUrgency.add(Map.entry(rank + "." + name.value(), view));
        });
        byUrgency.sort(Map.Entry.comparingByKey());
        return new Survey(round, overview, errorsBp, ActiveProblems.summary(round, errorsBp, now), byUrgency);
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

    /**
     * Selects names that have a target at a CDN and in a state, such as all names with an unhealthy target.
     *
     * @param cdn empty for every CDN
     * @param state empty for every state
     * @param search a part of the name or of one of its hosts, in lower case
     */
    private record NameFilter(Optional<String> cdn, Optional<Verdict.State> state, String search)
            implements Predicate<NameView> {
        static NameFilter of(RoutingContext request) {
            Optional<Verdict.State> state = ApiExchange.query(request, "state")
                    .map(word -> Verdict.State.valueOf(word.toUpperCase(Locale.ROOT)));
            return new NameFilter(
                    ApiExchange.query(request, "cdn"),
                    state,
                    request.request().getParam("search", "").strip().toLowerCase(Locale.ROOT));
        }

        @Override
        public boolean test(NameView view) {
            return (view.spec().name().value().contains(search)
                            || view.spec().hosts().stream()
                                    .anyMatch(host -> host.toString().contains(search)))
                    && hasTarget(view);
        }

        private boolean hasTarget(NameView view) {
            return (cdn.isEmpty() && state.isEmpty())
                    || view.spec().targets().stream()
                            .map(target -> target.cdn())
                            .filter(id -> cdn.filter(wanted -> !wanted.equals(id.value()))
                                    .isEmpty())
                            .anyMatch(id -> state.isEmpty() || inState(view, id, state.get()));
        }

        private static boolean inState(NameView view, CdnId cdn, Verdict.State state) {
            return view.regions().stream()
                    .anyMatch(region ->
                            view.verdict(region, cdn).map(Verdict::state).orElse(Verdict.State.UNKNOWN) == state);
        }
    }
}

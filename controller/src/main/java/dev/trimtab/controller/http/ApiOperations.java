package dev.trimtab.controller.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.config.ProblemText;
import dev.trimtab.controller.cluster.EvidenceStore;
import dev.trimtab.controller.http.ConfigRoutes.Proposal;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.store.Decisions;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The function of each operation of the contract, by its {@code operationId}. The contract alone has the paths, methods,
 * parameters, permissions and limits.
 */
final class ApiOperations {
    private final ApiPorts ports;
    private final InterventionRoutes interventions;
    private final EventRoutes events;
    private final DrillRoutes drills;
    private final ConfigRoutes configs;
    private final WeightRoutes weights;
    private final EnrolRoutes enrolments;
    private final GivenAnswers given;
    private final Map<String, Consumer<Route>> functions = new TreeMap<>();

    /** A map of its own: if the contract lacks a permission by mistake, the start fails, and the operation is not open to all. */
    private final Map<String, Consumer<Route>> withoutToken = new TreeMap<>();

    ApiOperations(Vertx vertx, ApiPorts ports, Access access, EnrolRoutes enrolments, ApiContract contract) {
        this.ports = ports;
        this.interventions = new InterventionRoutes(ports);
        this.events = new EventRoutes(ports.journal(), access);
        this.drills = new DrillRoutes(ports);
        this.configs = new ConfigRoutes(ports);
        this.weights = new WeightRoutes(ports, configs);
        this.enrolments = enrolments;
        this.given = new GivenAnswers(ports.clock());
        reads(vertx, access);
        writes();
        SignInRoutes signIn = new SignInRoutes(ports.signIn(), access);
        answer("session", signIn::session);
        blocking("signOut", signIn::signOut);
        answer("createSignInLink", signIn::link);
        openOperations(vertx, access, contract, signIn);
    }

    DrillScheduler drillScheduler() {
        return new DrillScheduler(ports, drills);
    }

    /** The function of an operation, which must not block. */
    private void answer(String operation, Handler<RoutingContext> function) {
        functions.put(operation, route -> route.handler(ApiExchange.guarded(function)));
    }

    /** The function of an operation that may wait for a disk or another server. */
    private void blocking(String operation, Handler<RoutingContext> function) {
        functions.put(operation, route -> ApiExchange.blocking(route, function));
    }

    /** The function of an operation that needs no token. It must not block. */
    private void open(String operation, Handler<RoutingContext> function) {
        withoutToken.put(operation, route -> route.handler(ApiExchange.guarded(function)));
    }

    /** Connects operations of the contract to their functions. */
    void serve(Router router, Stream<ApiContract.Operation> operations) {
        operations.forEach(operation -> Optional.ofNullable(
                        (operation.permission().isPresent() ? functions : withoutToken).get(operation.id()))
                .orElseThrow(() -> new IllegalStateException("no function for operation " + operation.id()))
                .accept(router.route(operation.method(), operation.route())));
    }

    private void openOperations(Vertx vertx, Access access, ApiContract contract, SignInRoutes signIn) {
        open("livez", request -> ApiExchange.json(request, 200, new JsonObject().put("live", true)));
        open("readyz", request -> readyz(request, access));
        open(
                "metrics",
                new MetricsRoute(
                        vertx, () -> ports.metrics().scrape(ports.view().get())));
        open("contract", request -> ApiExchange.json(request, 200, contract.json()));
        StatusRoutes status = new StatusRoutes(vertx, ports);
        open("publicStatus", status::json);
        open("statusPage", status::page);
        open("signInWays", request -> {
            // Refuses unknown parameters, like the other operations of signing in.
            ApiExchange.begin(request, contract.operation("signInWays"));
            signIn.ways(request);
        });
        open("beginSignIn", onOwnThread(signIn::redirect));
        open("signIn", onOwnThread(signIn::create));
        withoutToken.put("runbook", route -> ApiExchange.blocking(route, Runbooks::answer));
        withoutToken.put("enrol", route -> ApiExchange.blocking(route, this::enrol));
    }

    /** Callers without a token must not occupy the worker threads that drains need. */
    private static Handler<RoutingContext> onOwnThread(Handler<RoutingContext> function) {
        return request ->
                Thread.startVirtualThread(() -> ApiExchange.guarded(function).handle(request));
    }

    private void readyz(RoutingContext request, Access access) {
        Readiness readiness = Readiness.of(ports.view().get(), access.troubles());
        // If no controller has finished a round, a load balancer must still send them DNS queries.
        boolean serves = readiness.ready()
                || ("for=dns".equals(request.request().query())
                        && ports.peers().neededForDns().getAsBoolean());
        ApiExchange.json(request, serves ? 200 : 503, ApiJson.of(readiness));
    }

    /** The body has a token of its own. */
    private void enrol(RoutingContext request) {
        ApiExchange.json(
                request,
                200,
                given.once(IdempotencyKey.of(request, ""), () -> enrolments.enrol(ApiExchange.body(request))));
    }

    private void reads(Vertx vertx, Access access) {
        answer("stream", events::stream);
        answer("reportStream", request -> ReportStream.answer(request, ports));
        OverviewRoutes overview = new OverviewRoutes(vertx, ports, access);
        answer("overview", overview::overview);
        answer("names", overview::names);
        answer(
                "name",
                name((round, view) -> ApiJson.of(NameAnswers.Full.of(
                        round,
                        view,
                        ports.replaced()
                                .of(view.spec().name())
                                .filter(known -> ports.replaced()
                                        .damage(view.spec().name())
                                        .isEmpty())
                                .map(Map::values),
                        ports.clock().instant()))));
        blocking("zone", request -> {
            String zone = parameter(request, "zone");
            String file = ports.zoneFile()
                    .apply(zone)
                    .orElseThrow(() -> new ApiProblem(
                            ApiProblem.Code.NOT_FOUND, "the embedded DNS server has no zone of this name"));
            ApiExchange.json(request, 200, ApiJson.of(new Zone(zone, file)));
        });
        answer(
                "health",
                view(request -> view -> ApiJson.of(HealthAnswer.of(
                        view,
                        find(view, request),
                        ports.evidence().samples().get(),
                        ports.clock().instant()))));
        answer("weights", request -> {
            NameView name = find(ports.round(), request);
            JsonObject shown = ApiJson.of(NameAnswers.Weights.of(name));
            ApiExchange.tagged(request, WeightRoutes.tag(name, shown), shown);
        });
        answer("explain", view(request -> view -> {
            NameView name = find(view, request);
            return NameExplanation.of(
                    view,
                    name,
                    ports.evidence().byName().apply(name.spec().name()),
                    ports.replaced().of(name.spec().name()).map(Map::values).orElse(List.of()),
                    ports.clock().instant());
        }));
        answer("evidence", request -> {
            List<EvidenceStore.Shown> shown = ports.evidence().byName().apply(steered(request));
            ApiExchange.json(request, 200, EvidenceAnswers.list(shown, ListPage.of(request), cdn(request)));
        });
        blocking(
                "decisions",
                request -> ApiExchange.json(
                        request,
                        200,
                        decisions(StoreResponses.read(() -> ports.decisions().apply(steered(request))))));
        HistoryRoutes history = new HistoryRoutes(vertx, ports);
        answer("history", request -> history.answer(request, find(ports.round(), request)));
        answer("timeline", new TimelineRoutes(vertx, ports)::answer);
        answer("whatIf", new WhatIfRoutes(vertx, ports)::answer);
        answer("events", events::list);
        answer("eventTypes", request -> ApiExchange.json(request, 200, EventRoutes.types()));
        blocking("config", request -> tagged(request, configs.inForce()));
        blocking("configRevision", request -> tagged(request, configs.revision(parameter(request, "id"))));
        blocking("configRevisions", request -> ApiExchange.json(request, 200, configs.history(ListPage.of(request))));
        blocking(
                "drillCoverage",
                request -> ApiExchange.json(
                        request, 200, drills.coverage(ListPage.of(request), RequestBody.steered(request))));
        answer(
                "drillRuns",
                request -> ApiExchange.json(
                        request, 200, drills.list(ListPage.of(request), RequestBody.steered(request), cdn(request))));
        answer("drillRun", request -> tagged(request, DrillReports.json(drills.run(parameter(request, "id")), ports)));
        blocking(
                "drillReportJson",
                request -> ApiExchange.json(
                        request, 200, DrillReports.withAudit(drills.run(parameter(request, "id")), ports)));
        blocking(
                "drillReport",
                request -> ApiExchange.page(request, DrillReports.page(drills.run(parameter(request, "id")), ports)));
        for (InterventionRoutes.Kind kind : InterventionRoutes.Kind.values()) {
            answer(
                    kind.word() + "s",
                    request -> ApiExchange.json(
                            request,
                            200,
                            interventions.list(
                                    kind,
                                    ListPage.of(request),
                                    new InterventionRoutes.Filter(
                                            ApiExchange.query(request, "state"),
                                            RequestBody.steered(request),
                                            cdn(request)))));
            answer(kind.word(), request -> {
                InterventionAnswer shown = interventions.one(kind, parameter(request, "id"));
                ApiExchange.tagged(request, shown.tag(), ApiJson.of(shown));
            });
        }
    }

    private void writes() {
        for (InterventionRoutes.Kind kind : InterventionRoutes.Kind.values()) {
            blocking(
                    "start" + kind.title(),
                    request -> create(
                            request,
                            (body, actor) -> interventions.preview(kind, body, actor),
                            (body, actor) ->
                                    interventions.start(kind, body, actor, IdempotencyKey.of(request, actor))));
            blocking(
                    "end" + kind.title(),
                    request -> change(
                            request,
                            200,
                            () -> interventions.previewEnd(kind, parameter(request, "id"), EntityTag.expected(request)),
                            () -> interventions.end(
                                    kind,
                                    parameter(request, "id"),
                                    Access.actor(request),
                                    EntityTag.expected(request))));
            blocking(
                    "extend" + kind.title(),
                    request -> change(
                            request,
                            200,
                            () -> interventions.previewExtension(
                                    kind,
                                    parameter(request, "id"),
                                    ApiExchange.body(request),
                                    EntityTag.expected(request)),
                            () -> interventions.extend(
                                    kind,
                                    parameter(request, "id"),
                                    ApiExchange.body(request),
                                    Access.actor(request),
                                    EntityTag.expected(request))));
        }
        blocking(
                "startDrill",
                request -> create(
                        request,
                        drills::preview,
                        (body, actor) -> drills.start(body, actor, IdempotencyKey.of(request, actor))));
        drillCommand("abortDrill", request -> drills.abort());
        drillCommand("pauseDrill", request -> drills.pause(ApiExchange.body(request)));
        drillCommand("resumeDrill", request -> drills.resume());
        drillCommand("approveDrill", request -> drills.approve(ApiExchange.body(request)));
        drillCommand("checkInDrill", request -> {
            Access.requireWithoutSingleSignOn(request);
            return drills.checkIn();
        });
        drillCommand("addDrillFinding", request -> DrillReports.add(ApiExchange.body(request)));
        drillCommand("closeDrillFinding", request -> DrillReports.close(ApiExchange.body(request)));
        blocking(
                "applyConfig",
                request -> create(
                        request,
                        (body, actor) -> ApiJson.of(configs.preview(Proposal.of(body.whole()), actor)),
                        (body, actor) -> {
                            Optional<IdempotencyKey> key = IdempotencyKey.of(request, actor);
                            return given.once(
                                    key, () -> ApiJson.of(configs.apply(Proposal.of(body.whole()), actor, key)));
                        }));
        blocking(
                "acceptConfig",
                request -> change(
                        request,
                        200,
                        () -> configs.previewAccept(ApiExchange.body(request)),
                        () -> configs.accept(ApiExchange.body(request), Access.actor(request))));
        blocking(
                "inviteVantage",
                request -> change(
                        request,
                        201,
                        () -> enrolments.previewInvitation(ApiExchange.body(request)),
                        () -> enrolments.invite(ApiExchange.body(request), Access.actor(request))));
        blocking(
                "changeWeights",
                request -> change(
                        request,
                        200,
                        () -> weights.preview(
                                find(ports.round(), request),
                                ApiExchange.body(request),
                                Access.actor(request),
                                EntityTag.expected(request)),
                        () -> weights.change(
                                find(ports.round(), request),
                                ApiExchange.body(request),
                                Access.actor(request),
                                EntityTag.expected(request))));
        NotificationRoutes notifications = new NotificationRoutes(ports);
        blocking(
                "testNotifications",
                request ->
                        change(request, 200, notifications::preview, () -> notifications.test(Access.actor(request))));
        commands(new NameCommands(ports));
    }

    private void commands(NameCommands commands) {
        blocking(
                "approve",
                request -> change(
                        request,
                        200,
                        () -> commands.previewApproval(steered(request), ApiExchange.body(request)),
                        () -> commands.approve(steered(request), ApiExchange.body(request), Access.actor(request))));
        blocking(
                "look",
                request -> change(
                        request,
                        202,
                        () -> commands.previewProbe(find(ports.round(), request), ApiExchange.body(request)),
                        () -> commands.requestProbe(
                                find(ports.round(), request), ApiExchange.body(request), Access.actor(request))));
        blocking(
                "adopt",
                request -> change(
                        request,
                        200,
                        () -> commands.previewAdoption(
                                steered(request), ApiExchange.body(request), Access.actor(request)),
                        () -> commands.adopt(steered(request), ApiExchange.body(request), Access.actor(request))));
        blocking(
                "retire",
                request -> change(
                        request,
                        200,
                        () -> commands.previewRetirement(parameter(request, "name"), ApiExchange.body(request)),
                        () -> commands.retire(
                                parameter(request, "name"), ApiExchange.body(request), Access.actor(request))));
    }

    /** Makes a change, or only shows its result for a dry run. */
    private void change(RoutingContext request, int done, Supplier<JsonObject> preview, Supplier<JsonObject> change) {
        if (ApiExchange.dryRun(request)) {
            ApiExchange.json(request, 200, preview.get().put("dryRun", true));
        } else {
            ApiExchange.json(request, done, given.once(IdempotencyKey.of(request, Access.actor(request)), change));
        }
    }

    private void drillCommand(String operation, Function<RoutingContext, DrillRoutes.Command> command) {
        blocking(operation, request -> {
            DrillRoutes.Command asked = command.apply(request);
            String id = parameter(request, "id");
            String actor = Access.actor(request);
            change(request, 200, () -> drills.preview(id, actor, asked), () -> drills.apply(id, actor, asked));
        });
    }

    /** Creates a resource and answers with its location, or only shows the result for a dry run. */
    private static void create(
            RoutingContext request,
            BiFunction<RequestSchema.Checked, String, JsonObject> preview,
            BiFunction<RequestSchema.Checked, String, JsonObject> start) {
        RequestSchema.Checked body = ApiExchange.checked(request);
        String actor = Access.actor(request);
        if (ApiExchange.dryRun(request)) {
            ApiExchange.json(request, 200, preview.apply(body, actor).put("dryRun", true));
            return;
        }
        JsonObject started = start.apply(body, actor);
        String path = ApiExchange.operation(request).orElseThrow().path();
        request.response().putHeader("Location", path + "/" + started.getString("id"));
        ApiExchange.json(request, 201, started);
    }

    private static JsonObject decisions(List<Decisions.Entry> entries) {
        return ApiJson.of(
                ListPage.Part.whole(entries).map(entry -> new SentDecision(entry, new JsonObject(entry.facts()))));
    }

    record SentDecision(
            @JsonUnwrapped Decisions.Entry entry,
            @JsonProperty("facts") JsonObject facts) {}

    record Zone(
            @JsonProperty("zone") String zone,
            @JsonProperty("file") String file) {}

    private Handler<RoutingContext> view(Function<RoutingContext, Function<RoundView, JsonObject>> render) {
        return request -> ApiExchange.json(request, 200, render.apply(request).apply(ports.round()));
    }

    private Handler<RoutingContext> name(BiFunction<RoundView, NameView, JsonObject> render) {
        return view(request -> round -> render.apply(round, find(round, request)));
    }

    private SteeredName steered(RoutingContext request) {
        return find(ports.round(), request).spec().name();
    }

    private static NameView find(RoundView view, RoutingContext request) {
        String text = parameter(request, "name");
        String absolute = text.toLowerCase(Locale.ROOT) + (text.endsWith(".") ? "" : ".");
        return view.names().values().stream()
                .filter(name -> name.spec().name().value().equals(absolute))
                .findFirst()
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.NOT_FOUND,
                        "this name is not configured"
                                + ProblemText.didYouMean(
                                        text.toLowerCase(Locale.ROOT),
                                        view.names().keySet().stream()
                                                .map(SteeredName::withoutDot)
                                                .toList())));
    }

    private static void tagged(RoutingContext request, JsonObject json) {
        ApiExchange.tagged(request, EntityTag.of(json), json);
    }

    private static Optional<String> cdn(RoutingContext request) {
        return ApiExchange.query(request, "cdn");
    }

    private static String parameter(RoutingContext request, String name) {
        return Optional.ofNullable(request.pathParam(name)).orElse("");
    }
}

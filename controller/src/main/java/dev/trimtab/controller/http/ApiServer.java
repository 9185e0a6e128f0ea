package dev.trimtab.controller.http;

import dev.trimtab.console.Console;
import dev.trimtab.controller.cluster.PeerControllers;
import dev.trimtab.controller.tls.CertificateExpiryEvents;
import dev.trimtab.core.name.VantageId;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.TimeoutHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The admin API over HTTP. GET requests never change anything. Every change is an intervention or confirms a specific
 * plan, record or name.
 */
public final class ApiServer implements AutoCloseable {
    /** For an operation without {@code x-body-bytes-max}. */
    static final int BODY_BYTES_MAX = 64 * 1024;

    /** For receiving and answering a request. An operation may have less, in {@code x-seconds-max}. */
    static final long REQUEST_MILLIS_MAX = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);

    private final Vertx vertx;
    private final ApiListener listener;
    private final Access access;
    private final ApiPorts ports;
    private final EnrolRoutes enrolments;
    private final ApiOperations operations;
    private final ConsoleConnection console;
    private final LeaderProxy leader;
    private final ApiContract contract = ApiContract.BUNDLED;

    public ApiServer(Vertx vertx, ApiSettings settings, ApiPorts ports) {
        this.vertx = vertx;
        this.listener = new ApiListener(
                vertx,
                settings,
                new CertificateExpiryEvents("api", ports.journal(), ports.metrics()::certificate, ports.clock()));
        this.console = new ConsoleConnection(vertx, listener);
        this.ports = ports;
        this.access = new Access(settings, ports, contract);
        this.enrolments = new EnrolRoutes(ports);
        this.operations = new ApiOperations(vertx, ports, access, enrolments, contract);
        this.leader = new LeaderProxy(vertx, ports, access);
    }

    /** The result of a start. */
    public sealed interface Start {
        record Listening(int port) implements Start {}

        /** @param sentence for the operator */
        record Refused(String sentence) implements Start {}
    }

    /** Starts to listen. Blocks until that succeeds or fails. */
    public Start start() {
        String trouble = access.trouble();
        return trouble.isEmpty() ? listener.start(router()) : new Start.Refused(trouble);
    }

    /** How other controllers reach this API; empty while it does not listen. */
    public Optional<PeerControllers.Api> api() {
        return listener.api();
    }

    @Override
    public void close() {
        console.close();
        listener.close();
        leader.close();
    }

    /** A task that starts the drills that are due, as a request would. It blocks, and needs a thread of its own. */
    public Runnable drillScheduler() {
        return operations.drillScheduler();
    }

    /** Answers {@code POST /enrol} alone, for the gateway. */
    public Handler<HttpServerRequest> enrolments() {
        Router router = routerWithProblems();
        serveWithoutToken(router, contract.operation("enrol"));
        return router;
    }

    /** Renews the certificate of a connected vantage if necessary, as {@link EnrolRoutes#renew}. */
    public Optional<String> renewed(VantageId vantage, X509Certificate present) throws IOException {
        return enrolments.renew(vantage, present);
    }

    private Router routerWithProblems() {
        Router router = Router.router(vertx);
        for (ApiProblem.Code code : new ApiProblem.Code[] {
            ApiProblem.Code.BODY_TOO_LARGE,
            ApiProblem.Code.REQUEST_TIMEOUT,
            ApiProblem.Code.INTERNAL,
            ApiProblem.Code.VALIDATION_FAILED
        }) {
            router.errorHandler(code.status(), request -> fail(request, code));
        }
        router.errorHandler(ApiProblem.Code.NOT_FOUND.status(), this::notFound);
        router.errorHandler(ApiProblem.Code.METHOD_NOT_ALLOWED.status(), this::notFound);
        return router;
    }

    /** A request passes these handlers in order, and ends at the first that answers. So each check guards what follows it. */
    private Router router() {
        Router router = routerWithProblems();
        console.console(ports.clock()).into(router);
        contract.operations().stream()
                .filter(operation -> operation.permission().isEmpty())
                .forEach(operation -> serveWithoutToken(router, operation));
        router.route("/v1/*").handler(access::check);
        router.route("/v1/*").handler(ApiExchange.guarded(this::begin));
        operations.serve(router, contract(ApiContract.Operation::streams));
        router.route("/v1/*").handler(ApiServer::limitTime);
        leader.serve(router, contract(operation -> operation.reads() && !operation.streams()));
        operations.serve(router, contract(operation -> operation.reads() && !operation.streams()));
        // A configuration that is too large gets 413 whatever its type, as clients know it. No body is read twice.
        contract(operation -> operation.bodyBytesMax() > BODY_BYTES_MAX)
                .forEach(operation ->
                        router.route(operation.method(), operation.route()).handler(ApiServer::readBody));
        // Registered for all methods: otherwise Vert.x would answer unknown paths with 405 instead of 404.
        router.route("/v1/*").handler(ApiExchange::requireJson);
        router.route("/v1/*").handler(ApiServer::readBody);
        ApiExchange.blocking(router.route("/v1/*"), access::checkLimits);
        leader.serve(
                router,
                contract(operation -> operation
                        .permission()
                        .filter(needed -> needed != Caller.Permission.VIEW)
                        .isPresent()));
        operations.serve(router, contract(operation -> !operation.reads()));
        return router;
    }

    private Stream<ApiContract.Operation> contract(Predicate<ApiContract.Operation> which) {
        return contract.operations().stream()
                .filter(operation -> operation.permission().isPresent())
                .filter(which);
    }

    /**
     * Must come before the check of tokens. The query of an operation without a body is not checked here, because monitors
     * and caches add their own parameters.
     */
    private void serveWithoutToken(Router router, ApiContract.Operation operation) {
        if (operation.body().isPresent()) {
            router.route(operation.method(), operation.route())
                    .handler(ApiExchange.guarded(this::begin))
                    .handler(ApiServer::limitTime)
                    .handler(ApiExchange::requireJson)
                    .handler(ApiServer::readBody);
        }
        operations.serve(router, Stream.of(operation));
    }

    private static void limitTime(RoutingContext request) {
        TimeoutHandler.create(millisMax(request), 408).handle(request);
    }

    private static void readBody(RoutingContext request) {
        BodyHandler.create(false).setBodyLimit(bodyBytesMax(request)).handle(request);
    }

    private static long millisMax(RoutingContext request) {
        return ApiExchange.operation(request)
                .map(ApiContract.Operation::millisMax)
                .orElse(REQUEST_MILLIS_MAX);
    }

    private static int bodyBytesMax(RoutingContext request) {
        return ApiExchange.operation(request)
                .map(ApiContract.Operation::bodyBytesMax)
                .orElse(BODY_BYTES_MAX);
    }

    private void begin(RoutingContext request) {
        // The path as the router sees it, so that no spelling reaches a function unchecked.
        contract.find(request.request().method(), request.normalizedPath())
                .ifPresent(operation -> ApiExchange.begin(request, operation));
        request.next();
    }

    /** Answers with 405 if the contract has the path with other methods, and with 404 otherwise. */
    private void notFound(RoutingContext request) {
        List<String> methods = contract.methods(ApiExchange.path(request));
        if (methods.isEmpty()) {
            fail(request, ApiProblem.Code.NOT_FOUND);
        } else {
            request.response().putHeader("Allow", String.join(", ", methods));
            fail(request, ApiProblem.Code.METHOD_NOT_ALLOWED);
        }
    }

    private static void fail(RoutingContext request, ApiProblem.Code code) {
        if (code == ApiProblem.Code.INTERNAL) {
            LOG.error("{} {} failed", request.request().method(), request.normalizedPath(), request.failure());
        }
        String detail = switch (code) {
            case NOT_FOUND -> "this path does not exist; GET /v1/openapi.json lists all paths";
            case METHOD_NOT_ALLOWED -> request.request().method() + " is not supported at this path";
            case BODY_TOO_LARGE -> "the body may have at most " + bodyBytesMax(request) + " bytes";
            case REQUEST_TIMEOUT -> "a request may take at most " + millisMax(request) / 1000 + " s";
            case INTERNAL -> "the controller's log has the details";
            default -> "the request is malformed";
        };
        if (request.response().headWritten()) {
            // The response has started already, such as a list for a client that reads too slowly.
            request.request().connection().close();
            return;
        }
        new ApiProblem(code, detail).answer(request.response(), ApiExchange.path(request));
    }

    /** Connects the console to this controller's API, of which it is a client like any other. */
    private static final class ConsoleConnection implements AutoCloseable {
        /** Each page makes up to six requests at once, and each stream keeps a connection. */
        private static final int CONNECTIONS_MAX = Console.REQUESTS_MAX * 6 + EventRoutes.STREAMS_MAX;

        private final ApiListener listener;
        private final PinnedClient client;

        ConsoleConnection(Vertx vertx, ApiListener listener) {
            this.listener = listener;
            this.client = PinnedClient.of(
                    vertx,
                    listener::api,
                    new HttpClientOptions().setKeepAliveTimeout(ApiListener.IDLE_SECONDS_MAX / 2),
                    CONNECTIONS_MAX);
        }

        Console console(InstantSource clock) {
            return new Console(client.http(), this::address, clock);
        }

        private RequestOptions address() {
            PeerControllers.Api api = listener.api().orElseThrow();
            InetAddress bound = api.address().getAddress();
            return new RequestOptions()
                    .setHost((bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound).getHostAddress())
                    .setPort(api.address().getPort())
                    .setSsl(api.pin().isPresent());
        }

        @Override
        public void close() {
            client.close();
        }
    }
}

package dev.trimtab.controller.http;

import dev.trimtab.config.ProblemText;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads request bodies and writes responses. */
final class ApiExchange {
    private static final String OPERATION = "trimtab.operation";

    private ApiExchange() {}

    /**
     * Checks the query of a request against its operation, and keeps the operation for the body. Unknown parameters are
     * refused: a misspelt one such as {@code ?dry-run=true} would otherwise be ignored, and the change would be made.
     */
    static void begin(RoutingContext request, ApiContract.Operation operation) {
        MultiMap given;
        try {
            given = request.request().params();
        } catch (IllegalArgumentException malformed) {
            throw new ApiProblem(ApiProblem.Code.VALIDATION_FAILED, "the query is not correctly URL-encoded");
        }
        given.forEach((name, text) -> Optional.ofNullable(operation.query().get(name))
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.VALIDATION_FAILED,
                        "unknown parameter " + ProblemText.quoted(name) + "; "
                                + (operation.query().isEmpty()
                                        ? "there are no parameters here"
                                        : ProblemText.oneOf(operation.query().keySet()))))
                .requireParameter(name, text));
        request.put(OPERATION, operation);
    }

    /** Empty before {@link #begin}, and for a request that is not in the contract. */
    static Optional<ApiContract.Operation> operation(RoutingContext request) {
        return Optional.ofNullable(request.get(OPERATION));
    }

    /** The body, which conforms to the contract. It has no field that is null. */
    static JsonObject body(RoutingContext request) {
        return checked(request).whole();
    }

    /** The body with its faults, for a function that reports them together with its own. */
    static RequestSchema.Checked checked(RoutingContext request) {
        return operation(request)
                .flatMap(ApiContract.Operation::body)
                .orElseThrow(() -> new IllegalStateException("the contract has no body for this request"))
                .body(sent(request));
    }

    /** The body as the client sent it. */
    static JsonObject sent(RoutingContext request) {
        try {
            JsonObject body = request.body().asJsonObject();
            if (body == null) {
                throw new ApiProblem(ApiProblem.Code.VALIDATION_FAILED, "the body must be a JSON object");
            }
            return body;
        } catch (DecodeException | ClassCastException malformed) {
            throw new ApiProblem(ApiProblem.Code.VALIDATION_FAILED, "the body is not a JSON object");
        }
    }

    /** Requires JSON in requests that have a body. This rejects forms that a browser sends from another site. */
    static void requireJson(RoutingContext request) {
        String type =
                Optional.ofNullable(request.request().getHeader("Content-Type")).orElse("");
        if (!List.of(HttpMethod.POST, HttpMethod.PATCH)
                        .contains(request.request().method())
                || type.toLowerCase(Locale.ROOT).matches("application/json\\s*(;.*)?")) {
            request.next();
        } else {
            new ApiProblem(ApiProblem.Code.UNSUPPORTED_MEDIA_TYPE, "send Content-Type: application/json")
                    .answer(request.response(), path(request));
        }
    }

    /** The path as the client spelled it. */
    static String path(RoutingContext request) {
        return Optional.ofNullable(request.request().path()).orElse("/");
    }

    /** A parameter of the query; empty when the request does not have it. */
    static Optional<String> query(RoutingContext request, String name) {
        return Optional.ofNullable(request.request().getParam(name));
    }

    /** Whether the request is a dry run. */
    static boolean dryRun(RoutingContext request) {
        return "true".equals(request.request().getParam("dryRun"));
    }

    static void json(RoutingContext request, int status, JsonObject json) {
        request.response()
                .setStatusCode(status)
                .putHeader("Content-Type", "application/json")
                .putHeader("Cache-Control", "no-store")
                .end(json.toBuffer());
    }

    /** Answers with an entity tag, or with 304 when the client has this content already. */
    static void tagged(RoutingContext request, EntityTag tag, JsonObject json) {
        HttpServerResponse response = request.response()
                .putHeader("ETag", tag.toString())
                // A client may keep it, and asks each time whether it has changed.
                .putHeader("Cache-Control", "private, no-cache");
        if (tag.known(request)) {
            response.setStatusCode(304).end();
        } else {
            response.putHeader("Content-Type", "application/json").end(json.toBuffer());
        }
    }

    static void page(RoutingContext request, String html) {
        request.response()
                .putHeader("Content-Type", "text/html; charset=utf-8")
                .putHeader("Cache-Control", "no-store")
                .end(html);
    }

    /**
     * Answers refusals with their problem details. Any other exception is a bug: it is logged, and the client sees no
     * details.
     */
    static Handler<RoutingContext> guarded(Handler<RoutingContext> handler) {
        return request -> {
            try {
                handler.handle(request);
            } catch (ApiProblem refused) {
                refused.answer(request.response(), path(request));
            } catch (RuntimeException bug) {
                request.fail(500, bug);
            }
        };
    }

    /**
     * Runs a handler on a worker thread, because it may wait for a disk or another server, which must not block an
     * event loop.
     */
    static void blocking(Route route, Handler<RoutingContext> handler) {
        route.blockingHandler(guarded(handler), false);
    }
}

package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.safety.RuleResult;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;

/** An error response of the API, as RFC 9457 problem details. Handlers throw it; clients never see a stack trace. */
final class ApiProblem extends RuntimeException {
    /** The codes are stable, because clients depend on them. */
    enum Code {
        VALIDATION_FAILED(400, "The request is not valid"),
        UNAUTHENTICATED(401, "A bearer token is needed"),
        SIGN_IN_REFUSED(401, "The sign-in was refused"),
        FORBIDDEN(403, "The token does not allow this"),
        NOT_FOUND(404, "Not found"),
        METHOD_NOT_ALLOWED(405, "This method is not allowed here"),
        REQUEST_TIMEOUT(408, "The request took too long to arrive"),
        CONFLICT(409, "The state does not allow it"),
        PLAN_CHANGED(409, "The plan has changed since it was reviewed"),
        PRECONDITION_FAILED(412, "It has changed since you read it"),
        BODY_TOO_LARGE(413, "The body is too large"),
        UNSUPPORTED_MEDIA_TYPE(415, "The body must be JSON"),
        SAFETY_RULE_BLOCKED(422, "A safety rule refuses this change"),
        IDEMPOTENCY_KEY_REUSED(422, "The Idempotency-Key was used for another request"),
        INTERNAL(500, "A bug: please report it"),
        NO_ROUND_YET(503, "The controller has not finished a round yet"),
        STORE_UNAVAILABLE(503, "The store is unavailable"),
        IDENTITY_PROVIDER_UNAVAILABLE(503, "The identity provider is unavailable"),
        TOO_MANY_STREAMS(503, "Too many event streams are open");

        private final int status;
        private final String title;

        Code(int status, String title) {
            this.status = status;
            this.title = title;
        }

        int status() {
            return status;
        }

        String word() {
            return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
        }
    }

    /** An error in the body, with a JSON pointer (RFC 6901) to its position. */
    record Fault(
            @JsonProperty("pointer") String pointer,
            @JsonProperty("detail") String detail) {}

    /** The fields that some problems have beside the standard ones. */
    @JsonInclude(NON_EMPTY)
    sealed interface Extension {}

    record Faults(@JsonProperty("errors") List<Fault> errors) implements Extension {}

    record Refusal(
            @JsonProperty("objections") List<String> objections,
            @JsonProperty("blockedBy") List<BlockedName> blockedBy) implements Extension {}

    record ChangedPlan(@JsonProperty("planDigest") String planDigest) implements Extension {}

    record BlockedName(
            @JsonUnwrapped RuleResult.Ruling ruling,
            @JsonProperty("name") SteeredName name) {}

    record Body(
            @JsonProperty("type") String type,
            @JsonProperty("title") String title,
            @JsonProperty("status") int status,
            @JsonProperty("code") String code,
            @JsonProperty("detail") String detail,
            @JsonProperty("instance") String instance,
            @JsonUnwrapped Extension extension) {}

    static final String TYPE_PREFIX = "https://trimtab.dev/problems/";

    /** Keeps the answer to a large, wrong body small. */
    private static final int FAULTS_MAX = 50;

    private final Code code;
    private final transient Extension extension;

    ApiProblem(Code code, String detail) {
        this(code, detail, new Faults(List.of()));
    }

    ApiProblem(Code code, String detail, Extension extension) {
        super(detail, null, false, false);
        this.code = code;
        this.extension = extension;
    }

    /** Refuses a body for all its faults. */
    static ApiProblem invalid(List<Fault> faults) {
        String detail = faults.size() == 1
                ? faults.getFirst().pointer().substring(1) + " "
                        + faults.getFirst().detail()
                : faults.size() + " errors in the body";
        return new ApiProblem(
                Code.VALIDATION_FAILED,
                detail,
                new Faults(faults.stream().limit(FAULTS_MAX).toList()));
    }

    static ApiProblem invalid(String pointer, String detail) {
        return invalid(List.of(new Fault(pointer, detail)));
    }

    Code code() {
        return code;
    }

    JsonObject json(String instance) {
        String detail = Objects.requireNonNull(getMessage());
        return ApiJson.of(
                new Body(TYPE_PREFIX + code.word(), code.title, code.status, code.word(), detail, instance, extension));
    }

    void answer(HttpServerResponse response, String instance) {
        if (response.headWritten() || response.ended()) {
            response.reset();
            return;
        }
        if (code.status == 401) {
            response.putHeader("WWW-Authenticate", "Bearer realm=\"trimtab\"");
        }
        if (code.status == 503) {
            response.putHeader("Retry-After", "2");
        }
        response.setStatusCode(code.status)
                .putHeader("Content-Type", "application/problem+json")
                .putHeader("Cache-Control", "no-store")
                .end(json(instance).toBuffer());
    }
}

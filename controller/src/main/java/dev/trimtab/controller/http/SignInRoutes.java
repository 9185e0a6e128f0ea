package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.controller.signin.Session;
import dev.trimtab.controller.signin.SignIn;
import dev.trimtab.controller.signin.SignInLinks;
import dev.trimtab.controller.signin.SingleSignOn;
import dev.trimtab.core.event.PrintableText;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The operations with which people sign in and out. */
final class SignInRoutes {
    private final SignIn signIn;
    private final Access access;

    SignInRoutes(SignIn signIn, Access access) {
        this.signIn = signIn;
        this.access = access;
    }

    void ways(RoutingContext request) {
        ApiExchange.json(
                request,
                200,
                ApiJson.of(new Ways(
                        signIn.singleSignOn().provider(), signIn.emergency().available())));
    }

    @JsonInclude(NON_ABSENT)
    record Ways(
            @JsonProperty("singleSignOn") Optional<SingleSignOn.Provider> singleSignOn,
            @JsonProperty("emergency") boolean emergency) {}

    void redirect(RoutingContext request) {
        SingleSignOn.Redirect redirect =
                granted(signIn.singleSignOn().redirect(ApiExchange.body(request).getString("redirectUri")));
        ApiExchange.json(request, 200, ApiJson.of(redirect));
    }

    void create(RoutingContext request) {
        JsonObject body = ApiExchange.body(request);
        Set<String> fields = new HashSet<>(body.fieldNames());
        if (fields.equals(Set.of("link"))) {
            created(request, signIn.links().signIn(body.getString("link"), access::apiToken));
        } else if (fields.equals(Set.of("code", "state", "pending"))) {
            created(
                    request,
                    signIn.singleSignOn()
                            .signIn(body.getString("code"), body.getString("state"), body.getString("pending")));
        } else if (fields.containsAll(Set.of("account", "password"))
                && Set.of("account", "password", "reason", "oneTimeCode").containsAll(fields)) {
            emergency(request, body);
        } else {
            throw new ApiProblem(
                    ApiProblem.Code.VALIDATION_FAILED,
                    "send either link; or code, state and pending; or account, password and reason");
        }
    }

    private void emergency(RoutingContext request, JsonObject body) {
        String reason = PrintableText.line(body.getString("reason", "")).strip();
        if (reason.isEmpty() || reason.length() > RequestBody.REASON_CHARACTERS_MAX) {
            throw ApiProblem.invalid(
                    "/reason", "must say why, in at most " + RequestBody.REASON_CHARACTERS_MAX + " characters");
        }
        created(
                request,
                signIn.emergency()
                        .signIn(
                                body.getString("account"),
                                body.getString("password"),
                                body.getString("oneTimeCode", ""),
                                reason));
    }

    private void created(RoutingContext request, Result<Session> result) {
        Session session = granted(result);
        Access.Identity identity = access.identity(session)
                .orElseThrow(() -> new ApiProblem(ApiProblem.Code.SIGN_IN_REFUSED, Access.SESSION_ENDED));
        ApiExchange.json(request, 201, json(identity, Optional.of(signIn.token(session))));
    }

    private static <T> T granted(Result<T> result) {
        return switch (result) {
            case Result.Success(T value) -> value;
            case Result.Failure(ApiFailure why) ->
                throw new ApiProblem(
                        why.is(ApiFailure.Kind.WRONG_KEY)
                                ? ApiProblem.Code.SIGN_IN_REFUSED
                                : why.is(ApiFailure.Kind.REFUSED)
                                        ? ApiProblem.Code.VALIDATION_FAILED
                                        : ApiProblem.Code.IDENTITY_PROVIDER_UNAVAILABLE,
                        why.message());
        };
    }

    void session(RoutingContext request) {
        ApiExchange.json(request, 200, json(Access.identity(request), Optional.empty()));
    }

    private static JsonObject json(Access.Identity identity, Optional<String> token) {
        Caller caller = identity.caller();
        return ApiJson.of(new SignedIn(
                caller.name(),
                identity.session().map(session -> session.via().word()).orElse("token"),
                caller.grants().stream()
                        .map(grant -> grant.role().word())
                        .distinct()
                        .toList(),
                Arrays.stream(Caller.Permission.values())
                        .filter(caller::may)
                        .map(Caller.Permission::word)
                        .toList(),
                identity.end(),
                token));
    }

    /** Who the caller is. Only a new session has its token. */
    @JsonInclude(NON_ABSENT)
    record SignedIn(
            @JsonProperty("name") String name,
            @JsonProperty("via") String via,
            @JsonProperty("roles") List<String> roles,
            @JsonProperty("permissions") List<String> permissions,
            @JsonProperty("until") Optional<Instant> until,
            @JsonProperty("token") Optional<String> token) {}

    /** Blocks. */
    void signOut(RoutingContext request) {
        signIn.signOut(Access.identity(request)
                .session()
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.CONFLICT, "an API token cannot sign out; remove it from its file instead")));
        request.response().setStatusCode(204).end();
    }

    void link(RoutingContext request) {
        Access.Identity identity = Access.identity(request);
        if (identity.session().isPresent()) {
            throw new ApiProblem(
                    ApiProblem.Code.FORBIDDEN,
                    "only an API token can create a link: a session must not prolong itself");
        }
        SignInLinks.Link link = signIn.links().create(identity.caller().name(), identity.fingerprint());
        ApiExchange.json(request, 201, ApiJson.of(link));
    }
}

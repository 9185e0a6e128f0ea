package dev.trimtab.controller.http;

import dev.trimtab.controller.http.Caller.Permission;
import dev.trimtab.controller.signin.Session;
import dev.trimtab.controller.signin.SignIn;
import dev.trimtab.controller.signin.SignInLinks;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditEntry;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that a request's token has the permission that the OpenAPI contract requires for the operation. */
final class Access {
    private static final Logger LOG = LoggerFactory.getLogger(Access.class);
    private static final String CALLER = "trimtab.caller";

    static final String SESSION_ENDED = "this session has ended; sign in again";

    /** Half of a token's hash identifies it, and keeps links short. */
    private static final int FINGERPRINT_CHARACTERS = 32;

    /**
     * Who sent a request, and with what.
     *
     * @param fingerprint of the API token; empty for a session
     * @param session empty for an API token
     */
    record Identity(Caller caller, String fingerprint, Optional<Session> session, Instant until) {
        /** Empty for a token that does not expire. */
        Optional<Instant> end() {
            return Optional.of(until).filter(Instant.MAX::isAfter);
        }
    }

    private final BearerToken singleToken;
    private final List<Optional<Caller.Role>> singleRoles;
    private final Optional<TokenList> tokenList;
    private final ApiPorts ports;
    private final ApiContract contract;

    Access(ApiSettings settings, ApiPorts ports, ApiContract contract) {
        this.singleToken = new BearerToken(settings.tokenFile());
        this.singleRoles = Arrays.stream(settings.tokenRoles().split(",", -1))
                .map(word -> Caller.Role.of(word.strip()))
                .toList();
        this.tokenList = settings.tokenList().map(TokenList::new);
        this.ports = ports;
        this.contract = contract;
    }

    /** What is wrong with the controller, as far as operators should know. */
    List<String> troubles() {
        List<String> troubles = new ArrayList<>(ports.troubles().get());
        Optional.of(trouble()).filter(trouble -> !trouble.isEmpty()).ifPresent(troubles::add);
        troubles.addAll(ports.signIn().troubles());
        return troubles;
    }

    /** The problem with the files in one sentence; empty if there is none. */
    String trouble() {
        if (singleRoles.stream().anyMatch(Optional::isEmpty)) {
            return "TRIMTAB_API_TOKEN_ROLES should be operator, config-admin or viewer, or several of them with commas";
        }
        String first = singleToken.trouble();
        return first.isEmpty() ? tokenList.map(TokenList::trouble).orElse("") : first;
    }

    /** The caller's name. Available after {@link #check} has accepted the request. */
    static String actor(RoutingContext request) {
        return identity(request).caller().name();
    }

    static Identity identity(RoutingContext request) {
        return Objects.requireNonNull(request.get(CALLER), "the request was not checked");
    }

    /** An access drill asks whether a person can act while single sign-on is down. */
    static void requireWithoutSingleSignOn(RoutingContext request) {
        if (identity(request)
                .session()
                .filter(session -> session.via() == Session.Via.SINGLE_SIGN_ON)
                .isPresent()) {
            throw new ApiProblem(
                    ApiProblem.Code.FORBIDDEN,
                    "an access drill assumes that single sign-on is down: check in with an API token, a link from"
                            + " trimtab console, or an emergency account");
        }
    }

    void check(RoutingContext request) {
        String path = ApiExchange.path(request);
        Optional<String> token = Optional.ofNullable(request.request().getHeader("Authorization"))
                .filter(header -> header.regionMatches(true, 0, "Bearer ", 0, 7))
                .map(header -> header.substring(7).strip());
        Optional<Identity> identity = token.flatMap(this::authenticate);
        Optional<Caller> caller = identity.map(Identity::caller);
        if (caller.isEmpty()) {
            new ApiProblem(
                            ApiProblem.Code.UNAUTHENTICATED,
                            token.filter(SignIn::isSessionToken).isPresent()
                                    ? SESSION_ENDED
                                    : "send the header Authorization: Bearer TOKEN")
                    .answer(request.response(), path);
            return;
        }
        Optional<Permission> known = permission(request, path);
        if (known.isEmpty() && !request.request().method().equals(HttpMethod.GET)) {
            // Do not pass the request on: a route might match a spelling of the path that the contract does not have.
            request.fail(
                    contract.methods(path).isEmpty()
                            ? ApiProblem.Code.NOT_FOUND.status()
                            : ApiProblem.Code.METHOD_NOT_ALLOWED.status());
            return;
        }
        Permission needed = known.orElse(Permission.VIEW);
        if (caller.get().may(needed)) {
            request.put(CALLER, identity.orElseThrow());
            request.next();
            return;
        }
        refuse(
                request,
                caller.get(),
                "needs the permission " + needed.word() + "; " + caller.get().name() + " has the role "
                        + caller.get().roles(),
                caller.get().roles() + " lacks the permission " + needed.word());
    }

    /**
     * Checks whether the token may change what this request concerns. Called when the body was read, because it names the
     * CDNs and names. Reading is not limited.
     */
    void checkLimits(RoutingContext request) {
        String path = ApiExchange.path(request);
        Optional<Permission> needed = permission(request, path).filter(permission -> permission != Permission.VIEW);
        Caller caller = identity(request).caller();
        if (needed.isEmpty() || caller.may(needed.get(), ActionLimit.Action.EVERYTHING)) {
            request.next();
            return;
        }
        ActionLimit.Action action = new LimitedAction(ports).of(ApiContract.plain(path), request.body());
        if (caller.may(needed.get(), action)) {
            request.next();
            return;
        }
        String limits = caller.name() + " may change " + caller.limits(needed.get()) + " only";
        refuse(request, caller, "concerns " + action + "; " + limits, limits);
    }

    private Optional<Permission> permission(RoutingContext request, String path) {
        return contract.find(request.request().method(), path).flatMap(ApiContract.Operation::permission);
    }

    private void refuse(RoutingContext request, Caller caller, String why, String noted) {
        String path = ApiExchange.path(request);
        String what = request.request().method() + " " + path;
        ApiProblem refusal = new ApiProblem(ApiProblem.Code.FORBIDDEN, what + " " + why);
        request.vertx()
                .executeBlocking(() -> {
                    audit(caller, what, noted);
                    return true;
                })
                .onComplete(any -> refusal.answer(request.response(), path));
    }

    private Optional<Identity> authenticate(String token) {
        if (singleToken.admits(token)) {
            return Optional.of(identity(singleOwner(), TokenList.sha256(token)));
        }
        if (SignIn.isSessionToken(token)) {
            return ports.signIn().session(token).flatMap(this::identity);
        }
        String hash = TokenList.sha256(token);
        return listed(hash).map(owner -> identity(owner, hash));
    }

    private static Identity identity(TokenList.Owner owner, String hash) {
        return new Identity(owner.caller(), hash.substring(0, FINGERPRINT_CHARACTERS), Optional.empty(), owner.until());
    }

    /** What a session may do now; empty when its API token, its groups or its account give it no role any more. */
    Optional<Identity> identity(Session session) {
        List<Caller.Grant> grants = session.via() == Session.Via.LINK
                ? owner(session.source())
                        .map(TokenList.Owner::caller)
                        .filter(caller -> caller.name().equals(session.name()))
                        .map(Caller::grants)
                        .orElse(List.of())
                : everywhere(ports.signIn().roles(session).stream().map(Caller.Role::of));
        return grants.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Identity(new Caller(session.name(), grants), "", Optional.of(session), session.until()));
    }

    /** Whether the session with which a long request began has ended since; false for an API token. */
    boolean sessionEnded(Identity identity) {
        return identity.session()
                .filter(session ->
                        !ports.signIn().lasts(session) || identity(session).isEmpty())
                .isPresent();
    }

    /** The API token with this fingerprint, if it is valid now. */
    Optional<SignInLinks.ApiToken> apiToken(String fingerprint) {
        return owner(fingerprint)
                .map(owner -> new SignInLinks.ApiToken(owner.caller().name(), owner.until()));
    }

    private Optional<TokenList.Owner> owner(String fingerprint) {
        return singleToken
                .hash()
                .filter(hash -> hash.startsWith(fingerprint))
                .map(hash -> singleOwner())
                .or(() -> listed(fingerprint));
    }

    private Optional<TokenList.Owner> listed(String hash) {
        return tokenList.flatMap(list -> list.of(hash, ports.clock().instant()));
    }

    private TokenList.Owner singleOwner() {
        return new TokenList.Owner(new Caller("api-token", everywhere(singleRoles.stream())), Instant.MAX);
    }

    private static List<Caller.Grant> everywhere(Stream<Optional<Caller.Role>> roles) {
        return roles.flatMap(Optional::stream)
                .map(role -> new Caller.Grant(role, ActionLimit.NONE))
                .toList();
    }

    /** Records the refusal. If that fails, the request is refused anyway. */
    private void audit(Caller caller, String what, String why) {
        try {
            ports.audit()
                    .append(new AuditEntry(
                            "denied " + UUID.randomUUID(),
                            ports.clock().instant(),
                            caller.name(),
                            "access.denied",
                            what,
                            why));
        } catch (StoreException unavailable) {
            LOG.warn(
                    "Refused {} the request {}, but cannot write this to the audit log: {}",
                    caller.name(),
                    what,
                    unavailable.getMessage());
        }
    }
}

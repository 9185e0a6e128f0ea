package dev.trimtab.controller.signin;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.controller.cluster.ClusterMac;
import dev.trimtab.controller.signin.IdentityProvider.Pending;
import dev.trimtab.controller.signin.Session.Via;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.ResponseText;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Signing in at the identity provider. Without one, every attempt is refused. */
public final class SingleSignOn {
    /** Beyond this, the oldest tried sign-in is forgotten. Refusing new ones instead would let outsiders keep people out. */
    private static final int TRIED_MAX = 10_000;

    /** Requests that may wait for the identity provider at once. */
    private static final int WAITING_FOR_PROVIDER_MAX = 64;

    /** The return address is a part of a cookie. */
    private static final int REDIRECT_CHARACTERS_MAX = 1_000;

    private static final String OTHER_WAYS = ". Sign in with a link from trimtab console, or with an emergency account";

    /** The beginning of a single sign-on: the browser keeps {@code pending}, and goes to {@code url}. */
    public record Redirect(
            @JsonProperty("url") String url,
            @JsonProperty("pending") String pending) {}

    /** What is known about the identity provider. */
    public record Provider(
            @JsonProperty("provider") String host,
            @JsonProperty("reachable") boolean reachable,
            @JsonProperty("sentence") String sentence) {}

    private final Duration sessionLife;
    private final Seal<Pending> pendings;
    private final Optional<IdentityProvider> provider;
    private final Admission admission;
    private final Semaphore providerPlaces = new Semaphore(WAITING_FOR_PROVIDER_MAX);

    /** The states of single sign-ons whose code this process has sent to the identity provider. */
    private final SequencedSet<String> tried = new LinkedHashSet<>();

    SingleSignOn(Optional<IdentityProvider> provider, Duration sessionLife, ClusterMac key, Admission admission) {
        this.sessionLife = sessionLife;
        this.pendings = new Seal<>(key, "pending sign-in", Pending.class);
        this.provider = provider;
        this.admission = admission;
    }

    /** Empty without single sign-on. */
    public Optional<Provider> provider() {
        return provider.map(known -> {
            Optional<String> trouble = known.trouble();
            return new Provider(
                    known.host(),
                    trouble.isEmpty(),
                    trouble.orElse("single sign-on at " + known.host() + " is available"));
        });
    }

    /** Begins a single sign-on. The identity provider decides whether it sends browsers back to this address. */
    public Result<Redirect> redirect(String redirectUri) {
        if (redirectUri.length() > REDIRECT_CHARACTERS_MAX
                || SignInSettings.url(redirectUri).isEmpty()) {
            return Result.failed(
                    Kind.REFUSED,
                    "redirectUri must be an HTTP or HTTPS URL without a fragment, of at most " + REDIRECT_CHARACTERS_MAX
                            + " characters");
        }
        Pending pending = new Pending(
                Seal.random(16),
                Seal.random(16),
                Seal.random(32),
                redirectUri,
                admission.now().plus(SignIn.SECRET_LIFE).getEpochSecond());
        return identityProvider()
                .then(known -> ask(() -> known.authorizationUrl(pending)))
                .map(url -> new Redirect(url, pendings.seal(pending)));
    }

    /** Completes a single sign-on. */
    public Result<Session> signIn(String code, String state, String kept) {
        Optional<Pending> pending =
                pendings.open(kept).filter(one -> one.state().equals(state));
        if (pending.isEmpty()) {
            return admission.refused(Via.SINGLE_SIGN_ON, "this sign-in began in another browser or tab; sign in again");
        }
        if (!SignIn.lasts(pending.get().untilSeconds(), SignIn.SECRET_LIFE, admission.now())) {
            return admission.refused(
                    Via.SINGLE_SIGN_ON,
                    "this sign-in took longer than " + SignIn.SECRET_LIFE.toMinutes() + " minutes; sign in again");
        }
        if (!isFirstTry(state)) {
            return admission.refused(
                    Via.SINGLE_SIGN_ON, "this sign-in has failed or was completed already; sign in again");
        }
        return identityProvider().then(known -> {
            Result<IdToken> person = ask(() -> known.redeem(code, pending.get()));
            person.failure().ifPresent(why -> admission.audit().refusedUnknown(Via.SINGLE_SIGN_ON, why.message()));
            return person.then(token -> admit(token, known.settings(), state));
        });
    }

    /** A browser comes back once, so each sign-in may cause one request for a token. */
    private boolean isFirstTry(String state) {
        synchronized (tried) {
            boolean first = tried.add(state);
            if (tried.size() > TRIED_MAX) {
                tried.removeFirst();
            }
            return first;
        }
    }

    private Result<Session> admit(IdToken person, SignInSettings.Oidc oidc, String state) {
        String name = DrillCommands.SINGLE_SIGN_ON + person.name();
        Map<String, String> groupByRole = new TreeMap<>();
        oidc.roles().stream()
                .filter(one -> person.groups().contains(one.group()))
                .forEach(one -> groupByRole.putIfAbsent(one.role(), one.group()));
        if (groupByRole.isEmpty()) {
            String why = person.groups().isEmpty()
                    ? "none of your groups has a role: the identity provider named no groups in the claim "
                            + oidc.groupsClaim()
                    : "none of your groups has a role: " + ResponseText.brief(String.join(", ", person.groups()));
            admission.audit().refusedWithoutRole(name, why);
            return Result.noKey(why + ". Ask an administrator to add you to a group in TRIMTAB_OIDC_ROLES");
        }
        Session session = Session.begin(
                Via.SINGLE_SIGN_ON,
                name,
                oidc.issuer(),
                List.copyOf(groupByRole.values()),
                admission.now().plus(sessionLife));
        return admission
                .claim(session, state, "this sign-in was completed already; sign in again")
                .map(done -> admission.signedIn(
                        session,
                        "sign-in",
                        "as " + String.join(" and ", groupByRole.keySet()) + " with single sign-on (subject "
                                + ResponseText.brief(person.subject()) + ")"));
    }

    private Result<IdentityProvider> identityProvider() {
        return Result.required(provider, Kind.REFUSED, () -> "single sign-on is not set up: see TRIMTAB_OIDC_ISSUER");
    }

    private <T> Result<T> ask(Supplier<Result<T>> request) {
        if (!providerPlaces.tryAcquire()) {
            return Result.failed(
                    Kind.RATE_LIMITED,
                    WAITING_FOR_PROVIDER_MAX + " sign-ins wait for the identity provider already" + OTHER_WAYS);
        }
        try {
            Result<T> answer = request.get();
            return answer.failure().filter(why -> !why.is(Kind.WRONG_KEY)).isPresent()
                    ? answer.mapReason(why -> ResponseText.brief(why) + OTHER_WAYS)
                    : answer;
        } finally {
            providerPlaces.release();
        }
    }
}

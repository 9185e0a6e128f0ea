package dev.trimtab.controller.signin;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.controller.cluster.ClusterMac;
import dev.trimtab.controller.cluster.PeerControllers;
import dev.trimtab.controller.notify.Trusted;
import dev.trimtab.controller.signin.IdentityProvider.Pending;
import dev.trimtab.controller.signin.Session.Via;
import dev.trimtab.controller.signin.SignInMarks.Mark;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.file.SmallFile;
import dev.trimtab.http.Http;
import dev.trimtab.http.Proxies;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.operations.port.AuditTrail;
import dev.trimtab.operations.status.EmergencySignIns;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.ResponseText;
import dev.trimtab.result.Result;
import dev.trimtab.secret.EmergencyAccount;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates, checks and ends sessions. A session is a sealed token with a fixed end, so checking it needs neither the store nor the
 * identity provider. Signing in and out may block for some seconds.
 *
 * <p>A failure of kind {@code WRONG_KEY} refuses the person, {@code REFUSED} the request; all others mean "try later".
 */
public final class SignIn implements PeerControllers.Shared, AutoCloseable {
    /** Enough to copy a link to a phone, or to find the second factor at the identity provider. */
    static final Duration SECRET_LIFE = Duration.ofMinutes(10);

    /** Not this controller's setting, because another one may have a longer one. */
    static final Duration SESSION_LIFE_MAX = Duration.ofHours(SignInSettings.SESSION_HOURS_MAX);

    /** How far another controller's clock may be ahead before its sessions, links and marks are ignored. */
    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(15);

    /** Beyond this, the oldest tried sign-in is forgotten. Refusing new ones instead would let outsiders keep people out. */
    private static final int TRIED_MAX = 10_000;

    /** Limits the marks that one token or person can cause. Sign-ins count until their sessions would end. */
    static final int SIGN_INS_PER_NAME_MAX = 200;

    /** Requests that may wait for the identity provider at once. */
    private static final int WAITING_FOR_PROVIDER_MAX = 64;

    /** The return address is a part of a cookie. */
    private static final int REDIRECT_CHARACTERS_MAX = 1_000;

    /** Tells a session token from an API token, also for scanners of leaked secrets. */
    private static final String PREFIX = "trimtab-session.";

    private static final int ID_BYTES = 12;
    private static final String NEW_LINK = "; run trimtab console for a new one";
    private static final String OTHER_WAYS = ". Sign in with a link from trimtab console, or with an emergency account";

    /**
     * What signing in needs from the rest of the controller.
     *
     * @param exchange exchanges {@link #own} with the other controllers now, and waits briefly for that
     */
    public record Ports(
            ClusterMac key,
            Path state,
            AuditTrail audit,
            EventSink events,
            Runnable exchange,
            Vertx vertx,
            Proxies proxies,
            InstantSource clock) {}

    /** An API token that is valid now. */
    public record ApiToken(String name, Instant until) {}

    /** A secret that signs in once. */
    public record Link(String secret, Instant until) {}

    /** The beginning of a single sign-on: the browser keeps {@code pending}, and goes to {@code url}. */
    public record Redirect(String url, String pending) {}

    /** What is known about the identity provider. */
    public record Provider(String host, boolean reachable, String sentence) {}

    private record LinkContent(
            @JsonProperty("id") String id,
            @JsonProperty("token") String token,
            @JsonProperty("until") long untilSeconds) {}

    private final Duration sessionLife;
    private final Ports ports;
    private final Seal<Session> sessions;
    private final Seal<LinkContent> links;
    private final Seal<Pending> pendings;
    private final SignInMarks marks;
    private final SignInAudit audit;
    private final Optional<IdentityProvider> provider;
    private final Optional<EmergencyAccounts> accounts;
    private final Semaphore providerPlaces = new Semaphore(WAITING_FOR_PROVIDER_MAX);

    /** The states of single sign-ons whose code this process has sent to the identity provider. */
    private final SequencedSet<String> tried = new LinkedHashSet<>();

    /** Emergency sessions that began at this process. */
    private final Set<String> beganHere = ConcurrentHashMap.newKeySet();

    /**
     * Does not wait for the identity provider.
     *
     * @throws IOException when the file with the provider's CAs cannot be used
     */
    public SignIn(SignInSettings settings, Ports ports) throws IOException {
        Trusted trusted =
                Trusted.with("TRIMTAB_OIDC_CA_FILE", settings.singleSignOn().flatMap(SignInSettings.Oidc::authorities));
        this.sessionLife = settings.session();
        this.ports = ports;
        this.sessions = new Seal<>(ports.key(), "session", Session.class);
        this.links = new Seal<>(ports.key(), "sign-in link", LinkContent.class);
        this.pendings = new Seal<>(ports.key(), "pending sign-in", Pending.class);
        this.marks = new SignInMarks(ports.state().resolve("sign-ins.json"), SmallFile::write, ports.clock(), mark -> {
            if (mark.kind().equals(SignInMarks.EMERGENCY)) {
                ports.events().accept(event(mark));
            }
        });
        this.audit = new SignInAudit(ports.audit(), ports.clock());
        this.provider = settings.singleSignOn()
                .map(oidc -> new IdentityProvider(
                        oidc, new Http(ports.vertx(), ports.proxies(), trusted.own()), ports.clock()));
        this.accounts = settings.emergencyAccounts().map(EmergencyAccounts::new);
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

    public boolean hasEmergencyAccounts() {
        return accounts.filter(file -> !file.all().isEmpty()).isPresent();
    }

    /** What is wrong with this controller's files. */
    public List<String> troubles() {
        return Stream.concat(accounts.flatMap(EmergencyAccounts::trouble).stream(), marks.trouble().stream())
                .toList();
    }

    /** The token of a session. */
    public String token(Session session) {
        return PREFIX + sessions.seal(session);
    }

    /** Whether a bearer token is meant as that of a session. */
    public static boolean isSessionToken(String token) {
        return token.startsWith(PREFIX);
    }

    /** The session of a token, unless it is forged or has ended. Never waits. */
    public Optional<Session> session(String token) {
        return Optional.of(token)
                .filter(SignIn::isSessionToken)
                .flatMap(text -> sessions.open(text.substring(PREFIX.length())))
                .filter(this::lasts);
    }

    /** Whether a session has neither reached its end nor signed out. Never waits. */
    public boolean lasts(Session session) {
        return lasts(session.untilSeconds(), longest(session.via()), now())
                && marks.of(SignInMarks.SIGNED_OUT).noneMatch(mark -> mark.id().equals(session.id()));
    }

    private static Duration longest(Via via) {
        return via == Via.EMERGENCY ? EmergencySignIns.SESSION : SESSION_LIFE_MAX;
    }

    /** Whether an end is still to come. One beyond the longest life was set by a clock that was ahead, and does not count. */
    static boolean lasts(long untilSeconds, Duration longest, Instant now) {
        return !ClockSkewGuard.over(Instant.ofEpochSecond(untilSeconds), longest.plus(CLOCK_SKEW_MAX), now);
    }

    /** The roles that the settings give a session now. One from a link has those of its API token instead. */
    public List<String> roles(Session session) {
        return switch (session.via()) {
            case LINK -> List.of();
            case SINGLE_SIGN_ON ->
                provider.map(IdentityProvider::settings)
                        .filter(oidc -> oidc.issuer().equals(session.source()))
                        .map(oidc -> oidc.rolesOf(session.groups()))
                        .orElse(List.of());
            case EMERGENCY ->
                accounts.stream()
                                .flatMap(file -> file.all().stream())
                                .anyMatch(account -> account.fingerprint().equals(session.source()))
                        ? List.of("operator")
                        : List.of();
        };
    }

    /** @param fingerprint identifies the API token that asks */
    public Link link(String name, String fingerprint) {
        Instant until = now().plus(SECRET_LIFE);
        String id = Seal.random(ID_BYTES);
        audit.add(name, "sign-in.link", "link " + id, "created a link that signs in once, until " + until);
        return new Link(links.seal(new LinkContent(id, fingerprint, until.getEpochSecond())), until);
    }

    /** @param tokens finds an API token by its fingerprint */
    public Result<Session> withLink(String secret, Function<String, Optional<ApiToken>> tokens) {
        Optional<LinkContent> link = links.open(secret.strip());
        if (link.isEmpty()) {
            return refused(Via.LINK, "this link is incomplete, or from another installation" + NEW_LINK);
        }
        if (now().getEpochSecond() >= link.get().untilSeconds()) {
            return refused(Via.LINK, "this link has expired after " + SECRET_LIFE.toMinutes() + " minutes" + NEW_LINK);
        }
        if (!lasts(link.get().untilSeconds(), SECRET_LIFE, now())) {
            return refused(
                    Via.LINK, "this link is from a controller whose clock is ahead; correct the clocks" + NEW_LINK);
        }
        Optional<ApiToken> token = tokens.apply(link.get().token());
        if (token.isEmpty()) {
            return refused(Via.LINK, "the API token that created this link is no longer valid" + NEW_LINK);
        }
        Instant end = now().plus(sessionLife);
        Session session = session(
                Via.LINK,
                token.get().name(),
                link.get().token(),
                List.of(),
                token.get().until().isBefore(end) ? token.get().until() : end);
        return claim(session, link.get().id(), "this link was used already" + NEW_LINK)
                .map(done ->
                        signedIn(session, "sign-in", "with link " + link.get().id()));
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
                now().plus(SECRET_LIFE).getEpochSecond());
        return identityProvider()
                .then(known -> ask(() -> known.authorizationUrl(pending)))
                .map(url -> new Redirect(url, pendings.seal(pending)));
    }

    /** Completes a single sign-on. */
    public Result<Session> withCode(String code, String state, String kept) {
        Optional<Pending> pending =
                pendings.open(kept).filter(one -> one.state().equals(state));
        if (pending.isEmpty()) {
            return refused(Via.SINGLE_SIGN_ON, "this sign-in began in another browser or tab; sign in again");
        }
        if (!lasts(pending.get().untilSeconds(), SECRET_LIFE, now())) {
            return refused(
                    Via.SINGLE_SIGN_ON,
                    "this sign-in took longer than " + SECRET_LIFE.toMinutes() + " minutes; sign in again");
        }
        if (!isFirstTry(state)) {
            return refused(Via.SINGLE_SIGN_ON, "this sign-in has failed or was completed already; sign in again");
        }
        return identityProvider().then(known -> {
            Result<IdToken> person = ask(() -> known.redeem(code, pending.get()));
            person.failure().ifPresent(why -> audit.refusedUnknown(Via.SINGLE_SIGN_ON, why.message()));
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
            audit.refusedWithoutRole(name, why);
            return Result.noKey(why + ". Ask an administrator to add you to a group in TRIMTAB_OIDC_ROLES");
        }
        Session session = session(
                Via.SINGLE_SIGN_ON, name, oidc.issuer(), List.copyOf(groupByRole.values()), now().plus(sessionLife));
        return claim(session, state, "this sign-in was completed already; sign in again")
                .map(done -> signedIn(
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

    /** @param oneTimeCode empty if the person gave none */
    public Result<Session> withEmergencyAccount(String name, String password, String oneTimeCode, String reason) {
        Optional<EmergencyAccount> found = accounts.flatMap(file -> file.find(name, password));
        if (found.isEmpty()) {
            return refused(Via.EMERGENCY, "the account or the password is wrong");
        }
        EmergencyAccount account = found.get();
        if (account.codeKey().isPresent() && !accounts.orElseThrow().mayTry(account, now())) {
            return refused(
                    Via.EMERGENCY,
                    "this account allows " + EmergencyAccounts.ATTEMPTS_PER_MINUTE_MAX
                            + " attempts a minute; wait a minute");
        }
        Session session = session(
                Via.EMERGENCY,
                DrillCommands.EMERGENCY + account.name(),
                account.fingerprint(),
                List.of(),
                now().plus(EmergencySignIns.SESSION));
        Optional<Long> step = account.stepOf(oneTimeCode, now());
        if (account.codeKey().isPresent() && step.isEmpty()) {
            String why = "this account needs the present one-time code of its authenticator app";
            audit.add(session.name(), "sign-in.refused", Via.EMERGENCY.word(), why);
            return Result.noKey(why);
        }
        String secret = step.map(number -> account.fingerprint() + " " + number).orElse(session.id());
        return claim(session, secret, "this one-time code was used already; wait for the next one")
                .map(done -> {
                    synchronized (marks) {
                        beganHere.retainAll(
                                marks.of(SignInMarks.EMERGENCY).map(Mark::id).toList());
                        marks.add(List.of(new Mark(
                                SignInMarks.EMERGENCY, session.id(), session.name(), session.untilSeconds(), reason)));
                        beganHere.add(session.id());
                    }
                    ports.exchange().run();
                    return signedIn(session, SignInAudit.EMERGENCY, "with an emergency account (" + reason + ")");
                });
    }

    /** The token stops working here at once, and at the other controllers with their next exchange. */
    public void signOut(Session session) {
        marks.add(List.of(new Mark(SignInMarks.SIGNED_OUT, session.id(), session.name(), session.untilSeconds(), "")));
        audit.add(session.name(), "sign-out", "session " + session.id(), "signed out");
        ports.exchange().run();
    }

    /** The uses of emergency accounts in the last hour, at any controller, the oldest first. Signing out hides none. */
    public List<Event> emergencies() {
        return events(marks.of(SignInMarks.EMERGENCY));
    }

    /** Those at this controller. */
    public List<Event> emergenciesHere() {
        return events(marks.of(SignInMarks.EMERGENCY).filter(mark -> beganHere.contains(mark.id())));
    }

    private static List<Event> events(Stream<Mark> uses) {
        return uses.sorted(Comparator.comparingLong(Mark::untilSeconds).thenComparing(Mark::id))
                .map(SignIn::event)
                .toList();
    }

    private static Event event(Mark use) {
        return EmergencySignIns.event(use.id(), use.name(), use.note(), Instant.ofEpochSecond(use.untilSeconds()));
    }

    private static Session session(Via via, String name, String source, List<String> groups, Instant until) {
        return new Session(Seal.random(ID_BYTES), via, name, source, groups, until.getEpochSecond());
    }

    /**
     * Uses up a secret. Each controller publishes its mark before it reads those of the others, so of two that try at once, at
     * least one sees the other. Controllers that cannot reach each other decide alone: people need to sign in most during an
     * outage.
     */
    private Result<Session> claim(Session session, String secret, String usedAlready) {
        Supplier<Boolean> taken = () -> marks.of(SignInMarks.USED)
                .anyMatch(mark -> mark.id().equals(secret) && !mark.note().equals(session.id()));
        synchronized (marks) {
            if (taken.get()) {
                return refused(session.via(), usedAlready);
            }
            if (marks.of(SignInMarks.USED)
                            .filter(mark -> mark.name().equals(session.name()))
                            .count()
                    >= SIGN_INS_PER_NAME_MAX) {
                return refused(
                        session.via(),
                        session.name() + " has signed in " + SIGN_INS_PER_NAME_MAX
                                + " times within the life of a session; wait, or sign in with another name");
            }
            long until = session.until().plus(SECRET_LIFE).getEpochSecond();
            marks.add(List.of(new Mark(SignInMarks.USED, secret, session.name(), until, session.id())));
        }
        ports.exchange().run();
        return taken.get() ? refused(session.via(), usedAlready) : Result.of(session);
    }

    private Session signedIn(Session session, String action, String how) {
        audit.add(session.name(), action, "session " + session.id(), "signed in " + how + " until " + session.until());
        return session;
    }

    private Result<Session> refused(Via via, String why) {
        audit.refusedUnknown(via, why);
        return Result.noKey(why);
    }

    private Instant now() {
        return ports.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    }

    @Override
    public byte[] own() {
        return marks.json();
    }

    @Override
    public void fromPeer(byte[] theirs) {
        marks.merge(theirs);
    }

    @Override
    public void close() {
        provider.ifPresent(IdentityProvider::close);
        audit.close();
        marks.close();
    }
}

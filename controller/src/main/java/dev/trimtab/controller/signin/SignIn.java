package dev.trimtab.controller.signin;

import dev.trimtab.controller.cluster.ClusterMac;
import dev.trimtab.controller.cluster.PeerControllers;
import dev.trimtab.controller.notify.Trusted;
import dev.trimtab.controller.signin.Session.Via;
import dev.trimtab.controller.signin.SignInMarks.Mark;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.file.SmallFile;
import dev.trimtab.http.Http;
import dev.trimtab.http.Proxies;
import dev.trimtab.operations.port.AuditTrail;
import dev.trimtab.operations.status.EmergencySignIns;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks and ends sessions, and has the three ways to begin one. A session is a sealed token with a fixed end, so checking it
 * needs neither the store nor the identity provider. Signing in and out may block for some seconds.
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

    /** Tells a session token from an API token, also for scanners of leaked secrets. */
    private static final String PREFIX = "trimtab-session.";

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

    private final Seal<Session> sessions;
    private final SignInMarks marks;
    private final SignInAudit audit;
    private final Optional<IdentityProvider> provider;
    private final Optional<EmergencyAccounts> accounts;
    private final Admission admission;
    private final SignInLinks links;
    private final SingleSignOn singleSignOn;
    private final EmergencySignIn emergency;

    /**
     * Does not wait for the identity provider.
     *
     * @throws IOException when the file with the provider's CAs cannot be used
     */
    public SignIn(SignInSettings settings, Ports ports) throws IOException {
        Trusted trusted =
                Trusted.with("TRIMTAB_OIDC_CA_FILE", settings.singleSignOn().flatMap(SignInSettings.Oidc::authorities));
        this.sessions = new Seal<>(ports.key(), "session", Session.class);
        this.marks = new SignInMarks(ports.state().resolve("sign-ins.json"), SmallFile::write, ports.clock(), mark -> {
            if (mark.kind().equals(SignInMarks.EMERGENCY)) {
                ports.events().accept(EmergencySignIn.event(mark));
            }
        });
        this.audit = new SignInAudit(ports.audit(), ports.clock());
        this.provider = settings.singleSignOn()
                .map(oidc -> new IdentityProvider(
                        oidc, new Http(ports.vertx(), ports.proxies(), trusted.own()), ports.clock()));
        this.accounts = settings.emergencyAccounts().map(EmergencyAccounts::new);
        this.admission = new Admission(marks, audit, ports.exchange(), ports.clock());
        this.links = new SignInLinks(settings.session(), ports.key(), admission);
        this.singleSignOn = new SingleSignOn(provider, settings.session(), ports.key(), admission);
        this.emergency = new EmergencySignIn(accounts, admission);
    }

    public SignInLinks links() {
        return links;
    }

    public SingleSignOn singleSignOn() {
        return singleSignOn;
    }

    public EmergencySignIn emergency() {
        return emergency;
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
        return lasts(session.untilSeconds(), longest(session.via()), admission.now())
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

    /** The token stops working here at once, and at the other controllers with their next exchange. */
    public void signOut(Session session) {
        marks.add(List.of(new Mark(SignInMarks.SIGNED_OUT, session.id(), session.name(), session.untilSeconds(), "")));
        audit.add(session.name(), "sign-out", "session " + session.id(), "signed out");
        admission.exchange().run();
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

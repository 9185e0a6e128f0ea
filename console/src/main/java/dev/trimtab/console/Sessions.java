package dev.trimtab.console;

import dev.trimtab.console.api.Answers.Session;
import dev.trimtab.console.api.Answers.SignInRedirect;
import dev.trimtab.console.api.Answers.SignInWays;
import dev.trimtab.console.api.Api;
import dev.trimtab.console.api.Input;
import dev.trimtab.console.api.Link;
import dev.trimtab.console.api.Refusal;
import dev.trimtab.console.api.Request;
import dev.trimtab.console.page.SignInPage;
import dev.trimtab.console.page.Visit;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Signs people in and out through the API, and keeps their token in a cookie. The cookie also has a random form key, which each
 * form must repeat: another site can make a browser send the cookie, but cannot read it. No controller remembers anything, so
 * every controller can answer every request.
 */
final class Sessions {
    private static final String SESSION = "trimtab-session";

    /** While a person is at the identity provider: the page to return to, and the API's sealed request. */
    private static final String PENDING = "trimtab-sign-in";

    private static final Duration PENDING_LASTS = Duration.ofMinutes(10);

    /** Two parts. The second one may be missing or damaged, which the API finds. */
    private static final Pattern COOKIE = Pattern.compile("([\\w%.*+-]+)~([!-~]+)");

    /** A page of the console: no other host, and short enough for a cookie. */
    private static final Pattern PAGE = Pattern.compile("\\./[a-z-]{0,20}(\\?[!-~]{0,600})?");

    private static final Pattern SIGN_IN_PAGE = Pattern.compile("(https?://[^?#]+/)[a-z-]+([?#].*)?");

    private final Api api;
    private final InstantSource clock;

    Sessions(Api api, InstantSource clock) {
        this.api = api;
        this.clock = clock;
    }

    /** Empty when the browser has no session, or the API no longer accepts it. */
    Optional<Visit> visit(Exchange exchange) {
        Matcher cookie = COOKIE.matcher(exchange.cookie(SESSION));
        if (!cookie.matches()) {
            return Optional.empty();
        }
        Api own = api.as(cookie.group(2));
        try {
            Session session = own.read(Request.get("session"), Session.class).get();
            return Optional.of(new Visit(own, session, cookie.group(1), exchange.input(), clock.instant()));
        } catch (Refusal refusal) {
            if (refusal.status() == 401) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /** Browsers say where a request comes from, though only over HTTPS and to localhost. */
    static void requireOwnSite(Exchange exchange) {
        if (!List.of("", "same-origin", "none").contains(exchange.header("Sec-Fetch-Site"))) {
            throw new Refusal(403, "Nothing was changed: this form was sent by another site.");
        }
    }

    static void requireFormKey(Visit visit) {
        if (!MessageDigest.isEqual(
                visit.formKey().getBytes(StandardCharsets.UTF_8),
                visit.input().text("formKey").getBytes(StandardCharsets.UTF_8))) {
            throw new Refusal(
                    403, "Nothing was changed: this form does not belong to your session. Load its page again.");
        }
    }

    /** @param refusal why the last attempt failed; may be empty */
    SignInPage page(Input input, String refusal) {
        return new SignInPage(
                api.read(Request.get("sign-in"), SignInWays.class).get(),
                next(input.text("next")).url(),
                input.text("account"),
                input.text("reason"),
                refusal);
    }

    /** With a one-time link, or with the emergency account. */
    void signIn(Exchange exchange) {
        Input form = exchange.input();
        JsonObject body = new JsonObject();
        if (form.has("account")) {
            List.of("account", "password", "reason", "oneTimeCode").stream()
                    .filter(form::has)
                    .forEach(field -> body.put(field, form.text(field)));
        } else {
            // People paste the whole link.
            body.put("link", form.text("link").replaceFirst("^.*#link=", ""));
        }
        start(exchange, body, form.text("next"));
    }

    /** Sends the browser to the identity provider. Only the browser knows the console's address, and names it as the referrer. */
    void leaveForProvider(Exchange exchange) {
        requireOwnSite(exchange);
        Matcher page = SIGN_IN_PAGE.matcher(exchange.header("Referer"));
        if (!page.matches()) {
            throw new Refusal(400, "Start single sign-on on this page, and let your browser send the referrer to it.");
        }
        JsonObject body = new JsonObject().put("redirectUri", page.group(1) + "callback");
        SignInRedirect request =
                Api.parse(api.call(Request.post(body, "sign-in", "requests")).get(), SignInRedirect.class);
        String next = URLEncoder.encode(next(exchange.input().text("next")).url(), StandardCharsets.UTF_8);
        exchange.cookie(PENDING, next + "~" + request.pending(), PENDING_LASTS);
        exchange.redirect(Link.to(request.url()));
    }

    void returnFromProvider(Exchange exchange) {
        Input query = exchange.input();
        Matcher pending = COOKIE.matcher(exchange.cookie(PENDING));
        exchange.cookie(PENDING, "", Duration.ZERO);
        if (!pending.matches()) {
            throw new Refusal(400, "This sign-in took too long, or began in another browser. Start again.");
        }
        if (!query.has("code")) {
            // Only the standard's short code: anybody can write a description into a link.
            String error = query.text("error").matches("[a-z_]{1,40}") ? ": " + query.text("error") : "";
            throw new Refusal(401, "The identity provider did not sign you in" + error + ".");
        }
        start(
                exchange,
                new JsonObject()
                        .put("code", query.text("code"))
                        .put("state", query.text("state"))
                        .put("pending", pending.group(2)),
                URLDecoder.decode(pending.group(1), StandardCharsets.UTF_8));
    }

    void signOut(Exchange exchange, Visit visit) {
        exchange.cookie(SESSION, "", Duration.ZERO);
        visit.api().call(Request.of(HttpMethod.DELETE, "session")).get();
        exchange.redirect(Link.to("sign-in"));
    }

    private void start(Exchange exchange, JsonObject proof, String next) {
        Session session = Api.parse(api.call(Request.post(proof, "sessions")).get(), Session.class);
        exchange.cookie(
                SESSION,
                UUID.randomUUID() + "~" + session.token(),
                Duration.between(clock.instant(), session.until().orElseThrow()));
        exchange.redirect(next(next));
    }

    private static Link next(String page) {
        return Link.to(PAGE.matcher(page).matches() ? page : "./");
    }
}

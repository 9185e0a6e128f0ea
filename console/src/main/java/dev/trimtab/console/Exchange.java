package dev.trimtab.console;

import dev.trimtab.console.api.Input;
import dev.trimtab.console.api.Link;
import dev.trimtab.console.api.Refusal;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;

/** One request of a browser and its response. */
record Exchange(RoutingContext context) {
    private HttpServerRequest request() {
        return context.request();
    }

    /** The fields of a form, or the query. */
    Input input() {
        try {
            return Input.of(
                    request().method().equals(HttpMethod.POST)
                            ? request().formAttributes()
                            : request().params(true));
        } catch (IllegalArgumentException malformed) {
            throw new Refusal(400, "This address is damaged: it is not correctly URL-encoded.");
        }
    }

    String header(String name) {
        return Optional.ofNullable(request().getHeader(name)).orElse("");
    }

    /** The address of this page, relative to the console. */
    String here() {
        String path = context.normalizedPath();
        String query = request().query();
        return "./" + path.substring(path.lastIndexOf('/') + 1) + (query == null ? "" : "?" + query);
    }

    String cookie(String name) {
        return Optional.ofNullable(request().getCookie(name))
                .map(Cookie::getValue)
                .orElse("");
    }

    /** Without a path, the browser takes the folder of the console, with whatever prefix a proxy adds. */
    void cookie(String name, String value, Duration lasts) {
        context.response()
                .addCookie(Cookie.cookie(name, value)
                        .setHttpOnly(true)
                        .setSameSite(CookieSameSite.LAX)
                        .setSecure(secure())
                        .setMaxAge(Math.max(0, lasts.toSeconds())));
    }

    private boolean secure() {
        return request().isSSL()
                || header("X-Forwarded-Proto").startsWith("https")
                || header("Origin").startsWith("https:");
    }

    void redirect(Link to) {
        context.response().setStatusCode(303).putHeader("Location", to.url()).end();
    }

    void send(int status, String type, String body) {
        context.response().setStatusCode(status).putHeader("Content-Type", type).end(body);
    }
}

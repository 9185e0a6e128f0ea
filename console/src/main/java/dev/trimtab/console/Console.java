package dev.trimtab.console;

import dev.trimtab.console.action.Action;
import dev.trimtab.console.api.Api;
import dev.trimtab.console.api.Input;
import dev.trimtab.console.api.Link;
import dev.trimtab.console.api.Refusal;
import dev.trimtab.console.api.Request;
import dev.trimtab.console.page.AgentsPage;
import dev.trimtab.console.page.DrillPage;
import dev.trimtab.console.page.DrillsPage;
import dev.trimtab.console.page.FormPage;
import dev.trimtab.console.page.Frame;
import dev.trimtab.console.page.HandoverPage;
import dev.trimtab.console.page.InForcePage;
import dev.trimtab.console.page.NamePage;
import dev.trimtab.console.page.NowPage;
import dev.trimtab.console.page.Page;
import dev.trimtab.console.page.ReviewPage;
import dev.trimtab.console.page.TimelinePage;
import dev.trimtab.console.page.Visit;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.TimeoutHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The routes of the console. Each request runs on a virtual thread, where it may wait for the API.
 *
 * <p>Every controller serves it. While no controller leads, it shows what this one knows, without the state of DNS
 * writes. All text is English.
 */
public final class Console {
    public static final String PATH = "/console/";

    /** More than a large team needs. Further requests are refused at once. */
    public static final int REQUESTS_MAX = 64;

    /** Counted apart, so that people without a session cannot keep the others out. */
    private static final int SIGN_INS_MAX = 32;

    private static final int FORM_BYTES_MAX = 64 * 1024;

    /** Time limit for receiving a form and answering it. */
    private static final long FORM_MILLIS_MAX = 80_000;

    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    /** A report has one style element, and names its hash in a policy of its own. */
    private static final String REPORT_POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

    private static final String HTML = "text/html; charset=utf-8";
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);

    private final TemplateEngine templates = TemplateEngine.createPrecompiled(
            null, ContentType.Html, Console.class.getClassLoader(), "dev.trimtab.console.templates");
    private final Assets assets = new Assets();
    private final Semaphore requests = new Semaphore(REQUESTS_MAX);
    private final Semaphore signIns = new Semaphore(SIGN_INS_MAX);
    private final Sessions sessions;

    /** @param api the host and port of this controller's API, new for each request */
    public Console(HttpClient client, Supplier<RequestOptions> api, InstantSource clock) {
        this.sessions = new Sessions(new Api(client, api, ""), clock);
    }

    public void into(Router router) {
        router.getWithRegex("/(console)?").handler(Console::toFolder);
        router.route(PATH + "*").handler(Console::protect);
        assets.into(router, PATH);
        router.post(PATH + "*").handler(TimeoutHandler.create(FORM_MILLIS_MAX, 408));
        router.post(PATH + "*").handler(BodyHandler.create(false).setBodyLimit(FORM_BYTES_MAX));

        page(router, "", NowPage::read);
        page(router, "name", NamePage::read);
        page(router, "in-force", InForcePage::read);
        page(router, "timeline", TimelinePage::read);
        page(router, "drills", DrillsPage::read);
        page(router, "drill", DrillPage::read);
        page(router, "vantages", visit -> new AgentsPage());
        page(router, "handover", HandoverPage::read);
        page(router, "form", visit -> FormPage.read(visit, ""));
        page(router, "review", visit -> ReviewPage.read(visit, ""));
        router.post(PATH + "confirm").handler(signedIn(this::confirm));
        router.get(PATH + "report").handler(signedIn(Console::report));
        router.get(PATH + "live").handler(signedIn(Console::live));

        router.get(PATH + "sign-in").handler(onThread(signIns, exchange -> signInPage(exchange, 200, "")));
        router.post(PATH + "sign-in").handler(signingIn(sessions::signIn));
        router.get(PATH + "single-sign-on").handler(signingIn(sessions::leaveForProvider));
        router.get(PATH + "callback").handler(signingIn(sessions::returnFromProvider));
        router.post(PATH + "sign-out").handler(signedIn(sessions::signOut));
        router.route(PATH + "*").handler(onThread(signIns, exchange -> {
            throw new Refusal(404, "This page does not exist.");
        }));
    }

    /** Relative, because a proxy may add a prefix. Programs that ask for {@code /} get the API's answer. */
    private static void toFolder(RoutingContext request) {
        Exchange exchange = new Exchange(request);
        if (request.normalizedPath().equals("/") && !exchange.header("Accept").contains("text/html")) {
            request.next();
        } else {
            exchange.redirect(Link.to("console/"));
        }
    }

    private static void protect(RoutingContext request) {
        request.response()
                .putHeader("Content-Security-Policy", POLICY)
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Referrer-Policy", "same-origin")
                .putHeader("Cross-Origin-Opener-Policy", "same-origin")
                .putHeader("Cache-Control", "no-store");
        request.next();
    }

    private void page(Router router, String name, Function<Visit, Page> read) {
        // Exactly this path: behind a slash, the page's relative links would lead nowhere.
        router.getWithRegex(PATH + name).handler(signedIn((exchange, visit) -> show(exchange, 200, visit, read)));
    }

    private void show(Exchange exchange, int status, Visit visit, Function<Visit, Page> read) {
        render(exchange, status, "page.jte", new Frame(visit, read.apply(visit)));
    }

    /** Makes a change. After a refusal, the person sees its cause with a new dry run. */
    private void confirm(Exchange exchange, Visit visit) {
        Action action = Action.of(visit.input());
        try {
            exchange.redirect(action.make(visit.api(), visit.input()).with("done", visit.mark(action)));
        } catch (Refusal refusal) {
            boolean unknown = refusal.status() >= 500 || refusal.status() == 408;
            String sentence =
                    (unknown ? "Not confirmed, and it is safe to try again: " : "Not done: ") + refusal.sentence();
            show(exchange, refusal.status(), visit, again -> ReviewPage.read(again, sentence));
        }
    }

    private static void report(Exchange exchange, Visit visit) {
        String id = visit.input().text("id");
        if (visit.input().has("json")) {
            exchange.send(
                    200,
                    "application/json",
                    visit.api()
                            .read(Request.get("drill-runs", id, "report.json"))
                            .get());
        } else {
            String page =
                    visit.api().read(Request.get("drill-runs", id, "report")).get();
            exchange.context().response().putHeader("Content-Security-Policy", REPORT_POLICY);
            exchange.send(200, HTML, page);
        }
    }

    /**
     * Server-sent events without content: after each event of the API, an open page reads itself again. The API limits
     * the number of its streams. A page that gets none reads itself again every five seconds.
     */
    private static void live(Exchange exchange, Visit visit) {
        HttpServerResponse browser = exchange.context().response();
        visit.api().events().onFailure(exchange.context()::fail).onSuccess(events -> {
            browser.setStatusCode(events.statusCode())
                    .setChunked(true)
                    .putHeader("Content-Type", "text/event-stream")
                    .putHeader("X-Accel-Buffering", "no")
                    .closeHandler(gone -> events.request().reset());
            events.handler(chunk -> {
                if (!browser.writeQueueFull()) {
                    browser.write("data: changed\n\n");
                }
            });
            events.end().onComplete(over -> browser.end());
            events.resume();
            if (browser.closed()) {
                events.request().reset();
            }
        });
    }

    private void signInPage(Exchange exchange, int status, String refusal) {
        render(exchange, status, "signIn.jte", sessions.page(exchange.input(), refusal));
    }

    private Handler<RoutingContext> signingIn(Consumer<Exchange> step) {
        return onThread(signIns, exchange -> {
            try {
                step.accept(exchange);
            } catch (Refusal refusal) {
                signInPage(exchange, refusal.status(), refusal.sentence());
            }
        });
    }

    private Handler<RoutingContext> signedIn(BiConsumer<Exchange, Visit> handler) {
        return onThread(requests, exchange -> {
            Optional<Visit> visit = sessions.visit(exchange);
            boolean form = exchange.context().request().method().equals(HttpMethod.POST);
            if (visit.isEmpty()) {
                String next = form ? reviewAgain(exchange.input()) : exchange.here();
                exchange.redirect(Link.to("sign-in").with("next", next));
                return;
            }
            if (form) {
                Sessions.requireFormKey(visit.get());
            }
            handler.accept(exchange, visit.get());
        });
    }

    /** Where a person returns whose form arrived without a session; empty for a form that is no action. */
    private static String reviewAgain(Input form) {
        return form.has("action") ? Action.entered(form).at("./review").url() : "";
    }

    private Handler<RoutingContext> onThread(Semaphore places, Consumer<Exchange> handler) {
        return request -> {
            Exchange exchange = new Exchange(request);
            if (!places.tryAcquire()) {
                refuse(exchange, new Refusal(503, "The console is busy with other requests. Try again in a moment."));
                return;
            }
            Thread.ofVirtual().name("console").start(() -> {
                try {
                    if (request.request().method().equals(HttpMethod.POST)) {
                        Sessions.requireOwnSite(exchange);
                    }
                    handler.accept(exchange);
                } catch (Refusal refusal) {
                    refuse(exchange, refusal);
                } catch (RuntimeException bug) {
                    LOG.error("{} {} failed", request.request().method(), request.normalizedPath(), bug);
                    refuse(exchange, new Refusal(500, "This is a bug. The controller's log has the details."));
                } finally {
                    places.release();
                }
            });
        };
    }

    private void refuse(Exchange exchange, Refusal refusal) {
        if (!exchange.context().response().ended()) {
            render(exchange, refusal.status(), "refusal.jte", refusal);
        }
    }

    private void render(Exchange exchange, int status, String template, Object model) {
        StringOutput out = new StringOutput();
        templates.render(template, Map.of("model", model, "version", assets.version()), out);
        exchange.send(status, HTML, out.toString());
    }

    /**
     * The style sheet, the script and the icon. Pages and forms work without the script. It reads an open page again after
     * each event and every five seconds. Libraries for this and for plots would be larger than the whole console.
     *
     * <p>For example, htmx and uPlot have 100 KB together, and htmx needs an extension to update a page in place.
     */
    private static final class Assets {
        private static final Map<String, String> TYPES = new TreeMap<>(Map.of(
                "console.css", "text/css; charset=utf-8",
                "console.js", "text/javascript; charset=utf-8",
                "icon.svg", "image/svg+xml"));

        private final Map<String, byte[]> files = new TreeMap<>();
        private final String version;

        Assets() {
            CRC32 sum = new CRC32();
            for (String name : TYPES.keySet()) {
                try (InputStream in = Objects.requireNonNull(Assets.class.getResourceAsStream(name), name)) {
                    byte[] content = in.readAllBytes();
                    files.put(name, content);
                    sum.update(content);
                } catch (IOException unreadable) {
                    throw new UncheckedIOException(unreadable);
                }
            }
            version = Long.toHexString(sum.getValue());
        }

        /** Changes with the files. An open page loads itself again when it meets another version. */
        String version() {
            return version;
        }

        void into(Router router, String folder) {
            files.forEach((name, content) -> router.get(folder + name).handler(request -> {
                // During an update, a page of one version may get its files from a controller of another.
                boolean asked = ("v=" + version).equals(request.request().query());
                request.response()
                        .putHeader("Content-Type", TYPES.get(name))
                        .putHeader("Cache-Control", asked ? "public, max-age=31536000, immutable" : "no-store")
                        .end(Buffer.buffer(content));
            }));
        }
    }
}

package dev.trimtab.controller.http;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Expiry;
import dev.trimtab.cache.Caches;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.status.PublicStatus;
import dev.trimtab.sim.render.StatusPage;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** The public status page and its JSON. The content is cached, so that many requests cause little work. */
final class StatusRoutes {
    /** How long this class and HTTP caches may reuse the content. */
    private static final Duration CACHED_FOR = Duration.ofSeconds(5);

    private final ApiPorts ports;
    private final WorkerExecutor worker;
    /** The content by the hosts that it shows. */
    private final Cache<Predicate<HostName>, Rendered> cached;

    private record Rendered(String json, String page) {}

    StatusRoutes(Vertx vertx, ApiPorts ports) {
        this.ports = ports;
        this.cached = Caches.create("status-page", 1, Expiry.writing((shown, content) -> CACHED_FOR), ports.clock());
        // One separate thread: concurrent requests share its result, and public requests cannot use up the threads for
        // operators.
        this.worker = vertx.createSharedWorkerExecutor("status-page", 1);
    }

    void json(RoutingContext request) {
        answer(request, "application/json");
    }

    void page(RoutingContext request) {
        answer(request, "text/html; charset=utf-8");
    }

    private void answer(RoutingContext request, String type) {
        Optional<RoundView> round = ports.view().get();
        if (ports.publicHosts().isEmpty() || round.isEmpty()) {
            ApiProblem.Code code =
                    ports.publicHosts().isEmpty() ? ApiProblem.Code.NOT_FOUND : ApiProblem.Code.NO_ROUND_YET;
            String detail = ports.publicHosts().isEmpty()
                    ? "the status page is not enabled; set TRIMTAB_STATUS_PAGE"
                    : "the first round has not finished";
            new ApiProblem(code, detail).answer(request.response(), request.normalizedPath());
            return;
        }
        Predicate<HostName> shown = ports.publicHosts().get();
        // Rendering ten thousand names would block an event loop for too long.
        worker.executeBlocking(() -> cached.get(shown, hosts -> render(round.get(), hosts)), false)
                .onSuccess(now -> answer(request, type, now))
                .onFailure(request::fail);
    }

    private static void answer(RoutingContext request, String type, Rendered now) {
        request.response()
                .putHeader("Content-Type", type)
                .putHeader("Cache-Control", "public, max-age=" + CACHED_FOR.toSeconds())
                .putHeader("Access-Control-Allow-Origin", "*")
                .end(type.startsWith("text/html") ? now.page : now.json);
    }

    private Rendered render(RoundView round, Predicate<HostName> shown) {
        PublicStatus status = PublicStatus.of(round, shown, ports.clock().instant());
        return new Rendered(ApiJson.of(status).encode(), StatusPage.of(status));
    }
}

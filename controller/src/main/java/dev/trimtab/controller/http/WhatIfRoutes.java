package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.status.ActiveProblems;
import dev.trimtab.operations.whatif.FailureForecast;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** What would happen if a CDN failed now. */
final class WhatIfRoutes {
    private static final int SHARED_FROM_NAMES = 3;
    private static final Duration USED_FOR = Duration.ofSeconds(10);
    private static final Duration AGE_MAX = Duration.ofMinutes(2);

    /** Shorter than a follower waits for the leader's answer. The calculation goes on for the next request. */
    private static final long WAIT_MILLIS = 1_500;

    private final ApiPorts ports;
    private final SharedResult<JsonObject> forecasts;

    WhatIfRoutes(Vertx vertx, ApiPorts ports) {
        this.ports = ports;
        this.forecasts = new SharedResult<>(vertx, "what-if", SHARED_FROM_NAMES, USED_FOR, AGE_MAX);
    }

    void answer(RoutingContext request) {
        RoundView round = ports.round();
        if (ActiveProblems.stopped(round, ports.clock().instant())) {
            ApiExchange.json(
                    request, 200, json(round, List.of(), "The control loop does not run, so no user would be moved."));
            return;
        }
        // After a freeze or an outage, an operator must not be told that users would move.
        List<Object> basis = List.of(
                round.spec().digest(), round.lease().isPresent(), unusable(round), SharedResult.interventions(round));
        String note = round.lease().isEmpty() && round.leader().leader().isPresent()
                ? "This controller does not lead, so it does not know whether the providers accept writes."
                : "";
        forecasts
                .of(
                        round,
                        basis,
                        () -> json(
                                round,
                                FailureForecast.of(round, ports.drills().runs().all()),
                                note))
                .timeout(WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .recover(failed -> failed instanceof TimeoutException
                        ? Future.succeededFuture(ApiJson.of(Answer.pendingAt(round.at())))
                        : Future.failedFuture(failed))
                .onSuccess(json -> ApiExchange.json(request, 200, json))
                .onFailure(request::fail);
    }

    /** The CDNs that cannot take users for most names. A single name that flaps must not start a calculation each time. */
    private static Set<CdnId> unusable(RoundView round) {
        Map<CdnId, Integer> balance = new HashMap<>();
        for (NameView name : round.names().values()) {
            name.verdicts()
                    .values()
                    .forEach(region -> region.forEach(
                            (cdn, verdict) -> balance.merge(cdn, verdict.state().usable() ? 1 : -1, Integer::sum)));
        }
        balance.values().removeIf(usable -> usable > 0);
        return Set.copyOf(balance.keySet());
    }

    private static JsonObject json(RoundView round, List<FailureForecast> all, String sentence) {
        return ApiJson.of(
                new Answer(round.at(), sentence, all.stream().map(Item::of).toList(), Optional.empty()));
    }

    record Answer(
            @JsonProperty("asOf") Instant asOf,
            @JsonProperty("sentence") String sentence,
            @JsonProperty("items") List<Item> items,

            @JsonProperty("pending") @JsonInclude(NON_ABSENT)
            Optional<Boolean> pending) {
        static Answer pendingAt(Instant asOf) {
            return new Answer(
                    asOf, "The answer is being calculated; ask again in a few seconds.", List.of(), Optional.of(true));
        }
    }

    record Item(
            @JsonUnwrapped FailureForecast forecast,
            @JsonProperty("destinations") List<Share> destinations,

            @JsonProperty("seconds") @JsonInclude(NON_ABSENT)
            Optional<Long> seconds,

            @JsonProperty("lastDrill") @JsonInclude(NON_ABSENT)
            Optional<LastDrill> lastDrill) {
        static Item of(FailureForecast forecast) {
            return new Item(
                    forecast,
                    forecast.destinations().entrySet().stream()
                            .map(to -> new Share(to.getKey(), to.getValue()))
                            .toList(),
                    forecast.time().map(Duration::toSeconds),
                    forecast.lastDrill()
                            .map(run -> new LastDrill(run.id(), run.drill().kind(), run.requestedAt())));
        }
    }

    record Share(
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("shareBp") int shareBp) {}

    record LastDrill(
            @JsonProperty("id") String id,
            @JsonProperty("kind") Drill.Kind kind,
            @JsonProperty("at") Instant at) {}
}

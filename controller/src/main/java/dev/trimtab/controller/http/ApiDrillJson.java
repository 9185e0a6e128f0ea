package dev.trimtab.controller.http;

import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillApproval;
import dev.trimtab.operations.drill.DrillFindings;
import dev.trimtab.operations.drill.DrillMeasurements;
import dev.trimtab.operations.drill.DrillResults;
import dev.trimtab.operations.drill.DrillRun;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;

/** Drill runs as JSON for the API. */
final class ApiDrillJson {
    /** A list has hundreds of runs, and a full failover thousands of names. */
    private static final int LISTED_NAMES_MAX = 1_000;

    private ApiDrillJson() {}

    static JsonObject of(DrillRun run) {
        return of(run, run.drill().names().size());
    }

    /** A run as an item of a list. */
    static JsonObject listed(DrillRun run) {
        return of(run, LISTED_NAMES_MAX);
    }

    private static JsonObject of(DrillRun run, int namesMax) {
        return new ApiJson()
                .put("id", run.id())
                .put("drill", drill(run.drill(), namesMax))
                .put("actor", run.actor())
                .put("reason", run.reason())
                .put("requestedAt", run.requestedAt())
                .put("stage", run.stage())
                .put("since", run.since())
                .putIfPresent("verdict", run.verdict())
                .putIfPresent("ending", run.outcome())
                .put("objectives", run.objectives().stream().map(ApiDrillJson::objective))
                .put("figures", DrillResults.figures(run))
                .put("curve", run.measured().curve())
                .put("samples", run.measured().samples())
                .putIfPresent("approval", run.approval().map(approval -> approval(run, approval)))
                .putIfPresent("pausedUntil", run.pause().map(DrillRun.Pause::until))
                .put("before", run.before())
                .put("during", run.during())
                .put("timeline", run.timeline())
                .put("findings", DrillFindings.of(run))
                .json();
    }

    private static ApiJson approval(DrillRun run, DrillApproval approval) {
        return new ApiJson()
                .put("plan", run.plan())
                .put("required", approval.required())
                .put("until", approval.until())
                .put("given", approval.given());
    }

    private static ApiJson objective(DrillMeasurements.Objective objective) {
        return new ApiJson()
                .put("what", objective.what())
                .put("limitSeconds", seconds(objective.limit()))
                .put("result", objective.result())
                .putIfPresent("seconds", objective.measured().map(ApiDrillJson::seconds));
    }

    private static ApiJson drill(Drill drill, int namesMax) {
        ApiJson json = new ApiJson()
                .put("kind", drill.kind())
                .put("name", drill.name())
                .put("cdn", drill.cdn())
                .put("regions", InterventionJson.orAll(drill.regions()));
        if (drill instanceof Drill.FullFailover) {
            json.put("names", drill.names().stream().limit(namesMax))
                    .put("namesInAll", drill.names().size());
        }
        return switch (drill) {
            case Drill.Live live ->
                json.putIfPresent("shareBp", Optional.of(live.shareBp()).filter(bp -> bp > 0))
                        .put("rampSeconds", seconds(live.ramp()))
                        .put("holdSeconds", seconds(live.hold()))
                        .put("maxSeconds", seconds(live.max()));
            case Drill.Shadow shadow -> json.put("fault", shadow.fault()).put("lastsSeconds", seconds(shadow.lasts()));
            case Drill.Tabletop tabletop -> json.put("incident", tabletop.incident());
            case Drill.CanaryRecord canary -> json;
            case Drill.RealFailover failover ->
                json.put("names", failover.names())
                        .put("namesInAll", failover.namesInAll())
                        .put("exposures", failover.exposures())
                        .put("approvedBy", failover.approvedBy())
                        .put("interventions", failover.interventions())
                        .put("configuration", failover.configuration());
            case Drill.Access access ->
                json.putIfPresent("person", access.person()).put("withinSeconds", seconds(access.within()));
        };
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1000.0;
    }
}

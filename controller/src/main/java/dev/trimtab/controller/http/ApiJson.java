package dev.trimtab.controller.http;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.controller.journal.EventJournal;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.status.ActiveProblem;
import dev.trimtab.operations.status.Blocker;
import dev.trimtab.operations.status.Remedy;
import dev.trimtab.sim.render.JsonOutput;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Maps records to answers of the API. Their fields have values as the code has them, and Jackson writes names and times as
 * texts, durations in milliseconds, shares in basis points, an empty {@code Optional} as null, streams as lists.
 */
final class ApiJson {
    /** A large installation's overview lists only this many names. */
    static final int NAMES_MAX = 100;

    private static final ObjectMapper MAPPER = new JsonOutput()
            .as(Verdict.State.class, Enum::name)
            .as(HealthState.class, Enum::name)
            .as(ShareDivision.class, division -> division.oneAnswer() ? "one-of" : "weights")
            .as(Duration.class, Duration::toMillis)
            .as(Plan.class, NameAnswers.SentPlan::of)
            .as(JsonObject.class, JsonObject::getMap)
            .as(JsonArray.class, JsonArray::getList)
            .as(ActiveProblem.Type.class, ActiveProblem.Type::word)
            .as(Blocker.Kind.class, Blocker.Kind::word)
            .as(Event.Type.class, Event.Type::word)
            .as(SyncStatus.State.class, SyncStatus.State::word)
            .as(EventJournal.Cursor.class, Object::toString)
            .as(Reading.class, one -> one instanceof Reading.Known(double value) ? value : null)
            .as(Remedy.class, RemedyRequest::of)
            .mapper();

    private ApiJson() {}

    static JsonObject of(Object record) {
        return new JsonObject(MAPPER.convertValue(record, new TypeReference<Map<String, Object>>() {}));
    }

    /** A run outside of a list, where the names of a full failover are not cut. */
    static JsonObject withAllNames(DrillRun run) {
        JsonObject json = of(run);
        if (run.drill() instanceof Drill.FullFailover all) {
            json.getJsonObject("drill").put("names", list(all.names()));
        }
        return json;
    }

    static JsonArray list(Collection<?> values) {
        return new JsonArray(MAPPER.convertValue(values, List.class));
    }
}

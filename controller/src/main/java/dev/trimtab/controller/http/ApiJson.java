package dev.trimtab.controller.http;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.controller.journal.EventJournal;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.link.message.ProbeEvidence;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillFinding;
import dev.trimtab.operations.drill.DrillFindings;
import dev.trimtab.operations.drill.DrillMeasurements;
import dev.trimtab.operations.drill.DrillResults;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.schedule.DrillCoverage;
import dev.trimtab.operations.status.ActiveProblem;
import dev.trimtab.operations.status.BlockedFailover;
import dev.trimtab.operations.status.CdnTraffic;
import dev.trimtab.operations.status.PublicStatus;
import dev.trimtab.operations.status.Remedy;
import dev.trimtab.operations.status.UnreadyTarget;
import dev.trimtab.sim.render.JsonOutput;
import dev.trimtab.store.Configurations;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An object in an answer of the API. Its fields take values as the code has them, and Jackson writes them: names and times as
 * texts, durations in milliseconds, shares in basis points, an empty {@code Optional} as null, streams as lists.
 */
final class ApiJson {
    /** The last fields of every intervention. */
    private static final String CLAIM = " actor=claim.actor reason=claim.reason since=claim.since until=claim.until"
            + " overrideRules=claim.overridesRules";

    /** The first fields of every drill. */
    private static final String DRILL = "kind name cdn regions*";

    /** The last fields of a drill that moves users. */
    private static final String LIVE =
            " shareBp?=givenShareBp rampSeconds=ramp.inSeconds holdSeconds=hold.inSeconds maxSeconds=max.inSeconds";

    /** Limits of names that are listed for one entry, because there can be thousands; the total is given too. */
    static final int NAMES_MAX = 100;

    private static final int UNREADY_NAMES_MAX = 20;
    private static final int DRILL_NAMES_MAX = 1_000;

    /**
     * Only records that have another shape in the API stand here; others need only {@code @JsonProperty}. If you rename a
     * component of one of these, every test of the API fails until you name it here.
     */
    private static final ObjectMapper MAPPER = new JsonOutput()
            .as(Verdict.State.class, Enum::name)
            .as(HealthState.class, Enum::name)
            .as(ShareDivision.class, division -> division.oneAnswer() ? "one-of" : "weights")
            .as(Duration.class, Duration::toMillis)
            .as(Plan.class, NameJson::plan)
            .as(ApiJson.class, object -> object.json)
            .as(JsonObject.class, JsonObject::getMap)
            .as(JsonArray.class, JsonArray::getList)
            .computed(
                    ActiveProblem.class,
                    "listedNames",
                    one -> one.affected().names().stream().limit(NAMES_MAX))
            .computed(ActiveProblem.class, "runbookPath", problem -> "/runbooks/" + problem.runbook())
            .computed(AddressFamily.class, "ipVersion", family -> family == AddressFamily.V4 ? "ipv4" : "ipv6")
            .computed(
                    BlockedFailover.class,
                    "listedNames",
                    one -> one.names().stream().limit(NAMES_MAX))
            .computed(Decision.class, "ruling", decision -> NameJson.ruling(decision.heldBy()))
            .computed(
                    Drill.class, "listedNames", drill -> drill.names().stream().limit(DRILL_NAMES_MAX))
            .computed(Drill.Live.class, "givenShareBp", live -> live.shareBp() > 0 ? live.shareBp() : null)
            .computed(DrillRun.class, "allFindings", DrillFindings::of)
            .computed(
                    DrillRun.class,
                    "approvalWithPlan",
                    run -> run.approval()
                            .map(approval -> JsonObject.of("plan", run.plan()).mergeIn(of(approval))))
            .computed(DrillRun.class, "figures", DrillResults::figures)
            .computed(Duration.class, "inSeconds", time -> time.toMillis() / 1000.0)
            .computed(Outcome.class, "failure", EvidenceJson::failure)
            .computed(Outcome.class, "word", EvidenceJson::outcome)
            .computed(Reading.class, "ifKnown", one -> one instanceof Reading.Known(double value) ? value : null)
            .computed(Remedy.class, "request", RemedyRequest::of)
            .computed(
                    SyncStatus.class,
                    "lastAccepted",
                    one -> one.acceptedAt().isAfter(Instant.EPOCH) ? one.acceptedAt() : null)
            .computed(SyncStatus.class, "nextAttempt", one -> one.attempts() > 0 ? one.retryAt() : null)
            .computed(
                    UnreadyTarget.class,
                    "listedNames",
                    one -> one.names().stream().limit(UNREADY_NAMES_MAX))
            .fields(
                    ActiveProblem.class,
                    "id type=type.word severity=severity.word names=listedNames"
                            + " namesInAll=affected.names.size cdns=affected.cdns regions=affected.regions"
                            + " shareBp=affected.shareBp errorsBp=affected.errorsBp since what action waitsFor help"
                            + " command=remedy.command request=remedy.request runbook=runbookPath sentence")
            .fields(
                    BlockedFailover.class,
                    "blocker=blocker.kind.word id=blocker.id why=blocker.why lift=blocker.lift.text"
                            + " names=listedNames namesInAll=names.size cdns shareBp since pages sentence")
            .fields(
                    CdnTraffic.class,
                    "cdn requestsPerSecond=readings.requests.ifKnown shareBp"
                            + " errorRatio=readings.errorRatio.ifKnown hitRatio=readings.hitRatio.ifKnown sentence")
            .fields(Configurations.Revision.class, "id=number.toString at actor reason")
            .fields(Convergence.class, "generation since sentence points")
            .fields(Convergence.Point.class, "afterMs=after following asked")
            .fields(Decision.class, "at move disposition because ruling rules planDigest=wanted.digest plan=wanted")
            .fields(Drill.Access.class, DRILL + " person? withinSeconds=within.inSeconds")
            .fields(Drill.CanaryRecord.class, DRILL)
            .fields(Drill.FullFailover.class, DRILL + " names=listedNames namesInAll=names.size" + LIVE)
            .fields(Drill.LiveDrain.class, DRILL + LIVE)
            .fields(Drill.OriginOnly.class, DRILL + LIVE)
            .fields(
                    Drill.RealFailover.class,
                    DRILL + " names namesInAll exposures approvedBy interventions configuration")
            .fields(Drill.Shadow.class, DRILL + " fault lastsSeconds=lasts.inSeconds")
            .fields(Drill.StandbyWarm.class, DRILL + LIVE)
            .fields(Drill.Tabletop.class, DRILL + " incident")
            .fields(
                    DrillCoverage.Cell.class,
                    "kind lastPassedAt?=passed.requestedAt run?=passed.id nextAt?=next overdue")
            .fields(
                    DrillFinding.class,
                    "id text state owner?=task.owner due?=task.due enteredBy?=task.actor enteredAt?=task.at"
                            + " closedBy?=closed.actor closedAt?=closed.at note?=closed.note")
            .fields(
                    DrillMeasurements.Objective.class,
                    "what limitSeconds=limit.inSeconds result seconds?=measured.inSeconds")
            .fields(
                    DrillRun.class,
                    "id drill actor reason requestedAt stage since verdict? ending?=outcome objectives"
                            + " figures curve=measured.curve samples=measured.samples approval?=approvalWithPlan"
                            + " pausedUntil?=pause.until before during timeline findings=allFindings")
            .fields(
                    EventJournal.Entry.class,
                    "id=id.toString type=event.type.word severity=event.type.severity at=event.at name=event.name"
                            + " sentence=event.sentence facts=event.facts")
            .fields(Intervention.Drain.class, "id kind:drain cdn names* regions* lastResort" + CLAIM)
            .fields(Intervention.Freeze.class, "id kind:freeze name* scope" + CLAIM)
            .fields(Intervention.Pin.class, "id kind:pin name region* shares" + CLAIM)
            .fields(
                    ProbeEvidence.class,
                    "at cdn=result.check.target.cdn host=result.check.host probe=result.check.probe"
                            + " family=result.check.family.ipVersion turn=result.turn outcome=result.outcome.word"
                            + " class=result.outcome.failure detail=result.detail before address protocol"
                            + " phases=result.phases headers certificates=chain notes body")
            .fields(PublicStatus.class, "asOf=at state incidents services moreServices=more")
            .fields(PublicStatus.Incident.class, "state since sentence hosts hostsInAll=inAll")
            .fields(Publication.class, "generation move at plan")
            .fields(
                    SyncStatus.class,
                    "provider state=state.word generation acceptedAt=lastAccepted held=held.shares"
                            + " verification attempts retryAt=nextAttempt trouble")
            .fields(TargetState.Drained.class, "state:drained intervention=interventionId")
            .fields(TargetState.Eased.class, "state:eased capBp steppedAt cleanSince")
            .fields(TargetState.In.class, "state:in")
            .fields(TargetState.Out.class, "state:out since holdDownMs=holdDown cleanSince returnsAt")
            .fields(TargetState.Returning.class, "state:returning capBp steppedAt")
            .fields(TimelineItem.class, "id=position.toString at=position.at kind type severity name? actor? sentence")
            .fields(UnreadyTarget.class, "cdn kind names=listedNames namesInAll=names.size sentence")
            .fields(Verdict.class, "cdn=target.cdn state since cause reporting agreeing reason attribution votes")
            .fields(Verification.Converged.class, "state:converged detail=sentence")
            .fields(Verification.Diverged.class, "state:diverged detail=what")
            .fields(Verification.Spreading.class, "state:spreading detail=what")
            .fields(Verification.Unseen.class, "state:unseen detail=why")
            .fields(Vote.class, "vantage network family state since cause reason")
            .mapper();

    private final JsonObject json = new JsonObject();

    ApiJson put(String field, @Nullable Object value) {
        // Most values need no conversion, and a list of names has half a million of them.
        json.put(
                field,
                switch (value) {
                    case null -> null;
                    case String text -> text;
                    case Integer number -> number;
                    case Boolean flag -> flag;
                    default -> MAPPER.convertValue(value, Object.class);
                });
        return this;
    }

    /** Leaves the field out when there is no value. */
    ApiJson putIfPresent(String field, Optional<?> value) {
        return value.isPresent() ? put(field, value) : this;
    }

    JsonObject json() {
        return json;
    }

    static JsonObject of(Object record) {
        return new ApiJson().put("value", record).json.getJsonObject("value");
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
        return new ApiJson().put("values", values).json.getJsonArray("values");
    }
}

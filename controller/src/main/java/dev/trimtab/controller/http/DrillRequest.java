package dev.trimtab.controller.http;

import dev.trimtab.config.IncidentIndex;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.DrillTemplate;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.round.DrillPreflight;
import dev.trimtab.operations.schedule.DrillTemplates;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses a drill from a request's body, or reports all errors in it at once. */
final class DrillRequest extends RequestBody {
    private static final List<String> OF_ALL_KINDS = List.of("kind", "cdn", "regions", "reason", "limits");
    private static final List<String> WITH_USERS = List.of("ramp", "hold", "max", "approvals", "guardrails");

    private final RoundView round;

    DrillRequest(RequestSchema.Checked body, RoundView round) {
        super(body, round.spec(), round.steeredRegions());
        this.round = round;
    }

    /** @throws ApiProblem with all errors when the body describes no valid drill */
    DrillRun run(String id, String actor, Instant now) {
        Drill.Kind kind = kind();
        Optional<NameSpec> spec = name("name");
        if (text("name").isEmpty() && kind != Drill.Kind.FULL_FAILOVER) {
            fault("/name", "is required: a configured name");
        }
        Optional<CdnId> target = cdn();
        if (spec.isPresent()
                && target.isPresent()
                && spec.get().target(target.get()).isEmpty()) {
            fault("/cdn", spec.get().name() + " has no target at " + target.get());
        }
        SortedSet<RegionId> regions = regions();
        String reason = reason();
        DrillTemplate.Action action = action(kind);
        requireNoFaults();
        CdnId cdn = target.orElseThrow();
        List<SteeredName> names = spec.map(one -> List.of(one.name())).orElseGet(() -> namesOn(cdn, regions));
        DrillRun run = DrillRun.accepted(
                id,
                DrillTemplates.drill(kind, action, names, cdn, regions, round, now),
                DrillTemplates.limits(
                        objectives(),
                        DrillTemplates.guardrails(action).filter(any -> body().containsKey("guardrails"))),
                actor,
                reason,
                new TreeMap<>(),
                new TreeMap<>(),
                now);
        int approvals = body().getInteger("approvals", 0);
        return approvals == 0 ? run : run.awaiting(approvals, DrillTemplate.Approvals.USUALLY_WITHIN);
    }

    private static List<String> fields(Drill.Kind kind) {
        List<String> own = switch (kind) {
            case TABLETOP -> List.of("name", "incident");
            case ACCESS -> List.of("name", "person", "within");
            case SHADOW -> List.of("name", "fault", "lasts");
            case CANARY_RECORD -> List.of("name");
            case STANDBY_WARM, ORIGIN_ONLY -> with(WITH_USERS, List.of("name", "shareBp"));
            case LIVE_DRAIN -> with(WITH_USERS, List.of("name"));
            case FULL_FAILOVER -> WITH_USERS;
            case REAL_FAILOVER -> List.of();
        };
        return with(OF_ALL_KINDS, own);
    }

    private static List<String> with(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    /** Without a valid kind, the other fields are checked as those of a live drain. */
    private Drill.Kind kind() {
        Optional<Drill.Kind> given = text("kind").flatMap(Drill.Kind::named);
        given.ifPresent(kind -> body().fieldNames().stream()
                .filter(field -> !fields(kind).contains(field))
                .forEach(field -> fault("/" + field, "does not belong to a drill of kind " + kind.word())));
        return given.orElse(Drill.Kind.LIVE_DRAIN);
    }

    private DrillTemplate.Action action(Drill.Kind kind) {
        return switch (kind) {
            case TABLETOP -> {
                String incident = text("incident").orElse("");
                IncidentIndex.objection(incident).ifPresent(why -> fault("/incident", why));
                yield new DrillTemplate.ReplayIncident(incident);
            }
            case ACCESS ->
                new DrillTemplate.AwaitCheckIn(
                        text("person"),
                        time(body(), "within").orElse(Duration.ofMinutes(DrillTemplate.AwaitCheckIn.WITHIN_MINUTES)));
            case SHADOW -> injectFault();
            case CANARY_RECORD -> new DrillTemplate.MoveCanaryRecord();
            case STANDBY_WARM, LIVE_DRAIN, FULL_FAILOVER, ORIGIN_ONLY -> moveUsers(kind);
            case REAL_FAILOVER ->
                throw new IllegalStateException("a real failover is not a kind that can be requested");
        };
    }

    private DrillTemplate.InjectFault injectFault() {
        FailureClass fault = failureClass().orElse(FailureClass.STATUS);
        Duration lasts = time(body(), "lasts").orElse(Duration.ofMinutes(DrillTemplate.InjectFault.LASTS_MINUTES));
        if (lasts.isZero() || lasts.compareTo(Drill.Shadow.MAX) > 0) {
            fault("/lasts", "must be 1s to " + Drill.Shadow.MAX.toHours() + "h");
        }
        return new DrillTemplate.InjectFault(fault, lasts);
    }

    private DrillTemplate.MoveUsers moveUsers(Drill.Kind kind) {
        DrillTemplate.Times times =
                DrillTemplate.Times.of(kind.word(), time(body(), "ramp"), time(body(), "hold"), time(body(), "max"));
        if (!times.valid()) {
            fault("/max", DrillTemplate.Times.RULE);
        }
        Optional<Integer> share = Optional.ofNullable(body().getInteger("shareBp"));
        if (kind == Drill.Kind.STANDBY_WARM
                && share.filter(bp -> bp < Drill.StandbyWarm.SHARE_MIN_BP || bp > Drill.StandbyWarm.SHARE_MAX_BP)
                        .isPresent()) {
            fault(
                    "/shareBp",
                    "must be " + Drill.StandbyWarm.SHARE_MIN_BP + " to " + Drill.StandbyWarm.SHARE_MAX_BP
                            + ", which is " + DrillTemplate.MoveUsers.STANDBY_PERCENTS + " %");
        }
        JsonObject guardrails = body().getJsonObject("guardrails", new JsonObject());
        return new DrillTemplate.MoveUsers(
                share,
                times,
                Optional.ofNullable(guardrails.getInteger("errorRatioBp")),
                Optional.ofNullable(guardrails.getLong("latencyMs")).map(Duration::ofMillis),
                Optional.ofNullable(guardrails.getLong("originRps")));
    }

    private List<SteeredName> namesOn(CdnId cdn, SortedSet<RegionId> regions) {
        List<SteeredName> names = DrillPreflight.namesOn(round, cdn, regions);
        if (names.isEmpty()) {
            throw new ApiProblem(
                    ApiProblem.Code.CONFLICT, "the drill cannot start: " + DrillTemplates.withoutNames(cdn));
        }
        return names;
    }

    private Optional<FailureClass> failureClass() {
        String word = text("fault").orElse(DrillTemplate.InjectFault.USUAL_FAULT);
        Optional<FailureClass> fault = Arrays.stream(FailureClass.values())
                .filter(known -> known.word().equals(word))
                .findFirst();
        if (fault.isEmpty()) {
            fault(
                    "/fault",
                    "must be one of "
                            + Arrays.stream(FailureClass.values())
                                    .map(FailureClass::word)
                                    .collect(Collectors.joining(", "))
                            + ", was " + quoted(word));
        }
        return fault;
    }

    private DrillTemplate.Objectives objectives() {
        JsonObject limits = body().getJsonObject("limits", new JsonObject());
        return new DrillTemplate.Objectives(
                time(limits, "detected"),
                time(limits, "decided"),
                time(limits, "applied"),
                time(limits, "followed"),
                time(limits, "restored"));
    }

    private static Optional<Duration> time(JsonObject in, String field) {
        return Optional.ofNullable(in.getString(field)).flatMap(RequestBody::duration);
    }
}

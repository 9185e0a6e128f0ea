package dev.trimtab.controller.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.DrillTemplate;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.operations.drill.DrillCommands.Answer;
import dev.trimtab.operations.drill.DrillFinding;
import dev.trimtab.operations.drill.DrillFindings;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.round.DrillPreflight;
import dev.trimtab.operations.schedule.DrillCoverage;
import dev.trimtab.operations.schedule.DrillTemplates;
import dev.trimtab.sim.render.JsonOutput;
import dev.trimtab.sim.shadow.ShadowDrill;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Starts, shows and changes drill runs. The control loop carries out live drills; a shadow drill finishes before the
 * response. Methods block.
 */
final class DrillRoutes {
    /** Attempts to store a change, because other changes of the run can conflict with it. */
    private static final int ATTEMPTS = 5;

    private final ApiPorts ports;
    private final SortableId ids = new SortableId();
    private final Semaphore shadows = new Semaphore(1);

    DrillRoutes(ApiPorts ports) {
        this.ports = ports;
    }

    /** All runs of a name and a CDN, if they are given; the newest first. */
    JsonObject list(ListPage page, Optional<SteeredName> name, Optional<String> cdn) {
        ListPage.Part<DrillRun> part = page.of(
                ports.drills().runs().all().stream()
                        .filter(run -> name.filter(
                                        wanted -> !run.drill().names().contains(wanted))
                                .isEmpty())
                        .filter(run -> cdn.filter(wanted ->
                                        !wanted.equals(run.drill().cdn().value()))
                                .isEmpty())
                        .toList(),
                run -> ListPage.position(run.requestedAt(), run.id()),
                Comparator.reverseOrder());
        return ApiJson.of(part);
    }

    /** For each name, every kind of drill. */
    JsonObject coverage(ListPage page, Optional<SteeredName> wanted) {
        RoundView round = ports.round();
        DrillCoverage coverage = new DrillCoverage(
                round, ports.drills().runs().all(), ports.clock().instant());
        ListPage.Part<SteeredName> part = page.of(
                round.spec().names().keySet().stream()
                        .filter(name -> wanted.map(name::equals).orElse(true))
                        .toList(),
                SteeredName::value,
                Comparator.naturalOrder());
        return ApiJson.of(part.map(name -> new NameCoverage(name, coverage.of(name))));
    }

    record NameCoverage(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("kinds") List<DrillCoverage.Cell> kinds) {}

    DrillRun run(String id) {
        return ports.drills().runs().all().stream()
                .filter(run -> run.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new ApiProblem(ApiProblem.Code.NOT_FOUND, "this drill run does not exist"));
    }

    private DrillRun parse(RequestSchema.Checked body, String actor, Optional<IdempotencyKey> key) {
        Instant now = ports.clock().instant();
        String id = key.map(one -> one.id("drill")).orElseGet(() -> ids.next("drill", now));
        DrillRun asked = new DrillRequest(body, ports.round()).run(id, actor, now);
        return DrillTemplates.withApprovals(asked, ports.round().spec());
    }

    private DrillPreflight preflight(DrillRun run) {
        return DrillPreflight.of(
                ports.round(),
                run,
                ports.interventions().forSteering(),
                ports.drills().runs().all(),
                ports.clock().instant());
    }

    /** Shows whether the drill may start and what it would do. */
    JsonObject preview(RequestSchema.Checked body, String actor) {
        DrillRun run = parse(body, actor, Optional.empty());
        DrillPreflight preflight = preflight(run);
        DrillRun shown = preflight.objections().isEmpty() ? shown(run) : run;
        // A simulation changes nothing, so its preview is the drill itself.
        return shown.ended() ? ApiJson.withAllNames(shown) : ApiJson.of(preflight);
    }

    /** Starts a drill, or shows the run that an earlier request with the same key has started. */
    JsonObject start(RequestSchema.Checked body, String actor, Optional<IdempotencyKey> key) {
        return ApiJson.withAllNames(key.flatMap(this::startedWith)
                .or(() -> start(parse(body, actor, key)))
                .or(() -> key.flatMap(this::startedWith))
                .orElseThrow(IdempotencyKey::reused));
    }

    /**
     * Checks and stores a run that was just requested.
     *
     * @return empty when a run with its id exists already
     * @throws ApiProblem when it may not start
     */
    Optional<DrillRun> start(DrillRun requested) {
        DrillPreflight preflight = preflight(requested);
        if (!preflight.objections().isEmpty()) {
            throw new ApiProblem(
                    ApiProblem.Code.CONFLICT,
                    "the drill cannot start: " + String.join("; ", preflight.objections()),
                    new ApiProblem.Refusal(preflight.objections(), List.of()));
        }
        DrillRun run = shown(requested.from(preflight.before(), preflight.during()));
        audited(run.id() + " start", "start", run, run.actor(), run.drill().subject() + ": " + run.reason());
        if (!StoreResponses.write(() -> ports.drills().runs().put(run))) {
            return Optional.empty();
        }
        if (run.stage() == DrillRun.Stage.AWAITING_APPROVAL) {
            announce(Event.Type.DRILL_PROGRESS, run);
        }
        ports.wake().run();
        return Optional.of(run);
    }

    private Optional<DrillRun> startedWith(IdempotencyKey key) {
        return key.created("drill", ports.drills().runs().all(), DrillRun::id);
    }

    private DrillRun shown(DrillRun run) {
        Drill drill = run.drill();
        if (!(drill instanceof Drill.Shadow || drill instanceof Drill.Tabletop)) {
            return run;
        }
        return runShadow(drill)
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.CONFLICT,
                        "the " + drill.kind().word() + " drill cannot run: " + drill.name()
                                + " is not published yet, or no agent has probed it"))
                .of(run);
    }

    /** Runs one shadow drill at a time, because each one needs a CPU core for some seconds. */
    private Optional<ShadowDrill.Shown> runShadow(Drill shadow) {
        if (!shadows.tryAcquire()) {
            throw new ApiProblem(ApiProblem.Code.CONFLICT, "another drill runs on a copy; try again in a moment");
        }
        try {
            return ports.drills().shadow().show(shadow);
        } finally {
            shadows.release();
        }
    }

    /**
     * What an operator wants to do with a run.
     *
     * @param verb for the audit log
     */
    record Command(String verb, Change change) {}

    /** The run after a command. */
    interface Change {
        Answer of(DrillRun run, String actor, Instant now);
    }

    Command abort() {
        return new Command("abort", (run, actor, now) -> new Answer.Done(run.aborted(actor, now)));
    }

    Command pause(JsonObject body) {
        Duration longest = RequestBody.duration(body.getString("ttl", DrillTemplate.Times.PAUSE_MINUTES + "m"))
                .orElseThrow();
        return new Command("pause", (run, actor, now) -> DrillCommands.pause(run, actor, longest, now));
    }

    Command resume() {
        return new Command("resume", DrillCommands::resume);
    }

    Command approve(JsonObject body) {
        return new Command(
                "approve", (run, actor, now) -> DrillCommands.approve(run, actor, body.getString("plan"), now));
    }

    Command checkIn() {
        return new Command(
                "check-in",
                (run, actor, now) -> DrillCommands.checkIn(
                        run,
                        actor,
                        DrillPreflight.drainObstacle(
                                ports.round(),
                                run.drill(),
                                ports.interventions().forSteering(),
                                now),
                        now));
    }

    /** Shows the run as it would be after a command. */
    JsonObject preview(String id, String actor, Command command) {
        return ApiJson.withAllNames(changed(run(id), actor, command));
    }

    private DrillRun changed(DrillRun run, String actor, Command command) {
        if (run.real() && !command.verb.startsWith(DrillReports.FINDING)) {
            throw new ApiProblem(ApiProblem.Code.CONFLICT, "this run only records a real failover; it moves no users");
        }
        return switch (command.change.of(run, actor, ports.clock().instant())) {
            case Answer.Done(DrillRun next) -> next;
            case Answer.Refused(String why) -> throw new ApiProblem(ApiProblem.Code.CONFLICT, why);
        };
    }

    /** Carries out a command. A repeated one changes nothing. */
    JsonObject apply(String id, String actor, Command command) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            DrillRun run = run(id);
            DrillRun next = changed(run, actor, command);
            if (next.revision() == run.revision()) {
                return ApiJson.withAllNames(run);
            }
            Optional<String> finding = DrillFindings.changed(run, next).map(DrillFinding::sentence);
            if (attempt == 0) {
                audited(
                        id + " " + command.verb + " " + run.revision(),
                        command.verb,
                        run,
                        actor,
                        finding.orElse(
                                next.timeline().getLast().sentence() + ", in stage " + JsonOutput.word(run.stage())));
            }
            if (StoreResponses.write(() -> ports.drills().runs().put(next))) {
                if (finding.isEmpty()) {
                    announce(next.eventAfter(run), next);
                }
                ports.wake().run();
                return ApiJson.withAllNames(next);
            }
        }
        throw new ApiProblem(
                ApiProblem.Code.CONFLICT, "drill run " + id + " was changed concurrently several times; try again");
    }

    private void announce(Event.Type type, DrillRun run) {
        ports.journal().accept(run.event(type, ports.clock().instant()));
    }

    private void audited(String id, String verb, DrillRun run, String actor, String sentence) {
        StoreResponses.run(() -> ports.audit()
                .append(new AuditEntry(id, ports.clock().instant(), actor, "drill." + verb, run.id(), sentence)));
    }
}

package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.event.PrintableText;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillAudit;
import dev.trimtab.operations.drill.DrillFinding;
import dev.trimtab.operations.drill.DrillFindings;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.sim.render.DrillPage;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The report of a run, and the commands for its findings. */
final class DrillReports {
    /** Begins the verb of each command for findings, the only commands that a real failover takes. */
    static final String FINDING = "finding-";

    private static final int TEXT_CHARACTERS_MAX = 1_000;
    private static final int OWNER_CHARACTERS_MAX = 100;

    private DrillReports() {}

    /** What a report has beside the fields of its run. Only a real failover has interventions in force. */
    @JsonInclude(NON_ABSENT)
    record Appendix(
            @JsonProperty("inForce") Optional<List<InForce>> inForce,
            @JsonProperty("audit") Optional<DrillAudit> audit) {}

    record InForce(
            @JsonProperty("id") String id,
            @JsonProperty("sentence") String sentence) {}

    static JsonObject json(DrillRun run, ApiPorts ports) {
        return json(run, ports, Optional.empty());
    }

    private static JsonObject json(DrillRun run, ApiPorts ports, Optional<DrillAudit> audit) {
        List<InForce> inForce = inForce(run, ports).stream()
                .map(one -> new InForce(one.id(), one.sentence()))
                .toList();
        return ApiJson.withAllNames(run)
                .mergeIn(ApiJson.of(new Appendix(run.real() ? Optional.of(inForce) : Optional.empty(), audit)));
    }

    /** With the audit entries of the run. Blocks. */
    static JsonObject withAudit(DrillRun run, ApiPorts ports) {
        return json(run, ports, Optional.of(DrillAudit.read(run, ports.audit()::select)));
    }

    /** Blocks. */
    static String page(DrillRun run, ApiPorts ports) {
        return DrillPage.of(
                run,
                inForce(run, ports),
                DrillAudit.read(run, ports.audit()::select),
                ports.clock().instant());
    }

    private static List<Intervention> inForce(DrillRun run, ApiPorts ports) {
        Instant now = ports.clock().instant();
        return run.drill() instanceof Drill.RealFailover failover
                ? failover.inForce(ports.interventions().all(), now)
                : List.of();
    }

    static DrillRoutes.Command add(JsonObject body) {
        List<ApiProblem.Fault> faults = new ArrayList<>();
        Optional<String> known = Optional.ofNullable(body.getString("finding"));
        if (known.isPresent() && body.containsKey("text")) {
            faults.add(new ApiProblem.Fault("/text", "belongs to a new finding; leave out either text or finding"));
        }
        String text = known.isPresent() ? "" : line(body, "text", TEXT_CHARACTERS_MAX, faults);
        String owner = line(body, "owner", OWNER_CHARACTERS_MAX, faults);
        Optional<LocalDate> due = due(body, faults);
        requireNone(faults);
        return new DrillRoutes.Command(FINDING + (known.isPresent() ? "assign" : "add"), (run, actor, now) -> {
            DrillFinding.Task task = new DrillFinding.Task(owner, due.orElseThrow(), actor, now);
            return known.map(id -> DrillFindings.assign(run, id, task))
                    .orElseGet(() -> DrillFindings.add(run, text, task));
        });
    }

    static DrillRoutes.Command close(JsonObject body) {
        List<ApiProblem.Fault> faults = new ArrayList<>();
        String note = line(body, "note", TEXT_CHARACTERS_MAX, faults);
        requireNone(faults);
        return new DrillRoutes.Command(
                FINDING + "close",
                (run, actor, now) ->
                        DrillFindings.close(run, body.getString("finding"), new DrillFinding.Closed(actor, now, note)));
    }

    private static String line(JsonObject body, String field, int most, List<ApiProblem.Fault> faults) {
        String line = PrintableText.line(body.getString(field, "")).strip();
        if (line.isEmpty() || line.length() > most) {
            faults.add(new ApiProblem.Fault("/" + field, "must have 1 to " + most + " characters"));
        }
        return line;
    }

    private static Optional<LocalDate> due(JsonObject body, List<ApiProblem.Fault> faults) {
        try {
            return Optional.of(LocalDate.parse(body.getString("due")));
        } catch (DateTimeParseException noDate) {
            faults.add(new ApiProblem.Fault("/due", "must be a date that exists, such as 2027-01-31"));
            return Optional.empty();
        }
    }

    private static void requireNone(List<ApiProblem.Fault> faults) {
        if (!faults.isEmpty()) {
            throw ApiProblem.invalid(faults);
        }
    }
}

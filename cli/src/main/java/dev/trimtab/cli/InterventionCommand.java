package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import picocli.CommandLine.Option;

/** Starts an intervention: limited in time, with a reason, and after showing its effect. */
abstract class InterventionCommand extends ChangeCommand {
    @Option(
            names = "--ttl",
            required = true,
            paramLabel = "TIME",
            description = "Duration such as 90s, 30m, 2h or 1d; at most 7d.")
    String ttl = "";

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            description = "Reason, recorded in the audit log.")
    String reason = "";

    /** The operation that starts this kind of intervention. */
    abstract Operation start();

    /** The request body without duration and reason. */
    abstract ObjectNode body();

    /** Whether the user must review the plan at a terminal and confirm, even if it endangers no users. */
    boolean needsConfirmation() {
        return false;
    }

    void show(JsonNode plan, Output output) {
        PlanText.print(plan, output);
    }

    @Override
    final ExitCode run(Client client, Output output) {
        ObjectNode body = body().put("ttl", ttl).put("reason", reason);
        if (dryRun) {
            JsonNode plan = client.dryRun().call(start().request(), body);
            if (!output.printed(plan)) {
                show(plan, output);
            }
            warn(plan);
            return plan.path("allowed").asBoolean() ? ExitCode.OK : ExitCode.SAFETY_RULE;
        }
        boolean reviewed = false;
        if (asks()) {
            JsonNode plan = client.dryRun().call(start().request(), body);
            // If a safety rule refuses the plan, the request below fails with its reason.
            reviewed = plan.path("allowed").asBoolean() && (needsConfirmation() || endangersUsers(plan));
            if (reviewed) {
                show(plan, output);
                warn(plan);
                if (!agreed("Do this now?")) {
                    return ExitCode.ERROR;
                }
                body.set("expectPlanDigest", plan.path("planDigest"));
            }
        }
        JsonNode started = client.call(start().request(), body);
        if (!output.printed(started)) {
            output.line(text(started.path("id")) + "  " + text(started.path("state")) + " until "
                    + Output.readable(text(started.path("until")))
                    + (started.path("durable").asText().equals("local")
                            ? "  (stored on one controller's disk until the store is available again)"
                            : ""));
            if (!reviewed) {
                show(started.path("plan"), output);
            }
        }
        if (!reviewed) {
            warn(started.path("plan"));
        }
        return ExitCode.OK;
    }
}

package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.spec.DrillTemplate.AwaitCheckIn;
import dev.trimtab.core.spec.DrillTemplate.InjectFault;
import dev.trimtab.core.spec.DrillTemplate.MoveUsers;
import dev.trimtab.core.spec.DrillTemplate.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "start",
        description = {
            "Start a drill for one CDN. The kinds, with the least risk first:",
            "tabletop: replay a known incident on a copy of the control loop.",
            "access: time how long the person on call needs to try a drain.",
            "shadow: simulate a fault on a copy of the control loop.",
            "canary-record: move a test record at every provider.",
            "standby-warm: send " + MoveUsers.STANDBY_PERCENTS + " per cent of the users to the CDN.",
            "live-drain: move the users of one name off the CDN, and back.",
            "full-failover: the same for all names.",
            "origin-only: send users straight to the origin, within its capacity."
        },
        footer = {
            "",
            "A ramp has five steps. Each moves a fifth of the users, or with full-failover a fifth of the names. Users return only while the signals of the CDN are known and show few errors.",
            "A simulation ends as inconclusive after 25 seconds. A tabletop drill plays at most 24 hours. Its times count from when half of the probes fail, or from the first errors if the control loop reacts earlier.",
            "canary-record fails if a provider refuses, its name servers do not follow within 2 minutes, a hold record stops writes, or the test name has other records. A freeze or a real failure ends it as inconclusive. It does not start for an observed name.",
            "Exit 5: the drill may not start. 8: it failed.",
            "Example: trimtab drill start shadow edge-a --name www.example.com \\",
            "           --reason \"monthly drill\""
        })
final class DrillStartCommand extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "KIND", description = "One of the kinds above.")
    String kind = "";

    @Parameters(index = "1", paramLabel = "CDN")
    String cdn = "";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            converter = NameArgument.class,
            description = "The name to drill; required, except for full-failover.")
    String name = "";

    @Option(names = "--region", paramLabel = "REGION", description = "Only this region (repeatable; default: all).")
    List<String> regions = new ArrayList<>();

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            description = "Reason, recorded in the audit log.")
    String reason = "";

    @Option(
            names = "--ramp",
            paramLabel = "TIME",
            description = "With users: time from the first to the last step (default " + Times.RAMP_SECONDS + "s; "
                    + Times.SLOW_RAMP_MINUTES + "m for full-failover and origin-only).")
    String ramp = "";

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            description = "With users: how long they stay (default " + Times.HOLD_MINUTES + "m; "
                    + Times.STANDBY_HOLD_MINUTES + "m for standby-warm).")
    String hold = "";

    @Option(
            names = "--max",
            paramLabel = "TIME",
            description = "With users: they return after this time in any case (default ramp + hold + "
                    + Times.MARGIN_MINUTES + "m).")
    String max = "";

    @Option(
            names = "--fault",
            paramLabel = "CLASS",
            description = "shadow: failure class such as status, timeout or challenge (default "
                    + InjectFault.USUAL_FAULT + ").")
    String fault = "";

    @Option(
            names = "--lasts",
            paramLabel = "TIME",
            description = "shadow: duration of the fault (default " + InjectFault.LASTS_MINUTES + "m).")
    String lasts = "";

    @Option(
            names = "--share",
            paramLabel = "PERCENT",
            description = "standby-warm: " + MoveUsers.STANDBY_PERCENTS + " (default " + MoveUsers.STANDBY_MIN_PERCENT
                    + "). origin-only: default all that the origin can take.")
    String share = "";

    @Option(
            names = "--approvals",
            paramLabel = "N",
            description = "With users: wait until this many other people have approved.")
    @Nullable
    Integer approvals;

    @Option(
            names = "--max-errors",
            paramLabel = "PERCENT",
            description = "With users: stop above this error ratio (default: the limit of the CDN's signal).")
    String maxErrors = "";

    @Option(names = "--max-latency-ms", paramLabel = "N", description = "With users: stop when probes take longer.")
    @Nullable
    Integer maxLatencyMs;

    @Option(
            names = "--max-origin-rps",
            paramLabel = "N",
            description = "With users: stop above this load at the origin (default: its capacity less the headroom).")
    @Nullable
    Integer maxOriginRps;

    @Option(
            names = "--limit",
            paramLabel = "WHAT=TIME",
            description = "Time limit of an objective: detected, decided, applied, followed or restored (repeatable).")
    Map<String, String> limits = new TreeMap<>();

    @Option(names = "--incident", paramLabel = "NAME", description = "tabletop: an incident of the library.")
    String incident = "";

    @Option(
            names = "--person",
            paramLabel = "TOKEN-NAME",
            description =
                    "access: who must check in (default: anybody). An emergency account can check in for any person.")
    String person = "";

    @Option(
            names = "--within",
            paramLabel = "TIME",
            description = "access: the time limit (default " + AwaitCheckIn.WITHIN_MINUTES + "m).")
    String within = "";

    @Override
    ExitCode run(Client client, Output output) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("kind", kind).put("cdn", cdn).put("reason", reason);
        put(body, "name", name);
        body.set("regions", PlanText.strings(regions));
        put(body, "ramp", ramp);
        put(body, "hold", hold);
        put(body, "max", max);
        put(body, "fault", fault);
        put(body, "lasts", lasts);
        put(body, "incident", incident);
        put(body, "person", person);
        put(body, "within", within);
        put(body, "shareBp", basisPoints("--share", share));
        put(body, "approvals", approvals);
        limits.forEach((what, time) -> body.withObjectProperty("limits").put(what, time));
        ObjectNode guardrails = body.objectNode();
        put(guardrails, "errorRatioBp", basisPoints("--max-errors", maxErrors));
        put(guardrails, "latencyMs", maxLatencyMs);
        put(guardrails, "originRps", maxOriginRps);
        if (!guardrails.isEmpty()) {
            body.set("guardrails", guardrails);
        }
        JsonNode answer = client.call(Operation.START_DRILL.request(), body);
        if (output.printed(answer)) {
            return exit(answer);
        }
        if (answer.has("objections")) {
            DrillText.dryRun(answer, output);
        } else {
            DrillText.print(answer, output);
        }
        return exit(answer);
    }

    private static ExitCode exit(JsonNode answer) {
        return answer.path("objections").isEmpty() ? DrillText.exit(answer) : ExitCode.CONFLICT;
    }

    private static @Nullable Integer basisPoints(String option, String percent) {
        return percent.isEmpty()
                ? null
                : PinCommand.percent(option, percent).movePointRight(2).intValueExact();
    }

    private static void put(ObjectNode body, String field, @Nullable Integer value) {
        if (value != null) {
            body.put(field, value);
        }
    }

    private static void put(ObjectNode body, String field, String value) {
        if (!value.isEmpty()) {
            body.put(field, value);
        }
    }
}

package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.config.AmountParser;
import dev.trimtab.text.Counts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The test that {@code helm test} runs. */
@Command(
        name = "selftest",
        description = "Test an installation without changing anything: wait until it can steer, query its embedded"
                + " DNS server, and make a dry run of a drain.",
        footer = {
            "",
            "Exit 11: the installation cannot steer. 1: the DNS server does not answer. 6: no CDN can be drained.",
            "",
            "Example: trimtab selftest --wait 3m"
        })
final class SelfTestCommand extends ApiCommand {
    /** Enough for the first probes of the other targets. A target that stays unknown must not use up a long --wait. */
    private static final Duration FIRST_PROBES_MAX = Duration.ofMinutes(1);

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait until the installation is ready (default ${DEFAULT-VALUE}).")
    String patience = "3m";

    @Option(
            names = "--dns",
            paramLabel = "HOST:PORT",
            defaultValue = "${env:TRIMTAB_DNS_SERVER}",
            description = "The embedded DNS server (env TRIMTAB_DNS_SERVER). Without it, DNS is not tested.")
    @Nullable
    String dns;

    @Override
    ExitCode run(Client client, Output output) {
        Duration wait = AmountParser.duration(patience)
                .orElseThrow(() -> new CliFailure(ExitCode.USAGE, "--wait is not a duration such as 90s"));
        Optional<DnsQuestion> question =
                Optional.ofNullable(dns).filter(server -> !server.isEmpty()).map(DnsQuestion::to);
        Waiting ready = waiting(wait);
        JsonNode first = ready.until(() -> client.call(Operation.OVERVIEW.request()), SelfTestCommand::canSteer);
        // The DNS server keeps its time to answer, however long the probes take.
        Duration forDns = ready.left();
        JsonNode overview = canSteer(first) ? probed(client, first, ready.atMost(FIRST_PROBES_MAX)) : first;
        if (!output.printed(overview)) {
            StatusText.print(overview, client.server(), output);
        }
        if (!canSteer(overview)) {
            StatusCommand.obstacles(overview)
                    .forEach(obstacle -> message("failed after " + patience + ": " + obstacle.asText()));
            return ExitCode.CANNOT_STEER;
        }
        int listed = overview.path("names").size();
        if (listed < overview.path("namesInAll").asInt()) {
            message("warning: this test covers the first " + listed + " of " + overview.path("namesInAll") + " names");
        }
        List<String> unknown = unknown(overview, target -> true);
        if (unknown.isEmpty()) {
            message("passed: a controller is the leader, and the health of the targets is known");
        } else {
            message("passed: a controller is the leader, and at least one target works");
            message("warning: the health of " + Counts.first(1, unknown)
                    + " is unknown; `trimtab health NAME` shows what each agent sees");
        }
        if (question.isPresent() && !answered(client, question.get(), overview, waiting(forDns))) {
            return ExitCode.ERROR;
        }
        return drained(client, overview);
    }

    private static boolean canSteer(JsonNode overview) {
        return StatusCommand.obstacles(overview).isEmpty();
    }

    /**
     * Waits until the health of every target with a configured share is known. The test has passed already, so later
     * obstacles are only reported.
     */
    private static JsonNode probed(Client client, JsonNode passed, Waiting waiting) {
        Predicate<JsonNode> hasShare = target -> target.path("configuredBp").asInt() > 0;
        return waiting.from(
                passed,
                before -> {
                    JsonNode overview = client.call(Operation.OVERVIEW.request());
                    StatusCommand.obstacles(overview).forEach(obstacle -> waiting.report(obstacle.asText()));
                    return canSteer(overview) ? overview : before;
                },
                overview -> unknown(overview, hasShare).isEmpty());
    }

    /** Those of these targets whose health is unknown in a region, as "CDN of NAME". */
    private static List<String> unknown(JsonNode overview, Predicate<JsonNode> which) {
        Set<String> unknown = new LinkedHashSet<>();
        for (JsonNode name : overview.path("names")) {
            for (JsonNode region : name.path("regions")) {
                for (JsonNode target : region.path("targets")) {
                    if (which.test(target) && target.path("state").asText().equalsIgnoreCase("unknown")) {
                        unknown.add(text(target.path("cdn")) + " of " + NamesOrAll.shown(name));
                    }
                }
            }
        }
        return List.copyOf(unknown);
    }

    private boolean answered(Client client, DnsQuestion question, JsonNode overview, Waiting waiting) {
        List<DnsQuestion.Wanted> wanted = DnsQuestion.wanted(client, overview);
        if (wanted.isEmpty()) {
            message("skipped: no provider has the type embedded, so the embedded DNS server has no zone");
        }
        for (DnsQuestion.Wanted one : wanted) {
            String problem = waiting.until(() -> question.problem(one), String::isEmpty);
            if (!problem.isEmpty()) {
                message("failed: " + problem);
                return false;
            }
            message("passed: " + dns + " answers " + one + " by UDP and TCP");
        }
        return true;
    }

    /**
     * One CDN that can be drained is enough, because safety rules may rightly refuse the others, for example for lack
     * of capacity.
     */
    private ExitCode drained(Client client, JsonNode overview) {
        List<String> refusals = new ArrayList<>();
        for (JsonNode name : overview.path("names")) {
            for (JsonNode target : name.path("regions").path(0).path("targets")) {
                String cdn = text(target.path("cdn"));
                JsonNode plan =
                        client.dryRun().call(Operation.START_DRAIN.request(), drain(cdn, text(name.path("name"))));
                if (plan.path("allowed").asBoolean()) {
                    message("passed: " + cdn + " of " + text(name.path("name")) + " can be drained (dry run)");
                    return ExitCode.OK;
                }
                refusals.add(cdn + " of " + text(name.path("name")));
            }
            if (refusals.size() >= 10) {
                break;
            }
        }
        message("failed: safety rules refuse to drain " + String.join(", ", refusals)
                + "; `trimtab drain CDN --dry-run` explains why");
        return ExitCode.SAFETY_RULE;
    }

    private static ObjectNode drain(String cdn, String name) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("cdn", cdn)
                .put("ttl", "1m")
                .put("reason", "self-test, a dry run");
        body.set("names", PlanText.strings(List.of(name)));
        body.set("regions", PlanText.strings(List.of("*")));
        return body;
    }
}

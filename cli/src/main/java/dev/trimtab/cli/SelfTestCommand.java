package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.config.AmountParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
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
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Enough for the first probes of the other targets. A target that stays unknown must not use up a long --wait. */
    private static final Duration FIRST_PROBES_MAX = Duration.ofMinutes(1);

    /** Errors that waiting does not resolve. */
    private static final Set<ExitCode> FINAL = Set.of(ExitCode.USAGE, ExitCode.NOT_ALLOWED, ExitCode.INTERRUPTED);

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            defaultValue = "3m",
            description = "How long to wait until the installation is ready (default 3m).")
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
        long end = System.nanoTime() + wait.toNanos();
        Waited waited = waited(client, end);
        JsonNode overview = waited.overview();
        // The DNS server keeps its time to answer.
        end += waited.forProbesNanos();
        if (!output.printed(overview)) {
            StatusText.print(overview, client.server(), output);
        }
        if (!StatusCommand.obstacles(overview).isEmpty()) {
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
            message("warning: the health of " + unknown.getFirst()
                    + (unknown.size() == 1 ? "" : " and " + (unknown.size() - 1) + " more")
                    + " is unknown; `trimtab health NAME` shows what each vantage sees");
        }
        if (question.isPresent() && !answered(client, question.get(), overview, end)) {
            return ExitCode.ERROR;
        }
        return drained(client, overview);
    }

    /** @param forProbesNanos how long the test waited for probes after the installation could steer */
    private record Waited(JsonNode overview, long forProbesNanos) {}

    /**
     * Waits until the installation can steer, and then until the health of every target with a configured share is known.
     * The first overview without obstacles passes the test: later obstacles, and errors that may pass, are only reported.
     */
    private Waited waited(Client client, long end) {
        Set<String> reported = new HashSet<>();
        JsonNode passed = null;
        long passedAt = 0;
        while (true) {
            long now = System.nanoTime();
            boolean late = now >= end || (passed != null && now - passedAt >= FIRST_PROBES_MAX.toNanos());
            List<String> troubles = new ArrayList<>();
            try {
                JsonNode overview = client.call(Operation.OVERVIEW.request());
                if (StatusCommand.obstacles(overview).isEmpty()) {
                    passedAt = passed == null ? System.nanoTime() : passedAt;
                    passed = overview;
                } else if (passed != null) {
                    StatusCommand.obstacles(overview).forEach(obstacle -> troubles.add(obstacle.asText()));
                } else if (late) {
                    return new Waited(overview, 0);
                }
            } catch (CliFailure failure) {
                if (FINAL.contains(failure.exit()) || (late && passed == null)) {
                    throw failure;
                }
                troubles.add(String.valueOf(failure.getMessage()));
            }
            troubles.removeAll(reported);
            reported.addAll(troubles);
            troubles.forEach(trouble -> message("while waiting: " + trouble));
            if (passed != null
                    && (late
                            || unknown(
                                            passed,
                                            target ->
                                                    target.path("configuredBp").asInt() > 0)
                                    .isEmpty())) {
                return new Waited(passed, System.nanoTime() - passedAt);
            }
            pause();
        }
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

    private boolean answered(Client client, DnsQuestion question, JsonNode overview, long end) {
        List<DnsQuestion.Wanted> wanted = DnsQuestion.wanted(client, overview);
        if (wanted.isEmpty()) {
            message("skipped: no provider has the type embedded, so the embedded DNS server has no zone");
        }
        for (DnsQuestion.Wanted one : wanted) {
            String problem = question.problem(one);
            while (!problem.isEmpty() && System.nanoTime() < end) {
                pause();
                problem = question.problem(one);
            }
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

    private static void pause() {
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CliFailure(ExitCode.INTERRUPTED, "interrupted");
        }
    }
}

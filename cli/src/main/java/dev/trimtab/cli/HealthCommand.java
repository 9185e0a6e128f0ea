package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "health",
        description =
                "Show the health of each CDN of a name, per agent and as a verdict. Exit 9 when a verdict is UNKNOWN.",
        footer = {"", "Example: trimtab health www.example.com"})
final class HealthCommand extends ApiCommand {
    @Parameters(paramLabel = "NAME", converter = NameArgument.class)
    String name = "";

    @Option(
            names = "--readiness",
            description = "Show instead whether each CDN, standby included, could take users now:"
                    + " certificates, page, capacity, problems.")
    boolean readiness;

    @Override
    ExitCode run(Client client, Output output) {
        JsonNode health = client.call(Operation.HEALTH.request(name));
        if (readiness) {
            if (!output.printed(health.path("readiness"))) {
                output.table(readiness(health.path("readiness")));
            }
            return ExitCode.OK;
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("REGION", "CDN", "WHO", "NETWORK", "FAMILY", "HEALTH", "CAUSE", "REASON"));
        ExitCode exit = ExitCode.OK;
        for (JsonNode region : health.path("regions")) {
            for (JsonNode target : region.path("targets")) {
                String where = text(region.path("region"));
                String cdn = text(target.path("cdn"));
                rows.add(row(where, cdn, "verdict", "-", "-", target));
                target.path("votes")
                        .forEach(vote -> rows.add(row(
                                where,
                                cdn,
                                text(vote.path("vantage")),
                                text(vote.path("network")),
                                text(vote.path("family")),
                                vote)));
                if (target.path("state").asText().equals("UNKNOWN")) {
                    exit = ExitCode.UNKNOWN_HEALTH;
                }
            }
        }
        health.path("traffic")
                .forEach(traffic -> rows.add(List.of(
                        "-",
                        text(traffic.path("cdn")),
                        "signals",
                        "-",
                        "-",
                        "-",
                        "-",
                        text(traffic.path("sentence")))));
        health.path("leftOut")
                .forEach(vantage -> rows.add(List.of(
                        text(vantage.path("region")),
                        "-",
                        text(vantage.path("vantage")),
                        text(vantage.path("network")),
                        "-",
                        "NOT COUNTED",
                        text(vantage.path("why")),
                        text(vantage.path("reason")))));
        if (!output.printed(health)) {
            output.summary(health.path("sentence").asText());
            output.table(rows);
        }
        return exit;
    }

    private static List<List<String>> readiness(JsonNode targets) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("CDN", "RESOLVES", "CERTIFICATES", "SAME PAGE", "CAPACITY", "PROBLEMS"));
        for (JsonNode target : targets) {
            List<String> certificates = new ArrayList<>();
            target.path("hosts")
                    .forEach(host -> certificates.add(
                            host.path("certificateDaysLeft").isNull()
                                    ? host.path("host").asText() + " without TLS"
                                    : host.path("host").asText() + " "
                                            + host.path("certificateDaysLeft").asText() + " days"));
            List<String> problems = new ArrayList<>();
            target.path("problems").forEach(problem -> problems.add(problem.asText()));
            rows.add(List.of(
                    text(target.path("cdn")),
                    yesOrNo(target.path("resolves")),
                    certificates.isEmpty() ? "unknown" : String.join(", ", certificates),
                    yesOrNo(target.path("samePage")),
                    capacity(target),
                    problems.isEmpty() ? "-" : String.join("; ", problems)));
        }
        return rows;
    }

    private static String yesOrNo(JsonNode value) {
        return value.isBoolean() ? (value.asBoolean() ? "yes" : "no") : "unknown";
    }

    private static String capacity(JsonNode target) {
        List<String> limits = new ArrayList<>();
        if (target.path("maxShareBp").isNumber()) {
            limits.add(Output.percent(target.path("maxShareBp")) + " of the traffic");
        }
        if (target.path("maxRps").isNumber()) {
            limits.add(target.path("maxRps").asText() + " requests/s");
        }
        return limits.isEmpty() ? "not declared" : String.join(", ", limits);
    }

    private static List<String> row(
            String region, String cdn, String who, String network, String family, JsonNode belief) {
        return List.of(
                region,
                cdn,
                who,
                network,
                family,
                text(belief.path("state")),
                text(belief.path("cause")),
                text(belief.path("reason")));
    }
}

package dev.trimtab.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "pin",
        description = "Fix the shares of a name for a limited time, regardless of the health of its targets.",
        footer = {"", "Example: trimtab pin www.example.com edge-a=70 edge-b=30 --ttl 1h --reason test"})
final class PinCommand extends InterventionCommand {
    private static final BigDecimal WHOLE = BigDecimal.valueOf(100);

    @Parameters(index = "0", paramLabel = "NAME", converter = NameArgument.class)
    String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "CDN=PERCENT",
            description = "Shares, which must add up to 100. Omitted CDNs get no traffic.")
    Map<String, String> shares = new TreeMap<>();

    @Option(names = "--region", paramLabel = "REGION", description = "Only this region (default: all).")
    String region = "*";

    @Mixin
    RuleOptions rules = new RuleOptions();

    @Override
    Operation start() {
        return Operation.START_PIN;
    }

    @Override
    boolean needsConfirmation() {
        return !rules.overridden.isEmpty();
    }

    @Override
    ObjectNode body() {
        ObjectNode body =
                JsonNodeFactory.instance.objectNode().put("name", name).put("region", region);
        ObjectNode basisPoints = body.putObject("shares");
        BigDecimal sum = BigDecimal.ZERO;
        for (Map.Entry<String, String> share : shares.entrySet()) {
            BigDecimal percent = percent("the share of " + share.getKey(), share.getValue());
            basisPoints.put(share.getKey(), percent.movePointRight(2).intValueExact());
            sum = sum.add(percent);
        }
        if (sum.compareTo(WHOLE) != 0) {
            throw new CliFailure(ExitCode.USAGE, "shares must add up to 100 %, were " + sum.toPlainString() + " %");
        }
        body.set("overrideRules", PlanText.strings(rules.overridden));
        return body;
    }

    static BigDecimal percent(String what, String text) {
        if (!text.matches("\\d{1,3}([.]\\d{1,2})?%?")) {
            throw new CliFailure(ExitCode.USAGE, what + " must be a percentage such as 70 or 12.5, was " + text);
        }
        return new BigDecimal(text.replace("%", ""));
    }
}

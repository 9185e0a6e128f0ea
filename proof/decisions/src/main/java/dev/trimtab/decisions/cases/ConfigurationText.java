package dev.trimtab.decisions.cases;

import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes {@code trimtab.yaml}. */
final class ConfigurationText {
    /** The time of day at second 0. */
    private static final LocalTime START = LocalTime.of(10, 0);

    private static final String NEXT_DAY = "2026-11-25";

    private ConfigurationText() {}

    /** @param signals whether each edge has a signal of its own name for its errors */
    static String of(Configuration configuration, boolean signals) {
        List<String> lines = new ArrayList<>(List.of(
                "apiVersion: trimtab.dev/v1",
                "kind: Config",
                "credentials: { key: { type: file, path: /run/secrets/key } }",
                "providers:"));
        configuration.providers().forEach(provider -> lines.add(provider(provider)));
        lines.add("regions:");
        configuration.regions().forEach(region -> lines.add(region(region)));
        lines.add("cdns:");
        List<Cdn> measured = configuration.cdns().stream()
                .filter(cdn -> signals && cdn.kind() == Cdn.Kind.EDGE)
                .toList();
        configuration.cdns().forEach(cdn -> lines.add(cdn(cdn, measured.contains(cdn))));
        lines.add("signals:");
        measured.forEach(cdn ->
                lines.add("  " + cdn.name() + ": { prometheus: \"https://metrics.example.net\", query: errors }"));
        lines.add("safetyRules:");
        configuration.cdns().stream().filter(cdn -> cdn.atMost() < 100).forEach(cdn -> lines.add(rule(cdn)));
        lines.add("vantages:");
        vantages(configuration, lines);
        lines.add("probes:");
        configuration
                .settings()
                .probeNames()
                .forEach(probe -> lines.add("  " + probe + ": { kind: application, request: { path: /" + probe
                        + " }, assertions: [{ source: status, in: [200] }] }"));
        lines.add("names:");
        configuration.names().forEach(name -> name(configuration, name, lines));
        return String.join("\n", lines) + "\n";
    }

    private static String provider(Configuration.Provider provider) {
        String access = switch (provider.type()) {
            case Configuration.Provider.ONE_ANSWER -> "server: ns.example.net, keyName: key.example.net";
            case Configuration.Provider.ROUNDING -> "zoneId: Z0123456789ABC";
            default -> "url: \"http://" + provider.name() + ".example.net:8081\"";
        };
        return "  - { name: " + provider.name() + ", type: " + provider.type() + ", zone: steer.example.com, " + access
                + ", credential: key }";
    }

    private static String region(Configuration.Region region) {
        String countries = region.name().equals(Cdn.DEFAULT)
                ? ""
                : "countries: [" + region.name().toUpperCase(Locale.ROOT) + "], ";
        return "  " + region.name() + ": { " + countries + "users: " + region.users() + "% }";
    }

    private static String rule(Cdn cdn) {
        String fact = cdn.kind() == Cdn.Kind.ORIGIN ? "origin.share" : "share.of, of: " + cdn.name();
        return "  - { id: limit-" + cdn.name() + ", fact: " + fact + ", atMost: " + cdn.atMost() + "% }";
    }

    private static String cdn(Cdn cdn, boolean measured) {
        String capacity = cdn.limited() ? ", capacity: { maxShare: " + cdn.capacity() + "% }" : "";
        String cache = cdn.cached() ? ", cache: { warm: " + cdn.warm() + "%, cold: " + cdn.cold() + "% }" : "";
        String gate = cdn.gated() ? ", bypass: { gate: \"https://gate.example.net/\" }" : "";
        String standby = cdn.standby() > 0 ? ", standby: true, warm: " + cdn.standby() + "%" : "";
        String signal = measured ? ", signals: { errorRatio: " + cdn.name() + " }" : "";
        String ending = cdn.ending() ? ", endsOn: " + NEXT_DAY : "";
        return "  - { name: " + cdn.name() + ", kind: " + cdn.kind().word() + capacity + cache + gate + standby + signal
                + ending + " }";
    }

    private static void vantages(Configuration configuration, List<String> lines) {
        // Networks must not depend on the order of regions in the file.
        List<String> sorted = configuration.regionNames().stream().sorted().toList();
        for (String region : configuration.regionNames()) {
            for (int i = 0; i < configuration.settings().networks(); i++) {
                int network = 64_500 + 10 * sorted.indexOf(region) + i;
                lines.add("  - { name: " + Configuration.vantage(region, i) + ", region: " + region + ", network: AS"
                        + network + " }");
            }
        }
    }

    private static void name(Configuration configuration, String name, List<String> lines) {
        lines.add("  - name: " + name + ".steer.example.com");
        lines.add("    probes: " + configuration.settings().probeNames());
        lines.add("    regions: "
                + (configuration.settings().unsteered() ? List.of(Cdn.DEFAULT) : configuration.regionNames()));
        settings(configuration.settings(), lines);
        lines.add("    fallbackOrder: " + fallbackOrder(configuration));
        lines.add("    targets:");
        configuration.cdns().forEach(cdn -> lines.add(target(cdn)));
    }

    private static void settings(Settings settings, List<String> lines) {
        String window = settings.failback().equals("window")
                ? ", window: { from: \"" + START.plusMinutes(settings.windowFrom()) + "\", to: \""
                        + START.plusMinutes(settings.windowTo()) + "\" }"
                : "";
        lines.add("    automation: " + settings.automation());
        lines.add("    ttl: " + settings.ttl() + "s");
        lines.add("    detect: { interval: " + settings.interval() + "s, timeout: 4s }");
        lines.add("    failback: { mode: " + settings.failback() + window + ", holdDown: " + settings.holdDown()
                + "s, holdDownMax: " + settings.holdDownMax() + "s, firstStep: " + settings.firstStep()
                + "%, stepMax: " + settings.stepMax() + "%, stepEvery: " + settings.stepEvery() + "s }");
        lines.add("    limits: { returnPerChange: " + settings.returnPerChange() + "%, changesPerHour: "
                + settings.changesPerHour() + " }");
    }

    private static String fallbackOrder(Configuration configuration) {
        return configuration.cdns().stream()
                .sorted(Comparator.comparing(Cdn::kind).thenComparing(Cdn::name))
                .map(Cdn::name)
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private static String target(Cdn cdn) {
        String weights = cdn.weights().entrySet().stream()
                .map(weight -> weight.getKey() + ": " + weight.getValue())
                .collect(Collectors.joining(", ", "{ ", " }"));
        return "      - { cdn: " + cdn.name() + ", address: " + cdn.name() + ".example.net, weight: " + weights + " }";
    }
}

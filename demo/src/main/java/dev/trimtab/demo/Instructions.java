package dev.trimtab.demo;

import java.util.ArrayList;
import java.util.List;

/** Commands for exploring the running demo. */
final class Instructions {
    private Instructions() {}

    static List<String> lines(DemoSetup setup) {
        String control = "http://127.0.0.1:" + setup.ports().controlOf("edge-b") + "/mode";
        List<String> lines = new ArrayList<>(
                List.of("", "The demo keeps running. Explore it from a second terminal in this folder:"));
        lines.addAll(commands(setup, "bin/trimtab", "www.steer.example.com"));
        lines.add("  curl -d refuse " + control + "   # breaks edge-b; ok repairs it");
        return lines;
    }

    /** Commands for a second terminal. */
    static List<String> commands(DemoSetup setup, String trimtab, String name) {
        return List.of(
                variable("TRIMTAB_SERVER", "http://127.0.0.1:" + setup.ports().api()),
                variable("TRIMTAB_API_TOKEN_FILE", setup.tokenFile().toString()),
                "  " + trimtab + " status",
                "  dig @127.0.0.1 -p " + setup.ports().dns() + " " + name);
    }

    /** The link has a line of its own, so that a terminal recognises it. */
    static List<String> console(ControllerApi api, String trimtab) throws InterruptedException {
        return api.signInLink()
                .map(link -> List.of(
                        "Or open the console. This link works once; `" + trimtab + " console` gives another:",
                        "  " + link))
                .orElse(List.of("For a link to the console, run: " + trimtab + " console"));
    }

    /** The line for a shell, or for PowerShell on Windows. */
    private static String variable(String name, String value) {
        return (Terminal.WINDOWS ? "  $env:" : "  export ") + name + "='" + value + "'";
    }
}

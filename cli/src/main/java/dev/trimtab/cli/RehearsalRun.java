package dev.trimtab.cli;

import dev.trimtab.cli.preflight.Preflight;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.operations.status.UnrehearsedProviders;
import dev.trimtab.provider.ProviderTypes;
import dev.trimtab.provider.check.PreflightFinding;
import dev.trimtab.provider.check.Rehearsal;
import dev.trimtab.provider.check.RehearsalReport;
import dev.trimtab.provider.check.RehearsalReport.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;

/** Runs a rehearsal at one provider, and prints each step when it has ended. Ctrl-C removes the records first. */
final class RehearsalRun {
    private static final int ACTION_WIDTH = 9;

    private final RehearsalOptions options;
    private final Spec spec;
    private final ProviderSpec provider;
    private final Output output;

    RehearsalRun(RehearsalOptions options, Spec spec, ProviderSpec provider, Output output) {
        this.options = options;
        this.spec = spec;
        this.provider = provider;
        this.output = output;
    }

    RehearsalReport at(DnsProvider api, Preflight preflight, NameSpec name) {
        SteeredName scratch = options.scratch(spec, provider);
        boolean cleanUp = options.cleanUp != null;
        output.progress("provider " + provider.id() + " (" + provider.type() + "), zone " + provider.zone() + ": "
                + (cleanUp ? "clean-up of " : "rehearsal for " + name.name().withoutDot() + " at ")
                + scratch.withoutDot());
        if (!cleanUp) {
            Instant start = preflight.clock().instant();
            List<PreflightFinding> obstacles = preflight.obstacles(api, name);
            if (!obstacles.isEmpty()) {
                RehearsalReport refused = RehearsalReport.refused(
                        scratch,
                        obstacles,
                        Duration.between(start, preflight.clock().instant()));
                refused.steps().forEach(this::print);
                summary(refused, false);
                return refused;
            }
        }
        Rehearsal rehearsal = preflight.rehearsal(api, name, scratch, this::print);
        return Waiting.stoppable(
                () -> {
                    RehearsalReport report = cleanUp
                            ? rehearsal.removed()
                            : rehearsal.run(name, ProviderTypes.commonRegions(name, spec));
                    summary(report, cleanUp);
                    return report;
                },
                rehearsal::stop);
    }

    private void print(Step step) {
        String action = step.action().name().toLowerCase(Locale.ROOT);
        String label = PreflightText.mark(step.grade())
                + action
                + " ".repeat(ACTION_WIDTH - action.length())
                + String.format(Locale.ROOT, "%5.1f s  ", step.took().toMillis() / 1000.0);
        output.progress(label + step.found());
        if (!step.mend().isEmpty()) {
            output.progress(" ".repeat(label.length()) + "→ " + step.mend());
        }
    }

    private void summary(RehearsalReport report, boolean cleanUp) {
        if (!report.left().isEmpty()) {
            output.progress("Still there: " + String.join(", ", report.left()));
        }
        if (report.passed()) {
            output.progress("Passed. Record it at provider " + provider.id() + " in the configuration: `"
                    + UnrehearsedProviders.SETTING + ": " + LocalDate.now(ZoneOffset.UTC) + "`");
        } else if (!cleanUp) {
            output.progress("NOT passed.");
        }
    }
}

package dev.trimtab.cli;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.check.PreflightFinding;
import dev.trimtab.provider.check.PreflightFinding.Grade;
import dev.trimtab.text.Counts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Prints the results of a provider check: problems first, each with its solution, and successful checks last. */
final class PreflightText {
    private static final int CHECK_WIDTH = 14;

    private final Output output;

    PreflightText(Output output) {
        this.output = output;
    }

    void print(ProviderSpec provider, List<PreflightFinding> advice) {
        output.line("provider " + provider.id() + " (" + provider.type() + "), zone " + provider.zone() + ": "
                + summary(advice));
        for (Grade grade : List.of(Grade.PROBLEM, Grade.UNKNOWN, Grade.WARNING, Grade.GOOD)) {
            advice.stream().filter(one -> one.grade() == grade).forEach(this::print);
        }
    }

    private void print(PreflightFinding one) {
        output.row(
                mark(one.grade()) + padded(word(one)),
                one.name().map(SteeredName::withoutDot).map(name -> name + ": ").orElse("") + one.found());
        Optional.of(one.mend())
                .filter(mend -> !mend.isEmpty())
                .ifPresent(mend -> output.row(" ".repeat(9 + CHECK_WIDTH) + "→ ", mend));
    }

    private static String summary(List<PreflightFinding> advice) {
        long problems = count(advice, Grade.PROBLEM);
        long unseen = count(advice, Grade.UNKNOWN);
        if (problems == 0 && unseen == 0) {
            return "ready for writes" + (count(advice, Grade.WARNING) > 0 ? ", with warnings" : "");
        }
        return (problems > 0 ? "NOT ready: " + Counts.of(problems, "problem") : "no problem found")
                + (unseen > 0 ? ", " + unseen + " could not be checked from this machine" : "");
    }

    private static long count(List<PreflightFinding> advice, Grade grade) {
        return advice.stream().filter(one -> one.grade() == grade).count();
    }

    static String mark(Grade grade) {
        return switch (grade) {
            case PROBLEM -> "PROBLEM  ";
            case UNKNOWN -> "UNSEEN   ";
            case WARNING -> "warning  ";
            case GOOD -> "ok       ";
        };
    }

    private static String word(PreflightFinding one) {
        return one.check().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String padded(String word) {
        return word + " ".repeat(Math.max(1, CHECK_WIDTH - word.length()));
    }
}

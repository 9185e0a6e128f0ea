package dev.trimtab.cli;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of {@code trimtab provider check} for trying writes at an unused name. */
final class RehearsalOptions {
    private static final int SUFFIX_LENGTH = 6;

    @Option(
            names = "--rehearse",
            description = "Create the records of NAME at an unused name of the zone, move all users from one target to"
                    + " another, check what the name servers answer, and remove the records, also after"
                    + " Ctrl-C. Existing records are never changed.")
    boolean rehearse;

    @Option(
            names = "--scratch",
            paramLabel = "UNUSED",
            converter = NameArgument.class,
            description = "The unused name for --rehearse (default trimtab-rehearsal-RANDOM in the provider's zone).")
    @Nullable
    String scratch;

    @Option(
            names = "--clean-up",
            paramLabel = "UNUSED",
            converter = NameArgument.class,
            description = "Only remove the records that an interrupted rehearsal has left at this name.")
    @Nullable
    String cleanUp;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description =
                    "Also write the result of --rehearse to this file, without names, addresses and keys, to send it"
                            + " to the project.")
    @Nullable
    Path report;

    boolean requested() {
        return rehearse || cleanUp != null;
    }

    /** The name whose records are created and removed. */
    SteeredName scratch(Spec spec, ProviderSpec provider) {
        String typed = cleanUp != null ? cleanUp : scratch;
        if (typed == null) {
            // Without an underscore, because BIND refuses addresses at such names.
            return SteeredName.of("trimtab-rehearsal-" + suffix() + "." + provider.zone());
        }
        SteeredName name;
        try {
            name = SteeredName.of(typed);
        } catch (IllegalArgumentException notAName) {
            throw new CliFailure(ExitCode.USAGE, String.valueOf(notAName.getMessage()));
        }
        if (!name.value().endsWith("." + provider.zone())) {
            throw new CliFailure(
                    ExitCode.USAGE,
                    name.withoutDot() + " is not below " + provider.zone() + ", the zone of provider " + provider.id());
        }
        if (spec.names().containsKey(name)) {
            throw new CliFailure(
                    ExitCode.USAGE, name.withoutDot() + " is a name of the configuration; choose an unused one");
        }
        return name;
    }

    private static String suffix() {
        return new SecureRandom()
                .ints(SUFFIX_LENGTH, 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}

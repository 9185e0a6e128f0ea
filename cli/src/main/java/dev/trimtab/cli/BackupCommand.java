package dev.trimtab.cli;

import dev.trimtab.core.port.StoreException;
import dev.trimtab.result.FailureText;
import dev.trimtab.store.Backup;
import dev.trimtab.text.Counts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Writes the whole content of a store into one file. */
@Command(
        name = "backup",
        description = "Back up the whole store to FILE. Controllers may keep running.",
        footer = {"", "Example: trimtab backup --state /var/lib/trimtab trimtab.backup"})
final class BackupCommand extends OfflineCommand {
    @Mixin
    StoreOptions store = new StoreOptions();

    @Parameters(paramLabel = "FILE", description = "Such as trimtab.backup.gz. An existing file is replaced.")
    Path file = Path.of("trimtab.backup.gz");

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        try {
            out.println(file + ": " + describe(Backup.write(store.address(), file, Instant.now())));
            return ExitCode.OK;
        } catch (IOException | StoreException failed) {
            throw new CliFailure(ExitCode.ERROR, "cannot write the backup: " + FailureText.of(failed));
        }
    }

    static String describe(Backup.Counts counts) {
        return Counts.of(counts.plans(), "plan") + ", "
                + Counts.of(counts.interventions(), "intervention") + ", "
                + Counts.of(counts.drillRuns(), "drill run") + ", "
                + Counts.of(counts.configurations(), "configuration") + ", "
                + Counts.of(counts.decisions(), "decision") + ", "
                + counts.auditEntries() + " of the audit log";
    }
}

package dev.trimtab.cli;

import dev.trimtab.secret.EmergencyAccount;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "emergency-account",
        description = "Create an account that signs in while single sign-on is down. Prints its line for the file in"
                + " TRIMTAB_EMERGENCY_ACCOUNTS_FILE, and its new password on standard error.",
        footer = {"", "Example: trimtab emergency-account safe-1 --one-time-codes"})
final class EmergencyAccountCommand extends OfflineCommand {
    @Parameters(paramLabel = "NAME", description = "The account's name.")
    String name = "";

    @Option(names = "--one-time-codes", description = "Also require the codes of an authenticator app.")
    boolean codes;

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        if (!name.matches(EmergencyAccount.NAME)) {
            throw new CliFailure(ExitCode.USAGE, "NAME must have 1 to 64 letters, digits or the signs . _ @ -");
        }
        String password = EmergencyAccount.newPassword();
        EmergencyAccount plain = EmergencyAccount.of(name, password);
        EmergencyAccount account = codes ? plain.withOneTimeCodes() : plain;
        out.println(account.line());
        err.println("Account:  " + name);
        err.println("Password: " + password);
        account.codeKey().ifPresent(key -> err.println("Key for the authenticator app: " + key));
        err.println("The password is shown only now. Keep it where you need no single sign-on.");
        out.flush();
        err.flush();
        return ExitCode.OK;
    }
}

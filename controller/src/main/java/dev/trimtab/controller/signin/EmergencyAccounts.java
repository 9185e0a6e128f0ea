package dev.trimtab.controller.signin;

import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import dev.trimtab.secret.EmergencyAccount;
import dev.trimtab.secret.SecretFile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The emergency accounts of a file, which is read for each use. A wrong line does not affect the others. Of several lines with
 * one name the last counts, so a new password replaces the old one. */
final class EmergencyAccounts {
    /** Of one-time codes. Only callers who know the password count, so an outsider cannot lock the account. */
    static final int ATTEMPTS_PER_MINUTE_MAX = 5;

    private final Path file;
    private final Map<String, List<Instant>> attempts = new HashMap<>();

    EmergencyAccounts(Path file) {
        this.file = file;
    }

    List<EmergencyAccount> all() {
        return read(new ArrayList<>());
    }

    Optional<String> trouble() {
        List<String> problems = new ArrayList<>();
        if (read(problems).isEmpty() && problems.isEmpty()) {
            problems.add(unusable(file + " lists no account"));
        }
        return problems.stream().findFirst();
    }

    private static String unusable(String why) {
        return "An emergency account would not work: " + why + ". Create its line with trimtab emergency-account NAME";
    }

    private List<EmergencyAccount> read(List<String> problems) {
        Map<String, EmergencyAccount> accounts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Consumer<EmergencyAccount> add = account -> {
            if (accounts.put(account.name(), account) != null) {
                problems.add(file + " lists the emergency account " + account.name()
                        + " more than once. Only its last line counts; remove the others");
            }
        };
        switch (new SecretFile(file).readDocument()) {
            case Result.Failure(ApiFailure why) -> problems.add(unusable(why.message()));
            case Result.Success(ApiKey text) ->
                text.value()
                        .lines()
                        .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                        .forEach(line -> EmergencyAccount.parse(line)
                                .ifPresentOrElse(
                                        add,
                                        // Do not quote the line, because it may contain a password.
                                        () -> problems.add(unusable(file + " has a line that is no account"))));
        }
        return List.copyOf(accounts.values());
    }

    /** The account with this name and password. */
    Optional<EmergencyAccount> find(String name, String password) {
        return all().stream()
                .filter(account -> account.name().equalsIgnoreCase(name.strip()) && account.admits(password))
                .findFirst();
    }

    /** Counts an attempt; false if there were too many. */
    synchronized boolean mayTry(EmergencyAccount account, Instant now) {
        List<Instant> recent = attempts.computeIfAbsent(account.name(), name -> new ArrayList<>());
        recent.removeIf(at -> Duration.between(at, now).abs().toMinutes() >= 1);
        return recent.size() < ATTEMPTS_PER_MINUTE_MAX && recent.add(now);
    }
}

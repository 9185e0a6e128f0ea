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
import java.util.concurrent.locks.ReentrantLock;

/** The emergency accounts of a file, which is read for each use. A wrong line does not affect the others. */
final class EmergencyAccounts {
    /** Counts only callers who know the start of the password, such as one who guesses one-time codes. */
    static final int ATTEMPTS_PER_MINUTE_MAX = 5;

    static final String WRONG = "the account or the password is wrong";

    private final Path file;
    private final Map<String, List<Instant>> attempts = new HashMap<>();

    /** One slow hash at a time limits their memory. */
    private final ReentrantLock hashing = new ReentrantLock(true);

    EmergencyAccounts(Path file) {
        this.file = file;
    }

    List<EmergencyAccount> all() {
        return read(new ArrayList<>());
    }

    Optional<String> trouble() {
        List<String> problems = new ArrayList<>();
        if (read(problems).isEmpty() && problems.isEmpty()) {
            problems.add(file + " lists no account");
        }
        return problems.stream()
                .findFirst()
                .map(problem -> "An emergency account would not work: " + problem
                        + ". Create its line with trimtab emergency-account NAME");
    }

    private List<EmergencyAccount> read(List<String> problems) {
        List<EmergencyAccount> accounts = new ArrayList<>();
        switch (new SecretFile(file).readDocument()) {
            case Result.Failure(ApiFailure why) -> problems.add(why.message());
            case Result.Success(ApiKey text) ->
                text.value()
                        .lines()
                        .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                        .forEach(line -> EmergencyAccount.parse(line)
                                .ifPresentOrElse(
                                        accounts::add,
                                        // Do not quote the line, because it may contain a password.
                                        () -> problems.add(file + " has a line that is no account")));
        }
        return accounts;
    }

    /** The account whose password begins like this one. Quick. */
    Optional<EmergencyAccount> candidate(String name, String password) {
        return all().stream()
                .filter(account -> account.name().equalsIgnoreCase(name.strip()) && account.beginsRight(password))
                .findFirst();
    }

    /** Counts an attempt; false if there were too many. */
    synchronized boolean mayTry(EmergencyAccount account, Instant now) {
        List<Instant> recent = attempts.computeIfAbsent(account.name(), name -> new ArrayList<>());
        recent.removeIf(at -> Duration.between(at, now).abs().toMinutes() >= 1);
        return recent.size() < ATTEMPTS_PER_MINUTE_MAX && recent.add(now);
    }

    /** Slow. */
    boolean admits(EmergencyAccount account, String password) {
        hashing.lock();
        try {
            return account.admits(password);
        } finally {
            hashing.unlock();
        }
    }
}

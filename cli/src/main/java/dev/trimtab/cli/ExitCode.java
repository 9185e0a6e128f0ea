package dev.trimtab.cli;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Exit codes, on which scripts rely. */
public enum ExitCode {
    OK(0, "success"),
    ERROR(1, "any other error"),
    USAGE(2, "invalid options or arguments, or the server rejected the request as invalid"),
    NOT_FOUND(3, "the name, CDN or intervention does not exist"),
    NOT_ALLOWED(4, "the token is missing or does not permit this"),
    CONFLICT(5, "already ended, or the plan has changed since it was reviewed"),
    SAFETY_RULE(6, "refused by a safety rule"),
    UNREACHABLE(7, "no server answered"),
    FAILED_RUN(8, "a drill run failed or was stopped"),
    UNKNOWN_HEALTH(9, "the health is unknown, because there is no quorum"),
    TIMEOUT(10, "timed out"),
    CANNOT_STEER(11, "the newest configuration was rejected, or no name can be steered"),
    DIFFERENCES(20, "differences were found"),
    INTERRUPTED(130, "interrupted by Ctrl-C");

    private final int code;
    private final String meaning;

    ExitCode(int code, String meaning) {
        this.code = code;
        this.meaning = meaning;
    }

    public int code() {
        return code;
    }

    static String table() {
        return Arrays.stream(values())
                .map(exit -> String.format(java.util.Locale.ROOT, "%3d  %s", exit.code, exit.meaning))
                .collect(Collectors.joining("\n"));
    }
}

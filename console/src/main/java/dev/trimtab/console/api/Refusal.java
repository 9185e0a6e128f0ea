package dev.trimtab.console.api;

/** A request cannot be answered. The message is for the person who made it. */
public final class Refusal extends RuntimeException {
    private final int status;

    /** @param status of HTTP */
    public Refusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    public int status() {
        return status;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}

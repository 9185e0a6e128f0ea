package dev.trimtab.core.sync;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.ClockSkewGuard;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a provider accepts our writes, judged by its test writes. It counts as lost after
 * {@link #FAILURES} failures among the last {@link #ATTEMPTS} test writes, and as working again after {@link #SUCCESSES}
 * successes in a row.
 *
 * @param newest the last test writes, the newest last
 * @param lastAccepted when a test write was last accepted; empty when none ever was
 * @param steered the last tests with the records of a steered name, at most {@link #REFUSALS}, the newest last
 */
public record TestWriteHistory(
        @JsonProperty("state") State state,
        @JsonProperty("trials") List<Attempt> newest,
        @JsonProperty("lastAccepted") Optional<Instant> lastAccepted,
        List<Attempt> steered) {
    /** This many test writes are kept. */
    public static final int ATTEMPTS = 5;

    /** This many failures among them mean that the provider accepts no writes. */
    public static final int FAILURES = 3;

    /** This many successes in a row mean that it accepts writes again. */
    public static final int SUCCESSES = 3;

    /** Pause between test writes while one of the last {@link #SUCCESSES} failed. */
    public static final Duration TROUBLED_EVERY = Duration.ofSeconds(30);

    /** Before the first test write, a provider counts as working. */
    public static final TestWriteHistory UNTRIED =
            new TestWriteHistory(State.WORKS, List.of(), Optional.empty(), List.of());

    /** After this many refusals in a row, a provider counts as refusing the records of steered names. */
    public static final int REFUSALS = 2;

    /** Pause between tests with the records of a steered name, which need about five calls. */
    public static final Duration STEERED_EVERY = Duration.ofHours(1);

    /** Whether plans are written to the provider. */
    public enum State {
        WORKS,
        /** Test writes were accepted before and fail now. No plan is made or written until they succeed. */
        LOST,
        /**
         * Test writes fail and none was ever accepted. The credentials may allow writes to the names but not to the
         * test record, so plans are still written, at a slower pace. A missing permission for the test record must not stop a
         * failover.
         */
        UNPROVEN;

        /** Whether to slow down retries. */
        public boolean troubled() {
            return this != WORKS;
        }
    }

    /**
     * One test write.
     *
     * @param at when its result was known
     * @param answer the answer of the provider, in one sentence
     */
    public record Attempt(
            @JsonProperty("at") Instant at,
            @JsonProperty("accepted") boolean accepted,
            @JsonProperty("answer") String answer) {
        boolean failed() {
            return !accepted;
        }
    }

    public TestWriteHistory {
        newest = List.copyOf(newest);
        steered = List.copyOf(steered);
    }

    /** After another test with the records of a steered name. It changes no {@link State}, so it delays no failover. */
    public TestWriteHistory nextSteered(Attempt attempt) {
        List<Attempt> attempts = Stream.concat(steered.stream(), Stream.of(attempt))
                .skip(Math.max(0, steered.size() + 1 - REFUSALS))
                .toList();
        return new TestWriteHistory(state, newest, lastAccepted, attempts);
    }

    /** Whether the provider accepts a text record, but not the records that steer users. */
    public boolean refusesSteered() {
        return steered.size() >= REFUSALS && steered.stream().allMatch(Attempt::failed);
    }

    /** The last answer to the records of a steered name; empty before the first one. */
    public Optional<Attempt> newestSteered() {
        return steered.isEmpty() ? Optional.empty() : Optional.of(steered.get(steered.size() - 1));
    }

    /** Whether to test the records of a steered name with the next test write. */
    public boolean steeredDue(Instant now) {
        return newestSteered()
                .filter(Attempt::accepted)
                .map(last -> ClockSkewGuard.over(last.at().plus(STEERED_EVERY), STEERED_EVERY, now))
                .orElse(true);
    }

    /** Whether to raise an alert. */
    public boolean troubled() {
        return state.troubled() || refusesSteered();
    }

    /** The state after another test write. */
    public TestWriteHistory next(Attempt attempt) {
        List<Attempt> attempts = new ArrayList<>(newest);
        attempts.add(attempt);
        List<Attempt> last = attempts.subList(Math.max(0, attempts.size() - ATTEMPTS), attempts.size());
        Optional<Instant> accepted = attempt.failed() ? lastAccepted : Optional.of(attempt.at());
        return new TestWriteHistory(next(last, accepted.isPresent()), last, accepted, steered);
    }

    private State next(List<Attempt> last, boolean proven) {
        boolean well = last.size() >= SUCCESSES && recent(last).stream().noneMatch(Attempt::failed);
        if (well) {
            return State.WORKS;
        }
        if (state.troubled() || failures(last) < FAILURES) {
            return state;
        }
        return failing(proven);
    }

    /** @param proven whether a test write was ever accepted */
    private static State failing(boolean proven) {
        return proven ? State.LOST : State.UNPROVEN;
    }

    /** When the next test write may start: immediately before the first one, and earlier than usual after a failure. */
    public Instant dueAt(Duration every) {
        return newestAttempt().map(attempt -> attempt.at().plus(pause(every))).orElse(Instant.EPOCH);
    }

    /** Whether the next test write may start now. Tolerates a clock that was set back. */
    public boolean due(Duration every, Instant now) {
        return ClockSkewGuard.over(dueAt(every), pause(every), now);
    }

    private Duration pause(Duration every) {
        boolean soon = recent(newest).stream().anyMatch(Attempt::failed) && TROUBLED_EVERY.compareTo(every) < 0;
        return soon ? TROUBLED_EVERY : every;
    }

    /** The newest test write; empty before the first one. */
    public Optional<Attempt> newestAttempt() {
        return newest.isEmpty() ? Optional.empty() : Optional.of(newest.get(newest.size() - 1));
    }

    /** Summary of the last test writes, with numbers. */
    public String sentence() {
        Optional<Attempt> failure = newest.stream().filter(Attempt::failed).reduce((older, newer) -> newer);
        return failures(newest) + " of the last " + newest.size() + " test writes failed"
                + lastAccepted
                        .map(at -> ", last success at " + at.truncatedTo(ChronoUnit.SECONDS))
                        .orElse(", none ever succeeded")
                + failure.map(attempt -> ", last failure: " + attempt.answer()).orElse("");
    }

    private static List<Attempt> recent(List<Attempt> attempts) {
        return attempts.subList(Math.max(0, attempts.size() - SUCCESSES), attempts.size());
    }

    private static long failures(List<Attempt> attempts) {
        return attempts.stream().filter(Attempt::failed).count();
    }
}

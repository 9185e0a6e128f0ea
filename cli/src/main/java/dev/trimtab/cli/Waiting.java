package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.cli.Operation.Request;
import dev.trimtab.provider.adapter.Deadline;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** How commands wait: they poll within a time limit, follow events, or work until Ctrl-C stops them. */
final class Waiting {
    private static final Duration POLL_EVERY = Duration.ofSeconds(1);

    /** Errors that waiting does not resolve. */
    private static final Set<ExitCode> FINAL = Set.of(ExitCode.USAGE, ExitCode.NOT_ALLOWED, ExitCode.INTERRUPTED);

    private static final String DATA = "data: ";
    private static final String KEEP_ALIVE = ":";

    private final Deadline end;
    private final Consumer<String> messages;
    private final Set<String> reported;

    /** The time limit begins now, and covers all polls of this object together. */
    Waiting(Duration limit, Consumer<String> messages) {
        this(limit, messages, new HashSet<>());
    }

    private Waiting(Duration limit, Consumer<String> messages, Set<String> reported) {
        this.end = Deadline.in(limit);
        this.messages = messages;
        this.reported = reported;
    }

    /** A part of this wait that may use only some of the remaining time. */
    Waiting atMost(Duration limit) {
        Duration left = left();
        return new Waiting(limit.compareTo(left) < 0 ? limit : left, messages, reported);
    }

    Duration left() {
        return end.left();
    }

    /**
     * Asks until an answer is good. Errors that may pass are only reported. When the time is over, it asks a last time,
     * and the command gets that answer or that error.
     */
    <T> T until(Supplier<T> ask, Predicate<T> good) {
        while (left().isPositive()) {
            Optional<T> answer = attempt(ask).filter(good);
            if (answer.isPresent()) {
                return answer.get();
            }
            pause();
        }
        return ask.get();
    }

    /** Like {@link #until}, for a command that has an answer already. After an error, the answer before it stays. */
    <T> T from(T first, UnaryOperator<T> next, Predicate<T> good) {
        T answer = first;
        while (!good.test(answer) && left().isPositive()) {
            pause();
            T before = answer;
            answer = attempt(() -> next.apply(before)).orElse(before);
        }
        return answer;
    }

    /** Prints each trouble once, however many polls meet it. */
    void report(String trouble) {
        if (reported.add(trouble)) {
            messages.accept("while waiting: " + trouble);
        }
    }

    private <T> Optional<T> attempt(Supplier<T> ask) {
        try {
            return Optional.of(ask.get());
        } catch (CliFailure failure) {
            if (FINAL.contains(failure.exit())) {
                throw failure;
            }
            report(String.valueOf(failure.getMessage()));
            return Optional.empty();
        }
    }

    private static void pause() {
        if (!Deadline.pause(POLL_EVERY)) {
            throw new CliFailure(ExitCode.INTERRUPTED, "interrupted");
        }
    }

    /**
     * Follows a stream of events until a step has a result.
     *
     * @param afterClose ends the error message if the server closes the stream first
     * @param step gets each event. It also gets a missing node as soon as the stream is open, and at each keep-alive line.
     *     So a step that reads a state misses no change, not even one whose event another controller has published
     */
    static <T> T follow(Client client, Request stream, String afterClose, Function<JsonNode, Optional<T>> step) {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(client.stream(stream), StandardCharsets.UTF_8))) {
            Optional<T> result = step.apply(MissingNode.getInstance());
            while (result.isEmpty()) {
                String line = lines.readLine();
                if (line == null) {
                    throw new CliFailure(ExitCode.UNREACHABLE, "the server closed the stream" + afterClose);
                } else if (line.startsWith(DATA)) {
                    result = step.apply(JsonTree.read(line.substring(DATA.length())));
                } else if (line.startsWith(KEEP_ALIVE)) {
                    result = step.apply(MissingNode.getInstance());
                }
            }
            return result.get();
        } catch (IOException broken) {
            throw new CliFailure(ExitCode.UNREACHABLE, "the stream was interrupted: " + broken.getMessage());
        }
    }

    /** Does work that must clean up. Ctrl-C and SIGTERM call {@code stop}, and the process ends after the work. */
    static <T> T stoppable(Supplier<T> work, Runnable stop) {
        return stoppable(work, stop, ChronoUnit.FOREVER.getDuration(), () -> {});
    }

    /** @param tooLate runs if the work has not ended within {@code limit} after the stop; then the process ends */
    static <T> T stoppable(Supplier<T> work, Runnable stop, Duration limit, Runnable tooLate) {
        CountDownLatch ended = new CountDownLatch(1);
        Thread hook = Thread.ofPlatform().name("stop").unstarted(() -> {
            stop.run();
            try {
                if (!ended.await(limit.toSeconds(), TimeUnit.SECONDS)) {
                    tooLate.run();
                }
            } catch (InterruptedException goingDown) {
                Thread.currentThread().interrupt();
            }
        });
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return work.get();
        } finally {
            ended.countDown();
            unhook(hook);
        }
    }

    private static void unhook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException goingDown) {
            // After Ctrl-C the hook runs already, and ends by itself.
        }
    }
}

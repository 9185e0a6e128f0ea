package dev.trimtab.config;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects changes of the configuration file and passes them on as a whole. A content counts only after two consecutive
 * polls have found it, so that a file that is being written is not read incompletely. Also reports whether the file was
 * replaced (Kubernetes switches a symbolic link, editors rename) or edited in place.
 */
public final class ConfigWatch implements AutoCloseable {
    /** A change takes effect within two polls. Reading 1 MiB a second costs very little. */
    public static final Duration POLL_EVERY = Duration.ofSeconds(1);

    /**
     * A valid configuration that could not be applied, for example because a port is in use, is tried again after this
     * many polls.
     */
    static final int POLLS_UNTIL_AGAIN = 30;

    /** The result of passing on a change. */
    public enum Outcome {
        TAKEN,
        /** The change may succeed later: pass it on again after a while. */
        REFUSED,
        /** An operator must {@link #accept} the change. */
        WAITING
    }

    /** Receives each stable change, on the scheduler's thread or on the thread that calls {@link #accept}. */
    public interface Listener {
        /** @param edited whether the file was edited in place and may therefore be incomplete */
        Outcome changed(ConfigResult reading, ConfigFile.Content content, boolean edited);

        /** The next start will not know how the file was changed. */
        void notNoted(Problem why);
    }

    private final ConfigFile file;
    private final Supplier<ConfigFile.Found> newest;
    private final Listener listener;
    private final ScheduledExecutorService scheduler;
    private ConfigFile.Content handedOver;
    private ConfigFile.Found before;
    private FileOrigin provenance;
    private @Nullable FileOrigin noted;
    private int pollsSinceRefusal;
    private Outcome outcome;
    private @Nullable ScheduledFuture<?> polling;

    /**
     * @param started the configuration with which the process started; a waiting edit is passed on again, because more
     *     is known now
     */
    public ConfigWatch(
            ConfigFile file, StartConfiguration started, Listener listener, ScheduledExecutorService scheduler) {
        this(file, file::found, started, listener, scheduler);
    }

    /** @param newest supplies the configuration when it is not stored in the file; each text is complete */
    public static ConfigWatch elsewhere(
            ConfigFile file,
            Supplier<ConfigFile.Content> newest,
            StartConfiguration started,
            Listener listener,
            ScheduledExecutorService scheduler) {
        return new ConfigWatch(
                file,
                () -> {
                    ConfigFile.Content content = newest.get();
                    String digest = content instanceof ConfigFile.Content.Text text ? text.digest() : "none";
                    return new ConfigFile.Found(content, "not in a file: " + digest);
                },
                started,
                listener,
                scheduler);
    }

    private ConfigWatch(
            ConfigFile file,
            Supplier<ConfigFile.Found> newest,
            StartConfiguration started,
            Listener listener,
            ScheduledExecutorService scheduler) {
        this.file = file;
        this.newest = newest;
        this.listener = listener;
        this.scheduler = scheduler;
        this.before = newest.get();
        this.provenance = file.provenance(before);
        boolean decided = provenance.way() == FileOrigin.Way.WAITING;
        this.outcome = started instanceof StartConfiguration.OnWaiting ? Outcome.WAITING : Outcome.TAKEN;
        this.handedOver = outcome == Outcome.WAITING && !decided ? started.inForce() : started.seen();
    }

    /** Starts polling. */
    public synchronized void start() {
        if (polling == null) {
            polling = scheduler.scheduleWithFixedDelay(
                    this::pollGuarded, POLL_EVERY.toMillis(), POLL_EVERY.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Immediately passes on a difference from the configuration with which the process started. */
    public synchronized void catchUp() {
        readIfChanged();
        poll();
    }

    /** Polls once. */
    synchronized void poll() {
        ConfigFile.Found last = before;
        if (!readIfChanged().equals(last)) {
            return;
        }
        boolean again = outcome == Outcome.REFUSED && ++pollsSinceRefusal >= POLLS_UNTIL_AGAIN;
        boolean replaced = outcome == Outcome.WAITING && provenance.way() == FileOrigin.Way.WHOLE;
        if (again || replaced || !before.content().equals(handedOver)) {
            handOver();
        }
        note();
    }

    private ConfigFile.Found readIfChanged() {
        before = newest.get();
        provenance = provenance.next(before);
        return before;
    }

    private void handOver() {
        handedOver = before.content();
        pollsSinceRefusal = 0;
        outcome = listener.changed(file.read(handedOver), handedOver, provenance.way() != FileOrigin.Way.WHOLE);
        if (outcome == Outcome.WAITING) {
            provenance = provenance.as(FileOrigin.Way.WAITING);
        }
    }

    private void note() {
        if (!provenance.equals(noted)) {
            noted = provenance;
            file.note(provenance).ifPresent(listener::notNoted);
        }
    }

    /**
     * Activates a waiting edit.
     *
     * @param digest digest of the accepted text
     * @return empty when the file has another content or no edit is waiting; then nothing is changed
     */
    public synchronized Optional<Outcome> accept(String digest) {
        readIfChanged();
        boolean same = before.content() instanceof ConfigFile.Content.Text text
                && text.digest().equals(digest);
        if (!same || outcome != Outcome.WAITING) {
            return Optional.empty();
        }
        provenance = provenance.as(FileOrigin.Way.WHOLE);
        note();
        handOver();
        return Optional.of(outcome);
    }

    /** An exception would silently end the schedule. Passes it to the thread's handler and continues polling. */
    private void pollGuarded() {
        try {
            poll();
        } catch (RuntimeException bug) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, bug);
        }
    }

    /**
     * Also notes a file that was replaced just now. Otherwise the next replacement could get the inode that was noted before, and the
     * next start would take it for an edit in place.
     */
    @Override
    public synchronized void close() {
        if (polling != null) {
            polling.cancel(false);
        }
        readIfChanged();
        note();
    }
}

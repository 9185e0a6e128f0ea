package dev.trimtab.controller.cluster;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One cycle of a scheduled task. It logs everything that is thrown and returns normally, because a scheduler silently
 * stops a task that throws.
 *
 * @param what the task's name in the log
 * @param failed called for each exception and each error of the JVM, before it is logged
 */
public record RepeatedTask(String what, Runnable work, Runnable failed) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(RepeatedTask.class);

    public RepeatedTask(String what, Runnable work) {
        this(what, work, () -> {});
    }

    @Override
    public void run() {
        try {
            work.run();
        } catch (RuntimeException | Error bug) {
            failed.run();
            log(bug);
        }
    }

    /** If there is no memory for the log line, it is skipped, so that the next cycle still runs. */
    private void log(Throwable bug) {
        try {
            LOG.error("A cycle of {} failed; the next one tries again: {}", what, bug.toString(), bug);
        } catch (OutOfMemoryError full) {
            failed.run();
        }
    }
}

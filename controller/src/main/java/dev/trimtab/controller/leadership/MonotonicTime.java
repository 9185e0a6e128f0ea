package dev.trimtab.controller.leadership;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * A monotonic clock in nanoseconds that also counts the time while the machine is suspended. The JDK's clock stops then
 * but the kernel's up-time does not, so the difference is added. When a hypervisor pauses the whole virtual machine,
 * both stop. In that case only the provider's compare-and-set and the ownership mark prevent writes of a former leader.
 *
 * <p>The same holds for a machine that is migrated or restored from a snapshot. Its controller notices the loss at its next
 * renewal, after a fifth of the lease, and at the latest when the time that seemed left is over.
 */
public final class MonotonicTime implements LongSupplier {
    static final Path UPTIME = Path.of("/proc/uptime");

    /** The up-time has a resolution of 10 ms, so smaller differences than this are no suspension. */
    private static final long SUSPENDED_MIN = 100_000_000;

    private final LongSupplier running;
    private final Path uptime;
    private final OptionalLong ahead;
    private long suspended;

    public MonotonicTime() {
        this(System::nanoTime, UPTIME);
    }

    MonotonicTime(LongSupplier running, Path uptime) {
        this.running = running;
        this.uptime = uptime;
        this.ahead = difference().map(OptionalLong::of).orElseGet(OptionalLong::empty);
    }

    @Override
    public synchronized long getAsLong() {
        if (ahead.isPresent()) {
            difference().ifPresent(now -> {
                long since = now - ahead.getAsLong();
                if (since - suspended > SUSPENDED_MIN) {
                    suspended = since;
                }
            });
        }
        return running.getAsLong() + suspended;
    }

    /** How far the kernel's up-time is ahead of the JDK's clock; empty if it cannot be read. */
    private Optional<Long> difference() {
        try {
            String[] words = Files.readString(uptime).split(" ", 2);
            return Optional.of(new BigDecimal(words[0]).movePointRight(9).longValueExact() - running.getAsLong());
        } catch (IOException | ArithmeticException | NumberFormatException notLinux) {
            return Optional.empty();
        }
    }
}

package dev.trimtab.agent.schedule;

import dev.trimtab.core.observe.CheckId;
import java.time.Duration;
import java.time.Instant;

/**
 * Spreads probes over the interval. The agents of a check probe one after another at equal distances, and each
 * agent scatters its checks within its slot, so that neither a target nor this machine gets all probes at once.
 */
public final class ProbePhase {
    private ProbePhase() {}

    /**
     * Offset of this agent's probes from each multiple of the interval since 1970. It is the same after a restart.
     */
    public static Duration phase(CheckId check, Duration interval, int turn, int vantages) {
        long slotNanos = interval.toNanos() / vantages;
        // All agents use the same scatter, so the distance between them remains interval / agents.
        long scatterNanos = Math.floorMod(mix(check.toString()), Math.max(1, slotNanos));
        return Duration.ofNanos(interval.toNanos() * turn / vantages + scatterNanos);
    }

    /** The first time, not before {@code from}, at this phase of the interval. */
    public static Instant next(Instant from, Duration phase, Duration interval) {
        long intervalNanos = interval.toNanos();
        long sinceEpoch = Math.addExact(Math.multiplyExact(from.getEpochSecond(), 1_000_000_000L), from.getNano());
        long intoNanos = Math.floorMod(sinceEpoch - phase.toNanos(), intervalNanos);
        return intoNanos == 0 ? from : from.plusNanos(intervalNanos - intoNanos);
    }

    /** FNV-1a with a final avalanche: with String.hashCode, names that differ in one letter would be adjacent. */
    private static long mix(String text) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        hash = (hash ^ (hash >>> 32)) * 0xd6e8feb86659fd93L;
        return hash ^ (hash >>> 32);
    }
}

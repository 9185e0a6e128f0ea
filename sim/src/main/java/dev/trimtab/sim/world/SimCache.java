package dev.trimtab.sim.world;

import java.time.Duration;

/** The cache of a CDN. It warms up while it has users, and is cold after some time without them. */
public final class SimCache {
    /** In this time the hit ratio gains 63 % of what it lacks. */
    private static final Duration WARMING = Duration.ofMinutes(10);

    private static final Duration COLD_AFTER = Duration.ofMinutes(30);

    /** A smaller ratio of all users does not keep a cache warm. */
    private static final double IN_USE = 0.01;

    private double hitRatio;
    private Duration unusedFor;

    private SimCache(double hitRatio, Duration unusedFor) {
        this.hitRatio = hitRatio;
        this.unusedFor = unusedFor;
    }

    public static SimCache warm(double hitRatio) {
        return new SimCache(hitRatio, Duration.ZERO);
    }

    public static SimCache cold(double hitRatio) {
        return new SimCache(hitRatio, COLD_AFTER);
    }

    public double hitRatio() {
        return hitRatio;
    }

    /**
     * Lets time pass.
     *
     * @param users the ratio of all users that it has in this time
     * @param warm the highest hit ratio at present
     * @param cold the hit ratio of a cold cache at present
     */
    public void pass(Duration time, double users, double warm, double cold) {
        if (users >= IN_USE) {
            unusedFor = Duration.ZERO;
            double gained = 1 - Math.exp(-(double) time.toMillis() / WARMING.toMillis());
            hitRatio = Math.min(warm, hitRatio + (warm - hitRatio) * gained);
        } else {
            unusedFor = unusedFor.plus(time);
            if (unusedFor.compareTo(COLD_AFTER) >= 0) {
                hitRatio = Math.min(hitRatio, cold);
            }
        }
    }
}

package dev.trimtab.core.health;

/**
 * Health of one check at one agent, and so the vote of that agent. {@link Verdict.State} is the health of a target.
 * UNKNOWN is a state of its own and never counts as healthy or as unhealthy.
 *
 * <p>Every check starts as UNKNOWN. If it started as healthy, a restart during an outage would send users back to the
 * failing CDN. If it started as unhealthy, a restart would move users without need.
 */
public enum HealthState {
    HEALTHY,
    /** Usable, but slower or with more errors than required. This state alone moves no traffic. */
    DEGRADED,
    UNHEALTHY,
    UNKNOWN;

    /**
     * For finding the worst state. UNKNOWN ranks above DEGRADED, because the target may be down, and below UNHEALTHY.
     */
    int severity() {
        return switch (this) {
            case HEALTHY -> 0;
            case DEGRADED -> 1;
            case UNKNOWN -> 2;
            case UNHEALTHY -> 3;
        };
    }
}

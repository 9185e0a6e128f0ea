package dev.trimtab.core.health;

/**
 * What the faults of a target mean for all users of an answer that several regions get.
 *
 * @param failing the part of their requests that fail
 * @param last the same in the {@link Evidence#last} probes, which show a new fault first
 * @param down the part of the users who are in regions where a quorum of networks sees it down
 * @param lastSeenDown the same for regions that have lost their quorum since, without a sign of a recovery
 * @param uneven whether it serves most requests in one region, and fails clearly more in another
 */
public record AffectedUsers(FailureEstimate failing, double last, double down, double lastSeenDown, boolean uneven) {
    /** For a target without failed probes. */
    static final AffectedUsers NONE = new AffectedUsers(new FailureEstimate(0, 0, 0), 0, 0, 0, false);

    /** The part of the requests that fail, or have just begun to. */
    public double failingNow() {
        return Math.max(failing.ratio(), last);
    }

    /** Whether it serves users better than a sorry page. */
    public boolean servesSome() {
        return failing.ratio() < ProbeCounts.NEARLY_ALL;
    }

    /** For leaving a sorry page. Otherwise users would swing with the estimate. */
    public boolean certainlyServesSome() {
        return failing.atMost() < ProbeCounts.NEARLY_ALL;
    }

    /** Whether it is down in some regions, and works in others. */
    public boolean regionalOutage() {
        return down > 0 && uneven && servesSome();
    }
}

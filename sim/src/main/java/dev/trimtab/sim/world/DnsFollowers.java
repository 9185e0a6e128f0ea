package dev.trimtab.sim.world;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The users of a name, whose resolvers follow each change in DNS with different delays. Those who never follow keep the first
 * shares. Shares are ratios by region and target, in the caller's order.
 */
public final class DnsFollowers {
    private final double[] parts;
    private final double immediate;
    private final double never;
    private final double[][] start;
    private final List<double[][]> published = new ArrayList<>();

    /**
     * @param followed the ratio of users who have followed a change after a time; it never decreases
     * @param step the time between two calls of {@link #publish}
     */
    public DnsFollowers(Curve followed, Duration step, double[][] start) {
        this.parts = new double[(int) (followed.points().getLast().at().toMillis() / step.toMillis()) + 1];
        this.immediate = followed.at(Duration.ZERO);
        double placed = immediate;
        for (int lag = 0; lag < parts.length; lag++) {
            parts[lag] = Math.max(0, followed.at(step.multipliedBy(lag + 1L)) - followed.at(step.multipliedBy(lag)));
            placed += parts[lag];
        }
        this.never = 1 - placed;
        this.start = start;
    }

    /** An estimate of how users follow a TTL of up to two and a half minutes. */
    public static Curve usual(Duration ttl) {
        return new Curve(List.of(
                new Curve.Point(Duration.ZERO, 0),
                new Curve.Point(ttl, .55),
                new Curve.Point(ttl.multipliedBy(2), .80),
                new Curve.Point(Duration.ofMinutes(5), .90),
                new Curve.Point(Duration.ofMinutes(15), .96),
                new Curve.Point(Duration.ofMinutes(60), .99)));
    }

    /** Publishes the shares of the next step, and returns where the users are then. */
    public double[][] publish(double[][] shares) {
        published.add(shares);
        int now = published.size() - 1;
        double[][] exposure = new double[start.length][start[0].length];
        add(exposure, shares, immediate);
        for (int lag = 0; lag < parts.length; lag++) {
            if (parts[lag] > 0) {
                // Users whose delay is between k and k + 1 steps still have the plan from k + 1 steps ago.
                int seen = now - lag - 1;
                add(exposure, seen >= 0 ? published.get(seen) : start, parts[lag]);
            }
        }
        add(exposure, start, never);
        return exposure;
    }

    private static void add(double[][] exposure, double[][] shares, double part) {
        for (int region = 0; region < exposure.length; region++) {
            for (int target = 0; target < exposure[region].length; target++) {
                exposure[region][target] += shares[region][target] * part;
            }
        }
    }
}

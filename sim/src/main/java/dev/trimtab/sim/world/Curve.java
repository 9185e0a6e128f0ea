package dev.trimtab.sim.world;

import java.time.Duration;
import java.util.List;

/**
 * A value over time. It is linear between its points, and constant before the first and after the last one.
 *
 * @param points not empty, the earliest first
 */
public record Curve(List<Point> points) {
    /** A point of a curve. */
    public record Point(Duration at, double value) {}

    public double at(Duration when) {
        Point before = points.getFirst();
        for (Point point : points) {
            if (point.at().compareTo(when) > 0) {
                if (point.at().equals(before.at())) {
                    return point.value();
                }
                double part = (double) when.minus(before.at()).toMillis()
                        / point.at().minus(before.at()).toMillis();
                return before.value() + (point.value() - before.value()) * Math.max(0, part);
            }
            before = point;
        }
        return before.value();
    }
}

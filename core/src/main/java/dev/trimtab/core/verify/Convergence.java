package dev.trimtab.core.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.SentAs;
import dev.trimtab.core.records.Generation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How a plan spread to the resolvers of the agents, and so to users, over time. A resolver follows the plan when it
 * returns an answer that has a share in it.
 *
 * @param since when the plan was decided
 * @param points one point for each change of the numbers, oldest first
 */
public record Convergence(
        @JsonProperty("generation") Generation generation,
        @JsonProperty("since") Instant since,
        @JsonProperty("points") List<Point> points) {
    /** Each agent usually adds one or two points. Beyond this limit, only the last point is updated. */
    static final int POINTS_MAX = 32;

    /**
     * @param following agents whose resolver follows the plan
     * @param asked agents whose resolver answers
     */
    public record Point(
            @JsonProperty("after") @SentAs("afterMs") Duration after,
            @JsonProperty("following") @SentAs("following") int following,
            @JsonProperty("asked") @SentAs("asked") int asked) {
        /** Whether all resolvers that answer follow the plan. */
        public boolean all() {
            return asked > 0 && following == asked;
        }
    }

    public Convergence {
        points = List.copyOf(points);
    }

    public static Convergence begins(Generation generation, Instant since) {
        return new Convergence(generation, since, List.of());
    }

    /** Adds new numbers. Returns the same object when they are unchanged. */
    public Convergence counted(Instant now, int following, int asked) {
        Optional<Point> last = last();
        if (last.filter(point -> point.following() == following && point.asked() == asked)
                .isPresent()) {
            return this;
        }
        List<Point> more = new ArrayList<>(points.size() < POINTS_MAX ? points : points.subList(0, POINTS_MAX - 1));
        Duration after = Duration.between(since, now);
        more.add(new Point(after.isNegative() ? Duration.ZERO : after, following, asked));
        return new Convergence(generation, since, more);
    }

    public Optional<Point> last() {
        return points.isEmpty() ? Optional.empty() : Optional.of(points.getLast());
    }

    /** Whether some resolver followed later than others. */
    public boolean moved() {
        return points.stream().anyMatch(point -> point.asked() > 0 && !point.all());
    }

    /**
     * The time after which this percentage of the resolvers followed and kept following; empty when that is not the
     * case.
     */
    public Optional<Duration> reached(int percent) {
        return reached(points, percent);
    }

    /** As {@link #reached(int)}, for points that were kept. */
    public static Optional<Duration> reached(List<Point> points, int percent) {
        Optional<Duration> since = Optional.empty();
        for (Point point : points) {
            boolean enough = point.asked() > 0 && point.following() * 100L >= (long) percent * point.asked();
            since = enough ? Optional.of(since.orElse(point.after())) : Optional.empty();
        }
        return since;
    }

    /** A sentence for people. */
    @JsonProperty("sentence")
    public String sentence() {
        return last().filter(point -> point.asked() > 0)
                .map(point -> point.all()
                        ? "the resolvers of all " + point.asked() + " agents answer plan " + generation
                                + (moved()
                                        ? ": half after " + seconds(50) + ", the last after " + seconds(100)
                                        : " since the first check")
                        : "the resolvers of " + point.following() + " of " + point.asked() + " agents answer plan "
                                + generation + ", the others an earlier one")
                .orElse("no answer of an agent's resolver is known since plan " + generation);
    }

    private String seconds(int percent) {
        return reached(percent).map(after -> after.toSeconds() + " s").orElse("an unknown time");
    }
}

package dev.trimtab.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillResults;
import dev.trimtab.sim.replay.Script;
import dev.trimtab.sim.world.Curve;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the resolvers of the agents followed a live drill.
 *
 * @param run id of the drill run
 * @param points not empty, the oldest first
 */
record MeasuredCurve(String run, Instant requestedAt, List<Convergence.Point> points) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The newest curve in the output of {@code drill report -o json} or {@code drill list -o json}. */
    static MeasuredCurve read(Path file) {
        JsonNode root;
        try {
            root = JSON.readTree(file.toFile());
        } catch (JsonProcessingException invalid) {
            throw new CliFailure(ExitCode.USAGE, file + " is not JSON; write it with: trimtab drill list -o json");
        } catch (IOException unreadable) {
            throw new CliFailure(ExitCode.USAGE, "cannot read " + unreadable.getMessage());
        }
        return newest(file.toString(), root)
                .orElseThrow(() -> new CliFailure(
                        ExitCode.USAGE,
                        file + " has no drill run with a curve of resolvers; live-drain and full-failover measure one"
                                + " when the agents' resolvers answer the name"));
    }

    /**
     * @param source where the JSON is from, for messages
     * @param root a run, or a list of runs
     */
    static Optional<MeasuredCurve> newest(String source, JsonNode root) {
        List<MeasuredCurve> curves = new ArrayList<>();
        Iterable<JsonNode> runs = root.isArray() ? root : root.has("items") ? root.path("items") : List.of(root);
        for (JsonNode run : runs) {
            List<Convergence.Point> points = points(source, run);
            // While the CDN keeps a share, its old answers look like new ones.
            if (!points.isEmpty() && !run.path("drill").has("shareBp") && complete(run, points)) {
                curves.add(new MeasuredCurve(Output.text(run.path("id")), requestedAt(source, run), points));
            }
        }
        return curves.stream().max(Comparator.comparing(MeasuredCurve::requestedAt));
    }

    /** In a run that was cut short or still holds its users, the last resolvers have had no time to follow. */
    private static boolean complete(JsonNode run, List<Convergence.Point> points) {
        return run.has("ending")
                ? run.at("/ending/by").asText().equals("completed")
                : !run.has("stage") || points.getLast().all();
    }

    private static List<Convergence.Point> points(String source, JsonNode run) {
        List<Convergence.Point> points = new ArrayList<>();
        for (JsonNode point : run.path("curve")) {
            Duration after = Duration.ofMillis(point.path("afterMs").asLong(-1));
            int following = point.path("following").asInt(-1);
            int asked = point.path("asked").asInt(-1);
            if (after.isNegative() || after.compareTo(Drill.Live.MAX) > 0 || following < 0 || following > asked) {
                throw new CliFailure(
                        ExitCode.USAGE,
                        source
                                + ": each point of a curve needs afterMs from 0 to one day, and following from 0 to asked");
            }
            if (asked > 0) {
                points.add(new Convergence.Point(after, following, asked));
            }
        }
        points.sort(Comparator.comparing(Convergence.Point::after));
        return points;
    }

    private static Instant requestedAt(String source, JsonNode run) {
        try {
            return Instant.parse(run.path("requestedAt").asText());
        } catch (DateTimeParseException invalid) {
            throw new CliFailure(ExitCode.USAGE, source + ": requestedAt of a drill run is missing, or is not a time");
        }
    }

    /** The script with this curve in place of its own. A resolver counts from the time after which it kept following. */
    Script in(Script script) {
        List<Curve.Point> follow = new ArrayList<>();
        double least = 1;
        for (Convergence.Point point : points.reversed()) {
            least = Math.min(least, (double) point.following() / point.asked());
            if (!follow.isEmpty()) {
                // The numbers stay as they are until the next point.
                follow.addFirst(new Curve.Point(follow.getFirst().at(), least));
            }
            follow.addFirst(new Curve.Point(point.after(), least));
        }
        if (follow.getFirst().at().isPositive()) {
            follow.addFirst(new Curve.Point(Duration.ZERO, 0));
        }
        return script.followedAs(new Curve(follow), sentence());
    }

    /** The time until 95 % of the resolvers followed. */
    Optional<Duration> followed() {
        return Convergence.reached(points, 95);
    }

    String sentence() {
        return "resolvers follow as measured in drill run " + run + ": "
                + Stream.of(50, 95)
                        .map(percent -> percent + " % "
                                + Convergence.reached(points, percent)
                                        .map(after -> "after " + DrillResults.text(after))
                                        .orElse("not during the drill"))
                        .collect(Collectors.joining(", "));
    }
}

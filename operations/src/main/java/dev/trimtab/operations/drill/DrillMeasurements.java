package dev.trimtab.operations.drill;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SentAs;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.verify.Convergence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What was measured in a drill run; empty while unknown. {@link DrillLimits} defines the first five times.
 *
 * @param accepted as {@code applied}, for each provider
 * @param curve how the resolvers of the agents followed the last step
 * @param lateBp part of these resolvers that had not followed two TTLs after the providers
 * @param leftBp the CDN's part of all requests at that time, by the signals
 * @param movedBp how much that part changed from the start to the end of the hold
 * @param originPeakRps the most requests a second at the origins, by the signals
 * @param relapsed whether the CDN failed while its users returned
 * @param samples the course of the run, the oldest first
 */
public record DrillMeasurements(
        @JsonProperty("applied") Optional<Duration> applied,
        @JsonProperty("followed") Optional<Duration> followed,
        @JsonProperty("restored") Optional<Duration> restored,
        @JsonProperty("detected") Optional<Duration> detected,
        @JsonProperty("decided") Optional<Duration> decided,
        @JsonProperty("accepted") SortedMap<ProviderId, Duration> accepted,
        @JsonProperty("curve") @SentAs("curve") List<Convergence.Point> curve,
        @JsonProperty("lateBp") Optional<Integer> lateBp,
        @JsonProperty("leftBp") Optional<Integer> leftBp,
        @JsonProperty("movedBp") Optional<Integer> movedBp,
        @JsonProperty("originPeakRps") Optional<Long> originPeakRps,
        @JsonProperty("relapsed") boolean relapsed,
        @JsonProperty("samples") @SentAs("samples") List<Sample> samples) {
    public static final DrillMeasurements NOTHING =
            new DrillMeasurements(Optional.empty(), Optional.empty(), Optional.empty());

    /** Enough for a plot. A longer run keeps every second sample. */
    static final int SAMPLES_MAX = 200;

    /** Result of an objective. */
    public enum Result {
        /** Not known yet. */
        OPEN,
        MET,
        MISSED,
        /** It could not be measured, or the drill ended earlier. */
        UNKNOWN
    }

    /**
     * A measured time with its limit.
     *
     * @param unmeasured result when nothing was measured
     */
    public record Objective(
            @JsonProperty("what") String what, Optional<Duration> measured, Duration limit, Result unmeasured) {
        @JsonProperty("result")
        public Result result() {
            return measured.map(value -> value.compareTo(limit) <= 0 ? Result.MET : Result.MISSED)
                    .orElse(unmeasured);
        }

        @JsonProperty("limitSeconds")
        double limitSeconds() {
            return limit.toMillis() / 1000.0;
        }

        @JsonProperty("seconds")
        @JsonInclude(NON_ABSENT)
        Optional<Double> measuredSeconds() {
            return measured.map(time -> time.toMillis() / 1000.0);
        }
    }

    /**
     * The drilled CDN at one time.
     *
     * @param shareBp its share in DNS, on average over the names and regions of the drill
     * @param requestsBp its part of all requests, by the signals
     * @param originRps requests a second at the origins, by the signals
     */
    public record Sample(
            @JsonProperty("at") Instant at,
            @JsonProperty("shareBp") int shareBp,

            @JsonInclude(JsonInclude.Include.NON_ABSENT) @JsonProperty("requestsBp")
            Optional<Integer> requestsBp,

            @JsonInclude(JsonInclude.Include.NON_ABSENT) @JsonProperty("originRps")
            Optional<Long> originRps) {}

    public DrillMeasurements {
        accepted = ImmutableMaps.sorted(accepted);
        curve = List.copyOf(curve);
        samples = List.copyOf(samples);
    }

    public DrillMeasurements(Optional<Duration> applied, Optional<Duration> followed, Optional<Duration> restored) {
        this(
                applied,
                followed,
                restored,
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                List.of());
    }

    /** A copy with one more sample. */
    DrillMeasurements with(Sample sample) {
        List<Sample> kept = new ArrayList<>();
        for (int i = 0; i < samples.size(); i += samples.size() < SAMPLES_MAX ? 1 : 2) {
            kept.add(samples.get(i));
        }
        kept.add(sample);
        return with(next -> {
            next.samples = kept;
            next.originPeakRps = sample.originRps()
                    .filter(rps -> rps > originPeakRps.orElse(-1L))
                    .or(() -> originPeakRps);
        });
    }

    /**
     * A copy with the resolvers' curve, and with the time until 95 % of them followed once that is known or beyond its limit.
     *
     * @param timeline gets a sentence when that time is new
     */
    DrillMeasurements following(DrillObservation seen, Duration limit, Instant now, Consumer<String> timeline) {
        Duration since = DrillCourse.between(seen.publishedAt(), now);
        Optional<Duration> reached = Convergence.reached(seen.curve(), 95);
        boolean known =
                followed.isEmpty() && (reached.isPresent() || (seen.resolvers() > 0 && since.compareTo(limit) > 0));
        if (known) {
            timeline.accept("the resolvers of " + (reached.isPresent() ? "" : "less than ") + "95 % of "
                    + seen.resolvers() + " agents answer the new shares after "
                    + DrillResults.text(reached.orElse(since)));
        }
        return with(next -> {
            next.curve = seen.curve();
            next.followed = known ? Optional.of(reached.orElse(since)) : followed;
        });
    }

    /** A copy with what is left at the CDN, when two TTLs have just passed since the providers had the plan. */
    DrillMeasurements afterTwoTtls(DrillObservation seen, Instant now) {
        if (lateBp.isPresent() || leftBp.isPresent() || !seen.cachesExpired(now)) {
            return this;
        }
        return with(next -> {
            next.lateBp = curve.stream()
                    .reduce((earlier, later) -> later)
                    .filter(last -> last.asked() > 0)
                    .map(last -> Shares.WHOLE - Shares.WHOLE * last.following() / last.asked());
            next.leftBp = seen.sample().requestsBp();
        });
    }

    /**
     * A copy with the change of the CDN's part of all requests from the first sample to this one.
     *
     * @param leaves whether the CDN should lose users; a change in the other direction counts as none
     */
    DrillMeasurements movedUntil(Sample last, boolean leaves) {
        return with(next -> next.movedBp = samples.stream()
                .findFirst()
                .flatMap(Sample::requestsBp)
                .flatMap(first -> last.requestsBp().map(bp -> Math.max(0, leaves ? first - bp : bp - first))));
    }

    /** A changed copy. */
    public DrillMeasurements with(Consumer<Draft> change) {
        Draft next = new Draft(this);
        change.accept(next);
        return new DrillMeasurements(
                next.applied,
                next.followed,
                next.restored,
                next.detected,
                next.decided,
                next.accepted,
                next.curve,
                next.lateBp,
                next.leftBp,
                next.movedBp,
                next.originPeakRps,
                next.relapsed,
                next.samples);
    }

    /** The components, while a copy is made. */
    public static final class Draft {
        public Optional<Duration> applied;
        public Optional<Duration> followed;
        public Optional<Duration> restored;
        public Optional<Duration> detected;
        public Optional<Duration> decided;
        public SortedMap<ProviderId, Duration> accepted;
        public List<Convergence.Point> curve;
        public Optional<Integer> lateBp;
        public Optional<Integer> leftBp;
        public Optional<Integer> movedBp;
        public Optional<Long> originPeakRps;
        public boolean relapsed;
        public List<Sample> samples;

        private Draft(DrillMeasurements from) {
            applied = from.applied;
            followed = from.followed;
            restored = from.restored;
            detected = from.detected;
            decided = from.decided;
            accepted = new TreeMap<>(from.accepted);
            curve = from.curve;
            lateBp = from.lateBp;
            leftBp = from.leftBp;
            movedBp = from.movedBp;
            originPeakRps = from.originPeakRps;
            relapsed = from.relapsed;
            samples = from.samples;
        }
    }
}

package dev.trimtab.operations.drill;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.CdnId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A time in which a failover sent more users than before to a CDN that lacks protections. Shares are those in DNS, on
 * average over the names and regions that the failure hit.
 *
 * <p>It lasts from the decision until one TTL after the providers had the earlier shares again.
 *
 * @param gaps the CDN's {@code knownGaps} at that time
 * @param from when the first such plan was decided
 * @param until one TTL after the providers had the shares from before again; empty while it lasts
 */
public record Exposure(
        @JsonProperty("cdn") CdnId cdn,
        @JsonProperty("gaps") List<String> gaps,
        @JsonProperty("beforeBp") int beforeBp,
        @JsonProperty("peakBp") int peakBp,
        @JsonProperty("from") Instant from,

        @JsonInclude(JsonInclude.Include.NON_ABSENT) @JsonProperty("until")
        Optional<Instant> until) {
    public Exposure {
        gaps = List.copyOf(gaps);
    }

    /** This time and a later one at the same CDN as one. */
    Exposure and(Exposure later) {
        List<String> all =
                Stream.concat(gaps.stream(), later.gaps.stream()).distinct().toList();
        return new Exposure(
                cdn,
                all,
                later.peakBp > peakBp ? later.beforeBp : beforeBp,
                Math.max(peakBp, later.peakBp),
                from,
                later.until);
    }

    Exposure endedAt(Instant end) {
        return new Exposure(cdn, gaps, beforeBp, peakBp, from, until.or(() -> Optional.of(end)));
    }
}

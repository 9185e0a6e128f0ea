package dev.trimtab.core.observe;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Duration of the phases of one probe in microseconds; 0 for a phase that did not take place.
 *
 * @param totalMicros from the first packet to the last byte
 */
public record PhaseDurations(
        @JsonProperty("dnsMicros") int dnsMicros,
        @JsonProperty("connectMicros") int connectMicros,
        @JsonProperty("tlsMicros") int tlsMicros,
        @JsonProperty("firstByteMicros") int firstByteMicros,
        @JsonProperty("totalMicros") int totalMicros) {
    public static final PhaseDurations NONE = new PhaseDurations(0, 0, 0, 0, 0);
}

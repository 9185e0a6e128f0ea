package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.port.ObservationFeed;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Refusals of an agent's reports are listed while they continue, such as when its clock is wrong. */
class RefusalsTest {
    private static final Instant START = Instant.parse("2026-11-24T10:00:00Z");
    private static final VantageId FRA = new VantageId("fra");

    private Instant now = START;
    private final Refusals refusals = new Refusals(() -> now, new Refusals.Listener() {
        @Override
        public void refused(String vantage, Refusal why) {}

        @Override
        public void reported(String vantage, Refusal why, String reason) {}
    });

    @Test
    void consecutive_refusals_are_one_entry_with_the_newest_reason() {
        refusals.refuse("fra", Refusal.CLOCK, "600 s ahead");
        refusals.refuse(Refusals.UNKNOWN_VANTAGES, Refusal.ENVELOPE, "not signed");
        now = now.plusSeconds(30);
        refusals.refuse("fra", Refusal.CLOCK, "601 s ahead");

        assertThat(refusals.lasting())
                .containsExactly(Map.entry(FRA, new ObservationFeed.Refused(START, "601 s ahead")));

        now = now.plus(Duration.ofMinutes(2));
        assertThat(refusals.lasting()).isEmpty();
        refusals.refuse("fra", Refusal.CLOCK, "602 s ahead");
        assertThat(refusals.lasting().values())
                .extracting(ObservationFeed.Refused::since)
                .containsExactly(now);
    }
}

package dev.trimtab.core.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.sync.AnswerVerifier.SampledNames;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SampledNamesTest {
    private static final ProviderId DNS = new ProviderId("dns");
    private static final Instant START = Instant.parse("2026-11-24T10:00:00Z");

    @Test
    void the_number_of_sampled_names_per_minute_is_limited() {
        SampledNames samples = new SampledNames();
        Instant now = START;

        for (int i = 0; i < SampledNames.PER_MINUTE; i++) {
            assertThat(samples.take(DNS, now)).isTrue();
        }
        assertThat(samples.take(DNS, now.plusSeconds(59))).isFalse();
        assertThat(samples.take(new ProviderId("other"), now)).isTrue();
        assertThat(samples.take(DNS, now.plusSeconds(61))).isTrue();
    }
}

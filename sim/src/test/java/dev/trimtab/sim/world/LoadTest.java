package dev.trimtab.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # capacity of the CDN and the origin | served by the CDN and the origin
            80 | 40 | 1      | 1
            40 | 40 | 0.5    | 1
            80 | 20 | 0.875  | 0.5
            40 | 20 | 0.4375 | 0.5
            """)
    void requests_above_a_capacity_fail_and_so_do_misses_at_an_overloaded_origin(
            double cdn, double origin, double servedByCdn, double servedByOrigin) {
        Load<String> load = new Load<>();
        load.addOrigin("origin", 20, origin);
        load.addCdn("cdn", 80, cdn, 0.75);

        assertThat(load.requests("origin")).isEqualTo(40);
        assertThat(load.served("cdn")).isCloseTo(servedByCdn, within(1e-9));
        assertThat(load.served("origin")).isCloseTo(servedByOrigin, within(1e-9));
    }
}

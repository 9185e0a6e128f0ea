package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.controller.cluster.ClusterFeed.ClockOffset;
import dev.trimtab.core.name.VantageId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AgentAddressesTest {
    private static final VantageId FRA = new VantageId("fra");
    private static final VantageId NYC = new VantageId("nyc");

    private final AgentAddresses addresses = new AgentAddresses();

    @ParameterizedTest
    @CsvSource({
        "203.0.113.7, 203.0.113.7",
        "2001:db8:1:2:3:4:5:6, 2001:db8:1:2:0:0:0:0/64",
        "127.0.0.1, ''",
        "10.1.2.3, ''",
        "100.64.0.1, ''",
        "100.128.0.1, 100.128.0.1",
        "fd00::1, ''",
        "fe80::1, ''"
    })
    void only_public_addresses_identify_a_network(String from, String known) {
        addresses.connected(FRA, from);
        assertThat(addresses.all()).isEqualTo(known.isEmpty() ? Map.of() : Map.of(FRA, known));
    }

    @Test
    void only_a_changed_address_is_reported_and_a_disconnected_vantage_keeps_its_address() {
        AtomicInteger changes = new AtomicInteger();
        addresses.onChange(changes::incrementAndGet);
        addresses.connected(FRA, "203.0.113.7");
        addresses.connected(FRA, "203.0.113.7");
        addresses.disconnected(FRA);
        assertThat(addresses.here()).containsOnlyKeys(FRA);
        addresses.disconnected(FRA);
        assertThat(addresses.here()).isEmpty();
        assertThat(addresses.all()).containsOnlyKeys(FRA);
        assertThat(changes).hasValue(1);
        addresses.connected(FRA, "10.0.0.1");
        assertThat(addresses.all()).isEmpty();
        assertThat(changes).hasValue(2);
    }

    @Test
    void addresses_from_peers_are_used_for_vantages_that_are_not_connected_here() {
        addresses.connected(FRA, "203.0.113.7");
        addresses.updateFromPeers(Map.of(FRA, "203.0.113.9", NYC, "203.0.113.9"));
        assertThat(addresses.all()).isEqualTo(Map.of(FRA, "203.0.113.7", NYC, "203.0.113.9"));
        addresses.disconnected(FRA);
        addresses.updateFromPeers(Map.of(FRA, "203.0.113.9"));
        assertThat(addresses.all()).isEqualTo(Map.of(FRA, "203.0.113.9", NYC, "203.0.113.9"));
    }

    @Test
    void the_clock_offset_is_taken_from_the_fastest_report() {
        ClockOffset offset = new ClockOffset();
        offset.add(Duration.ofSeconds(50));
        offset.add(Duration.ofMillis(-1_980));
        offset.add(Duration.ofMillis(-1_700));
        assertThat(offset.value()).isEqualTo(Duration.ofMillis(1_980));
        for (int i = 0; i < ClockOffset.REPORTS; i++) {
            offset.add(Duration.ofMillis(20));
        }
        assertThat(offset.value()).as("set right").isEqualTo(Duration.ofMillis(-20));
    }
}

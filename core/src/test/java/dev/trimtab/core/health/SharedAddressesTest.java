package dev.trimtab.core.health;

import static dev.trimtab.core.health.Scene.vantage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class SharedAddressesTest {
    /** Agents 0 to 4 are in the networks 0, 1, 2, 2, 3. */
    private static final Spec SPEC = new Scene(
                    new SplittableRandom(1), Duration.ofMinutes(1), List.of(0, 1, 2, 2, 3), ProbeKind.APPLICATION)
            .spec;

    @Test
    void vantages_with_one_public_address_are_one_network_and_so_are_their_networks() {
        Spec merged = SharedAddresses.mergeNetworks(
                SPEC, Map.of(vantage(0), "192.0.2.1", vantage(2), "192.0.2.1", vantage(4), "192.0.2.9"));
        assertThat(networks(merged)).containsExactly(64_500L, 64_501L, 64_500L, 64_500L, 64_503L);
    }

    @Test
    void networks_that_share_addresses_in_a_chain_become_one_network() {
        Map<VantageId, String> addresses = Map.of(vantage(4), "a", vantage(3), "a", vantage(2), "b", vantage(1), "b");
        assertThat(networks(SharedAddresses.mergeNetworks(SPEC, addresses)))
                .containsExactly(64_500L, 64_501L, 64_501L, 64_501L, 64_501L);
    }

    @Test
    void without_shared_addresses_the_configuration_is_the_same_object() {
        assertThat(SharedAddresses.mergeNetworks(SPEC, Map.of())).isSameAs(SPEC);
        assertThat(SharedAddresses.mergeNetworks(SPEC, Map.of(vantage(2), "a", vantage(3), "a", vantage(0), "b")))
                .isSameAs(SPEC);
    }

    private static List<Long> networks(Spec spec) {
        return spec.vantages().values().stream()
                .map(VantageSpec::network)
                .map(Network::asn)
                .toList();
    }
}

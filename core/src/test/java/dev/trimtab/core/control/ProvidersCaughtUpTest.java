package dev.trimtab.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.fake.FakeDnsProvider;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two providers answer for one name, and one of them accepts no writes for a while. */
class ProvidersCaughtUpTest {
    private final FakeDnsProvider one = new FakeDnsProvider(new ProviderId("one"), FakeDnsProvider.EXACT);
    private final FakeDnsProvider other = new FakeDnsProvider(new ProviderId("other"), FakeDnsProvider.EXACT);
    private final World world = new World(
            new TreeMap<ProviderId, DnsProvider>(List.of(one, other).stream()
                    .collect(java.util.stream.Collectors.toMap(DnsProvider::id, each -> each))),
            (s, n, t, d) -> {
                throw new IllegalStateException("the fakes have no servers");
            });

    @BeforeEach
    void both_hold_the_plan() {
        world.run(Duration.ofSeconds(30));
        assertThat(other.applied()).isNotEmpty();
    }

    @Test
    void a_return_waits_for_the_configured_number_of_providers() {
        world.publish(2, PublishSpec.Drift.CORRECT);
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        other.condition(FakeDnsProvider.Condition.UNREACHABLE);
        world.repair(World.A);
        world.run(Duration.ofMinutes(2));

        assertThat(one.applied().getLast().shares().of(World.A))
                .as("one step, and no more")
                .isEqualTo(100);
        assertThat(world.view().decision().heldBy())
                .hasValueSatisfying(hold -> assertThat(hold.rule()).isEqualTo("accepted-by"));

        other.condition(FakeDnsProvider.Condition.WELL);
        world.run(Duration.ofMinutes(2));
        assertThat(other.applied().getLast().shares().of(World.A)).isGreaterThan(100);
    }
}

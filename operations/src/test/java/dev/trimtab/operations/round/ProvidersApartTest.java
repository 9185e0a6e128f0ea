package dev.trimtab.operations.round;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.World;
import dev.trimtab.core.event.Event;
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
class ProvidersApartTest {
    private final FakeDnsProvider one = new FakeDnsProvider(new ProviderId("one"), FakeDnsProvider.EXACT);
    private final FakeDnsProvider other = new FakeDnsProvider(new ProviderId("other"), FakeDnsProvider.EXACT);
    private final World world = OperatedWorld.of(new World(
            new TreeMap<ProviderId, DnsProvider>(List.of(one, other).stream()
                    .collect(java.util.stream.Collectors.toMap(DnsProvider::id, each -> each))),
            (s, n, t, d) -> {
                throw new IllegalStateException("the fakes have no servers");
            }));

    @BeforeEach
    void both_hold_the_plan() {
        world.run(Duration.ofSeconds(30));
        assertThat(other.applied()).isNotEmpty();
    }

    @Test
    void providers_with_different_answers_raise_an_alarm_after_some_time() {
        other.condition(FakeDnsProvider.Condition.UNREACHABLE);
        world.fail(World.A, FailureClass.STATUS);
        world.run(PublishSpec.DEFAULT.maxDivergence());
        assertThat(world.eventTypes()).doesNotContain(Event.Type.PROVIDERS_APART);

        world.run(Duration.ofSeconds(20));
        assertThat(world.events)
                .filteredOn(event -> event.type() == Event.Type.PROVIDERS_APART)
                .singleElement()
                .satisfies(event -> assertThat(event.sentence())
                        .contains(
                                "accepted by 1 of 2 providers: about half of the resolvers still get the old"
                                        + " answer",
                                "other"));

        other.condition(FakeDnsProvider.Condition.WELL);
        world.run(Duration.ofMinutes(1));
        assertThat(world.events.getLast().sentence()).contains("all providers of www.steer.example.com. hold the same");
    }
}

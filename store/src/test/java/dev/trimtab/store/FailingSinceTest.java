package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.OngoingFaults;
import dev.trimtab.core.plan.StateWithRelapses;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.PlanStore.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FailingSinceTest {
    private static final SteeredName WWW = SteeredName.of("www.example.com");
    private static final Instant LEFT = Instant.parse("2026-11-24T10:00:00Z");
    private static final TargetStates.Key KEY = new TargetStates.Key(RegionId.DEFAULT, new CdnId("edge-a"));
    private static final TargetState.Out OUT = new TargetState.Out(LEFT, Duration.ofMinutes(20), Optional.empty());
    private static final List<Optional<Instant>> FAULTS =
            List.of(Optional.of(LEFT), Optional.of(LEFT.plusSeconds(90)), Optional.empty());

    @Test
    void the_beginning_of_the_present_fault_is_kept_in_every_state() {
        for (TargetState state : List.of(
                new TargetState.In(),
                OUT,
                new TargetState.Eased(2_000, LEFT, Duration.ofMinutes(20), Optional.empty()),
                new TargetState.Returning(100, LEFT, LEFT),
                new TargetState.Drained("drain-1", Optional.empty()),
                new TargetState.Drained("drain-1", Optional.of(OUT)))) {
            for (Optional<Instant> failing : FAULTS) {
                Memory memory = memory(state, failing);

                assertThat(PlanningStateJson.read(
                                WWW, PlanningStateJson.json(memory).toString(), Memory.NONE))
                        .isEqualTo(memory);
            }
        }
    }

    @Test
    void a_later_failover_by_an_earlier_version_is_a_new_fault() {
        Instant later = LEFT.plusSeconds(3_600);
        for (TargetState before : List.of(new TargetState.In(), OUT)) {
            for (Optional<Instant> failing : FAULTS) {
                // That version keeps the fields that it does not know.
                ObjectNode stored = PlanningStateJson.json(memory(before, failing));
                ((ObjectNode) stored.at("/places/0"))
                        .put("standing", "out")
                        .put("since", later.toString())
                        .put("holdDown", "PT20M");

                assertThat(PlanningStateJson.read(WWW, stored))
                        .isEqualTo(memory(
                                new TargetState.Out(later, Duration.ofMinutes(20), Optional.empty()),
                                Optional.of(later)));
            }
        }
    }

    private static Memory memory(TargetState state, Optional<Instant> failingSince) {
        StateWithRelapses place = StateWithRelapses.IN
                .with(state)
                .with(new OngoingFaults(failingSince, Optional.of(LEFT.plusSeconds(5)), Optional.empty()));
        return new Memory(Optional.empty(), new TargetStates(new TreeMap<>(Map.of(KEY, place))), List.of());
    }
}

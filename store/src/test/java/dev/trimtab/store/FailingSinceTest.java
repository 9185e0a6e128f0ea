package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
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

    @Test
    void the_beginning_of_the_present_fault_is_kept_for_its_own_failover() {
        for (Optional<Instant> failing :
                List.of(Optional.of(LEFT), Optional.of(LEFT.plusSeconds(90)), Optional.<Instant>empty())) {
            StateWithRelapses out = new StateWithRelapses(
                    new TargetState.Out(LEFT, Duration.ofMinutes(20), Optional.empty(), failing),
                    new TargetState.Relapses(0, LEFT, LEFT));
            TargetStates.Key key = new TargetStates.Key(RegionId.DEFAULT, new CdnId("edge-a"));
            Memory memory = new Memory(Optional.empty(), new TargetStates(new TreeMap<>(Map.of(key, out))), List.of());

            assertThat(PlanningStateJson.read(
                            WWW, PlanningStateJson.json(memory).toString(), Memory.NONE))
                    .isEqualTo(memory);

            // An earlier version stores a later failover, and keeps the field that it does not know.
            ObjectNode stored = PlanningStateJson.json(memory);
            Instant later = LEFT.plusSeconds(3_600);
            ((ObjectNode) stored.at("/places/0")).put("since", later.toString());
            assertThat(PlanningStateJson.read(WWW, stored)
                            .targetStates()
                            .of(key.region(), key.cdn())
                            .state())
                    .isEqualTo(new TargetState.Out(later, Duration.ofMinutes(20), Optional.empty()));
        }
    }
}

package dev.trimtab.controller.http;

import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.port.DrillStore;
import dev.trimtab.sim.shadow.ShadowDrill;
import java.util.Optional;

/**
 * What the drill routes need from the controller.
 *
 * @param runs the store of drill runs; the control loop carries them out
 */
public record Drills(DrillStore runs, Shadow shadow) {
    /** Without drills. */
    public static final Drills NONE = new Drills(DrillStore.NONE, drill -> Optional.empty());

    /** Runs a shadow or tabletop drill on a copy of the current state. */
    public interface Shadow {
        /** @return empty when the name is not published yet or no agent has probed it */
        Optional<ShadowDrill.Shown> show(Drill drill);
    }
}

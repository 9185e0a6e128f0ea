package dev.trimtab.sim.shadow;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.sim.world.SimProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What goes wrong around a copy of the engine. All times count from its start. */
interface Scenario {
    Duration lasts();

    Faults at(Duration after);

    /** When the drilled CDN starts to fail, and when that gets worse; ascending. */
    default List<Duration> onsets() {
        return List.of(Duration.ZERO);
    }

    /** Sentences for the timeline. */
    default List<ShadowDrill.TimedEvent> remarks() {
        return List.of();
    }

    /** The result of the drill, given what the copy did. */
    default ShadowDrill.Shown judged(ShadowDrill.Shown shown) {
        return shown;
    }

    /** The faults at one time. */
    interface Faults {
        Faults NONE = (vantage, check) -> Effect.NONE;

        /** What happens to one probe. */
        Effect on(VantageSpec vantage, CheckId check);

        default boolean cutsOff(VantageSpec vantage) {
            return false;
        }

        /** Whether the agent cannot reach its control group. */
        default boolean blinds(VantageSpec vantage) {
            return false;
        }

        default SimProvider.CallResult calls(ProviderId provider) {
            return SimProvider.CallResult.FINE;
        }

        /** What operators enter now. */
        default List<Intervention> interventions(Instant now) {
            return List.of();
        }
    }

    /**
     * @param outcome empty when the probe finds what it found before the drill
     * @param slowdown factor for its duration
     */
    record Effect(Optional<Outcome> outcome, double slowdown) {
        static final Effect NONE = new Effect(Optional.empty(), 1);
    }

    /** Every probe of the drilled CDN fails in the same way. */
    record Outage(Drill.Shadow drill) implements Scenario {
        @Override
        public Duration lasts() {
            return drill.lasts();
        }

        @Override
        public Faults at(Duration after) {
            return (vantage, check) ->
                    drill.covers(vantage.region()) && check.target().cdn().equals(drill.cdn())
                            ? new Effect(Optional.of(new Outcome.Fail(drill.fault())), 1)
                            : Effect.NONE;
        }
    }
}

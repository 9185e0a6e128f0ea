package dev.trimtab.decisions.cases;

import dev.trimtab.decisions.run.CaseEvent;
import dev.trimtab.decisions.run.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An installation and what happens to it.
 *
 * @param configuration at the start
 * @param changes of the configuration, in the order of time
 * @param events all others, in the order of time
 * @param end the last second
 * @param seed decides which probes fail when only a part of them does
 */
public record Case(Configuration configuration, List<Change> changes, List<CaseEvent> events, long end, long seed) {
    public Case {
        changes = changes.stream().sorted(Comparator.comparingLong(Change::t)).toList();
        events = events.stream().sorted(Comparator.comparingLong(CaseEvent::t)).toList();
    }

    public Case with(Configuration next) {
        return new Case(next, changes, events, end, seed);
    }

    public Case withEvents(List<CaseEvent> next) {
        return new Case(configuration, changes, next, end, seed);
    }

    /** The case as the engine gets it. */
    public Request request() {
        boolean signals = events.stream().anyMatch(CaseEvent.Signal.class::isInstance);
        List<String> texts = new ArrayList<>(List.of(ConfigurationText.of(configuration, signals)));
        List<CaseEvent> all = new ArrayList<>(events);
        Configuration present = configuration;
        for (Change change : changes) {
            present = change.apply(present);
            all.add(new CaseEvent.Configure(change.t(), texts.size()));
            texts.add(ConfigurationText.of(present, signals));
        }
        all.sort(Comparator.comparingLong(CaseEvent::t));
        Settings settings = configuration.settings();
        return new Request(texts, all, settings.interval(), end, seed, settings.scheduled(), settings.timeouts());
    }

    /** A change of {@code trimtab.yaml} at second {@code t}. */
    public sealed interface Change {
        long t();

        record Weight(long t, String cdn, int weight) implements Change {}

        record Capacity(long t, String cdn, int percent) implements Change {}

        record Remove(long t, String cdn) implements Change {}

        record Ending(long t, String cdn) implements Change {}

        record Automation(long t, String mode) implements Change {}

        /** The configuration after this change. */
        default Configuration apply(Configuration old) {
            return switch (this) {
                case Weight change -> old.with(change.cdn(), cdn -> cdn.withWeight(change.weight()));
                case Capacity change -> old.with(change.cdn(), cdn -> cdn.withCapacity(change.percent()));
                case Remove change -> old.without(change.cdn());
                case Ending change -> old.with(change.cdn(), Cdn::withEndOfContract);
                case Automation change -> old.with(old.settings().with("automation", change.mode()));
            };
        }
    }
}

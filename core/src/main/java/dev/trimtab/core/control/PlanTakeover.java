package dev.trimtab.core.control;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.sync.ProviderRecords;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.sync.Synchronizer;
import java.time.Duration;
import java.util.Optional;

/** Replaces or renews the published plan of a name because of what the providers hold: a newer plan, or another writer's records. */
final class PlanTakeover {
    /** A read does not say when records were changed. Those that are read within this time after a command count as older than it. */
    private static final Duration COMMAND_NEW_FOR = Synchronizer.REREAD_EVERY.multipliedBy(2);

    private PlanTakeover() {}

    /** Whether a provider holds this plan or a newer one, or may hold it during a write or after one without an answer. */
    static boolean delivered(ProviderRecords records, Generation plan) {
        return records.writing()
                || records.newer()
                        .filter(found -> found.generation().compareTo(plan) >= 0)
                        .isPresent()
                || records.statuses().values().stream()
                        .anyMatch(status -> status.state() == SyncStatus.State.IN_DOUBT
                                || status.generation().compareTo(plan) >= 0);
    }

    /**
     * The state after a decision that writes nothing.
     *
     * @param decided with only those drains and pins that no rule holds
     */
    static NameState next(NameState state, StepInput input, Situation decided) {
        Generation own = state.memory().generation();
        Generation known = input.fence().isPresent() ? state.inherited() : own;
        Optional<Snapshot> newer =
                input.records().newer().filter(found -> found.generation().compareTo(known) > 0);
        if (newer.isPresent()) {
            return takeOver(state, newer.get(), input);
        }
        if (input.fence().isPresent() && commandAgainstOthers(state, input, decided)) {
            Publication same = state.memory().publication().orElseThrow();
            Publication commanded = new Publication(
                    same.plan(), own.next(input.fence().get()), Move.OPERATOR, input.now(), same.lastAutomatic());
            return state.with(state.memory().with(commanded, state.memory().targetStates()));
        }
        // A provider waits until the plan has a generation of the present term.
        return input.fence()
                .filter(fence -> input.records().ofEarlierTerm() && own.fence() < fence)
                .map(fence -> state.renumbered(own.next(fence)))
                .orElse(state);
    }

    /**
     * Whether a new drain or pin finds its shares planned already, but users get another writer's records that contradict it. Only an
     * operator's plan replaces these without a quorum, during a freeze, or after a repeated change.
     */
    private static boolean commandAgainstOthers(NameState state, StepInput input, Situation decided) {
        Optional<Publication> published = state.memory().publication();
        if (published.isEmpty()
                || !decided.interventions().changeSharesOf(input.name().name())) {
            return false;
        }
        return decided.interventions().active().stream()
                .filter(one -> one.claim().since().isAfter(published.get().at())
                        && !one.claim().since().isAfter(input.now())
                        && one.claim().since().plus(COMMAND_NEW_FOR).isAfter(input.now())
                        && !decided.asksForOtherShares(one))
                .anyMatch(one -> input.records().statuses().values().stream()
                        .flatMap(status -> status.others().stream())
                        .anyMatch(others -> others.shares()
                                .map(served -> decided.asksForOtherShares(one, served))
                                .orElse(one instanceof Intervention.Pin
                                        && !decided.regionsOf(one).isEmpty())));
    }

    /**
     * Takes over a newer plan that a provider holds. A leader publishes it under its own generation, or its own plan if the
     * answers belong to no configured target. Other controllers take it unchanged.
     */
    private static NameState takeOver(NameState state, Snapshot found, StepInput input) {
        Optional<NameState> taken = found.plan(input.name())
                .map(plan -> new Publication(plan, found.generation(), Move.FIRST, input.now()))
                .map(held -> state.continuing(held, input));
        // In mode observe, records with another generation could not be written.
        boolean observed = taken.isPresent() && input.name().automation() == Automation.OBSERVE;
        return input.fence()
                .filter(fence -> !observed || found.generation().fence() > fence)
                .map(fence -> taken.orElse(state)
                        .inheriting(found.generation())
                        .renumbered(state.memory().generation().next(fence)))
                .orElse(taken.orElse(state));
    }
}

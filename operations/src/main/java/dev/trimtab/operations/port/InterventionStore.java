package dev.trimtab.operations.port;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.port.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Stores interventions. An intervention is stored before it is acknowledged. */
public interface InterventionStore {
    /** Interventions that have not ended, and those that ended within the last day. */
    List<Intervention> all();

    /**
     * The interventions that decisions use: {@link #all}, plus a freeze while operators may have got acknowledgements
     * for interventions that are not known here. That freeze is not stored, cannot be ended, and disappears when the
     * store was read.
     */
    default List<Intervention> forSteering() {
        return all();
    }

    /**
     * Stores an intervention. When this returns, it survives a crash. If one with the same id exists, nothing changes.
     *
     * @throws StoreException when it was not stored, or when the result is unknown
     */
    void put(Intervention intervention);

    /**
     * Accepts a drain while the store is unavailable: it is kept on the local disk, is in force on this controller
     * immediately, and is moved to the store once when that is available again.
     *
     * @throws StoreException when the local disk failed as well
     */
    default Durability putUrgently(Intervention.Drain drain) {
        put(drain);
        return Durability.STORE;
    }

    /** How durable an intervention of {@link #all} is stored. */
    default Durability durability(String id) {
        return Durability.STORE;
    }

    /**
     * Changes an intervention in one step. Nothing changes when there is none with that id, or when {@code change} gives
     * none.
     *
     * @param change keeps the id. It may be called more than once, so it must have no other effect
     * @return the intervention as it is stored now; empty when nothing changed
     * @throws StoreException when the change was not stored, or when the result is unknown
     */
    Optional<Intervention> change(String id, Function<Intervention, Optional<Intervention>> change);

    /** Where an intervention is stored. */
    enum Durability {
        STORE,
        /** On the disk of one controller only, until the store is available again. */
        LOCAL
    }
}

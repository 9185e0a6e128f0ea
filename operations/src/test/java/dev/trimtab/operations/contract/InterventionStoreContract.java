package dev.trimtab.operations.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Intervention.Claim;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.operations.port.InterventionStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The tests for every {@link InterventionStore}. */
public abstract class InterventionStoreContract {
    protected static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    protected static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    /** The store under test, whose clock shows {@link #NOW}. */
    protected abstract InterventionStore store();

    /** The same store after a restart of the controller at this time. */
    protected abstract InterventionStore reopenedAt(Instant now);

    /** A drain of one CDN for an hour. */
    public static Intervention.Drain drain(String id, Instant since) {
        return new Intervention.Drain(
                id,
                new CdnId("a"),
                new TreeSet<>(List.of(WWW)),
                new TreeSet<>(List.of(RegionId.DEFAULT)),
                claim(since, since.plus(Duration.ofHours(1))));
    }

    private static Claim claim(Instant since, Instant until) {
        return new Claim("ops", "it \"fails\" — ünïcode", since, until, new TreeSet<>(List.of("changes-per-hour")));
    }

    /** Ends an intervention now. Empty when there is none with that id, or when it has ended already. */
    public static Optional<Intervention> end(InterventionStore store, String id, Instant now) {
        return store.change(id, one -> one.activeAt(now) ? Optional.of(one.endedAt(now)) : Optional.empty());
    }

    @Test
    void every_kind_of_intervention_is_unchanged_after_a_restart() {
        Claim claim = claim(NOW, NOW.plusSeconds(60));
        List<Intervention> all = List.of(
                drain("drain-1", NOW.plusNanos(5_000_000)),
                new Intervention.Drain("drain-2", new CdnId("b"), new TreeSet<>(), new TreeSet<>(), claim),
                new Intervention.Drain("drain-3", new CdnId("b"), new TreeSet<>(), new TreeSet<>(), true, claim),
                new Intervention.Pin(
                        "pin-1",
                        WWW,
                        Optional.of(RegionId.DEFAULT),
                        new Shares(new TreeMap<>(Map.of(new CdnId("a"), 4_000, new CdnId("b"), 6_000))),
                        claim),
                new Intervention.Freeze("freeze-1", Optional.empty(), Intervention.Freeze.Scope.RETURNS, claim),
                new Intervention.Freeze("freeze-2", Optional.of(WWW), Intervention.Freeze.Scope.EVERYTHING, claim),
                new Intervention.Freeze("freeze-3", Optional.empty(), Intervention.Freeze.Scope.DRILLS, claim));
        all.forEach(store()::put);
        assertThat(store().all()).containsExactlyInAnyOrderElementsOf(all);
        assertThat(reopenedAt(NOW).all()).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void an_ended_intervention_has_ended_for_all_controllers() {
        store().put(drain("drain-1", NOW.minusSeconds(60)));
        Optional<Intervention> ended = end(store(), "drain-1", NOW);
        assertThat(ended.map(one -> one.claim().until())).contains(NOW);
        assertThat(end(store(), "drain-1", NOW)).isEmpty();
        assertThat(end(store(), "drain-2", NOW)).isEmpty();
        assertThat(store().all()).containsExactly(ended.orElseThrow());
        assertThat(reopenedAt(NOW).all()).containsExactly(ended.orElseThrow());
    }

    @Test
    void an_extended_intervention_lasts_longer_for_all_controllers() {
        Intervention.Drain drain = drain("drain-1", NOW);
        store().put(drain);
        Instant later = drain.claim().until().plus(Duration.ofHours(1));

        Optional<Intervention> extended = store().change("drain-1", one -> Optional.of(one.extendedTo(later)));

        assertThat(extended.map(one -> one.claim().until())).contains(later);
        assertThat(store().change("drain-1", one -> Optional.empty())).isEmpty();
        assertThat(store().change("drain-2", Optional::of)).isEmpty();
        assertThat(store().all()).containsExactly(extended.orElseThrow());
        assertThat(reopenedAt(NOW).all()).containsExactly(extended.orElseThrow());
        assertThat(drain.extendedTo(NOW)).as("never shorter").isEqualTo(drain);
    }

    @Test
    void a_repeated_put_does_not_restart_an_ended_intervention() {
        store().put(drain("drain-1", NOW.minusSeconds(60)));
        end(store(), "drain-1", NOW);
        store().put(drain("drain-1", NOW.minusSeconds(60)));
        assertThat(store().all()).singleElement().matches(one -> !one.activeAt(NOW));
    }

    @Test
    void an_intervention_from_a_controller_with_another_clock_starts_and_ends_at_once() {
        Instant ahead = NOW.plus(Duration.ofMinutes(3));
        Intervention taken = drain("drain-1", ahead);
        store().put(taken);
        assertThat(taken.activeAt(NOW)).isTrue();

        end(store(), "drain-1", ahead);

        assertThat(store().all()).isNotEmpty().noneMatch(known -> known.activeAt(NOW));
    }

    @Test
    void ended_interventions_are_kept_for_a_day() {
        Intervention.Drain drain = drain("drain-1", NOW);
        store().put(drain);
        Instant end = drain.claim().until();
        assertThat(reopenedAt(end.plus(Duration.ofHours(23))).all()).containsExactly(drain);
        assertThat(reopenedAt(end.plus(Duration.ofHours(25))).all()).isEmpty();
    }

    @Test
    void a_returned_list_does_not_change() {
        store().put(drain("drain-1", NOW.minusSeconds(60)));
        List<Intervention> given = store().all();
        end(store(), "drain-1", NOW);
        store().put(drain("drain-2", NOW));
        assertThat(given).containsExactly(drain("drain-1", NOW.minusSeconds(60)));
    }

    @Test
    void an_urgent_drain_is_saved_in_the_available_store() {
        Intervention.Drain drain = drain("drain-1", NOW);
        assertThat(store().putUrgently(drain)).isEqualTo(InterventionStore.Durability.STORE);
        assertThat(store().durability("drain-1")).isEqualTo(InterventionStore.Durability.STORE);
        assertThat(reopenedAt(NOW).all()).containsExactly(drain);
    }
}

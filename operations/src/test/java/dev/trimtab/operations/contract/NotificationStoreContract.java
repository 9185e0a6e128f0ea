package dev.trimtab.operations.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.alert.AlertState;
import dev.trimtab.operations.alert.Notification;
import dev.trimtab.operations.alert.NotificationQueue;
import dev.trimtab.operations.port.NotificationStore;
import dev.trimtab.operations.port.NotificationStore.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The tests for every {@link NotificationStore}. */
public abstract class NotificationStoreContract {
    protected static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    /** The store under test. */
    protected abstract NotificationStore store();

    /** The same store after a restart of the controller. */
    protected abstract NotificationStore reopened();

    private static State state(String subject) {
        Alert situation =
                new Alert(Alert.Kind.FAILOVER, subject, NOW, 3, "users leave — \"ünïcode\"", Optional.of(12_500));
        Notification notice = new Notification(Notification.Phase.BEGUN, 1, NOW, situation);
        Alert fresh = new Alert(Alert.Kind.LEVER_LOST, "dns", NOW, 1, "takes no writes");
        NotificationQueue waiting =
                NotificationQueue.EMPTY.with(List.of(notice)).queue();
        return new State(
                new AlertState(new TreeMap<>(Map.of(
                        situation.key(), new AlertState.Entry(situation, NOW, Optional.of(notice)),
                        fresh.key(), new AlertState.Entry(fresh, NOW, Optional.empty())))),
                new TreeMap<>(Map.of("webhook", waiting.failed(notice, NOW), "slack", waiting)));
    }

    @Test
    void a_new_store_is_empty() {
        assertThat(store().read()).isEqualTo(State.EMPTY);
    }

    @Test
    void stored_notifications_are_unchanged_after_a_restart() {
        assertThat(store().keep(4, state("edge-a"))).isTrue();
        assertThat(store().keep(4, state("edge-b"))).isTrue();

        assertThat(reopened().read()).isEqualTo(state("edge-b"));
    }

    @Test
    void a_former_leader_does_not_overwrite_its_successors_notifications() {
        assertThat(store().keep(5, state("edge-a"))).isTrue();

        assertThat(store().keep(4, State.EMPTY)).isFalse();
        assertThat(store().read()).isEqualTo(state("edge-a"));
    }
}

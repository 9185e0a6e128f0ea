package dev.trimtab.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.intervention.Intervention;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RemedyTest {
    private static Remedy ofFreeze(String id) {
        return Blockers.lifted(
                new Intervention.Freeze(
                        id,
                        Optional.empty(),
                        Intervention.Freeze.Scope.RETURNS,
                        new Intervention.Claim(
                                "trimtab", "why", Instant.EPOCH, Instant.EPOCH.plusSeconds(60), new TreeSet<>())),
                "");
    }

    @Test
    void no_command_ends_the_freeze_for_an_unreadable_store() {
        assertThat(ofFreeze("freeze-1").command()).isEqualTo("trimtab unfreeze freeze-1");
        assertThat(ofFreeze(Intervention.Freeze.STORE_UNREAD)).isEqualTo(new Remedy.Runbook("store-away"));
    }
}

package dev.trimtab.controller.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.operations.fake.MemoryAudit;
import dev.trimtab.operations.port.AuditTrail;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class SignInAuditTest {
    private final MemoryAudit store = new MemoryAudit();
    private final AuditTrail trail = store.of("controller-1");

    private List<String> actors() {
        return store.chains().values().stream()
                .flatMap(List::stream)
                .map(link -> link.entry().actor())
                .toList();
    }

    @Test
    void a_full_queue_still_takes_an_emergency_sign_in() {
        try (SignInAudit audit = new SignInAudit(trail, InstantSource.fixed(Instant.EPOCH))) {
            // The store takes nothing while the test holds its lock.
            synchronized (store) {
                for (int i = 0; i < 1_001; i++) {
                    audit.add("anna", "sign-in.link", "link " + i, "created a link");
                }
                audit.add("emergency:safe", SignInAudit.EMERGENCY, "session 1", "signed in");
            }
            await().until(() -> actors().contains("emergency:safe"));
            assertThat(actors()).hasSize(1_001);
        }
    }

    @Test
    void refusals_of_people_without_a_role_have_their_own_limit() {
        try (SignInAudit audit = new SignInAudit(trail, InstantSource.fixed(Instant.EPOCH))) {
            for (int i = 0; i < 40; i++) {
                audit.refusedUnknown(Session.Via.LINK, "incomplete");
                audit.refusedWithoutRole("sso:anna", "no role");
            }
            audit.add("last", "sign-out", "session 1", "signed out");
            await().until(() -> actors().contains("last"));
            assertThat(actors()).filteredOn("sso:anna"::equals).hasSize(SignInAudit.REFUSALS_PER_HOUR_MAX);
        }
    }
}

package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.sync.Synchronizer;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.fake.FakeDnsProvider;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A provider without conditional writes returns no records for a name, or loses accepted changes. */
class EmptyReadTest {
    private static final Capabilities UNCONDITIONAL = new Capabilities(
            FakeDnsProvider.EXACT.weights(),
            FakeDnsProvider.EXACT.weightSteps(),
            Capabilities.CompareAndSet.NONE,
            true,
            false,
            FakeDnsProvider.EXACT.types(),
            Duration.ZERO);

    private static final InetSocketAddress SERVER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 53);
    private static final Answer ELSEWHERE = new Answer.Cname(new HostName("elsewhere.example.net"));
    private static final Answer EDGE_A = new Answer.Cname(new HostName("edge-a.example.net"));

    private final World world = new World(UNCONDITIONAL, (server, name, type, timeout) -> answer(server, name));

    /** The answer of the authoritative server when it differs from the provider. */
    private ServerAnswer wildcard = new ServerAnswer.Nothing(SERVER, "NXDOMAIN");

    private boolean silent;

    private ServerAnswer answer(InetSocketAddress server, SteeredName name) {
        if (silent) {
            return new ServerAnswer.Failed(server, "is silent");
        }
        return world.provider.look(name).answers().stream()
                .findFirst()
                .<ServerAnswer>map(held -> new ServerAnswer.Seen(server, held.answer(), Duration.ofSeconds(5)))
                .orElse(wildcard);
    }

    private void steered() {
        world.provider.servers(List.of(SERVER));
        world.run(Duration.ofSeconds(30));
    }

    @Test
    void records_are_not_created_again_while_the_authoritative_server_answers_them() {
        steered();
        int before = world.writes();

        world.provider.condition(FakeDnsProvider.Condition.READS_NOTHING);
        world.run(Duration.ofMinutes(10));

        assertThat(world.writes()).isEqualTo(before);
        assertThat(world.eventTypes())
                .containsOnlyOnce(Event.Type.PROVIDER_DEGRADED)
                .doesNotContain(Event.Type.DRIFT);
        assertThat(world.view().syncStatuses().get(World.DNS).trouble()).contains("no records", "still answers them");

        world.provider.condition(FakeDnsProvider.Condition.WELL);
        world.run(Duration.ofSeconds(40));
        assertThat(world.view().syncStatuses().get(World.DNS).state()).isEqualTo(SyncStatus.State.IN_SYNC);
    }

    @Test
    void an_empty_read_causes_no_write_either_when_drift_is_only_reported() {
        world.publish(1, PublishSpec.Drift.REPORT);
        steered();
        int before = world.writes();

        world.provider.condition(FakeDnsProvider.Condition.READS_NOTHING);
        world.run(Duration.ofMinutes(10));

        assertThat(world.writes()).isEqualTo(before);
    }

    @Test
    void users_leave_a_failing_target_although_the_provider_returns_no_records() {
        steered();
        world.provider.condition(FakeDnsProvider.Condition.READS_NOTHING);
        world.run(Duration.ofMinutes(2));
        int before = world.writes();

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(30));

        assertThat(world.writes()).isGreaterThan(before);
        assertThat(world.provider.look(WWW).answers())
                .extracting(held -> held.answer())
                .doesNotContain(EDGE_A);
    }

    @Test
    void records_missing_at_the_authoritative_server_too_are_created_at_once() {
        steered();
        int before = world.writes();

        world.provider.lose(WWW);
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(2));

        assertThat(world.writes()).isEqualTo(before + 1);
        assertThat(world.provider.look(WWW).answers()).hasSize(2);
    }

    @Test
    void a_wildcard_answer_does_not_delay_the_creation_of_missing_records() {
        steered();
        wildcard = new ServerAnswer.Seen(SERVER, ELSEWHERE, Duration.ofSeconds(5));
        world.provider.lose(WWW);
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(2));
        assertThat(world.provider.look(WWW).answers()).hasSize(2);

        wildcard = new ServerAnswer.Seen(SERVER, EDGE_A, Duration.ofSeconds(5));
        world.provider.lose(WWW);
        world.run(Synchronizer.REREAD_EVERY.plus(Verification.SERVER_CACHE_MAX).plus(Duration.ofSeconds(30)));
        assertThat(world.provider.look(WWW).answers()).hasSize(2);
    }

    @Test
    void unconfirmed_missing_records_are_created_after_the_cache_time() {
        steered();
        silent = true;
        int before = world.writes();
        world.provider.lose(WWW);
        world.run(Verification.SERVER_CACHE_MAX);
        assertThat(world.writes()).isEqualTo(before);

        world.run(Synchronizer.REREAD_EVERY.plus(Duration.ofSeconds(30)));
        assertThat(world.writes()).isEqualTo(before + 1);
    }

    @Test
    void a_failover_that_is_accepted_but_not_applied_is_repeated_with_backoff() {
        steered();
        int before = world.provider.priorities().size();
        for (int i = 0; i < 20; i++) {
            world.provider.fail(new FakeDnsProvider.Fault.Dropped());
        }

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(62));

        assertThat(world.provider.priorities().size() - before).isBetween(5, 7);
        assertThat(world.events.stream()
                        .filter(event -> event.type() == Event.Type.WRITE_FAILED)
                        .map(Event::sentence))
                .isNotEmpty()
                .allSatisfy(sentence -> assertThat(sentence).contains("accepted plan 1.", "edge-b 100 %", "but holds"));
    }
}

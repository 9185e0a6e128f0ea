package dev.trimtab.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.fake.FakeDnsProvider;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The name servers are checked beside the writes: do they answer what the provider holds? */
class AnswerVerifierTest {
    private static final InetSocketAddress ONE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 5301);
    private static final InetSocketAddress OTHER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 5302);

    private final FakeDnsProvider provider = new FakeDnsProvider(World.DNS, FakeDnsProvider.EXACT);
    private final Set<InetSocketAddress> silent = new HashSet<>();
    private boolean behind;
    private int asked;
    private final World world = new World(
            new TreeMap<ProviderId, DnsProvider>(Map.of(World.DNS, provider)),
            (server, name, type, timeout) -> answer(server));

    @BeforeEach
    void two_servers() {
        provider.servers(List.of(ONE, OTHER));
    }

    @Test
    void a_server_that_does_not_answer_does_not_prevent_convergence() {
        silent.add(OTHER);
        world.run(Duration.ofSeconds(10));

        assertThat(verification()).isEqualTo(new Verification.Converged(1, 1));
        int then = asked;
        world.run(Duration.ofSeconds(40));
        assertThat(asked).as("not asked again and again").isEqualTo(then);
    }

    @Test
    void a_server_with_old_answers_raises_an_alarm_after_all_caches_have_expired() {
        world.run(Duration.ofSeconds(10));
        behind = true;
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(60));
        assertThat(verification()).isInstanceOf(Verification.Spreading.class);
        assertThat(world.eventTypes()).doesNotContain(Event.Type.WEIGHTS_DIVERGED);

        world.run(Duration.ofSeconds(60));
        assertThat(verification()).isInstanceOf(Verification.Diverged.class);
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.WEIGHTS_DIVERGED);

        behind = false;
        world.run(Duration.ofSeconds(35));
        assertThat(verification()).isEqualTo(new Verification.Converged(2, 0));
    }

    private Verification verification() {
        return world.view().syncStatuses().get(World.DNS).verification().orElseThrow();
    }

    /** The edge that is always in the answers, or the one that users left. */
    private ServerAnswer answer(InetSocketAddress server) {
        asked++;
        if (silent.contains(server)) {
            return new ServerAnswer.Failed(server, "timed out");
        }
        Answer answer = behind && server.equals(OTHER)
                ? new Answer.Cname(new HostName("edge-a.example.net"))
                : provider.look(World.WWW).answers().getLast().answer();
        return new ServerAnswer.Seen(server, answer, Duration.ofSeconds(5));
    }
}

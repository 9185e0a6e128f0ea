package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.contract.FreePort;
import dev.trimtab.core.spec.Spec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two controllers with different configurations: only one of them publishes assignments. */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("services")
final class SinglePublisherIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private final List<InetSocketAddress> ports = new ArrayList<>();
    private Controller elder;
    private Controller younger;

    /** The parts of one controller. The test runs their cycles itself. */
    private static final class Controller implements AutoCloseable {
        final AtomicBoolean leads = new AtomicBoolean();
        final OtherClocks clocks = new OtherClocks();
        final ClusterMember member;
        final PeerControllers peers;
        final AssignmentPublisher publisher;

        Controller(List<InetSocketAddress> ports, int number, ClusterMac mac, LinkedCluster link, Spec spec)
                throws IOException {
            member = ClusterMember.start(MemberSettings.of(
                    ports.get(number), ports, "speaks-" + ports.get(0).getPort()));
            peers = new PeerControllers(member, mac, List::of, leads::get, new AgentAddresses(), clocks);
            publisher = new AssignmentPublisher(
                    member, link.controller.getPrivate(), InstantSource.system(), peers::isPublisher, target -> false);
            publisher.take(spec);
        }

        byte[] wanted() {
            return publisher.sealed(LinkedCluster.FRA).orElseThrow();
        }

        byte[] published() {
            return member.assignments().get("fra");
        }

        @Override
        public void close() {
            peers.close();
            publisher.close();
            member.close();
        }
    }

    @BeforeEach
    void two_controllers() throws IOException {
        for (int i = 0; i < 2; i++) {
            ports.add(new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.any()));
        }
        ClusterMac mac = ClusterMac.forSingleController(folder.resolve("key"));
        LinkedCluster link = new LinkedCluster();
        elder = new Controller(ports, 0, mac, link, link.spec);
        younger = new Controller(ports, 1, mac, link, link.without(LinkedCluster.NYC));
        await().atMost(PATIENCE).until(() -> elder.member.members() == 2 && younger.member.members() == 2);
    }

    @AfterEach
    void end() {
        younger.close();
        elder.close();
    }

    private void runCycles() {
        for (Controller one : List.of(elder, younger, elder, younger)) {
            one.peers.exchange();
        }
        for (Controller one : List.of(elder, younger, elder)) {
            one.publisher.publish();
        }
    }

    @Test
    void the_leaders_assignments_are_published() {
        younger.leads.set(true);
        runCycles();
        assertThat(elder.published()).isEqualTo(younger.wanted());
        assertThat(elder.member.assignments().get("nyc"))
                .as("only the configuration of the one that does not lead has it")
                .isNull();
        younger.leads.set(false);
        elder.leads.set(true);
        runCycles();
        assertThat(younger.published()).isEqualTo(elder.wanted());
        younger.publisher.publish();
        assertThat(younger.published()).isEqualTo(elder.wanted());
    }

    @Test
    void controllers_learn_who_is_ready_and_where_the_leaders_api_is() {
        assertThat(elder.peers.noneReady()).as("it has not looked yet").isFalse();
        younger.leads.set(true);
        runCycles();
        assertThat(elder.peers.noneReady()).isTrue();
        assertThat(elder.peers.leader()).isEmpty();

        younger.peers.announce(
                () -> Optional.of(new PeerControllers.Api(new InetSocketAddress(8080), Optional.of("pin"))));
        runCycles();

        assertThat(elder.peers.noneReady()).isFalse();
        assertThat(elder.peers.leader())
                .contains(new PeerControllers.Api(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 8080), Optional.of("pin")));
        assertThat(younger.peers.leader()).isEmpty();
    }

    @Test
    void the_clocks_of_former_members_no_longer_count() {
        Instant wrong = Instant.now().plus(Duration.ofHours(1));
        elder.clocks.seen(OtherClocks.Role.CONTROLLER, "192.0.2.1 5701", wrong);
        elder.clocks.seen(OtherClocks.Role.CONTROLLER, "192.0.2.2 5701", wrong);
        assertThat(elder.clocks.error()).as("two clocks contradict this one").isPresent();

        elder.peers.exchange();

        assertThat(elder.clocks.error()).isEmpty();
    }

    @Test
    void without_a_leader_the_oldest_member_publishes() {
        runCycles();
        younger.publisher.publish();
        assertThat(younger.published()).isEqualTo(elder.wanted());
        elder.member.close();
        await().atMost(PATIENCE).until(() -> younger.member.members() == 1);
        younger.peers.exchange();
        younger.publisher.publish();
        assertThat(younger.published()).isEqualTo(younger.wanted());
    }
}

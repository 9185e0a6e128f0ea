package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.config.MemberAttributeConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.trimtab.builder.Specs;
import dev.trimtab.contract.FreePort;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.AssignmentCodec;
import dev.trimtab.link.message.SignedMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A controller of the first version runs beside one of this version during an upgrade. */
@Tag("services")
class MixedVersionsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final CdnId SORRY = new CdnId("sorry");

    @Test
    void reports_stay_readable_for_a_controller_that_knows_no_checks_of_sorry_pages() throws IOException {
        List<InetSocketAddress> ports = List.of(port(), port());
        String name = "mixed-" + ports.get(0).getPort();
        LinkedCluster link = new LinkedCluster();
        Spec spec = withSorryPage(link.spec);
        try (ClusterMember member = ClusterMember.start(MemberSettings.of(ports.get(0), ports, name));
                AssignmentPublisher publisher = new AssignmentPublisher(
                        member, link.controller.getPrivate(), InstantSource.system(), () -> true, target -> false)) {
            publisher.take(spec);
            Assignment complete = assignment(link, publisher);
            assertThat(cdns(complete)).contains(SORRY);

            HazelcastInstance first = firstVersion(MemberSettings.of(ports.get(1), ports, name));
            try {
                await().atMost(PATIENCE).until(() -> member.members() == 2);
                publisher.watchVersions();
                Assignment common = assignment(link, publisher);
                assertThat(cdns(common)).isNotEmpty().doesNotContain(SORRY);
                assertThat(publisher.assignment(LinkedCluster.FRA, common.digest()))
                        .contains(common);
                assertThat(publisher.assignment(LinkedCluster.FRA, complete.digest()))
                        .contains(complete);
            } finally {
                first.shutdown();
            }
            await().atMost(PATIENCE).until(() -> member.members() == 1);
            publisher.watchVersions();
            assertThat(assignment(link, publisher)).isEqualTo(complete);
        }
    }

    private static HazelcastInstance firstVersion(ClusterMember.Settings settings) {
        Config config = ClusterConfig.of(settings);
        config.setMemberAttributeConfig(new MemberAttributeConfig());
        return Hazelcast.newHazelcastInstance(config);
    }

    private static InetSocketAddress port() throws IOException {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.any());
    }

    private static Assignment assignment(LinkedCluster link, AssignmentPublisher publisher) {
        byte[] sealed = publisher.sealed(LinkedCluster.FRA).orElseThrow();
        return SignedMessage.open(link.controller.getPublic(), SignedMessage.Kind.ASSIGNMENT, sealed)
                .optional()
                .flatMap(opened -> AssignmentCodec.decode(opened.payload()).optional())
                .orElseThrow();
    }

    private static Set<CdnId> cdns(Assignment assignment) {
        return assignment.checks().stream()
                .map(check -> check.id().target().cdn())
                .collect(Collectors.toSet());
    }

    private static Spec withSorryPage(Spec spec) {
        return Specs.from(spec)
                .cdn(Specs.cdn(SORRY, CdnKind.STATIC))
                .eachName(name -> name.target(SORRY, 0))
                .build();
    }
}
